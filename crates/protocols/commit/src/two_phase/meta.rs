//! Metadata for two-phase commit: defaults and catalog entry.

use super::presentation::rules;
use quorate_core::diagrams::Describe;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Meta, Parameter, SearchDefault, SearchLimit,
    phrase,
};

use super::bugs;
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
            label: phrase!("heuristic commit"),
            takes_node: false,
            is_unsafe: true,
            form: None,
        },
        AdminCommandInfo {
            id: "heuristic-abort",
            label: phrase!("heuristic abort"),
            takes_node: false,
            is_unsafe: true,
            form: None,
        },
    ],
    roles: &[&COORDINATING, &IDLE, &PREPARED, &BLOCKED, &COMMITTED, &ABORTED],
    rules: &with_shared_rules::<{ crate::presentation::rules::RULES.len() + rules::RULES.len() }>(
        rules::RULES,
    ),
    defining_rules: &[crate::presentation::rules::VOTES_YES.info(), rules::COMMITS.info()],
    bugs: bugs::BUGS,
    sources: &[BERNSTEIN_ET_AL, GRAY_LAMPORT, "TCommit.tla and TwoPhase.tla, in the TLA+ examples"],
    ..shared_meta(
        "two-phase-commit",
        phrase!("Two-phase commit"),
        phrase!(
            "Commits a transaction at all nodes or at none. The participants vote and the \
             coordinator decides. If the coordinator crashes before sending its decision, \
             participants that voted Yes are blocked."
        ),
    )
};

crate::settings::commit_settings! {
    /// Enables presumed abort. The coordinator sends an abort decision without waiting for a disk
    /// flush, and participants do not acknowledge the decision.
    presumed_abort: bool = Parameter::switch("presume", phrase!("Presumed abort"), true).fixed();
    /// True if an uncertain participant also queries the other participants.
    cooperative: bool = Parameter::switch("cooperative", phrase!("Cooperative termination"), true);
}

impl CatalogEntry for crate::TwoPhaseCommit {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("c2", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::two_phase;
}
