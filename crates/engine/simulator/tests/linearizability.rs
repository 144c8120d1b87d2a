//! Tests the check of the client history.

use std::convert::Infallible;

use quorate_core::time::SECOND;
use quorate_core::{
    AnyProtocol, Cluster, Command, Cx, HoldingVisitor, Inspect, Key, KeyValue, Linearizable, Meta,
    NodeId, NodeView, Operation, Outcome, Parameters, Property, Protocol, StableHash, Summary,
    entry, text,
};
use quorate_simulator::{Action, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp};

use crate::common::{self, running_summary};

static META: Meta = Meta { id: "unreplicated", ..common::META };
const PROMISES: [Linearizable; 3] =
    [Linearizable::Nothing, Linearizable::Writes, Linearizable::All];

/// Each node has a store of its own, so only the operations at one node are linearizable.
#[derive(Clone, StableHash, Default)]
struct Unreplicated<const PROMISE: usize>(KeyValue);

impl<const PROMISE: usize> Protocol for Unreplicated<PROMISE> {
    type Message = Infallible;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = ();

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = &[];

    fn boot(_: &mut Cx<'_, Self>) -> Self {
        Self::default()
    }

    fn on_message(&mut self, _: NodeId, message: &Infallible, _: &mut Cx<'_, Self>) {
        match *message {}
    }

    fn on_timer(&mut self, timer: Infallible, _: &mut Cx<'_, Self>) {
        match timer {}
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        cx.reply(command.id, Outcome::Done(self.0.apply(&command.operation)));
    }

    fn linearizable(_: &Parameters) -> Linearizable {
        PROMISES[PROMISE]
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl<const PROMISE: usize> Inspect<()> for Unreplicated<PROMISE> {
    fn summary(&self, (): &()) -> Summary {
        running_summary()
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(&())
    }

    fn inspect_disk((): &()) -> NodeView {
        NodeView::new(running_summary(), text!("nothing"))
    }
}

const GET: Operation = Operation::Get { key: Key::X };
const ADD: Operation = Operation::Add { key: Key::X, value: 1 };

/// Sends one concurrent write to A from each client, and later sends `last` to `node`.
fn play(protocol: &'static dyn AnyProtocol, clients: u16, node: u16, last: Operation) -> Run {
    let request = |tick, client, node, operation| {
        let (client, to) = (NodeId::client(client), Some(NodeId::new(node)));
        ScheduledAction {
            at: Timestamp::at(tick),
            action: Action::Request { client, to, operation },
        }
    };
    let write = |client| {
        request(1, client, 0, Operation::Set { key: Key::X, value: 10 + i64::from(client) })
    };
    let actions: Vec<_> = (0..clients).map(write).chain([request(SECOND, 0, node, last)]).collect();
    let mut run = Run::new(&Setup { clients, workload: 0, ..Setup::new(protocol, 7) }, &actions);
    assert!(run.run_until(Timestamp::at(2 * SECOND), 1_000, &mut Record::default()));
    run
}

fn is_violated(run: &Run) -> bool {
    let mut verdicts = run.world().verdicts().iter();
    verdicts.any(|it| it.property.id == "Linearizability" && it.status == PropertyStatus::Violated)
}

#[test]
fn only_a_broken_promise_fails_a_run() {
    let protocols =
        [entry::<Unreplicated<0>>(), entry::<Unreplicated<1>>(), entry::<Unreplicated<2>>()];
    for (protocol, promise) in protocols.into_iter().zip(PROMISES) {
        assert!(play(protocol, 2, 0, ADD).world().passes(), "{promise:?}");
        let lost_write = play(protocol, 2, 1, ADD);
        assert_eq!(is_violated(&lost_write), promise >= Linearizable::Writes, "{promise:?}");
        assert_eq!(lost_write.world().passes(), !is_violated(&lost_write));
        let stale_read = play(protocol, 2, 1, GET);
        assert_eq!(is_violated(&stale_read), promise == Linearizable::All, "{promise:?}");
    }
}

#[test]
fn history_with_many_concurrent_writes_is_checked_at_the_end() {
    for (node, expected) in [(0, false), (1, true)] {
        let mut run = play(entry::<Unreplicated<2>>(), 10, node, GET);
        assert!(!is_violated(&run), "the online check should have been abandoned");
        assert!(run.finish(run.world().timestamp()));
        assert_eq!(is_violated(&run), expected);
    }
}
