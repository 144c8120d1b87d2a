//! The description of the protocol: its orders, bugs and examples.

use quorate_proto::time::MILLISECOND;
use quorate_proto::{
    Addressees, Environment, Heartbeat, Meta, NoticeInfo, OrderInfo, Service, Transport,
};

use crate::{rules, texts, view};

/// Positions in [`Meta::orders`].
pub(crate) mod order {
    pub(crate) const TRANSFER: u8 = 0;
    pub(crate) const ADD: u8 = 1;
    pub(crate) const REMOVE: u8 = 2;
    pub(crate) const LEARNER: u8 = 3;
    pub(crate) const LEAVE: u8 = 4;
}

/// Positions in [`Meta::notices`].
pub(crate) mod notice {
    pub(crate) const VOTERS: u8 = 0;
}

pub(crate) static META: Meta = Meta {
    id: "raft",
    title: &texts::TITLE,
    family: "raft",
    summary: &texts::SUMMARY,
    nodes: 1..=9,
    nodes_default: 5,
    transport: Transport::Datagram,
    service: Service::Answers,
    addressees: Addressees::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk: (MILLISECOND, 4 * MILLISECOND),
        clients: 2,
        workload: 600 * MILLISECOND,
    },
    parameters: crate::settings::PARAMETERS,
    kinds: crate::message::KINDS,
    heartbeats: &[
        Heartbeat { kind: "heartbeat", answer: "appended" },
        Heartbeat { kind: "request-lease", answer: "lease" },
    ],
    timers: crate::node::TIMERS,
    notices: &[NoticeInfo { id: "voters", label: &texts::VOTERS }],
    orders: &[
        OrderInfo { id: "transfer", label: &texts::ORDER_TRANSFER, names_node: true },
        OrderInfo { id: "add", label: &texts::ORDER_ADD, names_node: true },
        OrderInfo { id: "remove", label: &texts::ORDER_REMOVE, names_node: true },
        OrderInfo { id: "learner", label: &texts::ORDER_LEARNER, names_node: true },
        OrderInfo { id: "leave", label: &texts::ORDER_LEAVE, names_node: false },
    ],
    roles: &[
        &view::FOLLOWER,
        &view::CANDIDATE,
        &view::LEADER,
        &view::PRE_CANDIDATE,
        &view::LEARNER,
        &view::NON_MEMBER,
    ],
    rules: rules::RULES,
    bugs: BUGS,
    presets: PRESETS,
    figures: &[],
    corrections: CORRECTIONS,
    sources: &[
        "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended), 2014",
        "Ongaro: Consensus: Bridging Theory and Practice, thesis, Stanford 2014",
        "https://raft.github.io",
    ],
};

// ---- known mistakes: each takes out one rule at one place

