//! Measures the wall and CPU time of each check and each test binary.
//!
//! Checks run concurrently, and the system reports CPU time only for a process and the descendants
//! that it waited for. So each check runs in a process of its own, and xtask is Cargo's runner for
//! the test binaries.

use std::ffi::OsString;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::time::Duration;
use std::{env, fs};

use wait4::Wait4;

use crate::shell::Failure;
use crate::steps::timed;

/// The command of xtask that Cargo calls in place of a test binary.
pub(crate) const TEST_RUNNER: &str = "run-test-binary";
/// The variable that names the file to which the runner appends each binary's times.
const LOG_VARIABLE: &str = "QUORATE_TEST_TIMES";

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Times {
    pub(crate) wall: Duration,
    /// The user and system time on all cores.
    pub(crate) cpu: Duration,
}

#[derive(Debug, PartialEq)]
pub(crate) struct TestBinary {
    /// The package and the target, such as `quorate-raft scripts`.
    pub(crate) name: String,
    pub(crate) times: Times,
}

/// What is known about a process that has ended.
#[derive(Debug, Default)]
pub(crate) struct Measurement {
    pub(crate) has_passed: bool,
    pub(crate) times: Times,
    pub(crate) test_binaries: Vec<TestBinary>,
}

/// Runs a command, and collects the times of the test binaries that it starts in the file `log`.
pub(crate) fn measure(mut command: Command, log: &Path) -> Result<Measurement, Failure> {
    let io_error = |error| Failure::io(log, &error);
    fs::create_dir_all(log.parent().unwrap_or(log)).map_err(io_error)?;
    fs::write(log, "").map_err(io_error)?;

    let (status, times) = run_timed(command.env(LOG_VARIABLE, log))?;

    let lines = fs::read_to_string(log).map_err(io_error)?;
    let test_binaries = lines.lines().filter_map(TestBinary::from_line).collect();
    Ok(Measurement { has_passed: status.success(), times, test_binaries })
}

/// Runs a test binary for Cargo, and logs its times if the calling check is being measured.
pub(crate) fn run_test_binary(program: &str, arguments: &[&str]) -> Result<(), Failure> {
    orphans::adopt()?;
    let (status, mut times) = run_timed(Command::new(program).args(arguments))?;
    times.cpu += orphans::reap()?;

    let package = env::var("CARGO_PKG_NAME").unwrap_or_default();
    let binary = TestBinary { name: format!("{package} {}", target_name(program)), times };
    if let Some(log) = env::var_os(LOG_VARIABLE).map(PathBuf::from) {
        let file = fs::File::options().append(true).open(&log);
        let written = file.and_then(|mut file| file.write_all(binary.to_line().as_bytes()));
        written.map_err(|error| Failure::io(&log, &error))?;
    }

    if status.success() { Ok(()) } else { Err(Failure::new(format!("{}: {status}", binary.name))) }
}

/// Returns the options that make `cargo test` run its native binaries through [`run_test_binary`].
/// Cargo allows only one runner, so any other command that must wrap the tests goes in `wrapper`.
pub(crate) fn runner_options(xtask: &Path, wrapper: &[&str]) -> [OsString; 2] {
    let xtask = xtask.to_string_lossy();
    // A JSON array of strings is also valid TOML.
    let runner = serde_json::json!([wrapper, &[&xtask, TEST_RUNNER]].concat());
    let setting = format!("target.'cfg(any(unix, windows))'.runner = {runner}");
    ["--config".into(), setting.into()]
}

fn run_timed(command: &mut Command) -> Result<(ExitStatus, Times), Failure> {
    let (result, wall) = timed(|| command.spawn().and_then(Wait4::wait4));
    let usage = result.map_err(|error| Failure::io(command.get_program().as_ref(), &error))?;
    Ok((usage.status, Times { wall, cpu: usage.rusage.utime + usage.rusage.stime }))
}

/// Cargo names a test binary `TARGET-HASH`. Only rustdoc's binaries have no hash.
fn target_name(program: &str) -> &str {
    let file_name = program.rsplit(std::path::is_separator).next().unwrap_or(program);
    match file_name.rsplit_once('-') {
        Some((target, _hash)) => target,
        None => "doctest",
    }
}

/// A browser's renderers outlive their parent by a moment, so its CPU time omits theirs. Only Linux
/// lets another ancestor wait for them.
#[cfg(target_os = "linux")]
mod orphans {
    use std::time::Duration;

    use nix::sys::resource::{UsageWho, getrusage};
    use nix::sys::time::TimeValLike;
    use nix::sys::wait::{WaitPidFlag, WaitStatus, waitpid};

    use crate::shell::Failure;

    /// Makes this process the parent of every descendant whose own parent ends.
    pub(super) fn adopt() -> Result<(), Failure> {
        nix::sys::prctl::set_child_subreaper(true).map_err(|error| Failure::new(error.desc()))
    }

    /// Waits for the orphans that have ended, and returns their CPU time.
    pub(super) fn reap() -> Result<Duration, Failure> {
        let before = children_cpu_time()?;
        let reap_one = || waitpid(None, Some(WaitPidFlag::WNOHANG));
        while reap_one().is_ok_and(|status| status != WaitStatus::StillAlive) {}
        Ok(children_cpu_time()? - before)
    }

    fn children_cpu_time() -> Result<Duration, Failure> {
        let usage = getrusage(UsageWho::RUSAGE_CHILDREN);
        let usage = usage.map_err(|error| Failure::new(error.desc()))?;
        let time = usage.user_time() + usage.system_time();
        Ok(Duration::from_micros(time.num_microseconds().unsigned_abs()))
    }
}

#[cfg(not(target_os = "linux"))]
mod orphans {
    use std::time::Duration;

    use crate::shell::Failure;

    pub(super) fn adopt() -> Result<(), Failure> {
        Ok(())
    }

    pub(super) fn reap() -> Result<Duration, Failure> {
        Ok(Duration::ZERO)
    }
}

impl TestBinary {
    fn to_line(&self) -> String {
        format!("{}\t{}\t{}\n", self.name, self.times.wall.as_millis(), self.times.cpu.as_millis())
    }

    fn from_line(line: &str) -> Option<TestBinary> {
        let mut fields = line.split('\t');
        let name = fields.next()?.to_owned();
        let wall = Duration::from_millis(fields.next()?.parse().ok()?);
        let cpu = Duration::from_millis(fields.next()?.parse().ok()?);
        Some(TestBinary { name, times: Times { wall, cpu } })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_binary_is_named_after_its_target() {
        assert_eq!(target_name("target/quorate-raft/out/quorate_raft-0f3a"), "quorate_raft");
        assert_eq!(target_name("rustdoctest-1/rust_out"), "doctest");
    }

    #[cfg(unix)]
    #[test]
    fn a_measurement_has_the_status_and_the_binaries_that_were_logged() -> Result<(), Failure> {
        let times = Times { wall: Duration::from_millis(1_500), cpu: Duration::from_millis(20) };
        let binary = TestBinary { name: "quorate-raft scripts".to_owned(), times };
        let mut command = Command::new("sh");
        let script = format!("printf %s \"$0\" >> \"${LOG_VARIABLE}\"; exit 1");
        command.args(["-c", &script, &binary.to_line()]);

        let log = crate::shell::Repository::find()?.target("test-times/example.tsv");
        let measurement = measure(command, &log)?;
        assert!(!measurement.has_passed);
        assert_eq!(measurement.test_binaries, [binary]);
        Ok(())
    }
}
