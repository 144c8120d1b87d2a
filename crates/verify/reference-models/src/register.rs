//! Register models from the `stateright` examples: a single server ([`single`]), a replicated
//! register ([`shared`]) and a write-once Paxos register ([`paxos`]). To reproduce the published
//! state counts, the models record the same history as the `stateright` linearizability tester.
//! That history lists each client's operations. For each operation, it also records which
//! operations completed before that operation was invoked.
//!
//! Each client writes a unique value to one server, then reads from the next server. Clients never
//! retry.

mod history;
pub mod paxos;
pub mod shared;
pub mod single;

use std::fmt::Debug;

use quorate_core::{
    Cluster, Command, Cx, Delivery, HoldingVisitor, Inspect, KindCode, MessageView, Meta, NodeId,
    NodeView, Observation, Parameters, Property, PropertyReport, Protocol, StableHash, Summary,
    phrase,
};
use quorate_model_checker::Network;

use crate::board::StepTimer;
use crate::meta::{SUMMARY, placeholder_view, require};

pub use history::History;
use history::Operation;

quorate_core::properties! {
    LINEARIZABLE = always "Linearizable" from "Herlihy, Wing 1990":
        "the client history is linearizable";
    VALUE_READ = sometimes "ValueRead" from "crate stateright 0.31":
        "a written value is read";
}

/// A register value, initially 0.
pub type Value = u8;
/// A request ID, unique within a run.
pub type RequestId = u32;

/// A message.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Message<W> {
    /// A write request.
    Put(RequestId, Value),
    /// A write response.
    PutOk(RequestId),
    /// A read request.
    Get(RequestId),
    /// A read response.
    GetOk(RequestId, Value),
    /// A message between servers.
    Internal(W),
}

quorate_core::kinds! {
    REQUEST = "request" Request phrase!("request");
    RESPONSE = "answer" Success phrase!("response");
}

impl<W: Internal> quorate_core::Message for Message<W> {
    fn kind(&self) -> KindCode {
        match self {
            Self::Put(..) | Self::Get(_) => kind::REQUEST,
            Self::PutOk(_) | Self::GetOk(..) => kind::RESPONSE,
            Self::Internal(internal) if internal.is_response() => kind::RESPONSE,
            Self::Internal(_) => kind::REQUEST,
        }
    }

    fn view(&self) -> MessageView {
        let label = KINDS[self.kind().index()].label.text();
        MessageView { label, fields: Vec::new() }
    }
}

/// A message between servers.
pub trait Internal: Copy + Eq + StableHash + Debug + 'static {
    /// True if the message is a response.
    fn is_response(&self) -> bool;
}

/// A client's pending request and operation count.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
struct Client {
    pending: Option<RequestId>,
    operation_count: u32,
}

/// A server that implements the register.
pub trait Server: Clone + Eq + StableHash + Debug + 'static {
    /// A message between servers.
    type Internal: Internal;

    /// The model's metadata.
    const META: &'static Meta;

    /// Returns a server's initial state.
    fn boot(me: NodeId) -> Self;

    /// Handles a message from a client or another server.
    fn serve(
        &mut self,
        from: NodeId,
        received: &Message<Self::Internal>,
        cx: &mut Cx<'_, Register<Self>>,
    );
}

/// A server or client node. Servers have the lower IDs.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct Register<S>(Role<S>);

#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
enum Role<S> {
    Client(Client),
    Server(S),
}

const CLIENT_COUNT_PARAM: usize = 0;
const SERVER_COUNT_PARAM: usize = 1;
const FIFO_PARAM: usize = 2;

/// Returns the total number of servers and clients.
#[must_use]
pub fn nodes(parameters: &Parameters) -> u16 {
    (parameters.get(CLIENT_COUNT_PARAM) + parameters.get(SERVER_COUNT_PARAM)) as u16
}

