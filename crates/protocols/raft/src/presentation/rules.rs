//! The event log text and the citation for each protocol rule.

quorate_core::rules! {
    STARTS(node, term) from "Raft Figure 2, Persistent state" is minor =
        "{node} loads its persistent state and starts as a follower in term {term}";
    SEES_HIGHER_TERM(node, term) from "Raft §5.1" is minor =
        "{node} adopts the higher term {term} and clears its vote";
    STEPS_DOWN(node) from "Raft §5.1" =
        "{node} steps down and becomes a follower";
    STARTS_ELECTION(node, term, trigger) from "Raft §5.2" is candidacy =
        "{node} {trigger}, becomes a candidate for term {term} and votes for itself";
    GRANTS_VOTE(node, candidate, term) from "Raft §5.2, §5.4.1" is vote =
        "{node} votes for {candidate} in term {term}";
    REFUSES_OLD_TERM(node, term, current) from "Raft §5.1" =
        "{node} is already in term {current} and rejects a candidate for term {term}";
    REFUSES_SECOND_VOTE(node, candidate, other, term) from "Raft §5.2" is minor =
        "{node} has already voted for {other} in term {term} and rejects {candidate}";
    REFUSES_STALE_LOG(node, candidate) from "Raft §5.4.1" =
        "{node} rejects candidate {candidate}, whose log is less up-to-date than {node}'s";
    WINS_ELECTION(node, term, votes) from "Raft §5.2" marks Election =
        "{node} wins a majority of the votes ({votes}) and becomes the leader of term {term}";
    YIELDS(node, leader) from "Raft §5.2" is minor =
        "{node} learns that {leader} has won the election and becomes a follower";
    APPENDS_NO_OP(node, index) from "Raft §8" is minor =
        "{node} appends a no-op for its new term at index {index}";
    APPENDS_FOR_CLIENT(node, operation, index) from "Raft §5.3" =
        "{node} appends {operation} at index {index} and starts replicating it";
    REDIRECTS(node) from "Raft §8" =
        "{node} is not the leader and redirects the client" as raft;
    REFUSES_OLD_LEADER(node, leader, term) from "Raft Figure 2, AppendEntries 1" =
        "{node} rejects leader {leader}, whose term {term} is out of date";
    REFUSES_ENTRIES(node, index, term) from "Raft Figure 2, AppendEntries 2" =
        "{node} rejects AppendEntries: it has no entry with term {term} at index {index}";
    CUTS_LOG(node, index) from "Raft Figure 2, AppendEntries 3" marks Rollback =
        "{node} truncates the conflicting entries after index {index}";
    TAKES_ENTRIES(node, index) from "Raft Figure 2, AppendEntries 4" =
        "{node} appends the leader's entries up to index {index}";
    LEARNS_COMMIT(node, index) from "Raft Figure 2, AppendEntries 5" is minor =
        "{node} advances its commit index to {index}";
    GOES_BACK(node, peer, index) from "Raft §5.3" is minor =
        "{node} lowers nextIndex for {peer} to {index} and retries";
    COMMITS(node, index, term) from "Raft §5.3, §5.4.2" marks Commit =
        "{node} commits up to index {index} in term {term}: a majority has stored the entry";
    WAITS_FOR_OWN_TERM(node, index, term) from "Raft §5.4.2" marks Rollback =
        "{node} does not commit index {index}: a majority has the entry, but it is from a term \
         earlier than {term}";
    LACKS_MAJORITY(node, entry, count, servers) from "Raft §5.3" =
        "{node} cannot commit index {entry} yet: it has acknowledgments from only {count} of \
         {servers} servers";
    ANSWERS_AGAIN(node, operation) from "Thesis §6.3" =
        "{node} has already applied {operation} and returns the stored result";
    IGNORES_REPEATED(node, operation) from "Thesis §6.3" =
        "{node} skips a duplicate of {operation} in the log";
    ASKS_FOR_PRE_VOTES(node, term) from "Thesis §9.6" is candidacy =
        "{node} times out and requests pre-votes for term {term}";
    GRANTS_PRE_VOTE(node, candidate, term) from "Thesis §9.6" is vote =
        "{node} grants {candidate} a pre-vote for term {term}";
    HEARS_LEADER(node, candidate, leader) from "Thesis §4.2.3, §9.6" =
        "{node} rejects candidate {candidate}: it still considers {leader} an active leader";
    LACKS_ANSWERS(node, count, servers) from "Thesis §6.2" =
        "{node} fails CheckQuorum: only {count} of {servers} servers, itself included, responded \
         within an election timeout";
    HANDS_OVER(node, next) from "Thesis §3.10" =
        "{node} is transferring leadership to {next} and accepts no new requests";
    SENDS_TIMEOUT_NOW(node, next) from "Thesis §3.10" =
        "{node} sends TimeoutNow to {next}, whose log is up to date";
    TAKES_OVER(node, leader, term) from "Thesis §3.10" =
        "{node} receives TimeoutNow from {leader} and starts an election for term {term}";
    LEADS_ON(node, next) from "Thesis §3.10" =
        "{node} aborts the leadership transfer: {next} did not take over within an election \
         timeout";
    CANNOT_HAND_OVER(node) from "Thesis §3.10" =
        "{node} cannot transfer leadership";
    CANNOT_CHANGE(node) from "Thesis §4.1" =
        "{node} rejects the membership change: it is not the leader";
    IS_SO_ALREADY(node, server) from "Thesis §4.1" =
        "{node} ignores the command: the membership of {server} would not change";
    KEEPS_VOTER(node, server) from "Thesis §4.1" =
        "{node} rejects the membership change: {server} is the only voter left";
    FORCES_CONFIGURATION(node, server, index, voters) from "Quorate; not part of Raft" =
        "{node} removes {server} without a quorum: it appends configuration {voters} at index \
         {index} in a new term";
    FORCE_NEEDS_LEADER(node, leader) from "Quorate; not part of Raft" =
        "{node} rejects the forced removal: it is still following leader {leader}";
    CANNOT_FORCE(node, server) from "Quorate; not part of Raft" =
        "{node} rejects the forced removal of {server}: {node} must be a voter and can remove only \
         another voter";
    IS_NOT_JOINT(node) from "Thesis §4.3" =
        "{node} ignores the command: it is not in a joint configuration";
    PLANS_CHANGE(node, voters) from "Thesis §4.1" =
        "{node} accepts the membership change: the voters will be {voters}";
    CATCHES_UP(node, server) from "Thesis §4.2.1" =
        "{node} replicates its log to {server} before making {server} a voter";
    HAS_CAUGHT_UP(node, server) from "Thesis §4.2.1" =
        "{node} detects that {server} has caught up and can become a voter";
    GIVES_UP_CHANGE(node, server) from "Thesis §4.2.1" =
        "{node} aborts the membership change: {server} failed to catch up";
    CHANGE_WAITS(node) from "Ongaro, raft-dev, 2015" =
        "{node} defers the membership change until it has committed an entry in its term";
    APPENDS_CONFIGURATION(node, index, voters) from "Thesis §4.1" =
        "{node} appends a configuration at index {index} and now needs a majority of {voters}";
    APPENDS_JOINT(node, index, old, new) from "Thesis §4.3" =
        "{node} appends a joint configuration at index {index} and now needs majorities of both \
         {old} and {new}";
    ADOPTS_CONFIGURATION(node, index) from "Thesis §4.1" =
        "{node} appends the configuration at index {index} and starts using it immediately";
    ROLLS_BACK(node, voters) from "Thesis §4.1" is reversal =
        "{node} has truncated a configuration entry and reverts to the voter set {voters}";
    COMMITS_CONFIGURATION(node, index) from "Thesis §4.1" =
        "{node} has committed the configuration at index {index}";
    IS_REMOVED(node) from "Thesis §4.2.2" =
        "{node} has committed a configuration in which it is not a voter";
    DOES_NOT_CAMPAIGN(node) from "Thesis §4.2.1" =
        "{node} times out but starts no election: it is not a voter";
    REFUSES_OUTSIDER(node, candidate) from "Quorate; cf. Thesis §4.1, §4.2.3" =
        "{node} rejects {candidate} and keeps its term: {candidate} is not a voter";
    LACKS_MAJORITY_OF(node, entry, count, voters) from "Thesis §4.1, §4.3" =
        "{node} cannot commit index {entry} yet: it has acknowledgments from only {count} of the \
         voters {voters}";
    TAKES_SNAPSHOT(node, index) from "Raft §7" =
        "{node} takes a snapshot and compacts its log up to index {index}";
    SENDS_SNAPSHOT(node, peer, next, index) from "Raft §7" =
        "{node} sends {peer} its snapshot up to index {index}: entry {next} has been compacted";
    TAKES_PART(node, count, parts) from "Raft Figure 13, InstallSnapshot 4" =
        "{node} has received {count} of {parts} snapshot chunks";
    IGNORES_SNAPSHOT(node, index, commit) from "Raft §7" =
        "{node} ignores the snapshot up to index {index}: its commit index is already {commit}";
    INSTALLS_PREFIX(node, index) from "Raft Figure 13, InstallSnapshot 6" =
        "{node} installs the snapshot up to index {index} and keeps the rest of its log";
    INSTALLS_SNAPSHOT(node, index) from "Raft Figure 13, InstallSnapshot 7" is reversal =
        "{node} discards its whole log and installs the snapshot up to index {index}";
    READS_LOCALLY(node, operation) from "Thesis §6.4" =
        "{node} serves {operation} from its local state, which may be stale";
    CONFIRMS_LEADERSHIP(node, operation) from "Thesis §6.4" =
        "{node} queues {operation} and asks the voters to confirm its leadership";
    IS_CONFIRMED(node, operation, index) from "Thesis §6.4" =
        "{node} has confirmed its leadership with a majority: the read index for {operation} is \
         {index}";
    ASKS_FOR_READ_INDEX(node, leader, operation) from "Thesis §6.4" =
        "{node} requests a read index for {operation} from {leader}";
    READS_AT_INDEX(node, operation, index) from "Thesis §6.4" =
        "{node} serves {operation}: it has applied its log up to the read index {index}";
    READS_BY_LEASE(node, operation) from "Thesis §6.4.1" =
        "{node} needs no confirmation for {operation}: its lease is still valid by its own clock";
    AWAITS_LEASE(node) from "Thesis §6.4.1" =
        "{node} neither votes nor starts an election until the lease that it granted expires";
    TRANSFER_IN_PROGRESS(node, next) from "etcd-io/raft, MsgTransferLeader" =
        "{node} ignores the command: the leadership transfer to {next} is already in progress";
    CANCELS_TRANSFER(node, next) from "etcd-io/raft, MsgTransferLeader" =
        "{node} cancels the leadership transfer to {next} and remains the leader";
    DROPS_CHANGE(node) from "Quorate; cf. Thesis §4.2.1" is reversal =
        "{node} is no longer the leader and drops the pending membership change: the command must \
         be repeated";
    DROPS_TRANSFER(node, next) from "Quorate; cf. Thesis §3.10" is reversal =
        "{node} is no longer the leader and drops the leadership transfer: {next} had not caught \
         up";
}
