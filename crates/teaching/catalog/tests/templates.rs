//! Tests the templates and their lessons. `topics` tests the topics themselves.

use std::ops::Range;

use quorate_catalog::{Template, find_template, templates};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Argument, Language};
use quorate_lesson::{Lesson, LessonContent, LessonPlayer, Library, Rejection};
use quorate_random_testing::Search;
use quorate_scenario::{Annotation, Keyword, Scenario, decode, link, parse_action};
use quorate_simulator::{
    FaultIntensity, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp,
};
use quorate_test_tiers::seeds;

/// The line that the starter's lesson invites the user to delete.
const SUGGESTED_DELETION: &str = "    this.role = \"idle\";\n";

fn templates_in_all_languages() -> impl Iterator<Item = (Template, Language)> {
    templates().flat_map(|template| Language::ALL.map(|language| (template, language)))
}

fn scenario(template: Template, language: Language) -> Scenario {
    template.scenario(language).expect(template.id)
}

/// Returns the properties that a scenario violates, including violations after the last lesson
/// step.
fn violated_properties(scenario: &Scenario) -> Vec<&'static str> {
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(Timestamp::at(6 * SECOND), u64::MAX, &mut Record::default());
    let verdicts = run.world().verdicts().iter();
    verdicts.filter(|it| it.status == PropertyStatus::Violated).map(|it| it.property.id).collect()
}

/// Returns the seed and the violated property of each failing random run.
fn random_violations(code: &str, seeds: Range<u64>) -> impl Iterator<Item = (u64, &'static str)> {
    let protocol = quorate_custom_protocol::compile(code).expect("the code should compile");
    let setup = Setup::new(protocol, 0);
    let search = Search::new(&setup, FaultIntensity::Heavy, seeds.clone()).without_coverage();
    seeds.filter_map(move |seed| {
        let violation = search.run_seed(seed, &|| false)?.violation?;
        Some((seed, protocol.properties()[violation.property].id))
    })
}

fn is_chinese(text: &str) -> bool {
    text.chars().any(|character| ('\u{4e00}'..='\u{9fff}').contains(&character))
}

#[test]
fn starter_fits_in_25_lines() {
    for language in Language::ALL {
        assert!(
            find_template("starter").expect("the starter").source(language).lines().count() <= 25
        );
    }
}

#[test]
fn languages_differ_only_in_comments() {
    for template in templates() {
        let sources = Language::ALL.map(|language| template.source(language));
        let [english, chinese, ..] = sources.each_ref().map(|source| {
            source.lines().partition::<Vec<_>, _>(|line| line.trim_start().starts_with("//"))
        });
        assert_eq!(english.1, chinese.1, "{}", template.id);
        assert!(!english.0.iter().any(|comment| is_chinese(comment)), "{}", template.id);
        // Every English comment is translated, so both versions have comments before the same
        // lines.
        let commented_lines = sources.each_ref().map(|source| {
            let is_comment = |line: &str| line.trim_start().starts_with("//");
            let pairs = source.lines().zip(source.lines().skip(1));
            let pairs = pairs.filter(|(first, second)| is_comment(first) && !is_comment(second));
            pairs.map(|(_, line)| line).collect::<Vec<_>>()
        });
        assert_eq!(commented_lines[0], commented_lines[1], "{}", template.id);
    }
}

#[test]
fn lessons_reach_every_step() {
    for (template, language) in templates_in_all_languages() {
        let (id, scenario) = (template.id, scenario(template, language));
        assert_eq!(scenario.setup.protocol.meta().title.as_str(language), template.title(language));
        let authored_lesson =
            LessonContent::read(&scenario).expect("the annotations should be valid");
        assert!(authored_lesson.questions().count() > 0, "{id}");
        let lesson = Lesson::new(&authored_lesson, &scenario).expect("a valid lesson");
        let lesson = lesson.expect("the lesson should have steps");
        let reached_step_count = LessonPlayer::from_scenario(&lesson, &scenario, true).count();
        assert_eq!(reached_step_count, authored_lesson.steps.len(), "{id}");
    }
}

