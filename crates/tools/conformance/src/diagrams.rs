//! Checks that a protocol's diagrams stay legible under random faults.

use quorate_core::diagrams::{Describe, node_state};
use quorate_core::staging::{Highlight, Staging};
use quorate_core::time::SECOND;
use quorate_core::{AnyProtocol, Digest, Language, NodeId};
use quorate_diagram::{
    Area, LessonPicture, LessonPictureOptions, ProtocolDiagram, ProtocolDiagramOptions, Selection,
    Shape, Size,
};
use quorate_simulator::{FaultIntensity, Setup, Timeline, generate_trial};
use quorate_test_tiers::by_tier;

use crate::legibility::assert_no_lasting_defect;

/// The ranges of widths of a phone, an embed, a laptop and a projector, each with the height of a
/// lesson's picture.
const SCREENS: [(u64, u64, f64); 4] =
    [(390, 559, 470.0), (560, 999, 343.0), (1000, 1499, 540.0), (1500, 1920, 757.0)];

fn size_on(screen: usize, seed: u64) -> Size {
    let (min, max, height) = SCREENS[screen % SCREENS.len()];
    Size::new((min + Digest::of(&(seed, min)) % (max - min + 1)) as f64, height)
}

/// The size of a lesson's picture, at any width from a phone's to a projector's.
#[must_use]
pub fn random_size(seed: u64) -> Size {
    size_on(Digest::of(&seed) as usize, seed)
}

pub fn diagrams_are_legible_and_seeking_equals_playing(
    protocol: &'static dyn AnyProtocol,
    describe: Describe,
) {
    let meta = protocol.meta();
    let sizes = [*meta.nodes.start(), meta.default_nodes, 50.min(*meta.nodes.end())];
    for (offset, nodes) in (0..).zip(sizes) {
        for seed in 0..by_tier(1, 31) {
            check_run(protocol, describe, nodes, seed + offset);
        }
    }
}

pub fn draw_with(
    describe: Describe,
    timeline: &Timeline,
    options: ProtocolDiagramOptions,
) -> ProtocolDiagram {
    ProtocolDiagram::new(
        describe,
        timeline.world(),
        timeline.diagram_record(),
        timeline.clock(),
        options,
    )
}

pub fn find_all<'a>(shape: &'a Shape, class: &str) -> Vec<&'a Shape> {
    if shape.class() == class {
        return vec![shape];
    }
    shape.children().iter().flat_map(|it| find_all(it, class)).collect()
}

pub fn picture_with(
    describe: Describe,
    timeline: &Timeline,
    options: LessonPictureOptions<'_>,
) -> LessonPicture {
    LessonPicture::new(describe, timeline, LessonPictureOptions { draws_cluster: false, ..options })
}

pub fn highlight(elements: &str) -> Highlight {
    Highlight { elements: elements.to_owned(), ranges: [(0, 0); Language::ALL.len()] }
}

/// Stages random panels, and highlights a random element of them.
fn check_lesson_picture(
    describe: Describe,
    timeline: &Timeline,
    mut options: LessonPictureOptions<'_>,
    case: &str,
) {
    let random = |count: usize| Digest::of(&(timeline.clock(), count as u64)) as usize % count;
    let mut ids = LessonPicture::panel_ids(describe, timeline, &Staging::default());
    let panels = (0..ids.len().min(3)).map(|_| &*ids.remove(random(ids.len())).leak());
    options.staging.panels = panels.collect::<Vec<_>>().leak();
    let elements = picture_with(describe, timeline, options).elements;
    let id = &*elements[random(elements.len())].id.clone().leak();
    let drawing = picture_with(
        describe,
        timeline,
        LessonPictureOptions { highlights: &[highlight(id)], ..options },
    );
    let case = format!("{case}, highlighting {id}");
    assert_no_lasting_defect(&drawing.shape, &case);
    assert!(!find_all(&drawing.shape, "mark").is_empty(), "{case}: no mark");
    for element in &drawing.elements {
        let Area { left, top, right, bottom } = element.area;
        let is_inside =
            left.min(top) >= 0.0 && right <= options.size.width && bottom <= options.size.height;
        assert!(is_inside, "{case}: {} leaves the picture", element.id);
    }
}

/// Plays a faulty run to random moments, then seeks back to each of them.
pub fn check_run(protocol: &'static dyn AnyProtocol, describe: Describe, nodes: u16, seed: u64) {
    let meta = protocol.meta();
    let mut setup = Setup { nodes, ..Setup::new(protocol, seed) };
    if seed % 2 == 1 && !meta.bugs.is_empty() {
        setup.bugs = setup.bugs.with(Digest::of(&(seed, nodes)) as usize % meta.bugs.len(), true);
    }
    let trial = generate_trial(&setup, FaultIntensity::Heavy);
    let mut timeline = Timeline::new(&trial.setup, &trial.actions);
    let mut played = Vec::new();
    for moment in 0..4_u16 {
        for index in 0..SCREENS.len() {
            let size = size_on(index, Digest::of(&(seed, nodes, moment)));
            let width = size.width;
            let language = Language::ALL[(index + usize::from(moment)) % Language::ALL.len()];
            let selection = if moment == 2 {
                Selection::Node(NodeId::new(nodes - 1))
            } else {
                Selection::Nothing
            };
            let options =
                ProtocolDiagramOptions { width, language, selection, ..Default::default() };
            let case =
                format!("{} n{nodes} seed {seed} at {}, {width} px", meta.id, timeline.clock());
            let drawing = draw_with(describe, &timeline, options);
            assert_no_lasting_defect(&drawing.shape, &case);
            assert_eq!(crate::network::problem(&drawing.shape, timeline.world()), None, "{case}");
            if index == usize::from(moment) {
                assert_no_lasting_defect(&draw_with(node_state, &timeline, options).shape, &case);
                let lesson = LessonPictureOptions { size, language, ..Default::default() };
                check_lesson_picture(describe, &timeline, lesson, &case);
                played.push((timeline.world().events(), timeline.clock(), options, drawing, case));
            }
        }
        timeline
            .advance(timeline.clock() + Digest::of(&(seed, nodes, moment)) % (3 * SECOND), 1_500);
    }
    for (events, clock, options, drawing, case) in played.into_iter().rev() {
        timeline.seek_position(events, clock);
        assert!(
            draw_with(describe, &timeline, options).shape == drawing.shape,
            "{case}: seeking differs"
        );
    }
}
