//! Interns node states and messages, and memoizes transitions.
//!
//! A five-node cluster may have millions of global states, while each node has only a few thousand
//! local states. With interning, a cluster state is a short array of IDs (the *collapse*
//! compression of SPIN; Holzmann 1997). Handlers are pure functions, so most transitions need only
//! a table lookup. The lookup avoids copying the node, calling its handler and hashing the result.

use std::ops::Range;

use quorate_core::{AnyMessage, Command, Context, NodeId, RequestId};

use crate::config::SearchConfig;
use crate::memory::MemoryLimit;
use crate::message::{Content, Message};
use crate::node_state::{InputResult, NodeEvent, NodeInput, NodeState, enumerate_results};
use crate::table::FingerprintMap;

/// The cache key of an input to a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum InputKey {
    /// A message arrives.
    Message(u32),
    /// The timer at this index expires.
    Timer(u32),
    CompleteWrite,
    Crash,
    Start,
    /// A client sends this command for the first time.
    Request(u32),
    /// A client times out and retries this command.
    Retry(u32),
    /// The node receives the admin command at this index.
    AdminCommand(u32),
}

impl InputKey {
    /// True if the transition is pruned when it changes no state and produces no output.
    const fn is_pruned_if_noop(self, config: &SearchConfig) -> bool {
        match self {
            Self::Message(_) => config.prune,
            Self::Retry(_) => !config.observes_ignored_inputs,
            Self::AdminCommand(_) => true,
            Self::Timer(_) | Self::CompleteWrite | Self::Crash | Self::Start | Self::Request(_) => {
                false
            }
        }
    }

    /// Packs a node state's ID and this input into a key of the outcome table.
    const fn table_key(self, node_state: u32) -> u64 {
        let (kind, number) = match self {
            Self::Message(message) => (0, message),
            Self::Timer(index) => (1, index),
            Self::CompleteWrite => (2, 0),
            Self::Crash => (3, 0),
            Self::Start => (4, 0),
            Self::Request(command) => (5, command),
            Self::Retry(command) => (6, command),
            Self::AdminCommand(index) => (7, index),
        };
        (node_state as u64) << 32 | kind << 29 | number as u64 & 0x1fff_ffff
    }
}

/// The outcome of applying an input to a node state.
pub(crate) struct TransitionOutcome {
    /// The node that handled the input.
    pub(crate) node: NodeId,
    /// The ID of the resulting node state.
    pub(crate) node_state: u32,
    /// The IDs of the sent messages, in order.
    pub(crate) messages: Vec<u32>,
    /// The events to report to the monitor.
    pub(crate) observed: Vec<NodeEvent>,
    /// The completed requests, each with the context in its response.
    pub(crate) completed_requests: Vec<(RequestId, Context)>,
    /// The nondeterministic choices that the node made, in order.
    pub(crate) choices: Vec<u32>,
}

/// An interned node state with precomputed attributes.
pub(crate) struct CachedNodeState {
    pub(crate) state: NodeState,
    pub(crate) digest: u64,
    /// The indexes of the timers that can fire.
    pub(crate) enabled_timers: Vec<u8>,
    pub(crate) is_up: bool,
    pub(crate) is_down: bool,
    pub(crate) can_complete_write: bool,
}

/// An interned message with precomputed attributes.
pub(crate) struct CachedMessage {
    pub(crate) message: Message,
    pub(crate) digest: u64,
    /// The recipient's index.
    pub(crate) to: usize,
    /// The sender and recipient, packed into one integer.
    pub(crate) link: u32,
}

/// A sentinel that is never a valid node state ID.
pub(crate) const NO_NODE_STATE: u32 = u32::MAX;

/// The estimated heap usage per node state and per outcome, in bytes. Both values were measured on
/// long random walks of a replicated log protocol.
const NODE_BYTES: usize = 2_048;
const OUTCOME_BYTES: usize = 96;

