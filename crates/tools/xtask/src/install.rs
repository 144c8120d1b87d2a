//! Installs what a command needs and does not find.
//!
//! Tools that are on this machine in the right version are used as they are. Others go into
//! `target/tools/`: by `cargo binstall` or `micromamba` where one is installed, else built from
//! source.

use std::env;
use std::fs;

use crate::shell::{Failure, Repository, step};

const AXE_VERSION: &str = "4.14.1";
const WASM: &str = "wasm32-unknown-unknown";

/// A program that `cargo install` can install.
struct Tool {
    program: &'static str,
    package: &'static str,
    version: &'static str,
    /// Features of the package, as options of `cargo install`.
    features: &'static [&'static str],
    /// True if compiled programs are offered, to `cargo binstall` and by conda-forge.
    has_binaries: bool,
    /// The time to build it on two processors.
    minutes: &'static str,
}

/// Builds the page. Without its default features it makes no connections of its own.
const TRUNK: Tool = Tool {
    program: "trunk",
    package: "trunk",
    version: "0.21.14",
    features: &["--no-default-features"],
    has_binaries: true,
    minutes: "3 to 5 minutes",
};

/// Splits the page in two.
const WASM_SPLIT: Tool = Tool {
    program: "wasm-split-cli",
    package: "wasm_split_cli_support",
    version: "0.2.4",
    features: &["--features", "build-binary"],
    has_binaries: false,
    minutes: "a minute",
};

/// The standard library for wasm.
pub(crate) fn wasm_target(repository: &Repository) -> Result<(), Failure> {
    let library =
        || repository.program("rustc").args(["--print", "target-libdir", "--target", WASM]);
    if library().text().is_some_and(|folder| fs::exists(folder).unwrap_or(false)) {
        return Ok(());
    }
    step("install the wasm target", || {
        repository.program("rustup").args(["target", "add", WASM]).run()
    })
}

/// Trunk, wasm-bindgen and wasm-split-cli, which build the page.
pub(crate) fn page_tools(repository: &Repository) -> Result<(), Failure> {
    bindgen(repository)?;
    install(repository, &WASM_SPLIT)?;
    install(repository, &TRUNK)
}

/// wasm-bindgen and its test runner. Their version must be that of the library in the lock file.
pub(crate) fn bindgen(repository: &Repository) -> Result<(), Failure> {
    let lock = fs::read_to_string(repository.path("Cargo.lock")).unwrap_or_default();
    let version = lock.split("name = \"wasm-bindgen\"\nversion = \"").nth(1);
    let version = version.and_then(|rest| rest.split('"').next()).unwrap_or_default();
    let is_there = ["wasm-bindgen", "wasm-bindgen-test-runner"]
        .iter()
        .all(|program| has_version(repository, program, version));
    if is_there {
        return Ok(());
    }
    if binstall(repository, "wasm-bindgen-cli", version) {
        return Ok(());
    }
    // Not by `cargo install`: this workspace's lock file keeps library and program at one version.
    step("install wasm-bindgen (from source, once; 1 to 3 minutes)", || {
        repository
            .cargo(["build", "--package", "tools", "--features", "bindgen", "--profile", "tools"])
            .arg("--target-dir")
            .arg(repository.path("target"))
            .run()
    })
}

fn install(repository: &Repository, tool: &Tool) -> Result<(), Failure> {
    let Tool { program, package, version, features, minutes, .. } = tool;
    let is_listed = |root: &[&str]| {
        let list = repository.program("cargo").args(["install", "--list"]).args(root).text();
        list.is_some_and(|list| list.contains(&format!("{package} v{version}:")))
    };
    if has_version(repository, program, version)
        || is_listed(&[])
        || is_listed(&["--root", "target/tools"])
    {
        return Ok(());
    }
    if tool.has_binaries
        && (binstall(repository, package, version) || micromamba(repository, package, version))
    {
        return Ok(());
    }
    step(&format!("install {program} (from source, once; {minutes})"), || {
        let build_folder = repository.path("target/install");
        repository
            .cargo(["install", package, "--version", version, "--root", "target/tools"])
            .args(*features)
            .arg("--target-dir")
            .arg(&build_folder)
            // Optimizing these programs takes longer than they will ever save.
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
            .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256")
            .without_env("CARGO_TARGET_DIR")
            .run()?;
        fs::remove_dir_all(&build_folder)
            .map_err(|error| Failure::new(format!("{}: {error}", build_folder.display())))
    })
}

/// True if a program says that it has this version.
fn has_version(repository: &Repository, program: &str, version: &str) -> bool {
    let said = repository.program(program).arg("--version").text();
    said.is_some_and(|said| said.split_whitespace().any(|word| word == version))
}

