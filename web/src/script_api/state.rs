//! The simulation state exposed by the scripting API.

use std::rc::Rc;

use quorate_core::time::MILLISECOND;
use quorate_core::{Language, NodeId, Process};
use quorate_player::Session;
use quorate_simulator::{InFlightMessage, PropertyStatus};
use serde::{Serialize, Serializer};

use super::strings::{ScriptString, StringCache};
use crate::session::SessionHandle;

/// The result of `state()` and `changes()`. Times are in simulated milliseconds.
///
/// `S` is the type of cached strings. It is generic because native tests cannot create JavaScript
/// strings.
#[derive(Serialize)]
pub(super) struct State<S = ScriptString> {
    protocol: &'static str,
    time: f64,
    events: f64,
    /// The state digest in hexadecimal. Equal states have equal digests.
    digest: String,
    /// The index of the current branch.
    branch: usize,
    branches: usize,
    nodes: Vec<Node<S>>,
    messages: Vec<Message<S>>,
    properties: Vec<Property>,
    /// The state of the second protocol in a comparison.
    #[serde(skip_serializing_if = "Option::is_none")]
    beside: Option<Box<Self>>,
}

#[derive(Serialize)]
struct Node<S> {
    id: S,
    #[serde(serialize_with = "interned")]
    status: &'static str,
    #[serde(serialize_with = "interned")]
    role: &'static str,
    headline: S,
    epoch: f64,
}

/// A message in flight.
#[derive(Serialize)]
struct Message<S> {
    id: String,
    from: S,
    to: S,
    sent: f64,
    /// `None` if the message is held for manual delivery.
    arrives: Option<f64>,
    lost: bool,
}

#[derive(Serialize)]
struct Property {
    id: &'static str,
    standing: &'static str,
    /// The time at which the property was violated or, for a reachability property, first
    /// satisfied.
    at: Option<f64>,
    /// The pending liveness obligation, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    owed: Option<Obligation>,
    /// The reason why the property was not checked, in English.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

/// A pending liveness obligation.
#[derive(Serialize)]
struct Obligation {
    since: f64,
    /// The deadline, or `None` while too few nodes are up and connected to require progress.
    due: Option<f64>,
}

/// The state that `changes()` last reported.
pub(super) struct ReportedState {
    branch: usize,
    events: u64,
    /// Clones of the processes. Nodes are copy-on-write, so a pointer comparison detects changes.
    processes: Vec<Process>,
    strings: StringCache,
}

impl State {
    /// Builds the state, omitting the nodes and messages that were already reported. Each side of a
    /// comparison is tracked separately.
    pub(super) fn since(
        session: &SessionHandle,
        [first, second]: &mut [Option<ReportedState>; 2],
    ) -> Self {
        let beside =
            session.other_session().map(|beside| beside.read(|it| Self::from_session(it, second)));
        Self { beside: beside.map(Box::new), ..session.read(|it| Self::from_session(it, first)) }
    }

