//! Checks that experiments reproduce the published results.
//!
//! Seeds are fixed, so the tests are deterministic. The tolerances still allow for sampling error,
//! so other seeds would pass too. The ignored tests run nightly and use as many trials as the
//! papers.

use quorate_experiment::{Cell, Row};
use quorate_test_tiers::by_tier;

use crate::common::start_experiment;

/// A finished experiment.
struct Table {
    columns: Vec<&'static str>,
    rows: Vec<Row>,
}

/// Runs an experiment to completion.
fn run_experiment(id: &str, settings: &[(&str, &str)]) -> Table {
    let mut run = start_experiment(id, settings);
    assert!(run.advance(u64::MAX).is_complete(), "a trial of {id} was aborted");
    let columns = run.experiment().columns.iter().map(|column| column.id).collect();
    Table { columns, rows: run.rows() }
}

impl Table {
    /// Returns the numeric value of a cell, if it has one.
    fn get(&self, row: &Row, column: &str) -> Option<f64> {
        let index = self.columns.iter().position(|id| *id == column);
        match row[index.unwrap_or_else(|| panic!("unknown column {column}"))] {
            Cell::Count(count) => Some(count as f64),
            Cell::Number(number) => Some(number),
            Cell::Nothing | Cell::Absent | Cell::Word(_) => None,
        }
    }

    /// Returns the numeric value of a cell, and panics if it is empty.
    fn number(&self, row: &Row, column: &str) -> f64 {
        self.get(row, column).unwrap_or_else(|| panic!("{column} is empty in {row:?}"))
    }
}

const QUANTILES: [&str; 5] = ["p5", "p25", "p50", "p75", "p95"];

/// The RMS log ratio of measured to published quantiles.
fn rms_log_ratio(table: &Table, quantiles: &[&str]) -> f64 {
    let mut log_ratios = Vec::new();
    for row in &table.rows {
        for quantile in quantiles {
            let published = table.get(row, &format!("published_{quantile}"));
            if let Some(published) = published {
                log_ratios.push(libm::log(table.number(row, quantile) / published));
            }
        }
    }
    assert!(log_ratios.len() > 10, "only {} quantiles compared", log_ratios.len());
    let sum_of_squares: f64 = log_ratios.iter().map(|it| it * it).sum();
    (sum_of_squares / log_ratios.len() as f64).sqrt()
}

/// Timeout ranges that are wide enough for most elections to finish within two rounds.
const WIDE_RANGES: &str = "150..155,150..175,150..200,150..300,12..24,25..50,50..100,100..200";

#[test]
fn reproduces_figure_16() {
    let table = run_experiment("raft-election", &[("ranges", WIDE_RANGES), ("trials", "250")]);
    let rms_error = rms_log_ratio(&table, &QUANTILES);
    assert!(rms_error < 0.13, "{rms_error}");
}

/// Wider timeout ranges cause fewer split votes, as the upper graph of Figure 16 shows.
#[test]
fn randomized_timeouts_reduce_split_votes() {
    let ranges = "150..151,150..155,150..175,150..200";
    let table = run_experiment("raft-election", &[("ranges", ranges), ("trials", "200")]);
    let p95: Vec<f64> = table.rows.iter().map(|row| table.number(row, "p95")).collect();
    assert!(p95.windows(2).all(|pair| pair[0] > pair[1] * 1.03), "{p95:?}");
    // The paper reports a large improvement when the timeout range widens from 1 ms to just 5 ms.
    let p50: Vec<f64> = table.rows.iter().map(|row| table.number(row, "p50")).collect();
    assert!(p50[0] > 3.0 * p50[1], "{p50:?}");
}

/// With a fixed timeout, split votes repeat until random timer delays add up and one candidate
/// times out well before the others. This almost always takes many rounds.
#[test]
fn fixed_timeouts_split_votes_until_timers_drift() {
    let range = ("ranges", "150..150");
    let table = run_experiment("raft-election", &[range, ("trials", "500")]);
    let [row] = table.rows.as_slice() else { panic!("expected one row") };
    assert_eq!(table.number(row, "trials"), 50.0);
    let p50 = table.number(row, "p50");
    assert!((0.6..1.6).contains(&(p50 / table.number(row, "published_p50"))), "{p50}");
    // The distribution should have a sharp lower bound, since all fixed-timeout elections in the
    // paper took over 10 s. An exponential distribution would fail this check, because its p5 is
    // only 1/14 of its p50.
    assert!(table.number(row, "p5") > p50 / 7.0, "{row:?}");
    // With exact timers, the offset between the candidates' timers never grows.
    let exact = run_experiment("raft-election", &[range, ("trials", "50"), ("late", "0")]);
    let [row] = exact.rows.as_slice() else { panic!("expected one row") };
    assert_eq!(exact.get(row, "p50"), None, "{row:?}");
}

