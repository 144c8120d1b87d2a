//! The editor form, field inference and validation for a scenario's initial durable state.

use quorate_core::initial::DiskLocation::Field;
use quorate_core::initial::{DiskField, DiskForm, DiskProblem, FieldKind, with_node_ids};
use quorate_core::{NodeId, Parameters, phrase, text};

use crate::fast::checks::monitor::Monitor;
use crate::fast::quorums::Quorums;
use crate::fast::state::Disk;
use crate::notation::add_missing_field;

/// The form for editing a node's initial durable state.
pub(crate) static DISK_FORM: DiskForm = DiskForm {
    log: None,
    fields: &[
        DiskField {
            prefix: "p",
            label: phrase!("Promised" as fast_paxos),
            help: phrase!(
                "The highest round that the acceptor has promised. Add f for a fast round, as in \
                 1f."
            ),
            kind: FieldKind::Round,
        },
        DiskField {
            prefix: "v",
            label: phrase!("Vote round"),
            help: phrase!("The last round in which the acceptor voted, such as 2 or 1f."),
            kind: FieldKind::Round,
        },
        DiskField {
            prefix: "",
            label: phrase!("Vote value"),
            help: phrase!("The integer that the acceptor last voted for."),
            kind: FieldKind::Value,
        },
        DiskField {
            prefix: "t",
            label: phrase!("Started round"),
            help: phrase!(
                "The last round that this node started as coordinator. Leave this field empty to \
                 infer it from the promises."
            ),
            kind: FieldKind::Number,
        },
    ],
};

/// Infers the last round that each coordinator started.
pub(crate) fn infer_missing_fields(texts: &mut [String]) {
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
pub(crate) fn validate(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
    let quorums = Quorums::new(parameters, disks.len());
    let monitor = Monitor::from_disks(disks.iter().map(|disk| Some(*disk)), quorums);
    with_node_ids(disks)
        .filter_map(|(node, disk)| check_disk(node, disk, disks, quorums, &monitor))
        .collect()
}

fn check_disk(
    node: NodeId,
    disk: &Disk,
    disks: &[&Disk],
    quorums: Quorums,
    monitor: &Monitor,
) -> Option<DiskProblem> {
    let problem =
        |prefix, text| Some(DiskProblem { node, location: Field(prefix), text, is_warning: false });
    let promised = disk.promised?;
    let coordinator = promised.coordinator(disks.len());
    if disks.get(coordinator).is_none_or(|disk| disk.last_tried < promised.first_of_pair()) {
        let (round, coordinator) = (promised.number, NodeId::new(coordinator as u16));
        let text = text!(
            "{node} promised round {round}, but coordinator {coordinator} has not started that \
             round"
        );
        return problem("p", text);
    }
    let vote = disk.last_vote?;
    let round = vote.round;
    if promised < round {
        return problem(
            "p",
            text!(
                "{node} voted in round {round}, so it must have promised at least that round",
                round = round.number,
            ),
        );
    }
    // In a recovery round, the votes of the preceding round can serve as promises.
    let promises = disks.iter().filter_map(|disk| disk.promised);
    if promises.filter(|promise| promise.number >= round.first_of_pair()).count()
        < quorums.size_for(round)
    {
        return problem(
            "v",
            text!(
                "{node} voted in round {round}, but no quorum has promised that round",
                round = round.number,
            ),
        );
    }
    // Only a fast round opened by Any can have votes for several values.
    let is_open = round.is_fast && !round.is_uncoordinated();
    let mut votes = disks.iter().filter_map(|disk| disk.last_vote);
    if votes.clone().any(|other| other.round.number == round.number && other.round != round) {
        problem(
            "v",
            text!(
                "{node} and another acceptor disagree on whether round {round} is a fast round",
                round = round.number,
            ),
        )
    } else if !is_open && votes.any(|other| other.round == round && other.value != vote.value) {
        problem(
            "",
            text!(
                "{node} and another acceptor voted for different values in round {round}, but that \
                 round allows only one value",
                round = round.number
            ),
        )
    } else if monitor.is_safe(&vote) {
        None
    } else {
        problem(
            "",
            text!(
                "{node}'s vote in round {round} conflicts with a value that has been or can be \
                 chosen in an earlier round",
                round = round.number
            ),
        )
    }
}
