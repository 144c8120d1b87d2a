//! Command-line parsing.
//!
//! Each subcommand declares its options next to its implementation, with help text in every
//! supported language. From these declarations, clap derives the parser, help, suggestions and
//! shell completions. This module contains the shared code: the global options, language selection
//! and value parsers.

mod errors;

use std::ffi::{OsStr, OsString};
use std::fmt::Debug;
use std::ops::{Range, RangeInclusive};
use std::str::FromStr;

use anstream::ColorChoice;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{ArgAction, Args, Command, Parser, ValueHint};
use quorate_core::{Language, Text, tr};
use quorate_scenario::{parse_timestamp, suggest};
use quorate_simulator::Timestamp;

use crate::language::{language, set_language};
use crate::out::{Out, note};
use crate::{CliError, Status, help};

/// The environment variable that provides the default for `--base-url`.
const BASE_URL_VARIABLE: &str = "QUORATE_BASE_URL";

const COLORS: [(&str, ColorChoice); 3] =
    [("auto", ColorChoice::Auto), ("always", ColorChoice::Always), ("never", ColorChoice::Never)];

/// The sort position of the global options in the help output.
pub(crate) const GLOBAL_DISPLAY_ORDER: usize = 1_000;

/// Global options, accepted by every subcommand.
#[derive(Args)]
pub(crate) struct GlobalOptions {
    #[
        arg(
            long,
            global = true,
            display_order = GLOBAL_DISPLAY_ORDER,
            help = tr!(language(), "Print one JSON object instead of text"),
        )
    ]
    pub(crate) json: bool,
    #[arg(long, short, global = true, display_order = GLOBAL_DISPLAY_ORDER,
        help = tr!(language(), "Print only violations and the verdict"))]
    pub(crate) quiet: bool,
    #[arg(long, short, global = true, display_order = GLOBAL_DISPLAY_ORDER,
        help = tr!(language(), "Print every event, property and violation"))]
    pub(crate) verbose: bool,
    #[arg(long, global = true, display_order = GLOBAL_DISPLAY_ORDER, value_name = "WHEN",
        value_parser = one_of(COLORS), help = tr!(language(), "When to use color"))]
    color: Option<ColorChoice>,
    #[arg(long, global = true, display_order = GLOBAL_DISPLAY_ORDER, value_name = "URL",
        value_parser = parse_base_url, value_hint = ValueHint::Url, help = tr!(
            language(),
            "Base URL of the web app, used to print links as full URLs [env: QUORATE_BASE_URL]",
        ))]
    pub(crate) base_url: Option<String>,
    #[arg(long, global = true, display_order = GLOBAL_DISPLAY_ORDER, value_name = "TAG",
        value_parser = parse_language, default_value = language().tag(),
        help = tr!(language(), "Output language: en or zh-CN"))]
    pub(crate) language: Language,
    #[arg(long, short, global = true, display_order = GLOBAL_DISPLAY_ORDER,
        action = ArgAction::Help,
        help = tr!(language(), "Print help"))]
    help: Option<bool>,
}

impl GlobalOptions {
    /// Applies the defaults that come from the environment.
    pub(crate) fn read_environment(&mut self) -> Result<(), CliError> {
        let url = std::env::var(BASE_URL_VARIABLE).ok().filter(|url| !url.is_empty());
        if let (None, Some(url)) = (&self.base_url, url) {
            let invalid = |help| CliError::invalid_value(BASE_URL_VARIABLE, &url).help(help);
            self.base_url = Some(parse_base_url(&url).map_err(invalid)?);
        }
        Ok(())
    }

    /// Returns the URL that opens a link in the web app. If no base URL is set, returns the CLI
    /// command that replays the link.
    pub(crate) fn replay_url_or_command(&self, link: &str) -> String {
        match &self.base_url {
            Some(base) => format!("{base}#/lab?s={link}"),
            None => format!("quorate run {}", crate::custom::run_arguments(link)),
        }
    }

    /// Renders a localized message in the selected language.
    pub(crate) fn render(&self, text: Text) -> String {
        text.render(self.language)
    }
}

// ---- Language selection

