//! The JSON form of a comparison. Times are in microseconds, and an unknown figure is `null`.

use quorate_comparison::{
    Bottleneck, CurveTable, Fault, Figure, Knee, Limit, Spread, Table, Value,
};
use quorate_core::{Consistency, NodeId, Tick, Unit};
use quorate_scenario::{LinkUse, end_time, transport_name, usable_link};
use quorate_simulator::Setup;
use serde::{Serialize, Serializer};

use crate::command::Out;
use crate::command::by_property::ByProperty;
use crate::search::report::is_false;
use crate::verdict::clients::Clients;

/// In place of a region, selects the figure of all clients together.
const ALL_CLIENTS: Option<usize> = None;

#[derive(Serialize)]
struct CurveReport<'a> {
    variable: &'a str,
    link: Option<String>,
    points: Vec<PointReport<'a>>,
    /// One for each row.
    knees: Vec<Option<KneeReport>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

#[derive(Serialize)]
struct KneeReport {
    throughput: u64,
    limit: &'static str,
    node: Option<String>,
}

impl From<Knee> for KneeReport {
    fn from(Knee { throughput, limit }: Knee) -> Self {
        match limit {
            Limit::Resource(Bottleneck { node, resource, .. }) => {
                Self { throughput, limit: resource.id(), node: Some(node.to_string()) }
            }
            Limit::Window => Self { throughput, limit: "window", node: None },
        }
    }
}

#[derive(Serialize)]
struct PointReport<'a> {
    value: &'a str,
    link: Option<String>,
    #[serde(flatten)]
    comparison: Report,
}

#[derive(Serialize)]
struct Report {
    seed: u64,
    seeds: u64,
    time: Tick,
    rows: Vec<RowReport>,
}

#[derive(Serialize)]
struct RowReport {
    protocol: &'static str,
    name: String,
    link: Option<String>,
    promise: Option<&'static str>,
    transport: String,
    /// In milliseconds, as in a script.
    timeouts: ByProperty<u32>,
    /// `None` if the timeouts do not suit the network.
    timeout_factor: Option<u32>,
    client_timeout: Tick,
    leader: Option<String>,
    faults: Vec<FaultReport>,
    violations: Vec<&'static str>,
    figures: ByProperty<Option<Reading>>,
    #[serde(serialize_with = "by_name")]
    sites: Vec<(String, ByProperty<Option<Reading>>)>,
    /// Only a run with costs has one.
    bottleneck: Option<BottleneckReport>,
    clients: Clients,
    leaderless: Option<Reading>,
    spread: ByProperty<Option<RangeReport>>,
    #[serde(skip_serializing_if = "is_false")]
    unfinished: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

#[derive(Serialize)]
struct BottleneckReport {
    node: String,
    resource: &'static str,
}

impl From<Bottleneck> for BottleneckReport {
    fn from(bottleneck: Bottleneck) -> Self {
        Self { node: bottleneck.node.to_string(), resource: bottleneck.resource.id() }
    }
}

#[derive(Serialize)]
struct FaultReport {
    time: Tick,
    action: String,
    nodes: Vec<String>,
}

impl From<&Fault> for FaultReport {
    fn from(fault: &Fault) -> Self {
        let nodes = fault.nodes.iter().map(NodeId::to_string).collect();
        Self { time: fault.time, action: fault.action.clone(), nodes }
    }
}

#[derive(Serialize)]
struct RangeReport {
    min: Reading,
    median: Reading,
    max: Reading,
}

/// A value of a figure: a number, or `"never"`.
struct Reading(Figure, Value);

impl Serialize for Reading {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Self(_, Value::Never) => serializer.serialize_str("never"),
            Self(figure, Value::Number(tenths)) if figure.has_decimal() => {
                serializer.serialize_f64(tenths as f64 / 10.0)
            }
            Self(_, Value::Number(number)) => serializer.serialize_u64(number),
        }
    }
}

fn by_name<S: Serializer, T: Serialize>(
    entries: &[(String, T)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(entries.iter().map(|(name, value)| (name, value)))
}

pub(super) fn print(table: &CurveTable<'_>, out: &mut Out) {
    let source = &table.curve.source;
    let Some(variable) = source.variables.first() else {
        return out.json(&report(&table.point(0)));
    };
    let points = table.points().enumerate().map(|(index, point)| PointReport {
        value: &variable.values[index],
        link: usable_link(&source.points[index], LinkUse::Replay).ok(),
        comparison: report(&point),
    });
    out.json(&CurveReport {
        variable: &variable.name,
        link: source.link().ok(),
        points: points.collect(),
        knees: (0..table.curve.width()).map(|row| table.knee(row).map(KneeReport::from)).collect(),
        warnings: table.warnings(),
    });
}

fn report(table: &Table<'_>) -> Report {
    let scenario = table.comparison.scenario();
    Report {
        seed: scenario.setup.seed,
        seeds: table.spreads.iter().map(|spread| spread.seeds).min().unwrap_or(1),
        time: end_time(scenario).tick,
        rows: (0..table.results.len()).map(|index| row_report(table, index)).collect(),
    }
}

fn row_report(table: &Table<'_>, index: usize) -> RowReport {
    let row = &table.comparison.rows[index];
    let result = &table.results[index];
    let setup = &row.scenario.setup;
    let reading = |figure: Figure, region| Some(Reading(figure, figure.value(result, region)?));
    let readings = |figures: &[Figure], region| {
        ByProperty(figures.iter().map(|figure| (figure.id(), reading(*figure, region))).collect())
    };
    let sites = row.sites_with_clients().into_iter();
    RowReport {
        protocol: setup.protocol.meta().id,
        name: row.name(table.language),
        link: row.link(None),
        promise: table.promise(index).map(Consistency::id),
        transport: transport_name(setup.network.transport),
        timeouts: timeouts(setup),
        timeout_factor: row.fit.factor(),
        client_timeout: result.client_timeout,
        leader: result.leader().map(|leader| leader.to_string()),
        faults: result.faults.iter().map(FaultReport::from).collect(),
        violations: result.violations.iter().map(|violation| violation.property).collect(),
        figures: readings(&Figure::ALL, ALL_CLIENTS),
        sites: sites
            .map(|site| (site.name, readings(&Figure::BY_REGION, Some(site.index))))
            .collect(),
        bottleneck: result.bottleneck().map(BottleneckReport::from),
        clients: Clients::from(&result.report),
        leaderless: reading(Figure::Leaderless, ALL_CLIENTS),
        spread: ranges(&table.spreads[index]),
        unfinished: !result.is_finished,
        warnings: table.warnings(index),
    }
}

/// The protocol's parameters that are times.
fn timeouts(setup: &Setup) -> ByProperty<u32> {
    let parameters = setup.protocol.meta().parameters.iter().enumerate();
    let times = parameters.filter(|(_, parameter)| parameter.unit == Unit::Milliseconds);
    ByProperty(times.map(|(index, time)| (time.id, setup.parameters.get(index))).collect())
}

/// The range of each figure over the seeds.
fn ranges(spread: &Spread) -> ByProperty<Option<RangeReport>> {
    let ranges = Figure::ALL.into_iter().chain(Figure::SECONDARY).map(|figure| {
        let range = spread.range(figure, ALL_CLIENTS).map(|range| RangeReport {
            min: Reading(figure, range.min),
            median: Reading(figure, range.median),
            max: Reading(figure, range.max),
        });
        (figure.id(), range)
    });
    ByProperty(ranges.collect())
}
