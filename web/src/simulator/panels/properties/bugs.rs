//! Controls for the injectable bugs. Each bug disables one protocol rule.

use gloo::utils::document;
use quorate_core::{AnyProtocol, Bug, tr};
use quorate_lesson::ActionKind;
use quorate_player::Session;
use quorate_simulator::Action;
use yew::{Callback, Html, MouseEvent, html};

use crate::platform::browser;
use crate::simulator::bug_demo::{BugDemo, return_route};
use crate::simulator::context::SimulatorContext;
use crate::widgets::{Icon, Switch, bug_text, icon};

const SECTION_ID: &str = "bug-switches";

fn has_switches(sim: &SimulatorContext) -> bool {
    !sim.session.read(Session::meta).bugs.is_empty() && sim.allows(ActionKind::Bug)
}

/// Renders a button that scrolls to the switches, which follow a long list of properties.
pub(super) fn jump_to_bugs(sim: &SimulatorContext) -> Html {
    let onclick = |_: MouseEvent| {
        browser::focus(SECTION_ID);
        document().get_element_by_id(SECTION_ID).inspect(web_sys::Element::scroll_into_view);
    };
    html! {
        if has_switches(sim) {
            <button type="button" class="quiet" {onclick}>{ tr!(sim, "Inject a bug") }</button>
        }
    }
}

/// Renders a toggle for each injectable bug.
pub(super) fn bugs(sim: &SimulatorContext) -> Html {
    let protocol = sim.session.read(|session| session.world().setup().protocol);
    let bugs = protocol.meta().bugs;
    if !has_switches(sim) {
        return Html::default();
    }
    let bugs = bugs.iter().enumerate();
    html! {
        <section class="part" id={SECTION_ID} tabindex="-1">
            <h3>{ tr!(sim, "Inject a bug") }</h3>
            <p class="faint">
                { tr!(
                    sim,
                    "Each switch enables one bug immediately. Watch which property the bug \
                     violates.",
                ) }
            </p>
            { warning(sim) }
            <ul class="bugs">
                { for bugs.map(|(index, bug)| bug_row(sim, protocol, index, bug)) }
            </ul>
        </section>
    }
}

/// Renders a warning while any bug is enabled.
fn warning(sim: &SimulatorContext) -> Html {
    let on = sim.session.read(Session::bugs);
    if on.is_empty() {
        return Html::default();
    }
    let disable_all = {
        let session = sim.session.clone();
        Callback::from(move |_: MouseEvent| {
            for index in (0..u64::BITS as usize).filter(|index| on.contains(*index)) {
                session.act(Action::SetBug(index, false));
            }
        })
    };
    html! {
        <p class="note is-error unsafe flex-row">
            { icon(Icon::Warning) }
            <span>
                <strong>{ tr!(sim, "Bug enabled") }</strong>{ " " }
                { tr!(sim, "At least one bug is enabled in this run.") }
            </span>
            <button type="button" class="button is-small" onclick={disable_all}>
                { tr!(sim, "Disable all bugs") }
            </button>
        </p>
    }
}

fn bug_row(
    sim: &SimulatorContext,
    protocol: &'static dyn AnyProtocol,
    bug_index: usize,
    bug: &'static Bug,
) -> Html {
    let on = sim.session.read(Session::bugs).contains(bug_index);
    let onchange = {
        let session = sim.session.clone();
        Callback::from(move |on: bool| session.act(Action::SetBug(bug_index, on)))
    };
    let open_demo = |on: bool| {
        let sim = sim.clone();
        Callback::from(move |_: MouseEvent| {
            BugDemo { protocol, bug_index, is_fixed: !on }
                .open(&return_route(&sim.session, &sim.app), &sim.app);
        })
    };
    html! {
        <li key={bug.id}>
            <Switch label={bug_text(protocol.meta(), bug, sim.language())} {on} {onchange} />
            <p class="faint">
                { tr!(sim, "violates") }{ " " }{ bug.breaks.join(", ") }
                if !bug.source.is_empty() {
                    { " · " }<cite>{ bug.source }</cite>
                }
            </p>
            if !bug.script.is_empty() {
                <div class="buttons tight">
                    <button type="button" class="button is-small" onclick={open_demo(true)}>
                        { tr!(sim, "Show counterexample") }
                    </button>
                    <button type="button" class="button is-small" onclick={open_demo(false)}>
                        { tr!(sim, "Same run without the bug") }
                    </button>
                </div>
            }
        </li>
    }
}
