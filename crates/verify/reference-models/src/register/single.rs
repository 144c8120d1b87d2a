//! A single-copy register. With several servers it is not linearizable, because the servers do not
//! replicate their values.

use std::convert::Infallible;

use quorate_core::{Cx, Meta, NodeId, StableHash};

use super::{CLIENTS, FIFO_LINKS, KINDS, Message, Register, SERVERS, Server, Value};
use crate::meta::{TIMERS, model_meta, size_parameter};

quorate_core::phrases! {
    TITLE = "single-copy register", "单服务器寄存器";
}

/// A server that stores one value.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct SingleCopy(Value);

static META: Meta = model_meta(
    "single-copy-register",
    &TITLE,
    &[
        size_parameter("clients", &CLIENTS, 1..=6, 2),
        size_parameter("servers", &SERVERS, 1..=3, 1),
        size_parameter("ordered", &FIFO_LINKS, 0..=1, 0),
    ],
    KINDS,
    TIMERS,
    &["crate stateright 0.31: examples/single-copy-register"],
);

impl super::Internal for Infallible {
    fn is_response(&self) -> bool {
        match *self {}
    }
}

impl Server for SingleCopy {
    type Internal = Infallible;

    const META: &'static Meta = &META;

    fn boot(_: NodeId) -> Self {
        Self(0)
    }

    fn serve(
        &mut self,
        from: NodeId,
        received: &Message<Infallible>,
        cx: &mut Cx<'_, Register<Self>>,
    ) {
        match *received {
            Message::Put(request_id, value) => {
                self.0 = value;
                cx.send(from, Message::PutOk(request_id));
            }
            Message::Get(request_id) => cx.send(from, Message::GetOk(request_id, self.0)),
            _ => {}
        }
    }
}
