//! Checks that clients and their lines stay out of the way in free play.

use quorate_core::staging::{ClusterDetail, Staging};
use quorate_diagram::{
    ClusterDiagram, ClusterDrawing, ClusterOptions, Element, Frame, Highlights, Point, Shape,
    Sides, Size,
};

use super::{find_by_class, timeline};

fn free_play(script: &'static str, time: u64, size: Size) -> (ClusterDiagram, Shape, Vec<Element>) {
    let timeline = timeline(script, time);
    let sides = Sides::new(timeline.world().setup().nodes, timeline.branch().actions());
    let hidden = &[ClusterDetail::Logs, ClusterDetail::Values, ClusterDetail::Progress];
    let staging = Staging { hidden, ..Staging::default() };
    let options = ClusterOptions { size, sides, staging, ..ClusterOptions::default() };
    let diagram = ClusterDiagram::new(timeline.world(), &options);
    let (mut drawing, mut frame) = (ClusterDrawing::default(), Frame::default());
    drawing.update(&diagram, &Highlights::default());
    diagram.frame(timeline.clock(), &mut frame);
    let (shape, elements) = (drawing.shape(&diagram, &frame), drawing.elements(&diagram, &frame));
    (diagram, shape, elements)
}

fn numbers(shape: &Shape, attribute: &str) -> Vec<f64> {
    let text = shape.attribute(attribute).map(ToString::to_string).unwrap_or_default();
    text.split(['M', 'L', ' ']).filter_map(|it| it.parse().ok()).collect()
}

#[test]
fn a_client_that_changes_sides_stays_outside_the_ring() {
    for (script, time, size) in [
        ("raft n8 x36~339 cut A-BCDEFGH~534 crash D", 1053, Size::new(1120.0, 590.0)),
        ("multi-paxos n7 x55~294 crash D~424 cut G-ABCDEF", 919, Size::new(680.0, 570.0)),
    ] {
        let (diagram, _, elements) = free_play(script, time, size);
        let client = elements.iter().find(|it| it.id == "cluster/X").expect("X is drawn").area;
        assert_ne!(diagram.clients[0].at, diagram.layout.clients[0], "{script}");
        let crossing = diagram.links.iter().find(|it| client.is_crossed_by(it.start, it.end));
        assert_eq!(crossing, None, "{script}");
    }
}

#[test]
fn a_request_line_bends_around_other_nodes() {
    let script = "two-phase-commit n5 x93~681 cut C-ABDE~1216 crash A~1593 heal";
    let (diagram, shape, _) = free_play(script, 1666, Size::new(488.0, 510.0));
    let dots = numbers(find_by_class(&shape, "request-line")[0], "d");
    let obstacle = diagram.nodes[4].at;
    let radius = diagram.layout.radius;
    let beside = dots.chunks(2).map(|it| Point::new(it[0], it[1]));
    let mut beside = beside.filter(|it| (it.y - obstacle.y).abs() < radius / 2.0);
    assert!(beside.any(|it| it.distance(obstacle) < 2.5 * radius));
}

#[test]
fn a_broadcast_request_has_no_line_to_a_single_node() {
    let script = "fast-paxos n5 c1 w0 d50~400 X L S7";
    let (diagram, ..) = free_play(script, 420, Size::new(800.0, 500.0));
    assert_eq!((&*diagram.clients[0].pending, diagram.clients[0].server), ("SET x 7", None));
}

#[test]
fn trails_leave_gaps_for_captions() {
    let script = "paxos-commit n4 x56~563 crash D~1056 cut C-ABD";
    let (_, shape, elements) = free_play(script, 1533, Size::new(440.0, 790.0));
    let caption = elements.iter().find(|it| it.id == "cluster/Y/caption").expect("Y has a caption");
    let trails = find_by_class(&shape, "trail");
    assert!(!trails.is_empty());
    for trail in trails {
        let [x1, y1, x2, y2] = ["x1", "y1", "x2", "y2"].map(|it| numbers(trail, it)[0]);
        let middle = caption.area.center().y;
        let line =
            quorate_diagram::Area { top: middle - 1.0, bottom: middle + 1.0, ..caption.area };
        assert!(!line.is_crossed_by(Point::new(x1, y1), Point::new(x2, y2)), "{trail:?}");
    }
}

#[test]
fn a_site_names_the_transaction_of_its_state() {
    let script = "two-phase-commit n3 c1 w0~10 X A A1~300 cut C-AB~310 X A A1";
    let (diagram, ..) = free_play(script, 400, Size::new(800.0, 500.0));
    let states: Vec<_> = diagram.nodes.iter().map(|it| (&*it.label, &*it.headline)).collect();
    assert_eq!(states[1..], [("prepared", "txn 2"), ("committed", "txn 1")]);
}
