//! The event log message and citation for each protocol rule.

pub(crate) use crate::presentation::rules::STOOD_STILL;

quorate_core::rules! {
    [STOOD_STILL]
    JOINS(node, seed) from "SWIM §3.2" is minor =
        "{node} has no peers and requests the membership list from seed {seed}";
    PINGS(node, target) from "SWIM §3.1, §4.3" is minor =
        "{node} pings {target}, the next member in its probe order";
    IS_ANSWERED(target, node) from "SWIM §3.1" is minor =
        "{node} receives an ack from {target}";
    ASKS_HELPERS(node, helpers, target) from "SWIM §3.1, ping-req" =
        "{node} receives no ack from {target} and asks {helpers} to ping it";
    HELPS(node, target, requester) from "SWIM §3.1, ping-req" =
        "{node} pings {target} on behalf of {requester}";
    HANDS_ON(node, requester, target) from "SWIM §3.1, ping-req" =
        "{node} relays {target}'s ack to {requester}";
    IS_REACHED(target, node, helper) from "SWIM §3.1, ping-req" =
        "{node} receives {target}'s ack through {helper}";
    IS_NOT_ANSWERED(node, target) from "SWIM §3.1" is minor =
        "{node} receives no direct or relayed ack from {target} by the end of the protocol period";
    SUSPECTS(node, target) from "SWIM §4.2" =
        "{node} suspects {target} because no ping was acknowledged";
    HEARS_SUSPICION(node, member) from "SWIM §4.2" =
        "{node} marks {member} as suspect because of a peer's report";
    DOUBTS_DEATH(node, member, peer) from "memberlist, push/pull" =
        "{peer} lists {member} as dead, but {node} only suspects {member}, so that it can refute \
         the claim";
    CONFIRMS(suspecter, member, node) from "Lifeguard, LHA-Suspicion" is minor =
        "{suspecter} confirms the suspicion of {member}, so {node} shortens its suspicion timeout";
    CONTRADICTS(node, number) from "SWIM §4.2" =
        "{node} learns that it is suspected and refutes the suspicion with incarnation {number}";
    CONTRADICTS_DEATH(node, number) from "memberlist, refute" =
        "{node} learns that it is listed as dead or departed and refutes that with incarnation \
         {number}";
    TAKES_NEW_IDENTITY(node, number) from "foca, Identity::renew" =
        "{node} learns that it is listed as dead or departed and rejoins with a new identity \
         (number {number})";
    GOES_ON_FROM(node, number) from "memberlist, refute" =
        "{node} learns its pre-restart incarnation and advances to incarnation {number}";
    TRUSTS_AGAIN(node, member) from "SWIM §4.2" =
        "{node} receives {member}'s refutation and marks {member} as alive";
    DECLARES_DEAD(node, member) from "SWIM §4.2" marks Commit =
        "{node} declares {member} dead because the suspicion timeout has expired";
    HEARS_OF_DEATH(node, member) from "SWIM §3.2" =
        "{node} learns that {member} was declared dead";
    DEAD_STAYS_DEAD(node, member) from "SWIM §4.2, order of preference" =
        "{node} ignores an update with a higher incarnation for {member}, because the dead state \
         is final";
    TAKES_BACK(node, member) from "memberlist, aliveNode" =
        "{node} marks {member} as alive again";
    TAKES_IN(node, member) from "SWIM §3.2" is minor =
        "{node} adds {member} to its membership list";
    LEAVES(node) from "SWIM §3.2" =
        "{node} announces its departure to a few members and stops";
    COMES_BACK(node, number) from "memberlist, aliveNode" =
        "{node} rejoins with incarnation {number}";
    HEARS_OF_LEAVE(node, member) from "SWIM §3.2" =
        "{node} learns that {member} has left";
    DOUBTS_ITSELF(node, health) from "Lifeguard, LHA-Probe" is minor =
        "{node} raises its local health multiplier to {health} and lengthens its timeouts";
    PUSHES_AND_PULLS(node, partner) from "memberlist, push/pull" is minor =
        "{node} exchanges its full membership list with {partner}";
}
