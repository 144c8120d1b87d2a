//! Compares the simulator's view of a partition, which treats nodes with the same links as one,
//! with definitions that look at every pair of nodes.

use quorate_core::{FaultState, NodeId};
use quorate_scenario::decode;
use quorate_simulator::{Group, RandomStream, Record, StreamId, Timestamp, World, components};

fn play(script: &str) -> World {
    let mut run = decode(script, quorate_catalog::PROTOCOLS).expect(script).scenario.start();
    run.run_until(Timestamp::at(5_000), u64::MAX, &mut Record::default());
    run.world().clone()
}

/// Crashes one node, and then cuts, blocks or heals the links between random groups.
fn random_partitions(seed: u64, count: u16) -> String {
    let mut draws = RandomStream::new(seed, StreamId::Faults);
    let mut script = format!("rumor n{count} c0\n1 crash {}", draws.node(count));
    for _ in 0..draws.between(1, 3) {
        let mut nodes = Vec::from_iter((0..count).map(NodeId::new));
        draws.shuffle(&mut nodes);
        // A node that is in neither group keeps its links to both.
        let left_out = draws.index(2);
        nodes.truncate(nodes.len() - left_out);
        let (left, right) = nodes.split_at(1 + draws.index(nodes.len() - 1));
        let [left, right] = [left, right].map(|side| Group::new(side.iter().copied()));
        let verb = ["cut", "cut", "block", "heal"][draws.index(4)];
        script += &format!("\n2 {verb} {left}-{right}");
    }
    script
}

#[test]
fn sides_match_their_definitions_for_any_seed() {
    for seed in quorate_test_tiers::seeds(200, 2_000) {
        // Cuts between large groups are stored in another way.
        let count: u16 = if seed % 10 == 0 { 150 } else { 6 };
        let script = random_partitions(seed, count);
        let world = play(&script);

        let running = world.running_nodes();
        let is_cut =
            |from, to| !running.contains(&from) || !running.contains(&to) || world.is_cut(from, to);
        let mut sides = components(count.into(), &is_cut);
        // The crashed node has no links, so it is a component of its own.
        sides.retain(|side| running.contains(&side[0]));
        assert_eq!(world.running_sides(), sides, "{script}");

        let is_clique = |side: &Vec<NodeId>| {
            side.iter().all(|node| world.neighbors(*node, side).len() == side.len())
        };
        let faults: &dyn FaultState = &world;
        assert_eq!(faults.is_cleanly_partitioned(), sides.iter().all(is_clique), "{script}");
    }
}

#[test]
fn a_clean_partition_has_one_representative_for_each_side() {
    for nodes in [500, 10_000] {
        let world = play(&format!("rumor n{nodes} c1 w0~1 isolate A"));
        let mut representatives = world.representatives(&world.running_nodes());
        representatives.dedup();
        assert_eq!(representatives, [0, 1].map(NodeId::new));
    }
}
