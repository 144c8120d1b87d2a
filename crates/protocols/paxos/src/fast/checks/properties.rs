//! The properties of Fast Paxos, named as in Lamport's paper and its TLA+ specification. Each check
//! is incremental and covers only the latest observation.

use quorate_core::time::{SECOND, Tick};
use quorate_core::{
    Cluster, NodeId, NodeSet, Observation, Outcome, Parameters, Phrase, PropertyReport, Status,
    Text, phrase, text,
};

use crate::basic::message::short_label;
use crate::fast::checks::monitor::Monitor;
use crate::fast::round::Round;
use crate::fast::settings::{Recovery, Settings};
use crate::fast::{FastPaxos, Message, Proposal, Tally};

type FastPaxosObservation<'a> = Observation<'a, FastPaxos>;
type FastPaxosCluster<'a> = Cluster<'a, FastPaxos>;

quorate_core::properties! {
    QUORUM_REQUIREMENT = always "QuorumRequirement"
        from "Fast Paxos §3.1, Quorum Requirement; §3.4.1":
        "The quorum sizes in use ensure that any two quorums intersect, and that any three quorums \
         intersect if two of them are fast.";
    NONTRIVIALITY = always "Nontriviality" from "Fast Paxos §2.1":
        "Acceptors vote only for values that a client has proposed.";
    ONE_VOTE = always "OneVote" from "Fast Paxos §3.1":
        "An acceptor votes at most once per round, and never in a round below one that it has \
         promised.";
    O4_UNIQUE = always "O4Unique" from "Fast Paxos §3.1, Figure 2":
        "The value selection rule finds at most one value that may have been chosen.";
    CP = always "CP" from "Fast Paxos §2.2.2, CP(v, i)":
        "If a value receives a vote, no other value has been or can be chosen in an earlier round.";
    SAME_RECOVERY = always "SameRecovery" from "Fast Paxos §3.4.2":
        "In uncoordinated recovery, all acceptors vote for the same value.";
    CONSISTENCY = always "Consistency" from "Fast Paxos §2.1":
        "At most one value is ever chosen or learned.";
    PROGRESS = eventually "Progress" from "Fast Paxos §3.3"
        pending ClientRequest within progress_deadline:
        "While a classic quorum that includes a coordinator is up and connected, eventually a node \
         learns the chosen value or every waiting client gets a response.";
    ALL_LEARNERS_NOTIFIED = eventually "EveryoneIsTold" from "Fast Paxos §2.4.1, §3.3"
        pending Explicit within announcement_deadline:
        "Nodes that have learned the chosen value keep announcing it as long as some running node \
         has not learned it.";
    CHOSEN_FAST = sometimes "ChosenFast" from "Fast Paxos §3.1":
        "A value is chosen in a fast round.";
    CHOSEN_AFTER_COLLISION = sometimes "ChosenAfterCollision" from "Fast Paxos §3.2":
        "After a collision, a value is chosen in a later round.";
    #[allow(dead_code, reason = "the host reports halts")]
    NO_ERRORS = always "NoErrors" from "Quorate":
        "No node halts on a failed assertion.";
}

/// The deadline for an announcement. It spans several announcement intervals, because clocks can
/// run at different rates.
fn announcement_deadline(parameters: &Parameters, _nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    settings.retry_max.max(settings.retry_min) * 4 + SECOND
}

/// The liveness deadline. It allows about 20 rounds, which is enough for random backoff to let one
/// coordinator finish.
fn progress_deadline(parameters: &Parameters, _nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    settings.retry_max.max(settings.retry_min) * 20 + 2 * SECOND
}

