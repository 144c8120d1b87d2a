//! An in-memory representation of a site's files.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};
use eyre::{OptionExt, Result, WrapErr, ensure};
use sha2::{Digest, Sha256};

pub(crate) const INDEX: &str = "index.html";
pub(crate) const LICENSES: &str = "licenses.txt";

/// Maps file names to their contents. The web app has no subdirectories.
#[derive(Default)]
pub(crate) struct Site(BTreeMap<String, Vec<u8>>);

impl Site {
    /// Reads a directory's files, without subdirectories such as the plain pages and the images.
    pub(crate) fn read(directory: &Path) -> Result<Self> {
        let mut site = Self::default();
        let entries = fs::read_dir(directory);
        for entry in entries.wrap_err_with(|| format!("cannot read {}", directory.display()))? {
            let path = entry?.path();
            if path.is_dir() {
                continue;
            }
            let bytes = fs::read(&path).wrap_err_with(|| path.display().to_string())?;
            site.add(&path.file_name().unwrap_or_default().to_string_lossy(), bytes);
        }
        Ok(site)
    }

    /// Writes the site to `directory`, replacing any existing contents.
    pub(crate) fn write(&self, directory: &Path) -> Result<()> {
        create_empty_directory(directory)?;
        self.files().try_for_each(|(name, bytes)| Ok(fs::write(directory.join(name), bytes)?))
    }

    /// Returns all files, sorted by name.
    pub(crate) fn files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.0.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }

    pub(crate) fn text(&self, name: &str) -> Result<&str> {
        Ok(str::from_utf8(self.0.get(name).ok_or_eyre(format!("{name} is missing"))?)?)
    }

    pub(crate) fn take_text(&mut self, name: &str) -> Result<String> {
        Ok(String::from_utf8(self.take(name)?)?)
    }

    pub(crate) fn take(&mut self, name: &str) -> Result<Vec<u8>> {
        self.0.remove(name).ok_or_eyre(format!("{name} is missing"))
    }

    pub(crate) fn add(&mut self, name: &str, bytes: impl Into<Vec<u8>>) {
        self.0.insert(name.to_owned(), bytes.into());
    }

    /// Adds a file named `{stem}-{hash}{suffix}` and returns that name. Browsers cache hashed files
    /// indefinitely, so the contents must not change afterward.
    pub(crate) fn add_hashed(&mut self, stem: &str, suffix: &str, bytes: Vec<u8>) -> String {
        let name = format!("{stem}-{}{suffix}", hash([bytes.as_slice()]));
        self.add(&name, bytes);
        name
    }
}

/// Returns the first 16 hexadecimal digits of the SHA-256 hash.
pub(crate) fn hash<'a>(chunks: impl IntoIterator<Item = &'a [u8]>) -> String {
    let hasher = chunks.into_iter().fold(Sha256::new(), Sha256::chain_update);
    hasher.finalize()[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the Subresource Integrity hash of `text`.
pub(crate) fn integrity(text: &str) -> String {
    format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(text)))
}

/// Like `str::replace`, but fails if the pattern is missing. A tool upgrade can change the
/// generated code so that the pattern no longer matches. Without this check, the problem would
/// appear only at runtime.
pub(crate) fn replace(text: &str, pattern: &str, replacement: &str) -> Result<String> {
    ensure!(text.contains(pattern), "cannot edit generated text: `{pattern}` is missing");
    Ok(text.replace(pattern, replacement))
}

pub(crate) fn create_empty_directory(directory: &Path) -> Result<()> {
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    Ok(fs::create_dir_all(directory)?)
}
