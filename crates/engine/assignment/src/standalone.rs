//! Treats a standalone exercise as an assignment with one item.

use quorate_proto::Language;
use quorate_scenario::decode;

use crate::Material;
use crate::assignment::{Assignment, Content};
use crate::catalog::{Catalog, EXERCISE_GROUP, ResolvedSource};
use crate::error::{Error, Result, excerpt};
use crate::question::Response;
use crate::student_copy::{StudentCopy, digest};
use crate::submission::{Answer, Solution, Submission};

/// The start of the ID of an assignment that wraps a standalone exercise.
const ID_PREFIX: &str = "standalone-exercise:";

impl Assignment {
    /// Creates the assignment whose submissions are the links to solutions of `exercise`.
    #[must_use]
    pub fn standalone(exercise: &Material) -> Self {
        let source = match &exercise.id {
            Some(id) => format!("{EXERCISE_GROUP}{id}"),
            None => quorate_scenario::script(&exercise.handout()),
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

/// Converts a link to a submission. The link has a name, but no student ID or creation time.
pub(crate) fn read_link(
    link: &str,
    reference: &Material,
    copy: &StudentCopy,
    catalog: &Catalog,
) -> Result<Submission> {
    let scenario = decode(link, catalog.library.protocols)?.scenario;
    let end = scenario.end.ok_or_else(|| Error::new(&TRUNCATED))?;
    let submitted = catalog.library.resolve_assignment(&scenario, Language::default())?;
    let exercise = reference.exercise.as_ref();
    if (submitted.has_task() && !submitted.accepts_same_solutions(reference))
        || exercise.is_some_and(|it| !it.matches_initial_state(&scenario))
    {
        return Err(Error::new(&OTHER_EXERCISE));
    }
    let signature = quorate_story::Submission::read(&scenario.annotations);
    let responses = signature.answers.iter().map(|it| Response::Choices(Vec::from_iter(*it)));
    let answer = Answer {
        solution: exercise
            .map(|it| Solution::new(it, it.student_actions(&scenario.actions), end.tick)),
        responses: responses.collect(),
        ..Answer::default()
    };
    let answers = copy.items.first().map(|item| (item.id.clone(), answer)).into_iter().collect();
    Ok(Submission { name: signature.name, answers, ..Submission::new(copy) })
}

quorate_proto::phrases! {
    TRUNCATED = "The link is truncated.", "链接不完整，末尾被截断。";
    OTHER_EXERCISE =
        "The link belongs to another exercise, or its initial state, goal or limits were changed.",
        "链接属于另一道练习，或其中的初始状态、目标、限制被改动过。";
}
