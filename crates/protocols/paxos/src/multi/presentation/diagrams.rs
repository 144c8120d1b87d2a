//! The diagrams: the slots at each acceptor, and the values that a new leader takes over.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, ColumnSet, Comparison, DiagramSource, Header, LogTail, LogWords, LoggedEntry, Look,
    Matrix, Note, Panel, PanelContent, PanelPriority, ReadNote, Row, Step, Tile, log_panel, names,
};
use quorate_core::{Argument, NodeId, NodeSet, Position, RuleFired, SortedMap, Tone, phrase, tr};

use super::{diagram_state, rules, view};
use crate::multi::MultiPaxos;
use crate::multi::message::{ChosenSlots, Message};
use crate::multi::state::log::Slots;
use crate::multi::state::{Decree, Disk, Proposal, Role};
use crate::presentation::diagram_ballots::stages;

/// A slot that was chosen while the two phases had different quorum sizes.
struct Choice {
    slot: u64,
    needed: usize,
    non_members: NodeSet,
}

/// The promises that a candidate needs.
#[derive(Clone, Copy)]
struct Electorate {
    needed: usize,
    non_members: NodeSet,
}

impl Electorate {
    fn of(server: &MultiPaxos) -> Self {
        let slot = server.last_executed + 1;
        let non_members = server.config.members.non_members(slot);
        Self { needed: server.config.quorum_sizes(slot).0, non_members }
    }
}

/// Remembers accepted proposals, reads, and the steps of a takeover.
pub(crate) fn note(server: &MultiPaxos, disk: &Disk, fired: &RuleFired) -> Option<Note> {
    let reads = [&rules::READS_BY_LEASE, &rules::ASKS_QUORUM, &rules::READS_BY_QUORUM];
    if reads.into_iter().any(|rule| fired.is(rule)) {
        return ReadNote::of(fired, &server.state_machine);
    }
    let extends_log = fired.is(&rules::STARTS)
        || fired.is(&rules::PROPOSES)
        || fired.is(&rules::ACCEPTS)
        || fired.is(&rules::ACCEPTS_SEVERAL);
    if extends_log {
        let slots = Slots::of(server, disk);
        let tail = slots.last_slot().saturating_sub(LogTail::LENGTH as u64) + 1..=slots.last_slot();
        let tail = tail.filter_map(|slot| Some((slot, slots.get(slot)?)));
        // All membership changes share one name, so a replaced one could not be recognized.
        let tail = tail.filter(|(_, proposal)| !matches!(proposal.decree, Decree::Member(..)));
        return Some(LogTail::note(tail.map(|(slot, proposal)| LoggedEntry {
            position: Position::Number(slot),
            epoch: proposal.ballot.0,
            value: Some(proposal.decree.to_argument()),
        })));
    }
    if fired.is(&rules::PREPARES) || fired.is(&rules::LEADS) {
        return Some(Rc::new(Electorate::of(server)));
    }
    if fired.is(&rules::CHOSEN) {
        let Argument::Number(slot) = fired.argument("slot")? else { return None };
        let slot = u64::try_from(slot).ok()?;
        let (promises, needed) = server.config.quorum_sizes(slot);
        let non_members = server.config.members.non_members(slot);
        return (promises != needed).then(|| Rc::new(Choice { slot, needed, non_members }) as Note);
    }
    let is_takeover = fired.is(&rules::ADOPTS) || fired.is(&rules::FILLS_GAP);
    (is_takeover || is_catch_up(fired) || is_about_members(fired)).then(|| Rc::new(()) as Note)
}

pub(super) fn is_catch_up(fired: &RuleFired) -> bool {
    fired.is(&rules::TAKES_SNAPSHOT)
        || fired.is(&rules::SENDS_SNAPSHOT)
        || fired.is(&rules::INSTALLS_SNAPSHOT)
}

pub(super) fn is_about_members(fired: &RuleFired) -> bool {
    fired.is(&rules::CHANGES_MEMBERS)
        || fired.is(&rules::IGNORES_REFUSAL)
        || fired.is(&rules::TURNS_AWAY)
}

