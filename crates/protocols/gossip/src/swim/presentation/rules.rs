//! The event log message and citation for each protocol rule.

pub(crate) use crate::presentation::rules::STOOD_STILL;

quorate_core::rules! {
    [STOOD_STILL]
    JOINS(node, seed) from "SWIM §3.2" =
        "{node} has no peers and requests the membership list from seed {seed}",
        "{node} 处于孤立状态，向种子节点 {seed} 请求成员列表";
    PINGS(node, target) from "SWIM §3.1, §4.3" =
        "{node} pings {target}, the next member in its probe order",
        "{node} 按探测顺序向 {target} 发送 ping";
    IS_ANSWERED(target, node) from "SWIM §3.1" =
        "{node} receives an ack from {target}",
        "{node} 收到 {target} 的 ack";
    ASKS_HELPERS(node, helpers, target) from "SWIM §3.1, ping-req" =
        "{node} receives no ack from {target} in time and sends ping-req to {helpers}",
        "{node} 未按时收到 {target} 的 ack，于是向 {helpers} 发送 ping-req";
    HELPS(node, target, requester) from "SWIM §3.1, ping-req" =
        "{node} pings {target} on behalf of {requester}",
        "{node} 代替 {requester} 探测 {target}";
    HANDS_ON(node, requester, target) from "SWIM §3.1, ping-req" =
        "{node} relays {target}'s ack to {requester}",
        "{node} 把 {target} 的 ack 转发给 {requester}";
    IS_REACHED(target, node, helper) from "SWIM §3.1, ping-req" =
        "{node} receives {target}'s ack through {helper}",
        "{node} 通过 {helper} 收到 {target} 的 ack";
    IS_NOT_ANSWERED(node, target) from "SWIM §3.1" =
        "{node} receives no direct or relayed ack from {target} by the end of the protocol period",
        "直到协议周期结束，{node} 也没有直接或间接收到 {target} 的 ack";
    SUSPECTS(node, target) from "SWIM §4.2" =
        "{node} suspects {target} and starts the suspicion timer",
        "{node} 将 {target} 标记为可疑，启动怀疑定时器";
    HEARS_SUSPICION(node, member, suspecter) from "SWIM §4.2" =
        "{node} learns that {suspecter} suspects {member} and also marks {member} as suspect",
        "{node} 得知 {suspecter} 怀疑 {member}，也将其标记为可疑";
    CONFIRMS(suspecter, member, node) from "Lifeguard, LHA-Suspicion" =
        "{suspecter} confirms the suspicion of {member}, so {node} shortens its suspicion timeout",
        "{suspecter} 也怀疑 {member}，{node} 因此缩短怀疑超时";
    CONTRADICTS(node, number) from "SWIM §4.2" =
        "{node} learns that it is suspected and refutes the suspicion with incarnation {number}",
        "{node} 得知自己被怀疑，把 incarnation 增至 {number}，声明自己仍然存活";
    CONTRADICTS_DEATH(node, number) from "memberlist, refute" =
        "{node} learns that it was declared dead and refutes the claim with incarnation {number}",
        "{node} 得知自己被判定死亡，把 incarnation 增至 {number}，声明自己仍然存活";
    TAKES_NEW_IDENTITY(node, number) from "foca, Identity::renew" =
        "{node} learns that it was declared dead and rejoins with a new identity (number {number})",
        "{node} 得知自己被判定死亡，以新身份（编号 {number}）重新加入";
    GOES_ON_FROM(node, number) from "memberlist, refute" =
        "{node} learns its pre-restart incarnation and advances to incarnation {number}",
        "{node} 得知自己重启前的 incarnation，将 incarnation 提升到 {number}";
    TRUSTS_AGAIN(node, member) from "SWIM §4.2" =
        "{node} receives {member}'s refutation and marks {member} as alive",
        "{node} 收到 {member} 的反驳，将其恢复为存活";
    DECLARES_DEAD(node, member) from "SWIM §4.2" marks Commit =
        "{node} declares {member} dead because the suspicion timeout has expired",
        "怀疑超时到期，{node} 判定 {member} 死亡";
    HEARS_OF_DEATH(node, member) from "SWIM §3.2" =
        "{node} learns that {member} was declared dead",
        "{node} 得知 {member} 已被判定死亡";
    DEAD_STAYS_DEAD(node, member) from "SWIM §4.2, order of preference" =
        "{node} ignores an update with a higher incarnation for {member}, because the dead state \
         is final",
        "死亡判定不可撤销，即使 {member} 的这条变更 incarnation 更大，{node} 也将其忽略";
    TAKES_BACK(node, member) from "memberlist, aliveNode" =
        "{node} marks {member} as alive again",
        "{node} 重新把 {member} 标记为存活";
    TAKES_IN(node, member) from "SWIM §3.2" =
        "{node} adds {member} to its membership list",
        "{node} 把 {member} 加入成员列表";
    LEAVES(node) from "SWIM §3.2" =
        "{node} announces its departure to a few members and stops",
        "{node} 向少数几个成员宣布退出，然后停止运行";
    COMES_BACK(node, number) from "memberlist, aliveNode" =
        "{node} rejoins with incarnation {number}",
        "{node} 以 incarnation {number} 重新加入";
    HEARS_OF_LEAVE(node, member) from "SWIM §3.2" =
        "{node} learns that {member} has left",
        "{node} 得知 {member} 已退出";
    DOUBTS_ITSELF(node, health) from "Lifeguard, LHA-Probe" =
        "{node} raises its local health multiplier to {health} and lengthens its timeouts",
        "{node} 把本地健康系数提高到 {health}，并延长超时";
    PUSHES_AND_PULLS(node, partner) from "memberlist, push/pull" =
        "{node} exchanges its full membership list with {partner}",
        "{node} 与 {partner} 交换完整的成员列表";
}
