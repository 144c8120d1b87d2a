//! Runs external programs in the repository root.

use std::env;
use std::ffi::{OsStr, OsString};
use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use xshell::{Cmd, Shell};

use crate::compiler::WRAPPER_VARIABLE;

/// A human-readable error from an xtask command.
#[derive(Debug)]
pub(crate) struct Failure(String);

impl Failure {
    pub(crate) fn new(reason: impl Into<String>) -> Failure {
        Failure(reason.into())
    }

    pub(crate) fn io(path: &Path, error: &io::Error) -> Failure {
        Failure(format!("{}: {error}", path.display()))
    }
}

impl From<xshell::Error> for Failure {
    fn from(error: xshell::Error) -> Failure {
        Failure(error.to_string())
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Priority {
    Normal,
    /// Yields the CPU to other processes, if `nice` is available.
    Low,
}

/// The checkout that this program was built from.
#[derive(Clone, Debug)]
pub(crate) struct Repository {
    shell: Shell,
    /// Cargo's target directory, which `CARGO_TARGET_DIR` or `build.target-dir` can override.
    target: PathBuf,
    /// The path of this program. It is read at the start, because a build may replace the file.
    pub(crate) xtask_path: PathBuf,
}

impl Repository {
    pub(crate) fn find() -> Result<Repository, Failure> {
        // Prefer the value that `cargo run` sets at run time. The compile-time value is wrong if
        // several checkouts share a target directory.
        let manifest_dir =
            env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
        let root =
            Path::new(&manifest_dir).ancestors().nth(3).expect("xtask is in crates/tools/xtask");
        let shell = Shell::new()?;
        let metadata =
            shell.cmd(cargo()).args(["metadata", "--format-version", "1", "--no-deps"]).read()?;
        let metadata: serde_json::Value = serde_json::from_str(&metadata).unwrap_or_default();
        let target = metadata["target_directory"].as_str();
        let target = target.ok_or_else(|| Failure::new("`cargo metadata` failed"))?;
        shell.change_dir(root);
        let xtask_path = env::current_exe().map_err(|error| Failure::io(root, &error))?;
        Ok(Repository { shell, target: target.into(), xtask_path })
    }

    /// Resolves a path relative to the target directory.
    pub(crate) fn target(&self, relative: impl AsRef<Path>) -> PathBuf {
        self.target.join(relative)
    }

    pub(crate) fn path(&self, relative: impl AsRef<Path>) -> PathBuf {
        self.shell.current_dir().join(relative)
    }

    /// Sets an environment variable for all later commands.
    pub(crate) fn set_variable(&self, name: &str, value: &str) {
        self.shell.set_var(name, value);
    }

    /// Creates a command that runs in the repository root, with the locally installed tools first
    /// on the `PATH`.
    pub(crate) fn program(&self, name: impl AsRef<OsStr>) -> Cmd<'_> {
        let tool_dirs = ["", "bin", "conda/bin"].map(|folder| self.target("tools").join(folder));
        let inherited_path = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths(tool_dirs.into_iter().chain(env::split_paths(&inherited_path)))
            .unwrap_or_else(|_| inherited_path.clone());

        self.shell
            .cmd(name.as_ref())
            .quiet()
            .env("PATH", path)
            // Pass an absolute path, because the working directory changes.
            .env("CARGO_TARGET_DIR", &self.target)
            // Child processes handle this variable inconsistently, and some reject it.
            .env_remove("NO_COLOR")
    }

    /// Creates a command that runs this program again.
    pub(crate) fn xtask(&self, priority: Priority) -> Cmd<'_> {
        self.program_with_priority(self.xtask_path.as_os_str(), priority)
    }

    /// Creates a Cargo command with `--locked`.
    pub(crate) fn cargo<'a>(&self, arguments: impl IntoIterator<Item = &'a str>) -> Cmd<'_> {
        self.program(cargo()).args(arguments).arg("--locked")
    }

    /// Like [`Repository::cargo`], but compiles the workspace's crates with [`crate::compiler`].
    /// Cargo keeps these builds apart from the usual ones.
    pub(crate) fn linting_cargo<'a>(
        &self,
        arguments: impl IntoIterator<Item = &'a str>,
    ) -> Cmd<'_> {
        self.cargo(arguments).env(WRAPPER_VARIABLE, &self.xtask_path)
    }

    /// Like [`Repository::cargo`], but with [`Priority::Low`].
    pub(crate) fn low_priority_cargo<'a>(
        &self,
        arguments: impl IntoIterator<Item = &'a str>,
    ) -> Cmd<'_> {
        self.program_with_priority(&cargo(), Priority::Low).args(arguments).arg("--locked")
    }

    fn program_with_priority(&self, name: &OsStr, priority: Priority) -> Cmd<'_> {
        let nice = || self.program("nice").args(["-n", "19"]);
        if priority == Priority::Low && nice().arg("true").output().is_ok() {
            nice().arg(name)
        } else {
            self.program(name)
        }
    }
}

fn cargo() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}
