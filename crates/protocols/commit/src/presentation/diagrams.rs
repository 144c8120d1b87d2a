//! The diagrams of the latest transaction: its phase, its messages and each site's state.

use quorate_core::diagrams::{
    DiagramSource, Figure, Header, LaneEvent, Look, Matrix, Panel, PanelPriority, Row, Tile,
};
use quorate_core::{NodeId, NodeSet, SortedMap, Tone, majority, tr};

use crate::Site;
use crate::message::{Body, Message};
use crate::paxos::Paxos;
use crate::presentation::view;
use crate::state::disk::{COORDINATOR, Decision, Disk, TransactionId, participants};
use crate::three_phase::{ThreePhase, termination};
use crate::two_phase::TwoPhase;
use crate::variant::Variant;

/// Describes the diagrams of two-phase commit.
#[must_use]
pub fn two_phase(run: &DiagramSource<'_>) -> Vec<Panel> {
    vec![phases::<TwoPhase>(run, false), lanes::<TwoPhase>(run), sites::<TwoPhase>(run)]
}

/// Describes the diagrams of three-phase commit.
#[must_use]
pub fn three_phase(run: &DiagramSource<'_>) -> Vec<Panel> {
    let mut panels =
        vec![phases::<ThreePhase>(run, true), lanes::<ThreePhase>(run), sites::<ThreePhase>(run)];
    panels.extend(termination::describe(run, transaction::<ThreePhase>(run)));
    panels
}

/// Describes the diagrams of Paxos Commit.
#[must_use]
pub fn paxos(run: &DiagramSource<'_>) -> Vec<Panel> {
    vec![accepted_votes(run), lanes::<Paxos>(run), sites::<Paxos>(run)]
}

/// The transaction that the selected site has open, or else the latest one.
fn transaction<V: Variant>(run: &DiagramSource<'_>) -> TransactionId {
    let disk = |node| run.cluster::<Site<V>>().durable(node);
    let latest = run.nodes().filter_map(|node| Some(disk(node)?.latest_transaction())).max();
    run.selected.and_then(|node| disk(node)?.open_transaction).or(latest).unwrap_or(0)
}

fn phases<V: Variant>(run: &DiagramSource<'_>, has_precommit: bool) -> Panel {
    let number = transaction::<V>(run);
    let mut stages =
        vec![("vote", tr!(run, "Vote").to_owned(), tr!(run, "lock and wait").to_owned())];
    let entry = |node| Some(run.cluster::<Site<V>>().durable(node)?.entry(number));
    let is_undecided = run.nodes().filter_map(entry).all(|entry| entry.decision.is_none());
    let has_intent = run.nodes().filter_map(entry).any(|entry| V::role(entry.record).is_some());
    // A direct abort skips this stage.
    if has_precommit && (is_undecided || has_intent) {
        stages.push((
            "prepare",
            tr!(run, "Pre-decide").to_owned(),
            tr!(run, "log the intent").to_owned(),
        ));
    }
    stages.push(("decide", tr!(run, "Decide").to_owned(), tr!(run, "commit or abort").to_owned()));
    let positions = run.nodes().filter(|_| number > 0).filter_map(|node| {
        let entry = entry(node)?;
        let undecided = usize::from(V::role(entry.record).is_some());
        Some((node, if entry.decision.is_some() { stages.len() - 1 } else { undecided }))
    });
    let positions: Vec<_> = positions.collect();
    let title = match number {
        0 => tr!(run, "No transaction yet").to_owned(),
        _ => tr!(run, "Transaction {number}"),
    };
    Panel::new("phases", title, Figure::phases(stages, &positions))
}

