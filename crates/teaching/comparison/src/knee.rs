//! The rate at which a row saturates, and what limits it there.

use quorate_core::{CompactSort, tr};

use crate::{Bottleneck, CurveTable, Figure, RowResult, Value};

/// A run is saturated if it serves less than this percentage of the requests that arrive.
const SERVED_PERCENT: u64 = 90;
/// A smaller shortfall may only be the requests that are in flight.
const SHORTFALL_MIN: u64 = 20;
/// A CPU or a link is the limit from this load on.
const FULL_LOAD_PERCENT: u64 = 90;

/// Where a row stops keeping up with a growing rate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Knee {
    /// Its highest median throughput, in requests per second.
    pub throughput: u64,
    /// What limits it at the lowest rate that saturates it and shows a limit.
    pub limit: Limit,
}

/// What limits a row's throughput.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// A CPU or a link is full.
    Resource(Bottleneck),
    /// Requests queue although no resource is full, because the protocol has few in flight.
    Window,
}

impl CurveTable<'_> {
    /// Returns `None` unless the curve varies the rate, and the row's cluster is what cannot keep
    /// up with the highest one. The load is no guide, because batching fills a CPU much earlier.
    #[must_use]
    pub fn knee(&self, row: usize) -> Option<Knee> {
        let rates = self.curve.rates()?;
        let mut points = Vec::from_iter(0..rates.len());
        points.compact_sort_by(|one, other| rates[*one].total_cmp(&rates[*other]));
        let results = Vec::from_iter(points.iter().map(|point| &self.point(*point).results[row]));
        if self
            .curve
            .points
            .iter()
            .any(|point| point.rows[row].scenario.setup.network.loss.numerator > 0)
            || results.iter().any(|result| !result.faults.is_empty())
            || !is_saturated(results.last()?)
        {
            return None;
        }

        // Just beyond the knee, the queue may still be too short to show what limits the row.
        let limit = results.into_iter().filter(|result| is_saturated(result)).find_map(limit)?;
        let ranges = self.points().filter_map(|point| point.spread(row, None, Figure::Throughput));
        let Value::Number(tenths) = ranges.map(|range| range.median).max()? else { return None };
        Some(Knee { throughput: (tenths + 5) / 10, limit })
    }

    /// A sentence for each row that has a knee.
    #[must_use]
    pub fn knee_sentences(&self) -> Vec<String> {
        let language = self.language;
        let sentences = (0..self.curve.width()).filter_map(|row| {
            let Knee { throughput, limit } = self.knee(row)?;
            let limit = match limit {
                Limit::Resource(bottleneck) => bottleneck.describe(language),
                Limit::Window => tr!(language, "the protocol's window").to_owned(),
            };
            Some(tr!(
                language,
                "{name} saturated at {throughput} a second, limited by {limit}.",
                name = self.curve.row_name(row, language)
            ))
        });
        sentences.collect()
    }
}

/// Compares with the actual arrivals, because a short window rarely has exactly the mean rate.
fn is_saturated(result: &RowResult) -> bool {
    let window = &result.window;
    window.throughput().is_some()
        && 100 * window.responses < SERVED_PERCENT * window.arrivals
        && window.responses + SHORTFALL_MIN <= window.arrivals
}

/// Returns `None` if only the clients' sessions ran out, or if an election obscures the cause.
fn limit(saturated: &RowResult) -> Option<Limit> {
    if let Some(bottleneck) = saturated.bottleneck()
        && bottleneck.load >= FULL_LOAD_PERCENT
    {
        return Some(Limit::Resource(bottleneck));
    }
    let is_steady = saturated.leader_changes.unwrap_or(0) == 0
        && saturated.start.is_some_and(|start| start.is_ready);
    (is_steady && saturated.window.is_queueing).then_some(Limit::Window)
}
