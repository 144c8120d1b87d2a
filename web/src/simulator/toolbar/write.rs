//! The button that sends a write with one click, and the arrow that opens the request form.

use quorate_core::{Operation, phrase, tr};
use quorate_player::{Command, Player};
use quorate_simulator::Action;
use yew::{Html, classes, html};

use super::toggle_menu;
use crate::shortcuts::{Shortcut, SimulatorKey};
use crate::simulator::context::SimulatorContext;
use crate::state::MenuTarget;
use crate::widgets::{Icon, icon};

/// Renders the split button for a write from [`next_write`](crate::simulator::actions::next_write).
pub(super) fn write_button(sim: &SimulatorContext, write: &Action) -> Html {
    let (node, value) = match *write {
        Action::RequestVia { to, operation: Operation::Set { value, .. }, .. } => (Some(to), value),
        Action::Request { operation: Operation::Set { value, .. }, .. } => (None, value),
        _ => return Html::default(),
    };
    let is_proposal = sim.takes_proposals();
    let (label, short_label) = match node {
        _ if is_proposal => (tr!(sim, "Propose {value}"), tr!(sim, "Propose" as button)),
        // After a skip, the write goes to a leader that is not elected yet.
        Some(node) if !sim.player(Player::can_skip_start_up) => {
            (tr!(sim, "Write x = {value} to {node}"), tr!(sim, "Write" as button))
        }
        _ => (tr!(sim, "Write x = {value}"), tr!(sim, "Write" as button)),
    };
    let title = SimulatorKey::Write.tooltip(phrase!("Send a write"), sim.language());

    let form = MenuTarget::Request(None);
    let is_open = sim.app.run.menu.is_some_and(|(open, _)| open == form);
    let form_label = tr!(sim, "Custom request");
    html! {
        <div class={classes!("split-button", is_proposal.then_some("is-proposal"))}>
            <button type="button" class="button tool is-primary is-before-arrow" id="write" {title}
                aria-label={label.clone()} onclick={sim.send_on(Command::Write)}>
                { icon(Icon::Request) }<span>{ label }</span><span>{ short_label }</span>
            </button>
            <button type="button" class="button tool is-primary is-arrow" aria-label={form_label}
                title={form_label} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
                onclick={toggle_menu(sim, form)}>
                { icon(Icon::ChevronDown) }
            </button>
        </div>
    }
}
