//! Converts clap errors into localized errors that suggest a fix.

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command};
use quorate_core::{phrase, tr};
use quorate_scenario::{did_you_mean, similar, suggest};

use crate::error::abbreviate;
use crate::language::language;
use crate::{CliError, help};

/// Command names that users are likely to guess, each paired with the command to suggest.
const SYNONYMS: [(&str, &str); 7] = [
    ("simulate sim replay start", "run"),
    ("test fuzz", "sweep"),
    ("shrink minimize find", "hunt"),
    ("model-check modelcheck mc verify", "explore"),
    ("ls show info describe protocols examples", "list"),
    ("play tutorial", "story"),
    ("bench benchmark", "experiment"),
];

/// Converts an argument parsing error for `command` into a [`CliError`].
pub(super) fn convert(error: &clap::Error, command: &Command) -> CliError {
    let detail = |kind| error.get(kind).map_or_default(ToString::to_string);
    let (argument, value) = (detail(ContextKind::InvalidArg), detail(ContextKind::InvalidValue));
    let name = argument_name(&argument);
    let definition =
        command.get_arguments().find(|definition| argument_name(&definition.to_string()) == name);
    let describe_valid_values =
        |value| definition.map_or_default(|definition| describe_valid_values(definition, value));
    let see_help = tr!(
        language(),
        "run “{command} --help” for usage and examples",
        command = command.get_bin_name().unwrap_or("quorate")
    );
    let (option, quoted) = (abbreviate(name), abbreviate(&argument));
    match error.kind() {
        ErrorKind::MissingSubcommand | ErrorKind::InvalidSubcommand => {
            let is_missing = error.kind() == ErrorKind::MissingSubcommand;
            let name = detail(ContextKind::InvalidSubcommand);
            unknown_subcommand(if is_missing { "" } else { &name }, command)
        }
        ErrorKind::UnknownArgument if argument.starts_with('-') => {
            let options = command.get_arguments().filter_map(Arg::get_long);
            let options: Vec<String> = options.map(|name| format!("--{name}")).collect();
            let options: Vec<&str> = options.iter().map(String::as_str).collect();
            let error =
                CliError::new(tr!(language(), "unknown option “{option}”", option = quoted));
            match similar(&argument, &options).as_slice() {
                [] => error.help(see_help),
                options => error.help(did_you_mean(options, language())),
            }
        }
        ErrorKind::UnknownArgument => {
            let takes_scenario = command.get_positionals().any(help::is_scenario);
            let help = if takes_scenario {
                tr!(language(), "pass one scenario, and put it in quotes if it contains spaces")
                    .to_owned()
            } else {
                see_help
            };
            CliError::new(tr!(language(), "unexpected argument “{argument}”", argument = quoted))
                .help(help)
        }
        ErrorKind::MissingRequiredArgument => {
            CliError::new(tr!(language(), "missing {name}", name = option))
                .help(describe_valid_values(""))
                .help(see_help)
        }
        ErrorKind::InvalidValue if value.is_empty() => {
            CliError::new(tr!(language(), "{option} needs a value")).help(describe_valid_values(""))
        }
        ErrorKind::InvalidValue => {
            CliError::invalid_value(name, &value).help(describe_valid_values(&value))
        }
        ErrorKind::ValueValidation => {
            let help = std::error::Error::source(error).map(ToString::to_string);
            CliError::invalid_value(name, &value).help(help.unwrap_or(see_help))
        }
        ErrorKind::TooManyValues => {
            CliError::new(tr!(language(), "{option} does not take a value"))
        }
        ErrorKind::ArgumentConflict => {
            CliError::conflict(name, argument_name(&detail(ContextKind::PriorArg)))
        }
        ErrorKind::InvalidUtf8 => CliError::new(tr!(language(), "an argument is not valid UTF-8")),
        _ => {
            let text = error.render().to_string();
            let line = text.lines().next().unwrap_or_default();
            CliError::new(line.trim_start_matches("error: ")).help(see_help)
        }
    }
}

fn unknown_subcommand(name: &str, parent: &Command) -> CliError {
    let names: Vec<&str> = parent.get_subcommands().map(Command::get_name).collect();
    let noun = if parent.get_subcommand_value_name().is_some() {
        phrase!("experiment")
    } else {
        phrase!("command")
    };
    let noun = noun.as_str(language());
    let is_scenario = quorate_catalog::example(name).is_some() || crate::protocols::exists(name);
    let mut synonyms = SYNONYMS.iter().filter(|(_, command)| names.contains(command));
    let help = match synonyms.find(|(words, _)| words.split(' ').any(|word| word == name)) {
        Some((_, command)) => did_you_mean(&[command], language()),
        None if is_scenario && names.contains(&"run") => {
            did_you_mean(&[&format!("quorate run {name}")], language())
        }
        None => suggest(name, &names, language()),
    };
    match name {
        "" => CliError::new(tr!(language(), "missing {noun}", noun = abbreviate(noun))),
        _ => CliError::new(tr!(
            language(),
            "unknown {noun} “{name}”",
            noun = abbreviate(noun),
            name = abbreviate(name)
        )),
    }
    .help(help)
}

/// Strips the usage syntax from an argument name. For example, `--until <T>` becomes `--until`, and
/// `<SCENARIO>` becomes `SCENARIO`.
fn argument_name(argument: &str) -> &str {
    let first = argument.split_whitespace().next().unwrap_or_default();
    first.trim_matches(['<', '>', '[', ']', '.', ','])
}

/// Describes the valid values of an argument. Suggests any values that resemble `value`.
fn describe_valid_values(argument: &Arg, value: &str) -> String {
    let values = argument.get_possible_values();
    let values: Vec<&str> = values.iter().map(clap::builder::PossibleValue::get_name).collect();
    if values.is_empty() {
        argument.get_help().map_or_default(ToString::to_string)
    } else {
        let protocol = quorate_catalog::protocol_of_system(value).filter(|id| values.contains(id));
        suggest(protocol.unwrap_or(value), &values, language())
    }
}
