//! The protocol rules shown in the event log, with their text and sources.

quorate_core::rules! {
    TAKES_UPDATE(site, operation) from "Demers et al. §1.4" marks Commit =
        "{site} accepts {operation} from a client and starts spreading it",
        "{site} 接受客户端的 {operation}，开始传播";
    NOT_A_RUMOR(site, operation) from "Demers et al. §1" =
        "{site} ignores {operation} because only SET operations can be applied in any order",
        "{site} 忽略 {operation}，因为只有 SET 操作可以按任意顺序执行";
    PUSHES(site, partner) from "Demers et al. §1.4, Push vs. Pull" =
        "{site} pushes its hot rumors to a random peer, {partner}",
        "{site} 随机选中 {partner}，向它推送活跃谣言";
    PULLS(site, partner) from "Demers et al. §1.4, Push vs. Pull" =
        "{site} pulls updates from a random peer, {partner}",
        "{site} 随机选中 {partner}，从该节点拉取更新";
    ANSWERS_PULL(site, partner) from "Demers et al. §1.4, Push vs. Pull" =
        "{site} replies to {partner} with its hot rumors",
        "{site} 把自己的活跃谣言返回给 {partner}";
    LEARNS(site, operation, partner) from "Demers et al. §1.4" =
        "{site} receives {operation} from {partner} and becomes infective",
        "{site} 首次收到 {partner} 发来的 {operation}，进入感染状态";
    WAS_NEEDED(partner, operation) from "Demers et al. §1.4, Blind vs. Feedback" =
        "{partner} did not have {operation}, so the contact was necessary",
        "{partner} 此前没有 {operation}，这是一次有效接触";
    WAS_KNOWN(partner, operation) from "Demers et al. §1.4, Blind vs. Feedback" =
        "{partner} already had {operation}, so the contact was unnecessary",
        "{partner} 已有 {operation}，这是一次无效接触";
    COUNTS_MORE(site, partner, operation) from "Demers et al. §1.4, Minimization" =
        "{partner} already had {operation}, but {site} does not increment its counter because \
         {partner}'s counter is lower",
        "{partner} 已有 {operation}，但 {site} 的计数器值更大，因此 {site} 不递增计数器";
    LOSES_INTEREST(site, operation) from "Demers et al. §1.4, Counter vs. Coin" =
        "{site} stops spreading {operation}",
        "{site} 停止传播 {operation}";
    TURNS_AWAY(site, peer) from "Demers et al. §1.4, Connection Limit" =
        "{site} has reached its connection limit for this cycle and rejects {peer}",
        "{site} 本轮连接数已达上限，拒绝 {peer}";
    HUNTS(site, partner) from "Demers et al. §1.4, Hunting" =
        "{site} is rejected by {partner} and tries another peer",
        "{site} 被 {partner} 拒绝，转而联系其他节点";
}
