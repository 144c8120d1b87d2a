//! The `--counterexample` file: a scenario, below a comment that marks it as this option's output.
//!
//! A student may submit a scenario, even one that this option wrote. The comment therefore has a
//! checksum of the file's name and content, so that an edited or renamed copy is never replaced.

use std::path::Path;

use flate2::Crc;

use super::Options;
use crate::output_file::{OutputFile, OutputOption};
use crate::{CliError, input};

const OPTION: OutputOption = OutputOption { name: "--counterexample", is_own };

pub(super) struct CounterexampleFile(OutputFile);

impl CounterexampleFile {
    /// Returns `None` without the option.
    pub(super) fn claim(options: &Options) -> Result<Option<Self>, CliError> {
        let Some(path) = &options.counterexample else { return Ok(None) };
        let inputs = options.files.iter().chain(&options.resume).map(String::as_str);
        Ok(Some(Self(OPTION.claim(path, inputs)?)))
    }

    pub(super) fn write(&self, script: &str) -> Result<(), CliError> {
        self.0.write(format!("{}\n{script}", comment(self.0.path(), script)))
    }
}

fn comment(path: &Path, script: &str) -> String {
    let mut checksum = Crc::new();
    checksum.update(path.file_name().unwrap_or_default().as_encoded_bytes());
    checksum.update(script.as_bytes());
    format!("# Written by quorate grade --counterexample ({:08x})", checksum.sum())
}

fn is_own(path: &Path) -> bool {
    let Ok(bytes) = input::bytes_at(path, "") else { return false };
    let text = String::from_utf8_lossy(&bytes);
    text.split_once('\n').is_some_and(|(first, script)| first == comment(path, script))
}
