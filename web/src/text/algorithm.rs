//! Strings for pseudocode listings and the Algorithm tab.

quorate_core::phrases! {
    TAB = "Algorithm", "算法";
    SHOW_LINE = "Show in the Algorithm tab", "在“算法”页中查看";

    NODE_TO_FOLLOW = "Node to follow", "跟踪的节点";
    ALL_NODES = "All nodes", "所有节点";
    NOTATION = "Code view", "代码形式";
    PSEUDOCODE = "Pseudocode", "伪代码";
    RUST = "Rust", "Rust";
    AT_BREAKPOINT = "Paused at a breakpoint", "已在断点处暂停";
    CURRENT_EXECUTION(node, time) = "{node} at {time}", "{node}，{time}";
    LAST_EXECUTION(node, time) = "Last executed: {node} at {time}", "上次执行：{node}，{time}";
    NO_RECENT_EXECUTION = "No line was executed recently", "最近没有执行记录";
    INSPECT_EVENT = "Inspect this event", "查看该事件的详情";
    MESSAGE_FROM(message, node) = "{message} from {node}", "来自 {node} 的 {message}";
    SEVERAL_LINES(count) = "One of the {count} highlighted lines was executed.",
        "刚才执行的是这 {count} 行高亮代码之一。";

    BREAKPOINT = "Breakpoint", "断点";
    BREAK_FOR_ALL = "Pause when any node runs this line", "任一节点执行到此行时暂停";
    BREAK_FOR_NODE(node) = "Pause when {node} runs this line", "{node} 执行到此行时暂停";
    REMOVE_BREAKPOINT = "Remove the breakpoint", "移除断点";
    BREAK_LEGEND = "Click a line number to set a breakpoint", "点击行号设置断点";
    CLEAR_BREAKPOINTS = "Remove all breakpoints", "移除所有断点";

    BUG_LEGEND = "Turn off a switch to inject a bug", "关闭开关即可注入缺陷";
    BUG_SWITCH(id) = "Correct behavior. Turn off to inject bug {id}:",
        "当前为正确实现。关闭后注入缺陷 {id}：";
    BUG_INJECTED(id) = "Bug {id} injected.", "已注入缺陷 {id}。";
    BUG_VIOLATES = "Can violate ", "可能违反 ";
    PERIOD = ".", "。";
    FIND_FAILING_RUN = "Find a failing run", "查找反例";

    OPTIONAL_FEATURES = "Optional features", "显示可选功能";
    FILE = "Source file", "源文件";
    WHOLE_FILE = "Whole file", "显示整个文件";
    LOADING = "Loading the source code…", "正在加载源代码…";
    LOAD_FAILED = "The source code could not be loaded. Check your connection.",
        "源代码加载失败，请检查网络连接。";
    RETRY = "Try again", "重试";
}
