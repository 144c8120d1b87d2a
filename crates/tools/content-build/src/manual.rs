//! The manual, which is in `docs`. Unlike the teaching material, a page may lack a translation.

use std::collections::BTreeSet;

use crate::files::{Content, Result};
use crate::markdown::{render, sections};
use crate::rust;

const ENGLISH: &str = "../docs";
const CHINESE: &str = "../docs/zh-CN";

/// Generates a `&[ManualPage]`.
pub(crate) fn pages(content: &Content) -> Result<String> {
    let mut names = Vec::new();
    for prefix in ["", "reference/"] {
        let directory = format!("{ENGLISH}/{prefix}");
        if content.path(&directory).is_dir() {
            let ids = content.ids(&directory, "md")?.into_iter().filter(|id| id != "README");
            names.extend(ids.map(|id| format!("{prefix}{id}")));
        }
    }
    rust::try_slice(names.iter().map(|name| page(content, name)))
}

fn page(content: &Content, name: &str) -> Result<String> {
    let english = text(content, &format!("{ENGLISH}/{name}.md"), false)?;
    let file = format!("{CHINESE}/{name}.md");
    let chinese = content.path(&file).is_file().then(|| text(content, &file, true)).transpose()?;
    let chinese = rust::option(chinese);
    Ok(format!("ManualPage {{ name: {name:?}, english: {english}, chinese: {chinese} }}"))
}

fn text(content: &Content, file: &str, is_chinese: bool) -> Result<String> {
    let source = content.read(file)?;
    let mut ids = BTreeSet::new();
    let mut expressions = Vec::new();
    for section in sections(&source, is_chinese)? {
        expressions.push(format!(
            "ManualSection {{ id: {:?}, level: {}, title: {:?}, html: {:?} }}",
            anchor(&section.title, &mut ids),
            section.level,
            section.title,
            render(&section.body),
        ));
    }
    Ok(rust::slice(expressions))
}

/// Returns the ID that GitHub gives a heading, so that the same links work there and on the site.
fn anchor(title: &str, used: &mut BTreeSet<String>) -> String {
    let mut stem = title.to_lowercase().replace(' ', "-");
    stem.retain(|it| it.is_alphanumeric() || matches!(it, '-' | '_'));
    let mut id = stem.clone();
    let mut repeats = 0;
    while !used.insert(id.clone()) {
        repeats += 1;
        id = format!("{stem}-{repeats}");
    }
    id
}
