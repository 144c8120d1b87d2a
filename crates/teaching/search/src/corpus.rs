//! A list of texts in which terms can be looked up.
//!
//! Most terms are pairs of tokens that occur once, so a list of all terms would be larger than the
//! texts. A corpus stores only the tokens, and forms the pairs that a query asks for.
//!
//! Its [`Dictionary`] lists the distinct tokens, most frequent first. Their occurrences are divided
//! among the word files by first character. In a word file, the corpus has a line for each token,
//! with two tab-separated columns. Each column has one character for each occurrence: the distance
//! from the previous occurrence's text, and the adjacent token that follows, or a space.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use quorate_core::Language;

use crate::files::{Files, WORD_FILES, word_file, word_file_number};
use crate::index::SECTION_BREAK;
use crate::tokens::{IRREGULAR_STEMS, Token, stem, tokens};

/// The character that stands for zero.
const FIRST_CODE: char = '#';
const GAP: char = ' ';

/// The stored form of a corpus.
pub(crate) struct Stored {
    /// The number of texts and the tokens, separated by spaces.
    pub(crate) dictionary: String,
    /// Its section of each word file.
    pub(crate) sections: Vec<String>,
}

/// A token's line in a word file.
#[derive(Clone, Default)]
struct Line {
    last_text: usize,
    distances: String,
    followers: String,
}

/// Returns the stored form of some lowercase texts.
pub(crate) fn write(texts: &[String]) -> Stored {
    // Frequent tokens get the shortest codes.
    let texts = Vec::from_iter(texts.iter().map(|text| tokens(text)));
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for token in texts.iter().flatten() {
        *counts.entry(token.text).or_default() += 1;
    }
    let mut dictionary = Vec::from_iter(counts.keys().copied());
    dictionary.sort_by_cached_key(|token| Reverse(counts[token]));
    let positions: BTreeMap<&str, usize> = dictionary.iter().copied().zip(0..).collect();

    let mut lines = vec![Line::default(); dictionary.len()];
    for (number, text) in texts.iter().enumerate() {
        for (index, token) in text.iter().enumerate() {
            let line = &mut lines[positions[token.text]];
            line.distances.push(encode(number - line.last_text));
            line.last_text = number;
            line.followers.push(match text.get(index + 1) {
                Some(next) if next.is_adjacent => encode(positions[next.text]),
                _ => GAP,
            });
        }
    }

    let mut sections = vec![String::new(); WORD_FILES];
    for (token, line) in dictionary.iter().zip(&lines) {
        sections[word_file_number(token)].extend([&line.distances, "\t", &line.followers, "\n"]);
    }
    Stored { dictionary: format!("{} {}", texts.len(), dictionary.join(" ")), sections }
}

fn encode(number: usize) -> char {
    (FIRST_CODE..).nth(number).expect("there are more characters than tokens or texts")
}

fn decode(code: char) -> usize {
    (FIRST_CODE..code).count()
}

/// The part of a corpus that is in the index file.
pub(crate) struct Dictionary<'a> {
    pub(crate) text_count: usize,
    tokens: Vec<&'a str>,
    /// The tokens of each word file, in the order of their lines.
    tokens_by_file: Vec<Vec<&'a str>>,
    language: Language,
    /// The position of the corpus's section in a word file.
    section: usize,
}

impl<'a> Dictionary<'a> {
    pub(crate) fn read(stored: &'a str, language: Language, section: usize) -> Option<Self> {
        let mut values = stored.split_terminator(' ');
        let text_count = values.next()?.parse().ok()?;
        let tokens = Vec::from_iter(values);
        let mut tokens_by_file = vec![Vec::new(); WORD_FILES];
        for token in &tokens {
            tokens_by_file[word_file_number(token)].push(*token);
        }
        Some(Self { text_count, tokens, tokens_by_file, language, section })
    }

    /// Visits the terms that begin with the token of a line. Returns `None` if it is malformed.
    fn visit_line(
        &self,
        token: &str,
        line: &str,
        visit: &mut dyn FnMut(&str, usize),
    ) -> Option<()> {
        let (distances, followers) = line.split_once('\t')?;
        let mut followers = followers.chars();
        let term = stem(token);
        let mut pair = String::new();
        let mut text = 0;
        for distance in distances.chars() {
            text += decode(distance);
            if text >= self.text_count {
                return None;
            }
            visit(term, text);
            let next = followers.next()?;
            if next != GAP {
                pair.clear();
                pair.push_str(token);
                pair.push_str(self.tokens.get(decode(next))?);
                visit(stem(&pair), text);
            }
        }
        Some(())
    }
}

