//! The data that `diagrams` can read. It is owned, because Rhai callbacks cannot borrow.

use std::cell::Cell;
use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Fate, Transit};
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CompactSort, DeliveredContent, Digest, NodeId, SharedVec, StableHash, Status, Tick,
};
use rhai::{Array, Dynamic, Map};

use crate::diagnostic::{Localized, localized};
use crate::limits::{RECORD_ENTRIES_MAX, RECORD_VALUES_MAX};
use crate::message::RhaiMessage;
use crate::names::TYPE_FIELD;
use crate::narration::StepNote;
use crate::request::delivered_to_dynamic;
use crate::value::{Size, Value};

/// The fields that `events` adds to a step's own.
pub(crate) const EVENT_KEYS: [&str; 5] = ["rule", "node", "time", "local_time", "number"];

/// What `diagrams` can read of one node.
pub(crate) struct DrawnNode<'a> {
    pub(crate) state: &'a Value,
    pub(crate) status: Status,
    pub(crate) delivered: &'a SharedVec<(u64, DeliveredContent)>,
    /// The subject of its open prompt.
    pub(crate) prompt: Option<&'a Value>,
}

pub(crate) struct Inputs {
    steps: Vec<RecordedStep>,
    pub(crate) transits: Vec<Transit>,
    /// The subject of each node's open prompt.
    prompts: Vec<Value>,
    selection: (Option<NodeId>, Option<u64>, Option<&'static str>),
    /// The true time and each node's clock, in milliseconds.
    pub(crate) times: (i64, Vec<i64>),
    /// True once the script has read one of the times.
    pub(crate) has_read_time: Cell<bool>,
}

struct RecordedStep {
    rule: &'static str,
    number: u64,
    at: Tick,
    node: NodeId,
    note: Rc<StepNote>,
}

const fn milliseconds(tick: Tick) -> i64 {
    (tick / MILLISECOND) as i64
}

fn node_number(node: NodeId) -> Dynamic {
    (node.index() as i64).into()
}

fn extended<'a>(map: &Value, entries: impl IntoIterator<Item = (&'a str, Dynamic)>) -> Dynamic {
    let mut map: Map = map.entries().iter().map(|it| (it.0.clone(), it.1.to_dynamic())).collect();
    map.extend(entries.into_iter().map(|(key, value)| (key.into(), value)));
    map.into()
}

pub(crate) fn payload(transit: &Transit) -> &Value {
    transit.message.downcast_ref::<RhaiMessage>().map_or(&Value::Unit, |it| &it.value)
}

/// Collects the last entries that fit the limits. Each comes with the size of its payload.
fn latest(entries: impl DoubleEndedIterator<Item = (usize, Dynamic)>) -> Array {
    let mut values = 0;
    let fitting = entries.rev().take(RECORD_ENTRIES_MAX).map_while(|(size, entry)| {
        values += size;
        (values <= RECORD_VALUES_MAX).then_some(entry)
    });
    let mut entries: Array = fitting.collect();
    entries.reverse();
    entries
}

