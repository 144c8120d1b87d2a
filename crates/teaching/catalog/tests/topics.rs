//! The checks that every scripted topic must pass. `TOPIC=ID` restricts them to one topic.

use std::collections::BTreeSet;
use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind};

use quorate_catalog::{Entry, entries, examples_of};
use quorate_conformance::diagrams::check_run;
use quorate_conformance::{highlights, lessons, scripts, slow_links};
use quorate_core::diagrams::{DiagramSource, Panel, node_state};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{AnyProtocol, Digest, Language, ScriptedTopic, tr};
use quorate_custom_protocol::listing::localize_code;
use quorate_custom_protocol::{compile, warnings};
use quorate_protocol_harness::{ProtocolHarness, play_checked, random_scenario};
use quorate_random_testing::Search;
use quorate_scenario::custom::protocol_names;
use quorate_scenario::{Scenario, decode, find_protocol, link, script};
use quorate_simulator::{FaultIntensity, Record, Run, Setup, Timestamp};
use quorate_test_tiers::{by_tier, seeds};

use crate::common::run_scenario;
use crate::panel_layout::check_step;

type Protocol = &'static dyn AnyProtocol;

/// Runs a check on each topic, and names all topics that fail it.
#[allow(clippy::disallowed_methods, reason = "a native test, which reports every failed topic")]
pub(crate) fn for_each_topic(check: impl Fn(&'static ScriptedTopic, Protocol)) {
    quorate_catalog::install();
    let only = env::var("TOPIC").ok();
    let topics =
        entries().filter_map(Entry::topic).filter(|it| only.as_ref().is_none_or(|id| id == it.id));
    assert!(topics.clone().count() > 0, "there is no topic {only:?}");
    let run = |topic: &'static ScriptedTopic| match find_protocol(topic.id, &[]) {
        Ok(protocol) => check(topic, protocol),
        Err(error) => panic!("{}/protocol.rhai: {}", topic.id, error.render(Language::English)),
    };
    let failed = topics.filter(|topic| {
        let has_failed = catch_unwind(AssertUnwindSafe(|| run(topic))).is_err();
        if has_failed {
            println!("The failure above is in content/topics/{}.", topic.id);
        }
        has_failed
    });
    let failed: Vec<_> = failed.map(|topic| topic.id).collect();
    assert!(failed.is_empty(), "these topics failed: {failed:?}");
}

/// Describes a script's diagrams, and fails where a reader would see an error panel.
pub(crate) fn strict_diagrams(run: &DiagramSource<'_>) -> Vec<Panel> {
    let panels = node_state(run);
    if let Some(panel) = panels.iter().find(|panel| panel.title == tr!(run, "Diagram error")) {
        panic!("the diagram fails: {}", panel.verdict.as_ref().map_or("", |it| &it.text));
    }
    panels
}

#[test]
#[should_panic = "99"]
fn a_diagram_error_fails_the_checks() {
    let code = "const PROTOCOL = #{ diagrams: true };\nfn diagrams(nodes) { nodes[99] }";
    check_run(compile(code).expect("the code should compile"), strict_diagrams, 3, 0);
}

/// Cycles through the default, minimum and maximum cluster size.
fn cluster_size(protocol: Protocol, seed: u64) -> u16 {
    let meta = protocol.meta();
    [meta.default_nodes, *meta.nodes.start(), *meta.nodes.end()][(seed % 3) as usize]
}

#[test]
fn the_code_has_no_warnings_and_declares_the_listed_bugs() {
    for_each_topic(|topic, protocol| {
        assert_eq!(warnings(protocol), []);
        let declared: BTreeSet<_> = protocol.meta().bugs.iter().map(|bug| bug.id).collect();
        let listed: BTreeSet<_> = topic.bugs.iter().map(|bug| bug.id).collect();
        assert_eq!(declared, listed, "PROTOCOL and index.toml must have the same bugs");
    });
}

#[test]
fn the_code_creates_every_listed_message() {
    for_each_topic(|_, protocol| {
        let code = protocol.source().expect("Rhai code").code;
        for kind in protocol.meta().message_kinds.iter().filter(|kind| kind.id != "other") {
            let name = kind.label.as_str(Language::English);
            assert!(code.contains(&format!("type: \"{name}\"")), "{name}");
        }
    });
}

#[test]
fn every_topic_is_on_the_protocols_page() {
    for_each_topic(|topic, _| {
        let is_listed = quorate_catalog::families().any(|it| it.protocols.contains(&topic.id));
        assert!(is_listed, "add the ID to a family in content/families.toml");
    });
}

#[test]
fn every_step_is_reached_and_highlights_visible_elements() {
    for_each_topic(|_, protocol| {
        lessons::every_lesson_step_triggers(protocol);
        highlights::every_step_highlights_visible_elements(protocol, strict_diagrams);
    });
}

#[test]
fn panels_fit_and_keep_their_places_on_the_way_to_a_step() {
    for_each_topic(|topic, protocol| {
        for lesson in examples_of(protocol.meta().id) {
            for sample in 0..by_tier(1_u64, 20) {
                let seed = Digest::of(&(topic.id, lesson.id, sample));
                let step = Digest::of(&seed) % lesson.step_count as u64;
                check_step(lesson, step as usize, seed);
            }
        }
    });
}

