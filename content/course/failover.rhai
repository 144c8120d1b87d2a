// A follower that stops receiving heartbeats makes itself the leader.
// zh: Follower 收不到心跳，就自行成为 Leader。
const PROTOCOL = #{ api: 1, name: #{ en: "Failover without votes", zh: "不投票的故障切换" } };

fn on_start() {
    this.store = #{};
    this.role = "follower";
    set_timer("election", if me() == 0 { 1 } else { 150 });
}

fn on_timer(name) {
    this.role = "leader";
    broadcast(#{ type: "Heartbeat" });
    set_timer("heartbeat", 100);
}

fn on_request(request) {
    if this.role != "leader" { return redirect(request, ()); }
    reply(request, this.store.execute(request));
    broadcast(#{ type: "Copy", request: request });
}

fn on_message(from, msg) {
    if msg.type == "Copy" { this.store.execute(msg.request); }
    if this.role == "follower" { set_timer("election", 150); }
}
