//! Golden files that show a run as text, so that a change in behavior gives a readable diff.
//!
//! Each event starts with its time in milliseconds, its node and its input. The effects follow:
//!
//! | Prefix | Meaning |
//! |---|---|
//! | `#` | A rule fired. |
//! | `=` | The node's state changed, as the inspector shows it. `∅` marks a removed value. |
//! | `→` | The node sent a message. |
//! | `!` | A property was violated, or an action had no effect. |
//!
//! An event that repeats exactly while its node's state is unchanged, such as an idle heartbeat, is
//! counted instead of shown again.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

use quorate_builtin_lessons::examples_of;
use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, Language, Meta, NodeId, Status, Value};
use quorate_protocol_harness::ProtocolHarness;
use quorate_scenario::export::packet_text;
use quorate_scenario::{Scenario, action, script};
use quorate_simulator::{Detail, Event, EventKind, Lost, Packet, Record, Timestamp, World};

const ENGLISH: Language = Language::English;

/// Generates the test `transcripts::NAME` for each name, which compares a run with the file
/// `tests/transcripts/PROTOCOL/NAME.txt`. Set `UPDATE_EXPECT=1` to regenerate the files.
///
/// A name is the ID of an example or a bug with `-` replaced by `_`, or refers to a `NAME.script`
/// next to the transcript. `NAME until 400` ends the run after 400 ms.
#[macro_export]
macro_rules! transcripts {
    ($protocol:ty: $($name:ident $(until $end:literal)?),+ $(,)?) => {
        mod transcripts {
            $(
                #[test]
                fn $name() {
                    $crate::transcripts::assert_matches(
                        ::quorate_core::entry::<$protocol>(),
                        concat!(env!("CARGO_MANIFEST_DIR"), "/tests/transcripts"),
                        stringify!($name),
                        [$($end)?].first().copied(),
                    );
                }
            )+
        }
    };
}

pub fn assert_matches(
    protocol: &'static dyn AnyProtocol,
    root: &str,
    name: &str,
    end_ms: Option<u64>,
) {
    let (meta, id) = (protocol.meta(), name.replace('_', "-"));
    let path = Path::new(root).join(meta.id).join(&id);
    let examples = examples_of(meta.id).map(|example| (example.id, example.script()));
    let mut scripts = examples.chain(meta.bugs.iter().map(|bug| (bug.id, bug.script)));
    let text = match scripts.find(|(known, _)| *known == id) {
        Some((_, text)) => text.to_owned(),
        None => std::fs::read_to_string(path.with_extension("script"))
            .unwrap_or_else(|error| panic!("{id} is not an example, a bug or a script: {error}")),
    };
    let mut scenario = ProtocolHarness(protocol).scenario(&text);
    if let Some(end) = end_ms.map(|end| Timestamp::at(end * MILLISECOND)) {
        scenario.end = Some(end);
        scenario.actions.retain(|action| action.at <= end);
    }
    // `expect_test` does not create the directory for a protocol's first transcript.
    std::fs::create_dir_all(path.with_file_name("")).expect("failed to create the directory");
    expect_test::expect_file![path.with_extension("txt")].assert_eq(&transcript(&scenario));
}

/// Pairs of a label and a value.
type State = Vec<(String, String)>;

/// Runs a scenario, and lists its script and its events.
fn transcript(scenario: &Scenario) -> String {
    let end = scenario.end.expect("the script should have an end time");
    let mut run = scenario.start();
    let mut record = Record::new(Detail::All);
    let mut states = vec![State::new(); run.world().processes().len()];
    // The events that each node has shown since its state last changed.
    let mut shown: BTreeMap<Option<NodeId>, BTreeSet<String>> = BTreeMap::new();
    let mut repeats = 0;
    let mut output = format!("{}\n\n", script(scenario).trim_end());

    while run.has_work_before(end) {
        run.step(&mut record);
        for event in record.events.drain(..) {
            let changed = update_states(&mut states, &event, run.world());
            for (node, _) in &changed {
                shown.remove(&Some(*node));
            }

            let text = describe(&event, &changed, run.world());
            let is_action = matches!(event.kind, EventKind::Action(_));
            if is_action || shown.entry(event.location).or_default().insert(text.clone()) {
                write_repeats(&mut output, std::mem::take(&mut repeats));
                write_event(&mut output, &event, &text);
            } else {
                repeats += 1;
            }
        }
    }
    write_repeats(&mut output, repeats);
    output
}

/// Replaces `states` with those after `event`. Returns each node that changed, and its changes.
fn update_states(states: &mut [State], event: &Event, world: &World) -> Vec<(NodeId, String)> {
    let mut changed = Vec::new();
    for (node, old) in (0..).map(NodeId::new).zip(states) {
        if old.is_empty() && event.location != Some(node) {
            continue; // The node has not started yet.
        }
        let new = state(world, node);
        let changes = changes(old, &new);
        if !changes.is_empty() {
            changed.push((node, changes.join("; ")));
        }
        *old = new;
    }
    changed
}

