//! The questions, with the answers of all protocols beside each other.

use super::{Answer, Question};

/// The questions about two protocols that run side by side.
pub static QUESTIONS: &[Question] = &[
    Question {
        text: &WHO_LEADS,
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
        text: &WHOSE_HISTORY,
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
        text: &WHO_CATCHES_UP,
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
        text: &WHAT_NAMES,
        answers: &[
            Answer { protocol: "raft", general: &RAFT_NAMES, rules: &["APPENDS_FOR_CLIENT"] },
            Answer { protocol: "multi-paxos", general: &MULTI_NAMES, rules: &["PROPOSES"] },
            Answer { protocol: "zab", general: &ZAB_NAMES, rules: &["PROPOSES"] },
            Answer { protocol: "basic-paxos", general: &PAXOS_NAMES, rules: &["PREPARES"] },
        ],
    },
    Question {
        text: &WHEN_COMMITTED,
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
        text: &WHOSE_CONSENT,
        answers: &[
            Answer {
                protocol: "two-phase-commit",
                general: &TWO_PHASE_CONSENT,
                rules: &["COMMITS", "ABORTS_ON_VETO", "VOTES_YES"],
            },
            Answer {
                protocol: "three-phase-commit",
                general: &THREE_PHASE_CONSENT,
                rules: &["PRECOMMITS", "ABORTS_ON_VETO", "VOTES_YES"],
            },
            Answer {
                protocol: "paxos-commit",
                general: &PAXOS_COMMIT_CONSENT,
                rules: &["ACCEPTS_VOTE", "ABORTS_ON_VETO"],
            },
            Answer {
                protocol: "basic-paxos",
                general: &PAXOS_CONSENT,
                rules: &["LEADS", "CHOSEN"],
            },
        ],
    },
    Question {
        text: &WHO_FINISHES,
        answers: &[
            Answer {
                protocol: "two-phase-commit",
                general: &TWO_PHASE_FINISHES,
                rules: &["IS_BLOCKED", "PRESUMES_ABORT", "TELLS"],
            },
            Answer {
                protocol: "three-phase-commit",
                general: &THREE_PHASE_FINISHES,
                rules: &["TAKES_OVER", "DECIDES", "DECIDES_ALONE", "IS_BLOCKED"],
            },
            Answer {
                protocol: "paxos-commit",
                general: &PAXOS_COMMIT_FINISHES,
                rules: &["TAKES_OVER", "DECIDES", "IS_BLOCKED"],
            },
            Answer {
                protocol: "basic-paxos",
                general: &PAXOS_FINISHES,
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
        text: &WHO_TELLS,
        answers: &[
            Answer { protocol: "direct-mail", general: &MAIL_TELLS, rules: &["MAILS_AGAIN"] },
            Answer { protocol: "anti-entropy", general: &ENTROPY_TELLS, rules: &["LEARNS"] },
            Answer { protocol: "rumor", general: &RUMOR_TELLS, rules: &["LOSES_INTEREST"] },
        ],
    },
    Question {
        text: &LEFT_OUT,
        answers: &[
            Answer { protocol: "direct-mail", general: &MAIL_LEAVES_OUT, rules: &["OVERFLOWS"] },
            Answer { protocol: "anti-entropy", general: &ENTROPY_LEAVES_OUT, rules: &[] },
            Answer { protocol: "rumor", general: &RUMOR_LEAVES_OUT, rules: &[] },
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
    WHO_LEADS = "Who may lead?", "谁可以当领导者？";
    RAFT_LEADS =
        "The first to win a majority. Everybody votes once per term, and for nobody whose log is \
         older than its own.",
        "最先获得多数选票者。每个节点每个任期只投一票，且不投给日志比自己旧的候选人。";
    MULTI_LEADS =
        "Anybody whose ballot a quorum has promised, however little it knows itself.",
        "轮次得到多数派承诺的任何节点，不论它自己知道多少。";
    ZAB_LEADS =
        "The greatest (epoch, zxid, id) of a quorum. Votes change until a quorum agrees.",
        "多数派中 (epoch, zxid, id) 最大者。选票会不断更改，直到多数派一致。";
    PAXOS_LEADS =
        "Anybody whose number a quorum has promised, until somebody comes with a higher one.",
        "编号得到多数派承诺的任何节点，直到有人带来更大的编号。";
    FAST_LEADS =
        "A coordinator opens the round, and then nobody has to: clients ask the acceptors \
         themselves. It is needed again if their votes collide.",
        "协调者先开放一轮，此后便无需领导：客户端直接询问接受者。只有投票发生冲突时，才又需要它。";
    BULLY_LEADS =
        "The highest node that is there. Nobody votes, so each side of a partition has a leader.",
        "在线的最高节点。不计选票，因此网络分区时每一侧都有一个领导者。";

    WHOSE_HISTORY = "Whose history goes on?", "延续谁的历史？";
    RAFT_HISTORY =
        "That of the new leader. Nothing ever flows to it: who lacks a committed entry is not \
         elected.",
        "新领导者自己的。数据从不流向领导者：缺少已提交条目的节点不会当选。";
    MULTI_HISTORY =
        "That of the quorum, slot by slot: what was accepted in the greatest ballot is \
         proposed again, and a hole becomes a no-op.",
        "多数派的历史，逐个槽位决定：再次提议最大轮次中接受过的内容，空缺则填入空操作。";
    ZAB_HISTORY =
        "That of the new leader, which has the best of its quorum. In the original paper it first \
         fetches that from the others.",
        "新领导者的，它在多数派中最新。在最初的论文里，新领导者要先从其他节点取得最新的历史。";
    PAXOS_HISTORY =
        "That of whoever accepted under the highest number: a new proposer must go on with that \
         value.",
        "以在最大编号下接受过提案的节点为准：新的提议者必须沿用那个值。";
    FAST_HISTORY =
        "A new round must carry the value that may have been chosen. Votes of one fast round can \
         be for several, so the coordinator has to count.",
        "新的一轮必须沿用可能已被选定的值。同一快速轮的投票可能分给几个值，所以协调者需要计数。";

    WHO_CATCHES_UP = "Who brings a lagging node up to date?", "谁让落后的节点跟上？";
    RAFT_CATCHES_UP =
        "The leader, while it works: it goes back to where both logs agree and sends what follows.",
        "领导者，在正常工作中完成：回退到双方日志一致之处，再发送其后的内容。";
    MULTI_CATCHES_UP =
        "The leader, when a node answers a heartbeat and says which slot it lacks: it gets \
         the slots, or a snapshot.",
        "领导者。节点应答心跳时说明所缺的槽位，领导者便发送这些槽位或快照。";
    ZAB_CATCHES_UP =
        "The leader, before the node takes part: the node says where its log ends, and the leader \
         chooses DIFF, TRUNC or SNAP.",
        "领导者，在该节点参与工作之前完成：节点报告自己日志的末尾，领导者选择 DIFF、TRUNC 或 SNAP。";
    PAXOS_CATCHES_UP =
        "Whoever proposes next: it must adopt what a quorum reports, and tells the others.",
        "下一个提议者：它必须采用多数派所报告的值，并告知其他节点。";

    WHAT_NAMES = "What names an entry?", "用什么标识一条日志条目？";
    RAFT_NAMES =
        "Term and index. The index runs on from one term to the next.",
        "任期和索引。换了任期，索引继续递增。";
    MULTI_NAMES =
        "Its slot. The ballot only says who proposed it, and may change.",
        "槽位。轮次只说明由谁提议，可以改变。";
    ZAB_NAMES =
        "Epoch and counter, together the zxid. The counter starts anew in every epoch.",
        "纪元和计数器，合称 zxid。每个纪元的计数器都从头开始。";
    PAXOS_NAMES =
        "There is no log, only one value. What has a name is each proposal: a number used once.",
        "没有日志，只有一个值。有标识的是提案：每个编号只使用一次。";

    WHEN_COMMITTED = "When is a write safe?", "写入何时不会再丢失？";
    RAFT_COMMITS =
        "When a majority has written it and it is of the leader's own term. Older ones are \
         committed along with it.",
        "多数节点已写入，且属于领导者自己的任期时。更早的条目随之一并提交。";
    MULTI_COMMITS =
        "When a quorum has accepted it under the same ballot, even if slots before it are \
         still open.",
        "多数派在同一轮次中接受它时，即使前面的槽位尚未决定。";
    ZAB_COMMITS =
        "When a quorum has written it and everything before it is committed.",
        "多数派已写入，且此前的一切都已提交时。";
    PAXOS_COMMITS =
        "When a quorum has accepted it under the same number.",
        "多数派在同一编号下接受它时。";
    FAST_COMMITS =
        "When a quorum has voted for it in one round: of five acceptors three in a classic round, \
         four in a fast one.",
        "同一轮中投给它的票达到法定人数时：五个接受者中，经典轮需要三个，快速轮需要四个。";

    OLD_LEADER = "What does an old leader do?", "旧领导者会怎样？";
    RAFT_OLD_LEADER =
        "It goes on until it hears of a higher term, but commits nothing without a majority.",
        "继续工作，直到得知更高的任期；但没有多数节点，它什么也提交不了。";
    MULTI_OLD_LEADER =
        "It goes on proposing until somebody refuses its ballot, but gets no quorum.",
        "继续提议，直到有节点拒绝它的轮次；但得不到多数派。";
    ZAB_OLD_LEADER =
        "It gives up by itself once no quorum answers any more, and looks for a leader.",
        "一旦得不到多数派的应答，就主动放弃，重新寻找领导者。";
    PAXOS_OLD_LEADER =
        "It goes on proposing, but its number is refused. It may come back with a higher one.",
        "继续提议，但它的编号会被拒绝。它可以换用更大的编号再来。";
    BULLY_OLD_LEADER =
        "It goes on until it hears of a higher one. Until then, nothing holds it back.",
        "继续领导，直到得知更高的节点。在此之前，没有什么能约束它。";

    HEARTBEATS = "Who sends heartbeats?", "心跳由谁发出？";
    RAFT_HEARTBEATS =
        "The leader. A follower that hears none for its election timeout campaigns.",
        "领导者。跟随者在选举超时时间内收不到心跳，就会参选。";
    MULTI_HEARTBEATS =
        "The leader. Whoever hears none for long prepares a greater ballot.",
        "领导者。长时间收不到心跳的节点会准备更大的轮次。";
    ZAB_HEARTBEATS =
        "The leader as well, and everybody answers. Both sides give up if they hear nothing.",
        "同样是领导者，各节点都要应答。任何一方收不到消息都会放弃。";
    PAXOS_HEARTBEATS =
        "Nobody. Without a proposal there is nothing to say.",
        "没有人。没有提案，就没有消息。";
    BULLY_HEARTBEATS =
        "The coordinator, as a question: does everybody follow it? Who hears none for long holds \
         an election.",
        "协调者。它的心跳是一个问题：大家是否都跟随它？长时间收不到的节点会发起选举。";

    READS = "Who answers reads?", "读请求由谁回答？";
    RAFT_READS =
        "The leader, and only through the log here: otherwise it could have been replaced \
         unawares.",
        "领导者，且这里一律经过日志：否则它可能已被取代而不自知。";
    MULTI_READS =
        "The leader: through the log, after asking a quorum, or at once while it holds a \
         lease.",
        "领导者：经过日志，或先询问多数派，或在持有租约时立即答复。";
    ZAB_READS =
        "Any server from what it has, so the answer may be old. After a sync it is not older than \
         that.",
        "任何服务器都用自己现有的数据回答，因此可能是旧值。先执行 sync，就不会比那时更旧。";
    PAXOS_READS =
        "Whoever knows the chosen value. It never changes, so it cannot be old.",
        "任何已知选定值的节点。选定值永不改变，所以不会过时。";

    WHOSE_CONSENT = "Who has to agree?", "需要谁同意？";
    TWO_PHASE_CONSENT =
        "Every participant. The votes go to the coordinator alone.",
        "每个参与者。投票只发给协调者。";
    THREE_PHASE_CONSENT =
        "Every participant. A precommit then tells them that all have.",
        "每个参与者。随后的预提交告诉它们大家都已同意。";
    PAXOS_COMMIT_CONSENT =
        "Every participant. The votes go to all acceptors, and a majority must keep them.",
        "每个参与者。投票发给所有接受者，须由其中的多数保存。";
    PAXOS_CONSENT =
        "Any majority. Acceptors have no opinion on the value, and no veto.",
        "任意多数派。接受者对值本身没有意见，也没有否决权。";

    WHO_FINISHES = "Who decides if the node that began it crashes?", "发起者崩溃后，由谁决定？";
    TWO_PHASE_FINISHES =
        "Nobody, if all voted yes and none has heard: it may have decided already.",
        "若大家都赞成又都不知道结果，就谁也不能决定：它可能已经作出了决定。";
    THREE_PHASE_FINISHES =
        "Any node that learns the states of a majority.",
        "任何得知多数节点状态的节点。";
    PAXOS_COMMIT_FINISHES =
        "Any node that a majority of the acceptors answers.",
        "任何得到多数接受者应答的节点。";
    PAXOS_FINISHES =
        "Any proposer: phase 1 tells it what may have been chosen.",
        "任何提议者：第一阶段会告诉它什么值可能已被选定。";

    DECISION_COSTS = "What does it cost if nothing fails?", "没有故障时，代价是多少？";
    TWO_PHASE_COSTS =
        "3 message delays until all know; 9 messages for three participants.",
        "3 次消息延迟后人人皆知；三个参与者需要 9 条消息。";
    THREE_PHASE_COSTS =
        "5 message delays until all know; 15 messages for three participants.",
        "5 次消息延迟后人人皆知；三个参与者需要 15 条消息。";
    PAXOS_COMMIT_COSTS =
        "4 message delays until all know; 15 messages if three participants are the acceptors.",
        "4 次消息延迟后人人皆知；三个参与者兼任接受者时需要 15 条消息。";
    PAXOS_COSTS =
        "4 message delays until the proposer knows, and one more to tell the others.",
        "4 次消息延迟后提议者得知结果，再用 1 次告知其他节点。";

    WHO_TELLS = "Who tells a site that was down?", "节点停机后回来，由谁告诉它？";
    MAIL_TELLS =
        "Only the site that took the update: it keeps a letter, and sends it again and again.",
        "只有接收更新的节点：它留着邮件，反复重发。";
    ENTROPY_TELLS =
        "Any site that has the update, as soon as the two compare.",
        "任何拥有该更新的节点，只要两者作一次比较。";
    RUMOR_TELLS =
        "Whoever still finds it worth telling. Soon that is nobody.",
        "仍愿意转告的节点。很快就一个也没有了。";

    LEFT_OUT = "Can a site be left out?", "会有节点被遗漏吗？";
    MAIL_LEAVES_OUT =
        "Yes: if its queue is full, or the sender does not know of it.",
        "会：它的邮件队列已满，或者发送者不知道它。";
    ENTROPY_LEAVES_OUT =
        "No, as long as any two sites may meet. Only how long it takes is up to chance.",
        "不会，只要任意两个节点都可能相遇。需要多久则取决于运气。";
    RUMOR_LEAVES_OUT =
        "Yes, by chance. How many can be calculated.",
        "会，而且是随机的。遗漏多少可以算出来。";

    SPREADING_COSTS = "What does an update cost?", "一次更新的代价是多少？";
    MAIL_COSTS =
        "One letter for each site, all of them from the same sender.",
        "每个节点一封邮件，全部由同一个节点寄出。";
    ENTROPY_COSTS =
        "Little more than other times: sites compare whether or not there is anything new.",
        "与平时相差无几：不论有没有更新，节点都要比较。";
    RUMOR_COSTS =
        "A few messages for each site. Most of the last ones tell what is known.",
        "每个节点几条消息。最后的消息大多只是重复已知的内容。";
}
