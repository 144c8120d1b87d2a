//! Compiles Rhai source into a protocol and caches the result.

use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

use quorate_core::{AnyProtocol, Language, ProtocolSource, ScriptedTopic};
use quorate_scenario::custom::{CompileError, CompileResult, Compiler, Host, set_compiler};

use crate::declarations::Declarations;
use crate::definition::{Definition, Inference};
use crate::diagnostic::{Diagnostic, localized};
use crate::leak::leak_inputs;
use crate::metadata::{self, Vocabulary};
use crate::names::Handler;
use crate::packing::{pack, unpack};
use crate::plan::PropertyPlan;
use crate::plan::skipped::SkippedInput;
use crate::program::{Program, normalize};
use crate::program_cache::{Programs, ResultCache, cache_programs};
use crate::protocol::RhaiProtocol;
use crate::syntax::Outline;
use crate::{inputs, topic};

/// The approximate limit on leaked metadata, in bytes. It is enough to test hundreds of revisions
/// against the largest lab in the editor, or thousands of student submissions in the CLI.
const LEAKED_BYTES_MAX: usize = if cfg!(target_family = "wasm") { 256 << 20 } else { 2_000 << 20 };

static REGISTRY: Mutex<Registry> = Mutex::new(Registry { protocols: Vec::new(), leaked_bytes: 0 });

struct Registry {
    protocols: Vec<&'static RhaiProtocol>,
    leaked_bytes: usize,
}

/// The result of validating the source. Validation does not leak memory.
struct Analysis {
    programs: Programs,
    outline: Outline,
    declarations: Declarations,
    plan: PropertyPlan,
    skipped: SkippedInput,
    handlers: Vec<Handler>,
}

impl Analysis {
    fn new(code: &str, checker: &str) -> Result<Self, Diagnostic> {
        let in_checker = |error: Diagnostic| error.in_checker(true);
        let (code_program, outline) = Program::compile(code)?;
        let (checker_program, checker_outline) = Program::compile(checker).map_err(in_checker)?;
        let mut declarations = Declarations::new(&outline);
        declarations.read(code_program.constants(), &outline)?;
        declarations.read(checker_program.constants(), &checker_outline).map_err(in_checker)?;
        let mut handlers = defined_handlers(&outline)?;
        handlers.extend(declarations.has_prompts.then_some(Handler::Answer));
        handlers.extend((!declarations.commands.is_empty()).then_some(Handler::Command));
        let mut plan =
            PropertyPlan::new(&declarations, (code, &outline), (checker, &checker_outline))?;
        declarations.check_bugs(&plan.required_ids(), &outline)?;
        let skipped =
            SkippedInput::find(&mut plan, &declarations, (code, &outline), &checker_outline);
        let programs = Programs {
            code: code_program,
            checker: checker_program,
            diagrams: ResultCache::default(),
        };
        Ok(Self { programs, outline, declarations, plan, skipped, handlers })
    }
}

/// Returns the handlers that a script defines, and validates their parameter counts.
fn defined_handlers(outline: &Outline) -> Result<Vec<Handler>, Diagnostic> {
    let mut handlers = Vec::new();
    for function in &outline.functions {
        let mut all = Handler::ALL.into_iter();
        let Some(handler) = all.find(|it| it.signature().0 == function.name.text) else {
            continue;
        };
        let (name, parameters) = handler.signature();
        if function.parameters.len() != parameters.len() {
            let parameters = parameters.join(", ");
            return Err(function
                .name
                .error(localized!("this handler must be declared as `fn {name}({parameters})`")));
        }
        handlers.push(handler);
    }
    Ok(handlers)
}

/// Returns the warnings about a protocol's code. Unlike [`compile`], this leaks no memory.
///
/// # Errors
/// Returns the error that [`compile`] would return.
pub fn check(code: &str) -> Result<Vec<Diagnostic>, Diagnostic> {
    Analysis::new(&normalize(code), "").map(|analysis| analysis.skipped.warnings)
}

