//! The names that tell the two runs of a comparison apart.

use quorate_catalog::CatalogExample;
use quorate_core::{Language, text, tr};
use quorate_lesson::RunSide;
use quorate_player::Player;
use quorate_scenario::parameter_value;

/// The protocol's name, followed by the [difference](run_difference) from the other run.
#[must_use]
pub fn run_name(player: &Player, side: RunSide, language: Language) -> String {
    let protocol = player.session(side).meta().title.as_str(language);
    match run_difference(player, side, language).as_str() {
        "" => protocol.to_owned(),
        difference => format!("{protocol} · {difference}"),
    }
}

/// Lists the enabled bugs and parameter values that distinguish a run from the other run. The list
/// is empty if the runs use different protocols.
#[must_use]
pub fn run_difference(player: &Player, side: RunSide, language: Language) -> String {
    let [this, other] = [side, side.other()].map(|it| player.session(it).world().setup());
    let meta = this.protocol.meta();
    if !player.is_comparison() || meta.id != other.protocol.meta().id {
        return String::new();
    }
    let mut parts = Vec::new();
    for (index, bug) in meta.bugs.iter().enumerate() {
        if this.bugs.contains(index) && !other.bugs.contains(index) {
            parts.push(text!("with bug {bug}", bug = bug.id).render(language));
        }
    }
    for (index, parameter) in meta.parameters.iter().enumerate() {
        if this.parameters.get(index) != other.parameters.get(index) {
            let value = parameter_value(parameter, this.parameters.get(index));
            parts.push(text!("{parameter}: {value}", parameter = parameter.label).render(language));
        }
    }
    let lesson = player.lesson().and_then(|it| it.content().name.clone()).unwrap_or_default();
    if !parts.is_empty() || lesson.split('/').next() != Some(CatalogExample::INCIDENT) {
        return parts.join(", ");
    }
    match side {
        RunSide::First => tr!(language, "With the bug").to_owned(),
        RunSide::Second => tr!(language, "With the fix").to_owned(),
    }
}
