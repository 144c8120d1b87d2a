//! Seeded property-based tests over all protocols and templates.

use std::collections::BTreeMap;
use std::ops::Range;

use quorate_catalog::{PROTOCOLS, templates};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{AnyProtocol, Language, NodeId, PropertyKind, Tick, Transport};
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{
    Detail, EventKind, Network, PropertyStatus, RandomStream, Record, Run, Selection, StreamId,
    Timestamp, World,
};
use quorate_test_tiers::seeds;

use super::generate::{FAULT_PHASE, action, at, by_number, tolerated_scenario};
use super::{EVENTS_MAX, advance};

const TOLERATED_TIMER_ERROR: Tick = 100 * MILLISECOND;
/// The number of timer steps that a range of election timeouts needs to break ties reliably.
const ELECTION_RANGE_STEPS_MIN: u64 = 4;

/// Checks one scenario, and returns a description of the failure, if any.
type Law = fn(&Scenario, &mut RandomStream) -> Option<String>;

#[test]
fn longer_runs_fail_at_the_same_time_for_any_seed() {
    check(prefix_mismatch, random_scenarios(seeds(1, 300)).chain(bug_scenarios()));
}

#[test]
fn actions_without_effect_change_no_verdict_for_any_seed() {
    check(no_op_mismatch, random_scenarios(seeds(1, 300)).chain(bug_scenarios()));
}

#[test]
fn spellings_of_a_fault_give_the_same_run_for_any_seed() {
    check(spelling_mismatch, random_scenarios(seeds(1, 300)));
}

#[test]
fn spellings_of_a_delivery_may_break_a_tie_differently() {
    let text = "1.zab.n9.c2.x59098948504.ttcp~27300.end";
    let scenario = decode(text, PROTOCOLS).expect("a link").scenario;
    check(spelling_mismatch, [scenario].into_iter());
}

#[test]
fn ordered_links_stay_ordered_for_any_seed() {
    check(reordering, random_scenarios(seeds(1, 300)));
}

#[test]
fn tolerated_faults_violate_no_property_for_any_seed() {
    check(false_alarm, random_scenarios(seeds(1, 300)));
}

/// Guards the test above against scenarios in which no deadline ever expires.
#[test]
fn random_scenarios_expose_liveness_bugs() {
    let exposed = random_scenarios(0..20).filter(|scenario| {
        let bugs = scenario.setup.protocol.meta().bugs.iter().enumerate();
        bugs.filter(|(_, bug)| bug.breaks.contains(&"Progress")).any(|(bug, _)| {
            let mut scenario = scenario.clone();
            scenario.setup.bugs = scenario.setup.bugs.with(bug, true);
            let mut run = start(&scenario);
            advance(&mut run, end(&scenario));
            let mut sites = run.world().verdicts().iter().filter_map(|verdict| verdict.site);
            sites.any(|site| site.is_missed_deadline)
        })
    });
    assert_eq!(exposed.take(2).count(), 2);
}

#[test]
fn livelock_from_coarse_timers_is_reported_and_is_no_false_alarm() {
    for text in [
        // Every timeout is rounded to 201 ms.
        "1.raft.n8.c2.x151390777000.G201~15200.end",
        // About 99% of the timeouts are rounded to 199 ms.
        "1.raft.n9.c2.x5065.G199~15900.end",
        // The jitter is less than the message delay.
        "1.raft.n9.c2.x1.G211.J1~15900.end",
        // An action narrows the range.
        "1.raft.n8.c2.x1.G176~0.set.electionmax.219~15900.end",
    ] {
        let scenario = decode(text, PROTOCOLS).expect("a link").scenario;
        let mut run = start(&scenario);
        advance(&mut run, end(&scenario));
        let verdicts = run.world().verdicts();
        let violated = verdicts.iter().filter(|verdict| verdict.status == PropertyStatus::Violated);
        let violated = Vec::from_iter(violated.map(|verdict| verdict.property.id));
        assert_eq!(violated, ["Progress"], "{text}");
        check(false_alarm, [scenario].into_iter());
    }
}

