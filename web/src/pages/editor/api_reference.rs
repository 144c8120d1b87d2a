//! The API reference, which is extracted from the manual.

use quorate_catalog::TextFile;
use quorate_core::{Language, tr};
use quorate_reference_html::html::escape;
use quorate_reference_html::manual::{ManualPage, ManualSection};
use web_sys::Element;
use yew::{AttrValue, Html, MouseEvent, Properties, TargetCast, component, html, use_state_eq};

use crate::state::{AppAction, HelpPage, use_app};
use crate::widgets::{Dialog, Icon, icon};

/// The manual page that introduces custom protocols.
const GUIDE_PAGE: &str = "custom-protocols";
/// The manual page that the dialog shows.
const PAGE: &str = "reference/rhai";
/// The manual page for the optional functions.
const DIAGRAMS_PAGE: &str = "reference/rhai-diagrams";

/// The files that this module reads. With every language, switching does not interrupt editing.
pub(super) fn files() -> impl Iterator<Item = TextFile> {
    let pages = [PAGE, DIAGRAMS_PAGE].into_iter().filter_map(ManualPage::find);
    pages.flat_map(|page| Language::ALL.map(|language| page.file(language))).flatten()
}

fn page_sections(name: &str, language: Language) -> impl Iterator<Item = ManualSection> {
    ManualPage::find(name).into_iter().flat_map(move |page| page.sections(language))
}

/// Returns the name of the manual page that a relative link on [`PAGE`] leads to.
fn linked_page(href: &str) -> &'static str {
    let Some((path, _)) = href.split_once(".md") else { return PAGE };
    let name = path.strip_prefix("../").map_or_else(|| format!("reference/{path}"), str::to_owned);
    ManualPage::find(&name).map_or(PAGE, |page| page.name)
}

fn reference_html(language: Language) -> String {
    let parts = page_sections(PAGE, language).map(|section| match section.level {
        1 => section.html.to_owned(),
        _ => format!("<h3>{}</h3>{}", escape(section.title), section.html),
    });
    parts.collect()
}

/// Returns a function's signature and description as HTML, extracted from the reference table.
pub(super) fn function_row(name: &str, language: Language) -> Option<(&'static str, &'static str)> {
    let calls = [format!("<code>{name}("), format!(".{name}(")];
    let sections = page_sections(PAGE, language).chain(page_sections(DIAGRAMS_PAGE, language));
    let rows = sections.flat_map(|section| section.html.split("<tr><td").skip(1));
    let mut rows = rows.filter_map(|row| {
        let (signature, description) = row.split_once("</td></tr>")?.0.split_once("</td>")?;
        Some((signature.split_once('>')?.1, description.split_once('>')?.1))
    });
    rows.find(|(signature, _)| calls.iter().any(|call| signature.contains(call.as_str())))
}

#[derive(Properties, PartialEq)]
pub(super) struct ApiReferenceProps {
    pub(super) class: &'static str,
}

/// A button that opens the API reference in a dialog.
#[component]
pub(super) fn ApiReferenceButton(props: &ApiReferenceProps) -> Html {
    let app = use_app();
    let language = app.language();
    let is_open = use_state_eq(|| false);
    let set_open = is_open.setter().to_callback();
    let open_manual = set_open.reform(move |page| {
        app.dispatch(AppAction::SetHelp(Some(HelpPage::Manual(page))));
        false
    });
    let onmanual = open_manual.reform(|_| GUIDE_PAGE);
    // Relative links point into the manual. Intercept them so that they do not navigate away from
    // the editor.
    let onclick = move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if let Some(link) = target.and_then(|it| it.closest("a:not([href^='https:'])").ok()?) {
            event.prevent_default();
            let href = link.get_attribute("href").unwrap_or_default();
            open_manual.emit(linked_page(&href));
        }
    };
    let title = tr!(language, "API reference");
    html! {
        <>
            <button type="button" class={props.class} aria-haspopup="dialog"
                onclick={set_open.reform(|_| true)}>
                { icon(Icon::Info) }{ title }
            </button>
            if *is_open {
                <Dialog {title} onclose={set_open.reform(|()| false)}>
                    <div class="manual api-reference" {onclick}>
                        { Html::from_html_unchecked(AttrValue::from(reference_html(language))) }
                    </div>
                    <div class="buttons">
                        <button type="button" class="button" onclick={onmanual}>
                            { tr!(language, "Open the manual") }
                        </button>
                    </div>
                </Dialog>
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use quorate_custom_protocol::API_FUNCTIONS;

    use super::*;

    #[test]
    fn links_open_the_page_that_they_name() {
        assert_eq!(linked_page("limits.md#custom-protocols"), "reference/limits");
        assert_eq!(linked_page("../custom-protocols.md"), GUIDE_PAGE);
        assert_eq!(linked_page("#declarations"), PAGE);
    }

    #[test]
    fn function_row_matches_the_whole_name() {
        for language in Language::ALL {
            let (signature, _) = function_row("me", language).expect("the row should exist");
            assert_eq!(signature, "<code>me()</code>");
            assert_eq!(function_row("timer", language), None);
        }
    }

    #[test]
    fn reference_covers_every_function_in_both_languages() {
        for language in Language::ALL {
            let section = reference_html(language);
            let missing = API_FUNCTIONS.iter().filter(|name| !section.contains(*name));
            assert_eq!(missing.collect::<Vec<_>>(), [&""; 0]);
        }
    }
}
