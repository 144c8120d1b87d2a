//! The event log messages and literature references for the rules that several protocols share.

quorate_core::rules! {
    TAKES_UPDATE(site, operation) from "Demers et al. §1.1" marks Commit =
        "{site} accepts {operation} from a client and timestamps it",
        "{site} 接受客户端发来的 {operation}，并为其分配时间戳";
    READS(site, operation) from "Demers et al. §1.1" =
        "{site} handles {operation} without changing any data",
        "{site} 处理 {operation}，没有修改数据";
    MAILS_AGAIN(site, count) from "Demers et al. §1.2" =
        "{site} retransmits its unacknowledged messages (count: {count})",
        "{site} 重传 {count} 条未确认的消息";
    OVERFLOWS(site, partner, operation) from "Demers et al. §1.2" marks Fault =
        "{site}'s queue for {partner} is full, so it drops the oldest message, {operation}",
        "{site} 发往 {partner} 的队列已满，丢弃最早的消息 {operation}";
    STOOD_STILL(node, duration) from "Apache Cassandra, FailureDetector" =
        "{node} detects that it was paused for {duration} and restarts its timeouts",
        "{node} 发现自己暂停了 {duration}，重置超时定时器";
}