/// The node states, messages and outcomes discovered since the cache was last cleared.
#[derive(Default)]
pub(crate) struct TransitionCache {
    pub(crate) node_states: Vec<CachedNodeState>,
    pub(crate) messages: Vec<CachedMessage>,
    pub(crate) commands: Vec<(Command, Context)>,
    pub(crate) outcomes: Vec<TransitionOutcome>,
    /// These two tables map digests to interned IDs.
    node_state_ids: FingerprintMap,
    message_ids: FingerprintMap,
    /// Maps each (node state, input) pair to its range in `outcomes`.
    outcome_ranges: FingerprintMap<(u32, u32)>,
    /// True if a state had more transitions than were enumerated.
    pub(crate) truncated: bool,
    /// True if a handler would have acted differently at a later time, even in a pruned transition.
    pub(crate) depends_on_clock: bool,
    pub(crate) memory_limit: Option<MemoryLimit>,
    /// True if a lookup has failed at the memory limit. Lists of transitions are then incomplete,
    /// so the search must discard them and stop.
    pub(crate) is_out_of_memory: bool,
    bytes: u64,
}

impl TransitionCache {
    /// Removes all node states, messages and outcomes, which invalidates their IDs.
    pub(crate) fn clear(&mut self) {
        self.node_states.clear();
        self.messages.clear();
        self.outcomes.clear();
        self.node_state_ids.clear();
        self.message_ids.clear();
        self.outcome_ranges.clear();
        self.bytes = 0;
    }

    /// Interns a node state and returns its ID.
    pub(crate) fn intern_node_state(
        &mut self,
        config: &SearchConfig,
        node_state: NodeState,
    ) -> u32 {
        let digest = node_state.digest(config);
        if let Some(number) = self.node_state_ids.get(digest) {
            return number;
        }
        let status = node_state.process.status;
        let is_up = status == quorate_core::Status::Up;
        let positions = 0..node_state.timers.len().min(usize::from(u8::MAX));
        self.truncated |= positions.len() < node_state.timers.len();
        let is_enabled =
            |index: &usize| is_up && (!config.orders_timers || node_state.may_fire(*index));
        let enabled_timers: Vec<_> =
            positions.filter(is_enabled).map(|index| index as u8).collect();
        let stalled = node_state.disk == quorate_simulator::DiskMode::Stalled;
        let is_down =
            matches!(status, quorate_core::Status::Crashed | quorate_core::Status::Halted);
        let can_complete_write = !node_state.writes.is_empty() && !stalled && !is_down;
        let number = self.node_states.len() as u32;
        self.bytes +=
            (size_of::<CachedNodeState>() + NODE_BYTES + node_state.timers.len() * 40) as u64;
        self.node_states.push(CachedNodeState {
            state: node_state,
            digest,
            enabled_timers,
            is_up,
            is_down,
            can_complete_write,
        });
        self.node_state_ids.insert(digest, number);
        number
    }

    /// Interns a message and returns its ID.
    pub(crate) fn intern_message(&mut self, message: Message) -> u32 {
        let digest = message.digest();
        if let Some(number) = self.message_ids.get(digest) {
            return number;
        }
        let link = u32::from(message.from.code()) << 16 | u32::from(message.to.code());
        let number = self.messages.len() as u32;
        self.bytes += (size_of::<CachedMessage>() + 96) as u64;
        let to = message.to.index();
        self.messages.push(CachedMessage { message, digest, to, link });
        self.message_ids.insert(digest, number);
        number
    }

    /// Interns a command and its context, and returns their ID.
    pub(crate) fn command(&mut self, command: Command, context: &Context) -> u32 {
        let existing = self.commands.iter().position(|it| it.0 == command && it.1 == *context);
        existing.unwrap_or_else(|| {
            self.commands.push((command, context.clone()));
            self.commands.len() - 1
        }) as u32
    }

    /// Returns the possible outcomes of applying an input to a node state, as an index range in
    /// [`TransitionCache::outcomes`].
    #[inline]
    pub(crate) fn lookup(
        &mut self,
        config: &SearchConfig,
        node_state: u32,
        input: InputKey,
    ) -> Range<u32> {
        match self.outcome_ranges.get(input.table_key(node_state)) {
            Some((start, end)) => start..end,
            None => self.compute_outcomes(config, node_state, input),
        }
    }

    fn has_room(&self) -> bool {
        self.memory_limit.is_none_or(|limit| limit.has_room(self.bytes(), 0))
    }

