//! Storage for the user's Rhai source: editor drafts and guided lab solutions.
//!
//! Each draft or solution has its own storage key, so tabs that edit different documents never
//! overwrite each other's changes. If local storage is unavailable or full, the source is kept in
//! memory until the page is closed.

use quorate_assignment::backup::keys::{
    DRAFT, DRAFT_INDEX, DRAFT_RUN, HISTORY, Kind, STEP, STEP_PASSED, STEP_TESTS,
};

use crate::platform::browser::tab_storage;
use crate::platform::browser::work_storage::{has_unsaved, hold_back, read, write};

/// The file extension for Rhai source files.
pub(crate) const EXTENSION: &str = ".rhai";
/// Starts the line of a stored run that says which actions are the user's.
const RECORD_COMMENT: &str = "# record ";
/// The prefix of the keys for the runs of templates and lab steps.
const TAB_RUN: &str = "quorate-run:";

/// True if reloading the page would lose some of the user's code.
pub(crate) fn has_unsaved_changes() -> bool {
    has_unsaved(|key| {
        key.space.is_none() && matches!(key.kind, Kind::Draft | Kind::DraftIndex | Kind::Step)
    })
}

/// True if the file name has the Rhai source extension.
pub(crate) fn is_source_file(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(EXTENSION)
}

// ---- Runs

/// A document's latest run. The next run reuses its seed and actions.
pub(crate) struct StoredRun {
    pub(crate) script: String,
    /// The player's record of which actions are the user's.
    pub(crate) record: Option<String>,
}

impl StoredRun {
    fn parse(text: String) -> Self {
        match text.strip_prefix(RECORD_COMMENT).and_then(|rest| rest.split_once('\n')) {
            Some((record, script)) => Self { script: script.into(), record: Some(record.into()) },
            None => Self { script: text, record: None },
        }
    }

    /// The record is a comment, so the text is still a script.
    fn encode(&self) -> String {
        match &self.record {
            Some(record) => format!("{RECORD_COMMENT}{record}\n{}", self.script),
            None => self.script.clone(),
        }
    }
}

/// Returns this tab's latest run of the template or lab step with this name. A new tab starts with
/// the original run.
pub(crate) fn load_tab_run(name: &str) -> Option<StoredRun> {
    tab_storage::read(&format!("{TAB_RUN}{name}")).map(StoredRun::parse)
}

/// Stores or deletes the run that [`load_tab_run`] returns.
pub(crate) fn save_tab_run(name: &str, run: Option<&StoredRun>) {
    tab_storage::write(&format!("{TAB_RUN}{name}"), run.map(StoredRun::encode).as_deref());
}

// ---- Drafts

fn draft_key(number: u32) -> String {
    format!("{DRAFT}{number}")
}

/// Returns all draft numbers, with the most recently edited draft first.
pub(crate) fn draft_numbers() -> Vec<u32> {
    let index = read(DRAFT_INDEX).unwrap_or_default();
    index.split(' ').filter_map(|number| number.parse().ok()).collect()
}

/// Returns the source code of a draft.
pub(crate) fn load(number: u32) -> Option<String> {
    read(&draft_key(number))
}

/// Saves a draft and moves it to the front of the index.
pub(crate) fn save(number: u32, code: &str) {
    update(number, Some(code));
}

/// Deletes a draft.
pub(crate) fn delete(number: u32) {
    update(number, None);
    write(&run_key(number), None);
    forget_history(&draft_key(number));
}

/// Ends a document's version history. What takes its place is not an edit of it, and so never
/// replaces it on another computer without a question.
fn forget_history(key: &str) {
    write(&format!("{HISTORY}{key}"), None);
}

fn run_key(number: u32) -> String {
    format!("{DRAFT_RUN}{number}")
}

/// Returns a draft's latest run.
pub(crate) fn load_run(number: u32) -> Option<StoredRun> {
    read(&run_key(number)).map(StoredRun::parse)
}

/// Stores a draft's latest run.
pub(crate) fn save_run(number: u32, run: &StoredRun) {
    write(&run_key(number), Some(&run.encode()));
}

fn update(number: u32, code: Option<&str>) {
    write(&draft_key(number), code);
    let others = draft_numbers().into_iter().filter(|other| *other != number);
    let index = code.map(|_| number).into_iter().chain(others);
    write(DRAFT_INDEX, Some(&index.map(|it| it.to_string()).collect::<Vec<_>>().join(" ")));
}

