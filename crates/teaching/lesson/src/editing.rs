//! The operations of the lesson editor: copying a lesson, and marking phrases.

use quorate_core::Language;
use quorate_core::staging::ClusterDetail::{Logs, Values};
use quorate_core::staging::Highlight;
use quorate_scenario::Scenario;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::Timestamp;

use crate::{HIGHLIGHTS_MAX, Lesson, LessonPlayer, LessonText};

impl Lesson {
    /// Returns the scenario with one translation of this built-in lesson as a teacher's steps.
    #[must_use]
    pub fn copy(&self, scenario: &Scenario, language: Language) -> Scenario {
        let mut content = self.content().clone();
        let unlimited = Scenario { end: Some(Timestamp::at(TIME_MAX)), ..scenario.clone() };
        let mut reached = LessonPlayer::from_scenario(self, &unlimited, true);
        let mut earliest = Timestamp::default();
        for step in &mut content.steps {
            // The steps keep their conditions. Distinct times group and order their statements.
            // A quiz's step may already have a time between two simultaneous events.
            let tick = reached.next().map_or(0, |it| it.tick);
            step.at = earliest.max(step.at).max(Timestamp::at(tick));
            earliest = Timestamp { index: step.at.index + 1, ..step.at };
            // A condition pauses after its event, but a time pauses before it.
            if step.stops_before {
                step.when.clear();
            }
            step.shows_values = step.staging.hides(Logs) && !step.staging.hides(Values);
            // A script cannot reveal a field, so the highlight moves to the field's node.
            for highlight in step.highlights.iter_mut().chain(&mut step.prompt_highlights) {
                let patterns = highlight.patterns().map(|pattern| {
                    let node = pattern.strip_suffix("/field");
                    node.filter(|it| it.contains("cluster/")).unwrap_or(pattern)
                });
                highlight.elements = Vec::from_iter(patterns).join(", ");
            }
        }
        Scenario {
            title: Some(content.title.as_str(language).to_owned()),
            annotations: content.translated_annotations(language),
            end: scenario.end.max(content.steps.last().map(|step| step.at)),
            ..scenario.clone()
        }
    }
}

/// The index of the highlight that overlaps a byte range of a teacher's text.
#[must_use]
pub fn highlight_at(highlights: &[Highlight], (start, end): (u16, u16)) -> Option<usize> {
    highlights.iter().position(|it| it.ranges[0].0 < end && start < it.ranges[0].1)
}

/// Adds an element to the highlight of a phrase, or removes it from that highlight.
pub fn toggle_highlight(highlights: &mut Vec<Highlight>, range: (u16, u16), element: &str) {
    let Some(index) = highlight_at(highlights, range) else {
        if highlights.len() < HIGHLIGHTS_MAX {
            // The numbers follow the order of reading.
            let index = highlights.partition_point(|it| it.ranges[0] < range);
            let ranges = Language::ALL.map(|_| range);
            highlights.insert(index, Highlight { elements: element.to_owned(), ranges });
        }
        return;
    };
    let highlight = &mut highlights[index];
    let mut patterns: Vec<_> = highlight.patterns().collect();
    if highlight.includes(element) {
        patterns.retain(|pattern| !quorate_core::staging::matches(pattern, element));
    } else {
        patterns.push(element);
    }
    highlight.elements = patterns.join(", ");
    highlights.retain(|it| !it.elements.is_empty());
}

/// Replaces a text, and keeps each highlight on its phrase. An edit that removes a phrase or
/// crosses one of its ends removes the highlight.
pub fn retype(text: &mut LessonText, highlights: &mut Vec<Highlight>, new: String) {
    let length = |(old, new): (char, char)| (old == new).then(|| old.len_utf8());
    let from: usize = text.chars().zip(new.chars()).map_while(length).sum();
    let tails = text[from..].chars().rev().zip(new[from..].chars().rev());
    let to = text.len() - tails.map_while(length).sum::<usize>();
    let shift = |at: u16| u16::try_from(usize::from(at) + new.len() - text.len()).ok();
    highlights.retain_mut(|highlight| {
        let (start, end) = highlight.ranges[0];
        let range = if to <= start.into() {
            shift(start).zip(shift(end))
        } else if from >= end.into() {
            Some((start, end))
        } else if from >= start.into() && to <= end.into() {
            shift(end).filter(|end| start < *end).map(|end| (start, end))
        } else {
            None
        };
        range.map(|range| highlight.ranges.fill(range)).is_some()
    });
    *text = new.into();
}
