//! Tests randomized testing on particular protocols. `quorate-conformance` covers every bug.

use quorate_catalog::PROTOCOLS;
use quorate_conformance::random_testing::setup_with_bug;
use quorate_core::time::SECOND;
use quorate_core::{Bugs, Digest};
use quorate_random_testing::{Nemesis, Search};
use quorate_scenario::decode;
use quorate_simulator::{Action, Detail, FaultIntensity, Record, Run, Setup, Timestamp, Trial};

use crate::common::run_scenario;

/// The search must not be tailored to the enabled bug, so a seed must produce the same settings for
/// every bug.
#[test]
fn settings_do_not_depend_on_the_bug() {
    let protocol = *PROTOCOLS.first().expect("the catalog should not be empty");
    for seed in 0..10 {
        let [first, second] = [0, 1].map(|bug| {
            let search = Search::new(&setup_with_bug(protocol, bug), FaultIntensity::Heavy, 0..10);
            let result = search.with_random_settings().run_seed(seed, &|| false);
            Setup { bugs: Bugs::default(), ..result.expect("the run is not canceled").trial.setup }
        });
        assert_eq!(first, second);
    }
}

/// Stored lab grades depend on these faults. If this digest changes, so may a grade.
#[test]
fn nemesis_of_the_guided_labs_keeps_its_draws() {
    let protocol = quorate_catalog::find("basic-paxos").expect("the protocol should exist");
    let digests = (0..40).map(|seed| {
        let end = Timestamp::at(3 * SECOND);
        let mut trial = Trial { setup: Setup::new(protocol, seed), actions: Vec::new(), end };
        let mut nemesis = Nemesis::for_scripted_trial(&mut trial, 2 * SECOND);
        let mut run = Run::new(&trial.setup, &trial.actions);
        let mut record = Record::new(Detail::Steps);
        while run.has_work_before(end) && run.step(&mut record) {
            while let Some(event) = record.events.pop_front() {
                if nemesis.is_active(&run) {
                    nemesis.react(&event, &mut run);
                }
            }
        }
        run.world().digest()
    });
    assert_eq!(Digest::of(&digests.collect::<Vec<_>>()), 16_486_808_038_949_565_350);
}

/// This seed once forced a timeout at the instant of a resume, which violated `AwakeObserver`.
#[test]
fn search_fires_no_timer_as_a_node_resumes() {
    let protocol = quorate_catalog::find("detectors").expect("the protocol should exist");
    let search = Search::new(&Setup::new(protocol, 0), FaultIntensity::Heavy, 0..1);
    let result = search.with_random_settings().run_seed(12_242, &|| false);
    assert_eq!(result.expect("the run is not canceled").violation, None);
}

/// Regression test: the search used to report false liveness violations in these runs of correct
/// protocols.
#[test]
fn unreachable_goals_are_not_violations() {
    for link in [
        // B crashes before it persists its generation number, and loses both that number and a
        // write.
        "1.scuttlebutt.n3.c1.x1.k31-31.w0~0.crash.AC~0.X.B.S42~30.start.AC~30.crash.B~30.start.B\
         ~10000.end",
        // The nodes keep different dormant death certificates for the same key.
        "1.anti-entropy.n2.c2.x1.w0~0.Y.B.D~300.X.L.D~400.crash.B~37420.start.B~45000.end",
        // No node is running.
        "1.detectors.n2.c0.x4~100.crash.AB~7000.end",
    ] {
        let scenario = decode(link, PROTOCOLS).expect("valid link").scenario;
        assert!(run_scenario(&scenario).passed(), "{link}");
    }
}

/// True if one node starts at least ten times as far from the others as they are apart.
fn has_distant_node(trial: &Trial) -> bool {
    trial.actions.iter().take_while(|scheduled| scheduled.at.tick == 0).any(|scheduled| {
        let Action::Delay { left, right, delay: Some((delay, _)) } = &scheduled.action else {
            return false;
        };
        let sizes = [left, right].map(|side| side.iter().count());
        sizes == [1, usize::from(trial.setup.nodes) - 1]
            && *delay >= 10 * trial.setup.network.delay.1
    })
}

#[test]
fn some_runs_have_a_distant_node() {
    let search = Search::new(&Setup::new(PROTOCOLS[0], 0), FaultIntensity::Heavy, 0..60);
    let results = (0..60).filter_map(|seed| search.run_seed(seed, &|| false));
    let distant = results.filter(|result| has_distant_node(&result.trial)).count();
    assert!((2..20).contains(&distant), "{distant} of 60 runs");
}
