//! Tests partitions over the `tcp` transport, with the protocols and tools that use it.

use quorate_catalog::{PROTOCOLS, examples};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Tick, Transport};
use quorate_diagram::{ClusterDiagram, ClusterOptions, Frame};
use quorate_model_checker::{Exploration, Limits, StateSpace, Status};
use quorate_protocol_harness::{A, C, play, play_and_record, violations};
use quorate_random_testing::Search;
use quorate_scenario::{Scenario, decode};
use quorate_simulator::{Action, FaultIntensity};

fn scenario(text: &str) -> Scenario {
    decode(text, PROTOCOLS).unwrap_or_else(|error| panic!("{text}: {error:?}")).scenario
}

/// Returns the times at which a ZAB leader was established after the first second.
fn failovers(text: &str) -> Vec<Tick> {
    let (_, record) = play_and_record(&scenario(text));
    let events = record.events.iter().filter(|it| it.rules.iter().any(|it| it.rule.id == "LEADS"));
    events.map(|event| event.timestamp.tick).filter(|tick| *tick > SECOND).collect()
}

#[test]
fn brief_partition_causes_an_election_only_over_a_stream() {
    let actions = "1000 cut C-AB ~ 1001 heal ~ 3000 end";
    assert_eq!(failovers(&format!("zab n3 ~ {actions}")).len(), 1);
    assert_eq!(failovers(&format!("zab n3 transport=tcp ~ {actions}")).len(), 0);
}

#[test]
fn partitioned_leader_is_replaced_after_the_sync_timeout() {
    let times = failovers("zab n3 ttcp synclimit=20 ~ 1000 cut C-AB ~ 5000 end");
    let expected = 3 * SECOND..3_400 * MILLISECOND;
    assert!(matches!(times[..], [time] if expected.contains(&time)), "{times:?}");
}

#[test]
fn no_lesson_partitions_the_stream_transport() {
    quorate_catalog::install();
    // This lesson's subject is a connection that breaks while both ends keep running.
    for example in examples().filter(|it| it.name() != "primary-backup/basics") {
        let (first, second) = scenario(example.script()).split_runs();
        for run in [first].into_iter().chain(second) {
            let mut actions = run.actions.iter().map(|it| &it.action);
            let has_cut = actions.any(|it| matches!(it, Action::Cut { .. } | Action::Partition(_)));
            let is_stream = run.setup.network.transport == Transport::Stream;
            assert!(!(has_cut && is_stream), "{}", example.name());
        }
    }
}

#[test]
fn search_uses_both_stream_transports_unless_tcp_is_selected() {
    for (header, uses_stream) in [("zab n3", true), ("zab n3 ttcp", false)] {
        let search = Search::new(&scenario(header).setup, FaultIntensity::Light, 0..12);
        let results = search.generation().filter_map(|seed| search.run_seed(seed, &|| false));
        let transports: Vec<_> = results.map(|it| it.trial.setup.network.transport).collect();
        assert!(transports.contains(&Transport::Tcp));
        assert_eq!(transports.contains(&Transport::Stream), uses_stream);
    }
}

#[test]
fn model_checker_counterexample_across_a_partition_replays() {
    for cut in ["cut AB-C", "block AB-C"] {
        let header = "zab n3 c2 w0 d10 k0 ttcp tick=1000 reads=sync bug=z20";
        let actions = "400 fire A timeout ~ 400 fire B timeout ~ 800 X A S2 ~ 900 end";
        let start = scenario(&format!("{header} ~ 390 {cut} ~ {actions}"));
        assert_eq!(violations(&play(&start)), [""; 0]);
        let space = StateSpace::at_time(&start.setup, &start.actions, start.end.unwrap());
        let limits = Limits { states: 5_000, ..Limits::default() };
        let mut exploration = Exploration::new(space.expect("TCP is supported"), limits);
        while exploration.advance(1_000) == Status::Running {}
        let found = exploration.first_violation().expect("C should serve a stale read");
        let replay = found.replay.as_ref().expect("the counterexample should have a replay");
        let replay = Scenario { actions: replay.actions.clone(), end: Some(replay.end), ..start };
        assert!(violations(&play(&replay)).contains(&found.property));
    }
}

#[test]
fn held_messages_are_drawn_as_a_short_stationary_queue() {
    let run = play(&scenario("zab n3 c0 ttcp synclimit=100 ~ 1000 cut C-AB ~ 3000 end"));
    assert!(run.world().in_flight().filter(|it| it.is_held).count() > 50);
    let diagram = ClusterDiagram::new(run.world(), &ClusterOptions::default());
    assert_eq!(diagram.messages.iter().filter(|it| (it.id.from, it.id.to) == (C, A)).count(), 3);
    assert!(diagram.messages.iter().all(|it| it.name.ends_with("held by a partition")));
    let [now, later] = [3 * SECOND, 4 * SECOND].map(|time| {
        let mut frame = Frame::default();
        diagram.frame(time, &mut frame);
        frame.messages
    });
    assert_eq!(now, later);
    assert!(now.iter().all(|position| position.opacity > 0.0));
}

#[test]
fn compared_runs_use_the_same_stream_transport() {
    let bully = scenario("bully").setup.protocol;
    for (first, expected) in
        [("zab", Transport::Stream), ("zab ttcp", Transport::Tcp), ("raft", Transport::Tcp)]
    {
        let second = scenario(first).compared_with(bully).further_runs.remove(0);
        assert_eq!(second.setup.network.transport, expected, "{first}");
    }
}
