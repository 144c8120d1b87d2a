//! Per-property results of a complete or partial search.

use quorate_core::{Phrase, PropertyKind};
use quorate_simulator::PropertyStatus;
use serde::{Deserialize, Serialize};

use crate::checker::Verdict;

/// The result of a search for one property. It is valid only within the search's fault budgets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Conclusion {
    /// The search was exhaustive and found no violation.
    Holds,
    /// No visited state violates this safety property, but unvisited states may.
    NotViolatedSoFar,
    /// The search found a violation.
    Violated,
    /// The goal of a reachability property was reached on some path.
    Occurred,
    /// The search was exhaustive, and no path reaches the goal.
    NeverOccurred,
    /// The goal has not been reached yet, but an unvisited state may satisfy it.
    NotSeenSoFar,
    /// The check was skipped, or the property is a liveness property and liveness checking is
    /// disabled.
    NotChecked,
    /// The property is a liveness property, and the search could neither prove nor refute it.
    Undecided,
    /// The property's precondition is false.
    NotApplicable,
}

impl Conclusion {
    pub(crate) const fn from_verdict(
        verdict: &Verdict,
        is_complete: bool,
        checks_liveness: bool,
    ) -> Self {
        match (verdict.property.expectation, verdict.status) {
            (_, PropertyStatus::Violated) => Self::Violated,
            (_, PropertyStatus::NotApplicable(_)) => Self::NotApplicable,
            (PropertyKind::Always | PropertyKind::Sometimes, PropertyStatus::NotChecked(_)) => {
                Self::NotChecked
            }
            (PropertyKind::Always, _) if is_complete => Self::Holds,
            (PropertyKind::Always, _) => Self::NotViolatedSoFar,
            (PropertyKind::Sometimes, PropertyStatus::Holds) => Self::Occurred,
            (PropertyKind::Sometimes, _) if is_complete => Self::NeverOccurred,
            (PropertyKind::Sometimes, _) => Self::NotSeenSoFar,
            (PropertyKind::Eventually { .. }, PropertyStatus::Holds) => Self::Holds,
            (PropertyKind::Eventually { .. }, _) if checks_liveness => Self::Undecided,
            (PropertyKind::Eventually { .. }, _) => Self::NotChecked,
        }
    }

    /// The identifier used in JSON output.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::NotViolatedSoFar => "not_violated_so_far",
            Self::Violated => "violated",
            Self::Occurred => "occurred",
            Self::NeverOccurred => "never_occurred",
            Self::NotSeenSoFar => "not_seen_so_far",
            Self::NotChecked => "not_checked",
            Self::Undecided => "undecided",
            Self::NotApplicable => "not_applicable",
        }
    }
}

/// The event that represents a successful outcome for a protocol, such as a committed transfer. If
/// a search never reaches it, the safety properties may hold only vacuously.
#[derive(Clone, Copy, Debug)]
pub struct SuccessCase {
    /// A description of the event, such as "a client request succeeds".
    pub description: &'static Phrase<0>,
    /// True if the event occurred on some path.
    pub is_reached: bool,
}
