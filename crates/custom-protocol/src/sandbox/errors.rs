//! Converts Rhai errors into messages that explain the likely cause.

use quorate_scenario::similar;
use rhai::{EvalAltResult, LexError, ParseError, ParseErrorType};

use super::API_FUNCTIONS;
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::limits::CALL_DEPTH_MAX;
use crate::syntax::{Lexeme, line_and_column, unclosed_brace};
use crate::value::{format_dynamic, too_large};

pub(super) fn undefined_variable(name: &str) -> Localized {
    localized!(
        "`{name}` is not defined; declare it with `let`, or write `this.{name}` for a field of the \
         node",
        "`{name}` 未定义；请用 `let` 声明，若是节点的字段则写作 `this.{name}`",
    )
}

/// Describes a parse error. `lexemes` contains the tokens that the parser has consumed.
pub(super) fn syntax_error(error: &ParseError, lexemes: &[Lexeme]) -> Diagnostic {
    let (line, column) = line_and_column(error.position());
    let index = lexemes.iter().position(|it| (it.line, it.column) == (line, column));
    let previous = index.and_then(|index| lexemes.get(index.checked_sub(1)?));
    let found = index.map_or("", |index| lexemes[index].token_text());
    if matches!(error.err_type(), ParseErrorType::WrongFnDefinition)
        && let Some(brace) = index.and_then(|index| unclosed_brace(&lexemes[..index]))
    {
        return brace.error(localized!(
            "this `{{` is still open at the function on line {line}; add the missing `}}`, or move \
             that function to the top level",
            "此处的 `{{` 到第 {line} 行的函数处仍未闭合；请补上 `}}`，或把该函数移到顶层",
        ));
    }
    // The end of the source is after its last line, so report an earlier position.
    if let Some(last) = lexemes.last().filter(|last| last.line < line)
        && !matches!(error.err_type(), ParseErrorType::BadInput(LexError::UnterminatedString))
    {
        return match unclosed_brace(lexemes) {
            Some(brace) => brace.error(localized!(
                "this `{{` is never closed; add the missing `}}`",
                "此处的 `{{` 没有闭合，请补上 `}}`",
            )),
            None => last.error(describe_syntax(error.err_type(), found)),
        };
    }
    // The parser detects a missing semicolon only at the next statement.
    if let (ParseErrorType::MissingToken(token, _), Some(previous)) = (error.err_type(), previous)
        && token == ";"
        && previous.line < line
    {
        let message = localized!("missing `;` at the end of this line", "此行末尾缺少 `;`");
        return previous.error(message);
    }
    let hint = previous
        .and_then(|it| foreign_syntax_hint(it.token_text()))
        .or_else(|| foreign_syntax_hint(found));
    hint.unwrap_or_else(|| describe_syntax(error.err_type(), found)).at(line, column)
}

/// Suggests the Rhai equivalent of a keyword or operator from another language.
fn foreign_syntax_hint(word: &str) -> Option<Localized> {
    let replacement = match word {
        "function" | "def" | "func" => "fn",
        "var" => "let",
        "null" | "nil" | "None" | "undefined" => "()",
        "match" => "switch",
        "===" => "==",
        "!==" => "!=",
        "++" => "+= 1",
        "--" => "-= 1",
        "elif" => "else if",
        _ => return None,
    };
    Some(localized!(
        "Rhai does not support `{word}`; write `{replacement}`, or rename it if it is an \
         identifier",
        "Rhai 不支持 `{word}`；请改用 `{replacement}`；如果这是标识符，请改名",
    ))
}

