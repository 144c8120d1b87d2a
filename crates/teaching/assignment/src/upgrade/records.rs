//! Up to release 1.10: spreadsheets with `r1.` records. The first release wrote no records at all.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::tr;
use serde::Deserialize;

use super::keys::{Conversion, OldRow, TOPICS, absent, answers, entry_hash};
use crate::ancestry::{Histories, History, hash};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::grade::mark::is_free_text;
use crate::gradebook::model::decided::Decided;
use crate::gradebook::model::decisions::{Column, Decision, Ruling, VERSION_PREFIX, column_key};
use crate::gradebook::model::entry::{Source, link_hash, work_hash};
use crate::gradebook::model::lms::LmsEntry;
use crate::gradebook::model::subject::{Item, Subject, Target, Topic};
use crate::gradebook::read::columns::{COMMENT_TITLES, GRADE_TITLES, find_all};
use crate::gradebook::read::input::Input;
use crate::gradebook::sheet::alignment::{Kind, find_columns};
use crate::gradebook::sheet::columns::cell;
use crate::gradebook::sheet::record::{ExportedCells, Record, TitledCells, unpack};
use crate::gradebook::sheet::worksheet::{Converter, Worksheet};
use crate::gradebook::store::conflicts::Version;
use crate::gradebook::store::folder::Case;
use crate::gradebook::store::stored::SavedDecisions;
use crate::submission::Submission;
use crate::table::fold_title;

/// The number of a name's words that are split into parts.
const NAME_WORDS_MAX: usize = 12;

pub(crate) const CONVERTER: Converter = Converter {
    item_ids: |cell| Some(OldRecord::decode(cell)?.scores.into_iter().map(|(id, ..)| id).collect()),
    convert,
};

#[derive(Deserialize)]
struct OldKeys {
    entry: Option<u64>,
    student: Option<String>,
    /// The student's revision and the exported revision of the assignment.
    versions: Option<String>,
    answers: Vec<u64>,
}

#[derive(Deserialize)]
struct OldRecord {
    student: Option<Source>,
    source: Option<Source>,
    error: Option<String>,
    keys: OldKeys,
    grade: String,
    final_grade: String,
    /// The student ID and the feedback.
    read_only: [String; 2],
    /// The item ID, the exported cell and the teacher's decision for each item.
    scores: Vec<(String, String, String)>,
    /// The owner, the ruling, the version, the override and the comment.
    decisions: [String; 5],
    /// Since release 1.1.
    lms: Option<LmsEntry>,
    #[serde(default)]
    ignored_columns: Vec<Column>,
    /// Since release 1.8.
    #[serde(default)]
    histories: Histories,
    /// Since release 1.9.
    #[serde(default)]
    identifying_cells: TitledCells,
    /// Since release 1.10, like the next field.
    #[serde(default)]
    lms_cells: [TitledCells; 2],
    #[serde(default)]
    assignment: Option<(String, String)>,
}

impl OldRecord {
    fn decode(text: &str) -> Option<Self> {
        unpack(text.strip_prefix("r1.")?)
    }

    /// Returns the row's link, which is empty if it had none, or `None` if that has been removed.
    fn link(&self, links: &[(usize, String)]) -> Option<String> {
        let (source, is_valid) = (self.source.as_ref()?, self.keys.versions.is_some());
        let mut links = links.iter().map(|(_, link)| link.as_str()).chain([""]);
        links
            .find(|link| Some(entry_hash(source, link, is_valid)) == self.keys.entry)
            .map(Into::into)
    }

