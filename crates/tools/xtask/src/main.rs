//! Development tasks for this repository. See [`USAGE`].

mod ace;
mod checks;
mod download;
mod fuzz;
mod install;
mod package;
mod page_watcher;
mod shell;
mod site;
mod version;

use std::process::ExitCode;
use std::str::FromStr;

use shell::{Failure, Repository};

const USAGE: &str = "\
cargo xtask serve [--release] [--port N]
                               serve the web app on port 8080 and rebuild it when a file changes;
                               --release serves the production build instead
cargo xtask test               run every check
cargo xtask test --fast        run only rustfmt, Clippy and the native tests
cargo xtask test --platform    run only the CLI's tests, and replay the released links
cargo xtask test --ignored     run the slow tests and generators that no other command runs
cargo xtask build              write the production site to dist/; set SITE_URL to its public URL
                               to add a sitemap, canonical links and preview tags
cargo xtask ace                download the Ace editor, before you run Trunk directly
cargo xtask dist               write the site as a zip and as a single HTML file to target/dist/
cargo xtask package TARGET     build the CLI for TARGET, run it, and archive it in target/package/
cargo xtask check-version TAG  check that a release tag matches Cargo.toml and the changelog
cargo xtask size               check the files in dist/ against their size budgets
cargo xtask bench              run the benchmarks: natively, as wasm and in a browser
cargo xtask models             count the states of all models, natively and as wasm
cargo xtask fuzz SECONDS [TARGET]
                               run each fuzz target, or only TARGET, for SECONDS
cargo xtask fuzz --list        print the fuzz targets as JSON
cargo xtask soak [SECONDS]     run every protocol in a browser for SECONDS of simulated time
                               (default: 3600)
cargo xtask readme-picture     regenerate .github/demo.gif and .github/picture.png

Each command installs the tools that it needs into target/tools/.";

const DEFAULT_PORT: u16 = 8080;
/// The default duration of the soak test, equal to the maximum duration of a simulation.
const DEFAULT_SOAK_SECONDS: u32 = 3_600;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match run(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("\nxtask: {failure}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[&str]) -> Result<(), Failure> {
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
        ["test"] => checks::all(repository),
        ["test", "--fast"] => checks::fast(repository),
        ["test", "--platform"] => checks::platform(repository),
        ["test", "--ignored"] => checks::ignored(repository),
        ["package", target] => package::package(repository, target),
        ["check-version", tag] => version::check(repository, tag),
        ["build"] => site::build(repository),
        ["ace"] => ace::install(repository),
        ["dist"] => site::build(repository).and_then(|()| site::pack(repository)),
        ["size"] => site::check_size(repository),
        ["bench"] => checks::bench(repository),
        ["models"] => checks::models(repository),
        ["fuzz", "--list"] => {
            println!("{}", fuzz::list());
            Ok(())
        }
        ["fuzz", time] => fuzz::fuzz(repository, seconds(time)?, None),
        ["fuzz", time, target] => fuzz::fuzz(repository, seconds(time)?, Some(target)),
        ["soak"] => checks::soak(repository, DEFAULT_SOAK_SECONDS),
        ["soak", time] => checks::soak(repository, seconds(time)?),
        ["readme-picture"] => checks::readme_pictures(repository),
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
