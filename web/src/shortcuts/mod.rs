//! Keyboard shortcuts. One table defines the keys for the handlers, the tooltips, the help dialog
//! and the manual. A handler decides only when its scope applies and what each action does.
//!
//! The table omits the standard keys of widgets, such as menus, sliders and the Ace text editor.

mod key;
mod table;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use quorate_core::{Language, Phrase, tr};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;

use key::{Key, KeyPress};
pub(crate) use table::*;

/// The shortcuts that apply in one place or mode.
pub(crate) struct Scope {
    pub(crate) title: &'static Phrase<0>,
    pub(crate) rows: &'static [Row],
}

/// One line of the help.
pub(crate) struct Row {
    pub(crate) keys: &'static [Key],
    pub(crate) help: &'static Phrase<0>,
}

/// An action of one scope.
pub(crate) trait Shortcut: Copy + PartialEq + 'static {
    const BINDINGS: &[(Key, Self)];

    /// Returns the action that the event triggers in this scope.
    fn of(event: &KeyboardEvent) -> Option<Self> {
        find(&event.into())
    }

    /// The label of the action's first key.
    fn label(self) -> String {
        let binding = Self::BINDINGS.iter().find(|(_, action)| *action == self);
        binding.map_or_default(|(key, _)| key.label())
    }

    /// The tooltip for a button with the same effect.
    fn tooltip(self, text: &'static Phrase<0>, language: Language) -> String {
        let text = text.as_str(language);
        let key = self.label();
        tr!(language, "{text} ({key})")
    }
}

fn find<S: Shortcut>(press: &KeyPress) -> Option<S> {
    S::BINDINGS.iter().find(|(key, _)| key.matches(press)).map(|(_, action)| *action)
}

/// The digit that a key press types, in any script.
pub(crate) fn digit(event: &KeyboardEvent) -> Option<usize> {
    KeyPress::from(event).name.parse().ok()
}

/// Listens for the key presses on the page that no other handler has consumed. `handle` returns
/// true to consume one.
pub(crate) fn listen(handle: impl Fn(&KeyboardEvent) -> bool + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        if !event.default_prevented() && event.dyn_ref().is_some_and(&handle) {
            event.prevent_default();
        }
    })
}

#[cfg(test)]
mod tests {
    use super::key::{DIGITS, latin_name};
    use super::*;

    const CTRL: u8 = 1;
    const SHIFT: u8 = 2;
    const ALT: u8 = 4;

    fn press(modifiers: u8, name: &str) -> KeyPress {
        KeyPress {
            name: name.to_owned(),
            ctrl: modifiers & CTRL != 0,
            shift: modifiers & SHIFT != 0,
            alt: modifiers & ALT != 0,
        }
    }

    #[test]
    fn keys_do_not_conflict_within_a_scope() {
        for scope in SCOPES {
            let keys = || scope.rows.iter().flat_map(|row| row.keys);
            for name in keys().map(|key| key.name.replace(DIGITS, "1")) {
                let matches = (0..=CTRL | SHIFT | ALT).map(|modifiers| {
                    keys().filter(|key| key.matches(&press(modifiers, &name))).count()
                });
                let title = scope.title.as_str(Language::English);
                assert_eq!(matches.max(), Some(1), "{title}: {name:?}");
            }
        }
    }

    #[test]
    fn shift_selects_another_action() {
        assert_eq!(find(&press(0, " ")), Some(SimulatorKey::PlayOrPause));
        assert_eq!(find(&press(SHIFT, " ")), Some(SimulatorKey::TogglePartition));
        assert_eq!(find(&press(CTRL, "z")), Some(GeneralKey::Undo));
        assert_eq!(find(&press(CTRL | SHIFT, "Z")), Some(GeneralKey::Redo));
        assert_eq!(find(&press(CTRL | SHIFT, "Enter")), Some(EditorKey::Test));
    }

    #[test]
    fn characters_may_need_modifiers_on_some_layouts() {
        assert_eq!(find(&press(SHIFT, "+")), Some(SimulatorKey::Faster));
        assert_eq!(find(&press(SHIFT, "9")), Some(LessonKey::Answer));
        assert_eq!(find(&press(CTRL | ALT, "?")), Some(GeneralKey::Help));
        assert_eq!(find(&press(ALT, "[")), Some(SimulatorKey::PreviousMark));
        assert_eq!(find(&press(CTRL | ALT, "]")), Some(SimulatorKey::NextMark));
    }

    #[test]
    fn caps_lock_changes_nothing() {
        assert_eq!(find(&press(0, "W")), Some(SimulatorKey::Write));
    }

    #[test]
    fn only_keys_of_other_scripts_are_matched_by_position() {
        let typed = |modifiers, name: &str, code| press(modifiers, &latin_name(name.into(), code));
        assert_eq!(find(&typed(CTRL, "я", "KeyZ")), Some(GeneralKey::Undo));
        assert_eq!(find(&typed(0, "ц", "KeyW")), Some(SimulatorKey::Write));
        assert_eq!(find(&typed(0, "х", "BracketLeft")), Some(SimulatorKey::PreviousMark));
        assert_eq!(find(&typed(0, "۲", "Digit2")), Some(LessonKey::Answer));
        // German and French layouts.
        assert_eq!(find(&typed(CTRL, "z", "KeyY")), Some(GeneralKey::Undo));
        assert_eq!(find::<SimulatorKey>(&typed(0, "ü", "BracketLeft")), None);
        assert_eq!(find::<SimulatorKey>(&typed(0, "z", "KeyW")), None);
    }

    #[test]
    fn browser_shortcuts_and_typing_are_not_captured() {
        assert_eq!(find::<SimulatorKey>(&press(CTRL, "c")), None);
        assert_eq!(find::<SimulatorKey>(&press(CTRL, "[")), None);
        assert_eq!(find::<LessonKey>(&press(CTRL, "1")), None);
        assert_eq!(find::<LessonKey>(&press(ALT, "ArrowLeft")), None);
        assert_eq!(find::<GeneralKey>(&press(CTRL | ALT, "z")), None);
        assert_eq!(find::<EditorKey>(&press(0, "Enter")), None);
    }
}
