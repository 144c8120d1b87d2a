//! The correct rules for bugs in the bully algorithm, atomic commit, Totem and quorum replication.

correct_rules! {
    "bully" {
        "b1" = "The timeout must cover a full round trip, including processing time.",
            "超时时间必须覆盖一次完整的往返及处理时间。";
        "b2" =
            "A node accepts a Coordinator message only from the sender of the latest Halt message.",
            "只有 Coordinator 消息与最近一条 Halt 来自同一节点时，接收方才接受它。";
        "b3" = "A node starts an election whenever it starts or recovers.",
            "节点每次启动或恢复时都发起选举。";
        "b4" =
            "The coordinator polls the other nodes periodically, and starts an election if any \
             node does not recognize it as coordinator.",
            "协调者定期检查其他节点，发现有节点不跟随自己就发起选举。";
        "b5" = "A node starts a new election if no coordinator is announced in time.",
            "超时仍未收到协调者的通告，节点就重新发起选举。";
        "b6" = "A candidate withdraws when a node with a higher ID responds.",
            "ID 更大的节点应答后，候选者退出选举。";
        "b7" =
            "A candidate contacts all nodes with higher IDs and takes over only if none responds.",
            "候选者询问所有 ID 更大的节点，只有它们都没有应答时才接任协调者。";
    }
    "two-phase-commit", "three-phase-commit", "paxos-commit" {
        "c1" = "A transaction commits only if every participant has voted yes.",
            "所有参与者都投赞成票，事务才能提交。";
        "c2" =
            "A prepared participant never decides unilaterally. It waits until it learns the \
             decision.",
            "处于 prepared 状态的参与者不能自行决定，必须等待事务的最终结果。";
        "c3" = "The coordinator persists the commit record before it sends the decision.",
            "协调者先持久化提交记录，再发送决定。";
        "c4" = "A participant persists its prepared record before it votes yes.",
            "参与者先持久化 prepared 记录，再投赞成票。";
        "c5" = "The termination protocol needs a quorum to reach a decision.",
            "终止协议必须有过半节点参与，才能作出决定。";
        "c6" = "A participant that restarts in the prepared state requests the decision.",
            "重启后仍处于 prepared 状态的参与者要主动询问结果。";
        "c7" = "The coordinator counts a vote only toward the transaction it was cast for.",
            "协调者计票时，每一票只计入对应的事务。";
        "c8" =
            "A participant keeps its commit record while others may ask for the outcome.",
            "只要其他节点还可能询问结果，参与者就必须保留提交记录。";
        "c9" = "For each participant, a new leader must propose the vote that was accepted in the \
             highest ballot.",
            "对每个参与者的投票，新 Leader 必须沿用提案编号最大的已接受值。";
        "c10" = "A participant that has already aborted a transaction votes No on a late Prepare.",
            "参与者中止事务后，对迟到的 Prepare 一律投反对票。";
    }
    "totem" {
        "t1" =
            "A message is safe once the token's aru (all received up to) covers the message on two \
             successive rotations.",
            "令牌的 aru（已连续收到的最大序号）连续两轮都不小于某条消息的序号，该消息才满足 Safe \
             交付条件。";
        "t2" = "A processor that lowered the token's aru must raise it again as the missing \
                messages arrive.",
            "节点调低令牌的 aru 后，要随着消息补齐再调高 aru。";
        "t3" = "A processor recognizes a retransmitted token by its sequence number and discards \
             it.",
            "节点根据令牌序号识别并丢弃重传的令牌。";
        "t4" = "A processor increases its stored ring number when it restarts.",
            "节点重启时增大已保存的环编号。";
        "t5" = "A ring's representative creates only one token for that ring.",
            "每个环的代表节点只为该环创建一个令牌。";
        "t6" = "During recovery, members of the same old ring exchange that ring's messages.",
            "恢复阶段，来自同一旧环的成员互相补齐旧环的消息。";
        "t7" =
            "If a message cannot be delivered with the old ring's guarantees, it is delivered in a \
             transitional configuration.",
            "消息若不满足旧环的交付条件，就改在过渡配置中交付。";
        "t8" =
            "After a gap in the sequence numbers, a processor delivers only messages from members \
             of the transitional configuration.",
            "序号出现空缺之后，节点只交付过渡配置成员发出的消息。";
        "t9" = "A processor keeps the messages that it acknowledged during recovery, even if the \
             new ring fails.",
            "即使新环未能建立，节点也保留恢复阶段已确认的消息。";
        "t10" =
            "The old ring is the last ring that the processor installed, not one that it merely \
             agreed to join.",
            "旧环指节点最近安装的环；仅同意加入但尚未安装的环不算。";
        "t11" = "An operational processor ignores a Join message that lists it as failed.",
            "环正常运行时，若收到的 Join 消息把本节点列为失效，则忽略该消息。";
        "t12" = "Retransmitting the token does not reset the token loss timeout.",
            "重传令牌时，不重置令牌丢失定时器。";
        "t13" =
            "On each token visit, a processor sends only as many messages as flow control allows.",
            "每次持有令牌时，节点发送的消息数不得超过流量控制的上限。";
        "t14" =
            "After a gap in the sequence numbers, a processor still delivers messages from members \
             of the transitional configuration.",
            "序号出现空缺之后，节点仍要交付过渡配置成员发出的消息。";
        "t15" = "A processor sends new messages only after it has installed the ring.",
            "节点安装新环之后才发送新消息。";
        "t16" =
            "A processor delivers messages in sequence number order and waits for any missing \
             message.",
            "节点按序号顺序交付消息，遇到缺失的消息就等待。";
        "t17" = "A processor delivers each message at most once.",
            "每条消息最多交付一次。";
        "t18" =
            "A processor accepts a commit token only if the token lists the membership that the \
             processor agreed to.",
            "只有提交令牌中的成员列表与自己认可的一致，节点才接受该令牌。";
    }
    "nwr" {
        "q1" = "With a strict quorum, only the key's own N replicas count toward W.",
            "严格 Quorum 下，只有该键的 N 个副本节点才计入 W。";
        "q2" = "With blocking read repair, the coordinator responds only after the repair is \
             acknowledged.",
            "使用阻塞式读修复时，协调者要等修复得到确认后才响应。";
        "q3" = "Nodes compare version vectors and keep concurrent versions as siblings.",
            "节点比较版本向量，并把并发的版本都保留下来。";
        "q4" = "A write waits for W replicas, and write quorums overlap only if W > N/2.",
            "写入要等待 W 个副本确认；只有 W > N/2，任意两个写 Quorum 才必然相交。";
        "q5" = "Anti-entropy periodically compares replicas and repairs any inconsistencies.",
            "节点通过反熵定期比对各副本并修复差异。";
        "q6" = "A tombstone is purged only after every replica has received it.",
            "墓碑要等所有副本都收到之后才能清除。";
        "q7" =
            "Read repair copies all keys that were written in the same batch as the repaired key.",
            "读修复要一并复制与该键同批写入的所有键。";
        "q8" = "A node discards versions that have been superseded.",
            "新版本取代旧版本后，节点就丢弃旧版本。";
        "q9" = "A node persists a write before it acknowledges it.",
            "节点先将写入落盘，再确认。";
        "q10" = "A node resumes hinted handoff after a restart.",
            "节点重启后继续执行 Hinted Handoff。";
        "q11" = "A coordinator sends each request to all N replicas and waits for the first W or R \
             responses.",
            "协调者把请求发给全部 N 个副本，并等待最先返回的 W 或 R 个响应。";
    }
}
