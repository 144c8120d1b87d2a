//! `quorate story`: plays lessons and reports when each step is reached.

use std::collections::BTreeSet;
use std::path::Path;

use clap::Args;
use quorate_catalog::{COURSE, CatalogExample, PROTOCOLS, diagrams, examples};
use quorate_core::staging::CLUSTER_PANEL;
use quorate_core::text::format_duration;
use quorate_core::{Language, Tick, phrase, tr};
use quorate_diagram::{LessonPicture, LessonPictureOptions};
use quorate_lesson::{Lesson, LessonPlayer, LessonStep, RunSide, Storyboard};
use quorate_scenario::{Scenario, decode, timestamp};
use serde::Serialize;

use super::{GlobalOptions, Out};
use crate::assignment::LIBRARY;
use crate::counts;
use crate::error::abbreviate;
use crate::language::language;
use crate::out::warning;
use crate::progress::Progress;
use crate::style::{self, Line, pad_left};
use crate::{CliError, Status, input, interrupt};

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "LESSON",
            required_unless_present = "all",
            help = tr!(language(), "Script files, links or names from `quorate list examples`"),
        )
    ]
    names: Vec<String>,
    #[arg(long, conflicts_with = "names", help = tr!(language(), "Play all lessons"))]
    all: bool,
}

#[derive(Serialize)]
struct PlaybackReport {
    stories: Vec<LessonReport>,
}

/// A lesson and the times at which its steps were reached.
#[derive(Serialize)]
struct LessonReport {
    name: String,
    title: String,
    steps: Vec<StepReport>,
    takeaway: Option<String>,
}

#[derive(Serialize)]
struct StepReport {
    id: String,
    title: String,
    #[serde(skip)]
    text: Option<String>,
    #[serde(skip)]
    details: Option<String>,
    /// For a step of an incident, whether it describes the run with the bug or the run with the
    /// fix.
    #[serde(skip)]
    run_label: Option<&'static str>,
    reached: Option<Tick>,
}

/// Plays the selected lessons. Actions that would normally require user input are performed
/// automatically.
pub(super) fn story(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let names = if options.all { builtin_names() } else { options.names.clone() };
    let lessons = names.iter().map(|name| load(name, globals));
    let lessons: Vec<_> = lessons.collect::<Result<_, _>>()?;
    interrupt::install_handler();
    let mut report = PlaybackReport { stories: Vec::new() };
    let mut progress = Progress::new(globals, phrase!("lessons"), Some(names.len() as u64));
    for (name, (lesson, scenario)) in
        names.iter().zip(&lessons).take_while(|_| !interrupt::is_requested())
    {
        if lesson.content().name.is_none() {
            check_pictures(name, lesson, scenario);
        }
        let lesson = play(name, lesson, scenario, globals.language);
        let is_complete = lesson.steps.iter().all(|step| step.reached.is_some());
        if !(globals.json || globals.quiet && is_complete) {
            progress.print(out, |out| print(&lesson, globals, out));
        }
        report.stories.push(lesson);
        progress.update(report.stories.len() as u64, String::new);
    }
    drop(progress);
    let steps = || report.stories.iter().flat_map(|lesson| &lesson.steps);
    let (reached, step_count) =
        (steps().filter(|step| step.reached.is_some()).count(), steps().count());
    let status = match (interrupt::is_requested(), reached == step_count) {
        (true, _) => Status::Interrupted,
        (false, true) => Status::Success,
        (false, false) => Status::Violation,
    };
    if globals.json {
        out.json(&report);
    } else {
        out.verdict(
            status,
            &tr!(language(), "reached {reached} of {steps}", steps = counts::steps(step_count)),
        );
    }
    Ok(status)
}

fn builtin_lessons() -> impl Iterator<Item = CatalogExample> {
    examples().chain(COURSE.examples())
}

fn builtin_names() -> Vec<String> {
    builtin_lessons().map(|example| example.name()).collect()
}

/// Loads a built-in lesson, or a teacher's lesson from a file, a link or an inline script.
fn load(name: &str, globals: &GlobalOptions) -> Result<(Lesson, Scenario), CliError> {
    let language = globals.language;
    let to_error = |error: String| CliError::new(format!("{}: {error}", abbreviate(name)));
    let (content, scenario) = if let Some(example) = builtin_lessons().find(|it| it.name() == name)
    {
        let decoded = decode(example.script(), PROTOCOLS);
        let mut scenario = decoded.map_err(|error| to_error(error.render(language)))?.scenario;
        scenario.title = Some(example.title().as_str(language).to_owned());
        (example.lesson().clone(), scenario)
    } else if name == "-" || name.contains(['.', '~', '\n']) || Path::new(name).exists() {
        let mut scenario = input::scenario(name, globals)?;
        let assignment = LIBRARY.resolve_assignment(&scenario, language);
        let content = assignment.map_err(|error| to_error(error.render(language)))?.lesson;
        // The web app plays a lesson beyond `end`, as far as its last step.
        let last = content.steps.last().map_or_default(|step| step.at);
        scenario.end = Some(scenario.end.unwrap_or(LessonPlayer::DEFAULT_END).max(last));
        (content, scenario)
    } else {
        let message = tr!(language, "unknown lesson “{name}”", name = abbreviate(name));
        return Err(CliError::new(message).help(input::suggest_example(name, &builtin_names())));
    };
    let lesson = Lesson::new(&content, &scenario).map_err(|it| to_error(it.render(language)))?;
    let no_steps = || to_error(tr!(language, "the scenario has no lesson steps").to_owned());
    Ok((lesson.ok_or_else(no_steps)?, scenario))
}

