//! The rule that each gossip or failure detector bug violates.

correct_rules! {
    "direct-mail" {
        "g24" = "A node records every message that it drops from a full queue.",
            "节点必须记录每一条因队列已满而丢弃的消息。";
        "g25" = "An acknowledgment applies only to the message that it identifies.",
            "每条确认只对相应的那条消息有效。";
        "g26" = "A node persists an update before it acknowledges it.",
            "节点先持久化更新，再确认。";
        "g27" = "The update with the later timestamp wins, regardless of arrival order.",
            "无论消息到达的顺序如何，时间戳较晚的更新胜出。";
        "g28" = "A node retransmits unacknowledged messages.",
            "节点重传未得到确认的消息。";
    }
    "rumor" {
        "g5" =
            "A node that stops spreading a rumor must not assume that every node has received it.",
            "节点停止传播谣言时，不能假定所有节点都已收到。";
        "g6" =
            "A node stops spreading a rumor after k contacts with peers that already have it.",
            "节点累计 k 次发现对端已收到该谣言，就停止传播。";
        "g21" = "A node stores every update that it receives.",
            "节点保存收到的每条更新。";
        "g22" = "Traffic is measured as the number of updates sent.",
            "流量按发出的更新条数统计。";
        "g23" = "An update keeps the ID assigned by its originating node.",
            "更新始终保留源节点赋予的标识。";
    }
    "anti-entropy" {
        "g1" = "A deletion leaves a death certificate (tombstone), which spreads like an update.",
            "删除数据时要留下死亡证明（墓碑），并像普通更新一样传播出去。";
        "g2" = "A few nodes keep dormant death certificates and reactivate them if the deleted \
                data reappears.",
            "少数节点保留休眠的死亡证明，在已删除的数据再次出现时将其重新激活。";
        "g3" =
            "A reactivated death certificate keeps its original timestamp. Only its activation \
             time changes.",
            "重新激活的死亡证明保留原时间戳，只更新激活时间。";
        "g4" = "A write must have a later timestamp than the value it replaces.",
            "新写入的时间戳必须晚于旧值的时间戳。";
        "g5" =
            "Anti-entropy delivers the updates that rumor mongering or direct mail missed.",
            "后台运行反熵，修复谣言传播或直接邮寄遗漏的更新。";
        "g6" =
            "A node stops spreading an update after enough contacts with peers that already have \
             it.",
            "节点多次发现对端已有该更新，就停止传播。";
        "g7" =
            "An update must stay in the recent update list long enough to reach all nodes.",
            "更新必须在近期更新列表中保留足够久，以便传遍所有节点。";
        "g8" = "The checksum covers keys and timestamps as well as values.",
            "校验和同时覆盖键、时间戳和值。";
    }
    "scuttlebutt" {
        "g9" = "A delta lists each participant's entries in version order, oldest first.",
            "增量中每个参与者的条目按版本从旧到新排列。";
        "g10" = "A node increases its generation number each time it restarts.",
            "节点每次重启都使用更大的 generation。";
        "g41" =
            "A node records the highest version of its purged tombstones. Peers that are behind \
             that version must rebuild their replicas.",
            "节点清理墓碑时要记下其中的最高版本，对端若落后于该版本，就必须重建副本。";
        "g42" =
            "A node applies a delta only if its replica has reached the delta's starting version.",
            "只有本地版本已达到增量的起始版本，节点才应用该增量。";
        "g43" = "A node replaces its replica only with a newer state.",
            "只有收到的状态比本地副本新，节点才替换本地副本。";
        "g44" = "A participant's state and generation are changed only by that participant.",
            "只有参与者自己才能修改其状态或 generation。";
        "g45" =
            "A node applies each write-quota transfer only once, even if the message is \
             duplicated.",
            "即使消息重复，同一次写入配额转让也只生效一次。";
        "g46" = "A node occasionally gossips with nodes that it considers down.",
            "节点偶尔也与它认为已宕机的节点交换信息。";
    }
    "detectors" {
        "g10" = "A node increases its generation number each time it restarts.",
            "节点每次重启都使用更大的 generation。";
        "g15" =
            "A failed member stays in the membership list until a longer cleanup timeout expires.",
            "失效的成员要留在成员列表中，等更长的清理超时到期后才删除。";
        "g16" = "A node keeps the highest heartbeat counter that it has seen for each member.",
            "对每个成员，节点只保留已知的最大心跳计数。";
        "g17" = "The accrual detector excludes outages from its history of heartbeat intervals.",
            "累积检测器统计心跳间隔时，不计入故障时段。";
        "g19" = "Each observer picks its timeout at random.",
            "每个观察者随机选择自己的超时时间。";
        "g20" =
            "A node that detects that it was paused resets its timers instead of suspecting the \
             other nodes.",
            "节点发现自己停顿过，应重新计时，而不是怀疑其他节点。";
        "g34" = "The quorum detector requires reports from several distinct observers.",
            "Quorum 检测器必须收到多个不同观察者的报告。";
        "g35" =
            "The quorum detector does not declare a member failed while any observer still reports \
             it as alive.",
            "只要还有观察者报告某成员存活，Quorum 检测器就不判定其失效。";
        "g36" = "Only a higher heartbeat counter resets a member's timeout.",
            "只有心跳计数增大时，才重置该成员的超时定时器。";
        "g37" = "A node occasionally gossips with members that it considers failed.",
            "节点偶尔也向它认为已失效的成员发送消息。";
        "g38" = "A member's heartbeat counter is incremented only by that member.",
            "只有成员自己才能增加其心跳计数。";
    }
    "swim" {
        "g11" = "An Alive message overrides every suspicion with a lower incarnation number.",
            "Alive 消息会覆盖所有 incarnation 更小的 Suspect 消息。";
        "g12" = "An Alive message clears a suspicion only if its incarnation number is higher.",
            "只有 incarnation 更大的 Alive 消息才能消除怀疑。";
        "g13" = "A suspected member refutes the suspicion with a higher incarnation number.",
            "被怀疑的成员用更大的 incarnation 进行反驳。";
        "g14" = "A member asks k others to probe the target (ping-req) before it suspects the \
             target.",
            "成员先请另外 k 个成员间接探测（ping-req），仍无响应才怀疑目标。";
        "g18" = "Each member piggybacks a membership update on λ log n messages.",
            "每条成员状态更新都由各成员捎带发送 λ log n 次。";
        "g20" =
            "A member that detects that it was paused resets its timers instead of suspecting the \
             other members.",
            "成员发现自己停顿过，应重新计时，而不是怀疑其他成员。";
        "g31" = "A member's incarnation number is incremented only by that member.",
            "只有成员自己才能增加其 incarnation。";
        "g32" = "A duplicate Suspect message never extends the suspicion timeout.",
            "重复收到同一条 Suspect 消息不会延长怀疑超时。";
        "g33" = "A full state exchange includes the dead members.",
            "全量状态同步也包含已死亡的成员。";
        "g47" = "A member probes the others round-robin, in a shuffled order.",
            "成员按随机打乱的顺序依次探测其他成员。";
        "g48" = "A member sends ping-req to only k other members, regardless of the group size.",
            "无论集群多大，成员只向 k 个成员发送 ping-req。";
    }
}
