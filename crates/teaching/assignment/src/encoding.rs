//! Decodes the text files that users open, in both front ends.

/// Decodes a file, and converts its line endings to LF. Returns `None` for binary data.
///
/// `convert` receives a WHATWG encoding label, and must replace invalid bytes with U+FFFD. The
/// front end supplies it, so that the web app can use the browser's character tables.
pub fn decode_text(bytes: &[u8], convert: fn(&str, &[u8]) -> String) -> Option<String> {
    let bytes = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
    let text = match (bytes, str::from_utf8(bytes)) {
        ([0xFF, 0xFE, ..] | [1..=0xFF, 0, ..], _) => convert("utf-16le", bytes),
        ([0xFE, 0xFF, ..] | [0, 1..=0xFF, ..], _) => convert("utf-16be", bytes),
        // A crash can leave NUL bytes in a log, so they do not make valid UTF-8 binary.
        (_, Ok(text)) => return Some(normalize(text)),
        // Replacing bytes could make two values in a history equal. Windows-1252 replaces none.
        _ => (resembles_chinese(bytes).then(|| convert("gb18030", bytes)))
            .filter(|text| !text.contains(char::REPLACEMENT_CHARACTER))
            .unwrap_or_else(|| convert("windows-1252", bytes)),
    };
    (!text.contains('\0')).then(|| normalize(&text))
}

fn normalize(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Windows saves files in the system code page without recording it. Non-ASCII bytes usually occur
/// in pairs in Chinese text, but singly in Western names.
fn resembles_chinese(bytes: &[u8]) -> bool {
    let runs = || bytes.split(u8::is_ascii).map(<[u8]>::len);
    let multibyte_count: usize = runs().filter(|length| *length > 2).sum();
    multibyte_count > runs().filter(|length| *length == 1).count()
}
