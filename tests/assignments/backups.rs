//! Tests of merging the work from two computers.

use std::collections::BTreeSet;

use quorate_assignment::backup::{Choices, Difference, Documents, Merged, Side, keys, merge};
use quorate_assignment::{
    Answer, Assignment, Decision, Decisions, Progress, Response, StudentCopy,
};
use quorate_test_tiers::seeds;
use quorate_tests::repository;

use super::classes::Dice;
use super::common::{grade, grades, publish};
use super::review::{link, quiz};

const WORK: &str = "quorate-work-v1:a";
const DECISIONS: &str = "quorate-decisions-v1:a";
const STEP: &str = "quorate-lab-v1:test/1";
const PASSED: &str = "quorate-lab-passed-v1:test/1";

/// Returns an assignment with a lab as item 1, and a free-text question for each character.
fn version(questions: &str) -> StudentCopy {
    let item = |id| format!("[[item]]\nid = '{id}'\ntype = 'text'\nquestion = '{id}?'\n");
    let items: String = questions.chars().map(item).collect();
    publish(&format!("[[item]]\nlab = 'test/1'\n{items}")).student_copy().clone()
}

fn work(store: &Documents) -> Progress {
    Progress::read(&store[WORK]).expect("the work should be readable")
}

fn edit_work(store: &mut Documents, change: impl FnOnce(&mut Progress)) {
    let mut progress = work(store);
    change(&mut progress);
    store.insert(WORK.into(), progress.write());
}

fn answer(store: &mut Documents, item: &str, text: &str) {
    let response = Response::Text(text.into());
    edit_work(store, |work| work.submission.answer_mut(item).set_response(0, response));
}

fn new_store(copy: &StudentCopy) -> Documents {
    Documents::from([(WORK.into(), Progress::new(copy.clone()).write())])
}

fn decisions(store: &Documents) -> Decisions {
    let json = store.get(DECISIONS).map_or("[]", String::as_str);
    Decisions::from_iter(serde_json::from_str::<Vec<(String, String)>>(json).expect(json))
}

fn decide(store: &mut Documents, changes: Decisions) {
    let pairs = Vec::from_iter(decisions(store).into_iter().chain(changes));
    let pairs = Vec::from_iter(Decisions::from_iter(pairs));
    store.insert(DECISIONS.into(), serde_json::json!(pairs).to_string());
}

/// Answers each question with `choose`, and applies the result.
fn import(store: &mut Documents, file: &Documents, mut choose: impl FnMut() -> Side) -> Merged {
    let mut choices = Choices::new();
    let mut merged = merge(store, file, &choices);
    while let Some(open) = merged.conflicts.iter().find(|open| !choices.contains_key(&open.id)) {
        choices.insert(open.id, choose());
        merged = merge(store, file, &choices);
    }
    for (key, text) in merged.changes.clone() {
        match text {
            Some(text) => store.insert(key, text),
            None => store.remove(&key),
        };
    }
    merged
}

fn suggestions(store: &Documents, file: &Documents) -> Vec<Side> {
    merge(store, file, &Choices::new()).conflicts.iter().map(|conflict| conflict.side).collect()
}

fn no_question() -> Side {
    panic!("the import should ask nothing")
}

/// Finds the texts that [`random_edit`] wrote, which are between angle brackets.
fn marks(text: &str) -> BTreeSet<String> {
    text.split('<').filter_map(|rest| Some(rest.split_once('>')?.0.to_owned())).collect()
}

fn written(store: &Documents) -> BTreeSet<String> {
    marks(&format!("{store:?} {:?}", work(store).submission))
}

/// Returns the texts that the user saw and chose to drop. Code and definitions never are.
fn rejected(merged: &Merged) -> BTreeSet<String> {
    let texts = merged.conflicts.iter().map(|conflict| match &conflict.difference {
        Difference::Answer(_, _, pair) => format!("{:?}", conflict.side.first(pair.each_ref())[1]),
        Difference::Student(pair) => format!("{:?}", conflict.side.first(pair.each_ref())[1]),
        _ => String::new(),
    });
    marks(&texts.collect::<String>())
}

