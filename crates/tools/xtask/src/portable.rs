//! The whole page as one HTML file, which opens from a USB stick or a file share without a server.

use std::fmt::Write;
use std::path::Path;
use std::{fs, io};

use base64::prelude::{BASE64_STANDARD, Engine};

use crate::shell::{Failure, Repository};
use crate::split::page_name;

const FILE: &str = "target/quorate.html";
const LOADER: &str = include_str!("../../../../web/static/portable.js");

/// The policy allows no connection of any kind.
const HEAD: &str = "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">\
    <title>Quorate</title>\
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
    <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
    script-src 'unsafe-inline' blob: 'wasm-unsafe-eval'; style-src 'unsafe-inline'; \
    img-src data: blob:; form-action 'none'\">\n";

/// Packs the page that `dist/` holds.
pub(crate) fn pack(repository: &Repository) -> Result<(), Failure> {
    let dist = repository.path("dist");
    let name = page_name(&dist)?;
    let written = document(&dist, &name).and_then(|html| fs::write(repository.path(FILE), html));
    written.map_err(|error| Failure::new(format!("{FILE}: {error}")))?;
    println!("{FILE}");
    Ok(())
}

fn document(dist: &Path, name: &str) -> io::Result<String> {
    let mut html = HEAD.to_owned();
    let index = fs::read_to_string(dist.join("index.html"))?;
    for sheet in index.split('"').filter(|value| value.ends_with(".css")) {
        let sheet = fs::read_to_string(dist.join(sheet.trim_start_matches(['.', '/'])))?;
        let _ = writeln!(html, "<style>{sheet}</style>");
    }
    for entry in fs::read_dir(dist)? {
        let file = entry?.file_name().to_string_lossy().into_owned();
        if file.starts_with(name) && dist.join(&file).is_file() {
            let content = BASE64_STANDARD.encode(fs::read(dist.join(&file))?);
            let _ = writeln!(
                html,
                r#"<script type="text/plain" data-file="{file}">{content}</script>"#
            );
        }
    }
    let _ = writeln!(html, r#"<body><script data-script="{name}">{LOADER}</script>"#);
    Ok(html)
}
