//! The answers to the built-in questions that vary something. Those without costs hold for
//! 20 seeds. The others have thousands of requests for each seed, and run with 20 only in
//! the full tier.

use quorate_catalog::ClientScenario;
use quorate_comparison::{Figure, Limit, Resource, Stall, Survival, Table, Value};
use quorate_core::time::MILLISECOND;
use quorate_test_tiers::by_tier;

use crate::common::{Measured, measure};

fn answer(id: &str) -> Measured {
    let measured = measure(ClientScenario::find(id).expect(id).script, 20);
    let table = measured.table();
    assert_eq!(table.warnings(), [""; 0]);
    for point in table.points() {
        (0..table.curve.width()).for_each(|row| assert_eq!(point.warnings(row), [""; 0]));
    }
    measured
}

/// A time of each of three regions, in milliseconds. Every seed must give the same.
fn by_region(table: &Table<'_>, figure: Figure) -> [u64; 3] {
    [0, 1, 2].map(|region| match table.spread(0, Some(region), figure) {
        Some(range) if let (true, Value::Number(time)) = (range.min == range.max, range.min) => {
            time / MILLISECOND
        }
        other => panic!("{figure:?} of region {region} is {other:?}"),
    })
}

fn number(value: Value) -> u64 {
    match value {
        Value::Number(number) => number,
        Value::Never => panic!("it never ended"),
    }
}

#[test]
fn a_write_travels_to_the_leader_which_waits_for_its_nearest_majority() {
    let measured = answer("leader-placement");
    let writes = measured.table().points().map(|point| by_region(&point, Figure::WriteP50));
    assert_eq!(Vec::from_iter(writes), [[83, 161, 231], [161, 83, 301], [301, 371, 153]]);
}

#[test]
fn nearby_replicas_speed_up_reads_and_a_distant_majority_slows_writes() {
    let measured = answer("replica-placement");
    let points = || measured.table().points();
    let writes = points().map(|point| by_region(&point, Figure::WriteP50));
    assert_eq!(Vec::from_iter(writes), [[5, 83, 153], [5, 83, 153], [83, 161, 231]]);
    let reads = points().map(|point| by_region(&point, Figure::ReadP50));
    assert_eq!(Vec::from_iter(reads), [[2, 80, 150], [2, 2, 150], [2, 2, 2]]);
    for point in points().skip(1) {
        assert!(number(point.spread(0, None, Figure::StaleReads).expect("known").min) > 0);
    }
}

#[test]
fn raft_survives_a_lost_region_only_if_a_majority_is_elsewhere() {
    const RAFT: usize = 0;
    const ANTI_ENTROPY: usize = 1;
    let measured = answer("lost-region");
    let expected = [Survival::NeverResumes, Survival::KeepsWriting, Survival::KeepsWriting];
    for (point, expected) in measured.table().points().zip(expected) {
        let raft = point.survival(RAFT).expect("there is a fault");
        assert_eq!((raft.worst, raft.runs), (expected, 20));
        let gossip = point.survival(ANTI_ENTROPY).expect("there is a fault");
        assert!(
            matches!(gossip.worst, Survival::Resumes(Stall { is_client_timeout: true, .. })),
            "{gossip:?}"
        );
        assert_eq!(gossip.runs, 20);
    }
}

#[test]
fn a_short_timeout_deposes_leaders_and_a_long_one_prolongs_a_crash() {
    let measured = answer("election-timeout");
    let ranges = |figure| {
        Vec::from_iter(
            measured.table().points().map(|point| point.spread(0, None, figure).expect("known")),
        )
    };
    let changes = ranges(Figure::LeaderChanges);
    assert!(number(changes[0].min) > 1, "{changes:?}");
    assert!(changes[2..].iter().all(|range| range.max == Value::Number(1)), "{changes:?}");
    let stalls = ranges(Figure::WriteStall);
    assert!(stalls[1..].is_sorted_by_key(|range| range.median), "{stalls:?}");
    assert!(number(stalls[4].min) > 2_300 * MILLISECOND, "{stalls:?}");
}

/// A question with costs. Its rows may be overloaded, but must keep their leader and promises.
fn answer_with_costs(id: &str, quick_seeds: u64) -> Measured {
    let seeds = by_tier(quick_seeds, 20);
    let measured = measure(ClientScenario::find(id).expect(id).script, seeds);
    let table = measured.table();
    assert_eq!(table.warnings(), [""; 0]);
    for spread in table.spreads {
        assert_eq!((spread.violation, spread.is_inconclusive), (None, false));
        let changes = spread.range(Figure::LeaderChanges, None);
        assert!(changes.is_none_or(|range| range.max == Value::Number(0)));
    }
    measured
}

/// A row's median at each point.
fn medians(measured: &Measured, row: usize, figure: Figure) -> Vec<u64> {
    let ranges = measured.table().points().map(|point| point.spread(row, None, figure));
    ranges.map(|range| number(range.expect("known").median)).collect()
}

#[test]
fn batching_and_local_reads_raise_the_rate_at_which_a_cpu_saturates() {
    let measured = answer_with_costs("saturation", 1);
    let knees = [0, 1, 2].map(|row| measured.table().knee(row).expect("it saturates"));
    for (knee, expected) in knees.iter().zip([1_400, 3_200, 7_000]) {
        assert!(knee.throughput.abs_diff(expected) < expected / 10, "{knee:?}");
        let Limit::Resource(full) = knee.limit else { panic!("{knee:?}") };
        assert_eq!(
            (Some(full.node), full.resource),
            (measured.table().results[0].leader(), Resource::Cpu)
        );
    }
}

/// The tenths of a write per second are those measured with etcd 3.4.
#[test]
fn each_follower_takes_a_share_of_the_leaders_bandwidth_as_in_etcd() {
    let measured = answer_with_costs("cluster-size", 3);
    for (simulated, real) in
        medians(&measured, 0, Figure::Throughput).into_iter().zip([475, 234, 154])
    {
        assert!(simulated.abs_diff(real) <= real / 10, "{simulated}, but {real} in reality");
    }
    for result in measured.table().results {
        assert_eq!(result.bottleneck().map(|full| full.resource), Some(Resource::Bandwidth));
    }
}

#[test]
fn phase_1_for_every_value_doubles_the_messages_but_adds_few_bytes() {
    const EACH: usize = 0;
    const ONCE: usize = 1;
    let measured = answer_with_costs("basic-paxos-cost", 1);
    let ratio =
        |figure| 100 * medians(&measured, EACH, figure)[0] / medians(&measured, ONCE, figure)[0];
    assert!((180..=200).contains(&ratio(Figure::MessagesPerRequest)));
    assert!((105..=115).contains(&ratio(Figure::BytesPerRequest)));
    let knee = measured.table().knee(EACH).expect("it saturates");
    assert_eq!((knee.throughput, knee.limit), (200, Limit::Window));
    assert_eq!(measured.table().knee(ONCE), None);
}

#[test]
fn checksums_save_bytes_while_writes_are_rare_and_add_messages() {
    let measured = answer_with_costs("anti-entropy-cost", 1);
    let [everything, checksum, merkle] =
        [0, 1, 2].map(|row| medians(&measured, row, Figure::BytesPerRequest));
    assert!(3 * checksum[0] < everything[0] && 3 * merkle[0] < checksum[0]);
    assert!(10 * checksum[3] > 8 * everything[3]);
    let messages = [0, 1, 2].map(|row| medians(&measured, row, Figure::MessagesPerRequest)[0]);
    assert!(messages[0] < messages[1] && messages[1] < messages[2], "{messages:?}");
}
