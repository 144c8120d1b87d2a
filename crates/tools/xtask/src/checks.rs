//! The repository's checks.

use std::hash::{BuildHasher, RandomState};

use xshell::Cmd;

use crate::install::{self, WASM};
use crate::prerequisites::{
    BROWSER, CHINESE_FONT, CURL, FIREFOX, GIT, NODE, PARALLEL, Prerequisite, TAR, WASM_TARGET,
    WEB_BUILD, WEBKIT,
};
use crate::shell::{Failure, Repository};
use crate::site::{self, DEVELOPMENT_PROFILE, Tools};
use crate::steps::step;
use crate::times;
use Part::{Browser, Lint, Models, Native, Wasm};
use Tier::{Ci, Full, Quick};

/// The packages that only the CI tier tests: the web app's native build, its search, and the tools.
const CI_PACKAGES: &str = "content-build page-builder quorate-bench quorate-search quorate-web \
                           site-builder translations yew-patch";
const WORKSPACE_ARGS: [&str; 3] = ["--workspace", "--features", "quorate-tests/e2e"];

/// Selects every package except [`CI_PACKAGES`] and xtask, whose tests are the conventions.
fn product_packages() -> Vec<&'static str> {
    let excluded = CI_PACKAGES.split(' ').chain(["xtask"]).flat_map(|name| ["--exclude", name]);
    WORKSPACE_ARGS.into_iter().chain(excluded).collect()
}

/// Selects [`CI_PACKAGES`]. `workspace-features` has no tests, but it gives the shared dependencies
/// the same features as in [`product_packages`], so they are compiled once.
pub(crate) fn ci_packages() -> Vec<&'static str> {
    CI_PACKAGES.split(' ').chain(["workspace-features"]).flat_map(|name| ["-p", name]).collect()
}

/// The name filters of the tests that the quick tier leaves to the CI tier.
fn slow_test_filters() -> impl Iterator<Item = &'static str> {
    let list = include_str!("../../../../tests/slow.txt");
    list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Tier {
    Quick,
    /// The checks that `.ci/run` adds to the quick tier.
    Ci,
    /// All checks, with the full seed counts and the ignored tests.
    Full,
}

/// A group of checks that can run alone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Part {
    Lint,
    Native,
    Wasm,
    Browser,
    Models,
}

impl Part {
    pub(crate) const ALL: [Part; 5] = [Lint, Native, Wasm, Browser, Models];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Lint => "lint",
            Native => "native",
            Wasm => "wasm",
            Browser => "browser",
            Models => "models",
        }
    }
}

/// Runs a check at the depth of the selected tier.
type Action = fn(&Repository, Tier) -> Result<(), Failure>;

pub(crate) struct Check {
    pub(crate) name: &'static str,
    /// The lowest tier that runs the check.
    pub(crate) tier: Tier,
    pub(crate) part: Part,
    /// Includes the needs of any earlier check whose output this one uses.
    pub(crate) needs: &'static [Prerequisite],
    pub(crate) run: Action,
}

const fn check(
    name: &'static str,
    tier: Tier,
    part: Part,
    needs: &'static [Prerequisite],
    run: Action,
) -> Check {
    Check { name, tier, part, needs, run }
}

