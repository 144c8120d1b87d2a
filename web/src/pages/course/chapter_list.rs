//! The parts of the outline that surround a playing chapter.

use quorate_catalog::{ActivityKind, BuiltinExercise, COURSE, Chapter, CourseLab, Place, example};
use quorate_core::{Language, text, tr};
use yew::{Html, classes, component, html, use_effect_with};

use super::progress::Progress;
use crate::navigation::{assignment_item, route_to_example};
use crate::simulator::context::use_simulator;
use crate::simulator::lesson::{
    ChapterPosition, example_name, exercise_link, place_in_week, week_title,
};
use crate::state::Page;
use crate::widgets::{Icon, embedded_storage_warning, icon};

fn step_counter(position: ChapterPosition, language: Language) -> Html {
    let dashes = (0..position.steps).map(|index| {
        html! { <i class={(index < position.step).then_some("is-past")} /> }
    });
    let text =
        text!("{step} of {total}", step = position.step, total = position.steps).render(language);
    html! { <small class="course-steps flex-row">{ for dashes }<span>{ text }</span></small> }
}

/// A chapter, a lesson, an exercise or a lab in a numbered list.
pub(super) struct Entry {
    pub(super) href: String,
    pub(super) title: &'static str,
    /// Replaces the number of an exercise or a lab.
    pub(super) symbol: Option<Icon>,
    pub(super) is_complete: bool,
    pub(super) chapter_id: Option<&'static str>,
}

impl Entry {
    fn chapter(
        chapter: &Chapter,
        week: Option<Place>,
        progress: &Progress,
        language: Language,
    ) -> Self {
        let href = chapter.examples().next().map(|lesson| {
            let place = week.and_then(|it| it.at(lesson.file.name));
            place.map_or_else(|| route_to_example(lesson).fragment(), Place::fragment)
        });
        Self {
            href: href.unwrap_or_default(),
            title: chapter.title.as_str(language),
            symbol: None,
            is_complete: progress.has_finished(chapter),
            chapter_id: Some(chapter.id),
        }
    }

    /// Lists the chapters of the introduction, and its lab.
    pub(super) fn introduction(progress: &Progress, language: Language) -> Vec<Self> {
        let chapters = COURSE.introduction.chapters.iter();
        let mut entries =
            Vec::from_iter(chapters.map(|it| Self::chapter(it, None, progress, language)));
        entries.push(Self {
            href: COURSE.introduction.lab.fragment(),
            title: CourseLab::TITLE.as_str(language),
            symbol: Some(Icon::Terminal),
            is_complete: false,
            chapter_id: None,
        });
        entries
    }

    /// Lists the chapters and lessons of a week, followed by its exercise and its lab. These two
    /// are named by their kind, because a lesson does not download the exercises.
    pub(super) fn week(place: Place, progress: &Progress, language: Language) -> Vec<Self> {
        let mut entries = Vec::new();
        for chapter in place.week.chapters() {
            entries.push(Self::chapter(chapter, Some(place), progress, language));
        }
        for activity in place.week.activities.iter().filter(|it| it.chapter().is_none()) {
            let (title, symbol) = match activity.kind {
                ActivityKind::Lesson => {
                    (example(activity.name).map_or("", |it| it.title().as_str(language)), None)
                }
                ActivityKind::Exercise => (tr!(language, "Exercise"), Some(Icon::Flag)),
                ActivityKind::LabStep => (tr!(language, "Lab"), Some(Icon::Terminal)),
            };
            let href = place.at(activity.name).map_or_default(Place::fragment);
            // One entry stands for all steps of the lab.
            let is_complete = if activity.kind == ActivityKind::LabStep {
                let mut steps =
                    place.week.activities.iter().filter(|step| step.kind == activity.kind);
                steps.all(|step| progress.is_done(*step))
            } else {
                progress.is_done(*activity)
            };
            entries.push(Self { href, title, symbol, is_complete, chapter_id: None });
            if activity.kind == ActivityKind::LabStep {
                break;
            }
        }
        entries
    }

