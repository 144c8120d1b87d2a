//! The home page: the static markup from `content/home.html`, and a live cluster.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod button_tests;
mod cluster;
mod live_cluster;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod markup_tests;

use quorate_catalog::{CatalogExample, examples_of};
use web_sys::Element;
use yew::{Html, MouseEvent, Properties, TargetCast, component, html, use_effect_with};

use crate::platform::browser::{self, HomeMarkup};
use crate::platform::needs::use_prefetch;
use crate::simulator::lesson::{Bookmark, completed_lessons};
use crate::state::{AppAction, HelpPage, use_app};
use live_cluster::LiveCluster;

#[derive(Properties, PartialEq)]
pub(crate) struct HomePageProps {
    /// True once the demo run has loaded. Until then, a placeholder is shown instead of the
    /// cluster.
    pub(crate) is_live: bool,
}

#[component]
pub(crate) fn HomePage(props: &HomePageProps) -> Html {
    let dispatcher = use_app().dispatcher();
    use_effect_with((), |()| browser::home_markup().iter().for_each(prepare));
    use_prefetch(examples_of(CatalogExample::COURSE).next());
    let onclick = move |event: MouseEvent| {
        if let Some(page) = event.target_dyn_into::<Element>().as_ref().and_then(help_page) {
            dispatcher.dispatch(AppAction::SetHelp(Some(page)));
        }
    };
    let Some(markup) = browser::home_markup() else { return Html::default() };
    let [intro, placeholder, sections, footer] =
        [markup.intro, markup.placeholder, markup.sections, markup.footer]
            .map(|element| Html::VRef(element.into()));
    html! {
        <div {onclick}>
            <main class="home-page">
                <div class="hero">
                    { intro }
                    if props.is_live {
                        <LiveCluster />
                    } else {
                        { placeholder }
                    }
                </div>
                { sections }
            </main>
            { footer }
        </div>
    }
}

/// Removes the SVG that was drawn in the placeholder while the app was loading, chooses the
/// course's button, and points the footer's license link to this build's license notices.
fn prepare(markup: &HomeMarkup) {
    choose_course_button(&markup.intro);
    if let Ok(Some(preview)) = markup.placeholder.query_selector(".stage > svg") {
        preview.remove();
    }
    if let Ok(Some(link)) = markup.footer.query_selector("[rel=license]") {
        // Changing an attribute with a valid name cannot fail.
        let _ = match browser::license_url() {
            Some(url) => link.set_attribute("href", &url),
            None => link.remove_attribute("href"),
        };
    }
}

/// Offers a reader who has begun the course to continue: at the bookmarked step, or else from the
/// outline, which knows the next activity.
fn choose_course_button(intro: &Element) {
    let find = |selector| intro.query_selector(selector).ok().flatten();
    let (Some(start), Some(resume)) = (find("[data-start]"), find("[data-continue]")) else {
        return;
    };
    let completed = completed_lessons();
    let bookmark = Bookmark::load();
    let mut lessons = examples_of(CatalogExample::COURSE);
    let has_begun = bookmark.is_some() || lessons.any(|it| completed.contains(it.file.name));
    let href = match &bookmark {
        Some(bookmark) if bookmark.unfinished_lesson(&completed).is_some() => &bookmark.fragment,
        _ => "#/learn",
    };

    // Changing an attribute with a valid name cannot fail.
    let _ = resume.set_attribute("href", href);
    let _ = resume.toggle_attribute_with_force("hidden", !has_begun);
    let _ = start.toggle_attribute_with_force("hidden", has_begun);
}

/// Returns the help page to open if `target` is inside a `data-help` button.
fn help_page(target: &Element) -> Option<HelpPage> {
    let name = target.closest("[data-help]").ok()??.get_attribute("data-help")?;
    let page = ["teaching", "command"].into_iter().find(|page| *page == name);
    Some(page.map_or(HelpPage::Contents, HelpPage::Manual))
}
