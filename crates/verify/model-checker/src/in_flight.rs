//! The messages that are in flight in a state.

use std::ops::Deref;

use quorate_core::Digest;

use crate::config::Network;
use crate::transition_cache::TransitionCache;

/// The IDs of the messages in flight. They are in send order for a FIFO network. Otherwise, they
/// are sorted by digest rather than by ID, so that the order of transitions does not depend on the
/// cache.
#[derive(Clone, Default)]
pub(crate) struct InFlight {
    ids: Vec<u32>,
    /// The sum of the messages' digests. A transition changes only a few messages, so updating the
    /// sum is cheaper than recomputing it.
    digest_sum: u64,
}

impl Deref for InFlight {
    type Target = [u32];

    fn deref(&self) -> &[u32] {
        &self.ids
    }
}

impl InFlight {
    /// Copies `other`, reusing the existing allocation.
    pub(crate) fn copy_from(&mut self, other: &Self) {
        self.ids.clear();
        self.ids.extend_from_slice(&other.ids);
        self.digest_sum = other.digest_sum;
    }

    /// Adds a message that was just sent.
    pub(crate) fn send(&mut self, cache: &TransitionCache, network: Network, id: u32) {
        if network == Network::Queues {
            return self.push(cache, id);
        }
        match self.binary_search_by_key(&digest_of(cache, id), |it| digest_of(cache, *it)) {
            Ok(_) if network == Network::Set => {}
            Ok(index) | Err(index) => self.insert(cache, index, id),
        }
    }

    /// Appends a message on a FIFO network.
    pub(crate) fn push(&mut self, cache: &TransitionCache, id: u32) {
        self.insert(cache, self.len(), id);
    }

    pub(crate) fn duplicate(&mut self, cache: &TransitionCache, index: usize) {
        self.insert(cache, index, self[index]);
    }

    fn insert(&mut self, cache: &TransitionCache, index: usize, id: u32) {
        self.ids.insert(index, id);
        self.digest_sum = self.digest_sum.wrapping_add(digest_of(cache, id));
    }

    pub(crate) fn remove(&mut self, cache: &TransitionCache, index: usize) {
        let id = self.ids.remove(index);
        self.digest_sum = self.digest_sum.wrapping_sub(digest_of(cache, id));
    }

    pub(crate) fn retain(&mut self, cache: &TransitionCache, keep: impl Fn(&u32) -> bool) {
        for index in (0..self.len()).rev() {
            if !keep(&self[index]) {
                self.remove(cache, index);
            }
        }
    }

    /// Returns the messages' contribution to the state fingerprint.
    pub(crate) fn digest(&self, cache: &TransitionCache, network: Network) -> u64 {
        match network {
            Network::Bag | Network::Set => self.digest_sum,
            Network::Queues => queues_digest(self, cache),
        }
    }
}

fn digest_of(cache: &TransitionCache, id: u32) -> u64 {
    cache.messages[id as usize].digest
}

/// Hashes each message together with its position on its link.
fn queues_digest(messages: &[u32], cache: &TransitionCache) -> u64 {
    let mut sum = 0_u64;
    for (index, number) in messages.iter().enumerate() {
        let Some(cached) = cache.messages.get(*number as usize) else { continue };
        let earlier = messages.iter().take(index);
        let earlier = earlier.filter(|other| {
            cache.messages.get(**other as usize).is_some_and(|other| other.link == cached.link)
        });
        let mut digest = Digest::default();
        digest.word(cached.digest);
        digest.word(earlier.count() as u64);
        sum = sum.wrapping_add(digest.finish());
    }
    sum
}
