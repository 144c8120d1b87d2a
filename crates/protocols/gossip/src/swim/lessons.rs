//! The examples and lessons for SWIM. Their scenarios are in `scripts/`.

quorate_proto::examples! {
    "crash" = "Detecting a crash", "检测节点宕机":
        "To detect crashes, each member sends just one ping per fixed interval, called a protocol \
         period. After D crashes, the first member to probe D marks it as suspect. Subsequent \
         probes carry the suspicion to the other members.",
        "每个成员只需每隔一段固定时间（协议周期）发送一次 ping，集群就能发现节点宕机。D 宕机后，\
         最先探测它的成员将其标记为可疑，这条状态变更随后由探测消息捎带给其他成员。" {
        "IS_ANSWERED and at 1000": "Members probe each other", "成员互相探测" =>
            "This member sent a ping and received an ack, which completes a probe. Each member \
             probes one peer per period, regardless of cluster size. The small cells on each \
             member show its membership list.",
            "这个成员发出 ping 并收到 ack，完成了一次探测。无论集群多大，\
             每个成员在一个协议周期内都只探测一个目标。图中的小方格表示各成员维护的成员列表。";
        "crash D": "D crashes", "D 宕机" =>
            "The other members are not notified. The only symptom is that D stops responding.",
            "其他成员不会收到通知，唯一的迹象是 D 不再响应。";
        "ASKS_HELPERS": "An indirect probe starts", "发起间接探测" =>
            "A ping to D times out, but the cause might be the network link and not D itself. The \
             probing member sends a ping-req to other members, asking them to ping D.",
            "发给 D 的 ping 超时了，但原因也可能是链路故障，而不是 D 宕机。\
             发起探测的成员向其他成员发送 ping-req，请它们代为探测 D。"
            asks "A ping to D times out. What does the sender do first?",
                "发给 D 的 ping 超时了。发送方首先做什么？": 3 of
                "It declares D dead", "判定 D 死亡"
                | "It pings again", "再探测一次"
                | "It asks other members to ping D", "请其他成员代为探测";
        "SUSPECTS": "D is suspected", "D 被标记为可疑" =>
            "The indirect probes also fail, so D is marked as suspect. D remains a member and has \
             time to refute the suspicion. This membership update is piggybacked on pings and \
             acks.",
            "间接探测也失败了，D 被标记为可疑，但它仍是集群成员，还有时间反驳，证明自己仍然存活。\
             这条状态变更由 ping 和 ack 捎带传播。";
        "DECLARES_DEAD": "D is declared dead", "D 被判定死亡" =>
            "The suspicion timeout expires without a refutation. This member marks D as dead and \
             piggybacks that update on its pings and acks as well.",
            "怀疑定时器到期时，这个成员仍未收到 D 的反驳，于是把 D 标记为死亡。\
            这条状态变更同样由 ping 和 ack 捎带传播。";
        "5 member": "The membership lists converge", "成员列表收敛" =>
            "All five remaining members have marked D as dead.",
            "其余五个成员都已把 D 标记为死亡。";
    } takeaway
        "SWIM detects a crash in three stages: a probe fails, its target is suspected, and the \
         target is finally declared dead. The load per member does not depend on cluster size.",
        "SWIM 的故障检测分为探测、怀疑和判定死亡三步，每个成员的负载与集群规模无关。";
    "saved-by-a-helper" = "Indirect probes", "间接探测":
        "One failed link should not cause a healthy member to be evicted. Here, A cannot reach B, \
         but the other members can.",
        "不应仅因一条链路故障就剔除健康的成员。本例中 A 无法与 B 通信，但其他成员都能联系上 B。" {
        "cut A-B": "One link fails", "一条链路断开" =>
            "A and B are both healthy, but they cannot reach each other.",
            "A 和 B 都运行正常，只是无法相互通信。";
        "A ASKS_HELPERS": "Member A sends ping-req messages", "A 发送 ping-req" =>
            "The ping to B times out, so A asks other members to ping B on its behalf. Without \
             this indirect probe, A would suspect a healthy member.",
            "发给 B 的 ping 超时，A 请其他成员代为探测。如果没有这种间接探测，A \
             就会怀疑一个健康的成员。"
            asks "Member A cannot reach B. Will it suspect B?",
                "A 联系不上 B。它会怀疑 B 吗？": 2 of
                "Yes", "会" | "No", "不会";
        "HANDS_ON": "The indirect ping reaches B", "间接探测联系上了 B" =>
            "One of the members that received the ping-req pings B, receives an ack and relays it \
             to A.",
            "收到 ping-req 的一个成员向 B 发送 ping，收到 ack 后再转发给 A。";
        "A IS_REACHED": "The probe succeeds", "探测成功" =>
            "An ack relayed by another member is as valid as a direct ack, so B is never \
             suspected.",
            "转发来的 ack 与直接收到的 ack 同样有效，所以 A 不会怀疑 B。";
    } takeaway "Indirect probes distinguish a failed link from a failed member.",
        "间接探测能区分链路故障和成员故障。";
    "false-suspicion" = "Refuting a false suspicion", "误判与反驳":
        "A suspected member can prove that it is alive. B is briefly isolated, and then refutes \
         the suspicion by incrementing its incarnation number.",
        "被怀疑的成员可以证明自己仍然存活。B 短暂失联，随后递增自己的 incarnation \
         编号，以消除怀疑。" {
        "C SUSPECTS": "C suspects B", "C 怀疑 B" =>
            "Both the direct and the indirect probes fail, so C suspects B. Because B is isolated, \
             its own probes fail too, and it suspects F. Since no member replies, B concludes that \
             the problem may be local and probes less often.",
            "直接探测和间接探测都失败，C 开始怀疑 B。B 已被隔离，它发起的探测也会失败，因此 B 怀疑 \
             F。由于收不到任何回复，B 判断可能是自身出了问题，于是降低探测频率。";
        "heal": "The partition heals", "分区恢复" =>
            "B can receive messages again and will soon learn that it is suspected.",
            "B 恢复了通信，很快就会得知自己被怀疑。";
        "B CONTRADICTS": "B refutes the suspicion", "B 声明自己仍然存活" =>
            "B increments its incarnation number, a counter that only B can change. An Alive \
             update with incarnation 1 overrides a Suspect update with incarnation 0, regardless \
             of which arrives first.",
            "B 递增自己的 incarnation，这个计数器只能由 B 自己修改。无论哪条消息先到，incarnation \
             为 1 的 Alive 都会覆盖 incarnation 为 0 的 Suspect。"
            asks "B is suspected. Who can clear the suspicion?", "谁能消除对 B 的怀疑？": 1 of
                "Only B", "只有 B 自己"
                | "The member that suspected B", "提出怀疑的成员"
                | "A majority", "多数成员";
        "TRUSTS_AGAIN": "The refutation spreads", "反驳消息开始传播" =>
            "The refutation is piggybacked on probes like any other update. B's suspicion of F \
             also spreads, so F must refute it in the same way.",
            "反驳消息与其他变更一样，由探测消息捎带传播。B 对 F 的怀疑也会传开，所以 F \
             同样需要反驳。";
        "6 member": "All suspicions are cleared", "所有怀疑都已解除" =>
            "Every member lists B as alive with incarnation 1. A delayed Suspect update with \
             incarnation 0 would be ignored.",
            "所有成员都已把 B 标记为存活，incarnation 为 1。此后即使收到 incarnation 为 0 的 \
             Suspect，也会直接忽略。";
    } takeaway
        "Only the suspected member can clear a suspicion. It does so by incrementing its \
         incarnation number.",
        "要解除怀疑，只能由被怀疑的成员自己递增 incarnation。";
    "dead-stays-dead" = "Rejoining with a new identity", "以新身份重新加入":
        "B pauses for so long that it is declared dead. In the SWIM paper, that decision cannot be \
         reversed, even by a higher incarnation number, so B must rejoin with a new identity.",
        "B 因暂停时间过长而被判定死亡。按照 SWIM 论文，incarnation 再大也不能撤销死亡判定，B \
         只能以新身份重新加入。" {
        "pause B": "B pauses", "B 暂停" =>
            "B's process is suspended, as it might be during a VM migration. B cannot detect the \
             pause until it resumes.",
            "B 的进程被挂起，虚拟机迁移时就可能出现这种情况。在恢复运行之前，B 察觉不到这次暂停。";
        "DECLARES_DEAD": "B is declared dead", "B 被判定死亡" =>
            "B does not refute the suspicion in time, so a member marks it as dead.",
            "B 被怀疑已失效，又没能及时反驳，于是某个成员把它标记为死亡。";
        "resume B": "B resumes", "B 恢复运行" =>
            "All other members now list B as dead. B starts processing the messages that arrived \
             during the pause.",
            "其他成员都已把 B 标记为死亡。B 开始处理暂停期间积压的消息。";
        "B TAKES_NEW_IDENTITY": "B adopts a new identity", "B 换用新身份" =>
            "B learns that it was declared dead and cannot refute the decision. It must rejoin \
             with a new identity. In HashiCorp's memberlist library, B would only need to \
             increment its incarnation number.",
            "B 得知自己被判定死亡，而且无法反驳，只能换用新身份。如果是在 HashiCorp 的 memberlist \
             库中，B 只需递增 incarnation 即可。"
            asks "B is about to learn that it was declared dead. What will it do?",
                "B 即将得知自己已被判定死亡。它会怎么做？": 3 of
                "Refute the decision", "反驳"
                | "Shut down", "停止运行"
                | "Join as a new member", "作为新成员加入";
        "TAKES_BACK": "B rejoins", "B 重新加入" =>
            "This member is the first to add B to its membership list under the new identity. From \
             now on, updates about B's old identity are ignored.",
            "图中标出的成员最先把 B 的新身份加入成员列表。此后，涉及旧身份的变更消息一律忽略。";
    } takeaway
        "If the dead state is irreversible, a member that was evicted by mistake must rejoin with \
         a new identity.",
        "如果死亡判定不可撤销，被误判的成员就只能以新身份重新加入。";
    "back-from-the-dead" = "Rejoining after being declared dead", "被判定死亡后如何恢复":
        "In HashiCorp's memberlist library, a member that was declared dead can return. B pauses \
         and is declared dead, but a higher incarnation number overrides that decision.",
        "在 HashiCorp 的 memberlist 库中，被判定死亡的成员还可以恢复。B 暂停后被判定死亡，\
         但它可以用更大的 incarnation 推翻这个判定。" {
        "DECLARES_DEAD": "B is declared dead", "B 被判定死亡" =>
            "B is paused and cannot refute the suspicion in time, so a member marks it as dead.",
            "B 处于暂停状态，无法及时反驳，于是某个成员把它标记为死亡。";
        "B CONTRADICTS": "B refutes the Suspect and Dead updates", "B 反驳 Suspect 和 Dead 消息" =>
            "B resumes and learns that it was suspected and declared dead. B announces a higher \
             incarnation number, which overrides both updates. It does not need a new identity.",
            "B 恢复运行，得知自己先被怀疑、又被判定死亡。它递增 incarnation 来覆盖这两条状态变更，\
             无需更换身份。"
            asks "What must B change to be considered alive again?",
                "B 要改变什么，才能重新被视为存活？": 2 of
                "Nothing", "什么都不用改"
                | "Its incarnation number", "incarnation"
                | "Its identity", "身份";
        "TAKES_BACK": "B is alive again", "B 恢复为存活状态" =>
            "This kind of recovery is simple, but it carries a risk. If B's work was reassigned in \
             the meantime, two members may now be doing the same work.",
            "这种恢复方式很简单，但有风险：如果 B 的任务已经转交给其他成员，\
            现在就可能有两个成员在执行同一项任务。";
    } takeaway
        "If the dead state is reversible, applications must expect evicted members to return.",
        "如果死亡判定可以推翻，应用就必须能处理已剔除的成员重新出现的情况。";
    "join-and-leave" = "Joining and leaving", "加入与退出":
        "Membership changes spread without a coordinator. F starts late and joins through a seed \
         node. Later, C leaves gracefully and is never suspected.",
        "传播成员变更不需要协调者。F 启动较晚，通过种子节点加入。之后 C 主动退出，\
         其他成员不会怀疑它。" {
        "F JOINS": "F contacts a seed node", "F 联系种子节点" =>
            "A seed node is a member whose address is configured in advance. F requests the \
             membership list by sending a push-pull message to a seed node.",
            "种子节点是地址已预先写入配置的成员。F 向种子节点发送 push-pull 消息，获取成员列表。";
        "F TAKES_IN": "F receives the membership list", "F 收到成员列表" =>
            "F starts probing the other members. The seed node has added F to its list, and the \
             others learn about F from piggybacked updates and push-pull exchanges.",
            "F 开始探测其他成员。种子节点已把 F 加入列表，其余成员则通过捎带的状态变更和 push-pull \
             同步得知 F 已加入。";
        "C LEAVES": "C leaves", "C 退出" =>
            "C announces its departure to a few members and then stops responding.",
            "C 向少数几个成员宣布退出，然后不再响应。";
        "HEARS_OF_LEAVE": "A member records that C has left", "有成员把 C 标记为已退出" =>
            "News of C's departure is piggybacked on pings and acks. Even if all of those messages \
             were lost, the other members would eventually remove C because it no longer answers \
             their probes.",
            "C 退出的消息由 ping 和 ack 捎带传播。即使这些消息全部丢失，\
            其他成员最终也会因为探测不到 C 而将其移除。"
            asks "C does not notify B and F. How will they find out?",
                "C 没有通知 B 和 F。它们如何得知 C 已退出？": 2 of
                "Their probes of C will fail", "探测 C 时收不到响应"
                | "From updates piggybacked on probes", "通过探测消息捎带的变更"
                | "By querying a seed node", "询问种子节点";
    } takeaway
        "SWIM disseminates joins and departures in the same way as failures: by piggybacking \
         updates on probes.",
        "SWIM 用同一种机制传播成员的加入、退出和故障：把状态变更捎带在探测消息中。";
    "memberlist" = "memberlist's LAN defaults", "memberlist 的局域网默认配置" at 1/1:
        "This run measures how long memberlist, the library behind Consul, takes to detect a \
         crash. DefaultLANConfig sets ProbeInterval to 1 s, ProbeTimeout to 500 ms and \
         SuspicionMult to 4.",
        "本例测量 Consul 底层的 memberlist 库需要多久才能发现宕机。DefaultLANConfig 中，\
         ProbeInterval 为 1 秒，ProbeTimeout 为 500 毫秒，SuspicionMult 为 4。" {
        "crash D": "D crashes", "D 宕机" =>
            "Each of the other five members probes one peer per second.",
            "其余五个成员每秒各发起一次探测。";
        "SUSPECTS": "D is suspected after 1.5 seconds", "1.5 秒后 D 被标记为可疑" =>
            "A probe of D fails. The members that were asked to ping D also time out and reply \
             with negative acknowledgments (nacks), which arrive just after the period ends. The \
             probing member assumes a local problem, so it will wait longer for its next \
             unanswered probe. Answered probes still run once per second.",
            "对 D 的探测失败。代为探测的成员在 ping 超时后回复 nack（否定确认），但 nack 到达时，\
             本周期刚刚结束。发起探测的成员没有按时收到 nack，便判断可能是自身出了问题，\
             于是延长无响应探测的等待时间。只要能收到响应，探测仍然每秒一次。"
            asks "How long after the crash will D be declared dead?",
                "D 宕机后多久会被判定死亡？": 2 of
                "After 1.5 s", "1.5 秒" | "After 5.5 s", "5.5 秒" | "After 30 s", "30 秒";
        "DECLARES_DEAD": "D is declared dead after 5.5 seconds", "5.5 秒后 D 被判定死亡" =>
            "Other members confirmed the suspicion, so the suspicion timeout dropped to its \
             minimum of 4 seconds (SuspicionMult × ProbeInterval). Without confirmations, it would \
             have been 24 seconds.",
            "其他成员也确认 D 可疑，\
            所以怀疑超时时间降到了下限 4 秒（SuspicionMult × ProbeInterval）。如果没有成员确认，\
            则要等 24 秒。";
        "5 member": "The update reaches every member", "所有成员都收到状态变更" =>
            "In addition to piggybacking updates on probes, memberlist sends dedicated gossip \
             messages every 200 ms (GossipInterval).",
            "除了用探测消息捎带变更，memberlist 还会每隔 200 毫秒（GossipInterval）单独发送 Gossip \
             消息。";
    } takeaway "With LAN defaults, the suspicion timeout accounts for most of the detection time.",
        "在局域网默认配置下，故障检测的大部分时间都用于等待怀疑超时。";
    "memberlist-wan" = "memberlist's WAN defaults", "memberlist 的广域网默认配置" at 5/1:
        "On a WAN, detection takes tens of seconds. DefaultWANConfig sets ProbeInterval to 5 s, \
         ProbeTimeout to 3 s and SuspicionMult to 6.",
        "在广域网配置下，发现宕机需要几十秒。DefaultWANConfig 中，ProbeInterval 为 5 秒，\
         ProbeTimeout 为 3 秒，SuspicionMult 为 6。" {
        "crash D": "D crashes", "D 宕机" =>
            "Each of the other members probes one peer every 5 seconds.",
            "其余成员每 5 秒各发起一次探测。";
        "SUSPECTS": "D is suspected after 15 seconds", "15 秒后 D 被标记为可疑" =>
            "Almost 10 seconds pass before F probes D, and the failed probe takes another 5 \
             seconds. The indirect probes also fail, but their negative acknowledgments (nacks) \
             arrive late. F assumes a local problem, so it will wait longer for its next \
             unanswered probe.",
            "D 宕机将近 10 秒后，F 才开始探测它，这次失败的探测又用了 5 秒。\
             代为探测的成员用 nack（否定确认）报告失败，但 F 没有按时收到，\
             便判断可能是自身出了问题，于是延长无响应探测的等待时间。";
        "DECLARES_DEAD": "D is declared dead after 45 seconds", "45 秒后 D 被判定死亡" =>
            "The suspicion timeout starts at 180 seconds and shrinks each time another member \
             fails to reach D and confirms the suspicion. F has received four confirmations, which \
             reduce the timeout to its minimum of 30 seconds.",
            "怀疑超时时间最初为 180 秒。其他成员探测 D 失败后，也会确认 D 可疑；每多一次确认，\
            超时时间就缩短一些。F 收到了四次确认，因此降到了 30 秒的下限。"
            asks "What shortens D's suspicion timeout?",
                "哪种情况会缩短 D 的怀疑超时时间？": 1 of
                "Confirmations from other members", "其他成员也确认 D 可疑"
                | "More pings from the same member", "同一成员多探测几次"
                | "Nothing", "无法缩短";
    } takeaway "The WAN defaults trade detection speed for fewer false positives.",
        "广域网默认配置牺牲检测速度，换取更少的误判。";
    "memberlist-local" = "memberlist's loopback defaults",
        "memberlist 的本机默认配置" at 1/1:
        "A cluster on a single machine can use shorter timeouts. DefaultLocalConfig sets \
         ProbeTimeout to 200 ms, IndirectChecks to 1 and SuspicionMult to 3.",
        "单机环境可以用更短的超时。DefaultLocalConfig 中，ProbeTimeout 为 200 毫秒，IndirectChecks \
         为 1，SuspicionMult 为 3。" {
        "crash D": "D crashes", "D 宕机" =>
            "ProbeInterval is 1 second, the same as on a LAN.",
            "ProbeInterval 为 1 秒，与局域网的设置相同。";
        "DECLARES_DEAD": "D is declared dead after 4 seconds", "4 秒后 D 被判定死亡" =>
            "The failed probe takes a full ProbeInterval (1 second), and the suspicion then lasts \
             3 seconds (SuspicionMult × ProbeInterval). That is the minimum suspicion timeout, \
             which applies as soon as one other member confirms the suspicion.",
            "这次失败的探测用满了一个 ProbeInterval（1 秒），\
            随后 D 的可疑状态持续 3 秒（SuspicionMult × ProbeInterval）。这是怀疑超时时间的下限，\
            只要另有一个成员确认 D 可疑，就会降到这个值。"
            asks "Is D declared dead immediately after one failed probe?",
                "一次探测失败后，D 会立即被判定死亡吗？": 2 of
                "Yes", "会" | "No, it takes a few more seconds", "不会，还要几秒";
    } takeaway "Even with short timeouts, a member gets several periods to refute a suspicion.",
        "即使超时很短，成员也有几个周期的时间来声明自己仍然存活。";
}
