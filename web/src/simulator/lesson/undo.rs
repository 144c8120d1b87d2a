//! Buttons and keyboard shortcuts for undo and redo.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Html, MouseEvent, component, hook, html, use_effect_with};

use crate::platform::browser::is_typing;
use crate::session::SessionHandle;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::AppAction;
use crate::text::lesson as texts;
use crate::widgets::{Icon, icon};

/// Shows the undo and redo buttons. Each button is hidden while its operation is unavailable.
#[component]
pub(crate) fn UndoButtons() -> Html {
    let sim = use_simulator();
    let button = |symbol, label, help, change: fn(&SessionHandle) -> bool| {
        let onclick = {
            let sim = sim.clone();
            Callback::from(move |_: MouseEvent| _ = pause_and_apply(&sim, change))
        };
        html! {
            <button type="button" class="button is-icon is-undo" aria-label={sim.tr(label)}
                title={sim.tr(help)} {onclick}>
                { icon(symbol) }<span>{ sim.tr(label) }</span>
            </button>
        }
    };
    html! {
        <>
            if sim.session.can_undo() {
                { button(Icon::Undo, &texts::UNDO, &texts::UNDO_HELP, SessionHandle::undo) }
            }
            if sim.session.can_redo() {
                { button(Icon::Redo, &texts::REDO, &texts::REDO_HELP, SessionHandle::redo) }
            }
        </>
    }
}

/// Pauses playback and applies `change`, so that the user can see its effect.
fn pause_and_apply(sim: &SimulatorContext, change: fn(&SessionHandle) -> bool) -> bool {
    sim.app.dispatch(AppAction::SetPlaying(false));
    change(&sim.session)
}

/// Binds Ctrl+Z to undo, and binds Ctrl+Shift+Z and Ctrl+Y to redo. On macOS, Command can be used
/// instead of Ctrl. The shortcuts are disabled in text fields.
#[hook]
pub(super) fn use_undo_keys(sim: &SimulatorContext) {
    let sim = sim.clone();
    use_effect_with(sim.session.clone(), move |_| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener =
            EventListener::new_with_options(&document(), "keydown", options, move |event| {
                let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
                let has_command_modifier =
                    (event.ctrl_key() || event.meta_key()) && !event.alt_key();
                if !has_command_modifier || event.default_prevented() || is_typing(event) {
                    return;
                }
                let change = match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
                    ("z", false) => SessionHandle::undo,
                    ("z", true) | ("y", false) => SessionHandle::redo,
                    _ => return,
                };
                if pause_and_apply(&sim, change) {
                    event.prevent_default();
                }
            });
        move || drop(listener)
    });
}
