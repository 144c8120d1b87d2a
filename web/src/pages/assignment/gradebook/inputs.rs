//! Collects the assignment definition and the submissions from pasted text, a file picker or
//! dropped files.

use std::rc::Rc;

use quorate_assignment::backup::keys::SOURCES;
use quorate_assignment::{
    Assignment, Document, FileContent, Input, InputRole, Transfer, is_system_file, transfers,
};
use quorate_core::{Language, text, tr};
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::{
    Callback, Event, Html, NodeRef, TargetCast, hook, html, use_effect_with, use_node_ref,
    use_state_eq,
};

use super::spreadsheets::{Spreadsheets, use_spreadsheets};
use super::{book, selection, visit};
use crate::navigation::take_pending_document;
use crate::pages::assignment::CATALOG;
use crate::pages::assignment::needs::builtin_content;
use crate::pages::assignment::store::{StorageSlot, fingerprint};
use crate::pages::assignment::view::{button, icon_button, warning};
use crate::platform::browser::{files_in, use_file_drop};
use crate::platform::spreadsheet::{FILE_TYPES, OpenedFile, open_file, open_table};
use crate::state::use_app;
use crate::widgets::{Dialog, FileButton, Icon};

/// The element ID of the heading above the inputs.
pub(super) const SOURCES_HEADING: &str = "gradebook-sources";

/// An input as `(file name, content, imports scores)`. The file name is empty for pasted text, and
/// contains a slash if the file is from a folder or archive. The flag is set if the teacher added
/// the file with "Import scores".
pub(super) type Source = (String, FileContent, bool);

/// The inputs, in insertion order.
pub(super) type Sources = Vec<Source>;

pub(super) fn to_input((name, content, imports_scores): &Source) -> Input {
    let role = match imports_scores {
        true => InputRole::Scores,
        false if name.contains('/') => InputRole::Collected,
        false => InputRole::Selected,
    };
    Input::new(name, content.clone(), role)
}

/// Returns the name of a source. Files with the same name are numbered.
pub(super) fn source_label(sources: &[Source], index: usize, language: Language) -> String {
    let (name, _, imports_scores) = &sources[index];
    if name.is_empty() {
        return tr!(language, "Pasted text").to_owned();
    }
    let is_namesake = |(other, _, imports): &&Source| imports == imports_scores && other == name;
    match sources[..=index].iter().filter(is_namesake).count() {
        1 => name.clone(),
        number => format!("{name} ({number})"),
    }
}

/// Returns the string that identifies an assignment in storage keys. All revisions of an assignment
/// share this string.
pub(super) fn storage_key(id: &str) -> String {
    fingerprint(id.trim())
}

fn assignment_storage_key(assignment: &Assignment) -> String {
    storage_key(assignment.effective_id())
}

/// Returns the storage slot for an assignment's inputs, or for those added while none is open.
pub(super) fn slot(assignment: Option<&Assignment>) -> StorageSlot<Sources> {
    slot_with_key(&sources_key(assignment))
}

pub(super) fn sources_key(assignment: Option<&Assignment>) -> String {
    assignment.map_or_else(|| "waiting".to_owned(), assignment_storage_key)
}

pub(super) fn slot_with_key(key: &str) -> StorageSlot<Sources> {
    StorageSlot::new(format!("{SOURCES}{key}"))
}

/// Gives an assignment its share of the inputs that were added while none was open.
pub(super) fn adopt_unassigned(assignment: &Assignment) {
    let sources = slot(None).get().unwrap_or_default();
    let files = Vec::from_iter(sources.iter().map(|(name, content, _)| (name.as_str(), content)));
    let (mut adopted, mut remaining) = (Sources::new(), Sources::new());
    for (source, transfer) in sources.iter().zip(transfers(&files, assignment, &CATALOG)) {
        if transfer != Transfer::Leave {
            adopted.push(source.clone());
        }
        if transfer != Transfer::Move {
            remaining.push(source.clone());
        }
    }
    // Free the space first, because the storage may not hold both copies.
    if remaining.is_empty() {
        slot(None).remove();
    } else {
        slot(None).set(remaining);
    }
    add_to(Some(assignment), adopted);
}

/// Adds sources, each with the time at which it was last written.
fn add(new: Vec<(Source, f64)>) {
    let assignment = selection::recipient();
    for (source, modified) in &new {
        let input = to_input(source);
        visit::add(&input, *modified);
        let is_table = input.name.ends_with(".csv") || input.name.ends_with(".xlsx");
        if let Some(assignment) = &assignment
            && input.role == InputRole::Selected
            && is_table
        {
            visit::save_date(&assignment_storage_key(assignment), &input.content.text(), *modified);
        }
    }
    add_to(assignment.as_deref(), new.into_iter().map(|(source, _)| source).collect());
}

