//! Checks that competing requests and kinds of message can be told apart.

use std::collections::{BTreeMap, BTreeSet};

use quorate_catalog::{PROTOCOLS, diagrams};
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, NodeId};
use quorate_diagram::{
    ClusterDiagram, ClusterOptions, ClusterPicture, Emphasis, Highlights, LessonPictureOptions,
    ProtocolDiagram, Selection, Shape, Size,
};
use quorate_player::{Guide, Narrative, Track};
use quorate_simulator::Timeline;

use super::{find_by_class, texts, timeline};

const DUEL: &str = "basic-paxos n3 c2 d10 k1 w0~1 X A S5~1 Y C S6";

/// Draws free play with room for every name.
fn picture(run: &Timeline, size: Size) -> Shape {
    picture_with(run, size, Selection::Nothing)
}

fn picture_with(run: &Timeline, size: Size, selection: Selection) -> Shape {
    let options = ClusterOptions { size, shows_facts: true, ..ClusterOptions::default() };
    let named = run.world().in_flight().map(|it| it.id).collect();
    let emphasis = Emphasis { named, ..Emphasis::default() };
    let highlights = Highlights { emphasis, selection, ..Highlights::default() };
    ClusterPicture::new(run, &options, &highlights, true).shape
}

/// The texts of the shapes with a class and the color of a client.
fn colored(shape: &Shape, class: &str, color: &str) -> Vec<String> {
    let shapes = find_by_class(shape, class).into_iter().filter(|it| it.class().contains(color));
    let visible = |it| [find_by_class(it, "glyph"), find_by_class(it, "tag")].concat();
    let text = |it| match &visible(it)[..] {
        [] => texts(it).concat(),
        parts => parts.iter().map(|it| it.content()).collect(),
    };
    shapes.map(text).collect()
}

#[test]
fn each_request_colors_its_messages_and_promises() {
    let size = Size::new(860.0, 540.0);
    let preparing = picture(&timeline(DUEL, 17), size);
    assert_eq!(colored(&preparing, "message", "contender-1"), ["Prepare 1.0"; 2]);
    assert_eq!(colored(&preparing, "message", "contender-2"), ["Prepare 1.2"; 2]);
    assert_eq!(colored(&preparing, "fact", "contender-1"), ["promised 1.0", "SET x 5, pending"]);
    assert!(find_by_class(&preparing, "key-entry").is_empty(), "a name needs no key");
    let replying = picture(&timeline(DUEL, 28), size);
    assert_eq!(colored(&replying, "message", "contender-2"), ["✓ Promise 1.2"; 2]);
    assert!(colored(&replying, "message", "contender-1").contains(&"✗ Nack 1.0".to_owned()));
    let decided = picture(&timeline(DUEL, 900), size);
    assert_eq!(colored(&decided, "fact", "contender-2")[..3], ["learned 6"; 3]);
}

#[test]
fn a_selected_message_gets_a_label_only_if_its_marker_has_none() {
    let run = timeline(DUEL, 17);
    let selection = Selection::Message(run.world().in_flight().next().expect("a Prepare").id);
    for (size, labels) in [(Size::new(860.0, 540.0), 0), (Size::new(240.0, 300.0), 1)] {
        let shape = picture_with(&run, size, selection);
        assert_eq!(find_by_class(&shape, "message-label").len(), labels);
    }
}

#[test]
fn a_short_marker_names_its_client() {
    let narrow = picture(&timeline(DUEL, 17), Size::new(240.0, 300.0));
    assert_eq!(colored(&narrow, "message", "contender-1")[0], "X");
}

#[test]
fn two_kinds_never_share_a_short_marker() {
    for meta in PROTOCOLS.iter().map(|it| it.meta()) {
        let has_clients = !matches!(meta.id, "swim" | "detectors" | "bully");
        let writes = if has_clients { "c1~500 X L S5~1500 X L G" } else { "c0" };
        let mut run = timeline(&format!("{} n5 {writes}~1700 crash A~2400 start A", meta.id), 0);
        let mut diagram = ClusterDiagram::new(run.world(), &ClusterOptions::default());
        let mut kinds = BTreeMap::new();
        while run.clock() < 3_000 * MILLISECOND && run.step() {
            diagram.update(run.world());
            for message in diagram.messages.iter().filter(|it| !it.marker.glyph.is_empty()) {
                let kind = kinds.entry(message.marker.glyph.clone()).or_insert(message.kind);
                assert_eq!(*kind, message.kind, "{}: {:?}", meta.id, message.marker);
            }
        }
        assert!(!kinds.is_empty(), "{}", meta.id);
    }
}

#[test]
fn names_are_decided_once_for_each_sentence() {
    for (script, expected) in [(DUEL, &[true][..]), ("zab n5 c0", &[false, true])] {
        let (mut run, mut narrative) = (timeline(script, 0), Narrative::default());
        let (mut guide, mut decisions) = (Guide::default(), BTreeMap::new());
        for _ in 0..400 {
            let track = Track { timeline: &mut run, narrative: &mut narrative };
            guide.advance(&mut [track], 100.0, &|| true);
            let has_room = narrative.has_room_for_names(&run);
            let Some(line) = narrative.lines(&run).pop() else { continue };
            let sentence = (line.event, line.text.render(Language::English));
            assert_eq!(*decisions.entry(sentence).or_insert(has_room), has_room, "{script}");
        }
        assert_eq!(Vec::from_iter(BTreeSet::from_iter(decisions.into_values())), expected);
    }
}

#[test]
fn the_table_of_ballots_keeps_its_columns() {
    for width in [288.0, 400.0, 520.0] {
        let mut run = timeline(DUEL, 0);
        let options = LessonPictureOptions { size: Size::new(width, 340.0), ..Default::default() };
        let mut edges = BTreeSet::new();
        while run.clock() < 200 * MILLISECOND && run.step() {
            let table = ProtocolDiagram::main_table(diagrams("basic-paxos"), &run, &options);
            let id = format!("ballots/column/{}", NodeId::new(1));
            let column = table.elements.iter().find(|it| it.id == id).expect("a column").area;
            edges.insert([column.left, column.right].map(|it| it.round() as i64));
        }
        assert_eq!(edges.len(), 1, "{width}: {edges:?}");
    }
}
