//! The keys of the documents, which are the same in browser storage and in a backup. Those that
//! end with a colon are prefixes.

pub use crate::upgrade::{DECISIONS, OLD_DECISIONS, OLD_SCORES};

/// The draft numbers, separated by spaces, most recently edited first. A backup omits them.
pub const DRAFT_INDEX: &str = "quorate-drafts-v1";
/// The code of a draft.
pub const DRAFT: &str = "quorate-draft-v1:";
/// The latest run of a draft.
pub const DRAFT_RUN: &str = "quorate-draft-run-v1:";
/// Followed by the key of a draft, a lab step or an open definition, that document's version
/// history. Earlier releases accept this key in a backup, and ignore it.
pub const HISTORY: &str = "quorate-draft-run-v1:history:";
/// The latest code of a lab step.
pub const STEP: &str = "quorate-lab-v1:";
/// The code that passed a lab step.
pub const STEP_PASSED: &str = "quorate-lab-passed-v1:";
/// The version of the tests that this code passed.
pub const STEP_TESTS: &str = "quorate-lab-tests-v1:";
/// A student's [`Progress`](crate::Progress).
pub const WORK: &str = "quorate-work-v1:";
/// The suffix of a [`WORK`] key that holds a teacher's preview.
pub const PREVIEW_SUFFIX: &str = "-preview";
/// The finished lessons, separated by spaces. A backup has a line for each.
pub const FINISHED: &str = "quorate-finished";
/// The results of questions and exercises outside assignments, one on each line, as in a backup.
pub const RESULTS: &str = "quorate-progress";
/// The place from which the reader continues the course. A backup has a line for it.
pub const BOOKMARK: &str = "quorate-bookmark";
/// The students who have used the browser.
pub const STUDENTS: &str = "quorate-students-v1";
/// The [`Space`] in which a new tab starts.
pub const LATEST_SPACE: &str = "quorate-student";
/// Followed by a [`Space`], a colon and a key, a document in that space.
const SPACE: &str = "quorate-student-";
/// The assignment definition in the composer.
pub const COMPOSED: &str = "quorate-assignment-draft";
/// The assignment definition in the gradebook.
pub const GRADED: &str = "quorate-gradebook-assignment";
/// The assignment definition that was graded before the current one, which one click reopens.
pub const PREVIOUS: &str = "quorate-gradebook-assignment-previous";
/// An assignment definition that is not open. Earlier releases accept this key in a backup.
pub const SHELVED: &str = "quorate-assignment-draft:";
/// The submissions, rosters and spreadsheets in a gradebook.
pub const SOURCES: &str = "quorate-submissions-v1:";
/// A [`Parcel`](crate::owners::Parcel) for a student.
pub const PARCEL: &str = "quorate-parcel-v2:";
/// A parcel that any student can claim.
pub const UNCLAIMED_PARCEL: &str = "quorate-unclaimed-parcel:";
/// A parcel for a teacher.
pub const TEACHERS_PARCEL: &str = "quorate-teachers-parcel:";
/// The parcels of release 1.11, in one list.
pub const OLD_PARCELS: &str = "quorate-parcels-v1";
/// Followed by a document's key, a parcel of an earlier release that is only that document.
pub const RESTORED: &str = "restored-";
/// Followed by a document's key, a text that this release found there and could not read.
pub const UNREADABLE: &str = "unreadable-";

/// The number of one student's set of documents. Storage has those of space 0 under plain keys.
pub type Space = u32;

/// The space of a teacher's preview, whose labs and lessons must not be any student's.
pub const PREVIEW_SPACE: Space = Space::MAX;

/// What a document is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// [`DRAFT`].
    Draft,
    /// [`DRAFT_INDEX`].
    DraftIndex,
    /// [`DRAFT_RUN`].
    Run,
    /// A lab step's code or pass.
    Step,
    /// [`WORK`].
    Work,
    /// [`FINISHED`] or [`RESULTS`].
    Achievements,
    /// The assignment definition that a page has open.
    OpenDefinition,
    /// Any other assignment definition.
    ShelvedDefinition,
    /// Grading decisions, in the form of any release.
    Decisions,
    /// A JSON array whose later elements take precedence.
    List,
    /// [`HISTORY`].
    History,
    /// Documents that wait to be merged.
    Parcel,
    /// [`UNREADABLE`].
    Unreadable,
    /// A value that is neither backed up nor merged.
    Other,
}

/// Whose a document is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Owner {
    /// Each student has such a document separately.
    Student,
    /// It may contain answer keys or a class's work.
    Teacher,
    /// It describes the students, or may be any student's.
    Browser,
}

