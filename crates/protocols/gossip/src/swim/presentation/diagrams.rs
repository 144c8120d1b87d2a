//! The diagrams: every member's membership list, one probe, one update and one failure.

use std::rc::Rc;

use quorate_core::diagrams::{
    DiagramSource, Figure, Header, Look, Note, Panel, Step, Tile, Transit, names,
};
use quorate_core::text::{format_decimal, format_duration};
use quorate_core::time::SECOND;
use quorate_core::{Argument, NodeId, Parameters, RuleFired, Status, Tick, TimerKind, Tone, tr};

use super::diagram_member::{beliefs, claim, refutation};
use super::{names, rules};
use crate::swim::member::{MemberStatus, State, StatusMap};
use crate::swim::message::{Body, Message};
use crate::swim::node::{Swim, Timer};
use crate::swim::settings::Settings;

/// A member's state right after a step.
struct Snapshot {
    statuses: StatusMap,
    /// The confirmations and the timeout of the suspicion that the step concerns.
    suspicion: Option<(usize, Tick)>,
}

/// Remembers the outcomes of probes and the changes to the membership list.
pub(crate) fn note(node: &Swim, fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
    if fired.is(&rules::PINGS) || fired.is(&rules::HELPS) || fired.is(&rules::PUSHES_AND_PULLS) {
        return None;
    }
    let suspicion =
        subject(fired).and_then(|member| node.suspicions.get(&member)).map(|suspicion| {
            let count = suspicion.confirmations();
            (count, Settings::of(parameters).suspicion_timeout(node.members.member_count(), count))
        });
    Some(Rc::new(Snapshot { statuses: node.members.statuses().clone(), suspicion }))
}

pub(super) fn status_after(step: &Step, member: NodeId) -> Option<MemberStatus> {
    step.note.downcast_ref::<Snapshot>()?.statuses.get(member)
}

/// The member that a rule concerns. This is the node itself if the rule names no such member.
pub(super) fn subject(fired: &RuleFired) -> Option<NodeId> {
    let is_failed_probe = fired.is(&rules::IS_NOT_ANSWERED) || fired.is(&rules::SUSPECTS);
    let names: &[_] = if is_failed_probe { &["target"] } else { &["member", "requester", "node"] };
    match names.iter().find_map(|name| fired.argument(name))? {
        Argument::Node(member) => Some(member),
        _ => None,
    }
}

/// Describes the diagrams of SWIM.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let columns =
        run.nodes().map(|member| Header { text: tr!(run, "about {member}"), ..Header::of(member) });
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        belief(run, node, NodeId::new(column as u16)).unwrap_or_else(|| Tile::new(Look::Empty, ""))
    });
    let lists =
        Panel::new("members", tr!(run, "Membership lists").to_owned(), Figure::Matrix(matrix))
            .note(
                tr!(run, "Each row is one member's list. inc. is the incarnation number.")
                    .to_owned(),
            )
            .key(
                Look::Pending(Tone::Request),
                tr!(run, "if suspected: time left to refute").to_owned(),
            );
    let panels =
        [Some(lists), probe(run), update(run), detection(run), beliefs(run), refutation(run)];
    panels.into_iter().flatten().collect()
}

