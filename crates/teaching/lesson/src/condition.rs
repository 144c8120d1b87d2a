//! Step conditions, which are parsed from text and evaluated after every event.

mod action;
mod cache;
mod count;
mod parse;

use std::fmt;

use quorate_core::{Holding, Language, NodeId, Operation, OperationResult, Outcome, Phrase, Tick};
use quorate_scenario::ErrorDetail;
use quorate_simulator::{Action, Event, EventKind, PropertyStatus, Setup, World};

use action::delays_link;
pub(crate) use cache::NodeCache;
pub use count::ClauseProgress;
use parse::ClauseParser;

/// A predicate on an event and the resulting state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition {
    /// The clauses, all of which must hold.
    clauses: Vec<Clause>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Clause {
    /// The event triggered the rule with this ID. If a node is specified, the rule must have fired
    /// on that node.
    RuleFired(Option<NodeId>, &'static str),
    /// This action was applied, or another action completed its effect.
    ActionApplied(Action),
    /// An action delayed messages between these two endpoints, in either direction.
    LinkDelayed(NodeId, NodeId),
    /// The selected nodes have this role.
    InRole(NodeSelector, &'static str),
    /// The selected nodes hold the operation at least this firmly.
    HasOperation { selector: NodeSelector, operation: Operation, holding: Holding },
    /// A node's progress counter, such as its vote count, has reached this value.
    CounterReaches(NodeId, usize),
    /// The node that handled the event made a decision by comparing values, such as two proposal
    /// numbers. The node's view shows the comparison in a table.
    FieldsCompared,
    /// At least this many nodes have received the latest update. The count comes from the
    /// protocol's monitor, because inspecting thousands of nodes would be too slow.
    InformedCount(usize),
    /// A client has received at least this many responses.
    ResponseCount(NodeId, usize),
    /// A client's latest request returned this value. `None` stands for nil.
    ClientResult(NodeId, Option<i64>),
    /// The property at this index of [`World::verdicts`] is violated.
    Violated(usize),
    /// The simulation has reached this time. If a node is specified, it is highlighted.
    TimeReached(Tick, Option<NodeId>),
}

/// A specific node, or a minimum number of nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum NodeSelector {
    Node(NodeId),
    Count(usize),
}

/// An error from parsing a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConditionError {
    /// The offending text.
    pub clause: String,
    /// The cause of the error and a suggested fix.
    pub problem: ErrorDetail,
}

impl ConditionError {
    pub(crate) fn new(problem: ErrorDetail, clause: &str) -> Self {
        Self { clause: clause.to_owned(), problem }
    }

    /// Formats the cause and the suggested fix on one line.
    #[must_use]
    pub fn render(&self, language: Language) -> String {
        self.problem.describe(&self.clause, language)
    }
}

impl fmt::Display for ConditionError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.render(Language::English))
    }
}

impl std::error::Error for ConditionError {}

impl Condition {
    /// Parses a condition for the given setup.
    ///
    /// # Errors
    /// Returns an error for the first clause that is invalid or unsatisfiable.
    pub fn parse(text: &str, setup: &Setup) -> Result<Self, ConditionError> {
        let clauses =
            text.split(" and ").map(|clause| ClauseParser { text: clause.trim(), setup }.parse());
        Ok(Self { clauses: clauses.collect::<Result<_, _>>()? })
    }

    /// Evaluates the condition immediately after an event. Returns the nodes that satisfy the
    /// condition, or `None` if it does not hold.
    #[must_use]
    pub fn matching_nodes(&self, world: &World, event: &Event) -> Option<Vec<NodeId>> {
        self.matching_nodes_cached(world, event, &mut NodeCache::default())
    }

    fn matching_nodes_cached(
        &self,
        world: &World,
        event: &Event,
        cache: &mut NodeCache,
    ) -> Option<Vec<NodeId>> {
        let mut all = Vec::new();
        for clause in &self.clauses {
            let nodes = match clause.matching_nodes(world, event, cache) {
                Some(nodes) => nodes,
                // Of several actions, the others may have taken effect earlier.
                None if self.matches_action(event) && clause.is_in_effect(world) => continue,
                None => return None,
            };
            for node in nodes {
                if !all.contains(&node) {
                    all.push(node);
                }
            }
        }
        Some(all)
    }

    /// True if the event matches one of the condition's action clauses.
    pub(crate) fn matches_action(&self, event: &Event) -> bool {
        self.clauses.iter().any(|clause| match clause {
            Clause::ActionApplied(expected) => action::is_match(expected, event),
            _ => false,
        })
    }

