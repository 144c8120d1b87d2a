//! Maps answers from one version of an assignment to another.
//!
//! A submission stores its answers by position, together with an *outline*: short hashes of the
//! items, questions and choices that the student saw. The hashes find an answer's new position
//! after the teacher reorders the assignment. They cannot tell a corrected typo from a different
//! question, so a match that relies on position is reported as uncertain.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::ancestry::{self, Hash};
use crate::is_default;
use crate::limits::CHOICES_MAX;
use crate::question::{QuestionKind, Response};
use crate::student_copy::{PublishedItem, StudentCopy, digest};
use crate::submission::{Answer, RESPONSES_MAX, Submission};

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ItemOutline {
    pub(crate) id: String,
    /// The hash of the title and instructions.
    text: u32,
    #[serde(skip_serializing_if = "is_default")]
    activity: Option<u32>,
    #[serde(skip_serializing_if = "is_default")]
    questions: Vec<QuestionOutline>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
struct QuestionOutline {
    kind: QuestionKind,
    text: u32,
    #[serde(skip_serializing_if = "is_default")]
    choices: Vec<u32>,
}

/// A student's work on one item of the current version.
pub(crate) struct MappedAnswer {
    /// The item's ID in the student's version, or `None` if that version lacks the item.
    pub(crate) former_id: Option<String>,
    pub(crate) answer: Option<Answer>,
    /// False if the student may have answered a different question.
    pub(crate) is_certain: bool,
    /// True if the item differs in any way, apart from its position and points.
    pub(crate) has_changed: bool,
    /// The question and choice indexes of the choices that the student did not see.
    pub(crate) unseen_choices: Vec<(usize, usize)>,
}

fn hash(value: &impl Serialize) -> u32 {
    (digest(value) >> 32) as u32
}

impl StudentCopy {
    pub(crate) fn outline(&self) -> Vec<ItemOutline> {
        self.items.iter().map(ItemOutline::new).collect()
    }
}

/// Identifies each item by its content, regardless of its position and the order of its choices.
pub(crate) fn question_hashes(outline: &[ItemOutline]) -> Vec<Hash> {
    let mut counts = BTreeMap::<Hash, Hash>::new();
    let hashes = outline.iter().map(|item| {
        let mut questions = item.questions.clone();
        questions.iter_mut().for_each(|question| question.choices.sort_unstable());
        let hash = ancestry::hash(&(item.text, item.activity, questions));
        // Identical items are numbered.
        let count = counts.entry(hash).or_default();
        *count += 1;
        hash ^ *count
    });
    hashes.collect()
}

impl Submission {
    /// Identifies the answer to an item, regardless of the positions of the item and its choices.
    /// A blank answer has the hash 0.
    pub(crate) fn answer_hash(&self, id: &str) -> Hash {
        let Some(answer) = self.answers.get(id).filter(|answer| !answer.is_empty()) else {
            return 0;
        };
        let mut answer = answer.clone();
        answer.solution.iter_mut().for_each(|solution| solution.former_item = None);
        let item = self.outline.iter().find(|item| item.id == id);
        let questions = item.map_or(&[][..], |item| &item.questions);
        for (response, question) in answer.responses.iter_mut().zip(questions) {
            if let Response::Choices(selected) = response {
                for choice in &mut *selected {
                    *choice = question.choices.get(*choice).map_or(*choice, |text| *text as usize);
                }
                selected.sort_unstable();
            }
        }
        ancestry::hash(&answer)
    }
}

impl ItemOutline {
    fn new(item: &PublishedItem) -> Self {
        let questions = item.questions.iter().map(|it| &it.question).map(|it| QuestionOutline {
            kind: it.kind,
            text: hash(&[it.text.trim(), &it.unit, &it.run]),
            choices: it.choices.iter().map(|choice| hash(&choice.trim())).collect(),
        });
        Self {
            id: item.id.clone(),
            text: hash(&[&item.title, &item.text]),
            activity: item.activity.as_ref().map(hash),
            questions: questions.collect(),
        }
    }

    pub(crate) fn is_oversized(&self) -> bool {
        self.questions.len() > RESPONSES_MAX
            || self.questions.iter().any(|question| question.choices.len() > CHOICES_MAX)
    }

    fn choices_not_in(&self, old: &Self) -> Vec<(usize, usize)> {
        let is_new = |choice| !old.questions.iter().any(|it| it.choices.contains(choice));
        let mut unseen = Vec::new();
        for (index, question) in self.questions.iter().enumerate() {
            let choices = question.choices.iter().enumerate().filter(|(_, it)| is_new(*it));
            unseen.extend(choices.map(|(choice, _)| (index, choice)));
        }
        unseen
    }

    pub(crate) fn is_identical(&self, other: &Self) -> bool {
        (self.text, self.activity, &self.questions)
            == (other.text, other.activity, &other.questions)
    }

    /// A hash that [identical](Self::is_identical) items share.
    pub(crate) fn content_hash(&self) -> String {
        format!("{:016x}", digest(&(self.text, self.activity, &self.questions)))
    }

    fn has_same_task(&self, other: &Self) -> bool {
        self.activity == other.activity && self.matches_questions(other, |a, b| a.text == b.text)
    }

    fn has_same_type(&self, other: &Self) -> bool {
        self.activity.is_some() == other.activity.is_some()
            && (self.activity.is_some()
                || self.matches_questions(other, QuestionOutline::has_same_type))
    }

    fn matches_questions(&self, other: &Self, rule: Rule<QuestionOutline>) -> bool {
        self.questions.iter().all(|old| other.questions.iter().any(|new| rule(old, new)))
    }
}

impl QuestionOutline {
    fn has_same_type(&self, other: &Self) -> bool {
        self.kind == other.kind || (self.kind.has_choices() && other.kind.has_choices())
    }

    fn is_same_question(&self, other: &Self) -> bool {
        self.text == other.text && self.choices.iter().all(|it| other.choices.contains(it))
    }
}

type Rule<T> = fn(&T, &T) -> bool;

/// Returns the index in `old` of each element of `new`. Each rule pairs, in order, the elements
/// that the earlier rules left unpaired.
fn pair<T>(old: &[T], new: &[T], rules: &[Rule<T>]) -> Vec<Option<usize>> {
    let mut pairs = vec![None; new.len()];
    let mut unpaired: Vec<usize> = (0..old.len()).collect();
    for rule in rules {
        for (pair, new) in pairs.iter_mut().zip(new).filter(|(pair, _)| pair.is_none()) {
            let position = unpaired.iter().position(|index| rule(&old[*index], new));
            *pair = position.map(|position| unpaired.remove(position));
        }
    }
    pairs
}

/// Returns the student's work on each item of `new`.
pub(crate) fn map_answers(
    answers: &BTreeMap<String, Answer>,
    old: &[ItemOutline],
    new: &[ItemOutline],
) -> Vec<MappedAnswer> {
    let rules: [Rule<ItemOutline>; 6] = [
        |a, b| a == b,
        ItemOutline::is_identical,
        |a, b| {
            (a.text, a.activity) == (b.text, b.activity)
                && a.matches_questions(b, QuestionOutline::is_same_question)
        },
        |a, b| a.id == b.id && a.has_same_task(b),
        ItemOutline::has_same_task,
        |a, b| a.id == b.id && a.has_same_type(b),
    ];
    let items = pair(old, new, &rules).into_iter().zip(new).map(|(index, new)| {
        let old = index.map(|index| &old[index]);
        let mut answer = old.and_then(|old| answers.get(&old.id)).cloned();
        let mut is_certain = old.is_some_and(|old| old.text == new.text && old.has_same_task(new));
        if let Some((old, answer)) = old.zip(answer.as_mut()) {
            is_certain &= old.questions == new.questions || map_responses(answer, old, new);
            answer.solution.iter_mut().for_each(|it| it.move_to_item(&old.id, &new.id));
        }
        let has_changed = !old.is_some_and(|old| old.is_identical(new));
        MappedAnswer {
            former_id: old.map(|old| old.id.clone()),
            answer,
            is_certain,
            has_changed,
            unseen_choices: old.map_or_default(|old| new.choices_not_in(old)),
        }
    });
    items.collect()
}

/// Moves the responses to their new positions. Returns false if the result is uncertain.
fn map_responses(answer: &mut Answer, old: &ItemOutline, new: &ItemOutline) -> bool {
    let rules: [Rule<QuestionOutline>; 3] = [
        QuestionOutline::is_same_question,
        |a, b| a.text == b.text,
        QuestionOutline::has_same_type,
    ];
    let mut is_certain = true;
    let pairs = pair(&old.questions, &new.questions, &rules).into_iter().zip(&new.questions);
    let responses = pairs.map(|(index, new)| {
        let Some(index) = index else {
            is_certain = false;
            return Response::None;
        };
        let old = &old.questions[index];
        is_certain &= old.kind == new.kind && old.choices.len() >= new.choices.len();
        let Response::Choices(selected) = answer.response(index) else {
            return answer.response(index).clone();
        };
        let is_kept = |it: &usize| old.choices.get(*it).is_some_and(|it| new.choices.contains(it));
        is_certain &= selected.iter().all(is_kept);
        let choices = pair(&old.choices, &new.choices, &[|a, b| a == b, |_, _| true]);
        let is_selected = |new: &usize| choices[*new].is_some_and(|old| selected.contains(&old));
        Response::Choices((0..choices.len()).filter(is_selected).collect())
    });
    answer.responses = responses.collect();
    is_certain
}
