//! `quorate grade`: replays and grades student submissions.

mod counterexample_file;
mod files;
mod gradebook;
mod groups;
mod lab;
mod links;
mod lms;
mod saved_results;
mod test_batch;

use clap::{ArgGroup, Args, ValueHint};
use quorate_assignment::{Input, InputRole};
use quorate_catalog::BuiltinExercise;
use quorate_core::tr;
use quorate_guided_labs::Depth;
use quorate_lesson::Assignment;

use super::{GlobalOptions, Out};
use crate::arguments::{Seeds, one_of};
use crate::assignment::{self, CATALOG, LIBRARY};
use crate::error::abbreviate;
use crate::language::language;
use crate::parallel::Jobs;
use crate::{CliError, Status, input};
use lms::{LmsName, ScalingName};

#[derive(Args)]
#[command(group = ArgGroup::new("answer_key").args(["assignment", "exercise"]).multiple(true))]
#[command(group = ArgGroup::new("lab_tests").args(["assignment", "lab"]).multiple(true))]
pub(super) struct Options {
    #[arg(value_name = "FILE", required_unless_present = "scores", value_hint = ValueHint::AnyPath,
        help = tr!(
            language(),
            "Text file with one link per line, CSV or .xlsx file with a link column, directory, \
             ZIP archive, or - for standard input",
        ))]
    files: Vec<String>,
    #[
        arg(
            long,
            value_name = "FILE",
            value_hint = ValueHint::FilePath,
            help = tr!(language(), "Grade against this assignment definition"),
        )
    ]
    assignment: Option<String>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "answer_key",
        conflicts_with_all = ["lab", "counterexample"], help = tr!(
            language(),
            "Import an exported gradebook, including your scores and decisions",
        ))]
    scores: Vec<String>,
    #[
        arg(
            long,
            value_name = "EXERCISE",
            conflicts_with = "assignment",
            help = tr!(
                language(),
                "Accept only solutions to this exercise (a link, a file or exercise/NAME)",
            ),
        )
    ]
    exercise: Vec<String>,
    #[
        arg(
            long,
            value_name = "STEP",
            conflicts_with_all = ["assignment", "exercise"],
            help = tr!(
                language(),
                "Test each Rhai source FILE against a guided lab (LAB) or one step (LAB/NUMBER)",
            ),
        )
    ]
    lab: Option<String>,
    #[arg(long, value_name = "DEPTH", requires = "lab", conflicts_with = "answer_key",
        value_parser = one_of([("quick", Depth::Quick), ("thorough", Depth::Thorough)]),
        help = tr!(
            language(),
            "Depth of the lab tests [default: thorough, as in an assignment]",
        ))]
    depth: Option<Depth>,
    #[arg(long, value_name = "A..B", value_parser = Seeds::parse, requires = "lab",
        conflicts_with_all = ["depth", "answer_key"], help = tr!(
            language(),
            "Run every lab test with these seeds instead of its own (B is exclusive)",
        ))]
    seeds: Option<Seeds>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "lab_tests",
        help = tr!(
            language(),
            "Save lab results in this file, and reuse the results that it already contains",
        ))]
    resume: Option<String>,
    #[command(flatten)]
    jobs: Jobs,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "lab",
        help = tr!(language(), "Save the first failing run of a lab test as a minimized scenario"))]
    counterexample: Option<String>,
    #[arg(long, help = tr!(language(), "Print results as CSV"))]
    csv: bool,
    #[
        arg(
            long,
            value_name = "LMS",
            requires = "answer_key",
            help = tr!(
                language(),
                "Print the final grades as CSV for this learning management system",
            ),
        )
    ]
    lms: Option<LmsName>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "lms",
        help = tr!(language(), "An earlier output of --lms. Repeat it for each, oldest first"))]
    exported: Vec<String>,
    #[arg(long, requires = "lms", conflicts_with = "exported",
        help = tr!(language(), "Confirm that these grades have never been exported to this LMS"))]
    first_export: bool,
    #[arg(long, value_name = "NUMBER", requires = "lms",
        value_parser = one_of([("1", 0_usize), ("2", 1)]),
        help = tr!(language(), "The file to print if an export for Moodle needs two"))]
    part: Option<usize>,
    #[arg(long, value_name = "STUDENT", requires = "lms",
        help = tr!(language(), "Export a held grade anyway (an ID, a name, or all)"))]
    overwrite: Vec<String>,
    #[arg(long, value_name = "CHOICE", requires = "lms",
        help = tr!(language(), "Scale the grades or keep the points if the LMS's maximum differs"))]
    other_maximum: Option<ScalingName>,
    #[arg(long, requires = "answer_key",
        help = tr!(language(), "Give students without a submission no grade instead of 0"))]
    withhold_missing: bool,
    #[arg(long, value_name = "TITLE", requires = "answer_key",
        help = tr!(language(), "Do not treat this column's cells as signs of unread work"))]
    ignore_column: Vec<String>,
    #[arg(long, requires = "answer_key",
        help = tr!(
            language(),
            "Match submissions by ID if the roster spells the name differently",
        ))]
    match_by_id: bool,
    #[arg(long, requires = "scores",
        help = tr!(language(), "Keep the scores and overrides from before the points changed"))]
    keep_scores: bool,
}

