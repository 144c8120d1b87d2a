//! Fuzzes the history parsers. The online and offline checkers run on each parsed history, and
//! their verdicts must agree whenever both finish.

use std::rc::Rc;

use bolero::TypeGenerator;
use quorate_core::Language;
use quorate_fuzz::check;
use quorate_history_checker::diagnose::Diagnoser;
use quorate_history_checker::read::{Format, HistoryVisitor, ModelKind, ParsedHistory, read};
use quorate_history_checker::{
    Bounds, Check, HistoryOf, Model, OnlineChecker, OnlineStatus, Verdict, bars, sequential,
};

#[test]
fn bytes_for_any_seed() {
    check!(name = "histories", inputs = 1_000).for_each(|bytes: &[u8]| {
        check_text(&String::from_utf8_lossy(bytes));
    });
}

#[test]
fn recipes_for_any_seed() {
    let recipes = check!(name = "histories_recipes", inputs = 1_000).with_type::<Recipe>();
    recipes.map(|recipe: Recipe| recipe.text()).for_each(|text| check_text(text));
}

/// Search limits. Most short histories finish well within them.
const BOUNDS: Bounds = Bounds { steps: 20_000, memory: 32 << 20, explanation_steps: 2_000 };
/// The maximum history length passed to the online checker.
const CALLS_MAX: usize = 10;

fn check_text(text: &str) {
    for format in Format::ALL {
        for kind in ModelKind::ALL {
            check_as(text, format, kind);
        }
    }
}

/// Diagnoses the history and renders every failure explanation, as the CLI and the web app do.
fn explain(history: ParsedHistory, text: &str) {
    let history = Rc::new(history);
    let mut diagnoser = Diagnoser::new(Rc::clone(&history), BOUNDS);
    while !diagnoser.advance(1_000) {}
    let diagnosis = diagnoser.diagnosis();
    assert_eq!(diagnosis.failures.is_empty(), diagnosis.verdict != Verdict::No, "{text:?}");
    let lines = 1..=text.lines().flat_map(|line| line.split('\r')).count();
    for failure in &diagnosis.failures {
        let mut displayed_text =
            failure.key() + failure.caption(&history, Language::English).concat().as_str();
        for entry in failure.window(&history) {
            assert!(lines.contains(&entry.operation.line), "{text:?}");
            displayed_text +=
                &(entry.operation.process_label() + entry.operation.call_label().as_str());
        }
        assert!(!displayed_text.contains(char::is_control), "{displayed_text:?} about {text:?}");
    }
}

fn check_as(text: &str, format: Format, kind: ModelKind) {
    let parsed = match read(text, format, kind) {
        Ok(parsed) => parsed,
        Err(error) => {
            // A bare carriage return also ends a line.
            assert!(
                error.line <= text.lines().flat_map(|line| line.split('\r')).count(),
                "{text:?}"
            );
            for language in Language::ALL {
                let message = error.message(language);
                assert!(
                    !message.contains(char::is_control),
                    "error message contains a control character: {message:?} for {text:?}"
                );
                assert!(
                    message.chars().count() < 600,
                    "error message is too long: {message:?} for {text:?}"
                );
            }
            return;
        }
    };
    assert!(parsed.format.supported_models().contains(&kind), "{text:?}");
    explain(parsed.clone(), text);
    let (calls, processes) = parsed.history.accept(CheckVisitor(text));
    // A queue's `drain` operation is expanded into one call per dequeued element.
    assert!(calls <= parsed.operations || kind == ModelKind::Queue, "{text:?}");
    let summary = &parsed.summary;
    assert_eq!(summary.ok + summary.fail + summary.info, parsed.operations, "{text:?}");
    assert!(summary.missing_results <= summary.ok, "{text:?}");
    for position in 0..calls.min(CALLS_MAX) {
        let Some(unwritten) = parsed.history.never_written_value(position) else { continue };
        assert!(
            !unwritten.value.is_empty()
                && unwritten.initial_state_argument.contains(&unwritten.value)
        );
    }
    assert!(processes as usize <= parsed.processes.len(), "{text:?}");
}

/// A visitor that checks a parsed history. It stores the input text for assertion messages.
struct CheckVisitor<'a>(&'a str);

