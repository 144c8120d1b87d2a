//! Packages the site as a zip archive.

use std::io::{Cursor, Write};

use eyre::Result;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::site::Site;

/// Builds a reproducible archive with all files under `quorate/`.
pub(crate) fn zip(site: &Site) -> Result<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in site.files() {
        archive.start_file(format!("quorate/{name}"), SimpleFileOptions::default())?;
        archive.write_all(bytes)?;
    }
    Ok(archive.finish()?.into_inner())
}
