//! Checks that exercise variants are solvable, equally hard, described correctly, and resistant to
//! plagiarism.

use std::collections::BTreeSet;

use quorate_assignment::{Activity, PublishedAssignment, Solution, Task, VariantSearch};
use quorate_catalog::{BuiltinExercise, exercise_variants, exercises};
use quorate_core::Language::{self, Chinese, English};
use quorate_core::time::SECOND;
use quorate_core::{Digest, NodeId, Tick};
use quorate_lesson::{DeadEnd, Exercise};
use quorate_simulator::{Record, Run, ScheduledAction, Timestamp};
use quorate_test_tiers::by_tier;

use super::common::{
    CATALOG, LIBRARY, actions, attempts, builtin_variants, exercise, grade, new_submission,
    publish, solve, tasks,
};

fn goal_exercise_ids() -> impl Iterator<Item = &'static str> {
    quorate_catalog::install();
    exercises().filter(|it| !it.is_quiz()).map(|it| it.id)
}

/// Returns a student's variant of the first item, and the actions of `attempt` mapped to that
/// variant.
fn map_to_variant(
    published: &PublishedAssignment,
    student: usize,
    attempt: &str,
) -> (Exercise, Vec<ScheduledAction>) {
    let id = (1000 + student).to_string();
    let exercise = exercise(&tasks(published, &id)[0]).clone();
    let variant = published.student_copy().variant(0, &id, &CATALOG).expect("a variant");
    let actions = variant.actions(&actions(attempt, &exercise), exercise.setup());
    (exercise, actions.expect("valid actions"))
}

/// Returns the dead ends of a student's variant of the first item.
fn dead_ends(published: &PublishedAssignment, student: usize) -> Vec<DeadEnd> {
    let copy = published.student_copy();
    let builtin = copy.builtin_exercise(0).and_then(BuiltinExercise::find).expect("an exercise");
    let variant = copy.variant(0, &(1000 + student).to_string(), &CATALOG).expect("a variant");
    builtin.dead_ends(English).iter().map(|it| variant.dead_end(it)).collect()
}

fn solves(exercise: &Exercise, actions: &[ScheduledAction], until: Tick) -> bool {
    actions.iter().all(|it| it.at.tick >= exercise.start)
        && exercise.judge(actions, until).solved_at().is_some()
}

/// Returns one student index for each variant of the first item.
fn one_student_per_variant(published: &PublishedAssignment) -> Vec<usize> {
    let mut seen = BTreeSet::new();
    let variant = |student: &usize| {
        published.student_copy().variant(0, &(1000 + student).to_string(), &CATALOG)
    };
    (0..400).filter(|student| seen.insert(variant(student).map(String::from))).collect()
}

#[test]
fn every_builtin_variant_accepts_the_solution_and_rejects_wrong_attempts() {
    for id in goal_exercise_ids() {
        let published = publish(&format!("[[item]]\nexercise = 'exercise/{id}'"));
        let students = one_student_per_variant(&published);
        assert!(students.len() >= 7 && students.len() == builtin_variants(id).len(), "{id}");
        for (index, student) in students.into_iter().enumerate().step_by(by_tier(7, 1)) {
            let (exercise, solution) = map_to_variant(&published, student, attempts(id, '+')[0]);
            let delay_note = &tasks(&published, &(1000 + student).to_string())[0].text;
            assert_eq!(delay_note, "", "the text of {id} must not name a time");
            let judgment = exercise.judge(&solution, 15 * SECOND);
            let solved_at =
                judgment.solved_at().unwrap_or_else(|| panic!("{id}, student {student}"));
            let best_action_count = exercise.authored_goal.best_action_count.map(usize::from);
            assert_eq!(Some(judgment.actions.len()), best_action_count, "{id}, student {student}");
            let dead_end = exercise.find_dead_end(&dead_ends(&published, student), &judgment);
            assert_eq!(dead_end, None, "{id}, student {student}");
            // Wrong attempts take longer to replay, so check them for only some variants.
            for wrong_attempt in
                attempts(id, '-').into_iter().chain([""]).filter(|_| index % 10 == 0)
            {
                let (_, wrong_attempt) = map_to_variant(&published, student, wrong_attempt);
                assert!(
                    !solves(&exercise, &wrong_attempt, solved_at + SECOND),
                    "{id}, student {student}"
                );
            }
        }
    }
}

