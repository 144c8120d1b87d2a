//! The results that a single copy of the data could not have given its clients.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    Argument, CompactSort, Consistency, Key, Language, NodeId, NodeSet, Operation, Tick, tr,
};
use quorate_history_checker::{self as history_checker, Origin, stale_read_sentence};

use super::replicas::StoredCopy;
use super::run_history::{HistoryVerdict, explain_conflict, model};
use super::versions::{History, Producers};
use crate::client::ClientOperation;
use crate::world::World;

/// With more nodes, a sentence counts them instead of naming them.
const NAMED_NODES_MAX: usize = 5;

/// A read of a value that is older than a write that was acknowledged before the read began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StaleRead {
    /// The read.
    pub read: ClientOperation,
    /// The value that it returned.
    pub value: Option<i64>,
    /// The write that produced the value, or `None` for the initial value.
    pub source: Option<ClientOperation>,
    /// The write that it missed.
    pub missed: ClientOperation,
}

/// An acknowledged write for which every serving node has an older value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LostClientWrite {
    /// The write.
    pub write: ClientOperation,
    /// The value that a serving node has instead.
    pub value: Option<i64>,
}

/// A key for which two serving nodes have different values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DivergedKey {
    /// The key.
    pub key: Key,
    /// Its different copies. There are at least two.
    pub copies: Vec<StoredCopy>,
    /// The latest acknowledged write to the key.
    pub latest: Option<ClientOperation>,
}

/// A result that a single copy of the data could not have given.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(clippy::large_enum_variant, reason = "the largest is the most common")]
pub enum ClientAnomaly {
    /// A stale read.
    StaleRead(StaleRead),
    /// A lost write.
    LostWrite(LostClientWrite),
    /// A diverged key.
    Diverged(DivergedKey),
    /// A history that is not linearizable, although it has none of the other anomalies. Contains
    /// the conflicting operations, if they are known, with the first invalid response last.
    NotLinearizable(Vec<ClientOperation>),
}

impl ClientAnomaly {
    /// The stable ID in the CLI's JSON output.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::StaleRead(_) => "stale_read",
            Self::LostWrite(_) => "lost_write",
            Self::Diverged(_) => "diverged",
            Self::NotLinearizable(_) => "not_linearizable",
        }
    }

    /// The operation that shows the anomaly.
    #[must_use]
    pub fn operation(&self) -> Option<&ClientOperation> {
        match self {
            Self::StaleRead(stale) => Some(&stale.read),
            Self::LostWrite(lost) => Some(&lost.write),
            Self::Diverged(diverged) => diverged.latest.as_ref(),
            Self::NotLinearizable(conflict) => conflict.last(),
        }
    }

    /// The time of that operation's response.
    #[must_use]
    pub fn time(&self) -> Option<Tick> {
        Some(self.operation()?.response()?.0)
    }

    /// True if the protocol makes no promise against the anomaly, and only the protocol can be its
    /// cause: no bug was enabled, and the run kept its assumptions.
    #[must_use]
    pub fn is_permitted(&self, world: &World) -> bool {
        let permits = |consistency| match consistency {
            None | Some(Consistency::Linearizable | Consistency::Unstated) => false,
            Some(Consistency::LinearizableWrites) => {
                matches!(self, Self::StaleRead(_) | Self::NotLinearizable(_))
            }
            Some(_) => true,
        };
        let protocol = world.setup().protocol;
        world.has_kept_assumptions()
            && world.all_parameters().any(|parameters| permits(protocol.consistency(parameters)))
    }

    /// Names the client, the value and the write that was missed.
    #[must_use]
    pub fn sentence(&self, world: &World, language: Language) -> String {
        match self {
            Self::StaleRead(stale) => stale.sentence(language),
            Self::LostWrite(lost) => lost.sentence(world, language),
            Self::Diverged(diverged) => diverged.sentence(language),
            Self::NotLinearizable(conflict) => {
                let headline = tr!(language, "The client history is not linearizable.");
                // The last sentence is the most specific, and an outcome has room for only one.
                match explain_conflict(model(world.setup()), conflict, language).pop() {
                    Some(reason) => tr!(language, "{headline} {reason}"),
                    None => headline.to_owned(),
                }
            }
        }
    }
}

impl StaleRead {
    /// Looks up the checker's calls among the `operations` of their history.
    pub(crate) fn new(calls: history_checker::StaleRead, operations: &[ClientOperation]) -> Self {
        let read = operations[calls.read];
        Self {
            read,
            value: read.acknowledgment().and_then(|(_, value)| value),
            source: calls.source.map(|source| operations[source]),
            missed: operations[calls.replacement],
        }
    }

