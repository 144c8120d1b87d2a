//! Grades student submissions.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter::Enumerate;
use std::rc::Rc;

use quorate_proto::{Language, Phrase, Tick};
use quorate_scenario::{Scenario, decode};
use quorate_sim::World;

use super::copies::{Attempt, PlagiarismDetector, Timing};
use super::judge::Rejection;
use super::sheet::SheetEntry;
use super::submission::{Assignment, AssignmentKey, Library, Submission};

/// The result for one submission.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Outcome {
    /// The goal was reached within the limits. For a quiz, all answers are correct.
    Solved,
    /// The submission was graded and failed.
    NotSolved,
    /// The submission cannot be graded, for example because the link is missing, malformed or for a
    /// different exercise.
    #[default]
    Ungradable,
}

impl Outcome {
    /// The display name.
    #[must_use]
    pub fn label(self) -> &'static Phrase<0> {
        match self {
            Self::Solved => &SOLVED,
            Self::NotSolved => &NOT_SOLVED,
            Self::Ungradable => &UNCLEAR,
        }
    }
}

/// A row in the results table.
#[derive(Clone, Default)]
pub struct Grade {
    /// The 1-based line number in the class list.
    pub line: usize,
    /// The student's name. It comes from the name columns if possible, then from the link, and
    /// otherwise from the text next to the link.
    pub name: String,
    /// The student name embedded in the link.
    pub name_in_link: String,
    /// The ID of a built-in exercise, or the title of a custom exercise.
    pub exercise: String,
    /// The result.
    pub outcome: Outcome,
    /// The reason for failure, or empty if the exercise was solved.
    pub reason: String,
    /// The number of actions that the student performed, if the submission was replayed.
    pub actions: Option<usize>,
    /// The number of actions in the shortest known solution.
    pub best_action_count: Option<u16>,
    /// The time at which the goal was reached.
    pub solved_at: Option<Tick>,
    /// The number of correct answers.
    pub correct_answers: usize,
    /// The number of questions.
    pub questions: usize,
    /// The line number of the first solution that is identical to this one. This is not evidence of
    /// plagiarism, because many students find the same short solution.
    pub same_as: Option<usize>,
    /// The line number of another solution that is suspiciously similar to this solution.
    pub copy_of: Option<usize>,
    /// The submitted scenario, if the link is valid.
    pub scenario: Option<Scenario>,
    /// The simulation state at the end of the replay.
    pub world: Option<World>,
    /// The cells of the input row.
    pub cells: Rc<[String]>,
}

impl Grade {
    /// Returns 1 if the exercise is solved and 0 if it is not, or `None` if the submission cannot
    /// be graded.
    #[must_use]
    pub const fn score(&self) -> Option<u8> {
        match self.outcome {
            Outcome::Solved => Some(1),
            Outcome::NotSolved => Some(0),
            Outcome::Ungradable => None,
        }
    }
}

/// An iterator that grades one entry of a class list at a time.
pub struct Grader {
    entries: Enumerate<std::vec::IntoIter<SheetEntry>>,
    /// The line number of each entry.
    lines: Vec<usize>,
    /// The plagiarism detector, which identifies each solution by its entry index.
    plagiarism_detector: PlagiarismDetector,
    library: Library,
    language: Language,
    /// The instructor's reference assignment.
    reference: Option<Assignment>,
    /// The custom assignments found in the class list. Used only if there is no reference
    /// assignment.
    versions: AssignmentVersions,
    /// Maps each solution's trace digest to the line of its first occurrence.
    solutions: BTreeMap<u64, usize>,
}

/// The distinct custom assignments in a class list.
#[derive(Default)]
struct AssignmentVersions {
    /// The number of links that contain each assignment.
    link_counts: BTreeMap<AssignmentKey, usize>,
    /// The distinct assignments for each title, most frequent first.
    by_title: BTreeMap<String, Vec<AssignmentKey>>,
}

