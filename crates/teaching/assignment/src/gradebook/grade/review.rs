//! Applies the teacher's decisions to the automatic scores.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Phrase, phrase, tr};

use super::book::{Gradebook, Imports};
use crate::error::excerpt;
use crate::gradebook::model::decided::alternatives;
use crate::gradebook::model::decisions::{Decision, Decisions, Ruling};
use crate::gradebook::model::identity::single_line;
use crate::gradebook::model::lms::{GradeColumn, is_points};
use crate::gradebook::model::row::{Flag, FlagKind, Mark, MarkStatus, Owner, Row};
use crate::gradebook::model::subject::{Seen, Topic};
use crate::gradebook::model::titles::DECISION_COLUMNS;
use crate::gradebook::read::lms::has_ended;
use crate::gradebook::store::folder::{CLEARED, Folder, assumed, latest};
use crate::outline::question_hashes;
use crate::points::Points;
use crate::submission::normalize_id;

impl Gradebook {
    /// Returns the text of a decision, or `None` if it has never been made.
    #[must_use]
    pub fn decision(&self, row: usize, decision: Decision) -> Option<String> {
        let (folder, case) = self.rows.get(row)?.case;
        self.folders[folder].read(case, decision, &self.decisions)
    }

    pub(crate) fn decided(&self, row: &Row, decision: Decision) -> String {
        decided(&self.folders, row, decision, &self.decisions)
    }

    /// Returns what to store for a decision, without applying it.
    pub(crate) fn changes(&self, row: &Row, decision: Decision, text: &str) -> Decisions {
        let (folder, case) = row.case;
        let entered = self.folders[folder].decide(case, decision, text, &self.decisions);
        entered.into_iter().map(|entered| (entered.key, entered.text)).collect()
    }

    /// Records a decision, and returns the changes to store for [`Self::restore`]. Invalid text
    /// flags the row. [`Decision::Student`] and [`Decision::Ruling`] can renumber the rows.
    pub fn decide(&mut self, index: usize, decision: Decision, text: &str) -> Decisions {
        let Some(row) = self.rows.get(index) else { return Decisions::new() };
        let (folder, case) = row.case;
        let mut changes = Decisions::new();
        for entered in self.folders[folder].decide(case, decision, text, &self.decisions) {
            self.folders[folder].file(&entered);
            changes.insert(entered.key, entered.text);
        }
        if matches!(decision, Decision::Student | Decision::Ruling | Decision::Version) {
            self.restore(changes.clone());
            while self.step() {}
        } else {
            self.decisions.extend(changes.clone());
            self.attempts(index).into_iter().for_each(|row| self.refresh(row));
        }
        changes
    }

    /// Returns the indexes of all rows of the student in the given row.
    #[must_use]
    pub fn attempts(&self, row: usize) -> Vec<usize> {
        let student = self.rows.get(row).and_then(|row| row.student);
        let is_same =
            |it: &usize| *it == row || (student.is_some() && self.rows[*it].student == student);
        (0..self.rows.len()).filter(is_same).collect()
    }

    /// Gives 0 for missing work only to the students for whom the teacher has accepted it.
    pub fn withhold_missing(&mut self) {
        self.withholds_missing = true;
        self.withhold_zeros();
    }

    /// If no submission is readable, the input is more likely wrong than the whole class absent.
    pub(crate) fn has_read_submission(&self) -> bool {
        self.entries.iter().any(|entry| entry.submission().is_some())
    }

    pub(crate) fn withhold_zeros(&mut self) {
        let has_read_submission = self.has_read_submission();
        for row in self.rows.iter_mut().filter(|row| !row.is_submission() && !row.is_excused) {
            let ruling =
                Ruling::parse(&decided(&self.folders, row, Decision::Ruling, &self.decisions));
            row.withholds_zero =
                !has_read_submission || (self.withholds_missing && ruling != Some(Ruling::Accept));
        }
    }

