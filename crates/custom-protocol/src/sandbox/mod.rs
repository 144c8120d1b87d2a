//! A metered Rhai engine that exposes only the script API.

mod api;
mod builtins;
mod errors;
mod meter;
mod opaque;
mod teaching;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use rhai::packages::{self, Package};
use rhai::{AST, Caches, Dynamic, Engine, EvalAltResult, EvalContext, Position, Scope};

pub(crate) use api::{Caller, ClusterInfo, HandlerCall, Reply};
pub(crate) use meter::Budget;
pub(crate) use opaque::{Opaque, OpaqueEvent};
pub(crate) use teaching::NotApplicable;

use self::meter::Meter;
use crate::diagnostic::{Diagnostic, Localized};
use crate::limits::{CALL_DEPTH_MAX, STRING_BYTES_MAX, SYNTAX_DEPTH_MAX, VALUES_MAX};
use crate::request;
use crate::syntax::{HOOK_PREFIX, Hook, Instrumentation, Lexeme, OPERAND_PREFIX, Outline, Probe};
use crate::value::Value;

/// A loaded script.
pub(crate) struct Script {
    ast: AST,
    pub(crate) instrumentation: Instrumentation,
    /// The values of the top-level constants.
    pub(crate) constants: BTreeMap<String, Value>,
    /// Rhai's function resolution caches. They are kept here so that they persist across calls.
    caches: RefCell<Caches>,
}

type RhaiResult<T> = Result<T, Box<EvalAltResult>>;

/// The call depth that Rhai reports inside the entry function.
const FIRST_CALL_LEVEL: usize = 2;

/// A fixed seed for the hashes that Rhai uses to look up functions and `switch` cases. The default
/// seed differs between builds.
const HASHING_SEED: [u64; 4] = [0x7175_6f72, 0x6174_6531, 0x7268_6169, 0x7365_6564];

thread_local! {
    static SANDBOX: Sandbox = Sandbox::new();
}

/// State shared by the engine's callbacks.
#[derive(Default)]
struct Context {
    meter: Meter,
    /// The caller of the running function. `None` while constants are evaluated.
    caller: RefCell<Option<Caller>>,
    script: RefCell<Option<Rc<Script>>>,
    /// The tokens that the parser has read.
    lexemes: RefCell<Vec<Lexeme>>,
}

impl Context {
    /// Stops the script if `result` is an error.
    #[inline]
    fn check<T>(&self, result: Result<T, Localized>) -> RhaiResult<T> {
        result.map_err(|message| {
            self.meter.stop(message);
            Box::new(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE))
        })
    }

    /// Resolves a variable access. `index` is the variable's offset from the end of the scope, or 0
    /// if the offset is unknown. Returns `None` for a local variable, so that Rhai resolves it.
    fn resolve(
        &self,
        name: &str,
        index: usize,
        frame: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Option<Dynamic>> {
        self.check(self.meter.measure_if_due(frame))?;
        let Some(script) = &*self.script.borrow() else { return Ok(None) };
        let Instrumentation { hooks, metered_variables, .. } = &script.instrumentation;
        if let Some(hook) = name.strip_prefix(HOOK_PREFIX) {
            let index = hook.bytes().fold(0, |index, digit| 10 * index + usize::from(digit - b'0'));
            return self.run_hook(&hooks[index], frame).map(Some);
        }
        if let Some((line, name)) =
            name.strip_prefix(OPERAND_PREFIX).and_then(|it| it.split_once('_'))
        {
            let constant = self.resolve(name, 0, frame)?;
            let value = constant.or_else(|| frame.scope().get(name).map(Dynamic::flatten_clone));
            if value.as_ref().is_some_and(Dynamic::is_unit) {
                self.note_unit_comparison(line.parse().unwrap_or(0));
            }
            return Ok(value);
        }
        if index > 0 && metered_variables.contains(name) {
            return Ok(None);
        }
        let local = match index {
            0 => frame.scope().get(name),
            _ => frame.scope().iter_raw().nth(index - 1).map(|(.., value)| value),
        };
        if let Some(value) = local {
            if !metered_variables.contains(name) {
                self.check(self.meter.charge_copy(value))?;
            }
            return Ok(None);
        }
        // Reject unknown names here, because Rhai would resolve a function name to a function
        // pointer.
        let constant =
            script.constants.get(name).ok_or_else(|| errors::unknown_name(name, &script.ast));
        let constant = self.check(constant)?.to_dynamic();
        self.check(self.meter.charge_copy(&constant))?;
        Ok(Some(constant))
    }

    fn run_hook(
        &self,
        hook: &Hook,
        frame: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        if let Some(Probe { line, nesting_cost }) = hook.probe {
            self.meter.enter_line(line);
            self.check(self.meter.enter_frame(frame.call_level(), nesting_cost))?;
        }
        let Some(value) = hook.path.as_ref().and_then(|path| path.read(frame)) else {
            return Ok(Dynamic::UNIT);
        };
        self.check(self.meter.charge_copy(&value))?;
        // Rhai marks the result as read-only. To keep the value writable, wrap it in a shared
        // value, so that only the wrapper is marked. Rhai removes the wrapper when the value is
        // used as an argument or an element.
        Ok(if hook.is_element { value.into_shared() } else { value })
    }
}

