//! Downloads prebuilt tools from their upstream releases, using `curl` and `tar`, which ship with
//! Linux, macOS and Windows.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;

use xshell::Cmd;

use crate::shell::{Failure, Repository};

/// Returns the URL of the Trunk release for this platform, if one exists.
pub(crate) fn trunk_url(version: &str) -> Option<String> {
    let file = match (OS, ARCH) {
        ("linux", "x86_64" | "aarch64") => format!("{ARCH}-unknown-linux-musl.tar.gz"),
        ("macos", "x86_64" | "aarch64") => format!("{ARCH}-apple-darwin.tar.gz"),
        ("windows", "x86_64") => format!("{ARCH}-pc-windows-msvc.zip"),
        _ => return None,
    };
    Some(release_url("trunk-rs/trunk", &format!("v{version}/trunk-{file}")))
}

/// Returns the URL of the wasm-bindgen release, which includes the test runner.
pub(crate) fn wasm_bindgen_url(version: &str) -> Option<String> {
    let platform = match (OS, ARCH) {
        ("linux", "x86_64") => "unknown-linux-musl",
        ("linux", "aarch64") => "unknown-linux-gnu",
        ("macos", "x86_64" | "aarch64") => "apple-darwin",
        ("windows", "x86_64") => "pc-windows-msvc",
        _ => return None,
    };
    let file = format!("{version}/wasm-bindgen-{version}-{ARCH}-{platform}.tar.gz");
    Some(release_url("wasm-bindgen/wasm-bindgen", &file))
}

/// Returns the URL of the actionlint release.
pub(crate) fn actionlint_url(version: &str) -> Option<String> {
    let platform = match (OS, ARCH) {
        ("linux", "x86_64") => "linux_amd64.tar.gz",
        ("linux", "aarch64") => "linux_arm64.tar.gz",
        ("macos", "x86_64") => "darwin_amd64.tar.gz",
        ("macos", "aarch64") => "darwin_arm64.tar.gz",
        ("windows", "x86_64") => "windows_amd64.zip",
        _ => return None,
    };
    Some(release_url("rhysd/actionlint", &format!("v{version}/actionlint_{version}_{platform}")))
}

/// Returns the URL of the geckodriver release.
pub(crate) fn geckodriver_url(version: &str) -> Option<String> {
    let platform = match (OS, ARCH) {
        ("linux", "x86_64") => "linux64.tar.gz",
        ("linux", "aarch64") => "linux-aarch64.tar.gz",
        ("macos", "x86_64") => "macos.tar.gz",
        ("macos", "aarch64") => "macos-aarch64.tar.gz",
        ("windows", "x86_64") => "win64.zip",
        _ => return None,
    };
    let file = format!("v{version}/geckodriver-v{version}-{platform}");
    Some(release_url("mozilla/geckodriver", &file))
}

fn release_url(project: &str, file: &str) -> String {
    format!("https://github.com/{project}/releases/download/{file}")
}

/// Returns the `tar` command. On Windows, this is the system's `tar`, because the one in Git Bash
/// supports neither drive letters nor zip files.
pub(crate) fn tar(repository: &Repository) -> Cmd<'_> {
    match std::env::var_os("SystemRoot").filter(|_| cfg!(windows)) {
        Some(root) => repository.program(Path::new(&root).join("System32").join("tar.exe")),
        None => repository.program("tar"),
    }
}

/// Downloads one file.
pub(crate) fn file(repository: &Repository, url: &str, path: &Path) -> Result<(), Failure> {
    repository
        .program("curl")
        .args(["--fail", "--location", "--silent", "--show-error", "--connect-timeout", "10"])
        // Abort a stalled download, so that the caller can fall back to building from source.
        .args(["--speed-limit", "10000", "--speed-time", "30", url, "--output"])
        .arg(path)
        .run()
        .map_err(Failure::from)
}

/// Downloads an archive and extracts the named executables into `bin`.
pub(crate) fn install_programs(
    repository: &Repository,
    url: &str,
    names: &[&str],
    bin: &Path,
) -> Result<(), Failure> {
    // Concurrent steps download different tools.
    let work_dir = bin.with_file_name(format!("download-{}", names.join("-")));
    let io_error = |error| Failure::io(&work_dir, &error);
    if work_dir.exists() {
        fs::remove_dir_all(&work_dir).map_err(io_error)?;
    }
    fs::create_dir_all(&work_dir).and_then(|()| fs::create_dir_all(bin)).map_err(io_error)?;
    let archive = work_dir.join("archive");
    file(repository, url, &archive)?;
    tar(repository).arg("-xf").arg(&archive).arg("-C").arg(&work_dir).run()?;

    // Some archives have a top-level directory.
    let mut directories = vec![work_dir.clone()];
    directories
        .extend(fs::read_dir(&work_dir).map_err(io_error)?.flatten().map(|entry| entry.path()));
    for name in names.iter().map(|name| format!("{name}{EXE_SUFFIX}")) {
        let file = directories.iter().map(|it| it.join(&name)).find(|file| file.is_file());
        let file = file.ok_or_else(|| Failure::new(format!("{url} does not contain {name}")))?;
        fs::rename(file, bin.join(name)).map_err(io_error)?;
    }
    fs::remove_dir_all(&work_dir).map_err(io_error)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    #[ignore = "needs curl and tar; `cargo xtask test` runs it"]
    fn programs_are_installed_from_an_archive_or_reported_as_missing() -> Result<(), Failure> {
        let repository = Repository::find()?;
        let root = repository.target("tmp/download-test");
        let _ = fs::remove_dir_all(&root);
        fs::create_dir_all(root.join("tool-1.0")).expect("the directory should be created");
        fs::write(root.join("tool-1.0/nested"), "one").expect("the file should be written");
        fs::write(root.join("top"), "two").expect("the file should be written");
        let archive = root.join("tool.tar.gz");
        let tar = repository.program("tar").arg("-czf").arg(&archive).arg("-C").arg(&root);
        tar.args(["tool-1.0", "top"]).run()?;

        let url = format!("file://{}", archive.display()).replace(' ', "%20");
        let bin = root.join("tools/bin");
        install_programs(&repository, &url, &["nested", "top"], &bin)?;
        let read =
            |name| fs::read_to_string(bin.join(name)).expect("the program should be installed");
        assert_eq!([read("nested"), read("top")], ["one", "two"]);
        assert!(install_programs(&repository, &url, &["other"], &bin).is_err());
        assert!(install_programs(&repository, &format!("{url}.gone"), &["top"], &bin).is_err());
        Ok(())
    }
}
