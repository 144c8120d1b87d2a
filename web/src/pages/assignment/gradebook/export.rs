//! The export buttons, and the dialog that shows the effect of an export on the LMS.

use quorate_assignment::{Change, CsvFormat, ExportPreview, GroupKind};
use quorate_core::{Language, Phrase, phrase, tr};
use yew::{Callback, Html, component, html, use_state_eq};

use super::book::GradebookHandle;
use super::groups::group;
use super::results::ResultsProps;
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::{button, file_name, warning};
use crate::platform::browser::save_file;
use crate::state::use_app;
use crate::widgets::Dialog;

const fn label(format: CsvFormat) -> &'static Phrase<0> {
    match format {
        CsvFormat::Full => phrase!("Export CSV"),
        CsvFormat::Moodle => phrase!("Export for Moodle"),
        CsvFormat::Canvas => phrase!("Export for Canvas"),
    }
}

fn download(book: &GradebookHandle, format: CsvFormat) {
    // A tab that was suspended may have missed the `storage` event.
    book.catch_up();
    if format == CsvFormat::Full {
        book.record_versions();
    }
    let gradebook = book.read();
    let suffix = match format {
        CsvFormat::Full => "grades.csv",
        CsvFormat::Moodle => "moodle.csv",
        CsvFormat::Canvas => "canvas.csv",
    };
    save_file(&file_name(gradebook.title(), suffix), "text/csv", &gradebook.to_csv(format));
}

#[component]
pub(super) fn ExportButtons(ResultsProps { book }: &ResultsProps) -> Html {
    let language = use_app().language();
    use_store();
    let previewed = use_state_eq(|| None::<CsvFormat>);
    let show = previewed.setter().to_callback();
    let lms_buttons = [CsvFormat::Moodle, CsvFormat::Canvas].map(|format| {
        html! {
            <button type="button" class="button" aria-haspopup="dialog"
                onclick={show.reform(move |_| Some(format))}>
                { label(format).as_str(language) }
            </button>
        }
    });
    let handle = book.clone();
    html! {
        <>
            <div class="buttons">
                { button("is-primary", label(CsvFormat::Full).as_str(language),
                    move || download(&handle, CsvFormat::Full)) }
                { for lms_buttons }
            </div>
            if let Some(format) = *previewed {
                { preview_dialog(book, format, show.reform(|()| None), language) }
            }
        </>
    }
}

/// Shows what an export would change in the LMS, and asks for confirmation.
fn preview_dialog(
    book: &GradebookHandle,
    format: CsvFormat,
    onclose: Callback<()>,
    language: Language,
) -> Html {
    let preview = book.read().export_preview(format);
    let warnings = book.read().export_warnings();
    let groups = book.read().groups().into_iter();
    let missing = groups.filter(|students| students.kind == GroupKind::GiveZero);
    let missing = missing.map(|students| group(book, students, None, language));

    let confirm = {
        let (book, onclose) = (book.clone(), onclose.clone());
        move || {
            download(&book, format);
            onclose.emit(());
        }
    };
    let cancel = onclose.clone();
    html! {
        <Dialog title={label(format).as_str(language)} {onclose}>
            { grade_counts(&preview, language) }
            { for missing }
            { for warnings.into_iter().map(warning) }
            if let Some(caveat) = preview.caveat(language) {
                <p class="note">{ caveat }</p>
            }
            if let Some(advice) = format.upload_advice(language) {
                <p>{ advice }</p>
            }
            if !preview.changes.is_empty() {
                { change_list(&preview.changes, language) }
            }
            <div class="buttons">
                { button("is-primary", tr!(language, "Download grades"), confirm) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

fn grade_counts(preview: &ExportPreview, language: Language) -> Html {
    let counts = [
        (phrase!("New grades"), preview.new),
        (phrase!("Unchanged"), preview.unchanged),
        (phrase!("Changed"), preview.changed),
        (phrase!("Withheld"), preview.withheld),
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
