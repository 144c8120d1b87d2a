//! The two parts of a submitted link: the instructor's assignment, and the student's name and
//! answers.

use quorate_core::{AnyProtocol, Language, Tick, phrase, text};
use quorate_scenario::{Annotation, ErrorDetail, Keyword, Scenario, decode};
use quorate_simulator::{ScheduledAction, Timestamp};

use super::judge::Exercise;
use crate::condition::ConditionError;
use crate::content::LessonContent;
use crate::lesson::Lesson;

/// The protocols and built-in exercises that links can refer to.
#[derive(Clone, Copy)]
pub struct Library {
    /// The available protocols.
    pub protocols: &'static [&'static dyn AnyProtocol],
    /// Looks up the script of a built-in exercise by ID.
    pub script: fn(&str, Language) -> Option<String>,
}

/// The part of a link that is the same for all students.
#[derive(Clone, PartialEq, Debug)]
pub struct Assignment {
    /// The ID, if this is a built-in exercise.
    pub id: Option<String>,
    /// The lesson that contains the instructions and questions.
    pub lesson: LessonContent,
    /// The exercise, if the last step has a goal.
    pub exercise: Option<Exercise>,
    scenario: Scenario,
}

/// The parts of an assignment that determine which solutions are accepted.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct AssignmentKey {
    /// The choices for each question, as (text, is correct) pairs.
    choices: Vec<Vec<(String, bool)>>,
    exercise: Option<Vec<String>>,
}

/// A student's name and answers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Submission {
    /// The student's name, or an empty string if no name was entered.
    pub name: String,
    /// The index of the chosen answer for each question.
    pub answers: Vec<Option<usize>>,
}

impl Library {
    /// Loads a built-in exercise by ID.
    ///
    /// # Errors
    /// Fails if the ID is unknown.
    pub fn builtin(&self, id: &str, language: Language) -> Result<Assignment, ConditionError> {
        let unknown = || {
            ConditionError::new(
                ErrorDetail::unknown(
                    phrase!("exercise"),
                    text!("use the name of a built-in exercise"),
                ),
                id,
            )
        };
        let script = (self.script)(id, language).ok_or_else(unknown)?;
        let decoded = decode(&script, self.protocols)
            .map_err(|error| ConditionError::new(error.problem, &error.found))?;
        let mut assignment = Assignment::from_scenario(&decoded.scenario)?;
        assignment.id = Some(id.to_owned());
        // Links name a built-in exercise by its ID, and must not fix the language of its title.
        assignment.lesson.title = assignment.scenario.title.take().unwrap_or_default().into();
        Ok(assignment)
    }

    /// Returns the assignment that a scenario references or embeds.
    ///
    /// # Errors
    /// Returns an error for the first invalid annotation.
    pub fn resolve_assignment(
        &self,
        scenario: &Scenario,
        language: Language,
    ) -> Result<Assignment, ConditionError> {
        match annotation_text(&scenario.annotations, Keyword::Exercise) {
            Some(id) => self.builtin(id, language),
            None => Assignment::from_scenario(scenario),
        }
    }
}

impl Assignment {
    fn from_scenario(scenario: &Scenario) -> Result<Self, ConditionError> {
        let lesson = LessonContent::read(scenario)?;
        lesson.check()?;
        Lesson::new(&lesson, scenario)?.iter().try_for_each(Lesson::check_tasks)?;
        let exercise =
            lesson.goal().map(|(step, goal)| Exercise::new(scenario, step.at.tick, goal));
        Ok(Self { id: None, exercise: exercise.transpose()?, lesson, scenario: scenario.clone() })
    }

    /// True if there is a goal or a question.
    #[must_use]
    pub fn has_task(&self) -> bool {
        self.exercise.is_some() || self.lesson.questions().next().is_some()
    }

    /// True if the questions are asked at different times of the run.
    #[must_use]
    pub fn follows_run(&self) -> bool {
        let steps = &self.lesson.steps;
        self.exercise.is_none() && steps.iter().any(|step| step.at != steps[0].at)
    }

