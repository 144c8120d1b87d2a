//! Strings for the grid view, which shows thousands of nodes.

quorate_core::phrases! {
    GRID_VIEW = "Grid view", "网格视图";
    HELP =
        "Each cell is a node. Use the arrow keys to move between cells, Enter to open a node's \
         action menu, and Space to play or pause. With the Partition tool, Enter splits the \
         network in two.",
        "每个单元格代表一个节点。按方向键切换节点，按回车键打开操作菜单，按空格键播放或暂停。\
         选中“网络分区”工具时，按回车键可将网络一分为二。";
    DOWN = "down", "宕机";
    NODES(count) = "{count} nodes", "{count} 个节点";
    LAYOUT_HELP =
        "Any node can contact any other, so position does not affect the protocol. The later a \
         node received the update, the farther it is from the center. Its angle is determined by \
         its ID.",
        "任意两个节点都能通信，因此位置不影响协议。节点越晚收到更新，离中心越远；\
         角度由节点编号决定。";
    EXPECTED_RESIDUE(share) =
        "predicted: {share} of nodes never receive the update",
        "理论预测：{share} 的节点始终收不到更新";
    CHART_TITLE = "Fraction of nodes by state", "各状态节点的比例";
    CHART_HELP =
        "Solid lines are measured values; dashed lines are predictions. Click to jump to a time.",
        "实线为实测值，虚线为理论值。点击可跳转到对应时刻。";
    TIME = "Time", "时间";

    SPREAD_GROWING(share) =
        "{share} of nodes have received the update. Most messages reach a node that has not \
         received it yet.",
        "{share} 的节点已收到更新。多数消息发给了尚未收到更新的节点。";
    SPREAD_SLOWING(share) =
        "{share} of nodes have received the update. Most messages are now redundant, so nodes \
         stop spreading the update.",
        "{share} 的节点已收到更新。此时多数消息是冗余的，节点陆续停止传播。";
    SPREAD_STOPPED(share) =
        "The update has stopped spreading. {share} of nodes will never receive it.",
        "传播已停止，{share} 的节点始终未收到这条更新。";
    ALL_RECEIVED = "All nodes have received the update, and it has stopped spreading.",
        "所有节点都已收到更新，传播已停止。";

    CONTACTED_NODES = "Nodes contacted", "传播记录";
    NO_CONTACTS = "None yet.", "暂无。";
    COLUMN_TIME = "time", "时刻";
    COLUMN_RECIPIENT = "recipient", "接收方";
    COLUMN_RESULT = "result", "结果";
    FIRST_DELIVERY = "first delivery", "首次收到";
    REDUNDANT_DELIVERY = "already had the update", "已从其他节点收到";
    NOT_RECEIVED_YET = "not received yet", "尚未收到";
    PROPAGATION_PATH = "Propagation path", "传播路径";
    HOPS(hops, time) = "{hops} hops, {time}", "{hops} 跳，{time}";
    NOT_RECEIVED = "This node has not received the update.", "该节点尚未收到更新。";
}
