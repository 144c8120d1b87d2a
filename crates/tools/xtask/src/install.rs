//! Installs the tools that xtask commands need.
//!
//! A tool is installed into `target/tools/` unless the required version is already on the `PATH`.
//! The installation methods are tried in this order: conda-forge (if `micromamba` is installed),
//! the upstream release, and a build from source.

use std::path::PathBuf;
use std::{env, fs, io};

use crate::download::{self, Release};
use crate::shell::{Failure, Repository};
use crate::steps::step;

pub(crate) const WASM: &str = "wasm32-unknown-unknown";
const ACTIONLINT_VERSION: &str = "1.7.12";
const GECKODRIVER_VERSION: &str = "0.37.1";
pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };
const BINDGEN: &str = "wasm-bindgen";
const TEST_RUNNER: &str = "wasm-bindgen-test-runner";
const TRUNK_VERSION: &str = "0.21.14";

pub(crate) fn has_target(repository: &Repository, target: &str) -> bool {
    let libdir = repository.program("rustc").args(["--print", "target-libdir", "--target", target]);
    libdir.read().is_ok_and(|folder| fs::exists(folder).unwrap_or(false))
}

/// Installs the standard library for a target. Call this before any concurrent build starts,
/// because rustup cannot modify a toolchain that is in use.
pub(crate) fn target(repository: &Repository, target: &str) -> Result<(), Failure> {
    if has_target(repository, target) {
        return Ok(());
    }
    step(&format!("install the {target} target"), || {
        repository.program("rustup").args(["target", "add", target]).run()
    })
}

/// Installs the tools that turn the compiled web app into a site.
pub(crate) fn web_tools(repository: &Repository) -> Result<(), Failure> {
    trunk(repository)?;
    // Trunk runs `cargo metadata`, which needs the sources of every crate in the lock file.
    // Download them while the app compiles. If this fails, Trunk tries again and reports the error.
    let _ = repository.cargo(["fetch", "--quiet"]).ignore_stderr().run();
    bindgen(repository, BINDGEN)
}

pub(crate) fn wasm_test_runner(repository: &Repository) -> Result<(), Failure> {
    bindgen(repository, TEST_RUNNER)
}

/// Installs one of wasm-bindgen's programs, in the version that `Cargo.lock` lists.
fn bindgen(repository: &Repository, program: &str) -> Result<(), Failure> {
    let lock = repository.path("Cargo.lock");
    let lock = fs::read_to_string(&lock).map_err(|error| Failure::io(&lock, &error))?;
    let version = locked_version(&lock, "wasm-bindgen")
        .ok_or_else(|| Failure::new("Cargo.lock does not list wasm-bindgen"))?;
    let release = download::wasm_bindgen(version);
    if has_version(repository, program, version)
        || install_from_release(repository, release, &[BINDGEN, TEST_RUNNER], version)
    {
        return Ok(());
    }
    // Build in the workspace instead of using `cargo install`, so that the CLI and library versions
    // match.
    step(&format!("build {program} from source"), || {
        // The app's build ends with one large crate. At a low priority, this build uses the core
        // that is idle then, instead of delaying that crate's dependencies.
        repository
            .low_priority_cargo([
                "build",
                "--profile",
                "tools",
                "--bin",
                program,
                "--features",
                "bindgen",
            ])
            .args(["--package", "bindgen-tools"])
            .run()
    })
}

fn locked_version<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let name = format!("name = \"{package}\"");
    let version = lock.lines().skip_while(|line| *line != name).nth(1)?;
    version.strip_prefix("version = \"")?.strip_suffix('"')
}

fn trunk(repository: &Repository) -> Result<(), Failure> {
    if has_version(repository, "trunk", TRUNK_VERSION)
        || install_from_conda_forge(repository, "trunk", TRUNK_VERSION)
        || install_from_release(
            repository,
            download::trunk(TRUNK_VERSION),
            &["trunk"],
            TRUNK_VERSION,
        )
    {
        return Ok(());
    }
    step("build Trunk from source (once, a few minutes)", || {
        let work_dir = repository.target("install");
        let flags = env::var("CFLAGS").unwrap_or_default();
        repository
            // Without its default features, Trunk needs no TLS library.
            .cargo(["install", "trunk", "--version", TRUNK_VERSION, "--no-default-features"])
            .arg("--root")
            .arg(repository.target("tools"))
            .arg("--target-dir")
            .arg(&work_dir)
            // Compiling Trunk with optimizations would take more time than it saves.
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
            .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256")
            .env("CFLAGS", format!("{flags} {DISABLE_AVX512_FLAGS}"))
            .run()?;
        fs::remove_dir_all(&work_dir).map_err(|error| Failure::io(&work_dir, &error))
    })
}

