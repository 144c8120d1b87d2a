//! The echo algorithm: one site builds a spanning tree of a graph, here of a complete one. After
//! module `Echo` of the TLA+ examples.
//!
//! The first site tells all its neighbours. Whoever is told for the first time notes the teller as
//! its parent and tells all others; whoever has heard from all its neighbours tells its parent that
//! it is a child. Each step of the specification's text is a step here, also those that only move
//! on.

use std::collections::BTreeSet;

use quorate_proto::{
    Cluster, Command, Cx, History, Inspect, KindCode, MessageView, Meta, NodeId, NodeView,
    Observation, Parameters, Property, Protocol, Report, Summary,
};

use crate::board::Next;
use crate::meta::{SUMMARY, TIMERS, describe, require, size, view};

quorate_proto::phrases! {
    TITLE = "echo algorithm", "回声算法";
    SITES = "sites", "节点";
    WAVE = "wave", "波";
    CHILD = "child", "子节点";
}

quorate_proto::properties! {
    PARENT_CHILD = always "ParentChild" from "Echo":
        "whoever has a child is its parent",
        "有子节点者必是其父节点";
}

/// A message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// The wave has come to the sender.
    Wave,
    /// The sender is a child of the receiver.
    Child,
}

quorate_proto::kinds! {
    WAVE = "wave" Lead &WAVE;
    CHILD = "child" Agree &CHILD;
}

impl quorate_proto::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Wave => kind::WAVE,
            Self::Child => kind::CHILD,
        }
    }

    fn view(&self) -> MessageView {
        let label = KINDS[self.kind().position()].label.text();
        MessageView { label, fields: Vec::new() }
    }
}

/// The program counter of a site.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum At {
    Start,
    Receiving,
    Answering,
    Done,
}

/// A site.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Site {
    at: At,
    parent: Option<NodeId>,
    children: BTreeSet<NodeId>,
    received: u16,
}

const FIRST: NodeId = NodeId::new(0);

static META: Meta = describe(
    "echo",
    &TITLE,
    &[size("n", &SITES, 2..=6, 3)],
    KINDS,
    TIMERS,
    &["TLA+ examples: echo/Echo"],
);

/// As many as the size says.
#[must_use]
pub fn nodes(parameters: &Parameters) -> u16 {
    parameters.get(0) as u16
}

impl Protocol for Site {
    type Message = Message;
    type Timer = Next;
    type Durable = ();
    type History = Judge;

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        cx.set_timer(Next, 0..=0);
        Self { at: At::Start, parent: None, children: BTreeSet::new(), received: 0 }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        if self.at != At::Receiving || usize::from(self.received) >= cx.nodes - 1 {
            cx.decline();
            return;
        }
        self.received += 1;
        if cx.me != FIRST && self.received == 1 {
            self.parent = Some(from);
            for peer in cx.peers().filter(|peer| *peer != from) {
                cx.send(peer, Message::Wave);
            }
        }
        if *message == Message::Child {
            self.children.insert(from);
        }
        if usize::from(self.received) == cx.nodes - 1 {
            cx.set_timer(Next, 0..=0);
        }
    }

    fn on_timer(&mut self, _: Next, cx: &mut Cx<'_, Self>) {
        match self.at {
            At::Start => {
                self.at = At::Receiving;
                if cx.me == FIRST {
                    cx.broadcast(Message::Wave);
                }
            }
            At::Receiving => {
                self.at = At::Answering;
                cx.set_timer(Next, 0..=0);
            }
            At::Answering => {
                self.at = At::Done;
                if let Some(parent) = self.parent {
                    cx.send(parent, Message::Child);
                }
            }
            At::Done => cx.decline(),
        }
    }

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}
}

impl Inspect<()> for Site {
    fn summary(&self, (): &()) -> Summary {
        SUMMARY
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        view()
    }

    fn inspect_disk((): &()) -> NodeView {
        view()
    }
}

/// Its properties look at the nodes alone.
#[derive(Clone, Default, Hash)]
pub struct Judge;

impl History<Site> for Judge {
    fn observe(
        &mut self,
        _: &Observation<'_, Site>,
        cluster: &Cluster<'_, Site>,
        report: &mut Report,
    ) {
        let is_parent = |child: NodeId, parent: NodeId| {
            cluster.volatile(child).is_some_and(|child| child.parent == Some(parent))
        };
        for parent in cluster.nodes() {
            let children = cluster.volatile(parent).into_iter().flat_map(|site| &site.children);
            let mut children = children.copied();
            require(PARENT_CHILD, children.all(|child| is_parent(child, parent)), report);
        }
    }
}
