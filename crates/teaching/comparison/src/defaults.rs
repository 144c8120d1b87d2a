//! Supplies what a scenario leaves open, in the same way for every row: the transport, the first
//! leader and the requests.

use quorate_core::text::format_duration;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Language, NodeId, Tick, Transport, tr};
use quorate_simulator::{
    Action, ActionFault, Fault, Group, NetworkChange, Pace, Probe, ScheduledAction, Setup,
    Timestamp,
};

const DEFAULT_PROBE: Probe = Probe::new(Pace::Interval(300 * MILLISECOND));
/// The time for the first election before the default probe, and for the replicas to settle after
/// it.
const QUIET_PERIOD: Tick = 2 * SECOND;
/// The time for which the default probe should have run before a scenario's first action.
const LEAD_TIME: Tick = SECOND;

/// Puts a row on TCP, unless its transport was typed. A stream would tell its protocol about a
/// partition, and datagrams would lose what TCP only delays.
pub(crate) fn use_common_transport(setup: &mut Setup, actions: &[ScheduledAction]) {
    // A script may rely on the transport that it declares.
    if setup.typed.transport || setup.protocol.source().is_some() {
        return;
    }
    let duplicates = setup.network.duplication.numerator > 0
        || actions.iter().any(|scheduled| match scheduled.action {
            Action::SetNetwork(NetworkChange::Duplication(rate)) => rate.numerator > 0,
            ref action => action.fault() == ActionFault::Injects(Fault::Duplication),
        });
    match setup.network.transport {
        Transport::Datagram if duplicates => {}
        Transport::Datagram | Transport::Stream => {
            setup.network.change(NetworkChange::Transport(Transport::Tcp));
        }
        Transport::Tcp | Transport::Broadcast => {}
    }
}

/// Favors the last node that every row has, unless the scenario places the leader.
pub(crate) fn add_leader(actions: &mut Vec<ScheduledAction>, setups: &[Setup]) {
    if actions.iter().any(|scheduled| matches!(scheduled.action, Action::Leader(_))) {
        return;
    }
    let shared = setups.iter().map(|setup| setup.nodes).min().unwrap_or(0);
    let has_larger_row = setups.iter().any(|setup| setup.nodes > shared);
    let nodes = has_larger_row.then(|| Group::new((0..shared).map(NodeId::new)));
    actions.push(ScheduledAction { at: Timestamp::at(0), action: Action::Leader(nodes) });
    ScheduledAction::sort(actions);
}

/// Adds the default probe, unless the scenario has one. `factor` is the largest by which any row's
/// timeouts were multiplied.
pub(crate) fn add_probe(
    actions: &mut Vec<ScheduledAction>,
    end: Tick,
    factor: u32,
    language: Language,
) -> Result<(), String> {
    let is_probe = |scheduled: &ScheduledAction| matches!(scheduled.action, Action::Probe(Some(_)));
    if actions.iter().any(|scheduled| is_probe(scheduled) && scheduled.at.tick < end) {
        return Ok(());
    }
    if end <= 2 * QUIET_PERIOD {
        return Err(tr!(
            language,
            "the scenario is too short to compare; end it after {time}, or add a probe",
            time = format_duration(2 * QUIET_PERIOD)
        ));
    }

    // Longer timeouts make the start-up longer, but the probe must not miss what follows it.
    let mut times = actions.iter().map(|scheduled| scheduled.at.tick);
    let next_action = times.find(|time| *time > QUIET_PERIOD).unwrap_or(end);
    let latest = (next_action - LEAD_TIME).min(end / 2).max(QUIET_PERIOD);
    let start = (QUIET_PERIOD * u64::from(factor)).min(latest);
    for (tick, probe) in [(start, Some(DEFAULT_PROBE)), (end - QUIET_PERIOD, None)] {
        actions.push(ScheduledAction { at: Timestamp::at(tick), action: Action::Probe(probe) });
    }
    ScheduledAction::sort(actions);
    Ok(())
}
