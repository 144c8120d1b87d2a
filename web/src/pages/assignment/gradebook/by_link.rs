//! The results of standalone exercises, with a row for each link in input order.

use std::rc::Rc;

use quorate_assignment::{FileContent, LinkReport, LinkResult, Outcome};
use quorate_catalog::BuiltinExercise;
use quorate_core::text::format_duration;
use quorate_core::{Language, Phrase, ProtocolSource, phrase, text, tr};
use quorate_lesson::Assignment;
use yew::platform::spawn_local;
use yew::{Callback, Html, Properties, component, hook, html};
use yew::{use_effect_with, use_memo, use_state, use_state_eq};

use super::inputs::Sources;
use crate::navigation::fragment_to;
use crate::pages::assignment::CATALOG;
use crate::pages::assignment::publishing::{TimeSlicer, progress};
use crate::pages::assignment::view::{button, warning};
use crate::platform::browser::save_file;
use crate::platform::needs::Needs;
use crate::state::use_app;
use crate::widgets::SelectField;

const COLUMNS: [&Phrase<0>; 7] = [
    phrase!("Name"),
    phrase!("Line"),
    phrase!("Exercise"),
    phrase!("Result"),
    phrase!("Actions"),
    phrase!("Solved at"),
    phrase!("Run"),
];

#[derive(Clone)]
enum GradingState {
    /// The number of graded links and the total number of links.
    Running((usize, usize)),
    Done(Rc<LinkReport>),
}

#[derive(Properties, PartialEq)]
pub(super) struct ByLinkProps {
    pub(super) sources: Rc<Sources>,
    /// The original exercise. Without it, only links to built-in exercises are graded.
    pub(super) reference: Option<Assignment>,
}

/// Shows one list at a time, because each file has its own columns and line numbers.
#[component]
pub(super) fn ByLink(ByLinkProps { sources, reference }: &ByLinkProps) -> Html {
    let language = use_app().language();
    let lists = use_memo(sources.clone(), |sources| lists(sources));
    let chosen = use_state_eq(|| None::<usize>);
    let filter = use_state_eq(|| None);

    // The last list is shown until the user chooses one, and again if that one no longer exists.
    let last = lists.len().saturating_sub(1);
    let index = chosen.unwrap_or(last).min(last);
    let list = lists.get(index).map(|(_, list)| list.clone());
    let state = use_grading(list, reference.clone(), language);
    if lists.is_empty() {
        return Html::default();
    }

    let options = lists.iter().enumerate().map(|(index, (name, _))| {
        let name = if name.is_empty() { tr!(language, "Pasted text") } else { name };
        (index.to_string(), name.to_owned())
    });
    let choose = chosen.setter().to_callback();
    let onchange = choose.reform(|value: String| Some(value.parse().unwrap_or(0)));
    html! {
        <section class="gradebook-results">
            if lists.len() > 1 {
                <SelectField label={tr!(language, "Submissions")} value={index.to_string()}
                    options={options.collect::<Vec<_>>()} {onchange} />
            }
            if let GradingState::Done(report) = &state {
                { summary(report, language) }
                { filters(report, *filter, &filter.setter().to_callback(), language) }
                { table(report, *filter, language) }
                if let Some(description) = report.describe() {
                    <p class="note">{ description }</p>
                }
            } else if let GradingState::Running((done, all)) = state {
                { progress(&text!("Grading: {done} of {all}").render(language), (done, all)) }
            }
        </section>
    }
}

/// Grades `list` in the background. A change of any argument cancels that and starts again.
#[hook]
fn use_grading(
    list: Option<Rc<FileContent>>,
    reference: Option<Assignment>,
    language: Language,
) -> GradingState {
    let state = use_state(|| GradingState::Running((0, 0)));
    let set_state = state.setter().to_callback();
    use_effect_with((list, reference, language), |(list, reference, language)| {
        let (slicer, cancel) = TimeSlicer::new();
        if let Some(list) = list {
            spawn_local(grade(list.clone(), reference.clone(), *language, slicer, set_state));
        }
        cancel
    });
    (*state).clone()
}

/// Returns the files that have links, by name. All pasted text is one list, without a name.
fn lists(sources: &Sources) -> Vec<(String, Rc<FileContent>)> {
    let (pasted, files): (Vec<_>, Vec<_>) = sources.iter().partition(|(name, ..)| name.is_empty());
    let pasted: Vec<_> = pasted.iter().map(|it| it.1.text().trim_end().to_owned()).collect();
    let files = files.into_iter().map(|(name, content, _)| (name.clone(), content.clone()));
    let lists = files.chain([(String::new(), FileContent::Text(pasted.join("\n")))]);
    lists.filter(|it| it.1.has_scenario_link()).map(|(name, list)| (name, Rc::new(list))).collect()
}

