//! The reference texts, which the build script renders from Markdown.

use quorate_core::Language;
use yew::{AttrValue, Html};

/// The reference text of each protocol, from `content/reference`.
pub(super) static REFERENCES: &[Reference] = include!(concat!(env!("OUT_DIR"), "/references.rs"));
/// All concepts, in reading order.
pub(super) static CONCEPTS: &[Concept] = include!(concat!(env!("OUT_DIR"), "/concepts.rs"));

/// A string in each language, in the order of [`Language::ALL`].
#[derive(Clone, Copy)]
pub(super) struct LocalizedText([&'static str; 2]);

impl LocalizedText {
    pub(super) const fn get(self, language: Language) -> &'static str {
        self.0[language as usize]
    }

    /// Renders the string as unescaped HTML. This is safe because the string comes from the
    /// repository, never from the user.
    pub(super) fn html(self, language: Language) -> Html {
        Html::from_html_unchecked(AttrValue::Static(self.get(language)))
    }
}

/// A protocol's reference text.
pub(super) struct Reference {
    pub(super) protocol: &'static str,
    /// The ID of the example that shows the normal case.
    pub(super) example: &'static str,
    /// The time range shown in the normal-case diagram, in milliseconds.
    pub(super) window_ms: (u64, u64),
    pub(super) sections: &'static [Section],
}

impl Reference {
    pub(super) fn find(protocol: &str) -> Option<&'static Self> {
        REFERENCES.iter().find(|reference| reference.protocol == protocol)
    }
}

/// A section of a protocol's reference text.
pub(super) struct Section {
    /// The ID used in URLs, derived from the English title.
    pub(super) id: &'static str,
    /// True for a subsection.
    pub(super) is_nested: bool,
    pub(super) title: LocalizedText,
    pub(super) html: LocalizedText,
    /// The HTML that follows the normal-case diagram, or `None` if this section has no diagram.
    pub(super) after_diagram: Option<LocalizedText>,
}

/// The reference entry for a concept. The definition, explanation and source are HTML.
pub(super) struct Concept {
    pub(super) id: &'static str,
    pub(super) title: LocalizedText,
    pub(super) definition: LocalizedText,
    pub(super) explanation: LocalizedText,
    /// The link and caption of each run that demonstrates the concept.
    pub(super) runs: &'static [(&'static str, LocalizedText)],
    pub(super) source: LocalizedText,
}

/// The plain text of each paragraph, list item and table row in rendered Markdown.
pub(super) fn paragraphs(html: &str) -> Vec<String> {
    let mut paragraphs = Vec::new();
    let mut text = String::new();
    for segment in html.split('<').skip(1) {
        let (tag, content) = segment.split_once('>').unwrap_or_default();
        match tag {
            "/p" | "/li" | "/tr" => paragraphs.push(unescape(std::mem::take(&mut text).trim())),
            _ if tag.starts_with("td") && !text.trim().is_empty() => text += " · ",
            _ => {}
        }
        // Skip column headings, which are not useful as search results.
        if tag != "th" {
            text += content;
        }
    }
    paragraphs.retain(|text| !text.is_empty());
    paragraphs
}

/// Decodes the HTML entities that the Markdown renderer produces.
pub(super) fn unescape(html: &str) -> String {
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
    entities.iter().fold(html.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
}
