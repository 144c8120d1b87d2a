//! The content and link of each table cell.

use std::rc::Rc;

use quorate_catalog::{
    CatalogExample, TABLE_COLUMNS, TableAdopters, TableAnswers, TableClaim, TableRow, find,
    incidents,
};
use quorate_core::Language;
use yew::{Html, html};

use super::measured::{failover_cell, messages_cell};
use crate::pages::gallery::reference::protocol::INCIDENTS_SECTION;
use crate::state::{GalleryPage, Route, Source};
use crate::text::{gallery, reference as texts};

/// A table cell.
#[derive(Default)]
pub(crate) struct Cell {
    pub(super) answer: Html,
    pub(super) note: String,
    pub(crate) link: Rc<str>,
    /// The link to the previewed run. It equals `link`, unless `link` points to the incident list.
    pub(crate) preview: Rc<str>,
}

impl Cell {
    pub(super) fn new(answer: Html, note: String, route: &Route) -> Self {
        let link: Rc<str> = route.fragment().into();
        Self { answer, note, preview: Rc::clone(&link), link }
    }
}

/// Builds a row's cells. This simulates one run for each cell that shows a measurement.
pub(crate) fn cells(row: &TableRow, language: Language) -> Vec<Cell> {
    let cells = TABLE_COLUMNS.iter().enumerate().map(|(index, column)| {
        let protocol = column.protocol;
        match &row.answers {
            TableAnswers::Claims(claims) => Some(claim_cell(&claims[index], protocol, language)),
            TableAnswers::Identifiers(claims) => {
                let fields = claims[index].answer.as_str(language).split(", ");
                let answer = fields.map(|field| html! { <><code>{ field }</code>{ " " }</> });
                let cell = claim_cell(&claims[index], protocol, language);
                Some(Cell { answer: answer.collect(), ..cell })
            }
            TableAnswers::Messages => messages_cell(protocol, language),
            TableAnswers::Failover(fallback_claim) => failover_cell(protocol, language)
                .or_else(|| Some(claim_cell(fallback_claim, protocol, language))),
            TableAnswers::Users(users) => users_cell(&users[index], language),
        }
    });
    cells.map(Option::unwrap_or_default).collect()
}

/// The text of a row's cells as one paragraph, for the search index.
pub(crate) fn row_text(row: &TableRow, language: Language) -> String {
    let answers: Vec<&str> = match &row.answers {
        TableAnswers::Claims(claims) | TableAnswers::Identifiers(claims) => {
            claims.iter().map(|claim| claim.answer.as_str(language)).collect()
        }
        TableAnswers::Users(users) => users.iter().map(|it| it.systems).collect(),
        TableAnswers::Messages | TableAnswers::Failover(_) => {
            return texts::MEASURED_NOTE.as_str(language).to_owned();
        }
    };
    let answers = TABLE_COLUMNS.iter().zip(answers).map(|(column, answer)| {
        [column.title.as_str(language), gallery::COLON.as_str(language), answer].concat()
    });
    answers.collect::<Vec<_>>().join(" · ")
}

fn claim_cell(claim: &TableClaim, protocol: &str, language: Language) -> Cell {
    let step = Source::Step(protocol.to_owned(), claim.example.to_owned(), claim.step);
    let note = claim.note.as_str(language).to_owned();
    Cell::new(claim.answer.as_str(language).into(), note, &Route::Simulator(step))
}

fn users_cell(users: &TableAdopters, language: Language) -> Option<Cell> {
    let meta = find(users.incident_protocol)?.meta();
    let protocol_incidents = || incidents().filter(|incident| incident.protocol == meta.id);
    let note = texts::INCIDENT_COUNT.with([meta.title.into(), protocol_incidents().count().into()]);
    let first = Source::Step(
        CatalogExample::INCIDENT.to_owned(),
        protocol_incidents().next()?.id.into(),
        1,
    );
    let cell = Cell::new(users.systems.into(), note.render(language), &Route::Simulator(first));
    let list = GalleryPage::Section { protocol: meta.id, section: INCIDENTS_SECTION };
    Some(Cell { link: list.fragment().into(), ..cell })
}
