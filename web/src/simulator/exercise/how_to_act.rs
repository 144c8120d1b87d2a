//! The line that tells a student how to take the first action of an exercise.

use quorate_core::{Phrase, phrase, text};
use quorate_lesson::{ActionKind, Limits};
use quorate_player::Session;
use yew::{Html, html};

use crate::simulator::context::SimulatorContext;

/// Renders the line, unless the exercise allows no action at all.
pub(super) fn how_to_act(sim: &SimulatorContext, limits: &Limits) -> Option<Html> {
    let instruction = instruction(limits, sim.session.read(Session::uses_grid_view))?;
    let line = text!("{instruction} You can act while paused.");
    Some(html! { <p class="how-to-act">{ line.render(sim.language()) }</p> })
}

/// Names the elements whose menus offer an allowed action.
fn instruction(limits: &Limits, uses_grid_view: bool) -> Option<&'static Phrase<0>> {
    use ActionKind::{AdminCommand, Bug, Clock, Copy, Crash, Cut, Delay, Disk, Drop, Fire};
    use ActionKind::{Pause, Request, Set};
    let allows_any =
        |kinds: &[ActionKind]| kinds.iter().any(|kind| limits.allowed_kinds.contains(kind));
    let on_nodes = allows_any(&[Request, Crash, Pause, Cut, Fire, Clock, AdminCommand, Disk]);
    let on_messages = allows_any(&[Delay, Drop, Copy]);

    // The grid draws neither links nor messages.
    let has_links = !uses_grid_view;
    Some(if on_nodes && on_messages && has_links {
        phrase!("Select a node, link or message to act on it.")
    } else if allows_any(&[Cut]) && has_links {
        phrase!("Select a node or link to act on it.")
    } else if on_nodes {
        phrase!("Select a node to act on it.")
    } else if on_messages && has_links {
        phrase!("Select a link or message to act on it.")
    } else if on_messages {
        phrase!("Add a rule under More → Message rules.")
    } else if allows_any(&[Set]) {
        phrase!("Change a setting under Setup.")
    } else if allows_any(&[Bug]) {
        phrase!("Enable a bug in the Check tab.")
    } else {
        return None;
    })
}

#[cfg(test)]
mod tests {
    use quorate_core::Language;

    use super::*;

    #[test]
    fn the_instruction_names_only_what_the_exercise_allows() {
        use ActionKind::{Crash, Cut, Delay, Drop, Request, Set};
        let line = |kinds: &[ActionKind], uses_grid_view| {
            let limits = Limits { allowed_kinds: kinds.to_vec(), ..Limits::default() };
            instruction(&limits, uses_grid_view).map(|phrase| phrase.as_str(Language::English))
        };
        for (kinds, uses_grid_view, expected) in [
            (&[Crash, Drop][..], false, "Select a node, link or message to act on it."),
            (&[Cut], false, "Select a node or link to act on it."),
            (&[Request, Set], false, "Select a node to act on it."),
            (&[Delay], false, "Select a link or message to act on it."),
            (&[Set], false, "Change a setting under Setup."),
            (&[Cut, Drop], true, "Select a node to act on it."),
            (&[Drop], true, "Add a rule under More → Message rules."),
        ] {
            assert_eq!(line(kinds, uses_grid_view), Some(expected), "{kinds:?}");
        }
        assert_eq!(line(&[], false), None);
    }
}
