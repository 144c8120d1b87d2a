//! The rules that a node cites, with their sources.

quorate_proto::rules! {
    STARTS(node, count) from "PMMC §4.3" =
        "{node} starts from what its disk kept; slots that it knows to be chosen: {count}",
        "{node} 以磁盘上保留的内容启动，已知选定的槽位数为 {count}";
    PREPARES(node, ballot, slot) from "PMS §3, phase 1 (a)" =
        "{node} wants to lead ballot {ballot}: its scout asks once for all slots from {slot} on",
        "{node} 想领导轮次 {ballot}：由 scout 对从 {slot} 起的所有槽位只询问一次";
    PROMISES(node, ballot, slot, count) from "PMS §3, phase 1 (b)" =
        "{node} promises ballot {ballot} and reports what it accepted from slot {slot} on: {count}",
        "{node} 承诺轮次 {ballot}，并报告从槽位 {slot} 起已接受的提案，共 {count} 个";
    REFUSES_PREPARE(node, ballot, promised) from "PMS §2.2, phase 1 (b)" =
        "{node} does not promise ballot {ballot}: it has promised {promised}",
        "{node} 不承诺轮次 {ballot}：它已承诺 {promised}";
    KEEPS_LEASE(node, candidate) from "PML §5.2" =
        "{node} does not answer {candidate}: its leader holds a lease",
        "{node} 不应答 {candidate}：它的领导者仍持有租约";
    AWAITS_LEASE(node) from "PML §5.2" =
        "{node} does not try to lead yet: its leader's lease has not run out",
        "{node} 暂不参选：它授予领导者的租约尚未到期";
    LEADS(node, ballot, count) from "PMS §3" marks Election =
        "{node} leads ballot {ballot}: its scout has the promises of a quorum ({count})",
        "{node} 领导轮次 {ballot}：向 scout 作出承诺者达到法定人数（{count}）";
    ADOPTS(node, slot, decree, ballot) from "PMS §2.2, P2c; §3" =
        "{node} must propose {decree} in slot {slot} again: ballot {ballot} may have chosen it",
        "{node} 必须在槽位 {slot} 再次提议 {decree}：轮次 {ballot} 可能已选定它";
    FILLS_GAP(node, slot) from "PMS §3" =
        "{node} fills slot {slot} with a no-op: nobody accepted anything there, and later slots \
         wait",
        "{node} 用空操作填补槽位 {slot}：没有谁在那里接受过提案，而后面的槽位在等它";
    PROPOSES(node, decree, slot) from "PMS §3, phase 2 (a)" =
        "{node} proposes {decree} in slot {slot}, and a commander asks all to accept it",
        "{node} 在槽位 {slot} 提议 {decree}，由一个 commander 请大家接受";
    ACCEPTS(node, slot, ballot) from "PMS §2.2, phase 2 (b)" =
        "{node} accepts what ballot {ballot} proposes in slot {slot}",
        "{node} 接受轮次 {ballot} 在槽位 {slot} 的提案";
    ACCEPTS_SEVERAL(node, first, last, ballot) from "PMS §2.2, phase 2 (b)" =
        "{node} accepts what ballot {ballot} proposes in slots {first} to {last}",
        "{node} 接受轮次 {ballot} 在槽位 {first} 至 {last} 的提案";
    REFUSES_LEADER(node, leader, promised) from "PMS §2.2, P1a" =
        "{node} refuses {leader}: it has promised ballot {promised}",
        "{node} 拒绝 {leader}：它已承诺轮次 {promised}";
    CHOSEN(node, slot, count, ballot) from "PMS §2.3" marks Commit =
        "slot {slot} is chosen: its commander at {node} knows of a quorum that has accepted it in \
         ballot {ballot} ({count})",
        "槽位 {slot} 已选定：{node} 上负责它的 commander 得知，轮次 {ballot} 的接受者达到法定人数（{count}）";
    REPEATS(node, slot, peer) from "PMS §3" =
        "{node} sends {peer} again what it has not accepted, from slot {slot} on",
        "{node} 从槽位 {slot} 起，向 {peer} 重发它尚未接受的提案";
    IS_PREEMPTED(node, promised) from "PMMC §2.3" =
        "{node} gives up: somebody has promised ballot {promised}",
        "{node} 放弃：有服务器已承诺更大的轮次 {promised}";
    IGNORES_REFUSAL(node, peer) from "PMS §3" =
        "{node} is refused by {peer}, which is no member, and goes on",
        "{node} 遭到 {peer} 拒绝，但 {peer} 不是成员，所以不受影响";
    TURNS_AWAY(node, candidate) from "PMS §3" =
        "{node} does not follow {candidate}, which is no member any more",
        "{node} 不跟随 {candidate}：它已不是成员";
    TELLS_MEMBERS(node) from "PMS §3" =
        "{node} hears no leader and is no member: it leads nobody, and tells the others what is \
         chosen",
        "{node} 听不到领导者，但自己不是成员：它不参选，只把已选定的内容告诉其他服务器";
    ASKS_FOR_PRE_VOTES(node) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} hears no leader, and asks who else hears none",
        "{node} 听不到领导者，先询问还有谁也听不到";
    GRANTS_PRE_VOTE(node, candidate) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} hears no leader either, and tells {candidate}",
        "{node} 也听不到领导者，如实告诉 {candidate}";
    DENIES_PRE_VOTE(node, candidate, leader) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} hears {leader}, and gives {candidate} no pre-vote",
        "{node} 听得到 {leader}，不给 {candidate} 预投票";
    STEPS_DOWN(node) from "PMMC §2.3" =
        "{node} no longer leads",
        "{node} 不再领导";
    LEARNS(node, slot) from "PMMC §4.2" =
        "{node} is told what is chosen up to slot {slot}",
        "{node} 得知直到槽位 {slot} 所选定的内容";
    SENDS_CHOSEN(node, peer, slot) from "PMMC §4.2" =
        "{node} sends {peer} what is chosen from slot {slot} on, since it missed that",
        "{node} 向 {peer} 补发它错过的内容，从槽位 {slot} 起";
    SENDS_SNAPSHOT(node, peer, slot) from "PML §5.5" =
        "{node} sends {peer} its snapshot: slot {slot} is gone from the log",
        "{node} 向 {peer} 发送快照：槽位 {slot} 已不在日志中";
    INSTALLS_SNAPSHOT(node, slot) from "PML §5.5" =
        "{node} takes over a snapshot of all slots up to {slot}",
        "{node} 采用直到槽位 {slot} 的快照";
    TAKES_SNAPSHOT(node, slot) from "PML §5.5" =
        "{node} keeps what slots 1 to {slot} made, and drops the oldest of them",
        "{node} 保存槽位 1 至 {slot} 的执行结果，并丢弃其中最旧的槽位";
    CHANGES_MEMBERS(node, slot) from "PMS §3" =
        "{node} knows of other members: they decide from slot {slot} on",
        "{node} 得知成员变更：从槽位 {slot} 起由新成员决定";
    REDIRECTS(node) from "PMMC §4.4" =
        "{node} does not lead and sends the client to the leader that it knows of",
        "{node} 不是领导者，让客户端去找它所知的领导者";
    IGNORES_ORDER(node) from "PMS §3" =
        "{node} does not lead and can change no members",
        "{node} 不是领导者，无法变更成员";
    ANSWERS_AGAIN(node, operation) from "PMMC §2.1" =
        "{node} has performed {operation} before and repeats its answer",
        "{node} 早已执行过 {operation}，只重复当时的答复";
    IGNORES_REPEATED(node, operation) from "PMMC §2.1" =
        "{node} finds {operation} in a second slot and does not perform it again",
        "{node} 在第二个槽位中遇到 {operation}，不再重复执行";
    READS_BY_LEASE(node, operation) from "PML §5.2" =
        "{node} answers {operation} at once: while its lease lasts, nobody else leads, if all \
         clocks keep to the bound",
        "{node} 立即答复 {operation}：只要各时钟的偏差不超过上限，租约有效期间就不会有别的领导者";
    ASKS_QUORUM(node, operation) from "Ongaro, Consensus, 2014, §6.4" =
        "{node} asks a quorum whether it still leads before it answers {operation}",
        "{node} 在答复 {operation} 之前，先向多数派确认自己仍在领导";
    READS_BY_QUORUM(node, operation) from "Ongaro, Consensus, 2014, §6.4" =
        "{node} answers {operation}: a quorum knew of no other leader after it was asked",
        "{node} 答复 {operation}：提问之后，多数派仍不知道有别的领导者";
    DISTRUSTS_CLOCK(node, peer) from "PML §5.2" =
        "{node} takes no lease from {peer}, whose clock runs faster than is allowed",
        "{node} 不再接受 {peer} 授予的租约：它的时钟快得超出了限度";
}
