//! Step conditions, which are parsed from text and evaluated after every event.

mod action;
mod cache;
mod count;

use std::fmt;

use quorate_core::{
    Argument, Holding, Language, Linearizable, Meta, NodeId, Operation, OperationResult, Outcome,
    Phrase, Text, Tick, phrase, text,
};
use quorate_scenario::{ErrorDetail, parse_action, parse_duration, verbs};
use quorate_simulator::{Action, Event, EventKind, PropertyStatus, Setup, World, property_id};

use action::delays_link;
pub(crate) use cache::NodeCache;
pub use count::ClauseProgress;

/// Examples with a role and a property of the run's protocol, which may have no leader.
fn clause_help(setup: &Setup) -> Text {
    let roles = setup.protocol.meta().roles;
    let role = roles.iter().find(|role| role.is_leader).or(roles.first());
    text!(
        "conditions look like “2 {role}”, “3 have committed SET x 3” or “{property} violated”",
        role = Argument::Literal(role.map_or("ROLE", |role| role.id)),
        property = Argument::Literal(setup.protocol.properties().first().map_or("ID", |it| it.id)),
    )
}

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
        let clauses = text.split(" and ").map(|clause| Clause::parse(clause.trim(), setup));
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
    fn parse(text: &str, setup: &Setup) -> Result<Self, ConditionError> {
        let meta = setup.protocol.meta();
        let invalid =
            |help| ConditionError::new(ErrorDetail::invalid(phrase!("condition"), help), text);
        let words: Vec<&str> = text.split_whitespace().collect();
        let (first, rest) = words.split_first().ok_or_else(|| invalid(clause_help(setup)))?;
        // Some property IDs are also valid node names.
        let selector = selector(first).filter(|_| rest != ["violated"]);
        if let Some(selector) = selector.filter(|selector| !selector.is_valid(setup)) {
            return Err(ConditionError::new(selector.problem(setup), first));
        }
        let no_number = || invalid(text!("end it with a number"));
        let no_operation = || invalid(text!("end it with an operation such as SET x 3"));
        match (selector, rest) {
            (_, ["violated"]) => Self::violated(first, setup),
            (Some(NodeSelector::Node(client)), ["told", value]) if client.is_client() => {
                let value = (*value != "nothing").then(|| value.parse()).transpose();
                let help = text!("specify a number or “nothing” after “told”");
                Ok(Self::ClientResult(client, value.map_err(|_| invalid(help))?))
            }
            (None, times) if *first == "at" => Self::at(times, None)
                .ok_or_else(|| invalid(text!("specify a time in milliseconds after “at”"))),
            (Some(NodeSelector::Node(node)), ["at", times @ ..]) => Self::at(times, Some(node))
                .ok_or_else(|| invalid(text!("specify a time in milliseconds after “at”"))),
            (None, ["delayed"]) => Self::link_delayed(first, setup)
                .ok_or_else(|| invalid(text!("specify a link such as A-B before “delayed”"))),
            (None, []) if *first == "compares" => Ok(Self::FieldsCompared),
            (None, []) if first.starts_with(|first: char| first.is_ascii_uppercase()) => {
                let ids = || meta.rules.iter().map(|it| it.id);
                let unknown = || unknown_name_error(phrase!("rule"), first, &mut ids());
                rule(first, meta).map(|rule| Self::RuleFired(None, rule)).ok_or_else(unknown)
            }
            (Some(selector), ["has" | "have", "committed", operation @ ..]) => {
                Self::has(selector, operation, Holding::Committed).ok_or_else(no_operation)
            }
            (Some(selector), ["has" | "have", operation @ ..]) => {
                Self::has(selector, operation, Holding::Stored).ok_or_else(no_operation)
            }
            (Some(NodeSelector::Node(node)), ["counts", count]) if !node.is_client() => {
                Ok(Self::CounterReaches(node, count.parse().map_err(|_| no_number())?))
            }
            (Some(NodeSelector::Count(count)), ["heard"])
                if setup.protocol.epidemic().is_some() =>
            {
                Ok(Self::InformedCount(count))
            }
            (Some(NodeSelector::Node(client)), ["answered", count]) if client.is_client() => {
                Ok(Self::ResponseCount(client, count.parse().map_err(|_| no_number())?))
            }
            (Some(selector), [name]) if !selector.is_client() => {
                Self::parse_rule_or_role(selector, name, meta)
            }
            (Some(selector), _) if !selector.is_client() => Err(invalid(clause_help(setup))),
            _ => parse_action(text, setup).map(Self::ActionApplied).map_err(|error| {
                // If the first word is followed by node names, it is probably a misspelled action
                // verb, so report the action parser's error and suggestion.
                let has_nodes = rest.first().is_some_and(|it| it.starts_with(char::is_uppercase));
                if *first == "second" {
                    invalid(text!("“second” can only start the “when” of a step in a comparison"))
                } else if selector.is_some() || has_nodes || verbs().any(|verb| verb == *first) {
                    ConditionError::new(error.problem, &error.found)
                } else {
                    invalid(clause_help(setup))
                }
            }),
        }
    }

    fn violated(name: &str, setup: &Setup) -> Result<Self, ConditionError> {
        let properties = setup.protocol.properties();
        // The verdict on the client history follows those of the protocol's own properties.
        let checks_history =
            setup.protocol.linearizable(&setup.parameters) != Linearizable::Nothing;
        let count = properties.len() + usize::from(checks_history);
        let ids = || (0..count).map(|index| property_id(properties, index));
        match ids().position(|id| id == name) {
            Some(index) => Ok(Self::Violated(index)),
            None => Err(unknown_name_error(phrase!("property"), name, &mut ids())),
        }
    }

    /// Parses the rule ID or role ID that follows a node selector.
    fn parse_rule_or_role(
        selector: NodeSelector,
        name: &str,
        meta: &'static Meta,
    ) -> Result<Self, ConditionError> {
        match selector {
            NodeSelector::Node(node) if let Some(rule) = rule(name, meta) => {
                Ok(Self::RuleFired(Some(node), rule))
            }
            _ if let Some(role) = role(name, meta) => Ok(Self::InRole(selector, role)),
            // Rule IDs are uppercase, and role IDs are lowercase.
            NodeSelector::Node(_) if !name.contains(char::is_lowercase) => Err(unknown_name_error(
                phrase!("rule"),
                name,
                &mut meta.rules.iter().map(|rule| rule.id),
            )),
            _ => Err(unknown_name_error(
                phrase!("role"),
                name,
                &mut meta.roles.iter().map(|role| role.id),
            )),
        }
    }

    /// Parses a network link such as `A-B`.
    fn link_delayed(link: &str, setup: &Setup) -> Option<Self> {
        let participant = |name: &str| match selector(name).filter(|it| it.is_valid(setup))? {
            NodeSelector::Node(node) => Some(node),
            NodeSelector::Count(_) => None,
        };
        let (left, right) = link.split_once('-')?;
        Some(Self::LinkDelayed(participant(left)?, participant(right)?))
    }

    fn at(times: &[&str], node: Option<NodeId>) -> Option<Self> {
        let [time] = times else { return None };
        Some(Self::TimeReached(parse_duration(time)?, node))
    }

    fn has(selector: NodeSelector, operation: &[&str], holding: Holding) -> Option<Self> {
        let operation = Operation::parse(&operation.join(" "))?;
        Some(Self::HasOperation { selector, operation, holding })
    }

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
    const fn is_client(self) -> bool {
        matches!(self, Self::Node(node) if node.is_client())
    }

    /// True if the selected node or client exists. For a count, checks that it is between 1 and the
    /// cluster size.
    fn is_valid(self, setup: &Setup) -> bool {
        match self {
            Self::Node(client) if client.is_client() => client.index() < usize::from(setup.clients),
            Self::Node(node) => node.index() < usize::from(setup.nodes),
            Self::Count(count) => (1..=usize::from(setup.nodes)).contains(&count),
        }
    }

    /// Explains why the selector is not valid.
    fn problem(self, setup: &Setup) -> ErrorDetail {
        let last = NodeId::new(setup.nodes.saturating_sub(1));
        match self {
            Self::Count(_) => ErrorDetail::invalid(
                phrase!("node count"),
                text!(
                    "use a number from 1 to {nodes} (for zero nodes in a goal, write “not 1 …”)",
                    nodes = setup.nodes
                ),
            ),
            _ if self.is_client() => ErrorDetail::unknown(
                phrase!("client"),
                text!(
                    "clients are named X, Y and so on, and this scenario has {count}",
                    count = setup.clients
                ),
            ),
            Self::Node(_) => {
                ErrorDetail::unknown(phrase!("node"), text!("the nodes are A to {last}" as lesson))
            }
        }
    }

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

/// Parses a node name, client name or node count.
fn selector(text: &str) -> Option<NodeSelector> {
    let node = NodeId::parse_prefix(text).filter(|(_, rest)| rest.is_empty());
    let count = || text.parse().ok().map(NodeSelector::Count);
    node.map(|(node, _)| NodeSelector::Node(node)).or_else(count)
}

fn rule(name: &str, meta: &Meta) -> Option<&'static str> {
    meta.rules.iter().find(|rule| rule.id == name).map(|rule| rule.id)
}

fn role(name: &str, meta: &Meta) -> Option<&'static str> {
    meta.roles.iter().find(|role| role.id == name).map(|role| role.id)
}
