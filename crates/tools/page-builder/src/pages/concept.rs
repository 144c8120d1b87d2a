//! The page of each concept, and the list of concepts.

use eyre::Result;
use minijinja::{Value, context};
use quorate_catalog::{CatalogExample, example};
use quorate_core::{Language, phrase, tr};
use quorate_reference_html::html::paragraphs;
use quorate_reference_html::{CONCEPTS, Concept};

use super::{Page, link};
use crate::figure::Figures;

pub(super) fn pages(language: Language) -> Result<Vec<Page>> {
    let mut pages = CONCEPTS.iter().map(|it| page(it, language)).collect::<Result<Vec<_>>>()?;
    let group = context! { cards => Value::from_iter(pages.iter().map(Page::card)) };
    let texts = [
        phrase!("Concepts"),
        phrase!("The key concepts, each with a definition and runnable examples."),
    ];
    pages.push(Page::index(language, "concepts/index", texts, [group]));
    Ok(pages)
}

fn page(concept: &Concept, language: Language) -> Result<Page> {
    let runs = concept.runs.iter().map(|(route, caption)| {
        let thumbnail = match linked_step(route) {
            Some((lesson, index)) => Figures::new(lesson, language)?.thumbnail(index),
            None => None,
        };
        Ok(context! { thumbnail, ..link(&format!("/{route}"), caption.get(language)) })
    });
    let all = CONCEPTS.iter();
    let all = all.map(|it| link(&format!("#/gallery/concepts/{}", it.id), it.title.get(language)));
    Ok(Page {
        language,
        path: format!("concepts/{}", concept.id),
        template: "concept.html",
        title: concept.title.get(language).to_owned(),
        description: paragraphs(concept.definition.get(language)).concat(),
        content: context! {
            lead => concept.definition.get(language),
            explanation => concept.explanation.get(language),
            source => concept.source.get(language),
            runs_title => tr!(language, "See it in a run"),
            runs => runs.collect::<Result<Value>>()?,
            related => Value::from_iter(all),
        },
    })
}

/// Returns the lesson and the index of the step that a route opens.
fn linked_step(route: &str) -> Option<(CatalogExample, usize)> {
    let parameter = |name| route.split(['?', '&']).find_map(|it| it.strip_prefix(name));
    let number: usize = parameter("stop=")?.parse().ok()?;
    Some((example(parameter("preset=")?)?, number.checked_sub(1)?))
}
