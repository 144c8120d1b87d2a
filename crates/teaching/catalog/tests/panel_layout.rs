//! Tests of the places of panels, at random steps and widths.

use quorate_catalog::{CatalogExample, Entry, PROTOCOLS, diagrams, examples};
use quorate_conformance::diagrams::{draw_with, find_all, picture_with, random_size};
use quorate_conformance::legibility::assert_no_lasting_defect;
use quorate_conformance::network;
use quorate_core::diagrams::NODES_MAX;
use quorate_core::staging::{Highlight, matches};
use quorate_core::time::MILLISECOND;
use quorate_core::{Digest, Language};
use quorate_diagram::{
    Area, LessonLayout, LessonPicture, LessonPictureOptions, PanelChoice, PanelDemands,
    PanelPlaces, ProtocolDiagram, ProtocolDiagramOptions, Shape, Size,
};
use quorate_lesson::{Lesson, Storyboard};
use quorate_test_tiers::by_tier;

use crate::diagrams::play;

const MOTION_FRAMES: u32 = 4;
/// The height of the tab bar in an embed.
pub(crate) const TAB_BAR_HEIGHT: f64 = 36.0;
/// The size of a lesson's picture in windows of 1280×800, 1920×1080 and 1024×768.
const STAGES: [Size; 3] =
    [Size::new(1280.0, 539.0), Size::new(1920.0, 758.0), Size::new(1024.0, 525.0)];

fn cards(picture: &LessonPicture) -> Vec<(&str, Area)> {
    let panels = picture.elements.iter().filter(|it| !it.id.contains('/'));
    panels.map(|it| (it.id.as_str(), it.area)).collect()
}

fn assert_uncovered(picture: &LessonPicture, options: &LessonPictureOptions<'_>, case: &str) {
    let mut cards = cards(picture);
    if !cards.is_empty() {
        assert_no_lasting_defect(&picture.shape, case);
    }
    for pattern in options.highlights.iter().flat_map(Highlight::patterns) {
        let is_staged = cards.iter().any(|it| pattern.split('/').next() == Some(it.0));
        let is_shown = picture.elements.iter().any(|it| matches(pattern, &it.id));
        let is_in_other_tab = picture.is_tabbed && !pattern.starts_with(&picture.active_tab);
        assert!(is_shown || !is_staged || is_in_other_tab, "{case}: {pattern} is not shown");
    }
    cards.extend(picture.cluster_area.map(|it| ("cluster", it)));
    for (index, (id, one)) in cards.iter().enumerate() {
        // The strip begins where the picture ends.
        let excess = (one.right - options.size.width).max(one.bottom - options.size.height);
        assert!(one.left.min(one.top) >= 0.0 && excess < 0.5, "{case}: {id} leaves the picture");
        for (other_id, other) in &cards[..index] {
            let overlaps = one.left.max(other.left) < one.right.min(other.right)
                && one.top.max(other.top) < one.bottom.min(other.bottom);
            assert!(!overlaps, "{case}: {id} covers {other_id}");
        }
    }
}

pub(crate) fn check_step(entry: CatalogExample, index: usize, seed: u64) {
    let (size, language) = (random_size(seed), Language::ALL[seed as usize % 2]);
    let case = format!("{} step {}, {size:?}, {language:?}", entry.name(), index + 1);
    let scenario = quorate_scenario::decode(entry.script(), PROTOCOLS).expect(&case).scenario;
    if usize::from(scenario.setup.nodes) > NODES_MAX {
        return;
    }
    let lesson = Lesson::new(entry.lesson(), &scenario).expect(&case).expect(&case);
    let mut storyboard = Storyboard::new(&lesson, &scenario);
    let describe = diagrams(scenario.setup.protocol.meta().id);
    let staging = lesson.staging(index);
    let tab_bar_height = (!seed.is_multiple_of(3)).then_some(TAB_BAR_HEIGHT);
    let shared =
        LessonPictureOptions { size, language, staging, tab_bar_height, ..Default::default() };
    let highlights = &entry.lesson().steps[index].highlights;
    let paused = LessonPictureOptions { highlights, ..shared };
    let moving = LessonPictureOptions { is_paused: false, ..shared };
    let [at_step, in_motion] = [paused, moving].map(|options| {
        LessonLayout::for_step(&|it| lesson.scene(it), index, options, &mut |step, options| {
            storyboard.seek_step(step);
            PanelDemands::new(describe, &storyboard.timelines()[0], options)
        })
    });
    storyboard.seek_step(index);
    let options = LessonPictureOptions { layout: at_step.as_ref(), ..paused };
    let last = picture_with(describe, &storyboard.timelines()[0], options);
    assert_uncovered(&last, &options, &case);
    assert_eq!(network::problem(&last.shape, storyboard.timelines()[0].world()), None, "{case}");
    let pace = storyboard.pace(index);
    for frame in 0..MOTION_FRAMES {
        let tick = pace.tick_at(pace.duration_ms() * f64::from(frame) / f64::from(MOTION_FRAMES));
        storyboard.seek(index, tick);
        let case = format!("{case}, at {tick}");
        let options = LessonPictureOptions { layout: in_motion.as_ref(), ..moving };
        let picture = picture_with(describe, &storyboard.timelines()[0], options);
        assert_uncovered(&picture, &options, &case);
        assert_eq!((picture.scale, picture.is_tabbed), (last.scale, last.is_tabbed), "{case}");
        // Messages that have no place at the step displace other panels while they move.
        if !last.shows_messages && picture.shows_messages {
            continue;
        }
        assert!(last.cluster_area.is_none_or(|it| picture.cluster_area == Some(it)), "{case}");
        for (id, now) in cards(&picture) {
            let (_, then) = cards(&last).into_iter().find(|it| it.0 == id).expect(&case);
            let shifts = [now.left - then.left, now.top - then.top, now.right - then.right];
            // The area of a card has an inset, which shrinks with its content.
            assert!(shifts.iter().all(|it| it.abs() < 3.0), "{case}: {id} moves by {shifts:?}");
        }
    }
}

