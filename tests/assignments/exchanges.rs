//! Three computers edit their work at random, and exchange backups of any age.

use std::collections::{BTreeMap, BTreeSet};

use quorate_assignment::backup::{Choices, Difference, Documents, Merged, Side, keys, merge};
use quorate_assignment::{Assignment, Decisions, StudentCopy};
use quorate_test_tiers::seeds;

use super::backups::{
    PASSED, STEP, answer, decide, edit_work, export, import, new_store, no_question, scores,
    version, work,
};
use super::classes::Dice;
use super::common::salt;

const DRAFT: &str = "quorate-draft-v1:1";
const SCORES: [&str; 2] = ["score 1 student s1", "score 1 student s2"];

/// Finds the texts that the tests wrote, which are between angle brackets.
fn marks(text: &str) -> BTreeSet<String> {
    text.split('<').filter_map(|rest| Some(rest.split_once('>')?.0.to_owned())).collect()
}

fn written(store: &Documents) -> BTreeSet<String> {
    marks(&format!("{store:?} {:?}", work(store).submission))
}

/// Returns the texts that the user saw and chose to drop. Code and definitions never are.
fn rejected(merged: &Merged) -> BTreeSet<String> {
    let mut texts = String::new();
    for conflict in &merged.conflicts {
        let side = conflict.side.expect("every question is answered");
        match &conflict.difference {
            Difference::Answer(_, _, pair) => {
                texts += &format!("{:?}", side.first(pair.each_ref())[1]);
            }
            Difference::Student(pair) => texts += &format!("{:?}", side.first(pair.each_ref())[1]),
            _ => {}
        }
    }
    marks(&texts)
}

fn write_draft(store: &mut Documents, text: String) {
    store.entry(keys::DRAFT_INDEX.into()).or_insert_with(|| "1".into());
    store.insert(DRAFT.into(), text);
}

fn define(store: &mut Documents, key: &str, id: &str, title: String) {
    let definition = Assignment { id: id.into(), title, ..Assignment::default() };
    store.insert(key.into(), definition.to_file());
}

fn random_edit(store: &mut Documents, text: String, versions: &[StudentCopy], dice: &mut Dice) {
    // Some edits erase what was written.
    let text = if dice.below(8) == 0 { String::new() } else { text };
    match dice.below(12) {
        0..=2 => {
            let item = dice.pick(&["a", "b", "c"]);
            if work(store).copy.position(item).is_some() {
                answer(store, item, &text);
            }
        }
        3 | 4 => _ = store.insert(dice.pick(&[STEP, PASSED, "quorate-lab-v1:test/2"]).into(), text),
        5 => write_draft(store, text),
        6 => edit_work(store, |work| work.update(versions[dice.below(versions.len())].clone())),
        7 => edit_work(store, |work| {
            work.submission.student_id = dice.pick(&["s1", "S1", "s2"]).into();
        }),
        8 => {
            define(store, dice.pick(&[keys::COMPOSED, keys::GRADED]), dice.pick(&["x", "y"]), text);
        }
        _ => decide(store, Decisions::from([(dice.pick(&SCORES).into(), text)])),
    }
}

/// A store, and the texts that a person overwrote or rejected in it or in a store that it has
/// imported. This model knows nothing of version IDs.
#[derive(Clone)]
struct Computer {
    store: Documents,
    discarded: BTreeSet<String>,
}

#[test]
fn random_imports_lose_only_what_a_person_discarded() {
    let versions = ["ab", "abc", "ca"].map(version);
    for seed in seeds(10, 500) {
        let mut dice = Dice::new(seed);
        let empty = Computer { store: new_store(&versions[0]), discarded: BTreeSet::new() };
        let mut computers = [(); 3].map(|()| empty.clone());
        let mut files = vec![empty];
        for step in 0..90 {
            let Computer { store, discarded } = &mut computers[dice.below(3)];
            let before = written(store);
            match dice.below(6) {
                0 => files.push(Computer { store: export(store), discarded: discarded.clone() }),
                1 | 2 => {
                    let file = &files[dice.below(files.len())];
                    let merged =
                        import(store, &file.store, || dice.pick(&[Side::Local, Side::File]));
                    discarded.extend(&file.discarded | &rejected(&merged));
                    let lost = &(&(&before | &written(&file.store)) - &written(store)) - discarded;
                    assert!(lost.is_empty(), "seed {seed}, step {step}: lost {lost:?}");

                    let again = merge(store, &file.store, &Choices::new(), salt());
                    let mut asked = again.conflicts.iter().map(|conflict| &conflict.difference);
                    let asks_only_whose = asked.all(|it| matches!(it, Difference::Student(_)));
                    assert!(asks_only_whose, "seed {seed}, step {step}: {:?}", again.conflicts);
                    assert_eq!(again.changes, [], "seed {seed}, step {step}");
                }
                _ => {
                    random_edit(store, format!("<{step}>"), &versions, &mut dice);
                    discarded.extend(&before - &written(store));
                }
            }
        }
    }
}

