//! Tests of the cluster view and the space-time diagram, using a small protocol that exercises
//! every visual element.

use std::collections::BTreeSet;

use expect_test::expect_file;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, NodeId, Ratio, Status, Tick};
use quorate_diagram::{
    CausalCone, ClusterDiagram, ClusterDrawing, ClusterOptions, Delivery, Density, Frame,
    Highlights, LinkState, Point, Shape, Size, SpaceTimeDiagram, SpaceTimeOptions, svg,
};
use quorate_simulator::{
    Action, Group, Record, ScheduledAction, Setup, Timeline, Timestamp, World,
};

use crate::plain;
use crate::relay;

const EVENTS_MAX: u64 = 1_000_000;

fn node(letter: &str) -> NodeId {
    NodeId::parse_prefix(letter).expect("valid node name").0
}

fn group(letters: &str) -> Group {
    Group::new(letters.split_inclusive(|_: char| true).map(node))
}

fn at(milliseconds: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(milliseconds * MILLISECOND), action }
}

/// A run with partitions, a crash, a pause, clock skew and message loss.
fn faulty_run() -> Timeline {
    let mut setup = Setup::new(relay::relay(), 7);
    setup.network.loss = Ratio::percent(10);
    setup.network.duplication = Ratio::percent(10);
    let actions = [
        at(300, Action::Cut { left: group("AB"), right: group("CDE"), one_way: false }),
        at(500, Action::Crash(group("E"))),
        at(600, Action::HealAll),
        at(640, Action::Cut { left: group("B"), right: group("D"), one_way: true }),
        at(650, Action::Cut { left: group("A"), right: group("C"), one_way: false }),
        at(660, Action::Pause(group("C"))),
        at(670, Action::Skew { node: node("D"), rate_ppm: 200_000 }),
        at(900, Action::Start(group("E"))),
        at(950, Action::Resume(group("C"))),
    ];
    Timeline::new(&setup, &actions)
}

fn at_time(milliseconds: Tick) -> Timeline {
    let mut timeline = faulty_run();
    assert!(timeline.seek(milliseconds * MILLISECOND, EVENTS_MAX));
    timeline
}

fn frame_of(diagram: &ClusterDiagram, time: Tick) -> Frame {
    let mut frame = Frame::default();
    diagram.frame(time, &mut frame);
    frame
}

#[test]
fn output_matches_golden_files() {
    let timeline = at_time(714);
    for language in Language::ALL {
        let options = ClusterOptions { language, ..ClusterOptions::default() };
        let diagram = ClusterDiagram::new(timeline.world(), &options);
        let frame = frame_of(&diagram, timeline.clock());
        let document_options = svg::DocumentOptions { title: "Relay", style: None };
        let cluster_svg = svg::cluster(&diagram, &frame, &document_options);
        assert_golden(&format!("stage-{}.svg", language.tag()), &cluster_svg);
        plain::assert_portable_svg(|document_options| {
            svg::cluster(&diagram, &frame, document_options)
        });
        let diagram = space_time(&timeline, language, None);
        assert_golden(
            &format!("diagram-{}.svg", language.tag()),
            &svg::diagram(&diagram, &document_options),
        );
        plain::assert_portable_svg(|document_options| svg::diagram(&diagram, document_options));
    }
}

fn assert_golden(name: &str, text: &str) {
    expect_file![format!("golden/{name}")].assert_eq(text);
}

fn space_time(
    timeline: &Timeline,
    language: Language,
    cone: Option<&CausalCone>,
) -> SpaceTimeDiagram {
    let options = SpaceTimeOptions {
        window: (200 * MILLISECOND, 800 * MILLISECOND),
        now: timeline.clock(),
        language,
        ..SpaceTimeOptions::default()
    };
    SpaceTimeDiagram::new(timeline.world(), &timeline.window().events, cone, &options)
}

#[test]
fn message_position_is_interpolated_over_time() {
    let timeline = at_time(230);
    let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    let index = diagram.messages.iter().position(|message| message.delivery == Delivery::Arrives);
    let index = index.expect("a message is in flight");
    let message = &diagram.messages[index];
    let position_at = |time| frame_of(&diagram, time).messages[index];
    let middle = message.start.lerp(message.end, 0.5);
    let half = message.sent + (message.arrives - message.sent) / 2;
    // Messages are offset sideways from the link, and the offset increases when they overlap.
    let tolerance = 60.0;
    assert!(position_at(message.sent).at.distance(message.start) < tolerance);
    assert!(position_at(half).at.distance(middle) < tolerance);
    assert!(position_at(message.arrives).at.distance(message.end) < tolerance);
    assert_eq!(position_at(message.sent).progress, 0.0);
    assert_eq!(position_at(message.arrives).progress, 1.0);
    assert!((position_at(half).progress - 0.5).abs() < 0.001);
    assert_eq!(position_at(message.sent - 1).opacity, 0.0, "the message has not been sent yet");
    assert_eq!(position_at(Tick::MAX).progress, 1.0);
}

