//! Lays the figures out as tables of text, for the terminal, Markdown and the page.

use quorate_core::tr;

use crate::{Cell, CurveTable, Figure, Table};

/// A table of text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TextTable {
    /// The heading of each column.
    pub headers: Vec<String>,
    /// The number of leading columns that identify a line.
    pub key_columns: usize,
    /// The lines.
    pub lines: Vec<TextLine>,
}

/// A line of a [`TextTable`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TextLine {
    /// One text for each column.
    pub cells: Vec<String>,
    /// True if it only has the ranges of the line above.
    pub is_ranges: bool,
    /// What a reader of this line must also know, in words that are too long for a cell.
    pub notes: Vec<String>,
}

/// How many figures a comparison's table has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Coverage {
    /// Those that say something about these runs.
    Main,
    /// All, with the number of requests.
    All,
}

/// The texts of one line of a comparison's table, including the columns that it may omit.
#[derive(Default)]
struct Columns {
    name: String,
    leader: String,
    counts: String,
    /// One for each figure.
    values: Vec<String>,
}

impl Cell {
    /// The value, with its range in parentheses.
    fn text(self) -> String {
        match self.range {
            Some(range) => format!("{} ({range})", self.value),
            None => self.value,
        }
    }
}

impl Table<'_> {
    /// A line for each row with the first seed, one for its ranges, and one for each of its sites.
    #[must_use]
    pub fn text_table(&self, coverage: Coverage) -> TextTable {
        let language = self.language;
        let figures = match coverage {
            Coverage::Main => self.main_figures(),
            Coverage::All => self.all_figures(),
        };
        let has_leaders = self.results.iter().any(|result| result.leader().is_some());
        let line = |Columns { name, leader, counts, values }: Columns| {
            let mut cells = vec![name];
            cells.extend(has_leaders.then_some(leader));
            cells.extend((coverage == Coverage::All).then_some(counts));
            cells.extend(values);
            TextLine { cells, is_ranges: false, notes: Vec::new() }
        };

        let mut lines = Vec::new();
        for (index, row) in self.comparison.rows.iter().enumerate() {
            // The region `None` means all clients.
            let figure_cells =
                |region| figures.iter().map(move |figure| self.cell(index, region, *figure));
            let columns = |name, region| Columns {
                name,
                leader: String::new(),
                counts: self.request_counts(index, region),
                values: figure_cells(region).map(|cell| cell.value).collect(),
            };

            let leader = self.leader(index).unwrap_or_else(|| "–".to_owned());
            lines.push(TextLine {
                notes: [vec![self.details(index)], self.warnings(index)].concat(),
                ..line(Columns { leader, ..columns(row.name(language), None) })
            });
            if figure_cells(None).any(|cell| cell.range.is_some()) {
                let ranges = figure_cells(None).map(|cell| cell.range.unwrap_or_default());
                let only_ranges = Columns { values: ranges.collect(), ..Columns::default() };
                lines.push(TextLine { is_ranges: true, ..line(only_ranges) });
            }
            for site in row.sites_with_clients() {
                lines.push(line(columns(format!("  {}", site.name), Some(site.index))));
            }
        }

        let headings = figures.iter().map(|figure| figure.heading().as_str(language).to_owned());
        let header = line(Columns {
            name: String::new(),
            leader: tr!(language, "Leader" as column).to_owned(),
            counts: tr!(language, "Writes / reads").to_owned(),
            values: headings.collect(),
        });
        TextTable { headers: header.cells, key_columns: 1, lines }
    }

    /// A row's median of a figure for all clients, and then for each of `sites`.
    fn median_texts(&self, index: usize, figure: Figure, sites: &[String]) -> Vec<String> {
        let own_sites = self.comparison.rows[index].sites_with_clients();
        let mut texts = vec![self.median_cell(index, None, figure).text()];
        for name in sites {
            texts.push(match own_sites.iter().find(|site| site.name == *name) {
                Some(site) => self.median_cell(index, Some(site.index), figure).text(),
                None => "–".to_owned(),
            });
        }
        texts
    }
}

impl CurveTable<'_> {
    /// The table of a plain comparison, or a table for each figure that a curve plots.
    #[must_use]
    pub fn text_tables(&self, coverage: Coverage) -> Vec<TextTable> {
        if !self.curve.is_varied() {
            return vec![self.point(0).text_table(coverage)];
        }
        self.curve.plot.iter().map(|figure| self.figure_table(*figure)).collect()
    }

    /// The sites that have a value of the figure, in any row of any point.
    fn site_names(&self, figure: Figure) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        if !Figure::BY_REGION.contains(&figure) {
            return names;
        }
        for site in self.curve.rows().flat_map(crate::Row::sites_with_clients) {
            if !names.contains(&site.name) {
                names.push(site.name);
            }
        }
        names
    }

    /// A line for each point and row, with a column for all clients and one for each site.
    fn figure_table(&self, figure: Figure) -> TextTable {
        let Self { curve, language, .. } = *self;
        let sites = self.site_names(figure);
        let has_verdicts = figure == Figure::WriteStall
            && self.spreads.iter().any(|spread| !spread.survivals.is_empty());

        let mut lines = Vec::new();
        for (point, table) in self.points().enumerate() {
            for (index, row) in table.comparison.rows.iter().enumerate() {
                let mut cells = vec![curve.value_label(point), row.name(language)];
                let mut notes = Vec::new();
                if has_verdicts {
                    let verdict = table.survival(index);
                    cells.push(verdict.map_or_default(|verdict| verdict.headline(language)));
                    notes.extend(verdict.map_or_default(|verdict| verdict.remarks(language)));
                }
                cells.extend(table.median_texts(index, figure, &sites));
                notes.extend([table.anomalies(index), table.warnings(index)].concat());
                // Between rows, speed alone would hide that one of them promises less.
                if curve.width() > 1 {
                    notes.push(table.promise_text(index));
                }
                lines.push(TextLine { cells, is_ranges: false, notes });
            }
        }

        let mut headers = vec![curve.variable_heading(language), tr!(language, "Protocol").into()];
        headers.extend(has_verdicts.then(|| tr!(language, "After the fault").to_owned()));
        headers.push(tr!(
            language,
            "{figure}, {count} run" | "{figure}, {count} runs",
            figure = figure.heading().as_str(language),
            count = self.seeds()
        ));
        headers.extend(sites);
        TextTable { headers, key_columns: 2, lines }
    }
}
