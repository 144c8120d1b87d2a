//! `quorate script`: converts a scenario to a script.

use clap::Args;
use quorate_core::tr;
use quorate_lesson::Lesson;
use quorate_scenario::{Scenario, readable_script, script};
use serde_json::json;

use super::{GlobalOptions, Out, ScenarioSource};
use crate::input::only_scenario;
use crate::language::language;
use crate::{CliError, Status};

#[derive(Args)]
pub(super) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    #[
        arg(
            long,
            help = tr!(
                language(),
                "Use long-form syntax with parameter names and units, such as nodes=5 and 400ms",
            ),
        )
    ]
    readable: bool,
    #[arg(long, help = tr!(language(), "Include a built-in lesson's steps, to adapt them"))]
    steps: bool,
}

impl Options {
    fn script_of(&self, mut scenario: Scenario, globals: &GlobalOptions) -> String {
        if let Some(example) = self.source.example().filter(|_| self.steps)
            && let Ok(Some(lesson)) = Lesson::new(example.lesson(), &scenario)
        {
            scenario = lesson.copy(&scenario, globals.language);
        }
        if self.readable { readable_script(&scenario) } else { script(&scenario) }
    }
}

pub(super) fn execute(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let source = options.source.read_curve(globals)?;
    let script = if source.variables.is_empty() {
        options.script_of(only_scenario(source)?, globals)
    } else {
        source.script
    };
    if globals.json {
        out.json(&json!({ "script": script }));
    } else {
        out.text(&script);
    }
    Ok(Status::Success)
}
