//! The rules that a node cites, with their sources.

quorate_proto::rules! {
    STARTS(node, zxid) from "Medeiros §3, Persistent state" =
        "{node} starts and reads its disk: its last transaction is {zxid}",
        "{node} 启动并读取磁盘：最后的事务是 {zxid}";
    LOOKS(node, round, epoch) from "FastLeaderElection.java, lookForLeader" =
        "{node} looks for a leader in round {round} and votes for itself, with epoch {epoch}",
        "{node} 在第 {round} 轮寻找领导者，先投自己，纪元为 {epoch}";
    OBSERVER_LOOKS(node, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} looks for a leader in round {round}; as an observer it has no vote",
        "{node} 在第 {round} 轮寻找领导者；它是观察者，没有投票权";
    IGNORES_OLD_ROUND(node, from, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} does not count the vote of {from}, which is of the old round {round}, and sends \
         its own",
        "{node} 不计 {from} 的选票，因为它属于旧的第 {round} 轮，并回以自己的选票";
    JOINS_ROUND(node, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} hears of round {round}, joins it, and forgets the votes of the earlier one",
        "{node} 得知已到第 {round} 轮，于是加入该轮，并清空旧轮的选票";
    TAKES_FIRST_VOTE(node, leader) from "FastLeaderElection.java, lookForLeader" =
        "{node} hears of its first candidate, {leader}",
        "{node} 得知第一位候选人 {leader}";
    CHANGES_VOTE_BY_EPOCH(node, leader, new, own)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} now votes for {leader}, whose epoch {new} is later than {own}",
        "{node} 改投 {leader}：其纪元 {new} 晚于 {own}";
    CHANGES_VOTE_BY_ZXID(node, leader, new, own)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} now votes for {leader}: the epochs are equal, and its last transaction {new} comes \
         after {own}",
        "{node} 改投 {leader}：纪元相同，而它最后的事务 {new} 在 {own} 之后";
    CHANGES_VOTE_BY_SERVER(node, leader, before)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} now votes for {leader}: the histories are equal, and {leader} is the greater name \
         than {before}",
        "{node} 改投 {leader}：历史相同，而 {leader} 的编号大于 {before}";
    WAITS(node, leader, span) from "FastLeaderElection.java, finalizeWait" =
        "{node} sees a quorum for {leader} and waits {span} for a greater vote",
        "{node} 看到多数派支持 {leader}，再等 {span} 看有无更大的选票";
    JOINS_LEADER(node, leader) from "FastLeaderElection.java, checkLeader" =
        "{node} hears that a quorum follows {leader} already, and joins",
        "{node} 得知多数派已在跟随 {leader}，于是加入";
    PREPARES_TO_LEAD(node) from "Zab, Phase 1" =
        "{node} is elected, and waits for a quorum of learners to call",
        "{node} 当选，等待多数派的学习者来联系";
    FOLLOWS(node, leader) from "Zab, Phase 1" =
        "{node} calls {leader} and says which epoch it has accepted last",
        "{node} 联系 {leader}，告知自己最近接受的纪元";
    HANGS_UP(node, from, leader) from "Learner.java, connectToLeader" =
        "{node} hangs up on {from}: it follows {leader} and does not lead",
        "{node} 断开 {from}：它自己跟随 {leader}，并不领导";
    PROPOSES_EPOCH(node, epoch) from "Zab, Phase 1" =
        "{node} proposes epoch {epoch}, later than all that a quorum has accepted",
        "{node} 提出纪元 {epoch}，晚于多数派接受过的所有纪元";
    ACCEPTS_EPOCH(node, epoch, leader) from "Zab, Phase 1" =
        "{node} accepts epoch {epoch} of {leader}, and no earlier one from now on",
        "{node} 接受 {leader} 的纪元 {epoch}，此后不再接受更早的纪元";
    REFUSES_OLD_EPOCH(node, epoch, accepted) from "Zab, Phase 1" =
        "{node} refuses epoch {epoch}: it has accepted {accepted}",
        "{node} 拒绝纪元 {epoch}：它已接受 {accepted}";
    REFUSES_WHO_IS_AHEAD(node, from) from "Leader.java, waitForEpochAck" =
        "{node} does without {from}, whose history is better than its own: of a later epoch, or \
         further in the same one",
        "{node} 不接纳 {from}：对方的历史优于自己的，纪元更晚，或在同一纪元中走得更远";
    ADOPTS_HISTORY(node, zxid) from "Zab, Phase 1" =
        "{node} takes over the best history of its quorum, up to {zxid}",
        "{node} 采用多数派中最新的历史，直到 {zxid}";
    SENDS_EMPTY_DIFF(node, learner) from "LearnerHandler.java, syncFollower" =
        "{node} finds that {learner} lacks nothing: an empty DIFF",
        "{node} 发现 {learner} 什么都不缺：发送空的 DIFF";
    SENDS_DIFF(node, learner, count) from "LearnerHandler.java, syncFollower" =
        "{node} sends {learner} a DIFF with all that it lacks, transactions: {count}",
        "{node} 向 {learner} 发送 DIFF：补上它缺少的 {count} 个事务";
    SENDS_TRUNC(node, learner, zxid) from "LearnerHandler.java, syncFollower" marks Setback =
        "{node} sends {learner} a TRUNC: what it has after {zxid} was never committed",
        "{node} 向 {learner} 发送 TRUNC：它在 {zxid} 之后的内容从未提交";
    SENDS_SNAP(node, learner, zxid, count) from "LearnerHandler.java, syncFollower" =
        "{node} sends {learner} a SNAP: the state up to {zxid}, and what came after it, \
         transactions: {count}",
        "{node} 向 {learner} 发送 SNAP：截至 {zxid} 的状态，以及其后的 {count} 个事务";
    HAS_HISTORY(node, epoch) from "Zab, Phase 2" =
        "{node} has the history of epoch {epoch} on its disk and acknowledges it",
        "{node} 已将纪元 {epoch} 的历史落盘，并予以确认";
    LEADS(node, epoch) from "Zab, Phase 2" marks Election =
        "{node} leads epoch {epoch}: a quorum has its history, so all of it is committed",
        "{node} 领导纪元 {epoch}：多数派已有它的历史，其中内容全部提交";
    SERVES(node, epoch) from "Zab, Phase 2" =
        "{node} takes part in epoch {epoch} and serves clients",
        "{node} 加入纪元 {epoch}，开始服务客户端";
    REFUSES_CLIENT(node) from "ZooKeeper Internals, Leader activation" =
        "{node} does not take part in an epoch yet and serves no clients",
        "{node} 尚未加入任何纪元，不服务客户端";
    IS_BEHIND_CLIENT(node, client) from "ZooKeeperServer.java, processConnectRequest" =
        "{node} refuses {client}, which has seen more than it has",
        "{node} 拒绝 {client}：客户端见过的内容比它新";
    ANSWERS_AGAIN(node, operation) from "Thesis of Ongaro §6.3" =
        "{node} has done {operation} before and repeats its answer",
        "{node} 早已执行过 {operation}，只把当时的结果再答复一次";
    FORWARDS(node, operation, leader) from "ZooKeeper Internals, Active messaging" =
        "{node} passes {operation} on to {leader}",
        "{node} 把 {operation} 转给 {leader}";
    WORKS_OUT_CHANGE(node, operation, change) from "PrepRequestProcessor.java" =
        "{node} works out what {operation} changes, after all that it has proposed so far: \
         {change}",
        "{node} 在自己已提出的全部内容之上算出 {operation} 造成的改变：{change}";
    PROPOSES(node, operation, zxid) from "Zab, Phase 3" =
        "{node} numbers {operation} as {zxid} and proposes it",
        "{node} 把 {operation} 编号为 {zxid} 并发出提案";
    COMMITS(node, zxid) from "Zab, Phase 3" marks Commit =
        "{node} commits {zxid}: a quorum has it on disk, and all before it is committed",
        "{node} 提交 {zxid}：多数派已落盘，且之前的事务均已提交";
    COUNTER_IS_FULL(node, zxid) from "ZOOKEEPER-1277" =
        "{node} cannot count beyond {zxid} and steps down, so that a new epoch begins",
        "{node} 的计数器到 {zxid} 已满，于是退位，以便开始新纪元";
    READS(node, operation) from "ZooKeeper Internals, Consistency guarantees" =
        "{node} answers {operation} from its own state, which may be old",
        "{node} 用自己的状态答复 {operation}，内容可能已过期";
    READS_AFTER_SYNC(node, operation) from "ZooKeeper Internals, Consistency guarantees" =
        "{node} answers {operation}: it has all that was committed when the client asked",
        "{node} 答复 {operation}：它已有客户端提问时提交的全部内容";
    DROPS_LEARNER(node, learner) from "Leader.java, lead" =
        "{node} has waited too long for an answer of {learner} and hangs up",
        "{node} 等待 {learner} 的答复太久，断开连接";
    LOSES_QUORUM(node, epoch) from "Leader.java, lead" =
        "{node} no longer has a quorum of learners and gives up epoch {epoch}",
        "{node} 失去多数派的学习者，放弃纪元 {epoch}";
    LOSES_LEADER(node, leader) from "ZooKeeper Internals, Leader activation" =
        "{node} has lost {leader} and looks for a leader again",
        "{node} 失去 {leader}，重新寻找领导者";
    FINDS_NO_QUORUM(node) from "Leader.java, initLimit" =
        "{node} was elected, but no quorum came: it looks for a leader again",
        "{node} 虽然当选，却没有等到多数派，于是重新寻找领导者";
    FINDS_GAP(node, zxid, last) from "Learner.java, syncWithLeader" =
        "{node} is sent {zxid} right after {last}: something is missing, so it begins anew",
        "{node} 在 {last} 之后直接收到 {zxid}：中间有缺失，于是重新开始";
}
