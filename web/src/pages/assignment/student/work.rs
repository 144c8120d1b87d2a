//! A student's saved work on one assignment.

use std::rc::Rc;

use quorate_assignment::backup::keys::{Key, Kind, Owner, PREVIEW_SUFFIX, WORK};
use quorate_assignment::backup::{Documents, progress_file};
use quorate_assignment::owners::Parcel;
use quorate_assignment::{Answer, Mode, Progress, StudentCopy};
use quorate_core::Language;

use super::parcels::is_own_parcel;
use crate::drafts;
use crate::navigation::{ITEM_PARAMETER, assignment_item, oversized_script};
use crate::pages::assignment::store::StorageSlot;
use crate::pages::assignment::{CATALOG, labs, lessons, record_versions};
use crate::platform::browser::{self, work_storage};
use crate::state::{AppAction, Dispatcher, Page, Route};
use crate::students;

/// The query parameter that marks a page as a teacher's preview.
pub(in crate::pages::assignment) const PREVIEW_OPTION: &str = "&preview=1";

/// A handle to the saved work on an assignment.
#[derive(Clone, PartialEq)]
pub(in crate::pages::assignment) struct SavedWork {
    key: String,
}

impl SavedWork {
    pub(in crate::pages::assignment) fn new(copy: &StudentCopy, is_preview: bool) -> Self {
        Self { key: copy.storage_key() + if is_preview { PREVIEW_SUFFIX } else { "" } }
    }

    /// If the current URL refers to an assignment item, returns the assignment's saved work and the
    /// item's ID.
    pub(super) fn from_url() -> Option<(Self, String)> {
        let parameter = assignment_item()?;
        let (key, item) = parameter.split_once('.')?;
        Some((Self { key: key.to_owned() }, item.to_owned()))
    }

    pub(super) fn is_preview(&self) -> bool {
        self.key.ends_with(PREVIEW_SUFFIX)
    }

    pub(in crate::pages::assignment) fn slot(&self) -> StorageSlot<Progress> {
        StorageSlot::new(format!("{WORK}{}", self.key))
    }

    /// Returns the link to the assignment, even if only another student has opened it.
    pub(super) fn any_students_link(&self) -> String {
        let own = format!("{WORK}{}", self.key);
        let stored = work_storage::read_all(|key| key.kind == Kind::Work);
        let texts = stored.iter().filter(|(key, _)| Key::parse(key).plain == own);
        match texts.filter_map(|(_, text)| Progress::read(text).ok()).next_back() {
            Some(progress) => self.fragment(&progress.copy),
            None => Page::Assignments.href().to_owned(),
        }
    }

    /// True if the student has answered an item, or written code for one.
    pub(super) fn is_started(&self) -> bool {
        let Some(progress) = self.slot().get() else { return false };
        progress.has_answers()
            || progress.copy.labs().any(|(_, step)| drafts::step_work(step).is_some())
    }

    /// The parcels that have nothing but other answers to this assignment.
    pub(super) fn unmerged(&self) -> Vec<Parcel> {
        let own = format!("{WORK}{}", self.key);
        let mut parcels = students::parcels(is_own_parcel);
        parcels.retain(|parcel| parcel.documents.keys().all(|key| *key == own));
        parcels
    }

    /// Returns the documents to import in order to merge `progress` into this work.
    pub(super) fn as_file(&self, progress: &Progress) -> Rc<Documents> {
        Rc::new(Documents::from([(format!("{WORK}{}", self.key), progress.write())]))
    }

    /// Returns the content of a progress file for this work.
    pub(super) fn progress_file(&self) -> Option<String> {
        record_versions();
        progress_file(
            &work_storage::read_all(|key| key.is_in_backup()),
            &format!("{WORK}{}", self.key),
        )
    }

