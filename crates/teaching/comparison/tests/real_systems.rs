//! Comparisons with measurements of etcd and ZooKeeper, which are in `docs/measurements.md`.

use quorate_comparison::Figure;
use quorate_core::NodeId;

use crate::common::{compare, compare_with_seed};

const REGIONS: &str = include_str!("regions.script");

#[test]
fn write_latency_is_within_35_ms_of_etcd_and_zookeeper() {
    let compared = compare(REGIONS);
    for (row, measured) in [[234, 303, 150], [238, 300, 146]].into_iter().enumerate() {
        assert_eq!(compared.results[row].leader(), Some(NodeId::new(2)));
        for (simulated, real) in compared.by_region(row, Figure::WriteP50).into_iter().zip(measured)
        {
            assert!(simulated.abs_diff(real) <= 35, "{simulated} ms, but {real} ms in reality");
        }
    }
}

/// The real clients also tried again every 50 ms.
#[test]
fn the_stall_after_a_leader_crash_is_within_15_percent_of_etcd() {
    let (setting, _) = REGIONS.split_once("5s probe").expect("the script has a probe");
    let script = format!(
        "{setting}5s probe 50ms reads 0% timeout 50ms\n7s crash leader\n14s probe off\n17s end"
    );
    let stalls = Vec::from_iter(
        (1..=20).map(|seed| compare_with_seed(&script, seed).by_region(0, Figure::WriteStall)),
    );
    for (region, real) in [1_712_u64, 1_724].into_iter().enumerate() {
        let mut stalls = Vec::from_iter(stalls.iter().map(|stalls| stalls[region]));
        stalls.sort_unstable();
        let median = stalls[(stalls.len() - 1) / 2];
        assert!(median.abs_diff(real) <= real * 15 / 100, "{median} ms, but {real} ms in reality");
    }
}
