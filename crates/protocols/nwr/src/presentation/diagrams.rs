//! The diagrams: the quorums of the latest read and write, their results, and the stored data.

use std::rc::Rc;

use quorate_core::diagrams::{
    Arrow, Candidate, Comparison, DiagramSource, Header, Look, Matrix, NamedSet, Note, Panel,
    PanelContent, PanelPriority, Row, Sets, Step, Tile, names,
};
use quorate_core::text::format_duration;
use quorate_core::{Command, Key, NodeId, NodeSet, Operation, RuleFired, Tone, tr};

use crate::coordinator::Response;
use crate::message::Message;
use crate::node::Nwr;
use crate::presentation::{rules, view};
use crate::ring::{Ring, intersection};
use crate::settings::Settings;
use crate::state::version::Versions;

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
    /// True while a read is writing its result back.
    writes_back: bool,
    end: Option<(&'a Step, &'a Response)>,
}

impl Access<'_> {
    const fn key(&self) -> Key {
        self.command.operation.key()
    }

    const fn is_complete(&self) -> bool {
        self.end.is_some()
    }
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
        let response = responses.iter().find(|response| response.command.id == header.request)?;
        let Response { command, quorum, level, .. } = *response;
        let needed = if is_read(command) { level.r } else { level.w }.into();
        Some(Access {
            coordinator: step.node,
            command,
            quorum,
            needed,
            writes_back: false,
            end: Some((*step, response)),
        })
    });
    let pending = run.nodes().flat_map(|coordinator| {
        let requests =
            run.cluster::<Nwr>().volatile(coordinator).into_iter().flat_map(|node| &node.requests);
        // The first phase of a write collects a different quorum.
        requests
            .filter(|request| {
                !request.has_responded
                    && (is_read(request.command) || request.phase.writes.is_some())
            })
            .map(move |request| Access {
                coordinator,
                command: request.command,
                quorum: request.phase.responders,
                needed: request.quorum_size(),
                writes_back: is_read(request.command) && request.phase.writes.is_some(),
                end: None,
            })
    });
    completed.chain(pending).collect()
}

/// The key of the latest access, with the read and the write that the diagrams compare.
struct Focus<'a> {
    key: Key,
    replicas: NodeSet,
    write: Option<&'a Access<'a>>,
    read: Option<&'a Access<'a>>,
    /// True if the latest access is complete.
    is_past: bool,
}

impl<'a> Focus<'a> {
    fn of(run: &DiagramSource<'_>, accesses: &'a [Access<'a>]) -> Self {
        let cluster = run.cluster::<Nwr>();
        let settings = Settings::of(cluster.parameters);
        let latest = accesses.last();
        let key = latest.map_or(Key::X, Access::key);

        // The keys of a row share their replicas, so a write to any of them counts.
        let row = settings.row(key);
        let replicas = Ring::new(cluster.parameters, cluster.len()).replicas(row);
        let write = accesses
            .iter()
            .rfind(|access| !is_read(access.command) && settings.row(access.key()) == row);

        let read = relevant_read(run, accesses);
        Self { key, replicas, write, read, is_past: latest.is_some_and(Access::is_complete) }
    }
}

/// The latest read of the latest access's key, unless a write has superseded it.
fn relevant_read<'a>(
    run: &DiagramSource<'_>,
    accesses: &'a [Access<'a>],
) -> Option<&'a Access<'a>> {
    let latest = accesses.last()?;
    if is_read(latest.command) {
        return Some(latest);
    }

    let read =
        accesses.iter().rfind(|access| is_read(access.command) && access.key() == latest.key())?;
    let Some((read_end, _)) = read.end else { return Some(read) };
    if latest.is_complete() {
        return None;
    }

    // A slow write does not hide the reads that overtake it.
    let write_start = quorum(run, latest).arrows.first()?.transit.sent_at;
    (read_end.at > write_start).then_some(read)
}

