//! Progress counts and display labels for single clauses.

use quorate_core::{Argument, Holding, Language, NodeId, RuleInfo, text};
use quorate_scenario::describe_action;
use quorate_simulator::{Event, Setup, World, property_id};

use super::{Clause, Condition, NodeCache, NodeSelector};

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
        cache: &mut NodeCache,
    ) -> ClauseProgress {
        let any_nodes = NodeSelector::Count(0);
        let (counting_clause, needed) = match *self.clauses.as_slice() {
            [Clause::InRole(NodeSelector::Count(needed), role)] => {
                (Clause::InRole(any_nodes, role), needed)
            }
            [
                Clause::HasOperation { selector: NodeSelector::Count(needed), operation, holding },
            ] => (Clause::HasOperation { selector: any_nodes, operation, holding }, needed),
            [Clause::InformedCount(needed)] => {
                let propagation = world.monitor().and_then(|monitor| monitor.propagation());
                return ClauseProgress::new(
                    propagation.map_or(0, |propagation| propagation.arrivals().len()),
                    needed,
                );
            }
            _ => {
                return ClauseProgress::from_bool(
                    self.matching_nodes_cached(world, event, cache).is_some(),
                );
            }
        };
        let nodes = counting_clause.matching_nodes(world, event, cache).unwrap_or_default();
        ClauseProgress { found: nodes.len(), needed, nodes }
    }

    /// How often the condition occurs in an event. One handler can fire a rule several times.
    pub(crate) fn occurrences(&self, world: &World, event: &Event) -> usize {
        if self.matching_nodes(world, event).is_none() {
            return 0;
        }
        match *self.clauses {
            [Clause::RuleFired(_, id)] => {
                event.rules.iter().filter(|fired| fired.rule.id == id).count()
            }
            _ => 1,
        }
    }

    /// True if the condition is about the responses that a client receives.
    pub(crate) fn is_about_responses(&self) -> bool {
        matches!(*self.clauses, [Clause::ResponseCount(..) | Clause::ClientResult(..)])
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
            Clause::LinkDelayed(left, right) => {
                text!("Messages between {left} and {right} are delayed")
            }
            Clause::InRole(who, id) => {
                let role = meta.roles.iter().find(|role| role.id == id)?.label;
                match who {
                    NodeSelector::Node(node) => text!("{node} is {role}"),
                    NodeSelector::Count(_) => text!("Nodes with the role “{role}”"),
                }
            }
            Clause::HasOperation { selector, operation, holding } => match (selector, holding) {
                (NodeSelector::Node(node), Holding::Committed) => {
                    text!("{node} has committed {operation}")
                }
                (NodeSelector::Node(node), Holding::Stored) => {
                    text!("{node} has {operation}")
                }
                (NodeSelector::Count(_), Holding::Committed) => {
                    text!("Nodes that committed {operation}")
                }
                (NodeSelector::Count(_), Holding::Stored) => text!("Nodes that have {operation}"),
            },
            Clause::CounterReaches(node, count) => text!("{node}'s count reaches {count}"),
            Clause::InformedCount(_) => text!("Nodes that have the update"),
            Clause::ResponseCount(client, count) => {
                text!("{client} receives response number {count}")
            }
            Clause::ClientResult(client, Some(value)) => {
                text!("{client} receives the result {value}")
            }
            Clause::Violated(position) => {
                text!(
                    "{property} is violated",
                    property = property_id(setup.protocol.properties(), position)
                )
            }
            Clause::TimeReached(time, _) => {
                text!("{time} elapsed", time = Argument::Duration(time))
            }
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
