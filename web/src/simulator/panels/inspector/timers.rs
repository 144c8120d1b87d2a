//! A node's active timers.

use quorate_core::{Argument, CompactSort, Meta, NodeId, Tick, TimerCode, text, tr};
use quorate_lesson::ActionKind;
use quorate_simulator::Timer;
use yew::{Html, html};

use crate::simulator::actions::fire_timer;
use crate::simulator::context::SimulatorContext;

/// Renders the timers, earliest deadline first.
pub(crate) fn timers(
    sim: &SimulatorContext,
    meta: &'static Meta,
    node: NodeId,
    mut timers: Vec<Timer>,
) -> Html {
    if timers.is_empty() {
        return Html::default();
    }
    timers.compact_sort_by_key(|timer| (timer.deadline, timer.code));
    let rows = timers.iter().map(|timer| row(sim, meta, node, timer));
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Timers") }</h3>
            <ul class="timers">{ for rows }</ul>
        </section>
    }
}

fn row(sim: &SimulatorContext, meta: &'static Meta, node: NodeId, timer: &Timer) -> Html {
    let Some(expire) = fire_timer(node, meta, timer.code) else { return Html::default() };
    let remaining = timer.remaining(sim.now.clock);
    let duration = timer.deadline.saturating_sub(timer.started_at).max(1);
    let name = timer_name(sim, meta, timer.code);
    let status = match timer.suspended_at {
        Some(_) => text!("suspended"),
        None => text!("in {span}", span = Argument::Duration(round_for_display(remaining))),
    };
    html! {
        <li>
            <span class="timer-name">{ &name }</span>
            <span class="number">{ status.render(sim.language()) }</span>
            <progress max={duration.to_string()} value={remaining.min(duration).to_string()}
                aria-hidden="true" />
            if sim.allows(ActionKind::Fire) {
                <button type="button" class="button is-small"
                    onclick={sim.act_on_click(expire.action)}
                    aria-label={expire.name.render(sim.language())}>
                    { tr!(sim, "Fire now") }
                </button>
            }
        </li>
    }
}

/// Returns a timer's label, followed by the peer or slot index if a node can have several timers of
/// this kind.
pub(in crate::simulator::panels) fn timer_name(
    sim: &SimulatorContext,
    meta: &'static Meta,
    code: TimerCode,
) -> String {
    let timer = meta.timers.get(usize::from(code.kind));
    timer.map_or_default(|timer| timer.name(code.subject, sim.language()))
}

/// Rounds a duration down, because its last digits change too fast to read during playback.
pub(in crate::simulator::panels) const fn round_for_display(duration: Tick) -> Tick {
    match duration {
        0..10_000 => duration / 100 * 100,
        10_000..1_000_000 => duration / 1_000 * 1_000,
        _ => duration / 10_000 * 10_000,
    }
}
