//! The narration and literature reference for each protocol rule.

quorate_core::rules! {
    HIGHEST(node) from "Garcia-Molina 1982, election" =
        "{node} has the highest ID, so it has no nodes to probe",
        "{node} 的编号最大，无需探测其他节点";
    HOLDS_ELECTION(node, higher) from "Garcia-Molina 1982, election" =
        "{node} starts an election and sends Election to {higher}",
        "{node} 发起选举，向 {higher} 发送 Election";
    ANSWERS(node, lower) from "Garcia-Molina 1982, election" =
        "{node} has a higher ID than {lower} and replies with Answer",
        "{node} 的编号比 {lower} 大，回复 Answer";
    GIVES_WAY(node, higher) from "Garcia-Molina 1982, election" =
        "{node} withdraws because {higher} has a higher ID and is alive",
        "编号更大的 {higher} 仍然存活，{node} 退出选举";
    TAKES_FOR_DOWN(node, missing) from "Garcia-Molina 1982, assumptions" =
        "{node} times out and marks {missing} as down",
        "{node} 等待超时，判定 {missing} 已宕机";
    TOO_LATE(node, higher) from "Garcia-Molina 1982, assumptions" marks Rollback =
        "{node} receives a late Answer from {higher}, which it has already marked as down",
        "{higher} 的 Answer 迟到，{node} 此前已判定 {higher} 宕机";
    HALTS(node, lower) from "Garcia-Molina 1982, election" =
        "{node} sends Halt to {lower} before taking over",
        "{node} 在接任协调者前，先向 {lower} 发送 Halt";
    IS_HALTED(node, higher) from "Garcia-Molina 1982, election" =
        "{node} suspends its work while {higher} takes over as coordinator",
        "{higher} 即将接任协调者，{node} 暂停工作";
    LEADS(node) from "Garcia-Molina 1982, election" marks Election =
        "{node} becomes the coordinator and notifies the nodes with lower IDs",
        "{node} 成为协调者，并通知编号更小的节点";
    FOLLOWS(node, coordinator) from "Garcia-Molina 1982, reorganization" =
        "{node} accepts {coordinator} as the coordinator",
        "{node} 承认 {coordinator} 为协调者";
    DOES_NOT_FOLLOW(node, other) from "Garcia-Molina 1982, reorganization" =
        "{node} ignores the Coordinator message from {other} because another election has started",
        "新的选举已经开始，{node} 忽略 {other} 的 Coordinator 消息";
    ALL_ACCEPTED(node) from "Garcia-Molina 1982, reorganization" =
        "{node} has received Accepted from all nodes and sends Ready",
        "{node} 已收到所有节点的 Accepted，于是发送 Ready";
    MISSES(node) from "Garcia-Molina 1982, timeout" =
        "{node} times out waiting for its coordinator's periodic check",
        "{node} 超时未收到协调者的定期检查消息";
    NO_RESULT(node) from "Garcia-Molina 1982, timeout" =
        "{node} times out waiting for a node with a higher ID to take over",
        "编号更大的节点迟迟没有接任，{node} 等待超时";
    FINDS_STRANGER(node, other) from "Garcia-Molina 1982, check" =
        "The coordinator {node} detects that {other} is not following it",
        "协调者 {node} 发现 {other} 没有跟随自己";
}
