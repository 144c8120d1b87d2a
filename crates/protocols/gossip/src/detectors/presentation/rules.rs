//! The event log message and literature reference for each failure detector rule.

pub(crate) use crate::presentation::rules::STOOD_STILL;

quorate_core::rules! {
    [STOOD_STILL]
    GOSSIPS(node, beat, partner) from "van Renesse et al. 1998, §2" is minor =
        "{node} increments its heartbeat counter to {beat} and sends its heartbeat table to \
         {partner}";
    HEARS(node, members, from) from "van Renesse et al. 1998, §2" is minor =
        "{node} merges {from}'s heartbeat table, which has newer counters for {members}";
    TAKES_IN(node, member) from "van Renesse et al. 1998, §2" =
        "{node} discovers {member} and adds it to the heartbeat table";
    FIXED_EXPIRES(node, member, silence) from "van Renesse et al. 1998, §2, T_fail" =
        "{node}'s fixed timeout for {member} expires after {silence} without a new heartbeat";
    PHI_FALLS_BACK(node, member, silence) from "van Renesse et al. 1998, §2, T_fail" =
        "{node} has too few samples to compute φ for {member}, so its accrual detector uses the \
         fixed timeout, which expires after {silence} without a new heartbeat";
    RANDOM_EXPIRES(node, member, silence) from "Raft §5.2, randomized timeouts" =
        "{node}'s random timeout for {member} expires after {silence} without a new heartbeat";
    PHI_EXCEEDS(node, member, silence) from "Hayashibara et al. 2004, φ > Φ" =
        "{node}'s φ for {member} reaches the threshold after {silence} without a new heartbeat";
    REPORTS(node, member) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{node} reports that {member} has timed out and asks the other nodes to confirm";
    HAS_HEARD(node, member, reporter) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{node} has a newer heartbeat from {member} and denies {reporter}'s timeout report";
    WAITS_ON(node, member, denier) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "{denier} denied the timeout report for {member}, so {node}'s quorum detector resends it \
         instead of suspecting {member}";
    ENOUGH_REPORT(node, member, silence) from "Quorate; cf. Lifeguard, LHA-Suspicion" =
        "A quorum confirms the timeout, so {node}'s quorum detector suspects {member} after \
         {silence} without a new heartbeat";
    FAILS(node, member) from "van Renesse et al. 1998, §2, T_fail" marks Commit =
        "{node} declares {member} failed and stops gossiping its heartbeat";
    STAYS_FAILED(node, member, from) from "van Renesse et al. 1998, §2, T_cleanup" is minor =
        "{node} ignores a stale heartbeat of the failed member {member}, received from {from}";
    TRUSTS_AGAIN(node, member) from "Chen et al. 2002, mistake duration" marks Rollback =
        "{node} learns of a newer heartbeat from {member} and marks it as alive again";
    RETURNS(node, member) from "Apache Cassandra, Gossiper: generation" =
        "{node} detects that {member} has restarted and marks it as alive";
    FORGETS(node, member) from "van Renesse et al. 1998, §2, T_cleanup" =
        "{node} removes the failed member {member} from its table";
}
