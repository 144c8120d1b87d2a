//! The diagrams: the epidemic curve, the rumors at each node, and one contact.

use std::rc::Rc;

use quorate_core::diagrams::{
    DiagramSource, Fate, Figure, Header, Look, Note, Panel, PanelPriority, Plot, Tile, Transit,
};
use quorate_core::status::ProtocolStatus;
use quorate_core::time::SECOND;
use quorate_core::{
    Axis, Chart, Compartment, NodeId, Origin, Role, RuleFired, Scale, Series, SortedMap, SortedSet,
    Stroke, Tick, Tone, phrase, tr,
};

use super::rules;
use super::view::{INFECTIVE, REMOVED, SUSCEPTIBLE};
use crate::rumor::message::Message;
use crate::rumor::node::RumorMongering;
use crate::rumor::settings::Settings;

const RUMORS_MAX: usize = 3;
/// The state that each curve counts, the role that has the paper's name for it, and its tint.
static CURVES: [(Compartment, &Role, usize); 3] = [
    (Compartment::Infective, &INFECTIVE, 0),
    (Compartment::Susceptible, &SUSCEPTIBLE, 4),
    (Compartment::Removed, &REMOVED, 2),
];

/// Remembers the outcome of each contact.
pub(crate) fn note(fired: &RuleFired) -> Option<Note> {
    let is_outcome = fired.is(&rules::LEARNS)
        || fired.is(&rules::WAS_NEEDED)
        || fired.is(&rules::WAS_KNOWN)
        || fired.is(&rules::LOSES_INTEREST);
    is_outcome.then(|| Rc::new(()) as Note)
}

/// Describes the diagrams of rumor mongering.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    [curve(run), rumors(run)].into_iter().chain(contact(run)).collect()
}

