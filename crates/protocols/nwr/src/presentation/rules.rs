//! The event log message and citation for each protocol rule.

quorate_core::rules! {
    WRITES(node, operation, replicas, w) from "Dynamo §4.5" =
        "{node} sends {operation} to the replicas {replicas} and waits for {w} of them to \
         acknowledge",
        "{node} 把 {operation} 发给副本 {replicas}，等待其中 {w} 个副本确认";
    READS(node, operation, replicas, r) from "Dynamo §4.5" =
        "{node} sends {operation} to the replicas {replicas} and waits for {r} of them to reply",
        "{node} 把 {operation} 发给副本 {replicas}，等待其中 {r} 个副本回复";
    READS_FIRST(node, operation, replicas, r) from "Dynamo §4.4; ABD" =
        "{node} reads the current version from {r} of the replicas {replicas} before executing \
         {operation}",
        "{node} 先读取 {replicas} 中的 {r} 个副本，获取执行 {operation} 所需的当前版本";
    REFUSES(node, operation) from "Quorate; not part of Dynamo" =
        "{node} rejects {operation} because compare-and-set requires consensus",
        "{node} 拒绝 {operation}：CAS 操作需要共识";
    STORES(node, key, value) from "Dynamo §4.4" =
        "{node} stores {key} = {value}",
        "{node} 保存 {key} = {value}";
    KEEPS(node, key, value) from "Dynamo §4.4" =
        "{node} keeps {key} = {value} because the incoming version is not newer",
        "收到的版本不比本地版本新，{node} 保留 {key} = {value}";
    KEEPS_SIBLINGS(node, key, count, values) from "Dynamo §4.4" =
        "{node} keeps {count} concurrent versions of {key} as siblings ({values})",
        "{node} 同时保留 {key} 的 {count} 个并发版本（{values}）";
    REPORTS(node, key, value) from "Dynamo §4.5" =
        "{node} replies with {key} = {value}",
        "{node} 回复 {key} = {value}";
    ACKNOWLEDGES(node, operation, quorum) from "Dynamo §4.5" marks Commit =
        "{node} has acknowledgments from {quorum} and reports success for {operation}",
        "{node} 收到 {quorum} 的确认，向客户端返回 {operation} 成功";
    RETURNS(node, key, value, quorum) from "Dynamo §4.5" =
        "{node} returns {key} = {value}, the newest version reported by {quorum}",
        "{node} 返回 {key} = {value}，这是 {quorum} 所回复的最新版本";
    RETURNS_SIBLINGS(node, key, value, count, values) from "Dynamo §4.4, §4.5" =
        "{node} finds {count} siblings of {key} ({values}), and the client picks the largest \
         value, {value}",
        "{node} 找到 {key} 的 {count} 个并发版本（{values}）；客户端取其中最大的值 {value}";
    REPAIRS(node, replica, value) from "Dynamo §5" =
        "{node} repairs the stale replica {replica} with the newest value, {value}",
        "{replica} 的数据已过时，{node} 用最新值 {value} 修复该副本";
    WRITES_BACK(node, value, w) from "Cassandra, read repair; ABD" =
        "{node} reads the value {value} and writes it back to a write quorum (W = {w}) before \
         responding",
        "{node} 读到值 {value}，先将其写回 {w} 个副本，再响应客户端";
    ASKS_AGAIN(node, operation) from "Dynamo §4.5" =
        "{node} has no quorum for {operation} yet and retries",
        "{node} 执行 {operation} 时尚未凑齐 Quorum，于是重试";
    GIVES_UP(node, operation) from "Dynamo §4.5" marks Rollback =
        "{node} cannot reach a quorum for {operation} and gives up without rolling back",
        "{node} 执行 {operation} 时无法凑齐 Quorum，于是放弃该请求，但不回滚";
    FALLS_BACK(node, replica, fallback) from "Dynamo §4.6" =
        "{node} gets no reply from {replica} and falls back to {fallback}",
        "{node} 没有收到 {replica} 的回复，改发给后备节点 {fallback}";
    KEEPS_HINT(node, key, replica) from "Dynamo §4.6" =
        "{node} is not a replica of {key} and stores the write as a hint for {replica}",
        "{node} 不是 {key} 的副本，因此以 Hint 的形式替 {replica} 暂存这次写入";
    HANDS_OFF(node, key, replica) from "Dynamo §4.6" =
        "{node} tries to hand off its hint for {key} to {replica}",
        "{node} 尝试把 {key} 的 Hint 移交给 {replica}";
    DROPS_HINT(node, key, replica) from "Dynamo §4.6" =
        "{node} deletes its hint for {key} because {replica} has stored the write",
        "{replica} 已保存写入，{node} 删除 {key} 的 Hint";
    HINT_EXPIRES(node, key, replica) from "Cassandra, hints" marks Rollback =
        "{node} discards its hint for {key} because {replica} has been unreachable for too long",
        "{replica} 长时间不可达，{node} 丢弃 {key} 的 Hint";
    DIFFERS(node, peer) from "Dynamo §4.7" =
        "{node} detects a digest mismatch with {peer}, and they exchange data",
        "{node} 发现 {peer} 的摘要与自己的不同，双方交换数据";
    KEEPS_TOMBSTONE(node, key, replicas) from "Cassandra, only_purge_repaired_tombstones" =
        "{node} keeps the expired tombstone for {key} because {replicas} may not have received it",
        "宽限期已过，但 {replicas} 可能还没有收到 {key} 的墓碑，{node} 继续保留该墓碑";
    PURGES(node, key) from "Cassandra, gc_grace_seconds" =
        "{node} purges the tombstone for {key}",
        "{node} 清除 {key} 的墓碑";
}
