//! Finds the links in a list, with the name beside each.

use std::rc::Rc;

use quorate_core::{Language, phrase};
use quorate_lesson::Submission as Signature;

use super::result::LinkResult;
use crate::catalog::Catalog;
use crate::error::Error;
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

    fn add(&mut self, table: Table, catalog: &Catalog, language: Language) {
        let Table { mut rows, warnings } = table.without_fences_and_totals();
        self.warnings.extend(warnings.iter().map(|warning| warning.render(language)));
        let header =
            table::first_link(&rows).and_then(|link| table::find_header(&rows, Some(link)));
        let header = table::take_header(&mut rows, header);
        let has_columns =
            header.is_some() || rows.iter().any(|row| !join_cell_text(row.cells.iter()).is_empty());
        self.header_line = self.header_line.or(header.as_ref().map(|row| row.line));

        let mut titles = header.map_or_default(|row| row.cells);
        let names = table::name_columns(&titles);
        if self.name_columns.is_empty() {
            let name = |column: &usize| join_cell_text(titles.get(*column).into_iter());
            self.name_columns = names.iter().map(name).collect();
        }
        let read = |row| read_row(row, &names, titles.len(), catalog, language);
        let mut rows = Vec::from_iter(rows.into_iter().flat_map(read));

        if has_columns {
            let width = rows.iter().map(|row| row.cells.len()).fold(titles.len(), usize::max);
            titles.resize(width, String::new());
            let positions = merge_columns(&mut self.columns, titles);
            // A later sheet may have its columns in another order.
            if !positions.iter().copied().eq(0..width) {
                for row in &mut rows {
                    let mut cells = vec![String::new(); self.columns.len()];
                    for (position, cell) in positions.iter().zip(&*row.cells) {
                        cells[*position].clone_from(cell);
                    }
                    row.cells = cells.into();
                }
            }
        }
        self.rows.extend(rows);
    }
}

/// Returns an ungraded result for each link in a row.
fn read_row(
    TableRow { line, mut cells }: TableRow,
    name_columns: &[usize],
    title_count: usize,
    catalog: &Catalog,
    language: Language,
) -> Vec<LinkResult> {
    let listed_name = join_cell_text(name_columns.iter().filter_map(|it| cells.get(*it)));
    let text = join_cell_text(cells.iter());
    let last_column = title_count + UNTITLED_COLUMNS_MAX - 1;
    if cells.len() > last_column {
        let rest = cells.split_off(last_column);
        cells.push(rest.join(" "));
    }
    let cells: Rc<[String]> = cells.into();
    let mut links: Vec<&str> = cells.iter().flat_map(|cell| table::links_in(cell)).collect();
    // An HTML link can contain its URL as both the target and the text.
    links.dedup();
    if links.is_empty() {
        links.push("");
    }
    let results = links.into_iter().map(|link| {
        let scenario = if link.is_empty() {
            Err(Error::new(phrase!("This line has no link.")))
        } else {
            decode_link(link, catalog)
        };
        let signature = scenario.as_ref().map(|it| Signature::read(&it.annotations));
        let name_in_link = signature.unwrap_or_default().name;
        let name = [&listed_name, &name_in_link].into_iter().find(|it| !it.is_empty());
        LinkResult {
            line,
            link: link.to_owned(),
            name: name.unwrap_or(&text).clone(),
            name_in_link,
            reason: scenario.as_ref().err().map_or_default(|it| it.render(language)),
            scenario: scenario.ok(),
            cells: Rc::clone(&cells),
            ..LinkResult::default()
        }
    });
    results.collect()
}
