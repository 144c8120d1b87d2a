//! The Raft baseline: three in-memory nodes that run TiKV's `raft` crate. Commands are proposed in
//! batches of `window`, and messages are delivered in order.

use quorate_core::Command;
use raft::prelude::{Config, Entry, Message};
use raft::storage::MemStorage;
use raft::{RawNode, StateRole};
use slog::{Discard, Logger, o};

use crate::application::Application;
use crate::command;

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
    let mut applications: [Application; 3] = Default::default();
    applications[0].is_leader = true;
    let mut outbox = Vec::new();
    run_until_idle(&mut nodes, &mut applications, &mut outbox);
    assert_eq!(nodes[0].raft.state, StateRole::Leader);
    let mut delivered = 0;
    for round in 0..rounds {
        applications.iter_mut().for_each(Application::start_round);
        for client in 0..window {
            if applications[0].is_new(&command(round, client)) {
                let data = [round.to_le_bytes().as_slice(), &client.to_le_bytes()].concat();
                nodes[0].propose(vec![], data).expect("the leader accepts proposals");
            }
        }
        delivered += run_until_idle(&mut nodes, &mut applications, &mut outbox);
        assert_eq!(applications[0].replies.len(), usize::from(window));
    }
    delivered
}

/// Returns the command in an entry. A new leader's first entry has none.
fn decode(entry: &Entry) -> Option<Command> {
    let (round, client) = entry.data.split_first_chunk()?;
    Some(command(u32::from_le_bytes(*round), u16::from_le_bytes(client.try_into().ok()?)))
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
/// number of messages delivered. The caller owns `outbox` so that its allocation is reused.
fn run_until_idle(
    nodes: &mut [RawNode<MemStorage>],
    applications: &mut [Application],
    outbox: &mut Vec<Message>,
) -> u64 {
    let mut delivered = 0;
    loop {
        for (node, application) in nodes.iter_mut().zip(&mut *applications) {
            for entry in ready(node, outbox) {
                if let Some(command) = decode(&entry) {
                    application.apply(entry.index, command);
                }
            }
        }
        if outbox.is_empty() {
            return delivered;
        }
        for message in outbox.drain(..) {
            delivered += 1;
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