/// Grades every submission in a file.
pub(super) fn grade(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if options.csv && globals.json {
        return Err(CliError::conflict("--csv", "--json"));
    }
    if let Some(step) = &options.lab {
        return lab::grade(step, options, globals, out);
    }
    if options.lms.is_some() && globals.json {
        return Err(CliError::conflict("--lms", "--json"));
    }
    let read_files = || files::read(&options.files, &options.scores);
    if let Some(file) = &options.assignment {
        return gradebook::grade(&assignment::publish(file)?, read_files()?, options, globals, out);
    }
    let needs_answer_key = || {
        CliError::new(tr!(language(), "grading several files requires --assignment or --exercise"))
            .help(tr!(language(), "pass the assignment definition with --assignment"))
    };
    let reference = match options.exercise.as_slice() {
        [] if options.files.len() > 1 => return Err(needs_answer_key()),
        [] => None,
        [exercise] => Some(reference(exercise, globals)?),
        _ => {
            return Err(CliError::new(tr!(language(), "--exercise can be given only once")).help(
                tr!(
                    language(),
                    "to grade several exercises together, give students an assignment and pass \
                     --assignment"
                ),
            ));
        }
    };
    let inputs = read_files()?;
    let needs_gradebook = options.lms.is_some()
        || options.withhold_missing
        || options.match_by_id
        || !options.ignore_column.is_empty();
    if let ([input @ Input { role: InputRole::Selected, .. }], false) =
        (&inputs[..], needs_gradebook)
    {
        return links::grade(input, reference.as_ref(), options, globals, out);
    }
    let exercise = reference.ok_or_else(needs_answer_key)?;
    let published = quorate_assignment::Assignment::standalone(&exercise).publish(&CATALOG);
    let published = published.map_err(|error| assignment::error(&error, "--exercise"))?;
    gradebook::grade(&published, inputs, options, globals, out)
}

fn reference(argument: &str, globals: &GlobalOptions) -> Result<Assignment, CliError> {
    let language = globals.language;
    let assignment = match BuiltinExercise::from_name(argument) {
        Some(exercise) => LIBRARY.builtin(exercise.id, language),
        None => LIBRARY.resolve_assignment(&input::scenario(argument, globals)?, language),
    };
    match assignment {
        Ok(assignment) if assignment.has_task() => Ok(assignment),
        Ok(_) => Err(CliError::new(tr!(
            language,
            "“{name}” has no goal or question",
            name = abbreviate(argument)
        ))
        .at("--exercise")
        .help(tr!(
            language,
            "pass the link given to students, or an exercise name from “quorate list exercises”"
        ))),
        Err(error) => Err(CliError::from_problem(&error.problem, &error.clause).at("--exercise")),
    }
}
