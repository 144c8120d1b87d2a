//! Loads the input that an argument refers to: a file, standard input, a URL, an inline script or a
//! built-in example.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use clap::{Args, ValueHint};
use flate2::read::MultiGzDecoder;
use quorate_catalog::{
    BuiltinExercise, CLIENT_SCENARIOS, ClientScenario, PROTOCOLS, example, examples, examples_of,
    exercises,
};
use quorate_core::{AnyProtocol, Phrase, ProtocolSource, tr};
use quorate_scenario::custom::{protocol_names, without_source};
use quorate_scenario::limits::{LINK_CHARACTERS_MAX, SCRIPT_BYTES_MAX};
use quorate_scenario::{CurveScript, Scenario, compressed, did_you_mean, scenario_text, similar};

use crate::arguments::GlobalOptions;
use crate::error::abbreviate;
use crate::language::language;
use crate::out::{note, warning};
use crate::{CliError, custom, ignored_options, lab, protocols};

/// The number of occurrences of a topic's name among which `--code` looks for the header.
const NAME_PLACES_MAX: usize = 100;

/// The scenario argument of a subcommand.
#[derive(Args)]
pub(crate) struct ScenarioSource {
    #[
        arg(
            value_name = "SCENARIO",
            value_hint = ValueHint::FilePath,
            help = tr!(
                language(),
                "An example name, a script file, a link, an inline script, or - for standard input",
            ),
        )
    ]
    scenario: String,
    #[
        arg(
            long,
            value_name = "FILE",
            value_hint = ValueHint::FilePath,
            help = tr!(language(), "Load the custom protocol from this .rhai file"),
        )
    ]
    code: Option<String>,
    #[
        arg(
            long,
            value_name = "STEP",
            requires = "code",
            help = tr!(
                language(),
                "Check the code with this guided lab's properties, unless the scenario has a \
                 checker",
            ),
        )
    ]
    lab: Option<String>,
}

impl ScenarioSource {
    /// Returns the argument if it is the path of an assignment definition rather than a scenario.
    pub(crate) fn assignment_file(&self) -> Option<&str> {
        let extension = Path::new(&self.scenario).extension()?;
        extension.eq_ignore_ascii_case("toml").then_some(&self.scenario)
    }

    /// Returns the built-in example that the argument names.
    pub(crate) fn example(&self) -> Option<quorate_catalog::CatalogExample> {
        named_example(&self.scenario)
    }

    /// The value of a parameter, if the argument is a URL that has it.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        let mut pairs = self.scenario.split(['?', '&', '#']).skip(1);
        let value = pairs.find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))?;
        Some(quorate_scenario::unescape(value))
    }

    /// True for a built-in example or exercise, whose actions the user cannot correct.
    pub(crate) fn is_builtin(&self) -> bool {
        is_builtin(&self.scenario)
    }

    /// Reads the scenario, and refuses a curve.
    pub(crate) fn read(&self, globals: &GlobalOptions) -> Result<Scenario, CliError> {
        only_scenario(self.read_curve(globals)?)
    }

    /// Reads a curve, or else the scenario as its only point, with the typed settings.
    pub(crate) fn read_curve(&self, globals: &GlobalOptions) -> Result<CurveScript, CliError> {
        let Some(path) = &self.code else { return scenario_with(&self.scenario, None, globals) };
        let protocol = match &self.lab {
            Some(lab) => lab_solution(lab, path)?,
            None => scenario(path, globals)?.setup.protocol,
        };
        if protocol.source().is_none() {
            return Err(CliError::new(tr!(
                language(),
                "{name} contains no Rhai code",
                name = abbreviate(path)
            )));
        }
        let curve = scenario_with(&self.scenario, Some(protocol), globals)?;
        let code = |protocol: &dyn AnyProtocol| protocol.source().map(|source| source.code);
        if code(curve.points[0].setup.protocol) != code(protocol) {
            return Err(CliError::new(tr!(
                language(),
                "--code requires a scenario whose protocol is “custom” or a topic"
            )));
        }
        Ok(curve)
    }
}

/// Rejects a curve. Only a scenario that lists rows to compare keeps its typed settings.
pub(crate) fn only_scenario(mut source: CurveScript) -> Result<Scenario, CliError> {
    if !source.variables.is_empty() {
        return Err(CliError::new(tr!(language(), "a curve is not a single run"))
            .help(tr!(language(), "run it with “quorate compare”")));
    }
    let mut scenario = source.points.remove(0);
    if scenario.second_run().is_none() || scenario.has_lesson() {
        scenario.forget_typed_settings();
    }
    Ok(scenario)
}

