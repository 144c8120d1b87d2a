//! Reads and writes tables: pasted links, and CSV exports from forms and spreadsheets.

mod header;
mod rows;
mod write;

use quorate_core::{Language, text};
use quorate_scenario::{Annotation, compressed};
use quorate_simulator::Timestamp;

pub(crate) use header::{
    find_header, first_link, fold_title, is_id_title, is_student_title, name_columns,
    scenario_links,
};
pub use rows::{Table, TableRow};
pub use write::escape_formulas;
pub(crate) use write::{WORD_JOINER, input_title, unescape_formulas, write_csv};

/// The maximum number of untitled columns. All rows are padded to the same width, so without this
/// limit one wide row would enlarge the whole table. Further cells are still searched for links.
pub(crate) const UNTITLED_COLUMNS_MAX: usize = 64;

/// A quoting problem in a class list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TableWarning {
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

impl TableWarning {
    /// Formats the warning.
    #[must_use]
    pub fn render(self, language: Language) -> String {
        match self {
            Self::UnclosedQuote { line } => {
                text!("An unclosed quotation mark on line {line} was ignored. Check that line.")
            }
            Self::MergedLines { first, last } => text!(
                "Quotation marks join lines {first} to {last} into one row. If these lines belong \
                 to different students, remove the quotation marks."
            ),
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

/// Removes and returns the header at `index`. Also removes the rows above it, and the repeated
/// headers in concatenated exports.
pub(crate) fn take_header(rows: &mut Vec<TableRow>, index: Option<usize>) -> Option<TableRow> {
    let header = rows.drain(..=index?).next_back()?;
    rows.retain(|row| row.cells != header.cells);
    Some(header)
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

/// Returns every URL or bare scenario link in a cell.
pub(crate) fn links_in(cell: &str) -> impl Iterator<Item = &str> {
    words(cell).filter(|word| is_link(word)).map(without_next_line)
}

/// Removes a word that directly follows a link's `end` statement. Moodle's worksheet joins the
/// lines of a text without a space.
fn without_next_line(link: &str) -> &str {
    if let Some((_, statement)) = link.rsplit_once('~')
        && let Some((_time, action)) = statement.split_once('.')
        && let Some(rest) = action.strip_prefix("end")
        && rest.trim_start_matches(['.', '-']).starts_with(|it: char| it.is_ascii_alphanumeric())
    {
        return &link[..link.len() - rest.len()];
    }
    link
}

fn is_link(word: &str) -> bool {
    is_bare_link(word) || ["://", "?s=", "&s=", "#/lab"].iter().any(|mark| word.contains(mark))
}

/// True for a version followed by a protocol's name, or by compressed data. A zlib stream starts
/// with `e` in Base64.
fn is_bare_link(word: &str) -> bool {
    let rest = word.strip_prefix("1.").or_else(|| word.strip_prefix(compressed::PREFIX));
    rest.is_some_and(|rest| rest.starts_with(|it: char| it.is_ascii_lowercase()))
}

/// Joins the text of the cells, omitting links and control characters.
pub(crate) fn join_cell_text<'a>(cells: impl Iterator<Item = &'a String>) -> String {
    let is_text = |piece: &&str| links_in(piece).next().is_none();
    let pieces =
        cells.flat_map(|cell| cell.split(|it: char| it.is_whitespace() || "：，".contains(it)));
    let text = pieces.filter(|it| !it.is_empty()).filter(is_text).collect::<Vec<_>>().join(" ");
    Annotation::new(Timestamp::default(), &text).map_or_default(|annotation| annotation.text)
}
