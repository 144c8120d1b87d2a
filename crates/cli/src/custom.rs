//! Support for custom protocols in command-line arguments.

use std::path::Path;
use std::sync::{Mutex, PoisonError};

use quorate_core::{AnyProtocol, tr};
use quorate_guided_labs::Step;
use quorate_scenario::custom::{CHECKER_MARKER, CODE_MARKER, link_name, without_source};
use quorate_scenario::{Scenario, decode, scenario_text, uses_custom_protocol};

use crate::CliError;
use crate::language::language;
use crate::out::warning;

/// The extension of a Rhai source file.
pub(crate) const EXTENSION: &str = ".rhai";

/// The protocol that was most recently loaded from a Rhai source file: its name in links, and the
/// options that load it.
static CODE_FILE: Mutex<Option<(String, String)>> = Mutex::new(None);

/// Records that a protocol was loaded from `path`, so that replay commands can refer to the file.
pub(crate) fn remember_file(protocol: &dyn AnyProtocol, path: &str, lab: Option<Step>) {
    let has_checker = protocol.source().is_some_and(|it| !it.checker.is_empty());
    if path.ends_with(EXTENSION) && protocol.source().is_some()
        || has_checker && Path::new(path).is_file()
    {
        let lab = lab.map_or_default(|step| format!(" --lab {step}"));
        let file = (link_name(protocol).into_owned(), format!("--code {}{lab}", shell_quote(path)));
        *CODE_FILE.lock().unwrap_or_else(PoisonError::into_inner) = Some(file);
    }
}

/// Returns the `quorate run` arguments that replay a link. If the protocol was loaded from a Rhai
/// source file, the arguments refer to that file instead of embedding the source. This keeps the
/// command short and lets the user replay the same faults after editing the file.
pub(crate) fn run_arguments(link: &str) -> String {
    match &*CODE_FILE.lock().unwrap_or_else(PoisonError::into_inner) {
        Some((name, options)) if link.contains(name) => {
            format!("{} {options}", without_source(link))
        }
        _ => link.to_owned(),
    }
}

/// Combines a protocol's code with the checker in a scenario's text, if there is one.
pub(crate) fn with_checker_of(
    text: &str,
    protocol: &'static dyn AnyProtocol,
) -> Result<&'static dyn AnyProtocol, CliError> {
    let checker = checker(text).filter(|checker| !checker.trim().is_empty());
    let Some((source, checker)) = protocol.source().zip(checker) else { return Ok(protocol) };
    quorate_custom_protocol::compile_with_checker(source.code, &checker)
        .map_err(|error| CliError::new(error.render(language())))
}

/// Extracts the checker without parsing the actions, which may be valid only for the new code.
fn checker(text: &str) -> Option<String> {
    if let Some(marker) = marker_line(text, CHECKER_MARKER) {
        return Some(text.split_inclusive('\n').skip(marker).collect());
    }
    let text = scenario_text(text).filter(|_| marker_line(text, CODE_MARKER).is_none())?;
    let words = text.split(|it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it));
    let mut names = words.filter(|word| uses_custom_protocol(word)).peekable();
    names.peek()?;
    let Some(decoded) = names.find_map(|name| decode(name, &[]).ok()) else {
        warning(tr!(
            language(),
            "the code in the link cannot be read, so any checker that it contains is ignored"
        ));
        return None;
    };
    Some(decoded.scenario.setup.protocol.source()?.checker.to_owned())
}

/// The 1-based number of the line that starts a section.
fn marker_line(text: &str, marker: &str) -> Option<usize> {
    text.lines().position(|line| line.trim() == marker).map(|index| index + 1)
}

/// Returns the warnings about a scenario's custom protocols. Line numbers in the code refer to
/// `text`, from which the scenario was parsed.
pub(crate) fn warnings(scenario: &Scenario, text: &str) -> Vec<String> {
    let first = scenario.setup.protocol;
    let second = scenario.second_run().map(|run| run.setup.protocol);
    let protocols = [first].into_iter().chain(second.filter(|it| it.source() != first.source()));
    let offset = marker_line(text, CODE_MARKER).unwrap_or(0) as u32;
    let warnings =
        protocols.flat_map(quorate_custom_protocol::warnings).cloned().map(|mut warning| {
            if warning.line > 0 && !warning.in_checker {
                warning.line += offset;
            }
            warning.render(language())
        });
    warnings.collect()
}

/// Quotes an argument for a POSIX shell, if necessary.
pub(crate) fn shell_quote(text: &str) -> String {
    if text.chars().all(|it| it.is_alphanumeric() || "._-/".contains(it)) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}
