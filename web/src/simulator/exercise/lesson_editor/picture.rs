//! The picture of the step being edited, in which the teacher chooses panels and highlights.

use std::cell::RefCell;

use quorate_catalog::diagrams;
use quorate_core::staging::{CLUSTER_PANEL, Highlight};
use quorate_core::tr;
use quorate_diagram::{Element, LessonPicture, LessonPictureOptions, Outline, Size};
use quorate_lesson::{
    HIGHLIGHTS_MAX, Lesson, LessonContent, LessonPrompt, LessonStep, LessonText, RunSide,
    Storyboard, Task, highlight_at, interned, toggle_highlight,
};
use quorate_player::Player;
use quorate_scenario::Scenario;
use quorate_simulator::Timeline;
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, Properties, component, html, use_memo, use_node_ref,
};

use super::edit;
use super::marked_text::{SelectedPhrase, text_of};
use crate::platform::browser::use_element_size;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::Picture;

const PANELS_MAX: usize = 3;
/// The width of a line's button, as in the style sheet.
const LINE_WIDTH: f64 = 12.0;

#[derive(Properties, PartialEq)]
pub(super) struct StepPictureProps {
    pub(super) lesson: LessonContent,
    pub(super) index: usize,
    pub(super) selected: Option<SelectedPhrase>,
    pub(super) onchange: Callback<LessonStep>,
}

/// Keeps only what decides when a step pauses, so that typing does not replay the run.
fn trigger(step: &LessonStep) -> LessonStep {
    let is_task = matches!(step.prompt, Some(LessonPrompt::Task(_)));
    let task = match step.task.clone() {
        Task::PerformAction { action, .. } => {
            Task::PerformAction { action, explanation: String::new() }
        }
        _ => Task::Continue,
    };
    LessonStep {
        when: step.when.clone(),
        highlighted_node: step.highlighted_node,
        prompt: is_task.then(|| LessonPrompt::Task(LessonText::default())),
        task,
        ..LessonStep::at(step.at)
    }
}

/// Draws the step as students will see it, in place of the run.
#[component]
pub(super) fn StepPicture(props: &StepPictureProps) -> Html {
    let (sim, host) = (use_simulator(), use_node_ref());
    let size = use_element_size(&host).filter(|(width, height)| *width > 0 && *height > 0);
    let steps = &props.lesson.steps;
    let end = sim.session.read(|session| session.opened_scenario().end);
    let end = end.max(steps.last().map(|step| step.at));
    let run =
        Scenario { annotations: Vec::new(), title: None, end, ..sim.player(Player::scenario) };
    let storyboard = use_memo((Vec::from_iter(steps.iter().map(trigger)), run), |(steps, run)| {
        let content = LessonContent { steps: steps.clone(), ..LessonContent::default() };
        let lesson = Lesson::new(&content, run).ok()??;
        Some((RefCell::new(Storyboard::new(&lesson, run)), lesson.shows_commands()))
    });
    let parts = (*storyboard).as_ref().zip(size).and_then(|((storyboard, has_commands), size)| {
        let options = LessonPictureOptions {
            size: Size::new(size.0.into(), size.1.into()),
            language: sim.language(),
            shows_commands: *has_commands || props.lesson.log_commands,
            ..LessonPictureOptions::default()
        };
        draw(&sim, props, &mut storyboard.borrow_mut(), options)
    });
    let unreached = || {
        let status = size.map(|_| tr!(sim, "The run never reaches this step."));
        (html! { <p class="is-missing" role="status">{ status }</p> }, Html::default())
    };
    let (header, pictures) = parts.unwrap_or_else(unreached);
    html! {
        <section class="step-picture" aria-label={tr!(sim, "The step's picture")}>
            <header>{ header }</header>
            <div class="step-runs" ref={host}>{ pictures }</div>
        </section>
    }
}

/// Returns the header and the picture of each run, or `None` if the step is not reached.
fn draw(
    sim: &SimulatorContext,
    StepPictureProps { lesson, index, selected, onchange }: &StepPictureProps,
    storyboard: &mut Storyboard,
    mut options: LessonPictureOptions<'_>,
) -> Option<(Html, Html)> {
    let step = &lesson.steps[*index];
    let is_prompt = selected.is_some_and(|it| it.is_prompt);
    // A prompt appears in the picture of the step before it, and an action adds a step of its own.
    let staged = &lesson.steps[index.saturating_sub(is_prompt.into())];
    let actions = lesson.steps[..*index].iter();
    let position =
        index + actions.filter(|it| matches!(it.task, Task::PerformAction { .. })).count();
    let triggered = storyboard.steps().get(position)?.step.clone();
    match position.checked_sub(is_prompt.into()) {
        Some(position) => storyboard.seek_step(position),
        None => storyboard.seek(0, 0),
    }
    let runs = storyboard.timelines();
    let mut copy = step.clone();
    let (text, highlights) = text_of(&mut copy, is_prompt);
    let highlights = &highlights[..];
    options.size.width /= runs.len() as f64;
    options.staging = staged.staging;
    let pictures = runs.iter().zip([RunSide::First, RunSide::Second]).map(|(run, side)| {
        let has_subjects = highlights.is_empty() && side == triggered.side;
        let subjects = if has_subjects { &triggered.nodes[..] } else { &[] };
        let is_second = side == RunSide::Second;
        let options = LessonPictureOptions { highlights, subjects, is_second, ..options };
        LessonPicture::new(diagrams(run.world().setup().protocol.meta().id), run, options)
    });
    let pictures = Vec::from_iter(pictures);

    let range = selected.map(|it| it.range);
    let current = range.and_then(|range| highlight_at(highlights, range)).map(|it| &highlights[it]);
    let phrase = current.map(|it| it.ranges[options.language]).or(range);
    let phrase = phrase.and_then(|(start, end)| text.get(start.into()..end.into()));
    let can_pick = current.is_some() || highlights.len() < HIGHLIGHTS_MAX;
    let missing = LessonPicture::missing(&pictures, highlights).join(", ");
    let status = match phrase {
        Some(phrase) if can_pick => tr!(sim, "Click each element that “{phrase}” refers to."),
        Some(_) => tr!(sim, "A text has at most four highlights.").to_owned(),
        None if missing.is_empty() || pictures.iter().any(|it| it.is_tabbed) => String::new(),
        None => tr!(sim, "Highlighted, but not in the picture: {missing}"),
    };
    let header = html! {
        <>
            if !is_prompt {
                { panel_buttons(sim, step, runs, &pictures, &options, onchange) }
            }
            <p role="status">{ status }</p>
        </>
    };
    let pick = range.filter(|_| can_pick).map(|range| {
        edit(step, onchange, move |step, id: String| {
            toggle_highlight(text_of(step, is_prompt).1, range, &id);
        })
    });
    let pictures = pictures.into_iter().map(|picture| {
        html! {
            <div>
                <div role="img" aria-label={picture.description.join("; ")}>
                    <Picture shape={picture.shape} />
                </div>
                if let Some(pick) = &pick {
                    { targets(picture.elements, options.size, current, pick) }
                }
            </div>
        }
    });
    Some((header, pictures.collect()))
}

