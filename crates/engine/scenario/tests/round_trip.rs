//! Property tests: every scenario round-trips through both the link and the script syntax, and no
//! input makes the parser panic.

use proptest::prelude::*;
use quorate_core::{AdminCommand, Bugs, Key, NodeId, Operation, Ratio, Tick, TimerCode, Transport};
use quorate_scenario::{
    Annotation, Decoded, FurtherRun, Keyword, Scenario, address, decode, link, readable_script,
    script, stable_script,
};
use quorate_simulator::{
    Action, DiskMode, Group, MessageFault, MessageId, MessagePattern, MessageRule, MessageSelector,
    NetworkChange, NodeRole, NodeVerb, Pace, Probe, ScheduledAction, Selection, Setup, Timestamp,
};
use quorate_test_tiers::cases;

use crate::common::PROTOCOLS;

const HOUR: Tick = 3_600_000_000;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

    #[test]
    fn both_syntaxes_round_trip_for_any_seed(scenario in scenarios()) {
        let line = link(&scenario);
        let unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
        prop_assert!(line.bytes().all(unreserved), "{}", line);
        let untitled = Scenario { title: None, ..scenario.clone() };
        for (text, expected) in [
            (line, &untitled),
            (script(&scenario), &scenario),
            (readable_script(&scenario), &scenario),
            (address("https://example.org/q/", &scenario), &scenario),
        ] {
            let decoded = reparse(&text)?;
            prop_assert_eq!(&decoded.scenario, expected, "{}", text);
            prop_assert!(decoded.warnings.is_empty() || repeats_a_keyword(&scenario), "{}", text);
        }
        prop_assert_eq!(reparse(&stable_script(&scenario))?.scenario, scenario);
    }

    #[test]
    fn prose_is_kept_or_has_a_warning_for_any_seed(text in "[a4e_#~～，.:%+]{1,4}( [a4_#~]{1,3})?") {
        for keyword in ["say", "say:"] {
            let decoded = reparse(&format!("still\n5 {keyword} {text}"));
            let is_kept = |it: &Decoded| it.scenario.annotations[0].text == text;
            if keyword == "say:" {
                let decoded = decoded?;
                prop_assert!(is_kept(&decoded) && script(&decoded.scenario).contains(&text));
            } else if let Ok(decoded) = decoded {
                prop_assert!(is_kept(&decoded) || !decoded.warnings.is_empty());
            }
        }
    }

    #[test]
    fn arbitrary_text_never_panics_for_any_seed(text in ".{0,200}") {
        check_canonical_form(&text)?;
    }

    #[test]
    fn arbitrary_url_bytes_never_panic_for_any_seed(
        bytes in prop::collection::vec(any::<u8>(), 0..80)
    ) {
        let escaped: String = bytes.iter().map(|byte| format!("%{byte:02x}")).collect();
        check_canonical_form(&format!("https://example.org/?s={escaped}"))?;
        check_canonical_form(&String::from_utf8_lossy(&bytes))?;
    }

    #[test]
    fn random_token_sequences_never_panic_for_any_seed(
        words in prop::collection::vec(prop::sample::select(WORDS), 0..40)
    ) {
        check_canonical_form(&words.concat())?;
    }
}

/// Grammar tokens to combine at random.
const WORDS: &[&str] = &[
    "nodes",
    "\n5 say ",
    "\n5 say:",
    "=",
    "%",
    "ms",
    "s",
    "deliver",
    "next",
    "every",
    "any",
    "2nd",
    "clear",
    "manual",
    "site",
    "east",
    "isolate",
    "probe",
    "timeout",
    "minority",
    "loss",
    "1",
    ".",
    ".",
    ".",
    ".",
    "~",
    "~",
    "\n",
    "still",
    "n",
    "5",
    "c",
    "x",
    "d",
    "-",
    "_",
    "u",
    "P",
    "B",
    "s1",
    "election",
    "X",
    "A",
    "B",
    "L",
    "S",
    "G",
    "C",
    "crash",
    "cut",
    "block",
    "heal",
    "fire",
    "skew",
    "jump",
    "disk",
    "lie",
    "now",
    "hold",
    "retry",
    "set",
    "bug",
    "on",
    "net",
    "delay",
    "init",
    "end",
    "say",
    "7.say.",
    "title",
    "#",
    "quorate",
    "vs.still.",
    "first.",
    "second.",
    "999999999999999999999",
    "&t=",
    "?s=",
    "%",
    "%e4",
    "é",
    "AB-C",
    "1000",
    "mode",
    "push-pull",
    "400.X.L.S5~",
    "1.still.n5~",
];

