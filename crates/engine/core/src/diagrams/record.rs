//! The recent past of a run, for diagrams. Handlers and property checks cannot read it.
//!
//! The timeline owns it, not the world, so it rewinds with the run and costs a search nothing.

use std::any::Any;
use std::collections::VecDeque;
use std::rc::Rc;

use crate::{
    AnyMessage, Argument, CompactSort, Message, NodeId, NodeSet, Role, Rule, RuleFired, Status,
    Tick,
};

/// The facts that a protocol saves with a [`Step`]. Their size must not grow with the run.
pub type Note = Rc<dyn Any>;

/// The latest messages, rule firings and role changes of each node. Clones are copy-on-write.
///
/// Each node has a separate queue for each message kind and rule, so frequent events such as
/// heartbeats never displace rare ones.
#[derive(Clone, Default)]
pub struct DiagramRecord {
    nodes: Vec<Rc<NodeRecord>>,
    cuts: Queue<CutLinks>,
    /// The nodes involved in a violation.
    pub violators: NodeSet,
}

#[derive(Clone, Default)]
struct NodeRecord {
    messages: Vec<Queue<Transit>>,
    steps: Vec<Queue<Rc<Step>>>,
    roles: Queue<RoleChange>,
}

/// The approximate size of an entry with its note or payload, whose types are erased. Raft's
/// entries average about this size, because many hold the end of a log.
const ENTRY_BYTES: usize = 512;

type Queue<T> = Rc<VecDeque<T>>;

fn push<T: Clone>(queue: &mut Queue<T>, item: T) {
    let queue = Rc::make_mut(queue);
    if queue.len() == DiagramRecord::QUEUE_LENGTH {
        queue.pop_front();
    }
    queue.push_back(item);
}

fn slot<T: Default>(items: &mut Vec<T>, index: usize) -> &mut T {
    if items.len() <= index {
        items.resize_with(index + 1, T::default);
    }
    &mut items[index]
}

impl DiagramRecord {
    /// The capacity of each queue.
    pub const QUEUE_LENGTH: usize = 32;

    fn node_mut(&mut self, node: NodeId) -> &mut NodeRecord {
        Rc::make_mut(slot(&mut self.nodes, node.index()))
    }

    /// Adds a message that has arrived or was lost.
    pub fn add_message(&mut self, transit: Transit) {
        push(slot(&mut self.node_mut(transit.from).messages, transit.message.kind()), transit);
    }

    /// Adds a rule firing.
    pub fn add_step(&mut self, step: Step) {
        let queues = &mut self.node_mut(step.node).steps;
        let index = queues.iter().position(|it| std::ptr::eq(it[0].fired.rule, step.fired.rule));
        let index = index.unwrap_or(queues.len());
        push(slot(queues, index), Rc::new(step));
    }

    /// Adds a node's role and status, unless they are unchanged.
    pub fn add_role(&mut self, node: NodeId, change: RoleChange) {
        let state = |it: &RoleChange| (it.role.map(|role| role.id), it.status);
        if self.roles(node).next_back().map(state) != Some(state(&change)) {
            push(&mut self.node_mut(node).roles, change);
        }
    }

    /// Sets the nodes that each node cannot send to from time `at`.
    pub fn set_cuts(&mut self, at: Tick, unreachable: Vec<NodeSet>) {
        if let Some(current) = self.cuts.back().filter(|it| it.healed_at.is_none()) {
            if current.unreachable == unreachable {
                return;
            }
            // Simultaneous actions count as one change.
            let cuts = Rc::make_mut(&mut self.cuts);
            let ended = cuts.pop_back().filter(|it| it.since < at);
            cuts.extend(ended.map(|it| CutLinks { healed_at: Some(at), ..it }));
        }
        if unreachable.iter().any(|it| !it.is_empty()) {
            push(&mut self.cuts, CutLinks { unreachable, since: at, healed_at: None });
        }
    }

    /// The periods in which links were cut, oldest first.
    pub fn cuts(&self) -> impl DoubleEndedIterator<Item = &CutLinks> {
        self.cuts.iter()
    }