    /// Adds the decisions to `saved` under their old keys, and returns the keys about the class.
    fn store(&self, saved: &mut SavedDecisions) -> Vec<String> {
        let mut add = |key: &String, text: &str| {
            let value = Decided::parse(text);
            let recorded = self.histories.get(key).filter(|it| it.describes(&value.meaning()));
            // A record that has any history has one for each key that held its value.
            if recorded.is_some() || (self.histories.is_empty() && !value.is_withdrawn()) {
                let history = History::in_file(recorded, &value.meaning());
                saved.insert(key, Version { value, history, ..Version::default() });
            }
        };
        let entry = self.keys.entry.map(|entry| format!("entry {entry:x}"));
        let student = self.keys.student.as_ref().map(|student| format!("student {student}"));
        let [owner, ruling, version, total, comment] = &self.decisions;
        let others = TOPICS.iter().zip([owner, ruling, total, comment]);
        let others = others.map(|((name, topic), text)| ((*name).to_owned(), *topic, text));
        let scores = self.keys.answers.iter().zip(&self.scores);
        let scores = scores.map(|(it, (.., text))| (format!("score {it:x}"), Topic::Score, text));
        for (name, topic, text) in others.chain(scores) {
            let is_shared = matches!(topic, Topic::Score | Topic::Comment);
            let student = student.iter().filter(|_| is_shared || entry.is_none());
            entry.iter().chain(student).for_each(|subject| add(&format!("{name} {subject}"), text));
        }

        let columns = Vec::from_iter(self.ignored_columns.iter().map(column_key));
        columns.iter().for_each(|key| add(key, Ruling::Ignore.word().as_str(Default::default())));
        self.version_key().iter().for_each(|key| add(key, version));
        columns.into_iter().chain(self.version_key()).collect()
    }

    fn version_key(&self) -> Option<String> {
        Some(format!("{VERSION_PREFIX}{}", self.keys.versions.as_ref()?))
    }

    /// `link` is the result of [`Self::link`].
    fn case(&self, link: Option<&String>, sheet: &Worksheet, cells: &[String]) -> Case {
        // A resubmission that has replaced the link still shows the unchanged answers.
        let shown = link.cloned().or_else(|| Some(sheet.links(cells).into_iter().next()?.1));
        let submission = shown.and_then(|link| Submission::read(&link).ok());
        let submission = submission.as_ref().filter(|_| self.keys.versions.is_some());
        let ids = self.scores.iter().map(|(id, ..)| id);
        let known = submission.map_or_default(|work| answers(work, ids.clone()));
        let items = ids.enumerate().map(|(item, id)| {
            let found = self.keys.answers.get(item).and_then(|answer| known.get(answer).copied());
            let answer = submission.map_or(0, |_| 1);
            found.unwrap_or(Item { id: Item::id_hash(id), answer, ..Item::default() })
        });

        let target = match (&self.source, link) {
            (Some(source), Some(link)) => {
                let text = cell(cells, sheet.columns.submission);
                source.target(work_hash(source, link, text, self.error.is_some()), submission)
            }
            (Some(source), None) => source.target(hash(&self.keys.entry), submission),
            (None, _) => absent(self.keys.student.as_deref().unwrap_or_default()),
        };
        Case {
            counts: !self.grade.is_empty() || self.source.is_none(),
            target,
            items: items.collect(),
            total: None,
            versions: Vec::from_iter(self.version_key()),
        }
    }

    fn into_record(self, case: Case, sheet: &Worksheet) -> Record {
        let [student_id, feedback] = self.read_only;
        let revision = self.keys.versions.as_ref().and_then(|versions| versions.split_once(' '));
        let mut record = Record {
            assignment: self.assignment,
            version: revision.map_or_default(|(_, exported)| exported.to_owned()),
            student: self.student,
            student_key: self.keys.student,
            lms: self.lms,
            sources: Vec::from_iter(self.source),
            error: self.error,
            case,
            cells: ExportedCells {
                student_id,
                feedback,
                grade: self.grade,
                final_grade: self.final_grade,
                scores: self.scores.into_iter().map(|(id, score, _)| (id, score)).collect(),
                decisions: self.decisions.into(),
                identifying: self.identifying_cells,
                possibly_identifying: Vec::new(),
                lms: self.lms_cells,
            },
            ..Record::default()
        };
        if record.cells.identifying.is_empty() {
            add_identifying_cells(&mut record, sheet);
        }
        if record.assignment.is_none() {
            add_lms_cells(&mut record, sheet);
        }
        record
    }
}

