//! The export buttons, and the dialog that shows the effect of an export on the LMS.

use std::collections::BTreeSet;

use quorate_assignment::{
    Change, CsvFormat, ExportPlan, ExportPreview, GroupKind, HeldGrade, HoldReason, Lms,
    OtherMaximum, Scaling,
};
use quorate_core::{Language, phrase, text, tr};
use yew::{Callback, Html, Properties, UseStateHandle, component, html, use_state_eq};

use super::book::GradebookHandle;
use super::groups::group;
use super::results::ResultsProps;
use crate::pages::assignment::store::{notify, use_store};
use crate::pages::assignment::view::{Status, button, file_name, warning};
use crate::platform::browser::save_file;
use crate::state::use_app;
use crate::widgets::{Dialog, once};

fn label(lms: Lms, language: Language) -> &'static str {
    match lms {
        Lms::Moodle => tr!(language, "Export for Moodle"),
        Lms::Canvas => tr!(language, "Export for Canvas"),
    }
}

fn download_spreadsheet(book: &GradebookHandle) {
    // A tab that was suspended may have missed the `storage` event.
    book.catch_up();
    book.record_versions();
    let gradebook = book.read();
    let name = file_name(gradebook.title(), "grades.csv");
    save_file(&name, "text/csv", &gradebook.to_csv(CsvFormat::Full));
}

fn save(book: &GradebookHandle, suffix: &str, csv: &str) {
    save_file(&file_name(book.read().title(), suffix), "text/csv", csv);
}

