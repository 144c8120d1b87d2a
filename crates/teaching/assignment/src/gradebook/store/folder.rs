//! Reads and makes the decisions about one student. The page and the spreadsheets both use this.
//!
//! A decision is stored once, with the attempt that it was made about. Comments, and the scores of
//! unchanged answers, carry over to the student's other attempts when they are read.

use serde::{Deserialize, Serialize};

use crate::ancestry::{Hash, hash};
use crate::gradebook::model::decided::{Decided, meaning};
use crate::gradebook::model::decisions::{Decision, Decisions, Ruling};
use crate::gradebook::model::subject::{ASSUMED_POINTS, Item, Seen, Subject, Target, Topic};

/// The value of a cleared field that hides the decision about another attempt. An empty text could
/// not, because that is also what undoing an import leaves.
pub(crate) const CLEARED: &str = "[none]";

/// What a row offers to decide about.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Case {
    pub(crate) target: Target,
    pub(crate) items: Vec<Item>,
    pub(crate) total: Option<Seen>,
    /// The keys of the decision about the submission's version. A new one goes under the first.
    /// There are none unless the row has answers.
    pub(crate) versions: Vec<String>,
    /// False for a duplicate or ignored attempt.
    pub(crate) counts: bool,
}

impl Case {
    pub(crate) const fn has_answers(&self) -> bool {
        !self.versions.is_empty()
    }

    fn item(&self, decision: Decision) -> Item {
        match decision {
            Decision::Score(item) => self.items.get(item).copied().unwrap_or_default().in_key(),
            Decision::Total => Item { seen: self.total, ..Item::default() },
            _ => Item::default(),
        }
    }
}

/// A stored key in a [`Folder`].
#[derive(Clone)]
pub(crate) struct Filed {
    pub(crate) key: String,
    pub(crate) subject: Subject,
    /// `None` if the decision is about the student, or about an attempt that is no longer there.
    pub(crate) case: Option<usize>,
    /// True if the decision may be about someone else.
    pub(crate) is_doubtful: bool,
}

impl Filed {
    pub(crate) fn parse(key: &str) -> Option<Self> {
        let subject = Subject::parse(key)?;
        Some(Self { key: key.to_owned(), subject, case: None, is_doubtful: false })
    }

    pub(crate) fn text<'a>(&self, decisions: &'a Decisions) -> &'a str {
        decisions.get(&self.key).map_or("", String::as_str)
    }

    fn is_withdrawn(&self, decisions: &Decisions) -> bool {
        self.text(decisions).trim().is_empty()
    }

    fn has_value(&self, decisions: &Decisions) -> bool {
        !self.is_withdrawn(decisions) && self.text(decisions) != CLEARED
    }

    fn version(&self, decisions: &Decisions) -> Hash {
        hash(&(&self.key, meaning(self.text(decisions).trim())))
    }

    fn replaces(&self, other: &Self, decisions: &Decisions) -> bool {
        let replaces = &self.subject.replaces;
        !replaces.is_empty() && replaces.contains(&other.version(decisions))
    }

    /// Returns the question and the points that the decision was made for. `current` are today's.
    pub(crate) fn seen(&self, current: Option<Seen>, decisions: &Decisions) -> Option<Seen> {
        self.subject.item.seen.or_else(|| assumed(current?.0, decisions))
    }
}

/// Looks up the points that count for decisions whose own were not recorded.
pub(crate) fn assumed(question: Hash, decisions: &Decisions) -> Option<Seen> {
    let Decided::Text(list) = Decided::parse(decisions.get(ASSUMED_POINTS)?) else { return None };
    let start = format!("{question:x}:");
    let points = list.split(' ').find_map(|seen| seen.strip_prefix(&start))?;
    Some(Seen(question, crate::Points::parse(points)?))
}

/// Returns the decisions that are in force among those for one field.
pub(crate) fn latest<'a>(mut all: Vec<&'a Filed>, decisions: &Decisions) -> Vec<&'a Filed> {
    all.retain(|filed| !filed.is_withdrawn(decisions));
    // A decision that may be about a namesake settles nothing for this student.
    let certain = || all.iter().filter(|other| !other.is_doubtful);
    let is_replaced = |filed: &Filed| certain().any(|other| other.replaces(filed, decisions));
    all.iter().copied().filter(|filed| !is_replaced(filed)).collect()
}

