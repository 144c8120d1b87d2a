//! Protocols side by side: scenarios that run two of them on one clock, and questions that both
//! answer.
//!
//! An answer has two halves. The general one is written here; the other one is read from the run,
//! as the sentence of the rule that fired last among those that belong to the question.

mod questions;

use quorate_proto::{Phrase, Preset};

use crate::find;
pub use questions::QUESTIONS;

/// A question that protocols answer differently.
#[derive(Debug)]
pub struct Question {
    /// The question.
    pub text: &'static Phrase<0>,
    /// The answers of the protocols to which it applies.
    pub answers: &'static [Answer],
}

/// A protocol's answer to a [`Question`].
#[derive(Debug)]
pub struct Answer {
    /// Identifier of the protocol.
    pub protocol: &'static str,
    /// The answer that holds in every run.
    pub general: &'static Phrase<0>,
    /// Identifiers of the rules that show it when they fire.
    pub rules: &'static [&'static str],
}

impl Question {
    /// The answer of this protocol.
    #[must_use]
    pub fn answer(&self, protocol: &str) -> Option<&'static Answer> {
        self.answers.iter().find(|answer| answer.protocol == protocol)
    }
}

/// A scenario with two protocols.
#[derive(Clone, Copy, Debug)]
pub struct Comparison {
    /// Identifiers of the two protocols.
    pub protocols: [&'static str; 2],
    /// The scenario.
    pub preset: &'static Preset,
}

/// The comparisons of protocols that are in the catalog.
pub fn comparisons() -> impl Iterator<Item = Comparison> {
    let all = PROTOCOLS_COMPARED.iter().zip(PRESETS);
    let all = all.map(|(protocols, preset)| Comparison { protocols: *protocols, preset });
    all.filter(|it| it.protocols.iter().all(|protocol| find(protocol).is_some()))
}

/// The scenario of the comparison with this identifier.
pub(crate) fn preset(id: &str) -> Option<&'static Preset> {
    PRESETS.iter().find(|preset| preset.id == id)
}

