//! Actions on a running world, by a visitor, a script or a drawn fault schedule.
//!
//! An action names nodes, links, messages and timers by what they are (the k-th message on a link,
//! the timer of a node), never by a position in a list, so that it means the same in a run that
//! took another course before.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use quorate_proto::{
    AnyProtocol, Argument, NodeId, NodeSet, Operation, Order, Process, Ratio, Tick, TimerCode,
    Transport,
};

/// A moment of a run: a tick, and how many events of that tick have already happened.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Stamp {
    /// Virtual time.
    pub tick: Tick,
    /// Events of this tick that lie before the moment.
    pub index: u32,
}

impl Stamp {
    /// The moment before any event of this tick.
    #[must_use]
    pub const fn at(tick: Tick) -> Self {
        Self { tick, index: 0 }
    }
}

/// An action and when it happens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scheduled {
    /// When.
    pub at: Stamp,
    /// The action.
    pub action: Action,
}

impl Scheduled {
    /// Puts actions into the order of time, in which most of them come already; those of one moment
    /// stay as they are.
    pub fn sort(actions: &mut Vec<Self>) {
        for scheduled in std::mem::take(actions) {
            let place = actions.partition_point(|earlier| earlier.at <= scheduled.at);
            actions.insert(place, scheduled);
        }
    }
}

/// Names a message for ever: the `number`-th on the directed link, counted from 1. Among more than
/// 64 nodes it is the `number`-th that its sender sent to anybody.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MessageId {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Position among all messages counted with it, from 1.
    pub number: u32,
    /// 0 for the message itself, from 1 for its duplicates.
    pub copy: u16,
}

impl fmt::Display for MessageId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}-{}.{}", self.from, self.to, self.number)?;
        if self.copy > 0 { write!(out, "_{}", self.copy) } else { Ok(()) }
    }
}

/// Some nodes or clients, without repetition, in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Group(Vec<NodeId>);

impl Group {
    /// The group of these.
    #[must_use]
    pub fn new(members: impl IntoIterator<Item = NodeId>) -> Self {
        let mut group = Vec::new();
        for member in members {
            if let Err(place) = group.binary_search(&member) {
                group.insert(place, member);
            }
        }
        Self(group)
    }

    /// The group of one.
    #[must_use]
    pub fn one(member: NodeId) -> Self {
        Self(vec![member])
    }

    /// The members, in order.
    pub fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.0.iter().copied()
    }

    /// True if somebody belongs to it.
    #[must_use]
    pub fn contains(&self, member: NodeId) -> bool {
        self.0.binary_search(&member).is_ok()
    }

    /// True if nobody belongs to it.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The number of members.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.0.len()
    }
}

/// Most nodes that a sentence can name.
const NAMED_MAX: usize = 64;

/// One node or client by its name, or several nodes; of more than a sentence can hold, how many.
impl From<&Group> for Argument {
    fn from(group: &Group) -> Self {
        if group.len() > NAMED_MAX {
            return group.len().into();
        }
        let nodes = group.iter().filter(|member| !member.is_client());
        let nodes = nodes.fold(NodeSet::default(), NodeSet::with);
        match group.iter().next() {
            Some(first) if nodes.len() < 2 => first.into(),
            _ => Self::Nodes(nodes),
        }
    }
}

/// Of so many members in a row or more, only the first and the last one are written.
const RUN_MIN: usize = 64;

/// The names of all members. Of a long run the first and the last one stand for all: `A_W9`.
impl fmt::Display for Group {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let runs = self.0.chunk_by(|one, next| one.code() + 1 == next.code());
        for run in runs {
            match run {
                [first, .., last] if run.len() >= RUN_MIN => write!(out, "{first}_{last}")?,
                run => run.iter().try_for_each(|member| write!(out, "{member}"))?,
            }
        }
        Ok(())
    }
}

/// The behaviour of a disk.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum DiskMode {
    /// It writes what it says it wrote.
    #[default]
    Honest,
    /// It confirms writes that a crash will take away.
    Lying,
    /// It finishes no write.
    Stalled,
    /// A crash leaves the first parts of a write that was under way.
    Torn,
    /// It overwrites a log but never truncates it: entries that were cut off return after a crash.
    KeepsTail,
}

impl DiskMode {
    /// Completes a write: changes the image of the process as a disk of this kind does.
    pub fn store(self, protocol: &dyn AnyProtocol, process: &mut Process, written: Rc<dyn Any>) {
        match self {
            Self::Honest | Self::Stalled | Self::Torn => process.image = written,
            Self::KeepsTail => process.image = protocol.with_tail(&*process.image, written),
            Self::Lying => {}
        }
    }
}

