//! Renders pseudocode and source listings. The Algorithm tab adds controls on top of them.

use quorate_core::{Language, Meta};
use quorate_pseudocode::{Handler, Line, Syntax};
use yew::{Html, classes, html};

/// The maximum indentation level that has a CSS class.
const DEPTH_MAX: usize = 8;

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
        let Some(class) = kind.class() else { return Html::from(text) };
        html! { <span {class}>{ text }</span> }
    });
    html! {
        <code class={classes!(format!("indent-{}", line.depth.min(DEPTH_MAX)))}>
            { for tokens }{ condition_tags(line, conditions, language) }
        </code>
    }
}

fn condition_tags(line: &Line, meta: Option<&Meta>, language: Language) -> Html {
    let tags = line.conditions.iter().filter_map(|it| it.describe(meta?, language));
    tags.map(|text| html! { <>{ " " }<small class="code-condition">{ text }</small></> }).collect()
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
