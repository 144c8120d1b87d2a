//! The page of common questions and misconceptions.

use quorate_core::{Language, tr};
use quorate_reference_html::faq;
use yew::{Html, html};

use super::markup;
use super::protocol::{PageSection, columns};
use crate::pages::gallery::HEADING_ID;
use crate::state::GalleryPage;

/// The URL fragment of an entry, or of the family whose first protocol has this ID.
pub(in crate::pages::gallery) fn faq_link(id: &str) -> String {
    GalleryPage::Faq.route_with("section", id).fragment()
}

pub(super) fn faq_page(language: Language) -> Html {
    let sections = faq::by_family(language).map(|(family, html)| PageSection {
        id: family.protocols[0],
        title: family.title.as_str(language),
        is_nested: false,
        content: markup(html),
    });
    html! {
        <article class="reference" key="faq">
            <h2 class="visually-hidden" id={HEADING_ID} tabindex="-1">
                { tr!(language, "Common questions") }
            </h2>
            <p class="reference-lead">{ faq::LEAD.as_str(language) }</p>
            { columns(sections.collect(), &faq_link, language) }
        </article>
    }
}