    /// Initializes the saved progress, or migrates it to this version of the assignment. Returns
    /// the version that this replaces.
    pub(super) fn open(&self, copy: &StudentCopy) -> Option<StudentCopy> {
        if self.slot().get().is_none() {
            self.slot().set(Progress::new(copy.clone()));
        }
        self.fill_in_student();
        let saved = self.slot().get()?;
        // An old tab must not undo a correction, but a preview always shows the teacher's draft.
        if saved.copy == *copy || (saved.has_replaced(copy) && !self.is_preview()) {
            return None;
        }
        self.slot().update(|progress| progress.update(copy.clone()));
        Some(saved.copy.clone())
    }

    /// Gives the work the ID and the name of this tab's student, where it has none.
    pub(super) fn fill_in_student(&self) {
        let Some(student) = students::current() else { return };
        let Some(saved) = self.slot().get() else { return };
        let Progress { copy, submission, .. } = &*saved;
        if submission.student_id.is_empty() {
            self.slot().update(|progress| progress.submission.set_student_id(copy, &student.id));
        }
        if submission.name.is_empty() && !student.name.is_empty() {
            self.slot().update(|progress| progress.submission.name = student.name);
        }
    }

    pub(in crate::pages::assignment) fn update_answer(
        &self,
        item: &str,
        change: impl FnOnce(&mut Answer),
    ) {
        self.slot().update(|progress| {
            progress.changed_items.retain(|id| id != item);
            change(progress.submission.answer_mut(item));
        });
    }

    /// Copies the student's lab code and finished lessons into the answers.
    pub(super) fn collect_outside_work(&self) {
        let Some(progress) = self.slot().get() else { return };
        for task in progress.copy.tasks("", &CATALOG, Language::default()).unwrap_or_default() {
            let saved = progress.submission.answers.get(&task.id);
            let answer =
                labs::current_answer(&task, saved).or_else(|| lessons::stored_answer(&task));
            if let Some(answer) = answer.filter(|it| Some(it) != saved) {
                self.update_answer(&task.id, |saved| *saved = answer);
            }
        }
    }

    /// Returns the URL fragment of the student page.
    pub(super) fn fragment(&self, copy: &StudentCopy) -> String {
        copy.link("") + if self.is_preview() { PREVIEW_OPTION } else { "" }
    }

    /// Navigates to the route for an item. The URL includes the item ID, so the return link
    /// survives a reload.
    pub(super) fn open_item(&self, item: &str, route: Route, dispatcher: &Dispatcher) {
        let item = js_sys::encode_uri_component(item);
        let options = format!("?{ITEM_PARAMETER}={}.{item}", self.key);
        browser::push_history_entry(
            &route.fragment_with_options(&options),
            oversized_script(&route),
        );
        dispatcher.dispatch(AppAction::Navigate(route));
    }
}

/// Returns the assignments that this tab's student has opened, sorted by title.
pub(in crate::pages::assignment) fn saved_assignments() -> Vec<Rc<Progress>> {
    let keys = work_storage::keys(|key| key.is(Kind::Work, Owner::Student)).into_iter();
    let mut all: Vec<Rc<Progress>> = keys.filter_map(|key| StorageSlot::new(key).get()).collect();
    all.sort_by(|left, right| left.copy.title.cmp(&right.copy.title));
    all
}

/// Lists the lab steps of each graded assignment that this tab's student has opened. A teacher's
/// preview counts only while one of its items is open.
pub(crate) fn graded_steps() -> Vec<Vec<String>> {
    let keys = work_storage::keys(|key| key.is(Kind::Work, Owner::Student));
    let open = SavedWork::from_url().map(|(work, _)| work.slot());
    let slots = keys.into_iter().map(StorageSlot::<Progress>::new).chain(open);
    let graded = slots.filter_map(|slot| slot.get()).filter(|work| work.copy.mode == Mode::Graded);
    graded.map(|work| work.copy.labs().map(|(_, step)| step.to_owned()).collect()).collect()
}
