//! Compares diagrams that are drawn through the caches with those that are drawn afresh.

use quorate_catalog::{diagrams, entries};
use quorate_core::Language;
use quorate_core::diagrams::{DiagramSource, Panel};
use quorate_diagram::{
    DiagramCache, LessonPictureOptions, PanelChoice, PanelPlaces, ProtocolDiagram,
    ProtocolDiagramOptions, Shape, Size,
};
use quorate_scenario::find_protocol;
use quorate_simulator::{Action, Group};
use quorate_test_tiers::sample;

use super::*;
use crate::testing::crash;
use crate::{Command, Player, Target};

type Key = (Language, Size);

/// Draws the main table, the main view, the side panel or all panels.
fn draw(
    view: usize,
    session: &Session,
    describe: &dyn Fn(&DiagramSource<'_>) -> Vec<Panel>,
    (language, size): Key,
) -> ProtocolDiagram {
    let timeline = session.timeline();
    let fitted = LessonPictureOptions { size, language, ..Default::default() };
    let places = &mut PanelPlaces::default();
    match view {
        0 => ProtocolDiagram::fitted(describe, timeline, &fitted, &|_| false),
        1 => ProtocolDiagram::main_view(describe, timeline, &fitted),
        2 => ProtocolDiagram::side_panel(
            describe,
            timeline,
            &fitted,
            PanelChoice::FirstThree,
            places,
        ),
        _ => {
            let options = ProtocolDiagramOptions { width: size.width, language, ..<_>::default() };
            let (world, record) = (timeline.world(), timeline.diagram_record());
            ProtocolDiagram::in_places(describe, world, record, timeline.clock(), options, places)
        }
    }
}

/// Plays a run with faults, seeks and a branch. Returns the share of frames in which each view had
/// to be drawn.
fn compare(id: &str) -> [f64; 4] {
    const FRAMES: u32 = 120;
    let protocol = find_protocol(id, &[]).expect("the protocol should load");
    let mut player = Player::new(Session::new_run(protocol, 7), None);
    let mut caches: [DiagramCache<Key, Shape>; 4] = Default::default();
    let mut key = (Language::English, Size::new(420.0, 300.0));
    let mut drawn = [0.0; 4];
    for frame in 0..FRAMES {
        let [left, right] = [0, 1].map(|index| Group::one(NodeId::new(index)));
        let earlier = Target::Time(player.clock() * 9 / 10);
        match frame {
            20 => player.command(Command::Act(vec![Action::Cut { left, right, one_way: false }])),
            35 => player.command(Command::Act(vec![Action::HealAll])),
            45 => key.0 = Language::ALL[Language::ALL.len() - 1],
            55 => key.1 = Size::new(900.0, 500.0),
            65 | 75 => player.command(Command::Seek(earlier)),
            // The two branches have the same number of events at this point.
            76 | 78 => player.command(Command::Act(vec![crash(frame as u16 / 78)])),
            77 => player.command(Command::Undo),
            90 => player.command(Command::Seek(Target::Branch(0))),
            95 => player.seek(player.clock() + 900_000),
            100 => player.seek(player.clock() - 300),
            _ => _ = player.advance_at(1.0, 0.7, &|| true),
        }
        let (session, describe) = (&player.first, diagrams(id));
        for (view, cache) in caches.iter_mut().enumerate() {
            let cached = cache.get(session.timeline(), key, || {
                drawn[view] += 1.0 / f64::from(FRAMES);
                let diagram = draw(view, session, &|run| session.panels(describe, run), key);
                (diagram.shape, diagram.expiry)
            });
            let fresh = draw(view, session, &describe, key).shape;
            assert!(*cached == fresh, "{id}: view {view} differs in frame {frame}");
        }
    }
    drawn
}

#[test]
fn cached_and_uncached_drawing_give_the_same_shapes() {
    quorate_catalog::install();
    for entry in sample(entries(), 3) {
        compare(entry.id);
    }
}

/// Its table of election timers changes on every frame, but is not among the first panels.
#[test]
fn a_hidden_countdown_does_not_cause_a_redraw() {
    quorate_catalog::install();
    let [table, _, side_panel, all] = compare(quorate_catalog::DEFAULT_PROTOCOL.meta().id);
    assert!(table.max(side_panel) < 0.6 && all > 0.9, "{table} {side_panel} {all}");
}
