//! Simulation tests for quorum replication: client-visible results with and without faults.

use quorate_conformance::clients::{Exception, Lateness};
use quorate_core::time::MILLISECOND;
use quorate_core::{
    Bugs, Calculator, Key, Language, Matrix, NodeId, Operation, OperationResult, Outcome, Ratio,
    Tone, entry,
};
use quorate_history_checker::{Bounds, Store, Verdict, check};
use quorate_nwr::Nwr;
use quorate_protocol_harness::{
    A, B, C, D, E, ProtocolHarness, Settings, client_history, holds, play, random_scenario, view,
    violations,
};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{Action, FaultIntensity, Run, ScheduledAction, Timestamp};
use quorate_test_tiers::{by_tier, seeds};

quorate_conformance::conformance! {
    nwr: quorate_nwr::Nwr where repeats = crate::REPEATED_REQUESTS,
}

const REPEATED_REQUESTS: Exception = Exception {
    cases: &[Lateness::DuplicateAfterRestart, Lateness::Retried],
    page: include_str!("../../../../content/reference/nwr.md"),
    admission: "A request can take effect twice",
};

quorate_conformance::transcripts! {
    quorate_nwr::Nwr: overlap, siblings, last_write_wins, sloppy, write_back, tombstone,
}

const NWR: ProtocolHarness = ProtocolHarness(entry::<Nwr>());

/// Runs a script whose statements are separated by semicolons. The run uses fixed delays and no
/// background workload.
fn run(settings: &str, entries: &str) -> Run {
    let run = NWR.play(&format!("nwr d10 k0 w0 {settings}\n{}", entries.replace("; ", "\n")));
    assert_eq!(violations(&run), [""; 0], "{entries}");
    run
}

/// The results of all completed reads, grouped by client.
fn reads(run: &Run) -> Vec<Option<i64>> {
    let operations = run.world().clients().iter().flat_map(|client| client.operations().iter());
    let results = operations.filter_map(|operation| {
        match (operation.command.operation, operation.returned?.1) {
            (Operation::Get { .. }, Outcome::Done(OperationResult::Value(value))) => Some(value),
            _ => None,
        }
    });
    results.collect()
}

/// The outcome of client X's first request.
fn outcome(run: &Run) -> Option<Outcome> {
    Some(run.world().clients()[0].operations().get(0)?.returned?.1)
}

/// Formats a node's data, such as `x:7`, or `C.x:7` for a hint.
fn stored_data(run: &Run, node: NodeId) -> String {
    let cells = view(run, node).cell_rows.remove(0).cells.into_iter();
    let cells = cells
        .map(|cell| format!("{}:{}", cell.position.render(), cell.value.render(Language::English)));
    cells.collect::<Vec<_>>().join(" ")
}

fn check_linearizability(run: &Run) -> Verdict {
    check(Store::default(), &client_history(run, |_| true), Bounds::default()).verdict
}

#[test]
fn example_results_match_lessons() {
    let cases: [(_, &[_], &[_]); 6] = [
        ("overlap", &[Some(4)], &[]),
        ("inversion", &[Some(2), Some(1)], &["ReadInversion"]),
        ("write-back", &[Some(2), Some(2)], &[]),
        ("stale", &[None, Some(4)], &["StaleRead"]),
        ("sloppy", &[None], &["StaleRead"]),
        ("last-write-wins", &[Some(1)], &["LostWrite", "StaleRead"]),
    ];
    for (id, expected, anomalies) in cases {
        let run = NWR.run_example(id);
        assert_eq!(reads(&run), expected, "{id}");
        for property in ["ReadInversion", "StaleRead", "LostWrite"] {
            assert_eq!(holds(&run, property), anomalies.contains(&property), "{id}: {property}");
        }
        let verdict = if anomalies.is_empty() { Verdict::Yes } else { Verdict::No };
        assert_eq!(check_linearizability(&run), verdict, "{id}");
    }
}

