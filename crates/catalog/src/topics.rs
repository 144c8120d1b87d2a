//! Course topics and their examples. Keywords let users search for an example by terms that do not
//! appear in its text.

use quorate_proto::{Phrase, phrase};

/// A course topic.
#[derive(Debug)]
pub struct Topic {
    /// The title.
    pub title: &'static Phrase<0>,
    /// A motivating question.
    pub question: &'static Phrase<0>,
    /// Comma-separated search terms in English and Chinese. They are used only for matching and are
    /// never displayed.
    pub keywords: &'static str,
    /// The topic's examples, each as `PROTOCOL/EXAMPLE`.
    pub examples: &'static [&'static str],
}

macro_rules! topics {
    ($(
        $title:literal, $title_zh:literal: $question:literal, $question_zh:literal;
        keywords $keywords:literal => $($example:literal),+;
    )*) => {
        /// All topics, in course order.
        pub static TOPICS: &[Topic] = &[$(Topic {
            title: phrase!($title, $title_zh),
            question: phrase!($question, $question_zh),
            keywords: $keywords,
            examples: &[$($example),+],
        }),*];
    };
}

topics! {
    "Why consensus", "为什么需要共识":
        "What changes when you add more servers?", "从单机到多副本，会带来哪些问题？";
        keywords
            "state machine replication, SMR, majority, quorum, 状态机复制, 共识, 多数派, 过半" =>
        "raft/single", "raft/three";
    "Leader election", "Leader 选举":
        "Can a term have two leaders? Can it have none?",
        "一个任期会有两个 Leader 吗？会选不出 Leader 吗？";
        keywords
            "split vote, candidate, RequestVote, term, PreVote, leadership transfer, bully, 选主, \
             领导者选举, 选票瓜分, 任期, 预投票, 领导权移交" =>
        "raft/election", "raft/split-vote", "raft/re-election", "vs/raft-prevote", "raft/transfer",
        "bully/election", "bully/slow";
    "Log replication", "日志复制":
        "How does a leader bring follower logs in line with its own?",
        "Leader 如何让 Follower 的日志与自己一致？";
        keywords "AppendEntries, commit index, commitIndex, nextIndex, matchIndex, prevLogIndex, \
                  log matching, Figure 7, 提交索引, 图 7" =>
        "raft/replication", "raft/log-repair", "raft/figure-7";
    "Snapshots", "快照":
        "How does a follower catch up after log compaction?",
        "日志压缩后，落后的 Follower 如何追上 Leader？";
        keywords "InstallSnapshot, log compaction, 日志压缩" =>
        "raft/snapshot";
    "Commit rules", "提交规则":
        "An entry is stored on three of five servers. Can it still be lost?",
        "条目已复制到五个节点中的三个，还会丢失吗？";
        keywords
            "Figure 8, commit index, commitIndex, durability, 5.4.2, leader counting an older \
             term, invariant, safety, leader completeness, 旧任期, 提交, 不变式, 安全性, 图 8" =>
        "raft/figure-8", "vs/raft-rule";
    "Network partitions", "网络分区":
        "Can two servers be leader at the same time?", "两个节点能同时成为 Leader 吗？";
        keywords
            "split brain, split-brain, two leaders, network partition, majority, 脑裂, 双主, \
             网络分区, 多数派, 过半" =>
        "raft/partition", "vs/raft-checkquorum", "vs/raft-bully", "totem/partition";
    "Paxos", "Paxos":
        "How does a new proposer learn that a value may have been chosen?",
        "新的 Proposer 如何得知某个值可能已被选定？";
        keywords "Paxos Made Simple, synod, proposer, acceptor, P2c, 提议者, 接受者" =>
        "basic-paxos/simple", "basic-paxos/course", "basic-paxos/recovery";
    "Liveness and livelock", "活性与活锁":
        "Does Paxos always terminate?", "Paxos 一定能终止吗？";
        keywords "livelock, duel, FLP, liveness, termination, dueling proposers, 活锁, 活性" =>
        "basic-paxos/duel", "multi-paxos/duel";
    "Multi-Paxos", "Multi-Paxos":
        "Why is one Prepare enough for all slots?", "为什么一次 Prepare 就能覆盖所有槽位？";
        keywords
            "Paxos Made Moderately Complex, ballot, slot, scout, commander, 提案编号, 轮次, 槽位" =>
        "multi-paxos/steady", "multi-paxos/hole", "multi-paxos/why-phase-1";
    "Fast Paxos", "Fast Paxos":
        "What is the price of saving a message delay?", "减少一次消息延迟的代价是什么？";
        keywords "collision, fast quorum, two message delays, 冲突, 快速法定人数" =>
        "fast-paxos/fast", "fast-paxos/collision", "fast-paxos/small-quorum";
    "ZooKeeper", "ZooKeeper":
        "Which history survives a leader change?", "换主后以哪份历史为准？";
        keywords "ZAB, atomic broadcast, zxid, epoch, leader election, 原子广播, 纪元" =>
        "zab/election", "zab/broadcast", "zab/synchronization";
    "Primary order", "主序（Primary order）":
        "The leader fails while updates that depend on each other are in flight. Which of them can \
         survive?",
        "Leader 故障时还有多个相互依赖的更新未提交，哪些可以保留？";
        keywords "prefix, state changes, ZooKeeper synchronizes before it broadcasts, \
                  先同步再广播, 主序, 主节点顺序, 增量" =>
        "zab/primary-order", "zab/synchronize-first", "multi-paxos/no-primary-order";
    "Consistent reads", "一致性读":
        "Does every server return the latest value?", "从任意节点都能读到最新值吗？";
        keywords "linearizable, stale read, read index, lease, sync, 线性一致, 过期读, 租约" =>
        "raft/deposed-read", "raft/lease", "zab/stale-read", "zab/sync-read", "multi-paxos/lease";
    "Atomic commit", "原子提交":
        "Which nodes block when the coordinator crashes?", "协调者宕机后，哪些节点会阻塞？";
        keywords "2PC, two-phase commit, distributed transaction, XA, in doubt, blocking, \
                  presumed abort, 两阶段提交, 二阶段提交, 分布式事务, 阻塞, 推定中止, 协调者宕机" =>
        "two-phase-commit/transfer", "two-phase-commit/veto", "two-phase-commit/blocked",
        "two-phase-commit/logged", "two-phase-commit/cooperative", "vs/two-phases";
    "Non-blocking commit", "非阻塞提交":
        "Can the participants finish without the coordinator?",
        "没有协调者，参与者能完成事务吗？";
        keywords "3PC, E3PC, three-phase commit, Paxos Commit, non-blocking, precommit, \
                  三阶段提交, 预提交" =>
        "three-phase-commit/timeouts", "three-phase-commit/partition", "three-phase-commit/quorum",
        "vs/commit-paxos", "paxos-commit/one-acceptor";
    "Read and write quorums", "Quorum 读写":
        "Does W + R > N mean strong consistency?", "W + R > N 就是强一致吗？";
        keywords "NWR, W+R>N, R+W>N, R + W > N, Dynamo, Cassandra, Riak, leaderless, \
                  linearizability, linearizable, tunable consistency, read repair, ABD, PBS, \
                  强一致性, 线性一致性, 无主复制, 读修复, 仲裁" =>
        "nwr/inversion", "nwr/write-back", "nwr/overlap", "nwr/stale";
    "Eventual consistency", "最终一致性":
        "Will a read see an acknowledged write?", "已确认的写入一定能读到吗？";
        keywords "Dynamo, Cassandra, Riak, CAP, sloppy quorum, hinted handoff, vector clock, LWW, \
                  last write wins, 向量时钟, 版本向量, 提示移交, 最后写入者胜" =>
        "nwr/sloppy", "nwr/siblings", "nwr/last-write-wins";
    "Group communication", "组通信":
        "All nodes deliver messages in the same order. What can still go wrong?",
        "所有节点都按同一顺序交付消息，还会出什么问题？";
        keywords "virtual synchrony, total order, token ring, corosync, EVS, 虚拟同步, 全序广播, \
                  令牌环" =>
        "totem/wait-for-token", "totem/safe-delivery", "totem/agreed-and-safe", "totem/partition";
    "Durable state", "持久化状态":
        "Which state must survive a crash?", "哪些状态在宕机后不能丢？";
        keywords "durability, fsync, persistent state, crash recovery, \
                  acceptor forgets a promise, 持久化, 落盘, 崩溃恢复" =>
        "multi-paxos/forgotten-promise", "zab/accepted-epoch", "zab/history-first";
    "Membership changes", "成员变更":
        "What harm can a server cause if it does not know that it was removed?",
        "节点不知道自己已被移除，会造成什么影响？";
        keywords "reconfiguration, PreVote, disruptive server, membership, 重新配置, 预投票, \
                  成员" =>
        "raft/grow-at-once", "raft/joint-consensus", "raft/one-at-a-time", "raft/removed",
        "multi-paxos/members", "multi-paxos/removed", "multi-paxos/pre-vote", "totem/members",
        "swim/join-and-leave";
    "Gossip", "Gossip":
        "Does a rumor reach every node?", "谣言能传到每个节点吗？";
        keywords "epidemic, anti-entropy, rumor, Merkle tree, 流行病, 反熵, 谣言, 默克尔树" =>
        "direct-mail/letters", "anti-entropy/compare", "rumor/everyone", "rumor/dies-early";
    "Deletes and tombstones", "删除与墓碑":
        "Why can deleted data reappear?", "已删除的数据为什么会复活？";
        keywords "tombstone, death certificate, 墓碑, 死亡证书" =>
        "anti-entropy/resurrection", "scuttlebutt/tombstone", "nwr/tombstone";
    "Failure detection", "故障检测":
        "A node is not responding. Has it crashed?", "节点没有响应，就是宕机了吗？";
        keywords "heartbeat, phi accrual, SWIM, suspicion, timeout, 心跳, 怀疑, 超时, 失效检测, \
                  宕机" =>
        "detectors/crash", "detectors/slow-link", "swim/saved-by-a-helper";
    "Production settings", "生产环境的配置":
        "How long does it take to detect a crash?", "节点宕机后，多久才能检测到？";
        keywords "ZooKeeper, etcd, corosync, timeout, tickTime, 超时, 配置" =>
        "zab/zookeeper", "raft/etcd", "totem/corosync";
    "Protocol comparisons", "协议对比":
        "Which protocol makes progress under the same faults?",
        "遇到同样的故障，哪个协议能继续工作？";
        keywords "comparison, Raft vs Paxos, Raft vs ZAB, 对比" =>
        "vs/raft-zab", "vs/raft-paxos", "vs/mail-entropy";
}