    /// Withholds the 0 of a student without a submission if the LMS shows a sign of work, or a
    /// running extension.
    pub(crate) fn flag_work_in_lms(&mut self) {
        let ignored = self.rows.iter().filter(|row| !row.counts_toward_grade());
        let has_other_attempts: BTreeSet<_> = ignored.map(|row| row.student).collect();
        for row in self.rows.iter_mut().filter(|it| it.counts_toward_grade() && it.is_matched()) {
            row.is_excused =
                row.lms.is_unassigned() || (!row.is_submission() && row.lms.is_excuse());
            if row.is_submission() || row.is_excused {
                continue;
            }
            let grade = &row.lms.grade;
            let text = if row.lms.is_locked {
                tr!(
                    self.language,
                    "There is no submission, but the grade is locked or overridden in Moodle's \
                     gradebook. Override the grade to settle it."
                )
                .to_owned()
            } else if !grade.is_empty() && !is_points(grade, Points::ZERO) {
                tr!(
                    self.language,
                    "There is no submission, but the roster has the grade “{grade}”. Override the \
                     grade to settle it.",
                    grade = excerpt(grade)
                )
            } else if !row.lms.extension.is_empty() && !has_ended(&row.lms.extension, self.now) {
                tr!(
                    self.language,
                    "There is no submission yet, but Moodle says “{status}”. Wait for the work, \
                     or override the grade.",
                    status = single_line(&row.lms.extension)
                )
            } else if row.lms.column == GradeColumn::Unknown {
                tr!(
                    self.language,
                    "There is no submission, but the roster may already have a grade. To give 0, \
                     override the grade."
                )
                .to_owned()
            } else if row.lms.may_have_submitted
                && !row.needs_review()
                && !has_other_attempts.contains(&row.student)
            {
                tr!(
                    self.language,
                    "The worksheet does not say “No submission” for this student. Add the \
                     submitted file, or override the grade."
                )
                .to_owned()
            } else {
                continue;
            };
            row.flags.push(Flag::new(FlagKind::UncertainAttempt, text));
        }
    }

    /// Withholds every grade after an import error, and a student's grade if the ruling on any of
    /// the attempts is unreadable, or if the student's row in a spreadsheet is misaligned.
    pub(crate) fn flag_unread_decisions(&mut self) {
        let owner = |row: &Row| row.student.ok_or(row.entry);
        let unread = self.rows.iter().filter_map(|row| {
            let text = self.decided(row, Decision::Ruling);
            let text = text.trim();
            (!text.is_empty() && Ruling::parse(text).is_none()).then(|| {
                let arguments = [&*excerpt(text), &row.origin];
                (
                    owner(row),
                    phrase!(
                        "The decision “{text}” on a submission ({origin}) is neither “accept” \
                             nor “ignore”.",
                        text,
                        origin
                    )
                    .format(self.language, arguments),
                )
            })
        });
        let unread: BTreeMap<_, _> = unread.collect();
        let Imports { misalignments, errors, .. } = &self.imports;
        for row in self.rows.iter_mut().filter(|row| row.counts_toward_grade()) {
            let misalignment = misalignments.iter().find(|(_, owners)| is_among(row, owners));
            let text = misalignment.map(|(message, _)| message).or(errors.first());
            let text = text.or(unread.get(&owner(row)));
            row.flags.extend(text.map(|it| Flag::new(FlagKind::UnreadDecision, it.clone())));
        }
    }

    /// Returns the question and the points that each value of a score or an override was meant for.
    fn seen(&self, row: &Row, decision: Decision) -> Vec<Option<Seen>> {
        let current = self.current(decision);
        let (folder, case) = row.case;
        let mut values = latest(self.folders[folder].field(case, decision), &self.decisions);
        values.retain(|filed| filed.text(&self.decisions) != CLEARED);
        values.iter().map(|filed| filed.seen(Some(current), &self.decisions)).collect()
    }

    pub(crate) fn current(&self, decision: Decision) -> Seen {
        match decision {
            Decision::Score(item) => self.scorer.seen[item],
            _ => self.scorer.total,
        }
    }

