//! The sentences, in both languages.

quorate_proto::phrases! {
    DISK_NOTATION =
        "joined by _: p5 promised 5; a1_3 accepted the value 3 under the number 1; t4 tried 4. A \
         letter behind a number names its proposer: p5E",
        "以 _ 相连：p5 已承诺 5；a1_3 以编号 1 接受了值 3；t4 尝试过 4。\
         编号后的字母是提议者：p5E";
    TITLE = "Basic Paxos", "Basic Paxos";
    SUMMARY =
        "A majority of acceptors agrees on one value, for good: first a number is prepared, then a \
         value is accepted under it.",
        "多数接受者就一个值达成一致，且永不更改：先准备一个提案编号，再在该编号下接受一个值。";

    LAYOUT = "Roles", "角色分配";
    LAYOUT_COMBINED = "every node has all", "每个节点身兼三职";
    LAYOUT_SEPARATE = "one role per node", "每个节点只有一个角色";
    PROPOSERS = "Proposers, if separate", "提议者数（角色分离时）";
    LEARNERS = "Learners, if separate", "学习者数（角色分离时）";
    NUMBERING = "Proposal numbers", "提案编号";
    NUMBERING_COUNTER = "count", "计数器";
    NUMBERING_CLOCK = "clock", "时钟";
    LEARNING = "Votes are told to", "接受消息发给";
    LEARNING_PROPOSER = "the proposer", "提议者";
    LEARNING_ACCEPTORS = "the learners too", "提议者和学习者";
    NACKS = "Refuse aloud", "拒绝时回复";
    RETRIES_IN_ORDER =
        "an earliest next attempt that is not after the latest",
        "重试间隔下限不高于上限";
    NUMBERS_WERE_TRIED =
        "a proposer that tried every number that was promised or accepted",
        "每个已承诺或已接受的编号都由其提议者使用过";
    ONLY_ACCEPTORS =
        "promises and accepted values of acceptors alone",
        "只有接受者作出过承诺或接受过值";
    NUMBERS_WERE_PROMISED =
        "a majority of acceptors that promised every number under which a value was accepted",
        "每个用于接受的编号都得到过多数接受者的承诺";
    VOTES_WERE_SAFE =
        "accepted values of which none contradicts one that may already be chosen",
        "已接受的值不与可能已选定的值冲突";
    RETRY_LEAST = "Next attempt, earliest", "重试间隔下限";
    RETRY_MOST = "Next attempt, latest", "重试间隔上限";
    RESEND = "Repeat a question after", "重发间隔";

    KIND_PREPARE = "Prepare", "准备请求";
    KIND_PROMISE = "Promise", "承诺";
    KIND_ACCEPT = "Accept", "接受请求";
    KIND_ACCEPTED = "Accepted", "已接受";
    KIND_NACK = "Refusal", "拒绝";
    KIND_DECIDE = "Decision", "决议";

    TIMER_RETRY = "next attempt", "下一次尝试";
    TIMER_RESEND = "repeat the question", "重发请求";

    IDLE = "idle", "空闲";
    PREPARING = "phase 1", "准备阶段";
    PROPOSING = "phase 2", "接受阶段";
    BACKING_OFF = "backs off", "退避";
    KNOWS = "learned", "已获知";
    ACCEPTOR = "acceptor", "接受者";
    PROPOSER = "proposer", "提议者";
    LEARNER = "learner", "学习者";
    DOWN = "down", "停机";

    SAYS_PREPARE(number) = "prepare {number}", "准备 {number}";
    SAYS_PROMISE = "promise", "承诺";
    SAYS_PROMISE_WITH(value) = "promise, had {value}", "承诺，已接受 {value}";
    SAYS_ACCEPT(number, value) = "accept {number}: {value}", "请接受 {number}：{value}";
    SAYS_ACCEPTED(number, value) = "accepted {number}: {value}", "已接受 {number}：{value}";
    SAYS_NACK(number) = "no, {number}", "拒绝，{number}";
    SAYS_DECIDE(value) = "chosen: {value}", "选定 {value}";

    NUMBER = "proposal number", "提案编号";
    COMPARISON = "The numbers compared last", "最近比较的编号";
    COMPARED_ASKED(number) = "asked {number}", "请求 {number}";
    COMPARED_NUMBER = "number", "编号";
    COMPARED_ROUND = "round", "轮次";
    COMPARED_NODE = "node", "节点";
    NUMBER_TIME = "time of its number", "编号时间";
    PACKED = "as one 64-bit number", "合成的 64 位整数";
    PROMISED = "promised number", "承诺的编号";
    ACCEPTED_BEFORE = "accepted before", "此前接受的提案编号";
    ACCEPTED_NUMBER = "accepted number", "接受的提案编号";
    ACCEPTED_VALUE = "accepted value", "接受的值";
    TRIED = "highest time tried", "用过的最大编号时间";
    OWN_VALUE = "own value", "自己的提议";
    PROPOSED_VALUE = "proposed value", "提案的值";
    PROMISES = "promises", "收到的承诺";
    VOTES = "votes", "收到的接受";
    ACCEPTED = "Accepted value", "已接受的值";
    SLOT = "slot", "槽位";
    VALUE = "value", "值";
    LEARNED_VALUE = "chosen value", "选定的值";

    PROMISED_LINE(number) = "promised {number}", "承诺 {number}";
    NO_PROMISE_LINE = "no promise", "未承诺";
    TRIES_LINE(number) = "tries {number}", "提案 {number}";
    KNOWS_LINE(value) = "knows {value}", "获知 {value}";
    NOTHING_LINE = "–", "–";
    HEEDS(number) = "has promised {number}", "已承诺 {number}";
    HAS_PROMISE(number) = "promised {number} to this node", "已向本节点承诺 {number}";
    HAS_VOTE(number) = "accepted {number} of this node", "已接受本节点的 {number}";

    NUMBERS_EXHAUSTED =
        "a proposer has numbers left: a time fits in 48 bits",
        "提议者还有编号可用：时间部分不超过 48 位";


    TWO_VALUES(first, second) =
        "two values are decided: {first} and {second}",
        "有两个值被选定：{first} 和 {second}";
    LEARNED_UNCHOSEN(node, value) =
        "{node} learned {value}, which no quorum accepted under one number",
        "{node} 获知 {value}，但在同一编号下接受它的接受者未达法定人数";
    VOTED_UNASKED(node, value) =
        "{node} accepted {value}, which no client asked for",
        "{node} 接受了没有客户端提出的 {value}";
    NUMBER_SPLIT(number) =
        "different values were accepted under the number {number}",
        "编号 {number} 下接受了不同的值";
    VOTED_TWICE(node, number) =
        "{node} accepted two values under the number {number}",
        "{node} 在编号 {number} 下接受了两个值";
    UNSAFE_VOTE(number, value) =
        "{value} was accepted under {number}, although another value is or can become chosen below",
        "编号 {number} 下接受了 {value}，而更小的编号下已经或仍可能选定别的值";
    UNSAFE_PROPOSAL(number, value) =
        "no quorum shows that {value} is safe under {number}",
        "没有多数派能证明 {value} 在编号 {number} 下是安全的";
    ACCEPTED_ABOVE_PROMISED(node) =
        "{node} accepted a number above the one it promised",
        "{node} 接受的编号高于其承诺";
    REPORTED_NO_VOTE(node, number) =
        "{node} reports to have accepted {number}, which it did not",
        "{node} 报告接受过 {number}，实际并没有";
    SAID_UNWRITTEN(node) =
        "{node} answered before what it says was on its disk",
        "{node} 的应答内容尚未落盘";
    FORGOT_PROMISE(node, number) =
        "{node} restarts without its promise of {number}",
        "{node} 重启后丢失了对 {number} 的承诺";
}
