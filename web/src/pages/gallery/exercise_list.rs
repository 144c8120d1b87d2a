//! The list of built-in exercises, with the user's progress.

use quorate_catalog::{BuiltinExercise, Family, exercises, families, protocol_title};
use quorate_core::{Language, phrase, text, tr};
use web_sys::File;
use yew::platform::spawn_local;
use yew::{Callback, Html, component, html, use_state};

use super::lesson_list::PathItem;
use super::sketch;
use crate::backup::{ImportResult, export_progress, import_progress_file};
use crate::simulator::exercise::{builtin_key, button};
use crate::simulator::lesson::StoredProgress;
use crate::state::{Page, use_app};
use crate::widgets::{FileButton, Icon, icon};

/// Lists all exercises and quizzes by family, with links to the instructor tools.
#[component]
pub(crate) fn ExerciseList() -> Html {
    let app = use_app();
    let language = app.language();
    let import_result = use_state(|| None::<ImportResult>);
    let import = {
        let (import_result, dispatcher) = (import_result.setter(), app.dispatcher());
        Callback::from(move |file: File| {
            let (import_result, dispatcher) = (import_result.clone(), dispatcher.clone());
            spawn_local(async move {
                import_result.set(Some(import_progress_file(&file, &dispatcher).await));
            });
        })
    };
    let dispatcher = app.dispatcher();
    let export = move || export_progress(&dispatcher);
    let progress = StoredProgress::load();
    let next = exercises().find(|it| !is_solved(it, &progress));
    html! {
        <div class="exercise-list stack">
            <div class="week-list surface">
                { header(next, &progress, language) }
                <div class="levels is-families">
                    { for families().map(|it| family_list(it, next, &progress, language)) }
                </div>
            </div>
            <div class="buttons">
                { button(Icon::Share, tr!(language, "Export progress"), export) }
                <FileButton label={tr!(language, "Import progress")} accept=".txt,text/plain"
                    onchoose={import} />
                <a class="button" href={Page::Composer.href()}>
                    { tr!(language, "Create an assignment") }
                </a>
                <a class="button" href={Page::Grading.href()}>
                    { tr!(language, "Grade submissions") }
                </a>
            </div>
            <div role="status">
                if let Some(Ok(Some(message))) = &*import_result {
                    <p class="note">{ message.render(language) }</p>
                } else if let Some(Err(message)) = &*import_result {
                    <p class="note is-error">{ message.render(language) }</p>
                }
            </div>
            <p class="faint">
                { tr!(
                    language,
                    "To create an exercise, pause any run and choose “Add a step here”, or edit a \
                     copy of an exercise listed above.",
                ) }
            </p>
        </div>
    }
}

fn is_solved(exercise: &BuiltinExercise, progress: &StoredProgress) -> bool {
    progress.contains(&builtin_key(exercise.id))
}

fn header(next: Option<&BuiltinExercise>, progress: &StoredProgress, language: Language) -> Html {
    let solved = exercises().filter(|it| is_solved(it, progress)).count();
    let total = text!("{solved} of {all} solved", all = exercises().count());
    let label = match solved {
        0 => phrase!("Start: {title}", title),
        _ => phrase!("Continue: {title}", title),
    };
    html! {
        <section class="course-start wrap-row">
            <div>
                <h2>{ total.render(language) }</h2>
                <p>
                    { tr!(
                        language,
                        "Take over a run and reach the goal. Each protocol's exercises start with \
                         the easiest.",
                    ) }
                </p>
            </div>
            if let Some(next) = next {
                <a class="button is-primary is-huge" href={next.fragment()}>
                    { icon(Icon::Play) }{ label.with([next.title.into()]).render(language) }
                </a>
            }
        </section>
    }
}

fn family_list(
    family: &Family,
    next: Option<&BuiltinExercise>,
    progress: &StoredProgress,
    language: Language,
) -> Html {
    let items = items(family, next, progress, language);
    html! {
        if !items.is_empty() {
            <section>
                <h3>{ sketch(family.sketch) }{ family.title.as_str(language) }</h3>
                <ol>{ for items }</ol>
            </section>
        }
    }
}

/// Lists a family's exercises below its lessons.
pub(super) fn family_exercises(family: &Family, language: Language) -> Html {
    let items = items(family, None, &StoredProgress::load(), language);
    html! {
        if !items.is_empty() {
            <section class="levels is-exercises">
                <h4>{ icon(Icon::Flag) }{ tr!(language, "Exercises") }</h4>
                <ol>{ for items }</ol>
            </section>
        }
    }
}

fn items(
    family: &Family,
    next: Option<&BuiltinExercise>,
    progress: &StoredProgress,
    language: Language,
) -> Vec<Html> {
    let members = exercises().filter(|it| family.protocols.contains(&it.protocol()));
    let items = members.zip(1..).map(|(exercise, number)| {
        let note = if exercise.is_quiz() {
            Some(phrase!("quiz"))
        } else if family.protocols.len() > 1 {
            protocol_title(exercise.protocol())
        } else {
            None
        };
        let item = PathItem {
            href: exercise.fragment(),
            title: exercise.title,
            number,
            is_completed: is_solved(exercise, progress),
            is_next: next.is_some_and(|next| next.id == exercise.id),
            note,
        };
        item.render(language)
    });
    items.collect()
}
