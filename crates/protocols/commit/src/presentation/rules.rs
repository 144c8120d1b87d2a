//! The event log messages and literature references for the rules that all three protocols share.

quorate_core::rules! {
    BEGINS(node, number, operation) from "Bernstein et al. ch. 7, voting" =
        "{node} begins transaction {number} ({operation}) as a bank transfer and sends Prepare to \
         all participants";
    REFUSES_OVERDRAFT(node, operation) from "Bernstein et al. ch. 7, voting" =
        "{node} rejects {operation} because the balance would be out of range";
    VOTES_YES(node, number) from "Bernstein et al. ch. 7, voting" =
        "{node} locks its account, logs transaction {number} as prepared and votes Yes";
    VOTES_NO(node, number, amount, balance) from "Bernstein et al. ch. 7, voting" =
        "{node} votes No and aborts transaction {number} because its balance of {balance} cannot \
         cover a debit of {amount}";
    WAITS_FOR_LOCK(node, number, holder) from "Bernstein et al. ch. 7, blocking" =
        "{node} defers its vote on transaction {number} because transaction {holder} holds the \
         lock";
    ABORTS_ON_VETO(node, number, voter) from "Bernstein et al. ch. 7, AC3" marks Rollback =
        "{node} aborts transaction {number} because {voter} voted No";
    MISSES_VOTES(node, number, missing)
        from "Bernstein et al. ch. 7, timeout actions" marks Rollback =
        "{node} aborts transaction {number} because it has not received a vote from {missing}";
    LEARNS(node, sender, number, decision) from "Bernstein et al. ch. 7, decision" =
        "{node} learns the decision on transaction {number} from {sender}: {decision}";
    ASKS_EVERYBODY(node, number) from "Bernstein et al. ch. 7, cooperative termination" =
        "{node} requests the decision on transaction {number} from all other nodes";
    TELLS(node, requester, number, decision)
        from "Bernstein et al. ch. 7, cooperative termination" =
        "{node} sends the decision on transaction {number} to {requester}: {decision}";
    ABORTS_UNPREPARED(node, number)
        from "Bernstein et al. ch. 7, cooperative termination" marks Rollback =
        "{node} aborts transaction {number} because its log has no record of it";
    IS_BLOCKED(node, number) from "Bernstein et al. ch. 7, blocking" marks Rollback =
        "{node} is blocked and keeps its lock because it has not learned the outcome of \
         transaction {number}";
    DECIDES_ALONE(node, number, decision) from "Simplified termination by timeouts" marks Rollback =
        "{node} times out and unilaterally decides to {decision} transaction {number}";
    RECOVERS(node, number) from "Bernstein et al. ch. 7, recovery" =
        "{node} finds transaction {number} in its log with no decision";
}