/// Rejects a side-by-side comparison, for commands that support only a single run.
pub(crate) fn require_single_run(scenario: Scenario) -> Result<Scenario, CliError> {
    let Some(second) = scenario.second_run() else { return Ok(scenario) };
    let protocol = second.setup.protocol.meta().id;
    Err(CliError::new(tr!(
        language(),
        "this scenario compares two runs, which is not supported here (it contains “vs \
         {protocol}”)",
        protocol = abbreviate(protocol)
    ))
    .help(tr!(language(), "save it with “quorate script”, and remove the “vs” line")))
}

/// Returns the example with this name or URL. As on the page, a URL's scenario takes precedence.
/// Compiles the solution in a file with the checker of a lab or step.
pub(crate) fn lab_solution(lab: &str, path: &str) -> Result<&'static dyn AnyProtocol, CliError> {
    let step = lab::step_or_lab(lab)?;
    let (name, text) = file(path)?;
    let protocol = step.compile(lab::solution_code(&text));
    let protocol = protocol.map_err(|error| CliError::new(error.render(language())).at(&name))?;
    custom::remember_file(protocol, path, Some(step));
    Ok(protocol)
}

fn named_example(argument: &str) -> Option<quorate_catalog::CatalogExample> {
    let has_no_scenario = || scenario_text(argument).is_none();
    let in_url = || quorate_assignment::builtin_name(argument).filter(|_| has_no_scenario());
    example(argument).or_else(|| example(&in_url()?))
}

/// Returns the built-in comparison with this name or URL, unless a file has that name.
fn client_scenario(argument: &str) -> Option<&'static ClientScenario> {
    let id = argument.split_once("#/compare/").map_or(argument, |(_, id)| id);
    ClientScenario::find(id.split('?').next()?).filter(|_| !Path::new(argument).is_file())
}

fn is_builtin(argument: &str) -> bool {
    named_example(argument).is_some() || BuiltinExercise::from_name(argument).is_some()
}

/// Loads the scenario that an argument refers to.
pub(crate) fn scenario(argument: &str, globals: &GlobalOptions) -> Result<Scenario, CliError> {
    let mut scenario = only_scenario(scenario_with(argument, None, globals)?)?;
    scenario.forget_typed_settings();
    Ok(scenario)
}

/// Like [`scenario`], but accepts a curve, and keeps the typed settings. If `code` is given, it
/// replaces the code of the scenario's custom protocol.
fn scenario_with(
    argument: &str,
    code: Option<&'static dyn AnyProtocol>,
    globals: &GlobalOptions,
) -> Result<CurveScript, CliError> {
    let parse = |file: Option<&str>, text: &str| parse(file, text, code, is_builtin(argument));
    let parse_builtin = |script: &str, title: &Phrase<0>| {
        let mut source = parse(Some(argument), script)?;
        source.set_title(title.as_str(globals.language));
        Ok(source)
    };
    if let Some(example) = named_example(argument) {
        return parse_builtin(example.script(), example.title());
    }
    if let Some(builtin) = client_scenario(argument) {
        return parse_builtin(builtin.script, builtin.title);
    }
    if let Some(exercise) = BuiltinExercise::from_name(argument) {
        return parse(Some(argument), &exercise.script(globals.language));
    }

    // Accept any path that is not a directory, including pipes.
    let path = Path::new(argument);
    if argument == "-" || (path.exists() && !path.is_dir()) {
        let (name, text) = read_scenario_file(argument)?;
        let source = parse(Some(&name), &text)?;
        // Replacement code comes from another file, which is already remembered.
        if code.is_none() {
            custom::remember_file(source.points[0].setup.protocol, argument, None);
        }
        return Ok(source);
    }

    // The argument is the scenario itself, unless it looks like the name of a missing file.
    let is_url = argument.contains("s=") || argument.contains("://");
    if !is_url && argument.contains(['/', '\\']) {
        return Err(not_found(argument));
    }
    let extensions = [".txt", ".script", ".quorate", custom::EXTENSION];
    let has_extension = extensions.iter().any(|extension| argument.ends_with(extension));
    let is_separator = |character: char| character.is_whitespace() || character == '~';
    let is_one_word = !is_url && !argument.contains(is_separator);
    match parse(None, argument) {
        Err(_) if has_extension || (is_one_word && !starts_like_a_link(argument)) => {
            Err(not_found(argument))
        }
        Ok(scenario) if has_extension && is_one_word => {
            warning(&tr!(
                language(),
                "there is no file {name}, so the argument was parsed as an inline scenario",
                name = argument
            ));
            Ok(scenario)
        }
        result => result,
    }
}

