//! Measures peak memory in a child process, because a process's peak never falls again.

/// Runs this program with `arguments`, which must make it call [`print_peak_kilobytes`].
pub(crate) fn measure_peak_kilobytes(arguments: &[&str]) -> Option<f64> {
    let program = std::env::current_exe().ok()?;
    let output = std::process::Command::new(program).args(arguments).output().ok()?;
    String::from_utf8(output.stdout).ok()?.trim().parse().ok()
}

/// Prints this process's peak memory usage, if it is available.
pub(crate) fn print_peak_kilobytes() {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    println!("{}", line.and_then(|line| line.split_whitespace().next()).unwrap_or_default());
}
