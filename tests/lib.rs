//! Helpers shared by the workspace-level tests.

use std::path::{Path, PathBuf};
use std::process::Command;

// The browser tests use these, but Cargo looks only here for a use of a normal dependency.
#[cfg(feature = "e2e")]
use {
    fantoccini as _, http as _, hyper_util as _, idna_adapter as _, static_server as _, tokio as _,
    url as _,
};

/// Returns the repository root.
#[must_use]
pub fn repository() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    tests.parent().map_or_else(PathBuf::new, Path::to_path_buf)
}

/// Returns the paths that Git tracks, sorted and relative to the repository root. Tests ignore
/// other files, such as a contributor's notes.
///
/// # Panics
/// If the repository is not a Git checkout.
#[must_use]
pub fn tracked_files() -> Vec<String> {
    let output = Command::new("git").args(["ls-files", "-z"]).current_dir(repository()).output();
    let output =
        output.ok().filter(|it| it.status.success()).expect("`git ls-files` should succeed");
    String::from_utf8_lossy(&output.stdout).split_terminator('\0').map(str::to_owned).collect()
}