fn describe_syntax(error: &ParseErrorType, found: &str) -> Localized {
    match error {
        ParseErrorType::MissingToken(..) if found == ":" => localized!(
            "unexpected `:`; write a map as `#{{ key: value }}`, and omit type annotations",
            "此处不应出现 `:`；映射写作 `#{{ key: value }}`，变量也不需要标注类型",
        ),
        ParseErrorType::MissingToken(token, purpose) => {
            localized!("expected `{token}` {purpose}", "此处缺少 `{token}`")
        }
        ParseErrorType::UnexpectedEOF => localized!(
            "the code ends unexpectedly; check for a missing `}}` or `)`",
            "代码不完整，请检查是否缺少 `}}` 或 `)`",
        ),
        ParseErrorType::VariableUndefined(name) => undefined_variable(name),
        ParseErrorType::Reserved(word) => localized!(
            "`{word}` is a reserved word; choose another name",
            "`{word}` 是保留字，请换一个名称",
        ),
        ParseErrorType::AssignmentToConstant(name) => {
            localized!("the constant `{name}` cannot be changed", "不能修改常量 `{name}`")
        }
        ParseErrorType::FnDuplicatedDefinition(name, _) => {
            localized!("the function `{name}` is defined twice", "函数 `{name}` 重复定义")
        }
        ParseErrorType::DuplicatedProperty(name) => {
            localized!("the field `{name}` appears twice in this map", "映射中的字段 `{name}` 重复")
        }
        ParseErrorType::WrongFnDefinition => localized!(
            "functions must be defined at the top level; check for a missing `}}` above",
            "函数只能定义在顶层，请检查上方是否缺少 `}}`",
        ),
        ParseErrorType::ExprTooDeep => localized!(
            "the code is nested too deeply; move part of it into a function",
            "代码嵌套过深，请把一部分提取为函数",
        ),
        ParseErrorType::BadInput(LexError::UnterminatedString) => {
            localized!("this string has no closing quote", "字符串缺少结尾的引号")
        }
        ParseErrorType::BadInput(LexError::MalformedChar(_)) => {
            localized!("strings need double quotes", "字符串须使用双引号")
        }
        ParseErrorType::BadInput(LexError::UnexpectedInput(input)) => {
            localized!("unexpected `{input}`", "此处不应出现 `{input}`")
        }
        ParseErrorType::PropertyExpected => localized!(
            "expected a field name; floating-point numbers are not supported",
            "此处应为字段名；注意不支持小数",
        ),
        other => localized!("syntax error: {other}", "语法错误：{other}"),
    }
}

/// Describes a run-time error. If the sandbox stopped the script, `failure` contains the reason.
pub(super) fn runtime_error(
    error: &EvalAltResult,
    failure: Option<Localized>,
    last_line: u32,
) -> Diagnostic {
    let error = error.unwrap_inner();
    let line = error.position().line().map_or(last_line, |line| line as u32);
    // Omit the column, because it refers to the instrumented source.
    failure.unwrap_or_else(|| describe_runtime(error)).at(line, 0)
}

fn describe_runtime(error: &EvalAltResult) -> Localized {
    match error {
        EvalAltResult::ErrorFunctionNotFound(signature, _) => function_not_found(signature),
        EvalAltResult::ErrorDotExpr(text, _) => unknown_field(text),
        EvalAltResult::ErrorUnboundThis(_) => localized!(
            "this line uses `this`, but the function that contains it was called without `this.`; \
             find that call and change `function_name(...)` to `this.function_name(...)`",
            "此行用到了 `this`，但调用本函数时没有加 `this.`；\
             请找到调用处，把 `函数名(...)` 改为 `this.函数名(...)`",
        ),
        EvalAltResult::ErrorArrayBounds(length, index, _) => localized!(
            "index {index} is out of bounds for an array of length {length}",
            "下标 {index} 越界，数组长度为 {length}",
        ),
        EvalAltResult::ErrorMismatchDataType(expected, actual, _)
        | EvalAltResult::ErrorMismatchOutputType(expected, actual, _) => {
            let (expected, actual) = (readable_types(expected), readable_types(actual));
            with_unit_hint(
                &actual,
                localized!(
                    "expected {expected}, but found {actual}",
                    "此处应为 {expected}，实际为 {actual}"
                ),
            )
        }
        EvalAltResult::ErrorIndexingType(types, _) => {
            let types = readable_types(types);
            let message = localized!("cannot use `[]` on {types}", "不能对 {types} 使用 `[]`");
            with_unit_hint(&types, message)
        }
        EvalAltResult::ErrorFor(_) => localized!(
            "`for` needs an array or a range; for a map, use `keys()` or `values()`",
            "`for` 只能遍历数组或区间；遍历映射请用 `keys()` 或 `values()`",
        ),
        EvalAltResult::ErrorArithmetic(text, _) if text.contains("by zero") => {
            localized!("division by zero", "除数为零")
        }
        EvalAltResult::ErrorArithmetic(text, _) => {
            localized!("arithmetic error: {text}", "算术错误：{text}")
        }
        EvalAltResult::ErrorStackOverflow(_) => localized!(
            "the limit of {CALL_DEPTH_MAX} nested calls was exceeded; check for infinite recursion",
            "函数调用嵌套超过 {CALL_DEPTH_MAX} 层，请检查是否有无限递归",
        ),
        EvalAltResult::ErrorDataTooLarge(..) => too_large(),
        EvalAltResult::ErrorDataRace(..) => localized!(
            "a closure passed to a method cannot use the method's receiver; use a copy instead",
            "传给方法的闭包不能访问调用该方法的对象，请改用副本",
        ),
        EvalAltResult::ErrorAssignmentToConstant(..)
        | EvalAltResult::ErrorNonPureMethodCallOnConstant(..) => {
            localized!("a constant cannot be changed", "不能修改常量")
        }
        EvalAltResult::ErrorVariableNotFound(name, _) => undefined_variable(name),
        EvalAltResult::ErrorRuntime(value, _) => match value.as_immutable_string_ref() {
            Ok(text) => Localized::untranslated(&text),
            Err(_) => format_dynamic(value).map_or_else(|it| it, |it| Localized::untranslated(&it)),
        },
        other => {
            let text = other.to_string();
            let text = text.split(" (line ").next().unwrap_or_default();
            localized!("run-time error: {text}", "运行时错误：{text}")
        }
    }
}

