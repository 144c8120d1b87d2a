//! Selects one language from code that has both English and Chinese comments.

use quorate_core::Language;

/// The prefix that marks a line as the Chinese translation of the preceding text.
const CHINESE_PREFIX: &str = "zh: ";

/// Removes all comments except those in `language`. Comments must not share a line with code, and
/// each line of a translation must start with `// zh: ` or `/// zh: `.
pub(crate) fn localize_code(code: &str, language: Language) -> String {
    let localize = |line: &str| {
        let content = line.trim_start();
        let is_comment = content.starts_with("//");
        let is_chinese =
            is_comment && content.trim_start_matches(['/', ' ']).starts_with(CHINESE_PREFIX);
        let is_kept = !is_comment || is_chinese == (language == Language::Chinese);
        is_kept.then(|| line.replacen(CHINESE_PREFIX, "", usize::from(is_chinese)) + "\n")
    };
    code.lines().filter_map(localize).collect()
}
