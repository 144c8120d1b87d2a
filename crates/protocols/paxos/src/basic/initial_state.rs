//! A scenario's initial durable state: the editor form, inference of omitted fields, and
//! validation.

use quorate_core::initial::DiskLocation::Field;
use quorate_core::initial::{DiskField, DiskForm, DiskProblem, FieldKind, with_node_ids};
use quorate_core::{NodeId, Parameters, phrase};

use super::disk::Disk;
use super::layout::RoleLayout;
use super::number::ProposalId;
use crate::notation::add_missing_field;

/// The form for editing a node's initial durable state.
pub static DISK_FORM: DiskForm = DiskForm {
    log: None,
    fields: &[
        DiskField {
            prefix: "p",
            label: phrase!("Promised", "已承诺编号"),
            help: phrase!(
                "The highest proposal number that the acceptor has promised. For example, 5B is \
                 proposal 5 from proposer B. If the letter is omitted, the proposer is A.",
                "Acceptor 承诺过的最大提案编号。5B 表示 Proposer B 的 5 号提案，\
                 省略字母时默认为 A。"
            ),
            kind: FieldKind::Proposal,
        },
        DiskField {
            prefix: "a",
            label: phrase!("Accepted number", "已接受编号"),
            help: phrase!(
                "The number of the last proposal that the acceptor has accepted, such as 3 or 3B.",
                "Acceptor 最近一次接受的提案编号，如 3 或 3B。"
            ),
            kind: FieldKind::Proposal,
        },
        DiskField {
            prefix: "",
            label: phrase!("Accepted value", "已接受的值"),
            help: phrase!(
                "The value of the accepted proposal, an integer.",
                "已接受提案的值，须为整数。"
            ),
            kind: FieldKind::Value,
        },
        DiskField {
            prefix: "t",
            label: phrase!("Last tried", "已用编号"),
            help: phrase!(
                "The highest proposal number that the proposer has used. Leave this field empty to \
                 infer it from the promises.",
                "Proposer 用过的最大编号。留空则根据各节点的承诺推断。"
            ),
            kind: FieldKind::Number,
        },
    ],
};

/// Fills in omitted fields. The last number that each proposer used is inferred from the promises
/// and votes. If an accepted proposal lacks a quorum of promises, each acceptor without an explicit
/// promise is assumed to have promised that proposal's number.
pub(super) fn infer_missing_fields(texts: &mut [String], parameters: &Parameters) {
    let disks: Vec<Disk> = texts.iter().map(|text| Disk::parse(text).unwrap_or_default()).collect();
    let disks: Vec<&Disk> = disks.iter().collect();
    let layout = RoleLayout::new(parameters, disks.len());
    let accepted = disks.iter().filter_map(|disk| Some(disk.accepted?.id));
    let unprepared_number = accepted.filter(|id| !was_prepared(*id, &disks, layout)).max();
    for ((node, disk), text) in with_node_ids(&disks).zip(texts) {
        if let Some(id) =
            unprepared_number.filter(|id| layout.is_acceptor(node) && disk.promised < Some(*id))
        {
            add_missing_field(text, 'p', &format_args!("{}{}", id.round, id.node));
        }
        let own_numbers = disks.iter().flat_map(|disk| numbers(disk)).filter(|id| id.node == node);
        if let Some(last_round) = own_numbers.map(|id| id.round).max() {
            add_missing_field(text, 't', &last_round);
        }
    }
}

/// Checks that the initial state is reachable. Returns at most one problem per node.
pub(super) fn validate(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
    let layout = RoleLayout::new(parameters, disks.len());
    with_node_ids(disks).filter_map(|(node, disk)| check_disk(node, disk, disks, layout)).collect()
}

