//! The Share dialog of a comparison.

use quorate_comparison::{Picture, summary};
use quorate_core::{Text, tr};
use quorate_diagram::svg::{self, DocumentOptions};
use yew::{Callback, Html, Properties, component, html, use_state};

use super::results::Computed;
use crate::platform::browser::{self, save_file};
use crate::simulator::sharing::{embed_code, export_png, export_style};
use crate::state::{Route, use_app};
use crate::widgets::{CopyField, Dialog, LocalLinkWarning};

/// The width of an exported picture, at which every column fits.
const EXPORT_WIDTH: f64 = 1_200.0;
/// The height of an embed's summary and notes, and what each row and each of its lanes adds.
const EMBED_HEIGHTS: [usize; 3] = [280, 60, 18];

#[derive(Properties, PartialEq)]
pub(super) struct ShareProps {
    pub(super) computed: Computed,
    pub(super) onclose: Callback<()>,
}

#[component]
pub(super) fn ShareComparison(ShareProps { computed, onclose }: &ShareProps) -> Html {
    let app = use_app();
    let (language, theme) = (app.language(), app.preferences.theme);
    let status = use_state(|| None::<Result<Text, Text>>);
    let table = computed.table(language);
    let scenario = table.comparison.scenario();
    let title = scenario.title.as_deref().unwrap_or(tr!(language, "What clients see")).to_owned();

    // The recipient's language and theme are their own.
    let fragment = match &app.route {
        Route::Page { query, .. } => {
            let content =
                query.split('&').filter(|it| it.starts_with("s=") || it.starts_with("t="));
            app.route.clone().with_query(Vec::from_iter(content).join("&")).fragment()
        }
        route => route.fragment(),
    };
    let source = browser::absolute_url(&format!("?embed=1&lang={}{fragment}", language.tag()));
    let [base, row, lane] = EMBED_HEIGHTS;
    let height = base + table.results.len() * (row + lane * usize::from(scenario.setup.clients));
    let code = embed_code(&source, &title, height as u32);

    let computed = computed.clone();
    let draw = Callback::from(move |()| {
        let (table, style) = (computed.table(language), export_style(theme));
        let shape = Picture { table, width: EXPORT_WIDTH, url: None, target: "" }.shape();
        svg::document(
            shape,
            &summary(&table),
            &DocumentOptions { title: &title, style: Some(&style) },
        )
    });
    let (draw_png, setter) = (draw.clone(), status.setter());
    let report = Callback::from(move |status| setter.set(status));
    let save_png =
        move |_| export_png(draw_png.emit(()), "comparison.png".into(), false, report.clone());
    let save_svg = move |_| save_file("comparison.svg", "image/svg+xml", &draw.emit(()));
    html! {
        <Dialog title={tr!(language, "Share")} onclose={onclose.clone()}>
            <LocalLinkWarning />
            <CopyField label={tr!(language, "Link")} button={tr!(language, "Copy link")}
                text={browser::absolute_url(&fragment)} class="is-primary" />
            <CopyField label={tr!(language, "Embed")} button={tr!(language, "Copy embed code")}
                text={code} />
            <div class="buttons">
                <button type="button" class="button" onclick={save_png}>
                    { tr!(language, "Save PNG") }
                </button>
                <button type="button" class="button" onclick={save_svg}>
                    { tr!(language, "Save SVG") }
                </button>
            </div>
            if let Some(Err(error)) = *status {
                <p class="note is-error" role="alert">{ error.render(language) }</p>
            }
        </Dialog>
    }
}
