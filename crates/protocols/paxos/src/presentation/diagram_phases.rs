//! The band of phases that Basic Paxos and Fast Paxos share.

use quorate_core::diagrams::{DiagramSource, Panel};
use quorate_core::tr;

use super::diagram_ballots::{Ballot, stages};

/// How far a ballot has come, according to one node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The node has promised the ballot, which its proposer may have abandoned.
    Promised,
    /// The node has learned the ballot's value.
    Learned,
    /// The node is collecting promises.
    Preparing,
    /// The node is collecting votes.
    Accepting,
}

/// The ballot that the nodes are occupied with: the highest one that is running, or else that has
/// been learned, or else that has been promised.
pub(crate) fn current<K: Ord + Copy>(known: &[(K, Progress)]) -> Option<(K, Progress)> {
    known.iter().copied().max_by_key(|&(id, progress)| {
        let is_running = matches!(progress, Progress::Preparing | Progress::Accepting);
        (is_running, progress == Progress::Learned, id)
    })
}

/// The phase of the current ballot.
pub(crate) fn phases(run: &DiagramSource<'_>, current: Option<(Ballot<'_>, Progress)>) -> Panel {
    let Some((ballot, progress)) = current else {
        return Panel::new("phases", tr!(run, "No proposal yet").to_owned(), stages(run, None));
    };
    let stage = match progress {
        Progress::Promised => None,
        Progress::Preparing => Some(0),
        Progress::Accepting => Some(1),
        Progress::Learned => Some(2),
    };
    let position = ballot.header.node.zip(stage);
    let panel = Panel::new("phases", ballot.header.text, stages(run, position));
    Panel { request: ballot.request, ..panel }
}
