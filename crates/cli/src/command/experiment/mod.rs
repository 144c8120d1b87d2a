//! `quorate experiment`: reproduces published measurements.

mod report;
mod trials;

use clap::builder::PossibleValuesParser;
use clap::error::ErrorKind;
use clap::{Arg, ArgAction, ArgMatches, Args, Command, FromArgMatches};
use quorate_core::{text, tr};
use quorate_experiment::{
    Domain, EXPERIMENTS, Experiment, ExperimentRun, Progress, Setting, SettingError,
};

use super::{GlobalOptions, Out};
use crate::arguments::number;
use crate::language::language;
use crate::out::warning;
use crate::parallel::Jobs;
use crate::{CliError, Status, interrupt};

use report::OutputFormat;

/// An experiment and its settings. Each experiment is a subcommand, with one option per setting.
pub(super) struct Options {
    experiment: &'static Experiment,
    /// Setting IDs and their values.
    setting_values: Vec<(&'static str, String)>,
    run_options: RunOptions,
}

/// Options shared by all experiments.
#[derive(Args)]
struct RunOptions {
    #[arg(long, help = tr!(language(), "Print CSV instead of a table"))]
    csv: bool,
    #[command(flatten)]
    jobs: Jobs,
    #[
        arg(
            long,
            value_name = "S",
            value_parser = number(1..=SECONDS_MAX),
            help = tr!(language(), "Stop after S seconds and print partial results"),
        )
    ]
    seconds: Option<u64>,
}

const SECONDS_MAX: u64 = 1_000_000;

impl Args for Options {
    fn augment_args(command: Command) -> Command {
        let experiments = EXPERIMENTS.iter().map(|experiment| {
            let command = Command::new(experiment.id);
            let command = command.args(experiment.settings.iter().map(setting_arg));
            RunOptions::augment_args(command).about(experiment.title.as_str(language()))
        });
        let command = command.subcommands(experiments).subcommand_required(true);
        command.subcommand_value_name("EXPERIMENT").disable_help_subcommand(true)
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

/// Builds the command-line option for a setting. Ranges are inclusive.
fn setting_arg(setting: &Setting) -> Arg {
    let setting_arg = Arg::new(setting.id).long(setting.id).value_name("VALUE");
    let setting_arg = setting_arg.help(setting.label.as_str(language()));
    let setting_arg = setting_arg.default_value(setting.domain.default_value().format());
    match &setting.domain {
        Domain::Choice(choices, _) => setting_arg
            .value_parser(PossibleValuesParser::new(choices.iter().map(|choice| choice.id))),
        Domain::Thousandths(..) => setting_arg.action(ArgAction::Append),
        _ => setting_arg,
    }
}

impl FromArgMatches for Options {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let setting_values = matches.subcommand();
        let setting_values = setting_values
            .and_then(|(id, sub_matches)| Some((quorate_experiment::find(id)?, sub_matches)));
        let (experiment, sub_matches) =
            setting_values.ok_or_else(|| clap::Error::new(ErrorKind::MissingSubcommand))?;
        let value = |setting: &Setting| {
            let values: Vec<_> = sub_matches.get_many::<String>(setting.id)?.cloned().collect();
            Some((setting.id, values.join(",")))
        };
        let setting_values = experiment.settings.iter().filter_map(value).collect();
        Ok(Self {
            experiment,
            setting_values,
            run_options: RunOptions::from_arg_matches(sub_matches)?,
        })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

pub(super) fn experiment(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let language = globals.language;
    let mut settings = options.experiment.defaults();
    let to_error = |SettingError { setting, expected, found }| {
        CliError::invalid_value(&format!("--{setting}"), &found).help(tr!(
            language,
            "use {valid}",
            valid = expected
        ))
    };
    for (id, value) in &options.setting_values {
        settings.set(id, value, language).map_err(to_error)?;
    }
    let format = match (globals.json, options.run_options.csv) {
        (true, true) => return Err(CliError::conflict("--csv", "--json")),
        (true, false) => OutputFormat::Json,
        (false, true) => OutputFormat::Csv,
        (false, false) => OutputFormat::Table,
    };
    interrupt::install_handler();
    let mut run = ExperimentRun::new(options.experiment, settings);
    if let Some(error) = run.plan().settings_error(language) {
        return Err(to_error(error));
    }
    trials::run_trials(&mut run, &options.run_options, globals, &mut |run, case, progress| {
        if format == OutputFormat::Csv {
            progress.print(out, |out| report::csv_row(run, case, out));
            out.flush();
        }
    });
    let status = status(run.progress(), globals);
    report::print_results(&run, format, globals, out);
    Ok(status)
}

/// Returns the exit status, and prints a warning if the experiment is incomplete.
fn status(progress: Progress, globals: &GlobalOptions) -> Status {
    let Progress { done, total, aborted, .. } = progress;
    if interrupt::is_requested() {
        return Status::Interrupted;
    }
    if progress.is_complete() {
        return Status::Success;
    }
    if done < total {
        let text = text!(
            "limit reached after {done}/{count} trial"
                | "limit reached after {done}/{count} trials",
            count = total,
        );
        warning(&globals.render(text));
    }
    if aborted > 0 {
        warning(&globals.render(text!(
            "{count} trial timed out" | "{count} trials timed out",
            count = aborted,
        )));
    }
    Status::Unknown
}
