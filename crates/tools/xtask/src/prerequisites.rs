//! Checks the system programs that a command needs, before it builds anything.

use std::{env, fs};

use crate::install;
use crate::shell::{Failure, Repository};
use crate::steps::step;

/// Software that comes from the system's package manager.
#[derive(Clone, Copy)]
pub(crate) struct Prerequisite {
    /// The name and purpose, for the error message.
    description: &'static str,
    debian_packages: &'static [&'static str],
    is_present: fn(&Repository) -> bool,
}

impl PartialEq for Prerequisite {
    fn eq(&self, other: &Prerequisite) -> bool {
        self.description == other.description
    }
}

pub(crate) const GIT: Prerequisite = Prerequisite {
    description: "Git, to list the repository's files",
    debian_packages: &["git"],
    is_present: |repository| runs(repository, "git"),
};

pub(crate) const TAR: Prerequisite = Prerequisite {
    description: "tar, to unpack downloads",
    debian_packages: &["tar"],
    is_present: |repository| runs(repository, "tar"),
};

pub(crate) const CURL: Prerequisite = Prerequisite {
    description: "curl, to download tools",
    debian_packages: &["ca-certificates", "curl"],
    is_present: |repository| runs(repository, "curl"),
};

pub(crate) const WASM_TARGET: Prerequisite = Prerequisite {
    description: "rustup (https://rustup.rs), to install Rust's WebAssembly target",
    debian_packages: &[],
    is_present: |repository| {
        install::has_target(repository, install::WASM) || runs(repository, "rustup")
    },
};

pub(crate) const NPM: Prerequisite = Prerequisite {
    description: "npm (https://nodejs.org), for downloads",
    debian_packages: &["nodejs", "npm"],
    is_present: |repository| runs(repository, install::NPM),
};

pub(crate) const NODE: Prerequisite = Prerequisite {
    description: "Node.js 26 or later with npm (https://nodejs.org), for the tests",
    // Debian's and Ubuntu's packages are older.
    debian_packages: &[],
    is_present: |repository| {
        let version = repository.program("node").arg("--version").read();
        version.is_ok_and(|version| is_supported_node(&version)) && (NPM.is_present)(repository)
    },
};

pub(crate) const BROWSER: Prerequisite = Prerequisite {
    description: "Chrome or Chromium with ChromeDriver, for the browser tests. For the latest \
        Google Chrome, run `npx @puppeteer/browsers install chromedriver@stable`, and set \
        CHROMEDRIVER to the path that it prints",
    debian_packages: &["chromium", "chromium-driver"],
    is_present: |repository| {
        runs(repository, env::var("CHROMEDRIVER").as_deref().unwrap_or("chromedriver"))
    },
};

pub(crate) const FIREFOX: Prerequisite = Prerequisite {
    description: "Firefox, for its smoke test",
    debian_packages: &["firefox-esr"],
    is_present: |repository| runs(repository, "firefox"),
};

pub(crate) const WEBKIT: Prerequisite = Prerequisite {
    description: "WebKitWebDriver and xvfb-run, for the WebKit smoke test",
    debian_packages: &["webkit2gtk-driver", "xvfb", "xauth"],
    is_present: |repository| {
        // These programs have no `--version`.
        let starts = |name| repository.program(name).arg("--help").ignore_status().output().is_ok();
        ["WebKitWebDriver", "xvfb-run", "xauth"].into_iter().all(starts)
    },
};

pub(crate) const CHINESE_FONT: Prerequisite = Prerequisite {
    description: "a Chinese font, such as Noto Sans CJK, for the browser tests",
    debian_packages: &["fontconfig", "fonts-noto-cjk"],
    is_present: |repository| {
        let list = repository.program("fc-list").args([":lang=zh-cn", "family"]);
        // macOS and Windows include Chinese fonts.
        !cfg!(target_os = "linux") || list.read().is_ok_and(|families| !families.is_empty())
    },
};

pub(crate) const PARALLEL: Prerequisite = Prerequisite {
    description: "GNU parallel, to test the manual's recipe for sweeps",
    debian_packages: &["parallel"],
    is_present: |repository| {
        let version = repository.program("parallel").arg("--version").read();
        // The test exists only on Unix.
        cfg!(windows) || version.is_ok_and(|version| version.starts_with("GNU parallel"))
    },
};

pub(crate) const MUSL_GCC: Prerequisite = Prerequisite {
    description: "musl-gcc, to compile the CLI's allocator",
    debian_packages: &["musl-tools"],
    is_present: |repository| runs(repository, "musl-gcc"),
};

/// The prerequisites of any build of the web app.
pub(crate) const WEB_BUILD: &[Prerequisite] = &[WASM_TARGET, CURL, TAR];

fn is_supported_node(version: &str) -> bool {
    let numbers = version.trim_start_matches('v').split('.').map_while(|it| it.parse::<u32>().ok());
    numbers.ge([26])
}