#[test]
fn highlighted_message_on_a_crowded_ring_has_a_label() {
    quorate_catalog::install();
    let chord = find_protocol("chord", &[]).expect("the topic compiles");
    let lesson = examples_of(chord.meta().id).find(|it| it.id == "lookup");
    check_step(lesson.expect("the lesson exists"), 5, 13_861_174_614_498_375_772); // 621×343
}

#[test]
fn diagrams_are_legible_and_raise_no_error_under_random_faults() {
    for_each_topic(|_, protocol| {
        for seed in 0..by_tier(3, 30) {
            check_run(protocol, strict_diagrams, cluster_size(protocol, seed), seed);
        }
    });
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let seeds = seeds(3, 1_000);
    for_each_topic(|topic, protocol| {
        let mut sizes = topic.test_nodes.iter().copied().cycle();
        for seed in seeds.clone() {
            let nodes = sizes.next().unwrap_or_else(|| cluster_size(protocol, seed));
            let setup = Setup { nodes, ..Setup::new(protocol, seed) };
            let run = play_checked(&random_scenario(&setup, FaultIntensity::Heavy));
            // An exhausted budget is no violation. The history checker has a limit of its own.
            assert!(run.world().not_checked().all(|(id, _)| id == "Linearizability"), "{seed}");
        }
    });
}

#[test]
fn retried_requests_are_answered_on_slow_links_for_any_seed() {
    for_each_topic(|_, protocol| {
        slow_links::retried_requests_are_answered_on_slow_links_for_any_seed(protocol);
    });
}

/// Each hop duplicates every message again.
#[test]
fn duplicates_on_the_largest_ring_leave_no_property_unchecked() {
    quorate_catalog::install();
    let text = "ring-election n16 duplicate=100%~2s admin A elect~4s admin B elect~6s end";
    let run = play_checked(&decode(text, &[]).expect("the script should parse").scenario);
    assert_eq!(run.world().not_checked().count(), 0);
}

/// If the state grew steadily, the second half would cost up to three times as much as the first.
#[test]
fn long_and_busy_runs_pass_at_linear_cost() {
    for_each_topic(|_, protocol| {
        let long = quorate_scenario::opening(protocol, 1).unwrap().setup;
        let busy = Setup { clients: 8, workload: 100 * MILLISECOND, ..long };
        let busy = (long.clients > 0).then_some((busy, by_tier(2, 30)));
        for (setup, seconds) in busy.into_iter().chain([(long, by_tier(40, 300))]) {
            let mut run = Run::new(&setup, &[]);
            // The nodes join and the clients start during the first seconds.
            let [start, middle, end] = [0, 1, 2].map(|halves| {
                let end = Timestamp::at((4 + halves * seconds) * SECOND);
                run.run_until(end, u64::MAX, &mut Record::default());
                run.world().work()
            });
            assert!(run.world().passes(), "{} clients", setup.clients);
            let (first, second) = (middle - start, end - middle);
            assert!(2 * second <= 3 * first, "{} clients: {first}, then {second}", setup.clients);
        }
    });
}

#[test]
fn bug_scripts_violate_exactly_the_declared_properties() {
    for_each_topic(|_, protocol| scripts::bugs_violate_exactly_their_declared_properties(protocol));
}

#[test]
fn randomized_testing_finds_each_bug() {
    for_each_topic(|topic, protocol| {
        for bug in topic.bugs {
            let Setup { nodes, parameters, bugs, .. } =
                ProtocolHarness(protocol).scenario(bug.script).setup;
            let setup = Setup { nodes, parameters, bugs, ..Setup::new(protocol, 0) };
            let search =
                Search::new(&setup, FaultIntensity::Heavy, 0..bug.seeds).without_coverage();
            let found = (0..bug.seeds).find_map(|seed| search.run_seed(seed, &|| false)?.violation);
            assert!(found.is_some(), "{} runs did not find the bug {}", bug.seeds, bug.id);
        }
    });
}

#[test]
fn links_and_scripts_name_the_topic_instead_of_carrying_its_code() {
    for_each_topic(|topic, protocol| {
        scripts::scripts_round_trip_through_both_syntaxes(protocol);
        let id = topic.id;
        let scenario = Scenario::new(Setup::new(protocol, 7));
        for text in [link(&scenario), script(&scenario), format!("1.raft~vs.{id}")] {
            assert!(text.contains(id) && text.len() < 100, "{text}");
            assert!(protocol_names(&text).contains(&id.to_owned()), "{text}");
        }
        assert!(!protocol_names(&format!("1.raft~5.say.{id}")).contains(&id.to_owned()));
    });
}

/// The editor opens such a copy, with the comments in one language.
#[test]
fn a_copy_of_the_code_replays_the_lessons_identically() {
    for_each_topic(|topic, protocol| {
        let code = localize_code(protocol.source().expect("Rhai code").code, Language::Chinese);
        for lesson in examples_of(topic.id) {
            let mut scenario = ProtocolHarness(protocol).scenario(lesson.script());
            assert!(scenario.end.is_some(), "{}.script has no `end`", lesson.id);
            let original = run_scenario(&scenario);
            assert!(!original.halted, "a handler fails in {}.script", lesson.id);
            scenario.further_runs.clear();
            scenario.setup.protocol = compile(&code).expect("the copy should compile");
            let text = script(&scenario);
            assert!(text.contains(code.trim_end()));
            let copy = decode(&text, &[]).expect("the script should parse").scenario;
            assert_eq!(run_scenario(&copy).digest, original.digest, "{}", lesson.id);
        }
    });
}
