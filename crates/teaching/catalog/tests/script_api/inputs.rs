//! Tests for commands, initial values and openings.

use std::collections::BTreeSet;

use quorate_core::Language::English;
use quorate_custom_protocol::{compile, state, warnings};
use quorate_protocol_harness::random_scenario;
use quorate_scenario::{Scenario, decode, link, opening, readable_script};
use quorate_simulator::{Action, FaultIntensity, Setup, Timeline};

use super::{assert_contains, narration, play, scenario};

fn bank() -> &'static str {
    let manual = include_str!("../../../../../docs/script-diagrams.md");
    let mut examples = manual.split("```").filter_map(|it| it.strip_prefix("rhai"));
    examples.find(|it| it.contains("on_command")).expect("an example")
}

const RING: &str = r#"
    fn last() { (1 << setting("bits")) - 1 }
    fn first_id(node) { node }
    fn is_last(node) { node == node_count() - 1 }
    fn on_start() { this.values = [initial("id", me()), initial("bad", me())]; }
    fn on_request(request) {}
    fn on_command(command) { print(command); }
    fn invariant_low(nodes, event) { event.type != "command" || event.command.key != -2 }
    fn input_warning(request) { if request?.op == "get" { "a read is a write" } }
    const PROTOCOL = #{
        settings: #{ bits: #{ value: 3, min: 1, max: 6 } },
        commands: [#{ id: "find", text: "Find", node: 0, arguments: [
            #{ id: "key", text: "key", min: -2, max: "last" },
            #{ id: "mode", text: "mode", options: ["near", "far"] },
        ] }],
        initial: [
            #{ id: "id", text: "ID", min: -1, max: "last", value: "first_id", distinct: true },
            #{ id: "bad", text: "Bad", set: true, value: "is_last" },
        ],
    };"#;

fn values(timeline: &Timeline) -> Vec<String> {
    let processes = timeline.world().processes();
    processes.iter().map(|process| state(process).remove(0).value).collect()
}

#[test]
fn the_manual_example_transfers_refuses_and_opens() {
    let timeline = play("balance=40,5~10 admin A transfer C 30~20 admin A transfer B 30", bank());
    assert_eq!(values(&timeline), ["10", "5", "130"]);
    let refusals = timeline.window().events.iter().filter_map(|event| event.rejection);
    assert_eq!(refusals.map(|it| it.render(English)).collect::<Vec<_>>(), ["A has only 10"]);
    let protocol = timeline.world().setup().protocol;
    assert_eq!(warnings(protocol), []);
    let opening = opening(protocol, 7).expect("the opening is valid");
    assert_eq!((opening.setup.seed, opening.actions.len()), (7, 1));
    assert_eq!(opening.setup.initial_values(0), [100, 50, 0]);
}

#[test]
fn handlers_and_properties_receive_typed_values() {
    let timeline = play("id=-1,7 bad=A~10 admin A find -2 far", RING);
    assert_eq!(values(&timeline), ["[-1, true]", "[7, false]", "[(), false]"]);
    assert_eq!(warnings(timeline.world().setup().protocol), []);
    assert_contains(&narration(&timeline, English), "far");
    assert_contains(&narration(&timeline, English), "the invariant returned false");
}

#[test]
fn inputs_survive_links_and_scripts() {
    for text in ["bits=6 id=-1,63,5 bad=AC~10 admin A find -2 far", "bad=none Pid-4_5"] {
        let scenario = scenario(text, RING);
        assert!(!link(&scenario).contains(','));
        for text in [link(&scenario), readable_script(&scenario)] {
            assert_eq!(decode(&text, &[]).expect(&text).scenario, scenario);
        }
    }
}

