//! The job that runs the tests for one step of a guided lab.

use quorate_core::Language;
use quorate_guided_labs::{Step, TestPlan, TestRun, Tester, find_step};
use web_sys::DedicatedWorkerGlobalScope;

use super::worker::{listen, send};
use super::{Job, JobReport, LabTestsRequest, StartResult, WorkerMessage};

/// The number of events simulated per call to `advance`.
const EVENTS_PER_ADVANCE: u64 = 50;

fn step(request: &LabTestsRequest) -> Result<Step, String> {
    find_step(&request.step).ok_or_else(|| format!("unknown step: {}", request.step))
}

pub(super) fn plan(request: &LabTestsRequest) -> Result<TestPlan, String> {
    let plan = TestPlan::new(step(request)?, request.depth);
    let plan = if request.is_grading { plan.without_minimization() } else { plan };
    Ok(if request.runs_all_tests { plan } else { plan.stop_at_first_failure() })
}

/// Creates a job that runs all of the tests on the current thread.
pub(super) fn start(request: &LabTestsRequest) -> StartResult {
    let run = TestRun::with_plan(plan(request)?, &request.code);
    Ok(Box::new(LabTestsJob(run.map_err(|error| error.render(Language::English))?)))
}

/// Makes this worker run the work units that the [pool](super::lab_pool) sends.
pub(super) fn serve_units(
    scope: &DedicatedWorkerGlobalScope,
    request: &LabTestsRequest,
) -> Result<(), String> {
    let tester = Tester::new(step(request)?, &request.code);
    let tester = tester.map_err(|error| error.render(Language::English))?;
    listen(scope, move |scope, unit| {
        send(scope, &WorkerMessage::UnitDone(tester.run(unit).into()));
    });
    send(scope, &WorkerMessage::TesterReady);
    Ok(())
}

struct LabTestsJob(TestRun);

impl Job for LabTestsJob {
    fn advance(&mut self) -> bool {
        !self.0.advance(EVENTS_PER_ADVANCE)
    }

    fn report(&mut self) -> JobReport {
        JobReport::LabTests(self.0.report().clone())
    }
}