impl quorate_core::PropertyMonitor<FastPaxos> for Monitor {
    fn observe(
        &mut self,
        observation: &FastPaxosObservation<'_>,
        nodes: &FastPaxosCluster<'_>,
        report: &mut PropertyReport,
    ) {
        self.record(observation, nodes);
        self.check_votes(report);
        match *observation {
            Observation::Stepped { node } => {
                report.check(QUORUM_REQUIREMENT, check_quorum_requirement(node, nodes));
                report.check(O4_UNIQUE, check_o4_unique(node, nodes));
            }
            Observation::Delivered { .. } => {
                report.check(CONSISTENCY, self.check_consistency());
                report.reached(PROGRESS);
            }
            Observation::Replied { outcome: Outcome::Done(_), .. } => report.reached(PROGRESS),
            Observation::Sent { to, message: Message::Chosen { .. }, .. }
                if self.unnotified_nodes.contains(to) =>
            {
                self.unnotified_nodes = self.unnotified_nodes.without(to);
                // If a node still has not learned the value, the next observation marks the
                // property as pending again.
                if self.unnotified_nodes.is_empty() {
                    report.reached(ALL_LEARNERS_NOTIFIED);
                }
                return;
            }
            _ => {}
        }
        self.check_announcements(nodes, report);
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &Cluster<'_, FastPaxos>,
    ) -> Option<&'static Phrase<0>> {
        let mut settings = cluster.node_parameters().map(Settings::of);
        (property == SAME_RECOVERY
            && settings.all(|settings| settings.recovery != Recovery::Uncoordinated))
        .then_some(phrase!("uncoordinated recovery is disabled"))
    }
}

impl Monitor {
    /// Checks new votes.
    fn check_votes(&self, report: &mut PropertyReport) {
        report.check(NONTRIVIALITY, self.check_nontriviality());
        report.check(ONE_VOTE, self.check_one_vote());
        report.check(ONE_VOTE, self.check_promises_kept());
        report.check(CP, self.check_votes_safe());
        report.check(SAME_RECOVERY, self.check_same_recovery());
        if !self.changes.chosen.is_empty() {
            report.check(CONSISTENCY, self.check_consistency());
        }
        if self.changes.chosen.iter().any(|chosen| chosen.round.is_fast) {
            report.reached(CHOSEN_FAST);
        }
        let is_split = |(_, votes): (Round, &Tally)| votes.len() > 1;
        if self.changes.chosen.iter().any(|chosen| self.votes.before(chosen.round).any(is_split)) {
            report.reached(CHOSEN_AFTER_COLLISION);
        }
    }

    /// Checks that only proposed values receive votes.
    fn check_nontriviality(&self) -> Option<Text> {
        let mut votes = self.changes.votes.iter();
        let (acceptor, vote) =
            votes.find(|(_, vote)| !self.proposed_values.contains(&vote.value))?;
        Some(text!(
            "{node} voted for value {value}, which no client proposed",
            node = *acceptor,
            value = short_label(&vote.value.operation)
        ))
    }

    /// Checks that each acceptor votes at most once per round.
    fn check_one_vote(&self) -> Option<Text> {
        let is_double_vote = |(acceptor, vote): &&(NodeId, Proposal)| {
            let votes = self.votes.for_round(vote.round).into_iter().flat_map(Tally::iter);
            votes.filter(|(_, voters)| voters.contains(*acceptor)).count() > 1
        };
        let (acceptor, vote) = self.changes.votes.iter().find(is_double_vote)?;
        Some(text!(
            "{node} voted for two values in round {round}",
            node = *acceptor,
            round = vote.round.argument()
        ))
    }

    /// Checks that no acceptor votes in a round below one that it has promised. Observations 2 and
    /// 3 of the paper rely on this.
    fn check_promises_kept(&self) -> Option<Text> {
        for &(node, vote) in &self.changes.votes {
            if let Some(&promised) = self.reported_rounds.get(&node)
                && vote.round.number < promised
            {
                return Some(text!(
                    "{node} voted in round {round} after promising round {promised}",
                    round = vote.round.argument()
                ));
            }
        }
        None
    }

