//! The diagrams: the quorums of the latest read and write, and the responses to the read.

use std::rc::Rc;

use quorate_core::diagrams::{
    Arrow, Candidate, Comparison, DiagramSource, Figure, Look, NamedSet, Note, Panel, Sets, Step,
    Tile, names,
};
use quorate_core::{Command, Key, NodeId, NodeSet, Operation, RuleFired, Tone, tr};

use crate::coordinator::Response;
use crate::message::Message;
use crate::node::Nwr;
use crate::presentation::{rules, view};
use crate::ring::{Ring, intersection};
use crate::settings::Settings;
use crate::version::Versions;

/// Remembers each response to a client, with its quorum.
pub(crate) fn note(node: &Nwr, fired: &RuleFired) -> Option<Note> {
    let responds = fired.is(&rules::ACKNOWLEDGES)
        || fired.is(&rules::RETURNS)
        || fired.is(&rules::RETURNS_SIBLINGS);
    responds.then(|| Rc::new(node.responses.values().cloned().collect::<Vec<_>>()) as Note)
}

/// A read or write that is in progress or complete.
struct Access<'a> {
    coordinator: NodeId,
    command: Command,
    quorum: NodeSet,
    needed: usize,
    end: Option<(&'a Step, &'a Response)>,
}

const fn is_read(command: Command) -> bool {
    matches!(command.operation, Operation::Get { .. })
}

/// The completed accesses in order, followed by those in progress.
fn accesses<'a>(run: &DiagramSource<'a>) -> Vec<Access<'a>> {
    let completed = run.steps.iter().filter_map(|step| {
        let (_, Message::WriteAck(header, _) | Message::ReadResponse(header, _)) =
            step.message()?
        else {
            return None;
        };
        let responses: &Vec<Response> = step.note.downcast_ref()?;
        let response = responses.iter().find(|it| it.command.id == header.request)?;
        let Response { command, quorum, level, .. } = *response;
        let needed = if is_read(command) { level.r } else { level.w }.into();
        Some(Access {
            coordinator: step.node,
            command,
            quorum,
            needed,
            end: Some((*step, response)),
        })
    });
    let pending = run.nodes().flat_map(|coordinator| {
        let requests =
            run.cluster::<Nwr>().volatile(coordinator).into_iter().flat_map(|it| &it.requests);
        // The first phase of a write and the write-back of a read collect a different quorum.
        requests
            .filter(|it| !it.has_responded && is_read(it.command) == it.phase.writes.is_none())
            .map(move |it| Access {
                coordinator,
                command: it.command,
                quorum: it.phase.responders,
                needed: it.quorum_size(),
                end: None,
            })
    });
    completed.chain(pending).collect()
}