/// The kinds of item that have a history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Item {
    Answer,
    Step,
    Draft,
    Definition,
    Score,
    Version,
}

/// What a user can see of a store.
fn contents(store: &Documents) -> String {
    let is_plain = |key: &str| {
        ![keys::HISTORY, keys::WORK, keys::DECISIONS].iter().any(|prefix| key.starts_with(prefix))
    };
    let plain = Vec::from_iter(store.iter().filter(|(key, _)| is_plain(key)));
    let work = work(store);
    format!("{plain:?} {:?} {:?} {:?}", work.copy, work.submission.answers, scores(store))
}

#[test]
fn random_history_without_concurrent_edits_asks_nothing_and_converges() {
    use Item::{Answer, Definition, Draft, Score, Step, Version};
    let versions = ["a", "ab", "ba"].map(version);
    // With the last seed, two computers store the same lab code in different ways.
    for seed in seeds(25, 500).chain([1_127_862_075]) {
        let mut dice = Dice::new(seed);
        // Each copy knows how many edits of each item it includes.
        let mut edits: BTreeMap<Item, u32> = BTreeMap::new();
        let mut computers = [(); 3].map(|()| (new_store(&versions[0]), edits.clone()));
        let mut files = Vec::new();

        // Three browsers that open one link separately have never met, so they first do.
        let exchange = |computers: &mut [(Documents, BTreeMap<Item, u32>); 3]| {
            for from in [0, 1, 2, 0, 1] {
                let file = export(&mut computers[from].0);
                let merged = import(&mut computers[(from + 1) % 3].0, &file, no_question);
                assert_eq!(merged.disagreements, [], "seed {seed}");
            }
        };
        exchange(&mut computers);

        for step in 0..120 {
            let (store, known) = &mut computers[dice.below(3)];
            let item = dice.pick(&[Answer, Step, Draft, Definition, Score, Version]);
            match dice.below(4) {
                0 => files.push((export(store), known.clone())),
                1 if !files.is_empty() => {
                    // Recent files are the likelier ones, but any can turn up.
                    let index = dice.below(files.len()).max(dice.below(files.len()));
                    let (file, included) = &files[index];
                    let merged = import(store, file, no_question);
                    assert_eq!(merged.disagreements, [], "seed {seed}, step {step}");
                    for (item, count) in included {
                        known.insert(*item, *count.max(known.get(item).unwrap_or(&0)));
                    }
                }
                // A user edits only the latest version. Few values make it return to old ones.
                _ if known.get(&item) == edits.get(&item) => {
                    let text = dice.pick(&["1", "2", "3"]).to_owned();
                    let before = contents(store);
                    match item {
                        Answer => answer(store, "a", &text),
                        Step => _ = store.insert(dice.pick(&[STEP, PASSED]).into(), text),
                        Draft => write_draft(store, text),
                        Definition => define(store, keys::GRADED, "x", text),
                        Score => decide(store, Decisions::from([(SCORES[0].into(), text)])),
                        Version => {
                            edit_work(store, |it| it.update(versions[dice.below(3)].clone()));
                        }
                    }
                    if contents(store) != before {
                        *edits.entry(item).or_default() += 1;
                        known.insert(item, edits[&item]);
                    }
                }
                _ => {}
            }
        }

        exchange(&mut computers);
        let [first, second, third] = computers.each_ref().map(|(store, _)| contents(store));
        assert_eq!([&second, &third], [&first; 2], "seed {seed}");
        assert!(!first.contains("quorate-draft-v1:2") && !first.contains(keys::SHELVED), "{first}");
    }
}
