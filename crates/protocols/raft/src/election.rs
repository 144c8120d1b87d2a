//! Terms (§5.1), leader election (§5.2) and the election restriction (§5.4.1).

use quorate_core::{Cx, NodeId, NodeSet, Phrase, Unhashed, phrase};

use crate::bugs;
use crate::extensions::multicast::multicast;
use crate::message::{Message, VoteReply, VoteRequest};
use crate::presentation::rules;
use crate::settings::Settings;
use crate::state::configuration::intersection;
use crate::state::extensions::MemberStatus;
use crate::state::{Disk, Raft, Role, Timer};

// All servers.

impl Raft {
    /// Adopts a higher term from any request or response, and converts to follower (§5.1).
    pub(crate) fn observe_term(&mut self, term: u64, cx: &mut Cx<'_, Self>) {
        if term <= cx.durable().current_term {
            return;
        }
        let disk = cx.durable_mut();
        disk.current_term = term;
        disk.voted_for = None;
        self.leader = None;
        cx.rule(&rules::SEES_HIGHER_TERM, [cx.me.into(), term.into()]);
        self.become_follower(cx);
    }

    /// Becomes a follower. A candidate's election timer keeps running.
    pub(crate) fn become_follower(&mut self, cx: &mut Cx<'_, Self>) {
        if let Role::Leader(leadership) = std::mem::take(&mut self.role) {
            cx.rule(&rules::STEPS_DOWN, [cx.me.into()]);
            self.report_dropped_commands(&leadership, cx); // Extension.
            cx.cancel_timer(Timer::Heartbeat);
            reset_election_timer(cx);
        }
    }
}

/// Resets the election timer to a random duration, which makes split votes rare (§5.2).
pub(crate) fn reset_election_timer(cx: &mut Cx<'_, Raft>) {
    let Settings { election_min, election_max, .. } = Settings::of(cx);
    let mut timeout = election_min..=election_max.max(election_min);
    if cx.bug(bugs::NO_RANDOM_TIMEOUT) {
        timeout = election_min..=election_min;
    }
    cx.set_timer(Timer::Election, timeout);
}

// Followers and candidates.

impl Raft {
    /// A follower starts an election when its timeout elapses, and a candidate starts another.
    /// Granting a vote or receiving AppendEntries from the leader postpones the timeout.
    pub(crate) fn on_election_timeout(&mut self, cx: &mut Cx<'_, Self>) {
        self.leader = None;
        if self.skip_disruptive_election(cx) || self.try_start_pre_vote(cx) {
            return;
        }
        self.start_election(phrase!("times out"), cx);
    }

    pub(crate) fn start_election(&mut self, reason: &'static Phrase<0>, cx: &mut Cx<'_, Self>) {
        let request = self.become_candidate(cx);
        cx.rule(&rules::STARTS_ELECTION, [cx.me.into(), request.term.into(), reason.into()]);
        self.request_votes(Message::RequestVote(request), cx);
    }

    /// Increments `currentTerm`, votes for itself and resets the election timer.
    pub(crate) fn become_candidate(&mut self, cx: &mut Cx<'_, Self>) -> VoteRequest {
        debug_assert!(!self.role.is_leader(), "a leader does not campaign");
        let request = request_for_next_term(cx);
        cx.durable_mut().current_term = request.term;
        cx.durable_mut().voted_for = Some(cx.me);
        self.role = Role::Candidate { votes: NodeSet::default() };
        self.leader = None;
        reset_election_timer(cx);
        request
    }

    /// Sends RequestVote to all other servers. The candidate's own vote counts only once it is
    /// durable, so the candidate sends itself a response, which arrives after the disk write.
    pub(crate) fn request_votes(&self, request: Message, cx: &mut Cx<'_, Self>) {
        multicast(self.other_voters(cx.me), request, cx);
        cx.send(cx.me, Message::VoteResponse(VoteReply::new(cx.durable().current_term, true)));
    }

    /// Counts a vote. A candidate with votes from a majority becomes the leader.
    pub(crate) fn on_vote_response(
        &mut self,
        voter: NodeId,
        reply: VoteReply,
        cx: &mut Cx<'_, Self>,
    ) {
        self.observe_term(reply.term, cx);
        let Role::Candidate { votes } = self.role else { return };
        if reply.term != cx.durable().current_term || !reply.vote_granted {
            return;
        }
        let votes = votes.with(voter);
        self.role = Role::Candidate { votes };
        if self.is_quorum(votes, cx) {
            let count = intersection(votes, self.configurations.latest.all_voters()).len();
            cx.rule(&rules::WINS_ELECTION, [cx.me.into(), reply.term.into(), count.into()]);
            cx.cancel_timer(Timer::Election);
            self.become_leader(cx);
        }
    }

