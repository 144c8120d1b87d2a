//! The events that both a real system and the simulator report. `recorder/events.py` extracts the
//! same events from server logs.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Argument, Language, Operation, OperationResult, Outcome, RuleFired, Tick};
use quorate_protocol_harness::{any_node_halted, violations};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{Detail, EventKind, Packet, Record, Run};
use serde::Deserialize;

/// The events of one run, in order.
pub(super) type Timeline = Vec<Event>;

#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Event {
    pub milliseconds: u64,
    pub node: char,
    pub kind: String,
    /// Empty if this kind of event has no value.
    pub value: String,
}

impl TryFrom<String> for Event {
    type Error = String;

    fn try_from(line: String) -> Result<Self, String> {
        let mut words = line.splitn(4, ' ');
        let mut parse = || {
            Some(Self {
                milliseconds: words.next()?.parse().ok()?,
                node: words.next()?.parse().ok()?,
                kind: words.next()?.to_owned(),
                value: words.next().unwrap_or_default().to_owned(),
            })
        };
        parse().ok_or_else(|| format!("expected `MILLISECONDS NODE KIND [VALUE]`, found `{line}`"))
    }
}

/// Runs a scenario with its faults and requests postponed by `offset`, which is subtracted from the
/// reported times. The recorder does the same, so that faults hit periodic timers at any phase.
pub(super) fn simulate(scenario: &Scenario, seed: u64, offset: Tick) -> Timeline {
    let mut scenario = scenario.clone();
    scenario.setup.seed = seed;
    let times = scenario.actions.iter_mut().map(|action| &mut action.at).chain(&mut scenario.end);
    // The actions in the first second only prepare the cluster.
    for time in times.filter(|time| time.tick >= SECOND) {
        time.tick += offset;
    }

    let protocol = scenario.setup.protocol.meta().id;
    let end = scenario.end.expect("the script should have an end time");
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    let mut record = Record::new(Detail::All);
    let mut timeline = Timeline::new();
    while run.has_work_before(end) && run.step(&mut record) {
        for event in record.events.drain(..) {
            let milliseconds = event.timestamp.tick.saturating_sub(offset) / MILLISECOND;
            let rules = event.rules.iter().filter_map(|fired| describe_rule(protocol, fired));
            for description in rules.chain(describe_response(&run, &event.kind)) {
                let line = format!("{milliseconds} {description}");
                timeline.push(Event::try_from(line).expect("the event should be well formed"));
            }
        }
    }
    assert_eq!(violations(&run), [""; 0], "{}", link(&scenario));
    assert!(!any_node_halted(&run), "{}", link(&scenario));
    timeline
}

fn describe_rule(protocol: &str, fired: &RuleFired) -> Option<String> {
    let template = match (protocol, fired.rule.id) {
        ("raft", "WINS_ELECTION") | ("zab", "LEADS") => "{node} leader",
        ("raft", "STEPS_DOWN") | ("zab", "SERVES") => "{node} follower",
        ("raft", "CUTS_LOG") => "{node} truncate",
        ("swim", "PINGS" | "HELPS") => "{node} ping {target}",
        ("swim", "IS_NOT_ANSWERED") => "{node} suspect {target}",
        ("swim", "DECLARES_DEAD" | "HEARS_OF_DEATH") => "{node} dead {member}",
        ("swim", "TAKES_IN" | "TAKES_BACK") => "{node} alive {member}",
        ("swim", "HEARS_OF_LEAVE") => "{node} left {member}",
        ("totem", "INSTALLS") => "{node} ring {members}",
        ("zab", "LOOKS") => "{node} looking",
        ("zab", "SENDS_DIFF" | "SENDS_EMPTY_DIFF") => "{learner} sync DIFF",
        ("zab", "SENDS_SNAP") => "{learner} sync SNAP",
        ("zab", "SENDS_TRUNC") => "{learner} sync TRUNC",
        _ => return None,
    };
    let arguments = fired.text.template().parameters().zip(fired.text.arguments());
    let description = arguments.fold(template.to_owned(), |text, (name, argument)| {
        let value = match argument {
            Argument::Nodes(nodes) => nodes.to_string(),
            _ => argument.render(Language::English),
        };
        text.replace(&format!("{{{name}}}"), &value)
    });
    assert!(!description.contains('{'), "{} lacks an argument: {description}", fired.rule.id);
    Some(description)
}

/// Describes a successful response. It counts even if the simulated client has timed out, because
/// the recorder's client waits longer.
fn describe_response(run: &Run, event: &EventKind) -> Option<String> {
    let EventKind::Received { message, packet: Packet::Reply(reply), .. } = event else {
        return None;
    };
    let Outcome::Done(result) = reply.outcome else { return None };
    let mut operations = run.world().client(reply.request.client)?.operations().iter();
    let request = operations.find(|it| it.command.id == reply.request)?;
    let node = message.from;
    Some(match (request.command.operation, result) {
        (Operation::Set { value, .. }, _) => format!("{node} wrote {value}"),
        (_, OperationResult::Value(Some(value))) => format!("{node} read {value}"),
        _ => format!("{node} read"),
    })
}
