//! Compiles the protocol references and the concept glossary to Rust expressions, so that the web
//! app does not need a Markdown parser. The modules that include the generated files define the
//! types used in these expressions.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::markdown::{self, Section, find_directive, plain_text, render};

const PROTOCOLS: &str = "../crates/protocols";
const CONCEPTS: &str = "../crates/catalog/src/concepts/concepts.md";

/// Writes the generated files.
pub(crate) fn generate(out_dir: &Path) {
    let write = |name: &str, items: Vec<String>| {
        let code = format!("&[{}]", items.join(",\n"));
        fs::write(out_dir.join(name), code).expect("failed to write a generated file");
    };
    println!("cargo::rerun-if-changed={PROTOCOLS}");
    let references = find_references(Path::new(PROTOCOLS));
    write("references.rs", references.iter().map(|path| reference_expr(path)).collect());

    let texts = read_translations(Path::new(CONCEPTS));
    let entries = paired_sections(&texts, Path::new(CONCEPTS));
    write("concepts.rs", entries.iter().map(concept_expr).collect());
    write("concept_titles.rs", entries.iter().map(concept_title_expr).collect());
    write("terms.rs", entries.iter().map(terms).collect());
}

fn find_references(directory: &Path) -> Vec<PathBuf> {
    let mut reference_paths = Vec::new();
    for entry in fs::read_dir(directory).expect("failed to read a protocol directory") {
        let path = entry.expect("failed to read a directory entry").path();
        if path.is_dir() {
            reference_paths.extend(find_references(&path));
        } else if path.ends_with("reference.md") {
            reference_paths.push(path);
        }
    }
    reference_paths.sort();
    reference_paths
}

fn read(path: &Path) -> String {
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn read_translations(path: &Path) -> [String; 2] {
    [read(path), read(&path.with_extension("zh-CN.md"))]
}

/// Pairs each English section with its Chinese translation.
fn paired_sections<'a>(texts: &'a [String; 2], path: &Path) -> Vec<[Section<'a>; 2]> {
    let english = markdown::sections(&texts[0], false);
    let chinese = markdown::sections(&texts[1], true);
    let outline = |sections: &[Section<'_>]| -> Vec<_> {
        let diagram =
            |it: &Section<'_>| find_directive(&it.body, "diagram").map(|it| it.1.to_owned());
        sections.iter().map(|it| (it.id.clone(), it.is_nested, diagram(it))).collect()
    };
    assert_eq!(
        outline(&english),
        outline(&chinese),
        "{}: the translation has a different outline",
        path.display()
    );
    english.into_iter().zip(chinese).map(Into::into).collect()
}

/// Generates the Rust expression for a `LocalizedText` value.
fn localized_expr(pair: &[Section<'_>; 2], text: impl Fn(&Section<'_>) -> String) -> String {
    format!("LocalizedText({:?})", pair.each_ref().map(text))
}

fn reference_expr(path: &Path) -> String {
    let texts = read_translations(path);
    let sections = paired_sections(&texts, path);
    let diagram = sections.iter().find_map(|[english, _]| find_directive(&english.body, "diagram"));
    let words: Vec<&str> = diagram.map(|(_, it)| it.split(' ').collect()).unwrap_or_default();
    let [example, from, to] = words[..] else {
        panic!("{}: expected `<!-- diagram: EXAMPLE FROM_MS TO_MS -->`", path.display());
    };
    // Read the protocol ID from the first word of the script, because the directory name does not
    // always match the ID.
    let script = read(&path.with_file_name("scripts").join(format!("{example}.script")));
    let mut words = script.lines().filter_map(|line| line.split_whitespace().next());
    let protocol = words.find(|word| !word.starts_with('#')).expect("a script should not be empty");
    let sections: Vec<String> = sections.iter().map(section_expr).collect();
    format!(
        "Reference {{ protocol: {protocol:?}, example: {example:?}, window_ms: ({from}, {to}), \
         sections: &[{}] }}",
        sections.join(",\n")
    )
}

