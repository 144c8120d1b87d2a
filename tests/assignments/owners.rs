//! Tests of keeping apart the work of students who share a browser.

use quorate_assignment::backup::keys::{self, KEYS, Key, Kind, Owner, Space, translate};
use quorate_assignment::backup::{Change, Documents};
use quorate_assignment::owners::{Owners, Parcel, Student, Students};
use quorate_assignment::{Progress, Response};
use quorate_test_tiers::seeds;
use quorate_tests::repository;
use serde_json::json;

use super::backups::{PASSED, STEP, apply, import, no_question, version};
use super::classes::Dice;

/// The storage of a browser, and the space of its only tab.
#[derive(Clone, Default)]
struct Browser {
    stored: Documents,
    here: Space,
}

impl Browser {
    /// Applies changes whose keys are as the tab sees them.
    fn write(&mut self, changes: &[Change]) {
        let rename = |(key, text): &Change| (translate(key, self.here, 0), text.clone());
        apply(&mut self.stored, &Vec::from_iter(changes.iter().map(rename)));
    }

    fn edit(&mut self, change: impl FnOnce(&mut Owners)) {
        let mut owners = Owners::read(self.stored.clone(), self.here);
        change(&mut owners);
        apply(&mut self.stored, &owners.changes());
        self.here = owners.here();
    }

    fn enter(&mut self, id: &str) {
        self.edit(|owners| owners.enter(id, ""));
    }

    fn label(&self) -> Option<String> {
        Owners::read(self.stored.clone(), self.here).student().map(Student::label)
    }

    fn documents_of(&self, owner: Owner) -> Documents {
        let visible =
            |(key, text): (&String, &String)| (translate(key, 0, self.here), text.clone());
        let mut documents = Documents::from_iter(self.stored.iter().map(visible));
        documents
            .retain(|key, _| Key::parse(key).owner == owner && Key::parse(key).space.is_none());
        documents
    }

    fn unclaimed(&self) -> Vec<Parcel> {
        Parcel::read_all(&self.documents_of(Owner::Browser))
    }

    fn own(&self) -> Documents {
        self.documents_of(Owner::Student)
    }

    /// Merges the parcels for this tab's student, as the assignment page does.
    fn merge_parcels(&mut self) {
        for parcel in Parcel::read_all(&self.own()) {
            let merged = import(&mut self.own(), &parcel.documents, no_question);
            self.write(&merged.changes);
            self.write(&[(parcel.key, None)]);
        }
    }

    fn set_aside(&mut self, documents: &Documents) {
        self.stored.insert("set-aside:1".into(), json!(documents).to_string());
    }
}

/// An assignment with an answer, and a copy of some lab code.
fn work(key: &str, id: &str, answer: &str, code: &str) -> (String, String) {
    let mut work = Progress::new(version("a"));
    work.submission.student_id = id.into();
    work.submission.answer_mut("a").set_response(0, Response::Text(answer.into()));
    work.submission.answer_mut("1").source = code.into();
    (format!("{}{key}", keys::WORK), work.write())
}

/// Finds the texts that the tests wrote, which are between angle brackets.
fn marks(documents: &Documents) -> Vec<String> {
    let mut all = String::new();
    for (key, text) in documents {
        match &Parcel::read_all(&Documents::from([(key.clone(), text.clone())]))[..] {
            [parcel] => all.extend(marks(&parcel.documents).iter().map(|mark| format!("<{mark}>"))),
            _ => {
                all += &Progress::read(text)
                    .map_or(text.clone(), |work| format!("{:?}", work.submission));
            }
        }
    }
    let marks = all.split('<').filter_map(|rest| Some(rest.split_once('>')?.0.to_owned()));
    Vec::from_iter(std::collections::BTreeSet::from_iter(marks))
}

