//! Checks that the instructions, hints and starter code are complete in both languages.

use std::collections::BTreeSet;

use quorate_core::Language::{self, Chinese, English};
use quorate_custom_protocol::API_FUNCTIONS;
use quorate_guided_labs::{Prose, Step, find_step};

use crate::all_steps;

fn texts(step: Step, language: Language) -> Vec<&'static Prose> {
    [step.instructions(language)].into_iter().chain(step.hints(language)).collect()
}

/// Returns the contents of all code spans and code blocks.
fn code(prose: &Prose) -> BTreeSet<&'static str> {
    prose.markdown.split('`').skip(1).step_by(2).collect()
}

#[test]
fn steps_are_found_by_name() {
    for step in all_steps() {
        assert_eq!(find_step(&step.to_string()), Some(step));
    }
    for name in ["", "raft", "raft/", "raft/0", "raft/7", "raft/-1", "raft/1/1", "zab/1"] {
        assert_eq!(find_step(name), None, "{name}");
    }
}

#[test]
fn every_step_has_hints_and_at_least_100_runs() {
    for step in all_steps() {
        assert!(step.hints(English).len() >= 3, "{step}");
        assert!(step.tests().iter().map(|test| test.runs).sum::<u32>() >= 100, "{step}");
        let ids: BTreeSet<_> = step.tests().iter().map(|test| test.id).collect();
        assert_eq!(ids.len(), step.tests().len(), "{step}");
        assert!(!step.api().is_empty(), "{step}");
        for name in step.api() {
            assert!(API_FUNCTIONS.contains(name) || *name == "this.disk", "{step}: {name}");
        }
    }
}

#[test]
fn translations_mention_the_same_code() {
    for step in all_steps() {
        assert_ne!(step.full_title(English), step.full_title(Chinese));
        let (english, chinese) = (texts(step, English), texts(step, Chinese));
        assert_eq!(english.len(), chinese.len(), "{step}");
        for (english, chinese) in english.into_iter().zip(chinese) {
            let missing: Vec<_> = code(english).difference(&code(chinese)).copied().collect();
            assert!(missing.is_empty(), "{step}: {missing:?}");
            // Markdown often fails to parse emphasis markers that are adjacent to Chinese
            // punctuation.
            assert!(!chinese.html.contains("**"), "{step}: {}", chinese.html);
        }
    }
}

#[test]
fn starter_code_differs_only_in_its_comments() {
    for step in all_steps() {
        let [english, chinese] = Language::COMPLETE.map(|language| step.starter(language));
        let split = |code: &str| -> (Vec<_>, Vec<_>) {
            code.lines().map(str::to_owned).partition(|line| line.trim().starts_with("//"))
        };
        let ((english_comments, english_code), (chinese_comments, chinese_code)) =
            (split(&english), split(&chinese));
        assert_eq!(english_code, chinese_code, "{step}");
        assert!(english_comments.iter().all(|line| line.is_ascii()), "{step}");
        assert!(chinese_comments.iter().all(|line| !line.is_ascii() && !line.contains("zh:")));
        assert!(english.contains("TODO"), "{step}");
        assert_eq!(english.matches("TODO").count(), chinese.matches("TODO").count(), "{step}");
    }
}

#[test]
fn every_step_links_to_the_same_chapter_and_lesson_in_both_languages() {
    for step in all_steps() {
        let [english, chinese] = [English, Chinese].map(|language| {
            let links = step.instructions(language).markdown.split("](").skip(1);
            links.filter_map(|it| it.split(')').next()).collect::<Vec<_>>()
        });
        assert_eq!(english, chinese, "{step}");
        for prefix in ["#/learn/", "#/lab?preset="] {
            assert!(english.iter().any(|link| link.starts_with(prefix)), "{step}: {prefix}");
        }
    }
}

#[test]
fn property_leads_to_the_step_that_introduces_it() {
    let reading = |id| crate::step("raft/6").reading(id).map(|it| (it.step.number(), it.lesson));
    assert_eq!(reading("SingleVote"), Some((2, Some("raft/election"))));
    assert_eq!(reading("Linearizability"), Some((6, Some("raft/deposed-read"))));
    assert_eq!(reading("NoErrors"), None);
    let step = |id| crate::step("gossip/3").reading(id).map(|it| it.step.number());
    assert_eq!(["LastWriterWins", "DeathCertificates"].map(step), [Some(1), Some(2)]);
}
