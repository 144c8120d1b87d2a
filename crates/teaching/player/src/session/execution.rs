//! Finds the rule that a node applied last, which the Algorithm tab highlights.

use quorate_core::{Argument, NodeId, RuleFired};
use quorate_simulator::{Event, significance};

use super::Session;

/// A reference to a rule that an event applied. The Algorithm tab shows the rule until the playback
/// position changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Citation {
    /// The playback position at which this reference was created, as an event count.
    pub position: u64,
    /// The number of the event that applied the rule.
    pub event: u64,
    /// An index into the event's rules.
    pub index: usize,
    /// The node that applied the rule.
    pub node: NodeId,
}

/// A rule application and the event in which it occurred.
pub struct Execution<'a> {
    /// The event.
    pub event: &'a Event,
    /// The node that applied the rule.
    pub node: NodeId,
    /// The rule to highlight.
    pub fired: &'a RuleFired,
    /// The IDs of all rules that the node applied in the event.
    pub rules: Vec<&'static str>,
}

impl Session {
    /// Returns the latest recorded rule application on `node`, or on any node if `node` is `None`.
    /// If the user looked up a rule or a breakpoint was hit at the current playback position, that
    /// rule is returned instead.
    pub fn execution(
        &self,
        node: Option<NodeId>,
        cited: Option<Citation>,
    ) -> Option<Execution<'_>> {
        let (now, window) = (self.world().events(), self.timeline.window());
        let matches_position_and_node =
            |it: &Citation| it.position == now && node.is_none_or(|node_id| node_id == it.node);
        let citation = cited
            .into_iter()
            .chain(self.breakpoint_hit())
            .find(matches_position_and_node)
            .or_else(|| {
                let mut past_events =
                    window.events.iter().rev().skip_while(|event| event.number > now);
                past_events.find_map(|event| {
                    self.cite(event, |rule_node, _| node.is_none_or(|node| node == rule_node))
                })
            })?;
        let event = window.find(citation.event)?;
        let matching_rules =
            self.rule_applications(event).filter(|(it, _)| it.node == citation.node);
        let rules = matching_rules.map(|(_, fired)| fired.rule.id).collect();
        Some(Execution {
            event,
            node: citation.node,
            fired: event.rules.get(citation.index)?,
            rules,
        })
    }

    /// Returns the IDs of the rules that fired in the latest events, without duplicates.
    pub fn recent_rules(&self) -> Vec<&'static str> {
        // The Algorithm tab calls this on every frame, so the search is bounded.
        const EVENTS_MAX: usize = 3_000;
        let now = self.world().events();
        let events = self.timeline.window().events.iter().rev();
        let past_events = events.skip_while(|event| event.number > now).take(EVENTS_MAX);
        let mut rules = Vec::new();
        for fired in past_events.flat_map(|event| &event.rules) {
            if !rules.contains(&fired.rule.id) {
                rules.push(fired.rule.id);
            }
        }
        rules
    }

    /// Returns a citation for the most significant matching rule in an event, which is chosen like
    /// [`Event::main_rule`].
    pub fn cite(
        &self,
        event: &Event,
        matches: impl Fn(NodeId, &RuleFired) -> bool,
    ) -> Option<Citation> {
        let matching_applications =
            self.rule_applications(event).filter(|(it, fired)| matches(it.node, fired));
        matching_applications
            .max_by_key(|(_, fired)| significance(fired))
            .map(|(citation, _)| citation)
    }

    /// The protocol rules that were applied in an event. The simulator's own rules are excluded
    /// because they have no pseudocode.
    pub(crate) fn rule_applications<'a>(
        &self,
        event: &'a Event,
    ) -> impl Iterator<Item = (Citation, &'a RuleFired)> + use<'a> {
        let (position, rules) = (self.world().events(), self.meta().rules);
        let matching_rules =
            event.rules.iter().enumerate().filter(|(_, fired)| rules.contains(&fired.rule));
        matching_rules.filter_map(move |(index, fired)| {
            // `event.location` is `None` for an action that targets several nodes. In that case,
            // the first argument of the rule's text identifies the node.
            let node = event.location.or(match fired.text.arguments() {
                [Argument::Node(node), ..] => Some(*node),
                _ => None,
            })?;
            Some((Citation { position, event: event.number, index, node }, fired))
        })
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;
    use crate::session::start::LEAD_IN;

    #[test]
    fn execution_follows_rewinding_and_the_node() {
        let mut session = Session::new_run(DEFAULT_PROTOCOL, 7);
        session.seek(session.timeline().clock() + 4 * LEAD_IN);
        let node = NodeId::new(1);
        let mut events = Vec::new();
        while let Some(execution) = session.execution(Some(node), None) {
            let number = execution.event.number;
            assert!(number <= session.world().events());
            assert_eq!(execution.event.location, Some(node));
            events.push(number);
            session.seek_event(number - 1);
        }
        assert!(events.len() > 2, "{events:?}");
    }

    #[test]
    fn a_minor_rule_does_not_hide_an_earlier_rule_of_its_event() {
        let mut session = Session::new_run(DEFAULT_PROTOCOL, 7);
        session.seek(session.timeline().clock() + quorate_core::time::SECOND);
        let mut checked = 0;
        for event in &session.timeline().window().events {
            let [.., earlier, last] = &event.rules[..] else { continue };
            if last.rule.is_minor && !earlier.rule.is_minor {
                let main = event.main_rule().expect("the event has rules").rule;
                assert!(!main.is_minor, "{}", main.id);
                let cited = session.cite(event, |_, fired| fired.rule == main);
                assert_eq!(session.cite(event, |_, _| true), cited);
                checked += 1;
            }
        }
        assert!(checked > 0);
    }

    #[test]
    fn citation_expires_when_the_position_changes() {
        let mut session = Session::new_run(DEFAULT_PROTOCOL, 7);
        session.seek(session.timeline().clock() + 4 * LEAD_IN);
        let first =
            session.timeline().window().find(1).expect("the first event should be recorded");
        let cited = session.cite(first, |_, _| true);
        let displayed_execution =
            |session: &Session| session.execution(None, cited).map(|it| it.event.number);
        assert_eq!(displayed_execution(&session), Some(1));
        session.step();
        assert!(displayed_execution(&session) > Some(1));
    }
}
