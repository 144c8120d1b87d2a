//! Metadata for Paxos Commit: defaults, injectable bugs and common misconceptions.

use super::presentation::{rules, texts};
use quorate_core::{Meta, Parameter};

use crate::meta::{BERNSTEIN_ET_AL, GRAY_LAMPORT, shared_meta, with_shared_rules};
use crate::presentation::view::{
    ABORTED, BLOCKED, COMMITTED, COORDINATING, IDLE, LEADING, PREPARED,
};

pub(super) static META: Meta = Meta {
    parameters: PARAMETERS,
    message_kinds: super::message::KINDS,
    roles: &[&COORDINATING, &IDLE, &PREPARED, &LEADING, &BLOCKED, &COMMITTED, &ABORTED],
    rules: &with_shared_rules::<{ crate::presentation::rules::RULES.len() + rules::RULES.len() }>(
        rules::RULES,
    ),
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/paxos-commit.rs")),
    misconceptions: MISCONCEPTIONS,
    sources: &[GRAY_LAMPORT, "PaxosCommit.tla, in the TLA+ examples", BERNSTEIN_ET_AL],
    ..shared_meta("paxos-commit", &texts::TITLE, &texts::SUMMARY)
};

crate::settings::commit_settings! {
    /// The number of acceptor failures to tolerate.
    failures: usize = Parameter::count("f", &texts::FAILURES, 0..=4, 1).fixed();
}

crate::bugs::commit_bugs! {
    liveness ["AC5", "NonBlocking"];
    IGNORES_REPORTS = "c9" breaks ["AC1", "MoneyConserved"] from "PaxosCommit.tla, Phase2a":
        "A new leader uses only its own stored votes and ignores those reported in Phase1b. It \
         aborts a transfer that the coordinator has committed.",
        "新 Leader 只使用本地保存的投票，忽略 Phase1b 报告的投票，结果中止了协调者已提交的转账。";
}

quorate_core::misconceptions! {
    "With Paxos, a majority of Yes votes commits a transaction.",
    "用了 Paxos，赞成票过半就能提交事务。" =>
        "Every participant must still vote Yes. The majority rule applies only to the acceptors, \
         which store the votes.",
        "仍然需要所有参与者都赞成。“过半”只针对负责保存投票的 Acceptor。";
}
