//! The setup of a run.

use std::fmt;

use quorate_core::meta::PARAMETERS_MAX;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyProtocol, Bugs, Parameters, Phrase, Ratio, StableHash, Text, Tick, Transport, phrase, text,
};

use crate::action::NetworkChange;

/// The maximum number of nodes.
pub const NODES_MAX: u16 = 10_000;

pub(crate) static STREAMS_IGNORE_LOSS: &Phrase<0> = phrase!(
    "The stream transport ignores loss rates (to retransmit lost messages, set the transport to \
     tcp)"
);

/// The configuration of a run. The setup and the actions together determine the run.
#[derive(Clone, Copy)]
pub struct Setup {
    /// The protocol.
    pub protocol: &'static dyn AnyProtocol,
    /// The number of nodes.
    pub nodes: u16,
    /// The number of clients.
    pub clients: u16,
    /// The random seed.
    pub seed: u64,
    /// The protocol's settings.
    pub parameters: Parameters,
    /// The enabled bugs.
    pub bugs: Bugs,
    /// The network settings.
    pub network: Network,
    /// The minimum and maximum disk write latency. (0, 0) makes writes instantaneous.
    pub disk: (Tick, Tick),
    /// The interval between a client's requests. 0 disables the generated workload.
    pub workload: Tick,
    /// The number of keys that the workload uses, at least 1.
    pub keys: u8,
    /// The accuracy of timers.
    pub timer_accuracy: TimerAccuracy,
    /// True if delivery is manual: messages are delivered and timers fire only when an action
    /// triggers them.
    pub is_manual: bool,
    /// The settings that were spelled out. They do not affect the run, or equality.
    pub typed: TypedSettings,
}

/// The settings that a user has typed. A comparison adapts only the others to its network, so it
/// must tell a typed value from an equal default.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TypedSettings {
    /// Whether each parameter was typed.
    pub parameters: [bool; PARAMETERS_MAX],
    /// Whether the transport was typed.
    pub transport: bool,
}

impl Setup {
    /// Creates the protocol's default setup with the given seed.
    #[must_use]
    pub fn new(protocol: &'static dyn AnyProtocol, seed: u64) -> Self {
        let meta = protocol.meta();
        Self {
            protocol,
            nodes: meta.default_nodes,
            clients: meta.environment.clients,
            seed,
            parameters: Parameters::defaults(meta),
            bugs: Bugs::default(),
            network: Network { delay: meta.environment.delay, ..Network::reliable(meta.transport) },
            disk: meta.environment.disk_latency,
            workload: meta.environment.request_interval,
            keys: 1,
            timer_accuracy: TimerAccuracy::default(),
            is_manual: false,
            typed: TypedSettings::default(),
        }
    }

    /// Replaces the `stream` transport with `tcp`. [`Setup::new`] cannot do this, because links
    /// omit the settings that have default values. A custom protocol keeps its transport, because
    /// it may rely on disconnect notifications to detect partitions.
    #[must_use]
    pub fn with_tcp_streams(mut self) -> Self {
        if self.network.transport.is_stream() && self.protocol.source().is_none() {
            self.network.transport = Transport::Tcp;
        }
        self
    }
}

impl PartialEq for Setup {
    fn eq(&self, other: &Self) -> bool {
        self.protocol.meta().id == other.protocol.meta().id
            && self.protocol.source() == other.protocol.source()
            && (self.nodes, self.clients, self.seed) == (other.nodes, other.clients, other.seed)
            && (self.parameters, self.bugs) == (other.parameters, other.bugs)
            && self.network == other.network
            && (self.disk, self.workload, self.keys) == (other.disk, other.workload, other.keys)
            && self.timer_accuracy == other.timer_accuracy
            && self.is_manual == other.is_manual
    }
}

impl fmt::Debug for Setup {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Setup")
            .field("protocol", &self.protocol.meta().id)
            .field("nodes", &self.nodes)
            .field("clients", &self.clients)
            .field("seed", &self.seed)
            .field("parameters", &self.parameters)
            .field("bugs", &self.bugs)
            .field("network", &self.network)
            .field("disk", &self.disk)
            .field("workload", &self.workload)
            .field("keys", &self.keys)
            .field("timekeeping", &self.timer_accuracy)
            .field("is_manual", &self.is_manual)
            .finish_non_exhaustive()
    }
}

