//! Parses the operations of each object type from events.

use quorate_core::{Key, Operation, OperationResult, Text, text};

use super::audit::is_acknowledgment;
use super::events::ProcessId;
use super::transactions::TransactionParser;
use super::value::Value;
use super::{ReadError, messages, unused_fields};
use crate::model::{
    Access, LockInput, LockOutput, ReadResults, RegisterInput, RegisterOutput, Symbols, TextInput,
    TextOutput, Transaction,
};

/// The content of an event.
#[derive(Clone, Copy)]
pub(super) struct EventFields<'b, 'a> {
    pub(super) line: usize,
    pub(super) process: &'b ProcessId,
    pub(super) function: &'b Value<'a>,
    pub(super) value: Option<&'b Value<'a>>,
    /// The event's remaining fields.
    pub(super) record: Option<&'b Value<'a>>,
}

impl<'b, 'a> EventFields<'b, 'a> {
    /// Returns the value as a pair, if it is a list of two elements.
    pub(super) fn pair(&self) -> Option<(&'b Value<'a>, &'b Value<'a>)> {
        self.value?.pair()
    }

    pub(super) fn function(&self) -> &'b str {
        self.function.name().unwrap_or_default()
    }

    pub(super) fn is_read(&self) -> bool {
        ["read", "get", "dequeue", "drain"].contains(&self.function())
    }

    /// Checks that this completion has the same function as its invocation.
    pub(super) fn expect_function(&self, function: &str) -> Result<(), ReadError> {
        if self.function() == function {
            return Ok(());
        }
        Err(ReadError::new(
            self.line,
            messages::COMPLETION_MISMATCH.text(),
            &self.function.to_display_string(),
        ))
    }

    pub(super) fn unknown_function<T>(&self, problem: Text) -> Result<T, ReadError> {
        let other_model = match self.function() {
            "txn" => Some("multi-register"),
            "enqueue" | "dequeue" | "drain" => Some("queue"),
            "acquire" | "release" => Some("mutex"),
            _ => None,
        };
        let problem = other_model.map_or(problem, |it| {
            text!("this model does not support the operation\nuse the {model} model", model = it)
        });
        Err(ReadError::new(self.line, problem, &self.function.to_display_string()))
    }

    pub(super) fn invalid_value<T>(&self, problem: Text) -> Result<T, ReadError> {
        let found = self.value.map_or_default(Value::to_display_string);
        Err(ReadError::new(self.line, problem, &found))
    }

    /// Returns one of the event's remaining fields.
    pub(super) fn field(&self, name: &str) -> Option<&'b Value<'a>> {
        self.record?.get(name)
    }

    /// Returns the value of the `:key` field as a string.
    pub(super) fn key(&self) -> Option<String> {
        self.field("key").filter(|key| !key.is_nil()).map(Value::label)
    }

    /// Returns the integer code of the value.
    pub(super) fn code(&self, symbols: &mut Symbols) -> Result<i64, ReadError> {
        let Some(value) = self.value else {
            return self.invalid_value(text!("missing field \"{name}\"", name = ":value"));
        };
        Ok(value.code(symbols))
    }

    /// Returns the integer codes of the elements in a collection value.
    pub(super) fn elements<C: FromIterator<i64>>(
        &self,
        symbols: &mut Symbols,
    ) -> Result<C, ReadError> {
        let codes = self.value.and_then(|value| value.codes(symbols));
        codes.map_or_else(
            || {
                self.invalid_value(text!(
                    "\"{name}\" is not a list of values\nuse a list such as [1,2]",
                    name = ":value"
                ))
            },
            Ok,
        )
    }

    /// Returns the result of a read, if it is recorded.
    pub(super) fn read(&self, symbols: &mut Symbols) -> Result<Option<Option<i64>>, ReadError> {
        match self.value {
            None => Ok(None),
            Some(nil_value) if nil_value.is_nil() => Ok(Some(None)),
            Some(_) => Ok(Some(Some(self.code(symbols)?))),
        }
    }

    fn code_pair(&self, symbols: &mut Symbols) -> Result<(i64, i64), ReadError> {
        let Some((from, to)) = self.pair() else {
            return self.invalid_value(text!(
                "invalid value for :cas\nuse [FROM TO], or [KEY [FROM TO]] if the history has keys"
            ));
        };
        Ok((from.code(symbols), to.code(symbols)))
    }

    /// Checks that the arguments repeated in a completion match the invocation.
    pub(super) fn expect_same<I: PartialEq>(
        &self,
        completed: &I,
        invoked: &I,
    ) -> Result<(), ReadError> {
        if completed == invoked {
            Ok(())
        } else {
            self.invalid_value(text!("the value does not match the invocation"))
        }
    }
}