/// Checks that the canonical form of the input survives a round trip. Invalid input is ignored.
fn check_canonical_form(text: &str) -> Result<(), TestCaseError> {
    let Ok(decoded) = decode(text, PROTOCOLS) else { return Ok(()) };
    let line = link(&decoded.scenario);
    let reparsed = reparse(&line)?;
    prop_assert_eq!(link(&reparsed.scenario), line);
    let lines = script(&decoded.scenario);
    let reparsed = reparse(&lines)?;
    prop_assert_eq!(script(&reparsed.scenario), lines);
    Ok(())
}

/// True if the parser may rightly warn that only one of two annotations is used.
fn repeats_a_keyword(scenario: &Scenario) -> bool {
    let keywords: Vec<Keyword> = scenario.annotations.iter().map(|it| it.keyword).collect();
    (1..keywords.len()).any(|index| keywords[..index].contains(&keywords[index]))
}

/// Parses the serializer's output, and fails the test on a parse error.
fn reparse(text: &str) -> Result<Decoded, TestCaseError> {
    let decoded = decode(text, PROTOCOLS);
    decoded.map_err(|error| TestCaseError::fail(format!("{text}: {error:?}")))
}

fn scenarios() -> impl Strategy<Value = Scenario> {
    let title = "[a-z<&=#%~. 分区]{0,20}[a-z]";
    let recorded = (prop::option::of(any::<u32>()), prop::option::of(any::<u64>()));
    let words = (prop::option::of(title), annotation_lists());
    (setups(), schedules(), prop::option::of(timestamps()), words, recorded, second_runs())
        .prop_map(
            |(setup, actions, end, (title, annotations), (engine_version, digest), second_run)| {
                let mut scenario = Scenario {
                    actions,
                    annotations,
                    end,
                    title: title.map(|title| title.trim().to_owned()),
                    engine_version,
                    digest,
                    further_runs: Vec::from_iter(second_run),
                    ..Scenario::new(setup)
                };
                // Share some actions between the two runs.
                for second_run in &mut scenario.further_runs {
                    second_run.actions.extend(scenario.actions.iter().step_by(2).cloned());
                }
                scenario.sort();
                scenario
            },
        )
}

fn annotation_lists() -> impl Strategy<Value = Vec<Annotation>> {
    let annotation = (
        prop::sample::select(Keyword::ALL),
        timestamps(),
        "[a-z0-9_<&=#%~.:+ 分区，]{0,40}[a-z.#~_]",
    );
    let annotation = annotation.prop_filter_map("blank", |(keyword, at, text)| {
        Annotation::with_keyword(keyword, at, &text)
    });
    prop::collection::vec(annotation, 0..4)
}

fn second_runs() -> impl Strategy<Value = Option<FurtherRun>> {
    let second_run = (setups(), schedules(), prop::option::of(any::<u64>()));
    prop::option::of(second_run.prop_map(|(setup, actions, digest)| FurtherRun {
        setup,
        actions,
        digest,
    }))
}

fn schedules() -> impl Strategy<Value = Vec<ScheduledAction>> {
    let action = (timestamps(), actions()).prop_map(|(at, action)| schedule(at, action));
    prop::collection::vec(action, 0..20)
}

