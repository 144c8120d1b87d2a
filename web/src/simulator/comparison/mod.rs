//! Runs two protocols side by side with a shared clock and the same faults.
//!
//! Each side has its own [`SimulatorContext`], so components written for a single run work
//! unchanged. [`SessionHandle`](crate::session::SessionHandle) manages the shared state.

mod answers;
mod difference;
mod fault_track;

use quorate_core::Argument;
use quorate_simulator::PropertyStatus;
use yew::{Callback, ContextProvider, FocusEvent, Html, PointerEvent, component, html};

use crate::session::Session;
use crate::simulator::cluster_view::{ClusterView, Narration};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, Side};
use crate::text::{comparison as texts, exercise};
use answers::DesignComparison;
pub(crate) use difference::difference;
pub(crate) use fault_track::FaultTrack;

/// Shows both cluster views above the comparison table.
#[component]
pub(crate) fn Comparison() -> Html {
    let sim = use_simulator();
    html! {
        <>
            <div class="stages">{ for sim.sides().map(side_view) }</div>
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
    Some(texts::VERSUS.with(names.map(Argument::from)).render(sim.language()))
}

/// Renders one cluster view with its protocol name. Clicking or focusing the view makes it the
/// active side.
fn side_view(sim: &SimulatorContext) -> Html {
    let (dispatcher, side) = (sim.app.dispatcher(), sim.session.side());
    let activate = Callback::from(move |()| dispatcher.dispatch(AppAction::SetSide(side)));
    let name = sim.tr(sim.session.read(Session::meta).title);
    html! {
        <ContextProvider<SimulatorContext> context={sim.clone()}>
            <section class="lab-stage" aria-label={name}
                onpointerdown={activate.reform(|_: PointerEvent| ())}
                onfocusin={activate.reform(|_: FocusEvent| ())}>
                <header class="stage-name">
                    <h2>{ name }</h2>
                    <p>{ difference(sim) }</p>
                    { sim.session.has_exercise().then(|| exercise_requirement(sim)) }
                </header>
                <ClusterView />
                <Narration />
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
        Some(exercise::VIOLATED.with([latest.property.id.into()]).render(sim.language()))
    });
    html! {
        <>
            <p>{ sim.tr(if is_first { &exercise::MUST_FAIL } else { &exercise::MUST_PASS }) }</p>
            <p class="is-violated">{ violated }</p>
        </>
    }
}
