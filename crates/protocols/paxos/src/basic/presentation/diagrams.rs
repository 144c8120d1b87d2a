//! The diagrams: the ballots at each acceptor, and how a proposer picks its value.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, Header, Note, Panel, Step, Transit, chip,
};
use quorate_core::{Command, RuleFired, Tone, tr};

use super::rules;
use crate::basic::proposer::Phase;
use crate::basic::{BasicPaxos, Message, Proposal, ProposalId, RoleLayout};
use crate::presentation::diagram_ballots::{
    AcceptorState, Act, Ballot, by_ballot, table, value_name,
};
use crate::presentation::diagram_phases::{self, Progress, phases};

type Messages<'a> = [(&'a Transit, &'a Message)];

/// Remembers rejections, and the value that a proposer wanted.
pub(crate) fn note(node: &BasicPaxos, fired: &RuleFired) -> Option<Note> {
    if fired.is(&rules::PREPARES) || is_choice(fired) {
        return Some(Rc::new(node.proposer.own_value()?));
    }
    (fired.is(&rules::REFUSES_PREPARE) || fired.is(&rules::REFUSES_ACCEPT))
        .then(|| Rc::new(()) as Note)
}

fn is_choice(fired: &RuleFired) -> bool {
    fired.is(&rules::ADOPTS) || fired.is(&rules::IS_FREE)
}

/// Describes the diagrams of Basic Paxos.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let cluster = run.cluster::<BasicPaxos>();
    let layout = RoleLayout::new(cluster.parameters, cluster.len());
    let messages = run.messages::<Message>();
    let stored = run.nodes().filter_map(|node| Some(cluster.image(node)?.accepted?.id));
    let groups = by_ballot(
        messages.iter().filter_map(|&(transit, message)| Some((transit, act(message)?))),
        stored,
    );
    let ballots: Vec<_> = groups.iter().map(|(id, own)| ballot(run, own, *id, layout)).collect();
    let acceptors = layout.acceptors().filter_map(|node| {
        let disk = cluster.durable(node)?;
        Some(AcceptorState {
            node,
            promised: disk.promised.map(name),
            accepted: disk.accepted.map(vote),
        })
    });
    let acceptors: Vec<_> = acceptors.collect();
    let quorum = layout.quorum();
    let count = acceptors.len();
    let table =
        Panel::new("ballots", tr!(run, "Ballots").to_owned(), table(run, &acceptors, &ballots))
            .note(tr!(
                run,
                "A ballot is a numbered proposal. A quorum is {quorum} of {count} acceptor."
                    | "A ballot is a numbered proposal. A quorum is {quorum} of {count} acceptors."
            ));
    let current = diagram_phases::current(&known_ballots(run)).map(|(id, progress)| {
        (ballot(run, groups.get(&id).map_or(&[], Vec::as_slice), id, layout), progress)
    });
    let mut panels = vec![phases(run, current), table];
    panels.extend(value_choice(run, &messages));
    let selected = ballots.iter().rfind(|ballot| ballot.header.node == run.selected);
    panels.extend(selected.or_else(|| ballots.last()).map(|ballot| {
        let id = &ballot.header.id;
        ballot.lanes(run, tr!(run, "Messages of ballot {id}"))
    }));
    panels
}

/// The ballots that each node has promised, has learned or is running.
fn known_ballots(run: &DiagramSource<'_>) -> Vec<(ProposalId, Progress)> {
    let cluster = run.cluster::<BasicPaxos>();
    let mut known = Vec::new();
    for node in run.nodes() {
        let promised = cluster.durable(node).and_then(|disk| disk.promised);
        known.extend(promised.map(|id| (id, Progress::Promised)));
        let Some(server) = cluster.volatile(node) else { continue };
        match (server.learner.learned(), server.proposer.phase()) {
            (Some(learned), _) => known.push((learned.id, Progress::Learned)),
            (None, Phase::Preparing { id, .. }) => known.push((*id, Progress::Preparing)),
            (None, Phase::Accepting { proposal }) => known.push((proposal.id, Progress::Accepting)),
            (None, Phase::Idle | Phase::BackingOff) => {}
        }
    }
    known
}

fn name(id: ProposalId) -> String {
    format!("{id:?}")
}

fn vote(proposal: Proposal) -> (String, Command) {
    (name(proposal.id), proposal.value)
}

fn act(message: &Message) -> Option<(ProposalId, Act)> {
    Some(match *message {
        Message::Prepare { id } => (id, Act::Prepare),
        Message::Promise { id, accepted } => (id, Act::Promise(accepted.map(vote))),
        Message::Accept { proposal } => (proposal.id, Act::Accept),
        Message::Accepted { proposal } => (proposal.id, Act::Accepted(proposal.value)),
        Message::Decide { proposal } => (proposal.id, Act::Other),
        Message::Nack { .. } => return None,
    })
}

