//! The Raft examples and lessons. Their scenarios are in `scripts/`.
//!
//! The lessons first follow the order of an introductory lecture, then cover the figures in the
//! Raft paper.

quorate_proto::examples! {
    "tour" = "One-minute tour", "一分钟导览":
        "Watch three servers agree on a value. The tour explains the servers, timers, messages and \
         logs on screen.",
        "看三个节点如何就一个值达成一致。本导览介绍画面中的节点、定时器、消息和日志。" {
        "A at 30": "Three servers", "三个节点" =>
            "Servers A, B and C must store the same data, even if one of them crashes. They run \
             Raft, a consensus protocol. The first step in Raft is to elect a leader.",
            "A、B、C 三个节点需要保持数据一致，并且要能容忍其中一个节点宕机。它们运行 Raft \
             共识协议，该协议的第一步是选出 Leader。";
        "A at 120": "Each server has a timer", "每个节点都有定时器" =>
            "The arc around a server is its election timer. If the timer expires before the server \
             receives a message from a leader, the server starts an election.",
            "节点周围的弧线是选举定时器。如果超时前没有收到 Leader 的消息，节点就会发起选举。";
        "A at 184": "Servers exchange messages", "节点之间收发消息" =>
            "Server A timed out first. The two messages in flight are its RequestVote requests for \
             term 1. A term is a numbered election round, and each new election increments the \
             number.",
            "A 最先超时。正在传输的两条消息是 A 发出的 RequestVote，用于在任期 1 请求投票。\
             任期（term）是选举的轮次，每发起一次选举就加一。";
        "A WINS_ELECTION": "A becomes the leader", "A 成为 Leader" =>
            "Server A has two of the three votes, including its own. Two votes are a majority, so \
             A becomes the leader, marked with a crown. Its periodic heartbeats will keep B and C \
             from timing out.",
            "算上自己的一票，A 得到三票中的两票，已经过半，于是当选 Leader（图中以皇冠标出）。此后 \
             A 定期发送心跳，B 和 C 就不会超时。"
            asks "How will B and C respond to A's request?",
                "B 和 C 会如何响应 A 的请求？": 2 of
                "Start their own elections", "参选，与 A 竞争"
                | "Vote for A", "投票给 A"
                | "Wait for their own timers", "等待自己超时";
        "A APPENDS_FOR_CLIENT": "A client sends a command", "客户端发来命令" =>
            "The laptop icon is client X, which sends a request to set x to 8. Server A appends \
             the command to its log, shown as a row of boxes. The command becomes entry #2. Entry \
             #1 is an empty entry (no-op) that A appended when it was elected.",
            "图中的笔记本电脑图标是客户端 X，它请求把 x 设为 8。A \
             把命令追加到日志（图中那一排方格）中，记为条目 #2。前面的 #1 是 A \
             上任时写入的空条目（no-op）。";
        "2 have SET x 8": "Dashed entries are uncommitted", "虚线条目尚未提交" =>
            "Server A has sent entry #2 to B and C in AppendEntries messages. The counter next to \
             A shows how many servers have the entry on disk. The entry can be committed once two \
             servers, counting A, have stored it.",
            "A 已通过 AppendEntries 把条目 #2 发给 B 和 C。A 旁边的计数器表示有多少个节点（包括 A \
             自己）已将该条目落盘。计数达到 2 时，条目才能提交。";
        "A COMMITS": "Solid entries are committed", "实线条目已经提交" =>
            "Two of three servers have the entry on disk, so A commits it. The entry will now \
             survive the loss of any one server.",
            "三个节点中已有两个将条目落盘，于是 A 提交该条目。此后无论哪一个节点发生故障，\
             这个条目都不会丢失。";
        "X answered 1": "The client gets its response", "客户端收到响应" =>
            "The write is complete. Now inject a fault yourself: crash a server or cut a link, and \
             watch how the cluster reacts.",
            "写入完成。现在试试故障注入：让一个节点宕机或切断一条链路，看看集群如何应对。";
    } takeaway
        "A leader orders the commands in a log, and an entry is committed once a majority of the \
         servers has stored it.",
        "Leader 把命令按顺序写入日志；一个条目在过半节点上落盘后即可提交。";
    "single" = "A single server", "单节点":
        "With one server, consensus is trivial. The server elects itself, appends the command SET \
         8 (set x to 8) to its log and responds to the client.",
        "只有一个节点时，达成共识很简单：节点选自己为 Leader，把命令 SET 8（将 x 设为 8）写入日志，\
         然后响应客户端。" {
        "A STARTS_ELECTION": "A starts an election", "A 发起选举" =>
            "When its election timeout expires, server A becomes a candidate and votes for itself. \
             The vote is counted only after it has been written to disk.",
            "A 的选举定时器超时，于是 A 成为 Candidate 并投票给自己。这一票要落盘后才计入票数。";
        "A WINS_ELECTION": "One vote is a majority", "一票就是多数派" =>
            "Server A is the only voter, so it becomes the leader of term 1. It begins the term by \
             appending an empty entry (no-op) as entry #1.",
            "A 是唯一的投票成员，因此成为任期 1 的 Leader，上任后先写入空条目（no-op）#1。";
        "A APPENDS_FOR_CLIENT": "Commands go into the log first", "命令先写入日志" =>
            "Server A appends SET 8 as entry #2. A command takes effect only when it is committed. \
             With a single server, the command is committed as soon as it is on disk.",
            "A 把 SET 8 追加到日志中，记为条目 #2。命令提交后才会生效；由于只有一个节点，A \
             将条目落盘后即可提交。";
        "X answered 1": "No fault tolerance", "没有容错能力" =>
            "The client has received its response, but there is only one copy of the data. If the \
             server's disk fails, even committed writes are lost.",
            "客户端收到了响应，但数据只有一份。一旦磁盘损坏，已提交的写入也会丢失。"
            asks "Suppose the only disk fails after the response. Does the write survive?",
                "假设响应客户端之后，仅有的一块磁盘坏了，这次写入还在吗？": 2 of
                "Yes, it was committed", "还在，因为已经提交" | "No", "不在了";
    } takeaway
        "A single server needs no coordination, but it cannot tolerate any failure.",
        "单节点不需要协调，但也无法容忍任何故障。";
    "three" = "Consensus among three servers", "三节点共识":
        "Two of the three servers are enough to reach consensus. One server wins an election, \
         replicates a command and commits it once a majority has stored it.",
        "三个节点中只要有两个（过半）同意，即可达成共识。一个节点当选 Leader 后，\
         把客户端的命令复制给其他节点；多数派节点将命令落盘后，Leader 即可提交。" {
        "A candidate and A counts 1": "A requests votes", "A 请求投票" =>
            "Server A times out first and sends RequestVote. To win, it needs votes from a \
             majority (more than half) of the servers. Here that means two votes, including its \
             own.",
            "A 最先超时，发出 RequestVote。当选需要多数派（即过半节点）的选票，这里是两票，\
             其中包括 A 自己的一票。";
        "A WINS_ELECTION": "A is the leader of term 1", "A 是任期 1 的 Leader" =>
            "Server A needs only one vote besides its own, so it does not wait for the third \
             server. It begins its term by replicating an empty entry (no-op) as entry #1.",
            "除了自己的一票，A 只需再得一票即可当选，不必等待第三个节点。A \
             上任后先复制空条目（no-op）#1。";
        "2 have SET x 8": "Replicated but not committed", "已复制，尚未提交" =>
            "Two servers have SET 8 in their logs. The entry is still drawn with a dashed outline, \
             because no follower has acknowledged it yet.",
            "已有两个节点的日志包含 SET 8，但 Leader 还没有收到 Follower 的确认，\
             所以条目仍显示为虚线。";
        "A COMMITS": "The leader commits", "Leader 提交条目" =>
            "The leader counts the acknowledgments, so it is the first to know that a majority has \
             SET 8 on disk. It commits the entry and responds to the client.",
            "Leader 负责统计各节点的确认，所以最先得知 SET 8 已在过半节点上落盘，\
             随即提交该条目并响应客户端。"
            asks "Which server learns first that SET 8 is committed?",
                "哪个节点最先得知 SET 8 已提交？": 2 of
                "The follower that stores the entry", "存有该条目的 Follower"
                | "The leader", "Leader"
                | "All at the same time", "所有节点同时得知";
        "3 have committed SET x 8": "The followers apply the command", "Follower 应用命令" =>
            "The leader's next heartbeat tells the followers that the entry is committed. They \
             apply it to their own copies of the data.",
            "Follower 从下一次心跳得知条目已提交，随后把它应用到状态机，即更新自己的那份数据。";
    } takeaway
        "Elections and commits need only a majority, so a cluster of three tolerates one failure.",
        "选举和提交都只需过半节点同意，所以三节点集群可以容忍一个节点故障。";
    "election" = "Leader election", "Leader 选举":
        "The first server to time out usually wins. Majority voting maintains a key Raft \
         invariant: at most one leader per term.",
        "最先超时的节点通常会当选。得票过半才能当选，这保证了 Raft 的一条关键不变式：\
         每个任期最多一个 Leader。" {
        "A candidate and A counts 1":
            "The first timeout starts an election", "最先超时的节点发起选举" =>
            "Each server picks a random election timeout between 150 and 300 ms. A's timeout \
             expires first, so A becomes a candidate for term 1, votes for itself and sends \
             RequestVote.",
            "每个节点在 150 到 300 毫秒之间随机选取选举超时时间。A 最先超时，成为任期 1 的 \
             Candidate，投票给自己并发出 RequestVote。";
        "GRANTS_VOTE": "One vote per term", "每个任期只投一票" =>
            "A server votes for the first candidate that requests its vote, unless that \
             candidate's log is less up-to-date than its own. It persists the vote before it \
             replies, so it cannot vote twice even after a crash.",
            "节点把票投给最先请求投票的 Candidate，前提是对方的日志不比自己的旧。\
             节点先将投票记录落盘，再发出响应，所以即使宕机重启也不会重复投票。";
        "A WINS_ELECTION": "Three of five votes win the election", "得票过半即当选" =>
            "Any two majorities have a server in common, and that server votes only once. So a \
             term has at most one leader. This is an invariant: a condition that holds in every \
             reachable state.",
            "任意两个多数派至少有一个公共节点，而这个节点只能投一票，所以每个任期最多只有一个 \
             Leader。这是一条不变式，即在所有可达状态下都成立的条件。"
            asks "If there were several candidates, how many could be elected in term 1?",
                "如果有多个 Candidate 参选，其中最多有几个能在任期 1 当选？": 2 of
                "Two", "两个"
                | "One", "一个"
                | "Any number", "数量不限";
        "A COMMITS and 4 follower": "Heartbeats prevent new elections", "靠心跳避免重新选举" =>
            "Server A now sends a heartbeat every 50 ms. Each heartbeat resets the followers' \
             election timers before they expire.",
            "A 此后每 50 毫秒发送一次心跳。Follower 每次收到心跳都会重置选举定时器，因此不会超时。";
    } takeaway
        "Each server votes once per term and a winner needs a majority, so a term has at most \
         one leader.",
        "每个节点在一个任期内只投一票，而得票过半才能当选，所以每个任期最多只有一个 Leader。";
    "replication" = "Log replication", "日志复制":
        "Servers that apply the same commands in the same order reach the same state. The leader \
         sends entries with AppendEntries and advances its commit index once a majority has stored \
         them.",
        "各节点按相同顺序应用相同的命令，就会得到相同的状态。Leader 用 AppendEntries 复制条目，\
         并在条目写入过半节点的磁盘后推进提交索引（commit index）。" {
        "A WINS_ELECTION": "A becomes the leader", "A 成为 Leader" =>
            "Every command goes through the leader, which assigns it a position in the log.",
            "所有命令都交给 Leader，由它决定命令在日志中的顺序。";
        "A APPENDS_FOR_CLIENT": "A sends AppendEntries", "A 发送 AppendEntries" =>
            "Server A appends SET 5 and sends it in an AppendEntries request. The request also \
             carries the index and term of the preceding entry, so a follower can check that its \
             log matches the leader's.",
            "A 把 SET 5 追加到日志中，并通过 AppendEntries 发给 Follower。\
             请求还带有前一个条目的索引和任期，供 Follower 检查日志是否一致。";
        "A COMMITS": "The commit index advances", "推进提交索引" =>
            "Server A and one follower have the entry on disk, and two servers are a majority. The \
             leader therefore advances its commit index to 2. The commit index is the highest log \
             index known to be committed.",
            "A 和一个 Follower 已将条目落盘，副本数已经过半，于是 A 把提交索引推进到 2。\
             提交索引表示的是：据该节点所知，日志已提交到哪个位置。";
        "3 have ADD x 2": "Log order is execution order", "按日志顺序执行" =>
            "ADD 2 follows SET 5 in every log. Servers apply entries strictly in index order, even \
             if the network reorders messages.",
            "在每份日志中，ADD 2 都排在 SET 5 之后。即使消息乱序，节点也严格按索引顺序应用条目。"
            asks "ADD 2 comes next. Could a follower apply it before SET 5?",
                "下一条命令是 ADD 2。Follower 有可能先应用 ADD 2、再应用 SET 5 吗？": 2 of
                "Yes, if messages are reordered", "消息乱序时有可能"
                | "No, never", "不可能";
        "3 have committed ADD x 2": "Every server computes x = 7", "所有节点都得到 x = 7" =>
            "All three servers have applied the same commands in the same order. This technique is \
             called state machine replication.",
            "三个节点按相同顺序应用了相同的命令。这种方法称为状态机复制。";
    } takeaway
        "Every server applies the same log in order, up to its commit index, and so reaches the \
         same state.",
        "各节点按顺序应用同一份日志，一直应用到提交索引为止，因此得到相同的状态。";
    "re-election" = "Leader failover", "Leader 故障切换":
        "What happens when the leader crashes? A follower times out and wins the election for the \
         next term. The old leader rejoins as a follower.",
        "Leader 宕机了怎么办？某个 Follower 超时后在新任期当选，旧 Leader 重启后成为 Follower。" {
        "3 have committed SET x 5": "Normal operation", "正常运行" =>
            "Server A is the leader, and SET 5 is committed on all three servers.",
            "A 是 Leader，SET 5 已在三个节点上提交。";
        "crash A": "The leader crashes", "Leader 宕机" =>
            "B and C are not notified. They can detect the failure only because the heartbeats \
             stop.",
            "B 和 C 不会收到任何通知，只能通过心跳中断来发现故障。"
            lets "Crash the leader, A.", "让 Leader A 宕机。";
        "B candidate and B counts 1": "B times out", "B 的选举定时器超时" =>
            "B has received no heartbeat for a full election timeout. It becomes a candidate for \
             term 2.",
            "B 在整个选举超时时间内都没有收到心跳，于是成为任期 2 的 Candidate。";
        "B WINS_ELECTION": "B takes over in term 2", "B 在任期 2 接任" =>
            "This is failover: a new leader replaces the failed one. C votes only for a candidate \
             whose log is at least as up-to-date as its own. This rule guarantees that B has every \
             committed entry.",
            "新 Leader 接替发生故障的 Leader，这就是故障切换。C 不会投票给日志比自己旧的节点，所以 \
             B 一定拥有全部已提交的条目。"
            asks "When would C refuse to vote for B?", "什么情况下 C 会拒绝投票给 B？": 2 of
                "If A might restart", "A 可能重启"
                | "If C's log were more up-to-date", "C 的日志比 B 的新";
        "start A": "A restarts", "A 重启" =>
            "Server A recovers its term, vote and log from disk. Roles are not persisted, so it \
             starts as a follower.",
            "A 从磁盘恢复任期、投票记录和日志。角色不做持久化，所以它以 Follower 身份启动。"
            lets "Restart A.", "重启 A。";
        "A TAKES_ENTRIES": "A catches up", "A 追上进度" =>
            "Server A adopts the higher term and receives the missing entries from B. It can \
             become the leader again only by winning a later election.",
            "A 把自己的任期更新为 2，并从 B 获取缺少的条目。A 要想再次成为 Leader，\
             必须重新赢得选举。"
            asks "When will A be the leader again?", "A 什么时候会再次成为 Leader？": 2 of
                "As soon as it has caught up", "追上进度之后"
                | "If it wins a later election", "重新赢得选举之后";
    } takeaway
        "Followers use a timeout to detect that the leader has failed. Only a server with every \
         committed entry can become the new leader.",
        "Follower 靠超时发现 Leader 故障，只有拥有全部已提交条目的节点才能接任。";
    "split-vote" = "Split vote", "选票瓜分":
        "An election can end without a winner. Two candidates each get two of the four votes, and \
         randomized timeouts break the tie in the next term.",
        "一轮选举可能选不出 Leader。集群有四个节点，两个 Candidate 各得两票。到了下一任期，\
         各节点随机选取超时时间，僵局随之打破。" {
        "2 candidate and A counts 1 and C counts 1":
            "Two candidates at once", "两个 Candidate 同时参选" =>
            "Servers A and C time out at the same moment, and each votes for itself.",
            "A 和 C 同时超时，各自投票给自己。";
        "A counts 2 and C counts 2": "Two votes each", "各得两票" =>
            "With four servers, a candidate needs three votes, but all votes in term 1 have \
             already been cast. This is a split vote: the term will never have a leader.",
            "集群有四个节点，得三票才算过半，而各节点在任期 1 都已投过票。这就是选票瓜分：\
             该任期不会产生 Leader。";
        "D candidate and D counts 1": "Randomized timeouts break the tie", "随机超时打破僵局" =>
            "Every server has picked a new random timeout. D times out first and starts an \
             election for term 2.",
            "每个节点都重新随机选取了超时时间。D 最先超时，发起任期 2 的选举。"
            asks "Neither candidate has three votes. What happens next?",
                "两个 Candidate 都没有得到三票。接下来会怎样？": 2 of
                "The servers vote again in term 1", "各节点在任期 1 重新投票" |
                "A server starts term 2", "某个节点发起任期 2 的选举" |
                "The cluster is stuck forever", "集群永远卡住";
        "D WINS_ELECTION": "D is elected in term 2", "D 在任期 2 当选" =>
            "The split vote delayed the election, but it never put any data at risk.",
            "选票瓜分只是推迟了选举，不会危及数据。";
    } takeaway
        "A split vote only delays the election, and randomized timeouts make another split vote \
         unlikely.",
        "选票瓜分只会推迟选举；有了随机超时，连续出现选票瓜分的概率很低。";
    "partition" = "Network partition and split brain", "网络分区与脑裂":
        "A partition leaves two leaders, but only one can commit writes. Majority quorums prevent \
         split brain: the write on the minority side is never acknowledged, and is discarded when \
         the partition heals.",
        "网络分区后出现两个 Leader，但只有一个能提交写入。过半机制防止了脑裂：\
         少数派一侧的写入得不到确认，分区恢复后会被丢弃。" {
        "B at 390": "B is the leader of term 1", "B 是任期 1 的 Leader" =>
            "All five servers are connected, and B is the only leader.",
            "五个节点互相连通，B 是唯一的 Leader。";
        "cut AB-CDE": "The network is partitioned", "发生网络分区" =>
            "A network partition splits the cluster into groups that cannot communicate with each \
             other. B can still reach A, but its heartbeats no longer reach C, D and E.",
            "网络分区把集群分成互不连通的几组。B 仍能与 A 通信，但它的心跳无法到达 C、D、E。"
            lets "Cut A and B off from the other servers.", "把 A、B 与其他节点隔开。";
        "2 leader": "Two leaders at once", "同时出现两个 Leader" =>
            "C is elected leader in term 2, while B still acts as the leader of term 1. If both \
             could commit writes, the data would diverge. That failure is called split brain.",
            "C 在任期 2 当选，而 B 仍认为自己是任期 1 的 Leader。如果两边都能提交写入，\
             数据就会分叉，这种故障称为脑裂。";
        "B counts 2": "The minority cannot commit", "少数派无法提交" =>
            "Client X sends SET 3 to B. The entry reaches only two of five servers, so B cannot \
             commit it and X gets no response.",
            "客户端 X 向 B 发送 SET 3。该条目只复制到五个节点中的两个，没有过半，所以 B 无法提交，\
             X 得不到响应。";
        "3 have committed SET x 8": "The majority can commit", "多数派可以提交" =>
            "Client Y's command, SET 8, has reached three of five servers, so C has committed it \
             and responded. Only one side can have a majority, which rules out split brain.",
            "客户端 Y 的命令 SET 8 已复制到五个节点中的三个，C 提交该条目并返回了结果。\
             最多只有一侧的节点数能过半，所以不会发生脑裂。";
        "B STEPS_DOWN": "B steps down", "B 退位" =>
            "The partition has healed. B sees term 2 and becomes a follower. SET 3 was never \
             committed, so A and B can safely discard it.",
            "分区恢复，B 发现了更高的任期 2，转为 Follower。SET 3 从未提交，\
             A 和 B 可以安全地丢弃它。"
            asks "The partition is about to heal. What happens to SET 3?",
                "分区即将恢复。SET 3 会怎样？": 2 of
                "It is also committed", "也会提交" |
                "A and B discard it", "被 A 和 B 丢弃" |
                "It is reordered after SET 8", "排到 SET 8 之后";
        "5 have SET x 8": "The logs converge", "日志恢复一致" =>
            "C's entries have replaced SET 3. That write was never acknowledged to its client, so \
             no guarantee is violated.",
            "C 的条目覆盖了 SET 3。集群从未向客户端确认过这次写入，所以丢弃它不影响正确性。";
    } takeaway
        "A partition can leave two leaders in different terms, but only the side with a majority \
         can commit, so there is no split brain.",
        "网络分区可能导致不同任期的两个 Leader 并存，但只有多数派一侧能提交写入，\
         所以不会发生脑裂。";
    "log-repair" = "Log repair", "日志修复" with logs:
        "The leader's log is authoritative. The AppendEntries consistency check finds the last \
         matching entry, and the follower overwrites everything after it.",
        "日志以 Leader 为准。Leader 通过 AppendEntries 的一致性检查找到双方最后一个匹配的条目，\
         再覆盖 Follower 在此之后的日志。" {
        "A WINS_ELECTION": "The logs conflict", "日志存在冲突" =>
            "Entry 7 is from term 3 in B's log but from term 4 in A's log. Server A is now the \
             leader, so B's log must change.",
            "条目 7 在 B 的日志中属于任期 3，在 A 的日志中属于任期 4。A 现在是 Leader，\
             所以要修改的是 B 的日志。";
        "B REFUSES_ENTRIES": "The consistency check fails", "一致性检查失败" =>
            "Server A sends entry 8 with prevLogIndex 7 and prevLogTerm 4. B's entry 7 is from a \
             different term, so B rejects the AppendEntries request.",
            "A 发送条目 8，并附上前一个条目的索引（prevLogIndex = 7）和任期（prevLogTerm = 4）。B \
             发现自己的条目 7 任期不符，于是拒绝这次 AppendEntries 请求。";
        "A GOES_BACK": "A backs up one entry and retries", "A 回退一个条目重试" =>
            "Server A decrements its nextIndex for B (the index of the next entry to send) to 7. \
             The consistency check now compares entry 6, where the logs match.",
            "A 将 B 对应的 nextIndex（下一个待发送条目的索引）减到 7。这次一致性检查比较的是条目 \
             6，双方在这个位置上一致。";
        "B CUTS_LOG": "B truncates its log at the conflict", "B 从冲突处截断日志" =>
            "B keeps entries 1 to 6 and replaces entry 7. The old entry cannot have been \
             committed, because a newly elected leader has every committed entry.",
            "B 保留条目 1 到 6，替换条目 7。旧条目不可能已提交，因为新当选的 Leader \
             一定拥有全部已提交的条目。"
            asks "Could B's entry 7 have been committed?", "B 的条目 7 有可能已经提交吗？": 2 of
                "Yes, in term 3", "可能，在任期 3 就已提交" | "No", "不可能";
    } takeaway
        "The leader backtracks until the consistency check passes, then overwrites the \
         follower's conflicting entries.",
        "Leader 逐步回退 nextIndex，直到一致性检查通过，再覆盖 Follower 日志中冲突的条目。";
    "figure-7" = "Figure 7: log inconsistencies", "图 7：日志不一致" with logs:
        "The six followers all have different logs. As in Figure 7 of the Raft paper, the leader \
         of term 8 repairs logs that have missing entries, extra entries, or both.",
        "六个 Follower 的日志各不相同。如 Raft 论文图 7 所示，任期 8 的 Leader 会补齐缺失的条目，\
         覆盖多余的条目。" {
        "A WINS_ELECTION": "Crashes leave logs inconsistent", "宕机导致日志不一致" =>
            "Each box shows an entry's term. A follower may be missing entries, have extra \
             uncommitted entries, or both.",
            "方格中的数字是条目的任期。Follower 可能缺少条目，可能多出未提交的条目，\
             也可能两者兼有。";
        "E CUTS_LOG": "Extra entries are deleted", "删除多余的条目" =>
            "Only E had the two entries from term 7, so they were never committed. They conflict \
             with A's entry from term 8, which replaces them.",
            "任期 7 的两个条目只存在于 E 上，因此从未提交。它们与 A 在任期 8 写入的条目冲突，\
             于是被覆盖。"
            asks "E's log is longer than the leader's. What happens to the extra entries?",
                "E 的日志比 Leader 的长。多出的条目会怎样？": 2 of
                "The leader copies them", "Leader 把它们复制到自己的日志"
                | "They are deleted", "被删除"
                | "They stay at the end of the log", "留在日志末尾";
        "G CUTS_LOG": "Backtracking skips whole terms", "按任期快速回退" =>
            "G's entries from terms 2 and 3 were never replicated. When G rejects AppendEntries, \
             it includes a hint about how far to backtrack, so A finds the matching entry on the \
             second try. G replaces everything after entry 3.",
            "G 在任期 2 和 3 写入的条目从未复制到其他节点。G 拒绝 AppendEntries 时会提示 A \
             应回退到哪里，所以 A 第二次尝试就找到了匹配的条目。G 替换了条目 3 之后的全部内容。";
        "A COMMITS": "All seven logs match", "七份日志完全一致" =>
            "Only the followers' logs were rewritten. A leader never overwrites or deletes its own \
             entries, a property called Leader Append-Only.",
            "整个过程只改写了 Follower 的日志。Leader 从不覆盖或删除自己的条目，这一性质称为 \
             Leader Append-Only。";
    } takeaway
        "No matter how far the logs have diverged, a new leader repairs them with ordinary \
         AppendEntries requests.",
        "无论日志差异多大，新 Leader 都只靠普通的 AppendEntries 就能修复。";
    "figure-8" =
        "Figure 8: committing entries from older terms", "图 8：提交旧任期的条目" with logs:
        "Replication to a majority is not always enough. A leader never commits an entry from an \
         older term by counting replicas. It commits such an entry indirectly, by committing a \
         later entry from its current term.",
        "条目即使已复制到过半节点，也未必可以提交。Leader 不能仅凭副本数提交旧任期的条目，\
         只能通过提交当前任期的条目来间接提交它们。" {
        "A WINS_ELECTION": "A inherits an uncommitted entry", "A 当选时有未提交的条目" =>
            "Server A is the leader of term 4. Its entry 2 is from term 2 and is stored on two \
             servers. E has a different entry at index 2, from term 3.",
            "A 是任期 4 的 Leader。A 的条目 2 来自任期 2，目前有两个副本；E 的条目 2 则来自任期 \
             3。";
        "A WAITS_FOR_OWN_TERM":
            "Replicated to a majority, but not committed", "已复制到多数派，但尚未提交" =>
            "Entry 2 is now stored on A, B and C, but A does not commit it. A leader counts \
             replicas only for entries from its current term.",
            "条目 2 已复制到 A、B、C，但 A 不会提交它。只有对当前任期的条目，Leader \
             才能根据副本数判断是否提交。";
        "E WINS_ELECTION": "E wins without A's entry 2", "E 即使缺少 A 的条目 2，也能当选" =>
            "Server A has crashed. E's last entry is from term 3, so its log counts as more \
             up-to-date than those of B, C and D. E wins the election for term 5 and can overwrite \
             entry 2 on the other servers.",
            "A 已宕机。E 的最后一个条目来自任期 3，所以它的日志比 B、C、D 的都新。E 在任期 5 当选，\
             可以覆盖其他节点上的条目 2。"
            asks "Entry 2 is on three of five servers. Can it still be lost?",
                "五个节点中已有三个保存了条目 2。这个条目还可能丢失吗？": 1 of
                "Yes", "可能" | "No, a majority has it", "不可能，已复制到多数派";
        "B CUTS_LOG": "The entry is overwritten", "条目被覆盖" =>
            "B overwrites entry 2, and C will do the same. If A had committed that entry, an \
             acknowledged write would now be lost.",
            "B 上的条目 2 已被覆盖，接下来轮到 C。假如 A 当时提交了这个条目，\
             已确认的写入就会丢失。";
        "E WAITS_FOR_OWN_TERM":
            "The same rule applies to E", "E 也遵守同一规则" =>
            "E's entry 2 is now stored on a majority, but it is from term 3 and the current term \
             is 5. E therefore cannot commit it by counting replicas either.",
            "E 的条目 2 已复制到多数派，但该条目来自任期 3，而当前任期是 5，所以 E \
             同样不能仅凭副本数提交它。";
        "E COMMITS":
            "Both entries are committed together", "两个条目一起提交" =>
            "Entry 3, a write from term 5, is replicated to a majority. A server that lacks entry \
             3 can no longer win an election. E can therefore commit entry 3, and entry 2 is \
             committed along with it. Enable bug r1 to see what happens if a leader commits older \
             entries by counting replicas.",
            "E 在任期 5 写入的条目 3 已复制到多数派，缺少该条目的节点无法再当选。于是 E 提交条目 \
             3，条目 2 也随之提交。如果 Leader 仅凭副本数就提交旧任期的条目，\
             会有什么后果？注入缺陷 r1 即可看到。";
    } takeaway
        "An entry from an older term is committed only together with a later entry from the \
         current term. This is why new leaders usually append a no-op.",
        "旧任期的条目只能随当前任期的条目一起提交，所以新 Leader 通常会先追加一个 no-op。";
    "transfer" = "Leadership transfer", "领导权转移":
        "The leader can be replaced without waiting for a timeout. Before its planned shutdown, \
         server A brings C's log up to date and tells C to start an election.",
        "更换 Leader 不必等待超时。A 需要停机维护，于是先补齐 C 的日志，再让 C 立即发起选举。" {
        "start C": "C restarts", "C 重启" =>
            "C was down when SET 5 was committed, so its log is behind.",
            "SET 5 提交时 C 处于宕机状态，所以它的日志落后了。";
        "order A transfer C": "An operator requests a transfer", "运维人员发起领导权转移" =>
            "A leadership transfer hands the leader role to a chosen server. Server A stops \
             accepting client requests. C must catch up first, because it cannot win an election \
             with a stale log.",
            "领导权转移就是把 Leader 角色交给指定节点。A 先停止接受客户端请求。\
             日志落后的节点无法当选，所以 C 必须先追上进度。"
            lets "Transfer leadership from A to C.", "把领导权从 A 转移给 C。";
        "A SENDS_TIMEOUT_NOW": "A sends TimeoutNow", "A 发送 TimeoutNow" =>
            "C's log now matches A's. TimeoutNow tells C to start an election immediately.",
            "C 的日志已与 A 的一致。A 发送 TimeoutNow，通知 C 立即发起选举。";
        "C WINS_ELECTION": "C becomes the leader", "C 成为 Leader" =>
            "C still needs a majority of the votes, so a transfer is as safe as any other \
             election. The only difference is that C does not wait for an election timeout.",
            "C 仍然需要获得过半选票，所以领导权转移和普通选举一样安全，区别只是不必等待选举超时。"
            asks "Server A has chosen C as its successor. Does C still need votes?",
                "A 已指定 C 接任。C 还需要选票吗？": 1 of
                "Yes, a majority", "需要过半选票" | "No", "不需要";
        "C has committed ADD x 2": "C serves the client", "C 处理客户端请求" =>
            "Server A is now an ordinary follower and can be shut down without interrupting the \
             service.",
            "A 现在是普通的 Follower，停机不会中断服务。";
    } takeaway
        "A leadership transfer is an ordinary election that an up-to-date follower starts \
         without waiting for a timeout.",
        "领导权转移就是让已同步全部日志的 Follower 立即发起一次普通选举，而不必等待超时。";
    "grow-at-once" = "Unsafe membership change", "不安全的成员变更":
        "Adding two servers at once can cause split brain. With bug r18 enabled, the old and new \
         configurations can form majorities that do not overlap.",
        "一次性添加两个节点可能导致脑裂。注入缺陷 r18 后，新旧配置可以形成互不相交的多数派。" {
        "C COMMITS": "Three members, two spare servers", "三个成员，两个备用节点" =>
            "The configuration is the set of voting servers, currently A, B and C. The leader is \
             C. Servers D and E are not members yet.",
            "配置是指投票成员的集合。当前配置包含 A、B、C，其中 C 是 Leader。D 和 E \
             还不是集群成员。";
        "C APPENDS_CONFIGURATION":
            "From three voters to five in one step", "成员直接从三个增至五个" =>
            "C appends the new configuration as a log entry, marked ±. A partition prevents the \
             entry from reaching A and B.",
            "C 把新配置作为一个条目（图中标有 ±）追加到日志中。由于网络分区，A 和 B \
             收不到这个条目。";
        "D WINS_ELECTION": "A majority of the new configuration", "新配置的多数派" =>
            "The scenario forces D to time out, and D is elected in term 2 with votes from C and \
             E. These three servers use the new five-voter configuration, so three votes are a \
             majority.",
            "本例强制触发了 D 的选举超时，D 凭 C 和 E 的选票在任期 2 当选。\
             这三个节点使用的配置有五个投票成员，三票即过半。";
        "A WINS_ELECTION and D leader": "A majority of the old configuration", "旧配置的多数派" =>
            "Each server uses the latest configuration in its own log. A's configuration still \
             lists three voters, so A wins with two votes. Term 2 now has two leaders.",
            "每个节点都使用自己日志中最新的配置。A 的配置中仍只有三个投票成员，所以 A \
             凭两票就能当选。于是任期 2 出现了两个 Leader。"
            asks "Server A is about to start an election and can reach only B. What will happen?",
                "A 即将发起选举，但只能联系到 B。结果会怎样？": 3 of
                "It loses", "落选" |
                "It is elected in term 3", "在任期 3 当选" |
                "It is also elected in term 2", "也在任期 2 当选";
        "X answered 1 and Y answered 1 and 2 leader": "Split brain", "脑裂" =>
            "Client X gets the result x = 3, while client Y gets x = 8. Both writes are committed, \
             but the two logs conflict.",
            "客户端 X 得到的结果是 x = 3，客户端 Y 得到的却是 x = 8。两次写入都已提交，\
             但两份日志互相冲突。";
    } takeaway
        "Servers switch configurations at different times, so every majority of the old \
         configuration must overlap every majority of the new one.",
        "各节点切换配置有先有后，所以新旧配置的多数派必须相交。";
    "joint-consensus" = "Membership change: joint consensus", "成员变更：联合共识":
        "Joint consensus makes it safe to add several servers at once. During the transition, \
         every election and commit needs separate majorities of the old and new configurations.",
        "借助联合共识，可以一次性向集群安全地添加多个节点。过渡期间，无论选举还是提交，\
         都必须在新旧两个配置中各得到过半成员的同意。" {
        "C CATCHES_UP": "New servers catch up first", "新节点先同步日志" =>
            "An operator adds D and E while A and B are cut off from the leader, C. The new \
             servers catch up on the log before they become voters, so that they do not delay \
             later commits.",
            "A、B 与 Leader C 失联期间，运维人员将 D、E 加入集群。新节点先同步日志再获得投票权，\
             以免拖慢之后的提交。";
        "C APPENDS_JOINT": "The joint configuration", "联合配置" =>
            "Entry 2, marked ±, lists both sets of voters: ABC and ABCDE. C uses this joint \
             configuration immediately and now needs a majority of each set. To commit the entry, \
             C needs an acknowledgment from A or B.",
            "条目 2（标有 ±）同时列出两组投票成员：ABC 和 ABCDE。C 立即使用这份联合配置，\
             此后每项决定都需要两组中各有过半成员同意。因此，C 必须得到 A 或 B \
             的确认才能提交该条目。"
            asks
                "C is about to append the configuration entry and can reach only D and E. Can it \
                 commit the entry?",
                "C 即将追加配置条目，但只能联系到 D 和 E。这个条目能提交吗？": 2 of
                "Yes, three of five is a majority", "能，五个节点中已有三个确认" |
                "No, it needs A or B", "不能，还需要 A 或 B" |
                "No, it needs all five", "不能，需要全部五个节点";
        "C at 560": "Only the new configuration has a majority", "只得到新配置多数派的确认" =>
            "C, D and E are a majority of the new configuration. Among the members of the old \
             configuration, however, only C has entry 2, as the counter shows. Servers A and B \
             could still elect a leader of their own, so C must wait.",
            "C、D、E 已构成新配置的多数派。但在旧配置的成员中，只有 C 持有条目 \
             2（见图中的计数器）。A 和 B 仍可能另选 Leader，所以 C 必须等待。";
        "C APPENDS_CONFIGURATION": "Both majorities are reached", "两个多数派都已确认" =>
            "The partition has healed, and entry 2 is committed. Only now does C append entry 3, \
             which contains just the new configuration.",
            "分区恢复，条目 2 已提交。这时 C 才追加只包含新配置的条目 3。";
        "5 have committed SET x 8": "A cluster of five", "五节点集群" =>
            "Any three servers now form a majority. At no point could the old and new \
             configurations make decisions independently.",
            "现在任意三个节点都构成多数派。整个过程中，新旧配置的成员始终无法各自做出决定。";
    } takeaway
        "Joint consensus requires majorities of both configurations during the transition, which \
         makes any membership change safe.",
        "在联合共识的过渡期间，每项决定都必须在新旧两个配置中分别获得多数派同意，\
         因此无论怎样变更成员都是安全的。";
    "one-at-a-time" = "Membership change: one server at a time", "成员变更：单节点变更":
        "Single-server changes do not need joint consensus. If only one voter is added or removed, \
         every majority of the old configuration overlaps every majority of the new one.",
        "如果每次只增加或移除一个投票成员，新旧配置的多数派必然相交，\
         因此单节点变更不需要联合共识。" {
        "A CATCHES_UP": "D and E catch up", "D 和 E 同步日志" =>
            "An operator adds D and E. They cannot vote until they have caught up on the log.",
            "运维人员将 D、E 加入集群。在日志同步完成之前，它们没有投票权。";
        "A APPENDS_CONFIGURATION": "D joins first", "先添加 D" =>
            "Entry 3, marked ±, makes D a voter. The new configuration takes effect as soon as it \
             is appended, so committing entry 3 requires three of the four voters (A, B, C and D). \
             Any such majority overlaps every majority of A, B and C.",
            "条目 3（标有 ±）使 D 成为投票成员。新配置追加到日志后立即生效，所以提交该条目需要 A、\
             B、C、D 中的三个节点确认。这样的多数派与旧配置（A、B、C）的任何多数派都有交集。"
            asks
                "Server A will add D first. Which majority is needed to commit that configuration \
                 entry?",
                "A 会先把 D 加入集群。提交对应的配置条目需要哪些节点确认？": 2 of
                "Two of A, B and C", "A、B、C 中的两个" |
                "Three of A, B, C and D", "A、B、C、D 中的三个";
        "A COMMITS_CONFIGURATION": "E joins next", "再添加 E" =>
            "Only one single-server change may be in progress at a time. Now that entry 3 is \
             committed, A appends entry 4 to add E.",
            "同一时间只能进行一次单节点变更。条目 3 提交后，A 才追加条目 4，将 E 加入集群。";
        "3 have committed SET x 8":
            "The cluster tolerates two failures", "集群可容忍两个节点故障" =>
            "B and C are down, which would have made the original cluster unavailable. Servers A, \
             D and E can still commit SET 8.",
            "B 和 C 都已宕机。原来的三节点集群在这种情况下将不可用，而现在 A、D、E 仍能提交 SET \
             8。";
    } takeaway
        "If voters are added or removed one at a time, the old and new majorities always overlap, \
         provided that each change is committed before the next one begins.",
        "只要每次只变更一个投票成员，并且等上一次变更提交后再开始下一次，新旧多数派就始终相交。";
    "removed" = "Removing servers", "移除节点":
        "A removed server may not know that it was removed. D reconnects with a higher term but \
         cannot disrupt the cluster. Then the leader removes itself.",
        "节点可能不知道自己已被移除。D 恢复连接后，虽然任期更高，却无法干扰集群。随后 Leader \
         把自己也移出集群。" {
        "A COMMITS_CONFIGURATION": "D is removed", "D 被移除" =>
            "The voters are now A, B and C. D is cut off, so it never receives the new \
             configuration.",
            "投票成员变为 A、B、C。D 已被隔离，收不到新配置。";
        "D at 780": "D keeps starting elections", "D 反复发起选举" =>
            "D receives no heartbeats, so it keeps starting elections and incrementing its term. \
             Such a disruptive server could force a healthy leader to step down.",
            "D 收不到心跳，于是反复发起选举，任期不断增大。这样的节点可能干扰集群，迫使正常工作的 \
             Leader 退位。";
        "A REFUSES_OUTSIDER": "A remains the leader", "A 仍是 Leader" =>
            "A server that knows the current leader rejects RequestVote from a non-voter and \
             ignores the term in the request. This rule is specific to Quorate. In the Raft \
             thesis, a server instead ignores RequestVote if it has recently received a message \
             from the leader.",
            "节点只要知道当前的 Leader 是谁，就会拒绝非投票成员的 RequestVote，并忽略其中的任期。\
             这是 Quorate 特有的规则。Raft 博士论文的做法是：节点只要最近收到过 Leader 的消息，\
             就忽略 RequestVote。"
            asks "The partition is about to heal. What will A do when D requests its vote?",
                "分区即将恢复。收到 D 的投票请求时，A 会怎么做？": 3 of
                "Vote for D", "投票给 D" |
                "Deny the vote and step down", "拒绝并退位" |
                "Deny the vote and remain the leader", "拒绝并继续担任 Leader";
        "A APPENDS_CONFIGURATION": "A removes itself", "A 移除自己" =>
            "Server A remains the leader until the change is committed, but no longer counts \
             toward the majority. It needs acknowledgments from both B and C.",
            "变更提交之前，A 仍是 Leader，但计算多数派时不再算上自己，所以需要 B 和 C 都确认。";
        "A IS_REMOVED": "A steps down", "A 退位" =>
            "The change is committed, so B and C can continue without A.",
            "变更已提交，此后 B 和 C 无需 A 参与就能继续工作。";
        "WINS_ELECTION": "A cluster of two", "两节点集群" =>
            "After an election timeout, the two remaining voters elect a new leader.",
            "选举超时后，剩下的两个投票成员选出了新 Leader。";
    } takeaway
        "A removed server must not disrupt the cluster, and a leader that removes itself steps \
         down once the change is committed.",
        "不能让已移除的节点干扰集群。Leader 移除自己时，要等变更提交后再退位。";
    "snapshot" = "Snapshots and log compaction", "快照与日志压缩" with logs:
        "A log cannot grow forever. While C is down, the other servers compact their logs, so the \
         leader has to bring C up to date with InstallSnapshot.",
        "日志不能无限增长。C 宕机期间其他节点压缩了日志，Leader 只能用 InstallSnapshot 帮 C \
         追上进度。" {
        "crash C": "C crashes", "C 宕机" =>
            "C's log ends at entry 1. Servers A and B still form a majority and continue without \
             C.",
            "C 的日志中只有条目 1。A 和 B 仍能构成多数派，可以继续工作。";
        "A TAKES_SNAPSHOT": "A takes a snapshot", "A 生成快照" =>
            "Server A saves a snapshot of its state: x = 7, y = 7, the configuration and the \
             client sessions. It then discards entries 1 to 4. This is log compaction.",
            "A 把当前状态（x = 7、y = 7、集群配置和客户端会话）保存为快照，然后丢弃条目 1 到 4。\
             这就是日志压缩。";
        "A SENDS_SNAPSHOT": "A sends InstallSnapshot", "A 发送 InstallSnapshot" =>
            "C has restarted and needs entry 2, which A has discarded. Server A sends its snapshot \
             instead, in three InstallSnapshot chunks.",
            "C 重启后需要条目 2，但 A 已经丢弃了这个条目，于是改为发送快照。快照分成三条 \
             InstallSnapshot 消息传输。";
        "C INSTALLS_SNAPSHOT": "C skips to index 4", "C 直接跳到索引 4" =>
            "The snapshot already reflects three of the four missed commands, so C does not replay \
             them. Only one command is left to apply: SET 8 at index 5.",
            "C 错过了四条命令，其中三条的结果已包含在快照里，不必重放。只剩索引 5 处的 SET 8 需要 \
             C 自己应用。"
            asks "C missed four commands, entries 2 to 5. How many will it apply itself?",
                "C 错过了四条命令，即条目 2 到 5。其中几条需要 C 自己应用？": 2 of
                "None", "一条也没有" |
                "One", "一条" |
                "All four", "全部四条";
        "C has committed SET x 8": "Normal replication resumes", "恢复正常复制" =>
            "SET 8 is not included in the snapshot, so C receives it through AppendEntries and \
             applies it.",
            "SET 8 不在快照里，所以 C 通过 AppendEntries 收到这条命令，再应用到状态机。";
    } takeaway
        "A snapshot replaces a committed prefix of the log. If a follower is missing those \
         entries, the leader sends it the snapshot with InstallSnapshot.",
        "快照用于替代日志开头一段已提交的条目。如果 Follower 缺少这些条目，Leader 就通过 \
         InstallSnapshot 把快照发给它。";
    "deposed-read" = "ReadIndex and stale reads", "ReadIndex 与过期读":
        "A leader may have been replaced without knowing it. With ReadIndex, reads bypass the log, \
         but the leader first confirms its leadership with a majority.",
        "Leader 可能不知道自己已被取代。使用 ReadIndex 时，读请求不必写入日志，但 Leader \
         要先向多数派确认自己的领导权仍然有效。" {
        "A IS_CONFIRMED": "A read without a log entry", "不写日志的读请求" =>
            "Client X reads x. Server A confirms with a majority that it is still the leader, then \
             returns 5. This method, called ReadIndex, writes nothing to disk.",
            "客户端 X 读取 x。A 向多数派确认自己仍是 Leader，然后返回 5。这种方法称为 ReadIndex，\
             不需要写磁盘。";
        "B has committed SET x 8 and A leader": "A is deposed", "A 已被取代" =>
            "B is the leader of term 2 and has committed SET 8. Server A is cut off and still \
             considers itself the leader.",
            "B 是任期 2 的 Leader，已提交 SET 8。A 已被隔离，仍以为自己是 Leader。";
        "A at 840": "A cannot confirm its leadership", "A 无法确认自己仍是 Leader" =>
            "Server A cannot reach a majority, so it does not return its stale value. Client X has \
             to wait or try another server.",
            "A 联系不到多数派，所以不会返回旧值。X 只能等待，或者把请求发给其他节点。"
            asks "Client X is about to read x from A again. What will it get?",
                "客户端 X 即将再次从 A 读取 x，会得到什么结果？": 3 of
                "The value 5", "读到 5" |
                "The value 8", "读到 8" |
                "No response", "没有响应";
        "A READS_LOCALLY": "Skipping the check causes a stale read", "跳过确认导致过期读" =>
            "Bug r13 is now enabled, so A responds without confirming its leadership. Client Y \
             reads 5, although its own write of 8 has completed. This stale read violates \
             linearizability.",
            "注入缺陷 r13 后，A 不经确认就直接响应。客户端 Y 已成功写入 8，却读到了 5。\
             这次过期读违反了线性一致性。";
    } takeaway
        "A linearizable read needs no log entry, but the leader must first confirm that it has \
         not been replaced.",
        "线性一致的读请求不必写入日志，但 Leader 必须先确认自己没有被取代。";
    "lease" = "Lease reads", "租约读":
        "Leases speed up reads but slow down failover. Each time the voters receive a heartbeat, \
         they promise not to elect another leader for 600 ms. During that time, the leader can \
         serve reads without a round trip to the voters.",
        "租约能降低读延迟，但会拖慢故障切换。投票成员每次收到心跳，都承诺 600 毫秒内不另选 Leader。\
         在此期间，Leader 处理读请求时可以省去一次网络往返。" {
        "cut A-BC": "A is cut off", "A 被隔离" =>
            "Server A is the leader, and x is 5. B and C have just renewed A's lease by promising \
             not to elect another leader for 600 ms.",
            "A 是 Leader，x 为 5。B 和 C 刚刚延长了 A 的租约，即承诺 600 毫秒内不另选 Leader。";
        "A READS_BY_LEASE": "A can still serve reads", "A 仍能处理读请求" =>
            "While the lease is valid, no other server can become the leader and change x. Server \
             A therefore serves the read immediately from its local state.",
            "租约有效期内，其他节点无法成为 Leader，也就无法修改 x。所以 A \
             直接读取本地状态并返回结果。"
            asks "Client X is about to read x from A. Can A safely respond?",
                "客户端 X 即将从 A 读取 x。A 能安全地响应吗？": 1 of
                "Yes", "能" |
                "No, it cannot reach a majority", "不能，它联系不到多数派";
        "AWAITS_LEASE": "The lease delays the election", "租约推迟了选举" =>
            "An election timer has expired, but the lease has not. B and C must wait, and no write \
             can be committed in the meantime.",
            "选举定时器已超时，但租约还没到期。B 和 C 只能等待，其间任何写入都无法提交。";
        "2 have committed SET x 8": "B takes over", "B 接任" =>
            "After the lease expired, B won an election and committed SET 8. The value of x on A \
             is now stale.",
            "租约到期后，B 当选并提交了 SET 8。A 保存的 x 已是旧值。";
        "A CONFIRMS_LEADERSHIP": "A's lease expired first", "A 的租约先到期" =>
            "To allow for clock drift, A relies on the lease for only 400 ms. If a voter's clock \
             is 20% fast, the 600 ms lease lasts only 500 ms in real time. If A's clock is 20% \
             slow, A measures those 500 ms as 400 ms. The lease has now expired, so X's next read \
             blocks until A can contact a majority.",
            "考虑到时钟漂移，A 只按 400 毫秒计算租约的有效期。如果投票成员的时钟快 20%，600 \
             毫秒的租约实际只持续 500 毫秒；如果 A 的时钟又慢 20%，A 测得的时长就只有 400 毫秒。\
             客户端 X 再次读取时租约已到期，A 必须得到多数派确认才能响应，请求因此阻塞。";
    } takeaway
        "A lease saves a round trip per read, but it delays failover and is safe only if clock \
         drift is bounded.",
        "有了租约，每次读取都能省去一次网络往返，但故障切换会变慢，\
         而且只有在时钟漂移有上界时才安全。";
    "etcd" = "etcd's default settings", "etcd 的默认配置" at 1/1:
        "etcd 3.4 sends a heartbeat every 100 ms and uses an election timeout of 1 to 2 seconds. \
         This run shows what happens when the leader loses one link, and then the other.",
        "etcd 3.4 每 100 毫秒发送一次心跳，选举超时为 1 到 2 秒。\
         本例演示 Leader 的两条链路先后中断时会发生什么。" {
        "cut A-C": "The link between A and C fails", "A 与 C 之间的链路中断" =>
            "C no longer receives heartbeats from leader A. B can still reach both servers.",
            "C 收不到 Leader A 的心跳了。B 与这两个节点仍能通信。";
        "B HEARS_LEADER": "B keeps its leader", "B 继续跟随原 Leader" =>
            "B received a heartbeat less than a second ago, so it neither votes for C nor adopts \
             C's term. This rule is called leader stickiness. Without it, C would win, because \
             its term is higher and its log is up-to-date.",
            "B 在一秒内收到过心跳，因此既不投票给 C，也不采用 C 的任期。这条规则称为 leader \
             stickiness。如果没有它，C 的任期更大，日志也不落后，就会当选。"
            asks "C is about to start an election. Will B vote for C?",
                "C 即将发起选举。B 会投票给 C 吗？": 2 of
                "Yes, C has a higher term", "会，C 的任期更大" |
                "No, B's leader is still active", "不会，B 的 Leader 仍然存活" |
                "No, C's log is behind", "不会，C 的日志落后";
        "A has committed SET x 5": "Writes still succeed", "写入仍然成功" =>
            "Servers A and B form a majority, so A commits SET 5 without C.",
            "A 和 B 构成多数派，所以没有 C，A 也能提交 SET 5。";
        "A LACKS_ANSWERS": "A loses its majority and steps down", "A 失去多数派后退位" =>
            "The link to B has failed too. Once per second, A checks that a majority has \
             responded since the previous check. This rule, called CheckQuorum, makes an isolated \
             leader step down within about 2 seconds.",
            "A 与 B 的链路也中断了。A 每秒检查一次：自上次检查以来，是否收到过多数派的响应。\
             这条规则称为 CheckQuorum，它让被隔离的 Leader 在大约 2 秒内退位。";
        "B leader": "B takes over", "B 接任" =>
            "B wins an election with C's vote. C could not win, because its log lacks SET 5.",
            "B 得到 C 的选票后当选。C 的日志缺少 SET 5，因此无法当选。";
    } takeaway
        "In etcd, followers reject candidates while their leader is active, and a leader steps \
         down when it loses its majority.",
        "在 etcd 中，Leader 存活时 Follower 不给 Candidate 投票；Leader 失去多数派后会主动退位。";
}
