//! Connects a script's commands and initial values to the engine.

use std::rc::Rc;

use quorate_core::{
    AdminCommand, AdminCommandInfo, Command, CompactSort, NodeId, Operation, PooledString,
    RequestId, SharedVec, Text, text,
};
use rhai::Dynamic;

use crate::declarations::inputs::{PEER, TYPE};
use crate::declarations::teaching::sentence;
use crate::diagnostic::{Diagnostic, Localized};
use crate::limits::{INPUT_MAX, INPUT_OPERATIONS_MAX};
use crate::names::{Handler, WARNING_FUNCTION};
use crate::program::Call;
use crate::sandbox::{Caller, ClusterInfo};
use crate::value::Value;
use crate::view;

/// Builds the argument of `on_command`.
pub(crate) fn command_value(info: &AdminCommandInfo, command: AdminCommand) -> Value {
    let arguments = info.form.iter().flat_map(|form| form.arguments).zip(command.values);
    let mut fields: Vec<_> =
        arguments.map(|(it, value)| (it.id, Value::of_input(it, value))).collect();
    fields.push((TYPE, Value::String(info.id.into())));
    fields.extend(command.subject.map(|peer| (PEER, Value::Int(peer.index() as i64))));
    fields.compact_sort_by_key(|it| it.0);
    Value::map(fields.into_iter().map(|(key, value)| (key.into(), value)).collect())
}

impl ClusterInfo {
    /// Calls a function that may read the settings, but no state.
    fn call(self, function: &str, argument: Option<Value>) -> Result<Value, Diagnostic> {
        let call = Call {
            function,
            this: &mut Dynamic::from(()),
            arguments: argument.iter().map(Value::to_dynamic).collect(),
            size: argument.iter().map(Value::measure).sum(),
            operations_max: INPUT_OPERATIONS_MAX,
            operations_used: 0,
        };
        let caller = Caller::Property(self, SharedVec::new(), SharedVec::new());
        let result = self.definition.programs().code.call(call, caller).value?;
        Value::from_dynamic(&result).map_err(|error| error.at(0, 0))
    }

    /// See [`AnyProtocol::evaluate`](quorate_core::AnyProtocol::evaluate).
    pub(crate) fn evaluate(
        self,
        function: &str,
        node: Option<NodeId>,
    ) -> Result<i32, PooledString> {
        let reason = match self.call(function, node.map(|it| Value::Int(it.index() as i64))) {
            Ok(Value::Bool(is_member)) => return Ok(is_member.into()),
            Ok(Value::Int(value)) if value.unsigned_abs() <= INPUT_MAX as u64 => {
                return Ok(value as i32);
            }
            Ok(value) => Localized::untranslated(&value.display(40)),
            Err(error) => error.with_line(),
        };
        let requirement = Localized::new(&|language| {
            let result = reason.get(language);
            quorate_core::tr!(language, "an integer from `{function}`, but the result is: {result}")
        });
        Err(requirement.pooled())
    }

    /// See [`AnyProtocol::input_warning`](quorate_core::AnyProtocol::input_warning).
    pub(crate) fn warning(self, request: Option<Operation>) -> Option<Text> {
        let definition = self.definition;
        if request.is_some() && !definition.handlers.contains(&Handler::Request) {
            return Some(text!("this protocol ignores client requests"));
        }
        if !definition.declarations.has_input_warning {
            return None;
        }
        let id = RequestId { client: NodeId::client(0), sequence: 1 };
        let request = request.map(|operation| Value::Request(Rc::new(Command { id, operation })));
        let warning = match self.call(WARNING_FUNCTION, Some(request.unwrap_or(Value::Unit))) {
            Ok(Value::Unit) => return None,
            Ok(value) => sentence(&value).unwrap_or_else(|error| error.within(WARNING_FUNCTION)),
            Err(error) => error.with_line(),
        };
        Some(view::text(warning.pooled()))
    }
}

/// Fails if a script's opening is not a valid scenario.
pub(crate) fn check_opening(
    protocol: &'static dyn quorate_core::AnyProtocol,
) -> Result<(), Diagnostic> {
    quorate_scenario::opening(protocol, 1).map(drop).map_err(|error| {
        let reason = |language| error.problem.describe(&error.found, language);
        Localized::new(&|language| {
            quorate_core::tr!(
                language,
                "is not a valid scenario: {reason}",
                reason = reason(language)
            )
        })
        .within("opening")
        .at(0, 0)
    })
}
