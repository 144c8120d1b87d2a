//! Decides which grades and comments an export for an LMS writes. The preview and the files follow
//! this plan.
//!
//! Each student has up to three grades: Quorate's, the one that it last exported, and the one in a
//! download from the LMS. An export replaces only what it has written itself, and has just seen
//! unchanged. Any other row is omitted, because a blank cell would clear the grade, and a repeated
//! one would undo later edits.

use std::collections::BTreeSet;

use serde::Serialize;

use super::feedback::{fingerprint, has_other_feedback};
use super::lms_errors::Listed;
use crate::ancestry::{Hash, hash};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decisions::{Decision, Decisions, Ruling};
use crate::gradebook::model::exports::{ExportLog, Exported, Lms, OtherMaximum, Scaling};
use crate::gradebook::model::lms::{Download, GradeColumn, LmsEntry, is_points};
use crate::gradebook::model::row::Row;
use crate::gradebook::model::subject::{Subject, Target, Topic};
use crate::gradebook::store::folder::Filed;
use crate::points::Points;

/// Why a final grade is exported only after a decision.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HoldReason {
    /// The LMS has another grade, which is not the one that was last exported.
    Differs,
    /// The LMS has no grade, although one was exported.
    Cleared,
    /// Moodle's gradebook has a grade that the worksheet may not show.
    Locked,
    /// No fresh download shows what the LMS has.
    Unseen,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    Write,
    /// The LMS needs nothing.
    Skip,
    /// The teacher has chosen the LMS's grade over this one, which would be held.
    Keep(HoldReason),
    Hold(HoldReason),
    /// The grade is not final, or nothing can be exported.
    Withhold,
}

/// What an export does with a student's comment in the LMS.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommentAction {
    Write,
    /// Writing it would change nothing.
    Optional,
    /// It must stay, and the student lacks no feedback.
    Leave,
    /// The feedback is left out, because no fresh download shows the comment.
    Unseen,
    /// The feedback is left out, because the comment has text that was not exported from here.
    Foreign,
}

/// What is known of a student's grade in the LMS, compared with Quorate's.
enum LmsState {
    /// It needs neither a grade nor a comment.
    UpToDate,
    /// A fresh download shows no edit that an export would take back.
    Replaceable,
    /// No download shows an edit, but none is fresh.
    Unknown,
    Conflict(HoldReason),
}

/// What one LMS's downloads say about a student.
struct Downloaded {
    entry: LmsEntry,
    is_fresh: bool,
}

pub(crate) struct PlannedRow<'a> {
    pub(crate) row: &'a Row,
    /// What this LMS's downloads say about the student.
    pub(crate) entry: LmsEntry,
    pub(crate) is_fresh: bool,
    /// True if `entry` is from after the student's last export. Even an outdated download can
    /// therefore show an edit.
    pub(crate) is_informative: bool,
    /// The final grade in the LMS's scale.
    pub(crate) grade: Option<Points>,
    pub(crate) last: Option<Exported>,
    pub(crate) action: Action,
    pub(crate) comment: CommentAction,
    /// True if the teacher has decided to write a row that was held.
    pub(crate) is_overwritten: bool,
}

