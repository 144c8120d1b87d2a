//! The diagram of the termination protocol: the states from which a site derived its decision.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, Look, Note, Panel, Step,
};
use quorate_core::{Argument, NodeId, RuleFired, Tone, majority, tr};

use super::rules;
use crate::Site;
use crate::message::{Body, Message};
use crate::presentation::rules::DECIDES_ALONE;
use crate::presentation::view::PREPARED;
use crate::state::disk::TransactionId;
use crate::three_phase::ThreePhase;
use crate::three_phase::message::{BallotBody, BallotMessage};
use crate::three_phase::node::Record;
use crate::variant::Variant;

/// Remembers a site's state when it starts or joins a termination attempt.
pub(crate) fn note(record: Record, fired: &RuleFired) -> Option<Note> {
    let is_relevant =
        fired.is(&rules::TAKES_OVER) || fired.is(&rules::REPORTS_STATE) || is_choice(fired);
    is_relevant.then(|| Rc::new(record) as Note)
}

fn is_choice(fired: &RuleFired) -> bool {
    fired.is(&rules::RESUMES_ATTEMPT) || fired.is(&rules::PREABORTS) || fired.is(&DECIDES_ALONE)
}

fn concerns(step: &Step, number: TransactionId) -> bool {
    step.fired.argument("number") == Some(number.into())
}

fn state(run: &DiagramSource<'_>, record: Record) -> String {
    run.word(ThreePhase::role(record).unwrap_or(&PREPARED).label)
}

/// The site that is leading the termination protocol, and its ballot. The selected site comes
/// first, and then the highest ballot.
fn current_attempt(run: &DiagramSource<'_>, number: TransactionId) -> Option<(NodeId, Argument)> {
    let attempts = run.nodes().filter_map(|node| {
        let (site, disk) = run.cluster::<Site<ThreePhase>>().state(node)?;
        // Ballot 0 is the coordinator's own attempt.
        let ballot = site.led_ballot().filter(|ballot| *ballot > 0)?;
        (disk.open_transaction == Some(number)).then_some((node, ballot))
    });
    let (node, ballot) =
        attempts.max_by_key(|&(node, ballot)| (Some(node) == run.selected, ballot))?;
    Some((node, ballot.into()))
}

/// Describes the current or latest attempt to finish a transaction after a timeout.
pub(crate) fn describe(run: &DiagramSource<'_>, number: TransactionId) -> Option<Panel> {
    if let Some((leader, ballot)) = current_attempt(run, number) {
        return Some(by_quorum(run, number, leader, ballot));
    }
    let panel = match run.latest(&|step| is_takeover(step, number)) {
        Some(start) => by_quorum(run, number, start.node, start.fired.argument("ballot")?),
        None => by_timeout(run, number)?,
    };
    Some(panel.past())
}

fn is_takeover(step: &Step, number: TransactionId) -> bool {
    step.fired.is(&rules::TAKES_OVER) && concerns(step, number)
}

fn by_timeout(run: &DiagramSource<'_>, number: TransactionId) -> Option<Panel> {
    let steps =
        run.steps.iter().filter(|step| step.fired.is(&DECIDES_ALONE) && concerns(step, number));
    let rows = steps.filter_map(|step| {
        let decision = step.fired.argument("decision")?;
        let record = run.cluster::<Site<ThreePhase>>().durable(step.node)?.entry(number).record;
        Some(Candidate::of(
            step.node,
            vec![state(run, record), decision.render(run.language)],
            false,
        ))
    });
    let candidates = Some(rows.collect::<Vec<_>>()).filter(|rows| !rows.is_empty())?;
    let headings = vec![
        tr!(run, "Node").to_owned(),
        tr!(run, "State at timeout").to_owned(),
        tr!(run, "Decision").to_owned(),
    ];
    let comparison =
        Comparison { headings, candidates, deciding_field: Some(0), ..Comparison::default() };
    let title = tr!(run, "Each node decides alone").to_owned();
    Some(Panel::new("termination", title, Figure::Comparison(comparison)))
}

fn by_quorum(
    run: &DiagramSource<'_>,
    number: TransactionId,
    leader: NodeId,
    ballot: Argument,
) -> Panel {
    let start = run.latest(&|step| {
        step.node == leader
            && is_takeover(step, number)
            && step.fired.argument("ballot") == Some(ballot)
    });
    let later =
        run.steps.iter().copied().filter(|step| start.is_some_and(|it| step.event >= it.event));
    let choice = later.clone().find(|step| step.node == leader && is_choice(&step.fired));
    let messages = run.messages::<Message<BallotMessage>>();
    let has_replied = |node: NodeId, event: u64| {
        messages.iter().any(|(transit, message)| {
            let Body::VariantSpecific(reply) = message.body else { return false };
            (transit.from, transit.to, message.transaction) == (node, leader, number)
                && matches!(reply.body, BallotBody::State(_))
                && ballot == reply.ballot.into()
                && transit.arrived_by(event)
        })
    };
    let candidates = run.nodes().map(|node| {
        let report = later
            .clone()
            .find(|step| step.node == node && step.fired.argument("ballot") == Some(ballot));
        let record = report
            .filter(|_| {
                node == leader || has_replied(node, choice.map_or(u64::MAX, |step| step.event))
            })
            .and_then(|step| step.note.downcast_ref());
        let text = match record {
            Some(record) => state(run, *record),
            None if has_replied(node, u64::MAX) => tr!(run, "replied later").to_owned(),
            None => tr!(run, "no reply").to_owned(),
        };
        Candidate::of(node, vec![text], record.is_some())
    });
    let candidates: Vec<_> = candidates.collect();
    let count = candidates.iter().filter(|candidate| candidate.wins).count();
    let needed = majority(candidates.len());
    let verdict = match choice.and_then(|step| step.fired.argument("decision")) {
        Some(decision) => {
            let decision = decision.render(run.language);
            tr!(run, "{leader} has a quorum and starts a pre{decision}")
        }
        None => tr!(
            run,
            "{count} state known, {needed} needed" | "{count} states known, {needed} needed",
        ),
    };
    let headings = vec![tr!(run, "Node").to_owned(), tr!(run, "Reported state").to_owned()];
    let comparison =
        Comparison { headings, candidates, deciding_field: Some(0), ..Comparison::default() };
    let title = tr!(run, "{leader} collects the states");
    Panel::new("termination", title, Figure::Comparison(comparison))
        .key(Look::Solid(Tone::Leader), tr!(run, "✓ counts toward the quorum").to_owned())
        .verdict(Tone::Leader, verdict)
}
