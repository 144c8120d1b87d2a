//! Derives the rows of a comparison from a scenario, under equal conditions.

use quorate_core::text::format_duration;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{AnyProtocol, Language, Tick, Unit, tr};
use quorate_scenario::limits::supported_nodes;
use quorate_scenario::{
    LinkUse, Scenario, Sites, applies_to_both, end_time, inherited_setup, readable_action,
    setting_words, transport_name, usable_link,
};
use quorate_simulator::{Action, Probe, Record, Run, ScheduledAction, Setup, Timestamp};

const DEFAULT_PROBE: Probe = Probe { interval: 300 * MILLISECOND, timeout: None };
/// The time for the first election before the default probe, and for the replicas to settle after
/// it.
const QUIET_PERIOD: Tick = 2 * SECOND;
const TIMEOUT_FACTOR_MAX: u32 = 20;

/// One scenario, run with several protocols or settings.
#[derive(Clone, PartialEq, Debug)]
pub struct Comparison {
    /// The rows. There are at least two.
    pub rows: Vec<Row>,
}

/// One protocol with its settings.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    /// A single run, with a probe and an end.
    pub scenario: Scenario,
    /// How its timeouts were adapted to the network.
    pub fit: TimeoutFit,
    /// The settings that tell the row from the other rows of its protocol.
    distinction: Vec<String>,
    /// The parameters and bugs that the scenario sets for all of those rows.
    settings: Vec<String>,
}

/// How a protocol's default timeouts suit the slowest link at the start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimeoutFit {
    /// They suit it when multiplied by this factor, which may be 1.
    Factor(u32),
    /// No factor suits it, so they are unchanged.
    TooShort,
}

impl Comparison {
    /// Compares the protocols that the scenario lists with `vs`. If it lists none, compares its
    /// protocol with the others among `defaults`.
    ///
    /// # Errors
    /// Explains why the scenario cannot be compared.
    pub fn new(
        scenario: &Scenario,
        defaults: &[&'static dyn AnyProtocol],
        language: Language,
    ) -> Result<Self, String> {
        let mut setups = Vec::from_iter(scenario.setups().copied());
        if let [first] = setups[..] {
            let others = defaults.iter().filter(|it| it.meta().id != first.protocol.meta().id);
            setups.extend(others.map(|protocol| inherited_setup(&first, *protocol)));
        }
        for setup in &mut setups {
            // A stream would tell its protocol about a partition, which the others have to detect.
            *setup = Setup { workload: 0, ..setup.with_tcp_streams() };
            check(scenario, setup, language)?;
        }
        let end = end_time(scenario);
        let actions = with_probe(&scenario.actions, end.tick, language)?;

        let row = |given: &Setup| {
            let (setup, fit) = fit_timeouts(given, &actions);
            let title = scenario.title.clone();
            let (actions, end) = (actions.clone(), Some(end));
            let scenario = Scenario { actions, end, title, ..Scenario::new(setup) };
            let siblings =
                setups.iter().filter(|it| it.protocol.meta().id == setup.protocol.meta().id);
            let siblings = Vec::from_iter(siblings.map(setting_words));
            let is_shared = |word: &String| siblings.iter().all(|words| words.contains(word));
            let (mut settings, distinction): (Vec<_>, _) =
                setting_words(given).into_iter().partition(is_shared);
            let plain = Setup { network: given.network, ..inherited_setup(given, given.protocol) };
            let parameters = quorate_core::Parameters::defaults(given.protocol.meta());
            let environment = setting_words(&Setup { parameters, ..plain });
            settings.retain(|word| !environment.contains(word));
            Row { scenario, fit, distinction, settings }
        };
        Ok(Self { rows: setups.iter().map(row).collect() })
    }

    /// The first row's scenario. Its actions, end and title are those of every row.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.rows[0].scenario
    }
}

/// Fails unless the protocol answers reads and writes, and can run every action.
fn check(scenario: &Scenario, setup: &Setup, language: Language) -> Result<(), String> {
    let protocol = setup.protocol.meta().title.as_str(language);
    let first = &scenario.setup;
    let (min, max) = supported_nodes(setup.protocol).into_inner();
    let is_portable = |it: &&ScheduledAction| {
        applies_to_both(&it.action, first, setup)
            && !matches!(it.action, Action::AdminCommand { .. } | Action::SetManual(_))
    };
    let second = scenario.second_run().map_or(&scenario.actions, |run| &run.actions);
    Err(if setup.protocol.consistency(&setup.parameters).is_none() {
        tr!(language, "{protocol} does not answer reads and writes, so it cannot be compared")
    } else if setup.clients == 0 {
        tr!(language, "a comparison needs a client; add clients=3 to the first line").to_owned()
    } else if !(min..=max).contains(&setup.nodes) {
        tr!(language, "{protocol} supports only {min} to {max} nodes")
    } else if setup.is_manual {
        tr!(language, "a comparison cannot use manual delivery").to_owned()
    } else if let Some(scheduled) = scenario.actions.iter().find(|it| !is_portable(it)) {
        let sites = Sites::new(first, &scenario.actions);
        tr!(
            language,
            "“{action}” does not mean the same in every protocol; remove it",
            action = readable_action(&scheduled.action, first.protocol.meta(), &sites)
        )
    } else if *second != scenario.actions {
        tr!(language, "all rows need the same actions; remove those for one run only").to_owned()
    } else if let Some(error) = setup.validate(scenario.actions.iter().map(|it| &it.action)) {
        [protocol, tr!(language, ": "), &error.render(language)].concat()
    } else {
        return Ok(());
    })
}

