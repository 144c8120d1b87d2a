//! The narration includes the moment that explains a run, and says at once when it is stuck.

use std::collections::BTreeSet;

use quorate_catalog::PROTOCOLS;
use quorate_core::{Compartment, Language};
use quorate_lesson::RunSide;
use quorate_player::{ClusterOutcome, Command, OutcomeKind, Player, Session, Target, race};
use quorate_scenario::decode;

use super::viewer::Viewer;

fn assert_in_order(link: &str, parts: &[&str]) -> String {
    let transcript = Viewer::open(link).watch(200.0).transcript();
    let mut rest = transcript.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in\n{transcript}")).1;
    }
    transcript
}

fn player(link: &str) -> Player {
    Player::open(decode(link, PROTOCOLS).expect(link).scenario, Session::open)
}

#[test]
fn an_acknowledged_write_is_not_said_to_lack_a_majority() {
    // A new leader has inherited the write, or a deposed one has never learned that it committed.
    for link in [
        "1.raft.n5.c2.x2765254381.w0~219398u.X.L.S6~303.crash.E~510.cut.C-ABDE",
        "1.raft.n5.w0~10.fire.A.election~300.cut.A-BCDE~310.ask.X.A.S6~2000.crash.B",
    ] {
        let transcript = assert_in_order(link, &["cannot commit"]);
        let (_, later) = transcript.split_once("SET x 6 succeeded").expect(&transcript);
        assert!(!later.contains("cannot commit SET"), "{transcript}");
        assert_eq!(transcript.matches("cannot commit").count(), 1, "{transcript}");
    }
}

#[test]
fn a_truncation_a_collision_and_an_adoption_get_their_sentences() {
    assert_in_order(
        "1.raft.n5.c2.x1124230079.w0~800.X.L.S5~947011u.cut.AD-BCE~1285.X.L.S6~2100907u.heal",
        &["All links are restored", "discards SET x 6"],
    );
    assert_in_order(
        "1.fast-paxos.n5.c2.x1284686084.w0~400.X.L.S5~400.Y.L.S6",
        &["detects a collision", "in round 2", "is chosen"],
    );
    assert_in_order(
        "1.basic-paxos.n3.c2.x3737481185.w0~400.ask.X.A.S5~460.ask.Y.C.S6",
        &["C must use value 5"],
    );
    // The promise that elects the leader also makes it adopt the value.
    assert_in_order(
        "multi-paxos n3 w0 d10-10 ~ 10 fire A election ~ 200 X A S5 ~ 225 crash A",
        &["A crashes", "becomes leader", "re-proposes SET x 5"],
    );
}

#[test]
fn the_winner_of_a_contest_is_narrated_from_its_candidacy() {
    assert_in_order(
        "1.multi-paxos.n5.c2.x1556649472.w0~800.X.L.S5~941350u.crash.E",
        &["E crashes", "C runs for leader with ballot 8", "promises ballot 8", "for ballot 8"],
    );
    for seed in 0..12 {
        for (id, candidacy) in [("raft", "times out"), ("multi-paxos", "runs for leader")] {
            let mut viewer = Viewer::open(&format!("1.{id}.x{seed}.w0"));
            let transcript = viewer.watch(100.0).transcript();
            let winner = viewer.timeline.world().leader().expect("a leader");
            assert!(transcript.contains(&format!("{winner} {candidacy}")), "{transcript}");
        }
    }
}

#[test]
fn an_acceptors_promises_appear_in_their_order() {
    assert_in_order(
        "1.basic-paxos.n3.c2.x360854007.w0~400.ask.X.A.S5~400.ask.Y.C.S6",
        &["B promises to reject ballots below 1.0", "B promises to reject ballots below 1.2"],
    );
}

