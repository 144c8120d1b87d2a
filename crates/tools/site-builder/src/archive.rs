//! Packages the site as a zip archive.

use std::fs::{self, DirEntry};
use std::io::{Cursor, Write};
use std::path::Path;

use eyre::Result;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// Builds a reproducible archive with all files under `quorate/`.
pub(crate) fn zip(directory: &Path) -> Result<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    add(&mut archive, directory, "quorate")?;
    Ok(archive.finish()?.into_inner())
}

fn add(archive: &mut ZipWriter<Cursor<Vec<u8>>>, path: &Path, name: &str) -> Result<()> {
    if path.is_file() {
        archive.start_file(name, SimpleFileOptions::default())?;
        return Ok(archive.write_all(&fs::read(path)?)?);
    }
    let mut entries = fs::read_dir(path)?.collect::<Result<Vec<_>, _>>()?;
    entries.sort_by_key(DirEntry::file_name);
    entries.iter().try_for_each(|entry| {
        add(archive, &entry.path(), &format!("{name}/{}", entry.file_name().display()))
    })
}
