//! Checks that a run which shows no violation and no anomaly has a linearizable history.

use quorate_core::{Language, NodeId, Service};
use quorate_history_checker::{Bounds, ClientHistory, ServiceModel, Verdict, check};
use quorate_player::{ClusterOutcome, OutcomeKind};
use quorate_scenario::{decode, find_protocol};
use quorate_simulator::{Group, NoVerdict, RandomStream, Record, Setup, StreamId, World};
use quorate_test_tiers::seeds;

/// Requests of every kind before, during and after one or two partitions.
fn free_play(setup: &Setup) -> String {
    let mut draws = RandomStream::new(setup.seed, StreamId::Faults);
    let id = setup.protocol.meta().id;
    let mut script = format!("{id} c2 w0 x{}\n2s X L S5", setup.seed);
    let mut ms = 3_000;
    for _ in 0..draws.between(1, 2) {
        let mut nodes = Vec::from_iter((0..setup.nodes).map(NodeId::new));
        draws.shuffle(&mut nodes);
        let sides = nodes.split_at(1 + draws.index(nodes.len() - 1));
        let [left, right] = [sides.0, sides.1].map(|side| Group::new(side.iter().copied()));
        script += &format!("\n{ms} cut {left}-{right}");
        for _ in 0..draws.between(1, 4) {
            ms += draws.between(100, 1_500);
            let (client, side) = if draws.chance(50) { ("X", sides.0) } else { ("Y", sides.1) };
            let node = side[draws.index(side.len())];
            let operation = ["S5", "S6", "A1", "A1", "C5_6", "C5_7", "G"][draws.index(7)];
            script += &format!("\n{ms} ask {client} {node} {operation}");
        }
        ms += 1_000;
        script += &format!("\n{ms} heal");
        ms += 2_000;
    }
    // A last write makes the replicas agree, so that only the history shows what was lost.
    script += &format!("\n{ms} Y L {}", ["G", "S9", "S9"][draws.index(3)]);
    format!("{script}\n{} end", ms + 3_000)
}

/// The verdict on every response, whatever the simulator makes of the protocol's declaration.
fn verdict(world: &World) -> Verdict {
    let operations = world.clients().iter().flat_map(|client| client.operations().iter());
    let history = ClientHistory::from_clients(operations.map(|operation| {
        (operation.command.id.client, operation.command, operation.invoked, operation.response())
    }));
    check(ServiceModel(world.setup().protocol.meta().service), &history, Bounds::default()).verdict
}

/// True if the outcome or the Check tab shows a green check.
fn is_green(world: &World) -> bool {
    let is_settled = ClusterOutcome::new(world, Language::English).kind == OutcomeKind::Settled;
    is_settled || (world.passes() && world.anomalies().is_empty())
}

/// A script that does not declare itself a linearizable store is exempt. With `--nocapture`, prints
/// how often each protocol is green, and how often it needs that exemption.
#[test]
fn a_green_run_is_linearizable_for_any_seed() {
    quorate_catalog::install();
    for entry in quorate_catalog::entries() {
        let protocol = find_protocol(entry.id, &[]).expect(entry.id);
        let setup = Setup::new(protocol, 0);
        let can_respond = protocol.meta().service != Service::FireAndForget
            || protocol.responds_only_to_probes(&setup.parameters);
        if !can_respond || setup.nodes < 2 {
            continue;
        }

        let (mut runs, mut green, mut exempt) = (0, 0, 0);
        for seed in seeds(8, 100) {
            let script = free_play(&Setup { seed, ..setup });
            let scenario = decode(&script, &[]).expect(&script).scenario;
            let mut run = scenario.start();
            run.run_until(scenario.end.expect("an end"), u64::MAX, &mut Record::default());
            let world = run.world();
            runs += 1;
            if !is_green(world) {
                continue;
            }
            green += 1;
            if verdict(world) != Verdict::Yes {
                assert_eq!(world.history_exemption(), Some(NoVerdict::UndeclaredStore), "{script}");
                exempt += 1;
            }
        }
        println!("{}: {green} of {runs} green, {exempt} of them not linearizable", entry.id);
    }
}
