//! The grading page, which turns a list of submission links into a results table.

mod table;

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use quorate_assignment::FileContent;
use quorate_catalog::BuiltinExercise;
use quorate_proto::{Language, ProtocolSource};
use quorate_scenario::decode;
use quorate_story::{Assignment, Grade, Grader, Outcome, Sheet};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::platform::time::sleep;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, TargetCast, component, hook, html,
    use_effect_with, use_state, use_state_eq,
};

use crate::navigation::navigate;
use crate::platform::browser;
use crate::platform::deferred::use_interpreter;
use crate::platform::spreadsheet::{FILE_TYPES, hand_over, open_table};
use crate::simulator::exercise::LIBRARY;
use crate::state::{AssignmentPage, use_app};
use crate::text::{assignment, class as texts, exercise};
use table::Results;

/// The time spent grading before yielding to the browser, in milliseconds.
const SLICE_MS: f64 = 100.0;

/// The progress of grading a list of submissions.
#[derive(Clone, Default)]
struct GradingProgress {
    /// The grades shown in the table. During grading, there can be fewer than `graded_count` of
    /// them.
    grades: Rc<[Rc<Grade>]>,
    /// The number of entries graded so far.
    graded_count: usize,
    /// The total number of entries.
    total_count: usize,
    /// The column headers of the input.
    columns: Rc<[String]>,
    /// A description of the detected header row and name columns.
    description: Option<AttrValue>,
    warnings: Rc<[String]>,
}