#[test]
fn panels_fit_and_keep_their_places_on_the_way_to_a_step() {
    // The tests of the topics sample their own steps, so a new topic does not change this sample.
    let lessons = examples().filter(|it| Entry::find(it.group).and_then(Entry::code).is_none());
    let steps = lessons.flat_map(|it| (0..it.step_count).map(move |index| (it, index)));
    let steps: Vec<_> = steps.collect();
    for seed in 0..by_tier(40_u64, 1_000) {
        let (entry, index) = steps[Digest::of(&(seed, 0_u64)) as usize % steps.len()];
        check_step(entry, index, seed);
    }
}

#[test]
fn free_play_moves_a_panel_only_to_make_room() {
    const MOVES_MAX: usize = 3;
    for protocol in PROTOCOLS {
        let id = protocol.meta().id;
        let mut timeline = play(&format!(
            "{id} n5 x7~1200 crash B~1500 cut A-CDE~2200 heal~2200 start B~1000 end"
        ));
        let panels = PanelChoice::FirstThree;
        let options = ProtocolDiagramOptions { width: 470.0, panels, ..Default::default() };
        let (mut places, mut previous, mut moves) = (PanelPlaces::default(), Vec::new(), 0);
        for _ in 0..25 {
            timeline.advance(timeline.clock() + 80 * MILLISECOND, u64::MAX);
            let (world, record, now) =
                (timeline.world(), timeline.diagram_record(), timeline.clock());
            let diagram =
                ProtocolDiagram::in_places(&diagrams(id), world, record, now, options, &mut places);
            let tops = find_all(&diagram.shape, "fig-panel").into_iter().map(|it| {
                (it.attribute("data-element").cloned(), it.offset().unwrap_or_default().y)
            });
            let tops: Vec<_> = tops.collect();
            let shifts = previous.iter().filter_map(|(panel, before): &(_, f64)| {
                tops.iter().find(|it| it.0 == *panel).map(|it| it.1 - before)
            });
            let shifts: Vec<_> = shifts.collect();
            assert!(shifts.iter().all(|it| *it >= 0.0), "{id} at {now}: {shifts:?}");
            moves += usize::from(shifts.iter().any(|it| *it > 0.0));
            previous = tops;
        }
        assert!(moves <= MOVES_MAX, "{id}: the panels moved {moves} times");
    }
}

fn area_of(picture: &LessonPicture, id: &str) -> Area {
    picture.elements.iter().find(|it| it.id == id).expect(id).area
}

/// Draws a step, counted from 1, as the page does.
fn step_picture(name: &str, number: usize, size: Size, language: Language) -> LessonPicture {
    quorate_catalog::install();
    let example = quorate_catalog::example(name).expect(name);
    let scenario = quorate_scenario::decode(example.script(), PROTOCOLS).expect(name).scenario;
    let lesson = Lesson::new(example.lesson(), &scenario).expect(name).expect(name);
    let mut storyboard = Storyboard::new(&lesson, &scenario);
    let describe = diagrams(scenario.setup.protocol.meta().id);
    let index = number - 1;
    let (staging, highlights) = (lesson.staging(index), &example.lesson().steps[index].highlights);
    let options = LessonPictureOptions {
        size,
        language,
        staging,
        highlights,
        tab_bar_height: Some(TAB_BAR_HEIGHT),
        ..Default::default()
    };
    let layout =
        LessonLayout::for_step(&|it| lesson.scene(it), index, options, &mut |step, options| {
            storyboard.seek_step(step);
            PanelDemands::new(describe, &storyboard.timelines()[0], options)
        });
    storyboard.seek_step(index);
    let options = LessonPictureOptions { layout: layout.as_ref(), ..options };
    LessonPicture::new(describe, &storyboard.timelines()[0], options)
}