fn check(law: Law, scenarios: impl Iterator<Item = Scenario>) {
    let failures = scenarios.filter_map(|mut scenario| {
        let apply =
            |it: &Scenario| law(it, &mut RandomStream::new(it.setup.seed, StreamId::Mutation));
        let mut failure = apply(&scenario)?;
        for index in (0..scenario.actions.len()).rev() {
            let mut shorter = scenario.clone();
            shorter.actions.remove(index);
            if let Some(description) = apply(&shorter) {
                scenario = shorter;
                failure = description;
            }
        }
        Some(format!("{failure}: {}", link(&scenario)))
    });
    let failures: Vec<String> = failures.collect();
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// Templates whose properties hold under every fault of `tolerated_scenario`. Chord's do not.
const TEMPLATES: &str = "starter lamport-clocks vector-clocks reliable-broadcast causal-broadcast
    snapshots primary-backup chain-replication crdt-counter crdt-set ring-election
    mutual-exclusion";

fn random_scenarios(seeds: Range<u64>) -> impl Iterator<Item = Scenario> {
    let templates = TEMPLATES.split_whitespace().map(|id| {
        let template = templates().find(|template| template.id == id).expect("a template");
        template.scenario(Language::English).expect("the template is valid").setup.protocol
    });
    let protocols: Vec<&'static dyn AnyProtocol> =
        PROTOCOLS.iter().copied().chain(templates).collect();
    // Each protocol gets its own seeds, so that even a few seeds cover many actions.
    (0..).zip(protocols).flat_map(move |(index, protocol)| {
        seeds.clone().map(move |seed| tolerated_scenario(protocol, seed * 100 + index))
    })
}

/// Returns the script of each bug with that bug enabled, to supply runs that fail.
fn bug_scenarios() -> impl Iterator<Item = Scenario> {
    let bugs = PROTOCOLS.iter().flat_map(|protocol| protocol.meta().bugs.iter().enumerate());
    bugs.map(|(index, bug)| {
        let mut scenario = decode(bug.script, PROTOCOLS).expect("the script is valid").scenario;
        scenario.setup.bugs = scenario.setup.bugs.with(index, true);
        scenario
    })
}

fn start(scenario: &Scenario) -> Run {
    Run::new(&scenario.setup, &scenario.actions)
}

fn end(scenario: &Scenario) -> Tick {
    scenario.end.map_or(10 * SECOND, |end| end.tick + 1)
}

/// Returns each property's status, with the time at which the property got that status.
fn results(world: &World) -> Vec<(PropertyStatus, Option<Tick>)> {
    world.results().map(|it| (it.status, it.site.map(|site| site.timestamp.tick))).collect()
}

/// Compares the prefixes of a run with an uninterrupted, longer run.
fn prefix_mismatch(scenario: &Scenario, rng: &mut RandomStream) -> Option<String> {
    let violations = |run: &Run| -> Vec<(&str, Tick)> {
        let violated =
            run.world().verdicts().iter().filter(|it| it.status == PropertyStatus::Violated);
        violated.filter_map(|it| Some((it.property.id, it.site?.timestamp.tick))).collect()
    };
    let mut whole = start(scenario);
    advance(&mut whole, end(scenario) + SECOND);
    let mut times: Vec<Tick> = (0..50).map(|_| rng.below(end(scenario))).collect();
    times
        .extend(violations(&whole).iter().flat_map(|(_, time)| [time.saturating_sub(1), time + 1]));
    times.retain(|time| *time < whole.world().now());
    times.sort_unstable();
    let mut prefix = start(scenario);
    times.into_iter().find_map(|time| {
        advance(&mut prefix, time);
        let found = violations(&prefix);
        let mut expected = violations(&whole);
        expected.retain(|it| it.1 < time || found.contains(it));
        (found != expected).then(|| format!("{found:?} by {time}, but later {expected:?}"))
    })
}

/// Inserts each action that the simulator reports as having no effect, at random times.
fn no_op_mismatch(scenario: &Scenario, rng: &mut RandomStream) -> Option<String> {
    const CANDIDATES: &[&str] = &[
        "heal",
        "clear",
        "start A",
        "resume A",
        "crash A",
        "pause A",
        "crash leader",
        "disk A ok",
        "skew A 0",
        "jump A 0",
        "net loss 0",
        "net tail 0",
        "manual off",
        "drop any-A",
        "deliver any-A",
        "copy any-A",
        "hold any-A 1s",
    ];
    let mut plain = start(scenario);
    if !advance(&mut plain, end(scenario)) {
        return None;
    }
    let mut padded = start(scenario);
    let mut times: Vec<Tick> = (0..6).map(|_| rng.below(end(scenario))).collect();
    times.sort_unstable();
    for time in times {
        advance(&mut padded, time);
        for text in CANDIDATES {
            let mut attempt = padded.clone();
            let mut record = Record::new(Detail::Actions);
            attempt.apply_action(action(text, &scenario.setup), &mut record);
            if record.events.iter().any(|event| event.rejection.is_some()) {
                padded = attempt;
            }
        }
    }
    assert!(padded.actions().len() > scenario.actions.len(), "no action was inserted");
    advance(&mut padded, end(scenario));
    (results(plain.world()) != results(padded.world())).then(|| "the verdicts differ".to_owned())
}

/// Returns pairs of action lists that mean the same in the current state.
fn spellings(world: &World, rng: &mut RandomStream) -> Vec<[String; 2]> {
    let mut pairs = Vec::new();
    if world.setup().nodes >= 3 {
        let fixed = [
            ["cut A-B", "block A-B, block B-A"],
            ["cut A-B-C", "cut A-B, cut AB-C"],
            ["crash AB", "crash A, crash B"],
            ["loss A-B 30%", "loss A-B 30% oneway, loss B-A 30% oneway"],
            ["drop next 2 A-B", "drop next A-B, drop next A-B"],
        ];
        pairs.push(fixed[rng.index(fixed.len())].map(str::to_owned));
    }
    pairs.extend(world.leader().map(|it| ["crash leader".to_owned(), format!("crash {it}")]));
    let message = world.in_flight().nth(rng.index(world.in_flight_count()));
    let Some(message) = message.filter(|it| it.arrives_at > world.now()) else { return pairs };
    // Delivery by pattern precedes the other events of this tick, and by number it follows them.
    let has_tie = world.clone().next_tick() == Some(world.now());
    for (verb, time) in [("deliver", ""), ("drop", ""), ("copy", ""), ("hold", " 300ms")] {
        if has_tie && verb == "deliver" {
            continue;
        }
        // No pattern selects a lost message, so selecting it by number must have no effect either.
        let by_pattern = world.selector_for(message.id).map_or_else(String::new, |selector| {
            let Selection::Nth(position) = selector.selection else {
                unreachable!("a selector for one message is positional")
            };
            let kind = selector.pattern.kind.unwrap_or_default();
            format!("{verb} {position}th {}-{} {kind}{time}", message.id.from, message.id.to)
        });
        pairs.push([format!("{verb} {}{time}", by_number(message)), by_pattern]);
    }
    pairs
}

/// Applies a list of actions, runs for a second, and returns what the nodes did. The trace digest
/// cannot be compared, because it also covers the actions.
fn outcome(mut run: Run, actions: &str) -> impl PartialEq + use<> {
    let now = run.world().now();
    for text in actions.split_terminator(", ") {
        run.add(at(now, action(text, run.world().setup())));
    }
    let mut record = Record::new(Detail::Steps);
    run.run_until(Timestamp::at(now + SECOND), EVENTS_MAX, &mut record);
    let received = record.events.iter().filter_map(|event| match &event.kind {
        EventKind::Received { message, packet, .. } => {
            Some((event.timestamp.tick, *message, packet.digest()))
        }
        _ => None,
    });
    let nodes = run.world().processes().iter().map(|it| (it.status, it.node.digest()));
    (received.collect::<Vec<_>>(), nodes.collect::<Vec<_>>(), results(run.world()))
}

fn spelling_mismatch(scenario: &Scenario, rng: &mut RandomStream) -> Option<String> {
    // A network setting in the header means the same as an action at time 0.
    let transports = [
        ("datagram", Transport::Datagram),
        ("stream", Transport::Stream),
        ("tcp", Transport::Tcp),
        ("broadcast", Transport::Broadcast),
    ];
    let (name, transport) = transports[rng.index(transports.len())];
    let mut setup = scenario.setup;
    setup.network = Network { delay: setup.network.delay, ..Network::reliable(transport) };
    let change = format!("net transport {name}");
    if outcome(Run::new(&setup, &[]), "") != outcome(Run::new(&scenario.setup, &[]), &change) {
        return Some(format!("`{change}` differs from the setting"));
    }
    let mut run = start(scenario);
    let time = rng.between(1, FAULT_PHASE);
    advance(&mut run, time);
    spellings(run.world(), rng).into_iter().find_map(|[one, other]| {
        (outcome(run.clone(), &one) != outcome(run.clone(), &other))
            .then(|| format!("`{one}` differs from `{other}` at {time}"))
    })
}

/// Runs the faults on FIFO links, and looks for a message that arrives after a later one.
fn reordering(scenario: &Scenario, _: &mut RandomStream) -> Option<String> {
    let mut setup = scenario.setup;
    setup.network.fifo = true;
    let mut record = Record::new(Detail::Steps);
    let end = Timestamp::at(FAULT_PHASE + 2 * SECOND);
    Run::unchecked(&setup, &scenario.actions).run_until(end, EVENTS_MAX, &mut record);
    let mut latest = BTreeMap::new();
    record.events.iter().find_map(|event| {
        let EventKind::Received { message, .. } = event.kind else { return None };
        let previous = latest.insert((message.from, message.to), message.number)?;
        (previous > message.number).then(|| format!("with fifo=1, {message} arrives late"))
    })
}

fn false_alarm(scenario: &Scenario, _: &mut RandomStream) -> Option<String> {
    let mut run = start(scenario);
    advance(&mut run, end(scenario));
    let world = run.world();
    // Some settings come with a warning that a partial partition can prevent progress.
    let mut parameters = (0..scenario.setup.nodes).map(|it| world.parameters_of(NodeId::new(it)));
    let is_warned = world.has_cuts()
        && parameters.any(|it| scenario.setup.protocol.settings_warning(it).is_some());
    let may_livelock = has_few_election_timeouts(world);
    // No detector can meet a bound on its detection time if its timer fires after that bound.
    let (_, timer_error) = scenario.setup.timer_accuracy.actual_range(0, 0);
    let has_late_timers = timer_error > TOLERATED_TIMER_ERROR;
    let promises_only_safety = is_warned || may_livelock;
    let mut promised = world
        .verdicts()
        .iter()
        .filter(|it| !has_late_timers || it.property.id != "DetectionTime")
        .filter(|it| {
            !promises_only_safety || matches!(it.property.expectation, PropertyKind::Always)
        });
    if let Some(verdict) = promised.find(|it| it.status == PropertyStatus::Violated) {
        let text = verdict.site.and_then(|site| site.text).map(|it| it.render(Language::English));
        return Some(format!("{} ({})", verdict.property.id, text.unwrap_or_default()));
    }
    world.hosts().iter().find_map(|host| Some(host.halt_reason()?.render(Language::English)))
}

/// True if timer granularity leaves a node only a few election timeouts to draw from. A split vote
/// can then repeat until the deadline, so a reported stall is real.
fn has_few_election_timeouts(world: &World) -> bool {
    let setup = world.setup();
    let index = |id: &str| setup.protocol.meta().parameters.iter().position(|known| known.id == id);
    let (Some(min), Some(max)) = (index("electionmin"), index("electionmax")) else {
        return false;
    };
    (0..setup.nodes).any(|node| {
        let parameters = world.parameters_of(NodeId::new(node));
        let range = Tick::from(parameters.get(max).abs_diff(parameters.get(min))) * MILLISECOND;
        range < ELECTION_RANGE_STEPS_MIN * setup.timer_accuracy.granularity
    })
}
