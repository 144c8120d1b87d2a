//! Runs, rewinds, renders and exports fuzzed scenarios.

use quorate_catalog::PROTOCOLS;
use quorate_core::time::SECOND;
use quorate_core::{Language, PropertyKind};
use quorate_diagram::{
    CausalCone, ClusterDiagram, ClusterOptions, Frame, Size, SpaceTimeDiagram, SpaceTimeOptions,
    svg,
};
use quorate_fuzz::check;
use quorate_scenario::export::{SequenceOptions, mermaid, ndjson_line};
use quorate_scenario::{Scenario, decode};
use quorate_simulator::{
    Action, Detail, DiskMode, NetworkChange, PropertyStatus, Record, Run, Setup, Timeline,
    Timestamp, World,
};

use crate::recipe::Recipe;

#[test]
fn bytes_for_any_seed() {
    check!(name = "runs", inputs = 1_000).for_each(|bytes: &[u8]| {
        check_input(&String::from_utf8_lossy(bytes));
    });
}

#[test]
fn recipes_for_any_seed() {
    let recipes = check!(name = "runs_recipes", inputs = 1_000).with_type::<Recipe>();
    recipes.map(|recipe: Recipe| recipe.text()).for_each(|text| check_input(text));
}

/// With one voter, these disks are unreachable. That is only a warning, and the run is unsafe.
#[test]
fn an_unreachable_initial_state_may_violate_safety() {
    let link = "1.zab.n5.c1.x3.d10-40.w0.Pobservers-4~0.init.A.1-1~0.init.B.1-1-1~0.init.C.1-2\
                ~0.init.D.1-2~0.init.E.1_a2~900.X.L.S7~1000.end";
    let scenario = decode(link, PROTOCOLS).expect("a valid link").scenario;
    check_run(link, &scenario);
}

/// The event limit per scenario, which is enough for elections, writes and retries.
const EVENTS_MAX: u64 = 400;
/// The message limit for sequence diagrams.
const MESSAGES_MAX: usize = 80;

fn check_input(text: &str) {
    let Ok(decoded) = decode(text, PROTOCOLS) else { return };
    let (first, second) = decoded.scenario.split_runs();
    check_run(text, &first);
    if let Some(second) = second {
        check_run(text, &second);
    }
}

fn check_run(text: &str, scenario: &Scenario) {
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    let mut record = Record::new(Detail::All);
    run.run_until(end_time(scenario), EVENTS_MAX, &mut record);
    check_safety(text, scenario, run.world());
    let report = run.world().client_report();
    assert!(report.stale_reads.is_empty() || report.linearizable != Some(true), "{text}");
    check_exports(text, scenario, &record);
    check_rendering(text, run.world(), &record);
    check_unrecorded_run(text, scenario, run.world());
    check_time_travel(text, scenario, run.world());
}

fn end_time(scenario: &Scenario) -> Timestamp {
    scenario.end.unwrap_or(Timestamp::at(3_600 * SECOND))
}

/// Checks that the safety properties hold, provided that no bug is enabled, the initial state is
/// reachable, disks are durable and the protocol uses its default transport. Protocols that use
/// leases also require accurate clocks.
fn check_safety(text: &str, scenario: &Scenario, world: &World) {
    let setup = &scenario.setup;
    let is_within_fault_model = |action: &Action| match action {
        Action::ClockJump { .. } | Action::Skew { .. } => !has_leases(setup),
        // Nodes with different settings may disagree on what constitutes a quorum.
        Action::SetNodeParameter { .. } => false,
        Action::SetBug(..) | Action::SetNodeBug { .. } | Action::Wipe(_) => false,
        Action::Disk { mode, .. } => *mode != DiskMode::LosesWrites,
        Action::SetNetwork(change) => !matches!(change, NetworkChange::Transport(_)),
        _ => true,
    };
    let default_transport = Setup::new(setup.protocol, setup.seed).network.transport;
    let is_correct_setup =
        setup.bugs.is_empty() && setup.network.transport.is_equivalent_to(default_transport);
    let disks = setup.initial_disks(scenario.actions.iter().map(|scheduled| &scheduled.action));
    if is_correct_setup
        && disks.problems(setup).is_empty()
        && scenario.actions.iter().all(|scheduled| is_within_fault_model(&scheduled.action))
    {
        for verdict in world.verdicts() {
            let is_safety = matches!(verdict.property.expectation, PropertyKind::Always);
            let is_violated = is_safety && verdict.status == PropertyStatus::Violated;
            assert!(
                !is_violated,
                "{} is violated with no bug enabled: {text:?}",
                verdict.property.id
            );
        }
    }
}

