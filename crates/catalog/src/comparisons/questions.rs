//! Design questions, each with an answer for every protocol that it applies to.

use super::{Answer, Question};

/// The questions shown when two protocols run side by side.
pub static QUESTIONS: &[Question] = &[
    Question {
        text: &LEADER_ELIGIBILITY,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_LEADS, rules: &["WINS_ELECTION"] },
            Answer { protocol: "multi-paxos", general: &MULTI_LEADS, rules: &["LEADS"] },
            Answer {
                protocol: "zab",
                general: &ZAB_LEADS,
                rules: &["CHANGES_VOTE_BY_EPOCH", "CHANGES_VOTE_BY_ZXID", "CHANGES_VOTE_BY_SERVER"],
            },
            Answer { protocol: "basic-paxos", general: &PAXOS_LEADS, rules: &["LEADS"] },
            Answer {
                protocol: "fast-paxos",
                general: &FAST_LEADS,
                rules: &["OPENS", "BEGINS_CLASSIC_ROUND"],
            },
            Answer { protocol: "bully", general: &BULLY_LEADS, rules: &["LEADS"] },
        ],
    },
    Question {
        text: &SURVIVING_HISTORY,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_HISTORY, rules: &["REFUSES_STALE_LOG"] },
            Answer {
                protocol: "multi-paxos",
                general: &MULTI_HISTORY,
                rules: &["ADOPTS", "FILLS_GAP", "LEARNS"],
            },
            Answer { protocol: "zab", general: &ZAB_HISTORY, rules: &["LEADS", "ADOPTS_HISTORY"] },
            Answer { protocol: "basic-paxos", general: &PAXOS_HISTORY, rules: &["ADOPTS"] },
            Answer {
                protocol: "fast-paxos",
                general: &FAST_HISTORY,
                rules: &["MUST_PICK", "PICKS_ONLY_VALUE", "MAY_PICK", "RECOVERS_ALONE"],
            },
        ],
    },
    Question {
        text: &CATCH_UP,
        answers: &[
            Answer {
                protocol: "raft",
                general: &RAFT_CATCHES_UP,
                rules: &["GOES_BACK", "CUTS_LOG", "TAKES_ENTRIES"],
            },
            Answer {
                protocol: "multi-paxos",
                general: &MULTI_CATCHES_UP,
                rules: &["SENDS_CHOSEN", "SENDS_SNAPSHOT"],
            },
            Answer {
                protocol: "zab",
                general: &ZAB_CATCHES_UP,
                rules: &["SENDS_EMPTY_DIFF", "SENDS_DIFF", "SENDS_TRUNC", "SENDS_SNAP"],
            },
            Answer {
                protocol: "basic-paxos",
                general: &PAXOS_CATCHES_UP,
                rules: &["ADOPTS", "IS_TOLD"],
            },
        ],
    },
    Question {
        text: &ENTRY_ID,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_ENTRY_ID, rules: &["APPENDS_FOR_CLIENT"] },
            Answer { protocol: "multi-paxos", general: &MULTI_ENTRY_ID, rules: &["PROPOSES"] },
            Answer { protocol: "zab", general: &ZAB_ENTRY_ID, rules: &["PROPOSES"] },
            Answer { protocol: "basic-paxos", general: &PAXOS_ENTRY_ID, rules: &["PREPARES"] },
        ],
    },
    Question {
        text: &COMMIT_CONDITION,
        answers: &[
            Answer {
                protocol: "raft",
                general: &RAFT_COMMITS,
                rules: &["COMMITS", "WAITS_FOR_OWN_TERM"],
            },
            Answer { protocol: "multi-paxos", general: &MULTI_COMMITS, rules: &["CHOSEN"] },
            Answer { protocol: "zab", general: &ZAB_COMMITS, rules: &["COMMITS"] },
            Answer { protocol: "basic-paxos", general: &PAXOS_COMMITS, rules: &["CHOSEN"] },
            Answer {
                protocol: "fast-paxos",
                general: &FAST_COMMITS,
                rules: &["CHOSEN_FAST", "CHOSEN"],
            },
        ],
    },
    Question {
        text: &OLD_LEADER,
        answers: &[
            Answer {
                protocol: "raft",
                general: &RAFT_OLD_LEADER,
                rules: &["REFUSES_OLD_LEADER", "STEPS_DOWN"],
            },
            Answer {
                protocol: "multi-paxos",
                general: &MULTI_OLD_LEADER,
                rules: &["IS_PREEMPTED", "STEPS_DOWN", "REFUSES_LEADER"],
            },
            Answer {
                protocol: "zab",
                general: &ZAB_OLD_LEADER,
                rules: &["LOSES_QUORUM", "REFUSES_OLD_EPOCH"],
            },
            Answer {
                protocol: "basic-paxos",
                general: &PAXOS_OLD_LEADER,
                rules: &["REFUSES_ACCEPT", "BACKS_OFF"],
            },
            Answer {
                protocol: "fast-paxos",
                general: &PAXOS_OLD_LEADER,
                rules: &["REFUSES", "BACKS_OFF"],
            },
            Answer {
                protocol: "bully",
                general: &BULLY_OLD_LEADER,
                rules: &["FOLLOWS", "FINDS_STRANGER"],
            },
        ],
    },
    Question {
        text: &HEARTBEATS,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_HEARTBEATS, rules: &["STARTS_ELECTION"] },
            Answer { protocol: "multi-paxos", general: &MULTI_HEARTBEATS, rules: &["PREPARES"] },
            Answer {
                protocol: "zab",
                general: &ZAB_HEARTBEATS,
                rules: &["LOSES_LEADER", "DROPS_LEARNER"],
            },
            Answer { protocol: "basic-paxos", general: &PAXOS_HEARTBEATS, rules: &[] },
            Answer { protocol: "bully", general: &BULLY_HEARTBEATS, rules: &["MISSES"] },
        ],
    },
    Question {
        text: &READS,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_READS, rules: &[] },
            Answer {
                protocol: "multi-paxos",
                general: &MULTI_READS,
                rules: &["READS_BY_LEASE", "READS_BY_QUORUM"],
            },
            Answer { protocol: "zab", general: &ZAB_READS, rules: &["READS", "READS_AFTER_SYNC"] },
            Answer { protocol: "basic-paxos", general: &PAXOS_READS, rules: &[] },
            Answer { protocol: "fast-paxos", general: &PAXOS_READS, rules: &[] },
        ],
    },
    Question {
        text: &REQUIRED_VOTES,
        answers: &[
            Answer {
                protocol: "two-phase-commit",
                general: &TWO_PHASE_VOTES,
                rules: &["COMMITS", "ABORTS_ON_VETO", "VOTES_YES"],
            },
            Answer {
                protocol: "three-phase-commit",
                general: &THREE_PHASE_VOTES,
                rules: &["PRECOMMITS", "ABORTS_ON_VETO", "VOTES_YES"],
            },
            Answer {
                protocol: "paxos-commit",
                general: &PAXOS_COMMIT_VOTES,
                rules: &["ACCEPTS_VOTE", "ABORTS_ON_VETO"],
            },
            Answer { protocol: "basic-paxos", general: &PAXOS_VOTES, rules: &["LEADS", "CHOSEN"] },
        ],
    },
    Question {
        text: &TERMINATION,
        answers: &[
            Answer {
                protocol: "two-phase-commit",
                general: &TWO_PHASE_TERMINATION,
                rules: &["IS_BLOCKED", "PRESUMES_ABORT", "TELLS"],
            },
            Answer {
                protocol: "three-phase-commit",
                general: &THREE_PHASE_TERMINATION,
                rules: &["TAKES_OVER", "DECIDES", "DECIDES_ALONE", "IS_BLOCKED"],
            },
            Answer {
                protocol: "paxos-commit",
                general: &PAXOS_COMMIT_TERMINATION,
                rules: &["TAKES_OVER", "DECIDES", "IS_BLOCKED"],
            },
            Answer {
                protocol: "basic-paxos",
                general: &PAXOS_TERMINATION,
                rules: &["ADOPTS", "IS_FREE"],
            },
        ],
    },
    Question {
        text: &DECISION_COSTS,
        answers: &[
            Answer { protocol: "two-phase-commit", general: &TWO_PHASE_COSTS, rules: &[] },
            Answer { protocol: "three-phase-commit", general: &THREE_PHASE_COSTS, rules: &[] },
            Answer { protocol: "paxos-commit", general: &PAXOS_COMMIT_COSTS, rules: &[] },
            Answer { protocol: "basic-paxos", general: &PAXOS_COSTS, rules: &[] },
        ],
    },
    Question {
        text: &UPDATE_SOURCE,
        answers: &[
            Answer { protocol: "direct-mail", general: &MAIL_SOURCE, rules: &["MAILS_AGAIN"] },
            Answer { protocol: "anti-entropy", general: &ENTROPY_SOURCE, rules: &["LEARNS"] },
            Answer { protocol: "rumor", general: &RUMOR_SOURCE, rules: &["LOSES_INTEREST"] },
        ],
    },
    Question {
        text: &MISSED_UPDATES,
        answers: &[
            Answer {
                protocol: "direct-mail",
                general: &MAIL_MISSED_UPDATES,
                rules: &["OVERFLOWS"],
            },
            Answer { protocol: "anti-entropy", general: &ENTROPY_MISSED_UPDATES, rules: &[] },
            Answer { protocol: "rumor", general: &RUMOR_MISSED_UPDATES, rules: &[] },
        ],
    },
    Question {
        text: &SPREADING_COSTS,
        answers: &[
            Answer { protocol: "direct-mail", general: &MAIL_COSTS, rules: &["MAILS"] },
            Answer {
                protocol: "anti-entropy",
                general: &ENTROPY_COSTS,
                rules: &["SAME", "DIFFERS"],
            },
            Answer { protocol: "rumor", general: &RUMOR_COSTS, rules: &["WAS_KNOWN"] },
        ],
    },
];

