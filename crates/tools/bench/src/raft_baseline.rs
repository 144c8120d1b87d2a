//! The Raft baseline: three in-memory nodes that run TiKV's `raft` crate. Commands are proposed in
//! batches of `window`, and messages are delivered in order.

use raft::prelude::{Config, Entry, Message};
use raft::storage::MemStorage;
use raft::{RawNode, StateRole};
use slog::{Discard, Logger, o};

/// Commits `rounds * window` commands and returns the number of messages delivered.
///
/// # Panics
///
/// If `raft` returns an error.
#[must_use]
pub fn commits(window: u16, rounds: u32) -> u64 {
    let storage = || MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
    let mut nodes: Vec<RawNode<MemStorage>> = (1..=3).map(|id| node(id, storage())).collect();
    nodes[0].set_batch_append(window > 1);
    nodes[0].campaign().expect("the campaign starts");
    let mut delivered = 0;
    run_until_idle(&mut nodes, &mut delivered);
    assert_eq!(nodes[0].raft.state, StateRole::Leader);
    let delivered_before = delivered;
    for sequence in 1..=rounds {
        for _ in 0..window {
            nodes[0]
                .propose(vec![], sequence.to_le_bytes().to_vec())
                .expect("the leader accepts proposals");
        }
        let committed = run_until_idle(&mut nodes, &mut delivered);
        assert_eq!(committed, usize::from(window));
    }
    delivered - delivered_before
}

/// Starts a node from the contents of `storage`.
///
/// # Panics
///
/// If `id` is 0.
#[must_use]
pub fn node(id: u64, storage: MemStorage) -> RawNode<MemStorage> {
    let config = Config {
        id,
        election_tick: 10,
        heartbeat_tick: 1,
        max_inflight_msgs: 256,
        max_size_per_msg: 1 << 20,
        ..Config::default()
    };
    RawNode::new(&config, storage, &Logger::root(Discard, o!())).expect("a valid configuration")
}

/// Processes each node's `Ready` and delivers messages until the cluster is idle. Returns the
/// number of commands committed on the first node.
fn run_until_idle(nodes: &mut [RawNode<MemStorage>], delivered: &mut u64) -> usize {
    let mut committed = 0;
    loop {
        let mut outbox = Vec::new();
        for (index, node) in nodes.iter_mut().enumerate() {
            let entries = ready(node, &mut outbox);
            if index == 0 {
                committed += entries.iter().filter(|entry| !entry.data.is_empty()).count();
            }
        }
        if outbox.is_empty() {
            return committed;
        }
        for message in outbox {
            *delivered += 1;
            let to = message.to as usize - 1;
            nodes[to].step(message).expect("a valid message");
        }
    }
}

/// Persists a node's changes, moves its messages to `outbox` and returns the newly committed
/// entries.
///
/// # Panics
///
/// If `raft` returns an error.
pub fn ready(node: &mut RawNode<MemStorage>, outbox: &mut Vec<Message>) -> Vec<Entry> {
    if !node.has_ready() {
        return Vec::new();
    }
    let mut ready = node.ready();
    outbox.extend(ready.take_messages());
    let mut committed = ready.take_committed_entries();
    let store = node.raft.raft_log.store.clone();
    store.wl().append(ready.entries()).expect("in-memory appends succeed");
    if let Some(state) = ready.hs() {
        store.wl().set_hardstate(state.clone());
    }
    outbox.extend(ready.take_persisted_messages());
    let mut light_ready = node.advance(ready);
    outbox.extend(light_ready.take_messages());
    committed.extend(light_ready.take_committed_entries());
    node.advance_apply();
    committed
}
