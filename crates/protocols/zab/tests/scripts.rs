//! Simulator tests for ZAB: example outcomes, randomized fault injection and ZooKeeper's
//! consistency guarantees.

use quorate_core::time::MILLISECOND;
use quorate_core::{Cell, Language, NodeId, Operation, entry};
use quorate_history_checker::{Bounds, Store, Verdict, check, sequential};
use quorate_protocol_harness::{
    A, B, C, D, E, ProtocolHarness, Settings, any_node_halted, client_history, holds, play,
    random_scenario, view, violations,
};
use quorate_scenario::decode;
use quorate_simulator::{FaultIntensity, Run, Timestamp};
use quorate_test_tiers::{by_tier, seeds};
use quorate_zab::Zab;

quorate_conformance::conformance! {
    zab: quorate_zab::Zab,
}

quorate_conformance::transcripts! {
    quorate_zab::Zab: broadcast, leader_crash, primary_order, accepted_epoch, adopted_history,
    synchronization until 1500, sync_read,
}

const ZAB: ProtocolHarness = ProtocolHarness(entry::<Zab>());

/// Formats a node's log as `zxid:operation` entries, with `!` marking committed ones.
fn log(run: &Run, node: NodeId) -> String {
    let view = view(run, node);
    let log = view.cell_rows.last().expect("the view should have a log row");
    let base = log.base.map(|base| format!("..{}", base.render()));
    let format_cell = |cell: &Cell| {
        let committed = if cell.committed { "!" } else { "" };
        format!("{}:{}{committed}", cell.position.render(), cell.value.render(Language::English))
    };
    base.into_iter().chain(log.cells.iter().map(format_cell)).collect::<Vec<_>>().join(" ")
}

/// The seed draws an observer with a transaction of epoch 3, which the only voter never led. Such a
/// link still opens, with a warning, but its violations are not the protocol's fault.
#[test]
fn random_settings_skip_an_unreachable_state_that_links_accept() {
    let link = "1.zab.n5.c2.x2675425426.d5-50.Ptick-50.Psynclimit-3.Pfinalwait-50.Pobservers-4.\
                Pgroups-3.Pfromdisk-0~0.init.A.2-2_a4~0.init.B.2-3~700.end";
    let scenario = decode(link, &[ZAB.0]).expect("a released link").scenario;
    assert!(scenario.initial_state_warning().is_some());
    assert!(violations(&play(&scenario)).contains(&"Agreement"));
    quorate_conformance::settings::check_random_settings(ZAB.0, scenario.setup.seed);
}

#[test]
fn election_picks_best_vote_and_resets_counter() {
    let elected = ZAB.run_example_until("election", 890);
    assert_eq!([A, B, C, D, E].map(|node| view(&elected, node).epoch), [3; 5]);
    assert_eq!(
        view(&elected, D).role.id,
        "leading",
        "D has zxid 2.1 and a higher server ID than C"
    );
    let end = ZAB.run_example("election");
    assert_eq!(view(&end, E).role.id, "leading");
    assert_eq!(log(&end, E), "1.1:SET x 1! 2.1:SET x 2! 3.1:SET x 7! 4.1:SET x 8!");
}

#[test]
fn synchronization_uses_diff_trunc_and_snap() {
    let run = ZAB.run_example("synchronization");
    for node in [A, B, D, E] {
        let log = log(&run, node);
        assert!(log.ends_with("2.1:SET x 3! 2.2:SET x 4! 3.1:SET x 9!"), "{node}: {log}");
    }
    assert_eq!(log(&run, C), "..2.2 3.1:SET x 9!", "a snapshot replaces the earlier transactions");
}

/// Server C has a transaction that the leader lacks. In the paper, the leader adopts that
/// transaction. In ZooKeeper, C must discard it.
#[test]
fn initial_history_setting_decides_surviving_log() {
    let mut scenario = ZAB.example("adopted-history");
    for (history, expected) in [
        (1, "1.1:SET x 1! 1.2:SET x 2! 1.3:SET x 3! 2.1:SET x 9!"),
        (0, "1.1:SET x 1! 1.2:SET x 2! 2.1:SET x 9!"),
    ] {
        quorate_protocol_harness::set(
            &mut scenario.setup.parameters,
            ZAB.0.meta(),
            "history",
            history,
        );
        let run = play(&scenario);
        assert_eq!([A, B, C].map(|node| log(&run, node)), [expected; 3]);
    }
}

