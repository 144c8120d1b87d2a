//! # The simulator
//!
//! A deterministic discrete-event simulator for distributed protocols. It can delay, drop and
//! duplicate messages, crash nodes in the middle of a write, and skew clocks. It runs any
//! [`quorate_core::Protocol`] and contains no protocol-specific code.
//!
//! **There is a single event queue**, ordered by (tick, sequence number). The main loop pops and
//! handles the first entry ([`World::step`]). There are no threads and no wall clock, so a run can
//! be paused between any two events and does not depend on the speed of the machine.
//!
//! **The setup and actions determine the run.** A [`Setup`] specifies the protocol, settings,
//! network, disks and seed. Scheduled [`Action`]s specify faults and requests. Random values are
//! derived from stable keys. For example, the delay of the fifth message from A to B depends only
//! on the seed and that message's ID. Dropping a message therefore leaves all other delays
//! unchanged, and any difference from the original run is caused by the drop. The trace digest
//! ([`World::digest`]) is identical in native builds and in every browser.
//!
//! **Arrival times are decided at send time.** An [`InFlightMessage`] stores its send and arrival
//! times, so its position can be interpolated for any instant. Pausing, slow motion and rewinding
//! need no animation state.
//!
//! **Disk writes take time.** A step that modifies durable state issues a write. The step's
//! messages, responses and deliveries are held back until the write is durable, and any later
//! output from the node is queued behind them. A crash can occur between issuing a write and
//! completing it. Disks can also lose acknowledged writes, stall, tear writes or be wiped
//! ([`DiskMode`]). The protocol's handlers need no special code for these faults to be simulated.
//!
//! **There are four transports** ([`quorate_core::Transport`]). Datagrams can be lost, duplicated
//! and reordered. A stream delivers messages in order. If it breaks, both ends are notified, so it
//! never loses a message silently. TCP is a stream that holds its messages during a partition, and
//! retransmits lost ones. A broadcast medium delivers a message to all nodes at once.
//!
//! **CPU time and bandwidth are free, unless a run has [`Costs`].** Messages then queue at their
//! senders and receivers.
//!
//! **Delivery can be manual** ([`Setup::is_manual`]). In this mode, actions trigger all deliveries
//! and timeouts, so the outcome does not depend on the seed. Actions can identify messages by
//! sender, receiver and kind ([`MessagePattern`]), even before they are sent ([`MessageRule`]).
//!
//! **Clients are simulated** ([`Client`]). They send requests, follow redirects, and retry with the
//! same request ID after a timeout or an [`Action::Retry`]. They also record the operation history
//! for the consistency checkers and the [`ClientReport`]. A [`Probe`] gives every protocol the same
//! requests.
//!
//! **Properties are checked throughout the run** by the protocol's monitor, which produces a
//! [`Verdict`] for each. Liveness checks are time-bounded. While enough nodes are up, connected and
//! free of faults, each pending goal must be reached within the protocol's time limit. A missed
//! deadline is detected even if no further event occurs.
//!
//! **Rewinding replays from a snapshot** ([`Timeline`]). Snapshots are taken at regular intervals
//! and thinned out as the run grows. They are cheap because nodes, messages and monitors are
//! copy-on-write. Applying an action after a rewind creates a branch.
//!
//! **Random runs use swarm testing** ([`generate_trial`]). Each run picks a subset of fault kinds
//! and injects them for a fixed period. It then restores enough nodes for the protocol to make
//! progress, and checks that it does.

mod action;
mod analysis;
mod apply_action;
mod assumptions;
mod availability;
mod client;
mod clock;
mod cost;
mod crash;
mod diagram_record;
mod disk;
mod effects;
mod environment;
mod faults;
mod head_start;
mod host;
mod inputs;
mod kernel;
mod linearizability;
mod loops;
mod manual;
mod message_filter;
mod monitor;
mod network;
mod no_op;
mod node_settings;
mod nodes;
mod pattern;
mod prompt;
mod queue;
mod random_stream;
mod record;
mod results;
mod run;
mod selection;
mod setup;
mod shared_items;
mod sides;
mod status;
mod timeline;
mod timer;
mod tolerated_faults;
mod validate;
mod variation;
mod world;

pub use action::{
    Action, ActionFault, DiskMode, Fault, Group, MessageId, NetworkChange, NodeRole, NodeVerb,
    ScheduledAction, Targets, Timestamp,
};
pub use analysis::{
    ClientAnomaly, ClientFigures, ClientReport, DivergedKey, HistoryVerdict, Latency,
    LostClientWrite, NoVerdict, RunHistory, StaleRead, StoredCopy, Wait, Waits, WeakerModel,
    service_times,
};
pub use assumptions::BrokenAssumption;
pub use availability::{Availability, AvailabilityChange};
pub use client::{Client, ClientOperation, NoResponse, Pace, Probe, SESSIONS_MAX};
pub use clock::Clock;
pub use cost::{Costs, QueuePlace, Queueing, Usage};
pub use faults::{FaultIntensity, SAFETY_PHASE, Trial, generate_trial};
pub use host::Host;
pub use linearizability::property_id;
pub use manual::MANUAL_STEP;
pub use message_filter::MessageFilter;
pub use monitor::{LivenessObligation, PropertyStatus, Verdict, ViolationSite};
pub use network::flight::{InFlightMessage, Packet, Reply, Request};
pub use network::held::HELD_MESSAGES_MAX;
pub use network::rules::RULES_MAX;
pub use pattern::{
    MessageFault, MessagePattern, MessageRule, MessageSelector, Selection, message_kinds,
};
pub use random_stream::{RandomStream, StreamId};
pub use record::{
    Detail, Event, EventKind, LossReason, Lost, LostWrite, NodeSnapshot, Record, SentMessage,
    significance,
};
pub use run::Run;
pub use setup::{NODES_MAX, Network, Setup, TimerAccuracy, TypedSettings};
pub use shared_items::SharedItems;
pub use sides::components;
pub use status::{Caveat, Promise};
pub use timeline::{Branch, Frontier, Marker, Sample, Timeline};
pub use timer::Timer;
pub use validate::InitialDisks;
pub use variation::Variation;
pub use world::World;
