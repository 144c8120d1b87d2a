// Uses the declaration that release 1.3.0 added. `sweep --vary` must never enable `broken`.
const PROTOCOL = #{
    settings: #{ broken: #{ value: 0, min: 0, max: 1 } },
    unsafe: "is_unsafe",
};

fn is_unsafe() { setting("broken") == 1 }

fn on_start() { this.broken = setting("broken"); }
fn on_message(from, msg) {}

fn invariant_intact(nodes) { nodes.all(|node| node?.broken != 1) }
