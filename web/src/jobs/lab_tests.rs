//! The job that runs the tests for one step of a guided lab.

use quorate_labs::{TestRun, find_step};
use quorate_proto::Language;

use super::{Job, JobReport, LabTestsRequest, StartResult};

/// The number of events simulated per call to `advance`.
const EVENTS_PER_ADVANCE: u64 = 50;

pub(super) fn start(request: &LabTestsRequest) -> StartResult {
    let step = find_step(&request.step).ok_or_else(|| format!("unknown step: {}", request.step))?;
    let run = TestRun::new(step, &request.code).map_err(|error| error.render(Language::English))?;
    let run = if request.is_grading { run.without_minimization() } else { run };
    let run = if request.runs_all_tests { run } else { run.stop_at_first_failure() };
    Ok(Box::new(LabTestsJob(run)))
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
