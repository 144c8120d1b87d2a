//! The diagrams of elections: the latest candidate's votes, and each server's vote and timer.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, Look, Note, Panel, PanelPriority, Step, Tile,
    names,
};
use quorate_core::{Argument, NodeId, RuleFired, TimerKind, Tone, tr};

use super::rules;
use crate::message::Message;
use crate::settings::Settings;
use crate::state::{Disk, EntryId, Raft, Timer};

/// Remembers each server's last entry as it was at the vote.
pub(super) fn note(disk: &Disk, fired: &RuleFired) -> Option<Note> {
    let is_election = campaign_term(fired).is_some()
        || is_grant(fired)
        || is_timeout_without_election(fired)
        || fired.is(&rules::WINS_ELECTION)
        || fired.is(&rules::REFUSES_STALE_LOG)
        || fired.is(&rules::REFUSES_SECOND_VOTE)
        || fired.is(&rules::REFUSES_OLD_TERM)
        || fired.is(&rules::REFUSES_OUTSIDER)
        || fired.is(&rules::HEARS_LEADER);
    is_election.then(|| Rc::new(disk.last_id()) as Note)
}

/// The term of the election or PreVote round that a rule starts.
fn campaign_term(fired: &RuleFired) -> Option<Argument> {
    let starts_campaign = fired.is(&rules::STARTS_ELECTION)
        || fired.is(&rules::ASKS_FOR_PRE_VOTES)
        || fired.is(&rules::TAKES_OVER);
    starts_campaign.then(|| fired.argument("term"))?
}

fn is_grant(fired: &RuleFired) -> bool {
    fired.is(&rules::GRANTS_VOTE) || fired.is(&rules::GRANTS_PRE_VOTE)
}

fn is_timeout_without_election(fired: &RuleFired) -> bool {
    fired.is(&rules::AWAITS_LEASE) || fired.is(&rules::LACKS_ANSWERS)
}

pub(super) fn votes(run: &DiagramSource<'_>) -> Option<Panel> {
    let is_start = |step: &Step| campaign_term(&step.fired).is_some();
    let latest = run.latest(&|step| is_start(step) || step.fired.is(&rules::WINS_ELECTION))?;
    let candidate = latest.node;
    let start = *run.steps.iter().rfind(|step| step.node == candidate && is_start(step))?;
    let term = campaign_term(&start.fired)?;
    let is_pre_vote = start.fired.is(&rules::ASKS_FOR_PRE_VOTES);
    let is_response = |step: &Step| {
        let Some((from, message)) = step.message() else { return false };
        let request = match message {
            Message::RequestPreVote(request) if is_pre_vote => request,
            Message::RequestVote(request) | Message::RequestVoteInTransfer(request)
                if !is_pre_vote =>
            {
                request
            }
            _ => return false,
        };
        from == candidate && term == request.term.into() && step.event > start.event
    };
    let responses: Vec<_> = run.steps.iter().copied().filter(|step| is_response(step)).collect();
    let voters = run.nodes().filter(|node| *node != candidate);
    let rows = [candidate].into_iter().chain(voters).map(|node| {
        // A duplicate request that arrives after the election did not affect it.
        let mut own = responses.iter().copied().filter(|step| step.node == node);
        let in_time = own.clone().rfind(|step| is_start(latest) || step.event < latest.event);
        let step = if node == candidate { Some(start) } else { in_time.or_else(|| own.next()) };
        row(run, node, step, latest)
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Server").to_owned(),
            tr!(run, "Last term").to_owned(),
            tr!(run, "Last index").to_owned(),
            tr!(run, "Vote").to_owned(),
        ],
        candidates: rows.collect(),
        ..Comparison::default()
    };
    let term = term.render(run.language);
    let title = if is_pre_vote {
        tr!(run, "Pre-votes for {candidate} in term {term}")
    } else {
        tr!(run, "Votes for {candidate} in term {term}")
    };
    let panel = Panel::new("votes", title, Figure::Comparison(comparison))
        .priority(PanelPriority::High)
        .key(Look::Solid(Tone::Leader), tr!(run, "✓ vote counted").to_owned())
        .note(tr!(run, "Voters compare last log entries: term, then index.").to_owned());
    if !latest.fired.is(&rules::WINS_ELECTION) {
        return Some(panel);
    }
    let count = latest.fired.argument("votes")?.render(run.language);
    let verdict = tr!(
        run,
        "{candidate} won term {term} with {count} vote counted"
            | "{candidate} won term {term} with {count} votes counted",
    );
    Some(panel.verdict(Tone::Success, verdict))
}