#[test]
fn a_round_counts_the_running_nodes_that_the_picture_fills() {
    for protocol in ["scuttlebutt", "anti-entropy", "rumor"] {
        let link = format!("1.{protocol}.n8.x7.w0~500.crash.H~1000.X.A.S5~3000.X.B.S6");
        let (mut viewer, mut counts) = (Viewer::open(&link), BTreeSet::new());
        while viewer.now_ms < 50_000.0 {
            viewer.frame(&|| true);
            let world = viewer.timeline.world();
            let line = viewer.narrative.lines(&viewer.timeline).pop();
            let line = line.map_or_default(|it| it.render(Language::English));
            if line.starts_with("Round") {
                let spread = world.monitor().and_then(|it| it.propagation()).expect("gossip");
                let is_filled = |node: &_| spread.compartment(*node) != Compartment::Susceptible;
                let count = world.running_nodes().into_iter().filter(is_filled).count();
                assert!(line.contains(&format!("[{count} of 7")), "{link}: {line}");
                counts.insert(count);
            }
        }
        assert!(counts.len() > 3, "{link}: {counts:?}");
    }
}

#[test]
fn one_retry_is_explained_and_the_others_are_counted() {
    let transcript = assert_in_order(
        "1.nwr.n5.c2.x2833796528.w0~973656u.crash.A~1003754u.crash.B~1632794u.X.L.S6",
        &["X times out with no result from"],
    );
    for part in ["X times out", "to the replicas", "gives up"] {
        assert_eq!(transcript.matches(part).count(), 1, "{transcript}");
    }
    let transcript = assert_in_order(
        "1.raft.n5.c2.x522001977.w0~235453u.crash.E~238217u_1.cut.AB-CDE~240318u.X.L.S6\
         ~998179u.heal",
        &["X ignores the redirect to", "succeeded"],
    );
    assert_eq!(transcript.matches("X ignores").count(), 1, "{transcript}");
}

#[test]
fn every_protocol_says_that_it_is_stuck_as_soon_as_it_is() {
    let mut links = vec![
        "1.raft.n3.c1.x1.w0~10.fire.A.election~200.crash.BC~250.X.A.S5".to_owned(),
        "1.two-phase-commit.n4.x7.w0~10.crash.A~20.X.L.S5".to_owned(),
    ];
    let outage = |id| format!("1.{id}.n3.x7.w0~10.crash.ABC~50.start.ABC");
    links.extend(PROTOCOLS.iter().map(|protocol| outage(protocol.meta().id)));
    for link in links {
        let (mut player, mut warnings) = (player(&link), 0);
        for _ in 0..100 {
            player.advance_guided(400.0, &|| true);
            let truth =
                ClusterOutcome::new(player.session(RunSide::First).world(), Language::English);
            let (warning, outcome) =
                (player.warning(RunSide::First), player.outcome(RunSide::First));
            if outcome.is_none() {
                assert_eq!(warning.is_some(), truth.kind == OutcomeKind::Stuck, "{link}");
            }
            assert!(warning.is_none() || outcome.is_none(), "{link}");
            warnings += usize::from(warning.is_some());
        }
        assert!(warnings > 0, "{link}");
    }
}

#[test]
fn message_loss_gets_a_warning_except_in_an_exercise() {
    let player = player("1.raft.n5.c2.x99173.w0~800.X.L.S5~1000.net.loss.100~1000.end");
    let warning = player.warning(RunSide::First).expect("a warning");
    assert!(warning.reason.contains("loses messages"), "{warning:?}");
    assert_eq!(player.with_exercise(0).warning(RunSide::First), None);
}

#[test]
fn a_race_starts_with_the_sentence_of_its_first_proposal() {
    for link in ["1.basic-paxos", "1.fast-paxos"] {
        let scenario = race(&player(link).scenario(), 7).expect("a single decision");
        let mut player = Player::open(scenario, Session::open);
        player.send(RunSide::First, Command::Play);
        player.advance(16.0, &|| true);
        let headline = player.headline(RunSide::First).unwrap_or_default();
        assert!(headline.starts_with("X sends SET x 5"), "{link}: {headline}");
    }
}

