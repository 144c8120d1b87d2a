//! The JSON output of `quorate check`.

use quorate_history_checker::diagnose::{Diagnosis, Failure};
use quorate_history_checker::read::{ModelKind, ParsedHistory};
use quorate_history_checker::{LinearizationPoint, Verdict};
use serde::Serialize;
use serde_json::Number;

/// The result of a check.
#[derive(Serialize)]
pub(super) struct CheckReport {
    operations: usize,
    linearizable: Option<bool>,
    seconds: f64,
    witness: Option<Witness>,
    model: &'static str,
    steps: u64,
    /// The detected format, which may differ from `--format`.
    format: &'static str,
    /// The number of log lines that were skipped because they are not operations.
    other_lines: usize,
    ok: usize,
    fail: usize,
    info: usize,
    /// The number of completed reads with no recorded result.
    missing_results: usize,
    ignored_fields: Vec<String>,
    /// The value that the non-linearizable operation observed. Set only if no operation wrote that
    /// value.
    never_written: Option<String>,
    warnings: Vec<String>,
    keys: usize,
    undecided_keys: usize,
    /// Every failing key, ordered by the time of its first violation.
    failures: Vec<FailureReport>,
}

/// A failing key with a short counterexample.
#[derive(Serialize)]
struct FailureReport {
    key: String,
    impossible: Option<FormattedOperation>,
    witness: Vec<FormattedOperation>,
    expected: Option<String>,
}

/// The evidence for the verdict.
#[derive(Serialize)]
#[serde(untagged)]
enum Witness {
    /// A valid linearization.
    Yes { order: Vec<PointJson> },
    /// A counterexample that shows why no linearization exists.
    No {
        key: String,
        impossible: Option<Box<FormattedOperation>>,
        contradiction: Vec<FormattedOperation>,
        minimal: bool,
        longest: Vec<PointJson>,
        stuck: Vec<FormattedOperation>,
    },
}

/// An operation's index in invocation order, and its linearization point.
#[derive(Serialize)]
struct PointJson {
    operation: usize,
    at: Timestamp,
}

/// A timestamp, stored as text at full precision. Serializing it as a JSON number may round its
/// fractional part.
struct Timestamp(String);

impl Serialize for Timestamp {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.parse::<Number>().map_err(serde::ser::Error::custom)?.serialize(serializer)
    }
}

/// An operation, formatted for output.
#[derive(Serialize)]
struct FormattedOperation {
    operation: usize,
    client: String,
    call: String,
    invoked: Timestamp,
    returned: Option<Timestamp>,
    line: usize,
    response_line: Option<usize>,
}

impl CheckReport {
    pub(super) fn new(
        diagnosis: &Diagnosis,
        history: &ParsedHistory,
        model: ModelKind,
        seconds: f64,
        warnings: Vec<String>,
    ) -> Self {
        let (summary, first) = (&history.summary, diagnosis.failures.first());
        let witness = match diagnosis.verdict {
            Verdict::Yes => Some(Witness::Yes {
                order: linearization_points(&diagnosis.linearization, history),
            }),
            Verdict::No | Verdict::Unknown => first.map(|it| counterexample(it, history)),
        };
        let failures = diagnosis.failures_in_order().into_iter().map(|failure| FailureReport {
            key: failure.contradiction.key.clone(),
            impossible: failure
                .contradiction
                .invalid_call
                .and_then(|call| operation(call, history)),
            witness: operations(&failure.witness, history),
            expected: failure.expected.clone(),
        });
        Self {
            operations: history.operations,
            linearizable: (diagnosis.verdict != Verdict::Unknown)
                .then_some(diagnosis.verdict == Verdict::Yes),
            seconds,
            witness,
            model: model.id(),
            steps: diagnosis.steps,
            format: history.format.id(),
            other_lines: history.skipped_lines,
            ok: summary.ok,
            fail: summary.fail,
            info: summary.info,
            missing_results: summary.missing_results,
            ignored_fields: summary.ignored_fields.iter().map(|it| it.name.clone()).collect(),
            never_written: first.and_then(|it| it.never_written_value(history)).map(|it| it.value),
            warnings,
            keys: diagnosis.keys,
            undecided_keys: diagnosis.undecided_keys,
            failures: failures.collect(),
        }
    }
}

fn counterexample(failure: &Failure, history: &ParsedHistory) -> Witness {
    let contradiction = &failure.contradiction;
    Witness::No {
        key: contradiction.key.clone(),
        impossible: contradiction
            .invalid_call
            .and_then(|call| operation(call, history))
            .map(Box::new),
        contradiction: operations(&contradiction.conflicting_calls, history),
        minimal: contradiction.is_minimal,
        longest: linearization_points(&contradiction.longest_prefix, history),
        stuck: operations(&contradiction.mismatched_calls, history),
    }
}

fn linearization_points(
    linearization_points: &[LinearizationPoint],
    history: &ParsedHistory,
) -> Vec<PointJson> {
    let point = |point: &LinearizationPoint| PointJson {
        operation: point.call,
        at: Timestamp(history.timestamp(point.at)),
    };
    linearization_points.iter().map(point).collect()
}

fn operations(calls: &[usize], history: &ParsedHistory) -> Vec<FormattedOperation> {
    calls.iter().filter_map(|call| operation(*call, history)).collect()
}

fn operation(position: usize, history: &ParsedHistory) -> Option<FormattedOperation> {
    let operation = history.operation(position)?;
    Some(FormattedOperation {
        operation: position,
        client: operation.process,
        call: operation.call,
        invoked: Timestamp(history.timestamp(operation.invoked)),
        returned: operation.returned.map(|time| Timestamp(history.timestamp(time))),
        line: operation.line,
        response_line: operation.response_line,
    })
}
