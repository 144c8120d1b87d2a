// Uses the function and the declaration that release 1.5.0 added.
const PROTOCOL = #{ delay: [10, 10], delay_bound: 100, deadline: 500 };

fn on_start() {}
fn on_message(from, msg) {}

fn invariant_plain(nodes) { not_applicable("a reason") }
fn invariant_translated(nodes) { not_applicable(#{ en: "a reason", zh: "原因" }) }
// This property has a deadline only while the latency is within `delay_bound`.
fn eventually_never(nodes) { false }
