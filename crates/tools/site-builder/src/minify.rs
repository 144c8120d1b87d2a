//! Removes comments, indentation and blank lines from the files that must load before the first
//! paint.
//!
//! The minifier does not parse its input. It assumes that string literals contain no line breaks,
//! and that strings in style sheets contain no comment markers.

pub(crate) fn style_sheet(rules: &str) -> String {
    let mut chunks = rules.split("/*");
    let first = chunks.next().unwrap_or_default();
    let after_comments = chunks.filter_map(|chunk| Some(chunk.split_once("*/")?.1));
    let code: String = [first].into_iter().chain(after_comments).collect();
    keep_lines(&code, |_| true)
}

/// Removes whole-line comments. Trailing comments are kept.
pub(crate) fn script(code: &str) -> String {
    keep_lines(code, |line| !line.starts_with("//"))
}

fn keep_lines(text: &str, keep: fn(&str) -> bool) -> String {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && keep(line));
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn style_sheet_keeps_empty_values() {
        let rules = "/* One\n * two. */\n\n:root {\n  --dark: ; /* unset */\n}\n";
        assert_eq!(style_sheet(rules), ":root {\n--dark: ;\n}");
    }

    #[test]
    fn script_keeps_slashes_in_strings() {
        let code = "// One.\n{\n  // Two.\n  open('http://localhost');\n}\n";
        assert_eq!(script(code), "{\nopen('http://localhost');\n}");
    }
}
