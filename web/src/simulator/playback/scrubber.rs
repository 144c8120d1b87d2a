//! The scrubber: a slider over the whole run, with marks for notable events.

use std::cell::Cell;
use std::rc::Rc;

use quorate_core::text::format_duration;
use quorate_core::{Argument, Mark, Tick, phrase, tr};
use quorate_diagram::{Coordinate, class};
use quorate_player::{Command, Session, Target};
use quorate_simulator::{Action, Marker};
use web_sys::{Element, HtmlElement};
use yew::{
    Callback, Html, KeyboardEvent, PointerEvent, component, html, use_effect_with, use_memo,
    use_node_ref,
};

use super::landmarks::Landmarks;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::session::SessionHandle;
use crate::shortcuts::{Shortcut, TimelineKey};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::seek_drag::{TimeAxis, use_seek_drag};

/// Maximum number of marks on the track.
const MARKS_MAX: usize = 240;
/// Minimum duration that the track covers.
const LENGTH_MIN: Tick = 1_000_000;
/// Maximum distance at which a click snaps to a mark, in mark widths.
const SNAP_DISTANCE: f64 = 1.2;

/// A slider for seeking with the pointer or the keyboard.
#[component]
pub(super) fn Scrubber() -> Html {
    let sim = use_simulator();
    let track = use_node_ref();
    let drag = use_seek_drag(&track);
    let end_at_key_press = use_memo((), |()| Cell::new(LENGTH_MIN));
    let recorded = recorded(&sim.session);
    let end = drag.fixed_end().unwrap_or_else(|| track_end(recorded));
    let marks = marks(&sim.session, end);
    // The lanes stay when the user rewinds, so that the track does not move under the pointer.
    let had_requests = use_memo(sim.session.clone(), |_| Cell::new(false));
    had_requests.set(had_requests.get() || sim.session.read(has_enough_requests));
    let has_lanes = had_requests.get() && sim.is_free_play() && sim.second.is_none();
    let clock = sim.now.clock;
    use_effect_with((track.clone(), clock, recorded, end), |(track, clock, recorded, end)| {
        if let Some(track) = track.cast::<HtmlElement>() {
            // The Content Security Policy allows CSSOM updates but not `style` attributes.
            let _ = track.style().set_property("--now", &percent(*clock, *end));
            let _ = track.style().set_property("--known", &percent(*recorded, *end));
        }
    });
    let text = if recorded > clock {
        let times = [clock, recorded].map(Argument::Duration);
        phrase!("{time} of {end}", time, end).with(times).render(sim.language())
    } else {
        format_duration(clock)
    };
    let onpointerdown = {
        let session = sim.session.clone();
        let track = track.clone();
        move |press: PointerEvent| {
            let Some(track) = track.cast::<Element>() else { return };
            let area = track.get_bounding_client_rect();
            let axis = TimeAxis { left: area.left(), width: area.width(), end };
            drag.start(&press, &session, axis, seek);
        }
    };
    let marks = marks.iter().flat_map(|(slot, mark)| {
        mark_strokes(*mark).iter().map(move |&(y, height)| {
            html! {
                <rect class={format!("mark {}", class::mark(*mark))} x={slot.to_string()} {y}
                    width="0.7" {height} />
            }
        })
    });
    html! {
        <div class="scrubber" role="slider" tabindex="0" ref={track}
            aria-label={tr!(sim, "Timeline")} aria-valuemin="0"
            aria-valuemax={(recorded / 1_000).to_string()}
            aria-valuenow={(clock / 1_000).to_string()} aria-valuetext={text} {onpointerdown}
            onkeydown={onkeydown(&sim, end, end_at_key_press)}>
            <div class="scrubber-rail">
                <div class="scrubber-recorded" />
                <div class="scrubber-done" />
            </div>
            <svg class="scrubber-marks" viewBox="0 0 240 10" preserveAspectRatio="none"
                aria-hidden="true">
                { for marks }
            </svg>
            <Landmarks {end} />
            if has_lanes {
                <Deferred part={DeferredComponent::ClientLanes { end }} />
            }
            <div class="scrubber-thumb" />
        </div>
    }
}

/// One or two requests are easier to follow in the cluster view, but a probe will send more.
fn has_enough_requests(session: &Session) -> bool {
    let world = session.world();
    let requests: usize = world.clients().iter().map(|client| client.operations().len()).sum();
    let mut actions = session.timeline().branch().actions().iter();
    let has_probe = actions.any(|it| matches!(it.action, Action::Probe(Some(_))));
    (requests >= 3 || has_probe)
        && world.setup().protocol.consistency(&world.setup().parameters).is_some()
}

fn percent(tick: Tick, end: Tick) -> String {
    format!("{}%", Coordinate(tick as f64 / end.max(1) as f64 * 100.0))
}

/// Returns the latest recorded time.
fn recorded(session: &SessionHandle) -> Tick {
    let frontier = |session: &Session| session.timeline().branch().frontier().tick;
    session.sessions().map(|session| session.read(frontier)).max().unwrap_or(0)
}

