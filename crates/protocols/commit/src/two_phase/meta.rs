//! Metadata for two-phase commit: defaults, injectable bugs and common misconceptions.

use super::presentation::{rules, texts};
use quorate_core::{AdminCommandInfo, Meta, Parameter};

use crate::meta::{BERNSTEIN_ET_AL, GRAY_LAMPORT, shared_meta, with_shared_rules};
use crate::presentation::view::{ABORTED, BLOCKED, COMMITTED, COORDINATING, IDLE, PREPARED};

/// The index of `heuristic-commit` in [`Meta::admin_commands`]. The only other command is
/// `heuristic-abort`.
pub(super) const HEURISTIC_COMMIT: u8 = 0;

pub(super) static META: Meta = Meta {
    parameters: PARAMETERS,
    message_kinds: super::node::KINDS,
    timers: crate::node::TIMERS,
    admin_commands: &[
        AdminCommandInfo {
            id: "heuristic-commit",
            label: &texts::HEURISTIC_COMMIT,
            takes_node: false,
            is_unsafe: true,
        },
        AdminCommandInfo {
            id: "heuristic-abort",
            label: &texts::HEURISTIC_ABORT,
            takes_node: false,
            is_unsafe: true,
        },
    ],
    roles: &[&COORDINATING, &IDLE, &PREPARED, &BLOCKED, &COMMITTED, &ABORTED],
    rules: &with_shared_rules::<{ crate::presentation::rules::RULES.len() + rules::RULES.len() }>(
        rules::RULES,
    ),
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/two-phase-commit.rs")),
    misconceptions: MISCONCEPTIONS,
    sources: &[BERNSTEIN_ET_AL, GRAY_LAMPORT, "TCommit.tla and TwoPhase.tla, in the TLA+ examples"],
    ..shared_meta("two-phase-commit", &texts::TITLE, &texts::SUMMARY)
};

crate::settings::commit_settings! {
    /// Enables presumed abort. The coordinator sends an abort decision without waiting for a disk
    /// flush, and participants do not acknowledge the decision.
    presumed_abort: bool = Parameter::switch("presume", &texts::PRESUMED_ABORT, true).fixed();
    /// True if an uncertain participant also queries the other participants.
    cooperative: bool = Parameter::switch("cooperative", &texts::COOPERATIVE, true);
}

crate::bugs::commit_bugs! {
    liveness ["AC5"];
    COMMITS_BEFORE_LOGGING = "c3" breaks ["AC2", "AC1", "TCConsistent", "MoneyConserved"]
        from "Bernstein et al. ch. 7, recovery":
        "The coordinator sends Commit before its commit record is durable. After a crash, it finds \
         no decision and aborts a transaction that participants have committed.",
        "协调者在提交记录落盘之前就发送 Commit。它宕机重启后找不到该记录，\
         于是中止了参与者已提交的事务。";
    PREPARES_AFTER_ABORT = "c10" breaks ["AC5"] from "Seata #3938, #4073":
        "A participant prepares a transaction even if Abort arrived before Prepare. The \
         transaction has already ended, so the lock is never released.",
        "即使 Abort 先于 Prepare 到达，参与者仍会加锁并进入已准备状态。由于事务已经结束，\
         这把锁永远不会释放。";
}

quorate_core::misconceptions! {
    "Basic Paxos is two-phase commit.",
    "Basic Paxos 就是两阶段提交。" =>
        "Both have two phases, but they solve different problems. Paxos needs a majority, and any \
         proposer can take over. Two-phase commit needs every vote and blocks without its \
         coordinator.",
        "两者都有两个阶段，解决的问题却不同。Paxos 只需多数派，任何 Proposer 都能接手；\
         两阶段提交需要全票通过，没有协调者就会阻塞。";
    "If the coordinator crashes, two-phase commit leaves the data inconsistent.",
    "协调者宕机时，两阶段提交会造成数据不一致。" =>
        "The protocol blocks but the data stays consistent, because participants keep their locks \
         while the outcome is unknown. Data diverges only if a participant stops waiting and \
         guesses, or if a log is lost.",
        "协议会阻塞，但数据仍保持一致，因为参与者在得知结果前一直持锁。只有参与者放弃等待、\
         自行决定，或日志丢失时，数据才会不一致。";
    "If all participants vote Yes, the transaction commits.",
    "只要所有参与者都投赞成票，事务就会提交。" =>
        "This is true only if nothing fails. The coordinator aborts the transaction if a vote \
         arrives too late, or if the coordinator crashes before logging the commit record.",
        "前提是没有故障。若有投票迟到，或协调者在写入提交记录之前宕机，事务仍会中止。";
}
