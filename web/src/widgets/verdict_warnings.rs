//! The warnings that accompany a verdict on a user's properties.

use quorate_core::{Language, PerLanguage};
use yew::{Html, html};

use super::code_spans;

/// Renders each warning as a note.
pub(crate) fn verdict_warnings(warnings: &[PerLanguage<String>], language: Language) -> Html {
    let messages = warnings.iter().map(|warning| code_spans(&warning[language]));
    messages.map(|text| html! { <p class="note is-warning">{ text }</p> }).collect()
}
