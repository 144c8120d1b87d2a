//! Differential test: Quorate and `stateright` must report the same state count and search depth
//! for each protocol.

use quorate_bench::actors::{Fingerprinted, ProtocolActor, count_reachable};
use quorate_bench::protocol;
use quorate_core::{Command, Key, NodeId, Operation, Parameters, RequestId};
use quorate_model_checker::{Content, Exploration, Limits, Message, Network, StateSpace, Status};
use stateright::actor::{ActorModel, Envelope, Id, LossyNetwork, Network as BaselineNetwork};

const NODES: usize = 3;

/// The faults and bounds used by both model checkers.
#[derive(Clone, Copy, Debug)]
struct Case {
    protocol: &'static str,
    requests: u32,
    lossy: bool,
    ordered: bool,
    max_down: u16,
    depth: u32,
}

fn command(sequence: u32) -> Command {
    let id = RequestId { client: NodeId::client(0), sequence };
    Command { id, operation: Operation::Set { key: Key::X, value: i64::from(sequence) } }
}

fn baseline_counts(case: Case) -> (u64, u32) {
    let protocol = protocol(case.protocol);
    let parameters = Parameters::defaults(protocol.meta());
    let requests = (1..=case.requests).map(|sequence| Envelope {
        // Clients are not actors, so requests use a sender ID that belongs to no node.
        src: Id::from(NODES),
        dst: Id::from(sequence as usize - 1),
        msg: Fingerprinted::request(command(sequence)),
    });
    let network = if case.ordered {
        BaselineNetwork::new_ordered(requests)
    } else {
        BaselineNetwork::new_unordered_nonduplicating(requests)
    };
    let nodes = (0..NODES).map(|_| ProtocolActor { protocol, nodes: NODES, parameters });
    let model = ActorModel::new((), ())
        .actors(nodes)
        .init_network(network)
        .lossy_network(if case.lossy { LossyNetwork::Yes } else { LossyNetwork::No })
        .max_crashes(usize::from(case.max_down));
    count_reachable(&model, case.depth)
}

fn quorate_counts(case: Case) -> (u64, u32) {
    let protocol = protocol(case.protocol);
    let parameters = Parameters::defaults(protocol.meta());
    let network = if case.ordered { Network::Queues } else { Network::Bag };
    let mut space =
        StateSpace::untimed(protocol, NODES as u16, parameters, network).without_properties();
    for sequence in 1..=case.requests {
        let content = Content::Request(command(sequence), quorate_core::Context::default());
        let (from, to) = (NodeId::client(0), NodeId::new(sequence as u16 - 1));
        space = space.with_message(Message { from, to, content });
    }
    let limits = Limits {
        depth: Some(case.depth),
        crashes: if case.max_down > 0 { None } else { Some(0) },
        max_down: Some(case.max_down),
        losses: if case.lossy { None } else { Some(0) },
        // The `stateright` model has no admin commands.
        admin_commands: Some(0),
        ..Limits::default()
    };
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1_000) == Status::Running {}
    let progress = exploration.progress();
    (progress.distinct, progress.depth)
}

#[test]
fn state_counts_match_stateright() {
    let base =
        Case { protocol: "raft", requests: 0, lossy: false, ordered: false, max_down: 0, depth: 7 };
    let cases = [
        base,
        Case { requests: 1, depth: 6, ..base },
        Case { lossy: true, depth: 5, ..base },
        Case { max_down: 1, depth: 5, ..base },
        Case { ordered: true, depth: 6, ..base },
        Case { protocol: "basic-paxos", requests: 1, depth: 8, ..base },
        Case { protocol: "basic-paxos", requests: 2, depth: 7, ..base },
        Case { protocol: "basic-paxos", requests: 2, lossy: true, depth: 5, ..base },
        Case { protocol: "basic-paxos", requests: 1, max_down: 1, depth: 6, ..base },
    ];
    for case in cases {
        let (quorate_counts, baseline_counts) = (quorate_counts(case), baseline_counts(case));
        assert_eq!(quorate_counts, baseline_counts, "{case:?}");
        assert!(quorate_counts.0 > 200, "{case:?}: {quorate_counts:?}");
        println!("{case:?}: {} states, depth {}", quorate_counts.0, quorate_counts.1);
    }
}
