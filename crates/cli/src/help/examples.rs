//! Usage examples for the help text and the man pages.

use quorate_catalog::{DEFAULT_LESSON, DEFAULT_PROTOCOL, exercises};
use quorate_core::{Phrase, phrase};
use quorate_experiment::EXPERIMENTS;
use quorate_guided_labs::LABS;

use crate::language::language;

/// Each entry consists of a subcommand name, the example's arguments, and its description.
/// Placeholders in braces are filled in from the catalog.
const EXAMPLES: &[(&str, &str, &Phrase<0>)] = &[
    ("", "list", phrase!("List the protocols")),
    ("", "run {example}", phrase!("Run a built-in example")),
    ("", "hunt {protocol} --bug {bug}", phrase!("Enable a bug and find a minimal counterexample")),
    (
        "list",
        "list {protocol}",
        phrase!("Show a protocol's settings, properties, bugs and examples"),
    ),
    ("list", "list incidents", phrase!("List the real-world failures that you can replay")),
    ("list", "list actions", phrase!("Show how to write a script")),
    ("run", "run {example}", phrase!("Run a built-in example and show its significant events")),
    (
        "run",
        "run '{protocol} n5 ~ 400 cut AB-CDE ~ 1500 heal ~ 3000 end'",
        phrase!("Partition a five-node cluster at 400 ms, then heal the partition"),
    ),
    (
        "run",
        "run {example} --seed 7 --bug {bug} --quiet",
        phrase!("Use another seed, enable a bug, and print only the result"),
    ),
    (
        "run",
        "run {example} --until 1s --verbose --hide heartbeat",
        phrase!("Show every event in the first second, except heartbeats"),
    ),
    ("compare", "compare west-cut-off", phrase!("Compare five protocols in a built-in scenario")),
    (
        "compare",
        "compare '{protocol} n5 c3 ~ 4s crash leader ~ 10s end' --seeds 0..100 --json",
        phrase!("Crash the leader, and report each protocol's ranges over 100 seeds"),
    ),
    (
        "compare",
        "compare leader-placement --markdown",
        phrase!("Vary the leader's region, and print the table as Markdown"),
    ),
    (
        "link",
        "link {example} --base-url https://example.org/quorate/",
        phrase!("Print a URL that opens a scenario in the web app"),
    ),
    (
        "link",
        "link homework.toml --base-url https://example.org/quorate/",
        phrase!("Print the student link for an assignment"),
    ),
    (
        "script",
        "script {example} > scenario.txt",
        phrase!("Save an example as a script that you can edit"),
    ),
    ("sweep", "sweep {protocol} --seeds 0..200", phrase!("Test 200 random fault schedules")),
    (
        "sweep",
        "sweep {protocol} --vary --shard 1/4 --json > shard-1.json",
        phrase!("Run the first of four shards, with random cluster sizes and settings"),
    ),
    ("merge", "merge shard-*.json", phrase!("Combine the reports of a sharded sweep")),
    (
        "explore",
        "explore model:two-phase",
        phrase!("Check every reachable state of a built-in model"),
    ),
    (
        "explore",
        "explore '{protocol} n2 c1' --crashes 1 --timers 1 --admin-commands 0",
        phrase!("Model-check a two-node cluster, with at most one crash on each path"),
    ),
    (
        "hunt",
        "hunt {protocol} --bug {bug}",
        phrase!("Enable a bug and find a minimal counterexample"),
    ),
    (
        "zoo",
        "zoo {protocol} --seeds 0..100 --max-states 1000",
        phrase!("Try to trigger each of a protocol's bugs with 100 seeds"),
    ),
    ("check", "check history.edn --model cas-register", phrase!("Check a Jepsen history")),
    (
        "check",
        "check history.csv --model register --start 0 --svg failure.svg",
        phrase!("Set the initial value, and draw a timeline of any violation"),
    ),
    (
        "check",
        "export {example} --format history | quorate check - --model kv",
        phrase!("Check the client history of a simulated run"),
    ),
    (
        "experiment",
        "experiment {experiment}",
        phrase!("Compare an experiment's results with published values"),
    ),
    (
        "experiment",
        "experiment {experiment} --seconds 10 --csv > results.csv",
        phrase!("Run for at most ten seconds and save the results"),
    ),
    ("templates", "templates", phrase!("List the protocol templates")),
    (
        "templates",
        "templates starter > protocol.rhai",
        phrase!("Save a template as the starting point for your own protocol"),
    ),
    ("story", "story {example}", phrase!("Show a lesson's steps and its takeaway")),
    ("story", "story --all --quiet", phrase!("Check that every step of every lesson is reached")),
    ("grade", "grade links.txt", phrase!("Grade the submissions in a file (one link per line)")),
    (
        "grade",
        "grade class.csv --exercise exercise/{exercise} --csv > grades.csv",
        phrase!("Grade one exercise for a whole class and save the results"),
    ),
    (
        "grade",
        "grade class.xlsx --assignment homework.toml --lms canvas --first-export > grades.csv",
        phrase!("Grade an assignment and save the grades for Canvas"),
    ),
    (
        "grade",
        "grade --lab {step} solution.rhai",
        phrase!("Test a solution against one step of a guided lab"),
    ),
    ("labs", "labs {step}", phrase!("Read the instructions for a lab step")),
    (
        "labs",
        "labs {step} --starter > solution.rhai",
        phrase!("Save the starter code for a lab step"),
    ),
    (
        "export",
        "export {example} --format svg --view diagram > run.svg",
        phrase!("Draw a space-time diagram"),
    ),
    (
        "export",
        "export {example} --format svg --step 1 > step.svg",
        phrase!("Draw a lesson's step with its highlights and text"),
    ),
    (
        "export",
        "export {example} --format ndjson > trace.ndjson",
        phrase!("Save the trace, one event per line"),
    ),
    (
        "completions",
        "completions bash > ~/.local/share/bash-completion/completions/quorate",
        phrase!("Install completions for Bash"),
    ),
    (
        "completions",
        "completions fish > ~/.config/fish/completions/quorate.fish",
        phrase!("Install completions for fish"),
    ),
    ("man", "man run | man -l -", phrase!("Read the man page of a command")),
    ("man", "man --output ~/.local/share/man/man1", phrase!("Install all man pages")),
];

/// Returns the description and command line of each usage example for a subcommand, such as `run`.
pub(crate) fn examples(path: &str) -> Vec<(&'static str, String)> {
    let (command, experiment) = match path.split_once(' ') {
        Some((command, experiment)) => (command, Some(experiment)),
        None => (path, EXPERIMENTS.first().map(|experiment| experiment.id)),
    };
    let meta = DEFAULT_PROTOCOL.meta();
    let substitutions = [
        ("{protocol}", meta.id),
        ("{example}", &format!("{}/{}", DEFAULT_LESSON.0, DEFAULT_LESSON.1)),
        ("{bug}", meta.bugs.first().map_or("", |bug| bug.id)),
        ("{experiment}", experiment.unwrap_or_default()),
        ("{step}", &format!("{}/1", LABS.first().map_or("", |lab| lab.id))),
        ("{exercise}", exercises().next().map_or("", |exercise| exercise.id)),
    ];
    let command_examples = EXAMPLES.iter().filter(|(owner, ..)| *owner == command);
    command_examples
        .map(|(_, arguments, description)| {
            let line = format!("quorate {arguments}");
            (
                description.as_str(language()),
                substitutions.iter().fold(line, |line, (key, name)| line.replace(key, name)),
            )
        })
        .collect()
}
