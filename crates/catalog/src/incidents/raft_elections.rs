//! Reports about elections and membership in implementations of Raft.

use super::{Focus, Replay, group};

group! {
    "Raft: elections", "Raft：选举";

    "ccf-8094" = "Two leaders in one term", "一个任期出现两位领导者" {
        report "CCF" "#8094", 2026, Observed,
            "https://github.com/microsoft/CCF/pull/8094":
            "A node erased its vote when it stepped down, even if the term stayed the same. In a \
             test with three nodes it then voted for a second candidate, and both were elected.",
            "节点退为跟随者时会清除投票记录，即使任期并未改变。在三节点测试中，\
             它随后又投给第二位候选人，结果两位都当选了。";
        rule "A vote stays given until the term ends.", "票一旦投出，整个任期都不变。";
        differences
            "In CCF it took a pre-vote and an AppendEntries that did not match. Here any message \
             of the leader erases the vote.",
            "在 CCF 中，这需要一次预投票和一条不匹配的 AppendEntries。\
             这里领导者的任何消息都会清除投票。";
        replay "raft", Focus::Role, Replay::Bug("r5");
        "A WINS_ELECTION": "A wins with B's vote", "A 凭 B 的票当选" =>
            "C campaigns in the same term. Its request to B is late.",
            "C 在同一任期参选，它发给 B 的请求迟到了。";
        "second B REFUSES_SECOND_VOTE and A leader":
            "A stays the only leader", "A 仍是唯一的领导者" =>
            "B remembers its vote and refuses C.",
            "B 记得自己投过票，拒绝了 C。"
            asks
                "The election is decided. Does B still need to know its vote?",
                "选举已有结果。B 还需要记住自己的票吗？": 1 of
                "Yes", "需要" | "No", "不需要";
        "ElectionSafety violated": "A and C both lead term 1", "A 和 C 同时领导任期 1" =>
            "A's heartbeat erased B's vote, and B voted again.",
            "A 的心跳清除了 B 的投票记录，B 又投了一次。";
    }

    "etcd-8243" = "Pre-votes that never ended", "永无结果的预投票" {
        report "etcd" "#8243", 2017, Observed,
            "https://github.com/etcd-io/etcd/issues/8243":
            "A server with an old term came back just as the leader failed. Its pre-vote messages \
             were ignored as outdated, and pre-votes never raise a term. Two of three servers \
             were up, and neither could be elected.",
            "一台任期较旧的服务器归来时，领导者恰好失效。它的预投票消息被当作过时而忽略，\
             而预投票又从不提升任期。三台中有两台在线，却谁也无法当选。";
        rule
            "A server with a smaller term still takes part in pre-votes.",
            "任期较小的服务器也要能参与预投票。";
        differences
            "In etcd both requests and answers were ignored, and the fix changed the term in \
             answers. Here only requests are ignored, and the server with the smaller term has \
             the better log.",
            "在 etcd 中，请求和应答都被忽略，修复改的是应答中的任期。这里只忽略请求，\
             且任期较小的服务器日志更新。";
        replay "raft", Focus::Role, Replay::Bug("r45");
        "B ASKS_FOR_PRE_VOTES": "B asks about term 2", "B 为任期 2 请求预投票" =>
            "In a pre-vote it asks who would elect it. Only B's log can win, but A is in term 9 \
             already.",
            "预投票就是先问谁愿意选它。只有 B 的日志能胜出，但 A 已在任期 9。";
        "second B SEES_HIGHER_TERM": "A's refusal helps", "A 的拒绝帮了忙" =>
            "It tells B of term 9, so B can ask about term 10.",
            "B 由此得知任期 9，可以改为任期 10 请求预投票。"
            asks "How can B get to term 9?", "B 怎样才能进入任期 9？": 2 of
                "By timing out eight times", "超时八次" | "By an answer from A", "靠 A 的应答";
        "second X told 5 and B leader": "B leads, X is answered", "B 当选，X 得到答复" =>
            "Two of three servers are enough.",
            "三台服务器中有两台就够了。";
        "Progress violated": "Nobody is elected", "无人当选" =>
            "A stays silent, and B goes on asking about term 2.",
            "A 一直沉默，B 仍在为任期 2 请求预投票。";
    }

    "etcd-12959" = "A minute without a leader", "一分钟没有领导者" {
        report "etcd" "#12959", 2021, Suspected,
            "https://github.com/etcd-io/etcd/issues/12959":
            "A member with an outdated log came back and campaigned three times in a row. By the \
             reporter's reading of the logs, the others refused it each time and restarted their \
             own timeouts. The reporter asks whether this is intended.",
            "一个日志落后的成员归来后连续三次参选。据报告者对运行记录的分析，\
             其他成员每次都拒绝它，同时重置了自己的超时。报告者询问这是否符合预期。";
        rule "A refused vote does not restart the election timeout.", "拒绝投票时不重置选举超时。";
        differences
            "In the report the outdated member was first by chance, and a leader emerged after a \
             minute. Here its clock runs fast, so it is always first.",
            "报告中，落后的成员碰巧先超时，一分钟后还是选出了领导者。这里它的时钟偏快，\
             所以总是最先超时。";
        replay "raft", Focus::Role, Replay::Bug("r37");
        "A REFUSES_STALE_LOG and C candidate": "C cannot win", "C 无法当选" =>
            "It lacks an entry. A and B refuse it, and begin to wait anew.",
            "它缺少一个条目。A 和 B 拒绝了它，并重新开始计时。";
        "second X told 5 and A leader": "A leads, X is answered", "A 当选，X 得到答复" =>
            "A's timeout ran on, so A got its turn.",
            "A 的超时继续计时，所以轮到了它参选。";
        "Progress violated": "Only C ever campaigns", "始终只有 C 参选" =>
            "Each hopeless attempt postpones those who could win.",
            "每一次无望的参选，都推迟了本可当选的服务器。"
            asks
                "Without the rule, will C's ever higher term win it a vote?",
                "去掉规则时，C 不断增大的任期能为它赢得选票吗？": 1 of
                "No", "不能" | "Yes", "能";
    }

    "consul-5614" = "A returning server cost the leader", "服务器归来，领导者退位" {
        report "Consul" "#5614", 2019, Suspected,
            "https://github.com/hashicorp/consul/issues/5614":
            "In resilience tests a server was disconnected for ten minutes. Sometimes, when it \
             came back, the healthy cluster had no leader for about ten seconds.",
            "在可靠性测试中，一台服务器断网十分钟。它回来时，原本健康的集群有时约十秒没有领导者。";
        rule
            "Ask whether you could win before you raise your term.",
            "提升任期之前，先问问自己能否当选。";
        differences
            "The report shows vote requests of the returning server; that its high term deposed \
             the leader is an inference. There it was a former leader among three servers, here \
             it is a follower among five.",
            "报告中能看到归来的服务器请求投票；是它的高任期使领导者退位，则属于推断。\
             报告中它是三台中的前任领导者，这里是五台中的一个跟随者。";
        replay "raft", Focus::Role, Replay::Comparison("raft-prevote");
        "E STARTS_ELECTION": "E campaigns alone", "E 独自参选" =>
            "It is cut off, and raises its term at every timeout.",
            "它被隔离，每次超时都提升任期。";
        "A STEPS_DOWN and E candidate": "A healthy leader steps down", "健康的领导者退位" =>
            "E is back with term 5, and A has to adopt that term. Clients have to wait for an \
             election.",
            "E 带着任期 5 回来，A 只得进入该任期。客户端只能等待重新选举。"
            asks
                "Four servers are content with A. Can E alone depose it?",
                "四台服务器都认可 A。单凭 E 能让它退位吗？": 2 of
                "No", "不能" | "Yes", "能";
        "second X told 5 and A leader": "A leads on, X is answered", "A 继续领导，X 得到答复" =>
            "Nobody answered E's pre-votes, so its term never rose.",
            "E 的预投票无人应答，所以它的任期从未提升。";
    }

    "kafka-15489" = "A leader without a majority stayed", "失去多数派的领导者不退位" {
        report "Kafka" "KAFKA-15489", 2023, Reasoned,
            "https://github.com/apache/kafka/pull/14428":
            "The design of KRaft has a leader give up when most voters stop fetching from it, in \
             order to get over partitions. That part had not been implemented.",
            "按照 KRaft 的设计，多数投票者不再来拉取日志时，领导者应当退位，以应对网络分区。\
             这一部分当时并未实现。";
        rule "A leader that hears no majority steps down.", "听不到多数派的领导者要退位。";
        differences
            "KRaft's followers fetch, while this leader sends. The partial partition and the \
             pre-votes are not from the report: they show one way in which such a leader does \
             harm.",
            "KRaft 由跟随者拉取，这里由领导者发送。部分分区和预投票并非出自报告，\
             只是展示这种领导者造成危害的一种方式。";
        replay "raft", Focus::Role, Replay::Bug("r46");
        "B HEARS_LEADER": "B holds on to A", "B 仍跟随 A" =>
            "A reaches only B and cannot commit. C and D need B's vote and do not get it.",
            "A 只联系得到 B，无法提交。C 和 D 需要 B 的票，却得不到。";
        "second A LACKS_ANSWERS": "A gives up", "A 放弃领导" =>
            "Its heartbeats end, which frees B.",
            "它不再发送心跳，B 便不再受它约束。";
        "second X told 5 and B leader": "B leads, X is answered", "B 当选，X 得到答复" =>
            "B reaches everybody.",
            "B 联系得到所有服务器。";
        "Progress violated": "X is never answered", "X 始终没有答复" =>
            "B, C and D are a connected majority, but A still leads. Even its crash would help.",
            "B、C、D 是互通的多数派，但领导者仍是 A。哪怕 A 崩溃也比这样好。"
            asks "Without the rule, what would get X its answer?",
                "没有这条规则时，怎样才能让 X 得到答复？": 3 of
                "Asking B", "改问 B" | "More attempts by C and D", "C 和 D 多试几次"
                | "A crash of A", "A 崩溃";
    }

    "nebula-685" = "Two notions of term", "两套任期" {
        report "NebulaGraph" "#685", 2019, Observed,
            "https://github.com/vesoft-inc/nebula/issues/685":
            "Elections compared one term and replication another. In a test, a candidate of term \
             195 followed a leader of term 185, and crashed while it rolled back its log.",
            "选举比较一个任期，复制却比较另一个。在测试中，\
             任期 195 的候选人跟随了任期 185 的领导者，并在回滚日志时崩溃。";
        rule
            "A server has one term, and it never goes back.",
            "每台服务器只有一个任期，且从不倒退。";
        differences
            "Here a voter goes back, not a candidate, as in the later report #2405. The harm is a \
             lost write instead of a crash.",
            "这里倒退的是投票者而非候选人，与后来的报告 #2405 相同。后果是写入丢失，而不是崩溃。";
        replay "raft", Focus::Role, Replay::Bug("r48");
        "B GRANTS_VOTE and at 100": "B votes in term 2", "B 在任期 2 投票" =>
            "Its vote for C will be late. A still leads term 1.",
            "它投给 C 的票会迟到。A 仍在领导任期 1。";
        "second B REFUSES_OLD_LEADER": "SET 5 is never confirmed", "SET 5 不会得到确认" =>
            "B is in term 2, and takes nothing of term 1 any more.",
            "B 已在任期 2，不再接受任期 1 的任何内容。"
            asks
                "Term 2 has no leader yet. May B take one more entry from A?",
                "任期 2 还没有领导者。B 可以再接受 A 的一个条目吗？": 2 of
                "Yes", "可以" | "No", "不可以";
        "X told 5 and A leader and B follower": "B goes back to A", "B 又回头跟随 A" =>
            "With B's copy, A commits SET 5 and answers X.",
            "有了 B 的副本，A 提交 SET 5 并答复 X。";
        "X told nothing and C at 0": "The confirmed SET 5 is lost", "已确认的 SET 5 丢失" =>
            "B's vote arrived, and C leads without the entry.",
            "B 的票送达了，C 没有该条目却当上了领导者。";
    }

    "akka-raft-29" = "A repeated vote was refused", "重复的投票请求被拒绝" {
        report "akka-raft" "#29", 2015, Reasoned,
            "https://github.com/ktoso/akka-raft/issues/29":
            "A follower granted its vote only once in a term, even to the same candidate. If that \
             answer was lost, the candidate could not get it again.",
            "跟随者在一个任期内只同意一次，即使来问的是同一位候选人。这次应答一旦丢失，\
             候选人就再也得不到它。";
        rule "The same candidate gets the same answer again.", "同一位候选人再问，就给同样的答复。";
        differences
            "The network repeats the request here, not the candidate. The mistake costs an \
             election timeout and no data.",
            "这里重复请求的是网络，而不是候选人。这个错误的代价是一次选举超时，不会丢失数据。";
        replay "raft", Focus::Role, Replay::Bug("r49");
        "B GRANTS_VOTE": "B votes for A", "B 投给 A" =>
            "The vote will be lost, but a copy of the request is on its way.",
            "这张票会丢失，不过请求的副本还在路上。";
        "B REFUSES_SECOND_VOTE": "B refuses A", "B 拒绝 A" =>
            "It has voted in this term, and does not look for whom.",
            "它在本任期投过票，却不看投给了谁。"
            asks
                "Could a second yes to A make two leaders?",
                "再次同意 A，会造成两位领导者吗？": 2 of
                "Yes", "会" | "No", "不会";
        "A REDIRECTS": "X finds no leader", "X 找不到领导者" =>
            "A has to wait for the next election.",
            "A 只能等待下一次选举。";
        "second X told 5 and A leader": "A leads, X is answered", "A 当选，X 得到答复" =>
            "B repeated its vote. A counts voters, so no vote counts twice.",
            "B 重发了选票。A 按投票者计数，所以不会重复计票。";
    }

    "hashicorp-606" = "The leader's own pre-vote was refused", "领导者自己的预投票被拒绝" {
        report "hashicorp/raft" "#606", 2024, Reasoned,
            "https://github.com/hashicorp/raft/issues/606":
            "In version 1.7.0 a follower refused every pre-vote while it had a leader, even that \
             of the leader itself. The variable for the candidate's address was never set.",
            "在 1.7.0 版中，跟随者只要有领导者就拒绝一切预投票，连这位领导者自己的也不例外。\
             原因是保存候选人地址的变量从未赋值。";
        rule
            "Do not refuse a pre-vote for the sake of the server that asks.",
            "不要为了维护领导者而拒绝它本人的预投票。";
        differences
            "The restart is one way to make a leader ask, and is not from the report. The mistake \
             costs time and no data.",
            "重启只是让领导者发起预投票的一种方式，并非出自报告。这个错误只耽误时间，\
             不会丢失数据。";
        replay "raft", Focus::Role, Replay::Bug("r50");
        "start A": "The leader has restarted", "领导者已重启" =>
            "A is a follower now. B still takes it for the leader.",
            "A 现在是跟随者。B 仍把它当作领导者。";
        "B HEARS_LEADER": "B refuses A, to protect A", "B 为维护 A 而拒绝 A" =>
            "But a server that asks for pre-votes does not lead any more.",
            "可是，请求预投票的服务器已经不再领导了。"
            asks
                "B heard a leader a moment ago. Should it grant A a pre-vote?",
                "B 刚刚还听到过领导者。它应当同意 A 的预投票吗？": 1 of
                "Yes", "应当" | "No", "不应当";
        "A REDIRECTS": "X finds no leader", "X 找不到领导者" =>
            "Nobody can be elected until B stops waiting for A.",
            "在 B 不再等待 A 之前，谁也无法当选。";
        "second X told 5 and A leader": "A leads again, X is answered", "A 再次当选，X 得到答复" =>
            "The election took two round trips.",
            "选举只用了两次往返。";
    }

    "copycat-23" = "Two changes of members, two majorities", "两次成员变更，两个多数派" {
        report "Copycat" "#23", 2015, Reasoned,
            "https://github.com/atomix/copycat/issues/23":
            "In 2015 a bug was found in Raft's changes of one server at a time. Copycat had it \
             too: a new leader let servers join before it had committed an entry of its own.",
            "2015 年，人们发现 Raft 的单节点成员变更有错误。Copycat 也不例外：\
             新领导者还没提交过自己的条目，就允许服务器加入。";
        rule
            "Commit an entry of your own term before you change the members.",
            "先提交本任期的条目，再变更成员。";
        differences
            "The report is about joining and gives no run. Here two leaders each remove one of \
             four servers.",
            "报告针对的是加入，且没有给出具体过程。这里是两位领导者各从四台服务器中移除一台。";
        replay "raft", Focus::Role, Replay::Bug("r17");
        "A APPENDS_CONFIGURATION": "A removes B", "A 移除 B" =>
            "A is cut off, so only A knows of the members A, C and D.",
            "A 被隔离，所以只有它知道成员是 A、C、D。";
        "second B CHANGE_WAITS": "B waits and commits nothing", "B 等待，什么也不提交" =>
            "B is elected and is to remove A. It needs three of the four servers first.",
            "B 当选后要移除 A，但它先要得到四台中三台的确认。";
        "X told 5 and 2 have SET x 5": "B and C commit SET 5", "B 和 C 提交 SET 5" =>
            "B removed A at once. Two are a majority of B, C and D.",
            "B 立即移除了 A。在 B、C、D 中，两台就是多数派。";
        "X told nothing and A at 0 and D at 0":
            "The confirmed SET 5 is lost", "已确认的 SET 5 丢失" =>
            "A and D are a majority of A, C and D, and neither has the write.",
            "A 和 D 是 A、C、D 中的多数派，而两者都没有那次写入。"
            asks "Without the rule A will reach D again. What becomes of SET 5?",
                "没有这条规则时，A 将再次连通 D。SET 5 会怎样？": 3 of
                "It stays: it is committed", "保留，它已提交"
                | "A fetches it from B", "A 从 B 取回它" | "It is lost", "丢失";
    }
}
