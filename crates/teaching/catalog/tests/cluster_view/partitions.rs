//! Checks how network partitions are drawn in lessons.

use quorate_conformance::legibility::defects;
use quorate_core::staging::{ClusterDetail, Staging};
use quorate_core::{Language, Tone};
use quorate_diagram::{
    ClusterDiagram, ClusterDrawing, ClusterOptions, ClusterPicture, Frame, Highlights, Point,
    Shape, Size,
};

use super::lost_labels::polylines;
use super::{check_every_step, find_by_class, texts, timeline};
use crate::common::Failures;

const SIZES: [Size; 2] = [Size::new(840.0, 550.0), Size::new(390.0, 452.0)];

#[test]
fn sides_sit_together_and_few_nodes_move() {
    let diagram = |faults: &str| {
        let run = timeline(&format!("raft n5 c1 w0{faults}"), 30);
        ClusterDiagram::new(run.world(), &ClusterOptions::default())
    };
    let whole = diagram("");
    for (faults, order) in [
        ("~9 cut BDE-AC", "ACBDE"),
        ("~9 cut ABC-DE", "ABCDE"),
        ("~9 cut AE-BCD", "ABCDE"),
        ("~9 cut BE-ACD", "ADCBE"),
        ("~9 cut AE-BCD~9 cut B-CD", "ABCDE"),
        ("~9 cut AD-BCE~9 cut B-CE", "ABCED"),
        ("~9 cut AC-BDE~20 heal", "ABCDE"),
    ] {
        let split = diagram(faults);
        let seated =
            whole.nodes.iter().filter_map(|seat| split.nodes.iter().find(|it| it.at == seat.at));
        assert_eq!(seated.map(|it| it.id.to_string()).collect::<String>(), order);
        assert_eq!(split.clients, whole.clients);
    }
    let regions = diagram("~9 cut AC-BDE").partition.regions;
    let verdicts: Vec<_> = regions.iter().map(|it| (it.progress_label, it.tone)).collect();
    assert_eq!(verdicts, [("no quorum", Tone::Request), ("a quorum", Tone::Success)]);
}

#[test]
fn walls_avoid_nodes_and_stop_messages() {
    let mut stopped = 0;
    check_every_step(|context, failures| {
        for size in SIZES {
            let diagram = context.diagram(&context.worlds[0], size, Language::English);
            let distance = |at| distance_to_walls(&diagram, at);
            let is_clear = diagram.nodes.iter().all(|it| distance(it.at) > diagram.layout.radius);
            failures.check(is_clear, || format!("{}: a wall touches a node", context.name));
            for message in diagram.messages.iter().filter(|it| it.is_blocked_by_partition) {
                let last = message.start.lerp(message.end, message.stop_fraction);
                failures.check(distance(last) < 12.0, || format!("{}: {message:?}", context.name));
                stopped += 1;
            }
        }
    });
    assert!(stopped > 20, "only {stopped} messages stopped at a wall");
}

/// True if a horizontal ray from the point leaves the polygon.
pub(super) fn is_inside(at: Point, outline: &[Point]) -> bool {
    let edges = outline.iter().zip(outline.iter().cycle().skip(1));
    let crossings = edges.filter(|(from, to)| {
        (from.y > at.y) != (to.y > at.y)
            && at.x < from.lerp(**to, (at.y - from.y) / (to.y - from.y)).x
    });
    crossings.count() % 2 == 1
}

#[test]
fn an_isolated_node_stands_only_on_its_own_side() {
    for (nodes, clients) in (2..=9).flat_map(|nodes| [0, 1, 2].map(|it| (nodes, it))) {
        let rest = &"ABCDEFGHI"[1..nodes];
        let second = if nodes > 2 { format!("~9 cut B-{}", &rest[1..]) } else { String::new() };
        for (size, second) in SIZES.into_iter().flat_map(|it| [(it, ""), (it, &second)]) {
            let script = format!("raft n{nodes} c{clients} w0~9 cut A-{rest}{second}");
            let options = ClusterOptions { size, shows_facts: true, ..ClusterOptions::default() };
            let diagram = ClusterDiagram::new(timeline(&script, 10).world(), &options);
            for region in &diagram.partition.regions {
                let inside = diagram.nodes.iter().filter(|it| is_inside(it.at, &region.outline));
                assert_eq!(Vec::from_iter(inside.map(|it| it.id)), region.members, "{script}");
            }
        }
    }
}

