// A timer is named through a constant and a helper, and a property reads a computed field.
const ENTER = "enter";
fn arm(timer) { set_timer(timer, 50); }
fn on_start() { arm(ENTER); }
fn on_timer(name) { this.lock1 = true; }

fn invariant_exclusion(nodes) { nodes.filter(|node| node[`lock${1}`] == true).len() <= 1 }
