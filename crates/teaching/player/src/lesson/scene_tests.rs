//! Checks the pictures of consecutive frames against each other.

use quorate_catalog::examples;
use quorate_core::staging::CLUSTER_PANEL;
use quorate_diagram::{ClusterDiagram, ClusterOptions};
use quorate_lesson::RunSide;
use quorate_simulator::MessageId;

use crate::{Command, Player, testing};

const FRAME_MS: f64 = 250.0;

/// The messages in the cluster view, or `None` if the step has no cluster view.
fn drawn(player: &Player, side: RunSide) -> Option<Vec<MessageId>> {
    let staging = player.scene(side).staging;
    if !staging.panels.is_empty() && !staging.panels.contains(&CLUSTER_PANEL) {
        return None;
    }
    let options = ClusterOptions { staging, ..ClusterOptions::default() };
    let diagram = ClusterDiagram::new(player.session(side).world(), &options);
    Some(diagram.messages.iter().map(|it| it.id).collect())
}

#[test]
fn a_drawn_message_stays_until_it_arrives_or_is_lost() {
    let mut vanished = Vec::new();
    for example in examples() {
        let mut player = testing::lesson(example);
        if player.first.uses_grid_view() {
            continue;
        }
        let sides = [RunSide::First, RunSide::Second].into_iter().take(player.sessions().count());
        let mut frames: Vec<_> = sides.map(|side| (side, Vec::new())).collect();
        loop {
            for (side, before) in &mut frames {
                let now = drawn(&player, *side);
                for message in player.session(*side).world().in_flight() {
                    let is_missing = now.as_ref().is_some_and(|it| !it.contains(&message.id));
                    if is_missing && before.contains(&message.id) {
                        let (name, step) = (example.name(), player.scene(*side).step + 1);
                        let MessageId { from, to, .. } = message.id;
                        let kind = message.packet.kind_id(player.session(*side).meta());
                        vanished.push(format!("{name}, step {step}: {from}-{to}/{kind}"));
                    }
                }
                *before = now.unwrap_or_default();
            }
            match player.current_step() {
                Some(step) if step.is_last() && !step.is_prompting => break,
                Some(_) => player.command(Command::NextStep),
                None => {
                    player.set_playing(true);
                    player.advance(FRAME_MS, &|| true);
                }
            }
        }
    }
    assert!(vanished.is_empty(), "list these in `messages`, or show the clients: {vanished:#?}");
}
