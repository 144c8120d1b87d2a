//! The event log message and literature reference for each failure detector rule.

pub(crate) use crate::presentation::rules::STOOD_STILL;

quorate_core::rules! {
    [STOOD_STILL]
    GOSSIPS(node, beat, partner) from "van Renesse et al. 1998, §2" =
        "{node} increments its heartbeat counter to {beat} and sends its heartbeat table to \
         {partner}",
        "{node} 把心跳计数增至 {beat}，并将心跳表发给 {partner}";
    HEARS(node, members, from) from "van Renesse et al. 1998, §2" =
        "{node} receives newer heartbeats for {members} from {from}",
        "{node} 从 {from} 收到 {members} 的较新心跳";
    TAKES_IN(node, member) from "van Renesse et al. 1998, §2" =
        "{node} discovers {member} and adds it to the heartbeat table",
        "{node} 发现 {member}，将其加入心跳表";
    FIXED_EXPIRES(node, member, silence) from "van Renesse et al. 1998, §2, T_fail" =
        "{node}'s fixed timeout for {member} expires after {silence} without a new heartbeat",
        "{node} 已有 {silence} 没收到 {member} 的新心跳，固定超时到期";
    PHI_FALLS_BACK(node, member, silence) from "van Renesse et al. 1998, §2, T_fail" =
        "{node} has too few samples to compute φ for {member}, so its accrual detector uses the \
         fixed timeout, which expires after {silence} without a new heartbeat",
        "{node} 的样本不足，无法计算 {member} 的 φ，累积检测器改用固定超时；已有 {silence} \
         没收到新心跳，超时到期";
    RANDOM_EXPIRES(node, member, silence) from "Raft §5.2, randomized timeouts" =
        "{node}'s random timeout for {member} expires after {silence} without a new heartbeat",
        "{node} 已有 {silence} 没收到 {member} 的新心跳，随机超时到期";
    PHI_EXCEEDS(node, member, silence) from "Hayashibara et al. 2004, φ > Φ" =
        "{node}'s φ for {member} reaches the threshold after {silence} without a new heartbeat",
        "{node} 已有 {silence} 没收到 {member} 的新心跳，φ 达到阈值";
    REPORTS(node, member) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{node} reports that {member} has timed out and asks the other nodes to confirm",
        "{node} 报告 {member} 超时，请其他节点确认";
    HAS_HEARD(node, member, reporter) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{node} has a newer heartbeat from {member} and denies {reporter}'s timeout report",
        "{node} 收到过 {member} 的较新心跳，因此否认 {reporter} 的超时报告";
    WAITS_ON(node, member, denier) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{denier} denied the timeout report for {member}, so {node} resends it instead of \
         suspecting {member}",
        "{denier} 否认了关于 {member} 的超时报告，{node} 暂不判定失效，并重新发送报告";
    ENOUGH_REPORT(node, member, silence) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "A quorum confirms the timeout, so {node}'s quorum detector suspects {member} after \
         {silence} without a new heartbeat",
        "{node} 已有 {silence} 没收到 {member} 的新心跳，且确认超时的节点已足够多，Quorum \
         检测器开始怀疑 {member}";
    FAILS(node, member) from "van Renesse et al. 1998, §2, T_fail" marks Commit =
        "{node} declares {member} failed and stops gossiping its heartbeat",
        "{node} 判定 {member} 失效，不再转发它的心跳";
    STAYS_FAILED(node, member, from) from "van Renesse et al. 1998, §2, T_cleanup" =
        "{node} ignores a stale heartbeat of the failed member {member}, received from {from}",
        "{from} 发来失效成员 {member} 的过期心跳，{node} 将其忽略";
    TRUSTS_AGAIN(node, member) from "Chen et al. 2002, mistake duration" marks Rollback =
        "{node} receives a new heartbeat from {member} and marks it as alive again, correcting a \
         false positive",
        "{node} 收到 {member} 的新心跳，纠正误判，重新将其标记为存活";
    RETURNS(node, member) from "Apache Cassandra, Gossiper: generation" =
        "{node} detects that {member} has restarted and marks it as alive",
        "{node} 发现 {member} 已重启，将其标记为存活";
    FORGETS(node, member) from "van Renesse et al. 1998, §2, T_cleanup" =
        "{node} removes the failed member {member} from its table",
        "{node} 从心跳表中移除失效成员 {member}";
}
