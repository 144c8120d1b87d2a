//! Reads ZIP files in memory: either an .xlsx workbook or a download of submissions.

use std::io::{Cursor, Read};

use quorate_core::{Phrase, phrase, tr};

use zip::ZipArchive;

use crate::encoding::RawName;
use crate::error::{Error, Result};
use crate::gradebook::FileContent;
use crate::limits::{ARCHIVE_BYTES_MAX, ARCHIVE_ENTRIES_MAX, ARCHIVE_ENTRY_BYTES_MAX};
use crate::token::too_large;
use crate::workbook::read_workbook;

static DAMAGED: &Phrase<0> =
    phrase!("The ZIP or .xlsx file is damaged. Download it again, or save the spreadsheet as CSV.");

const SYSTEM_NAMES: [&str; 6] =
    ["__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini", ".directory", ".git"];
/// Those of macOS's resource forks and of LibreOffice's lock files.
const SYSTEM_PREFIXES: [&str; 2] = ["._", ".~lock."];
/// The flag of an entry whose name is UTF-8.
const UTF8_FLAG: u16 = 1 << 11;
/// Starts each entry of the central directory.
const ENTRY_SIGNATURE: &[u8] = b"PK\x01\x02";

/// The content of a ZIP file.
#[derive(Debug)]
pub enum Archive {
    /// The worksheets of an .xlsx workbook.
    Workbook(FileContent),
    /// The path and content of each file but the [system files](is_system_file), in path order.
    Files(Vec<(RawName, Result<Vec<u8>>)>),
}

/// True for the files that operating systems and tools are known to add to a folder or archive. Any
/// other file may be a student's work.
#[must_use]
pub fn is_system_file(path: &str) -> bool {
    path.split('/').any(|name| {
        SYSTEM_NAMES.iter().any(|known| known.eq_ignore_ascii_case(name))
            || SYSTEM_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
    })
}

/// Reads a ZIP file. Archives inside it are not expanded.
///
/// # Errors
/// Fails if the archive is damaged or exceeds a limit. A damaged entry affects only that entry.
pub fn read_archive(bytes: &[u8]) -> Result<Archive> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| Error::new(DAMAGED))?;
    // Other office documents are ZIP files too, and must not be mistaken for a set of submissions.
    if ["_rels/.rels", "mimetype"].iter().any(|name| archive.index_for_name(name).is_some()) {
        return read_workbook(bytes).map(Archive::Workbook);
    }
    if archive.len() > ARCHIVE_ENTRIES_MAX {
        return Err(Error::localized(|language| {
            tr!(language, "The archive has more than {max} entries.", max = ARCHIVE_ENTRIES_MAX)
        }));
    }
    // The library keeps only one of the entries with the same name.
    let directory = bytes.get(archive.central_directory_start() as usize..).unwrap_or_default();
    if directory.windows(4).filter(|bytes| *bytes == ENTRY_SIGNATURE).count() > archive.len() {
        return Err(Error::new(phrase!(
            "Several files in the archive have the same name. Extract them, and add the folder."
        )));
    }
    let mut files = Vec::new();
    let mut total_bytes = 0;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index).map_err(|_| Error::new(DAMAGED))?;
        // In GBK, Big5 and Shift_JIS, a character can end with the byte of a backslash.
        let path = match str::from_utf8(entry.name_raw()) {
            Ok(path) => path.replace('\\', "/").into_bytes(),
            Err(_) => entry.name_raw().to_vec(),
        };
        let is_utf8 = entry.flags().as_u16() & UTF8_FLAG != 0;
        drop(entry);
        if path.ends_with(b"/") || is_system_file(&String::from_utf8_lossy(&path)) {
            continue;
        }
        // The sizes in the ZIP headers cannot be trusted, so count the decompressed bytes.
        let mut content = Vec::new();
        let is_read = archive.by_index(index).is_ok_and(|entry| {
            entry.take(ARCHIVE_ENTRY_BYTES_MAX as u64 + 1).read_to_end(&mut content).is_ok()
        });
        total_bytes += content.len();
        if total_bytes > ARCHIVE_BYTES_MAX {
            return Err(too_large(ARCHIVE_BYTES_MAX));
        }
        let content = match content.len() {
            _ if !is_read => Err(Error::new(phrase!(
                "The file is damaged, is encrypted or uses an unsupported compression method."
            ))),
            0..=ARCHIVE_ENTRY_BYTES_MAX => Ok(content),
            _ => Err(too_large(ARCHIVE_ENTRY_BYTES_MAX)),
        };
        files.push((RawName { bytes: path, is_utf8 }, content));
    }
    files.sort_by(|left, right| left.0.cmp(&right.0));
    Ok(Archive::Files(files))
}
