//! Exports and imports the user's progress.
//!
//! The file has one entry per line: a name, a tab and a result. The result is `finished` for a
//! lesson, `right` or `wrong` for a question, and the solution link for an exercise. One line
//! has the reader's place in the course. The others contain the documents of the [`backup`] module.

mod documents;

use std::collections::BTreeSet;

use quorate_assignment::backup::Documents;
use quorate_assignment::backup::keys::{BOOKMARK, Key, Kind, Owner, RESULTS};
use quorate_core::{Text, text};
use quorate_scenario::compressed;
use web_sys::File;
use yew::platform::spawn_local;

use crate::platform::browser::{
    load_from_storage, save_file, save_to_storage, storage, storage_keys,
};
use crate::platform::deferred::{UiChunk, try_load};
use crate::platform::text_file::read_text;
use crate::state::{AppAction, CompletedLessons, Dispatcher};
use crate::students;

const FILE_STEM: &str = "quorate-progress";
/// The maximum size of an imported file. It is well above the browser's per-site storage quota,
/// so no exported file can be larger.
const FILE_BYTES_MAX: usize = 64 << 20;

/// The success or error message to show after an import. There is none if a dialog takes over.
pub(crate) type ImportResult = Result<Option<Text>, Box<Text>>;

/// All saved progress. Lessons and tasks are stored separately.
#[derive(Clone, PartialEq, Debug, Default)]
struct Progress {
    lessons: CompletedLessons,
    /// The entries for questions and exercises.
    tasks: Vec<String>,
    /// The place from which the reader continues the course.
    bookmark: Option<String>,
}

enum Entry<'a> {
    Lesson(&'a str),
    Task(&'a str),
    Bookmark(&'a str),
    Document,
}

impl<'a> Entry<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let (name, result) = line.split_once('\t')?;
        let is_word = |text: &str| !text.is_empty() && !text.contains(char::is_whitespace);
        let is_question = name.rsplit_once(" #").is_some_and(|(_, n)| n.parse::<u32>().is_ok());
        match result {
            _ if documents::parse(line).is_some() => Some(Self::Document),
            _ if name == BOOKMARK => Some(Self::Bookmark(result)),
            "finished" => is_word(name).then_some(Self::Lesson(name)),
            "right" | "wrong" => is_question.then_some(Self::Task(line)),
            link => {
                let has_version = link.starts_with("1.") || link.starts_with(compressed::PREFIX);
                (is_word(link) && has_version).then_some(Self::Task(line))
            }
        }
    }
}

/// Returns the non-blank lines with their line numbers, skipping any byte order mark.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim_end);
    (1..).zip(lines).filter(|(_, line)| !line.is_empty())
}

impl Progress {
    fn load() -> Self {
        let [lessons, tasks] = [CompletedLessons::STORAGE_KEY, RESULTS]
            .map(|key| load_from_storage(key).unwrap_or_default());
        Self {
            lessons: CompletedLessons::parse(&lessons),
            tasks: tasks.lines().map(Into::into).collect(),
            bookmark: load_from_storage(BOOKMARK),
        }
    }

    fn store(&self) {
        save_to_storage(CompletedLessons::STORAGE_KEY, &self.lessons.encode());
        save_to_storage(RESULTS, &self.task_lines());
        if let Some(bookmark) = &self.bookmark {
            save_to_storage(BOOKMARK, bookmark);
        }
    }

    fn task_lines(&self) -> String {
        self.tasks.iter().flat_map(|entry| [entry, "\n"]).collect()
    }

    fn to_file(&self) -> String {
        let lessons = self.lessons.names().flat_map(|name| [name, "\tfinished\n"]);
        let bookmark = self.bookmark.iter().flat_map(|place| [BOOKMARK, "\t", place, "\n"]);
        lessons.chain(bookmark).collect::<String>() + self.task_lines().as_str()
    }

    fn len(&self) -> usize {
        self.lessons.names().count() + self.tasks.len() + usize::from(self.bookmark.is_some())
    }