quorate_proto::bugs! {
    COMMITS_OLD_TERM = "r1" breaks ["LeaderCompleteness"] from "Raft §5.4.2, Figure 8":
        "The leader commits an entry of an older term as soon as a majority has it.",
        "旧任期的日志条目一旦被多数服务器拥有，领导者就将其提交。";
    VOTE_NOT_KEPT = "r2" breaks ["ElectionSafety", "VoteOnce"]
        from "Raft Figure 2, Persistent state":
        "A server forgets in a crash whom it voted for.",
        "服务器崩溃后忘记自己投过谁。";
    TERM_NOT_KEPT = "r3" breaks ["ElectionSafety", "VoteOnce", "Order"]
        from "raft.tla, pull request 5":
        "A server forgets its term in a crash and takes that of its last entry.",
        "服务器崩溃后忘记当前任期，改用最后一条日志条目的任期。";
    ACKS_BEFORE_WRITE = "r4" breaks ["CommitQuorum", "QuorumLog", "PersistBeforeSend"]
        from "etcd #14370, #12589":
        "A follower acknowledges entries that it has not written to disk.",
        "跟随者在日志条目尚未写入磁盘时就予以确认。";
    CLEARS_VOTE = "r5" breaks ["ElectionSafety", "VoteOnce"]
        from "CCF #8094; redpanda #14, #19; akka-raft #56":
        "A message from the leader of the present term clears the vote.",
        "收到当前任期领导者的消息时，把投过的票清空。";
    NO_LOG_CHECK = "r6" breaks ["LeaderCompleteness"] from "Raft §5.4.1":
        "Voters do not compare logs: whoever asks first gets the vote.",
        "投票者不比较日志：谁先来就投给谁。";
    LENGTH_ONLY = "r7" breaks ["LeaderCompleteness"] from "Raft §5.4.1; etcd TestVoter":
        "Voters compare the length of the logs and not the term of the last entries.",
        "投票者只比较日志长度，不比较最后一条日志条目的任期。";
    COMMITS_OWN_SUFFIX = "r8" breaks ["StateMachineSafety"]
        from "Raft Figure 2, AppendEntries 5; copycat #265":
        "A follower commits up to the end of its own log instead of the end of what was sent.",
        "跟随者提交到自己日志的末尾，而不是本次消息所含日志条目的末尾。";
    TRUNCATES_ALWAYS = "r9" breaks ["QuorumLog"] from "Raft Figure 2, AppendEntries 3":
        "A follower cuts its log after the entry before the new ones, conflict or not.",
        "跟随者不论是否冲突，都把前一日志条目之后的内容截掉。";
    NO_SESSIONS = "r30" breaks ["SessionOnce"] from "Thesis §6.3":
        "The state machine keeps no sessions: a repeated request is performed again.",
        "状态机不保存会话：重复的请求会再次执行。";
    NO_RANDOM_TIMEOUT = "r36" breaks ["Progress"] from "Raft §9.3, Figure 16":
        "Election timeouts are not random: all wait equally long.",
        "选举超时没有随机化：大家等待的时间一样长。";
    REFUSAL_RESETS_TIMER = "r37" breaks ["Progress"] from "Raft Figure 2, Rules for followers":
        "A voter starts its election timeout anew even when it refuses the vote.",
        "投票者拒绝投票时也重置选举超时。";
    LEADER_GIVES_WAY = "r42" breaks ["LeaderAppendOnly"]
        from "Raft §5.3, Figure 3: Leader Append-Only":
        "A leader whose entries are refused gives way: it cuts its own log to where the follower's \
         agrees.",
        "领导者的日志条目被拒绝时反而让步：把自己的日志截到与跟随者一致之处。";
    NO_CONSISTENCY_CHECK = "r43" breaks ["LogMatching"] from "Raft Figure 2, AppendEntries 2":
        "A follower takes entries without comparing the term of the entry before them.",
        "跟随者接受日志条目时不比较前一日志条目的任期。";
    PRE_VOTE_RAISES_TERM = "r44" breaks ["PreVoteQuorum"] from "Thesis §9.6; etcd raft.go, Step":
        "A server adopts the term of a pre-vote request, as it does with any other message.",
        "服务器像对待其他消息一样，采用预投票请求中的任期。";
    IGNORES_OLD_PRE_VOTE = "r45" breaks ["Progress"] from "etcd raft.go, Step":
        "A server does not answer pre-vote requests for terms that are over.",
        "对于任期已经结束的预投票请求，服务器不作答复。";
    COUNTS_OLD_ANSWERS = "r46" breaks ["Progress"] from "Thesis §6.2; etcd raft.go, MsgCheckQuorum":
        "A leader that checks for its majority counts whoever has ever answered.",
        "领导者检查自己是否仍有多数时，把曾经应答过的服务器都算在内。";
    HANDS_OVER_EARLY = "r34" breaks ["TransferReady"] from "Thesis §3.10; rabbitmq/ra #636":
        "A leader hands over to a server that lacks entries of its log.",
        "领导者把领导权移交给日志缺少条目的服务器。";
    TAKES_REQUESTS_STILL = "r47" breaks ["TransferReady"] from "Thesis §3.10; hashicorp/raft #487":
        "A leader takes requests while it hands over.",
        "领导者在移交领导权期间仍接受请求。";
    MATCHES_OWN_LAST = "r10"
        breaks ["LeaderCompleteness", "StateMachineSafety", "CommitQuorum", "QuorumLog"]
        from "Raft Figure 2; adjoint-io/raft #86":
        "A leader takes any acknowledgement to cover its whole log as it is by then.",
        "领导者把任何确认都当作对自己当时整份日志的确认。";
    READS_BEFORE_OWN_COMMIT = "r12" breaks ["ReadFresh"] from "Thesis §6.4; etcd #7331":
        "A new leader serves reads before it has committed an entry of its own term.",
        "新领导者尚未提交本任期的日志条目就处理读取。";
    READS_WITHOUT_ROUND = "r13" breaks ["ReadFresh"]
        from "Thesis §6.4; Jepsen: etcd and Consul, 2014":
        "A leader serves reads without asking whether it still leads.",
        "领导者不确认自己是否仍在领导就处理读取。";
    COUNTS_OLD_ROUND = "r14" breaks ["ReadFresh"] from "etcd #20418":
        "A leader counts confirmations of an earlier round for a later read.",
        "领导者把较早一轮的确认算给之后的读取。";
    IGNORES_DRIFT = "r15" breaks ["ReadFresh"] from "Thesis §6.4.1":
        "A leader uses its lease to the end, with no margin for the drift of clocks.",
        "领导者把租约用到最后一刻，不为时钟偏差留余量。";
    KEEPS_LEASE = "r16" breaks ["ReadFresh"] from "Thesis §6.4.1; raft-rs #234":
        "A leader still reads by lease after it has told another server to campaign.",
        "领导者让另一台服务器参选之后，仍凭租约读取。";
    CHANGES_BEFORE_OWN_COMMIT = "r17"
        breaks ["LeaderCompleteness", "StateMachineSafety", "ConfigChain"]
        from "Ongaro, raft-dev, 2015":
        "A new leader changes the members before it has committed an entry of its own term.",
        "新领导者尚未提交本任期的日志条目就变更成员。";
    CHANGES_AT_ONCE = "r18" breaks [
        "ElectionSafety", "LogMatching", "LeaderCompleteness", "StateMachineSafety",
        "ElectionSafetyInv", "ConfigChain"
    ] from "Raft §6, Figure 10":
        "A leader changes several voters in one step, without a joint configuration.",
        "领导者不经联合配置，一步改变多个投票成员。";
    MAJORITY_OF_UNION = "r19" breaks ["LeaderCompleteness", "StateMachineSafety", "CommitQuorum"]
        from "Thesis §4.3":
        "In a joint configuration, one majority of all old and new voters together decides.",
        "联合配置中，只要新旧投票成员合在一起的多数同意即可。";
    LEAVES_JOINT_EARLY = "r20" breaks ["LeaderCompleteness", "StateMachineSafety", "ConfigChain"]
        from "Thesis §4.3; camunda #60086":
        "A leader leaves a joint configuration before it is committed.",
        "联合配置尚未提交，领导者就退出它。";
    CHANGES_OVERLAP = "r21" breaks ["LeaderCompleteness", "StateMachineSafety", "ConfigChain"]
        from "Thesis §4.1":
        "A leader begins the next membership change before the previous one is committed.",
        "上一次成员变更尚未提交，领导者就开始下一次。";
    NO_ROLLBACK = "r22"
        breaks ["LeaderCompleteness", "StateMachineSafety", "CommitQuorum", "ConfigChain"]
        from "Thesis §4.1":
        "A server keeps a configuration whose entry was cut from its log.",
        "配置条目已从日志中截掉，服务器却继续使用该配置。";
    REMOVED_COUNTS_ITSELF = "r23"
        breaks ["LeaderCompleteness", "StateMachineSafety", "CommitQuorum", "QuorumLog"]
        from "Thesis §4.2.2":
        "A leader that removes itself still counts itself towards the majority.",
        "正在移除自己的领导者仍把自己算入多数。";
    LEARNER_REFUSES_VOTE = "r24" breaks ["Progress"] from "Thesis §4.1; etcd #10998":
        "A server that is no voter by its own log refuses to vote.",
        "按自己的日志不是投票成员的服务器拒绝投票。";
    LEAVES_JOINT_TWICE = "r25" breaks ["ConfigChain"] from "etcd #12582":
        "A leader appends the entry that leaves a joint configuration a second time.",
        "领导者把退出联合配置的日志条目追加了两次。";
    SNAPSHOT_KEEPS_CONFLICT = "r26" breaks ["Progress"] from "Raft Figure 13; hashicorp/raft #697":
        "A follower installs a snapshot and keeps its own conflicting entry at the snapshot's last \
         index.",
        "跟随者安装快照后，仍保留快照最后索引处与之冲突的日志条目。";
    SNAPSHOT_DROPS_SUFFIX = "r27" breaks ["LeaderCompleteness", "StateMachineSafety", "QuorumLog"]
        from "Raft Figure 13; camunda #6092":
        "Any snapshot replaces a follower's whole log, even a late one that describes only a \
         prefix.",
        "任何快照都会取代跟随者的整份日志，哪怕它迟到且只涵盖日志的前缀。";
    SNAPSHOT_LACKS_SESSIONS = "r28" breaks ["StateMachineSafety", "SessionOnce", "SnapshotHash"]
        from "Thesis §5.1, §6.3":
        "A snapshot leaves out the sessions of clients.",
        "快照中没有客户端的会话。";
    COMPACTS_TOO_FAR = "r29" breaks ["Order", "SnapshotHash"] from "Thesis §5.1":
        "A snapshot replaces the whole log, even entries that are not committed yet.",
        "快照取代整份日志，连尚未提交的日志条目也不例外。";
    SUCCESSOR_ASKS_FIRST = "r35" breaks ["TransferReady"] from "canonical/raft #203":
        "A server that its leader tells to campaign asks for pre-votes first.",
        "被领导者要求参选的服务器先去请求预投票。";
    STORED_BY_INDEX = "r38" breaks [
        "LeaderCompleteness", "StateMachineSafety", "CommitQuorum", "QuorumLog", "PersistBeforeSend"
    ] from "etcd-io/raft, async_storage_writes_append_aba_race":
        "A follower takes a new entry for stored because its log reached that index before.",
        "日志先前已到达某个索引，跟随者就认为该处的新日志条目已经落盘。";
    SNAPSHOT_NOT_REPEATED = "r40" breaks ["Progress"] from "etcd #10308":
        "A leader waits for ever for the answer to a snapshot that was lost.",
        "快照丢失后，领导者永远等待它的答复。";
    STOPS_GOING_BACK = "r41" breaks ["Progress"] from "Raft §5.3; yugabyte-db #32876":
        "A leader goes back into older terms only once, and may never reach a follower's \
         conflicting entry.",
        "领导者只向更早的任期回退一次，可能永远到不了跟随者的冲突条目。";
    TWO_TERMS = "r48" breaks ["LeaderCompleteness", "StateMachineSafety", "QuorumLog", "Order"]
        from "Raft §5.1; nebula #685, #2405":
        "The term of an election binds a server only once it has a leader: until then the server \
         still follows a leader of an older term.",
        "选举中的任期要等有了领导者才约束服务器：在此之前，它仍会跟随旧任期的领导者。";
    REFUSES_REPEATED_VOTE = "r49" breaks ["VoteNotWithheld"] from "Raft Figure 2; akka-raft #29":
        "A server that has voted refuses every request of that term, even from the same candidate.",
        "投过票的服务器拒绝该任期的所有请求，即使来自同一位候选人。";
    REFUSES_OWN_LEADER = "r50" breaks ["VoteNotWithheld"] from "hashicorp/raft #606":
        "A server that hears a leader refuses every pre-vote, even to that leader.",
        "服务器只要认为有领导者，就拒绝所有预投票，连这位领导者的也不例外。";
    SNAPSHOT_LACKS_CONFIGURATION = "r51" breaks [
        "ElectionSafety", "LogMatching", "StateMachineSafety", "ElectionSafetyInv", "ConfigChain",
        "SnapshotHash"
    ] from "Thesis §5.1":
        "A snapshot leaves out the configuration: a server that loads it has the first members \
         again.",
        "快照中没有配置：载入它的服务器又回到最初的成员。";
}

