//! The editor's inspector, which shows a node's state variables, the properties and the seed.

use std::rc::Rc;

use quorate_core::{Argument, NodeId, Phrase, phrase, text, tr};
use quorate_custom_protocol::{StateField, property_line, state};
use quorate_player::{Player, Session};
use quorate_scenario::{describe_event, limits};
use quorate_simulator::{PropertyStatus, Verdict};
use yew::{Html, classes, component, html, use_effect_with, use_state_eq};

use super::code_pane::line_link;
use super::highlight;
use super::state_log::{NodeState, use_state_log};
use super::state_table::{StateTable, node_buttons};
use super::trace::{displayed_node_id, last_call};
use super::workspace::{Workspace, use_workspace};
use crate::navigation::{navigate, route_to, route_to_example};
use crate::platform::browser;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::panels::timer_list;
use crate::state::{AppAction, Panel, Selection};
use crate::widgets::{Icon, NumberField, code_spans, icon, when_valid};

const PROPERTIES_ID: &str = "editor-properties";

/// True if a client, message, link or event is selected. The editor shows these with the simulator
/// page's inspector.
fn needs_simulator_inspector(sim: &SimulatorContext) -> bool {
    match sim.selection() {
        Selection::Nothing => false,
        Selection::Node(node) => node.is_client(),
        Selection::Message(_) | Selection::Link(..) | Selection::Event(_) => true,
    }
}

/// The inspector for guided labs. It appears below the cluster view, because there is no space for
/// a side panel.
#[component]
pub(super) fn StepInspector() -> Html {
    let sim = use_simulator();
    let shows_inspector = use_state_eq(|| false);
    let set_shows_inspector = shows_inspector.setter().to_callback();
    use_effect_with(sim.session.clone(), {
        let set_shows_inspector = set_shows_inspector.clone();
        move |_| set_shows_inspector.emit(false)
    });
    let is_requested = matches!(sim.app.panel, Panel::Properties | Panel::Messages);
    use_effect_with(needs_simulator_inspector(&sim) || is_requested, {
        let set_shows_inspector = set_shows_inspector.clone();
        move |is_needed| {
            if *is_needed {
                set_shows_inspector.emit(true);
            }
        }
    });
    let tab = |value: bool, label: &'static Phrase<0>| {
        html! {
            <button type="button" class=
                "output-tab" onclick={set_shows_inspector.reform(move |_| value)}
                aria-pressed={(*shows_inspector == value).to_string()}>
                { sim.tr(label) }
            </button>
        }
    };
    html! {
        <div class="workspace-details flex-column">
            <div class="output-head flex-row">
                { tab(false, phrase!("State changes")) }{ tab(true, phrase!("Inspector")) }
            </div>
            if *shows_inspector {
                <div class="side-body"><Inspector /></div>
            } else {
                <StateTable />
            }
        </div>
    }
}

#[component]
pub(super) fn Inspector() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    // On the simulator page, clicking the property indicator opens the Properties tab. The editor
    // has no such tab, so focus the property list instead.
    let app = sim.app.clone();
    use_effect_with(sim.app.panel == Panel::Properties, move |is_requested| {
        if *is_requested {
            browser::focus(PROPERTIES_ID);
            app.dispatch(AppAction::ShowPanel(Panel::Inspector));
            app.dispatch(AppAction::SetSheetOpen(false));
        }
    });
    html! {
        <div class="editor-inspector flex-column">
            if sim.session.read(Session::is_manual) {
                <Deferred part={DeferredComponent::MessagesPanel} />
            }
            if needs_simulator_inspector(&sim) {
                <button type="button" class="quiet back"
                    onclick={sim.dispatch_on_click(AppAction::Select(Selection::Nothing))}>
                    { icon(Icon::ChevronLeft) }{ tr!(sim, "Back to cluster") }
                </button>
                <Deferred part={DeferredComponent::Details} />
            } else {
                <NodeInspector />
            }
            { properties(&sim, &workspace) }
            { run_settings(&sim, &workspace) }
        </div>
    }
}

#[component]
fn NodeInspector() -> Html {
    let sim = use_simulator();
    let (node, log) = (displayed_node_id(&sim), use_state_log(&sim));
    let previous = log.get(node.index()).and_then(|states| states.iter().nth_back(1));
    let (fields, timers) = sim.session.read(|session| {
        let (world, index) = (session.world(), node.index());
        let timers = world.hosts().get(index).map(|host| host.timers().copied().collect());
        (world.processes().get(index).map_or_default(state), timers.unwrap_or_default())
    });
    let section = |durable: bool, name, description| {
        let fields = fields.iter().filter(|field| field.durable == durable);
        let rows: Vec<Html> = fields.map(|field| state_field(&sim, field, previous)).collect();
        html! {
            <section class="part">
                <h3><code>{ name }</code><small>{ sim.tr(description) }</small></h3>
                if rows.is_empty() {
                    <p class="faint">{ tr!(sim, "Empty") }</p>
                } else {
                    <ul class="state-fields">{ rows }</ul>
                }
            </section>
        }
    };
    html! {
        <>
            <div class="state-table-head split-row wrap-row">
                <h2>{ text!("Node {node}").render(sim.language()) }</h2>
                { node_buttons(&sim, node) }
            </div>
            { section(false, "this", phrase!("lost in a crash")) }
            { section(true, "this.disk", phrase!("survives a crash")) }
            { timer_list(&sim, sim.session.read(Session::meta), node, timers) }
            { last_event(&sim, node) }
        </>
    }
}

