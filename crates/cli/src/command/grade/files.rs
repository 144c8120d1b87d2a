//! Reads the files, directories and ZIP archives that are passed to `quorate grade`.

use std::path::Path;

use quorate_assignment::{
    Archive, FileContent, Input, InputRole, is_hidden_file, is_workbook, read_archive,
    read_workbook,
};
use quorate_core::tr;

use crate::arguments::language;
use crate::{CliError, input};

/// The maximum directory depth, which also ends a cycle of symbolic links.
const DEPTH_MAX: usize = 8;

/// Reads the inputs. A file that is not text becomes an unreadable input, because students can
/// upload anything. It is an error only if it is the sole input or a `--scores` file.
pub(super) fn read(arguments: &[String], scores: &[String]) -> Result<Vec<Input>, CliError> {
    let mut inputs = Vec::new();
    for argument in arguments {
        add(argument, InputRole::Selected, DEPTH_MAX, &mut inputs)?;
    }
    for file in scores {
        let (name, bytes) = input::bytes(file)?;
        inputs.push(Input::new(&name, content(&bytes), InputRole::Scores));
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

fn add(path: &str, role: InputRole, depth: usize, inputs: &mut Vec<Input>) -> Result<(), CliError> {
    if let Some(entries) = Path::new(path).read_dir().ok().filter(|_| depth > 0) {
        let entries =
            entries.flatten().filter(|it| !is_hidden_file(&it.file_name().to_string_lossy()));
        let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
        paths.sort();
        return paths.iter().try_for_each(|it| {
            add(&it.to_string_lossy(), InputRole::Collected, depth - 1, inputs)
        });
    }
    let (name, bytes) = input::bytes(path)?;
    let content =
        match (role == InputRole::Selected && is_workbook(&bytes)).then(|| read_archive(&bytes)) {
            None => content(&bytes),
            Some(Err(error)) => unreadable(error),
            Some(Ok(Archive::Workbook(content))) => content,
            Some(Ok(Archive::Files(files))) => {
                inputs.extend(files.into_iter().map(|(path, bytes)| {
                    let content = bytes.map_or_else(unreadable, |bytes| text(&bytes));
                    Input::new(&format!("{name}/{path}"), content, InputRole::Collected)
                }));
                return Ok(());
            }
        };
    inputs.push(Input::new(&name, content, role));
    Ok(())
}

fn content(bytes: &[u8]) -> FileContent {
    if is_workbook(bytes) { read_workbook(bytes).unwrap_or_else(unreadable) } else { text(bytes) }
}

fn text(bytes: &[u8]) -> FileContent {
    let reason =
        tr!(language(), "This is not a text file. If it is a table, save the spreadsheet as CSV.");
    input::decode_text(bytes, "")
        .map_or_else(|_| FileContent::Unreadable(reason.to_owned()), FileContent::Text)
}

fn unreadable(error: quorate_assignment::Error) -> FileContent {
    FileContent::Unreadable(error.render(language()))
}
