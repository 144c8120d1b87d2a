//! The two short sentences that sum up a comparison or a curve. They report these runs in the past
//! tense, and never name a winner.

use quorate_core::text::{format_list, format_rounded_duration};
use quorate_core::{Language, tr};

use crate::{CurveTable, Figure, RowResult, Table, Value};

/// The anomalies that a summary can name. Of two that are equally widespread, the later is worse.
const ANOMALIES: [Figure; 5] = [
    Figure::Linearizable,
    Figure::StaleReads,
    Figure::Refused,
    Figure::DivergedKeys,
    Figure::LostWrites,
];

/// The runs that a summary covers.
struct Runs<'a> {
    /// The name of each row.
    names: Vec<String>,
    /// The result of each row, for one point after the other.
    results: &'a [RowResult],
    language: Language,
}

impl Table<'_> {
    /// States the longest wait, and then the most widespread anomaly.
    #[must_use]
    pub fn summary(&self) -> String {
        let Self { comparison, results, language, .. } = *self;
        let names = comparison.rows.iter().map(|row| row.name(language)).collect();
        let runs = Runs { names, results, language };
        runs.summary(|| runs.availability())
    }
}

impl CurveTable<'_> {
    /// Like [`Table::summary`]. That of a curve starts with the extremes of its first figure.
    #[must_use]
    pub fn summary(&self) -> String {
        let Self { curve, results, language, .. } = *self;
        if !curve.is_varied() {
            return self.point(0).summary();
        }
        let names = (0..curve.width()).map(|row| curve.row_name(row, language)).collect();
        Runs { names, results, language }.summary(|| self.extremes())
    }

    fn extremes(&self) -> String {
        let language = self.language;
        let plotted = self.curve.plot[0];
        let figure = plotted.heading().as_str(language);
        // A selected point replaces the regions' bars, and the charts are for all clients together.
        let medians: Vec<Value> = if self.first_selection().is_some() {
            let ranges = self.spreads.iter().filter_map(|spread| spread.range(plotted, None));
            ranges.map(|range| range.median).collect()
        } else {
            self.medians(plotted).collect()
        };
        let format = |value| plotted.format(value, language);
        match medians.iter().copied().min().zip(medians.iter().copied().max()) {
            None => tr!(language, "{figure} is unknown."),
            Some((min, max)) if format(min) == format(max) => {
                tr!(language, "{figure}: {value} throughout.", value = format(min))
            }
            Some((min, Value::Never)) => {
                tr!(
                    language,
                    "{figure} ranged from {min} to the end of the run.",
                    min = format(min)
                )
            }
            Some((min, max)) => tr!(
                language,
                "{figure} ranged from {min} to {max}.",
                min = format(min),
                max = format(max)
            ),
        }
    }

    /// Every known median of a figure that a picture with bars shows.
    pub(crate) fn medians(&self, figure: Figure) -> impl Iterator<Item = Value> {
        self.curve.rows().zip(self.spreads).flat_map(move |(row, spread)| {
            // A verdict states the stall of all clients, which can exceed that of each region.
            let regions = row.scopes(figure).into_iter().map(|scope| scope.region).chain([None]);
            regions.filter_map(move |region| Some(spread.range(figure, region)?.median))
        })
    }
}

impl Runs<'_> {
    fn summary(&self, headline: impl Fn() -> String) -> String {
        let language = self.language;
        let headline = match self.names(|result| !result.is_finished) {
            Some(names) => tr!(language, "{names} stopped early."),
            None => headline(),
        };
        match self.worst_finding() {
            Some(reason) => tr!(language, "{headline} {reason}"),
            None => headline,
        }
    }

    /// Lists the rows to which something applies at any point. Returns `None` if there are none.
    fn names(&self, applies: impl Fn(&RowResult) -> bool) -> Option<String> {
        let mut names = Vec::new();
        for (row, name) in self.names.iter().enumerate() {
            if self.results.iter().skip(row).step_by(self.names.len()).any(&applies) {
                names.push(name.clone());
            }
        }
        (!names.is_empty()).then(|| format_list(&names, self.language))
    }

    /// A wait that is still open at the end has no length, so it comes before the longest one.
    fn availability(&self) -> String {
        let language = self.language;
        let open_stalls = |result: &RowResult| {
            let mut stalls = vec![Figure::WriteStall, Figure::ReadStall];
            stalls.retain(|stall| stall.is_anomaly_in(result));
            stalls
        };
        let is_stuck = |result: &RowResult| {
            open_stalls(result).iter().any(|stall| !result.is_still_serving(*stall))
        };
        if let Some(names) = self.names(is_stuck) {
            return tr!(language, "{names} stopped serving a client, and never resumed.");
        }
        if let Some(names) = self.names(|result| !open_stalls(result).is_empty()) {
            return tr!(language, "{names} fell behind, and had not caught up at the end.");
        }
        match self.results.iter().filter_map(|result| result.report.total.longest_wait).max() {
            Some(wait) => {
                tr!(language, "The longest wait was {wait}.", wait = format_rounded_duration(wait))
            }
            None => tr!(language, "No request arrived.").to_owned(),
        }
    }

    fn worst_finding(&self) -> Option<String> {
        let language = self.language;
        if let Some(names) = self.names(|result| !result.violations.is_empty()) {
            return Some(tr!(language, "{names} violated a property."));
        }
        let rows_with = |figure: &Figure| {
            self.results.iter().filter(|result| figure.is_anomaly_in(result)).count()
        };
        let figure = ANOMALIES.into_iter().max_by_key(rows_with)?;
        let names = self.names(|result| figure.is_anomaly_in(result))?;
        Some(match figure {
            Figure::StaleReads => tr!(language, "{names} returned stale reads."),
            Figure::Refused => tr!(language, "{names} refused requests."),
            Figure::DivergedKeys => tr!(language, "{names} ended with replicas that disagree."),
            Figure::LostWrites => tr!(language, "{names} lost an acknowledged write."),
            _ => tr!(language, "{names} gave results that are not linearizable."),
        })
    }
}
