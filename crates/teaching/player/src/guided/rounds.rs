//! Narrates the spread of a gossip update with one beat for each round that reaches a new node.
//!
//! The rounds come from the events, because the monitor knows only the latest update, and a seek
//! narrates the past from the state at its end. How many nodes have the update now is a fact about
//! the state, so it comes from the protocol's status.

use quorate_core::status::ProtocolStatus;
use quorate_core::{Argument, NodeId, Rounds, Text, Tick, text};
use quorate_simulator::{Action, Event, EventKind, World};

use super::beats::{Beat, Beats, Line};
use super::log::{Entry, EventLog, Owner, Prominence, Trigger};
use super::requests::count_text;
use super::sentence::{Kind, Sentence};

/// True if a running node will still send an update to one that lacks it.
pub(super) fn is_spreading(world: &World) -> bool {
    let status = world.status(&world.running_nodes());
    matches!(status, Some(ProtocolStatus::Dissemination(status)) if status.is_spreading)
}

/// True if the sentence says that a node has received an update.
fn is_arrival(sentence: &Sentence, rounds: &Rounds) -> bool {
    rounds.arrivals.iter().any(|rule| rule.id == sentence.id)
}

/// True if a rule describes an exchange between nodes that carries an older write. The cluster
/// view shows only the latest update, and would contradict such a sentence.
fn is_outdated_exchange(sentence: &Sentence, log: &EventLog) -> bool {
    let is_request =
        matches!(sentence.trigger, Trigger::Message(message) if message.from.is_client());
    sentence.rule.is_some() && !is_request && log.names_older_write(&sentence.text)
}

/// The spread of one update.
struct Spread {
    update: Argument,
    /// The sentence of the node that accepted the update.
    acceptance: Text,
    owner: Owner,
    /// A later write spreads without sentences, for as long as its own line is the latest.
    is_later_request: bool,
    start: (u64, Tick),
    /// The event at which each node first stored the update, in order.
    holders: Vec<(u64, NodeId)>,
    /// The event from which the picture no longer follows this update.
    end: Option<u64>,
}

impl Spread {
    /// The spread that begins with the sentence of the node that accepted an update.
    fn starting_with(sentence: Sentence) -> Option<Self> {
        let Sentence { event, tick, node, owner, text, is_later_request, .. } = sentence;
        let node = node?;
        Some(Self {
            update: Rounds::named_update(&text)?,
            acceptance: text,
            owner,
            is_later_request,
            start: (event, tick),
            holders: vec![(event, node)],
            end: None,
        })
    }

    /// The number of the round in which a contact starts at this time.
    fn round_at(&self, tick: Tick, rounds: &Rounds) -> u64 {
        tick.saturating_sub(self.start.1 + 1) / rounds.period.max(1) + 1
    }

    /// The number of nodes that the update has reached in `events` events.
    fn count(&self, events: u64) -> usize {
        self.holders.partition_point(|(event, _)| *event <= events)
    }

    /// Says how many running nodes have the update, while it is the latest write.
    fn badge(&self, world: &World) -> Option<Text> {
        let Some(ProtocolStatus::Dissemination(status)) = world.status(&world.running_nodes())
        else {
            return None;
        };
        let latest = status.latest.filter(|it| self.update == it.update.into())?;
        Some(count_text(latest.update, latest.holders, status.members))
    }

    /// True if the event starts a contact that is worth showing whatever its result.
    fn is_push(&self, entry: &Entry, rounds: &Rounds) -> bool {
        let mut holders = self.holders[..self.count(entry.number)].iter();
        matches!(entry.trigger, Trigger::Timer(node, _)
            if rounds.pushes && holders.any(|(_, holder)| *holder == node))
    }

    /// The number of the latest round that has a beat, or 0.
    fn narrated_round(&self, beats: &Beats) -> u64 {
        let mut own = beats.list[beats.count_until(self.start.0)..].iter().rev();
        let round = own.find_map(|beat| match beat.sentence.kind {
            Kind::Round(number) => Some(number),
            _ => None,
        });
        round.unwrap_or(0)
    }

    fn prominence(&self) -> Prominence {
        if self.is_later_request { Prominence::Followed } else { Prominence::Featured }
    }

    /// The node to which an event has brought the update for the first time.
    fn new_holder(&self, event: &Event, sentences: &[Sentence], rounds: &Rounds) -> Option<NodeId> {
        let node = event.location?;
        let mut arrivals = sentences.iter().filter(|sentence| is_arrival(sentence, rounds));
        let brings_update =
            arrivals.any(|arrival| (rounds.brings)(&self.acceptance, &arrival.text));
        (brings_update && self.holders.iter().all(|(_, holder)| *holder != node)).then_some(node)
    }

    /// Features a push in the round that is being narrated. In another round, it is a repeat.
    fn show_push(&self, event: &Event, rounds: &Rounds, log: &mut EventLog, beats: &Beats) {
        if self.round_at(event.timestamp.tick, rounds) == self.narrated_round(beats) {
            log.promote_pushes(event.number, self.owner, Prominence::Featured);
        } else {
            log.promote(event.number, Prominence::Repeated);
        }
    }

