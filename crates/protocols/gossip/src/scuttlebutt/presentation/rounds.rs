//! How guided playback narrates the spread of a write.

use quorate_core::{Argument, Parameters, Rounds, RuleInfo, Text, phrase};

use super::rules;
use crate::scuttlebutt::settings::Settings;

static ARRIVALS: &[&RuleInfo] = &[rules::LEARNS.info()];
static RESETS: &[&RuleInfo] = &[rules::RETURNS.info(), rules::STARTS_OVER.info()];

pub(crate) fn rounds(parameters: &Parameters) -> Rounds {
    Rounds {
        period: Settings::of(parameters).period,
        activity: phrase!(
            "Round {round}: random pairs compare digests and send the missing entries",
            round
        ),
        pushes: false,
        start: rules::WRITES.info(),
        arrivals: ARRIVALS,
        brings,
        resets: RESETS,
    }
}

/// A delta leaves no gap, so it brings every write of its participant up to its version.
fn brings(write: &Text, arrival: &Text) -> bool {
    let ([writer, _, Argument::Number(written)], [_, participant, Argument::Number(version), _]) =
        (write.arguments(), arrival.arguments())
    else {
        return false;
    };
    writer == participant && version >= written
}