impl HistoryVisitor for CheckVisitor<'_> {
    /// The call count and the process count.
    type Output = (usize, u32);

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> (usize, u32) {
        run_checkers(self.0, model.clone(), history)
    }
}

fn run_checkers<M: Model>(text: &str, model: M, history: &HistoryOf<M>) -> (usize, u32) {
    let calls = history.calls();
    assert!(calls.is_sorted_by_key(|call| call.invoked), "{text:?}");
    let mut check = Check::new(model.clone(), history, BOUNDS);
    while check.advance(1_000).is_none() {}
    let report = check.report();
    let bars = bars(history, &report);
    assert!(bars.iter().all(|bar| bar.end.is_none_or(|end| bar.start <= end)), "{text:?}");
    if report.verdict == Verdict::Yes {
        let mut sequential_check = sequential(model.clone(), history, BOUNDS);
        while sequential_check.advance(1_000).is_none() {}
        assert_ne!(
            sequential_check.report().verdict,
            Verdict::No,
            "linearizable but not sequentially consistent: {text:?}"
        );
    }
    if calls.len() <= CALLS_MAX {
        let call_indices: Vec<usize> = (0..calls.len()).collect();
        let online_status = OnlineChecker::replay(model, history, &call_indices).status();
        let agree = match online_status {
            OnlineStatus::Linearizable => report.verdict != Verdict::No,
            OnlineStatus::Violated(_) => report.verdict != Verdict::Yes,
            OnlineStatus::Overflowed => true,
        };
        assert!(agree, "{:?} and {online_status:?} for {text:?}", report.verdict);
    }
    (calls.len(), calls.iter().map(|call| call.process + 1).max().unwrap_or(0))
}

/// A generator for a history of overlapping operations in one format. The generated text may be
/// corrupted. Indices wrap around.
#[derive(Clone, Debug, TypeGenerator)]
struct Recipe {
    format: u8,
    kind: u8,
    #[generator(bolero::generator::produce::<Vec<Call>>().with().len(0_usize..14))]
    calls: Vec<Call>,
    #[generator(bolero::generator::produce::<Vec<Corruption>>().with().len(0_usize..2))]
    corruptions: Vec<Corruption>,
}

#[derive(Clone, Debug, TypeGenerator)]
struct Call {
    process: u8,
    call: u8,
    key: u8,
    value: i8,
    answer: i8,
    outcome: u8,
    /// The number of later calls that this call overlaps.
    duration: u8,
    /// Selects the notation for values and timestamps, and whether to emit an extra field.
    style: u8,
}

/// A mutation that replaces a range of the generated text.
#[derive(Clone, Debug, TypeGenerator)]
struct Corruption {
    offset: u16,
    length: u8,
    fragment: u8,
}

const FRAGMENTS: &[&str] = &[
    "",
    "{",
    "}",
    "[",
    "]",
    "\"",
    "\\",
    "\\u",
    "\\ud800",
    ":",
    ",",
    "nil",
    "null",
    "-",
    "1e9",
    "9223372036854775807",
    "-9223372036854775808",
    "18446744073709551616",
    ":ok",
    ":invoke",
    ":info",
    "\t",
    "\n",
    "\u{0}",
    "é",
    "任",
    "[[[[[[",
    ":nemesis",
    "0.5",
    "1.0",
    "12N",
    "##NaN",
    "#a.b",
    "#_",
    "#{",
    "(",
    ")",
    "\\(",
    ";",
    "\u{feff}",
    "\r\n",
    "{{:a 1} 2}",
    "\"two\nlines\"",
    "\\newline",
    "\u{1b}[31m",
    "1.250",
    "1e-40",
    "N/A",
];

impl Recipe {
    fn text(&self) -> String {
        let kind = ModelKind::ALL[usize::from(self.kind) % ModelKind::ALL.len()];
        let mut text = match self.format % 6 {
            0 => self.to_quorate_format(kind),
            1 => self.events(|call, is_completion| call.to_jepsen_log(kind, is_completion)),
            2 => self.events(|call, is_completion| call.to_edn_map(kind, is_completion)),
            3 => format!(
                "[{}]",
                self.events(|call, is_completion| call.to_edn_map(kind, is_completion))
            ),
            4 => self.events(Call::to_porcupine),
            _ => self.to_csv(kind),
        };
        for corruption in &self.corruptions {
            let characters: Vec<char> = text.chars().collect();
            let offset = usize::from(corruption.offset) % (characters.len() + 1);
            let rest = characters.len().min(offset + usize::from(corruption.length % 8));
            let fragment = FRAGMENTS[usize::from(corruption.fragment) % FRAGMENTS.len()];
            let (before, after) = (&characters[..offset], &characters[rest..]);
            text = before
                .iter()
                .copied()
                .chain(fragment.chars())
                .chain(after.iter().copied())
                .collect();
        }
        text
    }

