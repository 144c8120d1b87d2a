//! Drafts a lesson: a step for each action, and one for its result.

use quorate_core::{Language, Tick};
use quorate_lesson::LessonStep;
use quorate_lesson::pace::WORK_MAX;
use quorate_scenario::Scenario;
use quorate_scenario::limits::{ANNOTATION_CHARACTERS_MAX, ANNOTATIONS_MAX, TIME_MAX};
use quorate_simulator::{Record, Run, Timestamp};

use super::beats::Beat;
use super::sentence::Kind;
use super::{LOOKAHEAD, Narrative};
use crate::outcome::is_open;
use crate::skip::settling_time;
use crate::{ClusterOutcome, OutcomeKind};

/// The sentences that describe the run at the end of a tick.
struct Draft {
    tick: Tick,
    sentences: Vec<String>,
    is_result: bool,
}

/// Drafts the steps of the first run. Simultaneous actions share a step. If there are too many
/// steps, the later actions lose the steps for their results first.
#[must_use]
pub fn draft_steps(scenario: &Scenario, language: Language) -> Vec<LessonStep> {
    let beats = Narrative::transcript(scenario);
    // The start-up has a result too.
    let mut starts = vec![0];
    starts.extend(scenario.actions.iter().map(|scheduled| scheduled.at.tick));
    starts.dedup();

    let mut run = scenario.start();
    let mut drafts = Vec::new();
    for (index, &start) in starts.iter().enumerate() {
        // A step follows its tick. The next action's own time stays free for asking for it.
        let end = match starts.get(index + 1) {
            Some(next) => next.saturating_sub(2).max(start),
            None => start + LOOKAHEAD,
        };
        let period = beats.iter().filter(|beat| (start..=end).contains(&beat.sentence.tick));
        let period = Vec::from_iter(period);
        // With manual delivery, a message's fate is the action, and its result follows at once.
        let is_manual = run_through(&mut run, start) && run.world().setup().is_manual;
        let (action, consequences): (Vec<&Beat>, Vec<&Beat>) = period.iter().partition(|beat| {
            beat.sentence.tick == start && (is_manual || beat.sentence.kind == Kind::Intervention)
        });

        let sentences = action.iter().map(|beat| sentence(beat, end, language)).collect();
        drafts.push(Draft { tick: start, sentences, is_result: false });
        drafts.extend(result(&run, (start, end), &consequences, language));
    }

    drafts.retain(|draft| !draft.sentences.is_empty());
    while drafts.len() > ANNOTATIONS_MAX {
        let last = drafts.len() - 1;
        drafts.remove(drafts[..last].iter().rposition(|draft| draft.is_result).unwrap_or(last));
    }
    drafts.into_iter().map(step).collect()
}

/// Advances to the end of a tick. Returns false if the run has become too costly.
fn run_through(run: &mut Run, tick: Tick) -> bool {
    let work = WORK_MAX.saturating_sub(run.world().work());
    run.run_until(Timestamp { tick, index: u32::MAX }, work, &mut Record::default())
}

/// Describes what has come of an action by the time that the cluster settles, or by `end`.
fn result(
    run: &Run,
    (start, end): (Tick, Tick),
    consequences: &[&Beat],
    language: Language,
) -> Option<Draft> {
    let is_decisive = |beat: &&&Beat| {
        matches!(
            beat.sentence.kind,
            Kind::Violation
                | Kind::Election { has_leader: true }
                | Kind::Stall
                | Kind::Discard
                | Kind::Result
                | Kind::Completion
        )
    };
    let decisive = consequences.iter().rfind(is_decisive);
    let last = decisive.or(consequences.last())?;

    // The later actions must not delay the result of this one.
    let mut run = Run::from_world(run.world().clone());
    let from = last.sentence.tick.max(start);
    let tick = settling_time(run.clone(), from, &|world| !is_open(world)).unwrap_or(from).min(end);
    if !run_through(&mut run, tick) {
        return None;
    }

    let mut sentences = vec![sentence(last, tick, language)];
    let outcome = ClusterOutcome::new(run.world(), language);
    if !matches!(outcome.kind, OutcomeKind::NotYet | OutcomeKind::Neutral) {
        sentences.push(outcome.sentence(language));
    }
    Some(Draft { tick, sentences, is_result: true })
}

