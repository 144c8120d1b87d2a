//! Generates scenarios from every action in the grammar that a protocol claims to tolerate.
//!
//! No protocol tolerates an enabled bug, an unsafe admin command, a disk that loses durable data or
//! a weaker transport, so these are never generated. Neither is `init`, which is not a fault.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{AnyProtocol, Faults, NodeId, PropertyKind, Service, Tick};
use quorate_scenario::{Scenario, parse_action};
use quorate_simulator::{
    Action, Group, InFlightMessage, RandomStream, Run, ScheduledAction, Setup, StreamId, Timestamp,
    Variation, World,
};

use super::advance;

/// The time before which faults begin.
pub(super) const FAULT_PHASE: Tick = 3 * SECOND;
/// The limit on the time for which a run waits for its liveness deadlines.
const RECOVERY_MAX: Tick = 90 * SECOND;

/// Each entry has the tolerance that it requires, an action, and the action that undoes it.
/// [`placeholders`] defines the words in braces.
const ACTIONS: &[(Faults, &str, &str)] = &[
    (Faults::NONE, "X L {operation}", ""),
    (Faults::NONE, "X {a} {operation}", ""),
    (Faults::NONE, "ask X {a} {operation}", ""),
    (Faults::NONE, "admin {a} {command}", ""),
    (Faults::NONE, "choose {a} 0", ""),
    (Faults::NONE, "notify-disconnect {a} {b}", ""),
    (Faults::NONE, "net fifo 1", ""),
    (Faults::NONE, "loop", ""),
    (Faults::CRASH, "crash {a}", ""),
    (Faults::CRASH, "crash leader", ""),
    (Faults::RESTART, "crash {a}", "start {a}"),
    (Faults::RESTART, "crash {all}", "start {all}"),
    (Faults::RESTART, "crash leader", "start {all}"),
    (Faults::PAUSE, "pause {a}", "resume {a}"),
    (Faults::CLOCK, "fire {a} {timer}", ""),
    (Faults::CLOCK, "skew {a} {drift}", "skew {a} 0"),
    (Faults::CLOCK, "jump {a} {jump}", ""),
    (Faults::DISK, "disk {a} slow {time}", "disk {a} ok"),
    (Faults::DISK, "disk {a} slow {time}", "disk {a} slow 1ms"),
    (Faults::DISK, "disk {a} stall", "disk {a} ok"),
    (Faults::DISK, "disk {a} torn", ""),
    (Faults::PARTITION, "cut {a}-{b}", "heal {a}-{b}"),
    (Faults::PARTITION, "cut {a}-{b}{rest}", "heal"),
    (Faults::PARTITION, "cut {a}-{b}-{rest}", "heal"),
    (Faults::PARTITION, "cut X-{a}", "heal"),
    (Faults::PARTITION, "block {a}-{b}", "heal"),
    (Faults::DELAY, "retry X", ""),
    (Faults::DELAY, "fire X timeout", ""),
    (Faults::DELAY, "delay {a}-{b} {time}", "delay {a}-{b}"),
    (Faults::DELAY, "net delay 1ms-{time}", "net delay {delay}"),
    (Faults::DELAY, "net tail {rate}", "net tail 0"),
    (Faults::DELAY, "deliver {message}", ""),
    (Faults::DELAY, "deliver newest any-any", ""),
    (Faults::DELAY, "hold {message} {time}", ""),
    (Faults::DELAY, "hold all any-any {time}", ""),
    (Faults::DELAY, "hold next 3 {a}-any {time}", ""),
    (Faults::DELAY, "hold every any-{a} {time}", "clear"),
    (Faults::DELAY.union(Faults::PAUSE), "manual on", "manual off"),
    (Faults::LOSS, "loss {a}-{b} {rate}", "loss {a}-{b}"),
    (Faults::LOSS, "loss {a}-{b} {rate} oneway", "loss {a}-{b}"),
    (Faults::LOSS, "net loss {rate}", "net loss 0"),
    (Faults::LOSS, "drop {message}", ""),
    (Faults::LOSS, "drop all any-any", ""),
    (Faults::LOSS, "drop next 3 {a}-any", ""),
    (Faults::LOSS, "drop every {a}-{b}", "clear {a}-any"),
    (Faults::DUPLICATION, "net duplicate 10%", "net duplicate 0"),
    (Faults::DUPLICATION, "copy {message}", ""),
    (Faults::DUPLICATION, "copy all any-any", ""),
    (Faults::DUPLICATION, "copy next 3 any-{a}", ""),
];

