//! Checks the imports between the gradebook's files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use quorate_tests::repository;

/// Each layer may import only those before it.
const LAYERS: [&str; 6] = ["model", "store", "read", "grade", "sheet", "upgrade"];
/// Returns the modules that each one imports, as in `model::row`.
fn imports() -> BTreeMap<String, BTreeSet<String>> {
    let mut imports = BTreeMap::new();
    for layer in LAYERS {
        let parent = if layer == "upgrade" { "" } else { "gradebook" };
        let folder = repository().join("crates/teaching/assignment/src").join(parent).join(layer);
        for file in fs::read_dir(folder).expect(layer) {
            let path = file.expect(layer).path();
            let text = fs::read_to_string(&path).expect(layer);
            let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            let code = String::from_iter(lines)
                .replace("super::", &format!("crate::gradebook::{layer}::"))
                .replace("crate::upgrade::", "crate::gradebook::upgrade::");
            let paths = code.split("crate::gradebook::").skip(1).map(|path| {
                let path =
                    path.split(|it: char| !it.is_alphanumeric() && !"_:".contains(it)).next();
                Vec::from_iter(path.unwrap_or_default().split("::").take(2)).join("::")
            });
            let name = path.file_stem().expect("a name").to_string_lossy();
            imports.insert(format!("{layer}::{name}"), paths.collect());
        }
    }
    imports
}

#[test]
fn layer_imports_only_those_before_it() {
    let layer = |module: &str| {
        LAYERS.iter().position(|it| module.split("::").next() == Some(it)).expect(module)
    };
    for (module, imported) in imports() {
        for other in &imported {
            assert!(layer(other) <= layer(&module), "{module} imports {other}");
        }
    }
}

#[test]
fn files_have_no_import_cycle() {
    let mut remaining = imports();
    assert!(remaining["grade::review"].contains("grade::book"));
    while let Some(leaf) = remaining
        .iter()
        .find(|(_, imported)| imported.iter().all(|other| !remaining.contains_key(other)))
        .map(|(module, _)| module.clone())
    {
        remaining.remove(&leaf);
    }
    assert_eq!(Vec::from_iter(remaining.keys()), [""; 0]);
}

#[test]
fn upgrade_imports_no_module_that_imports_it() {
    let source = repository().join("crates/teaching/assignment/src");
    let read = |path: PathBuf| fs::read_to_string(source.join(path)).expect("a source file");
    assert!(!read("submission.rs".into()).contains("upgrade::"));
    for file in fs::read_dir(source.join("upgrade")).expect("the folder") {
        let path = file.expect("a file").path();
        let text = read(path.clone());
        assert!(!text.contains("crate::backup") && !text.contains("crate::owners"), "{path:?}");
    }
}