/// Returns a FIFO or unordered network, depending on the parameters.
#[must_use]
pub fn network(parameters: &Parameters) -> Network {
    if parameters.get(FIFO_PARAM) == 1 { Network::Queues } else { Network::Bag }
}

impl<S: Server> Protocol for Register<S> {
    type Message = Message<S::Internal>;
    type Timer = StepTimer;
    type Durable = ();
    type Monitor = History;

    const META: &'static Meta = S::META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let servers = cx.parameter(SERVER_COUNT_PARAM) as u16;
        let me = cx.me.index() as u16;
        if let Some(client) = me.checked_sub(servers) {
            let request_id = RequestId::from(me);
            cx.send(NodeId::new(me % servers), Message::Put(request_id, b'A' + client as u8));
            return Self(Role::Client(Client { pending: Some(request_id), operation_count: 1 }));
        }
        Self(Role::Server(S::boot(cx.me)))
    }

    fn on_message(&mut self, from: NodeId, message: &Message<S::Internal>, cx: &mut Cx<'_, Self>) {
        match &mut self.0 {
            Role::Client(client) => client.on_message(message, cx),
            Role::Server(server) => server.serve(from, message, cx),
        }
    }

    fn on_timer(&mut self, _: StepTimer, _: &mut Cx<'_, Self>) {}

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl<S: Server> Inspect<()> for Register<S> {
    fn summary(&self, (): &()) -> Summary {
        SUMMARY
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        placeholder_view()
    }

    fn inspect_disk((): &()) -> NodeView {
        placeholder_view()
    }
}

/// Encodes an operation's result as a [`Delivery`], so that the checker can record it in the
/// history.
const fn encode_result(value: Option<Value>) -> Delivery {
    let (slot, epoch) = match value {
        Some(value) => (value as u64, 1),
        None => (0, 0),
    };
    Delivery::new(slot, epoch, None)
}

impl Client {
    fn on_message<S: Server>(
        &mut self,
        message: &Message<S::Internal>,
        cx: &mut Cx<'_, Register<S>>,
    ) {
        let servers = cx.parameter(SERVER_COUNT_PARAM);
        let me = cx.me.index() as u32;
        match *message {
            Message::PutOk(request_id) if self.pending == Some(request_id) => {
                cx.deliver(encode_result(None));
                let next_request_id = (self.operation_count + 1) * me;
                let to = (me + self.operation_count) % servers;
                cx.send(NodeId::new(to as u16), Message::Get(next_request_id));
                *self = Self {
                    pending: Some(next_request_id),
                    operation_count: self.operation_count + 1,
                };
            }
            Message::GetOk(request_id, value) if self.pending == Some(request_id) => {
                cx.deliver(encode_result(Some(value)));
                *self = Self { pending: None, operation_count: self.operation_count + 1 };
            }
            _ => {}
        }
    }
}

fn broadcast_to_servers<S: Server>(internal: &S::Internal, cx: &mut Cx<'_, Register<S>>) {
    let servers = cx.parameter(SERVER_COUNT_PARAM) as usize;
    for peer in cx.peers().filter(|peer| peer.index() < servers) {
        cx.send(peer, Message::Internal(*internal));
    }
}

impl<S: Server> quorate_core::PropertyMonitor<Register<S>> for History {
    fn observe(
        &mut self,
        observation: &Observation<'_, Register<S>>,
        _: &Cluster<'_, Register<S>>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Sent { from, message: Message::Put(_, value), .. } => {
                self.record_invocation(from, Operation::Write(*value));
            }
            Observation::Sent { from, message: Message::Get(_), .. } => {
                self.record_invocation(from, Operation::Read(None));
            }
            Observation::Delivered { node, delivery } => {
                self.record_response(node, (delivery.epoch == 1).then_some(delivery.slot as Value));
                require(LINEARIZABLE, self.is_linearizable(), report);
                if delivery.slot > 0 {
                    report.reached(VALUE_READ);
                }
            }
            _ => {}
        }
    }
}