/// The cluster view's name for a state.
fn name(run: &DiagramSource<'_>, compartment: Compartment) -> &'static str {
    match compartment {
        Compartment::Susceptible => tr!(run, "has not heard"),
        Compartment::Infective => tr!(run, "spreading"),
        Compartment::Removed => tr!(run, "has it, stopped"),
    }
}

/// The times at which each site that has the latest rumor received it and stopped spreading it.
fn infections(run: &DiagramSource<'_>) -> Vec<(Tick, Option<Tick>)> {
    let Some(propagation) = run.propagation else { return Vec::new() };
    let infection = |node| {
        let start = propagation.arrivals().iter().find(|it| it.node == node)?.at;
        match propagation.compartment(node) {
            Compartment::Susceptible => None,
            Compartment::Infective => Some((start, None)),
            Compartment::Removed => Some((start, Some(stop_time(run, node, start)))),
        }
    };
    run.nodes().filter_map(infection).collect()
}

/// The time at which a site stopped spreading the rumor that it received at `start`.
fn stop_time(run: &DiagramSource<'_>, node: NodeId, start: Tick) -> Tick {
    let mut changes = run.record.roles(node);
    if let Some(change) = changes.find(|it| it.at > start && it.role != Some(&INFECTIVE)) {
        return change.at;
    }
    // The role has not changed, because the site still spreads an older rumor.
    let stop = run.latest(&|step| step.node == node && step.fired.is(&rules::LOSES_INTEREST));
    stop.map_or(start, |step| step.at.max(start))
}

/// The spread of the latest rumor, which is also what the cluster view and the narration follow.
fn curve(run: &DiagramSource<'_>) -> Panel {
    let seconds = |tick: Tick| tick as f64 / SECOND as f64;
    let (infections, total) = (infections(run), run.state.processes.len());
    let changes = infections.iter().flat_map(|(start, stop)| stop.iter().chain([start])).copied();
    let start = changes.clone().min().unwrap_or(0) / SECOND * SECOND;
    let end = (changes.clone().max().unwrap_or(0) / SECOND + 1) * SECOND;
    let now = if run.time.has_reached(end) { end } else { run.time.now() };
    let times: SortedSet<Tick> = changes.chain([start, now]).collect();
    let count = |compartment, at: Tick| {
        let reached = infections.iter().filter(|it| it.0 <= at).count();
        let stopped = infections.iter().filter(|it| it.1.is_some_and(|stop| stop <= at)).count();
        match compartment {
            Compartment::Susceptible => total - reached,
            Compartment::Infective => reached - stopped,
            Compartment::Removed => stopped,
        }
    };
    let series = CURVES.map(|(compartment, role, group)| {
        let steps = times.iter().flat_map(|&at| {
            [at.saturating_sub(1), at].map(|it| (seconds(at), count(compartment, it) as f64))
        });
        Series {
            name: role.label.text(),
            origin: Origin::Measured,
            stroke: Stroke::Straight,
            group,
            points: steps.skip(1).collect(),
        }
    });
    let axis =
        |label, unit, bounds| Axis { label, unit, scale: Scale::Linear, bounds: Some(bounds) };
    let title = phrase!("Epidemic curve");
    let chart = Chart {
        title: title.text(),
        x_axis: axis(phrase!("Time"), "s", (seconds(start), seconds(end))),
        y_axis: axis(phrase!("Nodes"), "", (0.0, total as f64)),
        series: series.into(),
    };
    let series_names = CURVES.map(|(compartment, role, _)| {
        tr!(
            run,
            "{label} ({detail})",
            label = name(run, compartment),
            detail = run.word(role.label)
        )
    });
    let plot = Plot {
        series_names: series_names.into(),
        compartments: CURVES.map(|it| it.0).into(),
        ..Plot::new(chart)
    };
    let panel = Panel::new("curve", run.word(title), Figure::Plot(Box::new(plot)))
        .priority(PanelPriority::Main);
    let Some(ProtocolStatus::Dissemination(status)) = (run.status)() else { return panel };
    let Some(latest) = status.latest else { return panel };
    let verdict = tr!(
        run,
        "{count} of {total} running nodes reached, {infective} still spreading",
        count = latest.holders,
        total = status.members,
        infective = count(Compartment::Infective, now)
    );
    panel.verdict(Tone::Neutral, verdict)
}

/// The contact that the selected or first site is making, or else its latest one.
fn contact(run: &DiagramSource<'_>) -> Option<Panel> {
    let node = run.selected.unwrap_or(NodeId::new(0));
    let pulls = Settings::of(run.cluster::<RumorMongering>().parameters_of(node)).mode.pulls();
    // A site that pulls also sends rumors in response to its peers' contacts.
    let is_opening = |(transit, message): &(&Transit, &Message)| {
        transit.from == node
            && matches!((message, pulls), (Message::Pull, true) | (Message::Rumor(_), false))
    };
    let is_response = |(transit, message): &(&Transit, &Message)| {
        transit.to == node
            && matches!(
                (message, pulls),
                (Message::Rumor(_), true) | (Message::Feedback { .. }, false)
            )
    };
    let current = match run.messages_in_flight().find(is_opening) {
        Some((opening, _)) => Some(opening.to),
        None => run.messages_in_flight().find(is_response).map(|(response, _)| response.from),
    };
    let messages = run.messages::<Message>();
    let first = messages.iter().copied().rfind(is_opening).map(|(transit, _)| transit);
    let partner = first.map(|transit| transit.to).or(current)?;
    let start = first.map_or(0, |transit| transit.sent_at);
    let related = messages.iter().filter(|(transit, message)| {
        let link = if matches!(message, Message::Feedback { .. }) {
            (transit.to, transit.from)
        } else {
            (transit.from, transit.to)
        };
        transit.sent_at >= start && (link == (node, partner) || pulls && link == (partner, node))
    });
    let related: Vec<_> = related.map(|&(transit, _)| transit).collect();
    let outcome = run.latest(&|step| {
        let stops = step.node == node && step.at > start && step.fired.is(&rules::LOSES_INTEREST);
        stops || related.iter().any(|transit| transit.fate == Fate::Delivered(step.event))
    });
    let lanes = run.lanes(vec![(node, String::new()), (partner, String::new())], &related, &[]);
    Some(
        Panel::new("contact", tr!(run, "{node} contacts {partner}"), lanes)
            .narrating(run, outcome)
            .past_unless(current == Some(partner)),
    )
}

fn rumors(run: &DiagramSource<'_>) -> Panel {
    let cluster = run.cluster::<RumorMongering>();
    let disks = run.nodes().filter_map(|node| cluster.durable(node));
    let known = disks.flat_map(|disk| disk.rumors.iter());
    let known: SortedMap<_, _> =
        known.map(|rumor| (rumor.update.version(), rumor.update)).collect();
    let omitted_columns = known.len().saturating_sub(RUMORS_MAX);
    let updates: Vec<_> = known.values().skip(omitted_columns).collect();
    let columns = updates.iter().map(|update| {
        Header::new(
            format!("{}.{}", update.id.client, update.id.sequence),
            update.operation().to_string(),
        )
    });
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        let id = updates[column].id;
        let hot = cluster
            .volatile(node)
            .and_then(|site| site.hot_rumors.iter().find(|rumor| rumor.update.id == id));
        let tile = |look, compartment| Tile {
            compartment: Some(compartment),
            ..Tile::new(look, name(run, compartment))
        };
        if let Some(counter) = hot.map(|rumor| rumor.counter) {
            tile(Look::Solid(INFECTIVE.tone), Compartment::Infective)
                .note(tr!(run, "counter {counter}"))
        } else if cluster.durable(node).is_some_and(|disk| disk.contains(id)) {
            tile(Look::Solid(REMOVED.tone), Compartment::Removed)
        } else {
            tile(Look::Empty, Compartment::Susceptible)
        }
    });
    matrix.omitted_columns = omitted_columns;
    Panel::new("rumors", tr!(run, "Latest rumors").to_owned(), Figure::Matrix(matrix))
}
