//! Symmetry reduction: merges states that differ only by a permutation of interchangeable nodes.
//!
//! Each equivalence class needs one canonical fingerprint. Nodes are first sorted by *signature*. A
//! node's signature is the fingerprint of the state after all other interchangeable nodes are
//! mapped to the same ID. Nodes with equal signatures can almost always be swapped without changing
//! the state. The reducer verifies this for each adjacent pair. If a swap does change the state,
//! the reducer tries all permutations of the tied nodes and uses the smallest fingerprint. Some
//! model checkers only sort the nodes, which can leave several representatives per class.

use quorate_core::{NodeId, SortedMap};

use crate::config::{Network, SearchConfig};
use crate::limits::Limits;
use crate::state::{State, client_digest, streams_digest};
use crate::table::FingerprintMap;
use crate::transition_cache::TransitionCache;

/// The maximum number of permutations tried per state.
const PERMUTATIONS_MAX: usize = 5_040;

/// Computes canonical fingerprints. Caches node permutations and the fingerprints of permuted node
/// states and messages.
///
/// Without the `symmetry` feature this type is uninhabited, so code that uses it is compiled out.
pub(crate) struct SymmetryReducer {
    #[cfg(not(feature = "symmetry"))]
    _never: std::convert::Infallible,
    /// The interchangeable nodes.
    members: Vec<NodeId>,
    /// All node ID mappings used so far.
    maps: Vec<Vec<NodeId>>,
    permutations: SortedMap<Vec<u16>, u32>,
    digest_cache: FingerprintMap,
    digests: Vec<u64>,
}

impl SymmetryReducer {
    /// Always `None`, because the feature is disabled.
    #[cfg(not(feature = "symmetry"))]
    pub(crate) const fn if_enabled(_: &Limits, _: &SearchConfig) -> Option<Self> {
        None
    }

    /// Returns `None` unless symmetry reduction is enabled and the protocol has interchangeable
    /// nodes.
    #[cfg(feature = "symmetry")]
    pub(crate) fn if_enabled(limits: &Limits, config: &SearchConfig) -> Option<Self> {
        limits.symmetry.then(|| Self::new(config)).flatten()
    }

    #[cfg(feature = "symmetry")]
    fn new(config: &SearchConfig) -> Option<Self> {
        let nodes = (0..config.nodes).map(NodeId::new);
        let is_interchangeable =
            |node: &NodeId| config.protocol.is_interchangeable(*node, &config.parameters);
        let members: Vec<NodeId> = nodes.clone().filter(is_interchangeable).collect();
        let (one, other) = (*members.first()?, *members.get(1)?);
        // The first mappings are used to compute signatures. Each maps one member to the ID `one`
        // and all other members to the ID `other`.
        let signature_map = |member: &NodeId| {
            let name = |node: NodeId| match node {
                _ if node == *member => one,
                _ if members.contains(&node) => other,
                _ => node,
            };
            nodes.clone().map(name).collect()
        };
        let maps = members.iter().map(signature_map).collect();
        let (permutations, digest_cache, digests) =
            (SortedMap::new(), FingerprintMap::new(), Vec::new());
        Some(Self { members, maps, permutations, digest_cache, digests })
    }

    /// Returns the canonical fingerprint of a state, excluding its monitor.
    pub(crate) fn canonical_fingerprint(
        &mut self,
        config: &SearchConfig,
        cache: &TransitionCache,
        state: &State,
    ) -> u64 {
        let mut permutation: Vec<(u64, u16)> = Vec::with_capacity(self.members.len());
        for member_index in 0..self.members.len() {
            let signature = self.mapped_fingerprint(config, cache, state, member_index as u32);
            permutation.push((signature, member_index as u16));
        }
        permutation.sort();
        let sorted_members: Vec<u16> =
            permutation.iter().map(|(_, member_index)| *member_index).collect();
        let ties = ties(&permutation);
        let sum = self.min_fingerprint(config, cache, state, sorted_members, &ties);
        let client_states = state.client_states.iter().enumerate();
        client_states
            .fold(sum.wrapping_add(state.budget_usage.digest()), |sum, (index, client_state)| {
                sum.wrapping_add(client_digest(index, client_state))
            })
    }

    /// Returns the smallest fingerprint over all permutations of the nodes with equal signatures.
    fn min_fingerprint(
        &mut self,
        config: &SearchConfig,
        cache: &TransitionCache,
        state: &State,
        permutation: Vec<u16>,
        ties: &[(usize, usize)],
    ) -> u64 {
        let first = self.permuted_fingerprint(config, cache, state, &permutation);
        let mut permutations = vec![permutation.clone()];
        for (start, end) in ties {
            let is_symmetric = (*start..end - 1).all(|index| {
                let mut swapped = permutation.clone();
                swapped.swap(index, index + 1);
                self.permuted_fingerprint(config, cache, state, &swapped) == first
            });
            if !is_symmetric {
                permutations =
                    permutations.iter().flat_map(|it| permute_range(it, *start, *end)).collect();
                permutations.truncate(PERMUTATIONS_MAX);
            }
        }
        let fingerprints = permutations
            .iter()
            .map(|permutation| self.permuted_fingerprint(config, cache, state, permutation));
        fingerprints.min().unwrap_or(first)
    }

