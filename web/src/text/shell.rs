//! Strings for the header, the side panel tabs and page-level notices.

quorate_core::phrases! {
    NAME = "Quorate", "Quorate";
    TAGLINE = "A playground for distributed protocols", "分布式协议演练场";
    LOADING = "Loading…", "正在加载……";
    SKIP_TO_CLUSTER_VIEW = "Skip to cluster view", "跳转到集群视图";
    GALLERY = "Examples", "示例";
    LEARN = "Learn", "入门";
    PROTOCOLS = "Protocols", "协议";
    COMPARE = "Compare", "对比";
    CONCEPTS = "Concepts", "概念";
    INCIDENTS = "Incidents", "故障案例";
    EXERCISES = "Exercises", "练习";
    EXPERIMENTS = "Experiments", "实验";
    WRITE_YOUR_OWN = "Write your own", "编写协议";
    FOR_TEACHERS = "For teachers", "教师指南";
    OPEN_SIMULATOR = "Open simulator", "打开模拟器";
    SEARCH = "Search", "搜索";
    MENU = "Menu", "菜单";
    PROTOCOL = "Protocol and example", "协议与示例";
    PROTOCOL_EXAMPLES(protocol) = "{protocol} examples", "{protocol} 示例";
    NEW_RUN = "New run", "新建模拟";
    ONE_NODE = "1 node", "1 个节点";
    ONE_CLIENT = "1 client", "1 个客户端";
    NODES(count) = "{count} nodes", "{count} 个节点";
    CLIENTS(count) = "{count} clients", "{count} 个客户端";
    THEME_AUTO = "Theme: system", "主题：跟随系统";
    THEME_LIGHT = "Theme: light", "主题：浅色";
    THEME_DARK = "Theme: dark", "主题：深色";
    MAIN_NAVIGATION = "Main navigation", "主导航";
    SIDE_PANEL = "Details", "侧栏";
    SHEET_OPEN = "Show details", "展开详情";
    SHEET_CLOSE = "Hide details", "收起详情";
    PANEL_INSPECTOR = "Inspector", "详情";
    PANEL_CODE = "Code", "代码";
    PANEL_LOGS = "Logs", "日志";
    PANEL_MESSAGES = "Messages", "消息";
    PANEL_PROPERTIES = "Properties", "性质";
    PANEL_HISTORY = "History", "历史";
    PANEL_EVENTS = "Events", "事件";
    PANEL_SETTINGS = "Settings", "设置";
    PANEL_SCRIPT = "Script", "脚本";
    PANEL_NODE(node) = "Node {node}", "节点 {node}";
    PANEL_CLIENT(node) = "Client {node}", "客户端 {node}";
    OPEN_IN_FULL_APP = "Open in Quorate", "在 Quorate 中打开";
    CLOSE = "Close", "关闭";
    BUG_ENABLED = "Bug enabled", "已注入缺陷";
    ENABLED_BUG_COUNT(count) = "Bugs enabled: {count}", "已注入的缺陷：{count}";
    ONE_PROPERTY_HOLDS(count) = "{count} property holds", "{count} 项检查通过";
    NOT_CHECKED_COUNT(count) = "{count} not checked", "{count} 项未检查";
    PROPERTIES_HOLD(count) = "{count} properties hold", "{count} 项检查通过";
    PROPERTY_VIOLATED(name) = "{name} is violated", "违反了 {name}";
    SHOW_PROPERTIES = "show all properties", "查看全部性质";
    UNKNOWN_PROTOCOL = "Protocol not found. The default protocol was opened instead.",
        "未找到该协议，已改为打开默认协议。";
    UNKNOWN_EXAMPLE = "Example not found. A new run was started instead.",
        "未找到该示例，已开始新的模拟。";
    INVALID_LINK = "Could not open this link. A new run was started instead.",
        "无法打开此链接，已开始新的模拟。";
    DIGEST_MISMATCH =
        "This replay differs from the run that the link recorded (digest mismatch). Either \
         Quorate has changed since the link was created, or the link was edited.",
        "本次重放与链接记录的运行不一致（摘要不匹配）。可能是链接生成后 Quorate 有过更新，\
         或链接被修改过。";
    UNKNOWN_PAGE = "Page not found. Showing the home page.",
        "页面不存在，已返回首页。";
    REPLAY_PROGRESS = "Replay progress", "重放进度";
    REPLAYING(time, end) = "Replaying: {time} of {end}", "正在重放：{time} / {end}";
    STOP_HERE = "Stop here", "在此停止";
    STOPPED_AT(time, end) = "Replay stopped at {time} of {end}.",
        "重放已停在 {time}，目标时刻为 {end}。";
    CONTINUE_TO(time) = "Continue to {time}", "继续到 {time}";
    TIME_LIMIT_REACHED =
        "This run has reached the limit of one hour of simulated time. Start a new run to \
         continue.",
        "本次运行已达到模拟时间上限（1 小时）。如需继续，请开始新的模拟。";
    TOO_MANY_MESSAGES(messages) =
        "This run is too large for the browser: {messages} messages are in flight. Rewind and send \
         fewer requests, or start a run with fewer nodes.",
        "运行规模过大：有 {messages} 条消息正在传输。请回退并减少请求，或减少节点数后重新运行。";
    TOO_MUCH_MEMORY(size) =
        "This run is too large for the browser: it needs {size} MB of memory. Rewind and send \
         fewer requests, or start a run with fewer nodes.",
        "运行规模过大：需要 {size} MB 内存。请回退并减少请求，或减少节点数后重新运行。";
}
