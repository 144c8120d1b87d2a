//! Tests of merging the work from two computers.

use quorate_assignment::backup::{
    Change, Choices, Documents, Merged, Side, keys, merge, progress_file, record_versions,
    shelf_key, superseded_definitions,
};
use quorate_assignment::{
    Answer, Assignment, Decision, Decisions, FileContent, Gradebook, Input, InputRole, Progress,
    Response, Spreadsheet, StudentCopy, change_spreadsheets, merge_backup, record_decisions,
    without_spare_histories,
};
use quorate_core::Language::English;
use quorate_tests::repository;

use super::common::{
    grade, grade_inputs, grades, open_old, publish, publish_file, salt, solve, text_input,
};
use super::review::{link, quiz};

const WORK: &str = "quorate-work-v1:a";
const DECISIONS: &str = "quorate-decisions-v2:a";
const OLD_DECISIONS: &str = "quorate-decisions-v1:a";
pub(super) const STEP: &str = "quorate-lab-v1:test/1";
pub(super) const PASSED: &str = "quorate-lab-passed-v1:test/1";

/// Returns an assignment with a lab as item 1, and a free-text question for each character.
pub(super) fn version(questions: &str) -> StudentCopy {
    let item = |id| format!("[[item]]\nid = '{id}'\ntype = 'text'\nquestion = '{id}?'\n");
    let items: String = questions.chars().map(item).collect();
    publish(&format!("[[item]]\nlab = 'test/1'\n{items}")).student_copy().clone()
}

pub(super) fn work(store: &Documents) -> Progress {
    Progress::read(&store[WORK]).expect("the work should be readable")
}

pub(super) fn edit_work(store: &mut Documents, change: impl FnOnce(&mut Progress)) {
    let mut progress = work(store);
    change(&mut progress);
    store.insert(WORK.into(), progress.write());
}

pub(super) fn answer(store: &mut Documents, item: &str, text: &str) {
    let response = Response::Text(text.into());
    edit_work(store, |work| work.submission.answer_mut(item).set_response(0, response));
}

pub(super) fn new_store(copy: &StudentCopy) -> Documents {
    Documents::from([(WORK.into(), Progress::new(copy.clone()).write())])
}

pub(super) fn decisions(store: &Documents) -> Decisions {
    pairs(store.get(DECISIONS).map_or("[]", String::as_str))
}

fn pairs(json: &str) -> Decisions {
    Decisions::from_iter(serde_json::from_str::<Vec<(String, String)>>(json).expect(json))
}

/// The decisions without their histories.
pub(super) fn scores(store: &Documents) -> Decisions {
    decisions(store).into_iter().filter(|(key, _)| key.starts_with("score ")).collect()
}

pub(super) fn decide(store: &mut Documents, changes: Decisions) {
    let pairs = Vec::from_iter(decisions(store).into_iter().chain(changes));
    let pairs = Vec::from_iter(Decisions::from_iter(pairs));
    store.insert(DECISIONS.into(), serde_json::json!(pairs).to_string());
}

/// Answers each question with `choose`, and applies the result.
pub(super) fn import(
    store: &mut Documents,
    file: &Documents,
    mut choose: impl FnMut() -> Side,
) -> Merged {
    let mut choices = Choices::new();
    let mut merged = merge(store, file, &choices, salt());
    while let Some(open) = merged.conflicts.iter().find(|open| !choices.contains_key(&open.id)) {
        choices.insert(open.id, choose());
        merged = merge(store, file, &choices, salt());
    }
    apply(store, &merged.changes);
    merged
}

pub(super) fn apply(store: &mut Documents, changes: &[Change]) {
    for (key, text) in changes.iter().cloned() {
        match text {
            Some(text) => store.insert(key, text),
            None => store.remove(&key),
        };
    }
}

/// Returns a backup, as *Export progress* writes it.
pub(super) fn export(store: &mut Documents) -> Documents {
    let changes = record_versions(store, salt());
    apply(store, &changes);
    let mut file = store.clone();
    file.remove(keys::DRAFT_INDEX);
    file
}

