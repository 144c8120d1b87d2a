//! Stage 2: extracts one entry for each submission, unreadable file and row of a table.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::columns::{describe_rows, id_column};
use super::decisions::Decisions;
use super::identity::{Identity, name_keys, single_line};
use super::input::{Input, InputRole, Layout};
use super::links::{LinkReader, Work};
use super::record::{ExportedColumns, ImportedDecisions, Record};
use crate::error::{excerpt, format_phrase};
use crate::limits::WORKBOOK_COLUMNS_MAX;
use crate::student_copy::digest;
use crate::submission::{Submission, normalize_id};
use crate::table::{TableRow, UNTITLED_COLUMNS_MAX};

/// The extent to which a table defines the class.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(super) enum Listing {
    /// The entry is not from a table.
    #[default]
    None,
    /// Every row has a submission, so the class may have other students.
    Responses,
    /// The table also lists students without a submission.
    ClassList,
    /// A table without submissions, or a Moodle worksheet. Other tables cannot add students.
    Roster,
}

/// The facts about an entry that do not come from the submission itself.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Source {
    /// The file and line, for messages.
    pub(super) origin: String,
    /// The name of the input, without its directories.
    pub(super) file: String,
    /// The student that the row or the path names.
    pub(super) sender: Identity,
    pub(super) listing: Listing,
    /// True if another table defines the class, so this row cannot add a student without review.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(super) is_supplement: bool,
    pub(super) attempt: Option<u32>,
    pub(super) time: String,
    /// True if the row indicates that the student submitted something.
    pub(super) mentions_work: bool,
    /// True if the entry is a whole file.
    pub(super) is_upload: bool,
    /// True if the upload contains submissions with different student IDs.
    pub(super) is_mixed: bool,
}

#[derive(Clone)]
pub(super) struct Entry {
    pub(super) source: Source,
    pub(super) work: Work,
    /// The link, or empty if none was found.
    pub(super) link: String,
    /// The submitted text to export, or empty if the cells contain just this link.
    pub(super) text: String,
    pub(super) cells: Vec<String>,
    /// True if the entry is from an export that the teacher imported.
    pub(super) is_imported: bool,
    /// True if `source` was read from a [`Record`].
    pub(super) is_restored: bool,
    /// The item IDs and scores in an imported row that has no record.
    pub(super) scores: Vec<(String, String)>,
}

impl Entry {
    pub(super) fn submission(&self) -> Option<&Submission> {
        if let Work::Valid(submission) = &self.work { Some(submission) } else { None }
    }

    pub(super) fn submitted_id(&self) -> Option<String> {
        Some(normalize_id(&self.submission()?.student_id)).filter(|id| !id.is_empty())
    }

    /// Identifies the entry in stored decisions, regardless of the order of the inputs.
    pub(super) fn key(&self) -> u64 {
        let Source { sender, attempt, time, origin, .. } = &self.source;
        let place = self.submission().is_none().then(|| file_name(origin));
        digest(&(sender, attempt, time, place, &self.link))
    }
}

/// The entries of all inputs.
#[derive(Default)]
pub(super) struct Extraction {
    pub(super) columns: Vec<String>,
    pub(super) entries: Vec<Entry>,
    pub(super) notes: Vec<String>,
    pub(super) imported: Decisions,
}