    /// Runs the handler and memoizes its outcomes.
    #[inline(never)] // Keeps `lookup` small enough to inline.
    fn compute_outcomes(
        &mut self,
        config: &SearchConfig,
        node_state: u32,
        input: InputKey,
    ) -> Range<u32> {
        if self.is_out_of_memory {
            return 0..0;
        }
        let start = self.outcomes.len() as u32;
        let found = self.node_states.get(node_state as usize).and_then(|cached| {
            let input = self.input(config, cached, input)?;
            Some((
                cached.digest,
                enumerate_results(config, &cached.state, input, || self.has_room()),
            ))
        });
        self.is_out_of_memory |= !self.has_room();
        if let Some((before, (found, is_exhaustive))) = found {
            self.truncated |= !is_exhaustive;
            self.depends_on_clock |= found.iter().any(|it| it.depends_on_clock);
            for result in found.into_iter().filter(|it| !it.declined) {
                self.add_outcome(config, input, before, result);
            }
        }
        let end = self.outcomes.len() as u32;
        self.outcome_ranges.insert(input.table_key(node_state), (start, end));
        start..end
    }

    /// Stores an outcome. `before` is the fingerprint of the node state before the input.
    fn add_outcome(
        &mut self,
        config: &SearchConfig,
        input: InputKey,
        before: u64,
        result: InputResult,
    ) {
        // Each event reported to the monitor keeps its own copy of the node. The interned copy has
        // the same digest, but a monitor may read fields that are not hashed, such as the node's
        // most recent input.
        let observed = result.observed;
        let from = result.node_state.node;
        let intern_sent = |(to, message): (NodeId, Option<AnyMessage>)| {
            let content = message.map_or(Content::Disconnected, Content::Message);
            self.intern_message(Message { from, to, content })
        };
        let messages: Vec<u32> = result
            .sent
            .into_iter()
            .filter(|(to, _)| config.streams || !config.is_cut(from, *to))
            .map(intern_sent)
            .collect();
        let node_state = self.intern_node_state(config, result.node_state);
        let cached = self.node_states.get(node_state as usize);
        let after = cached.map_or(0, |node_state| node_state.digest);
        let has_no_output =
            observed.iter().all(|it| matches!(it, NodeEvent::StateChanged(_) | NodeEvent::Stepped));
        let is_noop = before == after
            && messages.is_empty()
            && result.completed_requests.is_empty()
            && has_no_output;
        if is_noop && input.is_pruned_if_noop(config) {
            return;
        }
        self.bytes += (size_of::<TransitionOutcome>()
            + OUTCOME_BYTES
            + messages.len() * 4
            + result.choices.len() * 4
            + observed.capacity() * size_of::<NodeEvent>()) as u64;
        self.outcomes.push(TransitionOutcome {
            node: from,
            node_state,
            messages,
            observed,
            completed_requests: result.completed_requests,
            choices: result.choices,
        });
    }

    /// Resolves a key to its input. Returns `None` for an undeliverable message.
    fn input<'a>(
        &'a self,
        config: &SearchConfig,
        receiver: &CachedNodeState,
        input: InputKey,
    ) -> Option<NodeInput<'a>> {
        Some(match input {
            InputKey::Message(message) => {
                let Message { from, to, content } = &self.messages.get(message as usize)?.message;
                match content {
                    // The node ignores the input, so a datagram is lost, as in the simulator.
                    Content::Message(message)
                        if receiver.is_down
                            && config.is_simulated
                            && !config.streams
                            && !config.prune =>
                    {
                        NodeInput::Message(*from, message)
                    }
                    _ if !receiver.is_up => return None,
                    Content::Disconnected => NodeInput::Disconnected(*from),
                    _ if config.is_cut(*from, *to) => return None,
                    Content::Message(message) => NodeInput::Message(*from, message),
                    Content::Request(command, context) => {
                        NodeInput::Request(command, context, false)
                    }
                }
            }
            InputKey::Timer(index) => NodeInput::Timer(index as usize),
            InputKey::CompleteWrite => NodeInput::CompleteWrite,
            InputKey::Crash => NodeInput::Crash,
            InputKey::Start => NodeInput::Start,
            InputKey::Request(command) | InputKey::Retry(command) => {
                let (command, context) = self.commands.get(command as usize)?;
                NodeInput::Request(command, context, matches!(input, InputKey::Request(_)))
            }
            InputKey::AdminCommand(index) => {
                NodeInput::AdminCommand(*config.admin_commands.get(index as usize)?)
            }
        })
    }

    /// The approximate memory usage in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes
            + self.node_state_ids.bytes()
            + self.message_ids.bytes()
            + self.outcome_ranges.bytes()
    }
}
