//! A no-op test protocol. It declares parameters, timers, bugs and other items for scenarios to
//! reference.

use std::convert::Infallible;

use quorate_core::{
    AdminCommandInfo, AnyProtocol, Bug, Choice, Cluster, Command, Cx, DiskNotation, Environment,
    HoldingVisitor, Inspect, Kind, Meta, NodeId, NodeView, Parameter, Parameters, Property,
    Protocol, Recipients, Role, Service, Shape, StableHash, Summary, TimerInfo, Tone, Transport,
    Unit, entry, phrase, text,
};

static ROLE: Role = Role::new("still", phrase!("still"), Shape::Ring, Tone::Neutral);

static META: Meta = Meta {
    id: "still",
    title: phrase!("still"),
    family: "test",
    summary: phrase!("still"),
    nodes: 1..=64,
    default_nodes: 3,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10_000, 20_000),
        disk_latency: (500, 2_000),
        clients: 2,
        request_interval: 0,
    },
    parameters: &[
        Parameter {
            id: "election",
            label: phrase!("still"),
            unit: Unit::Milliseconds,
            range: 10..=1_000,
            default: 150,
            choices: &[],
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        },
        Parameter {
            id: "mode",
            label: phrase!("still"),
            unit: Unit::Choice,
            range: 0..=2,
            default: 0,
            choices: &[
                Choice { id: "push", label: phrase!("still") },
                Choice { id: "pull", label: phrase!("still") },
                Choice { id: "push-pull", label: phrase!("still") },
            ],
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        },
    ],
    message_kinds: &[Kind { id: "nothing", label: phrase!("still"), tone: Tone::Neutral }],
    heartbeats: &[],
    timers: &[
        TimerInfo { id: "election", label: phrase!("still"), per_node: false },
        TimerInfo { id: "heart-beat", label: phrase!("still"), per_node: false },
    ],
    notices: &[],
    admin_commands: &[
        AdminCommandInfo {
            id: "leave",
            label: phrase!("still"),
            takes_node: false,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "take-in",
            label: phrase!("still"),
            takes_node: true,
            is_unsafe: false,
            form: None,
        },
    ],
    roles: &[&ROLE],
    rules: &[],
    defining_rules: &[],
    bugs: &[
        Bug {
            id: "s1",
            description: phrase!("still"),
            breaks: &[],
            transport: None,
            script: "",
            source: "test",
        },
        Bug {
            id: "s2",
            description: phrase!("still"),
            breaks: &[],
            transport: None,
            script: "",
            source: "test",
        },
    ],

    metrics: &[],
    sources: &[],
};

/// The protocols available to the tests.
pub(crate) static PROTOCOLS: &[&dyn AnyProtocol] = &[entry::<NoOpProtocol>()];

#[derive(Clone, StableHash)]
struct NoOpProtocol;

impl Protocol for NoOpProtocol {
    type Message = Infallible;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = ();

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = &[];
    const DISK_NOTATION: Option<&'static DiskNotation> =
        Some(&DiskNotation { description: phrase!("still"), example: "1-1-2" });

    fn boot(_: &mut Cx<'_, Self>) -> Self {
        Self
    }

    fn on_message(&mut self, _: NodeId, message: &Infallible, _: &mut Cx<'_, Self>) {
        match *message {}
    }

    fn on_timer(&mut self, _: Infallible, _: &mut Cx<'_, Self>) {}

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}

    /// Parses log terms separated by hyphens or dots, such as `1-1-2`.
    fn initial_disk(text: &str) -> Option<()> {
        let term = |term: &str| term.parse::<u64>().is_ok();
        text.split(['.', '-']).all(term).then_some(())
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<()> for NoOpProtocol {
    fn summary(&self, (): &()) -> Summary {
        Summary { role: &ROLE, epoch: 0 }
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(&())
    }

    fn inspect_disk((): &()) -> NodeView {
        NodeView::new(Summary { role: &ROLE, epoch: 0 }, text!("still"))
    }
}