/// Describes the diagrams of quorum replication.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let accesses = accesses(run);
    let focus = Focus::of(run, &accesses);

    let mut panels = vec![replicas(run, &focus)];
    if let Some(read) = focus.read {
        panels.extend(responses(run, read));
    }
    // Only a complete write has a quorum that the possible reads could miss.
    if let Some(write) = focus.write
        && write.is_complete()
    {
        panels.extend(possible_quorums(run, focus.replicas, write, focus.read));
    }
    panels.extend(history(run, &accesses));
    panels.push(storage(run, focus.key));
    panels
}

/// The replicas of a key with the two quorums. Once both are complete, it says if they overlap.
fn replicas(run: &DiagramSource<'_>, focus: &Focus<'_>) -> Panel {
    let Settings { n, w, r, .. } = Settings::of(run.state.parameters);
    let title = tr!(run, "Replicas of {key}", key = focus.key);
    let note = tr!(
        run,
        "N = {count} replica. A write needs W = {w}, and a read needs R = {r}."
            | "N = {count} replicas. A write needs W = {w}, and a read needs R = {r}.",
        count = n
    );
    let panel = Panel::new("replicas", title, PanelContent::Sets(quorum_sets(run, focus)))
        .priority(PanelPriority::High)
        .past_unless(!focus.is_past)
        .note(note);

    let (Some(write), Some(read)) = (focus.write, focus.read) else { return panel };
    if !write.is_complete() || !read.is_complete() {
        return panel;
    }
    let overlap = intersection(write.quorum, read.quorum);
    if overlap.is_empty() {
        panel.verdict(Tone::Rejection, tr!(run, "The quorums do not overlap").to_owned())
    } else {
        let nodes = names(overlap.iter());
        panel.verdict(Tone::Success, tr!(run, "The quorums overlap at {nodes}"))
    }
}

/// The quorums of the write and the read, over the nodes that are involved in them.
fn quorum_sets(run: &DiagramSource<'_>, focus: &Focus<'_>) -> Sets {
    // A sloppy quorum can involve nodes other than the replicas.
    let mut nodes = focus.replicas;
    let mut sets = Vec::new();
    for access in [focus.write, focus.read].into_iter().flatten() {
        let set = quorum(run, access);
        let requests = set.arrows.iter().filter(|arrow| arrow.transit.from == access.coordinator);
        let contacted = requests.map(|arrow| arrow.transit.to).collect();
        nodes = nodes.union(contacted).union(access.quorum);
        sets.push(set);
    }

    // Keep the write's coordinator on the side of its quorum, so that fewer arrows cross.
    if focus.write.is_some_and(|write| write.quorum.first() > nodes.first()) {
        sets.reverse();
    }

    let members = nodes.iter().map(|node| (node, stored(run, node, focus.key))).collect();
    Sets { members, sets }
}

fn stamps(run: &DiagramSource<'_>, versions: &Versions) -> String {
    let stamps: Vec<_> =
        versions.iter().map(|version| view::ordering_key(version).render(run.language)).collect();
    if stamps.is_empty() { "–".to_owned() } else { stamps.join(" | ") }
}

/// A node's value of a key.
fn stored(run: &DiagramSource<'_>, node: NodeId, key: Key) -> Tile {
    let cluster = run.cluster::<Nwr>();
    let row = Settings::of(cluster.parameters).row(key);
    let read = |node| cluster.durable(node).map_or_default(|disk| disk.read(row).for_key(key));
    let versions = read(node);
    let value = view::siblings(&versions).render(run.language);
    let text = if versions.is_deleted() {
        tr!(run, "tombstone †").to_owned()
    } else {
        format!("{key} = {value}")
    };
    let stamps = stamps(run, &versions);
    let is_replica = Ring::new(cluster.parameters, cluster.len()).replicas(row).contains(node);
    let tile = if versions.is_empty() {
        let note = if is_replica { String::new() } else { tr!(run, "not a replica").to_owned() };
        Tile::new(Look::Empty, tr!(run, "no value" as nwr).to_owned()).note(note)
    } else if !is_replica {
        let hints = cluster.durable(node).into_iter().flat_map(|disk| disk.hints.keys());
        let replicas = names(hints.filter(|hint| hint.row == row).map(|hint| hint.replica));
        Tile::new(Look::Pending(Tone::Repair), text).note(tr!(run, "hint for {replicas}"))
    } else if run.nodes().all(|other| versions.covers_all(&read(other))) {
        Tile::new(Look::Solid(Tone::Leader), text).note(tr!(run, "version {stamps}"))
    } else if run
        .nodes()
        .map(read)
        .any(|other| other.covers_all(&versions) && !versions.covers_all(&other))
    {
        Tile::new(Look::Quiet, text).note(tr!(run, "stale: {stamps}"))
    } else {
        // Other nodes have concurrent versions, but none that is newer.
        Tile::new(Look::Plain, text).note(tr!(run, "version {stamps}"))
    };
    tile.symbol(value)
}

