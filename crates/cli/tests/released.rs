//! Tests of backward compatibility with earlier CLI releases: commands, options, JSON keys, IDs and
//! exit statuses.
//!
//! `released/commands.txt` has one block per invocation, which lists the arguments, the exit
//! status, and the JSON keys or CSV columns. Before a release, add each new invocation as a `$ …`
//! line and run `RECORD=1 cargo test -p quorate-cli released::` to record its result. Existing
//! blocks are preserved, and one goes only with an upgrade step in the changelog.
//! `TMP/` stands for a temporary directory.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

const COMMANDS: &str = include_str!("released/commands.txt");
/// The output of `list --json` in the first two releases. [`VALUES`] has the later additions.
const LISTS: [&str; 2] =
    [include_str!("released/protocols.json"), include_str!("released/protocols-c752342d.json")];
/// The expected grades for `released/submissions.csv`. `*` matches any text.
const GRADES: &str = include_str!("released/grades.csv");
/// Invocations with their JSON output, reduced to the IDs, verdicts and grades.
const VALUES: &str = include_str!("released/values.txt");
/// Invocations with their CSV output. `*` matches any text.
const TABLES: &str = include_str!("released/tables.txt");
/// One line per lesson: its name and the IDs of its steps in order, separated by tabs.
const LESSONS: &str = include_str!("released/lessons.txt");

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
        if let Ok(value) = parse_json(self.arguments, &text) {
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
    let temporary = concat!(env!("CARGO_TARGET_TMPDIR"), "/");
    Command::new(env!("CARGO_BIN_EXE_quorate"))
        .args(arguments.split(' ').map(|argument| argument.replace("TMP/", temporary)))
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released"))
        .env("LC_ALL", "C.UTF-8")
        .output()
        .expect("the command starts")
}

fn json_output(arguments: &str) -> Value {
    let output = quorate(arguments);
    parse_json(arguments, &String::from_utf8_lossy(&output.stdout))
        .unwrap_or_else(|_| panic!("{arguments}: {}", String::from_utf8_lossy(&output.stderr)))
}

/// Parses the output of an invocation. An NDJSON trace becomes an array of its lines.
fn parse_json(arguments: &str, text: &str) -> serde_json::Result<Value> {
    if arguments.ends_with("--format ndjson") {
        text.lines().map(serde_json::from_str::<Value>).collect()
    } else {
        serde_json::from_str(text)
    }
}

