//! A visitor who acts at random, without waiting for captions. The screen is compared with the
//! clients' history and the nodes' state.

use std::collections::{BTreeMap, BTreeSet};

use quorate_conformance::common::Failures;
use quorate_core::Language::English;
use quorate_core::status::ProtocolStatus;
use quorate_core::{
    Digest, Holding, Key, NodeId, Operation, OperationResult, Outcome, Service, Value,
};
use quorate_lesson::RunSide;
use quorate_player::OutcomeKind;
use quorate_simulator::{Action, ClientOperation, Packet, World};
use quorate_test_tiers::seeds;

use super::picture;
use super::visitor::Button::{Crash, Heal, Partition, Restart, Skip, Write};
use super::visitor::{Button, Visitor};

const FRAME_MS: f64 = 100.0;
const ACTIONS: u64 = 14;
const PAUSES_MS: [f64; 6] = [0.0, 100.0, 700.0, 2_000.0, 5_000.0, 12_000.0];
const ENDING_MS_MAX: f64 = 300_000.0;
/// *Write* has nine values, of which the automatic write takes one.
const WRITES_MAX: usize = 8;

/// Each write that a node holds.
fn holdings(world: &World, minimum: Holding) -> BTreeSet<(NodeId, Operation)> {
    let mut all = BTreeSet::new();
    for node in world.running_nodes() {
        world.visit_holdings(node, &mut |operation, holding| {
            if holding >= minimum && matches!(operation, Operation::Set { .. }) {
                all.insert((node, operation));
            }
        });
    }
    all
}

/// The number between two words, as in "holds 3 writes".
fn number_between(before: &str, text: &str, after: &str) -> Option<usize> {
    text.split_once(before)?.1.split_once(after)?.0.parse().ok()
}

struct Visit {
    visitor: Visitor,
    /// Each write that a node has applied at some time, even if the node has since crashed.
    ever_applied: BTreeSet<(NodeId, Operation)>,
    /// The latest count beside each caption.
    counts: BTreeMap<u64, usize>,
    /// The number of events at the last look at the picture.
    pictured_events: u64,
    /// The number of times that the picture has had to account for several writes in one place.
    backlogs_checked: usize,
    stored: BTreeSet<(NodeId, Operation)>,
    /// The writes that have vanished from the log of a running server.
    discarded: BTreeSet<Operation>,
    values_checked: usize,
    faults: BTreeSet<String>,
}

impl Visit {
    fn check(&mut self, holds: bool, fault: impl FnOnce() -> String) {
        if !holds {
            self.faults.insert(fault());
        }
    }

    /// Compares the screen with the state.
    fn observe(&mut self) {
        let world = self.visitor.world().clone();
        let running = world.running_nodes();
        let stored = holdings(&world, Holding::Stored);
        if let Some(ProtocolStatus::Log(_)) = world.status(&running) {
            let gone = self.stored.difference(&stored).filter(|(node, _)| running.contains(node));
            self.discarded.extend(gone.map(|(_, write)| *write));
        }
        self.stored = stored;

        let applied = holdings(&world, Holding::Committed);
        self.ever_applied.extend(&applied);
        self.check_counts_never_fall();
        if std::mem::replace(&mut self.pictured_events, world.events()) != world.events() {
            match world.status(&[NodeId::new(0)]) {
                Some(ProtocolStatus::Ring(_)) => self.check_undelivered_writes(&world),
                Some(ProtocolStatus::Dissemination(_)) => self.check_spreading_write(&world),
                _ => self.check_waiting_clients(&world),
            }
        }

        for (_, text) in self.visitor.screen.clone() {
            self.check(!text.contains("pinned") && !text.contains('`'), || text.clone());
            let plain = text.replace(['[', ']', '.'], "").replace("running nodes ", "");
            for words in Vec::from_iter(plain.split(' ')).windows(7) {
                let is_true = match *words {
                    ["x", "=", value, "on", "all", count, "servers"] => {
                        let has_value =
                            |node: &&NodeId| self.value_at(**node) == value.parse().ok();
                        count.parse() == Ok(running.iter().filter(has_value).count())
                            && running.len() == world.processes().len()
                    }
                    [count, "of", _, "delivered", ..] => {
                        let write = Operation::parse(&words[4..].join(" "));
                        let all = self.ever_applied.iter();
                        count.parse() == Ok(all.filter(|(_, held)| Some(*held) == write).count())
                    }
                    [count, "of", total, "has" | "have", _, _, value] => {
                        // A node keeps an overwritten rumor. In Scuttlebutt, each node owns an x.
                        let has_one_key = self.visitor.session().meta().id != "scuttlebutt";
                        let write = Operation::parse(&words[4..].join(" "));
                        let holders = applied.iter().filter(|(node, held)| {
                            Some(*held) == write
                                && (!has_one_key || self.value_at(*node) == value.parse().ok())
                        });
                        (count.parse(), total.parse()) == (Ok(holders.count()), Ok(running.len()))
                    }
                    _ => continue,
                };
                self.values_checked += 1;
                self.check(is_true, || format!("false: {text}"));
            }
        }
    }