fn has_leases(setup: &Setup) -> bool {
    setup.protocol.meta().parameters.iter().enumerate().any(|(index, parameter)| {
        let choice = parameter.choices.get(setup.parameters.get(index) as usize);
        choice.is_some_and(|choice| choice.id == "lease")
    })
}

/// Checks that recording does not affect the run.
fn check_unrecorded_run(text: &str, scenario: &Scenario, world: &World) {
    let mut unrecorded = Run::unchecked(&scenario.setup, &scenario.actions);
    unrecorded.run_until(end_time(scenario), EVENTS_MAX, &mut Record::default());
    assert_eq!(unrecorded.world().digest(), world.digest(), "{text:?}");
}

/// Checks that rewinding and replaying reaches the same state.
fn check_time_travel(text: &str, scenario: &Scenario, world: &World) {
    let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
    timeline.seek_timestamp(end_time(scenario), EVENTS_MAX);
    let (timestamp, digest) = (timeline.timestamp(), timeline.world().digest());
    assert_eq!(digest, world.digest(), "{text:?}");
    timeline.step_back();
    timeline.seek_event(world.events() / 2);
    // Keep the digest only if the seek finishes. If it exhausts its event budget, the resulting
    // state depends on where it started.
    let earlier_digest =
        timeline.seek(world.now() / 3, EVENTS_MAX).then(|| timeline.world().digest());
    let last_action = scenario.actions.last().map(|scheduled| scheduled.action.clone());
    let branched = last_action.is_some_and(|action| timeline.apply_action(action, |_| false));
    timeline.advance(timestamp.tick, EVENTS_MAX);
    if timeline.branches().len() == 1 && timeline.branch().actions() != scenario.actions {
        // The timeline had no later events, so the action extended the run instead of creating a
        // branch.
        return;
    }
    assert_eq!(branched, timeline.branches().len() > 1, "{text:?}");
    timeline.switch(0);
    if let (true, Some(earlier_digest)) =
        (timeline.seek(world.now() / 3, EVENTS_MAX), earlier_digest)
    {
        assert_eq!(timeline.world().digest(), earlier_digest, "{text:?}");
    }
    timeline.seek_event(world.events());
    assert_eq!(timeline.world().digest(), digest, "{text:?}");
}

fn check_exports(text: &str, scenario: &Scenario, record: &Record) {
    let protocol = scenario.setup.protocol;
    let properties = protocol.properties();
    for event in &record.events {
        let line = ndjson_line(event, protocol.meta(), properties);
        assert!(!line.contains('\n'), "{line:?} of {text:?}");
        let value: Result<serde_json::Value, _> = serde_json::from_str(&line);
        assert!(value.is_ok_and(|value| value.is_object()), "{line} of {text:?}");
    }
    for language in Language::ALL {
        let (from, messages_max, hidden_kinds) = (0, MESSAGES_MAX, 1 << 3);
        let options = SequenceOptions { from, messages_max, hidden_kinds, language };
        let diagram_text = mermaid(&scenario.setup, &record.events, &options);
        assert!(diagram_text.starts_with("sequenceDiagram"), "{text:?}");
    }
}

/// A typical viewport size and a very small size.
const SIZES: [Size; 2] = [Size::new(860.0, 540.0), Size::new(8.0, 6.0)];

fn check_rendering(text: &str, world: &World, record: &Record) {
    let svg_options = svg::DocumentOptions { title: "<&\"'>", style: None };
    for (language, size) in Language::ALL.into_iter().zip(SIZES) {
        let diagram = ClusterDiagram::new(
            world,
            &ClusterOptions { size, language, ..ClusterOptions::default() },
        );
        let mut frame = Frame::default();
        for time in [0, world.now(), world.now().saturating_add(SECOND)] {
            diagram.frame(time, &mut frame);
            check_svg(text, &svg::cluster(&diagram, &frame, &svg_options));
        }
        for node in world.processes() {
            let view = node.node.view(&world.setup().parameters);
            assert!(!view.headline.render(language).is_empty(), "{text:?}");
        }
    }
    for window in [(0, world.now()), (world.now(), world.now())] {
        let options = SpaceTimeOptions { window, now: world.now(), ..SpaceTimeOptions::default() };
        let event_number = world.events();
        let cone = CausalCone::new(world, record, event_number);
        let diagram = SpaceTimeDiagram::new(world, &record.events, cone.as_ref(), &options);
        check_svg(text, &svg::diagram(&diagram, &svg_options));
    }
}

/// Checks that the root element is `<svg>` and that all coordinates are finite.
fn check_svg(text: &str, svg: &str) {
    assert!(svg.starts_with("<svg") && svg.trim_end().ends_with("</svg>"), "{text:?}");
    for non_finite in ["NaN", "inf\"", "inf "] {
        assert!(!svg.contains(non_finite), "{non_finite} in the SVG for {text:?}");
    }
}
