//! Strings for the toolbar, the action menus and the tabs.

quorate_core::phrases! {
    MORE_TABS = "More tabs", "更多标签页";
    PANEL_VERIFY = "Verify", "验证";
    FIND_VIOLATION = "Search for a violation", "搜索反例";
    CRASH_LEADER = "Crash leader", "Leader 宕机";
    CRASH_COORDINATOR = "Crash coordinator", "协调者宕机";
    ISOLATE_LEADER = "Isolate leader", "隔离 Leader";
    ISOLATE_COORDINATOR = "Isolate coordinator", "隔离协调者";
    NO_LEADER = "No running node has this role right now.", "当前没有存活节点担任此角色。";
    PARTITION_INTO(minority, majority) =
        "Partition into groups of {minority} and {majority}",
        "分成两个分区（{minority} 个和 {majority} 个节点）";
    HOLD_COUNT_SHORT(count) = "{count} OK", "{count} 项通过";
    HEAL = "Heal", "恢复网络";
    INSPECT = "Show details", "查看详情";
    BACK = "Back", "返回";
    NO_ACTIONS = "No actions available", "没有可用的操作";
}
