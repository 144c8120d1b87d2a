//! What a visitor sees after each action, and which messages a late click catches.

mod impatient;
mod picture;
mod requests;
mod visitor;
mod waits;

use quorate_diagram::{ClusterDiagram, ClusterOptions, Frame, MessageTrail};
use quorate_lesson::RunSide;
use quorate_player::Command;
use quorate_simulator::Action;

use visitor::{FRAME_MS, PATIENCE_MS, Visitor};
use waits::CAPTION_MS_MAX;

#[test]
fn a_dropped_token_is_retransmitted_in_the_narration() {
    let mut visitor = Visitor::arrive("totem", 0);
    visitor.watch_to_the_end();
    visitor.watch(PATIENCE_MS, &|visitor| visitor.world().in_flight_count() == 1);
    let token = visitor.world().in_flight().next().expect("the token circulates").id;
    visitor.player.send(RunSide::First, Command::Act(vec![Action::Drop(token)]));

    let explains = |visitor: &Visitor| {
        let caption = visitor.player.headline(RunSide::First).unwrap_or_default();
        caption.contains("retransmits the token")
    };
    assert!(visitor.watch(PATIENCE_MS, &explains) <= CAPTION_MS_MAX + FRAME_MS);
}

#[test]
fn a_click_that_is_200_ms_late_catches_a_token_or_a_ping() {
    const LATE_FRAMES: usize = (200.0 / FRAME_MS) as usize;
    for protocol in ["totem", "swim"] {
        let mut visitor = Visitor::arrive(protocol, 0);
        visitor.watch_to_the_end();
        let mut diagram = ClusterDiagram::new(visitor.world(), &ClusterOptions::default());
        let mut frame = Frame::default();
        let mut trail = MessageTrail::default();
        let mut aims = Vec::new();
        let mut arrived = 0;
        for index in 0..1_000_usize {
            visitor.player.advance(FRAME_MS, &|| true);
            diagram.update(visitor.world());
            diagram.frame(visitor.session().clock(), &mut frame);
            trail.record(&diagram, &frame, index as f64 * FRAME_MS);
            let mut visible = diagram.messages.iter().zip(&frame.messages);
            aims.push(
                visible.find(|(_, it)| it.opacity > 0.0).map(|(it, place)| (it.id, place.at)),
            );

            let Some(earlier) = index.checked_sub(LATE_FRAMES) else { continue };
            let Some((message, at)) = aims[earlier] else { continue };
            let caught = trail.nearest(at, 22.0, true).map(|sighting| sighting.message);
            assert_eq!(caught, Some(message), "{protocol}, frame {index}");
            arrived += usize::from(diagram.messages.iter().all(|it| it.id != message));
        }
        assert!(arrived > 0, "{protocol} has no message that arrives before the click");
    }
}
