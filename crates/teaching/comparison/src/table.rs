//! Puts the figures of a comparison into words.

use quorate_core::text::format_duration;
use quorate_core::{Consistency, Language, Unit, tr};
use quorate_scenario::{readable_action, transport_name};
use quorate_simulator::{Action, Pace, Setup};

use crate::{Comparison, Figure, Row, RowResult, Spread, TimeoutFit, Value};

/// The results of all rows.
#[derive(Clone, Copy)]
pub struct Table<'a> {
    /// The rows.
    pub comparison: &'a Comparison,
    /// The result of each row with the scenario's seed.
    pub results: &'a [RowResult],
    /// The spread of each row. It is empty until all are known.
    pub spreads: &'a [Spread],
    /// The language.
    pub language: Language,
}

/// One figure of one row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The value with the scenario's seed.
    pub value: String,
    /// Its range over the seeds, unless every seed gives that value.
    pub range: Option<String>,
    /// True if the value is an anomaly.
    pub is_anomaly: bool,
}

/// The parameters that set how much a protocol sends at once, unless they are durations.
const BATCHING: [&str; 4] = ["batch", "pipeline", "window", "visit"];
/// More diverged keys are only counted.
const LISTED_KEYS_MAX: u64 = 3;

impl Table<'_> {
    /// The figures that these runs can have.
    #[must_use]
    pub fn all_figures(&self) -> Vec<Figure> {
        let figures =
            Figure::ALL.into_iter().filter(|figure| self.has_costs() || !figure.needs_cost());
        figures.chain([Figure::Leaderless]).collect()
    }

    pub(crate) fn has_costs(&self) -> bool {
        self.comparison.rows[0].costs().is_some()
    }

    /// The figures that say something about these runs.
    #[must_use]
    pub fn main_figures(&self) -> Vec<Figure> {
        let is_disturbed = self
            .results
            .iter()
            .any(|result| !result.faults.is_empty() || result.report.has_timeouts);
        let is_shown = |figure: &Figure| {
            let is_known_in_each_region = |result: &RowResult| {
                (0..result.regions.len()).all(|region| figure.value(result, Some(region)).is_some())
            };
            match figure {
                Figure::WriteP50 | Figure::ReadP50 | Figure::StaleReads => {
                    self.has_requests_for(*figure)
                }
                Figure::WriteStall | Figure::ReadStall if is_disturbed => {
                    self.has_requests_for(*figure)
                }
                Figure::WriteP99 | Figure::ReadP99 => {
                    self.results.iter().any(is_known_in_each_region)
                }
                Figure::MessagesPerRequest
                | Figure::Throughput
                | Figure::BytesPerRequest
                | Figure::Load => self.has_costs(),
                _ => self.results.iter().any(|result| figure.is_anomaly_in(result)),
            }
        };
        Figure::ALL.into_iter().filter(is_shown).collect()
    }

    /// False for a figure of reads in a run without any, and likewise for writes.
    pub(crate) fn has_requests_for(&self, figure: Figure) -> bool {
        self.results.iter().map(|result| &result.report.total).any(|total| match figure {
            Figure::WriteP50 | Figure::WriteP99 | Figure::WriteStall => total.writes.requests > 0,
            Figure::ReadP50 | Figure::ReadP99 | Figure::ReadStall | Figure::StaleReads => {
                total.reads.requests > 0
            }
            _ => true,
        })
    }

    /// One figure of one row, for all clients or for the region with this index.
    #[must_use]
    pub fn cell(&self, row: usize, region: Option<usize>, figure: Figure) -> Cell {
        let language = self.language;
        let result = &self.results[row];
        let value = figure.value(result, region);
        let text = match (figure, value) {
            _ if region.is_some() && !Figure::BY_REGION.contains(&figure) => String::new(),
            (Figure::LeaderChanges | Figure::Leaderless, None) => "–".to_owned(),
            (_, None) => tr!(language, "unknown" as figure).to_owned(),
            (Figure::Load, Some(value)) if let Some(bottleneck) = result.bottleneck() => {
                format!("{} ({})", figure.format(value, language), bottleneck.describe(language))
            }
            (_, Some(Value::Number(0))) if figure.shows_zero_as_none() => {
                tr!(language, "none" as figure).to_owned()
            }
            (Figure::StaleReads, Some(Value::Number(count))) => {
                tr!(
                    language,
                    "{count} of {total}" as reads,
                    total = result.report.total.successful_reads
                )
            }
            (Figure::DivergedKeys, Some(Value::Number(1..=LISTED_KEYS_MAX))) => {
                let keys = result.report.diverged_keys.iter().flatten();
                Vec::from_iter(keys.map(|diverged| diverged.key.to_string())).join(" ")
            }
            (_, Some(value)) => figure.format(value, language),
        };
        Cell {
            value: text,
            range: self.range(row, region, figure),
            is_anomaly: figure.is_anomaly(value),
        }
    }

    fn range(&self, row: usize, region: Option<usize>, figure: Figure) -> Option<String> {
        let range = self.spread(row, region, figure)?;
        range.format(figure, self.language).or_else(|| {
            // The first seed may be one that the range omits.
            let format = |value| figure.format(value, self.language);
            let own = figure.value(&self.results[row], region).map(format);
            Some(format(range.min)).filter(|value| own.as_ref() != Some(value))
        })
    }

    /// The number of writes and of reads, on which a row's or a region's percentiles rest.
    #[must_use]
    pub fn request_counts(&self, row: usize, region: Option<usize>) -> String {
        let result = &self.results[row];
        let clients = region.map_or(&result.report.total, |index| &result.regions[index]);
        format!("{} / {}", clients.writes.requests, clients.reads.requests)
    }

    /// The row's leader at the first request, with its site.
    #[must_use]
    pub fn leader(&self, row: usize) -> Option<String> {
        let leader = self.results[row].leader()?;
        Some(match self.comparison.rows[row].sites().site_of(leader) {
            Some(site) => format!("{leader} ({site})"),
            None => leader.to_string(),
        })
    }

    /// What the row's protocol promises with its settings, unless a bug or a fault has voided it.
    #[must_use]
    pub fn promise(&self, row: usize) -> Option<Consistency> {
        let Setup { protocol, parameters, bugs, .. } = &self.comparison.rows[row].scenario.setup;
        let is_void = !bugs.is_empty() || self.results[row].lost_safety.is_some();
        if is_void { None } else { protocol.consistency(parameters) }
    }

    pub(crate) fn promise_text(&self, row: usize) -> String {
        let language = self.language;
        match (self.promise(row), self.results[row].lost_safety) {
            (Some(promise), _) => promise.label().as_str(language).to_owned(),
            (None, Some(caveat)) => {
                tr!(
                    language,
                    "no promise, because {reason}",
                    reason = caveat.text().render(language)
                )
            }
            (None, None) => tr!(language, "a bug voids its promise").to_owned(),
        }
    }

    /// The row's promise, which one clean run cannot show, and then its leader, its settings, the
    /// timeout that decides its recovery, and its transport.
    #[must_use]
    pub fn details(&self, row: usize) -> String {
        self.detail_parts(row).join(" · ")
    }

    pub(crate) fn detail_parts(&self, index: usize) -> Vec<String> {
        let language = self.language;
        let row = &self.comparison.rows[index];
        let result = &self.results[index];
        let Setup { protocol, parameters, nodes, network, .. } = &row.scenario.setup;
        let mut parts = vec![self.promise_text(index)];
        parts.extend(result.leader().map(|node| tr!(language, "leader {node}" as row)));
        parts.extend(row.settings.iter().cloned());
        if self.has_costs() {
            parts.extend(unstated_batching(row, language));
        }
        if let Some(bottleneck) = result.bottleneck() {
            parts.push(tr!(
                language,
                "busiest: {resource}",
                resource = bottleneck.describe(language)
            ));
        }
        parts.extend(
            protocol.main_timeout(parameters, (*nodes).into()).map(|text| text.render(language)),
        );
        match row.fit {
            TimeoutFit::Factor(1) => {}
            TimeoutFit::Factor(factor) => {
                parts.push(tr!(language, "{factor} × the default timeouts"));
            }
            TimeoutFit::TooShort => {
                parts.push(tr!(language, "the timeouts do not suit this network").to_owned());
            }
        }
        if self.shared(|row| self.results[row].client_timeout).is_none() {
            parts.push(tr!(
                language,
                "client timeout {time}",
                time = format_duration(result.client_timeout)
            ));
        }
        parts.push(transport_name(network.transport));
        parts
    }

    /// The row's figures that need costs, in one line.
    pub(crate) fn work_done(&self, row: usize) -> Option<String> {
        self.comparison.rows[row].costs()?;
        let figures = Figure::ALL.into_iter().filter(|figure| figure.needs_cost());
        let parts = figures.map(|figure| {
            let heading = figure.heading().as_str(self.language);
            [heading, tr!(self.language, ": "), &self.cell(row, None, figure).value].concat()
        });
        Some(Vec::from_iter(parts).join(" · "))
    }

    /// The value that every row has, if there is one.
    fn shared<T: PartialEq>(&self, of_row: impl Fn(usize) -> T) -> Option<T> {
        let first = of_row(0);
        (1..self.results.len()).all(|row| of_row(row) == first).then_some(first)
    }

    /// What all rows share. The rest is in their names and details.
    #[must_use]
    pub fn conditions(&self) -> String {
        self.condition_parts().join(" · ")
    }

    pub(crate) fn condition_parts(&self) -> Vec<String> {
        let language = self.language;
        let setup = |row: usize| &self.comparison.rows[row].scenario.setup;
        let mut parts = Vec::new();
        if let Some(count) = self.shared(|row| setup(row).nodes) {
            parts.push(tr!(language, "{count} node" | "{count} nodes"));
        }
        parts.push(self.requests());
        let row = &self.comparison.rows[0];
        if let Some(costs) = row.costs() {
            parts.push(readable_action(
                &Action::Cost(costs),
                setup(0).protocol.meta(),
                &row.sites(),
            ));
        }
        if let Some(timeout) = self.shared(|row| self.results[row].client_timeout) {
            parts.push(tr!(language, "client timeout {time}", time = format_duration(timeout)));
        }
        if let Some(seed) = self.shared(|row| setup(row).seed) {
            parts.push(format!("{} {seed}", tr!(language, "seed")));
        }
        if let Some(spread) = self.spreads.first().filter(|spread| spread.seeds > 1) {
            parts.push(tr!(language, "ranges over {count} seeds", count = spread.seeds));
        }
        parts
    }

    /// The rate and the mix of the last probe.
    fn requests(&self) -> String {
        let language = self.language;
        let (probe, _) = self.comparison.rows[0].last_probe();
        let percent = match probe.reads.per_mille() {
            per_mille if per_mille % 10 == 0 => (per_mille / 10).to_string(),
            per_mille => format!("{}.{}", per_mille / 10, per_mille % 10),
        };
        match probe.pace {
            Pace::Rate(count) => tr!(
                language,
                "{count} request a second, {percent}% reads"
                    | "{count} requests a second, {percent}% reads"
            ),
            Pace::Interval(interval) => tr!(
                language,
                "a request about every {interval} from each client, {percent}% reads",
                interval = format_duration(interval)
            ),
        }
    }

    /// The nodes that each fault hit in a row.
    #[must_use]
    pub fn faults(&self, row: usize) -> String {
        let faults = self.results[row].faults.iter();
        let faults = faults.map(|fault| {
            format!("{} {}", format_duration(fault.time), fault.describe(self.language))
        });
        Vec::from_iter(faults).join(tr!(self.language, "; "))
    }

    /// Each way in which a row failed or misled its clients, apart from stale reads.
    pub(crate) fn failures(&self, row: usize) -> Vec<(Figure, String)> {
        let language = self.language;
        let result = &self.results[row];
        let mut failures = Vec::new();
        for figure in Figure::ALL.into_iter().filter(|figure| figure.is_anomaly_in(result)) {
            let count = match figure.value(result, None) {
                Some(Value::Number(count)) => count,
                Some(Value::Never) | None => 0,
            };
            let failure = match figure {
                Figure::StaleReads => None,
                Figure::WriteStall | Figure::ReadStall if result.is_still_serving(figure) => None,
                Figure::WriteStall => Some(tr!(language, "writes never resume").to_owned()),
                Figure::ReadStall => Some(tr!(language, "reads never resume").to_owned()),
                _ => figure.failure(count, language),
            };
            failures.extend(failure.map(|failure| (figure, failure)));
        }
        failures
    }
}

/// The row's batching, which can matter more than its protocol, apart from what it states anyway.
fn unstated_batching(row: &Row, language: Language) -> Vec<String> {
    let Setup { protocol, parameters, .. } = &row.scenario.setup;
    let mut words = Vec::new();
    for (index, parameter) in protocol.meta().parameters.iter().enumerate() {
        if BATCHING.contains(&parameter.id) && parameter.unit == Unit::Count {
            words.push(format!("{}={}", parameter.id, parameters.get(index)));
        }
    }
    if words.is_empty() {
        return vec![tr!(language, "no batch setting").to_owned()];
    }
    words.retain(|word| !row.settings.contains(word) && !row.distinction.contains(word));
    words
}
