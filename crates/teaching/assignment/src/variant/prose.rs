//! Finds node names and values in an exercise's English or Chinese text.
//!
//! Prose is ambiguous: "A" can be a node name or an article, and "1" can be a stored value or a
//! Raft term. Names and numbers that cannot be classified are reported, so that the variant search
//! can leave them unchanged.

use super::{NAMES, rename_letters};

/// If one of these words follows "A", then "A" is a node name. Most verbs are not listed, because
/// they are recognized by their final "s".
const WORDS_AFTER_NODE: &str = "and or must can cannot will would should may might could did had \
                          already never still also then now to in at with but the a an its \
                          itself alone again sent got won";
/// Adjectives that can appear between an article and its noun.
const ADJECTIVES: &str = "committed crashed deposed different higher later lost lower new newer \
                          partitioned paused second single slow stale third";
/// If one of these nouns follows "A", then "A" is an article.
const NOUNS: &str = "ballot candidate client cluster command coordinator crash cut delay entry \
                     failure follower heartbeat leader link log majority message minority network \
                     node participant partition promise proposal proposer quorum read replica \
                     request response server solution term timeout transaction value vote \
                     write";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum PieceKind {
    /// A node name, or a group of node names such as `ACD`.
    Nodes,
    /// The value of a `SET` operation.
    Value(i64),
    /// Any other number.
    Number(i64),
    /// An "A" that could be a node or an article.
    AmbiguousA,
    Other,
}

/// The names and numbers in a text that cannot be renamed reliably.
#[derive(Default)]
pub(super) struct Ambiguities {
    /// True if an "A" could be either a node or an article.
    pub(super) has_ambiguous_a: bool,
    /// The numbers that appear outside `SET` operations.
    pub(super) numbers: Vec<i64>,
}

impl Ambiguities {
    pub(super) fn scan(&mut self, text: &str) {
        for (_, kind) in classify(text, NAMES.len()) {
            match kind {
                PieceKind::AmbiguousA => self.has_ambiguous_a = true,
                PieceKind::Number(number) => self.numbers.push(number),
                _ => {}
            }
        }
    }
}

pub(super) fn rename(text: &str, names: &[u8], value_offset: i64) -> String {
    let pieces = classify(text, names.len()).into_iter().map(|(piece, kind)| match kind {
        PieceKind::Nodes => {
            let mut letters: Vec<char> = rename_letters(piece, names).chars().collect();
            letters.sort_unstable();
            letters.into_iter().collect()
        }
        PieceKind::Value(value) if value_offset != 0 => {
            value.wrapping_add(value_offset).to_string()
        }
        _ => piece.to_owned(),
    });
    pieces.collect()
}

/// True if the text seems to name a point in time, as in "at 400 ms", rather than a duration.
pub(super) fn names_time(text: &str) -> bool {
    let text = text.to_lowercase();
    let is_numeric = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',' | ' ');
    let mut pieces = text.split(|it: char| it.is_ascii_digit());
    let mut before = pieces.next().unwrap_or_default();
    pieces.filter(|it| !it.chars().all(is_numeric)).any(|after| {
        let word = std::mem::replace(&mut before, after).split_whitespace().next_back();
        let mut units = ["milliseconds", "seconds", "second", "ms", "s", "毫秒", "秒"].into_iter();
        let rest = units.find_map(|unit| after.trim_start().strip_prefix(unit));
        rest.filter(|it| !it.starts_with(|it: char| it.is_ascii_alphabetic())).is_some_and(|rest| {
            matches!(word, Some("at" | "before" | "until" | "time" | "=" | "t="))
                || ["时", "前", "之前"].iter().any(|it| rest.trim_start().starts_with(it))
        })
    })
}

