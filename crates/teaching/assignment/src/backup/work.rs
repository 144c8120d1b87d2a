//! Merges a student's work on an assignment.

use super::{Difference, Merger, Side, StepCode};
use crate::outline::ItemOutline;
use crate::student_copy::digest;
use crate::submission::normalize_id;
use crate::{Answer, Progress, Submission};

impl Merger<'_> {
    pub(super) fn work(&mut self, key: &str, text: &str) -> Option<()> {
        let mut imported = Progress::read(text).ok()?;
        let stored = self.documents.get(key).map(|stored| Progress::read(stored));
        let stored = stored.transpose().ok()?;
        // A lab's answer is a copy of the editor's code and may lag behind it, so it is used only
        // if that code is absent, as in a progress file.
        for (step, code) in lab_answers(&imported) {
            self.steps.entry(step.into()).or_insert(code);
        }
        let Some(stored) = stored else {
            self.documents.insert(key.into(), text.into());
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
            self.identity(key, &mut local.submission, &imported.submission);
            self.answers(key, &mut local, &imported);
        } else {
            self.choose_student(key, &mut local, imported);
        }
        if local != stored {
            self.documents.insert(key.into(), local.write());
        }
        Some(())
    }

    fn agree_on_version(&mut self, key: &str, local: &mut Progress, imported: &mut Progress) {
        if local.copy != imported.copy {
            let side =
                match (local.has_replaced(&imported.copy), imported.has_replaced(&local.copy)) {
                    (true, false) => Side::Local,
                    // The other browser may have opened the links in the wrong order.
                    history => {
                        let suggested =
                            if history == (false, true) { Side::File } else { Side::Local };
                        let copies = Box::new([local.copy.clone(), imported.copy.clone()]);
                        let values = (key, &local.copy, &imported.copy);
                        self.ask(&values, suggested, Difference::Version(copies))
                    }
                };
            if side == Side::File {
                local.update(imported.copy.clone());
            }
        }
        imported.update(local.copy.clone());
        local.replaced_revisions.extend(imported.replaced_revisions.clone());
    }

    fn choose_student(&mut self, key: &str, local: &mut Progress, imported: Progress) {
        let difference = Difference::Student(Box::new([local.clone(), imported.clone()]));
        let values = (key, &local.submission, &imported.submission);
        let side = self.ask(&values, Side::Local, difference);
        for (_, step) in local.copy.labs() {
            self.steps.entry(step.into()).or_default();
            self.step_owners.insert(step.into(), side);
        }
        if side == Side::File {
            local.submission = imported.submission;
            local.changed_items = imported.changed_items;
        }
    }

    fn identity(&mut self, key: &str, local: &mut Submission, imported: &Submission) {
        if local.student_id.is_empty() {
            local.student_id.clone_from(&imported.student_id);
        }
        if !imported.name.is_empty() && imported.name.trim() != local.name.trim() {
            let names = [local.name.clone(), imported.name.clone()];
            let difference = Difference::Name(local.title.clone(), names.clone());
            if local.name.is_empty()
                || self.ask(&(key, names), Side::Local, difference) == Side::File
            {
                local.name.clone_from(&imported.name);
            }
        }
        // The next submission must sort after those from both computers.
        local.created = local.created.max(imported.created);
        local.first_created = local.first_created.or(imported.first_created);
    }

    fn answers(&mut self, key: &str, local: &mut Progress, imported: &Progress) {
        let answers = imported.submission.answers.iter().filter(|(_, answer)| !answer.is_empty());
        for (imported_id, answer) in answers {
            let id = local_id(local, &imported.submission, imported_id);
            // The code is merged by step, and the student page then copies it from the editor.
            if local.copy.labs().any(|(item, _)| item == id) {
                continue;
            }
            let mut answer = answer.clone();
            if let Some(solution) = &mut answer.solution {
                solution.move_to_item(imported_id, &id);
            }
            let own = local.submission.answer_mut(&id);
            let versions = [combine(own, &answer), combine(&answer, own)];
            let side = if versions[0] == versions[1] {
                Side::Local
            } else {
                let hash = format!("{:x}", digest(&(&id, &answer)));
                let is_better =
                    answer.finished && !own.finished && !local.declined_answers.contains(&hash);
                let suggested = if is_better { Side::File } else { Side::Local };
                let shown = Box::new(versions.clone());
                let difference = Difference::Answer(local.copy.clone(), id.clone(), shown);
                let side = self.ask(&(key, &id, &versions), suggested, difference);
                if is_better && side == Side::Local {
                    local.declined_answers.insert(hash);
                }
                side
            };
            let [chosen, _] = side.first(versions);
            let is_outdated = *own != chosen && imported.changed_items.contains(&id);
            if is_outdated && !local.changed_items.contains(&id) {
                local.changed_items.push(id);
            }
            *own = chosen;
        }
    }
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