pub(super) fn belief(run: &DiagramSource<'_>, node: NodeId, member: NodeId) -> Option<Tile> {
    let state = run.cluster::<Swim>().volatile(node)?;
    let status = state.members.get(member)?;
    let number = status.incarnation.number;
    let (look, symbol) = match status.state {
        State::Alive if number == 0 => (Look::Quiet, "✓"),
        State::Alive => (Look::Solid(Tone::Success), "✓"),
        State::Suspect => (Look::Pending(Tone::Request), "?"),
        State::Dead => (Look::Solid(Tone::Rejection), "×"),
        State::Left => (Look::Plain, "–"),
    };
    let left = state
        .suspicions
        .get(&member)
        .and_then(|_| (run.timer)(node, Timer::Suspicion(member).code()));
    // All bars share the scale of an unconfirmed suspicion.
    let remaining = left.map(|left| {
        let longest =
            Settings::of(run.state.parameters).suspicion_timeout(run.state.processes.len(), 0);
        left as f64 / longest.max(left).max(1) as f64
    });
    let entries =
        run.nodes().filter_map(|node| run.cluster::<Swim>().volatile(node)?.members.get(member));
    let newest_identity = entries.map(|status| status.incarnation.identity).max()?;
    let note = match (left, status.incarnation.identity) {
        (Some(left), _) => {
            format!("inc. {number} · {} s", format_decimal(left as f64 / SECOND as f64, 1))
        }
        (None, identity) if identity < newest_identity => tr!(run, "old identity").to_owned(),
        (None, 0) => format!("inc. {number}"),
        (None, identity) => tr!(run, "identity {identity}"),
    };
    let tile = Tile::new(look, run.word(names::state(status.state))).note(note);
    Some(Tile { remaining, ..tile.symbol(symbol) })
}

/// Identifies a probe.
#[derive(Clone, Copy, PartialEq)]
struct ProbeId {
    prober: NodeId,
    target: NodeId,
    sequence: u32,
}

/// The probe that a member is waiting for, and whether it has asked helpers.
fn open_probe(run: &DiagramSource<'_>, prober: NodeId) -> Option<(ProbeId, bool)> {
    let probe = run.cluster::<Swim>().volatile(prober)?.probe.as_ref()?;
    let id = ProbeId { prober, target: probe.target, sequence: probe.sequence };
    Some((id, probe.helpers.is_some()))
}

/// The probe that a direct Ping starts.
fn started_probe(transit: &Transit, message: &Message) -> Option<ProbeId> {
    let Body::Ping { sequence, origin: None } = message.body else { return None };
    Some(ProbeId { prober: transit.from, target: transit.to, sequence })
}

/// The direct Ping of a probe, unless it has left the record.
fn first_ping<'a>(messages: &[(&'a Transit, &Message)], id: ProbeId) -> Option<&'a Transit> {
    let ping = messages.iter().rfind(|(transit, body)| started_probe(transit, body) == Some(id));
    ping.map(|(transit, _)| *transit)
}

/// An indirect probe that is open or whose target is still in doubt or, if there is none, the
/// latest probe of the selected or first member.
fn notable_probe(run: &DiagramSource<'_>, messages: &[(&Transit, &Message)]) -> Option<ProbeId> {
    let cluster = run.cluster::<Swim>();
    let is_wanted = |id: ProbeId| run.selected.is_none_or(|it| it == id.prober || it == id.target);
    let mut open = run.selected.into_iter().chain(run.nodes()).filter_map(|it| open_probe(run, it));
    if let Some((id, _)) = open.find(|&(id, is_indirect)| is_indirect && is_wanted(id)) {
        return Some(id);
    }
    for (transit, message) in messages.iter().rev() {
        if let Body::PingRequest { sequence, target } = message.body
            && let Some(state) = cluster.volatile(transit.from)
            && (state.suspicions.contains_key(&target) || state.probe_count == sequence)
        {
            let id = ProbeId { prober: transit.from, target, sequence };
            // A restart resets the sequence numbers, so an old request can match a new probe.
            let is_over = open_probe(run, id.prober).is_none_or(|(open, _)| open != id);
            if is_wanted(id) && is_over && first_ping(messages, id).is_some() {
                return Some(id);
            }
        }
    }
    let followed =
        run.selected.or_else(|| run.nodes().find(|node| cluster.volatile(*node).is_some()))?;
    if let Some((id, _)) = open_probe(run, followed) {
        return Some(id);
    }
    let mut sent = messages.iter().rev().filter(|(transit, _)| transit.from == followed);
    sent.find_map(|(transit, message)| started_probe(transit, message))
}

