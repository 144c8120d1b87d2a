//! Unit tests that drive a single member.

use quorate_core::NodeId;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_protocol_harness::{A, B, C, D, E, NodeHarness};

use super::{Body, Incarnation, MemberStatus, Message, State, Swim, Timer, Update};

/// Starts node A with B, C and D in its membership list.
fn member(options: &str) -> NodeHarness<Swim> {
    NodeHarness::boot(A, &format!("n4 Pseeds-0 {options}"))
}

fn message(body: Body) -> Message {
    Message { incarnation: Incarnation::default(), updates: Vec::new(), body }
}

fn gossip_about(member: NodeId, state: State, number: u32) -> Message {
    let status = MemberStatus { state, incarnation: Incarnation { identity: 0, number } };
    Message { updates: vec![Update { member, status, source: D }], ..message(Body::Gossip) }
}

const PING: Body = Body::Ping { sequence: 1, origin: None };

/// Returns the members whose updates are piggybacked on an ack to B.
fn piggybacked_members(member: &mut NodeHarness<Swim>) -> Vec<NodeId> {
    member.deliver(B, message(PING)).sent[0].1.updates.iter().map(|update| update.member).collect()
}

#[test]
fn departed_member_is_silent_until_it_rejoins() {
    for (options, identity) in [("Pdead-refutable", 0), ("Pdead-final", 1)] {
        let mut member = member(options);
        assert_eq!(member.admin_command("leave", None).deliver(B, message(PING)).receivers(), []);
        assert_eq!(member.admin_command("join", None).deliver(B, message(PING)).receivers(), [B]);
        assert_eq!(member.state().incarnation(), Incarnation { identity, number: 1 });
    }
}

#[test]
fn sole_seed_initiates_no_exchange() {
    let mut seed = NodeHarness::<Swim>::boot(A, "n4 Pseeds-1");
    assert_eq!(seed.receivers(), []);
    assert_eq!(seed.fire(Timer::PushPull).receivers(), []);
}

#[test]
fn gossip_stops_when_queue_is_empty() {
    let mut member = member("Pgossip-40 Prepeats-3");
    assert_eq!(
        member.deliver(D, gossip_about(C, State::Alive, 1)).fire(Timer::Gossip).sent.len(),
        3
    );
    assert_eq!(member.fire(Timer::Gossip).deadline(Timer::Gossip), None);
}

#[test]
fn update_is_transmitted_configured_number_of_times() {
    let mut member = member("Prepeats-2");
    assert_eq!(piggybacked_members(member.deliver(D, gossip_about(C, State::Alive, 1))), [C]);
    assert_eq!(piggybacked_members(member.deliver(D, gossip_about(D, State::Alive, 1))), [D, C]);
    assert_eq!(piggybacked_members(&mut member), [D]);
    assert_eq!(piggybacked_members(&mut member), []);
}

#[test]
fn buddy_system_always_notifies_suspect() {
    for (lifeguard, expected) in [(1, vec![B]), (0, vec![])] {
        let mut member = member(&format!("Prepeats-1 Plifeguard-{lifeguard}"));
        assert_eq!(piggybacked_members(member.deliver(D, gossip_about(B, State::Suspect, 0))), [B]);
        assert_eq!(piggybacked_members(&mut member), expected);
    }
}

#[test]
fn update_for_node_outside_cluster_is_ignored() {
    assert!(member("").deliver(D, gossip_about(E, State::Alive, 1)).effects.is_empty());
}

#[test]
fn failed_probe_degrades_health_without_matching_nack() {
    for (helpers, sequence, health) in [(1, 1, 0), (1, 0, 1), (0, 0, 1)] {
        let mut member = member(&format!("Phelpers-{helpers}"));
        member
            .fire(Timer::Period)
            .fire(Timer::AckTimeout)
            .deliver(D, message(Body::Nack { sequence }));
        assert_eq!(
            member.fire(Timer::Period).state().health_multiplier,
            health,
            "{helpers} {sequence}"
        );
    }
}

#[test]
fn health_degrades_only_with_lifeguard() {
    for (lifeguard, health) in [(0, 0), (1, 1)] {
        let mut member = member(&format!("Phelpers-0 Plifeguard-{lifeguard}"));
        member.fire(Timer::Period).fire(Timer::AckTimeout).fire(Timer::Period);
        assert_eq!(member.state().health_multiplier, health);
    }
}

#[test]
fn fixed_ticker_extends_only_unanswered_probes() {
    for is_answered in [false, true] {
        let mut member = member("Phelpers-0 Pticker-1");
        member.fire(Timer::Period).fire(Timer::AckTimeout).fire(Timer::Period);
        assert_eq!((member.state().health_multiplier, member.state().probe_count), (1, 2));
        assert_eq!(member.deadline(Timer::AckTimeout), Some(member.clock + 60 * MILLISECOND));
        assert_eq!(member.deadline(Timer::Period), Some(member.clock + 200 * MILLISECOND));
        if is_answered {
            member.deliver(D, message(Body::Ack { sequence: 2, origin: None }));
        } else {
            assert_eq!(member.fire(Timer::AckTimeout).fire(Timer::Period).state().probe_count, 2);
        }
        assert_eq!(member.fire(Timer::Period).state().probe_count, 3);
    }
}

#[test]
fn helper_sends_no_nack_after_ack() {
    let mut helper = member("");
    helper.deliver(B, message(Body::PingRequest { sequence: 1, target: C }));
    assert!(helper.deadline(Timer::Nack(B)).is_some());
    helper.deliver(C, message(Body::Ack { sequence: 1, origin: Some(B) }));
    assert_eq!(helper.deadline(Timer::Nack(B)), None);
}

#[test]
fn suspicion_lasts_at_least_one_period_after_pause() {
    let mut member = member("Psuspicion-0");
    member.deliver(D, gossip_about(C, State::Suspect, 0)).clock = SECOND;
    member.fire(Timer::Suspicion(C));
    assert_eq!(member.deadline(Timer::Suspicion(C)), Some(SECOND + 200 * MILLISECOND));
    assert_eq!(
        member.deliver(D, gossip_about(C, State::Alive, 1)).deadline(Timer::Suspicion(C)),
        None
    );
}
