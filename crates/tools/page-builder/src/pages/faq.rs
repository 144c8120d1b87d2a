//! The common questions and misconceptions.

use minijinja::{Value, context};
use quorate_core::{Language, phrase};
use quorate_reference_html::faq;

use super::Page;

pub(super) fn page(language: Language) -> Page {
    let families = faq::by_family().map(|(family, entries)| {
        let html = faq::list(entries, language);
        context! { id => family.anchor, title => family.title.as_str(language), html }
    });
    Page {
        template: "faq.html",
        content: context! { contents => Value::from_iter(families) },
        ..Page::index(language, "faq", [phrase!("Common questions"), faq::LEAD], [])
    }
}