/// An event's input and its effects, one on each line. A lone output shares the input's line.
fn describe(event: &Event, changed: &[(NodeId, String)], world: &World) -> String {
    let mut lines = vec![input(event, world.setup().protocol.meta())];
    lines.extend(event.rules.iter().map(|fired| format!("# {}", fired.text.render(ENGLISH))));
    for (node, changes) in changed {
        if event.location == Some(*node) {
            lines.push(format!("= {changes}"));
        } else {
            lines.push(format!("= ({node}) {changes}"));
        }
    }

    let outputs = outputs(event, world);
    let is_one_line = lines.len() == 1 && outputs.len() == 1;
    lines.extend(outputs);
    lines.join(if is_one_line { "  " } else { "\n             " })
}

fn write_event(output: &mut String, event: &Event, text: &str) {
    let node = event.location.map_or_else(|| "*".to_owned(), |node| node.to_string());
    let tick = event.timestamp.tick;
    _ = writeln!(output, "{:4}.{:03} {node} {text}", tick / MILLISECOND, tick % MILLISECOND);
}

fn write_repeats(output: &mut String, count: usize) {
    if count > 0 {
        _ = writeln!(output, "         … {count} repeated");
    }
}

fn input(event: &Event, meta: &Meta) -> String {
    match &event.kind {
        EventKind::Booted => "starts".to_owned(),
        EventKind::Received { message, packet, .. } => {
            format!("← {} {}", message.from, packet_text(packet, ENGLISH))
        }
        EventKind::Lost(Lost { message, packet, reason, .. }) => {
            format!("lost ({reason:?}): {} from {}", packet_text(packet, ENGLISH), message.from)
        }
        EventKind::Fired(timer) => format!("{} timer", meta.timers[usize::from(timer.kind)].id),
        EventKind::Written => "write is durable".to_owned(),
        EventKind::WorkloadRequest => "new request".to_owned(),
        EventKind::ClientTimeout => "request times out".to_owned(),
        EventKind::Disconnected(peer) => format!("disconnected from {peer}"),
        EventKind::Action(scripted) => {
            format!("script: {}", action(scripted, meta).replace('.', " "))
        }
    }
}

fn outputs(event: &Event, world: &World) -> Vec<String> {
    let sent: Vec<_> =
        event.sent.iter().map(|sent| (sent.message.to, contents(&sent.packet))).collect();
    let messages = sent.chunk_by(|left, right| left.1 == right.1).map(|copies| {
        let recipients: String = copies.iter().map(|(to, _)| to.to_string()).collect();
        format!("→ {recipients} {}", copies[0].1)
    });
    let violations = event.violations.iter().map(|(index, text)| {
        format!("! {}: {}", world.verdicts()[*index].property.id, text.render(ENGLISH))
    });
    let rejection = event.rejection.iter().map(|reason| format!("! {}", reason.render(ENGLISH)));
    messages.chain(violations).chain(rejection).collect()
}

/// Formats a message with all of its fields.
fn contents(packet: &Packet) -> String {
    let label = packet_text(packet, ENGLISH);
    let Packet::Message(message) = packet else { return label };
    let fields = message.view().fields.into_iter();
    let fields: Vec<_> = fields
        .map(|field| format!("{}={}", field.label.as_str(ENGLISH), field.value.render(ENGLISH)))
        .collect();
    if fields.is_empty() { label } else { format!("{label} ({})", fields.join(" ")) }
}

/// Flattens a node's inspector view.
fn state(world: &World, node: NodeId) -> State {
    let process = &world.processes()[node.index()];
    let view = process.node.view(world.parameters_of(node));
    let render = |value: &Value| value.render(ENGLISH);
    let role = if process.status == Status::Up { view.role.id } else { process.status.id() };
    let mut state = vec![("role".to_owned(), role.to_owned())];
    for field in &view.fields {
        state.push((field.label.as_str(ENGLISH).to_owned(), render(&field.value)));
    }
    for row in &view.cell_rows {
        for cell in &row.cells {
            let label = format!("{}[{}]", row.title.as_str(ENGLISH), cell.position.label());
            let epoch = row.epoch.map_or_default(|_| format!(" @{}", cell.epoch));
            let committed = if cell.committed { " ✓" } else { "" };
            state.push((label, format!("{}{epoch}{committed}", render(&cell.value))));
        }
    }
    for table in &view.tables {
        for (key, values) in table.rows.iter().filter_map(|row| row.values.split_first()) {
            for (column, value) in table.columns.iter().skip(1).zip(values) {
                state.push((format!("{}[{}]", column.as_str(ENGLISH), render(key)), render(value)));
            }
        }
    }
    if let Some(meter) = view.meter {
        state.push((meter.label.render(ENGLISH), render(&Value::Nodes(meter.counted))));
    }
    state
}

fn changes(old: &State, new: &State) -> Vec<String> {
    let changed = new.iter().filter(|pair| !old.contains(pair));
    let mut changes: Vec<_> = changed.map(|(label, value)| format!("{label}: {value}")).collect();
    let labels = old.iter().map(|(label, _)| label.as_str());
    let removed: Vec<_> =
        labels.filter(|label| new.iter().all(|(kept, _)| kept != label)).collect();
    if !removed.is_empty() {
        changes.push(format!("{}: ∅", removed.join(", ")));
    }
    changes
}
