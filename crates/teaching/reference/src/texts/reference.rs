//! Strings for the reference section: protocol pages, the comparison table and the concepts.

quorate_core::phrases! {
    CONTENTS = "Contents", "目录";
    PRINT = "Print", "打印";
    LESSONS = "Lessons", "教程";
    PSEUDOCODE = "The algorithm on one screen", "算法一览";
    PROPERTIES = "Properties and injectable bugs", "性质与可注入的缺陷";
    RELATED_INCIDENTS = "Real-world incidents", "故障案例";
    SETTINGS = "Default settings", "默认设置";
    MISCONCEPTIONS = "Common misconceptions", "常见误解";
    SOURCES = "Sources", "参考文献";
    FULL_LISTING = "Full listing, with all optional features", "完整伪代码（含所有可选功能）";
    NORMAL_CASE = "Space-time diagram of normal operation", "正常流程的时空图";
    NORMAL_CASE_CAPTION(lesson, from, to) =
        "The lesson “{lesson}”, simulated from {from} to {to}. Time runs from left to right. ",
        "由教程“{lesson}”模拟生成，时间范围为 {from} 至 {to}，时间轴从左向右。";
    HEARTBEATS_HIDDEN = "Heartbeats are not shown. ", "图中省略了心跳。";
    OPEN_RUN = "Open this run", "打开这次运行";
    STEP(protocol, lesson, number, count) =
        "{protocol} · {lesson} · step {number} of {count}",
        "{protocol} · {lesson} · 第 {number} / {count} 步";
    RESULTS = "Matches in the reference", "参考资料中的搜索结果";

    CONCEPTS = "Concepts", "概念";
    CONCEPTS_DESCRIPTION =
        "The key concepts, each with a definition and runnable examples.",
        "协议背后的基本概念。每个词条都有定义和可运行的示例。";
    ALL_CONCEPTS = "All concepts", "全部概念";
    RUNS = "See it in a run", "运行示例";

    TABLE = "Compare protocols", "协议对比";
    TABLE_LINK = "Comparison table", "协议对比表";
    TABLE_DESCRIPTION =
        "Click a cell to see that behavior in a run.",
        "点击任意单元格，即可在模拟中查看对应的行为。";
    WATCH = "Watch", "观看";
    MEASURED_NOTE = "Measured in the simulator for each protocol.", "各协议在模拟器中的实测结果。";
    MEASURED_RUN(protocol) =
        "{protocol} · run with the median result",
        "{protocol} · 结果为中位数的那次运行";
    WRITE_CAPTION(count) =
        "Every server has applied the write. This took {count} messages between servers, not \
         counting heartbeats and checksums.",
        "所有节点都已应用这次写入。不计心跳和校验和，节点间共发送了 {count} 条消息。";
    COLON = ": ", "：";
    LIST_SEPARATOR = ", ", "，";
    FAILOVER_CAPTION(time) =
        "The paused node stopped responding {time} ago. The other nodes have detected the failure \
         and can accept writes again.",
        "暂停的节点已有 {time} 没有响应。其他节点已发现故障，现在可以重新接受写入。";
    FAILOVER_NOTE(p99) = "Median; p99 is {p99}", "中位数；P99 为 {p99}";
    INCIDENT_COUNT(protocol, count) =
        "{protocol} incidents: {count}", "{protocol} 案例：{count} 个";
    MEASUREMENT_CONDITIONS(nodes, min, max, seeds) =
        "Measured in the simulator: {nodes} nodes, {min} to {max} latency, default timeouts, \
         median of {seeds} runs with different seeds. Messages are counted until every node has \
         applied the write. Heartbeats and checksums are excluded, and a multicast counts as one \
         message. Failover time is measured from when the leader (or one member, in a ring \
         protocol) stops responding, and depends mostly on the timeouts.",
        "模拟器实测：{nodes} 个节点，延迟 {min} 至 {max}，默认超时，用不同随机种子运行 {seeds} \
         次取中位数。消息数统计到所有节点都应用该写入为止，不含心跳和校验和，一次组播计为一条。\
         故障切换时间从 Leader（环形协议中为某个成员）失去响应算起，主要取决于超时设置。";
    RERUN = "Rerun the measurements", "重新测量";
    SIDE_BY_SIDE = "Run two protocols side by side", "并排运行两个协议";
}