    /// Writes the history in Quorate's format, with one operation per line.
    fn to_quorate_format(&self, kind: ModelKind) -> String {
        let lines =
            self.calls.iter().enumerate().map(|(index, call)| call.to_quorate_format(index, kind));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Writes the history as CSV.
    fn to_csv(&self, kind: ModelKind) -> String {
        let header = "client,call,key,value,expected,invoked,returned,answer,outcome,result";
        let rows = self.calls.iter().enumerate().map(|(index, call)| {
            let record: serde_json::Value =
                serde_json::from_str(&call.to_quorate_format(index, kind))
                    .expect("recipes are valid JSON");
            let cell = |column: &str| {
                let text = record.get(column).map_or_default(ToString::to_string);
                format!("\"{}\"", text.trim_matches('"').replace('"', "\"\""))
            };
            header.split(',').map(cell).collect::<Vec<_>>().join(",")
        });
        [header.to_owned()].into_iter().chain(rows).collect::<Vec<_>>().join("\n")
    }

    /// Writes one event per line. A process invokes an operation only after its previous one has
    /// completed.
    fn events(&self, line: impl Fn(&Call, bool) -> String) -> String {
        let mut lines = Vec::new();
        let mut in_progress: Vec<(usize, &Call)> = Vec::new();
        for (index, call) in self.calls.iter().enumerate() {
            let (completed, pending): (Vec<_>, Vec<_>) = in_progress
                .iter()
                .partition(|(end, other)| *end <= index || other.process % 4 == call.process % 4);
            lines.extend(completed.iter().map(|(_, other)| line(other, true)));
            in_progress = pending;
            lines.push(line(call, false));
            in_progress.push((index + usize::from(call.duration % 4), call));
        }
        lines.extend(
            in_progress
                .iter()
                .filter(|(_, call)| !call.outcome.is_multiple_of(5))
                .map(|(_, it)| line(it, true)),
        );
        lines.join("\n")
    }
}

impl Call {
    /// Returns the argument and the result as literals that are valid in both JSON and EDN.
    fn values(&self) -> (String, String) {
        let literal = |number: i8| match (self.style % 8, number % 3) {
            (0, 0) => "null".to_owned(),
            (1, number) => format!("\"v{number}\""),
            (2, number) => format!("{number}.50"),
            // The parser encodes non-integer values as integers near `i64::MIN`. Generate integers
            // in that range, to test that the two kinds of value do not collide.
            (3, number) => (i64::MIN + i64::from(number.abs())).to_string(),
            (_, number) => number.to_string(),
        };
        (literal(self.value), literal(self.answer))
    }

