//! The footnote of a result, and the tables of all figures below it.

use quorate_comparison::{Cell, Coverage, Figure, Site, Table, TextTable};
use quorate_core::{Language, tr};
use yew::{Html, classes, html};

use super::results::View;

/// `note` is what a built-in question says beyond its lesson.
pub(super) fn footnote(view: &View, note: Option<&str>, language: Language) -> Html {
    let table = view.measured.table(language);
    let (basis, conditions, figures) = match view.point.map(|point| table.point(point)) {
        Some(table) => {
            (tr!(language, "One run.").to_owned(), table.conditions(), all_figures(&table))
        }
        None => {
            let tables = table.text_tables(Coverage::All).into_iter();
            (
                table.basis(),
                table.conditions(),
                tables.map(|table| text_table(table, language)).collect(),
            )
        }
    };
    html! {
        <>
            <p class="meta compare-footnote">{ basis }{ " " }{ table.model_limits() }</p>
            <details class="fold compare-figures">
                <summary>{ tr!(language, "All figures") }</summary>
                if let Some(note) = note {
                    <p class="compare-note">{ note }</p>
                }
                <p class="meta">{ conditions }</p>
                { figures }
            </details>
        </>
    }
}

fn frame(name: &str, table: Html) -> Html {
    html! {
        <div class="table-frame" tabindex="0" role="region" aria-label={name.to_owned()}>
            <table>{ table }</table>
        </div>
    }
}

/// One plotted figure of a curve, with its ranges.
fn text_table(table: TextTable, language: Language) -> Html {
    let TextTable { headers, key_columns, lines } = table;
    let has_notes = lines.iter().any(|line| !line.notes.is_empty());
    let content = html! {
        <>
            <thead>
                <tr>
                    for header in &headers {
                        <th scope="col">{ header }</th>
                    }
                    if has_notes {
                        <th scope="col">{ tr!(language, "Notes" as column) }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for line in lines {
                    <tr>
                        for key in &line.cells[..key_columns] {
                            <th scope="row">{ key }</th>
                        }
                        for cell in &line.cells[key_columns..] {
                            <td>{ cell }</td>
                        }
                        if has_notes {
                            <td class="is-text">{ line.notes.join(tr!(language, "; ")) }</td>
                        }
                    </tr>
                }
            </tbody>
        </>
    };
    frame(&headers[key_columns..].join(" · "), content)
}

fn figure_cell(cell: Cell) -> Html {
    html! {
        <td class={classes!(cell.is_anomaly.then_some("is-anomaly"))}>
            { cell.value }
            if let Some(range) = cell.range {
                <span class="faint">{ " (" }{ range }{ ")" }</span>
            }
        </td>
    }
}

/// The clients whose requests a figure describes.
enum Scope {
    AllClients,
    Site(Site),
}

impl Scope {
    fn region(&self) -> Option<usize> {
        match self {
            Self::AllClients => None,
            Self::Site(site) => Some(site.index),
        }
    }

    fn heading(&self, figure: &str) -> String {
        match self {
            Self::AllClients => figure.to_owned(),
            Self::Site(site) => format!("{figure} · {}", site.name),
        }
    }
}

/// A line with a cell for each row of the comparison.
fn line(table: &Table<'_>, heading: &str, cell: &dyn Fn(usize) -> Html) -> Html {
    html! {
        <tr><th scope="row">{ heading }</th>{ for (0..table.results.len()).map(cell) }</tr>
    }
}

/// A line of prose, unless it is empty for every row.
fn text_line(table: &Table<'_>, heading: &str, text: &dyn Fn(usize) -> String) -> Html {
    let texts = Vec::from_iter((0..table.results.len()).map(text));
    if texts.iter().all(String::is_empty) {
        return Html::default();
    }
    line(table, heading, &|row| html! { <td class="is-text">{ &texts[row] }</td> })
}

/// The table of every figure of a comparison, which is also its picture's text alternative. Each
/// row of the comparison is a column here.
fn all_figures(table: &Table<'_>) -> Html {
    let language = table.language;
    let rows = &table.comparison.rows;
    // Rows share their sites.
    let mut scopes = vec![Scope::AllClients];
    scopes.extend(rows[0].sites_with_clients().into_iter().map(Scope::Site));

    let mut lines = Vec::new();
    for scope in &scopes {
        let counts = |row| html! { <td>{ table.request_counts(row, scope.region()) }</td> };
        lines.push(line(table, &scope.heading(tr!(language, "Writes / reads")), &counts));
    }
    for figure in table.all_figures() {
        let scopes = if Figure::BY_REGION.contains(&figure) {
            scopes.as_slice()
        } else {
            &[Scope::AllClients]
        };
        for scope in scopes {
            let cell = |row| figure_cell(table.cell(row, scope.region(), figure));
            lines.push(line(table, &scope.heading(figure.heading().as_str(language)), &cell));
        }
    }
    let warnings = |row| table.warnings(row).join(tr!(language, "; "));
    lines.push(text_line(table, tr!(language, "Settings"), &|row| table.details(row)));
    lines.push(text_line(table, tr!(language, "Faults"), &|row| table.faults(row)));
    lines.push(text_line(table, tr!(language, "Warnings"), &warnings));

    let content = html! {
        <>
            <thead>
                <tr>
                    <td />
                    for row in rows {
                        <th scope="col">{ row.name(language) }</th>
                    }
                </tr>
            </thead>
            <tbody>{ for lines }</tbody>
        </>
    };
    frame(tr!(language, "All figures"), content)
}
