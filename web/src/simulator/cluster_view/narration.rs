//! The latest sentences about the run.

use quorate_core::{Text, phrase};
use quorate_lesson::{Line, Lull};
use yew::{Html, classes, component, html};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::citation::narration_link;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Icon, icon};

/// Shows the sentences below the main view. A script's open prompt replaces them.
#[component]
pub(crate) fn Narration() -> Html {
    if use_simulator().session.open_choice().is_some() {
        return html! { <Deferred part={DeferredComponent::ChoicePrompt} /> };
    }
    html! { <div class="narration"><Sentences /></div> }
}

/// Shows the last three sentences, and says why no new one appears.
#[component]
pub(crate) fn Sentences() -> Html {
    let sim = use_simulator();
    let lines = sim.session.read(|session| session.narration(sim.app.playing));
    let lull = sim.session.lull().filter(|lull| match lull {
        Lull::FastForward(_) => sim.app.playing,
        Lull::Routine | Lull::Finished => !lines.is_empty(),
    });
    let placeholder = if sim.takes_proposals() {
        phrase!("No value has been proposed yet.")
    } else if sim.app.playing || sim.session.now().clock > 0 {
        phrase!("No narrated events yet.")
    } else {
        phrase!("No events yet. Press Play to start.")
    };
    let sentences = lines.iter().zip(1..).map(|(line, at)| sentence(&sim, line, at == lines.len()));
    html! {
        <>
            <div class="sentences">
                { for sentences }
                if lines.is_empty() {
                    <p class="is-empty">{ sim.tr(placeholder) }</p>
                }
            </div>
            if let Some(lull) = lull {
                { status(&sim, lull) }
            }
        </>
    }
}

/// Renders a sentence. The latest one links to its rule in the Algorithm tab.
fn sentence(sim: &SimulatorContext, line: &Line, is_latest: bool) -> Html {
    let badge = |text: &Text| html! { <>{ " " }<small>{ text.render(sim.language()) }</small></> };
    html! {
        <p class={line.is_own.then_some("is-own")}>
            <span>{ line.text.render(sim.language()) }</span>
            { for line.badges.iter().map(badge) }
            if is_latest && !line.source.is_empty() && !sim.app.shows_home() {
                { narration_link(sim, line.event, line.source) }
            }
        </p>
    }
}

fn status(sim: &SimulatorContext, lull: Lull) -> Html {
    let is_fast = matches!(lull, Lull::FastForward(_));
    html! {
        <p class={classes!("lull", is_fast.then_some("is-fast"))}>
            { is_fast.then(|| icon(Icon::FastForward)) }
            { lull.text().render(sim.language()) }
        </p>
    }
}
