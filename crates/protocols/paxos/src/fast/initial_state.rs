//! The editor form, field inference and validation for a scenario's initial durable state.

use quorate_core::initial::DiskLocation::Field;
use quorate_core::initial::{DiskField, DiskForm, DiskProblem, FieldKind, with_node_ids};
use quorate_core::{NodeId, Parameters, phrase};

use super::disk::Disk;
use super::history::History;
use super::quorums::Quorums;
use crate::notation::add_missing_field;

/// The form for editing a node's initial durable state.
pub static DISK_FORM: DiskForm = DiskForm {
    log: None,
    fields: &[
        DiskField {
            prefix: "p",
            label: phrase!("Promised", "已承诺轮次"),
            help: phrase!(
                "The highest round that the acceptor has promised. Add f for a fast round, as in \
                 1f.",
                "Acceptor 承诺过的最大轮次。若为快速轮，请在数字后加 f，如 1f。"
            ),
            kind: FieldKind::Round,
        },
        DiskField {
            prefix: "v",
            label: phrase!("Vote round", "投票轮次"),
            help: phrase!(
                "The last round in which the acceptor voted, such as 2 or 1f.",
                "Acceptor 最近一次投票的轮次，如 2 或 1f。"
            ),
            kind: FieldKind::Round,
        },
        DiskField {
            prefix: "",
            label: phrase!("Vote value", "投票的值"),
            help: phrase!(
                "The integer that the acceptor last voted for.",
                "Acceptor 最近一次所投的值，须为整数。"
            ),
            kind: FieldKind::Value,
        },
        DiskField {
            prefix: "t",
            label: phrase!("Started round", "已发起轮次"),
            help: phrase!(
                "The last round that this node started as coordinator. Leave this field empty to \
                 infer it from the promises.",
                "该节点作为协调者最近发起的轮次。留空则根据各节点的承诺推断。"
            ),
            kind: FieldKind::Number,
        },
    ],
};

/// Infers the last round that each coordinator started.
pub(super) fn infer_missing_fields(texts: &mut [String]) {
    let promises: Vec<_> = texts.iter().filter_map(|text| Disk::parse(text)?.promised).collect();
    let nodes = texts.len();
    for (index, text) in texts.iter_mut().enumerate() {
        let own_rounds = promises.iter().filter(|round| round.coordinator(nodes) == index);
        if let Some(number) = own_rounds.map(|round| round.number).max() {
            add_missing_field(text, 't', &number);
        }
    }
}

/// Checks that the initial state is reachable. Returns at most one problem per node.
pub(super) fn validate(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
    let quorums = Quorums::new(parameters, disks.len());
    let history = History::from_disks(disks.iter().map(|disk| Some(*disk)), quorums);
    with_node_ids(disks)
        .filter_map(|(node, disk)| check_disk(node, disk, disks, quorums, &history))
        .collect()
}

fn check_disk(
    node: NodeId,
    disk: &Disk,
    disks: &[&Disk],
    quorums: Quorums,
    history: &History,
) -> Option<DiskProblem> {
    let promised = disk.promised?;
    let coordinator = promised.coordinator(disks.len());
    if disks.get(coordinator).is_none_or(|it| it.last_tried < promised.first_of_pair()) {
        let details = [promised.number.into(), NodeId::new(coordinator as u16).into()];
        return Some(DiskProblem::new(node, Field("p"), &NOT_STARTED, &details));
    }
    let vote = disk.last_vote?;
    let round = vote.round;
    let problem = |prefix, phrase| {
        Some(DiskProblem::new(node, Field(prefix), phrase, &[round.number.into()]))
    };
    if promised < round {
        return problem("p", &PROMISE_BELOW_VOTE);
    }
    // In a recovery round, the votes of the preceding round can serve as promises.
    let promises = disks.iter().filter_map(|disk| disk.promised);
    if promises.filter(|it| it.number >= round.first_of_pair()).count() < quorums.size_for(round) {
        return problem("v", &NO_PROMISE_QUORUM);
    }
    // Only a fast round opened by Any can have votes for several values.
    let is_open = round.is_fast && !round.is_uncoordinated();
    let mut votes = disks.iter().filter_map(|disk| disk.last_vote);
    if votes.clone().any(|it| it.round.number == round.number && it.round != round) {
        problem("v", &FAST_AND_CLASSIC)
    } else if !is_open && votes.any(|it| it.round == round && it.value != vote.value) {
        problem("", &TWO_VALUES)
    } else if history.is_safe(&vote) {
        None
    } else {
        problem("", &CONFLICTS_WITH_CHOSEN)
    }
}

quorate_core::phrases! {
    NOT_STARTED(node, round, coordinator) =
        "{node} promised round {round}, but coordinator {coordinator} has not started that round",
        "{node} 对第 {round} 轮作出了承诺，但协调者 {coordinator} 还没有发起该轮";
    PROMISE_BELOW_VOTE(node, round) =
        "{node} voted in round {round}, so it must have promised at least that round",
        "{node} 在第 {round} 轮投过票，因此已承诺的轮次不能小于该轮次";
    NO_PROMISE_QUORUM(node, round) =
        "{node} voted in round {round}, but no quorum has promised that round",
        "{node} 在第 {round} 轮投过票，但该轮得到的承诺数未达到 Quorum";
    FAST_AND_CLASSIC(node, round) =
        "{node} and another acceptor disagree on whether round {round} is a fast round",
        "对于第 {round} 轮是否为快速轮，{node} 与另一个 Acceptor 的记录不一致";
    TWO_VALUES(node, round) =
        "{node} and another acceptor voted for different values in round {round}, but that round \
         allows only one value",
        "{node} 与另一个 Acceptor 在第 {round} 轮投给了不同的值，但该轮只允许一个值";
    CONFLICTS_WITH_CHOSEN(node, round) =
        "{node}'s vote in round {round} conflicts with a value that has been or can be chosen in \
         an earlier round",
        "{node} 在第 {round} 轮的投票与更早轮次中可能被选定的值冲突";
}