fn convert(sheet: &mut Worksheet) {
    let decoded = sheet.rows.iter().enumerate().filter_map(|(index, row)| {
        let old = OldRecord::decode(cell(&row.cells, sheet.columns.record))?;
        let link = old.link(&sheet.links(&row.cells));
        let case = old.case(link.as_ref(), sheet, &row.cells);
        Some((index, old, link, case))
    });
    let decoded = Vec::from_iter(decoded);
    if decoded.is_empty() {
        return;
    }

    let mut saved = SavedDecisions::default();
    let class_keys = Vec::from_iter(decoded.iter().map(|(_, old, ..)| old.store(&mut saved)));
    let rows = Vec::from_iter(decoded.iter().filter_map(|(_, OldRecord { keys, .. }, _, case)| {
        let answers = keys.answers.iter().copied().zip(case.items.iter().copied()).collect();
        let (student, target) = (keys.student.clone(), case.target.clone());
        Some(OldRow { entry: keys.entry?, student, target, answers })
    }));
    let converted = Conversion::new(&saved, &rows).converted;
    let mut by_target = BTreeMap::<Target, Vec<&String>>::new();
    for key in converted.keys() {
        Subject::parse(key)
            .into_iter()
            .for_each(|it| by_target.entry(it.target).or_default().push(key));
    }
    let works = BTreeSet::from_iter(rows.iter().filter_map(|row| row.target.work));

    for ((index, old, link, case), class_keys) in decoded.into_iter().zip(class_keys) {
        let student = old.keys.student.as_deref().map(absent);
        let targets = BTreeSet::from_iter(student.iter().chain([&case.target]));
        let keys =
            targets.into_iter().filter_map(|target| by_target.get(target)).flatten().copied();
        let decisions = Vec::from_iter(keys.chain(&class_keys).filter_map(|key| {
            let Version { value, history, .. } = &converted.get(key)?.version;
            Some((key.clone(), value.text(), history.clone()))
        }));

        // A link is new unless it has a row of its own, or was passed over beside the row's link.
        let cells = &sheet.rows[index].cells;
        let has_own_cell = !cell(cells, sheet.columns.submission).is_empty();
        let links = sheet.links(cells).into_iter().filter(|(column, other)| {
            let is_hidden = has_own_cell && Some(*column) != sheet.columns.submission;
            let has_link = link.as_ref().is_some_and(|link| !link.is_empty());
            works.contains(&link_hash(other))
                || (has_link && (is_hidden || Submission::read(other).is_err()))
        });
        let links = links.map(|(_, link)| link_hash(&link)).collect();
        sheet.records[index] = Some(Record { decisions, links, ..old.into_record(case, sheet) });
    }
    keep_copies(sheet);
    number_namesakes(sheet);
}

/// Each copy of a link had its own row. Ignoring a superfluous one must not ignore the attempt.
fn keep_copies(sheet: &mut Worksheet) {
    let is_ignored = |cells| {
        Ruling::parse(cell(cells, sheet.columns.decision(Decision::Ruling))) == Some(Ruling::Ignore)
    };
    let mut kept = BTreeMap::<_, Vec<_>>::new();
    for (row, record) in sheet.rows.iter().zip(&sheet.records) {
        if let Some(record) = record.as_ref().filter(|_| !is_ignored(&row.cells)) {
            kept.entry(record.case.target.work).or_default().push(record.student_key.clone());
        }
    }
    for (row, record) in sheet.rows.iter().zip(&mut sheet.records) {
        let Some(record) = record.as_mut().filter(|it| it.case.target.work.is_some()) else {
            continue;
        };
        let is_same = |other: &Option<String>| {
            other.as_ref().zip(record.student_key.as_ref()).is_none_or(|(one, other)| one == other)
        };
        if is_ignored(&row.cells)
            && kept
                .get(&record.case.target.work)
                .is_some_and(|students| students.iter().any(is_same))
            && let Some(exported) = record.cells.decisions.get_mut(1)
        {
            cell(&row.cells, sheet.columns.decision(Decision::Ruling)).clone_into(exported);
        }
    }
}

/// Only their lines told apart the namesakes in a roster of names.
fn number_namesakes(sheet: &mut Worksheet) {
    let students = sheet.records.iter_mut().flatten().filter_map(|it| it.student.as_mut());
    let mut by_name = BTreeMap::<String, Vec<&mut Source>>::new();
    for source in students.filter(|it| it.place.is_empty() && it.sender.keys().next().is_none()) {
        by_name.entry(source.sender.name.clone()).or_default().push(source);
    }
    for sources in by_name.into_values() {
        if sources.iter().any(|source| source.origin != sources[0].origin) {
            sources
                .into_iter()
                .for_each(|source| source.place = format!("0-{:x}", hash(&source.origin)));
        }
    }
}

