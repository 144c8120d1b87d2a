//! The stage and its tools.

quorate_proto::phrases! {
    STAGE = "Stage", "画面";
    STAGE_HELP =
        "Arrow keys choose a node or a message, Enter opens its actions, Space plays and pauses.",
        "方向键选择节点或消息，回车打开操作菜单，空格播放或暂停。";
    TOOLS = "Tools", "工具";
    SELECT = "Select", "选择";
    CUT = "Cut", "切断网络";
    CUT_HELP = "Draw a line: every link that it crosses is cut.", "画一条线，被它穿过的链路都会断开。";
    REQUEST = "Request", "请求";
    FAULTS = "Faults", "故障";
    HEAL = "Heal all links", "恢复所有链路";
    MARKED(count) = "{count} selected", "已选 {count} 个";
    PARTITION = "Partition: selected | others", "分区：所选 | 其余";
    UNMARK = "Clear", "清除";
    MENU_OF_MESSAGE(from, to) = "Message {from} to {to}", "{from} 发给 {to} 的消息";
    MENU_OF_LINK(one, other) = "Link {one}–{other}", "链路 {one}–{other}";
    MENU_CLUSTER = "The whole cluster", "整个集群";
    MARK = "Select for a partition", "选入分区";
}
