//! User-visible text for two-phase commit.

quorate_core::phrases! {
    TITLE = "Two-phase commit", "两阶段提交";
    SUMMARY =
        "Commits a transaction at all nodes or at none. The participants vote and the coordinator \
         decides. If the coordinator crashes before sending its decision, participants that voted \
         Yes are blocked.",
        "保证事务要么在所有节点提交，要么都不提交。参与者投票，协调者决定。\
         如果协调者在发出决定前宕机，投了赞成票的参与者就会阻塞。";
    PRESUMED_ABORT = "Presumed abort", "推定中止";
    COOPERATIVE = "Cooperative termination", "协作终止";
    HEURISTIC_COMMIT = "heuristic commit", "启发式提交";
    HEURISTIC_ABORT = "heuristic abort", "启发式中止";
    END_RECORD = "End record", "结束记录";
}