    /// Names the read, the write that it returned, and the write that had replaced that.
    #[must_use]
    pub fn sentence(&self, language: Language) -> String {
        let origin = |request: ClientOperation| Origin::Request {
            client: request.command.id.client,
            operation: request.command.operation,
            time: request.acknowledged_at(),
        };
        let key = self.read.command.operation.key();
        let value = self.value.map(|value| value.to_string());
        let (read, missed) = (origin(self.read), origin(self.missed));
        stale_read_sentence(read, key.name(), value.as_deref(), self.source.map(origin), missed)
            .render(language)
    }
}

impl LostClientWrite {
    fn sentence(&self, world: &World, language: Language) -> String {
        let (client, write) = (self.write.command.id.client, self.write.command.operation);
        let fact = tr!(
            language,
            "{client}'s {write} was acknowledged, but is lost: the serving nodes have {key} = \
             {value}.",
            key = write.key(),
            value = format_values(&[self.value])
        );
        let mut holders = Vec::from_iter(world.nodes.ids());
        holders.retain(|node| !world.nodes.is_up(*node) && world.holds(*node, &self.write));
        if holders.is_empty() {
            return fact;
        }
        let copy = tr!(
            language,
            "{nodes} has a copy, but is not running." | "{nodes} have copies, but are not running.",
            nodes = format_nodes(&holders, language),
            count = holders.len()
        );
        tr!(language, "{headline} {reason}", headline = fact, reason = copy)
    }
}

impl DivergedKey {
    fn sentence(&self, language: Language) -> String {
        // The first copy should be the one that has the latest write, and the second one lack it.
        let written = self.latest.and_then(|write| write.acknowledgment()).map(|(_, value)| value);
        let has_latest = |copy: &StoredCopy| written.is_some_and(|it| copy.values.contains(&it));
        let mut copies = Vec::from_iter(&self.copies);
        copies.compact_sort_by_key(|copy| !has_latest(copy));
        let (one, other) = (copies[0], copies[copies.len() - 1]);

        let key = self.key;
        let (value, nodes) = (format_values(&one.values), format_nodes(&one.nodes, language));
        let (other_value, others) =
            (format_values(&other.values), format_nodes(&other.nodes, language));
        // A copy that differs after an increment may have missed an earlier write instead.
        let is_increment =
            |it: &ClientOperation| matches!(it.command.operation, Operation::Add { .. });
        match self.latest.filter(|latest| !has_latest(other) && !is_increment(latest)) {
            Some(latest) => tr!(
                language,
                "{key} = {value} on {nodes}, but {key} = {other_value} on {others}, which missed \
                 {client}'s {write}.",
                client = latest.command.id.client,
                write = latest.command.operation
            ),
            None => {
                tr!(language, "{key} = {value} on {nodes}, but {key} = {other_value} on {others}.")
            }
        }
    }
}

fn format_values(values: &[Option<i64>]) -> String {
    let texts = values.iter().map(|value| value.map_or("nil".to_owned(), |it| it.to_string()));
    Vec::from_iter(texts).join(" | ")
}

fn format_nodes(nodes: &[NodeId], language: Language) -> String {
    // A set holds only the first nodes of a large cluster.
    let set: NodeSet = nodes.iter().copied().collect();
    if set.len() == nodes.len() && set.len() <= NAMED_NODES_MAX {
        Argument::Nodes(set).render(language)
    } else {
        tr!(language, "{count} node" | "{count} nodes", count = nodes.len())
    }
}

/// The anomalies of the values that the serving nodes end with.
#[derive(Default)]
pub(super) struct Damage {
    /// In the order of their acknowledgments.
    pub(super) lost_writes: Vec<LostClientWrite>,
    pub(super) diverged_keys: Vec<DivergedKey>,
}

impl Damage {
    fn add(&mut self, key: Key, writes: &[ClientOperation], copies: Vec<StoredCopy>) {
        let mut producers = Producers::default();
        for write in writes {
            producers.add(write);
        }
        let values = Vec::from_iter(copies.iter().flat_map(|copy| copy.values.iter().copied()));
        let acknowledged = writes.iter().filter(|write| write.acknowledgment().is_some());
        for write in acknowledged.clone() {
            if values.iter().all(|value| producers.is_older(*value, write)) {
                self.lost_writes.push(LostClientWrite { write: *write, value: values[0] });
            }
        }
        if copies.len() > 1 {
            let latest = acknowledged.max_by_key(|write| write.acknowledged_at()).copied();
            self.diverged_keys.push(DivergedKey { key, copies, latest });
        }
    }
}

