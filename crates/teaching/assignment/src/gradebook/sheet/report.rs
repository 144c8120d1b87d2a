//! Reports what an import has changed, and what became of each edited cell.

use std::collections::BTreeMap;

use quorate_core::{Language, tr};
use serde::Serialize;

use super::alignment::list_places;
use crate::error::excerpt;
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::grade::mark::is_free_text;
use crate::gradebook::model::decided::{Decided, SEPARATOR, alternatives};
use crate::gradebook::model::decisions::{COLUMN_PREFIX, Decision, VERSION_PREFIX};
use crate::gradebook::model::edit::{Edit, EditOutcome, Effect};
use crate::gradebook::model::row::Row;
use crate::gradebook::model::subject::{Subject, Topic};
use crate::gradebook::model::titles::{DECISION_COLUMNS, decision_title};
use crate::gradebook::store::conflicts::DecisionChange;
use crate::gradebook::store::folder::{CLEARED, Filed};

/// A changed decision or an edited cell, as the teacher reads it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct ChangeLine {
    /// The student's name, if it is known.
    pub name: String,
    /// The student's ID, if it is known.
    pub student_id: String,
    /// The item, the kind of decision or the column.
    pub subject: String,
    /// The old and the new value.
    pub values: [String; 2],
    /// The line of an edited cell.
    pub place: String,
    /// What became of that cell.
    pub outcome: Option<EditOutcome>,
}

impl EditOutcome {
    /// The display name.
    #[must_use]
    pub fn label(self, language: Language) -> &'static str {
        match self {
            Self::Applied => tr!(language, "Applied"),
            Self::Conflict => tr!(language, "In conflict"),
            Self::NoEffect => tr!(language, "No effect"),
        }
    }
}

fn shown_values(values: &[String; 2], undecided: &str, language: Language) -> [String; 2] {
    values.each_ref().map(|text| match Decided::parse(text) {
        Decided::Conflict(values) => {
            tr!(language, "Conflict: {values}", values = values.join(SEPARATOR))
        }
        value if value.is_withdrawn() || text == CLEARED => undecided.to_owned(),
        Decided::Text(text) => text,
    })
}

/// Returns the decision with this topic, unless it is a score.
fn decision_of(topic: Topic) -> Option<Decision> {
    DECISION_COLUMNS.iter().map(|(it, _)| *it).find(|it| Topic::of(*it) == Some(topic))
}

impl DecisionChange {
    /// Describes the change by its key alone, for a submission that no gradebook has.
    pub(crate) fn line(&self, language: Language) -> ChangeLine {
        let subject = Subject::parse(&self.key);
        let decision = match &subject {
            Some(subject) => decision_of(subject.topic),
            None => self.key.starts_with(VERSION_PREFIX).then_some(Decision::Version),
        };
        let title = decision.and_then(|decision| decision_title(decision, language));
        let person = subject.map_or_default(|subject| subject.target.person);
        ChangeLine {
            name: person.name,
            student_id: person.student_id,
            subject: match self.key.strip_prefix(COLUMN_PREFIX) {
                Some(title) => tr!(language, "Column “{title}”"),
                None => title.unwrap_or(tr!(language, "Score")).to_owned(),
            },
            values: shown_values(&self.values, "—", language),
            ..ChangeLine::default()
        }
    }
}

/// A stored key, the row that it is about, and the field that shows it there.
type Located<'a> = (&'a Filed, &'a Row, Option<Decision>);

