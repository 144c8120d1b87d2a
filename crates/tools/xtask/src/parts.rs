//! Packs the modules of the split page into one file for each part that a visitor may need.
//!
//! `wasm-split-cli` writes a module for every set of split points that share code: hundreds of
//! them, and each request costs a round trip. A part's file is a wasm module without code whose
//! custom sections hold these modules, so that hosts compress it and browsers notice damage.
//! `web/static/parts.js` reads it.

use crate::sentences::LANGUAGES;

/// The tiers of the page in the order of loading, as in `web/src/tiers.rs`. Every other split point
/// but those [`ON_DEMAND`] is a protocol.
pub(crate) const TIERS: [&str; 5] = [LAB, "details", "tools", CATALOG, "rest"];
/// The tier with which the panels are ready.
pub(crate) const LAB: &str = "lab";
/// The first tier that needs all protocols.
pub(crate) const CATALOG: &str = "catalog";
/// The parts that only some addresses need: the way to a stop, and the examples with two runs.
const ON_DEMAND: [&str; 2] = ["stop", "comparisons"];
/// The protocol of the front page.
const FIRST: &str = "raft"; // tidy: the build cannot ask the catalog; a browser test compares

const SCRIPT: &str = include_str!("../../../../web/static/parts.js");
const SECTION_NAME: &[u8] = b"\x06module";

/// A module that `wasm-split-cli` has written.
pub(crate) struct Module<'a> {
    pub(crate) file: &'a str,
    /// The parts that need it.
    users: Vec<&'a str>,
}

impl Module<'_> {
    /// True if a part needs the module, and no file that is loaded before the part's own has it.
    pub(crate) fn belongs_to(&self, part: &str) -> bool {
        self.users.contains(&part) && !self.users.iter().any(|user| precedes(user, part))
    }
}

fn is_protocol(part: &str) -> bool {
    !TIERS.contains(&part) && !ON_DEMAND.contains(&part)
}

fn precedes(earlier: &str, part: &str) -> bool {
    let tier = |name: &str| TIERS.iter().position(|tier| *tier == name);
    match tier(earlier) {
        Some(_) => tier(earlier) < tier(part),
        None => is_protocol(earlier) && tier(CATALOG) <= tier(part),
    }
}

fn exported_part(line: &str) -> Option<&str> {
    line.strip_prefix("export const __wasm_split_load_")?.split(' ').next()
}

/// The parts that the loader of `wasm-split-cli` exports.
pub(crate) fn parts(loader: &str) -> impl Iterator<Item = &str> {
    loader.lines().filter_map(exported_part)
}

/// The modules that it fetches. A comment lists the users of a shared one.
pub(crate) fn modules(loader: &str) -> Vec<Module<'_>> {
    let (mut modules, mut users) = (Vec::new(), "");
    for line in loader.lines() {
        let comment = line.strip_prefix("/* ").and_then(|rest| rest.strip_suffix(" */"));
        users = comment.or(exported_part(line)).unwrap_or(users);
        if let Some(file) = line.split('"').find(|text| text.ends_with(".wasm")) {
            modules.push(Module { file, users: users.split(", ").collect() });
        }
    }
    modules
}

/// Appends a module with its number to a part's file.
pub(crate) fn append(file: &mut Vec<u8>, number: u32, module: &[u8]) {
    let content = [SECTION_NAME, &number.to_be_bytes(), module].concat();
    file.push(0);
    // The length, in LEB128.
    let mut length = content.len();
    while length >= 0x80 {
        file.push(length as u8 | 0x80);
        length >>= 7;
    }
    file.push(length as u8);
    file.extend(content);
}

/// Our loader, with the shared imports and the exports of the generated one. `None` if that has
/// another form than expected.
pub(crate) fn script(loader: &str, program: &str, first_file_bytes: usize) -> Option<String> {
    let (imports, _) = loader.split_once("function makeLoad(")?;
    let mut protocols: Vec<&str> = parts(loader).filter(|part| is_protocol(part)).collect();
    protocols.sort_by_key(|protocol| *protocol != FIRST);
    let script = SCRIPT
        .replace("PROTOCOLS = []", &format!("PROTOCOLS = {protocols:?}"))
        .replace("TIERS = []", &format!("TIERS = {TIERS:?}"))
        .replace("LANGUAGES = []", &format!("LANGUAGES = {LANGUAGES:?}"))
        .replace("BYTES = 0", &format!("BYTES = {first_file_bytes}"))
        .replace("PROGRAM = \"\"", &format!("PROGRAM = {program:?}"));
    let exports = parts(loader).map(|part| {
        let more = if part == CATALOG { ", ...PROTOCOLS" } else { "" };
        format!("export const __wasm_split_load_{part} = loader({part:?}{more});\n")
    });
    Some([imports.to_owned(), script].into_iter().chain(exports).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_module_is_in_each_file_that_may_be_the_first_to_need_it() {
        let loader = r#"
/* catalog, one, two */
    const src = fetch(new URL("./chunk_1.wasm", import.meta.url));
/* lab, one, rest, tools */
    const src = fetch(new URL("./chunk_2.wasm", import.meta.url));
export const __wasm_split_load_rest = wrapAsyncCb(makeLoad(() => {
    const src = fetch(new URL("./split_rest.wasm", import.meta.url));
"#;
        let files = |module: &Module<'_>| -> Vec<&str> {
            ["one", "two"].into_iter().chain(TIERS).filter(|part| module.belongs_to(part)).collect()
        };
        let found: Vec<_> = modules(loader).iter().map(files).collect();
        assert_eq!(found, [vec!["one", "two"], vec!["one", "lab"], vec!["rest"]]);
    }
}
