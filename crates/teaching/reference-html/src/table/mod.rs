//! The content and link of each cell of the comparison table.

mod measured;

use std::rc::Rc;

use quorate_catalog::{
    CatalogExample, TABLE_COLUMNS, TableAdopters, TableAnswers, TableClaim, TableRow, incidents,
    protocol_title,
};
use quorate_core::{Language, text, tr};

use crate::appendix::INCIDENTS_SECTION;
use crate::html::escape;
pub use measured::measurement_conditions;
use measured::{failover_cell, messages_cell};

/// A table cell.
#[derive(Default)]
pub struct Cell {
    /// The answer, as HTML.
    pub answer: String,
    /// A qualification of the answer, as plain text.
    pub note: String,
    /// The link to the evidence.
    pub link: Rc<str>,
    /// The link to the previewed run. It equals `link`, unless `link` points to the incident list.
    pub preview: Rc<str>,
}

impl Cell {
    fn new(answer: String, note: String, link: &str) -> Self {
        Self { answer, note, preview: link.into(), link: link.into() }
    }
}

/// Builds a row's cells. This simulates one run for each cell that shows a measurement.
pub fn cells(row: &TableRow, language: Language) -> Vec<Cell> {
    let cells = TABLE_COLUMNS.iter().enumerate().map(|(index, column)| {
        let protocol = column.protocol;
        match &row.answers {
            TableAnswers::Claims(claims) => Some(claim_cell(&claims[index], protocol, language)),
            TableAnswers::Identifiers(claims) => {
                let fields = claims[index].answer.as_str(language).split(", ");
                let answer = fields.map(|field| format!("<code>{}</code> ", escape(field)));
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
pub fn row_text(row: &TableRow, language: Language) -> String {
    let answers: Vec<&str> = match &row.answers {
        TableAnswers::Claims(claims) | TableAnswers::Identifiers(claims) => {
            claims.iter().map(|claim| claim.answer.as_str(language)).collect()
        }
        TableAnswers::Users(users) => users.iter().map(|it| it.systems).collect(),
        TableAnswers::Messages | TableAnswers::Failover(_) => {
            return tr!(language, "Measured in the simulator for each protocol.").to_owned();
        }
    };
    let answers = TABLE_COLUMNS.iter().zip(answers).map(|(column, answer)| {
        [column.title.as_str(language), tr!(language, ": "), answer].concat()
    });
    answers.collect::<Vec<_>>().join(" · ")
}

fn claim_cell(claim: &TableClaim, protocol: &str, language: Language) -> Cell {
    let step = step_link(protocol, claim.example, claim.step);
    let note = claim.note.as_str(language).to_owned();
    Cell::new(escape(claim.answer.as_str(language)), note, &step)
}

fn users_cell(users: &TableAdopters, language: Language) -> Option<Cell> {
    let id = users.incident_protocol;
    let protocol_incidents = || incidents().filter(|incident| incident.protocol == id);
    let note = text!(
        "{count} {protocol} incident" | "{count} {protocol} incidents",
        protocol = protocol_title(id)?,
        count = protocol_incidents().count()
    );
    let first = step_link(CatalogExample::INCIDENT, protocol_incidents().next()?.id, 1);
    let cell = Cell::new(escape(users.systems), note.render(language), &first);
    let list = format!("#/gallery/protocol/{id}/section/{INCIDENTS_SECTION}");
    Some(Cell { link: list.into(), ..cell })
}

fn step_link(group: &str, example: &str, step: usize) -> String {
    format!("#/lab?preset={group}/{example}&stop={step}")
}