    fn to_quorate_format(&self, index: usize, kind: ModelKind) -> String {
        let calls: &[&str] = match kind {
            ModelKind::Register => &["read", "write"],
            ModelKind::CasRegister => &["read", "write", "cas"],
            ModelKind::KeyValue | ModelKind::Decision => &["get", "set", "add", "cas"],
            ModelKind::Queue => &["enqueue", "dequeue"],
            ModelKind::Set => &["add", "remove", "contains", "read"],
            ModelKind::Lock => &["acquire", "release"],
            ModelKind::Registers => &["transaction"],
        };
        let call = calls[usize::from(self.call) % calls.len()];
        let ((value, answer), key) = (self.values(), ["x", "y"][usize::from(self.key % 2)]);
        let fraction = ["", "", ".5", ".125"][usize::from(self.style / 8 % 4)];
        let invoked = index * 10;
        let client = self.process % 4;
        let steps = |read: &str| format!(r#"[["r","x"{read}],["w","{key}",{value}]]"#);
        let argument = if kind == ModelKind::Registers { steps("") } else { value.clone() };
        let request = format!(r#""key":"{key}","value":{argument},"expected":{answer}"#);
        let mut line = format!(
            r#"{{"client":"c{client}","call":"{call}",{request},"invoked":{invoked}{fraction}"#
        );
        if !self.outcome.is_multiple_of(5) {
            let returned = invoked + 1 + 10 * usize::from(self.duration % 4);
            line.push_str(&format!(r#","returned":{returned}{fraction}"#));
        }
        let answer = match (call, kind) {
            ("contains" | "remove" | "acquire" | "release", _) => (self.answer > 0).to_string(),
            ("transaction", _) => steps(&format!(",{answer}")),
            ("read", ModelKind::Set) => format!("[{answer}]"),
            _ => answer,
        };
        match self.outcome % 4 {
            1 if call == "cas" => line.push_str(r#","outcome":"mismatch""#),
            2 => line.push_str(r#","answer":null"#),
            3 => line.push_str(r#","outcome":"refused""#),
            _ if self.style >= 224 => line.push_str(&format!(r#","result":{answer}"#)),
            _ => line.push_str(&format!(r#","answer":{answer}"#)),
        }
        line + "}"
    }

    /// Returns the type, function and value of a Jepsen event.
    fn event(&self, kind: ModelKind, is_completion: bool) -> (&str, &str, String) {
        let (value, answer) = self.values();
        let with_key = |value: String| match self.key % 3 {
            _ if ![ModelKind::KeyValue, ModelKind::Registers, ModelKind::Lock].contains(&kind) => {
                value
            }
            0 => value,
            key => format!("[{key} {value}]"),
        };
        let (function, request, response) = match (kind, self.call % 3) {
            (ModelKind::Lock, call) => {
                (["acquire", "release"][usize::from(call % 2)], "nil".into(), "nil".into())
            }
            (ModelKind::Registers, _) => {
                let steps = |read: &str| format!("[[:r :x {read}] [:w {} {value}]]", self.key % 2);
                ("txn", steps("nil"), steps(&answer))
            }
            (ModelKind::Set, 0) => ("read", "nil".to_owned(), format!("#{{{value} {answer}}}")),
            (ModelKind::Set, call) => {
                (["add", "remove"][usize::from(call - 1)], value.clone(), value)
            }
            (ModelKind::Queue, 0) => ("dequeue", "nil".to_owned(), answer),
            (ModelKind::Queue, 1) => ("enqueue", value.clone(), value),
            (ModelKind::Queue, _) => ("drain", "nil".to_owned(), format!("[{value} {answer}]")),
            (_, 0) => ("read", "nil".to_owned(), answer),
            (_, 1) => ("write", value.clone(), value),
            _ => ("cas", format!("[{value} {answer}]"), format!("[{value} {answer}]")),
        };
        let (event, value) = match (is_completion, self.outcome % 5) {
            (false, _) => ("invoke", with_key(request)),
            (true, 1) => ("fail", with_key(request)),
            (true, 2) => ("info", ":timed-out".to_owned()),
            (true, _) => ("ok", with_key(response)),
        };
        (event, function, value)
    }

    fn to_jepsen_log(&self, kind: ModelKind, is_completion: bool) -> String {
        let (event, function, value) = self.event(kind, is_completion);
        format!("INFO  jepsen.util - {}\t:{event}\t:{function}\t{value}", self.process % 4)
    }

    fn to_edn_map(&self, kind: ModelKind, is_completion: bool) -> String {
        let (event, function, value) = self.event(kind, is_completion);
        let process = self.process % 4;
        let extra = ["", "", ", :key 1", ", :result 1"][usize::from(self.style / 64)];
        format!("{{:process {process}, :type :{event}, :f :{function}, :value {value}{extra}}}")
    }

    fn to_porcupine(&self, is_completion: bool) -> String {
        let function = ["get", "put", "append"][usize::from(self.call % 3)];
        let event = if is_completion { "ok" } else { "invoke" };
        let value = match (function, is_completion) {
            ("get", false) => "nil".to_owned(),
            ("get", true) => format!("\"x {}\"", self.answer % 3),
            _ => format!("\"x {}\"", self.value % 3),
        };
        let (process, key) = (self.process % 4, self.key % 2);
        format!(
            "{{:process {process}, :type :{event}, :f :{function}, :key \"{key}\", :value {value}}}"
        )
    }
}
