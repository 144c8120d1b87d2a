//! A week's row in the outline, which expands to show what the week plays.

use quorate_catalog::{Activity, ActivityKind, Place, Week, example, full_title};
use quorate_core::{Language, Text, text, tr};
use yew::{Callback, Event, Html, UseStateHandle, classes, html};

use super::chapter_list::Entry;
use super::progress::Progress;
use crate::state::GalleryPage;
use crate::widgets::{Icon, icon};

pub(super) struct WeekRow<'a> {
    /// The week's first activity.
    pub(super) start: Place,
    /// The number of the expanded week.
    pub(super) open_week: &'a UseStateHandle<Option<usize>>,
    pub(super) progress: &'a Progress,
    /// `None` for a student.
    pub(super) teaching: Option<TeachingControls>,
}

pub(super) struct TeachingControls {
    pub(super) is_selected: bool,
    pub(super) onchange: Callback<Event>,
    /// The buttons in the expanded week.
    pub(super) buttons: Html,
}

/// A week's exercise or lab.
struct Practice {
    href: String,
    title: Text,
    symbol: Icon,
}

/// What a week plays.
struct Contents {
    lessons: Vec<Entry>,
    exercise: Option<Practice>,
    lab: Option<Practice>,
}

pub(super) fn column_titles(
    checkbox: Html,
    title: &Text,
    lessons: &str,
    language: Language,
) -> Html {
    html! {
        <div class="week-row is-header">
            { checkbox }
            <h3>{ title.render(language) }</h3>
            <span class="week-dots">{ lessons }</span>
            <span>{ tr!(language, "Ends with") }</span>
        </div>
    }
}

