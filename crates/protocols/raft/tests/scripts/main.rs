//! Simulator tests for Raft. They check that the examples behave as described and that all
//! properties hold under random faults.

mod cluster;
mod connectivity;
mod faults;
mod interactions;
mod membership;
mod mit_6_5840;
mod progress;
mod reads;
mod transfers;

use quorate_core::{NodeId, Value, entry};
use quorate_protocol_harness::{
    ProtocolHarness, Settings, play, play_and_record, random_scenario, view,
};
use quorate_raft::Raft;
use quorate_simulator::{FaultIntensity, Packet, PropertyStatus, Run};
use quorate_test_tiers::{by_tier, seeds};

quorate_conformance::conformance! {
    raft: quorate_raft::Raft,
}

quorate_conformance::transcripts! {
    quorate_raft::Raft: single, election, split_vote, replication, re_election, partition,
    log_repair, figure_8, r1, snapshot, transfer, deposed_read, joint_consensus, pre_vote,
    vote_survives_restart,
}

const RAFT: ProtocolHarness = ProtocolHarness(entry::<Raft>());

fn role(run: &Run, node: NodeId) -> &'static str {
    view(run, node).role.id
}

fn terms(run: &Run, node: NodeId) -> Vec<u64> {
    view(run, node).cell_rows[0].cells.iter().map(|cell| cell.epoch).collect()
}

#[test]
fn figure_7_makes_all_logs_equal() {
    let run = RAFT.run_example("figure-7");
    for index in 0..7 {
        let terms = terms(&run, NodeId::new(index));
        assert_eq!(terms, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8], "{index}");
    }
}

#[test]
fn append_entries_shows_the_terms_of_its_entries() {
    let script = "raft n3 c0 d10 k1~0 init A 1-2-3~0 init C 1-1~10 fire A election~120 end";
    let (_, record) = play_and_record(&RAFT.scenario(script));
    let sent = record.events.iter().flat_map(|event| &event.sent);
    let mut fields = sent.flat_map(|sent| match &sent.packet {
        Packet::Message(message) => message.view().fields,
        _ => Vec::new(),
    });
    let terms = Value::List([2, 3, 4].map(Value::Epoch).to_vec());
    assert!(fields.any(|field| field.value == terms));
}

/// The settings that the randomized tests vary.
const SETTINGS: Settings<'_> = &[
    ("batch", &[1, 2, 64]),
    ("pipeline", &[1, 8]),
    ("backoff", &[0, 1, 2]),
    ("noop", &[1, 1, 0]),
    ("prevote", &[0, 1]),
    ("checkquorum", &[0, 1]),
];

#[test]
fn random_faults_violate_no_property_for_any_seed() {
    RAFT.assert_no_violations_under_faults(seeds(12, 200), 2..8, SETTINGS);
}

#[test]
fn random_faults_violate_no_property_with_etcd_rules_for_any_seed() {
    let settings: Settings<'_> = &[
        ("checkquorum", &[1]),
        ("sticky", &[1]),
        ("fixedcheck", &[1, 0]),
        ("reads", &[1, 2]),
        ("prevote", &[0, 1]),
    ];
    RAFT.assert_no_violations_under_faults(seeds(6, 48), 2..8, settings);
}

#[test]
fn all_properties_hold_without_faults() {
    for seed in 0..by_tier(6, 100) {
        let run = play(&random_scenario(
            &RAFT.setup_for_seed(seed, &(2..8), SETTINGS),
            FaultIntensity::None,
        ));
        for verdict in run.world().verdicts() {
            assert_eq!(
                verdict.status,
                PropertyStatus::Holds,
                "seed {seed}: {}",
                verdict.property.id
            );
        }
    }
}

/// If the heartbeats were sent as separate messages, each would have a different random delay.
#[test]
fn heartbeats_reach_all_followers_at_once_on_a_broadcast_transport() {
    let scenario = RAFT.scenario("raft n5 c0 x1 d5-15 tbroadcast\n2000 end");
    let (_, record) = play_and_record(&scenario);
    let steady_state = record.events.iter().filter(|event| event.timestamp.tick > 1_000_000);
    let heartbeats: Vec<_> = steady_state.filter(|event| event.sent.len() == 4).collect();
    assert!(heartbeats.len() > 10);
    for event in heartbeats {
        assert!(event.sent.iter().all(|sent| sent.arrives_at == event.sent[0].arrives_at));
    }
}