/// Each stage runs two lists of checks concurrently, the first at a low priority. The lists build
/// with different profiles, so they rarely wait for the same Cargo lock.
#[rustfmt::skip]
pub(crate) const STAGES: &[[&[Check]; 2]] = &[
    [
        &[
            check("conventions",          Quick, Lint,    &[GIT, CURL, TAR],    conventions),
            check("compile native tests", Quick, Native,  &[],                  compile_tests),
            check("native tests",         Quick, Native,  &[GIT],               native_tests),
            check("rustfmt",              Ci,    Lint,    &[],                  format),
            check("translations",         Ci,    Lint,    &[],                  check_translations),
            check("workflow lint",        Ci,    Lint,    &[CURL, TAR],         lint_workflows),
            check("lint of JSDoc files",  Ci,    Lint,    &[NODE],              lint_javascript),
            check("Clippy",               Ci,    Lint,    &[],                  clippy),
            check("rustdoc",              Full,  Lint,    &[],                  documentation),
            check("slow tests",           Ci,    Native,  &[GIT],               slow_tests),
            check("web and tool tests",   Ci,    Native,  &[GIT],               web_and_tool_tests),
            check("sweep recipe",         Ci,    Native,  &[PARALLEL],          sweep_recipe),
            check("differential tests",   Ci,    Native,  &[],                  differential_tests),
            check("search",               Full,  Native,  &[GIT],               short_search),
        ],
        &[
            check("development build",    Quick, Browser, WEB_BUILD,            development_build),
            check("wasm tests",           Quick, Wasm,    &[WASM_TARGET, NODE], wasm_tests),
            check("wasm experiments",     Ci,    Wasm,    &[WASM_TARGET, NODE], wasm_experiments),
            check("production build",     Ci,    Browser, WEB_BUILD,            production_build),
            check("size budgets",         Ci,    Browser, WEB_BUILD,            size_budgets),
        ],
    ],
    // Browser tests have timeouts, so nothing runs beside them.
    [
        &[],
        &[
            check("browser smoke tests",  Quick, Browser, SMOKE_TESTS,          smoke_tests),
            check("browser tests",        Ci,    Browser, BROWSER_TESTS,        browser_tests),
            check("Firefox smoke test",   Full,  Browser, FIREFOX_TEST,         firefox_test),
            check("WebKit smoke test",    Full,  Browser, WEBKIT_TEST,          webkit_test),
            check("large models",         Full,  Models,  &[WASM_TARGET, NODE], large_models),
        ],
    ],
];

const SMOKE_TESTS: &[Prerequisite] = &[WASM_TARGET, CURL, TAR, BROWSER, CHINESE_FONT];
const BROWSER_TESTS: &[Prerequisite] = &[WASM_TARGET, CURL, TAR, BROWSER, CHINESE_FONT, NODE];
const FIREFOX_TEST: &[Prerequisite] = &[WASM_TARGET, CURL, TAR, FIREFOX];
const WEBKIT_TEST: &[Prerequisite] = &[WASM_TARGET, CURL, TAR, WEBKIT];

/// Returns the test harness's arguments. The full tier runs any new ignored test.
fn depth(tier: Tier) -> &'static [&'static str] {
    match tier {
        Quick | Ci => &[],
        Full => &[
            "--include-ignored",
            "--skip",
            "benchmark_",
            "--skip",
            "generator_",
            "--skip",
            "soak::",
        ],
    }
}

fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

fn cargo_test<'a>(repository: &'a Repository, targets: &[&str]) -> Cmd<'a> {
    test_packages(repository, &product_packages(), targets)
}

fn test_packages<'a>(repository: &'a Repository, packages: &[&str], targets: &[&str]) -> Cmd<'a> {
    let test = repository.linting_cargo(["test", "--no-fail-fast"]).args(packages).args(targets);
    test.args(times::runner_options(&repository.xtask_path, &[])).arg("--")
}

fn conventions(repository: &Repository, _: Tier) -> Result<(), Failure> {
    let test = repository.cargo(["test", "--quiet", "--package", "xtask"]);
    let test = test.args(times::runner_options(&repository.xtask_path, &[]));
    Ok(test.args(["--", "--include-ignored"]).run()?)
}

fn compile_tests(repository: &Repository, _: Tier) -> Result<(), Failure> {
    Ok(cargo_test(repository, &["--no-run"]).run()?)
}

fn native_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    // Other steps run these.
    let skipped = slow_test_filters().chain(["needs_parallel", "large_models::"]);
    let skipped = skipped.flat_map(|filter| ["--skip", filter]);
    Ok(cargo_test(repository, &[]).args(skipped).args(depth(tier)).run()?)
}

fn slow_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    Ok(cargo_test(repository, &["--tests"]).args(slow_test_filters()).args(depth(tier)).run()?)
}

fn web_and_tool_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    Ok(test_packages(repository, &ci_packages(), &[]).args(depth(tier)).run()?)
}

fn format(repository: &Repository, _: Tier) -> Result<(), Failure> {
    // `cargo fmt` does not accept `--locked`.
    Ok(repository.program("cargo").args(["fmt", "--all", "--check"]).run()?)
}