    /// Returns the scores and the override of a row that were given under other points.
    pub(crate) fn repriced(&self, row: &Row) -> Vec<Decision> {
        if self.folders[row.case.0].filed.is_empty() {
            return Vec::new();
        }
        let total = self.scorer.total;
        let decisions = (0..self.items.len()).map(Decision::Score).chain([Decision::Total]);
        Vec::from_iter(decisions.filter(|&decision| {
            self.seen(row, decision).into_iter().any(|seen| match (seen, decision) {
                (Some(Seen(_, points)), Decision::Score(item)) => points != self.items[item].points,
                (Some(seen), _) => seen != total,
                (None, _) => assumed(total.0, &self.decisions).is_none(),
            })
        }))
    }

    /// True if a manual score was given for the current question, or for the one that the student
    /// saw and that is known to be the same.
    fn is_score_current(&self, index: usize, item: usize) -> bool {
        let (row, scored) = (&self.rows[index], &self.scored(index)[item]);
        let asked = || {
            let outline = &row.submission.as_ref().filter(|_| scored.is_certain)?.outline;
            let position = outline.iter().position(|it| Some(&it.id) == scored.former_id.as_ref());
            Some(question_hashes(outline)[position?])
        };
        self.seen(row, Decision::Score(item)).into_iter().all(|seen| match seen {
            Some(Seen(question, _)) => {
                question == self.scorer.seen[item].0 || Some(question) == asked()
            }
            None => scored.is_certain,
        })
    }

    /// Flags the decisions that were made under other points, or about work that does not count.
    fn outdated_flags(&self, row: &Row, repriced: &[Decision]) -> Vec<Flag> {
        let mut flags = Vec::new();
        if !repriced.is_empty() {
            let text = tr!(
                self.language,
                "The points have changed since you entered a score or an override. Enter it again, \
                 or keep all such scores."
            );
            flags.push(Flag::new(FlagKind::OtherPoints, text.to_owned()));
        }
        let (folder, case) = row.case;
        if row.counts_toward_grade()
            && let Some(filed) = self.folders[folder].misplaced(case, &self.decisions).first()
        {
            let text = if filed.subject.topic == Topic::Score {
                tr!(
                    self.language,
                    "You scored an answer in a submission that does not count. Clear that score, \
                     accept a submission, or override the grade here."
                )
            } else if row.is_submission() {
                tr!(
                    self.language,
                    "You overrode this student's grade, but not for this submission. Accept the \
                     submission, or enter the override here."
                )
            } else {
                tr!(
                    self.language,
                    "You overrode the grade of a submission that does not count. Enter the \
                     override here."
                )
            };
            flags.push(Flag::new(FlagKind::MisplacedDecision, text.to_owned()));
        }
        flags
    }

    /// Recomputes a row's marks from its automatic scores, the lab results and the decisions.
    pub(crate) fn refresh(&mut self, index: usize) {
        let mut flags = self.conflict_flags(index);
        let repriced = self.repriced(&self.rows[index]);
        flags.extend(self.outdated_flags(&self.rows[index], &repriced));
        let mut marks = Vec::new();
        let mut uncertain = Vec::new();
        for (item, (scored, task)) in self.scored(index).iter().zip(&self.items).enumerate() {
            let tested = scored.lab.and_then(|it| self.scorer.labs.mark(it, task.points));
            let mut mark = tested.unwrap_or_else(|| scored.mark.clone());
            let parse = |text: &str| Points::parse(text).filter(|it| *it <= task.points);
            if let Some(points) = self.parsed(index, Decision::Score(item), parse, &mut flags) {
                mark.points = points;
                mark.status = MarkStatus::Scored;
                if !self.is_score_current(index, item) {
                    uncertain.push((item + 1).to_string());
                }
            } else if self.conflict(index, Decision::Score(item)).is_some() {
                mark.points = Points::ZERO;
                mark.status = MarkStatus::NeedsScoring;
            } else if !scored.is_certain {
                uncertain.push((item + 1).to_string());
            }
            flags.extend(self.unchecked_flag(item, &mark));
            marks.push(mark);
        }
        let parse = |text: &str| Points::parse(text).filter(|it| *it <= self.total());
        let total_override = self.parsed(index, Decision::Total, parse, &mut flags);
        let total_override = total_override.filter(|_| !repriced.contains(&Decision::Total));
        let version = self.parsed(index, Decision::Version, Ruling::parse, &mut flags);
        if !uncertain.is_empty() && version != Some(Ruling::Accept) {
            let text = tr!(
                self.language,
                "The student worked on a different version of the assignment. Check the scores of \
                 these items: {items}.",
                items = uncertain.join(", ")
            );
            flags.push(Flag::new(FlagKind::OtherVersion, text));
        }
        let row = &mut self.rows[index];
        row.flags.retain(|flag| !flag.kind.concerns_scores());
        row.flags.extend(flags);
        row.marks = marks;
        row.total_override = total_override;
    }