/// True if this process has leaked so little that it can compile any further lab solution.
#[must_use]
pub fn has_room() -> bool {
    REGISTRY.lock().unwrap_or_else(PoisonError::into_inner).leaked_bytes < LEAKED_BYTES_MAX / 8
}

/// Compiles a protocol. Repeated calls with the same source return the same reference.
pub fn compile(code: &str) -> Result<&'static dyn AnyProtocol, Diagnostic> {
    compile_with_checker(code, "")
}

/// Compiles a protocol together with a checker, which adds properties and overrides declarations.
/// The two scripts cannot refer to each other.
///
/// # Errors
/// Returns the first error in the code or the checker.
pub fn compile_with_checker(
    code: &str,
    checker: &str,
) -> Result<&'static dyn AnyProtocol, Diagnostic> {
    let protocol = define(code, checker, None, Inference::Tested)?;
    inputs::check_opening(protocol).map(|()| protocol)
}

/// Compiles a topic's code. Repeated calls return the same reference.
pub fn compile_topic(topic: &'static ScriptedTopic, code: &str) -> CompileResult {
    define(code, "", Some(topic), Inference::Trusted).map_err(compile_error)
}

/// Compiles a user's protocol or a topic. A copy of a topic's code is a different protocol.
fn define(
    code: &str,
    checker: &str,
    topic: Option<&'static ScriptedTopic>,
    inference: Inference,
) -> Result<&'static dyn AnyProtocol, Diagnostic> {
    let id = topic.map_or(ProtocolSource::ID, |topic| topic.id);
    let (code, checker) = (normalize(code), normalize(checker));
    let mut registry = REGISTRY.lock().unwrap_or_else(PoisonError::into_inner);
    let is_same = |known: &Definition| {
        known.meta.id == id
            && known.source.code == code
            && known.source.checker == checker
            && known.inference == inference
    };
    if let Some(protocol) = registry.protocols.iter().rfind(|protocol| is_same(protocol.0)) {
        return Ok(*protocol);
    }

    let Analysis { programs, outline, declarations, mut plan, skipped, handlers } =
        Analysis::new(&code, &checker)?;
    if registry.leaked_bytes > LEAKED_BYTES_MAX {
        let message = localized!(
            "too many protocols have been compiled; reload the page or restart the program"
        );
        return Err(message.at(0, 0));
    }
    // A user's property may depend on more than its code suggests, so runs must test that.
    if inference == Inference::Tested {
        plan.distrust(&declarations, &programs.code, &outline);
    }

    // The simulator needs `'static` protocols, so the rest is leaked, and its size estimated.
    let vocabulary = Vocabulary::new(&outline, &declarations, &plan);
    registry.leaked_bytes += 3 * (code.len() + checker.len())
        + vocabulary.estimated_bytes()
        + declarations.estimated_bytes();
    let source = ProtocolSource {
        encoded: pack(&code, &checker).leak(),
        code: code.leak(),
        checker: checker.leak(),
    };
    let meta = metadata::meta(&declarations, &vocabulary, &plan);
    let definition: &'static Definition = Box::leak(Box::new(Definition {
        source: Box::leak(Box::new(source)),
        meta: topic.map_or(meta, |topic| topic::meta(topic, meta)),
        properties: plan.properties(),
        initial_values: leak_inputs(&declarations.initial, &declarations),
        stateless_helpers: outline.stateless_helpers(),
        declarations,
        vocabulary,
        plan,
        skipped,
        handlers,
        inference,
    }));
    let protocol: &'static RhaiProtocol = Box::leak(Box::new(RhaiProtocol(definition)));
    registry.protocols.push(protocol);
    cache_programs(definition, Rc::new(programs));
    Ok(protocol)
}

/// Returns the line number of the user's function that defines a property. Returns `None` if the
/// property is built in or defined by the checker, or if the protocol is built in.
#[must_use]
pub fn property_line(protocol: &dyn AnyProtocol, property: usize) -> Option<u32> {
    definition(protocol)?.plan.line(property)
}

