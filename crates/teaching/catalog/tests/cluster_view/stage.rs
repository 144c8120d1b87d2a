//! Checks finished cluster pictures for covered text, and for anything missing or jumping.
//!
//! The cases depend only on their names, so the lists of exceptions hold in every tier.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use quorate_catalog::{COURSE, PROTOCOLS, diagrams, examples};
use quorate_conformance::legibility::{assert_only_listed, defects, parts};
use quorate_core::staging::{CLUSTER_PANEL, Highlight};
use quorate_core::time::MILLISECOND;
use quorate_core::{Digest, Language, NodeId, Tick};
use quorate_diagram::{
    ClusterDiagram, ClusterDrawing, ClusterOptions, ClusterPicture, EntryText, Frame, Highlights,
    LessonPictureOptions, Point, ProtocolDiagram, Shape, Size,
};
use quorate_lesson::{Lesson, Storyboard};
use quorate_simulator::Timeline;
use quorate_test_tiers::by_tier;

use super::{find_by_class, texts, timeline};

const MARKERS_MAX: usize = 8;
/// Beside a smaller node, the role may give way to the fact.
const ROLE_RADIUS_MIN: f64 = 18.0;
/// The frames that follow each action of a run.
const FRAMES: u64 = 10;
const FRAME_TICKS: Tick = 2 * MILLISECOND;
/// The distance by which a marker may step aside for others between two frames.
const SIDESTEP_MAX: f64 = 40.0;

fn random(case: &str, purpose: &str, bound: u64) -> u64 {
    Digest::of(&(case, purpose)) % bound
}

/// A size between those of a narrow embed and a laptop.
fn random_size(case: &str) -> Size {
    Size::new(358.0 + random(case, "width", 400) as f64, 285.0 + random(case, "height", 200) as f64)
}

/// Text that is covered, cut off or out of view.
fn illegible(shape: &Shape, size: Size) -> Vec<String> {
    let mut found: Vec<_> = defects(shape)
        .iter()
        .map(|it| format!("{:?}: {:?} {:?}", it.text, it.cause, it.obstacle))
        .collect();
    for part in parts(shape).iter().filter(|it| it.is_text()) {
        let (text, bounds) = (part.shape.content(), part.bounds);
        if bounds.x0 < 0.0 || bounds.y0 < 0.0 || bounds.x1 > size.width || bounds.y1 > size.height {
            found.push(format!("{text:?} is out of view"));
        }
        if text.strip_suffix('…').is_some_and(|it| it.ends_with(char::is_alphanumeric)) {
            found.push(format!("{text:?} is cut off"));
        }
    }
    found
}

/// A run with a write, a partition into two or three sides, a crash and a recovery.
fn random_script(case: &str, protocol: &str, nodes: u16) -> String {
    let mut names: Vec<_> = (0..nodes).map(|it| NodeId::new(it).to_string()).collect();
    names.sort_by_key(|it| random(case, it, u64::MAX));
    let cut = |purpose| {
        let (left, right) = names.split_at(1 + random(case, purpose, (nodes - 1).into()) as usize);
        format!("cut {}-{}", left.concat(), right.concat())
    };
    let clients = if matches!(protocol, "swim" | "detectors" | "bully") {
        0
    } else {
        1 + random(case, "clients", 2)
    };
    let (seed, first, second, victim) =
        (random(case, "seed", 1_000), cut("first"), cut("second"), &names[1]);
    let write = if clients > 0 { "~500 X L S5" } else { "" };
    format!(
        "{protocol} n{nodes} c{clients} x{seed}{write}~800 {first}\
         ~1100 crash {victim}~1400 {second}~1700 heal"
    )
}

/// Watches consecutive frames.
#[derive(Default)]
struct Viewer {
    /// The position of each participant and marker in the previous frame.
    previous: BTreeMap<String, Point>,
    found: BTreeSet<String>,
    markers: usize,
}