#[test]
fn every_bug_is_visible_to_clients() {
    let wrong_reads: [&[_]; 10] = [
        &[None],
        &[Some(2), Some(1)],
        &[Some(1)],
        &[Some(2)],
        &[None],
        &[Some(5)],
        &[Some(2), Some(2), Some(1)],
        &[Some(5)],
        &[None],
        &[None],
    ];
    for (position, bug) in NWR.0.meta().bugs.iter().enumerate() {
        let mut scenario = NWR.scenario(bug.script);
        let with_bug = play(&scenario);
        scenario.setup.bugs = Bugs::default();
        let without_bug = play(&scenario);
        let Some(expected) = wrong_reads.get(position) else {
            assert!(outcome(&with_bug).is_none() && outcome(&without_bug).is_some(), "{}", bug.id);
            continue;
        };
        assert_eq!(reads(&with_bug), *expected, "{}", bug.id);
        assert_eq!(check_linearizability(&with_bug), Verdict::No, "{}", bug.id);
        if bug.id == "q7" {
            // The linearizability checker does not support batches.
            assert_eq!(reads(&without_bug), [Some(2); 3]);
        } else {
            assert_eq!(check_linearizability(&without_bug), Verdict::Yes, "{}", bug.id);
        }
    }
}

#[test]
fn keys_are_replicated_on_ring_successors() {
    let run = run("n4", "0 X A S1; 0 X A S2 y; 0 X A S3 z; 300 end");
    let expected = ["x:1 z:3", "x:1 y:2", "x:1 y:2 z:3", "y:2 z:3"];
    assert_eq!([A, B, C, D].map(|node| stored_data(&run, node)), expected);
}

#[test]
fn write_with_causal_context_resolves_siblings() {
    assert_eq!(stored_data(&NWR.run_example_until("siblings", 150), A), "x:5, 3");
    assert_eq!(stored_data(&NWR.run_example("siblings"), A), "x:8");
    let other_key = run("", "0 X A S5; 0 X A S6 y; 100 Y A G y; 100 Y A S3; 300 end");
    assert_eq!(stored_data(&other_key, A), "x:5, 3", "the context for y must not cover x");
}

#[test]
fn failed_write_leaves_no_hint_and_is_not_rolled_back() {
    let entries = "0 cut E-BC; 10 X E S7";
    let early = run("", &format!("{entries}; 800 end"));
    assert_eq!([A, B, D].map(|node| stored_data(&early, node)), ["x:7", "", ""]);
    let late = run("", &format!("{entries}; 1500 end"));
    assert_eq!((outcome(&late), stored_data(&late, B).as_str()), (None, "x:7"));
}

#[test]
fn sloppy_quorum_succeeds_with_all_replicas_down() {
    let entries = "5 crash ABCD; 10 X F S7; 400 Y G G; 900 end";
    assert_eq!(reads(&run("n7 Pquorum-sloppy", entries)), [Some(7)]);
    assert_eq!(outcome(&run("n7", entries)), None);
}

#[test]
fn hint_is_handed_off_or_expires() {
    let data_at = |rest: &str| {
        let run = run("Pantientropy-0", &format!("5 crash C; 10 X E S7; {rest}"));
        [C, D, E].map(|node| stored_data(&run, node))
    };
    assert_eq!(data_at("2000 end"), ["", "C.x:7", ""]);
    assert_eq!(data_at("1500 start C; 2000 end"), ["x:7", "", ""]);
    assert_eq!(data_at("2400 start C; 3000 end"), ["", "", ""]);
}

#[test]
fn read_repair_updates_late_replica() {
    for (repair, expected) in [("none", ""), ("after", "x:7"), ("before", "x:7")] {
        let entries = "0 cut C-E; 0 delay C-D 30; 10 X E S7; 60 Y D G; 300 end";
        let run = run(&format!("Pquorum-strict Prepair-{repair}"), entries);
        assert_eq!(stored_data(&run, C), expected, "{repair}");
    }
}

