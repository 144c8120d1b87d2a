//! Command-line overrides for a setup, and helpers that print its non-default settings.

use clap::Args;
use quorate_core::text::format_duration;
use quorate_core::{
    AnyProtocol, Argument, Bug, Bugs, Meta, Parameter, Parameters, Tick, phrase, tr,
};
use quorate_scenario::{ErrorDetail, Scenario, suggest};
use quorate_simulator::Setup;

use crate::CliError;
use crate::language::language;
use crate::out::{Out, warning};
use crate::style::{self, Line};

/// The column at which labeled text starts in every report.
pub(crate) const TEXT_COLUMN: usize = 14;

/// The `--set` and `--bug` options.
#[derive(Args)]
pub(crate) struct SetupOverrides {
    #[
        arg(
            long = "set",
            value_name = "NAME=VALUE",
            help = tr!(language(), "Set a parameter; see `quorate list PROTOCOL` (repeatable)"),
        )
    ]
    pub(crate) settings: Vec<String>,
    #[arg(long = "bug", value_name =
        "ID", help = tr!(language(), "Enable a bug (repeatable)"))]
    pub(crate) bugs: Vec<String>,
}

impl SetupOverrides {
    pub(crate) const fn is_empty(&self) -> bool {
        self.settings.is_empty() && self.bugs.is_empty()
    }

    pub(crate) fn apply(
        &self,
        protocol: &dyn AnyProtocol,
        parameters: &mut Parameters,
        bugs: &mut Bugs,
    ) -> Result<(), CliError> {
        self.set_parameters(protocol, parameters)?;
        let known: Vec<_> = protocol.meta().bugs.iter().map(|bug| bug.id).collect();
        for id in &self.bugs {
            let index = known.iter().position(|known| known == id);
            let unknown = || CliError::unknown(phrase!("bug"), id, &known);
            *bugs = bugs.with(index.ok_or_else(unknown)?, true);
        }
        Ok(())
    }

    /// Applies the options to a scenario's first run, and `--set` also to other runs of the same
    /// protocol. Warns about the inputs whose meaning the new settings change.
    pub(crate) fn apply_to(&self, scenario: &mut Scenario) -> Result<(), CliError> {
        let known_warnings = scenario.input_warnings();
        let Setup { protocol, parameters, bugs, .. } = &mut scenario.setup;
        self.apply(*protocol, parameters, bugs)?;
        let id = protocol.meta().id;
        for other in scenario.setups_mut().skip(1).filter(|it| it.protocol.meta().id == id) {
            // Two custom protocols share an ID, but need not share their settings.
            _ = self.set_parameters(other.protocol, &mut other.parameters);
        }
        for new in scenario.input_warnings().iter().filter(|it| !known_warnings.contains(it)) {
            warning(&new.render(language()));
        }
        Ok(())
    }

    /// Applies each `--set NAME=VALUE` option. The value is a number, the name of a choice, or a
    /// list of initial values.
    fn set_parameters(
        &self,
        protocol: &dyn AnyProtocol,
        parameters: &mut Parameters,
    ) -> Result<(), CliError> {
        let (meta, inputs) = (protocol.meta(), protocol.initial_values());
        let ids = meta.parameters.iter().map(|parameter| parameter.id);
        let ids: Vec<_> = ids.chain(inputs.iter().map(|input| input.id)).collect();
        for setting in &self.settings {
            let Some((id, value)) = setting.split_once('=') else {
                return Err(CliError::invalid_value("--set", setting)
                    .help(tr!(language(), "use the form NAME=VALUE")));
            };
            if let Some((index, input)) = inputs.iter().enumerate().find(|(_, it)| it.id == id) {
                let values = input.parse_by_node(&value.replace(", ", ",")).ok_or_else(|| {
                    let example = input.format_by_node(&[0, 1, 1], ',');
                    CliError::invalid_value(input.id, value).help(tr!(
                        language(),
                        "list the nodes or their values, as in {id}={example}"
                    ))
                })?;
                parameters.initial.set(index, &values);
                continue;
            }
            let mut indexed_parameters = meta.parameters.iter().enumerate();
            let found = indexed_parameters.find(|(_, parameter)| parameter.id == id);
            let (index, parameter) =
                found.ok_or_else(|| CliError::unknown(phrase!("parameter"), id, &ids))?;
            parameters.set(meta, index, parse_value(parameter, value)?);
        }
        Ok(())
    }
}

/// Fails if the settings, the initial values or a command are invalid after an override.
pub(crate) fn validate(scenario: &Scenario) -> Result<(), CliError> {
    let requirement = || scenario.validation_error().map(ErrorDetail::unmet_requirement);
    let problem = scenario.initial_state_error().or_else(requirement);
    problem.map_or(Ok(()), |problem| Err(CliError::from_problem(&problem, "")))
}

