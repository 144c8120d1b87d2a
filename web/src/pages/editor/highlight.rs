//! Read-only source code with syntax highlighting, line numbers and marked lines.

use std::rc::Rc;

use quorate_custom_protocol::{TokenKind, tokenize};
use yew::{AttrValue, Html, Properties, classes, component, html, use_memo};

/// Code that exceeds this size is shown as plain text, because highlighting it would make the page
/// sluggish. The limit is well above the maximum size of a custom protocol.
const HIGHLIGHTED_BYTES_MAX: usize = 96 << 10;
const HIGHLIGHTED_LINES_MAX: usize = 5_000;

/// The CSS class and text of each token in a line.
type Spans = Rc<[(&'static str, AttrValue)]>;

/// A visual marker on a source line.
#[derive(Clone, PartialEq)]
pub(super) struct LineMark {
    /// The line number, starting at 1.
    pub(super) line: u32,
    pub(super) class: &'static str,
    /// A short note at the end of the line.
    pub(super) label: String,
}

const fn class(kind: TokenKind) -> &'static str {
    match kind {
        TokenKind::Comment => "token-comment",
        TokenKind::Keyword => "token-reserved",
        TokenKind::Number => "token-literal",
        TokenKind::String => "token-string",
        TokenKind::Api | TokenKind::Function => "token-function",
        TokenKind::Whitespace | TokenKind::Identifier | TokenKind::Punctuation => "",
    }
}

/// Splits code into lines of tokens, and merges adjacent tokens that have the same CSS class.
fn lines(code: &str) -> Vec<Spans> {
    let finish = |line: &mut Vec<(&'static str, String)>| -> Spans {
        line.drain(..).map(|(class, text)| (class, text.into())).collect()
    };
    let (mut lines, mut line) = (Vec::new(), Vec::new());
    for token in tokenize(code) {
        let class = class(token.kind);
        for (index, text) in code[token.range].split('\n').enumerate() {
            if index > 0 {
                lines.push(finish(&mut line));
            }
            match line.last_mut() {
                Some((last, joined)) if *last == class => joined.push_str(text),
                _ => line.push((class, text.to_owned())),
            }
        }
    }
    lines.push(finish(&mut line));
    lines
}

fn render(spans: &Spans) -> Html {
    let spans = spans.iter().map(|(class, text)| match *class {
        "" => html! { text.clone() },
        class => html! { <span {class}>{ text.clone() }</span> },
    });
    html! { <>{ for spans }</> }
}

/// Highlights a value that is written in Rhai syntax, truncating it if it is long.
pub(super) fn value(text: &str) -> Html {
    const CHARACTERS_MAX: usize = 600;
    let truncated_text: String = text.chars().take(CHARACTERS_MAX).collect();
    let ellipsis = (truncated_text.len() < text.len()).then_some("…");
    html! { <code>{ for lines(&truncated_text).iter().map(render) }{ ellipsis }</code> }
}

#[derive(Properties, PartialEq)]
pub(super) struct CodeLinesProps {
    pub(super) code: Rc<str>,
    /// The line markers. If a line has several markers, only the first is shown.
    pub(super) marks: Vec<LineMark>,
}

#[component]
pub(super) fn CodeLines(props: &CodeLinesProps) -> Html {
    let lines = use_memo(Rc::clone(&props.code), |code| {
        let is_short =
            code.len() <= HIGHLIGHTED_BYTES_MAX && code.lines().count() <= HIGHLIGHTED_LINES_MAX;
        is_short.then(|| lines(code))
    });
    let Some(lines) = &*lines else {
        return html! { <div class="source-plain">{ &*props.code }{ "\n" }</div> };
    };
    let lines = (1..).zip(lines).map(|(number, spans)| {
        let mark = props.marks.iter().find(|mark| mark.line == number).cloned();
        html! { <Line spans={Rc::clone(spans)} {mark} /> }
    });
    html! { <div class="source-lines">{ for lines }</div> }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    spans: Spans,
    mark: Option<LineMark>,
}

/// One source line. It is a separate component so that it re-renders only when it changes.
#[component]
fn Line(props: &LineProps) -> Html {
    let mark = props.mark.as_ref();
    html! {
        <div class={classes!("source-line", mark.map(|mark| mark.class))}>
            { render(&props.spans) }
            if let Some(mark) = mark.filter(|mark| !mark.label.is_empty()) {
                <span class="source-label">{ &mark.label }</span>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_preserve_the_text() {
        for code in ["", "\n", "fn f() { /* 多\n行 */ `a\n${1}` }\n", "\"unterminated\n\tx"] {
            let text = |line: &Spans| line.iter().map(|(_, text)| &**text).collect::<String>();
            assert_eq!(lines(code).iter().map(text).collect::<Vec<_>>().join("\n"), code);
        }
    }
}
