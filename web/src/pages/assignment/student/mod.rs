//! The student page, which shows the items of an assignment, the student's progress and the submit
//! button.

mod entrance;
mod identity;
mod import;
mod item;
mod open_item;
mod parcels;
mod question;
mod submit;
mod version;
mod work;

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::utils::window;
use quorate_assignment::backup::keys::Kind;
use quorate_assignment::{Error, Mode, Progress, StudentCopy, Task, TaskStatus};
use quorate_core::{Language, phrase, text, tr};
use yew::{
    Callback, ContextProvider, Html, Properties, classes, component, hook, html, use_effect_with,
    use_memo, use_state_eq,
};

use super::CATALOG;
use super::needs::{builtin_content, use_task_needs};
use super::store::use_store;
use super::view::{
    alert, button, page_head, points_label, section_heading, use_title, user_text, warning,
};
use crate::lab_passes::{find_step, use_retests};
use crate::platform::browser::{self, work_storage};
use crate::platform::deferred::{Deferred, DeferredComponent, UiChunk, use_chunk};
use crate::platform::needs::use_needs;
use crate::platform::priority::Priority;
use crate::state::{Page, use_app};
use crate::students;
use crate::widgets::{CopyField, Icon, embedded_storage_warning, icon};
pub(super) use entrance::WhoIsWorking;
pub(crate) use entrance::{Entrance, ForeignEntry};
use identity::Identity;
pub(crate) use import::ProgressFiles;
use item::ItemCard;
pub(crate) use open_item::{OpenItem, ReturnLink, SavedSolution, WithTasks};
pub(crate) use parcels::{Deliveries, Delivery, Parcels};
pub(super) use question::{choice_list, correct_answer};
use submit::SubmitDialog;
pub(crate) use version::VersionNotice;
use version::Versions;
pub(crate) use work::graded_steps;
pub(super) use work::{PREVIEW_OPTION, SavedWork, saved_assignments};

const TITLE_ID: &str = "assignment-heading";

thread_local! {
    /// The ID of the element that receives focus when this page next appears, such as the item from
    /// which the student returns.
    static FOCUS_ON_ARRIVAL: Cell<Option<String>> = const { Cell::new(None) };
}

#[derive(Properties, PartialEq)]
pub(super) struct StudentPageProps {
    pub(super) query: String,
}

/// The student page for the assignment that is encoded in the URL.
#[component]
pub(super) fn StudentPage(StudentPageProps { query }: &StudentPageProps) -> Html {
    let app = use_app();
    let language = app.language();
    let copy = use_memo(query.clone(), |query| StudentCopy::read(query).map(Rc::new));
    let work =
        copy.as_ref().as_ref().map(|copy| (SavedWork::new(copy, app.route.is_preview()), copy));
    // Only on arrival, so that deleting the last answer does not end the visit.
    let is_stranded = *use_memo((), |()| work.as_ref().is_ok_and(|(work, _)| is_stranded(work)));
    match work {
        Ok((_, copy)) if is_stranded => html! { <NewTabOffer copy={copy.clone()} /> },
        Ok((work, copy)) => html! {
            <>
                { embedded_storage_warning(Some(&app.route), language) }
                <OpenedAssignment {work} copy={copy.clone()} />
            </>
        },
        Err(error) => html! {
            <>
                { page_head(phrase!("Assignment"), Html::default(), language) }
                { alert(Some(error.render(language))) }
            </>
        },
    }
}

/// True if the student would begin in another site's iframe, whose storage no other page can read.
fn is_stranded(work: &SavedWork) -> bool {
    let has_parcels =
        !work_storage::keys(|key| key.space.is_none() && key.kind == Kind::Parcel).is_empty();
    browser::is_cross_origin_frame() && !work.is_preview() && !work.is_started() && !has_parcels
}

#[derive(Properties, PartialEq)]
struct NewTabOfferProps {
    copy: Rc<StudentCopy>,
}