    /// Covers the older captions too, which a laptop shows.
    fn check_counts_never_fall(&mut self) {
        for line in self.visitor.session().narration(true) {
            let text = line.render(English);
            let mut badges = line.badges.iter().map(|badge| badge.render(English));
            if let Some(count) = badges.find_map(|badge| number_between("", &badge, " of ")) {
                let previous = self.counts.insert(line.event, count);
                self.check(previous <= Some(count), || format!("falls from {previous:?}: {text}"));
            }
        }
    }

    /// A client's label must name the request that it waits for, and count the unsent ones.
    fn check_waiting_clients(&mut self, world: &World) {
        if world.clients().iter().all(|client| client.pending_request().is_none()) {
            return;
        }
        let labels = picture::labels(self.visitor.session());
        let run = self.visitor.session().timeline().run();
        let actions = run.actions()[..run.applied()].to_vec();
        for (id, client) in (0..).map(NodeId::client).zip(world.clients()) {
            let Some((command, _)) = client.pending_request() else { continue };
            let issued = actions.iter().filter(|applied| {
                matches!(applied.action, Action::Request { client, .. }
                    | Action::RequestVia { client, .. } if client == id)
            });
            let unsent = issued.count() - client.operations().len();
            let label = &labels[&id.to_string()];
            let is_complete = label.contains(&command.operation.to_string())
                && number_between("+", &format!("{label} "), " ").unwrap_or(0) == unsent;
            self.check(is_complete, || format!("{} and {unsent} more: {label}", command.operation));
            self.backlogs_checked += usize::from(unsent > 0);
        }
    }

    /// Until a node delivers a write, it must be in flight, at a node's label, or called lost.
    fn check_undelivered_writes(&mut self, world: &World) {
        let mut writes = Vec::from_iter(self.visitor.requests().map(|request| request.command));
        writes.retain(|write| {
            let is_in_flight = world.in_flight().any(|message| match &message.packet {
                Packet::Request(request) => request.command == *write,
                Packet::Message(message) => message.request() == Some(write.id),
                Packet::Reply(_) => false,
            });
            !is_in_flight
                && self.ever_applied.iter().all(|(_, applied)| *applied != write.operation)
                && !self.visitor.has_seen(&format!("{} is lost", write.operation))
        });
        if writes.is_empty() {
            return;
        }

        let labels = picture::labels(self.visitor.session());
        let texts = || labels.values();
        writes.retain(|write| {
            texts().all(|text| !text.contains(&format!("holds {}", write.operation)))
        });
        let counted: usize =
            texts().filter_map(|text| number_between("holds ", text, " writes")).sum();
        self.check(writes.len() <= counted, || format!("{writes:?} is not in {labels:?}"));
        self.backlogs_checked += usize::from(counted > 0);
    }

