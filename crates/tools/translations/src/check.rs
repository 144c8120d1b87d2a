//! Compares a PO file with the source's strings.

use std::collections::{BTreeMap, BTreeSet};

use polib::catalog::Catalog;

use crate::sources::{Messages, Source};
use crate::update::forms;

/// Lists the faulty entries. For a language that `must_be_complete`, these include missing, fuzzy
/// and unused entries.
pub(crate) fn problems(
    catalog: &Catalog,
    messages: &Messages,
    must_be_complete: bool,
) -> Vec<String> {
    let entries: BTreeMap<_, _> = catalog.messages().map(|it| (Source::of(it), it)).collect();
    let problem = |source: &Source| {
        let unfinished = match entries.get(source) {
            _ if !messages.contains_key(source) => "unused",
            Some(entry) if entry.is_fuzzy() => "fuzzy",
            Some(entry) if entry.is_translated() => {
                let forms = forms(*entry);
                if entry.is_plural() && forms.len() != catalog.metadata.plural_rules.nplurals {
                    return Some("wrong number of plural forms");
                }
                let differ = source.is_template() && !placeholders_match(source, &forms);
                return differ.then_some("placeholders differ");
            }
            _ => "untranslated",
        };
        must_be_complete.then_some(unfinished)
    };
    let sources: BTreeSet<&Source> = messages.keys().chain(entries.keys()).collect();
    let describe = |source: &Source| {
        let context = source.context.as_ref().map_or_default(|it| format!(" as {it}"));
        Some(format!("{}: {:?}{context}", problem(source)?, source.english))
    };
    sources.into_iter().filter_map(describe).collect()
}

/// Any plural form may show the count, and all but the last may spell it out, as in "one key".
fn placeholders_match(source: &Source, forms: &[String]) -> bool {
    let expected = placeholders(source.plural.as_ref().unwrap_or(&source.english));
    (1..).zip(forms).all(|(number, form)| {
        let is_count_optional =
            source.plural.is_some() && (number < forms.len() || !expected.contains("{count}"));
        let found = placeholders(form);
        found.symmetric_difference(&expected).all(|it| is_count_optional && *it == "{count}")
    })
}

/// Returns the placeholders with their braces, and any unmatched brace.
fn placeholders(mut text: &str) -> BTreeSet<&str> {
    let mut found = BTreeSet::new();
    while let Some(start) = text.find(['{', '}']) {
        text = &text[start..];
        if text.starts_with("{{") || text.starts_with("}}") {
            text = &text[2..];
        } else {
            let (placeholder, rest) = text.split_at(text.find('}').unwrap_or(0) + 1);
            found.insert(placeholder);
            text = rest;
        }
    }
    found
}
