//! Converts between what a user types into a field, and the words of a script.

use quorate_core::text::format_decimal;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Language, Tick, tr};
use quorate_scenario::limits::TIME_MAX;
use quorate_scenario::parse_duration_with_unit;

use crate::Refusal;

/// Formats a number without trailing zeros.
pub(crate) fn decimal(number: f64, decimals: usize) -> String {
    format_decimal(number, decimals).trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a time for a field whose unit is seconds.
#[must_use]
pub fn seconds(time: Tick) -> String {
    decimal(time as f64 / SECOND as f64, 6)
}

/// Spells a time as a script does.
pub(crate) fn duration(time: Tick) -> String {
    match time {
        0 => "0".to_owned(),
        _ if time.is_multiple_of(SECOND) => format!("{}s", time / SECOND),
        _ if time.is_multiple_of(MILLISECOND) => format!("{}ms", time / MILLISECOND),
        _ => format!("{time}us"),
    }
}

/// Reads a time, whose unit is `unit` unless it has its own.
pub(crate) fn time(text: &str, unit: &str) -> Option<Tick> {
    let text = text.trim();
    parse_duration_with_unit(text).or_else(|| parse_duration_with_unit(&format!("{text}{unit}")))
}

pub(crate) fn read_seconds(text: &str, language: Language) -> Result<Tick, Refusal> {
    time(text, "s").ok_or_else(|| {
        let max = TIME_MAX / SECOND;
        tr!(language, "Enter a time in seconds, from 0 to {max}.").into()
    })
}

/// Reads one time or a range in milliseconds, and returns its minimum and maximum.
pub(crate) fn read_round_trip(text: &str, language: Language) -> Result<[Tick; 2], Refusal> {
    let (min, max) = text.split_once(['-', '–', '~', '～']).unwrap_or((text, text));
    match [min, max].map(|bound| time(bound, "ms")) {
        [Some(min), Some(max)] if min <= max => Ok([min, max]),
        _ => Err(tr!(language, "Enter a round trip in milliseconds, such as 70 or 64–72.").into()),
    }
}

pub(crate) fn read_integer(text: &str, max: u32, language: Language) -> Result<u32, Refusal> {
    match text.trim().parse() {
        Ok(number) if (1..=max).contains(&number) => Ok(number),
        _ => {
            Err(tr!(language, "Enter an integer from {least} to {most}.", least = 1, most = max)
                .into())
        }
    }
}

/// Reads a percentage, and returns it as a word of a script.
pub(crate) fn read_percentage(text: &str, language: Language) -> Result<String, Refusal> {
    Ok(format!("{}%", percentage(read_per_mille(text, language)?)))
}

/// Reads a percentage, and returns it in thousandths.
pub(crate) fn read_per_mille(text: &str, language: Language) -> Result<u64, Refusal> {
    // A time in milliseconds has the same syntax, and is read in thousandths.
    let number = text.trim().trim_end_matches(['%', '％']);
    match parse_duration_with_unit(&format!("{number}ms")) {
        Some(thousandths @ ..=100_000) if thousandths.is_multiple_of(100) => Ok(thousandths / 100),
        _ => Err(tr!(language, "Enter a percentage from 0 to 100, such as 5 or 0.5.").into()),
    }
}

pub(crate) fn percentage(per_mille: u64) -> String {
    decimal(per_mille as f64 / 10.0, 1)
}