#[component]
fn NewTabOffer(NewTabOfferProps { copy }: &NewTabOfferProps) -> Html {
    let language = use_app().language();
    use_title(&copy.title);
    let link = copy.link(&browser::absolute_url(""));
    html! {
        <>
            <header class="assignment-head"><h2>{ &copy.title }</h2></header>
            <section class="sheet is-narrow surface">
                <p>
                    { tr!(
                        language,
                        "This page is embedded in another site, where your browser may not keep \
                         your answers. Do the assignment in its own tab.",
                    ) }
                </p>
                <div class="buttons">
                    <a class="button is-primary" href={link.clone()} target="_blank" rel="noopener">
                        { tr!(language, "Open in a new tab") }{ icon(Icon::External) }
                    </a>
                </div>
                // A sandbox can forbid new tabs.
                <CopyField label={tr!(language, "Assignment link")} text={link}
                    button={tr!(language, "Copy link")} />
            </section>
            // Another student may have begun here with an earlier release.
            if !students::all().is_empty() {
                <div class="sheet is-narrow surface"><WhoIsWorking /></div>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct OpenedAssignmentProps {
    work: SavedWork,
    /// The version in the URL.
    copy: Rc<StudentCopy>,
}

#[component]
fn OpenedAssignment(OpenedAssignmentProps { work, copy }: &OpenedAssignmentProps) -> Html {
    let language = use_app().language();
    use_store();
    let previous = use_memo((), |()| work.open(copy));
    // The user may have cleared the browser's storage.
    if work.slot().get().is_none() {
        work.open(copy);
    }
    let progress = work.slot().get();
    let has_content = use_task_needs(progress.as_ref().map(|progress| progress.copy.clone()));
    // The student must not submit while other work of theirs waits to be merged. Work without an
    // owner counts too, or the download after the first claim would close their dialog.
    let must_merge =
        !work_storage::keys(parcels::is_own_parcel).is_empty() || students::has_unclaimed_work();
    let has_importer = use_chunk(must_merge.then_some(UiChunk::Assignments), Priority::Visible);
    let can_import = use_needs(must_merge.then(builtin_content));
    let Some(progress) = progress.filter(|_| has_content && has_importer && can_import) else {
        return html! { <p>{ tr!(language, "Loading…") }</p> };
    };
    let versions = Versions::of(&progress.copy, copy, (*previous).as_ref());
    html! {
        <ContextProvider<SavedWork> context={work.clone()}>
            if let Some(context) = versions.filter(|_| !work.is_preview()) {
                <ContextProvider<Versions> {context}>
                    <Deferred part={DeferredComponent::VersionNotice} />
                </ContextProvider<Versions>>
            }
            <Overview work={work.clone()} {progress} />
        </ContextProvider<SavedWork>>
    }
}

#[derive(Clone, Properties, PartialEq)]
struct WorkProps {
    work: SavedWork,
    progress: Rc<Progress>,
}

#[component]
fn Overview(props: &WorkProps) -> Html {
    let language = use_app().language();
    let (work, Progress { copy, submission, .. }) = (&props.work, &*props.progress);
    use_title(&copy.title);
    use_effect_with((), |()| {
        if let Some(id) = FOCUS_ON_ARRIVAL.take() {
            browser::focus(&id);
        }
    });
    let (is_submitting, requires_id) = (use_state_eq(|| false), use_state_eq(|| false));
    let retests = use_retests(copy.labs().filter_map(|(_, step)| find_step(step)).collect());
    let tasks = match use_tasks(work, &props.progress, language) {
        Ok(tasks) => tasks,
        Err(error) => return alert(Some(error.render(language))),
    };

    let require_id = requires_id.setter().to_callback().reform(|()| {
        browser::focus(identity::STUDENT_ID_FIELD);
        true
    });
    let items = tasks.iter().enumerate().map(|(index, task)| {
        let answer = submission.answers.get(&task.id).cloned().unwrap_or_default();
        let previous = tasks[..index].last().map(|previous| previous.section.as_str());
        html! {
            <ItemCard key={task.id.clone()} work={work.clone()} {index} task={task.clone()} {answer}
                has_changed={props.progress.changed_items.contains(&task.id)}
                heading={section_heading(&task.section, previous)}
                require_id={require_id.clone()} />
        }
    });

    let set_submitting = is_submitting.setter().to_callback();
    let finish = start_submission(work.clone(), require_id.clone(), set_submitting.clone());
    html! {
        <>
            { heading(work, copy, language) }
            <div class="assignment-columns">
                <div>
                    <Identity work={work.clone()} progress={props.progress.clone()}
                        requires_id={*requires_id} />
                    if !work.is_preview() {
                        <Deferred part={DeferredComponent::Parcels} priority={Priority::Next} />
                    }
                    { retests.view(language) }
                    <ol class="item-list">{ for items }</ol>
                </div>
                { sidebar(props, &tasks, finish, language) }
            </div>
            if *is_submitting {
                <SubmitDialog progress={props.progress.clone()} tasks={tasks.clone()} {retests}
                    onclose={set_submitting.reform(|()| false)} />
            }
        </>
    }
}

/// Returns a callback that prepares the submission and opens its dialog. If the student ID is
/// missing, it asks for that instead.
fn start_submission(
    work: SavedWork,
    require_id: Callback<()>,
    set_submitting: Callback<bool>,
) -> Callback<()> {
    Callback::from(move |()| {
        if work.slot().get().is_some_and(|progress| progress.submission.student_id.is_empty()) {
            return require_id.emit(());
        }
        work.collect_outside_work();
        work.slot().update(|progress| progress.prepare_submission(js_sys::Date::now() as u64));
        set_submitting.emit(true);
    })
}

/// Returns the student's tasks. Also keeps labs and lessons up to date, since the student may be
/// working on them in another tab.
#[hook]
fn use_tasks(
    work: &SavedWork,
    progress: &Progress,
    language: Language,
) -> Result<Rc<[Rc<Task>]>, Error> {
    let inputs = (progress.copy.clone(), progress.submission.student_id.clone(), language);
    let tasks = use_memo(inputs, |(copy, student_id, ..)| {
        let tasks = copy.tasks(student_id, &CATALOG, language);
        tasks.map(|tasks| tasks.into_iter().map(Rc::new).collect::<Rc<[_]>>())
    });
    use_effect_with((work.clone(), tasks.is_ok()), |(work, _)| {
        work.collect_outside_work();
        let work = work.clone();
        let listener =
            EventListener::new(&window(), "storage", move |_| work.collect_outside_work());
        move || drop(listener)
    });
    (*tasks).clone()
}

fn heading(work: &SavedWork, copy: &StudentCopy, language: Language) -> Html {
    let mode = if copy.mode == Mode::Graded {
        phrase!("Your teacher grades your answers after you submit them.")
    } else {
        phrase!("Practice mode: you can check your answers.")
    };
    html! {
        <>
            if work.is_preview() {
                <p class="callout flex-row tinted">
                    <span>
                        { tr!(
                            language,
                            "Student preview. Try different student IDs to see different variants.",
                        ) }
                    </span>
                    <a class="button" href={Page::Composer.href()}>
                        { tr!(language, "Back to editing") }
                    </a>
                </p>
            }
            <header class="assignment-head split-row wrap-row">
                <div>
                    <h2 id={TITLE_ID} tabindex="-1">{ &copy.title }</h2>
                    <p class="faint">
                        { points_label(copy.total(), language) }{ " · " }{ mode.as_str(language) }
                    </p>
                    { user_text(&copy.instructions) }
                </div>
            </header>
        </>
    }
}

fn sidebar(
    props: &WorkProps,
    tasks: &[Rc<Task>],
    finish: Callback<()>,
    language: Language,
) -> Html {
    let status = |task: &Task| task.status(props.progress.submission.answers.get(&task.id));
    let done = tasks.iter().filter(|task| status(task) == TaskStatus::Done).count();
    let links = tasks.iter().enumerate().map(|(index, task)| {
        let (class, label) = item::status_style(status(task));
        let name =
            text!("Item {number}: {status}", number = index + 1, status = label).render(language);
        html! {
            <button type="button" class={classes!("item-number", "round-badge", class)}
                aria-label={name}
                onclick={move |_| browser::focus(&item::id(index))}>
                { index + 1 }
            </button>
        }
    });
    html! {
        <div class="assignment-side">
            <section class="sheet surface">
                <h3 aria-live="polite">
                    { text!("{done} of {all} done", all = tasks.len()).render(language) }
                </h3>
                <div class="buttons">{ for links }</div>
                { button(
                    "is-primary is-large",
                    tr!(language, "Finish and submit"),
                    move || finish.emit(()),
                ) }
            </section>
            <section class="sheet surface">
                <h3>{ tr!(language, "Continue later") }</h3>
                if !props.work.slot().is_saved() {
                    { warning(tr!(
                        language,
                        "Browser storage is disabled or full. Save a progress file before you \
                         close or reload this page.",
                    )) }
                } else if browser::is_cross_origin_frame() {
                    <p class="faint">
                        { tr!(
                            language,
                            "Save a progress file to keep your answers or to move them to a new \
                             tab.",
                        ) }
                    </p>
                } else {
                    <p class="faint">
                        { tr!(
                            language,
                            "Your work is saved in this browser. Use a progress file as a backup, \
                             or to continue on another device. Safari may delete your work after \
                             seven days without a visit.",
                        ) }
                    </p>
                }
                <Deferred part={DeferredComponent::ProgressFiles} priority={Priority::Next} />
            </section>
        </div>
    }
}
