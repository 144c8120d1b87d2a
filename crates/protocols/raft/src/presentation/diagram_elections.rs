//! The diagrams of elections: one candidate's votes, and each server's vote and timer.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, Look, Note, Panel, PanelPriority, Step, Tile,
    names,
};
use quorate_core::{Argument, NodeId, RuleFired, TimerKind, Tone, tr};

use super::rules;
use crate::message::Message;
use crate::settings::Settings;
use crate::state::{Disk, EntryId, Raft, Role, Timer};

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

/// An election or a PreVote round.
#[derive(Clone, Copy, PartialEq)]
struct Campaign {
    candidate: NodeId,
    term: Argument,
    is_pre_vote: bool,
}

impl Campaign {
    fn started_in(step: &Step) -> Option<Self> {
        let is_pre_vote = step.fired.is(&rules::ASKS_FOR_PRE_VOTES);
        Some(Self { candidate: step.node, term: campaign_term(&step.fired)?, is_pre_vote })
    }

    /// The campaign that a server is running or that made it the leader, and whether it is still
    /// open. The selected server comes first, then the highest term, and then the most votes.
    fn current(run: &DiagramSource<'_>) -> Option<(Self, bool)> {
        let campaigns = run.nodes().filter_map(|candidate| {
            let (server, disk) = run.cluster::<Raft>().state(candidate)?;
            let (term, is_pre_vote, votes) = match server.role {
                Role::Follower => return None,
                Role::PreCandidate { votes } => (disk.current_term + 1, true, votes.len()),
                Role::Candidate { votes } => (disk.current_term, false, votes.len()),
                Role::Leader(_) => (disk.current_term, false, usize::MAX),
            };
            let rank = (Some(candidate) == run.selected, term, !is_pre_vote, votes);
            let campaign = Self { candidate, term: term.into(), is_pre_vote };
            Some((rank, (campaign, !server.role.is_leader())))
        });
        campaigns.max_by_key(|(rank, _)| *rank).map(|(_, current)| current)
    }

    /// The campaign that was last started or won.
    fn latest(run: &DiagramSource<'_>) -> Option<Self> {
        let latest = run.latest(&|step| {
            campaign_term(&step.fired).is_some() || step.fired.is(&rules::WINS_ELECTION)
        })?;
        let own = run.steps.iter().copied().filter(|step| step.node == latest.node);
        own.rev().find_map(Self::started_in)
    }
}

pub(super) fn votes(run: &DiagramSource<'_>) -> Option<Panel> {
    let (campaign, is_open) =
        Campaign::current(run).or_else(|| Some((Campaign::latest(run)?, false)))?;
    let Campaign { candidate, term, is_pre_vote } = campaign;
    let start = run.latest(&|step| Campaign::started_in(step) == Some(campaign));
    // A scenario can start with a leader that no election has produced.
    if start.is_none() && !is_open {
        return None;
    }
    let is_later = |step: &Step| start.is_some_and(|start| step.event >= start.event);
    let victory = run.latest(&|step| {
        step.node == candidate && step.fired.is(&rules::WINS_ELECTION) && is_later(step)
    });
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
        from == candidate && term == request.term.into() && is_later(step)
    };
    let responses: Vec<_> = run.steps.iter().copied().filter(|step| is_response(step)).collect();
    let voters = run.nodes().filter(|node| *node != candidate);
    let rows = [candidate].into_iter().chain(voters).map(|node| {
        // A duplicate request that arrives after the election did not affect it.
        let mut own = responses.iter().copied().filter(|step| step.node == node);
        let in_time = own.clone().rfind(|step| victory.is_none_or(|it| step.event < it.event));
        let step = if node == candidate { start } else { in_time.or_else(|| own.next()) };
        row(run, node, step, candidate, victory)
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
        .priority(PanelPriority::of_election(is_open))
        .past_unless(is_open)
        .key(Look::Solid(Tone::Leader), tr!(run, "✓ vote counted").to_owned())
        .note(tr!(run, "Voters compare last log entries: term, then index.").to_owned());
    let Some(victory) = victory else { return Some(panel) };
    let count = victory.fired.argument("votes")?.render(run.language);
    let verdict = tr!(
        run,
        "{candidate} won term {term} with {count} vote counted"
            | "{candidate} won term {term} with {count} votes counted",
    );
    Some(panel.verdict(Tone::Success, verdict))
}

/// A server's response. It is checked if the candidate counted it.
fn row(
    run: &DiagramSource<'_>,
    node: NodeId,
    response: Option<&Step>,
    candidate: NodeId,
    victory: Option<&Step>,
) -> Candidate {
    let last = response.and_then(|step| step.note.downcast_ref::<EntryId>());
    let grant = response.filter(|step| is_grant(&step.fired));
    let deadline = victory.map_or(u64::MAX, |step| step.event);
    let is_counted = grant.is_some_and(|grant| {
        let replies = run.record.messages().filter(|sent| {
            (sent.from, sent.to) == (node, candidate)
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
    Candidate::of(node, fields, is_counted || node == candidate)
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
