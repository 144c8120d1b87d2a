//! Syntax highlighting and indentation for Rhai.

use js_sys::{Array, Function, Reflect};
use quorate_custom_protocol::KEYWORDS;
use wasm_bindgen::{JsCast, JsValue};

use super::bindings::{get, module, object, set};

/// Creates a language mode. Go has the same braces, quotes and comment markers as Rhai, so this is
/// the Go mode with different tokens.
pub(super) fn rhai_mode() -> Option<JsValue> {
    let keywords = format!(r"(?:{})\b", KEYWORDS.join("|"));
    let start = [
        rule("comment", "//.*", ""),
        rule("comment", r"/\*", "comment"),
        rule("string", r#""(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?"#, ""),
        rule("string", "`", "template"),
        rule("constant.numeric", r"\d\w*", ""),
        rule("keyword", &keywords, ""),
        rule("support.function", r"\w+(?=\()", ""),
        rule("identifier", r"\w+", ""),
        rule("paren.lparen", r"[(\[{]", ""),
        rule("paren.rparen", r"[)\]}]", ""),
    ];
    let until = |token: &str, end| {
        Array::of2(&rule(token, end, "start"), &object(&[("defaultToken", token.into())]))
    };
    let states = object(&[
        ("start", Array::from_iter(start).into()),
        ("comment", until("comment", r"\*/").into()),
        ("template", until("string", "`").into()),
    ]);
    let rules = construct("ace/mode/text_highlight_rules", "TextHighlightRules")?;
    set(&rules, "$rules", &states);
    let mode = construct("ace/mode/golang", "Mode")?;
    set(&mode, "$highlightRules", &rules);
    Some(mode)
}

/// Builds a tokenizer rule. If `next_state` is empty, the state does not change.
fn rule(token: &str, regex: &str, next_state: &str) -> JsValue {
    object(&[("token", token.into()), ("regex", regex.into()), ("next", next_state.into())])
}

fn construct(module_name: &str, class: &str) -> Option<JsValue> {
    let class: Function = get(&module(module_name), class).unchecked_into();
    Reflect::construct(&class, &Array::new()).ok()
}
