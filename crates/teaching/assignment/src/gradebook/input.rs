//! Stage 1: decides whether each file is a table, a list of links or one student's upload.

use serde::{Deserialize, Serialize};

use super::identity::Identity;
use super::links::LinkReader;
use super::record::ExportedColumns;
use crate::table::{Table, TableRow, find_header, is_id_title, is_student_title, take_header};
use crate::token::{Document, SUFFIX, is_base64_char};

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

/// The content of an input. The web app keeps it in browser storage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FileContent {
    /// Decoded text.
    Text(String),
    /// The row number and cells of each worksheet row.
    Rows(Vec<(usize, Vec<String>)>),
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
pub(super) enum Layout {
    /// Rows for many students. `titles` is empty if there is no header.
    Table {
        titles: Vec<String>,
        rows: Vec<TableRow>,
    },
    /// One link per line.
    List(Vec<TableRow>),
    /// One student's file. The text around the link is ignored.
    Upload(String),
    Unreadable(String),
}

impl From<Table> for FileContent {
    fn from(table: Table) -> Self {
        Self::Rows(table.rows.into_iter().map(|row| (row.line, row.cells)).collect())
    }
}

impl FileContent {
    /// Splits the content into rows and cells.
    #[must_use]
    pub fn table(&self) -> Table {
        match self {
            Self::Text(text) => Table::parse(text),
            Self::Rows(rows) => {
                let rows = rows.iter().cloned().map(|(line, cells)| TableRow { line, cells });
                Table { rows: rows.collect(), warnings: Vec::new() }
            }
            Self::Unreadable(_) => Table::default(),
        }
    }

    /// Returns the content as text, with one line for each worksheet row.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::Text(text) => text.replace("\r\n", "\n").replace('\r', "\n"),
            Self::Rows(rows) => rows.iter().map(|(_, cells)| cells.join("\t") + "\n").collect(),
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

    /// Prefixes a message with the file name.
    pub(super) fn label(&self, text: &str) -> String {
        if self.shows_name { format!("{}: {text}", self.name) } else { text.to_owned() }
    }

    fn has_extension(&self, extensions: &[&str]) -> bool {
        let extension = self.name.rsplit_once('.').map(|(_, it)| it.to_lowercase());
        extension.is_some_and(|it| extensions.contains(&it.as_str()))
    }

    /// Determines the structure, and adds any warnings to `notes`. If the teacher has selected a
    /// table, a spreadsheet in a folder is treated as a student's upload.
    pub(super) fn layout(
        &self,
        has_selected_table: bool,
        links: &LinkReader<'_>,
        notes: &mut Vec<String>,
    ) -> Layout {
        let is_spreadsheet = match &self.content {
            FileContent::Unreadable(reason) => return Layout::Unreadable(reason.clone()),
            FileContent::Rows(_) => true,
            FileContent::Text(_) => self.has_extension(&["csv", "tsv"]),
        };
        let is_upload = match self.role {
            InputRole::Scores => false,
            InputRole::Selected if is_spreadsheet => false,
            InputRole::Collected
                if has_selected_table || Identity::of_uploader(&self.name).is_some() =>
            {
                true
            }
            _ => self.has_extension(&["html", "htm"]),
        };
        if is_upload {
            return Layout::Upload(self.content.text());
        }
        let Table { rows, warnings } = self.content.table().without_fences_and_totals();
        let mut rows = rejoin_wrapped_links(rows);
        let header = header_index(&rows, links);
        let titles = take_header(&mut rows, header).map(|row| row.cells).unwrap_or_default();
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
        rows.retain(|row| !is_canvas_setting(row, links));
        Layout::Table { titles, rows }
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
    let exported = above.iter().position(|row| ExportedColumns::find(&row.cells).is_some());
    exported.or_else(|| find_header(rows, first_link)).or_else(unrecognized).or_else(|| {
        above.iter().position(|row| row.cells.iter().any(|it| it.eq_ignore_ascii_case("id")))
    })
}

/// True for the rows below a Canvas header that hold the maximum scores and the posting policy.
fn is_canvas_setting(row: &TableRow, links: &LinkReader<'_>) -> bool {
    let is_label =
        |cell: &String| ["Points Possible", "Manual Posting", "Muted"].contains(&cell.as_str());
    row.cells.iter().any(is_label) && !links.is_in_row(row)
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