/// Warns about the panels and highlights that a reader would not see. The web app ignores them.
fn check_pictures(name: &str, lesson: &Lesson, scenario: &Scenario) {
    let mut storyboard = Storyboard::new(lesson, scenario);
    let steps = &lesson.content().steps;
    let reached = &steps[..storyboard.steps().len()];
    let mut panels = BTreeSet::from([CLUSTER_PANEL.to_owned()]);
    let mut problems = Vec::new();
    for (index, step) in reached.iter().enumerate() {
        storyboard.seek_step(index);
        let prompt = steps.get(index + 1).map_or(&[][..], |next| &next.prompt_highlights);
        for highlights in [&step.highlights[..], prompt] {
            let mut pictures = Vec::new();
            for (run, is_second) in storyboard.timelines().iter().zip([false, true]) {
                let (describe, staging) =
                    (diagrams(run.world().setup().protocol.meta().id), step.staging);
                let options =
                    LessonPictureOptions { staging, highlights, is_second, ..Default::default() };
                panels.extend(LessonPicture::panel_ids(describe, run, &staging));
                pictures.push(LessonPicture::new(describe, run, options));
            }
            problems.extend(LessonPicture::missing(&pictures, highlights).into_iter().map(|id| {
                let (id, number) = (abbreviate(id), index + 1);
                tr!(language(), "the picture of step {number} has no element “{id}”")
            }));
        }
    }
    // A step may reserve the place of a panel that appears later.
    let chosen: BTreeSet<_> = reached.iter().flat_map(|step| step.staging.panels).collect();
    for id in chosen.into_iter().filter(|id| !panels.contains(**id)) {
        let (id, known) = (abbreviate(id), Vec::from_iter(panels.clone()).join(" "));
        problems.push(tr!(language(), "there is no panel “{id}”; the panels are: {known}"));
    }
    for problem in problems {
        warning(&format!("{}{}{problem}", abbreviate(name), tr!(language(), ": ")));
    }
}

fn play(name: &str, lesson: &Lesson, scenario: &Scenario, language: Language) -> LessonReport {
    let mut reached_steps = LessonPlayer::from_scenario(lesson, scenario, true).fuse();
    let content = lesson.content();
    let group = content.name.as_ref().and_then(|name| name.split('/').next());
    let is_incident = group == Some(CatalogExample::INCIDENT);
    let report = |step: &LessonStep| {
        let reached = reached_steps.next();
        let run_label = reached.as_ref().filter(|_| is_incident).map(|it| match it.step.side {
            RunSide::First => tr!(language, "With the bug: "),
            RunSide::Second => tr!(language, "With the fix: "),
        });
        let id = [&step.id, &step.when].into_iter().find(|id| !id.is_empty());
        let heading = step.heading.optional(language);
        let text = step.text.as_str(language);
        StepReport {
            id: id.cloned().unwrap_or_else(|| timestamp(step.at)),
            title: heading.unwrap_or(text).to_owned(),
            text: heading.map(|_| text.to_owned()),
            details: step.details.optional(language).map(str::to_owned),
            run_label,
            reached: reached.map(|it| it.tick),
        }
    };
    LessonReport {
        name: name.to_owned(),
        title: scenario.title.clone().unwrap_or_else(|| tr!(language, "Lesson").to_owned()),
        steps: content.steps.iter().map(report).collect(),
        takeaway: content.takeaway.optional(language).map(str::to_owned),
    }
}

/// The width of the time column, and the column at which titles start.
const TIME_WIDTH: usize = 10;
const TITLE_COLUMN: usize = 12;

fn print(lesson: &LessonReport, globals: &GlobalOptions, out: &mut Out) {
    let heading = Line::default().wrap().styled(style::HEADING, &lesson.title).plain(" · ");
    out.print(&heading.styled(style::LITERAL, &abbreviate(&lesson.name)));
    let start_line = |style, label: &str| {
        Line::default().styled(style, &pad_left(label, TIME_WIDTH)).pad(TITLE_COLUMN).wrap()
    };
    for step in &lesson.steps {
        out.print(&match step.reached {
            Some(time) => start_line(style::DIM, &format_duration(time))
                .plain(step.run_label.unwrap_or_default())
                .plain(&step.title),
            None => start_line(style::ERROR, tr!(language(), "never"))
                .plain(&format!("{} ({})", step.title, step.id)),
        });
        if globals.verbose {
            for text in step.text.iter().chain(&step.details) {
                out.print(&start_line(style::PLAIN, "").styled(style::DIM, text));
            }
        }
    }
    if let Some(takeaway) = &lesson.takeaway {
        out.print(&start_line(style::HEADING, tr!(language(), "Takeaway")).plain(takeaway));
    }
    out.line("");
}
