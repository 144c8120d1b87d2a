//! Checks that every example has a lesson and that every step of the lesson is reached, whether or
//! not the user performs the actions that it asks for.

use quorate_builtin_lessons::{CatalogExample, examples_of};
use quorate_core::AnyProtocol;
use quorate_lesson::{Lesson, LessonPlayer, LessonPrompt};
use quorate_scenario::Scenario;

use crate::common::{Failures, parse};

pub fn every_lesson_step_triggers(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    for example in examples_of(protocol.meta().id) {
        check(example.id, example, &parse(protocol, example.script()), &mut failures);
    }
    failures.report();
}

pub fn check(name: &str, example: CatalogExample, scenario: &Scenario, failures: &mut Failures) {
    let lesson = match Lesson::new(example.lesson(), scenario) {
        Err(error) => return failures.add(format!("{name}: {error}")),
        Ok(None) => return failures.add(format!("{name}: has no lesson")),
        Ok(Some(lesson)) => lesson,
    };
    for (index, step) in example.lesson().steps.iter().enumerate() {
        let is_performable = !matches!(step.prompt, Some(LessonPrompt::Task(_)))
            || lesson.requested_action(index).is_some();
        failures.check(is_performable, || {
            format!("{name}: {:?} is not an action that the user can perform", step.when)
        });
    }
    let has_question = example
        .lesson()
        .steps
        .iter()
        .any(|step| matches!(step.prompt, Some(LessonPrompt::Question(_))));
    failures.check(has_question, || format!("{name}: has no quiz question"));
    for performs_actions in [false, true] {
        let reached_steps =
            LessonPlayer::from_scenario(&lesson, scenario, performs_actions).count();
        if let Some(step) = example.lesson().steps.get(reached_steps) {
            let mode = if performs_actions { "with user actions" } else { "without user actions" };
            let number = reached_steps + 1;
            failures.add(format!(
                "{name}: step {number} ({:?}) is never reached {mode}; its condition is {:?}",
                step.id, step.when
            ));
        }
    }
}
