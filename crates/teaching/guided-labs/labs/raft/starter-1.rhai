const PROTOCOL = #{ api: 1, name: "Raft" };

fn on_start() {
    // this.disk survives a crash, so initialize its fields only if they are
    // missing.
    // zh: this.disk 在宕机后仍然保留，因此只在字段不存在时才初始化。
    this.disk.term = this.disk.term ?? 0;
    this.role = "follower";
    // TODO: Start the election timer.
    // zh: TODO：启动选举定时器。
}

fn on_timer(name) {
    // TODO: Start an election, and set the timer again.
    // zh: TODO：发起选举，并重新设置定时器。
}

fn on_message(from, msg) {
    // TODO: If msg.term is higher than this node's term, adopt it and become a
    // follower.
    // zh: TODO：如果 msg.term 大于本节点的任期，就更新任期并成为 Follower。
}
