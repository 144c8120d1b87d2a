//! Builds the unscored rows from the matched entries, and flags those that need review.

use std::collections::BTreeMap;

use quorate_core::{Language, phrase, tr};

use super::attempts::{Attempts, ChosenAttempt};
use super::matching::{Class, Match};
use crate::error::excerpt;
use crate::gradebook::model::decisions::{Decisions, Ruling, Rulings};
use crate::gradebook::model::entry::{Entry, Work};
use crate::gradebook::model::exports::ExportLog;
use crate::gradebook::model::identity::{fill, is_number, unquote};
use crate::gradebook::model::lms::{GradeColumn, LmsEntry};
use crate::gradebook::model::row::{Flag, FlagKind, Row, RowStatus};
use crate::gradebook::model::subject::Target;
use crate::submission::normalize_id;

pub(crate) struct Assembler<'a> {
    pub(crate) entries: &'a [Entry],
    pub(crate) attempts: &'a Attempts,
    pub(crate) rulings: &'a [Rulings],
    pub(crate) decisions: &'a Decisions,
    pub(crate) columns: &'a [String],
    /// The columns that say who a student is.
    pub(crate) identifying: &'a [usize],
    pub(crate) class: &'a Class,
    pub(crate) language: Language,
}

impl Assembler<'_> {
    /// Returns one row that counts for each student, and one row for every other submission.
    pub(crate) fn rows(&self) -> Vec<Row> {
        let choices = self.choose_attempts();
        let mut rows = self.ordered_rows(&choices);

        // The index of the row that counts for each student.
        let mut counted = vec![0; choices.len()];
        for (index, row) in rows.iter().enumerate() {
            if let Some(student) = row.student
                && row.entry == choices[student].as_ref().map(|choice| choice.entry)
            {
                counted[student] = index;
            }
        }

        self.mark_other_attempts(&mut rows, &counted, &choices);
        self.check_submitted_ids(&mut rows, &counted);
        self.flag_namesakes(&mut rows, &counted);
        self.flag_other_ids(&mut rows, &counted);
        self.flag_possible_owners(&mut rows, &counted);
        self.add_lms_entries(&mut rows);
        self.copy_lms_identities(&mut rows, &counted);
        // The checks above need the typed ID, but it would reveal an anonymous student.
        for row in rows.iter_mut().filter(|row| self.pseudonym(row).is_some()) {
            row.student_id.clear();
        }
        rows
    }

    fn pseudonym(&self, row: &Row) -> Option<&str> {
        self.class.students[row.student?].pseudonym()
    }

    /// Returns the attempt that counts for each student, if there is one.
    fn choose_attempts(&self) -> Vec<Option<ChosenAttempt>> {
        let mut by_student = vec![Vec::new(); self.class.students.len()];
        for (index, entry) in self.entries.iter().enumerate() {
            if let Some(student) = self.class.matches[index].student()
                && entry.has_work()
                && !self.attempts.copies[index].is_empty()
            {
                by_student[student].push(index);
            }
        }
        by_student.iter().map(|own| self.attempts.choose(own, self.entries, self.rulings)).collect()
    }

    /// Returns a row for each attempt, each unmatched entry and each student without an attempt
    /// that counts, in gradebook order.
    fn ordered_rows(&self, choices: &[Option<ChosenAttempt>]) -> Vec<Row> {
        let mut rows = Vec::new();
        for (index, entry) in self.entries.iter().enumerate() {
            let student = self.class.matches[index].student();
            // An exported roster row that no longer names one student has nothing to review.
            let is_outdated = entry.is_restored && !entry.source.place.is_empty();
            let has_row = entry.has_work() || (student.is_none() && !is_outdated);
            if has_row && !self.attempts.copies[index].is_empty() {
                rows.push(self.submission_row(index, student));
            }
        }
        let absent = (0..choices.len()).filter(|student| choices[*student].is_none());
        rows.extend(absent.map(|student| self.missing_row(student)));

        for (_, row) in &mut rows {
            if let Some(pseudonym) = self.pseudonym(row) {
                pseudonym.clone_into(&mut row.name);
            }
            // An LMS would not find an ID that a spreadsheet has formatted as "2,027,001".
            let id = unquote(&row.student_id);
            let digits = id.replace(',', "");
            row.student_id = if is_number(&digits) { digits } else { id.to_owned() };
        }
        rows.sort_by_key(|(position, _)| *position);
        rows.into_iter().map(|(_, row)| row).collect()
    }

    /// Marks the attempts that were not chosen as superseded, and flags an uncertain choice.
    fn mark_other_attempts(
        &self,
        rows: &mut [Row],
        counted: &[usize],
        choices: &[Option<ChosenAttempt>],
    ) {
        for (index, row) in rows.iter_mut().enumerate() {
            let Some(student) = row.student else { continue };
            if !row.counts_toward_grade() {
                continue;
            }
            if counted[student] != index {
                // The reason for a rejection stays visible as a flag.
                let status = RowStatus::Superseded { by: counted[student] };
                if let RowStatus::Rejected(text) = std::mem::replace(&mut row.status, status) {
                    row.flags.push(Flag::new(FlagKind::Unreadable, text));
                }
            } else if let Some(ChosenAttempt { rival: Some(rival), .. }) = choices[student] {
                let origin = &self.entries[rival].source.origin;
                let text = tr!(
                    self.language,
                    "Another attempt ({origin}) may be the latest one. Choose the attempt that \
                     counts."
                );
                row.flags.push(Flag::new(FlagKind::UncertainAttempt, text));
            }
        }
    }

    /// An LMS finds a student by the cells of its own row, but another table can have columns with
    /// the same titles. For example, a form numbers its responses under "ID".
    fn copy_lms_identities(&self, rows: &mut [Row], counted: &[usize]) {
        let lms_rows = self.entries.iter().enumerate().filter_map(|(index, entry)| {
            let sender = &entry.source.sender;
            let has_account = sender.account("canvas").or(sender.account("moodle")).is_some();
            let has_grades = entry.lms.as_ref().is_some_and(|it| it.column != GradeColumn::Absent);
            let student = self.described_student(index)?;
            (has_account || has_grades)
                .then_some(((has_account, !entry.is_imported, index), student))
        });
        // The most reliable row comes last.
        for ((.., entry), student) in BTreeMap::from_iter(lms_rows) {
            let cells = &mut rows[counted[student]].cells;
            self.identifying
                .iter()
                .for_each(|it| overwrite(&mut cells[*it], &self.entries[entry].cells[*it]));
        }
    }

    /// Returns the student whom an entry's cells describe. After a reassignment, that is not the
    /// one who gets its work.
    fn described_student(&self, entry: usize) -> Option<usize> {
        if self.rulings[entry].student.is_empty() {
            return self.class.matches[entry].student();
        }
        self.class.listed[entry].filter(|_| !self.entries[entry].is_restored)
    }

    fn add_lms_entries(&self, rows: &mut [Row]) {
        let lms = |entry: usize| self.entries[entry].lms.as_ref();
        let mut by_student = vec![Vec::new(); self.class.students.len()];
        for (student, entries) in self.class.students.iter().zip(&mut by_student) {
            entries.extend(student.is_listed().then_some(student.entry));
        }
        for index in 0..self.entries.len() {
            if let Some(student) = self.described_student(index) {
                by_student[student].push(index);
            }
        }
        let log = ExportLog::read(self.decisions);
        for row in rows {
            if let Some(student) = row.student {
                row.lms_entries.clone_from(&by_student[student]);
                let entries = Vec::from_iter(row.lms_entries.iter().copied().filter_map(lms));
                row.lms = LmsEntry::merge(&entries, &log);
            } else {
                row.lms = row.entry.and_then(lms).cloned().unwrap_or_default();
            }
            if let Some(newest) = &row.lms.worksheet_row {
                newest.copy_to(self.columns, &mut row.cells);
            }
        }
    }

    /// Returns the row for an entry, and its position in the gradebook.
    fn submission_row(&self, index: usize, student: Option<usize>) -> (usize, Row) {
        let entry = &self.entries[index];
        let mut row = Row::new(&entry.source.origin, entry.claimed_identity(), &entry.cells);
        row.entry = Some(index);
        row.student = student;
        row.variant_id = entry.submitted_id().unwrap_or_default();
        row.target = entry.target();
        match &entry.work {
            Work::None => {}
            Work::Invalid(reason) | Work::Foreign(reason, _) => {
                row.status = RowStatus::Rejected(reason.clone());
            }
            Work::Valid(submission) => {
                row.status = RowStatus::Graded;
                row.submission = Some(submission.clone());
            }
        }
        if self.rulings[index].ruling == Some(Ruling::Ignore) {
            row.status = RowStatus::Ignored;
        } else if let Match::Unmatched(reason) = self.class.matches[index] {
            row.flags.push(Flag::new(FlagKind::Unmatched, reason.as_str(self.language).into()));
        }
        let Some(student) = student.map(|it| &self.class.students[it]) else { return (index, row) };
        row.student_key = Some(student.key());
        overwrite(&mut row.student_id, &student.source.sender.student_id);
        overwrite(&mut row.name, &student.source.sender.name);
        let is_joined = matches!(self.class.matches[index], Match::Joined(_));
        if !student.is_listed()
            || (!is_joined && student.entry != index && student.source.file == entry.source.file)
        {
            return (index, row);
        }
        for (cell, listed) in row.cells.iter_mut().zip(&student.cells) {
            if !self.rulings[index].student.is_empty() {
                // The cells of a reassigned row describe the wrong student.
                cell.clone_from(listed);
            } else if is_joined && !entry.is_restored {
                overwrite(cell, listed);
            } else {
                fill(cell, listed);
            }
        }
        if entry.is_restored {
            // The roster may have been corrected since the export.
            for &column in self.identifying {
                overwrite(&mut row.cells[column], &student.cells[column]);
            }
        }
        (student.entry, row)
    }

    fn missing_row(&self, index: usize) -> (usize, Row) {
        let student = &self.class.students[index];
        let origin = &self.entries[student.entry].source.origin;
        let mut row = Row::new(origin, student.source.sender.clone(), &student.cells);
        row.student = Some(index);
        row.student_key = Some(student.key());
        row.target = Target::new(None, student.source.person());
        row.flags.extend(student.source.open_signs(self.decisions).map(|sign| {
            let text = tr!(
                self.language,
                "There is no link, but the column “{title}” has “{text}”. Add the submission, \
                 override the grade, or ignore the column.",
                title = sign.column.title,
                text = sign.text
            );
            Flag::new(FlagKind::UnreadWork, text)
        }));
        if student.source.mentions_work {
            row.flags.push(Flag::new(
                FlagKind::PossibleOwner,
                tr!(
                    self.language,
                    "The row indicates a submission, but has no link. Add the file, or override \
                     the grade."
                )
                .into(),
            ));
        }
        (student.entry, row)
    }

    /// Flags matched submissions in which the student entered an ID other than their own.
    fn check_submitted_ids(&self, rows: &mut [Row], counted: &[usize]) {
        let mut owners = BTreeMap::new();
        for &index in counted {
            let id = normalize_id(&rows[index].student_id);
            let other = *owners.entry(id.clone()).or_insert(index);
            // This happens if the roster has no IDs and two students entered the same one.
            for (row, other) in [(index, other), (other, index)] {
                let is_decided =
                    rows[row].entry.is_some_and(|it| self.rulings[it].ruling.is_some());
                if row != other && !id.is_empty() && !is_decided {
                    let text = tr!(
                        self.language,
                        "{other} entered the same student ID.",
                        other = rows[other].label()
                    );
                    rows[row].flags.push(Flag::new(FlagKind::Unmatched, text));
                }
            }
        }
        for index in 0..rows.len() {
            let row = &rows[index];
            let Some((submission, entry)) = row.submission.as_ref().zip(row.entry) else {
                continue;
            };
            if ["", &normalize_id(&row.student_id)].contains(&row.variant_id.as_str()) {
                continue;
            }
            // After a typo, the student worked on the variants for the mistyped ID. A classmate's
            // ID counts as a typo only if the teacher has reviewed the submission.
            let is_reviewed = self.rulings[entry] != Rulings::default();
            let other = owners.get(&row.variant_id).copied().filter(|_| !is_reviewed);
            let (kind, phrase, argument) = match other.map(|other| &rows[other]) {
                None => (
                    FlagKind::IdMismatch,
                    phrase!(
                        "The student entered the ID “{id}”, so grading used the exercise variants \
                         for that ID.",
                        id
                    ),
                    excerpt(&submission.student_id),
                ),
                Some(it)
                    if it
                        .submission
                        .as_ref()
                        .is_some_and(|it| it.answers == submission.answers) =>
                {
                    (
                        FlagKind::PossiblePlagiarism,
                        phrase!(
                            "The student ID and answers match the submission from {other}.",
                            other
                        ),
                        it.label(),
                    )
                }
                Some(it) => (
                    FlagKind::Unmatched,
                    phrase!("The student ID in this submission belongs to {other}.", other),
                    it.label(),
                ),
            };
            let mut text = phrase.format(self.language, [&argument]);
            let row = &mut rows[index];
            if other.is_some() {
                text.push_str(tr!(
                    self.language,
                    " Grading used this student's own exercise variants."
                ));
                row.variant_id.clone_from(&row.student_id);
            }
            row.flags.push(Flag { other, ..Flag::new(kind, text) });
        }
    }

    /// Without a roster, a student who mistyped the ID in one attempt appears as two students.
    fn flag_namesakes(&self, rows: &mut [Row], counted: &[usize]) {
        for (index, student) in
            self.class.students.iter().enumerate().filter(|it| !it.1.is_listed())
        {
            let mut namesakes = self.class.named(&student.source.sender.name).into_iter();
            if let Some(other) = namesakes.find(|other| *other != index) {
                let text = tr!(
                    self.language,
                    "{other} has the same name and a different ID. Add a roster to check both IDs.",
                    other = rows[counted[other]].label()
                );
                rows[counted[index]].flags.push(Flag::new(FlagKind::IdMismatch, text));
            }
        }
    }

    fn flag_other_ids(&self, rows: &mut [Row], counted: &[usize]) {
        for (student, &index) in self.class.students.iter().zip(counted) {
            if let Some(id) = &student.source.other_id {
                let text = tr!(
                    self.language,
                    "Another file gives this student the ID “{id}”. Add the current roster, and \
                     remove any outdated one.",
                    id = excerpt(id)
                );
                rows[index].flags.push(Flag::new(FlagKind::UnreadDecision, text));
            }
        }
    }

    /// Withholds the grades of the students to whom an unmatched submission may belong.
    fn flag_possible_owners(&self, rows: &mut [Row], counted: &[usize]) {
        // Maps a student's row to the last unmatched row that points to the student.
        let mut doubts = BTreeMap::new();
        // The first row that may belong to any student without a submission.
        let mut anonymous = None;
        // The first damaged link that points to no student. It may be any student's latest attempt.
        let mut damaged = None;
        for (index, row) in rows.iter_mut().enumerate() {
            let Some(entry_index) = row.entry else { continue };
            let entry = &self.entries[entry_index];
            let may_be_work = row.counts_toward_grade() && entry.indicates_work(self.decisions);
            if row.is_matched() || !may_be_work {
                continue;
            }

            let mut students = self.class.named(&row.name);
            if students.is_empty() {
                anonymous.get_or_insert(index);
            }

            students.extend(self.class.in_file_name(entry));
            let claimed = entry.claimed_identity();
            let keys = claimed.keys().chain(entry.submitted_id());
            students.extend(keys.filter_map(|key| self.class.with_key(&key)));
            let is_damaged = matches!(entry.work, Work::Invalid(_)) && !entry.link.is_empty();
            if is_damaged && students.is_empty() {
                damaged.get_or_insert(index);
            }

            row.possible_owners = students.into_iter().map(|student| counted[student]).collect();
            doubts.extend(row.possible_owners.iter().map(|owner| (*owner, index)));
        }

        // Each student's flag names the most specific of those rows.
        for &index in counted {
            let unmatched = match doubts.get(&index) {
                Some(&other) => Some(other),
                None if rows[index].status == RowStatus::Missing => anonymous.or(damaged),
                None => damaged,
            };
            if let Some(other) = unmatched {
                let text = tr!(
                    self.language,
                    "An unmatched submission may belong to this student: {other}.",
                    other = rows[other].label()
                );
                let flag = Flag { other: Some(other), ..Flag::new(FlagKind::PossibleOwner, text) };
                rows[index].flags.push(flag);
            }
        }
    }
}

/// Sets `field` unless `value` is empty.
fn overwrite(field: &mut String, value: &str) {
    if !value.is_empty() {
        value.clone_into(field);
    }
}
