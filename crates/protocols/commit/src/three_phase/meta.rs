//! Metadata for three-phase commit: defaults, injectable bugs and common misconceptions.

use super::presentation::{rules, texts};
use quorate_core::{Meta, Role, Shape, Tone};

use crate::meta::{BERNSTEIN_ET_AL, shared_meta, with_shared_rules};
use crate::presentation::view::{
    ABORTED, BLOCKED, COMMITTED, COORDINATING, IDLE, LEADING, PREPARED,
};

pub(super) static META: Meta = Meta {
    message_kinds: super::message::KINDS,
    roles: &[
        &COORDINATING,
        &IDLE,
        &PREPARED,
        &PRECOMMITTED,
        &PREABORTED,
        &LEADING,
        &BLOCKED,
        &COMMITTED,
        &ABORTED,
    ],
    rules: &with_shared_rules::<{ crate::presentation::rules::RULES.len() + rules::RULES.len() }>(
        rules::RULES,
    ),
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/three-phase-commit.rs")),
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Skeen: Nonblocking Commit Protocols, 1981",
        "Keidar and Dolev: Increasing the Resilience of Distributed and Replicated Database \
         Systems, JCSS 1998; first at PODS 1995",
        BERNSTEIN_ET_AL,
    ],
    ..shared_meta("three-phase-commit", &texts::TITLE, &texts::SUMMARY)
};

pub(super) static PRECOMMITTED: Role =
    Role::new("precommitted", &texts::PRECOMMITTED, Shape::DashedRing, Tone::Success);
pub(super) static PREABORTED: Role =
    Role::new("preaborted", &texts::PREABORTED, Shape::DottedRing, Tone::Rejection);

crate::bugs::commit_bugs! {
    liveness ["AC5", "NonBlocking"];
    TERMINATES_BY_TIMEOUT = "c5" breaks ["PrecommitFirst", "AC1", "TCConsistent", "MoneyConserved"]
        from "A common simplification of three-phase commit":
        "Nodes decide by timeout, without a quorum: a precommitted node commits and a prepared \
         node aborts. If a partition or a coordinator crash keeps PreCommit from reaching some \
         nodes, the decisions differ.",
        "节点不等过半节点确认，只凭超时作决定：已预提交的节点提交，仍处于已准备状态的节点中止。\
         如果 PreCommit 因网络分区或协调者宕机只送达部分节点，结果就会不一致。";
}

quorate_core::misconceptions! {
    "Three-phase commit solves the blocking problem of two-phase commit.",
    "三阶段提交解决了两阶段提交的阻塞问题。" =>
        "This is true only with a termination protocol in which the surviving nodes exchange their \
         states. If each node decides by timeout, one crash or a partition can make some nodes \
         commit and others abort. A quorum-based termination protocol guarantees agreement, but a \
         minority partition still blocks.",
        "只有存活节点通过终止协议交换状态，这一说法才成立。如果各节点只凭超时作决定，\
         一次宕机或网络分区就可能导致一部分节点提交、另一部分节点中止。基于 Quorum \
         的终止协议能保证结果一致，但少数派分区仍会阻塞。";
    "The first of the three phases is only a query and takes no locks.",
    "三阶段提交的第一阶段只是询问，不锁定任何资源。" =>
        "A Yes vote is binding, as in two-phase commit, so it requires locks and a log record. The \
         extra phase, precommit, tells the participants that all votes were Yes.",
        "与两阶段提交一样，赞成票具有约束力，因此参与者必须加锁并写日志。新增的是预提交阶段，\
         用来通知参与者：事务已获全票赞成。";
}