impl Viewer {
    fn watch(&mut self, diagram: &ClusterDiagram, shape: &Shape) {
        let previous = std::mem::take(&mut self.previous);
        for participant in [find_by_class(shape, "node"), find_by_class(shape, "client")].concat() {
            let (id, at) = participant.id().zip(participant.offset()).expect("a participant");
            if previous.get(id).is_some_and(|it| *it != at) {
                self.found.insert(format!("{id} jumps"));
            }
            self.previous.insert(id.to_owned(), at);
            let node = diagram.nodes.iter().find(|it| it.at == at);
            let facts = find_by_class(participant, "fact");
            let fact = facts.first().map_or_else(String::new, |it| texts(it).concat());
            let needs_role = diagram.layout.radius >= ROLE_RADIUS_MIN
                && node.is_some_and(|it| !fact.starts_with(&it.label));
            let required: &[_] = match participant.class().starts_with("node") {
                true if needs_role => &["node-name", "label"],
                true => &["node-name"],
                false => &["name"],
            };
            let missing = required.iter().filter(|it| find_by_class(participant, it).is_empty());
            self.found.extend(missing.map(|it| format!("{id} has no {it}")));
        }
        let (drawn, key) = (find_by_class(shape, "message"), find_by_class(shape, "key-name"));
        for message in diagram
            .messages
            .iter()
            .filter(|it| !it.delivery.is_lost() && !it.is_waiting() && !it.is_blocked_by_partition)
        {
            let id = format!("message-{}", message.id);
            let shape =
                drawn.iter().find(|it| it.id() == Some(&id)).expect("every message is drawn");
            if find_by_class(shape, "marker").is_empty() {
                if previous.contains_key(&id) || diagram.messages.len() <= MARKERS_MAX {
                    self.found.insert(format!("{} has no marker", message.kind));
                }
                continue;
            }
            if !key
                .iter()
                .any(|it| it.content() == message.marker.name || it.content() == message.label)
            {
                self.found.insert(format!("{} is not in the key", message.kind));
            }
            let at = shape.offset().expect("a position");
            let speed =
                message.start.distance(message.end) / (message.arrives - message.sent) as f64;
            if previous
                .get(&id)
                .is_some_and(|it| it.distance(at) > speed * FRAME_TICKS as f64 + SIDESTEP_MAX)
            {
                self.found.insert(format!("{} jumps", message.kind));
            }
            self.previous.insert(id, at);
            self.markers += 1;
        }
    }

    /// Plays the frames after each action. Only an action may move a node to another seat.
    fn play(&mut self, run: &mut Timeline, options: &ClusterOptions) {
        let mut diagram = ClusterDiagram::new(run.world(), options);
        let (mut drawing, mut frame) = (ClusterDrawing::default(), Frame::default());
        let mut tables = BTreeSet::new();
        for start in (200..=1_700).step_by(300) {
            self.previous.retain(|id, _| ["node-X", "node-Y"].contains(&&**id));
            for index in 1..=FRAMES {
                run.advance(start * MILLISECOND + index * FRAME_TICKS, u64::MAX);
                diagram.update(run.world());
                drawing.update(&diagram, &Highlights::default());
                diagram.frame(run.clock(), &mut frame);
                let shape = drawing.shape(&diagram, &frame);
                self.watch(&diagram, &shape);
                if index == FRAMES {
                    // Markers are wider than their paths, and may brush what they pass.
                    let layers = shape.children().iter().filter(|it| it.class() != "messages");
                    let still = Shape::root("stage", options.size).with_all(layers.cloned());
                    self.found.extend(illegible(&still, options.size));
                }
            }
            tables.insert(self.read_table(run));
        }
        if tables.len() > 1 {
            self.found.insert(format!("the main table changes: {tables:?}"));
        }
    }

    /// Looks for every node in the main table of an embed, and returns the table's ID.
    fn read_table(&mut self, run: &Timeline) -> String {
        let setup = run.world().setup();
        let options = LessonPictureOptions { size: Size::new(288.0, 272.0), ..Default::default() };
        let table =
            ProtocolDiagram::main_table(diagrams(setup.protocol.meta().id), run, &options).shape;
        let names = (0..setup.nodes).map(|it| NodeId::new(it).to_string());
        // The epidemic curve counts the nodes instead.
        let is_curve = !find_by_class(&table, "fig-series").is_empty();
        let missing = names.filter(|it| !is_curve && !texts(&table).contains(&&**it));
        self.found.extend(missing.map(|it| format!("the main table omits {it}")));
        find_by_class(&table, "fig-panel")[0].attribute("data-element").expect("an ID").to_string()
    }
}

