//! The metadata of single-decree Paxos: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{Environment, Meta, Recipients, Service, Transport};

use super::presentation::{rules, texts, view};

/// The protocol metadata, from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "basic-paxos",
    title: &texts::TITLE,
    family: "paxos",
    summary: &texts::SUMMARY,
    nodes: 1..=9,
    default_nodes: 3,
    transport: Transport::Datagram,
    service: Service::SingleDecision,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (MILLISECOND, 5 * MILLISECOND),
        clients: 2,
        request_interval: 300 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[
        &view::IDLE,
        &view::PREPARING,
        &view::PROPOSING,
        &view::BACKING_OFF,
        &view::LEARNED,
        &view::ACCEPTOR,
        &view::PROPOSER,
        &view::LEARNER,
        &view::DOWN,
    ],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/basic-paxos.rs")),
    metrics: &[],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Lamport, Paxos Made Simple, ACM SIGACT News 32 (4), 2001",
        "Lamport, The Part-Time Parliament, ACM TOCS 16 (2), 1998",
        "Lamport, Consensus.tla, Voting.tla and Paxos.tla, in the TLA+ examples",
        "Fischer, Lynch and Paterson, Impossibility of distributed consensus with one faulty \
         process, JACM 32 (2), 1985",
    ],
};

quorate_core::bugs! {
    KEEPS_OWN_VALUE = "p1" breaks ["ShowsSafeAt", "VotesSafe", "Agreement"]
        from "Paxos Made Simple §2.2, P2c":
        "The proposer ignores the values reported in promises and proposes its own.",
        "Proposer 忽略 Promise 中带回的值，坚持提议自己的值。";
    ADOPTS_LOWEST = "p2" breaks ["ShowsSafeAt", "VotesSafe", "Agreement"]
        from "Paxos Made Simple §2.2, P2c":
        "When promises report several proposals, the proposer adopts the value of the \
         lowest-numbered one instead of the highest.",
        "Promise 带回多个提案时，Proposer 从编号最小（而非最大）的提案中取值。";
    PROMISE_NOT_PERSISTED = "p3" breaks ["Durability", "VotesSafe", "Agreement"]
        from "Paxos Made Simple §2.5":
        "The acceptor sends Promise without persisting the promise.",
        "Acceptor 未持久化承诺就发送 Promise。";
    VOTE_NOT_PERSISTED = "p4" breaks ["Durability", "ShowsSafeAt", "VotesSafe", "Agreement"]
        from "Paxos Made Simple §2.5":
        "The acceptor sends Accepted without persisting the proposal.",
        "Acceptor 未持久化提案就发送 Accepted。";
    REJECTS_EQUAL_NUMBER = "p5" breaks ["Progress"] from "Paxos Made Simple §2.2, P1a":
        "The acceptor rejects an Accept whose number equals the promised number.",
        "Accept 的编号恰好等于已承诺编号时，Acceptor 也予以拒绝。";
    IGNORES_PROMISE = "p6" breaks ["Agreement", "VotesSafe"] from "Paxos Made Simple §2.2, P1a":
        "The acceptor ignores its promise and accepts every proposal.",
        "Acceptor 无视承诺，接受任何编号的提案。";
    ACCEPT_KEEPS_OLD_PROMISE = "p7" breaks ["PaxosInv", "ShowsSafeAt", "VotesSafe", "Agreement"]
        from "scylladb issue 6139; Brooker 2021":
        "The acceptor does not raise its promised number when it accepts a higher-numbered \
         proposal.",
        "Acceptor 接受编号更大的提案时，没有相应提高已承诺的编号。";
    REUSES_NUMBERS = "p8" breaks ["OneValuePerBallot", "OneVote", "Agreement"]
        from "phxpaxos issue 145":
        "The proposer keeps its counter only in memory and reuses proposal numbers after a \
         restart.",
        "Proposer 的计数器只保存在内存中，重启后会重复使用提案编号。";
    COUNTS_OLD_PROMISES = "p9" breaks ["ShowsSafeAt", "VotesSafe", "Agreement"]
        from "MyPaxos issue 18":
        "The proposer also counts promises made for other proposal numbers.",
        "Proposer 把针对其他提案编号的承诺也计算在内。";
    HALF_IS_A_QUORUM = "p10" breaks ["ShowsSafeAt", "VotesSafe", "LearnerSound", "Agreement"]
        from "Paxos Made Simple §2.2":
        "With an even number of acceptors, exactly half of them are treated as a quorum.",
        "Acceptor 数量为偶数时，恰好半数也算构成 Quorum。";
    FIXED_RETRY = "p11" breaks ["Progress"] from "Paxos Made Simple §2.4":
        "Proposers retry after a fixed delay instead of a random one.",
        "Proposer 按固定间隔重试，不做随机退避。";
    COUNTS_ACROSS_NUMBERS = "p12" breaks ["LearnerSound", "Agreement"]
        from "Paxos Made Simple §2.2 and §2.3":
        "The learner combines votes for the same value across different proposal numbers.",
        "Learner 计票时不区分提案编号，只要值相同就累加。";
    PROPOSES_ITS_NUMBER = "p13" breaks ["Nontriviality"] from "Paxos Made Simple §2.1":
        "If no promise reports a value, the proposer mistakenly uses its proposal number in place \
         of the client's value.",
        "Promise 没有带回任何值时，Proposer 误把提案编号当作值提出。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "An acceptor accepts a proposal only if its number equals the promised number.",
    "只有提案编号等于已承诺的编号时，Acceptor 才会接受该提案。" =>
        "An acceptor also accepts proposals with higher numbers. It rejects only numbers below the \
         promised one.",
        "Acceptor 也会接受编号更大的提案，只有编号小于已承诺编号时才会拒绝。";
    "Learners forward the chosen value to acceptors that missed it.",
    "Learner 会把选定的值同步给尚未接受它的 Acceptor。" =>
        "Acceptors do not need to know which value was chosen.",
        "Acceptor 无需知道选定了哪个值。";
    "Once a value is chosen, no acceptor can accept a different value.",
    "一旦某个值被选定，Acceptor 就不会再接受其他值。" =>
        "A minority of acceptors can still accept an older proposal with a different value. The \
         chosen value does not change.",
        "少数 Acceptor 仍可能接受携带其他值的旧提案，但选定的值不会改变。";
    "Basic Paxos is two-phase commit.",
    "Basic Paxos 就是两阶段提交。" =>
        "Both have two phases, but Paxos needs only a quorum in each. Two-phase commit needs every \
         participant and can block.",
        "两者都有两个阶段，但 Paxos 的每个阶段只需要多数派响应。两阶段提交需要所有参与者响应，\
         因此可能阻塞。";
}