#[test]
fn leader_broadcasts_state_updates() {
    let run = ZAB.play(
        "zab n3 c2 w0 d10 k1
        400 X C S4
        500 X C A3
        501 Y C C7_1
        502 Y C C4_2
        700 end",
    );
    assert_eq!(violations(&run), [""; 0]);
    for node in [A, B, C] {
        let log = log(&run, node);
        assert!(log.starts_with("1.1:SET x 4! 1.2:SET x 7! 1.3:SET x 1!"), "{node}: {log}");
    }
}

/// Server A sees a quorum of votes for B and then receives a vote for C.
#[test]
fn better_vote_restarts_final_wait() {
    let script = "zab n3 c0 d10 k1
        0 delay C-AB 150
        340 end";
    let run = ZAB.play(script);
    assert_eq!(
        view(&run, A).role.id,
        "looking",
        "the 150 ms delay and 200 ms wait have not elapsed"
    );
}

/// Server C has already committed a write when it connects to B, a prospective leader that lacks
/// the write.
#[test]
fn server_ahead_of_leader_keeps_its_log() {
    let bug = ZAB.0.meta().bugs.iter().find(|bug| bug.id == "z23").expect("the bug should exist");
    let run = ZAB.play(&bug.script.replace(" Bz23", ""));
    assert_eq!(violations(&run), [""; 0]);
    assert_eq!(log(&run, C), "1.1:SET x 4!");
}

/// Server A reports the latest zxid, but its state is empty, so clients read wrong values from it.
#[test]
fn empty_snapshot_is_detected_by_reads() {
    let bug = ZAB.0.meta().bugs.iter().find(|bug| bug.id == "z24").expect("the bug should exist");
    let script = bug.script.replace(" Bz24", " Bz24 Preads-sync").replace("940 end", "1100 end");
    let run = ZAB.play(&script);
    assert_eq!(violations(&run), ["EqualState", "SingleSystemImage", "FreshAfterSync"]);
}

/// Reproduces two failures from ZooKeeper's issue tracker. Each occurs only when the corresponding
/// bug is enabled.
#[test]
fn reported_failures_require_bug() {
    let reports = [
        (
            "z6",
            "zab n3 c1 x1 w0 k40-40
            0 init A 1_a1_c1
            0 init B 1_a1_c1
            0 init C 1-1_a1_c1
            0 crash B
            470 crash AC
            600 start AB
            3000 end",
        ),
        (
            "z5",
            "zab n3 c2 x1 w0
            900 X C S2
            1300 cut C-AB
            1310 Y C S6
            1330 heal
            1340 cut C-AB
            2500 heal
            5000 end",
        ),
    ];
    for (bug, script) in reports {
        assert_eq!(violations(&ZAB.play(script)), [""; 0], "{bug}");
        let script_with_bug = script.replacen("\n", &format!(" B{bug}\n"), 1);
        assert_ne!(violations(&ZAB.play(&script_with_bug)), [""; 0], "{bug}");
    }
}

#[test]
fn stale_read_is_not_linearizable_and_sync_read_is() {
    for (id, verdict) in [("stale-read", Verdict::No), ("sync-read", Verdict::Yes)] {
        let history = client_history(&ZAB.run_example(id), |_| true);
        assert_eq!(check(Store::default(), &history, Bounds::default()).verdict, verdict, "{id}");
    }
}

