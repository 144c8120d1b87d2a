//! Checks the tallies of free play against the narration.

use std::collections::BTreeSet;

use quorate_catalog::PROTOCOLS;
use quorate_core::{NodeId, RuleFired};
use quorate_diagram::{ClusterOptions, ClusterPicture, Highlights, Shape, Size};
use quorate_lesson::RunSide;
use quorate_player::{Lull, Player, Session};
use quorate_simulator::Event;

use super::{find_by_class, texts};

/// The rules whose sentences report a complete quorum. A protocol without any has no tally.
fn quorum_rules(protocol: &str) -> &'static [&'static str] {
    match protocol {
        "raft" => &["WINS_ELECTION", "COMMITS"],
        "basic-paxos" => &["IS_FREE", "ADOPTS", "CHOSEN"],
        "multi-paxos" => &["LEADS", "CHOSEN"],
        "fast-paxos" => &["OPENS", "CHOSEN_FAST", "CHOSEN"],
        "zab" => &["WAITS", "PROPOSES_EPOCH", "LEADS", "COMMITS"],
        "two-phase-commit" => &["COMMITS"],
        "three-phase-commit" => &["PRECOMMITS", "DECIDES"],
        "paxos-commit" => &["PROPOSES_PREPARED", "PROPOSES_ABORTED", "DECIDES"],
        "nwr" => &["ACKNOWLEDGES", "RETURNS"],
        "detectors" => &["ENOUGH_REPORT"],
        "totem" | "bully" | "direct-mail" | "rumor" | "anti-entropy" | "scuttlebutt" | "swim" => {
            &[]
        }
        _ => panic!("list the quorum rules of {protocol}"),
    }
}

fn open(script: &str) -> Player {
    let decoded = quorate_scenario::decode(script, PROTOCOLS).expect("a valid script");
    Player::open(decoded.scenario, Session::open)
}

/// Draws the cluster at the width of a phone, which leaves the least room for a tally.
fn picture(session: &Session) -> Shape {
    let size = Size::new(374.0, 420.0);
    let options = ClusterOptions { size, shows_facts: true, ..ClusterOptions::default() };
    let highlights = Highlights { emphasis: session.emphasis(), ..Highlights::default() };
    ClusterPicture::new(session.timeline(), &options, &highlights, true).shape
}

/// Plays a run to its outcome, and passes each frame with the event of its headline.
fn watch(script: &str, mut check: impl FnMut(&Session, &Event)) {
    let mut player = open(script);
    for _ in 0..400 {
        player.advance_guided(400.0, &|| true);
        if player.lull() == Some(Lull::Idle) {
            break;
        }
        let session = player.session(RunSide::First);
        let line = session.narration(true).pop().filter(|line| !line.is_past);
        if let Some(event) = line.and_then(|it| session.timeline().window().find(it.event)) {
            check(session, event);
        }
    }
}

fn tallies_at(picture: &Shape, node: Option<NodeId>) -> Vec<&Shape> {
    let nodes = find_by_class(picture, "node");
    find_by_class(nodes[node.expect("a node's event").index()], "tally")
}

/// The names in the occupied seats, if the tally has a check mark.
fn completed(tally: &Shape) -> Option<String> {
    find_by_class(tally, "check").first().map(|_| texts(tally).concat())
}

#[test]
fn every_quorum_stays_complete_throughout_its_sentence() {
    let mut incomplete = BTreeSet::new();
    for meta in PROTOCOLS.iter().map(|it| it.meta()) {
        let (rules, mut frames) = (quorum_rules(meta.id), 0);
        let has_clients = !matches!(meta.id, "swim" | "detectors" | "bully");
        for fault in ["", "~1500 crash C", "~1500 cut AB-CDE~4000 heal"] {
            let requests = if has_clients { "~2500 X L S5~6000 X L G" } else { "" };
            let script = format!("{} n5 x7 w0{requests}{fault}", meta.id);
            let mut previous = 0;
            watch(&script, |session, event| {
                let is_quorum = |it: &&RuleFired| rules.contains(&it.rule.id);
                if let Some(fired) = event.rules.iter().find(is_quorum) {
                    let picture = picture(session);
                    let tallies = tallies_at(&picture, event.location);
                    let is_complete = tallies.len() == 1 && completed(tallies[0]).is_some();
                    if !is_complete {
                        incomplete
                            .insert(format!("{script}: {} at {}", fired.rule.id, event.number));
                    }
                    frames += 1;
                } else if rules.is_empty() && previous != event.number {
                    assert!(find_by_class(&picture(session), "tally").is_empty(), "{script}");
                }
                previous = event.number;
            });
        }
        assert_eq!(frames == 0, rules.is_empty(), "{}", meta.id);
    }
    assert!(incomplete.is_empty(), "{incomplete:#?}");
}

#[test]
fn a_complete_tally_names_its_voters_also_after_a_seek() {
    let script = "raft n5 c0 d10 k1~10 cut BD-ACE~20 fire A election";
    let mut player = open(script);
    player.start_at(42 * quorate_core::time::MILLISECOND);
    let picture = picture(player.session(RunSide::First));
    let winner = find_by_class(&picture, "node")[0];
    let voters = completed(find_by_class(winner, "tally")[0]).expect("a check mark");
    assert!(voters == "ACE" || voters == "AEC", "{voters}");
    assert!(texts(winner).contains(&"votes"), "{:?}", texts(winner));
}

#[test]
fn a_collision_shows_both_values_at_the_coordinator() {
    let mut frames = 0;
    for seed in 1..=4 {
        watch(&format!("fast-paxos n5 c2 x{seed} w0~400 X L S5~400 Y L S6"), |session, event| {
            if event.rules.iter().all(|it| it.rule.id != "SEES_COLLISION") {
                return;
            }
            let picture = picture(session);
            assert_eq!(find_by_class(&picture, "tally").len(), 1);
            let tally = tallies_at(&picture, event.location)[0];
            let [fives, sixes] = ["contender-1", "contender-2"].map(|it| find_by_class(tally, it));
            assert!(!fives.is_empty() && !sixes.is_empty() && fives.len() + sixes.len() >= 4);
            assert_eq!(completed(tally), None);
            frames += 1;
        });
    }
    // The coordinator's vote for its own proposal must not outdate the sentence at once.
    assert!(frames > 4 * 5, "{frames}");
}
