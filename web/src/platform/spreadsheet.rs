//! Reads submissions from text, CSV, .xlsx and ZIP files.

use quorate_assignment::limits::ARCHIVE_BYTES_MAX;
use quorate_assignment::{Archive, Error, FileContent, is_workbook, read_archive};
use quorate_core::{Language, tr};
use web_sys::File;

use crate::platform::browser;
use crate::platform::deferred::{Loaded, enter};
use crate::platform::text_file::{decode, decode_paths};

/// The file types that a file picker should offer for a table.
pub(crate) const FILE_TYPES: &str = ".csv,.tsv,.txt,.xlsx,.html,text/*";
/// The length of the file signature that identifies the format, in bytes.
const SIGNATURE_BYTES: i32 = 8;

type ReadArchive = fn(&[u8]) -> Result<Archive, Error>;

/// Loads the ZIP and .xlsx parsers. They have their own chunk, because students never need them.
#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(workbook, fallible))]
fn workbook() -> Loaded<ReadArchive> {
    Ok(read_archive)
}

/// The content of a file that the teacher chose.
pub(crate) enum OpenedFile {
    Single(FileContent),
    /// The path and content of each file in a ZIP archive.
    Archive(Vec<(String, FileContent)>),
}

/// Reads a file, or returns an error message.
pub(crate) async fn open_file(file: &File, language: Language) -> Result<OpenedFile, String> {
    let not_text = tr!(
        language,
        "Could not read the file. It must be an .xlsx file, or a text or CSV file of at most 8 MB. \
         UTF-16 needs a byte order mark."
    );
    let text = async |bytes: &[u8], name: &str| {
        let text = decode(bytes, name).await.map_err(|error| error.render(language))?;
        Ok::<_, String>(text.map(FileContent::Text))
    };
    if !is_workbook(&browser::read_prefix(file, SIGNATURE_BYTES).await) {
        let bytes = browser::read_bytes(file, browser::IMPORT_BYTES_MAX).await.or(Err(not_text))?;
        return Ok(OpenedFile::Single(text(&bytes, &file.name()).await?.ok_or(not_text)?));
    }
    let bytes = browser::read_bytes(file, ARCHIVE_BYTES_MAX).await;
    let bytes = bytes.map_err(|error| error.render(language))?;
    let read = enter!(workbook).ok_or(tr!(
        language,
        "Could not load the .xlsx and ZIP reader. Check your connection and try again."
    ))?;
    let files = match read(&bytes).map_err(|error| error.render(language))? {
        Archive::Workbook(content) => return Ok(OpenedFile::Single(content)),
        Archive::Files(files) => files,
    };

    let paths = Vec::from_iter(files.iter().map(|(path, _)| path.clone()));
    let paths = decode_paths(&paths).await.map_err(|error| error.render(language))?;
    let mut contents = Vec::new();
    for (path, (_, bytes)) in paths.into_iter().zip(files) {
        let content = match bytes {
            Ok(bytes) => text(&bytes, &path).await?.ok_or_else(|| not_text.to_owned()),
            Err(error) => Err(error.render(language)),
        };
        contents.push((path, content.unwrap_or_else(FileContent::Unreadable)));
    }
    Ok(OpenedFile::Archive(contents))
}

/// Like [`open_file`], but rejects archives.
pub(crate) async fn open_table(file: &File, language: Language) -> Result<FileContent, String> {
    match open_file(file, language).await? {
        OpenedFile::Single(content) => Ok(content),
        OpenedFile::Archive(_) => {
            Err(tr!(language, "This is a ZIP archive. Open it with “Add files” in the gradebook.")
                .to_owned())
        }
    }
}
