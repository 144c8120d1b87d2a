//! Where a curve over the rate saturates, and why.

use quorate_comparison::{CurvePicture, Knee, Limit, Resource};

use crate::common::{count, measure};

fn knee(cluster: &str, actions: &str, rates: &str) -> Option<Knee> {
    let script = format!(
        "vary rate {rates}\n{cluster}\n{actions}\n1s probe rate $rate reads 0% timeout 60s\n4s end"
    );
    let measured = measure(&script, 1);
    let table = measured.table();
    let picture = CurvePicture { table, width: 800.0, url: None, selected: None }.shape();
    let lines = count(&picture, &|shape| shape.class() == "curve-knee");
    assert_eq!(lines > 0, table.knee(0).is_some());
    table.knee(0)
}

const RAFT: &str =
    "raft nodes=3 clients=1 delay=200us disk=1ms batch=1 electionmin=1000 electionmax=2000";

#[test]
fn a_knee_names_the_resource_that_is_full() {
    for (costs, resource) in
        [("message 1ms", Resource::Cpu), ("bandwidth 333kB value 904", Resource::Bandwidth)]
    {
        let knee = knee(RAFT, &format!("0 cost {costs}"), "400 50 200").expect(costs);
        assert!((140..=170).contains(&knee.throughput), "{knee:?}");
        assert!(
            matches!(knee.limit, Limit::Resource(full) if full.resource == resource),
            "{knee:?}"
        );
    }
}

#[test]
fn a_knee_names_the_window_if_no_resource_is_full() {
    // Two slots for each round trip of 20 ms.
    let cluster = "multi-paxos nodes=3 clients=1 delay=10ms disk=0 window=2";
    let knee = knee(cluster, "0 cost message 1us", "50 400");
    assert_eq!(knee, Some(Knee { throughput: 100, limit: Limit::Window }));
}

#[test]
fn a_higher_rate_names_the_limit_if_the_first_queue_is_too_short() {
    let script = "vary rate 250 1000\ntotem nodes=5 clients=3 delay=1-2ms\n\
        0 site east ABX\n0 site central CDY\n0 site west EZ\n\
        0 delay east-central 40ms\n0 delay central-west 80ms\n0 delay east-west 115ms\n\
        0 cost message 100us entry 100us\n\
        6s probe rate $rate reads 50% keys 10 timeout 10s\n8s probe off\n18s end";
    let knee = measure(script, 1).table().knee(0);
    assert_eq!(knee.map(|knee| knee.limit), Some(Limit::Window));
}

#[test]
fn a_knee_below_the_lowest_rate_has_a_sentence_but_no_line() {
    let script = format!(
        "vary rate 300 400\n{RAFT}\n0 cost message 1ms\n\
         1s probe rate $rate reads 0% timeout 60s\n4s end"
    );
    let measured = measure(&script, 1);
    let table = measured.table();
    assert_eq!(table.knee_sentences().len(), 1);
    let picture = CurvePicture { table, width: 800.0, url: None, selected: None }.shape();
    assert_eq!(count(&picture, &|shape| shape.class() == "curve-knee"), 0);
}

#[test]
fn there_is_no_knee_below_saturation_for_a_fault_or_for_a_lack_of_sessions() {
    assert_eq!(knee(RAFT, "0 cost message 1ms", "3 50 100"), None);
    assert_eq!(knee(RAFT, "0 cost message 1ms\n3s crash A", "50 400"), None);
    // The client's 256 sessions carry 1,280 requests a second.
    assert_eq!(
        knee(
            "zab nodes=3 clients=1 delay=1ms",
            "0 cost message 1us\n0 delay X-ABC 100ms",
            "100 3000"
        ),
        None
    );
}

#[test]
fn the_lowest_rate_beyond_the_knee_is_selected_unless_a_fault_has_a_verdict() {
    let first_selection = |fault: &str| {
        let script = format!(
            "vary rate 400 50 200\n{RAFT}\n0 cost message 1ms\n\
             2s probe rate $rate reads 0% keys 9 timeout 9s\n{fault}4s probe off\n9s end"
        );
        measure(&script, 1).table().first_selection()
    };
    assert_eq!(first_selection(""), Some(2));
    assert_eq!(first_selection("3s crash A\n"), None);
}
