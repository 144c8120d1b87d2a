//! The diagrams: each node's version of every owner's state, and one exchange of digests.

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, Header, Look, Panel, Tile, names,
};
use quorate_core::{NodeId, Tone, tr};

use crate::scuttlebutt::delta::Digest;
use crate::scuttlebutt::message::Message;
use crate::scuttlebutt::node::Scuttlebutt;

/// Describes the diagrams of Scuttlebutt.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    [versions(run)].into_iter().chain(exchange(run).into_iter().flatten()).collect()
}

fn versions(run: &DiagramSource<'_>) -> Panel {
    let version = |node, owner| {
        let replica = run.cluster::<Scuttlebutt>().volatile(node)?.replicas.get(&owner)?;
        Some((replica.version.generation, replica.version.max))
    };
    let newest: Vec<_> =
        run.nodes().map(|owner| run.nodes().filter_map(|it| version(it, owner)).max()).collect();
    let columns = run.nodes().map(|owner| Header {
        text: tr!(run, "{owner}'s keys", "{owner} 的键"),
        ..Header::of(owner)
    });
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        let Some((own, newest)) = version(node, NodeId::new(column as u16)).zip(newest[column])
        else {
            return Tile::new(Look::Empty, "");
        };
        let tile = |look| Tile::new(look, format!("v{}", own.1));
        match newest.1.saturating_sub(own.1) {
            _ if own.0 < newest.0 => {
                tile(Look::Pending(Tone::Request)).note(tr!(run, "pre-restart", "重启之前"))
            }
            0 if own.1 == 0 => tile(Look::Quiet),
            0 => tile(Look::Solid(Tone::Success)),
            lag => tile(Look::Pending(Tone::Request)).note(tr!(run, "{lag} behind", "落后 {lag}")),
        }
    });
    Panel::new("versions", tr!(run, "Versions", "版本"), Figure::Matrix(matrix))
        .note(tr!(
            run,
            "Each row is a digest: the highest version (v) from each owner.",
            "每行是一份摘要：各所有者的最大版本号（v）。"
        ))
        .key(Look::Solid(Tone::Success), tr!(run, "newest", "最新"))
        .key(Look::Pending(Tone::Request), tr!(run, "behind", "落后"))
        .key(Look::Empty, tr!(run, "unknown", "未知"))
}

/// The latest exchange that the selected or first node started, with the digests as they were sent.
fn exchange(run: &DiagramSource<'_>) -> Option<[Panel; 2]> {
    let node = run.selected.unwrap_or(NodeId::new(0));
    let messages = run.messages::<Message>();
    let (syn, id, offered) = messages.iter().rev().find_map(|(it, message)| match message {
        Message::Syn { exchange, digests, .. } if it.from == node => Some((*it, exchange, digests)),
        _ => None,
    })?;
    let partner = syn.to;
    let response = messages.iter().find_map(|(it, message)| match message {
        Message::SynAck { exchange, digests, deltas, .. }
            if (it.from, it.to) == (partner, node) && exchange == id =>
        {
            Some((*it, digests, deltas))
        }
        _ => None,
    });
    let ack = messages.iter().find(|(it, message)| {
        (it.from, it.to) == (node, partner)
            && matches!(message, Message::Ack { .. })
            && response.is_some_and(|response| it.sent_at == response.0.ends_at)
    });
    let candidates = run.nodes().map(|owner| {
        let version = |digests: &Vec<Digest>| {
            digests
                .iter()
                .find(|it| it.participant == owner)
                .map(|it| format!("v{}", it.version.max))
        };
        let received = response.into_iter().flat_map(|it| it.2).map(|delta| (delta, node));
        let sent = ack.into_iter().flat_map(|it| it.1.deltas()).map(|delta| (delta, partner));
        let deltas =
            received.chain(sent).filter(|it| it.0.participant == owner && !it.0.entries.is_empty());
        let deltas: Vec<_> =
            deltas.map(|(delta, to)| format!("{} → {to}", delta.entries.len())).collect();
        Candidate::of(
            owner,
            vec![
                names(version(offered)),
                names(response.and_then(|it| version(it.1))),
                names(&deltas),
            ],
            !deltas.is_empty(),
        )
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Owner", "所有者"),
            tr!(run, "{node}'s digest", "{node} 的摘要"),
            tr!(run, "{partner}'s digest", "{partner} 的摘要"),
            tr!(run, "Entries sent", "发送条目数"),
        ],
        candidates: candidates.collect(),
        deciding_field: None,
    };
    let transits: Vec<_> =
        [syn].into_iter().chain(response.map(|it| it.0)).chain(ack.map(|it| it.0)).collect();
    let lanes = run.lanes(vec![(node, String::new()), (partner, String::new())], &transits, &[]);
    Some([
        Panel::new(
            "exchange",
            tr!(run, "{node}'s exchange with {partner}", "{node} 与 {partner} 的同步"),
            lanes,
        )
        .note(tr!(run, "Select a node to follow it.", "选中节点即可跟踪它。")),
        Panel::new("digests", tr!(run, "Digests", "摘要"), Figure::Comparison(comparison)).note(
            tr!(run, "The node that is ahead sends the difference.", "版本较新的一方发送差异。"),
        ),
    ])
}
