//! The diagrams of each server's state: its data, its configuration, its leases and its reads.

use quorate_core::diagrams::{DiagramSource, LeaseState, Look, Panel, Tile};
use quorate_core::{NodeSet, Tone, tr};

use super::rules;
use crate::multi::MultiPaxos;
use crate::multi::settings::{ReadMode, Settings};

pub(super) fn state(run: &DiagramSource<'_>) -> Panel {
    let columns = vec![
        ("commit", tr!(run, "Slots executed", "已执行槽位数")),
        ("data", tr!(run, "Data", "数据")),
    ];
    let table = run.node_table(columns, &|node| {
        let server = run.cluster::<MultiPaxos>().volatile(node)?;
        Some(vec![
            Tile::new(Look::Plain, server.last_executed),
            Tile::new(Look::Plain, run.store_text(&server.state_machine)),
        ])
    });
    let snapshot = run.latest(&|it| super::diagrams::is_catch_up(&it.fired));
    Panel::new("state", tr!(run, "State machines", "状态机"), table).narrate(
        run,
        Tone::Repair,
        snapshot,
    )
}

/// The latest members that each server knows of, if the membership has changed.
pub(super) fn configurations(run: &DiagramSource<'_>) -> Option<Panel> {
    let change = run.latest(&|it| super::diagrams::is_about_members(&it.fired))?;
    let columns = vec![
        ("voters", tr!(run, "Members", "成员")),
        ("quorum", tr!(run, "Accept quorum", "Accept 票数")),
    ];
    let table = run.node_table(columns, &|node| {
        let config = &run.cluster::<MultiPaxos>().volatile(node)?.config;
        let members: NodeSet =
            run.nodes().filter(|it| config.members.is_member(*it, u64::MAX)).collect();
        Some(vec![
            Tile::new(Look::Plain, members),
            Tile::new(Look::Plain, config.quorum_sizes(u64::MAX).1),
        ])
    });
    let title = tr!(run, "Latest configuration known", "各节点所知的最新配置");
    Some(Panel::new("configurations", title, table).narrate(run, Tone::Leader, Some(change)))
}

pub(super) fn leases(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<MultiPaxos>();
    let settings = Settings::of(cluster.parameters);
    if settings.reads != ReadMode::Lease {
        return None;
    }
    Some(run.leases(settings.lease, &|node| {
        let server = cluster.volatile(node)?;
        let held = server.role.is_leader().then(|| server.lease(settings.max_drift_percent));
        Some(LeaseState { held, granted_until: server.granted_lease_expiry })
    }))
}

pub(super) fn reads(run: &DiagramSource<'_>) -> Option<Panel> {
    run.reads(&|fired| match fired {
        it if it.is(&rules::READS_BY_LEASE) => Some(tr!(run, "lease", "租约")),
        it => it.is(&rules::READS_BY_QUORUM).then(|| tr!(run, "confirmed", "已获确认")),
    })
}
