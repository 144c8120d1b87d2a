//! Treats a standalone exercise as an assignment with one item.

use quorate_core::{Language, Tick, phrase, tr};
use quorate_scenario::{Scenario, decode};

use crate::Material;
use crate::assignment::{Assignment, Content};
use crate::catalog::{Catalog, EXERCISE_GROUP, ResolvedSource};
use crate::error::{Error, Result, excerpt};
use crate::question::Response;
use crate::student_copy::{StudentCopy, digest};
use crate::submission::{Answer, Solution, Submission};

/// The start of the ID of an assignment that wraps a standalone exercise.
pub(crate) const ID_PREFIX: &str = "standalone-exercise:";

impl Assignment {
    /// Creates the assignment whose submissions are the links to solutions of `exercise`.
    #[must_use]
    pub fn standalone(exercise: &Material) -> Self {
        let source = match &exercise.id {
            Some(id) => format!("{EXERCISE_GROUP}{id}"),
            None => quorate_scenario::stable_script(&exercise.handout()),
        };
        let mut assignment = Self {
            id: format!("{ID_PREFIX}{:016x}", digest(&source)),
            title: excerpt(exercise.title()),
            variants: false,
            ..Self::default()
        };
        assignment.push(Content::Exercise { source, solution: String::new() });
        assignment
    }

    /// Returns the exercise if the assignment was created by [`Self::standalone`].
    pub(crate) fn standalone_exercise(&self, catalog: &Catalog) -> Option<Material> {
        let item = self.items.first().filter(|_| self.id.starts_with(ID_PREFIX))?;
        let Content::Exercise { source, .. } = &item.content else { return None };
        match catalog.resolve(source).ok()? {
            ResolvedSource::Exercise(id) => catalog.library.builtin(&id, Language::default()).ok(),
            ResolvedSource::Custom(material, _) => Some(*material),
            ResolvedSource::Example(_) => None,
        }
    }
}

/// A link to a solution. It has a name, but no student ID or creation time.
pub(crate) struct SolutionLink<'a> {
    scenario: &'a Scenario,
    end: Tick,
    /// The exercise that the link names or embeds. The student may have edited it.
    pub(crate) claimed: Material,
}

impl<'a> SolutionLink<'a> {
    pub(crate) fn new(
        scenario: &'a Scenario,
        catalog: &Catalog,
        language: Language,
    ) -> Result<Self> {
        let end = scenario.end.ok_or_else(|| Error::new(phrase!("The link is truncated.")))?.tick;
        let claimed = catalog.library.resolve_assignment(scenario, language).map_err(invalid)?;
        Ok(Self { scenario, end, claimed })
    }

    /// True if the link is an attempt at `reference`, although the student may have edited it.
    pub(crate) fn is_for(&self, reference: &Material) -> bool {
        if self.claimed.has_task() {
            return self.claimed.identity() == reference.identity()
                || self.claimed.title() == reference.title();
        }
        reference.exercise.as_ref().is_some_and(|it| it.matches_initial_state(self.scenario))
    }

    /// Converts the link to a submission for `copy`, the assignment that wraps `reference`.
    pub(crate) fn to_submission(
        &self,
        reference: &Material,
        copy: &StudentCopy,
    ) -> Result<Submission> {
        let Self { scenario, end, claimed } = self;
        if claimed.has_task() && claimed.identity() != reference.identity() {
            let is_modified = claimed.title() == reference.title();
            return Err(Error::new(if is_modified {
                phrase!("The initial state, goal, limits or questions in the link were changed.")
            } else {
                phrase!("The link belongs to another exercise.")
            }));
        }
        let exercise = reference.exercise.as_ref();
        if exercise.is_some_and(|it| !it.matches_initial_state(scenario)) {
            return Err(Error::new(phrase!(
                "The link's settings or initial actions do not match the exercise."
            )));
        }
        let signature = quorate_lesson::Submission::read(&scenario.annotations);
        let responses = signature.answers.iter().map(|it| Response::Choices(Vec::from_iter(*it)));
        let answer = Answer {
            solution: exercise
                .map(|it| Solution::new(it, it.student_actions(&scenario.actions), *end)),
            responses: responses.collect(),
            ..Answer::default()
        };
        let answers =
            copy.items.first().map(|item| (item.id.clone(), answer)).into_iter().collect();
        Ok(Submission { name: signature.name, answers, ..Submission::new(copy) })
    }
}

pub(crate) fn decode_link(link: &str, catalog: &Catalog) -> Result<Scenario> {
    Ok(decode(link, catalog.library.protocols).map_err(invalid)?.scenario)
}

fn invalid(cause: impl Into<Error>) -> Error {
    let cause = cause.into();
    Error::localized(|language| [tr!(language, "Invalid link: "), cause.message(language)].concat())
}
