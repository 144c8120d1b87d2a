//! The metadata of Multi-Paxos: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, Environment, Heartbeat, Meta, NoticeInfo, Recipients, Service, Transport,
};

use super::presentation::{rules, texts, view};

/// The index of `add` in [`Meta::admin_commands`]. The only other admin command is `remove`.
pub(super) const ADD_MEMBER_COMMAND: u8 = 0;

/// The protocol metadata, from which the UI builds its controls, legends and lists.
pub(super) static META: Meta = Meta {
    id: "multi-paxos",
    title: &texts::TITLE,
    family: "paxos",
    summary: &texts::SUMMARY,
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 4 * MILLISECOND),
        clients: 2,
        request_interval: 600 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[Heartbeat { kind: "heartbeat", response: "heartbeat-answer" }],
    timers: super::node::TIMERS,
    notices: &[NoticeInfo { id: "members", label: &texts::MEMBERS_CHANGED }],
    admin_commands: &[
        AdminCommandInfo {
            id: "add",
            label: &texts::ADD_MEMBER,
            takes_node: true,
            is_unsafe: false,
        },
        AdminCommandInfo {
            id: "remove",
            label: &texts::REMOVE_MEMBER,
            takes_node: true,
            is_unsafe: false,
        },
    ],
    roles: &[
        &view::FOLLOWER,
        &view::CANDIDATE,
        &view::LEADER,
        &view::LEARNER,
        &view::PRE_CANDIDATE,
    ],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/multi-paxos.rs")),
    metrics: &[],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Lamport, Paxos Made Simple, ACM SIGACT News 32 (4), 2001, section 3",
        "van Renesse and Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 47 (3), \
         2015",
        "Chandra, Griesemer and Redstone, Paxos Made Live, PODC 2007",
        "Howard, Malkhi and Spiegelman, Flexible Paxos: Quorum Intersection Revisited, OPODIS 2016",
        "Ongaro, Consensus: Bridging Theory and Practice, 2014, sections 4.2.3, 6.4 and 9.6",
    ],
};

// ---- Injectable bugs

