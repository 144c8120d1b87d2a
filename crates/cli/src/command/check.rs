//! `quorate check`: checks a recorded history for linearizability.

mod explanation;
mod json;
mod timeline;

use std::rc::Rc;

use clap::{Args, ValueHint};
use quorate_core::{Language, phrase, tr};
use quorate_history_checker::diagnose::{Diagnoser, Diagnosis, Failure};
use quorate_history_checker::read::{Doubt, Format, ModelKind, ParsedHistory, ReadError, read};
use quorate_history_checker::{Bounds, Verdict};

use super::{GlobalOptions, Out};
use crate::arguments::{number, one_of};
use crate::counts;
use crate::language::language;
use crate::out::{note, warning};
use crate::progress::Progress;
use crate::stopwatch::Stopwatch;
use crate::{CliError, Status, input, interrupt, style};
use json::CheckReport;

#[derive(Args)]
pub(super) struct Options {
    #[arg(value_hint = ValueHint::FilePath,
        help = tr!(language(), "History file, or - for standard input"))]
    file: String,
    #[arg(long, value_name = "M", 
        value_parser = one_of(
            ModelKind::ALL.map(|it| (it.id(), it)).into_iter().chain(ModelKind::ALIASES)
        ),
        help = tr!(language(), "Data model to check against"))]
    model: ModelKind,
    #[arg(long, value_name = "F", default_value = Format::Quorate.id(),
        value_parser = one_of(Format::ALL.map(|format| (format.id(), format))), help = tr!(
            language(),
            "History format, used if auto-detection fails (the quorate format has one operation \
             per line)",
        ))]
    format: Format,
    #[
        arg(
            long,
            value_name = "VALUE",
            allow_hyphen_values = true,
            help = tr!(
                language(),
                "Initial value: a number, a string, a list such as [1,2], or `locked` for a lock",
            ),
        )
    ]
    start: Option<String>,
    #[
        arg(
            long,
            help = tr!(
                language(),
                "Let a history pass even if some results or completion times are missing",
            ),
        )
    ]
    allow_missing_results: bool,
    #[
        arg(
            long,
            help = tr!(
                language(),
                "Let a register read that returns nil match any value, as Knossos does",
            ),
        )
    ]
    ignore_nil_reads: bool,
    #[arg(long, value_name = "S", value_parser = number(1..=u64::MAX),
        default_value_t = Bounds::default().steps,
        help = tr!(language(), "Maximum number of search steps"))]
    max_steps: u64,
    #[
        arg(
            long,
            value_name = "KEY",
            allow_hyphen_values = true,
            help = tr!(
                language(),
                "Show an explanation and a timeline for this key. By default, the keys that fail \
                 first are shown",
            ),
        )
    ]
    explain: Option<String>,
    #[
        arg(
            long,
            value_name = "FILE",
            value_hint = ValueHint::FilePath,
            help = tr!(language(), "Save an SVG timeline of the operations around the violation"),
        )
    ]
    svg: Option<String>,
}

/// The number of search steps between checks for Ctrl+C.
const INTERRUPT_CHECK_INTERVAL: u64 = 100_000;
/// The maximum number of failing keys to explain in full. Each remaining key is summarized in one
/// line.
const DETAILED_FAILURES_MAX: usize = 3;

pub(super) fn check(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let language = globals.language;
    let (name, text) = input::file(&options.file)?;
    let stopwatch = Stopwatch::start();
    let history = Rc::new(parse(&name, &text, options, language)?);
    drop(text);
    interrupt::install_handler();
    let diagnosis = search(&history, options, globals);
    let seconds = stopwatch.elapsed().as_secs_f64();
    let warnings = history.warnings(language);
    warnings.iter().for_each(|text| warning(text));

    let mut failures = diagnosis.failures_in_order();
    let detailed_count = select_detailed_failures(&mut failures, options.explain.as_deref());
    let status = match diagnosis.verdict {
        Verdict::Yes => Status::Success,
        Verdict::No => Status::Violation,
        Verdict::Unknown if interrupt::is_requested() => Status::Interrupted,
        Verdict::Unknown => Status::Unknown,
    };
    if !globals.json && !globals.quiet {
        let (detailed_failures, other_failures) = failures.split_at(detailed_count);
        explanation::print(detailed_failures, other_failures, &history, language, out);
    }
    out.flush();
    // Print the result even if the SVG file cannot be written.
    let svg_result = match (&options.svg, failures.first()) {
        (Some(path), Some(failure)) => {
            timeline::write(path, &options.file, failure, &history, language)
        }
        (Some(_), None) => {
            note(tr!(language, "no SVG was written, because no violation was found"));
            Ok(())
        }
        (None, _) => Ok(()),
    };
    if globals.json {
        out.json(&CheckReport::new(&diagnosis, &history, options.model, seconds, warnings));
    } else {
        print_verdict(&diagnosis, &history, status, globals, out);
    }
    svg_result.map(|()| status)
}