/// Returns a random scenario that lasts long enough for the liveness deadlines to expire.
pub(super) fn tolerated_scenario(protocol: &'static dyn AnyProtocol, seed: u64) -> Scenario {
    let mut rng = RandomStream::new(seed, StreamId::Faults);
    let setup = random_setup(protocol, seed, &mut rng);
    let mut run = Run::new(&setup, &[]);
    let mut times: Vec<Tick> = (0..=rng.below(8)).map(|_| rng.between(1, FAULT_PHASE)).collect();
    // Some runs concentrate on settings, so that most nodes differ from each other.
    let is_mixed = rng.chance(40);
    times.resize(times.len() + if is_mixed { 20 } else { 2 }, 0);
    times.sort_unstable();
    for time in times {
        advance(&mut run, time);
        if time > 0 && rng.chance(if is_mixed { 50 } else { 85 }) {
            add_fault(&mut run, &setup, &mut rng);
        } else if let Some(action) = setting_change(&setup, &mut rng) {
            run.add(at(time, action));
        }
    }
    advance(&mut run, FAULT_PHASE + 1);
    let end = FAULT_PHASE + 3 * SECOND + longest_time_limit(run.world()).min(RECOVERY_MAX);
    Scenario {
        actions: run.actions().to_vec(),
        end: Some(Timestamp::at(end)),
        ..Scenario::new(setup)
    }
}

pub(super) const fn at(time: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(time), action }
}

/// Parses an action that must be valid.
pub(super) fn action(text: &str, setup: &Setup) -> Action {
    parse_action(text, setup).unwrap_or_else(|error| panic!("{text}: {error:?}"))
}

/// Returns the words that select a message by its number.
pub(super) fn by_number(message: &InFlightMessage) -> String {
    message.id.to_string().replace('.', " ")
}

fn random_setup(protocol: &'static dyn AnyProtocol, seed: u64, rng: &mut RandomStream) -> Setup {
    let mut setup = Setup::new(protocol, seed);
    if seed.is_multiple_of(2) {
        setup = setup.with_tcp_streams();
    }
    if protocol.source().is_none() {
        let count = if rng.chance(50) { protocol.meta().parameters.len() } else { 0 };
        setup = Variation { nodes: true, parameters: (0..count).collect() }.draw(&setup);
    }
    if protocol.tolerated_faults().contains(Faults::CLOCK) {
        let accuracy = &mut setup.timer_accuracy;
        for value in [&mut accuracy.granularity, &mut accuracy.jitter] {
            if rng.chance(8) {
                *value = rng.log_uniform(1, 5_000) * MILLISECOND;
            }
        }
    }
    setup
}

/// Changes a parameter, usually on a single node.
fn setting_change(setup: &Setup, rng: &mut RandomStream) -> Option<Action> {
    let parameters = setup.protocol.meta().parameters;
    let adjustable: Vec<usize> =
        (0..parameters.len()).filter(|it| !parameters[*it].is_fixed).collect();
    let index = *adjustable.get(rng.index(adjustable.len()))?;
    let variation = Variation { nodes: false, parameters: vec![index] };
    let mut values = (0..8).map(|_| {
        variation.draw(&Setup { seed: rng.below(u64::MAX), ..*setup }).parameters.get(index)
    });
    let value = values.find(|value| *value != setup.parameters.get(index))?;
    Some(if rng.chance(80) {
        Action::SetNodeParameter { nodes: Group::one(rng.node(setup.nodes)), index, value }
    } else {
        Action::SetParameter(index, value)
    })
}