    /// On AppendEntries from the current leader, a candidate converts to follower, and the election
    /// timer restarts.
    pub(crate) fn follow(&mut self, leader: NodeId, cx: &mut Cx<'_, Self>) {
        if !matches!(self.role, Role::Follower) {
            cx.rule(&rules::YIELDS, [cx.me.into(), leader.into()]);
            self.become_follower(cx);
        }
        if cx.bug(bugs::CLEARS_VOTE) && cx.durable().voted_for.is_some() {
            cx.durable_mut().voted_for = None;
        }
        self.leader = Some(leader);
        self.record_leader_contact(cx); // Extension.
        reset_election_timer(cx);
    }
}

pub(crate) fn request_for_next_term(cx: &Cx<'_, Raft>) -> VoteRequest {
    let disk = cx.durable();
    let term = disk.current_term.saturating_add(1);
    VoteRequest { term, last_log_index: disk.last_index(), last_log_term: disk.last_term() }
}

// The receiver of RequestVote.

impl Raft {
    pub(crate) fn on_request_vote(
        &mut self,
        candidate: NodeId,
        request: VoteRequest,
        cx: &mut Cx<'_, Self>,
    ) {
        self.observe_term(request.term, cx);
        let reply = self.decide_vote(candidate, request, cx);
        if reply.vote_granted {
            cx.rule(&rules::GRANTS_VOTE, [cx.me.into(), candidate.into(), request.term.into()]);
            if cx.durable().voted_for.is_none() {
                cx.durable_mut().voted_for = Some(candidate);
            }
            if self.role.is_follower() {
                reset_election_timer(cx);
            }
        }
        if cx.bug(bugs::DENIAL_RESETS_TIMER) && !reply.vote_granted && self.role.is_follower() {
            reset_election_timer(cx);
        }
        cx.send(candidate, Message::VoteResponse(reply));
    }

    /// Applies the two numbered rules. Changes no state, so that PreVote can use them too.
    pub(crate) fn decide_vote(
        &self,
        candidate: NodeId,
        request: VoteRequest,
        cx: &mut Cx<'_, Self>,
    ) -> VoteReply {
        let (me, term) = (cx.me, request.term);
        let Disk { current_term, voted_for, .. } = *cx.durable();

        // 1. Deny the vote if term < currentTerm (§5.1).
        if term < current_term {
            cx.rule(&rules::REFUSES_OLD_TERM, [me.into(), term.into(), current_term.into()]);
            return denial(None, cx);
        }

        // 2. Grant it if this server has voted for no other candidate in that term (§5.2) ...
        let mut rival = voted_for.filter(|server| *server != candidate);
        if cx.bug(bugs::DENIES_REPEATED_VOTE) {
            rival = voted_for;
        }
        if term == current_term
            && let Some(rival) = rival
        {
            let arguments = [me.into(), candidate.into(), rival.into(), term.into()];
            cx.rule(&rules::REFUSES_SECOND_VOTE, arguments);
            return denial(Some(rival), cx);
        }
        // ... and the candidate's log is at least as up-to-date as its own (§5.4.1).
        if !is_up_to_date(request, cx) {
            cx.rule(&rules::REFUSES_STALE_LOG, [me.into(), candidate.into()]);
            return denial(None, cx);
        }
        if cx.bug(bugs::LEARNER_DENIES_VOTE) && self.member_status != MemberStatus::Voter {
            // An entry that this server still lacks may have made it a voter (thesis §4.1).
            return denial(None, cx);
        }
        VoteReply::new(term, true)
    }
}

/// Compares the candidate's log with this server's: first by the last term, then by length.
pub(crate) fn is_up_to_date(request: VoteRequest, cx: &Cx<'_, Raft>) -> bool {
    let VoteRequest { last_log_term, last_log_index, .. } = request;
    let own = cx.durable().last_id();
    let mut is_up_to_date = (last_log_term, last_log_index) >= (own.term, own.index);
    if cx.bug(bugs::COMPARES_LOG_LENGTH_ONLY) {
        is_up_to_date = last_log_index >= own.index;
    }
    if cx.bug(bugs::NO_LOG_CHECK) {
        is_up_to_date = true;
    }
    is_up_to_date
}

pub(crate) const fn denial(rival: Option<NodeId>, cx: &Cx<'_, Raft>) -> VoteReply {
    let term = cx.durable().current_term;
    VoteReply { term, vote_granted: false, preferred_server: Unhashed(rival) }
}
