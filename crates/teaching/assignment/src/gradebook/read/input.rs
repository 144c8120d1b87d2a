//! Stage 1: decides whether each file is a table, a list of links or one student's upload.

use std::borrow::Cow;

use quorate_core::tr;
use quorate_scenario::deflate::is_base64_char;
use serde::{Deserialize, Serialize};

use super::links::LinkReader;
use crate::ancestry::{Hash, hash};
use crate::error::excerpt;
use crate::gradebook::model::identity::Identity;
use crate::gradebook::model::titles::export_language;
use crate::limits::WORKBOOK_COLUMNS_MAX;
use crate::table::{
    Table, TableRow, find_header, fold_title, is_id_title, is_student_title, take_header,
};
use crate::token::{Document, SUFFIX};

/// The labels of the rows below a Canvas header, which hold the maximums and the posting policy.
const CANVAS_SETTINGS: [&str; 3] = ["points possible", "manual posting", "muted"];

/// A file or pasted text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Input {
    /// The path, or empty for pasted text.
    pub name: String,
    /// False if messages omit the name, because there is only one input.
    pub shows_name: bool,
    /// The content.
    pub content: FileContent,
    /// How the teacher supplied the input.
    pub role: InputRole,
}

/// The row number and cells of each worksheet row.
type SheetRows = Vec<(usize, Vec<String>)>;

/// The content of an input. The web app keeps it in browser storage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FileContent {
    /// Decoded text.
    Text(String),
    /// A single worksheet.
    Rows(SheetRows),
    /// The name and rows of each worksheet in a workbook that has several.
    Sheets(Vec<(String, SheetRows)>),
    /// The reason why the file could not be read.
    Unreadable(String),
}

/// Determines how far an input is trusted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InputRole {
    /// An earlier export. Only this role supplies scores and decisions.
    Scores,
    /// The teacher selected the file itself.
    Selected,
    /// The file was in a folder or archive, so a student may have written it.
    Collected,
}

/// The structure of an input.
pub(crate) enum Layout {
    /// Rows for many students. `titles` is empty if there is no header.
    Table {
        titles: Vec<String>,
        /// The cells of Canvas's "Points Possible" row, if there is one.
        maximums: Vec<String>,
        rows: Vec<TableRow>,
    },
    /// One link per line.
    List(Vec<TableRow>),
    /// One student's file. The text around the link is ignored.
    Upload(String),
    Unreadable(String),
}

impl FileContent {
    /// Splits the content into rows and cells. Of several worksheets, only the first is used.
    #[must_use]
    pub fn table(&self) -> Table {
        match self {
            Self::Text(text) => Table::parse(text),
            Self::Rows(rows) => {
                let rows = rows.iter().cloned().map(|(line, cells)| TableRow { line, cells });
                Table { rows: rows.collect(), warnings: Vec::new() }
            }
            Self::Sheets(sheets) => {
                sheets.first().map_or_default(|(_, rows)| Self::Rows(rows.clone()).table())
            }
            Self::Unreadable(_) => Table::default(),
        }
    }

    /// True if the content has a link to a run, which is how a standalone exercise is submitted.
    #[must_use]
    pub fn has_scenario_link(&self) -> bool {
        crate::table::scenario_links(&self.text()).next().is_some()
    }

    /// Returns the content as text, with one line for each worksheet row.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::Text(text) => text.replace("\r\n", "\n").replace('\r', "\n"),
            Self::Rows(rows) => rows.iter().map(|(_, cells)| cells.join("\t") + "\n").collect(),
            Self::Sheets(sheets) => {
                sheets.iter().map(|(_, rows)| Self::Rows(rows.clone()).text()).collect()
            }
            Self::Unreadable(_) => String::new(),
        }
    }
}

impl Input {
    /// Creates an input that messages refer to by name.
    #[must_use]
    pub fn new(name: &str, content: FileContent, role: InputRole) -> Self {
        Self { name: name.to_owned(), shows_name: !name.is_empty(), content, role }
    }

    pub(crate) fn hash(&self) -> Hash {
        hash(&(&self.name, &self.content))
    }

    /// Prefixes a message with the file name.
    pub(crate) fn label(&self, text: &str) -> String {
        if self.shows_name { format!("{}: {text}", self.name) } else { text.to_owned() }
    }

    fn has_extension(&self, extensions: &[&str]) -> bool {
        let extension = self.name.rsplit_once('.').map(|(_, it)| it.to_lowercase());
        extension.is_some_and(|it| extensions.contains(&it.as_str()))
    }

    fn is_spreadsheet(&self) -> bool {
        !matches!(self.content, FileContent::Text(_)) || self.has_extension(&["csv", "tsv"])
    }

