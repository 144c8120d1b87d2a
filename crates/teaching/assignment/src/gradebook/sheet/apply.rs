//! Turns the edited rows of a file into decisions, as if the teacher had made them in the page.
//!
//! The result depends on nothing but the file, because the page reads it again at each grading.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Language, text};

use super::columns::cell;
use super::edits::{CellEdit, EditedRow, Meaning};
use super::record::{ExportedCells, Record};
use super::worksheet::{Worksheet, pasted_source};
use crate::ancestry::History;
use crate::error::excerpt;
use crate::gradebook::model::decided::Decided;
use crate::gradebook::model::decisions::{Decision, Decisions, Ruling, version_key};
use crate::gradebook::model::edit::{Edit, Effect};
use crate::gradebook::model::entry::{Source, link_hash};
use crate::gradebook::model::identity::{name_keys, single_line, unquote};
use crate::gradebook::model::row::Owner;
use crate::gradebook::model::subject::{Item, Topic};
use crate::gradebook::read::columns::typed_sender;
use crate::gradebook::store::conflicts::{ImportedDecisions, Origin, Version};
use crate::gradebook::store::folder::{Case, Filed, Folder};
use crate::outline::question_hashes;
use crate::submission::{Submission, normalize_id};
use crate::token::Document;

/// A row of a worksheet, by its index.
pub(crate) type RowIndex<'a> = (&'a Worksheet, usize);

/// The effect of a file.
#[derive(Default)]
pub(crate) struct Applied {
    pub(crate) decisions: ImportedDecisions,
    pub(crate) edits: Vec<Edit>,
    /// The keys of the decisions in rows without a record.
    pub(crate) unrecorded: BTreeSet<String>,
}

struct ReadRow<'a> {
    index: RowIndex<'a>,
    record: Option<&'a Record>,
    case: Case,
    edits: Vec<CellEdit>,
}

