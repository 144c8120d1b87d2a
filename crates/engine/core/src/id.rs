//! Node and client identifiers.

use std::fmt;

use crate::StableHash;

/// Identifies a cluster node or a client. Both are indexed from 0.
///
/// Nodes are displayed as `A` … `W`, then `A1` … `W1` and so on. Clients are displayed as `X`, `Y`,
/// `Z`, `X1` and so on, so node names and client names never overlap. `L` is skipped because
/// scenarios use it for the current leader.
///
/// A client that has several requests pending sends each in a *session* with an ID of its own, so a
/// protocol sees one request at a time from each ID. Session 0 is the client itself, and the others
/// are displayed as `X/1`, `X/2` and so on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash)]
pub struct NodeId(u16);

/// The bit that is set in client IDs.
const CLIENT_BIT: u16 = 0x8000;
/// The maximum number of clients. Higher client indexes belong to their sessions.
pub const CLIENTS_MAX: u16 = 64;

/// The letters used in node names.
const NODE_LETTERS: &[u8; 22] = b"ABCDEFGHIJKMNOPQRSTUVW";
/// The letters used in client names.
const CLIENT_LETTERS: &[u8; 3] = b"XYZ";

impl NodeId {
    /// Creates a node ID from a zero-based index. Indexes of 2^15 and above wrap around.
    #[must_use]
    pub const fn new(index: u16) -> Self {
        Self(index & !CLIENT_BIT)
    }

    /// Creates a client ID from a zero-based index.
    #[must_use]
    pub const fn client(index: u16) -> Self {
        Self(index | CLIENT_BIT)
    }

    /// The ID of this client's session with the given number.
    #[must_use]
    pub const fn session(self, number: usize) -> Self {
        Self(self.0 + CLIENTS_MAX * number as u16)
    }

    /// The number of the session within its client, or 0 for a node.
    #[must_use]
    pub const fn session_number(self) -> usize {
        if self.is_client() { self.index() / CLIENTS_MAX as usize } else { 0 }
    }

    /// The client that has this session. Any other ID is its own owner.
    #[must_use]
    pub const fn owner(self) -> Self {
        Self(self.0 - CLIENTS_MAX * self.session_number() as u16)
    }

    /// True if this ID identifies a client.
    #[must_use]
    pub const fn is_client(self) -> bool {
        self.0 & CLIENT_BIT != 0
    }

    /// The zero-based node index or client index.
    #[must_use]
    pub const fn index(self) -> usize {
        (self.0 & !CLIENT_BIT) as usize
    }

    /// The numeric representation of the ID. The highest bit is set for clients.
    #[must_use]
    pub const fn code(self) -> u16 {
        self.0
    }

    /// Parses a name at the start of `text`. Returns the ID and the remaining text.
    #[must_use]
    pub fn parse_prefix(text: &str) -> Option<(Self, &str)> {
        let letter = text.bytes().next().filter(u8::is_ascii_uppercase)?;
        let digits = text[1..].bytes().take_while(u8::is_ascii_digit).count();
        let (number, rest) = text[1..].split_at(digits);
        if digits > 3 || number.starts_with('0') {
            return None;
        }
        let group: u16 = if digits == 0 { 0 } else { number.parse().ok()? };
        let index = |letters: &[u8]| {
            let position = letters.iter().position(|candidate| *candidate == letter)?;
            Some(group * letters.len() as u16 + position as u16)
        };
        let node = index(NODE_LETTERS).map(Self::new);
        Some((node.or_else(|| index(CLIENT_LETTERS).map(Self::client))?, rest))
    }

    /// Iterates over all other nodes in a cluster of size `nodes`, in ID order.
    pub fn peers(self, nodes: usize) -> impl Iterator<Item = Self> {
        (0..nodes as u16).map(Self::new).filter(move |node| *node != self)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.session_number() > 0 {
            return write!(out, "{}/{}", self.owner(), self.session_number());
        }
        let letters: &[u8] = if self.is_client() { CLIENT_LETTERS } else { NODE_LETTERS };
        let letter = char::from(letters[self.index() % letters.len()]);
        match self.index() / letters.len() {
            0 => write!(out, "{letter}"),
            group => write!(out, "{letter}{group}"),
        }
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, out)
    }
}

/// A bit set of nodes. Only the first 64 nodes of a cluster can be members.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Default)]
pub struct NodeSet(u64);

impl NodeSet {
    /// Returns the set with `node` added. Nodes beyond the first 64 are ignored.
    #[must_use]
    pub const fn with(self, node: NodeId) -> Self {
        Self(self.0 | Self::bit(node))
    }

    /// Returns the set with `node` removed.
    #[must_use]
    pub const fn without(self, node: NodeId) -> Self {
        Self(self.0 & !Self::bit(node))
    }

    /// True if the set contains `node`.
    #[must_use]
    pub const fn contains(self, node: NodeId) -> bool {
        self.0 & Self::bit(node) != 0
    }

    /// The number of nodes.
    #[must_use]
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// True if the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the union of the two sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the nodes that are in `self` but not in `other`.
    #[must_use]
    pub const fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// True if every node in `self` is also in `other`.
    #[must_use]
    pub const fn is_subset(self, other: Self) -> bool {
        self.difference(other).is_empty()
    }

    /// The node with the lowest ID.
    #[must_use]
    pub const fn first(self) -> Option<NodeId> {
        if self.0 == 0 { None } else { Some(NodeId::new(self.0.trailing_zeros() as u16)) }
    }

    /// Iterates over the nodes in ID order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        std::iter::successors(Some(self), |remaining| {
            Some(Self(remaining.0 & remaining.0.wrapping_sub(1)))
        })
        .map_while(Self::first)
    }

    const fn bit(node: NodeId) -> u64 {
        if node.0 < 64 { 1 << node.0 } else { 0 }
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        nodes.into_iter().fold(Self::default(), Self::with)
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.iter().try_for_each(|node| write!(out, "{node}"))
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, out)
    }
}

/// The size of the smallest majority in a cluster of size `nodes`.
#[must_use]
pub const fn majority(nodes: usize) -> usize {
    nodes / 2 + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_round_trip() {
        for index in 0..200 {
            for id in [NodeId::new(index), NodeId::client(index % CLIENTS_MAX)] {
                let name = format!("{id}-rest");
                assert_eq!(NodeId::parse_prefix(&name), Some((id, "-rest")));
            }
        }
        let session = NodeId::client(1).session(255);
        assert_eq!((session.to_string(), session.owner()), ("Y/255".to_owned(), NodeId::client(1)));
        assert_eq!(NodeId::new(1).to_string(), "B");
        assert_eq!(NodeId::new(22).to_string(), "A1");
        assert_eq!(NodeId::client(0).to_string(), "X");
        assert_eq!(NodeId::client(3).to_string(), "X1");
        assert_eq!(NodeId::parse_prefix("a"), None);
        assert_eq!(NodeId::parse_prefix("A0"), None);
        assert_eq!(NodeId::parse_prefix("L"), None);
    }
}
