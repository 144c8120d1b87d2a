//! Tests for initial states: the inference of omitted fields, the explanations of unreachable
//! states, and the editor's data model.

use proptest::prelude::*;
use quorate_catalog::{PROTOCOLS, disk_form, examples};
use quorate_core::initial::{DiskLocation, ENTRIES_MAX};
use quorate_core::random::{Purpose, Random, below};
use quorate_core::{Language, NodeId};
use quorate_protocol_harness::{any_node_halted, violations};
use quorate_scenario::initial_state::{
    DiskRow, InitialState, StateCheckResult, replace_initial_disks,
};
use quorate_scenario::{Position, Scenario, decode, link};
use quorate_simulator::{
    Action, FaultIntensity, Record, Run, ScheduledAction, Setup, Timestamp, generate_trial,
};
use quorate_test_tiers::{by_tier, cases, seeds};

/// The logs from Figure 7 of the Raft paper. The figure does not show the servers' current terms.
const FIGURE_7: &str = "1-1-1-4-4-5-5-6-6-6 1-1-1-4-4-5-5-6-6 1-1-1-4 1-1-1-4-4-5-5-6-6-6-6 \
                        1-1-1-4-4-5-5-6-6-6-7-7 1-1-1-4-4-4-4 1-1-1-2-2-2-3-3-3-3-3";

/// Builds a script from a space-separated list of durable states, one per node. A `.` stands for a
/// node with no durable state.
fn script(protocol: &str, disks: &str, suffix: &str) -> String {
    let disks: Vec<&str> = disks.split_whitespace().collect();
    let mut script = format!("{protocol} n{} c1\n", disks.len());
    for (node, disk) in (0..).map(NodeId::new).zip(disks).filter(|(_, disk)| *disk != ".") {
        script += &format!("0 init {node} {disk} {suffix}\n");
    }
    script + "2000 end\n"
}

fn read(script: &str) -> Scenario {
    let decoded = decode(script, PROTOCOLS);
    decoded.unwrap_or_else(|error| panic!("{script}{}", error.render(Language::English))).scenario
}

/// Runs a scenario, and renders every node's view every 50 ms.
fn run_with_views(scenario: &Scenario) -> Run {
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    for time in (0..=scenario.end.map_or(0, |end| end.tick)).step_by(50_000) {
        let has_arrived = run.run_until(Timestamp::at(time), 2_000_000, &mut Record::default());
        assert!(has_arrived, "the run exceeded the event limit: {}", link(scenario));
        for process in run.world().processes() {
            process.node.view(&scenario.setup.parameters);
        }
    }
    run
}

fn disks(scenario: &Scenario) -> String {
    let disks = scenario.setup.initial_disks(scenario.actions.iter().map(|it| &it.action));
    disks.texts.join(" ")
}

fn editor_state(scenario: &Scenario) -> InitialState {
    let form = disk_form(scenario.setup.protocol.meta().id).expect("the protocol has an editor");
    InitialState::read(form, &scenario.setup, &scenario.actions)
}

fn check(state: &InitialState, setup: &Setup) -> StateCheckResult {
    state.check(disk_form(setup.protocol.meta().id).expect("the protocol has an editor"), setup)
}

#[test]
fn figure_7_can_be_entered_without_current_terms() {
    let lesson = read(quorate_catalog::example("raft/figure-7").expect("exists").script());
    assert_eq!(disks(&read(&script("raft", FIGURE_7, ""))), disks(&lesson));

    let mut scenario = read("raft n7");
    let mut state = editor_state(&scenario);
    for (row, log) in state.rows.iter_mut().zip(FIGURE_7.split_whitespace()) {
        row.paste(0, &log.replace('-', " "));
        row.entries.push(String::new());
    }
    let result = check(&state, &scenario.setup);
    assert_eq!(result.problems, []);
    assert!(result.completed_rows.iter().all(|row| row.fields == ["7", ""]));
    replace_initial_disks(&mut scenario.actions, result.actions.expect("the state is valid"));
    assert_eq!(disks(&scenario), disks(&lesson));
    assert!(
        editor_state(&scenario).rows.iter().all(|row| row.fields == ["", ""]),
        "inferred terms should stay empty in the editor"
    );
}

