//! The event log message and literature reference for each Paxos Commit rule.

quorate_core::rules! {
    ACCEPTS_VOTE(node, voter, voters) from "PaxosCommit.tla, Phase2b" =
        "Acceptor {node} stores {voter}'s Yes vote (votes so far: {voters})";
    TAKES_OVER(node, number, ballot, acceptors) from "PaxosCommit.tla, Phase1a" is candidacy =
        "{node} takes over transaction {number} with ballot {ballot} and asks {acceptors} for the \
         votes they have accepted";
    PROMISES(node, ballot) from "PaxosCommit.tla, Phase1b" is vote =
        "{node} promises ballot {ballot} and reports the votes it has accepted";
    REJECTS(node, ballot, promised) from "PaxosCommit.tla, Phase1b and Phase2b" =
        "{node} rejects ballot {ballot} because it has promised ballot {promised}";
    PROPOSES_PREPARED(node, acceptors) from "PaxosCommit.tla, Phase2a" is adoption =
        "{node} learns from {acceptors} that every participant voted Yes, and re-proposes those \
         votes";
    PROPOSES_ABORTED(node, acceptors, missing) from "PaxosCommit.tla, Phase2a" is adoption =
        "{node} proposes Abort because the replies from {acceptors} contain no Yes vote from \
         {missing}";
    ACCEPTS(node, ballot) from "PaxosCommit.tla, Phase2b" is vote =
        "{node} accepts the votes proposed in ballot {ballot}";
    DECIDES(node, number, decision, acceptors) from "PaxosCommit.tla, Decide" marks Commit =
        "{node} decides to {decision} transaction {number} because {acceptors} accepted the \
         proposed votes";
}
