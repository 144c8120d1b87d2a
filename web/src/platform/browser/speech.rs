//! The queue of the page's one announcer, a live region that screen readers speak.
//!
//! A change of focus interrupts speech, and Orca keeps only the first of several changes in quick
//! succession. So the queue waits for the page to settle, and then sets one plain text. A child
//! element would raise a second event, and could be spoken twice.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use gloo::utils::document;
use quorate_core::{Language, tr};
use yew::{hook, use_effect_with};

use super::now_ms;

/// The ID of the live region. While the page has none, announcements are discarded.
pub(crate) const ANNOUNCER_ID: &str = "announcer";
const SETTLE_MS: f64 = 400.0;
/// A screen reader fetches the text some time after it changes, so the text stays this long.
const HOLD_MS: f64 = 1_200.0;
/// With more waiting announcements, a new one no longer postpones them.
const POSTPONED_MAX: usize = 3;

#[derive(Default)]
struct Queue {
    narration: Vec<String>,
    texts: Vec<String>,
    held_until_ms: f64,
    timer: Option<Timeout>,
}

impl Queue {
    fn schedule(&mut self) {
        if self.narration.len() + self.texts.len() <= POSTPONED_MAX {
            let delay = SETTLE_MS.max(self.held_until_ms - now_ms());
            self.timer = Some(Timeout::new(delay as u32, speak));
        }
    }

    fn take_text(&mut self) -> String {
        self.held_until_ms = now_ms() + HOLD_MS;
        self.narration.append(&mut self.texts);
        std::mem::take(&mut self.narration).join(" ")
    }
}

thread_local! {
    static QUEUE: RefCell<Queue> = RefCell::default();
}

/// Speaks a text after those that are waiting.
pub(crate) fn announce(text: &str) {
    if text.is_empty() {
        return;
    }
    QUEUE.with_borrow_mut(|queue| {
        queue.texts.push(text.to_owned());
        queue.schedule();
    });
}

/// Speaks an event before the waiting texts, such as a verdict, which may be its consequence.
pub(crate) fn narrate(text: &str) {
    QUEUE.with_borrow_mut(|queue| {
        queue.narration.push(text.to_owned());
        queue.schedule();
    });
}

/// Takes back a text that is outdated, unless it has been spoken.
pub(crate) fn withdraw(text: &str) {
    QUEUE.with_borrow_mut(|queue| {
        queue.narration.retain(|waiting| waiting != text);
        queue.texts.retain(|waiting| waiting != text);
    });
}

fn speak() {
    let mut text = QUEUE.with_borrow_mut(Queue::take_text);
    if !text.is_empty()
        && let Some(region) = document().get_element_by_id(ANNOUNCER_ID)
    {
        // A repeated text must still change the region.
        if region.text_content().as_ref() == Some(&text) {
            text.push('\u{a0}');
        }
        region.set_text_content(Some(&text));
    }
}

/// Speaks a text whenever it changes. A text that is replaced at once is skipped.
#[hook]
pub(crate) fn use_announcement(text: String) {
    use_effect_with(text, |text| {
        let text = text.clone();
        announce(&text);
        move || withdraw(&text)
    });
}

/// Joins texts, and ends each like a sentence, so that a voice pauses between them.
pub(crate) fn sentences(parts: &[&str], language: Language) -> String {
    let mut all = Vec::new();
    for part in parts.iter().map(|part| part.trim()).filter(|part| !part.is_empty()) {
        let is_ended = part.trim_end_matches('”').ends_with(['.', '?', '!', '。', '？', '！']);
        all.push([part, if is_ended { "" } else { tr!(language, ".") }].concat());
    }
    all.join(" ")
}
