//! Checks what free play shows beside nodes and clients.

use std::collections::BTreeSet;

use quorate_core::time::MILLISECOND;
use quorate_diagram::{ClusterDiagram, ClusterOptions, ClusterPicture, Highlights, Shape};

use super::{find_by_class, texts, timeline};

fn options() -> ClusterOptions {
    ClusterOptions { shows_facts: true, ..ClusterOptions::default() }
}

#[test]
fn each_node_shows_the_fact_that_matters() {
    let election = "raft n3 c0 d10 k1~10 cut C-AB~20 fire A election";
    for (script, time, expected) in [
        (election, 36, ["1 vote", "voted for A", "no vote yet"]),
        (election, 99, ["has #1", "has #1", "no vote yet"]),
        ("basic-paxos n3 c1 w0~10 X A S5", 300, ["learned 5"; 3]),
        ("two-phase-commit n3 c1 w0~10 X A S6", 900, ["$6", "$97", "$37"]),
        ("scuttlebutt n3 c1 w0~10 X A S5", 3_000, ["x = 5"; 3]),
        // A has missed the first rumor, but its value is the newest.
        ("rumor n3 c1 w0~5 cut A-BC~10 X B S5~3000 heal~3010 X A S6", 5_000, ["x = 6"; 3]),
        ("totem n3 c1 w0~600 X A S5", 900, ["delivered SET x 5"; 3]),
        (
            "direct-mail n3 c1 w0~10 X A S1~200 cut C-AB~210 X A S5",
            400,
            ["x = 5", "x = 5", "x = 1 (stale)"],
        ),
    ] {
        let picture =
            ClusterPicture::new(&timeline(script, time), &options(), &Highlights::default(), true);
        let facts = find_by_class(&picture.shape, "fact").into_iter().take(3);
        assert_eq!(Vec::from_iter(facts.map(|it| texts(it).concat())), expected, "{script}");
    }
}

#[test]
fn the_nodes_of_two_rings_with_one_number_show_different_names() {
    let run = timeline("totem n5 x7 w0~1000 cut AB-CDE", 2_500);
    let picture = ClusterPicture::new(&run, &options(), &Highlights::default(), true);
    let names = find_by_class(&picture.shape, "headline").into_iter().map(Shape::content);
    assert_eq!(Vec::from_iter(names), ["12·A", "12·A", "12·C", "12·C", "12·C"]);
}

#[test]
fn only_an_accused_node_shows_what_its_peers_believe() {
    for (script, time, expected) in [
        ("swim n3 c0~500 crash C", 9_000, &["dead to A,B"][..]),
        // Every peer has removed B, so none of them accuses it any longer.
        ("detectors n6 c0~500 crash B", 30_000, &[]),
    ] {
        let picture =
            ClusterPicture::new(&timeline(script, time), &options(), &Highlights::default(), true);
        let facts = find_by_class(&picture.shape, "fact").into_iter();
        assert_eq!(Vec::from_iter(facts.map(|it| texts(it).concat())), expected, "{script}");
    }
}

#[test]
fn a_zab_server_shows_each_phase_in_turn() {
    let mut run = timeline("zab n3 c0", 0);
    let mut facts = [Vec::new(), Vec::new(), Vec::new()];
    while run.clock() < 800 * MILLISECOND && run.step() {
        let picture = ClusterPicture::new(&run, &options(), &Highlights::default(), true);
        for (seen, fact) in facts.iter_mut().zip(find_by_class(&picture.shape, "fact")) {
            seen.push(texts(fact).concat());
            seen.dedup();
        }
    }
    for seen in facts {
        assert_eq!(seen[seen.len() - 4..], ["votes for C", "discovery", "syncing", "broadcast"]);
    }
}

