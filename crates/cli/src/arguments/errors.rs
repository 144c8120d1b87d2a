//! Converts clap errors into localized errors that suggest a fix.

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command};
use quorate_scenario::{did_you_mean, similar, suggest};

use super::language;
use crate::messages::format_phrase;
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
    let detail = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let (argument, value) = (detail(ContextKind::InvalidArg), detail(ContextKind::InvalidValue));
    let name = argument_name(&argument);
    let definition =
        command.get_arguments().find(|definition| argument_name(&definition.to_string()) == name);
    let describe_valid_values = |value| {
        definition.map(|definition| describe_valid_values(definition, value)).unwrap_or_default()
    };
    let see_help = format_phrase(&SEE_HELP, [command.get_bin_name().unwrap_or("quorate")]);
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
            let error = CliError::with(&UNKNOWN_OPTION, [&argument]);
            match similar(&argument, &options).as_slice() {
                [] => error.help(see_help),
                options => error.help(did_you_mean(options, language())),
            }
        }
        ErrorKind::UnknownArgument => {
            let takes_scenario = command.get_positionals().any(help::is_scenario);
            let help = if takes_scenario { format_phrase(&QUOTE_SCENARIO, []) } else { see_help };
            CliError::with(&UNEXPECTED_ARGUMENT, [&argument]).help(help)
        }
        ErrorKind::MissingRequiredArgument => {
            CliError::with(&MISSING_ARGUMENT, [name]).help(describe_valid_values("")).help(see_help)
        }
        ErrorKind::InvalidValue if value.is_empty() => {
            CliError::with(&NEEDS_VALUE, [name]).help(describe_valid_values(""))
        }
        ErrorKind::InvalidValue => {
            CliError::invalid_value(name, &value).help(describe_valid_values(&value))
        }
        ErrorKind::ValueValidation => {
            let help = std::error::Error::source(error).map(ToString::to_string);
            CliError::invalid_value(name, &value).help(help.unwrap_or(see_help))
        }
        ErrorKind::TooManyValues => CliError::with(&TAKES_NO_VALUE, [name]),
        ErrorKind::ArgumentConflict => {
            CliError::conflict(name, argument_name(&detail(ContextKind::PriorArg)))
        }
        ErrorKind::InvalidUtf8 => CliError::with(&NOT_UTF_8, []),
        _ => {
            let text = error.render().to_string();
            let line = text.lines().next().unwrap_or_default();
            CliError::new(line.trim_start_matches("error: ")).help(see_help)
        }
    }
}

fn unknown_subcommand(name: &str, parent: &Command) -> CliError {
    let names: Vec<&str> = parent.get_subcommands().map(Command::get_name).collect();
    let noun = if parent.get_subcommand_value_name().is_some() { &EXPERIMENT } else { &COMMAND };
    let noun = noun.as_str(language());
    let is_scenario =
        quorate_catalog::example(name).is_some() || quorate_catalog::find(name).is_some();
    let mut synonyms = SYNONYMS.iter().filter(|(_, command)| names.contains(command));
    let help = match synonyms.find(|(words, _)| words.split(' ').any(|word| word == name)) {
        Some((_, command)) => did_you_mean(&[command], language()),
        None if is_scenario && names.contains(&"run") => {
            did_you_mean(&[&format!("quorate run {name}")], language())
        }
        None => suggest(name, &names, language()),
    };
    match name {
        "" => CliError::with(&MISSING_SUBCOMMAND, [noun]),
        _ => CliError::with(&crate::messages::UNKNOWN_NAME, [noun, name]),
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
        argument.get_help().map(ToString::to_string).unwrap_or_default()
    } else {
        let protocol = quorate_catalog::protocol_of_system(value).filter(|id| values.contains(id));
        suggest(protocol.unwrap_or(value), &values, language())
    }
}

quorate_core::phrases! {
    COMMAND = "command", "命令";
    EXPERIMENT = "experiment", "实验";
    MISSING_SUBCOMMAND(noun) = "missing {noun}", "缺少{noun}";
    MISSING_ARGUMENT(name) = "missing {name}", "缺少 {name}";
    UNKNOWN_OPTION(option) = "unknown option “{option}”", "未知的选项“{option}”";
    UNEXPECTED_ARGUMENT(argument) = "unexpected argument “{argument}”", "多余的参数“{argument}”";
    NEEDS_VALUE(option) = "{option} needs a value", "{option} 需要指定一个值";
    TAKES_NO_VALUE(option) = "{option} does not take a value", "{option} 不接受参数值";
    NOT_UTF_8 = "an argument is not valid UTF-8", "参数不是有效的 UTF-8 文本";
    SEE_HELP(command) =
        "run “{command} --help” for usage and examples", "用法和示例见“{command} --help”";
    QUOTE_SCENARIO =
        "pass one scenario, and put it in quotes if it contains spaces",
        "只能传入一个场景；含有空格时请加上引号";
}