    /// `progress` is shown below the current entry, and is `None` for the others.
    pub(super) fn render(self, number: usize, progress: Option<Html>, language: Language) -> Html {
        let class =
            classes!("course-number", "round-badge", self.is_complete.then_some("is-complete"));
        html! {
            <li>
                <a href={self.href} aria-current={progress.is_some().then_some("step")}>
                    <span {class}>
                        if self.is_complete {
                            { icon(Icon::Check) }
                            <span class="visually-hidden">{ tr!(language, "completed") }</span>
                        } else if let Some(symbol) = self.symbol {
                            { icon(symbol) }
                        } else {
                            { number }
                        }
                    </span>
                    <span>{ self.title }</span>
                    { progress }
                </a>
            </li>
        }
    }
}

/// The introduction or the week beside the lesson. A narrow window shows only the current chapter.
#[component]
pub(crate) fn CourseNavigation() -> Html {
    let sim = use_simulator();
    let (language, position) = (sim.language(), ChapterPosition::of(&sim.session));
    use_effect_with(position.map(|it| it.chapter.id), |_| scroll_to_current_chapter());
    if sim.app.display_options.is_embedded() || assignment_item().is_some() {
        return Html::default();
    }
    let progress = Progress::load();
    let (href, title, entries) = match example_name(&sim).and_then(|it| place_in_week(&it)) {
        Some(it) => {
            (it.outline_fragment(), week_title(it, language), Entry::week(it, &progress, language))
        }
        None => (
            Page::Course.href().to_owned(),
            sim.tr(COURSE.introduction.title).to_owned(),
            Entry::introduction(&progress, language),
        ),
    };
    let entries = entries.into_iter().zip(1..).map(|(entry, number)| {
        let position = position.filter(|it| entry.chapter_id == Some(it.chapter.id));
        entry.render(number, position.map(|position| step_counter(position, language)), language)
    });
    let note = embedded_storage_warning(Some(&sim.app.route), language).unwrap_or_else(|| {
        html! {
            <p>
                { tr!(language, "3 to 10 minutes per chapter. Progress is saved in this browser.") }
            </p>
        }
    });
    html! {
        <nav class="course-nav flex-column" aria-label={tr!(sim, "Chapters")}>
            <a class="course-title" {href}>
                <b>{ title }</b><span>{ tr!(sim, "Course" as site) }</span>
            </a>
            <ol class="course-parts">{ for entries }</ol>
            <div class="course-note meta">{ note }</div>
        </nav>
    }
}

fn scroll_to_current_chapter() {
    let find = |selector| gloo::utils::document().query_selector(selector).ok().flatten();
    if let Some((list, chapter)) = find(".course-parts").zip(find(".course-parts [aria-current]")) {
        let top = chapter.get_bounding_client_rect().top() - list.get_bounding_client_rect().top();
        list.set_scroll_top(list.scroll_top() + top as i32 - list.client_height() / 2);
    }
}

/// Links to related lessons and an exercise, at the end of a chapter. A week has its own.
#[component]
pub(crate) fn ChapterLinks() -> Html {
    let sim = use_simulator();
    let is_standalone = !sim.app.display_options.is_embedded()
        && assignment_item().is_none()
        && example_name(&sim).and_then(|it| place_in_week(&it)).is_none();
    let position =
        ChapterPosition::of(&sim.session).filter(|it| is_standalone && it.step == it.steps);
    let Some(ChapterPosition { chapter, .. }) = position else { return Html::default() };
    let lessons = chapter.related.iter().filter_map(|name| example(name)).map(|it| {
        html! { <a href={route_to_example(it).fragment()}>{ sim.tr(it.title()) }</a> }
    });
    html! {
        <p class="course-links">
            // The main button leads to the lab, so the first week needs a link.
            if let Some(first) = COURSE.lab_after(chapter).and_then(|_| Place::first(None)) {
                <a href={first.fragment()}>{ week_title(first, sim.language()) }</a>
            }
            { tr!(sim, "For later:") }
            { for lessons }
            if let Some(exercise) = chapter.exercise.and_then(BuiltinExercise::find) {
                { exercise_link(exercise, sim.language()) }
            }
        </p>
    }
}
