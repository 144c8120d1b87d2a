//! Repository convention checks. Violations are printed as `file:line: reason`.
//!
//! They read only text, so `cargo test -p xtask` runs them without compiling the workspace.

mod layers;
mod manual;
mod packages;
mod sources;
mod styles;
mod workflows;

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

fn repository() -> &'static Path {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package.ancestors().nth(3).expect("xtask is in crates/tools/xtask")
}

/// Returns the paths that Git tracks. The checks ignore other files, such as a contributor's notes.
fn tracked_files() -> Vec<String> {
    let paths = run("git", &["ls-files", "-z"]).expect("`git ls-files` should succeed");
    paths.split_terminator('\0').map(str::to_owned).collect()
}

/// A tracked text file.
#[derive(Clone)]
struct File {
    /// The path relative to the repository root, with `/` separators.
    path: String,
    text: String,
}

impl File {
    fn is_rust(&self) -> bool {
        self.path.ends_with(".rs")
    }

    /// Returns each line with its 1-based line number.
    fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.text.lines().enumerate().map(|(index, line)| (index + 1, line))
    }
}

/// The text files that Git tracks, except `Cargo.lock` and the Apache license.
fn files() -> impl Iterator<Item = File> {
    static FILES: LazyLock<Vec<File>> = LazyLock::new(|| {
        let is_checked = |path: &String| !["Cargo.lock", "LICENSE-APACHE"].contains(&path.as_str());
        let read = |path: String| {
            let text = fs::read_to_string(repository().join(&path)).ok()?;
            Some(File { path, text })
        };
        tracked_files().into_iter().filter(is_checked).filter_map(read).collect()
    });
    FILES.iter().cloned()
}

/// Strips a trailing comment, ignoring the `//` in URLs.
fn without_comment(line: &str) -> &str {
    let mut comments = line.match_indices("//");
    let comment = comments.find(|(offset, _)| !line[..*offset].ends_with(':'));
    comment.map_or(line, |(offset, _)| &line[..offset])
}

/// Runs a program in the repository root and returns its stdout, or `None` if it fails.
fn run(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).current_dir(repository()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn assert_none(violations: impl IntoIterator<Item = String>) {
    let violations: Vec<String> = violations.into_iter().collect();
    assert!(violations.is_empty(), "{} violations:\n{}\n", violations.len(), violations.join("\n"));
}
