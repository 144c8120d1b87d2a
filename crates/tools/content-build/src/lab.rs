//! Splits each lab's Markdown into steps and hints, and renders them to HTML.
//!
//! A file starts with the lab's title (`#`) and summary. Each step has a heading (`##`), followed
//! by its instructions. Each hint is preceded by a horizontal rule (`---`).

use std::path::Path;
use std::{env, fs};

use pulldown_cmark::{Parser, html};

/// The Markdown files of a lab, one per language, in the order of `Language::ALL`.
const FILES: [&str; 2] = ["steps.md", "steps.zh-CN.md"];

fn main() {
    println!("cargo::rerun-if-changed=labs");
    let out_dir = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    for entry in fs::read_dir("labs").expect("failed to read the labs directory") {
        let entry = entry.expect("failed to read a directory entry");
        let texts = FILES.map(|file| {
            let markdown = fs::read_to_string(entry.path().join(file));
            lab_text(&markdown.expect("failed to read a lab's text").replace("\r\n", "\n"))
        });
        let file = Path::new(&out_dir).join(entry.file_name()).with_extension("rs");
        fs::write(file, format!("[{}]", texts.join(","))).expect("failed to write a lab's text");
    }
}

fn lab_text(markdown: &str) -> String {
    let mut sections = markdown.split("\n## ");
    let introduction = sections.next().and_then(|text| text.strip_prefix("# "));
    let (title, summary) = split_heading(introduction.expect("a lab starts with its title"));
    let summary = summary.trim().replace('\n', " ");
    let steps = sections.map(step_text).collect::<Vec<_>>().join(",");
    format!("LabText {{ title: {title:?}, summary: {summary:?}, steps: &[{steps}] }}")
}

fn step_text(section: &str) -> String {
    let (title, body) = split_heading(section);
    let mut parts = body.split("\n---\n").map(render_prose);
    let instructions = parts.next().expect("a step has instructions");
    let hints = parts.collect::<Vec<_>>().join(",");
    format!("StepText {{ title: {title:?}, instructions: {instructions}, hints: &[{hints}] }}")
}

fn split_heading(section: &str) -> (&str, &str) {
    section.split_once('\n').expect("text follows a heading")
}

fn render_prose(markdown: &str) -> String {
    let markdown = markdown.trim();
    let mut html = String::new();
    html::push_html(&mut html, Parser::new(markdown));
    format!("Prose {{ markdown: {markdown:?}, html: {html:?} }}")
}