    /// Returns this progress merged with the entries in `file`. If a task has conflicting results,
    /// both are kept. The file's bookmark counts only if there is none.
    fn merged_with(&self, file: &str) -> Result<Self, Box<Text>> {
        let (mut lessons, mut tasks) = (Vec::new(), self.tasks.clone());
        let mut bookmark = self.bookmark.clone();
        let mut seen_lessons: BTreeSet<&str> = self.lessons.names().collect();
        let mut seen_tasks: BTreeSet<&str> = self.tasks.iter().map(String::as_str).collect();
        for (number, line) in lines(file) {
            match Entry::parse(line) {
                Some(Entry::Lesson(name)) if seen_lessons.insert(name) => lessons.push(name),
                Some(Entry::Task(entry)) if seen_tasks.insert(entry) => tasks.push(entry.into()),
                Some(Entry::Bookmark(place)) if bookmark.is_none() => bookmark = Some(place.into()),
                Some(_) => {}
                None => {
                    return Err(text!(
                        "Nothing was imported: line {line} is not a progress entry. Choose a file \
                         that was created with “Export progress”.",
                        line = number
                    )
                    .into());
                }
            }
        }
        // The lesson that was most recently finished in this browser must stay last in the list,
        // because the gallery uses it to decide where the user left off.
        lessons.extend(self.lessons.names());
        Ok(Self { lessons: CompletedLessons::parse(&lessons.join(" ")), tasks, bookmark })
    }
}

/// Downloads the student's work as a file, through a dialog if it may have to ask who is working,
/// or to say that a teacher's documents are left out.
pub(crate) fn export_progress(dispatcher: &Dispatcher) {
    let needs_dialog = |key: &String| {
        let key = Key::parse(key);
        // Up to release 1.10, only the assignments themselves named their students.
        key.kind == Kind::Work || (key.owner == Owner::Teacher && key.is_in_backup())
    };
    if students::may_exist() || storage_keys().iter().any(needs_dialog) {
        dispatcher.dispatch(AppAction::SetExporting(true));
    } else {
        download_backup(Owner::Student);
    }
}

/// Downloads the documents of the tab's student, or of the teacher.
pub(crate) fn download_backup(owner: Owner) {
    spawn_local(async move {
        let space = storage::space();
        // The documents' formats are in the assignments' chunk. Without it, the file is still
        // complete, and an import asks about the changes that have no recorded version.
        if !documents::export(owner).is_empty()
            && try_load(UiChunk::Assignments).await
            && let Some(chunk) = UiChunk::Assignments.get()
        {
            (chunk.record_versions)();
        }
        let documents = documents::export(owner);
        if owner == Owner::Teacher {
            save_file(&format!("{FILE_STEM}-teacher.txt"), "text/plain", &documents);
        } else if space == storage::space() {
            let text = Progress::load().to_file() + documents.as_str();
            save_file(&format!("{FILE_STEM}.txt"), "text/plain", &text);
        }
    });
}

/// Returns true if the file is named like an exported progress file, such as `quorate-progress
/// (1).txt`.
pub(crate) fn is_progress_file(file: &File) -> bool {
    file.name().starts_with(FILE_STEM)
}

/// Returns true if the text starts with a progress entry, as no scenario script does. A document on
/// a later line also counts, so that an edited backup is not mistaken for a submission inside it.
pub(crate) fn is_progress_text(text: &str) -> bool {
    lines(text).next().is_some_and(|(_, line)| Entry::parse(line).is_some())
        || lines(text).any(|(_, line)| documents::has_key(line))
}

/// Merges exported progress into the saved progress. If the input is malformed, the saved progress
/// is left unchanged.
pub(crate) fn import_progress(text: &str, dispatcher: &Dispatcher) -> ImportResult {
    if lines(text).next().is_none() {
        return Err(text!("Nothing was imported: the file is empty.").into());
    }
    let has_documents = lines(text).any(|(_, line)| documents::parse(line).is_some());
    if !has_documents && !students::may_exist() && !storage::is_previewing() {
        return import_achievements(text, dispatcher).map(Some);
    }
    // The dialog can ask who is working, and which version of a document to keep.
    import_in_dialog(text, dispatcher).map(|()| None)
}

/// Like [`import_progress`], but a dialog always reports the outcome for well-formed input.
pub(crate) fn import_in_dialog(text: &str, dispatcher: &Dispatcher) -> Result<(), Box<Text>> {
    Progress::default().merged_with(text)?;
    dispatcher.dispatch(AppAction::SetPendingBackup(Some(text.into())));
    Ok(())
}

