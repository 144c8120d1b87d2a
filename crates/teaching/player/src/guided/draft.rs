//! Drafts a lesson from the narration.

use quorate_core::{CompactSort, Language, Tick};
use quorate_lesson::LessonStep;
use quorate_scenario::Scenario;
use quorate_scenario::limits::{ANNOTATION_CHARACTERS_MAX, ANNOTATIONS_MAX, TIME_MAX};
use quorate_simulator::Timestamp;

use super::Narrative;

/// Drafts a step from each sentence of the first run's guided playback.
#[must_use]
pub fn draft_steps(scenario: &Scenario, language: Language) -> Vec<LessonStep> {
    let beats = Narrative::transcript(scenario);
    let mut sentences = Vec::new();
    for (index, beat) in beats.iter().enumerate() {
        // A step waits for all nodes that it names, but not beyond the next sentence. Slower nodes
        // get a step of their own.
        let next = beats.get(index + 1).map_or(Tick::MAX, |next| next.sentence.tick);
        let all = Vec::from_iter([&beat.sentence].into_iter().chain(beat.others()));
        for group in all.chunk_by(|one, later| (one.tick <= next) == (later.tick <= next)) {
            let tick = group[group.len() - 1].tick;
            sentences.push((tick, group[0].with_others(&group[1..], language)));
        }
    }
    sentences.compact_sort_by_key(|(tick, _)| *tick);
    let mut drafts: Vec<(Timestamp, String)> = Vec::new();
    for (tick, sentence) in sentences {
        // A timed step comes before the events and actions of its own time.
        let mut at = Timestamp::at((tick + 1).min(TIME_MAX));
        // Simultaneous events have the same picture, so they share a step until it is full.
        if let Some((last, text)) = drafts.last_mut().filter(|(last, _)| last.tick == at.tick) {
            if text.chars().count() + sentence.chars().count() < ANNOTATION_CHARACTERS_MAX {
                *text += &format!(" {sentence}");
                continue;
            }
            at.index = last.index + 1;
        }
        drafts.push((at, sentence));
    }
    let step = |(at, text): (Timestamp, String)| LessonStep {
        text: String::from_iter(text.chars().take(ANNOTATION_CHARACTERS_MAX)).into(),
        ..LessonStep::at(at)
    };
    drafts.into_iter().take(ANNOTATIONS_MAX).map(step).collect()
}

#[cfg(test)]
mod tests {
    use quorate_lesson::RunSide;

    use super::*;
    use crate::Command;
    use crate::testing::{open, scenario};

    #[test]
    fn a_message_that_a_rule_drops_is_narrated_once() {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let run = scenario(&format!("{id} n5 c0~100 fire B election~500 drop every B-DE"));
        let steps = draft_steps(&run, Language::English);
        let text = String::from_iter(steps.iter().map(|step| &*step.text));
        assert!(text.contains("B's Heartbeat, which is lost") && !text.contains("drop"), "{text}");
    }

    #[test]
    fn drafts_and_captions_name_every_node_and_no_stage_direction() {
        let header = "basic-paxos n6 c1 M1 layout=separate"; // tidy: a run with manual delivery
        let script = format!(
            "{header}~10 X D S5~20 deliver X-D~30 deliver D-ABC~40 deliver ABC-D\
             ~50 deliver D-A~60 drop all D-any"
        );
        let steps = draft_steps(&scenario(&script), Language::English);
        let draft = Vec::from_iter(steps.iter().map(|step| step.text.to_string()));
        let (mut player, mut captions) = (open(&script), Vec::new());
        player.seek(0);
        player.command(Command::Play);
        for _ in 0..600 {
            player.advance(100.0, &|| true);
            captions.extend(player.headline(RunSide::First));
        }
        captions.dedup();
        for text in [draft.join("\n"), captions.join("\n")] {
            assert!(!text.contains("Deliver") && !text.contains("Drop"), "{text}");
            assert!(text.contains(". The same goes for B and C."), "{text}");
            assert!(text.contains("D's Accept, which is lost. The same goes for C."), "{text}");
        }
    }
}
