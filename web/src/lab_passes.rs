//! Which lab steps have passed. A pass counts only if the grader would repeat it, so code that
//! passed older tests is tested again.

use quorate_core::{Language, tr};
use quorate_guided_labs::{Depth, Step, TestReport};
use yew::{Callback, Html, hook, html, use_effect_with, use_mut_ref};

use crate::drafts;
use crate::jobs::{JobPhase, JobReport, JobRequest, LabTestsRequest, use_job};
use crate::platform::browser::storage;
use crate::platform::deferred::UiChunk;

/// Looks up a step by its name, once the labs have loaded. Most assignments have none, so their
/// pages must not refer to the labs directly.
pub(crate) fn find_step(name: &str) -> Option<Step> {
    (UiChunk::Labs.get()?.find_step)(name)
}

/// Identifies the current tests. It matches no saved version until the labs have loaded.
pub(crate) fn tests_version() -> &'static str {
    UiChunk::Labs.get().map_or("", |chunk| (chunk.tests_version)())
}

/// True if the student's code has passed the current tests of the step with this name.
pub(crate) fn has_passed(name: &str) -> bool {
    drafts::passed_version(name).is_some_and(|version| version == tests_version())
}

/// Returns the code that passed a step, if it has not passed the current tests.
pub(crate) fn outdated_pass(step: Step) -> Option<String> {
    let name = step.to_string();
    drafts::step_work(&name)?.passing_source.filter(|_| !has_passed(&name))
}

/// True if the report is the one that the grader requires.
pub(crate) fn is_pass(report: &TestReport) -> bool {
    report.depth == Depth::Thorough && report.passed()
}

/// Records a pass, or withdraws a pass that the same code earned under weaker tests.
pub(crate) fn save_result(step: Step, code: &str, report: &TestReport) {
    let is_final = report.depth == Depth::Thorough && report.is_finished;
    if is_pass(report) {
        drafts::save_pass(&step.to_string(), code, tests_version());
    } else if is_final || report.first_failure().is_some() {
        drafts::withdraw_pass(&step.to_string(), code);
    }
}

/// The state of [`use_retests`].
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Retests {
    /// The step that is being tested.
    pub(crate) running: Option<Step>,
    /// The steps whose tests have ended, with or without a result.
    ended: Vec<Step>,
}

impl Retests {
    /// Says which step is being tested, and which have lost their pass.
    pub(crate) fn view(&self, language: Language) -> Html {
        let running = self.running.map(|step| {
            let step = step.full_title(language);
            tr!(language, "The tests have changed, so your code is being tested again: {step}")
        });
        let lost = self.ended.iter().filter(|step| !has_passed(&step.to_string())).map(|step| {
            let step = step.full_title(language);
            tr!(language, "Your code has not passed the current tests. Test it to see why: {step}")
        });
        let notes = lost.chain(running);
        notes.map(|note| html! { <p class="callout tinted" role="status">{ note }</p> }).collect()
    }
}

/// Tests the [outdated passes](outdated_pass) among these steps in the background, one at a time.
#[hook]
pub(crate) fn use_retests(steps: Vec<Step>) -> Retests {
    storage::use_changes();
    let job = use_job();
    let ended = use_mut_ref(Vec::new);
    let mut untested = steps.into_iter().filter(|step| !ended.borrow().contains(step));
    let next = untested.find_map(|step| Some((step, outdated_pass(step)?)));

    // Records the end of a test, unless the code has changed meanwhile.
    let finish = {
        let (next, ended) = (next.clone(), ended.clone());
        move |save: &dyn Fn(Step, &str)| {
            let Some((step, code)) = &next else { return };
            if outdated_pass(*step).as_ref() == Some(code) {
                save(*step, code);
                ended.borrow_mut().push(*step);
                storage::announce_changes();
            }
        }
    };
    use_effect_with(next.clone(), {
        let (job, finish) = (job.clone(), finish.clone());
        move |next| {
            let Some((step, code)) = next else { return job.clear() };
            let on_report = Callback::from(move |report| match report {
                JobReport::LabTests(report) if report.is_finished => {
                    finish(&|step, code| save_result(step, code, &report));
                }
                _ => {}
            });
            job.start_with(JobRequest::LabTests(grading_request(*step, code)), on_report);
        }
    });
    let state = job.state();
    let request =
        next.as_ref().map(|(step, code)| JobRequest::LabTests(grading_request(*step, code)));
    let phase = (state.request.as_deref() == request.as_ref()).then_some(state.phase);
    use_effect_with(phase, move |phase| match phase {
        // The code no longer compiles.
        Some(JobPhase::Rejected) => {
            finish(&|step, code| drafts::withdraw_pass(&step.to_string(), code));
        }
        // The pass stays outdated, and the next visit tries again.
        Some(JobPhase::Failed) => finish(&|_, _| ()),
        _ => {}
    });

    let ended = ended.borrow().clone();
    Retests { running: next.map(|(step, _)| step), ended }
}

fn grading_request(step: Step, code: &str) -> LabTestsRequest {
    LabTestsRequest {
        step: step.to_string(),
        code: code.to_owned(),
        depth: Depth::Thorough,
        is_grading: true,
        runs_all_tests: false,
    }
}
