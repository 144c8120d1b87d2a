//! Text that the production site fetches on demand, and that every other build embeds.

use std::sync::{Mutex, PoisonError};

/// The name and text of each file that has been fetched.
static FETCHED: Mutex<Vec<(&str, &str)>> = Mutex::new(Vec::new());

/// A lesson, a topic's code or a page of the manual.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TextFile {
    /// The name under which the site publishes the text.
    pub name: &'static str,
    embedded: Option<&'static str>,
}

impl TextFile {
    /// Call this in a static, so that the production build discards the text at compile time.
    #[must_use]
    pub const fn new(name: &'static str, text: &'static str) -> Self {
        Self { name, embedded: if cfg!(feature = "split") { None } else { Some(text) } }
    }

    /// A text that is computed from the others, so that no build can embed it.
    pub const fn generated(name: &'static str) -> Self {
        Self { name, embedded: None }
    }

    /// Returns the text if it is embedded or has been fetched.
    #[must_use]
    pub fn get(self) -> Option<&'static str> {
        self.embedded.or_else(|| {
            let fetched = FETCHED.lock().unwrap_or_else(PoisonError::into_inner);
            fetched.iter().find(|(name, _)| *name == self.name).map(|(_, text)| *text)
        })
    }

    /// Keeps the fetched text for the lifetime of the page.
    pub fn set(self, text: String) {
        if self.get().is_none() {
            FETCHED.lock().unwrap_or_else(PoisonError::into_inner).push((self.name, text.leak()));
        }
    }
}