/// A server's response. It is checked if the candidate counted it. `latest` is the candidate's
/// victory or, until then, the start of its campaign.
fn row(run: &DiagramSource<'_>, node: NodeId, response: Option<&Step>, latest: &Step) -> Candidate {
    let last = response.and_then(|step| step.note.downcast_ref::<EntryId>());
    let grant = response.filter(|step| is_grant(&step.fired));
    let deadline = if latest.fired.is(&rules::WINS_ELECTION) { latest.event } else { u64::MAX };
    let is_counted = grant.is_some_and(|grant| {
        let replies = run.record.messages().filter(|sent| {
            (sent.from, sent.to) == (node, latest.node)
                && sent.sent_at >= grant.at
                && sent.arrived_by(deadline)
        });
        replies.map(|sent| sent.message.downcast_ref()).any(|message| match message {
            Some(Message::VoteResponse(reply) | Message::PreVoteResponse(reply)) => {
                reply.vote_granted
            }
            _ => false,
        })
    });
    let text = match response {
        None => tr!(run, "no reply").to_owned(),
        Some(step) if grant.is_none() || is_counted => vote(run, step),
        Some(_) => tr!(run, "yes, uncounted").to_owned(),
    };
    let fields =
        vec![names(last.map(|entry| entry.term)), names(last.map(|entry| entry.index)), text];
    Candidate::of(node, fields, is_counted || node == latest.node)
}

fn vote(run: &DiagramSource<'_>, step: &Step) -> String {
    if step.fired.is(&rules::REFUSES_SECOND_VOTE)
        && let Some(other) = step.fired.argument("other")
    {
        let other = other.render(run.language);
        return tr!(run, "no: voted for {other}");
    }
    match &step.fired {
        fired if is_grant(fired) => tr!(run, "granted").to_owned(),
        fired if fired.is(&rules::REFUSES_STALE_LOG) => tr!(run, "no: newer log").to_owned(),
        fired if fired.is(&rules::REFUSES_OLD_TERM) => tr!(run, "no: higher term").to_owned(),
        fired if fired.is(&rules::HEARS_LEADER) => tr!(run, "no: has leader").to_owned(),
        fired if fired.is(&rules::REFUSES_OUTSIDER) => tr!(run, "no: non-voter").to_owned(),
        fired if fired.is(&rules::AWAITS_LEASE) => tr!(run, "no: lease").to_owned(),
        _ => tr!(run, "own vote").to_owned(),
    }
}

pub(super) fn timers(run: &DiagramSource<'_>) -> Panel {
    let cluster = run.cluster::<Raft>();
    let longest = Settings::of(cluster.parameters).election_max;
    let columns = vec![
        ("term", tr!(run, "Term").to_owned()),
        ("vote", tr!(run, "Voted for").to_owned()),
        ("timer", tr!(run, "Election timer").to_owned()),
    ];
    let table = run.node_table(columns, &|node| {
        let disk = cluster.durable(node)?;
        let mut tiles = vec![
            Tile::new(Look::Plain, disk.current_term),
            Tile::new(Look::Plain, names(disk.voted_for)),
        ];
        // A leader uses this timer for CheckQuorum instead.
        if cluster.volatile(node).is_some_and(|server| !server.role.is_leader()) {
            let left = (run.timer)(node, Timer::Election.code());
            tiles.extend(left.map(|left| run.countdown(Tone::Request, left, longest)));
        }
        Some(tiles)
    });
    let latest = run.latest(&|step| {
        is_timeout_without_election(&step.fired) || step.fired.is(&rules::WINS_ELECTION)
    });
    let timeout = latest.filter(|step| is_timeout_without_election(&step.fired));
    Panel::new("timers", tr!(run, "Terms and timers").to_owned(), table).narrate(
        run,
        Tone::Request,
        timeout,
    )
}
