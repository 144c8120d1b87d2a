//! An untimed model of the stream connections in `quorate_simulator`.
//!
//! A stream opens on the first send and closes when either node crashes or disconnects. Messages in
//! flight are then lost, and the peer receives a disconnect notification. Messages that the peer
//! sends before the notification arrives are also lost.
//!
//! No link heals during a search. Over TCP, a cut link therefore carries neither messages nor
//! notifications.

use crate::config::SearchConfig;
use crate::message::{Content, Message};
use crate::state::State;
use crate::transition_cache::TransitionCache;
use quorate_core::NodeId;

/// True if `node` is down in `state`.
pub(crate) fn is_down(cache: &TransitionCache, state: &State, node: NodeId) -> bool {
    let node_state = state.node_states.get(node.index());
    node_state.and_then(|it| cache.node_states.get(*it as usize)).is_none_or(|it| it.is_down)
}

/// Sends a message on a stream, or closes the stream if the message is a disconnect.
pub(crate) fn send_on_stream(
    config: &SearchConfig,
    cache: &mut TransitionCache,
    number: u32,
    state: &mut State,
) {
    let Some(message) = cache.messages.get(number as usize).map(|cached| &cached.message) else {
        return;
    };
    let (from, to) = (message.from, message.to);
    if config.is_stalled(from, to) {
        return;
    }
    if matches!(message.content, Content::Disconnected) {
        close_stream(cache, from, to, state);
        return;
    }
    if state.messages.contains(&disconnect_message(cache, from, to)) {
        return;
    }
    if let Err(index) = state.streams.binary_search(&stream_key(from, to)) {
        if is_down(cache, state, to) || config.is_cut(from, to) || config.is_cut(to, from) {
            notify_disconnect(cache, from, to, state);
            return;
        }
        state.streams.insert(index, stream_key(from, to));
    }
    state.messages.push(cache, number);
}

/// Closes a crashed node's streams, notifies its peers, and discards any notifications addressed to
/// the node.
pub(crate) fn close_streams_of(
    config: &SearchConfig,
    cache: &mut TransitionCache,
    node: NodeId,
    state: &mut State,
) {
    for peer in (0..config.nodes).map(NodeId::new).filter(|peer| *peer != node) {
        close_stream(cache, node, peer, state);
        let notification = disconnect_message(cache, node, peer);
        state.messages.retain(cache, |message| *message != notification);
    }
}

/// Closes the stream to `peer` if it is open, and drops the messages in flight on it.
fn close_stream(cache: &mut TransitionCache, node: NodeId, peer: NodeId, state: &mut State) {
    let Ok(index) = state.streams.binary_search(&stream_key(node, peer)) else { return };
    state.streams.remove(index);
    state.messages.retain(cache, |number| {
        cache.messages.get(*number as usize).is_none_or(|cached| {
            let Message { from, to, content } = &cached.message;
            stream_key(*from, *to) != stream_key(node, peer)
                || matches!(content, Content::Disconnected)
        })
    });
    notify_disconnect(cache, peer, node, state);
}

/// Queues a disconnect notification for `node`, replacing any pending notification about `peer`.
fn notify_disconnect(cache: &mut TransitionCache, node: NodeId, peer: NodeId, state: &mut State) {
    let notification = disconnect_message(cache, node, peer);
    state.messages.retain(cache, |message| *message != notification);
    state.messages.push(cache, notification);
}

/// Returns the message ID of the notification that `peer` disconnected from `node`.
fn disconnect_message(cache: &mut TransitionCache, node: NodeId, peer: NodeId) -> u32 {
    cache.intern_message(Message { from: peer, to: node, content: Content::Disconnected })
}

const fn stream_key(one: NodeId, other: NodeId) -> (u16, u16) {
    let (one, other) = (one.code(), other.code());
    if one < other { (one, other) } else { (other, one) }
}
