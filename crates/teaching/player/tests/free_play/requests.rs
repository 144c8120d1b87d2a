//! The stories of particular requests.

use quorate_core::Language::English;
use quorate_core::{Key, NodeId, Operation};
use quorate_lesson::RunSide;
use quorate_player::{ClusterOutcome, Command, NextAction, OutcomeKind, PaceChoice, Speed};
use quorate_simulator::{Action, Group};
use quorate_test_tiers::seeds;

use super::picture;
use super::visitor::{Button, PATIENCE_MS, Visitor};

const LOGS: [&str; 3] = ["raft", "multi-paxos", "zab"];

#[track_caller]
fn assert_in_order(visitor: &Visitor, parts: &[&str]) {
    let story = visitor.story();
    let mut rest = story.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no “{part}” in {story}")).1;
    }
}

fn watched(script: &str) -> Visitor {
    let mut visitor = Visitor::open(script);
    visitor.watch_to_the_end();
    visitor
}

#[test]
fn the_partition_experiment_ends_with_the_majoritys_value() {
    let mut stories = String::new();
    for protocol in LOGS {
        for seed in seeds(2, 10) {
            let mut visitor = Visitor::arrive(protocol, seed);
            visitor.watch_to_the_end();
            visitor.seen.clear();
            let [minority, _] = visitor.partition_experiment();
            let story = visitor.story();
            assert!(visitor.headline().ends_with("x = 7 on all 5 servers."), "{story}");
            assert!(visitor.has_seen(&format!("discards {minority}")), "{story}");
            assert!(story.matches(&format!("{minority} yet")).count() <= 1, "{story}");
            if seed == 0 {
                stories += &format!("# {story}\n");
            }
        }
    }
    expect_test::expect_file!["../golden/partition-experiment.txt"].assert_eq(&stories);
}

#[test]
fn the_majoritys_value_also_wins_if_it_is_written_first() {
    for protocol in LOGS {
        let mut visitor = Visitor::arrive(protocol, 0);
        visitor.press(Button::Partition);
        let old_leader = visitor.world().leader().expect("a leader");
        visitor.watch_to_the_end();
        visitor.write();
        visitor.watch_to_the_end();
        visitor.request(old_leader, Operation::Set { key: Key::X, value: 9 });
        visitor.watch_to_the_end();
        visitor.press(Button::Heal);
        visitor.watch_to_the_end();
        let fate = match protocol {
            "zab" => "rejects the request, so SET x 9 was not written",
            _ => "discards SET x 9",
        };
        assert_in_order(&visitor, &[fate, "x = 5 on all 5 servers."]);
    }
}

#[test]
fn a_write_that_a_partition_interrupts_is_resent() {
    let visitor =
        watched("raft n5 c2 x7 w0~10 fire A election~300 ask X A S5~301 cut AB-CDE~2s heal");
    assert_in_order(
        &visitor,
        &[
            "A cannot commit SET x 5",
            "resends SET x 5",
            "SET x 5 succeeded [resent",
            "discards SET x 5, which conflicts with the leader's log [old copy; X resent it]",
            "x = 5 on all 5 servers.",
        ],
    );
}

#[test]
fn a_skipped_resend_is_told_with_its_result() {
    for (skips, result) in
        [(false, "resends SET x 6 to A [succeeded]"), (true, "SET x 6 succeeded [resent")]
    {
        let mut visitor = watched("raft n5 c2 x7 w0~10 fire A election~300 crash E~310 ask X A S5");
        visitor.request(NodeId::new(4), Operation::Set { key: Key::X, value: 6 });
        if skips {
            visitor.press(Button::Skip);
        }
        visitor.watch_to_the_end();
        assert_in_order(&visitor, &[result]);
    }
}

#[test]
fn an_abandoned_write_can_take_effect_later() {
    let visitor = watched(
        "multi-paxos n5 c2 x7 w0 ~ 600 cut DE-ABC ~ 610 X E S5 ~ 650 Y E S6 ~ 1400 ask Y B S7 ~ \
         1900 heal ~ 2900 crash B ~ 3900 ask Y A G",
    );
    assert_in_order(
        &visitor,
        &[
            "gives up on SET x 6",
            "discards SET x 5",
            "SET x 6 took effect, although Y gave up",
            ": 6",
        ],
    );
    assert!(!visitor.has_seen("discards SET x 6"), "{}", visitor.story());
}

#[test]
fn a_write_that_a_snapshot_removes_is_named() {
    let visitor =
        watched("zab n5 c2 x7 w0 transport=tcp~600 cut DE-ABC~601 X E A5~2s Y C S6~3s heal");
    assert_in_order(&visitor, &["(SNAP)", "discards ADD x 5", "x = 6 on all 5 servers."]);
}

#[test]
fn an_outcome_names_a_client_that_still_waits() {
    let visitor = watched("raft n3 c1 w0~10 fire A election~300 crash BC~310 ask X A S5");
    assert!(visitor.headline().ends_with("X is still waiting for SET x 5."), "{}", visitor.story());
}

#[test]
fn a_rings_writes_are_listed_in_the_order_of_their_delivery() {
    let mut visitor = Visitor::open(
        "1.totem.n5.c2.x608218456.w0~360.ask.X.A.S6~458415u.cut.AB-CDE~474671u.ask.X.C.S7\
         ~479121u.heal~497333u.ask.X.A.S8",
    );
    visitor.watch_to_the_end();
    let screen = Vec::from_iter(visitor.screen.iter().map(|(_, text)| text.as_str()));
    assert_eq!(screen[1..3], ["5 of 5 delivered SET x 8", "5 of 5 delivered SET x 7"]);
    assert!(visitor.headline().ends_with("x = 7 on all 5 servers."), "{screen:?}");
}