    /// True for a spreadsheet that is alone in its archive, which is how Google Forms exports one.
    pub(crate) fn is_zipped_table(&self, inputs: &[Self]) -> bool {
        let end = self.name.to_ascii_lowercase().find(".zip/").filter(|_| self.is_spreadsheet());
        end.map(|end| &self.name[..end + ".zip/".len()]).is_some_and(|archive| {
            inputs.iter().all(|it| it.name == self.name || !it.name.starts_with(archive))
        })
    }

    /// If the teacher has selected a table, a spreadsheet in a folder is a student's upload.
    fn is_upload(&self, has_selected_table: bool) -> bool {
        match self.role {
            InputRole::Scores => false,
            InputRole::Selected if self.is_spreadsheet() => false,
            InputRole::Collected
                if has_selected_table || Identity::of_uploader(&self.name).is_some() =>
            {
                true
            }
            _ => self.has_extension(&["html", "htm"]),
        }
    }

    /// Splits a workbook into one input per worksheet. A worksheet with neither links nor a header
    /// becomes an unreadable input, so that the teacher decides whether it matters.
    pub(crate) fn sheets(
        &self,
        has_selected_table: bool,
        links: &LinkReader<'_>,
    ) -> Cow<'_, [Self]> {
        let sheets = match &self.content {
            FileContent::Sheets(sheets) if !self.is_upload(has_selected_table) => sheets,
            _ => return Cow::Borrowed(std::slice::from_ref(self)),
        };
        let inputs = sheets.iter().map(|(name, rows)| {
            let name = excerpt(name);
            let mut content = FileContent::Rows(rows.clone());
            let rows = content.table().rows;
            if header_index(&rows, links).is_none() && !rows.iter().any(|it| links.is_in_row(it)) {
                content = FileContent::Unreadable(tr!(
                    links.language,
                    "The sheet “{name}” has no links and no “Student ID” or “Name” column. Add a \
                     header, or ignore the sheet."
                ));
            }
            Self::new(&format!("{} [{name}]", self.name), content, self.role)
        });
        inputs.collect()
    }

    /// Determines the structure, and adds any warnings to `notes`.
    pub(crate) fn layout(
        &self,
        has_selected_table: bool,
        links: &LinkReader<'_>,
        notes: &mut Vec<String>,
    ) -> Layout {
        if let FileContent::Unreadable(reason) = &self.content {
            return Layout::Unreadable(reason.clone());
        }
        if self.is_upload(has_selected_table) {
            return Layout::Upload(self.content.text());
        }
        let is_spreadsheet = self.is_spreadsheet();
        let Table { rows, warnings } = self.content.table().without_fences_and_totals();
        let mut rows = rejoin_wrapped_links(rows);
        let known = header_index(&rows, links);
        let header = known.or_else(|| starts_with_unknown_header(&rows, links).then_some(0));
        let mut titles = take_header(&mut rows, header).map_or_default(|row| row.cells);
        if known.is_none() && titles.len() == 2 {
            // Two untitled columns are read as an ID and a name.
            titles.clear();
        }
        let has_columns = !titles.is_empty() || rows.iter().any(|row| row.cells.len() > 1);
        let lists_students =
            titles.iter().any(|it| is_id_title(it)) || rows.iter().any(|it| links.is_in_row(it));
        let is_allowed = self.role != InputRole::Collected || (is_spreadsheet && lists_students);
        if !(is_allowed
            && has_columns
            && (is_spreadsheet || self.is_tabular(&titles, &rows, links)))
        {
            return self.text_layout(links);
        }
        notes.extend(warnings.iter().map(|it| self.label(&it.render(links.language))));
        let maximums = rows.iter().find(|row| has_label(row, &CANVAS_SETTINGS[..1], links));
        let maximums = maximums.map_or_default(|row| row.cells.clone());
        rows.retain(|row| !has_label(row, &CANVAS_SETTINGS, links));
        Layout::Table { titles, maximums, rows }
    }

    /// Distinguishes a table from prose that happens to contain commas.
    fn is_tabular(&self, titles: &[String], rows: &[TableRow], links: &LinkReader<'_>) -> bool {
        let is_wide = |row: &TableRow| row.cells.iter().filter(|it| !it.is_empty()).count() > 1;
        let linked: Vec<_> = rows.iter().filter(|row| links.is_in_row(row)).collect();
        let has_known_title = titles.iter().any(|title| is_student_title(title));
        let is_regular = rows.iter().all(is_wide) && (!self.shows_name || titles.len() > 1);
        if linked.is_empty() {
            return !rows.is_empty() && (has_known_title || is_regular);
        }
        2 * linked.iter().filter(|row| is_wide(row)).count() > linked.len()
            && (has_known_title || is_regular || linked.len() > 1)
    }

    fn text_layout(&self, links: &LinkReader<'_>) -> Layout {
        let text = self.content.text();
        let lines = text.trim_matches(['\u{feff}', '\u{1a}']).lines().map(str::trim);
        let lines = (1..).zip(lines).filter(|(_, it)| !it.is_empty() && !it.starts_with("```"));
        let rows = lines.map(|(line, text)| TableRow { line, cells: vec![text.to_owned()] });
        let mut rows = rejoin_wrapped_links(rows.collect());
        let has_link = |row: &TableRow| links.is_in_row(row) || row.cells[0].contains("#/");
        let count = rows.iter().filter(|row| has_link(row)).count();
        if count <= 1 && (self.shows_name || !rows.is_empty()) {
            return Layout::Upload(text);
        }
        // In a list, a line without a link may be a damaged submission. In prose, it is not.
        if 2 * count <= rows.len() {
            rows.retain(has_link);
        }
        Layout::List(rows)
    }
}