quorate_proto::phrases! {
    LEADER_ELIGIBILITY = "Which node can become leader?", "哪个节点能成为 Leader？";
    RAFT_LEADS =
        "The first candidate to win a majority. Each server votes once per term, and only for a \
         candidate whose log is at least as up to date as its own.",
        "最先获得过半选票的 Candidate。每个节点每个任期只投一票，且不投给日志比自己旧的节点。";
    MULTI_LEADS =
        "Any node that gets promises for its ballot from a quorum, even if its log is stale.",
        "任何获得多数派承诺的节点，即使它的日志落后。";
    ZAB_LEADS =
        "The server with the highest (epoch, zxid, id) in a quorum. Servers change their votes \
         until a quorum agrees.",
        "多数派中 (epoch, zxid, id) 最大的节点。各节点不断改票，直到过半节点达成一致。";
    PAXOS_LEADS =
        "Any proposer that gets promises from a quorum, until a higher ballot preempts it.",
        "任何获得多数派承诺的 Proposer，但编号更大的提案可以抢占它。";
    FAST_LEADS =
        "A coordinator opens the fast round, and clients then contact the acceptors directly. The \
         coordinator starts a classic round if no fast quorum is reachable, or if the acceptors \
         do not resolve a collision themselves.",
        "协调者开启快速轮之后，客户端直接把命令发给 Acceptor。如果凑不齐快速 Quorum，\
         或 Acceptor 未能自行解决冲突，协调者就发起经典轮。";
    BULLY_LEADS =
        "The reachable node with the highest ID. There is no voting, so each side of a partition \
         has its own leader.",
        "可达节点中 ID 最大的一个。该算法没有投票环节，因此网络分区时每一侧都会产生 Leader。";

    SURVIVING_HISTORY = "Which history survives a leader change?", "换主后以哪份历史为准？";
    RAFT_HISTORY =
        "The new leader's log. Entries never flow to the leader, and a server that lacks a \
         committed entry cannot be elected.",
        "以新 Leader 的日志为准。日志条目只从 Leader 复制到 Follower，\
         缺少已提交条目的节点无法当选。";
    MULTI_HISTORY =
        "The new leader recovers each slot from a quorum. It re-proposes the value accepted in the \
         highest ballot and fills gaps with no-ops.",
        "每个槽位都根据多数派的记录恢复：Leader 从已接受的提案中选出编号最大的，重新提议它的值，\
         并用 no-op 填补空洞。";
    ZAB_HISTORY =
        "The new leader's history, which is the most recent in its quorum. In the original ZAB \
         paper, the leader first fetches that history from a follower.",
        "以新 Leader 的历史为准，这份历史在多数派中是最新的。ZAB 原始论文中，新 Leader 要先从 \
         Follower 拉取最新的历史。";
    PAXOS_HISTORY =
        "The value accepted in the highest ballot. A new proposer must adopt it.",
        "以提案编号最大的已接受值为准，新的 Proposer 必须沿用它。";
    FAST_HISTORY =
        "If a value may have been chosen, a new round must propose it. Votes in a fast round can \
         be split among several values, so the coordinator has to count them.",
        "新一轮必须沿用可能已被选定的值。快速轮的选票可能分散到多个值上，所以协调者需要计票。";

    CATCH_UP = "How does a lagging node catch up?", "落后的节点如何追上进度？";
    RAFT_CATCHES_UP =
        "During normal replication, the leader backtracks to the last matching entry and sends the \
         entries after it.",
        "Leader 在正常复制过程中回退到双方日志一致的位置，再补发后面的条目。";
    MULTI_CATCHES_UP =
        "The node reports its first missing slot in a heartbeat reply. The leader sends the \
         missing slots or a snapshot.",
        "节点在心跳响应中报告自己缺失的第一个槽位，Leader 随后补发缺失的槽位或发送快照。";
    ZAB_CATCHES_UP =
        "Before it rejoins, the node reports its last zxid. The leader then synchronizes the node \
         with DIFF, TRUNC or SNAP.",
        "节点加入前先上报最新的 zxid，Leader 据此选择 DIFF、TRUNC 或 SNAP 进行同步。";
    PAXOS_CATCHES_UP =
        "The next proposer adopts the accepted value that it finds in phase 1 and sends it to the \
         other nodes.",
        "下一个 Proposer 沿用第一阶段查到的已接受值，并通知其他节点。";

    ENTRY_ID = "What identifies a log entry?", "用什么标识一条日志条目？";
    RAFT_ENTRY_ID =
        "Its term and index. The index keeps increasing across terms.",
        "任期和索引。任期变化后，索引继续递增。";
    MULTI_ENTRY_ID =
        "Its slot. A ballot identifies only a proposal, and the same entry can be proposed again \
         in a higher ballot.",
        "槽位。提案编号只标识某一次提案，同一个条目可以用更大的编号再次提议。";
    ZAB_ENTRY_ID =
        "Its zxid, which consists of an epoch and a counter. The counter resets in each epoch.",
        "zxid，由 epoch 和计数器组成。每个 epoch 的计数器都从头开始。";
    PAXOS_ENTRY_ID =
        "There is no log, only a single value. Each proposal has a unique ballot number.",
        "没有日志，只有一个值。每个提案都有唯一的提案编号。";

    COMMIT_CONDITION = "When is a write committed?", "写入在何时提交？";
    RAFT_COMMITS =
        "When the entry is from the leader's current term and a majority has stored it. Earlier \
         entries commit along with it.",
        "条目属于 Leader 的当前任期，且已在多数派落盘。之前的条目随之一并提交。";
    MULTI_COMMITS =
        "When a quorum has accepted it in the same ballot, even if earlier slots are undecided.",
        "多数派以同一提案编号接受该写入即可，即使前面的槽位尚未选定。";
    ZAB_COMMITS =
        "When a quorum has logged it and all earlier transactions are committed.",
        "该写入已在多数派落盘，且之前的事务都已提交。";
    PAXOS_COMMITS =
        "When a quorum has accepted it in the same ballot.",
        "多数派以同一提案编号接受该写入即可。";
    FAST_COMMITS =
        "When a quorum has voted for it in one round. With five acceptors, a quorum is three votes \
         in a classic round and four in a fast round.",
        "该值在同一轮中的得票数达到 Quorum。共有五个 Acceptor 时，经典轮需要三票，快速轮需要四票。";

    OLD_LEADER = "What does a deposed leader do?", "旧 Leader 会怎样？";
    RAFT_OLD_LEADER =
        "It acts as leader until it sees a higher term, but cannot commit without a majority.",
        "看到更高的任期之前仍以 Leader 身份工作，但没有多数派就无法提交。";
    MULTI_OLD_LEADER =
        "It keeps proposing until an acceptor rejects its ballot, but none of its new proposals \
         can be chosen.",
        "在 Acceptor 拒绝之前会继续提议，但这些新提案都无法选定。";
    ZAB_OLD_LEADER =
        "It steps down and starts a new election when it loses contact with a quorum.",
        "收不到多数派的响应就主动退位，重新进入选举。";
    PAXOS_OLD_LEADER =
        "It keeps proposing, but acceptors reject its ballot. It can retry with a higher one.",
        "继续提议，但会因提案编号过小被 Acceptor 拒绝。它可以换用更大的编号重试。";
    BULLY_OLD_LEADER =
        "It keeps acting as coordinator until it learns of a coordinator with a higher ID.",
        "在发现 ID 更大的协调者之前，它会照常担任协调者。";

    HEARTBEATS = "Which node sends heartbeats?", "心跳由谁发出？";
    RAFT_HEARTBEATS =
        "The leader. A follower that receives no heartbeat within its election timeout starts an \
         election.",
        "Leader。Follower 在选举超时内收不到心跳就发起选举。";
    MULTI_HEARTBEATS =
        "The leader. A node that receives no heartbeat in time sends Prepare with a higher ballot.",
        "Leader。节点等待心跳超时后，会用更大的提案编号发送 Prepare。";
    ZAB_HEARTBEATS =
        "The leader. Every follower replies, and either side drops the connection after a timeout.",
        "Leader 发送，Follower 响应。任何一方等待超时，都会断开连接。";
    PAXOS_HEARTBEATS =
        "None. Nodes send messages only while a proposal is in progress.",
        "没有心跳，只在有提案时才发送消息。";
    BULLY_HEARTBEATS =
        "The coordinator. It checks that every node still follows it. A node that receives no \
         heartbeat in time starts an election.",
        "协调者。它通过心跳确认各节点仍跟随自己。节点等待心跳超时后会发起选举。";

    READS = "Which node serves reads?", "读请求由谁处理？";
    RAFT_READS =
        "The leader. By default, reads go through the log, because the leader may have been \
         deposed without knowing it.",
        "Leader。默认情况下读请求也要写入日志，因为 Leader 可能不知道自己已被取代。";
    MULTI_READS =
        "The leader. It can read through the log, confirm its leadership with a quorum first, or \
         read locally while it holds a lease.",
        "Leader。它可以通过日志处理读请求，也可以先向多数派确认自己仍是 Leader，\
         或在租约有效期内直接读取本地数据。";
    ZAB_READS =
        "Any server, from its local state, so reads can be stale. In Quorate, a read after sync \
         sees all earlier writes. ZooKeeper's sync does not guarantee this during a leader change.",
        "任意节点都直接读本地数据，因此可能读到旧值。在 Quorate 中，\
         先执行 sync 就能读到此前的写入；ZooKeeper 的 sync 在 Leader 切换期间不保证这一点。";
    PAXOS_READS =
        "Any node that has learned the chosen value. The value never changes, so it cannot be \
         stale.",
        "任何已得知选定值的节点。值一旦选定就不再改变，所以不会读到旧值。";

    REQUIRED_VOTES = "Which nodes must agree?", "需要哪些节点同意？";
    TWO_PHASE_VOTES =
        "Every participant. Only the coordinator receives the votes.",
        "所有参与者。投票只发给协调者。";
    THREE_PHASE_VOTES =
        "Every participant. PreCommit then informs them that all votes were yes.",
        "所有参与者。全票通过后，协调者再用 PreCommit 通知各参与者。";
    PAXOS_COMMIT_VOTES =
        "Every participant. Votes go to all acceptors, and a majority must store them.",
        "所有参与者。投票发给所有 Acceptor，须由多数派保存。";
    PAXOS_VOTES =
        "Any majority. Acceptors cannot veto a value.",
        "任意多数派。Acceptor 无权否决某个值。";

    TERMINATION = "Which node decides if the initiator crashes?", "发起者宕机后由谁决定？";
    TWO_PHASE_TERMINATION =
        "No node can decide if all participants voted yes and none knows the outcome, because the \
         coordinator may already have decided.",
        "如果参与者都投了赞成票且都不知道结果，就只能阻塞，因为协调者可能已做出决定。";
    THREE_PHASE_TERMINATION =
        "Any node that learns the states of a majority of the nodes.",
        "任意节点，只要能收集到过半节点的状态。";
    PAXOS_COMMIT_TERMINATION =
        "Any node that can reach a majority of acceptors.",
        "任何能连上过半 Acceptor 的节点。";
    PAXOS_TERMINATION =
        "Any proposer. Phase 1 reveals which value may have been chosen.",
        "任何 Proposer。通过第一阶段就能得知哪个值可能已被选定。";

    DECISION_COSTS = "What is the cost without failures?", "无故障时的开销是多少？";
    TWO_PHASE_COSTS =
        "3 message delays until all nodes know the outcome; 9 messages for three participants.",
        "3 次消息延迟后所有节点得知结果；三个参与者需要 9 条消息。";
    THREE_PHASE_COSTS =
        "5 message delays until all nodes know the outcome; 15 messages for three participants.",
        "5 次消息延迟后所有节点得知结果；三个参与者需要 15 条消息。";
    PAXOS_COMMIT_COSTS =
        "4 message delays until all nodes know the outcome; 15 messages if the three participants \
         are also the acceptors.",
        "4 次消息延迟后所有节点得知结果；三个参与者兼任 Acceptor 时需要 15 条消息。";
    PAXOS_COSTS =
        "4 message delays until the proposer knows the outcome, and one more to notify the other \
         nodes.",
        "4 次消息延迟后 Proposer 得知结果，通知其他节点还需 1 次。";

    UPDATE_SOURCE =
        "How does a restarted node get a missed update?", "节点重启后如何补上错过的更新？";
    MAIL_SOURCE =
        "Only from the update's origin, which queues the message and keeps resending it.",
        "只能靠更新的源节点：它把消息留在队列里，不断重发。";
    ENTROPY_SOURCE =
        "From any node that has the update, as soon as the two compare their data.",
        "与任何已有该更新的节点比对一次数据即可。";
    RUMOR_SOURCE =
        "From a node that is still spreading the rumor. However, all nodes stop spreading it after \
         a short time.",
        "从仍在传播该谣言的节点获取，但传播很快就会停止。";

    MISSED_UPDATES = "Can a node miss an update permanently?", "会有节点永远收不到更新吗？";
    MAIL_MISSED_UPDATES =
        "Yes, if the sender's queue overflows or the sender does not know that the node exists.",
        "会，比如发送方的队列溢出，或者发送方不知道有这个节点。";
    ENTROPY_MISSED_UPDATES =
        "No, as long as every pair of nodes can communicate. Random peer selection affects only \
         how long convergence takes.",
        "不会，只要任意两个节点都有机会比对数据。随机选择对端只影响收敛的快慢。";
    RUMOR_MISSED_UPDATES =
        "Yes. The rumor can die out before it reaches every node. The probability of this can be \
         calculated.",
        "会。谣言可能还没传遍所有节点就停止传播，这一概率可以算出。";

    SPREADING_COSTS = "What does an update cost?", "一次更新的开销是多少？";
    MAIL_COSTS =
        "One message per node, all from the same sender.",
        "每个节点一条消息，全部由源节点发出。";
    ENTROPY_COSTS =
        "By default, two nodes exchange their whole databases whenever their checksums differ, \
         until the update has reached every node.",
        "默认情况下，两个节点只要校验和不一致就交换整个数据库，直到更新传遍所有节点。";
    RUMOR_COSTS =
        "A few messages per node. Most messages sent in the later rounds are redundant.",
        "平均每个节点需要几条消息，传播后期的消息大多是冗余的。";
}
