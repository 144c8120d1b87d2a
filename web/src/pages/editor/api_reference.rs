//! The API reference, which is extracted from the manual page on custom protocols.

use quorate_core::Language;
use web_sys::Element;
use yew::{AttrValue, Html, MouseEvent, Properties, TargetCast, component, html, use_state_eq};

use crate::state::{AppAction, HelpPage, use_app};
use crate::text::code_editor as texts;
use crate::widgets::{Dialog, Icon, icon};

/// The name of the manual page.
const PAGE: &str = "custom-protocols";

/// Returns the HTML of the manual's API reference section.
fn section(language: Language) -> Option<&'static str> {
    let page = match language {
        Language::English => include_str!(concat!(env!("OUT_DIR"), "/custom-protocols.en.html")),
        Language::Chinese => include_str!(concat!(env!("OUT_DIR"), "/custom-protocols.zh-CN.html")),
    };
    let heading = format!("<h2>{}</h2>", texts::API_REFERENCE.as_str(language));
    page.split_once(&heading)?.1.split("<h2>").next()
}

/// Returns a function's signature and description as HTML, extracted from the reference table.
pub(super) fn function_row(name: &str, language: Language) -> Option<(&'static str, &'static str)> {
    let calls = [format!("<code>{name}("), format!(".{name}(")];
    let rows = section(language)?.split("<tr><td>").skip(1);
    let mut rows = rows.filter_map(|row| row.split_once("</td></tr>")?.0.split_once("</td><td>"));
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
    let open_manual = set_open.reform(move |()| {
        app.dispatch(AppAction::SetHelp(Some(HelpPage::Manual(PAGE))));
        false
    });
    let onmanual = open_manual.reform(|_| ());
    // Relative links point into the manual. Intercept them so that they do not navigate away from
    // the editor.
    let onclick = move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.and_then(|it| it.closest("a:not([href^='https:'])").ok()?).is_some() {
            event.prevent_default();
            open_manual.emit(());
        }
    };
    let title = texts::API_REFERENCE.as_str(language);
    let text = section(language).unwrap_or_default();
    html! {
        <>
            <button type="button" class={props.class} aria-haspopup="dialog"
                onclick={set_open.reform(|_| true)}>
                { icon(Icon::Info) }{ title }
            </button>
            if *is_open {
                <Dialog {title} onclose={set_open.reform(|()| false)}>
                    <div class="manual api-reference" {onclick}>
                        { Html::from_html_unchecked(AttrValue::Static(text)) }
                    </div>
                    <div class="buttons">
                        <button type="button" class="button" onclick={onmanual}>
                            { texts::OPEN_MANUAL.as_str(language) }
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
            let section = section(language).expect("the manual should have the section");
            let missing = API_FUNCTIONS.iter().filter(|name| !section.contains(*name));
            assert_eq!(missing.collect::<Vec<_>>(), [&""; 0]);
        }
    }
}
