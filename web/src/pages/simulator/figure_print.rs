//! Prints a figure's last frame, rather than the moment at which it left the screen.
//!
//! The frame comes from a copy of the run, so playback is unaffected. It is drawn without Yew,
//! because the browser does not wait for a render before it prints.

use gloo::events::EventListener;
use gloo::utils::{document_element, window};
use quorate_player::{Player, Session};
use quorate_scenario::Scenario;
use yew::{hook, use_effect_with};

use crate::simulator::context::SimulatorContext;

/// The replay blocks the page. A figure that needs more work prints its current frame.
const WORK_MAX: u64 = 1_000_000;
/// The attribute of the root element for which `print.css` hides what Yew has rendered for the
/// current frame.
const SHOWS_LAST_FRAME: &str = "data-last-frame";

/// A figure that `waits` for its reader prints as it appears, because its end may be the answer to
/// a question.
#[hook]
pub(super) fn use_last_frame_in_print(sim: &SimulatorContext, waits: bool) {
    let sim = sim.clone();
    use_effect_with((sim.session.clone(), waits), move |_| {
        let listen = |event, handle: fn(&SimulatorContext)| {
            let sim = sim.clone();
            EventListener::new(&window(), event, move |_| handle(&sim))
        };
        let listeners = (!waits).then(|| {
            [listen("beforeprint", draw_last_frame), listen("afterprint", draw_current_frame)]
        });
        move || drop(listeners)
    });
}

fn draw_last_frame(sim: &SimulatorContext) {
    if let Some(copy) = sim.player(copy_at_end) {
        draw(sim, &copy);
        let _ = document_element().set_attribute(SHOWS_LAST_FRAME, "");
    }
}

fn draw_current_frame(sim: &SimulatorContext) {
    sim.player(|player| draw(sim, player));
    let _ = document_element().remove_attribute(SHOWS_LAST_FRAME);
}

fn draw(sim: &SimulatorContext, player: &Player) {
    for (side, session) in sim.sides().zip(player.sessions()) {
        side.renderer.draw_still(session);
    }
}

/// Replays the figure to its end. Returns `None` if the current frame is the one to print.
fn copy_at_end(player: &Player) -> Option<Player> {
    let (_, end) = player.figure_range()?;
    let has_reader_acted = player.sessions().any(Session::is_changed);
    if has_reader_acted || player.sessions().all(|session| session.clock() == end) {
        return None;
    }
    let mut copy = Player::open(Scenario { end: None, ..player.scenario() }, Session::open);
    copy.start_at(end);
    while copy.is_seeking() {
        if copy.sessions().any(|session| session.world().work() > WORK_MAX) {
            return None;
        }
        copy.continue_seek();
    }
    Some(copy)
}
