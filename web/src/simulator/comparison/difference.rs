//! Describes how two runs of the same protocol differ.

use quorate_core::tr;
use quorate_figure_export::run_difference;
use quorate_player::Mode;

use crate::simulator::context::SimulatorContext;

/// Returns the text beside a view's name: the [`run_difference`], and what each enabled bug does.
pub(super) fn subtitle(sim: &SimulatorContext) -> String {
    let (meta, enabled) = sim.session.read(|session| (session.meta(), session.bugs()));
    let bugs = meta.bugs.iter().enumerate().filter(|(index, _)| enabled.contains(*index));
    let descriptions: Vec<_> = bugs.map(|(_, bug)| sim.tr(bug.description)).collect();
    let difference = sim.player(|it| run_difference(it, sim.session.side(), sim.language()));
    if descriptions.is_empty() || sim.mode() == Mode::Exercise {
        return difference;
    }
    let label = if difference.is_empty() { tr!(sim, "Bug enabled") } else { &difference };
    format!("{label}{}{}", tr!(sim, ": "), descriptions.join(" "))
}