#[test]
fn the_papers_times_are_shown_only_for_the_papers_network() {
    let published = |settings: &[(&str, &str)]| {
        let settings = [&[("ranges", "150..300"), ("trials", "10")], settings].concat();
        let table = run_experiment("raft-election", &settings);
        table.get(&table.rows[0], "published_p50")
    };
    assert!(published(&[]).is_some());
    assert_eq!(published(&[("delay", "20000..30000")]), None);
    assert_eq!(published(&[("disk", "0..0")]), None);
}

#[test]
#[ignore = "takes a minute without optimization"]
fn reproduces_the_published_values_of_figure_16() {
    let table = run_experiment("raft-election", &[("trials", "1000")]);
    assert_eq!(table.rows.len(), 10);
    let assert_near = |range: (f64, f64), column: &str, tolerance: f64| {
        let matches_range =
            |row: &&Row| (table.number(row, "min_ms"), table.number(row, "max_ms")) == range;
        let row = table.rows.iter().find(matches_range);
        let row = row.expect("range exists");
        let published = table.number(row, &format!("published_{column}"));
        let measured = table.number(row, column);
        assert!((measured / published - 1.0).abs() < tolerance, "{range:?} {column}: {measured}");
    };
    // The values reported in the text of the paper.
    assert_near((150.0, 155.0), "p50", 0.1);
    assert_near((150.0, 200.0), "max", 0.25);
    assert_near((12.0, 24.0), "mean", 0.1);
    for row in &table.rows {
        let ratio = table.number(row, "p50") / table.number(row, "published_p50");
        assert!((0.9..1.1).contains(&ratio), "{ratio}: {row:?}");
    }
    let rms_error = rms_log_ratio(&table, &["p5", "p25", "p50", "p75", "p95", "p99"]);
    assert!(rms_error < 0.13, "{rms_error}");
}

/// Each measured rate is within four standard errors of the predicted probability.
#[test]
fn split_vote_rate_matches_formula() {
    let trials = by_tier("100", "20000");
    let latencies = "5..5,10..10,20..20,40..40";
    let settings = [("nodes", "5,7"), ("latency", latencies), ("trials", trials)];
    let table = run_experiment("split-vote", &settings);
    assert_eq!(table.rows.len(), (3 + 4) * 4);
    for row in &table.rows {
        let formula = table.number(row, "formula");
        let standard_error = (formula * (1.0 - formula) / table.number(row, "trials")).sqrt();
        let deviation = (table.number(row, "measured") - formula).abs() / standard_error;
        assert!(deviation < 4.0, "{deviation} standard errors off: {row:?}");
    }
}

/// The formula reproduces the values in the thesis.
#[test]
fn split_vote_formula_matches_thesis() {
    let table = run_experiment("split-vote", &[("nodes", "5,7,9"), ("trials", "1")]);
    let mut comparison_count = 0;
    for row in &table.rows {
        let (formula, published) = (table.get(row, "formula"), table.get(row, "published"));
        if let (Some(formula), Some(published)) = (formula, published) {
            comparison_count += 1;
            // Most of the published values are approximate.
            assert!((formula - published).abs() < 0.03, "{row:?}");
        }
    }
    assert_eq!(comparison_count, 9);
}

/// The thesis reports a mean election time of about 475 ms with one failed server, and 650 ms with
/// two. The 99.9th percentiles are 1.5 s and 3 s.
#[test]
fn wan_election_time_matches_thesis() {
    let (trials, tolerance) = by_tier(("1500", 0.07), ("10000", 0.05));
    let table = run_experiment("availability", &[("trials", trials)]);
    let mut comparison_count = 0;
    for row in &table.rows {
        let Some(published) = table.get(row, "published_mean") else { continue };
        comparison_count += 1;
        let measured = table.number(row, "mean");
        assert!((measured / published - 1.0).abs() < tolerance, "{row:?}");
        let tail = table.number(row, "p999") / table.number(row, "published_p999");
        assert!((0.7..1.15).contains(&tail), "{row:?}");
    }
    assert_eq!((table.rows.len(), comparison_count), (3, 2));
}

/// The thesis (§9.5) finds that different log lengths barely affect election time.
#[test]
fn log_lengths_barely_affect_election_time() {
    let mean = |logs| {
        let table = run_experiment("availability", &[("trials", "400"), ("logs", logs)]);
        table.rows.iter().map(|row| table.number(row, "mean")).collect::<Vec<_>>()
    };
    for (same, different) in mean("same").into_iter().zip(mean("different")) {
        assert!((different / same - 1.0).abs() < 0.25, "{same} {different}");
    }
}

