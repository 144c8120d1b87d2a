// Any server accepts a write, replies at once and copies the write to the others.
// zh: 任何服务器都可以接受写入，立即响应，并把写入复制给其他服务器。
const PROTOCOL = #{ api: 1, name: #{ en: "Independent replicas", zh: "独立副本" } };

fn on_start() { this.disk.store = this.disk.store ?? #{}; }

fn on_request(request) {
    reply(request, this.disk.store.execute(request));
    if request.op != "get" { broadcast(#{ type: "Copy", request: request }); }
}

fn on_message(from, msg) { this.disk.store.execute(msg.request); }