/// Renders a toggle for each panel that exists at the step. The first chosen panel is the main one.
fn panel_buttons(
    sim: &SimulatorContext,
    step: &LessonStep,
    runs: &[Timeline],
    pictures: &[LessonPicture],
    options: &LessonPictureOptions<'_>,
    onchange: &Callback<LessonStep>,
) -> Html {
    let mut panels = vec![(CLUSTER_PANEL.to_owned(), tr!(sim, "Cluster").to_owned())];
    for run in runs {
        let describe = diagrams(run.world().setup().protocol.meta().id);
        for panel in LessonPicture::panel_titles(describe, run, options) {
            // A script separates IDs with these characters.
            if !panel.0.contains([' ', ',']) && panels.iter().all(|(id, _)| *id != panel.0) {
                panels.push(panel);
            }
        }
    }
    let is_default = |id: &&str| pictures.iter().flat_map(|it| &it.tabs).any(|tab| tab.id == *id);
    let chosen: Vec<&str> = match step.staging.panels {
        [] => panels.iter().map(|(id, _)| id.as_str()).filter(is_default).collect(),
        chosen => chosen.to_vec(),
    };
    // A panel that exists only later keeps its place, and needs a button to give it up.
    let later = chosen.iter().filter(|it| panels.iter().all(|(id, _)| id != **it));
    let later = later.map(|id| (*id, *id));
    let all = panels.iter().map(|(id, title)| (id.as_str(), title.as_str())).chain(later);
    let buttons = all.map(|(id, title)| {
        let is_chosen = chosen.contains(&id);
        let mut next = chosen.clone();
        next.retain(|it| *it != id);
        next.extend((!is_chosen).then_some(id));
        let disabled = next.is_empty() || !is_chosen && next.len() > PANELS_MAX * runs.len();
        let next = interned(&next);
        let onclick = edit(step, onchange, move |step, _: MouseEvent| step.staging.panels = next);
        let is_ambiguous = panels.iter().any(|(other, same)| other != id && same == title);
        html! {
            <button type="button" class="button is-small" aria-pressed={is_chosen.to_string()}
                {disabled} title={id.to_owned()} {onclick}>
                { if title.is_empty() { id } else { title } }
                { (is_ambiguous && !title.is_empty()).then(|| format!(" ({id})")) }
            </button>
        }
    });
    let label = tr!(sim, "Panels");
    html! { <div class="buttons" role="group" aria-label={label}>{ for buttons }</div> }
}

/// Covers each element with a button. Small elements lie above the large ones that contain them.
fn targets(
    mut elements: Vec<Element>,
    size: Size,
    current: Option<&Highlight>,
    pick: &Callback<String>,
) -> Html {
    // These characters have a meaning in a `highlight` statement.
    elements.retain(|it| !it.id.contains([',', '=', '@', '*']));
    let extent = |Element { area, outline, .. }: &Element| {
        let (width, height) = (area.right - area.left, area.bottom - area.top);
        match outline {
            Outline::Line(..) => LINE_WIDTH * width.max(height),
            _ => width * height,
        }
    };
    elements.sort_by(|one, other| extent(other).total_cmp(&extent(one)));
    let buttons = elements.into_iter().map(|Element { id, area, description, outline }| {
        let path = match outline {
            Outline::Line(from, to) => format!("M{} {}L{} {}", from.x, from.y, to.x, to.y),
            _ => format!("M{} {}H{}V{}H{0}Z", area.left, area.top, area.right, area.bottom),
        };
        let is_pressed = current.is_some_and(|it| it.includes(&id));
        let title = format!("{id} {description}");
        let pick = pick.reform(move |()| id.clone());
        let onclick = pick.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if [" ", "Enter"].contains(&event.key().as_str()) {
                event.prevent_default();
                event.stop_propagation();
                pick.emit(());
            }
        };
        html! {
            <path d={path} class={matches!(outline, Outline::Line(..)).then_some("is-line")}
                role="button" tabindex="0" aria-pressed={is_pressed.to_string()}
                {onclick} {onkeydown}>
                <title>{ title }</title>
            </path>
        }
    });
    let view_box = format!("0 0 {} {}", size.width, size.height);
    html! { <svg class="step-targets" viewBox={view_box}>{ for buttons }</svg> }
}
