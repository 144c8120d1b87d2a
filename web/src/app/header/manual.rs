//! The built-in manual. `build.rs` renders its pages from `docs/`.

use quorate_catalog::{PROTOCOLS, example};
use quorate_core::Language;
use quorate_scenario::{decode, link};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{
    AttrValue, Callback, Html, MouseEvent, Properties, component, html, use_effect_with,
    use_node_ref,
};

use crate::state::use_app;

/// A page of the manual.
pub(super) struct Page {
    /// The file name, without the extension.
    pub(super) name: &'static str,
    /// The HTML for each language, in the order of [`Language::ALL`].
    html_by_language: [&'static str; 2],
}

macro_rules! page {
    ($name:literal, $english:literal, $chinese:literal) => {
        Page {
            name: $name,
            html_by_language: [
                include_str!(concat!(env!("OUT_DIR"), "/", $name, ".", $english, ".html")),
                include_str!(concat!(env!("OUT_DIR"), "/", $name, ".", $chinese, ".html")),
            ],
        }
    };
}

/// All manual pages. Untranslated pages use the English text for both languages.
pub(super) static PAGES: [Page; 10] = [
    page!("teaching", "en", "zh-CN"),
    page!("custom-protocols", "en", "zh-CN"),
    page!("links-and-scripts", "en", "zh-CN"),
    page!("protocols", "en", "zh-CN"),
    page!("incidents", "en", "zh-CN"),
    page!("hosting", "en", "zh-CN"),
    page!("embedding", "en", "en"),
    page!("command", "en", "en"),
    page!("measurements", "en", "en"),
    page!("architecture", "en", "en"),
];

impl Page {
    pub(super) fn title(&self, language: Language) -> &'static str {
        self.title_and_body(language).0
    }

    /// Splits the page into its title and body.
    fn title_and_body(&self, language: Language) -> (&'static str, &'static str) {
        let text = self.html_by_language[language as usize].trim_start_matches("<h1>");
        text.split_once("</h1>").unwrap_or((self.name, text))
    }
}

impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ManualProps {
    pub(super) page: &'static Page,
    /// Called when the user follows a link. The argument is the target manual page, or `None` if
    /// the link opens the simulator.
    pub(super) onleave: Callback<Option<&'static Page>>,
}

/// Renders the body of a manual page.
#[component]
pub(super) fn Manual(props: &ManualProps) -> Html {
    let top = use_node_ref();
    use_effect_with((props.page.name, top.clone()), |(_, top)| {
        let dialog = top.cast::<Element>().and_then(|top| top.closest("dialog").ok()?);
        if let Some(dialog) = dialog {
            dialog.set_scroll_top(0);
        }
    });
    let onleave = props.onleave.clone();
    let onclick = move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest("a").ok()?);
        let to = link.and_then(|link| link.get_attribute("href")).unwrap_or_default();
        if to.starts_with('#') {
            onleave.emit(None);
        } else if let Some(page) = linked_page(&to) {
            event.prevent_default();
            onleave.emit(Some(page));
        }
    };
    let (_, text) = props.page.title_and_body(use_app().language());
    html! {
        <div class="manual" ref={top} {onclick}>
            { Html::from_html_unchecked(AttrValue::from(add_links(text))) }
        </div>
    }
}

/// Returns the manual page that a Markdown link points to. Links from Chinese pages to English
/// pages start with `../`.
fn linked_page(href: &str) -> Option<&'static Page> {
    let file = href.trim_start_matches("../").split('#').next()?;
    let name = file.strip_suffix(".md")?;
    PAGES.iter().find(|page| page.name == name)
}

/// Wraps each code span or code block in a link if it contains an example name or a scenario.
fn add_links(html: &str) -> String {
    let mut parts = html.split("<code");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (code, rest) = part.split_once("</code>").unwrap_or((part, ""));
        let link_target = code.split_once('>').and_then(|(_, code)| link_target(code));
        let code = format!("<code{code}</code>");
        text += &link_target.map_or(code.clone(), |to| format!("<a href=\"{to}\">{code}</a>"));
        text += rest;
    }
    text
}

/// Returns the URL fragment that opens the example or scenario in `code`.
fn link_target(code: &str) -> Option<String> {
    if example(code).is_some() {
        return Some(format!("#/lab?preset={code}"));
    }
    // A bare protocol name is also a valid scenario, but should not become a link.
    let scenario = code.contains(['~', '\n']).then(|| decode(code, PROTOCOLS).ok()).flatten()?;
    Some(format!("#/lab?s={}", link(&scenario.scenario)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scenarios_and_examples_are_linked() {
        let first = PROTOCOLS[0].meta();
        let (protocol, example) = (first.id, first.examples[0].id);
        let text = format!("<p><code>{protocol}/{example}</code>, <code>{protocol}</code></p>");
        let linked_html = add_links(&text);
        assert!(
            linked_html.contains(&format!("<a href=\"#/lab?preset={protocol}/{example}\"><code>"))
        );
        assert_eq!(linked_html.matches("<a ").count(), 1, "{linked_html}");
        let block = format!("<pre><code class=\"x\">{protocol} n3\n400 end\n</code></pre>");
        assert!(add_links(&block).contains("#/lab?s=1."), "{}", add_links(&block));
    }

    #[test]
    fn links_between_pages_resolve() {
        for text in PAGES.iter().flat_map(|page| page.html_by_language) {
            let hrefs = text.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
            for href in hrefs.filter(|href| !href.contains("://")) {
                assert!(linked_page(href).is_some(), "broken link: {href}");
            }
        }
    }

    #[test]
    fn page_titles_are_unique() {
        for language in Language::ALL {
            let mut titles: Vec<_> = PAGES.iter().map(|page| page.title(language)).collect();
            assert!(titles.iter().all(|title| !title.is_empty() && !title.contains('-')));
            titles.sort_unstable();
            titles.dedup();
            assert_eq!(titles.len(), PAGES.len());
        }
    }
}
