//! Side-by-side comparisons: scenarios that run two protocols on a shared clock, and design
//! questions that are answered for both protocols.
//!
//! Each answer has two parts. The general part is defined here. The run-specific part describes the
//! most recent protocol step that is listed in [`Answer::rules`].

mod questions;
pub(crate) mod table;

use quorate_proto::{Example, Phrase};

use crate::find;
pub use questions::QUESTIONS;

/// A design question on which protocols differ.
#[derive(Debug)]
pub struct Question {
    /// The question text.
    pub text: &'static Phrase<0>,
    /// One answer per protocol that the question applies to.
    pub answers: &'static [Answer],
}

/// A protocol's answer to a [`Question`].
#[derive(Debug)]
pub struct Answer {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The general answer, which holds in every run.
    pub general: &'static Phrase<0>,
    /// IDs of the protocol steps that serve as examples of this answer.
    pub rules: &'static [&'static str],
}

impl Question {
    /// Returns the answer for the given protocol.
    #[must_use]
    pub fn answer(&self, protocol: &str) -> Option<&'static Answer> {
        self.answers.iter().find(|answer| answer.protocol == protocol)
    }
}

/// A scenario that runs two protocols side by side.
#[derive(Clone, Copy, Debug)]
pub struct Comparison {
    /// The IDs of the two protocols.
    pub protocols: [&'static str; 2],
    /// The scenario and its lesson.
    pub example: &'static Example,
}

/// Returns the comparisons whose protocols are both in the catalog.
pub fn comparisons() -> impl Iterator<Item = Comparison> {
    let pairs = PROTOCOL_PAIRS.iter().zip(EXAMPLES);
    let pairs = pairs.map(|(protocols, example)| Comparison { protocols: *protocols, example });
    pairs.filter(|it| it.protocols.iter().all(|protocol| find(protocol).is_some()))
}

/// Looks up a comparison by ID.
pub(crate) fn example(id: &str) -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.id == id)
}

/// The protocols in each comparison, in the order of the examples below.
const PROTOCOL_PAIRS: &[[&str; 2]] = &[
    ["raft", "zab"],
    ["raft", "multi-paxos"],
    ["raft", "basic-paxos"],
    ["raft", "raft"],
    ["basic-paxos", "fast-paxos"],
    ["fast-paxos", "fast-paxos"],
    ["direct-mail", "anti-entropy"],
    ["raft", "raft"],
    ["raft", "raft"],
    ["raft", "bully"],
    ["two-phase-commit", "basic-paxos"],
    ["two-phase-commit", "paxos-commit"],
];

