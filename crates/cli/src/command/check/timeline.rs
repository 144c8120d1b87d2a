//! Writes an SVG timeline of the operations near a violation.

use std::path::Path;

use quorate_core::{Language, tr};
use quorate_diagram::{OperationTimeline, svg};
use quorate_history_checker::diagnose::Failure;
use quorate_history_checker::read::ParsedHistory;

use crate::CliError;
use crate::command::export::SvgOptions;
use crate::out::note;
use crate::output_file::OutputOption;

const OPTION: OutputOption = OutputOption { name: "--svg", is_own: has_svg_extension };

fn has_svg_extension(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("svg"))
}

pub(super) fn write(
    path: &str,
    history_file: &str,
    failure: &Failure,
    history: &ParsedHistory,
    language: Language,
) -> Result<(), CliError> {
    let file = OPTION.claim(path, [history_file])?;
    let timeline = OperationTimeline::of_failure(failure, history, language);
    let (title, style) = (failure.summary(history, language), SvgOptions::DEFAULT.style());
    let options = svg::DocumentOptions { title: &title, style: Some(&style) };
    file.write(svg::timeline(&timeline, language, &options))?;
    note(&tr!(language, "wrote the timeline to {path}"));
    Ok(())
}
