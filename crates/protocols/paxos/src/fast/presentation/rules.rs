//! The event log message and citation for each protocol rule.

quorate_core::rules! {
    BEGINS_FAST_ROUND(node, round) from "Fast Paxos §3.1" is candidacy =
        "{node} starts fast round {round} and sends Prepare";
    BEGINS_CLASSIC_ROUND(node, round) from "Fast Paxos §3.3, CA2′" is candidacy =
        "{node} starts classic round {round} and sends Prepare";
    PROMISES(node, round) from "Fast Paxos §2.2.1, phase 1b" is vote =
        "{node} promises round {round} and reports no vote";
    REPORTS(node, round, value, voted) from "Fast Paxos §2.2.1, phase 1b" is vote =
        "{node} promises round {round} and reports that it voted for value {value} in round \
         {voted}";
    REFUSES(node, round, promised) from "Fast Paxos §2.2.1" =
        "{node} rejects a request for round {round} because it has promised round {promised}";
    OPENS(node, round) from "Fast Paxos §3.1, any message" marks Election =
        "{node} sends Any for round {round}, so acceptors may vote for any client proposal";
    LISTENS(node, round) from "Fast Paxos §3.1, any message" is minor =
        "{node} waits for the first client proposal in round {round}";
    VOTES_FOR_FIRST(node, round, value) from "Fast Paxos §3.1, phase 2b" is vote =
        "{node} votes in round {round} for value {value}, the first that it received";
    VOTES(node, round, value) from "Fast Paxos §2.2.1, phase 2b" is vote =
        "{node} votes for the coordinator's value {value} in round {round}";
    IS_FREE(node, round, value) from "Fast Paxos §2.2.2" =
        "No promise reports a vote, so {node} proposes the client's value {value} in round {round}";
    MUST_PICK(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" is adoption =
        "{node} must propose value {value} in round {round}: the votes of {quorum} show that it \
         may have been chosen";
    PICKS_ONLY_VALUE(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" is adoption =
        "{node} proposes value {value} in round {round}: the only value in the highest round \
         reported by {quorum}";
    MAY_PICK(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" =
        "{node} is free to pick value {value} for round {round}: the votes of {quorum} show that \
         no value has been chosen";
    SEES_COLLISION(node, round) from "Fast Paxos §3.2" marks Fault =
        "{node} detects a collision: a fast quorum has voted in round {round}, but for different \
         values";
    RECOVERS_ALONE(node, round, next, value, quorum)
        from "Fast Paxos §3.2, uncoordinated recovery" is reversal =
        "{node} detects a collision in round {round} and votes for value {value} in round {next}, \
         based on the votes of {quorum}";
    BACKS_OFF(node, round, promised) from "Fast Paxos §2.3.2" =
        "{node} abandons round {round} because an acceptor has promised round {promised}";
    RESENDS(node, acceptors) from "Fast Paxos §2.3.2" =
        "{node} resends its request to {acceptors}";
    TELLS_CHOSEN(node, value, others) from "Fast Paxos §2.4.1" is minor =
        "{node} announces the chosen value {value} to {others}, in case they missed the votes";
    IS_TOLD(node, value, from) from "Fast Paxos §2.4.1" =
        "{node} learns from {from} that value {value} is chosen";
    CHOSEN_FAST(node, round, value) from "Fast Paxos §3.1" marks Commit =
        "{node} has a fast quorum of votes in round {round}, so value {value} is chosen";
    CHOSEN(node, round, value) from "Fast Paxos §2.2.1" marks Commit =
        "{node} has a classic quorum of votes in round {round}, so value {value} is chosen";
}
