//! Loads an assignment definition for the `link` and `grade` commands.

use quorate_assignment::{Activity, Assignment, Catalog, Error, LabStep, PublishedAssignment};
use quorate_catalog::{ClientScenario, PROTOCOLS, example, exercise_script, exercise_variants};
use quorate_core::{Language, text, tr};
use quorate_guided_labs::find_step;
use quorate_lesson::Library;

use crate::language::language;
use crate::out::warning;
use crate::{CliError, input};

pub(crate) const LIBRARY: Library = Library { protocols: PROTOCOLS, script: exercise_script };

pub(crate) const CATALOG: Catalog = Catalog {
    library: LIBRARY,
    variants: exercise_variants,
    example: |name| example(name).map(|it| (it.title(), it.try_script())),
    question: |id| ClientScenario::find(id).map(|question| question.script),
    lab: |name, language| {
        let step = find_step(name)?;
        Some(LabStep { title: step.full_title(language), starter: step.starter(language) })
    },
};

/// Reads and validates an assignment definition, and generates the variants of its exercises.
pub(crate) fn publish(file: &str) -> Result<PublishedAssignment, CliError> {
    publish_if(file, |_| Ok(()))
}

/// Like [`publish`], for an assignment that is about to be given to students.
pub(crate) fn share(file: &str) -> Result<PublishedAssignment, CliError> {
    publish_if(file, Assignment::check_id)
}

fn publish_if(
    file: &str,
    check: fn(&Assignment) -> Result<(), Error>,
) -> Result<PublishedAssignment, CliError> {
    let (name, text) = input::file(file)?;
    let assignment = Assignment::read(&text).map_err(|it| error(&it, &name))?;
    let colon = tr!(language(), ": ");
    for (index, item) in assignment.items.iter().enumerate() {
        let place = text!("Item {number}: ", number = index + 1).render(language());
        for note in item.content.warnings(&CATALOG) {
            warning(&format!("{name}{colon}{place}{}", note.render(language())));
        }
    }
    let published = assignment.publish(&CATALOG);
    let checked = published.and_then(|published| check(&assignment).map(|()| published));
    checked.map_err(|cause| error(&cause, &name))
}

/// Converts an assignment error into a CLI error that refers to `file`.
pub(crate) fn error(error: &Error, file: &str) -> CliError {
    CliError::new(error.render(language())).at(file)
}

/// Returns one note per exercise. Each note gives the number of variants and how likely a solution
/// copied from another student is to fail.
pub(crate) fn describe_variants(
    published: &PublishedAssignment,
    language: Language,
) -> Result<Vec<String>, CliError> {
    let tasks = published.student_copy().tasks("", &CATALOG, language);
    let tasks = tasks.map_err(|error| CliError::new(error.render(language)))?;
    let is_exercise = |item: &usize| matches!(tasks[*item].activity, Some(Activity::Exercise(_)));
    let notes = (0..tasks.len()).filter(is_exercise).map(|item| match published.variants(item) {
        Some(summary) => {
            let percent = u16::from(summary.copy_failure_percent);
            text!(
                "item {item} has {count} variant; a solution copied from a classmate fails for \
                 about {percent}% of students"
                    | "item {item} has {count} variants; a solution copied from a classmate fails \
                       for about {percent}% of students",
                item = item + 1,
                count = summary.count
            )
        }
        None => text!("item {item} is the same for all students", item = item + 1),
    });
    Ok(notes.map(|note| note.render(language)).collect())
}
