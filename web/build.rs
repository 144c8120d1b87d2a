//! Renders the manual and the protocol references to HTML, and tells the linker to keep the wasm
//! relocations that code splitting requires.

use std::path::Path;
use std::{env, fs};

use pulldown_cmark::{Options, Parser, html};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bin=web=--emit-relocs");
    }
    let out_dir = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    content_build::reference();
    for language in ["en", "zh-CN"] {
        let pages = Path::new("../docs").join(if language == "en" { "" } else { language });
        println!("cargo::rerun-if-changed={}", pages.display());
        for page in fs::read_dir(&pages).expect("failed to read the docs directory") {
            let page = page.expect("failed to read a directory entry").path();
            if page.extension().is_some_and(|extension| extension == "md") {
                let name = page
                    .file_stem()
                    .expect("a page has a file name")
                    .to_string_lossy()
                    .into_owned();
                let text = fs::read_to_string(&page).expect("failed to read a manual page");
                let file = Path::new(&out_dir).join(format!("{name}.{language}.html"));
                fs::write(file, render_markdown(&text)).expect("failed to write the rendered page");
            }
        }
    }
}

fn render_markdown(markdown: &str) -> String {
    let mut text = String::new();
    html::push_html(&mut text, Parser::new_ext(markdown, Options::ENABLE_TABLES));
    // The content security policy forbids inline styles.
    text.replace(r#" style="text-align: right""#, r#" class="number""#)
}
