//! Inline code in the messages and doc comments of custom protocols.

use yew::{Html, html};

/// Renders a message, and formats the parts between backticks as code.
pub(crate) fn code_spans(message: &str) -> Html {
    if !message.matches('`').count().is_multiple_of(2) {
        return Html::from(message.to_owned());
    }
    let parts = message.split('`').zip([false, true].into_iter().cycle());
    let parts = parts.map(|(part, is_code)| {
        let part = part.to_owned();
        if is_code {
            html! { <code>{ part }</code> }
        } else {
            Html::from(part)
        }
    });
    html! { <>{ for parts }</> }
}
