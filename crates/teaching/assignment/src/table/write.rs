//! Writes CSV that is safe to open in a spreadsheet.

use csv::{QuoteStyle, Terminator, WriterBuilder};
use quorate_core::Language;

/// Writes the records with formulas escaped, and with a byte order mark so that spreadsheets detect
/// UTF-8.
pub(crate) fn write_csv(
    records: impl IntoIterator<Item = Vec<String>>,
    quotes: QuoteStyle,
) -> String {
    let mut builder = WriterBuilder::new();
    builder.quote_style(quotes).terminator(Terminator::CRLF);
    let mut writer = builder.from_writer(Vec::from("\u{feff}"));
    for record in records {
        // Writing to memory cannot fail.
        let _ = writer.write_record(record.iter().map(|cell| escape_formulas(cell)));
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

/// Returns the exported title of an input column. A title that is empty or taken by a result column
/// is renamed, so that importers can tell the columns apart.
pub(crate) fn input_title(
    number: usize,
    title: &str,
    is_taken: bool,
    language: Language,
) -> String {
    if title.is_empty() {
        COLUMN.with([number.into()]).render(language)
    } else if is_taken {
        format!("{title}{}", FROM_INPUT.as_str(language))
    } else {
        title.to_owned()
    }
}

/// Escapes formulas with a leading apostrophe. IDs and dates stay unchanged so that a gradebook can
/// import them.
///
/// Text after a semicolon is also escaped, and line breaks are replaced with spaces. This is
/// necessary because a spreadsheet that expects semicolon delimiters ignores the quotes and starts
/// a new cell at every semicolon or line break.
#[must_use]
pub fn escape_formulas(text: &str) -> String {
    let is_formula = |piece: &str| {
        let piece = piece.trim_start_matches(|it: char| it.is_whitespace() || it == '"');
        let is_number = |rest: &str| rest.chars().all(|it| it.is_ascii_digit() || it == '.');
        piece.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
            && !piece.strip_prefix('-').is_some_and(is_number)
    };
    let text = text.replace(char::is_control, " ");
    let pieces = text.split(';').map(|it| [if is_formula(it) { "'" } else { "" }, it].concat());
    pieces.collect::<Vec<_>>().join(";")
}

quorate_core::phrases! {
    COLUMN(number) = "Column {number}", "第 {number} 列";
    FROM_INPUT = " (input)", "（原表）";
}
