//! Strings in TOML files, which authors may wrap over several lines.

use serde::Deserialize;

use crate::rust;

/// A text in both languages.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a text with the fields `en` and `zh-CN`")]
pub(crate) struct Text {
    en: Line,
    #[serde(rename = "zh-CN")]
    zh_cn: Line<true>,
}

impl Text {
    /// The translations, in the order of `Language::ALL`.
    pub(crate) fn translations(&self) -> [&str; 2] {
        [&self.en.0, &self.zh_cn.0]
    }

    /// Generates a `&'static Phrase<0>`.
    pub(crate) fn phrase(&self) -> String {
        rust::phrase(self.translations())
    }
}

/// A nonempty string whose lines have been joined.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Line<const IS_CHINESE: bool = false>(pub(crate) String);

impl<const IS_CHINESE: bool> TryFrom<String> for Line<IS_CHINESE> {
    type Error = &'static str;

    fn try_from(wrapped: String) -> Result<Self, Self::Error> {
        let mut text = String::new();
        for line in wrapped.lines().map(str::trim) {
            if let Some(pair) = text.chars().last().zip(line.chars().next()) {
                text += line_separator(pair.into(), IS_CHINESE);
            }
            text += line;
        }
        if text.is_empty() {
            Err("the text is empty")
        } else if text.contains('{') {
            Err("the text contains `{`, which is reserved for placeholders")
        } else if text.contains(char::is_control) {
            Err("the text contains a tab or another control character")
        } else {
            Ok(Self(text))
        }
    }
}

/// Returns the replacement for a line break between two characters. Chinese text has no space
/// between two Chinese characters or next to Chinese punctuation.
pub(crate) fn line_separator(pair: [char; 2], is_chinese: bool) -> &'static str {
    let is_han = |it: char| matches!(it, '\u{4e00}'..='\u{9fff}');
    let is_punctuation = |it: char| "，。、；：？！（）《》“”…".contains(it);
    let needs_no_space = pair.into_iter().all(is_han) || pair.into_iter().any(is_punctuation);
    if is_chinese && needs_no_space { "" } else { " " }
}