#[test]
fn omitted_fields_are_inferred_only_if_needed() {
    for (protocol, input_disks, completed) in [
        ("raft", "1-1-2 1-1-2 1", "1-1-2 1-1-2 1"),
        ("raft", "1-2 1 .", "1-2_t2 1_t2 _t2"),
        ("raft", "1-2_t5 1 1", "1-2_t5 1_t2 1_t2"),
        ("raft", "1-1-2 1-1-2 1-3", "1-1-2_t4 1-1-2_t4 1-3_t4"),
        ("raft", "1 1 2 _t2_vC _t2_vC", "1 1 2 _t2_vC _t2_vC"),
        ("raft", "1 1_t2_vA 1", "1_t2 1_t2_vA 1_t2"),
        ("multi-paxos", "1-0-2 1 .", "1-0-2_p2 1_p2 _p2"),
        ("zab", "1-2 1 .", "1-2_a2 1_a2_c2 _a2_c1"),
        ("basic-paxos", "a1_3 a1_3 p2C", "a1_3_t1 a1_3 p2C_t2"),
        ("basic-paxos", "a2B_3 . .", "a2B_3 p2B_t2 p2B"),
        ("fast-paxos", "v1f_1 v1f_1 v1f_2 v1f_2 v1f_2", "v1f_1_t1 v1f_1 v1f_2 v1f_2 v1f_2"),
    ] {
        let scenario = read(&script(protocol, input_disks, ""));
        assert_eq!(disks(&scenario), completed, "{protocol}");
        assert_eq!(scenario.initial_state_warning(), None, "{protocol} {input_disks}");
        assert_eq!(read(&link(&scenario)), scenario);
        assert!(violations(&run_with_views(&scenario)).is_empty(), "{protocol} {input_disks}");
    }
}

/// Each case lists the protocol, the nodes' durable state, the cell that the editor should
/// highlight, and part of the expected explanation.
const UNREACHABLE: &[(&str, &str, &str, &str)] = &[
    ("raft", "1-1-3-2 . .", "A 4", "A's entry 4 has term 2 and follows"),
    ("raft", "1 1-0-1 1", "B 2", "cannot have gaps"),
    ("raft", "1-3_t2 1 1", "A t", "has term 3, but its current term is only 2"),
    ("raft", "1-2 1-1-2 .", "B 3", "index 3 in B's log but at index 2 in A's"),
    ("raft", "1-3 2-3 .", "B 2", "earlier entries must be identical"),
    ("raft", "1-2 1_t1 1_t1", "A 2", "too few servers have reached that term"),
    ("raft", "1-2 1_t2 1_t1", "A 2", "most servers have not voted"),
    ("raft", "1-2_t2_vA 1_t2_vB 1_t2_vC", "A 2", "no candidate has a majority"),
    ("raft", "1_t2_vB 1_t1 1_t1", "A v", "B was not a candidate"),
    ("raft", "1_t2_vB 1_t2_vC 1_t2", "A v", "B was not a candidate"),
    ("multi-paxos", "5_p4 . .", "A p", "must have promised at least that ballot"),
    ("multi-paxos", "1 _p0 _p0", "A 1", "no quorum has promised"),
    ("multi-paxos", "_p0 1 1", "B p", "owner, A,"),
    ("multi-paxos", "1 1 3", "C 1", "would have reported an earlier command"),
    ("multi-paxos", "1_c1 _p1 .", "A 1", "no quorum has accepted"),
    ("multi-paxos", "0-1_c1 . .", "A c", "has no proposal in it"),
    ("zab", "2-1 . .", "A 2", "epoch 1 and follows a transaction with epoch 2"),
    ("zab", "1-0-1 . .", "A 2", "cannot have gaps"),
    ("zab", "1-2_a1 . .", "A a", "acceptedEpoch is only 1"),
    ("zab", "1-2 1-1-2 .", "B 3", "the two histories must be identical"),
    ("zab", "1-1_c3 1-2_c3 .", "B 2", "synchronized with the leader of epoch 3"),
    ("zab", "1-2 1_a1 1_a1", "A 2", "acceptedEpoch of at least 2 do not form a quorum"),
    ("basic-paxos", "p5_t4 . .", "A p", "A has not used number 5"),
    ("basic-paxos", "p1_a5_3 p5 p5", "A p", "must have promised at least that number"),
    ("basic-paxos", "a2_3 p1 p1", "A a", "no majority has promised"),
    ("basic-paxos", "a1_3 a1_4 .", "B ", "different values for proposal 1A"),
    ("basic-paxos", "a1_3 a1_3_p2 a2_4", "C ", "must have the value that A accepted"),
    ("basic-paxos Playout-separate", "t1 t1 t1 t1 p1", "E p", "not an acceptor"),
    ("fast-paxos", "p3 p3_t1 . . .", "A p", "coordinator B has not started"),
    ("fast-paxos", "p1_v5_3 . . . .", "A p", "must have promised at least that round"),
    ("fast-paxos", "v1f_1 p1f p1f . .", "A v", "no quorum has promised"),
    ("fast-paxos", "v1_1 v1f_1 p1f p1f .", "A v", "whether round 1 is a fast round"),
    ("fast-paxos", "v1_1 v1_2 p1 . .", "A ", "allows only one value"),
    ("fast-paxos", "v3_2 v1f_1_p3 v1f_1_p3 v1f_1 v1f_1", "A ", "has been or can be chosen"),
];