fn parse_value(parameter: &Parameter, value: &str) -> Result<u32, CliError> {
    let (min, max) = parameter.range.clone().into_inner();
    let choices: Vec<_> = parameter.choices.iter().map(|choice| choice.id).collect();
    let choice = choices.iter().zip(min..).find(|(id, _)| **id == value);
    let number = choice.map(|(_, number)| number).or_else(|| value.parse().ok());
    number.filter(|number| parameter.range.contains(number)).ok_or_else(|| {
        CliError::invalid_value(parameter.id, value).help(if choices.is_empty() {
            tr!(language(), "use an integer from {min} to {max}")
        } else {
            suggest(value, &choices, language())
        })
    })
}

/// Formats a parameter value in the syntax of `--set`.
pub(crate) fn format_value(parameter: &Parameter, value: u32) -> String {
    let choice = parameter.choices.get(value.saturating_sub(*parameter.range.start()) as usize);
    choice.map_or_else(|| value.to_string(), |choice| choice.id.to_owned())
}

/// Formats each non-default parameter and initial value as `id=value`.
pub(crate) fn changed_parameters(
    protocol: &dyn AnyProtocol,
    parameters: &Parameters,
) -> Vec<String> {
    let meta = protocol.meta();
    let initial = protocol.initial_values().iter().enumerate().filter_map(|(index, input)| {
        let values = Some(parameters.initial.get(index)).filter(|it| !it.is_empty())?;
        Some(format!("{}={}", input.id, input.format_by_node(values, ',')))
    });
    let values = meta.parameters.iter().enumerate().map(|(index, it)| (it, parameters.get(index)));
    let changed = values.filter(|(parameter, value)| parameter.default != *value);
    changed
        .map(|(it, value)| format!("{}={}", it.id, format_value(it, value)))
        .chain(initial)
        .collect()
}

/// Describes all non-default settings, including protocol parameters and network, disk and workload
/// settings.
pub(crate) fn changed_settings(setup: &Setup) -> Vec<String> {
    let describe = |setup: &Setup| {
        let range = |(min, max): (Tick, Tick)| {
            let [min, max] = [min, max].map(format_duration);
            if min == max { min } else { format!("{min}–{max}") }
        };
        let percentage = |ratio| Argument::Percentage(ratio).render(language());
        let Setup { network, timer_accuracy, .. } = setup;
        [
            tr!(language(), "message delay {range}", range = range(network.delay)),
            tr!(language(), "message loss {share}", share = percentage(network.loss)),
            tr!(language(), "message duplication {share}", share = percentage(network.duplication)),
            tr!(language(), "{share} of messages are slow", share = percentage(network.tail)),
            tr!(
                language(),
                "{name} transport",
                name = quorate_scenario::transport_name(network.transport)
            ),
            if network.fifo { phrase!("FIFO links") } else { phrase!("message reordering") }
                .as_str(language())
                .to_owned(),
            tr!(language(), "disk latency {range}", range = range(setup.disk)),
            match setup.workload {
                0 => tr!(language(), "no background requests").to_owned(),
                interval => tr!(
                    language(),
                    "a request every {interval}",
                    interval = format_duration(interval)
                ),
            },
            tr!(language(), "{count} key" | "{count} keys", count = setup.keys),
            tr!(
                language(),
                "timer granularity {span}",
                span = format_duration(timer_accuracy.granularity)
            ),
            tr!(language(), "timer jitter {span}", span = format_duration(timer_accuracy.jitter)),
            if setup.is_manual {
                tr!(language(), "manual delivery").to_owned()
            } else {
                String::new()
            },
        ]
    };
    let pairs = describe(setup).into_iter().zip(describe(&Setup::new(setup.protocol, setup.seed)));
    let mut changed = changed_parameters(setup.protocol, &setup.parameters);
    changed
        .extend(pairs.filter(|(current, default)| current != default).map(|(current, _)| current));
    changed
}

pub(crate) fn enabled_bugs(meta: &'static Meta, bugs: Bugs) -> impl Iterator<Item = &'static Bug> {
    meta.bugs.iter().enumerate().filter(move |(index, _)| bugs.contains(*index)).map(|(_, bug)| bug)
}

/// Prints a bold title, followed by details such as the cluster size.
pub(crate) fn print_heading(title: &str, details: &[String], out: &mut Out) {
    let title = Line::default().wrap().styled(style::HEADING, title);
    out.print(&details.iter().fold(title, |line, detail| line.plain(" · ").plain(detail)));
}

/// Prints the changed settings and the enabled bugs, if there are any.
pub(crate) fn print_changes(meta: &'static Meta, settings: &[String], bugs: Bugs, out: &mut Out) {
    let language = language();
    if !settings.is_empty() {
        let label = Line::labeled(style::DIM, tr!(language, "settings"), TEXT_COLUMN);
        out.print(&label.wrap().plain(&settings.join(tr!(language, ", " as clause))));
    }
    for bug in enabled_bugs(meta, bugs) {
        let label =
            Line::labeled(style::WARNING, &tr!(language, "bug {id}", id = bug.id), TEXT_COLUMN);
        out.print(&label.wrap().plain(bug.description.as_str(language)));
    }
}
