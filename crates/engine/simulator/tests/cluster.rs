//! Tests for admin commands, membership changes, broadcast requests and client contexts.

use std::convert::Infallible;

use quorate_core::erase::Node;
use quorate_core::{
    AdminCommand, AdminCommandInfo, Cluster, Command, Cx, DeliveredContent, Delivery,
    HoldingVisitor, Inspect, Key, KindCode, Message, MessageView, Meta, NodeId, NodeSet, NodeView,
    NoticeInfo, Operation, OperationResult, Outcome, Parameters, Property, Protocol, Recipients,
    StableHash, Subject, Summary, Tick, entry, majority, phrase, text,
};
use quorate_simulator::{
    Action, Detail, FaultIntensity, Group, PropertyStatus, Record, Run, ScheduledAction, Setup,
    Timestamp, generate_trial,
};

use crate::common;
use crate::common::running_summary;

const UNICAST_META: Meta = Meta {
    id: "members",
    nodes: 5..=5,
    default_nodes: 5,
    notices: &[NoticeInfo { id: "members", label: phrase!("members") }],
    admin_commands: &[AdminCommandInfo {
        id: "remove",
        label: phrase!("Remove"),
        takes_node: true,
        is_unsafe: false,
        form: None,
    }],
    ..common::META
};
const BROADCAST_META: Meta = Meta { recipients: Recipients::All, ..UNICAST_META };

quorate_core::properties! {
    RESPONDS = eventually "Responds" from "test" pending ClientRequest within time_limit:
        "Every request gets a response.";
}

const fn time_limit(_: &Parameters, _: usize) -> Tick {
    3_000_000
}

/// A message that lists the removed members.
#[derive(Clone, StableHash, Debug)]
struct RemovalNotice(NodeSet);

impl Message for RemovalNotice {
    fn kind(&self) -> KindCode {
        common::kind::BEAT
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("members"), fields: Vec::new() }
    }
}

/// A node that tracks the membership and records client contexts. It responds only to reads.
#[derive(Clone, StableHash, Default)]
struct MembershipNode<const ALL: bool> {
    removed: NodeSet,
    contexts: Vec<Vec<u64>>,
}

impl<const ALL: bool> MembershipNode<ALL> {
    fn remove(&mut self, removed: NodeSet, cx: &mut Cx<'_, Self>) {
        self.removed = removed;
        let members = (0..cx.nodes as u16).map(NodeId::new);
        let members = members.filter(|node| !removed.contains(*node)).collect();
        let content = DeliveredContent::Notice { kind: 0, subject: Subject::Nodes(members) };
        cx.deliver(Delivery { log: 0, slot: 0, epoch: 0, content });
    }
}

impl<const ALL: bool> Protocol for MembershipNode<ALL> {
    type Message = RemovalNotice;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = ();

    const META: &'static Meta = if ALL { &BROADCAST_META } else { &UNICAST_META };
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(_: &mut Cx<'_, Self>) -> Self {
        Self::default()
    }

    fn on_message(&mut self, _: NodeId, removed: &RemovalNotice, cx: &mut Cx<'_, Self>) {
        self.remove(removed.0, cx);
    }

    fn on_timer(&mut self, timer: Infallible, _: &mut Cx<'_, Self>) {
        match timer {}
    }

    fn on_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        let Some(node) = command.subject else { return };
        self.remove(self.removed.with(node), cx);
        cx.broadcast(RemovalNotice(self.removed));
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        self.contexts.push(cx.context.to_vec());
        if matches!(command.operation, Operation::Get { .. }) {
            let seen = cx.context.first().copied().unwrap_or(0) + 1;
            cx.reply_with_context(command.id, Outcome::Done(OperationResult::Value(None)), &[seen]);
        }
    }

    fn can_progress(cluster: &Cluster<'_, Self>, component: &[NodeId]) -> bool {
        let running_nodes = component.iter().filter_map(|node| cluster.volatile(*node));
        let removed = running_nodes.map(|node| node.removed).max_by_key(|set| set.len());
        let removed = removed.unwrap_or_default();
        let members = component.iter().filter(|node| !removed.contains(**node)).count();
        members >= majority(cluster.len() - removed.len())
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl<const ALL: bool> Inspect<()> for MembershipNode<ALL> {
    fn summary(&self, (): &()) -> Summary {
        running_summary()
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(&())
    }

    fn inspect_disk((): &()) -> NodeView {
        NodeView::new(running_summary(), text!("members"))
    }
}

const NODES: [NodeId; 5] =
    [NodeId::new(0), NodeId::new(1), NodeId::new(2), NodeId::new(3), NodeId::new(4)];

fn at(tick: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(tick), action }
}

