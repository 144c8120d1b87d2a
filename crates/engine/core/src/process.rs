//! The runtime representation of a node, which consists of its state, disk image and status.

use std::any::Any;
use std::rc::Rc;

use crate::erase::{AnyNode, AnyProtocol, Env, Input};
use crate::meta::{Bugs, Parameters};
use crate::{StableHash, Tick};

/// The status of a node.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Status {
    /// The node is running.
    Up,
    /// The node is suspended. It keeps its volatile state, and its inputs are queued.
    Paused,
    /// The node is down. Only its durable state remains.
    Crashed,
    /// The node stopped after violating one of its own invariants.
    Halted,
}

impl Status {
    /// The stable ID of the status.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Paused => "paused",
            Self::Crashed => "crashed",
            Self::Halted => "halted",
        }
    }
}

/// A node's parameters and enabled bugs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeSettings {
    /// The protocol's settings.
    pub parameters: Parameters,
    /// The enabled bugs.
    pub bugs: Bugs,
}

/// A node, together with the disk image that would survive a crash.
#[derive(Clone)]
pub struct Process {
    /// The node's state, shared copy-on-write.
    pub node: Rc<dyn AnyNode>,
    /// The durable state that has actually reached the disk.
    pub image: Rc<dyn Any>,
    /// The latest completed write, if a faulty disk acknowledged it without storing all of it.
    pub false_ack: Option<Rc<dyn Any>>,
    /// The node's status.
    pub status: Status,
    /// The node's settings, if they differ from those of the cluster.
    pub settings: Option<Rc<NodeSettings>>,
    /// The node's local time when it last ran a handler.
    pub clock: Tick,
}

impl Process {
    /// Creates a process that has never run, with an empty disk.
    #[must_use]
    pub fn new(protocol: &dyn AnyProtocol) -> Self {
        let node = protocol.spawn();
        let image = node.image();
        Self { node, image, false_ack: None, status: Status::Crashed, settings: None, clock: 0 }
    }

    /// Runs one handler. Returns true if it changed durable state.
    pub fn step<'a>(&'a mut self, input: Input<'a>, env: &'a mut Env<'a>) -> bool {
        self.clock = env.clock;
        make_mut(&mut self.node, AnyNode::fork).step(input, env)
    }

    /// Discards the volatile state and all writes that have not reached the disk.
    pub fn crash(&mut self) {
        self.status = Status::Crashed;
        self.false_ack = None;
        make_mut(&mut self.node, AnyNode::fork).crash(&*self.image);
    }
}

/// The equivalent of [`Rc::make_mut`] for trait objects.
///
/// # Panics
/// Panics if `fork` returns a shared `Rc`.
pub fn make_mut<T: ?Sized>(shared: &mut Rc<T>, fork: impl FnOnce(&T) -> Rc<T>) -> &mut T {
    if Rc::get_mut(shared).is_none() {
        *shared = fork(shared);
    }
    Rc::get_mut(shared).expect("a fresh fork should not be shared")
}