/// Every division of the ring into two arcs, as the nodes of each.
fn arc_divisions(nodes: usize) -> impl Iterator<Item = [String; 2]> {
    let names = &"ABCDEFGHIJKMNOPQ"[..nodes];
    let bounds = (1..nodes).flat_map(move |end| (0..end).map(move |start| (start, end)));
    bounds.map(|(start, end)| {
        [names[start..end].to_owned(), [&names[..start], &names[end..]].concat()]
    })
}

#[test]
fn a_division_into_arcs_moves_no_node_and_its_wall_covers_nothing() {
    // A laptop, a phone and an embed.
    const VIEWS: [Size; 3] =
        [Size::new(768.0, 500.0), Size::new(390.0, 280.0), Size::new(400.0, 292.0)];
    let mut failures = Failures::default();
    let sizes = quorate_test_tiers::by_tier(vec![3, 4, 5, 6, 7, 9, 12], Vec::from_iter(3..=16));
    for (nodes, clients) in sizes.into_iter().flat_map(|nodes| [0, 2].map(|it| (nodes, it))) {
        let start = format!("raft n{nodes} c{clients} w0~1 fire B election");
        let whole = timeline(&start, 101);
        for [one, other] in arc_divisions(nodes) {
            let split = timeline(&format!("{start}~100 cut {one}-{other}"), 101);
            for size in VIEWS {
                let options =
                    ClusterOptions { size, shows_facts: true, ..ClusterOptions::default() };
                let before = ClusterDiagram::new(whole.world(), &options);
                let diagram = ClusterDiagram::new(split.world(), &options);
                for fault in wall_faults(&before, &diagram) {
                    failures.check(false, || {
                        format!("{one}-{other} c{clients} at {}: {fault}", size.width)
                    });
                }
            }
        }
    }
    failures.report();
}

fn wall_faults(before: &ClusterDiagram, diagram: &ClusterDiagram) -> Vec<String> {
    let mut faults = Vec::new();
    for (node, earlier) in diagram.nodes.iter().zip(&before.nodes) {
        if node.at != earlier.at {
            faults.push(format!("{} has moved", node.id));
        }
        if distance_to_walls(diagram, node.at) <= diagram.layout.radius {
            faults.push(format!("a wall crosses {}", node.id));
        }
        for region in &diagram.partition.regions {
            if is_inside(node.at, &region.outline) != region.members.contains(&node.id) {
                faults.push(format!("{} has the wrong tint", node.id));
            }
        }
    }

    let mut drawing = ClusterDrawing::default();
    let mut frame = Frame::default();
    drawing.update(diagram, &Highlights::default());
    diagram.frame(0, &mut frame);
    for defect in defects(&drawing.shape(diagram, &frame)) {
        if defect.obstacle.contains("partition-line") {
            faults.push(format!("a wall hides {:?}", defect.text));
        }
    }
    faults
}

fn distance_to_walls(diagram: &ClusterDiagram, at: Point) -> f64 {
    let walls = diagram.partition.boundaries.iter();
    let points =
        walls.flat_map(|it| (0..=100).map(|step| it[0].lerp(it[1], f64::from(step) / 100.0)));
    points.map(|it| it.distance(at)).fold(f64::MAX, f64::min)
}

#[test]
fn a_side_with_every_acceptor_is_not_said_to_lack_a_quorum() {
    let run = timeline("basic-paxos n6 Playout-separate~100 cut ABC-DEF", 200);
    let diagram = ClusterDiagram::new(run.world(), &ClusterOptions::default());
    assert_eq!(diagram.partition.regions[0].progress_label, "no proposer");
}

