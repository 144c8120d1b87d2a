//! Checks the CLI manual against the actual output. To regenerate the manual, run:
//!
//! ```text
//! UPDATE_EXPECT=1 cargo test -p quorate-cli manual::
//! ```
//!
//! If an `sh` block is followed by a `text` or `json` block, the test runs the `sh` block in a
//! shell and compares the output with the block that follows.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::thread;

use quorate_core::Language;
use quorate_experiment::EXPERIMENTS;
use quorate_protocol_harness::manual::{
    assert_up_to_date, code_blocks, first_column, read, replace_section,
};
use serde_json::Value;

const PAGE: &str = "command.md";
const REFERENCE: &str = "reference/cli.md";

/// The pages with CLI examples, and the locale in which to run them.
const PAGES: [(&str, &str); 11] = [
    ("../README.md", "C.UTF-8"),
    (PAGE, "C.UTF-8"),
    (REFERENCE, "C.UTF-8"),
    ("teaching.md", "C.UTF-8"),
    ("assignments.md", "C.UTF-8"),
    ("deployments.md", "C.UTF-8"),
    ("measurements.md", "C.UTF-8"),
    ("zh-CN/README.md", "zh_CN.UTF-8"),
    ("zh-CN/teaching.md", "zh_CN.UTF-8"),
    ("zh-CN/assignments.md", "zh_CN.UTF-8"),
    ("zh-CN/deployments.md", "zh_CN.UTF-8"),
];

/// Git for Windows includes a shell, but does not add it to the `PATH`.
fn shell_program() -> PathBuf {
    if !cfg!(windows) {
        return "sh".into();
    }
    // Git prints `ROOT/mingw64/libexec/git-core`.
    let git = Command::new("git").arg("--exec-path").output().expect("Git is installed");
    let directory = PathBuf::from(String::from_utf8_lossy(&git.stdout).trim());
    let mut shells = directory.ancestors().map(|it| it.join("bin/sh.exe"));
    shells.find(|it| it.is_file()).unwrap_or_else(|| "sh".into())
}

/// Runs a shell script in which `quorate` invokes the binary under test. Each test has its own
/// working directory.
fn run(script: &str, locale: &str) -> Output {
    let test = thread::current().name().unwrap_or_default().replace("::", "-");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    fs::create_dir_all(&folder).expect("a folder");
    let mut shell = Command::new(shell_program());
    // Bash warns about a locale that is not installed, even in an assignment before a command.
    let function = format!("quorate() {{ env LC_ALL={locale} \"$QUORATE\" \"$@\"; }}");
    shell.args(["-c", &format!("{function}\n{script}")]);
    shell.env("QUORATE", env!("CARGO_BIN_EXE_quorate")).env("LC_ALL", "C");
    shell.env("COLUMNS", "100").env_remove("CLICOLOR_FORCE").env_remove("QUORATE_BASE_URL");
    shell.current_dir(folder).output().expect("a shell")
}

fn run_and_capture(script: &str, locale: &str) -> String {
    let output = run(script, locale);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(stderr.is_empty(), "{script}\n{stderr}");
    let text = String::from_utf8(output.stdout).expect("valid UTF-8");
    // The source hash changes with every edit, so replace it with a fixed value.
    normalize_seconds(text.trim_end()).replace(env!("QUORATE_SOURCE_HASH"), "5f0c2a7e91b3d846")
}

/// Replaces elapsed times, which differ from run to run, with a fixed value.
fn normalize_seconds(text: &str) -> String {
    let mut parts = text.split("\"seconds\":");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        let rest = part.trim_start_matches(|character: char| {
            character.is_ascii_digit() || ".e-".contains(character)
        });
        text + "\"seconds\":0.1" + rest
    })
}

/// Returns the page with every output block regenerated.
fn regenerate_outputs(page: &str, locale: &str) -> String {
    let mut parts: Vec<String> = page.split("\n```").map(str::to_owned).collect();
    // Prose and code blocks alternate, and each code block starts with its language tag.
    for index in (1..parts.len().saturating_sub(2)).step_by(2) {
        let (script, between, result) = (&parts[index], &parts[index + 1], &parts[index + 2]);
        let kind = result.lines().next().unwrap_or_default().to_owned();
        if let Some(script) = script.strip_prefix("sh\n")
            && between.trim().is_empty()
            && ["text", "json"].contains(&kind.as_str())
        {
            parts[index + 2] = format!("{kind}\n{}", run_and_capture(script, locale));
        }
    }
    parts.join("\n```")
}

/// Builds a Markdown table from the given help sections. Returns an empty string if there are none.
fn table(help: &str, header: &str, titles: &[&str]) -> String {
    let mut rows = String::new();
    for (name, about) in titles.iter().flat_map(|title| section(help, title)) {
        // The default thread count depends on the machine.
        let about = match about.split_once(" [default") {
            Some((about, _)) if name.contains("--jobs") => about,
            _ => &about,
        };
        let [name, about] = [&name, about].map(|text| text.replace('|', "\\|"));
        rows += &format!("| `{name}` | {about} |\n");
    }
    if rows.is_empty() { rows } else { format!("| {header} | Meaning |\n|---|---|\n{rows}\n") }
}

fn exit_statuses(help: &str) -> String {
    table(help, "Exit status", &["Exit status"])
}

