//! The figures by which rows are compared. This one list feeds the tables, the JSON and the charts.

use quorate_core::text::format_rounded_duration;
use quorate_core::{Language, Phrase, phrase, tr};
use quorate_simulator::{ClientAnomaly, ClientFigures, Wait};

use crate::RowResult;

/// A number that describes a row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Figure {
    /// The median latency of all writes.
    WriteP50,
    /// Their 99th percentile.
    WriteP99,
    /// The median latency of all reads.
    ReadP50,
    /// Their 99th percentile.
    ReadP99,
    /// The longest time for which a client was served no write.
    WriteStall,
    /// The same for reads.
    ReadStall,
    /// The number of requests without a response.
    Unanswered,
    /// The number of requests that the protocol rejected.
    Refused,
    /// The longest request.
    LongestWait,
    /// The number of stale reads.
    StaleReads,
    /// The number of lost writes.
    LostWrites,
    /// The number of diverged keys.
    DivergedKeys,
    /// 1 if the history is linearizable, and otherwise 0.
    Linearizable,
    /// The number of leaders that took over after the first request.
    LeaderChanges,
    /// The messages between nodes for each request that was served.
    MessagesPerRequest,
    /// The requests served per second. It needs costs, as the next two do.
    Throughput,
    /// The bytes between nodes for each request that was served.
    BytesPerRequest,
    /// The busiest CPU or link, as a percentage.
    Load,
    /// The longest period without a working leader or ring.
    Leaderless,
    /// The shortest write stall of any client.
    Outage,
    /// The median latency of only the writes that were served.
    ServedWrites,
    /// The same for reads.
    ServedReads,
}

/// The value of a figure. `Never` sorts last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Value {
    /// A time in microseconds, a count, or the tenths of a figure that [has
    /// one](Figure::has_decimal).
    Number(u64),
    /// A wait that did not end before the run did.
    Never,
}

impl From<Wait> for Value {
    fn from(wait: Wait) -> Self {
        match wait {
            Wait::Time(time) => Self::Number(time),
            Wait::Never => Self::Never,
        }
    }
}

impl Figure {
    /// The figures of a table, in order. The first are those of [`Self::BY_REGION`].
    pub const ALL: [Self; 18] = [
        Self::WriteP50,
        Self::WriteP99,
        Self::ReadP50,
        Self::ReadP99,
        Self::WriteStall,
        Self::ReadStall,
        Self::Unanswered,
        Self::Refused,
        Self::LongestWait,
        Self::StaleReads,
        Self::LostWrites,
        Self::DivergedKeys,
        Self::Linearizable,
        Self::LeaderChanges,
        Self::MessagesPerRequest,
        Self::Throughput,
        Self::BytesPerRequest,
        Self::Load,
    ];

    /// The figures that each region has too.
    pub const BY_REGION: [Self; 6] = [
        Self::WriteP50,
        Self::WriteP99,
        Self::ReadP50,
        Self::ReadP99,
        Self::WriteStall,
        Self::ReadStall,
    ];

    /// The further figures that have a range over the seeds.
    pub const SECONDARY: [Self; 4] =
        [Self::Leaderless, Self::Outage, Self::ServedWrites, Self::ServedReads];

