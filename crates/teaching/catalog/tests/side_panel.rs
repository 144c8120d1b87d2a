//! Tests of the side panel in free play: what a laptop shows of it, and that it agrees with the
//! cluster view.

use std::collections::{BTreeMap, BTreeSet};

use quorate_catalog::{PROTOCOLS, diagrams};
use quorate_core::Language;
use quorate_core::staging::matches;
use quorate_core::time::MILLISECOND;
use quorate_diagram::{
    ClusterOptions, ClusterPicture, Highlights, LessonPictureOptions, PanelChoice, PanelPlaces,
    ProtocolDiagram, Shape, Size,
};
use quorate_simulator::Timeline;

use crate::diagrams::play;

/// The part of the side panel that a window of 1280×800 shows.
const VISIBLE: Size = Size::new(464.0, 642.0);

/// For each protocol and setting, the elements that must be in view whenever they exist.
const BEST: [(&str, &[&str]); 19] = [
    ("raft", &["logs", "votes/*"]),
    ("basic-paxos", &["ballots", "phases", "value/verdict"]),
    ("multi-paxos", &["logs", "promises/*/*"]),
    ("fast-paxos", &["rounds", "phases"]),
    ("zab", &["logs", "election/*/vote"]),
    ("bully", &["coordinators", "phases", "election/node/*"]),
    ("two-phase-commit", &["sites", "phases"]),
    ("three-phase-commit", &["sites", "phases"]),
    ("paxos-commit", &["sites", "votes/*/*"]),
    ("totem", &["messages", "ring/token/*"]),
    ("nwr", &["storage", "replicas/*"]),
    ("direct-mail", &["replicas"]),
    ("rumor", &["curve"]),
    ("anti-entropy", &["replicas"]),
    ("anti-entropy Pexchange-merkle", &["trees"]),
    ("anti-entropy n3 Pexchange-merkle", &["trees/*/*"]),
    ("scuttlebutt", &["versions", "exchange/node/*"]),
    ("detectors", &["verdicts", "suspicion/events"]),
    ("swim", &["members"]),
];

/// The height that `stage.css` gives the main table.
fn table_height(run: &Timeline) -> f64 {
    let rows = match run.world().processes().len() {
        ..=3 => 3.0,
        4..=5 => 5.0,
        6..=7 => 7.0,
        _ => 9.0,
    };
    120.0 + 44.0 * rows
}

/// Draws the main table and the panels below it.
fn draw(
    run: &Timeline,
    language: Language,
    choice: PanelChoice,
    places: &mut PanelPlaces,
) -> [ProtocolDiagram; 2] {
    let describe = diagrams(run.world().setup().protocol.meta().id);
    let size = Size::new(VISIBLE.width, table_height(run));
    let options = LessonPictureOptions { size, language, shows_facts: true, ..Default::default() };
    [
        ProtocolDiagram::main_table(describe, run, &options),
        ProtocolDiagram::side_panel(&describe, run, &options, choice, places),
    ]
}

fn draw_all(run: &Timeline) -> [ProtocolDiagram; 2] {
    draw(run, Language::English, PanelChoice::All, &mut PanelPlaces::default())
}

fn request_script(setup: &str) -> &'static str {
    if matches!(setup, "swim" | "detectors" | "bully") { "" } else { "~500 X L S5" }
}