/// Scans the raw arguments and returns the last value of `option`. Used for options that are needed
/// before clap runs.
fn option_value<'a>(arguments: &'a [OsString], option: &str) -> Option<&'a str> {
    let texts: Vec<&str> = arguments.iter().map(|it| it.to_str().unwrap_or_default()).collect();
    texts.iter().enumerate().rev().find_map(|(index, text)| match text.strip_prefix(option)? {
        "" => texts.get(index + 1).copied(),
        rest => rest.strip_prefix('='),
    })
}

/// Returns the language given by `--language`, falling back to the locale.
fn detect_language(arguments: &[OsString]) -> Language {
    let requested_tag = option_value(arguments, "--language");
    let variables = ["LC_ALL", "LC_MESSAGES", "LANG"];
    let locale_values = variables.iter().filter_map(|name| std::env::var(name).ok());
    let locale = locale_values.into_iter().find(|value| !value.is_empty()).unwrap_or_default();
    let detected =
        requested_tag.and_then(Language::from_tag).or_else(|| Language::from_tag(&locale));
    detected.unwrap_or_default()
}

// ---- Value parsers

/// Parses one of a fixed set of named values.
pub(crate) fn one_of<T: Copy + Send + Sync + 'static>(
    choices: impl IntoIterator<Item = (&'static str, T)>,
) -> impl TypedValueParser<Value = T> {
    let choices: Vec<(&'static str, T)> = choices.into_iter().collect();
    let names: Vec<&'static str> = choices.iter().map(|(name, _)| *name).collect();
    PossibleValuesParser::new(names).try_map(move |found| {
        let choices = choices.iter().find(|(name, _)| *name == found);
        choices.map(|(_, value)| *value).ok_or(found)
    })
}

/// Parses an integer within `range`.
pub(crate) fn number<N>(
    range: RangeInclusive<N>,
) -> impl Fn(&str) -> Result<N, String> + Clone + Send + Sync + 'static
where
    N: FromStr + PartialOrd + Debug + Clone + Send + Sync + 'static,
{
    move |text| {
        let number = text.parse().ok().filter(|number| range.contains(number));
        let [min, max] = [range.start(), range.end()].map(|bound| format!("{bound:?}"));
        number.ok_or_else(|| tr!(language(), "use an integer from {min} to {max}"))
    }
}

/// The value of `--seeds`.
#[derive(Clone)]
pub(crate) struct Seeds {
    range: Range<u64>,
    /// True if the user passed a single seed instead of a range.
    is_single: bool,
}

impl Seeds {
    /// Parses `A..B` (exclusive), `A..=B` (inclusive), or a single seed.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let range = parse_range(text).ok_or_else(|| {
            tr!(language(), "use a range such as 0..100 (the end is exclusive)").to_owned()
        })?;
        Ok(Self { range, is_single: !text.contains("..") })
    }

    /// Returns the seed range. Prints a note if the user passed a single number, because they may
    /// have meant a seed count.
    pub(crate) fn range(&self) -> Range<u64> {
        if self.is_single && self.range.start > 1 {
            note(&tr!(
                language(),
                "--seeds {seed} runs only seed {seed}; to run {seed} seeds, use --seeds 0..{seed}",
                seed = self.range.start
            ));
        }
        self.range.clone()
    }
}

/// Parses a time in script syntax.
pub(crate) fn parse_time(text: &str) -> Result<Timestamp, String> {
    parse_timestamp(text).ok_or_else(|| {
        tr!(language(), "use a time such as 400ms, 2.5s or 1500us, up to one hour").to_owned()
    })
}

/// Parses the base URL of the web app, dropping any route after `#`.
fn parse_base_url(text: &str) -> Result<String, String> {
    let base = text.trim().split('#').next().unwrap_or_default();
    let rest = ["https://", "http://", "file://"].iter().find_map(|it| base.strip_prefix(it));
    let is_valid = rest.is_some_and(|rest| !rest.is_empty() && !rest.contains(char::is_whitespace));
    is_valid.then(|| base.to_owned()).ok_or_else(|| {
        tr!(language(), "use the base URL of the web app, such as https://example.org/quorate/")
            .to_owned()
    })
}

