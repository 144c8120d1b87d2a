//! Saves the steps that the reader takes. A link or a replay also shows a step, but saves nothing.

use std::cell::Cell;
use std::rc::Rc;

use quorate_catalog::example;
use quorate_player::{Player, StepTaken};
use yew::{hook, use_effect_with};

use super::bookmark::Bookmark;
use super::progress::{completed_lessons, save_completion};
use crate::session::{Listener, SessionHandle};
use crate::simulator::context::SimulatorContext;

/// Calls `on_step` for each step that the reader takes. It does not wait for a render, because the
/// final button leaves the page. `on_step` must not send a command.
#[hook]
pub(crate) fn use_steps_taken<D, F>(session: &SessionHandle, dependencies: D, on_step: F)
where
    D: PartialEq + 'static,
    F: Fn(&SessionHandle, StepTaken) + 'static,
{
    use_effect_with((session.clone(), dependencies), move |(session, _)| {
        let watched = session.clone();
        let seen = Cell::new(None);
        let check = move || {
            let taken = watched.player(Player::step_taken);
            if seen.replace(taken) != taken
                && let Some(step) = taken
            {
                on_step(&watched, step);
            }
        };
        // On a busy page, the reader can be faster than this effect.
        check();
        let listener: Listener = Rc::new(move |_| check());
        session.listen(&listener);
        move || drop(listener)
    });
}

/// Moves *Continue* along with the reader, and ticks a built-in lesson at its last step.
#[hook]
pub(super) fn use_save_steps(sim: &SimulatorContext) {
    let is_embedded = sim.app.display_options.is_embedded();
    use_steps_taken(&sim.session, is_embedded, move |session, step| {
        // The route changes before the next lesson has loaded, so the session provides the name.
        let Some(lesson) = session.player(Player::lesson) else { return };
        let Some(name) = lesson.content().name.as_deref() else { return };
        // A quiz counts only once it is solved.
        if is_embedded || example(name).is_none() {
            return;
        }

        // Reading a finished lesson again is a detour.
        if !completed_lessons().contains(name) {
            Bookmark::move_to(name, if step.is_last { None } else { Some(step.number) });
        }
        if step.is_last {
            save_completion(name);
        }
    });
}
