//! `quorate grade --lms`: exports the grades that change no edit made in the LMS.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use clap::ValueEnum;
use quorate_assignment::{
    ExportPreview, FileContent, Gradebook, HeldGrade, HoldReason, Input, InputRole, Lms, Scaling,
    Visit,
};
use quorate_core::tr;

use super::Options;
use crate::error::abbreviate;
use crate::language::language;
use crate::out::{note, warning};
use crate::{CliError, input};

/// The value of `--overwrite` that selects every held grade.
const ALL: &str = "all";

#[derive(Clone, Copy, ValueEnum)]
pub(super) enum LmsName {
    Moodle,
    Canvas,
}

#[derive(Clone, Copy, ValueEnum)]
pub(super) enum ScalingName {
    Scale,
    Keep,
}

impl From<LmsName> for Lms {
    fn from(name: LmsName) -> Self {
        match name {
            LmsName::Moodle => Self::Moodle,
            LmsName::Canvas => Self::Canvas,
        }
    }
}

/// Returns when a file, or the archive that contains it, was last written.
fn modified(path: &str) -> Option<SystemTime> {
    let file = Path::new(path).ancestors().find_map(|path| path.metadata().ok());
    // Only standard input has no path. A file that is redirected to it keeps its time.
    file.or_else(|| Path::new("/dev/stdin").metadata().ok())?.modified().ok()
}

fn milliseconds(time: SystemTime) -> u64 {
    time.duration_since(UNIX_EPOCH).unwrap_or_default().as_millis() as u64
}

#[allow(clippy::disallowed_methods, reason = "the CLI never runs in a browser")]
fn now() -> u64 {
    milliseconds(SystemTime::now())
}

/// When each input was written.
pub(super) struct InputTimes {
    times: Vec<Option<SystemTime>>,
    visit: Visit,
}

impl InputTimes {
    pub(super) fn read(inputs: &[Input]) -> Self {
        let times = Vec::from_iter(inputs.iter().map(|input| modified(&input.name)));
        let mut visit = Visit::default();
        for (input, time) in inputs.iter().zip(&times) {
            visit.add(input, time.map_or(0, milliseconds), now());
        }
        Self { times, visit }
    }

    pub(super) fn set_time(&self, gradebook: &mut Gradebook) {
        gradebook.set_time(&self.visit, now());
    }
}

/// The CLI stores nothing, so the caller must say what has been exported.
pub(super) fn require_history(
    gradebook: &mut Gradebook,
    options: &Options,
) -> Result<(), CliError> {
    let Some(name) = options.lms else { return Ok(()) };
    let plan = gradebook.plan_export(name.into());
    if plan.follows_export() || !options.exported.is_empty() {
        return Ok(());
    }
    if !options.first_export {
        let error = tr!(language(), "cannot tell whether these grades have been exported before");
        return Err(CliError::new(error).at("--lms").help(tr!(
            language(),
            "pass each earlier export with --exported, or a spreadsheet that records one with \
             --scores; if there is none, add --first-export"
        )));
    }
    gradebook.restore(plan.dismiss_doubt());
    Ok(())
}

/// Returns the file and the preview of the whole export.
pub(super) fn export(
    gradebook: &mut Gradebook,
    lms: Lms,
    InputTimes { times, .. }: &InputTimes,
    options: &Options,
) -> Result<(String, ExportPreview), CliError> {
    for path in &options.exported {
        let (name, text) = input::file(path)?;
        let file = Input::new(&name, FileContent::Text(text), InputRole::Selected);
        let written = modified(path);
        let precedes = |input: usize| times[input].is_some() && times[input] < written;
        gradebook.add_export(&file, lms, precedes).map_err(|error| {
            CliError::new(error).help(tr!(
                language(),
                "pass an earlier output of --lms, and write the new one to another file"
            ))
        })?;
    }
    let plan = gradebook.plan_export(lms);
    if matches!(options.other_maximum, Some(ScalingName::Scale)) && !plan.knows_maximum() {
        let error = tr!(language(), "cannot scale the grades: no input has the LMS's maximum");
        return Err(CliError::new(error).help(tr!(language(), "add a fresh download from the LMS")));
    }
    if let Some((maximum, choice)) = plan.other_maximum().zip(options.other_maximum) {
        gradebook.restore(maximum.choose(match choice {
            ScalingName::Scale => Scaling::Scale,
            ScalingName::Keep => Scaling::Keep,
        }));
        while gradebook.step() {}
    }

    let plan = gradebook.plan_export(lms);
    let ExportPreview { held, error, .. } = plan.preview();
    match (error.map(CliError::new), plan.other_maximum()) {
        (Some(error), Some(maximum)) if maximum.scaling.is_none() => {
            Err(error.help(tr!(language(), "add --other-maximum scale, or --other-maximum keep")))
        }
        (Some(error), _) => Err(error),
        (None, _) => {
            let plan = plan.overwriting(&chosen(&held, &options.overwrite)?);
            if plan.file_count() > 1 && options.part.is_none() {
                let error = tr!(
                    language(),
                    "this export needs two files, because a blank cell would erase the comments \
                     that some students must keep"
                );
                return Err(CliError::new(error).help(tr!(
                    language(),
                    "run the command with --part 1 and with --part 2, and upload both files"
                )));
            }
            Ok((plan.file(options.part.unwrap_or_default()), plan.preview()))
        }
    }
}