    /// Builds the state of one run, with the nodes and messages that are new since `reported`, and
    /// updates `reported`.
    fn from_session(session: &Session, reported: &mut Option<ReportedState>) -> Self {
        let (world, timeline) = (session.world(), session.timeline());
        let (branch, events) = (timeline.current(), world.events());

        // After a rewind or a change of branch, everything is reported again.
        let (reported_events, mut processes, mut strings) = match reported.take() {
            Some(last) if last.branch == branch && last.events <= events => {
                (Some(last.events), last.processes, last.strings)
            }
            _ => (None, Vec::new(), StringCache::default()),
        };

        let changed = update_cache(&mut processes, world.processes()).into_iter();
        let nodes = changed.filter_map(|id| Node::new(session, id, &mut strings)).collect();
        let messages = world
            .in_flight()
            .filter(|message| reported_events.is_none_or(|last| message.cause > last))
            .map(|message| Message::new(message, &mut strings))
            .collect();
        *reported = Some(ReportedState { branch, events, processes, strings });

        Self {
            protocol: session.meta().id,
            time: milliseconds(timeline.clock()),
            events: events as f64,
            digest: format!("{:x}", world.digest()),
            branch,
            branches: timeline.branches().len(),
            nodes,
            messages,
            properties: properties(session),
            beside: None,
        }
    }
}

fn properties(session: &Session) -> Vec<Property> {
    let verdicts = session.results().into_iter().zip(session.verdicts());
    let properties = verdicts.enumerate().map(|(position, (result, verdict))| {
        // `standing` has no value for a pending property, which `owed` reports instead.
        let is_pending = matches!(result.status, PropertyStatus::Pending(_));
        let shown = if is_pending { verdict } else { result };
        let owed = session.world().obligation(position).map(|obligation| Obligation {
            since: milliseconds(obligation.since),
            due: obligation.deadline.map(milliseconds),
        });
        Property {
            id: shown.property.id,
            standing: shown.status.id(),
            at: shown.site.map(|site| milliseconds(site.timestamp.tick)),
            owed,
            reason: shown.status.reason().map(|reason| reason.render(Language::English)),
        }
    });
    properties.collect()
}

/// Updates the cached processes that have changed, and returns their node IDs.
fn update_cache(cached: &mut Vec<Process>, current: &[Process]) -> Vec<NodeId> {
    let mut changed = Vec::new();
    for (index, process) in current.iter().enumerate() {
        match cached.get_mut(index) {
            Some(cached_process)
                if cached_process.status == process.status
                    && Rc::ptr_eq(&cached_process.node, &process.node) =>
            {
                continue;
            }
            Some(cached_process) => cached_process.clone_from(process),
            None => cached.push(process.clone()),
        }
        changed.push(NodeId::new(index as u16));
    }
    changed
}

/// Serializes a frequently repeated string as an enum variant name. The serializer converts each
/// variant name to a JavaScript string only once.
fn interned<S: Serializer>(word: &&'static str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_unit_variant("", 0, word)
}

impl Node<ScriptString> {
    fn new(session: &Session, id: NodeId, strings: &mut StringCache) -> Option<Self> {
        let view = session.view(id)?;
        Some(Self {
            id: strings.name(id),
            status: session.status(id).id(),
            role: view.role.id,
            headline: strings.text(&view.headline),
            epoch: view.epoch as f64,
        })
    }
}

impl Message<ScriptString> {
    fn new(message: &InFlightMessage, strings: &mut StringCache) -> Self {
        let is_held = message.is_waiting() || message.is_held;
        Self {
            id: message.id.to_string(),
            from: strings.name(message.id.from),
            to: strings.name(message.id.to),
            sent: milliseconds(message.sent_at),
            arrives: if is_held { None } else { Some(milliseconds(message.arrives_at)) },
            lost: message.loss.is_some(),
        }
    }
}

fn milliseconds(tick: u64) -> f64 {
    tick as f64 / MILLISECOND as f64
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use quorate_protocol_harness::manual::{first_column, read};

    use super::{Message, Node, Obligation, Property, State};

    fn state(beside: Option<Box<State<String>>>) -> State<String> {
        let text = String::new;
        let node = Node { id: text(), status: "", role: "", headline: text(), epoch: 0.0 };
        let (id, from, to) = (text(), text(), text());
        let message = Message { id, from, to, sent: 0.0, arrives: None, lost: false };
        let owed = Obligation { since: 0.0, due: None };
        State {
            protocol: "",
            time: 0.0,
            events: 0.0,
            digest: text(),
            branch: 0,
            branches: 1,
            nodes: vec![node],
            messages: vec![message],
            properties: vec![Property {
                id: "",
                standing: "",
                at: None,
                owed: Some(owed),
                reason: Some(text()),
            }],
            beside,
        }
    }

    #[test]
    fn manual_documents_every_state_key() {
        let page = read("reference/urls-and-messages.md");
        let state = serde_json::to_value(state(Some(Box::new(state(None)))))
            .expect("expected a JSON object");
        let mut keys: Vec<String> =
            state.as_object().expect("expected a JSON object").keys().map(String::clone).collect();
        let mut documented_keys = first_column(&page, "state");
        keys.sort();
        documented_keys.sort();
        assert_eq!(documented_keys, keys);
        for list in ["nodes", "messages", "properties"] {
            let row = page.lines().find(|line| line.starts_with(&format!("| `{list}`")));
            for key in state[list][0].as_object().into_iter().flat_map(|entry| entry.keys()) {
                let is_documented = row.is_some_and(|row| row.contains(&format!("`{key}`")));
                assert!(is_documented, "{list}: {key} is not documented");
            }
        }
    }
}