fn add_text(text: String) {
    add(vec![((String::new(), FileContent::Text(text), false), js_sys::Date::now())]);
}

fn add_to(assignment: Option<&Assignment>, new: Sources) {
    if new.is_empty() {
        return;
    }
    let slot = slot(assignment);
    let mut all = slot.get().map_or_default(Rc::unwrap_or_clone);
    if let Some(assignment) = assignment.filter(|_| all.is_empty()) {
        book::start(&assignment_storage_key(assignment));
    }
    for source in new {
        if !all.contains(&source) {
            all.push(source);
        }
    }
    slot.set(all);
}

/// The state and the callbacks of the input controls.
pub(super) struct Importer {
    /// The errors from the most recent import.
    pub(super) errors: Vec<String>,
    import: Callback<Vec<File>>,
    pub(super) spreadsheets: Spreadsheets,
    paste_field: NodeRef,
    is_confirming: bool,
    set_confirming: Callback<bool>,
}

#[hook]
pub(super) fn use_importer() -> Importer {
    let language = use_app().language();
    let (errors, is_confirming) = (use_state_eq(Vec::new), use_state_eq(|| false));
    let set_errors = errors.setter();
    let import = Callback::from(move |files| {
        let set_errors = set_errors.clone();
        spawn_local(async move { set_errors.set(import(files, language).await) });
    });
    use_file_drop(import.clone());
    use_effect_with((), |()| {
        if let Some(text) = take_pending_document() {
            add_text(text);
        }
    });
    Importer {
        errors: (*errors).clone(),
        import,
        spreadsheets: use_spreadsheets(),
        paste_field: use_node_ref(),
        is_confirming: *is_confirming,
        set_confirming: is_confirming.setter().to_callback(),
    }
}

/// Returns the name of a file, with its directories if the teacher chose a folder.
fn path(file: &File) -> String {
    let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok();
    path.and_then(|it| it.as_string()).filter(|it| !it.is_empty()).unwrap_or_else(|| file.name())
}

/// Reads assignment definitions and submissions, and returns any error messages. In a batch, an
/// unreadable file may be a student's work, so it is added for review.
async fn import(mut files: Vec<File>, language: Language) -> Vec<String> {
    builtin_content().load().await;
    files.retain(|file| !is_system_file(&path(file)));
    files.sort_by_cached_key(path);
    let mut sources = Vec::new();
    let mut errors = Vec::new();
    let is_batch = files.len() > 1;
    for file in files {
        let name = path(&file);
        let dated = |name, content| ((name, content, false), file.last_modified());
        let is_definition = |text: &str| {
            name.ends_with(".toml") || Document::detect(text) == Some(Document::Definition)
        };
        let opened = if name.contains('/') {
            open_table(&file, language).await.map(OpenedFile::Single)
        } else {
            open_file(&file, language).await
        };
        match opened {
            Ok(OpenedFile::Single(FileContent::Text(text)))
                if !name.contains('/') && is_definition(&text) =>
            {
                let assignment = Assignment::read(&text).map_err(|error| error.render(language));
                let result = assignment.and_then(|it| open_assignment(it, is_batch, language));
                errors.extend(result.err().map(|error| format!("{name}: {error}")));
            }
            Ok(OpenedFile::Single(content)) => sources.push(dated(name, content)),
            Ok(OpenedFile::Archive(files)) => {
                sources.extend(
                    files
                        .into_iter()
                        .map(|(path, content)| dated(format!("{name}/{path}"), content)),
                );
            }
            Err(error) if is_batch => sources.push(dated(name, FileContent::Unreadable(error))),
            Err(error) => errors.push(format!("{name}: {error}")),
        }
    }
    add(sources);
    errors
}

/// Selects the assignment to grade. If the definition was imported along with other files, it may
/// have come from a student, so it must not replace the current assignment's answer key.
fn open_assignment(new: Assignment, is_batch: bool, language: Language) -> Result<(), String> {
    let current = selection::assignment_slot().get();
    if is_batch && current.is_some_and(|current| current.is_other_version_of(&new)) {
        return Err(tr!(
            language,
            "This file was ignored, because it is a different version of the current assignment \
             definition. If it is yours, open it separately."
        )
        .to_owned());
    }
    selection::open(new);
    Ok(())
}

impl Importer {
    pub(super) fn open_definition_button(&self, language: Language) -> Html {
        html! {
            <FileButton label={tr!(language, "Open assignment definition")} accept=".toml"
                onchoose={self.import.reform(|file| vec![file])} />
        }
    }
}

