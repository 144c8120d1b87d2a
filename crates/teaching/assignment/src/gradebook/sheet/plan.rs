//! Decides which grades an export for an LMS writes. The preview and both files follow this plan.
//!
//! Each student has up to three grades: Quorate's, the one that it last exported, and the one in a
//! download from the LMS. An export replaces only what it has written itself. Any other row is
//! omitted, because a blank cell would clear the grade, and a repeated one would undo later edits.

use std::collections::BTreeSet;

use quorate_core::tr;
use serde::Serialize;

use crate::ancestry::{Hash, hash};
use crate::error::excerpt;
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decided::{SEPARATOR, distinct};
use crate::gradebook::model::decisions::{Decision, Decisions, Ruling};
use crate::gradebook::model::exports::{ExportLog, Exported, Lms, SCALING, Scaling};
use crate::gradebook::model::lms::{Download, FRESH, GradeColumn, is_points, join};
use crate::gradebook::model::row::Row;
use crate::gradebook::model::subject::{Target, Topic};
use crate::points::Points;
use crate::table::escape_formulas;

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
    /// The feedback was edited in Moodle after its export.
    CommentEdited,
    /// No fresh download shows what the LMS has.
    Unseen,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    Write,
    /// The LMS needs nothing.
    Skip,
    Hold(HoldReason),
    /// The grade is not final, or nothing can be exported.
    Withhold,
}

pub(crate) struct PlannedRow<'a> {
    pub(crate) row: &'a Row,
    /// The final grade in the LMS's scale.
    pub(crate) grade: Option<Points>,
    pub(crate) feedback: Hash,
    pub(crate) last: Option<Exported>,
    pub(crate) action: Action,
    /// True if the teacher has decided to write a row that was held.
    pub(crate) is_overwritten: bool,
}

impl PlannedRow<'_> {
    /// Identifies the student and the grades, so that a decision lapses if any of them changes.
    pub(crate) fn key(&self) -> String {
        let Row { student_key, lms, .. } = self.row;
        format!("{:x}", hash(&(student_key, &lms.grade, lms.is_locked, self.grade)))
    }
}

/// A difference between the assignment's maximum and the LMS's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OtherMaximum {
    /// The assignment's maximum.
    pub own: Points,
    /// The maximum in the LMS.
    pub lms: Points,
    /// What the teacher has chosen for these two.
    pub scaling: Option<Scaling>,
}

impl OtherMaximum {
    /// Returns what to pass to [`Gradebook::restore`] in order to make a choice.
    #[must_use]
    pub fn choose(self, scaling: Scaling) -> Decisions {
        Decisions::from([(SCALING.to_owned(), scaling.text(self.own, self.lms))])
    }
}

/// The rows of an export for an LMS.
pub struct ExportPlan<'a> {
    pub(crate) book: &'a Gradebook,
    pub(crate) lms: Lms,
    pub(crate) log: ExportLog,
    /// One for each student.
    pub(crate) rows: Vec<PlannedRow<'a>>,
    /// The reason why nothing can be exported.
    pub(crate) error: Option<String>,
}

