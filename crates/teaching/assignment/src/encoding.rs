//! Decodes the text files that users open, in both front ends.
//!
//! Only [`decode_text`] and [`decode_names`] need the character tables, which the web app loads on
//! demand.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use quorate_core::{Language, tr};

/// The top-level domain that the detector takes as a hint. It favors Western text. The user's
/// locale would garble more names, and give different results on different computers.
const HINT: &[u8] = b"edu";

/// The text of a file, with LF line endings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DecodedText {
    /// The text.
    pub text: String,
    /// The name of the encoding, unless it is UTF-8.
    pub encoding: Option<&'static str>,
}

/// Says in which encoding the files with these names were read.
#[must_use]
pub fn encoding_note(files: &str, encoding: &str, language: Language) -> String {
    tr!(language, "Read as {encoding}: {files}. If any text looks wrong, save it as UTF-8.")
}

impl DecodedText {
    /// Returns `None` for binary data, and for UTF-16 that was not recognized.
    fn new(text: &str, encoding: Option<&'static str>) -> Option<Self> {
        // A crash can leave a run of NUL bytes in a log, whereas UTF-16 has one beside each letter.
        let is_binary = match encoding {
            None => text.as_bytes().windows(3).any(|bytes| matches!(bytes, [0, 1..=0xFF, 0])),
            Some(_) => text.contains('\0'),
        };
        let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
        (!is_binary)
            .then(|| Self { text: text.replace("\r\n", "\n").replace('\r', "\n"), encoding })
    }
}

/// Like [`decode_text`], for a file that is valid UTF-8.
#[must_use]
pub fn decode_utf8(text: &str) -> Option<DecodedText> {
    DecodedText::new(text, None)
}

/// Decodes a file in any encoding. Returns `None` if it is not text, or is UTF-16 without a byte
/// order mark.
#[must_use]
pub fn decode_text(bytes: &[u8]) -> Option<DecodedText> {
    if let Ok(text) = str::from_utf8(bytes) {
        return decode_utf8(text);
    }
    // Replacing invalid bytes could make two values in a history equal.
    let (text, encoding, has_errors) = guess(bytes).decode(bytes);
    DecodedText::new(&text, (encoding != UTF_8).then_some(encoding.name())).filter(|_| !has_errors)
}

/// The path of a file, in any encoding.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct RawName {
    /// The path.
    pub bytes: Vec<u8>,
    /// True if the path is known to be UTF-8.
    pub is_utf8: bool,
}

/// Decodes the names of files. One name is too short for a guess, and may be valid UTF-8 by
/// accident, so all names in an unknown encoding get the same one.
#[must_use]
pub fn decode_names(names: &[RawName]) -> Vec<String> {
    let others = names.iter().filter(|name| !name.is_utf8).map(|name| &*name.bytes);
    let others = Vec::from_iter(others).join(&b'\n');
    let guessed = if str::from_utf8(&others).is_ok() { UTF_8 } else { guess(&others) };
    let decode = |name: &RawName| {
        let encoding = if name.is_utf8 { UTF_8 } else { guessed };
        encoding.decode_without_bom_handling(&name.bytes).0.into_owned()
    };
    names.iter().map(decode).collect()
}

fn guess(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(Some(HINT), Utf8Detection::Allow)
}
