//! The examples and lessons for Scuttlebutt. Their scenarios are in `scripts/`.

quorate_proto::examples! {
    "digest" = "Digests and deltas", "摘要与增量":
        "Each node, called a participant, numbers its own writes. One version number per \
         participant is therefore enough to determine which writes a peer is missing.",
        "每个节点（称为参与者）都为自己的写入依次编号。因此只需为每个参与者记一个版本号，\
         就能确定对端缺少哪些写入。" {
        "A WRITES": "Node A writes version 1", "A 写入版本 1" =>
            "SET x 5 is A's first write, so it gets version 1. Each participant has its own set of \
             keys, which no other participant can write.",
            "SET x 5 是 A 的第一次写入，版本号为 1。每个参与者都有自己的一组键，\
             其他参与者不能写入这些键。";
        "A FINDS": "Node A checks a peer's digest", "A 检查对端的摘要" =>
            "A digest lists the highest version that a node has seen from each participant. The \
             peer's digest shows version 0 for A. Node A therefore replies with a delta, which \
             contains all of A's entries that are newer than that version.",
            "摘要（digest）为每个参与者记录一个版本号，表示节点已同步到该参与者的哪个版本。\
             在对端的摘要中，A 的版本号是 0，于是 A 把自己在该版本之后写入的所有条目发给对端，\
             这些条目称为增量（delta）。"
            asks
                "Suppose A had written 1,000 keys. What must a peer send to A to request only the \
                 missing keys?",
                "假如 A 写入了一千个键，对端只想获取自己缺少的键，至少要向 A 发送什么？": 3 of
                "A list of its keys", "已有键的列表" | "A version for each key", "每个键的版本号"
                | "One version number", "一个版本号";
        "3 have SET x 5": "Every node has version 1", "所有节点都同步到了版本 1" =>
            "Every digest now shows version 1 for A. When replicas are in sync, an exchange \
             transfers only the digests.",
            "现在所有摘要中 A 的版本都是 1。副本一致时，一次交换只需传输摘要。";
        "A WRITES": "Node A overwrites x", "A 覆盖 x 的旧值" =>
            "The second write to x gets version 2, and A discards version 1. Nodes that never \
             received version 1 no longer need it.",
            "A 再次写入 x，版本号为 2，随即丢弃版本 1。尚未收到版本 1 的节点也不再需要它。";
        "3 have SET x 6": "Only the latest value is kept", "只保留最新值" =>
            "Every node has received A's version 2 and stores only that entry. Gaps in the version \
             numbers are harmless as long as a node has the latest value of each key.",
            "所有节点都同步到了 A 的版本 2，且只保存这一个条目。只要节点存有每个键的最新值，\
             版本号不连续也没关系。";
    } takeaway
        "If each key has a single writer, one version number per participant is enough to identify \
         all missing entries.",
        "每个键只有一个写入者时，只需为每个参与者记一个版本号，就能确定缺少哪些条目。";
    "small-messages" = "Limited message size", "消息大小限制":
        "D has missed three writes from each of A, B and C. It needs nine entries to catch up, but \
         only three fit in a message.",
        "A、B、C 各写入了三次，D 都没有收到。D 需要补齐九个条目，而一条消息只能容纳三个。" {
        "cut D-ABC": "D is isolated", "D 被隔离" =>
            "A, B and C will each write three times and gossip the entries among themselves.",
            "A、B、C 将各写入三次，并互相同步。";
        "heal": "The partition heals", "分区恢复" =>
            "D's digest shows version 0 for A, B and C, so D needs all nine entries.",
            "在 D 的摘要中，A、B、C 的版本号都是 0，所以 D 需要补齐全部九个条目。";
        "D LEARNS": "D receives one entry per participant", "D 收到每个参与者的一个条目" =>
            "In breadth-first order (scuttle-breadth), the sender takes one entry from each \
             participant in turn. D therefore gets the first write from each of A, B and C. Each \
             participant's entries must be sent oldest first.",
            "采用广度优先（scuttle-breadth）时，发送方轮流从每个参与者的条目中取出一条，所以 D \
             收到了 A、B、C 各自的第一次写入。同一参与者的条目必须从旧到新发送。"
            asks "Only three of the nine entries fit in a message. Which three are sent first?",
                "共有九个条目，但一条消息只能装三个。先发送哪些？":
                2 of
                "The newest entry of each participant", "每个参与者最新的一条" |
                "The oldest entry of each participant", "每个参与者最旧的一条" |
                "All entries of one participant", "某个参与者的全部条目";
        "D current": "D catches up", "D 完成同步" =>
            "Each delta continued where the previous delta ended, until D had all nine entries.",
            "每份增量都从上一份结束的位置开始，D 就这样分批补齐了九个条目。";
        "set order depth": "Switching to depth-first order", "改用深度优先" =>
            "D is isolated again, and the other nodes each write three more times.",
            "D 再次被隔离，其他节点又各写入三次。";
        "heal": "D is missing nine entries again", "D 又缺少九个条目" =>
            "In depth-first order (scuttle-depth), the sender starts with the participant for \
             which D is missing the most entries. It sends all of those entries before moving to \
             the next participant.",
            "采用深度优先（scuttle-depth）时，D 缺哪个参与者的条目最多，发送方就先发哪个参与者的，\
            全部发完后再处理下一个参与者。";
        "D LEARNS": "D receives all entries of one participant", "D 先补齐一个参与者的条目" =>
            "D now has all the entries of one participant, but none of the new entries of the \
             other two.",
            "D 已同步一个参与者的全部条目，其他参与者的新条目还没收到。";
        "D current": "Both orders converge", "两种顺序都会收敛" =>
            "Breadth-first order is fair to all participants. Depth-first order is better when a \
             participant's entries are useful only as a complete set.",
            "广度优先对所有参与者一视同仁。如果一个参与者的条目必须收齐才能使用，\
             那么深度优先更合适。";
    } takeaway
        "A delta can list participants in any order, but each participant's entries must be sent \
         oldest first.",
        "在增量中，各参与者的先后顺序不限，但同一参与者的条目必须从旧到新发送。";
    "newest-first" = "Why deltas are sent oldest first", "增量为什么要从旧到新发送" with logs:
        "Sending the newest entries first loses data. In this run, A sends entries in that order, \
         so B is missing three values until it restarts.",
        "先发最新的条目会导致数据缺失。这里 A 按从新到旧的顺序发送，结果 B \
         在重启之前一直缺三个值。" {
        "cut A-B": "Bug g9 is enabled", "注入缺陷 g9" =>
            "With this bug, a node sends its newest entries first when the entries do not all fit \
             in one message. Node A will write five keys while it is disconnected from B.",
            "注入该缺陷后，如果一条消息装不下全部条目，节点会先发送最新的条目。A 将在与 B \
             断开期间写入五个键。";
        "A LEAVES_OUT":
            "Only two of the five entries fit in the message", "一条消息只能装下五个条目中的两个" =>
            "Node A sends versions 4 and 5 and omits the older entries.",
            "A 发送版本 4 和 5，略过了更早的条目。";
        "B LEARNS": "B appears to be up to date", "B 看似已经同步" =>
            "B's digest now shows version 5 for A, which implies that B also has all of A's \
             earlier entries. In fact, B is missing three values.",
            "B 的摘要中，A 的版本号已是 5，这本应表示更早的条目都已收到，但 B 实际上还缺三个值。"
            asks "Will later exchanges send B the other three values?",
                "之后的交换会把其余三个值发给 B 吗？": 2 of
                "Yes, the next exchange will", "会，下次交换时就会发送" |
                "No, never", "不会，永远不会";
        "bug g9 off": "Fixing the bug does not repair B", "修复缺陷也补不回数据" =>
            "B's digest matches A's, so no exchange detects the missing entries. This is why a \
             delta that omits an entry must also omit all newer entries of the same participant.",
            "B 的摘要与 A 的相同，无论交换多少次，都发现不了缺失的条目。因此，\
             增量一旦略过某个条目，就不能再携带同一参与者版本更高的条目。"
            lets "Disable bug g9.", "停止注入缺陷 g9。";
        "B RETURNS": "B restarts with an empty state", "B 重启后状态为空" =>
            "B has crashed and lost all of its data. Its digest now shows version 0 for A, so the \
             digest is accurate again.",
            "B 宕机后丢失了全部数据，摘要中 A 的版本号回到 0，又与实际数据相符了。";
        "B has SET c 3 and B current": "All five values arrive", "B 收齐了五个值" =>
            "Node A sends two entries at a time, oldest first, and skips none.",
            "A 从最旧的条目开始，每次发两个，没有遗漏。";
    } takeaway
        "A version number in a digest implies that the node has all earlier entries, so a delta \
         must never skip an entry.",
        "摘要中的版本号表示该版本及之前的条目都已收到，所以增量不能跳过任何条目。";
    "new-generation" = "Restarts and generations", "重启与 generation":
        "After a restart, a node's version numbers start from 0 again. The node also increments a \
         generation number, so that its peers do not mistake its new writes for stale ones.",
        "节点重启后，版本号从 0 重新开始。同时，节点会递增 generation（可理解为启动次数），\
         这样其他节点就不会把重启后的写入当成过期数据。" {
        "4 have SET x 3": "Every node has version 3 from B", "所有节点都同步到 B 的版本 3" =>
            "B has written x three times, and only the last value is kept.",
            "B 写了三次 x，各节点只保留最后的值。";
        "crash B": "B crashes", "B 宕机" =>
            "The other nodes keep B's data. They will consider B down if they receive no new \
             heartbeat for two seconds.",
            "其他节点保留 B 的数据。如果两秒内收不到 B 的新心跳，它们会判定 B 宕机。"
            lets "Crash B.", "让 B 宕机。";
        "B RETURNS": "B restarts in generation 2", "B 重启，generation 变为 2" =>
            "The generation number counts how many times a node has started, and it is the node's \
             only durable state. B increments its generation and begins again at version 0.",
            "generation 记录节点的启动次数，是节点唯一需要持久化的状态。B 将它加一，版本号从 0 \
             重新开始。";
        "REPLACES": "A peer discards B's old state", "对端丢弃 B 的旧状态" =>
            "State from generation 2 supersedes all state from generation 1, regardless of version \
             numbers.",
            "无论版本号多大，generation 2 的状态都会取代 generation 1 的全部状态。"
            asks
                "The other nodes have version 3 from B, but B is now at version 0. Which state \
                 will they keep?",
                "其他节点存有 B 的版本 3，而 B 现在的版本号是 0。它们会保留哪个版本的状态？": 2 of
                "Version 3", "版本 3" | "Version 0", "版本 0";
        "B WRITES": "B reuses version 1", "B 再次使用版本 1" =>
            "If B had not incremented its generation, its peers would have ignored this write \
             because they already had version 3.",
            "假如 B 没有递增 generation，其他节点就会因为已有版本 3 而忽略这次写入。";
        "4 have SET x 7": "Every node accepts the write", "所有节点都接受了这次写入" =>
            "Enable bug g10 to see what happens when B restarts without a new generation.",
            "可以注入缺陷 g10，看看 B 重启时不递增 generation 会怎样。";
    } takeaway "A durable generation number lets a restarted node safely reuse version numbers.",
        "把 generation 持久化，节点重启后就可以放心地重用版本号。";
    "join-and-leave" = "Joining and leaving", "加入与退出":
        "To join, a new node needs the address of only one member. E starts late and knows only \
         the seed nodes A and B. Later, C leaves and rejoins.",
        "新节点只需知道一个成员的地址就能加入集群。E 启动较晚，只知道种子节点 A 和 B。之后 C \
         退出并重新加入。" {
        "D WRITES": "The cluster has four nodes", "集群中有四个节点" =>
            "D writes x, which will spread by gossip. E has not started yet.",
            "D 写入 x，这次写入随后会通过 Gossip 传播。E 尚未启动。";
        "start E": "E knows only the seeds", "E 只知道种子节点" =>
            "A seed is a node whose address is configured in advance. Here the seeds are A and B. \
             Any node can serve as a seed.",
            "种子节点是指地址事先写在配置中的节点，这里是 A 和 B。任何节点都可以充当种子节点。"
            lets "Start E.", "启动 E。";
        "E MEETS": "One reply reveals the whole cluster", "E 通过一条回复发现所有成员" =>
            "The seed replies with a SynAck message. The digest in this message lists every \
             participant, and the delta contains their entries.",
            "种子节点回复 SynAck：其中的摘要列出了所有参与者，增量则包含这些参与者的条目。"
            asks "How many nodes must E contact to discover the whole cluster?",
                "E 要联系几个节点才能发现整个集群？": 1 of
                "One", "一个" | "Both seeds", "两个种子节点" | "A majority", "多数节点";
        "5 have SET x 5 and B counts 5 and C counts 5 and D counts 5":
            "E is a full member", "E 已加入集群" =>
            "E now gossips with random peers and no longer depends on the seeds.",
            "E 现在随机选择对端交换数据，不再依赖种子节点。";
        "C LEAVES": "C leaves", "C 退出" =>
            "An admin command tells C to leave. C sends a Leave message so that its peers do not \
             mistake its departure for a crash.",
            "运维命令要求 C 退出集群。C 发送 Leave 消息，以免其他节点误以为它已宕机。";
        "HEARS_OF_LEAVE": "A peer records that C has left", "对端把 C 标记为已退出" =>
            "A node that misses the Leave message learns of the departure from a later digest.",
            "没收到 Leave 的节点，会从之后的摘要中得知 C 已退出。";
        "C RETURNS": "C rejoins", "C 重新加入" =>
            "A node cannot reuse its generation after leaving, so C rejoins with a new generation \
             number.",
            "节点退出后，原来的 generation 就作废了，所以 C 重新加入时要使用新的 generation。";
    } takeaway
        "Membership information spreads by gossip like any other data. Seeds are needed only as a \
         new node's first point of contact.",
        "成员信息与普通数据一样靠 Gossip 传播，种子节点只是新节点加入集群时的入口。";
    "tombstone" = "Tombstone garbage collection", "墓碑的回收" with logs:
        "A node can miss a deletion entirely. Key x is deleted while D is isolated, and the other \
         nodes purge the tombstone before D reconnects.",
        "节点可能始终不知道某个键已被删除。本例在 D 被隔离期间删除 x，等 D 恢复连接时，\
         其他节点已经回收了 x 的墓碑。" {
        "4 have SET x 5": "Every node has x", "所有节点都有 x" =>
            "Next, a client asks A to delete x.",
            "接下来，客户端请求 A 删除 x。";
        "A WRITES": "Node A writes a tombstone", "A 写入墓碑" =>
            "Node A stores DEL x as version 3. This entry is a tombstone, which marks the key as \
             deleted. D is isolated and does not receive the tombstone.",
            "A 把 DEL x 记为版本 3。这个条目是一个墓碑，表示该键已删除。D 已被隔离，\
             收不到这个墓碑。";
        "COLLECTS": "The tombstone is purged", "回收墓碑" =>
            "After a grace period, a node purges the tombstone and remembers only the tombstone's \
             version number.",
            "保留期结束后，节点回收墓碑，只记下它的版本号。";
        "heal": "D reconnects and still has x", "D 恢复连接，仍持有 x" =>
            "D has A's writes only up to version 2. The tombstone is gone, so none of A's \
             remaining entries shows that x was deleted.",
            "D 只同步到 A 的版本 2。墓碑已经回收，从 A 现存的条目中看不出 x 被删除过。"
            asks "Will x be resurrected?", "x 会复活吗？": 1 of
                "No, D resyncs from scratch", "不会，D 会全量同步" |
                "Yes, D still has it", "会，D 还存着 x";
        "D STARTS_OVER": "D resyncs from scratch", "D 全量同步" =>
            "The purged tombstone had version 3, but D is only at version 2, so D may have missed \
             a deletion. D therefore discards its copy of A's data and receives A's full state.",
            "已回收墓碑的版本号是 3，而 D 只同步到版本 2，可能错过了某次删除。\
            因此 D 丢弃本地所有来自 A 的数据，重新接收 A 的全量状态。";
    } takeaway "Tombstones can be purged safely if replicas that missed them resync from scratch.",
        "只要让没收到墓碑的副本重新进行全量同步，就可以安全地回收墓碑。";
    "too-fast" = "Flow control", "流量控制":
        "A client writes faster than gossip can replicate the writes. Only one entry fits in a \
         message. Flow control delays some of A's eight writes so that the other replicas do not \
         fall far behind.",
        "这里每条消息只能容纳一个条目，客户端的写入速度超过了 Gossip 的复制能力。A 要执行八次写入，\
         流量控制会推迟其中一部分，避免其他副本落后太多。" {
        "A DELAYS": "Node A reaches its rate limit", "A 达到速率上限" =>
            "Flow control limits how many writes a participant applies per round. Node A queues \
             the writes that exceed the limit.",
            "流量控制会限制参与者每轮的写入次数。A 把超出限额的写请求放入队列。";
        "GIVES_RATE": "A peer transfers its unused write quota", "对端转让多余的写入配额" =>
            "Node A includes its desired write rate in the Syn message that starts each exchange. \
             The peer transfers part of its own unused write quota to A.",
            "A 在发起交换的 Syn 消息中带上期望的写入速率。对端的写入配额有剩余，于是转让一部分给 \
             A。";
        "A LEAVES_OUT": "A delta does not fit in one message", "增量超出消息容量" =>
            "A delta that does not fit in one message is a sign of congestion, so A lowers its \
             write rate (by half, in Quorate). The rate then increases again as long as \
             subsequent deltas fit.",
            "一条消息装不下增量，说明出现了拥塞，于是 A 降低写入速率（Quorate 的做法是减半）。\
             只要后续的增量不超出消息容量，速率就会逐步回升。"
            asks "How does A detect that it is writing too fast?",
                "A 如何发现自己写得太快？": 2 of
                "A timer expires", "定时器到期"
                | "Its updates do not fit in a message", "一条消息装不下 A 的更新"
                | "A leader notifies it", "由 Leader 通知";
        "4 have SET h 8": "All writes are replicated", "所有写入完成复制" =>
            "Every node has all eight of A's writes. Without flow control, no write would have \
             been delayed, but the other replicas would have fallen further behind A.",
            "所有节点都已收到 A 的八次写入。若没有流量控制，写入不必等待，但其他副本会落后得更多。";
    } takeaway
        "Flow control keeps replicas up to date by delaying writes until gossip has the capacity \
         to replicate them.",
        "写入超出 Gossip 的复制能力时，流量控制会推迟写入，避免副本落后得越来越多。";
}
