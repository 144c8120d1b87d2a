//! Tests of backward compatibility with earlier CLI releases: commands, options, JSON keys, IDs and
//! exit statuses.
//!
//! `released/commands.txt` has one block per invocation, which lists the arguments, the exit
//! status, and the JSON keys or CSV columns. Before a release, add each new invocation as a `$ …`
//! line and run `UPDATE=1 cargo test -p quorate-cli released::` to record its result. Existing
//! blocks are preserved.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

const COMMANDS: &str = include_str!("released/commands.txt");
/// The output of `list --json` in each release.
const LISTS: [&str; 2] =
    [include_str!("released/protocols.json"), include_str!("released/protocols-c752342d.json")];
/// The expected grades for `released/submissions.csv`. A cell that contains `*` is not compared.
const GRADES: &str = include_str!("released/grades.csv");

/// A CLI invocation and its result.
struct Invocation<'a> {
    arguments: &'a str,
    /// `None` if the result has not been recorded yet.
    status: Option<i32>,
    keys: BTreeSet<String>,
}

impl<'a> Invocation<'a> {
    fn parse(block: &'a str) -> Self {
        let mut lines = block.lines();
        let arguments = lines.next().and_then(|line| line.strip_prefix("$ ")).expect("a call");
        let status = lines.next().map(|line| {
            let status = line.strip_prefix("status ").and_then(|status| status.parse().ok());
            status.unwrap_or_else(|| panic!("{arguments}: expected a status: {line}"))
        });
        let keys = lines.flat_map(str::split_whitespace).map(str::to_owned).collect();
        Self { arguments, status, keys }
    }

    fn execute(&self) -> Self {
        let output = quorate(self.arguments);
        let mut keys = BTreeSet::new();
        let text = String::from_utf8(output.stdout).expect("valid UTF-8");
        if let Ok(value) = serde_json::from_str::<Value>(&text) {
            collect_keys(&value, "", &mut keys);
        } else if self.arguments.ends_with("--csv") {
            let header = text.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
            let columns = header.split(',').map(|name| name.trim_matches('"').replace(' ', "_"));
            keys.extend(columns.enumerate().map(|(index, name)| format!("{index}:{name}")));
        }
        Self { arguments: self.arguments, status: output.status.code(), keys }
    }

    fn write(&self) -> String {
        let keys: Vec<&str> = self.keys.iter().map(String::as_str).collect();
        let status = self.status.expect("the process exited normally");
        format!("$ {}\nstatus {status}\n{}", self.arguments, keys.join(" ")).trim_end().to_owned()
    }
}

fn quorate(arguments: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_quorate"))
        .args(arguments.split(' '))
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released"))
        .env("LC_ALL", "C.UTF-8")
        .output()
        .expect("the command starts")
}

/// Collects the path of every key in a JSON value. All elements of an array share one path.
fn collect_keys(value: &Value, path: &str, keys: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                let path = format!("{path}.{name}").trim_start_matches('.').to_owned();
                collect_keys(value, &path, keys);
                keys.insert(path);
            }
        }
        Value::Array(elements) => {
            let path = format!("{path}[]");
            elements.iter().for_each(|element| collect_keys(element, &path, keys));
        }
        _ => {}
    }
}

#[test]
fn released_commands_keep_their_status_and_keys() {
    let calls: Vec<Invocation> = COMMANDS.trim_end().split("\n\n").map(Invocation::parse).collect();
    if std::env::var_os("UPDATE").is_some() {
        let record = |call: &Invocation| {
            if call.status.is_some() { call.write() } else { call.execute().write() }
        };
        let blocks: Vec<String> = calls.iter().map(record).collect();
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/commands.txt");
        std::fs::write(file, blocks.join("\n\n") + "\n").expect("commands.txt should be writable");
        return;
    }
    for released in calls {
        let current = released.execute();
        assert_eq!(current.status, released.status, "{}", released.arguments);
        let missing: Vec<_> = released.keys.difference(&current.keys).collect();
        assert!(missing.is_empty(), "{}: no {missing:?}", released.arguments);
    }
}

/// Links refer to protocols, parameters, bugs and message kinds by ID and omit default values, so
/// IDs and defaults must not change.
#[test]
fn released_ids_ranges_and_defaults_are_preserved() {
    let current: Value = serde_json::from_slice(&quorate("list --json").stdout).expect("JSON");
    for released in LISTS {
        assert_compatible(&serde_json::from_str(released).expect("JSON"), &current, "list");
    }
}

/// The fixture contains a solution and a failed attempt for every built-in exercise and quiz, and
/// for one custom exercise.
#[test]
fn released_submissions_keep_their_grades() {
    let rows = |text: &[u8]| -> Vec<csv::StringRecord> {
        let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text);
        reader.records().map(|row| row.expect("CSV")).collect()
    };
    let released = rows(GRADES.as_bytes());
    let current = rows(&quorate("grade submissions.csv --csv").stdout);
    assert_eq!(current.len(), released.len());
    for (current, released) in current.iter().zip(&released) {
        for (column, cell) in released.iter().enumerate().filter(|(_, cell)| *cell != "*") {
            assert_eq!(current.get(column), Some(cell), "column {column} of {current:?}");
        }
    }
}

fn assert_compatible(released: &Value, current: &Value, path: &str) {
    match (released, current) {
        (Value::Object(released), Value::Object(current)) => {
            for (name, released) in released {
                let current = current.get(name).unwrap_or_else(|| panic!("{path}: no {name}"));
                match (name.as_str(), released.as_i64(), current.as_i64()) {
                    ("title", ..) => {}
                    ("min", Some(released), Some(current)) => {
                        assert!(current <= released, "{path}: min");
                    }
                    ("max", Some(released), Some(current)) => {
                        assert!(current >= released, "{path}: max");
                    }
                    _ => assert_compatible(released, current, &format!("{path}.{name}")),
                }
            }
        }
        (Value::Array(released), Value::Array(current)) => {
            for released in released {
                let key = if released.get("id").is_some() { "id" } else { "name" };
                let id = released.get(key);
                let is_same_entry = |current: &&Value| {
                    if id.is_some() { current.get(key) == id } else { *current == released }
                };
                let path = format!("{path}[{}]", id.unwrap_or(released));
                let current = current
                    .iter()
                    .find(is_same_entry)
                    .unwrap_or_else(|| panic!("{path} was removed"));
                assert_compatible(released, current, &path);
            }
        }
        _ => assert_eq!(current, released, "{path}"),
    }
}
