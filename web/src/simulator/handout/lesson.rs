//! The printable handout for the lesson, exercise or quiz that is open on the simulator page.

use quorate_core::tr;
use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{LessonPicture, LessonPictureOptions, Size};
use quorate_figure_export::run_name;
use quorate_lesson::{
    Assignment, Lesson, LessonStep, Question, RunSide, Storyboard, Task, TriggeredStep,
};
use quorate_player::{Player, Session};
use quorate_scenario::Scenario;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::Timestamp;
use yew::{Callback, Html, component, html};

use super::parts::{answer_lines, choices, exercise, header};
use super::{Audience, PrintButtons, final_state_diagram};
use crate::navigation::shared_fragment;
use crate::platform::browser;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::exercise::{LIBRARY, builtin_key};
use crate::simulator::lesson::current_example;
use crate::simulator::sharing::anonymize;
use crate::state::{Route, Source};
use crate::widgets::marked_text;

/// Two steps fit on a page.
const PICTURE_SIZE: Size = Size::new(1120.0, 520.0);

/// The buttons that print the current lesson or exercise, if there is one.
#[component]
pub(crate) fn HandoutButtons() -> Html {
    let sim = use_simulator();
    if sim.is_free_play() {
        return Html::default();
    }
    html! {
        <PrintButtons render={Callback::from(move |audience| render_handout(&sim, audience))} />
    }
}

fn render_handout(sim: &SimulatorContext, audience: Audience) -> Html {
    let language = sim.language();
    let scenario = anonymize(sim.player(Player::unchanged_scenario));
    let authored = LIBRARY.resolve_assignment(&scenario, language).ok();
    let example = current_example(sim);
    let titles = [
        example.map(|it| it.title.as_str(language)),
        scenario.title.as_deref(),
        authored.as_ref().filter(|it| it.has_task()).map(Assignment::title),
        Some(sim.tr(sim.session.read(Session::meta).title)),
    ];
    let title = titles.into_iter().flatten().find(|title| !title.is_empty()).unwrap_or_default();
    let steps = match (sim.player(Player::lesson), &authored) {
        (Some(lesson), _) => lesson_steps(sim, &lesson, &scenario, authored.as_ref(), audience),
        (None, Some(authored)) => task_steps(sim, authored, audience),
        (None, None) => Vec::new(),
    };
    let content = example.or(authored.as_ref().map(|it| &it.lesson));
    let introduction = content.and_then(|it| it.summary.optional(language));
    let takeaway = content
        .and_then(|it| it.takeaway.optional(language))
        .filter(|_| audience == Audience::Teacher);
    let legend = html! {
        <p class="faint handout-legend">
            { tr!(
                sim,
                "Filled boxes are committed log entries; dashed boxes are uncommitted entries.",
            ) }
        </p>
    };
    html! {
        <>
            { header(title, lesson_url(sim, &scenario, authored.as_ref()).as_deref(), legend,
                audience, language) }
            if let Some(introduction) = introduction {
                <p>{ introduction }</p>
            }
            <ol>
                { for steps }
                if let Some(takeaway) = takeaway {
                    <li class="takeaway">
                        <h2>{ tr!(sim, "Takeaway") }</h2>
                        <p>{ takeaway }</p>
                    </li>
                }
            </ol>
        </>
    }
}

/// Returns the shortest URL that opens the lesson at its start, if there is one. The URL never
/// includes the user's own actions.
fn lesson_url(
    sim: &SimulatorContext,
    scenario: &Scenario,
    authored: Option<&Assignment>,
) -> Option<String> {
    let example = sim.app.source();
    let example = example.as_ref().and_then(Source::example).map(|(it, id)| format!("{it}/{id}"));
    let name = example.or_else(|| authored?.id.as_deref().map(builtin_key));
    if let Some((group, id)) = name.as_deref().and_then(|name| name.split_once('/')) {
        let route = Route::Simulator(Source::Example(group.to_owned(), id.to_owned()));
        return Some(browser::absolute_url(&route.fragment()));
    }
    let handout = authored.filter(|it| it.has_task()).map(Assignment::handout);
    let fragment = shared_fragment(handout.as_ref().unwrap_or(scenario)).ok()?;
    Some(browser::absolute_url(&fragment))
}

/// Renders the steps of an exercise or quiz, with a new diagram whenever the simulation time
/// changes.
fn task_steps(sim: &SimulatorContext, authored: &Assignment, audience: Audience) -> Vec<Html> {
    let shows_terms = authored.id.is_some() && authored.exercise.is_none();
    let mut previous = None;
    let steps = authored.lesson.steps.iter().map(|step| {
        let is_new = previous.replace(step.at) != Some(step.at);
        let scenario = Scenario { end: Some(step.at), ..authored.handout() };
        html! {
            <li>
                if is_new {
                    <figure>{ final_state_diagram(&scenario, shows_terms, sim.language()) }</figure>
                }
                <div>{ step_content(sim, step, Some(authored), audience) }</div>
            </li>
        }
    });
    steps.collect()
}

/// The parts of a lesson step that are printed on a handout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Visibility {
    Full,
    /// Only the diagram and the question are printed, because the step's text would reveal the
    /// answer to the previous question.
    WithoutText,
    Hidden,
}