#[test]
fn after_a_seek_the_outcome_replaces_a_sentence_of_an_earlier_term() {
    let mut player = player("1.raft.n3.c0~0.crash.BC~2000.end");
    let lines = player.session(RunSide::First).narration(false);
    assert!(lines.last().is_some_and(|line| line.is_past), "{lines:?}");
    let headline = player.headline(RunSide::First).unwrap_or_default();
    assert!(headline.starts_with("Stuck."), "{headline}");
    assert_eq!(player.warning(RunSide::First), None);
    player = player.with_exercise(0);
    assert_eq!(player.headline(RunSide::First), None);
}

#[test]
fn after_a_seek_the_outcome_replaces_a_round() {
    for (end, start) in [(500, "Not yet agreed."), (3_000, "The rumor died out.")] {
        let player = player(&format!("1.rumor.n16.c1.x3095256256.w0~40.X.L.S5~{end}.end"));
        let headline = player.headline(RunSide::First).unwrap_or_default();
        assert!(headline.starts_with(start), "{headline}");
    }
}

#[test]
fn a_step_keeps_its_sentence() {
    let mut player = player("1.totem.n5.x7.w0");
    player.send(RunSide::First, Command::NextSentence);
    assert!((0..1_000).any(|_| player.advance(25.0, &|| true).pause.is_some()));
    let headline = player.headline(RunSide::First).unwrap_or_default();
    assert!(headline.contains("proposes ring"), "{headline}");
}

fn headline(player: &Player) -> String {
    player.headline(RunSide::First).unwrap_or_default()
}

#[test]
fn a_link_opens_with_a_sentence_only_at_the_time_of_its_event() {
    let totem = "1.totem.n5.c2.x1.w0~800.X.L.S5~1200.cut.AB-CDE~2500.X.L.S6~3000.heal";
    for (link, expected) in [
        (&*format!("{totem}~3000.end"), "All links are restored"),
        (&format!("{totem}~3001.end"), "2 separate rings"),
        (&format!("{totem}~4500.end"), "Some members lack messages"),
        ("1.raft.n5.x8060~1020.cut.D-E~1244.crash.C~2017.end", "leads term"),
        ("1.fast-paxos.n6.x4733~457.crash.C~490.cut.A-BCDEF~575.end", "is chosen"),
    ] {
        let mut player = player(link);
        assert!(headline(&player).contains(expected), "{link}: {}", headline(&player));
        player.advance_guided(1.0, &|| true);
        assert!(headline(&player).contains(expected), "playing {link}: {}", headline(&player));
    }
}

#[test]
fn a_sentence_outlasts_its_event_in_an_exercise_and_at_a_constant_speed() {
    let mut exercise = player("1.totem.w0~900.crash.B~901.end").with_exercise(0);
    assert_eq!(headline(&exercise), "B crashes");
    exercise.send(RunSide::First, Command::Seek(Target::Time(902_000)));
    assert_eq!(headline(&exercise), "B crashes");

    let mut comparison = player("1.totem.w0~vs.totem~900.crash.B~900.end");
    comparison.send(RunSide::First, Command::Play);
    comparison.advance_unguided(100.0, &|| true);
    for side in [RunSide::First, RunSide::Second] {
        assert!(comparison.session(side).clock() > 900_000);
        assert_eq!(comparison.headline(side).as_deref(), Some("B crashes"));
    }
}

#[test]
fn a_transitional_delivery_and_a_lost_quorum_get_their_sentences() {
    assert_in_order(
        "1.totem.n5.c2.x1.w0~800.X.L.S5~870.cut.AB-CDE",
        &["in the old ring) in the transitional configuration", "installs ring 12·A"],
    );
    assert_in_order(
        "1.zab.n5.c2.x1.w0.ttcp~800.X.L.S5~1200.cut.ABC-DE",
        &["E loses its quorum and steps down"],
    );
}

#[test]
fn playback_fast_forwards_through_repeats_to_the_outcome() {
    let mut viewer = Viewer::open("1.swim.n6.c0.x1~600.cut.AB-CDEF");
    viewer.watch(60.0);
    let outcome = ClusterOutcome::new(viewer.timeline.world(), Language::English);
    assert_eq!(outcome.kind, OutcomeKind::Stuck, "{outcome:?}");
    assert!(viewer.now_ms < viewer.read_at_ms() + 5_000.0, "{}", viewer.now_ms);
}
