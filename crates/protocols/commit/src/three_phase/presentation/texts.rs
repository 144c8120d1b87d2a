//! User-visible text for three-phase commit.

quorate_core::phrases! {
    TITLE = "Three-phase commit", "三阶段提交";
    SUMMARY =
        "Adds a precommit phase between voting and committing, so the participants can finish a \
         transaction without the coordinator. To stay safe during a network partition, they must \
         wait for a quorum.",
        "三阶段提交在投票与提交之间增加预提交阶段，使参与者在没有协调者时也能完成事务。\
         发生网络分区时，参与者必须凑齐 Quorum 再作决定，才能保证安全性。";
    PRECOMMIT = "PreCommit", "PreCommit";
    PREABORT = "PreAbort", "PreAbort";
    PRECOMMITTED = "precommitted", "已预提交";
    PREABORTED = "preaborted", "已预中止";
    STATE_REQUEST = "StateRequest", "StateRequest";
    STATE = "State", "State";
    LAST_ELECTED = "Last_Elected", "Last_Elected";
    LAST_ATTEMPT = "Last_Attempt", "Last_Attempt";
    ATTEMPT(decision, ballot) =
        "pre{decision} in ballot {ballot}", "预{decision}（提案编号 {ballot}）";
}
