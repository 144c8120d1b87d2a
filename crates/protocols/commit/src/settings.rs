//! Timeout settings shared by all three protocols.

use quorate_core::{Parameter, Phrase};

/// Declares the shared settings, then the protocol-specific settings.
macro_rules! commit_settings {
    ($($own:tt)*) => {
        quorate_core::settings! {
            /// The coordinator's timeout for votes and acknowledgments.
            vote_timeout: quorate_core::Tick =
                $crate::settings::timeout("votes", quorate_core::phrase!("Vote timeout"), 150);
            /// The decision timeout of the participant with the lowest ID. Participants with higher
            /// IDs wait longer.
            decision_timeout: quorate_core::Tick =
                $crate::settings::timeout(
                    "decision", quorate_core::phrase!("Decision timeout"), 200
                );
            $($own)*
        }
    };
}
pub(crate) use commit_settings;

commit_settings! {}

/// A timeout parameter. It cannot change during a run, because the liveness bound depends on it.
pub(crate) const fn timeout(
    id: &'static str,
    label: &'static Phrase<0>,
    default: u32,
) -> Parameter {
    Parameter::milliseconds(id, label, 5..=60_000, default).fixed().following_delay()
}
