//! # The `quorate` CLI
//!
//! Runs, tests and exports scenarios with the same crates as the web app. Shell scripts can rely on
//! the following:
//!
//! - With `--json`, standard output contains exactly one JSON object.
//! - By default, output is colored and wrapped only on a terminal.
//! - Progress is written to standard error, and only if that is a terminal.
//! - The exit status always reflects the result (see [`Status`]).
//!
//! The language of text output follows the locale unless `--language` overrides it.

// `println!` and `eprintln!` panic on a closed pipe. Use the `out` module instead.
#![warn(clippy::print_stdout, clippy::print_stderr)]

mod arguments;
mod assignment;
mod command;
mod counts;
mod custom;
mod drive;
mod error;
mod formats;
mod help;
mod history;
mod ignored_options;
mod input;
mod interrupt;
mod lab;
mod language;
mod narrate;
mod out;
mod output_file;
mod parallel;
mod progress;
mod protocol_argument;
mod protocols;
mod search;
mod stopwatch;
mod style;
mod table;
mod verdict;
mod verdict_suffix;

use std::ffi::OsString;
use std::io::Write;
use std::process::ExitCode;

use quorate_core::tr;

use out::Out;

pub use error::CliError;
pub use interrupt::interrupt;

/// The exit status of a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Status {
    /// The command succeeded and no property was violated.
    Success,
    /// A property was violated.
    Violation,
    /// The input is invalid.
    BadInput,
    /// The result is inconclusive because a limit was reached.
    Unknown,
    /// The output could not be written, for example because the disk is full.
    WriteFailed,
    /// The user interrupted the command.
    Interrupted,
}

impl Status {
    /// The numeric exit code.
    #[must_use]
    pub const fn code(self) -> u8 {
        match self {
            Self::Success => 0,
            Self::Violation => 1,
            Self::BadInput => 2,
            Self::Unknown => 3,
            Self::WriteFailed => 74, // EX_IOERR of sysexits.h
            Self::Interrupted => 130,
        }
    }
}

/// Runs the CLI with the given arguments, excluding the program name.
pub fn main(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let status = execute_with(arguments, Out::stdout()).unwrap_or_else(|error| {
        error.report();
        error.status()
    });
    ExitCode::from(status.code())
}

/// Executes a command line and writes its results to `out`.
///
/// # Errors
/// Returns an error if the input is invalid or the output cannot be written. A closed pipe is not
/// an error.
pub fn execute(
    arguments: impl IntoIterator<Item = OsString>,
    out: impl Write + 'static,
) -> Result<Status, CliError> {
    execute_with(arguments, Out::new(out))
}

fn execute_with(
    arguments: impl IntoIterator<Item = OsString>,
    mut out: Out,
) -> Result<Status, CliError> {
    quorate_catalog::install();
    ignored_options::reset();
    let status = command::execute(arguments, &mut out)?;
    if status == Status::Interrupted {
        out::note(tr!(language::language(), "interrupted; the results are incomplete"));
    }
    // If the reader closed the pipe, the command may have stopped early without reaching any limit.
    // Report success instead of an inconclusive result.
    let is_pipe_open = out.is_open();
    out.finish().map_err(|error| CliError::write_failed(&error))?;
    Ok(if status == Status::Unknown && !is_pipe_open { Status::Success } else { status })
}
