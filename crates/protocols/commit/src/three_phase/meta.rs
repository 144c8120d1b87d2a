//! Metadata for three-phase commit: defaults and catalog entry.

use super::presentation::rules;
use quorate_core::diagrams::Describe;
use quorate_core::{
    CatalogEntry, CorrectRules, Meta, Role, SearchDefault, SearchLimit, Shape, Tone, phrase,
};

use super::bugs;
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
    defining_rules: &[
        crate::presentation::rules::VOTES_YES.info(),
        rules::PRECOMMITS.info(),
        rules::DECIDES.info(),
    ],
    bugs: bugs::BUGS,
    sources: &[
        "Skeen: Nonblocking Commit Protocols, 1981",
        "Keidar and Dolev: Increasing the Resilience of Distributed and Replicated Database \
         Systems, JCSS 1998; first at PODS 1995",
        BERNSTEIN_ET_AL,
    ],
    ..shared_meta(
        "three-phase-commit",
        phrase!("Three-phase commit"),
        phrase!(
            "Adds a precommit phase between voting and committing, so the participants can finish \
             a transaction without the coordinator. To stay safe during a network partition, they \
             must wait for a quorum."
        ),
    )
};

pub(super) static PRECOMMITTED: Role =
    Role::new("precommitted", phrase!("precommitted"), Shape::DashedRing, Tone::Success);
pub(super) static PREABORTED: Role =
    Role::new("preaborted", phrase!("preaborted"), Shape::DottedRing, Tone::Rejection);

impl CatalogEntry for crate::ThreePhaseCommit {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("c2", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::three_phase;
}
