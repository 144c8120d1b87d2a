//! Checks that a protocol tolerates crashes and random faults.

use std::collections::BTreeSet;

use quorate_core::{AnyProtocol, NodeId};
use quorate_protocol_harness::{play, play_checked, random_scenario};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{
    Action, FaultIntensity, Group, Record, Run, ScheduledAction, Setup, Timestamp,
};
use quorate_test_tiers::{sample, seeds};

use crate::common::parse;

pub fn crash_at_any_point_violates_no_property(protocol: &'static dyn AnyProtocol) {
    let setup = Setup::new(protocol, 3);
    let end = Timestamp::at(2_500_000);
    let mut run = Run::new(&setup, &[]);
    let mut record = Record::default();
    let mut timestamps = BTreeSet::new();
    while run.has_work_before(end) && run.step(&mut record) {
        timestamps.insert(run.world().timestamp());
    }
    // A prime stride still crashes every node.
    for (iteration, at) in sample(timestamps.into_iter().take(400).enumerate(), 13) {
        let node = NodeId::new(iteration as u16 % setup.nodes);
        let start = Timestamp::at(at.tick + 60_000);
        let actions = vec![
            ScheduledAction { at, action: Action::Crash(Group::one(node)) },
            ScheduledAction { at: start, action: Action::Start(Group::one(node)) },
        ];
        play_checked(&Scenario { actions, end: Some(end), ..Scenario::new(setup) });
    }
}

pub fn random_faults_pass_and_replay_for_any_seed(protocol: &'static dyn AnyProtocol) {
    for seed in seeds(2, 40) {
        for intensity in [FaultIntensity::Light, FaultIntensity::Heavy] {
            let scenario = random_scenario(&Setup::new(protocol, seed), intensity);
            let digest = play_checked(&scenario).world().digest();
            let link = link(&scenario);
            assert_eq!(play(&parse(protocol, &link)).world().digest(), digest, "{link}");
        }
    }
}

pub fn stream_protocol_tolerates_tcp_faults_for_any_seed(protocol: &'static dyn AnyProtocol) {
    if !protocol.meta().transport.is_stream() {
        return;
    }
    for seed in seeds(8, 100) {
        let setup = Setup::new(protocol, seed).with_tcp_streams();
        play_checked(&random_scenario(&setup, FaultIntensity::Heavy));
    }
}