fn browser_of_release_1_10(ids: [&str; 3]) -> Browser {
    let plain = [
        (STEP, "<edited>"),
        (PASSED, "<passed>"),
        ("quorate-draft-v1:1", "<draft>"),
        (keys::DRAFT_INDEX, "1"),
        (keys::FINISHED, "<lesson>"),
        (keys::COMPOSED, "<teacher>"),
    ];
    let mut stored = Documents::from(plain.map(|(key, text)| (key.into(), text.into())));
    stored.extend([
        work("a", ids[0], "<first>", "<overwritten>"),
        work("b", ids[1], "<second>", "<passed>"),
        work("c", ids[2], "<third>", ""),
        work("a-preview", "s9", "<preview>", ""),
    ]);
    Browser { stored, here: 0 }
}

#[test]
fn work_of_a_single_student_stays_where_it_is() {
    let mut browser = browser_of_release_1_10(["s1", " S1", ""]);
    let before = browser.stored.clone();
    browser.edit(Owners::settle);
    assert!(browser.label().is_some_and(|id| id.trim().eq_ignore_ascii_case("s1")));
    browser.stored.remove(keys::STUDENTS);
    assert_eq!(browser.stored, before);
}

#[test]
fn with_several_students_only_their_answers_have_an_owner() {
    let mut browser = browser_of_release_1_10(["s1", "s2", ""]);
    let before = marks(&browser.stored);
    browser.edit(Owners::settle);
    assert_eq!(marks(&browser.stored), before);
    assert_eq!(marks(&browser.own()), ["second"]);
    browser.enter("s1");
    assert_eq!(marks(&browser.own()), ["first"]);

    let mut pieces = Vec::new();
    for parcel in browser.unclaimed() {
        let mark = marks(&parcel.documents).concat();
        if ["overwritten", "draft", "lesson"].contains(&&*mark) {
            browser.edit(|owners| owners.claim(&parcel));
        }
        pieces.push(mark);
    }
    pieces.sort();
    assert_eq!(pieces, ["draft", "edited", "lesson", "overwritten", "passed", "third"]);
    browser.merge_parcels();
    assert_eq!(marks(&browser.own()), ["draft", "first", "lesson", "overwritten"]);
    assert_eq!(browser.unclaimed().len(), 3);
}

#[test]
fn division_that_stops_in_full_storage_is_completed_later() {
    let stored = browser_of_release_1_10(["s1", "s2", "s1"]);
    let mut set_aside = Browser::default();
    set_aside.set_aside(&stored.stored);
    for original in [stored, set_aside] {
        let mut owners = Owners::read(original.stored.clone(), 0);
        owners.settle();
        let changes = owners.changes();
        for saved in 0..=changes.len() {
            let mut browser = original.clone();
            browser.write(&changes[..saved]);
            browser.edit(Owners::settle);
            assert_eq!(marks(&browser.stored), marks(&original.stored), "{saved}");
            for (id, expected) in [("s1", &["first", "third"][..]), ("s2", &["second"])] {
                browser.enter(id);
                browser.merge_parcels();
                assert_eq!(marks(&browser.own()), expected, "{id} after {saved} changes");
            }
        }
    }
}

#[test]
fn student_is_forgotten_only_without_any_work_and_the_space_is_not_reused() {
    let mut browser = Browser::default();
    browser.enter("s1");
    browser.write(&[(STEP.into(), Some("code".into()))]);
    browser.edit(Owners::forget_if_empty);
    assert_eq!(browser.label().as_deref(), Some("s1"));
    browser.write(&[(STEP.into(), None)]);
    browser.edit(Owners::forget_if_empty);
    assert!(Students::read(browser.stored.get(keys::STUDENTS).map(String::as_str)).is_empty());

    // A tab that was left open writes to the old space.
    browser.enter("s2");
    browser.stored.insert(STEP.into(), "<late>".into());
    browser.edit(Owners::settle);
    assert_eq!(browser.own(), Documents::new());
    assert_eq!(marks(&browser.unclaimed()[0].documents), ["late"]);
}

