//! A pool for strings that custom protocols create at run time, such as log output.
//!
//! [`Text`](crate::Text) is `Copy`, so it cannot own a string. Leaking each string would let a
//! custom protocol exhaust memory. Instead, a `Text` stores the string's digest, and a bounded pool
//! keeps the most recent strings. The pool affects only the displayed text, never the simulation.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::{Digest, Language};

/// The capacity of one generation, in bytes.
const GENERATION_BYTES_MAX: usize = 16 << 20;
/// The approximate memory overhead of an entry, in bytes.
const ENTRY_OVERHEAD_BYTES: usize = 48;

static POOL: Mutex<Pool> = Mutex::new(Pool::new());

/// A handle to a string in the pool. Equal strings have equal handles.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PooledString(u64);

impl PooledString {
    /// Adds a string that is the same in every language. It must not contain NUL.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(pool().insert(text))
    }

    /// Adds a string with its translation. Neither may contain NUL.
    #[must_use]
    pub fn translated(english: &str, chinese: &str) -> Self {
        Self::new(&[english, chinese].join("\0"))
    }

    /// Returns the string, or an ellipsis if it has been evicted.
    #[must_use]
    pub fn render(self, language: Language) -> String {
        let pool = pool();
        let text = pool.get(self.0).unwrap_or("…");
        text.split('\0').nth(language as usize).unwrap_or(text).to_owned()
    }
}

fn pool() -> MutexGuard<'static, Pool> {
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A cache with two generations. When the current generation is full, the previous generation is
/// evicted and the current one takes its place.
struct Pool {
    current: BTreeMap<u64, Box<str>>,
    previous: BTreeMap<u64, Box<str>>,
    current_bytes: usize,
}

impl Pool {
    const fn new() -> Self {
        Self { current: BTreeMap::new(), previous: BTreeMap::new(), current_bytes: 0 }
    }

    fn insert(&mut self, text: &str) -> u64 {
        let digest = Digest::of(text);
        if !self.current.contains_key(&digest) {
            if self.current_bytes >= GENERATION_BYTES_MAX {
                self.previous = std::mem::take(&mut self.current);
                self.current_bytes = 0;
            }
            self.current_bytes += text.len() + ENTRY_OVERHEAD_BYTES;
            self.current.insert(digest, text.into());
        }
        digest
    }

    fn get(&self, digest: u64) -> Option<&str> {
        self.current.get(&digest).or_else(|| self.previous.get(&digest)).map(|text| &**text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renders_translation_or_untranslated_text() {
        assert_eq!(PooledString::new("plain").render(Language::Chinese), "plain");
        let translated = PooledString::translated("hello", "你好");
        assert_eq!(Language::ALL.map(|language| translated.render(language)), ["hello", "你好"]);
    }

    #[test]
    fn evicts_strings_after_two_generations() {
        let mut pool = Pool::new();
        let first = pool.insert("first");
        pool.insert(&"a".repeat(GENERATION_BYTES_MAX));
        pool.insert(&"b".repeat(GENERATION_BYTES_MAX));
        assert_eq!(pool.get(first), Some("first"));
        pool.insert("last");
        assert_eq!(pool.get(first), None);
    }
}