fn parse_range(text: &str) -> Option<Range<u64>> {
    let Some((first, last)) = text.split_once("..") else {
        let seed: u64 = text.parse().ok()?;
        return Some(seed..seed.checked_add(1)?);
    };
    let end = match last.strip_prefix('=') {
        Some(last) => last.parse::<u64>().ok()?.checked_add(1)?,
        None => last.parse().ok()?,
    };
    let range = first.parse().ok()?..end;
    (!range.is_empty()).then_some(range)
}

fn parse_language(tag: &str) -> Result<Language, String> {
    Language::from_tag(tag)
        .ok_or_else(|| suggest(tag, &Language::ALL.map(Language::tag), language()))
}

// ---- Parsing

/// A parsed command line.
pub(crate) enum ParseOutcome<L> {
    /// A command to execute.
    Command(L),
    /// Help or version text has been printed, and the process should exit with this status.
    Done(Status),
}

/// Parses the arguments, excluding the program name.
pub(crate) fn parse_arguments<L: Parser>(
    arguments: impl IntoIterator<Item = OsString>,
    out: &mut Out,
) -> Result<ParseOutcome<L>, CliError> {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    set_language(detect_language(&arguments));
    let color = COLORS.iter().find(|(name, _)| Some(*name) == option_value(&arguments, "--color"));
    out.set_color(color.map_or(ColorChoice::Auto, |(_, choice)| *choice));
    let mut command = help::command::<L>();
    // `--help` works even if the other arguments are invalid.
    if arguments.is_empty() || arguments.iter().any(|it| it == "--help" || it == "-h") {
        help::print(&find_subcommand(&command, &arguments).clone().render_help(), out);
        return Ok(ParseOutcome::Done(if arguments.is_empty() {
            Status::BadInput
        } else {
            Status::Success
        }));
    }
    let matches = command.try_get_matches_from_mut(without_help_options(&arguments));
    match matches.and_then(|mut matches| L::from_arg_matches_mut(&mut matches)) {
        Ok(line) => Ok(ParseOutcome::Command(line)),
        Err(text) if !text.use_stderr() => {
            help::print(&text.render(), out);
            Ok(ParseOutcome::Done(Status::Success))
        }
        Err(error) => Err(errors::convert(&error, find_subcommand(&command, &arguments))),
    }
}

/// Removes `--language` and `--color` from a `help` command line, because that subcommand accepts
/// no options. Both options have already been applied.
fn without_help_options(arguments: &[OsString]) -> Vec<&OsString> {
    let is_help = arguments.first().is_some_and(|first| first == "help");
    let mut kept_arguments = Vec::new();
    let mut rest = arguments.iter();
    while let Some(argument) = rest.next() {
        match argument.to_str().filter(|_| is_help) {
            Some("--language" | "--color") => _ = rest.next(),
            Some(text) if text.starts_with("--language=") || text.starts_with("--color=") => {}
            _ => kept_arguments.push(argument),
        }
    }
    kept_arguments
}

/// Returns the innermost subcommand named in `arguments`.
fn find_subcommand<'a>(command: &'a Command, arguments: &[OsString]) -> &'a Command {
    let names = arguments.iter().filter(|argument| *argument != OsStr::new("help"));
    names.fold(command, |command, name| command.find_subcommand(name).unwrap_or(command))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_may_have_a_unit() {
        let tick = |text| parse_time(text).ok().map(|stamp| stamp.tick);
        let ticks = ["400", "400ms", "1500u", "1500us", "2s", "1.5s", "2min"].map(tick);
        assert_eq!(
            ticks,
            [400_000, 400_000, 1_500, 1_500, 2_000_000, 1_500_000, 120_000_000].map(Some)
        );
        for bad in ["s", "1.s", "-1s", "0.5us", "3601s", "1.000000000000000000000001s", "1h"] {
            assert_eq!(tick(bad), None, "{bad}");
        }
    }

    #[test]
    fn parses_exclusive_and_inclusive_ranges() {
        assert_eq!(parse_range("1..4"), Some(1..4));
        assert_eq!(parse_range("1..=4"), Some(1..5));
        assert_eq!(parse_range("7"), Some(7..8));
        for bad in ["", "a..b", "4..4", "5..4", "..", "1..", "1..=18446744073709551615"] {
            assert_eq!(parse_range(bad), None, "{bad}");
        }
    }
}
