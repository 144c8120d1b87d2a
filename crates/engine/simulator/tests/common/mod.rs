//! A test protocol. Each node periodically increments a durable counter and broadcasts it. A client
//! request also increments the counter, and the node responds once the write is durable.

use quorate_core::{
    AnyProtocol, Cluster, Command, Cx, Durable, Environment, HoldingVisitor, Inspect, KindCode,
    Message, MessageView, Meta, NodeId, NodeView, Observation, Operation, OperationResult, Outcome,
    Parameters, Property, PropertyMonitor, PropertyReport, Protocol, Recipients, Role, Service,
    Shape, StableHash, Summary, TimerCode, TimerInfo, TimerKind, Tone, Transport, entry, phrase,
    text,
};

quorate_core::properties! {
    SENT_IS_DURABLE = always "SentIsDurable" from "test":
        "Every count that is sent is durable.";
}

static RUNNING_ROLE: Role = Role::new("running", phrase!("running"), Shape::Ring, Tone::Neutral);

/// The metadata shared by the test protocols.
pub(crate) const META: Meta = Meta {
    id: "beats",
    title: phrase!("heartbeats"),
    family: "test",
    summary: phrase!("Counts heartbeats."),
    nodes: 1..=64,
    default_nodes: 3,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (1_000, 5_000),
        disk_latency: (500, 2_000),
        clients: 2,
        request_interval: 0,
    },
    parameters: &[],
    message_kinds: KINDS,
    heartbeats: &[],
    timers: &[TimerInfo { id: "beat", label: phrase!("heartbeat"), per_node: false }],
    notices: &[],
    admin_commands: &[],
    roles: &[&RUNNING_ROLE],
    rules: &[],
    defining_rules: &[],
    bugs: &[],
    metrics: &[],
    sources: &[],
};

static TEST_META: Meta = META;

/// Returns the summary of a node in the default role.
pub(crate) fn running_summary() -> Summary {
    Summary { role: &RUNNING_ROLE, epoch: 0 }
}

/// The catalog entry of the test protocol.
pub(crate) static BEATS: &dyn AnyProtocol = entry::<Beats>();

/// A node's volatile state. It records the received counter values in arrival order and counts
/// disconnects.
#[derive(Clone, StableHash, Default)]
pub(crate) struct Beats {
    pub(crate) received: Vec<(NodeId, u32)>,
    pub(crate) disconnects: u32,
}

#[derive(Clone, StableHash, Debug, Default)]
pub(crate) struct Count(pub(crate) u32);

impl Durable for Count {
    fn torn(&self, before: &Self, parts: u32) -> Self {
        Self(before.0 + parts.min(self.0 - before.0))
    }
}

/// A heartbeat that carries the sender's counter value.
#[derive(Clone, StableHash, Debug)]
pub(crate) struct Beat(pub(crate) u32);

quorate_core::kinds! {
    BEAT = "beat" Heartbeat phrase!("heartbeat");
}

impl Message for Beat {
    fn kind(&self) -> KindCode {
        kind::BEAT
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("count {count}", count = self.0), fields: Vec::new() }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct BeatTimer;

impl TimerKind for BeatTimer {
    fn code(self) -> TimerCode {
        TimerCode { kind: 0, subject: 0 }
    }

    fn from_code(_: TimerCode) -> Option<Self> {
        Some(Self)
    }
}

impl Protocol for Beats {
    type Message = Beat;
    type Timer = BeatTimer;
    type Durable = Count;
    type Monitor = DurabilityChecker;

    const META: &'static Meta = &TEST_META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        cx.set_timer(BeatTimer, 10_000..=20_000);
        Self::default()
    }

    fn on_message(&mut self, from: NodeId, beat: &Beat, _: &mut Cx<'_, Self>) {
        self.received.push((from, beat.0));
    }

    fn on_timer(&mut self, _: BeatTimer, cx: &mut Cx<'_, Self>) {
        cx.durable_mut().0 += 1;
        let count = cx.durable().0;
        cx.broadcast(Beat(count));
        cx.set_timer(BeatTimer, 10_000..=20_000);
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        if matches!(command.operation, Operation::Cas { .. }) {
            cx.disconnect(NodeId::new(1));
        }
        cx.durable_mut().0 += 1;
        let value = Some(i64::from(cx.durable().0));
        cx.reply(command.id, Outcome::Done(OperationResult::Value(value)));
    }

    fn on_disconnect(&mut self, _: NodeId, _: &mut Cx<'_, Self>) {
        self.disconnects += 1;
    }

    fn initial_disk(text: &str) -> Option<Count> {
        text.parse().ok().map(Count)
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<Count> for Beats {
    fn summary(&self, _: &Count) -> Summary {
        Summary { role: &RUNNING_ROLE, epoch: 0 }
    }

    fn inspect(&self, durable: &Count, _: &Parameters) -> NodeView {
        Self::inspect_disk(durable)
    }

    fn inspect_disk(durable: &Count) -> NodeView {
        NodeView::new(
            Summary { role: &RUNNING_ROLE, epoch: 0 },
            text!("count {count}", count = durable.0),
        )
    }
}

/// Checks that a node sends a counter value only after that value is durable.
#[derive(Clone, Default, StableHash)]
pub(crate) struct DurabilityChecker;

impl PropertyMonitor<Beats> for DurabilityChecker {
    fn observe(
        &mut self,
        observation: &Observation<'_, Beats>,
        cluster: &Cluster<'_, Beats>,
        report: &mut PropertyReport,
    ) {
        if let Observation::Sent { from, message, .. } = *observation
            && cluster.image(from).is_some_and(|image| image.0 < message.0)
        {
            report.violated(
                SENT_IS_DURABLE,
                text!("{node} sent a count that is not yet durable", node = from),
            );
        }
    }
}