/// Reads a scenario from a file or from standard input. Returns the source's name and its text.
fn read_scenario_file(argument: &str) -> Result<(String, String), CliError> {
    // Read one character past the limit, so that the parser reports oversized input. A line break
    // in UTF-16 takes four bytes, and decodes to one.
    let (name, stream) = open(argument)?;
    let mut bytes = Vec::new();
    let read = stream.take(4 * (SCRIPT_BYTES_MAX as u64 + 2)).read_to_end(&mut bytes);
    read.map_err(|error| read_error(&name, &error))?;
    let mut text = decode_text(&bytes, &name)?;

    // A Rhai source file without a `PROTOCOL` definition would be parsed as a scenario script.
    // Append an empty definition so that the file is treated as a custom protocol.
    if argument.ends_with(custom::EXTENSION) && !protocols::runs_rhai(&text) {
        text.push_str("\nconst PROTOCOL = #{};");
    }
    Ok((name, text))
}

/// True if an argument starts with the version of the link format or a protocol, or is compressed.
fn starts_like_a_link(argument: &str) -> bool {
    let first_word = argument.split('.').next().unwrap_or_default();
    first_word == "1" || protocols::exists(first_word) || compressed::is_compressed(argument)
}

/// Decodes a scenario or a curve, and prints its warnings. If `code` is given, it replaces the code
/// of the custom protocol, but not its checker.
fn parse(
    file: Option<&str>,
    text: &str,
    code: Option<&'static dyn AnyProtocol>,
    is_builtin: bool,
) -> Result<CurveScript, CliError> {
    let code = code.map(|code| custom::with_checker_of(text, code)).transpose()?;
    let protocols: Vec<_> = PROTOCOLS.iter().copied().chain(code).collect();
    let text = &if code.is_some() { as_custom(text) } else { text.to_owned() };
    let source = CurveScript::decode(text, &protocols)
        .map_err(|error| CliError::in_scenario(&error, file, text))?;
    // Unknown options also affect the verdict and the exit status.
    ignored_options::note(&source.warnings);

    let mut messages =
        Vec::from_iter(source.warnings.iter().map(|parsed| parsed.render(language())));
    for scenario in &source.points {
        messages.extend(scenario_warnings(scenario, is_builtin));
        // The warnings about replacement code were printed when its file was loaded.
        if code.is_none() {
            messages.extend(custom::warnings(scenario, text));
        }
        messages.extend(initial_state_warning(scenario, text));
    }
    print_distinct_warnings(file, &messages);
    Ok(source)
}

/// The user cannot correct a built-in scenario, so that is checked only for its cluster size.
fn scenario_warnings(scenario: &Scenario, is_builtin: bool) -> Vec<String> {
    let mut warnings = Vec::from_iter(scenario.warning_for_cluster_size());
    if !is_builtin {
        let (first, second) = scenario.clone().split_runs();
        warnings.extend([first].iter().chain(&second).flat_map(Scenario::input_warnings));
        warnings.extend(quorate_lesson::condition_warnings(scenario));
    }
    warnings.iter().map(|warning| warning.render(language())).collect()
}

fn initial_state_warning(scenario: &Scenario, text: &str) -> Option<String> {
    let problem = scenario.initial_state_warning()?;
    // A built-in lesson may use a simplified initial state, which the user cannot change. Comparing
    // the text also recognizes a copy of the lesson.
    if examples_of(scenario.setup.protocol.meta().id).any(|example| example.script() == text) {
        return None;
    }
    // The problem concerns no particular word, so there is no input to quote.
    Some(problem.describe("", language()))
}

fn print_distinct_warnings(file: Option<&str>, messages: &[String]) {
    let colon = tr!(language(), ": ");
    let file = file.map_or_else(String::new, |file| format!("{file}{colon}"));
    for (index, message) in messages.iter().enumerate() {
        // Runs and points that share a line also share its warnings.
        if !messages[..index].contains(message) {
            warning(&format!("{file}{message}"));
        }
    }
}

