//! How long clients waited for one kind of request.
//!
//! Every request counts. One that was refused or has no response ranks above all others, so a
//! cluster cannot look fast by leaving its slow requests unanswered.

use quorate_core::{CompactSort, Tick};

use crate::client::ClientOperation;

/// With fewer requests, the 99th percentile would only be the maximum.
const PERCENTILE_REQUESTS_MIN: usize = 100;

/// The time until a request was served.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Wait {
    /// It was served after this time.
    Time(Tick),
    /// It was not served before the end of the run.
    Never,
}

/// The waits for the reads, or for the writes, of some clients. A figure is `None` if it is
/// unknown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Waits {
    /// The number of requests.
    pub requests: usize,
    /// The median latency of all requests.
    pub p50: Option<Wait>,
    /// The 99th percentile.
    pub p99: Option<Wait>,
    /// The longest time from a request until its client was served that request or a later one.
    pub stall: Option<Wait>,
    /// The latency of only those requests that were served.
    pub served: Option<Latency>,
}

/// The latency of the requests that were served.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Latency {
    /// The median, or the lower of the two middle values.
    pub median: Tick,
    /// The maximum.
    pub max: Tick,
}

/// For each of a client's [requests](super::Client::requests), the first time at which the client
/// was served that request, or a later one of its kind.
#[must_use]
pub fn service_times(requests: &[ClientOperation]) -> Vec<Option<Tick>> {
    let mut next_read: Option<Tick> = None;
    let mut next_write = None;
    let mut times = vec![None; requests.len()];
    for (time, request) in times.iter_mut().zip(requests).rev() {
        let next = if request.is_write() { &mut next_write } else { &mut next_read };
        *next = request.served_at().into_iter().chain(*next).min();
        *time = *next;
    }
    times
}

/// Collects the waits for one kind of request.
#[derive(Default)]
pub(super) struct WaitSample {
    latencies: Vec<Wait>,
    /// The longest stall that has ended.
    closed_stall: Option<Tick>,
    /// The length so far of the longest stall that has not.
    open_stall: Option<Tick>,
    /// True if a request was refused, or has waited in vain for a whole client timeout.
    has_failure: bool,
}

impl WaitSample {
    /// Adds a request, with its entry in [`service_times`].
    pub(super) fn add(
        &mut self,
        request: &ClientOperation,
        service: Option<Tick>,
        now: Tick,
        timeout: Tick,
    ) {
        let arrived = request.arrived;
        if let Some(time) = request.served_at() {
            self.latencies.push(Wait::Time(time - arrived));
        } else {
            self.latencies.push(Wait::Never);
            self.has_failure |= request.is_refused() || now - arrived >= timeout;
        }
        match service {
            Some(time) => self.closed_stall = self.closed_stall.max(Some(time - arrived)),
            None => self.open_stall = self.open_stall.max(Some(now - arrived)),
        }
    }

    /// The longest stall, where one that has not ended counts until now.
    pub(super) fn stall_so_far(&self) -> Option<Tick> {
        self.closed_stall.max(self.open_stall)
    }

    /// A request that is merely still in flight makes a figure unknown, instead of `Never`.
    pub(super) fn finish(mut self, timeout: Tick) -> Waits {
        self.latencies.compact_sort_by(Ord::cmp);
        let requests = self.latencies.len();
        let percentile = |percent: usize| {
            let wait = *self.latencies.get((requests * percent).div_ceil(100).checked_sub(1)?)?;
            (wait != Wait::Never || self.has_failure).then_some(wait)
        };
        let stall = match self.open_stall {
            None => self.closed_stall.map(Wait::Time),
            Some(open) if open >= timeout => Some(Wait::Never),
            Some(_) => None,
        };
        let served = &self.latencies[..self.latencies.partition_point(|wait| *wait != Wait::Never)];
        let served = match (served.get(served.len().saturating_sub(1) / 2), served.last()) {
            (Some(&Wait::Time(median)), Some(&Wait::Time(max))) => Some(Latency { median, max }),
            _ => None,
        };
        let p99 = if requests < PERCENTILE_REQUESTS_MIN { None } else { percentile(99) };
        Waits { requests, p50: percentile(50), p99, stall, served }
    }
}
