//! The reference page of each protocol.

use std::path::Path;

use quorate_i18n::{Language, PerLanguage};

use crate::files::{Content, Result, Source};
use crate::localized::LocalizedTexts;
use crate::markdown::{Section, aligned_sections, find_directive, render};
use crate::rust;
use crate::scripted_topic::Topic;

/// Generates a `&[Reference]`.
pub(crate) fn pages(content: &Content) -> Result<String> {
    let (protocols, topics) = (content.ids("reference", "md")?, Topic::read_all(content)?);
    let protocols = protocols.iter().map(|protocol| protocol_page(content, protocol));
    rust::try_slice(protocols.chain(topics.iter().map(|topic| topic_page(content, topic))))
}

fn protocol_page(content: &Content, protocol: &str) -> Result<String> {
    let sources = content.read_translations(&format!("reference/{protocol}"), "md")?;
    let directory = content.path(&format!("lessons/{protocol}"));
    page(protocol, &sources, &directory, None)
}

fn topic_page(content: &Content, topic: &Topic) -> Result<String> {
    let directory = format!("topics/{}", topic.id);
    let sources = content.read_translations(&format!("{directory}/reference"), "md")?;
    page(&topic.id, &sources, &content.path(&directory), Some(topic))
}

/// Generates a `Reference`. Only a topic's page may omit the diagram.
fn page(
    protocol: &str,
    sources: &PerLanguage<Source>,
    lessons: &Path,
    topic: Option<&Topic>,
) -> Result<String> {
    let sections = aligned_sections(sources)?;
    let directive =
        sections.iter().find_map(|[it, ..]| Some((it.offset, it.directive("diagram")?)));
    let (offset, text) = directive.unwrap_or_default();
    let diagram = parse_diagram(text);
    let first_lesson = topic.filter(|_| directive.is_none()).map(Topic::first_lesson);
    let Some(lesson) = diagram.map(|(lesson, _)| lesson).or(first_lesson) else {
        return Err(
            sources[0].error_at(offset, "expected `<!-- diagram: LESSON FROM_MS TO_MS -->`")
        );
    };
    let Some(first) = sections.first() else {
        return Err(sources[0].error_at(0, "expected a section that starts with `##`"));
    };
    let figure = first[0].directive("figure").map_or(Some((lesson, 1)), parse_figure);
    let Some(figure) = figure else {
        return Err(sources[0].error_at(0, "expected `<!-- figure: LESSON STEP -->`"));
    };
    for (name, lesson, offset) in [("diagram", lesson, offset), ("figure", figure.0, 0)] {
        if !lessons.join(format!("{lesson}.toml")).is_file() {
            let message = format!("the {name}'s lesson `{protocol}/{lesson}` does not exist");
            return Err(sources[0].error_at(offset, message));
        }
    }
    let titles = Language::ALL.map(|language| {
        let default = topic.map_or(protocol, |it| it.title().translations()[language]);
        first[language].directive("title").unwrap_or(default)
    });
    let mut texts = LocalizedTexts::default();
    let reference = format!(
        "Reference {{ protocol: {protocol:?}, normal_case: {diagram:?}, figure: {figure:?}, \
         title: {}, sections: {} }}",
        texts.add(&titles, |title| (*title).to_owned()),
        rust::slice(sections.iter().map(|versions| section(versions, &mut texts))),
    );
    Ok(texts.enclose(protocol, &reference))
}

fn parse_figure(directive: &str) -> Option<(&str, usize)> {
    let (lesson, step) = directive.split_once(' ')?;
    Some((lesson, step.parse().ok()?))
}

fn parse_diagram(directive: &str) -> Option<(&str, (u64, u64))> {
    match directive.split_whitespace().collect::<Vec<_>>()[..] {
        [lesson, from, to] => Some((lesson, (from.parse().ok()?, to.parse().ok()?))),
        _ => None,
    }
}

fn section(versions: &PerLanguage<Section<'_>>, texts: &mut LocalizedTexts) -> String {
    let title = versions[0].title.to_lowercase();
    let words = title.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    let id = words.collect::<Vec<_>>().join("-");
    let diagram = |it: &Section<'_>| find_directive(&it.body, "diagram").map(|(index, _)| index);
    let end = |it: &Section<'_>| diagram(it).unwrap_or(it.body.len());
    let after =
        diagram(&versions[0]).map(|_| texts.add(versions, |it| render(&it.body[end(it)..])));
    format!(
        "Section {{ id: {id:?}, is_nested: {}, title: {}, html: {}, after_diagram: {} }}",
        versions[0].level > 2,
        texts.add(versions, |it| it.title.clone()),
        texts.add(versions, |it| render(&it.body[..end(it)])),
        rust::option(after),
    )
}
