//! Data for visualizing rumor spreading. This module computes the measured and predicted fractions
//! of nodes in each compartment (susceptible, infective, removed) over time. It also traces the
//! rumor's path to a node.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Arrival, Axis, Chart, Compartment, Epidemic, Fractions, NodeId, Origin, Phrase, Propagation,
    Ratio, Scale, Series, SharedVec, Stroke, Tick, Trajectory, Transmission,
};
use quorate_simulator::{Action, Branch, Setup, World};

/// The rumor's path to a node, and that node's outgoing transmissions.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct PropagationTrace {
    /// The hops by which the rumor reached this node. Empty if the node has not received the rumor.
    pub path: Vec<Arrival>,
    /// The node's transmissions. Each has a flag that is true if the receiver first learned the
    /// rumor from this node. The flag is `None` while the receiver is uninformed.
    pub sends: Vec<(Transmission, Option<bool>)>,
}

impl PropagationTrace {
    /// Traces the rumor to and from a node.
    #[must_use]
    pub fn new(propagation: &dyn Propagation, node: NodeId) -> Self {
        let mut informed: Vec<Option<Arrival>> = Vec::new();
        for arrival in propagation.arrivals().iter() {
            let index = arrival.node.index();
            if informed.len() <= index {
                informed.resize(index + 1, None);
            }
            informed[index] = informed[index].or(Some(*arrival));
        }
        let informed = |node: NodeId| informed.get(node.index()).copied().flatten();
        let mut path = Vec::new();
        let mut next = informed(node);
        while let Some(arrival) = next.filter(|_| path.len() <= propagation.arrivals().len()) {
            path.push(arrival);
            next = arrival.from.and_then(informed);
        }
        path.reverse();
        let transmissions = propagation.transmissions().into_iter().flat_map(SharedVec::iter);
        let own_transmissions = transmissions.filter(|transmission| transmission.from == node);
        let sends = own_transmissions.map(|transmission| {
            let first = informed(transmission.to).map(|arrival| arrival.from == Some(node));
            (*transmission, first)
        });
        Self { path, sends: sends.collect() }
    }
}

/// The prediction starts once this fraction of nodes is informed. Before that, randomness dominates
/// the timing.
const PREDICTION_START_FRACTION: f64 = 0.01;
/// The time axis ends at a multiple of this duration.
const TIME_AXIS_STEP: Tick = 500 * MILLISECOND;

/// The measured and predicted fractions of nodes in each compartment over the course of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct SpreadCurves {
    /// The end of the time axis.
    pub end: Tick,
    /// The predicted fraction of nodes that are never informed.
    pub residue: Option<f64>,
    measured: Vec<(Tick, Fractions)>,
    predicted: Option<(Tick, Trajectory)>,
}

impl SpreadCurves {
    /// Collects the measured fractions from a timeline branch. A prediction is included only for a
    /// fault-free run.
    #[must_use]
    pub fn new(world: &World, branch: &Branch) -> Self {
        let epidemic = world.setup().protocol.epidemic();
        let measured: Vec<(Tick, Fractions)> = branch
            .samples()
            .iter()
            .filter_map(|sample| Some((sample.tick, fractions(&sample.metrics, epidemic?)?)))
            .collect();
        let predicted =
            if is_fault_free(world.setup(), branch) { prediction(world, &measured) } else { None };

        // The time axis covers both the run and the prediction.
        let mut end = branch.frontier().tick.max(1);
        let mut residue = None;
        if let Some((begin, trajectory)) = &predicted {
            end = end.max(begin + trajectory.step * trajectory.fractions.len() as Tick);
            residue = trajectory.fractions.last().map(|[susceptible, ..]| *susceptible);
        }
        Self { end: end.div_ceil(TIME_AXIS_STEP) * TIME_AXIS_STEP, residue, measured, predicted }
    }

