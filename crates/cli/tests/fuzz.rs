//! Fuzzes command lines and sweep reports. A command must succeed or print a one-line error, and
//! must never panic.
//!
//! Every command starts with the interrupt flag set, so long-running work stops as soon as it polls
//! the flag. See `tests/fuzz/main.rs` in the repository root for how to fuzz for longer and where
//! to store failing inputs.

use std::cell::RefCell;
use std::ffi::OsString;
use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::rc::Rc;

use bolero::TypeGenerator;
use quorate_catalog::{PROTOCOLS, examples_of};
use quorate_cli::{CliError, Status};
use quorate_fuzz::check;
use serde_json::{Value, json};

#[test]
fn saved_lab_results_for_any_seed() {
    let [code, saved] =
        ["fuzzed.rhai", "fuzzed-results"].map(|it| format!("{}/{it}", env!("CARGO_TARGET_TMPDIR")));
    fs::write(&code, "fn broken(").expect("a writable file");
    check!(name = "saved_lab_results", inputs = 100).for_each(|bytes: &[u8]| {
        let content = [b"quorate lab results 1\n[\"", bytes].concat();
        fs::write(&saved, &content).expect("a writable file");
        let arguments = ["grade", &code, "--lab", "paxos/1", "--resume", &saved];
        assert!(execute(arguments.map(OsString::from).into()).0.is_ok());
        assert_eq!(fs::read(&saved).expect("the file"), content);
    });
}

// ---- Command lines

/// Treats each line of the fuzzer input as one argument.
#[test]
fn command_lines_for_any_seed() {
    check!(name = "command_lines", inputs = 1_000).for_each(|bytes: &[u8]| {
        check_command_line(bytes.split(|byte| *byte == b'\n').map(argument).collect());
    });
}

#[test]
fn structured_command_lines_for_any_seed() {
    let recipes =
        check!(name = "command_lines_recipes", inputs = 1_000).with_type::<StructuredCommand>();
    recipes.map(|recipe: StructuredCommand| recipe.arguments()).for_each(|arguments| {
        check_command_line(arguments.iter().map(OsString::from).collect());
    });
}

#[cfg(unix)]
fn argument(bytes: &[u8]) -> OsString {
    std::os::unix::ffi::OsStringExt::from_vec(bytes.to_vec())
}

#[cfg(not(unix))]
fn argument(bytes: &[u8]) -> OsString {
    String::from_utf8_lossy(bytes).into_owned().into()
}

fn check_command_line(arguments: Vec<OsString>) {
    // Skip commands that would block on standard input or write files.
    let writes = |it: &str| it.starts_with("--output") || it.starts_with("--resume");
    if arguments.iter().any(|it| it == "-" || writes(&it.to_string_lossy())) {
        return;
    }
    let json = arguments.iter().any(|argument| argument == "--json");
    let (result, text) = execute(arguments.clone());
    match result {
        Ok(_) => {
            let objects = text.lines().filter(|line| line.starts_with('{')).count();
            let requests_help =
                arguments.iter().any(|it| it == "--help" || it == "-h" || it == "help");
            let requests_version = arguments.iter().any(|it| it == "--version" || it == "-V");
            let expects_json = json && !requests_help && !requests_version;
            assert!(!expects_json || objects == 1, "{arguments:?} prints {text:?}");
        }
        Err(problem) => {
            check_error(&arguments, &problem);
            assert!(text.is_empty(), "{arguments:?} prints {text:?} before failing");
        }
    }
}

/// Asserts that an error message is a single line of reasonable length.
fn check_error(arguments: &[OsString], problem: &CliError) {
    let line = problem.to_string();
    assert!(!line.trim().is_empty(), "{arguments:?}");
    assert!(!line.contains(char::is_control), "{arguments:?}: {line:?}");
    let input_length: usize = arguments.iter().map(|argument| argument.len()).sum();
    assert!(line.chars().count() < 2_000 + input_length, "{arguments:?}: {line:?}");
}

