//! The pages of the manual, and their list.

use minijinja::{Value, context};
use quorate_core::{Language, phrase};
use quorate_reference_html::html::paragraphs;
use quorate_reference_html::manual::{self, IMAGE_DIRECTORY, ManualPage};

use super::Page;
use crate::links;

pub(super) fn pages(language: Language) -> Vec<Page> {
    let mut pages: Vec<Page> =
        manual::pages().into_iter().map(|it| page(it, it.language(language))).collect();
    // The list links to the English version of an untranslated page.
    let group = context! { cards => Value::from_iter(pages.iter().map(Page::card)) };
    pages.retain(|page| page.language == language);
    pages.push(Page::index(
        language,
        "manual",
        [
            phrase!("Manual"),
            phrase!(
                "How to teach with Quorate, write scenarios and protocols, use the CLI and host \
                 the site."
            ),
        ],
        [group],
    ));
    pages
}

fn page(page: &ManualPage, language: Language) -> Page {
    let sections = Vec::from_iter(page.sections(language));
    let introduction = sections.iter().flat_map(|it| paragraphs(it.html)).next();
    let contents = sections.iter().filter(|it| it.level == 2);
    let contents = contents.map(|it| context! { id => it.id, title => it.title });
    let root = links::root(&links::file(language, &path(page.name)));
    let images_url = format!("{root}{IMAGE_DIRECTORY}");
    let html = page.html(language, "", Some(&images_url), |link| {
        format!("/{}{}", links::file(link.language, &path(link.name)), link.fragment)
    });
    // Markdown makes the empty corner of a table a heading, which screen readers would announce.
    let html = html.replace("<th></th>", "<td></td>");
    Page {
        language,
        path: path(page.name),
        template: "manual.html",
        title: page.title(language).to_owned(),
        description: introduction.unwrap_or_default(),
        content: context! { html, contents => Value::from_iter(contents) },
    }
}

fn path(name: &str) -> String {
    format!("manual/{name}")
}
