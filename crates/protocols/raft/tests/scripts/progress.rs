//! Tests the liveness property `Progress` for false positives and false negatives.

use quorate_core::time::SECOND;
use quorate_protocol_harness::violations;
use quorate_simulator::Run;

use crate::RAFT;

/// Leader A can still reach B, but not C or D. Servers B, C and D form a connected majority.
const PARTIAL_PARTITION: &str = "10 fire A election\n300 crash E\n300 cut A-CD\n400 X L S5";

/// Returns the time at which client X received the response to its first request.
fn response_time(run: &Run) -> Option<u64> {
    let first = run.world().clients()[0]
        .operations()
        .iter()
        .next()
        .expect("the client should have sent a request");
    first.returned.map(|(time, _)| time)
}

/// Server A is a deposed leader, B is down, and C redirects the client to A.
#[test]
fn client_escapes_redirect_loop_in_minority() {
    let run = RAFT.play(
        "raft n7 c1 w0
         10 fire A election
         300 crash B
         300 cut AC-DEFG
         400 ask X A S5
         20000 end",
    );
    assert_eq!(violations(&run), [""; 0]);
    assert!(response_time(&run).is_some_and(|time| time < 5 * SECOND));
}

/// The same redirect loop as above, except that B has not crashed but has been removed from the
/// cluster.
#[test]
fn client_escapes_redirect_loop_through_non_member() {
    let run = RAFT.play(
        "raft n7 c1 w0
         10 fire A election
         200 order A remove B
         1000 cut AC-DEFG
         1100 ask X A S5
         20000 end",
    );
    assert_eq!(violations(&run), [""; 0]);
    assert!(response_time(&run).is_some());
}

#[test]
fn settings_that_can_block_elections_produce_warning() {
    for (settings, stalls) in [
        ("", false),
        ("Preads-lease", true),
        ("Preads-lease Pcheckquorum-1", false),
        ("Pprevote-1", true),
        ("Pprevote-1 Pcheckquorum-1", false),
    ] {
        let run = RAFT.play(&format!("raft n5 c1 w0 {settings}\n{PARTIAL_PARTITION}\n20000 end"));
        assert_eq!(violations(&run), if stalls { vec!["Progress"] } else { vec![] }, "{settings}");
        let warning = RAFT.0.settings_warning(&run.world().setup().parameters);
        assert_eq!(warning.is_some(), stalls, "{settings}");
    }
}

#[test]
fn responses_to_one_client_do_not_hide_a_starved_client() {
    let run = RAFT.play(&format!(
        "raft n5 c2 w0 Pprevote-1 Preads-local
         {PARTIAL_PARTITION}
         6000 Y B G
         12000 Y B G
         18000 Y B G
         24000 Y B G
         30000 end"
    ));
    let reads = run.world().clients()[1].operations().iter();
    assert_eq!(reads.filter(|read| read.returned.is_some()).count(), 4);
    assert_eq!((response_time(&run), violations(&run)), (None, vec!["Progress"]));
}

#[test]
fn unreachable_leader_does_not_violate_progress() {
    for fault in [
        "300 cut X-ABC",
        "10 fire A election\n300 cut X-A",
        "10 fire A election\n300 block A-X",
        "10 fire A election\n300 cut AX-BC",
    ] {
        let run = RAFT.play(&format!("raft n3 c1 w0\n{fault}\n400 X L S5\n10000 end"));
        assert_eq!((response_time(&run), violations(&run)), (None, vec![]), "{fault}");
    }
}

/// Without randomized timeouts and with equal message delays, every election ends in a split vote.
#[test]
fn progress_is_required_while_client_can_reach_majority() {
    for fault in ["cut A-BCX", "crash A\n0 cut A-X", "crash A\n0 cut Y-BC"] {
        let run =
            RAFT.play(&format!("raft n3 c2 w0 d10 k1 Br36\n0 {fault}\n400 X L S5\n10000 end"));
        assert_eq!(violations(&run), ["Progress"], "{fault}");
    }
}

#[test]
fn narrow_timeout_range_does_not_violate_progress() {
    let run = RAFT.play(
        "raft n4 c1 w0 x11 Pelectionmin-1000 Pelectionmax-1030
         0 crash D
         100 X L S5
         20000 end",
    );
    assert!(response_time(&run).is_none_or(|time| time > 16 * SECOND));
    assert_eq!(violations(&run), [""; 0]);
}
