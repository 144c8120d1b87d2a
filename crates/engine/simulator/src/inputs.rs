//! Checks the commands and initial values that a script declares, and draws them for random runs.

use std::ops::RangeInclusive;

use quorate_core::meta::{Computed, InputInfo, InputKind, Receiver};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{AdminCommand, NodeId, PooledString, Text, Tick, text};

use crate::action::{Action, ScheduledAction};
use crate::faults::{inject_repeatedly, schedule_action};
use crate::random_stream::{RandomStream, StreamId};
use crate::setup::Setup;

/// The share of random runs that use a given command. Leaving some out lets the others interact.
const COMMAND_PERCENT: u64 = 65;
/// The limits of the mean interval between two commands of one kind.
const COMMAND_INTERVAL_MIN: Tick = 150 * MILLISECOND;
const COMMAND_INTERVAL_MAX: Tick = 3 * SECOND;
/// The share of random runs that draw a given initial value.
const INITIAL_VALUE_PERCENT: u64 = 50;

impl Setup {
    fn compute(&self, value: Computed, node: Option<NodeId>) -> Result<i32, PooledString> {
        match value {
            Computed::Constant(value) => Ok(value),
            Computed::Function(name) => {
                self.protocol.evaluate(name, node, &self.parameters, self.nodes.into())
            }
        }
    }

    /// The valid values of an input. [`Self::validate`] reports a bound that cannot be computed.
    #[must_use]
    pub fn input_range(&self, input: &InputInfo) -> RangeInclusive<i32> {
        self.compute(input.min, None).unwrap_or(0)..=self.compute(input.max, None).unwrap_or(0)
    }

    /// The default value of an input at a node, within its range.
    #[must_use]
    pub fn input_default(&self, input: &InputInfo, node: NodeId) -> i32 {
        let (min, max) = self.input_range(input).into_inner();
        self.compute(input.default, Some(node)).unwrap_or(min).min(max).max(min)
    }

    /// Each node's value of one of the protocol's initial values.
    #[must_use]
    pub fn initial_values(&self, index: usize) -> Vec<i32> {
        let Some(input) = self.protocol.initial_values().get(index) else { return Vec::new() };
        let value = |node| {
            let given = self.parameters.initial.of_node(index, input, node);
            given.unwrap_or_else(|| self.compute(input.default, Some(node)).unwrap_or(0))
        };
        (0..self.nodes).map(NodeId::new).map(value).collect()
    }

    /// Returns the requirement that a value does not meet, as a noun phrase. `None` stands for
    /// text that is no value at all.
    #[must_use]
    pub fn input_error(&self, input: &InputInfo, value: Option<i32>) -> Option<Text> {
        let (min, max) = self.input_range(input).into_inner();
        let (label, is_valid) = (input.label, value.is_some_and(|it| min <= it && it <= max));
        (!is_valid).then(|| {
            text!("“{label}” from {min} to {max}", min = i64::from(min), max = i64::from(max))
        })
    }

    /// Returns the first requirement that a command does not meet.
    #[must_use]
    pub fn command_error(&self, node: NodeId, command: AdminCommand) -> Option<Text> {
        let form = self.protocol.meta().admin_commands.get(usize::from(command.kind))?.form?;
        match form.receiver {
            Receiver::Only(only) if only != node => Some(text!("{only} as the command's node")),
            _ if command.subject == Some(node) => Some(text!("two different nodes")),
            _ => (form.arguments.iter().zip(command.values))
                .find_map(|(input, value)| self.input_error(input, Some(value))),
        }
    }

    /// Returns the first requirement that the initial values or the script's bounds do not meet.
    pub(crate) fn initial_values_error(&self) -> Option<Text> {
        let initial = self.protocol.initial_values();
        let forms = self.protocol.meta().admin_commands.iter().filter_map(|it| it.form);
        for input in forms.flat_map(|it| it.arguments).chain(initial) {
            let first = Some(NodeId::new(0));
            for (value, node) in [(input.min, None), (input.max, None), (input.default, first)] {
                if let Err(text) = self.compute(value, node) {
                    return Some(text!("{text}"));
                }
            }
        }
        initial.iter().enumerate().find_map(|(index, input)| {
            let (values, label, nodes) = (self.initial_values(index), input.label, self.nodes);
            if self.parameters.initial.get(index).len() > values.len() {
                return Some(text!("“{label}” for at most {nodes} nodes"));
            }
            values.iter().enumerate().find_map(|(node, value)| {
                let is_repeated = values.iter().take(node).any(|it| it == value);
                if is_repeated && matches!(input.kind, InputKind::Distinct) {
                    return Some(text!("a different “{label}” for each node"));
                }
                self.input_error(input, Some(*value))
            })
        })
    }