/// Parses the events for one object type.
pub(super) trait OperationParser {
    type Input: Clone;
    type Output;

    /// The functions of this object type.
    const FUNCTIONS: &'static [&'static str];
    /// The key for events that do not specify one.
    const DEFAULT_KEY: &'static str = "";
    /// The default function for events without `:f`. It is set only for object types that support a
    /// single function.
    const DEFAULT_FUNCTION: Option<&'static str> = None;
    /// True if the `:answer` field contains a result.
    const READS_ANSWER: bool = false;
    /// True if a read returns a list of values rather than one value.
    const READS_LIST: bool = false;

    /// Returns true if the operation cannot be checked without its result.
    fn needs_result(fields: &EventFields<'_, '_>, _input: &Self::Input) -> bool {
        fields.is_read()
    }

    /// Parses the operation from an invocation.
    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<Self::Input, ReadError>;

    /// Parses the result from a successful completion, if it is recorded.
    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &Self::Input,
        symbols: &mut Symbols,
    ) -> Result<Option<Self::Output>, ReadError>;

    /// Parses the value that a failed operation observed, if it is recorded.
    fn parse_failure(
        &mut self,
        _fields: &EventFields<'_, '_>,
        _input: &Self::Input,
        _symbols: &mut Symbols,
    ) -> Result<Option<Self::Output>, ReadError> {
        Ok(None)
    }

    /// Returns true if a two-element value is the operation's argument rather than a `[KEY VALUE]`
    /// pair.
    fn is_argument_pair(_function: &Value<'_>, _first: &Value<'_>, _second: &Value<'_>) -> bool {
        false
    }
}

/// Returns true for the `[FROM TO]` argument of a compare-and-set.
fn is_cas_argument(function: &Value<'_>, second: &Value<'_>) -> bool {
    function.name() == Some("cas") && second.pair().is_none()
}

/// Parses operations on a register.
pub(super) struct RegisterParser {
    /// Whether compare-and-set is supported.
    pub(super) supports_cas: bool,
}

impl OperationParser for RegisterParser {
    type Input = RegisterInput;
    type Output = RegisterOutput;
    const FUNCTIONS: &'static [&'static str] = &["read", "write", "cas"];

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<RegisterInput, ReadError> {
        match fields.function() {
            "read" => Ok(RegisterInput::Read),
            "write" => Ok(RegisterInput::Write(fields.code(symbols)?)),
            "cas" if self.supports_cas => {
                fields.code_pair(symbols).map(|(from, to)| RegisterInput::Cas(from, to))
            }
            _ if self.supports_cas => fields.unknown_function(text!(
                "unknown function\nthis model supports :read, :write and :cas; for :add, use kv or \
                 set"
            )),
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :read and :write; for :cas, use the \
                 cas-register model; for :add, use kv or set"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &RegisterInput,
        symbols: &mut Symbols,
    ) -> Result<Option<RegisterOutput>, ReadError> {
        fields.expect_function(match input {
            RegisterInput::Read => "read",
            RegisterInput::Write(_) => "write",
            RegisterInput::Cas(..) => "cas",
        })?;
        if *input == RegisterInput::Read {
            let value = fields.read(symbols)?.map(|value| value.or_else(|| Some(symbols.nil())));
            return Ok(value.map(RegisterOutput::Value));
        }
        if fields.value.is_some() {
            fields.expect_same(&self.parse_invocation(fields, symbols)?, input)?;
        }
        Ok(Some(RegisterOutput::Done))
    }

    fn is_argument_pair(function: &Value<'_>, _first: &Value<'_>, second: &Value<'_>) -> bool {
        is_cas_argument(function, second)
    }
}

/// Parses operations on one key of a numeric store.
#[derive(Default)]
pub(super) struct StoreParser {
    /// The line of the first `:add`.
    first_add: Option<usize>,
}

