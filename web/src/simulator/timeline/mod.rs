//! Playback controls: play, step, speed, the scrubber and the space-time diagram.

mod actual_speed;
mod announcer;
mod branches;
mod diagram;
mod landmarks;
mod scrubber;
mod speed;

use quorate_core::text::format_duration;
use quorate_core::{phrase, tr};
use yew::{Callback, Html, MouseEvent, component, html};

use crate::navigation::set_clocks;
use crate::session::{Session, SessionHandle};
use crate::shortcuts::{Shortcut, SimulatorKey};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::AppAction;
use crate::widgets::{Icon, icon};
pub(crate) use announcer::Announcer;
use branches::Branches;
pub(crate) use diagram::{Clocks, Diagram, diagram_class};
use scrubber::Scrubber;
use speed::SpeedControl;

/// The playback bar below the cluster view.
#[component]
pub(crate) fn Timeline() -> Html {
    let sim = use_simulator();
    let playing = sim.app.playing;
    let (play_icon, play_label) =
        if playing { (Icon::Pause, phrase!("Pause")) } else { (Icon::Play, phrase!("Play")) };
    let toggle = {
        let sim = sim.clone();
        Callback::from(move |_: MouseEvent| sim.play_or_pause())
    };
    // The grid view has a chart in place of the space-time diagram, and always shows it.
    let (is_full, is_grid) =
        (!sim.app.presentation.is_embedded(), sim.session.read(Session::uses_grid_view));
    let step_back = pause_and(&sim, SessionHandle::step_back);
    let step = pause_and(&sim, SessionHandle::step);
    let button =
        |symbol, class: &'static str, label, key: SimulatorKey, onclick: Callback<MouseEvent>| {
            html! {
                <button type="button" {class} aria-label={sim.tr(label)}
                    title={key.tooltip(label, sim.language())} {onclick}>
                    { icon(symbol) }
                </button>
            }
        };
    html! {
        <footer class="transport" aria-label={tr!(sim, "Playback controls")}>
            <div class="transport-row">
                <div class="transport-buttons">
                    { button(Icon::StepBack, "key", phrase!("Step back one event"),
                        SimulatorKey::StepBack, step_back) }
                    { button(play_icon, "key is-play", play_label,
                        SimulatorKey::PlayOrPause, toggle) }
                    { button(
                        Icon::Step,
                        "key",
                        phrase!("Step forward one event"),
                        SimulatorKey::Step,
                        step,
                    ) }
                </div>
                <SpeedControl />
                <Scrubber />
                <div class="run-position">
                    <output class="clock" aria-label={tr!(sim, "Current time")}>
                        { format_duration(sim.now.clock) }
                    </output>
                    if sim.session.read(|session| session.timeline().branches().len() > 1) {
                        <Branches />
                    }
                </div>
                if is_full && !is_grid {
                    { drawer_button(&sim) }
                }
            </div>
            if sim.app.shows_drawer() || (is_full && is_grid) {
                <Diagram />
            }
        </footer>
    }
}

/// Renders the button that opens and closes the space-time diagram.
fn drawer_button(sim: &SimulatorContext) -> Html {
    let (is_open, dispatcher) = (sim.app.shows_drawer(), sim.app.dispatcher());
    let onclick = move |_| {
        set_clocks(None, &dispatcher);
        dispatcher.dispatch(AppAction::SetDrawerOpen(!is_open));
    };
    html! {
        <button type="button" class="button drawer-toggle" aria-expanded={is_open.to_string()}
            {onclick}>
            { icon(if is_open { Icon::ChevronDown } else { Icon::ChevronUp }) }
            <span>{ tr!(sim, "Space-time diagram") }</span>
        </button>
    }
}

/// Returns a click handler that pauses playback and applies `change`.
fn pause_and(sim: &SimulatorContext, change: fn(&SessionHandle)) -> Callback<MouseEvent> {
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    Callback::from(move |_| {
        dispatcher.dispatch(AppAction::SetPlaying(false));
        change(&session);
    })
}
