//! Selects the narration for the playback position.

use quorate_core::{Meta, Text};
use quorate_scenario::describe_action;
use quorate_simulator::{Action, Event, EventKind};

use super::Session;

/// The latest line of narration.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Narration {
    /// The number of the event that it describes.
    pub(crate) event: u64,
    /// The narration text.
    pub(crate) text: Text,
    /// The citation for the applied rule. Empty if the event is no longer recorded.
    pub(crate) source: &'static str,
}

impl Session {
    /// Returns the most recent narration. If several events in the same tick have a narration, the
    /// one with the highest priority is used.
    pub(crate) fn narration(&self) -> Option<Narration> {
        let now = self.world().events();
        let past_events = self.timeline.window().events.iter().rev();
        let past_events = past_events.skip_while(|event| event.number > now);
        let mut narrations =
            past_events.filter_map(|event| Some((event, event_narration(event, self.meta())?)));
        let Some((last, latest)) = narrations.next() else {
            return self.latest_mark_narration(now);
        };
        let same_tick =
            narrations.take_while(|(event, _)| event.timestamp.tick == last.timestamp.tick);
        let highest_priority =
            same_tick.fold(
                latest,
                |highest_priority, (_, it)| {
                    if it.0 > highest_priority.0 { it } else { highest_priority }
                },
            );
        Some(highest_priority.1)
    }

    /// The narration for the latest marked event. This is the fallback when more recent events have
    /// been evicted from the history.
    fn latest_mark_narration(&self, now: u64) -> Option<Narration> {
        let mut marks = self.timeline.branch().marks().iter().rev();
        let point = marks.find(|point| point.event <= now && point.text.is_some())?;
        Some(Narration { event: point.event, text: point.text?, source: "" })
    }

    /// The narration for the most recently applied rule in `ids`. Only recorded events are
    /// searched.
    pub(crate) fn latest_rule_narration(&self, ids: &[&str]) -> Option<Narration> {
        let now = self.world().events();
        let past_events = self.timeline.window().events.iter().rev();
        let mut past_events =
            past_events.skip_while(|event| event.number > now).filter(|_| !ids.is_empty());
        past_events.find_map(|event| {
            let fired = event.rules.iter().rfind(|fired| ids.contains(&fired.rule.id))?;
            let source = fired.rule.source;
            Some(Narration { event: event.number, text: fired.text, source })
        })
    }
}

/// An event's narration and priority. Violations rank highest, then actions and marked rules, then
/// other rules.
fn event_narration(event: &Event, meta: &'static Meta) -> Option<(u8, Narration)> {
    let make_narration = |text, source| Narration { event: event.number, text, source };
    if let Some((_, text)) = event.violations.first() {
        return Some((3, make_narration(*text, "")));
    }
    if let EventKind::Action(action) = &event.kind {
        // How the receiver handles a message is more informative than the delivery itself.
        let priority = if matches!(action, Action::DeliverMatching(_)) { 0 } else { 2 };
        return Some((priority, make_narration(describe_action(action, meta), "")));
    }
    let marked_rule = event.rules.iter().rfind(|fired| fired.rule.mark.is_some());
    let fired = marked_rule.or(event.rules.last())?;
    Some((1 + u8::from(marked_rule.is_some()), make_narration(fired.text, fired.rule.source)))
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;
    use crate::session::start::LEAD_IN;

    #[test]
    fn narration_never_describes_future_events() {
        let mut session = Session::new_run(DEFAULT_PROTOCOL, 7);
        session.seek(session.timeline().clock() + 4 * LEAD_IN);
        while session.world().events() > 1 {
            session.step_back();
            let now = session.world().events();
            assert!(session.narration().is_none_or(|it| it.event <= now));
        }
    }
}
