//! The options of `quorate grade` that decide about many students at once.

use quorate_assignment::{Gradebook, Group, GroupKind, HeldGrade};
use quorate_core::tr;

use super::Options;
use crate::CliError;
use crate::error::abbreviate;
use crate::language::language;
use crate::out::note;

/// Makes the decisions that the options ask for.
pub(super) fn decide(gradebook: &mut Gradebook, options: &Options) -> Result<(), CliError> {
    if options.withhold_missing {
        gradebook.withhold_missing();
    }
    let fold = |title: &str| title.to_lowercase().split_whitespace().collect::<String>();
    let groups = gradebook.groups();
    let is_column = |group: &Group, title: &str| match &group.kind {
        GroupKind::IgnoreColumn(column) => fold(&column.title) == fold(title),
        _ => false,
    };
    for title in &options.ignore_column {
        if !groups.iter().any(|group| is_column(group, title))
            && !gradebook.columns().iter().any(|it| fold(it) == fold(title))
        {
            let error =
                tr!(language(), "no input has the column “{title}”", title = abbreviate(title));
            return Err(CliError::new(error).at("--ignore-column"));
        }
    }
    let mut changes = Vec::new();
    for group in groups.into_iter().filter(|group| !group.is_decided) {
        if group.kind == GroupKind::MatchById && options.match_by_id {
            note(&tr!(
                language(),
                "Matched by ID: {students}.",
                students = list(gradebook, &group)
            ));
            changes.extend(group.changes);
        } else if (group.kind == GroupKind::KeepScores && options.keep_scores)
            || options.ignore_column.iter().any(|title| is_column(&group, title))
        {
            changes.extend(group.changes);
        }
    }
    if !changes.is_empty() {
        gradebook.restore(changes.into_iter().collect());
    }
    Ok(())
}

/// Lists the students without a submission, and names the option for each open decision.
/// An export reports its `held` zeros itself.
pub(super) fn describe(gradebook: &Gradebook, held: &[HeldGrade]) -> impl Iterator<Item = String> {
    gradebook.groups().into_iter().filter_map(move |mut group| {
        if group.kind == GroupKind::GiveZero {
            let is_held = |row| held.iter().any(|held| held.row == row && !held.is_overwritten);
            group.members.retain(|(row, _)| !is_held(*row));
            group.members.first()?;
        }
        let students = list(gradebook, &group);
        Some(match (&group.kind, group.is_decided) {
            (GroupKind::GiveZero, true) => tr!(
                language(),
                "No submission, so the grade is 0: {students}. To withhold such grades, add \
                 --withhold-missing."
            ),
            (GroupKind::GiveZero, false) => {
                tr!(language(), "No submission, so the grade is withheld: {students}.")
            }
            (_, true) => return None,
            (GroupKind::MatchById, _) => tr!(
                language(),
                "If each pair of names is one student, add --match-by-id: {students}."
            ),
            (GroupKind::KeepScores, _) => tr!(
                language(),
                "If these scores still hold under the new points, add --keep-scores: {students}."
            ),
            (GroupKind::IgnoreColumn(column), _) => tr!(
                language(),
                "If the column “{title}” says nothing about this assignment, pass its title to \
                 --ignore-column.",
                title = column.title
            ),
        })
    })
}

fn list(gradebook: &Gradebook, group: &Group) -> String {
    let students = group.members.iter().map(|(row, detail)| {
        let row = &gradebook.rows()[*row];
        let arrow = if detail.is_empty() { "" } else { " → " };
        let student = format!("{}{arrow}{detail} {}", row.name, row.student_id);
        if student == " " { row.label() } else { student.trim().to_owned() }
    });
    students.collect::<Vec<_>>().join(tr!(language(), "; "))
}
