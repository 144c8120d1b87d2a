//! The grades and comments in Moodle and Canvas, and the steps that change, download and upload
//! them. A course can use both.

use std::collections::{BTreeMap, BTreeSet};

use quorate_assignment::{
    Decisions, ExportPlan, ExportPreview, Gradebook, HeldGrade, HoldReason, Lms, Points, Scaling,
    Table, Visit,
};

use super::course::{NAMES, id};
use super::desk::{Desk, File, Final, Sheet, results, student_in};
use super::steps::{HOME_HOUR, Sequence};
use super::{Checked, ensure_same, files};

/// It differs from the assignment's, so that every export needs a choice.
pub(super) const MAXIMUM: usize = 99;
const MINUTE: u64 = 60_000;
/// The marks around Quorate's comments.
const START: char = '\u{2063}';
const END: char = '\u{2064}';
const INVISIBLE: [char; 3] = ['\u{2060}', START, END];

/// What has happened to one student's grade and comment in the LMS.
#[derive(Clone, Default, Debug)]
pub(super) struct Record {
    pub(super) grade: Option<Points>,
    pub(super) comment: String,
    /// The number of the latest change to any record, if this one has ever changed.
    pub(super) modified: Option<usize>,
    /// True if any computer has exported a grade.
    was_exported: bool,
    /// When the teacher entered or cleared the grade in the LMS, as the number of that change.
    edited: Option<usize>,
    /// The same for a comment.
    typed: Option<usize>,
}

/// What the current computer knows of a student's exports.
#[derive(Clone, Default, Debug)]
struct Known {
    grade: Option<Points>,
    comment: String,
    /// Quorate's grade when the teacher chose to keep the LMS's.
    kept: Option<Points>,
}

#[derive(Clone)]
struct Download {
    file: File,
    time: u64,
    is_in_visit: bool,
    precedes_export: bool,
    precedes_restore: bool,
}

#[derive(Clone)]
pub(super) struct Server {
    pub(super) system: Lms,
    pub(super) records: [Record; NAMES.len()],
    known: [Known; NAMES.len()],
    changes: usize,
    /// The downloads that the current computer has had.
    downloads: Vec<Download>,
    /// The number of changes that its files show.
    seen: usize,
}

pub(super) struct Backup {
    desk: Desk,
    /// They have what that computer knew of each LMS.
    servers: Vec<Server>,
}

/// A fault in the page, which the model must notice.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fault {
    ForgetsExports,
    KeepsVisit,
    StopsClock,
    DismissesDoubt,
    ForgetsRestore,
}

impl Server {
    pub(super) fn new(system: Lms) -> Self {
        let (records, known) = Default::default();
        Self { system, records, known, changes: 0, downloads: Vec::new(), seen: 0 }
    }

    fn change(&mut self, student: usize) -> &mut Record {
        self.changes += 1;
        self.records[student].modified = Some(self.changes);
        &mut self.records[student]
    }

    fn unexported_downloads(&self) -> impl Iterator<Item = &Download> {
        self.downloads.iter().filter(|download| !download.precedes_export)
    }

    /// True if a change is later than a fresh download, and than any other. No file can show it.
    fn is_hidden(&self, change: usize, now: u64) -> bool {
        let is_fresh = |download: &Download| {
            download.is_in_visit && !download.precedes_restore && now - download.time < 60 * MINUTE
        };
        change > self.seen && self.unexported_downloads().any(is_fresh)
    }

    /// True unless only a decision may replace a student's grade.
    fn is_replaceable(&self, student: usize, now: u64) -> bool {
        let record = &self.records[student];
        let Some(edited) = record.edited else { return true };
        // A first export needs no download.
        let is_first = !record.was_exported && edited > self.seen;
        record.grade == self.known[student].grade || is_first || self.is_hidden(edited, now)
    }

    /// Two fresh downloads from Canvas may disagree, and no date tells which is the later.
    fn has_unambiguous_download(&self) -> bool {
        self.system == Lms::Moodle || self.unexported_downloads().count() == 1
    }

    fn about(&self, rule: &str, student: usize) -> String {
        format!("{rule}: student {student}, {:?}, {:?}", self.records[student], self.known[student])
    }

