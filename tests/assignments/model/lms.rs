//! The grades and comments in Moodle and Canvas, and the steps that change, download and upload
//! them. A course can use both.

use std::collections::{BTreeMap, BTreeSet};

use quorate_assignment::{Decisions, Gradebook, HoldReason, Lms, Points, Scaling, Table, Visit};

use super::course::{NAMES, id};
use super::desk::{File, results, student_in};
use super::steps::Sequence;
use super::{Checked, ensure_same, files};

/// It differs from the assignment's, so that every export needs a choice.
pub(super) const MAXIMUM: usize = 99;
const MINUTE: u64 = 60_000;
/// The marks around Quorate's comments.
const INVISIBLE: [char; 3] = ['\u{2060}', '\u{2063}', '\u{2064}'];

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

/// A fault in the page, which the model must notice.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fault {
    ForgetsExports,
    KeepsVisit,
    StopsClock,
    DismissesDoubt,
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
        let is_fresh =
            |download: &Download| download.is_in_visit && now - download.time < 60 * MINUTE;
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
}

/// A student's row in an export.
#[derive(Clone, Debug)]
struct Upload {
    grade: Points,
    /// `None` if the file has no comment column.
    comment: Option<String>,
}

fn read_export(files: [String; 2], system: Lms) -> Result<BTreeMap<usize, Upload>, String> {
    let mut uploads = BTreeMap::new();
    for file in files {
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
                10 => self.export(server, false, false)?,
                11..=13 => self.export(server, false, true)?,
                _ => {
                    self.download(server);
                    self.export(server, true, true)?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn edit_in_lms(&mut self, server: usize) {
        let student = self.dice.below(NAMES.len());
        let grade = self.dice.pick(&[None, Some(0), Some(1), Some(2), Some(50)]).map(Points::whole);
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
                files::worksheet(&self.course, &self.links, 9, lms).1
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
        });
    }

    /// Selects an earlier download once more. Its file keeps its date.
    fn add_again(&mut self, server: usize) {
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
        self.log.push("make a backup".into());
        let restored = self.desk.restored();
        let backed_up = self.servers.clone();
        if self.dice.below(3) > 0 {
            self.export(server, false, true)?;
            self.edit_in_lms(server);
            self.has_lost_export = true;
        }
        self.log.push("restore the backup on another computer".into());
        self.desk = restored;
        for (server, Server { known, downloads, .. }) in self.servers.iter_mut().zip(backed_up) {
            server.known = known;
            server.downloads = downloads;
        }
        self.reload();
        Ok(())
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

    /// Invariants 9 to 13. `is_fresh` says that nothing has happened since a download.
    pub(super) fn export(&mut self, index: usize, is_fresh: bool, uploads: bool) -> Checked {
        let system = self.servers[index].system;
        let mut book = self.desk.open();
        let factor = self.answer_questions(&mut book, system)?;
        let results = results(&book)?;

        let plan = book.plan_export(system);
        let unasked = read_export([0, 1].map(|file| plan.file(file)), system)?;
        let mut overwritten = BTreeSet::new();
        for held in plan.preview().held {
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
        let plan = plan.overwriting(&overwritten);
        let written = read_export([0, 1].map(|file| plan.file(file)), system)?;
        self.log.push(format!("export to LMS {index}: {written:?}, upload: {uploads}"));
        ensure_same("10: decisions", &written.len(), &(unasked.len() + overwritten.len()))?;

        let server = &self.servers[index];
        for (student, (record, known)) in server.records.iter().zip(&server.known).enumerate() {
            let about = |rule: &str| format!("{rule}: student {student}, {record:?}, {known:?}");
            let grade = results.get(&student).and_then(|[grade, ..]| grade.parse::<f64>().ok());
            let grade =
                grade.and_then(|grade| Points::parse(&format!("{:.6}", grade * factor + 1e-5)));
            let result = unasked.get(&student).map(|row| row.grade).or(record.grade);
            let comment = written.get(&student).and_then(|row| row.comment.as_ref());
            let comment = comment.unwrap_or(&record.comment);

            if let Some(row) = written.get(&student) {
                ensure_same("10: grade", &Some(row.grade), &grade)?;
            }
            if !server.is_replaceable(student, self.now) {
                ensure_same(&about("9"), &result, &record.grade)?;
            }
            if record.typed.is_some_and(|typed| !server.is_hidden(typed, self.now)) {
                ensure_same(&about("11"), comment, &record.comment)?;
            }
            let is_open = grade.is_some() && known.kept != grade;
            // Two fresh downloads from Canvas may disagree.
            let is_clear = system == Lms::Moodle || server.unexported_downloads().count() == 1;
            if is_fresh && is_clear && is_open && record.grade == known.grade {
                ensure_same(&about("10"), &result, &grade)?;
                if system == Lms::Moodle && record.comment == known.comment {
                    let text = comment.replace(INVISIBLE, "");
                    let note = text.split(" / ").next().filter(|part| part.starts_with("Note"));
                    ensure_same(&about("12"), &note.unwrap_or_default(), &&*results[&student][1])?;
                }
            }
        }

        if self.fault != Some(Fault::ForgetsExports) {
            self.desk.saved.extend(plan.record());
        }
        self.hand_out(index, written, uploads);
        Ok(())
    }

    fn hand_out(&mut self, index: usize, written: BTreeMap<usize, Upload>, uploads: bool) {
        for download in self.servers.iter_mut().flat_map(|server| &mut server.downloads) {
            download.precedes_export |= !written.is_empty();
        }
        let server = &mut self.servers[index];
        for (student, Upload { grade, comment }) in written {
            let known = &mut server.known[student];
            let exported = comment.clone().unwrap_or_else(|| known.comment.clone());
            *known = Known { grade: Some(grade), comment: exported, kept: None };
            server.records[student].was_exported = true;
            if !uploads {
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