fn check_translations(repository: &Repository, _: Tier) -> Result<(), Failure> {
    let tool = site::build_tool(repository, Tools::WithTests, "translations")?;
    Ok(tool.arg("--check").run()?)
}

pub(crate) fn translations(repository: &Repository, options: &[&str]) -> Result<(), Failure> {
    let tool = repository.cargo(["run", "--quiet", "--package", "translations"]);
    Ok(tool.arg("--").args(options).run()?)
}

fn lint_workflows(repository: &Repository, _: Tier) -> Result<(), Failure> {
    install::actionlint(repository)?;
    // Disable the optional linters so that the result does not depend on what is installed.
    Ok(repository.program("actionlint").args(["-shellcheck=", "-pyflakes="]).run()?)
}

/// Checks only the scripts that have JSDoc types. The others in `web/static` are not linted.
fn lint_javascript(repository: &Repository, _: Tier) -> Result<(), Failure> {
    const SCRIPTS: [&str; 3] = [
        "crates/tools/bindgen/src/test_runner.cjs",
        "web/static/storage.js",
        "web/static/translation.js",
    ];
    let modules = install::javascript_tools(repository)?;
    let node = |program| repository.program("node").arg(modules.join(program)).args(SCRIPTS);
    // TypeScript finds undefined names, and knows the globals of Node and of browsers.
    node("eslint/bin/eslint.js")
        .args(["--rule", "no-undef: off", "--config"])
        .arg(modules.join("@eslint/js/src/configs/eslint-recommended.js"))
        .run()?;
    let tsc = node("typescript/bin/tsc").args(["--checkJs", "--noEmit", "--strict"]);
    let tsc = tsc.args(["--skipLibCheck", "--module", "nodenext", "--lib", "es2022,dom"]);
    Ok(tsc.args(["--types", "node", "--typeRoots"]).arg(modules.join("@types")).run()?)
}

/// The tests are compiled with Clippy, so this builds only the remaining targets, and denies the
/// warnings that Cargo has kept. The web app also compiles natively, and needs no pass of its own.
fn clippy(repository: &Repository, _: Tier) -> Result<(), Failure> {
    for packages in [product_packages(), ci_packages()] {
        // `--tests` overrides `--test`, and omits the targets that do not run by default.
        for targets in [&["--lib", "--bins", "--examples", "--tests"][..], &["--test", "*"]] {
            let build = repository.linting_cargo(["build", "--keep-going"]).args(targets);
            build.args(&packages).env("CARGO_BUILD_WARNINGS", "deny").run()?;
        }
    }
    // A build of xtask would replace the program that is running.
    let lint = repository.cargo(["clippy", "--all-targets", "--package", "xtask"]);
    Ok(lint.args(["--", "-D", "warnings"]).run()?)
}

fn documentation(repository: &Repository, _: Tier) -> Result<(), Failure> {
    repository
        .cargo(["doc", "--no-deps", "--document-private-items", "--lib", "--examples"])
        .args(["--bin", "quorate", "--bin", "web", "--bin", "xtask", "--bin", "site-builder"])
        .args(["--bin", "page-builder"])
        .args(WORKSPACE_ARGS)
        .env("RUSTDOCFLAGS", "-D warnings")
        .run()
        .map_err(Failure::from)
}

fn sweep_recipe(repository: &Repository, _: Tier) -> Result<(), Failure> {
    Ok(cargo_test(repository, &["--test", "cli"]).args(["--ignored", "needs_parallel"]).run()?)
}

fn differential_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    let test = test_packages(repository, &ci_packages(), &["--test", "differential"]);
    Ok(test.args(depth(tier)).run()?)
}

/// The other checks have run the full counts of the fixed seeds, so a few new ones suffice here.
fn short_search(repository: &Repository, _: Tier) -> Result<(), Failure> {
    repository.set_variable("QUORATE_FULL", "0");
    search(repository, fresh_seed())
}

/// Returns a different seed on each call.
pub(crate) fn fresh_seed() -> u32 {
    // The standard library takes this hasher's keys from the system's random source.
    RandomState::new().hash_one(()) as u32
}