/// Returns the keys of the held grades that `--overwrite` names.
fn chosen(held: &[HeldGrade], students: &[String]) -> Result<BTreeSet<String>, CliError> {
    let mut keys = BTreeSet::new();
    for student in students {
        let is_named = |held: &&HeldGrade| {
            [&*held.id, &held.name, ALL].iter().any(|name| name.eq_ignore_ascii_case(student))
        };
        let named = Vec::from_iter(held.iter().filter(is_named));
        if named.len() != 1 && student != ALL {
            let error = tr!(
                language(),
                "“{student}” does not name exactly one student with a held grade",
                student = abbreviate(student)
            );
            let help = tr!(language(), "run the command without --overwrite to list them");
            return Err(CliError::new(error).at("--overwrite").help(help));
        }
        keys.extend(named.into_iter().map(|held| held.key.clone()));
    }
    Ok(keys)
}

/// Describes each existing grade or comment that an export replaces, and each grade that it holds.
pub(super) fn differences(preview: &ExportPreview) -> Vec<String> {
    let line = |name: &str, id: &str, text: String| {
        [format!("{name} {id}").trim(), tr!(language(), ": "), &text].concat()
    };
    let changes = preview.changes.iter().map(|it| line(&it.name, &it.id, it.describe(language())));
    let held = preview.held.iter().filter(|held| !held.is_overwritten).map(|held| {
        let student = line(&held.name, &held.id, held.describe(language()));
        tr!(language(), "Held: {student}")
    });
    changes.chain(held).collect()
}

/// Separates the held zeros that nothing but missing work has caused, because one warning covers
/// them all. Returns their students, and the rest of the preview.
fn split_off_absent(
    gradebook: &Gradebook,
    preview: &ExportPreview,
) -> (Vec<String>, ExportPreview) {
    let is_unseen_absence = |held: &mut HeldGrade| {
        let is_open = held.reason == HoldReason::Unseen && !held.is_overwritten;
        is_open && held.exported.is_none() && gradebook.rows()[held.row].is_absent()
    };
    let mut rest = preview.clone();
    let absent = rest.held.extract_if(.., is_unseen_absence);
    let students = absent.map(|held| format!("{} {}", held.name, held.id).trim().to_owned());
    (students.collect(), rest)
}

/// Prints the preview on standard error, with the options that settle what is open.
pub(super) fn report(gradebook: &Gradebook, preview: &ExportPreview) {
    let (absent, rest) = split_off_absent(gradebook, preview);
    if !absent.is_empty() {
        warning(&tr!(
            language(),
            "No submission, but the export omits the 0, because no fresh download shows that the \
             LMS has no grade: {students}. Add a fresh download, or name each student in \
             --overwrite.",
            students = absent.join(tr!(language(), "; "))
        ));
    }

    differences(&rest).iter().chain(&rest.doubt).for_each(|text| warning(text));
    if rest.held_count() > 0 {
        warning(tr!(
            language(),
            "The export omits held grades. Pass a download that is less than an hour old, and your \
             earlier exports with --exported. To export a held grade anyway, add --overwrite \
             STUDENT, or --overwrite all."
        ));
    }
    note(&preview.text().render(language()));
    preview.notes.iter().for_each(|text| note(text));
    if preview.rows > 0 {
        note(tr!(language(), "Keep this file, and pass it to --exported in every later export."));
    }
}

#[cfg(test)]
mod tests {
    use super::modified;

    #[test]
    fn download_in_an_archive_is_as_old_as_the_archive() {
        let archive = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/course/submissions.zip");
        let time = modified(archive).expect("the fixture");
        assert_eq!(modified(&format!("{archive}/course/grades.csv")), Some(time));
    }
}