/// Splits a file into invocations, and returns the arguments and the recorded output of each.
fn recorded_outputs(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.split("\n\n").map(|block| {
        let record = block.strip_prefix("$ ").and_then(|block| block.split_once('\n'));
        record.unwrap_or_else(|| panic!("expected arguments and output: {block}"))
    })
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
    // An earlier release may have left a counterexample here, which this one would not replace.
    let _ = std::fs::remove_file(Path::new(env!("CARGO_TARGET_TMPDIR")).join("released.txt"));
    if std::env::var_os("RECORD").is_some() {
        let record = |call: &Invocation| {
            if call.status.is_some() { call.write() } else { call.execute().write() }
        };
        let blocks: Vec<String> = calls.iter().map(record).collect();
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/commands.txt");
        std::fs::write(file, blocks.join("\n\n") + "\n").expect("commands.txt should be writable");
        return;
    }
    let mut mismatches = Vec::new();
    for released in calls {
        let Invocation { arguments, status, keys } = released.execute();
        if status != released.status {
            mismatches.push(format!("{arguments}: status {status:?}, not {:?}", released.status));
        }
        let missing: Vec<_> = released.keys.difference(&keys).collect();
        if !missing.is_empty() {
            mismatches.push(format!("{arguments}: no {missing:?}"));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

/// Links refer to protocols, parameters, bugs and message kinds by ID and omit default values, so
/// IDs and defaults must not change.
#[test]
fn released_ids_ranges_and_defaults_are_preserved() {
    let current = json_output("list --json");
    for released in LISTS {
        assert_compatible(&serde_json::from_str(released).expect("JSON"), &current, "list");
    }
}

/// Up to 1.5.0, these topics listed event and command types as message kinds.
#[test]
fn released_message_kinds_that_never_existed_still_parse() {
    for (topic, kinds) in [
        ("causal-broadcast", "request arrive command deliver"),
        ("chord", "join receive start"),
        ("consistent-hashing", "add lookup"),
        ("crdt-counter", "arrive"),
        ("mutual-exclusion", "message3 start release arrive command"),
        ("reliable-broadcast", "request command arrive deliver"),
        ("ring-election", "elect start"),
        ("snapshots", "message4 timer command receive"),
        ("vector-clocks", "start"),
    ] {
        let rules = format!(" {kinds}").replace(' ', "~0.drop.next.A-B.");
        let arguments = format!("run 1.{topic}{rules}~1.end");
        assert_eq!(quorate(&arguments).status.code(), Some(0), "{arguments}");
    }
}

/// The fixture contains a solution and a failed attempt for the early exercises and quizzes, and
/// for one custom exercise. [`TABLES`] has the later exercises.
#[test]
fn released_submissions_keep_their_grades() {
    // The last rows solve a custom exercise, which is graded only against its original.
    let (builtin, custom) = GRADES.split_at(GRADES.find("54,Student 53").expect("its first row"));
    let (header, rows) = builtin.split_once('\n').expect("a header");
    let unclear = |rows: &str| "*,*,*,Unclear,*,*,*,*,*,*,*,*\n".repeat(rows.lines().count());
    assert_table("grade submissions.csv --csv", &[builtin, &unclear(custom)].concat());
    // Line 2 has the same run as the first of them, but is not graded now.
    let custom = custom.replacen(",2,Bo,", ",,Bo,", 1);
    assert_table(
        "grade submissions.csv --exercise exercise.txt --csv",
        &[header, "\n", &unclear(rows), &custom].concat(),
    );
}

/// `assignment/homework.toml` has every type of item, and `assignment/exercises.txt` solves a
/// variant of each of the first 22 exercises. `custom/api*.rhai` use the API for custom protocols.
#[test]
fn released_files_keep_their_ids_verdicts_and_grades() {
    for (arguments, released) in recorded_outputs(VALUES) {
        let released = serde_json::from_str(released).expect("JSON");
        assert_compatible(&released, &json_output(arguments), &format!("{arguments}: "));
    }
}

/// `assignment/gradebook.csv` was exported from the web app, and contains manual scores.
#[test]
fn released_gradebook_exports_keep_their_columns_and_grades() {
    for (arguments, released) in recorded_outputs(TABLES) {
        assert_table(arguments, released);
    }
}

/// The first exports have no records, so only a column's title says which item it scores.
#[test]
fn released_gradebook_keeps_its_scores_if_its_titles_are_capitalized() {
    let released = include_str!("released/assignment/gradebook.csv");
    let (titles, rows) = released.split_once('\n').expect("a header");
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("capitalized.csv");
    std::fs::write(path, format!("{}\n{rows}", titles.to_uppercase())).expect("a writable file");
    let report = json_output(
        "grade --scores TMP/capitalized.csv --assignment assignment/homework.toml --json",
    );
    assert_eq!(report["students"][0]["final_points"], 21.75);
}

/// Only the build that saved a result reuses it, but every build must accept and keep the file.
#[test]
fn released_resume_files_open_and_keep_their_results() {
    assert_resumes(include_str!("released/resume-784b7626.txt"));
    assert_resumes(include_str!("released/resume-1.1.0.txt"));
}

fn assert_resumes(released: &str) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-resume.txt");
    std::fs::write(&path, released).expect("the directory should be writable");
    let grade =
        |input| json_output(&format!("grade {input} --resume TMP/released-resume.txt --json"));
    assert_eq!(grade("custom/lab.rhai --lab broadcast/1 --seeds 1..3")["rows"][0]["pass"], true);
    let class = grade("assignment/lab.txt --assignment assignment/lab.toml");
    assert_eq!(class["students"][0]["marks"][1]["points"], 4);
    assert!(std::fs::read_to_string(&path).expect("saved results").starts_with(released));
}

/// A replay never calls `diagrams`, so only an export checks it.
#[test]
fn released_diagram_api_returns_the_same_values_and_draws_every_panel() {
    let output = quorate(
        "export 1.custom.n3.c1.w0.d10-10~0.choose.A.1~0.X.A.G~25.end \
        --code custom/api-1.1.0.rhai --format svg --view protocol",
    );
    let svg = String::from_utf8_lossy(&output.stdout);
    let values = [
        "event HEARS B 21 20 11",
        "state 7 of 2 4",
        "message 0 7 11 21 delivered",
        "clocks 25 25 24",
        "idle true true",
        "Hello 7",
    ];
    for value in values {
        assert!(svg.contains(value), "no {value:?}: {}", String::from_utf8_lossy(&output.stderr));
    }
    for kind in "steps matrix lanes ring comparison sets plot tree phases".split(' ') {
        assert!(svg.contains(&format!(">The {kind}<")), "no {kind} panel");
    }
    // A topic's lessons highlight elements by these IDs.
    for id in include_str!("released/custom/highlights-1.1.0.txt").split_whitespace() {
        assert!(svg.contains(&format!("data-element=\"{id}\"")), "no element {id}");
    }
}

/// URLs (`stop=N`) and saved progress refer to a step by its number. The lessons are requested by
/// name, because a lesson must still open after it has been removed from the lists.
#[test]
fn released_lesson_steps_keep_their_numbers_and_ids() {
    let lessons = LESSONS.lines().map(|line| line.split_once('\t').expect("a name and steps"));
    let names: Vec<&str> = lessons.clone().map(|(name, _)| name).collect();
    let report = json_output(&format!("story {} --json", names.join(" ")));
    let mut mismatches = Vec::new();
    for (lesson, (name, ids)) in lessons.enumerate() {
        for (step, id) in ids.split('\t').enumerate() {
            let current = &report["stories"][lesson]["steps"][step]["id"];
            if current != id {
                mismatches.push(format!("{name}: step {} is {current}, not {id:?}", step + 1));
            }
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

/// Compares the CSV output with a released table. The output may have more columns at the end.
fn assert_table(arguments: &str, released: &str) {
    let rows = |text: &[u8]| -> Vec<csv::StringRecord> {
        let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text);
        reader.records().map(|row| row.expect("CSV")).collect()
    };
    let released = rows(released.as_bytes());
    let current = rows(&quorate(arguments).stdout);
    assert_eq!(current.len(), released.len(), "{arguments}: number of rows");
    for (row, (current, expected)) in (1..).zip(current.iter().zip(&released)) {
        assert!(current.len() >= expected.len(), "{arguments}: too few columns in {current:?}");
        for ((cell, pattern), column) in current.iter().zip(expected).zip(&released[0]) {
            let is_match = match pattern.split_once('*') {
                Some((start, end)) => cell.starts_with(start) && cell.ends_with(end),
                None => cell == pattern,
            };
            assert!(is_match, "{arguments}: {column} in row {row} is {cell:?}, not {pattern:?}");
        }
    }
}

/// Allows added keys and entries. Objects in an array are matched by ID or name if they have one,
/// and otherwise by position.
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
            for (index, released) in released.iter().enumerate() {
                let key = if released.get("id").is_some() { "id" } else { "name" };
                let id = released.get(key);
                if released.is_object() && id.is_none() {
                    let current = current.get(index).unwrap_or(&Value::Null);
                    assert_compatible(released, current, &format!("{path}[{index}]"));
                    continue;
                }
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