/// Describes the diagrams of Multi-Paxos.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let words = LogWords {
        row: phrase!("Log"),
        title: tr!(run, "Accepted proposals").to_owned(),
        epoch: tr!(run, "ballot").to_owned(),
        position: tr!(run, "slot").to_owned(),
        committed: tr!(run, "chosen").to_owned(),
        uncommitted: tr!(run, "not known to be chosen").to_owned(),
    };
    let note = tr!(run, "Each acceptor's promised ballot, and its slots.").to_owned();
    let logs = log_panel(run, words, &|matrix, positions| add_tally(run, matrix, positions));
    let mut messages = run.messages::<Message>();
    let heartbeat =
        messages.iter().rfind(|(_, message)| matches!(message, Message::Heartbeat { .. }));
    let heartbeat_time = heartbeat.map(|(transit, _)| transit.sent_at);
    messages.retain(|(transit, message)| match message {
        Message::Heartbeat { .. } => Some(transit.sent_at) == heartbeat_time,
        Message::HeartbeatResponse { first_missing, .. } => *first_missing > 0,
        _ => true,
    });
    let messages = messages.iter().map(|&(transit, _)| transit).collect();
    let proposer = proposer(run);
    let (promises, promised) = promises(run, proposer).unzip();
    let is_electing = proposer.is_some_and(|proposer| !proposer.server.role.is_leader());
    let quorums = diagram_state::quorums(run);
    let overlap = promised
        .filter(|_| quorums.is_some())
        .map(|it| overlap(run, it).past_unless(proposer.is_some()));
    let panels = [
        Some(phases(run, proposer).priority(PanelPriority::High)),
        Some(logs.note(note)),
        takeover(run, proposer),
        promises.map(|panel| panel.priority(PanelPriority::of_election(is_electing))),
        diagram_state::configurations(run),
        quorums,
        overlap,
        diagram_state::leases(run),
        diagram_state::reads(run),
        Some(diagram_state::state(run)),
        Some(
            run.latest_messages(messages, &[&view::PRE_CANDIDATE, &view::CANDIDATE, &view::LEADER]),
        ),
    ];
    panels.into_iter().flatten().collect()
}

/// Adds a row with the leader's knowledge of each slot, and brackets the slots that it took over.
fn add_tally(run: &DiagramSource<'_>, matrix: &mut Matrix, positions: &[Position]) {
    let states = run.nodes().filter_map(|node| run.cluster::<MultiPaxos>().state(node));
    let leaders = states.filter(|(server, _)| server.role.is_leader());
    let leader =
        leaders.max_by_key(|(server, disk)| (Some(server.me) == run.selected, disk.promised));
    let Some((server, _)) = leader.filter(|_| !positions.is_empty()) else { return };
    let node = server.me;
    let elected = run.steps.iter().rfind(|step| step.node == node && step.fired.is(&rules::LEADS));
    let recovered = elected.map_or_default(|step| recovered_slots(run, step));
    let tiles = positions.iter().zip(&mut matrix.columns).map(|(position, column)| {
        let Position::Number(slot) = *position else { return Tile::default() };
        if recovered.contains_key(&(slot as i64)) {
            column.group = tr!(run, "taken over by {node}");
        }
        let voters = server.role.leadership().commanders.voters(slot);
        let count = server.config.count_members(slot, voters);
        let needed = server.config.quorum_sizes(slot).1;
        if slot <= server.last_executed || server.decisions.contains(slot) {
            Tile::new(Look::Bare, tr!(run, "chosen").to_owned())
        } else {
            Tile::new(Look::Bare, tr!(run, "{count} (needs {needed})"))
        }
    });
    let header = Header::new("known", String::new()).note(tr!(run, "Known to {node}"));
    matrix.rows.push(Row::new(header, tiles));
}

/// A server that is running a ballot.
#[derive(Clone, Copy)]
struct Proposer<'a> {
    server: &'a MultiPaxos,
    ballot: u64,
}

/// The selected server if it is running a ballot, or else the server with the highest ballot.
fn proposer<'a>(run: &DiagramSource<'a>) -> Option<Proposer<'a>> {
    let proposers = run.nodes().filter_map(|node| {
        let (server, disk) = run.cluster::<MultiPaxos>().state(node)?;
        let is_proposing = matches!(server.role, Role::Candidate(_) | Role::Leader(_));
        is_proposing.then_some(Proposer { server, ballot: disk.promised.0 })
    });
    proposers.max_by_key(|it| (Some(it.server.me) == run.selected, it.ballot))
}

/// The first phase of a ballot.
struct Campaign {
    node: NodeId,
    number: Argument,
    /// The first slot that the Prepare covers.
    slot: Argument,
    electorate: Electorate,
    /// The event in which the node won, or `u64::MAX`.
    end: u64,
}

