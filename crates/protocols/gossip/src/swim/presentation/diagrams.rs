//! The diagrams: every member's membership list, and one probe.

use quorate_core::diagrams::{DiagramSource, Figure, Header, Look, Panel, Tile};
use quorate_core::{NodeId, TimerKind, Tone, tr};

use super::texts;
use crate::swim::member::State;
use crate::swim::message::{Body, Message};
use crate::swim::node::{Swim, Timer};

/// Describes the diagrams of SWIM.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let columns = run.nodes().map(|member| Header {
        text: tr!(run, "about {member}", "关于 {member}"),
        ..Header::of(member)
    });
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        belief(run, node, NodeId::new(column as u16)).unwrap_or_else(|| Tile::new(Look::Empty, ""))
    });
    let lists =
        Panel::new("members", tr!(run, "Membership lists", "成员列表"), Figure::Matrix(matrix))
            .note(tr!(
                run,
                "Each row is one member's list. inc. is the incarnation number.",
                "每行是一个成员自己的列表，inc. 是 incarnation 编号。"
            ))
            .key(
                Look::Pending(Tone::Request),
                tr!(run, "the bar is the time left to refute", "横条表示留给反驳的剩余时间"),
            );
    [lists].into_iter().chain(probe(run)).collect()
}

fn belief(run: &DiagramSource<'_>, node: NodeId, member: NodeId) -> Option<Tile> {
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
    let remaining = state.suspicions.get(&member).and_then(|suspicion| {
        let left = (run.timer)(node, Timer::Suspicion(member).code())?;
        let elapsed = (run.clock)(node).saturating_sub(*suspicion.started_at);
        Some(left as f64 / left.saturating_add(elapsed).max(1) as f64)
    });
    let tile = Tile::new(look, run.word(texts::state(status.state))).note(format!("inc. {number}"));
    Some(Tile { remaining, ..tile.symbol(symbol) })
}

/// The latest indirect probe whose target is still in doubt or, if there is none, the latest probe
/// of the selected or first member.
fn probe(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<Swim>();
    let messages = run.messages::<Message>();
    let indirect = messages.iter().rev().find_map(|(it, message)| {
        let Body::PingRequest { sequence, target } = message.body else { return None };
        let state = cluster.volatile(it.from)?;
        let is_open = state.suspicions.contains_key(&target) || state.probe_count == sequence;
        (is_open && run.selected.is_none_or(|node| node == it.from || node == target))
            .then_some((it.from, target, sequence, it.sent_at))
    });
    let followed =
        run.selected.or_else(|| run.nodes().find(|it| cluster.volatile(*it).is_some()))?;
    let (ping, number) = messages.iter().rev().find_map(|(it, message)| {
        let Body::Ping { sequence, origin: None } = message.body else { return None };
        let matches = indirect.map_or(it.from == followed, |(from, to, number, at)| {
            (it.from, it.to, sequence) == (from, to, number) && it.sent_at <= at
        });
        matches.then_some((*it, sequence))
    })?;
    let prober = ping.from;
    let target = ping.to;
    let related = messages.iter().filter(|(it, message)| {
        let probe = match message.body {
            Body::Ping { sequence, origin } => (origin.unwrap_or(it.from), sequence),
            Body::Ack { sequence, origin } => (origin.unwrap_or(it.to), sequence),
            Body::PingRequest { sequence, .. } => (it.from, sequence),
            Body::Nack { sequence } => (it.to, sequence),
            Body::Gossip | Body::PushPull { .. } => return false,
        };
        probe == (prober, number) && it.sent_at >= ping.sent_at
    });
    let related: Vec<_> = related.map(|it| it.0).collect();
    let mut nodes = vec![(prober, tr!(run, "prober", "探测者"))];
    nodes.extend(
        related.iter().filter(|it| it.to != target).map(|it| (it.to, tr!(run, "helper", "协助者"))),
    );
    nodes.push((target, tr!(run, "target", "目标")));
    let title = tr!(run, "{prober}'s probe of {target}", "{prober} 对 {target} 的探测");
    Some(Panel::new("probe", title, run.lanes(nodes, &related, &[])))
}
