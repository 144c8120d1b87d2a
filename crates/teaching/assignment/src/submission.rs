//! A student's answers and saved progress.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::time::SECOND;
use quorate_core::{Tick, phrase, tr};
use quorate_lesson::Exercise;
use quorate_scenario::limits::{ACTIONS_MAX, SCRIPT_BYTES_MAX};
use quorate_scenario::{Scenario, action, parse_action, parse_timestamp, timestamp};
use quorate_simulator::{ScheduledAction, Setup};
use serde::{Deserialize, Serialize};

use crate::ancestry::{Histories, History};
use crate::error::{Error, Result, check_length, excerpt};
use crate::is_default;
use crate::limits::{CHOICES_MAX, ITEMS_MAX, TEXT_CHARACTERS_MAX, TITLE_CHARACTERS_MAX};
use crate::outline::{ItemOutline, MappedAnswer, map_answers};
use crate::question::{Response, to_half_width};
use crate::student_copy::{StudentCopy, digest};
use crate::token::Document;

/// The maximum number of answers in a submission. It exceeds [`ITEMS_MAX`], because a submission
/// retains its answers to deleted items.
const ANSWERS_MAX: usize = 10 * ITEMS_MAX;
/// The maximum number of responses per item. The limit is higher than the number of questions that
/// a script can contain.
pub(crate) const RESPONSES_MAX: usize = 100;

/// A student's answers to an assignment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Submission {
    /// The ID of the assignment.
    pub(crate) assignment: String,
    /// The title of the assignment.
    pub title: String,
    /// The version of the assignment that the student worked on.
    pub(crate) revision: String,
    /// The student ID, which selects the variants.
    pub student_id: String,
    /// The student's name.
    pub name: String,
    /// The answers, by item ID.
    pub answers: BTreeMap<String, Answer>,
    /// The time at which the student created the submission, in milliseconds since 1970. Earlier
    /// releases recorded neither this field nor the following ones.
    #[serde(default, skip_serializing_if = "is_default")]
    pub created: Option<u64>,
    /// The creation time of the first submission from the same saved work.
    #[serde(default, skip_serializing_if = "is_default")]
    pub first_created: Option<u64>,
    /// The items that the answers refer to.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) outline: Vec<ItemOutline>,
}

/// A student's work on one item.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Answer {
    /// True if the web app reported the activity as completed. The grader relies on this flag only
    /// for lessons; it replays exercises and retests labs.
    #[serde(skip_serializing_if = "is_default")]
    pub finished: bool,
    /// The student's solution to an exercise.
    #[serde(skip_serializing_if = "is_default")]
    pub solution: Option<Solution>,
    /// The student's code for a lab.
    #[serde(skip_serializing_if = "is_default")]
    pub source: String,
    /// The responses, in the order of the questions. Trailing unanswered questions may be omitted.
    #[serde(skip_serializing_if = "is_default")]
    pub responses: Vec<Response>,
}

/// A student's actions in an exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Solution {
    /// A hash of the exercise's initial state, which differs between variants.
    start: String,
    /// The timed actions, in link syntax.
    actions: String,
    /// The time at which the replay stops.
    pub end: Tick,
    /// The item ID that selected the variant, if the item's ID has changed since then.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) former_item: Option<String>,
}

/// An assignment together with a student's answers so far.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Progress {
    /// The assignment.
    pub copy: StudentCopy,
    /// The answers.
    pub submission: Submission,
    /// The IDs of the items that changed after the student answered them.
    #[serde(default, skip_serializing_if = "is_default")]
    pub changed_items: Vec<String>,
    /// The hashes of the versions of the assignment that [`Self::update`] has replaced.
    #[serde(default, skip_serializing_if = "is_default")]
    pub replaced_revisions: BTreeSet<String>,
    /// The answers to items that another version has changed, by the hash of each item as it was.
    /// The change may be a different question, whose answer must not destroy the earlier one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) earlier_answers: BTreeMap<String, Answer>,
    /// The hashes of the imported answers that the student declined in release 1.7.
    #[serde(default, skip_serializing_if = "is_default")]
    pub declined_answers: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) history: WorkHistory,
    /// In a progress file, the documents with the code of the assignment's lab steps.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) code: BTreeMap<String, String>,
}

