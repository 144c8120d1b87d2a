//! The gallery card for an example.

use quorate_catalog::CatalogExample;
use quorate_core::Language;
use yew::{Html, html};

use super::thumbnail::Thumbnail;
use crate::navigation::route_to_example;

/// A link with a thumbnail, a title and a summary.
pub(super) fn card(example: &CatalogExample, language: Language) -> Html {
    html! {
        <li key={example.id}>
            <a class="card flex-column surface" href={route_to_example(*example).fragment()}>
                <Thumbnail example={*example} {language} />
                <strong>{ example.title().as_str(language) }</strong>
                <span>{ example.summary().as_str(language) }</span>
            </a>
        </li>
    }
}