#[test]
fn lost_messages_fade_before_they_would_arrive() {
    let mut seen = BTreeSet::new();
    for milliseconds in (20..1_200).step_by(7) {
        let timeline = at_time(milliseconds);
        let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
        for (index, message) in diagram.messages.iter().enumerate() {
            let last = frame_of(&diagram, message.arrives).messages[index];
            assert_eq!(last.opacity == 0.0, message.delivery.is_lost(), "{message:?}");
            assert_eq!(message.name.contains("will not arrive"), message.delivery.is_lost());
            seen.insert(message.delivery as u8);
        }
    }
    assert_eq!(seen.len(), 5, "every delivery outcome must occur");
}

#[test]
fn coordinates_are_finite_and_within_bounds() {
    for size in [Size::new(860.0, 540.0), Size::new(320.0, 420.0)] {
        let options = ClusterOptions { size, ..ClusterOptions::default() };
        let mut timeline = faulty_run();
        let mut diagram = ClusterDiagram::new(timeline.world(), &options);
        let mut frame = Frame::default();
        for step in 0..400 {
            let time = step * 3_137;
            assert!(timeline.seek(time, EVENTS_MAX));
            diagram.update(timeline.world());
            diagram.frame(time, &mut frame);
            for position in &frame.messages {
                let numbers = [position.at.x, position.at.y, position.trail.x, position.trail.y];
                assert!(numbers.iter().all(|number| number.is_finite()));
                assert!(position.at.x >= 12.0 && position.at.x <= size.width - 12.0);
                assert!(position.at.y >= 12.0 && position.at.y <= size.height - 12.0);
                assert!((0.0..=1.0).contains(&position.opacity));
            }
            assert!(frame.timers.iter().all(|left| (0.0..=1.0).contains(left)));
        }
    }
}

#[test]
fn messages_on_one_link_never_coincide() {
    let timeline = at_time(400);
    let mut world = timeline.world().clone();
    let client = NodeId::client(0);
    let mut record = Record::default();
    let diagram = loop {
        let diagram = ClusterDiagram::new(&world, &ClusterOptions::default());
        let shares_link = diagram.messages.iter().any(|message| {
            let other = |other: &&quorate_diagram::MessageVisual| {
                other.id != message.id && other.start == message.start && other.end == message.end
            };
            message.id.from != client && diagram.messages.iter().any(|candidate| other(&candidate))
        });
        if shares_link {
            break diagram;
        }
        assert!(world.step(&mut record), "two messages must share a link at some point");
    };
    let last =
        diagram.messages.iter().map(|message| message.arrives).max().expect("at least one message");
    for time in (world.now()..last).step_by(500) {
        let frame = frame_of(&diagram, time);
        for (index, position) in frame.messages.iter().enumerate() {
            let others = frame.messages.iter().skip(index + 1);
            let others = others.filter(|other| other.opacity * position.opacity > 0.0);
            let same_link = |a: usize, b: &Point| diagram.messages[a].start == *b;
            for (other, message) in others.zip(diagram.messages.iter().skip(index + 1)) {
                // Markers converge as the first one arrives.
                if position.progress < 0.9
                    && same_link(index, &message.start)
                    && diagram.messages[index].end == message.end
                {
                    assert!(other.at.distance(position.at) > 4.0, "{position:?} {other:?}");
                }
            }
        }
    }
}

