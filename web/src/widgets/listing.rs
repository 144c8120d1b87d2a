//! Renders pseudocode and source listings. The Algorithm tab adds controls on top of them.

use quorate_core::{Bugs, Language, Meta, Parameters, Unit};
use quorate_pseudocode::{Condition, Handler, Line, Syntax, TokenKind};
use yew::{Html, classes, html};

use crate::text::algorithm as texts;

/// The maximum indentation level that has a CSS class.
const DEPTH_MAX: usize = 8;

/// Renders a protocol's pseudocode for its default settings. If the pseudocode depends on the
/// settings, the complete listing follows in a collapsed section.
pub(crate) fn pseudocode(meta: &'static Meta, language: Language) -> Html {
    let full_listing = quorate_pseudocode::pseudocode(meta).unwrap_or_default();
    let default_listing =
        full_listing.for_settings(&Parameters::defaults(meta), &[], Bugs::default());
    let handlers = |handlers: &[Handler], conditions: Option<&'static Meta>| -> Html {
        handlers.iter().map(|handler| static_handler(handler, conditions, language)).collect()
    };
    html! {
        <div class="listing is-static">
            { handlers(&default_listing.handlers, None) }
            if default_listing != full_listing {
                <details>
                    <summary>{ texts::FULL_LISTING.as_str(language) }</summary>
                    { handlers(&full_listing.handlers, Some(meta)) }
                </details>
            }
        </div>
    }
}

fn static_handler(handler: &Handler, conditions: Option<&Meta>, language: Language) -> Html {
    let lines = (1..).zip(&handler.lines).map(|(number, line): (usize, _)| {
        html! {
            <li class="code-row">
                <span class="code-gutter">{ number }</span>
                { code(line, Syntax::Pseudocode, conditions, language) }
            </li>
        }
    });
    html! {
        <section class="handler">
            { heading(handler, conditions, None, language) }
            <ol>{ for lines }</ol>
        </section>
    }
}

/// Renders a handler's heading. If `arguments` is set, it replaces the parameter names. If
/// `conditions` is set, the heading also shows the settings under which the handler applies.
pub(crate) fn heading(
    handler: &Handler,
    conditions: Option<&Meta>,
    arguments: Option<Html>,
    language: Language,
) -> Html {
    let (title, parameters) = split_parameters(handler.heading.text(language));
    html! {
        <header>
            <h3>{ title }{ condition_tags(&handler.heading, conditions, language) }</h3>
            if !handler.source.is_empty() {
                <cite>{ handler.source }</cite>
            }
            if let Some(arguments) = arguments.or(parameters.map(Html::from)) {
                <p class="handler-arguments">{ arguments }</p>
            }
        </header>
    }
}

/// Splits off a trailing parameter list that is too long to be part of a title.
fn split_parameters(heading: &str) -> (&str, Option<&str>) {
    const INLINE_MAX: usize = 20;
    let call = heading.strip_suffix(')').and_then(|call| call.split_once('('));
    let call = call.filter(|(name, list)| {
        !name.ends_with(' ') && !list.contains(')') && list.len() > INLINE_MAX
    });
    call.map_or((heading, None), |(name, list)| (name, Some(list)))
}

/// Renders a line with syntax highlighting. If `conditions` is set, the output also shows the
/// settings under which the line applies.
pub(crate) fn code(
    line: &Line,
    syntax: Syntax,
    conditions: Option<&Meta>,
    language: Language,
) -> Html {
    let tokens = syntax.tokens(line.text(language)).into_iter().map(|(kind, text)| {
        let class = match kind {
            TokenKind::Plain => return Html::from(text),
            TokenKind::Keyword => "token-keyword",
            TokenKind::Function => "token-function",
            TokenKind::Literal => "token-literal",
            TokenKind::String => "token-string",
            TokenKind::Comment => "token-comment",
        };
        html! { <span {class}>{ text }</span> }
    });
    html! {
        <code class={classes!(format!("indent-{}", line.depth.min(DEPTH_MAX)))}>
            { for tokens }{ condition_tags(line, conditions, language) }
        </code>
    }
}

fn condition_tags(line: &Line, meta: Option<&Meta>, language: Language) -> Html {
    let tags = line.conditions.iter().filter_map(|it| describe_condition(it, meta?, language));
    tags.map(|text| html! { <>{ " " }<small class="code-condition">{ text }</small></> }).collect()
}

/// Describes a condition, using the same labels as the settings panel.
fn describe_condition(condition: &Condition, meta: &Meta, language: Language) -> Option<String> {
    let parameter = meta.parameters.get(condition.parameter)?;
    let name = |value: u32| match (parameter.choices.get(value as usize), parameter.unit) {
        (Some(choice), _) => choice.label.as_str(language).to_owned(),
        (None, Unit::Switch) if value == 0 => texts::OFF.as_str(language).to_owned(),
        (None, Unit::Switch) => texts::ON.as_str(language).to_owned(),
        (None, _) => value.to_string(),
    };
    let values: Vec<String> = condition.values.iter().copied().map(name).collect();
    let operator = if condition.is_negated { '≠' } else { '=' };
    Some(format!("{} {operator} {}", parameter.label.as_str(language), values.join(" / ")))
}

#[cfg(test)]
mod tests {
    use super::split_parameters;

    #[test]
    fn only_long_parameter_lists_are_split_from_the_title() {
        let heading = "On Vote(term, lastLogIndex, lastLogTerm)";
        assert_eq!(split_parameters(heading), ("On Vote", Some("term, lastLogIndex, lastLogTerm")));
        for heading in ["On Prepare(n)", "Deliver (also on receiving a message)", "read()"] {
            assert_eq!(split_parameters(heading), (heading, None));
        }
    }
}
