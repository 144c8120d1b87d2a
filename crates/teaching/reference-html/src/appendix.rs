//! The sections at the end of a protocol's page, which are generated from its metadata.

use quorate_catalog::{CatalogExample, InputHelp, TABLE_COLUMNS, examples_of};
use quorate_core::{AnyProtocol, Language, Meta, Phrase, phrase, tr};
use quorate_scenario::{parameter_value, readable_script};

use crate::html::escape;
use crate::{FAQ, faq};

/// The ID of the section that lists a protocol's incidents.
pub const INCIDENTS_SECTION: &str = "incidents";

/// A section, whose ID is part of its URL.
pub struct Appendix {
    /// The ID used in URLs.
    pub id: &'static str,
    /// The title, as plain text.
    pub title: &'static str,
    /// What the section shows.
    pub content: Content,
}

/// The body of an [`Appendix`]. Each front end renders the interactive ones itself.
pub enum Content {
    /// A list that is the same in the web app and on the plain page.
    Html(String),
    /// The protocol's lessons.
    Lessons,
    /// The protocol's properties and injectable bugs.
    Properties,
}

/// The sections that are not empty, in reading order.
pub fn all(protocol: &'static dyn AnyProtocol, language: Language) -> Vec<Appendix> {
    let meta = protocol.meta();
    let html = |list: Option<String>| list.map(Content::Html);
    let all: [(_, &Phrase<0>, _); 9] = [
        ("misconceptions", phrase!("Common misconceptions"), html(misconceptions(meta, language))),
        ("questions", phrase!("Common questions"), html(questions(meta, language))),
        ("lessons", phrase!("Lessons"), Some(Content::Lessons)),
        ("comparisons", phrase!("Compare protocols"), html(comparisons(meta, language))),
        ("bugs", phrase!("Properties and injectable bugs"), Some(Content::Properties)),
        (INCIDENTS_SECTION, phrase!("Real-world incidents"), html(incidents(meta, language))),
        ("inputs", phrase!("Commands and initial values"), html(inputs(protocol, language))),
        ("settings", phrase!("Default settings"), html(settings(meta, language))),
        ("sources", phrase!("Sources"), html(sources(meta))),
    ];
    let sections = all.into_iter().filter_map(|(id, title, content)| {
        Some(Appendix { id, title: title.as_str(language), content: content? })
    });
    sections.collect()
}

/// Lists the common misconceptions about the protocol, with their corrections.
fn misconceptions(meta: &Meta, language: Language) -> Option<String> {
    faq::list(
        FAQ.iter().filter(|it| it.is_misconception && it.protocols.contains(&meta.id)),
        language,
    )
}

/// Lists the common questions about the protocol, with their answers.
fn questions(meta: &Meta, language: Language) -> Option<String> {
    faq::list(
        FAQ.iter().filter(|it| !it.is_misconception && it.protocols.contains(&meta.id)),
        language,
    )
}

/// Links to the protocol's incidents.
fn incidents(meta: &Meta, language: Language) -> Option<String> {
    list(quorate_catalog::incidents().filter(|it| it.protocol == meta.id).map(|it| {
        let link = link(&format!("#/gallery/incident/{}", it.id), it.title.as_str(language));
        format!(r#"<li>{link} <span class="faint">{}</span></li>"#, escape(it.report.system))
    }))
}

/// Links to the comparison table and to the side-by-side lessons.
fn comparisons(meta: &Meta, language: Language) -> Option<String> {
    let lessons =
        examples_of(CatalogExample::COMPARISON).filter(|it| it.protocols().any(|id| id == meta.id));
    let lessons = lessons.map(|it| {
        let route = format!("#/lab?preset={}/{}", CatalogExample::COMPARISON, it.id);
        link(&route, it.title().as_str(language))
    });
    let is_in_table = TABLE_COLUMNS.iter().any(|column| column.protocol == meta.id);
    let table = is_in_table.then(|| link("#/gallery/table", tr!(language, "Comparison table")));
    list(table.into_iter().chain(lessons).map(|link| format!("<li>{link}</li>")))
}

/// Lists the default settings.
fn settings(meta: &Meta, language: Language) -> Option<String> {
    list(meta.parameters.iter().map(|parameter| {
        format!(
            "<li class=\"setting\"><span>{} <code class=\"faint\">{}</code></span>\
             <span>{}</span></li>",
            escape(parameter.label.as_str(language)),
            parameter.id,
            escape(&parameter_value(parameter, parameter.default).render(language)),
        )
    }))
}

/// Lists a script's commands and initial values, followed by its opening.
fn inputs(protocol: &'static dyn AnyProtocol, language: Language) -> Option<String> {
    let mut entries = InputHelp::commands(protocol, language);
    entries.extend(InputHelp::initial_values(protocol, language));
    let mut html = list(entries.iter().map(|InputHelp { syntax, description, example }| {
        let example = example
            .as_ref()
            .map(|it| format!("<br>{}<code>{}</code>", tr!(language, "Example: "), escape(it)));
        let [syntax, description] = [syntax, description].map(|it| escape(it));
        format!("<li><code>{syntax}</code><br>{description}{}</li>", example.unwrap_or_default())
    }))?;
    if let Some(opening) = InputHelp::opening(protocol) {
        let route = format!("#/lab?s={}", quorate_scenario::link(&opening));
        html += &format!(
            r#"<p>{} {}</p><pre class="script-card">{}</pre>"#,
            tr!(language, "A new run starts with this script."),
            link(&route, tr!(language, "Open this run")),
            escape(readable_script(&opening).trim_end()),
        );
    }
    Some(html)
}

/// Lists the bibliography. An entry that contains a URL is rendered as a link.
fn sources(meta: &Meta) -> Option<String> {
    list(meta.sources.iter().map(|source| {
        let source = escape(source);
        match source.split([' ', ',']).find(|word| word.starts_with("https://")) {
            Some(url) => format!(
                r#"<li><a href="{url}" target="_blank" rel="noopener noreferrer">{source}</a></li>"#
            ),
            None => format!("<li>{source}</li>"),
        }
    }))
}

pub(crate) fn link(route: &str, text: &str) -> String {
    format!(r#"<a href="{route}">{}</a>"#, escape(text))
}

pub(crate) fn list(items: impl Iterator<Item = String>) -> Option<String> {
    let items: String = items.collect();
    (!items.is_empty()).then(|| format!(r#"<ul class="entries">{items}</ul>"#))
}
