//! Says in numbers how much of a quorum the nodes have, and what they lack.

use quorate_core::status::{Ability, Counted, QuorumCount, Shortfall, Threshold};
use quorate_core::{Argument, NodeSet, text, tr};

use super::Observer;

/// The nodes to which a count refers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// All running nodes.
    Running,
    /// The side of a partition that comes closest to its goal.
    BestSide,
    /// A side of a partition that has reached its goal.
    OneSide,
    /// The side of the leader that the previous sentence names.
    LeaderSide,
    /// The side of the nodes that the previous sentence names.
    TheirSide,
    /// The neighbors of the leader that the previous sentence names.
    Neighbors,
}

impl Observer<'_> {
    /// Explains why no side is able. If all running nodes together are not able either, the
    /// partition is beside the point.
    pub(super) fn explain(&self, best_side: Shortfall, when_healed: Ability) -> String {
        match when_healed {
            Ability::Unable(shortfall) => self.shortfall(shortfall, Scope::Running),
            Ability::Able | Ability::Uncertain(_) => self.shortfall(best_side, Scope::BestSide),
        }
    }

    pub(super) fn shortfall(&self, shortfall: Shortfall, scope: Scope) -> String {
        let text = match (shortfall, scope) {
            (Shortfall::Quorum(count), _) => return self.quorum(count, scope),
            (Shortfall::Proposer(nodes), Scope::Running) if self.has_stalled(nodes) => {
                text!("No running proposer can write to disk.")
            }
            (Shortfall::Coordinator(nodes), _) if self.has_stalled(nodes) => {
                text!("No coordinator that can write to disk is within reach.")
            }
            (Shortfall::Proposer(_), Scope::Running) => text!("No proposer is running."),
            (Shortfall::Proposer(_), _) => text!("No proposer can reach a quorum."),
            (Shortfall::Coordinator(nodes), Scope::Running) => {
                let (count, nodes) = (nodes.len(), Argument::Nodes(nodes));
                if count == 1 {
                    text!("Coordinator {nodes} is not running.")
                } else {
                    text!("Coordinators {nodes} are not running.")
                }
            }
            (Shortfall::Coordinator(nodes), Scope::TheirSide) => {
                text!("Coordinator {nodes} is on another side.", nodes = Argument::Nodes(nodes))
            }
            (Shortfall::Coordinator(_), _) => text!("No coordinator can reach a quorum."),
            (Shortfall::Contact, _) => {
                text!("The members form groups that never contact each other.")
            }
        };
        text.render(self.language)
    }

    fn has_stalled(&self, nodes: NodeSet) -> bool {
        self.stalled_nodes().any(|node| nodes.contains(node))
    }

    /// For example, "1 of 2 voters is running, and a quorum needs 2."
    pub(super) fn quorum(&self, count: QuorumCount, scope: Scope) -> String {
        let language = self.language;
        let QuorumCount { counted, threshold, members, present, total, needed } = count;
        let amount = match counted {
            Counted::Nodes => tr!(language, "{present} of {total} nodes"),
            Counted::Voters => tr!(language, "{present} of {total} voters"),
            Counted::OldVoters => tr!(language, "{present} of {total} old voters"),
            Counted::NewVoters => tr!(language, "{present} of {total} new voters"),
            Counted::Acceptors => tr!(language, "{present} of {total} acceptors"),
            Counted::Replicas(key) => tr!(language, "{present} of {key}'s {total} replicas"),
            Counted::Weight => tr!(language, "{present} of {total} weighted votes"),
            Counted::Groups => tr!(language, "a majority in {present} of {total} groups"),
        };
        let counts_nodes = !matches!(counted, Counted::Weight | Counted::Groups);
        // A read needs no disk, so its count includes the stalled nodes.
        let omits_stalled = threshold != Threshold::Read && self.has_stalled(members);
        let have = match scope {
            Scope::Running if omits_stalled && counts_nodes => {
                tr!(language, "{amount} can write to disk")
            }
            Scope::Running if omits_stalled => {
                tr!(language, "The nodes that can write to disk have {amount}")
            }
            Scope::BestSide if omits_stalled => {
                tr!(language, "Without the stalled disks, no side has more than {amount}")
            }
            Scope::TheirSide if omits_stalled => {
                tr!(language, "Without the stalled disks, that side has {amount}")
            }
            Scope::Running if !counts_nodes => tr!(language, "The running nodes have {amount}"),
            Scope::Running if present == 1 => tr!(language, "{amount} is running"),
            Scope::Running => tr!(language, "{amount} are running"),
            Scope::BestSide if counts_nodes && present > 1 => {
                tr!(language, "At most {amount} are running and connected")
            }
            Scope::BestSide => tr!(language, "No side has more than {amount}"),
            Scope::OneSide => tr!(language, "One side has {amount}"),
            Scope::LeaderSide => tr!(language, "Its side has {amount}"),
            // A crashed node is drawn on its side, but does not count.
            Scope::TheirSide if counts_nodes => tr!(language, "That side has {amount} running"),
            Scope::TheirSide => tr!(language, "That side has {amount}"),
            Scope::Neighbors => tr!(language, "Counting itself, it can reach {amount}"),
        };
        match threshold {
            Threshold::Quorum => tr!(language, "{have}, and a quorum needs {needed}."),
            Threshold::Joint => tr!(
                language,
                "{have}, and a quorum needs a majority of both the old and the new voters."
            ),
            Threshold::Election => tr!(language, "{have}, and electing a leader needs {needed}."),
            Threshold::Commit => tr!(language, "{have}, and committing needs {needed}."),
            Threshold::Read => tr!(language, "{have}, and R is {needed}."),
            Threshold::Write => tr!(language, "{have}, and W is {needed}."),
        }
    }
}
