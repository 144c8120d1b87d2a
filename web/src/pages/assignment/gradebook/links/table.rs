//! The grading results, in input order. Filters hide rows but never reorder them.

use std::rc::Rc;

use quorate_assignment::{LinkReport, Outcome};
use quorate_core::text::format_duration;
use quorate_core::{Language, Phrase, phrase, text, tr};
use quorate_diagram::{ClusterOptions, Size};
use yew::{Html, MouseEvent, Properties, component, html, use_node_ref, use_state_eq};

use crate::navigation::route_to;
use crate::platform::browser::{save_file, use_is_in_view};
use crate::simulator::exercise::button;
use crate::simulator::rendering::static_svg;
use crate::widgets::Icon;

const THUMBNAIL_SIZE: Size = Size::new(420.0, 270.0);
const COLUMNS: [&Phrase<0>; 7] = [
    phrase!("Line"),
    phrase!("Name"),
    phrase!("Exercise"),
    phrase!("Result"),
    phrase!("Actions"),
    phrase!("Solved at"),
    phrase!("Run"),
];

#[derive(Properties)]
pub(super) struct ResultsProps {
    pub(super) report: Rc<LinkReport>,
    pub(super) language: Language,
}

impl PartialEq for ResultsProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.report, &other.report) && self.language == other.language
    }
}

/// The summary bar, the filters and the results table.
#[component]
pub(super) fn Results(props: &ResultsProps) -> Html {
    let grades = props.report.results();
    let language = props.language;
    let filter = use_state_eq(|| None);
    let matching_grades = |outcome_filter: Option<Outcome>| {
        (0..grades.len())
            .filter(move |row| outcome_filter.is_none_or(|it| it == grades[*row].outcome))
    };
    let filters =
        [None, Some(Outcome::Solved), Some(Outcome::NotSolved), Some(Outcome::Ungradable)];
    let filters = filters.map(|it| {
        let onclick = filter.setter().to_callback().reform(move |_: MouseEvent| it);
        html! {
            <button type="button" class="button"
                aria-pressed={(*filter == it).to_string()} {onclick}>
                { it.map_or(phrase!("All"), Outcome::label).as_str(language) }
                { " " }{ matching_grades(it).count() }
            </button>
        }
    });
    let rows = matching_grades(*filter)
        .map(|index| html! { <Row report={props.report.clone()} {index} {language} /> });
    let report = Rc::clone(&props.report);
    let save = move || save_file("quorate-class.csv", "text/csv", &report.to_csv());
    html! {
        <>
            <div class="class-strip wrap-row" aria-hidden="true">
                { for grades.iter()
                    .map(|grade| html! { <i class={outcome_class(grade.outcome)} /> }) }
            </div>
            <div class="buttons">
                { for filters }
                { button(Icon::Share, tr!(language, "Save as CSV"), save) }
            </div>
            <div class="class-table" role="group" tabindex="0"
                aria-label={tr!(language, "Result")}>
                <table>
                    <thead>
                        <tr>
                            { for COLUMNS.map(|it| html! { <th>{ it.as_str(language) }</th> }) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows }
                    </tbody>
                </table>
            </div>
        </>
    }
}

const fn outcome_class(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Solved => "is-met",
        Outcome::NotSolved => "is-missing",
        Outcome::Ungradable => "faint",
    }
}

#[derive(Properties)]
struct RowProps {
    report: Rc<LinkReport>,
    index: usize,
    language: Language,
}

impl PartialEq for RowProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.report, &other.report)
            && self.index == other.index
            && self.language == other.language
    }
}

#[component]
fn Row(props: &RowProps) -> Html {
    let grade = &props.report.results()[props.index];
    let language = props.language;
    let row = use_node_ref();
    let is_in_view = use_is_in_view(&row, false);
    let thumbnail = grade.world.as_ref().filter(|_| is_in_view).map(|world| {
        let options =
            ClusterOptions { size: THUMBNAIL_SIZE, language, ..ClusterOptions::default() };
        Html::from_html_unchecked(static_svg(world, world.now(), &options).into())
    });
    let notes = [
        (grade.questions > 0).then(|| {
            text!(
                "Correct answers: {right} of {all}",
                right = grade.correct_answers,
                all = grade.questions
            )
        }),
        grade.copy_of.map(|line| text!("Possible plagiarism: matches line {line}")),
    ];
    let notes =
        notes.into_iter().flatten().map(|it| html! { <small>{ it.render(language) }</small> });
    let builtin = quorate_catalog::BuiltinExercise::find(&grade.exercise);
    html! {
        <tr ref={row}>
            <td>{ grade.line }</td>
            <th scope="row">
                if grade.name.is_empty() {
                    { tr!(language, "(no name)") }
                } else {
                    { &grade.name }
                }
                if !grade.name_in_link.is_empty() && grade.name_in_link != grade.name {
                    <small>{ tr!(language, "submitted as: ") }{ &grade.name_in_link }</small>
                }
            </th>
            <td>{ builtin.map_or(grade.exercise.as_str(), |it| it.title.as_str(language)) }</td>
            <td>
                <b class={outcome_class(grade.outcome)}>{ grade.outcome.label().as_str(
                    language) }</b>
                <div>{ &grade.reason }</div>
                { for notes }
            </td>
            <td>{ grade.actions.map(|actions| actions.to_string()) }</td>
            <td>{ grade.solved_at.map(format_duration) }</td>
            <td>
                if let Some(scenario) = &grade.scenario {
                    <a class="flex-row" href={route_to(scenario).fragment()} target="_blank">
                        <span class="poster" aria-hidden="true">{ thumbnail }</span>
                        { tr!(language, "Open") }
                    </a>
                }
            </td>
        </tr>
    }
}
