//! Merges drafts and the code of lab steps.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Difference, Documents, Merger, Side, keys};
use crate::Answer;

const STEP_PREFIXES: [&str; 3] = [keys::STEP, keys::STEP_PASSED, keys::STEP_TESTS];

/// The work on a lab step. It is chosen as a whole, so that a pass stays with its code.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
pub struct StepCode {
    edited: Option<String>,
    /// The code that passed the tests.
    pub passing: Option<String>,
    tests_version: Option<String>,
}

impl StepCode {
    pub(super) fn read(documents: &Documents, step: &str) -> Self {
        let [edited, passing, tests_version] =
            STEP_PREFIXES.map(|prefix| documents.get(&format!("{prefix}{step}")).cloned());
        Self { edited, passing, tests_version }
    }

    pub(super) fn write(self, documents: &mut Documents, step: &str) {
        let values = [self.edited, self.passing, self.tests_version];
        for (prefix, value) in STEP_PREFIXES.into_iter().zip(values) {
            let key = format!("{prefix}{step}");
            match value {
                Some(value) => documents.insert(key, value),
                None => documents.remove(&key),
            };
        }
    }

    pub(super) fn from_answer(answer: &Answer) -> Self {
        let passing = answer.finished.then(|| answer.source.clone());
        Self { edited: Some(answer.source.clone()), passing, tests_version: None }
    }

    /// The latest code and the passing code, unless they are blank.
    pub fn programs(&self) -> impl Iterator<Item = &str> {
        let programs = self.edited.iter().chain(&self.passing);
        programs.map(String::as_str).filter(|code| !code.trim().is_empty())
    }

    fn is_empty(&self) -> bool {
        self.programs().next().is_none()
    }

    fn has(&self, code: &str) -> bool {
        self.programs().any(|own| is_same(own, code))
    }
}

fn is_same(left: &str, right: &str) -> bool {
    left.trim_end() == right.trim_end()
}

pub(super) fn steps(documents: &Documents) -> BTreeMap<String, StepCode> {
    let names = documents
        .keys()
        .filter_map(|key| key.strip_prefix(keys::STEP).or(key.strip_prefix(keys::STEP_PASSED)));
    names.map(|name| (name.to_owned(), StepCode::read(documents, name))).collect()
}

impl Merger<'_> {
    pub(super) fn code(&mut self, file: &Documents) {
        for (key, code) in file {
            if let Some(number) = key.strip_prefix(keys::DRAFT) {
                self.draft(code, file.get(&format!("{}{number}", keys::DRAFT_RUN)));
            }
        }
        for (name, imported) in std::mem::take(&mut self.steps) {
            self.step(&name, imported);
        }
    }

    fn step(&mut self, name: &str, imported: StepCode) {
        let local = StepCode::read(&self.documents, name);
        let adds_pass = local.passing.is_none() && imported.passing.is_some();
        let passes_differ = match (&local.passing, &imported.passing) {
            (Some(own), Some(other)) => !is_same(own, other),
            _ => false,
        };
        let side = if let Some(owner) = self.step_owners.get(name) {
            *owner
        } else if local.is_empty() {
            Side::File
        } else if !passes_differ && imported.programs().all(|code| local.has(code)) {
            if adds_pass { Side::File } else { Side::Local }
        } else {
            // A pass is the only sign of progress that needs no clock, but code that is already a
            // draft may have been declined in an earlier import.
            let is_new = imported.programs().any(|code| !local.has(code) && !self.had_draft(code));
            let suggested = if adds_pass && is_new { Side::File } else { Side::Local };
            let difference = Difference::Code(name.into(), [local.clone(), imported.clone()]);
            self.ask(&(name, &local, &imported), suggested, difference)
        };
        let [mut chosen, other] = side.first([local, imported]);
        for code in other.programs().filter(|code| !chosen.has(code)) {
            let draft = (name.to_owned(), self.draft(code, None));
            if !self.result.drafts.contains(&draft) {
                self.result.drafts.push(draft);
            }
        }
        if chosen.passing == other.passing {
            chosen.tests_version = chosen.tests_version.or(other.tests_version);
        }
        chosen.write(&mut self.documents, name);
    }

    fn had_draft(&self, code: &str) -> bool {
        self.local.iter().any(|(key, draft)| key.starts_with(keys::DRAFT) && is_same(draft, code))
    }

    /// Returns the number of a draft with this code and run, which is created if necessary.
    fn draft(&mut self, code: &str, run: Option<&String>) -> u32 {
        let index = self.documents.get(keys::DRAFT_INDEX).cloned().unwrap_or_default();
        let get = |prefix: &str, number: u32| self.documents.get(&format!("{prefix}{number}"));
        for number in index.split(' ').filter_map(|number| number.parse().ok()) {
            if get(keys::DRAFT, number).is_some_and(|stored| is_same(stored, code))
                && (run.is_none() || get(keys::DRAFT_RUN, number) == run)
            {
                return number;
            }
        }
        let mut number = 1;
        while get(keys::DRAFT, number).is_some() {
            number += 1;
        }
        self.documents.insert(format!("{}{number}", keys::DRAFT), code.into());
        if let Some(run) = run {
            self.documents.insert(format!("{}{number}", keys::DRAFT_RUN), run.clone());
        }
        self.documents.insert(keys::DRAFT_INDEX.into(), format!("{index} {number}").trim().into());
        number
    }
}
