//! Checks that apply to every page of the manual and to the README.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use quorate_catalog::{PROTOCOLS, example, find};
use quorate_core::Language;
use quorate_scenario::{decode, find_example};
use quorate_testing::manual::{self, code_blocks};
use quorate_tests::{repository, tracked_files};

/// Returns the path and text of the READMEs and every manual page.
fn pages() -> Vec<(PathBuf, String)> {
    let is_page = |path: &String| path.starts_with("docs/") && path.ends_with(".md");
    let pages = tracked_files()
        .into_iter()
        .filter(is_page)
        .chain(["README.md", "content/README.md"].map(str::to_owned));
    let pages = pages.map(|path| repository().join(path));
    pages
        .map(|path| (path.clone(), fs::read_to_string(path).expect("the page should be readable")))
        .collect()
}

/// Checks that every script, link and example name in the manual is valid. Scripts are recognized
/// by the language tag of their code block. Links and example names are recognized by their syntax.
#[test]
fn manual_scenarios_parse() {
    quorate_custom_protocol::install();
    let mut count = 0;
    for (path, page) in pages() {
        let spans =
            page.split('`').skip(1).step_by(2).filter(|span| !span.contains(char::is_whitespace));
        for span in spans {
            let is_known = match span.split_once('/') {
                Some(("vs" | "incident", _)) => example(span).is_some(),
                Some((id, _)) if find(id).is_some() => find_example(span, PROTOCOLS).is_some(),
                _ => continue,
            };
            assert!(is_known, "{}: no example {span}", path.display());
            count += 1;
        }
        let links =
            page.split(|character: char| character.is_whitespace() || "\"'`<>".contains(character));
        let links = links.filter(|word| word.starts_with("1.") || word.contains("?s=1."));
        let scripts = code_blocks(&page, "quorate").chain(code_blocks(&page, "rhai"));
        for text in scripts.chain(links.filter(|word| word.contains('~'))) {
            let decoded = decode(text, PROTOCOLS);
            let decoded = decoded.unwrap_or_else(|error| {
                panic!("{}: {}\n{text}", path.display(), error.render(Language::English))
            });
            assert_eq!(decoded.warnings, [], "{}: {text}", path.display());
            count += 1;
        }
    }
    assert!(count > 20, "only {count} scenarios were found");
}

#[test]
fn internal_links_resolve() {
    let mut count = 0;
    for (path, page) in pages() {
        // In code, the same syntax marks the highlights of a lesson.
        let prose: String = page.split('`').step_by(2).collect();
        for target in prose.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            let file = target.split('#').next().unwrap_or_default();
            if file.is_empty() || file.contains("://") {
                continue;
            }
            let folder = path.parent().unwrap_or(Path::new(""));
            assert!(folder.join(file).exists(), "{}: broken link to {target}", path.display());
            count += 1;
        }
    }
    assert!(count > 20, "only {count} links were found");
}

#[test]
fn manual_paths_exist() {
    let top_dir = ["content/", "crates/", "web/", "tests/", "docs/", ".github/"];
    let mut count = 0;
    for (path, page) in pages() {
        for span in page.split('`').skip(1).step_by(2) {
            let is_path =
                top_dir.iter().any(|top_dir| span.starts_with(top_dir)) && !span.contains("NAME");
            if is_path {
                assert!(
                    repository().join(span).exists(),
                    "{}: path {span} does not exist",
                    path.display()
                );
                count += 1;
            }
        }
    }
    assert!(count > 20, "only {count} paths were found");
}

/// Numbers in the README must also appear in `docs/measurements.md`.
#[test]
fn readme_numbers_match_measurements() {
    let readme =
        fs::read_to_string(repository().join("README.md")).expect("the README should be readable");
    let (_, section) = readme
        .split_once("## Performance and testing\n")
        .expect("the README should have a performance section");
    let section = section.split("\n## ").next().unwrap_or_default();
    let numbers = |text: &str| {
        let words =
            text.split(|character: char| !(character.is_ascii_digit() || ".,".contains(character)));
        let words = words.map(|word| word.trim_matches(['.', ',']).to_owned());
        words.filter(|word| !word.is_empty()).collect::<BTreeSet<_>>()
    };
    let unknown: Vec<_> =
        numbers(section).difference(&numbers(&manual::read("measurements.md"))).cloned().collect();
    assert!(unknown.is_empty(), "numbers missing from docs/measurements.md: {unknown:?}");
}

/// Every page must be linked from the README.
#[test]
fn readme_links_to_every_manual_page() {
    let readme =
        fs::read_to_string(repository().join("README.md")).expect("the README should be readable");
    let chinese = manual::read("zh-CN/README.md");
    for (path, _) in pages() {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let is_chinese = path.parent().is_some_and(|folder| folder.ends_with("zh-CN"));
        let is_linked = match (is_chinese, name.as_str()) {
            (_, "README.md") => readme.contains("(docs/zh-CN/README.md)"),
            (true, _) => chinese.contains(&format!("({name})")),
            (false, _) => readme.contains(&format!("(docs/{name})")),
        };
        assert!(is_linked, "the README does not link to {}", path.display());
    }
}
