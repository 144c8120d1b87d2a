//! The verdict on a row's writes after a fault must not flatter.

use quorate_comparison::{CurvePicture, Stall, Survival, SurvivalVerdict};
use quorate_core::Language;

use crate::common::{compare, count, measure};

/// The outcomes of Raft, led by C, and of anti-entropy. X's home is A.
fn outcomes(actions: &str) -> [Option<Survival>; 2] {
    let compared = compare(&format!("raft n3 c1 d5\nvs anti-entropy\n{actions}\n12s end"));
    [0, 1].map(|row| Survival::of(&compared.results[row]))
}

fn is_client_timeout(outcome: Option<Survival>) -> bool {
    match outcome {
        Some(Survival::Resumes(stall)) => stall.is_client_timeout,
        other => panic!("{other:?}"),
    }
}

const PROBE: &str = "1s probe rate 20 reads 0% timeout 400ms\n8s probe off";

#[test]
fn keeping_on_needs_writes_before_and_after_the_fault() {
    assert_eq!(outcomes(PROBE), [None; 2]);
    assert_eq!(outcomes(&format!("{PROBE}\n3s crash B")), [Some(Survival::KeepsWriting); 2]);
    for late_or_early in
        ["7900ms crash B", "9s crash B", "500ms crash B", "3s pause B\n7900ms crash B"]
    {
        let actions = format!("{PROBE}\n{late_or_early}");
        assert_eq!(outcomes(&actions), [Some(Survival::Unknown); 2], "{late_or_early}");
    }
    // A repair is no fault, so the writes before it count.
    let repaired = format!("{PROBE}\n3s crash B\n9s start B");
    assert_eq!(outcomes(&repaired), [Some(Survival::KeepsWriting); 2]);
    let only_reads = "1s probe rate 20 reads 100%\n3s crash B";
    assert_eq!(outcomes(only_reads), [Some(Survival::Unknown); 2]);
}

#[test]
fn a_stall_is_only_a_timeout_if_the_cluster_could_serve() {
    let [raft, gossip] = outcomes(&format!("{PROBE}\n3s crash A"));
    assert_eq!(raft, Some(Survival::KeepsWriting));
    assert!(is_client_timeout(gossip));
    // An election, a slow link and a server that is up but cut off are more than that.
    assert!(!is_client_timeout(outcomes(&format!("{PROBE}\n3s crash C"))[0]));
    assert!(!is_client_timeout(outcomes(&format!("{PROBE}\n3s delay X-A 100ms"))[1]));
    assert!(!is_client_timeout(outcomes(&format!("{PROBE}\n3s cut X-A"))[1]));
}

#[test]
fn a_lost_majority_never_resumes() {
    assert_eq!(outcomes(&format!("{PROBE}\n3s crash BC"))[0], Some(Survival::NeverResumes));
}

#[test]
fn the_worst_seed_decides_the_verdict() {
    let resumes = |time| Survival::Resumes(Stall { time, is_client_timeout: time < 900_000 });
    let words = |outcomes: &[Survival]| {
        let verdict = SurvivalVerdict::new(outcomes).expect("there are outcomes");
        [vec![verdict.headline(Language::English)], verdict.remarks(Language::English)]
            .concat()
            .join(", ")
    };
    let keeps = Survival::KeepsWriting;
    assert_eq!(words(&[keeps, keeps]), "Keeps writing");
    assert!(words(&[keeps, Survival::Unknown, keeps]).starts_with("Unknown, in 1 of 3 runs"));
    assert_eq!(
        words(&[keeps, keeps, keeps, resumes(900_000), resumes(500_000)]),
        "Resumes after 500 ms, in 2 of 5 runs"
    );
    assert_eq!(
        words(&[keeps, resumes(1), Survival::NeverResumes]),
        "Never resumes, in 1 of 3 runs"
    );
}

#[test]
fn a_check_mark_needs_a_row_without_anomalies() {
    let script = "vary down B D\nplot write_stall\nraft n5 c3 d5\nvs raft reads=local\n\
                  1s probe rate 60 reads 50%\n3s crash $down\n8s probe off\n12s end";
    let measured = measure(script, 2);
    let table = measured.table();
    assert_eq!(
        table.point(1).survival(1).map(|verdict| verdict.worst),
        Some(Survival::KeepsWriting)
    );
    assert!(table.point(1).anomalies(1)[0].contains("stale read"));
    let shape = CurvePicture { table, width: 800.0, url: None, selected: None }.shape();
    assert_eq!(count(&shape, &|part| part.class() == "curve-icon is-good"), 2);
}
