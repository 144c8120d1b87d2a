//! Dispatch of admin commands: leadership transfer, membership changes and forced removal.

use quorate_core::{AdminCommand, Cx};

use crate::meta::admin_command;
use crate::presentation::rules;
use crate::state::extensions::MemberStatus;
use crate::state::{LeaderState, Raft};

impl Raft {
    pub(crate) fn run_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        let subject = command.subject.filter(|node| !node.is_client() && node.index() < cx.nodes);
        match (command.kind, subject) {
            (admin_command::TRANSFER, target) => self.transfer_to(target, cx),
            (admin_command::FORCE_REMOVE, Some(server)) => self.force_remove(server, cx),
            _ if !self.role.is_leader() => {
                cx.rule(&rules::CANNOT_CHANGE, [cx.me.into()]);
                cx.decline();
            }
            (admin_command::ADD, Some(server)) => {
                self.on_membership_command(server, MemberStatus::Voter, cx);
            }
            (admin_command::REMOVE, Some(server)) => {
                self.on_membership_command(server, MemberStatus::NonMember, cx);
            }
            (admin_command::LEARNER, Some(server)) => {
                self.on_membership_command(server, MemberStatus::Learner, cx);
            }
            (admin_command::LEAVE, _) => self.on_leave_command(cx),
            _ => cx.decline(),
        }
    }

    /// Reports the commands that a former leader had accepted, and that no successor inherits.
    pub(crate) fn report_dropped_commands(&self, leadership: &LeaderState, cx: &mut Cx<'_, Self>) {
        let change = &leadership.reconfiguration;
        // A target that is already in the log can survive the leader.
        let appended = self.configurations.latest.without_old_voters();
        if change.target.is_some_and(|target| target != appended) || change.leave_requested {
            cx.rule(&rules::DROPS_CHANGE, [cx.me.into()]);
        }
        // A target that has caught up was sent TimeoutNow, and deposes this leader as intended.
        if let Some(target) = leadership.transfer_target
            && leadership.progress[target.index()].match_index < cx.durable().last_index()
        {
            cx.rule(&rules::DROPS_TRANSFER, [cx.me.into(), target.into()]);
        }
    }
}