/// Executes a command line with the interrupt flag already set.
fn execute(arguments: Vec<OsString>) -> (Result<Status, CliError>, String) {
    quorate_cli::interrupt();
    let out = SharedBuffer::default();
    let result = quorate_cli::execute(arguments, out.clone());
    let text = String::from_utf8(out.0.take()).expect("the output is UTF-8");
    (result, text)
}

#[derive(Clone, Default)]
struct SharedBuffer(Rc<RefCell<Vec<u8>>>);

impl Write for SharedBuffer {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.borrow_mut().extend(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// A structured command line with mostly valid options and values. Each integer field is an index
/// into a list of choices, taken modulo the length of the list.
#[derive(Clone, Debug, TypeGenerator)]
struct StructuredCommand {
    command: u8,
    positional: u16,
    #[generator(bolero::generator::produce::<Vec<OptionArgument>>().with().len(0_usize..6))]
    words: Vec<OptionArgument>,
    /// An optional malformed last argument.
    malformed: Option<u16>,
}

#[derive(Clone, Debug, TypeGenerator)]
struct OptionArgument {
    option: u8,
    value: u16,
    uses_equals_sign: bool,
}

impl StructuredCommand {
    fn arguments(&self) -> Vec<String> {
        let (command, positional, options) = pick(COMMANDS, u16::from(self.command));
        let mut arguments = vec![command.to_owned()];
        if !positional.is_empty() {
            arguments.push(pick(&values(positional), self.positional));
        }
        for word in &self.words {
            let (option, kind) = pick(options, u16::from(word.option));
            match (kind, word.uses_equals_sign) {
                ("", _) => arguments.push(option.to_owned()),
                (kind, true) => {
                    arguments.push(format!("{option}={}", pick(&values(kind), word.value)));
                }
                (kind, false) => {
                    arguments.extend([option.to_owned(), pick(&values(kind), word.value)]);
                }
            }
        }
        arguments.extend(
            self.malformed
                .filter(|malformed| malformed % 3 == 0)
                .map(|malformed| pick(MALFORMED_ARGUMENTS, malformed).to_owned()),
        );
        arguments
    }
}

fn pick<T: Clone>(items: &[T], number: u16) -> T {
    items[usize::from(number) % items.len()].clone()
}

/// Valid and invalid values of the given kind.
fn values(kind: &str) -> Vec<String> {
    let mut values: Vec<String> = VALUES_BY_KIND
        .iter()
        .filter(|(known, _)| *known == kind)
        .flat_map(|(_, words)| words.split_whitespace().map(str::to_owned))
        .collect();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        match kind {
            "protocol" => values.push(meta.id.to_owned()),
            "bug" => values.extend(meta.bugs.iter().map(|bug| bug.id.to_owned())),
            "scenario" => {
                let examples = examples_of(meta.id);
                values.extend(examples.map(|example| format!("{}/{}", meta.id, example.id)));
                values.push(format!("1.{}.n3~900.end", meta.id));
            }
            "setting" => {
                for parameter in meta.parameters {
                    let (min, max) = parameter.range.clone().into_inner();
                    values.extend([min, max].map(|value| format!("{}={value}", parameter.id)));
                    let choices = parameter.choices.iter();
                    values.extend(choices.map(|choice| format!("{}={}", parameter.id, choice.id)));
                }
            }
            _ => {}
        }
    }
    values
}

/// A list of option names, each paired with the kind of value that it accepts. The kind is empty
/// for a flag.
type Options = &'static [(&'static str, &'static str)];

/// Each subcommand, the kind of its positional argument, and its options.
const COMMANDS: &[(&str, &str, Options)] = &[
    ("list", "protocol", &[("--json", ""), ("--language", "language")]),
    ("man", "", &[("--json", ""), ("--language", "language")]),
    ("list", "", &[("--json", ""), ("--language", "language")]),
    ("run", "scenario", RUN),
    ("run", "scenario", RUN),
    ("link", "scenario", &[("--json", ""), ("--language", "language")]),
    ("script", "scenario", &[("--json", ""), ("--language", "language")]),
    ("sweep", "protocol", SWEEP),
    ("sweep", "protocol", SWEEP),
    ("hunt", "protocol", SWEEP),
    ("explore", "scenario", EXPLORE),
    ("explore", "model", EXPLORE),
    ("check", "file", &[("--json", ""), ("--model", "kind"), ("--format", "history")]),
    ("experiment", "experiment", EXPERIMENT),
    ("experiment", "experiment", EXPERIMENT),
    ("export", "scenario", EXPORT),
    ("export", "scenario", EXPORT),
    ("story", "scenario", &[("--json", ""), ("--all", ""), ("--language", "language")]),
    ("merge", "file", &[("--json", ""), ("--language", "language")]),
    ("grade", "file", &[("--json", ""), ("--csv", ""), ("--exercise", "scenario")]),
    ("completions", "shell", &[("--json", ""), ("--language", "language")]),
    ("help", "", &[("--json", ""), ("-h", ""), ("--version", "")]),
];

const RUN: Options = &[
    ("--quiet", ""),
    ("--verbose", ""),
    ("--seed", "count"),
    ("--set", "setting"),
    ("--json", ""),
    ("--until", "time"),
    ("--bug", "bug"),
    ("--format", "format"),
    ("--language", "language"),
];

const SWEEP: Options = &[
    ("--json", ""),
    ("--nodes", "count"),
    ("--set", "setting"),
    ("--seeds", "range"),
    ("--faults", "faults"),
    ("--bug", "bug"),
    ("--jobs", "count"),
    ("--shard", "shard"),
];

const EXPLORE: Options = &[
    ("--json", ""),
    ("--set", "setting"),
    ("--depth", "count"),
    ("--max-states", "count"),
    ("--crashes", "count"),
    ("--losses", "count"),
    ("--duplicates", "count"),
    ("--search", "search"),
    ("--symmetry", ""),
];

const EXPERIMENT: Options = &[
    ("--json", ""),
    ("--csv", ""),
    ("--jobs", "count"),
    ("--seconds", "count"),
    ("--variant", "variant"),
    ("--k", "range"),
    ("--sites", "count"),
    ("--runs", "count"),
    ("--connection-limit", "count"),
    ("--hunt", "count"),
    ("--trials", "count"),
    ("--ranges", "range"),
    ("--mode", "variant"),
    ("--n", "count"),
    ("--r", "count"),
    ("--w", "count"),
    ("--t", "time"),
    ("--nodes", "count"),
    ("--loss", "count"),
];

const EXPORT: Options = &[
    ("--format", "format"),
    ("--format", "format"),
    ("--format", "format"),
    ("--picture", "picture"),
    ("--language", "language"),
];

/// Test values for each value kind, in addition to the values from the catalog.
const VALUES_BY_KIND: &[(&str, &str)] = &[
    ("language", "en zh-CN zh tlh"),
    ("shell", "bash elvish fish powershell zsh tcsh"),
    ("protocol", "nothing"),
    ("bug", "no-such-bug"),
    ("scenario", "no/such https://a.example https://a.example/?s=%ff 1 z1.x / 1.1 ~"),
    ("model", "model:two-phase model:transaction-commit model: model:é"),
    ("file", "no-such-file . Cargo.toml"),
    ("kind", "register cas-register kv queue set tree"),
    ("history", "quorate jepsen porcupine-kv edn"),
    (
        "experiment",
        "demers anti-entropy raft-election split-vote availability delays totem pbs swim no",
    ),
    ("time", "0 900 1u 0_1 3600000 3600001 -1 0_4294967295 0_4294967296 soon"),
    ("format", "mermaid svg ndjson png shiviz itf jepsen perfetto pdf"),
    ("picture", "stage diagram poster"),
    (
        "count",
        "1 2 3 7 64 65 256 257 1000 65535 65536 1000000 4294967295 18446744073709551615 0 -1",
    ),
    ("count", "1 2 3 5 18446744073709551616 0.5 1e9 NaN"),
    ("setting", "rms=2 rms=0 rms=64 rms=18446744073709551615 = a=b"),
    ("range", "0..1 0..5 7 5..0 0..0 0..18446744073709551615 18446744073709551614 .. 1.. ..1 a..b"),
    ("range", "0..=3 0..=18446744073709551614 150-300 12-24"),
    ("range", "4294967296..18446744073709551614 0..4294967296"),
    ("faults", "none light heavy some"),
    (
        "shard",
        "1/1 1/2 2/2 3/2 0/0 1/18446744073709551615 / 18446744073709551615/18446744073709551615",
    ),
    ("search", "bfs dfs random luck"),
    (
        "variant",
        "push-feedback-counter push-blind-coin pull-feedback-counter push pull push-pull x",
    ),
];

/// Arguments that are invalid in almost any position.
const MALFORMED_ARGUMENTS: &[&str] = &[
    "", " ", "--", "---", "-x", "--é", "-任", "--json=1", "--seeds", "--format", "\u{202e}",
    "任期", "\t", "a\nb", "=", "--=", "--set=", "--nodes=", "\u{0}", "run", "5",
];

// ---- Reports

/// Fuzzes `merge` with arbitrary bytes as a sweep report.
#[test]
fn reports_for_any_seed() {
    check!(name = "reports", inputs = 1_000).for_each(|bytes: &[u8]| check_report(bytes));
}

#[test]
fn structured_reports_for_any_seed() {
    let recipes = check!(name = "reports_recipes", inputs = 1_000).with_type::<StructuredReport>();
    recipes.map(|recipe: StructuredReport| recipe.report()).for_each(|report| {
        check_report(report.to_string().as_bytes());
    });
}

/// Asserts that merging is idempotent.
fn check_report(bytes: &[u8]) {
    let file = TempFile::new(bytes);
    let (first, text) = merge(&file);
    match first {
        Ok(status) => {
            let merged = TempFile::new(text.as_bytes());
            let (second_result, second_text) = merge(&merged);
            assert_eq!(second_result, Ok(status), "{text}");
            assert_eq!(second_text, text);
        }
        Err(problem) => check_error(&[], &problem),
    }
}

fn merge(file: &TempFile) -> (Result<Status, CliError>, String) {
    execute(["merge".into(), file.0.clone().into_os_string(), "--json".into()].into())
}

/// A temporary file that is deleted on drop.
struct TempFile(PathBuf);

impl TempFile {
    fn new(bytes: &[u8]) -> Self {
        let thread = format!("{:?}", std::thread::current().id());
        let number = thread.replace(|character: char| !character.is_ascii_digit(), "");
        let name = format!("quorate-fuzz-{}-{number}-{}", std::process::id(), bytes.len());
        let path = std::env::temp_dir().join(name);
        fs::write(&path, bytes).expect("a temporary file can be written");
        Self(path)
    }
}

impl Drop for TempFile {
    fn drop(&mut self) {
        // Ignore errors: a small leftover file in the temporary directory is harmless.
        let _ = fs::remove_file(&self.0);
    }
}

/// A structured report that may have one corrupted field.
#[derive(Clone, Debug, TypeGenerator)]
struct StructuredReport {
    seeds: u64,
    events: u64,
    #[generator(bolero::generator::produce::<Vec<(u64, u64, u8)>>().with().len(0_usize..6))]
    violations: Vec<(u64, u64, u8)>,
    /// Selects a key to corrupt and its replacement value.
    corruption: Option<(u8, u8)>,
}

impl StructuredReport {
    fn report(&self) -> Value {
        let violations = self.violations.iter().map(|(seed, time, property)| {
            json!({
                "property": pick(&["one", "two", "任期", ""], u16::from(*property)),
                "seed": seed,
                "time": time,
                "link": "1.link",
            })
        });
        let mut report = json!({
            "protocol": "one",
            "seeds": self.seeds,
            "events": self.events,
            "seconds": 0.5,
            "violations": violations.collect::<Vec<_>>(),
        });
        if let (Some((key, value)), Some(object)) = (self.corruption, report.as_object_mut()) {
            let keys: Vec<String> = object.keys().cloned().collect();
            let invalid_values =
                [json!(null), json!(-1), json!(1.5), json!([]), json!({}), json!("")];
            object.insert(pick(&keys, u16::from(key)), pick(&invalid_values, u16::from(value)));
        }
        report
    }
}