    /// While only some nodes have the latest write, exactly those must show its color or value.
    fn check_spreading_write(&mut self, world: &World) {
        let Some(ProtocolStatus::Dissemination(status)) = world.status(&world.running_nodes())
        else {
            return;
        };
        let Some(reach) = status.latest.filter(|reach| reach.holders < status.members) else {
            return;
        };
        let filled = picture::filled_nodes(self.visitor.session());
        if filled == reach.holders {
            return;
        }

        // In Scuttlebutt, a restart ends a generation, whose writes the other nodes then discard.
        let session = self.visitor.session();
        let run = session.timeline().run();
        let actions = run.actions()[..run.applied()].iter().rev().map(|applied| &applied.action);
        let mut since_write = actions.take_while(|action| {
            !matches!(action, Action::Request { operation, .. }
                | Action::RequestVia { operation, .. } if *operation == reach.update)
        });
        let has_restarted = since_write.any(|action| matches!(action, Action::Start(_)));
        if has_restarted && session.meta().id == "scuttlebutt" {
            return;
        }

        let Operation::Set { value, .. } = reach.update else { return };
        let labels = picture::labels(session);
        let has_value = |node: &NodeId| labels[&node.to_string()].contains(&format!("x = {value}"));
        let named = world.running_nodes().into_iter().filter(has_value).count();
        self.check(named == reach.holders, || format!("{reach:?} is not in {labels:?}"));
    }

    /// The value that the *State* tab shows.
    fn value_at(&self, node: NodeId) -> Option<i64> {
        let store = self.visitor.session().view(node)?.store?;
        store.iter().find_map(|binding| match *binding {
            Value::Binding(Key::X, value) => Some(value),
            _ => None,
        })
    }

    fn press(&mut self, button: Button) {
        self.visitor.press(button);
        self.observe();
    }

    fn watch(&mut self, ms: f64) {
        let end_ms = self.visitor.now_ms + ms;
        while self.visitor.now_ms < end_ms && !self.visitor.player.has_narration_ended() {
            self.visitor.frame(FRAME_MS);
            self.observe();
        }
    }

    fn act_at_random(&mut self, seed: u64) {
        let nodes = self.visitor.world().processes().len();
        let has_reads = self.visitor.session().meta().service == Service::RequestResponse;
        let mut writes = 0;
        for step in 0..ACTIONS {
            let draw = |purpose: u64, count| Digest::of(&(seed, step, purpose)) as usize % count;
            self.watch(PAUSES_MS[draw(0, PAUSES_MS.len())]);
            let node = NodeId::new(draw(1, nodes) as u16);
            let buttons =
                [Write, Write, Write, Write, Crash, Restart, Partition, Partition, Heal, Skip];
            match (buttons[draw(2, buttons.len())], draw(3, 4)) {
                (Write, 0) if has_reads => {
                    self.visitor.request(node, Operation::Get { key: Key::X });
                }
                (Write, _) if writes == WRITES_MAX => {}
                (Write, 1) => {
                    writes += 1;
                    let value = self.visitor.session().next_value();
                    self.visitor.request(node, Operation::Set { key: Key::X, value });
                }
                (button, _) => {
                    writes += usize::from(button == Write);
                    self.press(button);
                }
            }
        }
        self.press(Heal);
        self.press(Restart);
        if seed.is_multiple_of(2) {
            self.press(Skip);
        }
        self.watch(ENDING_MS_MAX);
    }

    /// The ways in which the screen may state a request's result, each as parts of one line.
    fn wordings(&self, request: &ClientOperation) -> Vec<[String; 2]> {
        let client = request.command.id.client;
        let operation = request.command.operation;
        let sent = format!("sends {operation} ");
        let caption = |text: String| [text, String::new()];
        match (self.visitor.session().meta().service, request.returned) {
            (Service::FireAndForget, _) => {
                let counts = ["have", "has", "delivered"].map(|verb| format!("{verb} {operation}"));
                let ends = ["superseded", "lost"].map(|fate| format!("{operation} is {fate}"));
                counts.into_iter().chain(ends).map(caption).collect()
            }
            (_, None) => vec![
                caption(format!("gives up on {operation}")),
                caption(format!("{operation} was not written")),
                caption(format!("rejects {operation}, so {client}")),
            ],
            (service, Some((_, Outcome::Done(OperationResult::Value(value))))) => {
                let value = value.map_or("no value".to_owned(), |value| value.to_string());
                let (sentence, badge) = match operation {
                    _ if service == Service::SingleDecision => (
                        format!("learns that the chosen value is {value}"),
                        format!("{value} chosen"),
                    ),
                    Operation::Get { .. } => (
                        format!("receives the result of GET x: {value}"),
                        format!("result: {value}"),
                    ),
                    _ => (format!("learns that {operation} succeeded"), "succeeded".to_owned()),
                };
                vec![caption(format!("{client} {sentence}")), [sent, format!("[{badge}]")]]
            }
            (_, Some(_)) => vec![[operation.to_string(), "failed".to_owned()]],
        }
    }

