//! Tests the heartbeat filter. It must hide every message in an idle cluster, but must not hide
//! replication traffic in a busy cluster.

use quorate_core::AnyProtocol;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_simulator::{Detail, EventKind, MessageFilter, Packet, Record, Run, Setup, Timestamp};

/// Returns the kinds of node-to-node messages that pass the heartbeat filter. Messages received
/// during startup are ignored.
fn visible_kinds(protocol: &'static dyn AnyProtocol, request_interval: u64) -> Vec<&'static str> {
    let meta = protocol.meta();
    let mut setup = Setup::new(protocol, 1);
    setup.workload = request_interval;
    let mut record = Record::new(Detail::Steps);
    Run::new(&setup, &[]).run_until(Timestamp::at(4 * SECOND), u64::MAX, &mut record);
    let mut message_filter = MessageFilter::new(meta, MessageFilter::default_kinds(meta));
    let mut visible_kinds = Vec::new();
    for event in &record.events {
        message_filter.observe(event);
        if let EventKind::Received { message, packet: packet @ Packet::Message(content), .. } =
            &event.kind
            && event.timestamp.tick > 2 * SECOND
            && message.from != message.to
            && !message_filter.hides(packet, event.cause)
        {
            visible_kinds.push(meta.message_kinds[content.kind()].id);
        }
    }
    visible_kinds
}

#[test]
fn heartbeats_and_their_replies_are_hidden() {
    for id in ["raft", "multi-paxos", "zab", "swim"] {
        let protocol = quorate_catalog::find(id).expect("the protocol should be in the catalog");
        let mut visible_kinds = visible_kinds(protocol, 0);
        // SWIM also exchanges its full state periodically.
        visible_kinds.retain(|kind| *kind != "push-pull");
        assert_eq!(visible_kinds, [""; 0], "{id} when idle");
    }
}

#[test]
fn replies_to_replication_stay_visible() {
    let raft = quorate_catalog::find("raft").expect("Raft should be in the catalog");
    let visible_kinds = visible_kinds(raft, 200 * MILLISECOND);
    let count = |id| visible_kinds.iter().filter(|kind| **kind == id).count();
    assert!(count("append-entries") > 10, "{visible_kinds:?}");
    assert_eq!(count("appended"), count("append-entries"), "{visible_kinds:?}");
}
