//! Finds the mistakes that show in how a property's code uses its `event` parameter.

use std::collections::BTreeSet;

use quorate_core::tr;
use quorate_scenario::suggest;

use super::EventType;
use crate::diagnostic::{Diagnostic, Localized};
use crate::syntax::{Function, Kind, Lexeme, Outline, token_text_at};

/// The strings that a property takes for event types, although they are none.
#[derive(Default)]
pub(crate) struct UnknownTypes {
    /// The first one in a comparison with `==` or `!=`.
    pub(crate) compared: Option<Diagnostic>,
    /// The first one in a `switch` or a list, whose other entries may be all that matters.
    pub(crate) listed: Option<Diagnostic>,
}

impl UnknownTypes {
    pub(crate) fn find(property: &Function, outline: &Outline, types: &[EventType]) -> Self {
        let mut unknown = Self::default();
        let Some(event) = property.parameters.get(1) else { return unknown };
        let types: Vec<_> = types.iter().map(|event| event.name()).collect();
        let created: BTreeSet<_> = outline.strings_after("type", &[":", "="]).collect();
        for function in outline.functions_reachable_from(property) {
            // Another variable of the same name may hold a message or a log entry.
            let is_event = is_event(event, function, property, outline);
            let is_mistake = |string: &&Lexeme| {
                let name = string.text.as_str();
                string.kind == Kind::String
                    && !types.contains(&name)
                    && (is_event || !created.contains(name))
            };
            let body = outline.body(function);
            for start in 0..body.len() {
                let text = |offset| token_text_at(body, start + offset);
                if [0, 1, 2].map(text) != [event.as_str(), ".", "type"] {
                    continue;
                }
                let (found, mut strings) = match [3, 4].map(text) {
                    ["==" | "!=", _] => {
                        (&mut unknown.compared, Vec::from_iter(body.get(start + 4)))
                    }
                    ["in" | "!in", "["] => (&mut unknown.listed, cases(&body[start + 4..])),
                    ["{", _] if token_text_at(body, start.wrapping_sub(1)) == "switch" => {
                        (&mut unknown.listed, cases(&body[start + 3..]))
                    }
                    _ => continue,
                };
                strings.retain(is_mistake);
                if let (None, Some(string)) = (&found, strings.first()) {
                    *found = Some(unknown_type(string, &types));
                }
            }
        }
        unknown
    }
}

fn unknown_type(string: &Lexeme, types: &[&str]) -> Diagnostic {
    let name = string.text.as_str();
    string.error(Localized::new(&|language| {
        tr!(
            language,
            "no event has the type “{name}”; {reason}",
            reason = suggest(name, types, language),
        )
    }))
}

/// Returns the first token of each element or case in the bracket that `code` starts with.
fn cases(code: &[Lexeme]) -> Vec<&Lexeme> {
    let mut cases = Vec::new();
    let mut depth = 0;
    for tokens in code.windows(3) {
        match tokens[0].token_text() {
            "{" | "#{" | "(" | "[" | "?[" => depth += 1,
            "}" | ")" | "]" if depth == 1 => break,
            "}" | ")" | "]" => depth -= 1,
            _ => {}
        }
        let is_case = matches!(
            [0, 2].map(|index| tokens[index].token_text()),
            ["[" | ",", "," | "]"] | ["{" | "," | "|" | "}", "=>" | "|" | "if"]
        );
        // A copy of a topic may keep this type after its commands have been removed.
        if depth == 1 && is_case && tokens[1].text != EventType::Command.name() {
            cases.push(&tokens[1]);
        }
    }
    cases
}

/// True if the variable `name` in `function` is the event that `property` receives.
fn is_event(name: &str, function: &Function, property: &Function, outline: &Outline) -> bool {
    let is_rebound = outline.body(function).windows(2).any(|pair| {
        matches!(pair[0].token_text(), "let" | "for" | "|") && pair[1].token_text() == name
    });
    let Some(position) = function.parameters.iter().position(|parameter| parameter == name) else {
        return false;
    };
    let is_passed = |index: &usize| token_text_at(&outline.lexemes, *index) == name;
    !is_rebound
        && (function.name.text == property.name.text
            || outline.plain_arguments(&function.name.text, position).iter().any(is_passed))
}

/// Returns the line of a `time` field that looks like the protocol's own, but may be an event's.
/// `code` is everything that the property can reach.
pub(crate) fn ambiguous_time(code: &[&Lexeme], event: &str, nodes: &str) -> Option<u32> {
    let tokens: Vec<&str> = code.iter().map(|lexeme| lexeme.token_text()).collect();
    // An event gets another name only if it is stored, passed on or the receiver of a method.
    let escapes = (0..tokens.len()).any(|start| match tokens[start..] {
        [name, "." | "?.", _, "(" | "()", ..] => name == event,
        [_, "." | "?.", ..] | [] => false,
        [name, ..] => name == event,
    });
    let is_ambiguous = |index: &usize| match tokens[..*index] {
        [.., "." | "?.", "msg" | "disk", _] => false,
        [.., owner, _] if owner == event => true,
        [ref indexed @ .., "]", _] => {
            let array = indexed.rsplit(|token| *token == "[").nth(1);
            escapes && array.and_then(<[_]>::last) != Some(&nodes)
        }
        [.., "this" | "msg", _] => escapes,
        _ => false,
    };
    let mut fields = (1..code.len()).filter(|index| {
        code[*index].text == "time" && matches!(tokens[index - 1], "." | "?." | "[")
    });
    fields.find(is_ambiguous).map(|index| code[index].line)
}
