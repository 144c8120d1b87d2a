//! The simulated nodes, each consisting of a process and a host.
//!
//! External node IDs are validated in `apply_action.rs`. Looking up an unknown node here is a bug
//! in the simulator, and panics.

use quorate_core::{AnyProtocol, NodeId, Process, Status};

use crate::host::Host;
use crate::shared_items::SharedItems;

/// All nodes, stored as a struct of arrays. The processes are contiguous because property checks
/// read them as a slice after every event. The hosts are stored separately so that snapshots of
/// large clusters can share them.
#[derive(Clone)]
pub(crate) struct Nodes {
    processes: Vec<Process>,
    hosts: SharedItems<Host>,
    /// True if any node has ever overridden the cluster's settings or disk latency. In most runs
    /// this is false, so the hosts do not need to be scanned.
    pub(crate) has_overrides: bool,
}

impl Nodes {
    pub(crate) fn new(protocol: &dyn AnyProtocol, count: usize) -> Self {
        Self {
            processes: vec![Process::new(protocol); count],
            hosts: SharedItems::new(Host::default(), count),
            has_overrides: false,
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

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.len() as u16).map(NodeId::new)
    }

    fn index(&self, node: NodeId) -> usize {
        debug_assert!(self.contains(node), "the cluster has no node {node}");
        node.index()
    }

    pub(crate) fn process(&self, node: NodeId) -> &Process {
        &self.processes[self.index(node)]
    }

    pub(crate) fn status(&self, node: NodeId) -> Status {
        self.process(node).status
    }

    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.status(node) == Status::Up
    }

    pub(crate) fn host(&self, node: NodeId) -> &Host {
        &self.hosts[self.index(node)]
    }

    pub(crate) fn host_mut(&mut self, node: NodeId) -> &mut Host {
        let index = self.index(node);
        &mut self.hosts[index]
    }

    pub(crate) fn get_mut(&mut self, node: NodeId) -> (&mut Process, &mut Host) {
        let index = self.index(node);
        (&mut self.processes[index], &mut self.hosts[index])
    }

    /// The number of bytes that a clone copies.
    pub(crate) const fn cloned_bytes(&self) -> usize {
        self.len() * size_of::<Process>() + self.hosts.cloned_bytes()
    }

    /// The number of reference counts that a clone increments.
    pub(crate) const fn shared_count(&self) -> usize {
        2 * self.len() + self.hosts.shared_count()
    }
}
