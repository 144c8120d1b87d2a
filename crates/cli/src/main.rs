//! The `quorate` binary. The implementation is in the library, so that tests can call it.

use std::process::ExitCode;

/// Searches spend about a quarter of their time in the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    quorate_cli::main(std::env::args_os().skip(1))
}
