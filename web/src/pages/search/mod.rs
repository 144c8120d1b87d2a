//! The search page.

mod field;

use std::rc::Rc;

use quorate_catalog::TextFile;
use quorate_core::{Language, Text, text, tr};
use quorate_search::{Hit, Index, Results, SearchError, index_file};
use yew::{Html, component, hook, html, use_effect_with, use_memo, use_mut_ref};

use crate::pages::gallery::byline;
use crate::platform::browser;
use crate::platform::needs::{Needs, use_needs};
use crate::state::{Page, use_app};
pub(crate) use field::{HEADER_SEARCH, search_field};

/// The element ID of the field that replaces the header's in a narrow window.
const PAGE_SEARCH: &str = "gallery-search";

/// Shows the results for the query in the URL.
#[component]
pub(crate) fn SearchPage() -> Html {
    let app = use_app();
    let language = app.language();
    let query = field::query(&app).unwrap_or_default();
    let is_blank = query.trim().is_empty();
    use_effect_with((), move |()| {
        if is_blank {
            browser::focus(PAGE_SEARCH);
            browser::focus(HEADER_SEARCH);
        }
    });
    // The component that sets the other pages' titles may load much later.
    use_effect_with(language, |language| browser::set_title(tr!(*language, "Search")));

    // Each render answers the current query, so it does not matter in which order files arrive.
    let index = use_index(language);
    let results = match &*index {
        Ok(index) => index.search(&query, &TextFile::get),
        Err(error) => Err(error.clone()),
    };
    let missing_files = match &results {
        Err(SearchError::Missing(files)) => Some(Needs::texts(files.iter().copied())),
        _ => None,
    };
    let has_files = use_needs(missing_files);

    // The previous results stay until the next ones are complete.
    let shown_list = use_mut_ref(|| None);
    if has_files || is_blank {
        let hits = results.as_ref().map_or_default(|results| &*results.hits);
        shown_list.replace(result_list(hits, language));
    }
    let list = shown_list.borrow().clone();

    let unknown = results.as_ref().map_or_default(|results| &*results.unknown_words);
    let words = unknown.join(tr!(language, ", "));
    html! {
        <main class="gallery" id="gallery">
            <div class="search-page stack">
                <h2>{ tr!(language, "Search") }</h2>
                { search_field(PAGE_SEARCH, &app) }
                <p role="status">
                    if !unknown.is_empty() {
                        <strong>{ tr!(language, "Nothing matches “{words}”.") }</strong>{ " " }
                    }
                    <span class="faint">{ status(&results, is_blank).render(language) }</span>
                </p>
                if let Some(list) = list {
                    { list }
                } else {
                    <a href={Page::Syllabus.href()}>
                        { tr!(language, "Browse by lecture topic") }
                    </a>
                }
            </div>
        </main>
    }
}

/// Reads the index once its file has arrived.
#[hook]
fn use_index(language: Language) -> Rc<Result<Index<'static>, SearchError>> {
    let file = index_file(language);
    // The development build has no prepared files, but it embeds all of their sources.
    #[cfg(not(feature = "split"))]
    if file.get().is_none() {
        for (prepared_file, text) in quorate_search::prepare(language) {
            prepared_file.set(text);
        }
    }
    use_memo((language, file.get().is_some()), |_| match file.get() {
        Some(text) => Index::read(text, language).ok_or(SearchError::Corrupt),
        None => Err(SearchError::Missing(vec![file])),
    })
}

/// Describes the current query's results, and never the previous ones that may still be listed.
fn status(results: &Result<Results<'_>, SearchError>, is_blank: bool) -> Text {
    let results = match results {
        _ if is_blank => return text!("Try “split brain”, “livelock” or “Figure 8”."),
        // `boot.js` reports a download that keeps failing.
        Err(SearchError::Missing(_)) => return text!("Loading…"),
        Err(SearchError::Corrupt) => return text!("The search index is corrupt."),
        Ok(results) => results,
    };
    let count = results.hits.len();
    match (count, results.unknown_words.is_empty()) {
        (0, true) => text!("No results. Try fewer words."),
        (0, false) => text!("Check the spelling, or try other words."),
        (_, true) => text!("{count} result" | "{count} results"),
        (_, false) => {
            text!("{count} result for the other words" | "{count} results for the other words")
        }
    }
}

fn result_list(hits: &[Hit<'_>], language: Language) -> Option<Html> {
    if hits.is_empty() {
        return None;
    }
    let rows = hits.iter().map(|hit| row(*hit, language));
    Some(html! { <ul class="result-list surface">{ for rows }</ul> })
}

fn row(hit: Hit<'_>, language: Language) -> Html {
    html! {
        <li>
            <a href={hit.link()}>
                <strong>{ hit.page.title }</strong>{ " " }
                <span class="faint">{ hit.page.context }</span>
                { hit.incident().map(|it| byline(it, language)) }
                <span>{ hit.excerpt }</span>
                if let Some((number, title)) = hit.step {
                    <small>
                        { tr!(language, "Step {number}: {title}") }
                    </small>
                }
            </a>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{EditorPage, GalleryPage, Route};

    #[test]
    fn every_result_links_to_a_page_of_the_app() {
        let language = Language::English;
        let files = quorate_search::prepare(language);
        let (_, text) =
            files.iter().find(|(file, _)| *file == index_file(language)).expect("a file");
        for page in Index::read(text, language).expect("the index should be valid").pages() {
            let route = Route::parse(page.link, "");
            assert_eq!(route.fragment(), page.link);
            match route.page() {
                Some(page) if page.is_in_gallery() => {
                    assert!(GalleryPage::from_route(&route).is_some(), "{route:?}");
                }
                Some(Page::Editor | Page::Labs) => {
                    assert!(EditorPage::from_route(&route).is_some(), "{route:?}");
                }
                _ => {}
            }
        }
    }
}