/// Applies the edits student by student.
pub(crate) fn apply(rows: &[RowIndex<'_>], language: Language) -> Applied {
    let mut applied = Applied::default();
    let mut exported = BTreeMap::new();
    let records =
        Vec::from_iter(rows.iter().filter_map(|(sheet, row)| sheet.records[*row].as_ref()));
    for (key, text, history) in records.iter().flat_map(|record| &record.decisions) {
        let value = Decided::parse(text);
        let history = History::in_file(Some(history), &value.meaning());
        let version = Version { value, history, origin: Origin::Exported };
        applied.decisions.insert(key.clone(), version.clone());
        exported.insert(key.clone(), version);
    }

    let rows = Vec::from_iter(rows.iter().filter_map(|index| read_row(*index)));
    if rows.iter().all(|row| row.edits.is_empty()) {
        return applied;
    }
    let assignees = assignees(&records);
    let mut by_owner = BTreeMap::<Owner, Vec<ReadRow<'_>>>::new();
    for row in rows {
        by_owner.entry(row.owner(&assignees)).or_default().push(row);
    }
    let decisions = exported.iter().map(|(key, version)| (key.clone(), version.value.text()));
    let mut session = Session { decisions: decisions.collect(), exported, applied, language };
    for (owner, rows) in by_owner {
        if rows.iter().any(|row| !row.edits.is_empty()) {
            session.edit(&owner, &rows);
        }
    }
    session.applied
}

fn read_row(index @ (sheet, row): RowIndex<'_>) -> Option<ReadRow<'_>> {
    let (record, cells) = (sheet.records[row].as_ref(), &sheet.rows[row].cells);
    let new_link = sheet.new_link(row);
    let template = record.or_else(|| sheet.records.iter().flatten().next())?;
    let case = match (&new_link, record) {
        (Some((_, link)), Some(record)) => pasted_case(link, &pasted_source(record), template),
        (Some((_, link)), None) => {
            let mut sender = typed_sender(&sheet.titles, cells, &sheet.columns.results);
            if sender.student_id.is_empty() {
                sender.student_id = single_line(cell(cells, sheet.columns.student_id));
            }
            pasted_case(link, &Source { sender, ..Source::default() }, template)
        }
        (None, record) => record?.case.clone(),
    };
    let scores = template.cells.scores.iter().map(|(id, _)| (id.clone(), String::new()));
    let blanks = ExportedCells { scores: scores.collect(), ..ExportedCells::default() };
    let exported = record.map_or(&blanks, |record| &record.cells);
    let new_link = new_link.map(|(column, _)| column);
    let edits = EditedRow { sheet, cells, exported, case: &case, new_link }.edits();
    Some(ReadRow { index, record, case, edits })
}

/// Matches the answers in a new link to the exported columns.
fn pasted_case(link: &str, source: &Source, template: &Record) -> Case {
    let submission = Submission::read(link).ok();
    let asked = submission.as_ref().map(|work| (work, question_hashes(&work.outline)));
    let columns = template.case.items.iter().zip(&template.cells.scores);
    let items = columns.map(|(column, (exported_id, _))| {
        let id = match (&asked, column.question()) {
            (Some((work, asked)), Some(question)) => {
                asked.iter().position(|it| *it == question).map(|it| &work.outline[it].id)
            }
            (_, question) => question.is_none().then_some(exported_id),
        };
        // An answer that cannot be found may still need a score.
        let answer = submission.as_ref().zip(id).map_or(1, |(work, id)| work.answer_hash(id));
        let id_hash = id.map_or(0, |id| Item::id_hash(id));
        Item { id: id_hash, answer, seen: column.seen, is_lacking: id.is_none() }
    });
    let is_damaged = submission.is_none() && Document::detect(link).is_some();
    let revision = submission.as_ref().map_or("", |work| &work.revision);
    Case {
        target: source.target(link_hash(link), submission.as_ref()),
        items: items.collect(),
        total: template.case.total,
        versions: Vec::from_iter((!is_damaged).then(|| version_key(revision, &template.version))),
        counts: true,
    }
}

/// Maps each ID, account and name to its student, unless it fits several.
fn assignees(records: &[&Record]) -> BTreeMap<String, Option<Owner>> {
    let mut assignees = BTreeMap::new();
    for record in records.iter().filter(|record| record.student_key.is_some()) {
        let person =
            record.student.as_ref().map_or(record.case.target.person.clone(), Source::person);
        for key in person.keys().chain(name_keys(&person.name)).chain(record.student_key.clone()) {
            let known = assignees.entry(key).or_insert_with(|| Some(record.owner()));
            known.take_if(|known| *known != record.owner());
        }
    }
    assignees
}

impl ReadRow<'_> {
    /// Returns the student who has the row after its edits.
    fn owner(&self, assignees: &BTreeMap<String, Option<Owner>>) -> Owner {
        let assignee = self.edits.iter().find_map(|edit| match &edit.meaning {
            Meaning::Decides(Decision::Student, text) if self.case.target.work.is_some() => {
                Some(text)
            }
            _ => None,
        });
        let person = &self.case.target.person;
        let [id, name] = match (assignee, self.record) {
            (None, Some(record)) => return record.owner(),
            (Some(text), _) if !text.is_empty() => [text, text],
            _ => [&person.student_id, &person.name],
        };
        let id = normalize_id(unquote(id));
        let mut keys = [id.clone()].into_iter().chain(name_keys(name));
        match keys.find_map(|key| assignees.get(&key)?.clone()) {
            Some(owner) => owner,
            None if id.is_empty() => Owner::Submission(self.case.target.work),
            None => Owner::Student(id),
        }
    }
}

struct Session {
    /// The decisions in the records.
    exported: BTreeMap<String, Version>,
    /// Their texts, with the edits so far.
    decisions: Decisions,
    applied: Applied,
    language: Language,
}

impl Session {
    /// Applies the edits in the rows of one student.
    fn edit(&mut self, owner: &Owner, rows: &[ReadRow<'_>]) {
        let (mut folder, cases) = folder(owner, rows);
        let is_matching = |edit: &CellEdit| {
            matches!(edit.meaning, Meaning::Decides(Decision::Student | Decision::Ruling, _))
        };

        // The rulings come first, because they say which row counts. The edits of one round are
        // concurrent, so two that contradict each other become a conflict.
        for is_first_round in [true, false] {
            let mut entered = Vec::new();
            let mut implied = Vec::new();
            for (row, &case) in rows.iter().zip(&cases) {
                for edit in row.edits.iter().filter(|edit| is_matching(edit) == is_first_round) {
                    let effect = match &edit.meaning {
                        Meaning::Implicit => Effect::Implicit,
                        Meaning::ReadOnly(decision) => Effect::ReadOnly(*decision),
                        Meaning::Decides(decision, text) => {
                            let mut all = folder.decide(case, *decision, text, &self.decisions);
                            let own = all.first().map(|it| (it.key.clone(), it.text.clone()));
                            let (key, text) = own.unwrap_or_default();
                            implied.extend(all.extract_if(.., |it| it.case != case));
                            entered.extend(all);
                            let counts = is_first_round || folder.cases[case].counts;
                            Effect::Decides { decision: *decision, key, text, counts }
                        }
                    };
                    self.report(row, edit, effect);
                }
            }

            // Accepting one attempt ignores the others, unless their own cells say otherwise.
            let is_accepted = |text: &str| Ruling::parse(text) == Some(Ruling::Accept);
            implied
                .retain(|it| entered.iter().all(|own| own.key != it.key || is_accepted(&own.text)));
            for entered in entered.into_iter().chain(implied) {
                folder.file(&entered);
                if Filed::parse(&entered.key).is_some_and(|it| it.subject.topic == Topic::Ruling) {
                    folder.cases[entered.case].counts =
                        Ruling::parse(&entered.text) != Some(Ruling::Ignore);
                }
                let version =
                    self.exported.entry(entered.key.clone()).or_default().edited(&entered.text);
                self.applied.decisions.insert(entered.key.clone(), version);
                self.decisions.insert(entered.key, entered.text);
            }
        }
    }

    fn report(&mut self, row: &ReadRow<'_>, edit: &CellEdit, effect: Effect) {
        if let (None, Effect::Decides { key, .. }) = (row.record, &effect) {
            self.applied.unrecorded.insert(key.clone());
        }
        let (sheet, index) = row.index;
        let line = text!("line {number}", number = sheet.rows[index].line).render(self.language);
        self.applied.edits.push(Edit {
            place: format!("{}{line}", sheet.prefix),
            title: sheet.titles.get(edit.column).map_or_default(|title| excerpt(title)),
            values: edit.values.clone(),
            target: row.case.target.clone(),
            effect,
        });
    }
}

/// Returns the folder of a student's rows, and the case of each. Repeated rows share one.
fn folder(owner: &Owner, rows: &[ReadRow<'_>]) -> (Folder, Vec<usize>) {
    let mut folder = Folder::default();
    let mut cases = Vec::new();
    for row in rows {
        let known = folder.cases.iter().position(|case| case.target == row.case.target);
        let case = known.unwrap_or(folder.cases.len());
        folder.cases.extend(known.is_none().then(|| row.case.clone()));
        cases.push(case);

        let Some(record) = row.record else { continue };
        for mut filed in record.decisions.iter().filter_map(|(key, ..)| Filed::parse(key)) {
            let work = filed.subject.target.work;
            filed.case = (work.is_some() && work == row.case.target.work).then_some(case);
            // A reassigned row leaves the decisions about its former student behind.
            let belongs = filed.case.is_some() || record.owner() == *owner;
            if belongs && folder.filed.iter().all(|known| known.key != filed.key) {
                folder.filed.push(filed);
            }
        }
    }
    (folder, cases)
}