fn probe(run: &DiagramSource<'_>) -> Option<Panel> {
    let messages = run.messages::<Message>();
    let id @ ProbeId { prober, target, sequence: number } = notable_probe(run, &messages)?;
    let is_open = open_probe(run, prober).is_some_and(|(open, _)| open == id);
    let start = first_ping(&messages, id).map_or(run.state.now, |ping| ping.sent_at);
    let related = messages.iter().filter(|(transit, message)| {
        let probe = match message.body {
            Body::Ping { sequence, origin } => (origin.unwrap_or(transit.from), sequence),
            Body::Ack { sequence, origin } => (origin.unwrap_or(transit.to), sequence),
            Body::PingRequest { sequence, .. } => (transit.from, sequence),
            Body::Nack { sequence } => (transit.to, sequence),
            Body::Gossip | Body::PushPull { .. } => return false,
        };
        probe == (prober, number) && transit.sent_at >= start
    });
    let related: Vec<_> = related.map(|&(transit, _)| transit).collect();
    let mut nodes = vec![(prober, tr!(run, "prober").to_owned())];
    nodes.extend(
        related
            .iter()
            .filter(|transit| transit.to != target)
            .map(|transit| (transit.to, tr!(run, "helper").to_owned())),
    );
    nodes.push((target, tr!(run, "target").to_owned()));
    let title = tr!(run, "{prober}'s probe of {target}");
    let outcome = run.steps.iter().copied().find(|step| {
        let ends = step.fired.is(&rules::IS_ANSWERED)
            || step.fired.is(&rules::IS_REACHED)
            || step.fired.is(&rules::IS_NOT_ANSWERED);
        ends && step.node == prober
            && step.at > start
            && step.fired.argument("target") == Some(target.into())
    });
    let mut figure = run.lanes(nodes, &related, &[]);
    if let Figure::Lanes(lanes) = &mut figure {
        // The piggybacked updates have no bearing on the probe.
        for arrow in &mut lanes.arrows {
            arrow.name.clone_into(&mut arrow.label);
        }
    }
    Some(Panel::new("probe", title, figure).narrating(run, outcome).past_unless(is_open))
}

/// The latest change that a message made to a membership list.
fn update(run: &DiagramSource<'_>) -> Option<Panel> {
    let changes = [
        &rules::TRUSTS_AGAIN,
        &rules::TAKES_BACK,
        &rules::HEARS_OF_DEATH,
        &rules::HEARS_OF_LEAVE,
        &rules::CONTRADICTS,
        &rules::CONTRADICTS_DEATH,
        &rules::TAKES_NEW_IDENTITY,
    ];
    let is_change = |step: &Step| changes.iter().any(|rule| step.fired.is(rule));
    let is_downgrade = |step: &Step| step.fired.is(&rules::DOUBTS_DEATH);
    let latest = run.latest(&|step| {
        is_change(step) || is_downgrade(step) || step.fired.is(&rules::HEARS_SUSPICION)
    })?;
    // One message can change several entries, of which a new suspicion is the least notable.
    let step = run.latest(&|step| step.event == latest.event && is_change(step)).unwrap_or(latest);
    let node = step.node;
    let member = subject(&step.fired)?;
    let (from, message) = step.message::<Message>()?;
    let status = |step: &Step| status_after(step, member);
    let kind = run.word(run.meta.message_kinds.get(step.input.as_ref()?.1.kind())?.label);
    let source = tr!(run, "{from}'s {kind}");
    let [old, new] = if member == node || is_downgrade(step) {
        [(source, claim(message, member)), (tr!(run, "{node} announces"), status(step))]
    } else {
        let previous = run.latest(&|earlier| earlier.node == node && earlier.event < step.event);
        [(tr!(run, "{node}'s list"), previous.and_then(status)), (source, status(step))]
    };
    let title = tr!(run, "{node} updates its entry for {member}");
    Some(Panel::new("update", title, status_table(run, old, new)).narrating(run, Some(step)).past())
}