/// Returns everything in well-formed exported progress, as it would be stored.
pub(crate) fn backup_documents(text: &str) -> Documents {
    let mut documents: Documents =
        lines(text).filter_map(|(_, line)| documents::parse(line)).collect();
    let progress = Progress::default().merged_with(text).unwrap_or_default();
    documents.insert(CompletedLessons::STORAGE_KEY.into(), progress.lessons.encode());
    documents.insert(RESULTS.into(), progress.task_lines());
    documents.extend(progress.bookmark.map(|place| (BOOKMARK.into(), place)));
    documents
}

/// Merges the entries for lessons, questions and exercises, and returns the import's summary.
fn import_achievements(text: &str, dispatcher: &Dispatcher) -> Result<Text, Box<Text>> {
    let entries = lines(text).count();
    let before = Progress::load();
    let merged = before.merged_with(text)?;
    merged.store();
    dispatcher.dispatch(AppAction::ProgressImported);
    if Progress::load() != merged {
        return Err(text!("Could not save progress: browser storage is disabled or full.").into());
    }
    Ok(text!(
        "Progress imported and merged. The file has {count} entry ({new} new)."
            | "Progress imported and merged. The file has {count} entries ({new} new).",
        new = merged.len() - before.len(),
        count = entries
    ))
}

/// Reads a file and imports it with [`import_progress`].
pub(crate) async fn import_progress_file(file: &File, dispatcher: &Dispatcher) -> ImportResult {
    import_progress(&read_text(file, FILE_BYTES_MAX).await?, dispatcher)
}

#[cfg(test)]
mod tests {
    use quorate_core::Language::English;

    use super::*;

    const FILE: &str = "a/one\tfinished\na/two\tfinished\na/one #2\twrong\n\
                        exercise/b\t1.a.n5~350.cut.B-ACDE~497029u.end\n第 3 周 #1\tright\n";

    fn read(file: &str) -> Progress {
        Progress::default().merged_with(file).expect("the progress file should parse")
    }

    #[test]
    fn import_and_export_round_trip() {
        assert_eq!(read(FILE).to_file(), FILE);
        let edited_on_windows = format!("\u{feff}{}\r\n", FILE.replace('\n', "\r\n"));
        assert_eq!(read(&edited_on_windows).to_file(), FILE);
    }

    #[test]
    fn merge_keeps_each_entry_exactly_once() {
        let local = "a/three\tfinished\na/one\tfinished\na/one #2\tright\nexercise/b\t1.a~9.end\n";
        let merged = read(local).merged_with(FILE).expect("the progress file should parse");
        let exported = merged.to_file();
        for entry in local.lines().chain(FILE.lines()) {
            assert_eq!(exported.lines().filter(|line| *line == entry).count(), 1, "{entry}");
        }
        assert_eq!(merged.lessons.latest(), Some("a/one"));
        assert_eq!(merged.merged_with(FILE), Ok(merged.clone()));
    }

    #[test]
    fn a_bookmark_is_exported_and_imported_only_where_there_is_none() {
        let file = "quorate-bookmark\tlearn/log #/learn/log?stop=2\n";
        assert_eq!(read(file).to_file(), file);
        let local = read("quorate-bookmark\tlearn/terms #/learn/terms?stop=3\n");
        assert_eq!(local.merged_with(file), Ok(local.clone()));
    }

    #[test]
    fn error_reports_malformed_line_number() {
        for line in ["a/one", "a/one\tdone", "a b\tfinished", "a/one\tright", "b\t1.a\tmore"] {
            let error = Progress::default().merged_with(&format!("{FILE}\n{line}\n"));
            let message = error.expect_err(line).render(English);
            assert!(message.contains("line 7 "), "{line}: {message}");
        }
    }

    #[test]
    fn scripts_are_not_mistaken_for_progress() {
        assert!(is_progress_text(FILE));
        for script in ["", "quorate 1\na n3", "a\tn3\n100\tcrash A", "1.a.n3~9.end"] {
            assert!(!is_progress_text(script), "{script}");
        }
    }
}
