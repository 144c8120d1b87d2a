//! Detects redundant admin commands, so that menus can omit them.

use quorate_paxos::multi::MultiPaxos;
use quorate_proto::erase::Node;
use quorate_proto::{AdminCommand, AnyNode};

/// True if the node would accept the command without any effect. Most protocols reject a redundant
/// command instead, which the caller can detect with a dry run.
#[must_use]
pub fn is_redundant_command(node: &dyn AnyNode, command: AdminCommand) -> bool {
    let server = node.as_any().downcast_ref::<Node<MultiPaxos>>().and_then(Node::volatile);
    server.is_some_and(|server| server.is_redundant(command))
}