#[test]
fn only_the_rumor_that_is_drawn_is_narrated() {
    let visitor = watched(
        "1.rumor.n16.c1.x2286291125~40.X.L.S5~50750u.cut.ABCDOPQ-EFGHIJKMN~57558u.ask.X.E.S6",
    );
    assert!(visitor.has_seen("assumes that SET x 6"), "{}", visitor.story());
    assert!(!visitor.has_seen("assumes that SET x 5"), "{}", visitor.story());
}

#[test]
fn a_constant_speed_ends_with_the_outcome_and_the_results() {
    let mut visitor = Visitor::open("raft n5 c2 x7 w0~900 end");
    visitor.send(Command::SetPace(PaceChoice::Constant(Speed::nearest(1, 1))));
    visitor.press(Button::Crash);
    let write = visitor.write();
    let suggests_restart = |visitor: &Visitor| {
        let outcome = visitor.player.outcome(RunSide::First);
        matches!(outcome.and_then(|outcome| outcome.next), Some(NextAction::Repair(_)))
    };
    let ms = visitor.watch(PATIENCE_MS, &suggests_restart);
    assert!((2_000.0..5_000.0).contains(&ms), "{}", visitor.story());
    assert!(visitor.has_seen_success(write), "{}", visitor.story());
    visitor.press(Button::Restart);
    assert_eq!(visitor.player.outcome(RunSide::First), None);
}

#[test]
fn an_outcome_says_once_that_a_client_waits() {
    let visitor = Visitor::open("1.basic-paxos.n5.c1.x1.w0~10.ask.X.A.S5~110.end");
    let outcome = ClusterOutcome::new(visitor.world(), English);
    assert_eq!(outcome.headline, "Not yet learned.");
    assert!(outcome.reason.ends_with("yet. X is still waiting for SET x 5."), "{outcome:?}");
}

#[test]
fn an_outcome_counts_a_clients_queue() {
    let visitor = watched(
        "raft n3 c1 w0~10 fire A election~300 crash BC~310 ask X A S5~311 X L S6~312 X L S7",
    );
    let waiting = "X is still waiting for SET x 5, with 2 more queued.";
    assert!(visitor.headline().ends_with(waiting), "{}", visitor.story());
}

#[test]
fn a_ring_member_shows_its_writes_until_its_crash_loses_them() {
    let mut visitor = Visitor::open("totem n5 c2 x7 w0~1000 cut ABC-DE~1050 end");
    let node = NodeId::new(0);
    for value in [6, 7] {
        visitor.request(node, Operation::Set { key: Key::X, value });
    }
    visitor.watch(PATIENCE_MS, &|visitor| {
        picture::labels(visitor.session())["A"].contains("holds 2 writes")
    });
    assert!(!visitor.has_seen("is lost"), "{}", visitor.story());

    visitor.send(Command::Act(vec![Action::Crash(Group::one(node))]));
    assert!(visitor.has_seen("SET x 6 is lost") && visitor.has_seen("SET x 7 is lost"));
    visitor.watch_to_the_end();
    let outcome = visitor.player.outcome(RunSide::First).expect("an outcome");
    assert_eq!((outcome.kind, &*outcome.headline), (OutcomeKind::Neutral, "SET x 7 is lost."));
    let lost = visitor.screen.iter().filter(|(_, text)| text.contains("is lost"));
    assert_eq!(lost.count(), 2, "{:?}", visitor.screen);
}

#[test]
fn a_write_that_a_paused_member_holds_is_not_lost() {
    for request in ["1050 X A S6~1100 pause A", "1050 pause A~1100 X A S6"] {
        let visitor = watched(&format!("totem n3 c1 x7 w0~1000 crash C~{request}"));
        assert!(!visitor.has_seen("is lost"), "{}", visitor.story());
    }
}

#[test]
fn a_delivered_write_stays_delivered() {
    let visitor = watched("totem n5 c2 x7 w0~800 X A S5~810 Y B S6~1200 crash ABC~1300 start A");
    let screen = Vec::from_iter(visitor.screen.iter().map(|(_, text)| text.as_str()));
    assert_eq!(screen[..2], ["5 of 5 delivered SET x 5", "5 of 5 delivered SET x 6"]);
}

#[test]
fn an_overwritten_update_is_superseded() {
    for protocol in ["rumor", "anti-entropy", "direct-mail"] {
        let visitor = watched(&format!("{protocol} n5 c1 x7 w0~40 X A S5~300 X A S6~600 X A S7"));
        let screen = Vec::from_iter(visitor.screen.iter().map(|(_, text)| text.as_str()));
        assert_eq!(screen[..2], ["SET x 5 is superseded", "SET x 6 is superseded"], "{protocol}");
    }
}

#[test]
fn a_long_list_counts_its_earlier_results_but_names_a_rollback() {
    let mut visitor = Visitor::open(
        "raft n5 c2 x7 w0~10 fire A election~300 cut AB-CDE~301 X A S5~2s heal~2s end",
    );
    for _ in 0..12 {
        visitor.write();
    }
    visitor.press(Button::Skip);
    let results = visitor.session().unread_results();
    let texts = Vec::from_iter(results.iter().map(|line| line.render(English)));
    assert_eq!(texts.len(), 5, "{texts:?}");
    assert_eq!(texts[0], "9 earlier results");
    assert!(texts[1].contains("discards SET x 5"), "{texts:?}");
}
