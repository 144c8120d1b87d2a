//! Strings for the settings panel.

quorate_core::phrases! {
    NUMBER_OUT_OF_RANGE(least, most) =
        "Enter an integer from {least} to {most}.", "请输入 {least} 到 {most} 之间的整数。";
    LIVE_SETTINGS = "Live settings", "立即生效";
    LIVE_DESCRIPTION =
        "applied immediately and recorded in the run", "修改会写入本次运行的记录";
    NETWORK = "Network", "网络";
    MIN_LATENCY = "Minimum latency", "最小延迟";
    MAX_LATENCY = "Maximum latency", "最大延迟";
    LOSS = "Loss rate", "丢包率";
    DUPLICATION = "Duplication rate", "重复率";
    PER_MILLE = "per 1000", "‰";
    MILLISECONDS = "ms", "ms";
    MICROSECONDS = "µs", "µs";
    FIFO = "In-order delivery on each link (FIFO)", "同一链路按序投递（FIFO）";
    TRANSPORT = "Transport", "传输方式";
    TRANSPORT_DATAGRAM = "datagram: may drop, duplicate or reorder", "数据报：可能丢失、重复或乱序";
    TRANSPORT_STREAM = "stream: reliable; a partition closes it", "流：可靠有序，分区时立即断开";
    TRANSPORT_TCP = "TCP: reliable; a partition holds messages", "TCP：可靠有序，分区时消息滞留";
    TRANSPORT_BROADCAST =
        "broadcast: each message goes to all nodes",
        "广播：每条消息都发给所有节点";
    TRANSPORT_ASSUMED = "Assumed by the protocol", "协议假定的传输方式";
    PROTOCOL_SETTINGS = "Protocol", "协议";
    NEW_RUN = "New run settings", "重新运行后生效";
    NEW_RUN_HINT = "changes restart the simulation from time 0", "模拟将从时刻 0 重新开始";
    PROTOCOL = "Protocol", "协议";
    NODES = "Nodes", "节点数";
    CLIENTS = "Clients", "客户端数";
    MIN_DISK_LATENCY = "Minimum disk latency", "最小落盘延迟";
    MAX_DISK_LATENCY = "Maximum disk latency", "最大落盘延迟";
    REQUEST_INTERVAL = "Client request interval", "客户端请求间隔";
    KEYS = "Number of keys", "键的数量";
    REQUEST_INTERVAL_HINT = "0: no automatic requests", "0：客户端不自动发送请求";
    TIMER_GRANULARITY = "Timer granularity", "定时器精度";
    MAX_TIMER_DELAY = "Maximum timer delay", "定时器最大延迟";
    IDEAL_TIMERS_HINT = "0: ideal timers with no rounding or delay", "0：理想定时器，没有误差";
    SEED = "Seed", "随机种子";
    NEW_SEED = "New seed", "更换种子";
    REPEAT_ACTIONS(count) = "Replay existing actions ({count})", "重放已有操作（{count}）";
    INVALID_SETTINGS = "Settings not applied. The run requires ", "设置未生效，须满足以下条件：";
    START = "Start new run", "按新设置重新运行";
    RESTART_SAME = "Restart with the same settings", "按原设置重新运行";
    CHANGES_PENDING = "Start a new run to apply these changes.", "这些修改将在重新运行后生效。";
}
