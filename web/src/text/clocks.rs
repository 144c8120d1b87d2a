//! Strings for logical clocks in the space-time diagram.

quorate_core::phrases! {
    TOGGLE = "Logical clocks", "逻辑时钟";
    KIND = "Kind of logical clock", "逻辑时钟类型";
    LAMPORT = "Lamport", "Lamport";
    VECTOR = "Vector", "向量时钟";
    LAMPORT_RULE =
        "Each event increments its node's counter; receiving a message sets the counter to \
         max(local, received) + 1.",
        "每发生一个事件，本节点的计数器加 1；收到消息时，计数器设为 max(本地值, 收到的值) + 1。";
    VECTOR_RULE =
        ": each event increments its node's entry; on receipt, the node first takes the \
         element-wise maximum.",
        "：每发生一个事件，本节点的分量加 1；收到消息时先逐分量取最大值。";
    SELECT_EVENT_HINT = "Select an event to see its causal past and future.",
        "选择一个事件，可查看它的因果过去和因果未来。";
    CONCURRENT_EVENTS_NOTE =
        "Unshaded events are concurrent with the selected event.", "阴影之外的事件与所选事件并发。";
    EVENT(number, node) = "Event {number} on {node}", "{node} 上的事件 {number}";
    NO_TIMESTAMP = "This event does not occur on a node or client, so it has no timestamp.",
        "该事件不属于任何节点或客户端，因此没有时间戳。";
    COMPUTING = "Computing timestamps from the start of the run…", "正在从运行起点计算时间戳…";
    PREVIOUS = "Select the previous event on this node", "选择该节点的上一个事件";
    NEXT = "Select the next event on this node", "选择该节点的下一个事件";
}
