//! Reports entries that cannot be committed. This affects only the event log.

use quorate_core::{Argument, Cx, phrase};

use crate::presentation::rules;
use crate::state::configuration::intersection;
use crate::state::{Payload, Raft};

impl Raft {
    /// Logs an event if an entry was appended before the previous heartbeat but has still not been
    /// acknowledged by a quorum.
    pub(crate) fn report_stalled_entry(&mut self, cx: &mut Cx<'_, Self>) {
        let last_index = cx.durable().last_index();
        let leadership = self.role.leadership_mut();
        let previous_last_index =
            std::mem::replace(&mut leadership.last_index_at_heartbeat.0, last_index);
        let first_uncommitted = self.commit_index + 1;
        if first_uncommitted > previous_last_index {
            return;
        }
        let replicas =
            leadership.servers_where(|progress| progress.match_index >= first_uncommitted);
        if self.is_quorum(replicas, cx) {
            return;
        }
        let entry = match cx.durable().entry(first_uncommitted).map(|entry| entry.content) {
            Some(Payload::Command(command)) => command.operation.into(),
            Some(Payload::Configuration(_)) => Argument::Phrase(phrase!("a configuration")),
            Some(Payload::NoOp) | None => Argument::Phrase(phrase!("no-op" as multi_paxos_no_op)),
        };
        let voters = self.configurations.latest.voters_lacking_majority(replicas);
        let me = cx.me.into();
        let count = intersection(replicas, voters).len().into();
        if voters.len() == cx.nodes {
            cx.rule(&rules::LACKS_MAJORITY, [me, entry, count, voters.len().into()]);
        } else {
            cx.rule(&rules::LACKS_MAJORITY_OF, [me, entry, count, voters.into()]);
        }
    }
}