fn text_of(store: &Documents, item: &str) -> Response {
    work(store).submission.answers[item].response(0).clone()
}

pub(super) fn no_question() -> Side {
    panic!("the import should ask nothing")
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
fn finished_lessons_and_results_are_added_without_displacing_the_stored_ones() {
    let documents = |lessons: &str, results: &str| {
        let pairs = [(keys::FINISHED, lessons), (keys::RESULTS, results)];
        Documents::from(pairs.map(|(key, text)| (key.into(), text.into())))
    };
    let mut store = documents("a b", "x\t1\n");
    import(&mut store, &documents("b c", "x\t2\nx\t1\n"), no_question);
    assert_eq!(store, documents("c a b", "x\t1\nx\t2\n"));
}

#[test]
fn equal_lab_code_is_stored_alike_after_an_exchange() {
    let mut store = Documents::from([(PASSED.into(), "code".into())]);
    let mut other = store.clone();
    other.insert(STEP.into(), "code".into());
    import(&mut store, &export(&mut other), no_question);
    import(&mut other, &export(&mut store), no_question);
    assert_eq!([&store[STEP], &other[STEP]], ["code"; 2]);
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
fn file_switches_the_version_without_a_question_only_if_it_descends_from_the_stored_one() {
    let opened = |store: &Documents, questions| {
        let mut store = store.clone();
        edit_work(&mut store, |work| work.update(version(questions)));
        store
    };
    let mut old = new_store(&version("a"));
    let old_file = export(&mut old);
    let mut corrected = opened(&old, "ab");
    import(&mut corrected, &old_file, no_question);
    import(&mut old, &export(&mut corrected), no_question);
    assert_eq!([work(&old).copy, work(&corrected).copy], [version("ab"), version("ab")]);

    // The other browser may have opened the links in the wrong order.
    let reversed = export(&mut opened(&new_store(&version("ab")), "a"));
    assert_eq!(import(&mut corrected, &reversed, || Side::Local).conflicts.len(), 1);
}

#[test]
fn older_file_changes_nothing_but_can_be_restored() {
    let mut store = new_store(&version("a"));
    let write = |store: &mut Documents, text: &str| {
        answer(store, "a", text);
        store.insert(STEP.into(), text.into());
        decide(store, score(text));
    };
    write(&mut store, "1");
    let backup = export(&mut store);
    write(&mut store, "2");
    let newer = export(&mut store);

    let merged = import(&mut store, &backup, no_question);
    assert_eq!((merged.changes.len(), merged.older.len()), (0, 3));
    let choices = merged.older.iter().map(|offer| (offer.id, Side::File)).collect();
    let changes = merge(&store, &backup, &choices, salt()).changes;
    apply(&mut store, &changes);

    // A restored version is a new one, so the mistake does not return.
    assert_eq!(import(&mut store, &newer, no_question).older.len(), 3);
    assert_eq!(text_of(&store, "a"), Response::Text("1".into()));
    assert_eq!([&store[STEP], &store["quorate-draft-v1:1"]], ["1", "2"]);
    assert_eq!(scores(&store), score("1"));
}

#[test]
fn newer_empty_value_does_not_replace_work_without_a_question() {
    let write = |store: &mut Documents, text: &str| {
        answer(store, "a", text);
        store.extend([STEP, "quorate-draft-v1:1"].map(|key| (key.into(), text.into())));
        store.insert(keys::DRAFT_INDEX.into(), "1".into());
        decide(store, score(text));
    };
    let mut store = new_store(&version("a"));
    write(&mut store, "1");
    let mut other = export(&mut store);
    write(&mut other, "");
    let merged = merge(&store, &export(&mut other), &Choices::new(), salt());
    assert_eq!(Vec::from_iter(merged.conflicts.iter().map(|it| it.side)), [None; 3]);
    assert_eq!(merged.disagreements.len(), 1);
}

#[test]
fn backup_restores_work_after_starting_over_and_later_work_does_not_replace_it() {
    let mut store = new_store(&version("a"));
    answer(&mut store, "a", "mine");
    let backup = export(&mut store);
    edit_work(&mut store, Progress::start_over);
    let mut next_user = store.clone();
    import(&mut store, &backup, no_question);
    assert_eq!(text_of(&store, "a"), Response::Text("mine".into()));

    answer(&mut next_user, "a", "theirs");
    assert_eq!(import(&mut store, &export(&mut next_user), || Side::Local).conflicts.len(), 1);
}

#[test]
fn progress_file_carries_the_histories_of_answers_and_lab_code() {
    let mut computers = [(); 2].map(|()| new_store(&version("a")));
    for trip in 0..4 {
        let [from, to] = &mut computers;
        answer(from, "a", &format!("answer {trip}"));
        from.extend([(STEP.into(), format!("code {trip}")), (PASSED.into(), "first".into())]);
        let file = progress_file(&export(from), WORK).expect("the work exists");
        import(to, &Documents::from([(WORK.into(), file)]), no_question);
        assert_eq!((text_of(to, "a"), &to[STEP]), (text_of(from, "a"), &from[STEP]));
        assert!(!to.contains_key(keys::DRAFT_INDEX));
        computers.reverse();
    }
}

#[test]
fn next_students_work_on_a_shared_computer_is_not_a_newer_version() {
    let work_as = |store: &mut Documents, id: &str| {
        edit_work(store, |work| work.submission.student_id = id.into());
        answer(store, "a", id);
        store.insert(STEP.into(), id.into());
    };
    for submits in [false, true] {
        let mut shared = new_store(&version("a"));
        work_as(&mut shared, "bo");
        let mut home = export(&mut shared);
        edit_work(&mut shared, |work| work.submission.student_id.clear());
        export(&mut shared);
        work_as(&mut shared, "cy");
        if submits {
            edit_work(&mut shared, |work| work.prepare_submission(1));
        } else {
            export(&mut shared);
        }
        edit_work(&mut shared, |work| work.submission.student_id = "bo".into());
        assert_eq!(import(&mut home, &export(&mut shared), || Side::Local).conflicts.len(), 2);
    }
}

#[test]
fn two_solved_attempts_need_no_choice() {
    let published = publish("[[item]]\nexercise = 'exercise/two-leaders'");
    for (is_solved, questions) in [(true, 0), (false, 1)] {
        let [mut store, file] = ["350 cut B-ACDE", "351 cut B-ACDE"].map(|actions| {
            let mut store = new_store(published.student_copy());
            edit_work(&mut store, |work| {
                solve(&published, &mut work.submission, 0, actions);
                work.submission.answer_mut("1").finished = is_solved;
            });
            store
        });
        assert_eq!(import(&mut store, &file, || Side::Local).conflicts.len(), questions);
    }
}

/// Opens a definition in a page, as the web app does.
fn open_definition(store: &mut Documents, page: &str, id: &str, title: &str) {
    export(store);
    let new = Assignment { id: id.into(), title: title.into(), ..Assignment::default() };
    let Some(text) = store.insert(page.into(), new.to_file()) else { return };
    let old = Assignment::read(&text).expect("a definition");
    if old.id != id && page == keys::GRADED {
        store.insert(keys::PREVIOUS.into(), text.clone());
    }
    store.insert(shelf_key(&old), text);
}

#[test]
fn corrected_definition_arrives_wherever_either_version_is_stored() {
    let move_on = |store: &mut Documents, page: &str, weeks: usize| {
        for week in &["5", "6"][..weeks] {
            open_definition(store, page, week, week);
        }
    };
    for page in [keys::GRADED, keys::COMPOSED] {
        for (teacher_weeks, assistant_weeks) in (0..9).map(|case| (case / 3, case % 3)) {
            let [mut teacher, mut assistant] = [Documents::new(), Documents::new()];
            open_definition(&mut teacher, page, "4", "Wrong");
            let first = export(&mut teacher);
            import(&mut assistant, &first, no_question);
            open_definition(&mut assistant, keys::GRADED, "4", "Wrong");
            open_definition(&mut teacher, page, "4", "Right");
            move_on(&mut teacher, page, teacher_weeks);
            move_on(&mut assistant, keys::GRADED, assistant_weeks);

            import(&mut assistant, &export(&mut teacher), no_question);
            import(&mut assistant, &first, no_question);
            let case = format!("{page}, {teacher_weeks}, {assistant_weeks}");
            if let Some(key) = [keys::GRADED, keys::PREVIOUS].get(assistant_weeks) {
                assert!(assistant[*key].contains("Right"), "{case}");
            }
            let superseded = superseded_definitions(&assistant).into_iter().map(|old| old.title);
            assert_eq!(Vec::from_iter(superseded), ["Wrong"], "{case}");
        }
    }
}

#[test]
fn added_submission_is_named() {
    let sources = |list: &str| Documents::from([(format!("{}a", keys::SOURCES), list.into())]);
    let mut store = sources(r#"[["roster.csv",{},false]]"#);
    let file = sources(r#"[["roster.csv",{},false],["late.txt",{},false]]"#);
    assert_eq!(import(&mut store, &file, no_question).added_sources, ["late.txt"]);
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
        let file = export(&mut file);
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
    export(&mut store);
    let file = Documents::from(damaged.map(|key| (key.into(), "{".into())));
    let merged = import(&mut store, &file, no_question);
    assert_eq!(merged.unreadable, damaged);
    assert_eq!(merged.changes, []);
}

#[test]
fn file_without_a_history_asks_once_and_nothing_is_preselected() {
    let [mut store, mut file] = [(STEP, "own"), (PASSED, "other")].map(|(key, text)| {
        let mut store = new_store(&version("a"));
        store.insert(key.into(), text.into());
        edit_work(&mut store, |work| work.submission.answer_mut("a").source = text.into());
        store
    });
    edit_work(&mut file, |work| work.submission.answer_mut("a").finished = true);
    let conflicts = merge(&store, &file, &Choices::new(), salt()).conflicts;
    assert_eq!(Vec::from_iter(conflicts.iter().map(|conflict| conflict.side)), [None; 2]);
    import(&mut store, &file, || Side::Local);
    assert_eq!(import(&mut store, &file, no_question).changes, []);
}

#[test]
fn pass_of_the_edited_code_can_replace_an_older_pass() {
    let [mut store, file] = ["older", "edited"].map(|passed| {
        Documents::from([(STEP.into(), "edited".into()), (PASSED.into(), passed.into())])
    });
    import(&mut store, &file, || Side::File);
    assert_eq!([&store[PASSED], &store["quorate-draft-v1:1"]], ["edited", "older"]);
}

#[test]
fn blank_pass_does_not_replace_code() {
    let mut store = Documents::from([(STEP.into(), "mine".into())]);
    import(&mut store, &Documents::from([(PASSED.into(), String::new())]), no_question);
    assert_eq!(store[STEP], "mine");
}

/// Returns the only score that release 1.10 or an earlier one has stored.
fn old_score(store: &Documents) -> String {
    pairs(&store[OLD_DECISIONS])["score 1 student s1"].clone()
}

fn set_old_score(store: &mut Documents, text: &str) {
    let mut all = pairs(store.get(OLD_DECISIONS).map_or("[]", String::as_str));
    all.extend(score(text));
    store.insert(OLD_DECISIONS.into(), serde_json::json!(Vec::from_iter(all)).to_string());
}

fn score(text: &str) -> Decisions {
    Decisions::from([("score 1 student s1".into(), text.into())])
}

#[test]
fn settled_score_is_not_disputed_on_either_computer_but_a_concurrent_regrade_is() {
    let [mut teacher, mut assistant] = ["1", "2"].map(|text| {
        let mut store = Documents::new();
        decide(&mut store, score(text));
        store
    });
    let send = |from: &mut Documents, to: &mut Documents| {
        import(to, &export(from), no_question).disagreements.len()
    };
    assert_eq!(send(&mut assistant, &mut teacher), 1);
    decide(&mut teacher, score("1"));
    for _ in 0..2 {
        assert_eq!(send(&mut assistant, &mut teacher) + send(&mut teacher, &mut assistant), 0);
        assert_eq!([scores(&teacher), scores(&assistant)], [score("1"), score("1")]);
    }
    decide(&mut teacher, score("3"));
    decide(&mut assistant, score("2"));
    assert_eq!(send(&mut assistant, &mut teacher), 1);
}

#[test]
fn conflict_that_release_1_7_stored_stays_until_it_is_settled() {
    let pairs = r#"[["backup score 1 student s1","2c8c17b3e73633d7"],
        ["score 1 student s1","[conflict] 1 | 2"]]"#;
    let released = Documents::from([(OLD_DECISIONS.into(), pairs.into())]);
    for mut store in [Documents::new(), released.clone()] {
        import(&mut store, &released, no_question);
        assert_eq!(old_score(&store), "[conflict] 1 | 2");
        set_old_score(&mut store, "2");
        assert_eq!(import(&mut store, &released, no_question).disagreements, []);
        assert_eq!(old_score(&store), "2");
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

fn released(name: &str) -> String {
    std::fs::read_to_string(repository().join("tests/released").join(name)).expect(name)
}

fn released_backup(name: &str) -> Documents {
    let text = released(name);
    let lines = text.lines().map(|line| line.split_once('\t').expect(line));
    lines.map(|(key, json)| (key.into(), serde_json::from_str(json).expect(key))).collect()
}

/// The backup of 1.7 and its spreadsheet have an unresolved conflict. That of 1.8 has corrected the
/// score in its spreadsheet from 2 to 3.
#[test]
fn released_gradebooks_keep_their_conflicts_and_corrections() {
    for (release, expected) in [("1.7.0", "[conflict] 3 | 2"), ("1.8.0", "3")] {
        let mut store = Documents::new();
        import(&mut store, &released_backup(&format!("gradebook-{release}.txt")), no_question);
        let old = store.iter().find(|(key, _)| key.starts_with(keys::OLD_DECISIONS));
        let mut old = pairs(old.expect(release).1);

        let sheet = released(&format!("grades-{release}.csv"));
        let input =
            text_input("grades.csv", sheet.trim_start_matches('\u{feff}'), InputRole::Scores);
        let mut book = grade_inputs(&publish_file(&store[keys::GRADED]), vec![input]);
        let mut saved = Decisions::new();
        open_old(&mut book, &mut old, &mut saved);
        let mut regrade = |book: &mut Gradebook, changes: Decisions| {
            saved.extend(changes);
            book.apply_imported(&mut saved, salt());
            while book.step() {}
        };
        regrade(&mut book, Decisions::new());
        assert_eq!(book.decision(0, Decision::Score(0)).as_deref(), Some(expected));

        let changes = book.decide(0, Decision::Score(0), "4");
        regrade(&mut book, changes);
        assert_eq!(grades(&book), ["4"], "{release}");
    }
}

/// The spreadsheet raised Ada's score from 2 to 3 and Bo's from 1 to 2. The teacher then gave Bo 4
/// and Cy 1.
#[test]
fn released_gradebook_keeps_its_packed_histories_and_undoes_its_import() {
    let file = released_backup("gradebook-1.9.0.txt");
    let mut store = Documents::new();
    import(&mut store, &file, no_question);
    let key = |prefix: &str| file.keys().find(|key| key.starts_with(prefix)).expect(prefix);
    assert!(without_spare_histories(&file[key(keys::OLD_DECISIONS)]).is_some(), "Cy's is spare");
    let mut old = pairs(&store[key(keys::OLD_DECISIONS)]);
    let sources: [(String, FileContent, bool); 2] =
        serde_json::from_str(&store[key(keys::SOURCES)]).expect("the files");
    let [class, sheet] = sources.map(|(name, content, imports_scores)| {
        let role = if imports_scores { InputRole::Scores } else { InputRole::Selected };
        Input::new(&name, content, role)
    });
    let published = publish_file(&store[keys::GRADED]);
    let regrade = |inputs: Vec<Input>, saved: &mut Decisions| {
        let mut book = grade_inputs(&published, inputs);
        book.apply_imported(saved, salt());
        while book.step() {}
        book
    };

    let mut recorded = Decisions::new();
    let mut book = grade_inputs(&published, vec![class.clone(), sheet.clone()]);
    open_old(&mut book, &mut old, &mut recorded);
    assert_eq!(old, Decisions::new());

    let mut saved = recorded.clone();
    let spreadsheet = Spreadsheet::read(&sheet, English);
    assert_eq!(grades(&regrade(vec![class.clone(), sheet], &mut saved)), ["3", "4", "1"]);

    change_spreadsheets(&mut saved, &[], Some(&spreadsheet), None, salt());
    let mut book = regrade(vec![class.clone()], &mut saved);
    assert_eq!(grades(&book), ["2", "4", "1"]);

    // A co-grader who has only the backup receives later changes without a conflict.
    saved.extend(book.decide(2, Decision::Score(0), "0"));
    record_decisions(&mut saved, salt());
    let mut co_grader = recorded;
    merge_backup(&mut co_grader, &saved, false, salt());
    assert_eq!(grades(&regrade(vec![class], &mut co_grader)), ["2", "4", "0"]);
}

#[test]
fn released_spreadsheet_keeps_its_scores_and_identifying_cells() {
    let published = publish_file(&released_backup("gradebook-1.9.0.txt")[keys::GRADED]);
    let sheet = released("grades-1.9.0.csv");
    let input = |text: &str| {
        text_input("grades.csv", text.trim_start_matches('\u{feff}'), InputRole::Scores)
    };
    assert_eq!(grades(&grade_inputs(&published, vec![input(&sheet)])), ["3", "2", ""]);

    let swapped = sheet.replace("ada@", "\0").replace("bo@", "ada@").replace('\0', "bo@");
    let spreadsheet = Spreadsheet::read(&input(&swapped), English);
    let error = spreadsheet.error().expect("the email addresses are in the wrong rows");
    assert!(error.contains("bo@example.org"), "{error}");
}

/// Bo exported this work from a shared computer.
#[test]
fn released_backup_remembers_its_student() {
    for (student, questions) in [("bo", 0), ("cy", 1)] {
        let mut home = released_backup("progress-1.9.0.txt");
        let mut shared = home.clone();
        edit_work(&mut shared, |work| work.submission.student_id = student.into());
        answer(&mut shared, "a", "second");
        edit_work(&mut shared, |work| work.prepare_submission(1));
        edit_work(&mut shared, |work| work.submission.student_id = "bo".into());
        let merged = import(&mut home, &export(&mut shared), || Side::Local);
        assert_eq!(merged.conflicts.len(), questions, "{student}");
    }
}

#[test]
fn released_backup_is_older_than_the_work_that_continues_it() {
    let file = released_backup("progress-1.8.0.txt");
    let mut store = Documents::new();
    import(&mut store, &file, no_question);
    assert_eq!(text_of(&store, "a"), Response::Text("second".into()));

    answer(&mut store, "a", "third");
    store.insert(STEP.into(), "// third".into());
    assert!(import(&mut store, &file, no_question).drafts.is_empty());
    assert_eq!(text_of(&store, "a"), Response::Text("third".into()));
    assert_eq!(store[STEP], "// third");
}

#[test]
fn released_backup_keeps_its_settled_questions() {
    let file = released_backup("progress-1.7.0.txt");
    let mut store = Documents::new();
    let merged = import(&mut store, &file, no_question);
    assert_eq!(merged.shelved, ["First version"]);
    assert!(store.keys().filter(|key| !key.starts_with(keys::HISTORY)).eq(file.keys()));
    assert!(work(&store).has_replaced(&version("a")));
    assert_eq!(work(&store).declined_answers.len(), 1);
    assert_eq!(old_score(&store), "1");

    // The browser that wrote the backup had already rejected this score.
    let mut rejected = Documents::new();
    set_old_score(&mut rejected, "2");
    let mut upgraded = file;
    assert_eq!(import(&mut upgraded, &rejected, no_question).disagreements, []);
    assert_eq!(old_score(&upgraded), "1");
}
