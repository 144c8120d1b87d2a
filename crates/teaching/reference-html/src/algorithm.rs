//! A protocol's pseudocode, as a card that fits on one screen, or a scripted topic's code.

use std::collections::BTreeSet;

use quorate_core::{AnyProtocol, Language, Meta, tr};
use quorate_custom_protocol::listing::{localize_code, split_drawing};
use quorate_pseudocode::{Handler, Line, Listing, Syntax, pseudocode};

use crate::html::escape;

/// Returns the heading for [`html`].
pub fn title(protocol: &dyn AnyProtocol, language: Language) -> &'static str {
    match protocol.source() {
        Some(_) => tr!(language, "Source code"),
        None => tr!(language, "The algorithm on one screen"),
    }
}

/// Renders the core of the algorithm. If it has extensions, the full listing follows in a collapsed
/// section.
pub fn html(protocol: &dyn AnyProtocol, language: Language) -> String {
    if let Some(source) = protocol.source() {
        return script(&localize_code(source.code, language), language);
    }
    let meta = protocol.meta();
    let full = pseudocode(meta).unwrap_or_default();
    let core = full.core(meta);
    let mut html = card(&core, None, language);
    if core != full {
        html += &format!(
            r#"<details class="full-listing"><summary>{}</summary>{}</details>"#,
            tr!(language, "Full listing, with all optional features"),
            card(&full, Some(meta), language),
        );
    }
    html
}

fn script(source: &str, language: Language) -> String {
    let listing = |text: &str| {
        // Rhai has nearly the same tokens as Rust.
        let lines: Vec<_> = text.trim_end().lines().map(|it| code(it, Syntax::Rust)).collect();
        format!(r#"<pre class="script-card">{}</pre>"#, lines.join("\n"))
    };
    match split_drawing(source) {
        (protocol, "") => listing(protocol),
        (protocol, drawing) => format!(
            r#"{}<details class="full-listing"><summary>{}</summary>{}</details>"#,
            listing(protocol),
            tr!(language, "Drawing code"),
            listing(drawing),
        ),
    }
}

/// If `conditions` is set, each line shows the settings under which it applies.
fn card(listing: &Listing, conditions: Option<&Meta>, language: Language) -> String {
    let mut linked = BTreeSet::new();
    // A link such as `section/line-grants-vote` leads to the core's first line with that rule.
    let mut anchors = |line: &Line| -> String {
        let rules = line.rules.iter().filter(|rule| conditions.is_none() && linked.insert(**rule));
        let ids = rules.map(|rule| rule.to_ascii_lowercase().replace('_', "-"));
        ids.map(|id| format!(r#"<a id="section-line-{id}" tabindex="-1"></a>"#)).collect()
    };
    let handlers =
        listing.handlers.iter().map(|it| handler(it, conditions, &mut anchors, language));
    format!(r#"<div class="algorithm-card">{}</div>"#, handlers.collect::<String>())
}

fn handler(
    handler: &Handler,
    conditions: Option<&Meta>,
    anchors: &mut dyn FnMut(&Line) -> String,
    language: Language,
) -> String {
    let tags = |line: &Line| -> String {
        let tags = line.conditions.iter().filter_map(|it| it.describe(conditions?, language));
        tags.map(|it| format!(r#" <small class="code-condition">{}</small>"#, escape(&it)))
            .collect()
    };
    let heading = escape(handler.heading.text(language));
    let (role, title) = heading.split_once([':', '：']).unwrap_or(("", &heading));
    let (name, parameters) = title.split_at(title.find('(').unwrap_or(title.len()));
    let name = name.strip_prefix(" on ").map_or(name.to_owned(), |event| format!("On {event}"));
    let source = if conditions.is_some() { escape(handler.source) } else { String::new() };
    let lines = handler.lines.iter().map(|line| {
        let content =
            [anchors(line), code(line.text(language), Syntax::Pseudocode), tags(line)].concat();
        format!(r#"<li data-depth="{}">{content}</li>"#, line.depth)
    });
    format!(
        "<section><header><h3>{name}<span>{parameters}</span>{}</h3>\
         <small>{role} <cite>{source}</cite></small></header><ol>{}</ol></section>",
        tags(&handler.heading),
        lines.collect::<String>(),
    )
}

fn code(line: &str, syntax: Syntax) -> String {
    let tokens = syntax.tokens(line).into_iter();
    let tokens = tokens.map(|(kind, text)| match kind.class() {
        Some(class) => format!(r#"<span class="{class}">{}</span>"#, escape(text)),
        None => escape(text),
    });
    tokens.collect()
}