/// The known keys. A test copies those that are not a teacher's into `storage.js`.
pub const KEYS: [(&str, Kind, Owner); 27] = [
    (DRAFT_INDEX, Kind::DraftIndex, Owner::Student),
    (DRAFT, Kind::Draft, Owner::Student),
    (DRAFT_RUN, Kind::Run, Owner::Student),
    (STEP, Kind::Step, Owner::Student),
    (STEP_PASSED, Kind::Step, Owner::Student),
    (STEP_TESTS, Kind::Step, Owner::Student),
    (WORK, Kind::Work, Owner::Student),
    (FINISHED, Kind::Achievements, Owner::Student),
    (RESULTS, Kind::Achievements, Owner::Student),
    (BOOKMARK, Kind::Other, Owner::Student),
    (PARCEL, Kind::Parcel, Owner::Student),
    (STUDENTS, Kind::Other, Owner::Browser),
    (LATEST_SPACE, Kind::Other, Owner::Browser),
    (OLD_PARCELS, Kind::Parcel, Owner::Browser),
    (UNCLAIMED_PARCEL, Kind::Parcel, Owner::Browser),
    (COMPOSED, Kind::OpenDefinition, Owner::Teacher),
    (GRADED, Kind::OpenDefinition, Owner::Teacher),
    (PREVIOUS, Kind::ShelvedDefinition, Owner::Teacher),
    (SHELVED, Kind::ShelvedDefinition, Owner::Teacher),
    (OLD_SCORES, Kind::Decisions, Owner::Teacher),
    (OLD_DECISIONS, Kind::Decisions, Owner::Teacher),
    (DECISIONS, Kind::Decisions, Owner::Teacher),
    (SOURCES, Kind::List, Owner::Teacher),
    ("quorate-lab-results-v2:", Kind::List, Owner::Teacher),
    ("quorate-shared-v1:", Kind::List, Owner::Teacher),
    (TEACHERS_PARCEL, Kind::Parcel, Owner::Teacher),
    // What `storage.js` did not put back after a clearing. It keeps these in IndexedDB, because
    // local storage may have no room for a gradebook beside its parcel.
    ("set-aside:", Kind::Parcel, Owner::Teacher),
];

/// A parsed key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Key<'a> {
    /// What the document is.
    pub kind: Kind,
    /// Whose it is.
    pub owner: Owner,
    /// The space that the key names. A plain key names none.
    pub space: Option<Space>,
    /// The key without its space.
    pub plain: &'a str,
}

impl<'a> Key<'a> {
    /// Parses any text. An unknown key is a teacher's, so that no student gets its document.
    pub fn parse(key: &'a str) -> Self {
        if let Some(rest) = key.strip_prefix(SPACE)
            && let Some((space, plain)) = rest.split_once(':')
            && let Ok(space) = space.parse()
        {
            let owner = if space == PREVIEW_SPACE { Owner::Teacher } else { Owner::Student };
            return Self { owner, space: Some(space), ..Self::parse_plain(plain) };
        }
        Self::parse_plain(key)
    }

    fn parse_plain(plain: &'a str) -> Self {
        // A copy or a history has the owner of the document whose key it ends with.
        let mut name = plain;
        while let Some(rest) =
            [RESTORED, UNREADABLE, HISTORY].iter().find_map(|prefix| name.strip_prefix(prefix))
        {
            name = rest;
        }
        let matches =
            |known: &str| name == known || (known.ends_with(':') && name.starts_with(known));
        let (kind, owner) = match KEYS.iter().find(|(known, ..)| matches(known)) {
            Some(&(_, kind, _)) if name.ends_with(PREVIEW_SUFFIX) => (kind, Owner::Teacher),
            Some(&(_, kind, owner)) => (kind, owner),
            None => (Kind::Other, Owner::Teacher),
        };
        let kind = match kind {
            _ if plain.starts_with(HISTORY) => Kind::History,
            _ if plain.starts_with(UNREADABLE) => Kind::Unreadable,
            _ if !plain.starts_with(RESTORED) => kind,
            Kind::OpenDefinition | Kind::ShelvedDefinition => Kind::ShelvedDefinition,
            Kind::Other => Kind::Other,
            _ => Kind::Parcel,
        };
        Self { kind, owner, space: None, plain }
    }

    /// True if the key is plain, and has this kind and this owner.
    pub fn is(self, kind: Kind, owner: Owner) -> bool {
        self.space.is_none() && self.kind == kind && self.owner == owner
    }

    /// True if its owner's backup has the document, under this key.
    pub fn is_in_backup(&self) -> bool {
        let is_omitted = matches!(
            self.kind,
            Kind::DraftIndex | Kind::Achievements | Kind::Unreadable | Kind::Other
        );
        self.space.is_none() && self.owner != Owner::Browser && !is_omitted
    }

    /// True if the document may be the only copy of one that is about to be replaced.
    pub const fn is_copy(&self) -> bool {
        matches!(
            self.kind,
            Kind::Draft | Kind::DraftIndex | Kind::ShelvedDefinition | Kind::Unreadable
        )
    }
}

/// Renames a key for another point of view. Seen from a space, its own documents have plain keys,
/// and those of other spaces have a prefix. Keys outside the spaces are the same everywhere.
pub fn translate(key: &str, from: Space, to: Space) -> String {
    let Key { owner, space, plain, .. } = Key::parse(key);
    let space = match space {
        Some(space) => space,
        None if owner == Owner::Student => from,
        None => return key.to_owned(),
    };
    if space == to { plain.to_owned() } else { format!("{SPACE}{space}:{plain}") }
}

/// Returns the key for a copy of the unreadable `text` under `key`. No earlier copy is replaced.
pub fn unreadable(key: &str, text: &str, read: impl Fn(&str) -> Option<String>) -> String {
    let mut copy = format!("{UNREADABLE}{key}");
    while read(&copy).is_some_and(|earlier| earlier != text) {
        copy.insert_str(0, UNREADABLE);
    }
    copy
}
