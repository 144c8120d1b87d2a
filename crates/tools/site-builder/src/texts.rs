//! Publishes the lessons, the topics' code, the reference, the manual, the experiments' recorded
//! results and the search indexes as files, which `parts.js` fetches.
//!
//! Each file is a JSON object from names to texts, so a truncated download fails to parse.

use quorate_catalog::{EXAMPLES, Entry, TextFile, entries};
use quorate_experiment::EXPERIMENTS;
use quorate_i18n::Language;
use quorate_search::prepare;
use serde_json::Value;

use crate::site::{Site, hash};

const PREFIX: &str = "text-";
/// The end of the name of the file that has every text with the same hash.
const BUNDLE: &str = "_all.json";
/// The start of the name of the file with the recorded results. They are in no bundle.
pub(crate) const RESULTS: &str = "results-";

/// The start of the names of each group of files. A group shares one hash, because a list of
/// hundreds would be part of the first download.
pub(crate) struct Stems {
    pub(crate) texts: String,
    /// The search has its own bundle, so that opening a lesson offline does not parse the indexes.
    pub(crate) search: String,
}

/// Adds a file for each text and each part of an index, their bundles and the results.
pub(crate) fn add(site: &mut Site) -> Stems {
    let lessons = EXAMPLES.iter().map(|example| example.file);
    let code = entries().filter_map(Entry::code);
    let reference = Language::ALL.into_iter().flat_map(quorate_reference_html::text_files);
    let files = lessons.chain(code).chain(reference).chain(quorate_reference_html::manual::files());
    let texts = Vec::from_iter(files.map(|file| (file, Value::from(file.get()))));

    let recordings = EXPERIMENTS.iter().map(|experiment| experiment.recording);
    let results = Value::from_iter(recordings.map(|file| (file.name, file.get()))).to_string();
    let texts = add_group(site, &texts, &results);
    site.add(&format!("{}.json", texts.replace(PREFIX, RESULTS)), results);

    let indexes = Language::ALL.into_iter().flat_map(prepare);
    let indexes = Vec::from_iter(indexes.map(|(file, text)| (file, Value::from(text))));
    Stems { texts, search: add_group(site, &indexes, "") }
}

/// Adds some files and their bundle, and returns the start of their names. The hash also covers
/// `other_contents`.
fn add_group(site: &mut Site, files: &[(TextFile, Value)], other_contents: &str) -> String {
    let json = |files: &[(TextFile, Value)]| {
        Value::from_iter(files.iter().map(|(file, text)| (file.name, text.clone()))).to_string()
    };
    let bundle = json(files);
    let stem = format!("{PREFIX}{}", hash([bundle.as_bytes(), other_contents.as_bytes()]));
    site.add(&format!("{stem}{BUNDLE}"), bundle);
    for entry in files {
        site.add(&format!("{stem}_{}", suffix(entry.0)), json(std::slice::from_ref(entry)));
    }
    stem
}

/// The part of a text's file name that follows the hash.
pub(crate) fn suffix(file: TextFile) -> String {
    format!("{}.json", file.name.replace('/', "_"))
}

/// True if a bundle can replace the file with this name.
pub(crate) fn is_bundled(name: &str) -> bool {
    name.starts_with(PREFIX) && !is_bundle(name)
}

pub(crate) fn is_bundle(name: &str) -> bool {
    name.starts_with(PREFIX) && name.ends_with(BUNDLE) && name.matches('_').count() == 1
}