/// Every node's disk, with the background traffic that repairs it.
fn storage(run: &DiagramSource<'_>, key: Key) -> Panel {
    let columns = vec![Header::new(key, tr!(run, "key {key}"))];
    let matrix = run.node_matrix(columns, &|node, _| stored(run, node, key));
    Panel::new("storage", tr!(run, "Stored data").to_owned(), PanelContent::Matrix(matrix))
}

/// The latest completed requests.
fn history(run: &DiagramSource<'_>, accesses: &[Access<'_>]) -> Option<Panel> {
    const ROWS_MAX: usize = 4;
    let completed: Vec<_> = accesses.iter().filter_map(|access| access.end).collect();
    let rows = completed.iter().rev().take(ROWS_MAX).rev().map(|(step, response)| {
        let Command { id, operation } = response.command;
        let versions = response.versions.for_key(operation.key());
        let result = match versions.value(operation.key()) {
            _ if !is_read(response.command) => tr!(run, "ok").to_owned(),
            Some(_) => view::siblings(&versions).render(run.language),
            None => tr!(run, "not set").to_owned(),
        };
        (
            [
                format!("{}: {operation}", id.client),
                result,
                stamps(run, &versions),
                format_duration(step.at),
            ],
            false,
        )
    });
    let headings = [
        tr!(run, "Request").to_owned(),
        tr!(run, "Result").to_owned(),
        tr!(run, "Version").to_owned(),
        tr!(run, "Done at").to_owned(),
    ];
    let table = PanelContent::text_table(headings, rows.collect());
    (!completed.is_empty())
        .then(|| Panel::new("history", tr!(run, "Completed requests").to_owned(), table).past())
}

/// The sets of R replicas, starting with those that overlap least with the write quorum.
fn possible_quorums(
    run: &DiagramSource<'_>,
    replicas: NodeSet,
    write: &Access<'_>,
    read: Option<&Access<'_>>,
) -> Option<Panel> {
    const ROWS_MAX: usize = 6;
    let overlap = |quorum: &NodeSet| intersection(*quorum, write.quorum).len();
    let mut quorums = subsets(replicas, u32::from(Settings::of(run.state.parameters).r));
    if quorums.is_empty() {
        return None;
    }
    quorums.sort_by_key(overlap);

    // The members of the write quorum come first, under a common heading.
    let written = intersection(replicas, write.quorum);
    let nodes: Vec<_> = written.iter().chain(replicas.difference(write.quorum).iter()).collect();
    let columns = nodes.iter().map(|&node| {
        let group = if written.contains(node) { tr!(run, "write quorum") } else { "" };
        Header { group: group.to_owned(), ..Header::new(node, node.to_string()) }
    });
    let rows = quorums.iter().take(ROWS_MAX).map(|&quorum| {
        let tiles = nodes.iter().map(|&node| overlap_tile(run, node, quorum, written));
        Row::new(read_quorum_header(run, quorum, read), tiles)
    });
    let matrix = Matrix {
        columns: columns.collect(),
        rows: rows.collect(),
        omitted_rows: quorums.len().saturating_sub(ROWS_MAX),
        ..Matrix::default()
    };

    let total = quorums.len();
    let misses = quorums.iter().filter(|quorum| overlap(quorum) == 0).count();
    let tone = if misses == 0 { Tone::Success } else { Tone::Rejection };
    let title = tr!(run, "Possible read quorums").to_owned();
    let panel = Panel::new("quorums", title, PanelContent::Matrix(matrix)).past();
    Some(panel.verdict(tone, tr!(run, "Quorums without overlap: {misses} of {total}")))
}

