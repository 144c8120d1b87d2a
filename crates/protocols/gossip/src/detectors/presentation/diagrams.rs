//! The diagrams: one node's suspicion of a member over time, and every node's verdicts.

use std::rc::Rc;

use quorate_core::diagrams::{
    Band, DiagramRecord, DiagramSource, Figure, Header, Look, Note, Panel, Plot, Span, Tile,
};
use quorate_core::text::format_decimal;
use quorate_core::time::SECOND;
use quorate_core::{
    Axis, Chart, NodeId, Origin, Parameters, RuleFired, Scale, Series, SortedMap, Status, Stroke,
    Tick, Tone, phrase, tr,
};

use super::{rules, texts};
use crate::detectors::accrual::Distribution;
use crate::detectors::member::Detector;
use crate::detectors::node::Heartbeats;
use crate::detectors::settings::Settings;

/// The number of points along the whole φ curve.
const RESOLUTION: Tick = 120;

/// A node's knowledge of one member after a step.
#[derive(Clone, Copy)]
struct Sample {
    silence: Tick,
    intervals: Option<Distribution>,
    is_suspected: [bool; Detector::ALL.len()],
}

/// A sample, and the period until the next one.
type Period = (Tick, Tick, Sample);

/// Remembers the inputs of φ and the verdicts whenever they may have changed.
pub(crate) fn note(node: &Heartbeats, fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
    if fired.is(&rules::GOSSIPS) || fired.is(&rules::TAKES_IN) || fired.is(&rules::STAYS_FAILED) {
        return None;
    }
    let settings = Settings::of(parameters);
    let samples = node.members.iter().map(|(id, member)| {
        let sample = Sample {
            silence: member.silence(node.pause_detector.last_step_at),
            intervals: settings.intervals(&member.window),
            is_suspected: Detector::ALL.map(|detector| member.is_suspected_by(detector)),
        };
        (*id, sample)
    });
    Some(Rc::new(samples.collect::<SortedMap<_, _>>()))
}

/// Describes the diagrams of the failure detectors.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    suspicion(run).into_iter().chain([verdicts(run)]).collect()
}

fn seconds(tick: Tick) -> f64 {
    tick as f64 / SECOND as f64
}

/// The recorded periods since the node last started.
fn periods(run: &DiagramSource<'_>, node: NodeId, member: NodeId) -> Vec<Period> {
    let steps = run.steps.iter().filter(|step| step.node == node);
    let oldest = steps
        .clone()
        .filter(|it| it.fired.is(&rules::HEARS))
        .nth_back(DiagramRecord::QUEUE_LENGTH - 1);
    let crash = run.record.roles(node).rfind(|it| it.status == Status::Crashed);
    let start = oldest.map(|it| it.at).max(crash.map(|it| it.at));
    let steps = steps.filter(|step| Some(step.at) >= start);
    let ends = steps.clone().skip(1).map(|step| step.at).chain([run.state.now]);
    let periods = steps.zip(ends).filter_map(|(step, end)| {
        Some((step.at, end, *step.note.downcast_ref::<SortedMap<NodeId, Sample>>()?.get(&member)?))
    });
    periods.collect()
}

