//! The narration at the playback position, and the messages and request that it concerns.

use std::cell::RefMut;

use quorate_core::{Command, Language, Mark, Service, Tick, Tone};
use quorate_diagram::{ClusterOptions, Emphasis, MessageStyle};
use quorate_simulator::{Action, InFlightMessage, Packet};

use super::{Session, grid_narration};
use crate::guided::is_give_up;
use crate::{Line, Narrative, Prominence, initial_scenario};

impl Session {
    /// Returns `None` during a long seek, which would only be slowed down by narrating it.
    pub(crate) fn narrative(&self) -> Option<RefMut<'_, Narrative>> {
        self.pending_seek.is_none().then(|| {
            let mut narrative = self.narrative.borrow_mut();
            narrative.sync(&self.timeline);
            narrative
        })
    }

    /// The number of sentences that guided playback has shown.
    pub(crate) fn sentences_shown(&self) -> usize {
        let narrative = self.narrative.borrow();
        if narrative.is_guided() { narrative.shown(&self.timeline) } else { 0 }
    }

    /// True if every message in flight is a routine one, such as a heartbeat.
    #[must_use]
    pub fn has_only_routine_messages(&self) -> bool {
        let narrative = self.narrative.borrow();
        self.world().in_flight().all(|it| narrative.describe(it).0 == Prominence::Routine)
    }

    /// The latest sentences, oldest first. A user who pauses at an event also gets its rule, even
    /// if that is minor or repeated. The grid view has a summary instead.
    pub fn narration(&self, is_playing: bool) -> Vec<Line> {
        if self.uses_grid_view() {
            return Vec::from_iter(grid_narration(self).map(|text| Line::new(0, text, "")));
        }
        let Some(narrative) = self.narrative() else { return Vec::new() };
        let mut lines = narrative.lines(&self.timeline);
        // Among competing clients, the color of the user's request stands for the first client.
        if self.meta().service == Service::SingleDecision && self.world().clients().len() > 1 {
            lines.iter_mut().for_each(|line| line.is_own = false);
        }
        if lines.is_empty() {
            lines.extend(self.latest_mark_narration(narrative.sought_at));
        }
        if !is_playing
            && !narrative.is_guided()
            && let Some(event) = self.timeline.window().find(self.world().events())
            && event.timestamp.tick == self.timeline.clock()
            && lines.last().is_none_or(|line| line.event < event.number)
            && let Some(fired) = event.main_rule()
            && !is_give_up(event, fired)
        {
            lines.drain(..lines.len().saturating_sub(2));
            lines.push(Line::new(event.number, fired.text, fired.rule.source));
        }
        lines
    }

    /// The results and rollbacks of the user's requests that accompany the headline: those that a
    /// skip, an action or a constant speed has left no time to read, or that explain the outcome.
    /// A long list starts with a count of the earlier results, which omits no rollback.
    pub fn unread_results(&self) -> Vec<Line> {
        if self.uses_grid_view() {
            return Vec::new();
        }
        self.narrative().map_or_else(Vec::new, |it| it.unread_results(&self.timeline))
    }

    /// True if guided playback has outdated its latest sentence.
    pub(crate) fn is_sentence_outdated(&self) -> bool {
        let narrative = self.narrative.borrow();
        narrative.is_guided() && narrative.is_outdated(&self.timeline)
    }

    /// The latest sentence as plain text, unless it is past.
    pub(crate) fn caption(&self, is_playing: bool, language: Language) -> Option<String> {
        let line = self.narration(is_playing).pop().filter(|line| !line.is_past)?;
        Some(self.narrative.borrow().caption(&line, &self.timeline, language))
    }

    /// The fallback for a run whose recorded events are all routine. Only a fault is known to
    /// still apply, and only if no seek has passed it.
    fn latest_mark_narration(&self, sought_at: Tick) -> Option<Line> {
        let mut marks = self.timeline.branch().marks().iter().rev();
        let mark = marks.find(|mark| mark.event <= self.world().events() && mark.text.is_some())?;
        let is_past = mark.tick < sought_at || !matches!(mark.mark, Mark::Fault | Mark::Violation);
        Some(Line { is_past, ..Line::new(mark.event, mark.text?, "") })
    }

    /// The narration for the most recently applied rule in `ids`. Only recorded events are
    /// searched.
    pub fn latest_rule_narration(&self, ids: &[&str]) -> Option<Line> {
        let now = self.world().events();
        let past_events = self.timeline.window().events.iter().rev();
        let mut past_events =
            past_events.skip_while(|event| event.number > now).filter(|_| !ids.is_empty());
        past_events.find_map(|event| {
            let fired = event.rules.iter().rfind(|fired| ids.contains(&fired.rule.id))?;
            Some(Line::new(event.number, fired.text, fired.rule.source))
        })
    }

    /// The user's latest request, until it has completed and another action has followed.
    pub fn own_request(&self) -> Option<Command> {
        let run = self.timeline.run();
        let mut applied = run.actions()[..run.applied()].iter().rev().enumerate();
        let (later_actions, client) = applied.find_map(|(age, applied)| match applied.action {
            Action::Request { client, .. } | Action::RequestVia { client, .. } => {
                Some((age, run.world().client(client)?))
            }
            _ => None,
        })?;
        let request = client.latest_scripted()?;
        let is_open = client.operation(request.id).is_none_or(|it| it.returned.is_none());
        (is_open || later_actions == 0).then_some(request)
    }

    /// True once a request has been sent that a new run would not have sent by itself.
    pub fn has_sent_request(&self) -> bool {
        let run = self.timeline.run();
        let automatic = initial_scenario(self.opened_scenario.setup).actions;
        run.actions()[..run.applied()].iter().any(|applied| {
            matches!(applied.action, Action::Request { .. } | Action::RequestVia { .. })
                && !automatic.contains(applied)
        })
    }

    /// The styles of the messages in flight. In manual delivery, none is reduced to a dot.
    pub fn emphasis(&self) -> Emphasis {
        let tally = self.final_tally();
        let Some(mut narrative) = self.narrative() else { return Emphasis::default() };
        let has_room = narrative.has_room_for_names(&self.timeline);
        // The author of a script who steps through it needs to read every message.
        let has_dots = !self.is_manual() && (narrative.is_guided() || !self.runs_user_code());
        let is_guided = has_dots && narrative.is_guided();
        let hides_dots = is_guided && self.is_blurred;
        // Once there is no news, the repeats are all that is left to watch.
        let shows_repeats = !hides_dots && !narrative.has_news(&self.timeline);
        // A vote request or a rejection is not routine, even if no sentence mentions it.
        let is_contested = |message: &InFlightMessage| {
            let Packet::Message(message) = &message.packet else { return false };
            let kind = self.meta().message_kinds.get(message.kind());
            kind.is_some_and(|kind| matches!(kind.tone, Tone::Request | Tone::Rejection))
        };
        let drawn = self.world().in_flight().take(ClusterOptions::default().dots_max);
        let mut named = Vec::new();
        let styles = drawn.filter_map(|message| {
            let description = narrative.describe(message);
            if has_room && description.0 == Prominence::Featured {
                named.push(message.id);
            }
            let style = match description {
                // A message to its own sender has no path to travel.
                _ if is_guided && message.id.from == message.id.to => MessageStyle::Dot,
                (_, true) => MessageStyle::Own,
                (Prominence::Routine, _) if is_guided || has_dots && !is_contested(message) => {
                    MessageStyle::Dot
                }
                (Prominence::Repeated, _) if is_guided && !shows_repeats => MessageStyle::Dot,
                _ => return None,
            };
            Some((message.id, style))
        });
        let loss = narrative.narrated_loss(&self.timeline);
        Emphasis { styles: styles.collect(), named, hides_dots, has_dots, loss, tally }
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;

    #[test]
    fn narration_persists_during_heartbeats() {
        let script = format!("{} n5 c0 ~ 9000 end", DEFAULT_PROTOCOL.meta().id);
        assert!(!Session::open(crate::testing::scenario(&script)).narration(false).is_empty());
    }

    #[test]
    fn denied_votes_are_not_drawn_as_routine_messages() {
        let id = DEFAULT_PROTOCOL.meta().id;
        let script = format!("{id} n5 x2499 ~ 1171 cut E-ABCD ~ 1520 crash L");
        let decoded = quorate_scenario::decode(&script, &[DEFAULT_PROTOCOL]);
        let mut session = Session::open(decoded.expect("a valid script").scenario);
        session.seek(1_727 * quorate_core::time::MILLISECOND);
        assert!(session.world().in_flight_count() > 1);
        assert_eq!(session.emphasis().styles, []);
    }
}
