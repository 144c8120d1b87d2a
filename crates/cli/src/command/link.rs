//! `quorate link`: converts a scenario to a link, or an assignment definition to a student link.

use quorate_core::tr;
use quorate_scenario::{Keyword, LinkUse, NoLink, Scenario, address_of_link, usable_link};
use serde::Serialize;

use super::{GlobalOptions, Out, ScenarioSource};
use crate::assignment::{self, LIBRARY};
use crate::input::only_scenario;
use crate::language::language;
use crate::out::{note, warning};
use crate::{CliError, Status};

#[derive(Serialize)]
struct EncodedScenario {
    link: String,
    /// Set only if there is a base URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    url: Option<String>,
}

pub(super) fn execute(
    source: &ScenarioSource,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if let Some(file) = source.assignment_file() {
        return assignment_link(file, globals, out);
    }
    let source = source.read_curve(globals)?;
    let too_long = |error: NoLink| {
        CliError::new(error.reason().render(language()))
            .help(tr!(language(), "share the output of “quorate script” instead"))
    };
    let base = globals.base_url.as_ref();
    let (link, url);
    if source.variables.is_empty() {
        let scenario = only_scenario(source)?;
        check_lesson(&scenario, globals)?;
        link = usable_link(&scenario, LinkUse::Print).map_err(too_long)?;
        url = base.map(|base| address_of_link(base, &link, scenario.title.as_deref()));
    } else {
        link = source.link().map_err(too_long)?;
        url = base.map(|base| format!("{base}#/compare?s={link}"));
    }
    if globals.json {
        out.json(&EncodedScenario { link, url });
    } else {
        out.line(&url.unwrap_or(link));
    }
    Ok(Status::Success)
}

/// Checks that the web app and `quorate grade` can load the scenario's lesson or exercise. Returns
/// an error if there is more than one goal, and prints a warning for any other problem.
fn check_lesson(scenario: &Scenario, globals: &GlobalOptions) -> Result<(), CliError> {
    if scenario.annotations.iter().filter(|it| it.keyword == Keyword::Goal).count() > 1 {
        return Err(CliError::new(tr!(language(), "an exercise can have only one goal")).help(
            tr!(
                language(),
                "join the goals with “then”, or make each goal a separate item in an assignment"
            ),
        ));
    }
    if scenario.has_lesson()
        && let Err(error) = LIBRARY.resolve_assignment(scenario, globals.language)
    {
        warning(&tr!(
            language(),
            "the link will open without its lesson or exercise: {reason}",
            reason = error.render(globals.language)
        ));
    }
    Ok(())
}

/// Prints the student link for an assignment definition.
fn assignment_link(file: &str, globals: &GlobalOptions, out: &mut Out) -> Result<Status, CliError> {
    let published = assignment::share(file)?;
    if !globals.quiet {
        assignment::describe_variants(&published, globals.language)?.iter().for_each(|it| note(it));
    }
    let student_copy = published.student_copy();
    let (link, url) =
        (student_copy.encode(), globals.base_url.as_ref().map(|base| student_copy.link(base)));
    if link.len() > quorate_assignment::limits::LINK_CHARACTERS_MAX {
        warning(&tr!(
            language(),
            "the link is {characters} characters long; save it to a file and share the file \
             instead",
            characters = link.len()
        ));
    }
    if globals.json {
        out.json(&EncodedScenario { link, url });
    } else {
        out.line(&url.unwrap_or(link));
    }
    Ok(Status::Success)
}
