//! `quorate labs`: lists the guided labs, and prints a step's instructions or starter code.

use clap::Args;
use quorate_core::{Language, tr};
use quorate_guided_labs::{LABS, Lab, Step, find_lab};
use serde_json::{Value, json};

use super::{GlobalOptions, Out};
use crate::lab::step;
use crate::language::language;
use crate::style::{self, Line};
use crate::{CliError, Status};

/// The column at which step titles start.
const TITLE_COLUMN: usize = 16;

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "STEP",
            help = tr!(
                language(),
                "A step (LAB/NUMBER), or a lab name to list its steps [default: list all labs]",
            ),
        )
    ]
    step: Option<String>,
    #[arg(long, requires = "step", help = tr!(language(), "Print only the starter code"))]
    starter: bool,
    #[
        arg(
            long,
            requires = "step",
            conflicts_with = "starter",
            help = tr!(language(), "Include the hints"),
        )
    ]
    hints: bool,
}

/// Lists the labs, or prints one step.
pub(super) fn labs(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let Some(name) = &options.step else { return Ok(list(LABS, globals, out)) };
    if let Some(lab) = find_lab(name).filter(|_| !options.starter && !options.hints) {
        return Ok(list(std::slice::from_ref(lab), globals, out));
    }
    let (step, language) = (step(name)?, globals.language);
    if globals.json {
        out.json(&step_json(step, language));
    } else if options.starter {
        out.text(&step.starter(language));
    } else {
        print_step(step, options.hints, globals, out);
    }
    Ok(Status::Success)
}

fn list(labs: &'static [Lab], globals: &GlobalOptions, out: &mut Out) -> Status {
    let language = globals.language;
    if globals.json {
        let describe = |lab: &'static Lab| {
            let steps =
                lab.steps().map(|it| json!({"id": it.to_string(), "title": it.title(language)}));
            json!({
                "id": lab.id,
                "title": lab.title(language),
                "summary": lab.summary(language),
                "steps": steps.collect::<Vec<_>>(),
            })
        };
        out.json(&json!({"labs": labs.iter().map(describe).collect::<Vec<_>>()}));
        return Status::Success;
    }
    for lab in labs {
        out.paragraph(style::HEADING, lab.title(language));
        out.paragraph(style::PLAIN, lab.summary(language));
        for step in lab.steps() {
            let line = Line::indented(2).styled(style::LITERAL, &step.to_string());
            out.print(&line.pad(TITLE_COLUMN).plain(step.title(language)));
        }
        out.line("");
    }
    out.paragraph(
        style::DIM,
        tr!(language, "Run “quorate labs STEP” to read a step's instructions."),
    );
    Status::Success
}

fn step_json(step: Step, language: Language) -> Value {
    let tests = step.tests().iter();
    let tests = tests.map(|it| json!({"id": it.id, "title": it.title(language), "runs": it.runs}));
    json!({
        "id": step.to_string(),
        "title": step.title(language),
        "instructions": step.instructions(language).markdown,
        "hints": step.hints(language).iter().map(|hint| hint.markdown).collect::<Vec<_>>(),
        "starter": step.starter(language),
        "tests": tests.collect::<Vec<_>>(),
    })
}

/// Prints a step as Markdown.
fn print_step(step: Step, shows_hints: bool, globals: &GlobalOptions, out: &mut Out) {
    let language = globals.language;
    let link = format!("]({}#/", globals.base_url.as_deref().unwrap_or_default());
    let mut section = |heading: &str, body: &str| {
        out.print(&Line::default().styled(style::HEADING, heading));
        out.text(&format!("\n{}\n\n", body.replace("](#/", &link)));
    };
    section(&format!("# {}", step.full_title(language)), step.instructions(language).markdown);
    for (hint, number) in step.hints(language).iter().zip(1..).filter(|_| shows_hints) {
        section(&format!("### {}", tr!(language, "Hint {number}")), hint.markdown);
    }
    let tests = step.tests().iter().map(|test| format!("- {}", test.title(language)));
    section(&format!("### {}", tr!(language, "Tests")), &tests.collect::<Vec<_>>().join("\n"));
    out.paragraph(
        style::DIM,
        &tr!(
            language,
            "Run “quorate labs {step} --starter > solution.rhai” to get the starter code, and \
             “quorate grade --lab {step} solution.rhai” to run the tests."
        ),
    );
}
