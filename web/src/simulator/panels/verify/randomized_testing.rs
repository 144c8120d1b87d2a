//! The randomized testing form, which simulates runs with different seeds and random faults until a
//! property is violated.

use quorate_core::{Argument, Phrase, phrase, text, tr};
use quorate_player::Session;
use quorate_scenario::{Scenario, script};
use yew::{Html, component, html, use_state_eq};

use super::latest_search;
use super::results::{counts, start_button, status};
use super::target::{FormProps, Target, bug_suggestion};
use crate::jobs::{
    FaultLevel, JobReport, JobRequest, JobState, RandomTestPhase, RandomTestRequest,
};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::counterexample::{Viewer, use_viewer};
use crate::widgets::{NumberField, SelectField, edit, verdict_warnings};

/// The default number of seeds, which matches `quorate hunt`.
const DEFAULT_SEEDS: u64 = 100_000;
const SEEDS_MAX: u64 = 1_000_000;

const FAULT_LEVELS: [(FaultLevel, &Phrase<0>); 3] = [
    (FaultLevel::None, phrase!("none (random timing only)")),
    (FaultLevel::Light, phrase!("light")),
    (FaultLevel::Heavy, phrase!("heavy")),
];

/// The values entered in the form.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Options {
    /// An index into [`FAULT_LEVELS`].
    faults: usize,
    seeds: u64,
}

impl Default for Options {
    fn default() -> Self {
        Self { faults: FAULT_LEVELS.len() - 1, seeds: DEFAULT_SEEDS }
    }
}

impl Options {
    pub(super) fn request(self, target: Target, session: &Session) -> JobRequest {
        let mut setup = target.setup(session);
        if matches!(target, Target::Protocol(_)) {
            // Start from the same seed as `quorate hunt`, so that both find the same
            // counterexample.
            setup.seed = 0;
        }
        JobRequest::RandomTest(RandomTestRequest {
            protocol: session.protocol_key(),
            script: script(&Scenario::new(setup)),
            faults: FAULT_LEVELS.get(self.faults).map_or(FaultLevel::Heavy, |(faults, _)| *faults),
            seeds: self.seeds,
        })
    }
}

/// Shows the form and the latest randomized testing result.
#[component]
pub(super) fn RandomizedTestingForm(props: &FormProps) -> Html {
    let (sim, viewer) = (use_simulator(), use_viewer());
    let state = latest_search(&sim);
    let draft = use_state_eq(|| match state.and_then(|it| it.request.as_deref()) {
        Some(JobRequest::RandomTest(previous)) => Options {
            faults: FAULT_LEVELS.iter().position(|it| it.0 == previous.faults).unwrap_or(0),
            seeds: previous.seeds,
        },
        _ => Options::default(),
    });
    let (target, options) = (props.target.clone(), *draft);
    let faults = FAULT_LEVELS.iter().enumerate();
    let faults = faults.map(|(index, (_, label))| (index.to_string(), sim.tr(label).to_owned()));
    let set_faults = edit(&draft, |it, text: String| it.faults = text.parse().unwrap_or(it.faults));
    let set_seeds = edit(&draft, |it, seeds| it.seeds = seeds);
    html! {
        <>
            <p class="faint">
                { tr!(
                    sim,
                    "Injects random faults until a property is violated, then minimizes the \
                     counterexample.",
                ) }
            </p>
            { props.children.clone() }
            { start_button(&sim, &viewer, state, phrase!("Start testing"), move |it| {
                draft.request(*target, it)
            }) }
            if let Some(state) = state {
                { result(&sim, &viewer, state) }
                { details(&sim, state) }
            }
            { bug_suggestion(&sim, *props.target) }
            <details class="fold search-options">
                <summary>{ tr!(sim, "Options") }</summary>
                <div class="fields">
                    <SelectField label={tr!(sim, "Faults" as verification)} onchange={set_faults}
                        options={faults.collect::<Vec<_>>()} value={options.faults.to_string()} />
                    <NumberField label={tr!(sim, "Maximum runs")} value={options.seeds}
                        range={(1, SEEDS_MAX)} onchange={set_seeds} />
                </div>
            </details>
        </>
    }
}

fn result(sim: &SimulatorContext, viewer: &Viewer, state: &JobState) -> Html {
    let Some(progress) = &state.progress else { return status(sim, viewer, state, "") };
    let JobReport::RandomTest(report) = &progress.report else { return Html::default() };
    let text = match report.phase {
        RandomTestPhase::Searching if state.is_busy() => tr!(sim, "Searching…").to_owned(),
        RandomTestPhase::Shrinking if state.is_busy() => {
            tr!(sim, "Violation found. Minimizing…").to_owned()
        }
        RandomTestPhase::NothingFound => text!(
            "No violation found in {count} run. This does not prove correctness."
                | "No violation found in {count} runs. This does not prove correctness.",
            count = Argument::Number(report.runs as i64)
        )
        .render(sim.language()),
        _ => String::new(),
    };
    status(sim, viewer, state, &text)
}

/// Renders the skipped checks and the statistics.
pub(super) fn details(sim: &SimulatorContext, state: &JobState) -> Option<Html> {
    let progress = state.progress.as_ref()?;
    let JobReport::RandomTest(report) = &progress.report else { return None };
    let mut stats = vec![
        (phrase!("runs" as verification), report.runs),
        (phrase!("events"), report.events),
        (phrase!("coverage points"), report.coverage),
    ];
    if let Some(violation) = &report.violation {
        stats.push((phrase!("actions in the counterexample"), violation.actions as u64));
        stats.push((phrase!("seed"), violation.seed));
    }
    let (rate, rate_count) = (phrase!("events per second"), report.events);
    Some(html! {
        <>
            { verdict_warnings(&report.warnings, sim.language()) }
            for explanation in &report.not_checked {
                <p class="note is-warning">{ &explanation[sim.language()] }</p>
            }
            { counts(sim, progress.elapsed_ms, &stats, rate, rate_count) }
        </>
    })
}
