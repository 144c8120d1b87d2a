//! Messages of the bully algorithm.

use quorate_core::{StableHash, phrase};

quorate_core::kinds! {
    ELECTION = "election" Request phrase!("Election" as election);
    ANSWER = "answer" Success phrase!("Answer");
    COORDINATOR = "coordinator" Leader phrase!("Coordinator");
    HALT = "halt" Rejection phrase!("Halt");
    HALTED = "halted" Neutral phrase!("Halted");
    ACCEPTED = "accepted" Success phrase!("Accepted");
    READY = "ready" Leader phrase!("Ready");
    CHECK = "check" Heartbeat phrase!("AreYouNormal");
    NORMAL = "normal" Heartbeat phrase!("Normal" as normal);
    NOT_NORMAL = "not-normal" Rejection phrase!("NotNormal");
}

/// A message between nodes.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Message {
    /// Probes a higher-ID node during an election. The paper calls it `AreYouThere`.
    Election,
    /// The reply to [`Message::Election`], which shows that a higher-ID node is alive.
    Answer,
    /// Announces the sender as the coordinator. The paper calls it `NewCoordinator`.
    Coordinator,
    /// Tells the receiver to stop following its coordinator, because the sender is about to take
    /// over.
    Halt,
    /// The reply to [`Message::Halt`].
    Halted,
    /// The reply to [`Message::Coordinator`], in the 1982 variant only.
    Accepted,
    /// Resumes normal operation after all nodes have accepted the coordinator.
    Ready,
    /// The paper's `AreYouNormal`: checks that the receiver is in the Normal state and follows the
    /// sender.
    AreYouNormal,
    /// The positive reply to [`Message::AreYouNormal`].
    Normal,
    /// The negative reply to [`Message::AreYouNormal`].
    NotNormal,
}

impl Message {
    /// True for election messages, false for periodic checks and their replies.
    pub(crate) const fn is_election_traffic(self) -> bool {
        !matches!(self, Self::AreYouNormal | Self::Normal | Self::NotNormal)
    }
}
