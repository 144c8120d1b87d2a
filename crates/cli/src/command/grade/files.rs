//! Reads the files, directories and ZIP archives that are passed to `quorate grade`.

use std::path::{Path, PathBuf};

use quorate_assignment::{
    Archive, FileContent, Input, InputRole, RawName, decode_names, is_system_file, is_workbook,
    read_archive, read_workbook,
};
use quorate_core::tr;

use crate::language::language;
use crate::{CliError, input};

/// The maximum directory depth, which also ends a cycle of symbolic links.
const DEPTH_MAX: usize = 8;
/// The maximum number of files below a directory, so that a mistaken `/` or `~` is rejected early.
const FILES_MAX: usize = 100_000;

/// Reads the inputs. A file that is not text becomes an unreadable input, because students can
/// upload anything. It is an error only if it is the sole input or a `--scores` file.
pub(super) fn read(arguments: &[String], scores: &[String]) -> Result<Vec<Input>, CliError> {
    let mut inputs = Vec::new();
    for argument in arguments {
        if Path::new(argument).is_dir() {
            add_directory(Path::new(argument), &mut inputs)?;
        } else {
            add_file(argument, &mut inputs)?;
        }
    }
    for file in scores {
        let (name, bytes) = input::bytes(file)?;
        inputs.push(Input::new(&name, content(&bytes, &name), InputRole::Scores));
    }
    let is_single = inputs.len() == 1;
    for input in &mut inputs {
        input.shows_name = !is_single || input.role == InputRole::Scores;
        let is_required =
            input.role == InputRole::Scores || (input.role == InputRole::Selected && is_single);
        if let (FileContent::Unreadable(reason), true) = (&input.content, is_required) {
            return Err(CliError::new(reason).at(&input.name));
        }
    }
    Ok(inputs)
}

fn add_directory(directory: &Path, inputs: &mut Vec<Input>) -> Result<(), CliError> {
    let mut paths = Vec::new();
    list_files(directory.to_owned(), DEPTH_MAX, &mut paths);
    if paths.len() > FILES_MAX {
        let reason = tr!(language(), "the directory has more than {max} files", max = FILES_MAX);
        return Err(CliError::new(reason)
            .at(&directory.to_string_lossy())
            .help(tr!(language(), "pass only the directory that holds the submissions")));
    }
    // Only the names below the directory can be in another encoding.
    let names = paths.iter().map(|path| path.strip_prefix(directory).unwrap_or(path));
    let names = Vec::from_iter(names.map(|path| RawName {
        bytes: path.as_os_str().as_encoded_bytes().to_vec(),
        is_utf8: path.to_str().is_some(),
    }));
    for (path, name) in paths.iter().zip(decode_names(&names)) {
        let name = directory.join(name).to_string_lossy().into_owned();
        let content = content(&input::bytes_at(path, &name)?, &name);
        inputs.push(Input::new(&name, content, InputRole::Collected));
    }
    Ok(())
}

/// Appends the files at or below `path`, and stops once there are more than [`FILES_MAX`].
fn list_files(path: PathBuf, depth: usize, files: &mut Vec<PathBuf>) {
    if files.len() > FILES_MAX {
        return;
    }
    let Some(entries) = path.read_dir().ok().filter(|_| depth > 0) else { return files.push(path) };
    let entries = entries.flatten().filter(|it| !is_system_file(&it.file_name().to_string_lossy()));
    let mut paths = Vec::from_iter(entries.map(|entry| entry.path()));
    paths.sort();
    paths.into_iter().for_each(|path| list_files(path, depth - 1, files));
}

fn add_file(argument: &str, inputs: &mut Vec<Input>) -> Result<(), CliError> {
    let (name, bytes) = input::bytes(argument)?;
    let content = match is_workbook(&bytes).then(|| read_archive(&bytes)) {
        None => text(&bytes, &name),
        Some(Err(error)) => unreadable(error),
        Some(Ok(Archive::Workbook(content))) => content,
        Some(Ok(Archive::Files(files))) => {
            let paths = decode_names(&Vec::from_iter(files.iter().map(|(path, _)| path.clone())));
            for (path, (_, bytes)) in paths.iter().zip(files) {
                let name = format!("{name}/{path}");
                let content = bytes.map_or_else(unreadable, |bytes| text(&bytes, &name));
                inputs.push(Input::new(&name, content, InputRole::Collected));
            }
            return Ok(());
        }
    };
    inputs.push(Input::new(&name, content, InputRole::Selected));
    Ok(())
}

fn content(bytes: &[u8], name: &str) -> FileContent {
    if is_workbook(bytes) {
        read_workbook(bytes).unwrap_or_else(unreadable)
    } else {
        text(bytes, name)
    }
}

fn text(bytes: &[u8], name: &str) -> FileContent {
    let reason = tr!(
        language(),
        "This is not a text file, or is UTF-16 without a byte order mark. If it is a table, save \
         the spreadsheet as CSV in UTF-8."
    );
    input::decode_text(bytes, name)
        .map_or_else(|_| FileContent::Unreadable(reason.to_owned()), FileContent::Text)
}

fn unreadable(error: quorate_assignment::Error) -> FileContent {
    FileContent::Unreadable(error.render(language()))
}
