//! Reports about ZooKeeper.

use quorate_proto::script;

use super::{Focus, Replay, group};

group! {
    "ZAB", "ZAB";

    "zookeeper-3911" = "A write was read, then gone", "读到过的写入消失了" {
        report "ZooKeeper" "ZOOKEEPER-3911", 2020, Observed,
            "https://github.com/apache/zookeeper/pull/1445":
            "Followers confirmed a new leader's history before they had stored it. The leader \
             then served clients. If all crashed at that moment and the leader stayed down, data \
             that clients had seen was lost.",
            "跟随者还没把新领导者的历史落盘，就先作了确认，领导者随即开始服务客户端。\
             若此时全体崩溃，而原领导者没有回来，客户端见过的数据就丢失了。";
        rule "First write it down, then say that you have it.", "先落盘，再说自己有了。";
        differences
            "The report reproduces it in a test. Here one transaction is at stake, and B is down \
             from the start. The first fix left a race, which was reported as ZOOKEEPER-4646 and \
             ZOOKEEPER-4785.",
            "报告用测试复现了问题。这里只涉及一条事务，且 B 一开始就停机。最初的修复仍留有竞态，\
             后来见于 ZOOKEEPER-4646 和 ZOOKEEPER-4785。";
        replay "zab", Focus::Entry("1.2"),
            Replay::Script(script!("scripts/zookeeper-3911.script"));
        "C SENDS_DIFF": "C sends what A lacks", "C 发送 A 缺少的事务" =>
            "Transaction 1.2 sets x to 2. Only C has it.",
            "事务 1.2 把 x 设为 2。只有 C 有它。";
        "C LEADS and A following": "A confirms before it logs", "A 未写日志就确认" =>
            "C counts two servers of three and serves clients, while 1.2 is on one disk.",
            "C 数到三台中的两台，开始服务客户端，而 1.2 只在一块磁盘上。";
        "X told 2": "X reads 2", "X 读到 2" =>
            "The answer left C just before A and C lost power.",
            "答复刚从 C 发出，A 和 C 就断电了。";
        "Y told 1 and A at 0": "Y reads 1 after X read 2", "X 读到 2，Y 却读到 1" =>
            "A and B have started again, and neither has 1.2.",
            "A 和 B 已重新启动，两者都没有 1.2。"
            asks
                "A and B will go on without C. What will Y read without the rule?",
                "A 和 B 将在没有 C 的情况下继续。去掉规则时 Y 会读到什么？": 1 of
                "1", "1" | "2", "2" | "It gets no answer", "得不到答复";
        "second Y told 2 and A leading": "Y reads 2", "Y 读到 2" =>
            "A stored 1.2 before it confirmed. That took longer, so X was turned away, but \
             nothing is lost.",
            "A 先把 1.2 落盘再确认。这更费时，X 因此被拒绝，但什么也没丢。";
    }

    "zookeeper-2845" = "One server kept what only it had", "一台服务器留下了独有的写入" {
        report "ZooKeeper" "ZOOKEEPER-2845", 2017, Observed,
            "https://github.com/apache/zookeeper/pull/310":
            "Servers kept their database in memory across an election. In a test, a former leader \
             rejoined and restarted, and then had a node that no other server had.",
            "服务器在选举期间保留内存中的数据库。在一次测试中，原领导者重新加入并重启后，\
             有了一个其他服务器都没有的数据节点。";
        rule
            "A server that looks for a leader counts its whole log.",
            "寻找领导者时，要把整个日志都算上。";
        differences
            "A partition deposes the leader here, and a key stands for the node. The link leads \
             to the test that reproduces the failure; the fix is pull request 453.",
            "这里由网络分区使领导者退位，并用一个键代替数据节点。链接指向复现问题的测试；\
             修复见拉取请求 453。";
        replay "zab", Focus::Entry("1.1"), Replay::BugContinued {
            bug: "z5",
            options: "c3",
            actions: &["1200 Y B S2 y", "1300 crash C", "1350 start C", "1700 Z C G", "1800 end"],
        };
        "C PROPOSES": "Only C gets SET 1", "只有 C 得到 SET 1" =>
            "C logs it and is about to be cut off. It will never be committed.",
            "C 把它写入日志，随即就会被隔离。它永远不会提交。";
        "C SERVES": "C follows B and keeps it", "C 跟随 B，却留着它" =>
            "C named its last applied transaction, not its last logged one. So B saw nothing to \
             delete.",
            "C 报告的是最后应用的事务，而不是最后写入日志的事务，所以 B 没发现有什么要删。";
        "Z told 1 and C at 0": "Z reads an uncommitted 1", "Z 读到未提交的 1" =>
            "After its restart C has applied its whole log. No other server has this value.",
            "C 重启后应用了整个日志。其他服务器都没有这个值。"
            asks
                "B commits another write, and C restarts. Does that remove SET 1?",
                "B 再提交一次写入，随后 C 重启。SET 1 会被清除吗？": 2 of
                "Yes, C synchronizes again", "会，C 会重新同步" |
                "No, their logs end alike", "不会，两者的日志末尾相同";
        "second Z told nothing and C following": "Z reads that x is empty", "Z 读到 x 为空" =>
            "B had C delete the transaction when C came back.",
            "C 回来时，B 已让它删掉那条事务。";
    }

    "zookeeper-4643" = "A committed write was truncated", "已提交的写入被截掉" {
        report "ZooKeeper" "ZOOKEEPER-4643", 2023, Reasoned,
            "https://github.com/apache/zookeeper/pull/2028":
            "A follower recorded the new epoch before it stored that epoch's history. A crash \
             between the two writes could later get committed transactions truncated.",
            "跟随者先记录新纪元，后保存该纪元的历史。若在两次写入之间崩溃，\
             已提交的事务之后就可能被截掉。";
        rule "Store the history first, and the epoch after it.", "先保存历史，再记录纪元。";
        differences
            "A write to disk takes 50 ms here, so that the crash falls between the two. The two \
             readers are added.",
            "这里每次落盘需要 50 毫秒，使崩溃恰好落在两次写入之间。两个读取的客户端是另加的。";
        replay "zab", Focus::Entry("1.2"), Replay::BugContinued {
            bug: "z4",
            options: "c2 w0",
            actions: &["650 X C G", "2200 Y B G", "2300 end"],
        };
        "X told 2 and C leading and B following": "X reads 2", "X 读到 2" =>
            "B and C have committed transaction 1.2. A lacks it.",
            "B 和 C 已提交事务 1.2。A 没有它。";
        "crash AC": "A crashes between two writes", "A 在两次写入之间崩溃" =>
            "Its disk says epoch 3, but does not hold 1.2 yet. C crashes, too.",
            "它的磁盘记着纪元 3，却还没有 1.2。C 也崩溃了。";
        "A SENDS_TRUNC": "A has B delete 1.2", "A 让 B 删除 1.2" =>
            "Votes compare epochs first, so A has won with the shorter history.",
            "选票先比较纪元，所以历史较短的 A 当选了。"
            asks
                "A comes back. Who wins the election without the rule?",
                "A 回来后，去掉规则的一边谁会当选？": 1 of
                "A", "A" | "B", "B";
        "Y told 1 and B at 0": "Y reads 1 after X read 2", "X 读到 2，Y 却读到 1" =>
            "No running server has the committed write.",
            "运行中的服务器都没有那次已提交的写入了。";
        "second Y told 2 and A following": "Y reads 2", "Y 读到 2" =>
            "The crash left A with the history and its old epoch, which does no harm.",
            "崩溃后 A 留下的是完整的历史和旧纪元，这没有害处。";
    }

    "zookeeper-4925" = "A gap was passed on", "缺口被传给了别人" {
        report "ZooKeeper" "ZOOKEEPER-4925", 2025, Observed,
            "https://github.com/apache/zookeeper/pull/2254":
            "In release 3.9.3, a follower that caught up left those transactions out of its list \
             of recent commits. As a later leader it used that list to bring others up to date, \
             and they lost data.",
            "在 3.9.3 版中，跟随者追赶时得到的事务没有进入它的近期提交列表。它后来当上领导者，\
             用这份列表同步其他服务器，对方便丢了数据。";
        rule "The history that a leader sends has no gaps.", "领导者发出的历史不能有缺口。";
        differences
            "The report shows it in a test. Here all writes go to one key, so the gap shows in \
             the logs and not in a read.",
            "报告用测试展示了问题。这里所有写入都针对同一个键，所以缺口体现在日志里，\
             而不在读取结果中。";
        replay "zab", Focus::Entry("1.2"), Replay::Bug("z10");
        "C SENDS_DIFF and B following": "B catches up", "B 追赶进度" =>
            "B is sent 1.2 and 1.3. It will store them, but not list them as recent commits.",
            "C 把 1.2 和 1.3 发给 B。B 会保存它们，却不把它们列入近期提交。";
        "B SENDS_DIFF": "B sends one of three", "三条事务 B 只发一条" =>
            "B is elected, and A lacks 1.2, 1.3 and 2.1. B's list has only the last.",
            "B 当选，而 A 缺少 1.2、1.3 和 2.1。B 的列表里只有最后一条。";
        "PrefixConsistency violated": "A serves with two writes missing", "A 缺两次写入仍在服务" =>
            "Its log ends like the leader's, so it seems up to date.",
            "它的日志末尾与领导者的相同，看起来已是最新。"
            asks
                "Will A notice that 2.1 does not follow 1.1?",
                "A 会发现 2.1 并非紧接着 1.1 吗？": 2 of
                "Yes, by the numbers", "会，看编号就知道" |
                "No, an epoch may end anywhere", "不会，纪元可以在任何位置结束";
        "second A SERVES": "A has every write", "A 拥有全部写入" =>
            "B has sent all three transactions.",
            "B 发送了全部三条事务。";
    }

    "zookeeper-1675" = "A stale read after sync", "同步之后仍读到旧值" {
        report "ZooKeeper" "ZOOKEEPER-1675", 2023, Reasoned,
            "https://github.com/apache/zookeeper/pull/2069":
            "Clients call sync to make their next read fresh. The leader answers it without \
             asking a quorum, so nothing is guaranteed while the leader changes. The pull request \
             proposes to ask one.",
            "客户端调用 sync，以求下一次读到最新值。领导者答复时并不询问多数派，\
             所以领导者更替期间没有任何保证。该拉取请求提议先询问多数派。";
        rule "Ask a quorum before you promise a fresh read.", "保证读到最新值之前，先询问多数派。";
        differences
            "The run with the rule shows the proposal, not a release. The followers notice the \
             partition at once here, and the leader does not.",
            "保留规则的一边展示的是这项提议，而非已发布的版本。这里跟随者立即察觉分区，\
             领导者则没有。";
        replay "zab", Focus::Role, Replay::BugContinued {
            bug: "z20",
            options: "",
            actions: &["1900 Y B G", "2100 end"],
        };
        "B LEADS and C leading": "Two servers lead", "两台服务器都在领导" =>
            "C is cut off and has not noticed. A and B have begun epoch 2.",
            "C 被隔离却没有察觉。A 和 B 已开始纪元 2。";
        "X told 2 and B leading": "X has written 2", "X 写入了 2" =>
            "Next, Y sends sync and a read to C.",
            "接下来，Y 向 C 发送 sync 和读请求。";
        "Y told 1 and C at 0": "Y reads the old 1", "Y 读到旧值 1" =>
            "C has nothing pending, so it takes itself for up to date.",
            "C 没有未完成的提案，便认为自己已是最新。"
            asks "What does C do with the rule?", "保留规则时，C 会怎样？": 2 of
                "It answers 2", "答复 2" | "It does not answer", "不作答复";
        "second Y told 2 and B leading": "Y waits, then reads 2", "Y 等待后读到 2" =>
            "C found no quorum and gave no answer. Y has asked B instead.",
            "C 联系不到多数派，没有答复。Y 改问了 B。";
    }
}