impl Gradebook {
    /// Plans an export, once all rows are graded.
    #[must_use]
    pub fn plan_export(&self, lms: Lms) -> ExportPlan<'_> {
        let maximum = self.other_maximum().filter(|it| it.scaling == Some(Scaling::Scale));
        let rows = self.exportable_rows().map(|row| PlannedRow {
            row,
            grade: match maximum {
                Some(maximum) => row.final_grade().map(|it| it.scaled(maximum.own, maximum.lms)),
                None => row.final_grade(),
            },
            feedback: self.feedback_hash(row, lms),
            last: self.last_exported(row, lms),
            action: Action::Withhold,
            is_overwritten: false,
        });
        let log = ExportLog::read(&self.decisions);
        let mut plan = ExportPlan { book: self, lms, log, rows: rows.collect(), error: None };
        plan.error = plan.maximum_error().or_else(|| plan.title_error());
        if plan.error.is_none() {
            let is_first = plan.rows.iter().all(|row| row.last.is_none());
            for index in 0..plan.rows.len() {
                plan.rows[index].action = plan.classify(&plan.rows[index], is_first);
            }
        }
        plan
    }

    pub(crate) fn feedback_hash(&self, row: &Row, lms: Lms) -> Hash {
        if lms == Lms::Moodle { hash(&self.feedback(row)) } else { 0 }
    }

    fn last_exported(&self, row: &Row, lms: Lms) -> Option<Exported> {
        let mut exports = Vec::new();
        for filed in &self.folders[row.case.0].filed {
            if filed.subject.topic != Topic::Exported || filed.subject.item != lms.item() {
                continue;
            }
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

    pub(crate) fn downloads(&self) -> impl Iterator<Item = Download> {
        self.entries.iter().filter_map(|entry| entry.lms.as_ref()?.download)
    }

    /// Returns the students in the most recent downloads. An older one may list some who have left.
    fn recently_listed(&self) -> Vec<&Row> {
        let log = ExportLog::read(&self.decisions);
        let recency = |row: &Row| (row.lms.column, row.lms.recency(&log));
        let highest = self.exportable_rows().map(recency).max();
        self.exportable_rows().filter(|row| Some(recency(row)) == highest).collect()
    }

    /// The LMS's maximum or scale. Without a download, it is the one that the teacher last saw.
    fn lms_maximum(&self) -> String {
        let shown = join(self.recently_listed().into_iter().map(|row| &row.lms.maximum));
        let seen = self.decisions.get(SCALING).and_then(|text| text.split(' ').nth(1));
        if shown.is_empty() { seen.unwrap_or_default().to_owned() } else { shown }
    }

    /// True if a download or an earlier choice shows the LMS's maximum.
    #[must_use]
    pub fn knows_lms_maximum(&self) -> bool {
        !self.lms_maximum().is_empty()
    }

    /// Returns both maximums if they differ.
    #[must_use]
    pub fn other_maximum(&self) -> Option<OtherMaximum> {
        let own = self.total();
        let lms = Points::parse(&self.lms_maximum()).filter(|lms| *lms != own)?;
        let is_chosen = |it: &Scaling| self.decisions.get(SCALING) == Some(&it.text(own, lms));
        let scaling = [Scaling::Scale, Scaling::Keep].into_iter().find(is_chosen);
        Some(OtherMaximum { own, lms, scaling })
    }
}

impl ExportPlan<'_> {
    fn maximum_error(&self) -> Option<String> {
        let Self { book, .. } = self;
        let (language, text) = (book.language, book.lms_maximum());
        if text.contains(SEPARATOR) {
            return Some(tr!(
                language,
                "The downloads disagree about the maximum grade: {values}. Remove the outdated \
                 one.",
                values = excerpt(&text)
            ));
        }
        if !text.is_empty() && Points::parse(&text).is_none() {
            return Some(tr!(
                language,
                "The LMS uses the scale “{scale}”, but Quorate gives points. Change the scale \
                 in the LMS, and add a fresh download.",
                scale = excerpt(&text)
            ));
        }

        let OtherMaximum { own, lms, scaling } = book.other_maximum()?;
        let is_too_high = self.rows.iter().any(|row| row.grade > Some(lms));
        let [own_text, lms_text] = [own, lms].map(|points| points.to_string());
        match scaling {
            None => Some(tr!(
                language,
                "The maximum grade is {lms} in the LMS, but {own} in the assignment. Choose \
                 whether to scale the grades or to keep the points.",
                lms = lms_text,
                own = own_text
            )),
            Some(Scaling::Scale) if own.min(lms) == Points::ZERO => {
                Some(tr!(language, "Grades cannot be scaled if a maximum is 0.").to_owned())
            }
            Some(Scaling::Keep) if self.lms == Lms::Moodle && is_too_high => Some(tr!(
                language,
                "Moodle would skip the grades above {lms}. Scale the grades, or raise its maximum.",
                lms = lms_text
            )),
            Some(_) => None,
        }
    }

    /// The title of the grade column in Canvas, which ends with the assignment's number.
    pub(crate) fn canvas_title(&self) -> Option<String> {
        let rows = self.book.recently_listed();
        let titles = distinct(rows.iter().map(|row| &*row.lms.title).filter(|it| !it.is_empty()));
        (!titles.is_empty()).then(|| titles.join(SEPARATOR))
    }

    /// Canvas finds a column's assignment by a number in parentheses, or else by its exact title.
    fn title_error(&self) -> Option<String> {
        if self.lms != Lms::Canvas {
            return None;
        }
        let (language, own) = (self.book.language, self.book.title());
        let suffix = own.strip_suffix(')').and_then(|title| title.rsplit_once('('));
        let has_number = suffix.is_some_and(|(_, number)| number.parse::<u64>().is_ok());
        match self.canvas_title() {
            Some(title) if title.matches(SEPARATOR).count() > own.matches(SEPARATOR).count() => {
                Some(tr!(
                    language,
                    "Several Canvas columns have this assignment's title: {titles}. Use a \
                     download that has only one of them.",
                    titles = excerpt(&title)
                ))
            }
            None if has_number || escape_formulas(own) != own => Some(tr!(
                language,
                "Canvas would not find the assignment by the title “{title}”. Add a download of \
                 its gradebook.",
                title = own
            )),
            _ => None,
        }
    }

    /// `is_first` is true if nothing has been exported for this LMS.
    fn classify(&self, planned: &PlannedRow<'_>, is_first: bool) -> Action {
        let PlannedRow { row, last, feedback, .. } = *planned;
        let Some(grade) = planned.grade.filter(|_| !row.lms.is_unassigned()) else {
            return if row.is_excused { Action::Skip } else { Action::Withhold };
        };
        if row.lms.is_locked {
            return Action::Hold(HoldReason::Locked);
        }

        // An outdated download still shows what happened after this student's own export.
        let recency = row.lms.recency(&self.log);
        let is_informative =
            row.lms.column == GradeColumn::Found && last.is_none_or(|last| recency > last.number);
        let shown = is_informative.then_some(row.lms.grade.as_str());
        let exported = last.and_then(|last| last.grade);
        let is_equal = shown.map_or(exported == Some(grade), |shown| is_points(shown, grade));
        let is_feedback_exported = last.map(|last| last.feedback == feedback);
        let has_other_comment = match self.lms {
            Lms::Canvas => false,
            Lms::Moodle if is_informative && !row.lms.hides_comment => {
                self.book.changes_moodle_comment(row)
            }
            Lms::Moodle => is_feedback_exported == Some(false),
        };

        match shown {
            _ if is_equal && !has_other_comment => return Action::Skip,
            _ if is_equal && is_feedback_exported == Some(true) => {
                return Action::Hold(HoldReason::CommentEdited);
            }
            Some(_) if row.lms.may_be_cleared => return Action::Hold(HoldReason::Differs),
            Some("") if last.is_some() => return Action::Hold(HoldReason::Cleared),
            Some("") | None => {}
            Some(shown) if is_equal || exported.is_some_and(|it| is_points(shown, it)) => {}
            Some(_) => return Action::Hold(HoldReason::Differs),
        }

        // Missing work is where a teacher enters a grade or an excuse in the LMS itself.
        let is_decided = row.total_override.is_some()
            || Ruling::parse(&self.book.decided(row, Decision::Ruling)) == Some(Ruling::Accept);
        let is_new = last.is_none() && !is_equal && !self.log.is_incomplete;
        if recency == FRESH || (is_new && (row.is_submission() || (is_decided && is_first))) {
            Action::Write
        } else {
            Action::Hold(HoldReason::Unseen)
        }
    }

    /// Also writes the held grades with these [keys](crate::HeldGrade::key).
    #[must_use]
    pub fn overwriting(mut self, keys: &BTreeSet<String>) -> Self {
        for row in self.rows.iter_mut().filter(|row| matches!(row.action, Action::Hold(_))) {
            row.is_overwritten = keys.contains(&row.key());
        }
        self
    }

    /// Returns a plan that writes the last export's rows again, apart from any that have changed.
    /// There is none once a fresh download shows whether they have arrived.
    #[must_use]
    pub fn repeating(mut self) -> Option<Self> {
        let number = self.rows.iter().filter_map(|row| Some(row.last?.number)).max()?;
        if self.error.is_some() || self.rows.iter().any(|it| it.row.lms.recency(&self.log) == FRESH)
        {
            return None;
        }
        for row in &mut self.rows {
            let current = Exported { number, grade: row.grade, feedback: row.feedback };
            let is_repeated = row.grade.is_some() && row.last == Some(current);
            row.action = if is_repeated { Action::Write } else { Action::Skip };
            row.is_overwritten = false;
        }
        let has_rows = self.written().next().is_some();
        has_rows.then_some(self)
    }

    /// Returns the rows in the file, with their grades.
    pub(crate) fn written(&self) -> impl Iterator<Item = (&PlannedRow<'_>, Points)> {
        let rows = self.rows.iter().filter(|it| it.action == Action::Write || it.is_overwritten);
        rows.filter_map(|row| Some((row, row.grade?)))
    }

    /// Returns what to store and to pass to [`Gradebook::restore`] when the file is handed out.
    #[must_use]
    pub fn record(&self) -> Decisions {
        if self.written().next().is_none() {
            return Decisions::new();
        }
        let mut log = ExportLog::read(&self.book.decisions);
        let numbers = self.rows.iter().filter_map(|row| Some(row.last?.number));
        log.latest = numbers.fold(log.latest, u32::max);
        log.add(self.book.downloads().map(|download| download.hash));
        let pairs = self.written().map(|(PlannedRow { row, grade, feedback, .. }, _)| {
            let exported = Exported { number: log.latest, grade: *grade, feedback: *feedback };
            exported.pair(self.lms, self.book.student_target(row))
        });
        pairs.chain([log.pair()]).collect()
    }
}
