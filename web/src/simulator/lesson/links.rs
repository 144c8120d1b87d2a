//! Links to the next lesson, and the link that leads from a bug demo back to the previous page.

use quorate_catalog::{BuiltinExercise, CatalogExample, example, next_example, protocol_title};
use quorate_core::{Language, text, tr};
use quorate_scenario::find_protocol;
use yew::{Html, MouseEvent, component, html};

use super::week::{next_in_course, place_in_week, week_title};
use super::{StoredProgress, example_name};
use crate::navigation::{assignment_item, route_to_example, route_to_step};
use crate::simulator::bug_demo::{self, BugDemo};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{GalleryPage, Page};
use crate::widgets::{Icon, icon};

/// Shows links to the next lesson and to the current lesson's week or gallery page.
#[component]
pub(crate) fn NextLesson() -> Html {
    let sim = use_simulator();
    let is_standalone = !sim.app.display_options.is_embedded() && assignment_item().is_none();
    let name = example_name(&sim).filter(|_| is_standalone);
    let Some(current) = name.as_deref().and_then(example) else { return Html::default() };
    if let Some(place) = place_in_week(current.file.name) {
        let (href, title) = next_in_course(place, sim.language());
        return html! {
            <p class="story-next">
                { bug_demo_button(&sim, current) }{ related(&sim, current) }
                { tr!(sim, "Next: ") }<a {href}>{ title }</a>{ " · " }
                <a href={place.outline_fragment()}>{ week_title(place, sim.language()) }</a>
            </p>
        };
    }
    let (page, name) = match protocol_title(current.group) {
        Some(title) => (
            GalleryPage::Protocol { protocol: current.group, bug: "" },
            text!("{protocol} overview", protocol = title),
        ),
        None if current.group == CatalogExample::INCIDENT => {
            (GalleryPage::Incident(current.id), text!("About this incident"))
        }
        None => (GalleryPage::Index(Page::SideBySide), text!("Side by side")),
    };
    let group_title = |next: CatalogExample| {
        protocol_title(next.group)
            .filter(|&title| next.group != current.group && sim.tr(title) != sim.tr(next.title()))
    };
    html! {
        <p class="story-next">
            { bug_demo_button(&sim, current) }{ related(&sim, current) }
            if let Some(next) = next_example(current) {
                { tr!(sim, "Next: ") }
                <a href={route_to_example(next).fragment()}>
                    if let Some(title) = group_title(next) {
                        { sim.tr(title) }{ tr!(sim, ": ") }
                    }
                    { sim.tr(next.title()) }
                </a>
                { " · " }
            }
            <a href={page.fragment()}>{ name.render(sim.language()) }</a>
        </p>
    }
}

/// Links to the incidents and exercises that show what the takeaway states.
fn related(sim: &SimulatorContext, current: CatalogExample) -> Html {
    let links = current.related().filter_map(|name| {
        let link = if let Some(exercise) = BuiltinExercise::from_name(name) {
            exercise_link(exercise, sim.language())
        } else {
            let lesson = example(name)?;
            html! { <a href={route_to_example(lesson).fragment()}>{ sim.tr(lesson.title()) }</a> }
        };
        Some(html! { <>{ link }{ " · " }</> })
    });
    html! {
        if current.related().next().is_some() {
            { tr!(sim, "See it happen: ") }{ for links }
        }
    }
}

/// Links to an exercise, with a tick if the reader has solved it.
pub(crate) fn exercise_link(exercise: &BuiltinExercise, language: Language) -> Html {
    let name = format!("{}/{}", BuiltinExercise::GROUP, exercise.id);
    html! {
        <a href={exercise.fragment()}>
            { text!("Exercise: {title}", title = exercise.title).render(language) }
            if StoredProgress::load().contains(&name) {
                <span aria-hidden="true">{ "\u{a0}✓" }</span>
                <span class="visually-hidden">{ tr!(language, " (completed)") }</span>
            }
        </a>
    }
}

/// Renders a button that opens a bug demo, if the lesson's last step mentions an injectable bug.
fn bug_demo_button(sim: &SimulatorContext, current: CatalogExample) -> Option<Html> {
    let (protocol, steps) = (find_protocol(current.group, &[]).ok()?, &current.try_lesson()?.steps);
    let last = steps.last()?;
    let texts = [&last.text, &last.details].into_iter().map(|text| text.as_str(sim.language()));
    let mut words = texts.flat_map(|text| text.split(|it: char| !it.is_ascii_alphanumeric()));
    let bug_index =
        words.find_map(|word| protocol.meta().bugs.iter().position(|it| it.id == word))?;
    let (app, origin) = (sim.app.clone(), route_to_step(current, steps.len()));
    let onclick =
        move |_: MouseEvent| BugDemo { protocol, bug_index, is_fixed: false }.open(&origin, &app);
    Some(html! {
        <button type="button" class="button" {onclick}>
            { tr!(sim, "Show counterexample") }
        </button>
    })
}

/// Renders a link back to the originating page if this run is a bug demo.
pub(super) fn back_link(sim: &SimulatorContext) -> Option<Html> {
    let origin = bug_demo::origin().filter(|_| !sim.app.display_options.is_embedded())?;
    Some(html! {
        <a class="button is-large" href={origin.fragment()}>
            { icon(Icon::ChevronLeft) }{ tr!(sim, "Back to previous view") }
        </a>
    })
}
