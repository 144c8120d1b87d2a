//! The test list for a guided lab step, with progress and failure details.

use quorate_labs::{Failure, Step, Test, TestReport, TestResult, TestStatus};
use quorate_proto::{Argument, Language};
use web_sys::Element;
use yew::{
    Callback, Html, Properties, classes, component, html, use_effect, use_mut_ref, use_node_ref,
};

use super::highlight::code_spans;
use super::lab_list::{is_completed, step_url};
use super::workspace::{Workspace, use_workspace};
use crate::jobs::JobReport;
use crate::state::{EditorPage, use_app};
use crate::text::{code_editor, guided_labs as texts};
use crate::widgets::{Icon, icon};

#[derive(Properties, PartialEq)]
pub(super) struct StepTestsProps {
    pub(super) step: Step,
    /// Shows the next hint. `None` once all hints have been revealed.
    pub(super) onhint: Option<Callback<()>>,
    /// The hints revealed so far.
    pub(super) children: Html,
}

#[component]
pub(super) fn StepTests(props: &StepTestsProps) -> Html {
    let (language, workspace, step) = (use_app().language(), use_workspace(), props.step);
    let state = workspace.tests.state();
    let report = match state.progress.as_ref().map(|progress| &progress.report) {
        Some(JobReport::LabTests(report)) => Some(report),
        _ => None,
    };
    // Scroll to the first failure, the newest hint or the success message when it appears.
    let (container, seen_targets) = (use_node_ref(), use_mut_ref(Vec::new));
    use_effect({
        let container = container.clone();
        move || {
            let Some(container) = container.cast::<Element>() else { return };
            let targets = [".is-failed", ".guide-hint:last-child", ".step-passed"]
                .map(|selector| container.query_selector(selector).ok().flatten());
            let targets: Vec<Element> = targets.into_iter().flatten().collect();
            if let Some(target) = targets.iter().find(|it| !seen_targets.borrow().contains(*it))
                && let Ok(Some(column)) = container.closest(".guide")
            {
                scroll_within(&column, target);
            }
            *seen_targets.borrow_mut() = targets;
        }
    });
    let first_failure = report.and_then(TestReport::first_failure).map(|(index, _)| index);
    let rows = step.tests().iter().enumerate().map(|(index, test)| {
        let result = report.and_then(|report| report.tests.get(index));
        row(&workspace, test, result, first_failure == Some(index), language)
    });
    html! {
        <div class="step-tests test-results">
            <div class="step-tests-head">
                <h3>{ code_editor::TESTS.as_str(language) }</h3>
                <span role="status">{ summary(step, report, language) }</span>
                <button type="button" class="line-button" disabled={props.onhint.is_none()}
                    onclick={props.onhint.as_ref().map(|onhint| onhint.reform(|_| ()))}>
                    { texts::SHOW_HINT.as_str(language) }
                </button>
            </div>
            <div class="step-tests-body" ref={container} role="group" tabindex="0"
                aria-label={code_editor::TESTS.as_str(language)}>
                <p class="note" role="status">
                    if report.is_some() && !workspace.is_test_current() {
                        { code_editor::RESULTS_OUTDATED.as_str(language) }
                    } else if !state.status_message(language).is_empty() {
                        { state.status_message(language) }
                    }
                </p>
                <ul>{ for rows }</ul>
                if report.is_some_and(TestReport::passed) {
                    { success_message(step, language) }
                }
                <div aria-live="polite">{ props.children.clone() }</div>
            </div>
        </div>
    }
}

/// Scrolls `container` just far enough to reveal `target`. If `target` does not fit, aligns the top
/// edges.
fn scroll_within(container: &Element, target: &Element) {
    let (target, area) = (target.get_bounding_client_rect(), container.get_bounding_client_rect());
    let distance = (target.bottom() - area.bottom()).max(0.0).min(target.top() - area.top());
    container.scroll_by_with_x_and_y(0.0, distance);
}

fn summary(step: Step, report: Option<&TestReport>, language: Language) -> String {
    let Some(report) = report else {
        let phrase = if is_completed(step) { &texts::PASSED_EARLIER } else { &texts::NOT_RUN };
        return phrase.as_str(language).to_owned();
    };
    let failures = report.tests.iter().flat_map(|test| &test.failure);
    let failed = failures.filter(|failure| !failure.is_unchecked).count();
    texts::SUMMARY.with([report.count(TestStatus::Passed).into(), failed.into()]).render(language)
}

