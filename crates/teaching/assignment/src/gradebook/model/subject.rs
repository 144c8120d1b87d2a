//! The keys of the decisions about students and their work.
//!
//! A key says what the teacher had in front of them, so nothing that happens later changes it. Each
//! grading works out anew which attempt, student and item that is.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::decisions::Decision;
use super::identity::Identity;
use crate::ancestry::{Hash, hash};
use crate::limits::TITLE_CHARACTERS_MAX;
use crate::points::Points;

const SEPARATOR: char = '|';

/// The kind of a decision. A release keeps the keys whose topic it does not know.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Topic {
    Owner,
    Ruling,
    Score,
    Override,
    Comment,
    /// The grade that a student was last exported with.
    Exported,
    /// Quorate's grade at the time when the teacher chose to keep the LMS's instead.
    Kept,
}

const TOPICS: [(Topic, &str); 7] = [
    (Topic::Owner, "owner"),
    (Topic::Ruling, "ruling"),
    (Topic::Score, "score"),
    (Topic::Override, "override"),
    (Topic::Comment, "comment"),
    (Topic::Exported, "exported"),
    (Topic::Kept, "kept"),
];

impl Topic {
    /// Returns `None` for a decision that concerns the whole class.
    pub(crate) const fn of(decision: Decision) -> Option<Self> {
        match decision {
            Decision::Student => Some(Self::Owner),
            Decision::Ruling => Some(Self::Ruling),
            Decision::Score(_) => Some(Self::Score),
            Decision::Total => Some(Self::Override),
            Decision::Comment => Some(Self::Comment),
            Decision::Version => None,
        }
    }
}

/// An attempt, or a student who has none.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Target {
    /// See [`work_hash`](super::entry::work_hash).
    pub(crate) work: Option<Hash>,
    /// Everything that was known about the sender or the student.
    pub(crate) person: Identity,
}

impl Target {
    pub(crate) fn new(work: Option<Hash>, mut person: Identity) -> Self {
        let fields = [&mut person.student_id, &mut person.name].into_iter();
        for field in fields.chain(&mut person.accounts) {
            *field = field.replace(SEPARATOR, " ").chars().take(TITLE_CHARACTERS_MAX).collect();
        }
        Self { work, person }
    }
}

/// A question and its maximum score. For a whole grade, the question is the list of all maximums.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Seen(pub(crate) Hash, pub(crate) Points);

impl fmt::Display for Seen {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:x}:{}", self.0, self.1)
    }
}

/// What a score or an override is given for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Item {
    /// The hash of the item's ID in the submission.
    pub(crate) id: Hash,
    /// The hash of the answer.
    pub(crate) answer: Hash,
    /// `None` if it was not recorded. The decision then has the [assumed points](ASSUMED_POINTS).
    pub(crate) seen: Option<Seen>,
    /// True if the submission lacks the item.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) is_lacking: bool,
}

/// The key of a list of [`Seen`] values, each followed by a space.
pub(crate) const ASSUMED_POINTS: &str = "assumed points";

impl Item {
    pub(crate) fn id_hash(id: &str) -> Hash {
        hash(&id)
    }

    /// Stands for an item that the submission lacks, and that has this ID in the assignment.
    pub(crate) fn added_hash(id: &str) -> Hash {
        hash(&[id])
    }

    /// True if a score for this item belongs to `other`, in the same attempt.
    pub(crate) fn is_for(&self, other: &Self) -> bool {
        if self.is_added() { self.question() == other.question() } else { self.id == other.id }
    }

    /// True if two attempts have the same answer. An attempt that lacks the item may have answered
    /// it under another wording and position, so its answer is unknown rather than blank.
    pub(crate) fn has_same_answer(&self, other: &Self) -> bool {
        let is_known = |item: &Self| !item.is_lacking && !item.is_added();
        self.answer == other.answer && is_known(self) && is_known(other)
    }

    /// True if only the question identifies the item.
    fn is_added(&self) -> bool {
        self.question() == Some(self.id)
    }

    /// Returns the item as a new key names it. An ID outside the submission may change.
    pub(crate) fn in_key(mut self) -> Self {
        if self.is_lacking
            && let Some(question) = self.question()
        {
            self.id = question;
        }
        Self { is_lacking: false, ..self }
    }

    pub(crate) fn question(&self) -> Option<Hash> {
        self.seen.map(|Seen(question, _)| question)
    }
}

/// The parsed key of a decision.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Subject {
    pub(crate) topic: Topic,
    pub(crate) target: Target,
    pub(crate) item: Item,
    /// True for a score that was entered for an attempt that did not count.
    pub(crate) is_aside: bool,
    /// The student's other decisions that the teacher overruled with this one, each as a hash of
    /// its key and value. They stay stored, because an attempt may yet be reassigned.
    pub(crate) replaces: Vec<Hash>,
}

impl Subject {
    pub(crate) const fn new(topic: Topic, target: Target, item: Item) -> Self {
        Self { topic, target, item, is_aside: false, replaces: Vec::new() }
    }

    pub(crate) fn key(&self) -> String {
        let Self { topic, target: Target { work, person }, item, is_aside, replaces } = self;
        let hex = |hash: &Hash| if *hash == 0 { String::new() } else { format!("{hash:x}") };
        let mut fields = vec![
            TOPICS.iter().filter(|(it, _)| it == topic).map(|(_, name)| *name).collect(),
            work.iter().map(hex).collect(),
            hex(&item.id),
            hex(&item.answer),
            item.seen.iter().map(Seen::to_string).collect(),
            if *is_aside { "aside".to_owned() } else { String::new() },
            Vec::from_iter(replaces.iter().map(hex)).join(" "),
            person.student_id.clone(),
            person.name.clone(),
        ];
        fields.extend_from_slice(&person.accounts);
        fields.join(&SEPARATOR.to_string())
    }

    pub(crate) fn parse(key: &str) -> Option<Self> {
        let fields = Vec::from_iter(key.split(SEPARATOR));
        let [topic, work, id, answer, seen, aside, replaces, student_id, name, ref accounts @ ..] =
            fields[..]
        else {
            return None;
        };
        let hex = |text: &str| Hash::from_str_radix(text, 16).ok();
        let seen = seen.split_once(':');
        let seen = seen.and_then(|(it, points)| Some(Seen(hex(it)?, Points::parse(points)?)));
        let accounts = accounts.iter().map(|account| (*account).to_owned()).collect();
        let person = Identity { student_id: student_id.into(), name: name.into(), accounts };
        Some(Self {
            topic: TOPICS.iter().find(|(_, name)| *name == topic)?.0,
            target: Target { work: hex(work), person },
            item: Item {
                id: hex(id).unwrap_or(0),
                answer: hex(answer).unwrap_or(0),
                seen,
                is_lacking: false,
            },
            is_aside: !aside.is_empty(),
            replaces: replaces.split(' ').filter_map(hex).collect(),
        })
    }
}
