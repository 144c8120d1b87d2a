//! Imports a backup or a progress file. The rules are in [`quorate_assignment::backup`].

mod differences;
mod marks;
mod report;

use std::rc::Rc;

use quorate_assignment::backup::keys::{self, Key, Kind, Owner};
use quorate_assignment::backup::{
    self, Choices, Conflict, Difference, Documents, Merged, Side, merge,
};
use quorate_assignment::owners::{Owners, Student, students_in};
use quorate_core::{Language, phrase, tr};
use yew::{
    Callback, Html, Properties, UseStateSetter, component, html, use_effect_with, use_memo,
    use_state, use_state_eq,
};

use super::gradebook::ChangeList;
use super::needs::builtin_content;
use super::store::{fingerprint, use_store};
use super::student::WhoIsWorking;
use super::view::{Status, alert, button};
use crate::backup::backup_documents;
use crate::navigation::navigate;
use crate::platform::browser::{self, storage, work_storage};
use crate::platform::needs::use_needs;
use crate::state::{AppAction, Page, Route, use_app};
use crate::students;
use crate::widgets::{Dialog, loading_notice};
pub(super) use differences::{definition_lines, excerpt, version_lines};
use marks::marked_excerpts;
pub(super) use report::Report;

/// Imports the backup in the app's state, on any page.
#[component]
pub(crate) fn PendingBackup() -> Html {
    let app = use_app();
    // A preview's space is nobody's, so the import waits until the page has left it.
    let dispatcher = app.dispatcher();
    use_effect_with(storage::is_previewing(), move |is_previewing| {
        if *is_previewing {
            navigate(Route::to(Page::Assignments), &dispatcher);
        }
    });
    let Some(text) = app.pending_backup.clone().filter(|_| !storage::is_previewing()) else {
        return Html::default();
    };
    let key = fingerprint(&text);
    html! { <><BackupImport {key} {text} /></> }
}

#[derive(Properties, PartialEq)]
struct BackupImportProps {
    text: Rc<str>,
}

#[component]
fn BackupImport(props: &BackupImportProps) -> Html {
    let app = use_app();
    let language = app.language();
    let file = use_memo((), |()| backup_documents(&props.text));
    let outcome = use_state(|| None);
    let dispatcher = app.dispatcher();
    let onclose = Callback::from(move |()| dispatcher.dispatch(AppAction::SetPendingBackup(None)));
    let ondone = outcome.setter().to_callback().reform(move |report: Report| {
        app.dispatch(AppAction::ProgressImported);
        Some(report)
    });
    let Some(report) = &*outcome else {
        return html! { <Import {file} {ondone} oncancel={onclose} /> };
    };
    let message = if report.is_saved {
        tr!(language, "Progress imported and merged.")
    } else {
        tr!(language, "The file has been imported.")
    };
    html! {
        <Dialog title={tr!(language, "Import progress")} onclose={onclose.clone()}>
            <Status text={message} />
            { report.view(&onclose, language) }
        </Dialog>
    }
}

/// Where the documents of an import come from.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) enum Origin {
    #[default]
    File,
    /// They were kept apart in this browser.
    Browser,
}

#[derive(Clone, Properties, PartialEq)]
pub(super) struct ImportProps {
    pub(super) file: Rc<Documents>,
    #[prop_or_default]
    pub(super) origin: Origin,
    pub(super) ondone: Callback<Report>,
    pub(super) oncancel: Callback<()>,
    /// Called before a switch to the file's student, which replaces the page.
    #[prop_or_default]
    pub(super) onswitch: Callback<()>,
}

/// Imports documents into the work of the student to whom they belong.
#[component]
pub(super) fn Import(props: &ImportProps) -> Html {
    let language = use_app().language();
    let found = use_memo(props.file.clone(), |file| {
        students::settle();
        students_in(file)
    });
    use_store();
    // The dialogs name the items that differ.
    if !use_needs(Some(builtin_content())) {
        return loading_notice(language);
    }
    let ImportProps { file, origin, ondone, oncancel, onswitch } = props.clone();
    let is_personal = |key: &str| Key::parse(key).owner == Owner::Student;
    let has_work = file.iter().any(|(key, text)| is_personal(key) && !text.is_empty());
    let is_first = students::all().is_empty();
    let must_ask = students::needs_confirmation();
    let is_current = |owner: &Student| students::current().is_some_and(|own| own.has_id(&owner.id));
    match &found[..] {
        [owner] if !is_first && (must_ask || !is_current(owner)) => {
            owner_dialog(owner, onswitch, oncancel, language)
        }
        [] if has_work && must_ask => html! {
            <Dialog title={tr!(language, "Who is working?")} onclose={oncancel}>
                <WhoIsWorking />
            </Dialog>
        },
        [] | [_] => {
            let has_owner = !found.is_empty();
            let ondone = ondone.reform(move |report| {
                if is_first && has_owner {
                    students::identify(Owners::settle);
                }
                report
            });
            html! { <Merge {file} {origin} {ondone} {oncancel} /> }
        }
        // Up to release 1.10, the backup of a shared computer mixed everyone's work.
        _ => {
            let mut shared = (*file).clone();
            shared.retain(|key, _| !is_personal(key));
            let ondone = ondone.reform(move |report| {
                students::edit(|owners| owners.distribute((*file).clone()));
                let is_saved = !work_storage::has_unsaved_work();
                Report { has_several_students: true, is_saved, ..report }
            });
            html! { <Merge file={Rc::new(shared)} {origin} {ondone} {oncancel} /> }
        }
    }
}

