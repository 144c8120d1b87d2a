//! The diagrams: each node's copy of every owner's state, one exchange, and flow control.

use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Figure, Header, Look, Note, Panel, Tile, names};
use quorate_core::text::format_decimal;
use quorate_core::{NodeId, Parameters, RuleFired, SortedMap, SortedSet, Tone, tr};

use super::{diagram_exchange, rules};
use crate::scuttlebutt::message::Message;
use crate::scuttlebutt::rate::{MIN_RATE, ONE_WRITE};
use crate::scuttlebutt::settings::Settings;
use crate::scuttlebutt::{Entry, Replica, Scuttlebutt};

const KEYS_MAX: usize = 9;

/// The new write rate, if the step halved it.
struct HalvedRate(Option<u32>);

/// Remembers the steps of exchanges and of flow control.
pub(crate) fn note(node: &Scuttlebutt, fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
    // At the minimum, the rate may have fallen by less than half.
    let is_halved = fired.is(&rules::LEAVES_OUT)
        && Settings::of(parameters).flow_control
        && node.rate > MIN_RATE;
    (!fired.is(&rules::WRITES)).then(|| Rc::new(HalvedRate(is_halved.then_some(node.rate))) as Note)
}

/// Describes the diagrams of Scuttlebutt.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let mut panels = vec![versions(run)];
    panels.extend(diagram_exchange::panels(run).into_iter().flatten());
    if let Some(entries) = entries(run) {
        panels.push(entries);
        if Settings::of(run.state.parameters).flow_control {
            panels.push(rates(run));
        }
    }
    panels
}

fn replica<'a>(run: &DiagramSource<'a>, node: NodeId, owner: NodeId) -> Option<&'a Replica> {
    run.cluster::<Scuttlebutt>().volatile(node)?.replicas.get(&owner)
}

pub(super) fn binding(run: &DiagramSource<'_>, Entry { key, value, .. }: &Entry) -> String {
    value.map_or_else(|| tr!(run, "{key} deleted"), |value| format!("{key} = {value}"))
}

fn versions(run: &DiagramSource<'_>) -> Panel {
    let version = |replica: &Replica| (replica.version.generation, replica.version.max);
    let newest =
        |owner| run.nodes().filter_map(|node| replica(run, node, owner)).map(version).max();
    let newest: Vec<_> = run.nodes().map(newest).collect();
    let columns =
        run.nodes().map(|owner| Header { text: tr!(run, "owner {owner}"), ..Header::of(owner) });
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        let Some((replica, newest)) =
            replica(run, node, NodeId::new(column as u16)).zip(newest[column])
        else {
            return Tile::new(Look::Empty, "");
        };
        let (generation, max) = version(replica);
        if replica.heartbeat_state.has_left {
            return Tile::new(Look::Plain, tr!(run, "left" as scuttlebutt_diagram).to_owned())
                .note(tr!(run, "generation {generation}"));
        }
        let look = match (generation, max) {
            own if own < newest => Look::Pending(Tone::Request),
            (1, 0) => Look::Quiet,
            _ => Look::Solid(Tone::Success),
        };
        let purged = replica.version.last_gc;
        let note = match replica.entries().len() {
            _ if newest.0 > 1 => tr!(run, "generation {generation}"),
            _ if purged > 0 => tr!(run, "v{purged} purged"),
            0 => String::new(),
            1 | 2 => names(replica.entries().map(|entry| binding(run, entry))),
            count => tr!(run, "{count} key" | "{count} keys"),
        };
        Tile::new(look, tr!(run, "version {max}")).symbol(format!("v{max}")).note(note)
    });
    matrix.arrows = Some(diagram_exchange::arrow);
    Panel::new("versions", tr!(run, "Versions at each node").to_owned(), Figure::Matrix(matrix))
        .note(tr!(run, "A digest lists the versions in one row.").to_owned())
        .key(Look::Solid(Tone::Success), tr!(run, "newest").to_owned())
        .key(Look::Pending(Tone::Request), tr!(run, "behind").to_owned())
        .key(Look::Empty, tr!(run, "unknown").to_owned())
}

