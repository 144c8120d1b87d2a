//! The gallery card for an example.

use quorate_catalog::CatalogExample;
use quorate_core::Language;
use yew::{Html, html};

use super::thumbnail::Thumbnail;
use crate::navigation::route_to_example;

/// A link with a thumbnail, a title and a summary.
pub(super) fn card(example: &CatalogExample, language: Language) -> Html {
    let definition = example.example;
    html! {
        <li key={definition.id}>
            <a class="card" href={route_to_example(*example).fragment()}>
                <Thumbnail script={definition.script} {language} />
                <strong>{ definition.title.as_str(language) }</strong>
                <span>{ definition.summary.as_str(language) }</span>
            </a>
        </li>
    }
}