    /// Its key in the CLI's output.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::WriteP50 => "write_p50",
            Self::WriteP99 => "write_p99",
            Self::ReadP50 => "read_p50",
            Self::ReadP99 => "read_p99",
            Self::WriteStall => "write_stall",
            Self::ReadStall => "read_stall",
            Self::Unanswered => "unknown",
            Self::Refused => "refused",
            Self::LongestWait => "longest_wait",
            Self::StaleReads => "stale_reads",
            Self::LostWrites => "lost_writes",
            Self::DivergedKeys => "diverged_keys",
            Self::Linearizable => "linearizable",
            Self::LeaderChanges => "leader_changes",
            Self::MessagesPerRequest => "messages_per_request",
            Self::Throughput => "throughput",
            Self::BytesPerRequest => "bytes_per_request",
            Self::Load => "load",
            Self::Leaderless => "leaderless",
            Self::Outage => "outage",
            Self::ServedWrites => "write_latency",
            Self::ServedReads => "read_latency",
        }
    }

    /// The heading of its column.
    #[must_use]
    pub const fn heading(self) -> &'static Phrase<0> {
        match self {
            Self::WriteP50 | Self::ServedWrites => phrase!("Median write"),
            Self::WriteP99 => phrase!("Write p99"),
            Self::ReadP50 | Self::ServedReads => phrase!("Median read"),
            Self::ReadP99 => phrase!("Read p99"),
            Self::WriteStall | Self::Outage => phrase!("Write stall"),
            Self::ReadStall => phrase!("Read stall"),
            Self::Unanswered => phrase!("No response" as column),
            Self::Refused => phrase!("Refused" as column),
            Self::LongestWait => phrase!("Longest wait"),
            Self::StaleReads => phrase!("Stale reads" as column),
            Self::LostWrites => phrase!("Lost writes"),
            Self::DivergedKeys => phrase!("Diverged keys"),
            Self::Linearizable => phrase!("Linearizable" as column),
            Self::LeaderChanges => phrase!("Leader changes"),
            Self::MessagesPerRequest => phrase!("Messages per request"),
            Self::Throughput => phrase!("Served per second"),
            Self::BytesPerRequest => phrase!("Bytes per request"),
            Self::Load => phrase!("Busiest node"),
            Self::Leaderless => phrase!("No leader or ring"),
        }
    }

    /// True if its values are in tenths.
    #[must_use]
    pub const fn has_decimal(self) -> bool {
        matches!(self, Self::MessagesPerRequest | Self::Throughput)
    }

    /// True if only a run with costs has the figure.
    #[must_use]
    pub const fn needs_cost(self) -> bool {
        matches!(self, Self::Throughput | Self::BytesPerRequest | Self::Load)
    }

    /// True for a figure of something that may not have happened at all.
    pub(crate) const fn shows_zero_as_none(self) -> bool {
        matches!(
            self,
            Self::Unanswered
                | Self::Refused
                | Self::StaleReads
                | Self::LostWrites
                | Self::DivergedKeys
                | Self::LeaderChanges
                | Self::Leaderless
        )
    }

    pub(crate) fn is_time(self) -> bool {
        self == Self::LongestWait
            || Self::BY_REGION.contains(&self)
            || Self::SECONDARY.contains(&self)
    }

    /// Its value for all clients, or for the region with this index. Returns `None` if it is
    /// unknown or does not apply.
    #[must_use]
    pub fn value(self, result: &RowResult, region: Option<usize>) -> Option<Value> {
        match region {
            Some(index) => self.wait(result.regions.get(index)?).map(Value::from),
            None if Self::BY_REGION.contains(&self) => {
                self.wait(&result.report.total).map(Value::from)
            }
            None => self.number(result).map(Value::Number),
        }
    }

    const fn wait(self, clients: &ClientFigures) -> Option<Wait> {
        match self {
            Self::WriteP50 => clients.writes.p50,
            Self::WriteP99 => clients.writes.p99,
            Self::ReadP50 => clients.reads.p50,
            Self::ReadP99 => clients.reads.p99,
            Self::WriteStall => clients.writes.stall,
            Self::ReadStall => clients.reads.stall,
            _ => None,
        }
    }

    fn number(self, result: &RowResult) -> Option<u64> {
        let report = &result.report;
        let total = &report.total;
        match self {
            Self::Unanswered => Some(total.unknown as u64),
            Self::Refused => Some(total.refused as u64),
            Self::LongestWait => total.longest_wait,
            Self::StaleReads => total.stale_reads.map(|count| count as u64),
            Self::LostWrites => report.lost_writes.as_ref().map(|lost| lost.len() as u64),
            Self::DivergedKeys => report.diverged_keys.as_ref().map(|keys| keys.len() as u64),
            Self::Linearizable => report.linearizable.map(u64::from),
            Self::LeaderChanges => result.leader_changes,
            Self::MessagesPerRequest => result.window.messages_per_request(),
            Self::Throughput => result.window.throughput(),
            Self::BytesPerRequest => result.window.bytes_per_request(),
            Self::Load => result.window.load(),
            Self::Leaderless => result.leaderless,
            Self::Outage => report.outage,
            Self::ServedWrites => total.writes.served.map(|latency| latency.median),
            Self::ServedReads => total.reads.served.map(|latency| latency.median),
            _ => None,
        }
    }

    /// True if this value of the figure means that clients were failed or misled.
    #[must_use]
    pub const fn is_anomaly(self, value: Option<Value>) -> bool {
        match (self, value) {
            (_, Some(Value::Never)) | (Self::Linearizable, Some(Value::Number(0))) => true,
            (
                Self::Unanswered
                | Self::Refused
                | Self::StaleReads
                | Self::LostWrites
                | Self::DivergedKeys,
                Some(Value::Number(count)),
            ) => count > 0,
            _ => false,
        }
    }

    /// True if the figure is an anomaly for a run's clients together.
    pub(crate) fn is_anomaly_in(self, result: &RowResult) -> bool {
        match self {
            // Any other anomaly already says more.
            Self::Linearizable => result.is_only_nonlinearizable(),
            _ => self.is_anomaly(self.value(result, None)),
        }
    }

    /// True if the figure counts this kind of anomaly.
    pub(crate) const fn shows(self, anomaly: &ClientAnomaly) -> bool {
        matches!(
            (self, anomaly),
            (Self::StaleReads, ClientAnomaly::StaleRead(_))
                | (Self::LostWrites, ClientAnomaly::LostWrite(_))
                | (Self::DivergedKeys, ClientAnomaly::Diverged(_))
                | (Self::Linearizable, ClientAnomaly::NotLinearizable(_))
        )
    }

    /// Says that clients were failed or misled this often, if the figure counts that.
    pub(crate) fn failure(self, count: u64, language: Language) -> Option<String> {
        Some(match self {
            Self::Unanswered => tr!(language, "{count} without response"),
            Self::Refused => tr!(language, "{count} refused"),
            Self::StaleReads => tr!(language, "{count} stale read" | "{count} stale reads"),
            Self::LostWrites => tr!(language, "{count} lost write" | "{count} lost writes"),
            Self::DivergedKeys => tr!(language, "{count} diverged key" | "{count} diverged keys"),
            Self::Linearizable => tr!(language, "not linearizable" as row).to_owned(),
            _ => return None,
        })
    }

    /// Puts a value into words, with its unit.
    #[must_use]
    pub fn format(self, value: Value, language: Language) -> String {
        match value {
            Value::Never => tr!(language, "never" as figure).to_owned(),
            Value::Number(0) if self == Self::Linearizable => {
                tr!(language, "no" as figure).to_owned()
            }
            Value::Number(_) if self == Self::Linearizable => {
                tr!(language, "yes" as figure).to_owned()
            }
            Value::Number(time @ 1..) if self.is_time() => format_rounded_duration(time),
            Value::Number(tenths) if self.has_decimal() => {
                format!("{}.{}", tenths / 10, tenths % 10)
            }
            Value::Number(percent) if self == Self::Load => format!("{percent}%"),
            Value::Number(bytes) if self == Self::BytesPerRequest => format_bytes(bytes),
            Value::Number(count) => count.to_string(),
        }
    }
}

/// Rounds a size to at most one decimal in kB or MB.
pub(crate) fn format_bytes(bytes: u64) -> String {
    let (unit, name) = match bytes {
        ..1_000 => return format!("{bytes} B"),
        1_000..999_950 => (1_000, "kB"),
        _ => (1_000_000, "MB"),
    };
    let tenths = (bytes + unit / 20) / (unit / 10);
    match tenths % 10 {
        0 => format!("{} {name}", tenths / 10),
        decimal => format!("{}.{decimal} {name}", tenths / 10),
    }
}