/// The version histories of the parts of a [`Progress`]. A submission never includes them.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct WorkHistory {
    pub(crate) copy: History,
    pub(crate) name: History,
    /// By item ID.
    pub(crate) answers: Histories,
    /// The last non-empty student ID at an export or import, normalized.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) student_id: String,
    /// True if work has been submitted under another ID since then.
    #[serde(skip_serializing_if = "is_default")]
    has_other_submitter: bool,
}

impl Submission {
    /// Creates an empty submission.
    #[must_use]
    pub fn new(copy: &StudentCopy) -> Self {
        Self {
            assignment: copy.id.clone(),
            title: copy.title.clone(),
            revision: copy.revision(),
            student_id: String::new(),
            name: String::new(),
            answers: BTreeMap::new(),
            created: None,
            first_created: None,
            outline: copy.outline(),
        }
    }

    /// Reads a submission from a link or from the contents of a file.
    ///
    /// # Errors
    /// Fails if the text contains no submission link, or if the link is corrupted or exceeds a
    /// limit.
    pub fn read(text: &str) -> Result<Self> {
        Self::read_counted(text, &mut 0)
    }

    /// Like [`Self::read`], but adds the number of decompressed bytes to `total_bytes`.
    pub(crate) fn read_counted(text: &str, total_bytes: &mut usize) -> Result<Self> {
        let submission: Self = Document::Submission.decode_counted(text, total_bytes)?;
        submission.check().map(|()| submission)
    }

    /// Validates the submission.
    ///
    /// # Errors
    /// Fails if the student ID is missing, or if a string or list is too long.
    pub fn check(&self) -> Result<()> {
        if normalize_id(&self.student_id).is_empty() {
            return Err(Error::new(phrase!("The student ID is missing.")));
        }
        check_length(&self.student_id, TITLE_CHARACTERS_MAX)?;
        check_length(&self.name, TITLE_CHARACTERS_MAX)?;
        // Limit the list lengths. Long lists compress well, so without a limit a short link could
        // expand to tens of megabytes.
        if self.answers.len().max(self.outline.len()) > ANSWERS_MAX
            || self.outline.iter().any(ItemOutline::is_oversized)
            || self.answers.values().any(Answer::is_oversized)
        {
            return Err(Error::new(phrase!("The submission contains too many answers.")));
        }
        for answer in self.answers.values() {
            check_length(&answer.source, SCRIPT_BYTES_MAX)?;
            for response in &answer.responses {
                if let Response::Text(text) = response {
                    check_length(text, TEXT_CHARACTERS_MAX)?;
                }
            }
        }
        Ok(())
    }

    /// True if the submission belongs to any version of this assignment.
    #[must_use]
    pub fn is_for(&self, copy: &StudentCopy) -> bool {
        self.assignment == copy.id
    }

    /// Maps the answers to the version of the assignment with this revision hash and outline.
    pub(crate) fn map_to(&self, revision: &str, outline: &[ItemOutline]) -> Vec<MappedAnswer> {
        let is_same_version = self.revision == revision;
        if !is_same_version && !self.outline.is_empty() {
            return map_answers(&self.answers, &self.outline, outline);
        }
        let by_position = outline.iter().map(|item| MappedAnswer {
            former_id: Some(item.id.clone()),
            answer: self.answers.get(&item.id).cloned(),
            is_certain: is_same_version,
            has_changed: !is_same_version,
            unseen_choices: Vec::new(),
        });
        by_position.collect()
    }

    /// Returns the answer to an item, creating an empty one if necessary.
    pub fn answer_mut(&mut self, item_id: &str) -> &mut Answer {
        self.answers.entry(item_id.to_owned()).or_default()
    }