impl WeekRow<'_> {
    pub(super) fn render(self, language: Language) -> Html {
        let week = self.start.week;
        let contents = self.contents(language);
        let is_open = **self.open_week == Some(week.number);
        let is_omitted = self.teaching.as_ref().is_some_and(|teaching| !teaching.is_selected);
        let class = classes!(is_open.then_some("is-open"), is_omitted.then_some("is-omitted"));
        html! {
            <li key={week.number} {class}>
                { self.summary(&contents, is_open, language) }
                if is_open {
                    <div class="week-details wrap-row">
                        { self.cards(&contents, language) }
                        { concepts(week, language) }
                        { rules(week, language) }
                        { self.optional_practice(language) }
                        { self.see_also(language) }
                        { self.teaching.as_ref().map(|teaching| teaching.buttons.clone()) }
                    </div>
                }
            </li>
        }
    }

    fn contents(&self, language: Language) -> Contents {
        let week = self.start.week;
        let mut lessons = Entry::week(self.start, self.progress, language);
        lessons.retain(|entry| entry.symbol.is_none());
        let exercise = week
            .exercise()
            .and_then(|exercise| self.practice(ActivityKind::Exercise, exercise.title.text()));
        let lab = week.lab.as_ref().and_then(|lab| {
            self.practice(ActivityKind::LabStep, text!("Lab: {title}", title = lab.title))
        });
        Contents { lessons, exercise, lab }
    }

    /// Renders the line that is always visible. A teacher gets a checkbox, and the number of
    /// lessons in place of the progress.
    fn summary(&self, contents: &Contents, is_open: bool, language: Language) -> Html {
        let week = self.start.week;
        let title = week.title.as_str(language);
        let open_after_click = if is_open { None } else { Some(week.number) };
        let onclick = self.open_week.setter().to_callback().reform(move |_| open_after_click);
        html! {
            <div class="week-row">
                if let Some(teaching) = &self.teaching {
                    <input type="checkbox" checked={teaching.is_selected} aria-label={title}
                        onchange={teaching.onchange.clone()} />
                }
                <button type="button" class="week-title" {onclick}
                    aria-expanded={is_open.to_string()}>
                    <span class="meta">{ self.start.week_label().render(language) }</span>
                    <b>{ title }</b>
                    { icon(if is_open { Icon::ChevronUp } else { Icon::ChevronDown }) }
                </button>
                <span>{ week.question().as_str(language) }</span>
                if self.teaching.is_some() {
                    <span class="week-dots">{ contents.lessons.len() }</span>
                } else {
                    { dots(&contents.lessons, language) }
                }
                for practice in contents.exercise.iter().chain(&contents.lab) {
                    <a href={practice.href.clone()}>
                        { icon(practice.symbol) }{ practice.title.render(language) }
                    </a>
                }
            </div>
        }
    }

    /// Links to the first unfinished activity of a kind, or to the first if all are finished.
    fn practice(&self, kind: ActivityKind, title: Text) -> Option<Practice> {
        let activities = self.start.week.activities.iter().filter(|it| it.kind == kind);
        self.first_unfinished(&Vec::from_iter(activities.copied()), title)
    }

    fn first_unfinished(&self, activities: &[Activity], title: Text) -> Option<Practice> {
        let unfinished = activities.iter().find(|it| !self.progress.is_done(**it));
        let activity = *unfinished.or(activities.first())?;
        let symbol = match activity.kind {
            _ if unfinished.is_none() => Icon::Check,
            ActivityKind::LabStep => Icon::Terminal,
            _ => Icon::Flag,
        };
        Some(Practice { href: self.start.fragment_of(activity), title, symbol })
    }

    fn cards(&self, contents: &Contents, language: Language) -> Html {
        let Contents { lessons, exercise, lab } = contents;
        let card = |href: &str, symbol: Html, kind: &str, title: &str| {
            html! {
                <li>
                    <a href={href.to_owned()}><small>{ symbol }{ kind }</small><b>{ title }</b></a>
                </li>
            }
        };
        let lessons = lessons.iter().enumerate().map(|(index, it)| {
            let kind = match (it.chapter_id, index) {
                (Some(_), 0) => tr!(language, "Opening chapter"),
                (Some(_), _) => tr!(language, "Chapter"),
                (None, _) => tr!(language, "Lesson"),
            };
            let state = it.is_complete.then(|| tr!(language, "completed"));
            let symbol = html! { <>{ dot(it) }<span class="visually-hidden">{ state }</span></> };
            card(&it.href, symbol, kind, it.title)
        });
        let exercise = exercise.as_ref().map(|it| {
            card(&it.href, icon(it.symbol), tr!(language, "Exercise"), &it.title.render(language))
        });
        let lab = lab.as_ref().zip(self.start.week.lab.as_ref()).map(|(it, lab)| {
            let steps = text!("{count} step" | "{count} steps", count = lab.steps.len());
            let title =
                [lab.title.as_str(language), &steps.render(language)].join(tr!(language, ", "));
            card(&it.href, icon(it.symbol), tr!(language, "Lab"), &title)
        });
        html! { <ol class="week-cards wrap-row">{ for lessons }{ exercise }{ lab }</ol> }
    }

    fn optional_practice(&self, language: Language) -> Html {
        let items = self.start.week.practice().into_iter();
        let items =
            Vec::from_iter(items.filter_map(|it| self.first_unfinished(&it.activities, it.title)));
        html! {
            if !items.is_empty() {
                <p class="week-practice wrap-row">
                    <span class="meta">{ tr!(language, "Optional practice") }</span>
                    for it in items {
                        <a class="flex-row" href={it.href}>
                            { icon(it.symbol) }{ it.title.render(language) }
                        </a>
                    }
                </p>
            }
        }
    }

    fn see_also(&self, language: Language) -> Html {
        let names = self.start.week.more_names();
        let href = |name| self.start.fragment_of(Activity { kind: ActivityKind::Lesson, name });
        html! {
            if !names.is_empty() {
                <details class="week-more">
                    <summary>{ tr!(language, "See also") }</summary>
                    for it in names.iter().filter_map(|name| example(name)) {
                        <a href={href(it.file.name)}>{ full_title(it, language) }</a>
                    }
                </details>
            }
        }
    }
}

fn concepts(week: &Week, language: Language) -> Html {
    html! {
        <p class="week-practice wrap-row">
            <span class="meta">{ tr!(language, "Concepts") }</span>
            for (id, title) in week.concepts() {
                <a href={GalleryPage::Concept(id).fragment()}>{ title.as_str(language) }</a>
            }
        </p>
    }
}

/// Links to each protocol's pseudocode or, for a topic, its source code.
fn rules(week: &Week, language: Language) -> Html {
    let protocols = week.protocols();
    let href = |protocol| GalleryPage::Section { protocol, section: "pseudocode" }.fragment();
    html! {
        if !protocols.is_empty() {
            <p class="week-practice wrap-row">
                <span class="meta">{ tr!(language, "Rules on one page") }</span>
                for protocol in protocols {
                    <a href={href(protocol.id)}>{ protocol.title().as_str(language) }</a>
                }
            </p>
        }
    }
}

fn dot(entry: &Entry) -> Html {
    html! { <i class={classes!("week-dot", entry.is_complete.then_some("is-complete"))} /> }
}

fn dots(lessons: &[Entry], language: Language) -> Html {
    let done = lessons.iter().filter(|it| it.is_complete).count();
    let label = text!("{done} of {all} done", all = lessons.len()).render(language);
    html! {
        <span class="week-dots" role="img" aria-label={label}>{ for lessons.iter().map(dot) }</span>
    }
}
