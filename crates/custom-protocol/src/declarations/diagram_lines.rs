//! Where in the code a script describes its diagrams.

use crate::names::DIAGRAMS_FUNCTION;
use crate::syntax::{Kind, Outline};

/// The lines to report if the result is invalid. Values do not remember where they were created.
pub(crate) struct DiagramLines {
    pub(crate) function: u32,
    /// Each string literal that follows `id:`, with its line.
    ids: Vec<(String, u32)>,
}

impl DiagramLines {
    /// Returns `None` unless the code defines `diagrams(nodes)`.
    pub(crate) fn find(outline: &Outline) -> Option<Self> {
        let mut functions = outline.functions.iter();
        let function =
            functions.find(|it| it.name.text == DIAGRAMS_FUNCTION && it.parameters.len() == 1)?;
        let ids = outline.lexemes.windows(3).filter(|it| {
            it[0].text == "id" && it[1].token_text() == ":" && it[2].kind == Kind::String
        });
        let ids = ids.map(|it| (it[2].text.clone(), it[2].line)).collect();
        Some(Self { function: function.name.line, ids })
    }

    pub(crate) fn of(&self, panel: &str) -> u32 {
        self.ids.iter().find(|it| it.0 == panel).map_or(self.function, |it| it.1)
    }
}
