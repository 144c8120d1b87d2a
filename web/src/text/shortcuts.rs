//! The help for the keyboard shortcuts.

quorate_core::phrases! {
    TITLE = "Keyboard shortcuts", "快捷键";
    MACOS = "On macOS, Command works in place of Ctrl.",
        "在 macOS 上可用 Command 代替 Ctrl。";
    GENERAL = "General", "通用";
    HELP = "Open the help dialog", "打开帮助";
    DISMISS = "Close a menu, leave a tool or presentation, or clear the selection",
        "关闭菜单、退出工具或演示模式、取消选择";
    UNDO = "Undo the last action in the simulator", "撤销模拟器中的上一次操作";
    REDO = "Redo the last undone action", "重做刚才撤销的操作";
    SIMULATOR = "Playback and faults", "播放与故障注入";
    PLAY = "Play or pause", "播放或暂停";
    STEP = "Step back or forward one event", "后退或前进一个事件";
    SEEK_MARK = "Jump to the previous or next important event", "跳转到上一个或下一个重要事件";
    SLOWER = "Decrease the playback speed", "降低播放速度";
    FASTER = "Increase the playback speed", "提高播放速度";
    CUT = "Switch to the Partition tool, which cuts links",
        "切换到“网络分区”工具，用于切断链路";
    PARTITION = "Add the selected node to the group to partition, or remove it",
        "将当前节点选为分区成员，或取消选择";
    LESSON = "Lessons and the course", "教程与入门课程";
    CONTINUE = "Continue (works with a clicker)", "继续（支持翻页笔）";
    BACK = "Go back one step. Page Up also resumes a lesson that you left",
        "返回上一步；离开教程后，可按 Page Up 回到教程";
    ANSWER = "Choose an answer", "选择答案";
    EXIT_LESSON = "Exit the lesson, except in the course", "退出教程（入门课程除外）";
    PRESENTATION = "Presenting without a lesson", "演示模式（未打开教程时）";
    NEXT_MARK = "Jump to the next important event", "跳转到下一个重要事件";
    PREVIOUS_MARK = "Jump to the previous important event", "跳转到上一个重要事件";
    VIEW = "In the cluster view or a protocol diagram", "焦点在集群视图或协议图示上时";
    SELECT_ITEM = "Select the previous or next node, message or link",
        "选择上一个或下一个节点、消息或链路";
    SELECT_KIND = "Switch between nodes, messages and links, or between the rows of a grid",
        "在节点、消息和链路之间切换；在网格中则上下移动";
    SELECT_END = "Select the first or last item, except in a grid",
        "选择第一项或最后一项（网格除外）";
    OPEN_MENU = "Open the action menu. With the Partition tool, split a grid in two",
        "打开操作菜单；使用“网络分区”工具时，将网格一分为二";
    DESELECT = "Clear the selection", "取消选择";
    SPACE_TIME = "In the space-time diagram", "焦点在时空图上时";
    SELECT_EVENT = "Select the node's previous or next event", "选择该节点的上一个或下一个事件";
    SELECT_LANE = "Select the nearest event in the row above or below",
        "选择上一行或下一行中最近的事件";
    SEEK_EVENT = "Jump to the selected event", "跳转到所选事件";
    ZOOM_OUT = "Zoom out", "缩小";
    ZOOM_IN = "Zoom in", "放大";
    TIMELINE = "On the timeline", "焦点在时间线上时";
    SCRIPT = "In the Script panel", "“脚本”面板";
    APPLY = "Apply the script", "应用脚本";
    EDITOR = "In the protocol editor", "协议编辑器";
    RUN = "Run the code", "运行代码";
    TEST = "Test the code", "测试代码";
}
