//! The protocol rules shown in the event log, with their text and sources.

quorate_core::rules! {
    BEGINS(node, generation) from "Apache Cassandra, EndpointState: generation" =
        "{node} starts in generation {generation}",
        "{node} 以 generation {generation} 启动";
    RETURNS(node, generation) from "Apache Cassandra, EndpointState: generation" =
        "{node} restarts with an empty state in generation {generation}",
        "{node} 清空状态，以 generation {generation} 重启";
    WRITES(node, operation, version) from "van Renesse et al. 2008, participants" marks Commit =
        "{node} writes {operation} as version {version}",
        "{node} 写入 {operation}，版本号为 {version}";
    DELAYS(node, count) from "van Renesse et al. 2008, flow control" =
        "{node} has reached its rate limit and delays writes ({count} queued)",
        "{node} 达到速率上限，{count} 次写入排队等待";
    MEETS(node, participant, generation) from "Apache Cassandra, Gossiper" =
        "{node} discovers {participant} (generation {generation})",
        "{node} 发现 {participant}（generation {generation}）";
    REPLACES(node, participant, generation)
        from "Apache Cassandra, EndpointState: generation" marks Rollback =
        "{node} learns that {participant} is in generation {generation} and discards the old \
         replica",
        "{node} 发现 {participant} 的 generation 已变为 {generation}，丢弃旧副本";
    LEARNS(node, participant, version, from) from "van Renesse et al. 2008, reconciliation" =
        "{node} applies a delta from {from} and advances its replica of {participant}'s data to \
         version {version}",
        "{node} 应用 {from} 发来的增量，在本地把 {participant} 的数据更新到版本 {version}";
    FINDS(node, partner, count) from "van Renesse et al. 2008, reconciliation" =
        "{node} compares digests and sends the entries that {partner} is missing (count: {count})",
        "{node} 比较摘要后，发送 {partner} 缺少的 {count} 个条目";
    LEAVES_OUT(node, partner, sent, omitted)
        from "van Renesse et al. 2008, scuttle ordering" =
        "{node} cannot fit all of the entries that {partner} is missing into one message (sent: \
         {sent}, omitted: {omitted})",
        "{node} 无法在一条消息中发完 {partner} 缺少的条目，先发送 {sent} 个，其余 {omitted} \
         个留待下次";
    STARTS_OVER(node, participant, from) from "chitchat, last_gc_version" marks Rollback =
        "{node} may have missed a deletion by {participant}, so it discards its replica of \
         {participant}'s data and resyncs from {from}",
        "{node} 可能错过了 {participant} 的删除操作，于是在本地清空 {participant} 的数据，\
         再从 {from} 全量同步";
    REFUSES(node, participant, version, from) from "chitchat, delta validation" =
        "{node} rejects a delta from {from} ({participant}'s entries after version {version}) \
         because applying it would leave a gap or restore a deleted key",
        "{node} 拒绝 {from} 发来的增量（{participant} 在版本 {version} 之后的条目），\
         因为应用它会留下版本缺口，或使已删除的键复活";
    COLLECTS(node, operation, participant) from "chitchat, grace period" =
        "{node} purges {participant}'s expired tombstone for {operation}",
        "{node} 回收 {participant} 的过期墓碑（{operation}）";
    GIVES_RATE(node, share, partner) from "van Renesse et al. 2008, flow control" =
        "{node} transfers {share} of its write quota to {partner}, which needs a higher write rate",
        "{node} 把自己 {share} 的速率配额转让给写入需求更大的 {partner}";
    LEAVES(node) from "Apache Cassandra, Gossiper" =
        "{node} announces to all known peers that it is leaving",
        "{node} 通知所有已知节点自己即将退出";
    HEARS_OF_LEAVE(node, participant) from "Apache Cassandra, Gossiper" =
        "{node} learns that {participant} has left",
        "{node} 得知 {participant} 已退出";
}
