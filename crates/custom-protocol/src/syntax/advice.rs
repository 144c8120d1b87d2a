//! Suggests what a programmer who is new to Rhai meant. Advice is right or absent.

use std::collections::BTreeSet;

use super::{Kind, Lexeme, token_text_at};
use crate::diagnostic::{Localized, localized};
use crate::highlight::{TokenKind, tokenize};
use crate::names::API_FUNCTIONS;

/// The number of tokens on each side of an error that a pattern can match.
const WINDOW: usize = 30;

/// Returns the pattern, the Rhai code and the foreign code of each habit of a kind.
fn habits(kind: &str) -> impl Iterator<Item = [&'static str; 3]> {
    let rows = include_str!("habits.txt").lines().filter_map(move |line| {
        let mut columns = line.strip_prefix(kind)?.split("  ").filter(|it| !it.is_empty());
        let (patterns, rhai, foreign) = (columns.next()?, columns.next()?, columns.next());
        Some(patterns.split('¦').map(move |it| [it, rhai, foreign.unwrap_or(it)].map(str::trim)))
    });
    rows.flatten()
}

pub(crate) fn instead_of(foreign: &str, rhai: &str) -> Localized {
    localized!("instead of `{foreign}`, write `{rhai}`")
}

pub(crate) fn needs_call(name: &str) -> Localized {
    localized!("`{name}` is a function; call it with parentheses, as in `{name}()`")
}

/// Looks up an undefined `name` or an unknown `field`.
pub(crate) fn habit(kind: &str, name: &str) -> Option<Localized> {
    habits(kind).find(|it| it[0] == name).map(|[_, rhai, foreign]| instead_of(foreign, rhai))
}

/// Returns the code to write in place of a call that failed.
pub(crate) fn working_call(name: &str, types: &str) -> Option<&'static str> {
    let call = format!("{name}({types})");
    let habit = habits("call").find(|it| call.starts_with(it[0]));
    habit.or_else(|| habits("usage").find(|it| it[0] == name)).map(|it| it[1])
}

/// Recognizes another language's syntax at the position of a parse error.
pub(crate) fn syntax_habit(source: &str, line: u32, column: u32) -> Option<Localized> {
    let line = source.lines().nth((line as usize).checked_sub(1)?)?;
    let offset = line.char_indices().nth((column as usize).saturating_sub(1))?.0;
    let mut tokens = tokenize(line);
    tokens.retain(|it| !matches!(it.kind, TokenKind::Whitespace | TokenKind::Comment));
    let error = tokens.partition_point(|it| it.range.start <= offset);
    let words = tokens.iter().map(|token| {
        let class = match token.kind {
            TokenKind::Identifier | TokenKind::Function | TokenKind::Api => "N",
            TokenKind::String => "S",
            TokenKind::Number => "0",
            _ => "",
        };
        [&line[token.range.clone()], class]
    });
    let words = [["^"; 2]].into_iter().chain(words).chain([["$"; 2]]);
    let words: Vec<_> = words.take(error + WINDOW).collect();
    let found = habits("syntax").find(|[pattern, ..]| {
        let pattern: Vec<_> = pattern.split(' ').collect();
        (error.saturating_sub(WINDOW)..=error)
            .any(|start| match_end(&pattern, &words, start).is_some_and(|end| end >= error))
    });
    found.map(|[_, rhai, foreign]| instead_of(foreign, rhai))
}

/// Explains a character that looks like ASCII, as typed by an input method or a word processor.
pub(crate) fn lookalike(character: char) -> Option<Localized> {
    let ascii = match character {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character) - 0xfee0)?,
        '。' => '.',
        '、' => ',',
        '【' => '[',
        '】' => ']',
        '《' => '<',
        '》' => '>',
        '“' | '”' | '‘' | '’' => {
            return Some(localized!("`{character}` is a curly quote; type `\"` instead"));
        }
        '\u{3000}' | '\u{a0}' => {
            return Some(localized!(
                "this is a full-width or nonbreaking space; type an ordinary space instead"
            ));
        }
        _ => return None,
    };
    Some(localized!("`{character}` is a full-width character; type `{ascii}` instead"))
}

/// Returns the end of the shortest match. A gap never extends into a block or a map.
fn match_end(pattern: &[&str], words: &[[&str; 2]], start: usize) -> Option<usize> {
    let Some((first, rest)) = pattern.split_first() else { return Some(start) };
    let word = words.get(start)?;
    if *first != "~" {
        return word.contains(first).then(|| match_end(rest, words, start + 1))?;
    }
    let longer = || (word[0] != "{").then(|| match_end(pattern, words, start + 1))?;
    match_end(rest, words, start).or_else(longer)
}

