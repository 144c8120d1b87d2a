//! The gallery's landing page: the search field, the categories and the selected category's
//! examples.

use quorate_catalog::{exercises, incidents};
use quorate_core::{Language, Phrase};
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, MouseEvent, TargetCast, component, html, use_state_eq};

use super::compare::compare;
use super::exercise_list::ExerciseList;
use super::incident::incident_list;
use super::learn::Learn;
use super::lectures::lectures;
use super::rules::{all_bugs, bug_count};
use super::search::{SEARCH_FIELD, results, use_search_focus};
use crate::navigation::replace;
use crate::simulator::sharing::OpenForm;
use crate::state::{Category, GalleryPage, use_app};
use crate::text::{exercise, experiment, gallery as texts};
use crate::widgets::experiment_links;
use crate::widgets::{Icon, icon};

/// Shows the examples in the selected category, or the search results.
#[component]
pub(super) fn Overview() -> Html {
    let app = use_app();
    let language = app.language();
    let query = use_state_eq(String::new);
    use_search_focus(&app);
    let category = match GalleryPage::from_route(&app.route) {
        Some(GalleryPage::Category(category)) => category,
        Some(GalleryPage::Rule { .. }) => Category::InjectBug,
        _ => Category::Learn,
    };
    let oninput = query.setter().to_callback().reform(|event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default()
    });
    let on_select = {
        let (app, query) = (app.clone(), query.setter());
        Callback::from(move |category| {
            query.set(String::new());
            replace(GalleryPage::Category(category).route(), &app.dispatcher());
        })
    };
    let category = query.trim().is_empty().then_some(category);
    let content = match category {
        None => results(query.trim(), language),
        Some(Category::Learn) => html! { <Learn /> },
        Some(Category::Lecture) => lectures(language),
        Some(Category::Incidents) => incident_list(language),
        Some(Category::Compare) => compare(language),
        Some(Category::InjectBug) => all_bugs(&app),
        Some(Category::Exercises) => html! { <ExerciseList /> },
    };
    html! {
        <>
            <header class="gallery-head is-examples">
                <h2>{ texts::TITLE.as_str(language) }</h2>
                <input type="search" id={SEARCH_FIELD} value={(*query).clone()} {oninput}
                    aria-label={texts::SEARCH.as_str(language)}
                    placeholder={texts::SEARCH_HINT.as_str(language)} />
            </header>
            <div class="category-list" role="group" aria-label={texts::CATEGORIES.as_str(language)}>
                { for Category::ALL.map(|it| button(it, category == Some(it), &on_select,
                    language)) }
            </div>
            { content }
            <footer class="gallery-foot">
                <h3>{ experiment::TITLE.as_str(language) }</h3>
                { experiment_links(language, None) }
                <details class="fold gallery-open">
                    <summary>{ texts::OPEN.as_str(language) }</summary>
                    <OpenForm />
                </details>
            </footer>
        </>
    }
}

/// The label of a category.
pub(super) const fn name(category: Category) -> &'static Phrase<0> {
    match category {
        Category::Learn => &texts::LEARN,
        Category::Lecture => &texts::LECTURE,
        Category::Incidents => &texts::INCIDENTS,
        Category::Compare => &texts::COMPARE,
        Category::InjectBug => &texts::INJECT_BUG,
        Category::Exercises => &exercise::EXERCISES,
    }
}

fn button(
    category: Category,
    is_selected: bool,
    on_select: &Callback<Category>,
    language: Language,
) -> Html {
    let (symbol, description) = match category {
        Category::Learn => (Icon::Compass, texts::LEARN_DESCRIPTION.text()),
        Category::Lecture => (Icon::Screen, texts::LECTURE_DESCRIPTION.text()),
        Category::Incidents => {
            (Icon::Warning, texts::INCIDENTS_DESCRIPTION.with([incidents().count().into()]))
        }
        Category::Exercises => {
            (Icon::Flag, exercise::EXERCISE_COUNT.with([exercises().count().into()]))
        }
        Category::Compare => (Icon::Partition, texts::COMPARE_DESCRIPTION.text()),
        Category::InjectBug => {
            (Icon::Fault, texts::INJECT_BUG_DESCRIPTION.with([bug_count().into()]))
        }
    };
    html! {
        <button type="button" class="category-button" aria-pressed={is_selected.to_string()}
            onclick={on_select.reform(move |_: MouseEvent| category)}>
            { icon(symbol) }
            <strong>{ name(category).as_str(language) }</strong>
            <span>{ description.render(language) }</span>
        </button>
    }
}
