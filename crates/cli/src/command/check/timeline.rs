//! Writes an SVG timeline of the operations near a violation.

use std::path::Path;

use quorate_core::{Language, tr};
use quorate_diagram::{OperationTimeline, TimelineOperation, TimelineRole, svg};
use quorate_history_checker::diagnose::{Failure, Role, WindowEntry};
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
    let operation = |WindowEntry { operation, role, rank }| TimelineOperation {
        process: format!("{} {}", history.process_noun(language), operation.process_label()),
        call: operation.call_label(),
        location: operation.location(language),
        invoked: operation.invoked,
        returned: operation.returned,
        role: match role {
            Role::NonLinearizable => TimelineRole::NonLinearizable,
            Role::Failed => TimelineRole::Failed,
            Role::Other => TimelineRole::Other,
        },
        rank,
    };
    let mut timeline =
        OperationTimeline::new(failure.window(history).into_iter().map(operation).collect());
    timeline.caption = failure.caption(history, language);
    let (title, style) = (failure.summary(history, language), SvgOptions::DEFAULT.style());
    let options = svg::DocumentOptions { title: &title, style: Some(&style) };
    file.write(svg::timeline(&timeline, language, &options))?;
    note(&tr!(language, "wrote the timeline to {path}"));
    Ok(())
}
