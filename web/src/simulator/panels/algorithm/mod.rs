//! The Algorithm tab, which shows the protocol's pseudocode or Rust source. It highlights the line
//! that just ran and lets the user set breakpoints and toggle bugs.

mod bars;
mod handler;
mod highlight;
mod rust;
mod scroll;

use quorate_core::{NodeId, tr};
use quorate_lesson::ActionKind;
use quorate_player::Command as PlayerCommand;
use quorate_player::Session;
use quorate_pseudocode::{Handler, Listing, Syntax, pseudocode};
use quorate_simulator::Action;
use yew::{
    Callback, Html, classes, component, hook, html, use_callback, use_effect_with, use_memo,
    use_node_ref, use_state_eq,
};

use self::handler::{Command, HandlerView, ListingControls, ProtocolProp};
use self::highlight::Highlight;
use self::rust::{bugs_on_any_node, use_rust};
use super::verify::search_current_run;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, Panel, Selection};

/// Shows the Algorithm tab.
#[component]
pub(crate) fn AlgorithmPanel() -> Html {
    let sim = use_simulator();
    let root = use_node_ref();
    let meta = sim.session.read(Session::meta);
    let full_listing = use_memo(meta.id, |_| pseudocode(meta).unwrap_or_default());
    let shows_all = use_state_eq(|| false);
    let rust = use_rust(meta, sim.session.read(bugs_on_any_node), sim.app.shows_rust);
    let oncommand = use_commands(&sim);
    use_show_breakpoint(&sim);

    let node = followed_node(&sim);
    let citation = sim.app.run.citation.map(|(citation, _)| citation);
    let (listing, highlight) = sim.session.read(|session| {
        let execution = session.execution(node, citation);
        let fired_rules = execution.as_ref().map_or(&[][..], |execution| &execution.rules);
        let listing = active_listing(&full_listing, fired_rules, session);
        let searched = if sim.app.shows_rust { rust.functions() } else { &listing };
        let highlight = execution
            .map(|execution| Highlight::new(&execution, searched, session, sim.language()));
        (listing, highlight)
    });
    let handlers = match (sim.app.shows_rust, *shows_all) {
        (true, _) => rust.handlers(),
        (false, true) => Listing::clone(&full_listing).handlers,
        (false, false) => listing.handlers,
    };
    let view = (rust.view_key(), *shows_all);
    scroll::use_follow_highlight(&sim, &root, highlight.as_ref(), view, rust.on_open());

    let controls = listing_controls(&sim, node, *shows_all, oncommand);
    let handlers = handlers.into_iter().map(|code| handler(code, &controls, highlight.as_ref()));
    // For Rust, the footer's switch shows the whole file instead of all settings.
    let show_all_state = if sim.app.shows_rust { rust.whole_file.clone() } else { shows_all };
    html! {
        <div class={classes!(
            "algorithm", "flex-column", "listing", sim.app.shows_rust.then_some("is-rust"),
        )}
            ref={root} onkeydown={scroll::on_arrow_key}>
            <h2 class="visually-hidden">{ tr!(sim, "Algorithm") }</h2>
            <div class="algorithm-head">
                { bars::toolbar(&sim, node, highlight.as_ref()) }
                if sim.app.shows_rust {
                    { rust.file_bar(&sim) }
                }
            </div>
            <div class="algorithm-body">{ for handlers }</div>
            { bars::footer(&sim, &controls, &show_all_state) }
        </div>
    }
}

/// The pseudocode for the run's settings and bugs, without the extensions that it has not used.
fn active_listing(full: &Listing, fired_rules: &[&'static str], session: &Session) -> Listing {
    let parameters = &session.world().setup().parameters;
    let listing = full.for_settings(parameters, fired_rules, session.bugs());
    let mut used_rules = session.recent_rules();
    used_rules.extend(fired_rules);
    listing.without_unused_extensions(&used_rules, session.bugs())
}

fn listing_controls(
    sim: &SimulatorContext,
    node: Option<NodeId>,
    shows_conditions: bool,
    oncommand: Callback<Command>,
) -> ListingControls {
    ListingControls {
        protocol: ProtocolProp(sim.session.read(Session::meta)),
        language: sim.language(),
        syntax: if sim.app.shows_rust { Syntax::Rust } else { Syntax::Pseudocode },
        shows_conditions,
        node,
        breakpoints: sim.session.read(|session| session.breakpoints().clone()),
        bugs: sim.session.read(Session::bugs),
        allows_bugs: sim.allows(ActionKind::Bug),
        oncommand,
    }
}

fn handler(handler: Handler, controls: &ListingControls, highlight: Option<&Highlight>) -> Html {
    let location = handler.heading.location;
    // Pass the highlight only to handlers that ran. The props of the other handlers stay the same,
    // so they are not re-rendered during playback.
    let highlight = highlight.filter(|highlight| highlight.ran_in(&handler)).cloned();
    html! {
        <HandlerView key={format!("{}:{}", location.path, location.line)} {handler} {highlight}
            controls={controls.clone()} />
    }
}

/// Returns the node that is selected in the cluster view, or `None` if the tab follows all nodes.
fn followed_node(sim: &SimulatorContext) -> Option<NodeId> {
    let count = sim.session.read(|session| session.world().processes().len());
    match sim.selection() {
        Selection::Node(node) if !node.is_client() && node.index() < count => Some(node),
        _ => None,
    }
}

/// When a breakpoint pauses playback, shows the breakpoint's line, even if the tab was following
/// another node.
#[hook]
fn use_show_breakpoint(sim: &SimulatorContext) {
    let dispatcher = sim.app.dispatcher();
    use_effect_with(sim.session.read(Session::breakpoint_hit), move |hit| {
        if let Some(hit) = *hit {
            dispatcher.dispatch(AppAction::ShowRule(hit));
        }
    });
}

/// Returns a memoized callback that executes commands from the controls in the code listing.
#[hook]
fn use_commands(sim: &SimulatorContext) -> Callback<Command> {
    let dispatcher = sim.app.dispatcher();
    use_callback((sim.session.clone(), sim.search.clone()), move |command, (session, search)| {
        match command {
            Command::ToggleBreakpoint(rules, node) => {
                session.send(PlayerCommand::ToggleBreakpoint(rules.clone(), node));
            }
            Command::ClearBreakpoints => {
                session.send(PlayerCommand::ClearBreakpoints);
            }
            Command::SetBug(bug, is_enabled) => session.act(Action::SetBug(bug, is_enabled)),
            Command::FindFailingRun => {
                search.start(session.read(search_current_run));
                session.send(PlayerCommand::Pause);
                dispatcher.dispatch(AppAction::ShowPanel(Panel::RandomTests));
            }
        }
    })
}
