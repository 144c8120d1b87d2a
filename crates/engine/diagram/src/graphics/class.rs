//! CSS class names. Shapes have no colors or line styles of their own; the style sheet assigns them
//! by class.

use quorate_core::{Mark, NodeId, Origin, Shape, Status, Tone};

/// The number of distinct tints for epochs. The tints repeat for higher epochs.
pub const EPOCH_TINTS: u64 = 6;

/// The class for anything that holds or serves the user's request.
pub const OWN: &str = "is-own";

/// The classes for anything that serves one of several clients that compete for a decision. The
/// colors repeat after four clients.
#[must_use]
pub const fn contender(client: NodeId) -> &'static str {
    match client.index() % 4 {
        0 => "is-own contender-1",
        1 => "is-own contender-2",
        2 => "is-own contender-3",
        _ => "is-own contender-4",
    }
}

/// The class for a tone (a semantic color).
#[must_use]
pub const fn tone(tone: Tone) -> &'static str {
    match tone {
        Tone::Neutral => "tone-neutral",
        Tone::Leader => "tone-lead",
        Tone::Request => "tone-ask",
        Tone::Success => "tone-agree",
        Tone::Rejection => "tone-refuse",
        Tone::Heartbeat => "tone-beat",
        Tone::Repair => "tone-repair",
        Tone::Down => "tone-down",
    }
}

/// All tones, in the order of [`tone_index`].
pub const TONES: [Tone; 8] = [
    Tone::Neutral,
    Tone::Leader,
    Tone::Request,
    Tone::Success,
    Tone::Rejection,
    Tone::Heartbeat,
    Tone::Repair,
    Tone::Down,
];

/// The index of a tone in [`TONES`].
#[must_use]
pub const fn tone_index(tone: Tone) -> usize {
    tone as usize
}

/// The class for a node outline.
#[must_use]
pub const fn shape(shape: Shape) -> &'static str {
    match shape {
        Shape::Ring => "shape-ring",
        Shape::DoubleRing => "shape-double-ring",
        Shape::DashedRing => "shape-dashed-ring",
        Shape::Disc => "shape-disc",
        Shape::DottedRing => "shape-dotted-ring",
    }
}

/// The class for a node's process status.
#[must_use]
pub const fn status(status: Status) -> &'static str {
    match status {
        Status::Up => "is-up",
        Status::Paused => "is-paused",
        Status::Crashed => "is-crashed",
        Status::Halted => "is-halted",
    }
}

/// The class for an event marker.
#[must_use]
pub const fn mark(mark: Mark) -> &'static str {
    match mark {
        Mark::Election => "mark-election",
        Mark::TwoLeaders => "mark-two-leaders",
        Mark::Commit => "mark-commit",
        Mark::Rollback => "mark-rollback",
        Mark::Fault => "mark-fault",
        Mark::Iteration => "mark-iteration",
        Mark::Violation => "mark-broken",
    }
}

/// The tint class for an epoch. Consecutive epochs have different tints.
#[must_use]
pub const fn epoch(epoch: u64) -> &'static str {
    if epoch == 0 {
        return "epoch-0";
    }
    match (epoch - 1) % EPOCH_TINTS {
        0 => "epoch-1",
        1 => "epoch-2",
        2 => "epoch-3",
        3 => "epoch-4",
        4 => "epoch-5",
        _ => "epoch-6",
    }
}

/// The class for the origin of a data series: measured, published or computed from a formula.
#[must_use]
pub const fn origin(origin: Origin) -> &'static str {
    match origin {
        Origin::Measured => "is-measured",
        Origin::Published => "is-published",
        Origin::Formula => "is-formula",
    }
}

/// The tint class for a group of chart series. Consecutive groups have different tints.
#[must_use]
pub const fn group(group: usize) -> &'static str {
    match group % 6 {
        0 => "group-1",
        1 => "group-2",
        2 => "group-3",
        3 => "group-4",
        4 => "group-5",
        _ => "group-6",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tone_index_matches_tones_order() {
        for (index, tone) in TONES.into_iter().enumerate() {
            assert_eq!(tone_index(tone), index);
        }
    }

    #[test]
    fn consecutive_epochs_have_different_tints() {
        for number in 0..20 {
            assert_ne!(epoch(number), epoch(number + 1));
        }
        assert_ne!(epoch(u64::MAX), epoch(u64::MAX - 1));
    }
}
