//! The one fact that free play shows beside each node.

use quorate_core::status::Opinion;
use quorate_core::{
    Compartment, Fact, Meter, NodeId, NodeView, Position, RequestId, Tone, Value, tr,
};

use crate::cluster::cell_row::{CellVisual, cell_class, has_log};
use crate::cluster::emphasis::holds_request;
use crate::cluster::node::NodeVisual;
use crate::cluster::{ClusterDiagram, ClusterOptions, EntryText};
use crate::graphics::class;

/// With more accusers, a fact counts them instead of naming them.
const NAMED_ACCUSERS_MAX: usize = 3;

/// A short text in the style of a table cell.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Chip {
    pub(crate) text: String,
    pub(crate) class: String,
}

impl Chip {
    pub(crate) fn new(text: impl Into<String>, tone: Tone) -> Self {
        Self { text: text.into(), class: format!("is-note {}", class::tone(tone)) }
    }

    /// A value that is settled, or else pending.
    pub(crate) fn value(text: String, is_settled: bool, color: Option<&str>) -> Self {
        let tint = color.unwrap_or(class::epoch(1));
        Self {
            text,
            class: format!("cell {tint}{}", if is_settled { " is-committed" } else { "" }),
        }
    }
}

/// The part of a fact that depends only on the node itself.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct NodeFact {
    declared: Fact,
    pub(crate) chip: Chip,
    /// The peers that the node suspects or considers failed.
    accusations: Vec<(NodeId, Opinion)>,
    /// The request that the node proposes.
    pub(crate) request: Option<RequestId>,
    /// The request in the node's last cell, and whether that cell is committed.
    held: Option<(RequestId, bool)>,
    /// What the tally is for, or an empty string.
    pub(crate) attempt: String,
    /// The quorums that the node is collecting.
    pub(crate) tallies: Vec<Meter>,
}

impl NodeFact {
    pub(crate) fn new(view: &NodeView, options: &ClusterOptions) -> Self {
        let language = options.language;
        let chip = match view.fact {
            // A node that has no accuser may be trusted, or may have been removed from every list.
            Fact::Nothing | Fact::Suspicion => Chip::new("", Tone::Neutral),
            Fact::Note(text, tone) => Chip::new(text.render(language), tone),
            Fact::Tally(text) => Chip::new(text.render(language), Tone::Request),
            Fact::Promise(text, _) => Chip::new(text.render(language), Tone::Neutral),
            Fact::Entry(text) => entry(text.render(language), view, options),
            Fact::Undelivered(text, request) => {
                let is_own = options.request.is_some_and(|own| own.id == request);
                let color = if is_own { class::OWN } else { class::epoch(0) };
                Chip::value(text.render(language), false, Some(color))
            }
            Fact::Inferred if let Some(position) = end_of_log(view) => {
                entry(tr!(language, "has {position}"), view, options)
            }
            Fact::Inferred | Fact::Data { .. } | Fact::Freshness => data(view, options),
        };
        let cell = view.cell_rows.last().and_then(|row| row.cells.last());
        Self {
            declared: view.fact,
            chip,
            accusations: view.accusations.clone(),
            request: view.request,
            held: cell.and_then(|cell| Some((cell.request?, cell.committed))),
            attempt: view.attempt.map_or_else(String::new, |it| it.render(language)),
            tallies: view.meters().iter().filter(|it| it.is_tally).cloned().collect(),
        }
    }
}

fn end_of_log(view: &NodeView) -> Option<String> {
    let row = view.cell_rows.first().filter(|_| has_log(view))?;
    let last = row.cells.iter().rfind(|cell| !cell.is_gap());
    Some(match last.map(|cell| cell.position).or(row.base)? {
        Position::Number(index) => format!("#{index}"),
        position => position.label(),
    })
}