/// All subsets with `size` members. Bit `i` of a mask selects the `i`th of the nodes.
fn subsets(nodes: NodeSet, size: u32) -> Vec<NodeSet> {
    let subset = |mask: u32| {
        let selected = nodes.iter().enumerate().filter(|(index, _)| mask >> *index & 1 == 1);
        selected.map(|(_, node)| node).collect()
    };
    (0..1_u32 << nodes.len()).filter(|mask| mask.count_ones() == size).map(subset).collect()
}

/// Names a read quorum, and points it out if `read` completed with it.
fn read_quorum_header(
    run: &DiagramSource<'_>,
    quorum: NodeSet,
    read: Option<&Access<'_>>,
) -> Header {
    let id: String = quorum.iter().map(|replica| replica.to_string()).collect();
    let is_actual = read.is_some_and(|read| read.is_complete() && read.quorum == quorum);
    let note = if is_actual { tr!(run, "this read") } else { "" };
    Header::new(id, names(quorum.iter())).note(note.to_owned())
}

fn overlap_tile(run: &DiagramSource<'_>, node: NodeId, read: NodeSet, written: NodeSet) -> Tile {
    match (read.contains(node), written.contains(node)) {
        (true, true) => {
            Tile::new(Look::Solid(Tone::Success), tr!(run, "overlap").to_owned()).symbol("✓")
        }
        (true, false) => Tile::new(Look::Plain, tr!(run, "read").to_owned()).symbol("–"),
        (false, _) => Tile::default(),
    }
}

fn quorum(run: &DiagramSource<'_>, access: &Access<'_>) -> NamedSet {
    let Access { coordinator: owner, command, needed, .. } = *access;
    let (id, name, tone) = if access.writes_back {
        ("read", tr!(run, "Write-back quorum").to_owned(), Tone::Repair)
    } else if is_read(command) {
        ("read", tr!(run, "Read quorum").to_owned(), Tone::Leader)
    } else {
        ("write", tr!(run, "Write quorum").to_owned(), Tone::Success)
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
        Message::Repair(_)
            if is_read(command)
                && transit.from == owner
                && access.end.is_some_and(|(step, _)| transit.sent_at >= step.at) =>
        {
            Some(run.arrow(transit))
        }
        _ => None,
    });
    NamedSet {
        id: id.to_owned(),
        name,
        owner: Some(owner),
        task: tr!(run, "coordinates {operation}", operation = command.operation),
        members: access.quorum.iter().collect(),
        needed,
        tone,
        arrows: arrows.collect(),
    }
}

fn responses(run: &DiagramSource<'_>, read: &Access<'_>) -> Option<Panel> {
    let (step, response) = read.end?;
    let key = read.key();
    let result = response.versions.for_key(key);
    let messages = run.messages();
    let node = read.coordinator;
    let candidates = read.quorum.iter().filter_map(|from| {
        let received = messages.iter().filter(|(transit, _)| {
            (transit.from, transit.to) == (from, node) && transit.arrived_by(step.event)
        });
        let versions: Versions = received.rev().find_map(|(_, message)| match message {
            Message::ReadResponse(header, update) if header.request == read.command.id => {
                Some(update.versions.for_key(key))
            }
            _ => None,
        })?;
        let stamps = stamps(run, &versions);
        let wins = versions.iter().any(|own| result.iter().any(|kept| kept == own));
        Some(Candidate::of(
            from,
            vec![stamps, view::siblings(&versions).render(run.language)],
            wins,
        ))
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Response from").to_owned(),
            tr!(run, "Version").to_owned(),
            tr!(run, "Value").to_owned(),
        ],
        candidates: candidates.collect(),
        deciding_field: Some(0),
        ..Comparison::default()
    };
    let note = if result.iter().nth(1).is_some() {
        tr!(run, "Concurrent versions are all kept.").to_owned()
    } else {
        tr!(run, "The newest version wins.").to_owned()
    };
    let panel = Panel::new(
        "responses",
        tr!(run, "{node} compares responses"),
        PanelContent::Comparison(comparison),
    );
    Some(panel.note(note).verdict(Tone::Leader, step.fired.text.render(run.language)).past())
}