    fn conflict(&self, row: usize, decision: Decision) -> Option<String> {
        let decided = self.decision(row, decision).filter(|it| !it.trim().is_empty());
        let in_rosters = (decision == Decision::Comment).then_some(&*self.rows[row].lms.comment);
        alternatives(decided.as_deref().or(in_rosters)?).map(str::to_owned)
    }

    fn conflict_flags(&self, row: usize) -> Vec<Flag> {
        let flag = |decision, phrase: &Phrase<2>, subject: &str| {
            let values = excerpt(&self.conflict(row, decision)?);
            Some(Flag::new(FlagKind::Conflict, phrase.format(self.language, [subject, &values])))
        };
        let scores = (0..self.items.len()).map(|item| {
            flag(
                Decision::Score(item),
                phrase!(
                    "The imported scores for item {item} disagree: {values}. Enter the score that \
                     counts.",
                    item,
                    values
                ),
                &(item + 1).to_string(),
            )
        });
        let others = DECISION_COLUMNS.map(|(it, title)| {
            flag(
                it,
                phrase!(
                    "The imported values for “{column}” disagree: {values}. Enter the one that \
                     counts.",
                    column,
                    values
                ),
                title.as_str(self.language),
            )
        });
        scores.chain(others).flatten().collect()
    }

    fn unchecked_flag(&self, item: usize, mark: &Mark) -> Option<Flag> {
        if mark.status != MarkStatus::Untested || mark.reason.is_empty() {
            return None;
        }
        let text = tr!(
            self.language,
            "Item {item} was not checked, so it needs a manual score. {reason}",
            item = item + 1,
            reason = mark.reason
        );
        Some(Flag::new(FlagKind::Unchecked, text))
    }

    /// Parses a decision. Adds a flag if its text is invalid.
    fn parsed<T>(
        &self,
        row: usize,
        decision: Decision,
        parse: impl Fn(&str) -> Option<T>,
        flags: &mut Vec<Flag>,
    ) -> Option<T> {
        let text = self.decision(row, decision)?;
        let text = Some(text.trim()).filter(|it| !it.is_empty())?;
        let value = parse(text);
        if value.is_none() && alternatives(text).is_none() {
            let text = excerpt(text);
            let message = match decision {
                Decision::Score(item) => {
                    tr!(
                        self.language,
                        "The score “{score}” for item {item} is not a number between 0 and the \
                         item's maximum.",
                        score = text,
                        item = item + 1
                    )
                }
                Decision::Total => tr!(
                    self.language,
                    "The grade “{grade}” is not a number between 0 and the maximum grade.",
                    grade = text
                ),
                _ => tr!(self.language, "“{text}” is not a decision. Enter “accept” or “ignore”."),
            };
            flags.push(Flag::new(FlagKind::InvalidDecision, message));
        }
        value
    }
}

fn decided(folders: &[Folder], row: &Row, decision: Decision, decisions: &Decisions) -> String {
    let (folder, case) = row.case;
    folders[folder].read(case, decision, decisions).unwrap_or_default()
}

fn is_among(row: &Row, owners: &BTreeSet<Owner>) -> bool {
    let students = row.student_key.iter().cloned().chain([normalize_id(&row.student_id)]);
    let mut own = students.map(Owner::Student).chain([Owner::Submission(row.target.work)]);
    own.any(|owner| owners.contains(&owner))
}
