//! The list of diagrams, and those of each server's state.

use quorate_core::diagrams::{
    DiagramSource, LeaseState, Look, Note, Panel, PanelPriority, ReadNote, Tile, names,
};
use quorate_core::{Inspect, NodeSet, RuleFired, majority, tr};

use super::{diagram_elections, diagram_logs, rules, view};
use crate::settings::{ReadMode, Settings};
use crate::state::{Disk, Raft};

/// Remembers the facts that later events overwrite.
pub(crate) fn note(server: &Raft, disk: &Disk, fired: &RuleFired) -> Option<Note> {
    let is_read = fired.is(&rules::READS_LOCALLY)
        || fired.is(&rules::READS_BY_LEASE)
        || fired.is(&rules::READS_AT_INDEX)
        || fired.is(&rules::CONFIRMS_LEADERSHIP)
        || fired.is(&rules::IS_CONFIRMED);
    if is_read {
        return ReadNote::of(fired, &server.state_machine);
    }
    diagram_elections::note(disk, fired).or_else(|| diagram_logs::note(server, disk, fired))
}

/// Describes the diagrams of Raft.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let panels = [
        Some(diagram_logs::logs(run)),
        diagram_elections::votes(run),
        configurations(run),
        leases(run),
        reads(run),
        diagram_logs::replication(run),
        diagram_logs::consistency_check(run),
        Some(state(run)),
        Some(run.timed(diagram_elections::timers)),
        super::diagram_leaders::tally(run),
        super::diagram_leaders::oldest_leader(run),
        Some(run.latest_messages(run.transits(), &[&view::CANDIDATE, &view::LEADER])),
    ];
    panels.into_iter().flatten().collect()
}

fn state(run: &DiagramSource<'_>) -> Panel {
    let columns = vec![
        ("commit", tr!(run, "Commit index").to_owned()),
        ("data", tr!(run, "Applied data").to_owned()),
    ];
    let table = run.node_table(columns, &|node| {
        let server = run.cluster::<Raft>().volatile(node)?;
        Some(vec![
            Tile::new(Look::Plain, server.commit_index),
            Tile::new(Look::Plain, run.store_text(&server.state_machine)),
        ])
    });
    Panel::new("state", tr!(run, "State machines").to_owned(), table)
        .priority(PanelPriority::StateMachines)
}

/// The configuration that each server uses, if the membership varies.
fn configurations(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<Raft>();
    let of = |node| Some(cluster.volatile(node)?.configurations);
    run.nodes()
        .filter_map(of)
        .find(|known| known.index > 0 || known.latest.voters.len() < cluster.len())?;
    let columns = vec![
        ("voters", tr!(run, "Voters" as raft).to_owned()),
        ("quorum", tr!(run, "Majority").to_owned()),
    ];
    let table = run.node_table(columns, &|node| {
        let configurations = of(node)?;
        let latest = configurations.latest;
        let sets =
            [latest.old_voters, latest.voters].into_iter().filter(|voters| !voters.is_empty());
        let needed = |voters: NodeSet| {
            let count = voters.len();
            let needed = majority(count);
            tr!(run, "{needed} of {count}")
        };
        let voters: Vec<_> = sets.clone().map(|voters| voters.to_string()).collect();
        let look = if latest.all_voters().contains(node) { Look::Plain } else { Look::Quiet };
        Some(vec![Tile::new(look, voters.join(" + ")), Tile::new(look, names(sets.map(needed)))])
    });
    let title = tr!(run, "Each server's configuration").to_owned();
    Some(Panel::new("configurations", title, table))
}

fn leases(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<Raft>();
    let settings = Settings::of(cluster.parameters);
    if settings.reads != ReadMode::Lease {
        return None;
    }
    Some(run.leases(settings.lease, &|node| {
        let server = cluster.volatile(node)?;
        let held = server.held_lease(cluster.parameters_of(node), cluster.bugs_of(node));
        let held = held.map(|lease| lease.valid_interval);
        Some(LeaseState { held, granted_until: server.granted_lease_expiry })
    }))
}

fn reads(run: &DiagramSource<'_>) -> Option<Panel> {
    run.reads(&|fired| match fired {
        fired if fired.is(&rules::READS_LOCALLY) => Some(tr!(run, "none").to_owned()),
        fired if fired.is(&rules::READS_BY_LEASE) => Some(tr!(run, "lease").to_owned()),
        fired if fired.is(&rules::READS_AT_INDEX) => Some(tr!(run, "read index").to_owned()),
        fired => fired.is(&rules::IS_CONFIRMED).then(|| tr!(run, "confirmed").to_owned()),
    })
}
