//! Scripts that once gave a wrong result.

use quorate_catalog::PROTOCOLS;
use quorate_protocol_harness::{A, B, C, play, view};
use quorate_scenario::decode;
use quorate_simulator::Run;

use super::case::failures;

#[track_caller]
pub(super) fn assert_failures(script: &str, expected: &[&str]) -> Run {
    let run = play(&decode(script, PROTOCOLS).expect("the script should parse").scenario);
    assert_eq!(failures(run.world()), expected, "{script}");
    run
}

#[test]
fn zab_leader_reuses_its_epoch_after_a_wipe() {
    let script = "zab n3 c2 w0 ~ 0 crash A ~ 500 X B S7 ~ 1s crash BC ~ 1s disk C wipe
        1100 start AC ~ 3s Y L G ~ 5s end";
    assert_failures(
        script,
        &["CommittedLogMonotonicity", "CommittedLogDurability", "Monotonicity"],
    );
}

#[test]
fn raft_follower_never_catches_up_while_a_majority_serves() {
    let script = "raft n3 c1 w0 d10 k1 Psnapshot-1 Br40 ~ 0 crash C ~ 10 fire A election
        70 start C ~ 105 drop A-C 4 ~ 300 X L S5 ~ 20s end";
    assert_failures(script, &["CatchUp"]);
    assert_failures(&script.replace("Br40", ""), &[]);
    assert_failures(&script.replace("20s end", "1s cut C-AB ~ 20s end"), &[]);
}

#[test]
fn deposed_zab_leader_never_rejoins() {
    assert_failures("zab n3 c0 bug=z22 ~ 400 cut C-AB ~ 3s heal ~ 20s end", &["Joining"]);
}

#[test]
fn zab_learner_misses_the_last_commit() {
    for (observers, kind) in [(0, "commit"), (1, "inform")] {
        let start = format!(
            "zab n3 c1 w0 d10 observers={observers} ~ 1s net transport datagram
            1s drop next 1 any-any {kind} ~ 1100 X L S1"
        );
        assert_failures(&format!("{start} ~ 20s end"), &["Joining"]);
        // The next transaction reveals the gap, and the learner synchronizes again.
        assert_failures(&format!("{start} ~ 3s X L S2 ~ 20s end"), &[]);
    }
}

/// The bug elects the observer D. Without it, B sends its votes only to the voter A.
#[test]
fn zab_server_learns_of_its_leader_only_from_a_follower() {
    let script = "zab n4 c0 observers=3 bug=z15 ~ 1s bug z15 off ~ 2s fire B timeout ~ 30s end";
    assert_failures(script, &["Joining"]);
}

#[test]
fn stalled_zab_leader_cannot_admit_the_follower_that_it_needs() {
    let script =
        "zab n3 c1 w0 ~ 500 crash A ~ 1s disk C stall ~ 1100 X L S1 ~ 2s start A ~ 20s end";
    let run = assert_failures(script, &[]);
    assert!(run.world().clients()[0].pending_request().is_some());
}

#[test]
fn multi_paxos_server_skips_a_chosen_slot_that_it_lacks() {
    let script = "multi-paxos n3 c4 x2701055 w0 promises=7 prevote=1 bug=m1 ~ 0 ask Z C C5_10 y
        389 net delay 1-232 ~ 576 X A S30 ~ 3s end";
    assert_failures(script, &["R3"]);
}

#[test]
fn nwr_replica_drops_a_tombstone_that_the_others_keep_as_a_sibling() {
    let script = "nwr n3 c2 w0 ~ 0 bug C q3 on ~ 900 X A D ~ 1200 Y A S1 ~ 20s end";
    assert_failures(script, &["Convergence"]);
    assert_failures(&script.replace("q3 on", "q3 off"), &[]);
}

#[test]
fn rumor_stays_hot_after_its_item_is_removed() {
    let script = "anti-entropy n3 w0 d10 way=rumor bug=g1 ~ 10 X A S1 ~ 50 X A D ~ 10s end";
    assert_failures(script, &["Quiescence"]);
}