impl Extraction {
    pub(super) fn read(inputs: &[Input], mut links: LinkReader<'_>) -> Self {
        let mut all = Self::default();
        let mut files = Vec::new();
        let mut has_table = false;
        for role in [InputRole::Scores, InputRole::Selected, InputRole::Collected] {
            for (index, input) in inputs.iter().enumerate().filter(|(_, it)| it.role == role) {
                let layout = input.layout(has_table, &links, &mut all.notes);
                has_table |= role == InputRole::Selected && matches!(layout, Layout::Table { .. });
                files.push((index, input, all.read_input(input, layout, &mut links)));
                // Collected files share one limit, because an archive can contain thousands.
                if role != InputRole::Collected {
                    links.total_bytes = 0;
                }
            }
        }
        files.sort_by_key(|(index, input, _)| (input.role != InputRole::Scores, *index));
        let entries = files.iter().flat_map(|(_, _, (_, entries))| entries);
        let submitted_ids = entries.filter_map(Entry::submitted_id).collect();
        for (_, input, (titles, entries)) in &mut files {
            if !titles.is_empty() && !entries.iter().all(|entry| entry.is_restored) {
                let column = id_column(titles, entries, &submitted_ids);
                all.notes.push(input.label(&id_column_note(titles, column, &links)));
                describe_rows(titles, column, entries, &links);
            }
        }
        let tables = files.iter().filter(|(_, input, _)| input.role != InputRole::Scores);
        let class_titles = class_titles(tables.map(|(_, _, table)| table));
        for (_, _, (titles, mut entries)) in files {
            if !titles.is_empty() && class_titles.as_ref().is_some_and(|it| *it != titles) {
                let added = entries.iter_mut().filter(|entry| !entry.is_imported);
                added.for_each(|entry| entry.source.is_supplement = true);
            }
            all.append(titles, entries);
        }
        all.drop_unknown_uploaders();
        // An export repeats the submissions that it was made from.
        let mut restored = BTreeMap::new();
        all.entries.retain(|entry| match &entry.work {
            Work::None if entry.is_restored => restored.insert(entry.key(), None).is_none(),
            Work::None => true,
            _ if entry.is_restored => {
                let origin = Some(entry.source.origin.clone());
                restored.insert(entry.key(), origin.clone()) != Some(origin)
            }
            _ => restored.is_empty() || !restored.contains_key(&entry.key()),
        });
        all.entries.iter_mut().for_each(|it| it.cells.resize(all.columns.len(), String::new()));
        all
    }

    /// A file name such as `hw_1_1001_ada.txt` only looks like part of a Canvas download. The
    /// uploader is believed only if a table or a submission contains the same name.
    fn drop_unknown_uploaders(&mut self) {
        let listed =
            self.entries.iter().filter(|it| !it.source.is_upload).map(|it| &it.source.sender.name);
        let entered = self.entries.iter().filter_map(Entry::submission).map(|it| &it.name);
        let names: BTreeSet<String> = listed.chain(entered).flat_map(|it| name_keys(it)).collect();
        for Entry { source, .. } in
            self.entries.iter_mut().filter(|it| it.source.is_upload && !it.is_restored)
        {
            let is_canvas = source.sender.accounts.iter().any(|it| it.starts_with("canvas:"));
            if is_canvas && !name_keys(&source.sender.name).iter().any(|it| names.contains(it)) {
                source.sender = Identity::default();
            }
        }
    }

    /// Returns the column titles and the entries of one input.
    fn read_input(
        &mut self,
        input: &Input,
        layout: Layout,
        links: &mut LinkReader<'_>,
    ) -> (Vec<String>, Vec<Entry>) {
        let is_export = matches!(&layout, Layout::Table { titles, .. }
            if ExportedColumns::find(titles).is_some());
        if is_export != (input.role == InputRole::Scores) {
            let note = if is_export { &SCORES_IGNORED } else { &NO_SCORES };
            self.notes.push(input.label(note.as_str(links.language)));
        }
        let entries = match layout {
            Layout::Table { titles, rows } => return self.read_table(input, titles, rows, links),
            Layout::List(rows) => {
                let read = |row: &TableRow| {
                    read_text(&empty_entry(input, Some(row.line), links), &row.cells[0], links)
                };
                rows.iter().flat_map(read).collect()
            }
            Layout::Upload(text) => {
                let mut entries = read_text(&empty_entry(input, None, links), &text, links);
                let ids: BTreeSet<_> = entries.iter().filter_map(Entry::submitted_id).collect();
                let is_mixed = ids.len() > 1 && !input.name.is_empty();
                entries.iter_mut().for_each(|entry| entry.source.is_mixed = is_mixed);
                entries
            }
            Layout::Unreadable(reason) => {
                let entry = empty_entry(input, None, links);
                vec![Entry { work: Work::Invalid(reason), text: input.name.clone(), ..entry }]
            }
        };
        (Vec::new(), entries)
    }

