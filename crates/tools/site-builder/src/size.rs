//! Size budgets for the site, in gzipped kilobytes.
//!
//! The budgets detect code that accidentally moves into a file that loads early. They allow 2% to
//! 4% of growth in the code that the simulator page waits for, and about 10% elsewhere. On slow 4G,
//! every 10 kB adds 50 ms to the load time. `cargo xtask bench` checks the actual load time.

use std::io::Write;

use eyre::{Result, ensure};
use flate2::Compression;
use flate2::write::GzEncoder;

use crate::catalogs::MAIN;
use crate::parts::{
    ASSIGNMENTS, CATALOG, EDITOR, INTERPRETER, SIMULATOR, SOURCES, UI_CHUNKS, WORKBOOK, is_protocol,
};
use crate::site::{INDEX, Site};

/// The budget for the initial download, which includes no protocols.
const INITIAL_DOWNLOAD_BUDGET: f64 = 375.0;
/// The budget for each protocol chunk. It is also the default for on-demand chunks.
const PROTOCOL_BUDGET: f64 = 110.0;
/// The budget for the Rust source of the protocols.
const SOURCES_BUDGET: f64 = 175.0;
/// The budget for the custom protocol interpreter and the code of the scripted topics.
const INTERPRETER_BUDGET: f64 = 590.0;
/// The budget for the protocol editor, including the templates and guided labs.
const EDITOR_BUDGET: f64 = 240.0;
/// The budget for the chunk that makes the simulator page interactive, and guides playback.
const SIMULATOR_BUDGET: f64 = 330.0;
/// The budget for the assignment pages, including the TOML and Markdown parsers.
const ASSIGNMENTS_BUDGET: f64 = 730.0;
/// The budget for the .xlsx parser.
const WORKBOOK_BUDGET: f64 = 166.0;
/// The budget for each UI chunk that loads between the simulator chunk and the catalog chunk. A
/// chunk that accidentally references all protocols would far exceed this budget.
const UI_CHUNK_BUDGET: f64 = 395.0;
/// The budget for the font.
const FONT_BUDGET: f64 = 32.0;

/// The budget for each catalog that the animation waits for: the main module's and a protocol's.
const EARLY_CATALOG_BUDGET: f64 = 9.1;

/// Prints the size of every file, and fails if a budget is exceeded.
pub(crate) fn check(site: &Site) -> Result<()> {
    let index = site.text(INDEX)?;
    let (mut initial_download, mut over_budget) = (0.0, Vec::new());
    println!("{:>8} {:>8} {:>8}  file", "raw kB", "gzip kB", "budget");
    let mut report = |name: &str, raw: String, gzip: f64, budget: Option<f64>| {
        let limit = budget.map(|budget| budget.to_string()).unwrap_or_default();
        println!("{raw:>8} {gzip:>8.1} {limit:>8}  {name}");
        if budget.is_some_and(|budget| gzip > budget) {
            over_budget.push(name.to_owned());
        }
    };
    for (name, bytes) in site.files() {
        let gzip = gzip_kilobytes(bytes)?;
        report(name, format!("{:.1}", kilobytes(bytes)), gzip, budget(name));
        if name == INDEX || index.contains(&format!("\"./{name}")) {
            initial_download += gzip;
        }
    }
    report("initial download", String::new(), initial_download, Some(INITIAL_DOWNLOAD_BUDGET));
    ensure!(over_budget.is_empty(), "over budget: {}", over_budget.join(", "));
    Ok(())
}

fn budget(file: &str) -> Option<f64> {
    if file.ends_with(".woff2") {
        return Some(FONT_BUDGET);
    }
    let (_, chunk) = file.strip_suffix(".wasm")?.split_once('_')?;
    if let Some((chunk, _language)) = chunk.split_once('.') {
        return (chunk == MAIN || is_protocol(chunk)).then_some(EARLY_CATALOG_BUDGET);
    }
    let load_position = |name: &str| UI_CHUNKS.iter().position(|it| *it == name);
    match (chunk, load_position(chunk)) {
        ("bg", _) => None,
        (ASSIGNMENTS, _) => Some(ASSIGNMENTS_BUDGET),
        (WORKBOOK, _) => Some(WORKBOOK_BUDGET),
        (SIMULATOR, _) => Some(SIMULATOR_BUDGET),
        (SOURCES, _) => Some(SOURCES_BUDGET),
        (INTERPRETER, _) => Some(INTERPRETER_BUDGET),
        (EDITOR, _) => Some(EDITOR_BUDGET),
        (_, None) => Some(PROTOCOL_BUDGET),
        (_, position) => (position < load_position(CATALOG)).then_some(UI_CHUNK_BUDGET),
    }
}

fn gzip_kilobytes(bytes: &[u8]) -> Result<f64> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(kilobytes(&encoder.finish()?))
}

fn kilobytes(bytes: &[u8]) -> f64 {
    bytes.len() as f64 / 1000.0
}
