//! A node's clock and disk state, with fault injection controls.

use quorate_core::{Argument, NodeId, phrase, text, tr};
use quorate_lesson::ActionKind;
use quorate_simulator::{Action, Host};
use yew::{Callback, Html, html};

use crate::simulator::actions::{
    CLOCK_SKEWS, DISK_MODES, action_buttons, clock_jump_actions, clock_skew_label,
    collapsible_form, reset_disk, wipe,
};
use crate::simulator::context::SimulatorContext;
use crate::state::FormKind;
use crate::widgets::Select;

/// Renders the clock reading and the controls for clock skew and jumps.
pub(super) fn clock(sim: &SimulatorContext, node: NodeId, host: &Host) -> Html {
    let rate = host.clock().rate_ppm();
    let reading = Argument::Duration(host.clock().read(sim.now.clock)).render(sim.language());
    let custom_rate = (!CLOCK_SKEWS.contains(&rate)).then_some(rate);
    let rates = CLOCK_SKEWS.into_iter().chain(custom_rate);
    let rates = rates.map(|candidate| {
        (candidate.to_string(), clock_skew_label(candidate).render(sim.language()))
    });
    let set_rate = {
        let session = sim.session.clone();
        Callback::from(move |text: String| {
            if let Ok(rate_ppm) = text.parse() {
                session.act(Action::Skew { node, rate_ppm });
            }
        })
    };
    html! {
        <div class="control flex-column">
            <h3>
                { tr!(sim, "Clock") }
                <small class="number">
                    { tr!(sim, "local time") }{ " " }{ reading }
                </small>
            </h3>
            if sim.allows(ActionKind::Clock) {
                <div class="buttons">
                    <Select label={tr!(sim, "Clock")} value={rate.to_string()}
                        options={rates.collect::<Vec<_>>()} onchange={set_rate} />
                    { action_buttons(sim, clock_jump_actions(node)) }
                </div>
            }
        </div>
    }
}

/// Renders the disk's fault mode, the number of unflushed writes and the button that wipes the
/// disk.
pub(super) fn disk(sim: &SimulatorContext, node: NodeId, host: &Host) -> Html {
    let mode = host.disk_mode();
    let pending_writes_text = match host.writes_pending() {
        0 => tr!(sim, "all writes are durable").to_owned(),
        count => {
            text!("{count} unflushed write" | "{count} unflushed writes").render(sim.language())
        }
    };
    let modes = DISK_MODES.iter().enumerate();
    let modes = modes.map(|(position, (_, label))| (position.to_string(), sim.tr(label).into()));
    let selected = DISK_MODES.iter().position(|(candidate, _)| *candidate == mode).unwrap_or(0);
    let set_mode = {
        let session = sim.session.clone();
        Callback::from(move |text: String| {
            let position = text.parse().ok();
            if let Some((mode, _)) = position.and_then(|position: usize| DISK_MODES.get(position)) {
                session.act(Action::Disk { node, mode: *mode });
            }
        })
    };
    let latency_range = host.disk_latency().map(|(min, max)| [min, max].map(Argument::Duration));
    let reset = latency_range.map(|_| reset_disk(node));
    html! {
        <div class="control flex-column">
            <h3>{ tr!(sim, "Disk") }<small>{ pending_writes_text }</small></h3>
            if let Some(range) = latency_range {
                <p class="note is-warning">
                    { phrase!(
                        "Slow disk: each write takes {min} to {max}.",
                        min,
                        max,
                    ).with(range).render(sim.language()) }
                </p>
            }
            if sim.allows(ActionKind::Disk) {
                <div class="buttons">
                    <Select label={tr!(sim, "Disk")} value={selected.to_string()}
                        options={modes.collect::<Vec<_>>()} onchange={set_mode} />
                    { action_buttons(sim, reset.into_iter().chain([wipe(node)])) }
                </div>
            }
            { collapsible_form(sim, FormKind::SlowDisk(node)) }
        </div>
    }
}