#[test]
fn tombstones_are_purged_after_grace_period() {
    for seed in 0..by_tier(3, 20) {
        let data_at = |settings: &str, end: u32| {
            let run =
                run(&format!("x{seed} {settings}"), &format!("0 X E S5; 50 X E D; {end} end"));
            [A, B, C].map(|node| stored_data(&run, node))
        };
        assert_eq!(data_at("", 3_000), ["x:tombstone"; 3]);
        assert_eq!(data_at("", 5_000), [""; 3]);
        assert_eq!(data_at("Pgrace-10", 6_000), [""; 3]);
        assert_eq!(data_at("Pversions-counter", 5_000), ["x:tombstone"; 3]);
    }
}

#[test]
fn write_delayed_past_grace_period_resurrects_value() {
    for (grace, expected) in [(3_000, Some(5)), (9_000, None)] {
        let entries = "0 X E S5; 15 hold E-C 1 6000; 50 X E D; 8000 X E G; 8100 end";
        let run = run(&format!("Pgrace-{grace}"), entries);
        assert_eq!(reads(&run), [expected]);
        assert_eq!(holds(&run, "StaleRead"), expected.is_some());
    }
}

/// Node B's clock is behind, so the write that B coordinates is acknowledged but lost
/// (scylladb#10966).
#[test]
fn read_after_lost_write_is_stale() {
    for (requests, value, is_stale) in [
        ("100 X A S1; 400 X B S2; 800 X C G", Some(1), true),
        ("100 X A S1; 400 X B D; 800 X C G", Some(1), true),
        ("100 X A D; 200 X B S2; 9000 X C G", None, true),
        // In the remaining cases, the read overlaps the lost write or follows a newer write.
        ("100 X A S1; 400 X B S2; 430 Y C G", Some(1), false),
        ("100 X A S1; 400 X B S2; 600 X A S3; 800 X C G", Some(3), false),
        ("100 X A D; 200 X B S2; 600 X A D; 9000 X C G", None, false),
    ] {
        let entries = format!("0 jump B -2000; {requests}; 9500 end");
        let run = run("n3 c2 Pversions-timestamp", &entries);
        assert_eq!(reads(&run), [value], "{requests}");
        assert!(holds(&run, "LostWrite"), "{requests}");
        assert_eq!(holds(&run, "StaleRead"), is_stale, "{requests}");
        assert_eq!(check_linearizability(&run) == Verdict::No, is_stale, "{requests}");
    }
}

#[test]
fn add_reads_first_and_cas_is_rejected() {
    for versions in ["vector", "timestamp", "counter"] {
        let settings = format!("Pversions-{versions}");
        let repeated = "0 X E S5; 100 Y D A2; 145 crash D; 150 retry Y E; 300 X E G; 400 end";
        assert_eq!(reads(&run(&settings, repeated)), [Some(7)], "{versions}");
    }
    assert_eq!(outcome(&run("", "0 X E C1_2; 100 end")), Some(Outcome::Rejected));
}

fn calculator(run: &Run) -> Calculator {
    let (setup, history) =
        (run.world().setup(), run.world().monitor().expect("the run should have a monitor"));
    history
        .calculator(&setup.parameters, setup.nodes.into())
        .expect("the protocol should have a calculator")
}

fn highlighted_cells(matrix: &Matrix) -> Vec<String> {
    let cells = matrix.rows.iter().flat_map(|row| &row.cells).filter(|cell| cell.is_current);
    cells.map(|cell| cell.text.render(Language::English)).collect()
}

#[test]
fn enumeration_and_closed_form_agree() {
    for (n, w, r, misses, pairs, probability) in [
        (3, 1, 1, 6, 9, "66.7 %"),
        (3, 1, 2, 3, 9, "33.3 %"),
        (3, 2, 1, 3, 9, "33.3 %"),
        (3, 2, 2, 0, 9, "never"),
        (5, 2, 3, 10, 100, "10.0 %"),
        (10, 5, 5, 252, 63_504, "0.4 %"),
    ] {
        let matrices = calculator(&run(&format!("n10 Pn-{n} Pw-{w} Pr-{r}"), "1 end")).matrices;
        let note = matrices[0].notes[0].render(Language::English);
        assert_eq!(note, format!("The read misses the write in {misses} of {pairs} quorum pairs."));
        let cells = matrices[0].rows.iter().flat_map(|row| &row.cells);
        let miss_cell_count = cells.filter(|cell| cell.tone == Tone::Rejection).count();
        assert_eq!(miss_cell_count, if n > 5 { 0 } else { misses });
        assert_eq!(highlighted_cells(&matrices[1]), [probability]);
    }
    assert_eq!(highlighted_cells(&calculator(&NWR.run_example("overlap")).matrices[0]), ["B"]);
    assert_eq!(
        highlighted_cells(&calculator(&NWR.run_example_until("stale", 80)).matrices[0]),
        ["no overlap"]
    );
}