#[test]
fn documents_that_were_set_aside_never_go_to_the_owner_of_the_same_space() {
    let mut earlier = browser_of_release_1_10(["s1", "s1", "s1"]);
    earlier.edit(Owners::settle);
    let mut browser = Browser::default();
    browser.enter("s2");
    browser.set_aside(&earlier.stored);
    browser.edit(Owners::settle);
    assert_eq!(browser.own(), Documents::new());
    browser.enter("s1");
    let own = marks(&browser.own());
    assert_eq!(
        own,
        ["draft", "edited", "first", "lesson", "overwritten", "passed", "second", "third"]
    );

    // The rest is the teacher's, and cannot be claimed.
    assert_eq!(browser.unclaimed(), []);
    let [teachers] = &Parcel::read_all(&browser.documents_of(Owner::Teacher))[..] else {
        panic!("{:?}", browser.stored)
    };
    assert_eq!(marks(&teachers.documents), ["preview", "teacher"]);
    let before = browser.stored.clone();
    browser.edit(|owners| owners.claim(teachers));
    assert_eq!(browser.stored, before);
}

#[test]
fn parcels_of_release_1_11_reach_their_owners() {
    let mut browser = Browser::default();
    browser.enter("s1");
    browser.enter("s2");
    let (key, text) = work("a", "s2", "<restored>", "");
    let parcels = json!([
        { "owner": 0, "documents": { STEP: "<mistyped>" } },
        { "owner": null, "documents": { "quorate-draft-v1:1": "<draft>" } },
    ]);
    browser.write(&[
        (keys::OLD_PARCELS.into(), Some(parcels.to_string())),
        (format!("restored-{key}"), Some(text)),
    ]);
    browser.edit(Owners::settle);
    for (id, expected) in [("s2", "restored"), ("s1", "mistyped")] {
        browser.enter(id);
        browser.merge_parcels();
        assert_eq!(marks(&browser.own()), [expected]);
        assert_eq!(Parcel::read_all(&browser.own()), []);
    }
    assert_eq!(marks(&browser.documents_of(Owner::Browser)), ["draft"]);
}

#[test]
fn what_cannot_be_read_is_never_overwritten() {
    let mut browser = browser_of_release_1_10(["s1", "s2", ""]);
    let damaged = [keys::OLD_PARCELS, keys::STUDENTS, "quorate-parcel-v2:1", "quorate-work-v1:d"];
    browser.stored.extend(damaged.map(|key| (key.into(), format!("[<{key}>"))));
    browser.stored.insert(format!("unreadable-{}", keys::STUDENTS), "<earlier>".into());
    let before = marks(&browser.stored);
    browser.edit(Owners::settle);
    browser.edit(|owners| owners.move_work("s1", ""));
    browser.edit(Owners::forget_if_empty);
    browser.edit(Owners::settle);
    assert_eq!(marks(&browser.stored), before);
}

#[test]
fn entering_or_correcting_an_identity_leaves_the_other_students_as_they_were() {
    let mut browser = Browser::default();
    browser.edit(|owners| owners.enter("s1", "Ada"));
    let (key, text) = work("a", "s1", "<ada>", "");
    browser.write(&[(key.clone(), Some(text)), (STEP.into(), Some("<code>".into()))]);
    let before = browser.own();

    browser.edit(|owners| owners.copy_work("s2", "Bo"));
    assert_eq!(marks(&browser.own()), ["ada", "code"]);
    let copied = Progress::read(&browser.own()[&key]).expect("the copy").submission;
    assert_eq!([copied.student_id, copied.name], ["s2", "Bo"]);

    browser.edit(|owners| owners.enter("S1", "Cy"));
    assert_eq!((browser.label().as_deref(), browser.own()), (Some("Ada (s1)"), before));
    browser.edit(|owners| owners.move_work("s2", "Ada"));
    assert_eq!(browser.label().as_deref(), Some("Bo (s2)"));
}

