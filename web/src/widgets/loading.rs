//! Placeholders for content that is being downloaded.

use quorate_core::{Language, tr};
use yew::{Html, html};

/// The placeholder for a page that is still loading.
pub(crate) fn loading(language: Language) -> Html {
    html! {
        <main class="lab" aria-busy="true">
            <p class="loading-message">{ tr!(language, "Loading…") }</p>
        </main>
    }
}

/// The placeholder for a part of a page.
pub(crate) fn loading_text(language: Language) -> Html {
    html! { <p aria-busy="true">{ tr!(language, "Loading…") }</p> }
}

/// The placeholder for a dialog or a card, which has no place in the page yet.
pub(crate) fn loading_notice(language: Language) -> Html {
    html! {
        <div class="notices is-floating" role="status">
            <p class="notice">{ tr!(language, "Loading…") }</p>
        </div>
    }
}