/// Makes one change, and returns the scores that the teacher rejected by resolving a conflict.
fn random_edit(
    store: &mut Documents,
    text: String,
    versions: &[StudentCopy],
    dice: &mut Dice,
) -> BTreeSet<String> {
    match dice.below(12) {
        0..=2 => {
            let item = dice.pick(&["a", "b", "c"]);
            if work(store).copy.position(item).is_some() {
                answer(store, item, &text);
            }
        }
        3 | 4 => _ = store.insert(dice.pick(&[STEP, PASSED, "quorate-lab-v1:test/2"]).into(), text),
        5 => {
            store.entry(keys::DRAFT_INDEX.into()).or_insert_with(|| "1".into());
            store.insert(format!("{}1", keys::DRAFT), text);
        }
        6 => edit_work(store, |work| work.update(versions[dice.below(versions.len())].clone())),
        7 => edit_work(store, |work| {
            work.submission.student_id = dice.pick(&["s1", "S1", "s2"]).into();
        }),
        8 => {
            let id = dice.pick(&["x", "y"]).into();
            let definition = Assignment { id, title: text, ..Assignment::default() };
            store.insert(dice.pick(&[keys::COMPOSED, keys::GRADED]).into(), definition.to_file());
        }
        _ => {
            let key = dice.pick(&["score 1 student s1", "score 1 student s2"]);
            let old = decisions(store).remove(key).filter(|old| old.starts_with("[conflict]"));
            decide(store, Decisions::from([(key.into(), text)]));
            return marks(&old.unwrap_or_default());
        }
    }
    BTreeSet::new()
}

#[test]
fn random_imports_lose_only_what_the_user_rejected() {
    let versions = ["ab", "abc", "ca"].map(version);
    for seed in seeds(25, 500) {
        let mut dice = Dice::new(seed);
        let mut computers = [(); 2].map(|()| (new_store(&versions[0]), BTreeSet::new()));
        let mut files = vec![new_store(&versions[0])];
        for step in 0..60 {
            let (store, settled) = &mut computers[dice.below(2)];
            match dice.below(6) {
                0 => files.push(store.clone()),
                1 => {
                    let file = &files[dice.below(files.len())];
                    let before = &written(store) | &(&written(file) - settled);
                    let merged = import(store, file, || dice.pick(&[Side::Local, Side::File]));
                    let lost = &(&before - &written(store)) - &rejected(&merged);
                    assert!(lost.is_empty(), "seed {seed}, step {step}: lost {lost:?}");
                    let again = merge(store, file, &Choices::new());
                    assert_eq!(again.changes, [], "seed {seed}, step {step}");
                }
                _ => settled.extend(random_edit(store, format!("<{step}>"), &versions, &mut dice)),
            }
        }
    }
}

#[test]
fn code_that_a_progress_file_replaces_is_first_saved_as_drafts() {
    let mut file = new_store(&version("a"));
    let mut store = file.clone();
    edit_work(&mut file, |work| work.submission.answer_mut("1").source = "old".into());
    store.extend([(PASSED.into(), "passing".into()), (STEP.into(), "edited".into())]);
    let merged = import(&mut store, &file, || Side::File);
    let drafts =
        merged.drafts.iter().map(|(_, number)| &store[&format!("{}{number}", keys::DRAFT)]);
    assert_eq!(Vec::from_iter(drafts), ["edited", "passing"]);
    assert_eq!((store[STEP].as_str(), store.get(PASSED)), ("old", None));
    assert!(merged.changes[..3].iter().all(|(key, _)| key.starts_with("quorate-draft")));
}

#[test]
fn answers_to_different_questions_of_one_item_are_combined() {
    let mut store = new_store(&version("a"));
    let mut file = store.clone();
    answer(&mut store, "a", "first");
    let responses = ["first", "second"].map(|text| Response::Text(text.into())).to_vec();
    edit_work(&mut file, |work| {
        work.submission.answer_mut("a").set_response(1, responses[1].clone());
    });
    import(&mut store, &file, no_question);
    assert_eq!(work(&store).submission.answers["a"], Answer { responses, ..Answer::default() });
}

#[test]
fn file_switches_the_version_only_after_a_question() {
    let history = |first, second| {
        let mut store = new_store(&version(first));
        edit_work(&mut store, |work| work.update(version(second)));
        store
    };
    let (old, corrected) = (history("a", "a"), history("a", "ab"));
    assert_eq!(merge(&corrected, &old, &Choices::new()), Merged::default());
    assert_eq!(suggestions(&old, &corrected), [Side::File]);
    assert_eq!(suggestions(&corrected, &history("ab", "a")), [Side::Local]);
}

#[test]
fn answer_to_an_item_of_a_rejected_version_returns_with_the_item() {
    let mut store = new_store(&version("a"));
    let mut file = new_store(&version("ab"));
    answer(&mut file, "b", "kept");
    assert_eq!(import(&mut store, &file, || Side::Local).conflicts.len(), 1);
    edit_work(&mut store, |work| work.update(version("ab")));
    assert_eq!(work(&store).submission.answers, work(&file).submission.answers);
}