fn lanes<V: Variant>(run: &DiagramSource<'_>) -> Panel {
    let number = transaction::<V>(run);
    let mut messages = run.messages::<Message<V::Message>>();
    messages.retain(|(_, message)| message.transaction == number);
    // Blocked participants all repeat the same query, so only one is drawn in full.
    let query = messages
        .iter()
        .filter(|(_, message)| matches!(message.body, Body::DecisionRequest))
        .map(|(transit, _)| transit)
        .max_by_key(|transit| Some(transit.from) == run.selected);
    let shown = messages.iter().filter(|(transit, message)| {
        let asker = match message.body {
            Body::DecisionRequest => transit.from,
            Body::Uncertain => transit.to,
            _ => return true,
        };
        query.is_some_and(|query| query.from == asker && query.sent_at <= transit.sent_at)
    });
    let shown: Vec<_> = shown.map(|(transit, _)| *transit).collect();
    let role = |node| {
        if node == COORDINATOR {
            tr!(run, "coordinator").to_owned()
        } else {
            tr!(run, "participant").to_owned()
        }
    };
    let unlocked = [&view::COORDINATING, &view::IDLE, &view::COMMITTED, &view::ABORTED];
    let locked: Vec<_> =
        V::META.roles.iter().copied().filter(|role| !unlocked.contains(role)).collect();
    let mut lanes =
        run.lanes(run.nodes().map(|node| (node, role(node))).collect(), &shown, &locked);
    if let Figure::Lanes(lanes) = &mut lanes {
        for lane in
            lanes.lanes.iter_mut().filter(|lane| query.is_some_and(|query| query.from != lane.node))
        {
            let own = messages.iter().rfind(|(transit, message)| {
                transit.from == lane.node && matches!(message.body, Body::DecisionRequest)
            });
            let tile = Tile::new(Look::Solid(Tone::Request), tr!(run, "query").to_owned());
            lane.events.extend(own.map(|(transit, _)| LaneEvent {
                id: "query".to_owned(),
                at: transit.sent_at,
                number: None,
                tile,
            }));
        }
    }
    let all: Vec<_> = messages.iter().map(|(transit, _)| *transit).collect();
    Panel::new("messages", tr!(run, "Messages" as commit).to_owned(), lanes)
        .priority(PanelPriority::Redundant)
        .count_messages(run, &all)
        .note(match query {
            Some(_) => tr!(run, "Only one query for the decision is drawn in full.").to_owned(),
            None => tr!(run, "After voting yes, a participant keeps its lock.").to_owned(),
        })
}

fn sites<V: Variant>(run: &DiagramSource<'_>) -> Panel {
    let number = transaction::<V>(run);
    let disk = |node| run.cluster::<Site<V>>().durable(node);
    let decisions: Vec<_> =
        run.nodes().filter_map(|node| disk(node)?.entry(number).decision).collect();
    let messages = run.messages::<Message<V::Message>>();
    let rows = run.nodes().filter_map(|node| {
        let disk = disk(node)?;
        let entry = disk.entry(number);
        let votes = messages.iter().filter(|(transit, message)| {
            transit.from == node
                && message.transaction == number
                && matches!(message.body, Body::Yes | Body::No)
        });
        let has_arrived = votes.clone().any(|(transit, _)| transit.arrived_by(u64::MAX));
        let (look, note): (fn(_) -> _, _) = if has_arrived {
            (Look::Solid, tr!(run, "received").to_owned())
        } else {
            (Look::Pending, tr!(run, "not received").to_owned())
        };
        let vote = match votes.map(|(_, message)| &message.body).next_back() {
            Some(Body::Yes) => {
                Tile::new(look(Tone::Success), tr!(run, "yes" as commit).to_owned()).note(note)
            }
            Some(_) => {
                Tile::new(look(Tone::Rejection), tr!(run, "no" as commit).to_owned()).note(note)
            }
            None => Tile::new(Look::Empty, ""),
        };
        let role = view::state::<V>(&entry);
        let state = match entry.decision {
            _ if *role == view::IDLE => Tile::new(Look::Empty, ""),
            Some(own) => Tile {
                is_conflicting: decisions.iter().any(|other| *other != own),
                ..Tile::new(Look::Solid(role.tone), run.word(role.label))
            },
            None => Tile::new(Look::Pending(role.tone), run.word(role.label)),
        };
        Some(Row::new(Header::of(node), [vote, state, balance::<V>(run, disk, number)]))
    });
    let columns = vec![
        Header::new("vote", tr!(run, "Vote").to_owned()),
        Header::new("state", tr!(run, "Log").to_owned()),
        Header::new("balance", tr!(run, "Balance").to_owned()),
    ];
    let matrix = Matrix { columns, rows: rows.collect(), ..Matrix::default() };
    let total: i128 = run.nodes().filter_map(disk).map(|disk| i128::from(disk.balance)).sum();
    let total = tr!(run, "Total balance: {total}");
    // A node may still be in an earlier transaction, for which its row is empty.
    let title = if number > 1 {
        tr!(run, "Sites in transaction {number}")
    } else {
        tr!(run, "Sites").to_owned()
    };
    Panel::new("sites", title, Figure::Matrix(matrix))
        .verdict(Tone::Neutral, total)
        .note(tr!(run, "A commit needs a yes from every participant.").to_owned())
}