    /// Returns the fingerprint of the state after mapping member `permutation[i]` to member `i`.
    fn permuted_fingerprint(
        &mut self,
        config: &SearchConfig,
        cache: &TransitionCache,
        state: &State,
        permutation: &[u16],
    ) -> u64 {
        let map = match self.permutations.get(permutation) {
            Some(map) => *map,
            None => {
                let mut id_map: Vec<NodeId> = (0..config.nodes).map(NodeId::new).collect();
                for (name, member_index) in self.members.iter().zip(permutation) {
                    if let Some(node) = self.members.get(usize::from(*member_index))
                        && let Some(slot) = id_map.get_mut(node.index())
                    {
                        *slot = *name;
                    }
                }
                let map = self.maps.len() as u32;
                self.maps.push(id_map);
                self.permutations.insert(permutation.to_vec(), map);
                map
            }
        };
        self.mapped_fingerprint(config, cache, state, map)
    }

    fn mapped_fingerprint(
        &mut self,
        config: &SearchConfig,
        cache: &TransitionCache,
        state: &State,
        map: u32,
    ) -> u64 {
        let mut sum = 0_u64;
        for node_state in &state.node_states {
            sum = sum.wrapping_add(self.component_digest(config, cache, (false, *node_state), map));
        }
        for (position, cached) in state.messages.iter().enumerate() {
            let digest = self.component_digest(config, cache, (true, *cached), map);
            let queue_position = match config.network {
                Network::Bag | Network::Set => 0,
                Network::Queues => {
                    let link = |it: &u32| cache.messages.get(*it as usize).map(|it| it.link);
                    let earlier = state.messages.iter().take(position);
                    earlier.filter(|earlier| link(earlier) == link(cached)).count() as u64
                }
            };
            sum = sum.wrapping_add(digest.rotate_left(queue_position as u32 % 64));
        }
        let Some(id_map) = self.maps.get(map as usize) else { return sum };
        let rename = |node: NodeId| id_map.get(node.index()).copied().unwrap_or(node);
        sum.wrapping_add(streams_digest(&state.streams, &rename))
    }

    /// Returns the fingerprint of a node state or message after remapping its node IDs.
    fn component_digest(
        &mut self,
        config: &SearchConfig,
        cache: &TransitionCache,
        component: (bool, u32),
        map: u32,
    ) -> u64 {
        let (is_message, number) = component;
        let key = u64::from(is_message) << 63 | u64::from(number) << 31 | u64::from(map);
        if let Some(slot) = self.digest_cache.get(key) {
            return self.digests.get(slot as usize).copied().unwrap_or(0);
        }
        let Some(id_map) = self.maps.get(map as usize) else { return 0 };
        let rename = |node: NodeId| {
            let name = id_map.get(node.index()).filter(|_| !node.is_client());
            name.copied().unwrap_or(node)
        };
        let digest = if is_message {
            cache
                .messages
                .get(number as usize)
                .map(|it| it.message.permuted_digest(config, &rename))
        } else {
            cache
                .node_states
                .get(number as usize)
                .map(|it| it.state.permuted_digest(config, &rename))
        };
        let digest = digest.unwrap_or(0);
        self.digest_cache.insert(key, self.digests.len() as u32);
        self.digests.push(digest);
        digest
    }
}

/// Returns the index range of each group of two or more consecutive equal signatures.
fn ties(permutation: &[(u64, u16)]) -> Vec<(usize, usize)> {
    let mut ties = Vec::new();
    let mut start = 0;
    for end in 1..=permutation.len() {
        let is_tied = permutation
            .get(end)
            .is_some_and(|(it, _)| permutation.get(start).is_some_and(|(one, _)| one == it));
        if !is_tied {
            if end - start > 1 {
                ties.push((start, end));
            }
            start = end;
        }
    }
    ties
}

/// Returns all orderings of `permutation` that differ only within `start..end`.
fn permute_range(permutation: &[u16], start: usize, end: usize) -> Vec<Vec<u16>> {
    let mut permutations = vec![permutation.to_vec()];
    for index in start..end {
        let extended = permutations.iter().flat_map(|permutation| {
            (index..end).map(|other| {
                let mut permutation = permutation.clone();
                permutation.swap(index, other);
                permutation
            })
        });
        permutations = extended.take(PERMUTATIONS_MAX).collect();
    }
    permutations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_and_permutes_ties() {
        let permutation = [(1, 4), (2, 0), (2, 1), (2, 2), (9, 3)];
        assert_eq!(ties(&permutation), [(1, 4)]);
        assert_eq!(ties(&[(5, 0), (5, 1)]), [(0, 2)]);
        let permutations: std::collections::BTreeSet<_> =
            permute_range(&[4, 0, 1, 2, 3], 1, 4).into_iter().collect();
        assert_eq!(permutations.len(), 6);
        assert!(permutations.iter().all(|permutation| permutation[0] == 4 && permutation[4] == 3));
    }
}