impl Gradebook {
    fn locate_keys(&self) -> BTreeMap<&str, Located<'_>> {
        let mut located = BTreeMap::new();
        for row in &self.rows {
            let (folder, case) = (&self.folders[row.case.0], row.case.1);
            for filed in &folder.filed {
                if filed.case.map_or(row.counts_toward_grade(), |it| it == case) {
                    let score = || folder.item_of(filed).map(Decision::Score);
                    let decision = decision_of(filed.subject.topic).or_else(score);
                    located.insert(filed.key.as_str(), (filed, row, decision));
                }
            }
        }
        located
    }

    /// Lists each edited cell of the input `added`, and each other change. The lines that replace a
    /// value come first. The rows need not have been graded.
    pub(crate) fn change_lines(
        &self,
        changes: &[DecisionChange],
        added: Option<usize>,
    ) -> Vec<ChangeLine> {
        let located = self.locate_keys();
        let by_target = BTreeMap::from_iter(self.rows.iter().map(|row| (&row.target, row)));
        let file = added.and_then(|input| self.imports.edits.get(&input));
        let mut others = BTreeMap::from_iter(changes.iter().map(|change| (&change.key, change)));
        let mut lines = Vec::new();
        for edit in file.iter().flat_map(|(_, edits)| edits) {
            let mut found = None;
            let mut values = edit.values.clone();
            if let Effect::Decides { key, .. } = &edit.effect {
                found = located.get(key.as_str());
                // The stored value may have changed since the export.
                if let Some(change) = others.remove(key).filter(|it| !it.values[0].is_empty()) {
                    values[0].clone_from(&change.values[0]);
                }
            }
            let row = found.map(|(_, row, _)| *row).or(by_target.get(&edit.target).copied());
            let decision = found.and_then(|(.., decision)| *decision);
            let mut line = self.change_line(row, decision, &values);
            if !matches!(decision, Some(Decision::Score(_))) {
                line.subject.clone_from(&edit.title);
                line.values = line.values.map(|text| excerpt(&text));
            }
            if row.is_none() {
                line.name.clone_from(&edit.target.person.name);
                line.student_id.clone_from(&edit.target.person.student_id);
            }
            let outcome = Some(match self.outcome(edit, &located) {
                EditOutcome::Applied if self.is_superseded(edit) => EditOutcome::NoEffect,
                outcome => outcome,
            });
            lines.push((
                values[0].is_empty(),
                ChangeLine { place: edit.place.clone(), outcome, ..line },
            ));
        }

        for change in others.into_values() {
            let line = match located.get(change.key.as_str()) {
                Some(&(_, row, decision @ Some(_))) => {
                    self.change_line(Some(row), decision, &change.values)
                }
                _ => change.line(self.language),
            };
            lines.push((change.values[0].is_empty(), line));
        }
        lines.sort_by_key(|(is_new, _)| *is_new);
        lines.into_iter().map(|(_, line)| line).collect()
    }

    fn change_line(
        &self,
        row: Option<&Row>,
        decision: Option<Decision>,
        values: &[String; 2],
    ) -> ChangeLine {
        let mut undecided = "—";
        let mut line = ChangeLine::default();
        if let Some(Decision::Score(item)) = decision {
            let task = &self.items[item];
            if !is_free_text(task) {
                undecided = tr!(self.language, "Automatic score");
            }
            line.subject = format!("{}. {}", item + 1, excerpt(&self.item_title(item)));
        }
        line.subject.extend(decision.and_then(|decision| decision_title(decision, self.language)));
        if let Some(row) = row {
            let is_anonymous = row.name.is_empty() && row.student_id.is_empty();
            line.name.clone_from(if is_anonymous { &row.origin } else { &row.name });
            line.student_id.clone_from(&row.student_id);
        }
        ChangeLine { values: shown_values(values, undecided, self.language), ..line }
    }

    /// True if a later decision has replaced the one in this cell.
    fn is_superseded(&self, edit: &Edit) -> bool {
        let Effect::Decides { key, text, .. } = &edit.effect else { return false };
        let stored = self.decisions.get(key).map_or("", String::as_str);
        Decided::parse(stored).meaning() != Decided::parse(text).meaning()
    }

    fn outcome(&self, edit: &Edit, located: &BTreeMap<&str, Located<'_>>) -> EditOutcome {
        let in_effect = |text: &str| match alternatives(text) {
            Some(_) => EditOutcome::Conflict,
            None => EditOutcome::Applied,
        };
        let key = match &edit.effect {
            Effect::Implicit => return EditOutcome::Applied,
            Effect::ReadOnly(_) => return EditOutcome::NoEffect,
            Effect::Decides { decision: Decision::Version, key, .. } => {
                return self.decisions.get(key).map_or(EditOutcome::NoEffect, |it| in_effect(it));
            }
            Effect::Decides { key, .. } => key,
        };
        let Some(&(filed, row, Some(decision))) = located.get(key.as_str()) else {
            return EditOutcome::NoEffect;
        };

        // Any other decision has an effect only if the row that counts shows it.
        let (folder, own) = (&self.folders[row.case.0], row.case.1);
        let case = match decision {
            Decision::Student if !row.is_matched() && !edit.values[1].is_empty() => None,
            Decision::Student => filed.case,
            _ if decision == Decision::Ruling || edit.values[1].is_empty() => Some(own),
            _ => folder.cases.iter().position(|case| case.counts),
        };
        match case.filter(|case| folder.field(*case, decision).iter().any(|it| it.key == *key)) {
            Some(case) => {
                in_effect(&folder.read(case, decision, &self.decisions).unwrap_or_default())
            }
            None if alternatives(filed.text(&self.decisions)).is_some() => EditOutcome::Conflict,
            None => EditOutcome::NoEffect,
        }
    }

    /// Lists each edited cell of each imported file, with the file's name in its place.
    #[must_use]
    pub fn edited_cells(&self) -> Vec<ChangeLine> {
        let lines = self.imports.edits.iter().flat_map(|(input, (label, _))| {
            let lines = self.change_lines(&[], Some(*input)).into_iter();
            lines.map(move |line| ChangeLine { place: format!("{label}{}", line.place), ..line })
        });
        lines.collect()
    }

    /// Names the column to use instead of each that was edited in vain, in any imported file.
    #[must_use]
    pub fn unused_edits(&self) -> Vec<String> {
        self.imports.edits.keys().flat_map(|input| self.unused_edits_in(*input)).collect()
    }

    /// Like [`Self::unused_edits`], but only for the input with this index.
    #[must_use]
    pub fn unused_edits_in(&self, input: usize) -> Vec<String> {
        let Some((label, edits)) = self.imports.edits.get(&input) else { return Vec::new() };
        let mut located = None;
        let mut unused = BTreeMap::<_, (Decision, Vec<&str>)>::new();
        for edit in edits {
            let (decision, is_read_only) = match edit.effect {
                Effect::ReadOnly(decision) => (decision, true),
                Effect::Decides { decision, counts: false, .. } => (decision, false),
                Effect::Decides { .. } | Effect::Implicit => continue,
            };
            if self.outcome(edit, located.get_or_insert_with(|| self.locate_keys()))
                == EditOutcome::NoEffect
            {
                let (_, places) =
                    unused.entry((&edit.title, is_read_only)).or_insert((decision, vec![]));
                places.push(&edit.place);
            }
        }

        let language = self.language;
        let messages = unused.into_iter().map(|((title, is_read_only), (decision, places))| {
            let lines = list_places(places.into_iter(), language);
            let column = decision_title(decision, language).unwrap_or(title);
            let message = if is_read_only {
                tr!(language, "Changes to “{title}” are not imported ({lines}). Use “{column}”.")
            } else {
                tr!(
                    language,
                    "Changes to “{title}” have no effect in a duplicate or ignored row ({lines}). \
                     Use “{column}” in the row that counts."
                )
            };
            format!("{label}{message}")
        });
        messages.collect()
    }
}
