//! Uses web workers to test the submitted lab solutions.

use quorate_assignment::{LabJob, LabResult};
use quorate_labs::{TestStatus, find_step};
use quorate_proto::Language;
use yew::{Html, Properties, component, html, use_effect_with};

use super::book::GradebookHandle;
use crate::jobs::{JobPhase, JobReport, JobRequest, JobState, LabTestsRequest, use_job};
use crate::pages::assignment::publishing::progress;
use crate::state::use_app;
use crate::text::gradebook as texts;

/// The maximum number of workers. Each worker loads the whole app, so more workers would use too
/// much memory.
const WORKERS_MAX: usize = 4;

/// Starts workers for the next pending jobs, and renders a progress bar.
pub(super) fn lab_tests(book: &GradebookHandle, language: Language) -> Html {
    let (pending, total) = (book.pending_labs(), book.read().lab_jobs().len());
    if pending.is_empty() {
        return Html::default();
    }
    let cores = gloo::utils::window().navigator().hardware_concurrency() as usize;
    let workers = pending.iter().take(cores.saturating_sub(1).clamp(1, WORKERS_MAX));
    let workers = workers.map(|&job| html! { <Worker key={job} book={book.clone()} {job} /> });
    let done = total - pending.len();
    let label = texts::TESTING_LABS.with([done.into(), total.into()]).render(language);
    html! { <div>{ progress(&label, (done, total)) }<div>{ for workers }</div></div> }
}

#[derive(Clone, Properties, PartialEq)]
struct WorkerProps {
    book: GradebookHandle,
    /// The index of the job in the gradebook.
    job: usize,
}

/// Tests one program in its own worker, so that a crash cannot affect another student's result.
#[component]
fn Worker(props: &WorkerProps) -> Html {
    let language = use_app().language();
    let handle = use_job();
    let job_handle = handle.clone();
    use_effect_with(props.book.read().lab_jobs().get(props.job).cloned(), move |job| {
        if let Some(LabJob { name: step, source: code, runs_all_tests }) = job.clone() {
            job_handle.start(JobRequest::LabTests(LabTestsRequest {
                step,
                code,
                is_grading: true,
                runs_all_tests,
            }));
        }
    });
    let WorkerProps { book, job } = props.clone();
    use_effect_with(handle.state().phase, move |phase| {
        let result =
            book.read().lab_jobs().get(job).and_then(|it| outcome(it, handle.state(), language));
        match (phase, result) {
            (_, Some(result)) => book.set_lab_result(job, result),
            (JobPhase::Failed, None) => book.skip_lab(job, texts::TESTS_CRASHED.as_str(language)),
            _ => {}
        }
    });
    Html::default()
}

/// Returns the test result, or `None` if the job has not produced a result.
fn outcome(job: &LabJob, state: &JobState, language: Language) -> Option<LabResult> {
    let step = find_step(&job.name)?;
    match (state.phase, state.progress.as_ref().map(|progress| &progress.report)) {
        (JobPhase::Rejected, _) => Some(LabResult::invalid(state.reason.clone())),
        (JobPhase::Done, Some(JobReport::LabTests(report))) => {
            Some(report.first_failure().map_or(LabResult::Passed, |(test, failure)| {
                LabResult::Failed {
                    reason: failure.describe(&step.tests()[test], language),
                    passed: report.count(TestStatus::Passed),
                    total: report.tests.len(),
                    unchecked: report
                        .tests
                        .iter()
                        .flat_map(|it| &it.failure)
                        .filter(|it| it.is_unchecked)
                        .count(),
                }
            }))
        }
        _ => None,
    }
}
