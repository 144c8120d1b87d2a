//! The client report, as `run` and `compare` print it.

use quorate_core::text::format_rounded_duration;
use quorate_core::{Language, NodeId, Tick, phrase, tr};
use quorate_simulator::{ClientFigures, ClientReport, Latency};
use serde::{Serialize, Serializer};

use super::finding::detail_line;
use crate::out::Out;

/// The JSON form of a [`ClientReport`]. A figure that is unknown is `null`.
#[derive(Serialize)]
pub(crate) struct Clients {
    #[serde(flatten)]
    total: Figures,
    outage: Option<Tick>,
    lost_writes: Option<usize>,
    diverged_keys: Option<Vec<String>>,
    linearizable: Option<bool>,
    messages: u64,
    #[serde(serialize_with = "by_name")]
    by_client: Vec<Figures>,
}

#[derive(Serialize)]
struct Figures {
    operations: usize,
    unknown: usize,
    refused: usize,
    longest_wait: Option<Tick>,
    stale_reads: Option<usize>,
    write_latency: Option<Latencies>,
    read_latency: Option<Latencies>,
}

#[derive(Serialize)]
struct Latencies {
    median: Tick,
    max: Tick,
}

fn by_name<S: Serializer>(clients: &[Figures], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map((0..).map(|index| NodeId::client(index).to_string()).zip(clients))
}

impl From<&ClientFigures> for Figures {
    fn from(figures: &ClientFigures) -> Self {
        let latencies = |Latency { median, max }| Latencies { median, max };
        Self {
            operations: figures.operations,
            unknown: figures.unknown,
            refused: figures.refused,
            longest_wait: figures.longest_wait,
            stale_reads: figures.stale_reads,
            write_latency: figures.writes.served.map(latencies),
            read_latency: figures.reads.served.map(latencies),
        }
    }
}

impl From<&ClientReport> for Clients {
    fn from(report: &ClientReport) -> Self {
        let diverged = report.diverged_keys.as_ref();
        Self {
            total: Figures::from(&report.total),
            outage: report.outage,
            lost_writes: report.lost_writes.as_ref().map(Vec::len),
            diverged_keys: diverged.map(|keys| keys.iter().map(|it| it.key.to_string()).collect()),
            linearizable: report.linearizable,
            messages: report.messages,
            by_client: report.by_client.iter().map(Figures::from).collect(),
        }
    }
}

impl Clients {
    /// Prints the known waits, and any anomalies, on one line.
    pub(crate) fn print(&self, language: Language, out: &mut Out) {
        let Figures { write_latency, read_latency, longest_wait, stale_reads, .. } = &self.total;
        let median =
            |it: &Option<Latencies>| it.as_ref().map(|it| format_rounded_duration(it.median));
        let count = |count: Option<usize>| count.filter(|count| *count > 0);
        let parts = [
            median(write_latency).map(|time| tr!(language, "median write {time}")),
            median(read_latency).map(|time| tr!(language, "median read {time}")),
            longest_wait
                .map(format_rounded_duration)
                .map(|time| tr!(language, "longest wait {time}")),
            count(*stale_reads)
                .map(|count| tr!(language, "{count} stale read" | "{count} stale reads")),
            count(self.lost_writes)
                .map(|count| tr!(language, "{count} lost write" | "{count} lost writes")),
            count(self.diverged_keys.as_ref().map(Vec::len))
                .map(|count| tr!(language, "{count} diverged key" | "{count} diverged keys")),
        ];
        let parts = Vec::from_iter(parts.into_iter().flatten());
        if !parts.is_empty() {
            out.print(&detail_line(phrase!("clients"), language).wrap().plain(&parts.join(" · ")));
        }
    }
}