fn request(tick: Tick, to: Option<NodeId>, operation: Operation) -> ScheduledAction {
    at(tick, Action::Request { client: NodeId::client(0), to, operation })
}

fn remove(node: NodeId) -> ScheduledAction {
    let command = AdminCommand::new(0, Some(node));
    at(100_000 + Tick::from(node.code()) * 50_000, Action::AdminCommand { node: NODES[0], command })
}

fn run<const ALL: bool>(actions: &[ScheduledAction], end: Tick) -> (Run, Record) {
    let mut run = Run::new(&Setup::new(entry::<MembershipNode<ALL>>(), 1), actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(end), 10_000, &mut record));
    (run, record)
}

fn contexts<const ALL: bool>(run: &Run, node: NodeId) -> &[Vec<u64>] {
    let node = &run.world().processes()[node.index()].node;
    let node = node.as_any().downcast_ref::<Node<MembershipNode<ALL>>>().and_then(Node::volatile);
    &node.expect("the node is running").contexts
}

#[test]
fn liveness_quorum_excludes_removed_members() {
    let crash = at(500_000, Action::Crash(Group::new([NODES[1], NODES[2]])));
    let write = request(600_000, None, Operation::Set { key: Key::X, value: 1 });
    let status = |actions: &[ScheduledAction]| {
        let (run, _) = run::<false>(actions, 20_000_000);
        run.world().verdicts()[0].status
    };
    assert_eq!(status(&[crash.clone(), write.clone()]), PropertyStatus::Violated);
    let after_removals = [remove(NODES[3]), remove(NODES[4]), crash, write];
    assert_eq!(status(&after_removals), PropertyStatus::Unreached);
}

#[test]
fn notices_are_delivered() {
    let (_, record) = run::<false>(&[remove(NODES[4])], 1_000_000);
    let notices: Vec<_> = record.events.iter().flat_map(|event| &event.delivered).collect();
    assert_eq!(notices.len(), 5);
    let members = Subject::Nodes(NODES[..4].iter().copied().collect());
    let expected = DeliveredContent::Notice { kind: 0, subject: members };
    assert!(notices.iter().all(|delivery| delivery.content == expected));
}

#[test]
fn client_context_is_carried_across_nodes() {
    let read = Operation::Get { key: Key::X };
    let actions =
        [0, 1, 2].map(|index| request(100_000 * (index + 1), Some(NODES[index as usize]), read));
    let (run, _) = run::<false>(&actions, 1_000_000);
    let seen = [0, 1, 2].map(|index| contexts::<false>(&run, NODES[index]).to_vec());
    assert_eq!(seen, [vec![vec![]], vec![vec![1]], vec![vec![2]]]);
}

#[test]
fn request_is_broadcast_if_protocol_requires_it() {
    let (run, _) = run::<true>(&[request(1_000, None, Operation::Get { key: Key::X })], 400_000);
    assert!(NODES.iter().all(|node| contexts::<true>(&run, *node).len() == 1));
}

#[test]
fn random_runs_include_admin_commands() {
    let setup = |seed| Setup::new(entry::<MembershipNode<false>>(), seed);
    let trials = (0..20).map(|seed| generate_trial(&setup(seed), FaultIntensity::Heavy));
    let actions = trials.flat_map(|trial| trial.actions);
    assert!(actions.into_iter().any(|it| matches!(it.action, Action::AdminCommand { .. })));
}