/// A thread-local Rhai engine.
pub(crate) struct Sandbox {
    engine: Engine,
    /// A parser that records tokens and rejects undefined variables.
    validator: Engine,
    context: Rc<Context>,
}

/// The outcome of a function call.
pub(crate) struct CallResult {
    pub(crate) value: Result<Dynamic, Diagnostic>,
    /// The caller's context, including the effects that the function recorded.
    pub(crate) caller: Option<Caller>,
    /// The number of operations, weighted by the size of the data.
    pub(crate) operations: u64,
    /// The part of `operations` that was spent on copies.
    pub(crate) copy_operations: u64,
    /// The line numbers of the executed statements, from oldest to newest.
    pub(crate) lines: Vec<u32>,
}

/// Calls `action` with this thread's sandbox.
pub(crate) fn with_sandbox<T>(action: impl FnOnce(&Sandbox) -> T) -> T {
    SANDBOX.with(action)
}

#[expect(deprecated, reason = "Rhai marks its unstable callback APIs as deprecated")]
impl Sandbox {
    fn new() -> Self {
        // This fails only if another thread has already set the seed.
        let _ = rhai::config::hashing::set_hashing_seed(Some(HASHING_SEED));
        let context = Rc::new(Context::default());
        let mut engine = limited_engine();
        for package in [
            packages::ArithmeticPackage::new().as_shared_module(),
            packages::LogicPackage::new().as_shared_module(),
            packages::BasicMathPackage::new().as_shared_module(),
            packages::BasicIteratorPackage::new().as_shared_module(),
            packages::BasicStringPackage::new().as_shared_module(),
            packages::MoreStringPackage::new().as_shared_module(),
            packages::BasicArrayPackage::new().as_shared_module(),
            packages::BasicMapPackage::new().as_shared_module(),
        ] {
            engine.register_global_module(package);
        }
        request::register(&mut engine);
        opaque::register(&mut engine);
        builtins::register(&mut engine, &context);
        api::register(&mut engine, &context);
        teaching::register(&mut engine, &context);
        let callback_context = Rc::clone(&context);
        engine.on_progress(move |_| {
            if callback_context.meter.count_operation() { None } else { Some(Dynamic::UNIT) }
        });
        let callback_context = Rc::clone(&context);
        engine.on_var(move |name, index, frame| callback_context.resolve(name, index, &frame));

        let mut validator = limited_engine();
        let callback_context = Rc::clone(&context);
        validator.on_parse_token(move |token, position, _| {
            callback_context.lexemes.borrow_mut().push(Lexeme::new(&token, position));
            token
        });
        // Raise the depth limits to allow for the calls that instrumentation inserts.
        engine.set_max_expr_depths(3 * SYNTAX_DEPTH_MAX, 3 * SYNTAX_DEPTH_MAX);
        engine.set_max_call_levels(CALL_DEPTH_MAX + FIRST_CALL_LEVEL);
        Self { engine, validator, context }
    }

