//! The repository's checks, ordered so that the cheapest run first.

use xshell::Cmd;

use crate::install::{self, WASM};
use crate::shell::{Failure, Repository, run_concurrently, step};
use crate::site::{self, build};

/// The Cargo arguments for native builds. Using the same packages and features everywhere avoids
/// recompilation.
pub(crate) const WORKSPACE_ARGS: [&str; 3] = ["--workspace", "--features", "quorate-tests/e2e"];

const BROWSER_BENCHMARKS: [&str; 2] = ["rendering_cost::", "loading::"];
const SOAK_TEST: &str = "soak::playback_does_not_degrade";

/// Runs all checks.
pub(crate) fn all(repository: &Repository) -> Result<(), Failure> {
    // Install the target before the parallel jobs start, because rustup cannot modify a toolchain
    // that is in use.
    install::target(repository, WASM)?;
    // Run two jobs concurrently, because a single job leaves a core idle at times, especially while
    // linking.
    run_concurrently(
        repository,
        |repository| static_checks(repository).and_then(|()| documentation(repository)),
        |repository| {
            install::actionlint(repository)?;
            step("lint the workflows", || lint_workflows(repository))?;
            install::web_tools(repository)?;
            install::browser(repository)?;
            install::parallel(repository)?;
            install::axe(repository)
        },
    )?;
    run_concurrently(repository, tests, |repository| {
        site::build_unsplit(repository)?;
        step("wasm tests", || wasm_tests(repository))?;
        site::build_app(repository)
    })?;
    // By now the tests have compiled the protocols and released Cargo's lock.
    site::build_pages(repository)?;
    site::check_size(repository)?;
    site::pack(repository)?;
    // Use an extra test thread, because tests spend much of their time waiting for the browser.
    let threads = std::thread::available_parallelism().map_or(1, usize::from) + 1;
    step("browser tests", || end_to_end(repository, &["--test-threads", &threads.to_string()]))
}

/// Runs the checks that are worth repeating after every edit.
pub(crate) fn fast(repository: &Repository) -> Result<(), Failure> {
    static_checks(repository)?;
    tests(repository)
}

/// Checks formatting and lints. The web app also compiles natively, so one Clippy pass covers it.
fn static_checks(repository: &Repository) -> Result<(), Failure> {
    step("format", || {
        // `cargo fmt` does not accept `--locked`.
        repository.program("cargo").args(["fmt", "--all", "--check"]).run()
    })?;
    step("lint", || lint(repository))
}

fn documentation(repository: &Repository) -> Result<(), Failure> {
    step("documentation", || {
        // With `--examples`, Cargo reuses the dependencies that the lint step built.
        repository
            .cargo(["doc", "--no-deps", "--document-private-items", "--lib", "--examples"])
            .args(["--bin", "quorate", "--bin", "web", "--bin", "xtask", "--bin", "site-builder"])
            .args(["--bin", "page-builder"])
            .args(WORKSPACE_ARGS)
            .env("RUSTDOCFLAGS", "-D warnings")
            .run()
    })
}

fn tests(repository: &Repository) -> Result<(), Failure> {
    step("tests", || repository.cargo(["test", "--no-fail-fast"]).args(WORKSPACE_ARGS).run())
}