#[test]
fn short_panels_stack_beside_a_partitioned_cluster() {
    for (size, language) in STAGES.into_iter().flat_map(|it| Language::ALL.map(|own| (it, own))) {
        let picture = step_picture("raft/partition", 3, size, language);
        let [tally, leader] = ["tally", "leader"].map(|id| area_of(&picture, id));
        let cluster = picture.cluster_area.expect("the cluster view");
        let case = format!("{size:?}, {language:?}");
        assert!(cluster.right > 0.64 * size.width, "{case}: {cluster:?}");
        assert!(tally.left == leader.left && tally.bottom < leader.top, "{case}");
    }
}

#[test]
fn the_label_of_a_blocked_request_leaves_the_votes_uncovered() {
    let small = [Size::new(800.0, 320.0), Size::new(390.0, 470.0)];
    for size in STAGES.into_iter().chain(small) {
        for language in Language::ALL {
            let picture = step_picture("raft/partition", 3, size, language);
            let label = area_of(&picture, "cluster/C-B/request-vote");
            let [candidate, voters @ ..] =
                ["cluster/C", "cluster/D", "cluster/E"].map(|id| area_of(&picture, id).center());
            let is_clear = voters.iter().all(|it| !label.is_crossed_by(*it, candidate));
            assert!(is_clear, "{size:?}, {language:?}");
        }
    }
}

#[test]
fn a_large_broadcast_has_one_label_with_its_size() {
    let picture = step_picture("direct-mail/letters", 1, STAGES[0], Language::English);
    let labels = find_all(&picture.shape, "message-label");
    assert_eq!(Vec::from_iter(labels.iter().map(|it| it.content())), ["19 × Mail"]);
}

#[test]
fn a_message_in_flight_is_solid_only_up_to_the_current_time() {
    let picture = step_picture("fast-paxos/new-round", 2, STAGES[0], Language::English);
    let start = |path: &&Shape| {
        let data = path.attribute("d").expect("a path").to_string();
        data.split_once(' ').expect("two coordinates").0.to_owned()
    };
    let now = start(find_all(&picture.shape, "fig-now").last().expect("the current time"));
    let ahead = find_all(&picture.shape, "fig-stroke is-ahead tone-ask");
    assert_eq!(Vec::from_iter(ahead.iter().map(start)), vec![now; 4]);
    assert!(
        find_all(&picture.shape, "fig-fill tone-ask").iter().all(|it| it.tag() != "path"),
        "an arrowhead on the way looks like a delivery"
    );
}

#[test]
fn a_crowded_table_names_each_node_and_defines_each_symbol_once() {
    let timeline = play("basic-paxos n8 x72~401 cut AG-BCDEFH~860 crash D~1164 end");
    let panels = PanelChoice::Matrix;
    let options = ProtocolDiagramOptions { width: 470.0, panels, ..Default::default() };
    let diagram = draw_with(diagrams("basic-paxos"), &timeline, options);
    for node in find_all(&diagram.shape, "fig-node") {
        assert!(node.children().iter().any(|it| it.tag() == "text"), "a disc has no letter");
    }
    assert_eq!(diagram.description.concat().matches("×: ").count(), 1);
}

#[test]
fn cramped_panels_become_tabs() {
    for (name, step) in [("snapshots/basics", 5), ("clock-sync/round-trip", 5), ("chord/lookup", 6)]
    {
        let sizes = [Size::new(700.0, 343.0), Size::new(700.0, 291.0), STAGES[0]];
        let tabbed = sizes.map(|it| step_picture(name, step, it, Language::English).is_tabbed);
        assert_eq!(tabbed, [true, true, false], "{name}");
    }
}

#[test]
fn a_highlight_has_one_number_in_a_panel() {
    let picture = step_picture("consistent-hashing/join", 6, STAGES[0], Language::English);
    let digits = find_all(&picture.shape, "mark-digit");
    assert_eq!(Vec::from_iter(digits.iter().map(|it| it.content())), ["1", "2"]);
}

#[test]
fn adjacent_panels_list_the_nodes_in_the_same_order() {
    let picture = step_picture("bully/election", 3, STAGES[0], Language::English);
    for panel in ["election", "coordinators"] {
        assert!(["E", "A"].map(|it| area_of(&picture, &format!("{panel}/{it}")).top).is_sorted());
    }
}
