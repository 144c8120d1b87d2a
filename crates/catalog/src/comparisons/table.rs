//! The comparison table: five protocols, eight questions, and the lesson step that demonstrates
//! each answer.

use quorate_proto::{Phrase, phrase};

/// A column of the table, which describes one protocol.
pub struct TableColumn {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The heading.
    pub title: &'static Phrase<0>,
    /// The kind of protocol.
    pub kind: &'static Phrase<0>,
    /// True if the protocol solves a different problem and is listed only for contrast.
    pub is_contrast: bool,
}

/// A question and its answers.
pub struct TableRow {
    /// The heading.
    pub title: &'static Phrase<0>,
    /// The answers.
    pub answers: TableAnswers,
}

/// A row's answers, in the order of [`TABLE_COLUMNS`].
pub enum TableAnswers {
    /// Answers in prose.
    Claims(&'static [TableClaim; 5]),
    /// Answers given as comma-separated field names.
    Identifiers(&'static [TableClaim; 5]),
    /// The measured number of messages per write.
    Messages,
    /// The measured failover time. For a protocol without failover, the table shows this claim
    /// instead.
    Failover(&'static TableClaim),
    /// Production systems that use the protocol.
    Users(&'static [TableAdopters; 5]),
}

/// A statement about a protocol, and the lesson step that demonstrates it.
pub struct TableClaim {
    /// The short answer.
    pub answer: &'static Phrase<0>,
    /// One sentence of explanation.
    pub note: &'static Phrase<0>,
    /// The ID of one of the protocol's examples.
    pub example: &'static str,
    /// The step number, starting at 1.
    pub step: usize,
    /// A condition that holds at this step. Tests use the condition to verify that the step still
    /// demonstrates the claim.
    pub evidence: &'static str,
}

/// The systems that use a protocol.
pub struct TableAdopters {
    /// The names of the systems.
    pub systems: &'static str,
    /// The ID of the protocol used to replay incidents from these systems.
    pub incident_protocol: &'static str,
}

macro_rules! claim {
    ($example:literal $step:literal $evidence:literal:
        $answer:literal, $chinese_answer:literal => $note:literal, $chinese_note:literal) => {
        TableClaim {
            answer: phrase!($answer, $chinese_answer),
            note: phrase!($note, $chinese_note),
            example: $example,
            step: $step,
            evidence: $evidence,
        }
    };
}

/// The columns of the table.
pub static TABLE_COLUMNS: [TableColumn; 5] = [
    TableColumn {
        protocol: "raft",
        title: phrase!("Raft", "Raft"),
        kind: phrase!("consensus, replicated log", "共识，日志复制"),
        is_contrast: false,
    },
    TableColumn {
        protocol: "multi-paxos",
        title: phrase!("Multi-Paxos", "Multi-Paxos"),
        kind: phrase!("consensus, replicated log", "共识，日志复制"),
        is_contrast: false,
    },
    TableColumn {
        protocol: "zab",
        title: phrase!("ZAB", "ZAB"),
        kind: phrase!("primary-backup broadcast", "主备原子广播"),
        is_contrast: false,
    },
    TableColumn {
        protocol: "totem",
        title: phrase!("Totem", "Totem"),
        kind: phrase!("total order broadcast", "全序广播"),
        is_contrast: false,
    },
    TableColumn {
        protocol: "anti-entropy",
        title: phrase!("Gossip", "Gossip"),
        kind: phrase!("for contrast: no consensus", "作为对照：没有共识"),
        is_contrast: true,
    },
];

/// The rows of the table.
pub static TABLE_ROWS: [TableRow; 8] = [
    TableRow {
        title: phrase!("Leader election", "Leader 选举"),
        answers: TableAnswers::Claims(&ELECTION),
    },
    TableRow {
        title: phrase!("Ordering ID", "排序标识"),
        answers: TableAnswers::Identifiers(&ORDERING),
    },
    TableRow {
        title: phrase!("Commit rule", "提交规则"), answers: TableAnswers::Claims(&COMMIT)
    },
    TableRow {
        title: phrase!("Recovery", "故障恢复"), answers: TableAnswers::Claims(&RECOVERY)
    },
    TableRow { title: phrase!("Reads", "读取"), answers: TableAnswers::Claims(&READS) },
    TableRow {
        title: phrase!("Messages per write", "每次写入的消息数"),
        answers: TableAnswers::Messages,
    },
    TableRow {
        title: phrase!("Failover time", "故障切换时间"),
        answers: TableAnswers::Failover(&NO_FAILOVER),
    },
    TableRow { title: phrase!("Used by", "实际应用"), answers: TableAnswers::Users(&USERS) },
];

static ELECTION: [TableClaim; 5] = [
    claim!("re-election" 4 "B WINS_ELECTION and B has SET x 5":
        "Majority vote, up-to-date log", "多数派投票，日志足够新" =>
        "One vote per term; voters reject a candidate whose log is behind.",
        "每个任期只投一票，不投给日志落后的 Candidate。"),
    claim!("why-phase-1" 3 "C ADOPTS and C leader":
        "Highest ballot", "提案编号最大者" =>
        "Any node can win, even with an incomplete log.",
        "任何节点都能当选，即使日志不完整。"),
    claim!("election" 2 "A CHANGES_VOTE_BY_EPOCH":
        "Highest epoch, then zxid", "先比 epoch，再比 zxid" =>
        "Votes converge on the latest history; server ID breaks ties.",
        "各节点改投事务日志最新的节点，日志相同时比较服务器 ID。"),
    claim!("members" 2 "A PROPOSES_RING":
        "No leader", "没有 Leader" =>
        "Members agree on a ring; only the token holder sends.",
        "成员协商组成环，持有令牌的节点发送消息。"),
    claim!("compare" 1 "A TAKES_UPDATE":
        "No leader", "没有 Leader" =>
        "Every node accepts writes.", "每个节点都接受写入。"),
];

static ORDERING: [TableClaim; 5] = [
    claim!("log-repair" 2 "B REFUSES_ENTRIES":
        "term, index", "term, index" =>
        "The log has no gaps.", "日志没有空洞。"),
    claim!("hole" 3 "A CHOSEN and B has SET y 3":
        "slot", "slot" =>
        "Slots can be chosen in any order.", "各槽位可以乱序选定。"),
    claim!("broadcast" 2 "C PROPOSES":
        "epoch, counter", "epoch, counter" =>
        "Together they form the zxid.", "两者合起来就是 zxid。"),
    claim!("wait-for-token" 2 "B SENDS":
        "ring ID, seq", "ring ID, seq" =>
        "The token carries the sequence number.", "序号 seq 由令牌携带。"),
    claim!("resurrection" 5 "DELETES":
        "timestamp", "timestamp" =>
        "Updates are ordered per key; the last write wins.", "每个键单独比较，最后写入者胜出。"),
];

static COMMIT: [TableClaim; 5] = [
    claim!("figure-8" 2 "A WAITS_FOR_OWN_TERM":
        "Majority, in the current term", "多数派，且属于当前任期" =>
        "Entries from earlier terms are committed only indirectly.",
        "旧任期的日志条目只能间接提交。"),
    claim!("steady" 4 "A CHOSEN":
        "Majority, in one ballot", "多数派，且提案编号相同" =>
        "A slot is chosen once a majority accepts the same proposal.",
        "多数派接受同一提案，该槽位的值即选定。"),
    claim!("broadcast" 3 "C COMMITS":
        "Quorum, in zxid order", "Quorum，按 zxid 顺序" =>
        "The leader counts ACKs, then broadcasts COMMIT.",
        "Leader 收到过半 ACK 后广播 COMMIT。"),
    claim!("safe-delivery" 2 "A DELIVERS_SAFE":
        "Agreed or safe delivery", "Agreed 或 Safe 交付" =>
        "Safe delivery waits until every ring member has the message.",
        "Safe 交付要等环上所有成员都收到消息。"),
    claim!("compare" 4 "20 have SET x 5":
        "None", "无" =>
        "Replicas converge eventually.", "各副本最终收敛。"),
];

static RECOVERY: [TableClaim; 5] = [
    claim!("log-repair" 4 "B CUTS_LOG":
        "Overwrite follower logs", "Leader 覆盖 Follower 日志" =>
        "The leader decrements nextIndex until the logs match.",
        "Leader 递减 nextIndex，直到日志匹配。"),
    claim!("hole" 6 "B FILLS_GAP":
        "New leader runs phase 1", "新 Leader 执行第一阶段" =>
        "It re-proposes accepted values and fills gaps with no-ops.",
        "重新提议已接受的值，用 no-op 填补空洞。"),
    claim!("synchronize-first" 1 "C SENDS_DIFF":
        "DIFF, TRUNC or SNAP", "DIFF、TRUNC 或 SNAP" =>
        "A quorum synchronizes before broadcast resumes.", "过半节点完成同步后才恢复广播。"),
    claim!("members" 3 "A STARTS_TOKEN":
        "New ring", "组成新环" =>
        "Members first exchange the old ring's missing messages.",
        "成员先补齐旧环中缺失的消息。"),
    claim!("mail-backed" 4 "E LEARNS and E has SET x 1":
        "Anti-entropy", "反熵" =>
        "Peers compare checksums and repair differences.", "节点两两比较校验和，修复差异。"),
];

static READS: [TableClaim; 5] = [
    claim!("deposed-read" 1 "A IS_CONFIRMED":
        "Linearizable", "线性一致" =>
        "Via the log, ReadIndex or a lease.", "通过日志、ReadIndex 或租约。"),
    claim!("lease" 1 "A READS_BY_LEASE":
        "Linearizable", "线性一致" =>
        "Via log, quorum check or lease.", "日志、Quorum 确认或租约。"),
    claim!("stale-read" 2 "A READS and X answered 2":
        "Local, may be stale", "本地读，可能读到旧值" =>
        "Call sync first to catch up.", "可先调用 sync 追上 Leader。"),
    claim!("partition" 3 "E INSTALLS":
        "Consistent within a ring", "仅在环内一致" =>
        "Partitioned rings can diverge.", "分区后各环的数据可能分叉。"),
    claim!("compare" 3 "10 have SET x 5":
        "Eventually consistent", "最终一致" =>
        "Any replica may be behind.", "任何副本都可能落后。"),
];

static NO_FAILOVER: TableClaim = claim!("mail-backed" 1 "A MAILS and A has SET x 1":
    "No failover", "无需切换" =>
    "Other nodes keep serving.", "其他节点照常服务。");

static USERS: [TableAdopters; 5] = [
    TableAdopters { systems: "etcd, Consul, TiKV", incident_protocol: "raft" },
    TableAdopters { systems: "Chubby, Spanner", incident_protocol: "basic-paxos" },
    TableAdopters { systems: "ZooKeeper", incident_protocol: "zab" },
    TableAdopters { systems: "Corosync, Proxmox VE", incident_protocol: "totem" },
    TableAdopters { systems: "Cassandra, Dynamo", incident_protocol: "anti-entropy" },
];