/// Grades the links in time slices, until the slicer is canceled.
async fn grade(
    list: Rc<FileContent>,
    reference: Option<Assignment>,
    language: Language,
    mut slicer: TimeSlicer,
    set_state: Callback<GradingState>,
) {
    set_state.emit(GradingState::Running((0, 0)));
    mentioned_protocols(&list.text()).load().await;
    let mut report = LinkReport::new(&list, reference.as_ref(), &CATALOG, language);
    while report.step() {
        let counts = (report.results().len(), report.rows().len());
        if slicer.checkpoint(|| set_state.emit(GradingState::Running(counts))).await.is_none() {
            return;
        }
    }
    set_state.emit(GradingState::Done(Rc::new(report)));
}

/// The protocols that the text's links may use. Links can appear in any cell.
fn mentioned_protocols(text: &str) -> Needs {
    if text.contains(quorate_scenario::compressed::PREFIX) {
        return Needs::every_protocol();
    }
    let ids = quorate_catalog::entries().map(|entry| entry.id).chain([ProtocolSource::ID]);
    ids.filter(|id| text.contains(id)).map(Needs::protocol).collect()
}

fn matching(report: &LinkReport, filter: Option<Outcome>) -> impl Iterator<Item = &LinkResult> {
    report.results().iter().filter(move |result| filter.is_none_or(|it| it == result.outcome))
}

fn summary(report: &Rc<LinkReport>, language: Language) -> Html {
    let solved = matching(report, Some(Outcome::Solved)).count();
    let count = text!("{solved} of {all} solved", all = report.results().len());
    let saved = Rc::clone(report);
    let save = move || save_file("quorate-class.csv", "text/csv", &saved.to_csv());
    html! {
        <>
            <header class="assignment-head split-row wrap-row">
                <h3 aria-live="polite">{ count.render(language) }</h3>
                { button("is-primary", tr!(language, "Export CSV"), save) }
            </header>
            { for report.warnings.iter().map(warning) }
            </>
    }
}

fn filters(
    report: &LinkReport,
    current: Option<Outcome>,
    set_filter: &Callback<Option<Outcome>>,
    language: Language,
) -> Html {
    let outcomes = [Outcome::Solved, Outcome::NotSolved, Outcome::Ungradable].map(Some);
    html! {
        <div class="buttons">
            for filter in [None].into_iter().chain(outcomes) {
                <button type="button" class="button" aria-pressed={(current == filter).to_string()}
                    onclick={set_filter.reform(move |_| filter)}>
                    { filter.map_or(phrase!("All"), Outcome::label).as_str(language) }
                    { " " }{ matching(report, filter).count() }
                </button>
            }
        </div>
    }
}

fn table(report: &LinkReport, filter: Option<Outcome>, language: Language) -> Html {
    let titles = COLUMNS.map(|it| html! { <th scope="col">{ it.as_str(language) }</th> });
    html! {
        <div class="gradebook-table surface" role="group" tabindex="0"
            aria-label={tr!(language, "Result")}>
            <table>
                <thead><tr>{ for titles }</tr></thead>
                <tbody>{ for matching(report, filter).map(|it| row(it, language)) }</tbody>
            </table>
        </div>
    }
}

fn row(result: &LinkResult, language: Language) -> Html {
    let class = match result.outcome {
        Outcome::Solved => "is-correct",
        Outcome::NotSolved => "is-wrong",
        Outcome::Ungradable => "is-pending",
    };
    let (right, all) = (result.correct_answers, result.questions);
    let builtin = BuiltinExercise::find(&result.exercise);
    html! {
        <tr>
            <th scope="row">
                { if result.name.is_empty() { tr!(language, "(no name)") } else { &result.name } }
                if !result.name_in_link.is_empty() && result.name_in_link != result.name {
                    <small>{ tr!(language, "submitted as: ") }{ &result.name_in_link }</small>
                }
            </th>
            <td>{ result.line }</td>
            <td>{ builtin.map_or(result.exercise.as_str(), |it| it.title.as_str(language)) }</td>
            <td class="link-result">
                <b {class}>{ result.outcome.label().as_str(language) }</b>
                <div>{ &result.reason }</div>
                if all > 0 {
                    <small>{ text!("Correct answers: {right} of {all}").render(language) }</small>
                }
                if let Some(line) = result.copy_of {
                    <small>
                        { text!("Possible plagiarism: matches line {line}").render(language) }
                    </small>
                }
            </td>
            <td>{ result.actions.map(|actions| actions.to_string()) }</td>
            <td>{ result.solved_at.map(format_duration) }</td>
            <td>
                if let Some(href) = result.scenario.as_ref().and_then(fragment_to) {
                    <a {href} target="_blank">{ tr!(language, "Open") }</a>
                }
            </td>
        </tr>
    }
}
