//! Checks the outcomes of particular runs. `continuations` checks those of random runs.

use quorate_catalog::PROTOCOLS;
use quorate_core::time::SECOND;
use quorate_core::{Language, Recipients, Service};
use quorate_lesson::RunSide;
use quorate_player::{ClusterOutcome, NextAction, OutcomeKind, Player, Session, race};
use quorate_scenario::{Scenario, action, decode, link};
use quorate_simulator::{Caveat, Detail, Record, Run, Setup, Timestamp, World};

fn play(script: &str) -> Run {
    let Scenario { setup, actions, end, .. } = decode(script, &[]).expect(script).scenario;
    let mut run = Run::new(&setup, &actions);
    run.run_until(end.expect(script), u64::MAX, &mut Record::default());
    run
}

fn sentence(world: &World) -> String {
    ClusterOutcome::new(world, Language::English).sentence(Language::English)
}

const SCRIPTS: &[&str] = &[
    "raft n5 x7 w0 ~ 1000 crash L ~ 3000 end",
    "raft n5 x7 w0 ~ 1000 crash A ~ 2000 cut BC-DE ~ 4000 end",
    "raft n5 x7 w0 ~ 1000 crash ABC ~ 2000 cut D-E ~ 4000 end",
    "raft n5 x7 w0 ~ 1000 cut AB-CDE ~ 4000 end",
    "raft n5 x7 w0 ~ 1000 crash L ~ 1010 end",
    "raft n5 x7 w0 loss=5% ~ 1000 end",
    "1.raft.n5.c1.x1.d20-50.w0.f1.Pheartbeat-100~10.fire.A.election~642.end",
    "multi-paxos n3 x7 w0 ~ 1000 pause AB ~ 2000 end",
    "zab n3 x7 w0 ~ 2000 end",
    "nwr x7 w0 ~ 100 X L S5 ~ 1000 end",
    "basic-paxos n3 x7 w0 ~ 10 end",
    "basic-paxos n3 x7 w0 ~ 10 X L S5 ~ 1000 end",
    "fast-paxos n5 x7 w0 ~ 100 crash CDE ~ 200 X L S5 ~ 1000 end",
    "two-phase-commit n3 x7 w0 d10-10 ~ 100 X L S5 ~ 135 crash A ~ 3000 end",
    "two-phase-commit n3 x7 w0 ~ 100 X L S5 ~ 3000 end",
    "bully n5 x7 ~ 1000 crash E ~ 4000 end",
    "totem n5 x7 w0 ~ 1000 crash C ~ 1010 end",
    "totem n5 x7 w0 ~ 1000 cut AB-CDE ~ 4000 end",
    "rumor n16 x3 w0 ~ 40 X L S5 ~ 5000 end",
    "rumor n8 x7 w0 ~ 0 cut A-BCDEFGH ~ 40 X B S5 ~ 20000 end",
    "anti-entropy n8 x7 w0 ~ 0 cut AB-CDEFGH ~ 40 X C S5 ~ 5000 end",
    "swim n6 c0 x2226571734 ~ 63319u crash C ~ 1503949u cut B-ACDEF ~ 9953895u heal ~ 9960 end",
    "swim n6 c0 x7 ~ 100 crash C ~ 20000 end",
    "vector-clocks n3 ~ 100 crash A ~ 200 end",
    "raft n2 w0 ~ 10 fire A election ~ 1s crash B ~ 2s end",
    "raft n4 w0 heartbeat=40 prevote=1 ~ 10 fire A election ~ 1s cut AB-CD ~ 2s end",
    "raft n5 w0 ~ 10 fire A election ~ 500 admin A remove E ~ 2s crash BCD ~ 3s end",
    "raft n4 w0 ~ 10 fire A election ~ 500 cut ABC-D ~ 600 admin A remove D ~ 2s heal ~ 4s end",
    "raft n3 w0 ~ 10 fire A election ~ 1s drop every any-any append-entries ~ 1001 end",
    "raft n3 w0 ~ 10 fire A election ~ 1s crash BC ~ 1s bug r1 on ~ 2s end",
    "raft n3 w0 ~ 10 fire A election ~ 1s cut A-BC ~ 2s X A S5 ~ 2100 end",
    "zab n5 w0 observers=2 ~ 1500 crash BC ~ 4s end",
    "zab n9 w0 groups=3 ~ 1s crash EFHI ~ 3s end",
    "zab n3 w0 weights=311 ~ 1s crash A ~ 3s end",
    "multi-paxos n5 w0 accepts=2 ~ 100 fire A election ~ 500 crash DE ~ 3s end",
    "multi-paxos n5 w0 accepts=2 ~ 100 fire A election ~ 500 crash AB ~ 3s end",
    "multi-paxos n5 w0 prevote=1 ~ 10 fire C election ~ 1s cut B-C-D-E ~ 3s end",
    "nwr w0 ~ 500 crash AB ~ 600 X L S5 ~ 3s end",
    "nwr n3 w0 w=1 r=2 ~ 500 crash BC ~ 600 X A S5 ~ 3s end",
    "basic-paxos n3 c1 w0 d10-10 k0 ~ 10 X A S5 ~ 55 crash A ~ 3s end",
    "basic-paxos n3 w0 ~ 0 init A p1_a1_3 ~ 0 init B p1_a1_3 ~ 2s end",
    "basic-paxos n3 w0 ~ 0 init A p1_a1_3 ~ 0 init B p1 ~ 2s end",
    "basic-paxos n3 w0 ~ 0 cut C-AB ~ 10 X A S3 ~ 1s bug C p1 on ~ 2s end",
    "basic-paxos n3 w0 ~ 10 X A S3 ~ 1s disk A wipe ~ 2s end",
    "two-phase-commit w0 ~ 10 crash A ~ 50 X L S1 ~ 3s end",
    "two-phase-commit w0 ~ 10 crash B ~ 50 X L S1 ~ 3s end",
    "three-phase-commit n3 w0 d10-10 ~ 100 X L S5 ~ 135 crash A ~ 3s end",
    "paxos-commit n5 w0 ~ 10 cut AB-CDE ~ 50 X L S1 ~ 3s end",
    "bully n5 ~ 1s crash E ~ 1001 end",
    "swim n6 pushpull=0 ~ 0 cut ACD-BEF ~ 3s heal ~ 30s end",
    "scuttlebutt w0 ~ 2s cut AB-CDE ~ 2100 X A S5 ~ 6s end",
    // A reason quotes voters or weights, and not processes.
    "zab n5 c1 w0 observers=2 ~ 1s X L S1 ~ 2s crash ADE ~ 5s end",
    "zab n3 w0 weights=311 ~ 1s crash BC ~ 3s end",
    "raft w0 spares=2 ~ 10 fire A election ~ 500 cut A-BCDE ~ 550 fire B election ~ \
     800 admin B add D ~ 1200 admin B add E ~ 2s crash BCDE ~ 5s end",
    "nwr w0 ~ 500 cut ABCD-E ~ 3s end",
    // A node whose disk is stalled takes no part in a quorum.
    "raft n3 c1 w0 ~ 100 fire A election ~ 1s disk B stall ~ 2s X L S1 ~ 20s end",
    "raft n3 c1 w0 ~ 100 fire A election ~ 1s disk B stall ~ 1s disk C stall ~ 2s X L S1 ~ 20s end",
    "zab n3 w0 weights=311 ~ 1s disk A stall ~ 3s end",
    "basic-paxos n3 w0 ~ 10 disk A stall ~ 10 disk B stall ~ 20 X C S5 ~ 3s end",
    "nwr n3 w0 ~ 10 disk A stall ~ 10 disk B stall ~ 3s end",
    "two-phase-commit w0 ~ 10 disk B stall ~ 3s end",
    // Broken assumptions.
    "raft n3 c1 w0 ~ 100 fire A election ~ 1s cut AB-C ~ 2s admin C force-remove A ~ \
     2s admin C force-remove B ~ 5s end",
    "raft n3 c1 w0 ~ 100 fire A election ~ 1s cut AB-C ~ 2s admin C force-remove A ~ \
     2s admin C force-remove B ~ 5s X A S1 ~ 6s end",
    "zab c1 w0 transport=tcp ~ 2s cut E-ABC ~ 2100 X L S1 ~ 20s end",
    // The same fault has the same outcome in every commit protocol.
    "two-phase-commit w0 ~ 40 X L S5 ~ 1s cut A-BCD ~ 2s X L A3 ~ 6s end",
    "three-phase-commit w0 ~ 40 X L S5 ~ 1s cut A-BCD ~ 2s X L A3 ~ 6s end",
    "paxos-commit n2 w0 votes=41 ~ 100 end",
    // Totem's goal includes delivery.
    "totem n3 c1 w0 ~ 1s X A S5 ~ 1015 end",
    "totem n3 c1 w0 failrecv=2500 ~ 1s drop every any-B regular ~ 1100 X A S5 ~ 5s end",
    "totem n3 c1 w0 ~ 1s X B S1 ~ 2s pause A ~ 3s X B S2 ~ 4s resume A ~ 7s end",
    "totem n3 c1 w0 ~ 1s X B S1 ~ 2s pause A ~ 4s resume A ~ 7s end",
    "totem n5 c2 x1 w0 ~ 800 X L S5 ~ 1500 crash D ~ 3s start D ~ 5s X L A1 ~ 8s end",
    "totem n3 c1 w0 ~ 1s block A-BC ~ 10s X B S4 ~ 12s end",
    // Gossip names the latest write, whichever node owns it.
    "scuttlebutt n5 c1 w0 ~ 40 X E S5 ~ 2s X A S6 ~ 5s end",
    "scuttlebutt n5 c1 w0 ~ 40 X A S5 ~ 2s X E S6 ~ 5s end",
    // Converged data promises no progress, but an agreed membership does.
    "anti-entropy n4 w0 ~ 40 X A S5 ~ 5s net loss 10% ~ 6s end",
    "swim ~ 2s net loss 10% ~ 11s end",
    "detectors ~ 2s end",
    "bully ~ 1s drop every any-any ~ 1001 end",
    // A write that no running node has is not convergence.
    "1.rumor.n16.c1.x2506707715~40.X.L.S5~164082u.crash.D~556082u.end",
    "anti-entropy n3 w0 ~ 40 X A S5 ~ 5s cut A-BC ~ 5100 X A S6 ~ 6s crash A ~ 6s heal ~ 9s end",
    "rumor n3 w0 ~ 0 cut A-BC ~ 40 X A S5 ~ 1s crash A ~ 1s disk A wipe ~ 2s start A ~ 3s end",
    // Only A has a record of the deletion, but C never had the value.
    "anti-entropy n3 w0 ~ 0 cut AB-C ~ 40 X A S5 ~ 3s cut A-B ~ 3100 X A D ~ 4s end",
    // A joint configuration has no single quorum size.
    "raft n5 c1 w0 spares=2 membership=joint autoleave=0 ~ 10 fire C election ~ \
     300 admin C add D ~ 300 admin C add E ~ 900 end",
    "raft n5 c1 w0 spares=2 membership=joint autoleave=0 ~ 10 fire C election ~ \
     300 admin C add D ~ 300 admin C add E ~ 1s crash AB ~ 3s end",
    // No node has ever heard of D, so none has detected its failure.
    "detectors n4 ~ 0 crash D ~ 500 end",
];

