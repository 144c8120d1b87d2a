//! Ranks the documents for a query.
//!
//! A document scores by its names and its best paragraph. Each token of the query counts by how
//! rare it is, and counts less unless it is a *subject*: a term in a title, keyword or identifier
//! of the teaching material. A result therefore need not contain every word of a question. Only a
//! protocol's name is required: a result must be about that protocol or, if it is about none,
//! mention it.
//!
//! If the query is a question, the *answers* come first: the documents with a wording that by
//! itself matches most of the query.

use std::ops::Range;

use quorate_reference_html::VOCABULARY;

use crate::index::{Field, Page};
use crate::search::Search;
use crate::tokens::{
    Token, is_question, name_key, normalize, protocol_names, specific_part, stem, tokens,
};

const RESULTS_MAX: usize = 20;
/// A set of a query's tokens is a `u32`.
const TOKENS_MAX: usize = 32;
/// The share of the query's weight that a result must match, unless a protocol is named.
const COVERAGE_MIN: f32 = 0.4;
/// How a match in a title or a wording compares with one in a paragraph.
pub(crate) const TITLE_WEIGHT: f32 = 2.0;
/// What a match of two adjacent tokens adds to the matches of both.
const PAIR_BONUS: f32 = 0.4;
/// What a document gains if many of its paragraphs, with its names, match the whole query.
const FREQUENCY_BONUS: f32 = 0.8;
/// The factor for the weight of a protocol's name, which has already selected the documents.
const NAME_FACTOR: f32 = 0.5;
/// The factor for the weight of a token that is not a subject, however rare it is.
const INCIDENTAL_FACTOR: f32 = 0.4;
/// The length, in tokens, beyond which a match in a paragraph counts less. A long paragraph
/// contains many words by chance.
const PARAGRAPH_TOKENS: f32 = 75.0;
/// The term that `content/search.toml` gives every word for a difference.
const VERSUS: &str = "vs";
/// The factor for a comparison's score if the query asks for one.
const COMPARISON_FACTOR: f32 = 1.4;
/// The factor for a document about a less likely meaning of a name, such as Fast Paxos for "Paxos".
const VARIANT_FACTOR: f32 = 0.75;
/// The share of a question's weight that one wording of an answer must match.
const ANSWER_COVERAGE_MIN: f32 = 0.5;
/// The number of answers that can move ahead. The third place goes to the best other result.
const ANSWERS_MAX: usize = 2;

/// The parts of a query that a field contains. Bit `i` stands for token `i`.
#[derive(Clone, Copy, Default)]
struct Match {
    tokens: u32,
    /// The tokens that follow the same token as in the query.
    pairs: u32,
}

/// How strongly some fields match a query.
#[derive(Clone, Copy, Default)]
struct Strengths {
    /// For each token, the strength of the token and of the pair that it ends.
    tokens: [[f32; 2]; TOKENS_MAX],
    exact_bonus: f32,
}

/// A document that matches.
#[derive(Clone, Copy)]
pub(crate) struct Found {
    /// Its position among the pages.
    pub(crate) page: usize,
    /// The index of its best paragraph.
    pub(crate) paragraph: usize,
}

/// A protocol's name in a query.
struct ProtocolName {
    /// The set of its tokens.
    tokens: u32,
    /// The protocols that the name can mean.
    ids: Vec<&'static str>,
}

/// A query, with everything that the word files say about it.
pub(crate) struct Query {
    names: Vec<ProtocolName>,
    is_question: bool,
    /// The fields that contain [`VERSUS`], if the query asks for a comparison.
    versus: Vec<usize>,
    /// The keys of the query with and without its protocol names.
    keys: [String; 2],
    /// The weight of each token. The sum is 1.
    weights: Vec<f32>,
    /// The match of each field.
    matches: Vec<Match>,
}