/// Returns warnings about the parts of a custom protocol's source that have no effect.
#[must_use]
pub fn warnings(protocol: &dyn AnyProtocol) -> &'static [Diagnostic] {
    definition(protocol).map_or(&[], |definition| &definition.skipped.warnings)
}

/// Returns the reasons to doubt the verdicts on a user's properties, each with the property's ID.
/// They come from all runs and searches of this code so far.
#[must_use]
pub fn property_warnings(
    protocol: &dyn AnyProtocol,
    host: Host,
) -> Vec<(&'static str, Diagnostic)> {
    definition(protocol).map_or_else(Vec::new, |definition| definition.plan.warnings(host))
}

/// True if the protocol is a script that draws its own diagrams.
#[must_use]
pub fn has_diagrams(protocol: &dyn AnyProtocol) -> bool {
    definition(protocol).is_some_and(|definition| definition.declarations.diagrams.is_some())
}

pub(crate) fn definition(protocol: &dyn AnyProtocol) -> Option<&'static Definition> {
    let source = protocol.source()?;
    let registry = REGISTRY.lock().unwrap_or_else(PoisonError::into_inner);
    let found = registry.protocols.iter().rfind(|it| std::ptr::eq(it.0.source, source))?;
    Some(found.0)
}

fn compile_error(error: Diagnostic) -> CompileError {
    let Diagnostic { line, column, in_checker, .. } = error;
    CompileError { line, column, in_checker, message: error.localized().pooled() }
}

/// See [`Compiler::keep_invariants`]. Liveness properties stay, because they affect the metadata.
fn keep_invariants(protocol: &dyn AnyProtocol, ids: &[&str]) -> Option<&'static dyn AnyProtocol> {
    let Definition { source, plan, .. } = definition(protocol)?;
    let (_, outline) = Program::compile(source.checker).ok()?;
    let kept = outline.functions.iter().filter(|it| plan.is_liveness_or_among(&it.name.text, ids));
    let used: Vec<_> =
        kept.flat_map(|it| [outline.reachable_from(it), vec![&it.name]].concat()).collect();
    let unused =
        outline.functions.iter().filter(|it| used.iter().all(|name| name.text != it.name.text));
    let unused: Vec<_> = unused.map(|function| outline.lines(function)).collect();
    let mut lines = Vec::<&str>::new();
    for (number, line) in (1..).zip(source.checker.lines()) {
        if unused.iter().any(|it| it.contains(&number)) {
            while lines.pop_if(|it| it.is_empty() || it.starts_with("//")).is_some() {}
        } else {
            lines.push(line);
        }
    }
    compile_with_checker(source.code, &lines.join("\n")).ok()
}

/// See [`Compiler::with_named_fields`].
fn with_named_fields(protocol: &dyn AnyProtocol) -> Option<&'static dyn AnyProtocol> {
    let Definition { source, plan, .. } = definition(protocol)?;
    if !plan.has_extra_work() {
        return None;
    }
    define(source.code, source.checker, None, Inference::Trusted).ok()
}

/// Registers the compiler, so that [`quorate_scenario::decode`] can decode scenarios that contain a
/// custom protocol.
pub fn install() {
    set_compiler(Compiler {
        keep_invariants,
        with_named_fields,
        unlisted_kinds: |protocol| {
            definition(protocol).map_or(&[], |it| &it.vocabulary.unlisted_kinds)
        },
        property_warnings: |protocol, host| {
            let warnings = property_warnings(protocol, host).into_iter();
            warnings.map(|(_, it)| Language::ALL.map(|language| it.render(language))).collect()
        },
        compile: |code, checker| compile_with_checker(code, checker).map_err(compile_error),
        compile_packed: |packed| {
            let (code, checker) = unpack(packed).map_err(compile_error)?;
            compile_with_checker(&code, &checker).map_err(compile_error)
        },
    });
}