#[test]
fn each_kind_of_run_says_how_it_ended() {
    quorate_catalog::install();
    let mut report = String::new();
    for script in SCRIPTS {
        let run = play(script);
        let ClusterOutcome { kind, next, .. } = ClusterOutcome::new(run.world(), Language::English);
        let next = match next {
            Some(NextAction::Repair(repair)) => {
                action(&repair, run.world().setup().protocol.meta())
            }
            other => format!("{other:?}"),
        };
        report += &format!("{script}\n    {}: {} [{next}]\n", kind.id(), sentence(run.world()));
    }
    expect_test::expect_file!["golden/outcomes.txt"].assert_eq(&report);
}

#[test]
fn a_lost_write_is_not_convergence() {
    quorate_catalog::install();
    for protocol in ["direct-mail", "rumor", "anti-entropy", "scuttlebutt"] {
        let wipe = "~ 3s disk A wipe ~ 4s start A ~ 4s heal";
        for (earlier, ending) in [("", ""), ("~ 40 X A S5", ""), ("", wipe)] {
            let script = format!(
                "{protocol} n3 w0 {earlier} ~ 2s cut A-BC ~ 2100 X A S6 ~ 3s crash A {ending} \
                 ~ 9s end"
            );
            let outcome = ClusterOutcome::new(play(&script).world(), Language::English);
            // In direct mail, a wipe violates a property.
            if outcome.kind != OutcomeKind::Violated || protocol != "direct-mail" {
                assert_eq!(outcome.kind, OutcomeKind::Neutral, "{script}: {outcome:?}");
                assert_eq!(outcome.headline, "No running node has SET x 6.", "{script}");
            }
        }
    }
}

