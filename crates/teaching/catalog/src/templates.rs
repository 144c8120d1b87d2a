//! Editable copies of the protocols that are written in Rhai.

use quorate_builtin_lessons::{CatalogExample, TextFile, examples_of};
use quorate_core::{Language, ProtocolSource};
use quorate_custom_protocol::listing::localize_code;
use quorate_scenario::custom::CODE_MARKER;
use quorate_scenario::{Scenario, decode};

use crate::{Entry, entries};

/// A protocol that users can copy.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Template {
    /// The ID, such as `vector-clocks`.
    pub id: &'static str,
    /// The first lesson.
    pub example: CatalogExample,
}

/// Returns the editor's starter, and then every topic.
pub fn templates() -> impl Iterator<Item = Template> {
    let starter = examples_of(CatalogExample::EDITOR).map(|example| (example.id, example));
    let topics = entries().filter_map(|it| it.code().and(Some((it.id, it.lessons().next()?))));
    starter.chain(topics).map(|(id, example)| Template { id, example })
}

/// Looks up a template by its ID.
#[must_use]
pub fn find_template(id: &str) -> Option<Template> {
    templates().find(|template| template.id == id)
}

impl Template {
    /// The title.
    #[must_use]
    pub fn title(&self, language: Language) -> &'static str {
        Entry::find(self.id).map_or(self.example.title(), Entry::title).as_str(language)
    }

    /// A short description.
    #[must_use]
    pub fn summary(&self, language: Language) -> &'static str {
        Entry::find(self.id).map_or(self.example.summary(), Entry::summary).as_str(language)
    }

    /// The file that the web app must fetch before it calls [`Self::source`].
    #[must_use]
    pub fn file(&self) -> TextFile {
        Entry::find(self.id).and_then(Entry::code).unwrap_or(self.example.file)
    }

    /// Returns the code, with comments in the given language.
    #[must_use]
    pub fn source(&self, language: Language) -> String {
        let text = self.file().get().unwrap_or_default();
        let code = text.split_once(CODE_MARKER).map_or(text, |(_, code)| code.trim_start());
        localize_code(code, language)
    }

    /// Returns the lesson as a scenario that contains the code and the steps.
    #[must_use]
    pub fn scenario(&self, language: Language) -> Option<Scenario> {
        crate::install();
        let run = self.example.try_script()?.split(CODE_MARKER).next()?;
        let run = run.replacen(self.example.protocols().next()?, ProtocolSource::ID, 1);
        let script = format!("{run}\n{CODE_MARKER}\n{}", self.source(language));
        Some(Scenario {
            title: Some(self.title(language).to_owned()),
            annotations: self.example.try_lesson()?.outline().translated_annotations(language),
            ..decode(&script, &[]).ok()?.scenario
        })
    }
}
