//! Splits the page into its first file and its parts, after Trunk has built it as one file.
//!
//! The names of the parts get the hash that Trunk gave to the page: otherwise a browser might take
//! an old part from its cache for a new first file.

use std::fs;
use std::path::{Path, PathBuf};

use walrus::{Module, ModuleConfig};

use crate::sentences::Sentences;
use crate::shell::{Failure, Repository};
use crate::{glue, parts};

const COMPILED: &str = "target/wasm32-unknown-unknown/page/web.wasm";

/// The name that `wasm-split-cli` gives to the script that loads the other files.
const LOADER: &str = "__wasm_split.js";

const WASM_HEADER: &[u8] = b"\0asm\x01\0\0\0";

/// Replaces the page in `dist/` by the same page in parts.
pub(crate) fn split(repository: &Repository) -> Result<(), Failure> {
    let name = page_name(&repository.path("dist"))?;
    let folder = repository.path("target/split");
    // Files of an earlier build may have other names.
    let _ = fs::remove_dir_all(&folder);
    create_dir(&folder)?;
    repository
        .program("wasm-split-cli")
        .args([COMPILED, "target/split", "--out-name", &name])
        .run()?;
    repository
        .program("wasm-bindgen")
        .arg(format!("target/split/{name}.wasm"))
        .args(["--out-dir", "dist", "--target", "web", "--no-typescript"])
        .args(["--keep-lld-exports", "--no-demangle", "--remove-name-section"])
        .run()?;

    let loader = format!("{name}_split.js");
    let dist = repository.path("dist");
    // Only the address changes: the wasm file knows the loader by its old name.
    let import = |name: &str| format!("from \"./{name}\"");
    replace_in(&dist.join(format!("{name}.js")), &import(LOADER), &import(&loader))?;
    let preload = format!(r#"<link rel="modulepreload" href="./{loader}"></head>"#);
    replace_in(&dist.join("index.html"), "</head>", &preload)?;

    let generated = read_text(&folder.join(LOADER))?;
    let (bytes, sentences) = pack_first_file(&dist, &name)?;
    pack_parts(&folder, &generated, sentences, |file| dist.join(format!("{name}_{file}")))?;
    let script = parts::script(&generated, &name, bytes)
        .ok_or_else(|| Failure::new(format!("{LOADER} has an unknown form")))?;
    write(&dist.join(&loader), script.as_bytes())?;
    for script in [&loader, &format!("{name}.js"), "boot.js", "first-frame.js"] {
        let file = dist.join(script);
        write(&file, glue::shortened(&read_text(&file)?).as_bytes())?;
    }
    Ok(())
}

/// Shortens the first file, and returns its length and its sentences.
fn pack_first_file(dist: &Path, name: &str) -> Result<(usize, Sentences), Failure> {
    let [file, script] = ["_bg.wasm", ".js"].map(|ending| dist.join(format!("{name}{ending}")));
    let (mut program, mut sentences) = (read_module(&file)?, Sentences::default());
    sentences.take_from(&mut program);
    write(&script, glue::number_imports(&mut program, read_text(&script)?).as_bytes())?;
    let program = program.emit_wasm();
    write(&file, &program)?;
    Ok((program.len(), sentences))
}

/// Writes the files of all parts. The sentences of the first file join those of the lab.
fn pack_parts(
    folder: &Path,
    loader: &str,
    mut of_first_file: Sentences,
    path: impl Fn(String) -> PathBuf,
) -> Result<(), Failure> {
    let modules = parts::modules(loader);
    for part in parts::parts(loader) {
        let mut file = WASM_HEADER.to_vec();
        // Later tiers come when both languages are needed.
        let mut sentences = match part {
            parts::LAB => Some(std::mem::take(&mut of_first_file)),
            _ => (!parts::TIERS.contains(&part)).then(Sentences::default),
        };
        let mut own = Vec::new();
        for (module, number) in modules.iter().zip(0..).filter(|(it, _)| it.belongs_to(part)) {
            own.push((number, read_module(&folder.join(module.file))?));
        }
        // Data beside data and code beside code: gzip looks back only 32 kB.
        own.sort_by_key(|(_, module)| module.funcs.iter().count());
        for (number, mut module) in own {
            if let Some(sentences) = &mut sentences {
                sentences.take_from(&mut module);
            }
            parts::append(&mut file, number, &module.emit_wasm());
        }
        write(&path(format!("{part}.wasm")), &file)?;
        for (language, json) in sentences.iter().flat_map(Sentences::files) {
            write(&path(format!("{part}.{language}.json")), json.as_bytes())?;
        }
    }
    Ok(())
}

/// Reads a module without what only debuggers and linkers need: custom sections, the types of other
/// modules, and the padding of numbers.
fn read_module(file: &Path) -> Result<Module, Failure> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    let mut module = config.parse_file(file).map_err(|error| failure(file, &error))?;
    module.customs = Default::default();
    walrus::passes::gc::run(&mut module);
    Ok(module)
}

/// The name of the page's script without its ending, such as `web-0123456789abcdef`.
pub(crate) fn page_name(dist: &Path) -> Result<String, Failure> {
    let index = fs::read_to_string(dist.join("index.html")).unwrap_or_default();
    let name = index.split("boot.js?js=").nth(1).and_then(|rest| rest.split(".js").next());
    name.map(str::to_owned).ok_or_else(|| Failure::new("dist/index.html names no script"))
}

fn replace_in(file: &Path, from: &str, to: &str) -> Result<(), Failure> {
    let text = read_text(file)?;
    if !text.contains(from) {
        return Err(Failure::new(format!("{} does not contain {from}", file.display())));
    }
    write(file, text.replace(from, to).as_bytes())
}

fn create_dir(folder: &Path) -> Result<(), Failure> {
    fs::create_dir_all(folder).map_err(|error| failure(folder, &error))
}

fn read_text(file: &Path) -> Result<String, Failure> {
    fs::read_to_string(file).map_err(|error| failure(file, &error))
}

fn write(file: &Path, content: &[u8]) -> Result<(), Failure> {
    fs::write(file, content).map_err(|error| failure(file, &error))
}

fn failure(path: &Path, error: &impl std::fmt::Display) -> Failure {
    Failure::new(format!("{}: {error}", path.display()))
}
