//! Parses one clause of a condition.
//!
//! Most clauses start with a subject, which is a node, a client or a number of nodes. The subject
//! determines which predicates may follow.

use quorate_core::{Argument, Holding, Linearizable, Meta, NodeId, Operation, Text, phrase, text};
use quorate_scenario::{ErrorDetail, parse_action, parse_duration, verbs};
use quorate_simulator::{Setup, property_id};

use super::{Clause, ConditionError, NodeSelector, unknown_name_error};

type ParseResult<T = Clause> = Result<T, ConditionError>;

/// The text of a clause, and the setup whose nodes, rules and properties it may name.
pub(super) struct ClauseParser<'a> {
    pub(super) text: &'a str,
    pub(super) setup: &'a Setup,
}

impl ClauseParser<'_> {
    /// Parses the clause. An error quotes the offending text, and suggests a fix.
    pub(super) fn parse(&self) -> ParseResult {
        let words: Vec<&str> = self.text.split_whitespace().collect();
        let Some((&first, rest)) = words.split_first() else { return Err(self.unrecognized()) };

        // Some property IDs are also valid node names, so this form takes precedence.
        if rest == ["violated"] {
            return self.violated(first);
        }

        let Some(subject) = selector(first) else { return self.without_subject(first, rest) };
        if !subject.is_valid(self.setup) {
            return Err(ConditionError::new(subject.problem(self.setup), first));
        }
        match subject {
            NodeSelector::Node(client) if client.is_client() => self.about_client(client, rest),
            NodeSelector::Node(node) => self.about_node(node, rest),
            NodeSelector::Count(count) => self.about_count(count, rest),
        }
    }

    /// Parses the words after a client, as in `X told 3` or `X answered 2`.
    fn about_client(&self, client: NodeId, words: &[&str]) -> ParseResult {
        match words {
            ["told", "nothing"] => Ok(Clause::ClientResult(client, None)),
            ["told", value] => match value.parse() {
                Ok(value) => Ok(Clause::ClientResult(client, Some(value))),
                Err(_) => Err(self.invalid(text!("specify a number or “nothing” after “told”"))),
            },
            ["answered", count] => Ok(Clause::ResponseCount(client, self.number(count)?)),
            ["at", time @ ..] => self.time_reached(time, Some(client)),
            ["has" | "have", held @ ..] => self.has_operation(NodeSelector::Node(client), held),
            // A request also starts with its client.
            _ => self.action(),
        }
    }

    /// Parses the words after a node, as in `A counts 3` or `A leader`.
    fn about_node(&self, node: NodeId, words: &[&str]) -> ParseResult {
        match words {
            ["at", time @ ..] => self.time_reached(time, Some(node)),
            ["has" | "have", held @ ..] => self.has_operation(NodeSelector::Node(node), held),
            ["counts", count] => Ok(Clause::CounterReaches(node, self.number(count)?)),
            [name] => self.rule_or_role(node, name),
            _ => Err(self.unrecognized()),
        }
    }

    /// Parses the words after a number of nodes, as in `3 have committed SET x 3` or `2 leader`.
    fn about_count(&self, count: usize, words: &[&str]) -> ParseResult {
        let subject = NodeSelector::Count(count);
        match words {
            ["has" | "have", held @ ..] => self.has_operation(subject, held),
            ["heard"] if self.setup.protocol.epidemic().is_some() => {
                Ok(Clause::InformedCount(count))
            }
            [name] => match self.role(name) {
                Some(role) => Ok(Clause::InRole(subject, role)),
                None => Err(self.unknown_role(name)),
            },
            _ => Err(self.unrecognized()),
        }
    }

    /// Parses a clause that starts with a keyword, a link, a rule ID or the verb of an action.
    fn without_subject(&self, first: &str, rest: &[&str]) -> ParseResult {
        match (first, rest) {
            ("at", time) => self.time_reached(time, None),
            (link, ["delayed"]) => self.link_delayed(link),
            ("compares", []) => Ok(Clause::FieldsCompared),
            (name, []) if name.starts_with(|letter: char| letter.is_ascii_uppercase()) => {
                let rule = self.rule(name).ok_or_else(|| self.unknown_rule(name))?;
                Ok(Clause::RuleFired(None, rule))
            }
            _ => self.action().map_err(|error| self.explain_failed_action(error, first, rest)),
        }
    }

    fn action(&self) -> ParseResult {
        match parse_action(self.text, self.setup) {
            Ok(action) => Ok(Clause::ActionApplied(action)),
            Err(error) => Err(ConditionError::new(error.problem, &error.found)),
        }
    }

    /// Keeps the action parser's error and suggestion only if the clause was meant as an action.
    fn explain_failed_action(
        &self,
        error: ConditionError,
        first: &str,
        rest: &[&str],
    ) -> ConditionError {
        // If the first word is followed by node names, it is probably a misspelled verb.
        let has_nodes = rest.first().is_some_and(|word| word.starts_with(char::is_uppercase));
        if first == "second" {
            self.invalid(text!("“second” can only start the “when” of a step in a comparison"))
        } else if has_nodes || verbs().any(|verb| verb == first) {
            error
        } else {
            self.unrecognized()
        }
    }

    /// Parses the property ID that precedes `violated`.
    fn violated(&self, name: &str) -> ParseResult {
        let Setup { protocol, parameters, .. } = self.setup;
        let properties = protocol.properties();
        // The verdict on the client history follows those of the protocol's own properties.
        let checks_history = protocol.linearizable(parameters) != Linearizable::Nothing;
        let count = properties.len() + usize::from(checks_history);
        let ids = || (0..count).map(|index| property_id(properties, index));
        match ids().position(|id| id == name) {
            Some(index) => Ok(Clause::Violated(index)),
            None => Err(unknown_name_error(phrase!("property"), name, &mut ids())),
        }
    }

    /// Parses the rule ID or role ID that follows a node.
    fn rule_or_role(&self, node: NodeId, name: &str) -> ParseResult {
        if let Some(rule) = self.rule(name) {
            Ok(Clause::RuleFired(Some(node), rule))
        } else if let Some(role) = self.role(name) {
            Ok(Clause::InRole(NodeSelector::Node(node), role))
        } else if name.contains(char::is_lowercase) {
            // Rule IDs are uppercase, so this was meant as a role.
            Err(self.unknown_role(name))
        } else {
            Err(self.unknown_rule(name))
        }
    }

    /// Parses the link that precedes `delayed`, such as `A-B`.
    fn link_delayed(&self, link: &str) -> ParseResult {
        if let Some((left, right)) = link.split_once('-')
            && let Some(left) = self.participant(left)
            && let Some(right) = self.participant(right)
        {
            return Ok(Clause::LinkDelayed(left, right));
        }
        Err(self.invalid(text!("specify a link such as A-B before “delayed”")))
    }

    /// Parses the words after `at`.
    fn time_reached(&self, words: &[&str], node: Option<NodeId>) -> ParseResult {
        if let [word] = words
            && let Some(time) = parse_duration(word)
        {
            return Ok(Clause::TimeReached(time, node));
        }
        Err(self.invalid(text!("specify a time in milliseconds after “at”")))
    }

    /// Parses the words after `has` or `have`.
    fn has_operation(&self, selector: NodeSelector, words: &[&str]) -> ParseResult {
        let (holding, operation_words) = match words {
            ["committed", rest @ ..] => (Holding::Committed, rest),
            _ => (Holding::Stored, words),
        };
        match Operation::parse(&operation_words.join(" ")) {
            Some(operation) => Ok(Clause::HasOperation { selector, operation, holding }),
            None => Err(self.invalid(text!("end it with an operation such as SET x 3"))),
        }
    }

    fn number(&self, word: &str) -> ParseResult<usize> {
        word.parse().map_err(|_| self.invalid(text!("end it with a number")))
    }

    /// The node or client with this name, if the setup has it.
    fn participant(&self, name: &str) -> Option<NodeId> {
        match selector(name)? {
            found @ NodeSelector::Node(node) if found.is_valid(self.setup) => Some(node),
            _ => None,
        }
    }

    fn rule(&self, name: &str) -> Option<&'static str> {
        self.meta().rules.iter().map(|rule| rule.id).find(|id| *id == name)
    }

    fn role(&self, name: &str) -> Option<&'static str> {
        self.meta().roles.iter().map(|role| role.id).find(|id| *id == name)
    }

    fn unknown_rule(&self, name: &str) -> ConditionError {
        unknown_name_error(phrase!("rule"), name, &mut self.meta().rules.iter().map(|rule| rule.id))
    }

    fn unknown_role(&self, name: &str) -> ConditionError {
        unknown_name_error(phrase!("role"), name, &mut self.meta().roles.iter().map(|role| role.id))
    }

    fn meta(&self) -> &'static Meta {
        self.setup.protocol.meta()
    }

    /// The error for a clause that has none of the known forms.
    fn unrecognized(&self) -> ConditionError {
        self.invalid(clause_help(self.setup))
    }

    fn invalid(&self, help: Text) -> ConditionError {
        ConditionError::new(ErrorDetail::invalid(phrase!("condition"), help), self.text)
    }
}

impl NodeSelector {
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
            Self::Node(node) if node.is_client() => ErrorDetail::unknown(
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
}

/// Parses a node name, client name or node count.
fn selector(text: &str) -> Option<NodeSelector> {
    match NodeId::parse_prefix(text) {
        Some((node, "")) => Some(NodeSelector::Node(node)),
        _ => text.parse().ok().map(NodeSelector::Count),
    }
}

/// Examples with a role and a property of the run's protocol, which may have no leader.
fn clause_help(setup: &Setup) -> Text {
    let roles = setup.protocol.meta().roles;
    let role = roles.iter().find(|role| role.is_leader).or(roles.first());
    let property = setup.protocol.properties().first();
    text!(
        "conditions look like “2 {role}”, “3 have committed SET x 3” or “{property} violated”",
        role = Argument::Literal(role.map_or("ROLE", |role| role.id)),
        property = Argument::Literal(property.map_or("ID", |property| property.id)),
    )
}
