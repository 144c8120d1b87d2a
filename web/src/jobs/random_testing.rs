//! The randomized testing job.

use quorate_core::{Language, text};
use quorate_random_testing::{Phase, RandomTest, Search};
use quorate_scenario::custom::{Host, property_warnings};
use quorate_scenario::{Scenario, decode, script};
use quorate_simulator::{FaultIntensity, Setup, property_id};

use super::messages::RandomTestViolation;
use super::{FaultLevel, Job, JobReport, RandomTestPhase, RandomTestReport, RandomTestRequest};

/// The number of events simulated per call to `advance`.
const EVENTS_PER_ADVANCE: u64 = 400;

pub(super) struct RandomTestJob {
    hunt: RandomTest,
    setup: Setup,
}

impl RandomTestJob {
    pub(super) fn new(request: &RandomTestRequest) -> Result<Self, String> {
        let decoded = decode(&request.script, &[]);
        let setup = decoded.map_err(|error| error.render(Language::English))?.scenario.setup;
        let intensity = match request.faults {
            FaultLevel::None => FaultIntensity::None,
            FaultLevel::Light => FaultIntensity::Light,
            FaultLevel::Heavy => FaultIntensity::Heavy,
        };
        let seeds = setup.seed..setup.seed.saturating_add(request.seeds);
        let mut search = Search::new(&setup, intensity, seeds);
        // Some faults appear only with non-default settings. Like `quorate hunt`, randomize the
        // settings if the user has kept the defaults.
        let defaults = Setup::new(setup.protocol, setup.seed);
        let is_default = (setup.nodes, setup.parameters) == (defaults.nodes, defaults.parameters);
        if is_default {
            search = search.with_random_settings();
        }
        Ok(Self { hunt: RandomTest::from_search(search), setup })
    }

    fn violation(&self) -> Option<RandomTestViolation> {
        let counterexample = self.hunt.counterexample()?;
        let property =
            property_id(self.setup.protocol.properties(), counterexample.violation.property)
                .to_owned();
        let mut scenario = Scenario::new(counterexample.trial.setup);
        let actions = counterexample.trial.actions.len();
        (scenario.actions, scenario.end) =
            (counterexample.trial.actions, Some(counterexample.violation.end));
        Some(RandomTestViolation {
            property,
            seed: counterexample.seed,
            time: counterexample.violation.time,
            actions,
            script: script(&scenario),
        })
    }
}

impl Job for RandomTestJob {
    fn advance(&mut self) -> bool {
        matches!(self.hunt.advance(EVENTS_PER_ADVANCE), Phase::Searching | Phase::Shrinking)
    }

    fn report(&mut self) -> JobReport {
        let progress = self.hunt.progress();
        let not_checked = self.hunt.search().not_checked().iter().map(|(property, reason)| {
            let parts = [text!("{property} was not checked: ", property = *property), *reason];
            Language::ALL.map(|language| parts.map(|part| part.render(language)).concat())
        });
        JobReport::RandomTest(RandomTestReport {
            phase: match progress.phase {
                Phase::Searching => RandomTestPhase::Searching,
                Phase::Shrinking => RandomTestPhase::Shrinking,
                Phase::Found => RandomTestPhase::Found,
                Phase::NothingFound => RandomTestPhase::NothingFound,
            },
            runs: progress.seeds,
            events: progress.events,
            coverage: progress.coverage as u64,
            violation: self.violation(),
            not_checked: not_checked.collect(),
            warnings: property_warnings(self.setup.protocol, Host::Simulator),
        })
    }
}