fn runs(repository: &Repository, program: &str) -> bool {
    repository.program(program).arg("--version").output().is_ok()
}

/// Fails unless every prerequisite is present or can be installed.
pub(crate) fn ensure(repository: &Repository, needed: &[Prerequisite]) -> Result<(), Failure> {
    let missing = install_missing(repository, needed);
    if missing.is_empty() { Ok(()) } else { Err(Failure::new(instructions(repository, &missing))) }
}

/// Installs the missing prerequisites with apt where possible, and returns the others.
pub(crate) fn install_missing(
    repository: &Repository,
    needed: &[Prerequisite],
) -> Vec<Prerequisite> {
    let missing = find_missing(repository, needed);
    let packages = apt_packages(&missing, &os_release());
    if !packages.is_empty() && can_use_apt(repository) {
        // If apt fails, the caller reports what is still missing.
        let _ = step("install system packages", || install_with_apt(repository, &packages));
    }
    find_missing(repository, &missing)
}

/// Explains how to install the prerequisites on this system.
pub(crate) fn instructions(repository: &Repository, missing: &[Prerequisite]) -> String {
    let with_apt = if runs(repository, "apt-get") { missing } else { &[] };
    describe(missing, &apt_packages(with_apt, &os_release()))
}

fn os_release() -> String {
    fs::read_to_string("/etc/os-release").unwrap_or_default()
}

fn find_missing(repository: &Repository, needed: &[Prerequisite]) -> Vec<Prerequisite> {
    let mut missing = needed.to_vec();
    missing.sort_by_key(|prerequisite| prerequisite.description);
    missing.dedup();
    missing.retain(|prerequisite| !(prerequisite.is_present)(repository));
    missing
}

fn apt_packages(prerequisites: &[Prerequisite], os_release: &str) -> Vec<&'static str> {
    // Ubuntu ships these browsers only as snaps, which do not run in a container.
    let is_snap = |name: &str| name.starts_with("chromium") || name == "firefox-esr";
    let packages = prerequisites.iter().flat_map(|it| it.debian_packages).copied();
    packages.filter(|name| !(is_snap(name) && os_release.contains("ubuntu"))).collect()
}

fn describe(missing: &[Prerequisite], packages: &[&str]) -> String {
    let mut text = "install these prerequisites, and run the command again:".to_owned();
    for prerequisite in missing {
        text += &format!("\n  - {}", prerequisite.description);
    }
    if !packages.is_empty() {
        text += &format!("\n\n  sudo apt-get install {}", packages.join(" "));
    }
    text
}

fn is_root(repository: &Repository) -> bool {
    repository.program("id").arg("-u").read().is_ok_and(|user| user == "0")
}

fn can_use_apt(repository: &Repository) -> bool {
    let has_sudo = || repository.program("sudo").args(["-n", "true"]).output().is_ok();
    runs(repository, "apt-get") && (is_root(repository) || has_sudo())
}

fn install_with_apt(repository: &Repository, packages: &[&str]) -> xshell::Result<()> {
    let sudo: &[&str] = if is_root(repository) { &[] } else { &["sudo", "-n", "env"] };
    let apt = || {
        let command = repository.program("env").args(sudo);
        command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"]).ignore_stdout()
    };
    let install = || apt().args(["install", "--yes", "--no-install-recommends"]);
    apt().arg("update").run()?;
    install().args(packages).run()?;
    if packages.contains(&"chromium") {
        // The headless shell makes tests faster, but is not available on every system.
        let _ = install().arg("chromium-headless-shell").run();
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_node_counts_as_missing() {
        let versions = ["v8.17.0", "v25.9.0", "", "v26.0.0", "v26.15.1", "v100.0.0"];
        assert_eq!(versions.map(is_supported_node), [false, false, false, true, true, true]);
    }

    #[test]
    fn each_missing_prerequisite_is_named_once() -> Result<(), Failure> {
        let absent = |prerequisite| Prerequisite { is_present: |_| false, ..prerequisite };
        let git = Prerequisite { is_present: |_| true, ..GIT };
        let needed = [absent(NPM), git, absent(BROWSER), absent(NPM)];
        let missing = find_missing(&Repository::find()?, &needed);
        let text = describe(&missing, &[]);
        let names = ["nodejs.org", "CHROMEDRIVER", "Git", "apt-get"];
        assert_eq!(names.map(|name| text.matches(name).count()), [1, 1, 0, 0], "{text}");
        let text = |os_release| describe(&missing, &apt_packages(&missing, os_release));
        assert!(text("ID=debian").ends_with("apt-get install chromium chromium-driver nodejs npm"));
        assert!(text("ID=ubuntu").ends_with("apt-get install nodejs npm"));
        Ok(())
    }
}
