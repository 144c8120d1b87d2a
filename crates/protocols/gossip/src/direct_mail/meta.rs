//! Metadata for direct mail: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{Environment, Meta, Metric, MetricUnit, Recipients, Service, Transport};

use super::presentation::{rules, texts, view};
use crate::store;

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "direct-mail",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=64,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (MILLISECOND, 3 * MILLISECOND),
        clients: 2,
        request_interval: 2_000 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&store::EMPTY, &view::SENDING, &store::IDLE],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/direct-mail.rs")),
    metrics: &[
        Metric { id: "lacking", label: &texts::METRIC_MISSING_UPDATE, unit: MetricUnit::Fraction },
        Metric { id: "waiting", label: &texts::METRIC_UNACKED, unit: MetricUnit::Number },
        Metric { id: "lost", label: &texts::DROPPED_COUNT, unit: MetricUnit::Number },
        Metric { id: "sent", label: &texts::METRIC_SENT, unit: MetricUnit::Number },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987, §1.2",
        "Demers et al., Xerox PARC CSL-89-1, 1989, §1.2",
        "Kulkarni et al., Logical physical clocks, OPODIS 2014",
    ],
};

// ---- Injectable bugs

quorate_core::bugs! {
    SILENT_LOSS = "g24" breaks ["LostMailIsListed"] from "Demers et al. §1.2":
        "A node drops the oldest message from a full queue without recording the loss.",
        "队列已满时，节点丢弃最早的消息，但不作记录。";
    CUMULATIVE_ACKS = "g25" breaks ["LostMailIsListed"]
        from "Confusion with TCP, whose acknowledgments are cumulative (RFC 9293 §3.4)":
        "The sender treats an Ack as cumulative and dequeues all earlier messages for that node, \
         even though some may have been lost.",
        "发送方把 Ack 当作累积确认，将此前发给该节点的消息一并出队，而其中一些消息可能已经丢失。";
    ACKNOWLEDGES_EARLY = "g26" breaks ["ReceivedIsStored"] from "Demers et al. §1.2":
        "A node acknowledges an update before persisting it. If the node then crashes, the update \
         is lost and the sender never retransmits it.",
        "节点在更新落盘前就回复 Ack。若随后宕机，更新就会丢失，发送方也不再重传。";
    LAST_ARRIVAL_WINS = "g27" breaks ["LaterUpdateWins"] from "Demers et al. §1.1":
        "A node keeps the update that arrives last instead of the one with the highest timestamp.",
        "节点保留最后到达的更新，而不是时间戳最大的更新。";
    NEVER_RETRANSMITS = "g28" breaks ["MailArrives"] from "Demers et al. §1.2":
        "A node never retransmits. A message lost in transit stays in the sender's queue and is \
         never acknowledged.",
        "节点从不重传。在传输中丢失的消息会一直留在发送队列中，得不到确认。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Direct mail loses updates only when a queue is full.",
    "直接邮寄只有在队列满时才会丢失更新。" =>
        "Updates are also lost if the sender's membership list is incomplete or a recipient is \
         unreachable for too long.",
        "发送方的成员列表不完整，或接收方长时间不可达，同样会导致更新丢失。";
}
