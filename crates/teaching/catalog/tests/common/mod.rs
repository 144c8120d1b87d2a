//! Helpers for running scenarios and collecting failures.

use quorate_catalog::{CatalogExample, PROTOCOLS, exercise_script, exercises};
pub(crate) use quorate_conformance::common::{Failures, end_time, run_scenario};
use quorate_core::Language::English;
use quorate_lesson::{Lesson, Library};
use quorate_scenario::{Scenario, decode};

pub(crate) const LIBRARY: Library = Library { protocols: PROTOCOLS, script: exercise_script };

/// The name, lesson and scenario of these examples, and of the quizzes that play as lessons.
pub(crate) fn lessons_and_quizzes(
    examples: impl Iterator<Item = CatalogExample>,
) -> Vec<(String, Lesson, Scenario)> {
    let mut all = Vec::new();
    for example in examples {
        let name = example.name();
        let scenario = decode(example.script(), PROTOCOLS).expect(&name).scenario;
        let lesson = Lesson::new(example.lesson(), &scenario).expect(&name).expect(&name);
        all.push((name, lesson, scenario));
    }
    for builtin in exercises().filter(|builtin| builtin.is_quiz()) {
        let quiz = LIBRARY.builtin(builtin.id, English).expect(builtin.id);
        if !quiz.follows_run() {
            continue;
        }
        let scenario = quiz.handout();
        let name = format!("exercise/{}", builtin.id);
        let lesson = Lesson::new(&quiz.lesson, &scenario).expect(&name).expect(&name);
        all.push((name, lesson, scenario));
    }
    all
}

/// Parses a built-in script. Any warning is recorded as a failure.
pub(crate) fn scenario(name: &str, text: &str, failures: &mut Failures) -> Option<Scenario> {
    quorate_catalog::install();
    match decode(text, PROTOCOLS) {
        Ok(decoded) => {
            let warnings = &decoded.warnings;
            failures.check(warnings.is_empty(), || format!("{name}: {warnings:?}"));
            Some(decoded.scenario)
        }
        Err(error) => {
            failures.add(format!("{name}: {}", error.render(English)));
            None
        }
    }
}
