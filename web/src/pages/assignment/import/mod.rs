//! Imports a backup or a progress file. The rules are in [`quorate_assignment::backup`].

mod differences;
mod report;

use std::rc::Rc;

use quorate_assignment::backup::{
    Choices, Conflict, Difference, Documents, Merged, Side, keys, merge,
};
use quorate_core::{Language, phrase, tr};
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_memo, use_state};

use super::lessons;
use super::store::fingerprint;
use super::view::{alert, button};
use crate::platform::browser::{self, work_storage};
use crate::simulator::lesson::{backup_documents, import_achievements};
use crate::state::{AppAction, use_app};
use crate::widgets::Dialog;
pub(super) use differences::{definition_lines, excerpt, version_lines};
pub(super) use report::Report;

/// Imports the backup in the app's state, on any page.
#[component]
pub(super) fn PendingBackup() -> Html {
    let Some(text) = use_app().pending_backup.clone() else { return Html::default() };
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
    let text = props.text.clone();
    let ondone = outcome.setter().to_callback().reform(move |report: Report| {
        let mut text = text.to_string();
        for conflict in &report.merged.conflicts {
            if let (Difference::Student(work), Side::Local) = (&conflict.difference, conflict.side)
            {
                text = lessons::omit_from_backup(&text, &work[0]);
            }
        }
        let message = import_achievements(&text, report.new_documents(), &app.dispatcher());
        // An open assignment gives credit for the imported lessons.
        browser::dispatch_window_event("storage");
        Some((message, report))
    });
    let Some((message, report)) = &*outcome else {
        return html! { <Import {file} {ondone} oncancel={onclose} /> };
    };
    let message = match message {
        Ok(message) if report.is_saved => html! { <p>{ message.render(language) }</p> },
        Ok(_) => Html::default(),
        Err(error) => alert(Some(error.render(language))),
    };
    html! {
        <Dialog title={tr!(language, "Import progress")} onclose={onclose.clone()}>
            { message }
            { report.view(&onclose, language) }
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ImportProps {
    pub(super) file: Rc<Documents>,
    pub(super) ondone: Callback<Report>,
    pub(super) oncancel: Callback<()>,
}

/// Imports documents. If any differ from the stored ones, nothing changes until the user confirms.
#[component]
pub(super) fn Import(props: &ImportProps) -> Html {
    let language = use_app().language();
    let choices = use_state(Choices::new);
    let conflicts = plan(&props.file, &choices).conflicts;
    let shown: Choices = conflicts.iter().map(|conflict| (conflict.id, conflict.side)).collect();
    let confirm = {
        let (file, ondone, choices) = (props.file.clone(), props.ondone.clone(), choices.setter());
        move || {
            let merged = plan(&file, &shown);
            // Another tab may have written something that the dialog has not shown yet.
            if merged.conflicts.iter().all(|conflict| shown.contains_key(&conflict.id)) {
                ondone.emit(apply(merged));
            } else {
                choices.set(shown.clone());
            }
        }
    };
    use_effect_with(conflicts.is_empty(), {
        let confirm = confirm.clone();
        move |is_settled| {
            if *is_settled {
                confirm();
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
    let cancel = props.oncancel.clone();
    html! {
        <Dialog title={tr!(language, "Choose what to keep")} onclose={props.oncancel.clone()}>
            <p>
                { tr!(
                    language,
                    "These items differ between this browser and the file. The rest of the file \
                     will be added to your work.",
                ) }
            </p>
            { for conflicts.iter().map(|conflict| question(conflict, &choose, language)) }
            <div class="buttons">
                { button("is-primary", tr!(language, "Import with these choices"), confirm) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

fn is_merged(key: &str) -> bool {
    keys::is_document(key) || key == keys::DRAFT_INDEX
}

fn plan(file: &Documents, choices: &Choices) -> Merged {
    merge(&work_storage::read_all(is_merged), file, choices)
}

fn apply(merged: Merged) -> Report {
    work_storage::write_all(&merged.changes);
    for conflict in &merged.conflicts {
        if let (Difference::Student(work), Side::File) = (&conflict.difference, conflict.side) {
            lessons::forget_unfinished(&work[1]);
        }
    }
    // An open editor, assignment or gradebook must react as it does to another tab's changes.
    browser::dispatch_window_event("storage");
    Report { merged, is_saved: !work_storage::has_unsaved(is_merged) }
}

fn question(conflict: &Conflict, choose: &Callback<(u64, Side)>, language: Language) -> Html {
    let (title, versions) = differences::describe(&conflict.difference, language);
    let id = conflict.id;
    let sides = [(Side::Local, phrase!("In this browser")), (Side::File, phrase!("In the file"))];
    let options = sides.into_iter().zip(versions).map(|((side, label), version)| {
        html! {
            <label class="switch">
                <input type="radio" name={id.to_string()} checked={conflict.side == side}
                    onchange={choose.reform(move |_| (id, side))} />
                <span><b>{ label.as_str(language) }</b>{ " " }{ excerpt(&version) }</span>
            </label>
        }
    });
    html! {
        <fieldset key={id} class="import-choice stack is-compact">
            <legend>{ title }</legend>
            { for options }
            <p class="note">{ differences::consequence(&conflict.difference, language) }</p>
        </fieldset>
    }
}

/// Asks whether to switch from the first version of an assignment to the second.
pub(super) fn switch_dialog(
    [stored, new]: &[Vec<String>; 2],
    note: &str,
    onanswer: &Callback<bool>,
    language: Language,
) -> Html {
    let (confirm, cancel) = (onanswer.clone(), onanswer.clone());
    html! {
        <Dialog title={tr!(language, "Switch to another version?")}
            onclose={onanswer.reform(|()| false)}>
            <p><b>{ tr!(language, "In this browser") }</b>{ excerpt(stored) }</p>
            <p><b>{ tr!(language, "The version to open") }</b>{ excerpt(new) }</p>
            <p>{ note }</p>
            <div class="buttons">
                { button("is-primary", tr!(language, "Switch version"),
                    move || confirm.emit(true)) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(false)) }
            </div>
        </Dialog>
    }
}
