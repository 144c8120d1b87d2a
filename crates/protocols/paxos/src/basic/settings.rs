//! The settings of Basic Paxos.

use quorate_core::{Parameter, Tick};

use super::presentation::texts;

quorate_core::settings! {
    /// The role assignment. It cannot change during a run, because that would be an unsafe
    /// membership change.
    roles: Roles = Parameter::choice("layout", &texts::LAYOUT, Roles::CHOICES, 0).fixed();
    /// The number of proposers in the separate layout.
    proposers: u16 = Parameter::count("proposers", &texts::PROPOSERS, 1..=4, 2).fixed();
    /// The number of learners in the separate layout.
    learners: u16 = Parameter::count("learners", &texts::LEARNERS, 0..=4, 1).fixed();
    /// The method for generating the round of a proposal number.
    numbering: Numbering =
        Parameter::choice("numbering", &texts::NUMBERING, Numbering::CHOICES, 0).fixed();
    /// The strategy for notifying learners of the chosen value.
    learning: Learning = Parameter::choice("learning", &texts::LEARNING, Learning::CHOICES, 0);
    /// True if acceptors send Nack for rejected requests.
    nack: bool = Parameter::switch("nack", &texts::NACKS, true);
    /// The minimum retry interval.
    retry_min: Tick = Parameter::milliseconds("retrymin", &texts::RETRY_MIN, 1..=60_000, 200);
    /// The maximum retry interval.
    retry_max: Tick = Parameter::milliseconds("retrymax", &texts::RETRY_MAX, 1..=60_000, 600);
    /// The resend interval for unanswered requests. 0 disables resending.
    resend_interval: Tick = Parameter::milliseconds("resend", &texts::RESEND, 0..=60_000, 100);
}

quorate_core::choices! {
    /// The assignment of roles to nodes.
    pub enum Roles {
        /// Every node has all roles.
        Combined = "combined" &texts::LAYOUT_COMBINED;
        /// Every node has one role.
        Separate = "separate" &texts::LAYOUT_SEPARATE;
    }

    /// The method for generating the round of a proposal number.
    pub enum Numbering {
        /// A counter.
        Counter = "counter" &texts::NUMBERING_COUNTER;
        /// The clock reading in milliseconds, increased if necessary to exceed every round already
        /// used or seen.
        Clock = "clock" &texts::NUMBERING_CLOCK;
    }

    /// The strategy for notifying learners of the chosen value.
    pub enum Learning {
        /// The proposer counts the votes and announces the result.
        Proposer = "proposer" &texts::LEARNING_PROPOSER;
        /// Acceptors send their votes to every learner.
        Acceptors = "acceptors" &texts::LEARNING_ACCEPTORS;
    }
}