/// True if two names differ at most in case, underscores and a typing error.
pub(crate) fn is_misspelling(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|name| {
        name.chars().take(64).filter(|it| *it != '_').collect::<String>().to_ascii_lowercase()
    });
    // A different last letter usually makes another word, as in `promised` and `promises`.
    let is_inflection = one.chars().rev().skip(1).eq(other.chars().rev().skip(1));
    let errors_max = [4, 10].iter().filter(|it| one.len().max(other.len()) >= **it).count();
    one == other || !is_inflection && strsim::osa_distance(&one, &other) <= errors_max
}

/// What another occurrence of a name reveals about an undefined variable.
enum Clue {
    /// The function declares the variable, but later or in another block.
    OutOfScope,
    /// The name is that of a function.
    Function,
    /// The author may have meant this code.
    Alternative(String),
}

/// Explains the undefined variable at `index` by how the rest of the code uses its name. The first
/// clue that is certain decides. Without one, the advice depends on how the variable is used.
pub(crate) fn undefined_variable(name: &str, lexemes: &[Lexeme], index: usize) -> Localized {
    let function_start = (0..index).rfind(|&at| token_text_at(lexemes, at) == "fn").unwrap_or(0);

    let mut alternatives = BTreeSet::new();
    for (at, lexeme) in lexemes.iter().enumerate() {
        let is_local = (function_start..index).contains(&at) && lexeme.kind == Kind::Name;
        match clue(name, lexeme, two_tokens_before(lexemes, at), is_local) {
            Some(Clue::OutOfScope) => {
                let line = lexeme.line;
                return localized!(
                    "`{name}` is not defined here; the variable on line {line} exists only after \
                     its declaration and inside its block"
                );
            }
            Some(Clue::Function) => return needs_call(name),
            Some(Clue::Alternative(code)) => {
                alternatives.insert(code);
            }
            None => {}
        }
    }

    let suggestion = Vec::from_iter(alternatives).join("`, `");
    habit("name", name).unwrap_or_else(|| advice_by_use(name, lexemes, index, &suggestion))
}

/// Interprets a token, given the two `before` it. A token is local if it is a name that precedes
/// the undefined variable in the same function.
fn clue(name: &str, lexeme: &Lexeme, before: [&str; 2], is_local: bool) -> Option<Clue> {
    // A similar name counts only if it may declare a constant, a variable or a parameter.
    if lexeme.text != name {
        let may_declare = match before {
            [_, "const"] => true,
            [_, "let" | "for" | "(" | ","] => is_local,
            _ => false,
        };
        let is_alternative = may_declare && is_misspelling(name, &lexeme.text);
        return is_alternative.then(|| Clue::Alternative(lexeme.text.clone()));
    }

    match before {
        [_, "let" | "for"] if is_local => Some(Clue::OutOfScope),
        [_, "fn"] => Some(Clue::Function),
        _ if lexeme.kind == Kind::String => Some(Clue::Alternative(format!("\"{name}\""))),
        ["disk", "."] => Some(Clue::Alternative(format!("this.disk.{name}"))),
        [owner @ ("this" | "msg"), "."] => Some(Clue::Alternative(format!("{owner}.{name}"))),
        _ => None,
    }
}

/// Explains the undefined variable at `index` by the tokens around it. `suggestion` lists the
/// alternatives that the code has, and may be empty.
fn advice_by_use(name: &str, lexemes: &[Lexeme], index: usize, suggestion: &str) -> Localized {
    let next = token_text_at(lexemes, index + 1);
    let is_query = matches!(name, "me" | "peers" | "majority" | "node_count" | "now");
    let is_assigned = matches!(next, "=" | "+=" | "-=");
    let expects_string =
        matches!(two_tokens_before(lexemes, index), ["set_timer", "("] | ["type", ":"]);

    if is_query && next != "=" {
        needs_call(name)
    } else if name == "random" && next == "." {
        instead_of("random.…", "random(n)")
    } else if is_assigned && !suggestion.contains("this.") {
        localized!(
            "`{name}` is not defined; declare it with `let`, or write `this.{name}` for a field of \
             the node"
        )
    } else if expects_string && suggestion.is_empty() {
        instead_of(name, &format!("\"{name}\""))
    } else if suggestion.is_empty() || API_FUNCTIONS.contains(&name) {
        localized!("`{name}` is neither a parameter nor a variable of this function")
    } else {
        localized!("`{name}` is not declared with `let`; elsewhere, the code has `{suggestion}`")
    }
}

fn two_tokens_before(lexemes: &[Lexeme], index: usize) -> [&str; 2] {
    [2, 1].map(|distance| token_text_at(lexemes, index.wrapping_sub(distance)))
}