/// Downloads a compiled program, where `cargo binstall` is installed. Returns whether it is there.
fn binstall(repository: &Repository, package: &str, version: &str) -> bool {
    let has_binstall = repository.program("cargo").args(["binstall", "-V"]).output().is_some();
    has_binstall
        && step(&format!("install {package} by cargo binstall"), || {
            repository
                .program("cargo")
                .args(["binstall", "--no-confirm", "--disable-strategies", "compile"])
                .args(["--root", "target/tools"])
                .arg(format!("{package}@{version}"))
                .run()
        })
        .is_ok()
}

/// Installs conda-forge's build of a program, where `micromamba` is installed. Returns whether it
/// is there.
fn micromamba(repository: &Repository, package: &str, version: &str) -> bool {
    let has_micromamba = repository.program("micromamba").arg("--version").output().is_some();
    has_micromamba
        && step(&format!("install {package} by micromamba"), || {
            repository
                .program("micromamba")
                .args(["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"])
                .arg(repository.path("target/tools/conda"))
                .arg(format!("{package}={version}"))
                .run()
        })
        .is_ok()
        && has_version(repository, package, version)
}

/// Chromium with its driver, and the fonts that Chinese pictures need.
pub(crate) fn browser(repository: &Repository) -> Result<(), Failure> {
    let driver = env::var_os("CHROMEDRIVER").unwrap_or_else(|| "chromedriver".into());
    let has_driver = repository.program(driver).arg("--version").output().is_some();
    let has_fonts = repository
        .program("fc-list")
        .args([":lang=zh-cn", "family"])
        .text()
        .is_some_and(|families| !families.is_empty());

    let mut packages = Vec::new();
    if !has_driver {
        packages.extend(["chromium", "chromium-driver"]);
    }
    if !has_fonts {
        packages.extend(["fontconfig", "fonts-noto-cjk"]);
    }
    system_packages(repository, &packages)?;
    if !has_driver {
        // The tests are quicker with this lighter browser, but not every system offers it.
        let _ = system_packages(repository, &["chromium-headless-shell"]);
    }
    Ok(())
}

/// axe-core, which tests whether a page is accessible.
pub(crate) fn axe(repository: &Repository) -> Result<(), Failure> {
    let folder = repository.path(format!("target/tools/axe-core-{AXE_VERSION}"));
    let script = repository.path("target/tools/axe.min.js");
    if folder.join("package").exists() && script.exists() {
        return Ok(());
    }
    if repository.program("npm").arg("--version").output().is_none() {
        system_packages(repository, &["nodejs", "npm"])?;
    }
    step("install axe-core", || {
        // `target/tools` is not there yet where all other tools were found on the machine.
        let within = |error| Failure::new(format!("{}: {error}", folder.display()));
        fs::create_dir_all(&folder).map_err(within)?;
        let archive = repository.path(format!("target/tools/axe-core-{AXE_VERSION}.tgz"));
        repository
            .program("npm")
            .args(["pack", "--silent", "--pack-destination", "target/tools"])
            .arg(format!("axe-core@{AXE_VERSION}"))
            .run()?;
        repository.program("tar").arg("-xzf").arg(&archive).arg("-C").arg(&folder).run()?;
        fs::copy(folder.join("package/axe.min.js"), &script).map_err(within)?;
        fs::remove_file(&archive).map_err(within)
    })
}

/// Installs Debian packages, if this process may do so.
fn system_packages(repository: &Repository, packages: &[&str]) -> Result<(), Failure> {
    if packages.is_empty() {
        return Ok(());
    }
    let list = packages.join(" ");
    let is_root = repository.program("id").arg("-u").text().is_some_and(|user| user == "0");
    let has_apt = repository.program("apt-get").arg("--version").output().is_some();
    let has_sudo = || repository.program("sudo").args(["-n", "true"]).output().is_some();

    let apt: &[&str] = match (has_apt, is_root) {
        (true, true) => &["env"],
        (true, false) if has_sudo() => &["sudo", "-n", "env"],
        _ => {
            return Err(Failure::new(format!(
                "these packages are missing and cannot be installed from here: {list}\n\
                 Install them (on Debian: apt-get install {list}), or set CHROMEDRIVER to the path \
                 of a driver, or run the tests without a browser: `cargo xtask test --fast`."
            )));
        }
    };
    let apt = |arguments: &[&str]| {
        repository
            .program(apt[0])
            .args(&apt[1..])
            .args(["DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"])
            .args(arguments)
            .run()
    };
    step(&format!("install {list}"), || {
        apt(&["update"])?;
        apt(&[&["install", "--yes", "--no-install-recommends"], packages].concat())
    })
}
