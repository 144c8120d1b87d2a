//! Parsing, field inference and validation for a scenario's initial durable state.

use quorate_core::initial::DiskLocation::{Entry, Field};
use quorate_core::initial::{
    self, DiskField, DiskForm, DiskProblem, FieldKind, LogForm, with_node_ids,
};
use quorate_core::{NodeId, Parameters, phrase};

use crate::multi::state::Disk;
use crate::multi::state::ballot::Ballot;
use crate::multi::state::decisions::Decisions;
use crate::multi::state::log::initial_proposal;
use crate::multi::state::members::QuorumSizes;
use crate::round_robin;

/// The form for editing a node's initial durable state.
pub(crate) static DISK_FORM: DiskForm = DiskForm {
    log: Some(LogForm {
        position: phrase!("Slot"),
        help: phrase!(
            "Enter the ballot that the server has accepted in each slot, and leave gaps empty. \
             Each ballot represents a different command."
        ),
    }),
    fields: &[
        DiskField {
            prefix: "p",
            label: phrase!("Promised"),
            help: phrase!(
                "The highest ballot that the server has promised. Leave this field empty to infer \
                 it from the logs."
            ),
            kind: FieldKind::Number,
        },
        DiskField {
            prefix: "c",
            label: phrase!("Chosen up to"),
            help: phrase!(
                "The server knows that all slots up to and including this one are chosen."
            ),
            kind: FieldKind::Number,
        },
    ],
};

/// Parses a node's initial durable state. The text lists the accepted ballot of each slot, with 0
/// for a gap, as in `1-1-0-2`. The optional suffix `_p5` sets the promise, and `_c2` marks the
/// first two slots as chosen.
#[must_use]
pub fn initial_disk(text: &str) -> Option<Disk> {
    let notation = initial::Log::parse(text)?;
    let mut disk = Disk::default();
    for (slot, ballot) in (1..).zip(notation.entries) {
        let ballot = Ballot(ballot.into());
        if ballot > Ballot::NONE {
            disk.accepted.set(slot, initial_proposal(ballot, slot));
            disk.promised = disk.promised.max(ballot);
        }
    }
    for (kind, value) in notation.fields {
        match kind {
            'p' => disk.promised = Ballot(value.into()),
            // Cap the value, because a node replays every chosen slot at startup. Any value beyond
            // the maximum log length is invalid anyway.
            'c' => {
                let count = u64::from(value).min(initial::ENTRIES_MAX as u64 + 1);
                disk.decisions = Decisions::from_prefix(&disk.accepted, count);
            }
            _ => return None,
        }
    }
    Some(disk)
}

/// Sets each omitted promise to the highest ballot on any disk.
pub(crate) fn infer_missing_fields(texts: &mut [String]) {
    let highest = texts.iter().filter_map(|text| Some(initial_disk(text)?.promised)).max();
    for text in texts {
        initial::add_missing_field(text, 'p', &highest.unwrap_or_default().0);
    }
}

/// Checks that the initial state is reachable. Returns at most one problem per node.
pub(crate) fn validate(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
    let sizes = QuorumSizes::new(parameters).sizes(disks.len());
    let check = |(node, disk): (NodeId, &&Disk)| {
        let mut slots = 1..=disk.accepted.last_slot().max(disk.chosen());
        let problem = slots.find_map(|slot| check_slot(node, disk, slot, disks, sizes));
        problem.or_else(|| check_owner(node, disk.promised, disks))
    };
    with_node_ids(disks).filter_map(check).collect()
}

/// Checks that the owner of `ballot` has promised at least that ballot.
fn check_owner(node: NodeId, ballot: Ballot, disks: &[&Disk]) -> Option<DiskProblem> {
    let owner = round_robin::owner(ballot.0, disks.len());
    (disks.get(owner.index())?.promised < ballot).then(|| {
        DiskProblem::new(
            node,
            Field("p"),
            phrase!(
                "{node} promised ballot {ballot}, but the ballot's owner, {owner}, has not used it",
                node,
                ballot,
                owner
            ),
            &[ballot.into(), owner.into()],
        )
    })
}

/// Checks the proposal in one slot. A quorum must have promised the proposal's ballot without
/// reporting another value. If the slot is marked as chosen, a quorum must also have accepted the
/// proposal.
///
/// In an initial state, different ballots imply different commands. The phase 1 quorum therefore
/// must not include a server that accepted a lower ballot in the slot.
fn check_slot(
    node: NodeId,
    disk: &Disk,
    slot: u64,
    disks: &[&Disk],
    (promises, accepts): (usize, usize),
) -> Option<DiskProblem> {
    let ballot_of = |disk: &Disk| disk.accepted.get(slot).map(|proposal| proposal.ballot);
    let is_chosen = slot <= disk.chosen();
    let Some(ballot) = ballot_of(disk) else {
        return is_chosen.then(|| {
            DiskProblem::new(
                node,
                Field("c"),
                phrase!(
                    "{node} marks slot {slot} as chosen, but has no proposal in it",
                    node,
                    slot
                ),
                &[slot.into()],
            )
        });
    };
    let count =
        |predicate: &dyn Fn(&Disk) -> bool| disks.iter().filter(|disk| predicate(disk)).count();
    let has_no_conflict = |disk: &Disk| ballot_of(disk).is_none_or(|accepted| accepted >= ballot);
    let (location, phrase) = if disk.promised < ballot {
        (
            Field("p"),
            phrase!(
                "{node} accepted ballot {ballot} in slot {slot}, so it must have promised at least \
                 that ballot",
                node,
                ballot,
                slot
            ),
        )
    } else if count(&|disk| disk.promised >= ballot) < promises {
        (
            Entry(slot),
            phrase!(
                "{node} accepted ballot {ballot} in slot {slot}, but no quorum has promised that \
                 ballot",
                node,
                ballot,
                slot
            ),
        )
    } else if count(&|disk| disk.promised >= ballot && has_no_conflict(disk)) < promises {
        (
            Entry(slot),
            phrase!(
                "{node} accepted a new command with ballot {ballot} in slot {slot}, but every \
                 phase 1 quorum would have reported an earlier command in that slot",
                node,
                ballot,
                slot
            ),
        )
    } else if is_chosen && count(&|disk| ballot_of(disk) == Some(ballot)) < accepts {
        (
            Entry(slot),
            phrase!(
                "{node} marks slot {slot} as chosen, but no quorum has accepted its proposal \
                 (ballot {ballot})",
                node,
                ballot,
                slot
            ),
        )
    } else {
        return None;
    };
    Some(DiskProblem::new(node, location, phrase, &[ballot.into(), slot.into()]))
}
