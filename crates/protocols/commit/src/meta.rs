//! Metadata shared by all three protocols.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Environment, Meta, Metric, MetricUnit, NoticeInfo, Phrase, Recipients, RuleInfo, Service,
    Transport, phrase,
};

use crate::node::{TIMERS, Timer};
use crate::presentation::rules;

/// The index of the "aborted" notice in `NOTICES`.
pub(crate) const ABORT_NOTICE: u8 = 0;

pub(crate) const BERNSTEIN_ET_AL: &str = "Bernstein, Hadzilacos and Goodman: \
    Concurrency Control and Recovery in Database Systems, 1987, chapter 7";
pub(crate) const GRAY_LAMPORT: &str = "Gray and Lamport: Consensus on Transaction Commit, 2006";

static NOTICES: &[NoticeInfo] = &[NoticeInfo { id: "aborted", label: phrase!("aborted") }];

static METRICS: &[Metric] = &[
    Metric { id: "money", label: phrase!("Total balance"), unit: MetricUnit::Number },
    Metric { id: "locked", label: phrase!("Nodes holding a lock"), unit: MetricUnit::Number },
    Metric {
        id: "messages",
        label: phrase!("Messages in the latest transfer, excluding final acks"),
        unit: MetricUnit::Number,
    },
];

/// The shared metadata, which each protocol extends.
pub(crate) const fn shared_meta(
    id: &'static str,
    title: &'static Phrase<0>,
    summary: &'static Phrase<0>,
) -> Meta {
    Meta {
        id,
        title,
        family: "commit",
        summary,
        nodes: 2..=9,
        default_nodes: 4,
        transport: Transport::Datagram,
        service: Service::RequestResponse,
        recipients: Recipients::One,
        environment: Environment {
            delay: (10 * MILLISECOND, 20 * MILLISECOND),
            disk_latency: (MILLISECOND, 5 * MILLISECOND),
            clients: 2,
            request_interval: 400 * MILLISECOND,
        },
        parameters: crate::settings::PARAMETERS,
        message_kinds: &[],
        heartbeats: &[],
        timers: TIMERS.split_at(Timer::Resend as usize).0,
        notices: NOTICES,
        admin_commands: &[],
        roles: &[],
        rules: &[],
        defining_rules: &[],
        bugs: &[],
        metrics: METRICS,
        sources: &[],
    }
}

/// Concatenates the shared rules and one protocol's rules. `N` is the total count.
pub(crate) const fn with_shared_rules<const N: usize>(
    variant_rules: &[&'static RuleInfo],
) -> [&'static RuleInfo; N] {
    let mut all = [variant_rules[0]; N];
    let (first, second) = all.split_at_mut(rules::RULES.len());
    first.copy_from_slice(rules::RULES);
    second.copy_from_slice(variant_rules);
    all
}