/// `storage.js` must tell a teacher's documents from the others before the app has loaded.
#[test]
fn storage_script_has_the_keys_that_are_not_a_teachers() {
    let known = KEYS.iter().filter(|(_, _, owner)| *owner != Owner::Teacher);
    let names =
        known.map(|(key, ..)| format!("{key}{}", if key.ends_with(':') { "" } else { "$" }));
    let pattern = format!(
        "/^(?!quorate-student-{}:)(quorate-student-\\d+:|(?!.*{}$)({}|{}|{})*({}))/",
        keys::PREVIEW_SPACE,
        keys::PREVIEW_SUFFIX,
        keys::RESTORED,
        keys::UNREADABLE,
        keys::HISTORY,
        Vec::from_iter(names).join("|")
    );
    // The history of a teacher's definition starts like the key of a draft's run.
    let pattern = pattern.replace(
        &format!("|{}|", keys::DRAFT_RUN),
        &format!("|(?!{}){}|", keys::HISTORY, keys::DRAFT_RUN),
    );
    let path = repository().join("web/static/storage.js");
    let script = std::fs::read_to_string(&path).expect("the script");
    let line = script.lines().find(|line| line.contains("const STUDENTS_KEY")).expect("the rule");
    let expected = format!("  const STUDENTS_KEY = {pattern};");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(path, script.replace(line, &expected)).expect("a writable script");
    }
    assert_eq!(line, expected, "run this test with UPDATE_EXPECT=1");
}

#[test]
fn a_key_has_the_owner_of_the_document_that_it_describes() {
    for (key, kind, owner) in [
        ("quorate-work-v1:a", Kind::Work, Owner::Student),
        ("quorate-work-v1:a-preview", Kind::Work, Owner::Teacher),
        ("restored-restored-quorate-work-v1:a", Kind::Parcel, Owner::Student),
        ("restored-quorate-assignment-draft", Kind::ShelvedDefinition, Owner::Teacher),
        ("unreadable-quorate-decisions-v2:a", Kind::Unreadable, Owner::Teacher),
        ("quorate-draft-run-v1:history:quorate-lab-v1:a/1", Kind::History, Owner::Student),
        ("quorate-draft-run-v1:history:quorate-assignment-draft", Kind::History, Owner::Teacher),
        ("quorate-student-4294967295:quorate-lab-v1:a/1", Kind::Step, Owner::Teacher),
        ("quorate-students-v1", Kind::Other, Owner::Browser),
        ("quorate-unknown", Kind::Other, Owner::Teacher),
    ] {
        assert_eq!((Key::parse(key).kind, Key::parse(key).owner), (kind, owner), "{key}");
    }
}

#[test]
fn random_switches_and_corrections_keep_all_work_with_its_owner() {
    const IDS: [&str; 4] = ["s1", "s2", "s3", "s4"];
    for seed in seeds(10, 200) {
        let mut dice = Dice::new(seed);
        let mut browser = Browser::default();
        let mut written: [Vec<String>; 4] = Default::default();
        let mut current = 0;
        browser.enter(IDS[current]);
        for step in 10..40 {
            let other = dice.below(IDS.len());
            match dice.below(7) {
                0 | 1 => {
                    browser.enter(IDS[other]);
                    current = other;
                }
                2 => {
                    browser.edit(|owners| owners.move_work(IDS[other], ""));
                    let moved = std::mem::take(&mut written[current]);
                    written[other].extend(moved);
                    current = other;
                }
                6 => {
                    browser.edit(|owners| owners.copy_work(IDS[other], ""));
                    let copied = written[current].clone();
                    written[other].extend(copied);
                    current = other;
                }
                kind => {
                    let mark = format!("<{step}>");
                    let (key, text) = match kind {
                        3 => (format!("{}test/{step}", keys::STEP), mark),
                        _ => work(&step.to_string(), IDS[current], &mark, ""),
                    };
                    browser.write(&[(key, Some(text))]);
                    written[current].push(step.to_string());
                }
            }
            browser.edit(Owners::settle);
            browser.merge_parcels();
            written[current].sort();
            written[current].dedup();
            assert_eq!(marks(&browser.own()), written[current], "seed {seed}, step {step}");
            assert_eq!(browser.label().as_deref(), Some(IDS[current]), "seed {seed}, step {step}");
        }
    }
}