    fn read_table(
        &mut self,
        input: &Input,
        mut titles: Vec<String>,
        rows: Vec<TableRow>,
        links: &mut LinkReader<'_>,
    ) -> (Vec<String>, Vec<Entry>) {
        let exported = ExportedColumns::find(&titles);
        let widest = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        let width = widest.clamp(titles.len(), titles.len() + UNTITLED_COLUMNS_MAX);
        let width = exported.as_ref().map_or(width, |it| it.first).min(WORKBOOK_COLUMNS_MAX);
        titles.resize(width, String::new());
        let mut entries = Vec::new();
        let mut imported = ImportedDecisions::default();
        for TableRow { line, cells } in rows {
            let mut entry = empty_entry(input, Some(line), links);
            entry.cells = cells.iter().take(width).cloned().collect();
            let text = exported.as_ref().map_or("", |it| it.submission(&cells));
            let trusted = exported.as_ref().filter(|_| entry.is_imported);
            let record = trusted.and_then(|it| it.import(&cells, &mut imported));
            if trusted
                .zip(record.as_ref())
                .is_some_and(|(it, record)| it.has_unused_edits(&cells, record))
            {
                self.notes.push(format_phrase(
                    &UNUSED_EDITS,
                    [&entry.source.origin],
                    links.language,
                ));
            }
            if let Some(exported) = trusted.filter(|_| record.is_none()) {
                entry.scores = exported.scores(&cells);
                if width > 0 {
                    entry.source.sender.student_id = single_line(exported.student_id(&cells));
                }
                let note = format_phrase(&NO_RECORD, [&entry.source.origin], links.language);
                self.notes.extend(exported.has_records().then_some(note));
            }
            let found = match text {
                "" if exported.is_some() => read_cells(&entry, &entry.cells, links),
                "" => read_cells(&entry, &cells, links),
                _ => read_text(&entry, text, links),
            };
            match record {
                Some(record) => entries.extend(restore(&record, entry, found)),
                None => entries.extend(found),
            }
        }
        self.imported.extend(imported.finish());
        (titles, entries)
    }

    /// Appends the entries of an input. Columns with the same title in different inputs are merged.
    fn append(&mut self, titles: Vec<String>, entries: Vec<Entry>) {
        let mut positions = Vec::new();
        for title in titles {
            let is_free = |it: &usize| self.columns[*it] == title && !positions.contains(it);
            let position = (0..self.columns.len()).find(is_free);
            positions.push(position.unwrap_or(self.columns.len()));
            self.columns.extend(position.is_none().then_some(title));
        }
        for entry in entries {
            let mut cells = vec![String::new(); self.columns.len()];
            positions.iter().zip(entry.cells).for_each(|(position, cell)| cells[*position] = cell);
            self.entries.push(Entry { cells, ..entry });
        }
    }
}

/// Returns the column titles of the most complete class list with IDs or accounts. Tables with the
/// same titles are taken to be other sections of the course.
fn class_titles<'a>(
    tables: impl Iterator<Item = &'a (Vec<String>, Vec<Entry>)>,
) -> Option<Vec<String>> {
    let ranks = tables.filter_map(|(titles, entries)| {
        let listing = entries.first()?.source.listing;
        let students: BTreeSet<_> =
            entries.iter().filter_map(|it| it.source.sender.keys().next()).collect();
        (listing >= Listing::ClassList && !students.is_empty()).then_some((
            listing,
            students.len(),
            titles,
        ))
    });
    ranks.max().map(|(_, _, titles)| titles.clone())
}