    /// The grade that a student would have if the teacher overwrote nothing.
    fn grade_without_decisions(&self, student: usize, outcome: &Outcome) -> Option<Points> {
        outcome.unasked.get(&student).map(|row| row.grade).or(self.records[student].grade)
    }

    /// The comment after the upload. Overwriting a grade gives no right to replace its comment.
    fn comment_after<'a>(&'a self, student: usize, outcome: &'a Outcome) -> &'a String {
        let written = outcome.written.get(&student).and_then(|row| row.comment.as_ref());
        written.unwrap_or(&self.records[student].comment)
    }

    /// Invariants 9 and 11, and that nothing but the final grade is written.
    fn check_edits_stay(&self, student: usize, outcome: &Outcome, now: u64) -> Checked {
        let record = &self.records[student];
        if let Some(row) = outcome.written.get(&student) {
            ensure_same("10: grade", &Some(&row.grade), &outcome.grades.get(&student))?;
        }
        if !self.is_replaceable(student, now) {
            let grade = self.grade_without_decisions(student, outcome);
            ensure_same(&self.about("9: edited grade", student), &grade, &record.grade)?;
        }
        if record.typed.is_some_and(|typed| !self.is_hidden(typed, now)) {
            let comment = self.comment_after(student, outcome);
            ensure_same(&self.about("11: typed comment", student), comment, &record.comment)?;
        }
        Ok(())
    }

    /// Invariants 10 and 12, directly after a download.
    fn check_arrival(&self, student: usize, result: &Final, outcome: &Outcome) -> Checked {
        let record = &self.records[student];
        let known = &self.known[student];
        let grade = outcome.grades.get(&student).copied();
        if known.kept == grade || record.grade != known.grade {
            return Ok(());
        }
        let arrived = self.grade_without_decisions(student, outcome);
        ensure_same(&self.about("10: lost grade", student), &arrived, &grade)?;

        if self.system == Lms::Moodle && record.comment == known.comment {
            let arrived = teachers_comment(self.comment_after(student, outcome));
            ensure_same(&self.about("12: lost comment", student), &arrived, &result.comment)?;
        }
        Ok(())
    }

    /// Invariant 14. A held or kept grade is exempt, because its comment may still explain it.
    fn check_outdated_feedback(
        &self,
        book: &Gradebook,
        preview: &ExportPreview,
        outcome: &Outcome,
    ) -> Checked {
        if self.system != Lms::Moodle {
            return Ok(());
        }
        let mut sheet = Sheet::of(book);
        let note = preview.notes.iter().find(|note| note.contains("keep their comment in Moodle"));
        let omitted =
            || preview.held.iter().chain(&preview.kept).filter(|held| !held.is_overwritten);
        for (index, row) in book.rows().iter().enumerate() {
            let Some(student) = student_in(row) else { continue };
            if row.final_grade().is_none() || omitted().any(|held| held.row == index) {
                continue;
            }
            let Some(exported) = marked_text(self.comment_after(student, outcome)) else {
                continue;
            };
            let is_reported = note.is_some_and(|note| note.contains(&row.name));
            if !is_reported {
                let rule = self.about("14: outdated feedback", student);
                ensure_same(&rule, &exported, sheet.cell(index, "Feedback"))?;
            }
        }
        Ok(())
    }
}

/// A student's row in an export.
#[derive(Clone, Debug)]
struct Upload {
    grade: Points,
    /// `None` if the file has no comment column.
    comment: Option<String>,
}

/// What happens around an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Export {
    /// The teacher saves the files, but never uploads them.
    Abandoned,
    Uploaded,
    /// The teacher downloads the grades directly before, and uploads the files.
    AfterDownload,
}

/// An export as the model sees it, by student.
struct Outcome {
    /// The final grades, in the LMS's scale.
    grades: BTreeMap<usize, Points>,
    /// The rows that are written without any decision.
    unasked: BTreeMap<usize, Upload>,
    /// These, and the held rows that the teacher has chosen to overwrite.
    written: BTreeMap<usize, Upload>,
}