/// Stores code as a new draft and returns its number.
pub(crate) fn create(code: &str) -> u32 {
    let number = draft_numbers().into_iter().max().unwrap_or(0).wrapping_add(1);
    save(number, code);
    number
}

/// Strips the byte order mark and converts line endings to LF, as a `<textarea>` does.
pub(crate) fn normalize(code: &str) -> String {
    code.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// Imports code from a link or file and returns the draft number. Reuses an existing draft if it
/// contains the same code.
pub(crate) fn import(code: &str) -> u32 {
    let code = normalize(code);
    draft_numbers()
        .into_iter()
        .find(|number| has_code(*number, &code))
        .unwrap_or_else(|| create(&code))
}

/// Like [`import`], but reuses a draft only if its latest run also matches `script`. Existing
/// drafts are never modified.
pub(crate) fn import_with_run(code: &str, script: &str) -> u32 {
    let code = normalize(code);
    let is_same = |number: &u32| {
        has_code(*number, &code) && load_run(*number).is_some_and(|run| run.script == script)
    };
    draft_numbers().into_iter().find(is_same).unwrap_or_else(|| {
        let number = create(&code);
        save_run(number, &StoredRun { script: script.to_owned(), record: None });
        number
    })
}

fn has_code(number: u32, code: &str) -> bool {
    load(number).is_some_and(|it| it.trim_end() == code.trim_end())
}

// ---- Guided labs

/// The user's saved work on a guided lab step.
pub(crate) struct StepWork {
    /// The most recently edited code.
    pub(crate) source: String,
    /// The latest code that passed all tests, which may have changed since.
    pub(crate) passing_source: Option<String>,
}

fn step_key(name: &str) -> String {
    format!("{STEP}{name}")
}

fn passing_key(name: &str) -> String {
    format!("{STEP_PASSED}{name}")
}

fn tests_version_key(name: &str) -> String {
    format!("{STEP_TESTS}{name}")
}

/// Returns the saved work for the step `name` (in `LAB/STEP` format), or `None` if the user has not
/// started that step.
pub(crate) fn step_work(name: &str) -> Option<StepWork> {
    let passing_source = read(&passing_key(name));
    let source = read(&step_key(name)).or_else(|| passing_source.clone())?;
    Some(StepWork { source, passing_source })
}

/// Stores the code of a step.
pub(crate) fn save_step(name: &str, source: &str) {
    write(&step_key(name), Some(source));
}

/// Keeps a step's code as a draft, and returns its number. The step's stored code is not replaced
/// until the draft is saved.
pub(crate) fn copy_step(name: &str, source: &str) -> u32 {
    let number = import(source);
    forget_history(&step_key(name));
    hold_back(&step_key(name));
    hold_back(&passing_key(name));
    number
}

/// Records that `source` passed a version of a step's tests.
pub(crate) fn save_pass(name: &str, source: &str, tests_version: &str) {
    write(&passing_key(name), Some(source));
    write(&tests_version_key(name), Some(tests_version));
}

/// The version of the tests that a step has passed. A pass has no version if it comes from an early
/// release or from a submission.
pub(crate) fn passed_version(name: &str) -> Option<String> {
    read(&passing_key(name))?;
    read(&tests_version_key(name))
}

/// True if a step has passed the tests of this release. Unlike `lab_passes`, this needs no lab.
pub(crate) fn has_passed_in_this_release(name: &str) -> bool {
    passed_version(name).is_some_and(|it| it.starts_with(concat!(env!("CARGO_PKG_VERSION"), "/")))
}

/// Withdraws a step's pass if it belongs to `failing_source`. The user's code is kept.
pub(crate) fn withdraw_pass(name: &str, failing_source: &str) {
    let Some(work) = step_work(name) else { return };
    if work.passing_source.is_none_or(|it| it.trim_end() != failing_source.trim_end()) {
        return;
    }
    if work.source.trim_end() == failing_source.trim_end() {
        // Code that passed without being edited is stored only as the passing source.
        save_step(name, &work.source);
    } else {
        import(failing_source);
        hold_back(&passing_key(name));
    }
    write(&passing_key(name), None);
    write(&tests_version_key(name), None);
}

/// Deletes the saved code for a step, and the run that contains it.
pub(crate) fn delete_step(name: &str) {
    save_tab_run(name, None);
    write(&step_key(name), None);
    forget_history(&step_key(name));
    write(&tests_version_key(name), None);
    write(&passing_key(name), None);
}
