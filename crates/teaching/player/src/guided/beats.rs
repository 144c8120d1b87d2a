//! Decides whether a sentence starts a beat, joins one, or is only counted.

use quorate_core::{CompactSort, Language, NodeId, Stake, Text, Tick, text};
use quorate_simulator::Group;

use super::log::{EventLog, Owner, Prominence, Trigger};
use super::sentence::{Kind, Sentence};
use super::writes;

/// Nodes that apply one rule within this many hops of each other share a sentence.
const JOIN_HOPS: Tick = 2;
/// A new beat brings its causes of up to this many hops ago into the narration.
pub(super) const CAUSE_HOPS: Tick = 4;
/// Playback follows this many nodes through a rule, and only counts the others.
const FOLLOWED_NODES_MAX: usize = 5;
/// The number of beats or repeats that a sentence is compared with, which bounds its cost.
const MEMORY_BEATS: usize = 200;

const WORD_MS: f64 = 250.0;
const IDEOGRAPH_MS: f64 = 150.0;
const BADGE_MS: f64 = 500.0;
const COMPLETION_MS: f64 = 1_000.0;
const READING_MS_MIN: f64 = 1_500.0;

/// One sentence of the narration, as it reads at some moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Line {
    /// The number of the event that it describes.
    pub event: u64,
    /// The sentence.
    pub text: Text,
    /// The citation of the rule, which may be empty.
    pub source: &'static str,
    /// True if the event serves the user's request.
    pub is_own: bool,
    /// True if the sentence no longer describes its node, or a seek has passed it. It then cannot
    /// be the headline.
    pub is_past: bool,
    /// Notes on the other nodes that did the same, and on the repeats so far.
    pub badges: Vec<Text>,
    /// True if the last badge is the response to the request that the sentence sends.
    pub is_completed: bool,
}

impl Line {
    /// Creates a line about a single event.
    #[must_use]
    pub const fn new(event: u64, text: Text, source: &'static str) -> Self {
        Self {
            event,
            text,
            source,
            is_own: false,
            is_past: false,
            badges: Vec::new(),
            is_completed: false,
        }
    }

    /// Renders the sentence and its badges as plain text.
    #[must_use]
    pub fn render(&self, language: Language) -> String {
        let append = |line, badge: &Text| format!("{line} [{}]", badge.render(language));
        self.badges.iter().fold(self.text.render(language), append)
    }
}

/// A node that joined a beat.
struct Member {
    sentence: Sentence,
    has_same_predicate: bool,
}

/// One sentence with its events.
pub(super) struct Beat {
    pub(super) sentence: Sentence,
    members: Vec<Member>,
    /// The events that repeated the rule later, in order.
    repeats: Vec<u64>,
    forgotten_repeats: usize,
}

impl Beat {
    /// The line after `events` events. Badges never anticipate the run.
    pub(super) fn line(&self, events: u64) -> Line {
        let members = self.members.iter().take_while(|member| member.sentence.event <= events);
        let same = members.clone().filter(|member| member.has_same_predicate);
        let nodes = &Group::new(
            same.filter_map(|member| member.sentence.node).take(FOLLOWED_NODES_MAX + 1),
        );
        let repeats = self.repeats.partition_point(|event| *event <= events);
        let count = members.count() - nodes.len() + repeats + self.forgotten_repeats;
        let mut badges = Vec::new();
        badges.extend((!nodes.is_empty()).then(|| text!("also {nodes}")));
        badges.extend((count > 0).then(|| text!("+{number} similar", number = count)));
        let Sentence { event, text, note, source, owner, .. } = self.sentence;
        badges.extend(note);
        Line { is_own: owner.is_user(), badges, ..Line::new(event, text, source) }
    }

    /// The sentences of the nodes that joined the beat, in order.
    pub(super) fn others(&self) -> impl Iterator<Item = &Sentence> {
        self.members.iter().map(|member| &member.sentence)
    }

    pub(super) fn is_rollback(&self) -> bool {
        self.sentence.kind == Kind::Discard
    }

    /// The time to read the beat, whose sentence is shown as `text`.
    pub(super) fn reading_ms(&self, text: Text, language: Language) -> f64 {
        if self.sentence.kind == Kind::Completion {
            return COMPLETION_MS;
        }
        let text = text.render(language);
        let is_ideograph = |character| matches!(character, '\u{4e00}'..='\u{9fff}');
        let words = text.split(|character| character == ' ' || is_ideograph(character));
        let words = words.filter(|word| word.contains(char::is_alphanumeric)).count();
        let ideographs = text.chars().filter(|character| is_ideograph(*character)).count();
        let has_badge = !self.members.is_empty() || self.sentence.note.is_some();
        let badge_ms = if has_badge { BADGE_MS } else { 0.0 };
        (WORD_MS * words as f64 + IDEOGRAPH_MS * ideographs as f64 + badge_ms).max(READING_MS_MIN)
    }

