//! Simulates both runs of an incident and extracts the data for its chart.

use quorate_catalog::{CatalogExample, Focus, Incident, example};
use quorate_core::{
    Language, NodeId, Operation, OperationResult, Outcome, Phrase, Service, Status, Text, Tick,
    phrase, text, tr,
};
use quorate_lesson::{Lesson, LessonPlayer, TimedStep};
use quorate_scenario::{Scenario, decode, describe_action};
use quorate_simulator::{
    Action, ClientOperation, Detail, Event, Group, Record, Run, Timestamp, World,
};

/// The chart data for an incident: both runs, the injected faults and the lesson steps.
pub(super) struct Recording {
    pub(super) example: CatalogExample,
    pub(super) with_bug: Trace,
    pub(super) with_fix: Trace,
    pub(super) faults: Vec<Label>,
    pub(super) lesson_steps: Vec<TimedStep>,
    pub(super) end: Tick,
}

/// The chart data for one run.
pub(super) struct Trace {
    /// The successive states of each node.
    pub(super) nodes: Vec<Vec<Span>>,
    /// The responses that clients received. Unanswered requests are placed at the end of the run.
    pub(super) responses: Vec<Label>,
}

/// A node state and its start time. The state lasts until the next span.
pub(super) struct Span {
    pub(super) from: Tick,
    pub(super) state: State,
}

/// The part of a node's state that is relevant to the incident.
#[derive(PartialEq, Debug)]
pub(super) struct State {
    pub(super) kind: StateKind,
    pub(super) text: String,
}

/// The kind of state, which determines the style of its bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StateKind {
    Down,
    Plain,
    Leading,
    InMemory,
    OnDisk,
}

/// A label at a point in time.
pub(super) struct Label {
    pub(super) time: Tick,
    pub(super) text: String,
}

impl Recording {
    /// Simulates both runs.
    pub(super) fn simulate(incident: &Incident, language: Language) -> Option<Self> {
        let example = example(&incident.name())?;
        let scenario = decode(example.try_script()?, &[]).ok()?.scenario;
        let lesson = Lesson::new(example.try_lesson()?, &scenario).ok()??;
        let lesson_steps: Vec<TimedStep> =
            LessonPlayer::from_scenario(&lesson, &scenario, false).collect();
        let end = scenario.end?;
        let (first, second) = scenario.split_runs();
        let second = second?;
        Some(Self {
            example,
            with_bug: Trace::simulate(&first, end, incident.focus, language),
            with_fix: Trace::simulate(&second, end, incident.focus, language),
            faults: faults(&first, &second, language),
            lesson_steps,
            end: end.tick,
        })
    }
}

/// Labels for faults and admin commands. Scripted timeouts are omitted, since they only control
/// which node acts first.
fn faults(first: &Scenario, second: &Scenario, language: Language) -> Vec<Label> {
    let visible_actions = first.actions.iter().filter(|it| match it.action {
        Action::Fire { .. } => false,
        Action::AdminCommand { .. } => true,
        _ => it.action.is_fault(),
    });
    let labels = visible_actions.map(|it| {
        let mut text = describe_action(&it.action, first.setup.protocol.meta()).render(language);
        if !second.actions.contains(it) {
            text += tr!(language, " (only with the bug)");
        }
        Label { time: it.at.tick, text }
    });
    labels.collect()
}

/// Labels for client requests. They replace the response labels if the protocol sends no responses.
fn requests(scenario: &Scenario, language: Language) -> Vec<Label> {
    let meta = scenario.setup.protocol.meta();
    let requests = scenario.actions.iter().filter(|it| matches!(it.action, Action::Request { .. }));
    requests
        .map(|it| Label {
            time: it.at.tick,
            text: describe_action(&it.action, meta).render(language),
        })
        .collect()
}

impl Trace {
    fn simulate(scenario: &Scenario, end: Timestamp, focus: Focus, language: Language) -> Self {
        let mut run = scenario.start();
        let mut nodes: Vec<Vec<Span>> = (0..scenario.setup.nodes).map(|_| Vec::new()).collect();
        let mut record = Record::new(Detail::All);
        let mut latest_rules = vec![None; nodes.len()];
        while run.has_work_before(end) && run.step(&mut record) {
            for (node, text) in record.events.drain(..).filter_map(|it| rule_in_focus(&it, focus)) {
                if let Some(latest) = latest_rules.get_mut(node.index()) {
                    *latest = Some(text);
                }
            }
            let from = run.world().now();
            // Skip states with zero duration.
            if run.next_tick() == Some(from) {
                continue;
            }
            let states = states(&run, focus, &latest_rules, language);
            for (spans, state) in nodes.iter_mut().zip(states) {
                if spans.last().is_none_or(|last| last.state != state) {
                    spans.push(Span { from, state });
                }
            }
        }
        let mut responses = Vec::new();
        for (id, client) in (0..).map(NodeId::client).zip(run.world().clients()) {
            responses.extend(
                client.operations().iter().map(|it| response_label(id, it, end.tick, language)),
            );
        }
        if scenario.setup.protocol.meta().service == Service::FireAndForget {
            responses = requests(scenario, language);
        }
        Self { nodes, responses }
    }
}

/// If the event triggered one of the incident's highlighted rules, returns the node and the rule's
/// narration.
fn rule_in_focus(event: &Event, focus: Focus) -> Option<(NodeId, Text)> {
    let Focus::Rules(rules) = focus else { return None };
    let fired = event.rules.iter().rfind(|fired| rules.contains(&fired.rule.id))?;
    Some((event.location?, fired.text))
}

