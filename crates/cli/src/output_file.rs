//! The rule for every option that writes a file: it replaces only an empty file or its own kind of
//! output, and never an input.
//!
//! A forgotten value makes an option take the first file of a pattern such as `*.rhai`. That file
//! is then no input, so the list of inputs alone cannot protect it.

use std::fs::{self, File};
use std::io;
use std::path::{self, Path, PathBuf};

use quorate_core::tr;

use crate::CliError;
use crate::error::abbreviate;
use crate::language::language;

/// An option that writes a file.
pub(crate) struct OutputOption {
    pub(crate) name: &'static str,
    /// Recognizes an existing file as the option's own output.
    pub(crate) is_own: fn(&Path) -> bool,
}

/// A file that an option may write.
pub(crate) struct OutputFile(PathBuf);

impl OutputOption {
    /// Applies the rule to `path`, without changing any file.
    pub(crate) fn claim<'a>(
        &self,
        path: impl AsRef<Path>,
        inputs: impl IntoIterator<Item = &'a str>,
    ) -> Result<OutputFile, CliError> {
        let path = path.as_ref();
        let length = match fs::metadata(path) {
            Ok(metadata) if metadata.is_file() => metadata.len(),
            // A device or a pipe has no content to lose.
            Ok(_) => return Ok(OutputFile(path.to_owned())),
            // If the file cannot be created, writing it reports the reason.
            Err(_) => 0,
        };

        let option = self.name;
        let target = resolve(path);
        let problem = if inputs.into_iter().any(|input| resolve(input_path(input)) == target) {
            tr!(language(), "{option} would overwrite an input of this command")
        } else if length > 0 && !(self.is_own)(path) {
            tr!(language(), "{option} would overwrite a file that is not its own output")
        } else {
            return Ok(OutputFile(path.to_owned()));
        };
        Err(CliError::new(problem)
            .at(&abbreviate(&path.to_string_lossy()))
            .help(tr!(language(), "pass the name of a new file to {option}")))
    }
}

impl OutputFile {
    pub(crate) fn path(&self) -> &Path {
        &self.0
    }

    pub(crate) fn write(&self, content: impl AsRef<[u8]>) -> Result<(), CliError> {
        fs::write(&self.0, content).map_err(|error| self.error(&error))
    }

    /// Opens or creates the file, to read it and to add to its end.
    pub(crate) fn open_to_append(&self) -> Result<File, CliError> {
        let file = File::options().read(true).append(true).create(true).open(&self.0);
        file.map_err(|error| self.error(&error))
    }

    pub(crate) fn error(&self, error: &io::Error) -> CliError {
        CliError::write_failed(error).at(&self.0.to_string_lossy())
    }
}

/// Standard input may be redirected from a file, which Linux reveals through this link.
fn input_path(argument: &str) -> &Path {
    Path::new(if argument == "-" { "/dev/stdin" } else { argument })
}

/// Returns one name for all the ways to spell a path. The file need not exist.
fn resolve(path: &Path) -> PathBuf {
    let resolved = fs::canonicalize(path).or_else(|_| path::absolute(path));
    resolved.unwrap_or_else(|_| path.to_owned())
}