#[test]
fn a_violation_takes_precedence() {
    for protocol in PROTOCOLS {
        let script = protocol.meta().bugs[0].script;
        let Scenario { setup, actions, end, .. } =
            decode(script, PROTOCOLS).expect(script).scenario;
        let mut run = Run::new(&setup, &actions);
        run.run_until(end.expect(script), u64::MAX, &mut Record::default());
        let outcome = ClusterOutcome::new(run.world(), Language::English);
        assert_eq!((outcome.kind, outcome.next), (OutcomeKind::Violated, None), "{script}");
    }
}

#[test]
fn races_show_a_collision_or_alternate_between_adoption_and_duel_for_any_seed() {
    for protocol in PROTOCOLS {
        let is_broadcast = protocol.meta().recipients == Recipients::All;
        for seed in quorate_test_tiers::seeds(8, 200) {
            let mut current = Scenario::new(Setup { clients: 0, ..Setup::new(*protocol, seed) });
            for expected in ["ADOPTS", "PREPARES", "ADOPTS"] {
                let scenario = race(&current, seed);
                assert_eq!(scenario.is_some(), protocol.meta().service == Service::SingleDecision);
                let Some(scenario) = scenario else { break };
                let mut run = Run::new(&scenario.setup, &scenario.actions);
                let mut record = Record::new(Detail::All);
                run.run_until(Timestamp::at(10 * SECOND), u64::MAX, &mut record);
                let rules = || record.events.iter().flat_map(|it| &it.rules);
                let count = |id| rules().filter(|it| it.rule.id == id).count();
                let is_simultaneous = scenario.actions[0].at == scenario.actions[1].at;
                let is_shown = match expected {
                    _ if is_broadcast => count("SEES_COLLISION") > 0 && count("CHOSEN_FAST") == 0,
                    "ADOPTS" => count(expected) > 0,
                    _ => count(expected) > 1 && is_simultaneous,
                };
                assert!(is_shown, "{expected}: {}", link(&scenario));
                assert!(sentence(run.world()).contains(" is chosen."), "{}", link(&scenario));
                current = scenario;
            }
        }
    }
}

