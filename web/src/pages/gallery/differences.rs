//! The page *How they differ*: the comparison table, and then the side-by-side lessons.

use gloo::utils::document;
use quorate_core::tr;
use yew::{
    Html, NodeRef, Properties, component, hook, html, use_effect_with, use_mut_ref, use_node_ref,
};

use super::side_by_side::side_by_side_list;
use crate::platform::browser::{self, ScrollAlignment, scroll_into_view, use_is_in_view};
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::state::{Page, use_app};
use crate::widgets::loading_text;

const LESSONS_ID: &str = "side-by-side";

#[derive(Properties, PartialEq)]
pub(super) struct DifferencesProps {
    /// The part at which the page opens.
    pub(super) page: Page,
}

#[component]
pub(super) fn Differences(&DifferencesProps { page }: &DifferencesProps) -> Html {
    let language = use_app().language();
    use_effect_with(page, |page| {
        if *page == Page::SideBySide {
            scroll_to_lessons();
        }
    });

    // The table runs its protocols, so a link to the lessons loads it only if the reader goes up.
    let place = use_node_ref();
    let was_seen = use_was_seen(&place);
    let deferred = |part| html! { <Deferred {part} fallback={loading_text(language)} /> };
    let table = match page {
        // This is the same table, but it also moves the focus and the scroll position to itself.
        Page::Table => deferred(DeferredComponent::ReferencePage),
        _ if was_seen => deferred(DeferredComponent::ComparisonTable),
        // A screen reader can get here without scrolling.
        _ => html! { <a href={Page::Table.href()}>{ tr!(language, "Comparison table") }</a> },
    };
    html! {
        <>
            <div class="differences-table" ref={place}>{ table }</div>
            <section class="differences-lessons">
                <h2 id={LESSONS_ID} tabindex="-1">{ tr!(language, "Side by side") }</h2>
                { side_by_side_list(language) }
            </section>
        </>
    }
}

/// True once an element has been in the viewport.
#[hook]
fn use_was_seen(node: &NodeRef) -> bool {
    let is_in_view = use_is_in_view(node, false);
    let latch = use_mut_ref(|| false);
    let was_seen = is_in_view || *latch.borrow();
    latch.replace(was_seen);
    was_seen
}

fn scroll_to_lessons() {
    if let Some(heading) = document().get_element_by_id(LESSONS_ID) {
        browser::focus_element(&heading);
        scroll_into_view(&heading, ScrollAlignment::Top);
    }
}