#[test]
fn incremental_update_matches_full_rebuild() {
    let options = ClusterOptions { language: Language::Chinese, ..ClusterOptions::default() };
    let mut timeline = faulty_run();
    let mut updated = ClusterDiagram::new(timeline.world(), &options);
    let mut updated_drawing = ClusterDrawing::default();
    let times = (0..300).map(|step| step * 4_001).chain([30_000, 700_000, 100_000]);
    for time in times {
        assert!(timeline.seek(time, EVENTS_MAX));
        updated.update(timeline.world());
        let new = ClusterDiagram::new(timeline.world(), &options);
        assert_eq!(updated.messages, new.messages);
        assert_eq!(updated.links, new.links);
        assert_eq!(updated.clients, new.clients);
        assert_eq!(frame_of(&updated, time), frame_of(&new, time));
        let (mut new_drawing, frame) = (ClusterDrawing::default(), frame_of(&new, time));
        updated_drawing.update(&updated, &Highlights::default());
        new_drawing.update(&new, &Highlights::default());
        assert!(
            updated_drawing.shape(&updated, &frame) == new_drawing.shape(&new, &frame),
            "at {time}"
        );
        for (updated, mut new) in updated.nodes.iter().zip(new.nodes) {
            new.revision = updated.revision;
            assert_eq!(*updated, new);
        }
    }
}

#[test]
fn revision_changes_only_when_the_node_changes() {
    let timeline = at_time(400);
    let mut diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    let before = diagram.nodes.clone();
    diagram.update(timeline.world());
    assert_eq!(diagram.nodes, before);
    let options = ClusterOptions { language: Language::Chinese, ..ClusterOptions::default() };
    diagram.set_options(timeline.world(), &options);
    for (node, before) in diagram.nodes.iter().zip(&before) {
        assert!(node.revision > before.revision, "changing the language must bump the revision");
    }
}

#[test]
fn frames_reuse_their_buffers() {
    let (world, diagram) = busy_cluster(40, 10);
    let merged =
        ClusterDiagram::new(&world, &ClusterOptions { dots_max: 20, ..ClusterOptions::default() });
    assert_eq!((diagram.density, merged.density), (Density::Separate, Density::Merged));
    for diagram in [diagram, merged] {
        let mut frame = Frame::default();
        diagram.frame(world.now(), &mut frame);
        let buffer_addresses = |frame: &Frame| {
            let merged_paths = frame.merged_paths.each_ref().map(|path| path.as_ptr());
            (frame.messages.as_ptr(), frame.timers.as_ptr(), merged_paths)
        };
        let before = buffer_addresses(&frame);
        for step in 0..200 {
            diagram.frame(world.now() + step * 50, &mut frame);
            assert_eq!(buffer_addresses(&frame), before);
        }
    }
}

/// A large cluster with at least 60 messages in flight.
fn busy_cluster(nodes: u16, clients: u16) -> (World, ClusterDiagram) {
    let mut setup = Setup::new(relay::relay(), 3);
    (setup.nodes, setup.clients) = (nodes, clients);
    let mut world = World::new(&setup);
    let mut record = Record::default();
    while world.in_flight().count() < 60 && world.step(&mut record) {}
    let diagram = ClusterDiagram::new(&world, &ClusterOptions::default());
    (world, diagram)
}

#[test]
fn messages_wait_at_a_paused_node() {
    let timeline = at_time(714);
    let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    let frame = frame_of(&diagram, timeline.clock());
    let paused = node("C");
    assert_eq!(diagram.nodes[paused.index()].status, Status::Paused);
    let waiting =
        diagram.messages.iter().zip(&frame.messages).filter(|(_, position)| position.is_waiting);
    let waiting: Vec<_> = waiting.collect();
    assert!(!waiting.is_empty());
    assert!(waiting.iter().all(|(message, position)| {
        message.id.to == paused && position.progress == 1.0 && message.arrives <= timeline.clock()
    }));
}

#[test]
fn link_state_reflects_cut_direction() {
    let timeline = at_time(714);
    let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    assert_eq!(diagram.links.len(), 10, "five nodes have ten links");
    let find_link = |from, to| {
        let mut links = diagram.links.iter();
        links.find(|link| (link.from, link.to) == (node(from), node(to))).expect("the link exists")
    };
    assert_eq!(find_link("A", "B").state, LinkState::Intact);
    assert_eq!(find_link("A", "C").state, LinkState::Cut);
    assert_eq!(find_link("B", "D").state, LinkState::CutOneWay);
    assert_eq!(find_link("B", "D").name, "Link from B to D: cut");
}

#[test]
fn frames_share_all_shapes_except_timers_and_trails() {
    fn collect_changed_leaves<'a>(
        before: &Shape,
        after: &'a Shape,
        leaves: &mut BTreeSet<&'a str>,
    ) {
        if after.tag() != "g" && after.tag() != "svg" && !before.is_shared_with(after) {
            leaves.extend(after.class().split(' ').next());
        }
        let children = before.children().iter().zip(after.children());
        children.for_each(|(before, after)| collect_changed_leaves(before, after, leaves));
    }
    let timeline = at_time(230);
    let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    let mut drawing = ClusterDrawing::default();
    drawing.update(&diagram, &Highlights::default());
    let shape = |later| drawing.shape(&diagram, &frame_of(&diagram, timeline.clock() + later));
    let (before, after, mut leaves) = (shape(0), shape(1), BTreeSet::new());
    collect_changed_leaves(&before, &after, &mut leaves);
    assert_eq!(leaves, BTreeSet::from(["timer", "trail"]));
}