    /// True if [`Self::set_student_id`] would discard a solution.
    #[must_use]
    pub fn would_discard_solutions(&self, copy: &StudentCopy, student_id: &str) -> bool {
        normalize_id(student_id) != normalize_id(&self.student_id)
            && copy.items.iter().filter(|item| item.has_variants()).any(|item| {
                self.answers.get(&item.id).is_some_and(|answer| answer.solution.is_some())
            })
    }

    /// Changes the student ID. If an exercise has variants, the student's solution is discarded,
    /// because the new ID may select a different variant.
    pub fn set_student_id(&mut self, copy: &StudentCopy, student_id: &str) {
        if self.would_discard_solutions(copy, student_id) {
            for item in copy.items.iter().filter(|item| item.has_variants()) {
                if let Some(answer) = self.answers.get_mut(&item.id) {
                    (answer.solution, answer.finished) = (None, false);
                }
            }
        }
        student_id.trim().clone_into(&mut self.student_id);
    }

    /// Encodes the submission as compressed text.
    #[must_use]
    pub fn encode(&self) -> String {
        Document::Submission.encode(self)
    }

    /// Returns a URL that opens the submission in the web app hosted at `base`.
    #[must_use]
    pub fn link(&self, base: &str) -> String {
        format!("{base}#/submission?r={}", self.encode())
    }

    /// Returns the default file name for saving the submission.
    #[must_use]
    pub fn file_name(&self) -> String {
        let stem = format!("{} {}", excerpt(&self.title), excerpt(&self.student_id));
        let words = stem.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
        format!("{}.txt", words.chain(["submission"]).collect::<Vec<_>>().join("-"))
    }
}

impl Answer {
    /// Returns the response to a question.
    #[must_use]
    pub fn response(&self, question: usize) -> &Response {
        self.responses.get(question).unwrap_or(&Response::None)
    }

    /// Sets the response to a question.
    pub fn set_response(&mut self, question: usize, response: Response) {
        self.responses.resize(self.responses.len().max(question + 1), Response::None);
        self.responses[question] = response;
    }

    /// True if both answers reach the goal of one variant of an exercise.
    pub(crate) fn solves_same_exercise(&self, other: &Self) -> bool {
        let (Some(own), Some(theirs)) = (&self.solution, &other.solution) else { return false };
        self.finished && other.finished && own.start == theirs.start
    }

    fn is_oversized(&self) -> bool {
        let has_too_many_choices = |response: &Response| match response {
            Response::Choices(choices) => choices.len() > CHOICES_MAX,
            Response::None | Response::Text(_) => false,
        };
        self.responses.len() > RESPONSES_MAX || self.responses.iter().any(has_too_many_choices)
    }

    /// True if the student has not started the item.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.finished
            && self.solution.is_none()
            && self.source.trim().is_empty()
            && self.responses.iter().all(Response::is_empty)
    }
}

impl Solution {
    /// Records a student's actions. `end` is the time at which the goal was reached or the student
    /// stopped.
    #[must_use]
    pub fn new(exercise: &Exercise, student_actions: &[ScheduledAction], end: Tick) -> Self {
        let actions = Self::write(student_actions, exercise.setup());
        Self { start: start_digest(exercise), actions, end, former_item: None }
    }

    /// Plays an unfinished attempt a little further. Returns the solution if it reaches the goal.
    pub async fn played_to_goal(&self, exercise: &Exercise) -> Option<Self> {
        const LOOK_AHEAD: Tick = 10 * SECOND;
        let (actions, until) = (self.actions(exercise).ok()?, self.end.saturating_add(LOOK_AHEAD));
        let judgment = exercise.judge_incrementally(&actions, until).await;
        let solution = Self::new(exercise, &judgment.actions, judgment.solved_at()? + 1);
        Some(Self { former_item: self.former_item.clone(), ..solution })
    }

    /// The timed actions, in link syntax.
    pub fn entries(&self) -> impl Iterator<Item = &str> {
        self.actions.split_terminator('~')
    }

    pub(crate) fn move_to_item(&mut self, old_id: &str, new_id: &str) {
        let first_id = self.former_item.take().unwrap_or_else(|| old_id.to_owned());
        self.former_item = Some(first_id).filter(|id| id != new_id);
    }