/// Settings to vary: initial history, voters and weights, read mode, and capacity limits.
const SETTINGS: Settings<'_> = &[
    ("history", &[0, 1]),
    ("observers", &[0, 0, 1, 2]),
    ("reads", &[0, 0, 1]),
    ("memory", &[500, 2]),
    ("snapshot", &[1_000, 3]),
    ("countermax", &[u32::MAX, u32::MAX, 5]),
    ("weights", &[0, 0, 2_111_111, 11_111]),
];

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    ZAB.assert_no_violations_under_faults(seeds(12, 200), 2..8, SETTINGS);
}

#[test]
fn fault_free_runs_make_progress() {
    for seed in 0..by_tier(6, 100) {
        let run = play(&random_scenario(
            &ZAB.setup_for_seed(seed, &(2..8), SETTINGS),
            FaultIntensity::None,
        ));
        assert_eq!(violations(&run), [""; 0], "seed {seed}");
        assert!(holds(&run, "LeaderEstablished") && holds(&run, "Progress"), "seed {seed}");
    }
}

#[test]
fn writes_are_linearizable_and_reads_sequentially_consistent() {
    let mut conclusive_count = 0;
    let runs = by_tier(6, 60);
    for seed in 0..runs {
        let run = play(&random_scenario(
            &ZAB.setup_for_seed(seed, &(2..8), SETTINGS),
            FaultIntensity::Light,
        ));
        let writes = client_history(&run, |operation| !matches!(operation, Operation::Get { .. }));
        let verdict = check(Store::default(), &writes, Bounds::default()).verdict;
        assert_eq!(verdict, Verdict::Yes, "seed {seed}: writes");
        let mut checker =
            sequential(Store::default(), &client_history(&run, |_| true), Bounds::default());
        while checker.advance(u64::MAX).is_none() {}
        let verdict = checker.report().verdict;
        assert_ne!(verdict, Verdict::No, "seed {seed}: reads");
        conclusive_count += u64::from(verdict == Verdict::Yes);
    }
    assert!(
        conclusive_count > runs / 2,
        "too many inconclusive checks: only {conclusive_count} of {runs} were decided"
    );
}

/// Server A truncates transactions 1.2 and 1.3, which no other server has, and then restarts.
#[test]
fn truncated_tail_reappears_on_faulty_disk() {
    for (mode, length) in [("ok", 1), ("keeptail", 3)] {
        let run = ZAB.play(&format!(
            "zab n3 c0 d10 k1
            0 init A 1-1-1
            0 init B 1_a2_c2
            0 init C 1_a2_c2
            0 disk A {mode}
            600 crash A
            700 start A
            701 end"
        ));
        assert_eq!(log(&run, A).matches("SET").count(), length, "{mode}");
    }
}

/// Server A truncates its log and appends transaction 3.1. When A restarts, the truncated entries
/// reappear after 3.1.
#[test]
fn out_of_order_log_does_not_panic() {
    let is_out_of_order = |seed: &u64| {
        let mut scenario = random_scenario(
            &ZAB.setup_for_seed(*seed, &(3..4), &[("memory", &[500, 1])]),
            FaultIntensity::Heavy,
        );
        let prefix = ZAB.scenario(
            "zab n3
            0 init A 1-1-1-1-1-1-1-1
            0 init B 1_a2_c2
            0 init C 1_a2_c2
            0 disk A keeptail
            450 X C S2
            600 crash A
            700 start A",
        );
        scenario.actions.splice(..0, prefix.actions);
        scenario.actions.sort_by_key(|action| action.at);
        assert!(!any_node_halted(&play(&scenario)), "seed {seed}");
        scenario.end = Some(Timestamp::at(701 * MILLISECOND));
        log(&play(&scenario), A).split_once("3.1:").is_some_and(|(_, rest)| rest.contains("1.8:"))
    };
    assert!((0..by_tier(8, 40)).filter(is_out_of_order).count() > 0);
}

#[test]
fn leading_zero_in_weights_produces_warning() {
    let warnings = |weights| {
        decode(&format!("1.zab.n3.Pweights-{weights}"), &[ZAB.0])
            .expect("the link should decode")
            .warnings
    };
    assert!(warnings("011")[0].render(Language::English).contains("read as 11"));
    assert!(warnings("0").is_empty() && warnings("110").is_empty());
}
