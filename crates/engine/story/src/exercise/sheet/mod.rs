//! Parses class lists, which are either pasted links or CSV exports from online forms and
//! spreadsheets.

mod header;
mod rows;
mod write;

use std::rc::Rc;

use quorate_proto::Language;
use quorate_scenario::Annotation;
use quorate_sim::Timestamp;

use header::first_link;
pub use header::{find_header, is_id_title, is_student_title, name_columns, scenario_links};
pub use rows::{Table, TableRow};
pub use write::{escape_formulas, write_sheet};

/// The maximum number of untitled columns. Further cells are appended to the last column, so that
/// one very wide row does not widen the whole table.
const UNTITLED_COLUMNS_MAX: usize = 64;

/// A parsed class list.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sheet {
    /// The title of each column, or an empty string for an untitled column. A class list that
    /// contains only links has no columns.
    pub columns: Vec<String>,
    /// The line number of the header row, if there is one.
    pub header_line: Option<usize>,
    /// The titles of the student name columns.
    pub name_columns: Vec<String>,
    /// The entries. There is one entry per link, plus one for each row that has no link.
    pub entries: Vec<SheetEntry>,
    /// Warnings about input that may have been misparsed.
    pub warnings: Vec<SheetWarning>,
}

/// A submitted link in a class list, or a row without a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SheetEntry {
    /// The 1-based line number.
    pub line: usize,
    /// The text of the name columns.
    pub name: String,
    /// The text of the row, excluding links.
    pub other_text: String,
    /// The link, or an empty string if the row has no link.
    pub link: String,
    /// The cells of the row. There may be fewer cells than [`Sheet::columns`].
    pub cells: Rc<[String]>,
}

/// A quoting problem in a class list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SheetWarning {
    /// An opening quotation mark was ignored because it is never closed.
    UnclosedQuote {
        /// The line number of the quotation mark.
        line: usize,
    },
    /// A quoted cell spans several lines that appear to be separate rows.
    MergedLines {
        /// The first line of the cell.
        first: usize,
        /// The last line of the cell.
        last: usize,
    },
}

impl SheetWarning {
    /// Formats the warning.
    #[must_use]
    pub fn render(self, language: Language) -> String {
        match self {
            Self::UnclosedQuote { line } => UNCLOSED_QUOTE.with([line.into()]),
            Self::MergedLines { first, last } => MERGED_LINES.with([first.into(), last.into()]),
        }
        .render(language)
    }
}

impl Table {
    /// Removes Markdown code fences and a final row of totals.
    #[must_use]
    pub fn without_fences_and_totals(mut self) -> Self {
        self.rows.retain(|row| !is_code_fence(&row.cells));
        self.rows.pop_if(|row| is_total(&row.cells));
        self
    }
}

impl Sheet {
    /// Finds the header, names and links in a table. Skips the header, the rows above it and any
    /// final row of totals when creating entries.
    #[must_use]
    pub fn from_table(table: Table) -> Self {
        let Table { mut rows, warnings } = table.without_fences_and_totals();
        let mut sheet = Self { warnings, ..Self::default() };
        let header = first_link(&rows).and_then(|link| find_header(&rows, Some(link)));
        let header = header.and_then(|index| rows.drain(..=index).next_back());
        sheet.header_line = header.as_ref().map(|row| row.line);
        let titles = header.map(|row| row.cells).unwrap_or_default();
        let names = name_columns(&titles);
        sheet.name_columns =
            names.iter().map(|index| join_cell_text(titles.get(*index).into_iter())).collect();
        let mut width = titles.len();
        // Skip repeated header rows, which occur when several exports are concatenated.
        for mut row in rows.into_iter().filter(|row| row.cells != titles) {
            let name = join_cell_text(names.iter().filter_map(|index| row.cells.get(*index)));
            let other_text = join_cell_text(row.cells.iter());
            let last_column = titles.len() + UNTITLED_COLUMNS_MAX - 1;
            if row.cells.len() > last_column {
                let rest = row.cells.split_off(last_column);
                row.cells.push(rest.join(" "));
            }
            width = width.max(row.cells.len());
            let cells: Rc<[String]> = row.cells.into();
            let mut links: Vec<&str> = cells.iter().flat_map(|cell| links_in(cell)).collect();
            // Remove duplicates, because an HTML link can contain its URL as both the target and
            // the text.
            links.dedup();
            if links.is_empty() {
                links.push("");
            }
            sheet.entries.extend(links.into_iter().map(|link| SheetEntry {
                line: row.line,
                name: name.clone(),
                other_text: other_text.clone(),
                link: link.to_owned(),
                cells: Rc::clone(&cells),
            }));
        }
        if !titles.is_empty() || sheet.entries.iter().any(|entry| !entry.other_text.is_empty()) {
            sheet.columns = titles;
            sheet.columns.resize(width, String::new());
        }
        sheet
    }