fn add_fault(run: &mut Run, setup: &Setup, rng: &mut RandomStream) {
    let placeholders = placeholders(run.world(), setup, rng);
    let fill = |text: &str| {
        let defined = placeholders.iter().filter_map(|(name, it)| Some((*name, it.as_ref()?)));
        defined.fold(text.to_owned(), |text, (name, value)| text.replace(name, value))
    };
    let is_possible = |(faults, text, _): &&(Faults, &str, &str)| {
        setup.protocol.tolerated_faults().contains(*faults)
            && !fill(text).contains('{')
            && (setup.clients > 0 || !text.contains('X'))
    };
    let possible: Vec<_> = ACTIONS.iter().filter(is_possible).collect();
    let (_, fault, repair) = possible[rng.index(possible.len())];
    let now = run.world().now();
    run.add(at(now, action(&fill(fault), setup)));
    if !repair.is_empty() && rng.chance(80) {
        run.add(at(now + rng.between(1, SECOND), action(&fill(repair), setup)));
    }
}

/// Draws a value for each placeholder, or `None` if the run has no such thing.
fn placeholders(
    world: &World,
    setup: &Setup,
    rng: &mut RandomStream,
) -> Vec<(&'static str, Option<String>)> {
    let meta = setup.protocol.meta();
    let mut nodes: Vec<String> = (0..setup.nodes).map(|it| NodeId::new(it).to_string()).collect();
    rng.shuffle(&mut nodes);
    let subject = rng.node(setup.nodes);
    let commands: Vec<_> = meta.safe_admin_commands().collect();
    let command = commands.get(rng.index(commands.len())).map(|(_, it)| {
        if it.takes_node { format!("{} {subject}", it.id) } else { it.id.to_owned() }
    });
    let timer = meta.timers.get(rng.index(meta.timers.len())).map(|it| {
        if it.per_node { format!("{}-{}", it.id, subject.code()) } else { it.id.to_owned() }
    });
    let message = world.in_flight().nth(rng.index(world.in_flight_count()));
    let is_read = meta.service == Service::RequestResponse && rng.chance(30);
    let operation = if is_read { "G".to_owned() } else { format!("S{}", rng.between(1, 9)) };
    let jump = format!("{}ms", rng.below(2_001) as i64 - 1_000);
    vec![
        ("{a}", nodes.first().cloned()),
        ("{b}", nodes.get(1).cloned()),
        ("{rest}", (nodes.len() > 2).then(|| nodes[2..].concat())),
        ("{all}", Some(nodes.concat())),
        ("{command}", command),
        ("{timer}", timer),
        ("{message}", message.filter(|it| it.id.from != it.id.to).map(by_number)),
        ("{operation}", Some(operation)),
        ("{time}", Some(format!("{}ms", rng.log_uniform(2, 60_000)))),
        ("{delay}", Some(format!("{}us-{}us", setup.network.delay.0, setup.network.delay.1))),
        ("{rate}", Some(format!("{}%", rng.between(1, 100)))),
        ("{drift}", Some((rng.below(400_001) as i64 - 200_000).to_string())),
        ("{jump}", (!has_leases(setup)).then_some(jump)),
    ]
}

/// True if the protocol serves reads from a lease, which assumes that clocks do not jump.
fn has_leases(setup: &Setup) -> bool {
    setup.protocol.meta().parameters.iter().enumerate().any(|(index, parameter)| {
        let choice = parameter.choices.get(setup.parameters.get(index) as usize);
        choice.is_some_and(|choice| choice.id == "lease")
    })
}

fn longest_time_limit(world: &World) -> Tick {
    let nodes = world.setup().nodes;
    let limits = world.verdicts().iter().filter_map(|verdict| {
        let PropertyKind::Eventually { within, .. } = verdict.property.expectation else {
            return None;
        };
        (0..nodes).map(|node| within(world.parameters_of(NodeId::new(node)), nodes.into())).max()
    });
    limits.max().unwrap_or(0)
}