/// Unreachable states that earlier releases accepted, in the same format as `UNREACHABLE`.
const ACCEPTED_WITH_WARNING: &[(&str, &str, &str, &str)] = &[
    ("raft", "1-2_t3 1-2_t3 1-3_t3", "C 2", "log was too out of date"),
    ("zab", "1-1-2 1-1_a2 1", "A 3", "currentEpoch of at least 2 do not form a quorum"),
    ("zab", "1-1-2 1-3 1-3", "B 2", "lacks A's transaction at position 2"),
    ("zab", "1-2 1-2_a3 1-1-1_a3_c3", "C 2", "which was discarded"),
    ("basic-paxos", "p2_a1B_3_t2 p2 p2", "A a", "B has not used number 1"),
];

/// Returns the first cell that the editor highlights. The format is a node name followed by an
/// entry index or a field prefix.
fn highlighted_cell(result: &StateCheckResult) -> String {
    result.problems.first().map_or_else(String::new, |problem| match problem.location {
        DiskLocation::Entry(position) => format!("{} {position}", problem.node),
        DiskLocation::Field(prefix) => format!("{} {prefix}", problem.node),
    })
}

#[test]
fn unreachable_states_are_explained_and_can_be_shown_anyway() {
    for &(protocol, disks, cell, explanation) in UNREACHABLE {
        let error = decode(&script(protocol, disks, ""), PROTOCOLS).expect_err(disks);
        assert!(error.render(Language::English).contains(explanation), "{disks}: {error:?}");
        let line = u32::from(cell.as_bytes()[0] - b'A') + 2;
        assert_eq!(error.position, Position::Line { line, column: 10 }, "{disks}");

        let scenario = read(&script(protocol, disks, "unchecked"));
        assert_eq!(read(&link(&scenario)), scenario, "{disks}");
        run_with_views(&scenario);
        let mut state = editor_state(&scenario);
        assert!(check(&state, &scenario.setup).actions.is_some(), "{disks}");
        state.allow_unreachable = false;
        let result = check(&state, &scenario.setup);
        assert_eq!((highlighted_cell(&result).as_str(), result.actions), (cell, None), "{disks}");
    }
}

#[test]
fn states_from_earlier_releases_open_unchanged_with_a_warning() {
    for &(protocol, input_disks, cell, explanation) in ACCEPTED_WITH_WARNING {
        let scenario = read(&script(protocol, input_disks, ""));
        assert_eq!(disks(&scenario), input_disks);
        let warning = scenario.initial_state_warning().expect(input_disks);
        assert!(warning.help(Language::English).contains(explanation), "{warning:?}");
        let result = check(&editor_state(&scenario), &scenario.setup);
        assert_eq!((highlighted_cell(&result).as_str(), result.actions.is_some()), (cell, true));
        assert_eq!(read(&script(protocol, input_disks, "unchecked")).initial_state_warning(), None);
    }
}

#[test]
fn editor_marks_malformed_cells() {
    let cells = |text: &str| text.split_terminator(',').map(str::to_owned).collect();
    for (protocol, entries, fields, cell) in [
        ("raft", "1,x,", "", "B 2"),
        ("raft", "1_t5,", "", "B 1"),
        ("raft", "1000001,", "", "B 1"),
        ("raft", "1,", "-1,,", "B t"),
        ("raft", "1,", "2,K,", "B v"),
        ("raft", &"1,".repeat(ENTRIES_MAX + 9), "", "B 513"),
        ("basic-paxos", "", "0,,,,", "B p"),
        ("basic-paxos", "", ",1,,,", "B "),
        ("basic-paxos", "", ",,7,,", "B a"),
        ("basic-paxos", "", ",1,七,,", "B "),
        ("fast-paxos", "", "1g,,,,", "B p"),
    ] {
        let scenario = read(protocol);
        let mut state = InitialState { allow_unreachable: true, ..editor_state(&scenario) };
        state.rows[1] = DiskRow { entries: cells(entries), fields: cells(fields) };
        let result = check(&state, &scenario.setup);
        assert_eq!(highlighted_cell(&result), cell, "{protocol} {entries} {fields}");
        assert_eq!(result.actions, None);
    }
}

#[test]
fn editor_preserves_the_run_of_every_example() {
    let mut count = 0;
    quorate_catalog::install();
    for example in examples() {
        let scenario = read(example.script());
        let has_form = disk_form(scenario.setup.protocol.meta().id).is_some();
        if !has_form || disks(&scenario).is_empty() || scenario.second_run().is_some() {
            continue;
        }
        let mut edited = scenario.clone();
        let actions = check(&editor_state(&scenario), &scenario.setup).actions;
        replace_initial_disks(&mut edited.actions, actions.expect("the example is valid"));
        let digest = |scenario| run_with_views(scenario).world().digest();
        assert_eq!(digest(&edited), digest(&scenario), "{}", example.name());
        count += 1;
    }
    assert!(count >= 8, "only {count} examples have an initial durable state");
}

