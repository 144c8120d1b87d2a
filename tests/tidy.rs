//! Repository convention checks. Violations are printed as `file:line: reason`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

use quorate_tests::{repository, tracked_files};
use serde_json::Value;

// ---- top-level layout

/// The allowed top-level entries, excluding dotfiles.
const TOP_LEVEL_ENTRIES: &[&str] = &[
    "CHANGELOG.md",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "README.md",
    "Trunk.toml",
    "content",
    "crates",
    "docs",
    "index.html",
    "rust-toolchain.toml",
    "tests",
    "web",
];

#[test]
fn top_level_entries_match_allowlist() {
    let top_level_name = |path: &String| path.split('/').next().map(str::to_owned);
    let actual_entries: BTreeSet<String> = tracked_files()
        .iter()
        .filter_map(top_level_name)
        .filter(|name| !name.starts_with('.'))
        .collect();
    let required: BTreeSet<String> =
        TOP_LEVEL_ENTRIES.iter().map(|&name| name.to_owned()).collect();
    let unexpected = actual_entries
        .difference(&required)
        .map(|name| format!("{name}: unexpected top-level entry"));
    let missing =
        required.difference(&actual_entries).map(|name| format!("{name}: missing top-level entry"));
    assert_none(unexpected.chain(missing));
}

// ---- dependency rules

/// The workspace crates that a package may depend on.
enum AllowedDependencies {
    /// The listed crates and `quorate-core`.
    Only(&'static [&'static str]),
    /// `quorate-core` and every protocol.
    Protocols,
    /// All workspace crates except the listed ones.
    AllExcept(&'static [&'static str]),
    /// No workspace crates.
    Nothing,
}

