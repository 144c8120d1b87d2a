//! Localizes and prints the help that clap generates.

mod examples;

use std::fmt::Write;

use clap::builder::{StyledStr, Styles};
use clap::{Arg, Command, Parser};
use quorate_core::{phrase, tr};

use crate::language::language;
use crate::out::Out;
use crate::style::{self, HEADING, LITERAL, Line};

pub(crate) use examples::examples;

/// The maximum width of help text. This width is also used when writing to a file or pipe.
const COLUMNS_MAX: usize = 100;

/// Builds the clap command in the current language.
pub(crate) fn command<L: Parser>() -> Command {
    let styles = Styles::plain().header(HEADING).usage(HEADING).literal(LITERAL);
    let command = localize(L::command(), "").styles(styles).bin_name("quorate");
    let mut command =
        command.no_binary_name(true).args_override_self(true).arg_required_else_help(false);
    command.build();
    let about = tr!(language(), "Print help for a command");
    command.mut_subcommand("help", |help| help.about(about))
}

/// Prints help or version text. The text is wrapped here because clap cannot wrap Chinese.
pub(crate) fn print(help: &StyledStr, out: &mut Out) {
    let columns = out.columns().map_or(COLUMNS_MAX, |columns| columns.min(COLUMNS_MAX));
    for line in help.ansi().to_string().trim_end().lines() {
        out.print_within(&Line::from_help(line), Some(columns));
    }
}

/// True if the argument accepts an example name.
pub(crate) fn is_scenario(argument: &Arg) -> bool {
    let names = argument.get_value_names().unwrap_or_default();
    names.iter().any(|name| name.starts_with("SCENARIO") || name == "LESSON")
}

/// Recursively replaces clap's built-in English text with text in the current language. `path` is
/// the space-separated subcommand path.
fn localize(command: Command, path: &str) -> Command {
    let language = language();
    let usage = tr!(language, "Usage:");
    let is_root = path.is_empty();
    command
        .help_template(format!(
            "{{about}}\n\n{HEADING}{usage}{HEADING:#} {{usage}}\n\n{{all-args}}{{after-help}}"
        ))
        .subcommand_help_heading(tr!(language, "Commands"))
        .after_help(closing_sections(path))
        .term_width(0)
        .disable_help_flag(true)
        .disable_version_flag(true)
        .mut_args(|argument| annotate_argument(argument, is_root))
        .mut_subcommands(|command| {
            let path = format!("{path} {}", command.get_name());
            localize(command, path.trim_start())
        })
}

/// Assigns an argument to a help section, and appends its possible values and default to its
/// description.
fn annotate_argument(argument: Arg, is_global: bool) -> Arg {
    let language = language();
    let heading = match (argument.is_positional(), is_global) {
        (true, _) => phrase!("Arguments"),
        (false, true) => phrase!("Global options"),
        (false, false) => phrase!("Options"),
    };
    let argument = argument.help_heading(heading.as_str(language));
    if !argument.get_action().takes_values() {
        return argument;
    }
    let mut help = argument.get_help().map_or_default(ToString::to_string);
    let values = argument.get_possible_values();
    let values = values.iter().map(|value| value.get_name().to_owned());
    let defaults = argument.get_default_values().iter();
    let defaults = defaults.map(|value| value.to_string_lossy().into_owned());
    for (label, values) in [
        (phrase!("possible values: "), Vec::from_iter(values)),
        (phrase!("default: "), defaults.collect()),
    ] {
        if !values.is_empty() {
            let _ = write!(help, " [{}{}]", label.as_str(language), values.join(", "));
        }
    }
    argument.help(help).hide_possible_values(true).hide_default_value(true)
}

/// Builds the "Examples" and "Exit status" sections of a command's help.
fn closing_sections(path: &str) -> String {
    let mut text = format!("{HEADING}{}:{HEADING:#}\n", tr!(language(), "Examples"));
    for (purpose, line) in examples(path) {
        let dim = style::DIM;
        let _ = write!(text, "  {dim}# {purpose}{dim:#}\n  {LITERAL}{line}{LITERAL:#}\n");
    }
    let _ = writeln!(text, "\n{HEADING}{}:{HEADING:#}", tr!(language(), "Exit status"));
    for (code, meaning) in exit_statuses(path) {
        let _ = writeln!(text, "  {code:<3}  {meaning}");
    }
    text
}

/// The exit statuses of a command, and their meanings.
pub(crate) fn exit_statuses(path: &str) -> Vec<(u8, &'static str)> {
    let success = tr!(language(), "Success");
    let no_violation = tr!(language(), "Success; no property was violated");
    let violation = tr!(language(), "A property was violated");
    let limit_reached =
        tr!(language(), "Inconclusive: a check did not run or reached a resource limit");
    let [status_0, status_1, status_3] = match path.split(' ').next().unwrap_or_default() {
        "" | "run" => [no_violation, tr!(language(), "A check failed"), limit_reached],
        "sweep" | "merge" | "explore" => [no_violation, violation, limit_reached],
        "compare" => [
            tr!(language(), "No property was violated; there may be anomalies"),
            violation,
            tr!(language(), "Inconclusive: a role matched no node, or a limit was reached"),
        ],
        "hunt" => [
            "",
            tr!(language(), "A violation was found"),
            tr!(language(), "No violation was found"),
        ],
        "check" => [
            tr!(language(), "The history is linearizable"),
            tr!(language(), "The history is not linearizable"),
            tr!(language(), "The check was inconclusive"),
        ],
        "story" => [success, tr!(language(), "A lesson step was never reached"), ""],
        "grade" => [
            success,
            tr!(
                language(),
                "An exercise or lab did not pass; in a gradebook, a submission was rejected"
            ),
            limit_reached,
        ],
        "zoo" => [success, "", tr!(language(), "Randomized testing missed a bug")],
        "experiment" | "export" => [success, "", tr!(language(), "A resource limit was reached")],
        _ => [success, "", ""],
    };
    let mut statuses =
        vec![(0, status_0), (1, status_1), (2, tr!(language(), "Invalid input")), (3, status_3)];
    if path.is_empty() {
        statuses.extend([
            (74, tr!(language(), "Output could not be written (for example, the disk is full)")),
            (130, tr!(language(), "Interrupted; partial results are printed")),
        ]);
    }
    statuses.retain(|(_, meaning)| !meaning.is_empty());
    statuses
}
