//! The Share dialog of a comparison or a curve.

use quorate_assignment::escape_formulas;
use quorate_comparison::{Coverage, Deployment, Export};
use quorate_core::{Language, Text, tr};
use quorate_diagram::AttributeValue;
use quorate_diagram::svg::{self, DocumentOptions};
use yew::{Callback, Html, Properties, component, html, use_state};

use super::results::{Links, View};
use super::selection;
use super::source::{POINT, query_with};
use crate::platform::browser::{self, save_file};
use crate::simulator::sharing::{embed_code, export_png, export_style};
use crate::state::use_app;
use crate::widgets::{CopyField, Dialog, LocalLinkWarning};

/// The width of the picture in an embed in a typical course page.
const EMBED_WIDTH: f64 = 670.0;
/// The height of an embed's title, sentence and footnote.
const EMBED_TEXT_HEIGHT: f64 = 190.0;

#[derive(Properties, PartialEq)]
pub(super) struct ShareProps {
    pub(super) view: View,
    pub(super) title: String,
    /// The sentence below the title.
    pub(super) lead: String,
    pub(super) onclose: Callback<()>,
}

/// The height at which an embed needs no scrolling. There, the deployment is above the results.
fn embed_height(view: &View, language: Language) -> u32 {
    let deployment = Deployment::of(&view.measured.curve).strip(EMBED_WIDTH, language).height;
    let table = view.measured.table(language);
    let selected = view.selection(None);
    let cards = selected.map_or(0.0, |_| selection::height_in_embed(&table));
    let results =
        match view.shape(EMBED_WIDTH, selected, &Links::None, language).attribute("height") {
            Some(AttributeValue::Tenths(tenths)) => f64::from(*tenths) / 10.0,
            _ => 0.0,
        };
    (EMBED_TEXT_HEIGHT + deployment + results + cards) as u32
}

#[component]
pub(super) fn ShareComparison(ShareProps { view, title, lead, onclose }: &ShareProps) -> Html {
    let app = use_app();
    let (language, theme) = (app.language(), app.preferences.theme);
    let status = use_state(|| None::<Result<Text, Text>>);

    // The recipient's language and theme are their own.
    let fragment =
        app.route.clone().with_query(query_with(&app.route, &["s", "t", POINT])).fragment();
    let source = browser::absolute_url(&format!("?embed=1&lang={}{fragment}", language.tag()));
    let code = embed_code(&source, title, embed_height(view, language));

    let (drawn, title, lead) = (view.clone(), title.clone(), lead.clone());
    let draw = Callback::from(move |()| {
        let table = drawn.measured.table(language);
        let shape = Export { table, point: drawn.point, title: &title, lead: &lead }.shape();
        let options = DocumentOptions { title: &title, style: Some(&export_style(theme)) };
        svg::document(shape, &drawn.summary(language), &options)
    });
    let (draw_png, setter) = (draw.clone(), status.setter());
    let report = Callback::from(move |status| setter.set(status));
    let save_png =
        move |_| export_png(draw_png.emit(()), "comparison.png".into(), false, report.clone());
    let save_svg = move |_| save_file("comparison.svg", "image/svg+xml", &draw.emit(()));
    let measured = view.measured.clone();
    let save_csv = move |_| {
        let csv = measured.table(language).csv(escape_formulas);
        // Without a byte order mark, Excel misreads a Chinese value.
        save_file("comparison.csv", "text/csv", &format!("\u{feff}{csv}"));
    };

    // Figures that leave the page must not be those of some of the seeds.
    let is_pending = !view.measured.is_complete;
    html! {
        <Dialog title={tr!(language, "Share")} onclose={onclose.clone()}>
            <LocalLinkWarning />
            <CopyField label={tr!(language, "Link")} button={tr!(language, "Copy link")}
                text={browser::absolute_url(&fragment)} class="is-primary" />
            <CopyField label={tr!(language, "Embed")} button={tr!(language, "Copy embed code")}
                text={code} />
            if is_pending {
                <p class="meta" role="status">{ tr!(language, "Running the other seeds…") }</p>
            } else {
                <CopyField label={tr!(language, "Table")} button={tr!(language, "Copy Markdown")}
                    text={view.measured.table(language).markdown(Coverage::Main)}
                    multiline={true} />
            }
            <div class="buttons">
                <button type="button" class="button" disabled={is_pending} onclick={save_png}>
                    { tr!(language, "Save PNG") }
                </button>
                <button type="button" class="button" disabled={is_pending} onclick={save_svg}>
                    { tr!(language, "Save SVG") }
                </button>
                <button type="button" class="button" disabled={is_pending} onclick={save_csv}>
                    { tr!(language, "Save CSV") }
                </button>
            </div>
            if let Some(Err(error)) = *status {
                <p class="note is-error" role="alert">{ error.render(language) }</p>
            }
        </Dialog>
    }
}