impl Search<'_> {
    /// Returns the best results for a query.
    pub(crate) fn rank(&self, query: &Query) -> Vec<Found> {
        let scored = self.pages.iter().enumerate().filter_map(|(position, page)| {
            let mut factor = page.importance * query.relevance(page)?;
            let has_versus = query.versus.iter().any(|field| page.headings.contains(field));
            if page.protocols.len() > 1 && has_versus {
                factor *= COMPARISON_FACTOR;
            }
            let (score, paragraph) = self.score(query, page.fields.clone())?;
            let is_answer = self.is_answer(query, page.fields.clone());
            Some((score * factor, Found { page: position, paragraph }, is_answer))
        });
        let mut scored: Vec<_> = scored.collect();
        scored.sort_by(|a, b| b.0.total_cmp(&a.0));
        let answer_count = if query.is_question { ANSWERS_MAX } else { 0 };
        let answers = scored.iter().filter(|(.., is_answer)| *is_answer).take(answer_count);
        let link = |found: &Found| self.pages[found.page].link;
        let mut best: Vec<Found> = Vec::new();
        for (_, found, _) in answers.chain(&scored) {
            if best.len() < RESULTS_MAX && best.iter().all(|other| link(other) != link(found)) {
                best.push(*found);
            }
        }
        best
    }

    /// Looks up the terms of a query.
    pub(crate) fn query(&self, text: &str) -> Query {
        let is_question = is_question(text);
        let text = specific_part(&normalize(text));
        let mut tokens = self.known_tokens(&tokens(&text));
        tokens.truncate(TOKENS_MAX);
        let names = ProtocolName::find_all(&text, &tokens);
        let name_tokens = ProtocolName::tokens_of(&names);
        let is_name = |index: usize| name_tokens & (1 << index) != 0;

        let other_tokens = tokens.iter().enumerate().filter(|(index, _)| !is_name(*index));
        let keys = [name_key(&tokens), name_key(other_tokens.map(|(_, token)| token))];
        let is_comparison = asks_for_comparison(&tokens, &names);
        let versus = if is_comparison { self.texts.texts_with(VERSUS) } else { Vec::new() };

        let mut matches = vec![Match::default(); self.fields.len()];
        let mut weights = Vec::new();
        for index in 0..tokens.len() {
            let fields = self.fields_with(&tokens, index);
            let factor = if is_name(index) {
                NAME_FACTOR
            } else if self.subjects.contains_at(&tokens, index) {
                1.0
            } else {
                INCIDENTAL_FACTOR
            };
            weights.push(self.rarity(&tokens[index], fields.len()) * factor);
            self.mark_matches(&tokens, index, &fields, &mut matches);
        }
        let total: f32 = weights.iter().sum();
        let weights = weights.iter().map(|weight| weight / total).collect();
        Query { names, is_question, versus, keys, weights, matches }
    }

    /// The fields that contain the token at `index`.
    fn fields_with(&self, tokens: &[Token<'_>], index: usize) -> Vec<usize> {
        let term = stem(tokens[index].text);
        let fields = self.texts.texts_with(term);
        // The last word may still be incomplete.
        if fields.is_empty() && index + 1 == tokens.len() {
            return self.texts.texts_with_completion(term);
        }
        fields
    }

    /// The inverse document frequency of a token that occurs in `field_count` fields.
    fn rarity(&self, token: &Token<'_>, field_count: usize) -> f32 {
        // A term without matches says no more about the subject than a rare one.
        let rarity = (1.0 + self.fields.len() as f32 / (field_count + 20) as f32).ln();
        // Most Chinese words have two characters.
        if token.is_word() { rarity } else { rarity / 2.0 }
    }

    /// Adds the token at `index` to the matches of its `fields`, and the pair that it ends to those
    /// of the fields that contain the pair.
    fn mark_matches(
        &self,
        tokens: &[Token<'_>],
        index: usize,
        fields: &[usize],
        matches: &mut [Match],
    ) {
        // A character that is part of a longer word means little by itself.
        if !is_in_chinese_word(tokens, index) {
            for field in fields {
                matches[*field].tokens |= 1 << index;
            }
        }
        if tokens[index].is_adjacent {
            let pair = [tokens[index - 1].text, tokens[index].text].concat();
            for field in self.texts.texts_with(stem(&pair)) {
                matches[field].tokens |= 0b11 << (index - 1);
                matches[field].pairs |= 1 << index;
            }
        }
    }

    /// True if one of a document's wordings matches most of the query, apart from protocol names.
    fn is_answer(&self, query: &Query, fields: Range<usize>) -> bool {
        let names = ProtocolName::tokens_of(&query.names);
        let needed = ANSWER_COVERAGE_MIN * query.weight_of(!names);
        self.fields[fields.clone()].iter().zip(&query.matches[fields]).any(|(field, found)| {
            matches!(field, Field::Wording { .. })
                && query.weight_of(found.tokens & !names) > needed
        })
    }

    /// Returns a document's score and its best paragraph, or `None` if too little matches.
    fn score(&self, query: &Query, fields: Range<usize>) -> Option<(f32, usize)> {
        let (mut whole, mut local) = (Strengths::default(), Strengths::default());
        let (mut best, mut full_matches) = ((0.0, 0.0, 0), 0.0);
        for (field, found) in self.fields[fields.clone()].iter().zip(&query.matches[fields]) {
            match field {
                Field::Name { weight, key, token_count } => {
                    local.raise(*found, found.strength_in_name(*weight, *token_count));
                    if !key.is_empty() && query.keys.iter().any(|own| own == key) {
                        local.exact_bonus = local.exact_bonus.max(*weight);
                    }
                }
                Field::Wording { token_count } => {
                    local.raise(*found, found.strength_in_name(TITLE_WEIGHT, *token_count));
                }
                Field::Paragraph { index, token_count } => {
                    if *index == 0 {
                        whole = local;
                    }
                    let length = token_count / PARAGRAPH_TOKENS;
                    local.raise(*found, (1.0 / (0.75 + 0.25 * length)).min(1.0));
                    let (score, coverage) = local.rate(&query.weights);
                    if score > best.0 {
                        best = (score, coverage, *index);
                    }
                    if found.tokens != 0 && coverage > 0.99 {
                        full_matches += 1.0;
                    }
                    local = whole;
                }
            }
        }
        // Documents with the same name stay in reading order.
        let is_exact = whole.exact_bonus > 0.0;
        let frequency = if is_exact { 1.0 } else { full_matches / (full_matches + 3.0) };
        let (score, coverage, paragraph) = best;
        // All of the query in a paragraph is better than half of it in a title.
        let score = (score + FREQUENCY_BONUS * frequency) * coverage;
        (coverage >= COVERAGE_MIN || !query.names.is_empty()).then_some((score, paragraph))
    }
}

/// True if the query has a word for a difference, or names a protocol other than its first.
fn asks_for_comparison(tokens: &[Token<'_>], names: &[ProtocolName]) -> bool {
    let is_other = |name: &ProtocolName| name.ids.iter().all(|id| !names[0].ids.contains(id));
    tokens.iter().any(|token| token.text == VERSUS) || names.iter().any(is_other)
}

/// True if the token at `index` is a Chinese character directly beside another.
fn is_in_chinese_word(tokens: &[Token<'_>], index: usize) -> bool {
    let starts_pair = |left: usize| match tokens.get(left..left + 2) {
        Some([left, right]) => right.is_adjacent && !left.is_word() && !right.is_word(),
        _ => false,
    };
    starts_pair(index) || (index > 0 && starts_pair(index - 1))
}

impl ProtocolName {
    /// Finds the names in a query's text, which has these tokens.
    fn find_all(text: &str, tokens: &[Token<'_>]) -> Vec<Self> {
        let mut names = Vec::new();
        for (name, ids) in protocol_names(text) {
            let positions = (0..tokens.len()).filter(|index| name.contains(tokens[*index].text));
            names.push(Self { tokens: positions.map(|index| 1 << index).sum(), ids });
        }
        names
    }

    /// The set of the tokens in any of the names.
    fn tokens_of(names: &[Self]) -> u32 {
        names.iter().fold(0, |all, name| all | name.tokens)
    }
}

impl Match {
    /// One word of a long name says little more than one word of a paragraph.
    fn strength_in_name(self, weight: f32, token_count: usize) -> f32 {
        let share = self.tokens.count_ones() as f32 / token_count.max(1) as f32;
        1.0 + (1.25 * weight - 1.0) * share.min(1.0).powi(2)
    }
}

impl Query {
    /// The total weight of a set of tokens.
    fn weight_of(&self, tokens: u32) -> f32 {
        let weights = self.weights.iter().enumerate();
        weights.filter(|(index, _)| tokens & (1 << index) != 0).map(|(_, weight)| weight).sum()
    }

    /// The share of the named protocols that a document concerns, or `None` if it concerns none.
    fn relevance(&self, page: &Page<'_>) -> Option<f32> {
        if self.names.is_empty() {
            return Some(1.0);
        }
        let is_about = |id: &&str| page.protocols.contains(id);
        let mut total = 0.0;
        for ProtocolName { tokens, ids } in &self.names {
            let preferred = ids.iter().find(|id| VOCABULARY.preferred.contains(id));
            if page.protocols.is_empty() {
                let matches = &self.matches[page.fields.clone()];
                total += f32::from(matches.iter().any(|it| it.tokens & tokens == *tokens));
            } else if ids.iter().any(is_about) {
                total += if preferred.is_none_or(is_about) { 1.0 } else { VARIANT_FACTOR };
            }
        }
        (total > 0.0).then(|| total / self.names.len() as f32)
    }
}

impl Strengths {
    /// Raises the strengths of the tokens and pairs that a field contains to `strength`.
    fn raise(&mut self, found: Match, strength: f32) {
        let count = (u32::BITS - found.tokens.leading_zeros()) as usize;
        for (index, strengths) in self.tokens[..count].iter_mut().enumerate() {
            for (old, set) in strengths.iter_mut().zip([found.tokens, found.pairs]) {
                if set & (1 << index) != 0 {
                    *old = old.max(strength);
                }
            }
        }
    }

    /// Returns the score, and the share of the query's weight that matches.
    fn rate(&self, weights: &[f32]) -> (f32, f32) {
        let (mut score, mut coverage) = (self.exact_bonus, 0.0);
        for (weight, [token, pair]) in weights.iter().zip(self.tokens) {
            score += weight * (token + PAIR_BONUS * pair);
            coverage += if token > 0.0 { *weight } else { 0.0 };
        }
        (score, coverage)
    }
}
