//! The ABD replicated register (Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in
//! Message-Passing Systems*, JACM 1995). Each operation queries a majority for the latest value,
//! then writes to a majority.

use std::collections::{BTreeMap, BTreeSet};

use quorate_proto::{Cx, Meta, NodeId, majority};

use super::{
    CLIENTS, IN_ORDER, KINDS, Message, Register, RequestNumber, SERVER_COUNT_PARAM, SERVERS,
    Server, Value, broadcast_to_servers,
};
use crate::meta::{TIMERS, model_meta, size_parameter};

quorate_proto::phrases! {
    SHARED = "replicated register (ABD)", "多副本寄存器（ABD）";
}

/// The timestamp that orders the values of the shared register.
type Timestamp = (u32, u16);

/// A message between servers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Internal {
    /// Requests a replica's timestamp and value.
    Query(RequestNumber),
    /// Responds to a query with the replica's timestamp and value.
    AckQuery(RequestNumber, Timestamp, Value),
    /// Requests that a replica store a value.
    Record(RequestNumber, Timestamp, Value),
    /// Acknowledges that the replica has stored the value or a newer one.
    AckRecord(RequestNumber),
}

/// The phase of a server's current operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Phase {
    Querying {
        number: RequestNumber,
        client: NodeId,
        writes: Option<Value>,
        responses: BTreeMap<NodeId, (Timestamp, Value)>,
    },
    Recording {
        number: RequestNumber,
        client: NodeId,
        read: Option<Value>,
        done: BTreeSet<NodeId>,
    },
}

/// A replica of the register.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    timestamp: Timestamp,
    value: Value,
    phase: Option<Phase>,
}

static META: Meta = model_meta(
    "abd-register",
    &SHARED,
    &[
        size_parameter("clients", &CLIENTS, 1..=4, 2),
        size_parameter("servers", &SERVERS, 2..=5, 2),
        size_parameter("ordered", &IN_ORDER, 0..=1, 0),
    ],
    KINDS,
    TIMERS,
    &[
        "Attiya, Bar-Noy, Dolev: Sharing Memory Robustly in Message-Passing Systems, JACM 1995",
        "crate stateright 0.31: examples/linearizable-register",
    ],
);

impl super::Internal for Internal {
    fn is_response(&self) -> bool {
        matches!(self, Self::AckQuery(..) | Self::AckRecord(_))
    }
}

impl Server for Replica {
    type Internal = Internal;

    const META: &'static Meta = &META;

    fn boot(me: NodeId) -> Self {
        Self { timestamp: (0, me.index() as u16), value: 0, phase: None }
    }

    fn serve(
        &mut self,
        from: NodeId,
        received: &Message<Internal>,
        cx: &mut Cx<'_, Register<Self>>,
    ) {
        match *received {
            Message::Put(number, value) if self.phase.is_none() => {
                self.start_query(number, from, Some(value), cx);
            }
            Message::Get(number) if self.phase.is_none() => {
                self.start_query(number, from, None, cx);
            }
            Message::Internal(Internal::Query(number)) => {
                let response = Internal::AckQuery(number, self.timestamp, self.value);
                cx.send(from, Message::Internal(response));
            }
            Message::Internal(Internal::AckQuery(number, timestamp, value)) => {
                self.on_query_response(number, from, (timestamp, value), cx);
            }
            Message::Internal(Internal::Record(number, timestamp, value)) => {
                cx.send(from, Message::Internal(Internal::AckRecord(number)));
                self.store(timestamp, value);
            }
            Message::Internal(Internal::AckRecord(number)) => self.on_record_ack(number, from, cx),
            _ => {}
        }
    }
}

impl Replica {
    fn store(&mut self, timestamp: Timestamp, value: Value) {
        if timestamp > self.timestamp {
            (self.timestamp, self.value) = (timestamp, value);
        }
    }

    fn start_query(
        &mut self,
        number: RequestNumber,
        client: NodeId,
        writes: Option<Value>,
        cx: &mut Cx<'_, Register<Self>>,
    ) {
        broadcast_to_servers(&Internal::Query(number), cx);
        let responses = BTreeMap::from([(cx.me, (self.timestamp, self.value))]);
        self.phase = Some(Phase::Querying { number, client, writes, responses });
    }

    /// Handles a query response. Phase 1 ends when a majority has responded.
    fn on_query_response(
        &mut self,
        request: RequestNumber,
        from: NodeId,
        response: (Timestamp, Value),
        cx: &mut Cx<'_, Register<Self>>,
    ) {
        let servers = cx.parameter(SERVER_COUNT_PARAM) as usize;
        let Some(Phase::Querying { number, client, writes, responses }) = &mut self.phase else {
            return;
        };
        if *number != request {
            return;
        }
        responses.insert(from, response);
        if responses.len() < majority(servers) {
            return;
        }
        let newest = responses.values().max_by_key(|(timestamp, _)| *timestamp).copied();
        let (timestamp, value) = newest.unwrap_or((self.timestamp, self.value));
        let (timestamp, value, read) = match *writes {
            Some(new) => ((timestamp.0 + 1, cx.me.index() as u16), new, None),
            None => (timestamp, value, Some(value)),
        };
        let done = BTreeSet::from([cx.me]);
        self.phase = Some(Phase::Recording { number: request, client: *client, read, done });
        broadcast_to_servers(&Internal::Record(request, timestamp, value), cx);
        self.store(timestamp, value);
    }

    /// Handles a write acknowledgment. Phase 2 ends when a majority has acknowledged.
    fn on_record_ack(
        &mut self,
        request: RequestNumber,
        from: NodeId,
        cx: &mut Cx<'_, Register<Self>>,
    ) {
        let servers = cx.parameter(SERVER_COUNT_PARAM) as usize;
        let Some(Phase::Recording { number, client, read, done }) = &mut self.phase else { return };
        if *number != request || !done.insert(from) || done.len() < majority(servers) {
            return;
        }
        let response = match *read {
            Some(value) => Message::GetOk(request, value),
            None => Message::PutOk(request),
        };
        cx.send(*client, response);
        self.phase = None;
    }
}