fn scaled_grade(result: &Final, factor: f64) -> Option<Points> {
    // A product that ends in half a hundredth must round up, even if the float is slightly less.
    const NUDGE: f64 = 1e-5;
    let grade = result.grade.parse::<f64>().ok()?;
    Points::parse(&format!("{:.6}", grade * factor + NUDGE))
}

/// The teacher's comment in exported feedback. It comes first, and the model starts it with "Note".
fn teachers_comment(feedback: &str) -> String {
    let text = feedback.replace(INVISIBLE, "");
    text.split(" / ").next().filter(|part| part.starts_with("Note")).unwrap_or_default().to_owned()
}

/// The part of a comment that an export has written.
fn marked_text(comment: &str) -> Option<String> {
    let (_, rest) = comment.split_once(START)?;
    Some(rest.split(END).next()?.replace(INVISIBLE, ""))
}

fn read_export(plan: &ExportPlan<'_>, system: Lms) -> Result<BTreeMap<usize, Upload>, String> {
    let mut uploads = BTreeMap::new();
    for file in [plan.file(0), plan.file(1)] {
        let mut rows = Table::parse(&file).rows.into_iter().map(|row| row.cells);
        let titles = rows.next().unwrap_or_default();
        let column = |title: &str| titles.iter().rposition(|other| other == title);
        for cells in rows.skip(usize::from(system == Lms::Canvas)) {
            let cell = |title| column(title).map_or("", |column| &cells[column]);
            let (student_id, grade) = match system {
                Lms::Canvas => (&*cells[2], &*cells[5]),
                Lms::Moodle => (cell("Student ID"), cell("Grade")),
            };
            // Without a worksheet, Moodle's grade import finds the student by ID.
            let student = match cell("Identifier").strip_prefix("Participant 4") {
                Some(number) => number.parse().ok(),
                None => (0..NAMES.len()).find(|other| id(*other) == student_id),
            };
            let row = student.zip(Points::parse(grade));
            let (student, grade) = row.ok_or_else(|| format!("an unreadable row: {cells:?}"))?;
            let comment = column("Feedback comments").map(|column| cells[column].clone());
            if uploads.insert(student, Upload { grade, comment }).is_some() {
                return Err(format!("student {student} is exported twice"));
            }
        }
    }
    Ok(uploads)
}

impl Sequence {
    /// Takes up to three steps, if the course uses an LMS.
    pub(super) fn use_lms(&mut self) -> Checked {
        if self.servers.is_empty() {
            return Ok(());
        }
        for _ in 0..self.dice.below(4) {
            let server = self.dice.below(self.servers.len());
            match self.dice.below(16) {
                0..=2 => self.edit_in_lms(server),
                3 => self.type_comment(server),
                4 | 5 => self.download(server),
                6 => self.add_again(server),
                7 => self.reload(),
                8 => self.wait(),
                9 => self.restore_older_backup(server)?,
                10 => self.export(server, Export::Abandoned)?,
                11..=13 => self.export(server, Export::Uploaded)?,
                _ => self.export(server, Export::AfterDownload)?,
            }
        }
        Ok(())
    }

    pub(super) fn edit_in_lms(&mut self, server: usize) {
        let student = self.dice.below(NAMES.len());
        let grade = self.dice.pick(&[None, Some(0), Some(1), Some(2), Some(50)]).map(Points::whole);
        self.enter_in_lms(server, student, grade);
    }

    pub(super) fn enter_in_lms(&mut self, server: usize, student: usize, grade: Option<Points>) {
        self.log.push(format!("in LMS {server}, student {student} gets {grade:?}"));
        self.course.graded_in_lms.insert(student);
        let record = self.servers[server].change(student);
        record.grade = grade;
        record.edited = record.modified;
    }

    fn type_comment(&mut self, server: usize) {
        let student = self.dice.below(NAMES.len());
        self.log.push(format!("in LMS {server}, student {student} gets a comment"));
        let record = self.servers[server].change(student);
        record.comment += " Read <a href='paper'>this</a>.";
        record.typed = record.modified;
    }

    pub(super) fn download(&mut self, server: usize) {
        let lms = &self.servers[server];
        let text = match lms.system {
            Lms::Moodle if self.uses_moodle => {
                files::worksheet(&self.course, &self.links, HOME_HOUR, lms).1
            }
            Lms::Moodle => files::worksheet_with_ids(lms),
            Lms::Canvas => files::canvas_gradebook(lms).1,
        };
        self.log.push(format!("download from LMS {server}"));
        self.add_download(server, (format!("download-{}.csv", self.log.len()), text));
    }

