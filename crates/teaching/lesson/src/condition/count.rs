//! Progress counts and display labels for single clauses.

use quorate_core::{Argument, Language, NodeId, RuleInfo};
use quorate_scenario::describe_action;
use quorate_simulator::{Event, Setup, World};

use super::{Clause, Condition, NodeSelector, ViewCache};

/// The progress of a clause, as in "leaders: 1 of 2".
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClauseProgress {
    /// The current count.
    pub found: usize,
    /// The count required for the clause to hold.
    pub needed: usize,
    /// The nodes counted, if the clause counts nodes.
    pub nodes: Vec<NodeId>,
}

impl ClauseProgress {
    pub(crate) const fn new(found: usize, needed: usize) -> Self {
        Self { found, needed, nodes: Vec::new() }
    }

    pub(crate) fn from_bool(is_true: bool) -> Self {
        Self::new(is_true.into(), 1)
    }

    /// True if the clause holds.
    #[must_use]
    pub const fn is_met(&self) -> bool {
        self.found >= self.needed
    }
}

impl Condition {
    /// Returns the progress toward this condition immediately after an event.
    pub(crate) fn count(
        &self,
        world: &World,
        event: &Event,
        views: &mut ViewCache,
    ) -> ClauseProgress {
        let any_nodes = NodeSelector::Count(0);
        let (counting_clause, needed) = match *self.clauses.as_slice() {
            [Clause::InRole(NodeSelector::Count(needed), role)] => {
                (Clause::InRole(any_nodes, role), needed)
            }
            [
                Clause::HasOperation {
                    selector: NodeSelector::Count(needed),
                    operation,
                    committed,
                },
            ] => (Clause::HasOperation { selector: any_nodes, operation, committed }, needed),
            [Clause::InformedCount(needed)] => {
                let propagation = world.history().and_then(|history| history.propagation());
                return ClauseProgress::new(
                    propagation.map_or(0, |propagation| propagation.arrivals().len()),
                    needed,
                );
            }
            _ => {
                return ClauseProgress::from_bool(
                    self.matching_nodes_cached(world, event, views).is_some(),
                );
            }
        };
        let nodes = counting_clause.matching_nodes(world, event, views).unwrap_or_default();
        ClauseProgress { found: nodes.len(), needed, nodes }
    }

    /// The index of the property that the condition requires to be violated, if any.
    pub(crate) fn violated_property(&self) -> Option<usize> {
        if let [Clause::Violated(index)] = *self.clauses { Some(index) } else { None }
    }

    /// True if the condition matches individual events rather than states.
    pub(crate) fn is_event(&self) -> bool {
        matches!(
            self.clauses.as_slice(),
            [Clause::RuleFired(..) | Clause::ActionApplied(_) | Clause::LinkDelayed(..)]
        )
    }

    /// Returns the label of a single-clause condition. The label omits the required node count.
    pub(crate) fn label(&self, setup: &Setup, language: Language) -> Option<String> {
        let meta = setup.protocol.meta();
        let text = match *self.clauses.first()? {
            Clause::RuleFired(node, id) => {
                let rule = meta.rules.iter().find(|rule| rule.id == id)?;
                return Some(rule_label(rule, node, language));
            }
            Clause::ActionApplied(ref action) => describe_action(action, meta),
            Clause::LinkDelayed(left, right) => LINK_DELAYED.with([left.into(), right.into()]),
            Clause::InRole(who, id) => {
                let role = meta.roles.iter().find(|role| role.id == id)?.label.into();
                match who {
                    NodeSelector::Node(node) => IN_ROLE.with([node.into(), role]),
                    NodeSelector::Count(_) => NODES_IN_ROLE.with([role]),
                }
            }
            Clause::HasOperation { selector, operation, committed } => {
                match (selector, committed) {
                    (NodeSelector::Node(node), true) => {
                        COMMITTED_AT.with([operation.into(), node.into()])
                    }
                    (NodeSelector::Node(node), false) => {
                        HAS_OPERATION.with([operation.into(), node.into()])
                    }
                    (NodeSelector::Count(_), true) => NODES_COMMITTED.with([operation.into()]),
                    (NodeSelector::Count(_), false) => NODES_HAVE.with([operation.into()]),
                }
            }
            Clause::CounterReaches(node, count) => COUNT_REACHED.with([node.into(), count.into()]),
            Clause::InformedCount(_) => INFORMED_NODES.text(),
            Clause::ResponseCount(client, count) => {
                RESPONSE_COUNT.with([client.into(), count.into()])
            }
            Clause::ClientResult(client, Some(value)) => {
                CLIENT_RESULT.with([client.into(), value.into()])
            }
            Clause::Violated(position) => {
                VIOLATED.with([setup.protocol.properties().get(position)?.id.into()])
            }
            Clause::TimeReached(time, _) => TIME_ELAPSED.with([Argument::Duration(time)]),
            _ => return None,
        };
        Some(text.render(language))
    }
}

/// Returns a rule's event log message, with each placeholder replaced by an ellipsis.
fn rule_label(rule: &RuleInfo, node: Option<NodeId>, language: Language) -> String {
    let pieces = rule.template.as_str(language).split(['{', '}']).step_by(2);
    let sentence = pieces.collect::<Vec<_>>().join("…");
    node.map_or_else(|| sentence.clone(), |node| format!("{node}: {sentence}"))
}

quorate_core::phrases! {
    LINK_DELAYED(left, right) =
        "Messages between {left} and {right} are delayed", "{left} 与 {right} 之间的消息被延迟";
    IN_ROLE(node, role) = "{node} is {role}", "{node} 的角色是 {role}";
    NODES_IN_ROLE(role) = "Nodes with the role “{role}”", "角色为“{role}”的节点";
    COMMITTED_AT(operation, node) = "{node} has committed {operation}", "{node} 已提交 {operation}";
    HAS_OPERATION(operation, node) = "{node} has {operation}", "{node} 存有 {operation}";
    NODES_COMMITTED(operation) = "Nodes that committed {operation}", "已提交 {operation} 的节点";
    NODES_HAVE(operation) = "Nodes that have {operation}", "存有 {operation} 的节点";
    COUNT_REACHED(node, count) = "{node}'s count reaches {count}", "{node} 的计数达到 {count}";
    INFORMED_NODES = "Nodes that have the update", "已收到更新的节点";
    RESPONSE_COUNT(client, count) =
        "{client} receives response number {count}", "{client} 收到第 {count} 个响应";
    CLIENT_RESULT(client, value) =
        "{client} receives the result {value}", "{client} 收到结果 {value}";
    VIOLATED(property) = "{property} is violated", "违反了 {property}";
    TIME_ELAPSED(time) = "{time} elapsed", "已运行 {time}";
}
