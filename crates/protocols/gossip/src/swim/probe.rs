//! The failure detector: direct and indirect probes (SWIM §3.1).

use quorate_core::{Cx, NodeId, NodeSet, StableHash, Tick};

use super::node::Timer;
use super::presentation::rules;
use super::settings::{MAX_HEALTH_MULTIPLIER, Settings};
use super::{Body, State, Swim, bugs};

/// An unacknowledged probe.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Probe {
    /// The member being probed.
    pub target: NodeId,
    /// The probe's sequence number.
    pub sequence: u32,
    /// The number of helpers, or `None` until the direct ping times out. A helper is a member that
    /// probes the target on this member's behalf.
    pub helpers: Option<u8>,
    /// The number of nacks received.
    pub nacks: u8,
    /// The number of periods after the current one for which the member waits for an ack.
    pub extra_periods: u64,
}

/// A helper's state for an indirect probe.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct IndirectProbe {
    /// The member being probed.
    pub target: NodeId,
    /// The requester's sequence number.
    pub sequence: u32,
}

impl Swim {
    /// Finishes the previous probe and starts the next, unless the previous probe has time left.
    pub(super) fn begin_period(&mut self, cx: &mut Cx<'_, Self>) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.extra_periods > 0) {
            probe.extra_periods -= 1;
        } else {
            self.finish_probe(cx);
            self.start_probe(cx);
        }
        let probe_interval = self.probe_interval(Settings::of(cx));
        cx.set_timer(Timer::Period, probe_interval..=probe_interval);
    }

    /// Pings the next member, or contacts a seed if there is no member to ping.
    fn start_probe(&mut self, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let Some(target) = self.probe_order.next(&self.members, cx) else { return self.join(cx) };
        self.probe_count = self.probe_count.wrapping_add(1);
        let sequence = self.probe_count;
        let extra_periods =
            if settings.fixed_ticker { self.timeout_scale(settings) - 1 } else { 0 };
        self.probe = Some(Probe { target, sequence, helpers: None, nacks: 0, extra_periods });
        cx.rule(&rules::PINGS, [cx.me.into(), target.into()]);
        self.send(target, Body::Ping { sequence, origin: None }, cx);
        let timeout = settings.ack_timeout * self.period_scale(settings);
        cx.set_timer(Timer::AckTimeout, timeout..=timeout);
    }

    /// Suspects the target of an unacknowledged probe. Does nothing if the period ended before the
    /// indirect probes started, because such a probe is inconclusive.
    fn finish_probe(&mut self, cx: &mut Cx<'_, Self>) {
        let Some(Probe { target, helpers: Some(helpers), nacks, .. }) = self.probe.take() else {
            return;
        };
        self.failed_probes = self.failed_probes.wrapping_add(1);
        cx.rule(&rules::IS_NOT_ANSWERED, [cx.me.into(), target.into()]);
        // If the helpers' nacks did not arrive either, the fault may lie with this member.
        let missing_nacks = if helpers == 0 { 1 } else { helpers.saturating_sub(nacks) };
        self.degrade_health(missing_nacks, cx);
        self.suspect(target, cx);
    }

    /// Starts indirect probes after the direct ping has timed out.
    pub(super) fn send_ping_requests(&mut self, cx: &mut Cx<'_, Self>) {
        let Some(Probe { target, sequence, helpers: None, .. }) = self.probe else { return };
        let mut count = Settings::of(cx).helpers;
        if cx.bug(bugs::UNBOUNDED_INDIRECT_PROBES) {
            count = cx.nodes;
        }
        if cx.bug(bugs::NO_INDIRECT_PROBES) {
            count = 0;
        }
        let helpers = self.probe_order.sample(count, |member| self.can_help(member, target), cx);
        let helper_set: NodeSet = helpers.iter().copied().collect();
        if !helpers.is_empty() {
            cx.rule(&rules::ASKS_HELPERS, [cx.me.into(), helper_set.into(), target.into()]);
        }
        if let Some(probe) = &mut self.probe {
            probe.helpers = Some(helpers.len() as u8);
        }
        for helper in helpers {
            self.send(helper, Body::PingRequest { sequence, target }, cx);
        }
    }

    /// Returns true if `member` is eligible to probe `target` on this member's behalf.
    pub(super) fn can_help(&self, member: NodeId, target: NodeId) -> bool {
        let state = self.members.get(member).map(|status| status.state);
        member != target && member != self.me && state == Some(State::Alive)
    }

    /// Completes the probe on a direct or relayed ack.
    pub(super) fn on_ack(&mut self, from: NodeId, sequence: u32, cx: &mut Cx<'_, Self>) {
        let Some(probe) = self.probe.filter(|probe| probe.sequence == sequence) else { return };
        if from == probe.target {
            cx.rule(&rules::IS_ANSWERED, [from.into(), cx.me.into()]);
        } else {
            cx.rule(&rules::IS_REACHED, [probe.target.into(), cx.me.into(), from.into()]);
        }
        self.probe = None;
        self.health_multiplier = self.health_multiplier.saturating_sub(1);
        cx.cancel_timer(Timer::AckTimeout);
    }

    /// Counts a nack, which shows that this member can still receive messages.
    pub(super) fn on_nack(&mut self, sequence: u32) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.sequence == sequence) {
            probe.nacks = probe.nacks.saturating_add(1);
        }
    }

    // ---- Helper role

    /// Pings the target on behalf of a requester.
    pub(super) fn on_ping_request(
        &mut self,
        requester: NodeId,
        sequence: u32,
        target: NodeId,
        cx: &mut Cx<'_, Self>,
    ) {
        let settings = Settings::of(cx);
        cx.rule(&rules::HELPS, [cx.me.into(), target.into(), requester.into()]);
        self.send(target, Body::Ping { sequence, origin: Some(requester) }, cx);
        if settings.lifeguard {
            self.indirect_probes.insert(requester, IndirectProbe { target, sequence });
            cx.set_timer(Timer::Nack(requester), settings.ack_timeout..=settings.ack_timeout);
        }
    }

    /// Relays the target's ack to the requester.
    pub(super) fn relay_ack(
        &mut self,
        requester: NodeId,
        sequence: u32,
        target: NodeId,
        cx: &mut Cx<'_, Self>,
    ) {
        cx.rule(&rules::HANDS_ON, [cx.me.into(), requester.into(), target.into()]);
        self.send(requester, Body::Ack { sequence, origin: None }, cx);
        if self.indirect_probes.get(&requester) == Some(&IndirectProbe { target, sequence }) {
            self.indirect_probes.remove(&requester);
            cx.cancel_timer(Timer::Nack(requester));
        }
    }

    /// Sends a nack to the requester after the helper's ping has timed out.
    pub(super) fn send_nack(&mut self, requester: NodeId, cx: &mut Cx<'_, Self>) {
        if let Some(IndirectProbe { sequence, .. }) = self.indirect_probes.remove(&requester) {
            self.send(requester, Body::Nack { sequence }, cx);
        }
    }

    // ---- Local health (Lifeguard, LHA-Probe)

    /// Returns the multiplier for the duration of an unanswered probe, based on local health.
    pub(super) fn timeout_scale(&self, settings: Settings) -> u64 {
        if settings.lifeguard { u64::from(self.health_multiplier) + 1 } else { 1 }
    }

    /// Returns the multiplier for the period and the direct ack timeout.
    fn period_scale(&self, settings: Settings) -> u64 {
        if settings.fixed_ticker { 1 } else { self.timeout_scale(settings) }
    }

    /// Increases the local health multiplier.
    pub(super) fn degrade_health(&mut self, amount: u8, cx: &mut Cx<'_, Self>) {
        let previous = self.health_multiplier;
        if Settings::of(cx).lifeguard {
            self.health_multiplier = previous.saturating_add(amount).min(MAX_HEALTH_MULTIPLIER);
        }
        if self.health_multiplier > previous {
            cx.rule(
                &rules::DOUBTS_ITSELF,
                [cx.me.into(), u32::from(self.health_multiplier).into()],
            );
        }
    }

    /// Returns true if this member has just resumed from a pause. In that case, it discards the
    /// current probe and restarts all suspicion timeouts, because it could not receive messages
    /// during the pause.
    pub(super) fn detect_pause(&mut self, cx: &mut Cx<'_, Self>) -> bool {
        let mut probe_interval = self.probe_interval(Settings::of(cx));
        if cx.bug(bugs::IGNORES_PAUSE) {
            probe_interval = Tick::MAX;
        }
        let Some(paused_for) = self.pause_detector.record_step(cx.pause_clock(), probe_interval)
        else {
            return false;
        };
        cx.rule(&rules::STOOD_STILL, [cx.me.into(), quorate_core::Argument::Duration(paused_for)]);
        self.probe = None;
        self.restart_suspicions(cx);
        true
    }

    /// Returns the current probe interval. Unless it is paused, this member handles at least one
    /// event per interval.
    pub(super) fn probe_interval(&self, settings: Settings) -> Tick {
        settings.period * self.period_scale(settings)
    }
}