    /// Parses the original source, and returns its syntax tree and tokens.
    pub(crate) fn parse(&self, source: &str) -> Result<(AST, Vec<Lexeme>), Diagnostic> {
        let ast = self.validator.compile(source);
        let lexemes = self.context.lexemes.take();
        let ast = ast.map_err(|error| errors::syntax_error(&error, source, &lexemes))?;
        Ok((ast, lexemes))
    }

    /// Checks that every variable is either declared locally or a constant.
    pub(crate) fn check_variables(source: &str, outline: &Outline) -> Result<(), Diagnostic> {
        let mut scope = Scope::new();
        for name in outline.constants() {
            scope.push_constant(name.token_text(), ());
        }
        let parsed = limited_engine().set_strict_variables(true).compile_with_scope(&scope, source);
        parsed.map(drop).map_err(|error| errors::syntax_error(&error, source, &outline.lexemes))
    }

    /// Compiles instrumented source, and evaluates its constants.
    pub(crate) fn load(
        &self,
        (source, instrumentation): (String, Instrumentation),
        budget: Budget,
    ) -> Result<Rc<Script>, Diagnostic> {
        let ast =
            self.engine.compile(source).map_err(|error| errors::syntax_error(&error, "", &[]))?;
        let (constants, caches) = Default::default();
        let mut script = Rc::new(Script { ast, instrumentation, constants, caches });
        let mut scope = Scope::new();
        let evaluate = || self.engine.eval_ast_with_scope(&mut scope, &script.ast);
        let _: Dynamic = self.run(None, &script, budget, evaluate).value?;
        let constants = &mut Rc::get_mut(&mut script).expect("the call has ended").constants;
        for (name, _, value) in scope.iter_raw() {
            constants
                .insert(name.to_owned(), Value::from_dynamic(value).map_err(|it| it.at(0, 0))?);
        }
        Ok(script)
    }

    /// Calls a script function. The first argument is bound to `this`.
    pub(crate) fn call(
        &self,
        script: &Rc<Script>,
        (name, arguments): (&str, &mut [&mut Dynamic]),
        caller: Option<Caller>,
        budget: Budget,
    ) -> CallResult {
        let run = || {
            let (mut global, mut scope) = (self.engine.new_global_runtime_state(), Scope::new());
            global.lib.push(Rc::clone(script.ast.shared_lib()));
            let caches = &mut script.caches.borrow_mut();
            let mut frame = EvalContext::new(&self.engine, &mut global, caches, &mut scope, None);
            frame.call_fn_raw(name, true, true, arguments)
        };
        self.run(caller, script, budget, run)
    }

    fn run(
        &self,
        caller: Option<Caller>,
        script: &Rc<Script>,
        budget: Budget,
        run: impl FnOnce() -> RhaiResult<Dynamic>,
    ) -> CallResult {
        let Context { meter, .. } = &*self.context;
        self.context.caller.replace(caller);
        self.context.script.replace(Some(Rc::clone(script)));
        meter.start(budget);
        let result = run();
        self.context.script.take();
        let (failure, operations, lines) = meter.finish();
        let last_line = lines.last().copied().unwrap_or(0);
        // Some Rhai built-ins swallow errors, so a metering error takes precedence over the result.
        let value = match (failure, result) {
            (None, Ok(value)) => Ok(value),
            (Some(message), Ok(_)) => Err(message.at(last_line, 0)),
            (failure, Err(error)) => {
                Err(errors::runtime_error(&error, &script.ast, failure, last_line))
            }
        };
        let copy_operations = meter.copy_operations();
        CallResult { value, caller: self.context.caller.take(), operations, copy_operations, lines }
    }
}

/// Creates an engine with resource limits and no registered functions.
fn limited_engine() -> Engine {
    let mut engine = Engine::new_raw();
    engine
        .set_max_call_levels(CALL_DEPTH_MAX)
        .set_max_expr_depths(SYNTAX_DEPTH_MAX, SYNTAX_DEPTH_MAX)
        .set_max_string_size(STRING_BYTES_MAX)
        .set_max_array_size(VALUES_MAX)
        .set_max_map_size(VALUES_MAX);
    engine
}
