//! Checks the manual against the code.
//!
//! Tests generate parts of the pages in `docs/`, such as names, values and results. Each generated
//! section is delimited by `<!-- NAME -->` and `<!-- /NAME -->`. A test fails if its page is out of
//! date. To regenerate the pages, run `UPDATE_EXPECT=1 cargo test --workspace manual`.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the documentation directory.
#[must_use]
pub fn docs_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../docs")
}

/// Reads a page, given its path relative to `docs/`.
#[must_use]
pub fn read(page: &str) -> String {
    let path = docs_dir().join(page);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Asserts that `regenerate` leaves a page unchanged. If `UPDATE` is set, rewrites the page
/// instead.
pub fn assert_up_to_date(page: &str, regenerate: impl FnOnce(&str) -> String) {
    let current = read(page);
    let expected = regenerate(&current);
    if current == expected {
        return;
    }
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        // Write atomically, because another test may be reading the page.
        let (path, temporary) = (docs_dir().join(page), docs_dir().join(format!("{page}.new")));
        let write_result =
            fs::write(&temporary, expected).and_then(|()| fs::rename(temporary, path));
        return write_result.expect("the page should be writable");
    }
    let matching_lines =
        current.lines().zip(expected.lines()).take_while(|(one, other)| one == other).count();
    let line = |text: &str| text.lines().nth(matching_lines).unwrap_or("(end of file)").to_owned();
    panic!(
        "docs/{page}:{}: out of date; set UPDATE_EXPECT=1\n  found:    {}\n  expected: {}",
        matching_lines + 1,
        line(&current),
        line(&expected),
    );
}

/// Returns the page with the named section replaced by `content`.
#[must_use]
pub fn replace_section(page: &str, name: &str, content: &str) -> String {
    let (start, end) = (format!("<!-- {name} -->\n"), format!("<!-- /{name} -->"));
    let parts = page.split_once(&start);
    let parts = parts.and_then(|(before, rest)| Some((before, rest.split_once(&end)?.1)));
    let (before, after) = parts.unwrap_or_else(|| panic!("the page has no section {name}"));
    format!("{before}{start}\n{}\n\n{end}{after}", content.trim())
}

/// Returns the first column of the table after `<!-- NAME -->`, without backticks.
#[must_use]
pub fn first_column(page: &str, name: &str) -> Vec<String> {
    let (_, rest) = page
        .split_once(&format!("<!-- {name} -->"))
        .unwrap_or_else(|| panic!("the page has no table {name}"));
    let rows = rest.lines().skip_while(|line| !line.starts_with('|'));
    let rows = rows.take_while(|line| line.starts_with('|')).skip(2);
    let cell = |row: &str| row.split('|').nth(1).unwrap_or_default().trim().replace('`', "");
    rows.map(cell).collect()
}

/// Returns the page's code blocks in the given language.
pub fn code_blocks<'a>(page: &'a str, language: &str) -> impl Iterator<Item = &'a str> {
    let start = format!("```{language}\n");
    let code_blocks = page.split("\n```").skip(1).step_by(2);
    // Splitting has already removed the three backticks.
    code_blocks.filter_map(move |block| block.strip_prefix(&start[3..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "# A\n\n<!-- b -->\nold\n<!-- /b -->\n\n```c\n1\n2\n```\n\n```d\n3\n```\n";

    #[test]
    fn only_the_named_section_is_replaced() {
        let updated = replace_section(PAGE, "b", "| new |\n");
        assert!(updated.starts_with("# A\n\n<!-- b -->\n\n| new |\n\n<!-- /b -->\n\n```c"));
        assert_eq!(replace_section(&updated, "b", "| new |\n"), updated);
    }

    #[test]
    fn names_are_read_from_the_first_column() {
        let page =
            "<!-- names -->\n\n| Name | About |\n|---|---|\n| `a` | one |\n| `b` | |\n\n| c |";
        assert_eq!(first_column(page, "names"), ["a", "b"]);
    }

    #[test]
    fn blocks_are_filtered_by_language() {
        assert_eq!(code_blocks(PAGE, "c").collect::<Vec<_>>(), ["1\n2"]);
        assert_eq!(code_blocks(PAGE, "d").collect::<Vec<_>>(), ["3"]);
    }
}