/// Builds a single-register workload with heavy faults. Each request is sent to one fixed
/// coordinator and is never duplicated.
fn faulty_register_scenario(repair: &str, seed: u64) -> Scenario {
    let header = format!("nwr c6 x{seed} d1-40 Pversions-counter Prepair-{repair}");
    let mut scenario = random_scenario(&NWR.scenario(&header).setup, FaultIntensity::Heavy);
    scenario.setup.workload = 0;
    scenario.setup.network.duplication = Ratio::ZERO;
    for index in 0..240_u16 {
        let (client, key) = (NodeId::client(index % 6), Key::X);
        let write = Operation::Set { key, value: index.into() };
        let operation = if index % 7 == 0 { write } else { Operation::Get { key } };
        let action = Action::Request { client, to: Some(NodeId::new(index % 5)), operation };
        let at = Timestamp::at(u64::from(index) * 10 * MILLISECOND);
        scenario.actions.push(ScheduledAction { at, action });
    }
    ScheduledAction::sort(&mut scenario.actions);
    scenario
}

#[test]
fn counter_versioning_is_linearizable_only_with_write_back() {
    for seed in 0..by_tier(6, 60) {
        let scenario = faulty_register_scenario("before", seed);
        assert_eq!(check_linearizability(&play(&scenario)), Verdict::Yes, "{}", link(&scenario));
    }
    let fails =
        |seed| check_linearizability(&play(&faulty_register_scenario("none", seed))) == Verdict::No;
    assert!((0..60).any(fails));
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let modes: Settings =
        &[("versions", &[0, 1, 2]), ("repair", &[0, 1, 2]), ("quorum", &[0, 1, 2])];
    let three_replicas: Settings = &[
        ("grace", &[10, 3_000]),
        ("w", &[2, 1, 3]),
        ("r", &[2, 3, 1]),
        ("period", &[300, 1_000]),
        ("batch", &[0, 1]),
    ];
    NWR.assert_no_violations_under_faults(seeds(12, 162), 3..8, &[modes, three_replicas].concat());
    let five_replicas: Settings =
        &[("n", &[5]), ("batch", &[1, 0]), ("w", &[3, 2, 4]), ("r", &[3, 4])];
    NWR.assert_no_violations_under_faults(seeds(6, 27), 6..11, &[modes, five_replicas].concat());
}

/// D is down while its hint for 9 expires, the key is deleted and the tombstone is purged.
const EXPIRED_HINT: &str = "0 crash C; 10 X A S9; 400 crash D; 500 start C; 1s X A D";

#[test]
fn expired_hint_is_not_merged_into_a_new_one() {
    let write = "9s crash C; 10s start D; 10s Y A S1; 10500 start C; 15s Y A G; 16s end";
    assert_eq!(reads(&run("n5 c2", &format!("{EXPIRED_HINT}; {write}"))), [Some(1)]);
}

#[test]
fn expired_hint_is_not_read() {
    let read = "9s crash BC; 10s start D; 10s Y A G; 11s end";
    assert_eq!(reads(&run("n5 c2 quorum=sloppy", &format!("{EXPIRED_HINT}; {read}"))), [None]);
}

#[test]
fn sibling_does_not_extend_the_lifetime_of_a_hinted_write() {
    let hint = |end| {
        let script = format!("0 crash C; 10 X A S9; 1500 Y A S1; {end} end");
        stored_data(&run("n5 c2", &script), D)
    };
    assert!(hint(2_000).contains('9'), "{}", hint(2_000));
    assert_eq!([hint(3_000), hint(4_000)], ["C.x:1", ""]);
}
