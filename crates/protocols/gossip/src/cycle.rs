//! Scheduling of gossip rounds and random peer selection.

use std::ops::RangeInclusive;

use quorate_core::{Cx, NodeId, Phrase, Protocol, Tick, phrase};

quorate_core::choices! {
    /// The direction in which updates flow between a site and its chosen peer.
    pub enum Mode {
        /// From the site to the peer.
        Push = "push" phrase!("push");
        /// From the peer to the site.
        Pull = "pull" phrase!("pull");
        /// In both directions.
        PushPull = "pushpull" phrase!("push-pull" as gossip);
    }

    /// The scheduling mode for rounds.
    pub enum Timing {
        /// Synchronous: all sites act at the same time, based on their state at the start of the
        /// round.
        Synchronous = "cycles" phrase!("synchronous cycles");
        /// Asynchronous: each site starts its rounds at its own offset within the period.
        Asynchronous = "events" phrase!("asynchronous");
    }
}

impl Mode {
    pub(crate) fn pushes(self) -> bool {
        self != Self::Pull
    }

    pub(crate) fn pulls(self) -> bool {
        self != Self::Push
    }

    /// Describes a round in which rumors flow in this direction.
    pub(crate) fn rumor_round(self) -> &'static Phrase<1> {
        match self {
            Self::Push => phrase!("Round {round}: each spreader tells a random peer", round),
            Self::Pull => phrase!("Round {round}: each node asks a random peer", round),
            Self::PushPull => {
                phrase!("Round {round}: nodes exchange rumors with random peers", round)
            }
        }
    }

    /// Returns the same mode from the peer's point of view.
    pub(crate) const fn reversed(self) -> Self {
        match self {
            Self::Push => Self::Pull,
            Self::Pull => Self::Push,
            Self::PushPull => Self::PushPull,
        }
    }
}

/// With asynchronous timing, the time between rounds varies by up to `period / JITTER_DIVISOR`.
const JITTER_DIVISOR: Tick = 10;

/// Whether a round is the first since the site started or was last idle.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FirstRound {
    Yes,
    No,
}

/// Returns the minimum and maximum delay until the site's next round. Synchronous rounds start at
/// multiples of `period` on the local clock.
pub(crate) fn next_round_delay(
    clock: Tick,
    period: Tick,
    timing: Timing,
    first: FirstRound,
) -> RangeInclusive<Tick> {
    if timing == Timing::Synchronous {
        let remaining = period - clock % period;
        // Avoid running a round twice if the clock was adjusted or the timer fired a tick early.
        let is_same_round = first == FirstRound::No && remaining < period / 2;
        let delay = if is_same_round { remaining + period } else { remaining };
        delay..=delay
    } else if first == FirstRound::Yes {
        1..=period
    } else {
        period - period / JITTER_DIVISOR..=max_round_duration(period)
    }
}

/// Picks a peer uniformly at random.
pub(crate) fn random_peer<P: Protocol>(cx: &mut Cx<'_, P>) -> Option<NodeId> {
    let peer_count =
        u32::try_from(cx.nodes.checked_sub(1)?).ok().filter(|peer_count| *peer_count > 0)?;
    let choice = cx.choose(peer_count) as u16;
    let me = cx.me.index() as u16;
    Some(NodeId::new(if choice < me { choice } else { choice.saturating_add(1) }))
}

/// Returns the maximum time between a site's consecutive rounds.
pub(crate) const fn max_round_duration(period: Tick) -> Tick {
    period + period / JITTER_DIVISOR
}

/// Returns the number of rounds after which an update has reached all sites, with a failure
/// probability below 10⁻⁸.
///
/// Early on, the number of informed sites grows by more than 25% per round. Near the end, a site
/// remains uninformed after a round with probability at most 1/e.
pub(crate) fn rounds_to_converge(nodes: usize) -> Tick {
    let doublings = Tick::from(usize::BITS - nodes.leading_zeros());
    3 * doublings + 20
}
