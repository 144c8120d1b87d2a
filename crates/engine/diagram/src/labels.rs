//! Localized labels that are not specific to a protocol.

quorate_core::phrases! {
    NODE(node) = "Node {node}", "节点 {node}";
    CLIENT(client) = "Client {client}", "客户端 {client}";
    WAITING_FOR(operation, node) =
        "waiting for {node} to complete {operation}", "正在等待 {node} 完成 {operation}";
    IDLE = "idle", "空闲";
    ENTRIES(count) = "entries {count}", "条目 {count}";
    SNAPSHOT = "snapshot of all entries up to this index", "快照：包含此位置及之前的所有条目";
    KEYS(count) = "{count} keys", "{count} 个键";
    COMMITTED(count) = "committed {count}", "已提交 {count}";
    QUORUM_PROGRESS(counted, needed) = "{counted} (needs {needed})", "{counted}（需 {needed}）";
    PENDING_WRITES(count) = "pending writes {count}", "未落盘写入 {count}";
    PAUSED = "paused", "已暂停";
    CRASHED = "crashed", "已崩溃";
    HALTED = "halted", "已停机";
    FROM_TO(from, to) = "from {from} to {to}", "从 {from} 到 {to}";
    WILL_BE_LOST = "will not arrive", "不会送达";
    UNSENT = "will be sent after the disk write completes", "落盘后发出";
    WAITING = "waiting for manual delivery", "等待手动投递";
    HELD = "held by a partition", "因网络分区而滞留";
    TIMERS_SUSPENDED = "timers suspended", "定时器已暂停";
    NO_VALUE = "no value", "无值";
    OK_WITH_VALUE(value) = "ok {value}", "成功 {value}";
    MISMATCH = "CAS failed", "CAS 失败";
    REDIRECT(node) = "redirect {node}", "重定向到 {node}";
    REDIRECT_UNKNOWN = "try another node", "请尝试其他节点";
    REJECTED = "rejected", "被拒绝";
    LINK(from, to) = "Link between {from} and {to}", "{from} 与 {to} 之间的链路";
    LINK_CUT(from, to) = "Link between {from} and {to}: cut", "{from} 与 {to} 之间的链路：已切断";
    LINK_CUT_ONE_WAY(from, to) =
        "Link from {from} to {to}: cut", "从 {from} 到 {to} 的链路：已切断";
    LINK_DELAY(delay) = "delay {delay}", "延迟 {delay}";
    LINK_DELAY_RANGE(min, max) = "delay {min}–{max}", "延迟 {min}–{max}";
    LINK_LOSSY(from, to) =
        "Link between {from} and {to}: losing messages", "{from} 与 {to} 之间的链路：正在丢包";
    DISK_SLOW = "slow disk", "慢磁盘";
    OWN_SETTINGS = "custom settings", "独立配置";
    DISK_LOSES_WRITES = "disk fakes fsync", "磁盘谎报落盘";
    DISK_STALLS = "disk stalled", "磁盘写入挂起";
    DISK_KEEPS_TAIL = "disk keeps truncated entries", "磁盘保留已截断的条目";
    TORN_WRITES = "torn writes", "磁盘撕裂写";
    CLOCK_FAST = "fast clock", "时钟偏快";
    CLOCK_SLOW = "slow clock", "时钟偏慢";
    NO_RESPONSE = "no response", "无响应";
    LINEARIZATION_INDEX(position) =
        "position {position} in the linearization", "线性化顺序中的第 {position} 个";
    CONFLICTING_OPERATION = "conflicts with the other marked operations", "与其他已标记的操作冲突";
    NOT_LINEARIZABLE = "cannot be linearized", "无法线性化";
    HISTORY_DESCRIPTION(clients, operations) =
        "Client history, with one column per client and time running downward. Clients: {clients}, \
         operations: {operations}",
        "客户端历史：{clients} 个客户端各占一列，共 {operations} 个操作，时间自上而下";
    STALE = " (stale)", "（已过期）";
    NO_ROLE = "node", "节点";
    VERBATIM(text) = "{text}", "{text}";
    NO_DATA = "no data", "无数据";
    CELLS = "Boxes: ", "方框：";
    CELL_FIELD(row, field) = "{row} ({field})", "{row}（{field}）";
    CELL_POSITION(position) = "below: {position}", "下方：{position}";
    SUSCEPTIBLE(count) = "susceptible {count}", "易感 {count}";
    INFECTIVE(count) = "infective {count}", "传播中 {count}";
    REMOVED(count) = "removed {count}", "已停止传播 {count}";
    DOWN(count) = "down {count}", "宕机 {count}";
    GRID(count) = "{count} nodes, one square each", "{count} 个节点，每个方格代表一个";
    LEASE(milliseconds) = "lease {milliseconds} ms", "租约 {milliseconds} ms";
    NO_LEASE = "no lease", "无有效租约";
    LEGEND_COMMITTED = "committed", "已提交";
    LEGEND_UNCOMMITTED = "not known committed", "未确认提交";
    PENDING = "pending", "等待响应";
    DROPPED = "dropped", "已丢弃";
    PARTITION = "partition", "网络分区";
    MAJORITY(count, total) = "majority: {count} of {total}", "多数派：{count}/{total}";
    MINORITY(count, total) = "minority: {count} of {total}", "少数派：{count}/{total}";
    SIDE(count, total) = "{count} of {total} nodes", "{count}/{total} 个节点";
    ENOUGH_NODES = "enough nodes for a quorum", "节点数足以形成 Quorum";
    TOO_FEW_NODES = "too few nodes for a quorum", "节点数不足以形成 Quorum";
    CAN_PROGRESS = "can make progress", "可以继续工作";
    CANNOT_PROGRESS = "cannot form a quorum", "无法形成 Quorum";
    ISOLATED = "cannot reach the other nodes", "无法与其他节点通信";
    FAULT = "Fault", "故障";
    VIOLATED_HERE = "violation", "违例";
    VIOLATION = "Violated property", "违反的性质";
    CLUSTER_DESCRIPTION(nodes, clients, messages) =
        "Cluster view. Nodes: {nodes}, clients: {clients}, messages in flight: {messages}",
        "集群视图：{nodes} 个节点，{clients} 个客户端，{messages} 条消息正在传输";
    CAUSAL_PAST = "← causal past", "← 因果过去";
    CAUSAL_FUTURE = "causal future →", "因果未来 →";
    DIAGRAM_DESCRIPTION(lanes, from, to) =
        "Space-time diagram from {from} to {to}, with one lane per participant. Participants: \
         {lanes}",
        "时空图：{lanes} 个参与者各占一行，时间从 {from} 到 {to}";
}
