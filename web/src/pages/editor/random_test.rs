//! Shows the progress and result of randomized testing. Outside guided labs, the Test button runs
//! these tests.

use quorate_core::{Argument, Language, phrase, text, tr};
use yew::{Html, component, html};

use super::workspace::{TEST_RUNS, Workspace, use_workspace};
use crate::jobs::{JobReport, RandomTestPhase, RandomTestReport};
use crate::state::use_app;
use crate::widgets::{Icon, icon, verdict_warnings};

#[component]
pub(super) fn RandomTest() -> Html {
    let (language, workspace) = (use_app().language(), use_workspace());
    let state = workspace.tests.state();
    let report = match state.progress.as_ref().map(|progress| &progress.report) {
        Some(JobReport::RandomTest(report)) => Some(report),
        _ => None,
    };
    let runs = report.map_or(0, |report| report.runs);
    let not_checked = report.map_or(&[][..], |report| &report.not_checked);
    let has_passed = not_checked.is_empty()
        && report.is_some_and(|it| it.phase == RandomTestPhase::NothingFound);
    let is_searching = state.is_busy() && report.is_none_or(|it| it.violation.is_none());
    let counts = [runs, TEST_RUNS].map(|count| Argument::Number(count as i64));
    let label =
        phrase!("{runs} of {count} run passed" | "{runs} of {count} runs passed", runs, count,)
            .with(counts)
            .render(language);
    html! {
        <div class="output-body random-test" role="group" tabindex="0"
            aria-label={tr!(language, "Tests" as code_editor)}>
            if state.request.is_none() {
                <p>
                    { text!(
                        "Click Test to check the properties in {runs} runs with random faults. A \
                         failing run is minimized, and you can replay it here.",
                        runs = counts[1],
                    ).render(language) }
                </p>
            }
            if is_searching {
                <label class="flex-row">
                    <progress max={TEST_RUNS.to_string()} value={runs.to_string()} />{ &label }
                </label>
            }
            <div role="status">
                { report.and_then(|report| failure_details(report, &workspace, language)) }
                for explanation in not_checked {
                    <p class="note is-warning">{ &explanation[language] }</p>
                }
                { report.map(|report| verdict_warnings(&report.warnings, language)) }
                if has_passed {
                    <p class="test-passed flex-row">{ icon(Icon::Check) }{ &label }</p>
                }
                <p class="note">{ state.status_message(language) }</p>
                if report.is_some() && !workspace.is_test_current() {
                    <p class="note">{ tr!(language, "The code has changed since this test.") }</p>
                }
            </div>
        </div>
    }
}

fn failure_details(
    report: &RandomTestReport,
    workspace: &Workspace,
    language: Language,
) -> Option<Html> {
    let violation = report.violation.as_ref()?;
    let (seed, count) = (Argument::Number(violation.seed as i64), violation.actions);
    let details = match report.phase {
        RandomTestPhase::Found => {
            text!("Seed {seed}. Faults and requests after minimization: {count}.")
        }
        _ if workspace.tests.state().is_busy() => text!("Seed {seed}. Minimizing…"),
        _ => text!("Seed {seed}."),
    };
    // The arguments of a localized message must be static strings. Render the message with a
    // placeholder, then substitute the property name that the worker reported.
    let title = text!("{property} is violated. ", property = "\0").render(language);
    let script = violation.script.clone();
    Some(html! {
        <div class="test-failure">
            <p><b>{ title.replace('\0', &violation.property) }</b>{ details.render(language) }</p>
            <button type="button" class="button is-primary"
                onclick={workspace.command(move |workspace| workspace.replay_failure(&script))}>
                { icon(Icon::Play) }{ tr!(language, "Watch replay") }
            </button>
        </div>
    })
}
