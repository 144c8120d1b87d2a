//! The button that skips to the outcome of the latest action.

use quorate_core::tr;
use quorate_player::Command;
use web_sys::HtmlElement;
use yew::{Html, NodeRef, Properties, component, html, use_effect_with};

use crate::platform::browser;
use crate::simulator::context::use_simulator;
use crate::widgets::{Icon, icon};

#[derive(Properties, PartialEq)]
pub(super) struct SkipButtonProps {
    /// The element that takes the focus when the button disappears, with or without a click.
    pub(super) sentences: NodeRef,
}

#[component]
pub(super) fn SkipButton(props: &SkipButtonProps) -> Html {
    let sim = use_simulator();
    let sentences = props.sentences.clone();
    use_effect_with((), |()| {
        move || {
            if browser::has_element("#skip-to-outcome:focus")
                && let Some(element) = sentences.cast::<HtmlElement>()
            {
                browser::focus_element(&element);
            }
        }
    });
    let label = tr!(sim, "Skip to outcome");
    html! {
        <button type="button" class="button" id="skip-to-outcome" aria-label={label}
            onclick={sim.send_on(Command::SkipToOutcome)}>
            { icon(Icon::FastForward) }
            <span class="skip-label">{ label }</span>
            <span class="skip-short-label">{ tr!(sim, "Skip" as outcome) }</span>
        </button>
    }
}
