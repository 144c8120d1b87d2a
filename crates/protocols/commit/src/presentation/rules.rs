//! The event log messages and literature references for the rules that all three protocols share.

quorate_core::rules! {
    BEGINS(node, number, operation) from "Bernstein et al. ch. 7, voting" =
        "{node} begins transfer {number} ({operation}) and sends Prepare to all participants",
        "{node} 发起 {number} 号转账（{operation}），向所有参与者发送 Prepare";
    REFUSES_OVERDRAFT(node, operation) from "Bernstein et al. ch. 7, voting" =
        "{node} rejects {operation} because the balance would be out of range",
        "{node} 拒绝 {operation}：余额将超出允许的范围";
    VOTES_YES(node, number) from "Bernstein et al. ch. 7, voting" =
        "{node} locks its account, logs transfer {number} as prepared and votes Yes",
        "{node} 锁定账户，为 {number} 号转账写入 Prepare 日志，投赞成票";
    VOTES_NO(node, number, amount, balance) from "Bernstein et al. ch. 7, voting" =
        "{node} votes No and aborts transfer {number} because its balance of {balance} cannot \
         cover a debit of {amount}",
        "{node} 投反对票并中止 {number} 号转账：余额 {balance} 不足以支付 {amount}";
    WAITS_FOR_LOCK(node, number, holder) from "Bernstein et al. ch. 7, blocking" =
        "{node} defers its vote on transfer {number} because transfer {holder} holds the lock",
        "{node} 暂时无法对 {number} 号转账投票：锁仍由 {holder} 号转账持有";
    ABORTS_ON_VETO(node, number, voter) from "Bernstein et al. ch. 7, AC3" marks Rollback =
        "{node} aborts transfer {number} because {voter} voted No",
        "{node} 中止 {number} 号转账：{voter} 投了反对票";
    MISSES_VOTES(node, number, missing)
        from "Bernstein et al. ch. 7, timeout actions" marks Rollback =
        "{node} aborts transfer {number} because it has not received a vote from {missing}",
        "{node} 没有收到 {missing} 的投票，中止 {number} 号转账";
    LEARNS(node, sender, number, decision) from "Bernstein et al. ch. 7, decision" =
        "{node} learns the decision on transfer {number} from {sender}: {decision}",
        "{node} 从 {sender} 得知 {number} 号转账的结果：{decision}";
    ASKS_EVERYBODY(node, number) from "Bernstein et al. ch. 7, cooperative termination" =
        "{node} requests the decision on transfer {number} from all other nodes",
        "{node} 向其他所有节点查询 {number} 号转账的结果";
    TELLS(node, requester, number, decision)
        from "Bernstein et al. ch. 7, cooperative termination" =
        "{node} sends the decision on transfer {number} to {requester}: {decision}",
        "{node} 向 {requester} 发送 {number} 号转账的结果：{decision}";
    ABORTS_UNPREPARED(node, number)
        from "Bernstein et al. ch. 7, cooperative termination" marks Rollback =
        "{node} aborts transfer {number} because its log has no record of the transfer",
        "{node} 中止 {number} 号转账：它的日志中没有相关记录";
    IS_BLOCKED(node, number) from "Bernstein et al. ch. 7, blocking" marks Rollback =
        "{node} is blocked and keeps its lock because the reachable nodes cannot determine the \
         outcome of transfer {number}",
        "仅凭可达的节点无法确定 {number} 号转账的结果，{node} 只能持锁等待";
    DECIDES_ALONE(node, number, decision) from "Simplified termination by timeouts" marks Rollback =
        "{node} times out and unilaterally decides to {decision} transfer {number}",
        "{node} 等待超时，单方面决定{decision} {number} 号转账";
    RECOVERS(node, number) from "Bernstein et al. ch. 7, recovery" =
        "{node} finds transfer {number} in its log with no decision",
        "{node} 在日志中发现 {number} 号转账尚无结果";
}
