//! The latest sentences about the run.

use quorate_core::{Phrase, Text, phrase, tr};
use quorate_player::{Line, Lull, Player, Session};
use yew::{Html, NodeRef, classes, component, html, use_node_ref};

use super::skip::SkipButton;
use super::{has_toolbar, outcome};
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::citation::narration_link;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::Side;
use crate::widgets::{Icon, icon};

const SENTENCES_MAX: usize = 3;

/// Shows the sentences below the main view. A script's open prompt replaces them.
#[component]
pub(crate) fn Narration() -> Html {
    if use_simulator().session.player(Player::open_choice).is_some() {
        return html! { <Deferred part={DeferredComponent::ChoicePrompt} /> };
    }
    html! { <div class="narration"><Sentences /></div> }
}

/// Shows the last three sentences. A warning takes the place of the oldest, and unread results that
/// of all but the last. The last one is the outcome once nothing new is ahead, or while the latest
/// sentence is past.
#[component]
pub(crate) fn Sentences() -> Html {
    let sim = use_simulator();
    let lines = sim.session.read(|session| session.narration(sim.is_playing()));
    let list = use_node_ref();
    let outcome = sim.player(|player| player.outcome(sim.session.side()));
    let warning = sim.player(|player| player.warning(sim.session.side()));
    let results = sim.session.read(Session::unread_results);

    // The outcome, if any, is the last line, and the latest sentences fill the rest of the room.
    let room = if results.is_empty() { SENTENCES_MAX - usize::from(warning.is_some()) } else { 1 };
    let shown_count = room - usize::from(outcome.is_some());
    let shown = &lines[lines.len().saturating_sub(shown_count)..];
    let sentences = shown.iter().enumerate().map(|(index, line)| {
        let is_latest = outcome.is_none() && index + 1 == shown.len();
        sentence(&sim, line, is_latest)
    });

    // The home page has its own buttons for every repair.
    let next = match &outcome {
        Some(outcome) if !sim.app.shows_home() => outcome.next.clone(),
        _ => None,
    };
    html! {
        <>
            <div class="sentences" tabindex="-1" ref={list.clone()}>
                if let Some(warning) = &warning {
                    { outcome::headline(&sim, warning, "run-warning") }
                }
                if !results.is_empty() {
                    <p class="run-results">{ for results.iter().map(|line| result(&sim, line)) }</p>
                }
                <>{ for sentences }</>
                if let Some(outcome) = &outcome {
                    { outcome::headline(&sim, outcome, "run-outcome") }
                } else if lines.is_empty() {
                    <p class="is-empty">{ sim.tr(placeholder(&sim)) }</p>
                }
            </div>
            // An `if` keeps its place when it is empty, so Yew keeps the focused element above.
            if let Some(button) = next.and_then(|next| outcome::button(&sim, next, &list)) {
                { button }
            }
            { pace_row(&sim, list) }
        </>
    }
}

/// The text that stands in for the sentences until there is one.
fn placeholder(sim: &SimulatorContext) -> &'static Phrase<0> {
    if sim.takes_proposals() {
        phrase!("No value has been proposed yet.")
    } else if sim.is_playing() || sim.session.now().clock > 0 {
        phrase!("No narrated events yet.")
    } else {
        phrase!("No events yet. Press Play to start.")
    }
}

/// Says that the run is fast-forwarding, and offers to skip to the outcome.
fn pace_row(sim: &SimulatorContext, sentences: NodeRef) -> Html {
    let shows_lull = sim.is_playing() && !has_playback_bar(sim);
    let lull = if shows_lull { sim.player(Player::lull) } else { None };
    // A comparison has one button for both runs.
    let can_skip = sim.session.side() == Side::First && sim.player(Player::can_skip_to_outcome);
    html! {
        <div class="pace-row flex-row">
            if let Some(Lull::FastForward(text)) = lull {
                <p class="lull flex-row">
                    { icon(Icon::FastForward) }{ text.render(sim.language()) }
                </p>
            }
            if can_skip {
                <SkipButton {sentences} />
            }
        </div>
    }
}

/// True if the page has a playback bar, which says when the run is fast-forwarding.
fn has_playback_bar(sim: &SimulatorContext) -> bool {
    let is_slide = sim.is_presenting() && !has_toolbar(sim);
    !is_slide && !sim.app.shows_home() && !sim.app.route.is_course()
}

/// Renders a sentence. The latest one links to its rule in the Algorithm tab.
fn sentence(sim: &SimulatorContext, line: &Line, is_latest: bool) -> Html {
    html! {
        <p class={classes!(line.is_own.then_some("is-own"), line.is_past.then_some("is-past"))}>
            <span>{ line.text.render(sim.language()) }</span>
            { badges(sim, line) }
            if is_latest && !line.source.is_empty() && !sim.app.shows_home() {
                { narration_link(sim, line.event, line.source) }
            }
        </p>
    }
}

/// Renders one of several results that share a paragraph.
fn result(sim: &SimulatorContext, line: &Line) -> Html {
    html! {
        <>{ line.text.render(sim.language()) }{ badges(sim, line) }{ tr!(sim, ".") }{ " " }</>
    }
}

fn badges(sim: &SimulatorContext, line: &Line) -> Html {
    let badge = |text: &Text| html! { <>{ " " }<small>{ text.render(sim.language()) }</small></> };
    line.badges.iter().map(badge).collect()
}
