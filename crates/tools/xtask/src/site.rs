//! Builds and serves the web app.
//!
//! The development build uses only Trunk, which produces one mostly unoptimized wasm file. The
//! production build passes Trunk's output to `crates/tools/site-builder`, which splits the wasm
//! file into chunks for the protocols and UI panels.

use std::env::consts::EXE_SUFFIX;
use std::net::{Ipv4Addr, TcpListener};

use xshell::Cmd;

use crate::checks::ci_packages;
use crate::install::{self, WASM};
use crate::prerequisites::{self, WEB_BUILD};
use crate::shell::{Failure, Repository};
use crate::steps::{run_concurrently, step};
use crate::{ace, page_server};

/// The Cargo profile of the development build. `index.html` names it for Trunk.
pub(crate) const DEVELOPMENT_PROFILE: &str = "serve";
/// The site tools compress several megabytes.
const FAST_COMPRESSION: &str = "profile.serve.package.zlib-rs.opt-level=1";

/// Serves the development build, and rebuilds it when a file changes.
pub(crate) fn serve(repository: &Repository, port: u16) -> Result<(), Failure> {
    ensure_port_is_free(port)?;
    prepare(repository)?;
    // Trunk reports a compilation error again, and then waits for the fix.
    let [tools, _] = run_concurrently(repository, install::web_tools, compile_development_build);
    tools?;
    // Use a separate directory so that `dist/` keeps the last production build.
    let out = repository.target("site/serve");
    let pages = page_server::start(repository, &out)?;
    trunk(repository, "serve")
        .args(["--proxy-backend", &pages, "--proxy-no-system-proxy"])
        .args(["--port", &port.to_string(), "--dist"])
        .arg(out)
        .run()
        .map_err(Failure::from)
}

/// Runs the set-up steps that can fail for lack of a prerequisite.
fn prepare(repository: &Repository) -> Result<(), Failure> {
    prerequisites::ensure(repository, WEB_BUILD)?;
    install::target(repository, WASM)?;
    ace::install(repository)
}

/// Compiles the app as Trunk would, but without waiting for the tools.
fn compile_development_build(repository: &Repository) -> Result<(), Failure> {
    let build = repository.cargo(["build", "--profile", DEVELOPMENT_PROFILE, "--target", WASM]);
    step("compile the web app", || build.args(["--package", "quorate-web"]).run())
}

/// Builds the production site and serves it with compression, as a production host would.
pub(crate) fn serve_release(repository: &Repository, port: u16) -> Result<(), Failure> {
    ensure_port_is_free(port)?;
    build(repository, Tools::Alone)?;
    build_tool(repository, Tools::Alone, "static-server")?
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

/// Creates the development build for the smoke tests.
pub(crate) fn build_unsplit(repository: &Repository) -> Result<(), Failure> {
    prepare(repository)?;
    install::web_tools(repository)?;
    Ok(trunk(repository, "build").arg("--dist").arg(repository.target("site/unsplit")).run()?)
}

/// Builds the production site into `dist/`.
pub(crate) fn build(repository: &Repository, tools: Tools) -> Result<(), Failure> {
    step("production build", || build_app(repository, tools))?;
    // The service worker's list of files is already final, so it does not precache the pages.
    step("plain pages", || -> Result<(), Failure> {
        let public_url = std::env::var_os("SITE_URL").filter(|url| !url.is_empty());
        let builder = build_tool(repository, tools, "page-builder")?;
        Ok(builder.arg(repository.path("dist")).args(public_url).run()?)
    })
}

/// Replaces `dist/` with the production build of the web app.
fn build_app(repository: &Repository, tools: Tools) -> Result<(), Failure> {
    prepare(repository)?;
    install::web_tools(repository)?;
    let trunk_output = repository.target("site/trunk");
    trunk(repository, "build")
        .args(["--release", "--features", "split", "--filehash", "false", "--dist"])
        .arg(&trunk_output)
        .run()?;
    let wasm = repository.target(format!("{WASM}/page/web.wasm"));
    let paths = [trunk_output, wasm, repository.target("site/split"), repository.path("dist")];
    Ok(build_tool(repository, tools, "site-builder")?.arg("build").args(paths).run()?)
}

/// Packages `dist/` as a zip archive and as a single HTML file.
pub(crate) fn pack(repository: &Repository, tools: Tools) -> Result<(), Failure> {
    let out = repository.target("dist");
    build_tool(repository, tools, "site-builder")?.args(["pack", "dist"]).arg(&out).run()?;
    println!("wrote quorate-site.zip and quorate.html to {}", out.display());
    Ok(())
}

pub(crate) fn check_size(repository: &Repository, tools: Tools) -> Result<(), Failure> {
    Ok(build_tool(repository, tools, "site-builder")?.args(["size", "dist"]).run()?)
}

fn trunk<'a>(repository: &'a Repository, command: &str) -> Cmd<'a> {
    repository.program("trunk").args([command, "--locked", "--skip-version-check"])
}

/// How to compile the programs that assemble the site.
#[derive(Clone, Copy)]
pub(crate) enum Tools {
    /// On their own and mostly unoptimized, which is fastest when no test follows.
    Alone,
    /// From the crates that the tests need anyway.
    WithTests,
}

/// Builds a program of `crates/tools`, and returns the command that runs it.
pub(crate) fn build_tool<'a>(
    repository: &'a Repository,
    tools: Tools,
    name: &str,
) -> Result<Cmd<'a>, Failure> {
    let directory = match tools {
        Tools::Alone => {
            let build =
                repository.cargo(["build", "--bin", name, "--profile", DEVELOPMENT_PROFILE]);
            // Selecting both packages gives their dependencies the same features.
            let packages = ["-p", "site-builder", "-p", "page-builder", "-p", name];
            build.args(["--config", FAST_COMPRESSION]).args(packages).run()?;
            DEVELOPMENT_PROFILE
        }
        Tools::WithTests => {
            // With `--examples`, Cargo resolves features as `cargo test` does.
            let build = repository.linting_cargo(["build", "--bin", name, "--examples"]);
            build.args(ci_packages()).run()?;
            "debug"
        }
    };
    Ok(repository.program(repository.target(format!("{directory}/{name}{EXE_SUFFIX}"))))
}
