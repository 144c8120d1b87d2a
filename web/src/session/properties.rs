//! The status of the protocol's properties at the playback position.

use quorate_proto::PropertyKind;
use quorate_sim::{PropertyStatus, Verdict, World};

use super::Session;

impl Session {
    /// Reads the simulator state that determines the verdicts.
    ///
    /// The timeline's state is that of the latest event, but a liveness deadline passes between two
    /// events. The deadlines are therefore also checked at the playback position.
    fn read_checked_world<T>(&self, read: fn(&World) -> T) -> T {
        let clock = self.timeline.clock();
        if clock > self.world().now() && self.world().may_be_overdue(clock) {
            return read(self.timeline.run_from_now().world());
        }
        read(self.world())
    }

    /// See [`World::verdicts`].
    pub(crate) fn verdicts(&self) -> Vec<Verdict> {
        self.read_checked_world(|world| world.verdicts().to_vec())
    }

    /// See [`World::results`].
    pub(crate) fn results(&self) -> Vec<Verdict> {
        self.read_checked_world(|world| world.results().collect())
    }

    /// The number of properties that hold, excluding reachability properties. A liveness property
    /// that has held before still counts while its next deadline is running, so that the number
    /// does not change with every request.
    pub(crate) fn properties_holding(&self) -> usize {
        self.read_checked_world(|world| {
            let holding = world.verdicts().iter().zip(world.results()).filter(|(verdict, result)| {
                let is_blocked = matches!(result.status, PropertyStatus::Pending(it) if it.deadline.is_none());
                verdict.status == PropertyStatus::Holds && !has_occurred(verdict) && !is_blocked
            });
            holding.count()
        })
    }

    /// The number of properties that were not checked.
    pub(crate) fn properties_not_checked(&self) -> usize {
        self.world().not_checked().count()
    }

    /// The property that was violated first.
    pub(crate) fn first_violation(&self) -> Option<Verdict> {
        let verdicts = self.verdicts();
        let violations =
            verdicts.iter().filter(|verdict| verdict.status == PropertyStatus::Violated);
        violations.min_by_key(|verdict| verdict.site.map(|at| at.event)).cloned()
    }
}

/// True for a reachability property whose target state has been reached. That state may be an
/// anomaly such as a lost write, so the UI never reports that such a property holds.
pub(crate) fn has_occurred(verdict: &Verdict) -> bool {
    verdict.status == PropertyStatus::Holds
        && matches!(verdict.property.expectation, PropertyKind::Sometimes)
}

#[cfg(test)]
mod tests {
    use quorate_proto::time::SECOND;
    use quorate_scenario::decode;

    use super::*;

    #[test]
    fn deadline_expires_while_a_custom_protocol_is_idle() {
        quorate_script::install();
        let code = "const PROTOCOL = #{ deadline: 2000 };\nfn eventually_done(nodes) { false }";
        let mut session = Session::open(decode(code, &[]).expect("the code should parse").scenario);
        for (seconds, expected) in [(1, None), (3, Some("Done")), (1, None)] {
            session.seek(seconds * SECOND);
            assert_eq!(session.first_violation().map(|verdict| verdict.property.id), expected);
        }
    }
}
