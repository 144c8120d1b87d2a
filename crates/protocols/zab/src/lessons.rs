//! Examples and lessons for ZAB. Their scenarios are in `scripts/`.

quorate_proto::examples! {
    "election" = "Fast leader election", "快速 Leader 选举":
        "Servers can change their votes. In this example, some of the five servers have more \
         recent histories than others. Each server first votes for itself, then switches to any \
         better vote that it receives. Votes are compared by epoch, then by zxid, then by server \
         ID.",
        "服务器在选举中可以更改自己的选票。本例中，五台服务器的事务历史有新有旧。\
         每台服务器起初都投给自己，收到更优的选票后就改投。比较选票时，依次比较 epoch、zxid \
         和服务器 ID。" {
        "A CHANGES_VOTE_BY_ZXID and compares": "A changes its vote", "A 改投 B" =>
            "Server A switches its vote to B, whose last transaction has a higher zxid \
             (transaction ID). In Raft, by contrast, a server never changes its vote within a \
             term.",
            "B 的最新 zxid（事务 ID）比 A 的大，于是 A 改投 B。而在 Raft 中，\
             节点在同一任期内不能改投。";
        "A CHANGES_VOTE_BY_EPOCH and compares":
            "A higher epoch beats a longer log", "epoch 优先于日志长度" =>
            "An epoch is like a term in Raft: each new leader starts a new epoch. Server A \
             receives E's vote for C. Although C's log is shorter than B's, C has a higher epoch \
             (2), so A switches its vote to C.",
            "epoch 相当于 Raft 中的任期，每一任 Leader 都会开启新的 epoch。A 收到 E 的选票，得知 E \
             投给了 C。C 的日志虽然比 B 的短，但 C 的 epoch 更大（为 2），于是 A 改投 C。";
        "A WAITS": "C has enough votes, but A waits", "票数过半后仍需等待" =>
            "Server A has counted three votes for C, enough for a quorum. However, a better vote \
             may still be in flight, so A waits briefly.",
            "A 统计选票后发现 C 已得三票，达到 Quorum（法定人数）。但更优的选票可能还在传输中，\
             所以 A 会再等待一小段时间。";
        "D PREPARES_TO_LEAD": "D is elected", "D 当选" =>
            "C and D have identical histories, so the higher server ID breaks the tie.",
            "C 和 D 的事务历史相同，因此服务器 ID 较大的 D 胜出。"
            asks "C has the same history as D, but votes for D. Why?",
                "C 和 D 的事务历史相同，为什么 C 却投票给了 D？": 3 of
                "D sent its vote first", "D 先发出选票" | "D had more votes", "D 的票更多"
                | "D has the higher server ID", "D 的服务器 ID 更大";
        "D PROPOSES_EPOCH": "D proposes a new epoch", "D 提出新的 epoch" =>
            "D sends LEADERINFO with epoch 3, which is higher than any epoch accepted by a server \
             in its quorum. Once a quorum accepts epoch 3, no leader of an older epoch can get the \
             support of a quorum.",
            "D 通过 LEADERINFO 提出 epoch 3，这个值比 Quorum 中各服务器接受过的 epoch 都大。\
             一旦过半服务器接受了 epoch 3，旧 epoch 的 Leader 就无法再获得多数派的支持。";
        "D LEADS": "A quorum has D's history", "过半服务器已同步 D 的历史" =>
            "A quorum has persisted D's history and acknowledged D's NEWLEADER message. Only now \
             does D serve clients.",
            "过半服务器已将 D 的事务历史落盘，并确认了 D 的 NEWLEADER 消息。D \
             此时才开始处理客户端请求。";
        "crash D": "D crashes", "D 宕机" =>
            "The other servers will start election round 2. This time their histories are \
             identical.",
            "其余服务器将开始第 2 轮选举。这一次，各服务器的事务历史完全相同。";
        "E IGNORES_OLD_ROUND": "Votes from old rounds are ignored", "旧轮次的选票无效" =>
            "D restarts in round 1 and sends its vote. E ignores this stale vote and replies with \
             its own vote from round 2. D then advances to round 2.",
            "D 重启后从第 1 轮开始投票。E 忽略这张过期的选票，并回复自己在第 2 轮的选票，D \
             随即进入第 2 轮。";
        "E LEADS": "E becomes the leader of epoch 4", "E 成为 epoch 4 的 Leader" =>
            "A zxid consists of an epoch and a counter. The counter is reset in each epoch, so \
             the next transaction will have zxid 4.1.",
            "zxid 由 epoch 和计数器组成。计数器在每个 epoch 都从头开始，因此下一个事务的 zxid 是 \
             4.1。";
    } takeaway
        "Servers converge on the best vote by comparing epochs first, then zxids, then server IDs.",
        "各服务器按 epoch、zxid、服务器 ID 的顺序比较选票，最终都投给最优的候选者。";
    "broadcast" = "Atomic broadcast and observers", "原子广播与 Observer":
        "This lesson shows how a write is committed. A follower forwards the write to the leader. \
         The leader proposes it, and commits it once a quorum of voters has persisted it. An \
         observer does not vote and receives only the committed transaction.",
        "本教程演示一次写入的提交过程。Follower 把请求转发给 Leader，Leader 发出提案，\
         提案在过半投票成员上落盘后即可提交。Observer 不参与投票，只接收已提交的事务。" {
        "A FORWARDS": "Any server accepts writes", "任何服务器都能接收写请求" =>
            "Server A is a follower, so it forwards SET 5 to the leader, C.",
            "A 是 Follower，它把 SET 5 转发给 Leader C。";
        "C PROPOSES": "The leader assigns a zxid", "Leader 分配 zxid" =>
            "C assigns zxid 1.1 (epoch 1, counter 1) and sends a PROPOSAL to the followers. D \
             receives no PROPOSAL because it is an observer, a replica that does not vote.",
            "C 分配 zxid 1.1（epoch 为 1，计数器为 1），并向 Follower 发送 PROPOSAL。D 是 \
             Observer，即不参与投票的副本，不会收到 PROPOSAL。";
        "C COMMITS": "Two of three voters acknowledge the proposal", "三个投票成员中已有两个确认" =>
            "C commits transaction 1.1 and sends COMMIT to the followers. D instead receives an \
             INFORM message, which contains the whole transaction.",
            "C 提交事务 1.1，向 Follower 发送 COMMIT，向 D 发送携带事务内容的 INFORM。";
        "D READS": "D serves the read locally", "D 在本地处理读请求" =>
            "D does not contact any other server. Observers add read capacity without increasing \
             the quorum size.",
            "D 不需要与其他服务器通信。增加 Observer 可以提高读吞吐量，又不会增大 Quorum 的规模。"
            asks "A client will read from observer D. Which servers does D contact?",
                "客户端将从 Observer D 读取数据。D 需要与哪些服务器通信？": 3 of
                "The leader", "Leader" | "A quorum", "过半投票成员" | "None",
                "不需要与任何服务器通信";
    } takeaway
        "A write commits once a quorum of voters has persisted it; observers receive only \
         committed transactions.",
        "写入在过半投票成员上落盘后即可提交，Observer 只接收已提交的事务。";
    "leader-crash" = "Leader crash", "Leader 宕机":
        "A write can survive a leader crash. In this example, a quorum persists a write, but the \
         leader crashes before committing it. The next leader also has the write, because the \
         server with the most recent history wins the election.",
        "即使 Leader 宕机，写入也可以保留下来。本例中，过半服务器已将写入落盘，Leader \
         却在提交前宕机。事务日志最新的服务器才能当选，所以新 Leader 的日志中也有这次写入。" {
        "C PROPOSES": "A write is in flight", "写入正在进行" =>
            "The leader, C, sends SET 5 to A and B in a PROPOSAL with zxid 1.1 (epoch 1, counter \
             1).",
            "Leader C 通过 PROPOSAL 把 SET 5 发给 A 和 B，zxid 为 1.1（epoch 为 1，计数器为 1）。";
        "crash C": "C crashes before it commits", "C 在提交前宕机" =>
            "Servers A and B have persisted transaction 1.1, but C crashes before their ACKs \
             arrive. C never sends COMMIT.",
            "A 和 B 已将事务 1.1 落盘，但 C 在收到 ACK 之前宕机，没来得及发送 COMMIT。";
        "B LEADS": "The new leader commits transaction 1.1", "新 Leader 提交事务 1.1" =>
            "The new leader, B, has transaction 1.1 in its history. As soon as a quorum has \
             synchronized with B, B commits its entire history.",
            "新 Leader B 的事务历史中包含事务 1.1。过半服务器完成同步后，B \
             会提交自己历史中的全部事务。"
            asks "No server received a COMMIT for transaction 1.1. Will the transaction survive?",
                "没有服务器收到事务 1.1 的 COMMIT。这个事务会保留下来吗？": 1 of
                "Yes, a quorum has it", "会，它已在过半服务器上落盘" | "No, it is lost with C",
                "不会，随 C 宕机而丢失";
        "X answered 1": "The client gets its response", "客户端收到响应" =>
            "Client X retries the request. Quorate adds duplicate detection, so SET 5 is not \
             applied twice. ZooKeeper would treat the retry as a new write.",
            "客户端 X 重新发送请求。Quorate 增加了请求去重，所以 SET 5 不会执行两次；\
             ZooKeeper 则会把重试当作新的写入。";
    } takeaway
        "A write persisted by a quorum survives a leader crash, even if no COMMIT was sent.",
        "写入只要已在过半服务器上落盘，即使没有发出 COMMIT，Leader 宕机后也不会丢失。";
    "primary-order" = "Primary order", "主序（Primary Order）":
        "Each update depends on the one before it. Three clients increment x at almost the same \
         time. The leader broadcasts the resulting values instead of the commands, and then \
         crashes.",
        "每个更新都依赖前一个更新。三个客户端几乎同时请求增加 x 的值。Leader 广播的不是命令本身，\
         而是计算结果。广播之后，Leader 宕机了。" {
        "C WORKS_OUT_CHANGE": "The leader broadcasts state updates", "Leader 广播的是状态更新" =>
            "The current value of x is 5, and client X requests ADD 1. The leader, C, broadcasts \
             the result: SET x 6. Followers apply this update without executing the original \
             command.",
            "x 的当前值为 5，客户端 X 请求加 1，于是 Leader C 广播 SET x 6。Follower \
             直接应用结果，无需执行原命令。";
        "C WORKS_OUT_CHANGE and C has SET x 8":
            "An update can depend on an uncommitted one", "更新可以依赖未提交的结果" =>
            "SET x 6 is not committed yet, but C already uses its result. Client Y requests ADD 2, \
             so C broadcasts SET x 8.",
            "SET x 6 尚未提交，C 就已经基于这个结果继续计算：客户端 Y 请求加 2，于是 C 广播 SET x \
             8。";
        "crash C": "C crashes", "C 宕机" =>
            "Servers A and B have received SET x 6 and SET x 8. The third update, SET x 12, was \
             lost in flight.",
            "A 和 B 已收到 SET x 6 和 SET x 8，第三个更新 SET x 12 在传输中丢失。"
            asks "C will send a third update and then crash. Which updates can survive?",
                "C 将在发出第三个更新后宕机。哪些更新可能保留下来？": 1 of
                "Only a prefix, with no gaps", "只能是前几个，中间不能缺失" |
                "Any subset", "任意子集";
        "B LEADS": "A prefix survives", "保留下来的是更新序列的前缀" =>
            "ZAB guarantees primary order: an update survives only if all earlier updates from the \
             same leader also survive. In contrast, Paxos decides each slot independently, so an \
             update can survive even if an earlier update that it depends on is lost.",
            "ZAB 保证主序：只要某个更新保留下来，同一 Leader 此前发出的更新就一定也会保留。而 \
             Paxos 在各个槽位上独立达成共识，因此即使前面的更新丢失，\
             依赖它的后续更新也可能保留下来。";
        "B WORKS_OUT_CHANGE": "The lost update is recomputed", "重新计算丢失的更新" =>
            "Client Z retries its request, ADD 4. B adds 4 to the current value of x and proposes \
             the result in the new epoch. For comparison, see the Multi-Paxos lesson on primary \
             order.",
            "客户端 Z 重试“加 4”的请求。B 在 x 的当前值上加 4，并在新的 epoch \
             中将结果作为提案发出。可对照 Multi-Paxos 的主序教程。";
    } takeaway
        "State updates depend on earlier ones, so ZAB ensures that the surviving updates are \
         always a prefix of the leader's proposals.",
        "状态更新之间存在先后依赖，因此 ZAB 保证：保留下来的更新一定是 Leader 提案序列的前缀。";
    "synchronize-first" = "Why ZAB syncs before broadcasting", "ZAB 为什么先同步再广播" with logs:
        "New updates depend on the leader's history. When C is elected, it is the only server \
         that has the transaction with zxid 1.2 (epoch 1, counter 2). A client sends a write \
         immediately after the election.",
        "新的更新依赖 Leader 的事务历史。C 当选时，只有它自己保存了 zxid 为 1.2（epoch 为 1，\
         计数器为 2）的事务。选举刚结束，客户端就发来了写请求。" {
        "C SENDS_DIFF": "Synchronization comes first", "先进入同步阶段" =>
            "Only C has transaction 1.2 (SET x 2), so the transaction could still be lost if C \
             crashes. In the synchronization phase, C copies its history to the followers with \
             DIFF and NEWLEADER.",
            "只有 C 保存了事务 1.2（SET x 2），如果 C 此时宕机，该事务就可能丢失。在同步阶段，C \
             通过 DIFF 和 NEWLEADER 把自己的事务历史复制给 Follower。";
        "C REFUSES_CLIENT": "C does not accept writes yet", "C 暂不接受写入" =>
            "C computes updates from its own state. For example, it would turn ADD 1 into SET x 3, \
             which would be wrong if transaction 1.2 were later lost. C therefore rejects every \
             request, including SET 7 from client X, until a quorum has persisted 1.2.",
            "C 根据自己的状态计算更新，例如把 ADD 1 转换为 SET x 3。如果事务 1.2 随后丢失，\
             这个结果就是错的。所以在过半服务器将 1.2 落盘之前，C 拒绝所有请求，包括客户端 X 的 \
             SET 7。"
            asks
                "A write from client X will arrive before a quorum acknowledges transaction 1.2. \
                 What will C do with the write?",
                "客户端 X 的写请求到达时，事务 1.2 还没有得到过半服务器确认。C \
                 会如何处理这个请求？": 3 of
                "Propose it after 1.2", "作为提案排在 1.2 之后"
                | "Queue it", "放入队列" | "Reject it", "拒绝请求";
        "C LEADS": "A quorum has C's history", "过半服务器已同步 C 的历史" =>
            "A quorum has acknowledged NEWLEADER, so transaction 1.2 is committed. Every future \
             leader will have this transaction, so C can safely compute new updates from it.",
            "过半服务器已确认 NEWLEADER，事务 1.2 随之提交。今后的每一任 Leader 都会拥有这个事务，\
             所以 C 可以安全地基于它计算新的更新。";
        "C PROPOSES": "Broadcast begins", "开始广播" =>
            "X sends SET 7 again, and C proposes it with zxid 2.1. Every server applies 1.2 before \
             2.1, so all replicas start the new epoch from the same state.",
            "X 再次发送 SET 7，C 为其分配 zxid 2.1 并发起提案。每台服务器都先应用 1.2 再应用 2.1，\
             所有副本从同一状态进入新的 epoch。";
    } takeaway
        "New updates are computed from the leader's history. ZAB therefore synchronizes first, so \
         that this history is committed before any update depends on it.",
        "新的更新是根据 Leader 的事务历史计算出来的，所以 ZAB 必须先在同步阶段提交这些事务，\
         然后才能开始广播。";
    "synchronization" = "DIFF, TRUNC and SNAP", "DIFF、TRUNC 与 SNAP" with logs:
        "There are three ways to synchronize a follower. One follower is slightly behind, one has \
         been down for a long time, and one has a transaction that was never committed.",
        "Leader 有三种方式与 Follower 同步。本例中，一个 Follower 略有落后，另一个宕机已久，\
         第三个的日志中则残留着从未提交的事务。" {
        "E SENDS_DIFF": "DIFF sends missing transactions", "DIFF：补发缺少的事务" =>
            "Server A is one transaction behind, so the leader, E, sends that transaction in a \
             DIFF.",
            "A 只落后一个事务，Leader E 通过 DIFF 补发即可。";
        "start C": "C restarts", "C 重启" =>
            "C's last zxid is 1.1 (epoch 1, counter 1), so it is three transactions behind. E \
             keeps only its last two transactions in memory, so it cannot send a DIFF.",
            "C 的最新 zxid 是 1.1（epoch 为 1，计数器为 1），比 Leader 落后三个事务。E \
             的内存中只保留了最近的两个事务，因此无法通过 DIFF 同步。";
        "E SENDS_SNAP": "SNAP sends a snapshot", "SNAP：发送快照" =>
            "E sends its current state, x = 4, instead of the transactions that produced it.",
            "E 不逐个补发事务，而是直接发送当前状态：x = 4。";
        "start B": "B restarts", "B 重启" =>
            "B was down during the election. Its log contains transaction 2.3, which no other \
             server received.",
            "B 在选举期间处于宕机状态。B 的日志中有事务 2.3，而其他服务器都没有收到过这个事务。";
        "E SENDS_TRUNC": "TRUNC removes extra transactions", "TRUNC：删除多余的事务" =>
            "Transaction 2.3 never reached a quorum, so it was never committed. E sends TRUNC, \
             and B deletes everything after 2.2, the last transaction that it shares with E.",
            "事务 2.3 没有复制到过半服务器，因此从未提交。B 和 E 的日志到事务 2.2 为止都相同，\
             于是 E 发送 TRUNC，让 B 删除其后的事务。"
            asks "Only B has transaction 2.3. What will happen to it?",
                "只有 B 的日志中有事务 2.3。同步时会如何处理这个事务？": 1 of
                "B deletes it", "B 将其删除"
                | "It is copied to all servers", "复制到所有服务器";
        "5 have SET x 9": "All histories match", "事务历史恢复一致" =>
            "All five servers now have the same history and have appended the same new \
             transaction.",
            "五台服务器的事务历史已经一致，随后它们又追加了同一个新事务。";
    } takeaway
        "The leader uses a follower's last zxid to choose between DIFF, TRUNC and SNAP.",
        "Leader 根据 Follower 最后一个事务的 zxid，决定用 DIFF、TRUNC 还是 SNAP 进行同步。";
    "stale-read" = "Stale reads", "读到旧数据":
        "Local reads are fast but can be stale. The link from the leader to follower A is slow, \
         so A still returns the old value after a write (SET 2) has committed.",
        "本地读很快，但可能读到旧数据。从 Leader 到 Follower A 的链路很慢，写请求 SET 2 提交之后，\
         A 仍返回旧值。" {
        "X answered 2": "SET 2 is committed", "SET 2 已提交" =>
            "Client X has received the response to SET 2. The PROPOSAL and COMMIT are still in \
             flight on the slow link to A.",
            "客户端 X 已收到 SET 2 的响应，而发往 A 的 PROPOSAL 和 COMMIT 还在慢速链路上传输。";
        "A READS": "A returns 1", "A 返回 1" =>
            "Server A reads its local state without contacting the leader. This is a stale read, \
             because the result does not reflect a write that has already completed.",
            "A 直接读取本地状态，不联系 Leader，因此读不到已经完成的写入。这就是过期读（stale \
             read）。"
            asks "Client Y reads x from A. What will A return?",
                "客户端 Y 从 A 读取 x。A 会返回什么？": 1 of
                "1, the old value", "1，旧值" | "2, the new value", "2，新值";
        "Y answered 2": "A catches up", "A 追上进度" =>
            "The next read returns 2. A client may see stale data, but never data older than what \
             it has already seen.",
            "客户端再次读取，这次得到 2。客户端可能读到旧数据，但不会读到比上一次更旧的数据。";
    } takeaway
        "ZooKeeper's writes are linearizable, but local reads can be stale.",
        "ZooKeeper 的写入满足线性一致性，但本地读可能读到旧数据。";
    "sync-read" = "Reads after sync", "先 sync 再读":
        "Before it serves a read, server A sends SYNC to the leader, which confirms its \
         leadership with a quorum and then replies. Links are FIFO, so the leader's reply arrives \
         after all earlier COMMIT messages. The read is therefore up to date. ZooKeeper omits the \
         leadership check, so its reads can still be stale.",
        "A 在读取前发送 SYNC，Leader 先向过半服务器确认自己仍是 Leader，再返回响应。\
         链路按 FIFO 顺序传输消息，先前发出的 COMMIT 一定比该响应先到达，因此 A 不会读到旧数据。\
         ZooKeeper 不做这次确认，所以仍可能读到旧数据。" {
        "X answered 2": "SET 2 is committed", "SET 2 已提交" =>
            "The link from leader C to A is slow, so A has not applied SET 2 yet.",
            "从 Leader C 到 A 的链路很慢，A 还没有应用 SET 2。";
        "Y answered 1": "A returns 2", "A 返回 2" =>
            "Server A sent SYNC to the leader, and the reply arrived after the COMMIT for SET 2. \
             The read returns the latest value, but it is delayed by the slow link.",
            "A 向 Leader 发送 SYNC 后，先收到 SET 2 的 COMMIT，然后才收到 SYNC 的响应。\
             因此这次读请求得到了最新值，但由于链路很慢，等待的时间也更长。"
            asks "Client Y reads from A after a sync. What will it get?",
                "客户端 Y 先执行 sync，再从 A 读取数据，会得到什么结果？": 2 of
                "The old value, immediately", "立即得到旧值"
                | "The new value, after a delay", "稍后得到新值";
    } takeaway
        "A read after sync is guaranteed to be up to date only if the leader confirms its \
         leadership with a quorum. Quorate does this; ZooKeeper does not.",
        "只有 Leader 向过半服务器确认了身份，先 sync 再读才能保证读到最新数据。\
         Quorate 会做这次确认，ZooKeeper 不会。";
    "accepted-epoch" = "Why acceptedEpoch is persisted", "acceptedEpoch 为什么要持久化":
        "An epoch must never be reused. The leader, C, writes SET 1 to its log in epoch 1 and \
         crashes before any follower receives the proposal. Enable bug z1 to see two transactions \
         get the same zxid.",
        "epoch 绝不能重复使用。Leader C 在 epoch 1 中把 SET 1 写入日志后宕机，所有 Follower \
         都没有收到这条提案。注入缺陷 z1，可以看到两个事务的 zxid 相同。" {
        "C PROPOSES": "Only C logs the write", "只有 C 把事务写入了日志" =>
            "C assigns zxid 1.1 (epoch 1, counter 1) to SET 1. Both PROPOSAL messages will be \
             lost.",
            "C 为 SET 1 分配 zxid 1.1（epoch 为 1，计数器为 1）。两条 PROPOSAL 都会丢失。";
        "B PROPOSES_EPOCH": "B proposes epoch 2", "B 提出 epoch 2" =>
            "C has crashed, and A and B have no transactions from epoch 1 in their logs. However, \
             both have persisted acceptedEpoch = 1. This variable records the highest epoch that \
             a server has accepted, so the new epoch must be higher than 1.",
            "C 已宕机。A 和 B 的日志中没有 epoch 1 的事务，但两者都持久化了 acceptedEpoch = 1。\
             该变量记录服务器接受过的最大 epoch，所以新的 epoch 必须大于 1。"
            asks "Servers A and B have no transactions from epoch 1. Can they reuse that epoch?",
                "A 和 B 都没有 epoch 1 的事务，可以重用这个 epoch 吗？": 2 of
                "Yes", "可以" | "No", "不可以";
        "B SENDS_SNAP": "C discards its write", "C 丢弃自己的写入" =>
            "C rejoins with transaction 1.1, which was never committed. B's snapshot replaces C's \
             log. With bug z1 enabled, B would reuse epoch 1, and two transactions would have zxid \
             1.1.",
            "C 重新加入时，日志中还有从未提交的事务 1.1。随后 C 用 B 发来的快照替换了这份日志。\
             如果注入缺陷 z1，B 会重用 epoch 1，导致两个不同事务的 zxid 都是 1.1。";
    } takeaway
        "Persisting acceptedEpoch prevents epoch reuse and therefore keeps zxids unique.",
        "持久化 acceptedEpoch 可以防止 epoch 被重用，从而保证 zxid 唯一。";
    "history-first" =
        "Persisting history before currentEpoch", "先持久化历史，再更新 currentEpoch" with logs:
        "Synchronizing a follower takes two disk writes, and their order matters. Server A \
         crashes while synchronizing with the leader of epoch 3. Enable bug z4 to reverse the \
         order of the writes and see how a committed transaction is lost.",
        "Follower 在同步过程中需要落盘两次，先后顺序很重要。A 在与 epoch 3 的 Leader 同步时宕机。\
         注入缺陷 z4 后，落盘顺序颠倒，会导致已提交的事务丢失。" {
        "C SENDS_DIFF": "C sends the missing transaction to A", "C 向 A 补发缺少的事务" =>
            "B and C have committed the transaction with zxid 1.2 (epoch 1, counter 2). Server A \
             will first persist this transaction and then update currentEpoch, which records the \
             epoch of the last leader that A synchronized with.",
            "B 和 C 已提交 zxid 为 1.2（epoch 为 1，计数器为 2）的事务。A 会先将这个事务落盘，\
             再更新 currentEpoch（最近一次与 Leader 完成同步时的 epoch）。";
        "crash AC": "A crashes between the two disk writes", "A 在两次落盘之间宕机" =>
            "Server A has persisted transaction 1.2 but has not yet updated currentEpoch. C also \
             crashes.",
            "A 已将事务 1.2 落盘，但还没有更新 currentEpoch。C 也宕机了。";
        "B PREPARES_TO_LEAD": "B is elected", "B 当选" =>
            "B has the higher currentEpoch, so it wins. With bug z4 enabled, A would have \
             persisted the new epoch but not transaction 1.2. Server A would then win and force B \
             to delete that committed transaction.",
            "B 的 currentEpoch 更大，因此当选。如果注入缺陷 z4，A 的磁盘上就只有新的 epoch \
             而没有事务 1.2。这样 A 会当选，并让 B 删除这个已提交的事务。"
            asks
                "Server A will restart, and then A and B will hold an election. Which server will \
                 win?",
                "A 重启后，A 和 B 将重新选举 Leader。哪台服务器会当选？": 2 of
                "A, which was synchronizing", "刚才正在同步的 A"
                | "B, which missed epoch 3", "没有参与 epoch 3 的 B";
    } takeaway
        "Elections compare currentEpoch first, so a server must persist the history before it \
         updates currentEpoch.",
        "选举时首先比较 currentEpoch，所以服务器必须先持久化历史，再更新 currentEpoch。";
    "adopted-history" = "Choosing the initial history", "选择初始历史" with logs:
        "The ZAB paper and ZooKeeper choose the initial history of a new epoch differently. C has \
         one more transaction than B, but B is elected while C is down. In the paper, the leader \
         adopts the most recent history in its quorum. In ZooKeeper, the leader keeps its own \
         history.",
        "ZAB 论文和 ZooKeeper 用不同的方式选择新 epoch 的初始历史。C 比 B 多一个事务，但 B 在 C \
         宕机期间当选。按照论文，Leader 采用 Quorum 中最新的事务历史；而在 ZooKeeper 中，Leader \
         保留自己的事务历史。" {
        "start C": "C restarts with an extra transaction", "C 重启，日志比 B 多一个事务" =>
            "Only C has the transaction with zxid 1.3 (epoch 1, counter 3). B has been elected \
             and needs a quorum to accept its epoch. The link to A is slow, so C will respond \
             first.",
            "只有 C 保存了 zxid 为 1.3（epoch 为 1，计数器为 3）的事务。B 已当选，\
             还需要过半服务器接受新的 epoch。通往 A 的链路很慢，所以 C 会先响应。";
        "B ADOPTS_HISTORY": "B adopts C's history", "B 采用 C 的历史" =>
            "C's reply, ACKEPOCH, includes its history, which is the most recent in the quorum \
             formed by B and C. That history becomes the initial history of the new epoch.",
            "C 在回复的 ACKEPOCH 中附带了自己的事务历史。在 B、C 组成的 Quorum 中，C 的历史最新，\
             因此这份历史成为新 epoch 的初始历史。"
            asks
                "C has transaction 1.3, but the leader, B, does not. According to the ZAB paper, \
                 what happens to this transaction?",
                "C 的日志中有事务 1.3，Leader B 的日志中却没有。按照 ZAB 论文的规则，\
                 这个事务会怎样？": 1 of
                "B adopts it", "B 采用该事务" | "C deletes it", "C 删除该事务";
        "B SENDS_DIFF": "B sends transaction 1.3 to A", "B 把事务 1.3 发给 A" =>
            "Under the paper's rule, transaction 1.3 is committed. In ZooKeeper, B would wait \
             until it could form a quorum with A, and then force C to delete 1.3. Both outcomes \
             are safe, because 1.3 had not been replicated to a quorum.",
            "按照论文的规则，事务 1.3 最终会提交。而在 ZooKeeper 中，B 会先等 A 响应，与 A 组成 \
             Quorum，再让 C 删除 1.3。两种做法都安全，因为 1.3 此前从未复制到过半服务器。";
    } takeaway
        "An epoch must start from the most recent history in some quorum. A transaction that was \
         never replicated to a quorum may be kept or discarded.",
        "新 epoch 必须以某个 Quorum 中最新的事务历史为起点。未复制到过半服务器的事务既可以保留，\
         也可以丢弃。";
    "zookeeper" = "ZooKeeper's timeouts", "ZooKeeper 的超时配置" at 1/1:
        "Detecting a hung leader takes ten seconds. This example uses ZooKeeper's sample \
         configuration: tickTime is 2000 ms, initLimit is 10 ticks, and syncLimit is 5 ticks.",
        "Leader 卡死后，Follower 要过十秒才能发现。本例使用 ZooKeeper 的示例配置：tickTime 为 \
         2000 毫秒，initLimit 为 10 个 tick，syncLimit 为 5 个 tick。" {
        "pause C": "C hangs", "C 卡死" =>
            "The leader, C, stops sending PING messages, but its connections stay open. The \
             followers can detect the failure only through a timeout.",
            "Leader C 不再发送 PING，但连接没有断开。Follower 只能靠超时发现故障。"
            asks "C is about to hang. How long will it take A and B to start an election?",
                "C 即将卡死。A 和 B 多久之后会发起选举？": 3 of
                "Less than a second", "不到一秒" | "Two seconds", "两秒" | "Ten seconds", "十秒";
        "A LOSES_LEADER": "A times out after five ticks", "五个 tick 后 A 超时" =>
            "Server A times out ten seconds (syncLimit × tickTime) after C's last message. If the \
             connection had closed, A would have detected the failure immediately.",
            "收到 C 的最后一条消息后，A 等待了十秒（syncLimit × tickTime）才超时。\
             假如连接当时就断开了，A 会立即发现故障。";
        "B LEADS": "B becomes the leader", "B 成为 Leader" =>
            "Servers A and B can handle client requests again.",
            "A 和 B 恢复对外服务。";
    } takeaway
        "Followers need syncLimit × tickTime to detect a hung leader, and this delay accounts for \
         most of the failover time.",
        "Leader 卡死后，Follower 要经过 syncLimit × tickTime 才能发现故障，\
         这段等待占了故障切换的大部分时间。";
}
