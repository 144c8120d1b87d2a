//! The diagrams: the membership phases, the rings with their tokens, and message delivery.

use quorate_core::diagrams::{
    DiagramSource, Field, Figure, Header, Look, Panel, Ring, Tile, Token, names,
};
use quorate_core::{NodeSet, SortedMap, Tone, tr};

use crate::message::{Content, Message, RegularMessage, RingId};
use crate::node::{Phase, Totem};

const RINGS_MAX: usize = 2;
const MESSAGES_MAX: usize = 8;

/// Describes the diagrams of Totem.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let cluster = run.cluster::<Totem>();
    let nodes: Vec<_> =
        run.nodes().filter_map(|it| cluster.volatile(it)).filter(|it| !it.has_left).collect();
    // Show the selected node's ring, then the newest ring of each other group of nodes.
    let mut by_priority = nodes.clone();
    by_priority.sort_by_key(|it| {
        (Some(it.me) != run.selected, std::cmp::Reverse(ring_of(it).0.map(|id| id.number)))
    });
    let mut covered = NodeSet::default();
    let mut rings = Vec::new();
    for node in by_priority {
        if !covered.contains(node.me) && rings.len() < RINGS_MAX {
            covered = covered.union(ring_of(node).1);
            rings.push(node);
        }
    }
    rings.sort_by_key(|node| ring_of(node).1.first());
    let mut panels: Vec<_> = rings.iter().map(|node| ring(run, node)).collect();
    panels.extend([deliveries(run, &nodes), phases(run, &nodes)]);
    panels
}

/// The ring that a node is on or is forming. It has no ID until its members agree.
fn ring_of(node: &Totem) -> (Option<RingId>, NodeSet) {
    match &node.phase {
        Phase::Operational => (Some(node.ring.id), node.ring.members),
        Phase::Gather { .. } => (None, node.proposed_members()),
        Phase::Commit { ring, members, .. } => (Some(*ring), *members),
        Phase::Recovery(recovery) => (Some(recovery.ring.id), recovery.ring.members),
    }
}

fn ring_name(run: &DiagramSource<'_>, RingId { number, representative }: RingId) -> String {
    tr!(run, "Ring ({number}, {representative})", "环 ({number}, {representative})")
}

fn phases(run: &DiagramSource<'_>, nodes: &[&Totem]) -> Panel {
    let stages = vec![
        ("gather", "Gather".to_owned(), tr!(run, "find peers", "商定成员")),
        ("commit", "Commit".to_owned(), tr!(run, "confirm ring", "确认新环")),
        ("recovery", "Recovery".to_owned(), tr!(run, "fill gaps", "补齐消息")),
        ("operational", "Operational".to_owned(), tr!(run, "order messages", "为消息排序")),
    ];
    let positions = nodes.iter().map(|node| match node.phase {
        Phase::Gather { .. } => (node.me, 0),
        Phase::Commit { .. } => (node.me, 1),
        Phase::Recovery(_) => (node.me, 2),
        Phase::Operational => (node.me, 3),
    });
    Panel::new(
        "phases",
        tr!(run, "Membership", "成员协议"),
        Figure::phases(stages, &positions.collect::<Vec<_>>()),
    )
}

fn ring(run: &DiagramSource<'_>, node: &Totem) -> Panel {
    let (id, members) = ring_of(node);
    let me = node.me;
    let is_installed = node.phase == Phase::Operational;
    let mut arrows = run.arrows_in_flight();
    arrows.retain(|it| {
        !matches!(it.transit.message.downcast_ref(), Some(Message::Token(_) | Message::Commit(_)))
    });
    let token = id.and_then(|id| token(run, id));
    let figure =
        Figure::Ring(Ring { members: members.iter().collect(), is_installed, token, arrows });
    let panel = match id {
        Some(id) => Panel::new(
            &format!("ring-{}{}", id.number, id.representative),
            ring_name(run, id),
            figure,
        ),
        None => Panel::new(
            &format!("proposal-{me}"),
            tr!(run, "{me} proposes a ring", "{me} 提议的环"),
            figure,
        ),
    };
    panel.note(if is_installed {
        tr!(run, "Only the token holder may broadcast.", "只有持有令牌的成员才能广播。")
    } else {
        tr!(run, "The ring is still forming.", "新环尚未建立。")
    })
}

