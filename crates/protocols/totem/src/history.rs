//! The history: what happened in a run, as the properties need it.
//!
//! Nothing here feeds back into a processor. Events are those of extended virtual synchrony: a
//! message is sent, a message is delivered, a configuration is delivered, a processor fails.

use std::hash::{Hash, Hasher};

use quorate_proto::{
    Cluster, Command, Delivered as Content, Delivery, Digest, NodeId, NodeSet, SharedVec,
    SortedMap, Status, Subject,
};

use crate::message::{Regular, RingId};
use crate::meta::notice;
use crate::node::{Phase, Totem};
use crate::ring::Ring;

type View<'a> = Cluster<'a, Totem>;

/// Everything the properties remember.
#[derive(Clone, Debug, Default, Hash)]
pub struct History {
    /// Every configuration that anybody committed itself to or installed, by its code.
    pub(crate) configurations: SortedMap<u64, Configuration>,
    /// The record of each processor, by its index.
    pub(crate) nodes: Vec<Record>,
    /// The first passage between each two configurations.
    pub(crate) passages: SortedMap<(u64, u64), Passage>,
    /// From one ring to the next: by way of which transitional configuration.
    pub(crate) ways: SortedMap<(u64, u64), (NodeId, u64)>,
    /// True if everybody was in a ring that all its members had installed.
    pub(crate) settled: bool,
    /// The processor whose messages are watched for delivery, and its count of deliveries when that
    /// began.
    pub(crate) watched: Option<(NodeId, u64)>,
    /// The processor that was watched last: everybody has its turn.
    pub(crate) watched_last: usize,
}

/// A configuration, regular or transitional.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Configuration {
    /// Its members, as the first to install it said.
    pub(crate) members: NodeSet,
    /// The processors that committed themselves to it, with just these members.
    pub(crate) committed: NodeSet,
    /// The processors that installed it.
    pub(crate) installed: NodeSet,
    /// The members that have failed since.
    pub(crate) failed: NodeSet,
    /// The messages sent in it, by number.
    pub(crate) messages: SharedVec<Option<Sent>>,
    /// The number of its token when it was last taken.
    pub(crate) hop: u64,
}

/// A message, seen from above.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Sent {
    /// The message.
    pub(crate) regular: Regular,
    /// Up to where its sender had delivered when it sent it.
    pub(crate) after: u64,
    /// The processors that delivered it.
    pub(crate) delivered: NodeSet,
    /// The processors that must, since it was delivered as safe in their configuration.
    pub(crate) owed: NodeSet,
}

/// The record of one processor since it started.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Record {
    /// The configuration that it installed last.
    pub(crate) configuration: u64,
    /// The regular one that it installed last.
    pub(crate) ring: u64,
    /// The last number that it delivered in that ring.
    pub(crate) delivered: u64,
    /// Numbers of that ring that it passed over.
    pub(crate) skipped: Vec<u64>,
    /// Its own messages that it has not delivered yet.
    pub(crate) own: Vec<u64>,
    /// The number of its own messages that it has delivered.
    pub(crate) own_delivered: u64,
    /// Its deliveries in the present configuration.
    pub(crate) contents: Contents,
    /// Ring and count of the last visit of the token.
    pub(crate) visit: (u64, u64),
    /// Up to where it knows its ring's messages to be everywhere.
    pub(crate) safe: u64,
}

/// A sequence of deliveries in short.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub(crate) struct Contents {
    /// Their number.
    pub(crate) count: u64,
    /// Their fingerprint.
    pub(crate) digest: u64,
}

/// A passage from one configuration to another.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Passage {
    /// The first processor that made it.
    pub(crate) node: NodeId,
    /// Its deliveries in the first of the two.
    pub(crate) contents: Contents,
}

/// A message was sent for the first time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sending {
    /// The message.
    pub(crate) regular: Regular,
    /// The configuration in which its sender was.
    pub(crate) configuration: u64,
    /// Another message that was sent under the same number before.
    pub(crate) other: Option<Regular>,
}

/// A message was delivered.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Delivered {
    /// By whom.
    pub(crate) node: NodeId,
    /// In which configuration.
    pub(crate) configuration: u64,
    /// Its ring and number.
    pub(crate) place: Place,
    /// Its command.
    pub(crate) command: Command,
    /// The number that the processor had delivered last in this ring.
    pub(crate) before: u64,
    /// True if the processor had delivered it before.
    pub(crate) again: bool,
}

/// A configuration was delivered.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Installed {
    /// By whom.
    pub(crate) node: NodeId,
    /// The configuration.
    pub(crate) configuration: u64,
    /// Its members.
    pub(crate) members: NodeSet,
    /// Where the processor was before.
    pub(crate) left: Left,
    /// True if it had installed it before.
    pub(crate) again: bool,
    /// A message of its own that it never delivered, if it leaves a ring.
    pub(crate) undelivered: Option<u64>,
}

/// Where a processor was before it installed a configuration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Left {
    /// The configuration.
    pub(crate) configuration: u64,
    /// The ring.
    pub(crate) ring: u64,
    /// Its deliveries in the configuration.
    pub(crate) contents: Contents,
}

