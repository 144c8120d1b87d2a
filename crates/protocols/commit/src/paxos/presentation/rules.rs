//! The event log message and literature reference for each Paxos Commit rule.

quorate_core::rules! {
    ACCEPTS_VOTE(node, voter, voters) from "PaxosCommit.tla, Phase2b" =
        "{node} accepts the Yes vote from {voter} and now stores votes from {voters}",
        "{node} 接受 {voter} 的赞成票，目前共保存了 {voters} 的赞成票";
    TAKES_OVER(node, number, ballot, acceptors) from "PaxosCommit.tla, Phase1a" =
        "{node} takes over transfer {number} with ballot {ballot} and asks {acceptors} for the \
         votes they have accepted",
        "{node} 以提案编号 {ballot} 接管 {number} 号转账，向 {acceptors} 查询已接受的投票";
    PROMISES(node, ballot) from "PaxosCommit.tla, Phase1b" =
        "{node} promises ballot {ballot} and reports the votes it has accepted",
        "{node} 对编号为 {ballot} 的提案作出承诺，并报告已接受的投票";
    REJECTS(node, ballot, promised) from "PaxosCommit.tla, Phase1b and Phase2b" =
        "{node} rejects ballot {ballot} because it has promised ballot {promised}",
        "{node} 已对提案 {promised} 作出承诺，拒绝提案 {ballot}";
    PROPOSES_PREPARED(node, acceptors) from "PaxosCommit.tla, Phase2a" =
        "{node} learns from {acceptors} that every participant voted Yes, and re-proposes those \
         votes",
        "{node} 从 {acceptors} 得知所有参与者都投了赞成票，于是再次提议这些投票";
    PROPOSES_ABORTED(node, acceptors, missing) from "PaxosCommit.tla, Phase2a" =
        "{node} proposes Abort because the replies from {acceptors} contain no Yes vote from \
         {missing}",
        "{acceptors} 的回复中没有 {missing} 的赞成票，{node} 于是提议中止事务";
    ACCEPTS(node, ballot) from "PaxosCommit.tla, Phase2b" =
        "{node} accepts the votes proposed in ballot {ballot}",
        "{node} 接受提案 {ballot} 中的投票";
    DECIDES(node, number, decision, acceptors) from "PaxosCommit.tla, Decide" marks Commit =
        "{node} decides to {decision} transfer {number} because {acceptors} accepted the proposed \
         votes",
        "{acceptors} 已接受提案中的投票，{node} 决定{decision} {number} 号转账";
}
