//! Publishes the lessons, the topics' code, the manual, the experiments' recorded results and the
//! search indexes as files, which `parts.js` fetches.
//!
//! Each file is a JSON object from names to texts, so a truncated download fails to parse.

use quorate_catalog::{EXAMPLES, Entry, TextFile, entries};
use quorate_experiment::EXPERIMENTS;
use quorate_i18n::Language;
use quorate_search::{index_file, prepare};
use serde_json::Value;

use crate::site::{Site, hash};

const PREFIX: &str = "text-";
/// The end of the name of the file that has every text.
const BUNDLE: &str = "_all.json";
/// The start of the name of the file with the recorded results. They are not in the bundle.
pub(crate) const RESULTS: &str = "results-";
/// The same for the search indexes.
pub(crate) const SEARCH: &str = "search-";

/// Adds a file for each text and index, the bundle and the results. Returns the start of the texts'
/// names. All share one hash, because a list of hundreds would be part of the first download.
pub(crate) fn add(site: &mut Site) -> String {
    let lessons = EXAMPLES.iter().map(|example| example.file);
    let code = entries().filter_map(Entry::code);
    let files: Vec<_> =
        lessons.chain(code).chain(quorate_reference_html::manual::files()).collect();
    let json = |files: &[TextFile]| {
        Value::from_iter(files.iter().map(|it| (it.name, it.get()))).to_string()
    };
    let bundle = json(&files);
    let results = json(&Vec::from_iter(EXPERIMENTS.iter().map(|it| it.recording)));
    let indexes = Language::ALL.map(|language| {
        Value::from_iter([(index_file(language).name, prepare(language))]).to_string()
    });
    let hash = hash([&bundle, &results].into_iter().chain(&indexes).map(String::as_bytes));
    for (language, index) in Language::ALL.into_iter().zip(indexes) {
        site.add(&format!("{SEARCH}{hash}_{}", suffix(index_file(language))), index);
    }
    let stem = format!("{PREFIX}{hash}");
    site.add(&format!("{RESULTS}{hash}.json"), results);
    site.add(&format!("{stem}{BUNDLE}"), bundle);
    for file in files {
        site.add(&format!("{stem}_{}", suffix(file)), json(&[file]));
    }
    stem
}

/// The part of a text's file name that follows the hash.
pub(crate) fn suffix(file: TextFile) -> String {
    format!("{}.json", file.name.replace('/', "_"))
}

/// True if the bundle can replace the file with this name.
pub(crate) fn is_bundled(name: &str) -> bool {
    name.starts_with(PREFIX) && !is_bundle(name)
}

pub(crate) fn is_bundle(name: &str) -> bool {
    name.starts_with(PREFIX) && name.ends_with(BUNDLE) && name.matches('_').count() == 1
}
