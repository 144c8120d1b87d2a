//! Reads the values that the serving nodes hold.
//!
//! The *serving* nodes are the running nodes of each side of the network that accepts writes. Their
//! values are unknown while such a side is still electing, delivering or spreading, because a write
//! that is on its way is not lost.

use quorate_core::status::{Ability, ProtocolStatus};
use quorate_core::{Key, KeyValue, NodeId, Operation};

use crate::network::flight::Packet;
use crate::world::World;

/// The serving nodes that agree on a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredCopy {
    /// The nodes.
    pub nodes: Vec<NodeId>,
    /// Their value, or several if they keep concurrent versions. `None` is an absent value.
    pub values: Vec<Option<i64>>,
}

/// The different copies of each of some keys.
struct Copies<'a> {
    keys: &'a [Key],
    by_key: Vec<Vec<StoredCopy>>,
}

impl Copies<'_> {
    fn add(&mut self, key: usize, nodes: &[NodeId], values: Vec<Option<i64>>) {
        let copies = &mut self.by_key[key];
        match copies.iter_mut().find(|copy| copy.values == values) {
            Some(copy) => copy.nodes.extend(nodes),
            None => copies.push(StoredCopy { nodes: nodes.to_vec(), values }),
        }
    }

    fn add_store(&mut self, nodes: &[NodeId], store: &KeyValue) {
        for (index, key) in self.keys.iter().enumerate() {
            self.add(index, nodes, vec![store.get(*key)]);
        }
    }
}

impl World {
    /// The different copies of each key on the serving nodes. Returns `None` if a key has no
    /// serving node, a value may still change, or the protocol does not say what its nodes store.
    pub(super) fn stored_copies(&self, keys: &[Key]) -> Option<Vec<Vec<StoredCopy>>> {
        if self.is_in_aftermath() || self.has_arriving_write() {
            return None;
        }
        let mut copies = Copies { keys, by_key: vec![Vec::new(); keys.len()] };
        for side in self.running_sides() {
            self.read_side(&side, &mut copies)?;
        }
        copies.by_key.iter().all(|copies| !copies.is_empty()).then_some(copies.by_key)
    }

    /// True if a client's write will reach a running node.
    #[must_use]
    pub fn has_arriving_write(&self) -> bool {
        self.arriving().any(|message| match &message.packet {
            Packet::Request(request) => !matches!(request.command.operation, Operation::Get { .. }),
            Packet::Message(_) | Packet::Reply(_) => false,
        })
    }

    /// Adds the copies of one side, if it serves. Returns `None` if they are unknown.
    fn read_side(&self, side: &[NodeId], copies: &mut Copies<'_>) -> Option<()> {
        let is_busy = || self.is_writing() || self.arriving().next().is_some();
        match self.status(side)? {
            ProtocolStatus::Log(log) => {
                if let Ability::Unable(_) = self.ability(side)? {
                    return Some(());
                }
                log.leader?;
                // A node that does not vote may never receive a write.
                let mut voters = side.to_vec();
                voters.retain(|node| log.quorum.members.contains(*node));
                let ProtocolStatus::Log(log) = self.status(&voters)? else { return None };
                copies.add_store(&voters, &log.store?);
            }
            ProtocolStatus::Ring(ring) => {
                if ring.waiting > 0 || ring.rings > 1 || !ring.undelivered.is_empty() {
                    return None;
                }
                self.read_each_node(side, copies)?;
            }
            ProtocolStatus::Dissemination(status) if status.missing.is_none() => {
                copies.add_store(side, &store_of(status.newest.iter().map(|it| it.update)));
            }
            ProtocolStatus::Dissemination(status) if status.is_spreading || is_busy() => {
                return None;
            }
            ProtocolStatus::Dissemination(_) => self.read_each_node(side, copies)?,
            ProtocolStatus::Store(quorum) => {
                for (index, &key) in copies.keys.iter().enumerate() {
                    if quorum(Operation::Set { key, value: 0 }).ability() != Ability::Able {
                        continue;
                    }
                    let replicas = self.setup().protocol.replicas(self.cluster(), side, key)?;
                    if replicas.windows(2).any(|pair| pair[0].1 != pair[1].1) && is_busy() {
                        return None;
                    }
                    for (node, values) in replicas {
                        copies.add(index, &[node], values);
                    }
                }
            }
            ProtocolStatus::Decision(_)
            | ProtocolStatus::Transaction(_)
            | ProtocolStatus::Membership(_)
            | ProtocolStatus::Election { .. } => return None,
        }
        Some(())
    }

    fn read_each_node(&self, side: &[NodeId], copies: &mut Copies<'_>) -> Option<()> {
        for &node in side {
            let store = match self.status(&[node])? {
                ProtocolStatus::Ring(ring) if ring.members == 0 => continue,
                ProtocolStatus::Ring(ring) => ring.store?,
                ProtocolStatus::Dissemination(status) => {
                    store_of(status.newest.iter().map(|it| it.update))
                }
                _ => return None,
            };
            copies.add_store(&[node], &store);
        }
        Some(())
    }
}

fn store_of(updates: impl Iterator<Item = Operation>) -> KeyValue {
    let mut store = KeyValue::default();
    for update in updates {
        store.apply(&update);
    }
    store
}