/// Measured costs match the theoretical values, except for up to one extra disk write. Quorate's
/// leaders finish their own disk write before they send messages, whereas Ongaro's thesis (§10.2.1)
/// overlaps the write with replication.
#[test]
fn command_cost_matches_theory() {
    let table = run_experiment("delays", &[]);
    let mut comparison_count = 0;
    for row in &table.rows {
        for column in ["delays", "answer_delays", "messages"] {
            if let Some(theory) = table.get(row, &format!("theory_{column}")) {
                comparison_count += 1;
                assert_eq!(table.number(row, column), theory, "{column} of {row:?}");
            }
        }
        if let Some(theory) = table.get(row, "theory_writes") {
            assert!((0.0..=1.0).contains(&(table.number(row, "writes") - theory)), "{row:?}");
        }
    }
    assert!(comparison_count >= 15, "{comparison_count}");
}

/// Fast Paxos takes two message delays. A collision adds one, two or four delays, depending on the
/// recovery strategy (Lamport, Fast Paxos, §3.4.3).
#[test]
fn collision_cost_matches_theory() {
    let table = run_experiment("collision", &[("nodes", "4,5,6,7,8,9")]);
    for row in &table.rows {
        assert_eq!(table.number(row, "delays"), table.number(row, "theory_delays"), "{row:?}");
    }
    let delays = |recovery: Cell| {
        let mut rows = table.rows.iter();
        let row = rows.find(|row| row[..2] == [Cell::Word("fast-paxos"), recovery]);
        table.number(row.expect("one row per recovery strategy"), "delays")
    };
    let recoveries = ["uncoordinated", "coordinated", "restart"].map(Cell::Word);
    assert_eq!(delays(Cell::Nothing), 2.0);
    assert_eq!(recoveries.map(delays), [3.0, 4.0, 6.0]);
}

/// Agarwal §4.4: below saturation, agreed delivery takes half a rotation and safe delivery takes
/// two rotations, regardless of load.
#[test]
fn totem_latency_depends_on_ring_size_not_load() {
    let table =
        run_experiment("totem", &[("nodes", "4,8,16"), ("load", "500,2000"), ("trials", "2")]);
    for row in &table.rows {
        for metric in ["agreed_ms", "safe_ms", "utilisation"] {
            let [measured, formula] = [metric.to_owned(), format!("formula_{metric}")]
                .map(|column| table.number(row, &column));
            assert!((measured / formula - 1.0).abs() < 0.1, "{metric}: {row:?}");
        }
    }
    let saturated = run_experiment("totem", &[("nodes", "16"), ("load", "8000"), ("trials", "1")]);
    let row = &saturated.rows[0];
    assert_eq!(saturated.get(row, "agreed_ms"), None, "the ring should be saturated");
    assert!(saturated.number(row, "utilisation") > 0.8);
}

/// A bully election takes n² − n − 1 messages in the worst case (Garcia-Molina).
#[test]
fn bully_message_count_matches_formula() {
    let table = run_experiment("bully", &[("nodes", "3,4,5,6,8,10")]);
    assert_eq!(table.rows.len(), 12);
    for row in &table.rows {
        assert_eq!(table.get(row, "messages"), table.get(row, "formula"), "{row:?}");
    }
}

/// Detection time, mistake rate and mistake duration match the closed forms (Chen, Toueg and
/// Aguilera). On a lossy network, the φ accrual detector trades speed for accuracy.
#[test]
fn detector_metrics_match_formulas() {
    let table = run_experiment("detectors", &[("loss", "0,30"), ("trials", "60")]);
    assert_eq!(table.rows.len(), 8);
    for row in &table.rows {
        let metrics = [("detection_s", 0.06), ("mistakes_per_minute", 0.15), ("mistake_s", 0.15)];
        let formulas = ["formula_detection_s", "formula_mistakes", "formula_mistake_s"];
        for ((metric, deviation), formula) in metrics.into_iter().zip(formulas) {
            let (Some(measured), Some(formula)) = (table.get(row, metric), table.get(row, formula))
            else {
                continue;
            };
            assert!((measured - formula).abs() <= deviation * formula, "{metric}: {row:?}");
        }
    }
    let value_at = |row: usize, metric| table.number(&table.rows[row], metric);
    let (fixed, accrual) = (0, 4);
    assert!(
        value_at(accrual, "detection_s") < value_at(fixed, "detection_s"),
        "phi accrual should detect crashes faster without packet loss"
    );
    assert!(
        value_at(accrual + 1, "mistakes_per_minute")
            < value_at(fixed + 1, "mistakes_per_minute") / 4.0,
        "phi accrual should have fewer false positives under packet loss"
    );
}