/// Returns the time at the end of the track. The latest recorded time is rounded up with some
/// headroom, so that the scale rarely changes.
fn track_end(recorded: Tick) -> Tick {
    let min_end = recorded.saturating_add(recorded / 20).max(LENGTH_MIN);
    let mut power: Tick = 1;
    loop {
        for factor in [10, 15, 20, 30, 50, 80] {
            let end = power.saturating_mul(factor);
            if end >= min_end {
                return end;
            }
        }
        power = power.saturating_mul(10);
    }
}

/// Rounds each mark to one of a fixed number of positions on the track. If several marks share a
/// position, the most important one is shown.
fn marks(session: &SessionHandle, end: Tick) -> Vec<(usize, Mark)> {
    let mut slots: Vec<Option<Mark>> = vec![None; MARKS_MAX];
    let mut place_marker = |marker: &Marker| {
        let slot = (marker.tick as f64 / end.max(1) as f64 * MARKS_MAX as f64) as usize;
        if let Some(existing) = slots.get_mut(slot)
            && existing.is_none_or(|existing| importance(marker.mark) > importance(existing))
        {
            *existing = Some(marker.mark);
        }
    };
    for session in session.sessions() {
        session
            .read(|session| session.timeline().branch().marks().iter().for_each(&mut place_marker));
    }
    let slots = slots.into_iter().enumerate();
    slots.filter_map(|(slot, mark)| Some((slot, mark?))).collect()
}

const fn importance(mark: Mark) -> u8 {
    match mark {
        Mark::Commit => 0,
        Mark::Election => 1,
        Mark::Fault => 2,
        Mark::Rollback => 3,
        Mark::TwoLeaders => 4,
        Mark::Iteration => 5,
        Mark::Violation => 6,
    }
}

/// Seeks to a time, or to a mark near it.
fn seek(session: &SessionHandle, tick: Tick, axis: TimeAxis) {
    for side in session.sessions() {
        if let Some(event) = side.read(|side| mark_near(side, tick, axis.end)) {
            return side.send(Command::PauseAt(Target::Event(event)));
        }
    }
    session.send(Command::PauseAt(Target::Time(tick)));
}

fn mark_near(session: &Session, tick: Tick, end: Tick) -> Option<u64> {
    let distance_max = (end as f64 / MARKS_MAX as f64 * SNAP_DISTANCE) as Tick;
    let marks = session.timeline().branch().marks().iter();
    let near = marks.filter(|marker| marker.tick.abs_diff(tick) <= distance_max);
    near.min_by_key(|marker| marker.tick.abs_diff(tick)).map(|marker| marker.event)
}

/// Arrow keys seek by 1% of the track. Page Up and Page Down seek by 10%. Shift+Left and
/// Shift+Right jump between marks.
fn onkeydown(
    sim: &SimulatorContext,
    end: Tick,
    end_at_press: Rc<Cell<Tick>>,
) -> Callback<KeyboardEvent> {
    let (session, presentation) = (sim.session.clone(), sim.app.display_options);
    Callback::from(move |event: KeyboardEvent| {
        // Like a drag, a held key keeps its scale, and stops at the end of the track.
        if !event.repeat() {
            end_at_press.set(end);
        }
        let end = end_at_press.get();
        let clock = session.now().clock;
        let (small_step, large_step) = (end / 100, end / 10);
        let shortcut = TimelineKey::of(&event);
        let target = match event.key().as_str() {
            _ if shortcut == Some(TimelineKey::NextMark) => Target::NextMark,
            _ if shortcut == Some(TimelineKey::PreviousMark) => Target::PreviousMark,
            key if presentation.leaves_to_host(key) => return,
            "ArrowRight" | "ArrowUp" => Target::Time(clock.saturating_add(small_step).min(end)),
            "ArrowLeft" | "ArrowDown" => Target::Time(clock.saturating_sub(small_step)),
            "PageUp" => Target::Time(clock.saturating_add(large_step).min(end)),
            "PageDown" => Target::Time(clock.saturating_sub(large_step)),
            "Home" => Target::Time(0),
            "End" => Target::End,
            _ => return,
        };
        event.prevent_default();
        session.send(Command::PauseAt(target));
    })
}

/// The vertical strokes of a mark, each with its top and height, which tell the kinds apart without
/// color.
const fn mark_strokes(mark: Mark) -> &'static [(&'static str, &'static str)] {
    match mark {
        Mark::Violation => &[("0", "10")],
        Mark::Iteration => &[("0", "2"), ("4", "2"), ("8", "2")],
        Mark::Election => &[("3", "7")],
        Mark::TwoLeaders => &[("0", "4"), ("6", "4")],
        Mark::Commit => &[("6", "4")],
        Mark::Fault => &[("0", "7")],
        Mark::Rollback => &[("0", "4")],
    }
}