fn with_probe(
    actions: &[ScheduledAction],
    end: Tick,
    language: Language,
) -> Result<Vec<ScheduledAction>, String> {
    let mut actions = actions.to_vec();
    if actions.iter().any(|it| matches!(it.action, Action::Probe(Some(_))) && it.at.tick < end) {
        return Ok(actions);
    }
    if end <= 2 * QUIET_PERIOD {
        return Err(tr!(
            language,
            "the scenario is too short to compare; end it after {time}, or add a probe",
            time = format_duration(2 * QUIET_PERIOD)
        ));
    }
    for (tick, probe) in [(QUIET_PERIOD, Some(DEFAULT_PROBE)), (end - QUIET_PERIOD, None)] {
        actions.push(ScheduledAction { at: Timestamp::at(tick), action: Action::Probe(probe) });
    }
    ScheduledAction::sort(&mut actions);
    Ok(actions)
}

/// Multiplies the timeouts that have their default values by the smallest factor that suits the
/// network. Otherwise, a comparison across continents would only show whose defaults are shortest.
fn fit_timeouts(given: &Setup, actions: &[ScheduledAction]) -> (Setup, TimeoutFit) {
    let meta = given.protocol.meta();
    let fitting = (1..=TIMEOUT_FACTOR_MAX).find_map(|factor| {
        let mut setup = *given;
        for (index, parameter) in meta.parameters.iter().enumerate() {
            if parameter.unit == Unit::Milliseconds
                && given.parameters.get(index) == parameter.default
            {
                setup.parameters.set(meta, index, parameter.default.saturating_mul(factor));
            }
        }
        setup.validate(actions.iter().map(|it| &it.action)).is_none().then_some(())?;
        let mut run = Run::unchecked(&setup, actions);
        run.run_until(Timestamp::at(0), u64::MAX, &mut Record::default());
        run.world().has_timely_links().then_some((setup, TimeoutFit::Factor(factor)))
    });
    fitting.unwrap_or((*given, TimeoutFit::TooShort))
}

impl Row {
    /// The protocol's title, and the settings that tell it from other rows of the same protocol.
    #[must_use]
    pub fn name(&self, language: Language) -> String {
        let title = self.scenario.setup.protocol.meta().title.as_str(language);
        self.distinction.iter().fold(title.to_owned(), |name, word| format!("{name} {word}"))
    }

    /// What the protocol promises with these settings, which one clean run cannot show.
    #[must_use]
    pub fn promise(&self, language: Language) -> &'static str {
        let Setup { protocol, parameters, bugs, .. } = &self.scenario.setup;
        match protocol.consistency(parameters) {
            Some(consistency) if bugs.is_empty() => consistency.label().as_str(language),
            _ => tr!(language, "a bug voids its promise"),
        }
    }

    /// The promise, the settings, the timeout that decides recovery, and the transport.
    #[must_use]
    pub fn details(&self, language: Language) -> String {
        let Setup { protocol, parameters, nodes, network, .. } = &self.scenario.setup;
        let timeout =
            protocol.main_timeout(parameters, (*nodes).into()).map(|it| it.render(language));
        let fit = match self.fit {
            TimeoutFit::Factor(1) => None,
            TimeoutFit::Factor(factor) => Some(tr!(language, "{factor} × the default timeouts")),
            TimeoutFit::TooShort => {
                Some(tr!(language, "the timeouts do not suit this network").to_owned())
            }
        };
        let mut parts = vec![self.promise(language).to_owned()];
        parts.extend(self.settings.iter().cloned().chain(timeout).chain(fit));
        parts.push(transport_name(network.transport));
        parts.join(" · ")
    }

    /// The same row with another seed.
    pub(crate) fn with_seed(&self, seed: u64) -> Self {
        let mut row = self.clone();
        row.scenario.setup.seed = seed;
        row
    }

    /// A link to the row's run that opens just after `time`, or at its end. Returns `None` if the
    /// scenario is too long for a link.
    #[must_use]
    pub fn link(&self, time: Option<Tick>) -> Option<String> {
        let end = time.map(|time| Timestamp::at(time.saturating_add(1)));
        let end = [end, self.scenario.end].into_iter().flatten().min();
        usable_link(&Scenario { end, ..self.scenario.clone() }, LinkUse::Replay).ok()
    }
}
