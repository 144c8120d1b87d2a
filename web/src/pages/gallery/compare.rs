//! The gallery section for side-by-side comparisons.

use quorate_catalog::{CatalogExample, examples};
use quorate_core::Language;
use yew::{Html, html};

use super::card::card;
use crate::state::GalleryPage;
use crate::text::comparison as texts;
use crate::text::reference::TABLE_LINK;

/// Lists the examples that run two protocols with the same faults.
pub(super) fn compare(language: Language) -> Html {
    let examples = examples().filter(|example| example.group == CatalogExample::COMPARISON);
    html! {
        <section>
            <h3>{ texts::GALLERY.as_str(language) }</h3>
            <p>
                { texts::GALLERY_DESCRIPTION.as_str(language) }{ " " }
                <a href={GalleryPage::Table.fragment()}>{ TABLE_LINK.as_str(language) }</a>
            </p>
            <ul class="plain cards">{ for examples.map(|example| card(&example, language)) }</ul>
        </section>
    }
}