/// The newest token of a ring. A retransmission of an older token does not replace it.
fn token(run: &DiagramSource<'_>, id: RingId) -> Option<Token> {
    let tokens = run.messages().into_iter().filter_map(|(transit, message)| match message {
        Message::Commit(token) if token.ring == id => {
            Some(((0, token.hop_count), transit, message))
        }
        Message::Token(token) if token.ring == id => Some(((1, token.token_seq), transit, message)),
        _ => None,
    });
    let (_, transit, message) = tokens.max_by_key(|it| it.0)?;
    let field = |name, meaning, value| Field { name, meaning, value };
    let fields = match message {
        Message::Token(token) => vec![
            field(
                "seq",
                tr!(run, "last number assigned", "已分配的最大序号"),
                token.seq.to_string(),
            ),
            field(
                "aru",
                tr!(run, "all received up to", "此序号及之前均已收到"),
                token.aru.to_string(),
            ),
            field(
                "rtr",
                tr!(run, "retransmission requests", "重传请求"),
                names(token.rtr.iter().map(|seq| format!("#{seq}"))),
            ),
        ],
        Message::Commit(token) => vec![field(
            "entries",
            tr!(run, "members that confirmed", "已确认的成员"),
            names(token.entries.keys()),
        )],
        _ => Vec::new(),
    };
    Some(Token { arrow: run.arrow(transit), fields })
}

fn recently_delivered(node: &Totem) -> impl Iterator<Item = &RegularMessage> {
    node.log.iter().rev().take(MESSAGES_MAX)
}

fn deliveries(run: &DiagramSource<'_>, nodes: &[&Totem]) -> Panel {
    let mut known = SortedMap::new();
    for node in nodes {
        let buffered = node.ring.messages().filter_map(|(_, content)| match content {
            Content::New(message) => Some(message),
            Content::Recovered(_) => None,
        });
        for message in recently_delivered(node).chain(buffered) {
            known.insert((message.ring.code(), message.seq), message);
        }
    }
    let messages: Vec<_> = known.values().skip(known.len().saturating_sub(MESSAGES_MAX)).collect();
    let columns = messages.iter().map(|message| {
        let RegularMessage { ring, seq, command, .. } = message;
        let text = if message.safe { format!("#{seq} safe") } else { format!("#{seq} agreed") };
        let header = Header::new(format!("{}{}.{seq}", ring.number, ring.representative), text);
        Header { group: ring_name(run, *ring), ..header.note(command.operation.to_string()) }
    });
    let state = |id| nodes.iter().find(|node| node.me == id);
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        state(node).map_or_else(
            || Tile::new(Look::Empty, ""),
            |node| delivery(run, node, messages[column]),
        )
    });
    matrix.is_sequence = true;
    matrix.arrows = None;
    for node in nodes {
        matrix.rows[node.me.index()].header.note = format!("aru {}", node.ring.aru);
    }
    Panel::new(
        "messages",
        tr!(run, "Messages at each member", "各成员的消息"),
        Figure::Matrix(matrix),
    )
    .note(tr!(
        run,
        "Agreed: delivered in order. Safe: also waits until every member has it.",
        "agreed：按序交付。safe：还要等到所有成员都已收到。"
    ))
}

fn delivery(run: &DiagramSource<'_>, node: &Totem, message: &RegularMessage) -> Tile {
    let ring = &node.ring;
    let seq = message.seq;
    if let Some(own) = recently_delivered(node).find(|it| (it.ring, it.seq) == (message.ring, seq))
    {
        let tile = Tile::new(Look::Solid(Tone::Success), tr!(run, "delivered", "已交付"));
        let note = if own == message { String::new() } else { own.command.operation.to_string() };
        return Tile { is_conflicting: own != message, note, ..tile };
    }
    if ring.id != message.ring || seq > ring.high_seq {
        return Tile::new(Look::Empty, "");
    }
    if seq <= ring.delivered_seq {
        let tile = Tile::new(Look::Solid(Tone::Rejection), tr!(run, "skipped", "已跳过"));
        return Tile { is_conflicting: true, ..tile };
    }
    if ring.get(seq).is_none() {
        return Tile::new(Look::Pending(Tone::Rejection), tr!(run, "missing", "缺失"));
    }
    let next = ring.delivered_seq + 1;
    let reason = if seq > next {
        tr!(run, "awaits #{next}", "等待 #{next}")
    } else if message.safe {
        tr!(run, "not yet safe", "尚未安全")
    } else {
        String::new()
    };
    Tile::new(Look::Pending(Tone::Neutral), tr!(run, "received", "已收到")).note(reason)
}