    /// Describes the detected header and name columns. Returns `None` for a list that contains only
    /// links.
    #[must_use]
    pub fn describe(&self, language: Language) -> Option<String> {
        let header = self.header_line.map(|line| HEADER.with([line.into()]).render(language));
        let names = if self.name_columns.is_empty() {
            NO_NAME_COLUMN.as_str(language).to_owned()
        } else {
            format!("{}{}", NAME_COLUMN.as_str(language), self.name_columns.join(" + "))
        };
        (!self.columns.is_empty()).then(|| header.unwrap_or_default() + &names)
    }
}

/// Guesses a file's encoding and returns its WHATWG label. Spreadsheet applications save files in
/// the system code page without recording the encoding. The guess relies on the fact that non-ASCII
/// bytes usually occur in pairs in Chinese text, but singly in Western names.
#[must_use]
pub fn detect_encoding(bytes: &[u8]) -> &'static str {
    match bytes {
        [0xFF, 0xFE, ..] | [1..=0xFF, 0, ..] => "utf-16le",
        [0xFE, 0xFF, ..] | [0, 1..=0xFF, ..] => "utf-16be",
        _ if std::str::from_utf8(bytes).is_ok() => "utf-8",
        _ => {
            let runs = || bytes.split(u8::is_ascii).map(<[u8]>::len);
            let multibyte_count: usize = runs().filter(|length| *length > 2).sum();
            let single_byte_count = runs().filter(|length| *length == 1).count();
            if multibyte_count > single_byte_count { "gb18030" } else { "windows-1252" }
        }
    }
}

/// Parses a class list. The input is either one link per line or a CSV file with at least one link
/// column.
#[must_use]
pub fn read_sheet(text: &str) -> Sheet {
    Sheet::from_table(Table::parse(text))
}

/// True for the line that opens or closes a Markdown code block.
fn is_code_fence(cells: &[String]) -> bool {
    matches!(cells, [only] if only.starts_with("```") && links_in(only).next().is_none())
}

fn is_total(cells: &[String]) -> bool {
    let label = cells.iter().find(|cell| !cell.is_empty());
    let label = label.map(|cell| cell.trim_end_matches([':', '：']).to_ascii_lowercase());
    matches!(label.as_deref(), Some("total" | "totals" | "合计" | "总计"))
        && cells.iter().all(|cell| links_in(cell).next().is_none())
}

fn words(cell: &str) -> impl Iterator<Item = &str> {
    let words = cell.split(|it: char| it.is_whitespace() || "\"<>：，".contains(it));
    words.filter(|word| !word.is_empty())
}

fn links_in(cell: &str) -> impl Iterator<Item = &str> {
    words(cell).filter(|word| is_link(word))
}

fn is_link(word: &str) -> bool {
    let is_protocol = |rest: &str| rest.starts_with(|it: char| it.is_ascii_lowercase());
    word.strip_prefix("1.").is_some_and(is_protocol)
        || ["://", "?s=", "&s=", "#/lab"].iter().any(|mark| word.contains(mark))
}

/// Joins the text of the cells, omitting links and control characters.
fn join_cell_text<'a>(cells: impl Iterator<Item = &'a String>) -> String {
    let is_text = |piece: &&str| links_in(piece).next().is_none();
    let pieces =
        cells.flat_map(|cell| cell.split(|it: char| it.is_whitespace() || "：，".contains(it)));
    let text = pieces.filter(|it| !it.is_empty()).filter(is_text).collect::<Vec<_>>().join(" ");
    Annotation::new(Timestamp::default(), &text)
        .map(|annotation| annotation.text)
        .unwrap_or_default()
}

quorate_proto::phrases! {
    HEADER(line) = "Line {line} is the header. ", "第 {line} 行是表头。";
    NAME_COLUMN = "Name column: ", "姓名列：";
    NO_NAME_COLUMN =
        "No name column was found. Names are read from the submitted links, or from the other text \
         in the row if a link has no name. To read names from a column, use the header “Name”.",
        "未找到姓名列。姓名取自学生链接中的署名；未署名时取链接旁的文字。\
         如需指定姓名列，请将其标题改为“姓名”。";
    UNCLOSED_QUOTE(line) =
        "An unclosed quotation mark on line {line} was ignored. Check that line.",
        "第 {line} 行有未闭合的引号，已忽略该引号，请核对这一行。";
    MERGED_LINES(first, last) =
        "Quotation marks join lines {first} to {last} into one row. If these lines belong to \
         different students, remove the quotation marks.",
        "第 {first} 至 {last} 行位于同一对引号内，已合并为一条记录。如果它们属于不同的学生，\
         请删除引号。";
}
