//! Checks that every example has a lesson and that every step of the lesson is reached, whether or
//! not the user performs the actions that it asks for.

use quorate_catalog::examples;
use quorate_core::{Example, Language, LessonPrompt};
use quorate_lesson::{Condition, Lesson, LessonPlayer};
use quorate_simulator::Setup;

use crate::common::{Failures, scenario};

#[test]
fn every_lesson_step_triggers() {
    let mut failures = Failures::default();
    for example in examples() {
        check(&example.name(), example.example, &mut failures);
    }
    failures.report();
}

fn check(name: &str, example: &'static Example, failures: &mut Failures) {
    let Some(scenario) = scenario(name, example.script, failures) else { return };
    let lesson = match Lesson::from_example(example, &scenario) {
        Err(error) => return failures.add(format!("{name}: {error}")),
        Ok(None) => return failures.add(format!("{name}: has no lesson")),
        Ok(Some(lesson)) => lesson,
    };
    for (index, step) in example.steps.iter().enumerate() {
        let is_performable = !matches!(step.prompt, Some(LessonPrompt::Task(_)))
            || lesson.requested_action(index).is_some();
        failures.check(is_performable, || {
            format!("{name}: {:?} is not an action that the user can perform", step.trigger)
        });
    }
    let has_question =
        example.steps.iter().any(|step| matches!(step.prompt, Some(LessonPrompt::Question { .. })));
    failures.check(has_question, || format!("{name}: has no quiz question"));
    for performs_actions in [false, true] {
        let reached_steps =
            LessonPlayer::from_scenario(&lesson, &scenario, performs_actions).count();
        if let Some(step) = example.steps.get(reached_steps) {
            let mode = if performs_actions { "with user actions" } else { "without user actions" };
            let number = reached_steps + 1;
            failures.add(format!(
                "{name}: step {number} ({:?}) is never reached {mode}; its condition is {:?}",
                step.id, step.trigger
            ));
        }
    }
}

#[test]
fn invalid_condition_reports_expected_input() {
    let setup = Setup::new(quorate_catalog::DEFAULT_PROTOCOL, 1);
    let meta = setup.protocol.meta();
    let (rule, role) = (meta.rules[0].id, meta.roles[0].id);
    for valid in [
        rule,
        &format!("C {rule}"),
        &format!("C {role}"),
        &format!("2 {role} and X answered 1"),
        "at 400",
        "X told 5 and X told nothing",
        "ElectionSafety violated",
        "A at 400",
        "3 have committed SET x 3",
        "crash AC",
        "cut AB-CDE",
        "heal",
        "X L S5",
    ] {
        assert_eq!(Condition::parse(valid, &setup).map(|_| ()), Ok(()), "{valid}");
    }
    for (invalid, expected) in [
        ("", "missing condition"),
        ("foo", "invalid condition “foo”; conditions look like"),
        ("2 king", "unknown role “king”; use one of: "),
        ("2 leaders", "did you mean “leader”?"),
        ("X answered two", "end it with a number"),
        ("X told much", "specify a number or “nothing”"),
        ("Peace violated", "unknown property “Peace”"),
        ("at noon", "a time in milliseconds"),
        ("C SINGS", "unknown rule “SINGS”"),
        ("SINGS", "unknown rule “SINGS”"),
        ("2 have", "an operation such as SET x 3"),
        ("2 have SETT x 3", "an operation such as SET x 3"),
        ("9 leader", "a number from 1 to 5"),
        ("K crashes", "unknown node “K”"),
        ("crsh A", "did you mean “crash”?"),
        ("crash K", "the nodes are A to E"),
        ("SINGS LOUD", "unknown client"),
    ] {
        let error = Condition::parse(&format!("at 1 and {invalid}"), &setup).expect_err(invalid);
        assert!(error.to_string().contains(expected), "{invalid:?}: {error}");
        let chinese = error.render(Language::Chinese);
        assert!(chinese.contains('；') && chinese.contains(&error.clause), "{chinese}");
    }
}
