//! `quorate grade --lms`: exports the grades that change no edit made in the LMS.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::SystemTime;

use clap::ValueEnum;
use quorate_assignment::{
    ExportPreview, FileContent, Gradebook, HeldGrade, Input, InputRole, Lms, Scaling,
};
use quorate_core::tr;

use super::Options;
use crate::arguments::language;
use crate::error::abbreviate;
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

/// Returns when a file, or the archive that contains it, was last written. Standard input has no
/// such time.
pub(super) fn modified(path: &str) -> Option<SystemTime> {
    Path::new(path).ancestors().find_map(|path| path.metadata().ok())?.modified().ok()
}

/// Returns the file and its preview. `times` says when each input was [`modified`].
pub(super) fn export(
    gradebook: &mut Gradebook,
    name: LmsName,
    times: &[Option<SystemTime>],
    options: &Options,
) -> Result<(String, ExportPreview), CliError> {
    let lms = match name {
        LmsName::Moodle => Lms::Moodle,
        LmsName::Canvas => Lms::Canvas,
    };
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
    if matches!(options.other_maximum, Some(ScalingName::Scale)) && !gradebook.knows_lms_maximum() {
        let error = tr!(language(), "cannot scale the grades: no input has the LMS's maximum");
        return Err(CliError::new(error).help(tr!(language(), "add a fresh download from the LMS")));
    }
    if let Some((maximum, choice)) = gradebook.other_maximum().zip(options.other_maximum) {
        gradebook.restore(maximum.choose(match choice {
            ScalingName::Scale => Scaling::Scale,
            ScalingName::Keep => Scaling::Keep,
        }));
        while gradebook.step() {}
    }

    let plan = gradebook.plan_export(lms);
    let ExportPreview { held, error, .. } = plan.preview();
    match (error.map(CliError::new), gradebook.other_maximum()) {
        (Some(error), Some(maximum)) if maximum.scaling.is_none() => {
            Err(error.help(tr!(language(), "add --other-maximum scale, or --other-maximum keep")))
        }
        (Some(error), _) => Err(error),
        (None, _) => {
            let plan = plan.overwriting(&chosen(&held, &options.overwrite)?);
            Ok((plan.to_csv(), plan.preview()))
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

/// Prints the preview on standard error, with the options that settle what is open.
pub(super) fn report(preview: &ExportPreview) {
    differences(preview).iter().for_each(|text| warning(text));
    if preview.held.iter().any(|held| !held.is_overwritten) {
        warning(tr!(
            language(),
            "The export omits held grades. Pass a fresh download, and your earlier exports with \
             --exported. To export a held grade anyway, add --overwrite STUDENT, or \
             --overwrite all."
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
        assert_eq!(modified("standard input"), None);
    }
}