fn header_index(rows: &[TableRow], links: &LinkReader<'_>) -> Option<usize> {
    let first_link = rows.iter().enumerate().find_map(|(index, row)| {
        Some((index, row.cells.iter().position(|cell| links.is_in(cell))?))
    });
    let above = &rows[..first_link.map_or(rows.len(), |(index, _)| index)];
    // If no title is recognized, the first row is the header if it has text in the link column.
    let unrecognized = || {
        let title = above.first().filter(|row| row.cells.len() > 1)?.cells.get(first_link?.1)?;
        (title.contains(char::is_alphabetic) && !title.contains("://")).then_some(0)
    };
    let exported = above.iter().position(|row| export_language(&row.cells).is_some());
    exported.or_else(|| find_header(rows, first_link)).or_else(unrecognized).or_else(|| {
        above.iter().position(|row| row.cells.iter().any(|it| it.eq_ignore_ascii_case("id")))
    })
}

/// Recognizes a roster's header in any language: it has a word above a column of numbered IDs.
fn starts_with_unknown_header(rows: &[TableRow], links: &LinkReader<'_>) -> bool {
    let [first, rest @ ..] = rows else { return false };
    let has_digit = |cell: &String| cell.contains(|it: char| it.is_ascii_digit());
    let is_numeric = |cell: &String| cell.starts_with(|it: char| it.is_ascii_digit());
    let is_id_title = |(column, title): (usize, &String)| {
        let cells =
            || rest.iter().filter_map(|it| it.cells.get(column)).filter(|it| !it.is_empty());
        title.contains(char::is_alphabetic)
            && (cells().all(is_numeric) || (!has_digit(title) && cells().all(has_digit)))
            && 2 * cells().count() > rest.len()
    };
    // A cell such as "1001" or "s1" shows that the row describes a student.
    let is_id = |cell: &String| {
        is_numeric(cell) || (has_digit(cell) && cell.chars().all(|it| it.is_ascii_alphanumeric()))
    };
    (2..=WORKBOOK_COLUMNS_MAX).contains(&first.cells.len())
        && !first.cells.iter().any(is_id)
        && !links.is_in_row(first)
        && first.cells.iter().enumerate().any(is_id_title)
}

fn has_label(row: &TableRow, labels: &[&str], links: &LinkReader<'_>) -> bool {
    // An anonymous assignment has "Manual Posting (scores hidden from instructors)".
    let is_label = |cell: &String| {
        labels.contains(&fold_title(cell).split('(').next().unwrap_or_default().trim())
    };
    !links.is_in_row(row) && row.cells.iter().any(is_label)
}

/// Joins a link that was wrapped over several lines of a text file.
fn rejoin_wrapped_links(rows: Vec<TableRow>) -> Vec<TableRow> {
    let mut joined: Vec<TableRow> = Vec::new();
    let mut is_link_incomplete = false;
    for row in rows {
        let continuation = match row.cells.as_slice() {
            [cell] if cell.trim_end_matches(SUFFIX).chars().all(is_base64_char) => Some(cell),
            _ => None,
        };
        let open_cell =
            joined.last_mut().and_then(|it| it.cells.last_mut()).filter(|_| is_link_incomplete);
        if let (Some(cell), Some(continuation)) = (open_cell, continuation) {
            cell.push_str(continuation);
            is_link_incomplete = !continuation.ends_with(SUFFIX);
        } else {
            is_link_incomplete = row.cells.last().is_some_and(|it| {
                Document::Submission.tokens_in(it).next().is_some() && !it.contains(SUFFIX)
            });
            joined.push(row);
        }
    }
    joined
}
