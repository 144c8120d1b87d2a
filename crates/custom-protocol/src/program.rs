//! A compiled script: either the user's protocol, or a checker script that defines properties for
//! it.

use std::collections::BTreeMap;
use std::rc::Rc;

use quorate_core::Digest;
use quorate_scenario::custom::{CHECKER_MARKER, CODE_MARKER};
use rhai::{AST, ASTFlags, Dynamic, Stmt};

use crate::diagnostic::{Diagnostic, localized};
use crate::limits::{HANDLER_OPERATIONS_MAX, LINE_CHARACTERS_MAX, SOURCE_BYTES_MAX};
use crate::sandbox::{Budget, CallResult, Caller, Sandbox, Script, with_sandbox};
use crate::syntax::{Outline, instrument, line_and_column};
use crate::value::{Size, Value};

/// Converting or comparing this many values costs one operation.
pub(crate) const VALUES_PER_WORK: usize = 2;
/// The overhead of a function call, in operations.
pub(crate) const WORK_PER_CALL: u64 = 10;

/// The executable form of a script. It cannot be shared between threads.
pub(crate) struct Program {
    script: Rc<Script>,
    constants_size: Size,
    digest: u64,
}

/// A call to a script function.
pub(crate) struct Call<'a> {
    pub(crate) function: &'a str,
    pub(crate) this: &'a mut Dynamic,
    pub(crate) arguments: Vec<Dynamic>,
    /// The total size of `this` and the arguments.
    pub(crate) size: Size,
    pub(crate) operations_max: u64,
    /// The number of operations already charged to this call, including earlier executions if the
    /// call is being rerun.
    pub(crate) operations_used: u64,
}

impl Program {
    /// Compiles [normalized](normalize) source.
    pub(crate) fn compile(source: &str) -> Result<(Self, Outline), Diagnostic> {
        validate_source_text(source)?;
        with_sandbox(|sandbox| {
            let (ast, lexemes) = sandbox.parse(source)?;
            check_top_level(&ast)?;
            let outline = Outline::new(lexemes);
            let instrumented = instrument(source, &outline)?;
            Sandbox::check_variables(source, &outline)?;
            let digest = Digest::of(source);
            let budget = Budget {
                operations: HANDLER_OPERATIONS_MAX,
                used: 0,
                size: Size::default(),
                seed: digest,
            };
            let script = sandbox.load(instrumented, budget)?;
            let constants_size = script.constants.values().map(Value::measure).sum();
            Ok((Self { script, constants_size, digest }, outline))
        })
    }

    pub(crate) fn constants(&self) -> &BTreeMap<String, Value> {
        &self.script.constants
    }

    /// True if the function may modify its first argument.
    pub(crate) fn mutates_argument(&self, function: &str) -> bool {
        self.script.instrumentation.mutating_functions.contains(function)
    }

    pub(crate) fn call(&self, call: Call<'_>, caller: Caller) -> CallResult {
        self.call_as(call, Some(caller))
    }

    /// Without a caller, every API function that depends on the run fails.
    pub(crate) fn call_as(&self, mut call: Call<'_>, caller: Option<Caller>) -> CallResult {
        let budget = Budget {
            operations: call.operations_max,
            used: call.operations_used,
            size: call.size + self.constants_size,
            seed: self.digest,
        };
        let mut arguments: Vec<_> = [call.this].into_iter().chain(&mut call.arguments).collect();
        let function = (call.function, &mut arguments[..]);
        with_sandbox(|sandbox| sandbox.call(&self.script, function, caller, budget))
    }
}

/// Strips the byte order mark and trailing whitespace, and converts line endings to LF. Editors and
/// file transfers can change these details, which must not affect shared links or runs.
pub(crate) fn normalize(source: &str) -> String {
    let source = source.trim_start_matches('\u{feff}').trim_end();
    if source.is_empty() {
        return String::new();
    }
    source.replace("\r\n", "\n").replace('\r', "\n") + "\n"
}

fn validate_source_text(source: &str) -> Result<(), Diagnostic> {
    // The final newline does not count, because `normalize` may have added it.
    if source.trim_end().len() > SOURCE_BYTES_MAX {
        return Err(source_too_large());
    }
    for (number, line) in (1..).zip(source.lines()) {
        // Scenario files embed the source verbatim, and the CLI prints these files to the terminal.
        let control = line.chars().position(|it| it.is_control() && it != '\t');
        let message = if control.is_some() {
            localized!("the code contains a control character")
        } else if line.chars().count() > LINE_CHARACTERS_MAX {
            localized!("this line is longer than {LINE_CHARACTERS_MAX} characters")
        } else if [CODE_MARKER, CHECKER_MARKER].contains(&line.trim()) {
            localized!("this line is reserved as a separator in scenario files")
        } else {
            continue;
        };
        return Err(message.at(number, control.unwrap_or(0) as u32 + 1));
    }
    Ok(())
}

pub(crate) fn source_too_large() -> Diagnostic {
    localized!("the code is larger than {SOURCE_BYTES_MAX} bytes").at(0, 0)
}

fn check_top_level(ast: &AST) -> Result<(), Diagnostic> {
    let is_constant =
        |it: &&Stmt| matches!(it, Stmt::Var(_, flags, _) if flags.contains(ASTFlags::CONSTANT));
    let Some(statement) = ast.statements().iter().find(|it| !is_constant(it) && !it.is_noop())
    else {
        return Ok(());
    };
    let (line, column) = line_and_column(statement.position());
    let message = localized!(
        "only `fn` and `const` are allowed at the top level; initialize the node's state in \
         `on_start`"
    );
    Err(message.at(line, column))
}
