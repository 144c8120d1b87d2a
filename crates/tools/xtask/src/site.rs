//! Builds and serves the web app.
//!
//! The development build uses only Trunk, which produces one wasm file with the dev profile. The
//! production build passes Trunk's output to `crates/tools/site-builder`, which splits the wasm
//! file into chunks for the protocols and UI panels.

use std::env::consts::EXE_SUFFIX;
use std::net::{Ipv4Addr, TcpListener};

use xshell::Cmd;

use crate::checks::WORKSPACE_ARGS;
use crate::install::{self, WASM};
use crate::page_watcher;
use crate::shell::{Failure, Repository, step};

/// Serves the development build, and rebuilds it when a file changes.
pub(crate) fn serve(repository: &Repository, port: u16) -> Result<(), Failure> {
    ensure_port_is_free(port)?;
    install::web_tools(repository)?;
    // Use a separate directory so that `dist/` keeps the last production build.
    let out = repository.target("site/serve");
    page_watcher::start(repository, &out)?;
    trunk(repository, "serve")
        .args(["--port", &port.to_string(), "--dist"])
        .arg(out)
        .run()
        .map_err(Failure::from)
}

/// Builds the production site and serves it with compression, as a production host would.
pub(crate) fn serve_release(repository: &Repository, port: u16) -> Result<(), Failure> {
    ensure_port_is_free(port)?;
    build(repository)?;
    build_tool(repository, "static-server")?
        .args(["dist", &port.to_string()])
        .run()
        .map_err(Failure::from)
}

/// Checks that the port is free, so that a conflict is reported before the build starts.
fn ensure_port_is_free(port: u16) -> Result<(), Failure> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop).map_err(|error| {
        Failure::new(format!("cannot listen on port {port}: {error}; choose another with --port"))
    })
}

/// Creates the development build for the browser tests.
pub(crate) fn build_unsplit(repository: &Repository) -> Result<(), Failure> {
    let out = repository.target("site/unsplit");
    step("development build", || trunk(repository, "build").arg("--dist").arg(out).run())
}

/// Builds the production site into `dist/`.
pub(crate) fn build(repository: &Repository) -> Result<(), Failure> {
    build_app(repository)?;
    build_pages(repository)
}

/// Adds the plain pages to `dist/`. The service worker's list of files is already final, so it does
/// not precache them.
pub(crate) fn build_pages(repository: &Repository) -> Result<(), Failure> {
    let public_url = std::env::var_os("SITE_URL").filter(|url| !url.is_empty());
    step("plain pages", || {
        // Selecting a test makes Cargo resolve features as `cargo test` does. Otherwise, it would
        // compile every protocol a second time.
        let build = repository.cargo(["build", "--bin", "page-builder", "--test", "workspace"]);
        build.args(WORKSPACE_ARGS).run()?;
        let builder = repository.target(format!("debug/page-builder{EXE_SUFFIX}"));
        repository.program(builder).arg("dist").args(public_url).run()
    })
}

/// Replaces `dist/` with the production build of the web app.
pub(crate) fn build_app(repository: &Repository) -> Result<(), Failure> {
    install::web_tools(repository)?;
    step("production build", || {
        let trunk_output = repository.target("site/trunk");
        trunk(repository, "build")
            .args(["--release", "--features", "split", "--filehash", "false", "--dist"])
            .arg(&trunk_output)
            .run()?;
        let wasm = repository.target(format!("{WASM}/page/web.wasm"));
        let paths = [trunk_output, wasm, repository.target("site/split"), repository.path("dist")];
        build_tool(repository, "site-builder")?
            .arg("build")
            .args(paths)
            .run()
            .map_err(Failure::from)
    })
}

/// Packages `dist/` as a zip archive and as a single HTML file.
pub(crate) fn pack(repository: &Repository) -> Result<(), Failure> {
    let out = repository.target("dist");
    step(&format!("write quorate-site.zip and quorate.html to {}", out.display()), || {
        build_tool(repository, "site-builder")?
            .args(["pack", "dist"])
            .arg(&out)
            .run()
            .map_err(Failure::from)
    })
}

pub(crate) fn check_size(repository: &Repository) -> Result<(), Failure> {
    step("size budgets", || {
        build_tool(repository, "site-builder")?.args(["size", "dist"]).run().map_err(Failure::from)
    })
}

fn trunk<'a>(repository: &'a Repository, command: &str) -> Cmd<'a> {
    repository.program("trunk").args([command, "--locked", "--skip-version-check"])
}

/// Builds a workspace binary with the same features as the tests, to avoid recompilation.
fn build_tool<'a>(repository: &'a Repository, name: &str) -> Result<Cmd<'a>, Failure> {
    repository.cargo(["build", "--bin", name]).args(WORKSPACE_ARGS).run()?;
    Ok(repository.program(repository.target(format!("debug/{name}{EXE_SUFFIX}"))))
}
