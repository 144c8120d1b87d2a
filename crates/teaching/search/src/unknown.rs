//! Finds the words of a query that no document contains.
//!
//! Results for "Hazelcast heartbeat" would seem to describe Hazelcast, so the page names such
//! words. Chinese is not checked, because the index does not know where its words end.

use crate::search::Search;
use crate::tokens::{Token, normalize, specific_part, tokens};

impl Search<'_> {
    /// Returns the unknown words, which the ranking ignores, as the query spells them.
    pub(crate) fn unknown_words(&self, query: &str) -> Vec<String> {
        let text = specific_part(&normalize(query));
        let searched = tokens(&text);
        let typed = tokens(query);
        let mut words = Vec::new();
        for (index, token) in searched.iter().enumerate() {
            let original = typed.iter().find(|word| word.text.to_lowercase() == token.text);
            let word = original.unwrap_or(token).text.to_owned();
            if !words.contains(&word) && self.is_unknown(&searched, index) {
                words.push(word);
            }
        }
        words
    }

    /// Drops the unknown words. Their neighbors do not become a pair.
    pub(crate) fn known_tokens<'a>(&self, tokens: &[Token<'a>]) -> Vec<Token<'a>> {
        let mut known = Vec::new();
        let mut follows_known = false;
        for (index, &Token { text, is_adjacent }) in tokens.iter().enumerate() {
            let is_known = !self.is_unknown(tokens, index);
            if is_known {
                known.push(Token { text, is_adjacent: is_adjacent && follows_known });
            }
            follows_known = is_known;
        }
        known
    }

    fn is_unknown(&self, tokens: &[Token<'_>], index: usize) -> bool {
        let word = tokens[index].text;
        let is_latin = word.bytes().any(|byte| byte.is_ascii_alphabetic());
        if !is_latin {
            return false;
        }
        // The last word may still be incomplete. Its stem says too little: that of "Spring" also
        // starts "spread".
        let dictionary = self.texts.dictionary();
        if index + 1 == tokens.len() && dictionary.iter().any(|token| token.starts_with(word)) {
            return false;
        }
        // Stemming removes "is", but "Ratis" is not a form of "rate". It can only be a plural.
        if word.ends_with("is") {
            let singular = word.trim_end_matches('s');
            return !dictionary.contains(&word) && !dictionary.contains(&singular);
        }
        !self.texts.contains_at(tokens, index)
    }
}