impl StoreParser {
    /// Rejects a history that has both `:add` and non-integer values. Such values are stored as
    /// integer codes, and arithmetic on a code is meaningless.
    pub(super) fn reject_mixed_arithmetic(&self, symbols: &Symbols) -> Result<(), ReadError> {
        match self.first_add {
            Some(line) if !symbols.is_empty() => {
                Err(ReadError::new(line, messages::MIXED_ADD.text(), ":add"))
            }
            _ => Ok(()),
        }
    }

    /// Parses the result from a completion's `:value`, or checks that it repeats the arguments.
    fn result_in_value(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &Operation,
        symbols: &mut Symbols,
    ) -> Result<Option<Option<i64>>, ReadError> {
        let Some(value) = fields.value else { return Ok(None) };
        match input {
            Operation::Get { .. } => return fields.read(symbols),
            Operation::Delete { .. } => unused_fields::check_delete(fields, true)?,
            // The completion of an add contains either the increment or `[INCREMENT SUM]`.
            Operation::Add { value, .. } if fields.pair().is_some() => {
                let (added, sum) = fields.code_pair(symbols)?;
                fields.expect_same(&added, value)?;
                return Ok(Some(Some(sum)));
            }
            _ if value.is_nil() && fields.field("answer").is_some() => {}
            _ => fields.expect_same(&self.parse_invocation(fields, symbols)?, input)?,
        }
        Ok(None)
    }

    /// Parses the result from the `:answer` field. This field is a Quorate extension that Jepsen
    /// ignores.
    fn answer(
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<Option<Option<i64>>, ReadError> {
        EventFields { value: fields.field("answer"), ..*fields }.read(symbols)
    }
}

impl OperationParser for StoreParser {
    type Input = Operation;
    type Output = OperationResult;
    const FUNCTIONS: &'static [&'static str] = &["read", "write", "cas", "add", "delete"];
    const DEFAULT_KEY: &'static str = "x";
    const READS_ANSWER: bool = true;

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<Operation, ReadError> {
        let key = Key::X;
        match fields.function() {
            "read" => Ok(Operation::Get { key }),
            "delete" => {
                unused_fields::check_delete(fields, false)?;
                Ok(Operation::Delete { key })
            }
            "write" => Ok(Operation::Set { key, value: fields.code(symbols)? }),
            "add" => {
                self.first_add.get_or_insert(fields.line);
                Ok(Operation::Add { key, value: fields.code(symbols)? })
            }
            "cas" => fields.code_pair(symbols).map(|(expected, value)| Operation::Cas {
                key,
                expected,
                value,
            }),
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :read, :write, :cas, :add and :delete"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &Operation,
        symbols: &mut Symbols,
    ) -> Result<Option<OperationResult>, ReadError> {
        fields.expect_function(match input {
            Operation::Get { .. } => "read",
            Operation::Delete { .. } => "delete",
            Operation::Add { .. } => "add",
            Operation::Set { .. } => "write",
            Operation::Cas { .. } => "cas",
        })?;
        let recorded = self.result_in_value(fields, input, symbols)?;
        let answer = Self::answer(fields, symbols)?;
        if let (Some(Some(recorded)), Some(answer)) = (recorded, answer)
            && answer != Some(recorded)
        {
            return fields.invalid_value(text!(
                "the result in :value differs from :answer\nrecord it in only one of them"
            ));
        }
        let implied = match *input {
            Operation::Get { .. } | Operation::Add { .. } => None,
            Operation::Delete { .. } => Some(None),
            Operation::Set { value, .. } | Operation::Cas { value, .. } => {
                Some((symbols.get("nil") != Some(value)).then_some(value))
            }
        };
        Ok(answer.or(recorded).or(implied).map(OperationResult::Value))
    }

    fn parse_failure(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &Operation,
        symbols: &mut Symbols,
    ) -> Result<Option<OperationResult>, ReadError> {
        let is_cas = matches!(input, Operation::Cas { .. });
        Ok(Self::answer(fields, symbols)?.filter(|_| is_cas).map(OperationResult::Mismatch))
    }

    fn is_argument_pair(function: &Value<'_>, _first: &Value<'_>, second: &Value<'_>) -> bool {
        is_cas_argument(function, second)
    }
}

/// Parses operations on a lock.
pub(super) struct LockParser;

impl OperationParser for LockParser {
    type Input = LockInput;
    type Output = LockOutput;
    const FUNCTIONS: &'static [&'static str] = &["acquire", "release"];

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        _symbols: &mut Symbols,
    ) -> Result<LockInput, ReadError> {
        match fields.function() {
            // Reject a non-nil value instead of ignoring it, because it might identify one of
            // several locks.
            _ if fields.value.is_some_and(|value| !value.is_nil()) => {
                fields.invalid_value(messages::LOCK_VALUE.text())
            }
            "acquire" => Ok(LockInput::Acquire),
            "release" => Ok(LockInput::Release),
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :acquire and :release"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &LockInput,
        _symbols: &mut Symbols,
    ) -> Result<Option<LockOutput>, ReadError> {
        fields.expect_function(if *input == LockInput::Acquire { "acquire" } else { "release" })?;
        if fields.value.and_then(Value::boolean) == Some(false) {
            return fields.invalid_value(text!(
                "the result contradicts \":type\"\ncorrect one of them; record a timeout as :info"
            ));
        }
        if fields.value.is_some_and(|value| !is_acknowledgment(value, None)) {
            return fields.invalid_value(messages::LOCK_VALUE.text());
        }
        Ok(Some(LockOutput::Done))
    }
}