/// The grading page. It stores nothing, because the list contains students' names.
#[component]
pub(crate) fn ClassPage() -> Html {
    let language = use_app().language();
    let list = use_state_eq(|| Rc::new(FileContent::Text(String::new())));
    let (original_link, file_error) = (use_state_eq(String::new), use_state_eq(|| None::<String>));
    let reference = reference(original_link.trim(), language);
    // Load the interpreter if any link uses a custom protocol. Such links always contain
    // `ProtocolSource::ID` and can appear in any cell.
    let is_ready = use_interpreter(
        original_link.contains(ProtocolSource::ID) || list.text().contains(ProtocolSource::ID),
    );
    let error = reference.as_ref().err().filter(|_| is_ready).or(file_error.as_ref()).cloned();
    let set_list = list.setter().to_callback().reform(Rc::new);
    let onchange = {
        let (set_list, file_error) = (set_list.clone(), file_error.setter());
        Callback::from(move |event: Event| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let Some(file) = input.and_then(|input| input.files()?.get(0)) else { return };
            let (set_list, file_error) = (set_list.clone(), file_error.clone());
            spawn_local(async move {
                file_error.set(open_table(&file, language).await.map(|it| set_list.emit(it)).err());
            });
        })
    };
    let links = if let FileContent::Text(text) = &**list { text.as_str() } else { "" };
    html! {
        <div class="class-page">
            <div class="class-input">
                <h2>{ exercise::GRADE_SUBMISSIONS.as_str(language) }</h2>
                { text_area(texts::LINKS.as_str(language), "12", links,
                    &set_list.reform(FileContent::Text)) }
                <label class="field">
                    <span>{ texts::FILE.as_str(language) }</span>
                    <input type="file" accept={FILE_TYPES} {onchange} />
                </label>
                { text_area(texts::ORIGINAL_LINK.as_str(language), "2", &original_link,
                    &original_link.setter().to_callback()) }
                <p class="note is-error" role="alert">{ error }</p>
                <p class="faint">{ texts::PRIVACY_NOTE.as_str(language) }</p>
                <GradebookButton list={(*list).clone()} {language}
                    reference={reference.clone().ok().flatten()} />
                <p>
                    { texts::FOR_ASSIGNMENTS.as_str(language) }
                    <a href={AssignmentPage::Gradebook.fragment()}>
                        { assignment::GRADEBOOK.as_str(language) }
                    </a>
                </p>
            </div>
            if let Some(reference) = reference.ok().filter(|_| is_ready) {
                <Grading list={(*list).clone()} {reference} {language} />
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct GradingProps {
    list: Rc<FileContent>,
    reference: Option<Assignment>,
    language: Language,
}

/// Opens the list in the gradebook, which treats the exercise as an assignment with one item.
#[component]
fn GradebookButton(GradingProps { list, reference, language }: &GradingProps) -> Html {
    let dispatcher = use_app().dispatcher();
    let list = list.clone();
    let onclick = reference.clone().map(|exercise| {
        Callback::from(move |_| {
            hand_over(exercise.clone(), (*list).clone());
            navigate(AssignmentPage::Gradebook.route(String::new()), &dispatcher);
        })
    });
    html! {
        <>
            <button type="button" class="button" disabled={reference.is_none()} {onclick}>
                { texts::OPEN_IN_GRADEBOOK.as_str(*language) }
            </button>
            <p class="faint">{ texts::GRADEBOOK_HELP.as_str(*language) }</p>
        </>
    }
}

/// Shows the grading progress, input warnings and results. When grading finishes, the number of
/// correct solutions replaces the progress indicator.
///
/// This is a separate component so that progress updates do not re-render the text area, which may
/// contain megabytes of text.
#[component]
fn Grading(props: &GradingProps) -> Html {
    let GradingProgress { grades, graded_count, total_count, columns, description, warnings } =
        use_grades(props.clone());
    let language = props.language;
    if total_count == 0 {
        return Html::default();
    }
    let is_complete = graded_count == total_count;
    let total = if is_complete {
        let solved_count = grades.iter().filter(|grade| grade.outcome == Outcome::Solved).count();
        exercise::SOLVED_COUNT.with([solved_count.into(), total_count.into()])
    } else {
        texts::GRADING.with([graded_count.into(), total_count.into()])
    };
    html! {
        <div class="class-results">
            <h3 aria-live="polite">{ total.render(language) }</h3>
            if let Some(description) = description {
                <p class="faint">{ description }</p>
            }
            { for warnings.iter().map(|it| html! { <p class="is-missing">{ it }</p> }) }
            <Results {grades} {columns} {is_complete} {language} />
        </div>
    }
}

fn text_area(
    label: &'static str,
    rows: &'static str,
    text: &str,
    oninput: &Callback<String>,
) -> Html {
    let oninput = oninput.reform(|event: InputEvent| {
        event.target_dyn_into::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default()
    });
    html! {
        <label class="field">
            <span>{ label }</span>
            <textarea {rows} wrap="off" spellcheck="false" value={text.to_owned()} {oninput} />
        </label>
    }
}

/// Parses the instructor's reference exercise, if one was entered.
fn reference(text: &str, language: Language) -> Result<Option<Assignment>, String> {
    if text.is_empty() {
        return Ok(None);
    }
    let assignment = if let Some(builtin) = BuiltinExercise::from_name(text) {
        LIBRARY.builtin(builtin.id, language)
    } else {
        let decoded = decode(text, LIBRARY.protocols).map_err(|error| error.render(language))?;
        LIBRARY.resolve_assignment(&decoded.scenario, language)
    };
    let assignment =
        Some(assignment.map_err(|error| error.render(language))?).filter(Assignment::has_task);
    assignment.map(Some).ok_or_else(|| texts::NO_TASK.as_str(language).to_owned())
}

/// Grades the submissions in time slices, yielding to the browser in between. Changing the input
/// cancels the remaining work.
#[hook]
fn use_grades(input: GradingProps) -> GradingProgress {
    let state = use_state(GradingProgress::default);
    let setter = state.setter();
    use_effect_with(input, move |GradingProps { list, reference, language }| {
        let sheet = Sheet::from_table(list.table());
        let (total_count, description) = (sheet.entries.len(), sheet.describe(*language));
        let mut grader = Grader::new(sheet.entries, reference.clone(), LIBRARY, *language);
        let warnings = sheet.warnings.iter().map(|warning| warning.render(*language));
        let unchecked_warning =
            grader.trusts_links().then(|| texts::NO_ORIGINAL_LINK.as_str(*language).into());
        let mut progress = GradingProgress {
            total_count,
            columns: sheet.columns.into(),
            description: description.map(AttrValue::from),
            warnings: warnings.chain(unchecked_warning).collect(),
            ..GradingProgress::default()
        };
        let mut grades = Vec::new();
        let is_finished = Rc::new(Cell::new(false));
        let cancel = Rc::clone(&is_finished);
        spawn_local(async move {
            while !is_finished.get() {
                let end_ms = browser::now_ms() + SLICE_MS;
                while browser::now_ms() < end_ms
                    && let Some(grade) = grader.next()
                {
                    grades.push(Rc::new(grade));
                }
                progress.graded_count = grades.len();
                is_finished.set(progress.graded_count == total_count);
                // The browser lays out the whole table whenever it grows. Updating the table only
                // when the row count has doubled keeps the total cost linear.
                if is_finished.get() || progress.graded_count >= 2 * progress.grades.len() {
                    progress.grades = grades.as_slice().into();
                }
                setter.set(progress.clone());
                sleep(Duration::ZERO).await;
            }
        });
        move || cancel.set(true)
    });
    (*state).clone()
}