/// The accuracy of timers. By default, timers are exact.
///
/// Real timers fire slightly late, and many programs round timeouts to whole milliseconds. The
/// jitter is small, but it is the only thing that breaks ties between nodes with identical
/// timeouts.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct TimerAccuracy {
    /// Timeouts are rounded to a nonzero multiple of this value. 0 disables rounding.
    pub granularity: Tick,
    /// The maximum extra delay before a timer fires.
    pub jitter: Tick,
}

impl TimerAccuracy {
    /// Rounds a timeout to the timer granularity.
    #[must_use]
    pub const fn round_duration(&self, duration: Tick) -> Tick {
        if self.granularity <= 1 {
            return duration;
        }
        let multiples = duration.saturating_add(self.granularity / 2) / self.granularity;
        let multiples = if multiples == 0 { 1 } else { multiples };
        multiples.saturating_mul(self.granularity)
    }

    /// Returns the range of actual delays for a requested duration between `min` and `max`.
    #[must_use]
    pub const fn actual_range(&self, min: Tick, max: Tick) -> (Tick, Tick) {
        (self.round_duration(min), self.round_duration(max).saturating_add(self.jitter))
    }
}

/// The network settings.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Network {
    /// The transport.
    pub transport: Transport,
    /// The minimum and maximum message delay.
    pub delay: (Tick, Tick),
    /// The fraction of messages that are lost.
    pub loss: Ratio,
    /// The fraction of messages that are duplicated.
    pub duplication: Ratio,
    /// The fraction of messages that take up to ten times the maximum delay. This models the tail
    /// latency of wide-area networks.
    pub tail: Ratio,
    /// True if messages on one link arrive in the order in which they were sent.
    pub fifo: bool,
}

impl Network {
    /// Returns a network with a delay of 10 to 20 ms and no loss or duplication.
    #[must_use]
    pub const fn reliable(transport: Transport) -> Self {
        Self {
            transport,
            delay: (10 * MILLISECOND, 20 * MILLISECOND),
            loss: Ratio::ZERO,
            duplication: Ratio::ZERO,
            tail: Ratio::ZERO,
            fifo: !matches!(transport, Transport::Datagram),
        }
    }

    /// True if each link delivers its messages in order.
    #[must_use]
    pub const fn is_ordered(&self) -> bool {
        self.fifo || self.transport.is_stream()
    }

    /// Explains why the transport ignores a change. The new value is stored anyway, and applies
    /// once the transport changes.
    #[must_use]
    pub fn ignored_change_reason(&self, change: NetworkChange) -> Option<Text> {
        match change {
            _ if !self.transport.is_stream() => None,
            NetworkChange::Loss(rate) if rate.numerator > 0 => {
                (self.transport == Transport::Stream).then(|| STREAMS_IGNORE_LOSS.text())
            }
            // Datagrams would apply these settings, but break a protocol that assumes streams.
            NetworkChange::Duplication(rate) if rate.numerator > 0 => {
                Some(text!("TCP and streams never duplicate messages"))
            }
            NetworkChange::Fifo(false) => Some(text!("TCP and streams always deliver in order")),
            _ => None,
        }
    }

    /// Applies a change to one setting.
    pub fn change(&mut self, change: NetworkChange) {
        match change {
            NetworkChange::Delay(min, max) => self.delay = (min, max.max(min)),
            NetworkChange::Loss(fraction) => self.loss = fraction,
            NetworkChange::Duplication(fraction) => self.duplication = fraction,
            NetworkChange::Tail(fraction) => self.tail = fraction,
            NetworkChange::Fifo(on) => self.fifo = on,
            NetworkChange::Transport(transport) => {
                // The ordering follows the transport, unless the scenario has overridden it.
                if self.fifo == Self::reliable(self.transport).fifo {
                    self.fifo = Self::reliable(transport).fifo;
                }
                self.transport = transport;
            }
        }
    }
}
