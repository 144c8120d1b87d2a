//! The settings panel: settings that apply immediately and settings that require a new run.

mod editable_table;
mod initial_values;
mod live;
mod new_run;
mod node;
mod parameters;

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Phrase, Tick, tr};
use quorate_player::Mode;
use quorate_scenario::limits::NODES_MAX;
use yew::{Callback, Html, component, html};

use super::calculator::CalculatorSection;
use super::deferred;
use super::inspector::node_chip;
use crate::platform::deferred::DeferredComponent;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::NumberField;
pub(crate) use editable_table::EditableTable;
use live::live_settings;
pub(crate) use new_run::NewRunForm;
pub(crate) use node::NodeSettings;
pub(super) use parameters::LiveParameters;

/// Shows all settings.
#[component]
pub(super) fn SettingsPanel() -> Html {
    let sim = use_simulator();
    let setup = sim.session.read(|session| *session.world().setup());
    html! {
        <div class="panel-body settings flex-column">
            <h2 class="visually-hidden">{ tr!(sim, "Settings") }</h2>
            if sim.app.limits.is_some() {
                <p class="note">
                    { tr!(sim, "Settings that are locked in this exercise are hidden.") }
                </p>
            }
            { nodes_with_overrides(&sim) }
            <div class="settings-columns">
                if sim.mode() != Mode::Exercise {
                    <div>{ deferred(&sim, DeferredComponent::NewRunForm) }</div>
                }
                <div><CalculatorSection />{ live_settings(&sim, &setup) }</div>
            </div>
        </div>
    }
}

/// Renders a button for each node that overrides the cluster-wide settings.
fn nodes_with_overrides(sim: &SimulatorContext) -> Option<Html> {
    let nodes: Vec<NodeId> = sim.session.read(|session| {
        let processes = (0..).map(NodeId::new).zip(session.world().processes());
        let nodes = processes.filter(|(_, it)| it.settings.is_some()).map(|(node, _)| node);
        nodes.take(NODES_MAX.into()).collect()
    });
    (!nodes.is_empty()).then(|| {
        html! {
            <p class="own-settings row-of-values tinted">
                { tr!(sim, "Nodes with their own settings:") }
                { for nodes.into_iter().map(|node| node_chip(sim, node)) }
            </p>
        }
    })
}

/// Renders an input for a duration in whole milliseconds.
fn milliseconds_field(
    sim: &SimulatorContext,
    label: &'static Phrase<0>,
    duration: Tick,
    milliseconds_max: u64,
    onchange: Callback<Tick>,
) -> Html {
    html! {
        <NumberField label={sim.tr(label)} value={duration / MILLISECOND}
            range={(0, milliseconds_max)} unit={tr!(sim, "ms" as settings)}
            onchange={onchange.reform(|ms: u64| ms.saturating_mul(MILLISECOND))} />
    }
}

/// Changes the minimum of a range, and raises the maximum if the range would be empty.
fn with_min((_, max): (Tick, Tick), min: Tick) -> (Tick, Tick) {
    (min, max.max(min))
}

/// Changes the maximum of a range, and lowers the minimum if the range would be empty.
fn with_max((min, _): (Tick, Tick), max: Tick) -> (Tick, Tick) {
    (min.min(max), max)
}