/// Styles a text like the cell that it describes.
fn entry(text: String, view: &NodeView, options: &ClusterOptions) -> Chip {
    let row =
        if view.fact == Fact::Inferred { view.cell_rows.first() } else { view.cell_rows.last() };
    let Some(cell) = row.and_then(|row| row.cells.last()) else {
        return Chip::new(text, Tone::Neutral);
    };
    let mut visual = CellVisual::new(cell, options.language, EntryText::Epoch);
    visual.is_own = holds_request(options.request, cell.request, &visual.value);
    // Only the table of a log colors its cells by epoch.
    if view.fact != Fact::Inferred && visual.committed && !visual.is_own {
        return Chip::new(text, Tone::Success);
    }
    // The key has no room to explain italics.
    visual.durable = true;
    Chip { text, class: cell_class(&visual) }
}

/// The application's data or, if the node has none, its status label.
fn data(view: &NodeView, options: &ClusterOptions) -> Chip {
    let language = options.language;
    let is_own = |value: &&Value| holds_request(options.request, None, &value.render(language));
    let text = match view.store.as_deref() {
        Some(values) if let Some(own) = values.iter().find(is_own) => {
            return Chip::value(own.render(language), true, Some(class::OWN));
        }
        Some([]) => "–".to_owned(),
        Some([value]) => value.render(language),
        Some(values) => tr!(language, "{count} key" | "{count} keys", count = values.len()),
        None => view.headline.render(language),
    };
    match (&*text, view.badge) {
        ("–", _) => Chip::new("", Tone::Neutral),
        ("", Some(badge)) => Chip::new(badge.render(language), Tone::Neutral),
        _ if view.fact == Fact::Freshness => Chip::new(text, Tone::Success),
        _ if view.store.is_none() => Chip::new(text, Tone::Neutral),
        _ => Chip::value(text, view.fact != Fact::Data { is_pending: true }, None),
    }
}

impl ClusterDiagram {
    /// Completes a node's fact with the state of the other nodes.
    pub(crate) fn fact(&self, node: &NodeVisual) -> Option<Chip> {
        let NodeFact { declared, chip, held, .. } = node.fact.as_ref()?;
        let is_behind = || match node.compartment {
            // An epoch may only count the updates, so the spread of the latest one decides.
            Some(compartment) => compartment == Compartment::Susceptible,
            None => self.nodes.iter().any(|it| it.epoch > node.epoch),
        };
        let is_stale = || node.epoch > 0 && is_behind();
        match declared {
            Fact::Freshness if is_stale() => {
                let text = [&chip.text, tr!(self.options.language, " (stale)")].concat();
                Some(Chip::new(text.trim_start(), Tone::Request))
            }
            Fact::Promise(_, proposer) if let Some(client) = self.contender_of_node(*proposer) => {
                Some(Chip {
                    class: format!("is-note {}", class::contender(client)),
                    ..chip.clone()
                })
            }
            Fact::Entry(_)
                if let Some((request, is_settled)) = *held
                    && let Some(client) = self.contender(Some(request)) =>
            {
                Some(Chip::value(chip.text.clone(), is_settled, Some(class::contender(client))))
            }
            Fact::Suspicion if let Some(chip) = self.accusation(node.id) => Some(chip),
            _ => (!chip.text.is_empty()).then(|| chip.clone()),
        }
    }

    /// The gravest opinion that other nodes have of this one.
    fn accusation(&self, node: NodeId) -> Option<Chip> {
        let language = self.options.language;
        [Opinion::Failed, Opinion::Suspected].into_iter().find_map(|opinion| {
            let accuses = |it: &&NodeVisual| {
                it.fact.as_ref().is_some_and(|it| it.accusations.contains(&(node, opinion)))
            };
            let names: Vec<_> =
                self.nodes.iter().filter(accuses).map(|it| it.id.to_string()).collect();
            let nodes = match names.len() {
                0 => return None,
                1..=NAMED_ACCUSERS_MAX => names.join(","),
                count => tr!(language, "{count} node" | "{count} nodes"),
            };
            Some(match opinion {
                Opinion::Suspected => {
                    Chip::new(tr!(language, "suspected by {nodes}"), Tone::Request)
                }
                _ => Chip::new(tr!(language, "dead to {nodes}"), Tone::Rejection),
            })
        })
    }
}
