//! The nodes of a world: each a process on a host.
//!
//! Names from outside are checked once, by [`Nodes::contains`]. After that a missing node is a bug
//! of the world: a look-up then fails an assertion in tests, and returns `None` in builds that a
//! panic would abort.

use quorate_proto::{AnyProtocol, NodeId, Process, Status};

use crate::host::Host;
use crate::shared_items::SharedItems;

/// All nodes, stored by column: properties read the processes as a slice at every event, while
/// snapshots of large worlds share the hosts.
#[derive(Clone)]
pub(crate) struct Nodes {
    processes: Vec<Process>,
    hosts: SharedItems<Host>,
}

impl Nodes {
    pub(crate) fn new(protocol: &dyn AnyProtocol, count: usize) -> Self {
        Self {
            processes: vec![Process::new(protocol); count],
            hosts: SharedItems::new(Host::default(), count),
        }
    }

    pub(crate) const fn len(&self) -> usize {
        self.processes.len()
    }

    pub(crate) const fn contains(&self, node: NodeId) -> bool {
        !node.is_client() && node.index() < self.len()
    }

    pub(crate) const fn processes(&self) -> &[Process] {
        self.processes.as_slice()
    }

    pub(crate) const fn hosts(&self) -> &SharedItems<Host> {
        &self.hosts
    }

    #[inline(always)] // Every event looks up several nodes.
    fn index(&self, node: NodeId) -> usize {
        assert!(cfg!(panic = "abort") || self.contains(node), "the world has no node {node}");
        node.index()
    }

    #[inline]
    pub(crate) fn status(&self, node: NodeId) -> Status {
        self.processes.get(self.index(node)).map_or(Status::Crashed, |process| process.status)
    }

    #[inline]
    pub(crate) fn get(&self, node: NodeId) -> Option<(&Process, &Host)> {
        self.processes.get(self.index(node)).zip(self.host(node))
    }

    #[inline(always)] // As above.
    pub(crate) fn get_mut(&mut self, node: NodeId) -> Option<(&mut Process, &mut Host)> {
        let index = self.index(node);
        self.processes.get_mut(index).zip(self.hosts.get_mut(index))
    }

    #[inline(always)] // As above.
    pub(crate) fn host(&self, node: NodeId) -> Option<&Host> {
        self.hosts.get(self.index(node))
    }

    #[inline(always)] // As above.
    pub(crate) fn host_mut(&mut self, node: NodeId) -> Option<&mut Host> {
        self.hosts.get_mut(self.index(node))
    }

    /// The bytes that a copy does not share.
    pub(crate) const fn own_bytes(&self) -> usize {
        self.len() * size_of::<Process>() + self.hosts.own_bytes()
    }

    /// The number of reference counts that a copy raises.
    pub(crate) const fn shared(&self) -> usize {
        2 * self.len() + self.hosts.shared()
    }
}