    pub(super) fn add_download(&mut self, server: usize, file: File) {
        self.desk.add(file.clone(), self.desk.now);
        let Server { downloads, changes, seen, .. } = &mut self.servers[server];
        *seen = *changes;
        downloads.push(Download {
            file,
            time: self.now,
            is_in_visit: true,
            precedes_export: false,
            precedes_restore: false,
        });
    }

    /// Selects an earlier download once more. Its file keeps its date.
    pub(super) fn add_again(&mut self, server: usize) {
        let downloads = &mut self.servers[server].downloads;
        if downloads.is_empty() {
            return;
        }
        let index = self.dice.below(downloads.len());
        let download = &mut downloads[index];
        download.is_in_visit = true;
        self.log.push(format!("add {} again", download.file.0));
        self.desk.add(download.file.clone(), download.time.min(self.desk.now));
    }

    pub(super) fn reload(&mut self) {
        self.log.push("reload".into());
        if self.fault != Some(Fault::KeepsVisit) {
            self.desk.visit = Visit::default();
        }
        for download in self.servers.iter_mut().flat_map(|server| &mut server.downloads) {
            download.is_in_visit = false;
        }
    }

    pub(super) fn wait(&mut self) {
        let minutes = self.dice.pick(&[40, 60, 20_000]);
        self.log.push(format!("wait {minutes} minutes"));
        self.now += minutes * MINUTE;
        if self.fault != Some(Fault::StopsClock) {
            self.desk.now = self.now;
        }
    }

    /// Notes that the teacher continues with a spreadsheet alone.
    pub(super) fn leave_downloads_behind(&mut self) {
        let has_both = self.servers.len() > 1;
        for server in &mut self.servers {
            server.downloads.clear();
            // A spreadsheet's row repeats the grade in only one LMS.
            if has_both {
                server.seen = 0;
            }
        }
    }

    /// Makes a backup, may export and correct a grade, and restores the backup on another computer.
    pub(super) fn restore_older_backup(&mut self, server: usize) -> Checked {
        let backup = self.back_up();
        if self.dice.below(3) > 0 {
            self.export(server, Export::Uploaded)?;
            self.edit_in_lms(server);
            self.has_lost_export = true;
        }
        self.restore(backup);
        Ok(())
    }

    pub(super) fn back_up(&mut self) -> Backup {
        self.log.push("make a backup".into());
        Backup { desk: self.desk.restored(), servers: self.servers.clone() }
    }

    pub(super) fn restore(&mut self, backup: Backup) {
        self.log.push("restore the backup on another computer".into());
        self.desk = backup.desk;
        if self.fault != Some(Fault::ForgetsRestore) {
            self.desk.restored_at = Some(self.desk.now);
        }
        // Any later download must have a later time.
        self.now += 1;
        self.desk.now += 1;
        for (server, earlier) in self.servers.iter_mut().zip(backup.servers) {
            server.known = earlier.known;
            server.downloads = earlier.downloads;
            for download in &mut server.downloads {
                download.precedes_restore = true;
            }
        }
        self.reload();
    }

    fn store(&mut self, book: &mut Gradebook, changes: Decisions) {
        self.desk.saved.extend(changes.clone());
        book.restore(changes);
        while book.step() {}
    }

    /// Answers the dialog's questions, and returns the factor from Quorate's scale to the LMS's.
    fn answer_questions(&mut self, book: &mut Gradebook, system: Lms) -> Result<f64, String> {
        let mut scaling = Scaling::Keep;
        if let Some(maximum) = book.plan_export(system).other_maximum() {
            scaling = maximum.scaling.unwrap_or(self.dice.pick(&[Scaling::Scale, Scaling::Keep]));
            if maximum.scaling.is_none() {
                ensure_same("10: no choice", &book.plan_export(system).preview().rows, &0)?;
                self.store(book, maximum.choose(scaling));
            }
        }
        let plan = book.plan_export(system);
        let answers_no = !self.has_lost_export || self.fault == Some(Fault::DismissesDoubt);
        if plan.preview().doubt.is_some() && answers_no {
            self.log.push("there was no other export".into());
            let answer = plan.dismiss_doubt();
            self.store(book, answer);
        }
        let total = self.course.questions.iter().map(|question| question.points).sum::<usize>();
        Ok(if scaling == Scaling::Scale { MAXIMUM as f64 / total as f64 } else { 1.0 })
    }

