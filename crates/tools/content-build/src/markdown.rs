//! Splits a Markdown document into sections and renders them to HTML.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

/// A heading and the text up to the next heading.
#[derive(Default)]
pub(crate) struct Section<'a> {
    /// The explicit heading ID (`{#id}`), if any.
    pub(crate) id: Option<String>,
    pub(crate) title: String,
    /// True for a `###` heading.
    pub(crate) is_nested: bool,
    pub(crate) body: Vec<Event<'a>>,
}

/// Splits a document into sections. The document must start with a heading.
pub(crate) fn sections(text: &str, is_chinese: bool) -> Vec<Section<'_>> {
    let options = Options::ENABLE_TABLES | Options::ENABLE_HEADING_ATTRIBUTES;
    let mut events: Vec<Event<'_>> = Parser::new_ext(text, options).collect();
    join_lines(&mut events, is_chinese);
    let mut sections: Vec<Section<'_>> = Vec::new();
    let mut events = events.into_iter();
    while let Some(event) = events.next() {
        let Event::Start(Tag::Heading { level, id, .. }) = event else {
            sections.last_mut().expect("the text should start with a heading").body.push(event);
            continue;
        };
        let title = events.by_ref().take_while(|it| !matches!(it, Event::End(TagEnd::Heading(_))));
        sections.push(Section {
            id: id.map(String::from),
            title: plain_text(&title.collect::<Vec<_>>()),
            is_nested: level > HeadingLevel::H2,
            body: Vec::new(),
        });
    }
    sections
}

/// Replaces soft line breaks with spaces. In Chinese text, no space is inserted between two Chinese
/// characters or next to Chinese punctuation.
fn join_lines(events: &mut [Event<'_>], is_chinese: bool) {
    let is_han = |it: char| matches!(it, '\u{4e00}'..='\u{9fff}');
    let is_punctuation = |it: char| "，。、；：？！（）《》“”…".contains(it);
    for index in 0..events.len() {
        let rest = match &events[index] {
            Event::SoftBreak => "",
            // If emphasized text ends with punctuation, Markdown requires a space after the closing
            // marker. Treat that space like a line break.
            Event::Text(text) if text.starts_with(' ') => &text[1..],
            _ => continue,
        };
        let before = events[..index].iter().rev().find_map(|it| text_of(it)?.chars().last());
        let following = events[index + 1..].iter().filter_map(text_of);
        let after = [rest].into_iter().chain(following).find_map(|text| text.chars().next());
        let pair = [before, after].map(Option::unwrap_or_default);
        let needs_no_space = pair.into_iter().all(is_han) || pair.into_iter().any(is_punctuation);
        let space = if is_chinese && needs_no_space { "" } else { " " };
        events[index] = Event::Text(format!("{space}{rest}").into());
    }
}

fn text_of<'a>(event: &'a Event<'_>) -> Option<&'a str> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    }
}

/// Returns the text content of `events`, without markup.
pub(crate) fn plain_text(events: &[Event<'_>]) -> String {
    events.iter().filter_map(text_of).collect()
}

/// Finds a comment of the form `<!-- NAME: VALUE -->`. Returns its index in `events` and its value.
pub(crate) fn find_directive<'a>(events: &'a [Event<'_>], name: &str) -> Option<(usize, &'a str)> {
    events.iter().enumerate().find_map(|(index, event)| {
        let Event::Html(line) = event else { return None };
        let comment = line.trim().strip_prefix("<!--")?.strip_suffix("-->")?;
        Some((index, comment.trim().strip_prefix(name)?.strip_prefix(':')?.trim()))
    })
}

/// Renders `events` to HTML, omitting comments. Each table cell is labeled with its column heading,
/// so that rows can be displayed as lists on narrow screens.
pub(crate) fn render(events: &[Event<'_>]) -> String {
    let mut headings: Vec<String> = Vec::new();
    let (mut is_in_head, mut column) = (false, 0);
    let events = events.iter().enumerate().filter_map(|(index, event)| {
        match event {
            Event::Html(_) => return None,
            Event::Start(Tag::TableHead) => (is_in_head, headings) = (true, Vec::new()),
            Event::Start(Tag::TableRow) => (is_in_head, column) = (false, 0),
            Event::Start(Tag::TableCell) if is_in_head => {
                let cell = events[index..].split(|it| *it == Event::End(TagEnd::TableCell)).next();
                headings.push(plain_text(cell.unwrap_or_default()).replace('"', "&quot;"));
            }
            Event::Start(Tag::TableCell) => {
                column += 1;
                let cell = format!("<td data-label=\"{}\">", headings[column - 1]);
                return Some(Event::InlineHtml(cell.into()));
            }
            _ => {}
        }
        Some(event.clone())
    });
    let mut text = String::new();
    html::push_html(&mut text, events);
    text
}
