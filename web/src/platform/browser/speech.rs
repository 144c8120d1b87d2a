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

/// The ID of the live region. While the page has none, announcements are discarded.
pub(crate) const ANNOUNCER_ID: &str = "announcer";
const SETTLE_MS: u32 = 400;
/// With more waiting announcements, a new one no longer postpones them.
const POSTPONED_MAX: usize = 3;

#[derive(Default)]
struct Queue {
    texts: Vec<String>,
    timer: Option<Timeout>,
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
        if queue.texts.len() <= POSTPONED_MAX {
            queue.timer = Some(Timeout::new(SETTLE_MS, speak));
        }
    });
}

/// Takes back a text that is outdated, unless it has been spoken.
pub(crate) fn withdraw(text: &str) {
    QUEUE.with_borrow_mut(|queue| queue.texts.retain(|waiting| waiting != text));
}

fn speak() {
    let mut text = QUEUE.with_borrow_mut(|queue| std::mem::take(&mut queue.texts)).join(" ");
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
