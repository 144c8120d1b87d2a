//! Writes results to standard output and diagnostics to standard error. Either stream may be closed
//! at any time.
//!
//! All output passes through this module, which escapes control characters. Text from a file
//! therefore cannot inject terminal escape sequences or forge a line of output.

use std::io::{self, BufWriter, ErrorKind, Write};

use anstream::adapter::strip_str;
use anstream::{AutoStream, ColorChoice};
use anstyle::Style;
use quorate_core::{Phrase, phrase, tr};
use serde::Serialize;
use terminal_size::{Height, Width, terminal_size_of};

use crate::language::language;
use crate::style::{self, Line, escape_controls};
use crate::{Status, ignored_options};

/// The output stream for results.
pub(crate) struct Out {
    /// `None` after a write has failed, for example on a closed pipe or a full disk.
    stream: Option<BufWriter<Box<dyn Write>>>,
    /// The first write error, other than a closed pipe.
    error: Option<io::Error>,
    /// True if the stream is the process's standard output, which may be a terminal.
    is_stdout: bool,
    has_color: bool,
    columns: Option<usize>,
}

impl Out {
    pub(crate) fn new(stream: impl Write + 'static) -> Self {
        let stream = Some(BufWriter::new(Box::new(stream) as Box<dyn Write>));
        Self { stream, error: None, is_stdout: false, has_color: false, columns: None }
    }

    pub(crate) fn stdout() -> Self {
        // `AutoStream` is used here only to adapt styles to legacy Windows consoles. If color is
        // off, styles are stripped before they reach the stream.
        let mut out = Self::new(AutoStream::always(io::stdout()));
        out.is_stdout = true;
        out.columns = columns(terminal_size_of(io::stdout()));
        out
    }

    /// Applies `--color` to both streams. `auto` honors `NO_COLOR` and `CLICOLOR_FORCE`.
    pub(crate) fn set_color(&mut self, choice: ColorChoice) {
        if self.is_stdout {
            choice.write_global();
            self.has_color = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
        }
    }

    /// The width of the terminal, or `None` if the output goes to a file or a pipe.
    pub(crate) const fn columns(&self) -> Option<usize> {
        self.columns
    }

    /// Writes styled text, wrapped to the terminal.
    pub(crate) fn print(&mut self, line: &Line) {
        self.print_within(line, self.columns);
    }

    /// Writes styled text, wrapped to the given width.
    pub(crate) fn print_within(&mut self, line: &Line, columns: Option<usize>) {
        for row in line.rows(columns) {
            if self.has_color {
                self.write(|stream| writeln!(stream, "{row}"));
            } else {
                self.write(|stream| writeln!(stream, "{}", strip_str(&row)));
            }
        }
    }

    /// Writes text in one style, wrapped to the terminal.
    pub(crate) fn paragraph(&mut self, style: Style, text: &str) {
        self.print(&Line::default().wrap().styled(style, text));
    }

    /// Writes the last line of a report: a status label such as PASS or FAIL, followed by the
    /// reason.
    pub(crate) fn verdict(&mut self, status: Status, reason: &str) {
        let (style, label) = match status {
            Status::Success => (style::SUCCESS, phrase!("PASS")),
            Status::Violation => (style::ERROR, phrase!("FAIL")),
            Status::Interrupted => (style::WARNING, phrase!("INTERRUPTED")),
            _ => (style::WARNING, phrase!("UNKNOWN")),
        };
        self.print(&prefix(style, label).plain(reason).plain(&ignored_options::suffix()));
    }

    /// Writes one line. Embedded line breaks are escaped.
    pub(crate) fn line(&mut self, line: &str) {
        self.write(|stream| writeln!(stream, "{}", escape_controls(line)));
    }

    /// Writes text, preserving its LF or CRLF line endings.
    pub(crate) fn text(&mut self, text: &str) {
        for line in text.split_inclusive('\n') {
            let content = line.strip_suffix("\r\n").or(line.strip_suffix('\n')).unwrap_or(line);
            let ending = line.split_at(content.len()).1;
            self.write(|stream| write!(stream, "{}{ending}", escape_controls(content)));
        }
    }

    /// Writes a JSON object on one line.
    pub(crate) fn json(&mut self, value: &impl Serialize) {
        match serde_json::to_string(value) {
            Ok(line) => self.line(&line),
            Err(error) => self.error = Some(error.into()),
        }
    }

    /// Flushes the output, so that it is not lost if the process is killed.
    pub(crate) fn flush(&mut self) {
        self.write(Write::flush);
    }

    fn write(&mut self, write: impl FnOnce(&mut BufWriter<Box<dyn Write>>) -> io::Result<()>) {
        let Some(Err(error)) = self.stream.as_mut().map(write) else { return };
        self.stream = None;
        // A closed pipe means that the reader needs no more output, so it is not an error.
        if error.kind() != ErrorKind::BrokenPipe {
            self.error = Some(error);
        }
    }

    /// True if the stream still accepts output.
    pub(crate) const fn is_open(&self) -> bool {
        self.stream.is_some()
    }

    /// Flushes the output and returns any write error other than a closed pipe.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush();
        self.error.map_or(Ok(()), Err)
    }
}

/// Returns the wrapping width: the terminal width if known, or else the `COLUMNS` environment
/// variable.
fn columns(size: Option<(Width, Height)>) -> Option<usize> {
    let terminal = size.map(|(Width(width), _)| usize::from(width));
    terminal.or_else(|| std::env::var("COLUMNS").ok()?.parse().ok()).filter(|width| *width > 0)
}

/// Starts a line with a label such as "error" and a colon.
pub(crate) fn prefix(style: Style, label: &Phrase<0>) -> Line {
    Line::default().styled(style, label.as_str(language())).plain(tr!(language(), ": "))
}

/// Writes a line to standard error. Failures are ignored, since there is nowhere to report them.
pub(crate) fn diagnostic(line: &Line) {
    let columns = columns(terminal_size_of(io::stderr()));
    let _ = writeln!(anstream::stderr(), "{}", line.rows(columns).join("\n"));
}

/// Writes a warning to standard error.
pub(crate) fn warning(text: &str) {
    diagnostic(&prefix(style::WARNING, phrase!("warning")).wrap().plain(text));
}

/// Writes an informational note to standard error.
pub(crate) fn note(text: &str) {
    diagnostic(&prefix(style::HEADING, phrase!("note")).wrap().plain(text));
}
