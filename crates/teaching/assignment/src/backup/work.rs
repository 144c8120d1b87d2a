//! Merges a student's work on an assignment.

use super::keys::{Key, Kind};
use super::versions::Slot;
use super::{Difference, Documents, Merger, Pair, Side, StepCode};
use crate::ancestry::{Ancestry, History, Salt};
use crate::outline::ItemOutline;
use crate::student_copy::digest;
use crate::submission::normalize_id;
use crate::{Answer, Progress, Submission};

/// Returns the progress file for the work under `key`, whose versions must have been recorded. Like
/// a backup, it includes the code of the assignment's lab steps, with their histories.
pub fn progress_file(documents: &Documents, key: &str) -> Option<String> {
    let mut work = Progress::read(documents.get(key)?).ok()?;
    work.code = code_of(&work, documents);
    Some(work.write())
}

/// The documents that belong to an assignment's lab steps.
fn code_of(work: &Progress, documents: &Documents) -> Documents {
    let mut code = Documents::new();
    for (_, step) in work.copy.labs() {
        StepCode::read(documents, step).write(&mut code, step);
        let history = documents.get_key_value(&Slot::step(step).key);
        code.extend(history.map(|(key, text)| (key.clone(), text.clone())));
    }
    code
}

/// Returns the file's documents, together with those that its progress files enclose.
pub(super) fn with_enclosed_code(file: &Documents) -> Documents {
    let mut documents = Documents::new();
    for (key, text) in file {
        if Key::parse(key).kind == Kind::Work
            && let Ok(work) = Progress::read(text)
        {
            documents.extend(code_of(&work, &work.code));
        }
    }
    documents.extend(file.clone());
    documents
}

impl Progress {
    /// Starts a new version of each part that has changed.
    pub(super) fn record(&mut self, salt: Salt) {
        let student_id = normalize_id(&self.submission.student_id);
        if !student_id.is_empty() {
            self.history.student_id = student_id;
        }
        self.history.copy.record(&self.copy, salt);
        self.history.name.record(&self.submission.name.trim(), salt);
        for (id, answer) in &self.submission.answers {
            // A lab's code has its history with its step.
            if self.copy.labs().all(|(item, _)| item != id) {
                self.history.answers.entry(id.clone()).or_default().record(answer, salt);
            }
        }
    }

    /// Makes the histories describe the values, as they may not in a file of an earlier release.
    fn complete_histories(&mut self) {
        let history = &mut self.history;
        history.copy = History::in_file(Some(&history.copy), &self.copy);
        history.name = History::in_file(Some(&history.name), &self.submission.name.trim());
        for (id, answer) in &self.submission.answers {
            if self.copy.labs().all(|(item, _)| item != id) {
                history
                    .answers
                    .insert(id.clone(), History::in_file(history.answers.get(id), answer));
            }
        }
    }
}

