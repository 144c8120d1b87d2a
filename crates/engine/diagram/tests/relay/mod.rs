//! A test protocol for visualizations. The leader sends pings, followers respond, and a follower
//! becomes the leader when its election timer expires. The protocol declares no properties and
//! exists only to exercise every visual element.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyProtocol, Cell, CellEquality, CellRow, Cluster, Command, Cx, Delivery, Durable, Environment,
    Field, Heartbeat, HoldingVisitor, Inspect, KindCode, MessageView, Meta, Meter, NodeGroup,
    NodeId, NodeView, OperationResult, Outcome, Parameters, Phrase, Position, Property, Protocol,
    Recipients, Relation, Role, Service, Shape, StableHash, Summary, TimerCode, TimerInfo,
    TimerKind, Tone, Transport, Value, entry, rules,
};

// The PO files hold no test strings, so these carry their own translations.
static TITLE: Phrase<0> = Phrase::new("\0Relay\0接力");
static SUMMARY: Phrase<0> = Phrase::new(
    "\0The leader pings, and the followers respond.\0Leader 发送 Ping，Follower 应答。",
);
static LEADER: Phrase<0> = Phrase::new("\0leader\0领导者");
static FOLLOWER: Phrase<0> = Phrase::new("\0follower\0跟随者");
static ROUND: Phrase<1> = Phrase::new("round,\0round {round}\0第 {round} 轮");
static PING: Phrase<0> = Phrase::new("\0ping\0呼叫");
static PONG: Phrase<0> = Phrase::new("\0pong\0应答");
static PINGS: Phrase<1> = Phrase::new("round,\0ping {round}\0呼叫 {round}");
static PONGS: Phrase<1> = Phrase::new("round,\0pong {round}\0应答 {round}");
static BEAT: Phrase<0> = Phrase::new("\0next ping\0下次呼叫");
static WAIT: Phrase<0> = Phrase::new("\0election timeout\0选举超时");
static LOG: Phrase<0> = Phrase::new("\0Log\0日志");
static INDEX: Phrase<0> = Phrase::new("\0index\0索引");
static IN_ROUND: Phrase<0> = Phrase::new("\0round\0轮次");
static ENTRY: Phrase<0> = Phrase::new("\0request\0请求");
static ANSWERS: Phrase<0> = Phrase::new("\0answers\0应答");
static CIRCLE: Phrase<1> = Phrase::new("node,\0around {node}\0{node} 一组");
static FOLLOWS: Phrase<1> = Phrase::new("node,\0after {node}\0跟随 {node}");

rules! {
    TAKES_OVER(node) from "§1" marks Election = "{node} takes over\0{node} 接手";
}

static LEADER_ROLE: Role = Role::new("leader", &LEADER, Shape::DoubleRing, Tone::Leader).leading();
static FOLLOWER_ROLE: Role = Role::new("follower", &FOLLOWER, Shape::Ring, Tone::Neutral);

static META: Meta = Meta {
    id: "relay",
    title: &TITLE,
    family: "relay",
    summary: &SUMMARY,
    nodes: 1..=4096,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (2 * MILLISECOND, 6 * MILLISECOND),
        clients: 2,
        request_interval: 90 * MILLISECOND,
    },
    parameters: &[],
    message_kinds: KINDS,
    heartbeats: &[Heartbeat { kind: "ping", response: "pong" }],
    timers: &[
        TimerInfo { id: "beat", label: &BEAT, per_node: false },
        TimerInfo { id: "wait", label: &WAIT, per_node: false },
    ],
    notices: &[],
    admin_commands: &[],
    roles: &[&LEADER_ROLE, &FOLLOWER_ROLE],
    rules: &[TAKES_OVER.info()],
    defining_rules: &[],
    bugs: &[],
    metrics: &[],
    sources: &[],
};

/// The test protocol's catalog entry.
pub(crate) fn relay() -> &'static dyn AnyProtocol {
    entry::<Relay>()
}

#[derive(Clone, StableHash)]
struct Relay {
    me: NodeId,
    is_leader: bool,
    leader: Option<NodeId>,
    round: u64,
    /// The nodes that have responded in this round.
    responders: Vec<NodeId>,
}

#[derive(Clone, Default, StableHash, Debug)]
struct Disk {
    entries: Vec<(u64, i64)>,
}

impl Durable for Disk {}

#[derive(Clone, StableHash, Debug)]
enum Message {
    Ping(u64),
    Pong(u64),
}