fn wanted(run: &DiagramSource<'_>, step: &Step) -> Option<String> {
    Some(value_name(run, step.note.downcast_ref()?))
}

fn ballot<'a>(
    run: &DiagramSource<'_>,
    messages: &'a [(&'a Transit, Act)],
    id: ProposalId,
    layout: RoleLayout,
) -> Ballot<'a> {
    let cluster = run.cluster::<BasicPaxos>();
    let number = name(id);
    let start = run.steps.iter().rfind(|step| {
        step.fired.is(&rules::PREPARES) && step.fired.argument("number") == Some(id.argument())
    });
    let note = start.and_then(|step| wanted(run, step)).map(|value| tr!(run, "wants {value}"));
    let header = Header::new(&number, tr!(run, "Ballot {number}"));
    let rejections = run.steps.iter().filter_map(|step| {
        let rejects =
            step.fired.is(&rules::REFUSES_PREPARE) || step.fired.is(&rules::REFUSES_ACCEPT);
        let promised = step.fired.argument("promised")?;
        (rejects && step.fired.argument("number")? == id.argument())
            .then(|| (step.node, promised.render(run.language)))
    });
    let own = |proposal: Option<Proposal>| proposal.filter(|proposal| proposal.id == id);
    // As in the cluster view, a ballot that adopts a value takes on that value's color.
    let proposed = messages.iter().find_map(|(transit, _)| transit.message.request());
    let own_value = start.and_then(|step| step.note.downcast_ref::<Command>());
    Ballot {
        header: Header { node: Some(id.node), ..header.note(note.unwrap_or_default()) },
        request: proposed.or(own_value.map(|it| it.id)),
        vote_text: |run, boxed| tr!(run, "accepted {boxed}"),
        quorum: layout.quorum(),
        messages,
        stored_votes: run
            .nodes()
            .filter_map(|node| Some((node, own(cluster.image(node)?.accepted)?.value)))
            .collect(),
        cast_votes: run
            .nodes()
            .filter_map(|node| Some((node, own(cluster.durable(node)?.accepted)?.value)))
            .collect(),
        rejections: rejections.collect(),
        learners: run
            .nodes()
            .filter(|node| {
                own(cluster.volatile(*node).and_then(|server| server.learner.learned())).is_some()
            })
            .collect(),
    }
}

/// The promises that a proposer had received when it last picked a value.
fn value_choice(run: &DiagramSource<'_>, messages: &Messages<'_>) -> Option<Panel> {
    let step = run.latest(&|step| is_choice(&step.fired))?;
    let node = step.node;
    let (number, value) = (step.fired.argument("number")?, step.fired.argument("value")?);
    let adopted = step.fired.argument("accepted");
    let start = run.steps.iter().rfind(|earlier| {
        earlier.node == node && earlier.event < step.event && earlier.fired.is(&rules::PREPARES)
    })?;
    let counts_old =
        run.cluster::<BasicPaxos>().bugs_of(node).contains(crate::basic::bugs::COUNTS_OLD_PROMISES);
    let candidates = run.nodes().filter_map(|from| {
        let received = messages.iter().filter(|(transit, _)| {
            (transit.from, transit.to) == (from, node)
                && transit.arrived_by(step.event)
                && !transit.arrived_by(start.event)
        });
        let report = received.rev().find_map(|(_, message)| match message {
            Message::Promise { id, accepted } if counts_old || id.argument() == number => {
                Some(*accepted)
            }
            _ => None,
        })?;
        let fields = report.map_or_else(
            || vec![tr!(run, "none").to_owned(); 2],
            |proposal| vec![name(proposal.id), chip(value_name(run, &proposal.value))],
        );
        Some(Candidate::of(
            from,
            fields,
            report.is_some_and(|proposal| adopted == Some(proposal.id.argument())),
        ))
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Promise from").to_owned(),
            tr!(run, "Accepted in ballot").to_owned(),
            tr!(run, "Value").to_owned(),
        ],
        candidates: candidates.collect(),
        deciding_field: adopted.map(|_| 0),
        ..Comparison::default()
    };
    let request = messages.iter().find_map(|(_, message)| match message {
        Message::Accept { proposal } if proposal.id.argument() == number => Some(proposal.value.id),
        _ => None,
    });
    let [number, value] = [number, value].map(|argument| argument.render(run.language));
    let [own, value] = [wanted(run, step)?, value].map(chip);
    let verdict = if own == value {
        tr!(run, "{node} proposes its own value, {value}")
    } else {
        tr!(run, "{node} proposes {value} instead of its own {own}")
    };
    let title = tr!(run, "{node} picks a value for {number}");
    let rule = tr!(run, "The highest reported ballot wins.").to_owned();
    let panel = Panel::new("value", title, Figure::Comparison(comparison));
    Some(Panel { request, ..panel.note(rule).verdict(Tone::Leader, verdict).past() })
}
