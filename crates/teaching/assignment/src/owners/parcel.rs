//! Displaced work, and how the documents of unknown students are divided into such pieces.

use super::{assignments, is_id};
use crate::Progress;
use crate::backup::Documents;
use crate::backup::keys::{
    DRAFT, DRAFT_RUN, FINISHED, HISTORY, Key, Kind, RESTORED, RESULTS, STEP, STEP_PASSED,
};
use crate::student_copy::digest;

/// Documents that wait to be merged. Each parcel is stored as a JSON object, under its own key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parcel {
    /// The key, which tells whose the parcel is.
    pub key: String,
    /// The documents.
    pub documents: Documents,
}

/// What a [`Parcel`] without an owner holds.
#[derive(Clone, PartialEq, Debug)]
pub enum Contents<'a> {
    /// The name of a lab step, and one program for it.
    Step(&'a str, &'a str),
    /// The code of a draft.
    Draft(&'a str),
    /// Answers that were given without a student ID.
    Answers(Box<Progress>),
    /// The names of finished lessons, answered questions and solved exercises.
    Achievements(Vec<&'a str>),
}

impl Parcel {
    /// Returns the readable parcels among stored documents.
    pub fn read_all(stored: &Documents) -> Vec<Self> {
        stored.iter().filter_map(|(key, text)| Self::read(key, text)).collect()
    }

    fn read(key: &str, text: &str) -> Option<Self> {
        if Key::parse(key).kind != Kind::Parcel {
            return None;
        }
        let documents = if key.starts_with(RESTORED) {
            Documents::from([(key.trim_start_matches(RESTORED).to_owned(), text.to_owned())])
        } else {
            serde_json::from_str(text).ok()?
        };
        Some(Self { key: key.to_owned(), documents })
    }

    /// Describes a parcel without an owner.
    pub fn contents(&self) -> Contents<'_> {
        for (key, text) in &self.documents {
            if let Some(step) = key.strip_prefix(STEP) {
                return Contents::Step(step, text);
            } else if key.starts_with(DRAFT) {
                return Contents::Draft(text);
            }
        }
        if let Some((_, work)) = assignments(&self.documents).pop() {
            return Contents::Answers(Box::new(work));
        }
        let get = |key| self.documents.get(key).map_or("", String::as_str);
        let results = get(RESULTS).lines().filter_map(|line| line.split('\t').next());
        Contents::Achievements(get(FINISHED).split_whitespace().chain(results).collect())
    }
}

/// Adds a parcel of `documents` to `stored`. Its key is a hash, so repeating this adds nothing.
pub(super) fn add(stored: &mut Documents, prefix: &str, documents: &Documents) {
    if !documents.is_empty() {
        stored.insert(format!("{prefix}{:016x}", digest(documents)), write(documents));
    }
}

pub(super) fn write(documents: &Documents) -> String {
    serde_json::to_string(documents).unwrap_or_default()
}

/// Removes the readable parcels from `stored`, and returns their documents.
pub(super) fn take_all(stored: &mut Documents) -> Vec<Documents> {
    let mut taken = Vec::new();
    for parcel in Parcel::read_all(stored) {
        stored.remove(&parcel.key);
        taken.push(parcel.documents);
    }
    taken
}

/// Takes a space's documents out of `documents`, except for unreadable ones. Returns the
/// assignments that are blank or have a student ID, without their code, and all other work in
/// pieces that students can claim.
pub(super) fn separate(documents: &mut Documents) -> (Vec<(String, Progress)>, Vec<Documents>) {
    let mut pieces = Vec::new();

    // The latest code and the code that passed may be by different students.
    let mut programs = Programs::default();
    programs.add_steps(documents);

    let mut owned = Vec::new();
    for (key, mut work) in assignments(documents) {
        documents.remove(&key);
        programs.add_steps(&std::mem::take(&mut work.code));
        // The page copied these answers from the editor, which all students shared.
        for (item, step) in work.copy.labs() {
            if let Some(answer) = work.submission.answers.remove(item) {
                programs.add(step, &answer.source, answer.finished);
            }
        }
        if is_id(&work.submission.student_id) || !work.has_answers() {
            owned.push((key, work));
        } else {
            pieces.push(Documents::from([(key, work.write())]));
        }
    }
    pieces.extend(programs.0.into_iter().map(Program::into_documents));

    let take = |keys: &[String]| {
        let found = keys.iter().filter_map(|key| documents.get_key_value(key));
        let found = found.filter(|(_, text)| !text.trim().is_empty());
        Documents::from_iter(found.map(|(key, text)| (key.clone(), text.clone())))
    };
    for (key, code) in documents.iter() {
        if let Some(number) = key.strip_prefix(DRAFT).filter(|_| !code.trim().is_empty()) {
            pieces.push(take(&[
                key.clone(),
                format!("{DRAFT_RUN}{number}"),
                format!("{HISTORY}{key}"),
            ]));
        }
    }
    pieces.push(take(&[FINISHED.into(), RESULTS.into()]));

    documents.retain(|key, _| {
        matches!(Key::parse(key).kind, Kind::Work | Kind::Parcel | Kind::Unreadable)
    });
    pieces.retain(|piece| !piece.is_empty());
    (owned, pieces)
}

/// The different programs for lab steps.
#[derive(Default)]
struct Programs(Vec<Program>);

struct Program {
    step: String,
    code: String,
    has_passed: bool,
}

impl Programs {
    fn add_steps(&mut self, documents: &Documents) {
        for (key, code) in documents {
            if let Some(step) = key.strip_prefix(STEP_PASSED) {
                self.add(step, code, true);
            } else if let Some(step) = key.strip_prefix(STEP) {
                self.add(step, code, false);
            }
        }
    }

    fn add(&mut self, step: &str, code: &str, has_passed: bool) {
        let is_same =
            |other: &&mut Program| other.step == step && other.code.trim_end() == code.trim_end();
        if let Some(program) = self.0.iter_mut().find(is_same) {
            program.has_passed |= has_passed;
        } else if !code.trim().is_empty() {
            self.0.push(Program { step: step.into(), code: code.into(), has_passed });
        }
    }
}

impl Program {
    /// Omits [`keys::STEP_TESTS`], so that a pass is tested again.
    fn into_documents(self) -> Documents {
        let mut documents = Documents::from([(format!("{STEP}{}", self.step), self.code.clone())]);
        if self.has_passed {
            documents.insert(format!("{STEP_PASSED}{}", self.step), self.code);
        }
        documents
    }
}
