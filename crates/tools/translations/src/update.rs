//! Merges the source's strings into a PO file.
//!
//! The entries are sorted by their English text and have no file references, so that moving code
//! does not change the file and branches rarely conflict.

use std::collections::BTreeMap;
use std::io::BufWriter;

use polib::catalog::Catalog;
use polib::message::{Message, MessageFlags, MessageView};

use crate::Result;
use crate::sources::{Messages, Source};

/// A new string that is at least this similar to a removed one is taken to be its rewording.
const SIMILARITY_MIN: f64 = 0.6;
/// Makes PO editors highlight and check `{name}` placeholders.
const FORMAT_FLAG: &str = "python-brace-format";

/// Returns the file for a new language, with the plural rule of English.
pub(crate) fn header(tag: &str) -> String {
    format!(
        r#"msgid ""
msgstr ""
"Project-Id-Version: Quorate\n"
"MIME-Version: 1.0\n"
"Content-Type: text/plain; charset=UTF-8\n"
"Content-Transfer-Encoding: 8bit\n"
"Language: {}\n"
"Plural-Forms: nplurals=2; plural=(n != 1);\n"
"#,
        tag.replace('-', "_")
    )
}

/// Adds new strings and removes unused ones. A reworded string keeps its translation, marked as
/// fuzzy.
pub(crate) fn update(mut old: Catalog, messages: &Messages) -> Catalog {
    let mut new = Catalog::new(std::mem::take(&mut old.metadata));
    new.preheader = std::mem::take(&mut old.preheader);
    let (kept, removed): (BTreeMap<_, _>, _) = old
        .messages()
        .map(|entry| (Source::of(entry), entry))
        .partition(|(source, _)| messages.contains_key(source));
    for (source, components) in messages {
        let previous = kept.get(source).copied().or_else(|| most_similar(source, &removed));
        let mut flags = MessageFlags::new();
        if previous.is_some_and(|it| it.is_fuzzy() || !kept.contains_key(source)) {
            flags.add_flag("fuzzy");
        }
        if source.is_template() && source.plural.as_ref().unwrap_or(&source.english).contains('{') {
            flags.add_flag(FORMAT_FLAG);
        }
        let mut forms = previous.map_or_default(forms);
        let mut entry;
        if let Some(plural) = &source.plural {
            forms.resize(new.metadata.plural_rules.nplurals, String::new());
            entry = Message::build_plural();
            entry.with_msgid_plural(plural.clone()).with_msgstr_plural(forms);
        } else {
            entry = Message::build_singular();
            entry.with_msgstr(forms.pop().unwrap_or_default());
        }
        if let Some(context) = &source.context {
            entry.with_msgctxt(context.clone());
        }
        entry
            .with_msgid(source.english.clone())
            .with_flags(flags)
            .with_translator_comments(previous.map_or("", MessageView::translator_comments).into())
            .with_extracted_comments(Vec::from_iter(components.iter().cloned()).join(", "));
        new.append_or_update(entry.done());
    }
    new
}

fn most_similar<'a>(
    source: &Source,
    removed: &BTreeMap<Source, &'a dyn MessageView>,
) -> Option<&'a dyn MessageView> {
    removed
        .values()
        .map(|entry| (strsim::sorensen_dice(entry.msgid(), &source.english), *entry))
        .filter(|(similarity, entry)| *similarity >= SIMILARITY_MIN && entry.is_translated())
        .max_by(|a, b| a.0.total_cmp(&b.0))
        .map(|(_, entry)| entry)
}

/// Returns the translation, or its plural forms.
pub(crate) fn forms(entry: &dyn MessageView) -> Vec<String> {
    let singular = |_| vec![entry.msgstr().unwrap_or_default().to_owned()];
    entry.msgstr_plural().cloned().unwrap_or_else(singular)
}

pub(crate) fn serialize(catalog: &Catalog) -> Result<String> {
    let mut writer = BufWriter::new(Vec::new());
    polib::po_file::write(catalog, &mut writer)?;
    Ok(String::from_utf8(writer.into_inner()?)?.trim_end().to_owned() + "\n")
}
