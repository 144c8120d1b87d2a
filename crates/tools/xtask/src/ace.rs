//! Downloads the prebuilt files of the Ace code editor, and bundles the ones that the web app uses.

use std::fs;
use std::path::Path;

use crate::download;
use crate::install::NPM;
use crate::prerequisites;
use crate::shell::{Failure, Repository};
use crate::steps::step;

const VERSION: &str = "1.45.2";
/// The SHA-256 hash of the concatenated [`SCRIPTS`], style sheet and license.
const CHECKSUM: &str = "5423f79f8dbee8a7b2faccd2390d9a9dc28eceeecab43f63ad01de041baabb41";
/// Ace has no mode for Rhai. The web app uses the Go mode's rules for indentation and comments.
const SCRIPTS: [&str; 4] = ["ace", "ext-searchbox", "ext-language_tools", "mode-golang"];

/// Writes `ace.js`, `ace.css` and `ace-license.txt`, unless they are up to date.
pub(crate) fn install(repository: &Repository) -> Result<(), Failure> {
    // `index.html` contains this path, so it does not follow `CARGO_TARGET_DIR`.
    let folder = repository.path("target/ace");
    let stamp = folder.join("checksum");
    if fs::read_to_string(&stamp).is_ok_and(|checksum| checksum == CHECKSUM) {
        return Ok(());
    }
    step("download the Ace editor", || {
        let io_error = |error| Failure::io(&folder, &error);
        let package = folder.join("package");
        fs::create_dir_all(&package).map_err(io_error)?;
        download_package(repository, &package)?;
        for (name, text) in bundle(|file| fs::read_to_string(package.join(file)).map_err(io_error))?
        {
            fs::write(folder.join(name), text).map_err(io_error)?;
        }
        fs::remove_dir_all(&package).and_then(|()| fs::write(&stamp, CHECKSUM)).map_err(io_error)
    })
}

/// Prefers npm, which respects a configured mirror. Without Node.js, uses the upstream release, so
/// Node.js is a prerequisite only where GitHub cannot be reached.
fn download_package(repository: &Repository, folder: &Path) -> Result<(), Failure> {
    let archive = folder.join(format!("ace-builds-{VERSION}.tgz"));
    let npm = repository.program(NPM).args(["pack", "--silent", "--pack-destination"]).arg(folder);
    let npm = npm.arg(format!("ace-builds@{VERSION}"));
    let url = format!("https://github.com/ajaxorg/ace-builds/archive/refs/tags/v{VERSION}.tar.gz");
    if npm.read().is_err() && download::file(repository, &url, &archive).is_err() {
        prerequisites::ensure(repository, &[prerequisites::NPM])?;
        npm.read()?;
    }
    let tar = download::tar(repository).arg("-xzf").arg(&archive);
    Ok(tar.args(["--strip-components", "1", "-C"]).arg(folder).run()?)
}

/// Verifies the package's files, and returns the name and contents of each output file.
fn bundle(
    read: impl Fn(&str) -> Result<String, Failure>,
) -> Result<[(&'static str, String); 3], Failure> {
    let scripts = SCRIPTS.iter().map(|name| read(&format!("src-min-noconflict/{name}.js")));
    let script = scripts.collect::<Result<String, _>>()?;
    let styles = read("css/ace.css")?;
    let license = read("LICENSE")?;
    let checksum = download::sha256(format!("{script}{styles}{license}"));
    if checksum != CHECKSUM {
        return Err(Failure::new(format!(
            "the files of Ace {VERSION} have the checksum {checksum}, but {CHECKSUM} was expected"
        )));
    }
    Ok([
        ("ace.js", script),
        // Rules outside a cascade layer would override those in `ace-theme.css`.
        ("ace.css", format!("@layer parts {{\n{styles}\n}}\n")),
        ("ace-license.txt", format!("Ace v{VERSION} (BSD-3-Clause)\n{license}")),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn altered_files_are_rejected() {
        let error = bundle(|_| Ok("altered".to_owned())).expect_err("the checksum should differ");
        assert!(error.to_string().contains(CHECKSUM));
    }
}