/// C compiler flags that disable the AVX-512 code in libdeflate. The libdeflate version in Trunk's
/// lock file uses a target attribute that GCC 16 rejects.
const DISABLE_AVX512_FLAGS: &str = "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI \
    -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ";

/// Installs actionlint, which checks the GitHub workflows.
pub(crate) fn actionlint(repository: &Repository) -> Result<(), Failure> {
    prebuilt(repository, "actionlint", ACTIONLINT_VERSION, download::actionlint)
}

/// Installs the WebDriver server for Firefox.
pub(crate) fn geckodriver(repository: &Repository) -> Result<(), Failure> {
    prebuilt(repository, "geckodriver", GECKODRIVER_VERSION, download::geckodriver)
}

/// Installs a program without falling back to a build from source.
fn prebuilt(
    repository: &Repository,
    program: &str,
    version: &str,
    release: fn(&str) -> Option<Release>,
) -> Result<(), Failure> {
    if has_version(repository, program, version)
        || install_from_conda_forge(repository, program, version)
        || install_from_release(repository, release(version), &[program], version)
    {
        return Ok(());
    }
    Err(Failure::new(format!(
        "cannot download {program} {version}; install it manually and add it to the PATH"
    )))
}

fn has_version(repository: &Repository, program: &str, version: &str) -> bool {
    let output = repository.program(program).arg("--version").read().unwrap_or_default();
    output.split_whitespace().any(|word| word.trim_start_matches('v') == version)
}

/// Downloads and installs programs from an upstream release. Returns true if they run on this
/// machine.
fn install_from_release(
    repository: &Repository,
    release: Option<Release>,
    programs: &[&str],
    version: &str,
) -> bool {
    let Some(release) = release else { return false };
    println!("── download {}", release.url);
    let result =
        download::install_programs(repository, &release, programs, &repository.target("tools/bin"));
    if let Err(failure) = &result {
        println!("── cannot use the download: {failure}\n");
    }
    result.is_ok() && programs.iter().all(|program| has_version(repository, program, version))
}

/// Installs a program from conda-forge if `micromamba` is available. Returns true if the program
/// runs.
fn install_from_conda_forge(repository: &Repository, program: &str, version: &str) -> bool {
    let micromamba = || repository.program("micromamba");
    let prefix = repository.target("tools/conda");
    // Concurrent checks install into the same environment.
    let Ok(_lock) = lock(repository, "conda") else { return false };
    let command = if prefix.join("conda-meta").exists() { "install" } else { "create" };
    micromamba().arg("--version").output().is_ok()
        && step(&format!("install {program} with micromamba"), || {
            micromamba()
                .args([command, "--yes", "--quiet", "--channel", "conda-forge", "--prefix"])
                .arg(&prefix)
                .arg(format!("{program}={version}"))
                .run()
        })
        .is_ok()
        && has_version(repository, program, version)
}

/// Installs ESLint, TypeScript and axe-core in the versions of their lock file, and returns their
/// `node_modules` folder.
pub(crate) fn javascript_tools(repository: &Repository) -> Result<PathBuf, Failure> {
    let sources = repository.path("crates/tools/xtask/javascript");
    let folder = repository.target("tools/javascript");
    let io_error = |error| Failure::io(&folder, &error);

    // npm installs beside the manifest, and the packages belong in the target directory.
    fs::create_dir_all(&folder).map_err(io_error)?;
    for name in ["package.json", "package-lock.json"] {
        fs::copy(sources.join(name), folder.join(name)).map_err(io_error)?;
    }
    let npm = repository.program(NPM).args(["ci", "--loglevel=error", "--ignore-scripts"]);
    npm.args(["--no-audit", "--no-fund", "--prefer-offline", "--prefix"]).arg(&folder).run()?;
    Ok(folder.join("node_modules"))
}

/// Waits for a lock that all processes of xtask share. Closing the file releases it.
fn lock(repository: &Repository, name: &str) -> io::Result<fs::File> {
    fs::create_dir_all(repository.target("tools"))?;
    let file = fs::File::create(repository.target(format!("tools/{name}.lock")))?;
    file.lock()?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_locked_version_is_found_with_either_line_ending() {
        let lock = "name = \"a-b\"\nversion = \"1.0\"\n\nname = \"a\"\nversion = \"0.2\"\n";
        assert_eq!(locked_version(lock, "a"), Some("0.2"));
        assert_eq!(locked_version(&lock.replace('\n', "\r\n"), "a"), Some("0.2"));
        assert_eq!(locked_version(lock, "b"), None);
    }
}
