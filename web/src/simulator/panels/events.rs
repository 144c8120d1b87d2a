//! The event log. The list is virtualized: only the visible entries are rendered.

use std::cell::Cell;
use std::ops::Range;

use quorate_core::{Argument, Mark, NodeId, Tick, phrase, tr};
use quorate_diagram::class;
use quorate_player::Session;
use quorate_simulator::{Event, EventKind};
use web_sys::HtmlElement;
use yew::{
    Callback, Html, NodeRef, Properties, TargetCast, UseStateHandle, classes, component, hook,
    html, use_effect_with, use_memo, use_node_ref, use_state_eq,
};

use super::inspector::seek_on_click;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::event_text::event_text;
use crate::state::Selection;
use crate::widgets::{Icon, icon};

/// Height of an entry, in pixels. Must match `panels.css`.
const ROW_HEIGHT: i32 = 58;
/// Number of extra entries rendered above and below the viewport.
const OVERSCAN: usize = 6;
/// Maximum number of rendered entries. This is enough to fill any screen.
const RENDERED_MAX: usize = 60;

/// An event log entry.
#[derive(Clone, PartialEq)]
struct Entry {
    number: u64,
    tick: Tick,
    location: Option<NodeId>,
    class: &'static str,
    sentence: String,
    source: &'static str,
    /// True if the event has been recorded but occurs after the current playback time.
    is_future: bool,
}

/// Shows the event log and its filter.
#[component]
pub(crate) fn EventsPanel() -> Html {
    let sim = &use_simulator();
    let shows_all = use_state_eq(|| false);
    let auto_scroll = use_state_eq(|| true);
    let top = use_state_eq(|| 0_i32);
    let scroll_container = use_node_ref();

    let event_numbers = sim.session.read(|session| event_numbers(session, *shows_all));
    let now = sim.session.read(|session| session.world().events());
    let current = event_numbers.partition_point(|number| *number <= now);
    let auto_offset = use_auto_scroll(&scroll_container, current, *auto_scroll);
    let onscroll = {
        let (top, auto_scroll) = (top.setter(), auto_scroll.setter());
        Callback::from(move |event: yew::Event| {
            let Some(scroll_container) = event.target_dyn_into::<HtmlElement>() else { return };
            // Whole rows only, so that scrolling within a row does not render again.
            top.set(scroll_container.scroll_top() / ROW_HEIGHT * ROW_HEIGHT);
            // The user scrolled manually, so stop auto-scrolling.
            if (scroll_container.scroll_top() - auto_offset.get()).abs() > ROW_HEIGHT {
                auto_scroll.set(false);
            }
        })
    };

    let rendered = rendered_rows(*top, event_numbers.len());
    let (before, after) = (rendered.start, event_numbers.len() - rendered.end);
    let entries = sim.session.read(|session| entries(session, sim, &event_numbers[rendered]));
    html! {
        <div class="panel-body events flex-column">
            { filter_bar(sim, &shows_all, &auto_scroll) }
            if event_numbers.is_empty() {
                <p class="empty">{ tr!(sim, "No events yet.") }</p>
            }
            <div class="scroller" ref={scroll_container} {onscroll} tabindex="0" role="region"
                aria-label={tr!(sim, "Event log")}>
                <Spacer entries={before} />
                <ol>{ for entries.iter().map(|entry| row(sim, entry)) }</ol>
                <Spacer entries={after} />
            </div>
        </div>
    }
}

/// The rows to render, out of `count`, when the list is scrolled down by `top` pixels.
fn rendered_rows(top: i32, count: usize) -> Range<usize> {
    let first_visible = usize::try_from(top / ROW_HEIGHT).unwrap_or(0);
    let start = first_visible.saturating_sub(OVERSCAN).min(count);
    start..count.min(start + RENDERED_MAX)
}

/// The buttons that choose which events are listed. Each of them also resumes auto-scrolling.
fn filter_bar(
    sim: &SimulatorContext,
    shows_all: &UseStateHandle<bool>,
    auto_scroll: &UseStateHandle<bool>,
) -> Html {
    let filter = |is_all: bool, caption| {
        let pressed = **shows_all == is_all;
        let (shows_all, auto_scroll) = (shows_all.setter(), auto_scroll.setter());
        let onclick = Callback::from(move |_| {
            shows_all.set(is_all);
            auto_scroll.set(true);
        });
        html! {
            <button type="button" class="button" aria-pressed={pressed.to_string()} {onclick}>
                { sim.tr(caption) }
            </button>
        }
    };
    let follow = {
        let auto_scroll = auto_scroll.setter();
        Callback::from(move |_| auto_scroll.set(true))
    };
    html! {
        <div class="buttons tight" role="group" aria-label={tr!(sim, "Show")}>
            { filter(false, phrase!("Important")) }
            { filter(true, phrase!("All")) }
            if !**auto_scroll {
                <button type="button" class="button" onclick={follow}>
                    { icon(Icon::Follow) }{ tr!(sim, "Follow playback") }
                </button>
            }
        </div>
    }
}