/// A site's balance, with its lock or its value before transaction `number` committed.
fn balance<V: Variant>(
    run: &DiagramSource<'_>,
    disk: &Disk<V::Record>,
    number: TransactionId,
) -> Tile {
    if disk.open_transaction.is_some() {
        return Tile::new(Look::Plain, disk.balance).note(tr!(run, "locked").to_owned());
    }
    let tile = Tile::new(Look::Plain, disk.balance);
    let entry = disk.entry(number);
    match (entry.prepared, entry.decision) {
        // A later transaction may have changed the balance again.
        (Some(transfer), Some(Decision::Commit)) if number == disk.latest_transaction() => {
            let old = disk.balance.saturating_sub(transfer.change);
            tile.note(tr!(run, "was {old}"))
        }
        _ => tile,
    }
}

/// The acceptors' current and earlier states. A later ballot overwrites the votes that chose a
/// value, so those are taken from the responses that reported them.
fn acceptor_records(
    run: &DiagramSource<'_>,
    number: TransactionId,
    acceptors: NodeSet,
) -> Vec<(NodeId, <Paxos as Variant>::Record)> {
    let messages = run.messages::<Message<<Paxos as Variant>::Message>>().into_iter();
    let reported = messages.filter_map(|(transit, message)| {
        let Body::VariantSpecific(body) = message.body else { return None };
        (message.transaction == number && acceptors.contains(transit.from))
            .then_some((transit.from, Paxos::reported(body)?))
    });
    let stored =
        |node| Some((node, run.cluster::<Site<Paxos>>().image(node)?.entry(number).record));
    reported.chain(acceptors.iter().filter_map(stored)).collect()
}

fn accepted_votes(run: &DiagramSource<'_>) -> Panel {
    let number = transaction::<Paxos>(run);
    let cluster = run.cluster::<Site<Paxos>>();
    let acceptors = Paxos::acceptors(cluster.parameters, cluster.len());
    let quorum = majority(acceptors.len());
    let records = acceptor_records(run, number, acceptors);
    let rows = participants(cluster.len()).iter().map(|participant| {
        let accepted =
            |node: NodeId| cluster.image(node)?.entry(number).record.accepted_vote(participant);
        let mut voters = SortedMap::new();
        for (node, record) in &records {
            if let Some(vote) = record.accepted_vote(participant) {
                let set = voters.get_or_insert_with(vote, NodeSet::default);
                *set = set.with(*node);
            }
        }
        let (chosen, set) =
            voters.iter().copied().rfind(|(_, acceptors)| acceptors.len() >= quorum).unzip();
        let name = |is_prepared| {
            if is_prepared { ("Prepared", Tone::Success) } else { ("Aborted", Tone::Rejection) }
        };
        let tiles = acceptors.iter().map(|node| {
            let Some(vote @ (ballot, is_prepared)) = accepted(node) else {
                return Tile::new(Look::Empty, "");
            };
            let (text, tone) = name(is_prepared);
            let look = if chosen == Some(vote) { Look::Solid(tone) } else { Look::Pending(tone) };
            Tile::new(look, text).note(tr!(run, "ballot {ballot}")).symbol(&text[..1])
        });
        let caption = chosen.map(|(_, vote)| name(vote)).map(|(value, tone)| {
            Tile::new(Look::Solid(tone), value).note(tr!(run, "chosen").to_owned())
        });
        let set = set.unwrap_or_default().iter().map(|acceptor| acceptor.to_string()).collect();
        Row { caption, set, ..Row::new(Header::of(participant), tiles) }
    });
    let columns =
        acceptors.iter().map(|acceptor| Header::of(acceptor).note(tr!(run, "acceptor").to_owned()));
    let matrix = Matrix { columns: columns.collect(), rows: rows.collect(), ..Matrix::default() };
    Panel::new("votes", tr!(run, "Accepted votes").to_owned(), Figure::Matrix(matrix))
        .note(tr!(run, "Each row is one participant's Paxos instance.").to_owned())
}
