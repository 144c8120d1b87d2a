//! The `--resume` file, which saves each lab result as soon as it is known.
//!
//! After a header line, each line is a JSON array of a key and a result. The file only grows, so a
//! crash can damage only the last result.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;

use quorate_core::tr;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Options;
use crate::CliError;
use crate::language::language;
use crate::output_file::{OutputFile, OutputOption};

const HEADER: &str = "quorate lab results 1";
const OPTION: OutputOption = OutputOption { name: "--resume", is_own: has_header };

pub(super) struct SavedResults<T> {
    file: Option<(OutputFile, File)>,
    results: BTreeMap<String, T>,
}

fn has_header(path: &Path) -> bool {
    // An editor may have added a byte order mark, or changed the line ending.
    let mut start = Vec::new();
    let length = 2 * HEADER.len() as u64;
    let is_read = File::open(path).and_then(|file| file.take(length).read_to_end(&mut start));
    let start = String::from_utf8_lossy(&start);
    let first_line = start.trim_start_matches('\u{feff}').lines().next();
    is_read.is_ok() && first_line.map(str::trim) == Some(HEADER)
}

impl<T: Serialize + DeserializeOwned> SavedResults<T> {
    /// Opens or creates the file. Without the option, nothing is saved.
    pub(super) fn open(options: &Options) -> Result<Self, CliError> {
        let Some(path) = &options.resume else {
            return Ok(Self { file: None, results: BTreeMap::new() });
        };
        let output = OPTION.claim(path, options.files.iter().map(String::as_str))?;
        let mut file = output.open_to_append()?;
        let failed = |error| output.error(&error);
        // Reading a device or a pipe may never end.
        if !file.metadata().map_err(failed)?.is_file() {
            return Err(CliError::new(tr!(language(), "--resume needs a regular file")).at(path));
        }

        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).map_err(failed)?;
        if bytes.is_empty() {
            file.write_all(HEADER.as_bytes()).map_err(failed)?;
        }
        let text = String::from_utf8_lossy(&bytes);
        let lines = text.lines().skip(1);
        // The solution on a damaged line is tested again.
        let results = lines.filter_map(|line| serde_json::from_str::<(String, T)>(line).ok());
        Ok(Self { file: Some((output, file)), results: results.collect() })
    }

    /// Returns a result that an earlier command saved.
    pub(super) fn get(&self, key: &str) -> Option<&T> {
        self.results.get(key)
    }

    pub(super) fn save(&mut self, key: &str, result: &T) -> Result<(), CliError> {
        let Some((output, file)) = &mut self.file else { return Ok(()) };
        // The line break comes first, in case the previous line is incomplete.
        let line = format!("\n{}", serde_json::json!([key, result]));
        file.write_all(line.as_bytes()).map_err(|error| output.error(&error))
    }
}
