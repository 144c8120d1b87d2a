//! The panel below the code, with the console and the results of randomized testing.

use quorate_core::{Argument, Language, NodeId, Phrase, Tick, phrase, tr};
use quorate_custom_protocol::{Diagnostic, printed, property_warnings, run_warnings, warnings};
use quorate_player::{Command, Session, Target};
use quorate_scenario::custom::Host;
use quorate_simulator::Event;
use web_sys::Element;
use yew::{
    Html, NodeRef, Properties, UseStateSetter, classes, component, html, use_effect_with,
    use_node_ref, use_state_eq,
};

use super::code_pane::line_link;
use super::random_test::RandomTest;
use super::workspace::{Workspace, use_workspace};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, Selection};
use crate::widgets::{Select, code_spans};

/// The maximum number of lines shown before the playback position.
const PAST_LINES_MAX: usize = 150;
/// The maximum number of lines shown after the playback position. Such lines exist only if the user
/// has rewound.
const FUTURE_LINES_MAX: usize = 50;

/// A line that a node printed.
struct ConsoleEntry {
    event: u64,
    /// The index of this line among the lines printed during the event.
    index: usize,
    time: Tick,
    node: NodeId,
    line: u32,
    text: String,
}

/// Shows the console or the tests. It switches to the tests when they start.
#[component]
pub(super) fn OutputPanel() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let (is_tests_tab, node) = (use_state_eq(|| false), use_state_eq(|| None::<NodeId>));

    // A guided lab shows its tests next to the instructions.
    let has_tests = workspace.document().step().is_none();
    let set_shows_tests = is_tests_tab.setter().to_callback();
    use_effect_with(has_tests && workspace.tests.state().is_busy(), {
        let set_shows_tests = set_shows_tests.clone();
        move |is_testing| {
            if *is_testing {
                set_shows_tests.emit(true);
            }
        }
    });

    let tab = |value: bool, label: &'static Phrase<0>| {
        html! {
            <button type="button" class="output-tab"
                onclick={set_shows_tests.reform(move |_| value)}
                aria-pressed={(*is_tests_tab == value).to_string()}>
                { sim.tr(label) }
            </button>
        }
    };
    // The cluster may have shrunk since the node was chosen.
    let node_count = sim.session.read(|session| session.world().setup().nodes);
    let filter = node.filter(|node| node.index() < usize::from(node_count));
    html! {
        <div class={classes!("output", has_tests.then_some("test-results"))}>
            <div class="output-head flex-row">
                { tab(false, phrase!("Console")) }
                if has_tests {
                    { tab(true, phrase!("Tests" as code_editor)) }
                }
                if !*is_tests_tab {
                    { node_select(&sim, node_count, filter, node.setter()) }
                }
            </div>
            if *is_tests_tab {
                <RandomTest />
            } else {
                <Console node={filter} />
            }
        </div>
    }
}

/// Chooses whose output is shown. An option's value is a node's index, or empty for all nodes.
fn node_select(
    sim: &SimulatorContext,
    node_count: u16,
    chosen: Option<NodeId>,
    choose: UseStateSetter<Option<NodeId>>,
) -> Html {
    let mut options = vec![(String::new(), tr!(sim, "All nodes").to_owned())];
    for index in 0..node_count {
        options.push((index.to_string(), NodeId::new(index).to_string()));
    }
    let value = chosen.map_or_default(|node| node.index().to_string());
    let onchange = choose.to_callback().reform(|index: String| index.parse().ok().map(NodeId::new));
    html! { <Select label={tr!(sim, "Show output from")} {options} {value} {onchange} /> }
}

#[derive(Properties, PartialEq)]
struct ConsoleProps {
    /// If set, only this node's output is shown.
    node: Option<NodeId>,
}

