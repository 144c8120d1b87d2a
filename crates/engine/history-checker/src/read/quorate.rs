//! Reads Quorate's native format, which has one operation per record.

use std::collections::BTreeSet;

use quorate_core::{Key, Operation, OperationResult, Text, text};

use super::audit::Audit;
use super::decimal::Decimal;
use super::line::Line;
use super::names::Names;
use super::transactions::{self, TransactionParser};
use super::value::Value;
use super::{
    AnyHistory, Format, ModelKind, ParsedHistory, ReadError, SourceLines, messages, read_results,
    unused_fields, update_results,
};
use crate::history::{Call, History, LogicalTime};
use crate::model::{
    Decision, Keyed, Lock, LockInput, LockOutput, Queue, QueueInput, QueueOutput, ReadResults,
    Register, RegisterInput, RegisterOutput, Set, SetInput, SetOutput, Store, Symbols, TextInput,
    TextOutput, TextStore, Transaction,
};

/// Parses a history from records, each paired with its starting line number.
pub(super) fn read<'a>(
    records: impl Iterator<Item = Result<(usize, Value<'a>), ReadError>>,
    kind: ModelKind,
) -> Result<ParsedHistory, ReadError> {
    let (mut clients, mut audit) = (Names::default(), Audit::new(kind));
    let lines = records.map(|record| {
        let (number, mut record) = record?;
        let line = Line::take_from(&mut record, number, &mut clients)?;
        unused_fields::check_line(&line)?;
        audit.examine(&line, &record);
        Ok(line)
    });
    let mut lines = lines.collect::<Result<Vec<_>, ReadError>>()?;
    let mut summary = audit.finish(&mut lines);
    let is_text_store = kind == ModelKind::KeyValue && is_text_store(&lines);
    if !is_text_store {
        read_results::reject_placeholders(&lines)?;
    }
    if kind == ModelKind::KeyValue && !is_text_store {
        update_results::remove_acknowledgments(&mut lines)?;
        // Unlike the string store, this model checks the answers that remain.
        summary.ignored_fields.retain(|field| field.name != "answer");
    }

    let operations = Operations::new(&lines);
    let history = if is_text_store {
        AnyHistory::Text(TextStore::default(), operations.history(Line::text_store)?)
    } else {
        operations.interpret(kind)?
    };
    Ok(ParsedHistory {
        format: Format::Quorate,
        operations: lines.len(),
        skipped_lines: 0,
        history,
        misrecorded_reads: read_results::find_misrecorded(&lines, kind, is_text_store),
        processes: clients.into_list(),
        summary,
        timestamps: operations.timestamps.iter().map(ToString::to_string).collect(),
        lines: operations.source_lines(),
    })
}

/// True if a key-value history needs the string store, which has `append`, and in which a missing
/// key equals `""`. The other store reads `put` as `set`.
fn is_text_store(lines: &[Line<'_>]) -> bool {
    let is_text = |field: &Option<Value<'_>>| field.as_ref().and_then(Value::text).is_some();
    let is_text_put = |line: &Line<'_>| line.call() == "put" && is_text(&line.value);
    if lines.iter().any(|line| line.call() == "append") {
        return true;
    }
    lines.iter().all(|line| line.call() == "get" || is_text_put(line))
        && lines.iter().any(|line| is_text_put(line) || is_text(&line.answer))
}

/// The object names, and a history that refers to objects by index.
type NamedHistory<I, O> = (Vec<String>, History<(u32, I), O>);

/// All operations in a file.
struct Operations<'b, 'a> {
    lines: &'b [Line<'a>],
    /// The distinct timestamps in ascending order. The list is empty if all timestamps are
    /// integers, because those are used directly as logical times.
    timestamps: Vec<&'b Decimal>,
}

