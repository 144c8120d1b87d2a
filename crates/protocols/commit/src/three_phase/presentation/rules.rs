//! The event log message and literature reference for each three-phase commit rule.

quorate_core::rules! {
    PRECOMMITS(node, number, voters) from "Skeen 1981, three-phase commit" =
        "{node} has Yes votes from {voters} and sends PreCommit for transaction {number}";
    LOGS_ATTEMPT(node, number, decision) from "Keidar and Dolev 1995, Last_Attempt" is vote =
        "{node} logs a pre{decision} for transaction {number} and acknowledges it";
    DECIDES(node, number, decision, sites) from "Keidar and Dolev 1995, quorum" marks Commit =
        "{node} decides to {decision} transaction {number} because {sites} logged the \
         pre{decision}";
    PRESUMES_ABORT(node, number) from "Quorate; cf. Bernstein et al. ch. 7, recovery"
        marks Rollback =
        "{node} aborts transaction {number} because its log has no precommit";
    TAKES_OVER(node, number, ballot) from "Keidar and Dolev 1995, recovery" is candidacy =
        "{node} takes over transaction {number} with ballot {ballot} and requests every node's \
         state";
    REPORTS_STATE(node, leader, ballot) from "Keidar and Dolev 1995, Last_Elected" is vote =
        "{node} joins ballot {ballot} and reports its state to {leader}";
    REJECTS(node, ballot, joined) from "Keidar and Dolev 1995, Last_Elected" =
        "{node} rejects ballot {ballot} because it has joined ballot {joined}";
    RESUMES_ATTEMPT(node, sites, decision) from "Keidar and Dolev 1995, recovery" is adoption =
        "{node} re-proposes a pre{decision}, the most recent proposal in the replies from a \
         majority ({sites})";
    PREABORTS(node, sites, decision) from "Keidar and Dolev 1995, recovery" is adoption =
        "{node} starts a pre{decision}: {sites} form a majority and none has precommitted, so no \
         node can have committed";
}
