//! Tests of help, man pages and shell completions.

use std::process::Command;

use crate::common;
use crate::common::quorate;

fn successful_output(arguments: &[&str]) -> String {
    let output = quorate(arguments);
    assert_eq!(output.status.code(), Some(0), "{arguments:?}");
    String::from_utf8(output.stdout).expect("valid UTF-8")
}

/// The subcommand names listed in the help.
fn commands() -> Vec<String> {
    let help = successful_output(&["help"]);
    let lines = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let lines = lines.take_while(|line| !line.is_empty());
    let names = lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

#[test]
fn every_command_has_help_in_every_language() {
    let commands = commands();
    assert!(commands.iter().any(|name| name == "sweep") && commands.len() > 10, "{commands:?}");
    let experiments = ["experiment demers", "experiment raft-election"].map(str::to_owned);
    for command in commands.iter().filter(|name| *name != "help").chain(&experiments) {
        let mut arguments: Vec<&str> = command.split(' ').collect();
        arguments.push("--help");
        let english = successful_output(&arguments);
        assert!(english.contains(&format!("Usage: quorate {command}")), "{english}");
        assert!(english.is_ascii(), "{english}");
        arguments.extend(["--language", "zh-CN"]);
        let chinese = successful_output(&arguments);
        let (about, rest) = chinese.split_once('\n').expect("several lines");
        let options = rest.lines().filter(|line| line.trim_start().starts_with('-'));
        // The quick tier allows missing translations.
        for line in options.chain([about]).filter(|_| quorate_test_tiers::by_tier(false, true)) {
            assert!(!line.is_ascii(), "untranslated help for {command}: {line}");
        }
    }
    assert_eq!(successful_output(&["help", "sweep"]), successful_output(&["sweep", "--help"]));
}

#[test]
fn no_arguments_print_the_help() {
    let output = quorate(&[]);
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(common::stdout(&output), successful_output(&["--help"]));
}

#[test]
fn every_command_has_a_man_page_with_its_options_and_examples() {
    let directory = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("man");
    let _ = std::fs::remove_dir_all(&directory);
    successful_output(&["man", "--output", directory.to_str().expect("a Unicode path")]);
    let read = |name: &str| std::fs::read_to_string(directory.join(name)).expect(name);
    for command in commands().iter().filter(|name| *name != "help") {
        assert_eq!(read(&format!("quorate-{command}.1")), successful_output(&["man", command]));
    }
    assert_eq!(read("quorate.1"), successful_output(&["man"]));
    assert!(read("quorate-experiment-demers.1").contains("quorate experiment demers"));
    let page = read("quorate-run.1");
    assert!(page.contains(r"\-\-until") && page.contains(".SH EXAMPLES"), "{page}");
}

#[test]
fn shells_complete_commands_options_and_values() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = successful_output(&["completions", shell]);
        for word in ["sweep", "faults", "heavy", "connection-limit", "raft/partition"] {
            assert!(script.contains(word), "the {shell} completions lack {word}");
        }
    }
}

/// Runs the completion script in Bash.
#[cfg(unix)]
#[test]
fn bash_completions_work() {
    const COMPLETE: &str = r#"
        eval "$("$0" completions bash)"
        COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
        _quorate quorate "${@: -1}" "${@: -2:1}"
        echo "${COMPREPLY[@]}""#;
    let complete = |words: &[&str]| {
        let mut bash = Command::new("bash");
        bash.args(["--norc", "-c", COMPLETE, env!("CARGO_BIN_EXE_quorate"), "quorate"]);
        let output = bash.args(words).env("LC_ALL", "C.UTF-8").output().expect("Bash is installed");
        String::from_utf8_lossy(&output.stdout).trim_end().to_owned()
    };
    assert_eq!(complete(&["swe"]), "sweep");
    assert_eq!(complete(&["sweep", "--fau"]), "--faults");
    assert_eq!(complete(&["sweep", "--faults", "h"]), "heavy");
    assert_eq!(complete(&["run", "raft/parti"]), "raft/partition");
    assert_eq!(complete(&["list", "incid"]), "incidents");
}