impl Merger<'_> {
    pub(super) fn work(&mut self, key: &str, text: &str) -> Option<()> {
        let mut imported = Progress::read(text).ok()?;
        imported.code.clear();
        imported.complete_histories();
        let stored = self.documents.get(key).map(|stored| Progress::read(stored));
        let stored = stored.transpose().ok()?;
        // A lab's answer is a copy of the editor's code and may lag behind it, so it is used only
        // if that code is absent, as in a progress file.
        for (step, code) in lab_answers(&imported) {
            self.steps.entry(step.into()).or_insert(code);
        }
        let Some(stored) = stored else {
            self.documents.insert(key.into(), imported.write());
            return Some(());
        };
        for (step, code) in lab_answers(&stored) {
            if StepCode::read(&self.documents, step) == StepCode::default() {
                code.write(&mut self.documents, step);
            }
        }
        let mut local = stored.clone();
        self.agree_on_version(key, &mut local, &mut imported);
        let ids = [&local, &imported].map(|work| normalize_id(&work.submission.student_id));
        if ids[0] == ids[1] || ids.iter().any(String::is_empty) {
            self.identity(key, &mut local, &imported);
            self.answers(key, &mut local, &imported);
            for (item, answer) in imported.earlier_answers {
                local.earlier_answers.entry(item).or_insert(answer);
            }
        } else {
            self.choose_student(key, &mut local, imported);
        }
        if local != stored {
            self.documents.insert(key.into(), local.write());
        }
        Some(())
    }

    fn agree_on_version(&mut self, key: &str, local: &mut Progress, imported: &mut Progress) {
        let file_history = &imported.history.copy;
        if local.copy == imported.copy {
            local.history.copy.join(file_history);
        } else {
            // This browser has seen the file's version in a link, and has moved on from it.
            let is_replaced =
                local.has_replaced(&imported.copy) && !imported.has_replaced(&local.copy);
            if is_replaced && local.history.copy.compare(file_history) == Ancestry::Concurrent {
                local.history.copy.inherit(file_history);
            }
            let pair = Pair {
                history: &mut local.history.copy,
                file_history,
                values: [&local.copy, &imported.copy],
                is_erasure: false,
                difference: Difference::Version(Box::new([
                    local.copy.clone(),
                    imported.copy.clone(),
                ])),
            };
            if self.decide(&key, pair).side == Side::File {
                local.update(imported.copy.clone());
            }
        }
        imported.update(local.copy.clone());
        local.replaced_revisions.extend(imported.replaced_revisions.clone());
    }

    fn choose_student(&mut self, key: &str, local: &mut Progress, imported: Progress) {
        let difference = Difference::Student(Box::new([local.clone(), imported.clone()]));
        let values = (key, &local.submission, &imported.submission);
        let side = self.ask(digest(&values), difference);
        for (_, step) in local.copy.labs() {
            self.steps.entry(step.into()).or_default();
            self.step_owners.insert(step.into(), side);
        }
        if side == Side::File {
            local.submission = imported.submission;
            local.changed_items = imported.changed_items;
            local.earlier_answers = imported.earlier_answers;
            local.history.student_id = imported.history.student_id;
            local.history.name = imported.history.name;
            local.history.answers = imported.history.answers;
        }
    }

    fn identity(&mut self, key: &str, local: &mut Progress, imported: &Progress) {
        let own = &mut local.submission;
        let other = &imported.submission;
        if own.student_id.is_empty() {
            own.student_id.clone_from(&other.student_id);
        }
        // The next submission must sort after those from both computers.
        own.created = own.created.max(other.created);
        own.first_created = own.first_created.or(other.first_created);

        if other.name.trim().is_empty() {
            return;
        }
        if own.name.trim().is_empty() {
            own.name.clone_from(&other.name);
            local.history.name = imported.history.name.clone();
        } else if own.name.trim() == other.name.trim() {
            local.history.name.join(&imported.history.name);
        } else {
            let pair = Pair {
                history: &mut local.history.name,
                file_history: &imported.history.name,
                values: [own.name.trim(), other.name.trim()],
                is_erasure: false,
                difference: Difference::Name(
                    own.title.clone(),
                    [own.name.clone(), other.name.clone()],
                ),
            };
            if self.decide(&key, pair).side == Side::File {
                own.name.clone_from(&other.name);
            }
        }
    }

    fn answers(&mut self, key: &str, local: &mut Progress, imported: &Progress) {
        for (imported_id, original) in &imported.submission.answers {
            if original.is_empty() && !local.submission.answers.contains_key(imported_id) {
                continue;
            }
            let id = local_id(local, &imported.submission, imported_id);
            // The code is merged by step, and the student page then copies it from the editor.
            if local.copy.labs().any(|(item, _)| item == id) {
                continue;
            }
            let mut answer = original.clone();
            if let Some(solution) = &mut answer.solution {
                solution.move_to_item(imported_id, &id);
            }
            let mut file_history =
                History::in_file(imported.history.answers.get(imported_id), original);
            file_history.convert(original, &answer);

            let merged = self.answer(key, local, &id, answer, &file_history);
            let own = local.submission.answer_mut(&id);
            if *own != merged {
                *own = merged;
                local.changed_items.retain(|item| *item != id);
                local.changed_items.extend(imported.changed_items.contains(&id).then_some(id));
            }
        }
    }

    /// Returns the merged answer to an item, and updates its history.
    fn answer(
        &mut self,
        key: &str,
        local: &mut Progress,
        id: &str,
        imported: Answer,
        file_history: &History,
    ) -> Answer {
        let is_declined = crate::upgrade::work::declined(local, id, &imported);
        let history = local.history.answers.entry(id.to_owned()).or_default();
        let Some(own) = local.submission.answers.get(id) else {
            *history = file_history.clone();
            return imported;
        };
        if *own == imported {
            history.join(file_history);
            return imported;
        }
        if is_declined {
            history.inherit(file_history);
        }

        // Concurrent answers to different questions of one item need no choice.
        let mut values = [own.clone(), imported.clone()];
        let combined = [combine(own, &imported), combine(&imported, own)];
        let is_erasure = combined[1] != combine(&imported, &Answer::default());
        if history.compare(file_history) == Ancestry::Concurrent {
            values = combined;
            // Either solution earns the same points.
            if own.solves_same_exercise(&imported) {
                values[1].solution.clone_from(&own.solution);
            }
            if values[0] == values[1] {
                let [merged, _] = values;
                adopt(history, file_history, &merged, self.salt);
                return merged;
            }
        }

        let shown = Box::new(values.clone());
        let difference = Difference::Answer(local.copy.clone(), id.to_owned(), shown);
        let pair =
            Pair { history, file_history, values: values.each_ref(), is_erasure, difference };
        let side = self.decide(&(key, id), pair).side;
        let [chosen, _] = side.first(values);
        chosen
    }
}

