//! The side panel next to the cluster view. On phones it is a bottom sheet.

mod algorithm;
mod calculator;
mod check_badge;
mod draft;
mod events;
mod history;
mod initial_state;
mod inspector;
mod messages;
mod properties;
mod script;
mod settings;
mod setup;
mod tabs;
mod verify;

use quorate_core::{CompactSort, phrase, tr};
use quorate_player::{Mode, Session};
use web_sys::Element;
use yew::{Html, classes, component, html, use_memo, use_node_ref};

use crate::platform::browser;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::cluster_view::{NARROW_SCREEN_QUERY, TablePlace, has_main_table};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::use_simulation::FollowsClock;
use crate::state::{AppAction, Panel, Selection, Side};
use crate::widgets::{Icon, icon, loading_text};
pub(crate) use algorithm::AlgorithmPanel;
pub(crate) use check_badge::CheckBadge;
pub(crate) use events::EventsPanel;
pub(crate) use history::{HistoryFile, HistoryPanel, OpenedHistory};
pub(crate) use inspector::{Details, timer_list};
pub(crate) use messages::MessagesPanel;
pub(crate) use properties::PropertiesPanel;
pub(crate) use script::ScriptPanel;
pub(crate) use settings::{EditableTable, NewRunForm, NodeSettings};
pub(crate) use setup::{SETUP_BUTTON_ID, SetupDialog};
use tabs::{Tabs, segments, tab_id};
pub(crate) use verify::VerifyPanel;

/// Shows the tabs and the selected tab's content.
#[component]
pub(crate) fn SidePanel() -> Html {
    let sim = use_simulator();
    let open = sim.app.sheet_open;
    let body = use_node_ref();
    let is_collapsed = browser::use_media_query(NARROW_SCREEN_QUERY) && !open;
    // Panels share the element, but must not share its scroll position. An effect would be too
    // late, because it would undo the new panel's own scrolling.
    use_memo((body.clone(), sim.app.panel), |(body, _)| {
        body.cast::<Element>().inspect(|body| body.set_scroll_top(0));
    });
    let (symbol, toggle_label) = if open {
        (Icon::ChevronDown, phrase!("Hide details"))
    } else {
        (Icon::ChevronUp, phrase!("Show details" as shell))
    };
    html! {
        <aside class={classes!("side", open.then_some("is-open"))}
            aria-label={tr!(sim, "Details" as shell)}>
            <div class="side-head">
                <Tabs />
                <button type="button" class="sheet-handle button is-quiet is-icon"
                    onclick={sim.dispatch_on_click(AppAction::SetSheetOpen(!open))}
                    aria-expanded={open.to_string()} aria-label={sim.tr(toggle_label)}>
                    { icon(symbol) }
                </button>
            </div>
            // An `Option` would change the number of children, and the tabs would lose the focus.
            { segments(&sim).unwrap_or_default() }
            <div class="side-body" role="tabpanel" id="panel" tabindex="0"
                aria-labelledby={tab_id(sim.app.panel.tab())} ref={body}>
                // A lesson hides the closed panel, whose diagram would be drawn on every frame.
                if open || sim.mode() != Mode::Lesson {
                    { content(&sim, is_collapsed) }
                }
            </div>
        </aside>
    }
}

fn deferred(sim: &SimulatorContext, part: DeferredComponent) -> Html {
    html! { <Deferred {part} fallback={loading_text(sim.language())} /> }
}

/// Renders the selected tab's content. In a side-by-side comparison, the tab shows one protocol at
/// a time, and buttons let the user switch to the other protocol.
fn content(sim: &SimulatorContext, is_collapsed: bool) -> Html {
    // A closed sheet shows only the main table.
    let has_table = is_collapsed || matches!(sim.app.panel, Panel::Diagram | Panel::Inspector);
    let is_editable = !is_collapsed
        && sim.is_free_play()
        && !sim.app.run.is_editing
        && sim.session.other_session().is_none()
        && !sim.session.read(Session::protocol).initial_values().is_empty();
    let content = match sim.app.panel {
        Panel::Diagram if !sim.session.read(Session::uses_grid_view) => {
            let fallback = html! { <Overview /> };
            html! { <Deferred part={DeferredComponent::DiagramPanel} {fallback} /> }
        }
        Panel::Diagram => html! { <Overview /> },
        Panel::Inspector => inspector_panel(sim),
        Panel::Algorithm if sim.session.read(Session::custom_source).is_some() => {
            deferred(sim, DeferredComponent::SourcePanel)
        }
        Panel::Algorithm => deferred(sim, DeferredComponent::AlgorithmPanel),
        Panel::Messages => deferred(sim, DeferredComponent::MessagesPanel),
        Panel::Properties => deferred(sim, DeferredComponent::PropertiesPanel),
        Panel::RandomTests | Panel::ModelChecker => deferred(sim, DeferredComponent::VerifyPanel),
        Panel::History => deferred(sim, DeferredComponent::HistoryPanel),
        Panel::Events => deferred(sim, DeferredComponent::EventsPanel),
    };
    html! {
        <>
            if sim.session.other_session().is_some() {
                <SideSwitch />
            }
            if has_table && has_main_table(&sim.app, &sim.session) {
                <TablePlace {is_editable} />
            }
            // The diagram follows the frames by itself. The other panels show remaining times.
            if sim.app.panel == Panel::Diagram && !sim.session.read(Session::uses_grid_view) {
                { content }
            } else {
                <FollowsClock>{ content }</FollowsClock>
            }
        </>
    }
}

/// Renders the details of the selection, or the cluster overview, below a link that closes them.
fn inspector_panel(sim: &SimulatorContext) -> Html {
    let previous = sim.app.previous_panel.tab();
    let close = sim.dispatch_on_click(AppAction::Select(Selection::Nothing));
    let onclick = close.reform(move |event| {
        browser::focus(tab_id(previous));
        event
    });
    html! {
        <>
            <button type="button" class="quiet back" {onclick}>
                { icon(Icon::ChevronLeft) }
                { tr!(sim, "Back to {tab}", tab = sim.tr(previous.label())) }
            </button>
            if sim.app.run.selection == Selection::Nothing {
                <Overview />
            } else {
                { deferred(sim, DeferredComponent::Details) }
            }
        </>
    }
}

/// The cluster overview. It also stands in for the diagram until its chunk has loaded.
#[component]
fn Overview() -> Html {
    inspector::overview(&use_simulator())
}

/// Renders a button for each protocol in a comparison.
#[component]
fn SideSwitch() -> Html {
    let sim = use_simulator();
    let Some(other) = sim.session.other_session() else { return Html::default() };
    let mut sides = [sim.session.clone(), other];
    sides.compact_sort_by_key(|session| session.side() == Side::Second);
    let buttons = sides.map(|session| {
        let side = session.side();
        let onclick = sim.dispatch_on_click(AppAction::SetSide(side));
        html! {
            <button type="button" class="button" {onclick}
                aria-pressed={(side == sim.session.side()).to_string()}>
                { sim.tr(session.read(Session::meta).title) }
            </button>
        }
    });
    html! {
        <div class="side-switch" role="group" aria-label={tr!(sim, "Show details for")}>
            { for buttons }
        </div>
    }
}
