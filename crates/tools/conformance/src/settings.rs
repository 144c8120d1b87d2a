//! Checks that the properties report no false positives. With no bug enabled, every property must
//! hold for any settings, reachable initial state and network delays, even if the settings change
//! during the run.

use quorate_core::random::{Purpose, Random, between};
use quorate_core::{AnyProtocol, NodeId, Parameter, Unit};
use quorate_protocol_harness::play_checked;
use quorate_scenario::Scenario;
use quorate_simulator::{
    Action, FaultIntensity, ScheduledAction, Setup, Timestamp, generate_trial,
};
use quorate_test_tiers::seeds;

/// Settings are sampled within this factor of their defaults.
const SCALE_FACTOR_MAX: u64 = 8;

pub fn random_settings_violate_no_property_for_any_seed(protocol: &'static dyn AnyProtocol) {
    for seed in seeds(6, 150) {
        check_random_settings(protocol, seed);
    }
}

/// Checks the run that one seed generates, if it is valid.
pub fn check_random_settings(protocol: &'static dyn AnyProtocol, seed: u64) {
    if let Some(scenario) = generate_scenario(protocol, seed) {
        play_checked(&scenario);
    }
}

/// The random number source for one run.
struct Sampler {
    random: Random,
    count: u64,
}

impl Sampler {
    fn between(&mut self, min: u64, max: u64) -> u64 {
        self.count += 1;
        between(self.random.draw(Purpose::Client, 0, 0, self.count), min, max)
    }

    fn with_probability(&mut self, percent: u64) -> bool {
        self.between(1, 100) <= percent
    }

    /// Scales `default` up or down by a random factor. Both directions are equally likely.
    fn scale_randomly(&mut self, default: u64) -> u64 {
        let factor = self.between(1, SCALE_FACTOR_MAX);
        if self.with_probability(50) { default * factor } else { default / factor }
    }

    /// Samples a parameter value.
    fn value(&mut self, parameter: &Parameter) -> u32 {
        let (min, max) = (*parameter.range.start(), *parameter.range.end());
        let value = match parameter.unit {
            Unit::Milliseconds => self.scale_randomly(parameter.default.into()),
            Unit::Count if max - min > 100 => self.scale_randomly(parameter.default.into()),
            Unit::Count | Unit::Choice | Unit::Switch => self.between(min.into(), max.into()),
        };
        u32::try_from(value).unwrap_or(u32::MAX).clamp(min, max)
    }

    /// Samples an initial durable state in one of three notations: log terms, acceptor state or a
    /// single number.
    fn disk(&mut self) -> String {
        let mut number = |max| self.between(1, max);
        match number(3) {
            1 => {
                let mut terms: Vec<u64> = (0..number(5) - 1).map(|_| number(3)).collect();
                terms.sort_unstable();
                let terms: Vec<String> = terms.iter().map(u64::to_string).collect();
                let suffixes = ["", "_t3", "_t4", "_a3", "_a4", "_a4_c3"];
                format!("{}{}", terms.join("-"), suffixes[number(6) as usize - 1])
            }
            2 => {
                let (accepted, promise_offset, tried) = (number(3), number(3) - 1, number(4));
                let proposer = ["A", "B"][number(2) as usize - 1];
                let (value, promised) = (number(2), accepted + promise_offset);
                format!("p{promised}{proposer}_a{accepted}{proposer}_{value}_t{tried}")
            }
            _ => format!("t{}", number(6)),
        }
    }
}

/// Generates a run with random settings, initial durable state and faults. The settings may also
/// change during the run. Returns `None` if the setup is invalid or the state is unreachable.
fn generate_scenario(protocol: &'static dyn AnyProtocol, seed: u64) -> Option<Scenario> {
    let mut sampler = Sampler { random: Random::new(seed), count: 0 };
    let meta = protocol.meta();
    let mut setup = Setup::new(protocol, seed);
    for (parameter_index, parameter) in meta.parameters.iter().enumerate() {
        if sampler.with_probability(40) {
            setup.parameters.set(meta, parameter_index, sampler.value(parameter));
        }
    }
    if sampler.with_probability(50) {
        let (min, max) = setup.network.delay;
        let (min, max) = (sampler.scale_randomly(min), sampler.scale_randomly(max));
        setup.network.delay = (min.min(max), min.max(max));
    }
    let intensities = [FaultIntensity::None, FaultIntensity::Light, FaultIntensity::Heavy];
    let intensity = intensities[sampler.between(0, 2) as usize];
    let mut trial = generate_trial(&setup, intensity);
    for (parameter_index, parameter) in meta.parameters.iter().enumerate() {
        if sampler.with_probability(15) {
            let at = Timestamp::at(sampler.between(0, trial.end.tick));
            let action = Action::SetParameter(parameter_index, sampler.value(parameter));
            trial.actions.push(ScheduledAction { at, action });
        }
    }
    if sampler.with_probability(40) {
        for index in 0..setup.nodes {
            let text = sampler.disk();
            if protocol.initial_disk(&text).is_some() {
                let action = Action::InitialDisk { node: NodeId::new(index), text };
                trial.actions.push(ScheduledAction { at: Timestamp::default(), action });
            }
        }
    }
    ScheduledAction::sort(&mut trial.actions);
    let scenario = Scenario::new(trial.setup);
    let scenario = Scenario { actions: trial.actions, end: Some(trial.end), ..scenario };
    // Some unreachable states only get a warning, so that released links still open. A protocol
    // guarantees nothing from such a state.
    if scenario.validation_error().is_some() || scenario.initial_state_warning().is_some() {
        return None;
    }
    Some(scenario)
}
