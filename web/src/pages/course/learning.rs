//! The outline with the reader's progress, for the whole course or for a class link.

use quorate_catalog::{COURSE, CatalogExample, Chapter, Place, WEEKS, WeekSelection};
use quorate_core::{Language, Text, text, tr};
use yew::{Html, Properties, component, html, use_state_eq};

use super::chapter_list::Entry;
use super::outline::{WeekRow, column_titles};
use super::progress::Progress;
use crate::navigation::route_to_example;
use crate::platform::needs::use_prefetch;
use crate::simulator::lesson::{Bookmark, activity_title};
use crate::state::{Page, use_app};
use crate::widgets::{Icon, SectionTabs, embedded_storage_warning, icon};

#[derive(Properties, PartialEq)]
pub(super) struct LearningProps {
    /// The weeks of a class link, or `None` for the whole course.
    pub(super) class: Option<WeekSelection>,
}

/// Lists the weeks, below a button that leads to the reader's next activity. The whole course
/// starts with the introduction, which a class link omits.
#[component]
pub(super) fn Learning(&LearningProps { class }: &LearningProps) -> Html {
    let app = use_app();
    let language = app.language();
    let progress = &Progress::load();
    let next = Next::find(class, progress);
    use_prefetch(next.as_ref().and_then(|next| next.introduction_lesson));
    let open_week = use_state_eq(|| Some(next.as_ref()?.place?.week.number));

    let weeks = WEEKS.iter().chain([&COURSE.closing]);
    let rows = weeks.filter(|week| class.is_none_or(|class| class.contains(week))).map(|week| {
        WeekRow {
            start: Place::start(week, class),
            open_week: &open_week,
            progress,
            teaching: None,
        }
        .render(language)
    });

    let (header, title) = match class {
        Some(class) => (class_header(next.as_ref(), language), week_count(class)),
        None => (
            introduction(progress, next.as_ref(), language),
            text!("Then: distributed systems in {count} weeks", count = WEEKS.len()),
        ),
    };
    html! {
        <>
            if class.is_none() {
                <header>
                    <SectionTabs />
                    <a href={Page::Syllabus.href()}>{ tr!(language, "Teach this course") }</a>
                </header>
            }
            { embedded_storage_warning(Some(&app.route), language) }
            <div class="week-list surface">
                { header }
                { column_titles(Html::default(), &title, tr!(language, "Progress"), language) }
                <ol>{ for rows }</ol>
            </div>
        </>
    }
}

fn week_count(class: WeekSelection) -> Text {
    text!("{count} week" | "{count} weeks", count = class.count())
}

/// Where the main button leads: to a lesson of the introduction, or to a place in a week.
struct Next {
    href: String,
    introduction_lesson: Option<CatalogExample>,
    place: Option<Place>,
    is_started: bool,
}

impl Next {
    /// Returns the bookmarked step, or else the first unfinished activity from the bookmark's week
    /// on, or else the first unfinished activity of all.
    fn find(class: Option<WeekSelection>, progress: &Progress) -> Option<Self> {
        let is_done = |activity| progress.is_done(activity);
        if let Some(bookmark) = Bookmark::load() {
            let place = bookmark.place();
            // A class's page never leads out of that class.
            if let Some(lesson) = bookmark.unfinished_lesson(&progress.lessons)
                && (class.is_none() || place.is_some_and(|place| place.class == class))
            {
                let introduction_lesson = place.is_none().then_some(lesson);
                let href = bookmark.fragment;
                return Some(Self { href, introduction_lesson, place, is_started: true });
            }
            if let Some(Place { week, .. }) = place
                && class.is_none_or(|class| class.contains(week))
                && let Some(place) = Place::start(week, class).resume(is_done)
            {
                return Some(Self::at(place, true));
            }
        }

        let lessons = &progress.lessons;
        if class.is_none()
            && let Some(lesson) = COURSE.next_lesson(&Vec::from_iter(lessons.names()))
        {
            return Some(Self {
                href: route_to_example(lesson).fragment(),
                introduction_lesson: Some(lesson),
                place: None,
                is_started: COURSE.examples().any(|lesson| lessons.contains(lesson.file.name)),
            });
        }

        let first = Place::first(class)?;
        let place = first.resume(is_done)?;
        Some(Self::at(place, class.is_none() || place.activity() != first.activity()))
    }

    fn at(place: Place, is_started: bool) -> Self {
        Self { href: place.fragment(), introduction_lesson: None, place: Some(place), is_started }
    }

    fn introduction_chapter(&self) -> Option<&'static Chapter> {
        COURSE.chapter_of(self.introduction_lesson?.id)
    }

    /// The title of the chapter, or of an activity outside the chapters.
    fn title(&self, language: Language) -> Option<String> {
        match self.introduction_chapter().or_else(|| self.place?.activity().chapter()) {
            Some(chapter) => Some(chapter.title.as_str(language).to_owned()),
            None => activity_title(self.place?, language),
        }
    }

    fn button(&self, language: Language) -> Html {
        html! {
            <a class="button is-primary is-huge" href={self.href.clone()}>
                { icon(Icon::Play) }
                if let Some(title) = self.title(language).filter(|_| self.is_started) {
                    { tr!(language, "Continue: {title}") }
                } else {
                    { tr!(language, "Start") }
                }
            </a>
        }
    }
}

fn class_header(next: Option<&Next>, language: Language) -> Html {
    html! {
        <section class="course-start wrap-row">
            <div>
                <h2>{ tr!(language, "Syllabus") }</h2>
                <p>
                    { tr!(
                        language,
                        "Each week ends with an exercise. Progress is saved in this browser.",
                    ) }
                </p>
            </div>
            { next.map(|next| next.button(language)) }
        </section>
    }
}

fn introduction(progress: &Progress, next: Option<&Next>, language: Language) -> Html {
    let introduction = &COURSE.introduction;
    let current = next.and_then(Next::introduction_chapter);

    // After the whole course, the button leads to the gallery.
    let start = if let Some(next) = next {
        next.button(language)
    } else {
        let href = Page::Browse.href();
        let label = tr!(language, "Explore the protocols");
        html! { <a class="button is-primary is-huge" {href}>{ label }</a> }
    };

    let title = text!("Start here: {title}", title = introduction.title);
    let chapters = &introduction.chapters;
    let count = chapters.iter().filter(|chapter| progress.has_finished(chapter)).count();
    let summary = text!("{count} of {total} chapters", total = chapters.len());

    let entries = Entry::introduction(progress, language).into_iter().zip(1..);
    let entries = entries.map(|(entry, number)| {
        let is_current = current.is_some_and(|chapter| entry.chapter_id == Some(chapter.id));
        entry.render(number, is_current.then(Html::default), language)
    });
    html! {
        <section class="course-start wrap-row">
            <div>
                <h2>{ title.render(language) }</h2>
                <p>{ introduction.summary.as_str(language) }</p>
            </div>
            <p class="course-progress">{ summary.render(language) }</p>
            { start }
            <ol class="course-track">{ for entries }</ol>
        </section>
    }
}
