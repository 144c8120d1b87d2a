//! Checks the system programs that a command needs, before it builds anything.

use std::env;

use crate::install;
use crate::shell::{Failure, Repository};
use crate::steps::step;

/// Software that comes from the system's package manager.
#[derive(Clone, Copy)]
pub(crate) struct Prerequisite {
    /// The name and purpose, for the error message.
    description: &'static str,
    debian_packages: &'static [&'static str],
    pub(crate) is_present: fn(&Repository) -> bool,
}

impl Prerequisite {
    pub(crate) fn install_hint(&self) -> String {
        format!("on Debian, install {}", self.debian_packages.join(" "))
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

pub(crate) const NODE: Prerequisite = Prerequisite {
    description: "Node.js with npm, to run WebAssembly tests and download JavaScript packages",
    debian_packages: &["nodejs", "npm"],
    is_present: |repository| runs(repository, "node") && runs(repository, install::NPM),
};

pub(crate) const BROWSER: Prerequisite = Prerequisite {
    description: "ChromeDriver with Chrome or Chromium, for the browser tests \
        (set CHROMEDRIVER if the driver is not on the PATH)",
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

fn runs(repository: &Repository, program: &str) -> bool {
    repository.program(program).arg("--version").output().is_ok()
}

/// Installs the missing prerequisites with apt where possible, and reports all others in one error.
pub(crate) fn ensure(repository: &Repository, needed: &[Prerequisite]) -> Result<(), Failure> {
    let mut missing = find_missing(repository, needed);
    let packages = debian_packages(&missing);
    if !packages.is_empty() && can_use_apt(repository) {
        // If apt fails, the error below names what is still missing.
        let _ = step("install system packages", || install_with_apt(repository, &packages));
        missing = find_missing(repository, &missing);
    }
    if missing.is_empty() {
        return Ok(());
    }
    Err(Failure::new(describe(&missing, runs(repository, "apt-get"))))
}

fn find_missing(repository: &Repository, needed: &[Prerequisite]) -> Vec<Prerequisite> {
    let mut missing = needed.to_vec();
    missing.sort_by_key(|prerequisite| prerequisite.description);
    missing.dedup_by_key(|prerequisite| prerequisite.description);
    missing.retain(|prerequisite| !(prerequisite.is_present)(repository));
    missing
}

fn debian_packages(prerequisites: &[Prerequisite]) -> Vec<&'static str> {
    prerequisites.iter().flat_map(|prerequisite| prerequisite.debian_packages).copied().collect()
}

fn describe(missing: &[Prerequisite], has_apt: bool) -> String {
    let mut text = "install these prerequisites, and run the command again:".to_owned();
    for prerequisite in missing {
        text += &format!("\n  - {}", prerequisite.description);
    }
    let packages = debian_packages(missing);
    if has_apt && !packages.is_empty() {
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
    fn each_missing_prerequisite_is_named_once() -> Result<(), Failure> {
        let absent = |prerequisite| Prerequisite { is_present: |_| false, ..prerequisite };
        let browser = Prerequisite { is_present: |_| true, ..BROWSER };
        let needed = [absent(NODE), browser, absent(CHINESE_FONT), absent(NODE)];
        let missing = find_missing(&Repository::find()?, &needed);
        let text = describe(&missing, false);
        let names = ["Node.js", "Chinese font", "CHROMEDRIVER", "apt-get"];
        assert_eq!(names.map(|name| text.matches(name).count()), [1, 1, 0, 0], "{text}");
        assert!(describe(&missing, true).ends_with("install nodejs npm fontconfig fonts-noto-cjk"));
        Ok(())
    }
}