/// Saves the first file of an export, and stores what the export contains. Returns its second file.
/// Fails if another tab has left nothing to export.
fn export(
    book: &GradebookHandle,
    lms: Lms,
    choose: impl Fn(ExportPlan<'_>) -> Option<ExportPlan<'_>>,
) -> Result<Option<String>, ()> {
    book.catch_up();
    let gradebook = book.read();
    let plan = choose(gradebook.plan_export(lms)).filter(|plan| plan.file_count() > 0).ok_or(())?;
    let suffix = match lms {
        Lms::Moodle => "moodle.csv",
        Lms::Canvas => "canvas.csv",
    };
    save(book, suffix, &plan.file(0));
    let second = (plan.file_count() > 1).then(|| plan.file(1));
    let record = plan.record();
    drop(gradebook);
    book.decide_group(&record);
    Ok(second)
}

#[component]
pub(super) fn ExportButtons(ResultsProps { book }: &ResultsProps) -> Html {
    let language = use_app().language();
    let previewed = use_state_eq(|| None::<Lms>);
    let show = previewed.setter().to_callback();
    let lms_buttons = [Lms::Moodle, Lms::Canvas].map(|lms| {
        html! {
            <button type="button" class="button" aria-haspopup="dialog"
                onclick={show.reform(move |_| Some(lms))}>
                { label(lms, language) }
            </button>
        }
    });
    let handle = book.clone();
    html! {
        <>
            <div class="buttons">
                { button("is-primary", tr!(language, "Export CSV"),
                    move || download_spreadsheet(&handle)) }
                { for lms_buttons }
            </div>
            if let Some(lms) = *previewed {
                <PreviewDialog book={book.clone()} {lms} onclose={show.reform(|()| None)} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PreviewProps {
    book: GradebookHandle,
    lms: Lms,
    onclose: Callback<()>,
}

/// Shows what an export would change in the LMS, and asks for confirmation.
#[component]
fn PreviewDialog(&PreviewProps { ref book, lms, ref onclose }: &PreviewProps) -> Html {
    let language = use_app().language();
    use_store();
    // The decision to overwrite a grade is for this export only.
    let overwritten = use_state_eq(BTreeSet::new);
    // Browsers may block the second of two downloads that one click starts.
    let second_file = use_state_eq(|| None::<String>);
    if let Some(csv) = &*second_file {
        return html! {
            <Dialog title={label(lms, language)} onclose={onclose.clone()}>
                { second_step(book, csv.clone(), onclose.clone(), language) }
            </Dialog>
        };
    }

    book.update_time();
    let gradebook = book.read();
    let plan = gradebook.plan_export(lms).overwriting(&overwritten);
    let preview = plan.preview();
    let maximum = plan.other_maximum();
    let doubt = preview.doubt.as_ref().map(|reason| question(book, reason, &plan, language));
    let action = if plan.file_count() > 1 {
        tr!(language, "Save the first file")
    } else {
        tr!(language, "Save the file to upload")
    };
    let repeated = plan.repeating().map(|plan| plan.students());
    let is_asking = maximum.is_some_and(|maximum| maximum.scaling.is_none());
    let missing = gradebook.groups().into_iter().filter(|it| it.kind == GroupKind::GiveZero);

    let confirm = {
        let (book, onclose, overwritten) = (book.clone(), onclose.clone(), overwritten.clone());
        move || {
            // If a download has expired meanwhile, the dialog must first show what that changes.
            if book.update_time() {
                return notify();
            }
            match export(&book, lms, |plan| Some(plan.overwriting(&overwritten))) {
                Ok(Some(csv)) => second_file.set(Some(csv)),
                Ok(None) if book.is_saved() => onclose.emit(()),
                // The dialog says that nothing is left to export, or that storage is full.
                Ok(None) | Err(()) => {}
            }
        }
    };
    let cancel = onclose.clone();
    html! {
        <Dialog title={label(lms, language)} onclose={onclose.clone()}>
            if preview.error.is_none() {
                { grade_counts(&preview, language) }
            }
            if let Some(maximum) = maximum {
                { scaling_choice(book, maximum, language) }
            }
            // A fragment keeps its place when it is empty, so Yew keeps the focused button.
            <>{ doubt }</>
            <>{ for missing.map(|students| group(book, students, None, language)) }</>
            <>{ for preview.error.clone().filter(|_| !is_asking).map(warning) }</>
            <>{ for gradebook.export_warnings().into_iter().map(warning) }</>
            if !book.is_saved() {
                { warning(tr!(
                    language,
                    "Browser storage is disabled or full, so a reload forgets what you have \
                     exported. Add a fresh download before the next export."
                )) }
            }
            if !preview.held.is_empty() || !preview.kept.is_empty() {
                { held_list(book, &preview, &overwritten, language) }
            }
            if !preview.changes.is_empty() {
                { change_list(&preview.changes, language) }
            }
            <>{ for preview.notes.iter().map(|note| html! { <p>{ note }</p> }) }</>
            if let Some(students) = repeated {
                { repetition(book, lms, &students, language) }
            }
            <div class="buttons sticky-actions">
                if preview.rows > 0 {
                    { button("is-primary", action, confirm) }
                }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

fn second_step(
    book: &GradebookHandle,
    csv: String,
    onclose: Callback<()>,
    language: Language,
) -> Html {
    let book = book.clone();
    let text = tr!(
        language,
        "The first file is saved. The second has the remaining grades, without comments. Upload \
         both."
    );
    html! {
        <>
            <Status text={text.to_owned()} />
            <div class="buttons">
                { button("is-primary", tr!(language, "Save the second file"), move || {
                    save(&book, "moodle-2.csv", &csv);
                    onclose.emit(());
                }) }
            </div>
        </>
    }
}

/// Asks whether there have been exports of which the gradebook knows nothing.
fn question(
    book: &GradebookHandle,
    reason: &str,
    plan: &ExportPlan<'_>,
    language: Language,
) -> Html {
    let question = tr!(
        language,
        "Has there been an export that it does not know of? If so, or if you are not sure, add a \
         fresh download from the LMS."
    );
    let book = book.clone();
    let answer = plan.dismiss_doubt();
    html! {
        <div class="review-group wrap-row" role="group" aria-label={question}>
            <div><p>{ reason }</p><p>{ question }</p></div>
            { button("", tr!(language, "There was no such export"),
                move || book.decide_group(&answer)) }
        </div>
    }
}

/// Offers the last export again. It starts closed, because it is no way to upload a regrade.
fn repetition(book: &GradebookHandle, lms: Lms, students: &str, language: Language) -> Html {
    let book = book.clone();
    html! {
        <details>
            <summary>{ tr!(language, "My last export never reached the LMS") }</summary>
            <div class="stack is-compact">
                { warning(tr!(
                    language,
                    "If it did arrive, this file reverts any later edits in the LMS. It has no \
                     comments, and only the grades that have not changed since, for: {students}."
                )) }
                <div class="buttons">
                    { button("", tr!(language, "Save these grades again"),
                        move || _ = export(&book, lms, |plan| plan.repeating())) }
                </div>
            </div>
        </details>
    }
}

fn scaling_choice(book: &GradebookHandle, maximum: OtherMaximum, language: Language) -> Html {
    let [own, lms] = [maximum.own, maximum.lms].map(|points| points.to_string());
    let text = tr!(language, "The maximum grade is {lms} in the LMS, but {own} in the assignment.");
    let choices = [
        (Scaling::Scale, tr!(language, "Scale the grades to {lms}")),
        (Scaling::Keep, tr!(language, "Keep the points").to_owned()),
    ];
    let choices = choices.map(|(scaling, label)| {
        let book = book.clone();
        html! {
            <button type="button" class="button"
                aria-pressed={(maximum.scaling == Some(scaling)).to_string()}
                onclick={move |_| book.decide_group(&maximum.choose(scaling))}>
                { label }
            </button>
        }
    });
    html! {
        <div class="review-group wrap-row" role="group" aria-label={text.clone()}>
            <div><p>{ text }</p></div>
            { for choices }
        </div>
    }
}

/// Whether a grade in the list still needs a decision.
#[derive(Clone, Copy)]
enum GradeState<'a> {
    /// It is overwritten if its key is in this selection.
    Held(&'a UseStateHandle<BTreeSet<String>>),
    Kept,
}

/// Renders a held or kept grade. The button stays in place when the decision changes.
fn held_grade(
    book: &GradebookHandle,
    held: &HeldGrade,
    state: GradeState<'_>,
    language: Language,
) -> Html {
    let (content, button_label) = match state {
        GradeState::Kept => {
            let remark = tr!(language, "You keep the LMS's grade until Quorate's changes.");
            (grade_description(held, Some(remark), language), Some(tr!(language, "Undo decision")))
        }
        // A grade that no download shows cannot be chosen.
        GradeState::Held(selection) if held.reason == HoldReason::Unseen => {
            (overwrite_choice(held, selection, language), None)
        }
        GradeState::Held(selection) => (
            overwrite_choice(held, selection, language),
            Some(tr!(language, "Keep the LMS's grade")),
        ),
    };
    let book = book.clone();
    let toggle_kept = held.changes.clone();
    html! {
        <li key={held.row} class="split-row wrap-row">
            <div>{ content }</div>
            if let Some(label) = button_label {
                <button type="button" class="button" aria-label={format!("{label}: {}", held.name)}
                    onclick={once(move |_| book.decide_group(&toggle_kept))}>
                    { label }
                </button>
            }
        </li>
    }
}

fn grade_description(held: &HeldGrade, remark: Option<&str>, language: Language) -> Html {
    html! {
        <span>
            <b>{ &held.name }</b>{ " " }<span class="faint">{ &held.id }</span>
            <small>{ held.describe(language) }</small>
            if let Some(remark) = remark {
                <small>{ remark }</small>
            }
        </span>
    }
}

fn overwrite_choice(
    held: &HeldGrade,
    selection: &UseStateHandle<BTreeSet<String>>,
    language: Language,
) -> Html {
    let selection = selection.clone();
    let key = BTreeSet::from([held.key.clone()]);
    let toggle = move |_| selection.set(&*selection ^ &key);
    html! {
        <label class="choice">
            <input type="checkbox" checked={held.is_overwritten} onchange={toggle} />
            { grade_description(held, None, language) }
        </label>
    }
}

/// Lists the grades that need a decision, and those for which the teacher keeps the LMS's.
fn held_list(
    book: &GradebookHandle,
    ExportPreview { held, kept, .. }: &ExportPreview,
    overwritten: &UseStateHandle<BTreeSet<String>>,
    language: Language,
) -> Html {
    let mut students =
        Vec::from_iter(held.iter().map(|held| (held, GradeState::Held(overwritten))));
    students.extend(kept.iter().map(|kept| (kept, GradeState::Kept)));
    students.sort_by_key(|(held, _)| held.row);
    let students =
        students.into_iter().map(|(held, state)| held_grade(book, held, state, language));

    let (label, keys) = if held.iter().all(|held| held.is_overwritten) {
        (text!("Overwrite none"), BTreeSet::new())
    } else {
        (text!("Overwrite all"), held.iter().map(|held| held.key.clone()).collect())
    };
    let selection = overwritten.clone();
    html! {
        <section class="held-grades">
            <h3>{ tr!(language, "Held grades") }</h3>
            if held.iter().any(|held| held.reason == HoldReason::Unseen) {
                { warning(tr!(
                    language,
                    "Download the grades from the LMS again, and add that file. A download is \
                     fresh for an hour, until you export or reload. If you overwrite without one, \
                     grades that were entered there are lost."
                )) }
            }
            if !held.is_empty() {
                <div class="review-group wrap-row">
                    <div><p>
                        { tr!(
                            language,
                            "These students keep what the LMS has. Select those whom the export \
                             should overwrite."
                        ) }
                    </p></div>
                    { button("", &label.render(language), move || selection.set(keys.clone())) }
                </div>
            }
            <ul>{ for students }</ul>
        </section>
    }
}

fn grade_counts(preview: &ExportPreview, language: Language) -> Html {
    let counts = [
        (phrase!("New grades"), preview.new),
        (phrase!("Unchanged"), preview.unchanged),
        (phrase!("Changed"), preview.changed),
        (phrase!("Held grades"), preview.held_count()),
        (phrase!("Not final"), preview.withheld - preview.held_count()),
    ];
    let counts = counts.map(|(name, count)| {
        html! { <div><dt>{ name.as_str(language) }</dt><dd>{ count }</dd></div> }
    });
    html! { <dl class="summary-list wrap-row">{ for counts }</dl> }
}

/// Lists the changes, with one item for the consecutive changes of a student.
fn change_list(changes: &[Change], language: Language) -> Html {
    let by_student = changes.chunk_by(|one, next| one.id == next.id && one.name == next.name);
    let students = by_student.map(|changes| {
        let Change { name, id, .. } = &changes[0];
        html! {
            <li><div>
                <b>{ name }</b>{ " " }<span class="faint">{ id }</span>
                { for changes.iter().map(|change| html! { <p>{ change.describe(language) }</p> }) }
            </div></li>
        }
    });
    html! {
        <section class="review-list">
            <h3>{ tr!(language, "Changes to existing entries") }</h3>
            <ul>{ for students }</ul>
        </section>
    }
}