    /// Estimates the memory that a clone retains once the run has replaced every entry.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let node_bytes = self.nodes.iter().map(|node| {
            let messages: usize = node.messages.iter().map(|queue| queue.len()).sum();
            let steps: usize = node.steps.iter().map(|queue| queue.len()).sum();
            (messages + steps) * ENTRY_BYTES
        });
        node_bytes.sum()
    }

    /// The messages, in no particular order.
    pub fn messages(&self) -> impl Iterator<Item = &Transit> {
        self.nodes.iter().flat_map(|node| &node.messages).flat_map(|queue| queue.iter())
    }

    /// The rule firings, in the order of their events.
    #[must_use]
    pub fn steps(&self) -> Vec<&Step> {
        let queues = self.nodes.iter().flat_map(|node| &node.steps);
        let mut steps: Vec<&Step> = queues.flat_map(|queue| queue.iter()).map(Rc::as_ref).collect();
        steps.compact_sort_by_key(|step| step.event);
        steps
    }

    /// A node's role changes, oldest first.
    pub fn roles(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &RoleChange> {
        self.nodes.get(node.index()).into_iter().flat_map(|node| node.roles.iter())
    }
}

/// A period in which the same links between nodes are cut.
#[derive(Clone, Debug)]
pub struct CutLinks {
    unreachable: Vec<NodeSet>,
    /// The start.
    pub since: Tick,
    /// The time at which the links healed, or another set of cuts replaced this one.
    pub healed_at: Option<Tick>,
}

impl CutLinks {
    /// True if the link is cut in this direction.
    #[must_use]
    pub fn contains(&self, from: NodeId, to: NodeId) -> bool {
        self.unreachable.get(from.index()).is_some_and(|it| it.contains(to))
    }
}

/// A message between two nodes.
#[derive(Clone, Debug)]
pub struct Transit {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's number on its link.
    pub number: u32,
    /// The number of the duplicate, or 0 for the original.
    pub copy: u16,
    /// The payload.
    pub message: AnyMessage,
    /// The send time.
    pub sent_at: Tick,
    /// The time of the arrival or loss, or `Tick::MAX` while the message is held.
    pub ends_at: Tick,
    /// The outcome so far.
    pub fate: Fate,
}

/// The outcome of a [`Transit`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// The message is in flight.
    InFlight,
    /// The message arrived in the event with this number.
    Delivered(u64),
    /// The message was lost.
    Lost,
}

impl Transit {
    /// True if the message arrived in the given event or earlier.
    #[must_use]
    pub const fn arrived_by(&self, event: u64) -> bool {
        matches!(self.fate, Fate::Delivered(arrival) if arrival <= event)
    }
}

/// A rule firing for which [`Inspect::diagram_note`](crate::Inspect::diagram_note) returned a note.
pub struct Step {
    /// The event number.
    pub event: u64,
    /// The time of the event.
    pub at: Tick,
    /// The node at which the rule fired.
    pub node: NodeId,
    /// The rule and its arguments.
    pub fired: RuleFired,
    /// The message that the node was handling, and its sender.
    pub input: Option<(NodeId, AnyMessage)>,
    /// The protocol's note.
    pub note: Note,
}

impl RuleFired {
    /// True if this is a firing of `rule`.
    #[must_use]
    pub fn is<const N: usize>(&self, rule: &'static Rule<N>) -> bool {
        std::ptr::eq(self.rule, rule.info())
    }

    /// Returns the argument that the rule declares as `name`, or `None` if it has no such argument.
    #[must_use]
    pub fn argument(&self, name: &str) -> Option<Argument> {
        let position = self.text.template().parameters().position(|declared| declared == name)?;
        self.text.arguments().get(position).copied()
    }
}

impl Step {
    /// Returns the rule's arguments if this is a firing of `rule`.
    #[must_use]
    pub fn of<const N: usize>(&self, rule: &'static Rule<N>) -> Option<[Argument; N]> {
        self.fired.is(rule).then(|| self.fired.text.arguments().try_into().ok())?
    }

    /// The message that the node was handling, and its sender.
    #[must_use]
    pub fn message<M: Message>(&self) -> Option<(NodeId, &M)> {
        let (from, message) = self.input.as_ref()?;
        Some((*from, message.downcast_ref()?))
    }
}

/// The start of a period with one role and status.
#[derive(Clone, Copy, Debug)]
pub struct RoleChange {
    /// The time of the change.
    pub at: Tick,
    /// The role, or `None` if the node is down.
    pub role: Option<&'static Role>,
    /// The status.
    pub status: Status,
}
