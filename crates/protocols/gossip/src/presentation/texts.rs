//! English and Chinese UI strings that several protocols share.

quorate_core::phrases! {
    EMPTY = "empty", "无数据";
    IDLE = "idle", "空闲";
    QUEUE_CAPACITY = "Queue capacity per recipient", "每个接收方的队列容量";
    RETRY_INTERVAL = "Retransmission interval", "重传间隔";
    NEXT_RETRY = "retransmission", "重传";
    KIND_MAIL = "Mail", "Mail";
    KIND_ACK = "Ack", "Ack";
    OPERATION(operation) = "{operation}", "{operation}";
    LABEL_MAIL(operation) = "Mail {operation}", "Mail {operation}";
    LABEL_ACK = "Ack", "Ack";
    TIMESTAMP = "Timestamp", "时间戳";
    KEY_COUNT(count) = "{count} keys", "{count} 个键";
    NO_KEYS = "–", "–";
    QUEUE_BADGE(queued, lost) = "{queued} queued, {lost} lost", "排队 {queued}，丢弃 {lost}";
    DROPPED_COUNT = "Dropped messages", "丢弃的消息数";
    STORE = "Store", "存储";
    KEY = "Key", "键";
    UPDATE = "Update", "更新";
    OUTBOX = "Unacknowledged messages", "未确认的消息";
    DROPPED_MAIL = "Dropped messages", "丢弃的消息";
    RECIPIENT = "Recipient", "接收方";
    METRIC_MISSING_UPDATE = "Nodes missing the latest update", "尚未收到最近一条更新的节点占比";

    MODE_PUSH = "push", "推";
    MODE_PULL = "pull", "拉";
    MODE_PUSH_PULL = "push-pull", "推拉结合";
    TIMING_SYNCHRONOUS = "synchronous cycles", "同步轮次";
    TIMING_ASYNCHRONOUS = "asynchronous", "异步";
}