    /// True if the beat already speaks for the sentence's node at that instant.
    fn covers(&self, sentence: &Sentence) -> bool {
        self.sentence.covers(sentence) || self.others().any(|member| member.covers(sentence))
    }

    fn includes(&self, node: Option<NodeId>) -> bool {
        self.sentence.node == node || self.others().any(|member| member.node == node)
    }
}

/// The beats of a run, in the order of their first events.
#[derive(Default)]
pub(super) struct Beats {
    pub(super) list: Vec<Beat>,
    /// The latest repeats since the last beat, and the beat that counts each. They may yet turn out
    /// to cause something new.
    recent_repeats: Vec<(Sentence, usize)>,
}

impl Beats {
    /// Adds the sentences of one event. Of a node's rules, the most important gets the sentence.
    /// Among equals, that is the first after a timeout, which names the cause, and otherwise the
    /// last, which names the result. An essential rule gets a sentence of its own.
    pub(super) fn add_event(&mut self, sentences: &[Sentence], log: &mut EventLog) {
        let trigger = log.entries.back().map(|entry| entry.trigger);
        for group in sentences.chunk_by(|one, next| one.rank().and(next.rank()).is_some()) {
            let mut group: Vec<_> = group.iter().zip(0..).collect();
            let order = if matches!(trigger, Some(Trigger::Timer(..))) { -1 } else { 1 };
            group.compact_sort_by_key(|(sentence, index)| (sentence.rank(), order * *index));
            group.into_iter().rev().for_each(|(sentence, _)| self.add(*sentence, log));
        }
    }

    fn add(&mut self, sentence: Sentence, log: &mut EventLog) {
        let hop = log.get(sentence.event).map_or(0, |entry| entry.hop);
        let oldest_cause = sentence.tick.saturating_sub(CAUSE_HOPS * hop);
        let expired = self.recent_repeats.partition_point(|(cause, _)| cause.tick < oldest_cause);
        let excess = self.recent_repeats.len().saturating_sub(MEMORY_BEATS);
        self.recent_repeats.drain(..expired.max(excess));
        if matches!(sentence.kind, Kind::Dequeue | Kind::Stall | Kind::Result | Kind::Completion) {
            return self.start(sentence, log);
        }
        if sentence.rule.is_some_and(|rule| rule.is_minor) {
            return self.add_routine(sentence, hop, log);
        }
        if self.join(&sentence, hop, log) {
            return;
        }
        if let Some(index) = self.beat_of_earlier_request(&sentence) {
            // That beat names another value, so it must not count this sentence.
            self.recent_repeats.push((sentence, index));
            return log.promote(sentence.event, writes::prominence(&sentence, hop, log));
        }
        if let Some(index) = self.repeated_beat(&sentence)
            && !self.is_news_in_contest(&sentence, hop)
        {
            self.list[index].repeats.push(sentence.event);
            self.recent_repeats.push((sentence, index));
            return log.promote(sentence.event, Prominence::Repeated);
        }
        let mut counted = self.recent_repeats.iter().filter(|(it, _)| it.is_later_request);
        if self.memory().any(|(_, beat)| beat.covers(&sentence))
            || counted.any(|(it, _)| it.covers(&sentence))
        {
            return;
        }
        let mut causes = self.take_causes(&sentence, log);
        let timeout = causes.first().unwrap_or(&sentence).event;
        let loss = log.loss_behind(timeout, self.last_event()).and_then(Sentence::about_loss);
        if let Some(loss) = loss.filter(|loss| self.repeated_beat(loss).is_none()) {
            causes.insert(0, loss);
        }
        for cause in causes {
            if !self.join(&cause, hop, log) {
                self.start(cause, log);
            }
        }
        self.start(sentence, log);
    }

    /// Narrates a defining rule that is routine. It gets one sentence in a run, and its repeats
    /// stay in the background.
    fn add_routine(&mut self, sentence: Sentence, hop: Tick, log: &mut EventLog) {
        if self.memory().any(|(_, beat)| beat.sentence.id == sentence.id) {
            return;
        }
        // An ack must answer the ping that has just been narrated, rather than another one.
        if let Some(Beat { sentence: last, .. }) = self.list.last()
            && last.rule.is_some_and(|rule| rule.is_minor)
            && sentence.tick <= last.tick + CAUSE_HOPS * hop
            && log.ancestry(sentence.event).all(|entry| entry.number != last.event)
        {
            return;
        }
        self.start(sentence, log);
    }