/// Schedules an action. An `InitialDisk` action is always scheduled at time 0, because it is
/// invalid at any other time.
fn schedule(at: Timestamp, action: Action) -> ScheduledAction {
    let at = if matches!(action, Action::InitialDisk { .. }) { Timestamp::default() } else { at };
    ScheduledAction { at, action }
}

fn setups() -> impl Strategy<Value = Setup> {
    let size = (NODES..=64_u16, CLIENTS..=16_u16, any::<u64>());
    let network =
        (duration_ranges(), ratios(), ratios(), any::<bool>(), prop::sample::select(TRANSPORTS));
    let timing = (durations(), duration_ranges());
    (size, network, duration_ranges(), timing, (10..=1_000_u32, 0..=2_u32, 0..4_u64)).prop_map(
        |((nodes, clients, seed), network, disk, (workload, timers), (election, mode, bugs))| {
            let mut setup = Setup::new(PROTOCOLS[0], seed);
            let meta = setup.protocol.meta();
            (setup.nodes, setup.clients) = (nodes, clients);
            let (delay, loss, duplication, fifo, transport) = network;
            (setup.network.delay, setup.network.loss) = (delay, loss);
            (setup.network.duplication, setup.network.fifo) = (duplication, fifo);
            setup.network.transport = transport;
            (setup.disk, setup.workload) = (disk, workload);
            setup.keys = 1 + (seed % 3) as u8;
            setup.network.tail = loss;
            setup.is_manual = seed % 2 == 0;
            (setup.timer_accuracy.granularity, setup.timer_accuracy.jitter) = timers;
            setup.parameters.set(meta, 0, election);
            setup.parameters.set(meta, 1, mode);
            setup.bugs = Bugs(bugs);
            setup
        },
    )
}

const TRANSPORTS: &[Transport] =
    &[Transport::Datagram, Transport::Stream, Transport::Broadcast, Transport::Tcp];
const MODES: &[DiskMode] = &[
    DiskMode::Healthy,
    DiskMode::LosesWrites,
    DiskMode::Stalled,
    DiskMode::Torn,
    DiskMode::KeepsTail,
];

/// The minimum cluster size of a generated setup.
const NODES: u16 = 5;
const CLIENTS: u16 = 2;

fn timestamps() -> impl Strategy<Value = Timestamp> {
    (durations(), prop_oneof![Just(0_u32), any::<u32>()])
        .prop_map(|(tick, index)| Timestamp { tick, index })
}

fn durations() -> impl Strategy<Value = Tick> {
    prop_oneof![0..=HOUR, (0..=3_600_u64).prop_map(|seconds| seconds * 1_000_000)]
}

fn duration_ranges() -> impl Strategy<Value = (Tick, Tick)> {
    (durations(), durations()).prop_map(|(one, other)| (one.min(other), one.max(other)))
}

fn ratios() -> impl Strategy<Value = Ratio> {
    (0..=1_000_u64).prop_map(|parts| match parts {
        0 => Ratio::ZERO,
        parts => Ratio::new(parts, 1_000),
    })
}

fn nodes() -> impl Strategy<Value = NodeId> {
    (0..NODES).prop_map(NodeId::new)
}

fn clients() -> impl Strategy<Value = NodeId> {
    (0..CLIENTS).prop_map(NodeId::client)
}

fn groups() -> impl Strategy<Value = Group> {
    prop::collection::vec(nodes(), 1..5).prop_map(Group::new)
}

fn sides() -> impl Strategy<Value = Group> {
    prop::collection::vec(prop_oneof![nodes(), clients()], 1..5).prop_map(Group::new)
}

fn messages() -> impl Strategy<Value = MessageId> {
    let end = || prop_oneof![nodes(), clients()];
    (end(), end(), 1..=u32::MAX, prop_oneof![Just(0_u16), any::<u16>()])
        .prop_map(|(from, to, number, copy)| MessageId { from, to, number, copy })
}

