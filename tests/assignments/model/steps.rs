//! The steps that students and teachers take. Each changes both the model and the gradebook.

use std::rc::Rc;

use quorate_assignment::{Decision as Cell, Gradebook, Lms};

use super::super::classes::Dice;
use super::super::common::publish;
use super::course::{Act, Answers, Attempt, CHOICES, Course, Decision, NAMES, Question, id};
use super::desk::{Desk, File, Sheet, results, student_in};
use super::files::{self, MISLISTED};
use super::lms::{Fault, Server};
use super::{Checked, ensure_same, snapshot};

const SUBMITTERS: usize = 4;
/// The hour that a worksheet shows for each submission, in two teachers' time zones.
pub(super) const HOME_HOUR: usize = 9;
const ABROAD_HOUR: usize = 17;

/// The most recent source of the class list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Roster {
    Names,
    Worksheet,
    /// It has IDs, of which one is wrong.
    Mistaken,
    Correct,
}

impl Roster {
    /// The LMS of a course that starts with this list. Without a worksheet, an export needs every
    /// student's right ID.
    const fn initial_lms(self) -> Option<Lms> {
        match self {
            Self::Worksheet => Some(Lms::Moodle),
            Self::Correct => Some(Lms::Canvas),
            Self::Names | Self::Mistaken => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuestionKind {
    Essay,
    Choice,
}

impl QuestionKind {
    fn random(dice: &mut Dice) -> Self {
        if dice.below(2) == 0 { Self::Essay } else { Self::Choice }
    }
}

/// What an edit of the assignment changes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Edit {
    /// The list of items.
    Structure,
    /// A question's wording, or the order of its choices.
    Text,
    /// The points or the correct choice.
    Key,
}

pub(super) struct Sequence {
    pub(super) course: Course,
    pub(super) desk: Desk,
    pub(super) servers: Vec<Server>,
    /// The time in milliseconds.
    pub(super) now: u64,
    /// True once a restored backup may lack an export.
    pub(super) has_lost_export: bool,
    pub(super) fault: Option<Fault>,
    pub(super) dice: Dice,
    pub(super) roster: Roster,
    /// The link of each attempt.
    pub(super) links: Vec<String>,
    pub(super) log: Vec<String>,
    /// True if the students submit in Moodle, which is then the first server.
    pub(super) uses_moodle: bool,
    deleted: Vec<Question>,
    /// True once items have moved, so that a reworded one may be taken for another.
    pub(super) is_restructured: bool,
    /// Every export that the gradebook already reflects.
    earlier_sheets: Vec<File>,
}

fn question(id: usize, kind: QuestionKind) -> Question {
    let is_essay = kind == QuestionKind::Essay;
    let points = if is_essay { 5 } else { 2 };
    Question { id, is_essay, wording: 0, first_choice: 0, correct: 0, points }
}

fn row_of(book: &Gradebook, student: usize, attempt: Option<usize>) -> Result<usize, String> {
    let row = book.rows().iter().position(|row| match (attempt, &row.submission) {
        (Some(attempt), Some(work)) => work.created == Some(attempt as u64),
        (None, None) => student_in(row) == Some(student),
        _ => false,
    });
    row.ok_or_else(|| format!("no row for student {student}, attempt {attempt:?}"))
}

impl Sequence {
    pub(super) fn new(seed: u64) -> Self {
        let mut dice = Dice::new(seed);
        let second_question = QuestionKind::random(&mut dice);
        let roster =
            dice.pick(&[Roster::Names, Roster::Worksheet, Roster::Mistaken, Roster::Correct]);
        let mut sequence = Self::starting_with(roster, second_question, dice);
        if roster == Roster::Correct && sequence.dice.below(2) == 0 {
            sequence.servers.push(Server::new(Lms::Moodle));
        }
        sequence
    }

    /// The first question is always an essay.
    pub(super) fn starting_with(roster: Roster, second_question: QuestionKind, dice: Dice) -> Self {
        let mut course = Course::default();
        course.questions = vec![question(0, QuestionKind::Essay), question(1, second_question)];
        let mut sequence = Self {
            desk: Desk::new(Rc::new(publish(&files::definition(&course.questions)))),
            log: vec![format!("{roster:?}, {:?}", course.questions)],
            uses_moodle: roster == Roster::Worksheet,
            course,
            servers: Vec::from_iter(roster.initial_lms().map(Server::new)),
            now: 0,
            has_lost_export: false,
            fault: None,
            dice,
            roster,
            links: Vec::new(),
            deleted: Vec::new(),
            is_restructured: false,
            earlier_sheets: Vec::new(),
        };
        match roster {
            Roster::Names => {
                sequence.desk.files.push(files::roster_of_names(&Vec::from_iter(0..NAMES.len())));
            }
            Roster::Worksheet => sequence.add_worksheet(HOME_HOUR),
            Roster::Mistaken | Roster::Correct => sequence.set_roster(roster),
        }
        sequence
    }

    pub(super) fn step(&mut self) -> Checked {
        self.course.time += 1;
        match if self.links.len() < 2 { 0 } else { self.dice.below(20) } {
            0..=2 => {
                let student = self.dice.below(SUBMITTERS);
                if self.submit(student, true) {
                    self.deliver(true);
                }
            }
            3 | 4 => self.deliver(false),
            5 => self.change_roster(),
            6..=8 => self.edit_assignment(),
            9 => self.paste_link()?,
            10 => self.fork()?,
            11 => self.exchange_files(),
            _ => {
                let round = self.decisions();
                let uses_sheet = self.dice.below(2) == 0;
                self.decide(round, uses_sheet)?;
            }
        }
        Ok(())
    }

    /// Returns false if the student does not submit.
    fn submit(&mut self, author: usize, may_mistype: bool) -> bool {
        let has_ids = matches!(self.roster, Roster::Mistaken | Roster::Correct);
        if author == MISLISTED && self.roster != Roster::Correct {
            return false;
        }
        let may_mistype = may_mistype && has_ids && self.course.stray(author).is_none();
        let typed_id = match self.dice.below(8) {
            0 if may_mistype => format!("{}7", id(author)),
            1 if may_mistype => id((author + 1) % MISLISTED),
            _ => id(author),
        };
        let earlier = self.course.attempts_of(author).last();
        let answers = self.course.questions.iter().map(|question| {
            let kept = earlier.and_then(|it| self.course.attempts[it].answers.get(&question.id));
            let answer = match kept {
                Some((_, answer)) if self.dice.below(3) > 0 => *answer,
                _ => Some(self.dice.below(CHOICES + 1)).filter(|answer| *answer < CHOICES),
            };
            (question.id, (question.wording, answer))
        });
        let answers = answers.collect();
        self.submit_as(author, typed_id, answers);
        true
    }

    pub(super) fn submit_as(&mut self, author: usize, typed_id: String, answers: Answers) {
        let is_stray = typed_id != id(author);
        let attempt =
            Attempt { author, typed_id, is_stray, answers, is_ignored: false, accepted_at: None };
        self.log.push(format!("submit {}: {attempt:?}", self.links.len()));
        self.course.attempts.push(attempt);
        self.links.push(files::link(&self.course, &self.desk.published));
    }

    /// Adds a file with the latest link, or else with any earlier ones.
    fn deliver(&mut self, is_new: bool) {
        let Self { course, links, desk, dice, .. } = self;
        let route = dice.below(if self.uses_moodle { 4 } else { 2 });
        let added = match route {
            0 => {
                let link = if is_new { links.len() - 1 } else { dice.below(links.len()) };
                vec![(format!("link-{}.txt", course.time), links[link].clone())]
            }
            1 => {
                if dice.below(2) == 0 {
                    desk.files.retain(|(name, _)| !name.starts_with("link"));
                }
                vec![files::form(course, links)]
            }
            2 => {
                let hour = dice.pick(&[HOME_HOUR, ABROAD_HOUR]);
                return self.add_worksheet(hour);
            }
            _ => files::archive(course, links),
        };
        self.log.push(format!("add {:?}", Vec::from_iter(added.iter().map(|(name, _)| name))));
        desk.files.extend(added);
    }

    fn add_worksheet(&mut self, hour: usize) {
        let file = files::worksheet(&self.course, &self.links, hour, &self.servers[0]);
        self.log.push(format!("add {}", file.0));
        self.add_download(0, file);
    }

    fn change_roster(&mut self) {
        if self.roster == Roster::Names {
            let mut order = Vec::from_iter(0..NAMES.len());
            self.dice.shuffle(&mut order);
            self.reorder_roster(&order);
        } else if self.roster != Roster::Worksheet || self.dice.below(2) == 0 {
            self.set_roster(Roster::Correct);
        } else {
            self.set_roster(Roster::Mistaken);
        }
    }

    pub(super) fn reorder_roster(&mut self, order: &[usize]) {
        self.course.confused.extend(SUBMITTERS..NAMES.len());
        self.log.push(format!("roster in the order {order:?}"));
        self.replace_file(files::roster_of_names(order));
    }

    pub(super) fn set_roster(&mut self, roster: Roster) {
        self.roster = roster;
        self.log.push(format!("roster {roster:?}"));
        self.replace_file(files::roster(roster == Roster::Correct));
    }

    fn replace_file(&mut self, file: File) {
        self.desk.files.retain(|(name, _)| *name != file.0);
        self.desk.files.push(file);
    }

    fn edit_assignment(&mut self) {
        let Self { course, dice, deleted, .. } = self;
        let questions = &mut course.questions;
        let index = dice.below(questions.len());
        let edit = dice.below(8);
        match edit {
            0 => questions.insert(index, question(course.time + 1, QuestionKind::random(dice))),
            1 if questions.len() > 1 => deleted.push(questions.remove(index)),
            2 => questions.extend(deleted.pop()),
            3 => questions.rotate_left(1),
            4 => questions[index].wording += 1,
            5 => questions[index].first_choice = dice.below(CHOICES),
            6 => questions[index].points += 1,
            _ => questions[index].correct = dice.below(CHOICES),
        }
        self.republish(match edit {
            0..=3 => Edit::Structure,
            4 | 5 => Edit::Text,
            _ => Edit::Key,
        });
    }

    /// Publishes the course's questions after an edit.
    pub(super) fn republish(&mut self, edit: Edit) {
        self.is_restructured |= edit == Edit::Structure;
        if edit != Edit::Key {
            self.course.edited_at = self.course.time;
        }
        self.log.push(format!("edit {:?}", self.course.questions));
        self.desk.published = Rc::new(publish(&files::definition(&self.course.questions)));
    }

    /// Moves to another computer, or imports an earlier file again.
    fn exchange_files(&mut self) {
        if self.earlier_sheets.is_empty() || self.dice.below(2) == 0 {
            self.continue_with_export();
        } else {
            let index = self.dice.below(self.earlier_sheets.len());
            self.import_again(index);
        }
    }

    pub(super) fn continue_with_export(&mut self) {
        self.log.push("continue with an export alone".into());
        let sheet = self.desk.export();
        self.desk = self.desk.with_only(&sheet);
        self.earlier_sheets.push(sheet.file());
        self.leave_downloads_behind();
    }

    pub(super) fn import_again(&mut self, index: usize) {
        self.log.push(format!("import sheet {index} again"));
        self.desk.import(self.earlier_sheets[index].clone());
        // Without the roster itself, nothing says which export has the right ID.
        if self.earlier_sheets[index].1.contains(files::WRONG_ID) {
            self.course.confused.insert(MISLISTED);
        }
    }

    /// Returns a score, an override or a comment for the work that counts.
    fn assessment(&mut self, student: usize, attempt: Option<usize>) -> Decision {
        let question = &self.course.questions[self.dice.below(self.course.questions.len())];
        let act = match self.dice.below(8) {
            0 => Act::Comment(format!("Note {}.{}", self.course.time, self.dice.below(2))),
            kind if kind == 1 || attempt.is_none() => Act::Override(Some(self.dice.below(3))),
            _ => Act::Score { question: question.id, points: self.dice.below(question.points + 1) },
        };
        Decision { student, attempt, act }
    }

    /// Returns the decisions of one round about one student, in the order in which they apply.
    fn decisions(&mut self) -> Vec<Decision> {
        let author = self.course.attempts[self.dice.below(self.links.len())].author;
        let student = if self.dice.below(5) == 0 { self.dice.below(NAMES.len()) } else { author };
        let attempts = Vec::from_iter(self.course.attempts_of(student));
        let counted = self.course.counted(student);
        let about = |attempt, act| Decision { student, attempt, act };
        let has_ids = matches!(self.roster, Roster::Mistaken | Roster::Correct);

        if let stray @ Some(_) = self.course.stray(student) {
            let mut round = vec![about(stray, Act::Assign)];
            if self.dice.below(2) == 0 {
                round.extend([about(stray, Act::Accept), self.assessment(student, stray)]);
            }
            return round;
        }
        match self.dice.below(12) {
            0 if !attempts.is_empty() => vec![about(Some(self.dice.pick(&attempts)), Act::Accept)],
            1 if counted.is_some() => vec![about(counted, Act::Ignore)],
            2 if counted.is_some() => {
                vec![about(counted, Act::Ignore), about(counted, Act::Override(Some(1)))]
            }
            3 if counted.is_some() && has_ids => {
                vec![about(counted, Act::Assign), self.assessment(student, counted)]
            }
            4 if counted.is_some() && !self.is_restructured => {
                vec![about(counted, Act::AcceptVersion)]
            }
            5 => vec![about(counted, Act::Override(None))],
            _ => vec![self.assessment(student, counted)],
        }
    }

    /// Returns the field in the page, the column in a spreadsheet, and the text to enter.
    fn entry(&self, decision: &Decision) -> (Cell, String, String) {
        let (cell, title, text) = match &decision.act {
            Act::Assign => (Cell::Student, "Assign to student", id(decision.student)),
            Act::Accept => (Cell::Ruling, "Submission decision", "accept".into()),
            Act::Ignore => (Cell::Ruling, "Submission decision", "ignore".into()),
            Act::AcceptVersion => (Cell::Version, "Version decision", "accept".into()),
            Act::Comment(text) => (Cell::Comment, "Comment for the student", text.clone()),
            Act::Override(points) => {
                (Cell::Total, "Grade override", points.iter().map(usize::to_string).collect())
            }
            Act::Score { question, points } => {
                let item = self.course.questions.iter().position(|it| it.id == *question);
                let item = item.expect("a current question");
                return (Cell::Score(item), format!("{}.", item + 1), points.to_string());
            }
        };
        (cell, title.to_owned(), text)
    }

    /// Enters a decision in a row. Returns false if the cell already has that text.
    fn enter(&self, sheet: &mut Sheet, row: usize, decision: &Decision) -> bool {
        let (_, title, text) = self.entry(decision);
        std::mem::replace(sheet.cell(row, &title), text.clone()) != text
    }

    /// Makes the same decisions in the page and in a spreadsheet, and continues with either.
    pub(super) fn decide(&mut self, mut round: Vec<Decision>, uses_sheet: bool) -> Checked {
        let (mut in_page, mut in_sheet) = (self.desk.clone(), self.desk.clone());
        let mut book = in_page.open();
        let before = snapshot(&book)?;
        let mut sheet = in_sheet.export();
        let exported = sheet.clone();
        let Decision { student, attempt, .. } = round[0];
        let row = row_of(&book, student, attempt)?;
        round.retain(|decision| self.enter(&mut sheet, row, decision));
        self.log.push(format!("decide {round:?}"));

        for decision in &round {
            let (cell, _, text) = self.entry(decision);
            in_page.saved.extend(book.decide(row_of(&book, student, attempt)?, cell, &text));
            self.course.decide(decision);
        }
        self.copy_sum(&mut sheet, row, &round);
        in_sheet.import(sheet.file());
        let after = snapshot(&book)?;
        let imported = in_sheet.open();
        ensure_same("6", &after, &snapshot(&imported)?)?;
        let cells = sheet.0.concat().into_iter().zip(exported.0.concat());
        let report =
            imported.describe_changes(&[], Some(in_sheet.files.len() + in_sheet.sheets.len() - 1));
        ensure_same("7", &cells.filter(|(new, old)| new != old).count(), &report.len())?;

        // A version concerns the class, and a stray attempt the student whose ID it has.
        if round.iter().all(|it| !matches!(it.act, Act::AcceptVersion | Act::Assign)) {
            let [mut old, mut new] = [before.0.clone(), results(&book)?];
            old.retain(|other, _| *other != student && !self.course.confused.contains(other));
            new.retain(|other, _| *other != student && !self.course.confused.contains(other));
            ensure_same("5", &old, &new)?;
        }
        let mut undone = in_sheet.clone();
        undone.remove_last_sheet();
        ensure_same("8", &before, &snapshot(&undone.open())?)?;

        if uses_sheet {
            self.log.push("(in a sheet)".into());
            self.desk = in_sheet;
            self.earlier_sheets.push(sheet.file());
        } else {
            self.desk = in_page;
        }
        Ok(())
    }

    /// After the last score, a teacher may complete the empty grade with the sum.
    fn copy_sum(&mut self, sheet: &mut Sheet, row: usize, round: &[Decision]) {
        let [Decision { student, act: Act::Score { .. }, .. }] = round else { return };
        let expected = self.course.expected(*student);
        let is_unambiguous =
            expected.result == self.course.without_reworded_scores(*student).result;
        if let Some((sum, _)) = expected.result
            && expected.reviews.is_empty()
            && is_unambiguous
            && !self.course.has_override(*student)
            && self.dice.below(2) == 0
        {
            self.log.push("(with the sum)".into());
            *sheet.cell(row, "Grade for the LMS") = sum.to_string();
        }
    }

    /// Pastes a late link into a student's row or a new one, and assesses it there.
    fn paste_link(&mut self) -> Checked {
        let student = self.dice.below(SUBMITTERS);
        let counted = self.course.counted(student);
        let mut sheet = self.desk.export();
        let mut row = row_of(&self.desk.open(), student, counted);
        if self.course.stray(student).is_some() || !self.submit(student, false) {
            return Ok(());
        }
        // A pasted link inherits the ruling that its row shows.
        let has_ruling = counted.is_some_and(|it| self.course.attempts[it].accepted_at.is_some());
        let adds_row = has_ruling || self.dice.below(3) == 0;
        if adds_row {
            row = Ok(sheet.0.len() - 1);
            sheet.0.push(vec![String::new(); sheet.0[0].len()]);
        }
        let (row, attempt) = (row?, self.links.len() - 1);
        sheet.cell(row, "Submitted link").clone_from(&self.links[attempt]);
        // The spreadsheet may have been the only copy of the link that was overwritten.
        if let Some(earlier) = counted {
            let name = format!("kept-{}.txt", self.course.time);
            self.desk.files.push((name, self.links[earlier].clone()));
        }
        let decision = self.assessment(student, Some(attempt));
        if self.enter(&mut sheet, row, &decision) {
            self.log.push(format!("in the row of the link (new: {adds_row}), {decision:?}"));
            self.course.decide(&decision);
        }
        self.desk.import(sheet.file());
        self.earlier_sheets.push(sheet.file());
        Ok(())
    }

    /// Two graders edit their own exports, of which the second has the links by another route.
    fn fork(&mut self) -> Checked {
        let student = self.course.attempts[self.dice.below(self.links.len())].author;
        if self.course.stray(student).is_some() {
            return Ok(());
        }
        let attempt = self.course.counted(student);
        let mut sheets = Vec::new();
        let mut decision = self.assessment(student, attempt);
        for _ in 0..2 {
            let mut sheet = self.desk.export();
            let row = row_of(&self.desk.open(), student, attempt)?;
            if self.enter(&mut sheet, row, &decision) {
                self.log.push(format!("one of two graders: {decision:?}"));
                self.course.decide(&decision);
            }
            sheets.push(sheet.file());
            self.deliver(false);
            decision = self.assessment(student, attempt);
        }
        for sheet in sheets {
            self.desk.import(sheet.clone());
            self.earlier_sheets.push(sheet);
        }
        Ok(())
    }
}