/// Splits `text` into ASCII words and separators, and classifies each piece.
fn classify(text: &str, node_count: usize) -> Vec<(&str, PieceKind)> {
    let is_word = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let chunks = text.as_bytes().chunk_by(|one, next| is_word(one) == is_word(next));
    // Every chunk boundary is next to an ASCII character, so each chunk is valid UTF-8.
    let pieces: Vec<&str> = chunks.filter_map(|chunk| std::str::from_utf8(chunk).ok()).collect();
    let classified = pieces.iter().enumerate().map(|(index, piece)| {
        let (before, after) = (&pieces[..index], &pieces[index + 1..]);
        let is_group = piece.bytes().all(|letter| NAMES[..node_count].contains(&letter))
            && piece.as_bytes().is_sorted_by(|one, next| one < next);
        let kind = match (piece.parse(), before) {
            (Ok(value), [.., "SET", " "]) => PieceKind::Value(value),
            (Ok(value), [.., "SET", " ", key, " " | " = " | "="])
                if key.starts_with(char::is_lowercase) && key.len() == 1 =>
            {
                PieceKind::Value(value)
            }
            (Ok(number), _) => PieceKind::Number(number),
            _ if *piece == "A" => classify_a(before, after),
            _ if is_group => PieceKind::Nodes,
            _ => PieceKind::Other,
        };
        (*piece, kind)
    });
    classified.collect()
}

fn classify_a(before: &[&str], after: &[&str]) -> PieceKind {
    let is_in = |words: &str, word: &str| words.split(' ').any(|it| it == word);
    let is_mid_sentence = matches!(before, [.., _, " " | ", " | "; " | "-"]);
    let [" ", next, rest @ ..] = after else { return PieceKind::Nodes };
    if is_mid_sentence
        || before.last().is_some_and(|it| it.trim_end().ends_with(char::is_alphabetic))
    {
        return PieceKind::Nodes;
    }
    let is_verb = next.ends_with('s')
        && next.starts_with(char::is_lowercase)
        && !["ss", "us", "ies"].iter().any(|ending| next.ends_with(ending));
    let (noun, rest) = match rest {
        [" ", noun, rest @ ..] if is_in(ADJECTIVES, next) => (noun, rest),
        _ => (next, rest),
    };
    // In "A committed entry 3" and "A read 5", the word after "A" is a verb.
    let has_number = matches!(rest, [" ", word, ..] if word.starts_with(char::is_numeric));
    if is_verb || is_in(WORDS_AFTER_NODE, next) {
        PieceKind::Nodes
    } else if is_in(NOUNS, noun) && !has_number {
        PieceKind::Other
    } else {
        PieceKind::AmbiguousA
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_in_time_differ_from_durations() {
        for text in ["At 400 ms, B sends.", "Cut 2 links before 1.5s", "400 ms 时，B 发送"] {
            assert!(names_time(text), "{text}");
        }
        for text in ["Hold it for 300 ms.", "Look at 2 servers", "等待 500 ms，然后"] {
            assert!(!names_time(text), "{text}");
        }
    }

    #[test]
    fn nodes_and_values_are_renamed_but_articles_are_not() {
        for (text, expected) in [
            ("A is the leader. A leader lacks SET 5.", "C is the leader. A leader lacks SET 15."),
            ("Make A step down. A steps down", "Make C step down. C steps down"),
            ("A committed entry is in A's log", "A committed entry is in C's log"),
            ("A and D are a majority of ABD.", "C and D are a majority of ACD."),
            ("Cut A-B in term 1, then SET x 1", "Cut C-A in term 1, then SET x 11"),
            (
                "只有A和 B 存有 SET 5。A 已被隔离，让 A Commit",
                "只有C和 A 存有 SET 15。C 已被隔离，让 C Commit",
            ),
            ("ADD and ACK, W + R > N, X, E", "ADD and ACK, W + R > N, X, E"),
        ] {
            assert_eq!(rename(text, b"CABD", 10), expected);
        }
    }

    #[test]
    fn ambiguous_names_and_numbers_are_reported() {
        let mut ambiguities = Ambiguities::default();
        ambiguities.scan("A leader accepts 2 after SET 5. A crashes.");
        assert_eq!(
            (ambiguities.has_ambiguous_a, ambiguities.numbers.as_slice()),
            (false, &[2][..])
        );
        for text in ["A crashed earlier.", "A committed entry 3.", "A accepted proposal two."] {
            let mut ambiguities = Ambiguities::default();
            ambiguities.scan(text);
            assert!(ambiguities.has_ambiguous_a, "{text}");
        }
    }
}
