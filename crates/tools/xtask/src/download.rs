//! Downloads prebuilt tools from their upstream releases, using `curl` and `tar`, which ship with
//! Linux, macOS and Windows.
//!
//! An archive is unpacked only if its SHA-256 hash matches. Tools that come from Cargo, npm or
//! micromamba are verified by that package manager.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;

use sha2::{Digest, Sha256};
use xshell::Cmd;

use crate::shell::{Failure, Repository};

/// An archive of prebuilt programs.
pub(crate) struct Release {
    pub(crate) url: String,
    checksum: Checksum,
}

/// The source of an archive's expected SHA-256 hash.
enum Checksum {
    Pinned(&'static str),
    /// The URL of the release's checksum file. It cannot reveal that both files were replaced.
    Published(String),
}

/// Returns the Trunk release for this platform, if one exists.
pub(crate) fn trunk(version: &str) -> Option<Release> {
    let file = match (OS, ARCH) {
        ("linux", "x86_64" | "aarch64") => format!("{ARCH}-unknown-linux-musl.tar.gz"),
        ("macos", "x86_64" | "aarch64") => format!("{ARCH}-apple-darwin.tar.gz"),
        ("windows", "x86_64") => format!("{ARCH}-pc-windows-msvc.zip"),
        _ => return None,
    };
    let url = release_url("trunk-rs/trunk", &format!("v{version}/trunk-{file}"));
    Some(Release { checksum: Checksum::Published(format!("{url}.sha256")), url })
}

/// Returns the wasm-bindgen release, which includes the test runner.
pub(crate) fn wasm_bindgen(version: &str) -> Option<Release> {
    let platform = match (OS, ARCH) {
        ("linux", "x86_64" | "aarch64") => "unknown-linux-musl",
        ("macos", "x86_64" | "aarch64") => "apple-darwin",
        ("windows", "x86_64") => "pc-windows-msvc",
        _ => return None,
    };
    let file = format!("{version}/wasm-bindgen-{version}-{ARCH}-{platform}.tar.gz");
    let url = release_url("wasm-bindgen/wasm-bindgen", &file);
    Some(Release { checksum: Checksum::Published(format!("{url}.sha256sum")), url })
}

/// Returns the actionlint release.
pub(crate) fn actionlint(version: &str) -> Option<Release> {
    let platform = match (OS, ARCH) {
        ("linux", "x86_64") => "linux_amd64.tar.gz",
        ("linux", "aarch64") => "linux_arm64.tar.gz",
        ("macos", "x86_64") => "darwin_amd64.tar.gz",
        ("macos", "aarch64") => "darwin_arm64.tar.gz",
        ("windows", "x86_64") => "windows_amd64.zip",
        _ => return None,
    };
    let stem = release_url("rhysd/actionlint", &format!("v{version}/actionlint_{version}"));
    let checksum = Checksum::Published(format!("{stem}_checksums.txt"));
    Some(Release { url: format!("{stem}_{platform}"), checksum })
}

/// Returns the geckodriver release. It has no checksum file, so a new version needs new hashes.
pub(crate) fn geckodriver(version: &str) -> Option<Release> {
    const LINUX: &str = "e815130ea95983e162ae91843b48d3a3ce991735635fce83a647afde21e09f7e";
    const LINUX_ARM: &str = "8fd90b951422fbad5b56539fb344dff66eb3f986d615d8d6fde9f1f62dad610c";
    const MACOS: &str = "d02b3f7003f999caf90974a2ef5da0286c05d01cee19112c86846d759fdba4f5";
    const WINDOWS: &str = "dfed9315abe8d2fbc1b6161a2ee8002452e79cf05ee92fdc653a4e26bc35edd8";
    let (platform, hash) = match (OS, ARCH) {
        ("linux", "x86_64") => ("linux64.tar.gz", LINUX),
        ("linux", "aarch64") => ("linux-aarch64.tar.gz", LINUX_ARM),
        ("macos", "x86_64") => ("macos.tar.gz", MACOS),
        ("macos", "aarch64") => ("macos-aarch64.tar.gz", MACOS), // the same universal binary
        ("windows", "x86_64") => ("win64.zip", WINDOWS),
        _ => return None,
    };
    let file = format!("v{version}/geckodriver-v{version}-{platform}");
    let url = release_url("mozilla/geckodriver", &file);
    Some(Release { url, checksum: Checksum::Pinned(hash) })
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

/// Downloads and verifies an archive, and extracts the named executables into `bin`.
pub(crate) fn install_programs(
    repository: &Repository,
    Release { url, checksum }: &Release,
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
    let expected = match checksum {
        Checksum::Pinned(hash) => (*hash).to_owned(),
        Checksum::Published(checksum_url) => {
            let path = work_dir.join("checksums");
            file(repository, checksum_url, &path)?;
            fs::read_to_string(path).map_err(io_error)?
        }
    };
    // Each line starts with a hash. Depending on the project, a name, a path or nothing follows.
    let hash = sha256(fs::read(&archive).map_err(io_error)?);
    if !expected.lines().any(|line| line.starts_with(&hash)) {
        return Err(Failure::new(format!("{url} has the checksum {hash}; expected:\n{expected}")));
    }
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

/// Returns the SHA-256 hash of `data` in hexadecimal, as `sha256sum` prints it.
pub(crate) fn sha256(data: impl AsRef<[u8]>) -> String {
    Sha256::digest(data).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    #[ignore = "needs curl and tar; `cargo xtask test` runs it"]
    fn programs_are_installed_only_from_a_verified_archive() -> Result<(), Failure> {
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
        let install = |checksum, names: &[&str]| {
            install_programs(&repository, &Release { url: url.clone(), checksum }, names, &bin)
        };
        let publish = |text: &str| {
            fs::write(root.join("tool.tar.gz.sha256"), text).expect("the file should be written");
            Checksum::Published(format!("{url}.sha256"))
        };
        let hash = sha256(fs::read(&archive).expect("tar wrote it"));
        let other = "0".repeat(64);
        let missing = Checksum::Published(format!("{url}.gone"));
        for checksum in [missing, publish(&format!("{other}\n\n")), Checksum::Pinned("0123")] {
            assert!(install(checksum, &["top"]).is_err() && !bin.join("top").exists());
        }
        install(publish(&format!("{other}  tool.zip\n{hash}  out/tool.tar.gz\n")), &["nested"])?;
        install(publish(&hash), &["nested", "top"])?;
        let read =
            |name| fs::read_to_string(bin.join(name)).expect("the program should be installed");
        assert_eq!([read("nested"), read("top")], ["one", "two"]);
        let failure = install(Checksum::Pinned(hash.leak()), &["other"]).expect_err("it is absent");
        assert!(failure.to_string().ends_with("does not contain other"));
        Ok(())
    }
}
