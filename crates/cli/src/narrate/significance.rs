//! Selects the events that the default trace shows.

use std::collections::BTreeMap;

use quorate_core::{NodeId, RequestId, Role, RuleFired, Text, Tick};
use quorate_custom_protocol::is_narrated;
use quorate_simulator::{Action, Event, EventKind, Packet, World};

/// The number of a script's firings that are shown although no action caused them. Beyond it, each
/// rule is shown until it has fired as often as there are nodes, so that rare rules remain.
const BACKGROUND_FIRINGS_MAX: usize = 32;
/// The length of the longest causal chain that counts as the result of an action.
const CHAIN_LENGTH_MAX: u32 = 64;
/// The length of a timeout in such a chain. A periodic timer soon ends the chain.
const TIMEOUT_LENGTH: u32 = 24;

#[derive(Default)]
pub(super) struct Significance {
    /// The time of the latest action that delivered a message or fired a timer.
    forced_at: Option<Tick>,
    /// The rules with which a timeout has changed a node's role, by ID.
    timeouts: BTreeMap<&'static str, Repeats>,
    /// The events of a script that an action caused, by number, with their distance from it.
    consequences: BTreeMap<u64, u32>,
    /// For each of a script's rules, how often it was shown without such a cause.
    background: BTreeMap<&'static str, usize>,
    /// The rules in each node's latest line since the last action.
    latest_lines: BTreeMap<NodeId, Vec<RuleFired>>,
    /// The firings that were not shown because they were too frequent or repeated a line.
    omitted: BTreeMap<&'static str, Repeats>,
}

/// The firings of a rule that are not shown, as when a candidate starts another election.
pub(super) struct Repeats {
    pub(super) count: u64,
    pub(super) last_time: Tick,
    pub(super) last_text: Text,
}

/// Returns the new role of a node that was already running, if the event changed it.
pub(super) fn role_change(event: &Event) -> Option<&'static Role> {
    let previous = event.previous_role()?;
    // A node that has led one request merely becomes idle again.
    let ends_request = previous.is_leader && !previous.has_crown && event.rules.is_empty();
    if ends_request { None } else { event.new_role() }
}

impl Significance {
    /// True if the event is significant. `world` is the state after the event.
    pub(super) fn selects(&mut self, event: &Event, changes_role: bool, world: &World) -> bool {
        let is_forced = self.is_forced(event);
        if world.setup().protocol.source().is_some()
            && let Some(is_selected) = self.selects_in_script(event, is_forced, world)
        {
            return is_selected;
        }
        let is_required = is_forced
            || changes_role
            || !event.violations.is_empty()
            || is_result_of_scripted_request(event, world);
        let is_selected = is_required || event.has_marker();
        if is_selected && self.repeats_line(event) && !is_required {
            self.omit(&event.rules[0], event);
            return false;
        }
        let is_timeout =
            matches!(event.kind, EventKind::Fired(_) | EventKind::Action(Action::Fire { .. }));
        if let Some(fired) = event.rules.first().filter(|_| is_timeout) {
            let latest =
                Repeats { count: 0, last_time: event.timestamp.tick, last_text: fired.text };
            if changes_role {
                self.timeouts.entry(fired.rule.id).or_insert(latest);
            } else if !is_selected && let Some(repeats) = self.timeouts.get_mut(fired.rule.id) {
                *repeats = Repeats { count: repeats.count + 1, ..latest };
            }
        }
        is_selected
    }

    /// True if the event fires the same rules as its node's previous line, and no action lies
    /// between them. Call this for every selected event.
    fn repeats_line(&mut self, event: &Event) -> bool {
        if matches!(event.kind, EventKind::Action(_)) {
            self.latest_lines.clear();
        }
        let Some(node) = event.location else { return false };
        let previous = self.latest_lines.insert(node, event.rules.clone());
        !event.rules.is_empty() && previous.as_ref() == Some(&event.rules)
    }

    fn omit(&mut self, fired: &RuleFired, event: &Event) {
        let count = self.omitted.get(fired.rule.id).map_or(0, |it| it.count) + 1;
        let (last_time, last_text) = (event.timestamp.tick, fired.text);
        self.omitted.insert(fired.rule.id, Repeats { count, last_time, last_text });
    }