/// A status and the name of its source.
type SourcedStatus = (String, Option<MemberStatus>);

/// Compares two statuses by incarnation or, if their identities differ, by identity.
fn status_table(run: &DiagramSource<'_>, old: SourcedStatus, new: SourcedStatus) -> Figure {
    let is_new_identity = old
        .1
        .zip(new.1)
        .is_some_and(|(old, new)| old.incarnation.identity < new.incarnation.identity);
    let row = |(source, status): SourcedStatus, wins| {
        let state = status.map(|status| run.word(names::state(status.state)));
        let version = status.map(|status| match status.incarnation.identity {
            _ if !is_new_identity => status.incarnation.number.to_string(),
            identity if wins => tr!(run, "{identity} (new)"),
            identity => tr!(run, "{identity} (old)"),
        });
        ([source, names(state), names(version)], wins)
    };
    let version =
        if is_new_identity { tr!(run, "Identity").to_owned() } else { "Incarnation".to_owned() };
    let headings = [tr!(run, "Source").to_owned(), tr!(run, "State").to_owned(), version];
    Figure::text_table(headings, vec![row(old, false), row(new, true)])
}

/// A member that is down, although a running member still lists it as alive or suspect.
fn undetected_failure(run: &DiagramSource<'_>) -> Option<NodeId> {
    let cluster = run.cluster::<Swim>();
    let is_up = |node: &NodeId| cluster.status(*node) == Status::Up;
    run.nodes().filter(|member| !is_up(member)).find(|member| {
        let mut entries = run
            .nodes()
            .filter(is_up)
            .filter_map(|node| cluster.volatile(node)?.members.get(*member));
        entries.any(|status| matches!(status.state, State::Alive | State::Suspect))
    })
}

/// The stages in the detection of a crash or pause that is in progress, or else of the latest one.
fn detection(run: &DiagramSource<'_>) -> Option<Panel> {
    let last_change = |node| run.record.roles(node).next_back();
    let current = undetected_failure(run);
    let down =
        run.nodes().filter(|node| last_change(*node).is_some_and(|it| it.status != Status::Up));
    let member = current.or_else(|| down.max_by_key(|node| last_change(*node).map(|it| it.at)))?;
    let since = last_change(member).map_or(run.state.now, |change| change.at);
    let steps =
        run.steps.iter().filter(|step| step.at >= since && subject(&step.fired) == Some(member));
    let suspected = steps.clone().find(|step| step.fired.is(&rules::SUSPECTS));
    let declared = steps.clone().find(|step| step.fired.is(&rules::DECLARES_DEAD));
    let status = run.status_name(run.cluster::<Swim>().status(member));
    let mut events = vec![(since, format!("{member} {status}"))];
    events
        .extend(suspected.map(|Step { at, node, .. }| (*at, tr!(run, "{node} suspects {member}"))));
    events.extend(
        declared.map(|Step { at, node, .. }| (*at, tr!(run, "{node} declares {member} dead"))),
    );
    let panel = Panel::timeline(run, tr!(run, "Detecting {member}'s failure"), events)
        .past_unless(current.is_some());
    let Some(Step { node, .. }) = declared.or(suspected) else { return Some(panel) };
    let timeouts = steps
        .filter(|step| step.node == *node)
        .filter_map(|step| step.note.downcast_ref::<Snapshot>()?.suspicion);
    let timeouts: Vec<_> = timeouts.collect();
    let verdict = timeouts.first().zip(timeouts.last()).map(|(first, (count, last))| {
        let [first, last] = [first.1, *last].map(format_duration);
        Tile::new(Look::Solid(Tone::Request), tr!(run, "{node}'s suspicion timeout: {last}")).note(
            tr!(
                run,
                "initially {first}; {count} confirmation"
                    | "initially {first}; {count} confirmations",
            ),
        )
    });
    Some(Panel { verdict, ..panel })
}
