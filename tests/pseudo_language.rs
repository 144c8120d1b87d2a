//! Adds a third language that consists only of a generated PO file.

use quorate_catalog::{PROTOCOLS, examples, templates};
use quorate_core::Language::{Chinese, English, Pseudo};
use quorate_core::{NodeId, PooledString, text, tr};
use quorate_i18n::po::{self, Translations};
use quorate_reference_html::{CONCEPTS, manual};

const HEADER: &str = r#"msgid ""
msgstr "Plural-Forms: nplurals=3; plural=n==1 ? 0 : n==2 ? 1 : 2;\n"

msgid "{count} owl"
msgid_plural "{count} owls"
msgstr[0] "singular {count}"
msgstr[1] "dual {count}"
msgstr[2] "plural {count}"

msgid "{node} hoots"
msgstr "hoots {node}"
"#;

/// Translates each message to its English text in brackets.
fn generate() -> String {
    let quote = |it: &str| it.replace('\\', r"\\").replace('"', "\\\"").replace('\n', r"\n");
    let source = std::fs::read_to_string(po::path(Chinese)).expect("the PO file should exist");
    let mut file = HEADER.to_owned();
    for message in po::parse(&source).expect("the PO file should be valid").messages() {
        let [context, id] = [message.msgctxt().unwrap_or_default(), message.msgid()].map(quote);
        file += &format!("msgctxt \"{context}\"\nmsgid \"{id}\"\n");
        match message.msgid_plural().map(quote) {
            Ok(plural) => {
                file += &format!("msgid_plural \"{plural}\"\nmsgstr[0] \"⟦{id}⟧\"\n");
                file += &format!("msgstr[1] \"⟦{plural}⟧\"\nmsgstr[2] \"⟦{plural}⟧\"\n");
            }
            Err(_) => file += &format!("msgstr \"⟦{id}⟧\"\n"),
        }
    }
    file
}

#[test]
fn a_po_file_translates_the_text_in_the_code() {
    // In the browser, a run may create a text before its translation has loaded.
    let earlier = PooledString::nested(text!("{node} hoots", node = NodeId::new(0)));
    assert_eq!(earlier.render(Pseudo), "A hoots");
    let translations = Translations::from_po(&generate()).expect("the file should be valid");
    assert!(Pseudo.add_catalog(translations.compile(|_| true).leak()));
    assert_eq!(earlier.render(Pseudo), "hoots A");

    let owls = [1, 2, 5].map(|count| tr!(Pseudo, "{count} owl" | "{count} owls"));
    assert_eq!(owls, ["singular 1", "dual 2", "plural 5"]);

    let languages = [English, Chinese, Pseudo];
    let mut texts = Vec::new();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        let phrases = [meta.title, meta.summary]
            .into_iter()
            .chain(meta.bugs.iter().map(|it| it.description))
            .chain(protocol.properties().iter().map(|it| it.statement))
            .chain(meta.parameters.iter().map(|it| it.label));
        texts.extend(phrases.map(|phrase| languages.map(|it| phrase.as_str(it))));
        let listing = quorate_pseudocode::pseudocode(meta).expect(meta.id);
        texts.extend(listing.lines().map(|line| languages.map(|it| line.text(it))));
    }
    // A contributor's new text is not in the PO file yet.
    texts.retain(|[english, chinese, _]| english != chinese);
    assert!(texts.len() > 1_000, "only {} texts are translated to Chinese", texts.len());
    for [english, _, pseudo] in texts {
        assert_eq!(pseudo, format!("⟦{english}⟧"));
    }
}

#[test]
fn teaching_material_falls_back_to_english() {
    for step in examples().flat_map(|it| &it.lesson().steps) {
        assert_eq!(step.text.as_str(Pseudo), step.text.as_str(English));
    }
    for template in templates() {
        assert_eq!(template.source(Pseudo), template.source(English));
    }
    for concept in CONCEPTS {
        assert_eq!(concept.definition.get(Pseudo), concept.definition.get(English));
    }
    for page in manual::pages() {
        assert!(page.sections(Pseudo).eq(page.sections(English)), "{}", page.name);
    }
}
