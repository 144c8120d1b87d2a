//! The gallery section for side-by-side comparisons.

use quorate_catalog::{CatalogExample, examples};
use quorate_core::{Language, tr};
use yew::{Html, html};

use super::card::card;

/// Lists the examples that run two protocols with the same faults.
pub(super) fn compare(language: Language) -> Html {
    let examples = examples().filter(|example| example.group == CatalogExample::COMPARISON);
    html! {
        <section>
            <p>{ tr!(language, "Two protocols run in lockstep with the same faults.") }</p>
            <ul class="cards">{ for examples.map(|example| card(&example, language)) }</ul>
        </section>
    }
}
