//! Opens each page in the header with only the chunks that its download budget counts.

use quorate_catalog::{PROTOCOLS, SITE_SECTIONS};

use crate::downloads::{LESSON, allow_only};
use crate::page::PageBuilder;

const LISTS: &str = "simulator lists";
const TOOLS: &str = "simulator diagrams controls setup tools";
pub(crate) const REFERENCE: &str = "simulator diagrams lists reference";
pub(crate) const EXPERIMENTS: &str = "simulator diagrams experiments";
pub(crate) const SEARCH: &str = "simulator search texts";
/// Selects a page of text that has loaded. Its only controls are the tabs.
const TEXT: &str = "main.gallery:not(:has([aria-busy])) .section-tabs a:not([aria-current])";
const OTHER_TAB: &str = ".course-page, .family-group";

/// Returns the chunks of a page, and selectors for its main control and for that control's effect.
fn page_at(fragment: &str) -> (String, &'static str, &'static str) {
    let protocols = PROTOCOLS.iter().map(|protocol| protocol.meta().id.replace('-', "_"));
    let protocols = Vec::from_iter(protocols).join(" ");
    let catalog =
        format!("{TOOLS} algorithm views exercises panels authoring lists catalog {protocols}");
    let editor = format!("{TOOLS} interpreter editor texts");
    match fragment.trim_start_matches("#/") {
        "learn" => (LISTS.into(), ".course-start .is-primary", LESSON),
        "gallery" => (LISTS.into(), ".path .is-primary", LESSON),
        "gallery/incidents" => (LISTS.into(), ".incidents a", ".incident-chart svg"),
        "gallery/exercises" => (LISTS.into(), ".exercise-list li a", ".task h2"),
        "gallery/lectures" => (LISTS.into(), ".course-page > header .button", ".is-omitted"),
        "gallery/compare" => (LISTS.into(), ".is-pairs a", ".is-comparison"),
        "gallery/rules" => (catalog, ".accordion summary", "[open] .rule-list button"),
        "gallery/concepts" | "gallery/faq" => (format!("{REFERENCE} texts"), TEXT, OTHER_TAB),
        "gallery/table" | "gallery/manual/teaching" => {
            (format!("{REFERENCE} texts {protocols}"), TEXT, OTHER_TAB)
        }
        "gallery/search?q=leader+election" => (SEARCH.into(), ".result-list a", LESSON),
        "experiment/" => (EXPERIMENTS.into(), "main .is-primary", "main progress"),
        "editor" => (editor, ".code-toolbar button", "[aria-label=Pause]"),
        "editor/labs" => (editor, "main a[href$='broadcast/1']", ".code-area .ace_line"),
        "assignment" => (
            format!("{TOOLS} exercises assignments"),
            "main a[href$='compose']",
            ".assignment input",
        ),
        "assignment/grade" => (
            format!("{TOOLS} exercises assignments {protocols}"),
            "main:has(.gradebook-inputs) a[href='#/assignment']",
            ".assignment-start",
        ),
        "lab" => ("simulator diagrams raft".into(), ".stage-tools button", "#run"),
        _ => panic!("{fragment} has no test"),
    }
}

#[test]
fn each_page_works_without_later_chunks() {
    let pages = SITE_SECTIONS.iter().flat_map(|section| section.pages).map(|page| page.href);
    for fragment in pages.chain(["#/gallery/search?q=leader+election", "#/lab"]) {
        println!("{fragment}");
        let (chunks, control, effect) = page_at(fragment);
        let builder = PageBuilder::new(fragment).reduced_motion();
        let page = builder.with_script(&allow_only(&chunks)).open();
        page.select(control).click();
        page.flush_layout();
        // The click may open a page that needs more. A crash would be in the console by now.
        page.evaluate("release()");
        page.select(effect);
    }
}