impl PlannedRow<'_> {
    /// Identifies the student and the grades, so that a decision lapses if any of them changes.
    pub(crate) fn key(&self) -> String {
        let LmsEntry { grade, is_locked, .. } = &self.entry;
        format!("{:x}", hash(&(&self.row.student_key, grade, is_locked, self.grade)))
    }

    /// The input cells, with those of the worksheet on which the plan relies.
    pub(crate) fn cells(&self, columns: &[String]) -> Vec<String> {
        let mut cells = self.row.cells.clone();
        if let Some(newest) = &self.entry.worksheet_row {
            newest.copy_to(columns, &mut cells);
        }
        cells
    }

    /// True if the LMS has this grade, according to a download or else to the last export.
    fn lms_has(&self, grade: Points) -> bool {
        if self.is_informative {
            is_points(&self.entry.grade, grade)
        } else {
            self.last_grade() == Some(grade)
        }
    }

    fn last_grade(&self) -> Option<Points> {
        self.last?.grade
    }

    fn lms_state(&self, grade: Points) -> LmsState {
        if self.entry.is_locked {
            return LmsState::Conflict(HoldReason::Locked);
        }
        if self.lms_has(grade) && self.comment != CommentAction::Write {
            return LmsState::UpToDate;
        }
        match self.edit_in_lms(grade) {
            Some(reason) => LmsState::Conflict(reason),
            None if self.is_fresh => LmsState::Replaceable,
            None => LmsState::Unknown,
        }
    }

    /// Returns the edit that a download shows, and that writing `grade` would take back.
    fn edit_in_lms(&self, grade: Points) -> Option<HoldReason> {
        if !self.is_informative {
            return None;
        }
        // Two downloads disagree, so the LMS may have either grade.
        if self.entry.may_be_cleared {
            return Some(HoldReason::Differs);
        }
        let shown = &self.entry.grade;
        if shown.is_empty() {
            return self.last.is_some().then_some(HoldReason::Cleared);
        }
        let is_exported = self.last_grade().is_some_and(|last| is_points(shown, last));
        if is_exported || is_points(shown, grade) { None } else { Some(HoldReason::Differs) }
    }

    /// Compares the [`fingerprint`] of Quorate's feedback with the comment in Moodle.
    fn comment_action(&self, feedback: Hash) -> CommentAction {
        let blank = fingerprint("");
        let recorded = self.last.map(|last| last.feedback).filter(|recorded| *recorded != 0);
        let is_exported = recorded == Some(feedback);
        let is_shown = self.is_informative && !self.entry.hides_comment;
        let shown = is_shown.then(|| fingerprint(&self.entry.comment));
        let is_foreign = is_shown && shown != Some(blank) && shown != recorded;

        match shown {
            // Equal text that was not exported from here may have links that a download omits.
            _ if shown == Some(feedback) && (is_foreign || !self.is_fresh) => CommentAction::Leave,
            _ if shown == Some(feedback) => CommentAction::Optional,
            // A teacher has edited the current feedback, and so knows it.
            _ if is_foreign
                && is_exported
                && !has_other_feedback(&self.entry.comment, feedback) =>
            {
                CommentAction::Leave
            }
            // The text may explain an earlier grade, so it matters even if the feedback is empty.
            _ if is_foreign && self.is_fresh => CommentAction::Foreign,
            _ if is_foreign => CommentAction::Unseen,
            // The grade has arrived, so a teacher has deleted the feedback that came with it.
            Some(_) if is_exported && !self.entry.grade.is_empty() => CommentAction::Leave,
            Some(_) if self.is_fresh => CommentAction::Write,
            _ if recorded.unwrap_or(blank) == feedback => CommentAction::Leave,
            _ => CommentAction::Unseen,
        }
    }
}

/// The rows of an export for an LMS.
pub struct ExportPlan<'a> {
    pub(crate) book: &'a Gradebook,
    pub(crate) lms: Lms,
    pub(crate) log: ExportLog,
    /// One for each student.
    pub(crate) rows: Vec<PlannedRow<'a>>,
    pub(crate) listed: Listed,
    /// True if nothing is known to have been exported for this LMS.
    is_first: bool,
    /// The reason why nothing can be exported.
    pub(crate) error: Option<String>,
}

impl Gradebook {
    /// Plans an export, once all rows are graded and the [time is set](Self::set_time).
    #[must_use]
    pub fn plan_export(&self, lms: Lms) -> ExportPlan<'_> {
        let log = ExportLog::read(&self.decisions);
        let mut rows =
            Vec::from_iter(self.exportable_rows().map(|row| self.plan_row(row, lms, &log)));

        // An older download may list students who have left.
        let rank = |row: &PlannedRow<'_>| (row.entry.column, row.is_fresh, row.entry.recency(&log));
        let highest = rows.iter().map(rank).max();
        let latest = rows.iter().filter(|row| Some(rank(row)) == highest).map(|row| &row.entry);
        let listed = Listed::new(self, &Vec::from_iter(latest));

