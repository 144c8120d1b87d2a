//! Chooses the lines on screen, and keeps the results that the user had no time to read.

use quorate_core::status::ProtocolStatus;
use quorate_core::{Language, PooledString, RequestId, Text, Tick, text};
use quorate_simulator::{Timeline, World};

use super::beats::{Beat, Line};
use super::log::Owner;
use super::narrative::Narrative;
use super::sentence::{Kind, Sentence};
use crate::outcome::{is_lost, lost_latest_write};
use crate::skip::Skipped;
use crate::{ClusterOutcome, OutcomeKind};

const VISIBLE_LINES: usize = 3;
/// A longer list of results would cover the nodes.
const LATEST_RESULTS: usize = 3;

/// The place to which the user has skipped.
#[derive(Clone, Copy)]
pub(super) struct Skip {
    period: Skipped,
    events: u64,
    clock: Tick,
}

/// The writes since the previous outcome. If they get no response, the latest outcome comes with
/// the number of nodes that have each.
#[derive(Default)]
pub(super) struct Counts {
    requests: Vec<RequestId>,
    /// The number of events before that outcome.
    events: u64,
}

impl Narrative {
    /// Forgets the skips and results that lie ahead after a rewind.
    pub(super) fn forget_future_results(&mut self, timeline: &Timeline) {
        let events = timeline.world().events();
        self.skip.take_if(|skip| timeline.clock() < skip.clock);
        if events + 1 < self.unread.end {
            self.unread = 0..0;
        }
        if events < self.counts.events {
            self.counts = Counts { requests: Vec::new(), events };
        }
    }

    /// Seeks forward, and replaces the sentences so far with one that says they were skipped.
    pub(crate) fn skip_to(&mut self, timeline: &mut Timeline, tick: Tick, period: Skipped) {
        self.sync(timeline);
        // The timeline keeps only its latest events, which may not include every result.
        self.look_ahead(timeline, tick, &|| true);
        let mut start = self.latest_event(timeline);
        if self.shows_unread(timeline) {
            start = start.min(self.unread.start);
        }

        timeline.seek(tick, u64::MAX);
        let events = timeline.world().events();
        self.skip = Some(Skip { period, events, clock: tick });
        self.unread = start..events + 1;
        self.sought_at = tick;
        self.interrupt();
        self.recall_counts(timeline);
    }

    /// True if the latest skip has passed the start-up.
    pub(crate) fn has_skipped_start_up(&self) -> bool {
        self.skip.is_some_and(|skip| skip.period == Skipped::StartUp)
    }

    /// Brings back the results that belong beside the outcome. Call it while that is shown.
    pub(crate) fn recall_results(&mut self, timeline: &Timeline) {
        // A skip or an earlier frame has already done so.
        if self.shows_counts(timeline) {
            return;
        }
        self.recall_counts(timeline);
        let Some((last, earlier)) = self.shown_beats(timeline).split_last() else { return };
        let Sentence { event: end, owner, .. } = last.sentence;

        // The guided pace has left time to read each result, but a rollback explains the outcome.
        let is_needed = |beat: &Beat| {
            if self.is_guided() { beat.is_rollback() } else { beat.sentence.is_result() }
        };
        if last.sentence.kind != Kind::Intervention
            && let Some(action) =
                earlier.iter().rposition(|it| it.sentence.kind == Kind::Intervention)
            && earlier[action..].iter().any(is_needed)
        {
            self.unread = earlier[action].sentence.event..end + 1;
        }
        // A single write may have its count on the latest line.
        if self.counts.requests.iter().all(|request| Owner::User(*request) == owner) {
            self.counts.requests.clear();
        }
    }

    fn recall_counts(&mut self, timeline: &Timeline) {
        let world = timeline.world();
        let mut requests = self.requests.active_after(self.counts.events, world);
        requests.retain(|id| self.is_users_own(*id, world));
        self.counts = Counts { requests, events: world.events() };
    }

    fn shows_counts(&self, timeline: &Timeline) -> bool {
        self.latest_event(timeline) <= self.counts.events
    }

    /// A beat's sentence. A small screen shows only the latest, so the action for which the
    /// start-up was skipped also says that.
    pub(super) fn text_of(&self, beat: &Beat) -> Text {
        let Sentence { event, tick, text, .. } = beat.sentence;
        match self.skip {
            Some(Skip { period: Skipped::StartUp, events, clock })
                if tick == clock && event == events + 1 =>
            {
                text!("Skipped the start-up. {action}", action = PooledString::nested(text))
            }
            _ => text,
        }
    }

    fn shown_beats(&self, timeline: &Timeline) -> &[Beat] {
        &self.beats.list[..self.shown(timeline).min(self.beats.list.len())]
    }