/// Makes `history` that of an answer that combines both copies. If one copy had nothing to add, the
/// other's version stays, so that its later edits replace it without a question.
fn adopt(history: &mut History, file_history: &History, merged: &Answer, salt: Salt) {
    let mut other = file_history.clone();
    if other.describes(merged) {
        std::mem::swap(history, &mut other);
    }
    history.inherit(&other);
    history.record(merged, salt);
}

fn lab_answers(work: &Progress) -> impl Iterator<Item = (&str, StepCode)> {
    work.copy.labs().filter_map(|(item, step)| {
        let answer = work.submission.answers.get(item).filter(|answer| !answer.is_empty())?;
        Some((step, StepCode::from_answer(answer)))
    })
}

/// Returns the ID under which to store an imported answer. The sides can use different IDs for a
/// removed item, and its answer needs its outline in case the item returns.
fn local_id(local: &mut Progress, imported: &Submission, id: &str) -> String {
    let is_removed = |id: &str| local.copy.position(id).is_none();
    let Some(item) = imported.outline.iter().find(|item| item.id == id && is_removed(id)) else {
        return id.into();
    };
    let Submission { outline, answers, .. } = &mut local.submission;
    if outline.is_empty() {
        *outline = local.copy.outline();
    }
    let is_same = |own: &&ItemOutline| is_removed(&own.id) && own.is_identical(item);
    if let Some(own) = outline.iter().find(is_same) {
        return own.id.clone();
    }
    let mut item = item.clone();
    while answers.contains_key(&item.id) {
        item.id.push('~');
    }
    outline.push(item.clone());
    item.id
}

/// Returns `preferred`, with the parts that only `other` has.
fn combine(preferred: &Answer, other: &Answer) -> Answer {
    let mut combined = Answer { responses: Vec::new(), ..preferred.clone() };
    if combined.solution.is_none() {
        combined.solution.clone_from(&other.solution);
    }
    if combined.source.is_empty() {
        combined.source.clone_from(&other.source);
    }
    if combined.solution == other.solution && combined.source == other.source {
        combined.finished |= other.finished;
    }
    for answer in [other, preferred] {
        for (question, response) in answer.responses.iter().enumerate() {
            if !response.is_empty() {
                combined.set_response(question, response.clone());
            }
        }
    }
    combined
}
