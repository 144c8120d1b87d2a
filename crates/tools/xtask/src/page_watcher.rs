//! Adds the plain pages to the site that `cargo xtask serve` serves.
//!
//! Trunk empties its output directory after each build. An app without pages therefore means that a
//! build has just finished, so generating the pages then never delays the app's first start.

use std::path::Path;
use std::time::Duration;
use std::{fs, io, thread};

use crate::shell::{Failure, Repository, step};

const PAGES: &str = "read";
const POLL_INTERVAL: Duration = Duration::from_millis(500);
const PLACEHOLDER: &str = "<!doctype html><meta charset=\"utf-8\"><title>Quorate</title>\
    <meta http-equiv=\"refresh\" content=\"5\">\
    <p>The pages are being generated. The terminal shows any errors.\
    <p lang=\"zh-CN\">正在生成页面。如有错误，请查看终端。";

/// Regenerates the pages in the background after each of Trunk's builds into `site`.
#[allow(clippy::disallowed_methods, reason = "the thread waits for other processes")]
pub(crate) fn start(repository: &Repository, site: &Path) -> Result<(), Failure> {
    // The output of an earlier run would look like a finished build.
    if site.exists() {
        fs::remove_dir_all(site).map_err(|error| Failure::io(site, &error))?;
    }
    let repository = repository.clone();
    let site = site.to_owned();
    thread::spawn(move || {
        loop {
            thread::sleep(POLL_INTERVAL);
            if site.join("index.html").exists()
                && !site.join(PAGES).exists()
                && let Err(failure) = step("plain pages", || generate(&repository, &site))
            {
                eprintln!("xtask: {failure}");
            }
        }
    });
    Ok(())
}

fn generate(repository: &Repository, site: &Path) -> Result<(), Failure> {
    let pages = site.join(PAGES);
    let io_error = |error| Failure::io(&pages, &error);
    write_placeholders(&pages).map_err(io_error)?;
    let staging = repository.target("site/pages");
    repository
        .cargo(["run", "--quiet", "--package", "page-builder"])
        // In a shared target directory, Trunk's next build would wait for Cargo's lock.
        .env("CARGO_TARGET_DIR", staging.join("target"))
        .arg("--")
        .arg(&staging)
        .run()?;
    // If Trunk has removed the placeholders, the new pages are already outdated.
    if pages.exists() {
        fs::remove_dir_all(&pages).map_err(io_error)?;
        fs::rename(staging.join(PAGES), &pages).map_err(io_error)?;
    }
    Ok(())
}

fn write_placeholders(pages: &Path) -> io::Result<()> {
    for directory in ["en", "zh-CN"].map(|language| pages.join(language)) {
        fs::create_dir_all(&directory)?;
        fs::write(directory.join("index.html"), PLACEHOLDER)?;
    }
    Ok(())
}