#[test]
fn a_variants_dead_ends_use_its_own_nodes_and_values() {
    let published = publish("[[item]]\nexercise = 'exercise/late-commit'");
    for student in 0..5 {
        let (exercise, actions) = map_to_variant(&published, student, "160 heal");
        let judgment = exercise.judge(&actions, SECOND);
        let found = exercise.find_dead_end(&dead_ends(&published, student), &judgment);
        let (_, reason) = found.expect("a dead end");
        let value = exercise.authored_goal.condition.split(' ').nth(9).expect("a value");
        let expected = format!("{} has committed SET {value} ", leader_at_start(&exercise));
        assert!(reason.starts_with(&expected), "{reason}");
    }
}

/// Simulates `count` students who each copy the next student's solution, and returns the number of
/// failures for two copying methods:
///
/// 1. Submit the solution unchanged.
/// 2. Repeat its actions, with their times shifted to match the start of the student's own variant.
fn count_failed_copies(id: &str, count: usize) -> [usize; 2] {
    let published = publish(&format!("[[item]]\nexercise = 'exercise/{id}'"));
    let class: Vec<_> =
        (0..=count).map(|it| map_to_variant(&published, it, attempts(id, '+')[0])).collect();
    let mut failures = [0, 0];
    for ((own, _), (other, actions)) in class.iter().zip(&class[1..]) {
        let until = own.start + 4 * SECOND;
        let submitted = Solution::new(other, actions, until).actions(own);
        failures[0] += usize::from(!submitted.is_ok_and(|it| solves(own, &it, until)));
        let mut repeated = actions.clone();
        repeated.iter_mut().for_each(|it| it.at.tick = it.at.tick + own.start - other.start);
        failures[1] += usize::from(!solves(own, &repeated, until));
    }
    failures
}

#[test]
fn copied_solutions_fail_for_most_classmates() {
    for id in goal_exercise_ids() {
        let [submitted, _] = count_failed_copies(id, 6);
        assert!(submitted >= 4, "{id}: {submitted}");
    }
    for id in &["unanswered", "late-commit", "figure-8", "membership"][..by_tier(1, 4)] {
        let [_, repeated] = count_failed_copies(id, 20);
        assert!(repeated >= 14, "{id}: {repeated}");
    }
}

/// Prints the failure rates of copied solutions, as reported in `docs/measurements.md`.
#[test]
#[ignore = "measurement"]
fn benchmark_copy_failures() {
    for id in goal_exercise_ids() {
        let [submitted, repeated] = count_failed_copies(id, 200).map(|count| count / 2);
        println!("| `{id}` | {submitted}% | {repeated}% |");
    }
}

/// Prints new entries for the exercises that are missing from
/// `content/exercises/variants.txt`. Existing entries must not change, because
/// submissions depend on them.
#[test]
#[ignore = "generator"]
fn generator_missing_variants() {
    for id in goal_exercise_ids().filter(|id| exercise_variants(id).is_empty()) {
        let [material, translation] =
            Language::COMPLETE.map(|it| LIBRARY.builtin(id, it).expect(id));
        let exercise = material.exercise.as_ref().expect("a goal");
        let annotations = translation.lesson.annotations();
        let texts = annotations.iter().map(|it| it.text.as_str()).filter(|it| !it.is_ascii());
        let wrong = attempts(id, '-').iter().map(|it| actions(it, exercise)).collect();
        let solution = actions(attempts(id, '+')[0], exercise);
        let search = VariantSearch::new(&material, &texts.collect::<Vec<_>>(), solution, wrong);
        let mut search = search.expect(id);
        while search.step() {}
        println!("{id} {}", search.pool());
    }
}