        if let Some(OtherMaximum { own, lms, scaling: Some(Scaling::Scale) }) = listed.other_maximum
        {
            for row in &mut rows {
                row.grade = row.grade.map(|grade| grade.scaled(own, lms));
            }
        }
        let error = listed.error(self, lms, rows.iter().filter_map(|row| row.grade).max());
        let is_first = rows.iter().all(|row| row.last.is_none());
        let mut plan = ExportPlan { book: self, lms, log, rows, listed, is_first, error };
        if plan.error.is_none() {
            for index in 0..plan.rows.len() {
                plan.rows[index].action = plan.classify(&plan.rows[index]);
            }
        }
        plan
    }

    /// The LMS from which the rosters come. Moodle is the default.
    #[must_use]
    pub fn likely_lms(&self) -> Lms {
        self.exportable_rows().find_map(|row| row.lms.system).unwrap_or(Lms::Moodle)
    }

    /// Merges a student's rows in the downloads from one LMS.
    fn downloaded(&self, row: &Row, lms: Lms, log: &ExportLog) -> Downloaded {
        let entries = row.lms_entries.iter().filter_map(|entry| self.entries[*entry].lms.as_ref());
        let mut entries = Vec::from_iter(entries);
        entries.retain(|entry| entry.system.is_none_or(|system| system == lms));

        let fresh = entries.iter().filter_map(|entry| self.fresh_download(entry, lms, log));
        let Some(first_fresh) = fresh.map(|download| download.position).min() else {
            return Downloaded { entry: LmsEntry::merge(&entries, log), is_fresh: false };
        };
        // A fresh download replaces those that were added before it. One that was added after it
        // stays even if it is not fresh: after a reload, the teacher may add only the older again.
        entries.retain(|entry| {
            entry.latest_download(log).is_some_and(|download| download.position >= first_fresh)
        });
        Downloaded { entry: LmsEntry::merge(&entries, log), is_fresh: true }
    }

    fn fresh_download(&self, entry: &LmsEntry, lms: Lms, log: &ExportLog) -> Option<Download> {
        let download = entry.latest_download(log)?;
        (entry.system == Some(lms) && self.recent.contains(&download.input)).then_some(download)
    }

    /// Returns a row whose action is yet to be decided.
    fn plan_row<'a>(&self, row: &'a Row, lms: Lms, log: &ExportLog) -> PlannedRow<'a> {
        let Downloaded { entry, is_fresh } = self.downloaded(row, lms, log);
        let last = self.last_exported(row, lms);
        let is_informative = entry.column == GradeColumn::Found
            && last.is_none_or(|last| entry.follows_export(last.number, log));
        let mut planned = PlannedRow {
            row,
            entry,
            is_fresh,
            is_informative,
            grade: row.final_grade(),
            last,
            action: Action::Withhold,
            comment: CommentAction::Leave,
            is_overwritten: false,
        };
        if lms == Lms::Moodle {
            planned.comment = planned.comment_action(fingerprint(&self.feedback(row)));
        }
        planned
    }

    fn filed_for(&self, row: &Row, topic: Topic, lms: Lms) -> impl Iterator<Item = &Filed> {
        let item = lms.item();
        let all = self.folders[row.case.0].filed.iter();
        all.filter(move |filed| filed.subject.topic == topic && filed.subject.item == item)
    }

    pub(crate) fn last_exported(&self, row: &Row, lms: Lms) -> Option<Exported> {
        let mut exports = Vec::new();
        for filed in self.filed_for(row, Topic::Exported, lms) {
            // A grade that went to a namesake or to a wrong ID may not have reached this student.
            let person = &filed.subject.target.person;
            let has_other_id = person.account(lms.name()).is_none()
                && !["", &self.student_target(row).person.student_id]
                    .contains(&&*person.student_id);
            for mut exported in Exported::parse(filed.text(&self.decisions)) {
                exported.grade.take_if(|_| filed.is_doubtful || has_other_id);
                exports.push(exported);
            }
        }

        // Two computers may have made different exports with the same number.
        let mut last = *exports.iter().max_by_key(|exported| exported.number)?;
        if exports.iter().any(|other| other.number == last.number && other.grade != last.grade) {
            last.grade = None;
        }
        Some(last)
    }

    pub(crate) fn student_target(&self, row: &Row) -> Target {
        let person = row.student.map(|student| self.class.students[student].source.person());
        Target::new(None, person.unwrap_or_default())
    }
}

