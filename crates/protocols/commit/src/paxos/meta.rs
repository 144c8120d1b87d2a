//! Metadata for Paxos Commit: defaults and catalog entry.

use super::presentation::rules;
use quorate_core::diagrams::Describe;
use quorate_core::{
    CatalogEntry, CorrectRules, Meta, Parameter, SearchDefault, SearchLimit, phrase,
};

use super::bugs;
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
    defining_rules: &[
        crate::presentation::rules::VOTES_YES.info(),
        rules::ACCEPTS_VOTE.info(),
        rules::DECIDES.info(),
    ],
    bugs: bugs::BUGS,
    sources: &[GRAY_LAMPORT, "PaxosCommit.tla, in the TLA+ examples", BERNSTEIN_ET_AL],
    ..shared_meta(
        "paxos-commit",
        phrase!("Paxos Commit"),
        phrase!(
            "Two-phase commit with the votes replicated on 2F + 1 acceptors. Every participant \
             must still vote Yes, but any node that can reach a majority of the acceptors can \
             finish the transaction."
        ),
    )
};

crate::settings::commit_settings! {
    /// The number of acceptor failures to tolerate.
    failures: usize = Parameter::count(
        "f",
        phrase!("F: tolerated acceptor failures (needs 2F + 1 nodes)"),
        0..=4,
        1,
    ).fixed();
}

impl CatalogEntry for crate::PaxosCommit {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("c2", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::paxos;
}
