//! Finds the links in a list, with the name beside each.

use std::rc::Rc;

use quorate_core::{Language, phrase};
use quorate_lesson::Submission as Signature;
use quorate_scenario::Scenario;

use super::result::LinkResult;
use crate::catalog::Catalog;
use crate::error::{Error, Result};
use crate::gradebook::read::extraction::merge_columns;
use crate::gradebook::read::input::FileContent;
use crate::standalone::decode_link;
use crate::table::{self, Table, TableRow, UNTITLED_COLUMNS_MAX, join_cell_text};

/// The ungraded part of a [`LinkReport`](crate::LinkReport).
#[derive(Default)]
pub(super) struct LinkList {
    pub(super) columns: Vec<String>,
    pub(super) name_columns: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) header_line: Option<usize>,
    pub(super) rows: Vec<LinkResult>,
}

impl LinkList {
    /// The lines of a workbook are numbered through all its sheets.
    pub(super) fn read(content: &FileContent, catalog: &Catalog, language: Language) -> Self {
        let mut list = Self::default();
        let FileContent::Sheets(sheets) = content else {
            list.add(content.table(), catalog, language);
            return list;
        };
        let mut earlier_lines = 0;
        for (_, rows) in sheets {
            let rows = rows.iter().map(|(line, cells)| (earlier_lines + line, cells.clone()));
            let rows = Vec::from_iter(rows);
            earlier_lines = rows.last().map_or(earlier_lines, |(line, _)| *line);
            list.add(FileContent::Rows(rows).table(), catalog, language);
        }
        list
    }

    /// Adds the rows of one sheet. The first header, and the first name columns, describe the list.
    fn add(&mut self, table: Table, catalog: &Catalog, language: Language) {
        let Table { mut rows, warnings } = table.without_fences_and_totals();
        self.warnings.extend(warnings.iter().map(|warning| warning.render(language)));
        let header_index =
            table::first_link(&rows).and_then(|link| table::find_header(&rows, Some(link)));
        let header = table::take_header(&mut rows, header_index);
        let is_plain_list = header.is_none() && !rows.iter().any(has_text_beside_links);
        self.header_line = self.header_line.or(header.as_ref().map(|row| row.line));

        let titles = header.map_or_default(|row| row.cells);
        let name_indexes = table::name_columns(&titles);
        if self.name_columns.is_empty() {
            let title = |column: &usize| join_cell_text(titles.get(*column).into_iter());
            self.name_columns = name_indexes.iter().map(title).collect();
        }

        let read = |row| read_row(row, &name_indexes, titles.len(), catalog, language);
        let mut results = Vec::from_iter(rows.into_iter().flat_map(read));
        if !is_plain_list {
            self.align_columns(titles, &mut results);
        }
        self.rows.extend(results);
    }

    /// Adds a sheet's titles to the list's columns, and moves its cells there. A later sheet may
    /// have its columns in another order.
    fn align_columns(&mut self, mut titles: Vec<String>, results: &mut [LinkResult]) {
        let width = results.iter().map(|result| result.cells.len()).fold(titles.len(), usize::max);
        titles.resize(width, String::new());
        let positions = merge_columns(&mut self.columns, titles);
        if positions.iter().copied().eq(0..width) {
            return;
        }
        for result in results {
            let mut cells = vec![String::new(); self.columns.len()];
            for (position, cell) in positions.iter().zip(&*result.cells) {
                cells[*position].clone_from(cell);
            }
            result.cells = cells.into();
        }
    }
}

fn has_text_beside_links(row: &TableRow) -> bool {
    !join_cell_text(row.cells.iter()).is_empty()
}

/// Returns an ungraded result for each link in a row, or one that says that it has none.
fn read_row(
    TableRow { line, cells }: TableRow,
    name_columns: &[usize],
    title_count: usize,
    catalog: &Catalog,
    language: Language,
) -> Vec<LinkResult> {
    let listed_name = join_cell_text(name_columns.iter().filter_map(|column| cells.get(*column)));
    let text_beside_links = join_cell_text(cells.iter());
    let cells = Rc::<[String]>::from(join_surplus_cells(cells, title_count + UNTITLED_COLUMNS_MAX));
    let result = |link: &str, scenario: Result<Scenario>| {
        let signature = scenario.as_ref().map(|scenario| Signature::read(&scenario.annotations));
        let name_in_link = signature.unwrap_or_default().name;
        LinkResult {
            line,
            link: link.to_owned(),
            name: student_name(&listed_name, &name_in_link, &text_beside_links).to_owned(),
            name_in_link,
            reason: scenario.as_ref().err().map_or_default(|error| error.render(language)),
            scenario: scenario.ok(),
            cells: Rc::clone(&cells),
            ..LinkResult::default()
        }
    };

    let mut links = Vec::from_iter(cells.iter().flat_map(|cell| table::links_in(cell)));
    // An HTML link can contain its URL as both the target and the text.
    links.dedup();
    if links.is_empty() {
        return vec![result("", Err(Error::new(phrase!("This line has no link."))))];
    }
    links.into_iter().map(|link| result(link, decode_link(link, catalog))).collect()
}

/// A column of names comes first, then the name that the student typed into the link. Without
/// either, the rest of the row is all that identifies the student.
fn student_name<'a>(listed: &'a str, in_link: &'a str, text_beside_links: &'a str) -> &'a str {
    match (listed, in_link) {
        ("", "") => text_beside_links,
        ("", name) | (name, _) => name,
    }
}

/// Limits a row to `width` cells, of which the last takes the text of any further ones.
fn join_surplus_cells(mut cells: Vec<String>, width: usize) -> Vec<String> {
    if cells.len() > width {
        let surplus = cells.split_off(width - 1);
        cells.push(surplus.join(" "));
    }
    cells
}