/// A processor took the token, or learned that more messages are everywhere.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Visited {
    /// The processor.
    pub(crate) node: NodeId,
    /// The number under which the token had been taken last, and now.
    pub(crate) hops: (u64, u64),
}

/// The identity of a message: the code of its ring, and its number there.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Place {
    pub(crate) ring: u64,
    pub(crate) number: u64,
}

impl Place {
    fn of(regular: &Regular) -> Self {
        Self { ring: regular.ring.code(), number: regular.number }
    }
}

impl History {
    /// A processor starts anew.
    pub(crate) fn note_start(&mut self, node: NodeId) {
        *self.record_mut(node) = Record::default();
    }

    pub(crate) fn record_mut(&mut self, node: NodeId) -> &mut Record {
        let index = node.index();
        if self.nodes.len() <= index {
            self.nodes.resize_with(index + 1, Record::default);
        }
        &mut self.nodes[index]
    }

    /// The record of a message.
    pub(crate) fn sent(&self, Place { ring, number }: Place) -> Option<&Sent> {
        let messages = &self.configurations.get(&ring)?.messages;
        messages.get(usize::try_from(number).ok()?.checked_sub(1)?)?.as_ref()
    }

    fn sent_mut(&mut self, Place { ring, number }: Place) -> Option<&mut Option<Sent>> {
        let place = usize::try_from(number).ok()?.checked_sub(1)?;
        let configuration = self.configurations.get_or_insert_with(ring, Configuration::default);
        if place >= configuration.messages.len() + NUMBERS_SKIPPED_MAX {
            return None;
        }
        while configuration.messages.len() <= place {
            configuration.messages.push(None);
        }
        configuration.messages.get_mut(place)
    }

    /// These members have to deliver a message.
    pub(crate) fn owe(&mut self, place: Place, members: NodeSet) {
        if let Some(Some(sent)) = self.sent_mut(place) {
            sent.owed = sent.owed.union(members);
        }
    }

    /// A message leaves. Gives what is new of it, unless it goes to another receiver or is
    /// repeated.
    pub(crate) fn note_sent(&mut self, from: NodeId, regular: &Regular) -> Option<Sending> {
        let place = Place::of(regular);
        let known = self.sent(place).map(|sent| sent.regular);
        if from != regular.sender || known == Some(*regular) {
            return None;
        }
        let record = self.record_mut(from);
        let (configuration, after) = (record.configuration, record.delivered);
        if record.ring == place.ring {
            record.own.push(regular.number);
        }
        if let Some(sent) = self.sent_mut(place) {
            let none = NodeSet::default();
            sent.get_or_insert(Sent { regular: *regular, after, delivered: none, owed: none });
        }
        Some(Sending { regular: *regular, configuration, other: known })
    }

    /// A processor delivers something. Gives it, if it is a message.
    pub(crate) fn note_delivery(
        &mut self,
        node: NodeId,
        delivery: &Delivery,
        cluster: &View<'_>,
    ) -> Option<Delivered> {
        let command = delivery.command()?;
        let place = Place { ring: delivery.log, number: delivery.slot };
        if cluster.len() == 1 || cluster.volatile(node).is_some_and(|it| it.left) {
            self.note_monologue(node, place, cluster);
        }
        Some(self.note_message(node, place, command))
    }

    /// Nobody sees a message leave whose sender is alone.
    fn note_monologue(&mut self, node: NodeId, place: Place, cluster: &View<'_>) {
        let log = cluster.volatile(node).map(|node| &node.log);
        let is_it = |regular: &&Regular| Place::of(regular) == place;
        if let Some(regular) = log.and_then(|log| log.iter().rev().find(is_it)) {
            self.note_sent(node, regular);
        }
    }

    fn note_message(&mut self, node: NodeId, place: Place, command: Command) -> Delivered {
        let mut again = false;
        let mut is_own = false;
        if let Some(Some(sent)) = self.sent_mut(place) {
            again = sent.delivered.contains(node);
            sent.delivered = sent.delivered.with(node);
            is_own = sent.regular.sender == node;
        }
        let record = self.record_mut(node);
        let (configuration, before) = (record.configuration, record.delivered);
        if record.ring == place.ring {
            record.skipped.extend((before + 1..place.number).take(NUMBERS_SKIPPED_MAX));
            record.delivered = before.max(place.number);
            record.own.retain(|number| *number != place.number);
        }
        record.own_delivered += u64::from(is_own);
        let mut digest = Digest::default();
        (record.contents.digest, place, command).hash(&mut digest);
        record.contents = Contents { count: record.contents.count + 1, digest: digest.finish() };
        Delivered { node, configuration, place, command, before, again }
    }