    /// Appends a beat. Its event must not precede [`Self::last_event`].
    pub(super) fn start(&mut self, sentence: Sentence, log: &mut EventLog) {
        let is_brief = sentence.is_later_request
            && (sentence.is_attempt() || matches!(sentence.kind, Kind::Result | Kind::Completion));
        let prominence = if is_brief { Prominence::Followed } else { Prominence::Featured };
        log.promote(sentence.event, prominence);
        self.recent_repeats.clear();
        let (members, repeats) = (Vec::new(), Vec::new());
        self.list.push(Beat { sentence, members, repeats, forgotten_repeats: 0 });
    }

    /// The event of the latest beat.
    pub(super) fn last_event(&self) -> u64 {
        self.list.last().map_or(0, |beat| beat.sentence.event)
    }

    /// The remembered beats and their indexes, latest first.
    pub(super) fn memory(&self) -> impl Iterator<Item = (usize, &Beat)> + Clone {
        self.list.iter().enumerate().rev().take(MEMORY_BEATS)
    }

    /// The beats with the sentence's rule and owner since the last intervention, latest first.
    fn precedents(&self, sentence: &Sentence) -> impl Iterator<Item = (usize, &Beat)> + Clone {
        let recent = self.memory().take_while(|(_, beat)| {
            !beat.sentence.renews_rules() && beat.sentence.event > sentence.last_direction
        });
        recent.filter(|(_, beat)| {
            beat.sentence.owner == sentence.owner && beat.sentence.has_same_rule(sentence)
        })
    }

    /// Adds the sentence to a beat in which other nodes are doing the same, if there is one.
    fn join(&mut self, sentence: &Sentence, hop: Tick, log: &mut EventLog) -> bool {
        let own_side = self.precedents(sentence).find(|it| !it.1.sentence.is_rival_of(sentence));
        let Some((index, beat)) = own_side else { return false };
        let latest = beat.members.last().map_or(beat.sentence.tick, |member| member.sentence.tick);
        // A node that does the same for several peers in a row needs only one sentence.
        let is_another_peer = sentence.tick <= beat.sentence.tick + JOIN_HOPS * hop
            && beat.sentence.differs_only_in_peers(sentence);
        if matches!(sentence.kind, Kind::Intervention | Kind::Violation)
            || sentence.kind == (Kind::Election { has_leader: true })
            || sentence.tick > latest + JOIN_HOPS * hop
            || beat.includes(sentence.node) && !is_another_peer
            || self.has_later_line(index, sentence)
        {
            return false;
        }
        let has_same_predicate = beat.sentence.has_same_predicate(sentence);
        if matches!(sentence.kind, Kind::Election { .. } | Kind::Consequence | Kind::Loss)
            && !has_same_predicate
        {
            return false;
        }
        let event = sentence.event;
        let is_followed = 1 + beat.members.len() < FOLLOWED_NODES_MAX;
        log.promote(event, if is_followed { Prominence::Featured } else { Prominence::Repeated });
        self.list[index].members.push(Member { sentence: *sentence, has_same_predicate });
        true
    }

    /// True if a line below the beat `index` names the sentence's node. In that beat, the sentence
    /// would seem to have come first.
    fn has_later_line(&self, index: usize, sentence: &Sentence) -> bool {
        sentence.node.is_some()
            && self.list[index + 1..].iter().any(|it| it.includes(sentence.node))
    }

    /// True if the sentence's node has joined a line with a later event.
    fn has_joined_since(&self, sentence: &Sentence) -> bool {
        let mut members = self.memory().flat_map(|(_, beat)| beat.others());
        members.any(|it| it.node == sentence.node && it.event > sentence.event)
    }

    /// True if a contest that is being narrated needs a line for this sentence. Later contests are
    /// only counted, until one of them succeeds.
    fn is_news_in_contest(&self, sentence: &Sentence, hop: Tick) -> bool {
        let is_recent = |beat: &Beat| sentence.tick <= beat.sentence.tick + CAUSE_HOPS * hop;
        match self.precedents(sentence).find(|it| !it.1.sentence.is_rival_of(sentence)) {
            // The node comes over from a rival, which is how a contest is decided.
            Some((index, beat)) => {
                let mut later =
                    self.list[index + 1..].iter().filter(|it| it.includes(sentence.node));
                sentence.rule.is_some_and(|rule| rule.stake == Some(Stake::Vote))
                    && is_recent(beat)
                    && !beat.includes(sentence.node)
                    && later.any(|it| it.sentence.has_same_rule(sentence))
            }
            None => self.precedents(sentence).next().is_some_and(|(_, rival)| is_recent(rival)),
        }
    }

    /// True if the narration has said that the client resent the sentence's request.
    fn follows_retry(&self, sentence: &Sentence) -> bool {
        let mut beats = self.memory().map(|(_, beat)| &beat.sentence);
        beats.any(|it| (it.kind, it.owner) == (Kind::Retry, sentence.owner))
    }

