//! The faults of a row's run: the nodes that each one hit, and the periods that they cover.

use std::ops::Range;

use quorate_core::{Language, NodeId, Status, Text, Tick, tr};
use quorate_scenario::{Sites, readable_action};
use quorate_simulator::{
    Action, ActionFault, Event, EventKind, Fault as FaultKind, Network, NodeRole, World,
};

/// An action that changes the nodes or the network during the run.
#[derive(Clone, PartialEq, Debug)]
pub struct Fault {
    /// Its time.
    pub time: Tick,
    /// The action, as in a script.
    pub action: String,
    /// The nodes that it hit. For a cut, they are those on its first side.
    pub nodes: Vec<NodeId>,
    /// True if its role matched no node.
    pub is_unmatched: bool,
    /// True if it ends a fault, instead of starting one.
    pub(crate) is_repair: bool,
    /// The reason why it had no effect, unless it only repeated a setting.
    pub(crate) no_effect: Option<Text>,
    /// True if the protocol has no leader, so that the first client's server stood in for it.
    pub(crate) is_substitute: bool,
}

impl Fault {
    /// Returns `None` for any other event, and for an action of a client or one that sets the
    /// scene.
    pub(crate) fn of_event(event: &Event, world: &World, sites: &Sites) -> Option<Self> {
        let EventKind::Action(action) = &event.kind else { return None };
        // A role such as `leader` is replaced by its nodes, unless it matched none.
        let resolved = event.resolved_action()?;
        if !is_fault(resolved, event) {
            return None;
        }
        let meta = world.setup().protocol.meta();
        let has_leaders = meta.roles.iter().any(|role| role.has_crown);
        Some(Self {
            time: event.timestamp.tick,
            action: readable_action(action, meta, sites),
            nodes: nodes_hit(resolved),
            is_unmatched: matches!(action, Action::ByRole(..)) && event.resolved.is_none(),
            is_repair: is_repair(action),
            no_effect: event.rejection.filter(|_| !may_repeat_setting(action, world)),
            is_substitute: matches!(action, Action::ByRole(_, NodeRole::Leader)) && !has_leaders,
        })
    }

    /// Names the nodes that the action hit.
    #[must_use]
    pub fn describe(&self, language: Language) -> String {
        let nodes = String::from_iter(self.nodes.iter().map(NodeId::to_string));
        let target = if self.is_unmatched {
            tr!(language, "matched no node").to_owned()
        } else if self.is_substitute {
            tr!(language, "{nodes}, the server of X")
        } else if nodes.is_empty() || self.action.contains(&nodes) {
            return self.action.clone();
        } else {
            nodes
        };
        format!("{} → {target}", self.action)
    }
}

fn is_fault(action: &Action, event: &Event) -> bool {
    match action {
        Action::Request { .. }
        | Action::RequestVia { .. }
        | Action::Probe(Some(_))
        | Action::Leader(_)
        | Action::Cost(_)
        | Action::Site { .. } => false,
        // If one of these has no effect, it is listed so that the row can warn about it.
        Action::Retry { .. } | Action::ExpireRequest(_) | Action::Probe(None) => {
            event.rejection.is_some()
        }
        // The delays at time 0 describe the network.
        Action::Delay { .. } => event.timestamp.tick > 0,
        _ => true,
    }
}

fn nodes_hit(action: &Action) -> Vec<NodeId> {
    match action {
        Action::Crash(nodes)
        | Action::Start(nodes)
        | Action::Pause(nodes)
        | Action::Resume(nodes)
        | Action::Cut { left: nodes, .. } => {
            nodes.iter().filter(|member| !member.is_client()).collect()
        }
        Action::Wipe(node)
        | Action::Disk { node, .. }
        | Action::SlowDisk { node, .. }
        | Action::Skew { node, .. }
        | Action::ClockJump { node, .. } => vec![*node],
        _ => Vec::new(),
    }
}

fn is_repair(action: &Action) -> bool {
    matches!(action, Action::HealAll | Action::ClearRules(_))
        || matches!(
            action.fault(),
            ActionFault::Injects(FaultKind::Restart)
                | ActionFault::Accompanies(FaultKind::Pause | FaultKind::Partition)
        )
}

/// True if an action can lack an effect only because its setting already has that value, as
/// `net loss 0` does at the start of a series.
fn may_repeat_setting(action: &Action, world: &World) -> bool {
    match action {
        Action::SetNetwork(change) => {
            world.setup().network.ignored_change_reason(*change).is_none()
        }
        Action::LinkLoss { .. } | Action::Delay { .. } => true,
        _ => false,
    }
}

/// The periods in which a condition held.
#[derive(Clone, Default)]
pub(crate) struct Periods {
    closed: Vec<Range<Tick>>,
    since: Option<Tick>,
}

impl Periods {
    pub(crate) fn note(&mut self, now: Tick, holds: bool) {
        if holds {
            self.since.get_or_insert(now);
        } else if let Some(since) = self.since.take() {
            self.closed.push(since..now);
        }
    }

    pub(crate) const fn is_open(&self) -> bool {
        self.since.is_some()
    }

    /// The nonempty parts of the periods that lie in a window.
    pub(crate) fn within(&self, window: &Range<Tick>) -> Vec<Range<Tick>> {
        let periods = self.closed.iter().cloned().chain(self.since.map(|since| since..window.end));
        let clipped =
            periods.map(|period| period.start.max(window.start)..period.end.min(window.end));
        clipped.filter(|period| !period.is_empty()).collect()
    }
}

/// The network's settings and the delay of each link. A change from those at time 0 is a fault.
#[derive(PartialEq)]
pub(crate) struct NetworkConditions {
    settings: Network,
    delays: Vec<(Tick, Tick)>,
}

impl NetworkConditions {
    pub(crate) fn of(world: &World) -> Self {
        let setup = world.setup();
        let members =
            || (0..setup.nodes).map(NodeId::new).chain((0..setup.clients).map(NodeId::client));
        let links = members().flat_map(|from| members().map(move |to| (from, to)));
        let delays =
            links.map(|(from, to)| world.link_delay(from, to).unwrap_or(setup.network.delay));
        Self { settings: setup.network, delays: delays.collect() }
    }
}

/// True while a node is down, or a link is cut, lossy or subject to a rule.
pub(crate) fn has_lasting_fault(world: &World) -> bool {
    let is_down = world.processes().iter().any(|process| process.status != Status::Up);
    is_down && !world.is_booting()
        || world.has_cuts()
        || world.lossy_links().next().is_some()
        || !world.message_rules().is_empty()
}