fn parse(
    name: &str,
    text: &str,
    options: &Options,
    language: Language,
) -> Result<ParsedHistory, CliError> {
    let to_error = |location: &str, error: &ReadError| {
        let cause = CliError::new(error.cause(language)).at(location);
        error.help(language).into_iter().fold(cause, CliError::help)
    };
    let mut history = read(text, options.format, options.model).map_err(|error| {
        // An error without a line number means that the format does not support the model.
        to_error(if error.line > 0 { name } else { "--model" }, &error)
    })?;
    history
        .start_from(options.start.as_deref())
        .map_err(|error| to_error(if error.line > 0 { name } else { "--start" }, &error))?;
    if options.ignore_nil_reads {
        history.ignore_nil_reads().map_err(|error| to_error("--ignore-nil-reads", &error))?;
    }
    history.summary.allows_missing_results = options.allow_missing_results;
    Ok(history)
}

/// Runs the search until every key has a verdict, a limit is reached, or the user interrupts it.
fn search(history: &Rc<ParsedHistory>, options: &Options, globals: &GlobalOptions) -> Diagnosis {
    let bounds = Bounds { steps: options.max_steps, ..Bounds::default() };
    let mut diagnoser = Diagnoser::new(Rc::clone(history), bounds);
    let mut progress = Progress::new(globals, phrase!("steps"), Some(options.max_steps));
    while !diagnoser.advance(INTERRUPT_CHECK_INTERVAL) && !interrupt::is_requested() {
        let state = diagnoser.progress();
        let keys = [state.decided_keys.into(), state.keys.into()];
        progress.update(state.steps, || {
            phrase!("{decided}/{count} key" | "{decided}/{count} keys", decided, count)
                .with(keys)
                .render(globals.language)
        });
    }
    diagnoser.diagnosis()
}

/// Moves the failures to be explained in full to the front of the slice, and returns their count.
fn select_detailed_failures(failures: &mut [&Failure], key: Option<&str>) -> usize {
    if let Some(key) = key {
        match failures.iter().position(|failure| failure.contradiction.key == key) {
            Some(position) => {
                failures[..=position].rotate_right(1);
                return 1;
            }
            None => {
                warning(&tr!(language(), "--explain: no violation was found for key \"{key}\""));
            }
        }
    }
    failures.len().min(DETAILED_FAILURES_MAX)
}

fn print_verdict(
    diagnosis: &Diagnosis,
    history: &ParsedHistory,
    status: Status,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    let language = globals.language;
    if !globals.quiet {
        let summary = match diagnosis.steps {
            // The zone test needs no search.
            0 => history.counts(language),
            steps => format!("{} · {}", history.counts(language), counts::steps(steps)),
        };
        explanation::paragraph(style::DIM, &summary, out);
        if history.summary.doubt(diagnosis.search_verdict) == Some(Doubt::UncheckedResults) {
            explanation::hint(
                tr!(language, "to check only the other results, pass --allow-missing-results"),
                out,
            );
        }
        if diagnosis.undecided_keys > 0 && !interrupt::is_requested() {
            explanation::hint(tr!(language, "for a longer search, raise --max-steps"), out);
        }
    }
    match status {
        Status::Interrupted => out.verdict(
            status,
            tr!(language, "the search was interrupted before it reached a verdict"),
        ),
        _ => out.verdict(status, &diagnosis.headline(history, language)),
    }
}