fn operations() -> impl Strategy<Value = Operation> {
    let keys = prop_oneof![Just(Key::X), Just(Key::new("counter1").expect("valid key"))];
    (keys, any::<i64>(), any::<i64>(), 0..4_u8).prop_map(
        |(key, value, expected, kind)| match kind {
            0 => Operation::Set { key, value },
            1 => Operation::Add { key, value },
            2 => Operation::Get { key },
            _ => Operation::Cas { key, expected, value },
        },
    )
}

fn actions() -> impl Strategy<Value = Action> {
    prop_oneof![cluster_actions(), node_actions(), message_actions(), pattern_actions(), settings()]
}

fn cluster_actions() -> impl Strategy<Value = Action> {
    prop_oneof![
        (clients(), prop::option::of(nodes()), operations())
            .prop_map(|(client, to, operation)| Action::Request { client, to, operation }),
        (clients(), nodes(), operations()).prop_map(|(client, to, operation)| Action::RequestVia {
            client,
            to,
            operation
        }),
        (clients(), prop::option::of(nodes()))
            .prop_map(|(client, to)| Action::Retry { client, to }),
        groups().prop_map(Action::Crash),
        groups().prop_map(Action::Start),
        groups().prop_map(Action::Pause),
        groups().prop_map(Action::Resume),
        (sides(), sides(), any::<bool>()).prop_map(|(left, right, one_way)| Action::Cut {
            left,
            right,
            one_way
        }),
        (sides(), sides()).prop_map(|(left, right)| Action::Heal { left, right }),
        (sides(), sides(), prop::option::of(duration_ranges()))
            .prop_map(|(left, right, delay)| Action::Delay { left, right, delay }),
        (sides(), sides(), any::<bool>(), prop::option::of(ratios())).prop_map(
            |(left, right, one_way, loss)| Action::LinkLoss { left, right, one_way, loss }
        ),
        (3..=NODES).prop_map(|count| {
            Action::Partition((0..count).rev().map(|it| Group::one(NodeId::new(it))).collect())
        }),
        clients().prop_map(Action::ExpireRequest),
        any::<bool>().prop_map(Action::SetManual),
        portable_actions(),
        Just(Action::HealAll),
        Just(Action::LoopMarker),
    ]
}

fn portable_actions() -> impl Strategy<Value = Action> {
    use NodeRole::{All, Follower, Leader, Majority, Minority};
    use NodeVerb::{Crash, Isolate, Pause, Resume, Start};
    let verbs = prop::sample::select(&[Crash, Start, Pause, Resume, Isolate]);
    let roles = prop::sample::select(&[Leader, Follower, Minority, Majority, All]);
    let paces = prop_oneof![
        (1_000..1_000_000_u64).prop_map(Pace::Interval),
        (1..=1_000_000_u32).prop_map(Pace::Rate)
    ];
    let probes = (paces, 1..=1_000_u64, 1..=1_000_u16, prop::option::of(1_000..1_000_000_u64))
        .prop_map(|(pace, reads, keys, timeout)| Probe {
            pace,
            reads: Ratio::new(reads, 1_000),
            keys,
            timeout,
        });
    prop_oneof![
        (verbs, roles).prop_map(|(verb, role)| Action::ByRole(verb, role)),
        groups().prop_map(Action::Isolate),
        prop::option::of(probes).prop_map(Action::Probe),
    ]
}

