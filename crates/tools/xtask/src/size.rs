//! The size of the page.

use std::fs;
use std::io;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::parts::{CATALOG, LAB, TIERS};
use crate::shell::{Failure, Repository};

/// Most kilobytes, compressed by gzip, that every visitor waits for. No protocol is among them, so
/// a new one cannot make the others slower.
const FIRST_KILOBYTES_MAX: f64 = 215.0;
/// Most kilobytes that the protocol of a link, or another part that it names, adds to them.
const PROTOCOL_KILOBYTES_MAX: f64 = 70.0;
/// Most kilobytes of the tier with which the panels are ready.
const LAB_KILOBYTES_MAX: f64 = 205.0;
/// Most kilobytes of each later tier that comes before the catalog. One that names all protocols by
/// mistake is far above this.
const TIER_KILOBYTES_MAX: f64 = 300.0;

/// A file of the page, with its size in kilobytes.
struct File {
    name: String,
    raw: f64,
    gzip: f64,
    /// True if the first picture needs it.
    is_first: bool,
}

/// Prints the size of every file in `dist/`. Fails if the first picture needs too much.
pub(crate) fn check(repository: &Repository) -> Result<(), Failure> {
    let dist = repository.path("dist");
    let files = measure(&dist).map_err(|error| {
        Failure::new(format!("{}: {error}; build the page first", dist.display()))
    })?;

    println!("{:>9} {:>9}  file (kB; · = needed for the first picture)", "raw", "gzip");
    for File { name, raw, gzip, is_first } in &files {
        println!("{raw:>9.1} {gzip:>9.1} {} {name}", if *is_first { '·' } else { ' ' });
    }
    let all: f64 = files.iter().map(|file| file.gzip).sum();
    let first: f64 = files.iter().filter(|file| file.is_first).map(|file| file.gzip).sum();
    println!("everything: {all:.1} kB");
    within("the first files", first, FIRST_KILOBYTES_MAX)?;
    let early_tiers: Vec<&str> = TIERS.into_iter().take_while(|tier| *tier != CATALOG).collect();
    for file in files.iter().filter(|file| !file.is_first) {
        let name = file.name.strip_suffix(".wasm").and_then(|name| name.split_once('_'));
        let Some((_, part)) = name else { continue };
        if part == LAB {
            within("the lab", file.gzip, LAB_KILOBYTES_MAX)?;
        } else if early_tiers.contains(&part) {
            within(&format!("tier {part}"), file.gzip, TIER_KILOBYTES_MAX)?;
        } else if !TIERS.contains(&part) {
            within(&format!("part {part}"), file.gzip, PROTOCOL_KILOBYTES_MAX)?;
        }
    }
    Ok(())
}

fn within(name: &str, kilobytes: f64, most: f64) -> Result<(), Failure> {
    println!("{name}: {kilobytes:.1} of {most:.0} kB");
    if kilobytes > most { Err(Failure::new(format!("too large: {name}"))) } else { Ok(()) }
}

fn measure(dist: &Path) -> io::Result<Vec<File>> {
    let index = fs::read_to_string(dist.join("index.html"))?;
    let mut measured = Vec::new();
    for entry in fs::read_dir(dist)? {
        let path = entry?.path();
        // The first frames, of which a visitor loads one at most.
        if path.is_dir() {
            continue;
        }
        let name = path.strip_prefix(dist).unwrap_or(&path).to_string_lossy().into_owned();
        // Nothing waits for a sheet that a script loads.
        let tag = index.split('<').find(|tag| tag.contains(&name));
        let is_named = tag.is_some_and(|tag| !tag.contains("data-href"));
        let is_first = name == "index.html" || is_named;
        let raw = kilobytes(fs::metadata(&path)?.len());
        measured.push(File { raw, gzip: gzip_kilobytes(&path)?, is_first, name });
    }
    measured.sort_by(|left, right| right.gzip.total_cmp(&left.gzip));
    Ok(measured)
}

fn gzip_kilobytes(file: &Path) -> io::Result<f64> {
    let output = Command::new("gzip")
        .args(["-9", "--stdout"])
        .stdin(fs::File::open(file)?)
        .stderr(Stdio::inherit())
        .output()?;
    match output.status.success() {
        true => Ok(kilobytes(output.stdout.len() as u64)),
        false => Err(io::Error::other(format!("gzip: {}", output.status))),
    }
}

fn kilobytes(bytes: u64) -> f64 {
    bytes as f64 / 1000.0
}
