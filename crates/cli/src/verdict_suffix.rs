//! The clauses that qualify a verdict line.

use quorate_core::{Phrase, phrase};

use crate::language::language;

/// Formats a clause such as "; pending: Progress". It is empty if there are no properties.
pub(crate) fn verdict_suffix<'a>(label: &Phrase<0>, ids: impl Iterator<Item = &'a str>) -> String {
    let ids: Vec<&str> = ids.collect();
    if ids.is_empty() {
        return String::new();
    }
    let start = [phrase!("; "), label, phrase!(": ")].map(|it| it.as_str(language()));
    start.concat() + ids.join(", ").as_str()
}