#[component]
fn Console(props: &ConsoleProps) -> Html {
    let (sim, workspace, container) = (use_simulator(), use_workspace(), use_node_ref());
    let (past, future) = sim.session.read(|session| entries(session, props.node, sim.language()));
    let latest = past.last().map(|entry| entry.event);
    use_effect_with((container.clone(), latest), |(container, _)| _ = scroll_to_latest(container));
    let is_current = workspace.is_run_current();
    let row =
        |entry: &ConsoleEntry, class| row(&sim, is_current.then_some(&workspace), entry, class);
    let past_rows = past.iter().map(|it| row(it, (Some(it.event) == latest).then_some("is-now")));
    let rows = past_rows.chain(future.iter().map(|entry| row(entry, Some("is-future"))));
    html! {
        <div class="output-body" ref={container} role="group" tabindex="0"
            aria-label={tr!(sim, "Console")}>
            if is_current {
                { code_warnings(&sim) }
            } else {
                { warning_list(workspace.warnings.iter(), sim.language()) }
            }
            if past.is_empty() && future.is_empty() {
                <p class="output-hint">{ tr!(sim, "Output from print() appears here.") }</p>
            } else {
                <ol class="console">{ for rows }</ol>
            }
        </div>
    }
}

/// Lists the warnings from compiling the running code, and from running it so far.
pub(super) fn code_warnings(sim: &SimulatorContext) -> Html {
    let protocol = sim.session.read(|session| session.world().setup().protocol);
    let from_run = sim.session.read(|session| run_warnings(session.world().processes()));
    let doubts = property_warnings(protocol, Host::Simulator);
    let doubts = doubts.iter().map(|(_, warning)| warning);
    warning_list(doubts.chain(warnings(protocol)).chain(&from_run), sim.language())
}

pub(super) fn warning_list<'a>(
    warnings: impl Iterator<Item = &'a Diagnostic>,
    language: Language,
) -> Html {
    let messages = warnings.map(|warning| code_spans(&warning.render(language)));
    messages.map(|text| html! { <p class="note is-warning code-warning">{ text }</p> }).collect()
}

/// Returns the lines printed before and after the playback position.
fn entries(
    session: &Session,
    node: Option<NodeId>,
    language: Language,
) -> (Vec<ConsoleEntry>, Vec<ConsoleEntry>) {
    let output = |event| output(event, language);
    let (now, events) = (session.world().events(), &session.timeline().window().events);
    let events = events.iter().filter(|event| node.is_none() || event.location == node);
    let past = events.clone().filter(|event| event.number <= now).flat_map(output);
    let mut past: Vec<ConsoleEntry> = past.rev().take(PAST_LINES_MAX).collect();
    past.reverse();
    let future = events.filter(|event| event.number > now).flat_map(output);
    (past, future.take(FUTURE_LINES_MAX).collect())
}

fn output(event: &Event, language: Language) -> impl DoubleEndedIterator<Item = ConsoleEntry> {
    event.rules.iter().enumerate().filter_map(move |(index, fired_rule)| {
        let (printed, node) = (printed(fired_rule, language)?, event.location?);
        let (time, line, text) = (event.timestamp.tick, printed.line, printed.text);
        Some(ConsoleEntry { event: event.number, index, time, node, line, text })
    })
}

/// Renders a console line. `workspace` is `None` if the code has changed since the run, in which
/// case the row omits the source line number, because it may be out of date.
fn row(
    sim: &SimulatorContext,
    workspace: Option<&Workspace>,
    entry: &ConsoleEntry,
    class: Option<&'static str>,
) -> Html {
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    let (event, node) = (entry.event, entry.node);
    let onclick = move |_| {
        dispatcher.dispatch(AppAction::Select(Selection::Node(node)));
        session.send(Command::PauseAt(Target::Event(event)));
    };
    html! {
        <li key={format!("{event}.{}", entry.index)} {class}>
            <button type="button" class="console-line flex-row" {onclick}
                title={tr!(sim, "Go to this event")}>
                <span>{ Argument::Duration(entry.time).render(sim.language()) }</span>
                <b>{ node.to_string() }</b>
                <samp>{ &entry.text }</samp>
            </button>
            { workspace.map(|workspace| line_link(sim, workspace, entry.line, 0)) }
        </li>
    }
}

fn scroll_to_latest(container: &NodeRef) -> Option<()> {
    let container = container.cast::<Element>()?;
    let row = container.query_selector(".is-now:not(:has(+ .is-now))").ok()??;
    let (row, area) = (row.get_bounding_client_rect(), container.get_bounding_client_rect());
    if row.top() < area.top() || row.bottom() > area.bottom() {
        container.scroll_by_with_x_and_y(0.0, row.bottom() - area.bottom());
    }
    Some(())
}
