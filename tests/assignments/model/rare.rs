//! Cases that few random sequences reach.

use quorate_assignment::{Lms, Points};

use super::super::classes::Dice;
use super::course::{Act, Decision, Question, id};
use super::desk::results;
use super::lms::{Export, Fault, Server};
use super::steps::{Edit, QuestionKind, Roster, Sequence};
use super::{Checked, OTHER_CHECKS};

impl Sequence {
    /// Takes a step, and checks every invariant.
    fn then(&mut self, step: impl FnOnce(&mut Self)) {
        self.course.time += 1;
        step(self);
        for other in 0..OTHER_CHECKS {
            self.check(other).unwrap_or_else(|error| panic!("{error}\n{}", self.log.join("\n")));
        }
    }

    /// Adds an attempt of the first student that gives every question the same answer.
    fn then_submit(&mut self, answer: Option<usize>) {
        self.then_submit_each(&|_| answer);
    }

    /// Like [`Self::then_submit`], with an answer for each question's ID.
    fn then_submit_each(&mut self, answer: &dyn Fn(usize) -> Option<usize>) {
        self.then(|sequence| {
            let questions = sequence.course.questions.iter();
            let answers =
                questions.map(|question| (question.id, (question.wording, answer(question.id))));
            sequence.submit_as(0, id(0), answers.collect());
            let link = sequence.links.last().expect("a link").clone();
            sequence.desk.files.push((format!("link-{}.txt", sequence.course.time), link));
        });
    }

    fn then_export(&mut self, server: usize, kind: Export) {
        self.then(|sequence| {
            let checked = sequence.export(server, kind);
            checked.unwrap_or_else(|error| panic!("{error}\n{}", sequence.log.join("\n")));
        });
    }

    fn then_decide(&mut self, student: usize, acts: &[Act]) {
        self.then(|sequence| {
            let attempt = sequence.course.counted(student);
            let round = acts.iter().map(|act| Decision { student, attempt, act: act.clone() });
            sequence.decide(round.collect(), false).unwrap_or_else(|error| panic!("{error}"));
        });
    }
}

fn start(roster: Roster) -> Sequence {
    let mut sequence = Sequence::starting_with(roster, QuestionKind::Essay, Dice::new(0));
    sequence.then_submit(Some(0));
    sequence
}

#[test]
fn disputed_id_stays_disputed_on_another_computer() {
    let mut sequence = start(Roster::Mistaken);
    sequence.then(Sequence::continue_with_export);
    sequence.then(|sequence| sequence.set_roster(Roster::Correct));
    sequence.then(Sequence::continue_with_export);
    sequence.then(|sequence| sequence.import_again(0));
    sequence.then(Sequence::continue_with_export);
    // The export from before the dispute does not settle it, in either order.
    sequence.then(|sequence| sequence.import_again(1));
    sequence.then(|sequence| sequence.desk.sheets.reverse());
}

#[test]
fn score_carries_over_only_to_a_known_answer() {
    let mut sequence = start(Roster::Correct);
    // Once a question is both reworded and moved, the attempt seems to have no answer to it.
    sequence.then(|sequence| {
        sequence.course.questions[0].wording += 1;
        sequence.course.questions.rotate_left(1);
        sequence.republish(Edit::Structure);
    });
    sequence.then_decide(0, &[Act::Score { question: 0, points: 4 }]);
    sequence.then_submit(None);
    sequence.then(Sequence::continue_with_export);
}

#[test]
fn score_for_a_new_question_does_not_reach_an_attempt_that_lacks_it() {
    let mut sequence = start(Roster::Correct);
    sequence.then_decide(0, &[Act::Score { question: 0, points: 1 }]);
    sequence.then_decide(0, &[Act::Score { question: 1, points: 1 }]);
    sequence.then(|sequence| {
        let added = Question { id: 2, ..sequence.course.questions[0].clone() };
        sequence.course.questions.insert(0, added);
        sequence.republish(Edit::Structure);
    });
    sequence.then_submit(None);
    sequence.then_decide(0, &[Act::Score { question: 2, points: 4 }]);
    sequence.then(|sequence| {
        let accept = Decision { student: 0, attempt: Some(0), act: Act::Accept };
        sequence.decide(vec![accept], false).unwrap_or_else(|error| panic!("{error}"));
    });
    assert!(!results(&sequence.desk.open()).expect("results").contains_key(&0));
}

#[test]
fn score_for_a_moved_and_reworded_question_does_not_reach_an_earlier_attempt() {
    let mut sequence = start(Roster::Correct);
    sequence.then_submit_each(&|question| (question == 0).then_some(0));
    // The remaining question now has the place of the one that the student answered.
    sequence.then(|sequence| {
        sequence.course.questions.remove(0);
        sequence.course.questions[0].wording += 1;
        sequence.republish(Edit::Structure);
    });
    sequence.then_submit(None);
    sequence.then_decide(0, &[Act::Score { question: 1, points: 1 }]);
    sequence.then(|sequence| {
        let accept = Decision { student: 0, attempt: Some(1), act: Act::Accept };
        sequence.decide(vec![accept], false).unwrap_or_else(|error| panic!("{error}"));
    });
    assert!(!results(&sequence.desk.open()).expect("results").contains_key(&0));
}

