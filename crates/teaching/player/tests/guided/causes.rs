//! Guided playback spends its time on causes, and on the rounds of gossip.

use std::collections::BTreeSet;

use quorate_core::{Compartment, Language, NodeId};
use quorate_diagram::{ClusterOptions, ClusterPicture, Emphasis, Highlights};
use quorate_player::Prominence;

use super::viewer::Viewer;

const TWO_RUMORS: &str = "1.rumor.n16.c1.x3659375926~40.X.L.S5~1499162u.X.L.S6";

fn sentences(viewer: &Viewer) -> Vec<String> {
    viewer.seen.iter().map(|seen| seen.line.text.render(Language::English)).collect()
}

/// The cluster view of free play.
fn picture(viewer: &Viewer) -> String {
    let options = ClusterOptions { shows_facts: true, ..ClusterOptions::default() };
    let loss = viewer.narrative.narrated_loss(&viewer.timeline);
    let emphasis = Emphasis { loss, ..Emphasis::default() };
    let highlights = Highlights { emphasis, ..Highlights::default() };
    format!("{:?}", ClusterPicture::new(&viewer.timeline, &options, &highlights, true).shape)
}

#[test]
fn the_lost_message_is_shown_before_its_timeout() {
    for (link, loss, timeout) in [
        ("1.totem.n5.c2.x587216428.w0~1161716u.crash.C", "Token does not reach C", "times out"),
        ("1.swim.n5.x7.w0~1161716u.crash.A", "ping does not reach A", "receives no ack"),
    ] {
        let mut viewer = Viewer::open(link);
        viewer.timeline.seek(1_161_716, u64::MAX);
        while viewer.seen.len() < 2 && viewer.now_ms < 20_000.0 {
            viewer.frame(&|| true);
        }
        assert!(viewer.flights.values().any(|(.., ms)| *ms >= 950.0), "{link}");
        assert!(picture(viewer.watch(1.0)).contains("is-cross"), "{link}");
        let seen = sentences(viewer.watch(10.0));
        assert!(seen[1].contains(loss) && seen[2].contains(timeout), "{seen:?}");
    }
}

#[test]
fn a_proposer_gets_no_sentence_for_its_own_promise_or_a_second_for_one_instant() {
    let mut viewer = Viewer::open("1.basic-paxos.n3.x7.w0~0_3.ask.X.A.S5");
    let seen = sentences(viewer.watch(60.0));
    assert!(seen[1].starts_with("A starts ballot") && !seen[2].starts_with('A'), "{seen:?}");
    let mut viewer = Viewer::open("1.direct-mail.x7.w0~40.X.L.S5");
    assert!(viewer.watch(60.0).seen.is_sorted_by(|one, next| one.tick < next.tick));
}

#[test]
fn synchronization_gets_as_much_time_as_the_votes() {
    for seed in 0..5 {
        let mut viewer = Viewer::open(&format!("1.zab.x{seed}.w0.ttcp~2000.crash.L"));
        viewer.timeline.seek(2_000_000, u64::MAX);
        let seen = sentences(viewer.watch(100.0));
        let at_ms = |part| {
            let index = seen.iter().position(|text| text.contains(part));
            viewer.seen[index.unwrap_or_else(|| panic!("no {part} in {seen:?}"))].at_ms
        };
        let [votes, epoch, accepted, diff, end] =
            ["loses contact", "proposes epoch", "accepts epoch", "DIFF", "becomes the leader"]
                .map(at_ms);
        assert!(
            accepted < diff && epoch - votes <= viewer.read_at_ms().max(end) - epoch,
            "{}",
            viewer.transcript()
        );
    }
}

#[test]
fn each_round_counts_the_nodes_that_the_picture_fills() {
    for (link, kind) in [
        (TWO_RUMORS, "rumor"),
        ("1.rumor.x1.Ptiming-events~40.X.L.S5", "rumor"),
        ("1.rumor.x2.Pmode-pull~40.X.L.S5~500.crash.C", "pull"),
        ("1.anti-entropy.x3.w0~40.X.L.S5~2000.X.L.S6", "checksum"),
        ("1.anti-entropy.x4.w0.Ptiming-events~0.cut.ABC-DEFGH~40.X.L.S5~2000.heal", "checksum"),
    ] {
        let (mut viewer, mut featured, mut counts) =
            (Viewer::open(link), BTreeSet::new(), BTreeSet::new());
        let mut informed = 0;
        while viewer.now_ms < 70_000.0 {
            viewer.frame(&|| true);
            let world = viewer.timeline.world();
            let propagation = world.monitor().and_then(|it| it.propagation()).expect("gossip");
            let nodes = (0..world.processes().len() as u16).map(NodeId::new);
            informed =
                nodes.filter(|it| propagation.compartment(*it) != Compartment::Susceptible).count();
            let messages = world
                .in_flight()
                .filter(|it| viewer.narrative.describe(it).0 == Prominence::Featured);
            featured.extend(messages.map(|it| it.packet.kind_id(world.setup().protocol.meta())));
            let line = viewer
                .narrative
                .lines(&viewer.timeline)
                .pop()
                .map(|it| it.render(Language::English));
            if let Some(line) = line.filter(|line| line.starts_with("Round")) {
                assert!(line.contains(&format!("[{informed} of ")), "{link}: {line}");
                counts.insert(informed);
            }
        }
        assert!(
            featured.contains(kind) && counts.len() > 5 && counts.contains(&informed),
            "{link}: {counts:?}"
        );
        if !link.contains("crash") {
            assert_eq!(picture(&viewer).matches("node tone-lead").count(), informed, "{link}");
        }
    }
}

#[test]
fn the_rounds_of_an_earlier_update_survive_a_seek() {
    let [mut played, mut replayed] = [TWO_RUMORS; 2].map(Viewer::open);
    for tick in [3_000_000, 0] {
        replayed.timeline.seek(tick, u64::MAX);
        replayed.narrative.sync(&replayed.timeline);
    }
    let expected = sentences(played.watch(60.0));
    assert_eq!(expected.iter().filter(|text| text.starts_with("Round 1:")).count(), 2);
    assert_eq!(sentences(replayed.watch(60.0)), expected);
}

#[test]
fn only_a_cut_that_divides_all_nodes_is_a_partition() {
    let mut viewer = Viewer::open("1.rumor.n5~1.cut.C-D~2.cut.AB-E~3.cut.AB-CDE");
    let expected = [
        "The link between C and D is cut",
        "The links between {A, B} and E are cut",
        "Network partition: {A, B} | {C, D, E}",
    ];
    assert_eq!(sentences(viewer.watch(20.0)), expected);
}

#[test]
fn simultaneous_requests_are_narrated_in_turn_while_both_travel() {
    let mut viewer =
        Viewer::open("1.basic-paxos.n3.c2.x3020846792.w0~0_3.ask.X.A.S5~0_3.ask.Y.C.S6");
    let seen = sentences(viewer.watch(60.0));
    assert_eq!(seen[..2], ["X sends SET x 5 to A", "Y sends SET x 6 to C"]);
    assert!(viewer.hang.0 <= 500.0, "{:?}", viewer.hang);
}