fn check_disk(
    node: NodeId,
    disk: &Disk,
    disks: &[&Disk],
    layout: RoleLayout,
) -> Option<DiskProblem> {
    let promised = disk.promised?;
    if !layout.is_acceptor(node) {
        return Some(DiskProblem::new(node, Field("p"), &NOT_AN_ACCEPTOR, &[]));
    }
    let was_tried =
        |id: ProposalId| disks.get(id.node.index()).is_some_and(|it| it.last_tried >= id.round);
    let unused_number_error = |prefix, id: ProposalId| {
        DiskProblem::new(
            node,
            Field(prefix),
            &NUMBER_NEVER_USED,
            &[id.round.into(), id.node.into()],
        )
    };
    if !was_tried(promised) {
        return Some(unused_number_error("p", promised));
    }
    let proposal = disk.accepted?;
    let id = proposal.id;
    let number = [id.round.into(), id.node.into()];
    if promised < id {
        return Some(DiskProblem::new(node, Field("p"), &PROMISE_BELOW_VOTE, &number));
    }
    if !was_prepared(id, disks, layout) {
        return Some(DiskProblem::new(node, Field("a"), &NO_PROMISE_QUORUM, &number));
    }
    // An acceptor can help choose a proposal if it has already accepted it, or can still accept it
    // because it has not promised a higher number.
    let may_be_chosen = |id: ProposalId| {
        let is_possible_voter =
            |it: &Disk| it.accepted.is_some_and(|it| it.id == id) || it.promised <= Some(id);
        is_quorum(disks, layout, &is_possible_voter)
    };
    for (other, other_disk) in with_node_ids(disks) {
        let Some(earlier) = other_disk.accepted.filter(|it| it.value != proposal.value) else {
            continue;
        };
        let details = [id.round.into(), id.node.into(), other.into()];
        if earlier.id == id && other < node {
            return Some(DiskProblem::new(node, Field(""), &TWO_VALUES, &details));
        }
        if earlier.id < id && may_be_chosen(earlier.id) {
            return Some(DiskProblem::new(node, Field(""), &CONFLICTS_WITH_CHOSEN, &details));
        }
    }
    (!was_tried(id)).then(|| unused_number_error("a", id).into_warning())
}

/// The proposal numbers on a disk.
fn numbers(disk: &Disk) -> impl Iterator<Item = ProposalId> + use<> {
    disk.promised.into_iter().chain(disk.accepted.map(|proposal| proposal.id))
}

/// True if a quorum has promised `id` or a higher number. Phase 2 cannot start without these
/// promises.
fn was_prepared(id: ProposalId, disks: &[&Disk], layout: RoleLayout) -> bool {
    is_quorum(disks, layout, &|disk| disk.promised >= Some(id))
}

/// True if the acceptors whose disks satisfy the predicate form a quorum.
fn is_quorum(disks: &[&Disk], layout: RoleLayout, predicate: &dyn Fn(&Disk) -> bool) -> bool {
    let acceptors = with_node_ids(disks).filter(|(node, _)| layout.is_acceptor(*node));
    acceptors.filter(|(_, disk)| predicate(disk)).count() >= layout.quorum()
}

quorate_core::phrases! {
    NOT_AN_ACCEPTOR(node) =
        "{node} is not an acceptor, so it cannot promise or accept a proposal",
        "{node} 不是 Acceptor，不能承诺或接受提案";
    NUMBER_NEVER_USED(node, time, proposer) =
        "{node} has seen proposal {time}{proposer}, but {proposer} has not used number {time}",
        "{node} 收到过提案 {time}{proposer}，但 {proposer} 还没有用过编号 {time}";
    PROMISE_BELOW_VOTE(node, time, proposer) =
        "{node} accepted proposal {time}{proposer}, so it must have promised at least that number",
        "{node} 接受了提案 {time}{proposer}，因此已承诺编号不能小于该编号";
    NO_PROMISE_QUORUM(node, time, proposer) =
        "{node} accepted proposal {time}{proposer}, but no majority has promised that number",
        "{node} 接受了提案 {time}{proposer}，但该编号没有得到多数派的承诺";
    TWO_VALUES(node, time, proposer, other) =
        "{node} and {other} accepted different values for proposal {time}{proposer}, but a \
         proposal has only one value",
        "{node} 和 {other} 在提案 {time}{proposer} 中接受了不同的值，但一个提案只能有一个值";
    CONFLICTS_WITH_CHOSEN(node, time, proposer, other) =
        "proposal {time}{proposer} on {node} must have the value that {other} accepted earlier, \
         because that value could have been chosen or still could be",
        "{node} 接受的提案 {time}{proposer} 必须沿用 {other} 先前接受的值，因为该值可能已被选定，\
         或今后仍可能被选定";
}
