//! Generates the license notices for Quorate and its dependencies. The notices must accompany every
//! distributed binary.
//!
//! The license texts come from the license files in each package. `cargo deny` checks that the
//! licenses allow redistribution.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use eyre::{OptionExt, Result, ensure};
use serde_json::Value;

const MIT: &str = include_str!("../../../../LICENSE-MIT");
const APACHE: &str = include_str!("../../../../LICENSE-APACHE");
const INTER: &str = include_str!("../../../engine/diagram/font/LICENSE.txt");
const FILE_PREFIXES: [&str; 6] =
    ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

const INTRODUCTION: &str = "\
License notices

Quorate is available under the MIT license or the Apache License 2.0, at your option. It includes
the Rust standard library (copyright The Rust Project Contributors, under the same two licenses)
and the packages listed below. License texts shared by several packages appear only once. The
packages are unmodified, and the source code of the Rust packages is at https://crates.io.
";

/// Returns the license notices for a workspace package, as compiled for `target`.
pub(crate) fn notices(package: &str, target: &str) -> Result<String> {
    // Unlike `cargo metadata`, `cargo tree` resolves features for this package alone.
    let tree = cargo(&format!(
        "tree --package {package} --all-features --target {target} --edges normal,no-proc-macro \
         --prefix none --format {{p}}"
    ))?;
    let name_and_version = |line: &str| line.split(' ').take(2).collect::<Vec<_>>().join(" ");
    let linked_packages: BTreeSet<String> = tree.lines().map(name_and_version).collect();
    let metadata =
        cargo(&format!("metadata --format-version 1 --all-features --filter-platform {target}"))?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let packages =
        metadata["packages"].as_array().ok_or_eyre("`cargo metadata` returned no packages")?;

    let mut packages_by_text: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for package in packages.iter().filter(|package| !package["source"].is_null()) {
        let name = format!("{} v{}", field(package, "name"), field(package, "version"));
        if linked_packages.contains(&name) {
            let title = format!("{name} ({})", field(package, "license"));
            for text in license_texts(package)? {
                packages_by_text.entry(text).or_default().insert(title.clone());
            }
        }
    }
    ensure!(!packages_by_text.is_empty(), "found no dependencies of {package}");

    let mut sections = vec![("Quorate".to_owned(), MIT), ("Quorate".to_owned(), APACHE)];
    sections.push(("A subset of the Inter font (OFL-1.1)".to_owned(), INTER));
    let mut dependency_sections: Vec<(String, &str)> = packages_by_text
        .iter()
        .map(|(text, titles)| (Vec::from_iter(titles.clone()).join("\n"), text.as_str()))
        .collect();
    dependency_sections.sort();
    sections.extend(dependency_sections);
    // The byte order mark identifies the encoding if the server sends no charset.
    let mut notices = format!("\u{feff}{INTRODUCTION}");
    notices.extend(sections.iter().map(|(titles, text)| section(titles, text)));
    Ok(notices)
}

/// Formats a license text under the names of the packages that it covers.
pub(crate) fn section(titles: &str, text: &str) -> String {
    let separator = "=".repeat(80);
    format!("\n{separator}\n{titles}\n{separator}\n\n{}\n", text.trim_end())
}

fn license_texts(package: &Value) -> Result<Vec<String>> {
    let directory = Path::new(field(package, "manifest_path"))
        .parent()
        .ok_or_eyre("the manifest path has no parent directory")?;
    let files = license_files(directory)?;
    let mut texts = Vec::new();
    for file in &files {
        texts.push(String::from_utf8_lossy(&fs::read(file)?).replace('\r', ""));
    }
    // A license in a subdirectory covers bundled code, and does not replace the package's own.
    if !files.iter().any(|file| file.parent() == Some(directory)) {
        texts.push(mit_notice(package)?);
    }
    Ok(texts)
}

/// Finds the license files in a directory and all its subdirectories.
fn license_files(directory: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_uppercase();
        if path.is_dir() {
            files.extend(license_files(&path)?);
        } else if FILE_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
            files.push(path);
        }
    }
    Ok(files)
}

/// Returns the standard MIT license text for an MIT-licensed package that ships no license file.
fn mit_notice(package: &Value) -> Result<String> {
    let (name, license) = (field(package, "name"), field(package, "license"));
    let offers_mit = license.split([' ', '/']).any(|it| it == "MIT") && !license.contains("AND");
    ensure!(offers_mit, "{name} has no license file, and its license is `{license}`");
    let authors = package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let mut authors = authors.collect::<Vec<_>>().join(", ");
    if authors.is_empty() {
        authors = format!("the authors of {name}");
    }
    let terms = MIT
        .find("Permission is hereby granted")
        .ok_or_eyre("LICENSE-MIT does not contain the permission notice")?;
    Ok(format!("MIT License\n\nCopyright (c) {authors}\n\n{}", &MIT[terms..]))
}

fn field<'a>(package: &'a Value, name: &str) -> &'a str {
    package[name].as_str().unwrap_or_default()
}

fn cargo(arguments: &str) -> Result<String> {
    let output = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .args(arguments.split_whitespace())
        .arg("--locked")
        .stderr(Stdio::inherit())
        .output()?;
    ensure!(output.status.success(), "`cargo {arguments}` failed: {}", output.status);
    Ok(String::from_utf8(output.stdout)?)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn notices_list_only_linked_packages() -> Result<()> {
        let notices = notices("quorate-web", "wasm32-unknown-unknown")?;
        for expected in [MIT.trim_end(), "\nyew v", "\nlibm v", "\nqrcodegen v", "Danny Guo"] {
            assert!(notices.contains(expected), "the notices should contain {expected}");
        }
        assert!(notices.contains("The Inter Project Authors"));
        assert!(!notices.contains("\nwalrus v") && !notices.contains("\nbolero v"));
        Ok(())
    }

    #[test]
    fn notices_credit_a_bundled_library_and_its_wrapper() -> Result<()> {
        let notices = notices("quorate-cli", "x86_64-unknown-linux-musl")?;
        assert!(notices.contains("Microsoft Corporation, Daan Leijen"));
        assert_eq!(notices.matches("\nlibmimalloc-sys v").count(), 2);
        Ok(())
    }

    #[test]
    fn a_package_without_a_license_file_must_offer_mit() -> Result<()> {
        let package = |license: &str| json!({ "name": "a", "license": license, "authors": ["B"] });
        assert!(mit_notice(&package("MIT/Apache-2.0"))?.contains("Copyright (c) B\n"));
        assert!(mit_notice(&package("BSD-3-Clause")).is_err());
        assert!(mit_notice(&package("MIT AND Zlib")).is_err());
        Ok(())
    }
}
