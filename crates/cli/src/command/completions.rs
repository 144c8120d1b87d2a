//! `quorate completions`: generates shell completion scripts.

use clap::builder::PossibleValuesParser;
use clap::{Args, Command};
use clap_complete::{Shell, generate};
use quorate_core::tr;

use super::{CommandLine, GlobalOptions, Out};
use crate::language::language;
use crate::{CliError, Status, help, input};

#[derive(Args)]
pub(super) struct Options {
    #[arg(help = tr!(language(), "Target shell"))]
    shell: Shell,
}

pub(super) fn completions(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if globals.json {
        return Err(CliError::conflict("--json", "completions"));
    }
    let names = input::example_names();
    let mut command = help::command::<CommandLine>();
    let scenario_commands =
        command.get_subcommands().filter(|it| it.get_positionals().any(help::is_scenario));
    let scenario_commands: Vec<String> =
        scenario_commands.map(|it| it.get_name().to_owned()).collect();
    for subcommand in &scenario_commands {
        command = command.mut_subcommand(subcommand, |it| with_values(it, &names));
    }
    let subjects = super::list::subjects();
    command = command.mut_subcommand("list", |it| with_values(it, &subjects));
    let mut script = Vec::new();
    generate(options.shell, &mut command, "quorate", &mut script);
    let script = String::from_utf8_lossy(&script).into_owned();
    let script = scenario_commands
        .iter()
        .fold(script, |script, subcommand| add_values(options.shell, script, subcommand, &names));
    out.text(&add_values(options.shell, script, "list", &subjects));
    Ok(Status::Success)
}

/// Declares the possible values of a command's positional argument. They are used only for
/// completion, not for parsing.
fn with_values(command: Command, values: &[String]) -> Command {
    command.mut_args(|argument| {
        let parser = PossibleValuesParser::new(values.iter().cloned());
        if argument.is_positional() { argument.value_parser(parser) } else { argument }
    })
}

/// Adds completions for positional arguments to the generated script. This step is needed because
/// `clap_complete` supports such completions only for Bash and zsh, and its zsh version would
/// disable file name completion.
fn add_values(shell: Shell, script: String, command: &str, values: &[String]) -> String {
    let list = values.join(" ");
    let insert = |anchor: String, line: &dyn Fn(&String) -> String| {
        script.replacen(
            &anchor,
            &(anchor.clone() + values.iter().map(line).collect::<String>().as_str()),
            1,
        )
    };
    match shell {
        Shell::Zsh if command != "list" => script.replace(
            &format!(":({list})'"),
            &format!(":{{_alternative \"examples:example:({list})\" files:file:_files}}'"),
        ),
        Shell::Fish => {
            let condition = format!("__fish_quorate_using_subcommand {command}");
            format!("{script}complete -c quorate -n '{condition}' -a '{list}'\n")
        }
        Shell::Elvish => insert(format!("&'quorate;{command}'= {{\n"), &|value| {
            format!("            cand {value} ''\n")
        }),
        Shell::PowerShell => insert(format!("'quorate;{command}' {{\n"), &|value| {
            format!("            [CompletionResult]::new('{value}')\n")
        }),
        _ => script,
    }
}
