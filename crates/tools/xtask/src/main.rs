//! Development tasks for this repository. See [`USAGE`].

mod ace;
mod checks;
mod compiler;
mod download;
mod fuzz;
mod install;
mod on_demand;
mod package;
mod page_server;
mod prerequisites;
mod shell;
mod site;
mod steps;
mod summary;
#[cfg(test)]
mod tidy;
mod tiers;
mod times;
mod version;

use std::process::ExitCode;
use std::str::FromStr;

use shell::{Failure, Repository};
use tiers::Selection;

const USAGE: &str = "\
cargo xtask serve [--release] [--port N]
                               serve the web app on port 8080 and rebuild it when a file changes;
                               --release serves the production build instead
cargo xtask test [PART]...     run the native, WebAssembly and browser smoke tests, with few seeds
cargo xtask test --ci [PART]...
                               run the checks that .ci/run adds: the lints, the slow tests, the
                               web app's and the tools' unit tests, the production build and the
                               other browser tests
cargo xtask test --full [PART]...
                               run both, with all seeds, matrices and ignored tests, and a search;
                               test Firefox and WebKit if they are installed;
                               PART is lint, native, wasm, browser or models
cargo xtask test --platform    run only the CLI's tests, and replay the released links
cargo xtask search [SEED]      run the randomized tests with new seeds, or those that start at SEED
cargo xtask translations [--check]
                               update the PO files from the source, or only check them
cargo xtask build              write the production site to dist/; set SITE_URL to its public URL
                               to add a sitemap, canonical links and preview tags
cargo xtask ace                download the Ace editor, before you run Trunk directly
cargo xtask dist               write the site as a zip and as a single HTML file to target/dist/
cargo xtask package TARGET     build the CLI for TARGET, run it, and archive it in target/package/
cargo xtask check-version TAG  check that a release tag matches Cargo.toml and the changelog
cargo xtask size               check the files in dist/ against their size budgets
cargo xtask bench              run the benchmarks: natively, as wasm and in a browser
cargo xtask fuzz SECONDS [TARGET]
                               run each fuzz target, or only TARGET, for SECONDS
cargo xtask fuzz --list        print the fuzz targets as JSON
cargo xtask soak [SECONDS]     run every protocol in a browser for SECONDS of simulated time
                               (default: 3600)
cargo xtask readme-picture     regenerate the screenshots in .github/ and docs/images/

Each command installs its build tools into target/tools/, and system packages where apt needs no
password. Outside CI, `test` skips the checks that need a missing package.";

const DEFAULT_PORT: u16 = 8080;
/// The default duration of the soak test, equal to the maximum duration of a simulation.
const DEFAULT_SOAK_SECONDS: u32 = 3_600;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    if compiler::is_wrapper_call(&arguments) {
        return compiler::compile(&arguments);
    }
    match run(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("\nxtask: {failure}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[&str]) -> Result<(), Failure> {
    // Cargo calls this in the directory of the package under test, and it needs no repository.
    if let [times::TEST_RUNNER, program, options @ ..] = arguments {
        return times::run_test_binary(program, options);
    }

    let repository = &Repository::find()?;
    let port = |text| parse(text, "a port from 0 to 65535");
    let seconds = |text| parse(text, "a number of seconds");
    match *arguments {
        ["serve"] => site::serve(repository, DEFAULT_PORT),
        ["serve", "--port", number] => site::serve(repository, port(number)?),
        ["serve", "--release"] => site::serve_release(repository, DEFAULT_PORT),
        ["serve", "--release", "--port", number] | ["serve", "--port", number, "--release"] => {
            site::serve_release(repository, port(number)?)
        }
        ["test", "--platform"] => checks::platform(repository),
        ["test", ref options @ ..] => tiers::run(repository, &Selection::parse(options)?),
        [tiers::CHECK_RUNNER, name, ref options @ ..] => {
            tiers::run_check(repository, name, Selection::parse(options)?.tier)
        }
        ["search"] => checks::search(repository, checks::fresh_seed()),
        ["search", seed] => checks::search(repository, parse(seed, "a seed below 2^32")?),
        ["package", target] => package::package(repository, target),
        ["check-version", tag] => version::check(repository, tag),
        ["translations", ref options @ ..] => checks::translations(repository, options),
        ["build"] => site::build(repository, site::Tools::Alone),
        ["ace"] => ace::install(repository),
        ["dist"] => site::build(repository, site::Tools::Alone)
            .and_then(|()| site::pack(repository, site::Tools::Alone)),
        ["size"] => site::check_size(repository, site::Tools::Alone),
        ["bench"] => on_demand::bench(repository),
        ["fuzz", "--list"] => {
            println!("{}", fuzz::list());
            Ok(())
        }
        ["fuzz", time] => fuzz::fuzz(repository, seconds(time)?, None),
        ["fuzz", time, target] => fuzz::fuzz(repository, seconds(time)?, Some(target)),
        ["soak"] => on_demand::soak(repository, DEFAULT_SOAK_SECONDS),
        ["soak", time] => on_demand::soak(repository, seconds(time)?),
        ["readme-picture"] => on_demand::readme_pictures(repository),
        ["help" | "--help" | "-h"] | [] => {
            println!("{USAGE}");
            Ok(())
        }
        _ => Err(Failure::new(format!("unknown command: {}\n\n{USAGE}", arguments.join(" ")))),
    }
}

fn parse<T: FromStr>(text: &str, description: &str) -> Result<T, Failure> {
    text.parse().map_err(|_| Failure::new(format!("`{text}` is not {description}")))
}
