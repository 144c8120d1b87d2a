//! Strings for the cluster view and its toolbar.

quorate_core::phrases! {
    CLUSTER_VIEW = "Cluster view", "集群视图";
    CLUSTER_VIEW_HELP =
        "Use the arrow keys to select a node or message, Enter to open its action menu, and Space \
         to play or pause.",
        "按方向键选择节点或消息，按回车键打开操作菜单，按空格键播放或暂停。";
    TOOLS = "Tools", "工具";
    PARTITION_TOOL = "Partition", "网络分区";
    PARTITION_TOOL_HELP = "Draw a line between nodes to cut the links that it crosses.",
        "在节点之间画一条线，切断与之相交的链路。";
    REQUEST = "Request", "请求";
    FAULTS = "Faults", "故障";
    HEAL = "Heal all links", "恢复所有链路";
    SELECTED_COUNT(count) = "{count} selected", "已选 {count} 个";
    PARTITION = "Partition from other nodes", "与其余节点隔离";
    CLEAR_SELECTION = "Clear", "清除";
    MESSAGE_MENU_TITLE(from, to) = "Message from {from} to {to}", "{from} 发给 {to} 的消息";
    LINK_MENU_TITLE(one, other) = "Link {one}–{other}", "链路 {one}–{other}";
    CLUSTER_MENU_TITLE = "Cluster", "集群";
    SELECT_FOR_PARTITION = "Select for partition", "选为分区成员";
}
