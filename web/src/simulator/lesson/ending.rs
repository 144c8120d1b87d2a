//! Where the main button leads after a lesson's last step.

use quorate_catalog::{
    Activity, ActivityKind, COURSE, CatalogExample, CourseLab, example, next_example,
};
use quorate_core::{Phrase, phrase};
use quorate_player::{Command, Player};

use super::presentation::exit_presentation;
use super::week::place_in_week;
use super::{example_name, exit_lesson};
use crate::navigation::{assignment_item, navigate, replace, route_to_example};
use crate::platform::browser;
use crate::simulator::context::SimulatorContext;
use crate::state::{DisplayMode, Page, Route};

/// The lesson, exercise or lab that follows a lesson.
struct Sequel {
    kind: ActivityKind,
    /// The URL fragment in the full app, which also names the week.
    fragment: String,
    /// True if the sequel is part of a chapter of the course.
    is_chapter: bool,
    /// True if both lessons are parts of one chapter.
    is_same_chapter: bool,
}

/// Returns what follows the named lesson in its week, or else in reading order.
fn find_sequel(name: &str) -> Option<Sequel> {
    let current = example(name)?;
    let chapter =
        |it: CatalogExample| Activity { kind: ActivityKind::Lesson, name: it.file.name }.chapter();
    let (kind, fragment, next_chapter) = if let Some(place) = place_in_week(name) {
        let next = place.next()?;
        (next.activity().kind, next.fragment(), next.activity().chapter())
    } else if let Some(ended) = chapter(current).filter(|it| it.lessons.last() == Some(&current.id))
        && let Some(lab) = COURSE.lab_after(ended)
    {
        (ActivityKind::LabStep, lab.fragment(), None)
    } else {
        let next = next_example(current)?;
        (ActivityKind::Lesson, route_to_example(next).fragment(), chapter(next))
    };
    let is_same_chapter = next_chapter.zip(chapter(current)).is_some_and(|(a, b)| a.id == b.id);
    Some(Sequel { kind, fragment, is_chapter: next_chapter.is_some(), is_same_chapter })
}

/// Returns what follows. An assignment has only the lesson that the teacher chose, and an embed has
/// only its lesson or chapter.
fn sequel(sim: &SimulatorContext) -> Option<Sequel> {
    let sequel = find_sequel(&example_name(sim)?)?;
    (assignment_item().is_none() && (sequel.is_same_chapter || !is_embed(sim))).then_some(sequel)
}

/// Unlike `is_embedded`, this is false while the user presents from the full app.
fn is_embed(sim: &SimulatorContext) -> bool {
    sim.app.previous_display_mode.unwrap_or(sim.app.display_options.display_mode)
        != DisplayMode::Full
}

/// False on the last screen of an embedded chapter, from which the main button leads nowhere.
pub(crate) fn can_go_forward(sim: &SimulatorContext) -> bool {
    let is_embedded_summary = sim.app.route.is_course()
        && is_embed(sim)
        && sim.player(Player::is_revealed)
        && sim.current_step().is_some_and(|step| step.is_last());
    !is_embedded_summary || sequel(sim).is_some()
}

/// The label of the main button at the last step.
pub(super) fn finish_label(sim: &SimulatorContext) -> &'static Phrase<0> {
    match sequel(sim) {
        Some(sequel) if sequel.is_same_chapter => phrase!("Continue"),
        Some(Sequel { kind: ActivityKind::LabStep, .. }) => CourseLab::TITLE,
        Some(Sequel { kind: ActivityKind::Exercise, .. }) => phrase!("Start the exercise"),
        Some(sequel) if sequel.is_chapter => phrase!("Next chapter"),
        Some(_) => phrase!("Next lesson"),
        None => phrase!("Finish"),
    }
}

/// Opens the next lesson, or exits the lesson if there is none.
///
/// A follow-up button, such as one that submits answers or returns to an assignment, takes
/// precedence. A lazily loaded chunk renders it, so it is looked up by its attribute.
pub(super) fn finish(sim: &SimulatorContext) {
    if sim.app.is_opening {
        return;
    }
    sim.send(Command::FinishLesson);
    if browser::click("[data-finish]") {
        return;
    }
    match sequel(sim) {
        Some(sequel) if !is_embed(sim) => {
            // An exercise or a lab needs the controls that a presentation hides.
            if sequel.kind != ActivityKind::Lesson {
                exit_presentation(sim);
            }
            browser::set_fragment(&sequel.fragment);
        }
        Some(sequel) => replace(Route::parse(&sequel.fragment, ""), &sim.app.dispatcher()),
        None if !sim.app.route.is_course() => exit_lesson(sim),
        // The course has no controls for exploring.
        None if is_embed(sim) => {}
        None => navigate(Route::to(Page::Course), &sim.app.dispatcher()),
    }
}
