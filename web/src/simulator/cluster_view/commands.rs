//! The items of the More menu that control the page instead of applying a fault directly.

use quorate_core::{Phrase, phrase};
use quorate_lesson::ActionKind;
use quorate_player::{Command, Mode, Session, Target};
use quorate_simulator::Action;

use super::swap::swap_views;
use super::{can_swap, has_facts, is_swapped, view_element_id};
use crate::platform::browser;
use crate::simulator::context::SimulatorContext;
use crate::state::{AppAction, Panel, Route, Selection, Tool};
use crate::widgets::Icon;

/// The maximum number of events to skip while waiting for a node to send a message.
const EVENTS_UNTIL_MESSAGE_MAX: usize = 50;

/// A menu item's icon, label and effect.
pub(super) type MenuCommand = (Icon, &'static Phrase<0>, fn(&SimulatorContext));

fn has_side_panel(sim: &SimulatorContext) -> bool {
    matches!(sim.app.route, Route::Simulator(_))
        && !sim.app.display_options.is_embedded()
        && !sim.app.run.is_editing
}

/// True if the toolbar shows a script's commands. In a comparison, both runs must understand them.
pub(crate) fn has_declared_commands(sim: &SimulatorContext) -> bool {
    let source = sim.session.read(Session::custom_source);
    sim.session.read(Session::meta).admin_commands.iter().any(|it| it.form.is_some())
        && sim.session.sessions().all(|it| it.read(Session::custom_source) == source)
}

/// True if those commands also move the toolbar's faults into the More menu. Lessons and exercises
/// refer to the fault buttons, so they keep them.
pub(crate) fn has_command_toolbar(sim: &SimulatorContext) -> bool {
    sim.is_free_play() && has_declared_commands(sim)
}

/// Returns the commands that lead to a fault whose target the user must still choose.
pub(super) fn fault_commands(sim: &SimulatorContext) -> Vec<MenuCommand> {
    let mut commands: Vec<MenuCommand> = Vec::new();
    if sim.is_free_play() && has_side_panel(sim) && !sim.session.read(Session::uses_grid_view) {
        commands.push((Icon::Close, phrase!("Drop or delay a message…"), show_messages));
    }
    // The toolbar's Partition button reads Heal while links are cut.
    let draw: fn(&SimulatorContext) = |sim| {
        sim.app.dispatch(AppAction::SetTool(Tool::Cut));
        browser::focus(&view_element_id(sim.session.side()));
    };
    if sim.allows(ActionKind::Cut) && sim.session.read(|session| session.world().has_cuts()) {
        commands.push((Icon::Cut, phrase!("Draw another partition"), draw));
    } else if has_command_toolbar(sim) && !is_swapped(&sim.app, &sim.session) {
        commands.push((Icon::Cut, phrase!("Draw a partition"), draw));
    }
    commands
}

/// Returns the commands that control the run, its views and its timeline. A lesson has none.
pub(super) fn run_commands(sim: &SimulatorContext) -> Vec<MenuCommand> {
    let mut commands: Vec<MenuCommand> = Vec::new();
    if sim.mode() == Mode::Lesson {
        return commands;
    }
    let is_grid = sim.session.read(Session::uses_grid_view);
    if sim.allows_action(&Action::SetManual(true)) && !is_grid {
        let is_manual = sim.session.read(Session::is_manual);
        let label =
            if is_manual { phrase!("Automatic delivery") } else { phrase!("Manual delivery") };
        commands.push((Icon::Step, label, toggle_manual_delivery));
    }
    if sim.can_start_again() {
        commands.push((Icon::Flag, phrase!("Race two proposals"), SimulatorContext::start_race));
    }
    if sim.is_free_play() && sim.can_undo() {
        commands.push((Icon::Undo, phrase!("Undo"), |sim| _ = sim.undo()));
    }
    if sim.is_free_play() && sim.can_redo() {
        commands.push((Icon::Redo, phrase!("Redo"), |sim| _ = sim.redo()));
    }
    if sim.is_free_play() && has_side_panel(sim) {
        if sim.session.read(|session| session.opened_scenario().annotations.is_empty()) {
            commands.push((Icon::Flag, phrase!("Make a lesson"), |sim| {
                sim.pause_for(AppAction::MakeLesson);
            }));
        }
        commands.push((Icon::Plus, phrase!("Add a step here"), |sim| {
            sim.pause_for(AppAction::SetEditing(true));
        }));
    }
    if has_side_panel(sim) && !is_grid {
        commands.extend(view_commands(sim));
    }
    // An embed lacks the header's menu.
    if sim.app.display_options.is_embedded() {
        commands.push((Icon::Menu, phrase!("Diagrams as text"), |sim| {
            sim.app.dispatch(AppAction::ShowPictureText(true));
        }));
    }
    commands.extend(JUMPS);
    commands
}

fn view_commands(sim: &SimulatorContext) -> Vec<MenuCommand> {
    let mut commands: Vec<MenuCommand> = vec![(Icon::Info, phrase!("Cluster overview"), |sim| {
        sim.app.dispatch(AppAction::Inspect(Selection::Nothing));
    })];
    if can_swap(&sim.app, &sim.session) {
        commands.push((Icon::Screen, phrase!("Swap cluster and diagram"), swap_views));
    }
    if has_facts(&sim.app, &sim.session) {
        let label = if sim.app.shows_node_data {
            phrase!("Hide data beside nodes")
        } else {
            phrase!("Show data beside nodes")
        };
        commands.push((Icon::Disk, label, |sim| {
            sim.app.dispatch(AppAction::ShowNodeData(!sim.app.shows_node_data));
        }));
    }
    commands
}

const JUMPS: [MenuCommand; 4] = [
    (Icon::PreviousMark, phrase!("Jump to start"), |sim| jump(sim, Target::Time(0))),
    (Icon::ChevronLeft, phrase!("Previous important event"), |sim| jump(sim, Target::PreviousMark)),
    (Icon::ChevronRight, phrase!("Next important event"), |sim| jump(sim, Target::NextMark)),
    (Icon::NextMark, phrase!("Jump to end"), |sim| jump(sim, Target::End)),
];

fn jump(sim: &SimulatorContext, target: Target) {
    sim.send(Command::PauseAt(target));
}

/// Pauses as soon as a message is in flight, and lists the messages.
pub(crate) fn show_messages(sim: &SimulatorContext) {
    for _ in 0..EVENTS_UNTIL_MESSAGE_MAX {
        if sim.session.read(|session| session.world().in_flight().any(|it| it.loss.is_none())) {
            break;
        }
        jump(sim, Target::NextEvent);
    }
    sim.pause_for(AppAction::ShowPanel(Panel::Messages));
}

fn toggle_manual_delivery(sim: &SimulatorContext) {
    let is_manual = !sim.session.read(Session::is_manual);
    sim.session.act(Action::SetManual(is_manual));
    if is_manual {
        sim.pause_for(AppAction::ShowPanel(Panel::Messages));
    }
}