fn task_text(task: &Task) -> &str {
    let Some(Activity::Exercise(material)) = &task.activity else { panic!("not an exercise") };
    &material.lesson.goal().expect("a goal").0.text
}

fn leader_at_start(exercise: &Exercise) -> NodeId {
    let mut run = Run::new(exercise.setup(), &exercise.scenario(&[]).actions);
    run.run_until(Timestamp::at(exercise.start), u64::MAX, &mut Record::default());
    run.world().leader().expect("a leader")
}

#[test]
fn task_text_mentions_the_actual_leader_in_both_languages() {
    let published = publish("[[item]]\nexercise = 'exercise/two-leaders'");
    let mut leaders = BTreeSet::new();
    for student in one_student_per_variant(&published) {
        let id = (1000 + student).to_string();
        let [english, chinese] = [English, Chinese]
            .map(|it| published.student_copy().tasks(&id, &CATALOG, it).expect("tasks").remove(0));
        let leader = leader_at_start(exercise(&english));
        let expected = format!(
            "{leader} is the leader of term 1. Get a second server elected while {leader} is still \
             leader."
        );
        assert_eq!(task_text(&english), expected);
        assert!(task_text(&chinese).starts_with(&format!("{leader} 是任期 1")));
        assert!(exercise(&english).authored_goal.hint.starts_with("A leader steps down"));
        leaders.insert(leader);
    }
    assert_eq!(leaders.len(), 5);
}

/// An exercise in which the random seed determines the leader. No scripted action triggers the
/// election.
const CUSTOM_EXERCISE: &str = "[[item]]
text = 'Start by looking at C.'
exercise = '''
raft n5 c1 x7 w0
250 X L S4
400 say C is the leader, and has committed SET 4. Get a second leader.
400 goal C leader and 2 leader and 3 have SET x 4
400 limit 1 action
'''
";

#[test]
fn custom_exercise_has_variants_only_with_a_solution() {
    assert_eq!(publish(CUSTOM_EXERCISE).variants(0), None);
    let solution = "410 cut C-ABDE";
    let published = publish(&format!("{CUSTOM_EXERCISE}solution = '{solution}'"));
    let summary = published.variants(0).expect("variants");
    assert!(summary.count >= 20 && summary.copy_failure_percent >= 60, "{summary:?}");
    for student in 0..by_tier(3, 12) {
        let (exercise, solution) = map_to_variant(&published, student, solution);
        assert!(solves(&exercise, &solution, 5 * SECOND));
        let task = tasks(&published, &(1000 + student).to_string()).remove(0);
        let leader = leader_at_start(&exercise);
        let value = exercise.authored_goal.condition.rsplit(' ').next().expect("a value");
        let expected = format!("{leader} is the leader, and has committed SET {value}.");
        assert!(task_text(&task).starts_with(&expected), "{}", task_text(&task));
        assert_eq!(task.text, format!("Start by looking at {leader}."));
    }
}

#[test]
fn delayed_variant_says_so_if_the_text_names_a_time() {
    let published = publish("[[item]]\nexercise = 'exercise/error-bound'\ntext = 'Act at 99 ms.'");
    assert!(tasks(&published, "1001")[0].text.contains("start 269 ms later"));
}

#[test]
fn variants_can_be_turned_off() {
    let published = publish("variants = false\n[[item]]\nexercise = 'exercise/two-leaders'");
    assert!(!published.student_copy().has_variants());
    assert_eq!(tasks(&published, "1001"), tasks(&published, "1002"));
}

