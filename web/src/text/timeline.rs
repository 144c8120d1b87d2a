//! Strings for the timeline and playback controls.

quorate_core::phrases! {
    PLAYBACK_CONTROLS = "Playback controls", "播放控制";
    PLAY = "Play", "播放";
    PAUSE = "Pause", "暂停";
    STEP = "Step forward one event", "前进一个事件";
    STEP_BACK = "Step back one event", "后退一个事件";
    NEXT_MARK = "Next important event", "下一个重要事件";
    PREVIOUS_MARK = "Previous important event", "上一个重要事件";
    SPEED = "Speed", "速度";
    ACTUAL_SPEED(speed) = "actual: {speed}×", "实际 {speed}×";
    ACTUAL_SPEED_HELP = "The simulation cannot keep up with the selected speed.",
        "计算量过大，无法达到所选的播放速度。";
    SLOWER = "Slower", "减速";
    FASTER = "Faster", "加速";
    TIME = "Current time", "当前时间";
    SCRUBBER = "Timeline", "时间线";
    POSITION_OF_TOTAL(time, end) = "{time} of {end}", "{time} / {end}";
    BRANCHES = "Branches", "分支";
    BRANCH_MAIN = "Original run", "初始运行";
    BRANCH_FROM(number, parent, time) =
        "Branch {number}, forked from branch {parent} at {time}",
        "分支 {number}，于 {time} 从分支 {parent} 分出";
    BRANCH_END(time) = "to {time}", "至 {time}";
    DIAGRAM = "Space-time diagram", "时空图";
    DIAGRAM_HELP =
        "Each row is a node, and time runs from left to right. Diagonal lines are messages.",
        "每行代表一个节点，时间从左向右，斜线表示消息。";
    DIAGRAM_KEYS =
        "Space-time diagram. Select an event with the arrow keys, and press Enter to go to it. \
         Press + or - to zoom.",
        "时空图。用方向键选择事件，按 Enter 跳转到该事件，按加号或减号缩放。";
    ZOOM_IN = "Zoom in", "放大";
    ZOOM_OUT = "Zoom out", "缩小";
    FOLLOW = "Follow playback", "跟随播放";
    NO_EVENTS_PAUSED = "No events yet. Press Play to start.", "暂无事件，点击“播放”开始。";
    NO_EVENTS = "No events yet.", "暂无事件。";
    LOG = "Log of important events", "重要事件日志";
    PAUSED_AT(time) = "Paused at {time}", "暂停于 {time}";
}
