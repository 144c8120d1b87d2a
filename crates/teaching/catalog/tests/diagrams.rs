//! Tests of the protocols' own diagrams.

use quorate_catalog::{PROTOCOLS, diagrams, find};
use quorate_conformance::diagrams::{check_run, draw_with, find_all, highlight, picture_with};
use quorate_conformance::legibility::assert_no_lasting_defect;
use quorate_core::NodeId;
use quorate_core::diagrams::DiagramRecord;
use quorate_core::staging::{ClusterDetail, Staging};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_diagram::{
    Area, LessonPicture, LessonPictureOptions, ProtocolDiagram, ProtocolDiagramOptions, Shape, Size,
};
use quorate_simulator::{Setup, Timeline};

fn draw(timeline: &Timeline, options: ProtocolDiagramOptions) -> ProtocolDiagram {
    draw_with(diagrams(timeline.world().setup().protocol.meta().id), timeline, options)
}

fn picture(timeline: &Timeline, options: LessonPictureOptions<'_>) -> LessonPicture {
    picture_with(diagrams(timeline.world().setup().protocol.meta().id), timeline, options)
}

fn staged(panels: &'static [&'static str], width: f64) -> LessonPictureOptions<'static> {
    let staging = Staging { panels, ..Staging::default() };
    LessonPictureOptions { staging, size: Size::new(width, 540.0), ..Default::default() }
}

#[test]
fn record_stops_growing() {
    for id in ["raft", "totem", "anti-entropy", "detectors"] {
        let setup =
            Setup { nodes: 2, workload: 100 * MILLISECOND, ..Setup::new(find(id).expect(id), 1) };
        let mut timeline = Timeline::new(&setup, &[]);
        // Anti-entropy records rare rules, whose queues take longer to fill.
        let start = if id == "anti-entropy" { 120 } else { 40 };
        let [early, late] = [start, start + 20].map(|seconds| {
            timeline.advance(seconds * SECOND, u64::MAX);
            let record = timeline.diagram_record();
            record.messages().count() + record.steps().len() + record.roles(NodeId::new(0)).count()
        });
        assert!(early > DiagramRecord::QUEUE_LENGTH, "{id}");
        assert_eq!(early, late, "{id}");
    }
}

pub(crate) fn play(script: &str) -> Timeline {
    let scenario = quorate_scenario::decode(script, PROTOCOLS).expect("a valid script").scenario;
    let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
    timeline.seek_timestamp(scenario.end.expect("an end time"), u64::MAX);
    timeline
}

fn assert_describes(script: &str, lines: &[&str]) {
    let description = draw(&play(script), ProtocolDiagramOptions::default()).description.join("\n");
    for line in lines {
        assert!(description.contains(line), "{line:?} is not in:\n{description}");
    }
}

#[test]
fn paxos_shows_earlier_ballots_and_the_adopted_value() {
    assert_describes(
        "basic-paxos n7 c3 x1 d100-100 k5-5 w0 Playout-separate Pproposers-3 Plearning-acceptors \
         Pretrymin-4000 Pretrymax-4000 Presend-0~0 init E t4~0 init F t8~100 X D S3~150 Y E S7\
         ~210 hold D-C 1 100~470 drop E-C 2~1500 Z F S6~1610 drop F-A 1~1830 end",
        &[
            "Ballot 1.3 wants 3, C: rejected, promised 5.4",
            "7 is chosen, learned by E, G",
            "Ballot 9.5 wants 6, A: Prepare lost",
            "Ballot 9.5 wants 6, B: promised, had 7 in 5.4",
            "F proposes 7 instead of its own 6",
        ],
    );
}

#[test]
fn totem_shows_the_gap_and_the_retransmission_request() {
    assert_describes(
        "totem n4 c3 x1 k0-0 w0~300 X A S1~400 X B A2~400 Y B A3~400 Z C S4~431 drop B-D 5~455 end",
        &[
            "rtr (retransmission requests): #2",
            "D aru 1, #2 agreed: missing",
            "C aru 4, #4 safe: received, not yet safe",
        ],
    );
}

#[test]
fn quorums_show_their_overlap() {
    assert_describes(
        "nwr n5 c2 x1 d10-10 k0-0 w0 Pquorum-strict Pantientropy-0~0 X E S3~50 cut B-E~60 X E S4\
         ~110 heal~110 cut A-D~120 Y D G~152 end",
        &["Write quorum: A, C", "Read quorum: B, C", "B: x = 3, stale", "The quorums overlap at C"],
    );
}

#[test]
fn a_violation_is_reported_and_marked_until_the_run_is_rewound() {
    let marks = |shape: &Shape| find_all(shape, "fig-violation").len();
    let bugs = find("basic-paxos").expect("a protocol").meta().bugs;
    let keeps_own_value = bugs.iter().find(|bug| bug.id == "p1").expect("the bug should exist");
    let mut timeline = play(keeps_own_value.script);
    let drawing = draw(&timeline, ProtocolDiagramOptions::default());
    assert!(drawing.description.iter().any(|line| line.starts_with("Property violated")));
    assert!(drawing.description.iter().any(|line| line.contains("proposes its own value")));
    assert!(marks(&drawing.shape) > 0);
    timeline.seek_event(5);
    assert_eq!(marks(&draw(&timeline, ProtocolDiagramOptions::default()).shape), 0);
}

