//! The language of the output.

use std::cell::Cell;

use quorate_core::Language;

thread_local! {
    /// The output language of the current thread. Help text and value parsers need it before
    /// parsing has finished.
    static LANGUAGE: Cell<Language> = const { Cell::new(Language::English) };
}

pub(crate) fn language() -> Language {
    LANGUAGE.get()
}

pub(crate) fn set_language(language: Language) {
    LANGUAGE.set(language);
}