/// Dependency rules for non-protocol packages. Any unlisted `quorate-` package is treated as a
/// protocol crate.
const DEPENDENCY_RULES: &[(&str, AllowedDependencies)] = &[
    ("quorate-derive", AllowedDependencies::Nothing),
    ("quorate-core", AllowedDependencies::Only(&["quorate-derive"])),
    ("quorate-catalog", AllowedDependencies::Protocols),
    ("quorate-pseudocode", AllowedDependencies::Only(&["quorate-catalog"])),
    ("quorate-simulator", AllowedDependencies::Only(&[])),
    ("quorate-history-checker", AllowedDependencies::Only(&[])),
    ("quorate-model-checker", AllowedDependencies::Only(&["quorate-simulator"])),
    ("quorate-random-testing", AllowedDependencies::Only(&["quorate-simulator"])),
    ("quorate-reference-models", AllowedDependencies::Only(&["quorate-model-checker"])),
    ("quorate-experiment", AllowedDependencies::Only(&["quorate-simulator", "quorate-catalog"])),
    ("quorate-scenario", AllowedDependencies::Only(&["quorate-simulator"])),
    (
        "quorate-custom-protocol",
        AllowedDependencies::Only(&["quorate-history-checker", "quorate-scenario"]),
    ),
    ("quorate-diagram", AllowedDependencies::Only(&["quorate-simulator"])),
    ("quorate-lesson", AllowedDependencies::Only(&["quorate-simulator", "quorate-scenario"])),
    (
        "quorate-assignment",
        AllowedDependencies::Only(&["quorate-simulator", "quorate-scenario", "quorate-lesson"]),
    ),
    (
        "quorate-testing",
        AllowedDependencies::Only(&[
            "quorate-simulator",
            "quorate-scenario",
            "quorate-history-checker",
        ]),
    ),
    (
        "quorate-guided-labs",
        AllowedDependencies::Only(&[
            "quorate-simulator",
            "quorate-random-testing",
            "quorate-scenario",
            "quorate-custom-protocol",
        ]),
    ),
    ("quorate-reference", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("page-builder", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-bench", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-cli", AllowedDependencies::AllExcept(&["quorate-web"])),
    ("quorate-web", AllowedDependencies::AllExcept(&["quorate-cli"])),
    ("quorate-tests", AllowedDependencies::AllExcept(&[])),
    ("quorate-fuzz", AllowedDependencies::Only(&[])),
    ("content-build", AllowedDependencies::Nothing),
    ("site-builder", AllowedDependencies::Nothing),
    ("static-server", AllowedDependencies::Nothing),
    ("bindgen-tools", AllowedDependencies::Nothing),
    ("xtask", AllowedDependencies::Nothing),
    ("yew-patch", AllowedDependencies::Nothing),
];

const CORE_CRATE: &str = "quorate-core";

/// Packages that cannot be added as dev-dependencies, because that would invert the layering.
const FORBIDDEN_DEV_DEPENDENCIES: &[&str] = &["quorate-catalog", "quorate-cli", "quorate-web"];

#[test]
fn dependencies_follow_layering_rules() {
    let workspace_packages: BTreeSet<&str> = members().map(name_of).collect();
    let mut violations = Vec::new();
    for member in members() {
        let name = name_of(member);
        for dependency in array(&member["dependencies"]) {
            let required = name_of(dependency);
            if workspace_packages.contains(required)
                && !may_depend(name, required, &dependency["kind"])
            {
                let manifest = relative_path(member["manifest_path"].as_str().unwrap_or(name));
                violations.push(format!("{manifest}: {name} may not depend on {required}"));
            }
        }
    }
    assert_none(violations);
}

fn may_depend(name: &str, dependency_name: &str, kind: &Value) -> bool {
    let rule = DEPENDENCY_RULES.iter().find(|(package, _)| *package == name).map(|(_, rule)| rule);
    let is_allowed = match rule {
        Some(AllowedDependencies::Nothing) => false,
        Some(AllowedDependencies::Only(allowed)) => {
            dependency_name == CORE_CRATE || allowed.contains(&dependency_name)
        }
        Some(AllowedDependencies::Protocols) => {
            dependency_name == CORE_CRATE || is_protocol(dependency_name)
        }
        Some(AllowedDependencies::AllExcept(excluded)) => !excluded.contains(&dependency_name),
        None => dependency_name == CORE_CRATE,
    };
    // Tests may also use the engine crates, but not other protocols.
    let is_allowed_in_tests =
        !FORBIDDEN_DEV_DEPENDENCIES.contains(&dependency_name) && !is_protocol(dependency_name);
    let is_content_loader = kind == "build" && dependency_name == "content-build";
    is_allowed || is_content_loader || (kind == "dev" && is_allowed_in_tests)
}

fn is_protocol(name: &str) -> bool {
    name.starts_with("quorate-") && DEPENDENCY_RULES.iter().all(|(package, _)| *package != name)
}

/// The layers of `web/src`, from top to bottom. A module's layer is the entry with the longest
/// matching path prefix. A module may import only from its own layer and from lower layers.
const WEB_LAYERS: &[&str] = &[
    "main",
    "lib",
    "chunks",
    "app",
    "app::header",
    "script_api",
    "pages::assignment",
    "pages::course",
    "pages::gallery",
    "pages::editor",
    "pages::experiments",
    "pages::home",
    "pages::simulator",
    "pages::simulator::preview",
    "simulator::animation",
    "simulator::handout",
    "simulator::custom_code",
    "simulator::exercise",
    "simulator::timeline",
    "simulator::sharing",
    "simulator::comparison",
    "simulator::toolbar",
    "simulator::lesson",
    "simulator::panels",
    "simulator::protocol_view",
    "simulator::diagram_surface",
    "simulator::grid_view",
    "simulator::cluster_view",
    "simulator::actions",
    "simulator::demo",
    "simulator::use_simulation",
    "simulator::citation",
    "simulator::context",
    "simulator::rendering",
    "simulator::bug_demo",
    "navigation",
    "drafts",
    "jobs",
    "session",
    "widgets",
    "shortcuts",
    "platform::spreadsheet",
    "platform::deferred",
    "platform::browser",
    "text",
    "state",
];

#[test]
fn web_modules_use_only_lower_layers_and_no_other_page() {
    assert_none(files().filter(File::is_rust).flat_map(|file| layering_errors(&file)));
}

fn layering_errors(file: &File) -> Vec<String> {
    let Some(path) = file.path.strip_prefix("web/src/") else { return Vec::new() };
    let mut module = path.trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::");
    let is_parent_module = WEB_LAYERS.iter().any(|layer| is_within(layer, &module));
    if layer_of(&module).is_none() && !is_parent_module {
        return vec![format!("{}: {module} is missing from WEB_LAYERS", file.path)];
    }
    let lines: Vec<&str> = file.text.lines().map(without_comment).collect();
    let mut errors = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        if line.ends_with("mod tests {") {
            module += "::tests";
        }
        let mut code = (*line).to_owned();
        if line.ends_with("::{") {
            code.extend(lines[index + 1..].iter().copied().take_while(|line| !line.ends_with(';')));
        }
        for used in paths_in(&code, &module).iter().filter(|used| !may_use(&module, used)) {
            errors.push(format!("{}:{}: {module} may not use {used}", file.path, index + 1));
        }
    }
    errors
}