/// Asks whether to switch to the student whose work a file has.
fn owner_dialog(
    owner: &Student,
    onswitch: Callback<()>,
    oncancel: Callback<()>,
    language: Language,
) -> Html {
    let (student, cancel) = (owner.label(), oncancel.clone());
    let owner = owner.clone();
    let switch = move || {
        onswitch.emit(());
        students::identify(|owners| owners.enter(&owner.id, &owner.name));
    };
    html! {
        <Dialog title={tr!(language, "Switch student")} onclose={oncancel}>
            <p>
                { tr!(
                    language,
                    "This file has the work of {student}, so it can be imported only under that \
                     ID. The other students' work stays in this browser.",
                ) }
            </p>
            <div class="buttons">
                { button("is-primary", &tr!(language, "Continue as {student}"), switch) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

/// Merges documents. If any differ from the stored ones, nothing changes until the user confirms.
#[component]
fn Merge(props: &ImportProps) -> Html {
    let language = use_app().language();
    let choices = use_state(Choices::new);
    let conflicts = plan(&props.file, &choices).conflicts;
    let decided = conflicts.iter().filter_map(|conflict| Some((conflict.id, conflict.side?)));
    let shown = Choices::from_iter(decided);
    let is_complete = shown.len() == conflicts.len();
    let is_reminding = use_state_eq(|| false);
    let import = import_as_shown(props, shown, choices.setter());

    // Without conflicts, there is nothing to ask.
    use_effect_with(conflicts.is_empty(), {
        let import = import.clone();
        move |is_settled| {
            if *is_settled {
                import.emit(());
            }
        }
    });
    if conflicts.is_empty() {
        return Html::default();
    }

    let choose = Callback::from(move |(id, side)| {
        let mut changed = (*choices).clone();
        changed.insert(id, side);
        choices.set(changed);
    });
    let remind = is_reminding.setter();
    let confirm = move || if is_complete { import.emit(()) } else { remind.set(true) };
    let cancel = props.oncancel.clone();
    let introduction = match props.origin {
        Origin::File => tr!(
            language,
            "These items differ between this browser and the file. The rest of the file will be \
             added to your work.",
        ),
        Origin::Browser => tr!(
            language,
            "These items differ between your current work and the work that is being added to it.",
        ),
    };
    html! {
        <Dialog title={tr!(language, "Choose what to keep")} onclose={props.oncancel.clone()}>
            <p>{ introduction }</p>
            { for conflicts.iter().map(|conflict| question(conflict, props.origin, &choose)) }
            if *is_reminding && !is_complete {
                { alert(Some(tr!(language, "Choose a version of each item."))) }
            }
            <div class="buttons">
                { button("is-primary", tr!(language, "Import with these choices"), confirm) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

/// Returns a callback that imports the file with the choices that the dialog shows. If another tab
/// has caused a conflict that the dialog has not shown yet, it updates the dialog instead.
fn import_as_shown(
    props: &ImportProps,
    shown: Choices,
    choices: UseStateSetter<Choices>,
) -> Callback<()> {
    let (file, ondone) = (props.file.clone(), props.ondone.clone());
    Callback::from(move |()| {
        let merged = plan(&file, &shown);
        if merged.conflicts.iter().all(|conflict| shown.contains_key(&conflict.id)) {
            ondone.emit(apply(&file, merged));
        } else {
            choices.set(shown.clone());
        }
    })
}

fn is_merged(key: Key) -> bool {
    match key.owner {
        Owner::Student => key.space.is_none(),
        Owner::Teacher => key.kind != Kind::Other,
        Owner::Browser => false,
    }
}

fn plan(file: &Documents, choices: &Choices) -> Merged {
    merge(&work_storage::read_all(is_merged), file, choices, browser::random_seed())
}

/// Starts a new version of each item that has changed. Every export must do this first.
pub(crate) fn record_versions() {
    record_versions_of(is_merged);
}

pub(super) fn record_versions_of(matches: fn(Key) -> bool) {
    let documents = work_storage::read_all(matches);
    for (key, text) in backup::record_versions(&documents, browser::random_seed()) {
        // After a reload, the history of unsaved code would make the saved code look like an edit.
        if key.strip_prefix(keys::HISTORY).is_none_or(work_storage::is_saved) {
            work_storage::write(&key, text.as_deref());
        }
    }
}

fn apply(file: &Rc<Documents>, merged: Merged) -> Report {
    // In a nearly full storage, the work gets the room before the time of the restore does.
    work_storage::write_all(&merged.changes);
    let mut names = file.keys().map(|key| key.trim_start_matches(keys::RESTORED));
    if names.any(|name| Key::parse(name).kind == Kind::Decisions) {
        super::gradebook::note_restore();
    }
    storage::announce_changes();
    let is_saved = !work_storage::has_unsaved_work();
    Report { file: file.clone(), merged, is_saved, has_several_students: false }
}

fn question(conflict: &Conflict, origin: Origin, choose: &Callback<(u64, Side)>) -> Html {
    html! {
        <Question key={conflict.id} conflict={conflict.clone()} {origin} choose={choose.clone()} />
    }
}

#[derive(Properties, PartialEq)]
struct QuestionProps {
    conflict: Conflict,
    origin: Origin,
    choose: Callback<(u64, Side)>,
}

#[component]
fn Question(QuestionProps { conflict, origin, choose }: &QuestionProps) -> Html {
    let language = use_app().language();
    let (title, versions) = differences::describe(&conflict.difference, language);
    let excerpts = use_memo(versions, marked_excerpts);
    let id = conflict.id;
    let [local, added] = match origin {
        Origin::File => [phrase!("In this browser"), phrase!("In the file")],
        Origin::Browser => [phrase!("Current version"), phrase!("Added version")],
    };
    let sides = [(Side::Local, local), (Side::File, added)];
    let options = sides.into_iter().zip((*excerpts).clone()).map(|((side, label), version)| {
        html! {
            <label class="switch">
                <input type="radio" name={id.to_string()} checked={conflict.side == Some(side)}
                    onchange={choose.reform(move |_| (id, side))} />
                <span><b>{ label.as_str(language) }</b>{ " " }{ version }</span>
            </label>
        }
    });
    html! {
        <fieldset class="import-choice stack is-compact">
            <legend>{ title }</legend>
            if let Difference::Decisions(gradebook, changes) = &conflict.difference {
                <ChangeList gradebook={gradebook.clone()} changes={Rc::new(changes.clone())}
                    titles={sides.map(|(_, label)| label.as_str(language))} />
            }
            { for options }
            <p class="note">{ differences::consequence(&conflict.difference, language) }</p>
        </fieldset>
    }
}

/// The occasion for switching to another version of an assignment.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Switch {
    /// A teacher opens another definition.
    Definition,
    /// A student compares the current version with one that it has replaced.
    Back,
}

/// Asks whether to switch from the first version of an assignment to the second.
pub(super) fn switch_dialog(
    switch: Switch,
    versions: &[Vec<String>; 2],
    onanswer: &Callback<bool>,
    language: Language,
) -> Html {
    let [title, stored_label, new_label, note, action] = match switch {
        Switch::Definition => [
            tr!(language, "Switch to another version?"),
            tr!(language, "In this browser"),
            tr!(language, "The version to open"),
            tr!(language, "The other version is kept under “Stored assignments”."),
            tr!(language, "Switch version"),
        ],
        Switch::Back => [
            tr!(language, "Compare versions"),
            tr!(language, "Current version"),
            tr!(language, "Previous version"),
            tr!(language, "Go back only if your teacher shared the previous version last."),
            tr!(language, "Go back to the previous version"),
        ],
    };
    let [stored, new] = marked_excerpts(versions);
    let [confirm, cancel] = [true, false].map(|answer| onanswer.reform(move |()| answer));
    html! {
        <Dialog {title} onclose={cancel.clone()}>
            <p><b>{ stored_label }</b>{ stored }</p>
            <p><b>{ new_label }</b>{ new }</p>
            <p>{ note }</p>
            <div class="buttons">
                // The current version is nearly always the teacher's correction.
                if switch == Switch::Back {
                    { button("is-primary", tr!(language, "Keep the current version"),
                        { let cancel = cancel.clone(); move || cancel.emit(()) }) }
                }
                { button(if switch == Switch::Back { "" } else { "is-primary" }, action,
                    move || confirm.emit(())) }
                if switch == Switch::Definition {
                    { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
                }
            </div>
        </Dialog>
    }
}