fn section_expr(pair: &[Section<'_>; 2]) -> String {
    let title = pair[0].title.to_lowercase();
    let words = title.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    let id = words.collect::<Vec<_>>().join("-");
    let diagram = |it: &Section<'_>| find_directive(&it.body, "diagram").map(|(index, _)| index);
    let end = |it: &Section<'_>| diagram(it).unwrap_or(it.body.len());
    let after = localized_expr(pair, |it| render(&it.body[end(it)..]));
    format!(
        "Section {{ id: {id:?}, is_nested: {}, title: {}, html: {}, after_diagram: {} }}",
        pair[0].is_nested,
        localized_expr(pair, |it| it.title.clone()),
        localized_expr(pair, |it| render(&it.body[..end(it)])),
        diagram(&pair[0]).map_or("None".to_owned(), |_| format!("Some({after})")),
    )
}

/// Splits a concept entry into four parts: the definition, the explanation, the list of example
/// runs and the citation.
fn concept_parts<'a, 'b>(entry: &'a Section<'b>) -> [&'a [Event<'b>]; 4] {
    let after =
        |end: TagEnd| entry.body.iter().position(|it| *it == Event::End(end)).map(|it| it + 1);
    let runs = entry.body.iter().position(|it| matches!(it, Event::Start(Tag::List(None))));
    let (Some(explanation), Some(runs), Some(source)) =
        (after(TagEnd::Paragraph), runs, after(TagEnd::List(false)))
    else {
        panic!("{}: a concept needs a definition and a list of runs", entry.title);
    };
    [0..explanation, explanation..runs, runs..source, source..entry.body.len()]
        .map(|range| &entry.body[range])
}

/// Returns the URL and text of each example link in a concept entry.
fn runs(entry: &Section<'_>) -> Vec<(String, String)> {
    let items = concept_parts(entry)[2].split(|it| *it == Event::End(TagEnd::Item));
    let target = |event: &Event<'_>| match event {
        Event::Start(Tag::Link { dest_url, .. }) => Some(dest_url.to_string()),
        _ => None,
    };
    items.filter_map(|item| Some((item.iter().find_map(target)?, plain_text(item)))).collect()
}

fn concept_id<'a>([english, _]: &'a [Section<'_>; 2]) -> &'a str {
    english.id.as_deref().unwrap_or_else(|| panic!("{}: expected `{{#id}}`", english.title))
}

fn concept_expr(pair: &[Section<'_>; 2]) -> String {
    let id = concept_id(pair);
    let [english, chinese] = pair.each_ref().map(runs);
    let has_same_runs = english.iter().map(|it| &it.0).eq(chinese.iter().map(|it| &it.0));
    assert!(has_same_runs, "{id}: the translation links to different runs");
    let runs = english.iter().zip(&chinese).map(|((link, english), (_, chinese))| {
        format!("({link:?}, LocalizedText([{english:?}, {chinese:?}]))")
    });
    let part = |index: usize| localized_expr(pair, |it| render(concept_parts(it)[index]));
    format!(
        "Concept {{ id: {id:?}, title: {}, definition: {}, explanation: {}, runs: &[{}], \
         source: {} }}",
        localized_expr(pair, |it| it.title.clone()),
        part(0),
        part(1),
        runs.collect::<Vec<_>>().join(", "),
        part(3),
    )
}

fn concept_title_expr(pair: &[Section<'_>; 2]) -> String {
    let [english, chinese] = pair.each_ref().map(|it| &it.title);
    format!("({:?}, quorate_proto::phrase!({english:?}, {chinese:?}))", concept_id(pair))
}

fn terms(pair: &[Section<'_>; 2]) -> String {
    let terms = pair.each_ref().map(|it| find_directive(&it.body, "terms").map_or("", |it| it.1));
    format!("({:?}, {terms:?})", concept_id(pair))
}