quorate_core::bugs! {
    SKIPS_GAPS = "m1" breaks ["R2", "R3"] from "Paxos Made Moderately Complex §2.1":
        "A server executes chosen slots without waiting for earlier gaps to be filled.",
        "服务器跳过尚未选定的槽位，直接执行后面已选定的槽位。";
    SKIPS_PHASE_1 = "m2" breaks ["R1", "A5"]
        from "Paxos Made Simple §3; Paxos Made Moderately Complex §2.4":
        "A new leader skips phase 1 and starts proposing immediately.",
        "新 Leader 跳过第一阶段，直接开始提议。";
    EXECUTES_STALE_PROPOSAL = "m3" breaks ["R1"] from "TLA+ examples, MultiPaxos-SMR":
        "When a slot is announced as chosen, a server executes the value it accepted, even if the \
         chosen proposal has a different ballot.",
        "得知某槽位已选定后，服务器直接执行自己接受的值，即使选定的其实是另一个编号的提案。";
    IGNORES_WINDOW = "m4" breaks ["R1", "R5"] from "Paxos Made Simple §3":
        "A leader proposes commands more than α slots beyond its last executed slot, before it \
         knows the membership for those slots.",
        "Leader 提议的槽位比已执行的槽位超前 α 个以上，而这些槽位的成员配置尚未确定。";
    READS_WITHOUT_CONFIRMATION = "m5" breaks ["ReadFresh"] from "Paxos Made Live §5.2":
        "A leader serves reads from local state without confirming its leadership.",
        "Leader 不确认自己的 Leader 身份，就直接用本地状态响应读请求。";
    DROPS_WITHOUT_SNAPSHOT = "m6" breaks ["R1", "A5", "GCsafe"] from "DSLabs, lab 3":
        "A server discards executed slots without saving a snapshot.",
        "服务器丢弃已执行的槽位，却不保存快照。";
    IGNORES_DRIFT = "m7" breaks ["ReadFresh"] from "Paxos Made Live §5.2":
        "A leader uses the full lease duration and does not allow for clock drift.",
        "Leader 使用完整的租约时长，没有为时钟漂移留出余量。";
    PROMISE_NOT_PERSISTED = "m8" breaks ["R1", "A1", "A2", "A5"] from "Paxos Made Simple §2.5":
        "A server sends Promise without persisting the promise.",
        "服务器未持久化承诺就发送 Promise。";
    IGNORES_PROMISE = "m9" breaks ["R1", "A2", "A3", "A5"] from "Paxos Made Simple §2.2, P1a":
        "A server ignores its promise and accepts proposals from lower ballots.",
        "服务器无视承诺，接受编号更小的提案。";
    PROPOSAL_NOT_PERSISTED = "m10" breaks ["R1", "R2", "A3"] from "Paxos Made Simple §2.5":
        "A server sends Accepted without persisting the proposal.",
        "服务器未持久化提案就发送 Accepted。";
    REUSES_BALLOT = "m11" breaks ["R1", "A4", "C1"] from "phxpaxos #145":
        "A server reuses its previous ballot when it campaigns again.",
        "服务器再次竞选时沿用之前的提案编号。";
    INSTALLS_STALE_SNAPSHOT = "m12" breaks ["R1", "R4", "A5", "GCsafe"] from "Paxos Made Live §5.5":
        "A server installs every snapshot it receives, even one older than its own state.",
        "服务器收到快照就安装，即使快照比本地状态还旧。";
    HALF_IS_A_QUORUM = "m13" breaks ["R1", "R2", "QuorumsMeet"] from "Flexible Paxos §3":
        "A set of exactly half of the servers counts as a quorum.",
        "恰好半数的服务器也算构成 Quorum。";
    LEAVES_GAPS = "m14" breaks ["Progress"] from "Paxos Made Simple §3":
        "A new leader does not fill gaps in the log with no-ops.",
        "新 Leader 不用 no-op 填补日志空洞。";
    IGNORES_MEMBERSHIP = "m15" breaks ["LedByMember"]
        from "Quorate; cf. Ongaro, Consensus, 2014, §4.2.3":
        "A removed server keeps campaigning, and the remaining members still respond to it.",
        "被移除的服务器继续竞选，其他成员也照常响应它。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Ballots determine the order of commands.",
    "提案编号决定命令的顺序。" =>
        "Ballots only order the attempts to become leader. The order of commands is determined by \
         their slots.",
        "提案编号只决定各次竞选的先后，命令的顺序由槽位决定。";
    "A command is written to the log after it is committed.",
    "命令提交之后才写入日志。" =>
        "Each server persists the command before it sends Accepted. The command is chosen once a \
         quorum has done so.",
        "每台服务器先将命令落盘，再发送 Accepted。完成落盘的服务器达到 Quorum 后，命令即被选定。";
    "A snapshot contains the latest entries of the log.",
    "快照保存日志中最新的若干条目。" =>
        "A snapshot contains the result of executing a log prefix: the state, the membership and \
         the client sessions. That prefix can then be discarded.",
        "快照保存的是日志前缀的执行结果，包括状态、成员配置和客户端会话。之后这段日志就可以丢弃。";
    "Multi-Paxos is only sequentially consistent.",
    "Multi-Paxos 只保证顺序一致性。" =>
        "Multi-Paxos is linearizable if reads go through the log, are confirmed by a quorum, or \
         use a valid lease.",
        "读请求只要采用日志复制、多数派确认、有效租约这三种方式之一，Multi-Paxos \
         就满足线性一致性。";
    "A leader can always serve reads locally.",
    "Leader 总是可以直接在本地响应读请求。" =>
        "A leader may have been replaced without knowing it, so it needs a lease or confirmation \
         from a quorum.",
        "Leader 可能已被取代而不自知，因此需要租约或多数派的确认。";
}
