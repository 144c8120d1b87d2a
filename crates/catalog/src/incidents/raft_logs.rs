//! Reports about logs, snapshots and reads in implementations of Raft.

use quorate_proto::script;

use super::{Focus, Replay, group};

group! {
    "Raft: logs and reads", "Raft：日志与读取";

    "logcabin-44" = "An old entry was committed by counting", "仅凭副本数提交了旧条目" {
        report "LogCabin" "#44", 2013, Reasoned,
            "https://github.com/logcabin/logcabin/issues/44":
            "LogCabin took an entry for committed as soon as a majority stored it, whatever its \
             term. Raft's own author filed this as a critical bug that could lose data in rare \
             cases.",
            "只要多数派存有某条目，LogCabin 就视其为已提交，而不论任期。\
             Raft 的作者本人把它报告为严重错误：少数情况下会丢失数据。";
        rule "Count copies only for entries of your own term.", "只对自己任期的条目计数提交。";
        differences
            "The report gives no run. The replay is Figure 8 of the Raft paper.",
            "报告没有给出具体过程。重演采用 Raft 论文的图 8。";
        replay "raft", Focus::Entry("2"), Replay::Comparison("raft-rule");
        "A COMMITS": "A commits entry 2", "A 提交条目 2" =>
            "Three of five servers have it. But it is of term 2, and A leads term 4.",
            "五台服务器中有三台拥有它。但它属于任期 2，而 A 领导的是任期 4。";
        "LeaderCompleteness violated":
            "E leads without a committed entry",
            "E 缺少已提交条目却当选" =>
            "E's own entry 2 is of term 3, so its log counts as newer.",
            "E 自己的条目 2 属于任期 3，所以它的日志算作更新。"
            asks "A will crash. May B and C vote for E?", "A 即将崩溃。B 和 C 可以投给 E 吗？": 1 of
                "Yes", "可以" | "No", "不可以";
        "second B CUTS_LOG": "Only an uncommitted entry goes", "只删除未提交的条目" =>
            "A had not committed it, so nobody relied on it. Without the rule, B and C halt when \
             told to delete it.",
            "A 并未提交它，所以没有谁依赖它。去掉规则时，B 和 C 被要求删除它，于是自行停止。";
    }

    "nuraft-185" = "Committed entries were rolled back", "已提交的条目被回滚" {
        report "NuRaft" "#185", 2021, Observed,
            "https://github.com/eBay/NuRaft/issues/185":
            "In fault tests of ClickHouse's coordination service, two servers had committed some \
             entries. One was killed and came back with damaged logs and snapshots. Committed \
             entries were then rolled back.",
            "在 ClickHouse 协调服务的故障测试中，两台服务器已提交一些条目。其中一台被杀掉，\
             回来时日志和快照已损坏，已提交的条目随后被回滚。";
        rule
            "What a server has acknowledged survives its crash.",
            "服务器确认过的内容，崩溃后必须还在。";
        differences
            "No rule of the protocol is taken out: the disk breaks an assumption of Raft. It \
             silently loses the latest write here, where the report has files with wrong \
             checksums.",
            "这里没有去掉协议的任何规则，而是磁盘违背了 Raft 的前提。\
             重演中磁盘悄悄丢掉最近的写入，报告中则是文件校验和出错。";
        replay "raft", Focus::Entry("2"), Replay::Script(script!("scripts/nuraft-185.script"));
        "X told 5 and 2 have SET x 5": "SET 5 is done", "SET 5 已完成" =>
            "A and B have acknowledged it, but B's disk has not really stored it. C is cut off.",
            "A 和 B 已确认，但 B 的磁盘并未真正存下它。C 被隔离。";
        "C WINS_ELECTION and B follower": "B helps C to win", "B 帮助 C 当选" =>
            "B came back without the entry, so C's log is good enough for it.",
            "B 回来时已没有该条目，于是觉得 C 的日志足够新。"
            asks
                "A and B will crash, and B's disk loses the entry. What do B and C do?",
                "A 和 B 即将崩溃，B 的磁盘会丢掉该条目。B 和 C 会怎样？": 2 of
                "Wait for A", "等待 A" | "Go on without the entry", "丢下该条目继续";
        "second Y told 5 and B leader": "Y reads 5", "Y 读到 5" =>
            "With a sound disk, B refused to vote for C and became the leader itself.",
            "磁盘完好时，B 拒绝投给 C，自己当上了领导者。";
        "Y told nothing and C at 0": "Y reads that x is empty", "Y 读到 x 为空" =>
            "One damaged disk was enough to lose an answered write.",
            "一块损坏的磁盘，就足以丢掉已答复的写入。";
    }

    "etcd-741" = "Consistent reads were stale", "一致性读读到了旧值" {
        report "etcd" "#741", 2014, Observed,
            "https://github.com/etcd-io/etcd/issues/741":
            "A node that took itself for the leader answered reads from its own state. Jepsen \
             tests showed that while the leader changed, clients could read a value that had \
             already been overwritten.",
            "自认为是领导者的节点直接用本地状态答复读请求。Jepsen 测试表明，领导者更替期间，\
             客户端可能读到已被覆盖的值。";
        rule
            "Before you answer a read, make sure that you still lead.",
            "答复读请求之前，先确认自己仍是领导者。";
        differences
            "The report has five nodes and concurrent clients. Here there are three nodes and one \
             read, and the rule is kept by a round of heartbeats (ReadIndex).",
            "报告中有五个节点和并发的客户端。这里只有三个节点和一次读取，\
             并用一轮心跳（ReadIndex）来落实规则。";
        replay "raft", Focus::Role, Replay::Bug("r13");
        "Y told 8 and B leader": "x goes from 5 to 8", "x 从 5 变为 8" =>
            "B leads term 2. A is cut off and knows nothing of it.",
            "B 领导任期 2。A 被隔离，对此一无所知。";
        "second A CONFIRMS_LEADERSHIP": "X has to wait", "X 只能等待" =>
            "A asks for a majority's confirmation, and will not get it.",
            "A 请求多数派确认，却不会得到。"
            asks
                "X will read at A. What does A do with the rule?",
                "X 将向 A 读取。保留规则时 A 会怎样？": 2 of
                "It sends X to B", "让 X 去找 B" | "It gives no answer", "不作答复";
        "X told 5 and X answered 2 and A at 0": "X reads the old 5", "X 读到旧值 5" =>
            "The read began after the write of 8 had been answered.",
            "这次读取开始时，写入 8 已得到答复。";
    }

    "tikv-1593" = "A lease outlived a transfer", "领导权已移交，租约却还在" {
        report "TiKV" "#1593", 2017, Reasoned,
            "https://github.com/tikv/tikv/issues/1593":
            "A leader's lease assumed that nobody is elected before an election timeout has \
             passed. A leadership transfer skips that timeout.",
            "领导者的租约假定：选举超时之前不会有别人当选。而领导权移交恰恰跳过了这段超时。";
        rule "Give up the lease before you hand over.", "移交领导权之前，先放弃租约。";
        differences
            "The report gives the reasoning only. The lost messages and the stale read are added.",
            "报告只给出了推理。消息丢失和过期读是另加的。";
        replay "raft", Focus::Role, Replay::Bug("r16");
        "A SENDS_TIMEOUT_NOW": "A hands over to B", "A 把领导权移交给 B" =>
            "x is 5. A's lease, the time in which it answers reads without asking anybody, has \
             most of a second left.",
            "x 是 5。A 的租约还剩大半秒，在此期间它不问别人就能答复读请求。";
        "Y told 8 and B leader": "B has written 8", "B 已写入 8" =>
            "B was elected at once. No message has reached A since.",
            "B 立即当选。此后没有任何消息到达 A。"
            asks "Must B wait for the end of A's lease?", "B 必须等 A 的租约结束吗？": 2 of
                "Yes", "必须" | "No", "不必";
        "second A CONFIRMS_LEADERSHIP": "X has to wait", "X 只能等待" =>
            "A has no lease, so it needs a majority to answer the read.",
            "A 没有租约，答复读请求需要多数派确认。";
        "X told 5 and X answered 2 and A at 0": "X reads the old 5", "X 读到旧值 5" =>
            "A trusted its lease. No clock was wrong.",
            "A 相信了自己的租约。所有时钟都是准的。";
    }

    "hashicorp-697" = "The same snapshot, for ever", "同一份快照发个不停" {
        report "hashicorp/raft" "#697", 2026, Observed,
            "https://github.com/hashicorp/raft/issues/697":
            "In fault tests a follower installed a snapshot, but kept a conflicting entry at its \
             last index. It refused the entries that followed and was sent a snapshot again, \
             without end.",
            "在故障测试中，跟随者安装了快照，却保留了快照末尾位置上的冲突条目。它拒绝后续条目，\
             于是又收到快照，如此往复。";
        rule
            "A snapshot that conflicts with the log replaces the log.",
            "快照与日志冲突时，丢弃整个日志。";
        differences
            "A crash of the third server is added, so that a client feels the loop. The growing \
             use of memory and disk is not shown.",
            "这里另让第三台服务器崩溃，使客户端受到这个循环的影响。内存和磁盘占用的增长没有展示。";
        replay "raft", Focus::Entry("3"), Replay::Bug("r26");
        "B SENDS_SNAPSHOT and A follower": "A needs a snapshot", "A 需要快照" =>
            "Its entry 2 is of term 1. B's is of term 2, and only in the snapshot.",
            "它的条目 2 属于任期 1。B 的属于任期 2，且只存在于快照中。";
        "A REFUSES_ENTRIES": "A refuses what follows", "A 拒绝后续内容" =>
            "It has installed the snapshot, but still compares with its old entry 2.",
            "它已安装快照，却仍拿自己旧的条目 2 来比较。";
        "second X told 5 and A follower": "A catches up, X is answered", "A 跟上了，X 得到答复" =>
            "A dropped its log with the snapshot.",
            "A 安装快照时丢弃了自己的日志。";
        "Progress violated": "A never catches up", "A 永远跟不上" =>
            "B answers each refusal with the snapshot. SET 5 stays on one disk.",
            "每次被拒绝，B 都再发快照。SET 5 始终只在一块磁盘上。"
            asks
                "Without the rule, what can B do about a refusal?",
                "去掉规则时，B 被拒绝后能做什么？": 2 of
                "Send entry 2", "发送条目 2" | "Send the snapshot again", "再发一次快照";
    }

    "zeebe-6092" = "A late snapshot deleted newer entries", "迟到的快照删掉了较新的条目" {
        report "Zeebe" "#6092", 2021, Reasoned,
            "https://github.com/camunda/camunda/issues/6092":
            "A developer noticed in the code that a snapshot which covers only the beginning of a \
             follower's log truncates the entries after it.",
            "一位开发者在代码中发现：若快照只覆盖跟随者日志的开头，其后的条目会被截掉。";
        rule
            "Keep the entries that follow a snapshot of a prefix.",
            "快照只覆盖前缀时，保留其后的条目。";
        differences
            "The report comes from reading the code. The duplicated message and the leader's \
             crash are added to show the loss.",
            "报告源于阅读代码。重复的消息和领导者崩溃是为展示丢失而另加的。";
        replay "raft", Focus::Entry("2"), Replay::Bug("r27");
        "X told 5 and 2 have SET x 5": "SET 5 is done", "SET 5 已完成" =>
            "A and C have it as entry 2. A copy of a snapshot up to entry 1 is on its way to C.",
            "它是 A 和 C 的条目 2。一份截至条目 1 的快照副本正发往 C。";
        "QuorumLog violated": "C drops entry 2", "C 丢掉条目 2" =>
            "Only A has the committed write now.",
            "现在只有 A 还有这次已提交的写入。";
        "second C REFUSES_STALE_LOG": "C keeps SET 5", "C 保住了 SET 5" =>
            "It ignored the old snapshot, and refuses to vote for B, which lacks the entry.",
            "它忽略了旧快照，并拒绝投给缺少该条目的 B。"
            asks "A will crash, and B will campaign. What does C do with the rule?",
                "A 将崩溃，B 将参选。有这条规则时，C 会怎么做？": 2 of
                "It votes for B and sends it SET 5", "投给 B，并发去 SET 5"
                | "It refuses B", "拒绝 B";
        "X told nothing and B at 0": "X reads that x is empty", "X 读到 x 为空" =>
            "B was elected, and X's own write is gone.",
            "B 当选了，X 自己的写入不见了。";
    }

    "etcd-22442" = "Truncated entries came back", "截掉的条目又回来了" {
        report "etcd" "#22442", 2026, Reasoned,
            "https://github.com/etcd-io/etcd/issues/22442":
            "When its write-ahead log was read after a restart, a member could get back entries \
             that it had truncated. Its log then seemed to end in an old term, and it could vote \
             for a candidate that lacks committed entries.",
            "重启后读取预写日志时，成员可能找回早已截掉的条目。它的日志于是看似止于旧任期，\
             可能因此投票给缺少已提交条目的候选人。";
        rule
            "What was cut off the log stays cut off after a restart.",
            "从日志截掉的内容，重启后也不能回来。";
        differences
            "In etcd this needs a snapshot at or after the overwriting entries. Here a faulty \
             disk keeps the tail, and no rule of the protocol is taken out. There are five \
             servers instead of three.",
            "在 etcd 中，还需要一份已覆盖那些新条目的快照。这里由故障磁盘保留日志末尾，\
             没有去掉协议的任何规则。服务器是五台，而不是三台。";
        replay "raft", Focus::Entry("5"), Replay::Script(script!("scripts/etcd-22442.script"));
        "X told 9 and A follower": "SET 9 is done", "SET 9 已完成" =>
            "A has cut off its entries 2 to 5 of term 1, and taken two from B.",
            "A 截掉了任期 1 的条目 2 至 5，并从 B 得到两个条目。";
        "start ACE and A at 0 and C at 0": "Entries 4 and 5 are back", "条目 4 和 5 回来了" =>
            "A's log ends in term 1 again, like that of C.",
            "A 的日志又止于任期 1，与 C 的一样。";
        "second A REFUSES_STALE_LOG": "A refuses the outdated C", "A 拒绝落后的 C" =>
            "A's log ends with SET 9, of term 2.",
            "A 的日志止于任期 2 的 SET 9。";
        "LeaderCompleteness violated": "C leads without SET 9", "C 没有 SET 9 却当选" =>
            "Voters compare only the last entries, and those were equal.",
            "投票者只比较最后一个条目，而两者相同。"
            asks
                "With the faulty disk A has SET 9, too. Will it refuse C?",
                "磁盘有故障的一边，A 同样有 SET 9。它会拒绝 C 吗？": 2 of
                "Yes", "会" | "No", "不会";
    }
}
