//! The event log message and literature reference for each anti-entropy rule.

pub(crate) use crate::presentation::rules::{MAILS_AGAIN, OVERFLOWS, READS, TAKES_UPDATE};

quorate_core::rules! {
    [TAKES_UPDATE, READS, MAILS_AGAIN, OVERFLOWS]
    MAILS(site, operation) from "Demers et al. §1.2" =
        "{site} sends {operation} to every other node",
        "{site} 向其他所有节点发送 {operation}";
    COMPARES(site, partner) from "Demers et al. §1.3" =
        "{site} starts anti-entropy with a random peer, {partner}",
        "{site} 随机选中 {partner}，发起反熵";
    SAME(site, partner) from "Demers et al. §1.3, checksums" =
        "{site} and {partner} are in sync, so the exchange ends",
        "{site} 与 {partner} 数据一致，比对结束";
    DIFFERS(site, partner) from "Demers et al. §1.3, checksums" =
        "The checksums of {site} and {partner} differ, so they exchange items",
        "{site} 与 {partner} 的校验和不一致，于是交换数据";
    GOES_BACK(site, partner) from "Demers et al. §1.3, recent update lists and peel back" =
        "The replicas of {site} and {partner} still differ, so the nodes exchange older items",
        "{site} 与 {partner} 仍不一致，继续交换更早的数据";
    DESCENDS(site, partner, count, level) from "Merkle 1987; Dynamo §4.7" =
        "{site} and {partner} compare level {level} of their Merkle trees (mismatched hashes: \
         {count})",
        "{site} 与 {partner} 的 Merkle 树在第 {level} 层有 {count} 个哈希不一致";
    LEARNS(site, operation, partner) from "Demers et al. §1.3" =
        "{site} receives {operation} from {partner} and stores it",
        "{site} 收到并保存 {partner} 发来的 {operation}";
    DELETES(site, operation, partner) from "Demers et al. §2" =
        "{site} deletes its value after receiving a newer death certificate ({operation}) from \
         {partner}",
        "{site} 收到 {partner} 发来的较新的死亡证明（{operation}），删除本地的值";
    KEEPS_DORMANT(site, operation) from "Demers et al. §2.1" =
        "{site} is a retention site and keeps a dormant death certificate for {operation}",
        "{site} 是保留节点，将 {operation} 的死亡证明转入休眠";
    FORGETS(site, operation) from "Demers et al. §2.1" =
        "{site} discards the expired death certificate for {operation}",
        "{site} 清理 {operation} 的过期死亡证明";
    REACTIVATES(site, operation, partner) from "Demers et al. §2.1" marks Fault =
        "{site} reactivates its death certificate because {partner} still has {operation}",
        "{partner} 仍持有 {operation}，{site} 重新激活死亡证明";
    TELLS(site, partner) from "Demers et al. §1.4" =
        "{site} pushes its hot rumors to a random peer, {partner}",
        "{site} 随机选中 {partner}，推送活跃谣言";
    LOSES_INTEREST(site, operation) from "Demers et al. §1.4" =
        "{site} stops spreading {operation}",
        "{site} 停止传播 {operation}";
}
