//! User-visible strings in English and Chinese.

quorate_core::phrases! {
    DISK_NOTATION =
        "Underscores separate the fields: p5 is a promise for proposal 5, a1_3 means that value 3 \
         was accepted in proposal 1, and t4 means that the node's latest proposal is number 4. A \
         letter after a number identifies the proposer, as in p5E",
        "各字段以下划线分隔：p5 表示已承诺编号 5，a1_3 表示以编号 1 接受了值 3，\
         t4 表示用过的最大编号为 4。编号后的字母表示 Proposer，如 p5E";
    TITLE = "Basic Paxos", "Basic Paxos";
    SUMMARY =
        "Consensus on a single value. A proposer first gets a majority of acceptors to promise a \
         proposal number, then asks them to accept a value.",
        "就单个值达成共识。Proposer 先用一个提案编号取得多数派 Acceptor 的承诺，\
         再请求它们接受一个值。";

    LAYOUT = "Roles", "角色分配";
    LAYOUT_COMBINED = "all roles on every node", "每个节点兼任所有角色";
    LAYOUT_SEPARATE = "one role per node", "每个节点只有一个角色";
    PROPOSERS = "Proposers (if roles are separate)", "Proposer 数量（角色分离时）";
    LEARNERS = "Learners (if roles are separate)", "Learner 数量（角色分离时）";
    NUMBERING = "Proposal numbers", "提案编号";
    NUMBERING_COUNTER = "counter", "计数器";
    NUMBERING_CLOCK = "clock", "时钟";
    LEARNING = "Send Accepted to", "Accepted 的接收方";
    LEARNING_PROPOSER = "the proposer", "Proposer";
    LEARNING_ACCEPTORS = "the proposer and learners", "Proposer 和 Learner";
    NACKS = "Send Nack on rejection", "拒绝时发送 Nack";
    RETRY_MIN_WITHIN_MAX =
        "a minimum retry interval that does not exceed the maximum",
        "最小重试间隔不大于最大重试间隔";
    RETRY_MIN = "Minimum retry interval", "最小重试间隔";
    RETRY_MAX = "Maximum retry interval", "最大重试间隔";
    RESEND = "Resend interval", "重发间隔";

    KIND_PREPARE = "Prepare", "Prepare";
    KIND_PROMISE = "Promise", "Promise";
    KIND_ACCEPT = "Accept", "Accept";
    KIND_ACCEPTED = "Accepted", "Accepted";
    KIND_NACK = "Nack", "Nack";
    KIND_DECIDE = "Decide", "Decide";

    TIMER_RETRY = "retry", "重试";
    TIMER_RESEND = "resend", "重发";

    IDLE = "acceptor", "Acceptor";
    PREPARING = "phase 1", "第一阶段";
    PROPOSING = "phase 2", "第二阶段";
    BACKING_OFF = "backoff", "退避";
    LEARNED = "learned", "已获知";
    ACCEPTOR = "acceptor", "Acceptor";
    PROPOSER = "proposer", "Proposer";
    LEARNER = "learner", "Learner";
    DOWN = "down", "宕机";

    LABEL_PREPARE(number) = "Prepare {number}", "Prepare {number}";
    LABEL_PROMISE(number) = "Promise {number}", "Promise {number}";
    LABEL_PROMISE_WITH_VALUE(number, value) =
        "Promise {number} (has {value})", "Promise {number}（含 {value}）";
    LABEL_ACCEPT(number, value) = "Accept {number}: {value}", "Accept {number}: {value}";
    LABEL_ACCEPTED(number, value) = "Accepted {number}: {value}", "Accepted {number}: {value}";
    LABEL_NACK(number) = "Nack {number}", "Nack {number}";
    LABEL_DECIDE(value) = "Decide {value}", "Decide {value}";

    NUMBER = "proposal number", "提案编号";
    COMPARISON = "Last number comparison", "最近一次编号比较";
    COMPARED_REQUEST(number) = "request {number}", "请求 {number}";
    COMPARED_NUMBER = "number", "编号";
    COMPARED_ROUND = "round", "轮次";
    COMPARED_NODE = "node", "节点";
    NUMBER_ROUND = "round", "轮次";
    PACKED_NUMBER = "as a 64-bit integer", "64 位整数形式";
    PROMISED = "promised (maxBal)", "已承诺编号（maxBal）";
    LAST_ACCEPTED = "last accepted (maxVBal)", "最近接受的编号（maxVBal）";
    ACCEPTED_NUMBER = "accepted number (maxVBal)", "已接受编号（maxVBal）";
    ACCEPTED_VALUE = "accepted value (maxVal)", "已接受的值（maxVal）";
    HIGHEST_ROUND_USED = "highest round used", "用过的最大轮次";
    OWN_VALUE = "client's value", "客户端提议的值";
    PROPOSED_VALUE = "proposed value", "提案的值";
    PROMISES = "promises", "承诺";
    VOTES = "votes", "投票";
    ACCEPTED = "Accepted value", "已接受的值";
    SLOT = "slot", "槽位";
    VALUE = "value", "值";
    LEARNED_VALUE = "chosen value", "选定的值";

    PROMISED_LINE(number) = "promised {number}", "承诺 {number}";
    NO_PROMISE_LINE = "no promise", "未承诺";
    PROPOSAL_LINE(number) = "proposal {number}", "提案 {number}";
    LEARNED_LINE(value) = "learned {value}", "获知 {value}";
    EMPTY_LINE = "–", "–";
    HAS_PROMISED(number) = "has promised {number}", "已承诺 {number}";
    PROMISED_TO_THIS_NODE(number) = "promised {number} to this node", "已向本节点承诺 {number}";
    VOTED_FOR_THIS_NODE(number) =
        "accepted this node's proposal {number}", "已接受本节点的提案 {number}";

    NUMBERS_EXHAUSTED =
        "Proposal numbers are exhausted: the round exceeds 48 bits.",
        "提案编号已耗尽：轮次超出 48 位。";


    TWO_VALUES(first, second) =
        "two values were chosen or learned: {first} and {second}",
        "选定或获知的值出现了两个：{first} 和 {second}";
    LEARNED_UNCHOSEN(node, value) =
        "{node} learned value {value}, but no quorum accepted it in any single proposal",
        "{node} 认为值 {value} 已被选定，但该值在任何编号下都未得到过半 Acceptor 接受";
    VOTED_UNREQUESTED(node, value) =
        "{node} accepted value {value}, which no client proposed",
        "{node} 接受了值 {value}，但没有客户端提议过该值";
    CONFLICTING_VOTES(number) =
        "different values were accepted for proposal {number}",
        "各 Acceptor 在同一提案编号 {number} 下接受了不同的值";
    VOTED_TWICE(node, number) =
        "{node} accepted two values for proposal {number}",
        "{node} 在编号 {number} 下接受了两个值";
    UNSAFE_VOTE(number, value) =
        "value {value} was accepted in proposal {number}, but another value has been or can be \
         chosen in a lower-numbered proposal",
        "有 Acceptor 在编号 {number} 下接受了值 {value}，\
         但编号更小的提案已经选定或仍可能选定其他值";
    UNSAFE_PROPOSAL(number, value) =
        "proposal {number} uses value {value}, but no quorum of promises rules out another value \
         being chosen under a lower number",
        "提案 {number} 的值为 {value}，但根据任何多数派的承诺，\
         都无法排除编号更小的提案选定其他值的可能";
    ACCEPTED_ABOVE_PROMISED(node) =
        "{node} has accepted a higher proposal number than it has promised",
        "{node} 已接受的编号大于已承诺的编号";
    REPORTED_UNCAST_VOTE(node, number) =
        "{node} reported proposal {number}, which it never accepted",
        "{node} 报告了提案 {number}，但它从未接受过该提案";
    RESPONDED_BEFORE_DURABLE(node) =
        "{node} responded before its state was durable",
        "{node} 在状态落盘之前就发出了响应";
    FORGOT_PROMISE(node, number) =
        "{node} lost its promise for proposal {number} after a restart",
        "{node} 重启后丢失了对提案 {number} 的承诺";
}