#[test]
fn a_label_follows_the_quorums_that_the_protocol_uses() {
    for (script, expected) in [
        (
            "multi-paxos n4 w0 accepts=2~100 fire A election~500 cut AB-CD",
            ["can commit, not elect", "no quorum"],
        ),
        ("zab n5 w0 observers=2~500 cut AB-CDE", ["a quorum", "no quorum"]),
        ("two-phase-commit n4 w0~500 cut AB-CD", ["can decide", "no coordinator"]),
    ] {
        let diagram =
            ClusterDiagram::new(timeline(script, 600).world(), &ClusterOptions::default());
        let labels = diagram.partition.regions.iter().map(|it| it.progress_label);
        assert_eq!(Vec::from_iter(labels), expected, "{script}");
    }
}

#[test]
fn a_caption_counts_the_running_nodes() {
    for script in ["raft n5~5 crash D~9 cut AB-CDE", "zab n5~5 pause D~9 cut AB-CDE"] {
        let diagram = ClusterDiagram::new(timeline(script, 10).world(), &ClusterOptions::default());
        let caption = diagram.partition.regions[1].caption(Language::English);
        assert_eq!(caption, "3 nodes, 2 running: no quorum");
    }
}

#[test]
fn a_best_effort_protocol_or_a_topic_has_no_quorum() {
    quorate_catalog::install();
    for script in ["rumor n5~9 cut AB-CDE", "two-generals~9 cut A-B"] {
        let diagram = ClusterDiagram::new(timeline(script, 10).world(), &ClusterOptions::default());
        assert_eq!(diagram.partition.regions[1].progress_label, "cut off from the rest");
    }
}

fn picture(script: &str, options: &ClusterOptions) -> Shape {
    ClusterPicture::new(&timeline(script, 11), options, &Highlights::default(), true).shape
}

#[test]
fn a_wall_opens_only_for_a_client_that_can_cross_it() {
    let options = ClusterOptions::default();
    let wall_length = |shape: &Shape| -> f64 {
        let pieces = polylines(find_by_class(shape, "partition-line")[0]);
        pieces.iter().map(|piece| piece[0].distance(piece[1])).sum()
    };
    let whole = wall_length(&picture("raft n5 c1 w0~9 cut AE-BCD", &options));
    for (actions, is_open, legend) in [
        ("cut AE-BCD~10 X C S5", true, "partition (clients can cross)"),
        ("cut AE-BCD~10 X A S5", false, "partition (clients can cross)"),
        ("cut AEX-BCD~10 X C S5", false, "partition"),
    ] {
        let shape = picture(&format!("raft n5 c1 w0~9 {actions}"), &options);
        assert_eq!(wall_length(&shape) < whole - 30.0, is_open, "{actions}");
        assert!(texts(&shape).contains(&legend), "{actions}");
    }
}

#[test]
fn a_step_without_notes_still_says_which_side_has_a_quorum() {
    let staging = Staging { hidden: &[ClusterDetail::Notes], ..Staging::default() };
    let shape = picture("raft n3 c0~9 cut A-BC", &ClusterOptions { staging, ..Default::default() });
    let titles = find_by_class(&shape, "region-title");
    let titles = Vec::from_iter(titles.iter().map(|title| texts(title).concat()));
    assert!(titles[0].ends_with("no quorum") && titles[1].ends_with("a quorum"), "{titles:?}");
}

#[test]
fn the_title_of_a_bottom_side_stands_on_its_tint() {
    for script in ["raft n5 c2 w0~9 cut AE-BCD", "raft n3 c2 w0~9 cut A-BC"] {
        for size in SIZES {
            let shape = picture(script, &ClusterOptions { size, ..ClusterOptions::default() });
            let title = find_by_class(&shape, "region-title")[0].offset().expect("a position");
            let tint = polylines(find_by_class(&shape, "region")[1]);
            assert!(tint.iter().any(|outline| is_inside(title, outline)), "{script}, {size:?}");
        }
    }
}