/// Describes the diagrams of quorum replication.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let cluster = run.cluster::<Nwr>();
    let settings = Settings::of(cluster.parameters);
    let accesses = accesses(run);
    let key = accesses.last().map_or(Key::X, |it| it.command.operation.key());
    let row = settings.row(key);
    let read = accesses.last().filter(|it| is_read(it.command));
    let write = accesses
        .iter()
        .rfind(|it| !is_read(it.command) && settings.row(it.command.operation.key()) == row);
    let replicas = Ring::new(cluster.parameters, cluster.len()).replicas(row);
    let nodes = write.iter().chain(&read).fold(replicas, |nodes, it| nodes.union(it.quorum));
    let stored =
        |node| cluster.durable(node).map(|disk| disk.read(row).for_key(key)).unwrap_or_default();
    let members = nodes.iter().map(|node| {
        let versions = stored(node);
        let value = view::siblings(&versions).render(run.language);
        let (look, note) = if !replicas.contains(node) {
            (Look::Plain, tr!(run, "fallback", "替补节点"))
        } else if !nodes.iter().all(|other| versions.covers_all(&stored(other))) {
            (Look::Quiet, tr!(run, "stale", "已过期"))
        } else if versions.is_empty() {
            (Look::Empty, tr!(run, "no value", "没有值"))
        } else {
            (Look::Solid(Tone::Success), tr!(run, "newest", "最新"))
        };
        (node, Tile::new(look, format!("{key} = {value}")).note(note).symbol(value))
    });
    let sets = Sets {
        members: members.collect(),
        sets: write.iter().chain(&read).map(|it| quorum(run, it)).collect(),
    };
    let Settings { n, w, r, .. } = settings;
    let mut panel =
        Panel::new("replicas", tr!(run, "Replicas of {key}", "{key} 的副本"), Figure::Sets(sets))
            .note(tr!(
                run,
                "N = {n} replicas. A write needs W = {w}, and a read needs R = {r}.",
                "共 N = {n} 个副本，写入需要 W = {w} 个，读取需要 R = {r} 个。"
            ));
    if let Some((write, read)) =
        write.zip(read).filter(|it| it.0.end.is_some() && it.1.end.is_some())
    {
        let overlap = intersection(write.quorum, read.quorum);
        let nodes = names(overlap.iter());
        panel = if overlap.is_empty() {
            panel.verdict(
                Tone::Rejection,
                tr!(run, "The quorums do not overlap", "两个 Quorum 没有交集"),
            )
        } else {
            panel.verdict(
                Tone::Success,
                tr!(run, "The quorums overlap at {nodes}", "两个 Quorum 相交于 {nodes}"),
            )
        };
    }
    [panel].into_iter().chain(read.and_then(|read| responses(run, read))).collect()
}

fn quorum(run: &DiagramSource<'_>, access: &Access<'_>) -> NamedSet {
    let Access { coordinator: owner, command, needed, .. } = *access;
    let (id, name, tone) = if is_read(command) {
        ("read", tr!(run, "Read quorum", "读 Quorum"), Tone::Leader)
    } else {
        ("write", tr!(run, "Write quorum", "写 Quorum"), Tone::Success)
    };
    let arrows = run.messages().into_iter().filter_map(|(transit, message)| match message {
        Message::Write(header, _)
        | Message::WriteAck(header, _)
        | Message::Read(header, _)
        | Message::ReadResponse(header, _)
            if header.request == command.id =>
        {
            Some(Arrow { tone, ..run.arrow(transit) })
        }
        _ => None,
    });
    NamedSet {
        id,
        name,
        owner,
        task: command.operation.to_string(),
        members: access.quorum.iter().collect(),
        needed,
        tone,
        arrows: arrows.collect(),
    }
}

fn responses(run: &DiagramSource<'_>, read: &Access<'_>) -> Option<Panel> {
    let (step, response) = read.end?;
    let key = read.command.operation.key();
    let result = response.versions.for_key(key);
    let messages = run.messages();
    let node = read.coordinator;
    let candidates = read.quorum.iter().filter_map(|from| {
        let received = messages
            .iter()
            .filter(|(it, _)| (it.from, it.to) == (from, node) && it.arrived_by(step.event));
        let versions: Versions = received.rev().find_map(|it| match it.1 {
            Message::ReadResponse(header, update) if header.request == read.command.id => {
                Some(update.versions.for_key(key))
            }
            _ => None,
        })?;
        let stamps = names(versions.iter().map(|it| view::ordering_key(it).render(run.language)));
        let wins = versions.iter().any(|own| result.iter().any(|it| it == own));
        Some(Candidate::of(
            from,
            vec![stamps, view::siblings(&versions).render(run.language)],
            wins,
        ))
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Response from", "响应来自"),
            tr!(run, "Version", "版本"),
            tr!(run, "Value", "值"),
        ],
        candidates: candidates.collect(),
        deciding_field: Some(0),
    };
    let panel = Panel::new(
        "responses",
        tr!(run, "{node} picks a response", "{node} 比较响应"),
        Figure::Comparison(comparison),
    );
    Some(
        panel
            .note(tr!(run, "The newest version wins.", "以最新的版本为准。"))
            .verdict(Tone::Leader, step.fired.text.render(run.language)),
    )
}
