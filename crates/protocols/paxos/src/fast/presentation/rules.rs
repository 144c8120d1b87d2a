//! The event log message and citation for each protocol rule.

quorate_core::rules! {
    BEGINS_FAST_ROUND(node, round) from "Fast Paxos §3.1" =
        "{node} starts fast round {round} and sends Prepare",
        "{node} 开始快速轮 {round}，发送 Prepare";
    BEGINS_CLASSIC_ROUND(node, round) from "Fast Paxos §3.3, CA2′" =
        "{node} starts classic round {round} and sends Prepare",
        "{node} 开始经典轮 {round}，发送 Prepare";
    PROMISES(node, round) from "Fast Paxos §2.2.1, phase 1b" =
        "{node} promises round {round} and has no vote to report",
        "{node} 对第 {round} 轮作出承诺，此前从未投票";
    REPORTS(node, round, value, voted) from "Fast Paxos §2.2.1, phase 1b" =
        "{node} promises round {round} and reports that it voted for value {value} in round \
         {voted}",
        "{node} 对第 {round} 轮作出承诺，并报告曾在第 {voted} 轮投给值 {value}";
    REFUSES(node, round, promised) from "Fast Paxos §2.2.1" =
        "{node} rejects a request for round {round} because it has promised round {promised}",
        "{node} 已对第 {promised} 轮作出承诺，拒绝第 {round} 轮的请求";
    OPENS(node, round) from "Fast Paxos §3.1, any message" marks Election =
        "{node} sends Any for round {round}, so acceptors may vote for any client proposal",
        "{node} 为第 {round} 轮发送 Any 消息，允许 Acceptor 投票给任意客户端提案";
    LISTENS(node, round) from "Fast Paxos §3.1, any message" =
        "{node} waits for the first client proposal in round {round}",
        "{node} 等待第 {round} 轮的第一个客户端提案";
    VOTES_FOR_FIRST(node, round, value) from "Fast Paxos §3.1, phase 2b" =
        "{node} votes in round {round} for value {value}, the first that it received",
        "{node} 在第 {round} 轮投票给最先收到的值 {value}";
    VOTES(node, round, value) from "Fast Paxos §2.2.1, phase 2b" =
        "{node} votes for the coordinator's value {value} in round {round}",
        "{node} 在第 {round} 轮投票给协调者提议的值 {value}";
    IS_FREE(node, round, value) from "Fast Paxos §2.2.2" =
        "No promise reports a vote, so {node} proposes the client's value {value} in round {round}",
        "Promise 表明尚无 Acceptor 投票，{node} 在第 {round} 轮提议客户端的值 {value}";
    MUST_PICK(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" =
        "{node} must propose value {value} in round {round}: the votes of {quorum} show that it \
         may have been chosen",
        "{quorum} 的投票表明值 {value} 可能已被选定，{node} 在第 {round} 轮必须提议该值";
    PICKS_ONLY_VALUE(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" =
        "{node} proposes value {value} in round {round}: the latest votes of {quorum} are all for \
         that value",
        "{quorum} 最近一轮的投票中只有 {value} 这一个值，{node} 在第 {round} 轮提议该值";
    MAY_PICK(node, round, value, quorum) from "Fast Paxos §3.1, Figure 2" =
        "{node} is free to pick value {value} for round {round}: the votes of {quorum} show that \
         no value has been chosen",
        "{quorum} 的投票表明尚未选定任何值，{node} 可自由选值，在第 {round} 轮采用值 {value}";
    SEES_COLLISION(node, round) from "Fast Paxos §3.2" marks Fault =
        "{node} detects a collision: a fast quorum has voted in round {round}, but for different \
         values",
        "{node} 发现冲突：第 {round} 轮的票数已达到快速 Quorum，但所投的值不一致";
    RECOVERS_ALONE(node, round, next, value, quorum)
        from "Fast Paxos §3.2, uncoordinated recovery" =
        "{node} detects a collision in round {round} and votes for value {value} in round {next}, \
         based on the votes of {quorum}",
        "{node} 发现第 {round} 轮发生冲突，于是根据 {quorum} 的投票，在第 {next} 轮投给值 {value}";
    BACKS_OFF(node, round, promised) from "Fast Paxos §2.3.2" =
        "{node} abandons round {round} because an acceptor has promised round {promised}",
        "有 Acceptor 已对第 {promised} 轮作出承诺，{node} 放弃第 {round} 轮";
    RESENDS(node, acceptors) from "Fast Paxos §2.3.2" =
        "{node} resends its request to {acceptors}",
        "{node} 向 {acceptors} 重发请求";
    TELLS_CHOSEN(node, value, others) from "Fast Paxos §2.4.1" =
        "{node} announces the chosen value {value} to {others}, in case they missed the votes",
        "{node} 向 {others} 通告选定的值 {value}，以防对方没有收到投票结果";
    IS_TOLD(node, value, from) from "Fast Paxos §2.4.1" =
        "{node} learns from {from} that value {value} is chosen",
        "{node} 从 {from} 得知值 {value} 已被选定";
    CHOSEN_FAST(node, round, value) from "Fast Paxos §3.1" marks Commit =
        "{node} has a fast quorum of votes in round {round}, so value {value} is chosen",
        "{node} 在第 {round} 轮收到的票数达到快速 Quorum，值 {value} 被选定";
    CHOSEN(node, round, value) from "Fast Paxos §2.2.1" marks Commit =
        "{node} has a classic quorum of votes in round {round}, so value {value} is chosen",
        "{node} 在第 {round} 轮收到的票数达到经典 Quorum，值 {value} 被选定";
}
