//! A one-sentence description of the latest event.

use quorate_core::phrase;
use yew::{Html, component, html};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::session::grid_narration;
use crate::simulator::citation::narration_link;
use crate::simulator::context::use_simulator;

/// Shows the narration for the last protocol rule that fired, with a link to the rule's line in the
/// Algorithm tab. In the grid view, shows how far the update has propagated instead.
/// A script's open prompt replaces the narration.
#[component]
pub(crate) fn Narration() -> Html {
    let sim = use_simulator();
    if sim.session.open_choice().is_some() {
        return html! { <Deferred part={DeferredComponent::ChoicePrompt} /> };
    }
    let sentence = sim.session.read(|session| {
        if session.uses_grid_view() {
            return grid_narration(session).map(|text| (text, None));
        }
        let narration = session.narration()?;
        // If the event is a rejected action, show the rejection reason instead of the narration.
        let event = session.timeline().window().find(narration.event);
        let rejection =
            event.filter(|event| event.violations.is_empty()).and_then(|event| event.rejection);
        let source = (!narration.source.is_empty()).then_some((narration.event, narration.source));
        Some((rejection.unwrap_or(narration.text), source))
    });
    let Some((text, source)) = sentence else {
        // A script need not narrate its events.
        let text = if sim.app.playing || sim.session.now().clock > 0 {
            phrase!("No narrated events yet.")
        } else {
            phrase!("No events yet. Press Play to start.")
        };
        return html! { <p class="narration is-empty">{ sim.tr(text) }</p> };
    };
    let text = text.render(sim.language());
    html! {
        <p class="narration">
            <span>{ text }</span>
            if let Some((event, source)) = source {
                { narration_link(&sim, event, source) }
            }
        </p>
    }
}