pub(crate) struct Corpus<'a> {
    dictionary: &'a Dictionary<'a>,
    files: &'a Files<'a>,
}

impl<'a> Corpus<'a> {
    pub(crate) fn new(dictionary: &'a Dictionary<'a>, files: &'a Files<'a>) -> Self {
        Self { dictionary, files }
    }

    fn contains(&self, term: &str) -> bool {
        !self.texts_with(term).is_empty()
    }

    /// True if a text contains the word at `index`, or the pair of that token and a neighbor.
    pub(crate) fn contains_at(&self, tokens: &[Token<'_>], index: usize) -> bool {
        let is_pair = |left: usize| match tokens.get(left..left + 2) {
            Some([left, right]) if right.is_adjacent => {
                self.contains(stem(&[left.text, right.text].concat()))
            }
            _ => false,
        };
        let token = &tokens[index];
        token.is_word() && self.contains(stem(token.text))
            || is_pair(index)
            || index.checked_sub(1).is_some_and(is_pair)
    }

    /// The distinct tokens, as they are written.
    pub(crate) fn dictionary(&self) -> &[&'a str] {
        &self.dictionary.tokens
    }

    /// The texts that contain a term, in order.
    pub(crate) fn texts_with(&self, term: &str) -> Vec<usize> {
        let mut texts = Vec::new();
        self.for_each_candidate(term, &mut |candidate, text| {
            if candidate == term {
                texts.push(text);
            }
        });
        distinct(texts)
    }

    /// The texts with the most common term that starts with `prefix`.
    pub(crate) fn texts_with_completion(&self, prefix: &str) -> Vec<usize> {
        let mut terms: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        self.for_each_candidate(prefix, &mut |candidate, text| {
            if candidate.starts_with(prefix) {
                terms.entry(candidate.to_owned()).or_default().push(text);
            }
        });
        terms.into_values().map(distinct).max_by_key(Vec::len).unwrap_or_default()
    }

    /// Visits at least those occurrences of terms that start with `prefix`, each with its text.
    fn for_each_candidate(&self, prefix: &str, visit: &mut dyn FnMut(&str, usize)) {
        // A regular stem is the start of its token or pair.
        let irregular = IRREGULAR_STEMS.iter().filter(|(_, stem)| stem.starts_with(prefix));
        for start in irregular.map(|(word, _)| *word).chain([prefix]) {
            let number = word_file_number(start);
            self.files.parse(word_file(self.dictionary.language, number), |file| {
                let mut lines = file.split(SECTION_BREAK).nth(self.dictionary.section)?.split('\n');
                for token in &self.dictionary.tokens_by_file[number] {
                    let line = lines.next()?;
                    if token.starts_with(start) || start.starts_with(token) {
                        self.dictionary.visit_line(token, line, visit)?;
                    }
                }
                Some(())
            });
        }
    }
}

fn distinct(mut texts: Vec<usize>) -> Vec<usize> {
    texts.sort_unstable();
    texts.dedup();
    texts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_is_a_token_or_an_adjacent_pair() {
        let texts = [
            "commit index",
            "commitindex",
            "",
            "commits, index",
            "it died",
            "crashes 日志",
            "日，志",
        ];
        let stored = write(&texts.map(str::to_owned));
        let language = Language::English;
        let dictionary = Dictionary::read(&stored.dictionary, language, 0).expect("it is valid");
        let sections: &'static [String] = stored.sections.leak();
        let read = |file| {
            let number = (0..WORD_FILES).find(|number| word_file(language, *number) == file)?;
            Some(sections[number].as_str())
        };
        let files = Files::new(&read);
        let corpus = Corpus::new(&dictionary, &files);
        assert_eq!(corpus.texts_with("commitindex"), [0, 1]);
        assert_eq!(corpus.texts_with("commit"), [0, 3]);
        assert_eq!(corpus.texts_with("crash"), [4, 5]);
        assert_eq!(corpus.texts_with("日志"), [5]);
        assert!(!corpus.contains("cra"));
        assert_eq!(corpus.texts_with_completion("cra"), [4, 5]);
        assert_eq!(corpus.texts_with_completion("commiti"), [0, 1]);
        assert_eq!(files.check(), Ok(()));
    }
}
