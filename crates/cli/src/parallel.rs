//! A minimal worker pool for independent tasks.

use std::num::NonZero;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use clap::Args;
use quorate_core::tr;

use crate::arguments::number;
use crate::language::language;

const JOBS_MAX: usize = 256;

/// The `--jobs` option.
#[derive(Args, Clone, Copy)]
pub(crate) struct Jobs {
    #[arg(long, value_name = "J", value_parser = number(1..=JOBS_MAX),
        default_value_t = default_jobs(),
        help = tr!(language(), "Number of threads"))]
    pub(crate) jobs: usize,
}

/// The number of available cores.
pub(crate) fn default_jobs() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get).min(JOBS_MAX)
}

/// Runs `work` for each index on up to `jobs` threads. Tasks start in index order, and `on_result`
/// receives their results in completion order. A worker stops when `work` returns `None`.
pub(crate) fn for_each_parallel<T: Send>(
    indices: Range<u64>,
    jobs: usize,
    work: impl Fn(u64) -> Option<T> + Sync,
    on_result: impl FnMut(u64, T) + Send,
) {
    let next_index = AtomicU64::new(indices.start);
    let on_result = Mutex::new(on_result);
    let worker = || {
        loop {
            let index = next_index.fetch_add(1, Ordering::Relaxed);
            if index >= indices.end {
                break;
            }
            let Some(result) = work(index) else { break };
            if let Ok(mut on_result) = on_result.lock() {
                on_result(index, result);
            }
        }
    };
    let jobs =
        u64::try_from(jobs).unwrap_or(u64::MAX).min(indices.end.saturating_sub(indices.start));
    thread::scope(|scope| {
        for _ in 1..jobs {
            scope.spawn(worker);
        }
        worker();
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_task_runs_once_for_any_thread_count() {
        for jobs in [0, 1, 3, 50] {
            let mut results = Vec::new();
            for_each_parallel(
                5..25,
                jobs,
                |index| Some(index * 2),
                |index, result| results.push((index, result)),
            );
            results.sort_unstable();
            let expected: Vec<_> = (5..25).map(|index| (index, index * 2)).collect();
            assert_eq!(results, expected, "{jobs} threads");
        }
    }

    #[test]
    fn worker_stops_on_none() {
        let mut results = Vec::new();
        for_each_parallel(
            0..10,
            1,
            |index| (index < 4).then_some(()),
            |index, ()| results.push(index),
        );
        assert_eq!(results, [0, 1, 2, 3]);
    }
}
