//! Subcommand definitions and dispatch.

mod by_property;
mod check;
mod compare;
mod completions;
mod experiment;
mod explore;
mod export;
mod grade;
mod hunt;
mod labs;
mod link;
mod list;
mod man;
mod merge;
mod run;
mod script;
mod story;
mod sweep;
mod templates;
mod zoo;

use std::ffi::OsString;

use clap::{ArgAction, Parser, Subcommand};
use quorate_core::tr;

use crate::arguments::{GLOBAL_DISPLAY_ORDER, GlobalOptions, ParseOutcome, parse_arguments};
use crate::input::ScenarioSource;
use crate::language::language;
use crate::out::Out;
use crate::{CliError, Status};

/// The command line.
#[derive(Parser)]
#[
    command(
        name = "quorate",
        version,
        about = tr!(language(), "Simulate, test and model-check distributed protocols"),
    )
]
struct CommandLine {
    #[command(flatten)]
    common: GlobalOptions,
    #[arg(long, short = 'V', display_order = GLOBAL_DISPLAY_ORDER, action = ArgAction::Version,
        help = tr!(language(), "Print version"))]
    version: Option<bool>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    #[command(about = tr!(language(), "List protocols and examples, or describe one protocol"))]
    List(list::Options),
    #[command(about = tr!(language(), "Run a scenario and check its properties"))]
    Run(run::Options),
    #[
        command(
            about = tr!(language(), "Compare protocols by what their clients see in one scenario")
        )
    ]
    Compare(compare::Options),
    #[command(alias = "lesson",
        about = tr!(language(), "Play a lesson and show its steps"))]
    Story(story::Options),
    #[command(about = tr!(language(), "Test a protocol with random faults over a range of seeds"))]
    Sweep(sweep::Options),
    #[command(about = tr!(language(), "Merge the shard reports of a sweep"))]
    Merge(merge::Options),
    #[
        command(
            about = tr!(
                language(),
                "Find a violation by randomized testing and minimize the counterexample",
            )
        )
    ]
    Hunt(hunt::Options),
    #[command(about = tr!(language(), "Model-check a scenario or a built-in model"))]
    Explore(explore::Options),
    #[command(about = tr!(language(), "Measure how hard each injectable bug is to find"))]
    Zoo(zoo::Options),
    #[command(about = tr!(language(), "Check a history for linearizability"))]
    Check(check::Options),
    #[command(about = tr!(language(), "Reproduce a published experiment"))]
    Experiment(experiment::Options),
    #[command(about = tr!(language(), "Grade student submissions"))]
    Grade(grade::Options),
    #[
        command(
            about = tr!(
                language(),
                "List the guided labs, or print a step's instructions or starter code",
            )
        )
    ]
    Labs(labs::Options),
    #[command(about = tr!(language(), "Encode a scenario or an assignment as a shareable link"))]
    Link(ScenarioSource),
    #[command(about = tr!(language(), "Convert a scenario to a script"))]
    Script(script::Options),
    #[command(about = tr!(language(), "List the templates for custom protocols, or print one"))]
    Templates(templates::Options),
    #[command(about = tr!(language(), "Export a run as a trace, diagram or history"))]
    Export(export::Options),
    #[command(about = tr!(language(), "Generate a shell completion script"))]
    Completions(completions::Options),
    #[command(about = tr!(language(), "Generate man pages"))]
    Man(man::Options),
}

/// Parses the arguments and executes the subcommand.
pub(crate) fn execute(
    arguments: impl IntoIterator<Item = OsString>,
    out: &mut Out,
) -> Result<Status, CliError> {
    let CommandLine { common: mut globals, command, .. } = match parse_arguments(arguments, out)? {
        ParseOutcome::Command(line) => line,
        ParseOutcome::Done(status) => return Ok(status),
    };
    globals.read_environment()?;
    match command {
        Command::List(options) => list::list(&options, &globals, out),
        Command::Man(options) => man::man(&options, &globals, out),
        Command::Run(options) => run::run(&options, &globals, out),
        Command::Compare(options) => compare::compare(&options, &globals, out),
        Command::Link(source) => link::execute(&source, &globals, out),
        Command::Script(options) => script::execute(&options, &globals, out),
        Command::Sweep(options) => sweep::sweep(&options, &globals, out),
        Command::Merge(options) => merge::merge(&options, &globals, out),
        Command::Explore(options) => explore::explore(&options, &globals, out),
        Command::Hunt(options) => hunt::hunt(&options, &globals, out),
        Command::Zoo(options) => zoo::zoo(&options, &globals, out),
        Command::Check(options) => check::check(&options, &globals, out),
        Command::Experiment(options) => experiment::experiment(&options, &globals, out),
        Command::Story(options) => story::story(&options, &globals, out),
        Command::Grade(options) => grade::grade(&options, &globals, out),
        Command::Labs(options) => labs::labs(&options, &globals, out),
        Command::Export(options) => export::export(&options, &globals, out),
        Command::Templates(options) => templates::templates(&options, &globals, out),
        Command::Completions(options) => completions::completions(&options, &globals, out),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::help;

    /// Returns the arguments of each `quorate` invocation in a shell pipeline.
    fn invocations(line: &str) -> Vec<Vec<&str>> {
        let line = line.split(" > ").next().unwrap_or_default();
        let invocations = line.split(" | ").filter_map(|call| call.strip_prefix("quorate "));
        let arguments = |call| {
            let pieces = str::split(call, '\'').enumerate();
            let words = pieces
                .flat_map(|(index, piece)| piece.split(move |it| it == ' ' && index % 2 == 0));
            words.filter(|word| !word.is_empty()).collect()
        };
        invocations.map(arguments).collect()
    }

    #[test]
    fn every_command_has_examples_that_parse() {
        let command = help::command::<CommandLine>();
        let names = command.get_subcommands().map(clap::Command::get_name);
        for name in names.filter(|name| *name != "help").chain([""]) {
            let examples = help::examples(name);
            assert!(!examples.is_empty(), "{name} has no example");
            for arguments in examples.iter().flat_map(|(_, line)| invocations(line)) {
                let parsed = command.clone().try_get_matches_from(&arguments);
                assert!(parsed.is_ok(), "{arguments:?}: {parsed:?}");
            }
        }
    }
}