/// Returns the text of a field, which is a conflict unless the decisions agree.
pub(crate) fn value(all: Vec<&Filed>, decisions: &Decisions) -> Option<String> {
    all.first()?;
    let blank = Decided::default();
    let mut values = Vec::new();
    for filed in latest(all, decisions) {
        let text = filed.text(decisions);
        values.push(if text == CLEARED { blank.clone() } else { Decided::parse(text) });
        values.extend(filed.is_doubtful.then(|| blank.clone()));
    }
    let merged = values.into_iter().reduce(|all, next| all.with_alternatives_of(&next));
    Some(merged.unwrap_or(blank).text())
}

/// The text to store under a key, and the case that it is about.
pub(crate) struct Entered {
    pub(crate) case: usize,
    pub(crate) key: String,
    pub(crate) text: String,
}

/// The rows of one student or one unmatched submission, and the keys of their decisions.
#[derive(Clone, Default)]
pub(crate) struct Folder {
    pub(crate) cases: Vec<Case>,
    pub(crate) filed: Vec<Filed>,
}

impl Folder {
    /// Takes note of a key that [`Self::decide`] has returned.
    pub(crate) fn file(&mut self, Entered { case, key, .. }: &Entered) {
        if self.filed.iter().all(|filed| filed.key != *key) {
            let filed = Filed::parse(key).map(|filed| Filed { case: Some(*case), ..filed });
            self.filed.extend(filed);
        }
    }

    fn is_about(&self, filed: &Filed, case: usize) -> bool {
        filed.case == Some(case)
            || (filed.subject.target.work.is_none() && self.cases[case].target.work.is_none())
    }

    /// True if a score was given for this item, and for the answer that it has in this case.
    fn scores(&self, filed: &Filed, case: usize, item: usize) -> bool {
        let Some(own) = self.cases[case].items.get(item) else { return false };
        let scored = &filed.subject.item;
        let Some(origin) = filed.case else {
            let is_same_item = match scored.seen {
                Some(_) => scored.question() == own.question(),
                None => scored.id == own.id,
            };
            return is_same_item && scored.has_same_answer(own);
        };
        let Some(given) = self.cases[origin].items.get(item) else { return false };
        scored.is_for(given) && (origin == case || given.has_same_answer(own))
    }

    /// Returns the decisions that a row shows in one field, including those that others replace.
    pub(crate) fn field(&self, case: usize, decision: Decision) -> Vec<&Filed> {
        let on_topic = self.filed.iter().filter(|it| Some(it.subject.topic) == Topic::of(decision));
        Vec::from_iter(on_topic.filter(|filed| match decision {
            Decision::Comment => true,
            Decision::Score(item) => {
                self.cases[case].has_answers() && self.scores(filed, case, item)
            }
            // Nothing could resolve a conflict about a missing submission, so its group asks again.
            Decision::Ruling if filed.is_doubtful && filed.case.is_none() => false,
            _ => self.is_about(filed, case),
        }))
    }

    /// Returns the text of a decision, or `None` if it has never been made.
    pub(crate) fn read(
        &self,
        case: usize,
        decision: Decision,
        decisions: &Decisions,
    ) -> Option<String> {
        if decision == Decision::Version {
            let texts = self.cases[case].versions.iter().filter_map(|key| decisions.get(key));
            return texts.min_by_key(|text| text.is_empty()).cloned();
        }
        value(self.field(case, decision), decisions)
    }

    /// Returns the overrides and scores that a case leaves unused, unless the teacher has confirmed
    /// its grade since.
    pub(crate) fn misplaced(&self, case: usize, decisions: &Decisions) -> Vec<&Filed> {
        let misplaced = self.filed.iter().filter(|filed| {
            let mut confirmations = Vec::new();
            if filed.subject.is_aside {
                let Some(item) = self.item_of(filed) else { return false };
                confirmations = self.field(case, Decision::Score(item));
                let own = filed.case.map(|own| self.field(own, Decision::Score(item)));
                let is_among = |all: &[&Filed]| all.iter().any(|it| it.key == filed.key);
                if is_among(&confirmations)
                    || !is_among(&latest(own.unwrap_or_default(), decisions))
                {
                    return false;
                }
            } else if filed.subject.topic != Topic::Override || self.is_about(filed, case) {
                return false;
            }
            confirmations.extend(latest(self.field(case, Decision::Total), decisions));
            let rulings = self.field(case, Decision::Ruling).into_iter();
            confirmations.extend(rulings.filter(|ruling| is_acceptance(ruling, decisions)));
            let is_later = |it: &&Filed| it.has_value(decisions) && !filed.replaces(it, decisions);
            filed.has_value(decisions) && !confirmations.iter().any(is_later)
        });
        misplaced.collect()
    }

