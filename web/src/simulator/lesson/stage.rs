//! The picture of a lesson: the protocol's diagrams, with the interactive cluster view in the area
//! that they leave for it. Until the diagrams have loaded, a placeholder stands in for both.

use quorate_core::staging::{Highlight, matches};
use quorate_core::text;
use quorate_diagram::Coordinate;
use quorate_player::{Command, Player, Session};
use web_sys::HtmlElement;
use yew::{
    Callback, ContextProvider, Html, classes, component, hook, html, use_effect_with, use_memo,
    use_node_ref, use_state_eq,
};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::cluster_view::{ClusterView, has_custom_code_label};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, MenuTarget, Notice, Selection};

/// The place of the cluster view in the picture.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct ClusterPlace {
    /// The left, top, width and height in pixels, or `None` if the picture omits the cluster view.
    pub(super) area: Option<[f64; 4]>,
    /// The number of pixels per unit of the other panels.
    pub(super) scale: f64,
}

/// Shows the picture of one run, and its menus.
#[component]
pub(crate) fn LessonStage() -> Html {
    let sim = use_simulator();
    let cluster = use_node_ref();
    let place = use_state_eq(|| None::<ClusterPlace>);
    let set_place = use_memo(place.setter(), |it| it.clone().to_callback().reform(Some));
    let area = place.and_then(|place| place.area);
    // An effect may run too late for a printout, for which the diagrams have just been resized.
    use_memo((cluster.clone(), area), |(cluster, area)| {
        if let (Some(cluster), Some(area)) = (cluster.cast::<HtmlElement>(), area) {
            for (name, value) in ["left", "top", "width", "height"].into_iter().zip(*area) {
                // The Content Security Policy allows CSSOM updates but not `style` attributes.
                let _ = cluster.style().set_property(name, &format!("{}px", Coordinate(value)));
            }
        }
    });
    use_course_tasks(&sim);
    let has_diagrams = sim.player(Player::scene_has_diagrams);
    let is_loading = has_diagrams && place.is_none();
    let class = classes!("story-picture", is_loading.then_some("is-loading"));
    html! {
        <>
            <div {class} aria-busy={is_loading.to_string()}>
                <ContextProvider<Callback<ClusterPlace>> context={(*set_place).clone()}>
                    <Deferred part={DeferredComponent::LessonDiagrams} />
                </ContextProvider<Callback<ClusterPlace>>>
                <div class="story-cluster" ref={cluster} hidden={has_diagrams && area.is_none()}>
                    if sim.session.read(Session::uses_grid_view) {
                        <Deferred part={DeferredComponent::GridView} />
                    } else {
                        <ClusterView scale={place.map(|place| place.scale)} />
                    }
                </div>
            </div>
            if has_custom_code_label(&sim.app, &sim.session) {
                <Deferred part={DeferredComponent::CustomCodeLabel} />
            }
            if sim.app.run.menu.is_some() && sim.is_active() && !sim.app.route.is_course() {
                <Deferred part={DeferredComponent::ActionMenu} />
            }
        </>
    }
}

/// The course has no menus. Instead, activating a task's highlighted element performs the task.
#[hook]
fn use_course_tasks(sim: &SimulatorContext) {
    let sim = sim.clone();
    let menu = sim.app.run.menu.filter(|_| sim.app.route.is_course() && sim.is_active());
    use_effect_with(menu, move |menu| {
        let Some((target, _)) = *menu else { return };
        sim.app.dispatch(AppAction::CloseMenu);
        sim.app.dispatch(AppAction::Select(Selection::Nothing));
        if let MenuTarget::Selection(target) = target
            && sim.player(Player::requested_action).is_some()
        {
            let is_correct = is_highlighted(target, &sim.scene().highlights);
            let hint = Notice::Text(text!("For this task, select the highlighted part."));
            sim.app.dispatch(AppAction::SetNotice((!is_correct).then_some(hint)));
            if is_correct {
                sim.send(Command::Continue);
            }
        }
    });
}

/// True if a highlight names the target's node or link, in any panel.
fn is_highlighted(target: Selection, highlights: &[Highlight]) -> bool {
    let link = |one, other| vec![format!("{one}-{other}"), format!("{other}-{one}")];
    let names = match target {
        Selection::Node(node) => vec![node.to_string()],
        Selection::Link(one, other) => link(one, other),
        Selection::Message(id) => link(id.from, id.to),
        Selection::Nothing | Selection::Event(_) => return false,
    };
    let patterns = highlights.iter().flat_map(Highlight::patterns);
    let mut subjects = patterns.filter_map(|pattern| pattern.split('/').nth(1));
    subjects.any(|subject| names.iter().any(|name| matches(subject, name)))
}