#[test]
fn accessible_names_describe_node_state() {
    let timeline = at_time(714);
    let names = |language| {
        let options = ClusterOptions { language, ..ClusterOptions::default() };
        let diagram = ClusterDiagram::new(timeline.world(), &options);
        diagram.nodes.iter().map(|node| node.name.clone()).collect::<Vec<_>>()
    };
    let english = names(Language::English);
    assert!(english[4].starts_with("Node E, crashed"), "{english:?}");
    assert!(english[3].contains("fast clock"), "{english:?}");
    assert!(english[0].contains("entries "), "{english:?}");
    let chinese = names(Language::Chinese);
    assert!(chinese[4].starts_with("节点 E，已宕机"), "{chinese:?}");
}

#[test]
fn diagram_size_is_bounded() {
    let mut setup = Setup::new(relay::relay(), 3);
    setup.nodes = 16;
    let mut timeline = Timeline::new(&setup, &[]);
    while timeline.window().events.len() < 10_000 && timeline.step() {}
    let now = timeline.clock();
    let options = SpaceTimeOptions { window: (0, now), now, ..SpaceTimeOptions::default() };
    let diagram =
        SpaceTimeDiagram::new(timeline.world(), &timeline.window().events, None, &options);
    let drawn: usize = diagram.lines.iter().map(|lines| lines.path.matches('M').count()).sum();
    assert!(diagram.messages_total > 3_000, "{}", diagram.messages_total);
    assert!(drawn <= options.lines_max, "{drawn}");
    assert!(diagram.lines.iter().all(|lines| !lines.path.contains("NaN")));
    assert!((8..=14).contains(&diagram.axis.len()), "{:?}", diagram.axis);
}

#[test]
fn diagram_shows_roles_losses_and_markers() {
    let timeline = at_time(790);
    let record = timeline.window();
    let selected = record.events.iter().rev().find(|event| !event.rules.is_empty());
    let selected = selected.expect("the run contains a leader change").number;
    let cone = CausalCone::new(timeline.world(), record, selected);
    let diagram = space_time(&timeline, Language::English, cone.as_ref());
    let text = svg::diagram(&diagram, &svg::DocumentOptions { title: "", style: None });
    for tooltip in ["Node E, crashed", "Node C, paused", "takes over"] {
        assert!(text.contains(tooltip), "{tooltip}");
    }
    for label in [">crashed</text>", ">paused</text>"] {
        assert!(text.contains(label), "{label}");
    }
    assert!(diagram.lines.iter().any(|lines| lines.lost && !lines.ends.is_empty()));
    assert!(diagram.cone.as_ref().is_some_and(|cone| !cone.past_messages.is_empty()));
    let point = diagram.points[diagram.points.len() / 2];
    assert_eq!(diagram.event_near(point.at, 3.0), Some(point.number));
    assert_eq!(diagram.event_near(Point::new(-50.0, -50.0), 3.0), None);
    assert_eq!(diagram.tick(diagram.x(500_000)), 500_000);
}

#[test]
fn nodes_show_meters_relations_and_groups() {
    let timeline = at_time(600);
    let diagram = ClusterDiagram::new(timeline.world(), &ClusterOptions::default());
    let leader =
        diagram.nodes.iter().find(|node| node.meter.is_some()).expect("a node has a meter");
    let meter = leader.meter.as_ref().expect("the node has a meter");
    assert_eq!(meter.eligible, diagram.nodes.len());
    assert_eq!(meter.text, format!("answers: {} (needs 3)", meter.counted));
    assert!(leader.name.contains(&meter.text), "{}", leader.name);
    let lead = &diagram.relations[quorate_diagram::class::tone_index(quorate_core::Tone::Leader)];
    let related = diagram.nodes.iter().map(|node| node.relations.len()).sum::<usize>();
    assert!(related > 0 && lead.heads.matches('Z').count() == related, "{lead:?}");
    let labels: Vec<_> =
        diagram.group_backgrounds.iter().map(|background| background.label.as_str()).collect();
    assert_eq!(labels, ["around A", "around D"], "the partition has two leaders");
}
