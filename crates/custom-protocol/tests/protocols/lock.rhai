// A lock server. With BUG, it grants the lock to both clients, and announces term 0.
const PROTOCOL = #{ nodes: 3, faults: ["delay"], summary: "crash", deadline: 1000 };
fn on_start() { this.queue = []; this.busy = false; if me() > 0 { set_timer("want", 50); } }
fn on_timer(name) {
    if name == "want" { return send(0, #{ type: "Acquire" }); }
    this.enter(false);
    this.done = !BUG;
    send(0, #{ type: "Release" });
}
fn on_message(from, msg) {
    if msg.type == "Acquire" { this.queue.push(from); }
    if msg.type == "Release" { this.busy = false; }
    if msg.type == "Grant" { this.enter(true); set_timer("leave", 100); }
    if !this.queue.is_empty() && (!this.busy || BUG) {
        this.busy = true;
        let next = this.queue.shift();
        send(next, #{ type: "Grant", key: "in1" });
        // The receiver ignores this message, so the model checker may prune it.
        send(next, #{ type: "reply", term: if BUG { 0 } else { 1 } });
    }
}
fn enter(is_inside) {
    this.in1 = is_inside;
    this.disk.in1 = is_inside;
    this.status = is_inside;
    this.delivered = is_inside;
    this.id = is_inside;
    this.up = true;
}
fn exclusive(nodes) { nodes.filter(|n| n.in1 == true).len() <= 1 }