fn bounds(picture: &LessonPicture, id: &str) -> Option<Area> {
    picture.elements.iter().find(|it| it.id == id).map(|it| it.area)
}

#[test]
fn a_phone_keeps_a_highlighted_column_and_mentions_the_omitted_ones() {
    let timeline = play("raft n3 c1 x1 w100~1200 end");
    let options = staged(&["logs"], 390.0);
    let unmarked = picture(&timeline, options);
    assert_eq!(bounds(&unmarked, "logs/A/1"), None);
    assert!(unmarked.description.iter().any(|it| it.contains("columns not shown")));
    let options = LessonPictureOptions { highlights: &[highlight("logs/*/1")], ..options };
    let marked = picture(&timeline, options);
    assert!(bounds(&marked, "logs/A/1").is_some());
    assert_eq!(find_all(&marked.shape, "mark").len(), 1, "adjacent cells share an outline");
}

#[test]
fn a_table_counts_the_columns_and_ballots_that_it_omits() {
    let timeline = play("raft n3 c1 x1 w100~4000 end");
    let options = staged(&["logs"], 390.0);
    let lesson = picture(&timeline, options);
    let table = ProtocolDiagram::main_table(diagrams("raft"), &timeline, &options);
    for (elements, lines) in
        [(lesson.elements, lesson.description), (table.elements, table.description)]
    {
        let indices = elements.iter().filter_map(|it| it.id.strip_prefix("logs/A/")?.parse().ok());
        let first: usize = indices.min().expect("an entry");
        assert!(
            first > 12 && lines.contains(&format!("{} columns not shown", first - 1)),
            "{lines:?}"
        );
    }
    let texts = find_all(&table.shape, "fig-text tone-neutral");
    assert!(texts.iter().any(|it| it.content().ends_with(" earlier")));
    let retries = "~200 fire A retry~300 fire A retry~400 fire A retry~500 fire A retry";
    let setup = "basic-paxos n3 c1 w0 Pretrymin-5000 Pretrymax-5000~0 crash BC";
    assert_describes(&format!("{setup}~100 X A S1{retries}~600 end"), &["2 rows not shown"]);
}

#[test]
fn raft_marks_the_progress_of_each_follower_in_free_play() {
    let timeline = play("raft n3 c1 w0 d10 k1~10 fire A election~200 cut C-AB~200 X A S1~260 end");
    let options = LessonPictureOptions { size: Size::new(464.0, 252.0), ..Default::default() };
    let table = ProtocolDiagram::main_table(diagrams("raft"), &timeline, &options);
    let area = |id: &str| table.elements.iter().find(|it| it.id == id).map(|it| it.area);
    // C's nextIndex has advanced because the leader pipelines its requests.
    for (id, index) in [("B/match", 2), ("B/next", 2), ("C/match", 1), ("C/next", 2)] {
        let at = area(&format!("logs/{id}")).expect(id).center().x;
        let [left, right] = [index, index + 1].map(|it| area(&format!("logs/A/{it}")));
        assert!(left.expect(id).right < at && right.is_none_or(|it| at < it.left), "{id}");
    }
    assert_eq!(area("logs/A/match"), None);
    let options = staged(&["logs"], 1280.0);
    assert_eq!(bounds(&picture(&timeline, options), "logs/B/next"), None);
    let options = LessonPictureOptions { highlights: &[highlight("logs/B/next")], ..options };
    assert!(bounds(&picture(&timeline, options), "logs/B/next").is_some());
}

#[test]
fn a_phone_opens_the_tab_with_the_first_highlight_of_its_run() {
    let timeline = play("raft n3 x1 w0~1000 end");
    let highlights = &[highlight("second/logs/A"), highlight("cluster/A")];
    let options = LessonPictureOptions { highlights, ..staged(&["cluster", "logs"], 390.0) };
    assert_eq!(picture(&timeline, options).active_tab, "cluster");
    let second = picture(&timeline, LessonPictureOptions { is_second: true, ..options });
    assert!(second.cluster_area.is_none() && bounds(&second, "second/logs/A").is_some());
    assert_eq!(second.tabs[1].marks, [1]);
}

#[test]
fn a_phone_prefers_the_tab_with_the_most_highlights() {
    let timeline = play("raft n3 x1 w0~1000 end");
    let highlights = &["cluster/A", "logs/A", "logs/B"].map(highlight);
    let options = LessonPictureOptions { highlights, ..staged(&["cluster", "logs"], 390.0) };
    assert_eq!(picture(&timeline, options).active_tab, "logs");
}