impl OperationParser for TransactionParser {
    type Input = Transaction;
    type Output = ReadResults;
    const FUNCTIONS: &'static [&'static str] = &["txn", "read", "write"];
    const DEFAULT_FUNCTION: Option<&'static str> = Some(":txn");
    const READS_LIST: bool = true;

    fn needs_result(_fields: &EventFields<'_, '_>, input: &Transaction) -> bool {
        input.iter().any(|step| matches!(step, Access::Read(_)))
    }

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<Transaction, ReadError> {
        let steps = fields.value.and_then(|value| self.read(value, symbols));
        steps.map_or_else(
            || fields.invalid_value(messages::TRANSACTION.text()),
            |(steps, _)| Ok(steps),
        )
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &Transaction,
        symbols: &mut Symbols,
    ) -> Result<Option<ReadResults>, ReadError> {
        let Some(value) = fields.value else { return Ok(None) };
        let Some((steps, results)) = self.read(value, symbols) else {
            return fields.invalid_value(messages::TRANSACTION.text());
        };
        fields.expect_same(&steps, input)?;
        Ok(Some(results))
    }

    /// A two-element value is a transaction if its first element is a list, because a key is never
    /// a list.
    fn is_argument_pair(_function: &Value<'_>, first: &Value<'_>, _second: &Value<'_>) -> bool {
        first.list().is_some()
    }
}

/// Parses operations on a string store, in which every event has a `:key`.
pub(super) struct TextParser;

impl OperationParser for TextParser {
    type Input = TextInput;
    type Output = TextOutput;
    const FUNCTIONS: &'static [&'static str] = &["get", "put", "append"];

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        _symbols: &mut Symbols,
    ) -> Result<TextInput, ReadError> {
        let Some(key) = fields.field("key").map(Value::label) else {
            return Err(ReadError::new(
                fields.line,
                text!("missing field \"{name}\"", name = ":key"),
                "",
            ));
        };
        let text = || match fields.value.and_then(Value::text) {
            Some(text) => Ok(text.to_owned()),
            None => fields.invalid_value(messages::NOT_A_STRING.with([":value".into()])),
        };
        match fields.function() {
            "get" => Ok(TextInput::Get(key)),
            "put" => Ok(TextInput::Put(key, text()?)),
            "append" => Ok(TextInput::Append(key, text()?)),
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :get, :put and :append; to use :cas or \
                 :delete, rename :get to :read and :put to :write"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &TextInput,
        symbols: &mut Symbols,
    ) -> Result<Option<TextOutput>, ReadError> {
        if self.parse_invocation(fields, symbols)? != *input {
            return fields.unknown_function(messages::COMPLETION_MISMATCH.text());
        }
        if !matches!(input, TextInput::Get(_)) {
            return Ok(Some(TextOutput::Done));
        }
        match fields.value {
            None => Ok(None),
            Some(Value::Text(text)) => Ok(Some(TextOutput::Value(text.clone().into_owned()))),
            Some(_) => fields.invalid_value(messages::NOT_A_STRING.with([":value".into()])),
        }
    }
}
