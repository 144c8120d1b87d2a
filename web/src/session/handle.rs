//! The handle through which components share a session, or the two sessions of a comparison.

use std::cell::RefCell;
use std::rc::Rc;

use quorate_core::Tick;
use quorate_lesson::Guide;
use quorate_scenario::{Scenario, SecondRun};
use quorate_simulator::Verdict;
use yew::Callback;

use super::lesson::ChangeKind;
use super::{PlaybackPosition, Session};
use crate::state::Side;

/// A shared session. Handles compare by identity, so passing a handle as a prop never causes a
/// re-render.
///
/// In a comparison, each protocol has its own session. The handle keeps the two clocks in sync and
/// applies node, link and client actions to both sessions, so components need no special logic for
/// comparisons.
#[derive(Clone)]
pub(crate) struct SessionHandle {
    shared: Rc<Shared>,
    side: Side,
}

struct Shared {
    first: RefCell<Session>,
    second: Option<RefCell<Session>>,
    listener: RefCell<Callback<PlaybackPosition>>,
    guide: RefCell<Guide>,
}

impl PartialEq for SessionHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shared, &other.shared) && self.side == other.side
    }
}

impl SessionHandle {
    /// Creates a handle to the first session. If there are two sessions, rewinds the one that is
    /// ahead.
    pub(crate) fn new(first: Session, second: Option<Session>) -> Self {
        let shared = Shared {
            first: RefCell::new(first),
            second: second.map(RefCell::new),
            listener: RefCell::new(Callback::noop()),
            guide: RefCell::default(),
        };
        let handle = Self { shared: Rc::new(shared), side: Side::First };
        handle.sync_clocks();
        handle
    }

    /// Rewinds whichever session is ahead, unless a seek is in progress.
    fn sync_clocks(&self) {
        if self.other_session().is_some() && !self.is_seeking() {
            let earliest_clock =
                self.sessions().map(|it| it.read(Session::now).clock).min().unwrap_or(0);
            self.sessions().for_each(|it| it.session().borrow_mut().sync_to(earliest_clock));
        }
    }

    /// True if a seek is in progress in either session.
    pub(crate) fn is_seeking(&self) -> bool {
        self.sessions().any(|it| it.read(|session| session.pending_seek().is_some()))
    }

    /// True if neither session has a scheduled event or action.
    pub(crate) fn is_idle(&self) -> bool {
        self.sessions().all(|it| it.session().borrow_mut().next_tick().is_none())
    }

    /// Continues the pending seek for one time slice.
    pub(crate) fn continue_seek(&self) {
        self.sessions().for_each(|it| it.session().borrow_mut().continue_seek());
        self.sync_clocks();
        self.publish();
    }

    /// The side of the comparison that this handle refers to. Always the first side for a single
    /// run.
    pub(crate) const fn side(&self) -> Side {
        self.side
    }

    /// The other session of a comparison.
    pub(crate) fn other_session(&self) -> Option<Self> {
        self.shared.second.as_ref()?;
        Some(Self { shared: Rc::clone(&self.shared), side: self.side.other() })
    }

    /// The first or only session.
    pub(super) fn first(&self) -> Self {
        Self { shared: Rc::clone(&self.shared), side: Side::First }
    }

    /// This session, followed by the other session if this is a comparison.
    pub(crate) fn sessions(&self) -> impl Iterator<Item = Self> + use<> {
        [self.clone()].into_iter().chain(self.other_session())
    }

    pub(super) fn session(&self) -> &RefCell<Session> {
        match (self.side, &self.shared.second) {
            (Side::Second, Some(second)) => second,
            _ => &self.shared.first,
        }
    }

    pub(super) fn guide(&self) -> &RefCell<Guide> {
        &self.shared.guide
    }

    /// Sets the change listener.
    pub(crate) fn set_listener(&self, listener: Callback<PlaybackPosition>) {
        *self.shared.listener.borrow_mut() = listener;
    }

    /// Reads the session. `read` must not modify it through another handle.
    pub(crate) fn read<R>(&self, read: impl FnOnce(&Session) -> R) -> R {
        read(&self.session().borrow())
    }

    /// Modifies the session and notifies the listener.
    pub(crate) fn update<R>(&self, update: impl FnOnce(&mut Session) -> R) -> R {
        let result = self.update_silently(update);
        self.publish();
        result
    }

    /// Modifies the session without notifying the listener. The frame loop uses this to throttle
    /// re-rendering.
    pub(crate) fn update_silently<R>(&self, update: impl FnOnce(&mut Session) -> R) -> R {
        let result = update(&mut self.session().borrow_mut());
        if let Some(other_session) = self.other_session() {
            let time = self.read(Session::destination);
            other_session.session().borrow_mut().follow(time);
        }
        result
    }

    /// The current playback position.
    pub(crate) fn now(&self) -> PlaybackPosition {
        let clock = self.read(Session::now).clock;
        PlaybackPosition {
            clock,
            revision: self.sessions().map(|it| it.read(Session::now).revision).sum(),
        }
    }

    /// Notifies the listener of the current playback position.
    pub(crate) fn publish(&self) {
        self.publish_change(ChangeKind::Position);
    }

