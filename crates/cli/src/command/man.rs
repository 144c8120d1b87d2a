//! `quorate man`: generates man pages from the help text.

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::{Args, Command, ValueHint};
use clap_mangen::Man;
use clap_mangen::roff::{Roff, bold, roman};
use quorate_core::{phrase, tr};

use super::{CommandLine, GlobalOptions, Out};
use crate::language::language;
use crate::output_file::OutputOption;
use crate::{CliError, Status, help};

/// The user names only the directory, so every file with a page's name is an earlier page.
const OUTPUT: OutputOption = OutputOption { name: "--output", is_own: |_| true };

#[derive(Args)]
pub(super) struct Options {
    #[arg(help = tr!(language(), "Print the man page of this command (default: the main page)"))]
    command: Option<String>,
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath, conflicts_with = "command",
        help = tr!(language(), "Write all pages to this directory"))]
    output: Option<PathBuf>,
}

pub(super) fn man(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if globals.json {
        return Err(CliError::conflict("--json", "man"));
    }
    let root = help::command::<CommandLine>();
    let write_failed = |error: io::Error| CliError::write_failed(&error);
    if let Some(directory) = &options.output {
        fs::create_dir_all(directory)
            .map_err(|error| write_failed(error).at(&directory.to_string_lossy()))?;
        let count = write_all(&root, "", directory)?;
        let directory = directory.to_string_lossy();
        out.line(&tr!(
            language(),
            "Wrote {count} man page to {directory}" | "Wrote {count} man pages to {directory}",
        ));
        return Ok(Status::Success);
    }
    let (command, path) = match &options.command {
        None => (&root, ""),
        Some(name) => {
            let names: Vec<&str> = root.get_subcommands().map(Command::get_name).collect();
            let command = root.find_subcommand(name);
            let command =
                command.ok_or_else(|| CliError::unknown(phrase!("command"), name, &names))?;
            (command, command.get_name())
        }
    };
    out.text(&String::from_utf8_lossy(&page(command, path).map_err(write_failed)?));
    Ok(Status::Success)
}

/// Writes the man pages for a command and its subcommands, and returns the number of pages written.
fn write_all(command: &Command, path: &str, directory: &Path) -> Result<usize, CliError> {
    let file = OUTPUT.claim(directory.join(Man::new(command.clone()).get_filename()), [])?;
    file.write(page(command, path).map_err(|error| file.error(&error))?)?;
    let mut count = 1;
    for child in command.get_subcommands().filter(|child| child.get_name() != "help") {
        let path = format!("{path} {}", child.get_name());
        count += write_all(child, path.trim_start(), directory)?;
    }
    Ok(count)
}

/// Renders a man page section by section, because the default layout would reflow the examples into
/// one paragraph.
fn page(command: &Command, path: &str) -> io::Result<Vec<u8>> {
    let man = Man::new(command.clone()).source(concat!("quorate ", env!("CARGO_PKG_VERSION")));
    let mut page = Vec::new();
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    if command.has_subcommands() {
        man.render_subcommands_section(&mut page)?;
    }
    man.render_options_section(&mut page)?;
    let mut roff = Roff::new();
    roff.control("SH", [tr!(language(), "EXAMPLES")]);
    for (purpose, line) in help::examples(path) {
        roff.control("TP", []).text([bold(line)]).text([roman(purpose)]);
    }
    roff.control("SH", [tr!(language(), "EXIT STATUS")]);
    for (code, meaning) in help::exit_statuses(path) {
        roff.control("TP", []).text([bold(code.to_string())]).text([roman(meaning)]);
    }
    roff.to_writer(&mut page)?;
    Ok(page)
}
