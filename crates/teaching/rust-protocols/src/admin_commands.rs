//! Detects redundant admin commands, so that menus can omit them.

use quorate_core::erase::Node;
use quorate_core::{AdminCommand, AnyNode};
use quorate_paxos::multi::MultiPaxos;

/// True if the node would accept the command without any effect. Most protocols reject a redundant
/// command instead, which the caller can detect with a dry run.
#[must_use]
pub fn is_redundant_command(node: &dyn AnyNode, command: AdminCommand) -> bool {
    let server = node.as_any().downcast_ref::<Node<MultiPaxos>>().and_then(Node::volatile);
    server.is_some_and(|server| server.is_redundant(command))
}