    /// A processor delivers something. Gives it, if it is a configuration.
    pub(crate) fn note_configuration(
        &mut self,
        node: NodeId,
        delivery: &Delivery,
    ) -> Option<Installed> {
        let Content::Notice { kind, subject: Subject::Nodes(members) } = delivery.content else {
            return None;
        };
        let code = delivery.log;
        let record = self.record_mut(node);
        let Record { configuration, ring, contents, .. } = *record;
        let left = Left { configuration, ring, contents };
        record.configuration = code;
        record.contents = Contents::default();
        let known = self.configurations.get_or_insert_with(code, Configuration::default);
        if known.installed.is_empty() {
            known.members = members;
        }
        let again = known.installed.contains(node);
        known.installed = known.installed.with(node);
        let mut undelivered = None;
        if kind == notice::REGULAR {
            let record = self.record_mut(node);
            undelivered = record.own.first().copied();
            (record.ring, record.delivered) = (code, 0);
            record.own.clear();
            record.skipped.clear();
        }
        Some(Installed { node, configuration: code, members, left, again, undelivered })
    }

    /// A processor fails.
    pub(crate) fn note_crash(&mut self, node: NodeId) {
        let codes: Vec<u64> = self.configurations.keys().copied().collect();
        for code in codes {
            if let Some(configuration) = self.configurations.get_mut(&code) {
                configuration.failed = configuration.failed.with(node);
            }
        }
        *self.record_mut(node) = Record::default();
    }

    /// A handler has run: who committed itself to what, and whether the token was there.
    pub(crate) fn note_step(&mut self, node: NodeId, cluster: &View<'_>) -> Option<Visited> {
        let state = cluster.volatile(node)?;
        let (visited, committed) = match &state.phase {
            Phase::Operational => (Some(&state.ring), None),
            Phase::Gather { .. } => (None, None),
            Phase::Commit { ring, members, .. } => (None, Some((*ring, *members))),
            Phase::Recovery(recovery) => (Some(&recovery.ring), None),
        };
        let agreed = committed.filter(|(_, members)| *members == state.alive());
        if let Some(code) = agreed.map(|(ring, _)| ring.code()) {
            let configuration =
                self.configurations.get_or_insert_with(code, Configuration::default);
            configuration.committed = configuration.committed.with(node);
        }
        self.note_visit(node, visited?)
    }

    fn note_visit(&mut self, node: NodeId, ring: &Ring) -> Option<Visited> {
        let code = ring.id.code();
        let record = self.record_mut(node);
        if record.visit == (code, ring.visits) {
            return None;
        }
        record.visit = (code, ring.visits);
        if ring.visits == 0 {
            return None;
        }
        let configuration = self.configurations.get_or_insert_with(code, Configuration::default);
        let hops = (configuration.hop, ring.hop);
        configuration.hop = ring.hop;
        Some(Visited { node, hops })
    }

    /// True if everybody is where it should be; nothing unless that has changed.
    pub(crate) fn note_settled(&mut self, cluster: &View<'_>) -> Option<bool> {
        let settled = is_settled(cluster);
        (std::mem::replace(&mut self.settled, settled) != settled).then_some(settled)
    }

    /// True if the watched processor was served, false if another one is watched now.
    pub(crate) fn note_served(&mut self, cluster: &View<'_>) -> Option<bool> {
        let waits = |node: NodeId| self.waits(node, cluster);
        let delivered =
            |node: NodeId| self.nodes.get(node.index()).map_or(0, |record| record.own_delivered);
        match self.watched {
            Some((node, count)) if waits(node) && delivered(node) == count => None,
            Some(_) => {
                self.watched = None;
                Some(true)
            }
            None => {
                let last = self.watched_last;
                let later = cluster.nodes().skip(last + 1);
                let next = later.chain(cluster.nodes()).find(|node| waits(*node))?;
                self.watched_last = next.index();
                self.watched = Some((next, delivered(next)));
                Some(false)
            }
        }
    }

    /// True if a processor works and has a message that is not delivered yet.
    pub(crate) fn waits(&self, node: NodeId, cluster: &View<'_>) -> bool {
        let own = self.nodes.get(node.index()).is_some_and(|record| !record.own.is_empty());
        works(node, cluster).is_some_and(|state| own || !state.waiting.is_empty())
    }
}

/// The most numbers of a ring that may be skipped.
const NUMBERS_SKIPPED_MAX: usize = 4_096;

/// A processor that runs and does not wait for its disk.
fn works<'a>(node: NodeId, cluster: &View<'a>) -> Option<&'a Totem> {
    let runs = cluster.status(node) == Status::Up && cluster.image(node) == cluster.durable(node);
    cluster.volatile(node).filter(|_| runs)
}

/// True if every processor that works is in a ring that all its members have installed.
pub(crate) fn is_settled(cluster: &View<'_>) -> bool {
    let in_ring = |node: NodeId, id: RingId| {
        let state = works(node, cluster);
        state.is_some_and(|it| it.phase == Phase::Operational && it.ring.id == id)
    };
    cluster.nodes().filter_map(|node| works(node, cluster)).all(|state| {
        let id = state.ring.id;
        // The representative answers for the others.
        let members =
            if state.me == id.representative { state.ring.members } else { NodeSet::default() };
        state.phase == Phase::Operational
            && in_ring(id.representative, id)
            && members.iter().all(|member| in_ring(member, id))
    })
}
