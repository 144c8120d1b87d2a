//! Strings for the example gallery.

quorate_core::phrases! {
    TITLE = "Examples", "示例";
    CATEGORIES = "Categories", "分类";
    LEARN = "Learn a protocol", "学习协议";
    LEARN_DESCRIPTION = "step by step", "循序渐进";
    LECTURE = "Lecture examples", "课堂示例";
    LECTURE_DESCRIPTION = "by topic", "按主题";
    INCIDENTS = "Real-world incidents", "故障案例";
    INCIDENTS_DESCRIPTION(count) =
        "{count} public bug reports, reproduced", "复现 {count} 份公开的故障报告";
    COMPARE = "Compare protocols", "协议对比";
    COMPARE_DESCRIPTION = "under the same faults", "注入相同的故障";
    INJECT_BUG = "Inject a bug", "注入缺陷";
    INJECT_BUG_DESCRIPTION(count) = "{count} bugs to choose from", "{count} 个缺陷可选";
    SEARCH = "Search examples", "搜索示例";
    SEARCH_HINT = "Search: split brain, livelock, Figure 8", "搜索：脑裂、活锁、图 8";
    RESULT_COUNT(count) = "Examples found: {count}", "找到 {count} 个示例";
    NO_RESULTS = "No matching examples. Browse by topic:", "没有匹配的示例，可按主题浏览：";
    AT_STEP(number, title) = "Step {number}: {title}", "第 {number} 步：{title}";
    TOPIC(title) = "Topic: {title}", "所属主题：{title}";
    FINISHED_COUNT(count, all) = "{count} of {all} completed", "已完成 {count} / {all}";
    ESSENTIAL = "Essential", "必学";
    FINISHED = "completed", "已完成";
    START_LESSON(title) = "Start: {title}", "开始：{title}";
    CONTINUE_LESSON(title) = "Continue: {title}", "继续：{title}";
    REVIEW_LESSON(title) = "Review: {title}", "复习：{title}";
    NEW_RUN = "New run", "新建模拟";
    NEW_RUN_DESCRIPTION = "Start a simulation with the default settings.", "使用默认设置开始模拟。";
    BUG_COUNT(count) = "{count} bugs", "{count} 个缺陷";
    OPEN = "Open a link or script", "打开链接或脚本";
    PAGE_NOT_FOUND = "Page not found.", "页面不存在。";
    PROTOCOL_OVERVIEW(protocol) = "{protocol} overview", "{protocol} 概览";
    PROTOCOL_OVERVIEW_HELP = "messages, pseudocode, correctness, injectable bugs",
        "消息、伪代码、正确性、可注入的缺陷";
    OTHER_PROPERTIES = "Also checked in every run", "其他检查项";
    COLON = ": ", "：";
}
