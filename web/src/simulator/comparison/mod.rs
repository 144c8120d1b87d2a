//! Runs two protocols side by side with a shared clock and the same faults.
//!
//! Each side has its own [`SimulatorContext`], so components written for a single run work
//! unchanged. [`SessionHandle`](crate::session::SessionHandle) manages the shared state.

mod answers;
mod difference;
mod fault_track;

use quorate_core::staging::SECOND_RUN;
use quorate_core::{Argument, phrase, text};
use quorate_player::{Mode, Session};
use quorate_simulator::PropertyStatus;
use web_sys::Element;
use yew::{
    Callback, ContextProvider, FocusEvent, Html, PointerEvent, component, html, use_effect_with,
    use_node_ref,
};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::cluster_view::{
    ClusterView, Narration, TablePlace, has_table_on_stage, has_toolbar, shows_diagram,
};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::lesson::LessonStage;
use crate::state::{AppAction, Side};
use answers::DesignComparison;
use difference::subtitle;
pub(crate) use fault_track::FaultTrack;

/// Shows both cluster views above the comparison table.
#[component]
pub(crate) fn Comparison() -> Html {
    let sim = use_simulator();
    // On a phone, a lesson has room for one picture at a time, so go to the first highlight.
    let stages = use_node_ref();
    let side = match sim.scene().highlights.first() {
        Some(highlight) if highlight.elements.starts_with(SECOND_RUN) => Some(Side::Second),
        Some(_) => Some(Side::First),
        None => sim.current_step().map(|step| step.side()),
    };
    let dispatcher = sim.app.dispatcher();
    use_effect_with((stages.clone(), side), move |(stages, side)| {
        if let Some((stages, side)) = stages.cast::<Element>().zip(*side) {
            dispatcher.dispatch(AppAction::SetSide(side));
            stages.set_scroll_top(if side == Side::First { 0 } else { stages.scroll_height() });
        }
    });
    html! {
        <>
            <div class="stages" ref={stages}>
                if has_toolbar(&sim) && sim.mode() != Mode::Lesson {
                    <Deferred part={DeferredComponent::Toolbar} />
                }
                { for sim.sides().map(side_view) }
            </div>
            if !sim.app.presentation.is_embedded() {
                <DesignComparison />
            }
        </>
    }
}

/// Returns a title that combines both protocol names, or `None` outside a comparison.
pub(crate) fn title(sim: &SimulatorContext) -> Option<String> {
    let other_session = sim.session.other_session()?;
    let names = [&sim.session, &other_session].map(|session| session.read(Session::meta).title);
    Some(
        phrase!("{first} vs. {second}", first, second)
            .with(names.map(Argument::from))
            .render(sim.language()),
    )
}

/// Renders one cluster view with its protocol name. Clicking or focusing the view makes it the
/// active side.
fn side_view(sim: &SimulatorContext) -> Html {
    let (dispatcher, side) = (sim.app.dispatcher(), sim.session.side());
    let activate = Callback::from(move |()| dispatcher.dispatch(AppAction::SetSide(side)));
    let name = sim.tr(sim.session.read(Session::meta).title);
    let subtitle = subtitle(sim);
    let class = if sim.is_active() { "lab-stage is-active" } else { "lab-stage" };
    // In a narrow embed, the names are tabs.
    let tabindex = sim.app.presentation.is_embedded().then_some("0");
    html! {
        <ContextProvider<SimulatorContext> context={sim.clone()}>
            <section {class} aria-label={name}
                onpointerdown={activate.reform(|_: PointerEvent| ())}
                onfocusin={activate.reform(|_: FocusEvent| ())}>
                <header class="stage-name flex-row" {tabindex}>
                    <h2>{ name }</h2>
                    <p class="meta line-clamp" title={subtitle.clone()}>{ subtitle }</p>
                    { (sim.mode() == Mode::Exercise).then(|| exercise_requirement(sim)) }
                </header>
                if sim.mode() == Mode::Lesson {
                    <LessonStage />
                } else {
                    if shows_diagram(&sim.app, &sim.session) {
                        <Deferred part={DeferredComponent::MainDiagram} />
                    } else {
                        <ClusterView />
                    }
                    if has_table_on_stage(&sim.app, &sim.session) {
                        <TablePlace />
                    }
                    <Narration />
                }
            </section>
        </ContextProvider<SimulatorContext>>
    }
}

/// Shows whether this run must fail or pass in a two-run exercise. Also shows the run's most recent
/// property violation.
fn exercise_requirement(sim: &SimulatorContext) -> Html {
    let is_first = sim.session.side() == Side::First;
    let violated = sim.session.read(|session| {
        let violations =
            session.verdicts().into_iter().filter(|it| it.status == PropertyStatus::Violated);
        let latest = violations.max_by_key(|verdict| verdict.site.map(|site| site.timestamp))?;
        Some(text!("{property} violated", property = latest.property.id).render(sim.language()))
    });
    html! {
        <>
            <p>
                { sim.tr(
                    if is_first {
                        phrase!("First run: must fail")
                    } else {
                        phrase!("Second run: must pass")
                    }
                ) }
            </p>
            <p class="is-violated">{ violated }</p>
        </>
    }
}