impl AssignmentVersions {
    fn count(assignments: impl Iterator<Item = Assignment>) -> Self {
        let Self { mut link_counts, mut by_title } = Self::default();
        for assignment in assignments {
            let identity = assignment.identity();
            let count = link_counts.entry(identity.clone()).or_default();
            if *count == 0 {
                by_title.entry(assignment.title().to_owned()).or_default().push(identity);
            }
            *count += 1;
        }
        for versions in by_title.values_mut() {
            versions.sort_by_key(|identity| Reverse(link_counts.get(identity).copied()));
        }
        Self { link_counts, by_title }
    }
}

impl Grader {
    /// Creates a grader. If `reference` is provided, only solutions to that assignment are
    /// accepted.
    #[must_use]
    pub fn new(
        entries: Vec<SheetEntry>,
        reference: Option<Assignment>,
        library: Library,
        language: Language,
    ) -> Self {
        let mut plagiarism_detector = PlagiarismDetector::default();
        let assignments = entries.iter().enumerate().filter_map(|(index, entry)| {
            let scenario = decode(&entry.link, library.protocols).ok()?.scenario;
            let submitted = library.resolve_assignment(&scenario, language).ok()?;
            if let Some(exercise) = &reference.as_ref().unwrap_or(&submitted).exercise {
                let name = student_name(entry, &Submission::read(&scenario.annotations).name);
                let student = if name.is_empty() { entry.line.to_string() } else { name };
                let actions = exercise.student_actions(&scenario.actions);
                plagiarism_detector.add(index, Attempt::new(&student, exercise, actions));
            }
            Some(submitted).filter(|it| reference.is_none() && it.id.is_none() && it.has_task())
        });
        let versions = AssignmentVersions::count(assignments);
        Self {
            lines: entries.iter().map(|entry| entry.line).collect(),
            entries: entries.into_iter().enumerate(),
            plagiarism_detector,
            library,
            language,
            reference,
            versions,
            solutions: BTreeMap::new(),
        }
    }

    /// True if any submission is graded against a goal from its own link, which the student could
    /// have edited.
    #[must_use]
    pub fn trusts_links(&self) -> bool {
        !self.versions.link_counts.is_empty()
    }

    /// True if the assignment's title is ambiguous. This happens if a built-in exercise has the
    /// same title, or if another assignment with that title was submitted at least as often.
    fn is_ambiguous(&self, submitted: &Assignment) -> bool {
        let (AssignmentVersions { link_counts, by_title }, identity) =
            (&self.versions, submitted.identity());
        let Some(link_count) = link_counts.get(&identity) else { return false };
        let other_version =
            by_title.get(submitted.title()).into_iter().flatten().find(|it| **it != identity);
        (self.library.script)(submitted.title(), self.language).is_some()
            || other_version
                .is_some_and(|other_version| link_counts.get(other_version) >= Some(link_count))
    }

