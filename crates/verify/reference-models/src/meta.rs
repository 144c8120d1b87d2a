//! Metadata shared by all models.

use quorate_core::{
    Environment, Kind, Meta, NodeView, Parameter, Phrase, PropertyReport, Recipients, Role,
    Service, Shape, Summary, TimerInfo, Tone, Transport,
};

quorate_core::phrases! {
    NODE = "node", "节点";
    NEXT = "next step", "下一步";
    STEP = "step", "步骤";
    VIOLATED = "a reachable state violates the property", "存在违反该性质的可达状态";
    MODEL_SUMMARY = "a model from the literature", "文献中的模型";
}

/// The role of every model node.
pub(crate) static ROLE: Role = Role::new("node", &NODE, Shape::Ring, Tone::Neutral);

static ROLES: &[&Role] = &[&ROLE];

/// The timer that most models use for spontaneous actions.
pub(crate) static TIMERS: &[TimerInfo] = &[TimerInfo { id: "next", label: &NEXT, per_node: false }];

/// Declares a model size parameter.
pub(crate) const fn size_parameter(
    id: &'static str,
    label: &'static Phrase<0>,
    range: std::ops::RangeInclusive<u32>,
    default: u32,
) -> Parameter {
    Parameter::count(id, label, range, default)
}

/// Builds a model's metadata.
pub(crate) const fn model_meta(
    id: &'static str,
    title: &'static Phrase<0>,
    parameters: &'static [Parameter],
    message_kinds: &'static [Kind],
    timers: &'static [TimerInfo],
    sources: &'static [&'static str],
) -> Meta {
    Meta {
        id,
        title,
        family: "models",
        summary: &MODEL_SUMMARY,
        nodes: 1..=64,
        default_nodes: 1,
        transport: Transport::Datagram,
        service: Service::FireAndForget,
        recipients: Recipients::One,
        environment: Environment {
            delay: (0, 0),
            disk_latency: (0, 0),
            clients: 0,
            request_interval: 0,
        },
        parameters,
        message_kinds,
        heartbeats: &[],
        timers,
        notices: &[],
        admin_commands: &[],
        roles: ROLES,
        rules: &[],
        bugs: &[],
        examples: &[],
        metrics: &[],
        misconceptions: &[],
        sources,
    }
}

/// The summary shared by all model nodes.
pub(crate) const SUMMARY: Summary = Summary { role: &ROLE, epoch: 0 };

/// Reports a violation unless `holds` is true. The message is the same for all properties, because
/// the counterexample trace shows the details.
pub(crate) fn require(property: usize, holds: bool, report: &mut PropertyReport) {
    if !holds {
        report.violated(property, VIOLATED.text());
    }
}

/// Returns a placeholder view. Model nodes have no state to display.
pub(crate) fn placeholder_view() -> NodeView {
    NodeView::new(SUMMARY, STEP.text())
}
