//! Marks where two versions of a text differ.

use dissimilar::Chunk;
use yew::{Html, html};

/// Unchanged text is shortened to this many characters on each side of a difference.
const CONTEXT_CHARACTERS: usize = 60;
/// The comparison takes quadratic time, so only the ends of longer differences are compared.
const COMPARED_BYTES_MAX: usize = 8_000;

/// Renders the lines of both versions, with the text that the other lacks marked.
pub(super) fn marked_excerpts(versions: &[Vec<String>; 2]) -> [Html; 2] {
    let [first, second] = versions.each_ref().map(|lines| lines.join("\n"));
    let mut parts = [Vec::new(), Vec::new()];
    for chunk in compare(&first, &second) {
        match chunk {
            Chunk::Equal(text) => parts.iter_mut().for_each(|it| it.push(shorten(text).into())),
            Chunk::Delete(text) => parts[0].push(html! { <mark>{ text }</mark> }),
            Chunk::Insert(text) => parts[1].push(html! { <mark>{ text }</mark> }),
        }
    }
    parts.map(|parts| html! { <span class="version-excerpt user-text">{ for parts }</span> })
}

fn compare<'a>(first: &'a str, second: &'a str) -> Vec<Chunk<'a>> {
    let start = common_bytes(first.chars(), second.chars());
    let end = common_bytes(first[start..].chars().rev(), second[start..].chars().rev());
    let [deleted, inserted] = [first, second].map(|text| &text[start..text.len() - end]);
    if deleted.len() + inserted.len() <= COMPARED_BYTES_MAX {
        return dissimilar::diff(first, second);
    }
    vec![
        Chunk::Equal(&first[..start]),
        Chunk::Delete(deleted),
        Chunk::Insert(inserted),
        Chunk::Equal(&first[first.len() - end..]),
    ]
}

fn common_bytes(first: impl Iterator<Item = char>, second: impl Iterator<Item = char>) -> usize {
    first.zip(second).take_while(|(one, other)| one == other).map(|(one, _)| one.len_utf8()).sum()
}

/// Omits the middle of a long text.
fn shorten(text: &str) -> String {
    let count = text.chars().count();
    if count <= 3 * CONTEXT_CHARACTERS {
        return text.to_owned();
    }
    let start = String::from_iter(text.chars().take(CONTEXT_CHARACTERS));
    let end = String::from_iter(text.chars().skip(count - CONTEXT_CHARACTERS));
    format!("{start} … {end}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_changed_words_of_a_long_text_are_marked() {
        for filler in ["多数派".repeat(10), "多数派".repeat(3_000)] {
            let [first, second] = ["two", "six"].map(|word| format!("{filler} {word} {filler}"));
            let mut chunks = compare(&first, &second);
            chunks.retain(|chunk| !matches!(chunk, Chunk::Equal(_)));
            assert_eq!(chunks, [Chunk::Delete("two"), Chunk::Insert("six")]);
        }
        let [first, second] = ["a", "b"].map(|it| format!("始{}终", it.repeat(20_000)));
        assert_eq!(compare(&first, &second)[3], Chunk::Equal("终"));
    }
}