/// A change of the network as a whole.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NetworkChange {
    /// Least and most time a message travels.
    Delay(Tick, Tick),
    /// Share of messages that get lost.
    Loss(Ratio),
    /// Share of messages that arrive twice.
    Duplication(Ratio),
    /// Share of messages that take up to ten times as long.
    Tail(Ratio),
    /// True if links keep the order.
    Fifo(bool),
    /// The transport.
    Transport(Transport),
}

/// Something done to a running world.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// A client asks; `to` pins the request to one node, without retry elsewhere.
    Request {
        /// The client.
        client: NodeId,
        /// Whom, if not whoever is believed to lead.
        to: Option<NodeId>,
        /// The operation.
        operation: Operation,
    },
    /// A client asks this node first; it goes on to whom it is sent, and to others if no answer
    /// comes.
    AskFirst {
        /// The client.
        client: NodeId,
        /// Whom first.
        to: NodeId,
        /// The operation.
        operation: Operation,
    },
    /// A client that waits for an answer asks the same again at once, without losing patience
    /// first; one that waits for nothing is told so, and nothing is asked.
    Retry {
        /// The client.
        client: NodeId,
        /// Whom, if not whoever it would try next; of a request that is pinned to one node, that
        /// one.
        to: Option<NodeId>,
    },
    /// Nodes go down; memory and unsynced writes are gone.
    Crash(Group),
    /// Crashed or halted nodes start from their disks.
    Start(Group),
    /// Nodes stand still.
    Pause(Group),
    /// Paused nodes go on.
    Resume(Group),
    /// Messages between two groups are lost; in one direction only if `one_way`.
    Cut {
        /// One side; the sending one if `one_way`.
        left: Group,
        /// The other side.
        right: Group,
        /// True if only messages from left to right are lost.
        one_way: bool,
    },
    /// Links between two groups carry messages again.
    Heal {
        /// One side.
        left: Group,
        /// The other side.
        right: Group,
    },
    /// All links carry messages again.
    HealAll,
    /// Messages between two groups travel so long from now on, at least and at most; as long as all
    /// others without a span.
    Delay {
        /// One side.
        left: Group,
        /// The other side.
        right: Group,
        /// Least and most time.
        delay: Option<(Tick, Tick)>,
    },
    /// A timer of a node expires now.
    Fire {
        /// The node that has set it.
        node: NodeId,
        /// The timer.
        timer: TimerCode,
    },
    /// An operator tells a node to do something. One that does not run does not hear it.
    Order {
        /// Whom.
        node: NodeId,
        /// The order.
        order: Order,
    },
    /// A node's clock runs this many parts per million fast, or slow if negative.
    Skew {
        /// Whose.
        node: NodeId,
        /// Deviation of the rate.
        rate_ppm: i32,
    },
    /// A node's clock jumps.
    Jump {
        /// Whose.
        node: NodeId,
        /// By how many ticks; back if negative.
        by: i64,
    },
    /// A disk behaves so from now on.
    Disk {
        /// Whose.
        node: NodeId,
        /// The new behaviour.
        mode: DiskMode,
    },
    /// A disk loses everything; the node notices when it starts next.
    Wipe(NodeId),
    /// A message arrives now.
    DeliverNow(MessageId),
    /// A message is lost.
    Drop(MessageId),
    /// A message takes longer.
    Hold(MessageId, Tick),
    /// A message arrives a second time, as long after the first as that one travels.
    Copy(MessageId),
    /// A node that is still to be told that its stream to a peer broke is told now.
    TellOfBreak {
        /// Whom.
        node: NodeId,
        /// The other end.
        peer: NodeId,
    },
    /// A setting of the protocol changes: position and value.
    SetParameter(usize, u32),
    /// A bug is switched: position, and whether on.
    SetBug(usize, bool),
    /// The network changes.
    SetNetwork(NetworkChange),
    /// The next choice of a node falls so, counted from 0, and is not drawn. Several of them count
    /// one after the other; what is not among the possibilities is drawn all the same.
    Choose {
        /// Whose.
        node: NodeId,
        /// Which of the possibilities.
        choice: u32,
    },
    /// A loop begins; or, if one has begun, one more turn of it is over. Nothing happens, but the
    /// record says so, and whether every node is what it was when the loop began.
    Turn,
    /// A node starts with this on its disk. Takes effect before the node's first start only.
    InitialDisk {
        /// Whose.
        node: NodeId,
        /// In the protocol's own notation.
        text: String,
    },
}

impl Action {
    /// True if the action disturbs the cluster, and so counts as a fault on the time line.
    #[must_use]
    pub const fn is_fault(&self) -> bool {
        !matches!(
            self,
            Self::Request { .. }
                | Self::AskFirst { .. }
                | Self::Retry { .. }
                | Self::Order { .. }
                | Self::InitialDisk { .. }
                | Self::SetParameter(..)
                | Self::Choose { .. }
                | Self::TellOfBreak { .. }
                | Self::Turn
        )
    }
}