/// The beat's sentence, with the nodes that have done the same by `tick`.
fn sentence(beat: &Beat, tick: Tick, language: Language) -> String {
    let others = Vec::from_iter(beat.others().filter(|other| other.tick <= tick));
    beat.sentence.with_others(&others, language)
}

/// Joins as many of the sentences as fit in a step.
fn step(Draft { tick, sentences, .. }: Draft) -> LessonStep {
    let mut text = String::new();
    for sentence in sentences {
        let joined = format!("{text} {sentence}");
        if !text.is_empty() && joined.chars().count() > ANNOTATION_CHARACTERS_MAX {
            break;
        }
        text = joined.trim().chars().take(ANNOTATION_CHARACTERS_MAX).collect();
    }
    // A timed step comes before the events and actions of its own time.
    LessonStep { text: text.into(), ..LessonStep::at(Timestamp::at((tick + 1).min(TIME_MAX))) }
}

#[cfg(test)]
mod tests {
    use quorate_lesson::RunSide;

    use super::*;
    use crate::Command;
    use crate::testing::{open, scenario};

    fn steps(actions: &str) -> Vec<String> {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let run = scenario(&format!("1.{id}.n5.c2.x1.w0~{actions}"));
        let steps = draft_steps(&run, Language::English);
        steps.iter().map(|step| format!("{} {}", step.at.tick / 1_000, &*step.text)).collect()
    }

    #[test]
    fn each_action_and_its_result_get_a_step() {
        let actions = "500.X.L.S5~1000.crash.C~1100.X.L.S6~2200.start.C~2600.cut.AB-CDE\
                       ~2700.Y.L.S7~4500.heal~5500.end";
        expect_test::expect_file!["../../tests/golden/drafted-lesson.txt"]
            .assert_eq(&(steps(actions).join("\n") + "\n"));
    }

    #[test]
    fn a_long_run_keeps_every_action_and_the_last_result() {
        let writes = (1..=40).map(|index| format!("{}.X.L.S{index}", 500 * index));
        let steps = steps(&Vec::from_iter(writes).join("~"));
        assert_eq!(steps.len(), ANNOTATIONS_MAX);
        let has_step = |ms: u64| steps.iter().any(|step| step.starts_with(&format!("{ms} ")));
        assert!((1..=40).all(|index| has_step(500 * index)), "{steps:#?}");
        assert!(steps[ANNOTATIONS_MAX - 1].contains("x = 40"), "{steps:#?}");
    }

    #[test]
    fn a_message_that_a_rule_drops_is_narrated_once() {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let run = scenario(&format!("{id} n5 c0~100 fire B election~500 drop every B-DE"));
        let beats = Narrative::transcript(&run);
        let sentences = beats.iter().map(|beat| sentence(beat, Tick::MAX, Language::English));
        let text = String::from_iter(sentences);
        assert!(text.contains("B's Heartbeat, which is lost") && !text.contains("drop"), "{text}");
    }

    #[test]
    fn a_lost_response_to_a_heartbeat_causes_no_timeout() {
        for meta in quorate_catalog::PROTOCOLS.iter().map(|protocol| protocol.meta()) {
            let is_response = |id| meta.heartbeats.iter().any(|it| it.response == id);
            for kind in meta.message_kinds.iter().filter(|kind| is_response(kind.id)) {
                let false_cause =
                    format!("'s {} does not reach", kind.label.as_str(Language::English));
                for seed in 0..6 {
                    let link = format!("1.{}.n5.x{seed}.w0~{}.crash.L", meta.id, 900 + 10 * seed);
                    for beat in Narrative::transcript(&scenario(&link)) {
                        let text = sentence(&beat, Tick::MAX, Language::English);
                        assert!(!text.contains(&false_cause), "{link}: {text}");
                    }
                }
            }
        }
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