#[test]
fn free_play_has_nothing_covered_missing_or_jumping() {
    let (mut small, mut large, mut markers) = (BTreeSet::new(), BTreeSet::new(), 0);
    for protocol in PROTOCOLS.iter().map(|it| it.meta().id) {
        // The full tier adds only small clusters, which have no exceptions.
        let counts = [7].into_iter().chain((3..=5).cycle()).take(by_tier(4, 25));
        for (round, nodes) in counts.enumerate() {
            let language = Language::ALL[(round + protocol.len()) % Language::ALL.len()];
            let case = format!("{protocol} {round} n{nodes} {language:?}");
            let options = ClusterOptions {
                size: random_size(&case),
                language,
                shows_facts: true,
                ..Default::default()
            };
            let mut viewer = Viewer::default();
            viewer.play(&mut timeline(&random_script(&case, protocol, nodes), 0), &options);
            let Size { width, height } = options.size;
            let found = if nodes <= 5 { &mut small } else { &mut large };
            found.extend(viewer.found.iter().map(|it| format!("{case} {width}×{height}, {it}")));
            markers += viewer.markers;
        }
    }
    assert!(markers > 3_000, "only {markers} markers were drawn");
    assert!(small.is_empty(), "{small:#?}");
    assert_only_listed(&large, Path::new("tests/golden/free-play-defects.txt"));
}

#[test]
fn a_small_node_keeps_its_term() {
    for (protocol, word) in [("raft", "term "), ("multi-paxos", "ballot "), ("zab", "epoch ")] {
        let run = timeline(&format!("{protocol} n5 c1 x1 w0~900 X L S5"), 1_500);
        // The cluster views of an embed, a phone and a laptop.
        for size in [Size::new(398.0, 262.0), Size::new(374.0, 310.0), Size::new(640.0, 440.0)] {
            let options = ClusterOptions { size, shows_facts: true, ..Default::default() };
            let shape = ClusterPicture::new(&run, &options, &Highlights::default(), true).shape;
            for node in find_by_class(&shape, "node") {
                let count = texts(node).iter().filter(|it| it.starts_with(word)).count();
                assert_eq!(count, 1, "{protocol} at {size:?}: {:?}", texts(node));
            }
        }
    }
}

/// The highlights that have no element, and the highlighted messages that have no label.
fn missing(picture: &ClusterPicture, highlights: &Highlights) -> Vec<String> {
    let prefix = if highlights.is_second { "second/cluster/" } else { "cluster/" };
    let patterns =
        highlights.marks.iter().flat_map(Highlight::patterns).filter(|it| it.starts_with(prefix));
    let labels = find_by_class(&picture.shape, "message-label");
    let is_shown = |pattern: &&str| {
        let is_message =
            pattern[prefix.len()..].split_once('/').is_some_and(|it| it.0.contains('-'));
        let mut named =
            picture.elements.iter().filter(|it| quorate_core::staging::matches(pattern, &it.id));
        named.any(|it| {
            !is_message || labels.iter().any(|label| it.description.starts_with(label.content()))
        })
    };
    patterns.filter(|it| !is_shown(it)).map(|it| format!("{it} is missing")).collect()
}

#[test]
fn the_cluster_of_every_step_has_only_the_listed_defects() {
    quorate_catalog::install();
    let mut found = BTreeSet::new();
    for example in examples().chain(COURSE.examples()) {
        let name = example.name();
        let scenario = quorate_scenario::decode(example.script(), PROTOCOLS).expect(&name).scenario;
        let lesson = Lesson::new(example.lesson(), &scenario).expect(&name).expect(&name);
        let entries = if lesson.shows_commands() { EntryText::Command } else { EntryText::Epoch };
        let steps = example.lesson().steps.iter().enumerate();
        let mut storyboard = None;
        for (index, step) in steps.filter(|it| it.1.staging.panels.contains(&CLUSTER_PANEL)) {
            let storyboard = storyboard.get_or_insert_with(|| Storyboard::new(&lesson, &scenario));
            storyboard.seek_step(index);
            for language in Language::ALL {
                let case = format!("{name} {} {language:?}", index + 1);
                let size @ Size { width, height } = random_size(&case);
                let options = ClusterOptions {
                    size,
                    language,
                    entries,
                    staging: step.staging,
                    ..Default::default()
                };
                for (run, is_second) in storyboard.timelines().iter().zip([false, true]) {
                    let marks = step.highlights.clone();
                    let highlights =
                        Highlights { is_static: true, marks, is_second, ..Default::default() };
                    let picture = ClusterPicture::new(run, &options, &highlights, true);
                    let shape = Shape::root("", size).with(picture.shape.clone());
                    let all = [illegible(&shape, size), missing(&picture, &highlights)].concat();
                    found.extend(all.iter().map(|it| format!("{case} {width}×{height}, {it}")));
                }
            }
        }
    }
    assert_only_listed(&found, Path::new("tests/golden/cluster-defects.txt"));
}