#[test]
fn differing_decision_withholds_the_grade_until_it_is_made_again() {
    let class = format!("Student ID,Name,Link\n1001,Ada,{}\n1002,Bo,", link("1001", "Ada", 0));
    for (row, decision, own, other, expected) in [
        (0, Decision::Score(1), "1", "2", "2"),
        (0, Decision::Total, "", "3", "1"),
        (0, Decision::Comment, "Good", "Weak", "1"),
        (1, Decision::Ruling, "accept", "", "0"),
    ] {
        let mut book = grade(&publish(&quiz()), &class);
        book.withhold_missing();
        let [own, other] = [own, other].map(|text| book.decide(row, decision, text));
        let (mut store, mut file) = (Documents::new(), Documents::new());
        decide(&mut file, other);
        for expected in ["", expected] {
            decide(&mut store, own.clone());
            let merged = import(&mut store, &file, no_question);
            assert_eq!(merged.disagreements.is_empty(), !expected.is_empty());
            book.restore(decisions(&store));
            while book.step() {}
            assert_eq!(grades(&book)[row], expected, "{decision:?}");
        }
    }
}

#[test]
fn unreadable_document_is_reported_and_replaces_nothing() {
    let mut store = new_store(&version("a"));
    let damaged = [keys::COMPOSED, DECISIONS, "quorate-submissions-v1:a", WORK];
    let file = Documents::from(damaged.map(|key| (key.into(), "{".into())));
    let merged = import(&mut store, &file, no_question);
    assert_eq!(merged.unreadable, damaged);
    assert_eq!(merged.changes, []);
}

#[test]
fn declined_pass_or_finished_answer_is_not_suggested_again() {
    let [mut store, mut file] = [(STEP, "own"), (PASSED, "other")].map(|(key, text)| {
        let mut store = new_store(&version("a"));
        store.insert(key.into(), text.into());
        edit_work(&mut store, |work| work.submission.answer_mut("a").source = text.into());
        store
    });
    edit_work(&mut file, |work| work.submission.answer_mut("a").finished = true);
    assert_eq!(suggestions(&store, &file), [Side::File; 2]);
    import(&mut store, &file, || Side::Local);
    assert_eq!(merge(&store, &file, &Choices::new()).changes, []);
}

#[test]
fn pass_of_the_edited_code_can_replace_an_older_pass() {
    let [mut store, file] = ["older", "edited"].map(|passed| {
        Documents::from([(STEP.into(), "edited".into()), (PASSED.into(), passed.into())])
    });
    import(&mut store, &file, || Side::File);
    assert_eq!([&store[PASSED], &store["quorate-draft-v1:1"]], ["edited", "older"]);
}

fn score(text: &str) -> Decisions {
    Decisions::from([("score 1 student s1".into(), text.into())])
}

#[test]
fn regrade_after_an_agreement_is_a_new_question() {
    let (mut store, mut file) = (Documents::new(), Documents::new());
    for (other, questions) in [("2", 1), ("2", 0), ("1", 0), ("2", 1)] {
        decide(&mut store, score("1"));
        decide(&mut file, score(other));
        assert_eq!(import(&mut store, &file, no_question).disagreements.len(), questions);
    }
}

#[test]
fn score_from_an_earlier_release_is_marked_for_comparison_unless_it_was_converted() {
    let key = "quorate-scores-v1:a";
    for is_converted in [false, true] {
        let mut store = Documents::new();
        decide(&mut store, score("1"));
        let mut file = if is_converted { store.clone() } else { Documents::new() };
        file.insert(key.into(), r#"[["f00d","2"]]"#.into());
        import(&mut store, &file, no_question);
        assert_eq!(store[key].contains(r#"["pending f00d","2"]"#), !is_converted);
    }
}

#[test]
fn answers_and_decisions_that_were_set_aside_are_merged() {
    let [mut file, aside] = ["a", "b"].map(|item| {
        let mut store = new_store(&version("ab"));
        answer(&mut store, item, item);
        decide(&mut store, score(item));
        store
    });
    file.extend(aside.into_iter().map(|(key, text)| (format!("restored-{key}"), text)));
    let mut store = Documents::new();
    assert_eq!(import(&mut store, &file, no_question).disagreements.len(), 1);
    assert_eq!(Vec::from_iter(work(&store).submission.answers.keys()), ["a", "b"]);
    assert_eq!(Vec::from_iter(store.keys()), [DECISIONS, WORK]);
}

#[test]
fn released_backup_keeps_its_settled_questions() {
    let path = repository().join("tests/released/progress-1.7.0.txt");
    let text = std::fs::read_to_string(path).expect("the record should exist");
    let lines = text.lines().map(|line| line.split_once('\t').expect(line));
    let file: Documents =
        lines.map(|(key, json)| (key.into(), serde_json::from_str(json).expect(key))).collect();
    let mut store = Documents::new();
    let merged = import(&mut store, &file, no_question);
    assert_eq!(merged.shelved, ["First version"]);
    assert!(store.keys().eq(file.keys()));
    assert!(work(&store).has_replaced(&version("a")));
    assert_eq!(work(&store).declined_answers.len(), 1);
    assert_eq!(decisions(&store), score("1"));

    // The browser that wrote the backup had already rejected this score.
    let mut rejected = Documents::new();
    decide(&mut rejected, score("2"));
    assert_eq!(merge(&file, &rejected, &Choices::new()), Merged::default());
}