/// Creates an entry without work, for a line or a whole file.
fn empty_entry(input: &Input, line: Option<usize>, links: &LinkReader<'_>) -> Entry {
    let origin = match line {
        None if input.shows_name => input.name.clone(),
        _ => input.label(&LINE.with([line.unwrap_or(1).into()]).render(links.language)),
    };
    let source = Source {
        origin: single_line(&origin),
        file: file_name(&input.name).to_owned(),
        sender: Identity::of_uploader(&input.name).filter(|_| line.is_none()).unwrap_or_default(),
        is_upload: line.is_none(),
        ..Source::default()
    };
    Entry {
        source,
        work: Work::None,
        link: String::new(),
        text: String::new(),
        cells: Vec::new(),
        is_imported: input.role == InputRole::Scores,
        is_restored: false,
        scores: Vec::new(),
    }
}

fn read_text(entry: &Entry, text: &str, links: &mut LinkReader<'_>) -> Vec<Entry> {
    let works = links.read(text, true);
    let is_bare = works.len() == 1 && !text.trim().contains(char::is_whitespace);
    let entries = works.into_iter().map(|(work, link)| {
        let text = match link.as_str() {
            "" => excerpt(text),
            _ if is_bare => text.trim().to_owned(),
            _ => link.clone(),
        };
        Entry { work, link, text, ..entry.clone() }
    });
    entries.collect()
}

fn read_cells(entry: &Entry, cells: &[String], links: &mut LinkReader<'_>) -> Vec<Entry> {
    let works = links.read(&cells.join(" | "), false);
    let is_only_link = works.len() == 1;
    let entries = works.into_iter().map(|(work, link)| {
        let text = if is_only_link { String::new() } else { link.clone() };
        Entry { work, link, text, ..entry.clone() }
    });
    entries.collect()
}

/// Recreates the entries behind an exported row: the student's roster entry and the submission.
fn restore(record: &Record, empty: Entry, found: Vec<Entry>) -> Vec<Entry> {
    let student = record.student.clone().map(|source| Entry { source, ..empty });
    let submissions = found.into_iter().filter_map(|entry| {
        let work = match &record.error {
            Some(error) => Work::Invalid(error.clone()),
            None => entry.work,
        };
        Some(Entry { source: record.source.clone()?, work, ..entry })
    });
    student.into_iter().chain(submissions).map(|it| Entry { is_restored: true, ..it }).collect()
}

fn id_column_note(titles: &[String], column: Option<usize>, links: &LinkReader<'_>) -> String {
    let Some(column) = column else { return NO_ID_COLUMN.as_str(links.language).to_owned() };
    let title = Some(excerpt(&titles[column])).filter(|it| !it.is_empty());
    format_phrase(&ID_COLUMN, [&title.unwrap_or((column + 1).to_string())], links.language)
}

fn file_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

quorate_core::phrases! {
    LINE(number) = "line {number}", "第 {number} 行";
    ID_COLUMN(title) = "Student IDs were read from the column “{title}”.", "学号取自“{title}”列。";
    SCORES_IGNORED =
        "The scores in this input were ignored. If you exported it yourself, import it with \
         “Import scores” in the web app, or with --scores in the CLI.",
        "已忽略这份数据中的得分。如果这是你自己导出的成绩册，请在网页中选择“导入得分”，\
         或在命令行中使用 --scores。";
    NO_SCORES =
        "This file has no scores to import. Use the full CSV export, not the one for Moodle or \
         Canvas.",
        "此文件中没有可导入的得分。请使用完整的 CSV 导出文件，而不是 Moodle 或 Canvas 格式。";
    NO_ID_COLUMN =
        "No student ID column was found, so the IDs in the submissions were used.",
        "没有找到学号列，已使用学生自己填写的学号。";
    NO_RECORD(origin) =
        "{origin}: The “Quorate record” cell is missing or damaged, so only the scores of \
         free-text answers were imported.",
        "{origin}：“Quorate 记录”单元格缺失或已损坏，因此只导入了简答题的得分。";
    UNUSED_EDITS(origin) =
        "{origin}: Changes to “Student ID” and “Feedback” are not imported. Use “Assign to \
         student” and “Comment for the student”.",
        "{origin}：对“学号”和“评语”的修改不会导入，请改填“改归学生”和“给学生的评语”。";
}