/// Describes a failed call, given a signature such as `+ ((), i64)`.
fn function_not_found(signature: &str) -> Localized {
    let Some((name, types)) = signature.split_once(" (") else {
        return localized!("run-time error: {signature}", "运行时错误：{signature}");
    };
    let types = readable_types(types.strip_suffix(')').unwrap_or(types));
    let message = if !name.starts_with(char::is_alphabetic) {
        localized!("`{name}` cannot be applied to {types}", "`{name}` 不能用于 {types}")
    } else if API_FUNCTIONS.contains(&name) {
        localized!(
            "`{name}` does not accept the arguments ({types})",
            "`{name}` 不接受参数 ({types})"
        )
    } else if let [suggestion, ..] = similar(name, API_FUNCTIONS)[..] {
        localized!(
            "there is no function `{name}({types})`; did you mean `{suggestion}`?",
            "函数 `{name}({types})` 不存在，是否想用 `{suggestion}`？",
        )
    } else {
        localized!("there is no function `{name}({types})`", "函数 `{name}({types})` 不存在")
    };
    with_unit_hint(&types, message)
}

/// Describes an error such as `Unknown property 'x' - a getter is not registered for type '()'`.
fn unknown_field(text: &str) -> Localized {
    let mut quoted = text.split('\'').skip(1).step_by(2);
    let (Some(field), Some(owner)) = (quoted.next(), quoted.next().map(readable_types)) else {
        return localized!("run-time error: {text}", "运行时错误：{text}");
    };
    let message = if text.contains("setter") {
        localized!("cannot set the field `{field}` of {owner}", "不能设置 {owner} 的字段 `{field}`")
    } else {
        localized!("{owner} has no field `{field}`", "{owner} 没有字段 `{field}`")
    };
    with_unit_hint(&owner, message)
}

/// Appends a hint about the likely cause if `types` contains `()`.
fn with_unit_hint(types: &str, message: Localized) -> Localized {
    if !types.contains("()") {
        return message;
    }
    let [english, chinese] = quorate_core::Language::ALL.map(|language| message.get(language));
    localized!(
        "{english}; `()` usually means that a field is misspelled or has not been set",
        "{chinese}；`()` 通常表示字段名拼错或尚未赋值",
    )
}

/// Replaces Rust type names with the names used in the manual.
fn readable_types(types: &str) -> String {
    let types = types.replace("&str | ImmutableString | String", "string");
    types.replace("i64", "integer").replace("Fn", "closure")
}