    /// Checks that every vote is safe in its round. A new vote in a lower round or the loss of a
    /// promise can make existing votes unsafe, so either one triggers a recheck.
    fn check_votes_safe(&self) -> Option<Text> {
        let first = Round { number: 0, is_fast: false };
        let rounds = self.changes.votes.iter().map(|(_, vote)| vote.round);
        let lowest = if self.changes.promise_decreased { Some(first) } else { rounds.min() };
        let vote = self.votes.proposals_from(lowest?).find(|vote| !self.is_safe(vote))?;
        Some(text!(
            "value {value} received a vote in round {round}, but another value has been or can be \
             chosen in an earlier round",
            round = vote.round.argument(),
            value = short_label(&vote.value.operation)
        ))
    }

    /// Checks that all votes in an uncoordinated recovery round are for the same value.
    fn check_same_recovery(&self) -> Option<Text> {
        let has_split_vote = |(_, Proposal { round, .. }): &&(NodeId, Proposal)| {
            let votes = self.votes.for_round(*round);
            round.is_uncoordinated() && votes.is_some_and(|votes| votes.len() > 1)
        };
        let (_, vote) = self.changes.votes.iter().find(has_split_vote)?;
        Some(text!(
            "acceptors voted for different values in uncoordinated recovery round {round}",
            round = vote.round.argument()
        ))
    }

    /// Checks that at most one value is chosen or learned.
    fn check_consistency(&self) -> Option<Text> {
        let [first, second, ..] = self.decided_values.as_slice() else { return None };
        Some(
            phrase!("two values were chosen or learned: {first} and {second}", first, second)
                .with([first, second].map(|value| short_label(&value.operation))),
        )
    }

    /// Checks that Chosen is sent to every node that has not learned the value. The message does
    /// not have to arrive.
    fn check_announcements(&mut self, nodes: &FastPaxosCluster<'_>, report: &mut PropertyReport) {
        let running = nodes.nodes().filter(|node| nodes.status(*node) == Status::Up);
        let has_learned = |node: &NodeId| {
            nodes.volatile(*node).is_some_and(|state| state.learner.learned().is_some())
        };
        let running: NodeSet = running.collect();
        let informed: NodeSet = running.iter().filter(has_learned).collect();
        let uninformed = if informed.is_empty() { informed } else { running.difference(informed) };
        let was_pending = !self.unnotified_nodes.is_empty();
        let remaining: NodeSet =
            uninformed.iter().filter(|node| self.unnotified_nodes.contains(*node)).collect();
        self.unnotified_nodes = if remaining.is_empty() { uninformed } else { remaining };
        if was_pending == self.unnotified_nodes.is_empty() {
            report.reached_or_pending(ALL_LEARNERS_NOTIFIED, was_pending);
        }
    }
}

/// Checks the paper's Quorum Requirement against the quorum sizes that a node loaded at startup.
fn check_quorum_requirement(node: NodeId, nodes: &FastPaxosCluster<'_>) -> Option<Text> {
    let quorums = nodes.volatile(node)?.quorums;
    quorums.violated_requirement()?;
    let sizes = [quorums.nodes.into(), quorums.classic.into(), quorums.fast.into()];
    Some(
        phrase!(
            "quorum sizes of {classic} (classic) and {fast} (fast) are too small for {count} \
             acceptor"
                | "quorum sizes of {classic} (classic) and {fast} (fast) are too small for {count} \
                   acceptors",
            count,
            classic,
            fast
        )
        .with(sizes),
    )
}

/// Checks that value selection finds at most one value that may have been chosen.
fn check_o4_unique(node: NodeId, nodes: &FastPaxosCluster<'_>) -> Option<Text> {
    let selection = nodes.volatile(node)?.selection.as_ref()?;
    let [first, second, ..] = selection.choosable_values.as_slice() else { return None };
    let [first, second] = [first, second].map(|value| short_label(&value.operation));
    Some(text!("{node} found two values that may have been chosen: {first} and {second}"))
}
