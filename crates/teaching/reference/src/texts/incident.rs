//! Strings for reproductions of real-world incidents.

use quorate_catalog::VerificationStatus;
use quorate_core::Phrase;

quorate_core::phrases! {
    READ_REPORT = "Read the original report", "阅读原报告";
    VERIFICATION = "Comparison with the upstream fix", "与上游修复的对照";
    READ_FIX = "View the fix", "查看修复";
    READ_RELATED_CHANGE = "View the related change", "查看相关改动";
    READ_EVIDENCE = "View the evidence", "查看依据";
    PLAY = "Play both runs", "播放修复前后的对比";
    ABOUT_INCIDENT = "About this incident", "关于本案例";
    FIX_HEADING = "The fix", "修复方法";
    WITH_BUG = "With the bug", "修复前";
    WITH_FIX = "With the fix", "修复后";
    ONLY_WITH_BUG = " (only with the bug)", "（仅修复前）";
    DIFFERENCES = "Differences from the original incident", "与原始案例的差异";
    IMPLEMENTATION_DISCLAIMER(system) =
        "This reproduction uses Quorate's implementation of the protocol, not code from {system}. ",
        "复现使用的是 Quorate 的协议实现，而非 {system} 的代码。";
    CHART =
        "Timeline of both runs. The numbered steps are described below.",
        "修复前后两次运行的时间线。各编号步骤的说明见下文。";
    CHART_DESCRIPTION =
        "Simulated in your browser. The time axis is not to scale; each gridline shows its time.",
        "以上为浏览器中的模拟结果。时间轴未按比例绘制，每条竖线都标有时刻。";
    CLIENTS = "clients", "客户端";
    FAULTS = "faults", "故障";
    DOWN = "down", "宕机";
    HALTED = "halted", "主动停机";
    MISSING_ENTRY(position) = "no log entry {position}", "日志中没有条目 {position}";
    ON_DISK = "on disk", "已落盘";
    IN_MEMORY = "memory only", "仅在内存";
    READS(client, value) = "{client} reads {value}", "{client} 读到 {value}";
    READS_NOTHING(client) = "{client} reads nothing", "{client} 读到空值";
    OPERATION_RESULT(client, operation, value) =
        "{client}: {operation} → {value}", "{client}：{operation} → {value}";
    OPERATION_SUCCEEDED(client, operation) =
        "{client}: {operation} succeeds", "{client}：{operation} 成功";
    REJECTED(client, operation) =
        "{client}: {operation} is rejected", "{client}：{operation} 被拒绝";
    NO_RESPONSE(client, operation) =
        "{client}: no response to {operation}", "{client}：{operation} 无响应";
}

/// The text of the link to the source against which an incident was verified.
pub fn verification_link(status: VerificationStatus) -> &'static Phrase<0> {
    match status {
        VerificationStatus::Confirmed => &READ_FIX,
        VerificationStatus::Unconfirmed => &READ_RELATED_CHANGE,
        VerificationStatus::Hypothetical => &READ_EVIDENCE,
    }
}