    /// Exports to the server at `index`. Checks that the LMS's own edits stay and, after a fresh
    /// download, that everything else arrives (invariants 9 to 14).
    pub(super) fn export(&mut self, index: usize, kind: Export) -> Checked {
        if kind == Export::AfterDownload {
            self.download(index);
        }
        let system = self.servers[index].system;
        let mut book = self.desk.open();
        let factor = self.answer_questions(&mut book, system)?;
        let results = results(&book)?;
        let grades = results
            .iter()
            .filter_map(|(student, result)| Some((*student, scaled_grade(result, factor)?)))
            .collect();

        // The teacher decides about each held grade, which adds exactly the overwritten ones.
        let plan = book.plan_export(system);
        let unasked = read_export(&plan, system)?;
        let overwritten = self.decide_held_grades(index, &book, plan.preview().held)?;
        let plan = plan.overwriting(&overwritten);
        let written = read_export(&plan, system)?;
        self.log.push(format!("export to LMS {index}, {kind:?}: {written:?}"));
        ensure_same("10: decisions", &written.len(), &(unasked.len() + overwritten.len()))?;

        let outcome = Outcome { grades, unasked, written };
        let server = &self.servers[index];
        for student in 0..NAMES.len() {
            server.check_edits_stay(student, &outcome, self.now)?;
        }
        if kind == Export::AfterDownload && server.has_unambiguous_download() {
            for (student, result) in &results {
                server.check_arrival(*student, result, &outcome)?;
            }
            server.check_outdated_feedback(&book, &plan.preview(), &outcome)?;
        }

        // The gradebook remembers what it has exported, to recognize later edits in the LMS.
        if self.fault != Some(Fault::ForgetsExports) {
            self.desk.saved.extend(plan.record());
        }
        self.apply_export(index, outcome.written, kind);
        Ok(())
    }

    /// Overwrites or keeps some grades at random, and returns the keys of those to overwrite.
    fn decide_held_grades(
        &mut self,
        index: usize,
        book: &Gradebook,
        grades: Vec<HeldGrade>,
    ) -> Result<BTreeSet<String>, String> {
        let mut overwritten = BTreeSet::new();
        for held in grades {
            let student = student_in(&book.rows()[held.row]).ok_or("a stranger")?;
            let kept = &mut self.servers[index].known[student].kept;
            if *kept == Some(held.grade) {
                return Err(format!("13: student {student} is asked about again: {held:?}"));
            }
            match self.dice.below(8) {
                0 | 1 => _ = overwritten.insert(held.key),
                2 if held.reason != HoldReason::Unseen => {
                    self.log.push(format!("keep the LMS's grade for student {student}"));
                    *kept = Some(held.grade);
                    self.desk.saved.extend(held.changes);
                }
                _ => {}
            }
        }
        Ok(overwritten)
    }

    fn apply_export(&mut self, index: usize, written: BTreeMap<usize, Upload>, kind: Export) {
        for download in self.servers.iter_mut().flat_map(|server| &mut server.downloads) {
            download.precedes_export |= !written.is_empty();
        }
        let server = &mut self.servers[index];
        for (student, Upload { grade, comment }) in written {
            let known = &mut server.known[student];
            let exported = comment.clone().unwrap_or_else(|| known.comment.clone());
            *known = Known { grade: Some(grade), comment: exported, kept: None };
            server.records[student].was_exported = true;
            if kind == Export::Abandoned {
                continue;
            }
            self.course.graded_in_lms.extend((grade != Points::ZERO).then_some(student));
            let record = server.change(student);
            record.grade = Some(grade);
            record.edited = None;
            if let Some(comment) = comment {
                record.comment = comment;
                record.typed = None;
            }
        }
    }
}
