//! The event log message and citation for each protocol rule.

quorate_core::rules! {
    PREPARES(node, number) from "Paxos Made Simple §2.2, phase 1 (a)" =
        "{node} starts phase 1 and sends Prepare {number}",
        "{node} 开始第一阶段，发送 Prepare {number}";
    PROMISES(node, number) from "Paxos Made Simple §2.2, phase 1 (b)" =
        "{node} sends Promise {number} and has no accepted proposal to report",
        "{node} 对编号 {number} 作出承诺，此前未接受过任何提案";
    REPORTS(node, number, accepted, value) from "Paxos Made Simple §2.2, phase 1 (b)" =
        "{node} sends Promise {number} and reports that it last accepted proposal {accepted} with \
         value {value}",
        "{node} 对编号 {number} 作出承诺，并报告最近接受的提案（编号 {accepted}，值 {value}）";
    REFUSES_PREPARE(node, number, promised) from "Paxos Made Simple §2.2, phase 1 (b)" =
        "{node} rejects Prepare {number} because it has already promised {promised}",
        "{node} 已对编号 {promised} 作出承诺，拒绝 Prepare {number}";
    LEADS(node, number, count) from "Paxos Made Simple §2.2, phase 1" marks Election =
        "{node} has promises for proposal {number} from a quorum of {count} and starts phase 2",
        "{node} 的提案 {number} 得到 {count} 个承诺，达到 Quorum，进入第二阶段";
    ADOPTS(node, number, value, accepted) from "Paxos Made Simple §2.2, P2c" =
        "{node} must use value {value} in proposal {number} because it is the value of the \
         highest-numbered proposal reported ({accepted})",
        "Promise 带回的提案中，编号最大的是 {accepted}，因此 {node} 的提案 {number} 必须沿用它的值 \
         {value}";
    IS_FREE(node, number, value) from "Paxos Made Simple §2.2, P2c" =
        "No promise reports a value, so {node} uses its own value {value} in proposal {number}",
        "所有 Promise 都不含已接受的值，{node} 以编号 {number} 提议自己的值 {value}";
    ACCEPTS(node, number, value) from "Paxos Made Simple §2.2, phase 2 (b)" =
        "{node} accepts proposal {number} with value {value}",
        "{node} 接受编号为 {number}、值为 {value} 的提案";
    REFUSES_ACCEPT(node, number, promised) from "Paxos Made Simple §2.2, P1a" =
        "{node} rejects Accept {number} because it has promised {promised}",
        "{node} 已对编号 {promised} 作出承诺，拒绝 Accept {number}";
    BACKS_OFF(node, number, promised) from "Paxos Made Simple §2.4" =
        "{node} abandons proposal {number} and backs off because an acceptor has promised \
         {promised}",
        "有 Acceptor 已对编号 {promised} 作出承诺，{node} 放弃提案 {number} 并退避";
    RESENDS(node, count) from "Paxos Made Simple §2.2" =
        "{node} resends its request to the acceptors that have not responded ({count} in total)",
        "{node} 向 {count} 个未响应的 Acceptor 重发请求";
    CHOSEN(node, number, value) from "Paxos Made Simple §2.3" marks Commit =
        "{node} learns that a quorum accepted proposal {number}, so value {value} is chosen",
        "{node} 得知多数派接受了提案 {number}，值 {value} 被选定";
    IS_TOLD(node, from, value) from "Paxos Made Simple §2.3" marks Commit =
        "{node} learns from {from} that value {value} is chosen",
        "{node} 从 {from} 得知值 {value} 已被选定";
}