    /// Returns the item that a score is for, if the assignment still has it.
    pub(crate) fn item_of(&self, filed: &Filed) -> Option<usize> {
        let case = filed.case?;
        (0..self.cases[case].items.len()).find(|item| self.scores(filed, case, *item))
    }

    /// Returns what to store for a decision, starting with its own key.
    pub(crate) fn decide(
        &self,
        case: usize,
        decision: Decision,
        text: &str,
        decisions: &Decisions,
    ) -> Vec<Entered> {
        let mut entered = self.enter(case, decision, text, decisions);
        if decision == Decision::Ruling && Ruling::parse(text) == Some(Ruling::Accept) {
            let ignore = Ruling::Ignore.word().as_str(Default::default());
            for (other, Case { target, .. }) in self.cases.iter().enumerate() {
                if target
                    .work
                    .zip(self.cases[case].target.work)
                    .is_some_and(|(one, own)| one != own)
                {
                    entered.extend(self.enter(other, decision, ignore, decisions));
                }
            }
        }
        entered
    }

    fn enter(
        &self,
        case: usize,
        decision: Decision,
        mut text: &str,
        decisions: &Decisions,
    ) -> Vec<Entered> {
        let own = &self.cases[case];
        let store =
            |key: &String, text: &str| Entered { case, key: key.clone(), text: text.into() };
        let is_blank = text.trim().is_empty();
        let Some(topic) = Topic::of(decision) else {
            let keys = own.versions.iter().enumerate();
            let keys = keys.filter(|(index, key)| *index == 0 || decisions.contains_key(*key));
            return keys.map(|(_, key)| store(key, text)).collect();
        };
        if topic == Topic::Score && !own.has_answers() {
            return Vec::new();
        }

        // A decision about other work, or under another description of the student, stays as it is.
        let is_own = |filed: &Filed| match filed.subject.target.work {
            Some(_) => filed.case == Some(case) && !filed.is_doubtful,
            None => filed.subject.target == own.target,
        };
        let field = self.field(case, decision);
        let mut overruled = field.clone();
        overruled.retain(|filed| !filed.is_withdrawn(decisions));
        if is_blank && !overruled.iter().all(|filed| is_own(filed)) {
            text = CLEARED;
        } else if is_blank && !overruled.is_empty() {
            return overruled.iter().map(|filed| store(&filed.key, "")).collect();
        } else if !is_blank {
            overruled.extend(self.rivals(case, decision, text, decisions));
        }

        // An existing key serves if it says the same as a new one would.
        let mut subject = Subject::new(topic, own.target.clone(), own.item(decision));
        subject.is_aside = topic == Topic::Score && !own.counts;
        let reusable = field.iter().find(|filed| {
            is_own(filed)
                && filed.subject.is_aside == subject.is_aside
                && filed.seen(subject.item.seen, decisions) == subject.item.seen
                && overruled.iter().all(|it| it.key == filed.key || filed.replaces(it, decisions))
        });
        if let Some(filed) = reusable {
            return vec![store(&filed.key, text)];
        }
        subject.replaces = overruled.iter().map(|filed| filed.version(decisions)).collect();
        subject.replaces.sort_unstable();
        subject.replaces.dedup();
        vec![store(&subject.key(), text)]
    }

    /// Returns the decisions about other attempts that compete with a new one for the student's
    /// grade. [`Self::misplaced`] must know which came later.
    fn rivals(
        &self,
        case: usize,
        decision: Decision,
        text: &str,
        decisions: &Decisions,
    ) -> Vec<&Filed> {
        let others = self.filed.iter().filter(|it| !self.is_about(it, case));
        Vec::from_iter(others.filter(|it| it.has_value(decisions)).filter(|other| {
            let is_override = other.subject.topic == Topic::Override;
            let is_confirmation = is_override || is_acceptance(other, decisions);
            match decision {
                Decision::Total => is_confirmation || other.subject.is_aside,
                Decision::Ruling if Ruling::parse(text) == Some(Ruling::Accept) => {
                    is_override || other.subject.is_aside
                }
                Decision::Score(item) if !self.cases[case].counts => {
                    is_confirmation
                        || (other.subject.topic == Topic::Score
                            && self.item_of(other) == Some(item))
                }
                _ => false,
            }
        }))
    }
}

fn is_acceptance(filed: &Filed, decisions: &Decisions) -> bool {
    filed.subject.topic == Topic::Ruling
        && Ruling::parse(filed.text(decisions)) == Some(Ruling::Accept)
}
