// The property's guard hides the timer that violates it, which causes a warning.
fn on_start() { set_timer("enter", 50); }
fn on_timer(name) { this.inside = true; }

fn invariant_exclusion(nodes, event) {
    if event.type == "start" { return true; }
    nodes.filter(|node| node.inside == true).len() <= 1
}
