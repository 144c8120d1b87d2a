//! Variants of an exercise.
//!
//! A variant renames the nodes, adds a constant to the values that clients write, changes the
//! random seed and delays the actions. Any of these changes can alter the outcome, because
//! protocols break ties by node ID and each network link has its own random delays. A
//! [`VariantSearch`] therefore verifies each variant by simulation, and students are assigned only
//! the variants in the resulting [`VariantPool`].

mod prose;
mod search;

use std::fmt;
use std::str::FromStr;

use quorate_core::time::MILLISECOND;
use quorate_core::{Language, NodeId, Operation, Tick, phrase, tr};
use quorate_lesson::DeadEnd;
use quorate_scenario::{Annotation, Keyword, Scenario, parse_action};
use quorate_simulator::{Action, ScheduledAction, Setup, Timestamp};
use serde::{Deserialize, Serialize};

use crate::error::{Error, Result};
pub use search::VariantSearch;

/// The node names that a variant can permute. Letters after H are excluded, because some of them
/// (I, N, R and W) have other meanings in the exercise text.
const NAMES: [u8; 8] = *b"ABCDEFGH";

/// A transformation of an exercise. Its text form is `NAMES.OFFSET.DELAY.SEED`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Variant {
    /// The new name of each renamed node, indexed by the node's original position.
    names: Vec<u8>,
    /// The offset added to the value of every `SET` operation.
    value_offset: u8,
    /// The delay applied to the actions and the goal, in milliseconds.
    delay_ms: u16,
    /// The offset added to the seed.
    seed_offset: u16,
}

impl Variant {
    /// Applies the variant to a scenario, including its text and goal.
    pub(crate) fn apply(&self, scenario: &Scenario) -> Result<Scenario> {
        let mut scenario = scenario.clone();
        let further =
            scenario.further_runs.iter_mut().map(|run| (&mut run.setup, &mut run.actions));
        for (setup, actions) in further.chain([(&mut scenario.setup, &mut scenario.actions)]) {
            setup.seed = setup.seed.wrapping_add(self.seed_offset.into());
            *actions = self.actions(actions, setup)?;
        }
        for Annotation { at, keyword, text } in &mut scenario.annotations {
            *at = self.delay(*at);
            *text = match keyword {
                Keyword::Goal | Keyword::When | Keyword::About | Keyword::Do => {
                    self.rename_in_condition(text)
                }
                Keyword::Limit | Keyword::Fewest | Keyword::Show | Keyword::Panels => continue,
                _ => self.rename(text),
            };
        }
        scenario.title = scenario.title.map(|title| self.rename(&title));
        scenario.end = scenario.end.map(|end| self.delay(end));
        scenario.sort();
        Ok(scenario)
    }

    /// Maps actions from the original exercise to this variant.
    ///
    /// # Errors
    /// Fails if the variant refers to a node that is not in the cluster.
    pub fn actions(
        &self,
        actions: &[ScheduledAction],
        setup: &Setup,
    ) -> Result<Vec<ScheduledAction>> {
        let translate = |it: &ScheduledAction| {
            // Do not delay the actions that set the initial durable state or the settings. They
            // must take effect before the nodes start.
            let is_initial = it.at.tick == 0 && operation(&it.action).is_none();
            let at = if is_initial { it.at } else { self.delay(it.at) };
            let action = map_action(&it.action, &self.names, self.value_offset.into(), setup)?;
            Ok(ScheduledAction { at, action })
        };
        let mut actions = actions.iter().map(translate).collect::<Result<_>>()?;
        ScheduledAction::sort(&mut actions);
        Ok(actions)
    }

    /// Maps a student's actions from this variant back to the original exercise.
    pub(crate) fn original_actions(
        &self,
        actions: &[ScheduledAction],
        setup: &Setup,
    ) -> Result<Vec<ScheduledAction>> {
        let mut names = NAMES.to_vec();
        for (original, name) in NAMES.iter().zip(&self.names) {
            names[usize::from(name - b'A')] = *original;
        }
        let translate = |it: &ScheduledAction| {
            let at = Timestamp { tick: it.at.tick.saturating_sub(self.delay_ticks()), ..it.at };
            let action = map_action(&it.action, &names, -i64::from(self.value_offset), setup)?;
            Ok(ScheduledAction { at, action })
        };
        actions.iter().map(translate).collect()
    }

    /// Replaces the node names and values in prose.
    #[must_use]
    pub fn rename(&self, text: &str) -> String {
        prose::rename(text, &self.names, self.value_offset.into())
    }

    /// Maps a dead end from the original exercise to this variant.
    #[must_use]
    pub fn dead_end(&self, original: &DeadEnd) -> DeadEnd {
        DeadEnd {
            stage: original.stage,
            condition: self.rename_in_condition(&original.condition),
            reason: self.rename(&original.reason),
        }
    }

