//! Breakpoints, which pause playback when a node applies a rule.

use quorate_core::NodeId;

use super::{Session, SessionHandle};
use crate::state::Citation;

/// A session's breakpoints, each with a rule ID and an optional node. A breakpoint without a node
/// applies to all nodes.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Breakpoints(Vec<(&'static str, Option<NodeId>)>);

impl Breakpoints {
    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The nodes that have a breakpoint on any of these rules.
    pub(crate) fn nodes(&self, rules: &[&str]) -> impl Iterator<Item = Option<NodeId>> {
        self.0.iter().filter(|(rule, _)| rules.contains(rule)).map(|(_, node)| *node)
    }

    /// True if one of these rules has a breakpoint for `node` or for all nodes.
    pub(crate) fn covers(&self, rules: &[&str], node: Option<NodeId>) -> bool {
        self.nodes(rules)
            .any(|breakpoint_node| breakpoint_node.is_none() || breakpoint_node == node)
    }

    /// Removes the breakpoints on `rules` that apply to `node`, or sets them if there are none.
    pub(crate) fn toggle(&mut self, rules: &[&'static str], node: Option<NodeId>) {
        let was_set = self.covers(rules, node);
        let is_for_other_node = |breakpoint_node: Option<NodeId>| {
            breakpoint_node.zip(node).is_some_and(|(a, b)| a != b)
        };
        self.0.retain(|(rule, breakpoint_node)| {
            !rules.contains(rule) || is_for_other_node(*breakpoint_node)
        });
        if !was_set {
            self.0.extend(rules.iter().map(|rule| (*rule, node)));
        }
    }
}

impl Session {
    /// The breakpoints.
    pub(crate) const fn breakpoints(&self) -> &Breakpoints {
        &self.breakpoints
    }

    /// The current breakpoint hit, or `None` if the playback position has moved since the hit.
    pub(crate) fn breakpoint_hit(&self) -> Option<Citation> {
        let (hit, clock) = self.breakpoint_hit?;
        (hit.event == self.world().events() && clock == self.timeline.clock()).then_some(hit)
    }

    /// Finds the first rule application after event `start` that hits a breakpoint.
    fn first_hit_after(&self, start: u64) -> Option<Citation> {
        let events =
            (start + 1..=self.world().events()).take_while(|_| !self.breakpoints.is_empty());
        let events = events.filter_map(|number| self.timeline.window().find(number));
        let mut applications = events.flat_map(|event| self.rule_applications(event));
        let (hit, _) = applications
            .find(|(it, fired)| self.breakpoints.covers(&[fired.rule.id], Some(it.node)))?;
        Some(Citation { position: hit.event, ..hit })
    }
}

impl SessionHandle {
    /// Changes the breakpoints. They are not part of the run, so the listener is not notified.
    pub(crate) fn edit_breakpoints(&self, edit: impl FnOnce(&mut Breakpoints)) {
        edit(&mut self.session().borrow_mut().breakpoints);
    }

    /// True if a breakpoint in either session has paused playback at the current position.
    pub(crate) fn is_at_breakpoint(&self) -> bool {
        self.sessions().any(|side| side.read(Session::breakpoint_hit).is_some())
    }

    /// Calls `advance`, then rewinds to the first breakpoint hit along the way, if any.
    pub(super) fn stop_at_breakpoint(&self, advance: impl FnOnce() -> bool) -> bool {
        let starts: Vec<u64> =
            self.sessions().map(|side| side.read(|it| it.world().events())).collect();
        if !advance() {
            return false;
        }
        let hits = self.sessions().zip(starts).filter_map(|(side, start)| {
            let session = &mut *side.session().borrow_mut();
            session.breakpoint_hit = None;
            let hit = session.first_hit_after(start)?;
            Some((session.timeline.window().find(hit.event)?.timestamp.tick, hit, side.clone()))
        });
        if let Some((tick, hit, side)) = hits.min_by_key(|(tick, ..)| *tick) {
            side.update_silently(|session| {
                session.seek_event(hit.event);
                session.breakpoint_hit = Some((hit, tick));
            });
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::PROTOCOLS;
    use quorate_scenario::decode;

    use super::*;

    const ELECTION: &str = "1.raft.n5.c0.x1~100.fire.B.election~100.end"; // tidy: uses Raft rules
    const COMPARISON: &str = "1.raft.n3.c0~vs.raft~100.fire.B.election~100.end"; // tidy: same rules
    const VOTE: &[&str] = &["GRANTS_VOTE"];

    fn open(link: &str) -> SessionHandle {
        let (first, second) =
            decode(link, PROTOCOLS).expect("the link should parse").scenario.split_runs();
        SessionHandle::new(Session::open(first), second.map(Session::open))
    }

    /// Plays the run in long frames that each span many events. Returns the nodes that hit a
    /// breakpoint.
    fn play(session: &SessionHandle) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for _ in 0..10 {
            assert!(session.run(50.0, 1.0, || true));
            let hit = session.read(|session| {
                let execution = session.breakpoint_hit().and(session.execution(None, None))?;
                assert_eq!(execution.event.number, session.world().events());
                assert_eq!([execution.fired.rule.id], VOTE);
                Some(execution.node)
            });
            assert_eq!(hit.is_some(), session.is_at_breakpoint());
            nodes.extend(hit);
        }
        nodes.sort();
        nodes
    }

    #[test]
    fn playback_pauses_once_per_hit_and_again_after_rewinding() {
        let session = open(ELECTION);
        session.edit_breakpoints(|it| it.toggle(VOTE, None));
        let voters = [0, 2, 3, 4].map(NodeId::new);
        assert_eq!(play(&session), voters);
        session.update(|session| session.seek(100_000));
        assert_eq!(play(&session), voters);
    }

    #[test]
    fn breakpoint_for_one_node_ignores_the_others() {
        let session = open(ELECTION);
        session.edit_breakpoints(|it| it.toggle(VOTE, Some(NodeId::new(3))));
        assert_eq!(play(&session), [NodeId::new(3)]);
    }

    #[test]
    fn breakpoint_in_the_second_run_pauses_both() {
        let second = open(COMPARISON).other_session().expect("expected a second session");
        second.edit_breakpoints(|it| it.toggle(VOTE, None));
        assert!(second.run(50.0, 1.0, || true) && second.first().is_at_breakpoint());
        assert_eq!(second.now().clock, second.first().now().clock);
        assert_eq!(play(&second).len(), 1, "the other voter should be next");
    }

    #[test]
    fn toggling_for_all_nodes_replaces_single_nodes() {
        let (a, b) = (Some(NodeId::new(0)), Some(NodeId::new(1)));
        let mut breakpoints = Breakpoints::default();
        let mut toggle = |node| {
            breakpoints.toggle(VOTE, node);
            breakpoints.nodes(VOTE).collect::<Vec<_>>()
        };
        assert_eq!(toggle(a), [a]);
        assert_eq!(toggle(b), [a, b]);
        assert_eq!(toggle(a), [b]);
        assert_eq!(toggle(None), [None]);
        assert_eq!(toggle(a), []);
    }
}
