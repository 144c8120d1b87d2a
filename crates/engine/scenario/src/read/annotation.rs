//! Annotations: free text embedded in a scenario.
//!
//! An annotation can contain any character, but links allow only a small character set, and scripts
//! reserve `#` and `~`. In both syntaxes, a byte that is not allowed is therefore escaped as `_`
//! followed by two hexadecimal digits.

use quorate_core::{phrase, text};
use quorate_simulator::Timestamp;

use super::cursor::Cursor;
use crate::error::{BoxedError, ScenarioError};
use crate::error_detail::ErrorDetail;
use crate::keyword::Keyword;
use crate::scenario::{Annotation, Scenario};

/// Parses the text after a keyword and adds the annotation to the scenario.
pub(super) fn read(
    keyword: Keyword,
    at: Timestamp,
    mut words: Cursor<'_, '_>,
    scenario: &mut Scenario,
) -> Result<(), BoxedError> {
    let missing_text = || {
        ErrorDetail::invalid(phrase!("annotation text"), text!("write the text after the keyword"))
    };
    let token = words.next(&missing_text)?;
    let max = keyword.count_max();
    if scenario.annotations.iter().filter(|it| it.keyword == keyword).count() >= max {
        let problem = ErrorDetail::without_input(
            phrase!("too many annotations"),
            text!("use at most {max} annotations with this keyword"),
        );
        return Err(ScenarioError::at(token, problem));
    }
    let text = unescape(token.text).ok_or_else(|| {
        let help =
            text!("escapes such as _e9 must form valid UTF-8, and a literal underscore is _5f");
        ScenarioError::at(token, ErrorDetail::invalid(phrase!("annotation text"), help))
    })?;
    if text.chars().count() > keyword.characters_max() {
        let help = text!("use at most {max} characters", max = keyword.characters_max());
        return Err(ScenarioError::at(
            token,
            ErrorDetail::without_input(phrase!("the annotation is too long"), help),
        ));
    }
    let annotation = Annotation::with_keyword(keyword, at, &text);
    scenario.annotations.push(annotation.ok_or_else(|| ScenarioError::at(token, missing_text()))?);
    words.finish()
}

/// Escapes an annotation for a link.
pub(crate) fn escape_for_link(annotation: &Annotation) -> String {
    match annotation.keyword {
        Keyword::Exercise => {
            escaped(&annotation.text, |_, it| it.is_ascii_alphanumeric() || it == b'-')
        }
        _ => escaped(&annotation.text, |_, byte| byte.is_ascii_alphanumeric()),
    }
}

/// Escapes an annotation for a script.
pub(crate) fn escape_for_script(text: &str) -> String {
    // A leading dot would be parsed as a token separator.
    escaped(text, |at, byte| !b"#~_".contains(&byte) && (at, byte) != (0, b'.'))
}

/// Like [`escape_for_script`], but also safe from URL decoding and the repair of lookalikes.
pub(crate) fn escape_literal(text: &str) -> String {
    escaped(&escape_for_script(text), |_, byte| !b"+&%".contains(&byte)).replace('～', "_ef_bd_9e")
}

fn escaped(text: &str, is_plain: fn(usize, u8) -> bool) -> String {
    let mut escaped = Vec::with_capacity(text.len());
    for (at, byte) in text.bytes().enumerate() {
        if is_plain(at, byte) {
            escaped.push(byte);
        } else {
            escaped.extend(format!("_{byte:02x}").bytes());
        }
    }
    String::from_utf8_lossy(&escaped).into_owned()
}

/// Parses two leading hexadecimal digits.
pub(crate) fn hex_byte(text: &[u8]) -> Option<u8> {
    let digit = |index: usize| char::from(*text.get(index)?).to_digit(16);
    u8::try_from(16 * digit(0)? + digit(1)?).ok()
}

/// Returns `None` if the escapes do not form valid UTF-8.
pub(crate) fn unescape(text: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        let byte = hex_byte(after).filter(|_| *first == b'_');
        bytes.push(byte.unwrap_or(*first));
        rest = byte.and_then(|_| after.get(2..)).unwrap_or(after);
    }
    String::from_utf8(bytes).ok()
}
