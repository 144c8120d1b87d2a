//! Reports about gossip and failure detection.

use super::{Focus, Replay, group};

group! {
    "Gossip and failure detection", "Gossip 与故障检测";

    "cassandra-21247" = "Deleted data can come back", "已删除的数据可能复活" {
        report "Cassandra" "CASSANDRA-21247", 2026, Reasoned,
            "https://github.com/apache/cassandra/pull/4763":
            "A node that was down for longer than tombstones are kept can bring deleted data \
             back. Cassandra has a check that keeps such a node from starting, and this change \
             turns it on in the recommended settings.",
            "节点停机的时间若超过墓碑的保留期，就可能让已删除的数据复活。\
             Cassandra 有一项检查可阻止这类节点启动，此改动在推荐配置中启用了它。";
        rule
            "Remember a deletion for as long as an old copy can return.",
            "只要旧副本还可能回来，就要记住删除。";
        differences
            "The report is a precaution against a known hazard. Cassandra keeps the old copy out; \
             here a few sites keep a dormant tombstone instead. Tombstones last two seconds here.",
            "这份报告是对已知风险的预防。Cassandra 不让旧副本回来；\
             这里则由少数节点保留休眠的墓碑。这里墓碑只保留两秒。";
        replay "anti-entropy", Focus::Headline, Replay::Bug("g2");
        "A FORGETS": "The tombstones expire", "墓碑到期" =>
            "x was deleted while E was down. Now the others drop their records of that, the \
             tombstones.",
            "x 在 E 停机期间被删除。现在其他节点丢弃了这次删除的记录，即墓碑。";
        "C LEARNS": "E's old copy looks new", "E 的旧副本看似新数据" =>
            "C cannot tell a deleted item from one that it never had.",
            "C 分不清已删除的条目和从未有过的条目。"
            asks
                "Four sites lack x, and E returns with it. Who prevails?",
                "四个节点没有 x，E 带着它回来。以谁为准？": 2 of
                "The four", "四个节点" | "E", "E";
        "second E DELETES": "x is deleted at E, too", "E 也删除了 x" =>
            "The old copy woke a dormant tombstone, which spread again.",
            "旧副本唤醒了休眠的墓碑，墓碑再次传播开来。";
        "NoResurrection violated": "x is back everywhere", "x 在所有节点上复活" =>
            "No site knows of the deletion any more.",
            "再也没有节点知道那次删除。";
    }

    "scylladb-3798" = "Old values outlived a restart", "重启之后旧值仍在" {
        report "ScyllaDB" "#3798", 2018, Reasoned,
            "https://github.com/scylladb/scylladb/issues/3798":
            "A restarted node counts its versions from zero, in a new generation. All shards of a \
             peer but the first kept the old generation's values, and ignored new ones until \
             their versions were higher.",
            "节点重启后进入新世代，版本号从零开始。对端除第一个分片外都留着旧世代的值，\
             在新版本号超过旧的之前一直忽略更新。";
        rule
            "A new generation replaces all versions of the old one.",
            "新世代取代旧世代的所有版本。";
        differences
            "There are no shards here. The restarted node keeps its generation instead, with the \
             same effect on its peers.",
            "这里没有分片，而是让重启的节点沿用旧世代，对其他节点的影响相同。";
        replay "scuttlebutt", Focus::Rules(&["WRITES", "LEARNS"]), Replay::Bug("g10");
        "crash B": "B crashes at version 3", "B 在版本 3 时崩溃" =>
            "A and C know all three of its writes.",
            "A 和 C 知道它的全部三次写入。";
        "NothingMissing violated": "SET 7 looks like old news", "SET 7 被当作旧消息" =>
            "B has restarted and writes it as version 1. A and C know B up to version 3, and will \
             not ask for it.",
            "B 重启后把它写为版本 1。A 和 C 已有 B 的版本 3，不会索取它。"
            asks
                "B will count from 1 again. Without the rule, which write spreads first?",
                "B 将从 1 重新计数。去掉规则时，最先传开的是哪次写入？": 2 of
                "Its first", "第一次" | "Its fourth", "第四次";
        "second C LEARNS": "SET 7 reaches everybody", "SET 7 传到所有节点" =>
            "B's restart began a new generation, so A and C dropped what they knew of B.",
            "B 重启时开始了新世代，A 和 C 因此丢弃了关于 B 的旧信息。";
    }

    "scylladb-5801" = "A running node was held down", "运行中的节点被判为停机" {
        report "ScyllaDB" "#5801", 2020, Observed,
            "https://github.com/scylladb/scylladb/pull/5801":
            "A user's node ran normally after a restart, while the others marked it as down. In a \
             race at startup it had taken its own old state from a peer, and did not use its new \
             generation number.",
            "某用户的节点重启后运行正常，其他节点却把它标记为停机。\
             启动时的竞态使它从对端取回了自己的旧状态，没有用上新世代的编号。";
        rule "Every restart begins a new generation.", "每次重启都开始新世代。";
        differences
            "The race is left out. In the report the peers had set the old heartbeat to the \
             largest number; here the node overtakes its old count after twelve seconds.",
            "这里略去了竞态。报告中，对端已把旧心跳设为最大值；\
             这里节点十二秒后就能超过原来的计数。";
        replay "detectors", Focus::Headline, Replay::Bug("g10");
        "start B": "B is back at once", "B 很快回来" =>
            "It counts its heartbeats from zero again. The cells show suspicion in percent: at 100 \
             a member is held failed.",
            "它的心跳从零重新计数。格子里是怀疑程度的百分数：到 100 就判为失效。";
        "second C HEARS and B at 0": "B stays a member", "B 仍是成员" =>
            "The restart began a new generation, whose heartbeats are newer than all of the old \
             one.",
            "重启开始了新世代，其任何心跳都比旧世代的新。";
        "A FAILS": "A holds the running B failed", "A 把运行中的 B 判为失效" =>
            "B's heartbeats are lower than the one that A knows, so they do not count.",
            "B 的心跳计数低于 A 已知的值，所以不算数。"
            asks "Without the rule B's heartbeats arrive, and yet A suspects it. Why?",
                "没有这条规则时，B 的心跳照常到达，A 却怀疑它。为什么？": 2 of
                "They come too rarely", "心跳太稀疏" | "They look old", "心跳看起来是旧的"
                | "A was told of the crash", "A 得知了那次崩溃";
    }

    "chitchat-155" = "Dead nodes never went away", "失效节点总也清不掉" {
        report "Chitchat" "#155", 2025, Observed,
            "https://github.com/quickwit-oss/chitchat/pull/155":
            "In a deployment of Quickwit, the cluster state was never cleaned up. Nodes removed a \
             dead member at different times, and those that had removed it got it back from the \
             others.",
            "在 Quickwit 的一个部署中，集群状态始终清理不掉。各节点在不同时刻删除失效成员，\
             先删除的又从其他节点那里把它收了回来。";
        rule
            "Remember the dead until nobody gossips about them.",
            "记住失效的成员，直到无人再传播它。";
        differences
            "Chitchat had a grace period, and the failure was an edge case of it. Here the run \
             without the rule has none.",
            "Chitchat 设有宽限期，问题出在其边界情形。这里去掉规则的一边完全没有宽限期。";
        replay "detectors", Focus::Headline, Replay::Bug("g15");
        "C FORGETS": "C removes D first", "C 最先删除 D" =>
            "D has crashed. The others got its last heartbeat later: their suspicion, in the \
             cells, is still below 100 percent.",
            "D 已崩溃。其他节点较晚才收到它最后的心跳，格子里的怀疑程度还不到 100%。";
        "NoReturn violated": "The dead D is a member again", "已失效的 D 又成了成员" =>
            "To C, the last heartbeat of D looks like a newcomer's.",
            "在 C 看来，D 最后的心跳就像来自新成员。"
            asks
                "D sends nothing any more. Can it get back into C's list?",
                "D 不再发送任何消息。它还能回到 C 的列表中吗？": 1 of
                "Yes", "能" | "No", "不能";
        "second E FORGETS": "D is removed for good", "D 被彻底删除" =>
            "Everybody kept D as failed until the gossip about it had ended.",
            "各节点一直把 D 记为失效，直到关于它的消息不再传播。";
    }

    "memberlist-311" = "Living nodes stayed dead", "存活的节点一直被判死亡" {
        report "memberlist" "#311", 2024, Suspected,
            "https://github.com/hashicorp/memberlist/issues/311":
            "After mass restarts in a test with about 4,500 nodes, some held running nodes dead \
             for a long time. As the reporter understands it, the news of a node's death never \
             reached that node, so it did not raise its incarnation.",
            "在约 4500 个节点的测试中，大批重启之后，一些节点长时间把运行中的节点判为死亡。\
             按报告者的理解，死亡消息没有传到该节点本身，所以它没有提升自己的化身号。";
        rule "A member that is held dead must get to refute it.", "被判死亡的成员必须有机会反驳。";
        differences
            "memberlist does refute what it hears. Here members hear of their death and stay \
             silent, with the same result. A partition of three nodes replaces the restarts.",
            "memberlist 听到消息时是会反驳的。这里成员听到了却保持沉默，结果相同。\
             大批重启在这里换成了三个节点间的分区。";
        replay "swim", Focus::Headline, Replay::Bug("g13");
        "A DECLARES_DEAD": "B is declared dead", "B 被宣告死亡" =>
            "It is only cut off.",
            "它只是被隔离了。";
        "second B CONTRADICTS_DEATH": "B refutes its death", "B 反驳死亡消息" =>
            "It raises its incarnation, the number in its own cell, to 1. Only that outranks the \
             verdict.",
            "它把化身号（自己格子里的数字）提升为 1。只有这样才能推翻判定。"
            asks
                "The network will heal. Does any message from B bring it back?",
                "网络即将恢复。B 的任何消息都能让它复活吗？": 2 of
                "Yes", "能" | "No", "不能";
        "second C TRUSTS_AGAIN and B at 0": "B is a member again", "B 重新成为成员" =>
            "The higher incarnation spreads.",
            "更高的化身号传播开来。";
        "Accuracy violated": "Running members stay dead", "运行中的成员仍被判死亡" =>
            "The network has been whole for seven seconds.",
            "网络已恢复七秒了。";
    }
}