/// Release 1.8 recorded only the identities that were read from the cells.
fn add_identifying_cells(record: &mut Record, sheet: &Worksheet) {
    for column in find_columns(&sheet.titles, &sheet.columns, [].into_iter()) {
        let mut values = Vec::new();
        for sender in record.student.iter().chain(&record.sources).map(|source| &source.sender) {
            match column.kind {
                Kind::StudentId | Kind::RosterId => values.push(sender.student_id.as_str()),
                Kind::Name => values.push(&sender.name),
                Kind::NamePart => values.extend(name_parts(&sender.name)),
                Kind::Account if column.title == "id" => values.extend(sender.account("canvas")),
                Kind::Account => values.extend(sender.accounts.iter().map(String::as_str)),
            }
        }
        let titled = |value: &str| (column.title.clone(), value.to_owned());
        let values = values.into_iter().filter(|value| !value.is_empty());
        record.cells.possibly_identifying.extend(values.map(titled));
        if let (Some(student), Kind::RosterId) = (&record.student, column.kind) {
            record.cells.identifying.push(titled(&student.sender.student_id));
        }
    }
}

/// Returns every run of consecutive words. The recorded name joins all of a roster's name columns.
fn name_parts(name: &str) -> Vec<&str> {
    let spaces = Vec::from_iter(name.match_indices(' ').take(NAME_WORDS_MAX).map(|space| space.0));
    let mut parts = Vec::new();
    for start in [0].into_iter().chain(spaces.iter().map(|space| space + 1)) {
        let ends = spaces.iter().copied().chain([name.len()]).filter(|end| *end > start);
        parts.extend(ends.map(|end| &name[start..end]));
    }
    parts
}

/// Release 1.9 recorded only the LMS's value, which its cell could lack.
fn add_lms_cells(record: &mut Record, sheet: &Worksheet) {
    let lms = record.lms.clone().unwrap_or_default();
    let kinds = [(GRADE_TITLES, &lms.grade), (COMMENT_TITLES, &lms.comment)];
    for (cells, (titles, value)) in record.cells.lms.iter_mut().zip(kinds) {
        for column in find_all(&sheet.titles, titles) {
            let title = fold_title(&sheet.titles[column]);
            cells.extend([value, "", "-"].map(|text| (title.clone(), text.to_owned())));
        }
    }
}

impl Gradebook {
    /// An export without records does not show whether an automatic score was edited, so only the
    /// scores of free-text answers are imported.
    pub(crate) fn import_unrecorded_scores(&mut self, input: &Input, sheets: &[Worksheet]) {
        for sheet in sheets.iter().filter(|sheet| sheet.columns.record.is_none()) {
            let note = tr!(
                self.language,
                "This export has no records, so only the scores of free-text answers were imported."
            );
            self.notes.push(input.label(note));
            for row in &sheet.rows {
                self.import_unrecorded_row(sheet, &row.cells);
            }
        }
    }

    fn import_unrecorded_row(&mut self, sheet: &Worksheet, cells: &[String]) {
        let links = sheet.links(cells);
        let entries = self.entries.iter().filter(|entry| {
            let id = &entry.source.sender.student_id;
            entry.is_imported
                && links.iter().any(|(_, link)| *link == entry.link)
                && (id.is_empty() || cells.contains(id))
        });
        for (entry, submission) in entries.filter_map(|entry| Some((entry, entry.submission()?))) {
            for (id, column) in &sheet.columns.scores {
                // The case of a title may have been changed, but two IDs can differ only in case.
                let exact = self.items.iter().find(|task| task.id == *id);
                let task =
                    exact.or(self.items.iter().find(|it| fold_title(&it.id) == fold_title(id)));
                let score = cell(cells, Some(*column));
                let Some(task) = task.filter(|task| is_free_text(task) && !score.is_empty()) else {
                    continue;
                };
                let answer = submission.answer_hash(&task.id);
                let item = Item { id: Item::id_hash(&task.id), answer, ..Item::default() };
                let key = Subject::new(Topic::Score, entry.target(), item).key();
                self.imports.decisions.insert(key.clone(), Version::default().edited(score));
                self.imports.unrecorded.insert(key);
            }
        }
    }
}