/// The proposer's campaign or, without a proposer, the latest one.
fn campaign(run: &DiagramSource<'_>, proposer: Option<Proposer<'_>>) -> Option<Campaign> {
    let is_start = |step: &Step| step.fired.is(&rules::PREPARES);
    let node = match proposer {
        Some(proposer) => proposer.server.me,
        None => run.latest(&|step| is_start(step) || step.fired.is(&rules::LEADS))?.node,
    };
    let Some(start) = run.latest(&|step| step.node == node && is_start(step)) else {
        let Proposer { server, ballot } = proposer?;
        let slot = server.last_executed + 1;
        let electorate = Electorate::of(server);
        return Some(Campaign {
            node,
            number: ballot.into(),
            slot: slot.into(),
            electorate,
            end: 0,
        });
    };
    let victory = run.latest(&|step| {
        step.node == node && step.event >= start.event && step.fired.is(&rules::LEADS)
    });
    Some(Campaign {
        node,
        number: start.fired.argument("ballot")?,
        slot: start.fired.argument("slot")?,
        // A promise can reveal a membership change.
        electorate: *victory.unwrap_or(start).note.downcast_ref()?,
        end: victory.map_or(u64::MAX, |step| step.event),
    })
}

/// The promises that a candidate had received when it won, or has received so far.
fn promises(run: &DiagramSource<'_>, proposer: Option<Proposer<'_>>) -> Option<(Panel, Responses)> {
    let Campaign { node, number, slot, electorate, end } = campaign(run, proposer)?;
    let Electorate { needed, non_members } = electorate;

    // Each member whose promise has arrived gets a row.
    let messages = run.messages::<Message>();
    let mut candidates = Vec::new();
    for from in run.nodes().filter(|from| !non_members.contains(*from)) {
        let mut received = messages.iter().filter(|(transit, _)| {
            (transit.from, transit.to) == (from, node) && transit.arrived_by(end)
        });
        let report = received.find_map(|(_, message)| match message {
            Message::Promise { ballot, chosen, accepted } if number == (*ballot).into() => {
                Some(describe_promise(run, chosen, accepted))
            }
            _ => None,
        });
        if let Some(report) = report {
            candidates.push(Candidate::of(from, vec![report], false));
        }
    }
    let count = candidates.len();
    let headings = vec![tr!(run, "From").to_owned(), tr!(run, "Slot: command (ballot)").to_owned()];
    let comparison = Comparison { headings, candidates, ..Comparison::default() };

    let [number, slot] = [number, slot].map(|argument| argument.render(run.language));
    let title = tr!(run, "Promises for {node}'s ballot {number}");
    let note = tr!(run, "One Prepare covers slots {slot} and up.");
    let verdict =
        tr!(run, "{count} promise, {needed} needed" | "{count} promises, {needed} needed");
    let tone = if count >= needed { Tone::Success } else { Tone::Request };
    let responses = Responses {
        id: "promises",
        heading: tr!(run, "Phase 1: Prepare"),
        tile: Tile::new(Look::Solid(Tone::Request), tr!(run, "promised ballot {number}")),
        senders: comparison.candidates.iter().filter_map(|candidate| candidate.node).collect(),
        needed,
    };
    let panel = Panel::new("promises", title, PanelContent::Comparison(comparison))
        .past_unless(proposer.is_some());
    Some((panel.note(note).verdict(tone, verdict), responses))
}

/// Lists the first proposals in a promise, whether chosen or only accepted. A snapshot is mentioned
/// only if there are none.
fn describe_promise(
    run: &DiagramSource<'_>,
    chosen: &ChosenSlots,
    accepted: &[(u64, Proposal)],
) -> String {
    if chosen.proposals.is_empty() && accepted.is_empty() {
        return match &chosen.snapshot {
            Some(snapshot) => tr!(run, "snapshot to #{index}", index = snapshot.slot),
            None => tr!(run, "nothing").to_owned(),
        };
    }

    let chosen_proposals = (chosen.first_slot..).zip(chosen.proposals.iter().copied());
    let mut proposals = chosen_proposals.chain(accepted.iter().copied());
    let mut items = Vec::new();
    for (slot, proposal) in proposals.by_ref().take(LogTail::LENGTH) {
        let command = proposal.decree.to_argument().render(run.language);
        items.push(format!("{slot}: {command} ({})", proposal.ballot.0));
    }
    if proposals.next().is_some() {
        items.push("…".to_owned());
    }
    names(items)
}

/// The responses that a proposer counted in one phase.
struct Responses {
    id: &'static str,
    heading: &'static str,
    tile: Tile,
    senders: NodeSet,
    needed: usize,
}

