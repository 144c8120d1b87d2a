//! The verdict of a search that found a violation, and the steps of its counterexample.

use std::rc::Rc;

use quorate_core::{Bug, Language, Tick, tr};
use quorate_player::{Command, Player, Session};
use quorate_scenario::{Scenario, decode, script};
use yew::{Callback, Html, MouseEvent, html};

use crate::jobs::{JobReport, JobRequest, JobState};
use crate::navigation::{navigate, route_to_replay};
use crate::session::SessionHandle;
use crate::simulator::context::SimulatorContext;
use crate::simulator::counterexample::{
    Counterexample, StepList, Trace, Viewer, bugs_in, go_to_step, without_bugs,
};
use crate::state::{AppAction, Panel, Selection};
use crate::widgets::{Icon, code_spans, icon};

fn parse(script: &str) -> Option<Scenario> {
    Some(decode(script, &[]).ok()?.scenario)
}

/// The scenario from which a search starts.
pub(super) fn tested(request: &JobRequest) -> Option<Scenario> {
    match request {
        JobRequest::RandomTest(it) => parse(&it.script),
        JobRequest::ModelCheck(it) => parse(&it.script),
        _ => None,
    }
}

/// Names the bugs that a search tested.
pub(super) fn condition(bugs: &[&Bug], language: Language) -> String {
    let ids = bugs.iter().map(|bug| bug.id).collect::<Vec<_>>().join(tr!(language, ", "));
    match bugs {
        [] => tr!(language, "With no bug enabled").to_owned(),
        _ => tr!(language, "With bug {ids}" | "With bugs {ids}", count = bugs.len()),
    }
}

/// A violation that a search found.
#[derive(Clone)]
pub(super) struct Finding {
    property: String,
    bugs: Vec<&'static Bug>,
    /// `None` if the simulator cannot reproduce the violation.
    scenario: Option<Scenario>,
    /// The time from which the model checker searched.
    search_start: Option<Tick>,
}

impl Finding {
    pub(super) fn of(state: &JobState) -> Option<Self> {
        let (property, script, is_model) = match &state.progress.as_ref()?.report {
            JobReport::RandomTest(it) => {
                it.violation.as_ref().map(|it| (&it.property, Some(&it.script), false))?
            }
            JobReport::ModelCheck(it) => {
                it.violation.as_ref().map(|it| (&it.property, it.script.as_ref(), true))?
            }
            _ => return None,
        };
        let tested = tested(state.request.as_ref()?)?;
        let scenario = script.and_then(|it| parse(it));
        Some(Self {
            property: property.clone(),
            bugs: bugs_in(scenario.as_ref().unwrap_or(&tested)),
            scenario: scenario.map(|it| Scenario { annotations: Vec::new(), ..it }),
            search_start: is_model.then(|| tested.end.unwrap_or_default().tick),
        })
    }

    /// Shows the steps. Returns false if the run is too long to be divided into steps.
    pub(super) fn open(&self, sim: &SimulatorContext, viewer: &Viewer) -> bool {
        let Some(scenario) = &self.scenario else { return false };
        let Some(trace) = Trace::new(scenario, &self.property, self.search_start) else {
            return false;
        };
        let mut session = Session::open(scenario.clone());
        session.seek_site(&trace.site);
        let session = SessionHandle::new(Player::new(session, None));
        sim.send(Command::Pause);
        sim.app.dispatch(AppAction::Select(Selection::Nothing));
        viewer.open(Counterexample { session, trace: Rc::new(trace) }, &sim.session);
        true
    }

    /// Names the bugs and the property, and explains both.
    pub(super) fn verdict(&self, sim: &SimulatorContext) -> Html {
        let (condition, property) = (condition(&self.bugs, sim.language()), &self.property);
        let verdicts = sim.session.read(Session::verdicts);
        let statement = verdicts.iter().find(|it| it.property.id == property);
        html! {
            <div class="trace-verdict tinted">
                <h3>{ icon(Icon::Warning) }{ tr!(sim, "{condition}, {property} is violated") }</h3>
                <dl>
                    for bug in &self.bugs {
                        <dt>{ tr!(sim, "Bug {id}", id = bug.id) }</dt>
                        <dd>{ sim.tr(bug.description) }</dd>
                    }
                    <dt>{ tr!(sim, "Property") }</dt>
                    <dd>{ statement.map(|it| code_spans(sim.tr(it.property.statement))) }</dd>
                </dl>
            </div>
        }
    }

    /// Renders the button that opens the counterexample again.
    pub(super) fn button(self, sim: &SimulatorContext, viewer: &Viewer) -> Html {
        let Some(scenario) = self.scenario.clone() else {
            let reason = tr!(
                sim,
                "This counterexample cannot be played because it could not be reproduced with \
                 realistic timing.",
            );
            return html! { <p>{ reason }</p> };
        };
        let label = tr!(sim, "Show counterexample");
        let (sim, viewer) = (sim.clone(), viewer.clone());
        let onclick = move |_| {
            if !self.open(&sim, &viewer) {
                navigate(route_to_replay(&scenario), &sim.app.dispatcher());
            }
        };
        let button = html! { <button type="button" class="button" {onclick}>{ label }</button> };
        html! { <div class="buttons">{ button }</div> }
    }

    /// Renders the steps of the open counterexample, and what to do next.
    pub(super) fn steps(&self, sim: &SimulatorContext, shown: &Counterexample) -> Html {
        let count = shown.trace.steps.len();
        let show_line = shown.trace.bug_step().map(|number| {
            let dispatcher = sim.app.dispatcher();
            go_to_step(shown, number).reform(move |_: MouseEvent| {
                dispatcher.dispatch(AppAction::ShowPanel(Panel::Algorithm));
            })
        });
        html! {
            <>
                <h3>
                    { tr!(sim, "Counterexample: {count} step" | "Counterexample: {count} steps") }
                </h3>
                <StepList shown={shown.clone()} />
                if !self.bugs.is_empty() {
                    <div class="buttons">
                        <button type="button" class="button is-primary" onclick={check_again(sim)}>
                            { tr!(sim, "Check again without the bug") }
                        </button>
                        if let Some(onclick) = show_line {
                            <button type="button" class="button" {onclick}>
                                { tr!(sim, "Show the faulty line") }
                            </button>
                        }
                    </div>
                }
            </>
        }
    }
}

/// Repeats the latest search with the same options, but with every bug disabled.
fn check_again(sim: &SimulatorContext) -> Callback<MouseEvent> {
    let search = sim.search.clone();
    Callback::from(move |_| {
        let Some(mut request) = search.state().request.as_deref().cloned() else { return };
        let Some(fixed) = tested(&request).map(|it| script(&without_bugs(&it))) else { return };
        match &mut request {
            JobRequest::RandomTest(it) => it.script = fixed,
            JobRequest::ModelCheck(it) => it.script = fixed,
            _ => return,
        }
        search.start(request);
    })
}