/// `crash leader` excuses the messages that the leader failed to send, as `crash A` does.
#[test]
fn a_crash_turns_lost_messages_into_omissions() {
    quorate_catalog::install();
    let code = r#"
        const PROTOCOL = #{ api: 1, faults: ["crash", "omission"], quorum: "one",
                            checks: ["convergence"] };
        fn on_start() { this.role = if me() == 0 { "leader" } else { "follower" }; }
        fn on_request(request) { broadcast(#{ type: "Copy", request: request }); deliver(request); }
        fn on_message(from, msg) { deliver(msg.request); }"#;
    for target in ["A", "leader"] {
        let actions = format!("10 block A-C\n20 X A S5\n200 crash {target}\n20s end");
        let run = play(&format!("custom n3 c1 w0\n{actions}\n--- protocol ---\n{code}"));
        let mut sites = run.world().verdicts().iter().filter_map(|it| it.site);
        let violation = sites.find(|it| it.text.is_some()).expect("C never delivers");
        assert_eq!(violation.assumption, None, "{target}");
    }
}

#[test]
fn partitioned_detectors_stay_stuck_through_their_false_positives() {
    quorate_catalog::install();
    let mut run = play("detectors ~ 2s cut AB-CDEF ~ 10s end");
    for tenths in 100..300 {
        run.run_until(Timestamp::at(tenths * SECOND / 10), u64::MAX, &mut Record::default());
        let kind = ClusterOutcome::new(run.world(), Language::English).kind;
        assert_eq!(kind, OutcomeKind::Stuck, "at {tenths}: {}", sentence(run.world()));
    }
}

#[test]
fn a_violation_names_an_unsafe_command_and_a_missed_deadline_a_partial_partition() {
    quorate_catalog::install();
    let forced = "raft n3 c1 w0 ~ 100 fire A election ~ 1s cut AB-C ~ 2s admin C force-remove A ~ \
                  2s admin C force-remove B ~ 5s X A S1 ~ 6s end";
    for (script, expected) in [
        (forced, "C executed the unsafe command “force-remove” at 2 s."),
        ("multi-paxos x3 ~ 10 fire A election ~ 1s cut A-B ~ 12s end", "A partition was one-way"),
    ] {
        let run = play(script);
        let mut sites = run.world().verdicts().iter().filter_map(|it| it.site);
        let violation = sites.find(|it| it.text.is_some()).expect(script);
        let text = violation.assumption.expect(script).text().render(Language::English);
        assert!(text.starts_with(expected), "{text}");
    }
}

#[test]
fn a_partial_partition_does_not_excuse_a_safety_violation() {
    quorate_catalog::install();
    for protocol in PROTOCOLS {
        for bug in protocol.meta().bugs.iter().filter(|bug| bug.script.contains("block ")) {
            let run = play(bug.script);
            for site in run.world().verdicts().iter().filter_map(|it| it.site) {
                let caveat = site.assumption.and_then(|it| it.caveat());
                assert!(site.is_missed_deadline || caveat != Some(Caveat::PartialPartition));
            }
        }
    }
}

#[test]
fn a_residue_is_not_shown_as_a_failure_but_keeps_its_id() {
    quorate_catalog::install();
    let run = play("1.rumor.n16.c1.x3095256256~40.X.L.S5~5000.end");
    let outcome = ClusterOutcome::new(run.world(), Language::English);
    assert_eq!((outcome.kind, outcome.kind.id()), (OutcomeKind::Residue, "stuck"));
    assert!(sentence(run.world()).starts_with("The rumor died out. 14 of 16"), "{outcome:?}");
}

#[test]
fn a_rumor_that_has_filled_its_side_is_never_about_to_agree() {
    quorate_catalog::install();
    let mut run = play("rumor n6 x7 ~ 10 cut AB-CDEF ~ 40 X C S5 ~ 50 end");
    let mut was_stuck = false;
    for ms in (50..3_000).step_by(5) {
        run.run_until(Timestamp::at(ms * SECOND / 1_000), u64::MAX, &mut Record::default());
        let kind = ClusterOutcome::new(run.world(), Language::English).kind;
        assert!(!was_stuck || kind != OutcomeKind::NotYet, "at {ms}: {}", sentence(run.world()));
        was_stuck |= kind == OutcomeKind::Stuck;
    }
    assert!(was_stuck);
}

#[test]
fn an_anomaly_turns_a_settled_outcome_amber() {
    quorate_catalog::install();
    let mut report = String::new();
    for script in [
        "1.zab.n5.c2.x1.w0.ttcp~1000.X.E.S5~1500.cut.A-BCDE~1510.X.E.S6~1700.Y.A.G~1800.heal\
         ~3000.end",
        "1.totem.n5.c2.x1.w0~1000.cut.AB-CDE~2500.X.A.S6~2600.Y.E.S7~4000.end",
        "1.totem.n5.c2.x1.w0~1000.cut.AB-CDE~2500.X.A.S6~2600.Y.E.S7~3200.heal~6000.end",
        "anti-entropy n5 c2 x1 w0 ~ 500 jump A 2s ~ 1s cut AB-CDE ~ 1100 X A S6 ~ 2s Y E S7 ~ \
         2500 heal ~ 5s end",
        "anti-entropy n5 c2 x1 w0 ~ 1s cut A-BCDE ~ 1100 X A S6 y ~ 1500 crash A ~ 1500 heal ~ \
         1600 Y E S7 ~ 5s end",
        "1.totem.n5.c1.x1.w0~1000.X.A.S5~1500.crash.ABCDE~1600.start.ABCDE~4000.end",
        "raft n3 c2 w0 reads=local ~ 10 fire A election ~ 500 X A S5 ~ 1s cut A-BC ~ 2s Y L S6 ~ \
         4s X A G ~ 4100 heal ~ 6s end",
        // Each side loses the other's increment. A later write hides that from the final values.
        "totem n5 c2 x1 w0 ~ 500 probe 9s ~ 1s cut AB-CDE ~ 2500 X A A6 ~ 2600 Y E A7 ~ \
         2900 probe off ~ 3s heal ~ 5s X A S9 ~ 7s end",
        // With a bug, the protocol is not to blame.
        "zab n5 c2 x1 w0 ttcp bug=z1 ~ 1s X E S5 ~ 1500 cut A-BCDE ~ 1510 X E S6 ~ 1700 Y A G ~ \
         1800 heal ~ 3s end",
    ] {
        let run = play(script);
        let outcome = ClusterOutcome::new(run.world(), Language::English);
        assert_ne!(outcome.kind, OutcomeKind::Settled, "{script}");
        report += &format!(
            "{script}\n    {:?}: {} [{:?}]\n",
            outcome.kind,
            sentence(run.world()),
            outcome.next
        );
    }
    expect_test::expect_file!["golden/anomalies.txt"].assert_eq(&report);
}

#[test]
fn a_write_in_flight_is_not_convergence() {
    quorate_catalog::install();
    for protocol in ["anti-entropy", "rumor", "direct-mail", "scuttlebutt"] {
        let run = play(&format!("{protocol} n5 c1 x1 w0 ~ 1s X A S5 ~ 1005 end"));
        let outcome = ClusterOutcome::new(run.world(), Language::English);
        assert_eq!(outcome.kind, OutcomeKind::NotYet, "{protocol}: {outcome:?}");
    }
}

#[test]
fn a_healthy_run_does_not_turn_amber() {
    quorate_catalog::install();
    let stores = quorate_catalog::entries().filter(|entry| entry.code().is_none()).map(|it| it.id);
    for (protocol, seed) in stores.chain(["chain-replication"]).flat_map(|id| [(id, 1), (id, 2)]) {
        let script = format!(
            "{protocol} c2 x{seed} w0 ~ 2s X L S5 ~ 5s Y L S6 y ~ 8s Y L S7 ~ 12s X L G ~ 15s end"
        );
        let mut run = decode(&script, &[]).expect(&script).scenario.start();
        for time in (1..=60).map(|quarter| Timestamp::at(quarter * SECOND / 4)) {
            run.run_until(time, u64::MAX, &mut Record::default());
            let outcome = ClusterOutcome::new(run.world(), Language::English);
            assert_ne!(outcome.kind, OutcomeKind::Caution, "{script} at {time:?}: {outcome:?}");
            assert_eq!(run.world().all_anomalies(), [], "{script} at {time:?}");
        }
    }
}

#[test]
fn a_ring_counts_each_request_once_and_calls_a_read_a_read() {
    quorate_catalog::install();
    for (requests, expected) in [
        ("2s X A G ~ 2s Y B G", "2 reads have"),
        ("2s X A G ~ 2s Y B S1", "2 reads and writes have"),
        ("2s X A S1 ~ 2s copy X-A", "1 write has"),
    ] {
        for end in [2_005, 2_015] {
            let text = sentence(play(&format!("totem n3 c2 w0 ~ {requests} ~ {end} end")).world());
            assert!(text.contains(expected), "{requests} at {end}: {text}");
        }
    }
}

/// With this many overlapping requests, the check during the run gives up.
#[test]
fn a_busy_run_is_green_only_once_a_search_has_found_a_linearization() {
    quorate_catalog::install();
    let open = |script: &str| Session::open(decode(script, &[]).expect(script).scenario);

    let decided = open("raft c12 w10 ~ 3s end");
    assert!(decided.world().needs_history_search());
    assert_eq!(decided.properties_not_checked(false), 0);
    assert_eq!(decided.properties_not_checked(true), 1, "playback defers the search");

    let undecided = open("raft c16 w10 K1 ~ 3s end");
    assert_eq!(undecided.properties_not_checked(false), 1);
    let outcome = ClusterOutcome::new(undecided.world(), Language::English);
    assert_eq!(outcome.kind, OutcomeKind::Caution, "{outcome:?}");
}

#[test]
fn every_stale_read_and_lost_write_has_a_sentence_at_its_response() {
    quorate_catalog::install();
    let mut kinds = Vec::new();
    for script in [
        "zab n5 c2 w0 ttcp ~ 1s X E S5 ~ 1500 cut A-BCDE ~ 1510 X E S6 ~ 1600 Y A G ~ 1700 Y A G ~ \
         3s end",
        "totem n5 c2 w0 ~ 1s X A S5 ~ 1100 Y B S6 y ~ 2s crash ABCDE ~ 2100 start ABCDE ~ 6s end",
    ] {
        let scenario = decode(script, &[]).expect(script).scenario;
        let run = play(script);
        for anomaly in run.world().all_anomalies() {
            // A mark's link ends the run just after the response.
            let end = anomaly.time().map(|time| Timestamp::at(time + 1));
            let opened = decode(&link(&Scenario { end, ..scenario.clone() }), &[]).expect(script);
            let player = Player::open(opened.scenario, Session::open);
            let headline = player.headline(RunSide::First).unwrap_or_default();
            let sentence = anomaly.sentence(run.world(), Language::English);
            assert!(headline.contains(&sentence), "{script}: {headline}");
            kinds.push(anomaly.id());
        }
    }
    kinds.dedup();
    assert_eq!(kinds, ["stale_read", "lost_write"]);
}
