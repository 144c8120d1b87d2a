//! The table of scores, with a row for each student and a column for each item.

use quorate_assignment::{Gradebook, Mark, MarkStatus, Row};
use quorate_core::{Language, tr};
use yew::{Callback, Html, classes, html};

use crate::widgets::{Icon, icon};

/// Renders the given gradebook rows. Clicking a student's name calls `select` with the row index.
pub(super) fn table(
    gradebook: &Gradebook,
    rows: &[usize],
    select: &Callback<usize>,
    language: Language,
) -> Html {
    let items = (1_usize..).zip(gradebook.items()).map(|(number, task)| {
        let question = task.questions.first().filter(|_| task.activity.is_none());
        let title = question.map_or(&task.title, |it| &it.question.text).clone();
        html! {
            <th scope="col" class="is-score" {title}>
                <span>{ number }{ ". " }{ gradebook.item_title(number - 1) }</span>
                <small>{ format!("/ {}", task.points) }</small>
            </th>
        }
    });
    let rows = rows.iter().filter_map(|&index| {
        let onclick = select.reform(move |()| index);
        Some(row(gradebook, gradebook.rows().get(index)?, &onclick, language))
    });
    html! {
        <div class="gradebook-table surface" role="group" tabindex="0"
            aria-label={tr!(language, "Scores")}>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ tr!(language, "Student") }</th>
                        <th scope="col" class="is-score">
                            { tr!(language, "Total") }
                            <small>{ format!("/ {}", gradebook.total()) }</small>
                        </th>
                        { for items }
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

/// Returns the student's name, or a fallback label if the name is missing.
pub(super) fn student_name(row: &Row, language: Language) -> &str {
    let names = [&row.name, &row.student_id, &row.origin];
    names.into_iter().find(|it| !it.is_empty()).map_or(tr!(language, "(no name)"), String::as_str)
}

/// Renders a student's scores. The notes go below them, so they never need horizontal scrolling.
fn row(gradebook: &Gradebook, row: &Row, select: &Callback<()>, language: Language) -> Html {
    let item_count = gradebook.items().len();
    let total = row.total().filter(|_| !row.is_excused || row.total_override.is_some());
    html! {
        <>
            <tr>
                <th scope="row">
                    <button type="button" aria-haspopup="dialog" onclick={select.reform(|_| ())}>
                        { student_name(row, language) }
                    </button>
                    if !row.name.is_empty() {
                        <small>{ &row.student_id }</small>
                    }
                </th>
                <td class="is-score">
                    <b>{ total.map(|total| total.to_string()) }</b>
                    if row.counts_toward_grade() && !row.is_excused && row.final_grade().is_none() {
                        <small>{ tr!(language, "not final") }</small>
                    }
                </td>
                if row.marks.is_empty() {
                    <td class="faint" colspan={item_count.to_string()}>
                        { row.status.label().as_str(language) }
                    </td>
                } else {
                    { for row.marks.iter().map(|mark| cell(mark, language)) }
                }
            </tr>
            if !gradebook.row_notes(row).is_empty() {
                <tr class="gradebook-notes">
                    <td colspan={(item_count + 2).to_string()}>
                        { notes(gradebook, row, language) }
                    </td>
                </tr>
            }
        </>
    }
}

pub(super) const fn mark_class(status: MarkStatus) -> &'static str {
    match status {
        MarkStatus::Correct => "is-correct",
        MarkStatus::Partial | MarkStatus::Scored => "is-partial",
        MarkStatus::Wrong => "is-wrong",
        MarkStatus::Missing => "faint",
        MarkStatus::NeedsScoring | MarkStatus::Untested => "is-pending",
    }
}

fn cell(mark: &Mark, language: Language) -> Html {
    let has_points = !matches!(
        mark.status,
        MarkStatus::Missing | MarkStatus::NeedsScoring | MarkStatus::Untested
    );
    html! {
        <td class={classes!("is-score", mark_class(mark.status))} title={mark.reason.clone()}>
            if has_points {
                { mark.points.to_string() }
            } else {
                <small>{ mark.status.label().as_str(language) }</small>
            }
        </td>
    }
}

/// Renders the same notes that the CLI prints for a row.
pub(super) fn notes(gradebook: &Gradebook, row: &Row, language: Language) -> Html {
    let notes = gradebook.row_notes(row).into_iter().map(|text| {
        html! { <p class="flag"><span class="is-pending">{ icon(Icon::Flag) }</span>{ text }</p> }
    });
    html! { <div role="group" aria-label={tr!(language, "Notes")}>{ for notes }</div> }
}
