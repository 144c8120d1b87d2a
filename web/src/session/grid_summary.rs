//! Narration for the grid view, which summarizes how far an update has spread.

use quorate_core::{Argument, Ratio, Text};
use quorate_diagram::compartments;

use super::Session;
use crate::text::grid_view as texts;

/// Describes the spread of the latest update, or returns `None` if there is no update.
pub(crate) fn grid_narration(session: &Session) -> Option<Text> {
    let [susceptible, infective, removed] = compartments(session.world())?;
    let informed = infective + removed;
    if informed == 0 {
        return None;
    }
    let node_count = (susceptible + informed) as u64;
    let percentage = |count: usize| Argument::Percentage(Ratio::new(count as u64, node_count));
    Some(match (infective, susceptible) {
        (0, 0) => texts::ALL_RECEIVED.text(),
        (0, _) => texts::SPREAD_STOPPED.with([percentage(susceptible)]),
        _ if informed < susceptible => texts::SPREAD_GROWING.with([percentage(informed)]),
        _ => texts::SPREAD_SLOWING.with([percentage(informed)]),
    })
}