    /// The index of the beat that has already said this.
    fn repeated_beat(&self, sentence: &Sentence) -> Option<usize> {
        let mut precedents = self.precedents(sentence);
        let repeated = match sentence.kind {
            Kind::Intervention | Kind::Violation | Kind::Round(_) => None,
            Kind::Dequeue | Kind::Stall | Kind::Result | Kind::Completion => None,
            Kind::Election { has_leader: true } => {
                precedents.next().filter(|(_, beat)| beat.sentence.text == sentence.text)
            }
            Kind::Election { has_leader: false } => {
                precedents.find(|(_, beat)| beat.sentence.has_same_predicate(sentence))
            }
            // A retry fails in the same way at the next node, or else leads to something new.
            Kind::UserOperation if self.follows_retry(sentence) => precedents.next(),
            // The user's update is news at each of the first nodes, so that it visibly spreads.
            Kind::UserOperation => {
                let nodes: usize = precedents.clone().map(|(_, beat)| 1 + beat.members.len()).sum();
                precedents
                    .find(|(_, beat)| nodes >= FOLLOWED_NODES_MAX || beat.includes(sentence.node))
            }
            // Each hop of a lookup is news, unless there are too many to follow.
            Kind::Consequence => {
                let is_long = precedents.clone().count() >= FOLLOWED_NODES_MAX;
                precedents.find(|(_, beat)| is_long || beat.sentence.text == sentence.text)
            }
            // The workload is the background, which an intervention does not make new.
            Kind::Rule if sentence.owner == Owner::Workload && !sentence.is_essential() => {
                self.memory().find(|(_, beat)| beat.sentence.has_same_rule(sentence))
            }
            Kind::Loss if sentence.node.is_some() => {
                precedents.find(|(_, beat)| beat.sentence.has_same_predicate(sentence))
            }
            Kind::Rule | Kind::Loss | Kind::Retry | Kind::Discard => {
                let own_side = precedents.clone().find(|it| !it.1.sentence.is_rival_of(sentence));
                own_side.or_else(|| precedents.next())
            }
        };
        repeated.map(|(index, _)| index)
    }

    /// Takes the repeats that led to a new beat. For example, after several failed elections, the
    /// successful one is narrated from its timeout on.
    fn take_causes(&mut self, sentence: &Sentence, log: &EventLog) -> Vec<Sentence> {
        let mut repeats = std::mem::take(&mut self.recent_repeats);
        repeats.retain(|(repeat, _)| !repeat.is_later_request);

        let mut direct = Vec::new();
        // Each hop can have two events: a disk write and a receipt.
        for entry in log.ancestry(sentence.event).take(1 + 2 * CAUSE_HOPS as usize) {
            // The client's further retries stay counted, along with what led to them.
            if entry.trigger.is_at_client() && entry.number < sentence.event {
                break;
            }
            let own = repeats.iter().rfind(|(repeat, _)| repeat.event == entry.number);
            direct.extend(own.map(|(repeat, _)| (repeat, entry.parent)));
        }
        let mut causes: Vec<Sentence> = Vec::new();
        for (repeat, index) in repeats.iter().filter(|_| sentence.owner != Owner::Workload) {
            // The other receivers of a broadcast belong to the same beat.
            let parent = log.get(repeat.event).map(|entry| entry.parent).filter(|it| *it > 0);
            let is_new_event = causes.last().is_none_or(|cause| cause.event != repeat.event);
            if is_new_event
                && (repeat.node, repeat.tick) != (sentence.node, sentence.tick)
                && direct.iter().any(|(cause, cause_parent)| {
                    (cause.event == repeat.event || parent == Some(*cause_parent))
                        && cause.has_same_rule(repeat)
                })
                && !self.has_joined_since(repeat)
            {
                self.list[*index].repeats.retain(|event| *event != repeat.event);
                causes.push(*repeat);
            }
        }
        causes
    }

    /// Keeps only the first `events` events.
    pub(super) fn truncate(&mut self, events: u64) {
        while self.list.pop_if(|beat| beat.sentence.event > events).is_some() {}
        self.recent_repeats.clear();
        for beat in &mut self.list {
            while beat.members.pop_if(|member| member.sentence.event > events).is_some() {}
            while beat.repeats.pop_if(|event| *event > events).is_some() {}
        }
    }

    /// Frees the details of the events before `number`. Returns the number of beats removed.
    pub(super) fn forget_before(&mut self, number: u64) -> usize {
        let removed = self.count_until(number).saturating_sub(MEMORY_BEATS);
        self.list.drain(..removed);
        self.recent_repeats.clear();
        for beat in &mut self.list {
            beat.forgotten_repeats += beat.repeats.partition_point(|event| *event < number);
            beat.repeats.retain(|event| *event >= number);
        }
        removed
    }

    /// The number of beats that start within the first `events` events.
    pub(super) fn count_until(&self, events: u64) -> usize {
        self.list.partition_point(|beat| beat.sentence.event <= events)
    }
}