    /// True if the condition consists of actions whose effects hold.
    pub(crate) fn is_in_effect(&self, world: &World) -> bool {
        self.clauses.iter().all(|clause| clause.is_in_effect(world))
    }

    /// Returns the action if the condition is a single action clause.
    #[must_use]
    pub fn action(&self) -> Option<&Action> {
        match self.clauses.as_slice() {
            [Clause::ActionApplied(action)] => Some(action),
            _ => None,
        }
    }

    /// True if a clause refers to an operation in a log.
    #[must_use]
    pub fn names_command(&self) -> bool {
        self.clauses.iter().any(|clause| matches!(clause, Clause::HasOperation { .. }))
    }

    /// Returns the time and the node to highlight if the condition is a single time clause.
    #[must_use]
    pub fn time(&self) -> Option<(Tick, Option<NodeId>)> {
        match self.clauses.as_slice() {
            [Clause::TimeReached(time, node)] => Some((*time, *node)),
            _ => None,
        }
    }
}

impl Clause {
    fn is_in_effect(&self, world: &World) -> bool {
        let Self::ActionApplied(expected) = self else { return false };
        action::is_in_effect(expected, &world.availability())
    }

    fn matching_nodes(
        &self,
        world: &World,
        event: &Event,
        cache: &mut NodeCache,
    ) -> Option<Vec<NodeId>> {
        match self {
            Self::RuleFired(node, rule) => {
                let location =
                    event.location.filter(|location| node.is_none_or(|node| node == *location))?;
                let fired = event.rules.iter().any(|fired| fired.rule.id == *rule);
                fired.then(|| vec![location])
            }
            Self::ActionApplied(expected) => {
                action::is_match(expected, event).then(|| event.location.into_iter().collect())
            }
            Self::LinkDelayed(left, right) => {
                let EventKind::Action(applied) = &event.kind else { return None };
                (delays_link(applied, *left, *right) || delays_link(applied, *right, *left))
                    .then(|| vec![*left, *right])
            }
            Self::InRole(selector, role) => selector.select(world, |node| {
                let summary = world.processes().get(node.index()).and_then(|it| it.node.summary());
                summary.is_some_and(|summary| summary.role.id == *role)
            }),
            Self::HasOperation { selector, operation, holding } => selector
                .select(world, |node| cache.holding(world, node, *operation) >= Some(*holding)),
            Self::CounterReaches(node, count) => {
                let meter = cache.view(world, *node)?.meter.as_ref()?;
                (meter.counted.len() >= *count).then(|| vec![*node])
            }
            Self::FieldsCompared => {
                let location = event.location?;
                let mut tables = cache.view(world, location)?.tables.iter();
                tables.any(|table| table.deciding_index.is_some()).then(|| vec![location])
            }
            Self::InformedCount(count) => {
                let informed = world.monitor()?.propagation()?.arrivals().len();
                (informed >= *count).then(Vec::new)
            }
            Self::ResponseCount(client, count) => {
                let client_state = world.clients().get(client.index())?;
                let operations = client_state.operations().iter();
                let responses = operations.filter(|operation| operation.returned.is_some()).count();
                (responses >= *count).then(|| vec![*client])
            }
            Self::ClientResult(client, value) => {
                let (_, outcome) = world.client(*client)?.operations().last()?.returned?;
                (outcome == Outcome::Done(OperationResult::Value(*value))).then(|| vec![*client])
            }
            Self::Violated(position) => {
                (world.verdicts().get(*position)?.status == PropertyStatus::Violated).then(Vec::new)
            }
            Self::TimeReached(time, node) => {
                (world.now() >= *time).then(|| node.iter().copied().collect())
            }
        }
    }
}

impl NodeSelector {
    /// Returns the selected nodes that satisfy `test`, or `None` if too few nodes satisfy it.
    fn select(self, world: &World, mut test: impl FnMut(NodeId) -> bool) -> Option<Vec<NodeId>> {
        match self {
            Self::Node(node) => test(node).then(|| vec![node]),
            Self::Count(count) => {
                let nodes = (0..world.processes().len()).map(|index| NodeId::new(index as u16));
                let found: Vec<NodeId> = nodes.filter(|node| test(*node)).collect();
                (found.len() >= count).then_some(found)
            }
        }
    }
}

/// Returns the error for a name that is not in `choices`.
pub(crate) fn unknown_name_error(
    noun: &'static Phrase<0>,
    name: &str,
    choices: &mut dyn Iterator<Item = &'static str>,
) -> ConditionError {
    ConditionError::new(ErrorDetail::unknown_choice(noun, name, choices), name)
}
