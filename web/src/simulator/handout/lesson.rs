//! The printable handout for the lesson, exercise or quiz that is open on the simulator page.

use quorate_catalog::example;
use quorate_core::tr;
use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{LessonPicture, LessonPictureOptions, Size};
use quorate_figure_export::run_name;
use quorate_lesson::{
    Assignment, Lesson, LessonContent, LessonStep, Question, RunSide, Storyboard, Task,
    TriggeredStep,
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
use crate::simulator::lesson::example_name;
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
    let render = Callback::from(move |audience| {
        let scenario = anonymize(sim.player(Player::unchanged_scenario));
        let lesson = sim.player(Player::lesson);
        render_handout(&sim, &scenario, lesson.as_deref(), example_name(&sim), audience)
    });
    html! { <PrintButtons {render} /> }
}

/// Renders the handout for the scenario that the lesson editor gives to students.
pub(crate) fn draft_handout(
    sim: &SimulatorContext,
    scenario: &Scenario,
    audience: Audience,
) -> Html {
    let content = LessonContent::read(scenario).unwrap_or_default();
    // Students get a goal without earlier steps as an exercise.
    let is_exercise = content.steps.len() == 1 && content.goal().is_some();
    let lesson = if is_exercise { None } else { Lesson::new(&content, scenario).ok().flatten() };
    render_handout(sim, scenario, lesson.as_ref(), None, audience)
}

/// `name` is that of a built-in lesson or exercise.
fn render_handout(
    sim: &SimulatorContext,
    scenario: &Scenario,
    lesson: Option<&Lesson>,
    name: Option<String>,
    audience: Audience,
) -> Html {
    let language = sim.language();
    let authored = LIBRARY.resolve_assignment(scenario, language).ok();
    let example = name.as_deref().and_then(|name| example(name)?.try_lesson());
    let titles = [
        example.map(|it| it.title.as_str(language)),
        scenario.title.as_deref(),
        authored.as_ref().filter(|it| it.has_task()).map(Assignment::title),
        Some(sim.tr(sim.session.read(Session::meta).title)),
    ];
    let title = titles.into_iter().flatten().find(|title| !title.is_empty()).unwrap_or_default();
    let steps = match (lesson, &authored) {
        (Some(lesson), _) => lesson_steps(sim, lesson, scenario, authored.as_ref(), audience),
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
            { header(title, lesson_url(name, scenario, authored.as_ref()).as_deref(), legend,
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
    name: Option<String>,
    scenario: &Scenario,
    authored: Option<&Assignment>,
) -> Option<String> {
    let name = name.or_else(|| authored?.id.as_deref().map(builtin_key));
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
            if let Some(text) = step.text.optional(language) {
                <p>{ marked_text(text, &step.highlights, language) }</p>
            }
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
