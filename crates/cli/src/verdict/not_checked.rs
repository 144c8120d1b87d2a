//! Reports the properties that were not checked or are not applicable.

use std::collections::BTreeMap;

use quorate_core::{Language, Text, phrase, tr};
use quorate_simulator::PropertyStatus;
use serde::{Deserialize, Serialize};

use super::setup::TEXT_COLUMN;
use crate::language::language;
use crate::out::Out;
use crate::style::{self, Line};
use crate::verdict_suffix::verdict_suffix;

/// Maps the ID of each property that was not checked to the reason.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct NotChecked(BTreeMap<String, Reason>);

/// JSON contains only the English text, so that a stored report does not depend on the locale.
#[derive(Clone, Serialize, Deserialize)]
#[serde(transparent)]
struct Reason {
    english: String,
    #[serde(skip)]
    text: Option<Text>,
}

impl NotChecked {
    pub(crate) fn new(properties: impl IntoIterator<Item = (&'static str, Text)>) -> Self {
        let entry = |(id, text): (&str, Text)| {
            (id.to_owned(), Reason { english: text.render(Language::English), text: Some(text) })
        };
        Self(properties.into_iter().map(entry).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the properties of other runs. The result does not depend on the order of the calls.
    pub(crate) fn add(&mut self, other: Self) {
        for (id, reason) in other.0 {
            if self.0.get(&id).is_none_or(|known| reason.english < known.english) {
                self.0.insert(id, reason);
            }
        }
    }

    /// Returns each list of properties that share a reason, with that reason.
    pub(crate) fn by_reason(&self) -> Vec<(String, String)> {
        let mut groups: Vec<(String, String)> = Vec::new();
        for (id, reason) in &self.0 {
            let reason =
                reason.text.map_or_else(|| reason.english.clone(), |it| it.render(language()));
            match groups.iter_mut().find(|(_, known)| *known == reason) {
                Some((ids, _)) => ids.extend([", ", id]),
                None => groups.push((id.clone(), reason)),
            }
        }
        groups
    }

    /// Prints one line per reason.
    pub(crate) fn print(&self, out: &mut Out) {
        let (label, colon) = (tr!(language(), "not checked"), tr!(language(), ": "));
        for (ids, reason) in self.by_reason() {
            let line = Line::labeled(style::WARNING, label, TEXT_COLUMN).wrap();
            out.print(&line.styled(style::HEADING, &ids).plain(colon).plain(&reason));
        }
    }

    /// Names the properties at the end of a verdict line.
    pub(crate) fn suffix(&self) -> String {
        verdict_suffix(phrase!("not checked"), self.0.keys().map(String::as_str))
    }
}

/// Lists the properties that are not applicable, each with the reason.
pub(crate) fn print_not_applicable(
    statuses: impl Iterator<Item = (&'static str, PropertyStatus)>,
    out: &mut Out,
) {
    for (id, status) in statuses {
        if let PropertyStatus::NotApplicable(reason) = status {
            let label = tr!(language(), "n/a");
            let reason = reason.render(language());
            let text = tr!(language(), "{property} is not applicable: {reason}", property = id);
            out.print(&Line::labeled(style::DIM, label, TEXT_COLUMN).wrap().plain(&text));
        }
    }
}