/// Runs the tests that must pass for any seed, starting from `seed`.
pub(crate) fn search(repository: &Repository, seed: u32) -> Result<(), Failure> {
    println!("To repeat this search: cargo xtask search {seed}");
    for packages in [product_packages(), ci_packages()] {
        test_packages(repository, &packages, &["--tests", "--quiet"])
            .arg("any_seed")
            .envs(["QUORATE_SEED", "PROPTEST_RNG_SEED"].map(|name| (name, seed.to_string())))
            .run()
            .map_err(|_| Failure::new(format!("`cargo xtask search {seed}` failed")))?;
    }
    Ok(())
}

fn development_build(repository: &Repository, _: Tier) -> Result<(), Failure> {
    site::build_unsplit(repository)
}

fn wasm_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    run_in_node(repository, tier, "wasm_parity")
}

fn wasm_experiments(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    run_in_node(repository, tier, "wasm_rows")
}

fn run_in_node(repository: &Repository, tier: Tier, target: &str) -> Result<(), Failure> {
    install::wasm_test_runner(repository)?;
    // Do not pass `--quiet`: Cargo forwards it to the test runner, which rejects it.
    repository
        .cargo(["test", "--profile", DEVELOPMENT_PROFILE, "--target", WASM])
        .args(["--package", "quorate-tests", "--package", "quorate-experiment"])
        // Selecting the app gives the dependencies the features of the development build.
        .args(["--package", "quorate-web", "--test", target, "--"])
        .args(depth(tier))
        .run()
        .map_err(Failure::from)
}

fn production_build(repository: &Repository, _: Tier) -> Result<(), Failure> {
    site::build(repository, Tools::WithTests)?;
    site::pack(repository, Tools::WithTests)
}

fn size_budgets(repository: &Repository, _: Tier) -> Result<(), Failure> {
    site::check_size(repository, Tools::WithTests)
}

fn smoke_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    run_in_browser(repository, tier, &["smoke::"])
}

fn browser_tests(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    run_in_browser(repository, tier, &["--skip", "smoke::", "--skip", "engines::"])
}

fn firefox_test(repository: &Repository, _: Tier) -> Result<(), Failure> {
    install::geckodriver(repository)?;
    Ok(browser_test_command(repository).args(["--ignored", "engines::firefox"]).run()?)
}

fn webkit_test(repository: &Repository, _: Tier) -> Result<(), Failure> {
    // WebKitGTK has no headless mode.
    let runner = times::runner_options(&repository.xtask_path, &["xvfb-run", "--auto-servernum"]);
    let test = repository.linting_cargo(["test", "--test", "e2e"]).args(product_packages());
    Ok(test.args(runner).args(["--", "--ignored", "engines::webkit"]).run()?)
}

fn run_in_browser(repository: &Repository, tier: Tier, filter: &[&str]) -> Result<(), Failure> {
    if tier != Quick {
        install::javascript_tools(repository)?;
    }
    // Tests spend much of their time waiting for the browser and its timers.
    let threads = 2 * cores();
    let test = browser_test_command(repository).arg(format!("--test-threads={threads}"));
    Ok(test.args(filter).args(depth(tier)).run()?)
}

pub(crate) fn browser_test_command(repository: &Repository) -> Cmd<'_> {
    cargo_test(repository, &["--test", "e2e"])
}

/// Checks the model checker's state counts against all published figures, natively and in
/// WebAssembly.
fn large_models(repository: &Repository, tier: Tier) -> Result<(), Failure> {
    install::wasm_test_runner(repository)?;
    for target in [&[][..], &["--target", WASM]] {
        let test = repository.cargo(["test", "--release", "--package", "quorate-reference-models"]);
        test.args(target).args(["--test", "numbers", "--"]).args(depth(tier)).run()?;
    }
    Ok(())
}

/// Runs the CLI's tests and replays the released links. CI does this on every operating system.
pub(crate) fn platform(repository: &Repository) -> Result<(), Failure> {
    let test = |name| {
        repository.cargo([
            "test",
            "--package",
            "quorate-cli",
            "--package",
            "quorate-tests",
            "--test",
            name,
        ])
    };
    step("CLI tests", || test("cli").run())?;
    step("released links", || test("workspace").arg("released").run())
}