/// Decides how much of a step appears on the worksheet. A step that follows a question may reveal
/// the answer, so it is included only if it has a task of its own.
const fn student_visibility(
    questions_before: usize,
    reveals_answer: bool,
    has_task: bool,
) -> Visibility {
    match (questions_before, has_task, reveals_answer) {
        (0, ..) | (_, true, false) => Visibility::Full,
        (_, true, true) => Visibility::WithoutText,
        (_, false, _) => Visibility::Hidden,
    }
}

fn lesson_steps(
    sim: &SimulatorContext,
    lesson: &Lesson,
    scenario: &Scenario,
    authored: Option<&Assignment>,
    audience: Audience,
) -> Vec<Html> {
    let predict =
        |position| Some(multiple_choice(sim, lesson.step(position)?.prediction()?, audience));
    let mut steps = Vec::from_iter(predict(0).map(|it| html! { <li><div>{ it }</div></li> }));
    let mut question_count = steps.len();
    let unbounded_scenario = Scenario { end: Some(Timestamp::at(TIME_MAX)), ..scenario.clone() };
    let mut storyboard = Storyboard::new(lesson, &unbounded_scenario);
    for position in 0..storyboard.steps().len() {
        let Some(content) = lesson.step(position) else { continue };
        let next_question = predict(position + 1);
        let has_question = next_question.is_some() || matches!(content.task, Task::Question(_));
        let has_task = has_question || matches!(content.task, Task::Goal(_));
        let visibility = match audience {
            Audience::Teacher => Visibility::Full,
            Audience::Student => {
                student_visibility(question_count, predict(position).is_some(), has_task)
            }
        };
        question_count += usize::from(has_question);
        if visibility == Visibility::Hidden {
            continue;
        }
        storyboard.seek_step(position);
        let step = &storyboard.steps()[position].step;
        steps.push(html! {
            <li>
                { figures(sim, lesson, &storyboard, step, visibility) }
                <div>
                    if visibility == Visibility::Full {
                        { step_content(sim, content, authored, audience) }
                    }
                    { next_question }
                </div>
            </li>
        });
    }
    steps
}

fn figures(
    sim: &SimulatorContext,
    lesson: &Lesson,
    storyboard: &Storyboard,
    step: &TriggeredStep,
    visibility: Visibility,
) -> Html {
    let text = lesson.step(step.index).filter(|_| visibility == Visibility::Full);
    let options = LessonPictureOptions {
        size: Size { width: PICTURE_SIZE.width / sim.sides().count() as f64, ..PICTURE_SIZE },
        language: sim.language(),
        staging: lesson.staging(step.index),
        shows_commands: lesson.shows_commands(),
        highlights: text.map_or_default(|it| &it.highlights[..]),
        ..LessonPictureOptions::default()
    };
    let figures = sim.sides().zip(storyboard.timelines()).map(|(sim, run)| {
        let (meta, side) = (run.world().setup().protocol.meta(), sim.session.side());
        let options = LessonPictureOptions { is_second: side == RunSide::Second, ..options };
        let picture = LessonPicture::new(quorate_catalog::diagrams(meta.id), run, options);
        let document = DocumentOptions { title: sim.tr(meta.title), style: None };
        let svg = svg::document(picture.shape, &picture.description.join("\n"), &document);
        html! {
            <figure>
                if sim.session.other_session().is_some() {
                    <b>{ sim.player(|it| run_name(it, side, sim.language())) }</b>
                }
                { Html::from_html_unchecked(svg.into()) }
            </figure>
        }
    });
    html! { <section class="handout-pictures">{ for figures }</section> }
}

fn step_content(
    sim: &SimulatorContext,
    step: &LessonStep,
    authored: Option<&Assignment>,
    audience: Audience,
) -> Html {
    let language = sim.language();
    let task = match (&step.task, authored.and_then(|it| it.exercise.as_ref())) {
        (Task::Question(question), _) => multiple_choice(sim, question, audience),
        (Task::Goal(_), Some(goal)) => exercise(goal, audience, language),
        _ => Html::default(),
    };
    let details = step.details.optional(language).filter(|_| audience == Audience::Teacher);
    html! {
        <>
            if let Some(heading) = step.heading.optional(language) {
                <h2>{ heading }</h2>
            }
            <p>{ marked_text(step.text.as_str(language), &step.highlights, language) }</p>
            if let Some(details) = details {
                <p class="faint">{ details }</p>
            }
            { task }
        </>
    }
}

fn multiple_choice(sim: &SimulatorContext, question: &Question, audience: Audience) -> Html {
    let language = sim.language();
    let options = question
        .shown_choices()
        .map(|(_, it)| (it.text.as_str(language), it.is_correct, it.explanation.as_str(language)));
    html! {
        <>
            <h3>{ question.text.as_str(language) }</h3>
            if audience == Audience::Teacher {
                { choices(options) }
            } else {
                { choices(options.map(|(text, ..)| (text, false, ""))) }
                <p>{ tr!(sim, "Explain your choice:") }</p>
                { answer_lines(3) }
            }
        </>
    }
}
