//! Checks that the consensus and commit diagrams report what the nodes did, even with bugs enabled.

use quorate_catalog::{PROTOCOLS, diagrams, example};
use quorate_core::staging::Staging;
use quorate_core::time::MILLISECOND;
use quorate_diagram::{Element, LessonPicture, LessonPictureOptions, Shape};
use quorate_simulator::Timeline;

struct Picture(Vec<Element>, Shape);

impl Picture {
    /// Draws a lesson's run at a time in milliseconds, with `options` added to its header.
    fn new(lesson: &str, options: &str, time: u64, panels: &'static [&'static str]) -> Self {
        let script = example(lesson).expect(lesson).script();
        let script = script.replacen(' ', &format!(" {options} "), 1);
        Self::of_script(&script, time, panels)
    }

    fn of_script(script: &str, time: u64, panels: &'static [&'static str]) -> Self {
        let scenario = quorate_scenario::decode(script, PROTOCOLS).expect(script).scenario;
        let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
        timeline.advance(time * MILLISECOND, u64::MAX);
        let staging = Staging { panels, ..Staging::default() };
        let options = LessonPictureOptions { staging, ..LessonPictureOptions::default() };
        let picture =
            LessonPicture::new(diagrams(scenario.setup.protocol.meta().id), &timeline, options);
        Self(picture.elements, picture.shape)
    }

    #[track_caller]
    fn assert_shows(&self, id: &str, text: &str) {
        let description = &self.0.iter().find(|it| it.id == id).expect(id).description;
        assert!(description.contains(text), "{id} shows {description:?}");
    }
}

#[test]
fn raft_keeps_overwritten_entries_and_their_majority() {
    let picture = Picture::new("raft/figure-8", "", 215, &["logs"]);
    picture.assert_shows("logs/B/2/former", "term 2");
    picture.assert_shows("logs/column/2/set", "Term 2: 3 of 5 acked");
    assert!(picture.0.iter().all(|it| it.id != "logs/D/2/former"));
}

#[test]
fn raft_names_the_servers_that_acknowledged() {
    Picture::new("raft/figure-8", "", 75, &["replication"])
        .assert_shows("replication/verdict", "Acks: A, B, C (needs 3 of ABCDE)");
}

#[test]
fn paxos_shows_a_vote_that_is_not_yet_durable() {
    let script = "basic-paxos n3 c1 w0 d10 k10\n0 X A S7";
    let notes =
        (40..90).step_by(5).flat_map(|time| Picture::of_script(script, time, &["ballots"]).0);
    let mut notes = notes.filter(|it| it.id == "ballots/1.0/B");
    assert!(notes.any(|it| it.description.contains("not on disk")));
}

#[test]
fn paxos_ballot_is_overtaken_only_once_a_higher_one_is_promised() {
    for (time, outcome) in [(235, "preparing"), (365, "overtaken")] {
        Picture::new("basic-paxos/duel", "", time, &["ballots"])
            .assert_shows("ballots/1.3/outcome", outcome);
    }
}

#[test]
fn raft_shows_an_unsafe_commit() {
    for (bug, verdict) in [("", "is not committed"), ("Br1", "is committed")] {
        Picture::new("raft/figure-8", bug, 75, &["replication"])
            .assert_shows("replication/verdict", verdict);
    }
}

#[test]
fn raft_shows_a_read_that_skipped_its_check() {
    for (bug, result) in [("", "must wait"), ("Br13", "x = 5")] {
        Picture::new("raft/deposed-read", bug, 800, &["reads"])
            .assert_shows("reads/latest/result", result);
    }
}

#[test]
fn zab_shows_which_disk_write_came_first() {
    for (bug, epoch) in [("", "1"), ("Bz4", "3")] {
        Picture::new("zab/history-first", bug, 1785, &["epochs"])
            .assert_shows("epochs/A/current", epoch);
    }
}

#[test]
fn committed_balance_shows_its_previous_value() {
    let picture = Picture::new("three-phase-commit/partition", "", 600, &["sites"]);
    picture.assert_shows("sites/A/balance", "was 0");
    picture.assert_shows("sites/B/balance", "was 100");
}

#[test]
fn three_phase_commit_shows_conflicting_timeout_decisions() {
    let picture = Picture::new("three-phase-commit/partition", "", 600, &["termination"]);
    picture.assert_shows("termination/B/1", "precommitted");
    picture.assert_shows("termination/B/2", "commit");
    picture.assert_shows("termination/C/1", "prepared");
    picture.assert_shows("termination/C/2", "abort");
}

