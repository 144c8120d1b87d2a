//! The wrapper through which Cargo compiles the workspace's crates for the native tests.
//!
//! It saves two costs that Cargo's settings cannot:
//!
//! * It lints each crate while compiling it. A separate `cargo clippy` would analyze every crate
//!   and every dependency a second time. Cargo keeps the warnings, and the lint step denies them.
//! * It does not optimize test binaries, which spend their time in the optimized libraries. A
//!   profile applies to all targets of a package, so each library would be optimized again for its
//!   unit tests.

use std::path::Path;
use std::process::{Command, ExitCode};

/// The variable through which Cargo finds the wrapper.
pub(crate) const WRAPPER_VARIABLE: &str = "RUSTC_WORKSPACE_WRAPPER";

/// True if Cargo has called xtask as the wrapper. The first argument is then the compiler's path.
pub(crate) fn is_wrapper_call(arguments: &[&str]) -> bool {
    arguments
        .first()
        .is_some_and(|program| Path::new(program).file_stem() == Some("rustc".as_ref()))
}

/// Compiles a crate with Clippy's driver, which takes the same arguments as any wrapper.
pub(crate) fn compile(arguments: &[&str]) -> ExitCode {
    let mut driver = Command::new("clippy-driver");
    driver.args(arguments);
    // The last level on the command line applies.
    if arguments.contains(&"--test") {
        driver.arg("-Copt-level=0");
    }
    match driver.status() {
        Ok(status) if status.success() => ExitCode::SUCCESS,
        Ok(_) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!(
                "xtask: cannot run clippy-driver: {error}; run `rustup component add clippy`"
            );
            ExitCode::FAILURE
        }
    }
}
