//! The event log message and literature reference for each two-phase commit rule.

quorate_core::rules! {
    COMMITS(node, number, voters) from "Bernstein et al. ch. 7, two-phase commit" marks Commit =
        "{node} has Yes votes from {voters} and logs a commit record for transaction {number}";
    ENDS(node, number) from "Bernstein et al. ch. 7, garbage collection" =
        "{node} logs an end record for transaction {number} because all participants have \
         acknowledged the decision";
    PRESUMES_ABORT(node, number) from "Bernstein et al. ch. 7, recovery" marks Rollback =
        "{node} aborts transaction {number} because its log has no commit record";
    DECIDES_HEURISTICALLY(node, number, decision) from "X/Open XA, heuristic completion"
        marks Rollback =
        "{node} makes a heuristic decision to {decision} transaction {number} and releases its \
         lock";
    IS_NOT_IN_DOUBT(node) from "X/Open XA, heuristic completion" =
        "{node} ignores the command, which applies only to a participant that is awaiting a \
         decision";
    FINDS_MISMATCH(node, number, decision) from "X/Open XA, heuristic completion" =
        "{node} cannot {decision} transaction {number} because it has already made the opposite \
         decision";
    ASKS_COORDINATOR(node, number) from "Bernstein et al. ch. 7, timeout actions" =
        "{node} requests the decision on transaction {number} from the coordinator";
}
