//! Decides when the URL may follow the run. Browsers limit changes to the history: Safari, the
//! strictest, allows 100 in 30 seconds, and then also rejects a navigation.

/// The delay after a move of the playback position, which is usually one of many.
const DEBOUNCE_MS: f64 = 400.0;
/// The average time between updates that can go on forever.
const INTERVAL_MS: f64 = 500.0;
/// The number of updates that may come sooner than that.
const BURST: f64 = 24.0;
/// The part of the burst that only edits may use.
const RESERVED_FOR_EDITS: f64 = 12.0;

/// The reason for an update.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Update {
    /// The user has changed the run, which a reload must not lose.
    Edit,
    /// Only the playback position has moved.
    Position,
}

/// A leaky bucket: each update adds [`INTERVAL_MS`] to it, and it drains in real time.
#[derive(Default)]
pub(super) struct UrlBudget {
    empty_at_ms: f64,
}

impl UrlBudget {
    /// The time for which an update must wait.
    pub(super) fn delay_ms(&self, update: Update, now_ms: f64) -> u32 {
        let until_room = |capacity: f64| self.empty_at_ms - capacity * INTERVAL_MS - now_ms;
        let delay = match update {
            Update::Edit => until_room(BURST).max(0.0),
            Update::Position => until_room(BURST - RESERVED_FOR_EDITS).max(DEBOUNCE_MS),
        };
        delay.ceil() as u32
    }

    pub(super) fn spend(&mut self, now_ms: f64) {
        self.empty_at_ms = self.empty_at_ms.max(now_ms) + INTERVAL_MS;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Updates as fast as the budget allows for a minute, and returns the times.
    fn flood(budget: &mut UrlBudget, update: Update) -> Vec<f64> {
        let mut times = Vec::new();
        let mut now = 0.0;
        while now < 60_000.0 {
            now += 1.0 + f64::from(budget.delay_ms(update, now));
            budget.spend(now);
            times.push(now);
        }
        times
    }

    #[test]
    fn a_flood_of_edits_leaves_room_for_navigation() {
        let times = flood(&mut UrlBudget::default(), Update::Edit);
        assert!(times[20] < 100.0, "the first edits should not wait");
        assert!(times.windows(90).all(|window| window[89] - window[0] > 30_000.0));
    }

    #[test]
    fn seeking_never_delays_an_edit() {
        let mut budget = UrlBudget::default();
        let times = flood(&mut budget, Update::Position);
        assert_eq!(budget.delay_ms(Update::Edit, times[times.len() - 1]), 0);
    }
}
