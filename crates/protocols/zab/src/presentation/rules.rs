//! The event log text and the citation for each protocol rule. A node reports every rule that it
//! applies.

quorate_core::rules! {
    STARTS(node, zxid) from "Medeiros §3, Persistent state" is minor =
        "{node} starts and loads its log. Its last zxid is {zxid}.";
    LOOKS(node, round, epoch) from "FastLeaderElection.java, lookForLeader" is minor =
        "{node} starts election round {round} and votes for itself with epoch {epoch}";
    OBSERVER_LOOKS(node, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} looks for a leader in round {round}. As an observer, it does not vote.";
    IGNORES_OLD_ROUND(node, from, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} ignores {from}'s stale vote from round {round} and replies with its own vote";
    JOINS_ROUND(node, round) from "FastLeaderElection.java, lookForLeader" =
        "{node} advances to round {round} and discards the votes from its previous round";
    TAKES_FIRST_VOTE(node, leader) from "FastLeaderElection.java, lookForLeader" =
        "{node} receives its first vote, which is for {leader}";
    CHANGES_VOTE_BY_EPOCH(node, leader, new, old)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} switches its vote to {leader}: epoch {new} is higher than {old}";
    CHANGES_VOTE_BY_ZXID(node, leader, new, old)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} switches its vote to {leader}: zxid {new} is newer than {old}";
    CHANGES_VOTE_BY_SERVER(node, leader, before)
        from "FastLeaderElection.java, totalOrderPredicate" =
        "{node} switches its vote from {before} to {leader}: same history, higher server ID";
    WAITS(node, leader, duration) from "FastLeaderElection.java, finalizeWait" =
        "{node} sees a quorum for {leader} and waits {duration} for a better vote";
    JOINS_LEADER(node, leader) from "FastLeaderElection.java, checkLeader" =
        "{node} ends its election because a quorum has already chosen {leader} as the leader";
    PREPARES_TO_LEAD(node) from "Zab, Phase 1" is minor =
        "{node} is elected and waits for a quorum of followers to connect";
    FOLLOWS(node, leader) from "Zab, Phase 1" is minor =
        "{node} connects to {leader} and sends its acceptedEpoch";
    HANGS_UP(node, from, leader) from "Learner.java, connectToLeader" =
        "{node} closes the connection from {from} because {node} is already following {leader}";
    PROPOSES_EPOCH(node, epoch) from "Zab, Phase 1" =
        "{node} proposes epoch {epoch}, higher than any its quorum has accepted";
    ACCEPTS_EPOCH(node, epoch, leader) from "Zab, Phase 1" is vote =
        "{node} accepts epoch {epoch} from {leader} and now rejects lower ones";
    REFUSES_OLD_EPOCH(node, epoch, accepted) from "Zab, Phase 1" =
        "{node} rejects epoch {epoch} because it has already accepted epoch {accepted}";
    REFUSES_WHO_IS_AHEAD(node, from) from "Leader.java, waitForEpochAck" =
        "{node} disconnects {from}, whose history is more recent (higher currentEpoch, or equal \
         currentEpoch and higher zxid)";
    ADOPTS_HISTORY(node, zxid) from "Zab, Phase 1" is adoption =
        "{node} adopts the most recent history in its quorum, which ends at {zxid}";
    SENDS_EMPTY_DIFF(node, learner) from "LearnerHandler.java, syncFollower" =
        "{node} sends an empty DIFF: {learner} lacks nothing committed";
    SENDS_DIFF(node, learner, count) from "LearnerHandler.java, syncFollower" =
        "{node} sends {learner} a DIFF with {count} missing transaction"
        | "{node} sends {learner} a DIFF with {count} missing transactions";
    SENDS_TRUNC(node, learner, zxid) from "LearnerHandler.java, syncFollower" marks Rollback =
        "{node} sends TRUNC to {learner}, whose transactions after {zxid} were never committed";
    SENDS_SNAP(node, learner, zxid, count) from "LearnerHandler.java, syncFollower" =
        "{node} sends {learner} a snapshot (SNAP) up to {zxid} and {count} later transaction"
        | "{node} sends {learner} a snapshot (SNAP) up to {zxid} and {count} later transactions";
    HAS_HISTORY(node, epoch) from "Zab, Phase 2" =
        "{node} persists the new leader's history for epoch {epoch}";
    LEADS(node, epoch) from "Zab, Phase 2" marks Election =
        "{node} becomes the leader of epoch {epoch}: a quorum has its history";
    SERVES(node, epoch) from "Learner.java, syncWithLeader" is minor =
        "{node} receives UPTODATE and starts serving clients in epoch {epoch}";
    REFUSES_CLIENT(node) from "ZooKeeper Internals, Leader activation" =
        "{node} rejects the request because it has no established leader";
    IS_BEHIND_CLIENT(node, client) from "ZooKeeperServer.java, processConnectRequest" =
        "{node} rejects {client}, which has seen a zxid higher than {node}'s last applied zxid";
    ANSWERS_AGAIN(node, operation) from "Quorate; cf. Ongaro's thesis §6.3" =
        "{node} has already applied {operation} and returns the cached response" as zab;
    FORWARDS(node, operation, leader) from "Hunt et al. §4.2" =
        "{node} forwards {operation} to {leader}";
    WORKS_OUT_CHANGE(node, operation, change) from "PrepRequestProcessor.java" is minor =
        "{node} converts {operation} to the state update {change}, taking all earlier proposals \
         into account";
    PROPOSES(node, operation, zxid) from "Zab, Phase 3" =
        "{node} proposes {operation} with zxid {zxid}";
    COMMITS(node, zxid) from "Zab, Phase 3" marks Commit =
        "{node} commits the next transaction, {zxid}: a quorum has persisted it";
    COUNTER_IS_FULL(node, zxid) from "ZOOKEEPER-1277" =
        "{node} has exhausted the zxid counter at {zxid} and steps down to force a new epoch";
    READS(node, operation) from "ZooKeeper Internals, Consistency guarantees" =
        "{node} serves {operation} from its local state, which may be stale" as zab;
    READS_AFTER_SYNC(node, operation) from "Quorate; cf. Hunt et al. §4.4" =
        "{node} serves {operation} after applying everything that was committed before the request";
    DROPS_LEARNER(node, learner) from "Leader.java, lead" =
        "{node} times out waiting for {learner} and closes the connection";
    LOSES_QUORUM(node, epoch) from "Leader.java, lead" is reversal =
        "{node} loses its quorum and steps down as leader of epoch {epoch}";
    LOSES_LEADER(node, leader) from "ZooKeeper Internals, Leader activation" =
        "{node} loses contact with {leader} and starts a new election";
    FINDS_NO_QUORUM(node) from "Leader.java, initLimit" =
        "{node} fails to synchronize with a quorum within initLimit and starts a new election";
    FINDS_GAP(node, zxid, last) from "Learner.java, syncWithLeader" =
        "{node} detects a gap between zxids {last} and {zxid}, disconnects and starts a new \
         election";
    YIELDS_TO_HIGHER_EPOCH(node, learner, epoch) from "Quorate; cf. Zab, Phase 1" =
        "{node} steps down because {learner} has accepted the higher epoch {epoch} and cannot join";
}