    /// Shows the exchange that has brought the update to a node, and starts its round's beat.
    fn narrate_arrival(&self, event: u64, rounds: &Rounds, log: &mut EventLog, beats: &mut Beats) {
        let exchange: Vec<_> = log.ancestry(event).map(|it| (it.number, it.tick)).collect();
        for (event, _) in &exchange {
            log.promote_receipt(*event, self.prominence());
        }
        let number = exchange.last().map_or(0, |(_, tick)| self.round_at(*tick, rounds));
        let counts_in_place = self.is_later_request && beats.last_event() < self.start.0;
        if counts_in_place || number <= self.narrated_round(beats) {
            return;
        }
        let since = log.after(beats.last_event().max(self.start.0));
        let round: Vec<_> = since.filter(|it| self.round_at(it.tick, rounds) == number).collect();
        let pushes = round.iter().filter(|entry| self.is_push(entry, rounds));
        let pushes: Vec<_> = pushes.map(|entry| entry.number).collect();
        let is_shown = |entry: &&Entry| {
            pushes.contains(&entry.number) || exchange.iter().any(|it| it.0 == entry.number)
        };
        let Some(first) = round.into_iter().find(is_shown).or(log.get(event)) else { return };
        let text = rounds.activity.with([number.into()]);
        let mut sentence = Sentence::about(first, Kind::Round(number), self.owner, text);
        sentence.source = rounds.arrivals.first().map_or("", |rule| rule.source);
        sentence.id = rounds.arrivals.first().map_or("", |rule| rule.id);
        beats.start(sentence, log);
        for push in pushes {
            log.promote_pushes(push, self.owner, Prominence::Featured);
        }
    }
}

/// The updates that are narrated in rounds: the user's, or else the first of the workload.
#[derive(Default)]
pub(super) struct Spreads(Vec<Spread>);

impl Spreads {
    /// Takes the sentences that a round stands for from those of the event that `log` ends with.
    pub(super) fn add(
        &mut self,
        event: &Event,
        sentences: &mut Vec<Sentence>,
        log: &mut EventLog,
        beats: &mut Beats,
        world: &World,
    ) {
        let Some(monitor) = world.monitor() else { return };
        let Some(rounds) = &monitor.rounds(&world.setup().parameters) else { return };
        self.end_or_start(event, sentences, rounds);

        // An arrival stays for now if it may belong to the update that the cluster view follows.
        let followed = self.0.last_mut().filter(|spread| spread.end.is_none());
        sentences.retain(|sentence| {
            let is_needed =
                sentence.is_essential() || followed.is_some() && is_arrival(sentence, rounds);
            is_needed || !is_outdated_exchange(sentence, log)
        });
        let Some(spread) = followed else { return };

        if let Some(node) = spread.new_holder(event, sentences, rounds) {
            spread.holders.push((event.number, node));
            spread.narrate_arrival(event.number, rounds, log, beats);
        } else if log.get(event.number).is_some_and(|entry| spread.is_push(entry, rounds)) {
            spread.show_push(event, rounds, log, beats);
        }

        // The rounds follow the update from node to node, so any other rule needs one sentence.
        sentences.retain(|sentence| !is_arrival(sentence, rounds));
        for sentence in sentences {
            if sentence.kind == Kind::UserOperation {
                sentence.kind = Kind::Rule;
            }
        }
    }

    /// Ends the latest spread if an event supersedes it, and starts one if a node accepts an update
    /// that is narrated in rounds.
    fn end_or_start(&mut self, event: &Event, sentences: &mut Vec<Sentence>, rounds: &Rounds) {
        let acceptance = sentences.iter().find(|sentence| sentence.id == rounds.start.id).copied();
        let is_reset = matches!(event.kind, EventKind::Action(Action::Wipe(_)))
            || event.rules.iter().any(|fired| rounds.resets.contains(&fired.rule));

        // The picture follows the newer update, and a reset takes the update from a node.
        if (acceptance.is_some() || is_reset)
            && let Some(spread) = self.0.last_mut()
        {
            spread.end.get_or_insert(event.number);
        }

        let Some(spread) = acceptance.and_then(Spread::starting_with) else { return };
        if spread.owner.is_user() {
            self.0.push(spread);
            // The user's request has just been narrated.
            sentences.retain(|sentence| sentence.id != rounds.start.id);
        } else if self.0.is_empty() {
            self.0.push(spread);
        }
    }

    /// Adds the current count to the latest line, if it is about a round. Once `later` beats
    /// follow a round's line, it states the round's result instead.
    pub(super) fn complete(&self, line: &mut Line, beat: &Beat, later: &[Beat], world: &World) {
        let Kind::Round(round) = beat.sentence.kind else { return };
        let Some(spread) = self.0.iter().rfind(|it| it.start.0 <= line.event) else { return };
        if later.is_empty() {
            return line.badges.extend(spread.badge(world));
        }
        // Another sentence may come in the middle of a round.
        let next_round = later.iter().find(|it| matches!(it.sentence.kind, Kind::Round(_)));
        let end = next_round.map_or(world.events(), |it| it.sentence.event - 1);
        let new = spread.count(end).saturating_sub(spread.count(line.event - 1));
        if new > 0 {
            line.text = text!(
                "Round {round}: {count} more node receives {update}"
                    | "Round {round}: {count} more nodes receive {update}",
                count = new,
                update = spread.update,
            );
        }
    }

    /// Keeps only the first `events` events.
    pub(super) fn truncate(&mut self, events: u64) {
        while self.0.pop_if(|spread| spread.start.0 > events).is_some() {}
        if let Some(spread) = self.0.last_mut() {
            spread.holders.truncate(spread.count(events));
            spread.end.take_if(|end| *end > events);
        }
    }
}