#[test]
fn zab_keeps_the_zxid_that_each_follower_reported() {
    let picture = Picture::new("zab/synchronization", "", 1800, &["synchronization"]);
    for (node, zxid) in [("A", "2:1"), ("B", "2:3"), ("C", "1:1")] {
        picture.assert_shows(&format!("synchronization/{node}/1"), zxid);
    }
}

#[test]
fn raft_counts_only_the_votes_that_arrived_before_the_victory() {
    let picture = Picture::new("raft/three", "", 300, &["votes"]);
    picture.assert_shows("votes/C/3", "granted");
    picture.assert_shows("votes/B/3", "uncounted");
}

#[test]
fn paxos_shows_the_quorums_in_use() {
    Picture::new("fast-paxos/small-quorum", "", 380, &["rounds"])
        .assert_shows("rounds/1/outcome", "needs 3, has 3");
    Picture::new("fast-paxos/uncoordinated", "", 130, &["rounds"])
        .assert_shows("rounds/verdict", "A, B, C, D");
    Picture::new("multi-paxos/flexible", "", 510, &["quorums"])
        .assert_shows("quorums/row-1", "Servers needed: 4, Servers alive: 3");
}

#[test]
fn flexible_paxos_shows_only_the_responses_that_were_counted() {
    let picture = Picture::new("multi-paxos/flexible", "", 745, &["overlap"]);
    picture.assert_shows("overlap/column/promises/set", "3 (needs 4)");
    picture.assert_shows("overlap/column/votes/set", "2 (needs 2)");
    picture.assert_shows("overlap/D/votes", "accepted slot 1");
}

#[test]
fn multi_paxos_shows_when_a_configuration_takes_effect() {
    Picture::new("multi-paxos/members", "", 640, &["configurations"])
        .assert_shows("configurations/A/from", "5");
}

#[test]
fn fast_paxos_counts_two_delays_only_without_a_collision() {
    let has_delays = |lesson| {
        Picture::new(lesson, "", 500, &["delays"]).0.iter().any(|it| it.id == "delays/2/fast")
    };
    assert_eq!(["fast-paxos/fast", "fast-paxos/uncoordinated"].map(has_delays), [true, false]);
}

#[test]
fn bully_counts_the_messages_of_each_node() {
    let picture = Picture::new("bully/cost", "", 580, &["cost"]);
    picture.assert_shows("cost/A/election", "4");
    picture.assert_shows("cost/D/answer", "3");
    picture.assert_shows("cost/verdict", "19");
}

#[test]
fn bully_shows_delays_and_takeovers() {
    Picture::new("bully/cost", "", 450, &["checks"]).assert_shows("checks/verdict", "10 ms");
    Picture::new("bully/return", "", 1250, &["timeline"])
        .assert_shows("timeline/row-2", "D takes over");
}

#[test]
fn paxos_commit_keeps_a_vote_chosen_while_a_later_ballot_overwrites_it() {
    for time in (340..370).step_by(3) {
        Picture::new("paxos-commit/missing-vote", "", time, &["votes"])
            .assert_shows("votes/B/outcome", "Prepared, chosen");
    }
}

#[test]
fn multi_paxos_shows_a_lease_that_ignores_drift() {
    for (bug, lease) in [("", "expired"), ("Bm7", "left")] {
        Picture::new("multi-paxos/lease", bug, 700, &["leases"])
            .assert_shows("leases/A/held", lease);
    }
}

#[test]
fn a_bully_coordinator_that_resumes_does_not_take_over_again() {
    let script = "bully n3\n500 pause C\n501 resume C\n600 end\n";
    let [before, after] = [499, 502].map(|time| {
        let picture = Picture::of_script(script, time, &["timeline"]);
        picture.assert_shows("timeline/row-1", "takes over");
        picture.0.len()
    });
    assert_eq!(before, after);
}

#[test]
fn the_cluster_view_labels_slow_links() {
    fn count(shape: &Shape) -> usize {
        usize::from(shape.content() == "delay 300 ms")
            + shape.children().iter().map(count).sum::<usize>()
    }
    let counts =
        [499, 501].map(|time| count(&Picture::new("bully/slow", "", time, &["cluster"]).1));
    assert_eq!(counts, [0, 4]);
}

#[test]
fn a_replica_is_stale_only_if_another_has_a_newer_version() {
    for (second_write, note) in [("~20 Y C S2", "version"), ("", "stale")] {
        let script =
            format!("nwr n3 c2 w0 d1 k0 w=1 r=1~0 X A S9~10 cut AB-C~20 X A S1{second_write}");
        Picture::of_script(&script, 50, &["storage"]).assert_shows("storage/C/x", note);
    }
}
