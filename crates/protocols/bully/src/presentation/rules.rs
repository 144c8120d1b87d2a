//! The narration and literature reference for each protocol rule.

quorate_core::rules! {
    HIGHEST(node) from "Garcia-Molina 1982, election" =
        "{node} has the highest ID, so it has no nodes to probe";
    HOLDS_ELECTION(node, higher) from "Garcia-Molina 1982, election" =
        "{node} starts an election and sends Election to {higher}";
    ANSWERS(node, lower) from "Garcia-Molina 1982, election" =
        "{node} has a higher ID than {lower} and replies with Answer";
    GIVES_WAY(node, higher) from "Garcia-Molina 1982, election" =
        "{node} withdraws because {higher} has a higher ID and is alive";
    TAKES_FOR_DOWN(node, missing) from "Garcia-Molina 1982, assumptions" =
        "{node} times out and marks {missing} as down";
    TOO_LATE(node, higher) from "Garcia-Molina 1982, assumptions" marks Rollback =
        "{node} receives a late Answer from {higher}, which it has already marked as down";
    HALTS(node, lower) from "Garcia-Molina 1982, election" =
        "{node} sends Halt to {lower} before taking over";
    IS_HALTED(node, higher) from "Garcia-Molina 1982, election" is vote =
        "{node} suspends its work while {higher} takes over as coordinator";
    LEADS(node) from "Garcia-Molina 1982, election" marks Election =
        "{node} becomes the coordinator and notifies the nodes with lower IDs";
    FOLLOWS(node, coordinator) from "Garcia-Molina 1982, reorganization" is vote =
        "{node} accepts {coordinator} as the coordinator";
    DOES_NOT_FOLLOW(node, other) from "Garcia-Molina 1982, reorganization" =
        "{node} ignores the Coordinator message from {other} because another election has started";
    ALL_ACCEPTED(node) from "Garcia-Molina 1982, reorganization" =
        "{node} has received Accepted from all nodes and sends Ready";
    MISSES(node) from "Garcia-Molina 1982, timeout" =
        "{node} times out waiting for its coordinator's periodic check";
    NO_RESULT(node) from "Garcia-Molina 1982, timeout" =
        "{node} times out waiting for a node with a higher ID to take over";
    FINDS_STRANGER(node, other) from "Garcia-Molina 1982, check" =
        "The coordinator {node} detects that {other} is not following it";
}
