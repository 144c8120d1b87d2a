//! English and Chinese UI strings.

quorate_core::phrases! {
    TITLE = "Rumor mongering", "谣言传播";
    SUMMARY =
        "A node pushes each new update to random peers and stops when too many of them already \
         have it. This is cheap and fast, but a predictable fraction of nodes, called the residue, \
         may never get the update.",
        "节点把新的更新推送给随机选中的对端，多次遇到已有该更新的对端后便停止传播。\
         该协议开销低、速度快，但少数节点可能始终收不到更新；这些节点的占比称为残留率，\
         可以事先估算。";

    SUSCEPTIBLE = "susceptible", "易感";
    INFECTIVE = "infective", "感染";
    REMOVED = "removed", "免疫";
    NOT_REACHED = "not reached", "未收到";
    SPREADING = "spreading", "传播中";
    STOPPED = "stopped spreading", "已停止传播";

    MODE = "Direction", "传播方向";
    FEEDBACK_MODE = "Feedback mode", "反馈方式";
    FEEDBACK_ENABLED = "feedback", "有反馈";
    FEEDBACK_BLIND = "blind", "无反馈";
    FEEDBACK_MINIMIZATION = "minimization", "最小化（只递增较小的计数）";
    STOP_RULE = "Stopping rule", "停止规则";
    STOP_COUNTER = "counter", "计数器";
    STOP_COIN = "coin flip", "抛硬币";
    K = "Unnecessary contacts before stopping (k)", "停止前的无效接触次数（k）";
    PERIOD = "Cycle length", "每轮时长";
    TIMING = "Timing", "时序";
    CONNECTION_LIMIT =
        "Connection limit per cycle (0 = unlimited)", "每轮接受的连接数（0 表示不限）";
    HUNT_LIMIT = "Retries after a rejection (hunt limit)", "被拒绝后的重试次数";

    NEXT_CYCLE = "next cycle", "下一轮";

    KIND_RUMOR = "Rumor", "Rumor";
    KIND_FEEDBACK = "Feedback", "Feedback";
    KIND_PULL = "Pull", "Pull";
    KIND_CONNECT = "Connect", "Connect";
    KIND_ACCEPT = "Accept", "Accept";
    KIND_BUSY = "Busy", "Busy";

    LABEL_RUMOR(operation) = "Rumor {operation}", "Rumor {operation}";
    LABEL_NEEDED = "Feedback: new", "Feedback: new";
    LABEL_KNOWN = "Feedback: known", "Feedback: known";
    PULL = "Pull", "Pull";
    CONNECT = "Connect", "Connect";
    ACCEPT = "Accept", "Accept";
    BUSY = "Busy", "Busy";

    UPDATE = "Update", "更新";
    UPDATES = "Updates", "更新";
    CLIENT = "Client", "客户端";
    REQUEST = "Request number", "请求序号";
    NEEDED = "New to recipient", "是否首次收到";

    NO_RUMORS = "–", "–";
    HEADLINE(operation) = "{operation}", "{operation}";
    COUNTER_BADGE(counter, k) = "{counter}/{k}", "{counter}/{k}";
    STORE = "Store", "存储";
    ROUNDS = "Active cycles", "活跃轮数";
    SENT = "Updates sent", "已发送的更新";
    RETRIES = "Retries in this cycle", "本轮重试次数";
    CONNECTIONS = "Accepted connections", "已接受的连接";
    HOT_LIST = "Hot rumors", "活跃谣言";
    COUNTER = "Consecutive unnecessary contacts", "连续无效接触次数";
    THIS_CYCLE = "This cycle", "本轮";
    FEEDBACK_PENDING = "no feedback yet", "尚无反馈";
    FEEDBACK_UNNECESSARY = "unnecessary", "无效接触";
    FEEDBACK_NEEDED = "necessary", "有效接触";
    KNOWN_RUMORS = "Known rumors", "已知谣言";
    RECEIVED_FROM = "Received from", "来源";
    TIMESTAMP = "Timestamp", "时间戳";
    CONNECTING_TO = "connecting to", "正在连接";
    CONTACTED = "contacted", "已联系";

    METRIC_RESIDUE = "Residue s (fraction not reached)", "残留率 s：未收到谣言的节点占比";
    METRIC_INFECTIVE = "Infective fraction", "感染节点占比";
    METRIC_TRAFFIC = "Traffic m (updates sent per node)", "流量 m：平均每节点发送的更新数";
    METRIC_T_AVE = "Average delay (cycles)", "平均延迟（轮）";
    METRIC_T_LAST = "Maximum delay (cycles)", "最大延迟（轮）";


    VIOLATION_NOT_STORED(site) =
        "{site} is spreading a rumor that it has not stored",
        "{site} 在传播一条自己没有保存的谣言";
    VIOLATION_INFECTIVE_COUNT(infective, holders) =
        "{infective} nodes are infective, but only {holders} have stored the rumor",
        "有 {infective} 个感染节点，但只有 {holders} 个节点保存了该谣言";
    VIOLATION_TRAFFIC(site, counted, sent) =
        "{site} reports sending {counted} updates but actually sent {sent}",
        "{site} 统计的更新发送数为 {counted}，实际发送了 {sent} 条";
    VIOLATION_NOT_HOT(site) =
        "{site} sent an update that is not one of its hot rumors",
        "{site} 发送了不在活跃谣言列表中的更新";
    VIOLATION_QUIESCENCE(site, streak, k) =
        "{site} is still infective after {streak} consecutive cycles of unnecessary contacts (k = \
         {k})",
        "{site} 连续 {streak} 轮无效接触后仍处于感染状态（k = {k}）";
    VIOLATION_RESIDUE(site) =
        "{site} stored a rumor that was never sent to it",
        "{site} 保存了一条从未发给它的谣言";
    VIOLATION_DELIVERY(site, missing) =
        "{site} confirmed delivery, but {missing} nodes do not have the update",
        "{site} 已确认更新送达，但还有 {missing} 个节点没有收到该更新";

    SUCCESS = "a rumor reaches every node", "谣言传播到所有节点";
}
