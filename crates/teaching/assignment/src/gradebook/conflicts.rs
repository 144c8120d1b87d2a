//! Merges the decisions in imported files, regardless of the order of the files.
//!
//! If they disagree, the merged decision lists the alternatives. It is stored and exported like any
//! other decision, so it withholds the grade until the teacher replaces it.

use std::collections::{BTreeMap, BTreeSet};

use super::decisions::{Decision, DecisionKeys, Decisions, Ruling, column_key};
use super::signs::Column;
use crate::points::Points;

const MARKER: &str = "[conflict] ";
pub(super) const SEPARATOR: &str = " | ";

#[derive(Default)]
struct Versions {
    current: BTreeSet<String>,
    /// The texts that the teacher overwrote in some file. Other files may still contain them.
    replaced: BTreeSet<String>,
}

/// Every version of each imported decision.
#[derive(Default)]
pub(super) struct ImportedDecisions(BTreeMap<String, Versions>);

impl ImportedDecisions {
    /// Adds a decision as it was exported, and the text that replaced it in a spreadsheet.
    pub(super) fn add(
        &mut self,
        keys: &DecisionKeys,
        decision: Decision,
        exported: &str,
        edited: Option<&str>,
    ) {
        if exported.is_empty() && edited.is_none() {
            return;
        }
        let text = edited.unwrap_or(exported);
        for key in keys.of(decision) {
            let versions = self.0.entry(key).or_default();
            versions.current.insert(text.to_owned());
            if !exported.is_empty() && meaning(text) != meaning(exported) {
                versions.replaced.insert(meaning(exported));
            }
        }
    }

    pub(super) fn ignore_column(&mut self, column: &Column) {
        let ignore = Ruling::Ignore.word().as_str(Default::default());
        self.0.entry(column_key(column)).or_default().current.insert(ignore.to_owned());
    }

    pub(super) fn merge(self) -> Decisions {
        let merge = |Versions { current, replaced }| {
            let (old, new): (Vec<_>, Vec<_>) =
                current.iter().map(String::as_str).partition(|it| replaced.contains(&meaning(it)));
            combine(if new.is_empty() { old } else { new })
        };
        self.0.into_iter().map(|(key, versions)| (key, merge(versions))).collect()
    }
}

/// Returns the text on which all versions agree, or else a conflict.
pub(super) fn combine<'a>(versions: impl IntoIterator<Item = &'a str>) -> String {
    let texts = distinct(versions);
    [if texts.len() > 1 { MARKER } else { "" }, &texts.join(SEPARATOR)].concat()
}

/// Normalizes the spelling of a number or ruling.
fn meaning(text: &str) -> String {
    let ruling = || Ruling::parse(text).map(|it| it.word().as_str(Default::default()).to_owned());
    Points::parse(text).map(|it| it.to_string()).or_else(ruling).unwrap_or_else(|| text.to_owned())
}

/// Returns one spelling of each non-equivalent text, in sorted order.
pub(super) fn distinct<'a>(texts: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    BTreeMap::from_iter(texts.into_iter().map(|text| (meaning(text), text))).into_values().collect()
}

/// Returns the alternatives if the decision is an unresolved conflict.
pub(super) fn alternatives(decision: &str) -> Option<&str> {
    decision.strip_prefix(MARKER)
}

/// Updates saved decisions with imported ones. Each imported decision is applied only once, so that
/// the teacher can change it afterward. A conflict also lists the decision that it replaces.
pub fn apply_imported(saved: &mut Decisions, imported: &Decisions) {
    for (key, text) in imported {
        let previous = saved.insert(format!("imported {key}"), text.clone());
        if previous.as_ref() == Some(text) {
            continue;
        }
        let own = saved.get(key).filter(|it| !it.is_empty() && Some(*it) != previous.as_ref());
        let own = own.filter(|_| alternatives(text).is_some());
        let text = own.map_or_else(|| text.clone(), |own| format!("{text}{SEPARATOR}{own}"));
        saved.insert(key.clone(), text);
    }
}