/// Returns a function that generates a random number below a given bound.
fn random_generator(seed: u64) -> impl FnMut(u64) -> u64 {
    let (random, mut count) = (Random::new(seed), 0);
    move |bound| {
        count += 1;
        below(random.draw(Purpose::Choice, 0, 0, count), bound)
    }
}

/// Generates a syntactically valid durable state with arbitrary contents.
fn random_disk(protocol: &str, draw: &mut dyn FnMut(u64) -> u64) -> String {
    // Sort most logs by term, because unsorted logs are rejected immediately.
    let mut log: Vec<u64> = (0..draw(5)).map(|_| 1 + draw(2) * draw(4)).collect();
    log.sort_unstable();
    if draw(3) == 0 {
        log.insert(log.len() / 2, draw(5));
    }
    let log: Vec<String> = log.iter().map(u64::to_string).collect();
    let (node, fast) = (NodeId::new(draw(7) as u16), ["", "f"][draw(2) as usize]);
    let [first, second, third] = [0; 3].map(|_| 1 + draw(5));
    let (log, fields) = match protocol {
        "raft" => (log.join("-"), [format!("_t{}", first - 1), format!("_v{node}")]),
        "zab" => (log.join("-"), [format!("_a{}", first - 1), format!("_c{}", second - 1)]),
        "multi-paxos" => (log.join("-"), [format!("_p{}", first - 1), format!("_c{second}")]),
        "basic-paxos" => {
            (format!("t{third}"), [format!("_p{first}{node}"), format!("_a{second}_{third}")])
        }
        _ => (format!("t{third}"), [format!("_p{first}"), format!("_v{second}{fast}_{third}")]),
    };
    fields.into_iter().filter(|_| draw(2) == 0).fold(log, |disk, field| disk + field.as_str())
}

#[test]
fn unchecked_states_never_panic_for_any_seed() {
    for protocol in PROTOCOLS.iter().filter(|it| disk_form(it.meta().id).is_some()) {
        for seed in seeds(10, 200) {
            let mut draw = random_generator(seed);
            let setup = Setup { nodes: 1 + draw(5) as u16, ..Setup::new(*protocol, seed) };
            let trial = generate_trial(&setup, FaultIntensity::Light);
            let mut scenario = Scenario { actions: trial.actions, ..Scenario::new(trial.setup) };
            let disks = (0..setup.nodes).map(NodeId::new).map(|node| {
                let text = random_disk(protocol.meta().id, &mut draw) + ".unchecked";
                ScheduledAction {
                    at: Timestamp::default(),
                    action: Action::InitialDisk { node, text },
                }
            });
            replace_initial_disks(&mut scenario.actions, disks.collect());
            scenario.end = Some(Timestamp::at(3_000_000));
            println!("{}", link(&scenario));
            check(&editor_state(&scenario), &scenario.setup);
            run_with_views(&scenario);
        }
    }
}

/// The checks that reject unreachable initial states may be incomplete. This test searches for
/// states that pass the checks but still lead to a violation.
#[test]
fn accepted_states_violate_no_property() {
    for protocol in PROTOCOLS.iter().map(|it| it.meta().id).filter(|it| disk_form(it).is_some()) {
        let mut count = 0;
        for seed in 0..by_tier(400, 4_000) {
            let mut draw = random_generator(seed);
            let disks = [0; 3].map(|_| random_disk(protocol, &mut draw));
            let disks = disks.map(|disk| if disk.is_empty() { ".".to_owned() } else { disk });
            let script = script(protocol, &disks.join(" "), "");
            let Ok(decoded) = decode(&script, PROTOCOLS) else { continue };
            if decoded.scenario.initial_state_warning().is_none() {
                let run = run_with_views(&decoded.scenario);
                assert!(!any_node_halted(&run), "a node halted: {}", link(&decoded.scenario));
                let violated = violations(&run);
                assert!(violated.is_empty(), "{violated:?}: {}", link(&decoded.scenario));
                count += 1;
            }
        }
        assert!(count > by_tier(0, 10), "{protocol}: only {count} valid states");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

    #[test]
    fn arbitrary_initial_disk_never_panics_for_any_seed(
        text in "[0-9a-z_.-]{0,40}|.{0,20}|([0-9]{1,20}[-._]?){0,9}",
    ) {
        for protocol in PROTOCOLS {
            let meta = protocol.meta();
            if protocol.initial_disk(&text).is_some() {
                let line = format!("1.{}~0.init.A.{text}~300.end", meta.id);
                if let Ok(decoded) = decode(&line, PROTOCOLS) {
                    run_with_views(&decoded.scenario);
                }
            }
        }
    }
}
