//! The properties of Multi-Paxos, named as in *Paxos Made Moderately Complex*: R for replicas, A
//! for acceptors and C for commanders. [`History`] checks them.
//!
//! [`History`]: super::history::History

use quorate_core::time::MILLISECOND;
use quorate_core::{Parameters, Tick};

use super::settings::Settings;

quorate_core::properties! {
    R1 = always "R1" from "Paxos Made Moderately Complex §2.1, R1":
        "No two servers execute different commands in the same slot.",
        "任意两台服务器不会在同一槽位执行不同的命令。";
    R2 = always "R2" from "Paxos Made Moderately Complex §2.1, R2":
        "A server executes a slot only after that slot and all earlier slots are chosen.",
        "只有某个槽位及其之前的所有槽位都已选定，服务器才会执行它。";
    R3 = always "R3" from "Paxos Made Moderately Complex §2.1, R3":
        "A server's state is the result of applying its executed slots in order.",
        "服务器的状态等于按顺序应用所有已执行槽位的结果。";
    R4 = always "R4" from "Paxos Made Moderately Complex §2.1, R4":
        "A running server's last executed slot never decreases.",
        "服务器运行期间，已执行到的槽位编号不会减小。";
    R5 = always "R5" from "Paxos Made Moderately Complex §2.1, R5; Paxos Made Simple §3":
        "A leader proposes at most α slots beyond its last executed slot, so it always knows the \
         membership for each of its proposals.",
        "Leader 提议的槽位最多比已执行的槽位超前 α 个，因此它总是知道相应的成员配置。";
    A1 = always "A1" from "Paxos Made Moderately Complex §2.2, A1":
        "A server's promised ballot never decreases, even across crashes.",
        "服务器已承诺的提案编号不会减小，宕机重启后也是如此。";
    A2 = always "A2" from "Paxos Made Moderately Complex §2.2, A2":
        "A server never accepts a proposal with a ballot lower than its promised ballot.",
        "服务器不接受编号小于已承诺编号的提案。";
    A3 = always "A3" from "Paxos Made Moderately Complex §2.2, A3":
        "A server persists a proposal before acknowledging it, and never loses that proposal.",
        "服务器先把提案落盘再确认，且此后不会丢失该提案。";
    A4 = always "A4" from "Paxos Made Moderately Complex §2.2, A4":
        "All proposals accepted for the same slot and ballot have the same command.",
        "同一槽位、同一提案编号下，各服务器接受的命令都相同。";
    A5 = always "A5" from "Paxos Made Moderately Complex §2.2, A5":
        "Once a quorum has accepted a command in a slot, every higher-ballot proposal accepted in \
         that slot has the same command.",
        "一旦法定数量的服务器在某个槽位接受了一条命令，\
         任何服务器在该槽位以更大编号接受的都只能是这条命令。";
    C1 = always "C1" from "Paxos Made Moderately Complex §2.3, C1":
        "A leader proposes at most one command per slot and ballot.",
        "Leader 在同一槽位、同一提案编号下至多提议一条命令。";
    QUORUMS_INTERSECT = always "QuorumsMeet" from "Flexible Paxos §3":
        "Every phase 1 quorum intersects every phase 2 quorum.",
        "第一阶段的任意 Quorum 与第二阶段的任意 Quorum 都相交。";
    GCSAFE = always "GCsafe" from "Paxos Made Moderately Complex §4.2":
        "A server discards a slot only if the slot is covered by the local snapshot or has been \
         executed by every server.",
        "只有本地快照已包含某槽位，或所有服务器都已执行它，服务器才会丢弃该槽位。";
    LED_BY_MEMBER = always "LedByMember" from "Quorate; cf. Paxos Made Simple §3":
        "A server that knows it is not a member never becomes leader.",
        "服务器一旦得知自己不是成员，就不会成为 Leader。";
    READ_FRESH = always "ReadFresh" from "Paxos Made Live §5.2":
        "A read reflects every command that any client had observed before the read started. Lease \
         reads guarantee this only if clocks never jump and their drift stays within the bound.",
        "读取结果必定反映读取开始前客户端已观察到的所有命令。对于租约读，\
         这要求时钟不跳变且漂移不超过上限。";
    LEADER_ELECTED = sometimes "LeaderElected" from "Paxos Made Simple §3":
        "A server becomes leader.",
        "有服务器成为 Leader。";
    PROGRESS = eventually "Progress" from "Paxos Made Simple §2.4, §3"
        pending ClientRequest within progress_deadline:
        "While quorums for both phases are up and connected, a waiting client eventually gets a \
         response.",
        "只要存活且连通的服务器能构成两个阶段的 Quorum，等待中的客户端最终会得到响应。";
}

/// The liveness deadline. It allows time for a lease to expire, for several contested elections,
/// and for a client to try every server.
fn progress_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let max_timeout = settings.election_max.max(settings.election_min);
    let lease_wait = settings.lease + settings.heartbeat_interval;
    max_timeout * 12 + lease_wait * 2 + nodes as Tick * 700 * MILLISECOND
}