#[test]
fn the_tally_stands_at_the_counting_node() {
    let run = timeline("raft n3 c0 d10 k1~10 cut C-AB~20 fire A election", 36);
    let picture = ClusterPicture::new(&run, &options(), &Highlights::default(), true);
    let tallies = find_by_class(&picture.shape, "node").into_iter().map(|node| {
        find_by_class(node, "tally").into_iter().map(|it| texts(it).concat()).collect::<Vec<_>>()
    });
    assert_eq!(Vec::from_iter(tallies), [vec!["A"], vec![], vec![]]);
}

#[test]
fn a_broadcast_request_has_no_line_to_a_single_node() {
    let run = timeline("fast-paxos n5 c1 w0 d50~400 X L S7", 420);
    let diagram = ClusterDiagram::new(run.world(), &options());
    assert_eq!((&*diagram.clients[0].pending, diagram.clients[0].server), ("SET x 7", None));
}

#[test]
fn a_site_names_the_transaction_of_its_state() {
    let run = timeline("two-phase-commit n3 c1 w0~10 X A A1~300 cut C-AB~310 X A A1", 400);
    let diagram = ClusterDiagram::new(run.world(), &options());
    let states: Vec<_> = diagram.nodes.iter().map(|it| (&*it.label, &*it.headline)).collect();
    assert_eq!(states[1..], [("prepared", "txn 2"), ("committed", "txn 1")]);
}

#[test]
fn free_play_shows_nothing_redundant_or_hidden() {
    let paused = "raft n3 c1 w0 d10~10 fire A election~200 pause B~210 X A S1~300 X A S2";
    for (script, time, text, count) in [
        ("basic-paxos n3 c1 w0~10 X A S5", 300, "learned", 0),
        ("rumor n5 c1 w0", 10, "no data", 0),
        ("totem n3 c1 w0", 600, "no data", 0),
        ("rumor n5~9 cut A-BCDE", 10, "cut off", 0),
        ("rumor n4~9 cut AB-CD", 10, "cut off", 2),
        (paused, 400, "held", 1),
    ] {
        let picture =
            ClusterPicture::new(&timeline(script, time), &options(), &Highlights::default(), true);
        let found = texts(&picture.shape).into_iter().filter(|it| *it == text);
        assert_eq!(found.count(), count, "{script}");
    }
}

#[test]
fn scuttlebutt_fills_the_nodes_that_have_the_latest_write() {
    let script = "scuttlebutt n3 c1 w0~10 X A S1~3000 cut C-AB~3010 X A S5~6000 crash B";
    for (time, expected) in [(2_900, 3), (5_900, 2), (6_100, 1)] {
        let picture =
            ClusterPicture::new(&timeline(script, time), &options(), &Highlights::default(), true);
        assert_eq!(find_by_class(&picture.shape, "has-update").len(), expected, "{time}");
    }
}

#[test]
fn a_large_cluster_hides_its_idle_links_but_keeps_them_selectable() {
    for (nodes, links, idle) in [(8, 28, 0), (9, 36, 36)] {
        let run = timeline(&format!("raft n{nodes} c0"), 600);
        let shape = ClusterPicture::new(&run, &options(), &Highlights::default(), true).shape;
        let counts = ["hit", "is-idle"].map(|it| find_by_class(&shape, it).len());
        assert_eq!(counts, [links, idle]);
    }
}

#[test]
fn markers_are_abbreviated_only_to_tell_kinds_apart() {
    let mut run = timeline("zab n5 c0", 0);
    let mut counts = [0; 2];
    while run.clock() < 400 * MILLISECOND && run.step() {
        let shape = ClusterPicture::new(&run, &options(), &Highlights::default(), true).shape;
        let kinds = BTreeSet::from_iter(
            ClusterDiagram::new(run.world(), &options()).messages.iter().map(|it| it.kind),
        );
        let mut glyphs = find_by_class(&shape, "glyph").into_iter().map(Shape::content);
        let has_letters = glyphs.any(|it| it.len() == 2 && it.is_ascii());
        assert!(!has_letters || kinds.len() > 1, "{kinds:?}");
        counts[usize::from(has_letters)] += 1;
    }
    assert!(counts.iter().all(|it| *it > 0), "{counts:?}");
}