// ---- what is often told differently

quorate_proto::corrections! {
    "Every term has a leader.",
    "每个任期都有一位领导者。" =>
        "At most one. After a split vote a term has none.",
        "最多一位。选票瓜分之后，该任期就没有领导者。";
    "A server votes for whoever has the higher term.",
    "谁的任期高，服务器就投给谁。" =>
        "It also has one vote in a term only, and gives it to nobody whose log is less up-to-date \
         than its own.",
        "它在一个任期中还只有一票，而且不会投给日志不如自己新的候选人。";
    "The candidate with the most complete log becomes leader.",
    "日志最完整的候选人成为领导者。" =>
        "Candidates are not compared with each other. Whoever has a majority of the votes first \
         leads.",
        "候选人之间并不互相比较，先获得多数票者即为领导者。";
    "An entry is committed when a majority has it.",
    "日志条目被多数服务器拥有即为已提交。" =>
        "That is so for entries of the leader's own term. An older one is committed only along \
         with one of these.",
        "只有领导者自己任期内的日志条目如此；更早的日志条目要随它们一起提交。";
}

// ---- examples: the storyline of a first lecture on Raft, then the figures of the paper

quorate_proto::presets! {
    "tour" = "What is what: a story of a minute", "一分钟看懂画面":
        "Three servers and a client: what the circles, the rings, the boxes and the moving \
         messages mean.",
        "三台服务器和一个客户端：圆圈、圆环、方格和移动的消息各是什么意思。" {
        "A at 30": "Three servers", "三台服务器" =>
            "A, B and C keep copies of the same data. One of them has to lead, and nobody does \
             yet.",
            "A、B、C 保存同样的数据。其中一台要当领导者，现在还没有。";
        "A at 120": "The ring is a timer", "圆环是定时器" =>
            "A server that hears nothing until its ring has run out tries to become the leader.",
            "圆环走完之前若没有收到任何消息，这台服务器就会尝试成为领导者。";
        "A at 184": "What moves is a message", "移动的是消息" =>
            "A's ring was the first to run out. Now A asks B and C for their votes in term 1. \
             Terms number the elections.",
            "A 的圆环最先走完。现在它向 B 和 C 请求任期 1 的选票。任期就是选举的编号。";
        "A WINS_ELECTION": "A leads", "A 成为领导者" =>
            "Its own vote and one more are a majority. The double ring marks the leader.",
            "自己的一票加上另一票，就是多数。双圈表示领导者。"
            asks "B and C have no leader either. What will they do?",
                "B 和 C 也还没有领导者。它们会怎么做？": 2 of
                "Campaign against A", "参选，与 A 竞争"
                | "Vote for A", "投票给 A"
                | "Wait for their own timers", "等自己的定时器到期";
        "A APPENDS_FOR_CLIENT": "A client, and the log", "客户端与日志" =>
            "X is a client and wants x to be 8. A writes that into its log, the boxes below it.",
            "X 是客户端，想把 x 设为 8。A 把这条命令写入日志，也就是下方的方格。";
        "2 have SET x 8": "Dashed: not final yet", "虚线：尚未确定" =>
            "A has sent the command to the others, and waits until one of them has it on disk.",
            "A 已把命令发给另外两台，正在等其中一台写入磁盘。";
        "A COMMITS": "Solid: committed", "实心：已经提交" =>
            "A knows that two of three have it on disk. It will survive the crash of any one of \
             them.",
            "A 得知三台中已有两台把它写入磁盘。任何一台崩溃，它都不会丢失。";
        "X answered 1": "X has its answer", "X 得到了答复" =>
            "That is all there is to read. Now try to break it: crash a server, or cut a link.",
            "画面就是这些。现在试着弄坏它：让一台服务器崩溃，或者切断一条链路。";
    };
    "single" = "One server", "一台服务器":
        "With one server, agreement is easy: it elects itself, writes SET 8 to its log and \
         answers.",
        "只有一台服务器时，达成一致很容易：它选自己为领导者，把 SET 8 写入日志，然后答复客户端。" {
        "A STARTS_ELECTION": "Nobody leads yet", "还没有领导者" =>
            "A has waited for its election timeout and heard nobody. So it asks for votes, and \
             begins with its own, which counts once it is on disk.",
            "A 等完了选举超时，没有听到任何消息。于是它开始请求投票，先投给自己；\
             这一票落盘后才算数。";
        "A WINS_ELECTION": "One of one is a majority", "一票就是多数" =>
            "There is no other server to ask. A leads term 1, and begins it with an empty log \
             entry, #1.",
            "没有别的服务器可问。A 领导任期 1，并先写入一条空的日志条目 #1。";
        "A APPENDS_FOR_CLIENT": "A command goes to the log first", "命令先写入日志" =>
            "SET 8 stands in the log as entry 2. It takes effect when it is committed, and here \
             that needs only A's own disk.",
            "SET 8 作为日志条目 2 写入日志。提交之后才生效，而这里只需要 A 自己的磁盘。";
        "X answered 1": "Agreement was easy", "达成一致很容易" =>
            "The client has its answer. With one server nothing can contradict it, and nothing \
             survives its disk.",
            "客户端得到了答复。只有一台服务器时没有谁能反对，但磁盘坏了也就什么都不剩。"
            asks "The only disk fails after the answer. What is left of the write?",
                "如果答复之后唯一的磁盘损坏，这次写入还在吗？": 2 of
                "All: it was committed", "还在，它已提交" | "Nothing", "不在了";
    };
    "three" = "Three servers agree", "三台服务器达成共识":
        "One server asks the others for their votes, becomes leader, and copies the client's \
         command to them. It counts as one of the majority itself.",
        "一台服务器向其他服务器请求投票，成为领导者，再把客户端的命令复制给它们。领导者自己也算在多数之内。" {
        "A candidate and A counts 1": "A asks for votes", "A 请求投票" =>
            "A's timeout ended first. It needs two votes of three, and its own is one.",
            "A 的超时最先结束。三票中它需要两票，自己的算一票。";
        "A WINS_ELECTION": "A leads term 1", "A 领导任期 1" =>
            "One more vote was enough. The third may come late or never. A first sends an empty \
             log entry, #1.",
            "再得一票就够了。第三票可以晚到，也可以不到。A 先发出一条空的日志条目 #1。";
        "2 have SET x 8": "Copied, not yet committed", "已复制，尚未提交" =>
            "SET 8 is in two logs. Its frame is dashed: the leader does not know yet that the copy \
             is on disk.",
            "SET 8 已在两份日志中。边框是虚线：领导者还不知道副本已经落盘。";
        "A COMMITS": "A majority has it", "多数已拥有" =>
            "Now SET 8 cannot be lost any more, and the client may be answered.",
            "现在 SET 8 不会再丢失，可以答复客户端了。"
            asks "Who will be the first to know that SET 8 is committed?",
                "谁最先知道 SET 8 已提交？": 2 of
                "The follower that has it", "存有它的跟随者"
                | "The leader", "领导者"
                | "All at once", "所有服务器同时知道";
        "3 have committed SET x 8": "Everybody knows", "大家都知道了" =>
            "The followers learn of the commit with the leader's next message and apply it, too.",
            "跟随者从领导者的下一条消息得知已提交，也随之应用。";
    };
    "election" = "Leader election", "领导者选举":
        "Everybody waits a random time between 150 and 300 ms. Whoever wakes first asks for \
         votes; a term has at most one leader, and may have none.",
        "每台服务器随机等待 150 至 300 毫秒，先醒来者请求投票。一个任期最多有一位领导者，也可能没有。" {
        "A candidate and A counts 1": "The first to wake asks for votes", "最先醒来者请求投票" =>
            "Each server waits a random time. A's was the shortest: it begins term 1, votes for \
             itself, and asks the others.",
            "每台服务器随机等待一段时间。A 的最短：它开始任期 1，投自己一票，再向其他服务器请求投票。";
        "GRANTS_VOTE": "One vote for each term", "每个任期只有一票" =>
            "Whoever asks first gets it, as the dashed arrow shows. The voter writes that down, so \
             that not even a crash gives it a second vote.",
            "先来者得票，如虚线箭头所示。投票者把它写入磁盘，即使崩溃也不会投出第二票。";
        "A WINS_ELECTION": "Three of five are enough", "五票中三票就够" =>
            "Two majorities always share a server, and that server has one vote. So term 1 has no \
             other leader.",
            "任意两个多数派总有共同的服务器，而它只有一票。所以任期 1 不会有第二位领导者。"
            asks "How many servers could win term 1, if several campaigned?",
                "如果有几台服务器同时参选，任期 1 最多能有几台当选？": 2 of
                "Two", "两台"
                | "One", "一台"
                | "All that are quick enough", "足够快的都能当选";
        "A COMMITS and 4 follower": "Heartbeats keep it so", "心跳维持现状" =>
            "From now on A sends heartbeats. Each refills a follower's ring, so that no timer \
             expires.",
            "此后 A 定期发送心跳。每次心跳都让跟随者的圆环重新计时，因此谁也不会超时。";
    };
    "replication" = "Log replication", "日志复制":
        "SET 5, then ADD 2. The leader sends each entry at once, commits it when a majority of \
         the cluster (itself included) has it on disk, and tells the followers with its next \
         message.",
        "先 SET 5，再 ADD 2。领导者立即发送每条日志条目；集群的多数（含自己）落盘后即提交，并在下一条消息中告知跟随者。" {
        "A WINS_ELECTION": "A leads", "A 成为领导者" =>
            "All commands go through A, in one order.",
            "所有命令都经过 A，排成一个顺序。";
        "A APPENDS_FOR_CLIENT": "SET 5 enters A's log", "SET 5 进入 A 的日志" =>
            "A sends it to the others at once, together with the place of the entry before it.",
            "A 立即把它发给其他服务器，并附上前一日志条目的位置。";
        "A COMMITS": "Committed", "已提交" =>
            "One follower has confirmed that it is on disk, and A has it, too: two of three.",
            "一个跟随者已确认落盘，加上 A 自己，就是三台中的两台。";
        "3 have ADD x 2": "The next command", "下一条命令" =>
            "ADD 2 stands behind SET 5 in every log. Equal logs make equal states.",
            "在每份日志中 ADD 2 都在 SET 5 之后。日志相同，状态就相同。"
            asks "ADD 2 comes next. Could a follower perform it before SET 5?",
                "接下来是 ADD 2。跟随者可能先于 SET 5 执行它吗？": 2 of
                "Yes, if messages overtake", "可能，如果消息乱序"
                | "No, never", "绝不可能";
        "3 have committed ADD x 2": "5, then 7, everywhere", "每台服务器上都先变成 5，再变成 7" =>
            "All three servers have performed the same commands in the same order.",
            "三台服务器以相同顺序执行了相同的命令。";
    };
    "re-election" = "The leader crashes", "领导者崩溃后重新选举":
        "Without heartbeats a follower's patience ends, and a new term begins. The old leader \
         comes back as a follower and catches up.",
        "收不到心跳，跟随者等待超时，新的任期开始。旧领导者回来后成为跟随者，并补齐日志。" {
        "3 have committed SET x 5": "All is well", "一切正常" =>
            "A leads, and SET 5 is committed on all three servers.",
            "A 正在领导，SET 5 已在三台服务器上提交。";
        "crash A": "The leader is gone", "领导者没了" =>
            "Nobody is told. The others will notice by the silence.",
            "没有谁会收到通知，其他服务器只能从沉默中察觉。"
            lets "Crash the leader, A.", "让领导者 A 崩溃。";
        "B candidate and B counts 1": "B has waited long enough", "B 等够了" =>
            "No heartbeat came for its whole timeout. It tries to lead term 2.",
            "整个超时期间都没有心跳。它尝试领导任期 2。";
        "B WINS_ELECTION": "A new leader, a new term", "新的领导者，新的任期" =>
            "B has everything that was committed: C would not have voted for a log less \
             up-to-date than its own.",
            "B 拥有所有已提交的内容：若它的日志不如 C 的新，C 不会投给它。"
            asks "When would C refuse to vote for B?", "什么情况下 C 会拒绝投给 B？": 2 of
                "If A might return", "A 可能回来"
                | "If its own log were ahead", "自己的日志比 B 的新";
        "start A": "A comes back", "A 回来了" =>
            "It still knows its term and its log, but not that it led.",
            "它仍记得自己的任期和日志，却不记得自己领导过。"
            lets "Start A again.", "重新启动 A。";
        "A TAKES_ENTRIES": "A follows", "A 成为跟随者" =>
            "It sees a higher term and takes what it lacks from B. To lead, it must win a new one.",
            "它看到更高的任期，从 B 那里补上缺少的内容。要再领导，就得赢得新的任期。"
            asks "When will A lead again?", "A 何时会再次领导？": 2 of
                "When it has caught up", "追上进度之后"
                | "If it wins a later term", "赢得更晚的任期之后";
    };
    "split-vote" = "A split vote", "选票瓜分":
        "Four servers, two candidates at the same moment: two votes each, three needed. Nobody \
         wins the term; fresh random timeouts decide the next one.",
        "四台服务器，两位候选人同时参选：各得两票，而需要三票。本任期无人当选，重新随机的超时决定下一任期。" {
        "2 candidate and A counts 1 and C counts 1": "Two campaign at once", "两台同时参选" =>
            "A and C woke at the same moment, and each has voted for itself.",
            "A 与 C 同时醒来，各投自己一票。";
        "A counts 2 and C counts 2": "Two votes each", "各得两票" =>
            "Three of four are needed. All votes of term 1 are given, so term 1 will never have a \
             leader.",
            "四票中需要三票。任期 1 的票都投完了，所以任期 1 永远不会有领导者。";
        "D candidate and D counts 1": "Chance breaks the tie", "靠随机打破平局" =>
            "Timeouts are random. This time D is well ahead of the others, and asks in term 2.",
            "超时是随机的。这一次 D 比别人早得多，在任期 2 中请求投票。"
            asks "Nobody has three votes. What happens now?", "谁都没有三票。接下来会怎样？": 2 of
                "Term 1 is voted on again", "任期 1 重新投票" |
                "Somebody begins term 2", "有服务器开始任期 2" |
                "Nothing, for ever", "永远停在这里";
        "D WINS_ELECTION": "Term 2 has a leader", "任期 2 有了领导者" =>
            "A term without a leader costs time and nothing else.",
            "没有领导者的任期只是耗费时间，没有别的损失。";
    };
    "partition" = "Two leaders in a partition, then healing", "网络分区中的两位领导者，以及网络恢复":
        "The old leader B keeps A only: its SET 3 reaches two of five and never commits. C leads \
         a later term and commits SET 8. When the network heals, B sees the higher term and steps \
         down; A and B drop SET 3 and take over SET 8.",
        "旧领导者 B 只剩 A：SET 3 只到五台中的两台，始终无法提交。C 在更高的任期中领导，并提交 SET 8。\
         网络恢复后，B 看到更高的任期而退位；A 与 B 丢弃 SET 3，接受 SET 8。" {
        "B at 390": "B leads term 1", "B 领导任期 1" =>
            "So far it is the only leader.",
            "目前它是唯一的领导者。";
        "cut AB-CDE": "The network parts", "发生网络分区" =>
            "B still reaches A. The other three hear nothing of B any more.",
            "B 身边还有 A。另外三台再也收不到 B 的消息。"
            lets "Cut A and B off from the others.", "把 A 和 B 与其他服务器断开。";
        "2 leader": "Two leaders at once", "同时有两位领导者" =>
            "C leads term 2, and B does not know that. That is allowed: there is one leader in \
             each term.",
            "C 领导任期 2，而 B 并不知道。这是允许的：每个任期各有一位领导者。";
        "B counts 2": "B cannot commit", "B 无法提交" =>
            "SET 3 is on two disks of five. B waits for a third, and its client waits, too.",
            "SET 3 在五个磁盘中的两个上。B 在等第三个，它的客户端也在等。";
        "3 have committed SET x 8": "C can", "C 可以提交" =>
            "SET 8 is on three disks of five, and Y has its answer.",
            "SET 8 在五个磁盘中的三个上，Y 得到了答复。";
        "B STEPS_DOWN": "B gives way", "B 让位" =>
            "It sees term 2 and follows. SET 3 was never committed, so it may go.",
            "它看到任期 2，转为跟随者。SET 3 从未提交，所以可以被删除。"
            asks "The network is about to heal. What becomes of SET 3?", "网络即将恢复。SET 3 会怎样？": 2 of
                "It is committed, too", "它也会被提交" |
                "A and B drop it", "A 和 B 会丢弃它" |
                "It moves behind SET 8", "它会排到 SET 8 之后";
        "5 have SET x 8": "One log again", "又是同一份日志" =>
            "SET 3 is gone from all logs. Its client was never told that it had been done.",
            "SET 3 已从所有日志中消失。它的客户端也从未被告知命令已执行。";
    };
    "log-repair" = "Repairing a follower's log", "修复跟随者的日志" with logs:
        "The leader sends entry 8 with (7, term 4) before it; the follower has another entry 7 \
         and refuses. The leader goes back to (6, term 3), which matches, and overwrites the \
         rest. Only what really conflicts is deleted.",
        "领导者发送日志条目 8，其前一项为（7，任期 4）；跟随者的第 7 项不同，于是拒绝。领导者回退到（6，任期 3），两者一致，其后的内容被覆盖。只有真正冲突的部分才会删除。" {
        "A WINS_ELECTION": "Two logs that differ", "两份不同的日志" =>
            "Entry 7 is of term 3 in B's log, and of term 4 in A's. The leader's log counts.",
            "第 7 项在 B 的日志中属于任期 3，在 A 的日志中属于任期 4。以领导者的日志为准。";
        "B REFUSES_ENTRIES": "Something is wrong before", "前一条日志不匹配" =>
            "A sends entry 8 and says what stands before it. B has something else there, and \
             refuses.",
            "A 发送日志条目 8，并说明它前面是什么。B 在那里的内容不同，于是拒绝。";
        "A GOES_BACK": "One step back", "后退一步" =>
            "A tries an earlier entry, until the two agree.",
            "A 改用更早的日志条目再试，直到双方一致。";
        "B CUTS_LOG": "Cut at the conflict", "从冲突处截断" =>
            "B replaces its entry 7 and keeps the rest. Had it been committed, A would have it.",
            "B 换掉自己的日志条目 7，其余保留。假如它提交过，A 就一定有它。"
            asks "Can B's entry 7 have been committed?", "B 的日志条目 7 可能提交过吗？": 2 of
                "Yes, in term 3", "可能，在任期 3" | "No", "不可能";
    };
    "figure-7" = "Figure 7: six ways to differ", "图 7：日志不一致的六种情形" with logs:
        "The logs of the paper's Figure 7. A is elected for term 8 and brings all six followers \
         in line, whether they miss entries, have extra ones, or both.",
        "论文图 7 中的日志。A 当选任期 8 的领导者，使六个跟随者与自己一致：有的缺日志条目，有的多，有的又缺又多。" {
        "A WINS_ELECTION": "Six ways to differ", "六种差异" =>
            "Each box shows the term of an entry. The logs lack entries, have more than the \
             leader, or both. All can come about by crashes.",
            "方格中的数字是任期。有的日志缺少条目，有的比领导者多，有的两者兼有。\
             都可能由崩溃造成。";
        "E CUTS_LOG": "Extra entries are cut", "多余的被截掉" =>
            "E had two entries of term 7 that nobody else ever had. A's entry of term 8 has \
             replaced them.",
            "E 原有两条任期 7 的日志条目，别的服务器从未有过。现在已换成 A 的任期 8 条目。"
            asks "E's log is longer than the leader's. What becomes of the rest?",
                "E 的日志比领导者的长。多出的部分会怎样？": 2 of
                "The leader fetches it", "被领导者取走"
                | "It is deleted", "被删除"
                | "It stays at the end", "留在末尾";
        "G CUTS_LOG": "The longest way back", "退得最远的一台" =>
            "G had led terms 2 and 3 alone. A found in two steps where their logs agree, and G has \
             replaced all after entry 3.",
            "G 曾独自领导任期 2 和 3。A 只用两步就找到双方日志的一致之处，\
             G 换掉了条目 3 之后的全部内容。";
        "A COMMITS": "All seven are alike", "七份日志相同" =>
            "The leader never changed an entry of its own.",
            "领导者从未改动自己的任何日志条目。";
    };
    "figure-8" = "Figure 8: a majority is not enough", "图 8：多数还不够" with logs:
        "A leads term 4 and copies an entry of term 2 to a majority. It does not commit it, and \
         rightly so: E, with an entry of term 3, can still win and overwrite it.",
        "A 在任期 4 中把任期 2 的日志条目复制到多数服务器，却不提交，这是对的：拥有任期 3 日志条目的 E 仍可能当选并覆盖它。" {
        "A WINS_ELECTION": "An old entry is left over", "留下一条旧日志条目" =>
            "A leads term 4. Its entry 2 is of term 2 and stands on two disks.",
            "A 领导任期 4。它的日志条目 2 属于任期 2，在两个磁盘上。";
        "A WAITS_FOR_OWN_TERM": "A majority has it, and it is not committed", "多数已有，却不提交" =>
            "Entry 2 is on three disks now. But it is of an older term, and A does not count such \
             entries.",
            "日志条目 2 现在在三个磁盘上。但它属于更早的任期，A 不以计数的方式提交它。";
        "E WINS_ELECTION": "E wins without it", "E 没有它也能当选" =>
            "A is down. E's last entry is of term 3, later than term 2. So B, C and D may vote for \
             it.",
            "A 已崩溃。E 的最后一条属于任期 3，晚于任期 2，所以 B、C、D 可以投给它。"
            asks "Entry 2 is on three disks of five. Can it still be lost?",
                "日志条目 2 已在五个磁盘中的三个上。它还会丢失吗？": 1 of
                "Yes", "会" | "No, a majority has it", "不会，多数已经拥有它";
        "B CUTS_LOG": "The majority was no protection", "多数并未保护它" =>
            "B has overwritten entry 2, and C is next. Had A committed it, a promise to a client \
             would be broken now. Remove rule r1 to see that.",
            "B 已覆盖日志条目 2，接着是 C。假如 A 当时提交了它，对客户端的答复就被违背了。\
             去掉规则 r1 即可看到。";
    };
    "transfer" = "Handing over the lead", "移交领导权":
        "A's machine is about to be shut down. Instead of letting the others find out by the \
         silence, A hands over to C.",
        "A 所在的机器即将停机。A 不必让其他服务器从沉默中察觉，而是先把领导权移交给 C。" {
        "start C": "C was away", "C 刚回来" =>
            "It missed SET 5.",
            "它错过了 SET 5。";
        "order A transfer C": "An operator wants C to lead", "运维人员要 C 来领导" =>
            "A takes no more requests. But C must not campaign yet: nobody would vote for it.",
            "A 不再接受请求。但 C 还不能参选：没有谁会投给它。"
            lets "Let A hand over to C.", "让 A 把领导权移交给 C。";
        "A SENDS_TIMEOUT_NOW": "Now C has everything", "现在 C 什么都有了" =>
            "A tells it not to wait for its election timeout.",
            "A 告诉它不必等选举超时。";
        "C WINS_ELECTION": "C leads", "C 成为领导者" =>
            "It won an election like any other, so this is as safe. But nobody had to wait for a \
             timeout first.",
            "这仍是一次普通的选举，所以同样安全，只是不必先等待超时。"
            asks "A has picked C. Does C still need votes?",
                "A 已指定 C 接任。C 还需要选票吗？": 1 of
                "Yes, a majority", "需要多数票" | "No", "不需要";
        "C has committed ADD x 2": "X is answered by C", "C 答复 X" =>
            "Now A can be shut down, and nobody will notice.",
            "现在可以关闭 A，不会有谁察觉。";
    };
    "grow-at-once" = "From three servers to five, the wrong way", "从三台到五台：错误的做法":
        "C takes in two servers in one step (rule r18 is taken out). The old and the new members \
         then have majorities that share no server.",
        "C 一步加入两台服务器（已去掉规则 r18）。于是新旧成员各有一个多数派，彼此没有交集。" {
        "C COMMITS": "Three members, two spare servers", "三个成员，两台备用" =>
            "A, B and C are the cluster, and C leads. D and E are no members yet.",
            "A、B、C 组成集群，由 C 领导。D 和 E 还不是成员。";
        "C APPENDS_CONFIGURATION": "Five voters in one step", "一步变成五个投票成员" =>
            "The new members are an entry of the log, marked ±. The network is cut, so A and B \
             will not get it.",
            "新的成员名单是一条日志条目，标为 ±。网络已断开，A 和 B 收不到它。";
        "D WINS_ELECTION": "Three of five", "五票中的三票" =>
            "D has timed out early and wins term 2 with C and E. By their logs the cluster has \
             five voters.",
            "D 提前超时，凭 C 和 E 的票赢得任期 2。按它们的日志，集群有五个投票成员。";
        "A WINS_ELECTION and D leader": "Two of three", "三票中的两票" =>
            "A server goes by its own log, and A's still names three voters. Term 2 now has two \
             leaders.",
            "服务器以自己的日志为准，而 A 的日志中仍是三个投票成员。任期 2 现在有两位领导者。"
            asks "A is about to campaign, and reaches only B. What will happen?",
                "A 即将参选，但只能联系到 B。结果会怎样？": 3 of
                "It loses", "它会落选" |
                "It wins term 3", "它赢得任期 3" |
                "It wins term 2, too", "它也赢得任期 2";
        "X answered 1 and Y answered 1 and 2 leader": "Two clusters", "两个集群" =>
            "X is told that x is 3, and Y that it is 8. Both commands are committed, in logs that \
             contradict each other.",
            "X 得知 x 是 3，Y 得知 x 是 8。两条命令都已提交，所在的日志却互相矛盾。";
    };
    "joint-consensus" = "From three servers to five, by joint consensus", "从三台到五台：联合共识":
        "C takes in D and E while A and B are cut off. In between, every decision needs a majority \
         of the old voters and one of the new.",
        "A 和 B 被断开时，C 加入 D 和 E。过渡期间，每个决定都需要旧投票成员的多数和新投票成员的多数。" {
        "C CATCHES_UP": "First the log, then the vote", "先复制日志，再给投票权" =>
            "An operator wants D and E in the cluster. They first copy the log, so that no commit \
             has to wait for that later.",
            "运维人员要让 D 和 E 加入集群。它们先复制日志，免得以后的提交因此等待。";
        "C APPENDS_JOINT": "Old and new together", "新旧配置并存" =>
            "Entry 2, marked ±, names both sets of voters: ABC and ABCDE. C goes by it at once, \
             and needs a majority of each.",
            "标为 ± 的日志条目 2 同时列出两组投票成员：ABC 与 ABCDE。C 立即以它为准，需要每一组的多数。"
            asks "C will append the change, and reaches only D and E. Can it commit it?",
                "C 将追加这次变更，但只能联系到 D 和 E。它能提交吗？": 2 of
                "Yes, they are three of five", "能，五台中已有三台" |
                "No, it needs A or B", "不能，还需要 A 或 B" |
                "No, it needs all five", "不能，需要全部五台";
        "C at 560": "Three of five are not enough", "五台中的三台还不够" =>
            "Of the old voters only C has entry 2. A and B could still elect a leader, so C, D and \
             E must not decide alone.",
            "旧投票成员中只有 C 有日志条目 2。A 和 B 仍能选出领导者，所以 C、D、E 不能独自作决定。";
        "C APPENDS_CONFIGURATION": "Both majorities have it", "两个多数派都有了" =>
            "The network has healed, and entry 2 is committed. Only now does C append entry 3, \
             which names the new voters alone.",
            "网络已恢复，日志条目 2 已提交。直到此时，C 才追加只列出新投票成员的日志条目 3。";
        "5 have committed SET x 8": "A cluster of five", "五台服务器的集群" =>
            "From now on any three decide. At no moment could the old and the new voters decide \
             apart.",
            "此后任意三台即可作决定。自始至终，新旧投票成员都不可能各自为政。";
    };
    "one-at-a-time" = "From three servers to five, one at a time", "从三台到五台：每次一台":
        "If only one voter comes or goes, every old majority meets every new one. So no joint \
         configuration is needed.",
        "每次只增减一个投票成员时，新旧多数派必有交集，因此不需要联合配置。" {
        "A CATCHES_UP": "Two servers are to join", "两台服务器要加入" =>
            "D and E first copy the log. Until then they have no vote.",
            "D 和 E 先复制日志，在此之前没有投票权。";
        "A APPENDS_CONFIGURATION": "D first", "先加入 D" =>
            "Entry 3, marked ±, makes D a voter, and counts before it is committed. Any three of \
             ABCD meet any two of ABC.",
            "标为 ± 的日志条目 3 让 D 成为投票成员，尚未提交就已生效。\
             ABCD 中的任意三台与 ABC 中的任意两台必有交集。"
            asks "A will add D first. Which majority commits that entry?",
                "A 将先加入 D。这条日志条目由哪个多数派提交？": 2 of
                "Two of ABC", "ABC 中的两台" |
                "Three of ABCD", "ABCD 中的三台";
        "A COMMITS_CONFIGURATION": "Then E", "再加入 E" =>
            "Entry 3 is committed. Only now does A append entry 4, which adds E.",
            "日志条目 3 已提交。直到此时，A 才追加日志条目 4，让 E 加入。";
        "3 have committed SET x 8": "Two may fail", "可以容忍两台故障" =>
            "B and C are down, which would have stopped the cluster of three. A, D and E have \
             committed SET 8.",
            "B 和 C 都已停机，三台的集群会就此停摆。而 A、D、E 提交了 SET 8。";
    };
    "removed" = "Removing a follower, then the leader", "先移除跟随者，再移除领导者":
        "D is removed while it is cut off, and comes back with a higher term. Then the leader \
         removes itself.",
        "D 在断开期间被移除，又带着更高的任期回来。随后领导者移除自己。" {
        "A COMMITS_CONFIGURATION": "D is removed", "D 被移除" =>
            "The voters are A, B and C now. D is cut off and does not know.",
            "现在的投票成员是 A、B、C。D 已被断开，并不知情。";
        "D at 780": "D campaigns in vain", "D 徒劳地参选" =>
            "It hears no leader, so its term has grown beyond that of A.",
            "它收不到领导者的消息，任期已经超过了 A。";
        "A REFUSES_OUTSIDER": "A leads on", "A 继续领导" =>
            "While there is a leader, a server that is no voter gets no vote and changes nobody's \
             term.",
            "只要有领导者，非投票成员就得不到选票，也改变不了别人的任期。"
            asks "The network is about to heal. What will A do when D asks for its vote?",
                "网络即将恢复。D 来请求投票时，A 会怎么做？": 3 of
                "Vote for D", "投票给 D" |
                "Refuse, and step down", "拒绝，并退位" |
                "Refuse, and lead on", "拒绝，并继续领导";
        "A APPENDS_CONFIGURATION": "A removes itself", "A 移除自己" =>
            "A still leads, but its own copy no longer counts: it needs both B and C.",
            "A 仍在领导，但自己的副本不再算数：它需要 B 和 C 都确认。";
        "A IS_REMOVED": "A steps down", "A 退位" =>
            "The change is committed, so B and C can go on without A.",
            "变更已提交，B 和 C 没有 A 也能继续。";
        "WINS_ELECTION": "A cluster of two", "两台服务器的集群" =>
            "After an election timeout the remaining voters have elected one of them.",
            "选举超时之后，剩下的投票成员从彼此之中选出了领导者。";
    };
    "snapshot" = "Too far behind", "落后太多" with logs:
        "While C is down, the others replace their logs by snapshots. The entries that C needs no \
         longer exist.",
        "C 停机期间，其他服务器用快照取代了日志。C 所需的日志条目已不复存在。" {
        "crash C": "C goes down", "C 停机" =>
            "Its log ends with entry 1. A and B go on without it.",
            "它的日志只到条目 1。A 和 B 继续工作。";
        "A TAKES_SNAPSHOT": "The state instead of the entries", "用状态代替日志条目" =>
            "A drops entries 1 to 4 and keeps a snapshot of what they made: x = 7, y = 7, the \
             members, and its last answers to X.",
            "A 丢弃日志条目 1 至 4，只把结果存为快照：x = 7、y = 7、成员名单，\
             以及给 X 的最近答复。";
        "A SENDS_SNAPSHOT": "Entry 2 is gone", "日志条目 2 已经没有了" =>
            "C is back and needs entry 2. A sends its snapshot instead, in three parts.",
            "C 回来了，需要日志条目 2。A 改发快照，分成三块。";
        "C INSTALLS_SNAPSHOT": "C skips to index 4", "C 直接跳到索引 4" =>
            "With the last part C takes over the state. It never performs the commands that made \
             it.",
            "收到最后一块后，C 直接采用这份状态，不必执行产生它的那些命令。"
            asks "C has missed four commands. How many of them will it perform itself?",
                "C 错过了四条命令。其中几条要由它自己执行？": 2 of
                "None", "一条也不用" |
                "One", "一条" |
                "All four", "全部四条";
        "C has committed SET x 8": "The rest comes from the log", "其余的来自日志" =>
            "SET 8 came after the snapshot, so C gets it as an ordinary entry and performs it.",
            "SET 8 在快照之后，所以 C 照常收到这条日志条目并执行它。";
    };
    "deposed-read" = "A read from a deposed leader", "向已被取代的领导者读取":
        "A read need not go through the log. But a leader may have been replaced without knowing, \
         so with ReadIndex it asks a majority first.",
        "读取不必经过日志。但领导者可能已被取代而不自知，所以 ReadIndex 要求它先询问多数服务器。" {
        "A IS_CONFIRMED": "A read without an entry", "不写日志的读取" =>
            "X reads x. A majority has confirmed that A still leads, so A answers 5. Nothing was \
             written to a disk.",
            "X 读取 x。多数服务器确认 A 仍是领导者，于是 A 答复 5。没有任何磁盘写入。";
        "B has committed SET x 8 and A leader": "A is replaced", "A 已被取代" =>
            "B leads term 2 and has committed SET 8. A is cut off, and still takes itself for the \
             leader.",
            "B 领导任期 2，并已提交 SET 8。A 被断开，仍以为自己是领导者。";
        "A at 840": "No confirmation, no answer", "没有确认，就不答复" =>
            "Nobody confirms A, so X waits. It can still ask another server.",
            "没有服务器确认 A，所以 X 只能等待。它还可以去问别的服务器。"
            asks "X is about to ask A for x again. What will it get?",
                "X 即将再次向 A 读取 x。它会得到什么？": 3 of
                "The value 5", "值 5" |
                "The value 8", "值 8" |
                "No answer", "得不到答复";
        "A READS_LOCALLY": "Without the confirmation", "省去确认之后" =>
            "Now rule r13 is taken out, and A answers at once. Y reads 5, although it has set x to \
             8 itself.",
            "现在去掉规则 r13，A 立即答复。Y 明明已把 x 设为 8，却读到了 5。";
    };
    "lease" = "Reading by lease", "凭租约读取":
        "With every heartbeat the voters promise to elect nobody else for 600 ms. That saves a \
         round trip for each read, and delays the next election.",
        "每次心跳，投票成员都保证 600 毫秒内不另选领导者。每次读取因此省去一次往返，代价是推迟下一次选举。" {
        "cut A-BC": "A is cut off", "A 被断开" =>
            "A leads, and x is 5. B and C have just renewed its lease: for 600 ms they will elect \
             nobody else.",
            "A 正在领导，x 是 5。B 和 C 刚为它续过租约：600 毫秒内不另选领导者。";
        "A READS_BY_LEASE": "Cut off, and still right", "虽被断开，答复依然正确" =>
            "While the lease lasts, nobody else can lead, so nobody can have changed x.",
            "租约有效期间不会有别的领导者，也就没有谁能改动 x。"
            asks "X is about to ask A for x. Can A safely answer?",
                "X 即将向 A 读取 x。A 能安全地答复吗？": 1 of
                "Yes", "能" |
                "No, it reaches no majority", "不能，它联系不到多数";
        "AWAITS_LEASE": "The election has to wait", "选举只能等待" =>
            "An election timeout has passed, but the lease has not. Until it has, no write can be \
             committed.",
            "选举已经超时，租约却还没到期。在此之前，任何写入都无法提交。";
        "2 have committed SET x 8": "A new leader", "新的领导者" =>
            "After the lease B and C have elected a leader and committed SET 8.",
            "租约到期后，B 和 C 选出了领导者，并提交了 SET 8。";
        "A CONFIRMS_LEADERSHIP": "A's lease ended first", "A 的租约先到期" =>
            "A counts only 400 of the 600 ms, since clocks may be off by 20 %. For this read it \
             has to ask, and nobody will confirm it.",
            "考虑到时钟可能偏差 20%，600 毫秒中 A 只算 400 毫秒。这次读取它必须先询问，而没有谁会确认它。";
    };
}
