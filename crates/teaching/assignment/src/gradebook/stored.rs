//! Parses [`Decisions`], which storage holds as pairs of strings, into types.

use std::collections::BTreeMap;

use super::decisions::{Decisions, Ruling};
use crate::history::{Histories, Salt};
use crate::points::Points;

const CONFLICT: &str = "[conflict] ";
pub(super) const SEPARATOR: &str = " | ";
/// Stands for a withdrawn decision among the alternatives.
const WITHDRAWN: &str = "—";
/// The key prefixes of [`SavedDecisions::imported`] and [`SavedDecisions::rejected`].
const IMPORTED: &str = "imported ";
const REJECTED: &str = "backup ";
/// The key prefix of [`SavedDecisions::histories`]. Release 1.7 ignores such a pair in a backup.
const HISTORY: &str = "backup history ";

/// The state of one decision.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Decided {
    /// What the teacher entered. An empty text withdraws the decision.
    Text(String),
    /// The alternatives among which the teacher must choose.
    Conflict(Vec<String>),
}

impl Decided {
    pub(super) fn parse(text: &str) -> Self {
        match alternatives(text) {
            Some(list) => Self::Conflict(list.split(SEPARATOR).map(str::to_owned).collect()),
            None => Self::Text(text.to_owned()),
        }
    }

    /// The form in storage, in a field and in a spreadsheet's cell.
    pub(super) fn text(&self) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Conflict(alternatives) => format!("{CONFLICT}{}", alternatives.join(SEPARATOR)),
        }
    }

    pub(super) fn is_withdrawn(&self) -> bool {
        matches!(self, Self::Text(text) if text.trim().is_empty())
    }

    /// The alternatives, or the only text.
    pub(super) fn listed(&self) -> Vec<&str> {
        match self {
            Self::Conflict(alternatives) => alternatives.iter().map(String::as_str).collect(),
            Self::Text(_) if self.is_withdrawn() => vec![WITHDRAWN],
            Self::Text(text) => vec![text.trim()],
        }
    }

    /// What is decided, regardless of the spelling and of the order of the alternatives.
    pub(super) fn meaning(&self) -> Vec<String> {
        let mut meanings = Vec::from_iter(self.listed().into_iter().map(meaning));
        meanings.sort();
        meanings
    }

    /// Returns this decision if it covers `other`, or else the conflict between the two.
    pub(super) fn with_alternatives_of(&self, other: &Self) -> Self {
        let known = self.meaning();
        let mut added = other.listed();
        added.retain(|text| !known.contains(&meaning(text)));
        if added.is_empty() {
            return self.clone();
        }
        Self::Conflict(self.listed().into_iter().chain(added).map(str::to_owned).collect())
    }
}

/// Normalizes the spelling of a number or ruling.
pub(super) fn meaning(text: &str) -> String {
    if let Some(points) = Points::parse(text) {
        return points.to_string();
    }
    Ruling::parse(text).map_or(text, |ruling| ruling.word().as_str(Default::default())).to_owned()
}

/// Returns the alternatives if the decision is an unresolved conflict.
pub(super) fn alternatives(decision: &str) -> Option<&str> {
    decision.strip_prefix(CONFLICT)
}

/// What a decision's key says about its subject.
#[derive(Clone, Copy)]
pub(super) enum Subject<'a> {
    /// A column of an input file.
    Column,
    /// The missing submission of the student with this ID or name.
    Absence(&'a str),
    /// The work of the student with this ID or name.
    Student(&'a str),
    /// A submission, or a version of the assignment.
    Other,
}

impl<'a> Subject<'a> {
    pub(super) fn of(key: &'a str) -> Self {
        if key.starts_with("column ") {
            return Self::Column;
        }
        match key.split_once(" student ") {
            Some(("ruling", student)) => Self::Absence(student),
            Some((_, student)) => Self::Student(student),
            None => Self::Other,
        }
    }

    /// True for a decision that only a group's button makes and withdraws.
    pub(super) const fn is_group(self) -> bool {
        matches!(self, Self::Column | Self::Absence(_))
    }

    pub(super) const fn student(self) -> Option<&'a str> {
        match self {
            Self::Absence(student) | Self::Student(student) => Some(student),
            Self::Column | Self::Other => None,
        }
    }
}

/// The key of the pair that holds a decision's history.
pub(super) fn history_key(key: &str) -> String {
    format!("{HISTORY}{key}")
}

/// Starts a new version of each decision that has changed. Call it before exporting a gradebook.
pub fn record_decisions(pairs: &mut Decisions, salt: Salt) {
    let mut saved = SavedDecisions::parse(pairs);
    saved.record(salt);
    *pairs = saved.into_pairs();
}

/// The stored decisions about one assignment. Each map is indexed by the decision's key.
#[derive(Default)]
pub(super) struct SavedDecisions {
    pub(super) values: BTreeMap<String, Decided>,
    pub(super) histories: Histories,
    /// What the spreadsheets said when release 1.7 last applied them.
    pub(super) imported: BTreeMap<String, Decided>,
    /// The hash of the last differing value that release 1.7 found in a backup.
    pub(super) rejected: BTreeMap<String, String>,
}

impl SavedDecisions {
    pub(super) fn parse(pairs: &Decisions) -> Self {
        let mut saved = Self::default();
        for (key, text) in pairs {
            if let Some(key) = key.strip_prefix(HISTORY) {
                // Without a readable history, a differing value counts as a concurrent edit.
                saved.histories.extend(serde_json::from_str(text).map(|it| (key.to_owned(), it)));
            } else if let Some(key) = key.strip_prefix(REJECTED) {
                saved.rejected.insert(key.to_owned(), text.clone());
            } else if let Some(key) = key.strip_prefix(IMPORTED) {
                saved.imported.insert(key.to_owned(), Decided::parse(text));
            } else {
                saved.values.insert(key.clone(), Decided::parse(text));
            }
        }
        saved
    }

    /// Starts a new version of each decision that has changed.
    pub(super) fn record(&mut self, salt: Salt) {
        for (key, value) in &self.values {
            self.histories.entry(key.clone()).or_default().record(&value.meaning(), salt);
        }
    }

    pub(super) fn into_pairs(self) -> Decisions {
        let mut pairs = Decisions::new();
        for (key, history) in self.histories {
            pairs.insert(history_key(&key), serde_json::to_string(&history).unwrap_or_default());
        }
        for (key, value) in self.values {
            pairs.insert(key, value.text());
        }
        for (key, value) in self.imported {
            pairs.insert(format!("{IMPORTED}{key}"), value.text());
        }
        for (key, hash) in self.rejected {
            pairs.insert(format!("{REJECTED}{key}"), hash);
        }
        pairs
    }
}