    /// The latest sentences, oldest first.
    #[must_use]
    pub fn lines(&self, timeline: &Timeline) -> Vec<Line> {
        let world = timeline.world();
        let shown = self.shown_beats(timeline);
        let skipped = self.skip.map_or(0, |skip| self.beats.count_until(skip.events));
        let shown = shown.get(skipped..).unwrap_or_default();

        let mut lines = Vec::new();
        for (index, beat) in shown.iter().enumerate().rev() {
            if lines.len() == VISIBLE_LINES {
                break;
            }
            let Sentence { kind, owner, .. } = beat.sentence;
            if kind == Kind::Completion && index > 0 {
                continue;
            }
            let later = &shown[index + 1..];
            let mut line = beat.line(world.events());
            line.text = self.text_of(beat);
            line.is_past = self.is_past(beat, world);
            self.spreads.complete(&mut line, beat, later, world);

            // A request's latest line carries its result. The current round has its own count.
            let is_current_round = matches!(kind, Kind::Round(_)) && later.is_empty();
            if let Some(next) = later.first().filter(|it| it.sentence.kind == Kind::Completion) {
                line.badges.extend(next.sentence.short_form);
                line.is_completed = true;
                line.is_past = self.is_past(next, world);
            } else if let Owner::User(request) = owner
                && !is_current_round
                && later.iter().all(|beat| beat.sentence.owner != owner)
                && !may_have_lost_holders(later, world)
            {
                line.badges.extend(self.requests.fate(request, world));
            }
            lines.insert(0, line);
        }

        if let (Some(skip), true) = (self.skip, lines.is_empty()) {
            let (text, is_past) = match skip.period {
                Skipped::StartUp => {
                    (text!("Skipped the start-up. Rewind to watch it"), skip.clock < self.sought_at)
                }
                // The outcome leads at once.
                Skipped::Consequences => (text!("Skipped ahead. Rewind to watch each step"), true),
            };
            lines.push(Line { is_past, ..Line::new(skip.events, text, "") });
        }
        lines
    }

    /// The unread results stay until another sentence appears.
    fn shows_unread(&self, timeline: &Timeline) -> bool {
        !self.unread.is_empty() && self.latest_event(timeline) <= self.unread.end
    }

    fn unread_beats(&self, timeline: &Timeline) -> impl Iterator<Item = &Beat> {
        let beats = if self.shows_unread(timeline) { self.shown_beats(timeline) } else { &[] };
        beats
            .iter()
            .filter(|it| it.sentence.is_result() && self.unread.contains(&it.sentence.event))
    }

    /// The time to read the unread results that are listed.
    pub(super) fn unread_results_ms(&self, timeline: &Timeline, language: Language) -> f64 {
        let beats = self.unread_beats(timeline).map(|beat| (beat, beat.is_rollback()));
        let (_, listed) = abridge(beats.collect());
        listed.iter().map(|beat| beat.reading_ms(beat.sentence.text, language)).sum()
    }

    /// See [`Session::unread_results`](crate::Session::unread_results).
    pub(crate) fn unread_results(&self, timeline: &Timeline) -> Vec<Line> {
        let world = timeline.world();
        let beats = self.unread_beats(timeline);
        let mut results =
            Vec::from_iter(beats.map(|beat| (beat.line(world.events()), beat.is_rollback())));
        for id in self.listed_writes(timeline) {
            if let Some(fate) = self.requests.fate(id, world) {
                results.push((Line::new(self.counts.events, fate, ""), is_lost(id, world)));
            }
        }

        let (count, mut lines) = abridge(results);
        if count > 0 {
            let text = text!("{count} earlier result" | "{count} earlier results");
            lines.insert(0, Line::new(0, text, ""));
        }
        lines
    }

    /// The writes without a response whose fate accompanies the headline, unless that states it.
    fn listed_writes(&self, timeline: &Timeline) -> Vec<RequestId> {
        let world = timeline.world();
        if self.shows_counts(timeline) {
            let mut writes = self.counts.requests.clone();
            if !writes.is_empty()
                && let Some(lost) = lost_latest_write(world)
                && ClusterOutcome::new(world, Language::English).kind == OutcomeKind::Neutral
            {
                writes.retain(|id| *id != lost.id);
            }
            return writes;
        }

        // The cluster view no longer shows a lost write, so it is listed at once.
        let headline = self.latest_beat(timeline).filter(|beat| !self.is_past(beat, world));
        let latest = headline.map(|beat| beat.sentence.owner);
        let mut writes = self.requests.lost_after(self.counts.events, world);
        writes.retain(|id| latest != Some(Owner::User(*id)) && self.is_users_own(*id, world));
        writes
    }

    /// False for a request that was sent before the run was opened.
    fn is_users_own(&self, id: RequestId, world: &World) -> bool {
        let request = world.client(id.client).and_then(|client| client.operation(id));
        request.is_some_and(|request| request.invoked >= self.opened_at)
    }
}

/// True if a fault among the `later` beats may have lowered the count of a gossip update, which
/// would then contradict a sentence about its spread.
fn may_have_lost_holders(later: &[Beat], world: &World) -> bool {
    later.iter().any(|beat| beat.sentence.is_fault())
        && matches!(world.status(&world.running_nodes()), Some(ProtocolStatus::Dissemination(_)))
}

/// Shortens a list of results to the latest few, and those that are flagged as a rollback or a
/// loss. Returns the number of omitted results, and the others.
fn abridge<T>(results: Vec<(T, bool)>) -> (usize, Vec<T>) {
    let earlier = results.len().saturating_sub(LATEST_RESULTS);
    let omitted = results[..earlier].iter().filter(|(_, is_essential)| !is_essential).count();

    // A count takes as much room as one result.
    let omitted = if omitted > 1 { omitted } else { 0 };
    let mut listed = Vec::new();
    for (index, (result, is_essential)) in results.into_iter().enumerate() {
        if omitted == 0 || index >= earlier || is_essential {
            listed.push(result);
        }
    }
    (omitted, listed)
}