#[test]
fn equivalent_spellings_of_a_student_id_select_the_same_variant() {
    let published = publish("[[item]]\nexercise = 'exercise/figure-8'");
    for (id, other) in [("007", "7"), ("1,234.0", "1234"), ("AB 12", "ab12"), ("１２３", "123")]
    {
        assert_eq!(tasks(&published, id), tasks(&published, other));
    }
    assert_ne!(tasks(&published, "7"), tasks(&published, "123"));
}

#[test]
fn manual_delivery_rules_and_initial_votes_are_renamed() {
    let script = "raft n5 c0 manual=1\n0 init A _t1_vB\n0 init B _t1_vB\n5 cut ABC-D-E\n\
                  6 drop every B-A append-entries\n10 goal B leader\n";
    let solution = "20 fire B election\n30 deliver all B-AC\n40 deliver all AC-B";
    let published =
        publish(&format!("[[item]]\nexercise = '''{script}'''\nsolution = '''{solution}'''"));
    assert!(
        published.variants(0).is_some_and(|it| it.count >= 20 && it.copy_failure_percent >= 70)
    );
    for student in 0..by_tier(3, 8) {
        let (exercise, solution) =
            map_to_variant(&published, student, &solution.replace('\n', "~"));
        assert!(solves(&exercise, &solution, SECOND));
        let (candidate, start) = (&exercise.authored_goal.condition[..1], script_of(&exercise));
        assert_eq!(start.matches(&format!("_v{candidate}")).count(), 2, "{start}");
        assert!(start.contains(&format!("drop every {candidate}-")), "{start}");
    }
}

fn script_of(exercise: &Exercise) -> String {
    quorate_scenario::script(&exercise.scenario(&[]))
}

/// Each line of the record has an exercise, the digest of its variants, and the digest of the runs
/// and goals that three students get. `RECORD=1` appends the exercises that have no line.
#[test]
fn released_variants_give_each_student_the_same_run() {
    let released = include_str!("../released/variants.txt");
    let id_of = |line: &'static str| line.split('\t').next().expect("an ID");
    if std::env::var_os("RECORD").is_some() {
        let new = goal_exercise_ids().filter(|id| released.lines().all(|line| id_of(line) != *id));
        let lines: String = new.map(|id| variant_record(id) + "\n").collect();
        let path = quorate_tests::repository().join("tests/released/variants.txt");
        std::fs::write(path, [released, &lines].concat()).expect("failed to write variants");
    }
    for line in released.lines() {
        assert_eq!(variant_record(id_of(line)), line);
    }
}

fn variant_record(id: &str) -> String {
    let published = publish(&format!("[[item]]\nexercise = 'exercise/{id}'"));
    let runs = ["s310", "1001", "20270104"].map(|student| {
        let task = tasks(&published, student).remove(0);
        let exercise = exercise(&task);
        let link = quorate_scenario::link(&exercise.scenario(&[]));
        format!("{link} {} {}", exercise.start, exercise.authored_goal.condition)
    });
    let [pool, chosen] = [exercise_variants(id), &runs.join(" ")].map(|it| Digest::of(&it));
    format!("{id}\t{pool:016x}\t{chosen:016x}")
}

#[test]
fn solution_for_another_versions_variant_is_never_a_final_zero() {
    let items = "[[item]]\nexercise = '''\nraft n5 c0\n100 fire A election\n300 goal 2 leader\n\
                 300 limit only cut\n'''\nsolution = '350 cut A-BCDE'";
    let original = publish(items);
    let mut work = new_submission(&original, "s1", "Ada");
    solve(&original, &mut work, 0, "350 cut A-BCDE");
    let edited = publish(&format!("{items}\ntext = 'The exercise starts at 300 ms.'"));
    let mut book = grade(&edited, &work.encode());
    book.decide(0, quorate_assignment::Decision::Version, "accept");
    let row = &book.rows()[0];
    assert!(row.needs_review() && row.marks[0].reason.contains("another version"), "{row:?}");
}
