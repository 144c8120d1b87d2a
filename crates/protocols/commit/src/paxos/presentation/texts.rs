//! User-visible text for Paxos Commit.

quorate_core::phrases! {
    TITLE = "Paxos Commit", "Paxos Commit";
    SUMMARY =
        "Two-phase commit with the votes replicated on 2F + 1 acceptors. Every participant must \
         still vote Yes, but any node that can reach a majority of the acceptors can finish the \
         transaction.",
        "Paxos Commit 在两阶段提交的基础上，把投票复制到 2F + 1 个 Acceptor。提交仍需全票赞成，\
         但任何节点只要能与过半的 Acceptor 通信，就能完成事务。";
    FAILURES =
        "F: tolerated acceptor failures (needs 2F + 1 nodes)",
        "F：可容忍的 Acceptor 故障数（需要 2F + 1 个节点）";
    PHASE_1A = "Phase1a", "Phase1a";
    PHASE_1B = "Phase1b", "Phase1b";
    PHASE_2A = "Phase2a", "Phase2a";
    PHASE_2B = "Phase2b", "Phase2b";
    PROMISED = "mbal (promised ballot)", "mbal（已承诺的提案编号）";
    VOTES_BALLOT = "bal (accepted ballot)", "bal（已接受的提案编号）";
    VOTES_PREPARED = "val (Yes votes)", "val（赞成票）";
}
