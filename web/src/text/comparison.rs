//! Strings for side-by-side protocol comparisons.

quorate_core::phrases! {
    VERSUS(first, second) = "{first} vs. {second}", "{first} 对比 {second}";
    COMPARE = "Compare with", "对比";
    SHOW_ONLY = "Show only", "单独查看";
    ANSWERS = "Questions and answers", "问题与回答";
    SHOW_EVENT = "Go to event", "跳转到事件";
    ACTIONS = "actions", "操作";
    WITH_BUG(bug) = "with bug {bug}", "注入缺陷 {bug}";
    WITH_VALUE(parameter, value) = "{parameter}: {value}", "{parameter}：{value}";
    DETAILS_FOR = "Show details for", "查看";
    GALLERY = "Side by side", "并排对比";
    GALLERY_DESCRIPTION = "Two protocols run in lockstep with the same faults.",
        "两个协议同步运行，注入相同的故障。";
}