/// The first keys of the selected owner and the owners after it.
fn entries(run: &DiagramSource<'_>) -> Option<Panel> {
    let mut newest = SortedMap::new();
    let mut keys = SortedSet::new();
    let first = run.selected.unwrap_or(NodeId::new(0));
    for owner in run.nodes().skip(first.index()).chain(run.nodes().take(first.index())) {
        for replica in run.nodes().filter_map(|node| replica(run, node, owner)) {
            for entry in replica.entries() {
                let key = (owner, entry.key);
                keys.insert(key);
                let version = (replica.version.generation, entry.version);
                if newest.get(&key).map_or(newest.len() < KEYS_MAX, |known| *known < version) {
                    newest.insert(key, version);
                }
            }
        }
    }
    let columns = newest.keys().map(|(owner, key)| Header {
        group: tr!(run, "owner {owner}"),
        ..Header::new(format!("{owner}.{key}"), key.to_string())
    });
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        let ((owner, key), newest) = newest.iter().as_slice()[column];
        let copy = replica(run, node, owner);
        let Some((copy, entry)) = copy.zip(copy.and_then(|copy| copy.entry(key))) else {
            return Tile::new(Look::Empty, "");
        };
        let is_purged =
            replica(run, owner, owner).is_some_and(|original| original.entry(key).is_none());
        let tile = match entry.value {
            None => Tile::new(Look::Solid(Tone::Rejection), tr!(run, "tombstone").to_owned())
                .symbol("×"),
            Some(value) => {
                let is_stale = is_purged || (copy.version.generation, entry.version) < newest;
                let look = if is_stale {
                    Look::Pending(Tone::Request)
                } else {
                    Look::Solid(Tone::Success)
                };
                Tile::new(look, binding(run, entry)).symbol(value)
            }
        };
        tile.note(format!("v{}", entry.version))
    });
    matrix.arrows = Some(diagram_exchange::arrow);
    matrix.omitted_columns = keys.len() - newest.len();
    let panel =
        Panel::new("entries", tr!(run, "Entries at each node").to_owned(), Figure::Matrix(matrix))
            .note(tr!(run, "v is the version of the write.").to_owned())
            .key(Look::Pending(Tone::Request), tr!(run, "stale").to_owned())
            .key(Look::Empty, tr!(run, "no entry").to_owned());
    (!newest.is_empty()).then_some(panel)
}

/// The write rates, and the latest intervention of flow control.
fn rates(run: &DiagramSource<'_>) -> Panel {
    let step = run.steps.iter().copied().rfind(|step| {
        step.fired.is(&rules::DELAYS)
            || step.fired.is(&rules::GIVES_RATE)
            || step.fired.is(&rules::LEAVES_OUT)
    });
    let actor = step.map(|step| step.node);
    let writes = |rate: u32| format_decimal(f64::from(rate) / f64::from(ONE_WRITE), 2);
    // One message can both raise and halve a rate, so the result alone can look like an increase.
    let halved = step.and_then(|step| step.note.downcast_ref::<HalvedRate>()?.0);
    // Quota in flight counts toward neither node's rate.
    let mut sent = run
        .in_flight
        .iter()
        .filter(|it| step.is_some_and(|step| (it.from, it.sent_at) == (step.node, step.at)));
    let transfer = sent.find_map(|transit| match transit.message.downcast_ref()? {
        Message::SynAck { transferred_rate: quota @ 1.., .. } => Some((transit.to, *quota)),
        _ => None,
    });
    let rows = run.nodes().filter_map(|node| {
        let state = run.cluster::<Scuttlebutt>().volatile(node)?;
        let mut rate = writes(state.rate);
        if Some(node) == actor && halved == Some(state.rate) {
            rate = format!("{} ÷ 2 = {rate}", writes(2 * state.rate));
        } else if let Some((peer, quota)) = transfer.filter(|_| Some(node) == actor) {
            let quota = writes(quota);
            rate = tr!(run, "{rate} (sent {quota} to {peer})");
        }
        Some(([node.to_string(), rate, state.queued_writes.len().to_string()], false))
    });
    let headings = [
        tr!(run, "Node").to_owned(),
        tr!(run, "Writes per round").to_owned(),
        tr!(run, "Queued writes").to_owned(),
    ];
    Panel::new(
        "rates",
        tr!(run, "Flow control").to_owned(),
        Figure::text_table(headings, rows.collect()),
    )
    .narrating(run, step)
}