/// True if `module` may import `used`. A parent module such as `simulator` is not itself a layer.
/// As a result, it cannot be imported as a whole, and it cannot re-export items from its
/// submodules.
fn may_use(module: &str, used: &str) -> bool {
    let page = |path| str::strip_prefix(path, "pages::")?.split("::").next();
    let is_other_page = page(module).zip(page(used)).is_some_and(|(own, other)| own != other);
    !is_other_page && layer_of(module).zip(layer_of(used)).is_some_and(|(own, other)| own <= other)
}

fn layer_of(path: &str) -> Option<usize> {
    let layers = WEB_LAYERS.iter().enumerate().filter(|(_, layer)| is_within(path, layer));
    layers.max_by_key(|(_, layer)| layer.len()).map(|(index, _)| index)
}

fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

/// Finds the paths that start with `crate::` or `super::`, expands their import lists, and resolves
/// them relative to the crate root.
fn paths_in(code: &str, module: &str) -> Vec<String> {
    let mut paths = Vec::new();
    // One entry for each unclosed brace. If the brace starts an import list, the entry is the path
    // before the brace. Otherwise, the entry is empty.
    let mut prefixes: Vec<String> = Vec::new();
    let is_delimiter = |it: char| !it.is_alphanumeric() && !"_:*".contains(it);
    for token in code.split_inclusive(is_delimiter) {
        let word = token.trim_end_matches(is_delimiter);
        let path = prefixes.last().cloned().unwrap_or_default() + word;
        if token.ends_with('{') {
            prefixes.push(if path.ends_with("::") { path } else { String::new() });
        } else if !word.is_empty() {
            paths.extend(resolve(&path, module));
        }
        if token.ends_with('}') {
            prefixes.pop();
        }
    }
    paths
}

fn resolve(path: &str, module: &str) -> Option<String> {
    let Some(rest) = path.strip_prefix("super::") else {
        return path.strip_prefix("crate::").map(str::to_owned);
    };
    let Some((parent, _)) = module.rsplit_once("::") else { return Some(rest.to_owned()) };
    resolve(rest, parent).or_else(|| Some(format!("{parent}::{rest}")))
}

#[test]
fn layering_violations_are_detected() {
    let errors = |path: &str, text: &str| {
        layering_errors(&File { path: format!("web/src/{path}"), text: text.to_owned() }).len()
    };
    assert_eq!(
        errors("simulator/lesson/mod.rs", "use crate::{simulator::panels::table, text::gallery};"),
        0
    );
    assert_eq!(errors("simulator/context.rs", "mod tests {\n    use super::*;\n}"), 0);
    for (path, text) in [
        ("session/mod.rs", "let lab = crate::simulator::context::use_simulator();"),
        ("pages/gallery/mod.rs", "use crate::pages::experiments::Experiments;"),
        ("pages/gallery/learn.rs", "use super::super::simulator::preview;"),
        ("simulator/panels/mod.rs", "use super::story::Card;"),
        ("simulator/panels/mod.rs", "use crate::{simulator::{actions, story::Card}, text};"),
        ("simulator/panels/mod.rs", "use crate::simulator::{\n    actions,\n    story,\n};"),
        ("simulator/panels/mod.rs", "use crate::simulator;"),
        ("simulator/mod.rs", "pub(crate) use crate::simulator::lesson::Card;"),
        ("simulator/unlisted.rs", ""),
    ] {
        assert_eq!(errors(path, text), 1, "{path}: {text}");
    }
}

#[test]
fn packages_inherit_workspace_lints() {
    let manifests = files().filter(|file| file.path.ends_with("Cargo.toml"));
    let violations = manifests.filter(|file| {
        file.path != "Cargo.toml" && !file.text.contains("[lints]\nworkspace = true")
    });
    assert_none(violations.map(|file| format!("{}: lacks `[lints] workspace = true`", file.path)));
}

// ---- determinism and portability

/// Identifiers forbidden in core crates, with the reason.
const FORBIDDEN_IN_CORE: &[(&str, &str)] = &[
    ("web_sys", "only `web` may use the DOM"),
    ("js_sys", "only `web` may use the DOM"),
    ("wasm_bindgen", "only `web` may use the DOM"),
    ("std::time", "time is simulated: use ticks"),
    ("std::net", "the network is simulated: send messages through the simulator"),
    ("HashMap", "iteration order is nondeterministic: use SortedMap, or BTreeMap for large maps"),
    ("HashSet", "iteration order is nondeterministic: use SortedSet, or BTreeSet for large sets"),
    ("thread_rng", "randomness must be seeded: use the generator in quorate-core"),
];

