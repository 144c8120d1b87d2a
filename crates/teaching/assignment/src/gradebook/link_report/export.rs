//! Exports the result of each link as CSV, together with the input columns.

use csv::QuoteStyle;
use quorate_core::phrase;
use quorate_core::time::MILLISECOND;
use quorate_scenario::link;

use super::{LinkReport, LinkResult};
use crate::table::{escape_formulas, input_title, write_csv};

impl LinkReport {
    /// Writes the results as CSV.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let [first, last] = [
            phrase!(
                "Line,Name,Exercise,Result,Reason,Actions,Solved at (ms),Right \
                 answers,Questions,Same run as line,Signed,Link"
            ),
            phrase!("Exercise score,Possible copy of line"),
        ]
        .map(|titles| {
            titles.as_str(self.language).split(',').map(str::to_owned).collect::<Vec<_>>()
        });
        let inputs = (1..).zip(&self.columns).map(|(number, title)| {
            let is_taken = first.iter().chain(&last).any(|it| it.eq_ignore_ascii_case(title));
            input_title(number, title, is_taken, self.language)
        });
        let inputs = inputs.collect();
        let records = self.results().iter().map(|result| self.record(result));
        write_csv(
            [[first, inputs, last].concat()].into_iter().chain(records),
            QuoteStyle::NonNumeric,
            &[],
        )
    }

    fn record(&self, result: &LinkResult) -> Vec<String> {
        let number = |number: Option<usize>| number.map_or_default(|it| it.to_string());
        let first = [
            result.line.to_string(),
            escape_as_text(&result.name),
            escape_as_text(&result.exercise),
            result.outcome.label().as_str(self.language).to_owned(),
            escape_as_text(&result.reason),
            number(result.actions),
            number(result.solved_at.map(|tick| (tick / MILLISECOND) as usize)),
            result.correct_answers.to_string(),
            result.questions.to_string(),
            number(result.same_as),
            escape_as_text(&result.name_in_link),
            result.scenario.as_ref().map_or_default(link),
        ];

        let mut cells = result.cells.to_vec();
        cells.resize(self.columns.len(), String::new());
        let last = [number(result.score().map(usize::from)), number(result.copy_of)];
        first.into_iter().chain(cells).chain(last).collect()
    }
}

/// Prepends an apostrophe if a spreadsheet would interpret the text as a formula, number or date.
fn escape_as_text(text: &str) -> String {
    let text = escape_formulas(text);
    let is_plain = text.chars().next().is_none_or(|it| it.is_alphabetic() || it == '\'');
    if is_plain { text } else { format!("'{text}") }
}
