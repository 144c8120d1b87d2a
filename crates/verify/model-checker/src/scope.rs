//! The scope of a search: its bounds, and the behavior that it does not model.

use quorate_core::{Language, Phrase};
use quorate_simulator::DiskMode;

use crate::config::Network;
use crate::limits::Limits;
use crate::space::StateSpace;

/// What the result of a search applies to.
#[derive(Clone, Debug)]
pub struct Scope {
    /// Each bound with its value, which is `None` if it is unlimited.
    pub bounds: Vec<(ScopeItem, Option<u64>)>,
    /// The faults and inputs that the simulator can produce, but that the search never generates.
    pub unmodeled: Vec<ScopeItem>,
}

/// A bound or an unmodeled fault.
#[derive(Clone, Copy, Debug)]
pub struct ScopeItem {
    /// The identifier used in JSON output.
    pub id: &'static str,
    label: &'static Phrase<0>,
}

impl Scope {
    pub(crate) fn new(space: &StateSpace, limits: &Limits) -> Self {
        Self { bounds: bounds(space, limits), unmodeled: unmodeled(space, limits) }
    }

    /// Formats the bounds as a list.
    #[must_use]
    pub fn describe_bounds(&self, language: Language) -> String {
        let describe = |(item, value): &(ScopeItem, Option<u64>)| {
            let unlimited = || UNLIMITED.as_str(language).to_owned();
            let value = value.map_or_else(unlimited, |value| value.to_string());
            format!("{} {value}", item.label.as_str(language))
        };
        self.bounds.iter().map(describe).collect::<Vec<_>>().join(COMMA.as_str(language))
    }

    /// Formats the unmodeled faults as a list.
    #[must_use]
    pub fn describe_unmodeled(&self, language: Language) -> String {
        let labels = self.unmodeled.iter().map(|item| item.label.as_str(language));
        labels.collect::<Vec<_>>().join(COMMA.as_str(language))
    }
}

fn bounds(space: &StateSpace, limits: &Limits) -> Vec<(ScopeItem, Option<u64>)> {
    let config = &space.config;
    let bounds = [
        ("nodes", &NODES, Some(config.nodes.into())),
        ("clients", &CLIENTS, Some(config.clients as u64)),
        ("requests", &REQUESTS, limits.requests.map(u64::from)),
        ("admin_commands", &ADMIN_COMMANDS, limits.admin_commands.map(u64::from)),
        ("crashes", &CRASHES, limits.crashes.map(u64::from)),
        ("losses", &LOSSES, limits.losses.map(u64::from)),
        ("duplicates", &DUPLICATES, limits.duplicates.map(u64::from)),
        ("timers", &TIMERS, limits.timers.map(u64::from)),
        ("depth", &DEPTH, limits.depth.map(u64::from)),
        ("states", &STATES, Some(limits.states)),
        ("memory", &MEMORY, Some(limits.bytes >> 20)),
    ];
    bounds.into_iter().map(|(id, label, value)| (ScopeItem { id, label }, value)).collect()
}

fn unmodeled(space: &StateSpace, limits: &Limits) -> Vec<ScopeItem> {
    let config = &space.config;
    if !config.is_simulated {
        return vec![ScopeItem { id: "unspecified_faults", label: &UNSPECIFIED_FAULTS }];
    }
    let has_crashes = limits.crashes != Some(0);
    let has_duplicates = limits.duplicates != Some(0);
    let has_clients = config.clients > 0;
    let has_retries = has_duplicates || limits.checks_liveness();
    let has_torn_disk = space.cluster.node_states.iter().any(|it| it.disk == DiskMode::Torn);
    let candidates = [
        ("crashes", &CRASHES, !has_crashes),
        ("crashes_during_writes", &CRASHES_DURING_WRITES, has_crashes && !config.slow_disks),
        ("torn_writes", &TORN_WRITES, has_crashes && !(config.slow_disks && has_torn_disk)),
        ("message_loss", &MESSAGE_LOSS, limits.losses == Some(0) || config.streams),
        ("message_duplication", &MESSAGE_DUPLICATION, !has_duplicates || config.streams),
        ("message_reordering", &MESSAGE_REORDERING, config.network == Network::Queues),
        ("connection_resets", &CONNECTION_RESETS, config.streams),
        ("client_retries", &CLIENT_RETRIES, has_clients && !has_retries),
        ("client_message_loss", &CLIENT_MESSAGE_LOSS, has_clients),
        ("other_operations", &OTHER_OPERATIONS, has_clients),
        ("partition_changes", &PARTITION_CHANGES, true),
        ("disk_failures", &DISK_FAILURES, true),
        ("clocks", &CLOCKS, true),
    ];
    let unmodeled = candidates.into_iter().filter(|(.., is_unmodeled)| *is_unmodeled);
    unmodeled.map(|(id, label, _)| ScopeItem { id, label }).collect()
}

quorate_core::phrases! {
    COMMA = ", ", "、";
    UNLIMITED = "unlimited", "不限";
    NODES = "nodes", "节点";
    CLIENTS = "clients", "客户端";
    REQUESTS = "requests", "请求";
    ADMIN_COMMANDS = "admin commands", "运维命令";
    CRASHES = "crashes", "宕机";
    LOSSES = "losses", "丢包";
    DUPLICATES = "duplicates", "重复消息";
    TIMERS = "timeouts", "超时";
    DEPTH = "depth", "深度";
    STATES = "states", "状态数";
    MEMORY = "memory (MiB)", "内存（MiB）";

    UNSPECIFIED_FAULTS =
        "faults beyond those in the specification and the bounds", "规约和搜索范围之外的故障";
    CRASHES_DURING_WRITES = "crashes during disk writes", "写盘过程中宕机";
    TORN_WRITES = "torn writes", "磁盘撕裂写";
    MESSAGE_LOSS = "message loss", "丢包";
    MESSAGE_DUPLICATION = "message duplication between nodes", "节点间消息重复";
    MESSAGE_REORDERING = "reordering on a link", "同一链路上的消息乱序";
    CONNECTION_RESETS = "connection resets", "连接意外中断";
    CLIENT_RETRIES = "client retries", "客户端重试";
    CLIENT_MESSAGE_LOSS = "lost requests and responses", "请求或响应丢失";
    OTHER_OPERATIONS = "client operations outside a fixed set", "固定集合之外的客户端操作";
    PARTITION_CHANGES = "new or healed partitions", "网络分区的出现与恢复";
    DISK_FAILURES = "new disk failures", "新的磁盘故障";
    CLOCKS = "elapsed time and clock skew", "时间流逝与时钟偏差";
}
