//! The figures of runs with costs.

use quorate_comparison::{Coverage, Figure, Resource, Value};

use crate::common::{compare, measure};

#[test]
fn throughput_reaches_the_bottlenecks_capacity_and_never_exceeds_it() {
    // For each write, an unbatched leader handles six messages and one entry. It sends two
    // messages, each with a header of 64 bytes, an entry of 32, and the value.
    let microseconds_per_write: u32 = 6 * 100 + 400;
    let bytes_per_write: u32 = 2 * (64 + 32 + 904);
    // Each capacity is in writes per second.
    let limits = [
        ("message 100us entry 400us", Resource::Cpu, 1_000_000 / microseconds_per_write),
        ("bandwidth 1MB value 904", Resource::Bandwidth, 1_000_000 / bytes_per_write),
    ];
    for (costs, resource, capacity) in limits {
        for rate in [capacity * 12 / 10, capacity * 4] {
            let script = format!(
                "vary seed 1 2\nraft nodes=3 clients=1 delay=200us disk=1ms batch=1 seed=$seed \
                 electionmin=2000 electionmax=4000 heartbeat=500\n0 cost {costs}\n\
                 1s probe rate {rate} reads 0% timeout 60s\n7s end"
            );
            for result in measure(&script, 1).table().results {
                let bottleneck = result.bottleneck().expect("a node is busy");
                assert_eq!(
                    (Some(bottleneck.node), bottleneck.resource),
                    (result.leader(), resource)
                );
                assert_eq!(bottleneck.load, 100);
                let Some(Value::Number(tenths)) = Figure::Throughput.value(result, None) else {
                    panic!("the throughput is unknown");
                };
                let writes_per_second = tenths as f64 / 10.0;
                // The window's first responses are for work that was done just before it.
                let percent = 100.0 * writes_per_second / f64::from(capacity);
                assert!((95.0..=101.0).contains(&percent), "{percent}% at {rate} with {costs}");
            }
        }
    }
}

#[test]
fn a_table_states_the_costs_the_batching_and_the_bottleneck() {
    let script = "raft nodes=3 clients=3 delay=1ms batch=8\nvs multi-paxos\nvs zab\nvs totem\n\
                  vs anti-entropy\nvs nwr\nvs direct-mail\n\
                  0 cost message 50us bandwidth 1MB value 1kB\n\
                  2s probe rate 100 reads 0% keys 10\n6s probe off\n8s end";
    let measured = measure(script, 1);
    let table = measured.table();
    assert!(table.model_limits().starts_with("The costs are assumptions"));
    let text = format!("{}\n{}", table.conditions(), table.markdown(Coverage::Main));
    expect_test::expect_file!["cost-table.txt"].assert_eq(&text);
}

#[test]
fn only_a_run_with_costs_has_their_figures() {
    let compared = compare("raft clients=3\nvs zab\n5s end");
    for figure in [Figure::Throughput, Figure::BytesPerRequest, Figure::Load] {
        assert_eq!(compared.value(0, figure), None);
    }
    assert_eq!(compared.results[0].bottleneck(), None);
}

#[test]
fn a_row_warns_of_overload() {
    let compared =
        compare("raft clients=3\nvs zab\n0 cost message 20ms\n1s probe rate 100\n5s end");
    let warnings = compared.table().warnings(0);
    assert!(warnings.iter().any(|warning| warning.contains("was overloaded")), "{warnings:?}");
    assert!(compared.results[0].violations.is_empty());
}