    /// States the delay if one of the texts names a time. The time cannot be rewritten, because
    /// the protocol's own timers are not delayed, and grading depends on keeping the variant.
    pub(crate) fn delay_note<'a>(
        &self,
        mut texts: impl Iterator<Item = &'a str>,
        language: Language,
    ) -> Option<String> {
        (self.delay_ms > 0 && texts.any(prose::names_time)).then(|| {
            tr!(
                language,
                "In your variant, the exercise and its scripted actions start {delay} ms later \
                 than the text says.",
                delay = self.delay_ms
            )
        })
    }

    /// Replaces the node names and values in a goal or condition.
    fn rename_in_condition(&self, text: &str) -> String {
        let words: Vec<&str> = text.split(' ').collect();
        let renamed = words.iter().enumerate().map(|(index, word)| {
            let is_value = matches!(words[..index], [.., "SET", _] | [.., "told"]);
            let is_node_list = word.bytes().all(|byte| byte == b'-' || byte.is_ascii_uppercase())
                && (word.contains('-') || word.bytes().all(|byte| NAMES.contains(&byte)))
                && *word != "ADD";
            match word.parse::<i64>() {
                Ok(value) if is_value => value.wrapping_add(self.value_offset.into()).to_string(),
                _ if is_node_list => rename_letters(word, &self.names),
                _ => (*word).to_owned(),
            }
        });
        renamed.collect::<Vec<_>>().join(" ")
    }

    fn delay_ticks(&self) -> Tick {
        Tick::from(self.delay_ms) * MILLISECOND
    }

    fn delay(&self, at: Timestamp) -> Timestamp {
        Timestamp { tick: at.tick.saturating_add(self.delay_ticks()), ..at }
    }
}

fn operation(action: &Action) -> Option<Operation> {
    match action {
        Action::Request { operation, .. } | Action::RequestVia { operation, .. } => {
            Some(*operation)
        }
        _ => None,
    }
}

fn rename_node(node: NodeId, names: &[u8]) -> NodeId {
    let name = names.get(node.index()).filter(|_| !node.is_client());
    name.map_or(node, |name| NodeId::new((name - b'A').into()))
}

fn map_action(action: &Action, names: &[u8], offset: i64, setup: &Setup) -> Result<Action> {
    let offset_value = |operation| match operation {
        Operation::Set { key, value } => Operation::Set { key, value: value.wrapping_add(offset) },
        other => other,
    };
    Ok(match *action {
        Action::Request { client, to, operation } => Action::Request {
            client,
            to: to.map(|to| rename_node(to, names)),
            operation: offset_value(operation),
        },
        Action::RequestVia { client, to, operation } => Action::RequestVia {
            client,
            to: rename_node(to, names),
            operation: offset_value(operation),
        },
        // For all other actions, every uppercase letter in the link syntax denotes a node or a
        // client.
        _ => {
            let text = quorate_scenario::action(action, setup.protocol.meta());
            parse_action(&rename_letters(&text, names), setup)?
        }
    })
}

/// Replaces each uppercase letter with the new name of that node. A letter that is followed by a
/// digit, as in `A1`, is left unchanged.
fn rename_letters(text: &str, names: &[u8]) -> String {
    let renamed = text.char_indices().map(|(index, letter)| {
        let is_numbered = text.as_bytes().get(index + 1).is_some_and(u8::is_ascii_digit);
        let name = (letter as usize).checked_sub('A' as usize).and_then(|it| names.get(it));
        name.filter(|_| !is_numbered).map_or(letter, |name| char::from(*name))
    });
    renamed.collect()
}

impl fmt::Display for Variant {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = String::from_utf8_lossy(&self.names);
        write!(out, "{names}.{}.{}.{}", self.value_offset, self.delay_ms, self.seed_offset)
    }
}

impl FromStr for Variant {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let parse = || {
            let [names, offset, delay, seed] = *text.split('.').collect::<Vec<_>>() else {
                return None;
            };
            let is_permutation =
                NAMES.get(..names.len())?.iter().all(|name| names.as_bytes().contains(name));
            is_permutation.then_some(Self {
                names: names.into(),
                value_offset: offset.parse().ok()?,
                delay_ms: delay.parse().ok()?,
                seed_offset: seed.parse().ok()?,
            })
        };
        parse().ok_or_else(|| Error::new(phrase!("The variant is invalid.")))
    }
}

impl From<Variant> for String {
    fn from(variant: Variant) -> Self {
        variant.to_string()
    }
}

impl TryFrom<String> for Variant {
    type Error = Error;

    fn try_from(text: String) -> Result<Self> {
        text.parse()
    }
}

/// The verified variants of an exercise. The text form is a space-separated list:
/// `copy_failure_percent`, then the variants.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct VariantPool {
    /// The variants.
    pub variants: Vec<Variant>,
    /// See [`VariantSummary::copy_failure_percent`].
    pub copy_failure_percent: u8,
}

/// Statistics on how well an exercise's variants prevent copying.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct VariantSummary {
    /// The number of variants.
    pub count: usize,
    /// The percentage of copied solutions that fail. A solution counts as copied if it repeats a
    /// classmate's actions with the same nodes, values and relative timing.
    pub copy_failure_percent: u8,
}

impl VariantPool {
    /// Parses the text form. An empty string yields an empty pool.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut words = text.split_whitespace();
        let copy_failure_percent = words.next().and_then(|it| it.parse().ok()).unwrap_or_default();
        Self { variants: words.filter_map(|it| it.parse().ok()).collect(), copy_failure_percent }
    }

    /// Describes the variants. Returns `None` if there are none.
    #[must_use]
    pub fn summary(&self) -> Option<VariantSummary> {
        let (count, copy_failure_percent) = (self.variants.len(), self.copy_failure_percent);
        (count > 0).then_some(VariantSummary { count, copy_failure_percent })
    }
}

impl fmt::Display for VariantPool {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.copy_failure_percent)?;
        self.variants.iter().try_for_each(|variant| write!(out, " {variant}"))
    }
}