/// Which protocols each scenario compares.
const PROTOCOLS_COMPARED: &[[&str; 2]] = &[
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

quorate_proto::presets! {
    "raft-zab" = "Raft beside ZAB", "Raft 与 ZAB":
        "The same crashes on the same clock. A is down while others write, then the leader \
         crashes: who leads next, and who brings A up to date?",
        "同一时钟，同样的故障。A 停机期间仍有写入，随后领导者崩溃：接下来谁当领导者？谁让 A 跟上？" {
        "E leader and at 850": "E leads both", "两边都由 E 领导" =>
            "In Raft, E was the first to ask. In ZAB, everybody changed their votes until they \
             agreed on the greatest server.",
            "在 Raft 中，E 最先请求投票。在 ZAB 中，大家不断改票，直到一致选出编号最大的服务器。";
        "crash A": "A misses what follows", "A 将错过后面的写入" =>
            "Both go on with four servers, and commit as before.",
            "两边都靠四台服务器继续工作，照常提交。";
        "crash E": "Both leaders are gone", "两边的领导者都没了" =>
            "B, C and D have equal logs. In Raft the first timeout decides: anybody may be next.",
            "B、C、D 的日志相同。在 Raft 中由最先到期的超时决定，谁都可能接任。";
        "second D PREPARES_TO_LEAD": "C here, D there", "一边是 C，另一边是 D" =>
            "C was the first to ask in Raft. In ZAB the greatest of equal servers wins.",
            "在 Raft 中 C 最先请求投票。在 ZAB 中历史相同，由编号最大的服务器当选。"
            asks "Who will lead in ZAB?", "ZAB 中由谁领导？": 3 of
                "B", "B" | "C", "C" | "D", "D";
        "A TAKES_ENTRIES": "Raft: step back and fill in", "Raft：后退，再补上" =>
            "A is back. It refused the first message, so C went back to where their logs agree and \
             sent the rest.",
            "A 回来了。它拒绝了第一条消息，于是 C 退回到双方日志一致之处，再发送其余内容。";
        "second D SENDS_DIFF": "ZAB: sync, then serve", "ZAB：先同步，再服务" =>
            "A tells D what it has, and D sends all that is missing. Only then does A serve \
             clients again.",
            "A 告诉 D 自己有什么，D 一次性发送缺少的部分。此后 A 才重新服务客户端。";
    };
    "raft-multi" = "Who lacks everything wants to lead", "什么都没有的节点想当领导者":
        "C was down while others wrote, and the leader crashes as C comes back. In Raft nobody \
         votes for C; in Multi-Paxos it may lead, and is told what it lacks along with the \
         promises.",
        "C 停机期间有过写入，它回来时领导者恰好崩溃。在 Raft 中没有谁会投给 C；\
         在 Multi-Paxos 中它可以领导，所缺的内容随承诺一并送来。" {
        "crash C": "C will miss two writes", "C 将错过两次写入" =>
            "A leads on both sides, and goes on with B alone.",
            "两边都由 A 领导，它只靠 B 继续工作。";
        "C candidate and C counts 1": "The leader is gone, and C is back", "领导者没了，C 回来了" =>
            "C lacks both writes. In Raft it asks B for a vote, in Multi-Paxos for a promise.",
            "C 缺少那两次写入。在 Raft 中它向 B 请求投票，在 Multi-Paxos 中它请求承诺。"
            asks "Where can C become the leader?", "C 在哪一边能成为领导者？": 2 of
                "In Raft", "在 Raft 中" | "In Multi-Paxos", "在 Multi-Paxos 中" | "In neither", "都不能";
        "B REFUSES_STALE_LOG": "Raft: not with that log", "Raft：这样的日志不行" =>
            "B has entries that C lacks. Entries flow only from the leader to the others, so the \
             leader must have them all.",
            "B 有 C 缺少的日志条目。条目只从领导者流向其他服务器，所以领导者必须拥有全部条目。";
        "second C LEADS": "Multi-Paxos: with what B knows", "Multi-Paxos：带上 B 所知道的" =>
            "B's promise told C what is chosen. Here a new leader may learn first and lead then.",
            "B 的承诺告诉了 C 哪些内容已选定。在这里，新领导者可以先学习，再领导。";
        "B WINS_ELECTION": "Raft: B leads", "Raft：由 B 领导" =>
            "B's own timeout had to expire first. It now sends C what it lacks.",
            "必须先等 B 自己的超时到期。现在由它把 C 缺少的内容发过去。";
    };
    "raft-paxos" = "A write that its leader does not finish", "领导者未完成的写入":
        "B begins to write 3 and crashes. In Raft the next leader has the entry or overwrites it; \
         in Basic Paxos the next proposer must finish what it finds.",
        "B 开始写入 3 后崩溃。在 Raft 中，新领导者要么已有该条目，要么将其覆盖；\
         在 Basic Paxos 中，下一个提议者必须完成它所发现的提案。" {
        "B APPENDS_FOR_CLIENT": "Send at once, or ask first", "立即发送，还是先询问" =>
            "In Raft, B leads already and sends SET 3 to the others. In Basic Paxos it first asks \
             for promises.",
            "在 Raft 中，B 已是领导者，直接把 SET 3 发给其他节点。在 Basic Paxos 中，它先请求承诺。";
        "crash B": "B is gone in the middle", "B 中途崩溃" =>
            "In Raft, three others have SET 3 in their logs. In Basic Paxos nobody has seen it.",
            "在 Raft 中，另外三个节点的日志里已有 SET 3。在 Basic Paxos 中，还没有谁见过它。";
        "C COMMITS": "Raft: C finishes the write", "Raft：C 完成了写入" =>
            "C had SET 3 in its log when it was elected. It is committed with the first entry of \
             C's own term.",
            "C 当选时日志中已有 SET 3。它随 C 自己任期的第一条日志条目一起提交。"
            asks "Will SET 3 survive in Raft?", "在 Raft 中 SET 3 会留存下来吗？": 1 of
                "Yes, the next leader has it", "会，下一位领导者拥有它" |
                "No, it is gone with B", "不会，它随 B 消失";
        "second C CHOSEN": "Paxos: 8 is chosen", "Paxos：选定了 8" =>
            "Nobody had accepted 3, so C was free to propose 8. Had somebody accepted it, C might \
             have had to finish it.",
            "没有谁接受过 3，所以 C 可以自由提议 8。只要有一个节点接受过 3，C 就可能必须替 B 完成它。";
    };
    "raft-rule" = "Raft with and without one rule", "Raft：有无一条规则":
        "Figure 8 of the paper twice. On one side leaders commit entries of older terms by \
         counting copies, and an entry that was committed is lost.",
        "论文图 8，运行两次。其中一边允许领导者仅凭副本数提交旧任期的条目，结果已提交的条目丢失了。" {
        "A COMMITS": "Committed on one side only", "只有一边提交" =>
            "Entry 2 is of an older term and on three disks of five. Without the rule A counts the \
             copies and commits it; with the rule A waits.",
            "日志条目 2 属于更早的任期，在五个磁盘中的三个上。没有这条规则，A 数过副本就提交；有这条规则，A 会等待。";
        "E WINS_ELECTION": "E wins on both sides", "两边都由 E 当选" =>
            "E lacks A's entry 2, but its own is of a later term, 3. So others may vote for it.",
            "E 没有 A 的日志条目 2，但它自己的那条属于更晚的任期 3，所以其他服务器可以投给它。"
            asks "A will crash. Can E be elected without entry 2?",
                "A 将崩溃。没有日志条目 2 的 E 能当选吗？": 1 of
                "Yes", "能" | "No, a majority has it", "不能，多数已经拥有它";
        "second B CUTS_LOG": "The same entry goes", "同一条日志条目被删除" =>
            "With the rule it was not committed, so nothing is lost. Without it, B and C are told \
             to delete a committed entry, and halt.",
            "有规则时它尚未提交，什么也没丢。没有规则时，B 和 C 被要求删除已提交的条目，\
             于是自行停止。";
    };
    "paxos-fast" = "A proposer in between, or none", "中间有没有提议者":
        "The same command on the same clock. Basic Paxos needs five message delays until it is \
         chosen, Fast Paxos two: its client asks the acceptors itself.",
        "同一时钟，同一条命令。Basic Paxos 要经过五次消息延迟才选定，Fast Paxos 只需两次：\
         客户端亲自询问接受者。" {
        "second VOTES_FOR_FIRST": "One message delay", "一次消息延迟" =>
            "In Fast Paxos, X has asked the acceptors itself, and they vote. In Basic Paxos a \
             proposer has only heard of it.",
            "在 Fast Paxos 中，X 亲自询问了接受者，它们已经投票。在 Basic Paxos 中，提议者才刚刚得知。";
        "second CHOSEN_FAST": "Two message delays", "两次消息延迟" =>
            "Fast Paxos has chosen 7: four of the five votes are enough. Basic Paxos still waits \
             for promises.",
            "Fast Paxos 已选定 7：五票中有四票就够了。Basic Paxos 还在等待承诺。";
        "CHOSEN": "Five message delays", "五次消息延迟" =>
            "The same value, three delays later. But three votes of five were enough.",
            "同一个值，晚了三次消息延迟。不过这里五票中的三票就够了。"
            asks "Fast Paxos took two message delays. How many will Basic Paxos take?",
                "Fast Paxos 用了两次消息延迟。Basic Paxos 要用几次？": 2 of
                "Three", "三次" | "Five", "五次" | "Eight", "八次";
    };
    "fast-rule" = "Fast Paxos with and without one rule", "Fast Paxos：有无一条规则":
        "Two clients collide. On one side three votes of five are enough in a fast round, and two \
         values are chosen.",
        "两个客户端相撞。其中一边，快速轮五票中三票就够，结果选定了两个值。" {
        "VOTES_FOR_FIRST": "Who comes first?", "谁先到？" =>
            "Two clients ask at the same time. Each acceptor votes for what it hears first.",
            "两个客户端同时提出请求。每个接受者投给最先听到的值。";
        "CHOSEN_FAST": "Three votes, taken for enough", "三票就被当作足够" =>
            "Without the rule, three votes of five choose a value in a fast round. With it, that \
             takes four, and nobody has them.",
            "没有这条规则时，快速轮中五票里的三票就选定一个值。有这条规则时需要四票，而谁都没有得到。";
        "second CHOSEN": "With the rule: one value", "有这条规则：只选定一个值" =>
            "A classic round decides, and there three votes are enough. Without the rule it chose \
             a second value.",
            "由经典轮作出决定，那里三票就够。没有这条规则时，它选定了第二个值。"
            asks "With the rule nobody has enough votes. What follows there?",
                "保留规则的一侧没有哪个值得票足够。接下来会怎样？": 3 of
                "Nothing is ever chosen", "永远无法选定"
                | "Both values are chosen", "两个值都被选定"
                | "Another round decides", "由下一轮来决定";
    };
    "mail-entropy" = "Telling everybody, or comparing in pairs", "逐个通知，还是两两比较":
        "E is down during an update, and when it comes back, the site that took the update is \
         down. By mail E has to wait for that very site; by anti-entropy anybody can tell it.",
        "更新时 E 停机；等它回来，接收更新的节点又停机了。靠邮寄，E 只能等那个节点回来；\
         靠反熵，任何节点都能告诉它。" {
        "A MAILS": "Everybody at once", "一次通知所有节点" =>
            "By mail, A writes to all others. By anti-entropy it waits until somebody compares.",
            "邮寄时，A 写信给其他所有节点。反熵时，它等着与别的节点比较。";
        "second 7 have SET x 5": "Later, and as far", "晚一些，但同样到达" =>
            "Comparing takes some cycles more. Now all but E have x on both sides.",
            "比较要多花几轮。现在两边除了 E 都有了 x。";
        "crash A": "Now A goes down, too", "现在 A 也停机了" =>
            "By mail, the only letter to E lies on A's disk.",
            "邮寄时，唯一一封寄给 E 的邮件就在 A 的磁盘上。";
        "start E": "E comes back", "E 回来了" =>
            "It lacks x on both sides, and A is still down.",
            "两边的 E 都缺少 x，而 A 仍在停机。";
        "second E LEARNS": "Anybody can tell it", "任何节点都能告诉它" =>
            "By anti-entropy, E gets x from the first site that it compares with. By mail it still \
             waits.",
            "靠反熵，E 一与别的节点比较就得到了 x。靠邮寄，它仍在等待。"
            asks "Where will E learn of x first?", "E 会先在哪一边得知 x？": 2 of
                "By mail", "邮寄" | "By anti-entropy", "反熵" | "At the same time", "同时";
        "E LEARNS": "Only A could", "只有 A 才行" =>
            "A is back, and sends its letter again. Had A been lost, E would never have heard.",
            "A 回来后重发邮件。如果 A 一去不返，E 就永远不会得知。";
    };
    "raft-prevote" = "A server comes back, without and with a pre-vote", "服务器归来：没有与有预投票":
        "E was cut off for a second. On one side its return deposes a leader that is well; on the \
         other it asks before it begins a term, and nothing happens.",
        "E 被隔离了一秒。一边，它的归来使健康的领导者退位；另一边，它在开始新任期前先询问，于是什么也没有发生。" {
        "at 390": "A leads both", "两边都由 A 领导" =>
            "The same servers and the same faults. Only on one side do servers ask for pre-votes.",
            "服务器相同，故障也相同。只有一边的服务器会先请求预投票。";
        "cut E-ABCD": "E is cut off", "E 被隔离" =>
            "A leads on with the others. E hears nobody.",
            "A 与其他服务器继续工作。E 听不到任何消息。";
        "E STARTS_ELECTION": "Without pre-vote: a new term", "没有预投票：新的任期" =>
            "E campaigns in term 2, and nobody hears it. Each time its timeout passes, it begins \
             the next term.",
            "E 在任期 2 中参选，却无人听到。每次超时，它都会开始下一个任期。";
        "second E ASKS_FOR_PRE_VOTES": "With pre-vote: a question", "有预投票：先询问" =>
            "Who would vote for E in term 2? Nobody answers, and E stays in term 1.",
            "谁愿意在任期 2 中投给 E？没有谁答复，E 仍留在任期 1。";
        "heal": "E is back", "E 恢复连接" =>
            "All five are well and connected.",
            "五台服务器都健康且互通。";
        "second A HEARS_LEADER": "With pre-vote: E is refused", "有预投票：E 被拒绝" =>
            "E asks once more. The others hear A lead, and would not vote for anybody else.",
            "E 再次询问。其他服务器都听得到领导者 A，不愿投给别人。";
        "A STEPS_DOWN": "Without pre-vote: A steps down", "没有预投票：A 退位" =>
            "Whoever hears of a later term goes there. Until the next election nobody answers \
             clients.",
            "谁得知更高的任期，谁就进入该任期。在下次选举之前，没有谁答复客户端。"
            asks "Without pre-vote, E is in a later term than A. What becomes of A?",
                "没有预投票时，E 的任期比 A 的晚。A 会怎样？": 1 of
                "It has to step down", "必须退位" | "It leads on", "继续领导";
        "second X answered 1 and A leader": "With pre-vote: A leads on", "有预投票：A 继续领导" =>
            "E follows A in term 1, and X has its answer.",
            "E 在任期 1 中跟随 A，X 得到了答复。";
        "X answered 1 and 1 leader": "Without pre-vote: a late answer", "没有预投票：答复来得晚" =>
            "X had to wait for a new leader. Nothing was lost but time.",
            "X 必须等待新的领导者。除了时间，什么也没有丢失。";
    };
    "raft-checkquorum" = "A leader that reaches too few", "联系不到多数的领导者":
        "A leads four servers and loses two of them. The other three could elect somebody, but one \
         of them still hears A. On one side A steps down by itself (CheckQuorum).",
        "A 领导四台服务器，与其中两台失去联系。另外三台本可选出新领导者，但其中一台仍听得到 A。\
         只有一边，A 会自行退位（CheckQuorum）。" {
        "cut A-CD": "A keeps B only", "A 身边只剩 B" =>
            "Three of four make a majority. A has two; B, C and D are three.",
            "四台中的三台才是多数。A 这边有两台；B、C、D 有三台。";
        "A LACKS_MAJORITY": "A cannot commit", "A 无法提交" =>
            "X asked for SET 5. It is on two disks, and will not get to a third.",
            "X 请求 SET 5。它在两个磁盘上，到不了第三个。";
        "B HEARS_LEADER": "Without CheckQuorum: B stays with A", "没有 CheckQuorum：B 仍跟随 A" =>
            "C or D would win with B's vote. But B hears A, and helps nobody else to lead.",
            "有了 B 的票，C 或 D 就能当选。但 B 听得到 A，不会帮别人当领导者。"
            asks "How long will this go on without CheckQuorum?",
                "没有 CheckQuorum 时，这会持续多久？": 2 of
                "Until the next timeout", "到下一次超时" | "Until the network heals", "到网络恢复";
        "second A LACKS_ANSWERS": "With CheckQuorum: A gives up", "有 CheckQuorum：A 放弃领导" =>
            "No majority has answered it for an election timeout. It sends no more heartbeats, and \
             B is free to campaign.",
            "在一次选举超时时间内，没有多数服务器应答它。它停止发送心跳，B 便可以自己参选。";
        "second X answered 1 and 1 leader":
            "With CheckQuorum: X has its answer", "有 CheckQuorum：X 得到答复" =>
            "B, C and D have a leader. On the other side X still waits.",
            "B、C、D 有了领导者。另一边，X 仍在等待。";
    };
    "raft-bully" = "With and without a majority", "需要多数与不需要多数":
        "Two nodes of five are cut off. In Raft they stay without a leader; by the bully algorithm \
         they have one of their own.",
        "五个节点中有两个被隔离。在 Raft 中它们没有领导者；按 Bully 算法，它们会有自己的协调者。" {
        "at 450": "E leads both", "两边都由 E 领导" =>
            "In Raft a majority has voted for it. By the bully algorithm it is the highest node, \
             and nobody votes.",
            "在 Raft 中，它得到了多数选票。按 Bully 算法，它是最高的节点，不计选票。";
        "cut AB-CDE": "A and B hear nobody else", "A 和 B 听不到其他节点" =>
            "All five go on working.",
            "五个节点都在继续工作。";
        "second B LEADS and E at 0": "Bully: two coordinators", "Bully：两个协调者" =>
            "C, D and E did not answer B, so it takes them for down and leads. E leads as well.",
            "C、D、E 没有应答 B，于是 B 认为它们已停机，开始领导。而 E 也在领导。"
            asks "Where will A and B have a leader of their own?",
                "A 和 B 在哪一边会有自己的领导者？": 2 of
                "In Raft", "在 Raft 中" | "By the bully algorithm", "按 Bully 算法" |
                "On both sides", "两边都有";
        "STARTS_ELECTION": "Raft: two nodes are too few", "Raft：两个节点不够" =>
            "A leader needs three votes of five. A and B campaign in vain for as long as they are \
             cut off.",
            "五票中需要三票才能当领导者。只要仍被隔离，A 和 B 的参选就是徒劳。";
        "second B FOLLOWS": "Bully: one again", "Bully：又只剩一个" =>
            "The network is whole, and E takes over. What both have decided meanwhile may \
             contradict each other.",
            "网络恢复后，由 E 接管。在此期间，双方各自作出的决定可能互相矛盾。";
    };
    "two-phases" = "Two phases are not two phases", "此两阶段非彼两阶段":
        "Two-phase commit beside Paxos. On both sides A crashes between its two phases.",
        "两阶段提交与 Paxos 对比。两边的 A 都在两个阶段之间崩溃。" {
        "3 prepared": "Two meanings of prepare", "“准备”的两种含义" =>
            "In two-phase commit it asks each node to give up its veto. In Paxos it asks what has \
             been accepted, and a higher number can overrule it.",
            "在两阶段提交中，它请每个节点放弃否决权。在 Paxos 中，它询问已接受过什么，而且可以被更大的编号取代。";
        "crash A": "A is gone on both sides", "两边的 A 都没了" =>
            "B, C and D have answered it. Soon Y will ask B for another write.",
            "B、C、D 都已答复它。稍后 Y 会向 B 请求另一次写入。";
        "second B CHOSEN": "Paxos: a majority is enough", "Paxos：多数就够了" =>
            "B ran both phases again. Whatever A had got chosen, one of three acceptors would \
             have reported it.",
            "B 把两个阶段重做了一遍。假如 A 已让某个值被选定，三个接受者中必有一个会报告它。"
            asks "Where can the three go on without A?", "在哪一边，这三个节点没有 A 也能继续？": 2 of
                "In two-phase commit", "在两阶段提交中" | "In Paxos", "在 Paxos 中" |
                "On both sides", "两边都能";
        "3 blocked": "Two-phase commit: all wait", "两阶段提交：全都在等" =>
            "Here a decision is final on one disk, that of A. No majority can find out what it \
             holds.",
            "在这里，决定只要写入 A 这一块磁盘就成定局。任何多数派都无从得知上面写了什么。";
    };
    "commit-paxos" = "Two-phase commit beside Paxos Commit", "两阶段提交与 Paxos 提交":
        "The same transfer, the same votes, and the same crash of the coordinator.",
        "同样的转账，同样的投票，协调者同样崩溃。" {
        "crash A": "One vote each, or all three", "各知一票，还是各知三票" =>
            "In two-phase commit the votes went to A alone. In Paxos Commit, B, C and D each hold \
             all of them.",
            "在两阶段提交中，投票只发给了 A。在 Paxos 提交中，B、C、D 各自保存了全部投票。";
        "second B DECIDES": "Paxos Commit: B finishes it", "Paxos 提交：由 B 完成" =>
            "B took over and found three times yes at a majority. A cannot have decided otherwise: \
             it too must go by the acceptors.",
            "B 接管后，在多数接受者处查到三张赞成票。A 不可能作出别的决定，因为它也必须以接受者为准。"
            asks "What becomes of the transfer in Paxos Commit?", "在 Paxos 提交中，这笔转账会怎样？": 1 of
                "It commits", "提交" | "It aborts", "中止" | "It waits for A", "等待 A";
        "3 blocked": "Two-phase commit: the locks stay", "两阶段提交：锁仍未释放" =>
            "Even three times yes proves nothing here: A was free to abort on its own.",
            "在这里，即使三票都赞成也说明不了什么：A 有权自行中止。";
    };
}