/// Builds a table of the experiments and their output columns.
fn experiments() -> String {
    let mut table = "| Name | Measures | Source | Row keys |\n|---|---|---|---|\n".to_owned();
    for experiment in EXPERIMENTS {
        let keys: Vec<String> =
            experiment.columns.iter().map(|column| format!("`{}`", column.id)).collect();
        let (title, keys) = (experiment.title.as_str(Language::English), keys.join(" "));
        table += &format!("| `{}` | {title} | {} | {keys} |\n", experiment.id, experiment.source);
    }
    table
}

/// Converts the global options and the help of every command to Markdown.
fn commands() -> String {
    let overview = run_and_capture("quorate help", "C.UTF-8");
    let mut text = "## Global options\n\n".to_owned();
    text += &table(&overview, "Option", &["Global options"]);
    for (command, about) in section(&overview, "Commands") {
        if command == "help" {
            continue;
        }
        let help = run_and_capture(&format!("quorate help {command}"), "C.UTF-8");
        let examples: Vec<_> = section_lines(&help, "Examples").map(str::trim_start).collect();
        text += &format!("## {command}\n\n{about}.\n\n```sh\n{}\n```\n\n", examples.join("\n"));
        text += &table(&help, "Argument", &["Arguments", "Options"]);
        text += &exit_statuses(&help);
    }
    text
}

fn section_lines<'a>(help: &'a str, title: &str) -> impl Iterator<Item = &'a str> {
    let heading = format!("{title}:");
    let lines = help.lines().skip_while(move |line| *line != heading).skip(1);
    lines.take_while(|line| !line.is_empty())
}

/// Parses a help section into names and descriptions.
fn section(help: &str, title: &str) -> Vec<(String, String)> {
    let mut entries: Vec<(String, String)> = Vec::new();
    for line in section_lines(help, title) {
        let text = line.trim_start();
        let starts_entry = line.len() - text.len() <= 6;
        match (starts_entry, entries.last_mut()) {
            (true, _) | (_, None) => {
                let (name, about) = text.split_once("  ").unwrap_or((text, ""));
                entries.push((name.to_owned(), about.trim_start().to_owned()));
            }
            (false, Some((_, about))) => {
                about.push_str(if about.is_empty() { "" } else { " " });
                about.push_str(text);
            }
        }
    }
    entries
}

#[test]
fn manual_matches_cli_output() {
    let statuses = exit_statuses(&run_and_capture("quorate help", "C.UTF-8"));
    for (name, locale) in PAGES {
        assert_up_to_date(name, |page| {
            let page = regenerate_outputs(page, locale);
            if name == PAGE { replace_section(&page, "statuses", &statuses) } else { page }
        });
    }
}

#[test]
fn option_reference_matches_help() {
    assert_up_to_date("reference/cli-options.md", |page| {
        let page = replace_section(page, "commands", &commands());
        replace_section(&page, "experiments", &experiments())
    });
}

#[test]
fn manual_has_a_section_for_every_command() {
    let page = read(PAGE);
    let headings = page.lines().filter_map(|line| line.strip_prefix("## "));
    let names: Vec<_> = headings.flat_map(|heading| heading.split(", ")).collect();
    for (command, _) in section(&run_and_capture("quorate help", "C.UTF-8"), "Commands") {
        assert!(command == "help" || names.contains(&command.as_str()), "{command} has no section");
    }
}

/// Collects the dotted path of every key in a value, such as `first_break.link`.
fn keys(value: &Value, prefix: &str, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(object) => {
            for (key, value) in object {
                let name = if prefix.is_empty() { key.clone() } else { format!("{prefix}.{key}") };
                keys(value, &name, found);
                found.insert(name);
            }
        }
        Value::Array(values) => values.iter().for_each(|value| keys(value, prefix, found)),
        _ => {}
    }
}

/// Every key in a command's JSON examples must appear in that command's key table. Documenting a
/// key also covers its nested keys. A row may list several keys, separated by commas.
#[test]
fn manual_documents_every_json_key() {
    let page = read(REFERENCE);
    let mut tables = 0;
    for section in page.split("\n## ").filter(|section| section.contains("<!-- keys -->")) {
        let mut shown = BTreeSet::new();
        for script in code_blocks(section, "sh") {
            // The manual truncates long output with `cut`, so drop that part of the pipeline.
            let text =
                run_and_capture(script.split(" | cut").next().unwrap_or_default(), "C.UTF-8");
            if script.contains("--json") {
                keys(&serde_json::from_str(&text).expect("an object"), "", &mut shown);
            }
        }
        let rows = first_column(section, "keys");
        let documented: Vec<String> =
            rows.iter().flat_map(|row| row.split(", ")).map(str::to_owned).collect();
        let name = section.lines().next().unwrap_or_default();
        for key in &documented {
            assert!(shown.contains(key), "{name}: there is no key {key} in {shown:?}");
        }
        for key in shown {
            let is_within =
                |one: &str, other: &str| format!("{one}.").starts_with(&format!("{other}."));
            let is_documented =
                |documented: &String| is_within(&key, documented) || is_within(documented, &key);
            assert!(documented.iter().any(is_documented), "{name}: {key} is not documented");
        }
        tables += 1;
    }
    assert!(tables > 5, "only {tables} tables of keys were found");
}