    fn check_history(&mut self) {
        let outcome = self.visitor.player.outcome(RunSide::First).map(|outcome| outcome.kind);
        let has_ended = !matches!(outcome, None | Some(OutcomeKind::NotYet));
        self.check(has_ended, || format!("the visit ends with {outcome:?}"));

        let applied = holdings(self.visitor.world(), Holding::Committed);
        let answers = self.visitor.session().meta().service != Service::FireAndForget;
        let requests = Vec::from_iter(self.visitor.requests().copied());
        let mut unstated = Vec::new();
        for request in &requests {
            // Equal requests with equal results each need a line of their own.
            let wordings = self.wordings(request);
            let needed = requests.iter().filter(|other| self.wordings(other) == wordings).count();
            let lines = self.visitor.seen.iter().filter(|sighting| {
                wordings.iter().any(|parts| parts.iter().all(|part| sighting.text.contains(part)))
            });
            let shown = BTreeSet::from_iter(lines.map(|sighting| sighting.event)).len();
            let operation = request.command.operation;
            let place = requests.iter().take_while(|other| *other != request);
            if shown < needed - place.filter(|other| self.wordings(other) == wordings).count() {
                unstated.push(operation);
            }

            let is_applied = applied.iter().any(|(_, write)| *write == operation);
            let is_late = answers && is_applied && request.returned.is_none();
            let says_late = self.visitor.has_seen(&format!("{operation} took effect"));
            self.check(is_late || !says_late, || format!("{operation} did not take effect"));
            if is_late && !says_late {
                unstated.push(operation);
            }
            let says_unwritten = self.visitor.has_seen(&format!("{operation} was not written"));
            self.check(!(says_unwritten && is_applied), || format!("{operation} was written"));
            let says_lost = self.visitor.has_seen(&format!("{operation} is lost"));
            let was_applied = self.ever_applied.iter().any(|(_, write)| *write == operation);
            self.check(!(says_lost && was_applied), || format!("{operation} is not lost"));
        }

        // A long list only counts its earlier results.
        let lists = self.visitor.seen.iter();
        let counted: usize =
            lists.filter_map(|sighting| number_between("", &sighting.text, " earlier")).sum();
        self.check(unstated.len() <= counted, || format!("no result for {unstated:?}"));
        for write in self.discarded.clone() {
            let is_named = self.visitor.has_seen(&format!("discards {write}"));
            self.check(is_named, || format!("{write} is discarded silently"));
        }
    }
}

#[test]
fn an_impatient_visitor_learns_what_became_of_every_request() {
    let mut failures = Failures::default();
    let mut discarded = 0;
    let mut values_checked = 0;
    let mut backlogs = BTreeSet::new();
    let logs = ["raft", "multi-paxos", "zab"];
    let gossip = ["rumor", "anti-entropy", "direct-mail", "scuttlebutt"];
    for protocol in logs.into_iter().chain(["basic-paxos", "totem"]).chain(gossip) {
        for seed in seeds(6, 60) {
            let mut visit = Visit {
                visitor: Visitor::arrive(protocol, seed),
                ever_applied: BTreeSet::new(),
                counts: BTreeMap::new(),
                pictured_events: 0,
                backlogs_checked: 0,
                stored: BTreeSet::new(),
                discarded: BTreeSet::new(),
                values_checked: 0,
                faults: BTreeSet::new(),
            };
            visit.act_at_random(seed);
            visit.check_history();
            failures.check(visit.faults.is_empty(), || {
                format!("{protocol}, seed {seed}: {:?}\n{}", visit.faults, visit.visitor.story())
            });
            discarded += visit.discarded.len();
            values_checked += visit.values_checked;
            if visit.backlogs_checked > 0 {
                backlogs.insert(protocol);
            }
        }
    }
    failures.report();
    assert!(discarded > 0 && values_checked > 0, "{discarded} discards, {values_checked} values");
    assert_eq!(Vec::from_iter(backlogs), ["basic-paxos", "multi-paxos", "raft", "totem", "zab"]);
}