impl ExportPlan<'_> {
    /// Returns both maximums if they differ.
    #[must_use]
    pub const fn other_maximum(&self) -> Option<OtherMaximum> {
        self.listed.other_maximum
    }

    /// True if a download or an earlier choice shows the LMS's maximum.
    #[must_use]
    pub fn knows_maximum(&self) -> bool {
        !self.listed.maximum.is_empty()
    }

    /// True if the gradebook or its spreadsheets record an export for this LMS.
    #[must_use]
    pub const fn follows_export(&self) -> bool {
        !self.is_first
    }

    fn classify(&self, planned: &PlannedRow<'_>) -> Action {
        let PlannedRow { row, entry, .. } = planned;
        let Some(grade) = planned.grade.filter(|_| !entry.is_unassigned()) else {
            return if row.is_excused { Action::Skip } else { Action::Withhold };
        };
        let is_kept = self.is_kept(row, grade);
        match planned.lms_state(grade) {
            LmsState::UpToDate => Action::Skip,
            // The teacher's choice stands even if the LMS is back at the exported grade.
            LmsState::Replaceable if is_kept && !planned.lms_has(grade) => {
                Action::Keep(HoldReason::Differs)
            }
            LmsState::Replaceable => Action::Write,
            LmsState::Unknown if is_kept => Action::Keep(HoldReason::Unseen),
            // A student's first grade needs no download, unless the log may lack an export.
            LmsState::Unknown if self.is_new(planned) && self.log.doubt.is_none() => Action::Write,
            LmsState::Unknown => Action::Hold(HoldReason::Unseen),
            LmsState::Conflict(reason) if is_kept => Action::Keep(reason),
            LmsState::Conflict(reason) => Action::Hold(reason),
        }
    }

    /// True if the teacher has chosen the LMS's grade over this one.
    fn is_kept(&self, row: &Row, grade: Points) -> bool {
        let mut kept = self.book.filed_for(row, Topic::Kept, self.lms);
        kept.any(|filed| !filed.is_doubtful && is_points(filed.text(&self.book.decisions), grade))
    }

    /// True if the LMS is unlikely to have a grade, provided that the log has every export.
    pub(crate) fn is_new(&self, PlannedRow { row, last, .. }: &PlannedRow<'_>) -> bool {
        // Missing work is where a teacher enters a grade or an excuse in the LMS itself.
        let is_decided = row.total_override.is_some()
            || Ruling::parse(&self.book.decided(row, Decision::Ruling)) == Some(Ruling::Accept);
        last.is_none() && (row.is_submission() || (is_decided && self.is_first))
    }

    /// Returns what to pass to [`Gradebook::restore`] if the teacher answers that the gradebook
    /// knows of every export.
    #[must_use]
    pub fn dismiss_doubt(&self) -> Decisions {
        Decisions::from([ExportLog { doubt: None, ..ExportLog::read(&self.book.decisions) }.pair()])
    }

    /// Returns what to store in order to keep the LMS's grade for as long as Quorate has `grade`.
    /// Without a grade, it withdraws that decision.
    pub(crate) fn keep(&self, row: &Row, grade: Option<Points>) -> Decisions {
        let earlier = self.book.filed_for(row, Topic::Kept, self.lms);
        let earlier = earlier.filter(|filed| !filed.is_doubtful);
        let mut changes =
            Decisions::from_iter(earlier.map(|filed| (filed.key.clone(), String::new())));
        if let Some(grade) = grade {
            let subject = Subject::new(Topic::Kept, self.book.student_target(row), self.lms.item());
            changes.insert(subject.key(), grade.to_string());
        }
        changes
    }

    /// Also writes the held grades with these [keys](crate::HeldGrade::key).
    #[must_use]
    pub fn overwriting(mut self, keys: &BTreeSet<String>) -> Self {
        for row in self.rows.iter_mut().filter(|row| matches!(row.action, Action::Hold(_))) {
            row.is_overwritten = keys.contains(&row.key());
        }
        self
    }

    /// Returns a plan that writes the last export's grades again, apart from any that have changed.
    /// There is none once a fresh download shows whether they have arrived.
    #[must_use]
    pub fn repeating(mut self) -> Option<Self> {
        let number = self.rows.iter().filter_map(|row| Some(row.last?.number)).max()?;
        if self.error.is_some() || self.rows.iter().any(|row| row.is_fresh) {
            return None;
        }
        for row in &mut self.rows {
            let is_open = row.grade.is_some() && !matches!(row.action, Action::Keep(_));
            row.action = Action::Skip;
            row.is_overwritten = false;
            if let Some(last) = &mut row.last
                && is_open
                && last.number == number
                && last.grade == row.grade
            {
                row.action = Action::Write;
                // The feedback has not arrived either, so a later export must send it.
                last.feedback = 0;
            }
        }
        let has_rows = self.written().next().is_some();
        has_rows.then_some(self)
    }

    /// Returns the rows in the files, with their grades.
    pub(crate) fn written(&self) -> impl Iterator<Item = (&PlannedRow<'_>, Points)> {
        let rows = self.rows.iter().filter(|row| row.action == Action::Write || row.is_overwritten);
        rows.filter_map(|row| Some((row, row.grade?)))
    }

    /// Returns what to store and to pass to [`Gradebook::restore`] when the files are handed out.
    #[must_use]
    pub fn record(&self) -> Decisions {
        if self.written().next().is_none() {
            return Decisions::new();
        }
        let mut log = ExportLog::read(&self.book.decisions);
        let numbers = self.rows.iter().filter_map(|row| Some(row.last?.number));
        log.latest = numbers.fold(log.latest, u32::max);
        log.add(self.book.downloads().map(|download| download.hash));

        let mut changes = Decisions::from([log.pair()]);
        for (&PlannedRow { row, grade, last, comment, .. }, _) in self.written() {
            let feedback = match comment {
                CommentAction::Write | CommentAction::Optional => {
                    fingerprint(&self.book.feedback(row))
                }
                _ => last.map_or(0, |last| last.feedback),
            };
            let exported = Exported { number: log.latest, grade, feedback };
            changes.extend([exported.pair(self.lms, self.book.student_target(row))]);
            changes.extend(self.keep(row, None));
        }
        changes
    }
}