/// Renames the scenario's Rhai protocol to `custom`, whether it is a topic or embedded in a link.
fn as_custom(text: &str) -> String {
    if compressed::is_compressed(text)
        && let Some(link) = scenario_text(text)
    {
        let renamed = compressed::shorten(as_custom(&link), LINK_CHARACTERS_MAX);
        let title = text.split('&').find(|it| it.starts_with("t=")).unwrap_or_default();
        return format!("?s={renamed}&{title}");
    }
    let text = without_source(text);
    let topic = protocols::topic_in(&text);
    // The name may also occur in a comment or a URL's path, so try each place.
    let renamed = topic.and_then(|id| {
        let mut places = text.match_indices(&id).take(NAME_PLACES_MAX).map(|(start, _)| {
            [&text[..start], ProtocolSource::ID, &text[start + id.len()..]].concat()
        });
        places.find(|text| protocol_names(text).iter().any(|name| name == ProtocolSource::ID))
    });
    let is_custom = protocol_names(&text).iter().any(|name| name == ProtocolSource::ID);
    renamed.filter(|_| !is_custom).unwrap_or_else(|| text.into_owned())
}

/// The names of all built-in examples and exercises.
pub(crate) fn example_names() -> Vec<String> {
    let exercises = exercises().map(|it| format!("{}/{}", BuiltinExercise::GROUP, it.id));
    examples()
        .chain(quorate_catalog::COURSE.examples())
        .map(|it| it.name())
        .chain(exercises)
        .chain(CLIENT_SCENARIOS.iter().map(|scenario| scenario.id.to_owned()))
        .collect()
}

/// Creates the error for an argument that is neither an inline scenario nor an existing file or
/// example.
fn not_found(argument: &str) -> CliError {
    if Path::new(argument).is_dir() {
        return is_directory(argument);
    }
    let protocols: Vec<&str> = protocols::ids().collect();
    let name = quorate_catalog::protocol_of_system(argument).unwrap_or(argument);
    let help = match similar(name, &protocols).as_slice() {
        [] => suggest_example(argument, &example_names()),
        protocols => did_you_mean(protocols, language()),
    };
    CliError::new(tr!(language(), "no such file or example: {name}", name = abbreviate(argument)))
        .help(help)
}

/// Suggests examples whose names are similar to `name`. If there are none, suggests the command
/// that lists examples.
pub(crate) fn suggest_example(name: &str, examples: &[String]) -> String {
    let examples: Vec<&str> = examples.iter().map(String::as_str).collect();
    let (group, id) = name.rsplit_once('/').unwrap_or_default();
    // If the name starts with a protocol ID, suggest only that protocol's examples.
    let protocol = protocols::ids().find(|id| *id == group);
    let mut names = similar(name, &examples);
    if names.is_empty() {
        names = similar(id, &examples);
        names.retain(|name| protocol.is_none_or(|protocol| name.starts_with(protocol)));
    }
    match (names.as_slice(), protocol) {
        ([], Some(topic)) => {
            tr!(language(), "run “quorate list {topic}” to see the built-in examples")
        }
        ([], None) => tr!(
            language(),
            "run “quorate list examples” or “quorate list questions” to see the built-in names"
        )
        .to_owned(),
        (names, _) => did_you_mean(names, language()),
    }
}

fn is_directory(name: &str) -> CliError {
    CliError::new(tr!(language(), "{name} is a directory", name = abbreviate(name)))
        .help(tr!(language(), "pass a file, or - for standard input"))
}

fn read_error(name: &str, error: &io::Error) -> CliError {
    match error.kind() {
        ErrorKind::NotFound => {
            CliError::new(tr!(language(), "no such file: {name}", name = abbreviate(name)))
        }
        _ => CliError::new(tr!(
            language(),
            "cannot read {name}: {reason}",
            name = abbreviate(name),
            reason = abbreviate(&error.to_string())
        )),
    }
}

/// The size limit for a history or report file, in bytes.
const FILE_BYTES_MAX: u64 = 256 << 20;

/// Reads a file or standard input as text, decompressing it if it is gzipped. Returns the input's
/// display name and its contents.
pub(crate) fn file(argument: &str) -> Result<(String, String), CliError> {
    let (name, bytes) = bytes(argument)?;
    let bytes = decompress(bytes, FILE_BYTES_MAX, &name)?;
    let text = decode_text(&bytes, &name)?;
    Ok((name, text))
}