    /// Returns the lesson's title or the heading of the goal step. If both are empty, falls back to
    /// other text from the lesson.
    #[must_use]
    pub fn title(&self) -> &str {
        if !self.lesson.title.is_empty() {
            return &self.lesson.title;
        }
        let goal = self.lesson.goal().into_iter();
        let texts = goal.flat_map(|(step, goal)| [&*step.heading, &step.text, &goal.condition]);
        let texts = texts.chain(self.lesson.steps.iter().map(|step| &*step.heading));
        let mut texts = texts.chain(self.lesson.questions().map(|question| &*question.text));
        texts.find(|text| !text.is_empty()).unwrap_or_default()
    }

    /// Returns a comparison key. Assignments with equal keys accept the same solutions. The key
    /// excludes headings, hints and explanations, so editing them does not invalidate submitted
    /// links.
    #[must_use]
    pub fn identity(&self) -> AssignmentKey {
        let questions = self.lesson.questions().map(|question| question.choices.iter());
        let choices =
            questions.map(|it| it.map(|it| (it.text.to_string(), it.is_correct)).collect());
        AssignmentKey {
            choices: choices.collect(),
            exercise: self.exercise.as_ref().map(Exercise::identity),
        }
    }

    /// Returns the scenario to distribute to students.
    #[must_use]
    pub fn handout(&self) -> Scenario {
        self.with_submission(&Submission::default(), &[], 0)
    }

    /// Builds the scenario to submit, with the student's name, answers and actions. The scenario
    /// runs at least long enough to include `tick` and the lesson's last step. A built-in exercise
    /// is referenced by ID to keep the link short.
    #[must_use]
    pub fn with_submission(
        &self,
        submission: &Submission,
        student_actions: &[ScheduledAction],
        tick: Tick,
    ) -> Scenario {
        let run = self.exercise.as_ref().map(|exercise| exercise.scenario(student_actions));
        let mut scenario = run.unwrap_or_else(|| self.scenario.clone());
        scenario.title.clone_from(&self.scenario.title);
        scenario.annotations = match &self.id {
            Some(id) => Vec::from_iter(Annotation::with_keyword(
                Keyword::Exercise,
                Timestamp::default(),
                id,
            )),
            None => self.lesson.annotations(),
        };
        submission.write(&mut scenario.annotations);
        let after = Timestamp::at(tick.saturating_add(1).min(quorate_scenario::limits::TIME_MAX));
        let last = self.lesson.steps.last().map(|step| step.at);
        scenario.end = scenario.end.max(last).max((tick > 0).then_some(after));
        scenario.sort();
        scenario
    }
}

impl Submission {
    /// Reads the name and answers from annotations. Each answer is one digit, and 0 means
    /// unanswered.
    #[must_use]
    pub fn read(annotations: &[Annotation]) -> Self {
        let digits = annotation_text(annotations, Keyword::Answers).unwrap_or_default().chars();
        let digits = digits.filter_map(|digit| digit.to_digit(10));
        Self {
            name: annotation_text(annotations, Keyword::By).unwrap_or_default().to_owned(),
            answers: digits.map(|digit| (digit as usize).checked_sub(1)).collect(),
        }
    }

    /// Replaces the name and answers in the annotations.
    pub fn write(&self, annotations: &mut Vec<Annotation>) {
        annotations
            .retain(|annotation| !matches!(annotation.keyword, Keyword::By | Keyword::Answers));
        let digits = self.answers.iter().map(|it| it.map_or(0, |chosen| chosen + 1).to_string());
        annotations.extend(Annotation::with_keyword(Keyword::By, Timestamp::default(), &self.name));
        annotations.extend(Annotation::with_keyword(
            Keyword::Answers,
            Timestamp::default(),
            &digits.collect::<String>(),
        ));
    }

    /// Returns the chosen answer to the question at this index.
    #[must_use]
    pub fn answer(&self, question: usize) -> Option<usize> {
        *self.answers.get(question)?
    }

    /// Checks each answer for correctness. An unanswered question yields `None`.
    #[must_use]
    pub fn check_answers(&self, lesson: &LessonContent) -> Vec<Option<bool>> {
        let questions = lesson.questions().enumerate();
        questions.map(|(index, it)| Some(it.choices.get(self.answer(index)?)?.is_correct)).collect()
    }
}

fn annotation_text(annotations: &[Annotation], keyword: Keyword) -> Option<&str> {
    annotations
        .iter()
        .find(|annotation| annotation.keyword == keyword)
        .map(|annotation| annotation.text.as_str())
}
