//! Splits queries and documents into terms.
//!
//! A *token* is a word or a Chinese character. A *term* is a token, or two adjacent tokens written
//! together. Pairs find Chinese words without a dictionary, and make "commit index" match
//! `commitIndex`.

use quorate_reference_html::VOCABULARY;

/// A word in lowercase, or a Chinese character.
pub(crate) struct Token<'a> {
    pub(crate) text: &'a str,
    /// True if no punctuation separates the token from the previous one.
    pub(crate) is_adjacent: bool,
}

impl Token<'_> {
    pub(crate) fn is_word(&self) -> bool {
        !self.text.starts_with(is_ideograph)
    }
}

const fn is_ideograph(character: char) -> bool {
    matches!(character, '\u{3400}'..='\u{9fff}')
}

/// Replaces each phrase with its meaning, except within a longer word.
fn replace(mut text: String, phrases: &[(&str, &str)]) -> String {
    let is_letter = |it: char| it.is_ascii_alphanumeric();
    for (phrase, meaning) in phrases {
        let mut from = 0;
        while let Some(start) = text[from..].find(phrase).map(|offset| from + offset) {
            let end = start + phrase.len();
            if phrase.starts_with(is_letter) && text[..start].ends_with(is_letter)
                || phrase.ends_with(is_letter) && text[end..].starts_with(is_letter)
            {
                from = end;
            } else {
                text.replace_range(start..end, &format!(" {meaning} "));
                from = start + meaning.len() + 2;
            }
        }
    }
    text
}

/// Converts a query or a name to lowercase and to the glossary's terms.
pub(crate) fn normalize(text: &str) -> String {
    replace(text.to_lowercase(), VOCABULARY.spellings)
}

/// Drops the filler of a normalized text, unless nothing would remain.
pub(crate) fn specific_part(text: &str) -> String {
    let specific = replace(text.to_owned(), VOCABULARY.filler);
    if tokens(&specific).is_empty() { text.to_owned() } else { specific }
}

/// True if a query is phrased as a question.
pub(crate) fn is_question(query: &str) -> bool {
    let query = query.to_lowercase();
    replace(query.clone(), VOCABULARY.question_words) != query
}

/// Returns each protocol name in a normalized text, with the IDs of the protocols that have it.
pub(crate) fn protocol_names(text: &str) -> Vec<(&'static str, Vec<&'static str>)> {
    let (mut rest, mut names) = (text.to_owned(), Vec::new());
    for entries in VOCABULARY.names.chunk_by(|a, b| a.0 == b.0) {
        // Remove the name, so that a shorter name within it does not count.
        let without = replace(rest.clone(), &[(entries[0].0, ",")]);
        if without != rest {
            names.push((entries[0].0, entries.iter().map(|it| it.1).collect()));
            rest = without;
        }
    }
    names
}

/// Splits a lowercase text, and drops English stop words.
pub(crate) fn tokens(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let (mut rest, mut is_adjacent) = (text, false);
    while let Some(first) = rest.chars().next() {
        let is_letter = |it: char| it.is_alphanumeric() && !is_ideograph(it);
        let length = if is_letter(first) {
            rest.find(|it| !is_letter(it)).unwrap_or(rest.len())
        } else {
            first.len_utf8()
        };
        let text;
        (text, rest) = rest.split_at(length);
        if !is_ideograph(first) && !first.is_alphanumeric() {
            is_adjacent &= matches!(first, ' ' | '-' | '_' | '+');
        } else if !is_stop_word(text) {
            tokens.push(Token { text, is_adjacent });
            is_adjacent = true;
        }
    }
    tokens
}

/// The names of a text's messages and variables, such as `RequestVote` and `lastApplied`.
pub(crate) fn identifiers(text: &str) -> impl Iterator<Item = &str> {
    let is_hump = |pair: &[u8]| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase();
    let words = text.split(|it: char| !it.is_ascii_alphanumeric());
    words.filter(move |word| word.as_bytes().windows(2).any(is_hump))
}

#[rustfmt::skip]
fn is_stop_word(word: &str) -> bool {
    matches!(word, "a" | "an" | "and" | "are" | "by" | "do" | "does" | "for" | "from" | "get"
        | "gets" | "how" | "if" | "in" | "is" | "it" | "its" | "not" | "of" | "on" | "s" | "the"
        | "to" | "what" | "when" | "who" | "why" | "with")
}

/// The words whose stem no suffix rule finds.
pub(crate) const IRREGULAR_STEMS: &[(&str, &str)] = &[
    ("die", "crash"),
    ("died", "crash"),
    ("dies", "crash"),
    ("killed", "crash"),
    ("failure", "fail"),
    ("failures", "fail"),
];

/// Removes suffixes until none is left, so that "committed" and "commits" have the same stem.
pub(crate) fn stem(mut word: &str) -> &str {
    if let Some((_, stem)) = IRREGULAR_STEMS.iter().find(|(irregular, _)| *irregular == word) {
        return stem;
    }
    loop {
        let suffix_length = match word.as_bytes() {
            [.., b'i', b'n', b'g'] | [.., b'i', b'o', b'n'] => 3,
            [.., b'a', b'b', b'i', b'l', b'i', b't'] => 6,
            [.., b'a', b'b', b'l'] => 3,
            [.., b'e', b'd'] | [.., b'a', b't'] => 2,
            [.., b'e' | b'i' | b's' | b'y' | b'z'] => 1,
            [.., previous, last @ b'a'..=b'z'] if previous == last => 1,
            _ => return word,
        };
        if word.len() < suffix_length + 3 {
            return word;
        }
        word = &word[..word.len() - suffix_length];
    }
}

/// Returns a key that is equal for two names that differ only in spaces, case or an ending.
pub(crate) fn name_key<'a>(tokens: impl IntoIterator<Item = &'a Token<'a>>) -> String {
    stem(&tokens.into_iter().map(|token| token.text).collect::<String>()).to_owned()
}