/// Decompresses gzip data up to a size limit, and returns uncompressed data unchanged. The format
/// is detected from the content, since standard input has no file name.
fn decompress(bytes: Vec<u8>, limit: u64, name: &str) -> Result<Vec<u8>, CliError> {
    const GZIP_MAGIC: &[u8] = b"\x1F\x8B";
    const UNSUPPORTED_FORMATS: [(&[u8], &str); 4] = [
        (b"PK\x03\x04", "ZIP"),
        (b"\x28\xB5\x2F\xFD", "Zstandard"),
        (b"\xFD7zXZ\0", "xz"),
        (b"BZh91AY&SY", "bzip2"),
    ];
    let archive_error = |format| {
        CliError::new(tr!(
            language(),
            "{format} files are not supported",
            format = abbreviate(format)
        ))
        .at(name)
        .help(tr!(language(), "extract this file first, or compress it with gzip"))
    };
    if let Some((_, format)) =
        UNSUPPORTED_FORMATS.iter().find(|(magic, _)| bytes.starts_with(magic))
    {
        return Err(archive_error(format));
    }
    if !bytes.starts_with(GZIP_MAGIC) {
        return Ok(bytes);
    }
    let mut decompressed = Vec::new();
    let read = MultiGzDecoder::new(bytes.as_slice()).take(limit + 1).read_to_end(&mut decompressed);
    read.map_err(|error| {
        CliError::new(tr!(
            language(),
            "invalid gzip data: {reason}",
            reason = abbreviate(&error.to_string())
        ))
        .at(name)
    })?;
    if decompressed.len() as u64 > limit {
        return Err(CliError::new(tr!(
            language(),
            "the file is larger than {count} bytes after decompression",
            count = abbreviate(&limit.to_string())
        ))
        .at(name));
    }
    // Reject a tar archive, whose files would otherwise be read as a single log.
    if decompressed.get(257..262) == Some(b"ustar") && decompressed[..257].contains(&0) {
        return Err(archive_error("tar"));
    }
    Ok(decompressed)
}

/// Like [`file()`], but returns the raw bytes.
pub(crate) fn bytes(argument: &str) -> Result<(String, Vec<u8>), CliError> {
    let (name, stream) = open(argument)?;
    let bytes = read_all(stream, &name)?;
    Ok((name, bytes))
}

/// Like [`bytes`], for a path that may not be valid UTF-8. Errors call the file `name`.
pub(crate) fn bytes_at(path: &Path, name: &str) -> Result<Vec<u8>, CliError> {
    read_all(File::open(path).map_err(|error| read_error(name, &error))?, name)
}

fn read_all(stream: impl Read, name: &str) -> Result<Vec<u8>, CliError> {
    let mut bytes = Vec::new();
    let read = stream.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes);
    read.map_err(|error| read_error(name, &error))?;
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err(CliError::new(tr!(
            language(),
            "the file is larger than {count} bytes",
            count = abbreviate(&FILE_BYTES_MAX.to_string())
        ))
        .at(name));
    }
    Ok(bytes)
}

fn open(argument: &str) -> Result<(String, Box<dyn Read>), CliError> {
    if argument == "-" {
        return Ok((tr!(language(), "standard input").to_owned(), Box::new(io::stdin())));
    }
    if Path::new(argument).is_dir() {
        return Err(is_directory(argument));
    }
    let file = File::open(argument).map_err(|error| read_error(argument, &error))?;
    Ok((argument.to_owned(), Box::new(file)))
}

/// Decodes a text file, and says which encoding was assumed unless it is UTF-8.
pub(crate) fn decode_text(bytes: &[u8], name: &str) -> Result<String, CliError> {
    let decoded = quorate_assignment::decode_text(bytes).ok_or_else(|| {
        CliError::new(tr!(
            language(),
            "this is not a text file, or is UTF-16 without a byte order mark"
        ))
        .at(name)
        .help(tr!(language(), "save it as UTF-8"))
    })?;
    if let Some(encoding) = decoded.encoding {
        note(&quorate_assignment::encoding_note(name, encoding, language()));
    }
    Ok(decoded.text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decompression_stops_at_the_limit() {
        let mut gzip = Vec::new();
        let mut encoder = flate2::read::GzEncoder::new(&[b' '; 1000][..], Default::default());
        encoder.read_to_end(&mut gzip).expect("compression in memory succeeds");
        let size = |limit| decompress(gzip.clone(), limit, "f").map(|it| it.len());
        assert_eq!(size(1000), Ok(1000));
        let error =
            size(999).expect_err("the data should exceed the limit by one byte").to_string();
        assert!(error.contains("larger than 999 bytes after decompression"), "{error}");
    }
}