    /// Selects a script's rules by their cause, because a script does not mark the important ones.
    /// Returns `None` for an event that is selected as in any other protocol.
    fn selects_in_script(&mut self, event: &Event, is_forced: bool, world: &World) -> Option<bool> {
        let inherited = |length| Some(self.consequences.get(&event.cause)? + length);
        let distance = match event.kind {
            // The event that makes the choice shows its result.
            EventKind::Action(Action::Choose { .. }) => return Some(event.rejection.is_some()),
            _ if is_forced => Some(0),
            EventKind::Fired(_) | EventKind::ClientTimeout => inherited(TIMEOUT_LENGTH),
            _ => inherited(1),
        };
        let distance = distance.filter(|it| *it <= CHAIN_LENGTH_MAX);
        self.consequences.extend(distance.map(|distance| (event.number, distance)));
        let rules = || event.rules.iter().filter(|fired| is_narrated(fired));
        rules().next()?;
        if distance.is_some()
            || !event.violations.is_empty()
            || is_result_of_scripted_request(event, world)
        {
            return Some(true);
        }
        let count = |id| self.background.get(id).copied().unwrap_or(0);
        let is_selected = self.background.values().sum::<usize>() < BACKGROUND_FIRINGS_MAX
            || rules().any(|fired| count(fired.rule.id) < world.processes().len());
        for fired in rules() {
            if is_selected {
                *self.background.entry(fired.rule.id).or_default() += 1;
            } else {
                self.omit(fired, event);
            }
        }
        Some(is_selected)
    }

    /// The rules that fired too often to be shown, in the order of their last firings.
    pub(super) fn omitted_rules(&self) -> impl Iterator<Item = &Repeats> {
        let mut omitted: Vec<_> = self.omitted.values().collect();
        omitted.sort_by_key(|repeats| repeats.last_time);
        omitted.into_iter()
    }

    /// The repeated timeouts that were not selected.
    pub(super) fn repeats(&self) -> impl Iterator<Item = &Repeats> {
        self.timeouts.values().filter(|repeats| repeats.count > 0)
    }

    /// True for an action, and for the deliveries and timeouts that it forces at the same instant.
    fn is_forced(&mut self, event: &Event) -> bool {
        let now = Some(event.timestamp.tick);
        match &event.kind {
            EventKind::Action(
                Action::DeliverNow(_)
                | Action::DeliverMatching(_)
                | Action::Fire { .. }
                | Action::ExpireRequest(_),
            ) if event.rejection.is_none() => {
                self.forced_at = now;
                true
            }
            EventKind::Action(_) => true,
            EventKind::Booted | EventKind::Written if event.rules.is_empty() => false,
            _ => self.forced_at == now,
        }
    }
}

/// True if the event decides or reports the outcome of a scripted request. The requests of the
/// background workload are too numerous to show.
fn is_result_of_scripted_request(event: &Event, world: &World) -> bool {
    let is_response = |packet: &Packet| match packet {
        Packet::Reply(reply) => is_scripted(reply.request, world),
        _ => false,
    };
    let expects_responses = world.clients_await_responses();
    match &event.kind {
        EventKind::Received { packet: Packet::Request(request), .. } if !expects_responses => {
            is_scripted(request.command.id, world)
        }
        EventKind::Received { packet, .. } if is_response(packet) => true,
        // A retry may be executed a second time, which explains many violations.
        EventKind::ClientTimeout if event.rules.is_empty() => event.sent.iter().any(
            |sent| matches!(&sent.packet, Packet::Request(it) if is_scripted(it.command.id, world)),
        ),
        _ if event.rules.is_empty() => false,
        // A client timeout fires a rule only if the client gives up on a scripted request.
        EventKind::ClientTimeout => true,
        _ => event.sent.iter().any(|sent| is_response(&sent.packet)),
    }
}

fn is_scripted(request: RequestId, world: &World) -> bool {
    let operation = world.client(request.client).and_then(|client| client.operation(request));
    operation.is_some_and(|operation| operation.is_scripted)
}