    /// Updates the lesson state after a change, and then notifies the listener.
    pub(super) fn publish_change(&self, change: ChangeKind) {
        self.sync_lesson(change);
        let listener = self.shared.listener.borrow().clone();
        listener.emit(self.now());
    }

    /// Steps forward one event. In a comparison, steps to the end of the next tick that has an
    /// event.
    pub(crate) fn step(&self) {
        if self.other_session().is_none() {
            return self.update(Session::step);
        }
        let next = self.sessions().filter_map(|it| it.session().borrow_mut().next_tick()).min();
        self.go_to(next);
    }

    /// Steps back one event. In a comparison, rewinds to just before the last tick that had an
    /// event.
    pub(crate) fn step_back(&self) {
        if self.other_session().is_none() {
            return self.update(Session::step_back);
        }
        let latest = self.sessions().map(|it| it.read(|session| session.world().now())).max();
        self.go_to(latest.and_then(|latest| latest.checked_sub(1)));
    }

    /// Seeks to the next or previous marked event.
    pub(crate) fn seek_mark(&self, forward: bool) {
        if self.other_session().is_none() {
            self.update(|session| session.seek_mark(forward));
            return;
        }
        let marks = self.sessions().filter_map(|it| it.read(|session| session.mark_tick(forward)));
        self.go_to(if forward { marks.min() } else { marks.max() });
    }

    pub(super) fn go_to(&self, tick: Option<Tick>) {
        if let Some(tick) = tick {
            self.update(|session| session.seek(tick));
        }
    }

    /// The loaded scenario, plus every action performed since. For a comparison, it covers both
    /// runs.
    pub(crate) fn scenario(&self) -> Scenario {
        let first = self.first();
        let mut scenario = first.read(Session::scenario);
        if let Some(second) = first.other_session() {
            let Scenario { setup, actions, end, digest, .. } = second.read(Session::scenario);
            scenario.end = scenario.end.max(end);
            scenario.second_run = Some(Box::new(SecondRun { setup, actions, digest }));
        }
        scenario
    }

    /// The earliest violation in either session.
    pub(crate) fn first_violation(&self) -> Option<(Self, Verdict)> {
        let violations = self.sessions().filter_map(|it| {
            let verdict = it.read(Session::first_violation)?;
            Some((it, verdict))
        });
        violations.min_by_key(|(_, verdict)| verdict.site.as_ref().map(|at| at.timestamp))
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::PROTOCOLS;
    use quorate_core::{NodeId, Status, TimerCode};
    use quorate_scenario::{decode, link};
    use quorate_simulator::{Action, Group};

    use super::*;

    const COMPARISON_LINK: &str = concat!(
        "1.raft.n5.c2.x1.w0~vs.basic-paxos~", // tidy: both protocols serve clients
        "100.first.fire.B.election~400.X.L.S5~600.end",
    );

    fn open() -> SessionHandle {
        let (first, second) = decode(COMPARISON_LINK, PROTOCOLS)
            .expect("the link should parse")
            .scenario
            .split_runs();
        SessionHandle::new(Session::open(first), second.map(Session::open))
    }

    fn clocks(session: &SessionHandle) -> Vec<Tick> {
        session.sessions().map(|it| it.read(Session::now).clock).collect()
    }

    #[test]
    fn compared_sessions_share_a_clock() {
        let session = open();
        let other_session = session.other_session().expect("expected a second session");
        assert_eq!(clocks(&session), [600_000, 600_000]);
        session.update(|session| session.seek(200_000));
        assert_eq!(clocks(&session), [200_000, 200_000]);
        other_session.update(|session| session.seek(300_000));
        assert_eq!(clocks(&session), [300_000, 300_000]);
        for _ in 0..20 {
            let before = session.now();
            other_session.step();
            let after = session.now();
            assert!(after.clock > before.clock && after.revision > before.revision);
            assert_eq!(clocks(&session), [after.clock, after.clock]);
        }
        let clock_before_rewind = session.now().clock;
        session.step_back();
        assert!(session.now().clock < clock_before_rewind);
        session.seek_mark(false);
        assert!(session.now().clock < clock_before_rewind - 1);
    }

    #[test]
    fn node_action_applies_to_both_sides_at_same_time() {
        let session = open();
        session.step();
        session.act(Action::Crash(Group::one(NodeId::new(2))));
        for side in session.sessions() {
            assert_eq!(side.read(|session| session.status(NodeId::new(2))), Status::Crashed);
        }
        let text = link(&session.scenario());
        assert!(text.contains(".crash.C~") && !text.contains("first.crash"), "{text}");
        let round_tripped = decode(&text, PROTOCOLS).expect("the link should round-trip").scenario;
        assert_eq!(link(&round_tripped), text);
    }

    #[test]
    fn one_sided_timeout_keeps_shared_actions() {
        let session = open();
        session.update(|session| session.seek(700_000));
        session.act(Action::Crash(Group::one(NodeId::new(4))));
        session.update(|session| session.seek(650_000));
        let (node, timer) = (NodeId::new(0), TimerCode { kind: 0, subject: 0 });
        session.act(Action::Fire { node, timer });
        let text = link(&session.scenario());
        assert!(text.contains("first.fire.A"), "{text}");
        session.update(|session| session.seek(800_000));
        for side in session.sessions() {
            assert_eq!(side.read(|session| session.status(NodeId::new(4))), Status::Crashed);
        }
    }
}
