//! The built-in scenarios, and their picture.

use std::fmt::Write;

use quorate_catalog::{CLIENT_SCENARIOS, ClientScenario};
use quorate_comparison::{Figure, Timelines, Value};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_diagram::Shape;
use quorate_scenario::is_curve;

use crate::common::{Compared, compare, compare_with_seed, count};

#[test]
fn the_figures_of_each_scenario_are_as_recorded() {
    let mut report = String::new();
    for builtin in CLIENT_SCENARIOS.iter().filter(|builtin| !is_curve(builtin.script)) {
        let compared = compare(builtin.script);
        let table = compared.table();
        let _ = writeln!(report, "{}: {}\n{}", builtin.id, table.conditions(), table.summary());
        for (index, row) in compared.comparison.rows.iter().enumerate() {
            assert_eq!(table.warnings(index), [""; 0], "{}", builtin.id);
            let cells = Vec::from_iter(
                table.all_figures().into_iter().map(|figure| table.cell(index, None, figure).value),
            );
            let _ = writeln!(report, "  {}: {}", row.name(table.language), table.details(index));
            let _ = writeln!(report, "    {}", cells.join(" | "));
        }
    }
    expect_test::expect_file!["scenarios.txt"].assert_eq(&report);
}

/// Runs a built-in scenario with 20 seeds. Each must be fair, and have enough requests for medians.
fn check_note(id: &str, holds: impl Fn(&Compared)) {
    for seed in 1..=20 {
        println!("{id}, seed {seed}");
        let compared = compare_with_seed(ClientScenario::find(id).expect(id).script, seed);
        for (row, result) in compared.results.iter().enumerate() {
            assert_eq!(compared.table().warnings(row), [""; 0]);
            assert!(
                result.regions.iter().all(|region| region
                    .writes
                    .requests
                    .min(region.reads.requests)
                    >= 30)
            );
            let requests = || {
                result
                    .lanes
                    .marks()
                    .filter(|mark| !mark.operation.is_scripted)
                    .map(|mark| mark.operation.arrived)
            };
            let during_fault = requests()
                .filter(|time| result.disturbed.iter().any(|period| period.contains(time)));
            assert!(5 * during_fault.count() <= 2 * requests().count());
        }
        holds(&compared);
    }
}

// The default rows.
const RAFT: usize = 0;
const MULTI_PAXOS: usize = 1;
const ZAB: usize = 2;
const TOTEM: usize = 3;
const ANTI_ENTROPY: usize = 4;

#[test]
fn the_note_holds_that_a_minority_waits_or_risks_old_data() {
    check_note("west-cut-off", |compared| {
        for row in [RAFT, MULTI_PAXOS, ZAB] {
            assert_eq!(compared.table().leader(row).as_deref(), Some("B (east)"));
            assert!(compared.by_region(row, Figure::WriteStall)[2] > 3_000);
        }
        for row in [TOTEM, ANTI_ENTROPY] {
            assert!(compared.by_region(row, Figure::WriteStall)[2] < 3_000);
            assert!(compared.number(row, Figure::StaleReads) > 0);
        }
        let diverged = compared.results[TOTEM].report.diverged_keys.iter().flatten();
        assert_eq!(diverged.filter(|diverged| diverged.key.name() == "y").count(), 1);
    });
}

#[test]
fn the_note_holds_that_only_a_timeout_reveals_a_silent_server() {
    check_note("leader-hangs", |compared| {
        for row in [RAFT, MULTI_PAXOS, ZAB, TOTEM, ANTI_ENTROPY] {
            assert!(compared.number(row, Figure::WriteStall) >= 250 * MILLISECOND);
        }
        assert!(compared.number(RAFT, Figure::WriteStall) < 2 * SECOND);
    });
}

#[test]
fn the_note_holds_that_a_lone_nodes_write_dies_with_it() {
    check_note("lone-node", |compared| {
        let lost = [0, 1, 2].map(|row| compared.value(row, Figure::LostWrites));
        assert_eq!(lost, [0, 1, 1].map(|count| Some(Value::Number(count))));
    });
}