/// A comment that exempts its line from the source checks. The marker must be followed by a reason.
const EXEMPTION_MARKER: &str = "// tidy: ";

#[test]
fn core_avoids_platform_apis() {
    let mut violations = Vec::new();
    for file in files().filter(|file| file.is_rust() && is_core(&file.path)) {
        for (number, line) in file.lines().filter(|(_, line)| !line.contains(EXEMPTION_MARKER)) {
            let code = without_comment(line);
            for (word, reason) in FORBIDDEN_IN_CORE {
                if code.contains(word) {
                    violations.push(format!("{}:{number}: {word}: {reason}", file.path));
                }
            }
        }
    }
    assert_none(violations);
}

/// True if `path` is non-test code in a library crate. The web app, the CLI and the tools are
/// excluded.
fn is_core(path: &str) -> bool {
    let tool_dir = ["crates/cli/", "crates/tools/"];
    let is_test = path.split('/').any(|part| part == "tests" || part == "benches");
    path.starts_with("crates/")
        && !is_test
        && !tool_dir.iter().any(|tool_dir| path.starts_with(tool_dir))
}

// ---- protocol independence

/// The names of protocols and protocol families, excluding common technical words such as "commit".
const PROTOCOL_NAMES: &[&str] = &[
    "paxos",
    "raft",
    "zab",
    "gossip",
    "totem",
    "bully",
    "nwr",
    "swim",
    "scuttlebutt",
    "rumor",
    "rumour",
    "anti entropy",
    "direct mail",
    "two phase commit",
    "three phase commit",
];

#[test]
fn generic_crates_do_not_name_protocols() {
    let mut violations = Vec::new();
    for file in files().filter(|file| is_protocol_independent(&file.path)) {
        for (number, line) in file.lines().filter(|(_, line)| !line.contains(EXEMPTION_MARKER)) {
            let words = format!(" {} ", words(without_comment(line)).join(" "));
            for protocol in
                PROTOCOL_NAMES.iter().filter(|name| words.contains(&format!(" {name} ")))
            {
                violations
                    .push(format!("{}:{number}: refers to the protocol {protocol}", file.path));
            }
        }
    }
    assert_none(violations);
}

/// True for the sources and manifests of protocol-independent packages.
fn is_protocol_independent(path: &str) -> bool {
    let is_source = [".rs", "/Cargo.toml"].iter().any(|end| path.ends_with(end));
    let is_product = path.starts_with("crates/") || path.starts_with("web/");
    let is_example_or_test = path.split('/').any(|part| part == "presets" || part == "tests");
    let may_name_protocols = [
        "crates/protocols/",
        "crates/teaching/catalog/",
        "crates/teaching/experiment/",
        "crates/teaching/guided-labs/",
        "crates/tools/bench/",
        "crates/tools/site-builder/",
        "crates/tools/xtask/",
        "crates/verify/reference-models/",
    ];
    let may_name_protocols = may_name_protocols.iter().any(|directory| path.starts_with(directory));
    is_source && is_product && !is_example_or_test && !may_name_protocols
}

/// Splits a line into lowercase words at punctuation and camel-case boundaries.
fn words(line: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut previous_char = ' ';
    for character in line.chars() {
        let is_case_boundary = character.is_uppercase() && previous_char.is_lowercase();
        if is_case_boundary || !character.is_alphanumeric() {
            words.push(String::new());
        }
        if character.is_alphanumeric() {
            words.last_mut().expect("never empty").extend(character.to_lowercase());
        }
        previous_char = character;
    }
    words.retain(|word| !word.is_empty());
    words
}

// ---- colors

/// The files that may contain color literals. The icon is listed because it cannot import the
/// design tokens.
const COLOR_FILES: &[&str] = &["web/styles/tokens.css", "web/static/icon.svg"];

#[test]
fn colors_use_design_tokens() {
    let mut violations = Vec::new();
    let checked_files = files().filter(|file| {
        [".rs", ".css", ".html", ".svg", ".js"].iter().any(|end| file.path.ends_with(end))
            && !COLOR_FILES.contains(&file.path.as_str())
            && file.path != "tests/tidy.rs"
    });
    for file in checked_files {
        for (number, line) in file.lines() {
            if let Some(color) = find_color(without_comment(line)) {
                let tokens_file = COLOR_FILES[0];
                violations.push(format!(
                    "{}:{number}: move the color literal {color} to {tokens_file}",
                    file.path
                ));
            }
        }
    }
    assert_none(violations);
}