/// Renders a field. If the field changed in the node's latest state transition, also shows its old
/// value.
fn state_field(
    sim: &SimulatorContext,
    field: &StateField,
    previous: Option<&Rc<NodeState>>,
) -> Html {
    /// The maximum length of a displayed old value. Longer values would obscure the current state.
    const OLD_VALUE_BYTES_MAX: usize = 24;
    let old = previous.map(|previous| previous.value(field));
    let has_changed = old.is_some_and(|old| old != Some(&field.value));
    let old = old.flatten().filter(|old| has_changed && old.len() <= OLD_VALUE_BYTES_MAX);
    html! {
        <li class={classes!(has_changed.then_some("is-changed"))}>
            <span><code>{ &field.name }{ ": " }</code>{ highlight::value(&field.value) }</span>
            if let Some(old) = old {
                <small>{ tr!(sim, "was") }{ " " }<code>{ old }</code></small>
            } else if has_changed {
                <small>{ tr!(sim, "changed") }</small>
            }
        </li>
    }
}

fn last_event(sim: &SimulatorContext, node: NodeId) -> Option<Html> {
    sim.session.read(|session| {
        let event = last_call(session, Some(node))?;
        let time = Argument::Duration(event.timestamp.tick).render(sim.language());
        Some(html! {
            <section class="part">
                <h3>{ tr!(sim, "Last event") }<small>{ time }</small></h3>
                <button type="button" class="line-button last-event"
                    onclick={sim.inspect_on_click(Selection::Event(event.number))}>
                    { node.to_string() }{ " " }
                    { describe_event(event, session.meta(), sim.language()) }
                </button>
            </section>
        })
    })
}

fn properties(sim: &SimulatorContext, workspace: &Workspace) -> Html {
    let (protocol, verdicts) =
        sim.session.read(|session| (session.world().setup().protocol, session.results()));
    let item = |(index, verdict): (usize, &Verdict)| {
        let (class, symbol, status) = match verdict.status {
            PropertyStatus::Holds => ("is-good", Icon::Check, phrase!(": holds")),
            PropertyStatus::Violated => ("is-broken", Icon::Close, phrase!(": violated")),
            PropertyStatus::Pending(_) => ("is-open", Icon::More, phrase!(": pending")),
            PropertyStatus::Unreached => ("is-open", Icon::More, phrase!(": not reached")),
            PropertyStatus::NotApplicable(_) => {
                ("is-open", Icon::More, phrase!(": not applicable"))
            }
            PropertyStatus::NotChecked(_) => {
                ("is-unchecked", Icon::Warning, phrase!(": not checked"))
            }
        };
        let line = property_line(protocol, index).filter(|_| workspace.is_run_current());
        html! {
            <li {class} title={sim.tr(verdict.property.statement)}>
                { icon(symbol) }
                <span>
                    { verdict.property.id }
                    if let Some(reason) = verdict.status.reason() {
                        { sim.tr(status) }
                        <small>{ code_spans(&reason.render(sim.language())) }</small>
                    } else {
                        <span class="visually-hidden">{ sim.tr(status) }</span>
                    }
                </span>
                { line.map(|line| line_link(sim, workspace, line, 0)) }
            </li>
        }
    };
    html! {
        <section class="part" id={PROPERTIES_ID} tabindex="-1">
            <h3>{ tr!(sim, "Properties") }</h3>
            <ul class="property-list">{ for verdicts.iter().enumerate().map(item) }</ul>
        </section>
    }
}

fn run_settings(sim: &SimulatorContext, workspace: &Workspace) -> Html {
    let setup = sim.session.read(|session| session.opened_scenario().setup);
    let node_range = &setup.protocol.meta().nodes;
    let node_range =
        (*node_range.start(), limits::nodes_max(setup.protocol).min(*node_range.end()));
    let [for_seed, for_nodes] = [workspace.clone(), workspace.clone()];
    let onseed = move |seed| _ = for_seed.run_with(|scenario| scenario.setup.seed = seed);
    let onnodes = move |nodes: u64| {
        for_nodes.run_with(|scenario| {
            scenario.setup.nodes = nodes as u16;
            scenario.setup = scenario.setup.with_fitted_initial_values();
            scenario.retain_valid_actions();
            // An initial state may depend on a node that has been removed.
            if scenario.validation_error().is_some() {
                scenario.actions.clear();
            }
        });
    };
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    html! {
        <section class="part" data-form="">
            <h3>{ tr!(sim, "Settings") }</h3>
            <div class="fields">
                <NumberField label={tr!(sim, "Nodes")} value={u64::from(setup.nodes)}
                    range={(node_range.0.into(), node_range.1.into())} onchange={onnodes} />
                <NumberField label={tr!(sim, "Seed")} value={setup.seed}
                    range={(0, u64::MAX)} onchange={onseed} />
            </div>
            <div class="buttons">
                <button
                    type="button"
                    class="button"
                    title={tr!(
                        sim,
                        "The simulator page provides all settings, the event log and the model \
                         checker",
                    )}
                    onclick={when_valid(move |_| {
                        navigate(route_to(&session.player(Player::scenario)), &dispatcher);
                    })}>
                    { tr!(sim, "Open in the simulator") }
                </button>
                { lesson_button(sim, workspace) }
            </div>
        </section>
    }
}

/// A button that opens the lesson of the current template.
fn lesson_button(sim: &SimulatorContext, workspace: &Workspace) -> Option<Html> {
    let template = workspace.document().template()?;
    let dispatcher = sim.app.dispatcher();
    let onclick = move |_| navigate(route_to_example(template.example), &dispatcher);
    Some(html! {
        <button type="button" class="button" {onclick}>{ tr!(sim, "Start the lesson") }</button>
    })
}