fn row(
    workspace: &Workspace,
    test: &'static Test,
    result: Option<&TestResult>,
    is_first_failure: bool,
    language: Language,
) -> Html {
    let (status, passed) =
        result.map_or((TestStatus::Pending, 0), |it| (it.status, it.passed_runs));
    let runs = texts::RUNS.with([test.runs.into()]);
    let fraction = texts::RUNS_DONE.with([passed.into(), test.runs.into()]);
    let failure = result.and_then(|result| result.failure.as_ref());
    let (class, symbol, label, count) = match status {
        TestStatus::Passed => ("is-passed", Some(Icon::Check), Some(&texts::PASSED), runs),
        TestStatus::Failed if failure.is_some_and(|failure| failure.is_unchecked) => {
            ("is-pending", Some(Icon::Warning), None, texts::NOT_CHECKED.text())
        }
        TestStatus::Failed => {
            let count = texts::FAILED_IN_RUN.with([(passed + 1).into()]);
            ("is-failed", Some(Icon::Close), Some(&texts::FAILED), count)
        }
        TestStatus::Running => ("is-running", None, None, fraction),
        TestStatus::Pending | TestStatus::Skipped => ("is-pending", None, None, runs),
    };
    let heading = html! {
        <>
            <span class="step-test-mark">{ symbol.map(icon) }</span>
            <span>
                { test.title(language) }
                <span class="visually-hidden">{ label.map(|label| label.as_str(language)) }</span>
            </span>
            <small>{ count.render(language) }</small>
        </>
    };
    html! {
        <li class={classes!("step-test", class)}>
            if let Some(failure) = failure {
                // Later failures often have the same cause, so they start collapsed.
                <details open={is_first_failure}>
                    <summary class="step-test-row">{ heading }{ icon(Icon::ChevronDown) }</summary>
                    { failure_details(workspace, failure, language) }
                </details>
            } else {
                <div class="step-test-row">{ heading }</div>
            }
        </li>
    }
}

fn failure_details(workspace: &Workspace, failure: &Failure, language: Language) -> Html {
    let seed = Argument::Number(failure.seed as i64);
    let details = match &failure.minimized {
        Some(run) if run.faults == 0 => texts::NO_FAULTS_NEEDED.with([seed]),
        Some(run) if run.faults == 1 => texts::MINIMIZED_TO_ONE.with([seed]),
        Some(run) => texts::MINIMIZED.with([seed, run.faults.into()]),
        None if workspace.tests.state().is_busy() => code_editor::MINIMIZING.with([seed]),
        None => code_editor::NOT_MINIMIZED.with([seed]),
    };
    let watch = |script: &str| {
        let script = script.to_owned();
        workspace.command(move |workspace| workspace.replay_failure(&script))
    };
    let (shortest_run, original) = (failure.minimized_or_original(), &failure.original);
    html! {
        <div class="step-failure">
            <p>
                <b>{ &failure.property }{ texts::COLON.as_str(language) }</b>
                { code_spans(shortest_run.message.get(language)) }
            </p>
            <p>{ details.render(language) }</p>
            <div class="buttons">
                <button type="button" class=
                    "button is-primary" onclick={watch(&shortest_run.script)}>
                    { icon(Icon::Play) }{ code_editor::WATCH.as_str(language) }
                </button>
                if original.faults > shortest_run.faults {
                    <button type="button" class="button is-quiet" onclick={watch(&original.script)}>
                        { texts::WATCH_ORIGINAL.with([original.faults.into()]).render(language) }
                    </button>
                }
            </div>
        </div>
    }
}

fn success_message(step: Step, language: Language) -> Html {
    let (text, href, label) = match step.next() {
        Some(next) => (&texts::STEP_PASSED, step_url(next), &texts::NEXT_STEP),
        None => (&texts::LAST_STEP_PASSED, EditorPage::Labs.fragment(), &texts::ALL_LABS),
    };
    html! {
        <div class="step-passed">
            <p>{ text.as_str(language) }</p>
            <a class="button is-primary" {href}>{ label.as_str(language) }</a>
        </div>
    }
}
