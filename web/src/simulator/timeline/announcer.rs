//! Announces the narration to screen readers.

use std::cell::{Cell, RefCell};

use quorate_core::{Argument, Text, phrase, text};
use quorate_player::{Mode, OutcomeKind, Player};
use yew::{Html, component, html, use_effect_with, use_memo, use_state_eq};

use crate::platform::browser;
use crate::simulator::context::use_simulator;

/// Maximum number of lines in the log.
const LINES_MAX: usize = 8;
/// The minimum wall-clock time between announcements, so that a screen reader can finish each one.
const INTERVAL_MS: f64 = 2_000.0;

#[derive(Default)]
struct AnnouncerState {
    /// The number of events at the last announcement.
    events: Cell<u64>,
    /// The last sentence announced, and its event.
    sentence: Cell<Option<(u64, Text)>>,
    /// The kinds of outcome announced since that sentence. A background workload can make them
    /// alternate without end.
    outcomes: RefCell<Vec<OutcomeKind>>,
    /// The kind of the warning that accompanies the sentences. It is announced only once.
    warning: Cell<Option<OutcomeKind>>,
    announced_at_ms: Cell<f64>,
    /// The total number of lines announced, used to generate unique keys.
    count: Cell<usize>,
    lines: RefCell<Vec<(usize, String)>>,
}

/// A visually hidden log of the sentences that the page shows. At a constant speed, it skips those
/// that come too fast. When playback pauses without a new sentence, it announces the time.
#[component]
pub(crate) fn Announcer() -> Html {
    let sim = use_simulator();
    let language = sim.language();
    let announcer_state = use_memo((), |()| AnnouncerState::default());
    let lines = use_state_eq(Vec::new);
    let (setter, speed) = (lines.setter(), sim.player(Player::pace).speed());
    let deps = (sim.now, sim.is_playing(), sim.session.clone());
    use_effect_with(deps, move |(now, playing, session)| {
        let now_ms = browser::now_ms();
        let has_rested = now_ms - announcer_state.announced_at_ms.get() >= INTERVAL_MS;
        if *playing && speed.is_some_and(|speed| speed.is_fast() || !has_rested) {
            return;
        }
        let events = session.read(|session| session.world().events());
        // A lesson's strip announces its own text.
        let sentence = session.read(|it| {
            if session.mode() == Mode::Lesson { None } else { it.narration(*playing).pop() }
        });
        // Playback must announce every sentence, but a seek only what is true where it ends.
        let sentence = sentence.filter(|line| *playing || !line.is_past);
        let key = sentence.as_ref().map(|line| (line.event, line.text));
        let is_new = announcer_state.sentence.replace(key) != key;
        let mut announced = announcer_state.outcomes.borrow_mut();
        let outcome = session
            .player(|it| {
                it.outcome(session.side()).filter(|_| !playing || it.has_narration_ended())
            })
            .filter(|it| !announced.contains(&it.kind));
        let warning = session.player(|it| it.warning(session.side()));
        let kind = warning.as_ref().map(|it| it.kind);
        let previous = announcer_state.warning.replace(kind);
        let outcome = outcome.or(warning.filter(|_| previous != kind));
        let line = match (sentence, outcome) {
            (Some(line), outcome) if is_new => {
                announced.clear();
                let mut line = line.render(language);
                if let Some(outcome) = outcome {
                    announced.push(outcome.kind);
                    line = format!("{line}\n{}", outcome.sentence(language));
                }
                line
            }
            (_, Some(outcome)) => {
                announced.push(outcome.kind);
                outcome.sentence(language)
            }
            // The end of a step must not drown out its sentence.
            _ if session.player(Player::was_guided_here) => return,
            _ if !playing && events != announcer_state.events.get() => {
                text!("Paused at {time}", time = Argument::Duration(now.clock)).render(language)
            }
            _ => return,
        };
        announcer_state.events.set(events);
        announcer_state.announced_at_ms.set(now_ms);
        announcer_state.count.set(announcer_state.count.get() + 1);
        let mut lines = announcer_state.lines.borrow_mut();
        lines.push((announcer_state.count.get(), line));
        let excess = lines.len().saturating_sub(LINES_MAX);
        lines.drain(..excess);
        setter.set(lines.clone());
    });
    html! {
        <div
            class="visually-hidden"
            role="log"
            aria-live="polite"
            aria-label={sim.accessible_name(phrase!("Log of important events"))}
        >
            { for lines.iter().map(|(key, line)| html! { <p key={*key}>{ line }</p> }) }
        </div>
    }
}