quorate_proto::examples! {
    "raft-zab" = "Raft vs. ZAB", "Raft 与 ZAB 对比":
        "Same crashes, different recovery. Server A misses two writes, then the leader crashes. \
         Compare how each protocol elects a new leader and brings A up to date.",
        "同样的故障，不同的恢复方式。A 错过两次写入，随后 Leader 宕机。对比两个协议如何重新选主、\
         如何让 A 追上进度。" {
        "E leader and at 850": "E leads both clusters", "两边的 Leader 都是 E" =>
            "In Raft, E was the first to send RequestVote. In ZAB, servers changed their votes \
             until they agreed on the highest server ID.",
            "Raft 中 E 最先发出 RequestVote。ZAB 中各节点不断改票，最终一致选出 ID 最大的节点。";
        "crash A": "A crashes", "A 宕机" =>
            "Server A will miss the next writes. Both clusters keep committing with four servers.",
            "A 会错过后续写入。两个集群都还有四个节点，可以照常提交。";
        "crash E": "Both leaders crash", "两边的 Leader 都宕机" =>
            "B, C and D have identical logs. In Raft, any of them can win, depending on whose \
             election timeout expires first.",
            "B、C、D 的日志完全相同。Raft 中三者都可能当选，取决于谁的选举定时器先到期。";
        "second D PREPARES_TO_LEAD": "Raft elects C, ZAB elects D", "Raft 选出 C，ZAB 选出 D" =>
            "In Raft, C timed out first. In ZAB, the histories are equal, so the highest server ID \
             breaks the tie.",
            "Raft 中 C 最先超时。ZAB 中各节点的历史相同，因此 ID 最大的节点胜出。"
            asks "Which server will ZAB elect?", "ZAB 会选出哪个节点？": 3 of
                "B", "B" | "C", "C" | "D", "D";
        "A TAKES_ENTRIES": "Raft: the leader backtracks", "Raft：Leader 回退重试" =>
            "Server A restarts and rejects the first AppendEntries. C backtracks to the last \
             matching entry and sends the rest of its log.",
            "A 重启后拒绝了第一条 AppendEntries。C 回退到双方日志一致的位置，再补发后面的条目。";
        "second D SENDS_DIFF": "ZAB: synchronize before serving", "ZAB：先同步，再服务" =>
            "Server A reports its last zxid, and D sends the missing transactions as a DIFF. This \
             synchronization must finish before A serves clients.",
            "A 上报自己最新的 zxid，D 通过 DIFF 补发缺失的事务。同步完成后，A 才能对外服务。";
    } takeaway
        "Raft repairs a follower's log during replication; ZAB synchronizes a follower before the \
         follower serves clients.",
        "Raft 在复制过程中修复 Follower 的日志，ZAB 则要求 Follower 先完成同步再提供服务。";
    "raft-multi" = "Raft vs. Multi-Paxos", "Raft 与 Multi-Paxos 对比":
        "Can a stale node become leader? C misses two writes and restarts just as the leader \
         crashes. Raft does not elect C, but Multi-Paxos lets C lead and catch up in phase 1.",
        "落后的节点能当 Leader 吗？C 错过两次写入，重启时 Leader 恰好宕机。Raft 不会选 C，\
         Multi-Paxos 则允许 C 当选，并在第一阶段补齐日志。" {
        "crash C": "C will miss two writes", "C 将错过两次写入" =>
            "Node A leads both clusters. A and B still form a majority.",
            "两边的 Leader 都是 A。A 和 B 仍构成多数派。";
        "C candidate and C counts 1": "The leader crashes and C restarts", "Leader 宕机，C 重启" =>
            "C is missing both writes but tries to become leader. It sends RequestVote in Raft and \
             Prepare in Multi-Paxos.",
            "C 缺少那两次写入，却发起了选举：在 Raft 中发送 RequestVote，在 Multi-Paxos 中发送 \
             Prepare。"
            asks "In which protocol can C become leader?", "C 在哪个协议中能成为 Leader？": 2 of
                "In Raft", "在 Raft 中" | "In Multi-Paxos", "在 Multi-Paxos 中" | "In neither",
                "都不能";
        "B REFUSES_STALE_LOG": "Raft: B rejects the stale log", "Raft：C 日志落后，B 拒绝投票" =>
            "B has entries that C lacks. Entries flow only from the leader to followers, so a \
             leader must already hold every committed entry. This is the election restriction.",
            "C 的日志比 B 少了一些条目。日志只从 Leader 流向 Follower，\
             所以 Leader 必须已有全部已提交条目，这就是选举限制。";
        "second C LEADS": "Multi-Paxos: C catches up from B", "Multi-Paxos：C 从 B 补齐日志" =>
            "B's Promise carries the values that C missed. A new leader can recover the log in \
             phase 1.",
            "B 的 Promise 携带了 C 错过的值。新 Leader 可以在第一阶段恢复日志。";
        "B WINS_ELECTION": "Raft: B is elected", "Raft：B 当选" =>
            "The cluster had to wait for B's election timeout. B now sends C the missing entries.",
            "集群要等到 B 的选举定时器到期才能选出 Leader。接下来由 B 向 C 补发缺失的条目。";
    } takeaway
        "Raft elects only an up-to-date server; Multi-Paxos lets any node lead and recover the \
         log in phase 1.",
        "Raft 只选日志足够新的节点，Multi-Paxos 允许任意节点当选，再在第一阶段补齐日志。";
    "raft-paxos" = "Raft vs. Basic Paxos", "Raft 与 Basic Paxos 对比":
        "What happens to an unfinished write? B crashes while writing the value 3. The next Raft \
         leader keeps or overwrites the entry; the next Paxos proposer must adopt the latest \
         accepted value that it finds.",
        "未完成的写入会怎样？B 在写入值 3 的过程中宕机。Raft 的新 Leader 要么保留该条目，\
         要么覆盖它；Paxos 的下一个 Proposer 如果查到已接受的值，就必须沿用其中最新的一个。" {
        "B APPENDS_FOR_CLIENT":
            "Raft replicates, Paxos prepares", "Raft 直接复制，Paxos 先 Prepare" =>
            "In Raft, B is already leader and replicates SET 3 immediately. In Basic Paxos, B must \
             first send Prepare and collect promises.",
            "Raft 中 B 已是 Leader，可以直接复制 SET 3。Basic Paxos 中 B 要先发送 Prepare，\
             收集承诺。";
        "crash B": "B crashes mid-write", "B 中途宕机" =>
            "In Raft, three other servers have SET 3 in their logs. In Basic Paxos, no acceptor \
             has accepted it.",
            "Raft 中，另外三个节点已把 SET 3 写入日志。Basic Paxos 中还没有 Acceptor \
             接受这条命令。";
        "C COMMITS": "Raft: C commits the write", "Raft：C 提交了这次写入" =>
            "C had SET 3 in its log when it was elected. That entry is committed together with the \
             first entry from C's own term.",
            "C 当选时日志中已有 SET 3。该条目随 C 本任期的第一个条目一起提交。"
            asks "Will SET 3 survive in Raft?", "Raft 中 SET 3 会保留下来吗？": 1 of
                "Yes, the next leader has it", "会，新 Leader 有这个条目" |
                "No, it is lost with B", "不会，B 宕机后就丢了";
        "second C CHOSEN": "Paxos: 8 is chosen", "Paxos：选定了 8" =>
            "No acceptor had accepted B's value, 3, so C was free to propose 8. If a Promise had \
             reported 3, C would have had to propose 3.",
            "没有 Acceptor 接受过 B 的值 3，所以 C 可以提议 8。如果有 Promise 带回了 3，C \
             就只能提议 3。";
    } takeaway
        "An unfinished write may or may not survive, depending on whether the next leader or \
         proposer sees it.",
        "未完成的写入能否保留，取决于下一个 Leader 或 Proposer 是否看到了它。";
    "raft-rule" = "Raft's commit rule: off vs. on", "Raft 提交规则：禁用与启用对比":
        "Figure 8 of the Raft paper, run twice. The buggy leader commits an entry from an earlier \
         term by counting replicas, and that entry is then lost.",
        "对比运行 Raft 论文图 8 的场景。在有缺陷的实现中，Leader 仅凭副本数就提交旧任期的条目，\
         结果已提交的条目丢失。" {
        "A COMMITS": "Only the buggy leader commits", "有缺陷的实现提交，正确的实现等待" =>
            "Entry 2 is from an earlier term and is stored on three of five servers. With the bug, \
             A commits the entry because a majority stores it. In correct Raft, A waits.",
            "条目 2 来自旧任期，已复制到五个节点中的三个。在有缺陷的实现中，A 按副本数直接提交；\
             在正确的实现中，A 会继续等待。";
        "E WINS_ELECTION": "E wins both elections", "两边都是 E 当选" =>
            "E lacks A's entry 2, but E's last entry has a higher term, 3. E's log is therefore \
             more up to date, and E wins the election.",
            "E 没有 A 的条目 2，但它最后一个条目的任期是 3，比其他节点的都高，因此日志较新，\
             能够当选。"
            asks "A will crash. Can E be elected without A's entry 2?",
                "A 即将宕机。E 没有 A 的条目 2，还能当选吗？": 1 of
                "Yes", "能" | "No, a majority has it", "不能，多数派已有该条目";
        "second B CUTS_LOG": "E overwrites entry 2", "E 覆盖了条目 2" =>
            "In correct Raft, the entry was never committed, so overwriting it is safe. With the \
             bug, B and C halt because they would have to delete a committed entry.",
            "在正确的实现中，该条目从未提交，可以安全覆盖。在有缺陷的实现中，\
             覆盖就意味着删除已提交的条目，B 和 C 只能停止运行。";
    } takeaway
        "Only entries from the leader's current term can be committed by counting replicas.",
        "只有条目属于当前任期，Leader 才能按副本数直接提交。";
    "paxos-fast" = "Basic Paxos vs. Fast Paxos", "Basic Paxos 与 Fast Paxos 对比":
        "In Fast Paxos, the client sends its command directly to the acceptors. Fast Paxos also \
         has a head start here: it completes phase 1 before the request, whereas Basic Paxos does \
         not.",
        "Fast Paxos 的客户端把命令直接发给 Acceptor。本例中它还提前完成了第一阶段，\
         而 Basic Paxos 收到请求后才开始。" {
        "second VOTES_FOR_FIRST": "One message delay", "一次消息延迟" =>
            "In Fast Paxos, client X sent its command directly to the acceptors, which are already \
             voting on it. In Basic Paxos, the command has only reached a proposer.",
            "Fast Paxos 中，客户端 X 把命令直接发给 Acceptor，它们已经开始投票。Basic Paxos \
             中命令刚刚到达 Proposer。";
        "second CHOSEN_FAST": "Two message delays", "两次消息延迟" =>
            "Fast Paxos has chosen the value 7 with a fast quorum of four out of five acceptors. \
             Basic Paxos is still waiting for promises.",
            "Fast Paxos 凑齐快速 Quorum（五票中的四票），选定了值 7。Basic Paxos 还在等 Promise。";
        "CHOSEN": "Five message delays", "五次消息延迟" =>
            "Basic Paxos chooses the same value three message delays later, but needs only three \
             of five acceptors. Phase 1 accounts for two of those delays.",
            "Basic Paxos 选定同一个值要多经过三次消息传递，其中两次用于第一阶段；\
             但它只需要五个 Acceptor 中的三个。"
            asks "Fast Paxos took two message delays. How many will Basic Paxos take, including \
                  phase 1?",
                "Fast Paxos 经过两次消息延迟就选定了值。算上第一阶段，Basic Paxos 需要几次？": 2 of
                "Three", "三次" | "Five", "五次" | "Eight", "八次";
    } takeaway
        "If both protocols run phase 1 in advance, Fast Paxos takes two message delays instead of \
         three. The cost is a quorum of four out of five.",
        "如果两者都提前完成第一阶段，Fast Paxos 把三次消息延迟减为两次，代价是五票中须得四票。";
    "fast-rule" = "Fast quorums: majority vs. supermajority", "快速 Quorum：过半为什么不够":
        "A majority is too small for a fast round. Two clients' commands collide. The buggy run \
         treats three of five votes as a quorum and chooses two values.",
        "快速轮中仅仅过半是不够的。两个客户端的命令发生冲突，有缺陷的实现把五票中的三票当作 \
         Quorum，结果选定了两个值。" {
        "VOTES_FOR_FIRST": "Two commands collide", "两条命令发生冲突" =>
            "Two clients send commands at the same time. Each acceptor votes for the first one it \
             receives.",
            "两个客户端同时发出命令。每个 Acceptor 都投票给最先收到的那条命令。";
        "CHOSEN_FAST": "With the bug, three votes suffice", "有缺陷的实现：三票即可选定" =>
            "The buggy run chooses a value with three of five votes in a fast round. A correct \
             fast quorum is four acceptors, and neither value has four votes.",
            "有缺陷的实现在快速轮中凭三票就选定了值。快速 Quorum 本应是四票，而两个值都不足四票。";
        "second CHOSEN": "The correct run chooses one value", "正确的实现只选定一个值" =>
            "A classic round, which needs only three votes, resolves the collision. In the buggy \
             run, the classic round chose a second value.",
            "冲突由经典轮解决，经典轮只需三票。有缺陷的实现则在这一轮选定了第二个值。"
            asks "In the correct run, neither value has enough votes. What happens next?",
                "在正确的实现中，两个值的票数都不够。接下来会怎样？": 3 of
                "Nothing is ever chosen", "永远无法选定"
                | "Both values are chosen", "两个值都被选定"
                | "Another round decides", "由下一轮来决定";
    } takeaway
        "If classic quorums are majorities, a fast quorum needs ⌈3N/4⌉ of the N acceptors, so \
         that after a collision the coordinator can determine which value may have been chosen.",
        "经典 Quorum 取多数派时，快速 Quorum 须包含 N 个 Acceptor 中的 ⌈3N/4⌉ 个，\
         发生冲突后协调者才能判断哪个值可能已被选定。";
    "mail-entropy" = "Direct mail vs. anti-entropy", "直接邮寄与反熵对比":
        "How does a node get an update it missed? E restarts while the node that originated the \
         update is down. Direct mail must wait for that node; anti-entropy can use any replica.",
        "错过的更新如何补上？E 重启时，更新的源节点恰好宕机。采用直接邮寄时，E 只能等源节点恢复；\
         采用反熵时，则可以从任意副本获取更新。" {
        "A MAILS": "Direct mail sends immediately", "直接邮寄：立即发出更新" =>
            "With direct mail, A sends the update to every other node. With anti-entropy, the \
             update spreads when pairs of nodes compare their data.",
            "采用直接邮寄时，A 把更新发给其他所有节点。采用反熵时，\
             更新要等节点两两比对数据才会传播。";
        "second 7 have SET x 5": "Anti-entropy catches up", "反熵：传播稍慢" =>
            "Anti-entropy takes a few more cycles. In both runs, every node except E now has the \
             update to key x.",
            "反熵协议多用了几个周期。现在，两边都只剩 E 还没收到键 x 的更新。";
        "crash A": "A crashes", "A 宕机" =>
            "With direct mail, the update for E exists only in the outgoing queue on A's disk.",
            "采用直接邮寄时，要发给 E 的更新只保存在 A 磁盘上的发送队列里。";
        "start E": "E restarts", "E 重启" =>
            "E is missing x in both runs, and A is still down.",
            "两边的 E 都没有 x，而 A 仍未恢复。";
        "second E LEARNS": "Anti-entropy: repair from any replica", "反熵：可从任意副本补齐" =>
            "With anti-entropy, E gets x from the first node it compares data with. With direct \
             mail, E is still waiting.",
            "采用反熵时，E 第一次与其他节点比对就拿到了 x。采用直接邮寄时，E 还在等待。"
            asks "With which protocol will E get x first?", "采用哪个协议时，E 会先拿到 x？": 2 of
                "Direct mail", "直接邮寄" | "Anti-entropy", "反熵" | "Both at the same time",
                "同时";
        "E LEARNS": "Direct mail depends on A", "直接邮寄：只能等 A 重发" =>
            "Node A restarts and resends the update. If A had failed permanently, E would never \
             have received it.",
            "A 重启后重发更新。如果 A 永久故障，E 就永远收不到这次更新。";
    } takeaway
        "Direct mail is fast but depends on the sender; anti-entropy is slower but can get the \
         update from any replica.",
        "直接邮寄速度快，但依赖源节点；反熵速度较慢，但只要还有一个副本存有更新，\
         其他节点就能补齐。";
    "raft-prevote" = "PreVote: off vs. on", "PreVote 开关对比":
        "A rejoining server can depose a healthy leader. E is partitioned for a second. With \
         PreVote, E increments its term only after checking that it could win an election.",
        "重新连上的节点可能迫使正常的 Leader 退位。E 被隔离了一秒。开启 PreVote 后，\
         它要先确认自己能当选，才会增加任期。" {
        "at 390": "A leads both clusters", "两边的 Leader 都是 A" =>
            "Both runs have the same servers and faults. Only the second uses PreVote, a trial \
             election that does not change any term.",
            "两边的节点和故障完全相同，只有第二个集群开启了 PreVote，即不改变任期的预投票。";
        "cut E-ABCD": "E is partitioned", "E 被隔离" =>
            "Server A still leads the other servers. E receives no heartbeats.",
            "A 仍是其余节点的 Leader。E 收不到心跳。";
        "E STARTS_ELECTION": "Without PreVote: the term grows", "未开启 PreVote：任期不断增加" =>
            "E starts an election for term 2, but its requests are lost. E increments its term at \
             every election timeout.",
            "E 发起任期 2 的选举，但请求都丢失了。每超时一次，它的任期就加一。";
        "second E ASKS_FOR_PRE_VOTES":
            "With PreVote: the term is unchanged", "开启 PreVote：任期不变" =>
            "E sends PreVote requests for term 2. It gets no replies, so it stays in term 1.",
            "E 发出任期 2 的 PreVote 请求，但没有收到响应，因此仍停留在任期 1。";
        "heal": "The partition heals", "网络恢复" =>
            "All five servers are up and connected.",
            "五个节点都正常运行，相互连通。";
        "second A HEARS_LEADER": "With PreVote: E is rejected", "开启 PreVote：E 被拒绝" =>
            "E sends PreVote requests again. The other servers reject them because A is still \
             their leader.",
            "E 再次发出 PreVote。其他节点仍以 A 为 Leader，因此拒绝了请求。";
        "A STEPS_DOWN": "Without PreVote: A steps down", "未开启 PreVote：A 退位" =>
            "Every server, even the leader, adopts any higher term that it sees. The cluster is \
             unavailable until it elects a new leader.",
            "节点发现更高的任期就必须更新自己的任期，Leader 也不例外。选出新 Leader 之前，\
             集群无法提供服务。"
            asks "Without PreVote, E's term is higher than A's. What happens to A?",
                "未开启 PreVote 时，E 的任期比 A 高。A 会怎样？": 1 of
                "It has to step down", "必须退位" | "It remains leader", "仍是 Leader";
        "second X answered 1 and A leader":
            "With PreVote: A remains leader", "开启 PreVote：A 仍是 Leader" =>
            "E follows A in term 1, and client X gets a response.",
            "E 仍是任期 1 的 Follower，客户端 X 收到了响应。";
        "X answered 1 and 1 leader":
            "Without PreVote: a late response", "未开启 PreVote：响应变慢" =>
            "X had to wait for a new leader. No data was lost, but the cluster was briefly \
             unavailable.",
            "X 要等集群选出新 Leader 才能收到响应。数据没有丢失，但集群短暂不可用。";
    } takeaway
        "PreVote keeps a partitioned server from raising its term and deposing a healthy \
         leader.",
        "开启 PreVote 后，被隔离的节点不会增加任期，也就不会迫使正常的 Leader 退位。";
    "raft-checkquorum" = "CheckQuorum: off vs. on", "CheckQuorum 开关对比":
        "A leader without a majority can block elections. Server A loses its links to two of its \
         three followers, but the third still accepts A as leader. With CheckQuorum, A steps down \
         on its own.",
        "失去多数派的 Leader 可能阻碍选举。A 与三个 Follower 中的两个失联，剩下的一个却仍认可 A 为 \
         Leader。开启 CheckQuorum 后，A 会主动退位。" {
        "cut A-CD": "A can reach only B", "A 只能连上 B" =>
            "In a cluster of four, a majority is three servers. A and B are not a majority, but B, \
             C and D are.",
            "四节点集群的多数派至少需要三个节点。A 和 B 不构成多数派，而 B、C、D 构成多数派。";
        "A LACKS_MAJORITY": "A cannot commit", "A 无法提交" =>
            "Client X sent SET 5. The entry is stored on two servers, and A cannot replicate it to \
             a third.",
            "客户端 X 发来了 SET 5。该条目已保存在两个节点上，但无法复制到第三个节点。";
        "B HEARS_LEADER": "Without CheckQuorum: B follows A", "未开启 CheckQuorum：B 仍跟随 A" =>
            "C or D could win with B's vote. But B still receives heartbeats from A, so it rejects \
             their PreVote requests.",
            "C 或 D 只要得到 B 的一票就能当选。但 B 还能收到 A 的心跳，所以会拒绝两者的 PreVote。"
            asks "Without CheckQuorum, how long will writes be blocked?",
                "未开启 CheckQuorum 时，写入会阻塞到什么时候？": 2 of
                "Until the next timeout", "到下一次超时" | "Until the network heals", "到网络恢复";
        "second A LACKS_ANSWERS": "With CheckQuorum: A steps down", "开启 CheckQuorum：A 退位" =>
            "Server A did not get responses from a majority within an election timeout, so it \
             steps down. Its heartbeats stop, and B can take part in an election.",
            "A 在一个选举超时周期内没有收到多数派的响应，于是退位。心跳停止后，B \
             就可以参与选举了。";
        "second X answered 1 and 1 leader":
            "With CheckQuorum: X gets a response", "开启 CheckQuorum：X 收到响应" =>
            "B, C and D have elected a leader. Without CheckQuorum, X is still waiting.",
            "B、C、D 选出了新 Leader。未开启 CheckQuorum 时，X 还在等待。";
    } takeaway
        "CheckQuorum makes a leader without a majority step down, so that the others can elect \
         a new one.",
        "CheckQuorum 让失去多数派的 Leader 主动退位，以便其他节点重新选主。";
    "raft-bully" = "Raft vs. the bully algorithm", "Raft 与 Bully 算法对比":
        "Majority voting prevents split brain. Two of five nodes are cut off from the rest. In \
         Raft they cannot elect a leader; with the bully algorithm they elect their own.",
        "过半投票可以防止脑裂。五个节点中有两个被隔离：Raft 中它们选不出 Leader，Bully \
         算法中它们会另选一个协调者。" {
        "at 450": "E leads both clusters", "两边都是 E 当选" =>
            "In Raft, a majority voted for E. The bully algorithm has no voting: E wins because it \
             has the highest ID.",
            "Raft 中 E 获得了过半选票。Bully 算法没有投票环节，E 因 ID 最大而当选。";
        "cut AB-CDE": "A and B are cut off", "A 和 B 被隔离" =>
            "All five nodes keep running, but A and B cannot reach C, D or E.",
            "五个节点都在运行，但 A、B 与 C、D、E 之间无法通信。";
        "second B LEADS and E at 0": "Bully: two coordinators", "Bully：两个协调者" =>
            "B gets no reply from C, D or E, assumes they have crashed, and becomes coordinator. E \
             is still coordinator too. This is split brain.",
            "B 收不到 C、D、E 的响应，认为它们已宕机，于是成为协调者。而 E 也仍是协调者，\
             这就是脑裂。"
            asks "In which protocol will A and B elect their own leader?",
                "在哪个协议中，A 和 B 会另选一个 Leader？": 2 of
                "In Raft", "在 Raft 中" | "In the bully algorithm", "在 Bully 算法中" |
                "In both", "两者都会";
        "STARTS_ELECTION": "Raft: the minority has no leader", "Raft：少数派选不出 Leader" =>
            "A candidate needs three of five votes. A and B cannot win an election while the \
             partition lasts.",
            "Candidate 需要五票中的三票。只要分区还在，A 和 B 就无法当选。";
        "second B FOLLOWS": "Bully: back to one coordinator", "Bully：恢复为一个协调者" =>
            "The partition heals and E takes over. The two coordinators may have made conflicting \
             decisions in the meantime.",
            "网络恢复后由 E 接管。分区期间两个协调者各自做出的决定可能相互冲突。";
    } takeaway
        "Requiring a majority prevents split brain, but leaves the minority side unavailable.",
        "要求过半节点同意可以防止脑裂，代价是少数派一侧不可用。";
    "two-phases" = "Two-phase commit vs. Paxos", "两阶段提交与 Paxos 对比":
        "Both protocols have two phases, but only one protocol can block. In each run, A crashes \
         between the phases.",
        "两个协议都分两个阶段，却只有一个协议会阻塞。两边的 A \
         都在第一阶段之后、第二阶段之前宕机。" {
        "3 prepared": "Two meanings of Prepare", "Prepare 的两种含义" =>
            "In two-phase commit, Prepare asks each participant to give up its right to abort. In \
             Paxos, Prepare asks which values have been accepted, and a proposer with a higher \
             ballot can still take over.",
            "两阶段提交的 Prepare 要求参与者放弃自行中止的权利。Paxos 的 Prepare 只查询已接受的值，\
             提案编号更大的 Proposer 仍然可以抢占。";
        "crash A": "A crashes in both runs", "两边的 A 都宕机" =>
            "B, C and D have replied to A's Prepare. Client Y is about to send a write to B.",
            "B、C、D 都已响应 A 的 Prepare。客户端 Y 即将向 B 发起写入。";
        "second B CHOSEN": "Paxos: a majority is enough", "Paxos：有多数派即可继续" =>
            "B took over and ran both phases. If A's value had been chosen, at least one of the \
             three acceptors would have reported it.",
            "B 接手并执行了两个阶段。如果 A 的值已被选定，三个 Acceptor 中至少有一个会返回该值。"
            asks "Which protocol can make progress without A?", "A 宕机后，哪个协议还能继续？": 2 of
                "Two-phase commit", "两阶段提交" | "Paxos", "Paxos" |
                "Both", "两者都能";
        "3 blocked": "Two-phase commit: participants block", "两阶段提交：参与者阻塞" =>
            "The coordinator, A, decides the outcome by writing it to its own disk. Even a \
             majority of the participants cannot determine whether A has done so.",
            "协调者 A 的决定一旦落盘就生效。即使过半的参与者相互询问，也无法得知 A \
             是否已做出决定。";
    } takeaway
        "Two-phase commit can block if its coordinator crashes; Paxos can continue with any \
         majority.",
        "两阶段提交可能因一个协调者宕机而阻塞，Paxos 只要有多数派就能继续。";
    "commit-paxos" = "Two-phase commit vs. Paxos Commit", "两阶段提交与 Paxos Commit 对比":
        "Can a transaction survive a coordinator crash? Both runs have the same bank transfer, the \
         same votes and the same crash.",
        "协调者宕机后，事务还能完成吗？两边的转账、投票和故障完全相同。" {
        "crash A": "The coordinator crashes", "协调者宕机" =>
            "In two-phase commit, only A received the votes. In Paxos Commit, the acceptors B, C \
             and D each store all the votes.",
            "两阶段提交中只有 A 收到了投票。Paxos Commit 中，B、C、D 作为 Acceptor \
             各自保存了全部投票。";
        "second B DECIDES": "Paxos Commit: B takes over", "Paxos Commit：B 接管" =>
            "B reads three yes votes from a majority of acceptors and commits. Node A cannot have \
             decided differently, because it relies on the same acceptors.",
            "B 从过半的 Acceptor 读到三张赞成票，于是提交。A 同样以 Acceptor 的记录为准，\
             不可能做出相反的决定。"
            asks "What happens to the transfer in Paxos Commit?",
                "Paxos Commit 中，这笔转账会怎样？": 1 of
                "It commits", "提交" | "It aborts", "中止" | "It waits for A", "等待 A";
        "3 blocked": "Two-phase commit: locks stay held", "两阶段提交：锁仍未释放" =>
            "All three participants voted yes, but A could still have aborted the transfer on its \
             own, so they must wait.",
            "三个参与者都投了赞成票，但无法排除 A 已自行中止事务的可能，所以只能等待。";
    } takeaway
        "Paxos Commit replicates the votes, so another node can finish the transaction if the \
         coordinator crashes.",
        "Paxos Commit 把投票复制到多数派，协调者宕机后其他节点也能完成事务。";
}