impl World {
    /// The first anomaly of each kind, starting with what a client has seen itself. If a stale read
    /// has just returned, it is that one, because a link to the read opens the run here.
    #[must_use]
    pub fn anomalies(&self) -> Vec<ClientAnomaly> {
        let mut anomalies = self.all_anomalies();
        let is_current = |anomaly: &ClientAnomaly| match anomaly {
            ClientAnomaly::StaleRead(stale) => {
                stale.read.acknowledged_at().saturating_add(1) >= self.now()
            }
            _ => false,
        };
        anomalies.drain(..anomalies.iter().rposition(is_current).unwrap_or(0));
        anomalies.dedup_by_key(|anomaly| anomaly.id());
        anomalies
    }

    /// The [evident anomalies](Self::evident_anomalies), or else any proof that the history is not
    /// linearizable.
    #[must_use]
    pub fn all_anomalies(&self) -> Vec<ClientAnomaly> {
        let mut anomalies = self.evident_anomalies();

        // A promise of linearizability is a property, which the run may have checked already.
        let protocol = self.setup().protocol;
        let is_checked = self.passes()
            && !self.needs_history_search()
            && self
                .all_parameters()
                .all(|it| protocol.consistency(it) == Some(Consistency::Linearizable));
        if anomalies.is_empty()
            && !is_checked
            && self.history_by_key().is_some()
            && let Some(HistoryVerdict { is_linearizable: Some(false), conflict, .. }) =
                self.history_verdict()
        {
            anomalies.push(ClientAnomaly::NotLinearizable(conflict));
        }
        anomalies
    }

    /// The stale reads, lost writes and diverged keys, in that order. They need no search.
    #[must_use]
    pub fn evident_anomalies(&self) -> Vec<ClientAnomaly> {
        let Some(history) = self.history_by_key() else { return Vec::new() };
        let Damage { lost_writes, diverged_keys } = self.damage(&history).unwrap_or_default();
        let mut anomalies = Vec::new();
        anomalies.extend(history.stale_reads.iter().copied().map(ClientAnomaly::StaleRead));
        anomalies.extend(lost_writes.into_iter().map(ClientAnomaly::LostWrite));
        anomalies.extend(diverged_keys.into_iter().map(ClientAnomaly::Diverged));
        anomalies
    }

    /// Visits the stale reads so far, in the order of their responses.
    pub fn visit_stale_reads(&self, visit: &mut dyn FnMut(&StaleRead)) {
        if let Some(history) = self.history_by_key() {
            history.stale_reads.iter().for_each(visit);
        }
    }

    /// The acknowledged writes that the serving nodes have lost, or `None` if that is unknown.
    #[must_use]
    pub fn lost_writes(&self) -> Option<Vec<LostClientWrite>> {
        Some(self.damage(&*self.history_by_key()?)?.lost_writes)
    }

    /// Searches for a linearization, at most once for each state of the history. Returns `None` if
    /// the history [has no verdict](Self::client_history).
    #[must_use]
    pub fn history_verdict(&self) -> Option<HistoryVerdict> {
        let check = || {
            let mut history = self.client_history().ok()?;
            history.finish();
            Some(history.conclusion())
        };
        match self.history_by_key() {
            Some(history) => history.verdict.get_or_init(check).clone(),
            None => check(),
        }
    }

    /// Returns `None` if no write was acknowledged, or the serving nodes' values are unknown.
    pub(super) fn damage(&self, history: &History) -> Option<Damage> {
        history.writes.values().flatten().find(|write| write.acknowledgment().is_some())?;

        let keys = Vec::from_iter(history.writes.keys().copied());
        let mut damage = Damage::default();
        for ((key, writes), copies) in history.writes.iter().zip(self.stored_copies(&keys)?) {
            damage.add(*key, writes, copies);
        }
        damage.lost_writes.compact_sort_by_key(|lost| lost.write.acknowledged_at());

        // After a restart or an election, servers agree before they have applied their logs.
        if let Some(lost) = damage.lost_writes.last() {
            let running = self.running_nodes();
            if let Some(ProtocolStatus::Log(_)) = self.status(&running)
                && running.iter().any(|node| self.holds(*node, &lost.write))
            {
                return None;
            }
        }
        Some(damage)
    }

    /// True if a node, which may be down, stores an acknowledged write or its result.
    fn holds(&self, node: NodeId, write: &ClientOperation) -> bool {
        let operation = write.command.operation;
        let value = write.acknowledgment().and_then(|(_, value)| value);
        let result = value.map(|value| Operation::Set { key: operation.key(), value });
        let mut is_held = false;
        self.visit_holdings(node, &mut |held, _| {
            is_held |= held == operation || Some(held) == result;
        });
        is_held
    }
}