    fn write(actions: &[ScheduledAction], setup: &Setup) -> String {
        let meta = setup.protocol.meta();
        let entry =
            |it: &ScheduledAction| format!("{}.{}", timestamp(it.at), action(&it.action, meta));
        actions.iter().map(entry).collect::<Vec<_>>().join("~")
    }

    /// Returns the actions in time order.
    ///
    /// # Errors
    /// Fails if the solution was recorded for another variant, or if an action is invalid.
    pub fn actions(&self, exercise: &Exercise) -> Result<Vec<ScheduledAction>> {
        let actions = self.parse(exercise.setup())?;
        if !self.starts_like(exercise)
            || actions.first().is_some_and(|first| first.at.tick < exercise.start)
        {
            return Err(Error::new(phrase!(
                "The solution belongs to another variant or version of the exercise."
            )));
        }
        Ok(actions)
    }

    /// False if the solution was recorded for another variant or version.
    pub(crate) fn starts_like(&self, exercise: &Exercise) -> bool {
        self.start == start_digest(exercise)
    }

    pub(crate) fn parse(&self, setup: &Setup) -> Result<Vec<ScheduledAction>> {
        if self.entries().count() > ACTIONS_MAX {
            return Err(Error::localized(|language| {
                tr!(language, "The solution has more than {max} actions.", max = ACTIONS_MAX)
            }));
        }
        let actions = self.entries().map(|entry| {
            let (time, action) = entry.split_once('.').unwrap_or_default();
            let at = parse_timestamp(time).ok_or_else(|| {
                Error::localized(|language| {
                    tr!(
                        language,
                        "The action “{entry}” has a missing or invalid timestamp.",
                        entry = excerpt(entry)
                    )
                })
            })?;
            Ok(ScheduledAction { at, action: parse_action(action, setup)? })
        });
        let mut actions = actions.collect::<Result<_>>()?;
        ScheduledAction::sort(&mut actions);
        Ok(actions)
    }
}

impl Progress {
    /// Creates the initial progress for an assignment, with no answers.
    #[must_use]
    pub fn new(copy: StudentCopy) -> Self {
        Self {
            submission: Submission::new(&copy),
            copy,
            changed_items: Vec::new(),
            replaced_revisions: BTreeSet::new(),
            earlier_answers: BTreeMap::new(),
            declined_answers: BTreeSet::new(),
            history: WorkHistory::default(),
            code: BTreeMap::new(),
        }
    }

    /// True if the student has started any item.
    pub fn has_answers(&self) -> bool {
        self.submission.answers.values().any(|answer| !answer.is_empty())
            || !self.earlier_answers.is_empty()
    }

    /// Deletes the student's details and answers. Their histories go too, so that later answers
    /// never replace these on another computer, and a backup brings these back.
    pub fn start_over(&mut self) {
        self.submission = Submission::new(&self.copy);
        self.changed_items.clear();
        self.earlier_answers.clear();
        self.forget_history();
    }

    pub(crate) fn forget_history(&mut self) {
        self.declined_answers.clear();
        self.history = WorkHistory { copy: self.history.copy.clone(), ..WorkHistory::default() };
    }

    /// True if another student has taken over this work since its versions were last recorded.
    pub(crate) fn has_changed_student(&self) -> bool {
        let current = normalize_id(&self.submission.student_id);
        let recorded = &self.history.student_id;
        self.history.has_other_submitter
            || (!current.is_empty() && !recorded.is_empty() && current != *recorded)
    }

    /// True if the student has already switched from `copy` to another version.
    pub fn has_replaced(&self, copy: &StudentCopy) -> bool {
        self.replaced_revisions.contains(&copy.revision())
    }

    /// Serializes the progress for browser storage or a file.
    #[must_use]
    pub fn write(&self) -> String {
        Document::Progress.encode(self)
    }

