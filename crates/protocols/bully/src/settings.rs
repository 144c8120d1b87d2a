//! The settings of the bully algorithm.

use quorate_core::{Parameter, Tick};

use crate::node::Timer;
use crate::presentation::texts;

quorate_core::settings! {
    /// The variant of the algorithm.
    variant: Variant = Parameter::choice("form", &texts::VARIANT, Variant::CHOICES, 0).fixed();
    /// The reply timeout: slightly more than twice the maximum message delay.
    reply_timeout: Tick =
        Parameter::milliseconds("answer", &texts::REPLY_TIMEOUT, 1..=10_000, 50).fixed();
    /// The timeout for a higher-ID node to announce itself as the coordinator.
    result_timeout: Tick =
        Parameter::milliseconds("coordinator", &texts::RESULT_TIMEOUT, 5..=60_000, 150).fixed();
    /// The interval between the coordinator's checks.
    check_interval: Tick =
        Parameter::milliseconds("check", &texts::CHECK_INTERVAL, 5..=10_000, 100).fixed();
    /// The time that a follower waits for a check before it presumes the coordinator down.
    failure_timeout: Tick =
        Parameter::milliseconds("silence", &texts::FAILURE_TIMEOUT, 5..=60_000, 300).fixed();
}

quorate_core::choices! {
    /// The variant of the algorithm.
    pub(crate) enum Variant {
        /// The winner announces itself immediately.
        Textbook = "textbook" &texts::VARIANT_TEXTBOOK;
        /// The original 1982 algorithm: the winner halts all lower-ID nodes first.
        Paper = "paper" &texts::VARIANT_PAPER;
    }
}

impl Settings {
    /// The configured duration of `timer`.
    pub(crate) const fn duration(&self, timer: Timer) -> Tick {
        match timer {
            Timer::Answer => self.reply_timeout,
            Timer::Coordinator => self.result_timeout,
            Timer::Check => self.check_interval,
            Timer::FailureDetection => self.failure_timeout,
        }
    }
}
