//! Message loss over TCP.

use quorate_comparison::Figure;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_simulator::{Detail, EventKind, Record};

use crate::common::{compare, compare_with_seed, play, scenario};

#[test]
fn a_loss_costs_two_round_trips_and_each_further_one_twice_as_much() {
    for (delay, timeout) in [(1, 10), (20, 80)] {
        let run = play(&format!(
            "anti-entropy n2 c1 w0 d{delay} k0 ~ 0 loss X-AB 30% oneway \
             ~ 1s probe 1s timeout 60s ~ 100s end"
        ));
        let operations = run.world().clients()[0].operations().iter();
        let answered = operations.filter(|operation| !operation.has_timed_out);
        let mut delays = Vec::from_iter(answered.filter_map(|operation| {
            Some((operation.served_at()? - operation.invoked) / MILLISECOND - 2 * delay)
        }));
        delays.sort_unstable();
        delays.dedup();
        assert_eq!(delays, [0, timeout, 3 * timeout]);
    }
}

#[test]
fn loss_neither_drops_a_message_between_nodes_nor_tells_them() {
    for seed in 1..=6 {
        let script =
            format!("raft n3 c0 x{seed} d2 ttcp ~ 1s net loss 60% ~ 4s net loss 0 ~ 6s end");
        let mut record = Record::new(Detail::Steps);
        let run = scenario(&script).replay(u64::MAX, &mut record);
        for event in &record.events {
            assert!(
                !matches!(event.kind, EventKind::Lost(_) | EventKind::Disconnected(_)),
                "{event:?}"
            );
        }
        assert!(run.world().in_flight().all(|message| message.sent_at > 5 * SECOND), "seed {seed}");
    }
}

#[test]
fn total_loss_is_noticed_no_sooner_than_a_cut() {
    for fault in ["loss C-AB 100%", "cut C-AB"] {
        let compared = compare(&format!(
            "zab n3 c3 d1 tick=2000 ~ vs raft ~ 3s probe 300 ~ 5s {fault} ~ 25s probe off ~ 28s end"
        ));
        // ZAB waits out its sync limit of 10 s.
        let stall = compared.number(0, Figure::WriteStall);
        assert!((7 * SECOND..13 * SECOND).contains(&stall), "{fault}: {stall}");
        assert_eq!(compared.value(1, Figure::Leaderless).is_some(), fault.starts_with("cut"));
    }
}

#[test]
fn one_percent_loss_does_not_depose_a_leader_with_frequent_heartbeats() {
    for seed in 1..=5 {
        let script = "raft n5 c3 d1-2 heartbeat=10 transport=tcp ~ vs raft transport=datagram \
            ~ 2s probe 300 ~ 3s net loss 1% ~ 12s end";
        assert_eq!(
            compare_with_seed(script, seed).number(0, Figure::LeaderChanges),
            0,
            "seed {seed}"
        );
    }
}
