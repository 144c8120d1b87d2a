//! A warning for links that work only on this computer.

use gloo::utils::window;
use quorate_core::{phrase, tr};
use quorate_figure_export::is_loopback;
use yew::{Html, MouseEvent, component, html};

use crate::state::{AppAction, HelpPage, use_app};

/// Shows a warning and a link to the manual if the page was loaded from a loopback address or a
/// local file.
#[component]
pub(crate) fn LocalLinkWarning() -> Html {
    let app = use_app();
    let (language, location) = (app.language(), window().location());
    let [scheme, host] = [location.protocol(), location.hostname()].map(Result::unwrap_or_default);
    let warning = match scheme.as_str() {
        "file:" => phrase!(
            "This link points to a local file, so it works only on computers that have the file at \
             the same path."
        ),
        _ if is_loopback(&host) => {
            phrase!("This link points to localhost, so it works only on this computer.")
        }
        _ => return Html::default(),
    };
    let onclick = move |_: MouseEvent| {
        app.dispatch(AppAction::SetHelp(Some(HelpPage::Manual("hosting"))));
    };
    html! {
        <p class="note is-warning local-link">
            <span>{ warning.as_str(language) }</span>
            <button type="button" class="button" aria-haspopup="dialog" {onclick}>
                { tr!(language, "How to host Quorate") }
            </button>
        </p>
    }
}
