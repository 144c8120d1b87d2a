//! The diagrams: the epidemic curve, and the rumors at each node.

use quorate_core::diagrams::{
    DiagramRecord, DiagramSource, Figure, Header, Look, Panel, Plot, Tile,
};
use quorate_core::time::SECOND;
use quorate_core::{
    Axis, Chart, Origin, Role, Scale, Series, SortedMap, Stroke, Tick, Tone, phrase, tr,
};

use super::view::{INFECTIVE, REMOVED, SUSCEPTIBLE};
use crate::rumor::node::RumorMongering;

const RUMORS_MAX: usize = 3;

/// Describes the diagrams of rumor mongering.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    vec![curve(run), rumors(run)]
}

fn curve(run: &DiagramSource<'_>) -> Panel {
    let seconds = |tick: Tick| tick as f64 / SECOND as f64;
    // The counts are known only as far back as every node's record reaches.
    let oldest =
        run.nodes().filter_map(|it| run.record.roles(it).nth_back(DiagramRecord::QUEUE_LENGTH - 1));
    let start = oldest.map(|it| it.at).max().unwrap_or(0);
    let last_change =
        run.nodes().filter_map(|it| run.record.roles(it).next_back()).map(|it| it.at).max();
    let end = (last_change.unwrap_or(0) / SECOND + 1) * SECOND;
    let series = |(role, group): (&'static Role, usize)| {
        let mut changes: SortedMap<Tick, f64> =
            [(start, 0.0), (run.state.now.min(end), 0.0)].into_iter().collect();
        for node in run.nodes() {
            let mut before = 0.0;
            for change in run.record.roles(node) {
                let after = f64::from(change.role == Some(role));
                *changes.get_or_insert_with(change.at.max(start), || 0.0) += after - before;
                before = after;
            }
        }
        let mut count = 0.0;
        let points = changes.iter().flat_map(|(at, change)| {
            count += change;
            [(seconds(*at), count - change), (seconds(*at), count)]
        });
        Series {
            name: role.label.text(),
            origin: Origin::Measured,
            stroke: Stroke::Straight,
            group,
            points: points.skip(1).collect(),
        }
    };
    let axis =
        |label, unit, bounds| Axis { label, unit, scale: Scale::Linear, bounds: Some(bounds) };
    let title = phrase!("Epidemic curve", "传播曲线");
    let chart = Chart {
        title: title.text(),
        x_axis: axis(phrase!("Time", "时间"), "s", (seconds(start), seconds(end))),
        y_axis: axis(phrase!("Nodes", "节点数"), "", (0.0, run.state.processes.len() as f64)),
        series: [(&INFECTIVE, 0), (&SUSCEPTIBLE, 4), (&REMOVED, 2)].map(series).into(),
    };
    let plot = Plot { chart, threshold: None, events: None, bands: Vec::new() };
    Panel::new("curve", run.word(title), Figure::Plot(Box::new(plot))).note(tr!(
        run,
        "Only infective nodes spread a rumor.",
        "只有处于传播状态的节点才转发更新。"
    ))
}

fn rumors(run: &DiagramSource<'_>) -> Panel {
    let cluster = run.cluster::<RumorMongering>();
    let recent = run
        .nodes()
        .filter_map(|it| cluster.durable(it))
        .flat_map(|it| it.rumors.iter().rev().take(RUMORS_MAX));
    let recent: SortedMap<_, _> = recent.map(|it| (it.update.version(), it.update)).collect();
    let updates: Vec<_> = recent.values().skip(recent.len().saturating_sub(RUMORS_MAX)).collect();
    let columns = updates.iter().map(|it| {
        Header::new(format!("{}.{}", it.id.client, it.id.sequence), it.operation().to_string())
    });
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        let id = updates[column].id;
        let hot = cluster
            .volatile(node)
            .and_then(|it| it.hot_rumors.iter().find(|it| it.update.id == id));
        if let Some(counter) = hot.map(|it| it.counter) {
            Tile::new(Look::Solid(Tone::Leader), run.word(INFECTIVE.label)).note(tr!(
                run,
                "counter {counter}",
                "计数器 {counter}"
            ))
        } else if cluster.durable(node).is_some_and(|disk| disk.contains(id)) {
            Tile::new(Look::Solid(Tone::Success), run.word(REMOVED.label))
        } else {
            Tile::new(Look::Empty, run.word(SUSCEPTIBLE.label))
        }
    });
    Panel::new("rumors", tr!(run, "Latest rumors", "最近的更新"), Figure::Matrix(matrix))
}