/// Renders the controls that add and remove submissions.
pub(super) fn submissions_card(
    assignment: Option<&Assignment>,
    importer: &Importer,
    language: Language,
) -> Html {
    let slot = slot(assignment);
    let sources = slot.get().unwrap_or_default();
    let field = importer.paste_field.clone();
    let add_pasted = move || {
        if let Some(field) =
            field.cast::<HtmlTextAreaElement>().filter(|it| !it.value().trim().is_empty())
        {
            add_text(field.value());
            field.set_value("");
        }
    };
    let onchange = importer.import.reform(|event: Event| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let files = files_in(input.as_ref().and_then(HtmlInputElement::files));
        input.iter().for_each(|input| input.set_value(""));
        files
    });
    let confirm = importer.set_confirming.clone();
    html! {
        <section class="sheet surface">
            <h3 id={SOURCES_HEADING} tabindex="-1">{ tr!(language, "Submissions") }</h3>
            <label class="field">
                <span>{ tr!(language, "Paste submission links, or rows from a spreadsheet") }</span>
                <textarea rows="2" wrap="off" spellcheck="false"
                    ref={importer.paste_field.clone()} />
            </label>
            <div class="buttons">
                { button("", tr!(language, "Add pasted text"), add_pasted) }
                <label class="button file">
                    { tr!(language, "Add files") }
                    <input type="file" class="visually-hidden" multiple=true
                        onchange={onchange.clone()} />
                </label>
                <label class="button file">
                    { tr!(language, "Add a folder") }
                    <input type="file" class="visually-hidden" multiple=true webkitdirectory=true
                        {onchange} />
                </label>
                <FileButton label={tr!(language, "Import scores")} accept={FILE_TYPES}
                    onchoose={importer.spreadsheets.onchoose()} />
                if !sources.is_empty() {
                    { button("is-quiet", tr!(language, "Clear all"),
                        move || confirm.emit(true)) }
                }
            </div>
            { source_list(&sources_key(assignment), &sources, &importer.spreadsheets, language) }
            if slot.is_saved() {
                <p class="note">
                    { tr!(
                        language,
                        "Add a roster, CSV or .xlsx exports, submission files, or the ZIP from \
                         your LMS. They are stored only in this browser, and never uploaded.",
                    ) }
                </p>
            } else {
                { warning(tr!(
                    language,
                    "Browser storage is disabled or full, so you must add the submissions again \
                     after a reload.",
                )) }
            }
            if importer.is_confirming {
                { clear_dialog(slot, assignment.map(assignment_storage_key), importer, language) }
            }
        </section>
    }
}

fn source_list(
    key: &str,
    sources: &Rc<Sources>,
    spreadsheets: &Spreadsheets,
    language: Language,
) -> Html {
    let rows = (0..sources.len()).map(|index| {
        let name = source_label(sources, index, language);
        let (file, content, _) = &sources[index];
        let has_namesake = sources.iter().filter(|(other, ..)| other == file).nth(1).is_some();
        let date = if has_namesake { visit::date(key, &content.text(), language) } else { None };
        let label = format!("{}{name}", tr!(language, "Remove "));
        let (sources, spreadsheets) = (sources.clone(), spreadsheets.clone());
        let remove = move || spreadsheets.remove(sources[index].clone());
        html! {
            <li class="split-row">
                <span>{ name }{ " " }<span class="faint">{ date }</span></span>
                { icon_button(Icon::Close, label, remove) }
            </li>
        }
    });
    html! {
        if !sources.is_empty() {
            <details class="fold">
                <summary>
                    { text!(
                        "{count} source added" | "{count} sources added",
                        count = sources.len(),
                    ).render(language) }
                </summary>
                <ul class="source-list">{ for rows }</ul>
            </details>
        }
    }
}

fn clear_dialog(
    slot: StorageSlot<Sources>,
    key: Option<String>,
    importer: &Importer,
    language: Language,
) -> Html {
    let onclose = importer.set_confirming.reform(|()| false);
    let (close, cancel) = (onclose.clone(), onclose.clone());
    let spreadsheets = importer.spreadsheets.clone();
    let clear = move || {
        key.iter().for_each(|key| book::clear(key));
        slot.remove();
        spreadsheets.close_report();
        close.emit(());
    };
    html! {
        <Dialog title={tr!(language, "Clear all")} {onclose}>
            <p>
                { tr!(
                    language,
                    "This deletes the rosters and submissions added here, with their lab results \
                     and your scores, comments and other decisions, from this browser. Export the \
                     CSV first if you still need them.",
                ) }
            </p>
            <div class="buttons">
                { button("is-primary", tr!(language, "Delete submissions and scores"), clear) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}