#[test]
fn an_invalid_input_is_rejected_with_what_is_valid() {
    quorate_custom_protocol::install();
    for (code, text, help) in [
        (RING, "~10 admin A find 8 far", "“key” from -2 to 7"),
        (RING, "bits=4~10 admin A find", "“key” from -2 to 15"),
        (RING, "~10 admin A find 1 fur", "far"),
        (RING, "~10 admin B find 1 far", "A as the command's node"),
        (RING, "id=1,8", "“ID” from -1 to 7"),
        (RING, "id=2", "a different “ID” for each node"),
        (RING, "id=1,2,3,4", "“ID” for at most 3 nodes"),
        (RING, "bad=D", "“Bad” for at most 3 nodes"),
        (RING, "id=1,,2", "as in id=0,1,1"),
        (RING, "bad=X", "as in bad=BC"),
        (bank(), "~10 admin A transfer A 5", "two different nodes"),
        (&RING.replace("(1 << setting(\"bits\")) - 1", "me()"), "", "an integer from `last`"),
        (&bank().replace("transfer C", "transfer F"), "", "`opening` is not a valid scenario"),
        (&bank().replace("balance=100,50,0", "vs raft"), "", "cannot compare protocols"),
        (&bank().replace("on_command", "on_order"), "", "requires `fn on_command(command)`"),
        (&RING.replace("\"mode\", text", "\"key\", text"), "", "arguments[1].id` is already"),
    ] {
        let error =
            decode(&format!("custom {text}\n--- protocol ---\n{code}"), &[]).expect_err(help);
        assert_contains(&error.render(English), help);
    }
}

#[test]
fn random_runs_draw_valid_inputs_and_keep_the_given_ones() {
    let protocol = compile(RING).expect("the code is valid");
    let (mut rings, mut sets, mut keys) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let given = scenario("id=4,5,6", RING).setup;
    for seed in 0..30 {
        let run = random_scenario(&Setup::new(protocol, seed), FaultIntensity::Light);
        assert_eq!(run.validation_error(), None);
        let decoded = decode(&link(&Scenario::new(run.setup)), &[]).expect("a valid link");
        assert_eq!(decoded.scenario.setup.parameters, run.setup.parameters);
        rings.insert(run.setup.initial_values(0));
        sets.insert(run.setup.initial_values(1));
        keys.extend(run.actions.iter().filter_map(|it| match it.action {
            Action::AdminCommand { command, .. } => Some(command.values[0]),
            _ => None,
        }));
        let run = random_scenario(&Setup { seed, ..given }, FaultIntensity::Light);
        assert_eq!(run.setup.initial_values(0), [4, 5, 6]);
    }
    assert!(rings.len() > 5, "{rings:?}");
    assert_eq!(sets, [vec![0, 0, 1], vec![0, 1, 0], vec![1, 0, 0]].into());
    assert_eq!(keys, (-2..=7).collect());
}

#[test]
fn initial_values_are_fitted_to_a_larger_cluster() {
    let setup = Setup { nodes: 5, ..scenario("id=3,4,7", RING).setup };
    assert_eq!(setup.with_fitted_initial_values().initial_values(0), [3, 4, 7, 5, 6]);
}

#[test]
fn a_misread_or_ignored_request_is_reported_once() {
    let texts = |scenario: Scenario| {
        scenario.input_warnings().iter().map(|it| it.text.render(English)).collect::<Vec<_>>()
    };
    assert_eq!(texts(scenario("~1 X A S1~2 X A G~3 X B G", RING)), ["a read is a write"]);
    assert_eq!(texts(scenario("c1~1 X A S1", bank())), ["this protocol ignores client requests"]);
}

#[test]
fn released_scripts_keep_their_own_use_of_the_new_names() {
    let code = r#"fn on_start() { print([refuse(1), initial(1, 2), on_command()]); }
        fn refuse(a) { 1 } fn initial(a, b) { 2 } fn on_command() { 3 }
        fn invariant_every_event(nodes, event) { event["command"] != () }"#;
    let narration = narration(&play("n1", code), English);
    assert_contains(&narration, "[1, 2, 3]");
    assert_contains(&narration, "the invariant returned false");
}

#[test]
fn a_comparison_shares_commands_and_keeps_separate_values() {
    let first = scenario("id=4,5,6~10 admin A find 1 far", RING);
    let mut both = first.clone().compared_with(first.setup.protocol);
    let second = both.further_runs.first_mut().expect("a second run");
    assert_eq!(second.actions, first.actions);
    second.setup.parameters.initial.set(0, &[]);
    let (_, second) = decode(&link(&both), &[]).expect("a valid link").scenario.split_runs();
    assert_eq!(second.map(|it| it.setup.initial_values(0)), Some(vec![0, 1, 2]));
}

#[test]
fn a_setting_that_bounds_an_input_cannot_change() {
    let timeline = play("~10 set bits 6", RING);
    assert_eq!(timeline.world().setup().parameters.get(0), 3);
}