fn states(
    run: &Run,
    focus: Focus,
    latest_rules: &[Option<Text>],
    language: Language,
) -> impl Iterator<Item = State> {
    let world = run.world();
    let nodes = (0..).map(NodeId::new).zip(world.processes());
    nodes.zip(latest_rules).map(move |((node, process), rule)| {
        let view = process.node.view(&world.setup().parameters);
        let kind = if view.role.is_leader { StateKind::Leading } else { StateKind::Plain };
        let headline = view.headline.render(language);
        match focus {
            _ if process.status == Status::Halted => {
                State::named(StateKind::Down, phrase!("halted" as reference), language)
            }
            _ if process.status != Status::Up => {
                State::named(StateKind::Down, phrase!("down"), language)
            }
            Focus::Role => {
                State { kind, text: format!("{} · {headline}", view.role.label.as_str(language)) }
            }
            Focus::Headline => State { kind: StateKind::Plain, text: headline },
            Focus::Rules(_) => State {
                kind: StateKind::Plain,
                text: rule.map_or_default(|it| it.render(language)),
            },
            Focus::Entry(position) => entry(run, node, position, language),
        }
    })
}

/// Determines whether a node's log entry at `position` is missing, in memory only, or durable.
fn entry(run: &Run, node: NodeId, position: &'static str, language: Language) -> State {
    let Some(entry) = entry_text(run.world(), node, position, language) else {
        return State {
            kind: StateKind::Plain,
            text: text!("no log entry {position}").render(language),
        };
    };
    // A node may wrongly report that an entry is durable, so check by crashing the node in a copy
    // of the run.
    let mut crashed_run = run.clone();
    crashed_run.apply_action(Action::Crash(Group::one(node)), &mut Record::default());
    let survives =
        entry_text(crashed_run.world(), node, position, language).as_ref() == Some(&entry);
    let (kind, storage) = if survives {
        (StateKind::OnDisk, phrase!("on disk"))
    } else {
        (StateKind::InMemory, phrase!("memory only"))
    };
    State { kind, text: format!("{} · {entry}", storage.as_str(language)) }
}

/// Formats the command and term of a node's log entry at `position`, if there is one.
fn entry_text(world: &World, node: NodeId, position: &str, language: Language) -> Option<String> {
    let view = world.processes().get(node.index())?.node.view(&world.setup().parameters);
    view.cell_rows.iter().find_map(|cell_row| {
        let cell =
            cell_row.cells.iter().find(|it| !it.is_gap() && it.position.label() == position)?;
        let epoch = cell_row.epoch?.as_str(language);
        Some(format!("{} · {epoch} {}", cell.value.render(language), cell.epoch))
    })
}

impl State {
    fn named(kind: StateKind, name: &Phrase<0>, language: Language) -> Self {
        Self { kind, text: name.as_str(language).to_owned() }
    }
}

fn response_label(
    client: NodeId,
    request: &ClientOperation,
    end: Tick,
    language: Language,
) -> Label {
    let operation = request.command.operation;
    let is_read = matches!(operation, Operation::Get { .. });
    let text = match request.returned.map(|(_, outcome)| outcome) {
        Some(Outcome::Done(OperationResult::Value(Some(value)))) if is_read => {
            text!("{client} reads {value}")
        }
        Some(Outcome::Done(OperationResult::Value(Some(value)))) => {
            text!("{client}: {operation} → {value}")
        }
        Some(Outcome::Done(OperationResult::Value(None))) if is_read => {
            text!("{client} reads nothing")
        }
        Some(Outcome::Done(OperationResult::Value(None))) => {
            text!("{client}: {operation} succeeds")
        }
        Some(_) => text!("{client}: {operation} is rejected"),
        None => text!("{client}: no response to {operation}"),
    };
    Label { time: request.returned.map_or(end, |(time, _)| time), text: text.render(language) }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::incidents;

    use super::*;

    #[test]
    fn volatile_entry_is_never_shown_as_durable() {
        quorate_catalog::install();
        let incident =
            quorate_catalog::incident("zookeeper-3911").expect("the incident should exist");
        let recording =
            Recording::simulate(incident, Language::English).expect("recording should succeed");
        let has_state =
            |trace: &Trace, kind| trace.nodes[0].iter().any(|span| span.state.kind == kind);
        assert!(has_state(&recording.with_bug, StateKind::InMemory));
        assert!(!has_state(&recording.with_bug, StateKind::OnDisk));
        assert!(has_state(&recording.with_fix, StateKind::OnDisk));
    }

    #[test]
    fn every_incident_chart_distinguishes_its_runs() {
        quorate_catalog::install();
        let indistinguishable_incidents = incidents().filter(|incident| {
            let recording = Recording::simulate(incident, Language::English).expect(incident.id);
            let [with_bug, with_fix] = [&recording.with_bug, &recording.with_fix].map(|trace| {
                let bars = trace.nodes.iter().flatten().map(|span| &span.state.text);
                bars.chain(trace.responses.iter().map(|label| &label.text))
            });
            with_bug.eq(with_fix)
        });
        assert_eq!(
            indistinguishable_incidents.map(|incident| incident.id).collect::<Vec<_>>(),
            [""; 0]
        );
    }
}
