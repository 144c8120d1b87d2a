//! Schedules that fire no timer, for designs in which a node ignores early candidates.
//!
//! The network is a star, and only its center can reach a majority. The center's clock runs at
//! double speed and the others at half speed, so the center also times out first. Each schedule is
//! one episode, because its phases depend on each other.

use quorate_core::NodeId;

use crate::schedule::{Schedule, group};

const ISOLATE_ALL: &str = "cut A-B-C-D-E";
const FAST: i32 = 1_000_000;
const SLOW: i32 = -500_000;

/// Makes the first node the leader, and isolates all nodes at 600 ms.
fn begin([a, b, c, d, e]: [NodeId; 5]) -> String {
    let clocks = [b, c, d, e].map(|node| format!("0 skew {node} {SLOW}")).join("; ");
    format!("0 cut {b}-{c}-{d}-{e}; {clocks}; 0 skew {a} {FAST}; 600 {ISOLATE_ALL}")
}

/// Moves the center from `old` to `new`.
fn hand_over(time: u64, old: NodeId, new: NodeId, voters: &[NodeId]) -> String {
    format!(
        "{time} {ISOLATE_ALL}; {time} heal {new}-{}; {time} skew {old} {SLOW}; \
         {time} skew {new} {FAST}",
        group(voters)
    )
}

/// Ends the faults. No liveness property can be expected to hold while they last.
fn repair(time: u64, nodes: [NodeId; 5]) -> String {
    format!("{time} heal; {}", nodes.map(|node| format!("{time} skew {node} 0")).join("; "))
}

/// Node `a` replicates its entry from an earlier term to a majority, and `c` then wins.
pub(super) fn figure_8(schedule: &mut Schedule) {
    let nodes @ [a, b, c, d, e] = schedule.cluster();
    let phases = [
        begin(nodes),
        format!("600 X {a} S1"),
        hand_over(625, a, c, &[b, d, e]),
        format!("2125 {ISOLATE_ALL}; 2125 Y {c} S2"),
        hand_over(2150, c, a, &[b, d]),
        hand_over(3650, a, c, &[b, d]),
        repair(5150, nodes),
    ];
    schedule.add(phases.join("; "));
}

/// Node `a` leads twice, and some of the first replies from `b` arrive in its second term.
pub(super) fn leads_twice(schedule: &mut Schedule) {
    let nodes @ [a, b, c, d, e] = schedule.cluster();
    let phases = [
        begin(nodes),
        format!("600 heal {a}-{b}; 600 X {a} S1; 625 Y {a} S2; 650 Z {a} S3"),
        format!("765 hold every {b}-{a} 3450; 865 clear"),
        hand_over(865, a, c, &[d, e]),
        format!("2365 heal {c}-{a}; 2365 X1 {c} S4"),
        hand_over(2640, c, a, &[c, d]),
        format!("4140 {ISOLATE_ALL}; 4140 heal {a}-{b}{d}; 4140 block {a}-{b}; 4140 Y1 {a} S5"),
        repair(4465, nodes),
    ];
    schedule.add(phases.join("; "));
}

/// Node `a` has the longest log, but lacks a committed entry.
pub(super) fn longer_log(schedule: &mut Schedule) {
    let nodes @ [a, b, c, d, e] = schedule.cluster();
    let phases = [
        begin(nodes),
        format!("600 X {a} S1; 625 Y {a} S2"),
        hand_over(650, a, c, &[b, d, e]),
        format!("2150 Z {c} S3"),
        hand_over(2375, c, a, &[b, d]),
        repair(3875, nodes),
    ];
    schedule.add(phases.join("; "));
}
