//! Suggests corrections for unknown actions.

use super::action::{END, FIRST, SECOND, is_verb, verbs};
use crate::error_detail::ErrorDetail;

/// Maps common synonyms of each verb to an example action in script syntax.
const SYNONYMS: [(&str, &str); 14] = [
    ("kill stop down fail shutdown die", "crash A"),
    ("restart recover revive reboot boot up", "start A"),
    ("partition split isolate disconnect netsplit", "cut AB-C"),
    ("reconnect connect repair unblock restore", "heal"),
    ("freeze suspend sleep hang", "pause A"),
    ("unpause unfreeze wake continue", "resume A"),
    ("lose discard", "drop next A-B"),
    ("duplicate dup", "copy next A-B"),
    ("receive recv", "deliver A-B"),
    ("expire timeout", "fire NODE TIMER"),
    ("slow lag latency", "delay A-B 100ms-200ms"),
    ("wipe erase", "disk A wipe"),
    ("write put request propose", "X L S5"),
    ("read get", "X L G"),
];

fn example(word: &str) -> Option<&'static str> {
    let contains_word = |names: &str| names.split(' ').any(|name| name.eq_ignore_ascii_case(word));
    SYNONYMS.iter().find(|(names, _)| contains_word(names)).map(|(_, example)| *example)
}

/// True if the word is an action verb or a known synonym, ignoring case.
pub(super) fn is_action(word: &str) -> bool {
    is_verb(&word.to_ascii_lowercase()) || example(word).is_some()
}

pub(super) fn unknown_action(word: &str) -> ErrorDetail {
    match example(word) {
        Some(example) => ErrorDetail::unknown(&ACTION, WRITE_AS.with([example.into()])),
        None if [FIRST, SECOND].contains(&word) => {
            ErrorDetail::unknown(&ACTION, NEEDS_SECOND_RUN.text())
        }
        None => ErrorDetail::unknown_choice(&ACTION, word, &mut verbs().chain([END])),
    }
}

/// Returns a "missing time" error if a line starts with an action verb. `word` is the line's first
/// word.
pub(super) fn missing_time(word: &str) -> Option<ErrorDetail> {
    let example = example(word).unwrap_or("crash A");
    is_action(word).then(|| ErrorDetail::with_input(&NO_TIME, ADD_TIME.with([example.into()])))
}

quorate_core::phrases! {
    ACTION = "action", "操作";
    WRITE_AS(example) =
        "did you mean an action like “{example}”?", "是否想输入类似“{example}”的操作？";
    NEEDS_SECOND_RUN =
        "this prefix needs a second run; add one with “vs”",
        "此前缀只能用于含“vs”的对比场景";
    NO_TIME = "missing time before", "此操作前缺少时刻：";
    ADD_TIME(example) =
        "start each action with its time, as in “400ms {example}”",
        "每个操作都以时刻开头，如“400ms {example}”";
}
