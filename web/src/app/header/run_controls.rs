//! The simulator's part of the header: the protocol, the cluster size, Setup and the run's title.

use quorate_core::{Bug, tr};
use quorate_player::{Mode, Player};
use yew::{Html, component, html};

use super::protocol_menu::{ProtocolMenu, protocol_name};
use super::stepper::node_stepper;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::lesson::{example_name, week_link};
use crate::simulator::panels::SETUP_BUTTON_ID;
use crate::state::{AppAction, Panel, SetupTab};
use crate::widgets::{HEADER_TITLE, Icon, Portal, icon};

/// Shows the controls that choose and configure a run. A lesson shows its title instead, and offers
/// Setup only with its details.
#[component]
pub(crate) fn RunControls() -> Html {
    let sim = use_simulator();
    let is_lesson = sim.mode() == Mode::Lesson;
    let name = example_name(&sim).filter(|_| sim.mode() != Mode::Exercise);
    // The URL of a quiz that has answers is a link, without the name.
    let name = name.or_else(|| sim.player(Player::lesson)?.content().name.clone());
    let week = name.and_then(|name| week_link(&name, sim.language()));
    let has_setup =
        sim.has_header() && !sim.app.run.is_editing && (!is_lesson || sim.app.sheet_open);
    let setup = tr!(sim, "Setup" as dialog);
    let onclick = sim.dispatch_on_click(AppAction::SetSetup(Some(SetupTab::Settings)));
    html! {
        <>
            <Portal target_id={HEADER_TITLE}>
                { week }
                <ProtocolMenu />
                { node_stepper(&sim) }
                if has_setup {
                    <button type="button" class="button is-quiet" id={SETUP_BUTTON_ID} {onclick}
                        aria-haspopup="dialog" aria-label={setup}>
                        { icon(Icon::Sliders) }<span class="is-wide-only">{ setup }</span>
                    </button>
                }
                if !is_lesson {
                    { bug_chip(&sim) }
                }
                { title(&sim) }
            </Portal>
        </>
    }
}

fn title(sim: &SimulatorContext) -> Option<Html> {
    if let Some(lesson) = sim.player(Player::lesson)
        && !lesson.content().title.is_empty()
    {
        let example = lesson.content();
        // A topic's first lesson can have the name that the picker already shows.
        return (protocol_name(sim) != example.title.as_str(sim.language())).then(|| {
            html! {
                <span class="picker-title faint truncate"
                    title={example.summary.as_str(sim.language()).to_owned()}
                    data-protocol={protocol_name(sim)}>
                    <b>{ example.title.as_str(sim.language()) }</b>
                </span>
            }
        });
    }
    let title = sim.session.read(|session| session.opened_scenario().title.clone())?;
    Some(html! { <span class="picker-title faint truncate">{ title }</span> })
}

/// Names the enabled bugs and leads to their switches. A comparison names them above each view.
fn bug_chip(sim: &SimulatorContext) -> Option<Html> {
    let (meta, enabled) = sim.session.read(|session| (session.meta(), session.bugs()));
    let bugs = meta.bugs.iter().enumerate().filter(|(index, _)| enabled.contains(*index));
    let bugs: Vec<&Bug> = bugs.map(|(_, bug)| bug).collect();
    let label = match bugs[..] {
        _ if sim.second.is_some() => return None,
        [] => return None,
        [bug] => tr!(sim, "Bug {bug} enabled", bug = bug.id),
        _ => tr!(sim, "{count} bug enabled" | "{count} bugs enabled", count = bugs.len()),
    };
    let description = bugs.iter().map(|bug| sim.tr(bug.description)).collect::<Vec<_>>().join(" ");
    Some(html! {
        <>
            <button type="button" class="chip is-unsafe bug-chip" title={description.clone()}
                aria-label={label.clone()}
                onclick={sim.dispatch_on_click(AppAction::ShowPanel(Panel::Properties))}>
                { icon(Icon::Fault) }<span>{ label }</span>
            </button>
            if sim.is_free_play() {
                <span class="bug-summary line-clamp" title={description.clone()}>
                    { description }
                </span>
            }
        </>
    })
}