quorate_core::kinds! {
    PING = "ping" Leader &PING;
    PONG = "pong" Success &PONG;
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Ping(_) => kind::PING,
            Self::Pong(_) => kind::PONG,
        }
    }

    fn view(&self) -> MessageView {
        let label = match self {
            Self::Ping(round) => PINGS.with([(*round).into()]),
            Self::Pong(round) => PONGS.with([(*round).into()]),
        };
        MessageView { label, fields: Vec::new() }
    }
}

#[derive(Clone, Copy)]
enum Timer {
    Heartbeat,
    Election,
}

impl TimerKind for Timer {
    fn code(self) -> TimerCode {
        TimerCode { kind: self as u8, subject: 0 }
    }

    fn from_code(code: TimerCode) -> Option<Self> {
        [Self::Heartbeat, Self::Election].get(usize::from(code.kind)).copied()
    }
}

impl Relay {
    fn reset_election_timer(cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Election, 120 * MILLISECOND..=260 * MILLISECOND);
    }

    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Self>) {
        self.is_leader = true;
        self.leader = None;
        self.responders = vec![self.me];
        cx.cancel_timer(Timer::Election);
        cx.set_timer(Timer::Heartbeat, 50 * MILLISECOND..=60 * MILLISECOND);
        cx.broadcast(Message::Ping(self.round));
    }
}

impl Protocol for Relay {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = ();

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = &[];

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let mut node =
            Self { me: cx.me, is_leader: false, leader: None, round: 1, responders: Vec::new() };
        if cx.me.index() == 0 {
            node.send_heartbeat(cx);
        } else {
            Self::reset_election_timer(cx);
        }
        node
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        match message {
            Message::Ping(round) if *round >= self.round => {
                self.round = *round;
                self.is_leader = false;
                self.leader = Some(from);
                cx.cancel_timer(Timer::Heartbeat);
                Self::reset_election_timer(cx);
                cx.send(from, Message::Pong(*round));
            }
            Message::Pong(round) if self.is_leader && *round == self.round => {
                self.responders.push(from);
            }
            Message::Ping(_) | Message::Pong(_) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        match timer {
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::Election => {
                self.round += 1;
                cx.rule(&TAKES_OVER, [cx.me.into()]);
                self.send_heartbeat(cx);
            }
        }
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        if !self.is_leader {
            cx.reply(command.id, Outcome::Redirect(self.leader));
            return;
        }
        let round = self.round;
        let disk = cx.durable_mut();
        disk.entries.push((round, i64::from(command.id.sequence)));
        let slot = disk.entries.len() as u64;
        cx.reply(command.id, Outcome::Done(OperationResult::Value(Some(7))));
        cx.deliver(Delivery::new(slot, round, Some(*command)));
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<Disk> for Relay {
    fn summary(&self, _: &Disk) -> Summary {
        let role = if self.is_leader { &LEADER_ROLE } else { &FOLLOWER_ROLE };
        Summary { role, epoch: self.round }
    }

    fn inspect(&self, disk: &Disk, _: &Parameters) -> NodeView {
        let headline = ROUND.with([self.round.into()]);
        let group_leader = self.leader.unwrap_or(self.me);
        let label = CIRCLE.with([group_leader.into()]);
        let field = Field { label: &LEADER, value: Value::Node(self.me), durable: false };
        NodeView {
            badge: self.leader.map(|node| FOLLOWS.with([node.into()])),
            fields: vec![field],
            cell_rows: vec![log(disk)],
            meter: self.is_leader.then(|| Meter::new(ANSWERS.text(), self.responders.clone(), 3)),
            group: Some(NodeGroup { id: 1 + group_leader.index() as u64, label }),
            relations: self.leader.map(follows).into_iter().collect(),
            ..NodeView::new(self.summary(disk), headline)
        }
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        NodeView {
            cell_rows: vec![log(disk)],
            ..NodeView::new(Summary { role: &FOLLOWER_ROLE, epoch: 0 }, ROUND.with([0_u64.into()]))
        }
    }
}

fn follows(to: NodeId) -> Relation {
    Relation { to, text: FOLLOWS.with([to.into()]), tone: Tone::Leader, has_arrow: true }
}

fn log(disk: &Disk) -> CellRow {
    let entries = disk.entries.iter().enumerate();
    let cell = |(index, entry): (usize, &(u64, i64))| Cell {
        committed: index % 3 != 2,
        ..Cell::new(Position::Number(index as u64 + 1), entry.0, Value::Number(entry.1))
    };
    CellRow {
        title: &LOG,
        position: &INDEX,
        epoch: Some(&IN_ROUND),
        value: &ENTRY,
        equality: CellEquality::EpochAndValue,
        base: None,
        cells: entries.map(cell).collect(),
    }
}
