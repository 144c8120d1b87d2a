//! What sets a scripted topic apart: its own ID and teaching material.

use quorate_core::{Bug, Meta, ProtocolSource, ScriptedTopic, Text, text};

use crate::definition::Definition;
use crate::diagnostic::Diagnostic;

/// If a topic's code has exhausted a budget, returns the reason why the result is unknown. The
/// reader did not write that code, and the limit says nothing about the algorithm.
pub(crate) fn excuse(definition: &Definition, error: &Diagnostic) -> Option<Text> {
    (definition.meta.id != ProtocolSource::ID && error.is_over_budget())
        .then(|| text!("the run is too long or too busy for this topic's script"))
}

/// Adds a topic's teaching material to the metadata that its code declares.
pub(crate) fn meta(topic: &'static ScriptedTopic, declared: &'static Meta) -> &'static Meta {
    let bugs = declared.bugs.iter().map(|bug| {
        let listed = topic.bugs.iter().find(|it| it.id == bug.id);
        Bug { script: listed.map_or("", |it| it.script), ..*bug }
    });
    Box::leak(Box::new(Meta {
        id: topic.id,
        title: topic.title,
        family: topic.family,
        summary: topic.summary,
        nodes: declared.nodes.clone(),
        bugs: bugs.collect::<Vec<_>>().leak(),
        sources: topic.sources,
        ..*declared
    }))
}
