//! The parts of a status that the gossip protocols share.

use quorate_core::status::{Ability, DisseminationStatus, MembershipStatus, Opinion, Reach};
use quorate_core::{NodeId, Operation, SortedMap};

use crate::store::{Payload, Store, Update};

/// Compares the members' data. `updates` lists what one member stores: for each item, its ID, its
/// version and the operation that wrote it. Only versions of one item are comparable, so the caller
/// names the `latest` write that any node has accepted. It also says whether updates are still
/// spreading.
pub(crate) fn dissemination<M, K: Ord + Copy, V: Ord + Copy, I>(
    members: &[M],
    latest: Option<(K, V, Operation)>,
    updates: impl Fn(&M) -> I,
) -> DisseminationStatus
where
    I: Iterator<Item = (K, V, Operation)>,
{
    let mut newest: SortedMap<K, (V, Operation)> = SortedMap::new();
    for (item, version, operation) in members.iter().flat_map(&updates) {
        let entry = newest.get_or_insert_with(item, || (version, operation));
        if version > entry.0 {
            *entry = (version, operation);
        }
    }
    let is_deletion = |update| matches!(update, Operation::Delete { .. });
    let lost = latest.filter(|&(item, version, update)| match newest.get(&item) {
        Some(&(held, stored)) => held < version && !(is_deletion(update) && is_deletion(stored)),
        None => !is_deletion(update),
    });
    let mut status = DisseminationStatus {
        members: members.len(),
        newest: Vec::new(),
        latest: None,
        lost: lost.map(|(.., update)| update),
        missing: None,
        is_spreading: false,
        residue: None,
        carriers: &[],
    };
    for &(item, (version, update)) in &newest {
        let is_deletion = is_deletion(update);
        let has_it = |member: &&M| match updates(member).find(|it| it.0 == item) {
            Some((_, held, stored)) => stored == update && (held == version || is_deletion),
            // A member that has purged a tombstone, or never had the item, agrees that it is gone.
            None => is_deletion,
        };
        let reach = Reach { update, holders: members.iter().filter(has_it).count() };
        status.newest.push(reach);
        let is_latest = latest == Some((item, version, update));
        if is_latest {
            status.latest = Some(reach);
        }
        if reach.holders < members.len() && (is_latest || status.missing.is_none()) {
            status.missing = Some(reach);
        }
    }
    status
}

/// Compares the stores of direct mail or anti-entropy.
pub(crate) fn of_stores<C: Payload>(
    stores: &[&Store<C>],
    latest: Option<&Update<C>>,
) -> DisseminationStatus {
    let describe = |update: &Update<C>| (update.key, update.version(), update.operation());
    dissemination(stores, latest.map(describe), |&store| store.items.values().map(describe))
}

/// Compares the members' opinions with the truth. `opinion(a, b)` is `None` if a does not know b.
/// The members must be sorted.
pub(crate) fn membership(
    members: &[NodeId],
    nodes: impl Iterator<Item = NodeId>,
    opinion: &dyn Fn(NodeId, NodeId) -> Option<Opinion>,
) -> MembershipStatus {
    let mut status = MembershipStatus {
        members: members.len(),
        suspected: 0,
        believed_dead: 0,
        unknown: 0,
        undetected: Vec::new(),
        detected: Vec::new(),
        converge: Ability::Able,
        has_false_positives: false,
    };
    for node in nodes {
        let peers = members.iter().filter(|member| **member != node);
        let opinions: Vec<_> = peers.map(|member| opinion(*member, node)).collect();
        let has = |opinion| opinions.contains(&Some(opinion));
        if members.binary_search(&node).is_ok() {
            status.suspected += usize::from(has(Opinion::Suspected));
            status.believed_dead += usize::from(has(Opinion::Failed));
            status.unknown += usize::from(has(Opinion::Left) || opinions.contains(&None));
        } else if has(Opinion::Alive) || has(Opinion::Suspected) {
            status.undetected.push(node);
        } else if has(Opinion::Failed) {
            status.detected.push(node);
        }
    }
    status
}

/// True if a chain of contacts, in either direction, links every member to every other.
pub(crate) fn are_linked(members: &[NodeId], contacts: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
    let mut unreached = members.to_vec();
    let mut frontier = Vec::from_iter(unreached.pop());
    while let Some(member) = frontier.pop() {
        let is_linked = |other: &mut NodeId| contacts(member, *other) || contacts(*other, member);
        frontier.extend(unreached.extract_if(.., is_linked));
    }
    unreached.is_empty()
}