/// Follows the selected member or else one that is down or has been declared failed.
fn suspicion(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<Heartbeats>();
    let node =
        run.nodes().find(|it| cluster.status(*it) == Status::Up && Some(*it) != run.selected)?;
    let members = cluster.volatile(node)?.members.iter();
    let notable =
        members.min_by_key(|(id, it)| (cluster.status(*id) == Status::Up, !it.has_failed));
    let member = run.selected.or(notable.map(|it| it.0))?;
    let periods = periods(run, node, member);
    let start = periods.first()?.0;
    let end = run.state.now.max(start + SECOND);
    let settings = Settings::of(cluster.parameters_of(node));
    let threshold = settings.threshold;
    let top = f64::from(threshold) * 1.25;
    let mut points = Vec::new();
    let mut phi = None;
    for (from, to, sample) in &periods {
        let Some(intervals) = sample.intervals else { continue };
        let count = (to - from) / ((end - start) / RESOLUTION) + 1;
        for elapsed in (0..=count).map(|index| (to - from) * index / count) {
            let value =
                *phi.insert(settings.model.phi(sample.silence + elapsed, intervals).max(0.0));
            points.push((seconds(from + elapsed), value.min(top)));
        }
    }
    let name = phrase!("φ, the suspicion level", "怀疑程度 φ");
    let axis =
        |label, unit, bounds| Axis { label, unit, scale: Scale::Linear, bounds: Some(bounds) };
    let chart = Chart {
        title: name.text(),
        x_axis: axis(phrase!("Time", "时间"), "s", (seconds(start), seconds(end))),
        y_axis: axis(name, "", (0.0, top)),
        series: vec![Series {
            name: name.text(),
            origin: Origin::Measured,
            stroke: Stroke::Straight,
            group: 0,
            points,
        }],
    };
    let heartbeats = periods.iter().filter(|it| it.2.silence == 0).map(|it| it.0).collect();
    let detectors = Detector::ALL.into_iter().enumerate();
    let detectors = detectors
        .filter(|it| [Detector::Fixed, Detector::Accrual, settings.detector].contains(&it.1));
    let plot = Plot {
        chart,
        threshold: Some((
            threshold.into(),
            tr!(run, "Threshold: φ = {threshold}", "阈值：φ = {threshold}"),
        )),
        events: Some((
            tr!(run, "{member}'s heartbeats reaching {node}", "{node} 收到的 {member} 的心跳"),
            heartbeats,
        )),
        bands: detectors.map(|(index, detector)| band(run, &periods, index, detector)).collect(),
    };
    let note = match phi.map(|phi| (phi > top, format_decimal(phi, 1))) {
        Some((true, _)) => tr!(run, "φ is off the scale.", "φ 已超出量程。"),
        Some((false, phi)) => {
            tr!(run, "φ = {phi}. It rises during silence.", "φ = {phi}，收不到心跳时上升。")
        }
        None => tr!(run, "φ needs more heartbeats.", "心跳样本不足，尚无 φ。"),
    };
    let title = tr!(run, "{node}'s suspicion of {member}", "{node} 对 {member} 的怀疑");
    Some(Panel::new("suspicion", title, Figure::Plot(Box::new(plot))).note(note))
}

fn band(run: &DiagramSource<'_>, periods: &[Period], index: usize, detector: Detector) -> Band {
    let runs = periods.chunk_by(|one, other| {
        one.1 == other.0 && one.2.is_suspected[index] == other.2.is_suspected[index]
    });
    let spans = runs.map(|same| {
        let tile = if same[0].2.is_suspected[index] {
            Tile::new(Look::Pending(Tone::Rejection), run.word(&texts::STATE_SUSPECTED))
        } else {
            Tile::new(Look::Solid(Tone::Success), run.word(&texts::ALIVE))
        };
        Span { from: same[0].0, to: same[same.len() - 1].1, tile }
    });
    Band {
        id: Detector::CHOICES[index].id.to_owned(),
        name: run.word(texts::detector(detector)),
        spans: spans.collect(),
    }
}

fn verdicts(run: &DiagramSource<'_>) -> Panel {
    let columns = run.nodes().map(|member| Header {
        text: tr!(run, "about {member}", "关于 {member}"),
        ..Header::of(member)
    });
    let matrix = run.node_matrix(columns.collect(), &|node, column| {
        let member = NodeId::new(column as u16);
        let Some(state) = run.cluster::<Heartbeats>().volatile(node) else {
            return Tile::new(Look::Empty, "");
        };
        let (look, text, symbol) = match state.members.get(&member) {
            None if member != node => return Tile::new(Look::Empty, ""),
            Some(it) if it.has_failed => (Look::Solid(Tone::Rejection), &texts::STATE_FAILED, "×"),
            Some(it) if it.suspicions.iter().any(Option::is_some) => {
                (Look::Pending(Tone::Request), &texts::STATE_SUSPECTED, "?")
            }
            _ => (Look::Quiet, &texts::ALIVE, "✓"),
        };
        Tile::new(look, run.word(text)).symbol(symbol)
    });
    Panel::new("verdicts", tr!(run, "Verdicts", "判定结果"), Figure::Matrix(matrix)).note(tr!(
        run,
        "Select a node to plot the suspicion of it.",
        "选中节点即可查看对它的怀疑曲线。"
    ))
}
