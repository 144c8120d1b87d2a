//! The two short sentences that sum up a comparison. They report these runs in the past tense, and
//! never name a winner.

use quorate_core::text::{format_list, format_rounded_duration};
use quorate_core::tr;

use crate::{Figure, RowResult, Table};

/// The anomalies that a summary can name. Of two that are equally widespread, the later is worse.
const ANOMALIES: [Figure; 5] = [
    Figure::Linearizable,
    Figure::StaleReads,
    Figure::Refused,
    Figure::DivergedKeys,
    Figure::LostWrites,
];

/// States the longest wait, and then the most widespread anomaly.
#[must_use]
pub fn summary(table: &Table<'_>) -> String {
    let language = table.language;
    match (availability(table), worst_finding(table)) {
        (headline, Some(reason)) => tr!(language, "{headline} {reason}"),
        (headline, None) => headline,
    }
}

/// Lists the rows to which something applies. Returns `None` if there are none.
fn names(table: &Table<'_>, applies: impl Fn(&RowResult) -> bool) -> Option<String> {
    let rows =
        table.comparison.rows.iter().zip(table.results).filter(|(_, result)| applies(result));
    let names = Vec::from_iter(rows.map(|(row, _)| row.name(table.language)));
    (!names.is_empty()).then(|| format_list(&names, table.language))
}

/// A wait that is still open at the end has no length, so it comes before the longest one.
fn availability(table: &Table<'_>) -> String {
    let language = table.language;
    if let Some(names) = names(table, |result| !result.is_finished) {
        return tr!(language, "{names} stopped early.");
    }
    let open_stalls = |result: &RowResult| {
        let mut stalls = vec![Figure::WriteStall, Figure::ReadStall];
        stalls.retain(|stall| stall.is_anomaly_in(result));
        stalls
    };
    let is_stuck = |result: &RowResult| {
        open_stalls(result).iter().any(|stall| !result.is_still_serving(*stall))
    };
    if let Some(names) = names(table, is_stuck) {
        return tr!(language, "{names} stopped serving a client, and never resumed.");
    }
    if let Some(names) = names(table, |result| !open_stalls(result).is_empty()) {
        return tr!(language, "{names} fell behind, and had not caught up at the end.");
    }
    match table.results.iter().filter_map(|result| result.report.total.longest_wait).max() {
        Some(wait) => {
            tr!(language, "The longest wait was {wait}.", wait = format_rounded_duration(wait))
        }
        None => tr!(language, "No request arrived.").to_owned(),
    }
}

pub(crate) fn worst_finding(table: &Table<'_>) -> Option<String> {
    let language = table.language;
    if let Some(names) = names(table, |result| !result.violations.is_empty()) {
        return Some(tr!(language, "{names} violated a property."));
    }
    let rows_with = |figure: &Figure| {
        table.results.iter().filter(|result| figure.is_anomaly_in(result)).count()
    };
    let figure = ANOMALIES.into_iter().max_by_key(rows_with)?;
    let names = names(table, |result| figure.is_anomaly_in(result))?;
    Some(match figure {
        Figure::StaleReads => tr!(language, "{names} returned stale reads."),
        Figure::Refused => tr!(language, "{names} refused requests."),
        Figure::DivergedKeys => tr!(language, "{names} ended with replicas that disagree."),
        Figure::LostWrites => tr!(language, "{names} lost an acknowledged write."),
        _ => tr!(language, "{names} gave results that are not linearizable."),
    })
}