fn find_color(line: &str) -> Option<String> {
    let functions = ["rgb(", "rgba(", "hsl(", "hsla(", "oklch(", "oklab(", "hwb("];
    if let Some(function) = functions.iter().find(|function| line.contains(**function)) {
        return Some((*function).to_owned());
    }
    line.match_indices('#').find_map(|(offset, _)| {
        let word: String = line[offset + 1..].chars().take_while(|c| c.is_alphanumeric()).collect();
        let is_hex = word.chars().all(|digit| digit.is_ascii_hexdigit());
        // Treat a short all-digit token (#265) as an issue number, unless its digits are all equal
        // (#333).
        let is_decimal = word.chars().all(|digit| digit.is_ascii_digit());
        let is_gray = word.chars().all(|digit| word.starts_with(digit));
        let is_color = match word.len() {
            3 | 4 => is_hex && (is_gray || !is_decimal),
            6 | 8 => is_hex,
            _ => false,
        };
        is_color.then(|| format!("#{word}"))
    })
}

// ---- size limits

const COLUMNS_MAX: usize = 100;
const FILE_LINES_MAX: usize = 800;

#[test]
fn lines_and_files_are_short() {
    let mut violations = Vec::new();
    for file in files().filter(File::is_rust) {
        let lines = file.text.lines().count();
        if lines > FILE_LINES_MAX {
            violations
                .push(format!("{}:1: {lines} lines, but the limit is {FILE_LINES_MAX}", file.path));
        }
        for (number, line) in file.lines() {
            let columns = line.chars().count();
            if columns > COLUMNS_MAX {
                violations.push(format!("{}:{number}: {columns} columns", file.path));
            }
        }
    }
    assert_none(violations);
}

// ---- text

#[test]
fn text_contains_no_emoji() {
    let mut violations = Vec::new();
    for file in files() {
        for (number, line) in file.lines() {
            if let Some(unexpected) = line.chars().find(|&character| is_emoji(character)) {
                violations.push(format!("{}:{number}: U+{:04X}", file.path, u32::from(unexpected)));
            }
        }
    }
    assert_none(violations);
}

/// True for emoji and poorly supported symbols, except the plain check and cross marks.
fn is_emoji(character: char) -> bool {
    let code_point = u32::from(character);
    let marks = [0x2713, 0x2717];
    matches!(code_point, 0x2600..=0x27BF | 0x2B00..=0x2BFF | 0xFE0F | 0x1F000..=0x1FAFF)
        && !marks.contains(&code_point)
}

/// The compiler does not report unused phrases. A phrase counts as used if one file names both the
/// phrase and its module, or if its own module names it again.
#[test]
fn web_phrases_are_used() {
    let sources: Vec<File> = files().filter(|file| file.path.starts_with("web/src/")).collect();
    let users = sources.iter().filter(|file| !file.path.starts_with("web/src/text/"));
    let users: Vec<BTreeSet<&str>> = users.map(|file| identifiers(&file.text).collect()).collect();
    let mut violations = Vec::new();
    for file in &sources {
        let Some(module) = file.path.strip_prefix("web/src/text/") else { continue };
        let module = module.trim_end_matches(".rs");
        for (number, line) in file.lines() {
            let name = line.strip_prefix("    ").and_then(|rest| identifiers(rest).next());
            let Some(name) = name.filter(|it| it.starts_with(char::is_uppercase)) else { continue };
            let is_used = users.iter().any(|it| it.contains(module) && it.contains(name))
                || identifiers(&file.text).filter(|it| *it == name).count() > 1;
            if !is_used {
                violations.push(format!("{}:{number}: {name} is never used", file.path));
            }
        }
    }
    assert_none(violations);
}

fn identifiers(code: &str) -> impl Iterator<Item = &str> {
    code.split(|it: char| !it.is_ascii_alphanumeric() && it != '_')
}

#[test]
fn no_home_directory_paths() {
    let homes = ["/home", "/root", "/Users"].map(|home| format!("{home}/"));
    let mut violations = Vec::new();
    for file in files() {
        for (number, line) in file.lines() {
            if let Some(home) = homes.iter().find(|home| line.contains(home.as_str())) {
                violations.push(format!("{}:{number}: {home}…", file.path));
            }
        }
    }
    assert_none(violations);
}