    /// Records that the student creates a submission at `now`, in milliseconds since 1970.
    pub fn prepare_submission(&mut self, now: u64) {
        self.history.has_other_submitter = self.has_changed_student();
        // Keep the attempts in order even if the clock was set back.
        let earliest = self.submission.created.map_or(0, |previous| previous.saturating_add(1));
        self.submission.created = Some(now.max(earliest));
        self.submission.first_created.get_or_insert(now);
    }

    /// Switches to another version of the assignment. Answers follow their questions and choices.
    /// Answers to deleted or changed items are kept, in case the items return.
    pub fn update(&mut self, copy: StudentCopy) {
        self.replaced_revisions.insert(self.copy.revision());
        self.replaced_revisions.remove(&copy.revision());
        let old = &mut self.submission;
        let mut new = Submission {
            student_id: old.student_id.clone(),
            name: old.name.clone(),
            created: old.created,
            first_created: old.first_created,
            ..Submission::new(&copy)
        };
        let changed_before = std::mem::take(&mut self.changed_items);
        // A history follows its answer to the item's new ID and to its reordered choices.
        let mut histories = std::mem::take(&mut self.history.answers);
        let mut move_history = |from: &str, old: &Answer, to: &str, new: &Answer| {
            if let Some(mut history) = histories.remove(from) {
                history.convert(old, new);
                self.history.answers.insert(to.to_owned(), history);
            }
        };
        for (item, mapped) in new.outline.iter().zip(old.map_to(&new.revision, &new.outline)) {
            let mut earlier = None;
            if !mapped.is_certain {
                earlier = self.earlier_answers.remove(&item.content_hash());
            }
            let Some((former_id, answer)) = mapped.former_id.zip(mapped.answer) else {
                new.answers.extend(earlier.map(|answer| (item.id.clone(), answer)));
                continue;
            };
            let former = old.answers.remove(&former_id).unwrap_or_default();
            if earlier.as_ref().is_none_or(|earlier| *earlier == answer) {
                move_history(&former_id, &former, &item.id, &answer);
            }
            if mapped.has_changed || changed_before.contains(&former_id) {
                self.changed_items.push(item.id.clone());
            }
            new.answers.insert(item.id.clone(), earlier.unwrap_or(answer));

            // A lab's code is safe with its step.
            let is_at_risk = !mapped.is_certain && !former.is_empty() && former.source.is_empty();
            if is_at_risk && let Some(was) = old.outline.iter().find(|was| was.id == former_id) {
                self.earlier_answers.insert(was.content_hash(), former);
            }
        }
        for (former_id, mut answer) in std::mem::take(&mut old.answers) {
            let mut id = former_id.clone();
            // An item ID cannot contain a tilde, so no item inherits this answer.
            while new.answers.contains_key(&id) || copy.items.iter().any(|item| item.id == id) {
                id.push('~');
            }
            if let Some(mut item) = old.outline.iter().find(|it| it.id == former_id).cloned() {
                item.id.clone_from(&id);
                new.outline.push(item);
            }
            let former = answer.clone();
            answer.solution.iter_mut().for_each(|it| it.move_to_item(&former_id, &id));
            move_history(&former_id, &former, &id, &answer);
            new.answers.insert(id, answer);
        }
        self.submission = new;
        self.copy = copy;
    }
}

fn start_digest(exercise: &Exercise) -> String {
    let Scenario { setup, actions, .. } = exercise.scenario(&[]);
    let actions = Solution::write(&actions, &setup);
    format!("{:08x}", digest(&(setup.seed, exercise.start, actions)) >> 32)
}

/// Normalizes a student ID for comparison. Differences in case, whitespace, character width and
/// spreadsheet number formatting are ignored, so `001234`, `1,234` and `1234.0` are equal.
pub(crate) fn normalize_id(id: &str) -> String {
    let characters = id.chars().filter(|it| !it.is_whitespace() && !it.is_control());
    let id = characters.map(to_half_width).collect::<String>().to_lowercase();
    let number = id.strip_suffix(".0").unwrap_or(&id).replace(',', "");
    let digits = Some(number.trim_start_matches('0')).filter(|it| !it.is_empty());
    digits.filter(|it| it.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or(&id).to_owned()
}