impl<'b, 'a> Operations<'b, 'a> {
    fn new(lines: &'b [Line<'a>]) -> Self {
        let all = || lines.iter().flat_map(|line| line.returned.iter().chain([&line.invoked]));
        let timestamps: BTreeSet<_> =
            if all().all(Decimal::is_whole) { BTreeSet::new() } else { all().collect() };
        Self { lines, timestamps: timestamps.into_iter().collect() }
    }

    /// Converts a timestamp to logical time. Only the order matters, so decimal timestamps are
    /// replaced by their rank.
    fn logical_time(&self, time: &Decimal) -> LogicalTime {
        self.timestamps.binary_search(&time).map_or(time.whole, |rank| rank as LogicalTime)
    }

    /// Returns the line number of each call, in the same order as [`History::calls`], followed by
    /// those of the failed calls.
    fn source_lines(&self) -> SourceLines {
        let (failed, mut lines): (Vec<_>, Vec<_>) =
            self.lines.iter().partition(|it| it.is_refused());
        lines.sort_by_key(|line| self.logical_time(&line.invoked));
        lines.extend(failed);
        SourceLines::PerCall(lines.iter().map(|line| line.number).collect())
    }

    fn interpret(&self, kind: ModelKind) -> Result<AnyHistory, ReadError> {
        let mut symbols = Symbols::default();
        Ok(match kind {
            ModelKind::Register | ModelKind::CasRegister => {
                let (names, history) =
                    self.keyed_history(|line| line.register(kind, &mut symbols))?;
                let start = Some(Some(symbols.nil()));
                AnyHistory::Register(
                    Keyed { start, ..Keyed::with_symbols(Register, names, symbols) },
                    history,
                )
            }
            ModelKind::KeyValue => self.store()?,
            ModelKind::Decision => {
                let history = self.history(|line| line.proposal(&mut symbols))?;
                self.reject_mixed_arithmetic(&symbols)?;
                AnyHistory::Decision(Keyed::with_symbols(Decision, Vec::new(), symbols), history)
            }
            ModelKind::Queue => {
                let (names, history) = self.keyed_history(|line| line.queue(&mut symbols))?;
                AnyHistory::Queue(Keyed::with_symbols(Queue, names, symbols), history)
            }
            ModelKind::Set => {
                let (names, history) = self.keyed_history(|line| line.set(&mut symbols))?;
                AnyHistory::Set(Keyed::with_symbols(Set, names, symbols), history)
            }
            ModelKind::Lock => {
                let (names, history) = self.keyed_history(Line::lock)?;
                AnyHistory::Lock(Keyed::new(Lock, names), history)
            }
            ModelKind::Registers => {
                let mut registers = TransactionParser::default();
                let (names, history) =
                    self.keyed_history(|line| line.transaction(&mut registers, &mut symbols))?;
                let model = registers.finish(&mut symbols);
                AnyHistory::Registers(Keyed::with_symbols(model, names, symbols), history)
            }
        })
    }

    fn store(&self) -> Result<AnyHistory, ReadError> {
        let mut symbols = Symbols::default();
        // A failed compare-and-set may record the value that it observed. If any of them does not,
        // ignore the observed values for all of them.
        let silent_mismatch = self.lines.iter().any(|it| it.is_mismatch() && it.answer.is_none());
        let (names, history) = self.keyed_history(|line| {
            let operation = line.store(silent_mismatch, Key::X, &mut symbols)?;
            line.key()?;
            Ok(operation)
        })?;
        self.reject_mixed_arithmetic(&symbols)?;
        let model = Store { silent_mismatch, nil: symbols.get("nil") };
        Ok(AnyHistory::Store(Keyed::with_symbols(model, names, symbols), history))
    }

    /// Rejects a history that has both `add` and non-integer values. Such values are stored as
    /// integer codes, and arithmetic on a code is meaningless.
    fn reject_mixed_arithmetic(&self, symbols: &Symbols) -> Result<(), ReadError> {
        match self.lines.iter().find(|line| line.call() == "add") {
            Some(line) if !symbols.is_empty() => line.unknown_call(messages::MIXED_ADD.text()),
            _ => Ok(()),
        }
    }

    fn history<I, O>(
        &self,
        mut read: impl FnMut(&Line<'a>) -> Result<(I, Option<O>), ReadError>,
    ) -> Result<History<I, O>, ReadError> {
        let (mut calls, mut failed) = (Vec::with_capacity(self.lines.len()), Vec::new());
        for line in self.lines {
            let (input, output) = read(line)?;
            let invoked = self.logical_time(&line.invoked);
            let returned = line.returned.as_ref().map(|time| self.logical_time(time));
            let output = output.filter(|_| returned.is_some());
            let call = Call { process: line.client, invoked, returned, input, output };
            if line.is_refused() {
                failed.push(Call { output: None, ..call });
            } else {
                calls.push(call);
            }
        }
        Ok(History::new(calls).with_failed(failed))
    }

    /// Builds a history that is partitioned by each line's optional `key`.
    fn keyed_history<I, O>(
        &self,
        mut read: impl FnMut(&Line<'a>) -> Result<(I, Option<O>), ReadError>,
    ) -> Result<NamedHistory<I, O>, ReadError> {
        let mut names = Names::default();
        let history = self.history(|line| {
            let (input, output) = read(line)?;
            let key = line.key.as_ref().filter(|key| !key.is_nil());
            Ok(((names.id(&key.map_or_default(Value::label)), input), output))
        })?;
        Ok((names.into_list(), history))
    }
}

/// An operation's input, and its output if that is known.
type InterpretResult<I, O> = Result<(I, Option<O>), ReadError>;

impl Line<'_> {
    fn unknown_call<T>(&self, problem: Text) -> Result<T, ReadError> {
        Err(ReadError {
            is_unknown_call: true,
            ..ReadError::new(self.number, problem, self.call())
        })
    }

    /// Returns the `key` field, which is required.
    fn key(&self) -> Result<String, ReadError> {
        match &self.key {
            Some(name @ (Value::Text(_) | Value::Number(_))) => Ok(name.label()),
            other => {
                Err(self
                    .error(text!("missing or invalid key\nuse a name or a number"), other.as_ref()))
            }
        }
    }

    fn code(
        &self,
        name: &'static str,
        field: Option<&Value<'_>>,
        symbols: &mut Symbols,
    ) -> Result<i64, ReadError> {
        let value = field.ok_or_else(|| self.error(text!("missing field \"{name}\""), None))?;
        Ok(value.code(symbols))
    }

    fn value(&self, symbols: &mut Symbols) -> Result<i64, ReadError> {
        self.code("value", self.value.as_ref(), symbols)
    }

    fn expected(&self, symbols: &mut Symbols) -> Result<i64, ReadError> {
        self.code("expected", self.expected.as_ref(), symbols)
    }

    /// Returns the `answer` field: `None` if it is absent, and `Some(None)` if it is null.
    fn answer(&self, symbols: &mut Symbols) -> Option<Option<i64>> {
        self.answer.as_ref().map(|answer| (!answer.is_nil()).then(|| answer.code(symbols)))
    }

    /// Returns the `answer` field as a Boolean, if present.
    fn boolean_answer(&self) -> Result<Option<bool>, ReadError> {
        let Some(answer) = &self.answer else { return Ok(None) };
        let invalid = || {
            self.error(
                text!("\"{name}\" is not a Boolean\nuse true or false", name = "answer"),
                Some(answer),
            )
        };
        answer.boolean().map(Some).ok_or_else(invalid)
    }

    fn reject_nil(&self, field: Option<&Value<'_>>) -> Result<(), ReadError> {
        match field {
            Some(nil) if nil.is_nil() => Err(self.error(messages::NOT_NIL.text(), field)),
            _ => Ok(()),
        }
    }

    fn register(
        &self,
        kind: ModelKind,
        symbols: &mut Symbols,
    ) -> InterpretResult<RegisterInput, RegisterOutput> {
        match self.call() {
            "read" => {
                let value = self.answer(symbols).map(|it| it.or_else(|| Some(symbols.nil())));
                Ok((RegisterInput::Read, value.map(RegisterOutput::Value)))
            }
            "write" => Ok((RegisterInput::Write(self.value(symbols)?), Some(RegisterOutput::Done))),
            "cas" if kind == ModelKind::CasRegister => {
                let input = RegisterInput::Cas(self.expected(symbols)?, self.value(symbols)?);
                let mismatch = self.is_mismatch();
                let output = if mismatch { RegisterOutput::Mismatch } else { RegisterOutput::Done };
                Ok((input, Some(output)))
            }
            _ if kind == ModelKind::CasRegister => {
                self.unknown_call(text!("unknown call\nthis model supports read, write and cas"))
            }
            _ => self.unknown_call(text!(
                "unknown call\nthis model supports read and write; for cas, use the cas-register \
                 model"
            )),
        }
    }

    fn store(
        &self,
        silent_mismatch: bool,
        key: Key,
        symbols: &mut Symbols,
    ) -> InterpretResult<Operation, OperationResult> {
        let operation = match self.call() {
            "get" => Operation::Get { key },
            "delete" => Operation::Delete { key },
            "set" | "put" => Operation::Set { key, value: self.value(symbols)? },
            "add" => Operation::Add { key, value: self.value(symbols)? },
            "cas" => {
                let expected = self.expected(symbols)?;
                Operation::Cas { key, expected, value: self.value(symbols)? }
            }
            _ => {
                return self.unknown_call(text!(
                    "unknown call\nthis model supports get, put (or set), delete, cas and add"
                ));
            }
        };
        let answer = self.answer(symbols);
        let answer = match operation {
            _ if self.is_mismatch() => {
                Some(OperationResult::Mismatch(answer.flatten().filter(|_| !silent_mismatch)))
            }
            // The result of a write can be inferred if it is not recorded.
            Operation::Set { value, .. } | Operation::Cas { value, .. } => {
                let written = Some(value).filter(|value| symbols.get("nil") != Some(*value));
                Some(OperationResult::Value(answer.unwrap_or(written)))
            }
            Operation::Delete { .. } => Some(OperationResult::Value(answer.flatten())),
            _ => answer.map(OperationResult::Value),
        };
        Ok((operation, answer))
    }

    /// Parses a consensus proposal. A proposal returns the result of whichever command was decided,
    /// so a missing `answer` cannot be inferred.
    fn proposal(
        &self,
        symbols: &mut Symbols,
    ) -> InterpretResult<(u32, Operation), OperationResult> {
        let name = self.key.as_ref();
        let key = name.and_then(Value::text).and_then(Key::new);
        let key = key.ok_or_else(|| {
            self.error(
                text!(
                    "missing or invalid key\nuse 1 to 8 characters from a-z and 0-9, starting with \
                     a letter"
                ),
                name,
            )
        })?;
        let (operation, answer) = self.store(false, key, symbols)?;
        if symbols.get("nil").is_some() {
            return Err(ReadError::new(self.number, messages::NOT_NIL.text(), "null"));
        }
        Ok(((0, operation), answer.filter(|_| self.answer.is_some())))
    }

    fn text_store(&self) -> InterpretResult<TextInput, TextOutput> {
        let text = |name: &'static str, value: Option<&Value<'_>>| {
            let text = value.and_then(Value::text).map(str::to_owned);
            text.ok_or_else(|| self.error(messages::NOT_A_STRING.with([name.into()]), value))
        };
        let value = || text("value", self.value.as_ref());
        match self.call() {
            "get" => {
                let read = match &self.answer {
                    None => None,
                    Some(nil_value) if nil_value.is_nil() => Some(String::new()),
                    answer => Some(text("answer", answer.as_ref())?),
                };
                Ok((TextInput::Get(self.key()?), read.map(TextOutput::Value)))
            }
            "put" => Ok((TextInput::Put(self.key()?, value()?), Some(TextOutput::Done))),
            "append" => Ok((TextInput::Append(self.key()?, value()?), Some(TextOutput::Done))),
            _ => self.unknown_call(text!(
                "unknown call\na history with append supports only get, put and append; record set \
                 as put, and delete as a put of \"\""
            )),
        }
    }

    fn queue(&self, symbols: &mut Symbols) -> InterpretResult<QueueInput, QueueOutput> {
        match self.call() {
            "enqueue" => {
                self.reject_nil(self.value.as_ref())?;
                Ok((QueueInput::Enqueue(self.value(symbols)?), Some(QueueOutput::Done)))
            }
            "dequeue" => Ok((QueueInput::Dequeue, self.answer(symbols).map(QueueOutput::Front))),
            _ => self.unknown_call(text!("unknown call\nthis model supports enqueue and dequeue")),
        }
    }

    fn set(&self, symbols: &mut Symbols) -> InterpretResult<SetInput, SetOutput> {
        let input = match self.call() {
            "add" => SetInput::Add(self.value(symbols)?),
            "remove" => SetInput::Remove(self.value(symbols)?),
            "contains" => SetInput::Contains(self.value(symbols)?),
            "read" => {
                let Some(answer) = &self.answer else { return Ok((SetInput::Read, None)) };
                let invalid = || {
                    self.error(
                        text!(
                            "\"{name}\" is not a list of values\nuse a list such as [1,2]",
                            name = "answer"
                        ),
                        Some(answer),
                    )
                };
                let elements = answer.codes(symbols).ok_or_else(invalid)?;
                return Ok((SetInput::Read, Some(SetOutput::All(elements))));
            }
            _ => {
                return self.unknown_call(text!(
                    "unknown call\nthis model supports add, remove, contains and read"
                ));
            }
        };
        Ok((input, self.boolean_answer()?.map(SetOutput::Bool)))
    }

    fn lock(&self) -> InterpretResult<LockInput, LockOutput> {
        let input = match self.call() {
            "acquire" => LockInput::Acquire,
            "release" => LockInput::Release,
            _ => {
                return self
                    .unknown_call(text!("unknown call\nthis model supports acquire and release"));
            }
        };
        let done = self.boolean_answer()?.unwrap_or(true);
        Ok((input, Some(if done { LockOutput::Done } else { LockOutput::Refused })))
    }

    fn transaction(
        &self,
        registers: &mut TransactionParser,
        symbols: &mut Symbols,
    ) -> InterpretResult<Transaction, ReadResults> {
        if self.call() != "transaction" {
            return self
                .unknown_call(text!("unknown call\nthis model supports only \"transaction\""));
        }
        let mut steps = |value: Option<&Value<'_>>| {
            let steps = value.and_then(|value| registers.read(value, symbols));
            steps.ok_or_else(|| match value {
                Some(value) if transactions::is_list_append(value) => self.error(
                    text!("the list-append workload is not supported\ncheck it with Jepsen's Elle"),
                    Some(value),
                ),
                _ => self.error(messages::TRANSACTION.text(), value),
            })
        };
        let (invoked_steps, _) = steps(self.value.as_ref())?;
        if self.answer.is_none() {
            return Ok((invoked_steps, None));
        }
        let (completed_steps, read_results) = steps(self.answer.as_ref())?;
        if completed_steps != invoked_steps {
            return Err(
                self.error(text!("the value does not match the invocation"), self.answer.as_ref())
            );
        }
        Ok((invoked_steps, Some(read_results)))
    }
}
