//! Tests of guided playback.

mod causes;
mod moments;
mod targets;
mod transcripts;
mod viewer;
mod writes;

use quorate_core::time::SECOND;
use quorate_core::{Language, NodeId};
use quorate_player::{Lull, Track};
use quorate_scenario::Scenario;
use quorate_simulator::{Action, Group, Setup};

use viewer::Viewer;

/// Its elections have no rivals, whose sentences would lag behind their events.
const FAILOVER: &str = "1.raft.n5.x1124230079.w0~2000.crash.L";

fn visible(viewer: &mut Viewer) -> Vec<String> {
    viewer.narrative.sync(&viewer.timeline);
    let lines = viewer.narrative.lines(&viewer.timeline);
    lines.iter().map(|line| line.render(Language::English)).collect()
}

fn script(code: &str) -> Viewer {
    let protocol = quorate_custom_protocol::compile(code).expect("the code should compile");
    Viewer::new(&Scenario::new(Setup::new(protocol, 7)))
}

#[test]
fn an_action_keeps_the_earlier_sentences_and_replaces_the_future() {
    let mut viewer = Viewer::open("1.raft.n5.x1124230079.w0");
    let before = visible(viewer.watch(6.0));
    viewer.timeline.apply_action(Action::Crash(Group::new((0..5).map(NodeId::new))), |_| true);
    let after = visible(viewer.watch(60.0));
    assert_eq!(after[..2], before[before.len() - 2..]);
    assert_eq!(after[2], "A, B, C, D and E crash");
    assert_eq!(viewer.guide.lull(), Some(Lull::Idle));
}

#[test]
fn a_seek_shows_the_sentences_that_playback_showed() {
    let mut viewer = Viewer::open(FAILOVER);
    let moments = [0; 8].map(|_| (visible(viewer.watch(4.0)), viewer.timeline.clock()));
    for (lines, tick) in moments.into_iter().rev() {
        for viewer in [&mut viewer, &mut Viewer::open(FAILOVER)] {
            viewer.timeline.seek(tick, u64::MAX);
            assert_eq!(visible(viewer), lines);
        }
    }
}

#[test]
fn a_step_plays_one_sentence_in_either_direction() {
    let mut viewer = Viewer::open(FAILOVER);
    let mut stops = Vec::new();
    for count in 1..=8 {
        viewer.guide.sentences_left = Some(1);
        assert!((0..1_000).any(|_| viewer.frame(&|| true)));
        assert_eq!(viewer.seen.len(), count);
        stops.push((visible(&mut viewer), viewer.timeline.clock()));
    }
    for stop in stops.into_iter().rev().skip(1) {
        let track = Track { timeline: &mut viewer.timeline, narrative: &mut viewer.narrative };
        assert!(viewer.guide.rewind(&mut [track]));
        assert!((0..1_000).any(|_| viewer.frame(&|| true)));
        assert_eq!((visible(&mut viewer), viewer.timeline.clock()), stop);
    }
}

#[test]
fn endless_elections_are_counted_and_a_step_does_not_skip_them() {
    let mut viewer = Viewer::open("1.raft.x7.w0~1000.crash.C~1000.cut.AB-CDE");
    let (count, clock) = (viewer.watch(100.0).seen.len(), viewer.timeline.clock());
    viewer.guide.sentences_left = Some(1);
    assert!((0..1_000).any(|_| viewer.frame(&|| true)));
    assert!(viewer.timeline.clock() < clock + SECOND / 2);
    assert_eq!((viewer.seen.len(), viewer.guide.lull()), (count, Some(Lull::Idle)));
    viewer.timeline.seek(clock + SECOND, u64::MAX);
    assert!(visible(&mut viewer).concat().contains("similar]"));
}

#[test]
fn a_request_is_followed_through_the_queue_and_its_retries() {
    let mut viewer = Viewer::open("1.raft.x7.w0~500.X.L.S1~1000.crash.L~1001.X.L.S2~1002.X.L.S5");
    let transcript = viewer.watch(200.0).transcript();
    let mut rest = transcript.as_str();
    for part in ["* X queues SET x 5", "* X times out", "SET x 2 succeeded"] {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in\n{transcript}")).1;
    }
    let operations = viewer.timeline.world().clients()[0].operations();
    assert_eq!(operations.iter().filter(|it| it.returned.is_some()).count(), 3);
}

#[test]
fn an_exhausted_time_budget_delays_playback_but_changes_no_sentence() {
    let [mut fast, mut slow] = [FAILOVER; 2].map(Viewer::open);
    let count = fast.watch(100.0).seen.len();
    slow.frame(&|| false);
    assert_eq!(slow.timeline.clock(), 0, "planning should take several frames");
    while slow.seen.len() < count && slow.now_ms < 500_000.0 {
        slow.frame(&|| false);
    }
    assert!(slow.seen.iter().map(|it| it.line.text).eq(fast.seen.iter().map(|it| it.line.text)));
}

#[test]
fn a_slow_lookahead_does_not_freeze_the_picture() {
    let mut viewer = Viewer::open("1.raft.n5.x7.w0");
    viewer.timeline.seek(SECOND, u64::MAX);
    for _ in 0..100 {
        viewer.frame(&|| false);
    }
    assert!(viewer.timeline.clock() > SECOND);
    assert_eq!(viewer.guide.lull(), None, "it is too early to say that nothing is ahead");
}

#[test]
fn a_script_without_rules_is_narrated_by_its_messages() {
    let code = r#"fn on_start() { broadcast(#{ type: "hello" }); } fn on_message(from, m) {}"#;
    let transcript = script(code).watch(20.0).transcript();
    assert!(transcript.contains("receives “hello” from"), "{transcript}");
}

#[test]
fn a_command_is_stated_once_and_followed_without_the_background_traffic() {
    let code = r#"fn on_start() { broadcast(#{ type: "ping" }); }
        fn on_command(command) {
            if me() == 0 { this.role = "busy"; rule("STARTS", #{}); send(1, #{ type: "hop" }); }
        }
        fn on_message(from, m) {
            if m.type == "hop" && me() < 3 { rule("PASSES", #{ to: me() + 1 }); send(me() + 1, m); }
        }
        const PROTOCOL = #{
            nodes: 4,
            rules: #{ STARTS: "{node} starts", PASSES: "{node} passes it to {to:node}" },
            commands: [#{ id: "go", text: "Go", node: "at" }],
            opening: ["100ms admin A go", "900ms admin B go"],
        };"#;
    let protocol = quorate_custom_protocol::compile(code).expect("the code should compile");
    let mut viewer = Viewer::new(&quorate_scenario::opening(protocol, 7).expect("a valid opening"));
    let seen = viewer.watch(60.0).seen.iter().map(|it| it.line.render(Language::English));
    let expected = ["A starts", "B passes it to C", "C passes it to D", "Command to B: Go"];
    assert_eq!(seen.collect::<Vec<_>>(), expected);
}

#[test]
fn large_and_costly_runs_are_not_planned() {
    let storm = r#"fn on_start() { broadcast(#{ type: "a" }); }
        fn on_message(f, m) { broadcast(m); broadcast(m); }"#;
    for mut viewer in [Viewer::open("1.rumor.n17"), script(storm)] {
        viewer.watch(1.0);
        assert!(!viewer.narrative.can_plan(&viewer.timeline));
    }
}