#[test]
fn the_note_holds_that_a_local_read_is_fast_but_can_be_old() {
    check_note("lagging-follower", |compared| {
        assert!(
            compared.number(0, Figure::StaleReads) > 0
                && compared.number(1, Figure::StaleReads) == 0
        );
        assert!(compared.by_region(0, Figure::ReadP50)[0] < 5);
        assert!(compared.by_region(1, Figure::ReadStall)[0] >= 300);
    });
}

#[test]
fn the_note_holds_that_tcp_turns_loss_into_delay() {
    check_note("lossy-network", |compared| {
        for row in [RAFT, MULTI_PAXOS, ZAB, ANTI_ENTROPY] {
            assert_eq!(compared.number(row, Figure::Unanswered), 0);
            let median = compared.number(row, Figure::WriteP50);
            assert!(compared.number(row, Figure::LongestWait) >= median + 30 * MILLISECOND);
        }
    });
}

#[test]
fn the_note_holds_that_waiting_for_other_nodes_pays_for_the_distance() {
    check_note("three-continents", |compared| {
        let raft = compared.by_region(RAFT, Figure::WriteP50);
        assert!(raft[0] >= 80 && raft.is_sorted(), "{raft:?}");
        for (raft, paxos) in raft.into_iter().zip(compared.by_region(MULTI_PAXOS, Figure::WriteP50))
        {
            assert!(raft.abs_diff(paxos) <= 10, "{raft} and {paxos} ms");
        }
        for (row, figure) in [(ZAB, Figure::ReadP50), (ANTI_ENTROPY, Figure::WriteP50)] {
            assert!(compared.by_region(row, figure).iter().all(|median| *median < 10));
        }
    });
}

#[test]
fn each_stale_read_is_a_mark_that_opens_its_run() {
    let compared = compare(ClientScenario::find("west-cut-off").expect("it exists").script);
    let stale: usize = compared.results.iter().map(|result| result.report.stale_reads.len()).sum();
    for width in [358.0, 1_184.0] {
        let url = |row: &quorate_comparison::Row, time| row.link(Some(time));
        let shape =
            Timelines { table: compared.table(), width, url: Some(&url), target: "_self" }.shape();
        let is_stale = |shape: &Shape| shape.class() == "client-stale-read";
        let is_mark = |link: &Shape| link.attribute(Timelines::MARK_TIME).is_some();
        let marks = count(&shape, &|link| is_mark(link) && count(link, &is_stale) == 1);
        // Marks in the same place are drawn once.
        assert!((stale / 2..=stale).contains(&marks), "{marks} marks for {stale} stale reads");
        let stops = count(&shape, &|it| it.tag() == "a" && it.attribute("tabindex").is_none());
        assert!((7..=15).contains(&stops), "{stops} tab stops");
    }
}

#[test]
fn a_long_run_has_no_more_marks_than_its_width_can_show() {
    let compared = compare("raft n3 c1 d1-2 ~ vs zab ~ 1s probe 20 ~ 60s end");
    assert!(compared.results[0].report.total.operations > 2_000);
    let shape = Timelines { table: compared.table(), width: 400.0, url: None, target: "" }.shape();
    assert!(count(&shape, &|it| it.class() == "client-answered") < 2 * 400);
}

fn texts(shape: &Shape, class: &str) -> Vec<String> {
    let own = shape.class().starts_with(class).then(|| shape.content().to_owned());
    own.into_iter().chain(shape.children().iter().flat_map(|child| texts(child, class))).collect()
}

#[test]
fn the_longest_bar_reads_as_the_summary_does() {
    let compared = compare(ClientScenario::find("west-cut-off").expect("it exists").script);
    let table = compared.table();
    let labels =
        texts(&Timelines { table, width: 860.0, url: None, target: "" }.shape(), "client-wait");
    let summary = table.summary();
    assert!(
        labels.iter().any(|label| summary.contains(&format!("was {label}."))),
        "{summary} {labels:?}"
    );
}

#[test]
fn the_time_axis_has_a_scale_in_the_narrowest_embed() {
    for builtin in CLIENT_SCENARIOS.iter().filter(|builtin| !is_curve(builtin.script)) {
        let compared = compare(builtin.script);
        let shape =
            Timelines { table: compared.table(), width: 280.0, url: None, target: "" }.shape();
        assert!(texts(&shape, "axis").len() > 1, "{}", builtin.id);
    }
}
