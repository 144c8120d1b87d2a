//! The repository's layout, and the dependencies between its packages.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;

use serde_json::Value;

use super::{File, assert_none, files, repository, run, tracked_files};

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
    (I18N_CRATE, AllowedDependencies::Nothing),
    ("quorate-derive", AllowedDependencies::Nothing),
    ("quorate-core", AllowedDependencies::Only(&["quorate-derive"])),
    ("quorate-rust-protocols", AllowedDependencies::Protocols),
    ("quorate-builtin-lessons", AllowedDependencies::Only(&["quorate-lesson"])),
    (
        "quorate-catalog",
        AllowedDependencies::Only(&[
            "quorate-builtin-lessons",
            "quorate-custom-protocol",
            "quorate-lesson",
            "quorate-rust-protocols",
            "quorate-scenario",
        ]),
    ),
    ("quorate-pseudocode", AllowedDependencies::Only(&["quorate-catalog"])),
    ("quorate-simulator", AllowedDependencies::Only(&["quorate-history-checker"])),
    ("quorate-history-checker", AllowedDependencies::Only(&[])),
    ("quorate-model-checker", AllowedDependencies::Only(&["quorate-simulator"])),
    (
        "quorate-random-testing",
        AllowedDependencies::Only(&["quorate-simulator", "quorate-scenario"]),
    ),
    ("quorate-reference-models", AllowedDependencies::Only(&["quorate-model-checker"])),
    ("quorate-experiment", AllowedDependencies::Only(&["quorate-simulator", "quorate-catalog"])),
    (
        "quorate-comparison",
        AllowedDependencies::Only(&[
            // Its tests run the built-in scenarios, and check their histories.
            "quorate-catalog",
            "quorate-diagram",
            "quorate-history-checker",
            "quorate-scenario",
            "quorate-simulator",
        ]),
    ),
    (
        "quorate-deployment-form",
        AllowedDependencies::Only(&[
            // Its tests edit the built-in scripts.
            "quorate-catalog",
            "quorate-comparison",
            "quorate-scenario",
            "quorate-simulator",
        ]),
    ),
    ("quorate-scenario", AllowedDependencies::Only(&["quorate-simulator"])),
    (
        "quorate-custom-protocol",
        AllowedDependencies::Only(&["quorate-history-checker", "quorate-scenario"]),
    ),
    (
        "quorate-diagram",
        AllowedDependencies::Only(&["quorate-history-checker", "quorate-simulator"]),
    ),
    ("quorate-lesson", AllowedDependencies::Only(&["quorate-simulator", "quorate-scenario"])),
    (
        "quorate-player",
        AllowedDependencies::Only(&[
            // Its tests play the built-in lessons.
            "quorate-catalog",
            "quorate-diagram",
            "quorate-lesson",
            "quorate-scenario",
            "quorate-simulator",
        ]),
    ),
    (
        "quorate-assignment",
        AllowedDependencies::Only(&["quorate-simulator", "quorate-scenario", "quorate-lesson"]),
    ),
    (
        "quorate-protocol-harness",
        AllowedDependencies::Only(&[
            "quorate-builtin-lessons",
            "quorate-simulator",
            "quorate-scenario",
            "quorate-history-checker",
            "quorate-test-tiers",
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
    ("quorate-reference-html", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-figure-export", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-search", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("page-builder", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-bench", AllowedDependencies::AllExcept(&["quorate-cli", "quorate-web"])),
    ("quorate-cli", AllowedDependencies::AllExcept(&["quorate-web"])),
    ("quorate-web", AllowedDependencies::AllExcept(&["quorate-cli"])),
    ("quorate-tests", AllowedDependencies::AllExcept(&[])),
    ("quorate-fuzz", AllowedDependencies::Only(&["quorate-test-tiers"])),
    ("quorate-test-tiers", AllowedDependencies::Nothing),
    (
        "quorate-conformance",
        AllowedDependencies::Only(&[
            "quorate-builtin-lessons",
            "quorate-diagram",
            "quorate-lesson",
            "quorate-model-checker",
            "quorate-random-testing",
            "quorate-test-tiers",
            "quorate-scenario",
            "quorate-simulator",
            "quorate-protocol-harness",
            "workspace-features",
        ]),
    ),
    ("content-build", AllowedDependencies::Nothing),
    (
        "site-builder",
        AllowedDependencies::Only(&[
            "quorate-catalog",
            "quorate-experiment",
            "quorate-reference-html",
            "quorate-search",
        ]),
    ),
    ("static-server", AllowedDependencies::Nothing),
    ("bindgen-tools", AllowedDependencies::Nothing),
    ("xtask", AllowedDependencies::Nothing),
    ("translations", AllowedDependencies::Nothing),
    ("yew-patch", AllowedDependencies::Nothing),
    ("workspace-features", AllowedDependencies::Only(&["quorate-model-checker"])),
];

/// Every package may use the list of languages.
const I18N_CRATE: &str = "quorate-i18n";
const CORE_CRATE: &str = "quorate-core";

/// Packages that cannot be added as dev-dependencies, because that would invert the layering.
const FORBIDDEN_DEV_DEPENDENCIES: &[&str] =
    &["quorate-rust-protocols", "quorate-catalog", "quorate-cli", "quorate-web"];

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
    // A protocol that read `content` would be compiled again after every edit of a lesson.
    let is_content_loader = kind == "build"
        && dependency_name == "content-build"
        && !is_protocol(name)
        && name != "quorate-rust-protocols";
    is_allowed
        || dependency_name == I18N_CRATE
        || is_content_loader
        || (kind == "dev" && is_allowed_in_tests)
}

fn is_protocol(name: &str) -> bool {
    name.starts_with("quorate-") && DEPENDENCY_RULES.iter().all(|(package, _)| *package != name)
}

/// The folders of `crates`, from the bottom layer to the top. The tools and the front ends are
/// above all of them.
const FOLDERS: &[&str] = &["engine", "verify", "protocols", "custom-protocol", "teaching"];

/// Tests and build scripts are exempt, because they use the tools.
#[test]
fn no_dependency_points_to_a_higher_folder() {
    let mut violations = Vec::new();
    for member in members() {
        let manifest = relative_path(member["manifest_path"].as_str().unwrap_or_default());
        for dependency in array(&member["dependencies"]).filter(|it| it["kind"].is_null()) {
            let Some(folder) = dependency["path"].as_str().map(relative_path) else { continue };
            if layer_of(&folder) > layer_of(&manifest) {
                violations.push(format!("{manifest}: {folder} is in a higher layer"));
            }
        }
    }
    assert_none(violations);
}

fn layer_of(path: &str) -> usize {
    let is_inside = |folder| Path::new(path).starts_with(Path::new("crates").join(folder));
    FOLDERS.iter().position(is_inside).unwrap_or(FOLDERS.len())
}

#[test]
fn packages_inherit_workspace_lints() {
    let manifests = files().filter(|file| file.path.ends_with("Cargo.toml"));
    // `workspace-features` has no code, and needs its own lints to keep its unused dependencies.
    let exempt = ["Cargo.toml", "crates/tools/workspace-features/Cargo.toml"];
    let violations = manifests.filter(|file| {
        !exempt.contains(&&*file.path) && !file.text.contains("[lints]\nworkspace = true")
    });
    assert_none(violations.map(|file| format!("{}: lacks `[lints] workspace = true`", file.path)));
}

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

/// Otherwise, plain `cargo test` and each test tier would compile the engine for themselves.
#[test]
fn one_package_enables_the_same_features_as_the_workspace() {
    let features = |selection| {
        let arguments = ["tree", "--locked", "--prefix=none", "--format={p} [{f}]", selection];
        let tree = run(env!("CARGO"), &arguments);
        let tree = tree.expect("`cargo tree` should succeed");
        tree.lines().map(|line| line.replace(" (*)", "")).collect::<BTreeSet<_>>()
    };
    let (catalog, workspace) = (features("--package=quorate-catalog"), features("--workspace"));
    assert_none(catalog.difference(&workspace).map(|package| {
        format!("crates/tools/workspace-features/Cargo.toml: enable all features of {package}")
    }));
}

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

fn relative_path(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    let path = path.strip_prefix(repository()).unwrap_or(path);
    path.to_string_lossy().replace('\\', "/")
}