fn node_actions() -> impl Strategy<Value = Action> {
    prop_oneof![
        (nodes(), 0..2_u8, any::<u16>()).prop_map(|(node, kind, subject)| Action::Fire {
            node,
            timer: TimerCode { kind, subject }
        }),
        (nodes(), -500_000..=1_000_000_i32)
            .prop_map(|(node, rate_ppm)| Action::Skew { node, rate_ppm }),
        (nodes(), -(HOUR as i64)..=HOUR as i64)
            .prop_map(|(node, offset)| Action::ClockJump { node, offset }),
        (nodes(), prop::sample::select(MODES)).prop_map(|(node, mode)| Action::Disk { node, mode }),
        nodes().prop_map(Action::Wipe),
        (nodes(), duration_ranges()).prop_map(|(node, latency)| Action::SlowDisk { node, latency }),
        (nodes(), nodes(), any::<bool>()).prop_map(|(node, other, takes_node)| {
            let command = AdminCommand::new(u8::from(takes_node), takes_node.then_some(other));
            Action::AdminCommand { node, command }
        }),
        (nodes(), 0..=65_535_u32).prop_map(|(node, choice)| Action::Choose { node, choice }),
        (nodes(), nodes()).prop_map(|(node, peer)| Action::NotifyDisconnect { node, peer }),
        (nodes(), "[0-9]{1,3}([-.][0-9]{1,3}){0,4}")
            .prop_map(|(node, text)| Action::InitialDisk { node, text }),
    ]
}

fn message_actions() -> impl Strategy<Value = Action> {
    prop_oneof![
        messages().prop_map(Action::DeliverNow),
        messages().prop_map(Action::Drop),
        (messages(), durations()).prop_map(|(message, span)| Action::DelayMessage(message, span)),
        messages().prop_map(Action::Duplicate),
    ]
}

fn patterns() -> impl Strategy<Value = MessagePattern> {
    let ends = || prop_oneof![Just(Group::default()), sides()];
    let kinds = prop::option::of(prop::sample::select(&["nothing", "request", "reply"][..]));
    (ends(), ends(), kinds).prop_map(|(from, to, kind)| MessagePattern { from, to, kind })
}

fn pattern_actions() -> impl Strategy<Value = Action> {
    let selectors = || {
        let positions = prop_oneof![1..=3_u16, 1..=u16::MAX].prop_map(Selection::Nth);
        let selections = prop_oneof![positions, Just(Selection::Newest), Just(Selection::All)];
        (patterns(), selections)
            .prop_map(|(pattern, selection)| Box::new(MessageSelector { pattern, selection }))
    };
    let faults = || {
        let delays = durations().prop_map(MessageFault::Delay);
        prop_oneof![Just(MessageFault::Drop), Just(MessageFault::Duplicate), delays]
    };
    prop_oneof![
        selectors().prop_map(Action::DeliverMatching),
        (faults(), selectors())
            .prop_map(|(fault, selector)| Action::FaultMatching(fault, selector)),
        (patterns(), faults(), prop::option::of(1..=4_u32)).prop_map(|(pattern, fault, count)| {
            Action::AddRule(Box::new(MessageRule { pattern, fault, count }))
        }),
        patterns().prop_map(|pattern| Action::ClearRules(Box::new(pattern))),
    ]
}

fn settings() -> impl Strategy<Value = Action> {
    prop_oneof![
        (groups(), 10..=1_000_u32).prop_map(|(nodes, value)| Action::SetNodeParameter {
            nodes,
            index: 0,
            value
        }),
        (groups(), 0..2_usize, any::<bool>())
            .prop_map(|(nodes, index, enabled)| Action::SetNodeBug { nodes, index, enabled }),
        (10..=1_000_u32).prop_map(|value| Action::SetParameter(0, value)),
        (0..=2_u32).prop_map(|value| Action::SetParameter(1, value)),
        (0..2_usize, any::<bool>()).prop_map(|(position, on)| Action::SetBug(position, on)),
        duration_ranges().prop_map(|(min, max)| NetworkChange::Delay(min, max)).prop_map(network),
        ratios().prop_map(NetworkChange::Loss).prop_map(network),
        ratios().prop_map(NetworkChange::Duplication).prop_map(network),
        ratios().prop_map(NetworkChange::Tail).prop_map(network),
        any::<bool>().prop_map(NetworkChange::Fifo).prop_map(network),
        prop::sample::select(TRANSPORTS).prop_map(NetworkChange::Transport).prop_map(network),
    ]
}

fn network(change: NetworkChange) -> Action {
    Action::SetNetwork(change)
}