    /// Grades a link and fills in as many fields of `grade` as possible. Returns the timings of the
    /// student's actions, or an error message if the link cannot be graded.
    fn grade_link(&self, link: &str, grade: &mut Grade) -> Result<Vec<Timing>, String> {
        let language = self.language;
        let unclear = |reason: &Phrase<0>| Err(reason.as_str(language).to_owned());
        let invalid_link = |error: String| format!("{}{error}", INVALID_LINK.as_str(language));
        if link.is_empty() {
            return unclear(&NO_LINK);
        }
        let decoded = decode(link, self.library.protocols);
        let scenario = decoded.map_err(|error| invalid_link(error.render(language)))?.scenario;
        let scenario = &*grade.scenario.insert(scenario);
        let submission = Submission::read(&scenario.annotations);
        grade.name_in_link.clone_from(&submission.name);
        let Some(end) = scenario.end else { return unclear(&TRUNCATED) };
        let submitted = self.library.resolve_assignment(scenario, language);
        let submitted = submitted.map_err(|error| invalid_link(error.render(language)))?;
        let assignment = self.reference.as_ref().unwrap_or(&submitted);
        let effective = if submitted.has_task() { &submitted } else { assignment };
        grade.exercise = effective.id.as_deref().unwrap_or(effective.title()).to_owned();
        if !assignment.has_task() {
            return unclear(&NO_EXERCISE);
        } else if self.reference.is_some() && effective.identity() != assignment.identity() {
            return unclear(if submitted.title() == assignment.title() {
                &ASSIGNMENT_MODIFIED
            } else {
                &OTHER_EXERCISE
            });
        } else if submitted.id.is_none() && self.is_ambiguous(&submitted) {
            return unclear(&AMBIGUOUS);
        }
        let answer_results = submission.check_answers(&assignment.lesson);
        grade.questions = answer_results.len();
        grade.correct_answers = answer_results.iter().filter(|mark| **mark == Some(true)).count();
        let mut timings = Vec::new();
        let reason = match &assignment.exercise {
            Some(exercise) if !exercise.matches_initial_state(scenario) => {
                return unclear(&START_MISMATCH);
            }
            Some(exercise) => {
                let judgment =
                    exercise.judge(exercise.student_actions(&scenario.actions), end.tick);
                let reason = exercise.rejection_message(&judgment, language);
                if judgment.rejection.as_ref().is_some_and(Rejection::is_inconclusive) {
                    return Err(reason.unwrap_or_default());
                }
                grade.actions = Some(judgment.actions.len());
                grade.best_action_count = exercise.authored_goal.best_action_count;
                grade.solved_at = judgment.solved_at();
                grade.world = Some(judgment.world);
                timings = judgment.timings;
                reason
            }
            None => answer_results.iter().zip(1_usize..).find_map(|(mark, number)| match mark {
                Some(true) => None,
                Some(false) => Some(WRONG_ANSWER.with([number.into()]).render(language)),
                None => Some(NO_ANSWER.with([number.into()]).render(language)),
            }),
        };
        grade.outcome = if reason.is_some() { Outcome::NotSolved } else { Outcome::Solved };
        grade.reason = reason.unwrap_or_default();
        Ok(timings)
    }
}

impl Iterator for Grader {
    type Item = Grade;

    fn next(&mut self) -> Option<Grade> {
        let (index, entry) = self.entries.next()?;
        let cells = Rc::clone(&entry.cells);
        let mut grade = Grade { line: entry.line, cells, ..Grade::default() };
        match self.grade_link(&entry.link, &mut grade) {
            Ok(timings) => {
                let other = self.plagiarism_detector.find_match(index, &timings);
                grade.copy_of = other.and_then(|other| self.lines.get(other).copied());
            }
            Err(reason) => grade.reason = reason,
        }
        grade.name = student_name(&entry, &grade.name_in_link);
        if let Some(world) = grade.world.as_ref().filter(|_| grade.outcome == Outcome::Solved) {
            grade.same_as = self.solutions.get(&world.digest()).copied();
            self.solutions.entry(world.digest()).or_insert(grade.line);
        }
        Some(grade)
    }
}

fn student_name(entry: &SheetEntry, name_in_link: &str) -> String {
    let names = [&entry.name, name_in_link, &entry.other_text];
    names.into_iter().find(|name| !name.is_empty()).unwrap_or_default().to_owned()
}

quorate_proto::phrases! {
    SOLVED = "Solved", "已完成";
    NOT_SOLVED = "Not solved", "未完成";
    UNCLEAR = "Unclear", "无法判定";
    NO_LINK = "This line has no link.", "这一行没有链接。";
    INVALID_LINK = "Invalid link: ", "链接无效：";
    TRUNCATED = "The link is truncated.", "链接不完整，末尾被截断。";
    NO_EXERCISE = "The link has a scenario but no exercise.", "链接中只有场景，不包含练习。";
    OTHER_EXERCISE = "The link belongs to another exercise.", "这个链接属于另一道练习。";
    ASSIGNMENT_MODIFIED =
        "The initial state, goal, limits or questions in the link were changed.",
        "链接中的初始状态、目标、限制或问题被改动过。";
    AMBIGUOUS =
        "Another exercise has the same title. Provide the exercise's original link to grade this \
         submission.",
        "另有一道同名的练习。请提供练习的原始链接，以便评分。";
    START_MISMATCH =
        "The link's settings or initial actions do not match the exercise.",
        "链接中的设置或初始操作与练习不一致。";
    WRONG_ANSWER(number) = "The answer to question {number} is wrong.", "第 {number} 题答错了。";
    NO_ANSWER(number) = "Question {number} was not answered.", "第 {number} 题没有作答。";
}