    /// Builds a chart with time in milliseconds. The measured series come first, followed by the
    /// predicted ones, if any.
    #[must_use]
    pub fn chart(&self, names: [&'static Phrase<0>; 3], labels: [&'static Phrase<0>; 2]) -> Chart {
        let milliseconds = |tick: Tick| tick as f64 / MILLISECOND as f64;
        let [time, fraction] = labels;
        let axis = |label, unit, end| {
            let bounds = Some((0.0, end));
            Axis { label, unit, scale: Scale::Linear, bounds }
        };
        let series = |index: usize, origin, points: Vec<(f64, f64)>| Series {
            name: names[index].text(),
            origin,
            stroke: Stroke::Straight,
            group: index,
            points,
        };
        let compartments = 0..Compartment::ALL.len();
        let measured = compartments.clone().map(|index| {
            let points = self
                .measured
                .iter()
                .map(|(at, fractions)| (milliseconds(*at), 100.0 * fractions[index]));
            series(index, Origin::Measured, points.collect())
        });
        let predicted = self.predicted.iter().flat_map(|(begin, trajectory)| {
            compartments.clone().map(move |index| {
                let steps = trajectory.fractions.iter().zip(1..);
                let at = |step: Tick| milliseconds(begin + step * trajectory.step);
                let points = steps.map(|(fractions, step)| (at(step), 100.0 * fractions[index]));
                series(index, Origin::Formula, points.collect())
            })
        });
        Chart {
            title: fraction.text(),
            x_axis: axis(time, "ms", milliseconds(self.end)),
            y_axis: axis(fraction, "%", 100.0),
            series: measured.chain(predicted).collect(),
        }
    }
}

/// True for a run with a reliable network, no bugs, and no actions other than requests.
fn is_fault_free(setup: &Setup, branch: &Branch) -> bool {
    setup.network.loss == Ratio::ZERO
        && setup.network.duplication == Ratio::ZERO
        && setup.bugs.is_empty()
        && branch
            .actions()
            .iter()
            .all(|scheduled| matches!(scheduled.action, Action::Request { .. }))
}

/// The predicted trajectory and its start time. It starts from the first informed node, until the
/// measurements offer a better starting point.
fn prediction(world: &World, measured: &[(Tick, Fractions)]) -> Option<(Tick, Trajectory)> {
    let setup = world.setup();
    let epidemic = setup.protocol.epidemic()?;
    let first_arrival = world.monitor()?.propagation()?.arrivals().get(0)?.at;
    let (min_delay, max_delay) = setup.network.delay;
    let mean_delay = (min_delay + max_delay) / 2;
    let predict_from = |start| (epidemic.predict)(&setup.parameters, mean_delay, start);

    let one_node = 1.0 / world.processes().len().max(1) as f64;
    let initial = predict_from([1.0 - one_node, one_node, 0.0])?;
    let restarted = restart_prediction(measured, first_arrival, &initial, &predict_from);
    Some(restarted.unwrap_or((first_arrival, initial)))
}

/// Restarts the prediction from the measured state once enough nodes are informed. The state is
/// sampled at the end of the round that reaches the threshold, because messages are still in flight
/// during a round.
fn restart_prediction(
    measured: &[(Tick, Fractions)],
    first_arrival: Tick,
    initial_prediction: &Trajectory,
    trajectory: &dyn Fn(Fractions) -> Option<Trajectory>,
) -> Option<(Tick, Trajectory)> {
    let samples = measured.iter().filter(|(tick, _)| *tick >= first_arrival);
    let (informed, _) =
        samples.clone().find(|(_, fractions)| 1.0 - fractions[0] >= PREDICTION_START_FRACTION)?;
    let start = (informed / initial_prediction.step + 1) * initial_prediction.step;
    let (_, fractions) = samples.take_while(|(tick, _)| *tick < start).last()?;
    let is_known = measured.last().is_some_and(|(tick, _)| *tick >= start);
    is_known.then(|| Some((start, trajectory(*fractions)?))).flatten()
}

/// Extracts each compartment's fraction from the protocol's metrics.
fn fractions(metrics: &[Ratio], epidemic: &Epidemic) -> Option<Fractions> {
    let metric = |position: usize| {
        let Ratio { numerator, denominator } = *metrics.get(position)?;
        Some(numerator as f64 / denominator.max(1) as f64)
    };
    let [susceptible, infective] = epidemic.metrics;
    let (susceptible, infective) = (metric(susceptible)?, metric(infective)?);
    Some([susceptible, infective, (1.0 - susceptible - infective).max(0.0)])
}

/// Returns the number of nodes in each compartment, or `None` for a non-epidemic protocol. This
/// runs in constant time because the protocol maintains the counts.
#[must_use]
pub fn compartments(world: &World) -> Option<[usize; Compartment::ALL.len()]> {
    let fractions = fractions(&world.measure(), world.setup().protocol.epidemic()?)?;
    let nodes = world.processes().len() as f64;
    Some(fractions.map(|fraction| (fraction * nodes).round() as usize))
}
