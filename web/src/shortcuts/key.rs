//! A key with its modifiers: which key presses it matches, and how it is written.

use web_sys::KeyboardEvent;

/// The name that stands for any of the nine digits.
pub(super) const DIGITS: &str = "1–9";

/// The parts of a keyboard event that select a shortcut.
#[derive(Debug)]
pub(super) struct KeyPress {
    pub(super) name: String,
    /// True for Ctrl and for the Command key of macOS.
    pub(super) ctrl: bool,
    pub(super) shift: bool,
    pub(super) alt: bool,
}

impl From<&KeyboardEvent> for KeyPress {
    fn from(event: &KeyboardEvent) -> Self {
        Self {
            name: latin_name(event.key(), &event.code()),
            ctrl: event.ctrl_key() || event.meta_key(),
            shift: event.shift_key(),
            alt: event.alt_key(),
        }
    }
}

/// Names a key as the table of shortcuts does. A key that types another script is named by its
/// position on a US keyboard. Latin layouts move the letters, so their keys keep their names.
pub(super) fn latin_name(name: String, code: &str) -> String {
    // The blocks from Greek to Khmer, and those of East Asia.
    if !name.starts_with(|first| matches!(first, '\u{370}'..='\u{17ff}' | '\u{3040}'..)) {
        return name;
    }
    let latin = match code {
        "BracketLeft" => "[",
        "BracketRight" => "]",
        "Comma" => ",",
        "Period" => ".",
        "Minus" => "-",
        "Equal" => "=",
        _ => code.strip_prefix("Key").or(code.strip_prefix("Digit")).unwrap_or(&name),
    };
    latin.to_owned()
}

/// A key combination.
#[derive(Clone, Copy)]
pub(crate) struct Key {
    /// The value of `KeyboardEvent.key`, or [`DIGITS`].
    pub(super) name: &'static str,
    ctrl: bool,
    /// `None` ignores Shift, which many keyboard layouts need for digits and punctuation.
    shift: Option<bool>,
    allows_extra_modifiers: bool,
}

/// A key that is pressed without Ctrl or Alt.
pub(super) const fn key(name: &'static str) -> Key {
    Key { name, ctrl: false, shift: None, allows_extra_modifiers: false }
}

/// A key that is pressed with Ctrl or Command.
pub(super) const fn ctrl(name: &'static str) -> Key {
    Key { ctrl: true, ..key(name) }
}

impl Key {
    pub(super) const fn with_shift(self) -> Self {
        Self { shift: Some(true), ..self }
    }

    pub(super) const fn without_shift(self) -> Self {
        Self { shift: Some(false), ..self }
    }

    /// Also matches while Ctrl or Alt is held.
    pub(super) const fn lenient(self) -> Self {
        Self { allows_extra_modifiers: true, ..self }
    }

    pub(super) fn matches(self, press: &KeyPress) -> bool {
        let is_same_key = match self.name {
            DIGITS => matches!(press.name.as_bytes(), [b'1'..=b'9']),
            // Shift and Caps Lock change the case of the letter.
            name => name.eq_ignore_ascii_case(&press.name),
        };
        let has_extra_modifier = if press.alt {
            // Many layouts type brackets with Option, or with AltGr, which may count as Ctrl+Alt.
            !matches!(self.name, "[" | "]")
        } else {
            press.ctrl && !self.ctrl
        };
        is_same_key
            && (press.ctrl || !self.ctrl)
            && self.shift.is_none_or(|shift| shift == press.shift)
            && (self.allows_extra_modifiers || !has_extra_modifier)
    }

    /// The combination as the user sees it, such as `Shift+Space`.
    pub(crate) fn label(self) -> String {
        let ctrl = if self.ctrl { "Ctrl+" } else { "" };
        let shift = if self.shift == Some(true) { "Shift+" } else { "" };
        let name = match self.name {
            " " => "Space",
            "Escape" => "Esc",
            "PageUp" => "Page Up",
            "PageDown" => "Page Down",
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "ArrowUp" => "↑",
            "ArrowDown" => "↓",
            name => name,
        };
        format!("{ctrl}{shift}{name}")
    }
}
