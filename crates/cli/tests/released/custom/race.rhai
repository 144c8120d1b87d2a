// The goal is missed only if the message overtakes a timer that is due much earlier.
const PROTOCOL = #{ nodes: 2 };
fn on_start() { this.ready = false; set_timer("ready", 1); broadcast(#{ type: "Ping" }); }
fn on_timer(name) { this.ready = true; }
fn on_message(from, msg) { if this.ready { this.done = true; } }
fn eventually_done(nodes) { nodes[1].done == true }
