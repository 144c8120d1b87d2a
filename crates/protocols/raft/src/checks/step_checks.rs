//! The property checks that need only the current step, and no history.

use quorate_core::{NodeId, Text, phrase, text};

use crate::checks::monitor::{ServerChange, has_entry};
use crate::checks::properties::RaftCluster;
use crate::message::{AppendRequest, Message, VoteReply};
use crate::state::{Disk, Role};

/// Returns the term and the candidate if the message implies that its sender has voted.
pub(crate) const fn vote_in_message(
    from: NodeId,
    to: NodeId,
    message: &Message,
) -> Option<(u64, NodeId)> {
    match message {
        Message::VoteResponse(VoteReply { term, vote_granted: true, .. }) => Some((*term, to)),
        Message::RequestVote(request) | Message::RequestVoteInTransfer(request) => {
            Some((request.term, from))
        }
        _ => None,
    }
}

/// Checks that a server does not reject a candidate on the grounds that it has voted for, or is
/// following, that same candidate.
pub(crate) fn vote_not_withheld(from: NodeId, to: NodeId, message: &Message) -> Option<Text> {
    let (Message::VoteResponse(reply) | Message::PreVoteResponse(reply)) = message else {
        return None;
    };
    (*reply.preferred_server == Some(to)).then(|| {
        text!(
            "{node} rejected a vote request from {candidate}, although it was following \
             {candidate} or had already voted for it",
            node = from,
            candidate = to
        )
    })
}

/// Checks that a transfer target skips PreVote. An election timeout clears the `leader` field, so a
/// pre-candidate that still has this field set must be a transfer target.
pub(crate) fn transfer_target_skips_pre_vote(
    node: NodeId,
    cluster: &RaftCluster<'_>,
) -> Option<Text> {
    let server = cluster.volatile(node)?;
    let leader = server.leader.filter(|_| matches!(server.role, Role::PreCandidate { .. }))?;
    Some(text!("{node} requests pre-votes although {leader} is transferring leadership to it"))
}

/// Checks that a leader's log only grows.
pub(crate) fn check_append_only(change: &ServerChange<'_>) -> Option<Text> {
    let index = change.leader_truncated?;
    let term = change.disk.current_term;
    Some(text!(
        "{node} removed entry {index} from its own log while it was the leader of term {term}",
        node = change.node
    ))
}

/// Checks that `lastApplied <= commitIndex <= lastLogIndex` and that the terms in a log never
/// decrease. Also checks that the current term never decreases, and that a persisted term survives
/// a restart.
pub(crate) fn check_ordering(change: &ServerChange<'_>) -> Option<Text> {
    let node = change.node;
    if let Some((message, before, after)) = change.regression {
        return Some(message.with([node.into(), before.into(), after.into()]));
    }
    if change.first_new_index.is_none() && change.new_commit_index.is_none() {
        return None;
    }
    let disk = change.disk;
    if let Some(from) = change.first_new_index {
        let mut before = disk.term_at(from - 1).unwrap_or(0);
        for index in from..=disk.last_index() + 1 {
            let term = disk.term_at(index).unwrap_or(disk.current_term);
            if term < before {
                return Some(text!(
                    "{node} has an entry from term {before}, but its current term or the term of a \
                     later entry is only {after}",
                    after = term
                ));
            }
            before = term;
        }
    }
    let server = change.server?;
    let applied = server.last_applied;
    let commit = server.commit_index;
    let last = disk.last_index();
    if disk.compacted.index > applied {
        let arguments = [node.into(), disk.compacted.index.into(), applied.into()];
        return Some(
            phrase!(
                "{node} compacted its log up to index {index}, but has applied entries only up to \
                 index {applied}",
                node,
                index,
                applied
            )
            .with(arguments),
        );
    }
    let is_ordered = applied <= commit && commit <= last;
    let arguments = [node.into(), applied.into(), commit.into(), last.into()];
    (!is_ordered).then(|| {
        phrase!(
            "{node}'s indexes are out of order: lastApplied {applied}, commitIndex {commit}, last \
             log index {last}",
            node,
            applied,
            commit,
            last
        )
        .with(arguments)
    })
}

/// Checks that a server has persisted its vote before it sends the vote, and has persisted entries
/// before it acknowledges them.
pub(crate) fn persist_before_send(
    from: NodeId,
    to: NodeId,
    message: &Message,
    cluster: &RaftCluster<'_>,
) -> Option<Text> {
    let is_durable = |predicate: &dyn Fn(&Disk) -> bool| cluster.image(from).is_some_and(predicate);
    if let Some((term, candidate)) = vote_in_message(from, to, message) {
        let is_persisted = is_durable(&|disk| {
            disk.current_term > term
                || (disk.current_term == term && disk.voted_for == Some(candidate))
        });
        return (!is_persisted).then(|| {
            text!("{node} sent its vote for term {term} before persisting it", node = from)
        });
    }
    match *message {
        Message::AppendOk { term, match_index } => {
            // Compare terms as well, because a conflicting suffix may have the same length.
            let sender_disk = cluster.durable(from).filter(|disk| disk.current_term == term);
            let entry = sender_disk.and_then(|disk| disk.term_at(match_index));
            let is_persisted = is_durable(&|disk| {
                disk.current_term > term
                    || disk.last_index() >= match_index
                        && entry.is_none_or(|entry| has_entry(Some(disk), match_index, entry))
            });
            (!is_persisted).then(|| {
                text!(
                    "{node} acknowledged entry {index} before persisting it",
                    node = from,
                    index = match_index
                )
            })
        }
        // A leader sends AppendEntries without waiting for the disk. Its term must already be
        // durable, because it persisted the term when it voted for itself.
        Message::AppendEntries(AppendRequest { term, .. }) => {
            let is_persisted = is_durable(&|disk| disk.current_term >= term);
            (!is_persisted).then(|| {
                text!(
                    "{node} acts as the leader of term {term} without having persisted that term",
                    node = from
                )
            })
        }
        _ => None,
    }
}

/// If PreVote is enabled, checks that a candidate has won a pre-vote for its term. Other servers
/// may enter a term only after a candidate has started it.
pub(crate) fn pre_vote_quorum(change: &ServerChange<'_>) -> Option<Text> {
    Some(text!(
        "{node} entered term {term} although no server won a pre-vote for it",
        node = change.node,
        term = change.term_without_pre_vote?
    ))
}

/// Checks that the target of TimeoutNow has persisted the leader's last entry, and therefore its
/// entire log.
pub(crate) fn transfer_target_is_ready(
    leader: NodeId,
    target: NodeId,
    message: &Message,
    cluster: &RaftCluster<'_>,
) -> Option<Text> {
    let Message::TimeoutNow { term } = *message else { return None };
    let disk_in_term = |node| cluster.durable(node).filter(|disk| disk.current_term == term);
    let (disk, _) = disk_in_term(leader).zip(disk_in_term(target))?;
    let is_ready = has_entry(cluster.image(target), disk.last_index(), disk.last_term());
    (!is_ready).then(|| {
        text!(
            "{node} is transferring leadership to {next}, whose log is behind",
            node = leader,
            next = target
        )
    })
}

/// Checks that a leader appends no entries during a leadership transfer.
pub(crate) fn no_append_in_transfer(change: &ServerChange<'_>) -> Option<Text> {
    let Role::Leader(leadership) = &change.server?.role else { return None };
    Some(text!(
        "{node} is transferring leadership to {next}, whose log is behind",
        node = change.node,
        next = leadership.transfer_target?
    ))
}