/// Keeps the current event in view while `auto_scroll` is true. Returns the last scroll offset set
/// by this hook.
#[hook]
fn use_auto_scroll(
    scroll_container: &NodeRef,
    current: usize,
    auto_scroll: bool,
) -> std::rc::Rc<Cell<i32>> {
    let target = use_memo((), |()| Cell::new(0));
    let (scroll_container, last_offset) = (scroll_container.clone(), target.clone());
    use_effect_with((current, auto_scroll), move |(current, auto_scroll)| {
        if let Some(scroll_container) =
            scroll_container.cast::<HtmlElement>().filter(|_| *auto_scroll)
        {
            let end = i32::try_from(*current).unwrap_or(0).saturating_mul(ROW_HEIGHT);
            scroll_container
                .set_scroll_top(end.saturating_sub(scroll_container.client_height()).max(0));
            last_offset.set(scroll_container.scroll_top());
        }
    });
    target
}

#[derive(Properties, PartialEq)]
struct SpacerProps {
    /// The number of entries that the spacer replaces.
    entries: usize,
}

/// Reserves vertical space for the entries that are not rendered.
#[component]
fn Spacer(props: &SpacerProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.entries), |(node, entries)| {
        if let Some(element) = node.cast::<HtmlElement>() {
            let height = i32::try_from(*entries).unwrap_or(0).saturating_mul(ROW_HEIGHT);
            // The Content Security Policy allows CSSOM updates but not `style` attributes.
            let _ = element.style().set_property("height", &format!("{height}px"));
        }
    });
    html! { <div ref={node} aria-hidden="true" /> }
}

fn event_numbers(session: &Session, shows_all: bool) -> Vec<u64> {
    let events = session.timeline().window().events.iter();
    events.filter(|event| shows_all || is_significant(event)).map(|event| event.number).collect()
}

fn is_significant(event: &Event) -> bool {
    event.has_marker() || matches!(event.kind, EventKind::Action(_))
}

fn entries(session: &Session, sim: &SimulatorContext, event_numbers: &[u64]) -> Vec<Entry> {
    let (window, now) = (session.timeline().window(), session.world().events());
    let events = event_numbers.iter().filter_map(|number| window.find(*number));
    events
        .map(|event| {
            let text = event_text(event, session.meta(), sim.language());
            let mark = event.rules.iter().find_map(|fired| fired.rule.mark);
            let mark = if event.violations.is_empty() { mark } else { Some(Mark::Violation) };
            let is_action = matches!(event.kind, EventKind::Action(_));
            let mark = mark.or(is_action.then_some(Mark::Fault));
            Entry {
                number: event.number,
                tick: event.timestamp.tick,
                location: event.location,
                class: mark.map_or("", class::mark),
                sentence: text.sentence,
                source: text.source,
                is_future: event.number > now,
            }
        })
        .collect()
}

fn row(sim: &SimulatorContext, entry: &Entry) -> Html {
    let selection = Selection::Event(entry.number);
    let selected = (sim.app.run.selection == selection).then_some("is-chosen");
    let future = entry.is_future.then_some("is-future");
    let location = entry.location.map_or_default(|location| location.to_string());
    let seek_label = format!("{}: {}", tr!(sim, "Go to event"), entry.number);
    html! {
        <li key={entry.number} class={classes!("event", entry.class, selected, future)}>
            <button type="button" class="event-name flex-column"
                onclick={sim.inspect_on_click(selection)}>
                <span class="event-head">
                    <span class="number">
                        { Argument::Duration(entry.tick).render(sim.language()) }
                    </span>
                    <strong>{ location }</strong>
                    <cite>{ entry.source }</cite>
                </span>
                <span class="event-sentence line-clamp">{ &entry.sentence }</span>
                if entry.is_future {
                    <span class="visually-hidden">{ tr!(sim, "upcoming") }</span>
                }
            </button>
            <button type="button" class="button is-small is-icon" aria-label={seek_label.clone()}
                onclick={seek_on_click(sim, entry.number)} title={seek_label}>
                { icon(Icon::Follow) }
            </button>
        </li>
    }
}
