//! Bug reports from ZooKeeper.

use quorate_proto::script;

use super::{Focus, Replay, group};

group! {
    "ZAB", "ZAB";

    "zookeeper-3911" = "A write is lost after a client read it", "客户端读到过的写入丢失" {
        report "ZooKeeper" "ZOOKEEPER-3911", 2020, Observed,
            "https://github.com/apache/zookeeper/pull/1445":
            "Followers acknowledged a new leader's history before persisting it, and the leader \
             then started serving clients. If all servers crashed at that point and the leader \
             stayed down, data that clients had already read was lost.",
            "Follower 尚未持久化新 Leader 的历史就回复了确认，Leader 随即开始对外服务。\
             若此时所有节点崩溃且原 Leader 未恢复，客户端已读到的数据就会丢失。";
        verification Confirmed,
            "https://github.com/apache/zookeeper/commit/b978dfb949e4ac4d703e956c6ef811415c831bcd":
            "The fix makes a follower log the transactions of a DIFF before it acknowledges \
             NEWLEADER. A race remained, which was reported as ZOOKEEPER-4646 and ZOOKEEPER-4785.",
            "修复后，Follower 先把 DIFF 中的事务写入日志，再确认 NEWLEADER。该修复仍存在竞态，\
             见后来的 ZOOKEEPER-4646 和 ZOOKEEPER-4785。";
        rule
            "Persist the leader's history before acknowledging it.",
            "先持久化 Leader 的历史，再回复确认。";
        differences
            "The report reproduces the failure in a test. The replay involves a single \
             transaction, and B is down from the start.",
            "报告者通过测试复现了该故障。重演只涉及一个事务，且 B 从一开始就处于宕机状态。";
        replay "zab", Focus::Entry("1.2"),
            Replay::Script(script!("scripts/zookeeper-3911.script"));
        "C SENDS_DIFF": "C sends a DIFF to A", "C 向 A 发送 DIFF" =>
            "The transaction with zxid 1.2 (epoch 1, counter 2) sets x to 2. Only C has it.",
            "zxid 为 1.2（epoch 1，计数器 2）的事务把 x 设为 2，只有 C 持有该事务。";
        "C LEADS and A following":
            "A acknowledges the DIFF before persisting it", "A 尚未持久化 DIFF 就回复确认" =>
            "C has a quorum of acknowledgments and starts serving clients, although transaction \
             1.2 is durable only on C.",
            "C 已收到过半节点的确认，开始对外服务，但事务 1.2 只在 C 上落盘。";
        "X told 2": "X reads 2", "X 读到 2" =>
            "A and C lost power just after C sent the response.",
            "C 刚发出响应，A 和 C 就断电了。";
        "Y told 1 and A at 0": "Y reads 1 after X read 2", "X 读到 2 之后，Y 却读到 1" =>
            "A and B have restarted, and neither has transaction 1.2.",
            "A 和 B 已重启，两者都没有事务 1.2。"
            asks
                "A and B will continue without C. With the bug, what will Y read?",
                "接下来只有 A 和 B 继续运行。修复前，Y 会读到什么？": 1 of
                "1", "1" | "2", "2" | "It gets no response", "收不到响应";
        "second Y told 2 and A leading": "Y reads 2", "Y 读到 2" =>
            "Server A persisted transaction 1.2 before acknowledging it. Synchronization took \
             longer and X's read was rejected, but no data was lost.",
            "A 先持久化事务 1.2，再回复确认。同步耗时更长，X 的读请求因此被拒绝，但数据没有丢失。";
    }

    "zookeeper-2845" = "An uncommitted write survives on one server",
        "未提交的写入残留在一个节点上" {
        report "ZooKeeper" "ZOOKEEPER-2845", 2017, Observed,
            "https://github.com/apache/zookeeper/pull/310":
            "Servers kept their in-memory database across elections. In a test, a former leader \
             rejoined and restarted. It then had a znode that no other server had.",
            "节点在重新选举时保留内存数据库。在一次测试中，原 Leader 重新加入并重启后，\
             多出了一个其他节点都没有的 znode。";
        verification Confirmed,
            "https://github.com/apache/zookeeper/commit/722ba9409a44a35d287aac803813f508cff2420a":
            "With the fix, a server that stops leading or following applies the rest of its \
             transaction log to its in-memory database, so that the log and the database end at \
             the same zxid.",
            "修复后，节点退出 Leader 或 Follower 角色时，会把事务日志中剩余的事务应用到内存数据库，\
             使两者的最新 zxid 一致。";
        rule
            "A server must report its last logged zxid, not its last applied one.",
            "上报日志中最新的 zxid，而不是已应用的最新 zxid。";
        differences
            "In the replay, a network partition deposes the leader, and a key stands in for the \
             znode.",
            "重演用网络分区使 Leader 退位，并用一个键代替 znode。";
        replay "zab", Focus::Entry("1.1"),
            Replay::Script(script!("scripts/zookeeper-2845.script"));
        "C PROPOSES": "Only C logs SET 1", "只有 C 记录了 SET 1" =>
            "C is about to be partitioned, so the transaction will never be committed.",
            "C 即将被隔离，该事务永远不会提交。";
        "C SERVES": "C follows B without truncating its log", "C 跟随 B，但未截断日志" =>
            "C reported its last applied zxid instead of its last logged one, so B found nothing \
             to truncate.",
            "C 上报的是已应用的最新 zxid，而不是日志中最新的 zxid，因此 B 认为无需截断。";
        "Z told 1 and C at 0": "Z reads the uncommitted value 1", "Z 读到未提交的 1" =>
            "C applied its entire log when it restarted. No other server has this value.",
            "C 重启时应用了整个日志。其他节点都没有这个值。"
            asks
                "B commits another write, and C restarts. Is SET 1 removed from C's log?",
                "B 再提交一次写入，随后 C 重启。C 日志中的 SET 1 会被清除吗？": 2 of
                "Yes, C synchronizes again", "会，C 会重新同步"
                | "No, both logs end at the same zxid", "不会，两份日志的最新 zxid 相同";
        "second Z told nothing and C following": "Z reads nil", "Z 读到空值" =>
            "When C rejoined, B sent TRUNC to remove the transaction.",
            "C 重新加入时，B 已通过 TRUNC 让它删除该事务。";
    }

    "zookeeper-4643" = "A committed write is truncated", "已提交的写入被截断" {
        report "ZooKeeper" "ZOOKEEPER-4643", 2023, Reasoned,
            "https://github.com/apache/zookeeper/pull/2028":
            "A follower persisted the new epoch first and the leader's history second. A crash \
             between the two disk writes could later cause committed transactions to be truncated.",
            "Follower 先持久化新的 epoch，后持久化 Leader 的历史。若在两次落盘之间崩溃，\
             已提交的事务随后可能被截断。";
        verification Confirmed,
            "https://github.com/apache/zookeeper/commit/315abde35eb827652f91aed06a4de3dacf9a0f07":
            "The fix for ZOOKEEPER-4785 updates currentEpoch only after the transaction log has \
             been flushed. A later code comment cites both that issue and this one.",
            "ZOOKEEPER-4785 修复后，节点在事务日志落盘之后才更新 currentEpoch。\
             后来添加的一条代码注释同时引用了该 issue 和本报告。";
        rule
            "Persist the history before persisting the new epoch.",
            "先持久化历史，再持久化新的 epoch。";
        differences
            "Disk writes take 50 ms in the replay, so that the crash falls between the two writes. \
             The replay also adds two clients that send reads.",
            "重演中每次落盘耗时 50 毫秒，使崩溃恰好发生在两次落盘之间。\
             重演还增加了两个发起读请求的客户端。";
        replay "zab", Focus::Entry("1.2"),
            Replay::Script(script!("scripts/zookeeper-4643.script"));
        "X told 2 and C leading and B following": "X reads 2", "X 读到 2" =>
            "B and C have committed the transaction with zxid 1.2. A does not have it.",
            "B 和 C 已提交 zxid 为 1.2 的事务，A 没有该事务。";
        "crash AC": "A crashes between two disk writes", "A 在两次落盘之间崩溃" =>
            "Server A has persisted epoch 3 but not transaction 1.2. C crashes too.",
            "A 已持久化 epoch 3，但尚未持久化事务 1.2。C 也崩溃了。";
        "A SENDS_TRUNC": "A tells B to truncate transaction 1.2", "A 让 B 截断事务 1.2" =>
            "The election compares epochs first, so A won despite its shorter history.",
            "选举先比较 epoch，因此历史较短的 A 当选。"
            asks
                "A restarts. With the bug, which server wins the election?",
                "修复前，A 重启后哪个节点会当选？": 1 of
                "A", "A" | "B", "B";
        "Y told 1 and B at 0": "Y reads 1 after X read 2", "X 读到 2 之后，Y 却读到 1" =>
            "No running server has the committed write.",
            "所有运行中的节点都丢失了这次已提交的写入。";
        "second Y told 2 and A following": "Y reads 2", "Y 读到 2" =>
            "In the run with the fix, the crash left A with the new history and the old epoch, \
             which is safe.",
            "在修复后的实现中，A 崩溃后磁盘上是新的历史和旧的 epoch，这种状态是安全的。";
    }

    "zookeeper-4925" = "A gap in the history spreads to other servers",
        "历史中的空洞扩散到其他节点" {
        report "ZooKeeper" "ZOOKEEPER-4925", 2025, Observed,
            "https://github.com/apache/zookeeper/pull/2254":
            "In release 3.9.3, transactions that a follower received while synchronizing were \
             missing from its cache of recent commits. If the follower later became leader, it \
             synchronized other servers from that cache, and they lost data.",
            "在 3.9.3 版中，Follower 同步期间收到的事务没有写入“最近已提交事务”缓存。它之后若成为 \
             Leader，就会用这份缓存向其他节点同步，导致这些节点丢失数据。";
        verification Confirmed,
            "https://github.com/apache/zookeeper/commit/e5dd60bf0512ccc1e090d99410a8da48623219da":
            "The fix adds the transactions received during synchronization to the cache \
             (committedLog) and rejects proposals that would leave a gap.",
            "该修复把同步得到的事务也加入缓存（committedLog），并拒绝会造成空洞的提案。";
        rule "The history that a leader sends must have no gaps.", "Leader 发送的历史不能有空洞。";
        differences
            "The report reproduces the failure in a test. In the replay, all writes go to one key, \
             so the gap appears in the logs but does not affect reads.",
            "报告者通过测试复现了该故障。重演中所有写入都针对同一个键，因此空洞只体现在日志里，\
             不影响读取结果。";
        replay "zab", Focus::Entry("1.2"), Replay::Bug("z10");
        "C SENDS_DIFF and B following": "B catches up", "B 追赶 Leader" =>
            "C sends the transactions with zxids 1.2 and 1.3. B will persist them but leave them \
             out of its cache of recent commits.",
            "C 发送 zxid 为 1.2 和 1.3 的事务。B 会将其持久化，但不会写入“最近已提交事务”缓存。";
        "B SENDS_DIFF": "B sends only one of three transactions", "B 只发送了三个事务中的一个" =>
            "B has been elected. A is missing 1.2, 1.3 and 2.1, but B's cache contains only 2.1.",
            "B 已当选，A 缺少 1.2、1.3 和 2.1，而 B 的缓存里只有 2.1。";
        "PrefixConsistency violated":
            "A serves clients but lacks two writes", "A 缺少两次写入却开始服务" =>
            "A's log ends at the same zxid as the leader's, so A appears to be up to date.",
            "A 的最新 zxid 与 Leader 相同，看起来已经同步完成。"
            asks
                "Will A notice the gap between 1.1 and 2.1?",
                "A 能发现 1.1 和 2.1 之间有空洞吗？": 2 of
                "Yes, from the zxids", "能，从 zxid 就能看出"
                | "No, an epoch can have any number of transactions",
                    "不能，每个 epoch 的事务数并不固定";
        "second A SERVES": "A has every write", "A 的日志完整" =>
            "B sent all three transactions.",
            "B 发送了全部三个事务。";
    }

    "zookeeper-1675" = "A stale read after sync", "sync 之后仍读到旧值" {
        report "ZooKeeper" "ZOOKEEPER-1675", 2023, Reasoned,
            "https://github.com/apache/zookeeper/pull/2069":
            "Clients call sync so that their next read is up to date. A leader with no outstanding \
             proposals responds without contacting a quorum, so the read can be stale during a \
             leader change.",
            "客户端调用 sync 是为了让下一次读取得到最新值。没有未完成的提案时，\
             Leader 不向多数派确认就直接响应，因此 Leader 切换期间客户端可能读到旧值。";
        verification Unconfirmed,
            "https://github.com/apache/zookeeper/pull/2069":
            "A pull request makes sync a quorum operation. As of July 2026, the main branch did \
             not contain this change.",
            "有 PR 把 sync 改为需要过半节点确认的操作。截至 2026 年 7 月，主分支尚未包含这项改动。";
        rule
            "Confirm leadership with a quorum before completing sync.",
            "完成 sync 之前，先向过半节点确认领导权。";
        differences
            "The run with the fix shows the proposed behavior, which no release implements. In the \
             replay, the followers time out about half a tick before the partitioned leader does.",
            "重演按该 PR 的方案修复，正式版本尚未采用此方案。重演中 Follower 先超时，\
             被隔离的 Leader 约半个 tick 之后才超时。";
        replay "zab", Focus::Role,
            Replay::Script(script!("scripts/zookeeper-1675.script"));
        "B LEADS and C leading": "Two servers act as leader", "同时存在两个 Leader" =>
            "C has not noticed that it is partitioned. A and B have started epoch 2.",
            "C 尚未发现自己被隔离。A 和 B 已进入 epoch 2。";
        "X told 2 and B leading": "X writes 2", "X 写入 2" =>
            "Next, Y sends a sync request to C, followed by a read.",
            "接下来，Y 先后向 C 发送 sync 请求和读请求。";
        "Y told 1 and C at 0": "Y reads the stale value 1", "Y 读到旧值 1" =>
            "C has no outstanding proposals, so it treats its state as up to date.",
            "C 没有未完成的提案，因此认为自己的数据是最新的。"
            asks
                "With the fix, what does C do?",
                "修复后，C 会怎么做？": 2 of
                "It returns 2", "返回 2" | "It does not respond", "不响应";
        "second Y told 2 and B leading": "Y waits, then reads 2", "Y 等待后读到 2" =>
            "C could not reach a quorum and did not respond. Y then sent its read to B.",
            "C 联系不上多数派，没有响应。Y 随后把读请求发给了 B。";
    }
}