/// Builds the argument of `diagrams`.
pub(crate) fn nodes_argument(nodes: &[DrawnNode<'_>]) -> (Dynamic, Size) {
    let mut size = Size::default();
    let nodes = (0_i64..).zip(nodes).map(|(id, node)| {
        let count = node.delivered.len();
        let delivered = node.delivered.range(count.saturating_sub(RECORD_ENTRIES_MAX), count);
        let delivered: Array = delivered.map(|it| delivered_to_dynamic(&it.1)).collect();
        size = size + node.state.measure();
        size.values += delivered.len();
        let fields = [
            ("id", id.into()),
            ("status", node.status.id().into()),
            ("up", matches!(node.status, Status::Up | Status::Paused).into()),
            ("delivered", delivered.into()),
        ];
        extended(node.state, fields)
    });
    (nodes.collect::<Array>().into(), size)
}

impl Inputs {
    pub(crate) fn new(run: &DiagramSource<'_>, nodes: &[DrawnNode<'_>]) -> Self {
        let mut steps = run.steps.clone();
        steps.compact_sort_by_key(|it| {
            (it.event, it.node, crate::narration::Firing::call_of(&it.fired))
        });
        let steps = steps.into_iter().filter_map(|it| {
            let (rule, note) = (it.fired.rule.id, Rc::clone(&it.note).downcast().ok()?);
            Some(RecordedStep { rule, number: it.event, at: it.at, node: it.node, note })
        });
        let prompts = nodes.iter().map(|node| node.prompt.cloned().unwrap_or(Value::Unit));
        let clocks = run.nodes().map(run.clock).map(milliseconds);
        Self {
            steps: steps.collect(),
            transits: run.transits().into_iter().cloned().collect(),
            prompts: prompts.collect(),
            selection: (run.selected, run.selected_event, run.focus),
            times: (milliseconds(run.time.now()), clocks.collect()),
            has_read_time: Cell::new(false),
        }
    }

    /// Hashes everything that the script can read, except the current times.
    pub(crate) fn digest(&self, run: &DiagramSource<'_>, nodes: &[DrawnNode<'_>]) -> u64 {
        let digest = &mut Digest::default();
        (run.state.parameters, run.state.bugs, self.selection).stable_hash(digest);
        self.prompts.stable_hash(digest);
        for node in nodes {
            let count = node.delivered.len();
            (node.state, node.status, count).stable_hash(digest);
            let delivered = node.delivered.range(count.saturating_sub(RECORD_ENTRIES_MAX), count);
            delivered.for_each(|it| it.stable_hash(digest));
        }
        for step in &self.steps {
            let StepNote { firing, state } = &*step.note;
            ((step.number, step.at, step.node), state).stable_hash(digest);
            (firing.rule, &firing.fields, firing.local_time).stable_hash(digest);
        }
        for it in &self.transits {
            ((it.from, it.to), (it.sent_at, it.ends_at)).stable_hash(digest);
            (status(it), payload(it)).stable_hash(digest);
        }
        digest.finish()
    }

    pub(crate) const fn record_length(&self) -> usize {
        self.steps.len() + self.transits.len()
    }

    pub(crate) fn events(&self, rule: Option<usize>) -> Array {
        let steps = self.steps.iter().filter(|it| rule.is_none_or(|id| id == it.note.firing.rule));
        latest(steps.map(|step| {
            let firing = &step.note.firing;
            let values = [
                step.rule.into(),
                node_number(step.node),
                milliseconds(step.at).into(),
                milliseconds(firing.local_time).into(),
                (step.number as i64).into(),
            ];
            (firing.fields.size(), extended(&firing.fields, EVENT_KEYS.into_iter().zip(values)))
        }))
    }

    /// Finds a step by the integer fields of an element of [`Self::events`].
    fn step(&self, field: &dyn Fn(&str) -> Option<i64>) -> Result<&RecordedStep, Localized> {
        let key = (field("number"), field("node"));
        let key_of = |it: &RecordedStep| (Some(it.number as i64), Some(it.node.index() as i64));
        let index = self.steps.binary_search_by_key(&key, key_of);
        index.map(|it| &self.steps[it]).map_err(|_| localized!("requires an element of `events()`"))
    }

    /// The node, time and number of an element of [`Self::events`].
    pub(crate) fn locate(&self, event: &Value) -> Result<(NodeId, Tick, u64), Localized> {
        self.step(&|key| event.field(key).as_int()).map(|it| (it.node, it.at, it.number))
    }

    pub(crate) fn state_at(&self, event: &Map) -> Result<Dynamic, Localized> {
        let step = self.step(&|key| event.get(key)?.as_int().ok());
        Ok(step.map_err(|error| error.within("state_at"))?.note.state.to_dynamic())
    }

    /// The time of the node's last step or message in the millisecond that starts at `tick`.
    /// Scripts know only whole milliseconds, but their marks must meet the arrows.
    pub(crate) fn snap(&self, node: NodeId, tick: Tick) -> Tick {
        let steps = self.steps.iter().map(|it| (it.node, it.at));
        let sends = self.transits.iter().map(|it| (it.from, it.sent_at));
        let arrivals = self.transits.iter().filter(|it| matches!(it.fate, Fate::Delivered(_)));
        let times = steps.chain(sends).chain(arrivals.map(|it| (it.to, it.ends_at)));
        let near = times.filter(|it| it.0 == node && (tick..tick + MILLISECOND).contains(&it.1));
        near.map(|it| it.1).max().unwrap_or(tick)
    }

    pub(crate) fn messages(&self, kind: Option<&str>) -> Array {
        let is_wanted = |it| kind.is_none() || payload(it).field(TYPE_FIELD).as_str() == kind;
        let transits = self.transits.iter().enumerate().filter(|(_, it)| is_wanted(it));
        latest(transits.map(|(id, it)| {
            let ended = (it.fate != Fate::InFlight).then(|| milliseconds(it.ends_at).into());
            let fields = [
                ("id", (id as i64).into()),
                ("from", node_number(it.from)),
                ("to", node_number(it.to)),
                ("msg", payload(it).to_dynamic()),
                ("sent", milliseconds(it.sent_at).into()),
                ("ended", ended.unwrap_or_default()),
                ("status", status(it).into()),
            ];
            (payload(it).size(), extended(&Value::Unit, fields))
        }))
    }

    /// A node's clock, or the true time.
    pub(crate) fn time(&self, node: Option<NodeId>) -> i64 {
        self.has_read_time.set(true);
        node.map_or(self.times.0, |node| self.times.1[node.index()])
    }

    pub(crate) fn selection(&self) -> Dynamic {
        let (node, event, focus) = self.selection;
        let fields = [
            ("node", node.map(node_number)),
            ("event", event.map(|number| (number as i64).into())),
            ("focus", focus.map(Into::into)),
        ];
        extended(&Value::Unit, fields.map(|(key, value)| (key, value.unwrap_or_default())))
    }

    pub(crate) fn prompt(&self, node: NodeId) -> Dynamic {
        self.prompts[node.index()].to_dynamic()
    }
}

const fn status(transit: &Transit) -> &'static str {
    match transit.fate {
        Fate::InFlight => "in_flight",
        Fate::Delivered(_) => "delivered",
        Fate::Lost => "lost",
    }
}