// ---- tests that would never run

/// Cargo does not discover the test files of a package that has a `tests/main.rs`.
#[test]
fn every_test_file_is_compiled() {
    let targets = members().flat_map(|member| array(&member["targets"]));
    let roots: BTreeSet<String> =
        targets.filter_map(|target| target["src_path"].as_str()).map(relative_path).collect();
    let sources: Vec<File> = files().filter(File::is_rust).collect();
    let is_declared = |file: &File| {
        let module = file.path.trim_end_matches(".rs").trim_end_matches("/mod");
        let (directory, name) = module.rsplit_once('/').unwrap_or_default();
        let mut parents = sources.iter().filter(|it| {
            it.path.strip_prefix(directory).is_some_and(|rest| rest.matches('/').count() <= 1)
        });
        parents.any(|parent| parent.text.contains(&format!("mod {name};")))
    };
    let tests = sources.iter().filter(|file| file.text.contains("#[test]"));
    let orphans = tests.filter(|file| !roots.contains(&file.path) && !is_declared(file));
    assert_none(orphans.map(|file| format!("{}: no `mod` statement declares it", file.path)));
}

// ---- helpers

/// The `cargo metadata` output for the workspace.
static METADATA: LazyLock<Value> = LazyLock::new(|| {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
    let text = run(&cargo, &["metadata", "--format-version", "1", "--locked", "--no-deps"]);
    serde_json::from_str(&text.expect("`cargo metadata` should succeed"))
        .expect("`cargo metadata` should print JSON")
});

fn members() -> impl Iterator<Item = &'static Value> {
    array(&METADATA["packages"])
}

fn name_of(package: &Value) -> &str {
    package["name"].as_str().unwrap_or_default()
}

fn array(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// A tracked text file.
#[derive(Clone)]
struct File {
    /// The path relative to the repository root, with `/` separators.
    path: String,
    text: String,
}

impl File {
    fn is_rust(&self) -> bool {
        self.path.ends_with(".rs")
    }

    /// Returns each line with its 1-based line number.
    fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.text.lines().enumerate().map(|(index, line)| (index + 1, line))
    }
}

/// The text files that Git tracks, except `Cargo.lock` and the Apache license.
fn files() -> impl Iterator<Item = File> {
    static FILES: LazyLock<Vec<File>> = LazyLock::new(|| {
        let is_checked = |path: &String| !["Cargo.lock", "LICENSE-APACHE"].contains(&path.as_str());
        let read = |path: String| {
            let text = fs::read_to_string(repository().join(&path)).ok()?;
            Some(File { path, text })
        };
        tracked_files().into_iter().filter(is_checked).filter_map(read).collect()
    });
    FILES.iter().cloned()
}

fn relative_path(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    let path = path.strip_prefix(repository()).unwrap_or(path);
    path.to_string_lossy().replace('\\', "/")
}

/// Strips a trailing comment, ignoring the `//` in URLs.
fn without_comment(line: &str) -> &str {
    let mut comments = line.match_indices("//");
    let comment = comments.find(|(offset, _)| !line[..*offset].ends_with(':'));
    comment.map_or(line, |(offset, _)| &line[..offset])
}

/// Runs a program in the repository root and returns its stdout, or `None` if it fails.
fn run(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).current_dir(repository()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn assert_none(violations: impl IntoIterator<Item = String>) {
    let violations: Vec<String> = violations.into_iter().collect();
    assert!(violations.is_empty(), "{} violations:\n{}\n", violations.len(), violations.join("\n"));
}

// ---- unit tests for the helpers

#[test]
fn identifiers_split_into_words() {
    assert_eq!(words("RaftNode::draft_x2"), ["raft", "node", "draft", "x2"]);
    assert_eq!(words(r#""anti-entropy","#), ["anti", "entropy"]);
}

#[test]
fn color_literals_are_detected() {
    assert_eq!(find_color("fill: #0072B2;").as_deref(), Some("#0072B2"));
    assert_eq!(find_color("color: #fff").as_deref(), Some("#fff"));
    assert_eq!(find_color("color: rgb(0 0 0)").as_deref(), Some("rgb("));
    assert_eq!(find_color("color: #333").as_deref(), Some("#333"));
    assert_eq!(find_color("#[derive(Debug)] r#\"x\"# #/lab #heading, see #265"), None);
}