#[test]
fn cleared_override_confirms_nothing() {
    let mut sequence = start(Roster::Worksheet);
    sequence.then_decide(0, &[Act::Ignore, Act::Override(Some(1))]);
    sequence.then_decide(0, &[Act::Override(Some(2))]);
    // Once the student has an ID, clearing the override replaces it instead of deleting it.
    sequence.then(|sequence| sequence.set_roster(Roster::Correct));
    sequence.then_decide(0, &[Act::Override(None)]);
}

#[test]
fn clearing_the_override_of_one_namesake_keeps_that_of_the_other() {
    let mut sequence = start(Roster::Names);
    sequence.then_decide(4, &[Act::Override(Some(2))]);
    // After each new order, the earlier decisions may be about either namesake.
    sequence.then(|sequence| sequence.reorder_roster(&[5, 0, 1, 2, 3, 4]));
    sequence.then_decide(5, &[Act::Override(None)]);
    sequence.then(|sequence| sequence.reorder_roster(&[0, 4, 1, 5, 2, 3]));
}

#[test]
fn feedback_of_a_lost_export_is_reported_once_there_is_none() {
    let mut sequence = start(Roster::Worksheet);
    // This settles the scale before the backup, while the student's grade is not final.
    sequence.then_export(0, Export::AfterDownload);
    sequence.then_decide(0, &[Act::Score { question: 0, points: 4 }]);
    sequence.then_decide(0, &[Act::Score { question: 1, points: 5 }]);
    let backup = sequence.back_up();
    sequence.then_export(0, Export::AfterDownload);
    sequence.has_lost_export = true;
    sequence.restore(backup);
    // An override has no feedback. This one leaves the grade as it is, so nothing is held.
    sequence.then_decide(0, &[Act::Override(Some(9))]);
    sequence.then_export(0, Export::AfterDownload);
    assert!(sequence.servers[0].records[0].comment.contains("4/5"));
}

#[test]
fn download_of_one_lms_does_not_vouch_for_the_other() {
    const CANVAS: usize = 0;
    const MOODLE: usize = 1;
    for (edited, downloaded) in [(MOODLE, CANVAS), (CANVAS, MOODLE)] {
        let mut sequence = start(Roster::Correct);
        sequence.servers.push(Server::new(Lms::Moodle));
        sequence.then_decide(0, &[Act::Override(Some(3))]);
        sequence.then_export(CANVAS, Export::AfterDownload);
        sequence.then_export(MOODLE, Export::AfterDownload);

        // The other LMS still has the exported grade, as if nobody had corrected it.
        sequence.enter_in_lms(edited, 0, Some(Points::whole(50)));
        sequence.download(downloaded);
        sequence.then_decide(0, &[Act::Override(Some(4))]);
        sequence.then_export(edited, Export::Uploaded);
    }
}

/// Exports a regrade after the steps that expose a fault, and after a random edit in the LMS.
fn regrade(fault: Fault, is_faulty: bool, seed: u64) -> Checked {
    let mut sequence = start(Roster::Correct);
    sequence.then_decide(0, &[Act::Override(Some(3))]);
    sequence.fault = is_faulty.then_some(fault);
    sequence.dice = Dice::new(seed);
    if matches!(fault, Fault::DismissesDoubt | Fault::ForgetsRestore) {
        sequence.download(0);
        sequence.restore_older_backup(0)?;
        sequence.add_again(0);
        return sequence.export(0, Export::Uploaded);
    }
    sequence.export(0, Export::Uploaded)?;
    if fault != Fault::ForgetsExports {
        sequence.download(0);
        if fault == Fault::KeepsVisit { sequence.reload() } else { sequence.wait() }
    }
    sequence.edit_in_lms(0);
    sequence.then_decide(0, &[Act::Override(Some(4))]);
    sequence.export(0, Export::Uploaded)
}

#[test]
fn faults_of_the_page_violate_the_model() {
    for fault in [
        Fault::ForgetsExports,
        Fault::KeepsVisit,
        Fault::StopsClock,
        Fault::DismissesDoubt,
        Fault::ForgetsRestore,
    ] {
        let is_noticed =
            |seed: &u64| regrade(fault, true, *seed).is_err_and(|error| error.starts_with("9:"));
        let seed = (0..100).find(is_noticed).unwrap_or_else(|| panic!("{fault:?}"));
        assert_eq!(regrade(fault, false, seed), Ok(()));
    }
}
