//! The keys of the documents, which are the same in browser storage and in a backup. Those that
//! end with a colon are prefixes.

/// The draft numbers, separated by spaces, most recently edited first. A backup omits them.
pub const DRAFT_INDEX: &str = "quorate-drafts-v1";
/// The code of a draft.
pub const DRAFT: &str = "quorate-draft-v1:";
/// The latest run of a draft.
pub const DRAFT_RUN: &str = "quorate-draft-run-v1:";
/// The latest code of a lab step.
pub const STEP: &str = "quorate-lab-v1:";
/// The code that passed a lab step.
pub const STEP_PASSED: &str = "quorate-lab-passed-v1:";
/// The version of the tests that this code passed.
pub const STEP_TESTS: &str = "quorate-lab-tests-v1:";
/// A student's [`Progress`](crate::Progress).
pub const WORK: &str = "quorate-work-v1:";
/// The assignment definition in the composer.
pub const COMPOSED: &str = "quorate-assignment-draft";
/// The assignment definition in the gradebook.
pub const GRADED: &str = "quorate-gradebook-assignment";
/// An assignment definition that is not open. Earlier releases accept this key in a backup.
pub const SHELVED: &str = "quorate-assignment-draft:";
/// The prefix under which earlier releases set aside an imported document that differed.
pub const RESTORED: &str = "restored-";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Code,
    Work,
    Definition,
    Decisions,
    /// A JSON array whose later elements take precedence.
    List,
}

const KINDS: [(&str, Kind); 13] = [
    (DRAFT, Kind::Code),
    (DRAFT_RUN, Kind::Code),
    (STEP, Kind::Code),
    (STEP_PASSED, Kind::Code),
    (STEP_TESTS, Kind::Code),
    (WORK, Kind::Work),
    (COMPOSED, Kind::Definition),
    (GRADED, Kind::Definition),
    ("quorate-scores-v1:", Kind::Decisions),
    ("quorate-decisions-v1:", Kind::Decisions),
    ("quorate-lab-results-v2:", Kind::List),
    ("quorate-submissions-v1:", Kind::List),
    ("quorate-shared-v1:", Kind::List),
];

pub(super) fn kind(key: &str) -> Option<Kind> {
    let key = key.trim_start_matches(RESTORED);
    KINDS.iter().find(|(prefix, _)| key.starts_with(prefix)).map(|(_, kind)| *kind)
}

/// True if a backup includes the value with this key.
pub fn is_document(key: &str) -> bool {
    kind(key).is_some()
}

/// True for the key of an assignment definition that no page has open.
pub fn is_shelved(key: &str) -> bool {
    kind(key) == Some(Kind::Definition) && key != COMPOSED && key != GRADED
}
