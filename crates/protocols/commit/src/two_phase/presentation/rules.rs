//! The event log message and literature reference for each two-phase commit rule.

quorate_core::rules! {
    COMMITS(node, number, voters) from "Bernstein et al. ch. 7, two-phase commit" marks Commit =
        "{node} has Yes votes from {voters} and logs a commit record for transfer {number}",
        "{node} 收到 {voters} 的赞成票，写入 {number} 号转账的提交记录";
    ENDS(node, number) from "Bernstein et al. ch. 7, garbage collection" =
        "{node} logs an end record for transfer {number} because all participants have \
         acknowledged the decision",
        "所有参与者都已确认，{node} 写入 {number} 号转账的结束记录";
    PRESUMES_ABORT(node, number) from "Bernstein et al. ch. 7, recovery" marks Rollback =
        "{node} aborts transfer {number} because its log has no commit record",
        "{node} 中止 {number} 号转账：它的日志中没有提交记录";
    DECIDES_HEURISTICALLY(node, number, decision) from "X/Open XA, heuristic completion"
        marks Rollback =
        "{node} makes a heuristic decision to {decision} transfer {number} and releases its lock",
        "{node} 作出启发式决定，{decision} {number} 号转账，并释放锁";
    IS_NOT_IN_DOUBT(node) from "X/Open XA, heuristic completion" =
        "{node} ignores the command, which applies only to a participant that is awaiting a \
         decision",
        "{node} 忽略该命令：只有正在等待结果的参与者才能执行";
    FINDS_MISMATCH(node, number, decision) from "X/Open XA, heuristic completion" =
        "{node} cannot {decision} transfer {number} because it has already made the opposite \
         decision",
        "{node} 无法{decision} {number} 号转账：它已经作出了相反的决定";
    ASKS_COORDINATOR(node, number) from "Bernstein et al. ch. 7, timeout actions" =
        "{node} requests the decision on transfer {number} from the coordinator",
        "{node} 向协调者查询 {number} 号转账的结果";
}