/// Runs the CLI's tests and replays the released links. CI does this on every operating system.
pub(crate) fn platform(repository: &Repository) -> Result<(), Failure> {
    install::parallel(repository)?;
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

/// Runs every ignored test, except those that `models`, `bench` and `soak` run. The selection only
/// excludes, so a new ignored test runs here.
pub(crate) fn ignored(repository: &Repository) -> Result<(), Failure> {
    let native = step("ignored tests", || {
        repository
            .cargo(["test", "--release", "--workspace", "--exclude", "quorate-reference-models"])
            .args(["--tests", "--no-fail-fast", "--", "--ignored"])
            // Link-time optimization would take minutes for each test binary.
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            .env("CARGO_PROFILE_RELEASE_DEBUG_ASSERTIONS", "true")
            .run()
    });
    build(repository)?;
    install::browser(repository)?;
    install::axe(repository)?;
    let skipped = BROWSER_BENCHMARKS.into_iter().chain([SOAK_TEST]).flat_map(|it| ["--skip", it]);
    let test = end_to_end_command(repository, &["--ignored"]).args(skipped);
    native.and(step("ignored browser tests", || test.run()))
}

/// Regenerates the README's animation and the screenshot for link previews.
pub(crate) fn readme_pictures(repository: &Repository) -> Result<(), Failure> {
    build(repository)?;
    install::browser(repository)?;
    end_to_end(repository, &["--ignored", "pictures::readme_"])
}

/// Runs every protocol in a browser for `seconds` of simulated time, and checks that frame time and
/// memory usage do not grow.
pub(crate) fn soak(repository: &Repository, seconds: u32) -> Result<(), Failure> {
    build(repository)?;
    install::browser(repository)?;
    let test = ["--ignored", "--exact", SOAK_TEST, "--nocapture"];
    let test = end_to_end_command(repository, &test);
    step("soak test", || test.env("SOAK_SECONDS", seconds.to_string()).run())
}

/// Runs the native, WebAssembly and browser benchmarks.
pub(crate) fn bench(repository: &Repository) -> Result<(), Failure> {
    install::target(repository, WASM)?;
    install::bindgen(repository)?;
    let package = ["--package", "quorate-bench"];
    step("native benchmarks", || {
        repository.cargo(["run", "--release", "--features", "porcupine"]).args(package).run()
    })?;
    // Use the web app's profile, which optimizes for size over speed.
    step("wasm benchmarks", || {
        let test = repository.cargo(["test", "--profile", "page", "--target", WASM]);
        test.args(package).args(["--test", "wasm", "--", "--nocapture"]).run()
    })?;
    build(repository)?;
    install::browser(repository)?;
    let test = end_to_end_command(repository, &["--ignored", "--nocapture", "--test-threads", "1"]);
    step("frame time and load time", || test.args(BROWSER_BENCHMARKS).run())
}

/// Checks the model checker's state counts against all published figures, natively and in
/// WebAssembly.
pub(crate) fn models(repository: &Repository) -> Result<(), Failure> {
    install::target(repository, WASM)?;
    install::bindgen(repository)?;
    let package = ["--release", "--package", "quorate-reference-models", "--test", "numbers"];
    let all = ["--", "--include-ignored"];
    step("native state counts", || repository.cargo(["test"]).args(package).args(all).run())?;
    step("wasm state counts", || {
        repository.cargo(["test", "--target", WASM]).args(package).args(all).run()
    })
}

fn lint(repository: &Repository) -> xshell::Result<()> {
    repository
        .cargo(["clippy", "--lib", "--bins", "--examples", "--tests", "--test", "*"])
        .args(WORKSPACE_ARGS)
        .args(["--", "-D", "warnings"])
        .run()
}

fn lint_workflows(repository: &Repository) -> xshell::Result<()> {
    // Disable the optional linters so that the result does not depend on what is installed.
    repository.program("actionlint").args(["-shellcheck=", "-pyflakes="]).run()
}

fn wasm_tests(repository: &Repository) -> xshell::Result<()> {
    // Do not pass `--quiet`: Cargo forwards it to the test runner, which rejects it.
    repository
        .cargo(["test", "--target", WASM, "--package", "quorate-tests"])
        .args(["--package", "quorate-experiment", "--test", "wasm_parity"])
        .run()
}

fn end_to_end(repository: &Repository, arguments: &[&str]) -> Result<(), Failure> {
    Ok(end_to_end_command(repository, arguments).run()?)
}

fn end_to_end_command<'a>(repository: &'a Repository, arguments: &[&str]) -> Cmd<'a> {
    repository.cargo(["test", "--test", "e2e"]).args(WORKSPACE_ARGS).arg("--").args(arguments)
}
