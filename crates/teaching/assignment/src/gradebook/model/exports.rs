//! What has been exported to an LMS. It is stored with the decisions, so backups and spreadsheets
//! carry it, but the teacher never edits it.
//!
//! The exports of an assignment are numbered from 1.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::decided::Decided;
use super::decisions::Decisions;
use super::subject::{Item, Subject, Target, Topic};
use crate::ancestry::Hash;
use crate::points::Points;

/// The key of the [`ExportLog`].
pub(crate) const EXPORT_LOG: &str = "lms exports";
/// The key of the assignment's maximum, the LMS's maximum and the [`Scaling`] between them.
pub(crate) const SCALING: &str = "lms scaling";
/// The word for each [`Doubt`] in the log.
const DOUBTS: [(Doubt, &str); 2] = [(Doubt::Unlogged, "incomplete"), (Doubt::Copied, "copied")];

/// A learning management system.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Lms {
    /// The export has the input columns, the grade and feedback. A grading worksheet among the
    /// inputs is filled in, so that the teacher can upload the result.
    Moodle,
    /// The export has the layout of a Canvas gradebook. Other input columns are omitted, because
    /// Canvas would treat each of them as an assignment.
    Canvas,
}

impl Lms {
    /// The prefix of its accounts.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Moodle => "moodle",
            Self::Canvas => "canvas",
        }
    }

    /// The item in the key of a student's [`Exported`] or kept grade.
    pub(crate) fn item(self) -> Item {
        Item { id: Item::id_hash(self.name()), ..Item::default() }
    }
}

/// What an export does if the LMS has another maximum.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scaling {
    /// Each grade keeps its share of the maximum.
    Scale,
    /// Each grade keeps its points.
    Keep,
}

impl Scaling {
    /// The stored text, given the assignment's maximum and the LMS's.
    pub(crate) fn text(self, own: Points, lms: Points) -> String {
        let word = match self {
            Self::Scale => "scale",
            Self::Keep => "keep",
        };
        format!("{own} {lms} {word}")
    }
}

/// A difference between the assignment's maximum and the LMS's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OtherMaximum {
    /// The assignment's maximum.
    pub own: Points,
    /// The maximum in the LMS.
    pub lms: Points,
    /// What the teacher has chosen for these two.
    pub scaling: Option<Scaling>,
}

impl OtherMaximum {
    /// Returns what to pass to [`Gradebook::restore`](crate::Gradebook::restore) to make a choice.
    #[must_use]
    pub fn choose(self, scaling: Scaling) -> Decisions {
        Decisions::from([(SCALING.to_owned(), scaling.text(self.own, self.lms))])
    }
}

/// A student's row in an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Exported {
    pub(crate) number: u32,
    /// The grade in the LMS's scale, or `None` if it is in doubt.
    pub(crate) grade: Option<Points>,
    /// The fingerprint of the comment that this or an earlier export wrote, or else 0.
    pub(crate) feedback: Hash,
}

impl Exported {
    /// Returns each alternative in a stored text.
    pub(crate) fn parse(text: &str) -> Vec<Self> {
        let parse = |text: &str| {
            let (number, rest) = text.split_once(':')?;
            let (grade, feedback) = rest.split_once(':')?;
            let feedback = Hash::from_str_radix(feedback, 16).ok()?;
            Some(Self { number: number.parse().ok()?, grade: Points::parse(grade), feedback })
        };
        Decided::parse(text).listed().into_iter().filter_map(parse).collect()
    }

    /// Returns the key and the text to store.
    pub(crate) fn pair(self, lms: Lms, student: Target) -> (String, String) {
        let grade = self.grade.map_or_default(|grade| grade.to_string());
        let text = format!("{}:{grade}:{:x}", self.number, self.feedback);
        (Subject::new(Topic::Exported, student, lms.item()).key(), text)
    }
}

/// Why there may have been exports that the log lacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Doubt {
    /// The gradebook is older than its log.
    Unlogged,
    /// It is from a backup or a spreadsheet, whose original may have been exported since.
    Copied,
}

/// Orders the exports and the downloads from the LMS.
#[derive(Default)]
pub(crate) struct ExportLog {
    /// The number of the latest export.
    pub(crate) latest: u32,
    /// The first export after each download, by the download's hash.
    pub(crate) outdated: BTreeMap<Hash, u32>,
    pub(crate) doubt: Option<Doubt>,
}

impl ExportLog {
    /// Reads the words of the stored text. A conflict between two logs therefore gives their union.
    pub(crate) fn read(decisions: &Decisions) -> Self {
        let mut log = Self::default();
        for word in decisions.get(EXPORT_LOG).into_iter().flat_map(|text| text.split(' ')) {
            if let Some((doubt, _)) = DOUBTS.iter().find(|(_, name)| *name == word) {
                log.doubt = Some(*doubt);
            }
            let Some((number, download)) = word.split_once(':') else { continue };
            let Ok(number) = number.parse() else { continue };
            log.latest = log.latest.max(number);
            if let Ok(download) = Hash::from_str_radix(download, 16) {
                log.outdated.entry(download).or_insert(number);
            }
        }
        log
    }

    /// Adds an export that follows these downloads.
    pub(crate) fn add(&mut self, downloads: impl Iterator<Item = Hash>) {
        self.latest = self.latest.saturating_add(1);
        for download in downloads {
            self.outdated.entry(download).or_insert(self.latest);
        }
    }

    /// Returns the key and the text to store.
    pub(crate) fn pair(&self) -> (String, String) {
        let mut words = vec![format!("{}:", self.latest)];
        words.extend(self.outdated.iter().map(|(hash, number)| format!("{number}:{hash:x}")));
        if let Some((_, word)) = DOUBTS.iter().find(|(doubt, _)| Some(*doubt) == self.doubt) {
            words.push((*word).to_owned());
        }
        (EXPORT_LOG.to_owned(), words.join(" "))
    }
}

/// Starts the log of a gradebook that has no inputs yet, and has therefore exported nothing.
pub fn start_export_log(pairs: &mut Decisions) {
    pairs.entry(EXPORT_LOG.to_owned()).or_default();
}

/// Notes that a gradebook has taken over a copy of another.
pub(crate) fn doubt_exports(pairs: &mut Decisions) {
    let log = ExportLog::read(pairs);
    // A gradebook without a log is put in doubt when it opens.
    if log.doubt.is_none() && pairs.contains_key(EXPORT_LOG) {
        pairs.extend([ExportLog { doubt: Some(Doubt::Copied), ..log }.pair()]);
    }
}

/// True for a key that describes exports, and not a grade.
pub(crate) fn is_about_exports(key: &str) -> bool {
    [EXPORT_LOG, SCALING].contains(&key)
        || Subject::parse(key)
            .is_some_and(|subject| matches!(subject.topic, Topic::Exported | Topic::Kept))
}
