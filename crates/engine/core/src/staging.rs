//! What a lesson step shows: its panels, its messages and its highlights.

use crate::{CompactSort, Language, NodeId, Phrase, Tick};

/// The ID of the panel that holds the cluster view.
pub const CLUSTER_PANEL: &str = "cluster";
/// The prefix of an element ID that refers to the second of two side-by-side runs.
pub const SECOND_RUN: &str = "second/";

/// The contents of the picture during a step, and during the motion that leads to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Staging {
    /// The IDs of the main panel and up to two supporting panels. If empty, the picture shows the
    /// cluster and the protocol's main panel.
    pub panels: &'static [&'static str],
    /// Patterns for the messages to draw, such as `A-*/request-vote`. `None` draws all messages.
    pub messages: Option<&'static [&'static str]>,
    /// Patterns for delivered or lost messages that the cluster view still shows at the step.
    pub past_messages: &'static [&'static str],
    /// The details that the cluster view omits.
    pub hidden: &'static [ClusterDetail],
    /// The name of the node whose decisions and exchanges the panels follow.
    pub focus: Option<&'static str>,
    /// The fields that the cluster view adds to nodes and messages.
    pub revealed: &'static [RevealedField],
    /// The period that gets most of the motion's time. By default, this is the end of the motion.
    pub watched: Option<(Tick, Tick)>,
    /// The messages that the previous step drew. [`Self::after`] sets this during playback.
    pub carried: Option<CarriedMessages>,
}

/// The messages that an earlier step drew, and that stay in view until they arrive or are lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CarriedMessages {
    patterns: Option<&'static [&'static str]>,
    has_clients: bool,
    /// The time of that step.
    sent_by: Tick,
}

/// A field from the inspector that a lesson shows in the cluster view.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RevealedField {
    /// A pattern for nodes, such as `*`, or for messages, such as `A-*/request-vote`.
    pub owners: &'static str,
    /// The field's English label in the inspector, such as `votedFor`.
    pub id: &'static str,
    /// Replaces the inspector's label.
    pub label: Option<&'static Phrase<0>>,
}

impl Staging {
    /// Keeps the messages that `previous` drew at `time`, which would otherwise seem to be lost.
    #[must_use]
    pub fn after(self, previous: &Self, time: Tick) -> Self {
        if !previous.panels.is_empty() && !previous.panels.contains(&CLUSTER_PANEL) {
            return self;
        }
        let has_clients = !previous.hides(ClusterDetail::Clients);
        let carried = CarriedMessages { patterns: previous.messages, has_clients, sent_by: time };
        Self { carried: Some(carried), ..self }
    }

    /// True if the step shows messages of this kind on this link.
    #[must_use]
    pub fn shows_message(&self, from: NodeId, to: NodeId, kind: &str) -> bool {
        is_selected(self.messages, !self.hides(ClusterDetail::Clients), (from, to, kind))
    }

    /// True if the cluster view draws a message that was sent at `sent_at`.
    #[must_use]
    pub fn draws_message(&self, from: NodeId, to: NodeId, kind: &str, sent_at: Tick) -> bool {
        let is_carried = |it: CarriedMessages| {
            let has_clients = it.has_clients && !self.hides(ClusterDetail::Clients);
            sent_at <= it.sent_by && is_selected(it.patterns, has_clients, (from, to, kind))
        };
        self.shows_message(from, to, kind) || self.carried.is_some_and(is_carried)
    }

    /// True if the cluster view omits the detail.
    #[must_use]
    pub fn hides(&self, detail: ClusterDetail) -> bool {
        self.hidden.contains(&detail)
            || detail == ClusterDetail::Progress && self.hides(ClusterDetail::Notes)
    }
}

fn is_selected(
    patterns: Option<&[&str]>,
    has_clients: bool,
    (from, to, kind): (NodeId, NodeId, &str),
) -> bool {
    if !has_clients && (from.is_client() || to.is_client()) {
        return false;
    }
    patterns.is_none_or(|patterns| {
        let id = format!("{from}-{to}/{kind}");
        patterns.iter().any(|pattern| matches(pattern, &id))
    })
}

/// A part of the cluster view that a lesson can omit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClusterDetail {
    /// The clients and their messages.
    Clients,
    /// The healthy links that carry no visible message.
    Links,
    /// The timer rings.
    Timers,
    /// The term, ballot or epoch of each node.
    Terms,
    /// The cells beside each node. A node with a state machine shows its values instead.
    Logs,
    /// The values that replace hidden cells.
    Values,
    /// The role of each node, with its color and crown.
    Roles,
    /// [`Self::Progress`], the captions of a partition, and the marks of violations.
    Notes,
    /// Vote counts, leases, disk writes, groups and the arrows of relations.
    Progress,
    /// The fields in the labels of messages between nodes.
    Fields,
}

/// A phrase of a lesson's text and the elements that it names. Both are marked with the
/// highlight's position in its list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Highlight {
    /// Patterns for element IDs, separated by commas.
    pub elements: String,
    /// The phrase's byte range in each translation.
    pub ranges: crate::PerLanguage<(u16, u16)>,
}

impl Highlight {
    /// The patterns, each of which must match an element of the picture.
    pub fn patterns(&self) -> impl Iterator<Item = &str> {
        self.elements.split(',').map(str::trim)
    }

    /// True if the highlight includes the element.
    #[must_use]
    pub fn includes(&self, id: &str) -> bool {
        self.patterns().any(|pattern| matches(pattern, id))
    }
}

/// Splits a text into parts. A highlighted part comes with its number, starting at 1.
#[must_use]
pub fn split<'a>(
    text: &'a str,
    highlights: &[Highlight],
    language: Language,
) -> Vec<(&'a str, Option<usize>)> {
    let mut ranges: Vec<_> = highlights.iter().map(|it| it.ranges[language]).zip(1..).collect();
    ranges.compact_sort_by(Ord::cmp);
    let mut parts = Vec::new();
    let mut position = 0;
    for ((start, end), number) in ranges {
        let before = text.get(position..start.into());
        if let Some((before, phrase)) = before.zip(text.get(start.into()..end.into())) {
            parts.extend([(before, None), (phrase, Some(number))]);
            position = end.into();
        }
    }
    parts.push((&text[position..], None));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// True if an ID matches a pattern, in which `*` stands for any text without a slash.
#[must_use]
pub fn matches(pattern: &str, id: &str) -> bool {
    let Some((prefix, pattern)) = pattern.split_once('*') else { return pattern == id };
    let Some(id) = id.strip_prefix(prefix) else { return false };
    let longest = id.find('/').unwrap_or(id.len());
    (0..=longest).filter_map(|length| id.get(length..)).any(|rest| matches(pattern, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wildcard_stays_within_one_segment() {
        assert!(matches("logs/*/3", "logs/B/3"));
        assert!(matches("*-B/Vote*", "A-B/Vote"));
        assert!(!matches("logs/*", "logs/B/3"));
        assert!(!matches("logs/*/3", "logs/B/31"));
    }

    #[test]
    fn a_translation_can_reorder_its_highlights() {
        let highlights = [[(0, 1), (6, 9)], [(2, 3), (0, 3)]];
        let highlights = highlights.map(|it| Highlight {
            elements: String::new(),
            ranges: Language::ALL.map(|language| it[language]),
        });
        assert_eq!(
            split("乙和甲。", &highlights, Language::Chinese),
            [("乙", Some(2)), ("和", None), ("甲", Some(1)), ("。", None)]
        );
    }
}