    /// Adapts the initial values that were set to another cluster size or range. A value that no
    /// longer fits is replaced by the next one that does.
    #[must_use]
    pub fn with_fitted_initial_values(mut self) -> Self {
        for (index, input) in self.protocol.initial_values().iter().enumerate() {
            if self.parameters.initial.get(index).is_empty() {
                continue;
            }
            let (min, max) = self.input_range(input).into_inner();
            let mut values = Vec::new();
            for value in self.initial_values(index) {
                let value = value.min(max).max(min);
                let is_free =
                    |it: &i32| !matches!(input.kind, InputKind::Distinct) || !values.contains(it);
                values.push((value..=max).chain(min..value).find(is_free).unwrap_or(value));
            }
            // A link lists only a set's members, and must decode to the same setup.
            if matches!(input.kind, InputKind::Member) {
                values.truncate(values.iter().rposition(|it| *it != 0).unwrap_or(0) + 1);
            }
            self.parameters.initial.set(index, &values);
        }
        self
    }

    /// Draws some of the initial values that the setup leaves at their defaults, and a workload of
    /// commands. The separate stream keeps the faults that each seed had without them.
    pub(crate) fn draw_inputs(&mut self, actions: &mut Vec<ScheduledAction>) {
        let mut rng = RandomStream::new(self.seed, StreamId::Inputs);
        self.draw_initial_values(&mut rng);
        self.draw_commands(actions, &mut rng);
    }

    /// Draws the values of some inputs. An input keeps its defaults if the result is invalid.
    fn draw_initial_values(&mut self, rng: &mut RandomStream) {
        for (index, input) in self.protocol.initial_values().iter().enumerate() {
            let is_free = input.is_randomized && self.parameters.initial.get(index).is_empty();
            if !is_free || !rng.chance(INITIAL_VALUE_PERCENT) {
                continue;
            }

            // The size of a set, such as the number of traitors, is often an assumption. So the
            // members of a set are only shuffled.
            let mut values = self.initial_values(index);
            rng.shuffle(&mut values);
            if !matches!(input.kind, InputKind::Member) {
                for value in &mut values {
                    *value = self.draw_value(input, *value, rng);
                }
            }

            let mut drawn = *self;
            drawn.parameters.initial.set(index, &values);
            let drawn = drawn.with_fitted_initial_values();
            if drawn.initial_values_error().is_none() {
                *self = drawn;
            }
        }
    }

    /// Schedules some of the safe commands at random intervals, and skips any that is invalid.
    fn draw_commands(&self, actions: &mut Vec<ScheduledAction>, rng: &mut RandomStream) {
        for (kind, info) in (0..).zip(self.protocol.meta().admin_commands) {
            let Some(form) = info.form else { continue };
            if info.is_unsafe {
                continue;
            }
            let mean_interval = rng.log_uniform(COMMAND_INTERVAL_MIN, COMMAND_INTERVAL_MAX);
            if !rng.chance(COMMAND_PERCENT) {
                continue;
            }

            inject_repeatedly(Some(mean_interval), rng, &mut |rng, time| {
                let node = match form.receiver {
                    Receiver::Any(_) => rng.node(self.nodes),
                    Receiver::Only(node) => node,
                };
                // A peer is drawn even if the command has none. Later draws depend on that.
                let peer_index = rng.index(usize::from(self.nodes).saturating_sub(1));
                let peer = node.peers(self.nodes.into()).nth(peer_index).unwrap_or(node);
                let mut command = AdminCommand::new(kind, form.peer.map(|_| peer));
                for (value, input) in command.values.iter_mut().zip(form.arguments) {
                    *value = self.draw_value(input, self.input_default(input, node), rng);
                }

                if node.index() < self.nodes.into() && self.command_error(node, command).is_none() {
                    schedule_action(actions, time, Action::AdminCommand { node, command });
                }
            });
        }
    }

    /// Half of the numbers are near the default, because a wide range would rarely repeat a value.
    fn draw_value(&self, input: &InputInfo, default: i32, rng: &mut RandomStream) -> i32 {
        let (min, max) = self.input_range(input).into_inner();
        if !input.is_randomized {
            return default;
        }
        if input.choices().is_empty() && rng.chance(50) {
            return default.saturating_add(rng.below(7) as i32 - 3).min(max).max(min);
        }
        (i64::from(min) + rng.between(0, max.max(min).abs_diff(min).into()) as i64) as i32
    }
}
