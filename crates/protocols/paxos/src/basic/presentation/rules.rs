//! The event log message and citation for each protocol rule.

quorate_core::rules! {
    PREPARES(node, number) from "Paxos Made Simple §2.2, phase 1 (a)" is candidacy =
        "{node} starts ballot {number} by sending Prepare (phase 1)";
    PROMISES(node, number) from "Paxos Made Simple §2.2, phase 1 (b)" is vote =
        "{node} promises to reject ballots below {number}, and reports no value";
    REPORTS(node, number, accepted, value) from "Paxos Made Simple §2.2, phase 1 (b)" is vote =
        "{node} promises {number} and reports value {value}, accepted in ballot {accepted}";
    REFUSES_PREPARE(node, number, promised) from "Paxos Made Simple §2.2, phase 1 (b)" =
        "{node} rejects Prepare {number} because it has already promised {promised}";
    LEADS(node, number, count) from "Paxos Made Simple §2.2, phase 1" marks Election is minor =
        "{node} has a quorum of {count} for {number} and starts phase 2";
    ADOPTS(node, number, value, accepted) from "Paxos Made Simple §2.2, P2c" is adoption =
        "{node} must use value {value} in {number}: the highest reported ballot ({accepted}) \
         has it";
    IS_FREE(node, number, value) from "Paxos Made Simple §2.2, P2c" =
        "No promise reports a value, so {node} proposes {value} in {number}";
    ACCEPTS(node, number, value) from "Paxos Made Simple §2.2, phase 2 (b)" is vote =
        "{node} accepts ballot {number} with value {value}";
    REFUSES_ACCEPT(node, number, promised) from "Paxos Made Simple §2.2, P1a" =
        "{node} rejects Accept {number} because it has promised {promised}";
    BACKS_OFF(node, number, promised) from "Paxos Made Simple §2.2" =
        "{node} abandons ballot {number} and backs off because an acceptor has promised \
         {promised}";
    RESENDS(node, acceptors) from "Paxos Made Simple §2.2" =
        "{node} resends its request to {acceptors}";
    CHOSEN(node, number, value) from "Paxos Made Simple §2.3" marks Commit =
        "{node} learns that a quorum accepted ballot {number}, so value {value} is chosen";
    IS_TOLD(node, from, value) from "Paxos Made Simple §2.3" marks Commit =
        "{node} learns from {from} that value {value} is chosen";
}