/// The votes that chose the latest slot, unless some of them have left the record.
fn deciding_votes(run: &DiagramSource<'_>) -> Option<Responses> {
    let step = run.latest(&|step| step.note.is::<Choice>())?;
    let Choice { slot, needed, non_members } = *step.note.downcast_ref()?;
    let number = step.fired.argument("ballot")?;
    let received =
        run.record.messages().filter(|it| it.to == step.node && it.arrived_by(step.event));
    let votes = received.filter(|it| match it.message.downcast_ref() {
        Some(&Message::Accepted { ballot, first_slot, last_slot }) => {
            number == ballot.into() && (first_slot..=last_slot).contains(&slot)
        }
        _ => false,
    });
    let senders = votes.map(|it| it.from).collect::<NodeSet>().difference(non_members);
    (senders.len() >= needed).then(|| Responses {
        id: "votes",
        heading: tr!(run, "Phase 2: Accept"),
        tile: Tile::new(Look::Solid(Tone::Success), tr!(run, "accepted slot {slot}")),
        senders,
        needed,
    })
}

/// The latest responses of both phases side by side, to show whether the quorums intersect.
fn overlap(run: &DiagramSource<'_>, promised: Responses) -> Panel {
    let phases: Vec<_> = [promised].into_iter().chain(deciding_votes(run)).collect();
    let columns = phases.iter().map(|it| (it.id, it.heading.to_owned())).collect();
    let mut table = run.node_table(columns, &|node| {
        let tile = |it: &Responses| {
            if it.senders.contains(node) { it.tile.clone() } else { Tile::new(Look::Empty, "") }
        };
        Some(phases.iter().map(tile).collect())
    });
    if let PanelContent::Matrix(matrix) = &mut table {
        matrix.column_sets.extend(phases.iter().map(|it| {
            let (count, needed) = (it.senders.len(), it.needed);
            ColumnSet {
                column: it.id.to_owned(),
                rows: it.senders.iter().map(|node| node.to_string()).collect(),
                label: Tile::new(it.tile.look, tr!(run, "{count} (needs {needed})")),
            }
        }));
    }
    Panel::new("overlap", tr!(run, "Responses counted").to_owned(), table)
}

fn phases(run: &DiagramSource<'_>, proposer: Option<Proposer<'_>>) -> Panel {
    let Some(Proposer { server, ballot }) = proposer else {
        return Panel::new("phases", tr!(run, "No leader").to_owned(), stages(run, None));
    };
    let node = server.me;
    let stages = stages(run, Some((node, usize::from(server.role.is_leader()))));
    Panel::new("phases", tr!(run, "{node} runs ballot {ballot}"), stages)
}

/// The values that the proposer picked when it won or, until it has, those of the latest winner.
fn takeover(run: &DiagramSource<'_>, proposer: Option<Proposer<'_>>) -> Option<Panel> {
    let leader = proposer.map(|it| it.server).filter(|server| server.role.is_leader());
    let elected = run.latest(&|step| {
        step.fired.is(&rules::LEADS) && leader.is_none_or(|server| server.me == step.node)
    })?;
    let node = elected.node;
    let slots = recovered_slots(run, elected);
    if slots.is_empty() {
        return None;
    }
    let candidates = slots.into_iter().map(|(slot, fields)| Candidate {
        name: slot.to_string(),
        node: None,
        fields,
        wins: false,
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Slot").to_owned(),
            tr!(run, "Adopted ballot").to_owned(),
            tr!(run, "{node} proposes"),
        ],
        candidates: candidates.collect(),
        deciding_field: Some(0),
        ..Comparison::default()
    };
    let title = tr!(run, "{node} picks the values");
    let rule = tr!(run, "The highest reported ballot wins.").to_owned();
    Some(Panel::new("values", title, PanelContent::Comparison(comparison)).note(rule).past())
}

/// The adopted ballot and the proposed command of each slot that a new leader recovered.
fn recovered_slots(run: &DiagramSource<'_>, elected: &Step) -> SortedMap<i64, Vec<String>> {
    let mut slots = SortedMap::new();
    for step in
        run.steps.iter().filter(|step| step.node == elected.node && step.event >= elected.event)
    {
        let Some(Argument::Number(slot)) = step.fired.argument("slot") else { continue };
        if step.fired.is(&rules::ADOPTS)
            && let Some(ballot) = step.fired.argument("ballot")
            && let Some(decree) = step.fired.argument("decree")
        {
            slots.insert(slot, vec![ballot.render(run.language), decree.render(run.language)]);
        } else if step.fired.is(&rules::FILLS_GAP) {
            slots.insert(slot, vec![tr!(run, "none").to_owned(), tr!(run, "no-op").to_owned()]);
        }
    }
    slots
}
