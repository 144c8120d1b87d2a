/// After a request arrives, a proposer must complete phase 1 and send Accept.
/// zh: 请求到达后，必须有一个 Proposer 完成阶段一并发送 Accept。
fn eventually_proposal(nodes, event) {
    if event.type == "arrive" { this.has_request = true; }
    if event.type == "send" && event.msg.type == "Accept" { this.has_proposal = true; }
    this.has_request == () || this.has_proposal == true
}
