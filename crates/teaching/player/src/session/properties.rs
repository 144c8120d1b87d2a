//! The status of the protocol's properties at the playback position.

use quorate_core::PropertyKind;
use quorate_simulator::{PropertyStatus, Verdict, ViolationSite, World};

use super::Session;

impl Session {
    /// Reads the simulator state that determines the verdicts.
    ///
    /// The timeline's state is that of the latest event, but a liveness deadline passes between two
    /// events. The deadlines are therefore also checked at the playback position.
    pub(crate) fn read_checked_world<T>(&self, read: impl Fn(&World) -> T) -> T {
        let clock = self.timeline.clock();
        if clock > self.world().now() && self.world().may_be_overdue(clock) {
            return read(self.timeline.run_from_now().world());
        }
        read(self.world())
    }

    /// See [`World::verdicts`].
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.read_checked_world(|world| world.verdicts().to_vec())
    }

    /// See [`World::results`].
    pub fn results(&self) -> Vec<Verdict> {
        self.read_checked_world(|world| world.results().collect())
    }

    /// The number of properties that hold, excluding reachability properties. A liveness property
    /// that has held before still counts while its next deadline is running, so that the number
    /// does not change with every request.
    pub fn properties_holding(&self) -> usize {
        self.read_checked_world(|world| {
            let holds = |it: &Verdict| it.status == PropertyStatus::Holds && !has_occurred(it);
            let is_blocked =
                |index| world.obligation(index).is_some_and(|it| it.deadline.is_none());
            let verdicts = world.verdicts().iter().enumerate();
            verdicts
                .filter(|(index, verdict)| holds(verdict) && !is_blocked(*index))
                .filter(|(index, _)| world.unmet_precondition(*index).is_none())
                .count()
        })
    }

    /// The number of properties that were not checked, including
    /// [linearizability](Self::unchecked_history).
    pub fn properties_not_checked(&self, is_playing: bool) -> usize {
        self.world().not_checked().count()
            + usize::from(self.unchecked_history(is_playing).is_some())
    }

    /// The property that was violated first.
    pub fn first_violation(&self) -> Option<Verdict> {
        let verdicts = self.verdicts();
        let violations =
            verdicts.iter().filter(|verdict| verdict.status == PropertyStatus::Violated);
        violations.min_by_key(|verdict| verdict.site.map(|at| at.timestamp)).cloned()
    }

    /// Seeks to the point at which a property was violated or first satisfied.
    pub fn seek_site(&mut self, site: &ViolationSite) {
        self.seek_event(site.event);
        // A liveness deadline expires between two events.
        if self.timeline.clock() < site.timestamp.tick {
            self.seek(site.timestamp.tick);
        }
    }
}

/// True for a reachability property whose target state has been reached. That state may be an
/// anomaly such as a lost write, so the UI never reports that such a property holds.
pub fn has_occurred(verdict: &Verdict) -> bool {
    verdict.status == PropertyStatus::Holds
        && matches!(verdict.property.expectation, PropertyKind::Sometimes)
}

#[cfg(test)]
mod tests {
    use quorate_core::time::SECOND;
    use quorate_scenario::decode;

    use super::*;

    #[test]
    fn missed_deadline_is_visible_at_its_site() {
        let link = "zab n2 c0 notifymax=654 bug=z22~300 hold next A-B 1000"; // tidy: a livelock
        let decoded = decode(link, quorate_catalog::PROTOCOLS).expect("the link should parse");
        let mut session = Session::open(decoded.scenario);
        session.seek(20 * SECOND);
        let site = session.first_violation().and_then(|it| it.site).expect("a missed deadline");
        session.seek(site.timestamp.tick - 1);
        assert!(session.first_violation().is_none());
        session.seek_site(&site);
        assert!(session.first_violation().is_some());
    }

    #[test]
    fn deadline_expires_while_a_custom_protocol_is_idle() {
        quorate_custom_protocol::install();
        let code = "const PROTOCOL = #{ deadline: 2000 };\nfn eventually_done(nodes) { false }";
        let mut session = Session::open(decode(code, &[]).expect("the code should parse").scenario);
        for (seconds, expected) in [(1, None), (3, Some("Done")), (1, None)] {
            session.seek(seconds * SECOND);
            assert_eq!(session.first_violation().map(|verdict| verdict.property.id), expected);
        }
    }
}
