//! The benchmarks, the soak test and the picture generators, which no test tier runs.

use crate::checks::browser_test_command;
use crate::install::{self, WASM};
use crate::prerequisites::{self, BROWSER, CHINESE_FONT, NODE, Prerequisite};
use crate::shell::{Failure, Repository};
use crate::site::{Tools, build};
use crate::steps::step;

const PREREQUISITES: &[Prerequisite] = &[BROWSER, CHINESE_FONT, NODE];

/// Regenerates the pictures for the README, the manual and link previews.
pub(crate) fn readme_pictures(repository: &Repository) -> Result<(), Failure> {
    prerequisites::ensure(repository, PREREQUISITES)?;
    build(repository, Tools::WithTests)?;
    Ok(browser_test_command(repository).args(["--ignored", "generator_readme_"]).run()?)
}

/// Runs every protocol in a browser for `seconds` of simulated time, and checks that frame time and
/// memory usage do not grow.
pub(crate) fn soak(repository: &Repository, seconds: u32) -> Result<(), Failure> {
    prerequisites::ensure(repository, PREREQUISITES)?;
    build(repository, Tools::WithTests)?;
    let test = ["--ignored", "soak::", "--nocapture"];
    let test = browser_test_command(repository).args(test);
    step("soak test", || test.env("SOAK_SECONDS", seconds.to_string()).run())
}

/// Runs the native, WebAssembly and browser benchmarks.
pub(crate) fn bench(repository: &Repository) -> Result<(), Failure> {
    prerequisites::ensure(repository, PREREQUISITES)?;
    install::target(repository, WASM)?;
    install::wasm_test_runner(repository)?;
    let package = ["--package", "quorate-bench"];
    step("native benchmarks", || {
        repository.cargo(["run", "--release", "--features", "porcupine"]).args(package).run()
    })?;
    // Use the web app's profile, which optimizes for size over speed.
    step("wasm benchmarks", || {
        let test = repository.cargo(["test", "--profile", "page", "--target", WASM]);
        test.args(package).args(["--test", "wasm", "--", "--nocapture"]).run()
    })?;
    build(repository, Tools::WithTests)?;
    let test =
        browser_test_command(repository).args(["--ignored", "--nocapture", "--test-threads", "1"]);
    step("frame time and load time", || test.arg("benchmark_").run())
}