#[test]
fn a_laptop_shows_the_best_diagrams_in_fixed_places() {
    assert!(PROTOCOLS.iter().all(|it| BEST.iter().any(|best| best.0 == it.meta().id)));
    let mut problems = BTreeSet::new();
    for ((setup, patterns), language) in BEST.into_iter().zip(Language::ALL.into_iter().cycle()) {
        let request = request_script(setup);
        let mut run = play(&format!("{setup} x7 w0{request}~900 crash B~0 end"));
        let (mut places, mut tops) = (PanelPlaces::default(), BTreeMap::new());
        for _ in 0..12 {
            let parts = draw(&run, language, PanelChoice::FirstThree, &mut places);
            for (part, offset) in parts.iter().zip([0.0, table_height(&run)]) {
                for pattern in patterns {
                    for element in part.elements.iter().filter(|it| matches(pattern, &it.id)) {
                        let bottom = offset + element.area.bottom;
                        if bottom > VISIBLE.height {
                            problems.insert(format!("{setup}: {} ends at {bottom}", element.id));
                        }
                        let panel = element.id.split('/').next();
                        let card = part.elements.iter().find(|it| Some(&*it.id) == panel);
                        let top = offset + card.expect("a card").area.top;
                        // The inset of a card depends on its scale.
                        if (*tops.entry(pattern).or_insert(top) - top).abs() > 1.0 {
                            problems.insert(format!("{setup}: {pattern} moves"));
                        }
                    }
                }
            }
            run.advance(run.clock() + 130 * MILLISECOND, u64::MAX);
        }
        let missing = patterns.iter().filter(|it| !tops.contains_key(it));
        problems.extend(missing.map(|it| format!("{setup}: {it} never appears")));
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

fn descendants(shape: &Shape) -> Vec<&Shape> {
    [shape].into_iter().chain(shape.children().iter().flat_map(descendants)).collect()
}

/// The clients' colors among a shape's classes.
fn colors(shape: &Shape) -> impl Iterator<Item = String> {
    shape.class().split(' ').filter(|it| it.starts_with("contender-")).map(str::to_owned)
}

fn element_colors(parts: &[ProtocolDiagram; 2], id: &str) -> Vec<String> {
    let shapes = parts.iter().flat_map(|it| descendants(&it.shape));
    let elements =
        shapes.filter(|it| it.attribute("data-element").is_some_and(|it| it.to_string() == id));
    Vec::from_iter(elements.flat_map(descendants).flat_map(colors).collect::<BTreeSet<_>>())
}

fn node_colors(run: &Timeline, node: &str) -> Vec<String> {
    let options = ClusterOptions { shows_facts: true, ..ClusterOptions::default() };
    let cluster = ClusterPicture::new(run, &options, &Highlights::default(), true).shape;
    let is_node = |it: &Shape| {
        it.class().starts_with("node ") && it.children().iter().any(|it| it.content() == node)
    };
    let nodes = descendants(&cluster).into_iter().filter(|it| is_node(it));
    nodes.flat_map(colors).collect()
}

#[test]
fn a_ballot_has_the_color_of_its_proposer() {
    let duel = play("basic-paxos n3 c2 d10 k1 w0~1 X A S5~1 Y C S6~28 end");
    let parts = draw_all(&duel);
    assert_eq!(node_colors(&duel, "A"), ["contender-1"]);
    assert_eq!(element_colors(&parts, "ballots/1.0/A"), ["contender-1"]);
    assert_eq!(node_colors(&duel, "C"), ["contender-2"]);
    for id in ["ballots/1.2/C", "ballots/promised/C", "ballots/1.2/outcome", "phases/prepare"] {
        assert_eq!(element_colors(&parts, id), ["contender-2"], "{id}");
    }
    let mut run = play("basic-paxos n3 c2 x3737481185 w0~400 ask X A S5~460 ask Y C S6~505 end");
    // C adopts the value of X, and with it that client's color.
    while node_colors(&run, "C") == ["contender-2"] && run.step() {}
    assert_eq!(node_colors(&run, "C"), ["contender-1"]);
    let parts = draw_all(&run);
    for id in ["ballots/promised/C", "phases/accept", "value/verdict"] {
        assert_eq!(element_colors(&parts, id), ["contender-1"], "{id}");
    }
}

#[test]
fn a_value_in_a_collision_has_one_color() {
    let parts = draw_all(&play("fast-paxos n5 c2 x1284686084 w0~400 X L S5~400 Y L S6~425 end"));
    for id in ["rounds/1/B", "rounds/accepted/B", "rounds/1/outcome"] {
        assert_eq!(element_colors(&parts, id), ["contender-2"], "{id}");
    }
    let shapes = descendants(&parts[0].shape);
    let blue = shapes.iter().map(|it| it.class()).filter(|it| it.ends_with("tone-lead"));
    assert_eq!(Vec::from_iter(blue), [""; 0]);
}

#[test]
fn no_panel_repeats_the_nodes_and_messages_of_the_cluster_view() {
    for id in PROTOCOLS.iter().map(|it| it.meta().id) {
        let run = play(&format!("{id} x7 w0{}~530 end", request_script(id)));
        let [_, below] = draw_all(&run);
        let repeats = ["messages", "ring/node/*", "replicas/*/owner"];
        let repeated =
            below.elements.iter().find(|it| repeats.iter().any(|id| matches(id, &it.id)));
        assert_eq!(repeated.map(|it| &it.id), None, "{id}");
    }
}

#[test]
fn the_epidemic_curve_follows_the_latest_rumor_in_the_words_of_the_cluster_view() {
    let run = play("rumor n12 c1 x7 w0~40 X L S5~4000 X L S6~4150 end");
    let [curve, _] = draw_all(&run);
    let text = curve.description.join("\n");
    assert!(text.contains("1 of 12 running nodes reached, 1 still spreading"), "{text}");
    assert!(text.contains("has not heard (susceptible): highest point shown 12"), "{text}");
    let shapes = descendants(&curve.shape);
    assert!(shapes.iter().any(|it| it.class().starts_with("fig-series fig-spreading")));
}

#[test]
fn a_vote_of_zab_names_the_history_behind_it() {
    let [_, below] = draw_all(&play("zab n5 c1 x7 w0~800 X L S5~1000 crash E~1290 end"));
    let vote = below.elements.iter().find(|it| it.id == "election/A/vote").expect("a vote");
    assert!(vote.description.ends_with("D, zxid 1:1"), "{}", vote.description);
    assert!(below.elements.iter().all(|it| it.id != "election/verdict"), "D no longer waits");
}

#[test]
fn the_merkle_trees_are_those_of_the_site_that_took_the_update() {
    let [trees, _] = draw_all(&play("anti-entropy n8 x7 w0 Pexchange-merkle~40 X G S5~900 end"));
    assert!(trees.elements.iter().any(|it| it.id == "trees/G"), "{:?}", trees.description);
}

#[test]
fn phase_2_lasts_until_the_coordinator_learns_the_value() {
    let run = play("fast-paxos n5 c2 x1284686084 w0~400 X L S5~400 Y L S6~465 end");
    let [table, below] = draw_all(&run).map(|it| it.description.join("\n"));
    assert!(table.contains("Quorum that chose 5"), "{table}");
    assert!(below.contains("Phase 2: Accept (current)"), "{below}");
}

#[test]
fn a_panel_is_tagged_as_past_once_its_subject_is_over() {
    for (end, is_past) in [(25, false), (200, true)] {
        let [_, below] = draw_all(&play(&format!("raft n3 w0 d10~20 fire A election~{end} end")));
        assert!(below.elements.iter().any(|it| it.id == "votes"));
        assert_eq!(below.elements.iter().any(|it| it.id == "votes/past"), is_past, "at {end} ms");
    }
}

#[test]
fn after_a_request_only_an_open_election_precedes_the_state_machines() {
    for (protocol, election) in
        [("raft", "votes"), ("multi-paxos", "promises"), ("zab", "election")]
    {
        let mut run = play(&format!("{protocol} n5 c1 x7 w0~800 X L S5~1500 crash leader~0 end"));
        let mut places = PanelPlaces::default();
        let mut first_tables = Vec::new();
        while run.clock() < 3_000 * MILLISECOND {
            run.advance(run.clock() + 10 * MILLISECOND, u64::MAX);
            let options = LessonPictureOptions {
                size: VISIBLE,
                shows_facts: true,
                has_sent_request: run.clock() > 800 * MILLISECOND,
                ..Default::default()
            };
            let (describe, choice) = (diagrams(protocol), PanelChoice::FirstThree);
            let panels =
                ProtocolDiagram::side_panel(&describe, &run, &options, choice, &mut places);
            let mut ids = panels.elements.into_iter().map(|element| element.id);
            first_tables.extend(ids.find(|id| id == "state" || id == election));
            first_tables.dedup();
        }
        let expected = [election, "state", election, "state"].map(str::to_owned);
        assert!(first_tables.ends_with(&expected), "{protocol}: {first_tables:?}");
    }
}

#[test]
fn the_token_of_a_second_ring_follows_that_of_the_first() {
    let (mut run, mut places) = (play("totem n5 x7 w0~1000 cut AB-CDE~900 end"), <_>::default());
    draw(&run, Language::English, PanelChoice::FirstThree, &mut places);
    run.advance(2_200 * MILLISECOND, u64::MAX);
    let [_, below] = draw(&run, Language::English, PanelChoice::FirstThree, &mut places);
    let cards = below.elements.iter().map(|it| &it.id).filter(|it| !it.contains('/'));
    assert_eq!(Vec::from_iter(cards), ["ring", "other-ring"]);
    assert!(below.elements.iter().all(|it| !it.id.contains("/node/")));
}