#[test]
fn a_short_log_leaves_the_space_to_the_cluster() {
    let [short, long] = ["raft n5 x1 w0~1000 end", "raft n5 c1 x1 w100~2000 end"].map(|script| {
        let drawing = picture(&play(script), staged(&["logs", "cluster"], 1280.0));
        bounds(&drawing, "logs").expect("a panel").right
    });
    assert!(short < 520.0 && long > 560.0, "{short} and {long}");
}

#[test]
fn figures_omit_the_messages_that_a_step_hides() {
    let timeline = play("basic-paxos n3 c1 x1 w0~100 X A S3~1000 end");
    let mut options = staged(&["messages"], 1280.0);
    let links = |options| {
        let elements = picture(&timeline, options).elements;
        ["messages/A-B/", "messages/A-C/"]
            .map(|link| elements.iter().any(|it| it.id.starts_with(link)))
    };
    assert_eq!(links(options), [true, true]);
    options.staging.messages = Some(&["A-B/*"]);
    assert_eq!(links(options), [true, false]);
}

#[test]
fn a_large_cluster_shows_counts_by_state() {
    let script = "rumor n100 x1 w0~10 crash B~20 end";
    assert_describes(script, &["not running: 1", ": 99"]);
    let drawing = picture(&play(script), staged(&["curve", "states"], 1280.0));
    assert!(bounds(&drawing, "curve/series-0/end").is_some());
    assert_no_lasting_defect(&drawing.shape, script);
}

#[test]
fn long_version_vectors_leave_room_for_the_nodes() {
    let protocol = PROTOCOLS.iter().find(|it| it.meta().id == "nwr").expect("nwr should exist");
    check_run(*protocol, diagrams("nwr"), 10, 21);
}

#[test]
fn a_matrix_groups_its_rows_by_side_until_shortly_after_healing() {
    for (end, caption) in [
        (400, Some("partition A, C | B")),
        (600, Some("partition A, C | B, healed at 500 ms")),
        (3000, None),
    ] {
        let timeline = play(&format!("swim n3 x1~100 cut B-AC~500 heal~{end} end"));
        let drawing = picture(&timeline, staged(&["members"], 1280.0));
        let divider = drawing.elements.iter().find(|it| it.id == "members/partition");
        assert_eq!(divider.map(|it| it.description.as_str()), caption);
        let [a, b] = ["members/A", "members/B"].map(|it| bounds(&drawing, it).expect(it).top);
        assert!(divider.map_or(a < b, |it| (a..b).contains(&it.area.top)), "at {end} ms");
    }
}

#[test]
fn a_matrix_has_a_track_for_each_lost_delivered_and_moving_message() {
    let timeline = play("swim n6 x1~1500 cut B-ACDEF~2300 heal~2330 end");
    let mut options = staged(&["beliefs"], 1280.0);
    options.staging.focus = Some("B");
    options.staging.messages = Some(&["F-B/ping", "E-B/push-pull", "B-E/push-pull"]);
    let drawing = picture(&timeline, options);
    let tracks =
        [("F-B/ping", "lost"), ("E-B/push-pull", "delivered"), ("B-E/push-pull", "in flight")];
    let pills = tracks.map(|(id, fate)| {
        let pill = drawing.elements.iter().rfind(|it| it.id.ends_with(id)).expect(id);
        assert!(pill.description.contains(fate), "{}", pill.description);
        pill.area
    });
    assert!(pills.is_sorted_by(|one, other| one.right < other.left));
}

#[test]
fn hiding_notes_hides_the_report_of_a_violation() {
    let bugs = find("basic-paxos").expect("a protocol").meta().bugs;
    let timeline = play(bugs.iter().find(|bug| bug.id == "p1").expect("the bug").script);
    let mut options = staged(&["ballots"], 1280.0);
    assert!(bounds(&picture(&timeline, options), "ballots/violation").is_some());
    options.staging.hidden = &[ClusterDetail::Notes];
    assert_eq!(bounds(&picture(&timeline, options), "ballots/violation"), None);
}

#[test]
fn a_partition_crosses_neither_a_caption_nor_an_earlier_quorum() {
    let timeline = play("basic-paxos n5 x88~612 crash C~1000 cut AB-CDE~1496 end");
    let picture = picture(&timeline, staged(&["ballots"], 410.0));
    let walls = find_all(&picture.shape, "fig-wall");
    let panel = find_all(&picture.shape, "fig-panel")[0];
    let origin =
        [panel].into_iter().chain(panel.children()).find_map(Shape::offset).expect("an origin");
    let kept_clear =
        picture.elements.iter().filter(|it| it.id.ends_with("/outcome") || it.id.ends_with("/set"));
    assert!(!walls.is_empty() && kept_clear.clone().count() > 0);
    for wall in walls {
        let y = |name| {
            origin.y + wall.attribute(name).expect(name).to_string().parse::<f64>().expect(name)
        };
        assert!(kept_clear.clone().all(|it| !(y("y1")..y("y2")).contains(&it.area.center().y)));
    }
}

#[test]
fn pbft_shows_both_proposals_of_a_faulty_primary() {
    quorate_catalog::install();
    assert_describes("pbft n3 d200 both=1~50 end", &["x = 1, x = 2, in flight"]);
}