#[test]
fn wiped_sites_lose_a_committed_transfer() {
    for protocol in ["two-phase-commit", "three-phase-commit", "paxos-commit"] {
        let start = format!("{protocol} n3 c1 w0 ~ 10 X A A30 ~ 500 crash ABC ~ 500 disk B wipe");
        assert_failures(&format!("{start} ~ 1s start ABC ~ 1s end"), &["MoneyConserved"]);
        // If every site forgets the transfer, the balances still add up.
        let rest = "500 disk A wipe ~ 500 disk C wipe ~ 1s start ABC ~ 1s end";
        assert_failures(&format!("{start} ~ {rest}"), &["AC2"]);
    }
}

#[test]
fn stale_lock_on_a_lying_disk_does_not_hide_lost_money() {
    let script = "two-phase-commit n3 c1 w0 d10 k1 ~ 10 X A A30 ~ 35 disk A lie ~ 500 crash B
        500 disk B wipe ~ 1s start B ~ 1s end";
    assert_failures(script, &["MoneyConserved"]);
}

#[test]
fn direct_mail_site_loses_a_persisted_update() {
    for fault in ["disk B wipe", "disk A lie"] {
        let script = format!("direct-mail n3 w0 ~ 10 {fault} ~ 20 X A S1 ~ 1s crash AB ~ 2s end");
        assert_failures(&script, &["LaterUpdateWins"]);
    }
}

#[test]
fn scuttlebutt_replicas_keep_a_write_that_its_owner_lost() {
    let script =
        "scuttlebutt n3 w0 ~ 100 X C S1 ~ 2s crash C ~ 2s disk C wipe ~ 2s start C ~ 20s end";
    assert_failures(script, &["Convergence"]);
}

#[test]
fn resurrection_outlasts_the_active_period() {
    let script = "anti-entropy n3 w0 way=mail bug=g1 ~ 1s X B S1 ~ 4s X A D ~ 60s end";
    assert_failures(script, &["NoResurrection"]);
}

#[test]
fn anti_entropy_uses_the_direction_of_the_initiator() {
    for exchange in ["checksum", "everything", "merkle"] {
        let start =
            format!("anti-entropy n3 w0 mode=push exchange={exchange} ~ 100 set A mode pull");
        let run = assert_failures(&format!("{start} ~ 1s X B S5 ~ 30s end"), &[]);
        assert_eq!(view(&run, A).store, view(&run, B).store);
        let run = assert_failures(&format!("{start} ~ 1s X A S5 ~ 30s end"), &[]);
        assert_ne!(view(&run, A).store, view(&run, B).store);
    }
}

#[test]
fn rumor_spreads_after_idle_sites_start_to_pull() {
    for mode in ["pull", "pushpull"] {
        let script = format!("rumor n3 k=8 ~ 100 set mode {mode} ~ 1s X A S1 ~ 20s end");
        let run = assert_failures(&script, &[]);
        assert_eq!([A, B, C].map(|node| view(&run, node).role.id), ["removed"; 3]);
    }
}

/// A's disk acknowledges a ring number without storing it. That write is not pending.
#[test]
fn totem_processor_stalls_after_its_disk_has_lied() {
    let script = "totem n4 c4 x3383586197 w0 visit=7 failrecv=5 bug=t12 ~ 61940us disk A lie
        1828563us cut A-BCD ~ 2802209us crash BCD ~ 2802209us start BCD ~ 3s heal ~ 3s disk A ok
        4s X L A1 ~ 30s end";
    assert_failures(script, &["Termination"]);
}

/// A reuses a ring ID, and receives a token that counts a message it can never obtain.
#[test]
fn lone_totem_processor_gives_up_on_a_stuck_token() {
    let script = "totem n3 c4 x119 w0 bug=t12 ~ 0 Z C C5_10 ~ 979 disk A wipe ~ 1803 crash A
        1803 start A ~ 5s end";
    let run = play(&decode(script, PROTOCOLS).expect("the script should parse").scenario);
    assert!(failures(run.world()).contains(&"UniqueConfigurations"));
}