#[test]
fn causal_broadcast_delivers_a_long_backlog_within_the_operation_limit() {
    let template = find_template("causal-broadcast").expect("a template");
    let mut scenario = scenario(template, Language::English);
    scenario.setup.workload = 30 * MILLISECOND;
    let action = parse_action("hold next A-C 3s", &scenario.setup).expect("a valid action");
    scenario.actions = vec![ScheduledAction { at: Timestamp::at(0), action }];
    assert!(!violated_properties(&scenario).contains(&"NoErrors"));
}

/// With this seed, the search reads after every write while a workload is running.
#[test]
fn randomized_testing_does_not_overload_a_correct_store() {
    let code = find_template("crdt-set").expect("a template").source(Language::English);
    let setup =
        Setup::new(quorate_custom_protocol::compile(&code).expect("the code should compile"), 0);
    let search = Search::new(&setup, FaultIntensity::Heavy, 2_073..2_074).without_coverage();
    assert_eq!(search.run_seed(2_073, &|| false).expect("a result").violation, None);
}

#[test]
fn log_cells_without_a_term_show_the_written_value() {
    let code = r#"fn on_start() { this.log = []; }
        fn on_request(request) { this.log.push(request); }"#;
    quorate_custom_protocol::install();
    let script = format!("custom n1 c2 w0\n1 X A S5\n200 Y A S7\n--- protocol ---\n{code}");
    let scenario = decode(&script, &[]).expect("the script should parse").scenario;
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(Timestamp::at(SECOND), u64::MAX, &mut Record::default());
    let view = run.world().processes()[0].node.view(&scenario.setup.parameters);
    let labels = view.cell_rows[0].cells.iter().map(|cell| cell.label);
    assert_eq!(labels.collect::<Vec<_>>(), [Some(Argument::Number(5)), Some(Argument::Number(7))]);
}

#[test]
fn lesson_texts_are_translated_and_fit_in_a_link() {
    for (template, language) in templates_in_all_languages() {
        let scenario = scenario(template, language);
        for Annotation { text, .. } in
            scenario.annotations.iter().filter(|it| it.keyword == Keyword::Say)
        {
            assert!(!text.contains("]("), "`{text}` has the markup of a highlight");
            assert_eq!(is_chinese(text), language == Language::Chinese, "{text}");
        }
        assert_eq!(template.example.lesson().outline().check_lengths(), Ok(()), "{}", template.id);
        let decoded = decode(&link(&scenario), &[]).expect("the link should decode");
        assert_eq!(decoded.scenario.annotations, scenario.annotations, "{}", template.id);
    }
}

#[test]
fn the_starter_fails_only_after_the_suggested_change() {
    let starter = find_template("starter").expect("the starter");
    assert_eq!(violated_properties(&scenario(starter, Language::English)), [""; 0]);
    let script = quorate_scenario::readable_script(&scenario(starter, Language::English))
        .replace(SUGGESTED_DELETION, "");
    let changed = decode(&script, &[]).expect("the changed code should compile").scenario;
    assert!(violated_properties(&changed).contains(&"OneHolder"));
    let code = starter.source(Language::English).replace(SUGGESTED_DELETION, "");
    assert!(random_violations(&code, 0..100).any(|(_, property)| property == "OneHolder"));
}

#[test]
fn the_starter_tolerates_its_declared_faults_for_any_seed() {
    let code = find_template("starter").expect("the starter").source(Language::English);
    assert_eq!(random_violations(&code, seeds(2, 24)).next(), None);
}

#[test]
fn every_topic_is_a_template() {
    for entry in quorate_catalog::entries() {
        assert_eq!(find_template(entry.id).is_some(), entry.code().is_some(), "{}", entry.id);
    }
}

#[test]
fn exercise_with_expensive_code_is_rejected_early() {
    quorate_custom_protocol::install();
    let script = r#"custom nodes=2
1ms goal 2 leader
--- protocol ---
fn on_start() { this.role = "follower"; this.a = filled(9000, 0); set_timer("t", 1); }
fn on_timer(name) { if now() < 0 { this.role = "leader"; } set_timer("t", 1); }"#;
    let scenario = decode(script, &[]).expect("the script should parse").scenario;
    let library = Library { protocols: &[], script: |_, _| None };
    let assignment =
        library.resolve_assignment(&scenario, Language::English).expect("a valid goal");
    let judgment = assignment.exercise.expect("an exercise").judge(&[], 10 * SECOND);
    assert!(matches!(judgment.rejection, Some(Rejection::TooLong)));
    assert!(judgment.world.events() < 2_000);
}
