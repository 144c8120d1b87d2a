//! The event log message and literature reference for each three-phase commit rule.

quorate_core::rules! {
    PRECOMMITS(node, number, voters) from "Skeen 1981, three-phase commit" =
        "{node} has Yes votes from {voters} and sends PreCommit for transfer {number}",
        "{node} 收到 {voters} 的赞成票，为 {number} 号转账发送 PreCommit";
    LOGS_ATTEMPT(node, number, decision) from "Keidar and Dolev 1995, Last_Attempt" =
        "{node} logs a pre{decision} for transfer {number} and acknowledges it",
        "{node} 写入 {number} 号转账的预{decision}记录，并回复确认";
    DECIDES(node, number, decision, sites) from "Keidar and Dolev 1995, quorum" marks Commit =
        "{node} decides to {decision} transfer {number} because {sites} logged the pre{decision}",
        "{sites} 都已预{decision}，{node} 决定{decision} {number} 号转账";
    TAKES_OVER(node, number, ballot) from "Keidar and Dolev 1995, recovery" =
        "{node} takes over transfer {number} with ballot {ballot} and requests every node's state",
        "{node} 以提案编号 {ballot} 接管 {number} 号转账，查询所有节点的状态";
    REPORTS_STATE(node, leader, ballot) from "Keidar and Dolev 1995, Last_Elected" =
        "{node} joins ballot {ballot} and reports its state to {leader}",
        "{node} 加入编号为 {ballot} 的轮次，向 {leader} 报告自己的状态";
    REJECTS(node, ballot, joined) from "Keidar and Dolev 1995, Last_Elected" =
        "{node} rejects ballot {ballot} because it has joined ballot {joined}",
        "{node} 已加入编号为 {joined} 的轮次，拒绝编号为 {ballot} 的请求";
    RESUMES_ATTEMPT(node, sites, decision) from "Keidar and Dolev 1995, recovery" =
        "{node} re-proposes a pre{decision}, the most recent proposal in the replies from a \
         majority ({sites})",
        "{node} 沿用多数派 {sites} 报告的最新提案：预{decision}";
    PREABORTS(node, sites, decision) from "Keidar and Dolev 1995, recovery" =
        "{node} starts a pre{decision}: {sites} form a majority and none has precommitted, so no \
         node can have committed",
        "多数派 {sites} 均未预提交，说明不可能有节点提交过该事务，{node} 发起预{decision}";
}