/// Each member sends one ping and one ack per period at any cluster size. Detection time matches
/// the closed form, and all members learn of the crash soon after the first detection.
#[test]
fn swim_load_and_detection_time_match_formulas() {
    let table = run_experiment("swim", &[("nodes", "10,100"), ("loss", "0,5"), ("trials", "12")]);
    for row in &table.rows {
        let load = table.number(row, "messages_per_member_per_second");
        let formula = table.number(row, "formula_load");
        let (first, all) =
            (table.number(row, "first_detection_s"), table.number(row, "all_detection_s"));
        if table.number(row, "loss") == 0.0 {
            assert!((load - 2.0).abs() < 0.01, "{row:?}");
            assert_eq!(table.number(row, "false_dead"), 0.0, "{row:?}");
            assert!((first / table.number(row, "formula_first_s") - 1.0).abs() < 0.15, "{row:?}");
        }
        assert!((load / formula - 1.0).abs() < 0.05, "{row:?}");
        assert!(first <= all && all < first + 8.0, "{row:?}");
    }
}

/// Each probe failure rate is within four standard errors of the closed form.
#[test]
fn swim_probe_failure_rate_matches_formula() {
    let table = run_experiment("swim-probes", &[("loss", "5,20"), ("trials", "8")]);
    assert_eq!(table.rows.len(), 8);
    for row in &table.rows {
        let formula = table.number(row, "formula");
        let probes = table.number(row, "trials") * 16.0 * 250.0;
        let standard_error = (formula * (1.0 - formula) / probes).sqrt();
        let deviation = (table.number(row, "measured") - formula).abs() / standard_error;
        assert!(deviation < 4.0, "{deviation} standard errors off: {row:?}");
    }
}

/// Compares the results for 100 sites with reference values from an independent simulation of the
/// paper's rules (2,000 runs, standard errors below 0.05).
#[test]
fn anti_entropy_convergence_matches_reference() {
    let table = run_experiment("anti-entropy", &[("sites", "100"), ("runs", "150")]);
    let expected = [(12.31, 6.76), (9.73, 6.70), (6.53, 4.33)];
    assert_eq!(table.rows.len(), expected.len());
    for (row, (all, mean)) in table.rows.iter().zip(expected) {
        let tolerance = 4.0 * table.number(row, "cycles_all_se") + 0.05;
        assert!((table.number(row, "cycles_all") - all).abs() < tolerance, "{all}: {row:?}");
        assert!((table.number(row, "cycles_mean") - mean).abs() < 0.25, "{mean}: {row:?}");
    }
}

/// Checks the closed form for k-staleness, and the fraction of fresh reads in the WARS latency
/// model (Bailis et al.).
#[test]
fn staleness_matches_pbs_paper() {
    let common = [("trials", "3000"), ("versions", "2"), ("t", "0")];
    for (setting, formula) in
        [(("t", "0,10,45.5"), 5.0 / 9.0), (("latency", "lnkd-ssd"), 5.0 / 9.0), (("n", "2"), 0.75)]
    {
        let table = run_experiment("pbs", &[&common[..], &[setting]].concat());
        let (versions, times) = table.rows.split_first().expect("the table should have rows");
        assert!((table.number(versions, "formula") - formula).abs() < 1e-9, "{versions:?}");
        assert!((table.number(versions, "measured") - formula).abs() < 0.03, "{versions:?}");
        for row in times {
            let published = table.number(row, "published_fresh");
            let standard_error = (published * (1.0 - published) / 3_000.0).sqrt();
            assert!(
                (table.number(row, "fresh") - published).abs() < 4.0 * standard_error,
                "{row:?}"
            );
        }
    }
    let strict_quorum = run_experiment("pbs", &[&common[..], &[("r", "2"), ("w", "2")]].concat());
    assert_eq!(strict_quorum.number(&strict_quorum.rows[0], "measured"), 1.0);
    assert_eq!(strict_quorum.number(&strict_quorum.rows[1], "fresh"), 1.0);
    for column in ["read_p999_ms", "write_p999_ms"] {
        let published =
            strict_quorum.number(&strict_quorum.rows[1], &format!("published_{column}"));
        assert!(
            (strict_quorum.number(&strict_quorum.rows[1], column) / published - 1.0).abs() < 0.3,
            "{column}"
        );
    }
}
